meta.description:
  source: fsfp4c
  linted: 13x9lc
  text: kube-proxy 如何配置每个节点，它停止后会怎样，以及 iptables、IPVS 和 nftables 三种模式有何区别。
(top):
  source: w7paxj
  linted: p1joqq
  text: |-
    某个 Service 从其他节点访问都正常，唯独一个节点例外。EndpointSlice 明明没错，为什么这个节点会把三分之一的连接发给已删除的 Pod？

    [[1]]
(top)/explorable1.title:
  source: dxyt03
  linted: 0nhd6j
  text: 从两个节点访问同一个 Service
(top)/explorable1.caption:
  source: nfqn1w
  linted: aouxbz
  text: 留意已删除的 Pod，再换另一个节点访问。
(top)/explorable1.alt:
  source: fwya7q
  linted: hikbi6
  text: 从 worker-2 发起的连接，有一部分仍发往已删除的 Pod，因而失败。从 worker-1 发起的连接全都到达剩下的两个 Pod。
(top)/explorable1.controls.node.label:
  source: tyfl4t
  linted: auiczc
  text: 发起节点
(top)/explorable1.pictures.0.notes.0.label:
  source: mpfieq
  linted: gvc2ll
  text: worker-2 的视角
(top)/explorable1.pictures.0.notes.1.label:
  source: hl2mtw
  linted: ylq89d
  text: worker-1 的视角
(top)/explorable1.results.0.text:
  source: o2ajr5
  linted: 2311yr
  text: '**<<sent>> 条连接中有 <<failed>> 条失败**。这个节点仍把它们发往已删除的 Pod。'
(top)/explorable1.results.1.text:
  source: 9jcuu5
  linted: 701mj3
  text: '**<<sent>> 条连接全部成功**。这个节点知道那个 Pod 已经不在了。'
when-kube-proxy-stops:
  source: 9tjey7
  linted: xgu3hm
  text: |-
    ## 过时规则：kube-proxy 停止之后

    两个节点之所以会不一致，是因为 Service 并不是一台居中转发的机器。它的 ClusterIP 是**虚拟 IP**（virtual IP），不属于任何主机，Pod 来来去去，它始终不变（003-71、003-73、003-191、004-74、004-75）。这个地址能用，全靠客户端所在的节点[把每个包的目的地址改写](./packet.mdx#dnat)成某个 Pod 的地址（003-72、003-98、003-176）。所以，每个节点都得有一份涵盖所有 Service 的规则。

    kube-proxy 的工作就是让这份规则保持最新（004-76）。它监听 Service 和 EndpointSlice，一有变化，就更新内核中 ClusterIP 和节点端口的规则（003-76、003-80、003-82、004-77）。既然数据包并不经过 kube-proxy，它停了会怎样？

    [[1]]

    起初什么事也没有，因为规则还留在内核里。但随着集群变化，它们就成了**过时规则**（stale rules），这时 kube-proxy 也许已经停了好几天。已删除的 Pod 照样分到连接，新 Pod 一条也分不到，新 Service 则无法访问。只有直接访问 Pod 地址不受影响，因为这用不到规则。
when-kube-proxy-stops/explorable1.title:
  source: aayfsc
  linted: 754fkd
  text: kube-proxy 停了，规则还在
when-kube-proxy-stops/explorable1.caption:
  source: y6tmia
  linted: lis1u9
  text: 对比两份列表，再看看前一步和后一步。
when-kube-proxy-stops/explorable1.alt:
  source: xwxkul
  linted: 5w1nkp
  text: kube-proxy 停止后，三条规则仍指向三个 Pod。第一个 Pod 一被替换，EndpointSlice 就变了，旧规则却还指向已不存在的 Pod，新 Pod 也没有规则，直到 kube-proxy 恢复并重写规则。
when-kube-proxy-stops/explorable1.controls.step.label:
  source: ez5032
  linted: tr1uol
  text: 步骤
when-kube-proxy-stops/explorable1.controls.step.options.0.label:
  source: bmehtk
  linted: fyn97l
  text: kube-proxy 停止
when-kube-proxy-stops/explorable1.controls.step.options.1.label:
  source: 7uu6o3
  linted: r12i36
  text: 替换一个 Pod
when-kube-proxy-stops/explorable1.controls.step.options.2.label:
  source: eqpgtc
  linted: ms9nat
  text: kube-proxy 恢复
when-kube-proxy-stops/explorable1.results.0.text:
  source: wfgpms
  linted: jsjyi4
  text: '**<<stale>> 条连接失败了**。EndpointSlice 里已经是新 Pod，规则里却还是已删除的那个。'
when-kube-proxy-stops/explorable1.results.1.text:
  source: y9w0xz
  linted: d1prfq
  text: '**暂时一切正常**。规则在内核里，指向的 Pod 也还在运行。'
when-kube-proxy-stops/explorable1.results.2.text:
  source: lz5aq2
  linted: rw0sam
  text: '**修好了**。kube-proxy 启动时会根据 EndpointSlice 重建规则。'
more-than-one-backend:
  source: yw3ip2
  linted: 9eua4c
  text: |-
    ## iptables 模式：三分之一、一半、其余全部

    连接发往已删除的 Pod，原因清楚了，可为什么是三分之一？kube-proxy 默认用 iptables 写规则（003-78、003-194），而 iptables 本是为防火墙设计的。一组按顺序排列的规则叫作**链**（chain），iptables 从上往下读，由第一条匹配的规则说了算（003-195）。要给第二个 Pod 留下连接，第一条规则就得有时不匹配，所以要给它加上概率。有三个 Pod 时，第一条规则分走**三分之一**，第二条分走剩下的**一半**，最后一条接收**其余全部**。

    [[1]]

    下面是节点上 `shop` 这个 Service 的规则。每条规则都跳转到一条链，由它把目的地址改写成某个就绪 Pod 的地址：

    [[2]]

    规则不知道自己的 Pod 有多忙，也不知道它是否还在，所以已删除的 Pod 仍分到三分之一。
more-than-one-backend/explorable1.title:
  source: xzx3ft
  linted: 3lt2mf
  text: 每个 Pod 一条规则，依次尝试
more-than-one-backend/explorable1.caption:
  source: igk8cn
  linted: t4s0z2
  text: 为什么不让每条规则都取三分之一？试试看。
more-than-one-backend/explorable1.alt:
  source: f34l1v
  linted: 3wi24w
  text: 不带概率时，所有连接都归第一个 Pod。每条规则各取三分之一时，有些连接哪条都不匹配，因而失败。依次取三分之一、一半和全部时，各 Pod 分到的连接相近。
more-than-one-backend/explorable1.controls.odds.label:
  source: u52ohi
  linted: 39n4fz
  text: 概率
more-than-one-backend/explorable1.controls.odds.options.0.label:
  source: wfa5gm
  linted: qhs0ri
  text: 不设
more-than-one-backend/explorable1.controls.odds.options.2.label:
  source: powcmy
  linted: e4sdx5
  text: 1/3、1/2、其余
more-than-one-backend/explorable1.results.0.text:
  source: onnlda
  linted: jr3oki
  text: '**<<unmatched>> 条连接没有匹配任何规则，就此丢失**。最后一条规则只接下了剩余连接的三分之一。'
more-than-one-backend/explorable1.results.1.text:
  source: zg1n5k
  linted: d6v5k8
  text: '**第一条规则接下了全部连接**，根本轮不到其他规则。'
more-than-one-backend/explorable1.results.2.text:
  source: x0yc5r
  linted: c77b5l
  text: '**每个 Pod 的机会相同**。剩下的三分之二取一半是三分之一，最后余下的也是三分之一。'
repair:
  source: 81acyn
  linted: nsmjh6
  text: |-
    ## 找出并修复出故障的 kube-proxy

    过时规则只存在于单个节点上，所以从每个节点访问一次 Service，就能找出是哪个节点。在我们的集群里，故障发生后所有 Pod 都换过了，因此从那个节点访问每次都会失败：

    [[1]]

    只有 `worker-2` 失败了，那就去看它的 kube-proxy：

    [[2]]

    如果 kube-proxy 的 Pod 不断崩溃，日志里会写明原因，这里是配置中拼错了一个词。如果某个节点上根本没有这个 Pod，就对比 DaemonSet 的节点选择器和节点的标签。无论哪种情况，你只需修好 kube-proxy，规则由它来修：

    [[3]]
iptables-mode-a-list-of-rules:
  source: tqa60k
  linted: eq9bpr
  text: |-
    ## iptables 模式为什么会变慢

    kube-proxy 恢复正常了，规则还会过时吗？每次变更之后，规则都会过时一小会儿，而且集群越大，这段时间越长。每个 Service 占两条规则，它的每个 Pod 再占三条，所以如果有 5000 个 Service，各有四个 Pod，每个节点就要维护 70000 条规则。

    新连接也会变慢，因为每条连接都得先找到自己的 Service。这又是一份列表，每个 Service 的每个端口各占一条规则，同样要从上往下读。

    [[1]]

    在 5000 个 Service 中查找，平均要比较 2500 次。所以 kube-proxy 还有另外两种**代理模式**（proxy mode），用**哈希表**（hash table）代替列表。无论有多少 Service，查找的耗时都差不多。
iptables-mode-a-list-of-rules/explorable1.title:
  source: 7ptaqg
  linted: cti7v4
  text: 同一个 Service，三种模式
iptables-mode-a-list-of-rules/explorable1.caption:
  source: pf6itl
  linted: ikheae
  text: 增加 Service。在哪些模式下，`shop` 会越来越难找？
iptables-mode-a-list-of-rules/explorable1.alt:
  source: x0if0k
  linted: m60gho
  text: 在 iptables 模式下，每个 Service 对应一个道闸，连接逐个停下比对，直到找到目标。其他模式只有一个道闸。随后十二条连接落到三个 Pod 上，IPVS 会平均分配。
iptables-mode-a-list-of-rules/explorable1.controls.mode.label:
  source: 3evmz1
  linted: 3meehp
  text: 模式
iptables-mode-a-list-of-rules/explorable1.controls.others.label:
  source: 3uor0j
  linted: 6mzzr9
  text: 新增的 Service
iptables-mode-a-list-of-rules/explorable1.results.0.text:
  source: cpie1x
  linted: lwye8l
  text: '**最多要逐条比较 <<checks>> 条规则**，而且每增加一个 Service，列表就会变长。Pod 是随机选出的。'
iptables-mode-a-list-of-rules/explorable1.results.1.text:
  source: s9bb2y
  linted: g3ut7k
  text: '**只查找一次，各 Pod 轮流接收连接**，所以每个都分到 <<most>> 条。不过这种模式已弃用。'
iptables-mode-a-list-of-rules/explorable1.results.2.text:
  source: ob5u0z
  linted: gdy9sg
  text: '**不管有多少 Service，都只查找一次**。Pod 是随机选出的，最忙的那个分到了 <<most>> 条连接。'
ipvs-mode:
  source: zuo0uk
  linted: abjpme
  text: |-
    ## IPVS 模式：内核中的负载均衡器

    最早的解决办法是 **IPVS**（IP 虚拟服务器），这是 Linux 中现成的四层负载均衡器（003-85、003-89、003-199、003-200）。它记得自己之前的选择，所以用不着概率，默认让各个 Pod 轮流接收连接（`rr`，轮询）。配置项 `ipvs.scheduler` 可以改用其他算法，例如最少连接（`lc`）或源地址哈希（`sh`）。

    代理模式对整个节点生效，Service 中没有相应的字段（003-88）。它就在我们刚才修过的 ConfigMap 里设置，kube-proxy 只在启动时读取这份配置：

    [[1]]

    第一行是 Service，每个箭头是一个 Pod。不过，IPVS 仍要靠 iptables 做地址伪装和过滤，两者混用，维护起来很困难。所以该模式从 Kubernetes 1.35 起已弃用（003-91）。
choosing-a-mode:
  source: 9nshl4
  linted: 07pisl
  text: |-
    ## nftables 模式：用映射代替列表

    大集群该用什么？**nftables** 是 Linux 中 iptables 的继任者，自带哈希表，称为映射（map）。用同样的办法切换，再看看用来查找 Service 的规则：

    [[1]]

    这一条规则就代替了整个列表。`vmap` 根据数据包的目的地址、协议和端口查出 Service 对应的链，这条链再像之前一样随机选择 Pod。更新也更快了，所以规则过时的时间更短。

    但无论哪种模式，规则始终只是一份拷贝，由一个进程在一个节点上负责更新。所以，如果 Service 只在某一个节点上访问失败，先别动 Service，去看那个节点的 kube-proxy。
in-production:
  source: v6hh5j
  linted: n44dme
  text: |-
    ## 生产环境：该选哪种模式

    小集群感觉不到列表的开销，用 iptables 就行。大集群应选 nftables；还在用 IPVS 的，应当计划迁移，因为它预计在 1.40 默认关闭，在 1.43 移除。不过，三种模式并不能完全互换（003-92）：

    | 模式 | `iptables` | `ipvs` | `nftables` |
    | --- | --- | --- | --- |
    | 在 1.36 中的状态 | 默认 | 已弃用 | 自 1.33 起稳定 |
    | 查找 Service 的方式 | 列表 | 哈希表 | 哈希表 |
    | 选择 Pod 的方式 | 随机 | 默认轮询 | 随机 |
    | 能否通过 `localhost` 访问节点端口 | 能 | 不能 | 不能 |
    | 查看命令 | `iptables-save` | `ipvsadm -Ln` | `nft list ruleset` |

    迁移到 nftables 之前，要确认内核不低于 5.13，网络插件支持该模式，节点上如有防火墙，也已放行节点端口。迁移之后，节点端口默认只在节点的主地址上可用，不能通过 `localhost` 访问；从 1.38 起，可以用 `--nodeport-addresses primary,localhost` 把它加上。即使不迁移，也要在配置中写明模式，因为默认模式将来会改为 nftables。
reference:
  source: 5h0gep
  linted: e45lvu
  text: '## 参考：链、钩子、发夹与 conntrack'
chains:
  source: vlzbdj
  linted: tbunkl
  text: |-
    ### iptables 链：KUBE-SERVICES、KUBE-SVC、KUBE-SEP

    一条连接要经过三条链（003-81）：

    | 链 | 作用 |
    | --- | --- |
    | `KUBE-SERVICES` | 识别 ClusterIP |
    | `KUBE-SVC-…` | 从某个 Service 的就绪 Pod 中选出一个 |
    | `KUBE-SEP-…` | 把目的地址改写成该 Pod 的地址 |

    如果没有就绪的 Pod，kube-proxy 会退而使用正在终止、但仍能服务的 Pod；连这样的也没有，就拒绝连接，客户端看到的是 `Connection refused`。
own-rule:
  source: 3ol59h
  linted: pba10d
  text: |-
    ### 自己写 iptables 规则

    修改 kube-proxy 的链没有用，它会把改动覆盖掉，所以要想试试别的比例，就用 `-N` 建一条自己的链，再用 `-A` 追加规则。要让连接到达这条链，还得在 `PREROUTING`（针对 Pod）或 `OUTPUT`（针对节点自身）中加一条规则，用 `-j DEMO` 跳转过来：

    [[1]]
hooks:
  source: gs30j4
  linted: bq9s2y
  text: |-
    ### netfilter 钩子与 kube-ipvs0

    netfilter 在五个**钩子**（hook）上起作用（003-192）：[`PREROUTING`、`OUTPUT` 和 `POSTROUTING`](./packet.mdx#netfilter)，处理过路数据包的 `FORWARD`，以及处理发往本节点数据包的 `INPUT`。IPVS 守在 `INPUT`，所以在这种模式下，每个节点都把所有 ClusterIP 配置在名为 `kube-ipvs0` 的 dummy 接口上（003-90）。
when-a-pod-calls-itself:
  source: evl2cp
  linted: w3zbne
  text: |-
    ### 发夹：Pod 访问自己

    如果 Pod 访问自己所属的 Service，选中的也可能正是它自己。数据包经网桥到达节点（003-93），又被原路送回，这条路径叫作**发夹**（hairpin）。节点通常只改目的地址（003-99），但 Linux 收到源地址是本机地址的包，会直接丢弃。所以 kube-proxy 对这些包做[地址伪装](./packet.mdx#snat)，再由节点还原回包中的两个地址（003-83、003-102）。Pod 的日志里会出现 `10.244.0.1` 这样的节点地址作为调用方，原因就在这里。

    [[1]]
when-a-pod-calls-itself/figure1.caption:
  source: rapbez
  linted: 12ocdm
  text: Pod `10.244.0.2` 访问自己所属的 Service。只有源地址也改了，它才会接受这个包。
when-a-pod-calls-itself/figure1.alt:
  source: odedz2
  linted: r8j9ss
  text: 数据包从 Pod 发往 Service。经过 DNAT，源地址和目的地址都是这个 Pod。经过地址伪装，源地址变成了节点。
when-a-pod-calls-itself/figure1.rows.0.label:
  source: nfgkhv
  linted: w75vbw
  text: Pod 发出时
when-a-pod-calls-itself/figure1.rows.0.fields.0.label:
  source: x2f8dh
  linted: gye6l1
  text: 源 10.244.0.2
when-a-pod-calls-itself/figure1.rows.0.fields.0.note:
  source: s4fhdk
  linted: 4ys8yw
  text: Pod
when-a-pod-calls-itself/figure1.rows.0.fields.1.label:
  source: hdp6ew
  linted: 9ig5qu
  text: 目的 10.96.0.70
when-a-pod-calls-itself/figure1.rows.0.fields.1.note:
  source: qsb5ol
  linted: ddqq5j
  text: Service
when-a-pod-calls-itself/figure1.rows.1.label:
  source: gv6hfh
  linted: px8iqu
  text: DNAT 之后（Pod 会丢弃）
when-a-pod-calls-itself/figure1.rows.1.fields.0.label:
  source: x2f8dh
  linted: gye6l1
  text: 源 10.244.0.2
when-a-pod-calls-itself/figure1.rows.1.fields.0.note:
  source: s4fhdk
  linted: 4ys8yw
  text: Pod
when-a-pod-calls-itself/figure1.rows.1.fields.1.label:
  source: zamhqn
  linted: f7m1dg
  text: 目的 10.244.0.2
when-a-pod-calls-itself/figure1.rows.1.fields.1.note:
  source: s4fhdk
  linted: 4ys8yw
  text: Pod
when-a-pod-calls-itself/figure1.rows.2.label:
  source: 9ybwfo
  linted: 3rxs6l
  text: 地址伪装之后
when-a-pod-calls-itself/figure1.rows.2.fields.0.label:
  source: zbuoap
  linted: 3f2x6d
  text: 源 10.244.0.1
when-a-pod-calls-itself/figure1.rows.2.fields.0.note:
  source: u4uv10
  linted: 3iq4m9
  text: 节点
when-a-pod-calls-itself/figure1.rows.2.fields.1.label:
  source: zamhqn
  linted: f7m1dg
  text: 目的 10.244.0.2
when-a-pod-calls-itself/figure1.rows.2.fields.1.note:
  source: s4fhdk
  linted: 4ys8yw
  text: Pod
a-rule-change-does-not-move-a-running-flow:
  source: aa30hs
  linted: tsqnoo
  text: |-
    ### conntrack：新规则管不到旧的 UDP 流

    规则只处理连接的第一个包。后续的包按 [conntrack](./packet.mdx#conntrack) 为它建立的表项转发（003-96、003-197），即使规则后来变了也是如此（003-97）。Pod 没了，TCP 客户端会重连，UDP 却没有连接可断。地址和端口都相同的包属于同一条**流**（flow），其中每个包都会给表项续期，所以只要客户端不换源端口，它的包就可能一直发往旧 Pod。

    [[1]]

    要先改规则，再删表项，否则下一个包又会把旧表项建回来。UDP Service 少了 Pod 时，这两件事 kube-proxy 都会做，不过在 1.36 中，如果少的是最后一个 Pod，表项会保留。手工操作可以用 `conntrack -D`，它按协议（`-p`）、源地址（`-s`）或目的地址（`-d`）删除表项：

    [[2]]

    不要图省事用 `conntrack -F`，它会把节点上其他所有流的记录一并清空。

    [[3]]
a-rule-change-does-not-move-a-running-flow/explorable1.title:
  source: hqdzxg
  linted: 69dh8l
  text: 规则变了，流却没变
a-rule-change-does-not-move-a-running-flow/explorable1.caption:
  source: kzszv9
  linted: umb6mp
  text: 规则已经指向 `new`。让客户端的 UDP 包也到达那里。
a-rule-change-does-not-move-a-running-flow/explorable1.alt:
  source: p72ano
  linted: g4g5wa
  text: 规则指向的是新 Pod，UDP 包却按 conntrack 表项到达旧 Pod。删除表项后，下一个包就按规则转发了。
a-rule-change-does-not-move-a-running-flow/explorable1.controls.forget.label:
  source: kwlztf
  linted: xp9kia
  text: 删除 conntrack 表项
a-rule-change-does-not-move-a-running-flow/explorable1.pictures.0.aliases.0.label:
  source: 8ta2zd
  linted: gpuc3t
  text: Service
a-rule-change-does-not-move-a-running-flow/explorable1.pictures.0.tables.0.label:
  source: vhmllu
  linted: q44zn5
  text: 内核中的规则
a-rule-change-does-not-move-a-running-flow/explorable1.pictures.0.tables.1.label:
  source: q360h9
  linted: wqvx0r
  text: conntrack 表项
a-rule-change-does-not-move-a-running-flow/explorable1.pictures.0.tables.1.note:
  source: pjqgcf
  linted: ev5b82
  text: 无
a-rule-change-does-not-move-a-running-flow/explorable1.results.0.text:
  source: xrsv2r
  linted: gvwldc
  text: '**数据包仍然发往 `old`**。它匹配到了表项，内核就不再查规则。'
a-rule-change-does-not-move-a-running-flow/explorable1.results.1.text:
  source: 2lf8zw
  linted: tzzsra
  text: '**数据包到达了 `new`**。没有表项，它就算作第一个包，按规则转发。'
troubleshooting:
  source: yqdo3w
  linted: j2sxhf
  text: |-
    ## 故障排查

    节点上的命令要在**客户端**所在的节点上运行。

    | 现象 | 可能的原因 | 命令 |
    | --- | --- | --- |
    | 只在一个节点上有部分连接失败 | 规则过时 | `kubectl get pods -n kube-system -o wide` |
    | Pod 的 IP 能访问，ClusterIP 却不行 | 网络没问题，应当怀疑规则 | `iptables -t nat -S` |
    | Service 的 ClusterIP ping 不通 | 在 iptables 模式下是正常的：规则匹配端口，而 ping 没有端口 | `curl IP:PORT` |
    | 只有从 Pod 所在节点访问 Service 才超时 | `bridge-nf-call-iptables` 不为 1 时，[回包会绕过 conntrack](./packet.mdx#conntrack) | `sysctl net.bridge` |
    | 只有在运行着后端 Pod 的节点上才能访问 Service | `internalTrafficPolicy: Local` 让各节点只使用本节点的 Pod | `kubectl describe service NAME` |
    | 只有 Pod 访问自己时失败 | 没有做地址伪装 | `iptables -t nat -S POSTROUTING` |
    | `nf_conntrack: table full, dropping packet` | NAT 需要为每条流保存表项（003-198），而表项数已达到 `nf_conntrack_max` | `conntrack -C` |
    | `iptables-save` 的输出中没有 Service | 节点使用的是其他模式 | `ipvsadm -Ln`、`nft list ruleset` |
    | Pod 连不上 API 服务器的 Service：`dial tcp 10.96.0.1:443: i/o timeout` | 节点上没有对应的规则，或防火墙拦住了 API 服务器 | `kubectl get pods -n kube-system -o wide` |

    :::source

    课程笔记说 kube-proxy 是“Pod 网络代理”，并“定时从 etcd 获取”Service。其实它不承载流量，监听的是 API 服务器（000-13、000-14）。以下说法也需要更正：

    - Pod 把包直接交给网关，所以不会为 ClusterIP 发出 ARP 请求（003-94）。改写发生在 `PREROUTING` 钩子，而不是到达 `eth0` 之前的那一刻（003-95）。
    - Pod 是按连接选择的，扩缩容（“擴展事件”）不会改变已有的选择（003-97）。
    - `userspace` 模式已在 1.26 中移除（004-78）。笔记中的新模式 IPVS（003-84）没有成为“默認方法”，反而已弃用（003-91）。
    - 模式并不是“聲明 Service 時”选择的（003-88）。

    IPVS 来自 [LVS](./lvs.mdx)，支持 TCP、UDP 和 SCTP（003-86、003-87）。netfilter 如今还包括 nftables（003-193）；conntrack（连接跟踪）既是工具，也是内核的一部分（003-196）。

    :::
quiz:
  source: blfc9b
  linted: u92yi1
  text: |-
    ## 测验

    [[1]]
summary:
  source: 6z1fbm
  linted: vgrpks
  text: |-
    ## 面试题

    [[1]]

    本章的客户端都事先知道 ClusterIP，而真实的客户端只知道名字。把名字变成地址，就是[服务发现](./service-discovery.mdx)要做的事。
further-reading:
  source: yp5n6w
  linted: piztf6
  text: |-
    ## 延伸阅读

    - [虚拟 IP 和 Service 代理](https://kubernetes.io/docs/reference/networking/virtual-ips/)，以及 [kube-proxy 参考文档](https://kubernetes.io/docs/reference/command-line-tools-reference/kube-proxy/)
    - 关于 nftables 模式的 [KEP-3866](https://github.com/kubernetes/enhancements/tree/master/keps/sig-network/3866-nftables-proxy)，以及关于弃用 IPVS 模式的 [KEP-5495](https://github.com/kubernetes/enhancements/issues/5495)
