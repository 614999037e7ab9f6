title: "Load balancing: connections and requests"

quiz:
  seven:
    stem: A vendor advertises “L7 load balancing”. What does that mean?
    options:
      kinds: It offers seven balancing algorithms
      layer: It routes by the content of requests
      machines: It chains up to seven load balancers
    explanations:
      kinds: The number names a network layer. It says nothing about how many algorithms the product has.
      layer: Layer 7 is the application layer, where host names, paths and HTTP headers are visible.
      machines: The number names a network layer. A single reverse proxy is already a layer 7 load balancer.
  mgw:
    stem: A company's own system, MGW, bypasses the kernel and picks a backend for each connection by its addresses and ports. What is it?
    options:
      successor: A layer 4 alternative to LVS
      name: A machine that runs plain LVS
      router: A layer 3 router that uses BGP
    explanations:
      successor: Choosing per connection is layer 4 balancing, the job of LVS. Meituan wrote MGW to do it faster.
      name: LVS runs inside the kernel, so software that bypasses the kernel is a different implementation.
      router: A router chooses a next hop for each packet, and does not track connections or backends.
  same-connection:
    stem: A browser sends a second request on a connection that is already open. At which layers can a load balancer send it to a different server?
    options:
      "7": Layer 7 only
      4,7: Layers 4 and 7
      3,4,7: Layers 3, 4 and 7
    explanations:
      "7": A reverse proxy accepts the connection itself, so it can read each request and choose again.
      4,7: Layer 4 chose a backend when the connection opened, and it cannot see individual requests.
      3,4,7: The addresses and ports are unchanged, so layers 3 and 4 repeat their earlier choice.
  new-client:
    stem: Two clients on the internet send packets to your site through one border router. At which layers can devices behind that router tell them apart?
    options:
      2,3,4,7: Layers 2, 3, 4 and 7
      3,4,7: Layers 3, 4 and 7
      4,7: Layers 4 and 7
    explanations:
      2,3,4,7: The border router builds new frames, so both packets have its MAC address as their source.
      3,4,7: Their IP addresses differ, which is visible from layer 3 up. Their frames have the same source.
      4,7: Layer 3 can also tell them apart, because their source IP addresses differ.
  nat-reply:
    stem: LVS runs in NAT mode. Where does a real server send the frame that carries its reply?
    options:
      director: To the director
      router: To the border router
      server: To another real server
    explanations:
      director: Only the director can change the source back to the VIP, so the servers use it as their gateway.
      router: The reply would keep the server's address as its source, and the client would reject it.
      server: The real servers are independent of each other, and only one of them knows this connection.
  needs-address:
    stem: LVS runs in direct routing mode. What is the source address of a real server's reply?
    options:
      server: The server's own address
      director: The director's own address
      virtual: The service's virtual IP address
    explanations:
      server: The client never connected to that address, so it would reject the reply.
      director: The director's own address is used inside the site. The client has never seen it.
      virtual: The request was still addressed to the VIP, which the server also has, so it replies from there.
  listener:
    stem: A Service has a working node port, 30080. You run `ss -lnt` on a node. Which process is listening on that port?
    options:
      program: kube-proxy
      rules: No process at all
      pod: The Pod's application
    explanations:
      program: Older versions held the port open to reserve it. Today kube-proxy only writes kernel rules.
      rules: Kernel rules redirect the packets before they could reach a socket on the node.
      pod: The application listens on its own port in the Pod's network namespace, not on the node's.
  empty-node:
    stem: A Service's only Pod runs on `worker-1`. With default settings, what happens when a client connects to the node port on `worker-2`?
    options:
      answers: The Pod on `worker-1` responds
      refuses: The connection is refused
      silent: The connection times out
    explanations:
      answers: Every node has rules for the port and forwards connections to a ready Pod on any node.
      refuses: That happens when the Service has no ready Pod at all. The node does not need a Pod of its own.
      silent: "Packets are dropped only under `externalTrafficPolicy: Local`, which is not the default."
  minion:
    stem: A NodePort Service maps the node port 30080 to the target port 80. Where is port 30080 open?
    options:
      pod: On every backend container
      agent: On every kubelet's socket
      node: On every node's address
    explanations:
      pod: The containers listen on the target port, 80, at their Pod's address.
      agent: The kubelet plays no part in forwarding. Kernel rules redirect the packets without any socket.
      node: Every node, which older texts call a minion, forwards the port to the Service's Pods.
  one-pod:
    stem: A Service selects one Pod, which has two containers. How many backends does the Service have?
    explanations:
      right: A Pod has one IP address, however many containers it has. The port determines which container responds.
      wrong: Each backend is an address in the Service's EndpointSlice. Count the addresses.
      load-balancing/containers-are-balanced: Both containers share the Pod's address, so the Service sees a single backend.
  no-controller:
    stem: You create an Ingress in a cluster that has no Ingress controller. What happens?
    options:
      works: kube-proxy serves the site on port 80
      nothing: It is stored but has no effect
      refused: The API server rejects the object
    explanations:
      works: kube-proxy implements Services at layer 4. It does not read Ingresses or host names.
      nothing: An Ingress only describes rules. `ADDRESS` stays empty until a controller implements them.
      refused: Ingress is a built-in kind, and the API server does not check whether a controller is installed.
  second-address:
    stem: Your only external address is used by a LoadBalancer Service on port 80. You create a second one on port 80. What happens to it?
    options:
      works: It gets a new external address
      shares: It shares the existing address
      waits: It waits for an external address
    explanations:
      works: Kubernetes cannot create addresses. They come from a cloud or from a configured pool, which is empty here.
      shares: At layer 4, connections to the same address and port cannot be assigned to different Services.
      waits: "`EXTERNAL-IP` shows `<pending>` until an address is free. The Service still works inside the cluster."
  kept-open:
    stem: A Service has three ready Pods. A client sends 30 requests to it over one connection. How are they distributed?
    options:
      single: One Pod gets all of them
      turns: Each Pod gets exactly ten
      random: Each goes to a random Pod
    explanations:
      single: The Service chose a Pod when the connection opened, and every later packet follows that choice.
      turns: That takes a proxy that reads the requests. A Service sees only the packets of one connection.
      random: The random choice is made once for each connection, and here there is only one connection.
  headless:
    stem: curl sends 30 requests over one connection to a Service, and one Pod gets them all. You make the Service headless. What happens now?
    options:
      turns: DNS gives each request another Pod
      fails: The name no longer resolves
      single: They still end up in the same place
    explanations:
      turns: The name is resolved when the connection opens, and later requests reuse that connection without a lookup.
      fails: The name of a headless Service resolves to the addresses of all its ready Pods.
      single: curl connects to one of the addresses and keeps that connection. Only a client that uses them all gains anything.
  scale-up:
    stem: A gRPC client has been connected to a Service for hours, and its Pod is overloaded. You add two replicas. When do they get its calls?
    options:
      ready: As soon as their readiness probes succeed
      reconnect: Not before it reconnects
      sync: After kube-proxy updates its rules
    explanations:
      ready: Ready Pods are candidates for new connections, but this client does not open a new one.
      reconnect: A Service chooses only when a connection opens, so the calls stay on the old Pod until then.
      sync: New rules affect new connections. An open connection keeps the Pod that was chosen for it.
  by-path:
    stem: Requests for `/images` must go to one group of Pods, and all others to another. Both arrive at the same address and port. What can do that?
    options:
      proxy: A reverse proxy
      selectors: A Service with two selectors
      tcp: HAProxy in `mode tcp`
    explanations:
      proxy: The path is part of the HTTP request, which only a layer 7 load balancer reads.
      selectors: A Service has one selector, and it never reads the request in which the path is written.
      tcp: In that mode HAProxy forwards whole connections, so it cannot route their requests separately.
  nginx-retry:
    stem: An nginx upstream has the servers `a` and `b`. `a` starts to refuse connections. What does the next client see whose request is assigned to `a`?
    options:
      error: Status 502 from nginx
      refused: A refused connection
      other: The response of `b`
    explanations:
      error: After a refusal, nginx reports an error only when no other server of the upstream is available.
      refused: The client's connection ends at nginx, which accepted it. Only the second connection was refused.
      other: nginx still holds the request, so it tries the next server and skips `a` for a while.
  nginx-stale:
    stem: nginx has `proxy_pass http://api:8080;`, where `api` is a headless Service. A rollout replaces all Pods of `api`. What happens to later requests?
    options:
      follows: They reach the new Pods
      fails: They fail until nginx reloads
      falls-back: They go to the cluster IP instead
    explanations:
      follows: That would need another DNS lookup, and with this configuration nginx resolves the name only at its start.
      fails: nginx keeps the addresses that it resolved at its start, and those Pods no longer exist.
      falls-back: A headless Service has no cluster IP, so nginx knows only the addresses of the old Pods.
  haproxy-check:
    stem: An HAProxy server line ends with `check`, and the backend has no `option httpchk`. The server accepts connections but responds with status 500. What does HAProxy do?
    options:
      removes: It removes the server after three checks
      keeps: It keeps sending requests there
      retries: It repeats each request elsewhere
    explanations:
      removes: That needs a check that fails. This one only opens a connection, which the server accepts.
      keeps: A plain check only opens a TCP connection, so the server still counts as healthy.
      retries: By default, a response with an error status is passed on to the client like any other.
  least-connections:
    stem: One of three backends has become much slower than the others, but still passes its health checks. Which algorithm gives it fewer requests?
    options:
      round-robin: Round robin
      random: A random choice
      least: Least connections
    explanations:
      round-robin: Round robin gives each backend its turn, however many requests are still waiting there.
      random: A random choice gives every backend the same share in the long run, whatever its speed.
      least: Requests stay open for longer at the slow backend, so it rarely has the fewest in progress.
  many-clients:
    stem: A Service has ten ready Pods. Its only client keeps two connections open, and sends all its requests over them. How many Pods do any work?
    options:
      ten: All ten, in equal shares
      two: No more than two
      five: More as the load grows
    explanations:
      ten: That would take a choice for each request, and a Service never sees the requests.
      two: There are only two choices, one for each connection, and both may even select the same Pod.
      five: A Service never moves an open connection, however busy the Pod at its end becomes.
  idle-replicas:
    stem: |-
      The Deployment `api` has three ready replicas. This test counts the Pods that respond through its Service. What could explain the result?

      ```text
      $ curl -s -H 'Connection: close' 'http://api/?[1-12]' | grep Hostname | sort -u | wc -l
      1
      ```
    options:
      keep-alive: Keep-alive ties curl to one Pod
      layer: A Service cannot read the URL
      selector: The selector matches too few Pods
    explanations:
      keep-alive: The header closes the connection after each response, so the Service chose twelve times.
      layer: It does not need to. Twelve separate connections are spread at layer 4 too.
      selector: Twelve separate choices gave the same result, so check whether the Service has more than one endpoint.
  headless-port:
    stem: |-
      To prepare for client-side load balancing, you recreate the Service `api` as shown. Its Pods are ready, but connections to `http://api` are now refused. Why?

      ```yaml
      spec:
        clusterIP: None
        selector:
          app: api
        ports:
          - port: 80
            targetPort: 8080
      ```
    options:
      port: Nothing translates the port
      name: The name has no address any more
      proxy: Only a proxy may use it
    explanations:
      port: The name now resolves to the Pods themselves, so the client has to call port 8080.
      name: It resolves to the ready Pods. A failed lookup would not produce a refused connection.
      proxy: Any client can resolve a headless Service and connect to the addresses that it gets.
  pooled-proxy:
    stem: A proxy forwards to a Service's cluster IP, and the load is even. To save handshakes, you make it reuse a single connection to that address. What happens to the load?
    options:
      even: It stays even, thanks to layer 7
      single: It all goes to the same Pod
      clients: Each client gets its own Pod
    explanations:
      even: The proxy knows only one backend address. It was the Service that chose among the Pods.
      single: The Service now chooses only once. To reuse connections and spread requests, the proxy needs the Pods' addresses.
      clients: The Service sees only the proxy's connection, and cannot tell whose requests travel over it.
  proxy-at-layer-four:
    stem: |-
      One client sends all its HTTP requests over a single connection. You put HAProxy in front of the two Pods, yet one of them still gets every request.

      ```text
      backend api
        mode tcp
        balance roundrobin
        server a 10.244.0.2:8080
        server b 10.244.0.3:8080
      ```

      What is wrong?
    options:
      algorithm: It should balance by least connections
      addresses: It should call the cluster IP
      layer: It should balance at layer 7, not 4
    explanations:
      algorithm: The algorithm decides only which Pod is picked. With one connection, any algorithm is asked once, and one Pod gets everything.
      addresses: A Service also picks one Pod for each connection, so the client's single connection would still end at a single Pod.
      layer: In `mode tcp`, HAProxy works at layer 4 and chooses once for each connection. In `mode http`, it chooses for each request.

  reach-several-pods:
    stem: The Service `api` has three Pods, but one got all {count} requests. Send them all to the Service again so that the responses come from several Pods, without changing the cluster.
    explanations:
      right: A Service chooses a Pod once for each connection. With a new connection for each request, it chooses every time.
      wrong: More requests do not help while curl sends them all in the same way. When does a Service choose a Pod?
      fewer: That sends fewer than {count} requests to the Service. Send all of them again.
  name-the-pods:
    stem: A proxy should choose among the Pods of `api` itself, on port 8080. Create a Service `{name}` whose name resolves to their addresses.
    explanations:
      right: A headless Service has no cluster IP, so DNS returns the address of every ready Pod that it selects.
      wrong: The Service must select the Pods of `api`, and must not have an address of its own.
      selector: The Service must select the Pods of `api` by a label that the Pods of its next release will have too.
      port: The Service's endpoints name a port on which the Pods do not listen. They listen on 8080.
  take-turns:
    stem: Behind this nginx, the three Pods of `api` get random shares of the requests. Make them take turns.
    explanations:
      right: The headless name gives nginx all three addresses, which it uses in turn. Nothing translates the port, so it must be the Pods' own.
      wrong: nginx can rotate only among addresses that it knows, and it must call a port on which they listen.
      addresses: A Pod's address changes whenever the Pod is replaced, so nginx has to find the Pods by a name.

misconceptions:
  every-balancer-reads-urls:
    belief: Every load balancer can route by URL.
    truth: Only a layer 7 proxy reads URLs. Lower layers see addresses and ports at most.
  layer-4-balances-requests:
    belief: A load balancer chooses a backend for every request.
    truth: At layer 4 it chooses once per connection, so all requests on that connection reach the same backend.
  routers-read-ports:
    belief: ECMP always distributes one client's connections over all paths.
    truth: By default, Linux hashes only the IP addresses, so one client's connections take the same path.
  frames-come-from-afar:
    belief: A frame carries the MAC address of the original client.
    truth: Each router builds a new frame, so the source is the last router's MAC address.
  all-through-the-core:
    belief: All traffic in a data center passes through the core.
    truth: Servers in one rack communicate through their top-of-rack switch alone.
  answers-go-straight:
    belief: A backend can always reply directly to the client.
    truth: If the load balancer used NAT, the reply must return through it so that the addresses can be restored.
  answers-come-back:
    belief: Replies always return through the load balancer.
    truth: In direct routing and tunnel modes, the server has the VIP and replies directly.
  balancers-rewrite-addresses:
    belief: Load balancing always rewrites the destination IP address.
    truth: Direct routing changes only the frame and leaves the IP packet as it is.
  two-may-answer:
    belief: Every machine that has an address should reply to ARP for it.
    truth: Only the director may reply for the VIP. Otherwise traffic would bypass it.
  node-port-is-a-listener:
    belief: A process on each node listens on the node port.
    truth: Kernel rules redirect the packets, so `ss` shows no listener.
  any-port-will-do:
    belief: A node port can be 80.
    truth: Node ports range from 30000 to 32767, unless the API server is configured otherwise.
  node-port-needs-a-pod:
    belief: A node port works only on nodes that run one of the Service's Pods.
    truth: By default, every node forwards connections to a ready Pod on any node.
  ingress-works-alone:
    belief: Creating an Ingress is enough to publish a site.
    truth: An Ingress only describes rules. A controller for its class must implement them.
  balancers-are-free:
    belief: Every Service can have its own load balancer.
    truth: Each normally needs its own external address, and those are limited or cost money.
  containers-are-balanced:
    belief: A Service balances between the containers of a Pod.
    truth: It balances between Pods, each of which has one address.
  headless-balances:
    belief: A headless Service spreads requests over its Pods.
    truth: It only returns their addresses. The client has to connect to several of them and choose.
