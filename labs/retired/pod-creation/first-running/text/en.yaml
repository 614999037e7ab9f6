terms:
  - { term: container, chinese: 容器 }
  - { term: image, chinese: 镜像 }
  - { term: phase, chinese: 阶段 }
predictions:
  light-runs:
    ask: After how many seconds is `light` running?
  pod-ready:
    ask: After how many seconds is the Pod ready?
  states:
    ask: What is each container's state on the node, and what does the API report?
    options:
      at-2: after 2 s
      at-15: after 15 s
      at-40: after 40 s
      light: "node: light"
      heavy: "node: heavy"
      phase: "API: phase"
      shown: "API: READY"
      waiting: waiting
      running: running
      pending: pending
checks:
  light-runs:
    title: When `light` runs
    proves: The kubelet starts a container as soon as its own image has been pulled.
  pod-ready:
    title: When the Pod is ready
    proves: The pulls run one after another, and the Pod needs every container to be ready.
  containers:
    title: The containers' states on the node
    proves: Containers are pulled, created and started one at a time, in list order.
  phase:
    title: The Pod's phase
    proves: The phase is Pending until every container has been created.
  shown:
    title: The READY column
    proves: The kubelet writes no new status while it is waiting for a pull.
messages:
  light-runs:
    expected: "{expected}"
    observed: you answered {answered}
    next: "The steps run one after another: scheduling and the sandbox, the first pull, then the start. Add up their times, then compare with the log of the run."
  light-runs/waits:
    expected: "{expected}"
    observed: you answered {answered}, when the last image arrives
    next: The kubelet starts each container before it pulls the next image. Count only the steps that light needs.
  pod-ready:
    expected: "{expected}"
    observed: you answered {answered}
    next: "The steps run one after another: everything that light needs, then the pull and start of heavy. Add up their times, then compare with the log of the run."
  pod-ready/one-is-enough:
    expected: "{expected}"
    observed: you answered {answered}, when light starts
    next: A Pod is ready only when all of its containers are. Add the time for heavy.
  containers:
    expected: "{expected}"
    observed: you answered {answered}
    next: Each container runs once its own pull has finished. Follow PullImage and StartContainer in the log of the run.
  containers/together:
    expected: running
    observed: "you answered: light is waiting"
    next: light does not wait for the other image. Find its StartContainer call in the log.
  containers/in-parallel:
    expected: waiting
    observed: "you answered: heavy is running"
    next: Its image takes 30 seconds to pull. Work out when that pull ends.
  phase:
    expected: "{expected}"
    observed: you answered {answered}
    next: The phase changes when the last container has been created. Check with `kubectl get pod pair -o jsonpath='{.status.phase}'`.
  phase/one-is-enough:
    expected: Pending
    observed: "you answered: Running"
    next: Running requires all containers to have been created. Check whether heavy exists at that moment.
  shown:
    expected: "{expected}"
    observed: you answered {answered}
    next: READY shows the last status that the kubelet wrote. Compare `kubectl get pods` with the Pod's events during the run.
  shown/live:
    expected: 0/2
    observed: "you answered: 1/2"
    next: light is running, but the kubelet writes no status until the pull for heavy ends. Compare `kubectl get pods` with the Pod's events.
  shown/one-is-enough:
    expected: 0/2
    observed: "you answered: 2/2"
    next: heavy has not been created, because its image is still being pulled. Work out when the kubelet last wrote the status.
hints:
  - Draw a timeline with pulls of 3 and 30 seconds.
  - light runs after its own pull, and only then does the second pull begin. The API reports nothing new until that ends.
  - light runs after 4 seconds, and the Pod is ready after 34. At 15 seconds, light is running and heavy is waiting, but the API still shows Pending and 0/2.
simplified:
  - The simulated registry always delivers 25 MB per second. Real pull times vary.
