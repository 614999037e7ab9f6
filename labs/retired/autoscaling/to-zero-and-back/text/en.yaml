terms:
  - { term: scale to zero, chinese: 缩容到零 }
  - { term: cold start, chinese: 冷启动 }
predictions:
  wakes:
    ask: Suppose that `worker` has only a CPU-based HPA. You scale it to 0 by hand, and then messages arrive. What starts a Pod?
    options:
      hpa: The HPA, as the queue grows
      service: The Service, on the first message
      nobody: Nothing
checks:
  wakes:
    title: What happens at zero replicas
    proves: A CPU-based HPA is inactive at zero replicas, and there is no CPU usage to measure.
  tried:
    title: You tried an HPA with minReplicas 0
    proves: In 1.36, that requires the alpha feature gate HPAScaleToZero. From 1.37, it works by default, for object and external metrics.
  sleeps:
    title: No Pods run while the queue is empty
    proves: KEDA removes the last Pod.
  wakes-up:
    title: A worker is ready within 45 seconds of a message
    proves: KEDA polls the queue directly, so it needs no running worker.
  sleeps-again:
    title: The worker returns to zero within two minutes
    proves: The cooldown period is short enough.
messages:
  wakes/hpa:
    expected: nothing
    observed: "you answered: the HPA"
    next: At zero replicas, the HPA reports ScalingDisabled and stops scaling. It would have no CPU usage to measure anyway.
  wakes/service:
    expected: nothing
    observed: "you answered: the Service"
    next: A Service only forwards connections to existing Pods. It cannot start one.
  tried:
    expected: the API server's response to an HPA with minReplicas 0
    observed: it did not appear in the output of your {commands} commands
    next: Run `kubectl apply -f hpa.yaml` and read the error.
  sleeps:
    expected: 0 replicas while the queue is empty
    observed: "{replicas}"
    next: KEDA does not scale down if it cannot read the trigger. Check the URL and field name, and read `kubectl describe scaledobject worker`.
  sleeps/nothing:
    expected: 0 replicas while the queue is empty
    observed: "{replicas}: there is no ScaledObject worker"
    next: Run `kubectl get scaledobjects`. Has your file reached the cluster?
  sleeps/cpu:
    expected: 0 replicas while the queue is empty
    observed: "{replicas}: the trigger uses CPU"
    next: Read the trigger in `kubectl describe scaledobject worker`. What could it measure while no Pod runs?
  sleeps/minimum:
    expected: 0 replicas while the queue is empty
    observed: "{replicas}: that is minReplicaCount"
    next: Read the minimum in `kubectl get scaledobject worker`, and compare it with the task.
  wakes-up:
    expected: a ready worker 45 s after a message
    observed: none
    next: KEDA did not activate the worker in time. Check that the trigger reads the queue's length and that one message is enough to activate it.
  wakes-up/seldom:
    expected: a ready worker 45 s after a message
    observed: "none: KEDA has not polled again yet"
    next: A message can arrive just after a poll. Compare the time between two polls with the 45 seconds.
  sleeps-again:
    expected: 0 replicas two minutes after the message was processed
    observed: "{replicas}"
    next: The worker is still scaled up. Read the conditions and events in `kubectl describe scaledobject worker`.
  sleeps-again/cooldown:
    expected: 0 replicas two minutes after the message was processed
    observed: "{replicas}: the cooldown period has not ended"
    next: In the test run, count from the moment when the queue is empty. Which setting of the ScaledObject is KEDA waiting for?
story:
  message: a message arrives
  done: the message is processed, if a worker is running
  TargetScaled: KEDA scales worker from {from} to {to}
hints:
  - With no Pods, there is no CPU usage to measure. The trigger has to read the queue instead.
  - Replace the whole CPU trigger, including metricType, and shorten the default five-minute cooldownPeriod, which is in seconds.
  - 'Use a metrics-api trigger with url http://queue/state.json, valueLocation waiting and targetValue "5". Add cooldownPeriod: 60 to the spec, and run kubectl apply on both files.'
simplified:
  - The queue is a web server with a number in a file. KEDA has triggers for dozens of real event sources.
  - The grader resets that number when the message has been processed.
