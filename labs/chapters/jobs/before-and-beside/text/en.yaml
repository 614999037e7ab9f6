checks:
  fetched:
    title: fetch finishes before the program starts
    proves: The kubelet starts the containers only after every ordinary init container has succeeded.
  shipped:
    title: shipper prints the program's log
  complete:
    title: The Job completes
    proves: The kubelet stops a sidecar when the main container has finished.
  program: { title: The command of the container export is unchanged }
messages:
  fetched:
    expected: a container fetch that the program waits for
    observed: the Job has no container of that name, or starts it together with the program
    next: "`kubectl describe job export` lists the containers in two groups. Those of one group start without waiting for each other."
  shipped:
    expected: the exported customer in the log of shipper
    next: Run `kubectl logs job/export --all-containers`, and compare each container's `Mounts` in `kubectl describe pod`.
  shipped/longer:
    expected: a shipper that runs for as long as the program does
    observed: it missed the later lines of a longer export
    next: The helper cannot know how long an export takes. Which kind of container does the kubelet stop when the program ends?
  complete:
    expected: a complete Job
    next: Run `kubectl describe pod -l job-name=export`. Which container has failed, or is still running?
  program:
    expected: the original command
    observed: another command
    next: Copy your helpers and start over to get the original back.
  fetched/waits:
    expected: the program starts only after the download
    observed: fetch is a sidecar, and the program started without the list while crm was unreachable
    next: The kubelet waits only until a sidecar has started. Which kind of container has to finish first?
  shipped/source:
    expected: an export of the list that crm serves at the time
    observed: after the list changed, the next export lacked the new customer
    next: Compare the command of fetch with the task.
hints:
  - "`kubectl logs job/export` shows why the program fails. Which helper must end before it starts, and which never ends by itself?"
  - Both helpers go under `initContainers`, and both need the volume `work`. One field turns the second into a sidecar.
  - "Copy the `volumeMounts` of `export` into both helpers. Give `shipper`, and only `shipper`, `restartPolicy: Always`."
