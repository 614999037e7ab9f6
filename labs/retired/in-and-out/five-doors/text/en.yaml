terms:
  - { term: Service, chinese: 服务 }
  - { term: LoadBalancer, chinese: 负载均衡器 }
predictions:
  reach:
    ask: Which clients can reach the shop through each entry point?
    options:
      cluster-ip: ClusterIP of inside
      node-port: Node port of nodes, at 192.168.64.3
      balancer: Public address of the load balancer
      ingress: shop.example, through the Ingress
      forward: localhost:8080, with port forwarding
      pod: a Pod
      node: a node
      office: you, in the office
      internet: an internet user
checks:
  reach:
    title: Who can reach each entry point
    proves: A client can use an entry point only if it has a route to that address.
  cluster-ip:
    title: A Pod reaches inside
    proves: A ClusterIP serves clients within the cluster.
  node-port:
    title: You reach the node port
    proves: Every node forwards the same port, whether or not it runs a Pod.
  balancer:
    title: An internet user reaches the load balancer
    proves: The cloud gave the Service a public address.
  ingress:
    title: An internet user reaches shop.example
    proves: The controller reads each request's host, so many sites can share its address.
messages:
  ingress/backend:
    expected: the Ingress to send requests to inside
    next: Change the backend of the rule to the Service `inside`.
  ingress/host:
    expected: an Ingress called names, with a rule for shop.example
    next: A rule without a host matches every name. Check the name and the host with `kubectl get ingress`.
  ingress/paths:
    expected: every path of shop.example to reach the shop
    observed: "{found} from the controller, for /any/page"
    next: Read the path and its type in `kubectl get ingress names -o yaml`, and check whether they match `/any/page`.
  selector:
    expected: "the Service to select the shop's Pods by `app: shop`"
    next: Create the Service with `kubectl expose deployment shop`, which copies the Deployment's selector.
  restricted:
    expected: any internet user to reach the load balancer
    next: Remove `loadBalancerSourceRanges` from the Service.
  port:
    expected: the Service to use port 80
    next: Create the Service with `--port=80`.
  type:
    expected: the type of Service that the task names
    next: Compare the TYPE column of `kubectl get services` with the task.
  reach:
    expected: "{expected}: {column} at {row}"
    observed: "{answered}"
    next: Consider which address this entry point has and who has a route to it. Test with curl from your machine, through `kubectl exec client`, or through `ssh worker-2`.
  reach/cluster-ip:
    expected: no route from the office to a ClusterIP
    observed: yes
    next: A ClusterIP exists only in the nodes' rules, which your machine does not have. Try it with `curl -m 2`.
  reach/node-port:
    expected: no route from the internet to 192.168.64.3
    observed: yes
    next: A node port uses the node's own address, and 192.168.0.0/16 is private. Consider who can route to it.
  cluster-ip:
    expected: 200 for a Pod at the ClusterIP of inside
    observed: "{status}"
    next: Run `kubectl describe service inside`, and check that it exists and has endpoints.
  node-port:
    expected: 200 for you at the NodePort of nodes
    observed: "{status}"
    next: Run `kubectl get service nodes`, and read its type and `PORT(S)`.
  balancer:
    expected: 200 at the load balancer's public address
    observed: "{status}"
    next: The Service `balancer` is missing or has no working external address. Check its type with `kubectl get service balancer`.
  ingress:
    expected: 200 for shop.example at 203.0.113.10
    observed: "{status}"
    next: No working rule matches this request. Check the class, host, path and backend with `kubectl describe ingress names`.
phrases:
  hash-selector: a selector with pod-template-hash, which changes in a rollout
hints:
  - For each entry point, identify its address and then who has a route to it.
  - A ClusterIP exists only on the nodes, and node addresses are private. Public addresses work for every client. A forwarded port is only on your machine.
  - Use commands such as `kubectl expose deployment shop --name=nodes --port=80 --type=NodePort` and `kubectl create ingress names --class=workbook --rule='shop.example/*=inside:80'`.
simplified:
  - The internet user is modeled as your machine without access to private addresses.
