version: 1
area: policies
chapter: isolation
symptom: timeouts
touches: [policies, rbac]
variables:
  policy: [api-egress, limit-outbound, least-access]
change:
  - |-
    kubectl -n <<ns>> create -f - <<'EOF'
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: <<policy>>
      annotations: { audit: The API must not reach the Internet }
    spec:
      podSelector: { matchLabels: { app: <<api>> } }
      policyTypes: [Egress]
      egress:
        - { to: [{ namespaceSelector: {} }] }
        - { to: [{ ipBlock: { cidr: 10.96.0.1/32 } }], ports: [{ port: 443 }] }
    EOF
diagnosis:
  - { run: kubectl -n <<ns>> logs -l app=<<api>> --tail=2 --ignore-errors, shows: "10.96.0.1:443: timed out" }
  - { run: kubectl -n <<ns>> describe networkpolicy <<policy>>, shows: 10.96.0.1/32 }
  - { run: kubectl get endpointslice kubernetes, shows: "6443" }
solution:
  - >-
    kubectl -n <<ns>> patch networkpolicy <<policy>> --type=json -p '[{"op":"replace","path":"/spec/egress/1","value":
    {"to":[{"ipBlock":{"cidr":"192.168.64.2/32"}}],"ports":[{"port":6443}]}}]'
right:
  subnet-of-the-nodes:
    - >-
      kubectl -n <<ns>> patch networkpolicy <<policy>> --type=json
      -p '[{"op":"add","path":"/spec/egress/-","value":{"to":[{"ipBlock":{"cidr":"192.168.64.0/24"}}],"ports":[{"port":6443}]}}]'
wrong:
  delete-it:
    commands: [kubectl -n <<ns>> delete networkpolicy <<policy>>]
    fails: protections
    loses: traffic to Internet
    when: { objects: networkpolicies, cel: '!objects.exists(p, "Egress" in p.spec.policyTypes)' }
  any-address:
    commands:
      - >-
        kubectl -n <<ns>> patch networkpolicy <<policy>> --type=json
        -p '[{"op":"add","path":"/spec/egress/-","value":{"to":[{"ipBlock":{"cidr":"0.0.0.0/0"}}],"ports":[{"port":6443}]}}]'
    fails: protections
    loses: traffic to Internet
    when:
      objects: networkpolicies
      cel: >-
        objects.exists(p, p.spec.?egress.orValue([]).exists(rule, rule.?ports.orValue([]).exists(one, string(one.?port.orValue("")) != "53")
        && (!has(rule.to) || rule.to.exists(peer, peer.?ipBlock.?cidr.orValue("") == "0.0.0.0/0"))))
