level:
  learned: For each new Pod, the plugin `bridge` does the wiring, and `host-local` picks the address. So what happens to these Pods if a plugin vanishes?
checks:
  addresses:
    title: Four Pods get this node's addresses
    proves: Each node has its own Pod CIDR.
  replies:
    title: They reply to api
    proves: The plugin also adds the default route.
messages:
  addresses:
    expected: four Pods with addresses of worker-1
    observed: no Pod has started
    happened: The plugins cannot hand out addresses, so no container starts.
    next: The picture shows a subnet at the top of each node. Include its `/24`.
  too-small:
    expected: four Pods with addresses of worker-1
    observed: the subnet is too small
    happened: That subnet ran out of addresses.
    next: A smaller number after the slash gives more.
  taken:
    expected: four Pods with addresses of worker-1
    observed: addresses of worker-2
    happened: Those addresses belong to `worker-2`, so the pings never leave that node.
    next: Use the subnet of `worker-1`.
  foreign:
    expected: four Pods with addresses of worker-1
    observed: other addresses
    happened: The Pods run, but `worker-2` has no route to those addresses.
    next: Use the subnet of `worker-1`.
  too-wide:
    expected: a reply to the ping
    observed: no reply
    happened: That subnet includes `api`, so the Pods look for it on their own bridge.
    next: Use the subnet of `worker-1`.
  replies:
    expected: a reply to the ping
    observed: no reply
    happened: All four have a cable and an address, but no reply gets back.
    next: Which line of the file would give them a default route?
hints:
  - Set `subnet` to `"10.244.0.0/24"`, and `isDefaultGateway` to `true`.
