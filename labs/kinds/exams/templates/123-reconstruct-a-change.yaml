covers: { cks: runtime/investigation }
chapter: audit
variables:
  k: kubectl -n <<namespace>>
  accounts:
    - { author: builder, scaler: deployer, refused: monitor }
    - { author: deployer, scaler: monitor, refused: builder }
    - { author: monitor, scaler: builder, refused: deployer }
  people:
    - { issuer: ada, other: grace }
    - { issuer: grace, other: linus }
    - { issuer: linus, other: ada }
  secrets:
    - { read: database, refused: mail }
    - { read: mail, refused: payments }
    - { read: payments, refused: database }
  log: /var/log/kubernetes/audit.log
  deployment: apis/apps/v1/namespaces/<<namespace>>/deployments/<<app>>
  secret: api/v1/namespaces/<<namespace>>/secrets
  image: '{"spec":{"template":{"spec":{"containers":[{"name":"nginx","image":"nginx:1.25"}]}}}}'
  events: ssh control-plane cat <<log>> | jq
cluster: { kubeadm: true }
setUp:
  - <<k>> create deployment <<app>> --image=nginx:1.27
  - for name in builder deployer monitor; do <<k>> create serviceaccount $name; done
  - for name in database mail payments; do <<k>> create secret generic $name --from-literal=password=$name-41x; done
  - <<k>> create rolebinding people --clusterrole=edit --user={ada,grace,linus}
  - <<k>> create role release --verb=get,patch --resource=deployments,secrets --resource-name={<<app>>,<<secrets.read>>}
  - <<k>> create rolebinding release --role=release --serviceaccount=<<namespace>>:{<<accounts.author>>,<<accounts.scaler>>}
  - sleep 5
  - |-
    ssh control-plane 'cat > /etc/kubernetes/pki/audit.yaml' <<'EOF'
    apiVersion: audit.k8s.io/v1
    kind: Policy
    omitStages: [RequestReceived]
    rules:
      - { level: Request, namespaces: [<<namespace>>], resources: [{ group: apps, resources: [deployments] }] }
      - { level: Metadata, namespaces: [<<namespace>>] }
    EOF
  - >-
    ssh control-plane "sed -i 's|- kube-apiserver$|&\n    - --audit-policy-file=/etc/kubernetes/pki/audit.yaml\n    - --audit-log-path=<<log>>|;
    s|^    volumeMounts:|&\n    - { name: log, mountPath: /var/log/kubernetes }|;
    s|^  volumes:|&\n  - { name: log, hostPath: { path: /var/log/kubernetes, type: DirectoryOrCreate } }|' /etc/kubernetes/manifests/kube-apiserver.yaml"
  - sleep 40
  - |-
    (
    send() { curl -sk -o /dev/null -H "Authorization: Bearer $1" -H 'Content-Type: application/strategic-merge-patch+json' https://control-plane:6443/$2 $3 $4 $5; }
    early=$(<<k>> create token <<accounts.author>> --as=<<people.other>>)
    used=$(<<k>> create token <<accounts.author>> --as=<<people.issuer>>)
    late=$(<<k>> create token <<accounts.author>> --as=<<people.other>>)
    scaler=$(<<k>> create token <<accounts.scaler>> --as=<<people.other>>)
    refused=$(<<k>> create token <<accounts.refused>> --as=<<people.issuer>>)
    send $early <<deployment>>
    send $refused <<deployment>> -X PATCH '-d<<image>>'
    send $used <<secret>>/<<secrets.refused>>
    send $used <<secret>>/<<secrets.read>>
    send $used <<deployment>> -X PATCH '-d<<image>>'
    send $scaler <<deployment>> -X PATCH '-d{"spec":{"replicas":2}}'
    send $late <<deployment>>
    )
  - <<k>> delete rolebinding release && <<k>> delete role release
  - sleep 3
durationSeconds: 1
checks:
  - id: account
    conditions: [{ command: cat /opt/answers/account.txt, matches: '^(\S+[:/])?<<accounts.author>>$' }]
  - id: secret
    points: 2
    conditions: [{ command: cat /opt/answers/secret.txt, matches: '^(\S+/)?<<secrets.read>>$' }]
  - id: issuer
    points: 2
    conditions: [{ command: cat /opt/answers/issuer.txt, matches: ^<<people.issuer>>$ }]
solution: |
  <<events>> 'select(.verb == "patch" and .requestObject.spec.template and .responseStatus.code == 200).user' > user.json
  jq -r .username user.json > /opt/answers/account.txt
  <<events>> -r --arg user $(cat /opt/answers/account.txt) 'select(.user.username == $user and .objectRef.resource == "secrets" and .responseStatus.code == 200).objectRef.name' > /opt/answers/secret.txt
  jq -r '.extra["authentication.kubernetes.io/credential-id"][0]' user.json > id.txt
  <<events>> -r --arg id $(cat id.txt) 'select(.annotations["authentication.kubernetes.io/issued-credential-id"] == $id).impersonatedUser.username' > /opt/answers/issuer.txt
right:
  short-name: { append: echo <<accounts.author>> > /opt/answers/account.txt }
wrong:
  refused-attempt: { replace: { "== 200).user": "== 403).user" }, fails: account }
  latest-token: { append: echo <<people.other>> > /opt/answers/issuer.txt, fails: issuer }
