version: 1
since: 3
area: services
chapter: ingress-l7
symptom: outage
needs: [ingress]
touches: [entry]
atFault: [Deployment/ingress-controller, Service/ingress-controller]
change:
  - >-
    kubectl -n kube-system patch deployment ingress-controller
    -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null},"template":{"spec":{"nodeSelector":{"pool":"edge"}}}}}'
diagnosis:
  - { run: kubectl -n <<ns>> exec deployment/<<web>> -- curl -s localhost:<<webPort>><<path>>, shows: settings }
  - { run: kubectl -n kube-system get pods -l app.kubernetes.io/name=ingress-controller, shows: Pending }
  - { run: kubectl -n kube-system describe deployment ingress-controller | grep Selector, shows: pool=edge }
solution:
  - report deployment/ingress-controller 100%
wrong:
  roll-it-back:
    commands: [kubectl -n kube-system rollout undo deployment/ingress-controller]
    fails: restored
    when:
      object: deployment/ingress-controller
      namespace: kube-system
      cel: "!has(object.spec.template.spec.nodeSelector)"
