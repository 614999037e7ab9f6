title: "Debugging: from symptom to cause"
quiz:
  log-after-restart:
    stem: A container prints `started`, and a minute later `fatal`, and exits. It has just been restarted. What does `kubectl logs` print?
    options:
      all: The lines of both runs
      current: Only `started`
      error: Only `fatal`
    explanations:
      all: Each container has a log of its own, and a restart creates a new container with a new log.
      current: That is the log of the new container. Add `--previous` to see how the last one ended.
      error: The command does not select errors, and by default it does not look at the earlier container.
  log-after-replacement:
    stem: A Deployment's Pod has crashed several times. You delete it, and its replacement starts. What does `kubectl logs --previous` show for the new Pod?
    options:
      old: The deleted Pod's last crash
      current: The same as without the flag
      nothing: An error, as there is no such container
    explanations:
      old: The flag reaches an earlier container of the same Pod. The deleted Pod took its logs with it.
      current: kubectl does not fall back to the current container when there is no earlier one to read.
      nothing: The new Pod has not restarted yet, so save the evidence before you delete a failing Pod.
  log-in-a-file:
    stem: An application writes its errors to `/tmp/app.log`, and prints nothing. What does `kubectl logs` show?
    options:
      empty: Nothing at all
      file: The lines of that file
      events: The Pod's events instead
    explanations:
      empty: The runtime captures only standard output and standard error. Read the file with `exec`, or add a sidecar.
      file: Kubernetes does not know which files are logs, so it never looks inside the container for them.
      events: Events are separate objects, which `kubectl events` and `kubectl describe` show. They never appear in a log.
  debug-container:
    stem: You run `kubectl debug` with a BusyBox image against a running Pod. What happens to the application's container?
    options:
      restart: It restarts with the tools added
      copy: It is paused while you work
      same: It keeps running as before
    explanations:
      restart: The tools are in a separate, ephemeral container, so the state that you want to examine is preserved.
      copy: The application goes on serving requests, which lets you watch it under its real load.
      same: The kubelet only starts one more container in the Pod, which shares the Pod's network.
  no-pod-at-all:
    stem: A Deployment shows `0/1`, and `kubectl get pods` lists nothing. Which object has the event with the reason?
    options: { node: The node, set: The ReplicaSet, service: The Service }
    explanations:
      node: A node hears of a Pod only after it has been created and scheduled, and this one never was.
      set: It is the one that tries to create the Pod, so it records the refusal as `FailedCreate`.
      service: A Service only selects Pods that exist, and takes no part in creating any of them.
  events-expire:
    stem: A Pod restarted last night, but `kubectl describe pod` shows no events this morning. Why?
    options:
      expired: They have expired
      normal: Restarts produce none
      flag: They need the flag `--previous`
    explanations:
      expired: Events are kept for an hour by default. `Last State` still has the exit code and the time.
      normal: The kubelet records an event for every container that it starts, and others when it backs off.
      flag: That flag belongs to `kubectl logs`. There is no archive of events for a flag to reach.
  exit-137:
    stem: A container's `Last State` has the reason `OOMKilled`, and its previous log ends in the middle of normal work. Why is there no error message?
    options:
      rotated: The log was rotated
      stderr: Errors go to a separate stream
      killed: The process had no chance to write one
    explanations:
      rotated: Rotation removes the oldest lines from view, and an error would be among the newest.
      stderr: "`kubectl logs` shows standard error together with standard output, so that would not hide it."
      killed: The kernel ends it with SIGKILL, which a program cannot catch, so the status is your evidence.
  crashes-at-once:
    stem: A container exits within a second of every start. You want a shell with its files and environment. What works?
    options:
      exec: "`kubectl exec`"
      copy: "`kubectl debug --copy-to`"
      node: "`kubectl debug node/NAME`"
    explanations:
      exec: That needs a running container, and this one spends nearly all of its time waiting for a restart.
      copy: A copy of the Pod can run a shell in place of the failing command, with the same configuration.
      node: That gives you a Pod with the node's files, but not the application's environment or its mounts.
  requested-or-used:
    stem: You want to know which Pod is using a node's CPU right now. Which command tells you?
    options:
      describe: "`kubectl describe node`"
      wide: "`kubectl get pods -A -o wide`"
      top: "`kubectl top pods -A`"
    explanations:
      describe: Its table lists what each Pod requests and is limited to, which may be far from its use.
      wide: That adds each Pod's address and node to the list, but it has no measurements.
      top: It shows recent measurements, and `--sort-by=cpu` puts the busiest Pod at the top of the list.
  long-log:
    stem: A container has run for a month without a restart, and logs heavily. Why does `kubectl logs` begin only an hour ago?
    options:
      rotated: The file was rotated
      expired: Log lines expire after an hour
      etcd: etcd ran out of space
    explanations:
      rotated: The kubelet starts a new file at 10Mi by default, and the command reads only the newest.
      expired: That is the default lifetime of events. Container logs are limited by their size, not their age.
      etcd: Logs are files on the Pod's node. They are never stored in the cluster's database.
  clean-exit-restarts:
    stem: "A web server shuts down in an orderly way about 30 seconds after every start, with exit code 0. What do you check first?"
    options:
      memory: Its memory limit
      liveness: Its liveness probe
      readiness: Its readiness probe
    explanations:
      memory: At that limit, the reason would be `OOMKilled` and the code 137, with no time for an orderly shutdown.
      liveness: Something asks the server to stop, and three failed probes at the default period take 30 seconds. Look for `Killing` events.
      readiness: The container is ready, and a failing readiness probe would not restart it anyway.
  which-step-is-broken:
    stem: "`cart` has one replica, which responds whenever another Pod calls it directly. About half of the calls to its Service are refused. What is wrong?"
    options:
      selector: The Service's label selector
      listen: The application's listening address
      target: The Service's `targetPort`
    explanations:
      selector: One replica has one address, so the selector also matches another Pod. Find it with `kubectl get pods -o wide`.
      listen: An application that listened on `127.0.0.1` would have refused the direct call from another Pod too.
      target: The Service forwards to 8080, where the direct call succeeds. A wrong number would make every call fail.
  one-port-refuses:
    stem: |-
      Other Pods can call this Pod's IP address on port 9090, but are refused on 8080. Its manifest lists only 9090 as a `containerPort`. In a debug container, `netstat -ltn` shows these local addresses:

      ```text
      0.0.0.0:9090
      127.0.0.1:8080
      ```

      What is wrong?
    options:
      declared: The manifest does not open port 8080
      service: No Service forwards to port 8080
      address: Port 8080 serves only the Pod itself
    explanations:
      declared: "`containerPort` is only a declaration. Other Pods can reach a port that is not listed, if the application listens there on all addresses."
      service: These clients call the Pod's own address, so no Service takes part. One that forwarded to 8080 would be refused too.
      address: A socket on `127.0.0.1` accepts only connections from inside the Pod. Make the application listen on `0.0.0.0`, as it does for 9090.
  why-no-pod:
    stem: Show the error message that says why `{app}` has no Pod.
    explanations:
      right: The API server refuses each Pod, because {limit} is above the namespace's maximum. The event belongs to the ReplicaSet, which tries to create them.
      wrong: There is no Pod to ask. Which object tries to create one, and where does it record a failure? `describe` omits events if you give only the start of a name.
  last-words:
    stem: Something in `{pod}` has crashed once, but it was not the proxy, and this log has no error. Show the message that explains the crash.
    explanations:
      right: The kubelet keeps a separate log for each run of each container. `-c` selects the container, and `--previous` its run before the restart.
      wrong: By default, you get the current run of the Pod's first container. You need another container, and another run.
  silent-death:
    stem: "`{pod}` has restarted, but logged no error. Show the reason why its last run ended."
    explanations:
      right: The last state is `OOMKilled`. The kernel sent SIGKILL, so the program had no chance to log anything.
      wrong: A program that is killed cannot report it. Where does the kubelet record how a container ended?
  list-the-sockets:
    stem: You suspect that `{pod}` listens on the wrong port. Its image has no tools, whereas `busybox` has `netstat`. With one command, show the running Pod's listening sockets.
    explanations:
      right: The kubelet started an ephemeral container in the Pod. It shares the Pod's network, so it sees the application's socket on port {port}.
      wrong: "`netstat -ltn` must come from another image, but run in this Pod's network. Put it at the end, after `--`."
      detached: Without `-it`, kubectl does not attach to the new container, so you do not see its output.
      copy: A copy of the Pod has its own network and new processes, so its sockets can differ from those of the running Pod.
  only-from-inside:
    stem: The Service `{pod}` forwards to this Pod's port {port}, but the client is refused. Make it get `hello`, with the same image.
    explanations:
      right: On `127.0.0.1`, the program accepted only connections from inside its Pod. Now it also accepts those that arrive at the Pod's IP address.
      wrong: The client's connection arrives at the Pod's IP address, on port {port}. Where does the program wait for connections?

misconceptions:
  log-spans-restarts:
    belief: kubectl logs shows everything that a Pod has printed.
    truth: It shows one container's run. Use --previous for the run before the last restart.
  previous-means-previous-pod:
    belief: kubectl logs --previous shows the log of the Pod that was replaced.
    truth: It shows the previous container of the same Pod. A deleted Pod's logs are gone.
  logs-reads-files:
    belief: kubectl logs collects an application's log files.
    truth: It shows only standard output and standard error.
  debug-restarts-the-pod:
    belief: Adding a debug container restarts the Pod.
    truth: An ephemeral container joins the running Pod, and the other containers are not touched.
