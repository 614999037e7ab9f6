title: "Pod to Service: netfilter, DNAT and conntrack"

quiz:
  arp:
    stem: In iptables mode, a Pod connects to the Service 10.96.0.50. Whose MAC address does it request with ARP?
    options:
      service: The cluster IP's
      gateway: Its gateway's
      pod: The endpoint Pod's
    explanations:
      service: A host uses ARP only for addresses on its own link, and the cluster IP is outside the Pod's subnet.
      gateway: The cluster IP is outside the Pod's subnet, so the packet goes to the gateway, where the node rewrites it.
      pod: The client does not know the endpoint, because its node selects one after receiving the packet.
  log:
    stem: A Pod calls a cluster IP. The server Pod, on another node, logs the source address. Whose address is it?
    options:
      client: The client Pod’s
      service: The Service’s
      node: That of the client’s node
    explanations:
      client: DNAT changes only the destination, so the server sees the client's own address.
      service: A Service does not relay packets. Its address was only the request's original destination.
      node: Masquerading applies to hairpin traffic and traffic from outside the Pod network, not to this connection.
  answer:
    stem: A server Pod replies from its own address, yet the client sees a reply from the cluster IP. What changed the source?
    options:
      rule: A kube-proxy rule that matches replies
      pod: The server Pod, which knows its Service
      entry: conntrack on the client's node
    explanations:
      rule: kube-proxy's nat rules apply only to the first packet of a connection. None of them matches replies.
      pod: The Pod received a packet for its own address, so it cannot tell that a Service was involved.
      entry: conntrack recorded the translation of the first packet, and reverses it for every reply.
  memory:
    stem: A client on worker-1 calls a Service whose Pod is on worker-2. Where does `conntrack -L` show the cluster IP?
    options:
      both: On both nodes
      client-node: On worker-1
      pod-node: On worker-2
    explanations:
      both: worker-2 tracks the connection too, but it sees only the two Pod addresses.
      client-node: The client's node applies DNAT, so its entry holds both the cluster IP and the Pod's address.
      pod-node: worker-1 replaced the cluster IP before the packet reached worker-2, so worker-2 never saw it.
  one-connection:
    stem: A Service has two Pods. A client sends 100 requests over one connection. Which Pods receive them?
    options:
      spread: Each Pod gets about half
      one-pod: One Pod gets all 100
      idle: Whichever Pod is idle at the moment
    explanations:
      spread: That would take a proxy that reads HTTP requests. The kernel sees only one connection.
      one-pod: The Pod is selected for the first packet, and conntrack sends the rest of the connection there.
      idle: The rules do not measure load. They select a Pod at random, once per connection.
  six-connections:
    stem: In iptables mode, a Service has three Pods and no session affinity. One client opens six connections in a row. Which Pods does it most likely reach?
    options:
      several: Several Pods, at random
      one: The same Pod each time
      in-turn: Each Pod exactly twice
    explanations:
      several: Each new connection selects a Pod at random, independently of earlier connections.
      one: "The kernel remembers connections, not clients, unless the Service has sessionAffinity: ClientIP."
      in-turn: Taking turns is the default in IPVS mode. iptables mode selects at random, so the counts are usually uneven.
  no-pods:
    stem: A Service's last Pod is gone. What does a client see when it calls the Service?
    options:
      silence: A timeout, after a long wait
      unknown: A DNS error for the name
      refused: Connection refused, at once
    explanations:
      silence: A timeout means that packets were dropped. Here a rule on the node rejects them explicitly.
      unknown: The name and the cluster IP belong to the Service, which still exists.
      refused: kube-proxy installs a rule that rejects connections to a Service without endpoints.
  hung:
    stem: "A Pod without probes hangs: it accepts connections but never responds. What does its Service do?"
    options:
      still: It keeps sending connections there
      removed: It removes the Pod from its endpoints
      restarted: It has the Pod's container restarted
    explanations:
      still: A running container without a readiness probe counts as ready, so the Pod remains an endpoint.
      removed: That takes a failing readiness probe. A Service does not test its Pods.
      restarted: A Service does not restart containers. The kubelet would, if a liveness probe failed.
  last-ending:
    stem: You delete a Service's only Pod, which keeps serving during a 30-second shutdown. What happens to a new connection in that time?
    options:
      refused: It is refused
      still-sent: The old Pod serves it
      waits: It waits for a new Pod
    explanations:
      refused: Connections are refused only when no endpoint is serving, and this one still is.
      still-sent: When no endpoint is ready, kube-proxy falls back to terminating endpoints that are still serving.
      waits: The rules do not queue connections. They forward or reject each one immediately.
  made-again:
    stem: You delete a Service and recreate it from a manifest that does not set `clusterIP`. What happens to its cluster IP?
    options:
      same: It stays the same
      another: It almost certainly changes
      none: It is unset until a Pod is ready
    explanations:
      same: The address was released when the Service was deleted. To keep it, set clusterIP in the manifest.
      another: The new Service gets any free address, which is why clients should use its name.
      none: The API server assigns the address when the Service is created, regardless of Pods.
  rules:
    stem: In iptables mode, you add a ClusterIP Service with one port and three Pods. How many rules are added to each node's `nat` table?
    explanations:
      right: "The Service needs two. Each Pod needs three: one selects it, one marks hairpin traffic and one applies DNAT."
      wrong: Some rules belong to the Service and some to each endpoint. Count them in the chapter's example, which has one endpoint.
      pod-to-service/one-rule-per-service: A rule has one target, so selecting an endpoint, marking hairpin traffic and applying DNAT take separate rules for each Pod.
  old-udp:
    stem: A Pod sends UDP queries to the DNS Service, always from the same port. The DNS Pod is replaced. What happens to the conntrack entry for the old Pod?
    options:
      stays: It stays, and queries are lost
      removed: kube-proxy deletes it
      client: The client deletes it
    explanations:
      stays: In 1.36, that happens while the Service has no endpoint. Once the replacement serves, kube-proxy removes the stale entry.
      removed: As soon as another Pod serves, kube-proxy deletes the UDP entries that point to the old one.
      client: The entry is in the node's conntrack table, which an ordinary Pod cannot see or change.

misconceptions:
  somebody-has-the-address:
    belief: A host owns the cluster IP and responds to ARP for it.
    truth: In iptables and nftables modes, no interface has the address. The client sends the packet to its gateway, where rules rewrite it.
  client-sees-the-pod:
    belief: The client sees the address of the Pod that serves it.
    truth: The client's node restores the cluster IP as the source of every reply.
  translated-late:
    belief: The cluster IP is replaced when the packet leaves the node or reaches the Pod.
    truth: It is replaced as soon as the packet enters the client's node, before routing.
  service-is-a-machine:
    belief: A Service is a host that relays packets.
    truth: A Service is a set of rules. Packets travel from Pod to Pod and normally keep the client's address.
  every-packet-is-judged:
    belief: Every packet goes through the NAT rules, and replies have their own rules.
    truth: Only the first packet does. conntrack translates later packets and replies.
  all-nodes-remember:
    belief: Every node knows which Pod serves a connection to a Service.
    truth: Only the client's node records the translation. The server's node sees a connection between two Pods.
  self-call-is-easy:
    belief: A Pod needs nothing special to reach itself through its Service.
    truth: The node must masquerade the packet, or the Pod drops it because of its source address.
  balances-requests:
    belief: A Service balances requests.
    truth: It balances connections, so all requests on one connection go to the same Pod.
  client-is-remembered:
    belief: A client gets the same Pod until the Deployment is scaled.
    truth: "Each new connection selects a Pod again, unless the Service has sessionAffinity: ClientIP."
  silence-means-no-pods:
    belief: A Service that times out has no Pods.
    truth: A Service without endpoints refuses connections at once. A timeout suggests dropped packets.
  one-rule-per-service:
    belief: Each Service needs one rule.
    truth: In iptables mode it needs two, plus three for each endpoint.
  ready-means-well:
    belief: A Service avoids a Pod that hangs.
    truth: Only a probe detects that. Without a readiness probe, a running Pod counts as ready.
  terminating-gets-nothing:
    belief: A terminating Pod never gets new connections.
    truth: If no endpoint is ready, kube-proxy uses terminating endpoints that are still serving.
  address-is-forever:
    belief: A Service's address never changes.
    truth: A recreated Service usually gets a different address, unless its manifest sets clusterIP.
