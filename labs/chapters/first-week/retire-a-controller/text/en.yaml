steps:
  deployment: "Visitors use the Service `kiosk` all day, and an old ReplicationController is behind it. Finish and apply its successor in `kiosk.yaml`: two replicas of the image that runs now, with a readiness probe on `/ready` and a preStop pause."
  retired, next-release: The old Pods have no preStop pause, so deleting them now would lose requests. Roll out a label that only the new Pods have, add it to the Service's selector, wait a few seconds, and delete `kiosk-v1`.
checks:
  deployment:
    title: A Deployment runs two replicas of the version that visitors use
    proves: A ReplicationController's template can differ from its Pods, so the Pods are the evidence.
  retired: { title: The ReplicationController and its Pods are gone }
  visitors: { title: Visitors lose no request }
  next-release:
    title: A later rollout loses no request
    proves: With a readiness probe and a preStop pause, the next change needs no plan.
messages:
  deployment:
    expected: a Deployment kiosk with 2 ready replicas
    happened: There is no Deployment `kiosk` with two ready replicas.
    next: Apply `kiosk.yaml` once you have reviewed it, and watch `kubectl rollout status deployment/kiosk`.
  deployment/version:
    expected: the image that the Pods of kiosk-v1 were running
    happened: "`kiosk` runs {found}, which is not what visitors were using."
    next: A ReplicationController does not replace its Pods when its template changes. Read the image from a Pod.
  retired:
    expected: no ReplicationController kiosk-v1
    happened: The ReplicationController `kiosk-v1` still exists.
    next: Delete it once its Pods get no more requests.
  retired/pods:
    expected: no Pod of kiosk-v1
    happened: "`kiosk-v1` is gone, but not all of its Pods are."
    next: A Deployment does not adopt these Pods. Delete them once they get no more requests.
  visitors:
    expected: no failed request
    happened: Visitors' requests fail.
    next: Undo that command, or start over. New Pods must get requests only once ready, and old ones must leave the Service a few seconds before they stop.
  next-release:
    expected: no failed request during `kubectl rollout restart`
    happened: Requests failed during a test rollout of `kiosk`.
    next: Does the Pod template have a readiness probe and a long enough preStop pause? Does the Service also select the Pods of later revisions?
facts:
  probe: The Pods of `kiosk` have no readiness probe.
  pause: Nothing delays SIGTERM when a Pod of `kiosk` is deleted.
hints:
  - Compare the draft with a running Pod, as `kubectl get pods -o yaml` shows it. Then compare the Service's selector with the labels of the old and the new Pods.
  - The Service selects the draft's Pods as soon as they exist, so they need a readiness probe. The old Pods exit at once on SIGTERM, so take them out of the Service before you delete them.
  - "In the draft, set the tag `1.0`, and add a readiness probe, a preStop pause and a label such as `track: current`. Apply it, and wait for the rollout. Then add that label to the Service's selector, wait five seconds, and delete `kiosk-v1`."
simplified:
  - Next, you would commit the manifests to the team's repository.
  - Each request here opens a new connection. If clients keep theirs, the application must also close them before it exits.
