covers: { cks: microservices/secrets }
chapter: secrets
variables:
  k: kubectl -n <<namespace>>
  key: [spring, summer, autumn]
  password: [amber-41x, birch-73q, coral-58z]
  manifest: /etc/kubernetes/manifests/kube-apiserver.yaml
  stored: ssh control-plane 'cd /etc/kubernetes/pki/etcd; etcdctl --cacert ca.crt --cert server.crt --key server.key get --print-value-only /registry/secrets
  prefix: grep -aoE '^k8s:enc:[a-z]+:v1:[^:]+:'
cluster: { kubeadm: true }
setUp:
  - sleep 5
  - <<k>> create secret generic <<app>> --from-literal=password=<<password>>
  - kubectl -n kube-system create secret generic <<other>> --from-literal=password=<<password>>
durationSeconds: 60
checks:
  - id: new
    points: 3
    conditions:
      - after: [<<k>> create secret generic write-probe --from-literal=a=b]
        command: <<stored>>/<<namespace>>/write-probe' | <<prefix>>
        contains: ":v1:<<key>>:"
  - id: old
    points: 2
    conditions:
      - each: [<<namespace>>/<<app>>, kube-system/<<other>>]
        command: <<stored>>/<id>' | <<prefix>>
        contains: ":v1:<<key>>:"
  - id: readable
    guard: true
    conditions:
      - each: [<<namespace>> <<app>>, kube-system <<other>>]
        command: kubectl get secret -n <id> -o jsonpath='{.data.password}' | base64 -d
        matches: ^<<password>>$
solution: |
  head -c 32 /dev/urandom | base64 > key.txt
  cat > encryption.yaml <<EOF
  apiVersion: apiserver.config.k8s.io/v1
  kind: EncryptionConfiguration
  resources:
    - resources: [secrets]
      providers:
        - secretbox: { keys: [{ name: <<key>>, secret: $(cat key.txt) }] }
        - identity: {}
  EOF
  scp encryption.yaml control-plane:/etc/kubernetes/pki/encryption.yaml
  rm key.txt encryption.yaml
  ssh control-plane
  chmod 600 /etc/kubernetes/pki/encryption.yaml
  sed -i 's|- kube-apiserver$|&\n    - --encryption-provider-config=/etc/kubernetes/pki/encryption.yaml|' <<manifest>>
  exit
  sleep 60
  kubectl get secrets -A -o json | kubectl replace -f -
right:
  other-provider: { replace: { secretbox: aescbc } }
wrong:
  one-namespace: { replace: { secrets -A: secrets -n <<namespace>> }, fails: old }
  identity-first:
    { replace: { "providers:": "providers:\n      - identity: {}", "}] }\n      - identity: {}": "}] }" }, fails: new }
  no-identity: { replace: { "- identity: {}": "" }, fails: readable }
