terms:
  - { term: sidecar, chinese: 边车容器 }
  - { term: grace period, chinese: 宽限期 }
predictions:
  start-order:
    ask: In which order do the containers start?
    options:
      app: app
      logger: logger
      proxy: proxy
  stop-order:
    ask: In `calm`, in which order do they receive SIGTERM?
    options:
      app: app
      logger: logger
      proxy: proxy
  calm:
    ask: In `calm`, how many seconds after the deletion does the last container exit?
  late:
    ask: In `late`, when does each sidecar receive SIGTERM, and what is its exit code?
    options:
      logger: logger
      proxy: proxy
      signal: SIGTERM at
      code: exit code
checks:
  start-order:
    title: The start order
    proves: Sidecars start in the order of the list, before the application.
  stop-order:
    title: The stop order
    proves: The application stops first, then the sidecars in reverse order.
  calm:
    title: "`calm`: the total shutdown time"
    proves: The containers stop one after another, so their times add up.
  late-signal:
    title: "`late`: when the sidecars receive SIGTERM"
    proves: A sidecar waits for its turn, but not beyond the end of the grace period.
  late-code:
    title: "`late`: the sidecars' exit codes"
    proves: The Pod has one grace period. A sidecar gets what is left of it, or at least 2 seconds.
messages:
  start-order:
    expected: proxy, logger, app
    observed: you put “{first}” after “{second}”
    next: Sidecars are init containers, which start in list order before the application. Read the order in sidecars.yaml.
  stop-order:
    expected: app, logger, proxy
    observed: you put “{first}” after “{second}”
    next: The containers stop in the reverse of their start order. Check the signals in the log of the run.
  stop-order/sidecars-first:
    expected: app, logger, proxy
    observed: you stopped proxy before app
    next: The application needs its sidecars until it exits, so they stop after it. Reverse the start order.
  stop-order/same-order:
    expected: app, logger, proxy
    observed: you stopped proxy before logger
    next: The sidecar that started last stops first. Reverse the order of the list.
  calm:
    expected: "{expected}"
    observed: you answered {answered}
    next: Each container is signaled when the previous one has exited. Add up the three shutdown times.
  calm/all-at-once:
    expected: "{expected}"
    observed: you answered {answered}, as if all were signaled together
    next: Only ordinary containers are signaled together. Sidecars take turns, so add up the three shutdown times.
  late-signal:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: logger is signaled when app exits. proxy waits for logger, but only until the grace period ends.
  late-signal/all-at-once:
    expected: "{row}: {expected}"
    observed: you answered {answered}, the moment of the deletion
    next: A sidecar is not signaled until the application has exited. Start from app's 29 seconds.
  late-code:
    expected: "137"
    observed: "{row}: you answered {answered}"
    next: Each sidecar needs 5 seconds but gets only 2, so SIGKILL ends it. Add 128 to that signal's number.
  late-code/own-grace:
    expected: "137"
    observed: "{row}: you answered 0, as if it had its own grace period"
    next: The application has used up almost all of the Pod's grace period. Compare the 2 seconds that a sidecar gets with the 5 that it needs.
story:
  deleted: both Pods are deleted
hints:
  - A sidecar must be running for as long as the application is, so it starts earlier and stops later.
  - Containers start down the list and stop in reverse, one at a time. At 30 seconds, any sidecar that is still waiting is signaled and gets 2 seconds.
  - They start as proxy, logger, app and stop as app, logger, proxy. `calm` takes 14 seconds. In `late`, logger is signaled at 29 seconds and proxy at 30, and both exit with 137.
simplified:
  - The simulated kubelet notices a container's exit within 20 ms. A real one can take longer.
