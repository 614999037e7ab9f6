title: "Incoming traffic at layer 7: Gateway API and Ingress"

quiz:
  no-controller:
    stem: A new cluster has no add-ons. You create a Deployment, a Service and an Ingress. What happens to the Ingress?
    options:
      refused: The API server rejects it
      nothing: It is stored without an address
      reached: It makes the application reachable
    explanations:
      refused: Ingress is a built-in kind, and the API server does not check whether a controller is installed.
      nothing: An Ingress only describes rules. Without a controller, `ADDRESS` stays empty and no traffic is routed.
      reached: That requires a controller and its proxy, which Kubernetes does not include.
  node-port:
    stem: A Service has node port 30080, and there is no Ingress. Your machine can reach the nodes. What does `curl http://worker-1:30080/` do?
    options:
      reached: It returns the application's page
      refused: It fails for lack of an Ingress
      redirected: It is redirected to port 80
    explanations:
      reached: kube-proxy's rules on every node forward that port to a Pod, independently of any Ingress.
      refused: An Ingress does not open node ports, and node ports do not depend on one.
      redirected: A redirect is an HTTP response, but the node only rewrites packets.
  no-class:
    stem: A cluster has two Ingress controllers, each handling only its own class. Neither class is the default. Which one implements an Ingress that names no class?
    options:
      nobody: Neither
      both: Both, in turn
      older: The older of the two
    explanations:
      nobody: Each controller looks for its own class. Name one in the Ingress, or mark a class as the default.
      both: Classes exist to prevent that. Neither controller finds its class in this Ingress.
      older: A controller's age plays no part, because each one selects Ingresses by their class.
  cluster-ip:
    stem: An Ingress controller runs in the cluster and uses Pods as targets. What is the simplest type of backend Service that works?
    options:
      node-port: NodePort, so that the proxy can reach it
      balancer: LoadBalancer, for its own address
      works: ClusterIP, with no external access
    explanations:
      node-port: A node port is needed only when a load balancer uses nodes as targets.
      balancer: Only the controller needs an external address, which all its backends share.
      works: That is enough, because the controller uses the Service to find the Pods and connects to them directly.
  prefix:
    stem: "An Ingress has two `Prefix` rules: `/foo` leads to the Service `foo`, and `/` to `rest`. Where does a request for `{path}` go?"
    options:
      foo: foo
      rest: rest
      nobody: "Nowhere: 404"
    explanations:
      foo: "`foo` receives `/foo` and the paths below it. The whole first segment must match, including its case."
      rest: "`rest` receives every path whose first segment is not exactly `foo`, because only `/` matches it."
      nobody: The prefix `/` matches every path, so one of the two rules applies.
  star:
    stem: The only rule of an Ingress has the host `*.site.example`. What happens to a request for `a.b.site.example`?
    options:
      partners: It reaches the rule's backend
      nobody: It gets a 404 response
      first-label: It is forwarded as `b.site.example`
    explanations:
      partners: In an Ingress, the wildcard covers one label, and this name has two. An HTTPRoute would match it.
      nobody: The wildcard covers exactly one label, so no rule matches this host.
      first-label: The controller does not shorten a host name to make it match.
  status:
    stem: An application behind an Ingress stops working because {fault}. Which status code does this book's controller return?
    explanations:
      right: 404 means no matching rule, 503 no ready endpoint, and 502 a failed connection to the Pod.
      wrong: Follow the request from the rule to the Service to the Pod, and find the step that fails.
      ingress-l7/error-is-an-error: The code depends on where the request stops. Check whether there is a rule, then whether there is a ready Pod.
  forged:
    stem: "An application behind your single proxy receives `X-Forwarded-For: 10.0.0.1, 198.51.100.7`. Which address should it treat as the client's?"
    options:
      first: The first, which names the original sender
      sender: Neither, only the packet's source
      last: The last, which your proxy appended
    explanations:
      first: A client can send this header with any value, and the proxy leaves that value at the front.
      sender: The packet's source is always the proxy, so it does not identify any particular client.
      last: The proxy appends the address that actually connected to it, so the client cannot choose this entry.
  sender:
    stem: A client requests a page through an Ingress controller that runs in the cluster. What is the source address of the packets that reach the Pod?
    options:
      proxy: The controller’s
      visitor: The client’s
      service: The Service’s
    explanations:
      proxy: The controller's proxy accepts the client's connection and opens its own to the Pod.
      visitor: The client's connection ends at the proxy, so its address arrives only in a header.
      service: A Service's address is a destination for clients. The proxy sends from its own Pod's address.
  groups:
    stem: An Ingress for an AWS load balancer has {paths} paths that lead to {services} Services, each with one port. How many target groups does the controller create?
    explanations:
      right: There is one target group per Service port, shared by all paths that lead to it.
      wrong: A target group lists the targets of one Service port. Count those.
      ingress-l7/group-per-path: That is the number of rules. Several rules can point to the same target group.
  listeners:
    stem: An Ingress for an AWS load balancer has five paths, and its `listen-ports` annotation names ports 80 and 443. How many rules does the controller create, apart from default rules?
    explanations:
      right: Each port gets a listener, and each listener gets a rule for every path.
      wrong: Each port gets a listener. Count the rules that one listener needs.
      ingress-l7/rule-stands-alone: That is enough for one port. A rule belongs to a listener, and each port has its own.
  missing-service:
    stem: An HTTPRoute names a Service that does not exist. How does the mistake show?
    options:
      refused: "`kubectl apply` rejects the route"
      told: The route's status reports it
      other: Requests fall through to the next rule
    explanations:
      refused: The API server does not check the reference, because the Service could be created later.
      told: The condition ResolvedRefs is False with the reason BackendNotFound, and matching requests get 500.
      other: The rule still matches, so its requests fail instead of trying another rule.
  protocol:
    stem: A database uses its own protocol over TCP. Does an Ingress make it usable from outside the cluster?
    options:
      works: Yes, through port 80
      fails: No, on neither port
      with-tls: Yes, through port 443
    explanations:
      works: The proxy expects an HTTP request on that port and cannot route anything else.
      fails: Ingress covers only HTTP and HTTPS. Use a LoadBalancer Service or a Gateway API TCPRoute.
      with-tls: After terminating TLS, the proxy still expects an HTTP request, which the database client never sends.
  state:
    stem: Your Ingresses work, and you now want to match requests by header. What can you expect from the Ingress API?
    options:
      removed: It will stop working, so you must migrate
      growing: It will gain the field in a later release
      frozen: It will keep working, without that feature
    explanations:
      removed: Ingress is stable, and the project has no plan to remove it. Existing rules can stay.
      growing: The API is frozen. New features, such as header matches, go into Gateway API.
      frozen: Ingress is stable but frozen. For a header match, use an HTTPRoute or a controller's annotation.
  retired:
    stem: Your cluster runs ingress-nginx, a controller whose project has been retired. You keep upgrading Kubernetes. Where does that leave your sites?
    options:
      default: A built-in controller takes them over
      retired: They depend on a proxy without fixes
      renamed: They are converted to Gateway API
    explanations:
      default: Kubernetes includes no Ingress controller, so you have to choose another one and install it.
      retired: The controller is an add-on with its own releases. It keeps running, but gets no security fixes.
      renamed: Gateway API is a set of resource kinds. You would have to write the routes and install a controller.
  alb:
    stem: On AWS, your LoadBalancer Services get addresses, but an Ingress of the class `alb` gets neither an address nor any event. What is missing?
    options:
      aws-controller: A controller that watches this class
      alb-controller: A target group that you create first
      cloud-manager: A running cloud-controller-manager
    explanations:
      aws-controller: Without events, nothing has read the Ingress. Install the AWS Load Balancer Controller.
      alb-controller: The controller creates the target groups itself, and reports an event if it cannot.
      cloud-manager: That component handles nodes, routes and Services, but does not read Ingresses.
  weights:
    stem: An HTTPRoute rule gives `old` the weight 3 and `new` the weight 1. `old` has one Pod and `new` has three. What share of the requests does `new` get?
    options:
      half: A half
      quarter: A quarter
      percent: One percent
    explanations:
      half: The weights apply to the Services. The number of Pods matters only within a Service's share.
      quarter: A backend's share is its weight divided by the sum of the weights, here 1 of 4.
      percent: Weights are proportions and need not add up to 100, so 1 means one part in four.
  certificate:
    stem: An Ingress routes HTTPS requests by path to two Services. Which component needs the private key?
    options:
      pods: The Pods of both Services
      client: Each visitor's browser
      proxy: The controller's proxy
    explanations:
      pods: The proxy has already decrypted the request, and usually forwards it to them as plain HTTP.
      client: A browser needs only the certificate of a CA that it trusts. The key stays with the server.
      proxy: The path is encrypted, so the proxy has to terminate TLS before it can choose a Service.
  wrong-port:
    stem: |-
      The Service `wiki` has `port: 80` and `targetPort: 5678`, and works inside the cluster. Requests for `/help` through this Ingress rule fail. What is wrong?

      ```yaml
      - path: /
        pathType: Prefix
        backend:
          service:
            name: wiki
            port:
              number: 5678
      ```
    options:
      path: The path must be `/help`
      port: The number must be 80
      type: It needs a node port
    explanations:
      path: The prefix `/` matches every path, so this rule does apply to the request.
      port: A backend names the Service's port. The controller finds the Pods' port from there, even though it connects to them directly.
      type: A controller in the cluster reaches the Pods directly, so a ClusterIP Service is enough.
  header-without-sni:
    stem: |-
      Browsers open `https://docs.example` without a warning. Why does this test of the same proxy fail with a certificate error?

      ```sh
      curl -H 'Host: docs.example' https://203.0.113.10/
      ```
    options:
      sni: TLS uses the name in the URL
      key: curl was not given the private key
      pod: The Pod has no certificate
    explanations:
      sni: The certificate is selected and checked before any header is sent. Put the name in the URL, and use `--resolve`.
      key: The private key stays with the proxy. No client needs it to check a certificate.
      pod: The proxy terminates TLS, so the Pod takes no part in it, for browsers or for curl.
  redirect-loop:
    stem: |-
      The Gateway `edge` has an HTTP and an HTTPS listener. With this route, browsers report too many redirects. What is missing?

      ```yaml
      spec:
        parentRefs:
          - name: edge
        rules:
          - filters:
              - type: RequestRedirect
                requestRedirect:
                  scheme: https
      ```
    options:
      backend: "`backendRefs` in the rule"
      allowed: "`allowedRoutes` on the Gateway"
      section: "`sectionName` for the parent"
    explanations:
      backend: The proxy sends a redirect by itself, so a rule with this filter cannot have backends.
      allowed: The redirects show that the route is attached. A rejected route would have no effect.
      section: Without it, the route attaches to both listeners, and so redirects HTTPS requests to HTTPS again.
  listener-hostname:
    stem: |-
      The blog team adds a route for `news.example` in the namespace `blog`. Its Service is healthy, but requests get 404. This is the only listener that admits other namespaces. What is wrong?

      ```yaml
      - name: blog-http
        port: 80
        protocol: HTTP
        hostname: blog.example
        allowedRoutes:
          namespaces:
            from: Selector
            selector:
              matchLabels: { kubernetes.io/metadata.name: blog }
      ```
    options:
      service: A listener accepts only one route
      host: The listener is for another site
      namespace: The namespace has not been labeled
    explanations:
      service: Any number of routes can attach to a listener, as long as it admits their namespace and their host.
      host: A route attaches only if it shares a host name with the listener. The Gateway's owner has to add one for the new site.
      namespace: The API server gives every namespace this label, so the selector does match `blog`.
  backend-elsewhere:
    stem: |-
      A route in `default` names the Service `blog`, which works in the namespace `blog`. Requests get 500, and this is the route's status. What is wrong?

      ```text
      Reason:   Accepted
      Status:   True
      Type:     Accepted
      Reason:   BackendNotFound
      Status:   False
      Type:     ResolvedRefs
      ```
    options:
      listener: No listener of the Gateway admits the route
      ready: The Service has no ready Pods
      namespace: The route is in the wrong namespace
    explanations:
      listener: "`Accepted` is `True`, so the Gateway has admitted it. A rejected route would lead to 404."
      ready: The controller would then find the Service, and the proxy would respond with 503.
      namespace: A route looks for a Service in its own namespace, and `default` has none of that name.
  bad-gateway:
    stem: |-
      The wiki listens on port 5678, and its log shows no requests. What is wrong?

      ```text
      $ curl -s -o /dev/null -w '%{http_code}' -H 'Host: wiki.example' 203.0.113.10
      502
      $ kubectl get endpointslices
      NAME         ADDRESSTYPE   PORTS   ENDPOINTS    AGE
      wiki-x7k2p   IPv4          80      10.244.0.3   2m
      ```
    options:
      selector: The Service's `selector`
      target: The Service's `targetPort`
      rule: The host in the Ingress's rule
    explanations:
      selector: The slice has an endpoint, so the selector matches a Pod. Without one, the status would be 503.
      target: The proxy connects to the port in the slice, 80, where nothing listens. A failed connection gives 502.
      rule: A request that matches no rule gets 404. This one got as far as a connection to the Pod.
  before-dns:
    stem: "`{site}.example` is not in DNS yet. Show its page anyway, by requesting it through the Gateway over HTTP."
    explanations:
      right: The address only gets the request to the proxy, which then chooses the route by the `Host` header.
      wrong: The request has to go to the Gateway's address, and still tell the proxy which site it is for.
  why-500:
    stem: The HTTPRoute `{route}` was applied without an error, but no request reaches a Pod. Show the reason that the controller reports.
    explanations:
      right: The condition `ResolvedRefs` is false, because the Service `{route}-v1` does not exist. The API server does not check such references.
      wrong: The controller writes conditions into the status of the faulty object, and a plain list does not show them.
  paths-below:
    stem: "`/{path}` works, but the pages below it do not. Publish it with all of them, and no other path."
    explanations:
      right: "`PathPrefix` matches a path and everything below it. `/admin` still matches no rule, so the proxy responds with 404."
      wrong: The rule must match `/{path}` and any path below it, but nothing else. How does the proxy compare a request with `value`?
      other-paths: The route also publishes paths that are neither `/{path}` nor below it, and those must stay closed.

misconceptions:
  first-rule-wins:
    belief: The first matching rule gets the request.
    truth: The longest matching path wins, regardless of the order.
  prefix-is-text:
    belief: The prefix /foo matches every path that starts with those characters.
    truth: "It matches whole segments: /foo and /foo/bar, but not /foobar."
  star-is-everything:
    belief: "*.example.com matches every name with that ending."
    truth: In an Ingress, the wildcard covers exactly one label.
  group-per-path:
    belief: Each path gets its own target group.
    truth: Paths to the same Service port share one.
  rule-stands-alone:
    belief: A load balancer's rule exists once for all ports.
    truth: A rule belongs to a listener, so each listener has its own set.
  one-connection:
    belief: The client's connection passes through the proxy to the Pod.
    truth: A layer 7 proxy accepts the client's connection and opens a second one.
  always-node-port:
    belief: The Service behind an Ingress must be of type NodePort.
    truth: That is true only when nodes are the targets. With Pods as targets, ClusterIP is enough.
  opens-node-ports:
    belief: A node port needs an Ingress to be reachable from outside.
    truth: It is reachable wherever the node is, with or without an Ingress.
  header-is-the-visitor:
    belief: X-Forwarded-For reliably identifies the client.
    truth: A client can send any value. Trust only the entries that your own proxies added.
  object-is-enough:
    belief: Creating an Ingress makes the application reachable.
    truth: An Ingress only describes rules. A controller must implement them.
  any-protocol:
    belief: An Ingress can expose a database.
    truth: Ingress covers HTTP and HTTPS. Other protocols need a LoadBalancer Service, or a TCPRoute or UDPRoute.
  restart-the-proxy:
    belief: Restarting the controller fixes its error responses.
    truth: It reads the same objects again. Use the status code to find the faulty one.
  error-is-an-error:
    belief: 404, 502 and 503 all mean the same failure.
    truth: 404 means no matching rule, 503 no ready endpoint, and 502 a failed connection to the Pod.
