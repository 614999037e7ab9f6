schema: workbook.lab/v2
version: 2
answer: commands
cluster: { workers: 1, kubeadm: true }
setUp:
  - sleep 25
  - kubectl create namespace billing
  - >-
    printf '%s\n' 'apiVersion: apiserver.config.k8s.io/v1' 'kind: EncryptionConfiguration' 'resources:'
    '  - resources: [secrets]' '    providers:' '      - secretbox:'
    '          keys:'
    '            - { name: spring, secret: c3ByaW5nLWtleS1mb3ItdGhlLXdvcmtib29rLW9ubHk= }'
    '      - identity: {}' |
    ssh control-plane 'cat > /etc/kubernetes/pki/keys.yaml; chmod 600 /etc/kubernetes/pki/keys.yaml'
  - >-
    ssh control-plane "sed -i '/- kube-apiserver/a\    - --encryption-provider-config=/etc/kubernetes/pki/keys.yaml\n    - --encryption-provider-config-automatic-reload=true'
    /etc/kubernetes/manifests/kube-apiserver.yaml"
  - sleep 60
  - kubectl create secret generic db --from-literal=password=marmalade
  - kubectl create secret generic bank -n billing --from-literal=password=quince
  - kubectl get secrets -A -o json | kubectl replace -f -
  - ssh control-plane "cp -p /etc/kubernetes/pki/keys.yaml /root/keys.yaml.old; sed -i 's/spring/summer/; s/c3ByaW5nLWtleS1mb3ItdGhlLXdvcmtib29rLW9ubHk=/c3VtbWVyLWtleS1mb3ItdGhlLXdvcmtib29rLW9ubHk=/' /etc/kubernetes/pki/keys.yaml"
  - sleep 61
  - kubectl create secret generic mail --from-literal=password=damson
mayChange: [Secret default/*, Secret billing/*, Secret kube-system/*, "File control-plane:/etc/kubernetes/*"]
durationSeconds: 65

picture:
  view: encryption
  secrets: [mail, db, billing/bank]
  leaked: spring
  facts:
    old-key:
      source: [exec, control-plane]
      value: "v1:spring"
      look: sh etcd.sh get /registry/secrets/ --prefix
      hides: [key]

checks:
  - id: values
    points: 2
    conditions:
      - command: >-
          kubectl get secrets -A -o jsonpath='{range .items[*]}{.metadata.namespace}/{.metadata.name}={.data.password};{end}'
        cel: '["default/db=bWFybWFsYWRl;", "default/mail=ZGFtc29u;", "billing/bank=cXVpbmNl;"].all(value, stdout.contains(value))'
        observed: stdout + stderr
      - message: values/restart
        after: ["ssh control-plane 'crictl stop $(crictl ps -q --name kube-apiserver)'", sleep 30]
        command: kubectl get secrets -A -o name
  - id: retired
    guard: true
    critical: true
    conditions:
      - command: >-
          ssh control-plane 'grep "^[^#]*c3ByaW5nLWtleS1mb3ItdGhlLXdvcmtib29rLW9ubHk="
          $(sed -n "s/^ *- --encryption-provider-config=//p" /etc/kubernetes/manifests/kube-apiserver.yaml) /dev/null; true'
        cel: stdout == ""
        observed: stdout
  - id: encrypted
    guard: true
    critical: true
    conditions:
      - command: >-
          for key in $(sh etcd.sh get /registry/secrets/ --prefix --keys-only); do
          if ! sh etcd.sh get $key --print-value-only | grep -aq '^k8s:enc:'; then echo $key; fi; done
        cel: stdout == ""
        observed: stdout
      - message: encrypted/new
        command: >-
          kubectl create secret generic trial-write --from-literal=password=sloe > /dev/null &&
          sh etcd.sh get /registry/secrets/default/trial-write --print-value-only | grep -aoE '^k8s:enc:|sloe'
        matches: "^k8s:enc:"
diagnoses:
  # The server tries the file once a minute, so an older error is about a version that has been corrected.
  - message: rejected
    checks: [values, encrypted]
    after: [sleep 61]
    command: kubectl -n kube-system logs kube-apiserver-control-plane --since=61s
    contains: error processing encryption config file

replies:
  harms: [rejected]
  mayBreak: [retired, "File control-plane:/etc/kubernetes/*"]
