covers: { cka: troubleshooting/nodes, ckad: environment/access }
chapter: access
variables:
  k: kubectl -n <<namespace>>
  port: [443, 6433, 8443]
  file: /opt/<<app>>/kubeconfig
  with: kubectl --kubeconfig=<<file>>
setUp:
  - <<k>> create serviceaccount <<app>> && <<k>> create rolebinding <<app>> --clusterrole=view --serviceaccount=<<namespace>>:<<app>>
  - mkdir -p /opt/<<app>> && kubectl config view --raw --minify | sed 's/:6443/:<<port>>/' > <<file>>
  - <<with>> config unset contexts && <<with>> config unset users && <<with>> config unset current-context
  - <<with>> config set-credentials <<app>> --token=$(<<k>> create token <<app>> --duration=48h)
  - <<with>> config set-context <<other>> --cluster=kubernetes --user=<<other>>
  - <<with>> config set-context <<app>> --cluster=kubernetes --user=<<app>>-old
  - <<with>> config use-context <<other>>
durationSeconds: 1
checks:
  - id: connects
    points: 3
    conditions:
      - { command: <<with>> --context=<<app>> auth whoami, contains: "system:serviceaccount:<<namespace>>:<<app>>" }
      - { command: "grep 'insecure-skip-tls-verify: true' <<file>>", fails: true, message: verified }
  - id: default
    conditions:
      - command: <<with>> config view --minify -o jsonpath='{.contexts[0].name} {.contexts[0].context.namespace}'
        matches: ^<<app>> <<namespace>>$
solution: |
  <<with>> config view
  kubectl cluster-info
  sed -i s/:<<port>>$/:6443/ <<file>>
  <<with>> config set-context <<app>> --user=<<app>> --namespace=<<namespace>>
  <<with>> config use-context <<app>>
  <<with>> get pods
right:
  with-set-cluster:
    replace:
      {
        "sed -i s/:<<port>>$/:6443/ <<file>>": "<<with>> config set-cluster kubernetes --server=$(kubectl config view --minify -o jsonpath='{..server}')",
      }
wrong:
  copy-of-the-administrator: { script: cp ~/.kube/config <<file>>, fails: connects }
  only-the-port: { replace: { " --user=<<app>>": "" }, fails: connects }
