schema: workbook.lab/v2
version: 2
seed: 74
answer: files
claims: [000-54, 001-18, 001-30, 003-59, 004-10]
simulatedOnly: own-nodes
cluster:
  workers: 1
  nodes: { worker-1: { cni: none } }
  outside:
    - { name: site, ip: 203.0.113.10, ports: [80] }
reducedCluster: true
editable: [pods.conflist]
setUp: [kubectl apply -f two.yaml]
apply:
  - ssh worker-1 'cat > /etc/cni/net.d/pods.conflist' < pods.conflist
durationSeconds: 60

replayPictures:
  - { view: journey, for: [each-other, internet] }

picture:
  view: packets
  diagnosis: false
  calls:
    - { from: a, to: b }
    - { from: a, to: internet, label: ping 203.0.113.10, command: ping -c 1 -W 4 203.0.113.10, later: true }

checks:
  - { id: ready, code: true }
  - { id: addresses, points: 2, code: true }
  - { id: each-other, code: true }
  - { id: internet, points: 3, code: true }
  - { id: shaping, points: 2, code: true }
prerequisites: { each-other: [ready, addresses], internet: [ready, addresses], shaping: [ready, addresses] }
