title: "Egress: from a Pod to the internet"

quiz:
  seen-as:
    stem: A Pod calls an internet server. Its cloud node has a private and a public address. Which source address does the server see?
    options:
      pod: The Pod's own address
      node: The node's private address
      public: The node's public address
    explanations:
      pod: The node replaces the Pod's address, because the internet has no route back to it.
      node: That is the source when the packet reaches the gateway, which then replaces it.
      public: The node substitutes its private address, and the gateway replaces that with the public one.
  hook:
    stem: You write a rule that gives each outgoing packet the address of whichever interface it leaves through. At which netfilter hook can that rule work?
    options:
      prerouting: PREROUTING
      postrouting: POSTROUTING
      forward: FORWARD
    explanations:
      prerouting: The route has not been chosen yet, so the kernel does not know which interface the packet will leave through.
      postrouting: After routing, the kernel knows the outgoing interface and therefore which address to use.
      forward: That hook is used to accept or drop forwarded packets, and the nat table has no chain there.
  author:
    stem: What installs the masquerade rule that lets a node's Pods reach the internet?
    options:
      plugin: The network plugin or its agent
      kube-proxy: kube-proxy, with its Service rules
      api-server: The API server, when the node joins
    explanations:
      plugin: The plugin manages the Pod network, so it or a helper such as ip-masq-agent sets up the translation.
      kube-proxy: kube-proxy's rules handle only Service addresses, and Pods can reach internet addresses without them.
      api-server: The API server stores objects. It does not configure the kernels of nodes.
  without-rule:
    stem: A node has a public address, but its masquerade rule is missing. The cloud does not know the Pod network. What happens when a Pod calls an internet server?
    options:
      answered: The gateway translates the packet
      gateway: The gateway drops the packet
      partner: The server's reply gets lost
    explanations:
      answered: The gateway maps only the addresses of the cloud's machines, and the Pod's is not one of them.
      gateway: The packet still has the Pod's address, for which the gateway has no public address.
      partner: The request never reaches the server, because the gateway cannot translate its source.
  way-back:
    stem: A reply from the internet arrives at the node, addressed to the node. What redirects it to the Pod?
    options:
      rule: An iptables rule for replies
      partner: A header added by the server
      entry: The node's conntrack entry
    explanations:
      rule: The NAT rule applies only to the first packet. Replies have no rule of their own.
      partner: The server saw only a public address, so it knows nothing about the Pod.
      entry: conntrack recorded the translation of the first packet, and reverses it for each reply.
  private-node:
    stem: A node has only a private address. Its network has an internet gateway and a route to it, but its Pods cannot reach the internet. What is missing?
    options:
      nat-gateway: A NAT gateway
      internet-gateway: A second route
      ingress: An Ingress
    explanations:
      nat-gateway: A NAT gateway shares its public address among machines that have none.
      internet-gateway: More routes do not help, because an internet gateway serves only machines with their own public address.
      ingress: An Ingress handles incoming HTTP requests, so it has no effect on outgoing connections.
  three-nodes:
    stem: Three nodes each have a public address. A Pod on each node calls the same internet server. How many source addresses does the server see?
    explanations:
      right: Each Pod appears as its node's public address, so an allow list needs all three.
      wrong: Each Pod's address is replaced with its node's. Count the public addresses involved.
      egress/cluster-has-one-address: Nodes share an address only behind a NAT gateway, which nodes with public addresses do not use.
  closed-door:
    stem: A node's stateful firewall drops every new connection from outside to its Pods. What does a Pod get when it calls an internet server?
    options:
      silence: A timeout
      answered: A response
      refused: A refusal
    explanations:
      silence: The reply is not a new connection, so the firewall does not drop it.
      answered: conntrack recognizes the reply as part of a connection that the Pod started.
      refused: Nothing rejects the connection. The request is allowed out, and the reply belongs to it.
  between-pods:
    stem: A database Pod admits clients by source address. Its client is a Pod on another node, and both nodes have the usual masquerade rules. Which address must the database admit?
    options:
      pod: The calling Pod's address
      node: The node's private address
      public: The node's public address
    explanations:
      pod: The Pod network matches a RETURN rule before the masquerade rule, so the source is unchanged.
      node: The node substitutes its address for internet destinations, but not for other Pods.
      public: The packet stays in the private network, so no gateway translates it.
  destroys:
    stem: A capture shows a packet from a Pod's address entering the node's bridge, but no packet from that address leaving eth0. The Pod's call to the internet succeeds. What happened to the packet?
    options:
      dropped: It was discarded for good
      rewritten: Its header was rewritten
      sent-twice: It was dropped and resent
    explanations:
      dropped: The call succeeded, so the packet must have reached the server, although under another source address.
      rewritten: Masquerading replaced the source, so the same packet left eth0 with the node's address.
      sent-twice: The same packet continues with a different source address, so nothing has to be sent again.

misconceptions:
  pods-are-seen:
    belief: An internet server sees the Pod's address.
    truth: It sees a public address, because the internet has no route to a private Pod address.
  one-translation:
    belief: A packet to the internet is translated once.
    truth: In a typical cloud it is translated twice, by the node and then by a gateway.
  gateway-knows-pods:
    belief: The cloud's gateway can translate any Pod's address.
    truth: It translates only addresses that the cloud has assigned, and drops packets from a separate Pod network.
  source-before-routing:
    belief: The source is rewritten as soon as the packet enters the node.
    truth: It is rewritten at POSTROUTING, because the new address depends on the outgoing interface.
  proxy-does-egress:
    belief: kube-proxy gives Pods access to the internet.
    truth: The network plugin or its agent installs the masquerade rule. kube-proxy handles Services.
  answers-need-a-rule:
    belief: A second rule translates the replies.
    truth: conntrack records each translation and reverses it for the replies.
  answers-need-an-open-door:
    belief: Replies need a firewall rule for incoming connections.
    truth: A stateful firewall recognizes replies as part of a connection that started inside.
  gateway-is-enough:
    belief: An internet gateway gives every node internet access.
    truth: It serves only machines with a public address. The others need a NAT gateway.
  silence-is-a-firewall:
    belief: If a node drops packets, a firewall rule is the cause.
    truth: A node also drops new connections when it has no free source port. Check conntrack -S.
  cluster-has-one-address:
    belief: A cluster appears as one address.
    truth: Each node with a public address appears as that address. Nodes share one only behind a NAT gateway.
