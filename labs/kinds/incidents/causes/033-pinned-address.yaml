version: 1
area: dns
chapter: dns
symptom: outage
touches: [api, db]
variables:
  pin: >-
    kubectl -n <<ns>> patch deployment <<api>> --type=merge -p "$(kubectl -n <<ns>> get pod <<db>>-0 -o json
    | jq -c '{spec: {template: {spec: {hostAliases: [{ip: .status.podIP, hostnames: ["<<db>>"]}]}}}}')"
change:
  - <<pin>>
  - kubectl -n <<ns>> rollout status deployment/<<api>> --timeout=60s
exposedBy:
  - kubectl -n <<ns>> delete pod <<db>>-0
diagnosis:
  - { run: kubectl -n <<ns>> logs -l app=<<api>> --tail=2, shows: connect to <<db>> }
  - { run: kubectl -n <<ns>> get service/<<db>> pod/<<db>>-0 -o wide, shows: <<db>> }
  - { run: kubectl -n <<ns>> exec deployment/<<api>> -- cat /etc/hosts, shows: <<db>>$ }
solution:
  - kubectl -n <<ns>> patch deployment <<api>> -p '{"spec":{"template":{"spec":{"hostAliases":null}}}}'
right:
  qualified-name:
    - kubectl -n <<ns>> set env deployment/<<api>> DATABASE_HOST=<<db>>.<<ns>>.svc.cluster.local
wrong:
  new-address:
    commands: [<<pin>>]
    fails: lasting
    when:
      holds: >-
        cluster.deployments.exists(d, d.spec.template.spec.?hostAliases.orValue([]).exists(alias,
        cluster.pods.exists(p, p.status.?podIP.orValue("") == alias.ip)))
