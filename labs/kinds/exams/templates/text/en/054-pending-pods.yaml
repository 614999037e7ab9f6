title: Get two Deployments scheduled
task: |
  Two Deployments in the namespace `<<namespace>>` have Pending Pods. Change only the Deployments, and do not use `nodeName`.

  1. Get `<<app>>` running. It must remain restricted to nodes with an SSD, which a node label identifies.
  2. Get `<<other>>` running, with the request of <<cpu>> millicores that its author intended.
checks:
  placed: <<app>> runs, and is restricted to the node with an SSD
  request: <<other>> runs with a request of <<cpu>>m
phrases:
  nodes: "the Pods are on these nodes, or in these phases: {found}"
  unrestricted: the template sets `nodeName`, or has neither a node selector nor a required node affinity
explanation: |
  The `FailedScheduling` event reports only the first filter that each node fails, so a second reason may appear only after you have fixed the first. A CPU quantity without `m` counts whole cores.
