level:
  learned: "kubectl shows the kubelet's last report, so `Running` can be old news. Next, you are the detective."
checks:
  lie:
    title: The shop is dead, but kubectl says Running
    proves: A Pod's status is its kubelet's last report.
messages:
  lie:
    expected: a dead Pod that is reported as Running
    observed: the Pod runs
    happened: "kubectl says Running, and so far that is true."
    next: "Click Crash, and watch which component on `worker-1` reacts."
  restarted:
    expected: a dead Pod that is reported as Running
    observed: the Pod runs
    happened: "Caught: a component on `worker-1` reported the crash, and restarted the container."
    next: "Stop that component first, with the command below the task."
  back-off:
    expected: a dead Pod that is reported as Running
    observed: a reported crash
    happened: "Caught again: after repeated crashes, the kubelet waits longer before each restart."
    next: "Wait for Running, or start over. Then silence the witness first."
  unwatched:
    expected: a dead Pod that is reported as Running
    observed: the Pod runs
    happened: "The witness is asleep, and the container runs on without it."
    next: "Now is your chance."
  too-late:
    expected: a dead Pod that is reported as Running
    observed: a reported crash
    happened: "Too late: the kubelet had already reported the crash."
    next: "Start over, and stop it while the Pod is Running."
  wrong-node:
    expected: a dead Pod that is reported as Running
    observed: the Pod runs
    happened: "Every node has its own kubelet, and you stopped the one on `control-plane`."
    next: "Which node is the shop on?"
  no-unit:
    expected: a dead Pod that is reported as Running
    observed: an unknown unit
    happened: "systemd does not know that name: five of the six components run in Pods."
    next: "Which component runs Pods?"
  silent:
    expected: a dead Pod that is reported as Running
    observed: no Pod
    happened: "Now kubectl cannot show the Pod at all, which is not a lie."
    next: "Start over, and look for the witness on `worker-1`."
hints:
  - "Run `ssh worker-1 systemctl stop kubelet`, and then click Crash."
