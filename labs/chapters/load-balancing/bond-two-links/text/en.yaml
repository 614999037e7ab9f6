terms:
  - { term: load balancing, chinese: 负载均衡 }
steps:
  spread: |-
    `storage` has bonded its two links to `server`, which still uses only `eth0`, so half of the connections fail. In `server`, combine `eth0` and `eth1` into `bond0` with 10.30.0.10/24, and spread connections over both.

    `ssh worker-1 ip netns exec server ip -br addr`
  failover: |-
    One day a cable will be pulled. Have the bond notice a dead link within a second.

    `ssh worker-1 ip netns exec server cat /proc/net/bonding/bond0`
checks:
  spread:
    title: The bond spreads connections over both links
    proves: Between two hosts, only the ports differ from one connection to the next, so the hash must include them.
  failover:
    title: Connections survive the loss of either link
    proves: A bond sends through the links that are still up.
  storage:
    title: The bond of storage is unchanged
    proves: Each end of a bond chooses the link for the frames that it sends.
messages:
  spread/bond:
    expected: a bond0 in server with eth0 and eth1
    happened: "`server` has no `bond0` that contains both links."
    next: Run `ip -n server link`. Does each link name `bond0` as its master? If not, read the errors.
  spread/address:
    expected: connections from 10.30.0.10 through bond0
    happened: "`server` does not use 10.30.0.10 through `bond0` alone."
    next: Run `ip -n server addr`. Which interfaces have the address, and are they up?
  spread/connects:
    expected: 16 successful connections
    happened: Connections to `storage` failed.
    next: Check the state of `bond0` in `ip -n server addr`, and its mode in `ip netns exec server cat /proc/net/bonding/bond0`. Does that mode receive on both links?
  spread/together:
    expected: each connection to stay on one link
    happened: One connection's packets used both links.
    next: Read the mode in `ip netns exec server cat /proc/net/bonding/bond0`. Does it choose a link for each packet or for each connection?
  spread:
    expected: connections on both links
    happened: All 16 connections used the same link.
    next: Read the hash policy in `ip netns exec server cat /proc/net/bonding/bond0`. Which of those fields differ between these connections?
  failover/monitor:
    expected: the bond to check its links at least once a second
    happened: The bond could miss a failed link for more than a second.
    next: Read the polling interval in `ip netns exec server cat /proc/net/bonding/bond0`. With 0, the bond never checks its links.
  failover:
    expected: four successful connections while one link is down
    happened: With one link down, connections failed.
    next: Set one link down and try again. Then read the status of each link in `ip netns exec server cat /proc/net/bonding/bond0`.
  storage:
    expected: the bond of storage as it was, with both ports enabled
    happened: The bond in `storage` was changed.
    next: Undo your change in `storage`, or start over.
phrases:
  connection: a connection from {source} through {device}
  address-on-link: the address is still on {link}
  both-links: a connection that uses both
  one-link: all 16 on {link}
milestones:
  created:
    gained: "`bond0` now exists."
  joined:
    gained: "`{name}` has joined the bond."
hints:
  - Which header fields differ between two connections from the same server to the same port? The bond has to hash those.
  - Use the mode `balance-xor` with the policy `layer3+4`. A link must be down when it joins a bond, and the address must leave `eth0`.
  - Run `ip -n server link add bond0 type bond mode balance-xor xmit_hash_policy layer3+4 miimon 100`. For each link, run `ip -n server link set eth0 down` and `ip -n server link set eth0 master bond0`. Move the address with `addr del` and `addr add`, and set `bond0` up.
simplified:
  - The links are veth pairs, and the bond notices a failed link at once.
