covers: { cka: troubleshooting/networking, ckad: networking/policies }
chapter: isolation
variables:
  k: kubectl -n <<namespace>>
  key: [access, client-of, uses]
  zone: [internal, trusted, backend]
cluster: { policies: enforced }
objects: |
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata: { name: policy-1 }
  spec:
    podSelector: { matchLabels: { app: <<app>> } }
    ingress:
      - from: [{ podSelector: { matchLabels: { <<key>>: <<app>> } } }]
      - from: [{ namespaceSelector: { matchLabels: { zone: <<zone>> } }, podSelector: { matchLabels: { app: <<other>> } } }]
  ---
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata: { name: policy-2 }
  spec:
    podSelector: { matchLabels: { app: front } }
    policyTypes: [Egress]
  ---
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata: { name: policy-3 }
  spec:
    podSelector: { matchLabels: { egress: <<zone>> } }
    policyTypes: [Egress]
    egress: [{ to: [{ podSelector: {} }] }]
setUp:
  - kubectl create namespace <<elsewhere>> && sleep 1
  - <<k>> run <<app>> -l app=<<app>> --image=nginx:1.27-alpine
  - <<k>> run front -l app=front --image=nginx:1.27-alpine
  - <<k>> run trial -l app=trial,<<key>>=<<app>> --image=nginx:1.27-alpine
  - kubectl -n <<elsewhere>> run <<other>> -l app=<<other>> --image=nginx:1.27-alpine
  - sleep 3
mayChange: [Pod *, Namespace *]
durationSeconds: 2
checks:
  - id: front
    points: 2
    conditions: [{ connection: { from: <<namespace>>/front, to: <<namespace>>/<<app>>, port: 80 } }]
  - id: remote
    points: 2
    conditions: [{ connection: { from: <<elsewhere>>/<<other>>, to: <<namespace>>/<<app>>, port: 80 } }]
  - id: trial
    conditions:
      - { object: pod/trial }
      - { connection: { from: <<namespace>>/trial, to: <<namespace>>/<<app>>, port: 80 }, fails: true }
  - id: unchanged
    guard: true
    conditions:
      - { phrase: policies, holds: size(cluster.networkpolicies) == 3, namespace: "*" }
      - { each: [<<app>>, front], object: pod/<id>, field: metadata.labels.app, equals: <id> }
solution: |
  <<k>> describe networkpolicies
  <<k>> label pod front <<key>>=<<app>> egress=<<zone>>
  kubectl label namespace <<elsewhere>> zone=<<zone>>
  <<k>> label pod trial <<key>>-
right:
  other-value: { replace: { trial <<key>>-: trial <<key>>=none --overwrite } }
wrong:
  only-ingress: { replace: { " egress=<<zone>>": "" }, fails: front }
  target-relabeled: { append: <<k>> label pod <<app>> app-, fails: unchanged }
