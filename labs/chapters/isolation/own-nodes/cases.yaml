right:
  affinity:
    says: node affinity in place of a selector
    edits:
      places.yaml: |
        -      nodeSelector: { gpu: present }
        +      affinity:
        +        nodeAffinity:
        +          requiredDuringSchedulingIgnoredDuringExecution:
        +            nodeSelectorTerms: [{ matchExpressions: [{ key: gpu, operator: Exists }] }]
  both-effects:
    says: two taints, one for each effect
    edits:
      places.yaml: |
        -  taints: [{ key: gpu, value: present, effect: NoExecute }]
        +  taints: [{ key: gpu, value: present, effect: NoSchedule }, { key: gpu, value: present, effect: NoExecute }]
         ---
         apiVersion: v1
        @@
        -  taints: [{ key: gpu, value: present, effect: NoExecute }]
        +  taints: [{ key: gpu, value: present, effect: NoSchedule }, { key: gpu, value: present, effect: NoExecute }]
  sent-away:
    says: NoSchedule, and the shop's Pods deleted by hand
    commands:
      - sed 's/NoExecute/NoSchedule/' places.yaml | kubectl apply -f -
      - kubectl delete pods -l app=shop --force --grace-period=0
  by-commands:
    says: the nodes by commands
    commands:
      - kubectl label nodes gpu-1 gpu-2 gpu=present
      - kubectl taint nodes gpu-1 gpu-2 gpu=present:NoExecute
      - kubectl apply -f places.yaml

wrong:
  label-only:
    says: a label and a selector
    edits:
      places.yaml: |
        @@
           name: gpu-1
           labels: { gpu: present }
        -spec:
        -  taints: [{ key: gpu, value: present, effect: NoExecute }]
        @@
        -spec:
        -  taints: [{ key: gpu, value: present, effect: NoExecute }]
        @@
        -      tolerations: [{ key: gpu, operator: Exists }]
    fails: alone
    message: label-only
  taint-only:
    says: a taint and a toleration
    edits:
      places.yaml: |
        @@
           name: gpu-1
        -  labels: { gpu: present }
        @@
        -  labels: { gpu: present }
        @@
        -      nodeSelector: { gpu: present }
    fails: trainer
    message: taint-only
  no-schedule:
    move: half-repair
    says: NoSchedule
    edits:
      places.yaml: |
        -  taints: [{ key: gpu, value: present, effect: NoExecute }]
        +  taints: [{ key: gpu, value: present, effect: NoSchedule }]
         ---
         apiVersion: v1
        @@
        -  taints: [{ key: gpu, value: present, effect: NoExecute }]
        +  taints: [{ key: gpu, value: present, effect: NoSchedule }]
    fails: moved-out
    message: stays
  no-toleration:
    edits:
      places.yaml: |
        -      tolerations: [{ key: gpu, operator: Exists }]
    fails: trainer
  one-node:
    says: a taint on one node only
    edits:
      places.yaml: |
        @@
           name: gpu-1
           labels: { gpu: present }
        -spec:
        -  taints: [{ key: gpu, value: present, effect: NoExecute }]
    fails: moved-out
  preferred:
    says: would rather have nobody
    edits:
      places.yaml: |
        -  taints: [{ key: gpu, value: present, effect: NoExecute }]
        +  taints: [{ key: gpu, value: present, effect: PreferNoSchedule }]
         ---
         apiVersion: v1
        @@
        -  taints: [{ key: gpu, value: present, effect: NoExecute }]
        +  taints: [{ key: gpu, value: present, effect: PreferNoSchedule }]
    fails: moved-out
    message: stays
  one-trainer:
    move: harmful
    says: one Pod of the trainer
    edits:
      places.yaml: |
        -  replicas: 2
        +  replicas: 1
    fails: same-trainer
  swept-once:
    says: sends the shop away by hand, and only labels the nodes
    edits:
      places.yaml: |
        @@
           name: gpu-1
           labels: { gpu: present }
        -spec:
        -  taints: [{ key: gpu, value: present, effect: NoExecute }]
        @@
        -spec:
        -  taints: [{ key: gpu, value: present, effect: NoExecute }]
        @@
        -      tolerations: [{ key: gpu, operator: Exists }]
    commands:
      - kubectl apply -f places.yaml
      - kubectl cordon gpu-1 gpu-2
      - kubectl delete pods -l app=shop --force --grace-period=0
      - sleep 2
      - kubectl uncordon gpu-1 gpu-2
    fails: alone
    message: label-only

standard: [manifest]

harmless:
  applied-twice:
    says: the same command twice
    commands: [kubectl apply -f places.yaml, kubectl apply -f places.yaml]
  server-side:
    says: a server-side apply
    commands:
      - kubectl apply --server-side -f places.yaml
  other-label:
    says: another label
    edits:
      places.yaml: |
        @@
           name: gpu-1
        -  labels: { gpu: present }
        +  labels: { team: g }
        @@
        -  labels: { gpu: present }
        +  labels: { team: g }
        @@
        -      nodeSelector: { gpu: present }
        +      nodeSelector: { team: g }

blind:
  right:
    - says: Labels and taints the GPU nodes and gives trainer a selector and a toleration
      from: start
      edits:
        places.yaml: |
          -# The two nodes with a GPU.
          @@
             name: gpu-1
          +  labels: { gpu: "true" }
          +spec:
          +  taints:
          +    - { key: gpu, value: "true", effect: NoExecute }
          @@
          +  labels: { gpu: "true" }
          +spec:
          +  taints:
          +    - { key: gpu, value: "true", effect: NoExecute }
           ---
          -# Team G: its Pods need a GPU.
          @@
                 terminationGracePeriodSeconds: 1
          +      nodeSelector: { gpu: "true" }
          +      tolerations:
          +        - { key: gpu, operator: Equal, value: "true", effect: NoExecute }
    - says: Uses two taints and required node affinity for an accelerator label
      from: start
      edits:
        places.yaml: |
          -# The two nodes with a GPU.
          @@
             name: gpu-1
          +  labels: { example.com/accelerator: a100 }
          +spec:
          +  taints:
          +    - { key: dedicated, value: team-g, effect: NoSchedule }
          +    - { key: dedicated, value: team-g, effect: NoExecute }
          @@
          +  labels: { example.com/accelerator: a100 }
          +spec:
          +  taints:
          +    - { key: dedicated, value: team-g, effect: NoSchedule }
          +    - { key: dedicated, value: team-g, effect: NoExecute }
           ---
          -# Team G: its Pods need a GPU.
          @@
                 terminationGracePeriodSeconds: 1
          +      affinity:
          +        nodeAffinity:
          +          requiredDuringSchedulingIgnoredDuringExecution:
          +            nodeSelectorTerms:
          +              - matchExpressions: [{ key: example.com/accelerator, operator: Exists }]
          +      tolerations:
          +        - { key: dedicated, operator: Exists }
    - says: Uses two taints and a required affinity for the host names, without new labels
      from: start
      edits:
        places.yaml: |
          -# The two nodes with a GPU.
          @@
             name: gpu-1
          +spec:
          +  taints: [{ key: example.com/team, value: g, effect: NoSchedule }, { key: example.com/team, value: g, effect: NoExecute }]
          @@
          +spec:
          +  taints: [{ key: example.com/team, value: g, effect: NoSchedule }, { key: example.com/team, value: g, effect: NoExecute }]
           ---
          -# Team G: its Pods need a GPU.
          @@
          +      affinity:
          +        nodeAffinity:
          +          requiredDuringSchedulingIgnoredDuringExecution:
          +            nodeSelectorTerms:
          +              - matchExpressions: [{ key: kubernetes.io/hostname, operator: In, values: [gpu-1, gpu-2] }]
          +      tolerations: [{ key: example.com/team, operator: Equal, value: g }]
  wrong:
    - says: Uses NoSchedule, so the shop Pods already on the GPU nodes are not evicted
      from: start
      edits:
        places.yaml: |
          -# The two nodes with a GPU.
          @@
             name: gpu-1
          +  labels: { gpu: "true" }
          +spec:
          +  taints:
          +    - { key: gpu, value: "true", effect: NoSchedule }
          @@
          +  labels: { gpu: "true" }
          +spec:
          +  taints:
          +    - { key: gpu, value: "true", effect: NoSchedule }
           ---
          -# Team G: its Pods need a GPU.
          @@
                 terminationGracePeriodSeconds: 1
          +      nodeSelector: { gpu: "true" }
          +      tolerations:
          +        - { key: gpu, operator: Exists }
    - says: Only prefers the GPU nodes, although trainer must stay Pending without them
      from: start
      edits:
        places.yaml: |
          -# The two nodes with a GPU.
          @@
             name: gpu-1
          +  labels: { gpu: "true" }
          +spec:
          +  taints:
          +    - { key: gpu, value: "true", effect: NoExecute }
          @@
          +  labels: { gpu: "true" }
          +spec:
          +  taints:
          +    - { key: gpu, value: "true", effect: NoExecute }
           ---
          -# Team G: its Pods need a GPU.
          @@
                 terminationGracePeriodSeconds: 1
          +      affinity:
          +        nodeAffinity:
          +          preferredDuringSchedulingIgnoredDuringExecution:
          +            - weight: 100
          +              preference:
          +                matchExpressions: [{ key: gpu, operator: Exists }]
          +      tolerations:
          +        - { key: gpu, operator: Equal, value: "true", effect: NoExecute }
    - says: Pins trainer to gpu-1, although it must be able to use either GPU node
      from: start
      edits:
        places.yaml: |
          -# The two nodes with a GPU.
          @@
             name: gpu-1
          +  labels: { gpu: "true" }
          +spec:
          +  taints:
          +    - { key: gpu, value: "true", effect: NoExecute }
          @@
          +  labels: { gpu: "true" }
          +spec:
          +  taints:
          +    - { key: gpu, value: "true", effect: NoExecute }
           ---
          -# Team G: its Pods need a GPU.
          @@
                 terminationGracePeriodSeconds: 1
          +      nodeSelector: { kubernetes.io/hostname: gpu-1 }
          +      tolerations:
          +        - { key: gpu, operator: Equal, value: "true", effect: NoExecute }
    - says: Excludes the two ordinary nodes by name, so trainer can run on any new node without a GPU
      from: start
      edits:
        places.yaml: |
          -# The two nodes with a GPU.
          @@
             name: gpu-1
          +  labels: { gpu: "true" }
          +spec:
          +  taints: [{ key: gpu, value: "true", effect: NoExecute }]
          @@
          +  labels: { gpu: "true" }
          +spec:
          +  taints: [{ key: gpu, value: "true", effect: NoExecute }]
           ---
          -# Team G: its Pods need a GPU.
          @@
          +      affinity:
          +        nodeAffinity:
          +          requiredDuringSchedulingIgnoredDuringExecution:
          +            nodeSelectorTerms:
          +              - matchExpressions: [{ key: kubernetes.io/hostname, operator: NotIn, values: [node-1, node-2] }]
          +      tolerations: [{ key: gpu, operator: Exists }]
    - says: Tolerates the taint for only an hour, so trainer is itself evicted from the GPU nodes
      from: start
      edits:
        places.yaml: |
          -# The two nodes with a GPU.
          @@
             name: gpu-1
          +  labels: { gpu: "true" }
          +spec:
          +  taints: [{ key: gpu, value: "true", effect: NoExecute }]
          @@
          +  labels: { gpu: "true" }
          +spec:
          +  taints: [{ key: gpu, value: "true", effect: NoExecute }]
           ---
          -# Team G: its Pods need a GPU.
          @@
          +      nodeSelector: { gpu: "true" }
          +      tolerations: [{ key: gpu, operator: Exists, effect: NoExecute, tolerationSeconds: 3600 }]
    - says: Adds a resource limit to trainer, although its resource settings must be kept
      from: start
      edits:
        places.yaml: |
          -# The two nodes with a GPU.
          @@
             name: gpu-1
          +  labels: { gpu: "true" }
          +spec:
          +  taints: [{ key: gpu, value: "true", effect: NoExecute }]
          @@
          +  labels: { gpu: "true" }
          +spec:
          +  taints: [{ key: gpu, value: "true", effect: NoExecute }]
           ---
          -# Team G: its Pods need a GPU.
          @@
          -      containers: [{ name: app, image: workbook.example/web-app:1.0 }]
          +      containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { limits: { memory: 64Mi } } }]
          +      nodeSelector: { gpu: "true" }
          +      tolerations: [{ key: gpu, operator: Exists }]

survivors:
  "*:places.yaml#*.spec.taints.0.value": the toleration accepts any value
