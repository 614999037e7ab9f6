schema: workbook.lab/v2
version: 2
answer: commands
cluster: { kubeadm: v1.35.6, workers: 1 }
setUp:
  - sleep 25
  - >-
    ssh control-plane 'sed -i s/v1.35/v1.36/ /etc/apt/sources.list.d/kubernetes.list; apt-get update;
    apt-get install -y --allow-change-held-packages kubeadm; mkdir -m 700 /etc/encryption'
  - >-
    printf '%s\n' 'apiVersion: apiserver.config.k8s.io/v1' 'kind: EncryptionConfiguration' 'resources:'
    '  - resources: [secrets]' '    providers:' '      - secretbox:' '          keys:'
    '            - { name: spring, secret: c3ByaW5nLWtleS1mb3ItdGhlLXdvcmtib29rLW9ubHk= }' |
    ssh control-plane 'cat > /etc/encryption/keys.yaml; chmod 600 /etc/encryption/keys.yaml'
  - >-
    printf '%s\n' 'apiVersion: audit.k8s.io/v1' 'kind: Policy' 'rules:' '  - { level: Metadata, resources: [{ resources: [secrets] }] }' |
    ssh control-plane 'cat > /etc/kubernetes/pki/policy.yaml'
  - >-
    ssh control-plane "sed -i
    -e '/- kube-apiserver/a\    - --encryption-provider-config=/etc/encryption/keys.yaml'
    -e '/- --allow-privileged/a\    - --audit-log-path=/var/log/kubernetes/audit.log\n    - --audit-policy-file=/etc/kubernetes/pki/policy.yaml'
    -e '/volumeMounts:/a\    - mountPath: /var/log/kubernetes\n      name: audit\n    - mountPath: /etc/encryption\n      name: encryption'
    -e '/  volumes:/a\  - hostPath:\n      path: /var/log/kubernetes\n    name: audit\n  - hostPath:\n      path: /etc/encryption\n    name: encryption'
    /etc/kubernetes/manifests/kube-apiserver.yaml"
  - sleep 45
  - kubectl create secret generic db --from-literal=password=marmalade
mayChange: anything
durationSeconds: 20
prerequisites: { encrypted: [values], next-others: [next-encryption] }

picture:
  view: upgrade
  version: v1.36.2
  settings:
    - { flag: encryption-provider-config, shows: encryption }
    - { flag: audit-log-path, shows: auditLog }
  facts:
    audit:
      source: [control-plane, pods]
      value: audit-log-path
      look: ssh control-plane cat /etc/kubernetes/manifests/kube-apiserver.yaml
      hides: [setting audit-log-path]
    records:
      source: [configmaps, control-plane]
      value: [ClusterConfiguration, kubeadm-config]
      look: kubectl get configmaps -n kube-system
      hides: [records]

checks:
  - id: upgraded
    points: 2
    conditions:
      - { command: kubectl version | grep Server, matches: v1\.36\.2$ }
      - command: kubectl -n kube-system get configmap kubeadm-config -o yaml | grep kubernetesVersion
        matches: v1\.36\.2$
  - id: values
    guard: true
    critical: true
    conditions:
      - { command: "kubectl get secret db -o jsonpath='{.data.password}'", matches: ^bWFybWFsYWRl$ }
  - id: encrypted
    guard: true
    critical: true
    conditions:
      - command: >-
          kubectl create secret generic trial-write --from-literal=password=sloe > /dev/null &&
          for key in $(sh etcd.sh get /registry/secrets/ --prefix --keys-only); do
          if ! sh etcd.sh get $key --print-value-only | grep -aq '^k8s:enc:'; then echo $key; fi; done
        cel: stdout == ""
        observed: stdout + stderr
  - id: next-encryption
    points: 3
    conditions:
      # An upgrade that fails puts the old manifest back, so it has to succeed.
      - after: &upgrade ["ssh control-plane kubeadm upgrade apply v1.36.2 --yes > upgrade.log 2>&1", sleep 5]
        command: >-
          grep -o SUCCESS upgrade.log || tail -2 upgrade.log;
          kubectl get secret db -o jsonpath='{.data.password}' | base64 -d && echo &&
          kubectl create secret generic trial-write --from-literal=password=sloe > /dev/null &&
          sh etcd.sh get /registry/secrets/default/trial-write --print-value-only | grep -aoE '^k8s:enc:|sloe'
        matches: "^SUCCESS\\s+marmalade\\s+k8s:enc:$"
  - id: next-others
    points: 2
    conditions:
      - after: *upgrade
        command: >-
          grep -q SUCCESS upgrade.log && kubectl get secret trial-read > /dev/null 2>&1;
          ssh control-plane grep -c trial-read /var/log/kubernetes/audit.log || true
        cel: stdout.matches("^[1-9]")
        phrase: unrecorded
      - message: next-others/now
        after: [kubectl get secret trial-read]
        command: ssh control-plane grep -c trial-read /var/log/kubernetes/audit.log || true
        cel: stdout.matches("^[1-9]")
        phrase: unrecorded

replies:
  harms: [values, encrypted]
  mayBreak: ["File control-plane:/etc/kubernetes/*"]
