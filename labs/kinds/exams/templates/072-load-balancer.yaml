covers: { cka: networking/services, ckad: networking/services }
chapter: ingress-l4
variables:
  k: kubectl -n <<namespace>>
  admin: [8081, 9000, 9443]
  minutes:
    - { count: 10, seconds: 600 }
    - { count: 30, seconds: 1800 }
    - { count: 45, seconds: 2700 }
  curl: curl -sS -m 2 $(<<k>> get service <<app>> -o jsonpath='{.status.loadBalancer.ingress[0].ip}')
cluster: { loadBalancers: [203.0.113.10] }
objects: |
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: <<app>> }
  spec:
    selector: { matchLabels: { app: <<app>> } }
    template:
      metadata: { labels: { app: <<app>> } }
      spec:
        containers:
          - { name: site, image: "hashicorp/http-echo:1.0", args: [-text=site, "-listen=:5678"], ports: [{ containerPort: 5678 }] }
          - { name: admin, image: "hashicorp/http-echo:1.0", args: [-text=admin, "-listen=:5679"], ports: [{ containerPort: 5679 }] }
setUp:
  - <<k>> expose deployment <<app>> --port=80 --target-port=5678
  - sleep 3
durationSeconds: 15
checks:
  - id: public
    conditions: [{ command: <<curl>>, matches: ^site$ }]
  - id: port
    points: 2
    conditions:
      - command: ssh worker-1 curl -sS -m 2 $(<<k>> get service <<app>> -o jsonpath='{.spec.clusterIP}'):<<admin>>
        matches: ^admin$
  - id: source
    conditions: [{ object: service/<<app>>, field: spec.externalTrafficPolicy, equals: Local }]
  - id: affinity
    conditions:
      - {
          object: service/<<app>>,
          field: spec.sessionAffinityConfig.clientIP.timeoutSeconds,
          equals: <<minutes.seconds>>,
        }
solution: |
  <<k>> describe deployment <<app>> | grep -E '^   [a-z]+:|  Port:'
  <<k>> patch service <<app>> --type=merge -p '
  spec:
    type: LoadBalancer
    externalTrafficPolicy: Local
    sessionAffinity: ClientIP
    sessionAffinityConfig: { clientIP: { timeoutSeconds: <<minutes.seconds>> } }
    ports:
      - { name: site, port: 80, targetPort: 5678 }
      - { name: admin, port: <<admin>>, targetPort: 5679 }'
right:
  strategic-patch: { replace: { " --type=merge": "", "name: site": "name: http" } }
wrong:
  no-target-port: { replace: { ", targetPort: 5679": "" }, fails: port }
  internal-policy: { replace: { externalTraffic: internalTraffic }, fails: source }
