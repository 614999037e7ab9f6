terms:
  - { term: bridge, chinese: 网桥 }
  - { term: veth pair, chinese: 虚拟以太网对 }
  - { term: ARP, chinese: 地址解析协议 }
steps:
  cache: |-
    Four network namespaces on `worker-1` should share the bridge `br0`, and their addresses are correct. Over `ssh`, get `api` to ping `cache` across it.

    `ssh worker-1 ip netns exec api ping -c 1 10.6.0.3`
  db: |-
    `db` does not reply either, for a different reason. Get `api` to ping it across `br0`.

    `ssh worker-1 ip netns exec api ping -c 1 10.6.0.4`
  queue: |-
    `queue` is wired correctly, and still `api` hears nothing from it. Find out why, and repair it.

    `ssh worker-1 ip netns exec api ping -c 1 10.6.0.5`
checks:
  cache:
    title: api reaches cache
    proves: Each part of a link must work for a frame to cross it.
  db:
    title: api reaches db
    proves: Only the ports of one bridge share a link.
  queue:
    title: api reaches queue, using ARP
    proves: A reply needs the right destination MAC address just as a request does.
messages:
  cache:
    expected: a reply from cache across br0
    happened: "{found}."
    next: Follow the path with `ip link`, on the node and in both namespaces.
  db:
    expected: a reply from db across br0
    happened: "{found}."
    next: Compare how `db` and `cache` are connected on the node.
  queue:
    expected: a reply from queue across br0
    happened: "{found}."
    next: If the request arrives, find out where `queue` sends its reply.
  queue/addresses:
    expected: each namespace with only its original address
    happened: "A namespace no longer has just its original address: {found}."
    next: The addresses are not at fault. Restore them with `ip addr del` and `ip addr add`.
  queue/static:
    expected: no permanent neighbor entries
    happened: The ping works, but {found}.
    next: Look for `PERMANENT` in `ip -n NAME neigh`. Such an entry bypasses ARP, and breaks again when the MAC address changes.
phrases:
  not-bridged: the ping to {to} does not cross br0
  permanent-entry: "{name} has a permanent entry ({entry})"
facts:
  down: "`veth-cache` is down."
  bridge: "`veth-db` is a port of `br1`, not of `br0`."
  neighbor: "`queue` has a permanent ARP entry for `api`, with a MAC address that `api` does not have."
hints:
  - "Check in this order: are the interfaces up, are they ports of the same bridge, and do the neighbor tables have the right MAC addresses?"
  - Use `ip -br link` for `cache`, `bridge link` for `db`, and `ip -n queue neigh` for `queue`.
  - Run `ip link set veth-cache up`, `ip link set veth-db master br0` and `ip -n queue neigh del 10.6.0.2 dev eth0`.
