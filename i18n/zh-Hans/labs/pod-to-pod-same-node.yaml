first-ping/task:
  source: 13eklw
  linted: heyuex
  text: |-
    # 追踪前两次 ping 的帧

    Pod `a`、`b` 和 `c` 接在同一个网桥上，都还没有发送过流量。Pod `a` 先 ping 一次 `b`，然后再 ping 一次。

    **预测**第一次 ping 的四个帧：每个帧的类型、源 MAC 地址和目的 MAC 地址，以及哪些 Pod 会收到它。再预测第二次 ping 的两个帧。

    作答后，用 `kubectl get pods -o wide` 查出 `b` 的地址，执行 `kubectl exec a -- ping -c 1 ADDRESS`，再用 `kubectl exec a -- ip neigh` 查看结果。
first-ping/predictions.frames.ask:
  source: c2c67d
  linted: vm9frm
  text: 第一次 ping 时，有哪些帧经过网桥？
first-ping/predictions.frames.options.first:
  source: 20wjmh
  linted: ywxwee
  text: 第 1 帧
first-ping/predictions.frames.options.second:
  source: sokjaw
  linted: k6k7wd
  text: 第 2 帧
first-ping/predictions.frames.options.third:
  source: qmdx92
  linted: f80eab
  text: 第 3 帧
first-ping/predictions.frames.options.fourth:
  source: tnijku
  linted: bltx08
  text: 第 4 帧
first-ping/predictions.frames.options.kind:
  source: 9zmbml
  linted: y236j0
  text: 类型
first-ping/predictions.frames.options.from:
  source: 3mspkk
  linted: bpvyrj
  text: 源 MAC
first-ping/predictions.frames.options.to:
  source: 3tpook
  linted: pot857
  text: 目的 MAC
first-ping/predictions.frames.options.reaches:
  source: b99suw
  linted: ube1yh
  text: 谁会收到
first-ping/predictions.frames.options.arp-request:
  source: er97xr
  linted: ex6u6e
  text: ARP 请求
first-ping/predictions.frames.options.arp-reply:
  source: pxsx1x
  linted: mvsrgo
  text: ARP 应答
first-ping/predictions.frames.options.echo-request:
  source: 613gzf
  linted: sw69a9
  text: 回显请求
first-ping/predictions.frames.options.echo-reply:
  source: 7jolnw
  linted: pmbj2w
  text: 回显应答
first-ping/predictions.frames.options.bridge:
  source: f369df
  linted: 5m8k0j
  text: 网桥
first-ping/predictions.frames.options.everybody:
  source: x93a5e
  linted: f5zp2c
  text: 广播
first-ping/predictions.frames.options.b-and-c:
  source: ey352l
  linted: fi922m
  text: b 和 c
first-ping/predictions.again.ask:
  source: xl8oqf
  linted: oma6ek
  text: 第二次 ping 时，有哪些帧经过网桥？
first-ping/predictions.again.options.fifth:
  source: 7gdy0g
  linted: yzgmrb
  text: 第 5 帧
first-ping/predictions.again.options.sixth:
  source: guuxsb
  linted: kk1qsu
  text: 第 6 帧
first-ping/predictions.again.options.kind:
  source: 9zmbml
  linted: y236j0
  text: 类型
first-ping/predictions.again.options.reaches:
  source: b99suw
  linted: ube1yh
  text: 谁会收到
first-ping/predictions.again.options.arp-request:
  source: er97xr
  linted: ex6u6e
  text: ARP 请求
first-ping/predictions.again.options.arp-reply:
  source: pxsx1x
  linted: mvsrgo
  text: ARP 应答
first-ping/predictions.again.options.echo-request:
  source: 613gzf
  linted: sw69a9
  text: 回显请求
first-ping/predictions.again.options.echo-reply:
  source: 7jolnw
  linted: pmbj2w
  text: 回显应答
first-ping/predictions.again.options.b-and-c:
  source: ey352l
  linted: fi922m
  text: b 和 c
first-ping/checks.kind.title:
  source: xmpkeg
  linted: xzvgvs
  text: 每个帧的类型
first-ping/checks.kind.proves:
  source: 6ru2ty
  linted: e0nl6y
  text: Pod 必须先用 ARP 解析出 MAC 地址，才能发出第一个 IP 数据包。
first-ping/checks.from.title:
  source: v1phd5
  linted: vgd4eg
  text: 源地址
first-ping/checks.from.proves:
  source: ehpgke
  linted: dr8cb9
  text: ARP 应答由拥有该 IP 地址的 Pod 自己发送。
first-ping/checks.to.title:
  source: 5gcsuk
  linted: tin8l0
  text: 目的地址
first-ping/checks.to.proves:
  source: jey8ew
  linted: 8mwt3e
  text: 只有 ARP 请求是广播，而且没有哪个帧的目的地址是网桥。
first-ping/checks.reaches.title:
  source: 9ck7on
  linted: y3jkr1
  text: 收到每个帧的 Pod
first-ping/checks.reaches.proves:
  source: fns2fc
  linted: q0nzy4
  text: 网桥会泛洪广播帧；目的地址已知的帧只转发到一个端口。
first-ping/checks.again.title:
  source: 2zeqkk
  linted: 3dxmq4
  text: 第二次 ping
first-ping/checks.again.proves:
  source: 9jwt75
  linted: dpxr91
  text: Pod a 已经缓存了 b 的 MAC 地址，网桥也学到了双方的端口。
first-ping/messages.kind.expected:
  source: ecb23a
  linted: vv0cg9
  text: '{total} 项全部答对'
first-ping/messages.kind.observed:
  source: icg67k
  linted: o68g74
  text: 答对 {right} 项；“{row}”一行你选了“{answered}”
first-ping/messages.kind.next:
  source: 5tln2v
  linted: phz9v9
  text: Pod a 只知道 b 的 IP 地址，而帧需要的是 MAC 地址。必须先完成哪一轮交互？
first-ping/messages.from.expected:
  source: ecb23a
  linted: vv0cg9
  text: '{total} 项全部答对'
first-ping/messages.from.observed:
  source: icg67k
  linted: o68g74
  text: 答对 {right} 项；“{row}”一行你选了“{answered}”
first-ping/messages.from.next:
  source: uhywui
  linted: ybsbyi
  text: 两个请求都是 Pod a 发出的。想一想，每个请求分别有哪个 Pod 能应答。
first-ping/messages.from/bridge-answers.expected:
  source: ecb23a
  linted: vv0cg9
  text: '{total} 项全部答对'
first-ping/messages.from/bridge-answers.observed:
  source: icg67k
  linted: o68g74
  text: 答对 {right} 项；“{row}”一行你选了“{answered}”
first-ping/messages.from/bridge-answers.next:
  source: i58ooh
  linted: 003s80
  text: 网桥不解析 Pod 的 IP 地址。它把请求泛洪出去，由拥有该地址的 Pod 应答。
first-ping/messages.to.expected:
  source: ecb23a
  linted: vv0cg9
  text: '{total} 项全部答对'
first-ping/messages.to.observed:
  source: icg67k
  linted: o68g74
  text: 答对 {right} 项；“{row}”一行你选了“{answered}”
first-ping/messages.to.next:
  source: h8vow9
  linted: cfptdp
  text: 发送 ARP 请求时，发送方还不知道目的 MAC 地址。这个帧之后，每个发送方就都知道了。
first-ping/messages.to/to-the-bridge.expected:
  source: ecb23a
  linted: vv0cg9
  text: '{total} 项全部答对'
first-ping/messages.to/to-the-bridge.observed:
  source: icg67k
  linted: o68g74
  text: 答对 {right} 项；“{row}”一行你选了“{answered}”
first-ping/messages.to/to-the-bridge.next:
  source: gbyt8v
  linted: nhkymt
  text: Pod a 并不知道有网桥。它把请求发往广播地址 ff:ff:ff:ff:ff:ff。
first-ping/messages.to/through-the-bridge.expected:
  source: ecb23a
  linted: vv0cg9
  text: '{total} 项全部答对'
first-ping/messages.to/through-the-bridge.observed:
  source: icg67k
  linted: o68g74
  text: 答对 {right} 项；“{row}”一行你选了“{answered}”
first-ping/messages.to/through-the-bridge.next:
  source: hnx2k2
  linted: wqh67t
  text: 网桥只负责选择端口。帧的目的地址是 ARP 返回的那个 MAC 地址。
first-ping/messages.reaches.expected:
  source: ecb23a
  linted: vv0cg9
  text: '{total} 项全部答对'
first-ping/messages.reaches.observed:
  source: icg67k
  linted: o68g74
  text: 答对 {right} 项；“{row}”一行你选了“{answered}”
first-ping/messages.reaches.next:
  source: 6czytd
  linted: ugkgkd
  text: 按顺序逐帧分析，记下网桥此时已经学到了哪些源地址。
first-ping/messages.reaches/always-flooded.expected:
  source: ecb23a
  linted: vv0cg9
  text: '{total} 项全部答对'
first-ping/messages.reaches/always-flooded.observed:
  source: icg67k
  linted: o68g74
  text: 答对 {right} 项；“{row}”一行你选了“{answered}”
first-ping/messages.reaches/always-flooded.next:
  source: 08ero7
  linted: 2dhwob
  text: 网桥已经从 ARP 应答中学到了 b 的端口，所以只会使用这个端口。
first-ping/messages.again.expected:
  source: ecb23a
  linted: vv0cg9
  text: '{total} 项全部答对'
first-ping/messages.again.observed:
  source: icg67k
  linted: o68g74
  text: 答对 {right} 项；“{row}”一行你选了“{answered}”
first-ping/messages.again.next:
  source: wyyqe6
  linted: ui5rif
  text: 想一想，第一次 ping 之后，a 的邻居表和网桥的转发表里各有什么。
first-ping/messages.again/asks-again.expected:
  source: ecb23a
  linted: vv0cg9
  text: '{total} 项全部答对'
first-ping/messages.again/asks-again.observed:
  source: icg67k
  linted: o68g74
  text: 答对 {right} 项；“{row}”一行你选了“{answered}”
first-ping/messages.again/asks-again.next:
  source: 5qlmig
  linted: 7kh45p
  text: Pod a 已经缓存了 ARP 应答，不会再问一次。可以用 `kubectl exec a -- ip neigh` 确认。
first-ping/messages.again/floods-again.expected:
  source: ecb23a
  linted: vv0cg9
  text: '{total} 项全部答对'
first-ping/messages.again/floods-again.observed:
  source: icg67k
  linted: o68g74
  text: 答对 {right} 项；“{row}”一行你选了“{answered}”
first-ping/messages.again/floods-again.next:
  source: bmr8j2
  linted: jy7q1r
  text: 网桥会把学到的地址保留 300 秒。可以用 `ssh worker-1 bridge fdb show br cni0` 确认。
first-ping/hints.0:
  source: 02csy4
  linted: 67g08b
  text: 有两张表会逐渐填上内容：a 的邻居表把 IP 地址映射到 MAC 地址，网桥的表把 MAC 地址映射到端口。
first-ping/hints.1:
  source: 75m38l
  linted: 6uodoq
  text: 第一次 ping 要先完成一轮 ARP 交互，然后才是回显交互。四个帧里只有一个是广播。
first-ping/hints.2:
  source: z0aczy
  linted: mto8wt
  text: a 的 ARP 请求会到达 b 和 c。随后依次是 b 发给 a 的 ARP 应答、a 发给 b 的回显请求，以及回显应答。第二次 ping 只重复最后两个帧。
first-ping/simplified.0:
  source: z4ep0l
  linted: t76iuf
  text: 真实的 Pod 还会发送 IPv6 帧，模拟器省略了这些帧。
no-bridge/task:
  source: pnpi6o
  linted: 57lrlu
  text: |-
    # 对比网桥方案与路由方案

    节点 `worker-1` 上有两种 Pod 网络。Pod `a` 和 `b` 接在网桥上。命名空间 `left` 和 `right` 则按 Calico 的方式连接，各有一个 `/32` 地址，在节点上有对应的路由，具体做法见 `routes.sh`。

    每一组都由前者首次 ping 后者。**预测** ARP 交互的过程、帧的目的地址、节点使用的表，以及到达时的 TTL。数据包的初始 TTL 是 64。

    作答后，试试 `ssh worker-1 ip netns exec left ping -c 1 10.2.0.2`，再执行 `ssh worker-1 ip -n left neigh`。
no-bridge/predictions.ways.ask:
  source: q1q6u9
  linted: j5ihrx
  text: 两种方案下，第一次 ping 分别会怎样？
no-bridge/predictions.ways.options.bridge:
  source: n9n4gs
  linted: o7kct7
  text: a 和 b 之间的网桥
no-bridge/predictions.ways.options.routes:
  source: 0qngbh
  linted: 1khnyh
  text: left 和 right 之间的路由
no-bridge/predictions.ways.options.asks:
  source: dtd2pm
  linted: bu5u9n
  text: ARP 请求查询谁
no-bridge/predictions.ways.options.answers:
  source: 7xiofw
  linted: 7fjufz
  text: ARP 应答来自
no-bridge/predictions.ways.options.frame:
  source: e4wjwt
  linted: o8g9bw
  text: 目的 MAC 属于
no-bridge/predictions.ways.options.table:
  source: v6eq7h
  linted: vn2hiv
  text: 节点使用
no-bridge/predictions.ways.options.ttl:
  source: uqtzax
  linted: opi2cw
  text: 到达时的 TTL
no-bridge/predictions.ways.options.other:
  source: q7pu4u
  linted: 1f91wf
  text: 对方 Pod
no-bridge/predictions.ways.options.gateway:
  source: vupdvw
  linted: f566p9
  text: 网关
no-bridge/predictions.ways.options.node:
  source: u4uv10
  linted: 3iq4m9
  text: 节点
no-bridge/predictions.ways.options.forwarding:
  source: clph9u
  linted: 8g3jpc
  text: 网桥的转发表
no-bridge/predictions.ways.options.routing:
  source: 2df4nr
  linted: pfok9c
  text: 路由表
no-bridge/checks.asks.title:
  source: e5fm3n
  linted: sxuriq
  text: ARP 请求
no-bridge/checks.asks.proves:
  source: d2jjdp
  linted: hepz1l
  text: 使用 /32 地址的 Pod 在链路上没有邻居，所以只解析网关的地址。
no-bridge/checks.answers.title:
  source: hwz873
  linted: ytk47n
  text: ARP 应答
no-bridge/checks.answers.proves:
  source: yedqnh
  linted: 1loq39
  text: 应答的要么是地址的拥有者，要么是开启了代理 ARP 的节点。
no-bridge/checks.frame.title:
  source: 2d34ek
  linted: fe9g51
  text: 目的 MAC 地址
no-bridge/checks.frame.proves:
  source: gackm2
  linted: 85a6xp
  text: 帧的目的地址是下一跳。路由器算一跳，网桥不算。
no-bridge/checks.table.title:
  source: kyfcwu
  linted: 7xu092
  text: 节点使用的表
no-bridge/checks.table.proves:
  source: rpfqf1
  linted: nlneio
  text: 网桥按 MAC 地址转发，路由器按 IP 地址转发。
no-bridge/checks.ttl.title:
  source: e4coqf
  linted: xky7k4
  text: 到达时的 TTL
no-bridge/checks.ttl.proves:
  source: teusz5
  linted: 8p1xim
  text: 每台路由器都把 TTL 减一，网桥则不改动它。
no-bridge/messages.asks.expected:
  source: ecb23a
  linted: vv0cg9
  text: '{total} 项全部答对'
no-bridge/messages.asks.observed:
  source: icg67k
  linted: o68g74
  text: 答对 {right} 项；“{row}”一行你选了“{answered}”
no-bridge/messages.asks.next:
  source: xefw7o
  linted: wnf85o
  text: 查看发送方的路由。目的地就在它自己的链路上，还是要经过网关才能到达？
no-bridge/messages.asks/always-the-pod.expected:
  source: ecb23a
  linted: vv0cg9
  text: '{total} 项全部答对'
no-bridge/messages.asks/always-the-pod.observed:
  source: icg67k
  linted: o68g74
  text: 答对 {right} 项；“{row}”一行你选了“{answered}”
no-bridge/messages.asks/always-the-pod.next:
  source: cpbbes
  linted: bl4vwr
  text: left 的地址是 /32，所以 right 不在它的链路上。它需要解析的下一跳写在默认路由里。
no-bridge/messages.answers.expected:
  source: ecb23a
  linted: vv0cg9
  text: '{total} 项全部答对'
no-bridge/messages.answers.observed:
  source: icg67k
  linted: o68g74
  text: 答对 {right} 项；“{row}”一行你选了“{answered}”
no-bridge/messages.answers.next:
  source: fj8pq1
  linted: ltd89m
  text: 想一想哪些主机会收到 ARP 请求，其中谁拥有这个地址，或者开启了代理 ARP。
no-bridge/messages.answers/bridge-answers.expected:
  source: ecb23a
  linted: vv0cg9
  text: '{total} 项全部答对'
no-bridge/messages.answers/bridge-answers.observed:
  source: icg67k
  linted: o68g74
  text: 答对 {right} 项；“{row}”一行你选了“{answered}”
no-bridge/messages.answers/bridge-answers.next:
  source: lc01d0
  linted: cy8puz
  text: 网桥只是把请求泛洪出去，发送应答的是拥有该地址的 Pod。
no-bridge/messages.frame.expected:
  source: ecb23a
  linted: vv0cg9
  text: '{total} 项全部答对'
no-bridge/messages.frame.observed:
  source: icg67k
  linted: o68g74
  text: 答对 {right} 项；“{row}”一行你选了“{answered}”
no-bridge/messages.frame.next:
  source: ubfyt7
  linted: 4c2vc5
  text: 帧会发往 ARP 应答给出的 MAC 地址，所以要看应答是谁发的。
no-bridge/messages.table.expected:
  source: ecb23a
  linted: vv0cg9
  text: '{total} 项全部答对'
no-bridge/messages.table.observed:
  source: icg67k
  linted: o68g74
  text: 答对 {right} 项；“{row}”一行你选了“{answered}”
no-bridge/messages.table.next:
  source: tnz0qj
  linted: 3hg33x
  text: 只有帧的目的地址是节点自己的 MAC 地址时，节点才会查路由表。
no-bridge/messages.table/always-forwarding.expected:
  source: ecb23a
  linted: vv0cg9
  text: '{total} 项全部答对'
no-bridge/messages.table/always-forwarding.observed:
  source: icg67k
  linted: o68g74
  text: 答对 {right} 项；“{row}”一行你选了“{answered}”
no-bridge/messages.table/always-forwarding.next:
  source: 2mwuv3
  linted: jlmm9v
  text: left 和 right 之间没有网桥。执行 `ssh worker-1 ip route`，看看它们是靠什么连通的。
no-bridge/messages.ttl.expected:
  source: ecb23a
  linted: vv0cg9
  text: '{total} 项全部答对'
no-bridge/messages.ttl.observed:
  source: icg67k
  linted: o68g74
  text: 答对 {right} 项；“{row}”一行你选了“{answered}”
no-bridge/messages.ttl.next:
  source: gyil2a
  linted: v8yp1b
  text: 从 64 算起，路径上每有一台路由器就减一。
no-bridge/messages.ttl/bridge-counts.expected:
  source: ecb23a
  linted: vv0cg9
  text: '{total} 项全部答对'
no-bridge/messages.ttl/bridge-counts.observed:
  source: icg67k
  linted: o68g74
  text: 答对 {right} 项；“{row}”一行你选了“{answered}”
no-bridge/messages.ttl/bridge-counts.next:
  source: f0k3be
  linted: me3afy
  text: 网桥不改动 IP 头部，只有路由器才会减小 TTL。
no-bridge/messages.ttl/nothing-counts.expected:
  source: ecb23a
  linted: vv0cg9
  text: '{total} 项全部答对'
no-bridge/messages.ttl/nothing-counts.observed:
  source: icg67k
  linted: o68g74
  text: 答对 {right} 项；“{row}”一行你选了“{answered}”
no-bridge/messages.ttl/nothing-counts.next:
  source: 63o368
  linted: mhswwr
  text: 数据包是由节点从 left 路由到 right 的，所以节点会减小 TTL。
no-bridge/hints.0:
  source: 9xy5hp
  linted: q7p8l9
  text: 采用网桥时，两个 Pod 在同一条链路上。采用路由时，每个 Pod 的链路上只有它自己和节点。
no-bridge/hints.1:
  source: bv7xyb
  linted: 66nju8
  text: 发送方用 ARP 解析下一跳，再把帧发给它。哪种方案里，下一跳是路由器？
no-bridge/hints.2:
  source: t436xa
  linted: 1uzjti
  text: 网桥方案：查询的是对方 Pod，应答和目的 MAC 也都是它的；使用转发表；TTL 为 64。路由方案：查询的是网关，应答和目的 MAC 都是节点的；使用路由表；TTL 为 63。
no-bridge/simplified.0:
  source: 1pfnkb
  linted: chwpvc
  text: 真实的 Calico 还会安装 NetworkPolicy 规则，并向其他节点通告这些路由。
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
  source: get8ny
  linted: zyn0wg
  text: 内核只接受直连链路上的网关。先用 `ip route add 169.254.1.1 dev eth0` 声明它是直连的。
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
what-did-it-learn/task:
  source: i9d9bx
  linted: vzhfvi
  text: |-
    # 推算网桥的转发表

    网桥 `br0` 有四个端口，还没有学到任何地址。主机 `a`、`b`、`c` 分别接在端口 1、2、3 上。主机 `d` 和 `e` 通过集线器共用端口 4，集线器会把每个帧复制给它连接的其他各方。搭建过程见 `wire.sh`。Linux 没有集线器设备，所以脚本另建了一个学到地址就立刻忘掉的网桥来模拟。

    有七个帧依次到达。逐帧**推算**网桥学到了什么，又会执行哪种动作：

    - **转发**：从一个端口发出
    - **泛洪**：从其他所有端口发出
    - **过滤**：丢弃

    在第 7 帧之前，`a` 换了 MAC 地址，IP 地址不变。最后，数一数网桥学到了多少条表项。这时还没有表项过期。
what-did-it-learn/predictions.frames.ask:
  source: 0045v6
  linted: 4565ev
  text: br0 会怎样处理每个帧？
what-did-it-learn/predictions.frames.options.a-asks-d:
  source: 8urbf3
  linted: 06290w
  text: 1. a 广播 ARP 请求，查询 d
what-did-it-learn/predictions.frames.options.d-answers-a:
  source: ucylec
  linted: zepth6
  text: 2. d 向 a 发送 ARP 应答
what-did-it-learn/predictions.frames.options.a-pings-d:
  source: vmvyhe
  linted: ot6pbg
  text: 3. a 向 d 发送回显请求
what-did-it-learn/predictions.frames.options.d-asks-e:
  source: r4lcat
  linted: exbtr6
  text: 4. d 广播 ARP 请求，查询 e
what-did-it-learn/predictions.frames.options.e-answers-d:
  source: iw4mxv
  linted: wfeqfa
  text: 5. e 向 d 发送 ARP 应答
what-did-it-learn/predictions.frames.options.d-pings-e:
  source: oxruks
  linted: vgplr8
  text: 6. d 向 e 发送回显请求
what-did-it-learn/predictions.frames.options.new-a-asks-d:
  source: ppwpa8
  linted: 3tej8o
  text: 7. a 用新的 MAC 广播 ARP 请求，查询 d
what-did-it-learn/predictions.frames.options.decision:
  source: 5izuwf
  linted: a08dvu
  text: 动作
what-did-it-learn/predictions.frames.options.learns:
  source: m3aceb
  linted: 1qobg9
  text: 学到什么
what-did-it-learn/predictions.frames.options.forward:
  source: zlkdqa
  linted: ebcht1
  text: 转发
what-did-it-learn/predictions.frames.options.flood:
  source: en9kyl
  linted: r6ldsx
  text: 泛洪
what-did-it-learn/predictions.frames.options.filter:
  source: esns6e
  linted: vzx48k
  text: 过滤
what-did-it-learn/predictions.frames.options.sender:
  source: fbiju3
  linted: 3ad0f1
  text: 源地址所在的端口
what-did-it-learn/predictions.frames.options.receiver:
  source: w44uj4
  linted: a1nqwk
  text: 目的地址所在的端口
what-did-it-learn/predictions.frames.options.nothing:
  source: 112em6
  linted: e3mds4
  text: 没有新内容
what-did-it-learn/predictions.rows.ask:
  source: d7aef3
  linted: outg98
  text: 最后 br0 一共学到了多少个 MAC 地址？
what-did-it-learn/checks.rows.title:
  source: fe93v0
  linted: 8bfto7
  text: 转发表的大小
what-did-it-learn/checks.rows.proves:
  source: frg9uf
  linted: 6gyjaq
  text: 最近出现过的每个源 MAC 地址，在表里都有一条表项。
what-did-it-learn/checks.decision.title:
  source: dxolgb
  linted: f9wfe3
  text: 对每个帧执行的动作
what-did-it-learn/checks.decision.proves:
  source: 4l6nyn
  linted: u8blch
  text: 端口已知，网桥就转发；遇到广播就泛洪；目的地址就在入端口上，则过滤。
what-did-it-learn/checks.learns.title:
  source: 7i9req
  linted: xhp16g
  text: 网桥学到的内容
what-did-it-learn/checks.learns.proves:
  source: to7brt
  linted: ppseuw
  text: 从一个帧只能得知源 MAC 地址的位置。
what-did-it-learn/messages.rows.expected:
  source: 9ep5aj
  linted: 3f6dym
  text: '{expected} 条表项'
what-did-it-learn/messages.rows.next:
  source: zddei0
  linted: 5j09ya
  text: 数一数七个帧里有多少个不同的源 MAC 地址。没发过帧的主机没有表项。
what-did-it-learn/messages.rows/by-address.expected:
  source: 9ep5aj
  linted: 3f6dym
  text: '{expected} 条表项'
what-did-it-learn/messages.rows/by-address.next:
  source: 8v2b6o
  linted: k80jkb
  text: a 的新 MAC 地址会单独占一条表项，旧表项则会保留 300 秒。
what-did-it-learn/messages.decision.expected:
  source: ecb23a
  linted: vv0cg9
  text: '{total} 项全部答对'
what-did-it-learn/messages.decision.observed:
  source: icg67k
  linted: o68g74
  text: 答对 {right} 项；“{row}”一行你选了“{answered}”
what-did-it-learn/messages.decision.next:
  source: n6ji17
  linted: g9b2id
  text: 先看目的地址在不在表里。如果在，再把它的端口和收到该帧的端口比较一下。
what-did-it-learn/messages.decision/still-flooded.expected:
  source: ecb23a
  linted: vv0cg9
  text: '{total} 项全部答对'
what-did-it-learn/messages.decision/still-flooded.observed:
  source: icg67k
  linted: o68g74
  text: 答对 {right} 项；“{row}”一行你选了“{answered}”
what-did-it-learn/messages.decision/still-flooded.next:
  source: pkes12
  linted: ui2awa
  text: 网桥已经从第 1 帧学到了 a 的端口，所以不必泛洪这个应答。
what-did-it-learn/messages.decision/sent-back.expected:
  source: ecb23a
  linted: vv0cg9
  text: '{total} 项全部答对'
what-did-it-learn/messages.decision/sent-back.observed:
  source: icg67k
  linted: o68g74
  text: 答对 {right} 项；“{row}”一行你选了“{answered}”
what-did-it-learn/messages.decision/sent-back.next:
  source: s334g9
  linted: jt3w3i
  text: 两台主机都在端口 4 上，集线器已经把帧送到了。网桥不会把它再从同一个端口发回去。
what-did-it-learn/messages.learns.expected:
  source: ecb23a
  linted: vv0cg9
  text: '{total} 项全部答对'
what-did-it-learn/messages.learns.observed:
  source: icg67k
  linted: o68g74
  text: 答对 {right} 项；“{row}”一行你选了“{answered}”
what-did-it-learn/messages.learns.next:
  source: w40bhz
  linted: osikz3
  text: 只有这个端口上还没记录过帧的源 MAC 地址，网桥才会学到新内容。
what-did-it-learn/messages.learns/destination.expected:
  source: ecb23a
  linted: vv0cg9
  text: '{total} 项全部答对'
what-did-it-learn/messages.learns/destination.observed:
  source: icg67k
  linted: o68g74
  text: 答对 {right} 项；“{row}”一行你选了“{answered}”
what-did-it-learn/messages.learns/destination.next:
  source: atuzxh
  linted: p6cl48
  text: 从帧上看不出目的地在哪里。网桥是根据源地址和入端口来学习的。
what-did-it-learn/messages.learns/by-address.expected:
  source: ecb23a
  linted: vv0cg9
  text: '{total} 项全部答对'
what-did-it-learn/messages.learns/by-address.observed:
  source: icg67k
  linted: o68g74
  text: 答对 {right} 项；“{row}”一行你选了“{answered}”
what-did-it-learn/messages.learns/by-address.next:
  source: mqe1t1
  linted: r6gfy6
  text: 表里存的是 MAC 地址而不是 IP 地址，所以新的 MAC 地址看上去就是一台新主机。
what-did-it-learn/hints.0:
  source: r84pi3
  linted: qptl8h
  text: 自己列一张 MAC 地址与端口的对照表。每处理一个帧，如果源地址是新的，就先把它记上。
what-did-it-learn/hints.1:
  source: u6n2k3
  linted: 3ywtr1
  text: 然后查目的地址。广播帧要泛洪；目的端口就是入端口的帧要过滤。
what-did-it-learn/hints.2:
  source: 84kv6e
  linted: 3ik5f9
  text: 动作依次是泛洪、转发、转发、泛洪、过滤、过滤、泛洪。网桥从第 1、2、5、7 帧学到新内容。
what-did-it-learn/simplified.0:
  source: jqbkat
  linted: iwnpjo
  text: 网桥还为自己的端口保存着永久表项，这些不要算进去。
wire-two-pods/task:
  source: iuq5wl
  linted: t47ps2
  text: |-
    # 用网桥连接两个命名空间

    节点 `worker-1` 上有两个空的网络命名空间 `pod1` 和 `pod2`。执行 `ssh worker-1`，亲手完成网络插件的工作：**各用一个 veth pair，把它们接到同一个网桥上**。

    给 `pod1` 配置地址 `10.1.0.2/24`，给 `pod2` 配置地址 `10.1.0.3/24`。veth pair 的节点一端不配地址。

    完成标准：执行 `ip netns exec pod1 ping -c 1 10.1.0.3` 并收到应答，这同时会让网桥学到双方的 MAC 地址。
wire-two-pods/checks.addresses.title:
  source: ug57el
  linted: 1ei7fl
  text: 两个命名空间都配好了地址
wire-two-pods/checks.addresses.proves:
  source: 7zt4ds
  linted: qfsg0y
  text: Pod 的 IP 地址配置在它的命名空间内部的接口上。
wire-two-pods/checks.ping.title:
  source: v39q95
  linted: eaxryw
  text: pod1 能 ping 通 pod2
wire-two-pods/checks.ping.proves:
  source: av0lst
  linted: 4v89la
  text: 网桥和每个 veth pair 的两端都已启用。
wire-two-pods/checks.bridge.title:
  source: uossvg
  linted: s1jo8r
  text: 两个命名空间通过网桥相连
wire-two-pods/checks.bridge.proves:
  source: njcahn
  linted: ifkaqo
  text: 有了网桥，每增加一个 Pod，只需再加一个 veth pair。
wire-two-pods/checks.ports.title:
  source: 5g7lbh
  linted: dkpni9
  text: 网桥的端口没有 IP 地址
wire-two-pods/checks.ports.proves:
  source: j759k6
  linted: nuu2jf
  text: 网桥的端口负责传递帧，不需要 IP 地址。
wire-two-pods/checks.learned.title:
  source: yeya4w
  linted: f92aby
  text: 网桥学到了双方的 MAC 地址
wire-two-pods/checks.learned.proves:
  source: tnz1us
  linted: feoc0l
  text: 网桥会记录每个源地址是从哪个端口进来的。
wire-two-pods/messages.addresses.expected:
  source: izlish
  linted: zccxwz
  text: '{pod} 里有地址 {address}'
wire-two-pods/messages.addresses.observed:
  source: rvy704
  linted: nojo7t
  text: 其中没有接口配置了这个地址
wire-two-pods/messages.addresses.next:
  source: gofu65
  linted: ks131k
  text: 执行 `ip -n {pod} addr`，看看这个命名空间里有哪些接口和地址。
wire-two-pods/messages.addresses/alone.expected:
  source: izlish
  linted: zccxwz
  text: '{pod} 里有地址 {address}'
wire-two-pods/messages.addresses/alone.observed:
  source: y3r61t
  linted: qkuvf3
  text: 配置的是 {found}，这个网段只有一个地址
wire-two-pods/messages.addresses/alone.next:
  source: eyf01x
  linted: jzqbwh
  text: 执行 `ip -n {pod} route`。通往邻居应该走哪条路由？这条路由又是怎么生成的？
wire-two-pods/messages.ping.expected:
  source: b60fsh
  linted: nzp3za
  text: pod1 收到 10.1.0.3 的应答
wire-two-pods/messages.ping.observed:
  source: nye0kp
  linted: js5dgl
  text: 没有应答
wire-two-pods/messages.ping.next:
  source: 6e3bxb
  linted: q2jqqq
  text: 用 `ip link` 确认每个接口都已启用，用 `bridge link` 确认节点一侧的两个接口都接上了网桥，再确认两个地址都已配置。
wire-two-pods/messages.ping/one-end-down.expected:
  source: b60fsh
  linted: nzp3za
  text: pod1 收到 10.1.0.3 的应答
wire-two-pods/messages.ping/one-end-down.observed:
  source: 984z24
  linted: qf50lz
  text: 路径上有接口没有启用
wire-two-pods/messages.ping/one-end-down.next:
  source: sdt75a
  linted: b1ikln
  text: 网桥和每个 veth pair 的两端都必须启用。在节点和每个命名空间里分别执行 `ip link`。NO-CARRIER 表示另一端没有启用。
wire-two-pods/messages.ping/unplugged.expected:
  source: b60fsh
  linted: nzp3za
  text: pod1 收到 10.1.0.3 的应答
wire-two-pods/messages.ping/unplugged.observed:
  source: xfch74
  linted: m9ljx3
  text: 有一个命名空间没接到网桥上
wire-two-pods/messages.ping/unplugged.next:
  source: evcvt7
  linted: cha3gw
  text: 执行 `bridge link`，确认两个 veth pair 的节点一端都在列表里，而且 `master` 相同。
wire-two-pods/messages.bridge.expected:
  source: 02ypc6
  linted: aw6232
  text: 网桥有两个端口，各对应一个命名空间
wire-two-pods/messages.bridge.observed:
  source: guyvoo
  linted: k83mke
  text: 不足两个
wire-two-pods/messages.bridge.next:
  source: y7w1hx
  linted: ipu3ma
  text: 执行 `ip link show type bridge` 和 `bridge link`，看看有哪些网桥，各有哪些端口。
wire-two-pods/messages.bridge/one-cable.expected:
  source: 02ypc6
  linted: aw6232
  text: 网桥有两个端口，各对应一个命名空间
wire-two-pods/messages.bridge/one-cable.observed:
  source: l1kwda
  linted: pcc7ue
  text: 两个命名空间没有通过网桥，而是直接相连
wire-two-pods/messages.bridge/one-cable.next:
  source: 6es7vb
  linted: d8oi9v
  text: 两个 Pod 用 veth pair 直连没问题，十个 Pod 就需要 45 对了。改成把每个命名空间都接到网桥上。
wire-two-pods/messages.ports.expected:
  source: g52oe1
  linted: mu5jy4
  text: veth pair 的节点一端没有 IP 地址
wire-two-pods/messages.ports.observed:
  source: e2vqnu
  linted: 4xbdx0
  text: '{device} 配置了地址'
wire-two-pods/messages.ports.next:
  source: b8e435
  linted: t9pbmp
  text: 网桥的端口不需要地址。用 `ip addr del` 删掉它，Pod 的地址要配置在命名空间内部。
wire-two-pods/messages.ports/none.expected:
  source: 0cgtie
  linted: eydxkx
  text: 各个 veth pair 都有一端在节点上
wire-two-pods/messages.ports/none.observed:
  source: fzmndz
  linted: hhh9zf
  text: 节点上没有 veth 接口
wire-two-pods/messages.ports/none.next:
  source: clo92w
  linted: zatv1i
  text: 在节点上执行 `ip -br link`。每个命名空间都需要一个 veth pair，其中一端留在节点上。
wire-two-pods/messages.learned.expected:
  source: ohz4vz
  linted: 2vrnls
  text: 转发表里有双方的 MAC 地址
wire-two-pods/messages.learned.observed:
  source: tjfyke
  linted: jznawz
  text: 学到的表项不足两条
wire-two-pods/messages.learned.next:
  source: 8pxjqc
  linted: atjoys
  text: 网桥只能从流量中学习。从 pod1 ping 一次 pod2，再用 `bridge fdb show` 查看。
wire-two-pods/hints.0:
  source: zldnvv
  linted: w1eils
  text: 需要一个网桥和两个 veth pair，一共五个接口，每个都要启用。
wire-two-pods/hints.1:
  source: go2gn4
  linted: wxn8cn
  text: '`ip link add veth1 type veth peer name eth0 netns pod1` 创建一个 veth pair，其中一端在 pod1 里。`ip link set veth1 master br0` 把另一端接到网桥上。'
wire-two-pods/hints.2:
  source: qx01cj
  linted: jal8ll
  text: 创建网桥，再给每个命名空间建一个 veth pair，一端接到网桥上。配好地址，启用所有接口，最后执行 `ip netns exec pod1 ping -c 1 10.1.0.3`。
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
