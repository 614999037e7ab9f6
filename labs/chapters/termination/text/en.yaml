title: "Termination: graceful shutdown of a Pod"

quiz:
  default-grace:
    stem: A Pod's manifest does not set `terminationGracePeriodSeconds`. How many seconds is its grace period?
    explanations:
      right: The default is 30 seconds, which must cover both the preStop hook and the application's shutdown.
      wrong: The API server fills in a default of 30 seconds, as `kubectl get pod -o yaml` shows.
      termination/grace-is-always-used: Ten seconds is the default of `docker stop`. Kubernetes allows up to 30 seconds by default.
      termination/term-always-ends: Every Pod has a grace period. If the manifest sets none, the application gets 30 seconds.
  new-requests:
    stem: You delete one of two Pods behind a Service. Its application exits 0.1 seconds after SIGTERM, and kube-proxy learns of the change 2 seconds late. What happens to new requests in those seconds?
    options:
      removed-first: None is sent to the deleted Pod
      until-proxies: About half of them fail
      connections-move: About half are retried on the other Pod
    explanations:
      removed-first: The kubelet sends SIGTERM without waiting for kube-proxy, so the application exits before the rules change.
      until-proxies: Until its rules change, kube-proxy sends about half of the connections to a Pod that has stopped listening.
      connections-move: kube-proxy does not retry a connection on another Pod. It fails, and the client has to retry.
  time-left:
    stem: A preStop hook takes {hook} seconds, and the grace period is {grace} seconds. How many seconds does the application have between SIGTERM and SIGKILL?
    explanations:
      right: The grace period starts at the deletion. The hook uses {hook} seconds of it, which leaves {left}.
      wrong: SIGKILL comes {grace} seconds after the deletion, and SIGTERM comes when the hook ends, so subtract the hook's time.
      termination/pre-stop-adds-to-grace: The hook gets no extra time. It runs within the grace period and reduces what is left for the application.
      termination/hook-always-finishes: The 2-second minimum matters only if the hook uses up the grace period. This one ends after {hook} seconds.
  forced-process:
    stem: An application ignores SIGTERM. `kubectl delete pod app --force --grace-period=0` has just returned. What happens to the process on the node?
    options:
      may-run-on: It keeps running for a few seconds
      gone: It has already been killed
      waits: It keeps running for the full 30 seconds
    explanations:
      may-run-on: The object is removed first. The kubelet then notices, sends SIGTERM and kills the process 2 seconds later.
      gone: A force deletion does not wait for the node. kubectl even warns that the resource may continue to run.
      waits: The command replaced the grace period with 0, which the kubelet raises to its minimum of 2 seconds.
  empty-dir:
    stem: The Pod `app` writes `/work/kept` to an emptyDir volume. You delete it and create it again from the same manifest. What does `kubectl exec app -- ls /work` list?
    options:
      kept: The file, on any node
      kept-on-node: The file, if the node is the same
      gone: Nothing, on any node
    explanations:
      kept: An emptyDir belongs to one Pod. The new Pod has the same name, but it is a different object.
      kept-on-node: The kubelet deletes the directory along with the Pod. An emptyDir survives only container restarts.
      gone: An emptyDir lasts as long as its Pod, so the new Pod gets a new, empty directory.
  phase:
    stem: A Pod is `Terminating` while its container finishes its work. What is its `status.phase`?
    options:
      running: Running
      terminating: Terminating
      unknown: Unknown
    explanations:
      running: The phase stays Running until the containers have exited. kubectl shows Terminating because deletionTimestamp is set.
      terminating: Terminating is not a phase. kubectl displays that word for a Pod whose deletionTimestamp is set.
      unknown: Unknown means that the Pod's state could not be obtained, but this kubelet is reporting normally.
  no-data-lost:
    stem: A colleague says that terminating a Pod cannot lose data. Its application handles SIGTERM by finishing its writes. Which of these events can still cut it off in the middle of a write? Select all that apply.
    options:
      grace-over: The grace period runs out
      node-dies: The node loses power
      handler-ends: The SIGTERM handler finishes
      forced: The Pod is deleted by force
      hook-ends: The preStop hook finishes
    explanations:
      grace-over: When the grace period runs out, the runtime sends SIGKILL, which stops the process wherever it is.
      node-dies: A power failure gives no warning, so the application must be able to recover from what is on disk.
      handler-ends: A handler that finishes has completed its work, and the application exits at a moment of its choosing.
      forced: A force deletion leaves only 2 seconds before SIGKILL, which may be too short to finish a write.
      hook-ends: The hook is followed by SIGTERM, which still lets the application finish within the grace period.
  order:
    stem: A Pod with a preStop hook is deleted. Put the steps in order.
    options:
      object-gone: the object is removed
      term: SIGTERM is sent
      exit: the container ends
      hook: the preStop hook starts
      timestamp: deletionTimestamp is set
    explanations:
      right: The API server marks the Pod. The kubelet runs the hook, signals the container, waits for it and removes the object.
      wrong: The mark triggers the hook, the signal waits for the hook, and the object stays until the container has exited.
      termination/term-before-hook: SIGTERM is sent only after the hook has finished, and the object is removed last of all.
  sidecars:
    stem: A Pod lists the native sidecars `proxy` and `logger`, in that order, and the container `app`. When it is deleted, in which order do they receive SIGTERM?
    options:
      proxy: proxy
      logger: logger
      app: app
    explanations:
      right: The application stops first, because it may still need its sidecars. They follow in the reverse of their start order.
      wrong: Sidecars wait until the ordinary containers have exited, and then the one that started last stops first.
      termination/same-order-as-start: The stop order is the reverse of the start order, so app is first and proxy is last.
  killed-code:
    stem: A container is still running when its grace period ends, so it is killed. What is its exit code?
    explanations:
      right: A process that a signal kills gets 128 plus the signal's number, and SIGKILL is signal 9.
      wrong: The exit code is 128 plus the number of the signal that killed the process, here SIGKILL (9).
      termination/term-always-ends: 143 is 128 + 15, which means that SIGTERM ended the process. This one survived until SIGKILL.
      termination/nothing-is-lost: Code 0 means that the application exited normally. A killed process cannot choose its exit code.
  only-terminating:
    stem: A Service's only Pod is terminating. Its preStop hook is sleeping, and its application is still serving. What happens to a new connection to the Service?
    options:
      refused: It is refused
      waits: It waits for a new Pod
      answered: It reaches that Pod
    explanations:
      refused: Connections are refused only if no endpoint is serving. This one is terminating but still serving.
      waits: A Service does not queue connections. kube-proxy either forwards a connection or rejects it immediately.
      answered: When no ready endpoint is left, kube-proxy falls back to endpoints that are terminating but still serving.
  shortened:
    stem: A Pod with a grace period of 30 seconds ignores SIGTERM. Five seconds after deleting it, you delete it again with `--grace-period=2`. On Kubernetes 1.36 with containerd, how long after the first deletion does its container end?
    options:
      at-7: After 7 seconds
      at-30: After 30 seconds
      at-5: After 5 seconds
    explanations:
      at-7: The object shows the shorter period, but the runtime is already stopping the container with the original deadline.
      at-30: The second deletion updates only the object. The stop that is in progress keeps its original deadline.
      at-5: Deleting an object does not kill a process instantly. The runtime keeps waiting for its original deadline.
  shell-first:
    stem: A container runs `sh -c "web-app; echo over"`. `web-app` would exit 2 seconds after receiving SIGTERM. What happens when the Pod is deleted?
    options:
      drains: web-app shuts down within 2 seconds
      nothing: Both run until the grace period ends
      ends: The shell and web-app both end immediately
    explanations:
      drains: web-app never receives the signal. It goes to PID 1, the shell, which does not forward it.
      nothing: The shell is PID 1 and has no handler, so the kernel discards SIGTERM. Only SIGKILL ends the container.
      ends: SIGTERM would end an ordinary shell, but the kernel discards it for a PID 1 that has no handler.
  endpoint:
    stem: A Pod behind a Service is terminating, and its readiness probe still succeeds. Which conditions does its endpoint have in the EndpointSlice?
    options:
      marked: "ready: false, serving: true, terminating: true"
      removed: None, because the endpoint has been removed
      unchanged: "ready: true, serving: true, terminating: false"
    explanations:
      marked: A terminating endpoint is marked as not ready, while serving continues to reflect the readiness probe.
      removed: The address stays in the EndpointSlice until the Pod has ended. Before that, it is only marked.
      unchanged: The controller marks the endpoint as soon as the Pod has a deletionTimestamp, whatever the probe reports.
  stop-signal:
    stem: A container's image specifies `STOPSIGNAL SIGQUIT`. Which signal does its PID 1 receive first when the Pod is deleted?
    options:
      term: SIGTERM
      quit: SIGQUIT
      kill: SIGKILL
    explanations:
      term: SIGTERM is only the default, which applies to images that do not specify a stop signal.
      quit: The runtime sends the image's stop signal in place of SIGTERM. The rest of the sequence is unchanged.
      kill: SIGKILL is sent only if the container is still running when the grace period ends.
  who-closes:
    stem: When a Pod terminates, what is responsible for finishing its open requests and half-written files?
    options:
      kubelet: The kubelet, before the signal
      proxy: kube-proxy, as it updates its rules
      program: The application, after the signal
    explanations:
      kubelet: The kubelet runs the hook, has the signal sent and waits. It knows nothing about the application's work.
      proxy: kube-proxy only changes where new connections go. It does not finish requests or touch files.
      program: Only the application knows what is unfinished. Kubernetes provides the signal and the time to act on it.

  hook-without-sleep:
    stem: |-
      A container has the preStop hook `exec: { command: [sleep, "10"] }`. Since its image was reduced to a single binary, rollouts lose requests.

      ```text
      LAST SEEN   TYPE      REASON              OBJECT    MESSAGE
      31s         Warning   FailedPreStopHook   Pod/web   PreStopHook failed
      ```

      Which change helps?
    options:
      grace: Give the Pod a longer grace period
      shell: Run the command through `sh -c`
      action: Use `sleep` in place of `exec`
    explanations:
      grace: The grace period is a limit, not a delay. After a failed hook, SIGTERM follows at once.
      shell: An `exec` hook runs inside the container, and this image has no shell either.
      action: The image no longer has a `sleep` program. The kubelet performs a `sleep` hook itself, so that needs none.
  pause-too-long:
    stem: |-
      After SIGTERM, this worker logs `saving` and needs 20 seconds to finish. Each rollout leaves half-written files.

      ```yaml
      spec:
        containers:
          - name: worker
            image: worker:7
            lifecycle:
              preStop:
                sleep: { seconds: 20 }
      ```

      What is wrong?
    options:
      grace: The grace period is too short
      hook: The hook's sleep is too short
      signal: The signal does not reach the worker
    explanations:
      grace: The hook takes 20 of the default 30 seconds, so SIGKILL comes halfway through the save. Allow more than 40.
      hook: The save begins after the hook, so a longer hook would leave it even less time.
      signal: The worker logs `saving`, which shows that its signal handler has started.
  helper-gone:
    stem: |-
      After SIGTERM, `worker` needs five seconds to finish, and then saves its results through `proxy`, at `localhost`. In every rollout, that connection is refused.

      ```yaml
      spec:
        containers:
          - name: worker
            image: worker:7
          - name: proxy
            image: db-proxy:2
      ```

      What is wrong?
    options:
      together: Both get the signal at the same time
      order: The containers are listed in the wrong order
      network: A terminating Pod is cut off from the network
    explanations:
      together: Ordinary containers are stopped together, so the proxy has exited by then. As a sidecar container, it would be stopped after the worker.
      order: The order matters only among sidecar containers. The kubelet stops all entries under `containers` at the same time, however you list them.
      network: The Pod only leaves its Services. It keeps its address and `localhost` until all of its containers have exited.
  save-cut-short:
    stem: After SIGTERM, `{pod}` needs just over {save} seconds to save its work, but it is killed before it finishes. Fix that, and keep the {hook}-second preStop hook.
    explanations:
      right: The grace period starts at the deletion, so it must cover the sleep of {hook} seconds and then the save of {save}. A generous value delays nothing.
      wrong: Work out when the save would end, counting from the deletion, and what happens to the container before then.
      hook: The preStop hook must still delay SIGTERM by {hook} seconds, which it no longer does.
      save: The application now exits before it has had its {save} seconds to save its work.
  find-pid-one:
    stem: On a laptop, the application in `{pod}` exits at once on SIGTERM. In this Pod, it always takes 30 seconds to stop. Look inside the running container, and show what gets the signal.
    explanations:
      right: Only PID 1 receives the signal, and here that is `sh`, which does not pass it on. The script should say `exec web-app`.
      wrong: The signal goes to one particular process, so run something in the container that lists its processes.
      spec: The Pod's spec says what was started, but that program may have replaced itself since. Ask the running container.
  one-slow-deletion:
    stem: Today, the Pod `{pod}` will need just over {save} seconds after SIGTERM to finish its work. Delete it without cutting that work short.
    explanations:
      right: "`--grace-period` replaces the Pod's own value for one deletion. It is only a limit, so the Pod was gone as soon as it exited with code 0."
      wrong: The grace period in a running Pod's spec cannot be raised, but a deletion can bring its own.
      killed: SIGKILL came before the work was done. The kubelet has to wait longer, however long kubectl waits.
  kept-connection:
    stem: A busy client keeps its connections to a Service open, and does not retry. You delete the Pod `old`, which has those connections. Its hook sleeps for 6 seconds, and it then exits on SIGTERM. Another Pod is ready, and kube-proxy keeps up. When do requests fail?
    options:
      at-exit: When the sleep ends
      none: Never, thanks to the sleep
      at-rules: When the rules change
    explanations:
      at-exit: The rules choose a Pod only for new connections. The open ones stay with `old` until it exits, so the application has to ask its clients to close them first.
      none: The sleep moves only new connections to the other Pod. Requests on an open one keep arriving, however long it lasts.
      at-rules: Changing the rules does not break an open connection, because the node remembers where each one leads.

misconceptions:
  pre-stop-adds-to-grace:
    belief: The grace period begins after the preStop hook.
    truth: It begins at the deletion, and the hook's time is part of it.
  grace-is-always-used:
    belief: A deletion takes as long as the grace period.
    truth: The grace period is a limit. Termination continues as soon as the containers exit.
  hook-always-finishes:
    belief: Kubernetes lets a preStop hook finish.
    truth: A hook that outlasts the grace period is abandoned, and the application gets 2 seconds after SIGTERM.
  endpoint-before-signal:
    belief: A Pod leaves the Service before its containers receive SIGTERM.
    truth: Both start at the deletion and run in parallel.
  rollout-loses-nothing:
    belief: A rolling update loses no requests.
    truth: It loses requests unless a readiness probe protects new Pods, a preStop sleep protects old ones, and the application closes the connections that clients keep.
  longer-grace-helps:
    belief: A longer grace period keeps a Pod reachable for longer.
    truth: An application that exits on SIGTERM exits just as early, whatever the limit.
  term-before-hook:
    belief: SIGTERM is sent before the preStop hook runs.
    truth: The hook finishes before the signal is sent.
  term-always-ends:
    belief: SIGTERM always ends a container.
    truth: Only PID 1 receives it, and the kernel discards it if that process has no handler.
  force-kills:
    belief: After a force deletion, the process is gone.
    truth: Only the object is gone. The process runs until the kubelet learns of the deletion and stops it.
  terminating-is-a-phase:
    belief: Terminating is a Pod phase.
    truth: It is how kubectl displays a deletionTimestamp. The phase stays Running until the containers exit.
  nothing-is-lost:
    belief: Terminating a Pod cannot lose data.
    truth: SIGKILL, a force deletion or a node failure can interrupt a write, so the application must be able to recover.
  volumes-survive:
    belief: An emptyDir is kept for the next Pod.
    truth: It is deleted with its Pod. Use a PersistentVolumeClaim for data that must survive.
  object-goes-first:
    belief: kubectl delete removes the object, then the kubelet ends the containers.
    truth: A normal deletion only sets deletionTimestamp. The kubelet removes the object after the containers exit.
  same-order-as-start:
    belief: Sidecars stop first, or in the order in which they started.
    truth: They stop after the application, in the reverse of their start order.
  terminating-gets-nothing:
    belief: A terminating Pod never gets a new connection.
    truth: When no ready endpoint is left, kube-proxy falls back to terminating endpoints that still serve.
  always-term:
    belief: Every container is stopped with SIGTERM.
    truth: An image can specify another stop signal. The nginx image uses SIGQUIT.
  grace-can-be-shortened:
    belief: A second deletion with a shorter grace period ends the Pod sooner.
    truth: In 1.36 with containerd, a stop that is in progress keeps its original deadline.
  kubernetes-cleans-up:
    belief: Kubernetes finishes the application's work and closes its connections.
    truth: Kubernetes sends a signal and waits. The cleanup is the application's job.
