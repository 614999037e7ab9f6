schema: workbook.lab/v2
version: 2
seed: 3212
answer: commands
cluster:
  workers: 1
  outside:
    - { name: server-1, ip: 198.51.100.7, ports: [80], tellsCaller: true }
    - { name: server-2, ip: 198.51.100.8, ports: [80], tellsCaller: true }
    - { name: server-3, ip: 192.0.2.7, ports: [80], tellsCaller: true }
setUp:
  - kubectl run payments --image=curlimages/curl:8.16.0 --command -- sleep 100000
  - kubectl run blog --image=curlimages/curl:8.16.0 --command -- sleep 100000
  - sleep 45
durationSeconds: 60

picture:
  view: packets
  diagnosis: false
  calls:
    - { from: payments, to: bank, command: curl -s -m 2 198.51.100.7, source: 192.168.64.50 }
    - { from: blog, to: bank, command: curl -s -m 2 198.51.100.7, source: 192.168.64.3 }
    - { from: payments, to: internet, command: curl -s -m 2 198.51.100.8, source: 192.168.64.3, spare: true }

checks:
  - { id: reserved, points: 2, code: true }
  - { id: rest, guard: true, code: true }
  - { id: others, scope: true }

replies:
  milestones:
    - check: reserved
      message: address
      command: ssh worker-1 ip addr
      matches: 192\.168\.64\.50/
