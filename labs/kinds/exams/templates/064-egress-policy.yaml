version: 2
covers: { cka: networking/policies, ckad: networking/policies, cks: setup/policies }
chapter: isolation
variables:
  k: kubectl -n <<namespace>>
  port: [3306, 5432, 6379]
  net: { from: 16, to: 240, step: 16 }
  source: [{ namespace: <<namespace>>, labels: { app: <<app>> } }]
  database: [{ namespace: <<namespace>>, labels: { app: database } }]
  dns: [{ namespace: kube-system, labels: { k8s-app: kube-dns } }]
cluster: { policies: enforced }
setUp:
  - <<k>> run <<app>> -l app=<<app>> --image=nginx:1.27-alpine
  - <<k>> run database -l app=database --image=hashicorp/http-echo:1.0 --port=<<port>> --expose -- -listen=:<<port>> -text=database
  - sleep 2
mayChange: []
durationSeconds: 1
checks:
  - id: database
    conditions:
      - policies: { from: [<<source>>], to: [<<database>>], open: <<port>> }
      - policies: { from: [<<source>>], to: [<<database>>], except: [TCP port <<port>>, TCP port 53, UDP port 53] }
  - id: range
    conditions:
      - policies: { from: [<<source>>], to: [172.20.<<net>>.0/24], open: 443 }
      - policies: { from: [<<source>>], to: [172.20.<<net>>.0/24], except: [TCP port 443, TCP port 53, UDP port 53] }
  - id: dns
    conditions:
      - policies: { from: [<<source>>], to: [<<dns>>, 198.51.100.7, 0.0.0.0/0], open: 53 }
      - policies: { from: [<<source>>], to: [<<dns>>], except: [TCP port 53, UDP port 53] }
      - policies: { from: [<<source>>], to: [<<dns>>, 198.51.100.7, 0.0.0.0/0], open: 53, protocol: UDP }
  - id: closed
    points: 2
    conditions:
      - policies:
          from: [<<source>>]
          to:
            - { namespace: <<namespace>>, labels: { app: <<other>> } }
            - { namespace: default, labels: { app: database } }
            - 172.20.1.1
            - 198.51.100.7
            - "*"
            - 0.0.0.0/0
          without: [<<database>>, 172.20.<<net>>.0/24]
          except: [TCP port 53, UDP port 53]
  - id: others
    guard: true
    conditions:
      - policies: { from: [<<database>>], to: [<<source>>, 198.51.100.7], open: all }
solution: |
  <<k>> apply -f - <<'EOF'
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata: { name: <<app>>-egress }
  spec:
    podSelector: { matchLabels: { app: <<app>> } }
    policyTypes: [Egress]
    egress:
      - to: [{ podSelector: { matchLabels: { app: database } } }]
        ports: [{ port: <<port>> }]
      - to: [{ ipBlock: { cidr: 172.20.<<net>>.0/24 } }]
        ports: [{ port: 443 }]
      - ports: [{ port: 53, protocol: UDP }, { port: 53, protocol: TCP }]
  EOF
right:
  own-namespace-named:
    replace:
      "[{ podSelector": "[{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: <<namespace>> } }, podSelector"
wrong:
  types-left-out: { replace: { "policyTypes: [Egress]": "" }, fails: others }
  only-tcp: { replace: { "{ port: 53, protocol: UDP }, ": "" }, fails: dns }
  every-namespace: { replace: { "[{ podSelector": "[{ namespaceSelector: {}, podSelector" }, fails: closed }
  wider-range: { replace: { .0/24: .0/20 }, fails: closed }
  hole-in-the-range: { replace: { .0/24: ".0/24, except: [172.20.<<net>>.64/26]" }, fails: range }
  udp-to-one-range:
    replace: { "{ port: 53, protocol: UDP }, ": "", "{ port: 443 }": "{ port: 443 }, { port: 53, protocol: UDP }" }
    fails: dns
