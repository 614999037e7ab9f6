title: Reserve a node for one application
task: |
  The node `<<node>>` is to be reserved for the Deployment `<<app>>` in the namespace `<<namespace>>`.

  1. Taint the node with the key `<<key>>`, the value `<<app>>` and the effect `NoSchedule`.
  2. Let the scheduler place the Deployment's Pods on that node despite the taint. Do not use `nodeName`.
  3. Make sure that both replicas run there, and that none can be scheduled on another node.
checks:
  tainted: The node has the taint
  tolerated: New Pods can be scheduled on the tainted node
  confined: The Pods run on <<node>> and cannot go elsewhere
phrases:
  taint: the node does not have this taint
  phases: the phases of the Pods are {found}, or the template sets `nodeName`
  nodes: "the Pods are on these nodes, or in these phases: {found}"
explanation: |
  A toleration permits a node but does not attract the Pod to it. Add a node selector or a required node affinity as well.
