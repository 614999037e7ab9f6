steps:
  drained: "`worker-1` needs a reboot, so drain it first. The cache's files are disposable, and the Pod `report` has its manifest in `report.yaml`."
  rebooted: |-
    Once only `agent` is left on the cordoned node, reboot it.

    `ssh worker-1 reboot`
  service: "`worker-1` has its new kernel. Put it back into service, so that both nodes accept Pods."
  running: Did everything survive the drain? Get `web`, `cache` and `report` all running.
checks:
  drained:
    title: The node's Pods were evicted
    proves: A Deployment replaces an evicted Pod on another node.
  rebooted: { title: worker-1 was rebooted once it was empty }
  service: { title: Both nodes accept new Pods at the end }
  running:
    title: web, cache and report all run at the end
    proves: A Pod without a controller, such as `report`, is not replaced, so you have to create it again.
messages:
  drained/deleted:
    expected: an eviction
    observed: a deletion
    happened: A Pod was deleted instead of evicted, which would bypass any disruption budget.
    next: Undo that command, or start over, and let `kubectl drain` evict the Pods.
  drained:
    expected: a drain evicts the Pods of web and cache
    observed: the Pod of {found} was not evicted
    happened: The Pod of `{found}` has not been evicted.
    next: Run `kubectl drain worker-1`, and read each reason that it gives for stopping.
  rebooted:
    expected: a reboot of worker-1
    observed: it has not been rebooted
    happened: "`worker-1` has not been rebooted."
    next: When the drain has finished, run `ssh worker-1 reboot`.
  rebooted/early:
    expected: only the agent is on worker-1 when it reboots
    observed: "{found} was still running there"
    happened: "`{found}` was still on `worker-1` when it rebooted."
    next: Undo the reboot, or start over, and check `kubectl get pods -o wide` first.
  service:
    expected: no cordoned node
    observed: "{found} is cordoned or tainted"
    happened: "A node is still cordoned or tainted: {found}."
    next: Read the STATUS column of `kubectl get nodes`.
  running:
    expected: a ready Pod for each of web, cache and report
    observed: "{found} has none"
    happened: "`{found}` has no ready Pod."
    next: Run `kubectl get pods`. Which Pod had no controller to replace it?
  rebooted/uncordoned:
    expected: worker-1 stays cordoned until it has rebooted
    observed: it was already accepting Pods again
    happened: "`worker-1` was accepting Pods when it rebooted."
    next: Drain the node again, and reboot it before you uncordon it.
hints:
  - Run `kubectl drain worker-1`. It names three kinds of Pod that it will not touch, and a flag for each.
  - "`--force` evicts a Pod that has no controller, so you have to create that one again. A node stays cordoned across a reboot."
  - Drain with `--ignore-daemonsets --delete-emptydir-data --force`, and run `kubectl apply -f report.yaml`. Then reboot, and run `kubectl uncordon worker-1`.
