covers: { cks: setup/metadata }
chapter: compromised-pod
variables:
  k: kubectl -n <<namespace>>
  role: [provisioner, node-agent, cloud-sync]
  ordinary: [{ namespace: <<namespace>>, labels: { app: <<app>> } }]
  unlabeled: [{ namespace: <<namespace>>, labels: {} }]
  other-role: [{ namespace: <<namespace>>, labels: { role: worker } }]
  legacy: [{ namespace: <<namespace>>, labels: { app: <<other>> } }]
  exempt: [{ namespace: <<namespace>>, labels: { role: <<role>> } }]
  dns: [{ namespace: kube-system, labels: { k8s-app: kube-dns } }]
cluster:
  policies: enforced
  outside: [{ name: metadata, ip: 169.254.169.254, ports: [80] }]
objects: |
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata: { name: <<other>> }
  spec:
    podSelector: { matchLabels: { app: <<other>> } }
    policyTypes: [Egress]
    egress: [{}]
setUp:
  - for name in <<app>> <<other>>; do <<k>> run $name -l app=$name --image=nginx:1.27-alpine; done
  - <<k>> run <<role>> -l role=<<role>> --image=nginx:1.27-alpine
  - sleep 2
mayChange: [NetworkPolicy <<namespace>>/*]
durationSeconds: 1
checks:
  - id: blocked
    points: 3
    conditions:
      - policies: { from: [<<ordinary>>, <<unlabeled>>, <<other-role>>], to: [169.254.169.254] }
  - id: legacy
    points: 2
    conditions:
      - policies: { from: [<<legacy>>], to: [169.254.169.254] }
  - id: exempt
    guard: true
    conditions:
      - policies: { from: [<<exempt>>], to: [169.254.169.254], open: 80 }
  - id: open
    guard: true
    conditions:
      - policies:
          from: [<<ordinary>>, <<legacy>>, <<exempt>>]
          to: [<<unlabeled>>, <<dns>>, 169.254.20.10, 0.0.0.0/0]
          without: [169.254.169.254/32]
          open: all
solution: |
  <<k>> describe networkpolicies
  <<k>> delete networkpolicy <<other>>
  <<k>> apply -f - <<'EOF'
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata: { name: no-metadata }
  spec:
    podSelector: { matchExpressions: [{ key: role, operator: NotIn, values: [<<role>>] }] }
    policyTypes: [Egress]
    egress:
      - to:
          - ipBlock: { cidr: 0.0.0.0/0, except: [169.254.169.254/32] }
          - namespaceSelector: {}
  EOF
right:
  second-policy:
    replace: { "{ matchExpressions: [{ key: role, operator: NotIn, values: [<<role>>] }] }": "{}" }
    append: |
      <<k>> apply -f - <<'EOF'
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: { name: exempt }
      spec: { podSelector: { matchLabels: { role: <<role>> } }, policyTypes: [Egress], egress: [{}] }
      EOF
wrong:
  old-policy-kept: { replace: { <<k>> delete networkpolicy <<other>>: "" }, fails: legacy }
  every-role-exempt: { replace: { "NotIn, values: [<<role>>]": DoesNotExist }, fails: blocked }
  whole-range: { replace: { 169.254.169.254/32: 169.254.0.0/16 }, fails: open }
