level:
  learned: A cluster IP outlives its Pods, at the price of random picks. To take turns and survive releases, a proxy must follow the Pods, as an Ingress controller does.
steps:
  spread: It is release day, and one connection is drowning one Pod. **Get orders to all three,** and press Apply.
  release: That worked, until the release replaced every Pod. **Give nginx an address that outlives them.**
checks:
  spread: { title: The old Pods share the orders }
  release: { title: So do the new ones }
messages:
  spread:
    expected: orders at all three Pods
    happened: The orders reach only {found} of the three Pods.
    next: A Service cannot split a connection. What in the picture can?
  served:
    expected: a response from the shop
    happened: No order reached a Pod of the shop.
    next: Follow the selectors and ports, from `shop` to nginx, and from `pods` to the Pods.
  loop:
    expected: a Service that leads from nginx to the shop
    happened: "`pods` now selects nginx itself, so nginx cannot find the shop."
    next: Which of the two Services does the client call?
  port:
    expected: a Service that accepts port 8080
    happened: "`pods` has a lasting address now, but nothing responds on its port 8080."
    next: A cluster IP accepts only the `port` of its Service.
  release:
    expected: orders at all three new Pods
    happened: The orders were shared until the release. nginx looked the Pods up once, and still calls the old ones.
    next: Which line keeps `pods` from having an address of its own?
hints:
  - The client's connection must end at nginx. A selector decides where a Service leads.
  - "Without `clusterIP: None`, a Service gets a cluster IP, which a release does not change."
  - "Let `shop` select `app: nginx`. In `pods`, delete `clusterIP: None`."
simplified:
  - nginx 1.27 opens a new connection for each request. A proxy that reuses its connections would have to choose among the Pods itself.
