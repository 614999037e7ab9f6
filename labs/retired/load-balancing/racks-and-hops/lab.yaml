schema: workbook.lab/v2
seed: 81
answer: predictions
views: [address, network]
claims: [000-58, 000-59, 000-60, 000-61, 000-62, 000-63, 000-64, 000-65, 000-66]
simulatedOnly: answers
cluster: { workers: 1 }
reducedCluster: true

predictions:
  - id: devices
    kind: classes
    items: [tor, core, border, lvs, mgw, nat, nginx, ingress]
    classes: [mac, ip, port, url]
  - { id: same-rack, kind: number, unit: count }
  - { id: other-rack, kind: number, unit: count }
  - { id: other-site, kind: number, unit: count }
  - { id: usable, kind: number, unit: count }
  - { id: smallest, kind: number, unit: count }
  - { id: left, kind: choice, options: [both, static, bgp, none] }

checks:
  - id: devices
    points: 4
    prediction: devices
    diagnoses:
      - { cell: lvs, answer: url, message: balancer, misconception: load-balancing/every-balancer-reads-urls }
      - { cell: mgw, answer: url, message: balancer, misconception: load-balancing/every-balancer-reads-urls }
  - id: same-rack
    prediction: same-rack
    diagnoses:
      - { answer: 3, message: core, misconception: load-balancing/all-through-the-core }
  - id: other-rack
    prediction: other-rack
    diagnoses:
      - { answer: 4, message: cables, misconception: load-balancing/all-through-the-core }
  - { id: other-site, prediction: other-site }
  - id: usable
    prediction: usable
    diagnoses:
      - { answer: 256, message: all, misconception: ip-classes/every-address-is-a-host }
  - id: smallest
    prediction: smallest
    diagnoses:
      - { answer: 24, message: habit, misconception: load-balancing/a-rack-is-a-24 }
  - id: left
    points: 2
    prediction: left
    diagnoses:
      - { answer: static, misconception: load-balancing/static-finds-its-way }
      - { answer: both, misconception: load-balancing/static-finds-its-way }
