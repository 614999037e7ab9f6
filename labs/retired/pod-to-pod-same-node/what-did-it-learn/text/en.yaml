terms:
  - { term: forwarding table, chinese: 转发表 }
  - { term: flooding, chinese: 泛洪 }
  - { term: MAC address, chinese: MAC 地址 }
predictions:
  frames:
    ask: What does br0 do with each frame?
    options:
      a-asks-d: 1. a broadcasts an ARP request for d
      d-answers-a: 2. d sends an ARP reply to a
      a-pings-d: 3. a sends an echo request to d
      d-asks-e: 4. d broadcasts an ARP request for e
      e-answers-d: 5. e sends an ARP reply to d
      d-pings-e: 6. d sends an echo request to e
      new-a-asks-d: 7. a, with its new MAC, broadcasts an ARP request for d
      decision: Action
      learns: Learns
      forward: forward
      flood: flood
      filter: filter
      sender: the source's port
      receiver: the destination's port
      nothing: nothing new
  rows:
    ask: How many MAC addresses has br0 learned at the end?
checks:
  rows:
    title: The size of the table
    proves: The table has one entry for each source MAC address seen recently.
  decision:
    title: The action for each frame
    proves: A bridge forwards to a known port, floods broadcasts, and filters frames whose destination is on the incoming port.
  learns:
    title: What the bridge learns
    proves: A frame reveals only the location of its source MAC address.
messages:
  rows:
    expected: "{expected} entries"
    observed: "{answered}"
    next: Count the different source MAC addresses in the seven frames. A host that has sent nothing has no entry.
  rows/by-address:
    expected: "{expected} entries"
    observed: "{answered}"
    next: The new MAC address of a gets its own entry, and the old entry remains for 300 seconds.
  decision:
    expected: all {total} correct
    observed: "{right} correct; you chose {answered} for {row}"
    next: Check whether the destination is in the table. If it is, compare its port with the port on which the frame arrived.
  decision/still-flooded:
    expected: all {total} correct
    observed: "{right} correct; you chose {answered} for {row}"
    next: The bridge learned the port of a from frame 1, so it does not need to flood the reply.
  decision/sent-back:
    expected: all {total} correct
    observed: "{right} correct; you chose {answered} for {row}"
    next: Both hosts are on port 4, and the hub has already delivered the frame. The bridge does not send it back out of the same port.
  learns:
    expected: all {total} correct
    observed: "{right} correct; you chose {answered} for {row}"
    next: The bridge learns something only if the frame's source MAC address is not yet recorded for that port.
  learns/destination:
    expected: all {total} correct
    observed: "{right} correct; you chose {answered} for {row}"
    next: A frame does not reveal where its destination is. The bridge learns from the source address and the incoming port.
  learns/by-address:
    expected: all {total} correct
    observed: "{right} correct; you chose {answered} for {row}"
    next: The table contains MAC addresses, not IP addresses, so a new MAC address looks like a new host.
hints:
  - Keep a table of MAC addresses and ports. For each frame, first add its source if that is new.
  - Then look up the destination. A broadcast is flooded, and a frame for the port that it came from is filtered.
  - The actions are flood, forward, forward, flood, filter, filter, flood. The bridge learns from frames 1, 2, 5 and 7.
simplified:
  - A bridge also has permanent entries for its own ports. Do not count them.
