right:
  advice-only:
    says: the VPA only recommends
    from: start
    edits:
      autoscalers.yaml: |
        -    updateMode: Recreate
        +    updateMode: "Off"
  amount:
    says: the HPA counts millicores, not percent of a request that moves
    from: start
    edits:
      autoscalers.yaml: |
        -        target: { type: Utilization, averageUtilization: 60 }
        +        target: { type: AverageValue, averageValue: 240m }
  not-below:
    says: the VPA never goes below what the HPA counts on
    from: start
    edits:
      autoscalers.yaml: |
        +  resourcePolicy:
        +    containerPolicies: [{ containerName: "*", minAllowed: { cpu: 400m } }]

wrong:
  stays-two:
    says: the same work, the same Pods
    answers: { replicas: 2 }
    fails: replicas
    message: replicas/stays
  one-more: { says: one Pod more, answers: { replicas: 3 }, fails: replicas }
  more-work:
    says: more Pods mean more work
    answers: { why: more-work }
    fails: why
    message: why/more-work
  vpa-adds: { says: the VPA has added them, answers: { why: vpa-adds }, fails: why, message: why/vpa-adds }
  initial:
    says: the VPA changes new Pods only
    from: start
    edits:
      autoscalers.yaml: |
        -    updateMode: Recreate
        +    updateMode: Initial
    fails: calm
    message: calm/new-pods
  in-place:
    says: the VPA changes Pods without restarting them
    from: start
    edits:
      autoscalers.yaml: |
        -    updateMode: Recreate
        +    updateMode: InPlaceOrRecreate
    fails: calm
  only-cpu:
    says: the VPA takes care of CPU only
    from: start
    edits:
      autoscalers.yaml: |
        +  resourcePolicy:
        +    containerPolicies: [{ containerName: "*", controlledResources: [cpu] }]
    fails: calm
  two-at-most:
    move: harmful
    says: two Pods at most
    from: start
    edits:
      autoscalers.yaml: |
        -  maxReplicas: 8
        +  maxReplicas: 2
    fails: follows
  by-memory:
    says: the HPA looks at memory, which no work changes
    edits:
      autoscalers.yaml: |
        -        name: cpu
        +        name: memory
    fails: follows
  no-vpa:
    says: the VPA left out
    from: start
    edits:
      autoscalers.yaml: |
        ----
        -apiVersion: autoscaling.k8s.io/v1
        -kind: VerticalPodAutoscaler
        -metadata:
        -  name: render
        -spec:
        -  targetRef: { apiVersion: apps/v1, kind: Deployment, name: render }
        -  updatePolicy:
        -    updateMode: Recreate
    fails: both
  no-hpa:
    says: the HPA left out
    files:
      autoscalers.yaml: |
        apiVersion: autoscaling.k8s.io/v1
        kind: VerticalPodAutoscaler
        metadata:
          name: render
        spec:
          targetRef: { apiVersion: apps/v1, kind: Deployment, name: render }
          updatePolicy:
            updateMode: Recreate
    fails: both
  silent-vpa:
    says: the VPA may say nothing about any container
    from: start
    edits:
      autoscalers.yaml: |
        +  resourcePolicy:
        +    containerPolicies: [{ containerName: "*", mode: "Off" }]
    fails: advice

standard: [manifest, apply-commands]

harmless:
  by-name:
    says: the container by its name
    edits:
      autoscalers.yaml: |
        -      - containerName: "*"
        +      - containerName: render
  spaced: { says: spaces around the number, answers: { replicas: " 8 " } }

blind:
  right:
    - says: Sets the VPA to Off so that it only recommends
      from: start
      edits:
        autoscalers.yaml: |
          -    updateMode: Recreate
          +    updateMode: "Off"
    - says: Makes the HPA target an absolute CPU value and leaves the VPA active
      from: start
      edits:
        autoscalers.yaml: |
          -        target: { type: Utilization, averageUtilization: 60 }
          +        target: { type: AverageValue, averageValue: 240m }
    - says: Switches the VPA to recommendations only
      from: start
      edits:
        autoscalers.yaml: |
          -    updateMode: Recreate
          +    updateMode: "Off"
    - says: Leaves the VPA as it is and gives the HPA an absolute CPU target
      from: start
      edits:
        autoscalers.yaml: |
          -        target: { type: Utilization, averageUtilization: 60 }
          +        target: { type: AverageValue, averageValue: 240m }
  wrong:
    - says: Caps the HPA at two replicas, although a release that uses 350m must get more
      from: start
      edits:
        autoscalers.yaml: |
          -  maxReplicas: 8
          +  maxReplicas: 2
    - says: Turns the VPA off for every container, although it must still produce a recommendation
      edits:
        autoscalers.yaml: |
          -        controlledResources: [memory]
          +        mode: "Off"
    - says: Targets 330m, so a release that uses 350m stays within the tolerance and gets no more replicas
      from: start
      edits:
        autoscalers.yaml: |
          -        target: { type: Utilization, averageUtilization: 60 }
          +        target: { type: AverageValue, averageValue: 330m }
    - says: Switches the VPA off for every container, although it must still produce a recommendation
      from: start
      edits:
        autoscalers.yaml: |
          +  resourcePolicy:
          +    containerPolicies: [{ containerName: "*", mode: "Off" }]
    - says: Sets a target of 320m, so that 350m lies within the tolerance and gets no more than two replicas
      from: start
      edits:
        autoscalers.yaml: |
          -        target: { type: Utilization, averageUtilization: 60 }
          +        target: { type: AverageValue, averageValue: 320m }
    - says: Only delays scaling up by five minutes, so that a release with the same usage does not stay at two replicas
      from: start
      edits:
        autoscalers.yaml: |
          @@
             maxReplicas: 8
          +  behavior:
          +    scaleUp: { stabilizationWindowSeconds: 300 }

redundant:
  both: says which of the two is missing; what they do is missing as well
evidence:
  replicas:
    arithmetic: "200m of 250m is 80%, above the target of 60% at any number of replicas, so the HPA reaches its maximum."
  why: { arithmetic: "The usage stays at 200m, and the request falls from 400m to 250m." }
