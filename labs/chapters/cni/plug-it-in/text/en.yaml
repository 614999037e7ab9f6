level:
  learned: "Every Pod needs a virtual cable (a veth pair), an address and a route. Here come four more Pods: will you type twelve commands?"
checks:
  arrives:
    title: The ping reaches web
    proves: A veth pair and an address let packets in.
  replies:
    title: The reply gets back
    proves: A default route lets packets out to other networks.
messages:
  unplugged:
    expected: a reply to the ping
    observed: no reply
    happened: The ping stops at the bridge, the node's virtual switch.
    next: Nothing leads from there to `web` yet.
  no-address:
    expected: a reply to the ping
    observed: no reply
    happened: The node asks “Who has 10.244.0.2?”, and `web` stays silent.
    next: Which part would make it respond?
  route-too-early:
    expected: a reply to the ping
    observed: no reply
    happened: "Linux refused the route: without an address, `web` is on no network from which to reach the bridge."
    next: Give it an address first.
  replies:
    expected: a reply to the ping
    observed: no reply
    happened: The ping arrives, but `api` is on another network, and `web` has no route there.
    next: Tell it where to send such packets.
hints:
  - Click the cable, then the address, then the default route.
