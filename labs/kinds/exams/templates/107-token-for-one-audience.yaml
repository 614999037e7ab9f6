covers: { cks: hardening/service-accounts }
chapter: secrets
variables:
  k: kubectl -n <<namespace>>
  audience: <<elsewhere>>.example
  minutes: [{ text: 20, seconds: 1200 }, { text: 30, seconds: 1800 }, { text: 45, seconds: 2700 }]
  exec: <<k>> exec deployment/<<app>> --
  token: $(<<exec>> cat /var/run/identity/token)
  automatic: /var/run/secrets/kubernetes.io/serviceaccount/token
setUp:
  - <<k>> create serviceaccount <<app>>
  - <<k>> create deployment <<app>> --image=nginx:1.27
  - sleep 3
durationSeconds: 10
checks:
  - id: default
    conditions:
      - after: [<<k>> run token-probe --image=nginx:1.27, sleep 4]
        command: <<k>> exec token-probe -- ls <<automatic>>
        matches: No such file
  - id: audience
    points: 2
    conditions:
      - command: >-
          echo "<<token>>" | jq -Rc 'split(".")[1] | gsub("-"; "+") | gsub("_"; "/") | @base64d | fromjson | [.sub, .aud, .exp - .iat]'
        cel: stdout == '["system:serviceaccount:<<namespace>>:<<app>>",["<<audience>>"],<<minutes.seconds>>]'
  - id: automatic
    points: 2
    conditions: [{ command: <<exec>> ls <<automatic>>, matches: No such file }]
solution: |
  <<k>> patch serviceaccount default -p '{"automountServiceAccountToken":false}'
  <<k>> patch deployment <<app>> -p '
  spec:
    template:
      spec:
        serviceAccountName: <<app>>
        automountServiceAccountToken: false
        volumes:
          - name: identity
            projected:
              sources:
                - serviceAccountToken: { path: token, audience: <<audience>>, expirationSeconds: <<minutes.seconds>> }
        containers:
          - name: nginx
            volumeMounts: [{ name: identity, mountPath: /var/run/identity, readOnly: true }]'
right:
  on-the-account:
    replace: { "automountServiceAccountToken: false": "", serviceaccount default: serviceaccount default <<app>> }
wrong:
  for-the-api-server: { replace: { "audience: <<audience>>, ": "" }, fails: audience }
  default-account: { replace: { "serviceAccountName: <<app>>": "" }, fails: audience }
  both-tokens: { replace: { "automountServiceAccountToken: false": "" }, fails: automatic }
