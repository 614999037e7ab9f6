title: "Probes: liveness, readiness and startup"

quiz:
  startup-how-often:
    stem: "A container needs 22 seconds to start. Its startup probe has `periodSeconds: 5` and `failureThreshold: 30`. When does the kubelet run this probe?"
    options:
      once: Once, when the container starts
      until-success: Every 5 seconds until it succeeds
      for-ever: Every 5 seconds while the container runs
    explanations:
      once: A single attempt would fail, because the application is not listening yet. The kubelet repeats the probe every period.
      until-success: The attempts up to second 20 fail, and the one at second 25 succeeds. Then the liveness and readiness probes take over.
      for-ever: The startup probe stops at its first success. It runs again only if the container restarts.
  readiness-for-an-hour:
    stem: A container's only probe is a readiness probe, and it fails for an hour. How many times is the container restarted?
    explanations:
      right: A failing readiness probe marks the Pod and its endpoint as not ready, but does not kill the container.
      wrong: Readiness affects traffic and leaves the container running. Only liveness and startup probes kill containers.
      probes/readiness-restarts: That is what a liveness probe does. A readiness probe withholds traffic and leaves the container running.
  mechanisms:
    stem: Which mechanisms can a probe use in Kubernetes 1.36? Select all that apply.
    options:
      exec: "`exec`: a command in the container"
      ping: "`icmp`: a ping to the Pod"
      grpc: "`grpc`: the gRPC health service"
      httpGet: "`httpGet`: a GET request"
      log: "`log`: a pattern in the output"
      tcpSocket: "`tcpSocket`: a connection"
    explanations:
      exec: The kubelet runs the command in the container, and exit code 0 means success.
      ping: There is no ping probe. The kernel replies to pings even when the application hangs, so it would prove nothing.
      grpc: The kubelet calls the standard gRPC health service and expects SERVING. This has been stable since 1.27.
      httpGet: The kubelet sends a GET request to the Pod's IP address, and a status from 200 to 399 means success.
      log: There is no log probe. The kubelet does not read a container's output to judge its health.
      tcpSocket: The kubelet opens a TCP connection, and the probe succeeds if the connection is accepted.
  no-probes:
    stem: A Pod has no probes, and its application starts listening 60 seconds after the container starts. When does its Service begin to send it traffic?
    options:
      never: Never, because no probe marks it ready
      port-open: After 60 seconds, when the port opens
      running: As soon as the container is running
    explanations:
      never: A missing probe counts as successful, so the Pod is ready when its containers run.
      port-open: The kubelet tests a port only if a probe tells it to. Declaring a containerPort does not make it wait.
      running: A missing probe counts as successful, so the Pod is ready at once and clients are refused for 60 seconds.
  startup-again:
    stem: The kubelet restarts a container after its liveness probe fails. Does the startup probe run again?
    options:
      yes: Yes, at every container start
      once-per-pod: No, only at the Pod's first start
      on-new-pod: Yes, but in a replacement Pod
    explanations:
      yes: A restarted container has to start up again, so the kubelet runs its startup probe again.
      once-per-pod: Then the liveness probe would kill a slow application on its second start. The startup probe applies to every new container.
      on-new-pod: The Pod is not replaced. The container restarts in the same Pod, and the startup probe runs there.
  effects:
    stem: Match each event to what Kubernetes does.
    options:
      liveness-fails: The liveness probe fails failureThreshold times
      readiness-fails: The readiness probe fails failureThreshold times
      startup-fails: The startup probe uses up its budget
      all-succeed: All probes succeed, but the application returns wrong data
      restart: The container is killed, then restartPolicy decides
      no-traffic: The endpoint is marked not ready
      nothing: Nothing
    explanations:
      right: Liveness and startup failures kill the container, and a readiness failure marks the endpoint. Kubernetes cannot react to a fault that no probe detects.
      wrong: Liveness and startup probes kill the container, whereas a readiness probe withholds traffic. If all probes succeed, Kubernetes sees no problem.
  never-policy:
    stem: "A Pod has `restartPolicy: Never`. Its application hangs and does not exit when asked, and its liveness probe reaches the failure threshold. What happens to the Pod?"
    options:
      restarted: Its container is restarted
      failed: Its phase becomes Failed
      ignored: It keeps running unchanged
    explanations:
      restarted: The probe only gets the container killed. restartPolicy decides about a restart, and Never rules it out.
      failed: The kubelet kills the container with SIGKILL and does not restart it. The nonzero exit code makes the phase Failed.
      ignored: The kubelet kills the container under every restartPolicy. The policy affects only what happens afterward.
  detection:
    stem: "A liveness probe has `initialDelaySeconds: {delay}`, `periodSeconds: {period}`, `timeoutSeconds: {timeout}` and `failureThreshold: {failures}`. After an hour, the application hangs just after a successful probe. How many seconds later does the kubelet decide to kill it?"
    explanations:
      right: It takes {failures} consecutive failures. The probes start {starts} seconds after the last success, and the last one times out after {timeout} s.
      wrong: Multiply periodSeconds by failureThreshold, then add timeoutSeconds, because the last probe has to time out.
      probes/one-failure-is-enough: That is the time of the first failure. The kubelet waits for {failures} consecutive failures.
      probes/delay-again-after-ready: initialDelaySeconds applies only when the container starts, so it plays no part an hour later.
  order-of-a-restart:
    stem: An application with startup and liveness probes hangs, and does not exit when asked to with the signal SIGTERM. Put the events in order.
    options:
      first-failure: The liveness probe times out for the first time
      third-failure: The liveness probe times out for the third time in a row
      term: The kubelet sends SIGTERM
      kill: The kubelet sends SIGKILL
      new-container: A new container is started in the same Pod
      startup-succeeds: The new container's startup probe succeeds
    explanations:
      right: After three failures, the kubelet sends SIGTERM, waits for the grace period and sends SIGKILL. The new container then begins with its startup probe.
      wrong: The failures must reach the threshold first. SIGTERM comes before SIGKILL, and the startup probe tests the new container.
  redirect:
    stem: A Pod's only probe is an `httpGet` liveness probe on `/old`. The application responds with a 301 redirect to `/`, which returns 200. What does `kubectl get pod` show after five minutes?
    options:
      fails: RESTARTS 5 or more
      warns: RESTARTS 0, READY 0/1
      succeeds: RESTARTS 0, READY 1/1
    explanations:
      fails: The kubelet follows a redirect to the same host. The final response is 200, so the probe succeeds.
      warns: The Pod has no readiness probe, so it is ready while its container runs. The liveness probe follows the redirect and succeeds.
      succeeds: The kubelet follows a redirect to the same host, and the final response decides. Here that is 200.
  tcp-on-a-hung-app:
    stem: A Pod's only probe is a `tcpSocket` liveness probe on port 8080. The HTTP server on that port deadlocks. What happens in the next few minutes?
    options:
      blind: The probe keeps succeeding
      restarts: The container is restarted
      unready: The Pod becomes unready
    explanations:
      blind: The kernel accepts connections on behalf of the hung process, and a tcpSocket probe tests nothing more.
      restarts: A restart needs a failed probe, and the connection is still accepted. An httpGet probe would time out.
      unready: Without a readiness probe, the Pod is ready as long as its container runs.
  budget-field:
    stem: "A startup probe has `periodSeconds: 10`. Which field do you multiply that by to get the startup budget?"
    explanations:
      right: The kubelet allows failureThreshold failed attempts, one per period, before it kills the container.
      wrong: "The budget is failureThreshold × periodSeconds: the number of attempts times the time between them."
      probes/delay-instead-of-startup: initialDelaySeconds only postpones the first attempt. failureThreshold sets the number of attempts.
      probes/timeout-cures: timeoutSeconds limits the wait for one response. failureThreshold sets the number of attempts.
  pod-ip:
    stem: A Pod fails its readiness probe, but its application still works. A client connects directly to the Pod's IP address. What does it get?
    options:
      blocked: A refused connection
      answered: A response from that Pod
      rerouted: A response from another Pod
    explanations:
      blocked: Readiness changes only the Service's forwarding rules. It does not block the Pod's own address.
      answered: Traffic to a Pod's IP address does not use the Service's rules, so readiness has no effect on it.
      rerouted: Only traffic to a Service's address is distributed between Pods. A Pod's address leads to that Pod.
  database-down:
    stem: Six replicas have a liveness probe on `/healthz`, which queries a database. The database goes down for two minutes. What happens to the containers?
    options:
      only-errors: They return errors but keep running
      heals: They restart once and then recover
      all-restart: They all restart again and again
    explanations:
      only-errors: That would be true if the probe tested only the process. This one fails, so the kubelet kills the containers.
      heals: A restart cannot repair the database, so the new containers fail the same probe.
      all-restart: Every replica's probe fails, before and after each restart. The growing back-off then delays recovery.
  default-threshold:
    stem: With default settings, how many consecutive failures of a liveness probe make the kubelet kill the container?
    explanations:
      right: failureThreshold defaults to 3. With the default period, a fault must last about half a minute.
      wrong: failureThreshold defaults to 3, and any success in between resets the count to zero.
      probes/one-failure-is-enough: One slow response would then kill a healthy container. The default is three consecutive failures.
  same-pod:
    stem: A failed liveness probe restarts the container of the Pod `web-1`. What has changed afterward?
    options:
      new-pod: The Pod's name
      same: The restart count
      same-node-new-ip: The Pod's IP address
    explanations:
      new-pod: The kubelet restarts the container inside the existing Pod. A probe does not delete or replace Pods.
      same: Only the container is new. The Pod keeps its name, its node and its IP address.
      same-node-new-ip: The address belongs to the Pod's sandbox, which a container restart does not affect.
  ready-is-not-healthy:
    stem: A Service has three Pods without probes, and one of them hangs. What share of new connections through the Service gets no response?
    options:
      a-third-fail: About one third
      none-fail: None of them
      all-fail: All of them
    explanations:
      a-third-fail: The hung Pod still counts as ready, so it receives about a third of the connections.
      none-fail: A Service does not test its Pods. Without a readiness probe, nothing marks the hung Pod as unready.
      all-fail: Each connection goes to one Pod, and the two healthy Pods still respond to theirs.
  what-liveness-asks:
    stem: A web application needs a database and two other services. What should its liveness probe test?
    options:
      database: Whether its database responds to a query
      own-loop: Whether its own process handles requests
      neighbours: Whether the two other services are healthy
    explanations:
      database: A restart cannot repair the database, so an outage would restart every replica for nothing.
      own-loop: "A liveness failure causes a restart, so the probe should test what a restart can repair: the process itself."
      neighbours: One failing service would then restart all of its callers. Dependencies belong in a readiness probe, if anywhere.
  longest-wait:
    stem: A container keeps crashing. With default settings, what is the longest that the kubelet waits before restarting it?
    options:
      no-wait: It does not wait
      no-limit: There is no limit
      five-minutes: About five minutes
    explanations:
      no-wait: Only the first restart is immediate. Then the kubelet waits 10 seconds, 20, 40 and so on.
      no-limit: The wait doubles only up to five minutes, and it resets after ten minutes without a failure.
      five-minutes: The wait starts at 10 seconds and doubles up to 300, so the container is still retried regularly.
  who-asks:
    stem: Which component sends the HTTP request of a readiness probe?
    options:
      kubelet: The node's kubelet
      api-server: The API server
      kube-proxy: The node's kube-proxy
    explanations:
      kubelet: The kubelet on the Pod's node runs all three kinds of probe, and reports the results in the Pod's status.
      api-server: The API server only stores the result. Probes keep running while it is down.
      kube-proxy: kube-proxy turns EndpointSlices into forwarding rules, but it does not send any requests to Pods.

  wrong-path:
    stem: |-
      A new Pod stays at `READY 0/1`. These are its warnings:

      ```text
      LAST SEEN           TYPE      REASON      OBJECT    MESSAGE
      97s                 Warning   Unhealthy   Pod/api   Readiness probe failed: Get "http://10.244.0.2:80/healthz": dial tcp 10.244.0.2:80: connect: connection refused
      9s (x11 over 96s)   Warning   Unhealthy   Pod/api   Readiness probe failed: HTTP probe failed with statuscode: 404
      ```

      Which of the probe's fields should you change?
    options:
      port: "`port`"
      path: "`path`"
      delay: "`initialDelaySeconds`"
    explanations:
      port: The connection was refused just once, during the start. Since then, a server has responded on this port.
      path: The failure that keeps recurring is a 404, so the server is up but does not know `/healthz`.
      delay: A delay would avoid the first warning, which is harmless. The later probes would still get a 404.
  readiness-does-not-shield:
    stem: |-
      An application needs a minute before it listens. With these probes, it restarts over and over.

      ```yaml
      readinessProbe:
        httpGet: { path: /ready, port: 8080 }
        initialDelaySeconds: 90
      livenessProbe:
        httpGet: { path: /healthz, port: 8080 }
      ```

      What is wrong?
    options:
      independent: Liveness does not wait for readiness
      unready: The container stays unready for too long
      timeout: The liveness timeout is too short
    explanations:
      independent: The liveness probe begins at once, and fails three times within about 30 seconds. A startup probe would hold it back.
      unready: A container can be unready for any length of time. Readiness affects traffic, and restarts nothing.
      timeout: A closed port refuses the connection at once, so the probe fails however long it is willing to wait.
  short-budget:
    stem: |-
      An application opens its port after 40 seconds. With these probes, it is restarted over and over, and never gets that far.

      ```yaml
      startupProbe:
        httpGet: { port: 8080 }
        periodSeconds: 5
        timeoutSeconds: 20
        failureThreshold: 3
      livenessProbe:
        httpGet: { port: 8080 }
        periodSeconds: 5
      ```

      What is wrong?
    options:
      liveness: The liveness probe has no initial delay
      timeout: The timeout is shorter than the start
      budget: The startup probe allows too few failures
    explanations:
      liveness: It needs none, because the kubelet does not run it until the startup probe has succeeded, which never happens here.
      timeout: A closed port refuses the connection at once, so the probe never waits. A timeout of a minute would change nothing.
      budget: Three refused connections, five seconds apart, use up the budget in about 15 seconds. A `failureThreshold` of 20 would allow 100.
  time-to-start:
    stem: This application needs {start} seconds to open its port, and never gets that far. Make it ready within 75 seconds, and change only the startup probe.
    explanations:
      right: A startup probe allows about `periodSeconds` times `failureThreshold`, after any initial delay. A high threshold costs nothing, because the first success ends the probe.
      wrong: The startup probe must run at least once between seconds {start} and 75. Until the port opens, each attempt fails at once, whatever its timeout.
      liveness: The liveness probe has changed. It must stay as it is, so that a later hang is noticed just as quickly.
      blind: The startup probe now succeeds even if the port is still closed, so it cannot protect a slower start.
  why-unready:
    stem: The Pod `{pod}` runs, but does not become ready. Show what response its probe gets.
    explanations:
      right: A 404 means that the server is listening, but has no `/{path}`. So the probe's port is right, and its path is wrong.
      wrong: The Pod's status says only that it is not ready. The kubelet reports each failed probe elsewhere.
  who-gets-traffic:
    stem: You want to examine `{pod}` while it gets no traffic. Take it out of its Service without restarting it, and without editing any object.
    explanations:
      right: A failing readiness probe only stops the traffic. The container keeps running, and returns to the Service when you remove the file.
      wrong: Read what the readiness probe tests, and remember that its command runs inside the container.

misconceptions:
  startup-runs-once:
    belief: A startup probe runs only once, when the container starts.
    truth: It runs every periodSeconds until it first succeeds, and again at every container start.
  startup-never-stops:
    belief: A startup probe runs as long as the container lives.
    truth: It stops at its first success, and the liveness and readiness probes take over.
  readiness-restarts:
    belief: A failing readiness probe restarts the container.
    truth: It only marks the endpoint as not ready; the container is left alone.
  reachable-means-healthy:
    belief: An application that accepts connections is healthy.
    truth: The kernel accepts connections for a hung process too. Only a request reveals the hang.
  three-mechanisms:
    belief: "There are three probe mechanisms: HTTP, TCP and command."
    truth: "There are four: exec, httpGet, tcpSocket and, stable since 1.27, grpc."
  repairs-everything:
    belief: Probes repair any problem by themselves.
    truth: A probe can restart a container or mark it unready. It cannot repair anything outside the container.
  no-probe-means-not-ready:
    belief: Without a probe a Pod is never ready.
    truth: "A missing probe counts as success: the Pod is ready when its containers run."
  port-is-watched:
    belief: Kubernetes waits until the container's port is open.
    truth: The kubelet tests a port only if a probe tells it to.
  liveness-moves-the-pod:
    belief: A liveness failure replaces the Pod or moves it to another node.
    truth: The container is restarted in the same Pod, on the same node, with the same IP.
  liveness-always-restarts:
    belief: A liveness failure always restarts the container.
    truth: It kills the container; restartPolicy decides whether it is started again.
  never-switches-probes-off:
    belief: With restartPolicy Never a liveness probe has no effect.
    truth: The kubelet still kills the container. Its exit code then decides the Pod's phase.
  one-failure-is-enough:
    belief: The first failed probe makes the kubelet act.
    truth: failureThreshold failures in a row are needed, three by default.
  delay-again-after-ready:
    belief: initialDelaySeconds counts again before every detection.
    truth: It counts once, from the start of the container.
  redirect-fails:
    belief: A redirect makes an HTTP probe fail.
    truth: The kubelet follows a redirect to the same host, and a final status from 200 to 399 is a success.
  delay-instead-of-startup:
    belief: A long initialDelaySeconds is as good as a startup probe.
    truth: The delay also applies to fast starts, so it leaves a running container unwatched.
  timeout-cures:
    belief: A longer timeout stops a liveness probe from killing containers during an outage.
    truth: An error response fails the probe immediately, whatever the timeout.
  patience-is-free:
    belief: A large failureThreshold on liveness costs nothing.
    truth: Each extra failure that you allow delays the detection of a hang by one period.
  not-ready-is-unreachable:
    belief: A Pod that is not ready can no longer be reached.
    truth: Only new connections through a Service avoid it. Its own address and open connections still work.
  service-owns-the-pod-ip:
    belief: A request to a Pod's IP may be answered by another Pod of the Service.
    truth: Only a Service address is translated; a Pod IP leads to that Pod.
  restarts-need-a-crash:
    belief: A container is restarted only when its process crashes.
    truth: A failing liveness probe also gets a running process killed.
  service-knows-health:
    belief: A Service sends requests to healthy Pods only.
    truth: It sends them to ready endpoints; without a readiness probe a hung Pod is ready.
  one-pod-breaks-the-service:
    belief: One hung Pod makes the whole Service fail.
    truth: Only the connections that are sent to this Pod fail.
  liveness-checks-dependencies:
    belief: A liveness probe should test the application's dependencies.
    truth: "It should test only what a restart can repair: the process itself."
  restart-without-wait:
    belief: A failing container is restarted at once, every time.
    truth: "The kubelet backs off: 10 s, doubling up to 300 s."
  backoff-without-limit:
    belief: The wait between restarts doubles forever.
    truth: It is capped at five minutes, and resets after ten minutes without a failure.
  control-plane-probes:
    belief: The control plane runs the probes.
    truth: The kubelet on the Pod's own node runs all three kinds.
