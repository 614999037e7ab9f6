terms:
  - { term: CNI, chinese: 容器网络接口 }
  - { term: sandbox, chinese: 沙箱 }
steps:
  step: |-
    `worker-1` crashed last night. Today `web` grew from six replicas to eight, but the new Pods are stuck.

    `kubectl get events --field-selector type=Warning`
  runs: |-
    Since `worker-1` crashed, new Pods do not start. Use `ssh worker-1` to get all eight `web` Pods ready, without disturbing the six that run.

    `kubectl get pods -o wide`
  clean: All eight Pods can start now. Finish the cleanup, so that `worker-1` reserves exactly the addresses that they use.
predictions:
  step:
    ask: Why do the two Pods not start?
    options:
      node: The scheduler finds no node
      limit: The kubelet accepts no more Pods
      address: No IP address can be allocated
      image: The image cannot be pulled
checks:
  step:
    title: The step that fails
    proves: The FailedCreatePodSandBox event names the plugin and quotes its error.
  runs:
    title: Eight Pods are ready
    proves: Once addresses are free, the kubelet's next attempt succeeds.
  clean:
    title: Reservations match the Pods
    proves: Every reserved address is in use, and every address in use is reserved.
  untouched:
    title: The six running Pods are not deleted or replaced
    proves: Stale reservations can be removed without disturbing healthy Pods.
  single:
    title: Every Pod has a different address
    proves: The reservations of running Pods prevent their addresses from being assigned again.
messages:
  step/node:
    expected: the failure that the events report
    observed: you chose scheduling
    next: Both Pods have a node, as `kubectl get pods -o wide` shows. Read their latest events.
  step/limit:
    expected: the failure that the events report
    observed: you chose the kubelet's Pod limit
    next: That limit is 110, far more than eight. Read the events to see what reports an error.
  step/image:
    expected: the failure that the events report
    observed: you chose the image
    next: Six Pods already run the same image. Read the latest events of a waiting Pod.
  runs:
    expected: 8 ready Pods
    observed: "{ready}"
    happened: The number of ready Pods is {ready}, instead of eight.
    next: Run `kubectl get events` and check whether sandbox creation is still failing.
  runs/scaled:
    expected: 8 ready Pods
    observed: web has been scaled down
    happened: "`web` now has fewer than eight Pods."
    next: That only hides the fault, so scale back to 8.
  runs/still-reserved:
    expected: 8 ready Pods
    observed: some Pods still do not start
    happened: Some Pods of `web` still do not start.
    next: Read the error in `kubectl get events`. Which plugin reports it, and where on the node does that plugin keep its state?
  clean:
    expected: reservations only for existing Pods
    observed: "{address} is reserved, but no Pod has it"
    happened: "{address} is reserved, but no Pod has it."
    next: Which files in `/var/lib/cni/networks/containerd-net` hold an ID that `crictl pods -q` does not list?
  clean/too-much:
    expected: a reservation for every Pod
    observed: "{address} is in use but not reserved for its sandbox"
    happened: A Pod uses {address}, which is no longer reserved for it.
    next: Undo that command, or start over, and remove only the files whose sandboxes no longer exist.
  untouched:
    expected: the six original Pods
    observed: "{pod} is gone"
    happened: The healthy Pod {pod} is gone.
    next: Undo that command, or start over, and leave the six running Pods in place.
  single:
    expected: a different address for each Pod
    observed: two Pods have {address}
    happened: "{address} was assigned again while in use, so two Pods have it."
    next: Undo that command, or start over, and remove only stale reservations.
milestones:
  stale:
    gained: The number of stale reservations fell from {before} to {count}.
facts:
  files: Each of these files reserves an address, whether or not a Pod still uses it.
hints:
  - The events quote the plugin's error. A /28 has 13 addresses for Pods, so compare that with the number of reservation files.
  - Each reservation file contains a sandbox ID. If the runtime has forgotten that sandbox, it never calls DEL, and the file remains.
  - On the node, compare `head /var/lib/cni/networks/containerd-net/10.*` with `crictl pods -q`. Use `rm` on the seven files whose IDs are not listed.
simplified:
  - The lost sandboxes do not appear in the event log, because they predate the lab.
