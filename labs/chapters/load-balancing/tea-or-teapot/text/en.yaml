level:
  learned: Layer 7 can route by URL. In nginx an exact match wins, or else the longest prefix. But will a proxy survive a release?
checks:
  routes: { title: Each order reaches the Pod that sells it }
  served: { title: No order is lost }
messages:
  routes:
    expected: each order at the Pod that sells it
    observed: "`{path}` at `{pod}`"
    happened: Orders for `{path}` reach `{pod}`, which does not sell that.
    next: "Follow the line for `/cake`: first the path, then the Pod that sells it."
  prefix:
    expected: each order at the Pod that sells it
    observed: "`{path}` at `{pod}`"
    happened: The tea arrives, but now the teapots go to the bar too.
    next: A `location` matches every path that begins with it, and the longest match wins.
  served:
    expected: a response to every order
    observed: "{failed} failed"
    happened: "{failed} orders reached no Pod."
    next: Write each path without a final slash, and give it a `proxy_pass` with a Pod's name from the picture.
hints:
  - "`/teapot` begins with `/tea`. Add one line for each, or match exactly with `location = /tea`."
simplified:
  - Each Pod has a headless Service of its own name, and responds to any path. A real application would return 404 for the wrong ones.
