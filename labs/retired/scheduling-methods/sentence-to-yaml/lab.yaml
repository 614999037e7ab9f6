schema: workbook.lab/v2
version: 2
seed: 181
answer: files
claims: [000-81, 001-50, 001-51, 002-70, 002-71, 002-72, 002-73, 002-74, 002-76]
simulatedOnly: own-nodes
cluster:
  nodes:
    - { name: node-1, labels: { topology.kubernetes.io/zone: east, disktype: ssd } }
    - { name: node-2, labels: { topology.kubernetes.io/zone: east } }
    - { name: node-3, labels: { topology.kubernetes.io/zone: west, disktype: ssd } }
    - { name: node-4, labels: { topology.kubernetes.io/zone: west } }
    - name: node-5
      labels: { topology.kubernetes.io/zone: west, gpu: "true" }
      taints:
        - { key: gpu, value: "true", effect: NoSchedule }
reducedCluster: true
files: [nodes.txt, others.yaml, places.yaml]
editable: [places.yaml]
setUp: [kubectl apply -f others.yaml]
settle:
  - kubectl wait --for=condition=Ready pod --all --timeout=60s
settleSeconds: 3
durationSeconds: 4
schedules: 20
parameters: { round: { from: 0, to: 3, step: 1, simplest: 0 } }
# A Pod's node is known before it starts.
idle:
  - control-plane/garbage-collector-controller
  - control-plane/service-account-controller
  - control-plane/deployment-controller
  - control-plane/endpoint-slice-controller
  - node-1/kubelet
  - node-2/kubelet
  - node-3/kubelet
  - node-4/kubelet
  - node-5/kubelet
storyEvents: [PodAssumed]

checks:
  - { id: search, code: true }
  - { id: report, code: true }
  - { id: archive, code: true }
  - { id: ledger, code: true }
  - { id: cache, code: true }
  - { id: trainer, code: true }
  - { id: agent, code: true }
  - { id: web, points: 2, code: true }
  - { id: same-apps, guard: true, code: true }
