terms:
  - { term: Pod IP, chinese: Pod 地址 }
  - { term: readiness probe, chinese: 就绪探针 }
steps:
  both-run, shop-answers, admin-answers: The Service `office` should reach `shop` on port 80 and `admin` on 81. Press **Apply**, find out what goes wrong, and correct `office.yaml`, keeping both in one Pod.
  own-probe: If `admin` hangs, it alone must become unready within a minute. Arrange that without editing either health check (`readinessProbe`).
  fails: In the original file, both servers had `PORT` set to 8080. `admin` starts a second after `shop`.
  shown: Each of the two containers has its own readiness probe.
predictions:
  fails:
    ask: With the original `office.yaml`, which container keeps exiting?
    options:
      none: neither
      shop: shop, which listens first
      admin: admin, which listens second
      both: both
  shown:
    ask: What does the READY column show after a minute?
checks:
  predict-fails:
    title: "Prediction: which container fails"
    proves: A Pod has one set of ports, so the second server finds its port taken.
  predict-shown:
    title: "Prediction: the READY column"
    proves: READY counts the containers that are ready.
  both-run:
    title: Both containers keep running
    proves: Each server in the Pod has its own port.
  shop-answers:
    title: shop responds on port 80
    proves: The Pod is ready, and the Service reaches the first server.
  admin-answers:
    title: admin responds on port 81
    proves: The second server listens on the Service's target port.
  own-probe:
    title: admin's probe notices within a minute when admin hangs
    proves: A probe goes to a port on the Pod's address, whichever container listens there.
  one-pod:
    title: There is still one Pod, with both containers, their images and a readiness probe for each
    proves: Two servers can share a Pod if their ports differ.
messages:
  predict-fails/none:
    expected: admin
    observed: "you predicted: neither"
    next: The containers share one set of ports, so only one can listen on 8080. Read `kubectl logs office -c admin`.
  predict-fails/shop:
    expected: admin
    observed: "you predicted: shop"
    next: The first process to bind a port keeps it. Compare the two values of START_SECONDS.
  predict-fails/both:
    expected: admin
    observed: "you predicted: both"
    next: One server gets the port and keeps running. Work out which of them binds it first.
  predict-shown/2/2:
    expected: "{expected}"
    observed: you answered {answered}
    next: admin exits soon after each start, so it does not stay ready. Check with `kubectl get pod office`.
  predict-shown/0/2:
    expected: "{expected}"
    observed: you answered {answered}
    next: READY counts containers separately, and shop is healthy. Check with `kubectl get pod office`.
  both-run:
    expected: both containers keep running
    observed: "{container} exited, {restarts} restarts"
    happened: A container in `office` did not keep running.
    next: Read why it exits in `kubectl logs office --all-containers`.
  shop-answers:
    expected: a response to every request on port 80
    observed: "{answered} of {asked}"
    happened: On port 80, {answered} of {asked} requests got a response.
    next: Are both containers ready, and does `shop` still listen on 8080?
  admin-answers:
    expected: a response to every request on port 81
    observed: "{answered} of {asked}"
    happened: On port 81, {answered} of {asked} requests got a response.
    next: Are both containers ready, and which port does `admin` log?
  own-probe:
    expected: admin becomes unready when it hangs
    observed: it stayed ready, or was never ready
    happened: When `admin` hung, the probes did not single it out.
    next: Follow each probe in `kubectl describe pod office`. Which server responds to it?
  own-probe/crossed:
    expected: shop is unaffected when admin hangs
    observed: a probe of shop tests port {port}, where admin listens
    happened: A probe of `shop` tests port {port}, so it would fail when `admin` hangs.
    next: Each probe calls the port that it names. Compare each `containerPort` with that container's PORT.
  probe-of-the-other:
    expected: admin becomes unready when it hangs
    observed: it stayed ready
    happened: "If `admin` hung, its probe would not notice."
    next: Follow each probe in `kubectl describe pod office`. Which server responds to it?
  one-pod:
    expected: one Pod with shop, admin and a readiness probe for each
    observed: "{what}"
    happened: "More than the ports changed: {what}."
    next: Restore that part of the original Pod.
  both-run/fields:
    expected: a different port for each server
    observed: both listen on {port}
    happened: Both servers would try to listen on port {port}.
    next: Read `kubectl logs office -c admin`. How many sets of ports does a Pod have?
  answers/fields:
    expected: port {port} of the Service leads to {name}
    observed: it leads to {target}, and {name} does not listen there
    happened: Port {port} of the Service does not reach `{name}`.
    next: Compare the target ports in `kubectl describe service office` with the port that each server logs.
  own-probe/fields:
    expected: admin's probe tests admin
    observed: it tests port {asked}, but admin listens on {port}
    happened: The probe of `admin` does not test port {port}, where it listens.
    next: Each probe calls the port that it names. Compare each `containerPort` with that container's PORT.
  own-probe/declared:
    expected: a `containerPort` that matches the `PORT` of {name}
    observed: it declares {declared}, where it does not listen
    happened: "`{name}` declares port {declared}, but does not listen there."
    next: Correct that number. Whatever uses the port's name would reach the wrong port.
phrases:
  pod-count: there are {count} Pods
  no-container: there is no container {name} with its image
  no-probe: a readiness probe is missing
story:
  clients: two clients start sending requests to the Service
  hangs: admin hangs
  ContainerExited: "{container} exits with code {exitCode}"
  Unhealthy: "{message}"
hints:
  - Run `kubectl logs office -c admin` to see why the container exits.
  - Each server needs its own port, and must declare it as its `containerPort`. `service.yaml` shows which port admin should use.
  - In the admin container, set PORT to "8081" and `containerPort` to 8081.
simplified:
  - The sample application reads its port from a variable. Servers such as nginx read it from a configuration file.
