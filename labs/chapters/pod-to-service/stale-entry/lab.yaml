schema: workbook.lab/v2
version: 3
seed: 2913
answer: commands
setUp:
  - kubectl run collector-old --image=curlimages/curl:8.16.0 --overrides='{"spec":{"nodeName":"worker-2"}}' --command -- sh -c 'nc -lu -p 8125'
  - kubectl run collector-new --image=curlimages/curl:8.16.0 --overrides='{"spec":{"nodeName":"worker-2"}}' --command -- sh -c 'nc -lu -p 8125'
  - sleep 20
  - ssh worker-1 iptables -t nat -A PREROUTING -d 10.200.0.30 -p udp --dport 8125 -j DNAT --to-destination $(kubectl get pod collector-old -o jsonpath='{.status.podIP}')
  - kubectl run shop --image=curlimages/curl:8.16.0 --overrides='{"spec":{"nodeName":"worker-1"}}' --command -- sh -c 'while true; do echo shop | nc -u -p 4000 -w 1 10.200.0.30 8125; sleep 15; done'
  - kubectl run batch --image=curlimages/curl:8.16.0 --overrides='{"spec":{"nodeName":"worker-1"}}' --command -- sh -c 'while true; do echo batch | nc -u -p 4000 -w 1 10.200.0.30 8125; sleep 15; done'
  - sleep 45
mustSurvive: [Pod default/*]
durationSeconds: 60

picture:
  view: conntrack
  node: worker-1
  address: 10.200.0.30
  port: 8125
  flows:
    - { from: batch, sourcePort: 4000, to: collector-old }
    - { from: shop, sourcePort: 4000, to: collector-new }
  newFlowsTo: collector-new

checks:
  - { id: new-flows, points: 2, code: true }
  - { id: shop, points: 2, code: true }
  - { id: batch, guard: true, critical: true, code: true }
  - { id: others, scope: true, critical: true }
prerequisites: { shop: [new-flows] }
