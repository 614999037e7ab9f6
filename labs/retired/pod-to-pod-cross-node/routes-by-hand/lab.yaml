schema: workbook.lab/v2
version: 2
seed: 3006
answer: commands
cluster:
  workers: 3
  nodes:
    worker-1: { ip: 192.168.64.3, podCidr: 10.244.6.0/24, images: all }
    worker-2: { ip: 192.168.64.4, podCidr: 10.244.2.0/25, images: all }
    worker-3: { ip: 192.168.64.5, podCidr: 10.244.2.128/25, images: all }
  underlay: plain
setUp:
  - kubectl run pod-1 --image=busybox:1.37 --overrides='{"spec":{"nodeName":"worker-1"}}' -- sleep 86400
  - kubectl run pod-2 --image=busybox:1.37 --overrides='{"spec":{"nodeName":"worker-2"}}' -- sleep 86400
  - kubectl run pod-3 --image=busybox:1.37 --overrides='{"spec":{"nodeName":"worker-3"}}' -- sleep 86400
  - sleep 45
durationSeconds: 60

replayPictures:
  - { view: journey, for: [reach] }

checks:
  - { id: reach, points: 2, code: true }
  - { id: direct, points: 2, code: true }
  - { id: others, scope: true }
