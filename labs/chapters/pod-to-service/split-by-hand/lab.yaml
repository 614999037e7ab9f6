schema: workbook.lab/v2
version: 2
seed: 2912
answer: commands
claims: [004-74]
setUp:
  - kubectl run client --image=curlimages/curl:8.16.0 --overrides='{"spec":{"nodeName":"worker-1"}}' --command -- sleep 100000
  - kubectl run large --image=registry.k8s.io/serve_hostname --overrides='{"spec":{"nodeName":"worker-2"}}'
  - kubectl run medium --image=registry.k8s.io/serve_hostname --overrides='{"spec":{"nodeName":"worker-2"}}'
  - kubectl run small --image=registry.k8s.io/serve_hostname --overrides='{"spec":{"nodeName":"worker-2"}}'
  - ssh worker-1 'iptables -t nat -N SHOP; iptables -t nat -A PREROUTING -d 10.200.0.20 -p tcp --dport 80 -j SHOP'
  - sleep 45
durationSeconds: 60

picture:
  view: shares
  command: kubectl exec client -- curl -sS -m 1 10.200.0.20
  service: 10.200.0.20
  splits: [{ count: 30, wanted: { large: some, medium: some, small: some } }]
checks:
  - { id: responds, points: 2, code: true }
  - { id: shares, points: 2, code: true }
  - { id: others, scope: true }
prerequisites: { shares: [responds] }

replies:
  milestones:
    - check: responds
      message: rule
      each: [large, medium]
      command: ssh worker-1 iptables -t nat -S SHOP | grep -c "statistic.* $(kubectl get pod <<id>> -o jsonpath={.status.podIP}):9376"
      matches: ^[1-9]
