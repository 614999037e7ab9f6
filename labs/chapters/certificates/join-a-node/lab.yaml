schema: workbook.lab/v2
version: 4
seed: 144
answer: commands
claims: [001-64]
simulatedOnly: commands
cluster: { kubeadm: true, nodes: { worker-2: { joins: later } } }
setUp: [sleep 25]
mayChange:
  - Secret kube-system/bootstrap-token-*
durationSeconds: 20

predictions:
  - { id: order, kind: order, steps: [node, signature, token, lease, request, approval] }
  - { id: identity, kind: choice, options: [token, node, admin, account] }

picture:
  view: trials
  gate: Authentication
  trials:
    - from: worker-1
      to: API server
      label: kubelet
      command: ssh worker-1 kubectl --kubeconfig /etc/kubernetes/kubelet.conf get node worker-1 2> /dev/null | grep -oE '(Not)?Ready'
    - from: worker-2
      to: API server
      label: kubelet
      command: ssh worker-2 kubectl --kubeconfig /etc/kubernetes/kubelet.conf get node worker-2 2> /dev/null | grep -oE '(Not)?Ready'

checks:
  - id: order
    points: 3
    prediction: order
    before: [[token, request], [request, approval], [approval, signature], [signature, node], [node, lease]]
    diagnoses:
      - { pair: [signature, node], message: node-first, misconception: certificates/node-before-certificate }
  - id: identity
    points: 2
    prediction: identity
    diagnoses:
      - { answer: token, misconception: certificates/token-stays }
      - { answer: admin, misconception: certificates/everybody-is-admin }
      - { answer: account, misconception: certificates/kubelet-has-an-account }
  - { id: joined, points: 3, code: true }
  - { id: key, points: 2, guard: true, critical: true, code: true }
