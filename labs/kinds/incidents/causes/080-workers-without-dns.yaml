version: 1
since: 3
shape: queue
basedOn: 6
symptom: late
touches: [policies, dns]
variables:
  ns: <<workerNs>>
diagnosis:
  - { run: <<workerLogs>>, shows: unknown host }
  - { run: kubectl -n <<ns>> get networkpolicies, shows: <<policy>> }
  - { run: kubectl -n <<ns>> describe networkpolicy <<policy>>, shows: /TCP }
wrong:
  delete-it:
    commands: [kubectl -n <<ns>> delete networkpolicy <<policy>>]
    fails: protections
    loses: traffic to Internet
    when: { objects: networkpolicies, namespace: <<ns>>, cel: '!objects.exists(p, "Egress" in p.spec.policyTypes)' }
