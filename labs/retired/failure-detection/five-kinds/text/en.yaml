terms:
  - { term: StatefulSet, chinese: 有状态集 }
  - { term: DaemonSet, chinese: 守护进程集 }
  - { term: taint, chinese: 污点 }
predictions:
  fates:
    ask: Is a replacement running on worker-2?
    options:
      deployment: Deployment
      stateful-set: StatefulSet
      daemon-set: DaemonSet
      job: Job
      bare: Bare Pod
      waited: After ten minutes
      confirmed: After the out-of-service taint
  twins:
    ask: How many Pods named `stateful-set-0` does the API list after ten minutes?
checks:
  waited:
    title: After ten minutes
    proves: The Pod's owner decides whether and when to replace it.
  confirmed:
    title: After the out-of-service taint
    proves: The taint confirms that the old Pods have stopped, which frees the StatefulSet Pod's name.
  twins:
    title: Pods named stateful-set-0
    proves: The old Pod is still Terminating, and a second Pod cannot have the same name.
messages:
  waited:
    expected: all {total} right
    observed: "{right} right; {answered} for {row}"
    next: The old Pod has been evicted but is still Terminating. Decide whether its owner creates another in that state.
  waited/stateful:
    expected: all {total} right
    observed: "{right} right; {answered} for {row}"
    next: The old Pod might still be running and writing its data. Consider what a StatefulSet needs before it reuses the name.
  waited/bare:
    expected: all {total} right
    observed: "{right} right; {answered} for {row}"
    next: Replacements are created by a Pod's owner, and this Pod has none.
  waited/daemon:
    expected: all {total} right
    observed: "{right} right; {answered} for {row}"
    next: A DaemonSet runs one Pod per node, and worker-2 already has its own.
  confirmed:
    expected: all {total} right
    observed: "{right} right; {answered} for {row}"
    next: The taint lets the control plane remove terminating Pods. Decide which owner was waiting for that, and include earlier replacements.
  confirmed/bare:
    expected: all {total} right
    observed: "{right} right; {answered} for {row}"
    next: The taint removes the old Pod, but there is still no owner to create a new one.
  confirmed/stateful:
    expected: all {total} right
    observed: "{right} right; {answered} for {row}"
    next: The taint removes the old Pod, which frees its name. Consider what the StatefulSet does next.
  twins:
    expected: "{expected}"
    observed: you answered {answered}
    next: The old Pod stays listed as Terminating until its deletion is confirmed. Count it, and remember that names are unique.
  twins/two:
    expected: "{expected}"
    observed: you answered {answered}
    next: Two Pods in a namespace cannot have the same name, so the StatefulSet waits until the old one is gone.
story:
  lost: worker-1 loses power
hints:
  - For each Pod, ask which controller would replace it and whether it may do so while the old Pod exists.
  - Deployments and Jobs use new names. A StatefulSet reuses the name, and a DaemonSet's Pod belongs to one node.
  - After ten minutes, only the Deployment and the Job have replacements. The taint adds the StatefulSet. There is one `stateful-set-0`.
simplified:
  - These Pods have no volumes. With one, a replacement might also wait for the volume to be detached.
