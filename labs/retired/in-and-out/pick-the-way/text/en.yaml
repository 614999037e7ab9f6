terms:
  - { term: Service, chinese: 服务 }
  - { term: LoadBalancer, chinese: 负载均衡器 }
predictions:
  inside:
    ask: Restricted access
    options:
      worker: Only Pods in the cluster query the database
      look: Only you inspect one Pod, for ten minutes
      cluster-ip: ClusterIP
      node-port: NodePort
      balancer: LoadBalancer
      ingress: Ingress
      forward: kubectl port-forward
  office:
    ask: The whole office, but not the internet
    options:
      screen: A screen in the lobby shows the cafeteria's menu
      tool: Colleagues connect to the database with their own tools
      cluster-ip: ClusterIP
      node-port: NodePort
      balancer: LoadBalancer
      ingress: Ingress
      forward: kubectl port-forward
  outside:
    ask: The internet
    options:
      game: Players connect to a game server with a custom TCP protocol
      shops: Two web shops share one public address and port
      cluster-ip: ClusterIP
      node-port: NodePort
      balancer: LoadBalancer
      ingress: Ingress
      forward: kubectl port-forward
checks:
  inside:
    title: Restricted access
    proves: A ClusterIP serves Pods, and port forwarding serves one person, without exposing anything else.
  office:
    title: Access from the office
    proves: A node port is reachable from wherever the nodes are.
  outside:
    title: Access from the internet
    proves: A layer 4 load balancer carries any TCP protocol, and an Ingress separates HTTP sites by name.
messages:
  inside:
    expected: "{expected} for: {row}"
    observed: "{answered}"
    next: Your choice admits too many clients, admits too few, or cannot carry this protocol. Check who has a route to its address.
  inside/too-much:
    expected: access for you alone
    observed: a NodePort
    next: A node port stays open to the whole office until you remove it. Choose the option that exists only on your machine.
  office:
    expected: "{expected} for: {row}"
    observed: "{answered}"
    next: Your choice admits too many clients, admits too few, or cannot carry this protocol. Check who has a route to its address.
  office/not-routed:
    expected: an address that the office can reach
    observed: a ClusterIP
    next: Office machines have no route to a ClusterIP. Find one with `kubectl get services` and try it with `curl -m 1`.
  outside:
    expected: "{expected} for: {row}"
    observed: "{answered}"
    next: Your choice admits too many clients, admits too few, or cannot carry this protocol. Check who has a route to its address.
  outside/no-http:
    expected: an entry point for any TCP protocol
    observed: an Ingress
    next: An Ingress routes by the contents of HTTP requests, and the game sends none. Choose a layer 4 option.
  outside/private:
    expected: an address that the internet can reach
    observed: a NodePort
    next: These nodes have private addresses, as `kubectl get nodes -o wide` shows. Choose an option with a public address.
hints:
  - For each requirement, ask who needs access and which protocol they use.
  - The nodes' addresses are private and the load balancers' are public. Only an Ingress can tell host names apart.
  - "In order: ClusterIP, port forwarding, NodePort twice, LoadBalancer and Ingress."
simplified:
  - The lab leaves out UDP, internal load balancers and Gateway API's TCPRoute, which would offer further choices.
