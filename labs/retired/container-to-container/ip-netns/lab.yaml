schema: workbook.lab/v2
version: 3
seed: 281
answer: commands
claims: [003-24, 003-25, 003-26, 003-27, 003-28, 003-29, 003-178, 003-179]
simulatedOnly: commands
cluster: { workers: 1 }
setUp:
  - kubectl apply -f box.yaml
  - sleep 10
  - ssh worker-1 'ip netns add old; unshare --net sleep 200000 &'

foundInCluster: [hidden]
predictions:
  - { id: hidden, kind: text }

checks:
  - { id: named, points: 2, code: true }
  - { id: loopback, points: 2, code: true }
  - { id: inside, points: 2, code: true }
  - { id: tidy, code: true }
  - { id: hidden, points: 2, prediction: hidden }
  - { id: others, guard: true, critical: true, code: true }
prerequisites: { loopback: [named], inside: [named] }
