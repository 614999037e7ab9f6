terms:
  - { term: destination NAT, chinese: 目标地址转换 }
  - { term: source NAT, chinese: 源地址转换 }
  - { term: reverse proxy, chinese: 反向代理 }
steps:
  name: From home, you open `http://shop.example/`. Follow the request through a cloud load balancer and an Ingress controller to the Pod `shop`.
  in/reaches-first: The browser sends a packet to `shop.example`. This load balancer passes packets to a node unchanged.
  in/reaches-controller: The Ingress controller runs on `worker-1`, and its Service preserves the client's address.
  in/back-at-browser: The controller replies on the same connection, back through `worker-1`.
  on: The controller on `worker-1` connects directly to backend Pods, and `shop` runs on `worker-2`.
  out: From `worker-2`, `shop` queries a database on the internet, through the cloud's gateway.
  connections: The page involved the browser, the load balancer, the Ingress controller, `shop` and the database.
predictions:
  name:
    ask: The browser looks up shop.example in public DNS. Whose address does it get?
    options:
      door: The load balancer's
      node: A node's
      controller: The Ingress controller Pod's
      service: The cluster IP of the Service shop
  in:
    ask: From the browser to the Ingress controller
    options:
      source: source
      destination: destination
      leaves-browser: 1. The request leaves the browser
      reaches-first: 2. It reaches worker-1 from the load balancer
      reaches-controller: 3. It reaches the Ingress controller
      back-at-browser: 4. The reply reaches the browser
      browser: the browser
      door: shop.example
      node: worker-1
      controller: the controller
  on:
    ask: From the Ingress controller to shop
    options:
      source: source
      destination: destination
      leaves-controller: 5. The request leaves the controller
      reaches-shop: 6. It reaches shop
      back-at-controller: 7. The reply reaches the controller
      browser: the browser
      controller: the controller
      node: worker-1
      service: the Service shop
      shop: shop
  out:
    ask: From shop to the database
    options:
      source: source
      destination: destination
      leaves-shop: 8. The query leaves shop
      leaves-second: 9. It leaves worker-2
      leaves-cloud: 10. It leaves the cloud
      back-at-second: 11. The reply reaches worker-2
      back-at-shop: 12. The reply reaches shop
      controller: the controller
      shop: shop
      node: worker-2 (private address)
      public: worker-2 (public address)
      database: the database
  connections:
    ask: How many TCP connections are opened for this one page?
checks:
  name:
    title: The DNS response
    proves: A public name must resolve to an address that is reachable from the internet.
  in:
    title: Browser to controller
    proves: The node rewrites the destination, and restores the original address in the reply.
  on:
    title: Controller to shop
    proves: The controller reads the Service's endpoints and connects directly to a Pod.
  out:
    title: shop to database
    proves: The source is translated twice, and both changes are reversed for the reply.
  connections:
    title: Number of connections
    proves: A proxy ends the client's connection and opens its own.
messages:
  name:
    expected: "{expected}"
    observed: you answered {answered}
    next: Consider which of these addresses is reachable from the internet.
  name/node:
    expected: "{expected}"
    observed: you answered {answered}
    next: A node can fail or be replaced, so the name should not point to one. Consider what distributes traffic to the nodes.
  name/controller:
    expected: "{expected}"
    observed: you answered {answered}
    next: A Pod's address is not reachable from the internet. Consider what is in front of the cluster.
  name/service:
    expected: "{expected}"
    observed: you answered {answered}
    next: A cluster IP works only inside the cluster. Consider what is in front of the cluster.
  in:
    expected: "{row}, {column}: {expected}"
    observed: you answered {answered}
    next: A rule on worker-1 rewrites the request's destination, and conntrack reverses that change in the reply.
  in/balancer-rewrites:
    expected: "{row}, {column}: {expected}"
    observed: you answered {answered}
    next: This load balancer selects a node without changing the packet's addresses. The translation happens on the node.
  in/never-rewritten:
    expected: "{row}, {column}: {expected}"
    observed: you answered {answered}
    next: A Pod accepts only packets for its own address, so the destination has been rewritten by this point.
  in/pod-answers:
    expected: "{row}, {column}: {expected}"
    observed: you answered {answered}
    next: The browser accepts a reply only from the address that it called.
  on:
    expected: "{row}, {column}: {expected}"
    observed: you answered {answered}
    next: This connection is between two Pods, so no address is translated.
  on/through:
    expected: "{row}, {column}: {expected}"
    observed: you answered {answered}
    next: The browser's connection ended at the controller. Consider which process opened this one.
  on/to-the-service:
    expected: "{row}, {column}: {expected}"
    observed: you answered {answered}
    next: This controller reads the Service's endpoints and does not use the cluster IP. Consider which address it calls instead.
  on/from-the-service:
    expected: "{row}, {column}: {expected}"
    observed: you answered {answered}
    next: This connection does not use the cluster IP in either direction. Consider which Pod sent the packet.
  out:
    expected: "{row}, {column}: {expected}"
    observed: you answered {answered}
    next: The node substitutes its private address, then the gateway substitutes a public one. The reply reverses both steps.
  out/pod-outside:
    expected: "{row}, {column}: {expected}"
    observed: you answered {answered}
    next: Networks beyond the cluster have no route to a Pod, so the node has already replaced its address.
  out/once:
    expected: "{row}, {column}: {expected}"
    observed: you answered {answered}
    next: The node's address is private, so the gateway replaces it as well.
  out/directly-back:
    expected: "{row}, {column}: {expected}"
    observed: you answered {answered}
    next: The gateway reverses only its own translation. Consider which source the request had when it reached the gateway.
  connections:
    expected: "{expected}"
    observed: you answered {answered}
    next: Count each process that opens a connection, starting with the browser.
  connections/one:
    expected: "{expected}"
    observed: you answered {answered}
    next: The controller accepts the browser's connection and opens another to shop. Count the database connection too.
hints:
  - Take one connection at a time. Write down its original addresses, then apply each translation in order.
  - worker-1 rewrites the destination to the controller. Nothing changes between the controller and shop. Toward the database, worker-2 and the gateway each rewrite the source.
  - "2: browser to shop.example. 3: browser to controller. 4: shop.example to browser. 5 and 6: controller to shop. 7: shop to controller. 9 and 10: worker-2's private, then public, address to the database. 11: database to the private address. 12: database to shop."
simplified:
  - Some load balancers substitute their own address. This one does not, and replies bypass it.
  - Only the first packets of each connection are shown.
