steps:
  fetched: The Job's program fails without its customer list. Add a `busybox:1.37` container `fetch` that finishes `wget -O /work/customers.txt http://crm/` before the program starts, and press **Apply**.
  shipped, complete: |-
    The program logs only to a file, which `kubectl logs` cannot show. Add a `busybox:1.37` container `shipper` that runs `tail -F /work/export.log` beside it, and still lets the Job complete.

    `kubectl get jobs,pods`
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
    happened: The program does not wait for a container named `fetch`.
    next: Entries under `containers` do not wait for each other. Which other list does a Pod have?
  shipped:
    expected: the exported customer in the log of shipper
    happened: No container named `shipper` printed the exported customer.
    next: Read `kubectl describe pod -l job-name=export`. Did all three containers start, and do their `Mounts` agree?
  shipped/longer:
    expected: a shipper that runs for as long as the program does
    observed: it missed the later lines of a longer export
    happened: "`shipper` missed the later lines of a longer export."
    next: The helper cannot know how long an export takes. Which kind of container does the kubelet stop when the program ends?
  complete:
    expected: a complete Job
    happened: The Job did not complete.
    next: Run `kubectl describe pod -l job-name=export`. Which container has failed, or is still running?
  program:
    expected: the original command
    observed: another command
    happened: The container `export` no longer runs its original command.
    next: Restore that command, and change only your helpers.
  fetched/waits:
    expected: the program starts only after the download
    observed: fetch is a sidecar, and the program started without the list while crm was unreachable
    happened: While `crm` was unreachable, the program started without its list.
    next: The kubelet waits only until a sidecar has started. Which kind of container has to finish first?
  shipped/source:
    expected: an export of the list that crm serves at the time
    observed: after the list changed, the next export lacked the new customer
    happened: After the list changed, the next export lacked the new customer.
    next: Have `fetch` run `wget -O /work/customers.txt http://crm/`.
hints:
  - "`kubectl logs job/export` shows why the program fails. Which helper must end before it starts, and which never ends by itself?"
  - Both helpers go under `initContainers`, and both need the volume `work`. One field turns the second into a sidecar.
  - "Copy the `volumeMounts` of `export` into both helpers. Give `shipper`, and only `shipper`, `restartPolicy: Always`."
