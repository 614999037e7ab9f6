version: 1
area: policies
chapter: isolation
symptom: timeouts
touches: [policies, dns, web]
variables:
  policy: [restrict-egress, cluster-only, no-internet]
change:
  - |-
    kubectl -n <<ns>> create -f - <<'EOF'
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: <<policy>>
      annotations: { audit: Pods must not reach the Internet }
    spec:
      podSelector: {}
      policyTypes: [Egress]
      egress:
        - { to: [{ namespaceSelector: {} }], ports: [{ protocol: TCP }] }
        - { to: [{ ipBlock: { cidr: 192.168.64.2/32 } }], ports: [{ port: 6443 }] }
    EOF
waitSeconds: 25
diagnosis:
  - { run: kubectl -n <<ns>> logs -l app=<<api>> --tail=2 --ignore-errors, shows: cannot resolve }
  - { run: kubectl -n <<ns>> get networkpolicies, shows: <<policy>> }
  - { run: kubectl -n <<ns>> describe networkpolicy <<policy>>, shows: /TCP }
solution:
  - >-
    kubectl -n <<ns>> patch networkpolicy <<policy>> --type=json -p '[{"op":"add","path":"/spec/egress/-","value":
    {"to":[{"namespaceSelector":{},"podSelector":{"matchLabels":{"k8s-app":"kube-dns"}}}],"ports":[{"port":53,"protocol":"UDP"}]}}]'
right:
  second-policy:
    - |-
      kubectl -n <<ns>> apply -f - <<'EOF'
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: { name: allow-dns }
      spec:
        podSelector: {}
        policyTypes: [Egress]
        egress: [{ ports: [{ port: 53, protocol: UDP }, { port: 53, protocol: TCP }] }]
      EOF
  any-protocol:
    - kubectl -n <<ns>> patch networkpolicy <<policy>> --type=json -p '[{"op":"remove","path":"/spec/egress/0/ports"}]'
wrong:
  delete-it:
    commands: [kubectl -n <<ns>> delete networkpolicy <<policy>>]
    fails: protections
    loses: traffic to Internet
    when: { objects: networkpolicies, cel: '!objects.exists(p, "Egress" in p.spec.policyTypes)' }
  allow-all:
    commands:
      - kubectl -n <<ns>> patch networkpolicy <<policy>> --type=merge -p '{"spec":{"egress":[{}]}}'
    fails: protections
    loses: traffic to Internet
    when:
      objects: networkpolicies
      cel: objects.exists(p, p.spec.?egress.orValue([]).exists(rule, !has(rule.to) && !has(rule.ports)))
