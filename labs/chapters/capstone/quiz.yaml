root-image:
  kind: predict-run
  options: [refused, switched, warned]
  right: refused
  misconceptions: { switched: non-root-chooses-a-user }
  section: checklist
  run:
    cluster: { workers: 1 }
    commands:
      - |-
        kubectl run web --image=nginx:1.28 --overrides='{"spec":{"securityContext":{"runAsNonRoot":true}}}'
      - sleep 15
      - kubectl get pod web
    matches: CreateContainerConfigError

no-request:
  kind: predict-run
  options: [node, zero, unknown]
  right: unknown
  misconceptions: { node: utilization-is-of-the-node }
  section: let-it-grow
  run:
    cluster: { workers: 1, addOns: [metrics-server] }
    commands:
      - "kubectl create deployment web --image=workbook.example/web-app:1.0"
      - kubectl autoscale deployment web --min=1 --max=4 --cpu=60%
      - sleep 60
      - kubectl get hpa
    matches: "<unknown>/60%"

apply-in-a-storm:
  kind: predict-run
  options: [four, two, six]
  right: two
  misconceptions: { four: autoscaler-locks-the-count }
  section: let-it-grow
  run:
    cluster: { workers: 1, addOns: [metrics-server] }
    commands:
      - "kubectl create deployment web --image=workbook.example/web-app:1.0 --replicas=2 --dry-run=client -o yaml > web.yaml"
      - kubectl apply -f web.yaml
      - kubectl autoscale deployment web --min=4 --max=6 --cpu=60%
      - sleep 20
      - kubectl get deployment web -o jsonpath='{.spec.replicas} ' > counts
      - kubectl apply -f web.yaml -o jsonpath='{.spec.replicas}' >> counts
      - cat counts
    matches: "^4 2$"

dead-node:
  kind: predict-run
  options: [none, one, both]
  right: none
  misconceptions: { one: failover-is-immediate, both: failover-is-immediate }
  section: lose-a-node
  run:
    cluster: { workers: 2 }
    commands:
      - kubectl cordon worker-2
      - "kubectl create deployment web --image=workbook.example/web-app:1.0 --replicas=2"
      - kubectl create pdb web --selector=app=web --min-available=1
      - sleep 5
      - kubectl uncordon worker-2
      - ssh worker-1 poweroff
      - sleep 120
      - kubectl get deployment web --no-headers
    matches: "^web +0/2"

copy-all:
  source: https://github.com/opencontainers/image-spec/blob/main/layer.md
  options: [nobody, root, pullers]
  right: pullers
  section: images#ship-only-what-the-application-needs

lost-at-the-end:
  source: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/
  options: [budget, delay, liveness]
  right: delay
  section: first-release

read-only:
  source: https://kubernetes.io/docs/concepts/storage/volumes/
  options: [volume, root, capability]
  right: volume
  section: pod-security#restrict-the-container-security-contexts

replies:
  source: https://kubernetes.io/docs/concepts/services-networking/network-policies/
  options: [no, dns, yes]
  right: yes
  section: isolation#restrict-egress-and-remember-dns

bottom-up:
  source: https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/
  options: [host, pods, dns]
  right: pods
  section: troubleshooting

token:
  source: https://kubernetes.io/docs/tasks/configure-pod-container/configure-service-account/
  options: [intruder, restricted, pull]
  right: intruder
  section: pod-security#read-only

review-ports:
  source: https://kubernetes.io/docs/concepts/services-networking/network-policies/
  options: [visitors, port, namespace]
  right: namespace
  section: isolation#allow-a-specific-client

review-budget:
  options: [idle, shrink, maximum]
  right: idle
  section: drain
  run:
    cluster: { workers: 1 }
    commands:
      - "kubectl create deployment web --image=workbook.example/web-app:1.0 --replicas=3"
      - kubectl create pdb web --selector=app=web --min-available=2
      - sleep 10
      - kubectl get pdb web -o jsonpath='{.status.disruptionsAllowed} ' > allowed
      - kubectl scale deployment web --replicas=2
      - sleep 5
      - kubectl get pdb web -o jsonpath='{.status.disruptionsAllowed}' >> allowed
      - cat allowed
    matches: "^1 0$"

review-probes:
  options: [pause, delay, ready]
  right: ready
  section: first-release
  run:
    cluster: { workers: 1 }
    commands:
      - |-
        cat > app.yaml <<'EOF'
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: as-shown }
        spec:
          selector: { matchLabels: { app: as-shown } }
          template:
            metadata: { labels: { app: as-shown } }
            spec:
              containers:
                - name: app
                  image: workbook.example/web-app:1.0
                  env: [{ name: START_SECONDS, value: "20" }]
                  livenessProbe: { httpGet: { port: 8080 }, initialDelaySeconds: 30 }
                  lifecycle: { preStop: { sleep: { seconds: 5 } } }
                  # readinessProbe: { httpGet: { port: 8080 } }
        EOF
      - kubectl apply -f app.yaml
      - sed 's/as-shown/corrected/; s/# //' app.yaml | kubectl apply -f -
      - for name in as-shown corrected; do kubectl expose deployment $name --port=8080; done
      - kubectl run client --image=busybox:1.37 -- sleep 600; sleep 35
      - kubectl rollout restart deployment; sleep 4
      - for to in as-shown corrected; do kubectl exec client -- wget -qO /dev/null $to:8080 2>&1 && echo $to responds; done
    matches: Connection refused[^]*corrected responds$
