title: A CPU request without its unit
change: The CPU request of `<<worker>>` was meant to become <<cores>>m, but the `m` was left out.
explanation: >-
  A CPU quantity without a suffix counts whole cores. The scheduler compares requests with what a node can allocate, not with what is in
  use, so the new Pod fitted nowhere although the nodes were idle. Add the unit to the request and to the limit.
diagnosis:
  - The worker's new Pod is `Pending`.
  - No node has enough CPU for it.
  - It requests <<cores>> cores.
wrong:
  no-requests: Without requests, the scheduler reserves nothing for a Pod, and the kubelet evicts it first when a node runs short.
