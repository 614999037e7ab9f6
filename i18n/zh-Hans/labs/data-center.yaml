withdraw-a-route/task:
  source: 7mvk4q
  linted: hyjsu6
  text: |-
    # 让故障调度器下线

    LVS 调度器 `lb-1`、`lb-2` 和 `lb-3` 通过 BGP 向 `router` 通告 VIP 203.0.113.80。从昨晚起，有三分之一的连接失败。

    1. 找出不再转发连接的调度器，**撤销它的路由**。
    2. 如果再有调度器断电，路由器必须**在 10 秒内**删除它的路由，并在它恢复后重新启用。

    先输入 `ssh worker-1`。每台主机都是一个网络命名空间，BIRD 的 `NAME.conf` 和 `NAME.ctl` 位于 `/root`。多测试几次：

    [[1]]

    要模拟断电，执行 `ip -n NAME link set eth0 down`，事后再设回 `up`。
withdraw-a-route/steps.withdrawn:
  source: p6chp8
  linted: n7j68s
  text: |-
    三分之一的连接会失败，因为有一台机器还在通告 203.0.113.80，却不再转发。找出它并撤销它的路由；每台主机都是 `worker-1` 上的网络命名空间，BIRD 的 `NAME.conf` 和 `NAME.ctl` 在 `/root` 中。

    `ssh worker-1 birdc -s router.ctl show protocols`
withdraw-a-route/steps.failover:
  source: t49d7r
  linted: s91s2s
  text: 下次可能是某一台断电。`router` 须在十秒内删除它的路由，等它恢复后再重新使用；BIRD 的文件在 `worker-1` 的 `/root` 中。
withdraw-a-route/checks.withdrawn.title:
  source: txhwdo
  linted: reu0do
  text: 只有两台正常的调度器收到连接
withdraw-a-route/checks.withdrawn.proves:
  source: 02hfwz
  linted: xbj5qh
  text: BGP 会话反映不了转发是否正常，所以必须撤销故障调度器的路由。
withdraw-a-route/checks.failover.title:
  source: enb6w1
  linted: 2gfj0d
  text: 路由器在 10 秒内摘除失联的调度器
withdraw-a-route/checks.failover.proves:
  source: 4a5vmf
  linted: 2t75k9
  text: 邻居失联后，路由器最多把它的路由保留多久，由保持时间决定。
withdraw-a-route/messages.withdrawn.expected:
  source: 9vshs3
  linted: a0ezdb
  text: 路由的下一跳是两台正常的调度器
withdraw-a-route/messages.withdrawn.observed:
  source: pekg49
  linted: cudst6
  text: 下一跳：{found}
withdraw-a-route/messages.withdrawn.happened:
  source: 81ybyv
  linted: uqeosh
  text: 路由器的下一跳是：{found}。
withdraw-a-route/messages.withdrawn.next:
  source: 5kcjqo
  linted: guxefp
  text: 保留 `ipvsadm -Ln` 中列有该地址的两台调度器。第三台的会话要在它自己的 BIRD 中关闭，这样 `router` 重新加载配置时才不会恢复它。
withdraw-a-route/messages.withdrawn/connects.expected:
  source: sf6a9b
  linted: 9zvdkc
  text: 6 个连接成功
withdraw-a-route/messages.withdrawn/connects.observed:
  source: rysw6y
  linted: afisyv
  text: 成功了 {found} 个
withdraw-a-route/messages.withdrawn/connects.happened:
  source: wcnx4y
  linted: 0dirc3
  text: 路由正确，但 `client` 发起的连接仍有失败。
withdraw-a-route/messages.withdrawn/connects.next:
  source: m6esqo
  linted: ijckgs
  text: 从 `client` 发起连接，在“网络”视图中（见 ⋯ 菜单）跟踪一个失败的连接，看它止于哪台主机。
withdraw-a-route/messages.failover.expected:
  source: 3ian9f
  linted: d7nz45
  text: 一台调度器断电 10 秒后，路由中只剩另一台正常的调度器
withdraw-a-route/messages.failover.observed:
  source: pekg49
  linted: cudst6
  text: 下一跳：{found}
withdraw-a-route/messages.failover.happened:
  source: tdnrsf
  linted: 7qu3hi
  text: 一台主机断电十秒后，下一跳是：{found}。
withdraw-a-route/messages.failover.next:
  source: 54nxiz
  linted: 46bc0j
  text: 查看 `router.conf`。收不到消息的会话会保持多久？守护进程读到你的改动了吗？
withdraw-a-route/messages.failover/returns.expected:
  source: 4ppc69
  linted: 1hgxr0
  text: 调度器恢复后，两台正常的调度器都在路由中
withdraw-a-route/messages.failover/returns.observed:
  source: pekg49
  linted: cudst6
  text: 下一跳：{found}
withdraw-a-route/messages.failover/returns.happened:
  source: nemii1
  linted: gygqbh
  text: '`lb-1` 恢复后，下一跳是：{found}。'
withdraw-a-route/messages.failover/returns.next:
  source: 8qgfmj
  linted: h10x9b
  text: 恢复这台调度器，用 `birdc -s router.ctl show protocols` 查看它的会话状态。
withdraw-a-route/facts.empty:
  source: 60axgy
  linted: i1v3fd
  text: '`lb-2` 没有虚拟服务器，所以无法转发它收到的连接。'
withdraw-a-route/milestones.healthy.gained:
  source: e6e8qs
  linted: xm2i1u
  text: '`{name}` 恢复服务了。'
withdraw-a-route/milestones.healthy.lost:
  source: sxj72p
  linted: md3t0d
  text: '`{name}` 本来是正常的，现在却分不到连接了。'
withdraw-a-route/milestones.hold.gained:
  source: bjs75g
  linted: zlgvji
  text: '`router.conf` 里的保持时间已经缩短了。'
withdraw-a-route/hints.0:
  source: 3fe6d4
  linted: 5sdeh4
  text: 在“网络”视图中（见 ⋯ 菜单）可以看到哪台调度器拒绝了连接。对比三台调度器上 `ip netns exec NAME ipvsadm -Ln` 的输出。
withdraw-a-route/hints.1:
  source: vr78gj
  linted: mr13xi
  text: BGP 会话一结束，调度器的路由就会撤销。如果调度器只是失联，路由会保留到保持时间结束，这个时间写在 `router.conf` 里。
withdraw-a-route/hints.2:
  source: mmjanu
  linted: uc991z
  text: 执行 `birdc -s lb-2.ctl disable uplink`，再执行 `sed -i 's/hold time 240/hold time 9/' router.conf` 和 `birdc -s router.ctl configure`。
withdraw-a-route/simplified.0:
  source: ymocw1
  linted: 9om3t8
  text: 这里的 BGP 会话会立即建立。真实的会话需要几秒钟，而且修改保持时间可能导致会话重建。
quiz.one-client.stem:
  source: xu7hb8
  linted: 4t6spo
  text: 一台使用默认设置的 Linux 路由器有一条 ECMP 路由，指向两台调度器。一个客户端向 VIP 发起十二个连接，这些连接会发往哪里？
quiz.one-client.options.turns:
  source: 47pzxh
  linted: t038p7
  text: 轮流发往两台
quiz.one-client.options.same:
  source: gjapjx
  linted: qsu5pg
  text: 全部发往同一台
quiz.one-client.options.ports:
  source: jsj384
  linted: y31e4a
  text: 按源端口发往其中一台
quiz.one-client.explanations.turns:
  source: 2gw9da
  linted: supus4
  text: 路由器不记录之前的连接，所以没法轮流分配。
quiz.one-client.explanations.same:
  source: q3qsec
  linted: piopih
  text: 默认的哈希只用到两个 IP 地址，而这十二个连接的地址完全相同。
quiz.one-client.explanations.ports:
  source: 7yj976
  linted: i4x59f
  text: 这需要设置 `fib_multipath_hash_policy=1`。默认情况下，端口号不参与哈希。
quiz.static-route.stem:
  source: 1p9mlh
  linted: yz3rel
  text: 一条静态 ECMP 路由经交换机通往两台调度器，其中一台断电了。5 分钟后，这条路由是什么样子？
quiz.static-route.options.both:
  source: t03byn
  linted: 3oju5i
  text: 仍然列着两台
quiz.static-route.options.healthy:
  source: iij7w0
  linted: qkrjbr
  text: 只列着正常的那台
quiz.static-route.options.gone:
  source: 3bf77h
  linted: uqpmto
  text: 已被删除
quiz.static-route.explanations.both:
  source: 6ebgkt
  linted: mb0mnq
  text: 静态路由配成什么样就一直是什么样，何况通往交换机的链路并没有断。
quiz.static-route.explanations.healthy:
  source: z2b9sh
  linted: l50tc0
  text: 要去掉一个下一跳，得靠 BGP 这类协议，或者有人手动修改路由。
quiz.static-route.explanations.gone:
  source: vorsbd
  linted: pqv2br
  text: 只要出接口仍处于启用状态，静态路由就不会自动删除。
quiz.hold-time.stem:
  source: 10wr3a
  linted: 7tjjf8
  text: 路由器的 BGP 保持时间是 90 秒，调度器的是 30 秒，两者之间隔着交换机。调度器断电后，它的路由什么时候消失？
quiz.hold-time.options.at-once:
  source: 4taw9p
  linted: um8lbw
  text: 立即消失
quiz.hold-time.options.longer:
  source: rwcsid
  linted: s0gm9j
  text: 最多 90 秒后
quiz.hold-time.options.shorter:
  source: scx39m
  linted: m4voxq
  text: 最多 30 秒后
quiz.hold-time.explanations.at-once:
  source: gsdhmg
  linted: ya6vq7
  text: 路由器无从得知那台机器已经宕机，只能发现收不到消息了。
quiz.hold-time.explanations.longer:
  source: mna5fk
  linted: 837g12
  text: 双方会为会话协商出一个保持时间，取各自设置中较小的值。
quiz.hold-time.explanations.shorter:
  source: 4w87rh
  linted: wnvt9f
  text: 会话采用较小的值。这段时间内一直收不到消息，路由器就删除路由。
quiz.still-announced.stem:
  source: 61719r
  linted: nke923
  text: 一台调度器的 IPVS 表丢了，所有连接都被拒绝，但上面的 BIRD 仍在运行。路由器会怎么做？
quiz.still-announced.options.withdraws:
  source: x8awxa
  linted: ofqd6z
  text: 保持时间到期后删除路由
quiz.still-announced.options.continues:
  source: qwxqzb
  linted: u09ej3
  text: 继续把流量发过去
quiz.still-announced.options.retries:
  source: ox9pab
  linted: 3air5g
  text: 把被拒绝的连接转给另一台调度器
quiz.still-announced.explanations.withdraws:
  source: sd5rsz
  linted: fe50y8
  text: 只有 BGP 消息中断，保持定时器才会到期，而 BIRD 还在发送消息。
quiz.still-announced.explanations.continues:
  source: yajadc
  linted: mnxu7k
  text: BGP 会话一切正常，所以路由会一直保留，直到健康检查或运维人员把它撤销。
quiz.still-announced.explanations.retries:
  source: gx87n5
  linted: xfxpav
  text: 路由器只是逐个转发数据包，不记录连接，所以无法重试。
quiz.bond-speed.stem:
  source: sdck5e
  linted: nls724
  text: 两条 10 Gbit/s 的链路组成 bond，按地址和端口做哈希。单个 TCP 连接最快能到多少？
quiz.bond-speed.options.one:
  source: hy3oz4
  linted: j8soji
  text: 10 Gbit/s
quiz.bond-speed.options.both:
  source: 5qfpmv
  linted: a7biwq
  text: 20 Gbit/s
quiz.bond-speed.options.half:
  source: yg659u
  linted: xa7bzg
  text: 5 Gbit/s
quiz.bond-speed.explanations.one:
  source: dg2gq7
  linted: syr5a3
  text: 同一个连接的数据包哈希值相同，所以都走同一条链路。
quiz.bond-speed.explanations.both:
  source: cijpj3
  linted: z7195r
  text: 每个连接固定走一条链路，要有多个连接才能把两条链路都跑满。
quiz.bond-speed.explanations.half:
  source: 9pbz2r
  linted: hkck3n
  text: bond 不会切分链路，一个连接可以用满它所在的那条链路。
quiz.bond-policy.stem:
  source: 7p793z
  linted: alibc4
  text: 两台路由器通过 bond 相连，使用默认的哈希策略。有几千个客户端在用，却有一条链路闲着。为什么？
quiz.bond-policy.options.standby:
  source: bolwuy
  linted: xzjh99
  text: bond 会留一条链路备用
quiz.bond-policy.options.macs:
  source: tgyj5o
  linted: ynz65s
  text: 每个帧的 MAC 地址都相同
quiz.bond-policy.options.ports:
  source: x95mhy
  linted: zei31z
  text: 客户端连接的都是同一个端口
quiz.bond-policy.explanations.standby:
  source: pr6pjt
  linted: irpx8v
  text: 只有 `active-backup` 模式才会这样。按哈希选路的 bond，所有链路都可以使用。
quiz.bond-policy.explanations.macs:
  source: 5smj50
  linted: x46lc4
  text: 每台路由器都会重新封装帧，所以不论数据包来自哪个客户端，参与哈希的都是同样两个地址。
quiz.bond-policy.explanations.ports:
  source: nyjnic
  linted: lme3h7
  text: 默认策略根本不看端口，所以端口不影响选路。
quiz.vlans.stem:
  source: zdavxo
  linted: 4o58br
  text: 两台服务器接在同一台交换机上，但属于不同的 VLAN。它们之间收发数据包需要什么？
quiz.vlans.options.nothing:
  source: 4gk8cp
  linted: s2nmvp
  text: 有这台交换机就够了
quiz.vlans.options.nat:
  source: n4qop1
  linted: 1hmgur
  text: NAT 网关
quiz.vlans.options.router:
  source: p7dkay
  linted: vr4f33
  text: 路由器
quiz.vlans.explanations.nothing:
  source: xgcoly
  linted: xa2y8z
  text: 不管两个端口挨得多近，交换机都只在同一个 VLAN 内转发帧。
quiz.vlans.explanations.nat:
  source: nu52tz
  linted: 163u3h
  text: 两个地址都不用改，只需把数据包转到另一条链路上。
quiz.vlans.explanations.router:
  source: 5e7nqf
  linted: swmgk0
  text: 每个 VLAN 都是独立的链路，只有路由器才能在链路之间转发数据包。
quiz.same-rack.stem:
  source: 6s24yx
  linted: dvwp8j
  text: 同一机架内的两台服务器属于同一个子网。它们之间的数据包要经过哪些设备？
quiz.same-rack.options.tor:
  source: hrrhuh
  linted: isjscv
  text: 只经过接入交换机
quiz.same-rack.options.core:
  source: 1yrf4l
  linted: hppwk0
  text: 接入交换机和核心交换机
quiz.same-rack.options.none:
  source: vsu6sd
  linted: ykf7vo
  text: 不经过任何设备
quiz.same-rack.explanations.tor:
  source: s9jlb3
  linted: 2u9e5f
  text: 两台服务器在同一链路上，所以机架的交换机按 MAC 地址就能把帧送到。
quiz.same-rack.explanations.core:
  source: wjy3ce
  linted: ft3yf1
  text: 核心交换机负责子网之间的路由，而这个数据包始终没有离开本机架的子网。
quiz.same-rack.explanations.none:
  source: bebisx
  linted: aiq1um
  text: 服务器之间没有直连链路，每台都只连着本机架的交换机。
quiz.shared-vip.stem:
  source: sjde60
  linted: 12p0zd
  text: 路由器用 ECMP 把发往某个地址的流量分给三台 LVS 机器。其中一台收到的数据包，目的地址是什么？
quiz.shared-vip.options.own:
  source: a3yx5z
  linted: iyb1um
  text: 这台机器自己的地址
quiz.shared-vip.options.vip:
  source: 6uts4m
  linted: a7l406
  text: 客户端访问的那个地址
quiz.shared-vip.options.server:
  source: a940a2
  linted: n1abuy
  text: 它的某个后端的地址
quiz.shared-vip.explanations.own:
  source: 8ndgtm
  linted: 4wk0g8
  text: 路由器只用这个地址来找下一跳，并不改写数据包。
quiz.shared-vip.explanations.vip:
  source: m2v0em
  linted: vhbwlj
  text: 路由转发不改变目的地址，正因如此，三台机器必须共用这个地址。
quiz.shared-vip.explanations.server:
  source: 86qwuy
  linted: 12euow
  text: 选择后端是 LVS 在四层做的事，路由器对后端一无所知。
quiz.not-announced.stem:
  source: r84bjp
  linted: d8kh5g
  text: MetalLB 给 Service 分配了节点子网中的一个地址。Pod 能访问这个地址，同一子网的另一台机器却收不到它的 ARP 应答。少了什么？
quiz.not-announced.options.pool:
  source: q9ts2r
  linted: 8u63r7
  text: 地址池
quiz.not-announced.options.rules:
  source: fva1co
  linted: 9or090
  text: kube-proxy 的规则
quiz.not-announced.options.announcement:
  source: zja8u8
  linted: jghh4w
  text: 地址通告
quiz.not-announced.explanations.pool:
  source: 55h3fk
  linted: h946iw
  text: Service 已经有地址，说明控制器找到了地址池。
quiz.not-announced.explanations.rules:
  source: zmss7u
  linted: fm14qr
  text: Pod 能访问这个地址，靠的正是这些规则。它们与 ARP 无关。
quiz.not-announced.explanations.announcement:
  source: x0ksve
  linted: fnf4kb
  text: Pod 的数据包本来就在节点上，其他机器则要靠 speaker 应答，所以要检查有没有 L2Advertisement。
quiz.one-busy-node.stem:
  source: f9ff4d
  linted: ztc9yx
  text: 二层模式下，某个 Service 的入站流量占满了一个节点的链路。你加了三个节点，也增加了副本。现在有几个节点从路由器接收这些流量？
quiz.one-busy-node.options.one:
  source: ddov04
  linted: myyw0f
  text: 仍然只有一个
quiz.one-busy-node.options.pods:
  source: xhfq6j
  linted: mb6uqd
  text: 每个有副本的节点
quiz.one-busy-node.options.all:
  source: 4n7ymi
  linted: l0hvsa
  text: 所有节点
quiz.one-busy-node.explanations.one:
  source: epkah5
  linted: 2wwrd7
  text: 路由器只给 VIP 记录一个 MAC 地址。要把流量分到多个节点，得用 BGP 模式。
quiz.one-busy-node.explanations.pods:
  source: 5uk0pp
  linted: d1xte2
  text: 这些节点的连接是当选节点转发来的，所有流量仍要经过它的链路。
quiz.one-busy-node.explanations.all:
  source: 9e01hd
  linted: 6ixhwu
  text: 每个节点都运行 speaker，但只有当选的那个会应答这个地址的 ARP 请求。
quiz.stale-cache.stem:
  source: ed652o
  linted: pt6wqg
  text: 二层故障转移后，子网里的机器几秒内就能重新访问 VIP，只有一台老设备不行。它多半还在用什么？
quiz.stale-cache.options.dns:
  source: pwqje9
  linted: jr73zj
  text: 旧的 DNS 记录
quiz.stale-cache.options.mac:
  source: i7b872
  linted: 2j48j1
  text: 旧的 MAC 地址
quiz.stale-cache.options.pod:
  source: qkg9aw
  linted: fwska2
  text: 旧的端点列表
quiz.stale-cache.explanations.dns:
  source: 3kjczz
  linted: wdcgsl
  text: VIP 没有变，指向它的 DNS 记录仍然正确。
quiz.stale-cache.explanations.mac:
  source: 4l39ig
  linted: vdomlg
  text: 它忽略了免费 ARP 报文，在缓存条目过期前，会一直把帧发给故障节点。
quiz.stale-cache.explanations.pod:
  source: gdt62r
  linted: u15cbo
  text: 外部客户端只知道 VIP，端点是由节点上的规则选择的。
quiz.rehash.stem:
  source: dx3mnl
  linted: htl256
  text: BGP 模式下，第四个节点开始通告某个 VIP。没有发生任何故障，许多已有连接却被重置了。为什么？
quiz.rehash.options.hold:
  source: 6iks87
  linted: yboanw
  text: 保持时间到期了
quiz.rehash.options.leader:
  source: gowv77
  linted: 3o5g7d
  text: speaker 在选举新的领导者
quiz.rehash.options.hash:
  source: oplfvg
  linted: 1suec4
  text: 这些连接到了别的节点
quiz.rehash.explanations.hold:
  source: w2l23s
  linted: nb8r3d
  text: 邻居不再发来消息，这个计时器才会到期，而现在所有会话都正常。
quiz.rehash.explanations.leader:
  source: aoun9x
  linted: 15apli
  text: 只有二层模式才选举节点。BGP 模式下，各节点同时通告地址。
quiz.rehash.explanations.hash:
  source: wi2shm
  linted: 6o5zwr
  text: 路由器不记录连接。下一跳变成四个后，许多连接经哈希落到了没有相应记录的节点上。
quiz.local-announcers.stem:
  source: lovg1w
  linted: 9kpxfc
  text: '五个节点都以 BGP 模式运行 speaker。某个 Service 设置了 `externalTrafficPolicy: Local`，它在一个节点上有三个就绪的 Pod，在另一个节点上有一个。路由器的 ECMP 路由有几个下一跳？'
quiz.local-announcers.options.two:
  source: xd4ge6
  linted: r0odpq
  text: 两个
quiz.local-announcers.options.four:
  source: pi9649
  linted: mrz4uo
  text: 四个
quiz.local-announcers.options.five:
  source: x75mok
  linted: uwkefr
  text: 五个
quiz.local-announcers.explanations.two:
  source: 3ttn9p
  linted: j8xj77
  text: 有就绪 Pod 的节点才通告地址，而且各通告一次，所以单独的那个 Pod 会分到约一半连接。
quiz.local-announcers.explanations.four:
  source: b6z29x
  linted: yjpbhk
  text: 路由器只看得到节点，看不到 Pod。节点上有三个 Pod，也只算一个下一跳。
quiz.local-announcers.explanations.five:
  source: rhcov9
  linted: pzbqfl
  text: '`Cluster` 策略下才是这样。在 `Local` 策略下，没有 Pod 的三个节点会丢弃流量。'
misconceptions.ecmp-takes-turns.belief:
  source: knk9g1
  linted: ktw0m0
  text: ECMP 把连接轮流分给各个下一跳。
misconceptions.ecmp-takes-turns.truth:
  source: aufgr2
  linted: c44b48
  text: ECMP 对头部字段做哈希，所以字段相同，下一跳就总是相同。
misconceptions.routers-check-health.belief:
  source: 714inu
  linted: x251ds
  text: 下一跳不再响应时，路由器会把它去掉。
misconceptions.routers-check-health.truth:
  source: cvfr6d
  linted: mscxo9
  text: 静态路由会一直保留，只有路由协议或运维人员才会删除它。
misconceptions.bgp-is-instant.belief:
  source: 800jnb
  linted: sdm48d
  text: 机器一宕机，BGP 就会立即把它摘除。
misconceptions.bgp-is-instant.truth:
  source: ubqdep
  linted: 2ejlwz
  text: 机器失联后，它的路由会保留到保持时间结束。
misconceptions.bgp-checks-the-service.belief:
  source: yusai0
  linted: d886r8
  text: 有 BGP 路由，就说明后面的服务正常。
misconceptions.bgp-checks-the-service.truth:
  source: 2ilffy
  linted: 2zsecq
  text: 这只能说明路由守护进程在运行，并且能连通邻居。
