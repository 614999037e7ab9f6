# Write each answer after its colon. Each question is worth one point.

# A vendor advertises “L7 load balancing”. What does that mean?
#   a) It chains up to seven load balancers
#   b) It routes by the content of requests
#   c) It offers seven balancing algorithms
# Write one letter.
seven: "b"

# A company's own system, MGW, bypasses the kernel and picks a backend for each connection by its addresses and ports. What is it?
#   a) A machine that runs plain LVS
#   b) A layer 4 alternative to LVS
#   c) A layer 3 router that uses BGP
# Write one letter.
mgw: "b"

# A browser sends a second request on a connection that is already open. At which layers can a load balancer send it to a different server?
#   a) Layers 3, 4 and 7
#   b) Layers 4 and 7
#   c) Layer 7 only
# Write one letter.
same-connection: "c"

# Two clients on the internet send packets to your site through one border router. At which layers can devices behind that router tell them apart?
#   a) Layers 3, 4 and 7
#   b) Layers 2, 3, 4 and 7
#   c) Layers 4 and 7
# Write one letter.
new-client: "a"

# LVS runs in NAT mode. Where does a real server send the frame that carries its reply?
#   a) To the director
#   b) To the border router
#   c) To another real server
# Write one letter.
nat-reply: "a"

# LVS runs in direct routing mode. What is the source address of a real server's reply?
#   a) The director's own address
#   b) The server's own address
#   c) The service's virtual IP address
# Write one letter.
needs-address: "c"

# A Service has a working node port, 30080. You run `ss -lnt` on a node. Which process is listening on that port?
#   a) The Pod's application
#   b) kube-proxy
#   c) No process at all
# Write one letter.
listener: "c"

# A Service's only Pod runs on `worker-1`. With default settings, what happens when a client connects to the node port on `worker-2`?
#   a) The Pod on `worker-1` responds
#   b) The connection is refused
#   c) The connection times out
# Write one letter.
empty-node: "a"

# A NodePort Service maps the node port 30080 to the target port 80. Where is port 30080 open?
#   a) On every node's address
#   b) On every backend container
#   c) On every kubelet's socket
# Write one letter.
minion: "a"

# A Service selects one Pod, which has two containers. How many backends does the Service have?
# Write a number.
one-pod: "1"

# You create an Ingress in a cluster that has no Ingress controller. What happens?
#   a) It is stored but has no effect
#   b) The API server rejects the object
#   c) kube-proxy serves the site on port 80
# Write one letter.
no-controller: "a"

# Your only external address is used by a LoadBalancer Service on port 80. You create a second one on port 80. What happens to it?
#   a) It gets a new external address
#   b) It shares the existing address
#   c) It waits for an external address
# Write one letter.
second-address: "c"
