level:
  cue: Click the scissors on a member to cut it off.
  learned: "**Linearizable reads.** By default, a read needs a quorum, so it fails in a partition's minority. A serializable read is local, and may be stale. What if a correct read is stale by the time you write?"
terms:
  - { term: linearizable read, chinese: 线性一致读 }
  - { term: serializable read, chinese: 可串行读 }
  - { term: network partition, chinese: 网络分区 }
checks:
  cut:
    title: A partition isolates one member
    proves: Members reach each other on port 2380, and clients reach them on 2379.
  write:
    title: It misses a write
    proves: The side with the quorum carries on.
  stale:
    title: A read returns the old value
    proves: A serializable read does not ask the quorum.
messages:
  cut:
    expected: a running member that reaches no other
    observed: there is none
    happened: No running member is cut off from the others.
    next: Drop one member's peer traffic, which uses port 2380.
  leaky:
    expected: a running member that reaches no other
    observed: there is none
    happened: A firewall rule drops some packets, but every member still reaches the others.
    next: Members connect to each other in both directions, so drop packets from port 2380 as well as to it.
  early:
    expected: a running member that reaches no other
    observed: there is none
    happened: All members are connected and have that write, so none is stale.
    next: Write while one is cut off.
  write:
    expected: a confirmed write
    observed: no write since the last change
    happened: The partition isolates one member, and the other two are still a quorum.
    next: If you cut off the leader, wait for the election (`sleep 10`). Then write to one of those two.
  timed-out:
    expected: a confirmed write
    observed: the write timed out
    happened: The write timed out, because it reached no leader with a quorum.
    next: Wait for the election (`sleep 10`), and write to one of the other two.
  no-quorum:
    expected: a confirmed write
    observed: there is no quorum
    happened: No side of the partition has a quorum, so etcd accepts no writes.
    next: Reconnect the members, and cut off only one.
  stale:
    expected: a stale value
    observed: none has been read
    happened: "`{name}` has missed the write, and still holds {value}."
    next: Will it tell a client that? Read `teapots` from it, on port 2379.
  same:
    expected: a stale value
    observed: no member holds one
    happened: The isolated member already has the latest value.
    next: Write one less, so that its value becomes stale.
  refused:
    expected: a stale value
    observed: the read timed out
    happened: "That read was linearizable, the default: `{name}` must check with a quorum first, so it timed out."
    next: Can a read skip that check? `etcdctl get --help` lists its options.
  fresh:
    expected: a stale value
    observed: a read from another member
    happened: That member is on the side with the quorum, so it has not missed the write.
    next: Read from `{name}`.
  miscounted:
    expected: a stock that is one lower
    observed: "`{value}`"
    happened: "etcd confirmed the write, but the stock went from `{before}` to `{value}`."
    next: Write 4.
  received:
    expected: a write that the member has missed
    observed: it had received the write
    happened: "`{name}` had already received that write when it was cut off, and missed only its commit."
    next: Write again now that it is cut off, and then read.
  unreached:
    expected: a response
    observed: no member responded
    happened: That request reached no running member.
    next: Check the member and its client port, 2379.
  other-key:
    expected: a confirmed write
    observed: there was none
    happened: That command neither read nor stored a value of `teapots`.
    next: Check its verb and its key.
  stopped:
    expected: a running member that reaches no other
    observed: a stopped member
    happened: A stopped member serves no read at all.
    next: Start it again. A partition drops only its traffic on port 2380.
  bad-flag:
    expected: a stale value
    observed: an invalid flag
    happened: Nothing was read, because `--consistency` takes one letter.
    next: Use `l` or `s`.
hints:
  - An isolated member cannot reach a quorum, so it serves only a read that needs none. Compare the two values of `--consistency`.
  - Cut off `etcd-3`, run `etcdctl put teapots 4`, and then `etcdctl get teapots --endpoints=etcd-3:2379 --consistency=s`.
simplified:
  - The API server reads from etcd linearizably, but its own watch cache can lag behind.
  - A real etcdctl refuses `--endpoints` while `ETCDCTL_ENDPOINTS` is set, so unset that variable first.
