level:
  learned: A reply needs its own route, and add-ons such as Flannel keep both up to date. You have none, and `worker-1` has just lost power.
checks:
  arrives:
    title: The ping reaches worker-1
    proves: A route names the node that has a Pod CIDR.
  replies:
    title: The reply gets back
    proves: Each direction needs its own route.
messages:
  arrives:
    expected: a reply to the ping
    observed: no reply
    happened: "`worker-2` sends the ping to the router, which has never heard of Pods."
    next: Route `10.244.0.0/24` via the address of `worker-1`.
  no-neighbor:
    expected: a reply to the ping
    observed: no reply
    happened: "The route was refused: `via` needs the address of a neighbor that this node already reaches."
    next: Use the other node's address, below its signpost.
  wrong-node:
    expected: a reply to the ping
    observed: no reply
    happened: The route exists, but does not lead to the other node.
    next: Use the other node's address, below its signpost.
  own-pods:
    expected: a reply to the ping
    observed: no reply
    happened: The red route sends away the packets for that node's own Pods.
    next: Undo until it is gone. Each node needs a route to the other's subnet.
  replies:
    expected: a reply to the ping
    observed: no reply
    happened: "`web` gets the ping, but now its reply is lost at the router."
    next: Which node does not know the way back? Click its signpost.
hints:
  - On `worker-2`, route `10.244.0.0/24` via `192.168.64.3`. On `worker-1`, route `10.244.1.0/24` via `192.168.64.4`.
