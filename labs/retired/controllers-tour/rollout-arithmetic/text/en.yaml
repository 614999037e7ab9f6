terms:
  - { term: rolling update, chinese: 滚动更新 }
  - { term: Deployment, chinese: 部署 }
  - { term: ReplicaSet, chinese: 副本集 }
predictions:
  limits:
    ask: Both limits are 25%. For each replica count, what are the fewest ready Pods and the most Pods during a rollout? Do not count terminating Pods.
    options:
      fewest: Fewest ready
      most: Most in total
  changes:
    ask: Which of these changes starts a rollout?
    options:
      rollout: Starts a rollout
      image: Changing the image
      replicas: Changing the number of replicas
      memory: Raising the container's memory request
      strategy: Changing maxSurge
      own-label: Adding a label to the Deployment itself
checks:
  limits:
    title: You calculated the default limits
    proves: A percentage is rounded up for maxSurge and down for maxUnavailable.
  changes:
    title: You identified which changes start a rollout
    proves: Only changes to the Pod template replace the Pods.
  room:
    title: A rollout adds at most one Pod
    proves: maxSurge limits the extra capacity that a rollout needs.
  customers:
    title: Enough Pods stay ready at both sizes
    proves: A percentage follows the replica count, whereas a number stays fixed.
  in-time:
    title: A rollout finishes within 45 seconds, with 3 replicas and with 5
    proves: The two limits together determine the size of each step.
  same-app:
    title: Only the Deployment's strategy changes
    proves: The strategy alone was enough to control the pace.
messages:
  limits:
    expected: all {total} correct
    observed: "{right} correct; for “{column}” with {row} replicas you answered {answered}"
    next: Calculate 25% of the replicas. Round up and add for the maximum; round down and subtract for the minimum.
  limits/rounded-alike:
    expected: all {total} correct
    observed: "{right} correct; for “{column}” with {row} replicas you answered {answered}"
    next: "The two limits are rounded in opposite directions: maxSurge up, and maxUnavailable down."
  changes:
    expected: all {total} correct
    observed: "{right} correct; for “{row}” you answered {answered}"
    next: Check whether the changed field is under spec.template.
  changes/every-change:
    expected: all {total} correct
    observed: "{right} correct; for “{row}” you answered {answered}"
    next: This change leaves spec.template as it is, so the existing Pods are still up to date.
  room:
    expected: at most {allowed} Pods for {replicas} replicas
    observed: "{total}"
    next: Work out what your `maxSurge` comes to for 3 replicas and for 5. Which way is it rounded?
  customers:
    expected: at least {needed} of {replicas} Pods ready
    observed: "{ready}"
    next: Work out what your `maxUnavailable` comes to for 3 replicas and for 5. Can a fixed number suit both?
  in-time:
    expected: "{replicas} new Pods after {seconds} s"
    observed: "{updated} are updated, and the rollout is unfinished"
    next: Each step takes about ten seconds. Make the steps as large as the requirements allow, especially with 5 replicas.
  same-app:
    expected: "5 replicas of web-app:1.0 with minReadySeconds: 10"
    observed: another part of the Deployment was changed
    next: Keep only spec.strategy in the patch file.
  room/fields:
    expected: at most one Pod above {replicas}
    observed: maxSurge allows {surge}
    next: Work out what your `maxSurge` comes to for 3 replicas and for 5. Which way is it rounded?
  customers/fields:
    expected: "{needed} of {replicas} ready"
    observed: "{unavailable} may be unavailable"
    next: Work out what your `maxUnavailable` comes to for 3 replicas and for 5. Can a fixed number suit both?
  in-time/fields:
    expected: a rollout of {replicas} Pods in 45 s
    observed: the steps take about {seconds} s in total
    next: Each step takes about ten seconds. Make the steps as large as the requirements allow, especially with 5 replicas.
story:
  scaled: The Deployment is scaled to {replicas} replicas.
  rollout: A rollout begins.
  ReplicaSetScaled: The ReplicaSet {set} is scaled from {from} to {to}.
hints:
  - 25% of 5 is 1.25, which becomes 2 for maxSurge and 1 for maxUnavailable.
  - "`maxUnavailable: 1` is too much for 3 replicas, and 0 is too slow for 5. Find a percentage that rounds down to 0 of 3 and 1 of 5."
  - "Set `maxSurge: 1` and `maxUnavailable: 25%`. Only the image and the memory request are part of the Pod template."
