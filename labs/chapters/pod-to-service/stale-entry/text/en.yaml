terms:
  - { term: connection tracking, chinese: 连接跟踪 }
  - { term: destination NAT, chinese: 目标地址转换 }
steps:
  new-flows: |-
    `collector-old` is being replaced, but a rule on `worker-1` still sends it the UDP metrics for 10.200.0.30:8125. Send new flows to `collector-new`, while `batch` finishes its job with the old one.

    `ssh worker-1 iptables -t nat -S PREROUTING`
  shop: The rule is right, and yet `shop` still reaches `collector-old`. Find out why, and move just that flow.
checks:
  new-flows:
    title: New flows go to collector-new
    proves: The nat rules decide the destination of a flow's first packet.
  shop:
    title: The flow of shop has moved to collector-new
    proves: A flow follows its conntrack entry until that entry is removed.
  batch:
    title: The running flow of batch stays with collector-old
    proves: Changing a rule does not affect the flows that already have an entry.
messages:
  new-flows:
    expected: every new flow to reach `collector-new`
    happened: A new flow did not reach `collector-new`, but ended with {found}.
    next: Run `ssh worker-1 iptables -t nat -S PREROUTING`, and find the first rule that a new flow matches.
  shop:
    expected: the datagrams of `shop` to reach `collector-new`
    happened: The next datagram of `shop` did not reach `collector-new`.
    next: Run `ssh worker-1 conntrack -L -p udp`, and read the second `src` in the entry of `shop`.
  batch:
    expected: the datagrams of `batch` to keep reaching `collector-old`
    happened: "`batch` lost `collector-old` in the middle of its job."
    next: Undo that command, or start over, and select only the flow of `shop`, by its source address.
phrases:
  lost: a datagram that reached no collector
  arrived: a datagram at collector-{found}
hints:
  - Change the rule first, then watch the logs of both collectors. `ssh worker-1 conntrack -L -p udp` shows why nothing moves.
  - Each sender has one entry, and its second `src` is the collector. `conntrack -D` takes the same filters as `-L`.
  - Insert the DNAT rule with `-I` and the address of `collector-new`. Then run `ssh worker-1 conntrack -D -p udp -s ADDRESS` with the address of `shop`.
