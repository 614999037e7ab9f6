version: 1
since: 2
area: configuration
chapter: ingress-l7
symptom: one-path
touches: [web]
change:
  - >-
    kubectl -n <<ns>> get configmap <<web>>-nginx -o json | jq '.data["default.conf"] |= sub("location /api/ [{]"; "location <<secondPath>> {\n    proxy_pass http://<<api>>:<<apiServicePort>>/;\n    proxy_read_timeout 30s;\n  }\n  location /api/ {")'
    | kubectl replace -f -
exposedBy:
  - kubectl -n <<ns>> rollout restart deployment/<<web>>
  - kubectl -n <<ns>> rollout status deployment/<<web>> --timeout=60s
diagnosis:
  - { run: <<secondRequest>> -i, shows: 404|not found }
  - { run: kubectl -n <<ns>> describe configmap <<web>>-nginx | grep -E 'location|proxy_pass', shows: /;$ }
solution:
  - >-
    kubectl -n <<ns>> get configmap <<web>>-nginx -o json | jq '.data["default.conf"] |= sub(":<<apiServicePort>>/;"; ":<<apiServicePort>>;")'
    | kubectl replace -f -
  - kubectl -n <<ns>> rollout restart deployment/<<web>>
right:
  whole-path:
    - >-
      kubectl -n <<ns>> get configmap <<web>>-nginx -o json | jq '.data["default.conf"] |= sub(":<<apiServicePort>>/;"; ":<<apiServicePort>><<secondPath>>;")'
      | kubectl replace -f -
    - kubectl -n <<ns>> rollout restart deployment/<<web>>
wrong:
  no-reload:
    commands:
      - >-
        kubectl -n <<ns>> get configmap <<web>>-nginx -o json | jq '.data["default.conf"] |= sub(":<<apiServicePort>>/;"; ":<<apiServicePort>>;")'
        | kubectl replace -f -
    fails: restored
    when:
      holds: >-
        commands.exists(c, c.stdout.contains("configmap/<<web>>-nginx"))
        && !commands.exists(c, c.stdout.matches("/<<web>> restarted|pod .<<web>>-.* deleted"))
