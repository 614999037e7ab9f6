schema: workbook.lab/v2
version: 2
seed: 291
answer: commands
claims: [003-36, 003-37, 003-40, 003-181, 003-182, 003-183]
simulatedOnly: commands
cluster: { workers: 1 }
setUp:
  - ssh worker-1 'ip netns add pod1; ip netns add pod2'

checks:
  - { id: addresses, points: 2, code: true }
  - { id: ping, points: 3, code: true }
  - { id: bridge, points: 2, code: true }
  - { id: ports, code: true }
  - { id: learned, code: true }
prerequisites: { learned: [ping, bridge] }
