version: 1
area: workloads
chapter: pods
symptom: rollout
touches: [api]
change:
  - >-
    kubectl -n <<ns>> patch deployment <<api>> -p '{"metadata":{"annotations":{"kubernetes.io/change-cause":"Change OPS-<<changeNumber>>4"}},
    "spec":{"template":{"spec":{"initContainers":[{"name":"wait","image":"busybox:1.37",
    "command":["sh","-c","until nc -z -w 2 localhost 5432; do echo waiting for the database; sleep 30; done"],
    "resources":{"requests":{"cpu":"10m"},"limits":{"memory":"16Mi"}}}]}}}}'
diagnosis:
  - { run: kubectl -n <<ns>> get pods, shows: "Init:0/1" }
  - { run: kubectl -n <<ns>> describe deployment <<api>> | grep until, shows: localhost }
solution:
  - kubectl -n <<ns>> get deployment <<api>> -o yaml | sed 's/localhost/<<db>>/' | kubectl replace -f -
right:
  roll-back: [kubectl -n <<ns>> rollout undo deployment/<<api>>]
wrong:
  restart-the-database:
    commands: [kubectl -n <<ns>> delete pod <<db>>-0]
    fails: restored
    when: { holds: 'commands.exists(c, c.stdout.matches("<<db>>(-0. deleted| restarted)"))' }
