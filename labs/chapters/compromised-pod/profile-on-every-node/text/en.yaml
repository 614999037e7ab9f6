terms:
  - { term: seccomp profile, chinese: seccomp 配置文件 }
steps:
  runs: |-
    The DaemonSet `resizer` does not start on `worker-2`. Find out what that node lacks, and supply it with `ssh` and `scp`.

    `kubectl get pods -o wide`
  refuses, writes: Both Pods run, but do both follow the approved `no-mkdir.json`? Try `mkdir /tmp/tools` in each, as an intruder would, and make seccomp refuse it.
checks:
  runs:
    title: A Pod is ready on each node
    proves: A Localhost profile must exist on the node that runs the container.
  refuses:
    title: The profile refuses mkdir on both nodes
    proves: Each node has its own copy of a profile, which is read when a container is created.
  writes: { title: The application can still write files }
messages:
  runs:
    expected: 2 ready Pods
    happened: "`resizer` is ready on {found} of 2 nodes."
    next: Read the warnings in `kubectl get events`. The approved profile is on your laptop, and `scp` copies it.
  refuses:
    expected: mkdir to be refused by the profile
    happened: "The profile did not stop a test: {found}."
    next: Which profile did that container load, and when? Look on its node.
  refuses/later:
    expected: mkdir to be refused in a new Pod too
    happened: "After the Pods were replaced, the profile did not stop a test: {found}."
    next: A new container reads the profile again, so the approved file must stay on both nodes.
  writes:
    expected: a file can be written in /tmp
    happened: "`resizer` cannot write a file in `/tmp` on `worker-1`."
    next: Refuse only the creation of directories, as the approved profile does, and keep the Pod running.
  writes/every-pod:
    expected: a file can be written in /tmp on both nodes
    happened: "`resizer` can write a file in `/tmp` on `worker-1`, but not in every Pod."
    next: Try it in each Pod, and refuse only the creation of directories, as the approved profile does.
  writes/later:
    expected: a file can be written in /tmp in a new Pod too
    happened: After the Pods were replaced, one could not write a file in `/tmp`.
    next: Compare the DaemonSet's template with `resizer.yaml`, and each node's profile with the approved one.
  refuses/no-profile:
    expected: a seccomp profile of the type `Localhost`
    observed: another type, or no profile
    happened: "`resizer` no longer uses the approved profile on either node."
    next: Undo that command. Keep the profile, and supply what the node needs to load it.
facts:
  missing: The runtime cannot load the seccomp profile from its node's disk.
  logging: The profile on `worker-1` only logs `mkdir`, and lets it succeed.
milestones:
  copied:
    gained: The approved profile is now on the disk of `worker-1`.
hints:
  - Read the events of the Pod on `worker-2`, and try `mkdir` in the Pod on `worker-1`. Then look below `/var/lib/kubelet/seccomp` on both nodes.
  - Two files with the same name need not have the same rules. And a running container keeps the filter with which it was created.
  - Create `/var/lib/kubelet/seccomp` on `worker-2`, copy `no-mkdir.json` there on both nodes, and run `kubectl rollout restart daemonset resizer`.
simplified:
  - The profile refuses one kind of call and allows all others, so it is weaker than `RuntimeDefault`. A profile for production lists the calls that it allows.
