steps:
  ready: |-
    Every dashboard has said “No data” since one harmless variable of the Deployment `metrics` changed. Find out why it does not come back, and get it ready.

    `kubectl get pods`
checks:
  ready:
    title: The metrics store is ready
    proves: The change only caused a restart. What a restart costs depends on the data.
  data: { title: No measurements are lost }
  watched: { title: A store that hangs after its start is restarted within two minutes }
messages:
  ready:
    expected: 1 ready Pod
    happened: In a test, `metrics` was still not ready five minutes later.
    next: Read `kubectl describe pods` and `kubectl logs deployment/metrics --previous`. What ends the container, and what is it doing then?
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
    next: Undo that change, and find out when and why the container is ended.
facts:
  replay: At each start, the server replays its write-ahead log before it is ready.
  probe: The startup probe allows 8 × 15 seconds, and then has the container restarted.
hints:
  - "`kubectl describe pod -l app=metrics` says why the container restarts, and its log says what it was busy with."
  - Each start replays the whole log from its beginning. The startup probe allows `periodSeconds` times `failureThreshold` for that.
  - Raise the startup probe's `failureThreshold` to 40, and wait a few minutes.
