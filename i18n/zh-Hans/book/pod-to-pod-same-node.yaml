meta.description:
  source: w4kv2y
  linted: rjt01p
  text: Kubernetes 网络模型的规则，以及网络命名空间、veth pair、Linux 网桥和 ARP 如何连通同一节点的 Pod。
(top):
  source: lav6q6
  linted: flbob8
  text: |-
    Kubernetes 保证所有 Pod 都能互相访问。可是同一节点上有两个已就绪的 Pod，一个 ping 另一个却收不到回包。它究竟保证了什么？数据包没离开这台机器，又会丢在哪里？

    我们先看保证的内容，在一个节点上搭出符合要求的网络，找到丢失的 ping，再从第二个节点检验这项保证。

    在一个节点上，数据包能否送达取决于两张表，一张在各个 Pod 里，一张在连接它们的[网桥](./cni.mdx)里。先看看表为空时 ping 会怎样。

    [[1]]
(top)/explorable1.title:
  source: d87lat
  linted: j7xot6
  text: 谁会收到 ping？
(top)/explorable1.caption:
  source: y6f4a4
  linted: t2qsbb
  text: '`red` 向 `green` 发起 ping。怎样设置，`blue` 才什么都收不到？'
(top)/explorable1.alt:
  source: hthdrq
  linted: tgegvy
  text: 一次 ping 期间 green 和 blue 收到的帧。不相干的 blue 可能收到 ARP 请求，可能收到 ping 本身，也可能什么都收不到。
(top)/explorable1.controls.cached.label:
  source: ly3uur
  linted: 2m2yqe
  text: red 知道 green 的 MAC 地址
(top)/explorable1.controls.learned.label:
  source: 776mb9
  linted: 52n242
  text: 网桥知道 green 的端口
(top)/explorable1.pictures.0.map.1.label:
  source: 6gzio3
  linted: aj0sz5
  text: 网桥
(top)/explorable1.pictures.0.tables.0.label:
  source: s8achk
  linted: ec7pmv
  text: green 的 MAC
(top)/explorable1.pictures.0.tables.0.note:
  source: lp26dc
  linted: c1mky4
  text: 未知
(top)/explorable1.pictures.0.tables.1.label:
  source: yymo4c
  linted: i9r2ix
  text: green 的端口
(top)/explorable1.pictures.0.tables.1.note:
  source: lp26dc
  linted: c1mky4
  text: 未知
(top)/explorable1.results.0.text:
  source: 1quasm
  linted: 0ovoq9
  text: '**大家都收到了询问**。`red` 必须先广播 ARP 请求，网桥再从应答中得知 `green` 在哪里。'
(top)/explorable1.results.1.text:
  source: qj1fai
  linted: zp7z0f
  text: '**`blue` 也收到了一份 ping**。网桥不知道目的地在哪里，只好把帧泛洪到其他所有端口。'
(top)/explorable1.results.2.text:
  source: 9w3nfa
  linted: f73zxy
  text: '**只有 `green` 收到**。两张表都已填好，只要 ping 过一次就是这个状态。'
the-three-rules:
  source: 949bum
  linted: oem0i0
  text: |-
    ## 网络模型

    下一个集群的网络插件可能根本不用网桥，所以应用需要一些不随插件而变的保证（003-01）。这就是 **Kubernetes 网络模型**，它有三条规则（003-18）：

    1. **每个 Pod 都有自己的 IP 地址**，在集群内唯一（000-51、000-83）。
    2. **每个 Pod 都能访问其他所有 Pod**，无论对方在哪个节点上，都是直接访问，不经过地址转换，除非你有意把它们隔开（000-91、003-19）。
    3. **节点上的 Agent（如 kubelet）能访问该节点上的所有 Pod**（000-92）。

    这些规则由网络插件实现，装上插件之前，节点一直是 `NotReady`（001-18）。它的工作从规则 1 开始：Pod 要有自己的地址，先得有自己的网络命名空间。
a-network-namespace-is-a-private-network-stack:
  source: udsc9p
  linted: iqjdta
  text: |-
    ## Pod 内部：同一个网络命名空间

    进程不直接与网络硬件打交道（003-23），而是把数据交给内核的**网络协议栈**（network stack），其中包括接口、地址、路由、防火墙规则和端口。每个**网络命名空间**（network namespace）都是一套独立的协议栈，进程只能看到自己所在的那一套（003-02、003-24）。节点启动时自带的称为**根网络命名空间**。

    再创建一个，名为 `ns1`（003-26）。`ip netns exec` 可以在其中运行命令，这里用 `ip link` 列出接口：

    [[1]]

    新协议栈只有回环接口 `lo`，而且连它也处于 `DOWN` 状态（003-25）。节点的 `eth0` 无法共用，因为一个接口同一时刻只能属于一个命名空间（003-178）。

    进程会继承父进程的命名空间（003-29、003-179），除非主动要求切换。`ip netns exec` 就是这么做的，运行时启动 [Pod 的各个容器](./containers.mdx)时也一样（003-30、003-33）。所以这些容器之间的数据包只经过 `lo`。要访问别的 Pod，命名空间还缺一根网线。

    :::source

    网络命名空间的英文是 network namespace。课程笔记中的命令丢了空格，印成了 `ipnetnsaddns1`（003-26）。笔记用 `ip netns` 列出命名空间，但这会漏掉未命名的（003-28）：它列出的是 `/run/netns` 中的文件，`ip netns add` 把命名空间挂载到那里，使其没有进程也能保留（003-27）。笔记说 Linux 把每个进程分配到“根網絡命名空間”，其实进程继承的是父进程的命名空间（003-29）。

    笔记还把 Pod 描述为一组 Docker 容器（003-30），通过 `docker --net=container:` 加入一个“Pod 容器”（003-32）。从 Kubernetes 1.24 起，kubelet 不再内置 Docker 支持，而是请 CRI 运行时创建沙箱。结果是一样的：各容器共用一个地址、一套端口和 `localhost`（000-42、000-45、001-75、001-76、003-31），也能挂载相同的卷（003-34）。

    **主机**（host）就是节点（003-17）。笔记说它的流量都经过 `eth0`，其实不然（003-177）：这个**网络设备**代表物理网卡（003-180），此外还有许多虚拟设备。

    :::
veth-pairs-and-bridges:
  source: mxf9iv
  linted: 9t8yp9
  text: |-
    ## veth pair 与网桥

    要连接几台物理机，就用网线把它们都接到**交换机**（switch）上，由交换机在同一链路的机器之间传递流量。网线和交换机，在 Linux 里都有对应的软件实现。

    这根“网线”就是你已经见过的 [veth pair](./cni.mdx)（003-36、003-181）。两端可以位于不同的网络命名空间，所以能用它从 Pod 里通到外面：一端是 Pod 的 `eth0`，另一端留在节点的根命名空间里（003-37）。任意两个命名空间都可以这样相连（003-182），但要让十个 Pod 两两直连，就得用 45 对。

    因此，节点一侧的接口都接到**网桥**（bridge）上。网桥是软件交换机，能把它们连成一条链路（003-40、003-183）。接到网桥上的接口称为网桥的**端口**（port），它和服务进程监听的端口号毫无关系。这样，每个 Pod 只需要一个 veth pair，而且只看得到自己的 `eth0`（003-48）。

    [[1]]
veth-pairs-and-bridges/figure1.caption:
  source: dno1a6
  linted: bxmmti
  text: 两个 Pod 之间的数据包要经过两个 veth pair 和一个网桥。
veth-pairs-and-bridges/figure1.alt:
  source: 53vtms
  linted: qc4jys
  text: Pod A 的 eth0 与节点上的一个 veth 接口配对，Pod B 也是如此。这两个 veth 接口都是网桥 cni0 的端口。
veth-pairs-and-bridges/figure1.boxes.a.note:
  source: hqnzsk
  linted: fcw391
  text: Pod A 内
veth-pairs-and-bridges/figure1.boxes.b.note:
  source: xkbwqz
  linted: e030je
  text: Pod B 内
veth-pairs-and-bridges/figure1.boxes.va.note:
  source: fsf557
  linted: 7zcyxy
  text: 端口
veth-pairs-and-bridges/figure1.boxes.vb.note:
  source: fsf557
  linted: 7zcyxy
  text: 端口
veth-pairs-and-bridges/figure1.boxes.bridge.note:
  source: 6gzio3
  linted: aj0sz5
  text: 网桥
veth-pairs-and-bridges/figure1.groups.root.label:
  source: tt6b76
  linted: 6xst67
  text: 节点
veth-pairs-and-bridges/figure1.arrows.0.step:
  source: igentd
  linted: jfq32o
  text: 数据包进入 Pod A 的 eth0，从 veth pair 的节点一端出来。
veth-pairs-and-bridges/figure1.arrows.1.step:
  source: 0usglt
  linted: xy0km6
  text: 这一端是网桥的端口，所以网桥收到了数据包。
veth-pairs-and-bridges/figure1.arrows.2.step:
  source: g1l8e0
  linted: d2exki
  text: 网桥选出通往 Pod B 的端口。
veth-pairs-and-bridges/figure1.arrows.3.step:
  source: 8xky7o
  linted: ni8ba5
  text: 第二个 veth pair 把数据包送入 Pod B。
build-it-by-hand:
  source: cyzg5a
  linted: 9wxfer
  text: |-
    ### 手动搭建

    下面的脚本创建网桥 `demo0`，并接入两个命名空间。新接口的初始状态是 `DOWN`，所以网桥和每对接口的两端都要启用。`ip -n red` 是 `ip netns exec red ip` 的简写。

    [[1]]

    对每个命名空间来说，真正起作用的是三条命令：

    - `ip link add … type veth peer name eth0 netns red` 创建 veth pair，并把第二个接口放进 `red`。
    - `master demo0` 让节点一端成为网桥的端口。端口不需要 IP 地址。
    - `addr add 10.5.0.2/24` 配置地址。其中的 `/24` 还会生成一条路由，表示整个 `10.5.0.0/24` 都在这条链路上。少了它，命名空间就没有通往邻居的路由。

    在节点上运行脚本，再 ping 一次：

    [[2]]

    注意，这个网桥没有 IP 地址，连通各个端口也用不着地址。集群里的网桥之所以有地址，只是为了让 Pod 把它当作访问其他网络的网关。

    veth pair 只有两端都启用时才能传输流量。关闭节点一端，再从里面看看（`-br` 表示简要输出）：

    [[3]]

    `NO-CARRIER` 表示这一端已启用，另一端却没有，所以两个方向都不通。清理现场：

    [[4]]
build-it-by-hand/View1.caption:
  source: wxtxh8
  linted: alkh3n
  text: ping 穿过网桥 `demo0`，不经过节点的 `eth0`。
build-it-by-hand/View1.alt:
  source: p17a1u
  linted: 8d5n5g
  text: worker-1 上的命名空间 red 和 green 通过 veth pair 接到网桥 demo0。一个 ping 从 red 发往 green。
frames-mac-addresses-and-arp:
  source: tegb3p
  linted: wug53d
  text: |-
    ## 帧、MAC 地址与 ARP

    Pod 之间用 IP 地址互访（003-35），网桥却不按 IP 地址选择端口。它工作在 IP 之下的二层，在这一层，以太网把每个 IP 数据包装进**帧**（frame），帧有自己的源地址和目的地址。这就是 **MAC 地址**，一个 48 位的数，如 `9e:5d:4d:13:f6:70`，用来标识链路上的接口。

    Pod 要发送数据包时，只知道对方的 IP 地址，MAC 地址得靠 **ARP**（地址解析协议）来查。Pod 发出 **ARP 请求**（ARP request），询问“这个 IP 地址是谁的？”请求发往广播 MAC 地址 `ff:ff:ff:ff:ff:ff`，链路上的每个接口都会收到。拥有该地址的一方直接向询问方发送 **ARP 应答**（ARP reply），其余各方则忽略这个请求。

    下面用 `worker-1` 上的 `client` 和 `web` 两个 Pod 来观察这个过程：

    [[1]]

    现在节点上有了网桥 `cni0`，每个 Pod 还各对应一个 `veth…` 接口（003-46）。第三列是 MAC 地址。

    `tcpdump` 打印接口上的流量。`-i cni0` 指定网桥，`-e` 显示 MAC 地址，`-n` 让地址保持数字形式。下面的命令先在后台启动它，再用 `nsenter` 模拟从客户端发起 `ping`。其中，`-t` 指定目标进程，这里是客户端的 `sleep`，其 PID 由 `pidof` 查出；`-n` 表示进入该进程的网络命名空间：

    [[2]]

    前四行是抓到的包，其余是 `ping` 和 `tcpdump` 的报告。抓包结果的每一行先显示 `source MAC > destination MAC`，后面是帧的内容。一次 ping 用了四个帧：先是 ARP 请求和 ARP 应答，然后是 ping 的**回显请求**（echo request）和**回显应答**（echo reply）。后两者属于 **ICMP**（用于网络测试和差错报告的协议）。四个帧的目的地址都不是网桥。

    [[3]]

    client 会把结果存入自己的**邻居表**（neighbor table），也叫 ARP 缓存，所以紧接着再 ping 一次就不需要 ARP 了：

    [[4]]
frames-mac-addresses-and-arp/View1.caption:
  source: 67l86m
  linted: zrjizg
  text: 先有 ARP，client 才能把帧发给 `web`。
frames-mac-addresses-and-arp/View1.alt:
  source: 9pwksg
  linted: eegkgl
  text: client 通过 cni0 广播 ARP 请求，web 作出应答，随后是回显请求和回显应答。
how-a-bridge-learns:
  source: stp0gf
  linted: p1xsew
  text: |-
    ## 网桥如何学习

    网桥维护着一张**转发表**（forwarding table），也叫转发数据库（FDB），记录 MAC 地址与端口的对应关系。起初表里没有任何学到的表项。每收到一个帧，网桥都会做两件事。

    第一件是**学习**：帧从哪个端口进来，就把它的**源**地址记在哪个端口下（003-184）。从目的地址则学不到任何东西，因为从帧上看不出目的地在哪里。某个地址 300 秒没有发来流量，对应的表项就会过期。

    第二件是查找**目的**地址，然后执行三种动作之一（003-42）：

    | 目的 MAC 地址 | 动作 | 帧从哪里发出 |
    | --- | --- | --- |
    | 已知，位于另一个端口 | **转发**（forward） | 只从那个端口发出 |
    | 未知，或者是广播地址 | **泛洪**（flood） | 从其他所有端口发出（003-44） |
    | 已知，就位于收到该帧的端口 | **过滤**（filter） | 不发出 |

    :::note[常见误区：网桥负责解析 IP 地址]

    常有人说，网桥用 ARP 来找到正确的 Pod。那就到它的表里找找，看有没有 IP 地址。（`grep` 滤掉了网桥自身接口的永久表项。）

    [[1]]

    表里只有 MAC 地址和端口。IP 地址是 Pod 自己解析的，网桥只是传递它们的 ARP 帧（003-43、003-47）。假如某个 Pod 换了 MAC 地址而 IP 地址不变，网桥会再添加一条表项，旧表项则一直保留到过期（003-45）。

    :::

    :::source

    相关术语有虚拟以太网对（veth pair）、网桥（bridge）、地址解析协议（ARP）和泛洪（flooding）。课程笔记说网桥根据目的地址建表（003-41），说“網橋實現 ARP 協議”（003-43、003-47），还说按 IP 地址查表（003-45）。其实网桥从源地址学习，ARP 由 Pod 执行，查表用的是 MAC 地址。也不是每一帧都会泛洪（003-44）。笔记还把网桥当作唯一的方案（003-39），并且没提每个节点的 Pod 数量上限（003-38），而 kubelet 的 `maxPods` 默认为 110。

    :::
find-a-fault-on-a-bridge:
  source: ul3hss
  linted: kq9p51
  text: |-
    ## 排查网桥上的故障

    同一节点上的两个 Pod 互相不通时，先看 `ping` 报告了什么。`Destination Host Unreachable` 表示 ARP 没有得到应答，说明链路断了。没有报错、只是超时，则说明请求已经发出，所以还要追查回包。然后按顺序检查三件事。

    **接口都启用了吗**？`ip -br link` 会显示网桥以及每个 veth pair 节点一端的状态。用 `ip link set NAME up` 可以启用接口。

    **两边接的是同一个网桥吗**？`bridge link` 会列出每个端口及其 `master`。如果某个 veth pair 不在列表里，或者 master 不一样，它就在另一条链路上。这两种情况都能用 `ip link set NAME master BRIDGE` 修复，因为这条命令也能把端口从别的网桥移过来。

    **双方记录的 MAC 地址都对吗**？ARP 学到的表项过一段时间会重新验证，而手动添加的 `PERMANENT` 表项会一直沿用。下面给 `web` 添加一条关于 client 的错误表项，再用 `ip neigh` 查看它的邻居表（有名字的命名空间可以用 `ip -n NAME neigh`）：

    [[1]]

    这就是本章开头丢失的那个 ping。超时出现在 client 这边，故障却在另一个 Pod 里。删掉这条表项，ARP 就会重新找到正确的地址：

    [[2]]
find-a-fault-on-a-bridge/View1.caption:
  source: frjrkp
  linted: 4e47iu
  text: 请求顺利到达，但回包的目的 MAC 地址不属于任何接口，所以 client 把它丢弃了。
find-a-fault-on-a-bridge/View1.alt:
  source: k12sj6
  linted: qsmp2p
  text: client 发出的 ping 到达 web。回包由 cni0 泛洪，在 client 的接口上被丢弃。
routing-instead-of-bridging:
  source: 730i4u
  linted: aot3kh
  text: |-
    ## 用路由代替网桥

    Flannel 使用网桥。Calico 和 AWS 的插件也给每个 Pod 一个 veth pair，但不接到任何设备上，而是由节点充当路由器（003-39），前提是 Linux 的内核参数 `net.ipv4.ip_forward` 为 1。节点为每个 Pod 保存一条路由，Pod 则把所有帧都发给网关，发往邻居的也不例外。在 Calico 中，网关是占位地址 `169.254.1.1`，节点用自己的 MAC 地址代答 ARP 请求。

    在 Pod 内部就能分辨这两种方案。IP 头部有个 **TTL**（生存时间）字段，Linux 设的初始值是 64。每经过一台路由器，TTL 就减一，减到零时数据包会被丢弃，这样即使出现路由环路，数据包也不会无休止地转下去。网桥不改动 TTL，所以前面的 ping 显示的都是 `ttl=64`。
rule-2-no-translation-between-pods:
  source: yx8fug
  linted: hj6vpn
  text: |-
    ## 检验模型：服务端看到的是哪个地址？

    无论哪种方案，收到回包都只证明了规则 2 的一半。数据包还必须不经地址转换就送达，而这一点通常是在节点之间出问题。**NAT**（网络地址转换）是指在途中改写数据包里的地址，并在回包中改回来（003-170）。源地址转换（SNAT）改的是数据包看起来从哪里来，目的地址转换（DNAT）改的是它往哪里去（003-175、003-176）。

    为了看到这一点，从 `worker-2` 上的新 Pod `far` 访问 `web` 两次。两次之间，用一条 `iptables` 规则让该节点把发往 `worker-1` 上 Pod 的数据包都换成自己的源地址，这种 SNAT 叫作**地址伪装**（masquerading）。规则的语法留到[后面的章节](./egress.mdx)再讲。nginx 每行日志的开头是客户端的地址：

    [[1]]

    第一次请求来自 `far` 的地址，第二次却来自 `192.168.64.4`，也就是 `worker-2`。如果数据库靠地址识别成员，这时就会把它们当成陌生人拒绝。

    事先毫无征兆。两次请求都得到了 `200`，探针也照样能通过，因为每个 kubelet 只访问本节点的 Pod。所以测试网络时，要从一个节点上的 Pod 访问另一个节点上的 Pod，然后**看服务端的日志**。删掉这条规则，再用这个方法检验图中的三个网络：

    [[2]]
rule-2-no-translation-between-pods/explorable1.title:
  source: szkfmp
  linted: zy92da
  text: 哪个网络是正确的？
rule-2-no-translation-between-pods/explorable1.caption:
  source: j887bc
  linted: 28m203
  text: 找出能让 `web` 看到 `far` 地址的网络。
rule-2-no-translation-between-pods/explorable1.alt:
  source: njzs1q
  linted: 5xh632
  text: 请求从另一个节点上的 Pod 或者从本节点发往 Pod web。它可能原样到达，可能到达时换了源地址，也可能丢失。
rule-2-no-translation-between-pods/explorable1.controls.network.label:
  source: 3iorsl
  linted: 9rix78
  text: 网络
rule-2-no-translation-between-pods/explorable1.controls.from.label:
  source: nu0gqt
  linted: 9dr81b
  text: 从哪里访问 web
rule-2-no-translation-between-pods/explorable1.controls.from.options.0.label:
  source: 225pmn
  linted: 69jcln
  text: Pod far
rule-2-no-translation-between-pods/explorable1.controls.from.options.1.label:
  source: zz5nz0
  linted: ic4xcb
  text: 所在节点
rule-2-no-translation-between-pods/explorable1.pictures.0.map.2.label:
  source: uvn5tg
  linted: r0ygyf
  text: 路由器
rule-2-no-translation-between-pods/explorable1.pictures.0.tables.0.label:
  source: labfx5
  linted: mj9dzn
  text: 到 web 的路由
rule-2-no-translation-between-pods/explorable1.pictures.0.tables.0.note:
  source: nk2pwm
  linted: 02qzd7
  text: 缺失
rule-2-no-translation-between-pods/explorable1.pictures.0.tables.1.label:
  source: 4f5zhh
  linted: 7n3hn1
  text: 应为 far，实为
rule-2-no-translation-between-pods/explorable1.results.0.text:
  source: 2jud5o
  linted: k90jth
  text: '**请求丢失了**。`worker-2` 没有通往 `worker-1` 上各 Pod 的路由，违反了规则 2。'
rule-2-no-translation-between-pods/explorable1.results.1.text:
  source: f89nw3
  linted: sl80w7
  text: '**节点能访问自己的 Pod**，符合规则 3。三个网络都能通过这项测试，所以靠探针区分不了它们。'
rule-2-no-translation-between-pods/explorable1.results.2.text:
  source: amqn8u
  linted: frms7o
  text: '**服务端看到的是客户端自己的地址** <<seen>>。这个网络符合模型。'
rule-2-no-translation-between-pods/explorable1.results.3.text:
  source: b3f1jo
  linted: vkjxld
  text: '**有响应，但服务端看到的是 <<seen>>**，也就是客户端所在的节点。规则 2 禁止这种转换。'
what-to-rely-on:
  source: 87sn1t
  linted: rbtcg6
  text: |-
    ## 应用可以依赖什么

    网络通过了这项检验，那个数据库该怎么配置？本书归纳了六条经验，加上[模型的三条规则](#the-three-rules)，一共九条：

    - 每个成员都可以监听惯用的端口，即使两个成员在同一节点上（000-90）。
    - 成员可以通告自己 `eth0` 的地址，因为对端看到的正是它（000-88、003-21）。
    - 成员不必知道对端在哪个节点，因为网络是**扁平**的：地址在整个集群内都有效（000-84）。
    - 同一 Pod 里的备份容器可以通过 `localhost` 访问它（000-85、000-86、000-89）。
    - 客户端应该访问 Service，因为重建的 Pod 会得到新地址。
    - 集群外的客户端通常要用节点或负载均衡器的地址。

    :::source

    课程笔记提到“九个网络模型原则”，其中几条随图片丢失了（000-82）。上面的清单调整了顺序，依据的是还原后的版本：四条基本原则（独立的 IP、扁平的网络空间、Pod 是最小单位、Pod 相当于一台机器），三条要求（Pod 之间不用 NAT、节点与 Pod 之间不用 NAT、内外看到的地址相同），以及关于 Service 和地址分层的两条。原文把“不用 NAT”误印为“不同 NAT”（000-92）。笔记说地址由 `docker0` 实际分配（见 000-87），但这些节点上没有这个网桥。所有节点都能访问所有 Pod 这条规则已在 2019 年放宽（003-20）。

    :::
where-addresses-are-translated:
  source: chw9ll
  linted: ctms1z
  text: |-
    ## 数据包接下来去哪里

    规则 2 只涉及 Pod 自身地址之间的流量。在后面几章，我们跟着数据包一步步走远，看看哪些地方仍然会转换地址（003-22）：

    | 流量 | 通常的转换 | 服务端看到的来源 |
    | --- | --- | --- |
    | 同一 Pod 的容器之间，通过 `localhost` | 无 | `127.0.0.1` |
    | Pod 之间，同节点或[跨节点](./pod-to-pod-cross-node.mdx) | 无 | 客户端 Pod |
    | [从 Pod 到 Service](./pod-to-service.mdx) | DNAT | 客户端 Pod |
    | [离开集群](./egress.mdx) | SNAT | 节点或网关 |
    | [进入集群](./ingress-l4.mdx) | DNAT，往往还有 SNAT | 不一定是客户端 |
more-practice:
  source: q6hoi1
  linted: ug1vby
  text: |-
    ## 更多练习

    排查这个实验的四个故障节点，还会用到[路由和插件配置](./cni.mdx)的知识。

    [[1]]
troubleshooting:
  source: kq53kg
  linted: 3n727q
  text: |-
    ## 故障排查

    | 现象 | 可能的原因 | 命令 |
    | --- | --- | --- |
    | `NO-CARRIER` 或 `LOWERLAYERDOWN` | veth pair 的另一端没有启用 | `ip -br link` |
    | `Network is unreachable` | 没有路由，往往是地址漏写了 `/24` | 在 Pod 里执行 `ip route` |
    | ARP 请求得不到应答 | 网桥没有启用，或者某个 veth 没接到网桥上 | `bridge link` |
    | ping 超时，但不报错 | 邻居表里有错误的 `PERMANENT` 表项 | 在两端执行 `ip neigh` |
    | 节点上没有 `cni0` | 插件采用路由方案，或者节点上还没运行过 Pod | 在节点上执行 `ip route` |
    | 请求成功了，服务端的日志里却没有记录 | 规则 1：两个 Pod 的地址相同 | `kubectl get pods -A -o wide` |
    | 客户端是 Pod，服务端记录的却是节点地址 | 规则 2：节点对 Pod 之间的流量做了地址伪装 | `kubectl logs POD` |
summary:
  source: rbz4gr
  linted: sllavn
  text: |-
    ## 小结

    - 每个 Pod 都有唯一的 IP 地址，Pod 之间互访不经过 NAT，节点上的 Agent 能访问本节点的 Pod。
    - Pod 内的容器共用一个网络命名空间。
    - veth pair 把 Pod 的命名空间连到节点上，两端都必须启用。
    - 网桥把节点一侧的接口连成一条链路。它从源 MAC 地址学习，再根据目的地址转发、泛洪或过滤。
    - Pod 用 ARP 查找下一跳的 MAC 地址，并缓存结果。
    - 有些插件改用路由。路由器会减小 TTL，网桥不会。
quiz:
  source: blfc9b
  linted: u92yi1
  text: |-
    ## 测验

    [[1]]
further-reading:
  source: 309t46
  linted: b3sb1g
  text: |-
    ## 延伸阅读

    - Kubernetes 文档中的 [Kubernetes 网络模型](https://kubernetes.io/docs/concepts/services-networking/#the-kubernetes-network-model)和[使用源 IP](https://kubernetes.io/docs/tutorials/services/source-ip/)
    - Kevin Sookocheff 的 [Kubernetes 网络模型指南](https://sookocheff.com/post/kubernetes/understanding-kubernetes-networking-model/)，本书这一部分沿用了它的讲解顺序
    - Linux 文档中的 [veth(4)](https://man7.org/linux/man-pages/man4/veth.4.html) 和[以太网桥接](https://docs.kernel.org/networking/bridge.html)
    - 定义 ARP 的 [RFC 826](https://www.rfc-editor.org/rfc/rfc826)
