covers: { cks: runtime/audit }
chapter: audit
variables:
  k: kubectl -n <<namespace>>
  kind: [{ name: ServiceAccounts, one: serviceaccount }, { name: ConfigMaps, one: configmap }]
  days: { from: 7, to: 28, step: 7 }
  log: /var/log/kubernetes/audit.log
  manifest: /etc/kubernetes/manifests/kube-apiserver.yaml
  levels: ssh control-plane cat <<log>> | jq -sc 'map(select(.requestURI | contains("audit-probe")) | .level) | unique'
cluster: { kubeadm: true }
setUp: [sleep 5]
mayUse: [hostPath]
durationSeconds: 60
checks:
  - id: log
    conditions:
      - { command: ssh control-plane test -f <<log>> }
      - { command: "ssh control-plane ps -eo args | grep -o 'audit-log-maxage.[0-9]*'", matches: '\D<<days>>$' }
  - id: secrets
    points: 2
    conditions:
      - each: [<<namespace>> get, <<namespace>> delete, default get]
        after: [kubectl -n <id> secret audit-probe]
        command: <<levels>>
        cel: stdout == '["Metadata"]'
  - id: changes
    points: 2
    conditions:
      - after:
          - <<k>> create <<kind.one>> audit-probe
          - <<k>> label <<kind.one>> audit-probe a=b
          - <<k>> get <<kind.one>> audit-probe -o json | <<k>> replace -f -
          - <<k>> delete <<kind.one>> audit-probe
        command: ssh control-plane grep audit-probe <<log>> | jq -r 'select(.verb != "get" and .level == "Request").verb' | sort -u
        matches: ^create\s+delete\s+patch\s+update\b
  - id: rest
    conditions:
      - after:
          - <<k>> get <<kind.one>> audit-probe
          - <<k>> delete pod audit-probe
          - kubectl -n default delete <<kind.one>> audit-probe
        command: ssh control-plane grep -c audit-probe <<log>>
        matches: ^0$
  - id: serving
    guard: true
    conditions: [{ command: kubectl get nodes --request-timeout=5s }]
solution: |
  ssh control-plane
  cat > /etc/kubernetes/audit.yaml <<'EOF'
  apiVersion: audit.k8s.io/v1
  kind: Policy
  rules:
    - level: Metadata
      resources: [{ group: "", resources: [secrets] }]
    - level: Request
      namespaces: [<<namespace>>]
      verbs: [create, update, patch, delete, deletecollection]
      resources: [{ group: "", resources: [<<kind.one>>s] }]
  EOF
  sed -i -e 's|- kube-apiserver$|&\n    - --audit-policy-file=/etc/kubernetes/audit.yaml\n    - --audit-log-path=<<log>>\n    - --audit-log-maxage=<<days>>|' \
    -e 's|^    volumeMounts:|&\n    - { name: policy, mountPath: /etc/kubernetes/audit.yaml, readOnly: true }\n    - { name: log, mountPath: /var/log/kubernetes }|' \
    -e 's|^  volumes:|&\n  - { name: policy, hostPath: { path: /etc/kubernetes/audit.yaml, type: File } }\n  - { name: log, hostPath: { path: /var/log/kubernetes, type: DirectoryOrCreate } }|' <<manifest>>
  exit
right:
  one-stage: { replace: { "rules:": "omitStages: [RequestReceived]\nrules:" } }
  explicit-last-rule:
    {
      replace:
        {
          "EOF\nsed": "  - level: None\nEOF\nsed",
          "maxage=<<days>>": "maxage=<<days>>\\n    - --audit-log-maxbackup=2",
        },
    }
wrong:
  patches-missed: { replace: { "patch, ": "" }, fails: changes }
  log-in-the-container: { replace: { "mountPath: /var/log/kubernetes": "mountPath: /var/log/other" }, fails: log }
  values-recorded: { replace: { "level: Metadata": "level: RequestResponse" }, fails: secrets }
  every-namespace: { replace: { "namespaces: [<<namespace>>]": "" }, fails: rest }
  only-reads: { replace: { "level: Metadata": "level: Metadata\n    verbs: [get, list, watch]" }, fails: secrets }
