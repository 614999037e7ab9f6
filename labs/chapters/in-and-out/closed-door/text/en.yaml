terms:
  - { term: Ingress, chinese: 入口规则 }
  - { term: LoadBalancer, chinese: 负载均衡器 }
  - { term: NetworkPolicy, chinese: 网络策略 }
steps:
  taken: |-
    Customers cannot reach a bookstore. Start from the outside: edit `doors.yaml` so that the Ingress `shop` gets an address, and press **Apply**.

    `kubectl get ingress shop`
  backed: |-
    The next hop is the Service `shop`, which does not respond even inside the cluster. Make it work for the Pod `client`.

    `kubectl exec client -- wget -qO- -T 2 http://shop`
  open: |-
    `client` reaches the store, but customers still do not. Find what stops their requests, and let just those through.

    `curl -i --resolve shop.example:80:203.0.113.10 http://shop.example`
checks:
  taken:
    title: The Ingress has an address
    proves: The controller for an Ingress's class implements it and reports the address in its status.
  backed:
    title: client reaches the Service
    proves: A selector that matches no Pod is valid, but leaves the Service without endpoints.
  open:
    title: Customers reach the store
    proves: Customers' requests come from the controller's Pod, so the policy must allow that Pod.
  still-closed:
    title: Pods in other namespaces, except kube-system, cannot reach any Pod in default, whatever their labels or addresses
    proves: The policy admits the controller without admitting every Pod.
messages:
  open/host:
    expected: the Ingress shop to keep its host, shop.example
    happened: The Ingress `shop` no longer serves only `shop.example`.
    next: Restore `host` in the rule. The fault of the Ingress is in another field.
  still-closed/any:
    expected: Pods in other namespaces to stay blocked
    happened: Some Pods in other namespaces could now reach Pods in `default`.
    next: "Keep `podSelector: {}` for the policy, and admit the controller by the labels of its namespace and its Pod."
  still-closed/unseen:
    expected: Pods in other namespaces cannot reach shop
    observed: a Pod in a new namespace reached it
    happened: A Pod in a new namespace reached the store by copying the Ingress controller's label.
    next: Check in `kubectl describe networkpolicy only-us` which namespaces each `From` matches.
  taken:
    expected: an address in the status of the Ingress shop
    observed: none
    happened: The Ingress `shop` got no address.
    next: Which controller should accept it? `kubectl get ingressclasses` lists those in this cluster.
  backed:
    expected: 200 for client at the ClusterIP of the Service shop
    observed: no response
    happened: "`client` got no response from the Service `shop`."
    next: Read `kubectl describe service shop`. Does the request have an endpoint to go to, and is it allowed there?
  open:
    expected: 200 for a customer at shop.example
    observed: "{status}"
    happened: A customer's request for `shop.example` ended with status {status}.
    next: "Read `kubectl describe ingress shop`: 404 means that no rule matches, and 503 that its backend has no ready Pod."
  open/dropped:
    expected: 200 for a customer at shop.example
    observed: 502, after half a minute
    happened: A customer waited half a minute, then got 502 from the Ingress controller.
    next: Find the controller in `kubectl get pods -A --show-labels`. Why can `client` connect to the store's Pod when the controller cannot?
  still-closed:
    expected: a timeout for stranger in kube-public
    observed: it reaches the store
    happened: The Pod `stranger` in `kube-public` reached the store, but must stay blocked.
    next: Find what admits it in `kubectl describe networkpolicy only-us`.
story:
  PacketDropped: a packet from {from} to {to} is dropped, because of {policies}
facts:
  class: The cluster's IngressClass is named `workbook`.
  labels: The store's Pods have the label `app=shop`.
  controller: Customers' requests come from the Ingress controller, which runs in `kube-system`.
hints:
  - Fix one object, press Apply and run curl again. The status code changes with each repair.
  - Check the Ingress's class, the Service's selector and the sources that the policy allows.
  - "Use `ingressClassName: workbook` and the selector `app: shop`. Add a `from` entry with both a `namespaceSelector` for `kubernetes.io/metadata.name: kube-system` and a `podSelector` for `app.kubernetes.io/name: ingress-controller`."
simplified:
  - The Ingress controller is simulated. Real ones use different error pages, and many return 504 when a connection times out.
