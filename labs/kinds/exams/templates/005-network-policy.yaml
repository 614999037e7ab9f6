version: 2
covers: { cka: networking/policies, ckad: networking/policies, cks: setup/policies }
chapter: isolation
variables:
  port: [5678, 7070, 8081, 9090]
cluster: { policies: enforced }
setUp:
  - kubectl create namespace <<elsewhere>> && sleep 1
  - kubectl -n <<namespace>> run <<app>> -l app=<<app>> --image=hashicorp/http-echo:1.0 --port=<<port>> --expose -- -listen=:<<port>> -text=<<app>>
  - kubectl -n <<namespace>> run status -l app=status --image=nginx:1.27
  - kubectl -n <<elsewhere>> run <<other>> -l app=<<other>> --image=nginx:1.27
  - kubectl -n <<elsewhere>> run guest -l app=guest --image=nginx:1.27
  - sleep 3
mayChange: []
durationSeconds: 1
checks:
  - id: allowed
    points: 2
    conditions:
      - policies:
          from: [{ namespace: <<elsewhere>>, labels: { app: <<other>> } }]
          to: [{ namespace: <<namespace>>, labels: { app: <<app>> } }]
          open: <<port>>
      - policies:
          from: [{ namespace: <<elsewhere>>, labels: { app: <<other>> } }]
          to: [{ namespace: <<namespace>>, labels: { app: <<app>> } }]
          except: [TCP port <<port>>]
  - id: closed
    points: 2
    conditions:
      - policies:
          from:
            - { namespace: <<elsewhere>>, labels: { app: guest } }
            - { namespace: <<namespace>>, labels: { app: <<other>> } }
            - { namespace: default, labels: { app: <<other>> } }
            - "*"
            - 10.244.0.0/16
          without: [{ namespace: <<elsewhere>>, labels: { app: <<other>> } }]
          to: [{ namespace: <<namespace>>, labels: { app: <<app>> } }]
  - id: unaffected
    guard: true
    conditions:
      - policies:
          from: [{ namespace: <<elsewhere>>, labels: { app: guest } }]
          to: [{ namespace: <<namespace>>, labels: { app: status } }]
          open: all
solution: |
  kubectl -n <<namespace>> apply -f - <<'EOF'
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata: { name: <<app>> }
  spec:
    podSelector: { matchLabels: { app: <<app>> } }
    policyTypes: [Ingress]
    ingress:
      - from:
          - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: <<elsewhere>> } }
            podSelector: { matchLabels: { app: <<other>> } }
        ports: [{ port: <<port>> }]
  EOF
right:
  expression:
    replace:
      { "matchLabels: { app: <<other>> }": "matchExpressions: [{ key: app, operator: In, values: [<<other>>] }]" }
wrong:
  two-peers: { replace: { "        podSelector": "      - podSelector" }, fails: closed }
  every-port: { replace: { "{ port: <<port>> }": "" }, fails: allowed }
  every-pod: { replace: { "matchLabels: { app: <<app>> }": "" }, fails: unaffected }
  another-label-too:
    replace: { "matchLabels: { app: <<other>> }": "matchExpressions: [{ key: app, operator: NotIn, values: [guest] }]" }
    fails: closed
