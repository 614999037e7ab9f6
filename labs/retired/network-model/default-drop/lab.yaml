schema: workbook.lab/v2
version: 3
seed: 2612
answer: commands
cluster:
  outside:
    - { name: server-1, ip: 198.51.100.7, ports: [80], tellsCaller: true }
    - { name: server-2, ip: 10.245.0.5, ports: [80], tellsCaller: true }
setUp:
  - kubectl run client --image=curlimages/curl:8.16.0 --overrides='{"spec":{"nodeName":"worker-1"}}' --command -- sleep 100000
  - kubectl run web --image=nginx:1.27 --overrides='{"spec":{"nodeName":"worker-2"}}'
  - ssh worker-1 iptables -P FORWARD DROP
  - ssh worker-2 iptables -P FORWARD DROP
  - sleep 45
durationSeconds: 60

replayPictures:
  - { view: journey, for: [pods] }

checks:
  - { id: pods, points: 2, code: true }
  - { id: closed, guard: true, critical: true, code: true }
  - { id: others, scope: true, critical: true }
