terms:
  - { term: SIGTERM, chinese: 终止信号 }
  - { term: grace period, chinese: 宽限期 }
predictions:
  first:
    ask: With the original `app.yaml`, which process is PID 1 in the container?
    options:
      program: web-app, the application
      shell: sh, which runs the script
      pause: pause, from the Pod's sandbox
  seconds:
    ask: How many seconds after the deletion does that container end?
  code:
    ask: What is its exit code?
    options:
      "0": "0"
      "137": "137"
      "143": "143"
checks:
  predict-first:
    title: "Prediction: PID 1"
    proves: The container's command is PID 1, and whatever a shell starts is its child.
  predict-seconds:
    title: "Prediction: how long the shutdown takes"
    proves: The kernel discards a signal for which PID 1 has no handler, so the whole grace period passes.
  predict-code:
    title: "Prediction: the exit code"
    proves: 137 is 128 + 9, which means that SIGKILL ended the process.
  in-time:
    title: The container ends within 8 seconds of the deletion
    proves: The signal reaches a process that acts on it.
  drained:
    title: The application finishes its work
    proves: It receives SIGTERM, uses its 4 seconds and exits with code 0.
  serves:
    title: web-app serves on port 8080 until the Pod is deleted
    proves: The application works normally until it is deleted.
  same-app:
    title: The image, DRAIN_SECONDS and the grace period of 30 seconds are unchanged
    proves: A shorter wait would only hide the cause.
messages:
  drained/script:
    expected: web-app receives SIGTERM and runs for 4 more seconds
    observed: the script exited with code 0, but web-app was not signaled or did not finish
    next: A trap handles the signal only in the shell. Read `kubectl logs app` during a deletion. Does web-app ever hear of it?
  predict-first/program:
    expected: sh, which runs the script
    observed: "you predicted: web-app"
    next: PID 1 is the process that `command` names. Run `kubectl exec app -- ps` to see it.
  predict-first/pause:
    expected: sh, which runs the script
    observed: "you predicted: pause"
    next: "pause is PID 1 only with `shareProcessNamespace: true`. Run `kubectl exec app -- ps` to see this container's processes."
  predict-seconds:
    expected: "{expected}"
    observed: you answered {answered}
    next: Only PID 1 gets SIGTERM. Work out whether it handles the signal, and what ends the container if it does not.
  predict-seconds/handler:
    expected: "{expected}"
    observed: you answered {answered}, the time that the application needs
    next: The application never receives SIGTERM, because the shell does not forward it. Work out what ends the container instead.
  predict-seconds/at-once:
    expected: "{expected}"
    observed: you answered {answered}
    next: The kernel discards SIGTERM if PID 1 has no handler for it. Work out what ends the container instead.
  predict-code/0:
    expected: "137"
    observed: you predicted 0
    next: The application never receives the signal, so it does not exit normally. Add 128 to the number of SIGKILL.
  predict-code/143:
    expected: "137"
    observed: you predicted 143
    next: 143 means that SIGTERM killed the process, but PID 1 survives it. Add 128 to the number of SIGKILL.
  in-time:
    expected: the container ends within 8 s
    observed: it ended after {seconds} s, with code {code}
    next: The application did not get SIGTERM promptly. Run `kubectl exec app -- ps` to see which process is PID 1.
  drained:
    expected: 4 s of work after the signal, then exit code 0
    observed: it ended after {seconds} s, with code {code}
    next: Run `kubectl exec app -- ps`. Which process receives SIGTERM, and what does it do with the signal?
  shell-first:
    expected: the application receives SIGTERM and exits with code 0
    observed: it ended after {seconds} s, with code {code}, and PID 1 is a shell
    next: Run `kubectl exec app -- ps`. Which process receives SIGTERM, and what does it do with the signal?
  grace-changed:
    expected: the application receives SIGTERM and exits with code 0
    observed: it ended after {seconds} s, with code {code}
    next: Changing the grace period only moves SIGKILL. Restore 30 seconds, and check which process is PID 1.
  shared-processes:
    expected: 4 s of work after the signal, then exit code 0
    observed: it ended after {seconds} s, with code {code}
    next: With a shared PID namespace, SIGTERM ends the shell, and the container with it. Which process in `kubectl exec app -- ps` should get the signal?
  hook-kills:
    expected: 4 s of work after the signal, then exit code 0
    observed: it ended after {seconds} s, with code {code}
    next: Look at the signal that your hook sends. Can an application finish its work after that one?
  hook-misses:
    expected: the application receives SIGTERM and exits with code 0
    observed: it ended after {seconds} s, with code {code}
    next: Compare the process that your hook signals with the list in `kubectl exec app -- ps`.
  hook-waits:
    expected: the application receives SIGTERM and exits with code 0
    observed: it ended after {seconds} s, with code {code}
    next: A pause only delays the signal. Run `kubectl exec app -- ps` to see which process gets it afterward.
  serves:
    expected: web-app responds on port 8080 until the Pod is deleted
    observed: requests failed before the deletion
    next: The application did not start, or exited early. Check that the command still runs `web-app`.
  same-app:
    expected: Pod app with its image, DRAIN_SECONDS 4 and a grace period of 30 s
    observed: "{what}"
    next: That change hides the problem instead of fixing it. Undo it, and change the command.
phrases:
  drain: DRAIN_SECONDS is {value}
  grace: the grace period is {seconds} s
story:
  deleted: the Pod is deleted
  Killing: "{message}"
  SignalSent: "SIG{signal} is sent to PID 1"
  ContainerExited: the container exits with code {exitCode}
  FailedPreStopHook: the preStop hook fails
hints:
  - Run `kubectl exec app -- ps`. Only the process with PID 1 receives SIGTERM.
  - The shell is PID 1 and does not forward signals. One shell command replaces the shell with the application.
  - Change the line `web-app` to `exec web-app`, and remove the echo after it.
simplified:
  - The simulated shell follows BusyBox ash. Some shells replace themselves with the last command of `-c`, but this script has a command after the application, so none can.
