schema: workbook.lab/v2
seed: 92
answer: predictions
claims: [000-80, 001-10, 001-22]
simulatedOnly: answers
cluster: { clusters: [{ name: annex, nodes: [{ name: annex-1 }] }], policies: enforced }
reducedCluster: true
files: [red.yaml, blue.yaml, annex.yaml]
setUp:
  - kubectl apply -f red.yaml -f blue.yaml
  - kubectl apply --context kubernetes-admin@annex -f annex.yaml
  - sleep 12

predictions:
  - { id: people, kind: classes, items: [secrets, role], classes: [namespace, policy, machine, cluster] }
  - { id: packets, kind: classes, items: [connect, names], classes: [namespace, policy, machine, cluster] }
  - id: failures
    kind: classes
    items: [crash, api-server]
    classes: [namespace, policy, machine, cluster]

runs:
  # Each attack is tried against the boundaries, from the cheapest one up.
  - each:
      people/secrets: { before: [], test: get secrets --as=red, holds: r.exitCode != 0 }
      people/role:
        before: [{ show: kubectl delete clusterrole team }]
        test: get secrets --as=blue
        holds: r.exitCode == 0
      failures/crash:
        before: [{ faults: [{ kind: crash-host, host: worker-1 }] }, sleep 1]
        test: exec shop -- echo running
        holds: r.exitCode == 0
      failures/api-server:
        before: [{ faults: [{ kind: kill, process: control-plane/kube-apiserver }] }, sleep 1]
        test: get pod shop
        holds: r.exitCode == 0
    steps:
      - <<before>>
      - kubectl -n blue-namespace <<test>>
      - kubectl -n blue-policy <<test>>
      - kubectl -n blue-machine <<test>>
      - kubectl -n blue-cluster --context kubernetes-admin@annex <<test>>
      - observe: <<id>>
        cel: '["namespace", "policy", "machine", "cluster"][results.map(r, <<holds>>).indexOf(true)]'
  - steps:
      - kubectl exec tool -n red -- curl -sS -m 2 -o /dev/null -w 'HTTP %{http_code}\n' http://<<pod/blue-namespace/shop>>
      - kubectl exec tool -n red -- curl -sS -m 2 -o /dev/null -w 'HTTP %{http_code}\n' http://<<pod/blue-policy/shop>>
      - observe: packets/connect
        cel: '["namespace", "policy"][results.map(r, r.exitCode != 0).indexOf(true)]'
  - steps:
      - kubectl exec tool -n red -- nslookup shop.blue-namespace.svc.cluster.local
      - kubectl exec tool -n red -- nslookup shop.blue-policy.svc.cluster.local
      - kubectl exec tool -n red -- nslookup shop.blue-machine.svc.cluster.local
      - kubectl exec tool -n red -- nslookup shop.blue-cluster.svc.cluster.local
      - observe: packets/names
        cel: '["namespace", "policy", "machine", "cluster"][results.map(r, r.stdout.contains("NXDOMAIN")).indexOf(true)]'

checks:
  - id: people
    points: 2
    prediction: people
    diagnoses:
      - cell: role
        answer: namespace
        message: inside
        misconception: isolation/everything-has-a-namespace
  - id: packets
    points: 2
    prediction: packets
    diagnoses:
      - cell: connect
        answer: namespace
        message: namespace
        misconception: isolation/namespace-is-a-network
      - { cell: names, answer: namespace, message: names, misconception: isolation/names-are-private }
      - { cell: names, answer: policy, message: names, misconception: isolation/names-are-private }
  - id: failures
    points: 2
    prediction: failures
    diagnoses:
      - { cell: crash, answer: namespace, message: kernel, misconception: containers/container-is-a-machine }
      - { cell: crash, answer: policy, message: kernel, misconception: containers/container-is-a-machine }
