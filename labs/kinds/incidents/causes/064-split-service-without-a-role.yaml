version: 1
since: 2
area: rbac
chapter: access
symptom: one-path
needs: [cache, ingress]
touches: [web, api, rbac, policies, namespace]
variables:
  part: <<secondTable>>-service
change:
  - kubectl -n <<ns>> create serviceaccount <<part>>
  - |-
    kubectl -n <<ns>> create -f - <<'EOF'
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: { name: to-<<part>> }
    spec:
      podSelector: { matchLabels: { app: <<part>> } }
      ingress: [{ from: [{ podSelector: { matchLabels: { app: <<web>> } } }], ports: [{ port: <<apiPort>> }] }]
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: { name: from-<<part>> }
    spec:
      podSelector: { matchExpressions: [{ key: app, operator: In, values: [<<db>>, <<cache>>] }] }
      ingress: [{ from: [{ podSelector: { matchLabels: { app: <<part>> } } }], ports: [{ port: 5432 }, { port: 6379 }] }]
    EOF
  - >-
    kubectl -n <<ns>> get deployment <<api>> -o json | jq '.metadata = {name: "<<part>>"} | .spec.replicas = 1
    | .spec.selector.matchLabels.app = "<<part>>" | .spec.template.metadata.labels.app = "<<part>>"
    | .spec.template.spec |= (del(.serviceAccount) | .serviceAccountName = "<<part>>")' | kubectl -n <<ns>> create -f -
  - kubectl -n <<ns>> expose deployment <<part>> --port=80 --target-port=http
  - kubectl -n <<ns>> rollout status deployment/<<part>> --timeout=60s
exposedBy:
  - >-
    kubectl -n <<ns>> get configmap <<web>>-nginx -o json | jq '.data["default.conf"] |= sub("location /api/ [{]"; "location <<secondPath>> {\n    proxy_pass http://<<part>>;\n  }\n  location /api/ {")'
    | kubectl replace -f -
  - kubectl -n <<ns>> rollout restart deployment/<<web>>
  - kubectl -n <<ns>> rollout status deployment/<<web>> --timeout=60s
diagnosis:
  - { run: kubectl -n <<ns>> describe configmap <<web>>-nginx | grep -E 'location|proxy_pass', shows: <<part>> }
  - { run: kubectl -n <<ns>> logs deployment/<<part>> --tail=2, shows: forbidden }
  - { run: kubectl -n <<ns>> get rolebindings -o wide, shows: settings-reader }
solution:
  - kubectl -n <<ns>> create rolebinding <<part>> --role=settings-reader --serviceaccount=<<ns>>:<<part>>
right:
  route-it-back:
    - >-
      kubectl -n <<ns>> get configmap <<web>>-nginx -o json | jq '.data["default.conf"] |= sub("http://<<part>>"; "http://<<api>>:<<apiServicePort>>")'
      | kubectl replace -f -
    - kubectl -n <<ns>> rollout restart deployment/<<web>>
wrong:
  built-in-role:
    commands: [kubectl -n <<ns>> create rolebinding <<part>> --clusterrole=edit --serviceaccount=<<ns>>:<<part>>]
    fails: protections
    loses: permissions
    when: { objects: rolebindings, cel: 'objects.exists(b, b.roleRef.kind == "ClusterRole")' }
