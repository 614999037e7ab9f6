version: 3
codeVersion: 2
covers: { cka: networking/policies, ckad: networking/policies, cks: microservices/isolation }
chapter: isolation
variables:
  k: kubectl -n <<namespace>>
  port: [9090, 9100, 9102, 9400]
  team: [monitoring, platform, operations]
  own: [[{ namespace: <<namespace>>, labels: { app: <<app>> } }, { namespace: <<namespace>>, labels: {} }]]
  watchers: [[{ namespace: <<elsewhere>>, labels: { app: <<other>> } }, { namespace: <<elsewhere>>-2, labels: {} }]]
cluster: { policies: enforced }
objects: |
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata: { name: <<app>>-debug }
  spec:
    podSelector: { matchLabels: { app: <<app>> } }
    ingress: [{}]
setUp:
  - for name in <<elsewhere>> <<elsewhere>>-2; do kubectl create namespace $name; kubectl label namespace $name team=<<team>>; done
  - <<k>> run <<app>> -l app=<<app>> --image=nginx:1.27-alpine
  - sleep 2
durationSeconds: 1
checks:
  - id: closed
    points: 2
    conditions:
      - policies: { from: [{ namespace: default, labels: { team: <<team>> } }, 198.51.100.7], to: [<<own>>] }
      - policies:
          from: ["*", 0.0.0.0/0]
          without:
            - { namespace: <<namespace>>, labels: {} }
            - { namespace: <<elsewhere>>, labels: {} }
            - { namespace: <<elsewhere>>-2, labels: {} }
          to: [<<own>>]
  - id: inside
    conditions:
      - objects: networkpolicies
        phrase: debug
        cel: objects.exists(p, p.metadata.name != "<<app>>-debug" || size(p.spec.?podSelector.?matchLabels.orValue({})) == 0 || p.metadata.generation > 1)
      - policies: { from: [<<own>>], to: [<<own>>], open: all }
  - id: metrics
    points: 2
    conditions:
      - policies: { from: [<<watchers>>], to: [<<own>>], open: <<port>> }
      - policies: { from: [<<watchers>>], to: [<<own>>], except: [TCP port <<port>>] }
  - id: outgoing
    guard: true
    conditions:
      - policies: { from: [<<own>>], to: [198.51.100.7, 0.0.0.0/0], open: all }
solution: |
  <<k>> describe networkpolicies
  <<k>> delete networkpolicy <<app>>-debug
  <<k>> apply -f - <<'EOF'
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata: { name: isolate }
  spec:
    podSelector: {}
    policyTypes: [Ingress]
    ingress:
      - from: [{ podSelector: {} }]
      - from: [{ namespaceSelector: { matchLabels: { team: <<team>> } } }]
        ports: [{ port: <<port>> }]
  EOF
right:
  old-policy-edited:
    { replace: { <<k>> delete networkpolicy <<app>>-debug: "", "name: isolate": "name: <<app>>-debug" } }
  old-name-used-again: { replace: { "name: isolate": "name: <<app>>-debug" } }
wrong:
  old-policy-kept: { replace: { <<k>> delete networkpolicy <<app>>-debug: "" }, fails: closed }
  label-of-a-pod: { replace: { namespaceSelector: podSelector }, fails: metrics }
  private-addresses-too:
    replace: { "[{ podSelector: {} }]": "[{ podSelector: {} }, { ipBlock: { cidr: 172.16.0.0/12 } }]" }
    fails: closed
  only-tcp-inside:
    replace: { "from: [{ podSelector: {} }]": "{ from: [{ podSelector: {} }], ports: [{ protocol: TCP }] }" }
    fails: inside
