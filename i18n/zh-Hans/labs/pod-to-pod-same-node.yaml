repair-the-bridge/task:
  source: m8ivba
  linted: 1xw8sh
  text: |-
    # 找出网桥上的三处故障

    `worker-1` 上有四个网络命名空间，本应共用网桥 `br0`：`api`（10.6.0.2）、`cache`（10.6.0.3）、`db`（10.6.0.4）和 `queue`（10.6.0.5）。可是从 `api` 出发，另外三个都 ping 不通，而且原因各不相同。

    **修复全部三处故障**，让它发出的 ping 经过 `br0` 并收到应答。IP 地址都没有配错，要保持不变，也不要留下任何写死的配置。

    先执行 `ssh worker-1`。用 `ip netns exec api ping -c 1 10.6.0.3` 测试，并在“网络”视图中（在页面的 ⋯ 菜单中显示集群工具）追踪数据包。
repair-the-bridge/steps.cache:
  source: jyuqe4
  linted: wvk36c
  text: |-
    `worker-1` 上的四个网络命名空间本应共用网桥 `br0`，地址也都没错。通过 `ssh` 排查，直到 `api` 能经网桥 ping 通 `cache`。

    `ssh worker-1 ip netns exec api ping -c 1 10.6.0.3`
repair-the-bridge/steps.db:
  source: fquva0
  linted: slx32j
  text: |-
    `db` 也没有应答，但原因不同。打通 `api` 经 `br0` 到它的路径。

    `ssh worker-1 ip netns exec api ping -c 1 10.6.0.4`
repair-the-bridge/steps.queue:
  source: fjpx3h
  linted: ck7mn1
  text: |-
    `queue` 的接线没问题，`api` 却还是收不到应答。查明原因并修复。

    `ssh worker-1 ip netns exec api ping -c 1 10.6.0.5`
repair-the-bridge/checks.cache.title:
  source: v3zs92
  linted: cugas8
  text: api 能访问 cache
repair-the-bridge/checks.cache.proves:
  source: 9ohm9b
  linted: hjekne
  text: 链路的每个环节都正常，帧才能通过。
repair-the-bridge/checks.db.title:
  source: 9k3rc7
  linted: g8l6bt
  text: api 能访问 db
repair-the-bridge/checks.db.proves:
  source: kuou0u
  linted: 1er2yr
  text: 只有同一个网桥的端口才在同一条链路上。
repair-the-bridge/checks.queue.title:
  source: tvug1w
  linted: 8ejf8b
  text: api 能借助 ARP 访问 queue
repair-the-bridge/checks.queue.proves:
  source: co699f
  linted: ndrdrj
  text: 回包和请求一样，也需要正确的目的 MAC 地址。
repair-the-bridge/messages.cache.expected:
  source: yvwmkp
  linted: 67epaa
  text: 经 br0 收到 cache 的应答
repair-the-bridge/messages.cache.next:
  source: ot1mup
  linted: 5clm5m
  text: 在节点和两个命名空间中，用 `ip link` 沿路径排查。
repair-the-bridge/messages.db.expected:
  source: j2ea6p
  linted: g5aenb
  text: 经 br0 收到 db 的应答
repair-the-bridge/messages.db.next:
  source: 17hv6u
  linted: 10ocuy
  text: 对比 `db` 和 `cache` 在节点上的连接方式。
repair-the-bridge/messages.queue.expected:
  source: 9uge33
  linted: pnosev
  text: 经 br0 收到 queue 的应答
repair-the-bridge/messages.queue.next:
  source: tqqqwh
  linted: a2uyz6
  text: 如果请求已经到达，就查一查 `queue` 把回包发往哪里。
repair-the-bridge/messages.queue/addresses.expected:
  source: 0xjujc
  linted: i73c6d
  text: 每个命名空间都只有原来的地址
repair-the-bridge/messages.queue/addresses.happened:
  source: eb1qop
  linted: p1f9vw
  text: 有一个命名空间的地址和原来不一样了：{found}。
repair-the-bridge/messages.queue/addresses.next:
  source: 205xhs
  linted: 273y2e
  text: 问题不在地址上。用 `ip addr del` 和 `ip addr add` 把地址恢复原样。
repair-the-bridge/messages.queue/static.expected:
  source: 6ukzli
  linted: in625h
  text: 邻居表里没有永久表项
repair-the-bridge/messages.queue/static.happened:
  source: rnqqpf
  linted: dkn4iv
  text: ping 通了，但还有问题：{found}。
repair-the-bridge/messages.queue/static.next:
  source: an29kb
  linted: j7gh8g
  text: 在 `ip -n NAME neigh` 的输出里找 `PERMANENT`。这种表项绕过了 ARP，MAC 地址一变，就又不通了。
repair-the-bridge/phrases.not-bridged:
  source: ixi4f4
  linted: m2bigq
  text: 发往 {to} 的 ping 没有经过 br0
repair-the-bridge/phrases.permanent-entry:
  source: kn2sz1
  linted: ttil72
  text: '{name} 有一条永久表项（{entry}）'
repair-the-bridge/facts.down:
  source: ue7y2a
  linted: qlpprb
  text: '`veth-cache` 处于关闭状态。'
repair-the-bridge/facts.bridge:
  source: xxek8w
  linted: w4wliq
  text: '`veth-db` 是 `br1` 的端口，而不是 `br0` 的。'
repair-the-bridge/facts.neighbor:
  source: cbxzut
  linted: i66qva
  text: '`queue` 有一条 `api` 的永久 ARP 表项，但其中的 MAC 地址并不属于 `api`。'
repair-the-bridge/hints.0:
  source: plx6b6
  linted: prb2dy
  text: 按这个顺序检查：接口都启用了吗？它们是同一个网桥的端口吗？邻居表里的 MAC 地址对吗？
repair-the-bridge/hints.1:
  source: pwum5w
  linted: es9u9l
  text: 排查 `cache` 用 `ip -br link`，排查 `db` 用 `bridge link`，排查 `queue` 用 `ip -n queue neigh`。
repair-the-bridge/hints.2:
  source: vxr8qq
  linted: e6z846
  text: 执行 `ip link set veth-cache up`、`ip link set veth-db master br0` 和 `ip -n queue neigh del 10.6.0.2 dev eth0`。
route-two-pods/task:
  source: jwn9mf
  linted: mm847t
  text: |-
    # 不用网桥连接两个命名空间

    `worker-1` 上的命名空间 `front` 和 `back` 各有一个 `eth0`，另一端分别是节点上的 `veth-front` 和 `veth-back`。四个接口都已启用。

    按 Calico 的方式把它们连起来。`front` 只配一个地址 **10.77.0.5/32**，`back` 只配 **10.77.3.9/32**。两者的默认路由都经过 **169.254.1.1**，由节点在它们之间路由，且不改写地址。

    先执行 `ssh worker-1`。完成标准：`ip netns exec front ping -c 1 10.77.3.9` 收到 `ttl=63` 的应答。
route-two-pods/steps.pods:
  source: w0hkd1
  linted: pn7l10
  text: |-
    照 Calico 的做法，不用网桥连通 `worker-1` 上的两个命名空间。在 `eth0` 上给 `front` 配 10.77.0.5/32，给 `back` 配 10.77.3.9/32，默认路由都指向占位网关 169.254.1.1。

    `ssh worker-1 ip -n front addr`
route-two-pods/steps.routed:
  source: 396jnp
  linted: by0uir
  text: |-
    没有哪个接口持有这个网关地址，但打开内核参数 `net.ipv4.conf.NAME.proxy_arp` 后，节点就会代为应答。为 `veth-front` 和 `veth-back` 打开它，再在节点上配好两边的路由。

    `ssh worker-1 ip netns exec front ping -c 1 10.77.3.9`
route-two-pods/checks.pods.title:
  source: xet34g
  linted: mivwut
  text: 每个命名空间都配好了 /32 地址和占位网关
route-two-pods/checks.pods.proves:
  source: 4ifuuw
  linted: dilwm7
  text: 使用 /32 地址时，访问其他任何地址都要经过网关。
route-two-pods/checks.routed.title:
  source: e2z52i
  linted: r06lp2
  text: 两者之间的 ping 由节点路由
route-two-pods/checks.routed.proves:
  source: hyxmry
  linted: dw9zz7
  text: 节点替网关应答 ARP，并且为每个 Pod 保存一条路由。
route-two-pods/checks.bare.title:
  source: ids3os
  linted: uy5qwx
  text: 节点一侧的接口不接网桥、不配地址，也没有接口使用 169.254.1.1
route-two-pods/checks.bare.proves:
  source: tivncz
  linted: o26c9f
  text: 网关的地址只是用来查出一个 MAC 地址，所以不必配置在任何接口上。
route-two-pods/messages.pods/address.expected:
  source: d3eck5
  linted: 1xrmm2
  text: 有且只有任务指定的 /32 地址
route-two-pods/messages.pods/address.happened:
  source: mv4rs4
  linted: q0y1c7
  text: '{found}，但它应该恰好只有指定的那个 /32 地址。'
route-two-pods/messages.pods/address.next:
  source: 0we4f4
  linted: an2rmy
  text: 执行 `ip -n front addr` 和 `ip -n back addr`，对照任务核对每个地址和前缀长度。
route-two-pods/messages.pods/gateway.expected:
  source: vngohq
  linted: xpavyl
  text: 有一条经过 169.254.1.1 的默认路由
route-two-pods/messages.pods/gateway.happened:
  source: j8hxyn
  linted: 5vfsif
  text: 有命名空间缺少经 169.254.1.1 的默认路由。
route-two-pods/messages.pods/gateway.next:
  source: 65chat
  linted: 9kfdgv
  text: 在两个命名空间里查看 `ip route`。如果内核拒绝了这个网关，可以用 `ip route add 169.254.1.1 dev eth0` 让它在链路上直接可达。
route-two-pods/messages.routed.expected:
  source: 3o93js
  linted: k1p6ie
  text: 经节点收到应答
route-two-pods/messages.routed.happened:
  source: qr5b05
  linted: bu1tnz
  text: ping 没有经节点收到应答。
route-two-pods/messages.routed.next:
  source: qf8vo8
  linted: k11xo5
  text: 先 ping 一次，再执行 `ip -n front neigh`。如果网关没有 MAC 地址，说明节点没有应答 ARP；如果有，就在节点上用 `ip route get` 分别查一下两个地址。
route-two-pods/messages.routed/nat.expected:
  source: ahnn4v
  linted: 4283of
  text: 任何协议的数据包都不改写地址
route-two-pods/messages.routed/nat.happened:
  source: q66jzy
  linted: yd9s4p
  text: 节点在途中改写了地址。
route-two-pods/messages.routed/nat.next:
  source: zxrp7u
  linted: mjwsrj
  text: 从节点的 `nat` 表里删掉你添加的规则。有路由就够了。
route-two-pods/messages.bare.expected:
  source: psct8y
  linted: xvx1kv
  text: 节点一侧的接口不是网桥端口、没有地址，也没有接口使用 169.254.1.1
route-two-pods/messages.bare.happened:
  source: gg5wnl
  linted: 0h70l7
  text: 节点上多了 Calico 用不着的网桥端口或地址。
route-two-pods/messages.bare.next:
  source: lxo6wy
  linted: dm9jum
  text: 去掉这项配置，让节点通过代理 ARP 替网关应答。
route-two-pods/milestones.address.gained:
  source: ci5qyx
  linted: vrtrrg
  text: '`{name}` 的地址配好了。'
route-two-pods/milestones.gateway.gained:
  source: fj7qwl
  linted: b05hft
  text: '`{name}` 的默认路由配好了。'
route-two-pods/milestones.arp.gained:
  source: 823atl
  linted: 3v8xtx
  text: 节点现在会应答 `{name}` 的 ARP 请求了。
route-two-pods/milestones.route.gained:
  source: a56pxo
  linted: 9hnjv3
  text: 节点有到 `{name}` 的路由了。
route-two-pods/hints.0:
  source: rn3uoc
  linted: dunxba
  text: 每个命名空间需要一个地址和两条路由。节点则要为每个命名空间各加一项设置和一条路由。
route-two-pods/hints.1:
  source: 320ayu
  linted: btb4x6
  text: 如果针对 169.254.1.1 的 ARP 请求没有应答，说明那个接口没开代理 ARP。如果数据包从节点的 `eth0` 发了出去，说明节点缺少通往命名空间的路由。
route-two-pods/hints.2:
  source: 1xoa3m
  linted: thmrov
  text: 在 `front` 里添加地址 10.77.0.5/32、路由 `169.254.1.1 dev eth0` 和默认路由。在节点上执行 `sysctl -w net.ipv4.conf.veth-front.proxy_arp=1` 和 `ip route add 10.77.0.5 dev veth-front`。`back` 照此再做一遍。
quiz.path.stem:
  source: ihvq9t
  linted: 4bhy05
  text: Pod a 向同一节点上的 Pod b 发送数据包，该节点使用网桥。按数据包经过的先后给接口排序。
quiz.path.options.bridge:
  source: f369df
  linted: 5m8k0j
  text: 网桥
quiz.path.options.eth0-b:
  source: rg1fxe
  linted: 3dpe0n
  text: Pod b 里的 eth0
quiz.path.options.port-a:
  source: 7pxgkd
  linted: fhk4bs
  text: a 的 veth pair 在节点上的一端
quiz.path.options.eth0-a:
  source: mdvsay
  linted: j72kq3
  text: Pod a 里的 eth0
quiz.path.options.port-b:
  source: 6gj978
  linted: ih3ted
  text: b 的 veth pair 在节点上的一端
quiz.path.explanations.right:
  source: 4y1xcz
  linted: m1vwzg
  text: 数据包从一个 veth pair 出来，穿过网桥，再从另一个 veth pair 进入 Pod b。
quiz.path.explanations.wrong:
  source: i8jr42
  linted: si6pep
  text: 每个 veth pair 都是一端在 Pod 里，一端在节点上。网桥连接的是节点上的那两端。
quiz.who-answers.stem:
  source: eywvm7
  linted: sspnuc
  text: Pod a 发出 ARP 请求查询 10.1.0.2，这是同一网桥上 Pod b 的地址。应答由谁发出？
quiz.who-answers.options.bridge:
  source: en3oxq
  linted: jt6tjv
  text: 网桥，根据转发表应答
quiz.who-answers.options.pod:
  source: dipq1r
  linted: an6nfc
  text: Pod b，由它自己的网络协议栈应答
quiz.who-answers.options.node:
  source: 2ml7jh
  linted: 12nv7f
  text: 节点，替它上面所有的 Pod 应答
quiz.who-answers.explanations.bridge:
  source: vr4vtn
  linted: fbjhpg
  text: 转发表把 MAC 地址映射到端口，里面没有 IP 地址。
quiz.who-answers.explanations.pod:
  source: 6z1gyn
  linted: 39g9b2
  text: 网桥把请求泛洪出去，只有地址的拥有者才会应答。
quiz.who-answers.explanations.node:
  source: 3m7ii5
  linted: 3gwiqv
  text: 节点为自己的地址应答。要替别的地址应答，就得靠代理 ARP，那是路由方案的做法。
quiz.learned.stem:
  source: 0hue3b
  linted: 5z5oo0
  text: 新建的网桥收到的第一个帧是 Pod a 发出的 ARP 请求，查询一个无人使用的地址。网桥会学到什么？
quiz.learned.options.receiver:
  source: 9ab9q9
  linted: 9utqxe
  text: 所查地址所在的端口
quiz.learned.options.both:
  source: 3d6c98
  linted: 0ea270
  text: 两个地址各自所在的端口
quiz.learned.options.sender:
  source: evnz4z
  linted: izz9zg
  text: Pod a 的 MAC 地址所在的端口
quiz.learned.explanations.receiver:
  source: ko7mzt
  linted: 09bni5
  text: 那个地址从没发来过帧，网桥无从知道它在哪里。
quiz.learned.explanations.both:
  source: fgfkj8
  linted: q4lv4w
  text: 从一个帧只能得知源地址的位置，而所查的地址什么都没发过。
quiz.learned.explanations.sender:
  source: z12z0a
  linted: djzcup
  text: 网桥会把源 MAC 地址和收到该帧的端口一起记下来。
quiz.new-card.stem:
  source: pof3dn
  linted: vo0n1n
  text: 网桥刚学到 Pod a 的 MAC 地址，这个 Pod 就换了 MAC 地址（IP 地址不变），又发出一个帧。现在有多少条学到的表项指向它的端口？
quiz.new-card.explanations.right:
  source: 8lw6hp
  linted: 79re28
  text: 答案是 2。网桥会添加新地址，旧地址则要闲置满 300 秒才会删除。
quiz.new-card.explanations.wrong:
  source: d7yw8v
  linted: 0hehhx
  text: 每个源 MAC 地址在表里各占一条表项，闲置的表项会保留 300 秒。
quiz.new-card.explanations.pod-to-pod-same-node/table-of-addresses:
  source: e4fo09
  linted: 9xndya
  text: 这张表不是按 IP 地址组织的，所以网桥无法知道新 MAC 地址取代了旧的。
quiz.second-ping.stem:
  source: toq4kn
  linted: b9fltr
  text: 三个 Pod 共用一个网桥。Pod a 先 ping 了一次 Pod b，片刻后又 ping 了一次。第二次 ping 的帧，Pod c 会收到哪些？
quiz.second-ping.options.flooded:
  source: fqdoxv
  linted: uv3rt8
  text: 请求和应答都会收到
quiz.second-ping.options.nothing:
  source: kdlmav
  linted: cosflo
  text: 两个帧都收不到
quiz.second-ping.options.answers:
  source: 9y7pf8
  linted: hst6n1
  text: 只收到应答
quiz.second-ping.explanations.flooded:
  source: bg6c5k
  linted: qci9hl
  text: 集线器才会复制所有的帧。网桥只泛洪广播帧和目的地址未知的帧。
quiz.second-ping.explanations.nothing:
  source: dk5sz9
  linted: p7pqh7
  text: 这一次不需要 ARP 广播，而且网桥已经知道 a 和 b 的端口。
quiz.second-ping.explanations.answers:
  source: uziyw1
  linted: a2o3zx
  text: 网桥从 a 的第一个帧就学到了它的端口，所以应答只会发往那里。
quiz.same-side.stem:
  source: 0mjjcz
  linted: 95gjbk
  text: 两台主机通过集线器共用网桥的端口 4，网桥已经学到了双方的地址。其中一台向另一台发送一个帧，网桥会怎么做？
quiz.same-side.options.filtered:
  source: gqt86m
  linted: hppml9
  text: 丢弃自己收到的那一份
quiz.same-side.options.forwarded:
  source: er3t71
  linted: 7y3t8x
  text: 把帧从端口 4 发出
quiz.same-side.options.flooded:
  source: cim6gx
  linted: pua7nz
  text: 把帧从其他所有端口发出
quiz.same-side.explanations.filtered:
  source: hn8wwp
  linted: iv2czv
  text: 目的主机就在入端口上，已经收到了这个帧。这种处理称为过滤。
quiz.same-side.explanations.forwarded:
  source: fdccd4
  linted: mhkw27
  text: 那样目的主机就会收到两次，所以网桥默认不从入端口发回。
quiz.same-side.explanations.flooded:
  source: s5jf13
  linted: n8sk87
  text: 泛洪针对的是广播和未知的目的地址，而这个目的地址是已知的。
quiz.ttl.stem:
  source: pafgx5
  linted: cm1ayc
  text: 一个 ping 离开 Pod 时 TTL 为 64，经节点的网桥到达另一个 Pod。到达时 TTL 是多少？
quiz.ttl.explanations.right:
  source: rr8vw4
  linted: tn5fw7
  text: 答案是 64。网桥转发帧时不改动 IP 头部，只有路由器才会减小 TTL。
quiz.ttl.explanations.wrong:
  source: bjp8cf
  linted: np7136
  text: 只有路由器才会减小 TTL，而这条路径上没有路由器。
quiz.ttl.explanations.pod-to-pod-same-node/bridge-is-a-stop:
  source: efdjwf
  linted: 69nrub
  text: 路由器会减一，但网桥不改动 IP 头部。
quiz.single.stem:
  source: a1fskv
  linted: 9m2hmr
  text: |-
    在没有 Pod 的节点上执行下面的命令，第二条命令会列出多少个接口？

    ```sh
    ip link add test0 type veth
    ip -br link show type veth
    ```
quiz.single.explanations.right:
  source: 9u23y2
  linted: 5hwemk
  text: 答案是 2。你给一端起了名字，另一端由内核创建并命名。
quiz.single.explanations.wrong:
  source: 3w3fno
  linted: 0iwo23
  text: 这条命令创建一个 veth pair，每一端都是单独的接口。
quiz.single.explanations.pod-to-pod-same-node/one-end-is-enough:
  source: ec5f6p
  linted: nl7370
  text: 即使你只给一端起名字，veth 接口也总是成对创建。
quiz.one-end-down.stem:
  source: slwwqw
  linted: m61i5z
  text: 两个 Pod 共用一个网桥。你关闭了其中一个 Pod 的 veth pair 在节点上的那一端，它的 eth0 仍然启用。两个 Pod 之间的 ping 会怎样？
quiz.one-end-down.options.answered:
  source: ob626w
  linted: y3yyze
  text: 和之前一样能 ping 通
quiz.one-end-down.options.one-way:
  source: 93mw8s
  linted: i5ihca
  text: 只有应答会丢失
quiz.one-end-down.options.silent:
  source: koqb4g
  linted: rhvh1u
  text: 两个方向都不通
quiz.one-end-down.explanations.answered:
  source: wpdvvq
  linted: 3y3yg4
  text: Pod 的 eth0 虽然已启用，但对端关闭了，所以会显示 NO-CARRIER。
quiz.one-end-down.explanations.one-way:
  source: 7y2p37
  linted: dvmyid
  text: veth pair 只要有一端关闭，两个方向就都不通，所以请求也会丢失。
quiz.one-end-down.explanations.silent:
  source: bcu2v0
  linted: sxrl3g
  text: veth pair 只有两端都启用时才能传输流量，所以哪个方向都不通。
quiz.no-address.stem:
  source: a416xg
  linted: 4uafsp
  text: 同一子网的两个 Pod 接在一个没有 IP 地址的网桥上。其中一个 ping 另一个会怎样？
quiz.no-address.options.silent:
  source: xntgk6
  linted: s3sd6f
  text: ping 卡在网桥上，最终超时
quiz.no-address.options.answered:
  source: dk5y5b
  linted: saz8xj
  text: ping 正常收到应答
quiz.no-address.options.refused:
  source: 5ym35a
  linted: ivc5yx
  text: ping 报告网络不可达
quiz.no-address.explanations.silent:
  source: ll5la8
  linted: jg8elr
  text: 网桥按 MAC 地址转发，不需要 IP 地址。
quiz.no-address.explanations.answered:
  source: 4l75q0
  linted: bg5hxc
  text: 两个 Pod 在同一条链路上。网桥只有充当它们的网关时才需要地址。
quiz.no-address.explanations.refused:
  source: gnjvf9
  linted: z094if
  text: 这个错误表示没有匹配的路由，而 Pod 有通往自己子网的路由。
quiz.routed.stem:
  source: lc6c5w
  linted: hj1yv1
  text: 某个节点上没有网桥。每个 Pod 都通过 veth pair 连到节点，节点有通往每个 Pod 的路由，并且会转发数据包。一个 Pod 去 ping 另一个会怎样？
quiz.routed.options.answered:
  source: 5xq92x
  linted: g5gl3p
  text: 能通，由节点路由
quiz.routed.options.silent:
  source: klpx97
  linted: m7l0lr
  text: 不通，各个 veth pair 之间没有相连
quiz.routed.options.outside:
  source: s0gdks
  linted: 63onmz
  text: 能通，经过外部路由器
quiz.routed.explanations.answered:
  source: bv0yj8
  linted: gjlxg8
  text: 节点在各个 veth pair 之间充当路由器。Calico 就是这样工作的。
quiz.routed.explanations.silent:
  source: 0vf008
  linted: h2k0pb
  text: 节点的路由表代替网桥把它们连了起来，每个 Pod 对应一条路由。
quiz.routed.explanations.outside:
  source: ybr067
  linted: kzkqrh
  text: 节点的路由直接通往另一个 Pod，所以数据包不会离开节点。
quiz.pods-max.stem:
  source: ql1y9e
  linted: cuqwjd
  text: 某个节点的 Pod CIDR 是 /24，地址够 253 个 Pod 使用，kubelet 采用默认设置。这个节点最多能运行多少个 Pod？
quiz.pods-max.explanations.right:
  source: e1o33q
  linted: f3292j
  text: 答案是 110。地址还没用完，就先达到了 kubelet 默认的 maxPods。
quiz.pods-max.explanations.wrong:
  source: t4qxom
  linted: 0dm0oe
  text: kubelet 自己也有上限，即 maxPods。在 kubectl describe node 的输出里，它是 Capacity 下的 pods。
quiz.pods-max.explanations.pod-to-pod-same-node/as-many-as-addresses:
  source: 9k1cwn
  linted: xh8s47
  text: 地址不是唯一的限制。kubelet 的 maxPods 设置默认为 110。
misconceptions.one-end-is-enough.belief:
  source: cn5a6a
  linted: xneep9
  text: 只要启用 Pod 里的那一端，veth pair 就能用。
misconceptions.one-end-is-enough.truth:
  source: 7095hb
  linted: yhj0ht
  text: veth pair 总是有两端，两端都必须启用。
misconceptions.bridge-answers-arp.belief:
  source: 3hqp8i
  linted: ayplya
  text: IP 地址对应的 MAC 地址是由网桥查找的。
misconceptions.bridge-answers-arp.truth:
  source: ewszcz
  linted: j03y0f
  text: 网桥只是泛洪 ARP 请求，应答的是拥有该地址的 Pod。
misconceptions.bridge-is-a-stop.belief:
  source: nyw5k2
  linted: qeri6b
  text: 网桥和路由器一样，也算一跳。
misconceptions.bridge-is-a-stop.truth:
  source: bs5x6y
  linted: 8ff33p
  text: 帧直接以目的 Pod 为目的地址。网桥负责选择端口，既不改地址，也不改 TTL。
misconceptions.always-flooded.belief:
  source: gcypkn
  linted: 058x69
  text: 网桥把每个帧都发往所有端口。
misconceptions.always-flooded.truth:
  source: 215zh5
  linted: 7a4m84
  text: 网桥会泛洪广播帧和目的地址未知的帧；目的地址已知的帧只转发到一个端口。
misconceptions.sends-back.belief:
  source: dyq1kb
  linted: gsfe9e
  text: 网桥总会把收到的帧继续发出去。
misconceptions.sends-back.truth:
  source: u0pi80
  linted: sq685r
  text: 如果目的地址就在收到该帧的端口上，网桥会把帧丢弃。
misconceptions.learns-destination.belief:
  source: b7u3x4
  linted: qk16vw
  text: 网桥从目的地址学习。
misconceptions.learns-destination.truth:
  source: 84hta6
  linted: yklp98
  text: 网桥从源地址学习，因为从一个帧只能看出它来自哪里。
misconceptions.table-of-addresses.belief:
  source: tsbhhb
  linted: o471l1
  text: 网桥会记住 IP 地址。
misconceptions.table-of-addresses.truth:
  source: mav67a
  linted: 82rjrw
  text: 网桥记的是 MAC 地址。IP 地址到 MAC 地址的映射，由每个 Pod 保存在自己的邻居表里。
misconceptions.always-a-bridge.belief:
  source: efrvc4
  linted: hqfups
  text: 同一节点上的 Pod 总是通过网桥通信。
misconceptions.always-a-bridge.truth:
  source: i62gnx
  linted: 6jg5ca
  text: 这只是一种方案。Calico 等插件的做法是在节点上为每个 Pod 添加一条路由。
misconceptions.bridge-needs-an-address.belief:
  source: yapnm2
  linted: z614be
  text: 网桥要有 IP 地址才能连接 Pod。
misconceptions.bridge-needs-an-address.truth:
  source: jzchb4
  linted: u7x4y1
  text: 网桥只有充当 Pod 访问其他网络的网关时，才需要 IP 地址。
misconceptions.as-many-as-addresses.belief:
  source: m0az6t
  linted: f6mmkh
  text: Pod CIDR 里有多少个地址，节点就能运行多少个 Pod。
misconceptions.as-many-as-addresses.truth:
  source: 9m8wuz
  linted: gmbzvg
  text: kubelet 也会限制 Pod 的数量，默认是 110 个。
