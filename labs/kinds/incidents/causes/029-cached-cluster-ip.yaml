version: 1
area: services
chapter: dns
symptom: timeouts
touches: [api, web]
change:
  - kubectl -n <<ns>> delete service <<api>>
  - kubectl -n <<ns>> expose deployment <<api>> --port=<<apiServicePort>> --target-port=http
diagnosis:
  - { run: kubectl -n <<ns>> logs -l app=<<web>> --tail=2, shows: upstream timed out }
  - { run: kubectl -n <<ns>> get services, shows: "^<<api>> " }
solution:
  - kubectl -n <<ns>> rollout restart deployment/<<web>>
curedBy: [restart-everything]
right:
  reload:
    - for pod in $(kubectl -n <<ns>> get pods -l app=<<web>> -o name); do kubectl -n <<ns>> exec $pod -- nginx -s reload; done
wrong:
  restart-dns:
    commands: [kubectl -n kube-system rollout restart deployment/coredns]
    fails: restored
    when: { holds: 'commands.exists(c, c.stdout.matches("coredns.*(restarted|deleted)"))' }
