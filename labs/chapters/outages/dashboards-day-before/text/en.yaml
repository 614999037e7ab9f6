steps:
  ready: |-
    Tomorrow, the Deployment `metrics` restarts with 2560 MiB of write-ahead log, and no alert can fire until it is back. Prepare it to be ready within 150 seconds.

    `kubectl logs deployment/metrics`
  reserve: One day the log will be twice as large. Make sure that `metrics` also starts with 5120 MiB, within five minutes.
checks:
  ready:
    title: The store is back in time with tomorrow's log and the new setting
    proves: A startup probe only decides whether a start may finish. The CPU limit decides how long it takes.
  reserve:
    title: It also starts with a log of twice that size
    proves: A generous startup probe costs nothing, because it ends at its first success.
  data: { title: No measurements are lost }
  watched: { title: A store that hangs after its start is restarted within two minutes }
messages:
  ready:
    expected: 1 ready Pod
    happened: In a test of tomorrow's restart, `metrics` was not ready after 150 seconds.
    next: More patience would not shorten the log's replay. What holds it back?
  reserve:
    expected: 1 ready Pod
    happened: With 5120 MiB of log, `metrics` was not ready after five minutes.
    next: Compare the replay of 5120 MiB with what the startup probe allows.
  ready/changed:
    expected: the store runs with the colleague's setting
    observed: the change never reached its Pod
    happened: Tomorrow's change of a setting never reached the Pod of `metrics`.
    next: Holding back every restart only postpones this one. Let the Deployment roll out.
  ready/responds:
    expected: the store responds to requests
    observed: its Pod counts as ready, but the store does not respond
    happened: The Pod counts as ready, but `metrics` does not respond.
    next: Without probes, a Pod is ready as soon as its container runs. Keep them, and give the start more time.
  data:
    expected: every file of the store is still there
    observed: files are missing
    happened: The write-ahead log of `metrics` is no longer intact.
    next: Undo that command, or start over, because the latest measurements exist nowhere else.
  data/mount:
    expected: the same image, with the whole claim `metrics` at `/data`
    observed: the image or the mount was changed
    happened: "`metrics` no longer runs its image with its whole claim at `/data`."
    next: Undo that change. Without its files, the store has nothing to show.
  watched:
    expected: a restart within two minutes after the store stops responding
    observed: it still hangs
    happened: When a test made `metrics` hang, two minutes passed without a restart.
    next: Only the start needs more time. Which probe is in charge of it?
story:
  grows: The write-ahead log grows to 2560 MiB.
  change: A colleague changes a setting, and the store restarts.
hints:
  - Compare the times of the conditions `PodScheduled` and `Ready` in `kubectl get pods -o yaml`.
  - The replay takes about 40 seconds for 512 MiB, and the container is throttled by its CPU limit meanwhile.
  - Raise the CPU limit to 1, and the startup probe's `failureThreshold` to 40.
simplified:
  - The store replays 25 MiB a second with a whole CPU. Its log is never written or compacted by itself.
