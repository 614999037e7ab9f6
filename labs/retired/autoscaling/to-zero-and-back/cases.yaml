right:
  quick:
    says: asks every 10 s, and waits for half a minute
    edits:
      scaler.yaml: |
        -  cooldownPeriod: 60
        +  pollingInterval: 10
        +  cooldownPeriod: 30
  idle-count:
    says: one replica at work, none when idle
    edits:
      scaler.yaml: |
        -  minReplicaCount: 0
        +  minReplicaCount: 1
        +  idleReplicaCount: 0
  with-cpu:
    says: the queue wakes it, and CPU counts as well
    edits:
      scaler.yaml: |
        +    - type: cpu
        +      metricType: Utilization
        +      metadata: { value: "80" }
  created:
    says: create in place of apply
    commands: [kubectl create -f hpa.yaml, kubectl create -f scaler.yaml]

wrong:
  hpa-wakes:
    says: the HPA starts a Pod when there is work
    answers: { wakes: hpa }
    fails: wakes
    message: wakes/hpa
  service-wakes:
    says: a Service starts a Pod for a request
    answers: { wakes: service }
    fails: wakes
    message: wakes/service
  not-tried: { says: never tries the HPA, commands: [kubectl apply -f scaler.yaml], fails: tried }
  only-tried:
    says: stops after the refusal
    commands: [kubectl apply -f hpa.yaml]
    fails: sleeps
    message: sleeps/nothing
  by-cpu: { says: scales by CPU, from: start, fails: sleeps, message: sleeps/cpu }
  one-stays:
    says: one replica at least
    edits:
      scaler.yaml: |
        -  minReplicaCount: 0
        +  minReplicaCount: 1
    fails: sleeps
    message: sleeps/minimum
  no-such-field:
    says: reads a field that the queue does not tell
    edits:
      scaler.yaml: |
        -        valueLocation: waiting
        +        valueLocation: length
    fails: sleeps
  default-cooldown:
    says: forgets the cool-down
    edits:
      scaler.yaml: |
        -  cooldownPeriod: 60
    fails: sleeps-again
    message: sleeps-again/cooldown
  asks-seldom:
    says: asks every five minutes
    edits:
      scaler.yaml: |
        @@
           cooldownPeriod: 60
        +  pollingInterval: 300
    fails: wakes-up
    message: wakes-up/seldom
  five-to-wake:
    says: wakes from the sixth message on
    edits:
      scaler.yaml: |
        +        activationTargetValue: "5"
    fails: wakes-up
  just-too-seldom:
    says: polls every 46 seconds
    edits:
      scaler.yaml: |
        @@
           cooldownPeriod: 60
        +  pollingInterval: 46
    fails: wakes-up
    message: wakes-up/seldom
  late-poll:
    says: notices the end of the cooldown after 140 seconds
    edits:
      scaler.yaml: |
        -  cooldownPeriod: 60
        +  pollingInterval: 35
        +  cooldownPeriod: 110
    fails: sleeps-again
    message: sleeps-again/cooldown

standard: [answers]

harmless:
  comment:
    says: a comment
    edits:
      scaler.yaml: |
        +# mine
         apiVersion: keda.sh/v1alpha1
  full-name:
    says: the Service by its full name
    edits:
      scaler.yaml: |
        -        url: http://queue/state.json
        +        url: http://queue.default.svc/state.json
  looked-more:
    says: more was looked at
    commands:
      - kubectl get pods
      - kubectl apply -f hpa.yaml
      - kubectl apply -f scaler.yaml
      - kubectl get scaledobject
  other-order:
    says: the HPA is tried last
    commands: [kubectl apply -f scaler.yaml, kubectl apply -f hpa.yaml]

blind:
  right:
    - says: Uses a metrics-api trigger with a cooldown of 60 seconds
      edits:
        scaler.yaml: |
          @@
             maxReplicaCount: 5
          +  pollingInterval: 10
    - says: Uses the full name of the Service, a target of 1 and short intervals
      edits:
        scaler.yaml: |
          -  cooldownPeriod: 60
          +  pollingInterval: 5
          +  cooldownPeriod: 30
          @@
          -        url: http://queue/state.json
          +        url: http://queue.default.svc.cluster.local/state.json
                   valueLocation: waiting
          -        targetValue: "5"
          +        targetValue: "1"
          +        format: json
          +        activationTargetValue: "0"
        commands.sh: |
          +sleep 30
    - says: Polls the queue with a metrics-api trigger and a short cooldown
      edits:
        scaler.yaml: |
          -  cooldownPeriod: 60
          +  pollingInterval: 10
          +  cooldownPeriod: 30
    - says: Uses another name, the full DNS name, the default polling interval and minimum, and at most one worker
      edits:
        scaler.yaml: |
          -  name: worker
          +  name: queue-scaler
          @@
          -  minReplicaCount: 0
          -  maxReplicaCount: 5
          +  maxReplicaCount: 1
          @@
          -        url: http://queue/state.json
          +        url: http://queue.default.svc.cluster.local:80/state.json
                   valueLocation: waiting
          -        targetValue: "5"
          +        targetValue: "1"
          +        activationTargetValue: "0"
          +        format: json
      commands: [kubectl create -f hpa.yaml, kubectl create -f scaler.yaml]
  wrong:
    - says: Keeps the default cooldown of 300 seconds, although the worker must return to zero within two minutes
      edits:
        scaler.yaml: |
          -  cooldownPeriod: 60
          +  pollingInterval: 10
    - says: Activates only above one message, although a single message must start the worker
      edits:
        scaler.yaml: |
          @@
             maxReplicaCount: 5
          +  pollingInterval: 10
          @@
          +        activationTargetValue: "1"
    - says: Polls every 60 seconds, although the worker must be ready within 45 seconds of a message
      edits:
        scaler.yaml: |
          -  cooldownPeriod: 60
          +  pollingInterval: 60
          +  cooldownPeriod: 30
    - says: Polls every 55 seconds, so that the worker is not always ready within 45 seconds of a message
      edits:
        scaler.yaml: |
          -  cooldownPeriod: 60
          +  pollingInterval: 55
          +  cooldownPeriod: 30
    - says: Cools down for 130 seconds, although the worker must return to zero within two minutes
      edits:
        scaler.yaml: |
          -  cooldownPeriod: 60
          +  pollingInterval: 10
          +  cooldownPeriod: 130

redundant:
  sleeps: says before the first message what else would only show after it
evidence:
  wakes: { recording: test/parity/data/keys/lab-api.txt }
