schema: workbook.lab/v2
version: 3
seed: 3011
answer: commands
setUp:
  - kubectl run crawler --image=curlimages/curl:8.16.0 --overrides='{"spec":{"nodeName":"worker-1"}}' --command -- sleep 100000
  - kubectl run client --image=curlimages/curl:8.16.0 --overrides='{"spec":{"nodeName":"worker-1"}}' --command -- sleep 100000
  - kubectl run search --image=registry.k8s.io/serve_hostname --overrides='{"spec":{"nodeName":"worker-2"}}'
  - kubectl expose pod search --name=search --port=80 --target-port=9376 --cluster-ip=10.96.0.81
  - kubectl expose pod search --name=status --port=80 --target-port=9376 --cluster-ip=10.96.0.82
  - sleep 45
durationSeconds: 60

picture:
  view: packets
  diagnosis: false
  calls:
    - { from: crawler, to: search, label: 10.96.0.81, command: curl -s -m 2 10.96.0.81, after: [sleep 40], fails: true }
    - { from: crawler, to: search, label: 10.96.0.82, command: curl -s -m 2 10.96.0.82 }
    - { from: client, to: search, label: 10.96.0.81, command: curl -s -m 2 10.96.0.81 }

checks:
  - { id: blocked, points: 2, code: true }
  - { id: open, guard: true, critical: true, code: true }
  - { id: others, scope: true, critical: true }
