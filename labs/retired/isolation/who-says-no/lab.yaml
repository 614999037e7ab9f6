schema: workbook.lab/v2
seed: 91
answer: predictions
kind: ordering
claims: [000-80, 000-81, 001-16]
simulatedOnly: answers
cluster:
  nodes: { worker-2: { taints: [{ key: team, value: g, effect: NoSchedule }] } }
  policies: enforced
reducedCluster:
  controllers:
    [deployment, replica-set, endpoint-slice, garbage-collector, service-account, node-lifecycle, resource-quota]
files: [walls.yaml, vault.yaml, hungry.yaml, stranger.yaml]
setUp:
  - kubectl apply -f walls.yaml -f vault.yaml
  - kubectl wait --for=condition=Ready pod/vault pod/guest --timeout=60s

predictions:
  - { id: levels, kind: order, steps: [namespace, container, site, machine, policy, cluster, sandbox, rack] }
  - id: requests
    kind: classes
    items: [read-secret, third-pod, stranger]
    classes: [api-server, scheduler, kubelet, network-plugin, kernel]
  - id: programs
    kind: classes
    items: [connect, hungry]
    classes: [api-server, scheduler, kubelet, network-plugin, kernel]

runs:
  - each:
      requests/read-secret: kubectl get secrets --as=ann
      requests/third-pod: kubectl run third --image=nginx:1.27
      requests/stranger:
        - kubectl apply -f stranger.yaml
        - sleep 2
        - kubectl get -f stranger.yaml -o json | jq -r '.status.conditions[].message'
      programs/connect: kubectl exec guest -- curl -sS -m 2 -o /dev/null -w 'HTTP %{http_code}\n' http://<<pod/vault>>
      programs/hungry:
        - kubectl apply -f hungry.yaml
        - sleep 15
        - kubectl get -f hungry.yaml
    steps:
      - <<value>>
      - observe: <<id>>
        cel: >-
          stderr.matches("[Ff]orbidden") ? "api-server"
          : events.exists(e, e.reason == "PacketDropped") ? "network-plugin"
          : events.exists(e, e.reason == "PodUnschedulable") ? "scheduler"
          : stdout.contains("OOMKilled") ? "kernel" : "nobody"

checks:
  - id: levels
    points: 3
    prediction: levels
    before:
      - [site, cluster]
      - [cluster, rack]
      - [rack, machine]
      - [machine, sandbox]
      - [cluster, namespace]
      - [namespace, policy]
      - [policy, sandbox]
      - [sandbox, container]
    diagnoses:
      - pair: [cluster, namespace]
        message: namespace-above
  - id: requests
    points: 3
    prediction: requests
    diagnoses:
      - cell: third-pod
        answer: scheduler
        message: scheduler
        misconception: isolation/scheduler-isolates
  - id: programs
    points: 2
    prediction: programs
    diagnoses:
      - cell: connect
        answer: api-server
        message: api-server
        misconception: isolation/api-server-filters-packets
