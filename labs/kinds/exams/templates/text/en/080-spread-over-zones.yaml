title: Spread replicas over failure domains
task: |
  Change only the Deployment `<<app>>` in the namespace `<<namespace>>`. Both of its replicas must keep running.

  1. With node affinity, allow its Pods only on nodes whose label `pool` is `<<pool>>` or `compute`.
  2. With a topology spread constraint, let the numbers of its Pods for the values of the node label `<<key>>` differ by at most one. A Pod that would break this rule must stay Pending.
checks:
  pools: The Pods can run only in the two pools
  spread: The constraint keeps the Pods evenly spread
phrases:
  affinity: the template has no required node affinity
  nodes: "the Pods are on these nodes, or in these phases: {found}"
  constraint: "no spread constraint has this key, `maxSkew: 1` and `DoNotSchedule`"
explanation: |
  `In` accepts any of its values. A spread constraint counts only the Pods that its `labelSelector` matches, so without one it does not spread them.
