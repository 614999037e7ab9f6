version: 1
area: services
chapter: ingress-l7
symptom: errors
needs: [ingress]
touches: [entry]
variables:
  class: [nginx, traefik, alb]
change:
  - kubectl -n <<ns>> patch ingress <<web>> -p '{"spec":{"ingressClassName":"<<class>>"}}'
diagnosis:
  - { run: <<request>> -i, shows: "404" }
  - { run: kubectl -n <<ns>> get ingress, shows: " <<class>> " }
  - { run: kubectl get ingressclasses, shows: ^workbook }
solution:
  - kubectl -n <<ns>> patch ingress <<web>> -p '{"spec":{"ingressClassName":"workbook"}}'
right:
  recreate:
    - kubectl -n <<ns>> delete ingress <<web>>
    - kubectl -n <<ns>> create ingress <<web>> --class=workbook --rule='<<host>>/*=<<web>>:80'
wrong:
  load-balancer:
    commands:
      - kubectl -n <<ns>> patch service <<web>> -p '{"spec":{"type":"LoadBalancer"}}'
    fails: restored
    when: { object: service/<<web>>, cel: object.spec.type != "ClusterIP" }
