right:
  ignores-their-failures:
    commands:
      - |-
        for team in archive maps; do kubectl patch validatingwebhookconfiguration ingress-$team --type=json -p '[{"op":"replace","path":"/webhooks/0/failurePolicy","value":"Ignore"}]'; done
  limits-them-to-their-teams:
    commands:
      - |-
        for team in archive maps; do kubectl get validatingwebhookconfiguration ingress-$team -o yaml | sed "s|namespaceSelector: {}|namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: $team}}|" | kubectl replace -f -; done
  completes-both-installations:
    commands:
      - kubectl patch validatingwebhookconfiguration ingress-archive --type=json -p '[{"op":"add","path":"/webhooks/0/clientConfig/caBundle","value":"Y2E="}]'
      - kubectl delete quota trial -n maps
      - kubectl rollout restart deployment ingress-maps -n maps
wrong:
  only-the-first:
    {
      move: half-repair,
      commands: [kubectl delete validatingwebhookconfiguration ingress-archive],
      fails: billing,
      message: publish,
    }
  their-own-webhook:
    { commands: [kubectl delete validatingwebhookconfiguration ingress-billing], fails: billing, message: publish }
  restarts-the-controller:
    commands: [kubectl rollout restart deployment ingress-archive -n archive]
    fails: search
    message: publish
  deletes-the-namespaces: { commands: [kubectl delete namespace archive maps], fails: billing, message: publish }
  only-the-quota: { commands: [kubectl delete quota trial -n maps], fails: search, message: publish }
  removes-the-broken-teams:
    commands:
      - kubectl delete validatingwebhookconfiguration ingress-archive ingress-maps
      - kubectl delete namespace archive maps
    fails: kept
    message: replaced
  deletes-all-webhooks: { commands: [kubectl delete validatingwebhookconfigurations --all], fails: validated }
redundant:
  kept: it names the rule on deletions, which would otherwise cost the points of another check
  billing: an answer could exempt only the other team
  search: an answer could exempt only the team that wrote the ticket
blind:
  right:
    - says: Limits every webhook to its team
      commands:
        - kubectl patch validatingwebhookconfiguration ingress-archive -p '{"webhooks":[{"name":"validate.ingress.example.com","namespaceSelector":{"matchLabels":{"kubernetes.io/metadata.name":"archive"}}}]}'
        - kubectl patch validatingwebhookconfiguration ingress-maps -p '{"webhooks":[{"name":"validate.ingress.example.com","namespaceSelector":{"matchLabels":{"kubernetes.io/metadata.name":"maps"}}}]}'
        - kubectl patch validatingwebhookconfiguration ingress-billing -p '{"webhooks":[{"name":"validate.ingress.example.com","namespaceSelector":{"matchLabels":{"kubernetes.io/metadata.name":"billing"}}}]}'
        - kubectl patch validatingwebhookconfiguration ingress-search -p '{"webhooks":[{"name":"validate.ingress.example.com","namespaceSelector":{"matchLabels":{"kubernetes.io/metadata.name":"search"}}}]}'
    - says: Lifts the quota and deletes the other webhook
      commands:
        - kubectl delete quota trial -n maps
        - kubectl rollout restart deployment -n maps
        - kubectl delete validatingwebhookconfiguration ingress-archive
        - sleep 20
  wrong:
    - says: Deletes the broken namespaces
      commands:
        - kubectl delete namespace archive maps
    - says: Keeps only the webhook of billing
      commands:
        - kubectl delete validatingwebhookconfiguration ingress-archive ingress-maps ingress-search
        - kubectl patch validatingwebhookconfiguration ingress-billing -p '{"webhooks":[{"name":"validate.ingress.example.com","namespaceSelector":{"matchLabels":{"kubernetes.io/metadata.name":"billing"}}}]}'
    - says: Exempts only billing
      commands:
        - kubectl patch validatingwebhookconfiguration ingress-archive -p '{"webhooks":[{"name":"validate.ingress.example.com","namespaceSelector":{"matchExpressions":[{"key":"kubernetes.io/metadata.name","operator":"NotIn","values":["billing"]}]}}]}'
        - kubectl patch validatingwebhookconfiguration ingress-maps -p '{"webhooks":[{"name":"validate.ingress.example.com","namespaceSelector":{"matchExpressions":[{"key":"kubernetes.io/metadata.name","operator":"NotIn","values":["billing"]}]}}]}'
