title: Kubernetes from one to ten
questions:
  - id: automation
    topic: One goal
    question: What does Kubernetes automate?
    isCommon: true
    answer: |-
      **It automates the operation of containers: deployment, scaling and repair.** You declare a desired state, such as three replicas of an image, and controllers keep moving the cluster toward it.

      The scheduler chooses a node for each Pod. The kubelet restarts a container that exits, a controller replaces a Pod that is lost, and a Service sends traffic to the replicas that are ready. A new version replaces the old one gradually.

      It does not build your image or fix your application. A program that always crashes is simply restarted again and again.
    mistake:
      claim: Kubernetes is a layer on top of Docker.
      disproof: This node runs a Pod with containerd, and has no Docker daemon. The kubelet works with any runtime that implements the Container Runtime Interface (CRI).
    chapter: first-steps
    lab: components/undying-pod
    sources:
      - https://kubernetes.io/docs/concepts/architecture/self-healing/

  - id: components
    topic: Components
    question: Which components does a cluster have, and how do they turn a Deployment into running Pods?
    isCommon: true
    points:
      - id: store
        text: The **API server** checks the Deployment and stores it in **etcd**, which holds all cluster state. Only the API server talks to etcd.
        question: Where is a new Deployment stored, and which component writes it there?
        section: components#follow-one-deployment
      - id: watch
        text: Controllers, the scheduler and kubelets never call each other. Each **watches** the API server, and writes its result back.
        question: How does one component learn that another has left work for it?
        section: components#the-control-plane-and-the-nodes
      - id: reconcile
        text: "The **controller manager** reconciles the desired state with what exists: it creates a ReplicaSet for the Deployment, and Pods for the ReplicaSet."
        question: What does the controller manager do with a new Deployment?
        section: components#follow-one-deployment
      - id: schedule
        text: The **scheduler** filters the nodes, scores those that remain, and binds each Pod to the best one.
        question: In which three steps does a Pod get its node?
        section: components#scheduler
      - id: run
        text: That node's **kubelet** has the **container runtime** start the containers, restarts them if they exit, and reports their status.
        question: Once a Pod is bound to a node, what starts its containers and keeps them running?
        section: components#container-runtime
      - id: route
        text: A Service's Pods are listed in EndpointSlices. On every node, **kube-proxy** turns those into kernel rules that lead to the ready Pods.
        question: What does kube-proxy read, and what does it write?
        section: components#kube-proxy
      - id: control-plane
        text: The API server, etcd, controller manager and scheduler form the **control plane**, which kubeadm runs as static Pods. Without it, changes stop, but running Pods keep serving.
        question: Which components form the control plane, and what happens while it is down?
        section: components#what-keeps-working
    mistake:
      claim: kube-proxy polls etcd for Services.
      disproof: We cut kube-proxy off from etcd on `worker-1`, and from the API server on `worker-2`. A new Service works from the first node, but not from the second.
    chapter: components
    lab: components/serve-without-kubectl
    sources:
      - https://kubernetes.io/docs/concepts/architecture/control-plane-node-communication/
      - https://kubernetes.io/docs/reference/networking/virtual-ips/
      - https://kubernetes.io/docs/concepts/overview/components/

  - id: three-sites
    topic: Two cities, three data centers
    question: Why run three data centers in two cities, and how does Kubernetes fit in?
    points:
      - id: layout
        text: A **near standby** survives the loss of a building, and a **distant one** that of a city.
        question: What does each of the two standby centers protect you from?
        section: disaster-recovery#place-the-etcd-members
      - id: replication
        text: Within a city, replication can be **synchronous**. Between cities it is usually asynchronous, because distance slows every write, so the latest writes can be lost.
        question: Why does the distant standby usually lag, and what does that risk?
        section: disaster-recovery#place-the-etcd-members
      - id: stretched
        text: A **stretched cluster** with etcd members placed 2 + 2 + 1 keeps its quorum without any one center, but not without the city that holds the majority.
        question: Which losses does a cluster survive whose etcd members are placed 2 + 2 + 1?
        section: disaster-recovery#stretched-cluster
      - id: second
        text: So the other city gets **its own cluster**, with the same manifests. The database replicates its own data, because etcd holds only API objects.
        question: What does a standby cluster in another city need, and which of it does etcd not provide?
        section: disaster-recovery#fail-over-to-another-city
      - id: failover
        text: To **fail over**, fence the old primary, promote the replica, and then switch DNS. Without fencing, you risk split brain.
        question: What are the steps of a failover, and why does their order matter?
        section: disaster-recovery#failover
      - id: targets
        text: "The **RPO** limits the data loss, which is the replica's lag. The **RTO** limits the downtime: those steps, plus the DNS TTL."
        question: What do the RPO and the RTO limit, and what determines each?
        section: disaster-recovery#rpo-and-rto
      - id: backup
        text: Replication also copies mistakes, so you still need **backups**, and must rehearse the restore.
        question: Why do three data centers not replace a backup?
        section: disaster-recovery#restore-a-backup
    chapter: disaster-recovery
    lab: disaster-recovery/fail-over
    sources:
      - https://etcd.io/docs/v3.6/faq/
      - https://kubernetes.io/docs/setup/best-practices/multiple-zones/

  - id: service-discovery
    topic: Layer 4 service discovery
    question: How does a Pod discover a Service?
    points:
      - id: variables
        text: There are two ways. The kubelet sets **environment variables** for the Services of a container's namespace, but only when it starts, so they go stale.
        question: Why are a Service's environment variables unreliable?
        section: service-discovery#environment-variables
      - id: names
        text: So use **DNS**. Every Service is named `SERVICE.NAMESPACE.svc.cluster.local`, and within its namespace, the short name is enough.
        question: Which name does a Service have?
        section: service-discovery#environment-variables
      - id: resolver
        text: The kubelet writes the Pod's **`/etc/resolv.conf`**, which by default points to the cluster IP of the Service `kube-dns`.
        question: How does a Pod know which name server to ask?
        section: service-discovery#what-a-pod-asks-for
      - id: coredns
        text: Behind it, **CoreDNS** watches the API server to answer for Services, and forwards other names to an upstream server.
        question: Where does CoreDNS get its answers?
        section: service-discovery#coredns-and-the-corefile
      - id: records
        text: A name resolves to the **cluster IP**, or for a headless Service to its ready Pods. SRV records give the named ports.
        question: What does a Service's name resolve to?
        section: service-discovery#the-clusters-zone
      - id: caches
        text: A client may **cache** a record for its time to live, and one that never asks again misses a new address.
        question: Why can a client that uses a name still call an old address?
        section: service-discovery#when-the-address-changes
    mistake:
      claim: A Pod gets variables for every Service in the cluster.
      disproof: The Pod has variables only for `early` and for the API server's Service, `kubernetes`. `late` was created after it started, and `other` is in another namespace.
    chapter: service-discovery
    figure: which-name-server
    lab: service-discovery/use-names
    sources:
      - https://kubernetes.io/docs/concepts/containers/container-environment/
      - https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/kubelet_pods.go

  - id: pods
    topic: Five resources that a Pod shares
    question: What is a Pod, and what do its containers share?
    isCommon: true
    points:
      - id: unit
        text: A Pod is one or more containers that are scheduled to one node, and scaled and replaced **as a unit**. It suits tightly coupled ones, such as a server and its sidecar.
        question: Why does Kubernetes have Pods, and which containers belong in one?
        section: pods#one-pod-or-two
      - id: sandbox
        text: The runtime first creates a sandbox, whose **pause container** holds the shared namespaces. So the Pod keeps its IP address when a container restarts.
        question: Why does a Pod keep its IP address when a container restarts?
        section: pods#the-sandbox-holds-the-pod-together
      - id: network
        text: "The containers share one **network namespace**: one IP address and one set of ports. They reach each other on `localhost`."
        question: What follows from a Pod's containers sharing a network namespace?
        section: pods#a-pod-is-a-small-host
      - id: ipc-uts
        text: They also share the **IPC and UTS namespaces**, so they have the same shared memory and hostname.
        question: Apart from the network, which namespaces do a Pod's containers always share?
        section: pods#shared-memory
      - id: volumes
        text: Each has its own file system, and they share files by mounting the same **volume**. An `emptyDir` survives restarts, but ends with the Pod.
        question: How do a Pod's containers share files, and how long does an `emptyDir` last?
        section: pods#volumes-are-shared-by-choice
      - id: processes
        text: Each has its own **PID namespace**, unless the Pod sets `shareProcessNamespace`.
        question: When can a Pod's containers see each other's processes?
        section: pods#processes-are-private-unless-you-share-them
      - id: order
        text: "**Init containers** must succeed before the application starts. A native sidecar also starts before it, but keeps running, and stops after it."
        question: How does an init container differ from a native sidecar?
        section: pods#before-and-beside-the-application
    mistake:
      claim: The containers of a Pod see each other's processes by default.
      disproof: The helper reaches nginx on `localhost`, but its process list has no nginx.
    chapter: pods
    lab: pods/wake-the-shop
    sources:
      - https://kubernetes.io/docs/concepts/workloads/pods/
      - https://kubernetes.io/docs/concepts/workloads/pods/sidecar-containers/
      - https://kubernetes.io/docs/tasks/configure-pod-container/share-process-namespace/

  - id: cni
    topic: Six common CNI plugins
    question: How does a Pod get its network, and how does it reach a Pod on another node?
    points:
      - id: model
        text: Kubernetes requires that each Pod has its own IP address, and reaches the others **without NAT**. It leaves the work to plugins, which follow the **CNI** specification.
        question: What does Kubernetes require of the Pod network, and what implements it?
        section: cni#what-has-to-happen-for-each-pod
      - id: calls
        text: The kubelet asks the **container runtime** for a sandbox. The runtime creates a network namespace, and runs the configured plugins with **ADD**, and with **DEL** when the Pod ends.
        question: Which component calls the CNI plugins, and when?
        section: cni#who-calls-whom
      - id: interface
        text: A plugin such as `bridge` connects that namespace to the node's bridge with a **veth pair**.
        question: How is a Pod's network namespace connected to its node?
        section: cni#what-has-to-happen-for-each-pod
      - id: ipam
        text: An **IPAM** plugin such as `host-local` allocates an address from the node's Pod CIDR, and the Pod gets a default route via the bridge. Only then do its containers start.
        question: Where does a Pod's IP address come from, and what else does it need to send packets?
        section: cni#read-the-configuration
      - id: across-nodes
        text: Between nodes, packets follow **routes** to each Pod CIDR, or an **overlay** such as VXLAN wraps them. That crosses routers that know no Pod addresses, but VXLAN takes 50 bytes of the MTU.
        question: In which two ways can a packet reach a Pod on another node, and what is the trade-off?
        section: cni#overlay
      - id: plugins
        text: A **network plugin** sets this up on every node. Flannel only connects Pods, by default over VXLAN. Calico can route with BGP, Cilium uses eBPF, and both enforce NetworkPolicies.
        question: How do Flannel, Calico and Cilium differ?
        section: cni#calico-and-cilium
    mistake:
      claim: CNI is only a standard, so you must write your own plugin.
      disproof: A node has no network. One configuration file that names two ready-made plugins makes it ready, and the waiting Pod gets an address.
    chapter: cni
    lab: cni/be-the-runtime
    sources:
      - https://github.com/containernetworking/cni/blob/main/SPEC.md
      - https://github.com/containernetworking/plugins/blob/main/README.md
      - https://www.cni.dev/plugins/current/main/bridge/
      - https://kubernetes.io/docs/concepts/services-networking/
      - https://kubernetes.io/docs/concepts/cluster-administration/addons/

  - id: load-balancing
    topic: Layer 7 load balancing
    question: How does load balancing differ at layers 4 and 7, and when is a Service not enough?
    points:
      - id: layer-4
        text: "**Layer 4** sees only addresses and TCP or UDP ports, and picks a backend for each connection. It is cheap, and carries any application protocol."
        question: What does a layer 4 load balancer see, and what does it balance?
        section: load-balancing#four-layers-in-every-request
      - id: service
        text: A **Service** works there, through kube-proxy's iptables or nftables rules, or its deprecated IPVS mode. NodePort exposes it on every node, and LoadBalancer adds an external load balancer.
        question: At which layer does a Service work, and what do NodePort and LoadBalancer add?
        section: load-balancing#from-outside
      - id: keep-alive
        text: But a **keep-alive or gRPC** connection stays with one Pod, which can be overloaded while new replicas are idle.
        question: Why can one Pod behind a Service get nearly all requests?
        section: load-balancing#one-pod-gets-everything
      - id: layer-7
        text: A **layer 7** proxy reads HTTP, so it balances each request, by round robin or least connections. It costs an extra hop, and must terminate TLS.
        question: How does a layer 7 proxy balance, and what does that cost?
        section: load-balancing#four-layers-in-every-request
      - id: ingress
        text: An **Ingress or Gateway API controller** configures such a proxy, which routes by host and path, usually to the addresses in EndpointSlices. Or a client balances for itself, using a headless Service.
        question: What does an Ingress controller route by, and how does a proxy learn the Pods' own addresses?
        section: load-balancing#ingress
      - id: layers
        text: "Large sites combine the layers: a bond picks a link at **layer 2**, ECMP a route at **layer 3**, and **LVS** a layer 7 proxy at layer 4."
        question: What balances load at layers 2 and 3, and where does LVS fit?
        section: load-balancing#all-four-layers-in-one-request
    mistake:
      claim: A Service sends connections to its Pods in turn.
      disproof: With two Pods, the same one responds several times in a row, because the rule selects at random in the default iptables mode.
    chapter: load-balancing
    lab: load-balancing/split-the-connection
    sources:
      - https://linkerd.io/2/features/load-balancing/
      - https://kubernetes.io/docs/reference/networking/virtual-ips/
      - https://kubernetes.io/docs/tutorials/services/source-ip/
      - https://github.com/kubernetes/kubernetes/blob/master/pkg/proxy/ipvs/README.md

  - id: tenants
    topic: Eight dimensions of isolation
    question: How do you isolate the applications that share a cluster?
    points:
      - id: namespace
        text: With several boundaries together. A **namespace** scopes names and RBAC permissions, but its Pods can still connect to those of any other.
        question: What does a namespace isolate, and what does it not?
        section: isolation#namespaces-are-the-starting-point
      - id: policy
        text: A **NetworkPolicy** isolates the Pods that it selects, for ingress or egress. Only what a rule allows then gets through, provided that the network plugin enforces policies.
        question: What changes for a Pod when a NetworkPolicy selects it, and what enforces that?
        section: isolation#limit-connections-networkpolicy
      - id: both-ends
        text: Policies **only allow, and add up**. Start from default deny, and allow each connection at both ends, including its DNS query.
        question: Two Pods are isolated in both directions. What must you allow before one can call the other by name?
        section: isolation#restrict-egress-and-remember-dns
      - id: node
        text: Pods on one node still share its resources and its kernel. A **ResourceQuota** caps what a namespace may claim, and **Pod Security** refuses privileged Pods.
        question: How can an application that cannot connect to its neighbors still harm them, and what prevents that?
        section: isolation#eight-boundaries
      - id: boundaries
        text: From fine to coarse, the **eight boundaries** are container, Pod, NetworkPolicy, namespace, node, zone, cluster and region. Coarser ones cost more, so choose by what must not be shared.
        question: Which isolation boundaries are there, and how do you choose among them?
        section: isolation#eight-boundaries
    mistake:
      claim: Pods in different namespaces cannot reach each other.
      disproof: Without a NetworkPolicy, a Pod in `red` gets a page from a Pod in `blue`.
    chapter: isolation
    lab: isolation/two-teams
    sources:
      - https://kubernetes.io/docs/concepts/security/multi-tenancy/
      - https://kubernetes.io/docs/concepts/services-networking/network-policies/

  - id: network-model
    topic: Nine principles of the network model
    question: What must the Pod network guarantee, and how is it built?
    points:
      - id: address
        text: "**Every Pod has its own IP address.** Its containers share one network namespace, so they share that address, its ports and `localhost`."
        question: What do the containers of a Pod share, and why?
        section: network-model#a-network-namespace-is-a-private-network-stack
      - id: no-nat
        text: Every Pod reaches every other **without NAT**, unless a policy forbids it, and a node's agents reach that node's Pods. So a Pod acts like a machine, and needs no port mapping.
        question: Who must be able to reach a Pod, and with which address?
        section: network-model#the-three-rules
      - id: plugin
        text: Kubernetes only states these rules. A **CNI network plugin** implements them.
        question: What implements the network model?
        section: network-model#the-three-rules
      - id: bridge
        text: On one node, veth pairs usually connect the Pods to a **bridge**, which learns where each MAC address is. The Pods find each other with ARP.
        question: How does a packet reach a Pod on the same node?
        section: network-model#how-a-bridge-learns
      - id: routes
        text: Across nodes, **each node is a router**. It needs IP forwarding, and a route to every other node's Pod CIDR.
        question: What does a node need to pass packets to another node's Pods?
        section: network-model#when-routing-fails
      - id: overlay
        text: Where the network cannot route Pod addresses, an **overlay** such as VXLAN wraps the packets. That takes 50 bytes, so the Pods need a smaller MTU.
        question: When do you need an overlay, and what does it cost?
        section: network-model#the-cost-a-smaller-mtu
    mistake:
      claim: The bridge `docker0` assigns a Pod's address.
      disproof: The node has no `docker0`. The Pod's address is in the records of the CNI plugin `host-local`.
    chapter: network-model
    lab: network-model/break-a-rule
    sources:
      - https://kubernetes.io/docs/concepts/services-networking/
      - https://www.cni.dev/plugins/current/main/bridge/

  - id: address-classes
    topic: Ten kinds of IP address
    question: Which classes and kinds of IPv4 address are there, and how do you choose a cluster's ranges?
    points:
      - id: classes
        text: The leading bits once fixed the network's size. **Class A** (first number 0 to 127) was a /8, **B** (from 128) a /16, and **C** (from 192) a /24. **D** (from 224) is multicast, and **E** (from 240) is reserved.
        question: Where does each of the five address classes begin, and what was it for?
        section: ip-classes#classes-are-history
      - id: cidr
        text: "**CIDR** has replaced the classes. A prefix of any length, or its subnet mask, says how many bits name the network. Each bit less doubles the block."
        question: What does the prefix length in CIDR notation mean?
        section: ip-classes#networks-masks-and-cidr
      - id: private
        text: "Three blocks are **private**, and not routed on the internet: `10.0.0.0/8`, `172.16.0.0/12` and `192.168.0.0/16`."
        question: Which three blocks of IPv4 addresses are private?
        section: ip-classes#private-addresses
      - id: loopback
        text: "`127.0.0.1` is **loopback**. To a server, `0.0.0.0` means any local address, and `0.0.0.0/0` is the default route."
        question: What do `127.0.0.1` and `0.0.0.0` mean?
        section: ip-classes#special-addresses
      - id: link
        text: Routers do not forward **link-local** addresses, `169.254.0.0/16`, or the **broadcast** to `255.255.255.255`.
        question: Which addresses work only on their own link?
        section: ip-classes#link-local
      - id: ranges
        text: A cluster needs separate ranges for **nodes, Pods and Services**, usually private. They must not overlap each other, or any network that Pods need to reach.
        question: Which address ranges does a cluster need, and what must they not overlap?
        section: ip-classes#nodes-pods-and-services
      - id: size
        text: By default, each node gets **a /24** of the cluster CIDR, so a /16 allows 256 nodes.
        question: How many nodes does a cluster CIDR of /16 allow by default, and why?
        section: ip-classes#the-node-that-gets-no-pod-cidr
    mistake:
      claim: An address in 169.254 always means that the network is broken.
      disproof: Two Pods on one link get such addresses, and a ping between those addresses succeeds. They are limited to their link, but they work.
    chapter: ip-classes
    lab: ip-classes/five-classes
    sources:
      - https://www.rfc-editor.org/rfc/rfc1700
      - https://www.rfc-editor.org/rfc/rfc3330
      - https://kubernetes.io/docs/tasks/administer-cluster/ip-masq-agent/
      - https://kubernetes.io/docs/reference/command-line-tools-reference/kube-controller-manager/
