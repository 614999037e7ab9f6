terms:
  - { term: NAT gateway, chinese: NAT 网关 }
  - { term: allow list, chinese: 白名单 }
steps:
  seen/red: A partner on the internet asks which addresses to allow. Your Pod `red` runs on `worker-1`, which has the public address 203.0.113.11.
  seen/green: "`green` runs on `worker-2`, which has the public address 203.0.113.12."
  seen/blue, seen/white: "`blue` and `white` run on two nodes in a private subnet, whose NAT gateway has the address 203.0.113.100."
  seen/agent: "`agent` uses `hostNetwork` on `worker-1`, the node with the public address 203.0.113.11."
  list: Your Pods run on two public nodes, 203.0.113.11 and 203.0.113.12, and on two private nodes behind 203.0.113.100.
  grows: The partner has installed your allow list, but your cluster keeps growing.
  office: Your office's server, 10.9.0.7, has a private link with routes to the nodes and Pods. Only `agent` uses `hostNetwork`.
predictions:
  seen:
    ask: Which source address does the partner see?
    options:
      red: red
      green: green
      blue: blue
      white: white
      agent: agent
      address: address
      pod: the Pod's
      private: the node's private address
      own: the node's public address
      shared: the NAT gateway's
  list:
    ask: What is the smallest allow list that admits all five Pods?
  office:
    ask: Which source address does the office see?
    options:
      red: red
      blue: blue
      agent: agent
      address: address
      pod: the Pod's
      private: the node's private address
      own: the node's public address
      shared: the NAT gateway's
  grows:
    ask: You add a node. Does the partner have to update the list?
    options:
      public: A node with a public address
      private: A node in the private subnet
      changes: Update needed
checks:
  office:
    title: Addresses that the office sees
    proves: Traffic to a private network with routes back to the Pods needs no translation.
  seen:
    title: Addresses that the partner sees
    proves: A server sees the address from the last translation.
  list:
    title: The allow list
    proves: The list depends on nodes and gateways, so it stays valid when Pods are replaced.
  grows:
    title: Adding a node
    proves: Nodes behind a NAT gateway share its address, so adding one changes nothing for the partner.
messages:
  seen:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: Find this Pod's node, and check whether that node has a public address or uses the NAT gateway.
  seen/as-pod:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: The internet has no route to a Pod's address, so the node replaces it. Follow the packet on through the gateway.
  seen/as-node:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: The node's 192.168 address is private too, so a gateway replaces it. Decide which gateway this node uses.
  seen/one-for-all:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: A node with its own public address does not use the NAT gateway.
  list:
    expected: "{expected}"
    observed: you chose {answered}
    next: Call the server from each of the five Pods, and select each address that it reports.
  list/10.244.0.0/16:
    expected: "{expected}"
    observed: you chose {answered}
    next: The partner never sees Pod addresses, so this range would admit none of your requests. Select only public addresses.
  office:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: Traffic to private ranges is not masqueraded, and a hostNetwork Pod uses its node's address. Call 10.9.0.7 from this Pod to check.
  office/always:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: This packet takes the private link, so it passes no internet or NAT gateway. Check whether the node masquerades it.
  grows:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: Compare the addresses that the server sees for `red` and `green`, and then for `blue` and `white`.
hints:
  - Call each server from each Pod. The response is the source address that it saw.
  - A node with a public address appears as that address. The other nodes share the NAT gateway's.
  - Allow 203.0.113.11, 203.0.113.12 and 203.0.113.100. Only a new public node changes the list. The office sees Pod addresses, and the node's private address for `agent`.
