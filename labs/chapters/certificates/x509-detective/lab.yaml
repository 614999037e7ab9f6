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
    - {
        from: kubectl,
        to: API server,
        label: get nodes,
        command: kubectl get nodes > /dev/null,
        look: kubectl get nodes,
        otherLooks: 'openssl.*apiserver\.crt',
      }
    - from: kubectl
      to: kubelet
      label: logs
      command: kubectl logs -n kube-system etcd-control-plane --tail=1 > /dev/null
      look: kubectl logs -n kube-system etcd-control-plane --tail=1
      otherLooks: check-expiration|openssl.*kubelet-client
    - from: kubectl
      to: scheduler
      label: run
      after: [kubectl run picture --image=nginx:1.27, sleep 2]
      command: kubectl get pod picture -o jsonpath='{.spec.nodeName}' | grep . || echo Pending
      matches: ^worker

checks:
  - { id: api, points: 3, code: true }
  - { id: logs, points: 2, code: true }
  - { id: scheduling, points: 3, code: true }
  - { id: others, points: 2, guard: true, code: true }
