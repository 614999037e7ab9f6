terms:
  - { term: CNI, chinese: 容器网络接口 }
  - { term: network namespace, chinese: 网络命名空间 }
predictions:
  network:
    ask: Which network does d join?
    options:
      containerd-net: containerd-net, from 10-containerd-net.conflist
      pods: pods, from 05-pods.conflist
      both: both, with an interface for each
  calls:
    ask: In which order do these steps happen? Put the first at the top.
    options:
      namespace: The runtime creates the network namespace
      loopback: loopback brings up lo
      bridge: bridge is called with ADD
      host-local: host-local reserves an address
      portmap: portmap is called with ADD
      container: The Pod's container starts
  address:
    ask: Which IP address does d get?
checks:
  network:
    title: The network that d joins
    proves: By default, the runtime uses only the first configuration file in alphabetical order.
  calls:
    title: The order of the steps
    proves: bridge calls host-local for an address, and portmap then receives the result.
  address:
    title: The address of d
    proves: host-local continues from the address that it allocated last.
messages:
  network/both:
    expected: one network
    observed: you predicted two
    next: By default, containerd loads only one configuration file. Check which name sorts first.
  network/containerd-net:
    expected: the network from the first file
    observed: you chose the second file
    next: containerd sorts the files by name, and 05 comes before 10.
  calls:
    expected: the order in which the steps run
    observed: '"{second}" before "{first}"'
    next: "Consider what each step needs: a namespace to work in, an interface, or another plugin's result."
  calls/address-first:
    expected: bridge is called before host-local
    observed: you put host-local first
    next: The runtime does not call host-local. It appears under ipam inside another plugin's entry, and that plugin calls it.
  calls/chained-first:
    expected: portmap is called after host-local
    observed: you put portmap first
    next: portmap forwards ports to the Pod's address, so it needs the result that contains this address.
  calls/container-first:
    expected: the container starts last
    observed: it starts before the plugins have finished
    next: Containers join a sandbox whose network is already complete. Move the container to the end.
  address:
    expected: "{expected}"
    observed: you predicted {answered}
    next: Read last_reserved_ip.0 in /var/lib/cni/networks/pods on the node. host-local continues from there.
  address/free-again:
    expected: "{expected}"
    observed: you predicted the address that b released
    next: host-local reuses released addresses only after it reaches the end of the range. Read last_reserved_ip.0 on the node.
  address/gateway:
    expected: "{expected}"
    observed: you predicted the first host address of the range
    next: That address belongs to the bridge, which is the Pods' gateway. Read last_reserved_ip.0 on the node.
hints:
  - "Look at three things: the file names in /etc/cni/net.d, the nesting inside the conflist, and last_reserved_ip.0 in /var/lib/cni/networks/pods."
  - The runtime calls the entries under plugins from top to bottom. A plugin named under ipam is called by the entry that contains it.
  - The network is pods. The order is namespace, loopback, bridge, host-local, portmap, container. The address is the one after 10.22.0.4.
simplified:
  - containerd can set up loopback and the Pod network concurrently, so loopback is accepted anywhere between the namespace and the container.
