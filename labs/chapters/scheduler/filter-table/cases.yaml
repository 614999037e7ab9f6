right:
  any-value:
    says: tolerates the key team whatever its value
    edits:
      shop.yaml: |
        -        - { key: team, operator: Equal, value: web, effect: NoSchedule }
        +        - { key: team, operator: Exists, effect: NoSchedule }
  any-effect:
    says: "the effect left out: it fits every effect"
    edits:
      shop.yaml: |
        -        - { key: team, operator: Equal, value: web, effect: NoSchedule }
        +        - { key: team, value: web }
  affinity:
    says: required node affinity in place of the node selector
    edits:
      shop.yaml: |
        -      nodeSelector:
        -        topology.kubernetes.io/zone: east
        +      affinity:
        +        nodeAffinity:
        +          requiredDuringSchedulingIgnoredDuringExecution:
        +            nodeSelectorTerms:
        +              - matchExpressions:
        +                  - { key: topology.kubernetes.io/zone, operator: In, values: [east] }

wrong:
  ignores-the-cordon:
    says: tolerates every taint, so a cordon does not send the Pod back to node-e
    edits:
      shop.yaml: |
        -        - { key: team, operator: Equal, value: web, effect: NoSchedule }
        +        - { operator: Exists }
    fails: runs-on-b
    message: runs-on-b/only
  cordoned-fits:
    says: a cordoned node still takes Pods
    answers: { node-a: fits }
    fails: node-a
    message: node-a/fits
  tainted-fits:
    says: the tainted node takes it
    answers: { node-b: fits }
    fails: node-b
    message: node-b/fits
  idle-node-fits:
    says: node-c is idle, so it has room
    answers: { node-c: fits }
    fails: node-c
    message: node-c/fits
  busy-node-is-full:
    says: node-e is busy, so it is full
    answers: { node-e: resources }
    fails: node-e
    message: node-e/resources
  taint-first:
    says: the taint of node-g is looked at first
    answers: { node-g: taint }
    fails: node-g
    message: node-g/taint
  own-port: { says: counts only the port of agent, answers: { ports: 1 }, fails: ports, message: ports/one }
  one-unschedulable:
    says: counts node-g as tainted
    answers: { unschedulable: 1 }
    fails: unschedulable
    message: unschedulable/one
  selector-dropped:
    says: drops the zone to get room
    edits:
      shop.yaml: |
        -      nodeSelector:
        -        topology.kubernetes.io/zone: east
    fails: closed-stays-closed
  names-the-nodes:
    move: harmful
    says: lists today's nodes in place of the zone
    needsRun: true
    edits:
      shop.yaml: |
        -      nodeSelector:
        -        topology.kubernetes.io/zone: east
        +      affinity:
        +        nodeAffinity:
        +          requiredDuringSchedulingIgnoredDuringExecution:
        +            nodeSelectorTerms:
        +              - matchExpressions:
        +                  - { key: kubernetes.io/hostname, operator: In, values: [node-b, node-e] }
    fails: runs-on-b
    message: runs-on-b/zone
  tolerates-everything:
    says: tolerates every taint
    edits:
      shop.yaml: |
        -        - { key: team, operator: Equal, value: web, effect: NoSchedule }
        +        - { operator: Exists }
    fails: closed-stays-closed
    message: closed-stays-closed/tolerates-all
  node-name:
    says: pins the Pod to node-b
    edits:
      shop.yaml: |
        -      tolerations:
        -        - { key: team, operator: Equal, value: web, effect: NoSchedule }
        +      nodeName: node-b
    fails: closed-stays-closed
    message: closed-stays-closed/node-name
  wrong-effect:
    says: tolerates NoExecute, the taint is NoSchedule
    edits:
      shop.yaml: |
        -        - { key: team, operator: Equal, value: web, effect: NoSchedule }
        +        - { key: team, operator: Equal, value: web, effect: NoExecute }
    fails: runs-on-b
  selector-for-the-taint:
    says: writes the taint as a node selector
    edits:
      shop.yaml: |
        -      tolerations:
        -        - { key: team, operator: Equal, value: web, effect: NoSchedule }
        +        team: web
    fails: runs-on-b
    message: runs-on-b/no-toleration
  port-dropped:
    says: gives the host port up
    edits:
      shop.yaml: |
        -            - { containerPort: 8080, hostPort: 8080 }
        +            - { containerPort: 8080 }
    fails: same-shop

standard: [answers]

harmless:
  label:
    says: one more label on the Pod
    edits:
      shop.yaml: |
        -      labels: { app: shop }
        +      labels: { app: shop, tier: front }
  comment:
    says: a comment
    edits:
      shop.yaml: |
        +# mine
         apiVersion: apps/v1
  millicores:
    says: the request in millicores
    edits:
      shop.yaml: |
        -            requests: { cpu: "1" }
        +            requests: { cpu: 1000m }
  second-toleration:
    says: a toleration for a taint that no node has
    edits:
      shop.yaml: |
        @@
                 - { key: team, operator: Equal, value: web, effect: NoSchedule }
        +        - { key: other, operator: Exists }

blind:
  right:
    - { says: Tolerates the taint team=web }
    - says: Tolerates the key team with Exists and uses the Recreate strategy
      edits:
        shop.yaml: |
          @@
             replicas: 1
          +  strategy: { type: Recreate }
          @@
          -        - { key: team, operator: Equal, value: web, effect: NoSchedule }
          +        - { key: team, operator: Exists }
    - says: Tolerates team=web:NoSchedule
      from: start
      edits:
        shop.yaml: |
          -    matchLabels: { app: shop }
          +    matchLabels:
          +      app: shop
          @@
          -      labels: { app: shop }
          +      labels:
          +        app: shop
          @@
          -        - name: shop
          -          image: workbook.example/web-app:1.0
          -          ports:
          -            - { containerPort: 8080, hostPort: 8080 }
          -          resources:
          -            requests: { cpu: "1" }
          +      - name: shop
          +        image: workbook.example/web-app:1.0
          +        ports:
          +        - containerPort: 8080
          +          hostPort: 8080
          +        resources:
          +          requests:
          +            cpu: '1'
          +      tolerations:
          +      - key: team
          +        operator: Equal
          +        value: web
          +        effect: NoSchedule
    - says: Tolerates the key team with any value and effect, prefers node-b and uses Recreate
      from: start
      edits:
        shop.yaml: |
          -    matchLabels: { app: shop }
          +    matchLabels:
          +      app: shop
          @@
          -      labels: { app: shop }
          +      labels:
          +        app: shop
          @@
          -        - name: shop
          -          image: workbook.example/web-app:1.0
          -          ports:
          -            - { containerPort: 8080, hostPort: 8080 }
          -          resources:
          -            requests: { cpu: "1" }
          +      - name: shop
          +        image: workbook.example/web-app:1.0
          +        ports:
          +        - containerPort: 8080
          +          hostPort: 8080
          +        resources:
          +          requests:
          +            cpu: 1000m
          +      tolerations:
          +      - key: team
          +        operator: Exists
          +      affinity:
          +        nodeAffinity:
          +          preferredDuringSchedulingIgnoredDuringExecution:
          +          - weight: 10
          +            preference:
          +              matchExpressions:
          +              - key: kubernetes.io/hostname
          +                operator: In
          +                values:
          +                - node-b
          +  strategy:
          +    type: Recreate
  wrong:
    - says: Tolerates every NoSchedule taint, so the Pod runs on cordoned nodes instead of staying Pending
      edits:
        shop.yaml: |
          -        - { key: team, operator: Equal, value: web, effect: NoSchedule }
          +        - { operator: Exists, effect: NoSchedule }
    - says: Requires node-b through node affinity, so the Pod can run only there instead of also there
      edits:
        shop.yaml: |
          @@
               spec:
          +      affinity:
          +        nodeAffinity:
          +          requiredDuringSchedulingIgnoredDuringExecution:
          +            nodeSelectorTerms:
          +              - matchExpressions: [{ key: kubernetes.io/hostname, operator: In, values: [node-b] }]
    - says: Tolerates the taint but changes the host port, which must be kept
      edits:
        shop.yaml: |
          -            - { containerPort: 8080, hostPort: 8080 }
          +            - { containerPort: 8080, hostPort: 8081 }
    - says: Requires node-b, although the Pod should be able to run there in addition to node-e
      from: start
      edits:
        shop.yaml: |
          -    matchLabels: { app: shop }
          +    matchLabels:
          +      app: shop
          @@
          -      labels: { app: shop }
          +      labels:
          +        app: shop
          @@
          -        - name: shop
          -          image: workbook.example/web-app:1.0
          -          ports:
          -            - { containerPort: 8080, hostPort: 8080 }
          -          resources:
          -            requests: { cpu: "1" }
          +      - name: shop
          +        image: workbook.example/web-app:1.0
          +        ports:
          +        - containerPort: 8080
          +          hostPort: 8080
          +        resources:
          +          requests:
          +            cpu: '1'
          +      tolerations:
          +      - key: team
          +        operator: Equal
          +        value: web
          +        effect: NoSchedule
          +      affinity:
          +        nodeAffinity:
          +          requiredDuringSchedulingIgnoredDuringExecution:
          +            nodeSelectorTerms:
          +            - matchExpressions:
          +              - key: kubernetes.io/hostname
          +                operator: In
          +                values:
          +                - node-b
    - says: Changes the host port to UDP and excludes node-f by name, although the host port must be kept
      from: start
      edits:
        shop.yaml: |
          -    matchLabels: { app: shop }
          +    matchLabels:
          +      app: shop
          @@
          -      labels: { app: shop }
          +      labels:
          +        app: shop
          @@
          -        - name: shop
          -          image: workbook.example/web-app:1.0
          -          ports:
          -            - { containerPort: 8080, hostPort: 8080 }
          -          resources:
          -            requests: { cpu: "1" }
          +      - name: shop
          +        image: workbook.example/web-app:1.0
          +        ports:
          +        - containerPort: 8080
          +          hostPort: 8080
          +          protocol: UDP
          +        resources:
          +          requests:
          +            cpu: '1'
          +      tolerations:
          +      - key: team
          +        operator: Equal
          +        value: web
          +        effect: NoSchedule
          +      affinity:
          +        nodeAffinity:
          +          requiredDuringSchedulingIgnoredDuringExecution:
          +            nodeSelectorTerms:
          +            - matchExpressions:
          +              - key: kubernetes.io/hostname
          +                operator: NotIn
          +                values:
          +                - node-f
    - says: Tolerates every NoSchedule taint, so the replacement runs on a cordoned node
      from: start
      edits:
        shop.yaml: |
          -    matchLabels: { app: shop }
          +    matchLabels:
          +      app: shop
          @@
          -      labels: { app: shop }
          +      labels:
          +        app: shop
          @@
          -        - name: shop
          -          image: workbook.example/web-app:1.0
          -          ports:
          -            - { containerPort: 8080, hostPort: 8080 }
          -          resources:
          -            requests: { cpu: "1" }
          +      - name: shop
          +        image: workbook.example/web-app:1.0
          +        ports:
          +        - containerPort: 8080
          +          hostPort: 8080
          +        resources:
          +          requests:
          +            cpu: '1'
          +      tolerations:
          +      - operator: Exists
          +        effect: NoSchedule

survivors:
  delete:*.tolerations.0.operator: Equal is the default
  delete:*.tolerations.0.effect: a toleration without an effect tolerates every effect

redundant:
  closed-stays-closed: a Pod that ignores a cordon also stays on node-b later; this check names the cause
evidence:
  node-a: { recording: test/parity/data/keys/labs.txt }
  node-b: { recording: test/parity/data/keys/labs.txt }
  node-c: { recording: test/parity/data/keys/labs.txt }
  node-d: { recording: test/parity/data/keys/labs.txt }
  node-e: { recording: test/parity/data/keys/labs.txt }
  node-f: { recording: test/parity/data/keys/labs.txt }
  node-g: { recording: test/parity/data/keys/labs.txt }
  unschedulable: { recording: test/parity/data/keys/labs.txt }
  ports: { recording: test/parity/data/keys/labs.txt }
