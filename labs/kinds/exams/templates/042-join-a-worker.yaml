covers: { cka: architecture/kubeadm }
chapter: install
variables:
  id: [k7x2qa, m4t9zc, p8d3wf]
  token: <<id>>.5hq0v2n8c1r6y3bj
  hours: { from: 3, to: 9 }
  role: [batch, edge, storage]
  secret: kubectl -n kube-system get secret bootstrap-token-<<id>> -o jsonpath
cluster: { kubeadm: true, nodes: { worker-1: { joins: later } } }
setUp: [sleep 12]
durationSeconds: 15
checks:
  - id: token
    conditions:
      - { command: "<<secret>>='{.data.token-secret}' | base64 -d", matches: ^5hq0v2n8c1r6y3bj$ }
      - command: <<secret>>='{.metadata.creationTimestamp} '; <<secret>>='{.data.expiration}' | base64 -d
        cel: (timestamp(stdout.split(" ")[1]) - timestamp(stdout.split(" ")[0]) + duration("1m")).getHours() == <<hours>>
  - id: joined
    points: 3
    conditions:
      - { command: kubectl get node worker-1 --no-headers, matches: "^worker-1 +Ready " }
  - id: role
    conditions:
      - { command: kubectl get node worker-1 --no-headers, matches: '^worker-1 +\S+ +<<role>> ' }
solution: |
  ssh control-plane kubeadm token create <<token>> --ttl <<hours>>h --print-join-command > join.sh
  ssh worker-1 "$(cat join.sh)"
  kubectl label node worker-1 node-role.kubernetes.io/<<role>>=
right:
  label-with-a-value: { replace: { /<<role>>=: /<<role>>=true } }
wrong:
  default-lifetime: { replace: { " --ttl <<hours>>h": "" }, fails: token }
  plain-label: { replace: { node-role.kubernetes.io/<<role>>=: role=<<role>> }, fails: role }
