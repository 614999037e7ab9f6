checks:
  slow-start:
    title: A release ends within 4 minutes, and no request fails
    proves: A new Pod gets requests only once it can serve them, and an old one keeps serving until it gets no more. Real nodes also need CPU time to spare.
  broken-release:
    title: A broken release does not replace the working one
    proves: A rollout waits for its new Pods to be ready, so a readiness probe protects even a worker that gets no requests.
  half-sent:
    title: A worker that is replaced finishes its receipt
    proves: The grace period covers the longest piece of work, and costs nothing when the worker exits sooner.
messages:
  slow-start:
    expected: no failed visit or order
    happened: "Customers noticed the release of 1.1: {found}."
    next: Does each program have a ready Pod at all times? Check the Deployments' `strategy`, and whether a probe restarts a container.
  slow-start/early:
    expected: a new Pod gets orders only once it listens
    observed: "{pod} counts as ready while its program is still starting"
    happened: Orders could go to `{pod}` while its program was still starting.
    next: Kubernetes considers a running container ready, unless you tell it how to ask the program.
  slow-start/exit:
    expected: an old Pod serves until no kube-proxy sends it requests
    observed: "{pod} exited {millis} ms after its deletion, but kube-proxy can need 3 seconds"
    happened: "`{pod}` exited {millis} ms after its deletion, while customers could still be sent to it."
    next: kube-proxy can need 3 seconds, and the kubelet does not wait. How can you delay SIGTERM?
  slow-start/unfinished:
    expected: the release is complete within 4 minutes
    observed: not all Pods of {program} were replaced by ready ones; {cause}
    happened: After four minutes, the owner was still waiting for `{program}` 1.1 ({cause}).
    next: Run `sh provided/release.sh 1.1`, and watch the Pods. Does each program have a Deployment whose probes give it time to start?
  broken-release:
    expected: customers do not notice version 1.2
    happened: "Customers noticed the broken version 1.2: {found}."
    next: No new Pod became ready, but old ones were removed all the same. Check how many Pods each Deployment's `strategy` allows to be unavailable.
  broken-release/ready:
    expected: no Pod of version 1.2 counts as ready
    observed: "{pod} runs 1.2 and counts as ready, so the rollout removes a working Pod"
    happened: "`{pod}` counted as ready with the broken 1.2, so the shop loses a working Pod."
    next: This version is alive, but cannot work. Does that Pod have a probe that asks the right question?
  half-sent:
    expected: the receipt for a large order is sent
    observed: "{found}. The worker's grace period is {grace} seconds"
    happened: A large order got no receipt in time from a worker that had {grace} seconds to stop.
    next: The worker needs up to 40 seconds after SIGTERM. What does the kubelet do when the grace period runs out first?
  half-sent/other:
    expected: the receipt for a large order is sent
    happened: Replacing a worker disrupted a large order ({found}).
    next: A grace period of {grace} seconds is enough at full speed. Does a CPU limit below `100m` slow the worker down, or does a hook or a wrapper end it early?
story:
  good-release: version 1.1 is released
  bad-release: the broken version 1.2 is released
  large-order: a worker is replaced during a large order
hints:
  - "A release has three risky moments: a new Pod gets requests too early, an old Pod stops too early, and a worker is killed in the middle of its work."
  - A readiness probe also decides whether a rollout goes on, so the worker needs one too. A preStop hook delays SIGTERM, and the grace period delays SIGKILL.
  - "Give all three a `readinessProbe` on `/ready`. Give `web` and `api` a `preStop` hook that sleeps for 5 seconds, and the worker's Pod `terminationGracePeriodSeconds: 60`."
