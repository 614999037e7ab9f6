title: An anti-affinity rule that leaves no room for a rollout
change: "The API was limited to one replica for each node. A later release also set `maxUnavailable: 0`, to keep the full capacity."
explanation: >-
  The Deployment had to start a third Pod before it could stop an old one, but both workers already had a replica. Each setting is sensible
  alone, and together they need a spare node. Let the rollout stop one Pod first, with `maxUnavailable: 1`.
diagnosis:
  - Each worker has an old Pod, and the new one is `Pending`.
  - An anti-affinity rule excludes both workers.
  - The rollout may not stop an old Pod first.
wrong:
  no-rule: That rule keeps the replicas on different nodes, so that one failure cannot stop them all.
