title: A node that does not forward packets
change: A hardening profile for ordinary servers was applied to `<<node.db>>`. It turns IP forwarding off.
explanation: >-
  A node is the router of its Pods, so nothing passed between them and the rest of the cluster. The kubelet's heartbeats and probes start on
  the node itself and need no forwarding, so the node and its Pods stayed ready. Turn `net.ipv4.ip_forward` on, and correct the file that
  would turn it off again.
diagnosis:
  - All Pods are ready, but the one on `<<node.db>>` cannot even reach the API server.
  - That node does not forward packets.
  - A file sets that at every boot.
wrong:
  until-the-next-boot: A kernel setting lasts only until the node loads its settings again. Find out where the old value came from.
