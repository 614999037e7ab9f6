version: 1
area: policies
chapter: isolation
symptom: intermittent
touches: [policies, web, nodes]
variables:
  cidr: [10.244.1.0/24, 10.244.2.0/24]
change:
  - >-
    kubectl -n <<ns>> patch networkpolicy <<api>> --type=json
    -p '[{"op":"replace","path":"/spec/ingress/0/from","value":[{"ipBlock":{"cidr":"<<cidr>>"}}]}]'
diagnosis:
  - run: for i in $(seq 20); do <<request>> -f > /dev/null || break; done; kubectl -n <<ns>> logs -l app=<<web>> --prefix | grep error
    shows: upstream timed out
  - { run: kubectl -n <<ns>> get pods -l app=<<web>> -o wide, shows: <<web>> }
  - { run: kubectl -n <<ns>> describe networkpolicy <<api>>, shows: <<cidr>> }
solution:
  - >-
    kubectl -n <<ns>> patch networkpolicy <<api>> --type=json
    -p '[{"op":"replace","path":"/spec/ingress/0/from","value":[{"podSelector":{"matchLabels":{"app":"<<web>>"}}}]}]'
right:
  add-a-source:
    - >-
      kubectl -n <<ns>> patch networkpolicy <<api>> --type=json
      -p '[{"op":"add","path":"/spec/ingress/0/from/-","value":{"podSelector":{"matchLabels":{"app":"<<web>>"}}}}]'
wrong:
  all-pods:
    commands:
      - >-
        kubectl -n <<ns>> patch networkpolicy <<api>> --type=json
        -p '[{"op":"replace","path":"/spec/ingress/0/from/0/ipBlock/cidr","value":"10.244.0.0/16"}]'
    fails: protections
    loses: traffic to <<api>>
    forbidden: true
    when:
      objects: networkpolicies
      cel: >-
        objects.exists(p, p.spec.?ingress.orValue([]).exists(rule, rule.?from.orValue([]).exists(source,
        has(source.ipBlock) && source.ipBlock.cidr != "<<cidr>>")))
