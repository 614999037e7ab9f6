title: "CNI: how a Pod gets its network"

quiz:
  own-plugin:
    stem: A node is NotReady because it has no network configuration. The reference plugins are in /opt/cni/bin. You add a valid conflist that uses bridge. What happens?
    options:
      own-plugin: Nothing, until you write your own plugin
      ready: The node becomes Ready by itself
      later: The node becomes Ready after containerd restarts
    explanations:
      own-plugin: You do not need to write one. The specification is for plugin authors, and users configure existing plugins.
      ready: The runtime watches the configuration directory, loads the file, and reports to the kubelet that the network is ready.
      later: No restart is needed, because the runtime notices changes in the directory.
  operations:
    stem: Which of these operations does version 1.1 of the CNI specification define?
    options:
      add: "ADD: connect a container"
      resolve: "RESOLVE: look up a Service"
      gc: "GC: clean up stale resources"
      balance: "BALANCE: distribute connections"
      check: "CHECK: verify a container's network"
    explanations:
      add: ADD sets up a container's network. Its counterpart, DEL, removes it and releases the address.
      resolve: There is no such operation. The cluster's DNS server resolves Service names.
      gc: GC was added in version 1.1 to release resources for which DEL was never called.
      balance: There is no such operation. kube-proxy implements the load balancing of Services.
      check: CHECK compares the current state with the result of ADD, without changing anything.
  order:
    stem: A conflist names bridge and then portmap, and bridge has host-local under ipam. Order the steps for a new Pod.
    options:
      container: the container starts
      portmap: portmap is called
      bridge: bridge is called
      host-local: host-local is called
    explanations:
      right: bridge calls host-local for an address. portmap needs that address, and the container starts once the network is complete.
      wrong: The runtime calls the list from top to bottom, and each plugin calls its own IPAM plugin. Containers start last.
  who-assigns:
    stem: A Pod has the IP address 10.22.0.7. Which component chose that address?
    options:
      bridge: The node's Linux bridge
      server: The API server
      host-local: The IPAM plugin
    explanations:
      bridge: A bridge only forwards frames. Without an IPAM plugin, the Pod would get an interface but no address.
      server: The API server learns the address afterward, when the kubelet reports the Pod's status.
      host-local: The plugin named under ipam, such as host-local, picks a free address and records the reservation.
  who-calls:
    stem: Which process runs /opt/cni/bin/bridge when a new Pod starts on a node?
    options:
      containerd: The container runtime
      kubelet: The node's kubelet
      proxy: The node's kube-proxy
    explanations:
      containerd: The runtime calls the plugins while it creates the sandbox that the kubelet requested.
      kubelet: The kubelet only requests a sandbox. Its own code for calling plugins was removed in Kubernetes 1.24.
      proxy: kube-proxy implements Services and plays no part in connecting a new Pod to the network.
  first-file:
    stem: /etc/cni/net.d contains 05-pods.conflist and 10-containerd-net.conflist. With containerd's default settings, which network does a new Pod join?
    options:
      both: The networks of both files
      last: The one in 10-containerd-net.conflist
      first: The one in 05-pods.conflist
    explanations:
      both: Several networks require a different runtime setting or an add-on such as Multus.
      last: The number is not a priority. The files are sorted by name, and the first one is used.
      first: containerd uses the first file in alphabetical order, which is why installers choose low numbers.
  broken-file:
    stem: A node works with 10-containerd-net.conflist. A colleague adds 05-pods.conflist, which contains invalid JSON. What happens to the node?
    options:
      not-ready: It changes its status to NotReady
      next: It continues with the other file
      known: It continues with cached settings
    explanations:
      not-ready: The runtime fails to load the first file and has no network configuration. Running Pods keep their networks, but new ones must wait.
      next: containerd does not fall back to the next file when the first is invalid.
      known: containerd discards the old configuration when it reloads the directory, so nothing remains to fall back on.
  next-address:
    stem: host-local assigned 10.22.0.2, 10.22.0.3 and 10.22.0.4 to three Pods, in that order. The second Pod is deleted. What is the last octet of the next Pod's address?
    explanations:
      right: The answer is 5. host-local continues from the address that it allocated last, which delays the reuse of released addresses.
      wrong: host-local records its latest allocation in last_reserved_ip.0 and takes the next free address after it.
      cni/first-gap: That address is free, but host-local returns to it only after reaching the end of the range.
  pool-size:
    stem: A node uses bridge and host-local with the Pod CIDR 10.22.0.0/28. If 20 Pods are scheduled there, how many get an address?
    explanations:
      right: The answer is 13. Of the 16 addresses, one is the network address, one the broadcast address and one the gateway.
      wrong: A /28 has 16 addresses. Subtract the network address, the broadcast address and the gateway.
      cni/gateway-is-free: "Three addresses are unavailable: the network address, the broadcast address, and the gateway on the bridge."
      cni/the-limit-is-max-pods: The kubelet would accept 110 Pods, but this range runs out of addresses first.
  past-the-node:
    stem: A container on worker-1 uses macvlan and has an address in the nodes' subnet. Which nodes can ping it?
    options:
      both: Both worker-1 and worker-2
      other-machine: worker-2, but not worker-1
      node: worker-1, but not worker-2
    explanations:
      both: The container looks like another machine on the network, but its own node cannot reach it through the parent interface.
      other-machine: macvlan sends frames directly to the physical network and bypasses the network stack of worker-1.
      node: That describes a veth pair without routes between nodes. macvlan leads to the physical network instead.
  bandwidth:
    stem: A Pod's incoming traffic is limited to 10 Mbit/s. What enforces the limit?
    options:
      cgroup: The Pod's cgroup on the node
      traffic-control: The kernel's traffic control
      proxy: The rules written by kube-proxy
    explanations:
      cgroup: cgroups limit CPU, memory, disk I/O and processes, but have no controller that limits network bandwidth.
      traffic-control: The bandwidth plugin attaches a rate-limiting queue to the Pod's veth pair. tc qdisc show lists it.
      proxy: kube-proxy decides where connections to a Service go, not how fast they are.
  names:
    stem: A Pod looks up the IP address of the Service web. Which component responds?
    options:
      cluster-dns: The cluster's DNS server
      plugin: The node's CNI plugin
      kubelet: The kubelet on the Pod's node
    explanations:
      cluster-dns: The DNS server watches Services and responds to queries for their names.
      plugin: A CNI plugin sets up the network and exits. The specification has no operation for resolving names.
      kubelet: The kubelet configures which DNS server the Pod uses, but does not respond to queries.
  flannel-backend:
    stem: Your nodes are in two subnets, joined by a router that you cannot configure. Which of Flannel's backends connects their Pods?
    options:
      host-gw: "`host-gw`"
      either: Either of them
      vxlan: "`vxlan`"
    explanations:
      host-gw: It only adds routes on the nodes, which works when they share a link and have no router between them.
      either: Without a tunnel, the router would see Pod addresses, for which it has no routes.
      vxlan: The tunnel's outer header has the nodes' addresses, which the router already knows how to reach.
  flannel-agent:
    stem: You install Flannel. All nodes become `Ready`, but new Pods stay in `ContainerCreating` because `subnet.env` is missing. What do you read first?
    options:
      agent: flanneld's log
      proxy: kube-proxy's log
      scheduler: The scheduler's log
    explanations:
      agent: The agent writes that file. A node is ready once it has a conflist, even if the agent fails.
      proxy: kube-proxy implements Services, and plays no part in giving a Pod its interface or address.
      scheduler: A Pod in this state already has a node. What fails there is the creation of its sandbox.
  choose-add-on:
    stem: Your data center's routers should learn the routes to Pods, so that no tunnel is needed between racks. Which feature provides that?
    options:
      masquerade: The bridge plugin's `ipMasq`
      bgp: Calico's BGP
      host-gw: Flannel's `host-gw`
    explanations:
      masquerade: Masquerading hides the Pods' addresses behind the node's, so routers learn nothing about them.
      bgp: Each node announces its blocks of Pod addresses, and routers that speak BGP add routes for them.
      host-gw: That backend writes routes only into the nodes themselves, so routers between them know nothing.
  missing-route:
    stem: |-
      The Pod `10.244.0.5` on `worker-1` pings the Pod `10.244.1.7` on `worker-2`, without success. The routes of `worker-1` are correct, and these are those of `worker-2`. What goes wrong?

      ```text
      default via 192.168.64.1 dev eth0
      10.244.1.0/24 dev cni0 proto kernel scope link src 10.244.1.1
      192.168.64.0/24 dev eth0 proto kernel scope link src 192.168.64.4
      ```
    options:
      request: The request is sent on to the router
      reply: The reply is sent to the router
      bridge: The reply is sent back to the bridge
    explanations:
      request: The request is for 10.244.1.7, so the route for 10.244.1.0/24 delivers it to the bridge.
      reply: Only the default route matches 10.244.0.5. Each direction needs its own route.
      bridge: The route to the bridge covers only 10.244.1.0/24, and the reply is for 10.244.0.5.
  copied-conflist:
    stem: |-
      A colleague copies one conflist, unchanged, to every node. It has this `ipam` section. What goes wrong?

      ```json
      {
        "type": "host-local",
        "subnet": "10.244.0.0/16"
      }
      ```
    options:
      duplicates: Several Pods get the same address
      not-ready: Only the first node becomes ready
      rejected: The API server rejects the new Pods
    explanations:
      duplicates: host-local knows only the files on its own node, so each node hands out the same addresses. Each needs its own Pod CIDR.
      not-ready: The file is valid, and no runtime compares it with those of other nodes.
      rejected: A Pod is stored before it has an address. The kubelet only reports the address afterward.
  plugin-deleted:
    stem: |-
      A clean-up script deletes `/opt/cni/bin/bridge` from a node whose conflist uses it. Which Pods there are left without a network?
    options:
      all: All of them, immediately
      restarted: Those whose container restarts
      new: Those that are created later
    explanations:
      all: No packet passes through the plugin. The interfaces and routes that it created are in the kernel.
      restarted: A restarted container joins the same sandbox, so no plugin is called.
      new: The plugin has to run for each new sandbox. Existing Pods keep what it has built for them.
  no-default-route:
    stem: |-
      The Pod `a` can ping the Pods on its own node. A ping to a Pod on another node fails at once, with `Network is unreachable`.

      ```text
      $ kubectl exec a -- ip route
      10.244.0.0/24 dev eth0 scope link  src 10.244.0.2
      ```

      What is wrong?
    options:
      pod: The Pod has no route beyond its own subnet
      node: The node has no route to the other Pod CIDR
      bridge: The veth pair is not plugged into the bridge
    explanations:
      pod: Without a default route, the packet never leaves the Pod. Add `0.0.0.0/0` to the conflist's `routes`, and create the Pod again.
      node: That could be a second fault, but this packet does not get as far as the node. No route in the Pod matches its destination.
      bridge: Packets to the Pods on the same node cross that bridge, and they arrive, so the Pod is connected to it.
  leaked-addresses:
    stem: |-
      A node with the Pod CIDR `10.244.0.0/29` runs two Pods. A third stays in `ContainerCreating`, with the event `no IP addresses available`.

      ```text
      $ cd /var/lib/cni/networks/pods
      $ ls -1 10.*
      10.244.0.2
      10.244.0.3
      10.244.0.4
      10.244.0.5
      10.244.0.6
      ```

      What is wrong?
    options:
      small: The subnet is too small for three Pods
      leaked: Some addresses were never released
      others: Pods on other nodes hold the remaining ones
    explanations:
      small: A /29 has five addresses for Pods, and the listing shows all five. That would be enough if only two were taken.
      leaked: "`host-local` treats an address as taken while its file exists. Three of these belong to sandboxes that vanished without a `DEL`."
      others: "`host-local` knows nothing of other nodes. It writes a file here only when the runtime of this node asks for an address."
  why-no-sandbox:
    stem: The Pod `{pod}` does not start. Show the error that says why.
    explanations:
      right: The plugin `{plugin}` is missing from the node, so the Pod has no sandbox. The kubelet reports that as an event, and not in the Pod's status.
      wrong: The status says only that the Pod is waiting. Look for what the kubelet has reported about its attempts.
      logs: Containers start only after the plugins have succeeded, so this Pod has no logs yet. The kubelet reports the failure elsewhere.
  add-the-route:
    stem: Pods on different nodes cannot reach each other. Add the missing route on `{node}`, no wider than needed, with a command that begins with `ssh {node}`.
    explanations:
      right: Packets for {missing}.0/24 used to follow the default route to the router. They now go to {via}, the node that has those Pods.
      wrong: The node needs a route for the other node's whole Pod CIDR, through that node's address. All other traffic must still go to the router.
      too-wide: Only the other node's Pod CIDR belongs on that route. All other traffic must still go to the router.
  stuck-on-its-node:
    stem: This is the conflist of `worker-1`, whose Pod CIDR is {subnet}.0/24. Its new Pod `a` cannot reach a Pod on `worker-2`, although both nodes have the right routes. Fix the file, and keep {routed} reachable.
    explanations:
      right: No route in the Pod matched the destination, so the packet never left it. The usual entry is `0.0.0.0/0`, which gives each new Pod a default route through the bridge.
      lost: The Pod has no route to {routed} now. Its routes must cover both that range and the Pods on other nodes.
      wrong: Compare the destination of the ping with the Pod's own routes, and find the line that they come from.
      every-pod: The Pod's own routes must cover every address that a Pod on `worker-2` can get. Which line do they come from?
      subnet: The other nodes route {subnet}.0/24 to this node, so its Pods have to keep that subnet.

misconceptions:
  write-your-own:
    belief: CNI is a specification, so I have to write a plugin.
    truth: You install and configure an existing plugin. The specification is for the authors of plugins and runtimes.
  every-file-counts:
    belief: Each file in /etc/cni/net.d gives Pods another network.
    truth: By default, the runtime uses only the first file in alphabetical order.
  next-file-helps:
    belief: If one configuration file is invalid, the runtime uses the next.
    truth: containerd is then left without a network configuration, and the node becomes NotReady.
  plugins-stand-alone:
    belief: The plugins in a conflist are independent, so their order does not matter.
    truth: Each plugin receives the previous result, and chained plugins fail without it.
  bridge-gives-addresses:
    belief: The bridge assigns Pod addresses.
    truth: An IPAM plugin such as host-local assigns them. The bridge only forwards frames.
  kubelet-calls:
    belief: The kubelet runs the CNI plugins.
    truth: The kubelet requests a sandbox, and the container runtime runs the plugins.
  first-gap:
    belief: A new Pod gets the lowest free address.
    truth: host-local continues from its last allocation, and reuses addresses only after reaching the end of the range.
  gateway-is-free:
    belief: Pods can use every address in the range.
    truth: The network address, the broadcast address and the gateway's address are not available.
  the-limit-is-max-pods:
    belief: Only maxPods limits the number of Pods on a node.
    truth: The Pod CIDR is also a limit, and a small one runs out well before 110 Pods.
  macvlan-reaches-its-node:
    belief: A node can reach every container that it runs.
    truth: A macvlan or ipvlan subinterface bypasses the node's network stack, so the node cannot reach it through the parent.
  every-machine-knows-the-range:
    belief: Other nodes can automatically reach a container's address.
    truth: They need a route to it, unless it is on their own link and subnet.
  cgroup-limits-bandwidth:
    belief: A cgroup limits bandwidth as it limits memory.
    truth: The kernel's traffic control limits bandwidth, configured by the bandwidth plugin.
  plugins-do-names:
    belief: CNI plugins resolve Service names.
    truth: CNI plugins connect and disconnect containers. The cluster's DNS server resolves names.
