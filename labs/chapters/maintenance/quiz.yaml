cordon:
  kind: predict-run
  options: [same, moved, pending]
  right: same
  misconceptions: { moved: cordon-evicts }
  section: cordon-drain-uncordon
  run:
    cluster: &two { workers: 2 }
    setup: &together
      - kubectl cordon worker-2
      - kubectl create deployment mail --image=nginx:1.27 --replicas=2; sleep 10
      - kubectl uncordon worker-2
    given: [kubectl get pods -o wide]
    steps: [kubectl cordon worker-1, sleep 60, "kubectl describe node worker-1 | grep Pods:"]
    marks: [\(2 in total]
    picture: { view: nodes, apps: [{ name: mail }] }

come-back:
  kind: predict-run
  options: [one, both, none]
  right: none
  misconceptions: { one: pods-move-back, both: pods-move-back }
  section: cordon-drain-uncordon
  run:
    cluster: *two
    setup: *together
    given: [kubectl drain worker-1, sleep 10]
    steps: [kubectl uncordon worker-1, sleep 300, "kubectl describe node worker-1 | grep Pods:"]
    marks: [\(0 in total]
    picture: { view: nodes, apps: [{ name: mail }] }

delete:
  kind: predict-run
  options: [refused, deleted, waits]
  right: deleted
  misconceptions: { refused: budget-stops-everything }
  section: limit-the-disruption
  run:
    setup:
      - kubectl create deployment mail --image=nginx:1.27 --replicas=2
      - kubectl create pdb mail --selector=app=mail --min-available=2; sleep 10
    given: [kubectl get pdb]
    steps:
      - "kubectl cordon worker-1 # no third Pod can start"
      - kubectl delete pod <<podOf/mail>>
      - kubectl get pods
    marks: ['" deleted']

single:
  kind: predict-run
  options: [hangs, surges, evicts]
  right: hangs
  misconceptions: { surges: drain-starts-replacements-first }
  section: when-a-drain-hangs
  run:
    cluster: *two
    setup:
      - kubectl cordon worker-2; kubectl create deployment mail --image=nginx:1.27; sleep 10
      - kubectl uncordon worker-2; kubectl create pdb mail --selector=app=mail --min-available=1
    given: [kubectl get pods -o wide]
    steps: [kubectl drain worker-1 --timeout=60s 2>&1 | grep retry | uniq -c, kubectl get pods -o wide]
    marks: [\d\d error.*will retry]

force:
  kind: predict-run
  options: [moved, stays, gone]
  right: gone
  section: cordon-drain-uncordon
  run:
    cluster: *two
    setup: [kubectl cordon worker-2, "kubectl run report --image=nginx:1.27", sleep 10, kubectl uncordon worker-2]
    given: [kubectl get pods]
    steps: [kubectl drain worker-1 --force, sleep 30, kubectl get nodes, kubectl get pods]
    marks: [No resources found]

allowed:
  source: https://kubernetes.io/docs/tasks/run-application/configure-pdb/
  options: [two, one, none]
  right: one
  section: limit-the-disruption

pending:
  source: https://kubernetes.io/docs/concepts/workloads/pods/disruptions/
  options: [room, force, bypass]
  right: room
  section: when-a-drain-hangs

unhealthy:
  source: https://kubernetes.io/docs/reference/kubernetes-api/policy-resources/pod-disruption-budget-v1/
  options: [grace, taints, policy]
  right: policy
  section: when-a-drain-hangs

power:
  source: https://kubernetes.io/docs/concepts/workloads/pods/disruptions/
  options: [budget, spread, more]
  right: spread
  section: spread-the-replicas

skew:
  source: https://kubernetes.io/docs/concepts/scheduling-eviction/topology-spread-constraints/
  options: [lowest, any, nowhere]
  right: lowest
  section: scheduling-methods#topology-spread

percentage:
  source: https://kubernetes.io/docs/tasks/run-application/configure-pdb/
  options: [four, five, six]
  right: five
  section: limit-the-disruption
  run:
    setup:
      - kubectl create deployment search --image=nginx:1.27 --replicas=3
      - kubectl create pdb search --selector=app=search --min-available=80%; sleep 30
    steps:
      - kubectl scale deployment search --replicas=4
      - sleep 5
      - kubectl get pdb
      - kubectl scale deployment search --replicas=5
      - sleep 5
      - kubectl get pdb
    marks: [N/A +0, N/A +1]

unprotected:
  source: https://kubernetes.io/docs/tasks/run-application/configure-pdb/
  options: [selector, spent, minimum]
  right: selector
  section: limit-the-disruption

budget-already-spent:
  options: [spent, strict, force]
  right: spent
  section: limit-the-disruption
  run:
    cluster: *two
    setup:
      - kubectl cordon worker-2; kubectl create deployment mail --image=nginx:1.27 --replicas=2; sleep 10
      - kubectl cordon worker-1; kubectl scale deployment mail --replicas=3
      - kubectl create pdb mail --selector=app=mail --max-unavailable=1; sleep 290
    steps:
      - kubectl get pods
      - kubectl get pdb
      - "kubectl uncordon worker-2 # lets the third Pod start"
      - sleep 10
      - kubectl get pdb
    marks: [N/A +1 +0, N/A +1 +1]

spread-blocks-replacement:
  options: [one, empty, old]
  right: empty
  section: spread-the-replicas
  run:
    cluster: { workers: 3 }
    files:
      api.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: api }
        spec:
          replicas: 3
          selector: { matchLabels: { app: api } }
          template:
            metadata: { labels: { app: api } }
            spec:
              containers: [{ name: app, image: "nginx:1.27" }]
              topologySpreadConstraints:
                - topologyKey: kubernetes.io/hostname
                  maxSkew: 1
                  whenUnsatisfiable: DoNotSchedule
                  labelSelector: { matchLabels: { app: api } }
    setup: [kubectl apply -f api.yaml, sleep 10, ssh worker-1 systemctl stop kubelet, sleep 380]
    steps:
      - kubectl get nodes
      - kubectl get deployment api
      - kubectl delete node worker-1
      - sleep 15
      - kubectl get deployment api
    marks: [2/3, 3/3]

empty-the-node:
  kind: command
  section: cordon-drain-uncordon
  vary: { node: [worker-1, worker-2], other: [worker-2, worker-1] }
  run:
    cluster: *two
    setup:
      - apply:
          apiVersion: apps/v1
          kind: DaemonSet
          metadata: { name: agent }
          spec:
            selector: { matchLabels: { app: agent } }
            template:
              metadata: { labels: { app: agent } }
              spec: { containers: [{ name: agent, image: "nginx:1.27" }] }
      - kubectl cordon <<other>>; kubectl create deployment mail --image=nginx:1.27; sleep 10
      - kubectl uncordon <<other>>
    given: ["kubectl get deployments,daemonsets"]
    steps: [sleep 5, kubectl get nodes, kubectl get pods -l app=mail -o wide]
    marks: [Running.*<<other>>]
    picture: { view: nodes, apps: [{ name: mail }], drained: <<node>> }
  mayChange: [Node <<node>> spec, Pod default/mail-*]
  diagnoses: { agent: cannot delete DaemonSet }
  conditions:
    - {
        object: node/<<node>>,
        cel: "object.spec.?taints.orValue([]).exists(taint, taint.effect != 'PreferNoSchedule')",
      }
    - { objects: pods, selector: { app: mail }, cel: "objects.all(pod, pod.spec.nodeName == '<<other>>')" }
  right:
    - kubectl drain <<node>> --ignore-daemonsets
    - kubectl drain node/<<node>> --ignore-daemonsets=true --timeout=1m
    - kubectl taint node <<node>> reboot:NoSchedule; kubectl delete pod -l app=mail
    - kubectl cordon <<node>>; kubectl rollout restart deployment mail
    - kubectl drain <<node>> --pod-selector app=mail
    - kubectl taint node <<node>> reboot:NoExecute
  wrong:
    - kubectl cordon <<node>>
    - kubectl drain <<node>>
    - kubectl taint node <<node>> reboot:PreferNoSchedule; kubectl delete pod -l app=mail
    - kubectl cordon <<node>>; kubectl run copy --image=nginx:1.27 -l app=mail
    - kubectl delete node <<node>>

make-room:
  kind: command
  section: when-a-drain-hangs
  vary: { app: [search, billing], count: [2, 3] }
  run:
    setup:
      - kubectl create deployment <<app>> --image=nginx:1.27 --replicas=<<count>>
      - kubectl create pdb <<app>> --selector=app=<<app>> --min-available=<<count>>; sleep 10
    given: [kubectl get deployments, kubectl get pdb]
    steps: [sleep 30, kubectl get pdb]
    marks: ["<<count>> +N/A +[1-9]"]
  mayChange: [Deployment default/<<app>> spec.replicas]
  mayCreate: [HorizontalPodAutoscaler]
  right:
    - kubectl scale deployment <<app>> --replicas=<<count+1>>
    - kubectl patch deploy/<<app>> -p '{"spec":{"replicas":5}}'
    - kubectl autoscale deploy <<app>> --min=<<count+1>> --max=5
  wrong:
    - kubectl delete pdb <<app>>
    - kubectl patch pdb <<app>> -p '{"spec":{"minAvailable":1}}'
    - kubectl scale deploy <<app>> --replicas=5; kubectl set image deploy/<<app>> nginx=nginx:1.28; sleep 30
    - kubectl run extra --image=nginx:1.27 -l app=<<app>>

budget-without-pods:
  kind: fix
  section: limit-the-disruption
  vary: { app: [cart, login] }
  run:
    files:
      budget.yaml: |
        apiVersion: policy/v1
        kind: PodDisruptionBudget
        metadata:
          name: <<app>>
        spec:
          maxUnavailable: 1
          selector:
            matchLabels:
              name: <<app>>
    setup:
      - kubectl create deployment <<app>> --image=nginx:1.27 --replicas=3
      - kubectl create deployment mail --image=nginx:1.27; sleep 10
    given: [kubectl get pods --show-labels]
    steps: [sleep 2, kubectl describe pdb <<app>> | grep -A4 Status]
    marks: ["Allowed disruptions: +1$(?=[^]*Total: +3$)"]
  limits:
    - after: [kubectl create deployment other --image=nginx:1.27, sleep 5]
      object: pdb/<<app>>
      field: status.expectedPods
      equals: 3
      message: other-pods
  conditions:
    - { object: pdb/<<app>>, field: status.expectedPods, equals: 3 }
    - after: [kubectl rollout restart deployment/<<app>>, sleep 20]
      object: pdb/<<app>>
      field: status.expectedPods
      equals: 3
      message: one-revision
  right:
    - { "      name: <<app>>": "      app: <<app>>" }
    - { "      name: <<app>>": "      app: <<app>>", "maxUnavailable: 1": "minAvailable: 2" }
    - {
        "      name: <<app>>": "      app: <<app>>\n    matchExpressions: [{ key: pod-template-hash, operator: Exists }]",
      }
    - { "      name: <<app>>": "      app: <<app>>", "maxUnavailable: 1": "maxUnavailable: 33%" }
  wrong:
    - { "maxUnavailable: 1": "minAvailable: 2" }
    - { "      name: <<app>>": "      {}" }
    - { "      name: <<app>>": "      pod-template-hash: 855d678d94" }
    - { "matchLabels:\n      name: <<app>>": "matchExpressions: [{ key: app, operator: NotIn, values: [mail] }]" }
