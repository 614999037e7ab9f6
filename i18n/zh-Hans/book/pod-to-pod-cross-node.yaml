meta.description:
  source: xe3vim
  linted: nfp0sm
  text: 数据包如何通过普通路由、VXLAN 覆盖网络或云自身的网络到达另一个节点上的 Pod，到不了时又该如何排查。
(top):
  source: x6qd8y
  linted: fr8mfq
  text: |-
    某个应用的 Pod 都在同一个节点上时，一切正常。扩容之后，部分 Pod 落到了第二个节点上，结果一半的请求都超时了。网桥只连接本节点的 Pod，节点之间的数据包必须靠别的机制来传送，而这里坏掉的正是这一环。

    Kubernetes 要求不同节点上的 Pod 能通过 IP 地址互相访问（003-49、000-84），至于怎么实现，则交给网络插件（003-50）。普通路由最简单，隧道的适用范围更广。来试试它们各自在什么情况下行不通。

    [[1]]
(top)/explorable1.title:
  source: wtgb4k
  linted: o7zem7
  text: 把 ping 送到另一个节点
(top)/explorable1.caption:
  source: w978yc
  linted: ne76u4
  text: 路由器知道节点的地址，但对 Pod 一无所知。每条链路能传输的数据包最大为 1500 字节。
(top)/explorable1.alt:
  source: o6leh9
  linted: rhyhm8
  text: ping 从 worker-1 上的 Pod 发往 worker-2 上的 Pod，可能直接到达或经隧道到达，也可能在路由器或隧道入口处被丢弃。
(top)/explorable1.controls.between.label:
  source: z5cymw
  linted: d05xtn
  text: 节点之间
(top)/explorable1.controls.between.options.0.label:
  source: vuffnw
  linted: emluw3
  text: 同一链路
(top)/explorable1.controls.between.options.1.label:
  source: 38riyi
  linted: 9juty8
  text: 有路由器
(top)/explorable1.controls.method.label:
  source: j0rndz
  linted: cm1caw
  text: 方式
(top)/explorable1.controls.method.options.0.label:
  source: 4ewhd7
  linted: fw9q08
  text: 路由
(top)/explorable1.controls.method.options.1.label:
  source: p039ie
  linted: lobgsl
  text: VXLAN 隧道
(top)/explorable1.controls.size.label:
  source: jzl9p4
  linted: 7820sf
  text: 数据包大小
(top)/explorable1.controls.size.options.0.label:
  source: gw1wus
  linted: 4xssom
  text: 84 字节
(top)/explorable1.controls.size.options.1.label:
  source: wgsb9o
  linted: b9a9y6
  text: 1500 字节
(top)/explorable1.results.0.text:
  source: 25txb8
  linted: 6donf2
  text: '**丢在了路由器上**，它没有通往 Pod 地址的路由。'
(top)/explorable1.results.1.text:
  source: qid2g5
  linted: ok516u
  text: '**太大了，进不了隧道**。1500 字节里有 50 字节要留给隧道的头部。'
(top)/explorable1.results.2.text:
  source: wq22ms
  linted: ctnvdn
  text: '**数据包原样传输**。在同一条链路上，两个节点互为下一跳。'
(top)/explorable1.results.3.text:
  source: eb3hnp
  linted: s00sp1
  text: '**它装在节点之间的数据包里到达**，所以中间的网络不需要 Pod 路由。'
method-1-routes:
  source: 9eole4
  linted: klzws7
  text: |-
    ## 方式一：路由

    每个节点都有一个供 Pod 使用的地址块，即它的 [Pod CIDR](./ip-classes.mdx)（003-51）。因此，只要节点在同一条链路上，每个节点为其他节点各配一条路由就够了。在 `worker-1` 上启动 Pod `left`，在 `worker-2` 上启动 `right`：

    [[1]]

    Pod 知道两件事：本节点的地址块就在自己的链路上；其余流量一律交给网关 `10.244.0.1`，也就是网桥的地址。节点知道得更多：

    [[2]]

    带 `dev cni0` 的那一行把数据包送给本节点的 Pod（003-57）。带 `via 192.168.64.4` 的那一行把发往另一个地址块的数据包交给 `worker-2`，由它继续转发（003-52）。发一个 ping，逐步看看它的路径：

    [[3]]

    数据包经过了三条链路（003-53）：

    1. **从 Pod 到所在节点**。目的地址只能匹配默认路由，所以 `left` 把帧发给自己的网关 `cni0`。
    2. **从节点到节点**。`worker-1` 去掉以太网头部，按目的 IP 地址查路由，并把 TTL 减一，再把数据包装进新的帧，从自己的 `eth0` 发往 `worker-2` 的 `eth0`。
    3. **从节点到 Pod**。`worker-2` 以同样的方式路由这个数据包，从自己的 `cni0` 向 `right` 发出第三个帧（003-56）。

    MAC 地址只在一条链路上有意义，所以每台路由器都会换掉它们。IP 地址则全程不变，`right` 看到的是 `left` 的真实地址。回包沿原路返回，输出里的 `ttl=62` 说明它经过了两台路由器。

    :::note[常见误区：Pod 先尝试 ARP，失败了再找网关]

    主机在发送任何数据之前都会先查路由表，并且只对表中指定的下一跳使用 ARP（003-54）。如果真有过一次失败的尝试，邻居表里就会留下表项：

    [[4]]

    可见，`left` 只查询过自己的网关。

    :::

    :::source

    课程笔记说，ARP 会在网桥上失败（原文为“ARP 將在網橋上失敗”），然后网桥改走默认路由（003-54）。实际上，根本不会有针对远端 Pod 的 ARP 请求，负责路由的也是节点，而不是网桥。

    :::
method-1-routes/View1.caption:
  source: 1s69h0
  linted: msr7je
  text: 两个节点都充当路由器。MAC 地址每过一条链路都会变，IP 地址则不变。
method-1-routes/View1.alt:
  source: 6s4qkf
  linted: ew23vz
  text: ping 从 Pod left 出发，经过 worker-1 的 cni0 和 eth0，再经过 worker-2 的 eth0 和 cni0，到达 Pod right。
when-routing-fails:
  source: okkhuu
  linted: 0tride
  text: |-
    ### 路由不通的情况

    Linux 不会自己发现路由。这些路由要么由插件的 Agent 写到每个节点上，要么由节点通过 **BGP**（边界网关协议）之类的路由协议互相通告，要么由控制器添加到云的路由表里（003-55）。在此基础上，两个节点都满足下面两个条件，ping 才能成功。

    第一，每个节点都要有通往对方地址块的路由。回包是另一个数据包，所以缺了回程路由，即使请求已经到达，回包也会丢失。不走这条路由的流量则不受影响。

    第二，必须开启 **IP 转发**（IP forwarding）。默认情况下，Linux 会丢弃不是发给本机的数据包，而 Pod 算是另一台主机。对应的内核设置是 `net.ipv4.ip_forward`，值为 1 表示开启。用 `sysctl -w net.ipv4.ip_forward=1` 可以开启它，`sysctl` 后面只写名字则是读取：

    [[1]]

    在发送方看来，两种故障的现象一样，都是超时。删掉一条路由，再问问节点，这类数据包现在会发往哪里：

    [[2]]

    数据包走了默认路由，发往 `192.168.64.1`，而这台路由器对 Pod 一无所知。指定地址块和拥有它的节点，把路由加回来：

    [[3]]

    要确定是哪个方向不通，可以在两个节点上分别用 `ip route get` 查询对方节点上 Pod 的地址。结果中 `via` 的后面应当是对方节点。

    [[4]]
method-2-an-overlay-network:
  source: 5zm4zn
  linted: 05e0rb
  text: |-
    ## 方式二：覆盖网络

    节点之间一旦隔着路由器，普通路由就不管用了，除非这些路由器也学到各个 Pod CIDR，而你往往无权配置它们。**覆盖网络**（overlay network）把 Pod 的每个数据包都封装在节点之间的数据包里，这样路由器就看不到 Pod 了。

    **VXLAN**（虚拟扩展局域网）是这类**隧道**（tunnel）的一种格式，它把整个以太网帧装进一个 UDP 数据包。

    [[1]]

    Flannel 会在每个节点上建立这样的隧道。下面的脚本为 `worker-1` 完成同样的工作：

    [[2]]

    前三行创建隧道接口 `flannel.1`，它使用 UDP 8472 端口。`id 1` 是这个覆盖网络的标识，在所有节点上必须一致。接口的地址是 `10.244.0.0`，它属于本节点的地址块，但不会分给任何 Pod。之所以能用这个地址，是因为 `/32` 只包含一个地址，不用保留网络地址和广播地址。

    后三行告诉节点如何到达隧道的对端：

    - **路由**把发往对方节点地址块的流量交给对端的地址 `10.244.1.0`。网关通常必须位于节点的某个子网内，`onlink` 让内核破例接受这个网关。
    - **邻居表项**给出对端的 MAC 地址，这样就不需要 ARP 了。
    - **转发表项**指明发往这个 MAC 地址的帧该送到哪里。网桥的表里写的是端口，而 VXLAN 接口的表里写的是节点的 IP 地址，位于 `dst` 之后。

    Flannel 从 API 服务器里的 Node 对象获取这些值（004-22）。`worker-2` 上需要一份对称的配置：

    [[3]]

    在下面的实验里，节点之间隔着一台路由器，你要换一组值来搭建隧道。

    [[4]]
method-2-an-overlay-network/figure1.caption:
  source: 6uesdp
  linted: 7wcc3u
  text: VXLAN 在 Pod 的数据包外面加上 50 字节，里面的数据包原样传输。
method-2-an-overlay-network/figure1.alt:
  source: j5y41z
  linted: 81vk8o
  text: 外层数据包依次是：带节点地址的 20 字节 IP 头部、8 字节 UDP 头部、8 字节 VXLAN 头部和 14 字节内层以太网头部，之后是 Pod 的数据包，它有自己的 IP 头部和数据。
method-2-an-overlay-network/figure1.rows.0.label:
  source: bnjg6x
  linted: uhyuvv
  text: 在节点之间的链路上
method-2-an-overlay-network/figure1.rows.0.fields.0.label:
  source: b192uc
  linted: q8ag5p
  text: 新增
method-2-an-overlay-network/figure1.rows.0.fields.0.note:
  source: cj3sfs
  linted: p1wrta
  text: 50 字节
method-2-an-overlay-network/figure1.rows.0.fields.1.label:
  source: vi2ts6
  linted: 98ov62
  text: Pod 的数据包
method-2-an-overlay-network/figure1.rows.0.fields.1.note:
  source: rk62qf
  linted: ignpcb
  text: Pod 地址
method-2-an-overlay-network/figure1.rows.1.label:
  source: n6r8sv
  linted: brno9y
  text: 新增的头部（字节）
method-2-an-overlay-network/figure1.rows.1.fields.0.label:
  source: ktn6ez
  linted: e1jswo
  text: 外层 IP
method-2-an-overlay-network/figure1.rows.1.fields.3.label:
  source: msclrc
  linted: 614cuo
  text: 以太网
method-2-an-overlay-network/View1.caption:
  source: doiyth
  linted: e1grfy
  text: 同样的 ping 现在要经过 `flannel.1`。在节点之间，它是一个 UDP 数据包的载荷。
method-2-an-overlay-network/View1.alt:
  source: h4p7yl
  linted: bo4smg
  text: worker-1 把 left 发出的 ping 封装成发往 worker-2 的 UDP 数据包，worker-2 解封装后把它交给 right。
the-cost-a-smaller-mtu:
  source: m332xn
  linted: glz9yp
  text: |-
    ### 代价：MTU 变小

    每条链路能传输的数据包都有大小上限，称为 **MTU**（最大传输单元），以太网上通常是 1500 字节。外层数据包不能超过这个上限，所以隧道的 MTU 要扣掉新增头部的大小。例如，在 MTU 为 9000 的网络上，使用 VXLAN 后还剩 8950 字节。

    TCP 根据两端的接口来决定数据包的大小，并不知道中间还有隧道。对比一下这里的两个值：

    [[1]]

    可见，这些 Pod 发出的数据包会超出隧道的上限。路由器可以把这样的数据包拆成**分片**（fragment），除非发送方设置了**禁止分片**（Don't Fragment）标志位，而大多数连接都会设置。这时路由器会丢弃数据包，并返回 ICMP 错误“fragmentation needed”（需要分片），发送方随即改用较小的数据包。这就是**路径 MTU 发现**（path MTU discovery）。

    `ping -M do -s SIZE` 会设置这个标志位，并在 `SIZE` 之外再加 28 字节的头部。BusyBox 的 `ping` 不显示这个错误，所以要在 `left` 的网络命名空间里执行节点的 `ping`：

    [[2]]

    如果防火墙丢弃了这个错误报文，发送方就始终不知道数据包为什么消失。ping 能通，健康检查能过，连接也能建立，因为这些数据包都很小；可一遇到大的响应，就卡住了。这就是 **MTU 黑洞**（MTU black hole）。

    [[3]]

    防火墙要放行这个错误报文，但也不要依赖它：应当像覆盖网络插件那样，把 Pod 的 MTU 设成隧道的 MTU。`bridge` 插件从 [conflist](./cni.mdx#read-the-configuration) 的 `mtu` 字段读取这个值，该设置只对新建的 Pod 生效。不要想当然地填 1450，因为在 VPN 或云网络里，节点可用的 MTU 可能本来就不到 1500。

    [[4]]
the-cost-a-smaller-mtu/figure1.caption:
  source: kaat5m
  linted: e3823i
  text: 收不到 ICMP 错误，服务端就会反复发送一个永远到不了的数据包。
the-cost-a-smaller-mtu/figure1.alt:
  source: dyzkrr
  linted: l2jxat
  text: 一个小请求到达服务端。1500 字节的响应在服务端所在的节点上进不了隧道，节点发出的错误报文又被防火墙丢弃。于是服务端再次发送同样的数据包。
the-cost-a-smaller-mtu/figure1.lanes.0:
  source: 23xjcj
  linted: pxox5e
  text: 客户端
the-cost-a-smaller-mtu/figure1.lanes.1:
  source: tt6b76
  linted: 6xst67
  text: 节点
the-cost-a-smaller-mtu/figure1.lanes.2:
  source: yz4vu1
  linted: h81ldx
  text: 服务端
the-cost-a-smaller-mtu/figure1.messages.0.label:
  source: jciwp6
  linted: leda5r
  text: 小请求
the-cost-a-smaller-mtu/figure1.messages.1.label:
  source: wgsb9o
  linted: b9a9y6
  text: 1500 字节
the-cost-a-smaller-mtu/figure1.messages.2.label:
  source: 5nl9md
  linted: azdbmd
  text: 太大，进不了隧道
the-cost-a-smaller-mtu/figure1.messages.3.label:
  source: ldtm6b
  linted: ks5szv
  text: 防火墙丢弃错误报文
the-cost-a-smaller-mtu/figure1.messages.4.label:
  source: ocsjfc
  linted: b09kbg
  text: 再发 1500 字节
flannels-backends:
  source: chlnvf
  linted: jo89ut
  text: |-
    ### Flannel 的后端

    刚才手动添加的那些表项，在 Flannel 里由 Agent `flanneld` 写入。采用哪种方式，由[它的配置](./cni.mdx#install-a-network-add-on-flannel)中的 `Backend` 决定：

    | `Backend` | 通往其他节点上 Pod 的路径 | Pod 的 MTU | 能否跨路由器 |
    | --- | --- | --- | --- |
    | `{ "Type": "host-gw" }` | 经由该节点的路由 | 1500 | 不能 |
    | `{ "Type": "vxlan" }` | 隧道 | 1450 | 能 |
    | `{ "Type": "vxlan", "DirectRouting": true }` | 同一链路上走路由，否则走隧道 | 1450 | 能 |

    `host-gw`（主机网关）就是本章的第一种方式，没有额外开销。但路由的下一跳必须在同一条链路上。试试不在同一链路上的下一跳：

    [[1]]

    遇到其他子网里的节点，`flanneld` 也会这样被内核拒绝。它在日志里记下 `Error adding route`，然后继续运行，所以每个节点和 Pod 看上去都很正常。

    这个 Agent 只在启动时读取配置，所以修改之后要重启 DaemonSet。在真实集群里，更换后端会中断流量，而且 Pod 在被替换之前会一直沿用旧的 MTU。

    [[2]]

    :::source

    overlay network 即覆盖网络。课程笔记说 Flannel 使用 etcd 的 v2 API（004-22）。如今它在 Kubernetes 下改为读取 Node 对象；如果配置为使用 etcd，用的也是 v3。

    :::
method-3-the-clouds-own-network:
  source: gvovcn
  linted: 41reb6
  text: |-
    ## 方式三：云自身的网络

    凡是云网络分配出去的地址，它都能把数据包送到。如果 Pod 使用这样的地址，就既不需要隧道，也不需要节点之间的路由。Amazon VPC CNI 插件就是这样工作的（003-58）。

    **VPC**（虚拟私有云）是你在 AWS 里的私有网络。机器通过**弹性网络接口**（elastic network interface，ENI）接入 VPC，起初只有一个，有相应权限就可以申请添加更多（003-60、003-62）。每个 ENI 有一个主地址和若干辅助地址，主地址属于节点，辅助地址由插件分给 Pod（003-63）。这样，只要 VPC 的路由和防火墙规则（称为安全组）允许，VPC 里的任何机器都能访问这些 Pod，不论它们在哪个节点上（003-61、003-64、003-68）。

    [[1]]

    这种方式不用网桥。和[路由方案](./pod-to-pod-same-node.mdx#routing-instead-of-bridging)一样，每个 Pod 有一个 veth pair，节点上有通往每个 Pod 的路由（003-67）。节点也没有 Pod CIDR，因为它的地址零散地分布在一个与其他节点共用的子网里（003-65）。有一个 DaemonSet 会提前预留这些地址，放进**预热地址池**（warm pool），供 CNI 插件取用（003-66）。

    代价是 Pod 会消耗子网的地址，而且 Pod 的数量受机型限制。例如有四个 ENI，每个有六个地址，能留给 Pod 的就是 4 × (6 − 1) = 20 个；如果开启前缀委派（prefix delegation），其中每个地址都会换成含 16 个地址的地址块。

    :::source

    ENI 即弹性网络接口。按课程笔记的描述，每个 Pod 都新建一个 ENI（原文为“每個 Pod 創建一個新的 ENI”；003-63），每个节点有一个 CIDR 地址块（003-65），kubelet 会调用一个 DaemonSet（003-66），此外还有网桥（003-67）。实际上，ENI 由多个 Pod 共用；地址是零散的；运行时调用 CNI 插件，再由插件向守护进程请求；节点用的是路由。

    :::
method-3-the-clouds-own-network/figure1.caption:
  source: b5vjg3
  linted: 4xpi09
  text: Pod 的地址挂在 ENI 上，节点在 ENI 和 Pod 之间路由。
method-3-the-clouds-own-network/figure1.alt:
  source: m6i8hh
  linted: 47a8c3
  text: 两个 Pod 通过 veth pair 连到所在节点的路由表。路由表通往两个 ENI，每个 ENI 带有一个 Pod 的地址，两个 ENI 都接入 VPC 子网。
method-3-the-clouds-own-network/figure1.boxes.routes.label:
  source: x9pxx5
  linted: d5id7w
  text: 路由表
method-3-the-clouds-own-network/figure1.boxes.eni1.note:
  source: blciwi
  linted: dn6ybh
  text: 带 .57
method-3-the-clouds-own-network/figure1.boxes.eni2.note:
  source: vr0dne
  linted: lmnz6f
  text: 带 .12
method-3-the-clouds-own-network/figure1.boxes.vpc.label:
  source: qf8oi6
  linted: rkh19q
  text: VPC 子网
method-3-the-clouds-own-network/figure1.groups.node.label:
  source: tt6b76
  linted: 6xst67
  text: 节点
method-3-the-clouds-own-network/figure1.arrows.0.step:
  source: v7918w
  linted: 2rwlgh
  text: VPC 把发往 10.0.3.12 的数据包送到拥有这个地址的 ENI。
method-3-the-clouds-own-network/figure1.arrows.1.step:
  source: ouogdx
  linted: 3u97a5
  text: 节点按目的地址查路由。
method-3-the-clouds-own-network/figure1.arrows.2.step:
  source: tt4ccu
  linted: 61prp2
  text: 这个 Pod 的路由指向它的 veth pair。
more-practice:
  source: 9fdn2f
  linted: j22son
  text: |-
    ## 更多练习

    [[1]]
tune-the-warm-pool:
  source: pa0ouw
  linted: a8ublf
  text: |-
    ### AWS：预热地址池

    预热地址池太大会浪费地址；太小的话，突然新建一批 Pod 时就得等待。DaemonSet `aws-node` 从环境变量读取目标值。下表中后两个变量只要设置了任意一个，就会覆盖第一个：

    | 变量 | 节点保留的地址 |
    | --- | --- |
    | `WARM_ENI_TARGET` | 相当于这么多个 ENI 的空闲地址，默认值为 1 |
    | `WARM_IP_TARGET` | 这么多个空闲地址 |
    | `MINIMUM_IP_TARGET` | 至少这么多个地址，已用的和空闲的合并计算 |

    [[1]]
leave-through-the-right-eni:
  source: n9z4wh
  linted: y41sy4
  text: |-
    ### AWS：选对 ENI

    如果数据包的源地址不属于发出它的 ENI，VPC 就会把它丢弃。而路由只看目的地址，所以插件使用了**策略路由**（policy routing）：每个额外添加的 ENI 都有自己的路由表，再由规则根据数据包的源地址选择路由表。`ip rule` 会按优先级列出这些规则。离开 VPC 的流量会被打上防火墙标记，由一条靠前的规则交给主路由表，从 `eth0` 发出。下面这条规则让某个 Pod 的其余数据包走 2 号表，这张表属于 `eth1`：

    [[1]]
troubleshooting:
  source: h8jps5
  linted: 1c23ka
  text: |-
    ## 故障排查

    | 现象 | 可能的原因 | 命令 |
    | --- | --- | --- |
    | 某两个节点上的 Pod 互相连不上 | 其中一个节点缺少路由 | 在两个节点上执行 `ip route` |
    | 某个节点上的 Pod 访问不了其他任何节点 | IP 转发没有开启 | `sysctl net.ipv4.ip_forward` |
    | 使用覆盖网络时，只有同节点的流量能通 | 防火墙拦截了隧道的 UDP 端口 | 在两端执行 `tcpdump -ni eth0` |
    | 使用 `host-gw` 时，某个子网的节点与其他节点不通 | 节点之间隔着路由器 | 用 `kubectl logs` 查看 flanneld |
    | 在 AWS 上报 `failed to assign an IP address` | ENI 或子网没有空闲地址了 | `curl localhost:61678/metrics` |
    | 小请求正常，大请求卡住 | Pod 的 MTU 超过了隧道的上限 | `ping -M do -s SIZE` |
summary:
  source: 1p2yfg
  linted: vwffii
  text: |-
    ## 小结

    - 一条通往节点 Pod CIDR 的路由，就能覆盖该节点的所有 Pod。
    - 每个节点都是一台路由器：它会构造新的帧并减小 TTL，但不改变 IP 地址。
    - 要让路由生效，需要开启 IP 转发，并且两个方向都有路由。
    - 覆盖网络把 Pod 的数据包封装在节点之间的数据包里。VXLAN 会占去 MTU 中的 50 字节，Pod 如果不知道这一点，大的响应就会卡住。
    - Flannel 的 `host-gw` 后端写入普通路由，要求节点在同一条链路上；`vxlan` 后端则还能跨越路由器。
    - 云厂商的插件可以把云网络本来就能路由的地址分给 Pod。
quiz:
  source: blfc9b
  linted: u92yi1
  text: |-
    ## 测验

    [[1]]
further-reading:
  source: kuepka
  linted: m5pm8v
  text: |-
    ## 延伸阅读

    - Kevin Sookocheff 的 [A Guide to the Kubernetes Networking Model](https://sookocheff.com/post/kubernetes/understanding-kubernetes-networking-model/)
    - Kubernetes 文档中的[集群网络](https://kubernetes.io/docs/concepts/cluster-administration/networking/)
    - 介绍 VXLAN 的 [RFC 7348](https://www.rfc-editor.org/rfc/rfc7348)，以及 [Amazon VPC CNI 插件的设计文档](https://github.com/aws/amazon-vpc-cni-k8s/blob/master/docs/cni-proposal.md)
