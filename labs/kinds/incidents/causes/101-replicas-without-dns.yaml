version: 1
since: 3
shape: leader
basedOn: 6
symptom: fragile
touches: [dns, policies]
isDormant: true
waitSeconds: 15
change:
  - |-
    kubectl -n <<ns>> create -f - <<'EOF'
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: <<policy>>
      annotations: { audit: Redis must not reach the Internet }
    spec:
      podSelector: { matchLabels: { store: <<store>> } }
      policyTypes: [Egress]
      egress: [{ to: [{ namespaceSelector: {} }], ports: [{ protocol: TCP }] }]
    EOF
diagnosis:
  - { run: <<firstReplica>> <<replication>>, shows: "^master_host|^master_link_status:up" }
  - { run: <<firstReplica>> -h <<db>> ping, shows: Could not connect }
  - { run: kubectl -n <<ns>> describe networkpolicy <<policy>>, shows: /TCP }
right:
  any-protocol:
    - kubectl -n <<ns>> patch networkpolicy <<policy>> --type=json -p '[{"op":"remove","path":"/spec/egress/0/ports"}]'
