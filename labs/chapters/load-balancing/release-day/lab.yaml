schema: workbook.lab/v2
answer: files
claims: [000-69, 000-71, 000-72]
level:
  series: load-balancing
  number: 7
  finale: true
  replaces: load-balancing/one-busy-pod
  section: choose-the-pods-directly
  begin: { line: 6 }
cluster: { nodes: [{ name: worker-1, images: all }] }
reducedCluster: true
simulatedOnly: whole-cluster
editable: [shop.yaml]
setUp:
  - kubectl run checkout --image=curlimages/curl:8.16.0 --command -- sleep 86400
  - kubectl create deployment shop --image=gcr.io/google-samples/hello-app:1.0 --replicas=3
  - kubectl apply -f shop.yaml
  - sleep 5
  - kubectl create configmap nginx --from-literal='default.conf=server { listen 8080; location / { proxy_pass http://pods:8080; } }'
  - |-
    kubectl apply -f - <<'EOF'
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: nginx }
    spec:
      selector: { matchLabels: { app: nginx } }
      template:
        metadata: { labels: { app: nginx } }
        spec:
          containers: [{ name: nginx, image: "nginx:1.27", volumeMounts: [{ name: config, mountPath: /etc/nginx/conf.d }] }]
          volumes: [{ name: config, configMap: { name: nginx } }]
    EOF
  - sleep 5
apply: [kubectl replace --force -f shop.yaml, kubectl delete pod -l app=nginx]
mayChange: [Service default/shop, Service default/pods, ConfigMap default/nginx]
durationSeconds: 8

picture: { view: loads, client: checkout, service: shop, apps: [shop], proxies: [nginx], count: 18 }

checks:
  - id: spread
    conditions:
      - { message: served, command: kubectl exec checkout -- curl -fsS -m 1 http://shop/, matches: Hostname }
      - command: kubectl exec checkout -- curl -s -m 1 'http://shop/?[1-18]' | grep Hostname | sort -u | wc -l
        matches: ^3$
  - id: release
    conditions:
      - after: [kubectl rollout restart deployment/shop, sleep 45]
        command: kubectl exec checkout -- curl -s -m 1 'http://shop/?[1-18]' | grep Hostname | sort -u | wc -l
        matches: ^3$
prerequisites: { release: [spread] }
diagnoses:
  - message: loop
    checks: [spread]
    object: service/pods
    field: spec.selector.app
    equals: nginx
  - message: port
    checks: [spread]
    holds: >-
      cluster.services.exists(s, s.metadata.name == "shop" && s.spec.selector.app == "nginx") &&
      cluster.services.exists(s, s.metadata.name == "pods" && s.spec.clusterIP != "None" && s.spec.ports.all(p, p.port != 8080))
replies: { harms: [served] }
