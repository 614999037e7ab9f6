steps:
  rule: All three replicas of `web` sit on `worker-1`, so one failure would stop them all. Repair the spread constraint in `web.yaml`, which should keep the nodes level, and press **Apply**.
  even: The rollout begins with three old Pods on `worker-1`. Make it end with one replica on each of the three nodes.
  drain: The constraint must also allow for maintenance. When a node is drained, have its replica start again on another.
checks:
  rule:
    title: The constraint keeps the Pods of web level across nodes
    proves: A constraint counts only the Pods that its selector matches.
  even:
    title: Each node runs one replica
    proves: During a rollout, the old Pods must be left out of the count.
  drain:
    title: All three replicas run again after a node is drained
    proves: With `nodeTaintsPolicy` set to `Honor`, a cordoned node is left out of the count.
messages:
  rule:
    expected: a constraint by hostname, with a maximum skew of 1, that counts the Pods of web
    observed: the template has no such constraint
    happened: No constraint keeps the nodes within one `web` Pod of each other.
    next: Read the constraint beside `kubectl get pods --show-labels`. Which Pods does it count, and across what?
  even:
    expected: one Pod on each node
    happened: "The replicas ended up here: {found}."
    next: The scheduler also counted the old Pods. Which label tells revisions apart, and could go in `matchLabelKeys`?
  drain:
    expected: 3/3 replicas after a drain
    happened: After `worker-2` was drained, `web` did not return to three ready replicas.
    next: The cordoned node still counts, with zero Pods. Look up the constraint's `nodeTaintsPolicy`.
hints:
  - Start with the constraint's selector. Then apply the file, and see where the new Pods go while the old ones are still on `worker-1`.
  - The constraint should count only the Pods of the new revision, and should not count a cordoned node as an empty one.
  - "Select `app: web`, and add `matchLabelKeys: [pod-template-hash]` and `nodeTaintsPolicy: Honor` to the constraint."
