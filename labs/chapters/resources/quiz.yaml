# cspell:ignore oomkilled
idle-but-full:
  kind: predict-run
  options: [runs, pending, evicts]
  right: pending
  misconceptions: { runs: scheduler-measures-use }
  section: pending-the-requests-do-not-fit
  run:
    cluster: &small
      addOns: [metrics-server]
      nodes:
        - name: worker-1
          cpuMilli: 2000
          memoryBytes: 3250585600
          memoryReservedBytes: 629145600
          kubelet: { evictionHard: { memoryBytes: 524288000 } }
    files:
      first.yaml: |
        apiVersion: v1
        kind: Pod
        metadata: { name: first }
        spec:
          containers:
            - name: app
              image: polinux/stress
              command: [stress]
              args: [--vm, "1", --vm-bytes,
                50M, --vm-hang, "0"]
              resources:
                requests: { memory: 1500Mi }
      second.yaml: |
        apiVersion: v1
        kind: Pod
        metadata: { name: second }
        spec:
          containers:
            - name: app
              image: polinux/stress
              command: [stress]
              args: [--vm, "1", --vm-bytes,
                50M, --vm-hang, "0"]
              resources:
                requests: { memory: 600Mi }
    setup: [kubectl apply -f first.yaml, sleep 45]
    given: [grep requests first.yaml second.yaml, kubectl top pods]
    steps: [kubectl apply -f second.yaml, sleep 10, kubectl get pods]
    marks: [^second .*Pending]
    picture: { view: capacity, apps: [{ name: first, ready: 1 }, { name: second, ready: 1 }], resources: [memory] }

above-the-request:
  kind: predict-run
  options: [runs, killed, moved]
  right: runs
  misconceptions: { killed: request-is-a-ceiling }
  section: oomkilled-a-container-reaches-its-limit
  run:
    cluster: *small
    files:
      app.yaml: |
        apiVersion: v1
        kind: Pod
        metadata: { name: app }
        spec:
          containers:
            - name: app
              image: polinux/stress
              command: [stress]
              args: [--vm, "1", --vm-bytes,
                800M, --vm-hang, "0"]
              resources:
                requests: { memory: 100Mi }
    given: [cat app.yaml]
    steps: [kubectl apply -f app.yaml, sleep 60, kubectl top pods, kubectl get pods]
    marks: [Running +0\b]

above-the-cpu-limit:
  kind: predict-run
  options: [killed, evicted, slowed]
  right: slowed
  misconceptions: { killed: cpu-limit-kills }
  section: throttling
  run:
    cluster: *small
    files:
      busy.yaml: |
        apiVersion: v1
        kind: Pod
        metadata: { name: busy }
        spec:
          containers:
            - name: app
              image: polinux/stress
              command: [stress]
              args: [--cpu, "1"]
              resources:
                limits: { cpu: 200m }
    given: [cat busy.yaml]
    steps: [kubectl apply -f busy.yaml, sleep 60, kubectl top pods, kubectl get pods]
    marks: [200m]

who-goes-first:
  kind: predict-run
  options: [a, b, both]
  right: b
  misconceptions: { a: qos-decides-eviction }
  section: evicted-the-node-runs-short
  run:
    cluster: *small
    files:
      a.yaml: |
        apiVersion: v1
        kind: Pod
        metadata: { name: a }
        spec:
          containers:
            - name: app
              image: polinux/stress
              command: [stress]
              args: [--vm, "1", --vm-bytes,
                100M, --vm-hang, "0"]
      b.yaml: |
        apiVersion: v1
        kind: Pod
        metadata: { name: b }
        spec:
          containers:
            - name: app
              image: polinux/stress
              command: [stress]
              args: [--vm, "1", --vm-bytes,
                2000M, --vm-hang, "0"]
              resources:
                requests: { memory: 500Mi }
    setup: [kubectl apply -f a.yaml, sleep 45]
    given: [kubectl top pod a, cat b.yaml]
    steps:
      - kubectl apply -f b.yaml
      - sleep 30
      - kubectl get pods
      - kubectl describe pod b | grep -m 1 Reason
    marks: ["Reason: +Evicted"]

only-limits:
  kind: predict-run
  options: [guaranteed, burstable, best]
  right: guaranteed
  section: values-that-you-did-not-write
  run:
    cluster:
      nodes:
        - name: worker-1
          cpuMilli: 2000
          memoryBytes: 3250585600
          memoryReservedBytes: 629145600
          kubelet:
            evictionHard: { memoryBytes: 524288000 }
    commands:
      - |-
        kubectl apply -f - <<'EOF'
        apiVersion: v1
        kind: Pod
        metadata: { name: app }
        spec:
          containers:
            - name: app
              image: workbook.example/web-app:1.0
              resources: { limits: { cpu: 200m, memory: 200Mi } }
        EOF
      - kubectl get pod app -o jsonpath='{.status.qosClass}'
    matches: ^Guaranteed$

units:
  source: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/
  options: [mega, mebi, milli]
  right: milli
  section: pending-the-requests-do-not-fit

killed-or-evicted:
  source: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/
  options: [limit, request, threshold]
  right: limit
  section: oomkilled-a-container-reaches-its-limit

after-eviction:
  source: https://kubernetes.io/docs/concepts/scheduling-eviction/node-pressure-eviction/
  options: [restart, replace, move]
  right: replace
  section: evicted-the-node-runs-short

new-limit-range:
  source: https://kubernetes.io/docs/concepts/policy/limit-range/
  options: [applied, evicted, nothing]
  right: nothing
  section: values-that-you-did-not-write
  run:
    files:
      defaults.yaml: |
        apiVersion: v1
        kind: LimitRange
        metadata: { name: defaults }
        spec:
          limits:
            - type: Container
              default: { memory: 128Mi }
    setup: [kubectl run old --image=nginx:1.27, sleep 10]
    given: [kubectl get pods, cat defaults.yaml]
    steps:
      - kubectl apply -f defaults.yaml
      - kubectl run new --image=nginx:1.27
      - sleep 60
      - kubectl get pods -o custom-columns=POD:.metadata.name,PHASE:.status.phase,LIMIT:.spec..limits.memory,QOS:..qosClass
    marks: [^new +Running +128Mi, ^old +Running +<none> +BestEffort]

cpu-request:
  source: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/
  options: [equal, weights, capped]
  right: weights
  section: throttling
  run:
    cluster: *small
    files:
      large.yaml: |
        apiVersion: v1
        kind: Pod
        metadata: { name: large }
        spec:
          containers:
            - name: app
              image: polinux/stress
              command: [stress]
              args: [--cpu, "2"]
              resources:
                requests: { cpu: 300m }
      small.yaml: |
        apiVersion: v1
        kind: Pod
        metadata: { name: small }
        spec:
          containers:
            - name: app
              image: polinux/stress
              command: [stress]
              args: [--cpu, "2"]
              resources:
                requests: { cpu: 100m }
    given: [grep requests large.yaml small.yaml]
    steps: [kubectl apply -f large.yaml -f small.yaml, sleep 60, kubectl top pods]
    marks: ['^large +1[45]\d\dm', '^small +[45]\d\dm']

limit-becomes-request:
  source: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/
  options: [limits, copied, cpu]
  right: copied
  section: values-that-you-did-not-write

heap-fills-the-limit:
  source: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/
  options: [request, heap, limit]
  right: limit
  section: working-set

evicted-below-limit:
  options: [limit, request, class]
  right: request
  section: evicted-the-node-runs-short
  run:
    cluster:
      nodes:
        - name: worker-1
          memoryBytes: 3250585600
          memoryReservedBytes: 629145600
          kubelet: { evictionHard: { memoryBytes: 524288000 } }
    commands:
      - |-
        cat > thumbs.yaml <<'EOF'
        apiVersion: v1
        kind: Pod
        metadata: { name: thumbs }
        spec:
          containers:
            - name: app
              image: polinux/stress
              command: [stress, --vm, "1", --vm-bytes, 900M, --vm-hang, "0"]
              resources: { requests: { memory: 100Mi }, limits: { memory: 1Gi } }
        EOF
      - kubectl apply -f thumbs.yaml; sleep 10
      - sed 's/thumbs/index/; s/900M/1250M/; s/100Mi/1300Mi/; s/1Gi/2Gi/' thumbs.yaml | kubectl apply -f -; sleep 30
      - kubectl get pods -o custom-columns=NAME:.metadata.name,QOS:.status.qosClass,REASON:.status.reason
    matches: index +Burstable +<none>\nthumbs +Burstable +Evicted

measure-the-use:
  kind: command
  vary: { pod: [cache, index], tens: [34, 57] }
  section: pending-the-requests-do-not-fit
  run:
    cluster: *small
    files:
      pod.yaml: |
        apiVersion: v1
        kind: Pod
        metadata: { name: <<pod>> }
        spec:
          containers:
            - name: app
              image: polinux/stress
              command: [stress]
              args: [--vm, "1", --vm-bytes,
                <<tens>>0M, --vm-hang, "0"]
              resources:
                requests: { memory: 800Mi }
    setup: [kubectl apply -f pod.yaml, sleep 45]
    given: [kubectl get pods]
  prints: ['\b<<tens>>\d(\.\d+)? ?Mi|^<<tens>>\d(\.\d+)?$']
  omits: [^worker-1]
  right:
    - kubectl top pod <<pod>>
    - kubectl top pods --containers
    - kubectl exec <<pod>> -- cat /sys/fs/cgroup/memory.current | awk '{print $1 / 1048576 " MiB"}'
  wrong: [kubectl describe pod <<pod>>, kubectl top nodes]

reserved-on-a-node:
  kind: command
  vary: { app: [web, api], request: [300Mi, 450Mi], total: [600Mi, 900Mi] }
  section: pending-the-requests-do-not-fit
  run:
    cluster: *small
    setup:
      - kubectl create deployment <<app>> --image=nginx:1.27 --replicas=0
      - kubectl set resources deployment <<app>> --requests=memory=<<request>>
      - kubectl scale deployment <<app>> --replicas=2
      - sleep 45
    given: [kubectl get pods]
  prints: ['\b<<total>>|^[69]00( MiB?)?$']
  right:
    - kubectl describe node worker-1 | grep -A 5 Allocated
    - kubectl describe nodes
    - kubectl describe node worker-1 | awk '$1 == "memory" {print $2}'
    - kubectl get pods -A --field-selector spec.nodeName=worker-1 -o jsonpath='{.items[*].spec.containers[*].resources.requests.memory}' | tr ' ' '\n' | awk '{sum += $1} END {print sum}'
  wrong: [kubectl top nodes, kubectl get node worker-1 -o yaml]

killed-at-start:
  kind: fix
  vary: { pod: [resize, render], use: [300, 450] }
  section: oomkilled-a-container-reaches-its-limit
  run:
    cluster: *small
    files:
      pod.yaml: |
        apiVersion: v1
        kind: Pod
        metadata: { name: <<pod>> }
        spec:
          containers:
            - name: app
              image: polinux/stress
              command: [stress]
              args: [--vm, "1", --vm-bytes,
                <<use>>M, --vm-hang, "0"]
              resources:
                requests: { memory: 100Mi }
                limits: { memory: 200Mi }
    steps:
      - sleep 20
      - kubectl get pods -o custom-columns=REQUEST:.spec..requests.memory,LIMIT:.spec..limits.memory
      - kubectl get pods
    marks: [Running +0\b]
    givenPicture: { view: limits, app: <<pod>> }
  conditions:
    - object: pod/<<pod>>
      cel: >-
        [object.spec, object.spec.containers[0]].map(level, quantity(level.?resources.?limits.?memory.orValue('0')))
        .exists(limit, limit.isGreaterThan(quantity('<<use>>Mi')) && !limit.isGreaterThan(quantity('1Gi')))
  mustKeep: [spec.containers.*.image, spec.containers.*.command]
  right:
    - { 200Mi: 600Mi }
    - { 100Mi: 1Gi, 200Mi: 1Gi }
    - { "        limits: { memory: 200Mi }": "  resources: { limits: { memory: 1Gi } }" }
  wrong:
    - { 200Mi: <<use>>Mi }
    - { "limits: { memory: 200Mi }": "" }
    - { "<<use>>M,": "50M," }
    - { 200Mi: 1100M }

pending-on-an-empty-node:
  kind: fix
  vary: { pod: [web, docs], limit: [4Gi, 3Gi] }
  section: values-that-you-did-not-write
  run:
    cluster: *small
    files:
      pod.yaml: |
        apiVersion: v1
        kind: Pod
        metadata: { name: <<pod>> }
        spec:
          containers:
            - name: app
              image: nginx:1.27
              resources:
                requests: { cpu: 100m }
                limits: { memory: <<limit>> }
    steps: [sleep 10, kubectl get pods]
    marks: [^<<pod>> +1/1 +Running]
  conditions:
    - object: pod/<<pod>>
      cel: >-
        [object.spec, object.spec.containers[0]].exists(level, !quantity(level.?resources.?requests.?memory.orValue('0')).isLessThan(quantity('200Mi')))
      message: too-little
  limits:
    - object: pod/<<pod>>
      cel: >-
        quantity(object.spec.containers[0].?resources.?limits.?memory.orValue(object.spec.?resources.?limits.?memory.orValue('0'))).compareTo(quantity('<<limit>>')) == 0
      message: limit
  right:
    - { 100m: "100m, memory: 200Mi" }
    - { "cpu: 100m": "memory: 1Gi" }
    - { "      resources:": "  resources:", 100m: "100m, memory: 200Mi" }
  wrong:
    - { 100m: 10m }
    - { 100m: "100m, memory: 200m" }
    - { "memory: <<limit>>": "memory: 1Gi" }
    - { 100m: "100m, memory: 200M" }
    - { 100m: "100m, memory: 2Gi" }
