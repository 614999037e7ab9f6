schema: workbook.lab/v2
seed: 812
answer: files
cluster: { workers: 1, nodes: { worker-1: { images: all } } }
reducedCluster: everyday
editable: [prices.yaml]
setUp:
  - kubectl create deployment prices --image=gcr.io/google-samples/hello-app:1.0 --replicas=3
  - kubectl run checkout --image=curlimages/curl:8.16.0 --command -- sleep 86400
  - kubectl apply -f prices.yaml
  - |-
    kubectl apply -f - <<'EOF'
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: proxy }
    spec:
      selector: { matchLabels: { app: proxy } }
      template:
        metadata: { labels: { app: proxy } }
        spec:
          containers:
            - name: proxy
              image: nginx:1.27
              volumeMounts: [{ name: config, mountPath: /etc/nginx/conf.d }]
          volumes: [{ name: config, configMap: { name: proxy } }]
    EOF
  - sleep 10
apply: [kubectl apply -f prices.yaml, kubectl delete pod -l app=proxy]
mayChange:
  - Service default/prices spec.selector
  - Service default/prices spec.ports
  - Service default/prices spec.clusterIP*
  - Service default/prices spec.sessionAffinity*
  - Service default/prices metadata.labels
  - ConfigMap default/proxy
  - Deployment default/proxy
durationSeconds: 15

checks:
  - id: spread
    points: 3
    conditions:
      - command: kubectl exec checkout -- curl -fsS -m 1 http://prices/
        matches: Hello, world!
      - command: kubectl logs deployment/proxy
        cel: '!stdout.contains("not simulated: keepalive in")'
      - command: |-
          out=$(kubectl exec checkout -- curl -s -m 1 'http://prices/?[1-21]'); for pod in $(kubectl get pods -l app=prices --no-headers | grep Running | cut -d' ' -f1); do echo "$out" | grep -c "Hostname: $pod"; done | xargs
        cel: stdout.trim().matches("^[1-9][0-9]*( [1-9][0-9]*){2}$") && stdout.trim().split(" ").map(n, int(n)).sum() == 21
        observed: stdout.trim()
      # If no Pod responds, the check `rollout` says so.
      - after: [kubectl rollout restart deployment/prices, sleep 45]
        command: kubectl exec checkout -- curl -s -m 1 'http://prices/?[1-30]' | grep Hostname | sort -u | wc -l
        matches: ^[03]$
  - id: rollout
    guard: true
    points: 2
    conditions:
      - after: [kubectl rollout restart deployment/prices, sleep 45]
        command: kubectl exec checkout -- curl -s -m 1 'http://prices/?[1-3]' | grep -c Hostname
        matches: ^3$
  - { id: others, scope: true }
prerequisites: { rollout: [spread] }
