version: 1
area: control-plane
chapter: api-server
symptom: degraded
touches: [control-plane, namespace, api, web, db, cache, worker, dns]
variables:
  product: [image-scanner, policy-guard, cost-tagger]
mayRemove: [ValidatingWebhookConfiguration <<product>>]
change:
  - kubectl create namespace <<product>>
  - |-
    kubectl create -f - <<'EOF'
    apiVersion: admissionregistration.k8s.io/v1
    kind: ValidatingWebhookConfiguration
    metadata:
      name: <<product>>
      annotations: { note: Installed for a trial that has ended }
    webhooks:
      - name: pods.<<product>>.example.com
        admissionReviewVersions: [v1]
        sideEffects: None
        namespaceSelector:
          matchExpressions: [{ key: kubernetes.io/metadata.name, operator: NotIn, values: [kube-system, <<product>>] }]
        rules: [{ apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods] }]
        clientConfig: { service: { namespace: <<product>>, name: webhook, path: /validate } }
    EOF
  - kubectl delete namespace <<product>>
exposedBy:
  - kubectl -n <<ns>> delete $(kubectl -n <<ns>> get pods -l app=<<api>> -o name | head -1)
giveaway: { text: Installed for a trial }
diagnosis:
  - { run: kubectl -n <<ns>> get deployments, shows: 1/2 }
  - { run: kubectl -n <<ns>> events --types=Warning | tail -1, shows: failed calling webhook }
  - { run: kubectl get validatingwebhookconfigurations -o yaml | grep -E 'note|failurePolicy', shows: trial|Fail }
solution:
  - kubectl delete validatingwebhookconfiguration <<product>>
right:
  ignore-failures:
    - >-
      kubectl patch validatingwebhookconfiguration <<product>> --type=json
      -p '[{"op":"replace","path":"/webhooks/0/failurePolicy","value":"Ignore"}]'
wrong:
  more-replicas:
    commands: [kubectl -n <<ns>> scale deployment/<<api>> --replicas=3]
    fails: restored
    when: { object: deployment/<<api>>, cel: object.spec.replicas > 2 }
