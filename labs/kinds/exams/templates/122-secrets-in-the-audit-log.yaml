covers: { cks: runtime/audit }
chapter: audit
variables:
  k: kubectl -n <<namespace>>
  secrets:
    - { leaked: database, listed: mail }
    - { leaked: mail, listed: payments }
    - { leaked: payments, listed: database }
  log: /var/log/kubernetes/audit.log
  policy: /etc/kubernetes/pki/audit.yaml
  manifest: /etc/kubernetes/manifests/kube-apiserver.yaml
  levels: ssh control-plane cat <<log>> | jq -sc 'map(select(.requestURI | contains("audit-probe")) | .level) | unique'
cluster: { kubeadm: true }
setUp:
  - for name in database mail payments; do <<k>> create secret generic $name --from-literal=password=$name-41x; done
  - sleep 5
  - |-
    ssh control-plane 'cat > <<policy>>' <<'EOF'
    apiVersion: audit.k8s.io/v1
    kind: Policy
    omitStages: [RequestReceived]
    rules:
      - { level: None, verbs: [list, watch], userGroups: ["system:nodes", "system:serviceaccounts:kube-system"] }
      - { level: RequestResponse, namespaces: [<<namespace>>] }
      - { level: Metadata, resources: [{ group: "", resources: [secrets] }] }
    EOF
  - >-
    ssh control-plane "sed -i 's|- kube-apiserver$|&\n    - --audit-policy-file=<<policy>>\n    - --audit-log-path=<<log>>|;
    s|^    volumeMounts:|&\n    - { name: log, mountPath: /var/log/kubernetes }|;
    s|^  volumes:|&\n  - { name: log, hostPath: { path: /var/log/kubernetes, type: DirectoryOrCreate } }|' /etc/kubernetes/manifests/kube-apiserver.yaml"
  - sleep 40
  - <<k>> get secret <<secrets.listed>> --as=visitor || <<k>> get secret <<secrets.leaked>> -o yaml
mayUse: [hostPath]
durationSeconds: 45
checks:
  - id: found
    points: 2
    conditions: [{ command: cat /opt/answers/secret.txt, matches: '^(\S+/)?<<secrets.leaked>>$' }]
  - id: secrets
    points: 3
    conditions:
      - each: [<<namespace>> get, <<namespace>> delete, default get]
        after: [kubectl -n <id> secret audit-probe]
        command: <<levels>>
        cel: stdout == '["Metadata"]'
  - id: rest
    guard: true
    conditions:
      - each: [configmap, deployment]
        after: [<<k>> get <id> audit-probe]
        command: <<levels>>
        cel: stdout == '["RequestResponse"]'
      - { after: [kubectl -n default get configmap audit-probe], command: "<<levels>>", cel: "stdout == '[]'" }
solution: |
  ssh control-plane cat <<log>> | jq -r 'select(.responseObject.kind == "Secret").objectRef.name' | sort -u > /opt/answers/secret.txt
  ssh control-plane
  sed -i '/level: Metadata/d; s/^rules:/&\n  - { level: Metadata, resources: [{ group: "", resources: [secrets] }] }/' <<policy>>
  crictl stop $(crictl ps -q --name kube-apiserver)
  exit
right:
  rule-repeated: { replace: { "/level: Metadata/d; ": "" } }
  manifest-moved:
    replace:
      {
        crictl stop $(crictl ps -q --name kube-apiserver): "mv <<manifest>> /root\nsleep 25\nmv /root/kube-apiserver.yaml <<manifest>>\nsleep 20",
      }
wrong:
  not-restarted: { replace: { crictl stop: echo }, fails: secrets }
  not-recorded: { replace: { "{ level: Metadata": "{ level: None" }, fails: secrets }
  all-lowered: { replace: { "/level: Metadata/d": s/RequestResponse/Metadata/ }, fails: rest }
  everything-else-added:
    { replace: { crictl stop: "echo '  - level: Metadata' >> <<policy>>; crictl stop" }, fails: rest }
  mirror-pod-deleted:
    replace: { crictl stop: echo }
    append: kubectl -n kube-system delete pod kube-apiserver-control-plane
    fails: secrets
