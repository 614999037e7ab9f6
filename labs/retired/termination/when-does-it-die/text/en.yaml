terms:
  - { term: grace period, chinese: 宽限期 }
  - { term: preStop hook, chinese: 终止前钩子 }
  - { term: SIGKILL, chinese: 强制终止信号 }
predictions:
  tidy:
    ask: "`tidy` needs 5 seconds after SIGTERM. When does its container end?"
  hook:
    ask: "`hook` has a preStop hook of 20 seconds and needs 5 seconds after SIGTERM. When does its container end?"
  hook-and-slow:
    ask: "`hook-and-slow` has a preStop hook of 20 seconds and needs 15 seconds after SIGTERM. When does its container end?"
  long-hook:
    ask: "`long-hook` has a preStop hook of 35 seconds and needs 5 seconds after SIGTERM. When does its container end?"
  deaf:
    ask: "`deaf` ignores SIGTERM. When does its container end?"
  forced-object:
    ask: "`forced` ignores SIGTERM and is deleted with `--force --grace-period=0`. When is its object removed from the API?"
  forced-process:
    ask: When does the container of `forced` end on the node?
  tidy-code:
    ask: What is the exit code of `tidy`?
    options:
      "0": "0"
      "137": "137"
      "143": "143"
  slow-code:
    ask: What is the exit code of `hook-and-slow`?
    options:
      "0": "0"
      "137": "137"
      "143": "143"
  deaf-code:
    ask: What is the exit code of `deaf`?
    options:
      "0": "0"
      "137": "137"
      "143": "143"
checks:
  tidy:
    title: "`tidy`"
    proves: The grace period is a limit, so termination continues as soon as the application exits.
  hook:
    title: "`hook`"
    proves: SIGTERM follows the hook, so the two times add up.
  hook-and-slow:
    title: "`hook-and-slow`"
    proves: The hook counts toward the grace period, which leaves 10 of the 15 seconds needed.
  long-hook:
    title: "`long-hook`"
    proves: The kubelet abandons the hook at 30 seconds, then allows 2 seconds after SIGTERM.
  deaf:
    title: "`deaf`"
    proves: A process that ignores SIGTERM runs until SIGKILL ends it.
  forced-object:
    title: "`forced`: the object"
    proves: A force deletion removes the object without waiting for the node.
  forced-process:
    title: "`forced`: the process"
    proves: The process outlives its object, because the kubelet still allows 2 seconds.
  tidy-code:
    title: "`tidy`: exit code"
    proves: An application that exits in time chooses its own exit code.
  slow-code:
    title: "`hook-and-slow`: exit code"
    proves: SIGKILL interrupts the shutdown, which gives 128 + 9.
  deaf-code:
    title: "`deaf`: exit code"
    proves: SIGKILL ends the process, which gives 128 + 9.
messages:
  tidy:
    expected: "{expected}"
    observed: you answered {answered}
    next: Remember that the container ends when its application exits, at most 30 s after the deletion. Draw the timeline, then compare it with the log of the run.
  hook:
    expected: "{expected}"
    observed: you answered {answered}
    next: Remember that the hook runs first, then SIGTERM is sent. Draw the timeline, then compare it with the log of the run.
  hook-and-slow:
    expected: "{expected}"
    observed: you answered {answered}
    next: Remember that the hook's time is part of the 30 s. Draw the timeline, then compare it with the log of the run.
  long-hook:
    expected: "{expected}"
    observed: you answered {answered}
    next: Remember that the hook is abandoned at 30 s, and the application then gets the minimum time. Draw the timeline, then compare it with the log of the run.
  deaf:
    expected: "{expected}"
    observed: you answered {answered}
    next: Remember that a process that ignores SIGTERM runs until the grace period ends. Draw the timeline, then compare it with the log of the run.
  forced-object:
    expected: "{expected}"
    observed: you answered {answered}
    next: Remember that --force --grace-period=0 removes the object without waiting for the node. Draw the timeline, then compare it with the log of the run.
  forced-process:
    expected: "{expected}"
    observed: you answered {answered}
    next: Remember that the kubelet still stops the container, with the minimum of 2 s. Draw the timeline, then compare it with the log of the run.
  tidy/whole-grace:
    expected: "{expected}"
    observed: you answered {answered}, the whole grace period
    next: The grace period is only an upper limit. Use the time that the application needs.
  hook/whole-grace:
    expected: "{expected}"
    observed: you answered {answered}, the whole grace period
    next: The grace period is only an upper limit. Add the hook's time to the application's.
  hook/hook-beside:
    expected: "{expected}"
    observed: you answered {answered}, without the hook
    next: SIGTERM is sent only after the hook has finished. Add the hook's time.
  hook-and-slow/added:
    expected: "{expected}"
    observed: you answered {answered}, which exceeds the grace period
    next: The hook's time is part of the grace period. Work out when SIGKILL comes, counting from the deletion.
  long-hook/finishes:
    expected: "{expected}"
    observed: you answered {answered}, as if the hook could finish
    next: The kubelet abandons the hook when the grace period ends. Add the minimum time between SIGTERM and SIGKILL.
  long-hook/cut:
    expected: "{expected}"
    observed: you answered {answered}, the end of the grace period
    next: After abandoning the hook, the kubelet still sends SIGTERM. Add the minimum time before SIGKILL.
  deaf/term-kills:
    expected: "{expected}"
    observed: you answered {answered}, as if SIGTERM ended it
    next: A process can ignore SIGTERM. Work out when SIGKILL comes.
  forced-object/waits:
    expected: "{expected}"
    observed: you answered {answered}, as if the API server waited for the node
    next: Only a normal deletion waits for the kubelet. A force deletion removes the object immediately.
  forced-process/at-once:
    expected: "{expected}"
    observed: you answered {answered}, as if the process ended with the object
    next: Removing the object stops no process. The kubelet notices, sends SIGTERM and waits for the minimum time.
  forced-process/waits:
    expected: "{expected}"
    observed: you answered {answered}, the whole grace period
    next: The command replaced the grace period with 0. Use the kubelet's minimum time instead.
  tidy-code/137:
    expected: "0"
    observed: you answered {answered}
    next: 137 means SIGKILL, but this application exits long before the grace period ends. It chooses its own exit code.
  tidy-code/143:
    expected: "0"
    observed: you answered {answered}
    next: 143 means that SIGTERM killed the process. This application handles the signal and exits normally.
  slow-code/0:
    expected: "137"
    observed: you answered {answered}
    next: The application needs 15 s but has only 10, so it is killed. Add 128 to the number of SIGKILL.
  slow-code/143:
    expected: "137"
    observed: you answered {answered}
    next: The application handles SIGTERM, so it is SIGKILL that ends it. Add 128 to that signal's number, 9.
  deaf-code/0:
    expected: "137"
    observed: you answered {answered}
    next: This application never exits by itself, so it is killed. Add 128 to the number of SIGKILL.
  deaf-code/143:
    expected: "137"
    observed: you answered {answered}
    next: The application ignores SIGTERM, so it is SIGKILL that ends it. Add 128 to that signal's number, 9.
story:
  deleted: all six Pods are deleted, the last one by force
hints:
  - Draw a 30-second timeline for each Pod. Add the hook first, then the time that the application needs.
  - SIGKILL comes at 30 seconds, but never less than 2 seconds after SIGTERM. It gives the exit code 137.
  - The first five containers end at 5, 25, 30, 32 and 30 seconds. The forced Pod's object goes at 0 and its container at 2. The exit codes are 0, 137 and 137.
simplified:
  - The simulated kubelet learns of a deletion within milliseconds.
