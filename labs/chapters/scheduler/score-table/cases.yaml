right:
  memory-in-bytes:
    says: the same request in bytes
    edits:
      web.yaml: |
        -            requests: { cpu: "1", memory: 2Gi }
        +            requests: { cpu: "1", memory: 2147483648 }
  weight-one:
    says: "weight 1: with a single preference the weight does not matter"
    edits:
      web.yaml: |
        -            - weight: 100
        +            - weight: 1
  weight-fifty:
    says: a weight in the middle of the range
    edits:
      web.yaml: |
        -            - weight: 100
        +            - weight: 50
  any-effect:
    says: tolerates spot whatever the effect
    edits:
      web.yaml: |
        -        - { key: spot, operator: Exists, effect: PreferNoSchedule }
        +        - { key: spot, operator: Exists }
  off-by-one: { says: scores rounded the other way, answers: { fit-a: 57, fit-b: 25, fit-c: 75 } }

wrong:
  without-the-pod:
    says: forgets the Pod's own request
    answers: { fit-a: 81 }
    fails: fit-a
    message: fit-a/before
  empty-is-100:
    says: an empty node scores 100
    answers: { fit-c: 100 }
    fails: fit-c
    message: fit-c/before
  cpu-only: { says: counts CPU only, answers: { fit-b: 50 }, fails: fit-b, message: fit-b/before }
  unweighted:
    says: forgets the weight of TaintToleration
    answers: { taint-a: 100 }
    fails: taint-a
    message: taint-a/unweighted
  taint-ignored:
    says: ignores a PreferNoSchedule taint
    answers: { taint-c: 300 }
    fails: taint-c
    message: taint-c/refused
  all-scored: { says: scores node-d too, answers: { scored: 4 }, fails: scored, message: scored/every-node }
  emptiest:
    says: the emptiest node wins
    answers: { winner: node-c }
    fails: winner
    message: winner/node-c
  unreachable:
    says: node-d is empty and wins
    answers: { winner: node-d }
    fails: winner
    message: winner/node-d
  selector:
    move: harmful
    says: a node selector in place of a preference
    from: start
    edits:
      web.yaml: |
        @@
             spec:
        +      tolerations:
        +        - { key: spot, operator: Exists, effect: PreferNoSchedule }
        +      nodeSelector: { disk: ssd }
    fails: not-chained
    message: not-chained/required
  node-name:
    says: nodeName
    from: start
    edits:
      web.yaml: |
        @@
             spec:
        +      nodeName: node-c
    fails: not-chained
    message: not-chained/node-name
  no-toleration:
    says: "a preference alone: 200 against the taint's 300"
    edits:
      web.yaml: |
        -      tolerations:
        -        - { key: spot, operator: Exists, effect: PreferNoSchedule }
    fails: prefers-c
    message: prefers-c/no-toleration
  toleration-only:
    says: the toleration alone
    from: start
    edits:
      web.yaml: |
        @@
             spec:
        +      tolerations:
        +        - { key: spot, operator: Exists, effect: PreferNoSchedule }
    fails: prefers-c
    message: prefers-c/no-preference
  typo:
    needsRun: true
    says: prefers a label that no node has
    edits:
      web.yaml: |
        -                  - { key: disk, operator: In, values: [ssd] }
        +                  - { key: disk, operator: In, values: [sdd] }
    fails: prefers-c
  cheaper:
    says: asks for less CPU
    edits:
      web.yaml: |
        -            requests: { cpu: "1", memory: 2Gi }
        +            requests: { cpu: 100m, memory: 2Gi }
    fails: same-web

standard: [answers]

harmless:
  label:
    says: one more label on the Pod
    edits:
      web.yaml: |
        -      labels: { app: web }
        +      labels: { app: web, tier: front }
  comment:
    says: a comment
    edits:
      web.yaml: |
        +# mine
         apiVersion: apps/v1
  memory-in-mi:
    says: a preference for something that no node has
    edits:
      web.yaml: |
        @@
                   preferredDuringSchedulingIgnoredDuringExecution:
        +            - weight: 1
        +              preference:
        +                matchExpressions:
        +                  - { key: colour, operator: In, values: [blue] }

blind:
  right:
    - says: Prefers disk=ssd and tolerates the spot taint
      edits:
        web.yaml: |
          -                matchExpressions:
          -                  - { key: disk, operator: In, values: [ssd] }
          +                matchExpressions: [{ key: disk, operator: In, values: [ssd] }]
    - says: Prefers disk=ssd with weight 1 and tolerates every PreferNoSchedule taint
      edits:
        web.yaml: |
          -        - { key: spot, operator: Exists, effect: PreferNoSchedule }
          +        - { operator: Exists, effect: PreferNoSchedule }
          @@
          -            - weight: 100
          +            - weight: 1
                         preference:
          -                matchExpressions:
          -                  - { key: disk, operator: In, values: [ssd] }
          +                matchExpressions: [{ key: disk, operator: In, values: [ssd] }]
    - says: Tolerates every PreferNoSchedule taint and prefers disk=ssd with a weight of 1
      from: start
      edits:
        web.yaml: |
          -    matchLabels: { app: web }
          +    matchLabels:
          +      app: web
          @@
          -      labels: { app: web }
          +      labels:
          +        app: web
          @@
          -        - name: web
          -          image: workbook.example/web-app:1.0
          -          resources:
          -            requests: { cpu: "1", memory: 2Gi }
          +      - name: web
          +        image: workbook.example/web-app:1.0
          +        resources:
          +          requests:
          +            cpu: '1'
          +            memory: 2Gi
          +      tolerations:
          +      - operator: Exists
          +        effect: PreferNoSchedule
          +      affinity:
          +        nodeAffinity:
          +          preferredDuringSchedulingIgnoredDuringExecution:
          +          - weight: 1
          +            preference:
          +              matchExpressions:
          +              - key: disk
          +                operator: In
          +                values:
          +                - ssd
          +  strategy:
          +    type: Recreate
  wrong:
    - says: Only tolerates the spot taint, so the Pod leaves the SSD node when other nodes are emptier
      from: start
      edits:
        web.yaml: |
          @@
               spec:
          +      tolerations:
          +        - { key: spot, operator: Exists, effect: PreferNoSchedule }
    - says: Prefers node-c by name instead of the node labeled disk=ssd
      edits:
        web.yaml: |
          -                matchExpressions:
          -                  - { key: disk, operator: In, values: [ssd] }
          +                matchExpressions: [{ key: kubernetes.io/hostname, operator: In, values: [node-c] }]
    - says: Tolerates every taint, so the Pod stays on the SSD node when it is cordoned
      edits:
        web.yaml: |
          -        - { key: spot, operator: Exists, effect: PreferNoSchedule }
          +        - { operator: Exists }
          @@
          -                matchExpressions:
          -                  - { key: disk, operator: In, values: [ssd] }
          +                matchExpressions: [{ key: disk, operator: In, values: [ssd] }]
    - says: Prefers any node with a disk label, whatever its value, instead of disk=ssd
      from: start
      edits:
        web.yaml: |
          -    matchLabels: { app: web }
          +    matchLabels:
          +      app: web
          @@
          -      labels: { app: web }
          +      labels:
          +        app: web
          @@
          -        - name: web
          -          image: workbook.example/web-app:1.0
          -          resources:
          -            requests: { cpu: "1", memory: 2Gi }
          +      - name: web
          +        image: workbook.example/web-app:1.0
          +        resources:
          +          requests:
          +            cpu: '1'
          +            memory: 2Gi
          +      tolerations:
          +      - key: spot
          +        operator: Exists
          +        effect: PreferNoSchedule
          +      affinity:
          +        nodeAffinity:
          +          preferredDuringSchedulingIgnoredDuringExecution:
          +          - weight: 100
          +            preference:
          +              matchExpressions:
          +              - key: disk
          +                operator: Exists
    - says: Also prefers node-c by name with the same weight, so the Pod does not follow the label
      from: start
      edits:
        web.yaml: |
          -    matchLabels: { app: web }
          +    matchLabels:
          +      app: web
          @@
          -      labels: { app: web }
          +      labels:
          +        app: web
          @@
          -        - name: web
          -          image: workbook.example/web-app:1.0
          -          resources:
          -            requests: { cpu: "1", memory: 2Gi }
          +      - name: web
          +        image: workbook.example/web-app:1.0
          +        resources:
          +          requests:
          +            cpu: '1'
          +            memory: 2Gi
          +      tolerations:
          +      - key: spot
          +        operator: Exists
          +        effect: PreferNoSchedule
          +      affinity:
          +        nodeAffinity:
          +          preferredDuringSchedulingIgnoredDuringExecution:
          +          - weight: 100
          +            preference:
          +              matchExpressions:
          +              - key: disk
          +                operator: In
          +                values:
          +                - ssd
          +          - weight: 100
          +            preference:
          +              matchExpressions:
          +              - key: kubernetes.io/hostname
          +                operator: In
          +                values:
          +                - node-c
    - says: Prefers disk=ssd without tolerating the spot taint, so the Pod goes elsewhere
      from: start
      edits:
        web.yaml: |
          -    matchLabels: { app: web }
          +    matchLabels:
          +      app: web
          @@
          -      labels: { app: web }
          +      labels:
          +        app: web
          @@
          -        - name: web
          -          image: workbook.example/web-app:1.0
          -          resources:
          -            requests: { cpu: "1", memory: 2Gi }
          +      - name: web
          +        image: workbook.example/web-app:1.0
          +        resources:
          +          requests:
          +            cpu: '1'
          +            memory: 2Gi
          +      affinity:
          +        nodeAffinity:
          +          preferredDuringSchedulingIgnoredDuringExecution:
          +          - weight: 100
          +            preference:
          +              matchExpressions:
          +              - key: disk
          +                operator: In
          +                values:
          +                - ssd
    - says: Can run only on the SSD node or node-a, so it cannot fall back to other nodes
      edits:
        web.yaml: |
          -      tolerations:
          -        - { key: spot, operator: Exists, effect: PreferNoSchedule }
          +      tolerations: [{ key: spot, operator: Exists, effect: PreferNoSchedule }]
          @@
          -                matchExpressions:
          -                  - { key: disk, operator: In, values: [ssd] }
          +                matchExpressions: [{ key: disk, operator: In, values: [ssd] }]
          +          requiredDuringSchedulingIgnoredDuringExecution:
          +            nodeSelectorTerms:
          +              - matchExpressions: [{ key: disk, operator: In, values: [ssd] }]
          +              - matchExpressions: [{ key: kubernetes.io/hostname, operator: In, values: [node-a] }]

survivors:
  answer:fit-*/one-*: "the score is asked for to a point: two divisions may be rounded in two ways"
  delete:*.tolerations.0.key: an empty key tolerates every taint of that effect, and there is but one
  delete:*.tolerations.0.operator: Equal is the default, and the taint has no value
  delete:*.tolerations.0.effect: a toleration without an effect tolerates every effect
evidence:
  fit-a: { recording: test/parity/data/keys/labs.txt }
  fit-b: { recording: test/parity/data/keys/labs.txt }
  fit-c: { recording: test/parity/data/keys/labs.txt }
  taint-a: { recording: test/parity/data/keys/labs.txt }
  taint-c: { recording: test/parity/data/keys/labs.txt }
  scored: { recording: test/parity/data/keys/labs.txt }
  winner: { recording: test/parity/data/keys/labs.txt }
