terms:
  - { term: admission, chinese: 准入控制 }
  - { term: scheduler, chinese: 调度器 }
  - { term: init container, chinese: 初始化容器 }
steps:
  admission: "`broken.yaml` has ten Pods named `app`, each with its own namespace and its own fault. Press **Apply**, and begin with the two that the API server refuses to store."
  scheduling: |-
    All ten Pods exist now, and each needs a node. Find the one that has none, and correct it in the file.

    `kubectl get pods -A -o wide`
  volumes, network: |-
    Before it starts any container, the kubelet prepares volumes and a network. Find the two Pods that are stuck there, and repair them.

    `kubectl get pods -A -o wide`
  image: |-
    Next, the kubelet needs the image. Two Pods do not get theirs, for different reasons, so repair both.

    `kubectl get pods -A -o wide`
  init, start: |-
    Two Pods have their image, but never start the application. Get it running: its command is `web-app`, and it needs nothing from an init container.

    `kubectl get pods -A -o wide`
  readiness: |-
    The last Pod runs, but would get no traffic. Find out why, given that the application reports its readiness at `/ready`.

    `kubectl get pods -A -o wide`
  stages: Think back to the original file.
predictions:
  stages:
    ask: At which stage does each Pod stop?
    options:
      stage: stage
      admission: "admission: the Pod is not stored"
      scheduling: "scheduling: no node fits"
      volumes: "volumes: one cannot be mounted"
      network: "network: the sandbox cannot be connected"
      image: "image: it is not available"
      init: "init containers: one does not succeed"
      start: "start: the process does not start"
      readiness: "readiness: it runs but is not ready"
      apple: apple
      banana: banana
      cherry: cherry
      date: date
      elder: elder
      fig: fig
      grape: grape
      hazel: hazel
      iris: iris
      juniper: juniper
checks:
  stages:
    title: The stage of each fault
    proves: The first missing result identifies the stage.
  admission:
    title: The Pods that admission rejected are ready
    proves: A Pod that violates a quota or a LimitRange is rejected before it is stored.
  scheduling:
    title: The Pod that could not be scheduled is ready
    proves: The FailedScheduling event explains why no node fits.
  volumes:
    title: The Pod with a volume fault is ready
    proves: Volumes are mounted before the sandbox is created, and FailedMount names what is missing.
  network:
    title: The Pod with a network fault is ready
    proves: Without a working network plugin, there is no sandbox and so no container.
  image:
    title: The Pods with image faults are ready
    proves: A container needs an image that exists and that the kubelet may pull.
  init:
    title: The Pod with a failing init container is ready
    proves: Application containers wait until every init container has succeeded.
  start:
    title: The Pod whose process could not start is ready
    proves: The container's command must exist in its image.
  readiness:
    title: The Pod with a failing probe is ready
    proves: A running container is ready only when its readiness probe succeeds.
  same-intent:
    title: Each Pod keeps its image (with any tag), its volume with the existing settings, its init container and a working probe, and the namespaces keep their ResourceQuota and LimitRange
    proves: Removing a feature would only hide its fault.
messages:
  stages:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: That is not the first stage that fails for this Pod. Does it exist, does it have a node, and what do its events say?
  stages/scheduler:
    expected: "{row}: {expected}"
    observed: "you answered: scheduling"
    next: This Pod has a node, as `kubectl get pods -A -o wide` shows, so it is past scheduling. Read its events.
  admission:
    expected: the Pod in {namespace} is ready
    observed: it is {status}
    next: Read the error from Apply for this namespace, which names the field or the rule that the Pod breaks.
  scheduling:
    expected: the Pod in {namespace} is ready
    observed: it is {status}
    next: No node satisfies the Pod's requirements. Read the FailedScheduling event in `kubectl describe pod app -n {namespace}`.
  volumes:
    expected: the Pod in {namespace} is ready
    observed: it is {status}
    next: Compare the FailedMount event in `kubectl describe pod app -n {namespace}` with `kubectl get configmaps -n {namespace}`.
  network:
    expected: the Pod in {namespace} is ready
    observed: it is {status}
    next: The Pod needs a node with a working network. Compare its `nodeName` with `kubectl get nodes`.
  image:
    expected: the Pod in {namespace} is ready
    observed: it is {status}
    next: The kubelet cannot get the image. Read the events in `kubectl describe pod app -n {namespace}`, then check the tag and `imagePullPolicy`.
  init:
    expected: the Pod in {namespace} is ready
    observed: it is {status}
    next: Read the init container's command, and its state in `kubectl describe pod app -n {namespace}`. Can that command ever succeed?
  start:
    expected: the Pod in {namespace} is ready
    observed: it is {status}
    next: The container does not stay running. Read its command and its state in `kubectl describe pod app -n {namespace}`.
  readiness:
    expected: the Pod in {namespace} is ready
    observed: it is {status}
    next: The container runs, but is not ready. Read its readiness probe and the events in `kubectl describe pod app -n {namespace}`.
  same-intent:
    expected: each Pod keeps its image, volume, init container and probe, and the namespace rules remain
    observed: "{what}"
    next: You removed a feature instead of fixing it. Restore it, and correct its settings.
  volumes/empty:
    expected: the Pod in fig finds its settings in /etc/app
    observed: they are not there
    next: Compare the volume with `kubectl get configmaps -n fig`. An optional volume stays empty if its ConfigMap is missing.
  readiness/blind:
    expected: the probe in elder fails when the application hangs
    observed: the Pod stayed ready
    next: The probe should notice a hung application. Compare the original probe's Unhealthy event with the task.
  start/idle:
    expected: the Pod in {namespace} runs its application
    observed: it runs a different command
    next: Keep the image's own command, or correct a misspelled one, instead of replacing it.
phrases:
  not-there: not there
  limit-gone: the {type} of {namespace} is gone
  no-probe: elder has no readiness probe
  no-configmap: fig has no ConfigMap at /etc/app
  no-init-container: juniper has no init container
hints:
  - Start with the STATUS column of `kubectl get pods -A`. For the two Pods that are missing, read the output of Apply.
  - "`kubectl describe pod app -n NAMESPACE` ends with the events. Four faults are wrong names: an image tag, a command, a path and a ConfigMap."
  - "apple: tag 1.0. banana: add a CPU request. cherry: web-app. date: remove the nodeSelector. elder: /ready. fig: settings. grape: remove imagePullPolicy. hazel: worker-1. iris: 256Mi. juniper: an init command that succeeds, such as sleep 1."
simplified:
  - Registry credentials are not simulated, although they are a common cause of real pull failures.
