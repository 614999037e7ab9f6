terms:
  - { term: static Pod, chinese: 静态 Pod }
  - { term: mirror Pod, chinese: 镜像 Pod }
steps:
  reboot: "Two Pods run on `worker-1`: `plain`, which came through the API server, and the static Pod `legacy`."
  mirror: kubectl lists the static Pod as `legacy-worker-1`.
  alone, stays: Run `web.yaml` on `worker-1` so that it starts after a reboot, even if the API server is down. You can copy it there with `ssh worker-1 tee PATH < web.yaml`.
  legacy-gone: |-
    Now retire `legacy` for good, so that `web` is the only static Pod on `worker-1`.

    `ssh worker-1 crictl ps`
predictions:
  reboot:
    ask: The API server is down and `worker-1` reboots. Which of the two Pods are running half a minute later?
    options:
      plain: plain
      legacy: legacy
  mirror:
    ask: In a healthy cluster, you run `kubectl delete pod legacy-worker-1`. What happens to that Pod's container?
    options:
      ended: it stops for good
      restarted: it stops and is restarted
      unnoticed: it keeps running
checks:
  reboot:
    title: "Prediction: which Pods start after the reboot"
    proves: The kubelet reads static Pods from disk, but needs the API server for all others.
  mirror:
    title: "Prediction: the effect of kubectl delete"
    proves: The API object is only a mirror, which the kubelet creates again.
  alone:
    title: web runs after a reboot without the API server
    proves: A static Pod needs only the kubelet and the runtime.
  stays:
    title: web survives kubectl delete
    proves: The kubelet now starts `web` by itself, whatever happens to the API server.
  legacy-gone:
    title: legacy no longer runs
    proves: Removing the file removes the Pod.
messages:
  reboot:
    expected: "{expected}"
    observed: "{row}: {answered}"
    next: After a reboot, the kubelet has to read each Pod's spec again. Work out where each one is stored.
  reboot/plain:
    expected: only legacy
    observed: you chose plain
    happened: "`plain` does not start again, and only `legacy` runs."
    next: The kubelet does not store ordinary Pod specs on disk. Work out where it would have to get this one.
  reboot/legacy:
    expected: only legacy
    observed: you left legacy out
    happened: "`legacy` starts again, even without the API server."
    next: A static Pod's manifest is on the node's own disk. Consider whether the kubelet needs anything else to start it.
  mirror:
    expected: "{expected}"
    observed: you answered {answered}
    next: kubectl deletes only the mirror Pod. Try it, then run `ssh worker-1 crictl ps`.
  mirror/ended:
    expected: it keeps running
    observed: "you answered: it stops"
    next: kubectl deletes only the mirror Pod, and the file remains. Try it, then run `ssh worker-1 crictl ps`.
  mirror/restarted:
    expected: it keeps running
    observed: "you answered: it is restarted"
    next: Only the mirror Pod is recreated. Compare the container's age before and after with `ssh worker-1 crictl ps`.
  alone:
    expected: web runs on worker-1
    observed: "running there: {running}"
    happened: After a test reboot without the API server, `web` did not start.
    next: Run `ssh worker-1 ls /etc/kubernetes/manifests`. What would the kubelet find there after a reboot?
  stays:
    expected: web runs on worker-1
    observed: "running there: {running}"
    happened: "`web` was no longer running after a test with `kubectl delete`."
    next: Run `ssh worker-1 ls /etc/kubernetes/manifests`. What would the kubelet find there after a reboot?
  ordinary:
    expected: web runs on worker-1
    observed: "running there: {running}"
    happened: After a test reboot without the API server, `web` did not start.
    next: You created `web` through the API server, so undo that. Where else could a rebooted node get its spec?
  legacy-gone:
    expected: legacy does not run
    observed: it is still running
    happened: "`legacy` is still on `worker-1`."
    next: Run `ssh worker-1 ls /etc/kubernetes/manifests`. Where does the kubelet get legacy from?
  mirror-deleted:
    expected: legacy does not run
    observed: it is still running
    happened: "`kubectl delete` removed only the mirror Pod, which does not stop a static Pod."
    next: Run `ssh worker-1 ls /etc/kubernetes/manifests`. Where does the kubelet get legacy from, and what did you delete?
  alone/other-pod:
    expected: the static Pod web, with the image from web.yaml
    observed: "{images}"
    happened: A container `web` runs, but its Pod's name or image differs from `web.yaml`.
    next: Copy `web.yaml` to the node's manifest directory without changing it.
  legacy-gone/renamed:
    expected: legacy does not run
    observed: it is still running
    happened: "`legacy` still runs, because the kubelet reads the renamed file too, whatever its extension."
    next: Move that file out of /etc/kubernetes/manifests, or remove it.
  legacy-gone/other:
    expected: web is the only static Pod on worker-1
    observed: "{pod} also runs"
    happened: The static Pod `{pod}` also runs.
    next: Remove that Pod's file from /etc/kubernetes/manifests on the node.
story:
  silence: the API server stops
  off: worker-1 is switched off
  on: worker-1 is switched on
  back: the API server is back
  deleted: web-worker-1 is deleted with kubectl
  ContainerStarted: "{container} starts"
  ContainerExited: "{container} exits"
hints:
  - The kubelet has two sources of Pods, and one of them is a directory on its own disk.
  - Adding a file to /etc/kubernetes/manifests starts a static Pod, and removing the file stops it.
  - Run `ssh worker-1 tee /etc/kubernetes/manifests/web.yaml < web.yaml`, then `ssh worker-1 rm /etc/kubernetes/manifests/legacy.yaml`.
simplified:
  - This control plane has one API server. Production clusters often have three.
