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
  trials:
    - from: kubectl
      to: API server
      label: get nodes
      command: kubectl get nodes > /dev/null
    # --tls-server-name keeps the first fault off the other two roads.
    - from: API server
      to: kubelet
      label: logs
      command: kubectl logs -n kube-system etcd-control-plane --tail=1 --tls-server-name=kubernetes > /dev/null
    - from: scheduler
      to: API server
      label: assign Pod
      after: [kubectl run picture --image=nginx:1.27 --tls-server-name=kubernetes, sleep 2]
      command: kubectl get pod picture --tls-server-name=kubernetes -o jsonpath='{.spec.nodeName}' | grep . || echo Pending
      matches: ^worker
  facts:
    names:
      source: [.kube/config, control-plane]
      value: [certificate is valid for*192.168.64.2, "IP Address:192.168.64.99"]
      look: kubectl get nodes
      hides: [trial 1]
    kubelet:
      source: control-plane
      value: apiserver-kubelet-client*<invalid>
      look: ssh control-plane kubeadm certs check-expiration
      hides: [trial 2]
    scheduler:
      source: control-plane
      value: scheduler.conf*<invalid>
      look: ssh control-plane kubeadm certs check-expiration
      hides: [trial 3]

checks:
  - { id: api, points: 3, code: true }
  - { id: logs, points: 2, code: true }
  - { id: scheduling, points: 3, code: true }
  - { id: others, points: 2, guard: true, code: true }

replies:
  harms: [api/lost-name, logs/identity, scheduling/identity]
  mayBreak: ["File control-plane:/etc/kubernetes/*"]
