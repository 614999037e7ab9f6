schema: workbook.lab/v2
seed: 112
answer: predictions
claims: [000-100, 000-101, 000-102, 000-105, 000-106, 000-108, 000-110, 000-111, 000-112, 000-113, 000-114]
cluster: { workers: 1 }
reducedCluster: true
durationSeconds: 1

predictions:
  - id: addresses
    kind: table
    rows:
      - 172.31.255.1
      - 8.8.8.8
      - 127.8.9.10
      - 172.32.0.1
      - 100.64.3.3
      - 192.168.255.254
      - 169.254.169.254
      - 240.0.0.1
      - 10.244.1.7
      - 224.0.0.1
      - 192.0.2.5
      - 100.128.0.1
      - 255.255.255.255
      - 0.0.0.0
      - 192.169.0.1
      - 198.51.100.7
      - 172.15.255.255
      - 203.0.113.80
      - 11.0.0.1
      - 169.253.0.1
    columns:
      - { id: letter, kind: choice, options: [a, b, c, d, e] }
      - id: block
        kind: choice
        options:
          [none, private, shared, loopback, link-local, documentation, multicast, reserved, broadcast, this-network]
      - { id: internet, kind: choice, options: [yes, no] }

checks:
  - { id: letters, points: 2, prediction: addresses, columns: [letter] }
  - id: blocks
    points: 4
    prediction: addresses
    columns: [block]
    diagnoses:
      - { cell: 172.32.0.1/block, answer: private, message: twelve, misconception: ip-classes/172-is-private }
      - cell: 172.15.255.255/block
        answer: private
        message: twelve
        misconception: ip-classes/172-is-private
      - cell: 100.64.3.3/block
        answer: none
        message: shared
        misconception: ip-classes/three-private-ranges
      - { cell: 240.0.0.1/block, answer: none, message: free, misconception: ip-classes/240-is-free }
  - id: internet
    points: 3
    prediction: addresses
    columns: [internet]
    diagnoses:
      - cell: 255.255.255.255/internet
        answer: yes
        message: everywhere
        misconception: ip-classes/broadcast-is-world-wide
      - { cell: 240.0.0.1/internet, answer: yes, message: free, misconception: ip-classes/240-is-free }
