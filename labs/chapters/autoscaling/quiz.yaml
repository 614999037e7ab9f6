how-many:
  kind: number
  claims: [002-37]
  experiment: autoscaling-sized
  facts: { uses: 70 }
  unit: count
  right: 5
  misconceptions: [[4, rounds-down]]
  variants:
    - { facts: { uses: 90 }, unit: count, right: 6, misconceptions: [[5, rounds-down]] }
    - { facts: { uses: 60 }, unit: count, right: 4, misconceptions: [[3, rounds-down]] }
  section: the-calculation
  run:
    cluster: &metrics { workers: 1, addOns: [metrics-server] }
    setup:
      - kubectl create deployment web --image=vish/stress --replicas=0 -- /stress -cpus 0.0<<uses>>
      - kubectl set resources deployment web --requests=cpu=100m
      - kubectl scale deployment web --replicas=3
      - sleep 45
    given: [kubectl top pods]
    steps:
      [kubectl autoscale deployment web --cpu=50% --max=10, sleep 20, kubectl describe hpa web | grep -e % -e desired$]
    marks: ['3 current / (\d+) desired']

load-gone:
  kind: predict-run
  claims: [000-05]
  experiment: autoscaling-shrinks
  options: [at-once, later, gradually]
  right: later
  misconceptions: { at-once: shrinks-at-once, gradually: every-change-counts }
  section: scale-down

no-requests:
  kind: predict-run
  claims: [002-37]
  experiment: autoscaling-without-requests
  options: [stays, grows, shrinks]
  right: stays
  misconceptions: { grows: use-alone-counts, shrinks: share-of-limits }
  section: the-calculation

who-measures:
  kind: predict-output
  claims: [004-09]
  experiment: autoscaling-without-metrics-server
  options: [known, zero, unknown]
  right: unknown
  misconceptions: { known: kubelets-tell-the-hpa, zero: kubelets-tell-the-hpa }
  section: let-it-grow

daemon-set:
  claims: [002-37, 002-38]
  experiment: autoscaling-daemon-set
  options: [scaled, refused, busy-nodes]
  right: refused
  misconceptions: { scaled: scales-anything, busy-nodes: scales-anything }

full-node:
  kind: predict-run
  claims: [002-46, 001-15]
  experiment: autoscaling-full-node
  options: [wait, run, squeezed]
  right: wait
  misconceptions: { run: always-enough, squeezed: every-scaler-changes-all }
  section: more-nodes-the-cluster-autoscaler
  run:
    cluster: *metrics
    setup:
      - kubectl create deployment web --image=vish/stress --replicas=0 -- /stress -cpus 1
      - kubectl set resources deployment web --requests=cpu=1
      - kubectl scale deployment web --replicas=3
      - sleep 45
    steps: [kubectl autoscale deployment web --cpu=50% --max=6, sleep 60, kubectl get pods --sort-by=.status.phase]
    marks: [Pending, Pending]
    picture: { view: capacity, apps: [{ name: web, ready: 6 }], resources: [cpu] }

hot-nodes:
  kind: predict-run
  claims: [002-41]
  experiment: autoscaling-busy-nodes
  options: [one-more, moved, same]
  right: same
  misconceptions: { one-more: nodes-follow-use, moved: any-pod-can-move }
  section: more-nodes-the-cluster-autoscaler
  run:
    cluster:
      nodes: [{ name: worker-1, cpuMilli: 2000 }, { name: worker-2, cpuMilli: 2000 }]
      addOns: [metrics-server, cluster-autoscaler]
      nodeGroups: [{ name: pool, min: 0, max: 3 }]
    setup:
      - kubectl create deployment web --image=vish/stress --replicas=0 -- /stress -cpus 1.9
      - kubectl set resources deployment web --requests=cpu=1200m
      - kubectl scale deployment web --replicas=2
      - sleep 45
    given: [kubectl top nodes]
    steps: [sleep 300, kubectl get pods, "kubectl get machinesets # the group that could add nodes"]
    marks: [^pool +\S+ +0 +0\b]

too-large:
  claims: [002-42]
  experiment: autoscaling-too-large
  options: [machine, waits, larger]
  right: waits
  misconceptions: { machine: any-machine-will-come, larger: any-machine-will-come }
  section: more-nodes-the-cluster-autoscaler

queue:
  kind: number
  claims: [002-44]
  experiment: autoscaling-average-value
  unit: count
  right: 4
  misconceptions: [[1, cpu-shows-all-work], [40, value-is-per-pod]]
  section: scale-on-other-metrics
  run:
    cluster: { workers: 1, addOns: [metrics-adapter] }
    files:
      hpa.yaml: |
        apiVersion: autoscaling/v2
        kind: HorizontalPodAutoscaler
        metadata: { name: worker }
        spec:
          scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: worker }
          maxReplicas: 50
          metrics:
            - type: External
              external:
                metric: { name: messages }
                target:
                  type: AverageValue
                  averageValue: "10"
    setup:
      - kubectl create configmap external-metrics --from-literal=messages=40
      - kubectl create deployment worker --image=workbook.example/web-app:1.0
      - sleep 5
    given: [tail -5 hpa.yaml]
    steps: [kubectl apply -f hpa.yaml, sleep 90, kubectl get hpa, kubectl get deployment worker]
    marks: [^worker +(\d+)/]

advice:
  kind: predict-run
  claims: [002-39, 002-40]
  experiment: autoscaling-vpa-off
  options: [nothing, requests, replicas]
  right: nothing
  misconceptions: { requests: scalers-help-each-other, replicas: every-scaler-changes-all }
  section: right-size-pods-the-vpa
  run:
    cluster: { workers: 1, addOns: [metrics-server, vertical-pod-autoscaler] }
    setup:
      - kubectl create deployment web --image=vish/stress --replicas=0 -- /stress -cpus 0.2
      - kubectl set resources deployment web --requests=cpu=400m
      - kubectl scale deployment web --replicas=2
      - apply:
          apiVersion: autoscaling.k8s.io/v1
          kind: VerticalPodAutoscaler
          metadata: { name: web }
          spec:
            targetRef: { apiVersion: apps/v1, kind: Deployment, name: web }
            updatePolicy: { updateMode: "Off" }
      - sleep 130
    given: [kubectl get vpa, kubectl get pods]
    steps:
      - kubectl rollout restart deployment web
      - sleep 45
      - kubectl get pods
      - "kubectl describe pods | grep cpu: | uniq -c"
    marks: ["^ *2 +cpu: +400m"]

fresh-cluster:
  kind: predict-output
  claims: [002-39]
  experiment: autoscaling-without-vpa
  options: [none, system, no-such-type]
  right: no-such-type
  misconceptions: { none: vpa-is-built-in, system: vpa-is-built-in }
  section: right-size-pods-the-vpa

which-number:
  kind: match
  claims: [002-45]
  source: https://kubernetes.io/docs/concepts/workloads/autoscaling/
  left: [hpa, vpa, cluster]
  options: [nodes, replicas, requests]
  pairs: { hpa: replicas, vpa: requests, cluster: nodes }
  misconception: every-scaler-changes-all
  section: summary

abbreviation:
  claims: [002-43]
  asks: recall
  source: https://kubernetes.io/docs/concepts/cluster-administration/node-autoscaling/
  options: [custom, cluster, container]
  right: cluster
  misconceptions: { custom: ca-is-custom-metrics, container: every-scaler-changes-all }
  section: scale-on-other-metrics

who-wakes-it:
  claims: [002-44]
  source: https://keda.sh/docs/concepts/scaling-deployments/
  options: [keda, hpa, service]
  right: keda
  misconceptions: { hpa: cpu-wakes-from-zero, service: cpu-wakes-from-zero }
  section: scale-on-other-metrics

at-the-ceiling:
  source: https://kubernetes.io/docs/concepts/workloads/autoscaling/horizontal-pod-autoscale/
  options: [target, replicas, nodes]
  right: replicas
  section: more-replicas-the-hpa
  run:
    cluster: *metrics
    setup:
      - kubectl create deployment api --image=vish/stress --replicas=0 -- /stress -cpus 0.15
      - kubectl set resources deployment api --requests=cpu=100m
      - kubectl scale deployment api --replicas=4
      - kubectl autoscale deployment api --cpu=60% --min=2 --max=4
      - sleep 120
    steps:
      - kubectl describe hpa api | grep ScalingLimited
      - kubectl patch hpa api -p '{"spec":{"maxReplicas":10}}'
      - sleep 60
      - kubectl get deployment api
    marks: [10/10]

tiny-request:
  source: https://kubernetes.io/docs/concepts/workloads/autoscaling/horizontal-pod-autoscale/
  options: [missing, window, small]
  right: small
  section: the-calculation
  run:
    cluster: *metrics
    setup:
      - kubectl create deployment docs --image=vish/stress --replicas=0 -- /stress -cpus 0.005
      - kubectl set resources deployment docs --requests=cpu=5m
      - kubectl scale deployment docs --replicas=1
      - kubectl autoscale deployment docs --cpu=50% --max=3
      - sleep 120
    steps:
      - kubectl describe deployment docs | grep -A1 Requests
      - kubectl set resources deployment docs --requests=cpu=100m
      - sleep 400
      - kubectl get hpa
    marks: ["cpu: +5m"]

helper-without-request:
  options: [limit, request, metrics]
  right: request
  section: autoscaling#the-calculation
  run:
    cluster: { workers: 1, addOns: [metrics-server] }
    commands:
      - |-
        cat > app.yaml <<'EOF'
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: as-shown }
        spec:
          selector: { matchLabels: { app: as-shown } }
          template:
            metadata: { labels: { app: as-shown } }
            spec:
              containers:
                - { name: app, image: "nginx:1.27", resources: { requests: { cpu: 200m } } }
                - { name: proxy, image: "hashicorp/http-echo:1.0", args: [-text=hi], resources: { requests: { memory: 64Mi } } }
        EOF
      - kubectl apply -f app.yaml
      - "sed 's/as-shown/corrected/; s/memory: 64Mi/cpu: 50m/' app.yaml | kubectl apply -f -"
      - for name in as-shown corrected; do kubectl autoscale deployment $name --max=3 --cpu=60%; done; sleep 60
      - kubectl get hpa
    matches: as-shown .*<unknown>/60%.*\ncorrected .* \d+%/60%

follow-the-load:
  kind: command
  section: more-replicas-the-hpa
  vary: { target: [60, 70], max: [5, 4] }
  run:
    cluster: *metrics
    setup:
      - kubectl create deployment web --image=vish/stress --replicas=0 -- /stress -cpus 0.15
      - kubectl set resources deployment web --requests=cpu=100m
      - kubectl scale deployment web --replicas=1
      - sleep 45
    given: [kubectl top pods]
    steps: [sleep 35, kubectl get hpa]
    marks: ["/<<target>>%.* 1 +<<max>> "]
    picture: { view: autoscaler, app: web, min: 1, max: <<max>>, utilization: <<target>> }
  mayChange: [Deployment default/web spec.replicas]
  conditions:
    - objects: horizontalpodautoscalers
      cel: >-
        size(objects) == 1 && objects.all(hpa, hpa.spec.scaleTargetRef.name == 'web' &&
        hpa.spec.minReplicas == 1 && hpa.spec.maxReplicas == <<max>> && hpa.spec.metrics.all(metric,
        metric.resource.name == 'cpu' && metric.resource.target.?averageUtilization.orValue(0) == <<target>>))
    - { objects: horizontalpodautoscalers, cel: "objects[0].spec.scaleTargetRef.kind == 'Deployment'" }
  right:
    - kubectl autoscale deployment web --cpu=<<target>>% --max=<<max>>
    - kubectl autoscale deploy/web --min 1 --max <<max>> --cpu-percent <<target>>
  wrong:
    - kubectl scale deployment web --replicas=<<max>>
    - kubectl autoscale deployment web --max=<<max>>
    - kubectl autoscale deploy web --cpu=<<target>>% --max=<<max>> --dry-run=client -o yaml | sed s/Deployment/StatefulSet/ | kubectl apply -f -

why-no-node:
  kind: command
  section: more-nodes-the-cluster-autoscaler
  vary: { pod: [render, import] }
  run:
    cluster: { workers: 1, addOns: [cluster-autoscaler], nodeGroups: [{ name: pool, min: 0, max: 3 }] }
    setup:
      - apply:
          apiVersion: v1
          kind: Pod
          metadata: { name: <<pod>> }
          spec: { containers: [{ name: app, image: "nginx:1.27", resources: { requests: { cpu: "6" } } }] }
      - sleep 60
    given: [kubectl get pods]
  prints: [trigger scale-up]
  right: [kubectl events --for pod/<<pod>>, kubectl describe pod <<pod>>]
  wrong: [kubectl logs <<pod>>, kubectl get pod <<pod>> -o yaml]

unknown-utilization:
  kind: fix
  section: the-calculation
  vary: { helper: [cache, sessions] }
  run:
    cluster: *metrics
    files:
      web.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: web }
        spec:
          selector: { matchLabels: { app: web } }
          template:
            metadata: { labels: { app: web } }
            spec:
              containers:
                - name: app
                  image: nginx:1.27
                  resources:
                    requests: { cpu: 200m }
                - name: <<helper>>
                  image: redis:7.2
                  resources:
                    requests: { memory: 64Mi }
    steps: [kubectl autoscale deployment web --cpu=60% --max=3, sleep 65, kubectl get hpa]
    marks: ['\d%/60%']
  mustKeep:
    - spec.template.spec.containers.*.image
    - spec.template.spec.containers.0.resources.requests.cpu
    - spec.template.spec.containers.1.resources.requests.memory
  conditions:
    - command: kubectl get pods -o jsonpath='{.items[*].spec.containers[*].resources.requests.cpu}'
      cel: stdout.split(' ').all(request, request != '0')
      message: zero
  right:
    - { 64Mi: "64Mi, cpu: 50m" }
    - { "memory:": "cpu: 0.1, memory:" }
    - { "containers:": "resources: { requests: { cpu: 300m } }\n      containers:" }
  wrong: [{ 200m: "200m, memory: 64Mi" }, { "memory: 64Mi": "cpu: 50m" }, { 64Mi: "64Mi, cpu: 0" }]
