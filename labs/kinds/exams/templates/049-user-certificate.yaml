covers: { cka: architecture/rbac, ckad: environment/access, cks: hardening/api-access }
chapter: certificates
variables:
  k: kubectl -n <<namespace>>
  user: [amara, bruno, chen, dalia] # cspell:ignore amara dalia
  lifetime:
    - { days: 2, seconds: 172800 }
    - { days: 7, seconds: 604800 }
    - { days: 30, seconds: 2592000 }
setUp:
  - mkdir -p /opt/users && openssl req -new -newkey rsa:2048 -nodes -subj /CN=<<user>>@example.com -keyout /opt/users/<<user>>.key -out /opt/users/<<user>>.csr
durationSeconds: 1
checks:
  - id: requested
    points: 2
    conditions:
      - { object: csr/<<user>>, field: spec.signerName, equals: kubernetes.io/kube-apiserver-client }
      - { object: csr/<<user>>, field: spec.expirationSeconds, equals: <<lifetime.seconds>> }
  - id: issued
    points: 2
    conditions:
      - command: openssl x509 -in /opt/answers/<<user>>.crt -noout -subject -issuer
        matches: <<user>>@example\.com\s+issuer=CN ?= ?kubernetes
  - id: bound
    conditions:
      - objects: rolebindings
        phrase: binding
        cel: objects.exists(b, b.roleRef.kind == "ClusterRole" && b.roleRef.name == "view" && b.subjects.exists(s, s.kind == "User" && s.name == "<<user>>@example.com"))
      - permissions: { only: [{ namespace: <<namespace>>, verbs: [get, list, watch] }] }
solution: |
  kubectl apply -f - <<EOF
  apiVersion: certificates.k8s.io/v1
  kind: CertificateSigningRequest
  metadata: { name: <<user>> }
  spec:
    request: $(base64 -w0 /opt/users/<<user>>.csr)
    signerName: kubernetes.io/kube-apiserver-client
    expirationSeconds: <<lifetime.seconds>>
    usages: [client auth]
  EOF
  kubectl certificate approve <<user>>
  sleep 2
  kubectl get csr <<user>> -o jsonpath='{.status.certificate}' | base64 -d > /opt/answers/<<user>>.crt
  openssl x509 -in /opt/answers/<<user>>.crt -noout -subject
  <<k>> create rolebinding <<user>> --clusterrole=view --user=<<user>>@example.com
right:
  more-usages: { replace: { "[client auth]": "[digital signature, key encipherment, client auth]" } }
wrong:
  not-decoded: { replace: { " | base64 -d": "" }, fails: issued }
  name-of-the-request: { replace: { --user=<<user>>@example.com: --user=<<user>> }, fails: bound }
