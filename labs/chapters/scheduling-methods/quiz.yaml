dynamic:
  kind: predict-run
  claims: [002-69]
  experiment: scheduling-methods-dynamic
  options: [moves, stays, new-pods]
  right: stays
  misconceptions: { moves: dynamic-by-default, new-pods: scheduler/looks-after-pods }
  section: scheduler#tuning

foreign-guest:
  kind: predict-run
  claims: [002-70, 002-71]
  experiment: scheduling-methods-foreign-guest
  options: [labelled, other, waits]
  right: labelled
  misconceptions: { other: selector-repels, waits: selector-repels }
  section: node-selectors
  run:
    cluster: { nodes: [{ name: node-a, labels: { team: blue } }, { name: node-b, cpuMilli: 500 }] }
    setup: [sleep 1]
    given: [kubectl get nodes -L team]
    steps: [kubectl run guest --image=nginx:1.27, sleep 5, &where "kubectl describe pod guest | grep Node:"]
    marks: { labelled: node-a, other: node-b, waits: <none> }

tolerant-guest:
  kind: predict-run
  claims: [001-51]
  experiment: scheduling-methods-tolerant-guest
  options: [tainted, waits, other]
  right: other
  misconceptions: { tainted: toleration-attracts, waits: scheduler/taint-is-a-label }
  section: dedicate-nodes
  run:
    cluster: { nodes: [{ name: node-a, cpuMilli: 500 }, { name: node-b }] }
    files:
      guest.yaml: |
        apiVersion: v1
        kind: Pod
        metadata: { name: guest }
        spec:
          tolerations:
            - { key: gpu, operator: Exists }
          containers:
            - { name: app, image: "nginx:1.27" }
    setup: [sleep 1]
    given: [kubectl taint node node-a gpu:NoSchedule, cat guest.yaml]
    steps: [kubectl apply -f guest.yaml, sleep 5, *where]
    marks: { tainted: node-a, other: node-b, waits: <none> }
    picture: { view: nodes, apps: [{ name: guest }] }

label-lost:
  kind: predict-run
  claims: [002-73, 002-82]
  experiment: scheduling-methods-label-lost
  options: [moves, evicted, stays]
  right: stays
  misconceptions: { moves: scheduler/moves-pods, evicted: rules-hold-for-ever }
  section: node-affinity
  run:
    cluster: { nodes: [{ name: node-a, labels: { disk: ssd } }, { name: node-b }] }
    files:
      app.yaml: |
        apiVersion: v1
        kind: Pod
        metadata: { name: app }
        spec:
          affinity:
            nodeAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                nodeSelectorTerms:
                  - matchExpressions:
                      - { key: disk, operator: In, values: [ssd] }
          containers:
            - { name: app, image: "nginx:1.27" }
    setup: [kubectl apply -f app.yaml, sleep 10]
    given: [kubectl get nodes -L disk, kubectl get pods -o wide]
    steps: [kubectl label node node-a disk-, kubectl label node node-b disk=ssd, sleep 3600, kubectl get pods -o wide]
    marks: [Running .* node-a]
    picture: { view: nodes, apps: [{ name: app }] }

resize-fits:
  claims: [002-68]
  experiment: scheduling-methods-resize-fits
  options: [refused, grows, restarted]
  right: grows
  misconceptions: { refused: requests-are-fixed, restarted: resize-restarts }
  section: autoscaling#right-size-pods-the-vpa

resize-waits:
  claims: [002-68]
  experiment: scheduling-methods-resize-waits
  options: [by-itself, forgotten, moved]
  right: by-itself
  misconceptions: { forgotten: deferred-is-refused, moved: scheduler/moves-pods }

descheduler-places:
  claims: [002-69, 002-82]
  experiment: scheduling-methods-descheduler-places
  options: [sleeping, nowhere, busy]
  right: busy
  misconceptions: { sleeping: descheduler-places, nowhere: victims-wait }
  section: tuning

same-priority:
  kind: predict-run
  claims: [002-76]
  experiment: scheduling-methods-same-priority
  options: [waits, evicts, shares]
  right: waits
  misconceptions: { evicts: equals-preempt, shares: scheduler/use-decides }
  section: when-the-cluster-is-full

victims:
  kind: number
  claims: [002-76]
  experiment: scheduling-methods-victims
  facts: { asked: 2, right: 2 }
  unit: count
  right: 2
  misconceptions: [[4, preemption-clears-the-node]]
  variants:
    - facts: { asked: 1, right: 1 }
      unit: count
      right: 1
      misconceptions: [[4, preemption-clears-the-node]]
    - facts: { asked: 3, right: 3 }
      unit: count
      right: 3
      misconceptions: [[4, preemption-clears-the-node]]
  section: when-the-cluster-is-full

closed-zone:
  kind: number
  claims: [002-76]
  experiment: scheduling-methods-closed-zone
  facts: { skew: 1, right: 1 }
  unit: count
  right: 1
  misconceptions: [[6, closed-zones-do-not-count]]
  variants:
    - facts: { skew: 2, right: 2 }
      unit: count
      right: 2
      misconceptions: [[6, closed-zones-do-not-count]]
  section: topology-spread

allocatable:
  kind: number
  claims: [002-67]
  experiment: scheduling-methods-allocatable
  facts: { kept: 1, right: 6 }
  unit: count
  right: 6
  misconceptions: [[8, capacity-is-for-pods]]
  variants:
    - { facts: { kept: 0.5, right: 7 }, unit: count, right: 7, misconceptions: [[8, capacity-is-for-pods]] }
    - { facts: { kept: 1.5, right: 5 }, unit: count, right: 5, misconceptions: [[8, capacity-is-for-pods]] }
  section: scheduler#filter-which-nodes-can-run-the-pod

zero-points:
  claims: [002-75]
  experiment: scheduling-methods-zero-points
  options: [waits, placed, default]
  right: placed
  misconceptions: { waits: score-excludes, default: plugins-are-uploaded }
  section: scheduler#score-which-node-is-best

how-it-gets-in:
  claims: [002-75]
  asks: recall
  source: https://kubernetes.io/docs/concepts/scheduling-eviction/scheduling-framework/
  options: [uploaded, each-node, compiled]
  right: compiled
  misconceptions: { uploaded: plugins-are-uploaded, each-node: plugins-are-uploaded }
  section: scheduler#tuning

which-field:
  kind: match
  claims: [001-50, 002-72, 002-74]
  source: https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/
  left: [not-that-label, not-beside, rather-there, keep-others-out]
  options: [preferred, taint, not-in, pod-anti-affinity]
  pairs:
    not-that-label: not-in
    not-beside: pod-anti-affinity
    rather-there: preferred
    keep-others-out: taint
  misconception: selector-repels
  section: choose-the-right-rule

who-isolates:
  kind: match
  claims: [000-81]
  source: https://kubernetes.io/docs/concepts/security/multi-tenancy/
  left: [taint, quota, network-policy, runtime-class]
  options: [network-plugin, scheduler, container-runtime, api-server]
  pairs:
    taint: scheduler
    quota: api-server
    network-policy: network-plugin
    runtime-class: container-runtime
  misconception: scheduler-isolates
  section: isolation#eight-boundaries

apart:
  kind: predict-run
  claims: [000-81, 002-71]
  experiment: scheduling-methods-apart
  options: [cut-off, same-node-only, reached]
  right: reached
  misconceptions: { cut-off: scheduler-isolates, same-node-only: scheduler-isolates }
  section: isolation#namespaces-are-the-starting-point

wrong-effect:
  source: https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/
  options: [value, effect, key]
  right: effect
  section: dedicate-nodes

either-term:
  source: https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/
  options: [terms, order, full]
  right: terms
  section: node-affinity
  run:
    cluster:
      nodes:
        - { name: live-1, labels: { pool: production, disk: hdd } }
        - { name: live-2, labels: { pool: production, disk: ssd } }
        - { name: test-1, labels: { pool: test, disk: ssd } }
    files:
      db.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: db }
        spec:
          replicas: 3
          selector: { matchLabels: { app: db } }
          template:
            metadata: { labels: { app: db } }
            spec:
              affinity:
                nodeAffinity:
                  requiredDuringSchedulingIgnoredDuringExecution:
                    nodeSelectorTerms:
                      - matchExpressions:
                          - { key: pool, operator: In, values: [production] }
                      - matchExpressions:
                          - { key: disk, operator: In, values: [ssd] }
              containers: [{ name: db, image: "redis:8" }]
    setup:
      - kubectl apply -f db.yaml
      - sed '/production/{n;d}' db.yaml > one-term.yaml
      - sleep 5
    steps:
      - kubectl get nodes -L pool,disk
      - &db-nodes "kubectl describe pods | grep Node: | sort | uniq -c"
      - grep -A 2 matchExpressions one-term.yaml | tr -s ' '
      - kubectl apply -f one-term.yaml
      - sleep 15
      - *db-nodes
    marks: ["Node: +test-1", "3 Node: +live-2"]

one-zone:
  source: https://kubernetes.io/docs/concepts/scheduling-eviction/topology-spread-constraints/
  options: [skew, soft, domain]
  right: domain
  section: topology-spread
  run:
    cluster:
      nodes:
        - { name: east-1, labels: &east { topology.kubernetes.io/zone: east } }
        - { name: east-2, labels: *east }
        - { name: east-3, labels: *east }
        - { name: north-1, cpuMilli: 500, labels: { topology.kubernetes.io/zone: north } }
        - { name: west-1, cpuMilli: 500, labels: { topology.kubernetes.io/zone: west } }
    files:
      api.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: api }
        spec:
          replicas: 3
          strategy: { type: Recreate }
          selector: { matchLabels: { app: api } }
          template:
            metadata: { labels: { app: api } }
            spec:
              topologySpreadConstraints:
                - topologyKey: kubernetes.io/hostname
                  maxSkew: 1
                  whenUnsatisfiable: DoNotSchedule
                  labelSelector: { matchLabels: { app: api } }
              containers: [{ name: api, image: "nginx:1.27" }]
    setup: [kubectl apply -f api.yaml, sleep 10]
    steps:
      - &nodes "kubectl get pods --sort-by=.spec.nodeName -o jsonpath={..nodeName}"
      - sed 's,kubernetes.io/hostname,topology.kubernetes.io/zone,' api.yaml | kubectl apply -f -
      - sleep 10
      - *nodes
    marks: [^east-1 east-2 east-3$, ^east-\d north-1 west-1$]

give-it-a-node:
  kind: command
  vary: { key: [disk, gpu], value: [ssd, large], node: [worker-2, worker-1] }
  section: node-selectors
  run:
    cluster: { workers: 2 }
    files:
      app.yaml: |
        apiVersion: v1
        kind: Pod
        metadata: { name: app }
        spec:
          nodeSelector: { <<key>>: <<value>> }
          containers:
            - { name: app, image: "nginx:1.27" }
    setup: [kubectl apply -f app.yaml, sleep 2]
    given: [cat app.yaml, kubectl get pods]
    steps: [sleep 15, kubectl get pods -o wide]
    marks: [^app .*Running .* <<node>>]
    picture: { view: nodes, apps: [{ name: app }] }
  mayChange: [Node worker-1 metadata.labels.<<key>>, Node worker-2 metadata.labels.<<key>>]
  mustSurvive: [Pod default/app]
  limits: [{ command: kubectl get nodes -l <<key>>=<<value>> -o name, matches: ^node/<<node>>$, message: other-node }]
  mayCreate: []
  right:
    - kubectl label node <<node>> <<key>>=<<value>>
    - kubectl label no/<<node>> <<key>>=<<value>> --overwrite
    - kubectl label nodes --all <<key>>=none; kubectl label node <<node>> <<key>>=<<value>> --overwrite
  wrong:
    - kubectl label nodes --all <<key>>=<<value>>
    - kubectl label pod app <<key>>=<<value>>
    - kubectl label node <<node>> <<key>>=<<value>>; sleep 5; kubectl cordon <<node>>

lift-a-taint:
  kind: command
  vary: { key: [repair, testing] }
  section: topology-spread
  run:
    setup:
      - kubectl taint node worker-1 <<key>>=disk:NoSchedule old:PreferNoSchedule
      - kubectl run app --image=nginx:1.27
      - sleep 2
    given: [kubectl describe node worker-1 | grep -A 1 Taints, kubectl get pods]
    steps: [sleep 15, kubectl get pods]
    marks: [^app .*Running]
  mayChange: [Node worker-1 spec.taints]
  conditions: [{ object: node/worker-1, cel: "object.spec.?taints.orValue([]).all(taint, taint.key != '<<key>>')" }]
  limits:
    - object: node/worker-1
      cel: "object.spec.?taints.orValue([]) == [{'key': 'old', 'effect': 'PreferNoSchedule'}]"
      message: other-taint
  right:
    - kubectl taint node worker-1 <<key>>-
    - kubectl taint nodes worker-1 <<key>>=disk:NoSchedule-
    - kubectl patch node worker-1 -p '{"spec":{"taints":[{"key":"old","effect":"PreferNoSchedule"}]}}'
  wrong:
    - kubectl uncordon worker-1
    - kubectl taint node worker-1 <<key>>- old-
    - kubectl taint node worker-1 <<key>>-; kubectl taint node worker-1 old=new:PreferNoSchedule --overwrite

match-the-taint:
  kind: fix
  vary:
    {
      value: [data, video],
      effect: [NoExecute, NoSchedule],
      fault: [NoSchedule, "value: data"],
      repair: [NoExecute, "value: video"],
    }
  section: dedicate-nodes
  run:
    files:
      app.yaml: |
        apiVersion: v1
        kind: Pod
        metadata: { name: app }
        spec:
          tolerations:
            - key: team
              value: data
              effect: NoSchedule
          containers:
            - { name: app, image: "nginx:1.27" }
    setup: [sleep 1]
    given: [kubectl taint node worker-1 team=<<value>>:<<effect>>]
    steps: [sleep 10, kubectl get pods]
    marks: [^app .*Running]
  conditions:
    - object: pod/app
      cel: "object.spec.tolerations.all(t, t.?key.orValue('team') != 'team' || !has(t.tolerationSeconds))"
      message: expires
  mustKeep: [spec.nodeName]
  limits:
    - object: pod/app
      cel: "object.spec.tolerations.all(t, t.?key.orValue('team') != 'team' || t.?value.orValue('') == '<<value>>')"
      message: other-teams
  right: [{ <<fault>>: <<repair>> }, { "value: data\n      effect: NoSchedule": "value: <<value>>" }]
  wrong:
    - { NoSchedule: PreferNoSchedule }
    - { "value: data\n      effect: NoSchedule": "operator: Exists" }
    - {
        "value: data\n      effect: NoSchedule": "value: <<value>>\n      effect: NoExecute\n      tolerationSeconds: 600",
      }
    - { "- key: team\n      value: data\n      effect: NoSchedule": "- operator: Exists" }
