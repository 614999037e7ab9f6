schema: workbook.lab/v2
version: 2
seed: 142
answer: commands
kind: fault injection
claims: [001-62, 001-64]
simulatedOnly: commands
cluster:
  workers: 1
  kubeadm: true
  certificates:
    ageMillis: 8640000000
    odd:
      apiserver: { hosts: [control-plane, kubernetes, kubernetes.default.svc, 10.96.0.1, 192.168.64.99] }
      apiserver-kubelet-client: { ageMillis: 31622400000 }
      scheduler.conf: { ageMillis: 31622400000 }
setUp: [sleep 25]
mayChange:
  - File control-plane:/etc/kubernetes/pki/apiserver.*
  - File control-plane:/etc/kubernetes/pki/apiserver-kubelet-client.*
  - File control-plane:/etc/kubernetes/scheduler.conf
durationSeconds: 20

picture:
  view: trials
  gate: TLS
  diagnosis: true
  trials:
    - from: kubectl
      to: API server
      label: get nodes
      command: kubectl get nodes > /dev/null
      look: kubectl get nodes
      otherLooks: 'openssl.*apiserver\.crt'
    # --tls-server-name keeps the first fault off the other two roads.
    - from: API server
      to: kubelet
      label: logs
      command: kubectl logs -n kube-system etcd-control-plane --tail=1 --tls-server-name=kubernetes > /dev/null
      look: kubectl logs -n kube-system etcd-control-plane --tls-server-name=kubernetes
      otherLooks: openssl.*kubelet-client
      findings:
        - command: ssh control-plane kubeadm certs check-expiration | grep -o 'apiserver-kubelet-client.*<invalid>'
          shows: apiserver-kubelet-client.*<invalid>|After.*Apr 21 \S+ 2026
        - command: kubectl logs -n kube-system etcd-control-plane --tls-server-name=kubernetes 2>&1 | grep -o 'the server has.*credentials'
          shows: provide credentials
    - from: scheduler
      to: API server
      label: assign Pod
      after: [kubectl run picture --image=nginx:1.27 --tls-server-name=kubernetes, sleep 2]
      command: kubectl get pod picture --tls-server-name=kubernetes -o jsonpath='{.spec.nodeName}' | grep . || echo Pending
      matches: ^worker
      look: ssh control-plane kubeadm certs check-expiration
      findings:
        - command: ssh control-plane kubeadm certs check-expiration | grep -o 'scheduler.conf.*<invalid>'
          shows: scheduler\.conf.*<invalid>
        - command: >-
            ssh control-plane 'crictl logs --tail=2 $(crictl ps --name kube-scheduler -q)' 2>&1 |
            grep -o 'kube-scheduler: Unauthorized' | tail -1
          shows: "kube-scheduler: Unauthorized"

checks:
  - { id: api, points: 3, code: true }
  - { id: logs, points: 2, code: true }
  - { id: scheduling, points: 3, code: true }
  - { id: others, points: 2, guard: true, code: true }

replies:
  mayBreak: ["File control-plane:/etc/kubernetes/*"]
