level:
  learned: "**FailedPreStopHook.** After a failed hook, SIGTERM comes at once. An `exec` hook needs its program in the image, unlike a `sleep` hook. What if SIGTERM never arrives?"
terms:
  - { term: preStop hook, chinese: 终止前钩子 }
  - { term: event, chinese: 事件 }
checks:
  warning:
    title: kubectl shows what failed
  cause:
    title: kubectl shows why
  no-lost:
    title: No request fails in the next release
facts:
  event: The kubelet reported `FailedPreStopHook`, but the event does not say why.
  missing: This image has neither `sleep` nor a shell, so the `exec` hook fails.
messages:
  logs:
    expected: the cause
    observed: the application's log
    happened: This is the running application's log, and a hook's errors never go there.
    next: The kubelet runs hooks, and reports in events. You can also try a hook's command yourself.
  warning:
    expected: a report of what failed
    observed: no command has shown one
    happened: In a test release, the old Pod exited while kube-proxy still routed to it.
    next: A deleted Pod takes its logs with it, but its events stay. Was there a warning?
  cause:
    expected: the error behind the warning
    observed: no command has shown it
    happened: The kubelet reported `FailedPreStopHook`, but the event does not say why.
    next: Can you make the same failure happen in the running Pod?
  cause/other-program:
    expected: the error behind the warning
    observed: the error of another program
    happened: The container could not start that program.
    next: What exactly does the hook ask it to run?
  guessed:
    expected: the cause
    observed: no command has shown it
    happened: No request fails now, but nothing has shown what was wrong with the old hook.
    next: What happens when the container runs that hook's command?
  guessed/short-hook:
    expected: the cause
    observed: no command has shown it
    happened: The `exec` hook is gone, but SIGTERM still comes before kube-proxy has caught up.
    next: Requests arrive for 3.5 s after the deletion. And why did the old hook not last that long?
  no-lost:
    expected: no failed request
    observed: "{lost} failed"
    happened: The old Pod exited while kube-proxy still routed to it, so {lost} requests failed.
    next: Find the cause before you change the file.
  no-binary:
    expected: no failed request
    observed: "{lost} failed"
    happened: This image has neither `sleep` nor a shell, so an `exec` hook has nothing to wait with.
    next: Which kind of hook needs nothing from the image?
  short-hook:
    expected: no failed request
    observed: "{lost} failed"
    happened: No hook delayed SIGTERM until kube-proxy had caught up, so {lost} requests failed.
    next: Requests arrive for 3.5 s after the deletion.
  no-pods:
    expected: no failed request
    observed: "{lost} failed"
    happened: The Deployment `web` has no ready Pod, so {lost} requests failed.
    next: "`kubectl get deployment,pods` shows what is left."
  gap:
    expected: no failed request
    observed: "{lost} failed"
    happened: The release left the Service without a ready endpoint for a while, and {lost} requests failed.
    next: Keep the default `strategy`, which starts the new Pod before it deletes the old one.
  no-release:
    expected: a release that replaces the Pod
    observed: the old Pod stayed
    happened: The test release never replaced the old Pod, so it did not try the hook.
    next: The Deployment must still be able to roll out.
hints:
  - Try the hook's command with `kubectl exec deploy/web -- sleep 5`.
  - "Write `preStop: { sleep: { seconds: 5 } }`, and run `kubectl apply -f web.yaml`."
simplified:
  - The release that installs a hook can still fail requests, because the old Pods lack it.
  - Events expire after an hour by default, so look soon after a release.
