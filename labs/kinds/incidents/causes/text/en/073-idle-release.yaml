title: A release that runs but does no work
change: Release 1.2 of the workers was rolled out, and straight afterwards a higher memory limit.
explanation: >-
  That release never finishes starting, and takes no receipts. The workers have no readiness probe, because no Service sends them traffic,
  so each new Pod counted as ready and the rollout replaced all the working ones. Go back to 1.0, which is two revisions ago. A readiness
  probe would have stopped the rollout at its first Pod.
diagnosis:
  - Receipts are waiting in the queue.
  - The workers run release 1.2, and have taken nothing since they started.
  - They report that they are not ready, but no probe asks them.
  - That release came with the last revision but one.
wrong:
  one-step-back: "`rollout undo` goes back by one revision, and the latest change need not be the harmful one. Compare the revisions with `rollout history --revision`."
  more-workers: More workers help only if each of them sends receipts. Check in their logs whether any does.
