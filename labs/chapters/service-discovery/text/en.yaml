title: Service discovery

quiz:
  four:
    stem: A blog post calls Services “L4 service discovery”. What does the 4 refer to?
    options:
      four-ways: The number of ways to find a Service
      layer-four: The transport layer of the network
      four-steps: The number of steps in a DNS lookup
    explanations:
      four-ways: There are two usual ways, variables and DNS, plus the API. The 4 is the number of a network layer.
      layer-four: Layer 4 is the transport layer, with TCP, UDP and ports. A Service is an address and a port.
      four-steps: The steps of a lookup vary. The 4 is the number of the transport layer, where ports belong.
  empty-namespace:
    stem: The namespace `default` has a Service named `web`. A Pod starts in `ops`, which has no Services. For which Services does it get variables?
    options:
      more: For web and kubernetes
      only-kubernetes: For kubernetes alone
      none: For no Service at all
    explanations:
      more: A Pod gets variables for the Services in its own namespace, and web is in a different one.
      only-kubernetes: "The API server's Service is the exception: it is in default, but Pods in every namespace get its variables."
      none: The kubernetes Service is included in every namespace, so that client libraries can find the API server.
  port-variable:
    stem: The Service `redis` has port 6379. What does `printenv REDIS_PORT` print in a new Pod in the same namespace?
    options:
      number: "`6379`"
      nothing: Nothing, because the variable is not set
      url: "`tcp://10.96.0.11:6379`"
    explanations:
      number: The number alone is in REDIS_SERVICE_PORT. REDIS_PORT uses the URL format of Docker's legacy links.
      nothing: Both variables exist. REDIS_SERVICE_PORT holds the number, and REDIS_PORT holds a URL.
      url: This format comes from Docker's legacy links. It can crash an application that expects a number in REDIS_PORT.
  udp-service:
    stem: The Service `echo` has only UDP port 53. Which variable does a new Pod in its namespace get?
    options:
      udp: "`ECHO_PORT_53_UDP`"
      tcp: "`ECHO_PORT_53_TCP`"
      no-variables: None, because variables need TCP
    explanations:
      udp: The name includes the number and protocol of the Service's port. Reading the variable uses no protocol.
      tcp: The protocol in the name comes from the Service's port, which is UDP in this case.
      no-variables: Variables are plain strings, so the kubelet sets them for UDP Services as well.
  late-service:
    stem: While a Pod is running, you create the Service `web` in its namespace. Ten minutes later, what does `printenv WEB_SERVICE_HOST` print in that Pod?
    options:
      there: The address of the Service
      missing: Nothing, and the command fails
      empty: An empty line, until the Service has Pods
    explanations:
      there: A process keeps the environment that it started with, and the kubelet cannot add to it later.
      missing: The kubelet set the variables when the container started, and the Service did not exist then.
      empty: The variable is not set at all. Whether a Service has Pods makes no difference to its variables.
  after-restart:
    stem: A Pod is older than the Service `web` in its namespace. Its container crashes and restarts. Is `WEB_SERVICE_HOST` set now?
    options:
      missing: No, because the Pod is too old
      only-for-new: No, it takes a new Pod
      there: Yes, as soon as it starts
    explanations:
      missing: The age of the Pod does not matter, because the kubelet sets the variables at each container start.
      only-for-new: A new Pod would get the variable too, but restarting the container is enough.
      there: The kubelet builds the environment at each container start, from the Services that exist at that time.
  links-off:
    stem: "A Pod sets `enableServiceLinks: false`. Its application requests `http://web`, a Service in its namespace. What happens?"
    options:
      found: It gets a response from web
      missing: The name is not found
      by-address: It fails, but the address works
    explanations:
      found: The field turns off Service environment variables. DNS is a separate mechanism and still works.
      missing: The field affects only environment variables, so CoreDNS still resolves the name.
      by-address: Both the name and the address work, because the field removes only the variables.
  without-names:
    stem: The cluster's DNS server hangs. You run `curl` against the Service `web`, first by name and then by cluster IP. What works?
    options:
      neither: Neither the name nor the address
      by-address: The address works, the name fails
      both: Both, because names are cached
    explanations:
      neither: A cluster IP is implemented by rules in each node's kernel, which do not depend on DNS.
      by-address: The name needs a DNS response, but the kernel's rules for the cluster IP are still in place.
      both: A new curl process has no DNS cache, so it sends a query and gets no response.
  other-namespace:
    stem: The Service `web` is in the namespace `default`. Which name works from a Pod in `ops`?
    options:
      web: "`web`"
      neither: None, it needs the address
      web-default: "`web.default`"
    explanations:
      web: In ops, the short name is completed to web.ops.svc.cluster.local, which does not exist.
      neither: DNS works across namespaces, as long as the name includes the Service's namespace.
      web-default: A name that includes the namespace identifies the same Service from anywhere in the cluster.
  who-answers:
    stem: Pods send DNS queries to the Service `kube-dns`. Which server responds in a current cluster?
    options:
      kubedns: KubeDNS
      coredns: CoreDNS
      etcd: etcd
    explanations:
      kubedns: That server was the default before 1.13. Only the Service has kept its name, for compatibility.
      coredns: CoreDNS has been the default since 1.13, behind a Service that keeps its predecessor's name.
      etcd: etcd stores the API server's data and does not serve DNS. The DNS server watches the API for Services.
  open-connection:
    stem: A client sends a request every second over one open connection to the Service `web`. You delete the Service. What happens to the next requests?
    options:
      goes-on: They get responses as before
      breaks: They fail, because the address is gone
      other-pod: They wait for a new Service
    explanations:
      goes-on: The kernel remembers which Pod this connection goes to. Only new connections use the Service's rules.
      breaks: New connections fail, but the kernel has already assigned this one to a Pod.
      other-pod: The connection is already assigned to a Pod, which is still running, so nothing has to wait.
  time-to-live:
    stem: In this book's cluster, a client caches each DNS record for its full TTL. A Service is recreated with a new address. For at most how many seconds does the client use the old one?
    explanations:
      right: Service records have a TTL of 30 seconds here. After that, the client queries again and gets the new address.
      wrong: Look up a Service with dig. The number after the name is the TTL in seconds.
      service-discovery/names-never-age: A client that caches a record does not see a change until the record's TTL expires.
  cut-off:
    stem: A headless Service has 40 Pods, too many for a 512-byte response. What does `dig +noedns` show for its name?
    options:
      cut-off: The addresses that fit into one packet
      in-parts: 40 addresses, from two UDP packets
      again-by-tcp: 40 addresses, from a retry over TCP
    explanations:
      cut-off: The server marks that response as truncated, so dig repeats the query over TCP.
      in-parts: DNS does not split a response over several UDP messages. It sets the TC flag, and the client retries.
      again-by-tcp: The UDP response was truncated, so dig retried over TCP. That is why port 53 must be open for both protocols.
  layers:
    stem: An application finds a Service and uses it. Match each step to its network layer.
    options:
      read-variable: Reading WEB_SERVICE_HOST
      ask-dns: Sending a DNS query for web
      connect: Connecting to the Service's port
      request: Sending an HTTP request
      no-network: No network involved
      transport: Transport (4)
      application: Application (7)
    explanations:
      right: Connections and ports belong to layer 4. DNS and HTTP are application protocols carried on top of it.
      wrong: Layer 4 carries data between ports. The meaning of that data belongs to the application layer.
      service-discovery/variables-need-tcp: A variable is in the process's own memory, so reading it sends nothing over the network.

misconceptions:
  every-service-appears:
    belief: A Pod gets variables for every Service in the cluster.
    truth: It gets them for the Services in its own namespace that have a cluster IP, and for the API server.
  variables-need-tcp:
    belief: Discovery through environment variables uses TCP.
    truth: Reading a variable uses no network. A TCP or UDP in its name describes the Service's port.
  port-is-a-number:
    belief: NAME_PORT holds the port number.
    truth: It holds a URL such as tcp://10.96.0.11:6379. The number is in NAME_SERVICE_PORT.
  links-off-hides-all:
    belief: "enableServiceLinks: false removes all Service variables."
    truth: The variables of the kubernetes Service remain, so that client libraries can find the API server.
  links-off-stops-names:
    belief: "enableServiceLinks: false turns off DNS."
    truth: It affects only environment variables.
  variables-follow:
    belief: A running container's variables are updated when Services change.
    truth: A process keeps the environment that it started with.
  needs-a-new-pod:
    belief: Only a new Pod gets the variables of a new Service.
    truth: The kubelet sets the variables each time a container starts, so a restart in the same Pod is enough.
  short-name-everywhere:
    belief: A Service's short name works throughout the cluster.
    truth: It works in the Service's namespace. From other namespaces, use NAME.NAMESPACE.
  service-needs-names:
    belief: Services stop working when DNS is down.
    truth: A cluster IP is implemented by rules in each node's kernel, which do not depend on DNS.
  connections-need-the-service:
    belief: Deleting a Service breaks its open connections.
    truth: The kernel remembers where each open TCP connection goes. Only new connections use the Service's rules.
  names-never-age:
    belief: A cached DNS record is always up to date.
    truth: A record can be stale until its TTL expires, which is 30 seconds for Services in a kubeadm cluster.
  kubedns-answers:
    belief: The cluster's DNS server is kube-dns.
    truth: CoreDNS has been the default since 1.13. Only its Service is still named kube-dns.
  dns-is-udp:
    belief: DNS uses only UDP.
    truth: A client starts with UDP, and switches to TCP when the response is too large.
  tcp-at-once:
    belief: A DNS client opens a connection first.
    truth: It normally sends a UDP query, and opens a TCP connection only if the response is truncated.
  rest-follows:
    belief: After a truncated response, the server sends the rest.
    truth: The server keeps no state. The client repeats the whole query over TCP.
