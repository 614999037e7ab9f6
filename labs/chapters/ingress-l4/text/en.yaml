title: "Incoming traffic at layer 4: NodePort and LoadBalancer"

quiz:
  no-cloud:
    stem: A cluster runs on your own hardware with no load balancer add-on. You create a Service of type `LoadBalancer`. What does `EXTERNAL-IP` show?
    options:
      address: The address of a node
      pending: "`<pending>`"
      refused: "Nothing: the Service is rejected"
    explanations:
      address: Kubernetes does not substitute a node's address. The column shows what a load balancer controller has reported.
      pending: The type only requests a load balancer. Without a controller to create one, the Service keeps waiting.
      refused: The API server does not check for a controller. It stores the Service and allocates a node port.
  made-again:
    stem: In a cluster with no load balancer controller, a Service has been `<pending>` for an hour. You delete and recreate it. What happens?
    options:
      pending: It stays pending too
      address: It gets an external address
      other-address: It gets a node's address
    explanations:
      pending: The cause is the missing controller, and recreating the Service does not change that.
      address: There is still no controller that could create a load balancer for it.
      other-address: Kubernetes does not fall back to node addresses, although clients that can reach the nodes may use the node port.
  sender:
    stem: "A Service has `externalTrafficPolicy: {policy}`, behind a load balancer that preserves source addresses. Which source address does its Pod see?"
    options:
      client: The client’s
      node: A node’s
      balancer: The Service’s
    explanations:
      client: The client's address survives under Local, where connections stay on one node. Under Cluster it is masqueraded.
      node: A node substitutes its own address under Cluster, so that replies return through it. Under Local it does not.
      balancer: The Service's address is the request's destination. It does not become its source.
  reply:
    stem: A request reaches the node port on node B, which forwards it to a Pod on node A. Where does the Pod address its reply?
    options:
      balancer: To the load balancer
      pod: To the Service
      node: To node B
    explanations:
      balancer: Node B replaced the source, so the Pod never saw the load balancer's address.
      pod: The Service's address was not the request's source, so the Pod has no reason to reply to it.
      node: Node B masqueraded the request. It receives the reply, restores the addresses and forwards it.
  local-without-pod:
    stem: A Service has the policy Local and one Pod, on `worker-1`. From outside, you connect to its node port on `worker-2`. What happens?
    options:
      answered: The Pod responds
      lost: The connection times out
      refused: The connection is refused
    explanations:
      answered: That would require forwarding to worker-1, which the Local policy rules out.
      lost: The node drops the packets. A load balancer avoids this node because its health check fails.
      refused: A refusal needs a reply from the node, but the rules drop the packets without sending one.
  share:
    stem: A Service with the policy Local has {first} Pods on one node and {second} on another. A load balancer divides {requests} connections equally between the nodes. How many does each Pod on the first node get?
    explanations:
      right: Each node gets half of the connections and divides them among its own Pods.
      wrong: Divide the connections between the two nodes first, then among the first node's Pods.
      ingress-l4/even-per-pod: The load balancer does not count Pods. It gives both nodes the same share.
  other-node:
    stem: A Service with node port 30080 and the default traffic policy has one Pod, on `worker-1`. What happens when you request `worker-2:30080`?
    options:
      answered: The Pod responds
      refused: The connection is refused
      redirected: You are redirected to `worker-1`
    explanations:
      answered: Every node has rules for the port and forwards connections to a ready Pod on any node.
      refused: Under the default policy, a node does not need a Pod of its own to serve the port.
      redirected: A redirect is an HTTP response. The node works at layer 4 and only rewrites packets.
  listener:
    stem: What handles the packets that arrive at a node port?
    options:
      program: A socket of kube-proxy
      pod: A socket that the Pod opened on the node
      rules: Rules in the kernel
    explanations:
      program: That was true of the userspace mode, which has been removed. Today kube-proxy only writes rules.
      pod: The Pod has its own network namespace, so its sockets are not on the node's ports.
      rules: They rewrite the destination as packets arrive, which is why `ss -lnt` shows no listener.
  range:
    stem: Which of these can be a node port in a cluster with default settings?
    options:
      "443": "443"
      "8080": "8080"
      "31000": "31000"
    explanations:
      "443": Low ports are left to the node's own processes and are outside the node port range.
      "8080": It may be unused on the nodes, but it is outside the range, so the API server rejects it.
      "31000": The default node port range runs from 30000 to 32767, which includes this port.
  public:
    stem: A colleague says that a NodePort Service makes an application public. What does it actually provide?
    options:
      port: A port on the nodes' addresses
      public: A new public IP address
      name: A name in the public DNS
    explanations:
      port: If those addresses are private, as in most clouds, the internet still cannot reach the port.
      public: No external address is allocated. That is what the type LoadBalancer requests.
      name: Kubernetes creates no public DNS records. An add-on such as ExternalDNS can do that.
  status:
    stem: What does a controller report in a Service's `status.loadBalancer.ingress`?
    options:
      only-ip: An IP address in every case
      node-address: The addresses of the nodes
      either: An IP address or a host name
    explanations:
      only-ip: Many providers report one, but AWS, for example, reports a name whose addresses can change.
      node-address: Node addresses are in the Node objects. This field describes the load balancer.
      either: It depends on the provider, so a script that reads the field must handle both.
  targets:
    stem: What can a cloud load balancer use as its targets?
    options:
      nodes: Nodes only
      both: Nodes or Pods
      services: ClusterIPs
    explanations:
      nodes: Nodes are the usual targets, but Pods can be targets where the cloud's network routes their addresses.
      both: Pod targets avoid the node port and the extra hop, provided that the cloud's network can reach the Pods.
      services: A ClusterIP exists only in the nodes' rules, so the cloud's network has no route to it.
  unhealthy-targets:
    stem: A Service has the policy `Local` and two ready Pods. Its load balancer reports eight of the ten nodes as unhealthy, although all are `Ready`. What needs repair?
    options:
      proxy: kube-proxy on those nodes
      nothing: Nothing, this is intended
      probe: The readiness probe
    explanations:
      proxy: kube-proxy is doing its job by reporting that these nodes have no Pod of the Service.
      nothing: Nodes without a Pod would drop the connections, so they fail the health check on purpose.
      probe: Both Pods are ready, which is why their two nodes pass the health check.
  proxy-source:
    stem: You switch a Service to `Local`. Its Pods stop logging node addresses, but now log the load balancer's private address for every client. Why?
    options:
      proxy: The load balancer is a proxy
      masquerade: The nodes still masquerade the packets
      restart: The Pods need a restart
    explanations:
      proxy: "`Local` preserves only the source that reaches the node. A proxy must report the client in a header or with the PROXY protocol."
      masquerade: A node that masquerades a packet inserts its own address, never that of the load balancer.
      restart: The policy changes rules on the nodes, and the changed log shows that it has taken effect.

misconceptions:
  one-change:
    belief: A node that forwards external traffic changes only the destination.
    truth: Under the Cluster policy it also masquerades the source, so that the reply returns through it.
  direct-reply:
    belief: The Pod replies directly to the client.
    truth: It replies to the source of the packet that it received, which is the forwarding node.
  client-is-seen:
    belief: A Pod always sees the client's address.
    truth: Behind a node port it sees a node's address, unless `externalTrafficPolicy` is Local.
  even-per-pod:
    belief: The load balancer gives every Pod the same share.
    truth: It typically gives every healthy node the same share. Under Local, Pods that share a node get less each.
  every-node-serves:
    belief: Every node forwards external traffic, whatever the policy.
    truth: Under Local, a node without a ready Pod drops the packets and fails the health check.
  brings-a-balancer:
    belief: Kubernetes provides the load balancer for a LoadBalancer Service.
    truth: The Service only requests one. Without a cloud controller or an add-on, it stays pending.
  create-again:
    belief: Recreating a pending Service gets it an address.
    truth: An identical Service waits for the same reason. Read its events to find the cause.
  status-is-the-cloud:
    belief: Writing an address into a Service's status creates a load balancer.
    truth: The status only reports what a controller has created.
  needs-a-listener:
    belief: A process on the node listens on the node port.
    truth: Kernel rules redirect the packets, so there is no listening socket.
  only-with-a-pod:
    belief: A node port works only on nodes that run a Pod of the Service.
    truth: Under the default policy, every node forwards connections to a ready Pod.
  any-port:
    belief: Any free port can be a node port.
    truth: It must be in the cluster's node port range, by default 30000 to 32767.
  public-by-itself:
    belief: A node port makes an application public.
    truth: It opens a port on the nodes' existing addresses, which are often private.
