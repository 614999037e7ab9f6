covers: { cks: hardening/api-access }
chapter: audit
variables:
  binding: [metrics-readers, status-page, legacy-dashboard]
  subject: [--user=system:anonymous, --group=system:unauthenticated]
  manifest: /etc/kubernetes/manifests/kube-apiserver.yaml
  status: curl -sSki -m 2 https://control-plane:6443
  kubelet: ssh worker-1 kubectl --kubeconfig /etc/kubernetes/kubelet.conf
cluster: { kubeadm: true }
setUp:
  - kubectl create clusterrolebinding <<binding>> --clusterrole=view <<subject>> --group=<<other>>-team
  - sleep 5
  - ssh control-plane sed -i /enable-admission-plugins/d <<manifest>>
  - sleep 40
durationSeconds: 60
checks:
  - id: revoked
    conditions:
      - command: kubectl -n <<namespace>> get pods --as=system:anonymous --as-group=system:unauthenticated
        matches: Forbidden
  - id: anonymous
    points: 2
    conditions: [{ each: [version, api, healthz], command: "<<status>>/<id> | head -1", matches: '^HTTP/\S+ 401' }]
  - id: nodes
    points: 2
    conditions:
      - { command: <<kubelet>> label node worker-1 node-restriction.kubernetes.io/probe=yes, matches: Forbidden }
      - { command: <<kubelet>> get node worker-1 }
  - id: probes
    guard: true
    conditions: [{ each: [livez, readyz], command: "<<status>>/<id> | head -1", matches: '^HTTP/\S+ 200' }]
  - id: team
    guard: true
    conditions: [{ command: kubectl auth can-i list pods -A --as=anyone --as-group=<<other>>-team }]
solution: |
  kubectl get clusterrolebindings -o wide | grep -e anonymous -e unauthenticated
  kubectl delete clusterrolebinding <<binding>>
  kubectl create clusterrolebinding <<binding>> --clusterrole=view --group=<<other>>-team
  ssh control-plane
  cat > /etc/kubernetes/pki/authentication.yaml <<'EOF'
  apiVersion: apiserver.config.k8s.io/v1
  kind: AuthenticationConfiguration
  anonymous:
    enabled: true
    conditions: [{ path: /livez }, { path: /readyz }]
  EOF
  sed -i 's|- kube-apiserver$|&\n    - --authentication-config=/etc/kubernetes/pki/authentication.yaml\n    - --enable-admission-plugins=NodeRestriction|' <<manifest>>
  exit
right:
  other-file: { replace: { authentication.yaml: anonymous.yml } }
wrong:
  probes-refused:
    replace: { --authentication-config=/etc/kubernetes/pki/authentication.yaml: --anonymous-auth=false }
    fails: probes
  no-conditions: { replace: { "conditions: [{ path: /livez }, { path: /readyz }]": "" }, fails: anonymous }
  binding-deleted: { replace: { kubectl create clusterrolebinding: echo }, fails: team }
  health-left-open: { replace: { "{ path: /readyz }": "{ path: /readyz }, { path: /healthz }" }, fails: anonymous }
