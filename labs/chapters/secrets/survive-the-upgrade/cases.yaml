right:
  replaces-the-configmap:
    edits:
      commands.sh: |
        -ssh control-plane 'cat > kubeadm.yaml; kubeadm init phase upload-config kubeadm --config kubeadm.yaml' < kubeadm.yaml
        +kubectl create configmap kubeadm-config -n kube-system --from-file=ClusterConfiguration=kubeadm.yaml --dry-run=client -o yaml | kubectl replace -f -
  generates-the-manifest-first:
    edits:
      commands.sh: |
        +ssh control-plane kubeadm init phase control-plane apiserver --config kubeadm.yaml; sleep 45
         ssh control-plane kubeadm upgrade apply v1.36.2 --yes
  recovers-after-the-upgrade:
    edits:
      commands.sh: |
        +ssh control-plane kubeadm upgrade apply v1.36.2 --yes
         kubectl get configmap kubeadm-config -n kube-system -o jsonpath='{.data.ClusterConfiguration}' > kubeadm.yaml
wrong:
  only-upgrades:
    commands:
      - |-
        ssh control-plane kubeadm upgrade apply v1.36.2 --yes
    fails: values
  does-not-upgrade:
    edits:
      commands.sh: |
        -ssh control-plane kubeadm upgrade apply v1.36.2 --yes
    fails: upgraded
  puts-the-manifest-back:
    commands:
      - |-
        ssh control-plane 'sed s/v1.35.6/v1.36.2/ /etc/kubernetes/manifests/kube-apiserver.yaml > saved.yaml'
      - |-
        ssh control-plane kubeadm upgrade apply v1.36.2 --yes
      - |-
        ssh control-plane cp saved.yaml /etc/kubernetes/manifests/kube-apiserver.yaml; sleep 30
    fails: next-encryption
  only-the-encryption:
    edits:
      commands.sh: |
        -yq -i '.apiServer.extraArgs += [{"name": "audit-policy-file", "value": "/etc/kubernetes/pki/policy.yaml"}, {"name": "audit-log-path", "value": "/var/log/kubernetes/audit.log"}]' kubeadm.yaml
        -yq -i '.apiServer.extraVolumes += [{"name": "audit", "hostPath": "/var/log/kubernetes", "mountPath": "/var/log/kubernetes"}]' kubeadm.yaml
    fails: next-others
  log-inside-the-container:
    edits:
      commands.sh: |
        -yq -i '.apiServer.extraVolumes += [{"name": "audit", "hostPath": "/var/log/kubernetes", "mountPath": "/var/log/kubernetes"}]' kubeadm.yaml
    fails: next-others
  creates-the-secret-again:
    commands:
      - |-
        kubectl delete secret db
      - |-
        ssh control-plane kubeadm upgrade apply v1.36.2 --yes
      - |-
        kubectl create secret generic db --from-literal=password=marmalade
    fails: encrypted
  key-not-mounted:
    edits:
      commands.sh: |
        -yq -i '.apiServer.extraVolumes += [{"name": "encryption", "hostPath": "/etc/encryption", "mountPath": "/etc/encryption"}]' kubeadm.yaml
    fails: upgraded
  audit-only-after-the-next-upgrade:
    commands:
      - kubectl get configmap kubeadm-config -n kube-system -o jsonpath='{.data.ClusterConfiguration}' > kubeadm.yaml
      - |-
        yq -i '.apiServer.extraArgs += [{"name": "encryption-provider-config", "value": "/etc/encryption/keys.yaml"}]' kubeadm.yaml
      - |-
        yq -i '.apiServer.extraVolumes += [{"name": "encryption", "hostPath": "/etc/encryption", "mountPath": "/etc/encryption"}]' kubeadm.yaml
      - ssh control-plane 'cat > kubeadm.yaml; kubeadm init phase upload-config kubeadm --config kubeadm.yaml' < kubeadm.yaml
      - ssh control-plane kubeadm upgrade apply v1.36.2 --yes
      - sleep 20
      - kubectl get configmap kubeadm-config -n kube-system -o jsonpath='{.data.ClusterConfiguration}' > kubeadm.yaml
      - |-
        yq -i '.apiServer.extraArgs += [{"name": "audit-policy-file", "value": "/etc/kubernetes/pki/policy.yaml"}, {"name": "audit-log-path", "value": "/var/log/kubernetes/audit.log"}]' kubeadm.yaml
      - |-
        yq -i '.apiServer.extraVolumes += [{"name": "audit", "hostPath": "/var/log/kubernetes", "mountPath": "/var/log/kubernetes"}]' kubeadm.yaml
      - ssh control-plane 'cat > kubeadm.yaml; kubeadm init phase upload-config kubeadm --config kubeadm.yaml' < kubeadm.yaml
    fails: next-others
    message: next-others/now
blind:
  right:
    - says: Adds the encryption and audit settings to kubeadm's configuration, uploads it, and then upgrades.
      commands:
        - |-
          kubectl get configmap kubeadm-config -n kube-system -o jsonpath='{.data.ClusterConfiguration}' > current.yaml
        - |-
          echo 'apiServer: {extraArgs: [{name: encryption-provider-config, value: /etc/encryption/keys.yaml}, {name: audit-log-path, value: /var/log/kubernetes/audit.log}, {name: audit-policy-file, value: /etc/kubernetes/pki/policy.yaml}], extraVolumes: [{name: encryption, hostPath: /etc/encryption, mountPath: /etc/encryption, readOnly: true}, {name: audit, hostPath: /var/log/kubernetes, mountPath: /var/log/kubernetes}]}' > changes.yaml
        - |-
          yq '. *+ load("changes.yaml")' current.yaml | ssh control-plane 'cat > kubeadm.yaml'
        - |-
          ssh control-plane 'kubeadm init phase upload-config kubeadm --config kubeadm.yaml'
        - |-
          ssh control-plane 'kubeadm upgrade apply v1.36.2 --yes'
        - |-
          sleep 60
    - says: Patches the ConfigMap directly, mounts only the key file at another path, mounts the parent of the log directory, and then upgrades.
      commands:
        - |-
          kubectl get configmap kubeadm-config -n kube-system -o json | jq -c '{data: {ClusterConfiguration: (.data.ClusterConfiguration | split("apiServer: {}") | join("apiServer: {extraArgs: [{name: audit-policy-file, value: /etc/kubernetes/pki/policy.yaml}, {name: audit-log-path, value: /var/log/kubernetes/audit.log}, {name: encryption-provider-config, value: /etc/at-rest.yaml}], extraVolumes: [{name: logs, hostPath: /var/log, mountPath: /var/log, pathType: Directory}, {name: key-file, hostPath: /etc/encryption/keys.yaml, mountPath: /etc/at-rest.yaml, readOnly: true, pathType: File}]}"))}}' > patch.json
        - |-
          kubectl patch configmap kubeadm-config -n kube-system --type=merge --patch-file=patch.json
        - |-
          ssh control-plane 'kubeadm upgrade apply v1.36.2 -y'
        - |-
          sleep 60
  wrong:
    - says: Adds only the encryption settings to kubeadm's configuration, so the upgrade turns off audit logging.
      commands:
        - |-
          kubectl get configmap kubeadm-config -n kube-system -o jsonpath='{.data.ClusterConfiguration}' > current.yaml
        - |-
          echo 'apiServer: {extraArgs: [{name: encryption-provider-config, value: /etc/encryption/keys.yaml}], extraVolumes: [{name: encryption, hostPath: /etc/encryption, mountPath: /etc/encryption, readOnly: true}]}' > changes.yaml
        - |-
          yq '. *+ load("changes.yaml")' current.yaml | ssh control-plane 'cat > kubeadm.yaml'
        - |-
          ssh control-plane 'kubeadm init phase upload-config kubeadm --config kubeadm.yaml'
        - |-
          ssh control-plane 'kubeadm upgrade apply v1.36.2 --yes'
        - |-
          sleep 60
    - says: Keeps all three flags but omits the audit volume, so the audit log no longer reaches the node.
      commands:
        - |-
          kubectl get configmap kubeadm-config -n kube-system -o jsonpath='{.data.ClusterConfiguration}' > current.yaml
        - |-
          echo 'apiServer: {extraArgs: [{name: encryption-provider-config, value: /etc/encryption/keys.yaml}, {name: audit-log-path, value: /var/log/kubernetes/audit.log}, {name: audit-policy-file, value: /etc/kubernetes/pki/policy.yaml}], extraVolumes: [{name: encryption, hostPath: /etc/encryption, mountPath: /etc/encryption, readOnly: true}]}' > changes.yaml
        - |-
          yq '. *+ load("changes.yaml")' current.yaml | ssh control-plane 'cat > kubeadm.yaml'
        - |-
          ssh control-plane 'kubeadm init phase upload-config kubeadm --config kubeadm.yaml'
        - |-
          ssh control-plane 'kubeadm upgrade apply v1.36.2 --yes'
        - |-
          sleep 60
    - says: Upgrades and then restores the edited manifest with the new image, so the next upgrade removes the changes again.
      commands:
        - |-
          ssh control-plane 'cp /etc/kubernetes/manifests/kube-apiserver.yaml /root/kube-apiserver.yaml'
        - |-
          ssh control-plane 'kubeadm upgrade apply v1.36.2 --yes'
        - |-
          ssh control-plane 'sed s/v1.35.6/v1.36.2/ /root/kube-apiserver.yaml > /etc/kubernetes/manifests/kube-apiserver.yaml'
        - |-
          sleep 60
