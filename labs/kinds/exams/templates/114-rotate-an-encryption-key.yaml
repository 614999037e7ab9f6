covers: { cks: microservices/secrets }
chapter: secrets
variables:
  k: kubectl -n <<namespace>>
  key: [spring, summer, autumn]
  password: [amber-41x, birch-73q, coral-58z]
  leaked: bm90LWEtcmVhbC1rZXktanVzdC1mb3ItcHJhY3RpY2U=
  config: /etc/kubernetes/pki/encryption.yaml
  stored: ssh control-plane 'cd /etc/kubernetes/pki/etcd; etcdctl --cacert ca.crt --cert server.crt --key server.key get --print-value-only /registry/secrets
  prefix: grep -aoE '^k8s:enc:[a-z]+:v1:[^:]+:'
cluster: { kubeadm: true }
setUp:
  - sleep 5
  - |-
    ssh control-plane 'cat > <<config>>; chmod 600 <<config>>' <<'EOF'
    apiVersion: apiserver.config.k8s.io/v1
    kind: EncryptionConfiguration
    resources:
      - resources: [secrets]
        providers:
          - secretbox:
              keys:
                - { name: winter, secret: <<leaked>> }
          - identity: {}
    EOF
  - ssh control-plane "sed -i 's|- kube-apiserver$|&\n    - --encryption-provider-config=<<config>>\n    - --encryption-provider-config-automatic-reload=true|' /etc/kubernetes/manifests/kube-apiserver.yaml"
  - sleep 40
  - <<k>> create secret generic <<app>> --from-literal=password=<<password>>
  - kubectl -n kube-system create secret generic <<other>> --from-literal=password=<<password>>
durationSeconds: 65
checks:
  - id: new
    conditions:
      - after: [<<k>> create secret generic write-probe --from-literal=a=b]
        command: <<stored>>/<<namespace>>/write-probe' | <<prefix>>
        contains: ":v1:<<key>>:"
  - id: rewritten
    points: 2
    conditions:
      - each: [<<namespace>>/<<app>>, kube-system/<<other>>]
        command: <<stored>>/<id>' | <<prefix>>
        contains: ":v1:<<key>>:"
  - id: retired
    points: 2
    conditions: [{ command: ssh control-plane grep -c <<leaked>> <<config>>, matches: ^0$ }]
  - id: readable
    guard: true
    conditions:
      - each: [<<namespace>> <<app>>, kube-system <<other>>]
        command: kubectl get secret -n <id> -o jsonpath='{.data.password}' | base64 -d
        matches: ^<<password>>$
solution: |
  head -c 32 /dev/urandom | base64 > key.txt
  ssh control-plane "sed -i 's|keys:|&\n            - { name: <<key>>, secret: $(cat key.txt) }|' <<config>>"
  rm key.txt
  sleep 65
  kubectl get secrets -A -o json | kubectl replace -f -
  ssh control-plane sed -i /winter/d <<config>>
right:
  identity-removed: { append: ssh control-plane sed -i /identity/d <<config>> }
  key-from-openssl: { replace: { head -c 32 /dev/urandom | base64: openssl rand -base64 32 } }
wrong:
  rewritten-too-early: { replace: { sleep 65: "" }, fails: readable }
  only-a-new-name: { replace: { $(cat key.txt): <<leaked>> }, fails: retired }
  one-namespace: { replace: { secrets -A: secrets -n <<namespace>> }, fails: readable }
