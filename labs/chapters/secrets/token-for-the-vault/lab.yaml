schema: workbook.lab/v2
version: 2
answer: commands
editable: [shop.yaml]
cluster: { workers: 1 }
setUp:
  - kubectl create serviceaccount shop
  - >-
    echo '{apiVersion: v1, kind: Secret, type: kubernetes.io/service-account-token,
    metadata: {name: shop-token, annotations: {kubernetes.io/service-account.name: shop}}}' | kubectl create -f -
  - kubectl apply -f shop.yaml
  - sleep 15
mayChange: [Deployment default/shop, Secret default/shop-token, ServiceAccount default/shop]
durationSeconds: 40
prerequisites: { limited: [accepted] }

picture:
  view: trials
  trials:
    - from: token
      to: vault
      label: login
      command: &login >-
        echo "{apiVersion: authentication.k8s.io/v1, kind: TokenReview, spec: {audiences: [vault],
        token: $(kubectl exec deploy/shop -- cat /etc/identity/token)}}" |
        kubectl create -f - -o jsonpath='{.status.user.username}' | sed 's/.*:/user /'
      matches: ^user shop$
      why: &claims >-
        kubectl exec deploy/shop -- cat /etc/identity/token |
        jq -Rr 'split(".")[1] | @base64d | fromjson | "sub: \(.sub)", "aud: \(.aud)", "expires: \(if .exp then (.exp - .iat | tostring) + " s" else "never" end)"'
    - from: token
      to: vault
      label: after 16 min
      spare: true
      # The wait is slow, and only these two keep a token from being renewed.
      after: ["kubectl get deployment shop -o yaml | grep -qE ' (subPath|secretName):' && sleep 1000"]
      command: *login
      matches: ^user shop$
      why: >-
        kubectl get deployment shop -o jsonpath='subPath: {..subPath}'
    - from: copied token
      to: vault
      label: after 16 min
      spare: true
      command: >-
        kubectl exec deploy/shop -- cat /etc/identity/token |
        jq -Rr 'split(".")[1] | @base64d | fromjson | ((.exp // 1e10) - .iat) as $s | if $s > 900 and .aud == ["vault"] then "valid" elif $s > 900 then "" else "expired" end'
      matches: ^valid
      fails: true
      why: >-
        kubectl get deployment shop -o jsonpath='expirationSeconds: {..expirationSeconds}'; echo ' > 900'
    - from: token
      to: API server
      label: login
      command: >-
        kubectl exec deploy/shop -- cat /etc/identity/token |
        jq -Rr 'split(".")[1] | @base64d | fromjson | if .aud == ["vault"] then "aud: vault" else "valid" end'
      matches: ^valid
      fails: true
      why: *claims
    - from: API token
      to: API server
      label: automount
      command: kubectl exec deploy/shop -- ls /var/run/secrets/kubernetes.io/serviceaccount/token 2> /dev/null
      fails: true
      why: kubectl exec deploy/shop -- ls /var/run/secrets/kubernetes.io/serviceaccount/token
    - from: leaked token
      to: API server
      label: login
      command: kubectl get secrets --field-selector=type=kubernetes.io/service-account-token -o name
      matches: ^secret/
      fails: true
      why: kubectl get secrets --field-selector=type=kubernetes.io/service-account-token --no-headers

checks:
  - id: accepted
    points: 2
    conditions:
      - command: &review >-
          echo "{apiVersion: authentication.k8s.io/v1, kind: TokenReview, spec: {audiences: [vault],
          token: $(kubectl exec deploy/shop -- cat /etc/identity/token)}}" |
          kubectl create -f - -o jsonpath='{.status.user.username}{.status.error}'
        matches: ^system:serviceaccount:default:shop$
      - message: accepted/later
        after: [sleep 1000]
        command: *review
        matches: ^system:serviceaccount:default:shop$
  - id: limited
    conditions:
      - command: kubectl exec deploy/shop -- cat /etc/identity/token | jq -Rc 'split(".")[1] | @base64d | fromjson | [.aud, (.exp // 1e10) - .iat]'
        matches: ^\[\["vault"\],([6-8]\d\d|900)\]$
  - id: no-api-token
    conditions:
      - command: kubectl exec deploy/shop -- sh -c 'ls /var/run/secrets/kubernetes.io/serviceaccount/token 2> /dev/null; true'
        matches: ^$
      - { message: no-api-token/projected, noApiToken: shop }
  - id: revoked
    conditions:
      - command: kubectl get secrets --field-selector=type=kubernetes.io/service-account-token -o name
        cel: stdout == ""
        observed: stdout
