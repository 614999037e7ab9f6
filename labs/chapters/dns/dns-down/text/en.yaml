terms:
  - { term: name server, chinese: 域名服务器 }
  - { term: hostNetwork, chinese: 主机网络 }
steps:
  inside: |-
    No Pod can resolve any name, and one fault hides the next. Follow the errors, and repair with `kubectl edit` until `web` resolves `shop`.

    `kubectl exec deploy/web -- nslookup shop.default.svc.cluster.local`
  outside: |-
    Cluster names are back, but `web` also needs `www.example.com`, whose name server is 10.9.9.9. A repair can take two minutes to show in your terminal.

    `kubectl exec deploy/web -- nslookup www.example.com`
  agent: |-
    `agent`, which monitors its node's network, still cannot find `shop`. Find out which server it asks, and repair its Deployment.

    `kubectl exec deploy/agent -- nslookup shop.default.svc.cluster.local`
  new-name: If `web` looks up a Service just before it is created, the name keeps failing afterward. Make it resolve within 30 seconds.
checks:
  inside:
    title: web resolves the Service shop
    proves: Cluster DNS needs running Pods and a network path to them.
  outside:
    title: web resolves www.example.com
    proves: CoreDNS forwards outside names to the upstream in the Corefile.
  agent:
    title: agent resolves the Service shop
    proves: A hostNetwork Pod uses cluster DNS only if its dnsPolicy asks for that.
  new-name:
    title: web resolves a new Service promptly
    proves: CoreDNS can cache NXDOMAIN responses, and the Corefile controls for how long.
  still-closed:
    title: web still cannot connect to servers outside the cluster, except for DNS
    proves: A policy can allow DNS on port 53 and block other traffic.
messages:
  still-closed/any:
    expected: web to reach outside servers for DNS at most
    happened: "`web` could now send more than DNS to outside servers."
    next: Limit the rule that you added to port 53, or to the Pods of CoreDNS.
  agent/network:
    expected: agent resolves shop while it uses hostNetwork
    observed: hostNetwork is no longer set
    happened: "`agent` resolves the name, but no longer uses `hostNetwork`."
    next: The agent monitors the node, so restore hostNetwork. Then compare `/etc/resolv.conf` in `agent` and `web`.
  closed:
    expected: an address for {name}
    observed: the lookup returns no address
    happened: The query from `web` still got no response.
    next: CoreDNS is ready, so follow the query from `web`. What could stop it on the way?
  still-closed:
    expected: no connection from web to 203.0.113.81
    observed: the server responds
    happened: "`web` reached the outside web server 203.0.113.81."
    next: The policy is missing or allows too much. Keep it, and add only a rule for port 53.
  looping:
    expected: an address for {name}
    observed: the lookup returns no address
    happened: CoreDNS now has Pods, but they exit at startup.
    next: Read `kubectl logs -n kube-system -l k8s-app=kube-dns`.
  new-name:
    expected: an address for {name}
    observed: the lookup returns no address
    happened: "`web` still could not resolve a Service 30 seconds after its creation."
    next: Follow both queries through the Corefile. Which plugin responds to the second?
  inside:
    expected: an address for {name}
    observed: the lookup returns no address
    happened: "`web` got no address for {name}."
    next: "Start with the server: `kubectl get deployments,pods -n kube-system`. If it runs, follow this name through its Corefile."
  outside:
    expected: an address for {name}
    observed: the lookup returns no address
    happened: "`web` got no address for {name}."
    next: Follow a query for this name through the Corefile. Where does it go?
  agent:
    expected: an address for {name}
    observed: the lookup returns no address
    happened: "`agent` got no address for {name}."
    next: Compare `/etc/resolv.conf` in `agent` and `web`. Which field of a Pod decides what the kubelet writes there?
  by-hand:
    expected: an address for {name}
    observed: the lookup returns no address
    happened: Your edit to `/etc/resolv.conf` was lost when the Pod was replaced.
    next: Which field of a Pod decides what the kubelet writes there?
  restarted:
    expected: an address for {name}
    observed: the lookup returns no address
    happened: Even after the restart, {name} did not resolve.
    next: Restarted applications send the same queries to the same server. Check CoreDNS and the Pods' DNS settings instead.
story:
  replaced: all application Pods are replaced
  asked: web looks up cart
  made: the Service cart is created
facts:
  replicas: CoreDNS has no replicas.
  loop: CoreDNS forwards queries to a loopback address, and so to itself.
  policy: A NetworkPolicy limits where `web` may connect, and has no rule for UDP port 53.
  upstream: CoreDNS forwards `example.com` to 10.9.9.1.
  resolver: "`agent` asks its node's name server, which knows no Services."
  cache: CoreDNS remembers for an hour that a name does not exist.
milestones:
  replicas:
    gained: CoreDNS has replicas again.
  loop:
    gained: The Corefile now forwards to the node's name server.
hints:
  - Start with `kubectl get deployments,pods -n kube-system`. Once CoreDNS has Pods, read `kubectl logs -n kube-system -l k8s-app=kube-dns`.
  - CoreDNS has no replicas. Its Corefile forwards to itself, names the old upstream, and caches denials for an hour. The policy blocks port 53, and `agent` has the wrong dnsPolicy.
  - "In the Corefile, replace 127.0.0.53 with /etc/resolv.conf, 10.9.9.1 with 10.9.9.9, and the denial line with `disable denial cluster.local`. Scale coredns to 2. Allow UDP and TCP port 53 in the policy. Set `dnsPolicy: ClusterFirstWithHostNet` in the template of `agent`."
simplified:
  - The simulation shows CoreDNS's startup errors, but not everything that it logs while running.
