title: A policy that admits the addresses of one node
change: The API's NetworkPolicy was rewritten from a firewall's rules. It admits `<<cidr>>`, the subnet of one Pod of the front end.
explanation: >-
  Each node has its own Pod CIDR, so the other replica of the front end was outside that block, and its connections were dropped. The
  policy also admitted every other Pod of the first node. `ipBlock` is meant for addresses outside the cluster. Select Pods by their labels.
diagnosis:
  - Only one Pod of the front end times out.
  - The two Pods have addresses in different subnets.
  - The API's policy admits only one of them.
wrong:
  all-pods: A range of Pod addresses admits every Pod that gets one of them, from any namespace.
