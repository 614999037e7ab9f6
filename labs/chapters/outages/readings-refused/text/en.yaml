steps:
  ready, lasting: |-
    Half of the weather stations' uploads fail, and nothing else in this shared cluster is as urgent. Find out what happened to `recorder`, and get it back to four ready Pods for good.

    `kubectl get pods`
checks:
  ready: { title: Four recorders are ready }
  lasting:
    title: Replaced recorders become ready too
    proves: The scheduler gives a free place to the waiting Pod with the highest priority.
  same: { title: The recorders keep their image and their CPU request }
  neighbors: { title: Other teams' Deployments are unchanged }
messages:
  ready:
    expected: 4 ready Pods
    happened: Fewer than four recorders are ready, so uploads keep failing.
    next: Read `kubectl get events`. What are the new Pods waiting for, and what became of the old ones?
  lasting:
    expected: 4 ready Pods again after the recorders are deleted
    happened: When the recorders were deleted, fewer than four came back in time.
    next: Read the events of a waiting recorder, and compare it with the Pods that run.
  same:
    expected: the original image, and a request of 1200m
    happened: "`recorder` no longer has its image with a CPU request of `1200m`."
    next: Undo that change. A smaller request would only hide a shortage from the scheduler.
  neighbors:
    expected: every Deployment of another team as it was
    observed: one was changed or deleted
    happened: Another team's Deployment was changed or deleted.
    next: Undo that command, or start over, and let the scheduler decide in your favor instead.
facts:
  full: A recorder fits only on a node where other Pods have left 1200m of CPU unrequested.
  priority: The Pods of `forecast` have the PriorityClass `standard`, with the value 1000.
hints:
  - "`kubectl get events --sort-by=.lastTimestamp` shows why the original Pods ended. `kubectl get pods -A` shows who has their places."
  - A Pod displaces only Pods of a lower priority. Compare `.spec.priority` of all Pods, and look at `kubectl get priorityclasses`.
  - Create a PriorityClass with a value above 1000, and name it in `priorityClassName` in the Pod template of `recorder`.
