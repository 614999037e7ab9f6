schema: workbook.lab/v2
version: 2
seed: 313
answer: commands
kind: fault injection
claims: [003-101, 003-197]
simulatedOnly: commands
cluster: { workers: 3 }
setUp:
  - kubectl apply -f shop.yaml
  - sleep 12
  - ssh worker-1 sysctl -w net.netfilter.nf_conntrack_max=5
  - ssh worker-2 sysctl -w net.bridge.bridge-nf-call-iptables=0
  - ssh worker-3 iptables -t raw -I PREROUTING -s 10.244.0.0/16 -j NOTRACK
  - kubectl exec client-1 -- curl -s -m 1 10.96.0.50
  - kubectl exec client-1 -- curl -s -m 1 10.96.0.50
  - kubectl exec client-1 -- curl -s -m 1 10.96.0.50
  - kubectl exec client-1 -- curl -s -m 1 10.96.0.50
  - kubectl exec client-1 -- curl -s -m 1 10.96.0.50

foundInCluster: [causes]
predictions:
  - id: causes
    kind: table
    rows: [worker-1, worker-2, worker-3]
    columns:
      - { id: cause, kind: choice, options: [full, stranger, untracked, no-endpoint] }

replayPictures:
  - { view: journey, for: [worker-1, worker-2, worker-3] }

checks:
  - id: causes
    points: 3
    prediction: causes
    diagnoses:
      - cell: "*/cause"
        answer: no-endpoint
        message: no-endpoint
        misconception: pod-to-service/silence-means-no-pods
  - { id: worker-1, points: 2, code: true }
  - { id: worker-2, points: 2, code: true }
  - { id: worker-3, points: 2, code: true }
