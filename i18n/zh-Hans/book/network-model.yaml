meta.description:
  source: 538wba
  linted: hjkp18
  text: Kubernetes 网络模型的三条规则，命名空间、网桥、路由和隧道如何满足它们，以及怎样找出出问题的那一环。
(top):
  source: isewri
  linted: x8fqq5
  text: |-
    Pod `web` 靠 IP 地址识别并放行客户端 `far`。你把两者迁到新集群，所有 Pod 都已就绪，`web` 却认不出调用方了。是应用想当然了，还是集群有问题？

    [[1]]
(top)/explorable1.title:
  source: a1hzpe
  linted: 1mc7xz
  text: 同样两个 Pod，两个集群
(top)/explorable1.caption:
  source: hynu74
  linted: xzq1pb
  text: 留意源地址，再和旧集群比一比。
(top)/explorable1.alt:
  source: 12a3vj
  linted: 0ov2tp
  text: 在新集群里，客户端所在的节点替换了源地址，web 看到的是节点。在旧集群里，web 看到的是 far 的地址。
(top)/explorable1.controls.cluster.label:
  source: sbxag3
  linted: e9z1wu
  text: 集群
(top)/explorable1.controls.cluster.options.0.label:
  source: fw01d9
  linted: aicei5
  text: 新
(top)/explorable1.controls.cluster.options.1.label:
  source: r5gcm9
  linted: 6krcxa
  text: 旧
(top)/explorable1.results.0.text:
  source: s50rpd
  linted: vyj3c6
  text: '**`web` 看到的是 <<seen>>**，正是 `far` 自己的地址。'
(top)/explorable1.results.1.text:
  source: 244niq
  linted: kzbh8a
  text: '**`web` 看到的是 <<seen>>**，因为客户端所在的节点替换了源地址。'
the-three-rules:
  source: 1u8nu3
  linted: 1lffgw
  text: |-
    ## 网络模型：三条规则

    是集群有问题。Kubernetes 通过 [CNI](./cni.mdx) 把搭建 Pod 网络的事交给**网络插件**（network plugin），但要求所有插件表现一致（001-18、003-01、003-18、003-50）。这套**网络模型**（network model）有三条规则：

    1. **每个 Pod 都有自己的 IP 地址**（000-51、000-83），由它的容器共用（000-85、000-86）。
    2. **所有 Pod 都能互相访问，不经过 NAT**，无论在哪个节点上（000-84、000-91、003-19、003-49）。途中不改写地址（003-170），所以别人看到的地址与 Pod 自己看到的相同（000-88、003-21）。
    3. **节点上的 Agent 能访问本节点的 Pod**（000-92），kubelet 才能执行探针。

    为什么这么严格？单用 Docker 时，容器藏在所在机器的地址后面，每个容器都要在机器上占一个空闲端口，也说不清别人该到哪里找它。Pod 则可以像一台独立的机器（000-90）：每个副本都监听 80 端口，它对外通告的地址也确实能用。你仍然可以用 [NetworkPolicy](./isolation.mdx) 有意禁止某些流量。Service 和集群外的各种入口都建立在这些规则之上（003-22）。

    探针只能检验第三条规则，所以有问题的集群看上去一切正常。要检验第二条，就从另一个节点发起调用，再看服务端的日志。我们在 `worker-1` 上运行 `web` 和 `other`，在 `worker-2` 上运行 `far`：

    [[1]]

    两个地址相同，这个集群合格。如果不同，就要[把 Pod 的地址排除在地址伪装之外](./packet.mdx#snat)。其他违反模型的情况，问题都出在组成网络的某个部件上，下面由内向外逐个来看。
a-network-namespace-is-a-private-network-stack:
  source: wn2q19
  linted: c774vu
  text: |-
    ## Pod 内部：一个网络命名空间

    同一台机器上的两个 Pod，怎么能各有一个地址、各有一个 80 端口？进程从不直接操作网络硬件（003-23），它用的是内核的**网络协议栈**（network stack），其中包括网络接口、路由、防火墙规则和端口。每个**网络命名空间**（network namespace）都是一套独立的协议栈（003-02、003-24、003-25）。

    节点启动时只有一个网络命名空间，即**根网络命名空间**（root network namespace），进程则继承父进程的命名空间（003-29、003-179）。不过，运行时会为每个 Pod 另建一个，并在其中启动这个 Pod 的所有容器（003-33）。所以这些容器能通过 `localhost` 互相访问，但不能监听同一个端口（000-89、003-31）。

    [[1]]

    一个网络接口只属于一个命名空间（003-178），Pod 没法借用节点的接口。它的 `eth0` 是 [veth pair](./cni.mdx#what-has-to-happen-for-each-pod) 的一端，这根虚拟网线的另一端留在根命名空间里（003-36、003-37、003-181、003-182）。不管网线那头接着什么，Pod 都只看得到 `eth0`（003-48）。
a-network-namespace-is-a-private-network-stack/explorable1.title:
  source: ymv1vm
  linted: 4wcvxb
  text: 请求会走多远？
a-network-namespace-is-a-private-network-stack/explorable1.caption:
  source: k4miqr
  linted: 0hihsd
  text: nginx 在 Pod `web` 中监听。从哪里能用 `localhost` 访问它？
a-network-namespace-is-a-private-network-stack/explorable1.alt:
  source: xlgftq
  linted: symbce
  text: curl 发出的请求要么不出自己的 Pod，要么穿过节点，到达另一个 Pod 里的 nginx。
a-network-namespace-is-a-private-network-stack/explorable1.controls.place.label:
  source: lq9zbz
  linted: 3vr7dt
  text: curl 位于
a-network-namespace-is-a-private-network-stack/explorable1.controls.place.options.0.label:
  source: 2iheyn
  linted: 6ivulg
  text: 同一个 Pod
a-network-namespace-is-a-private-network-stack/explorable1.controls.place.options.1.label:
  source: ucf8pb
  linted: 0cjjvo
  text: 另一个 Pod
a-network-namespace-is-a-private-network-stack/explorable1.controls.host.label:
  source: 8uuutf
  linted: da0wvv
  text: 访问地址
a-network-namespace-is-a-private-network-stack/explorable1.pictures.0.map.0.label:
  source: o29kte
  linted: lo8esv
  text: Pod other
a-network-namespace-is-a-private-network-stack/explorable1.pictures.0.map.1.label:
  source: 6gzio3
  linted: aj0sz5
  text: 网桥
a-network-namespace-is-a-private-network-stack/explorable1.pictures.0.map.2.label:
  source: qwg3vz
  linted: 1s5bgb
  text: Pod web
a-network-namespace-is-a-private-network-stack/explorable1.results.0.text:
  source: z5i7sz
  linted: enpoo1
  text: '**连接被拒绝**。这个 Pod 有自己的 `localhost`，上面没有进程在监听。'
a-network-namespace-is-a-private-network-stack/explorable1.results.1.text:
  source: 37bvpn
  linted: afuhav
  text: '**nginx 正常响应**。请求离开一个网络命名空间，穿过节点，进入了另一个。'
a-network-namespace-is-a-private-network-stack/explorable1.results.2.text:
  source: s8gjkg
  linted: 16s4jm
  text: '**nginx 正常响应**。它虽然在另一个容器里，但两个容器共用一套网络协议栈。'
a-network-namespace-is-a-private-network-stack/explorable1.results.3.text:
  source: 8zpbr3
  linted: yms4v3
  text: '**nginx 正常响应，而且请求仍然没有离开 Pod**，因为这个地址就是 Pod 自己的。'
how-a-bridge-learns:
  source: buwaqk
  linted: hswu6t
  text: |-
    ## 同一节点：网桥如何学习

    网线在节点上的那一端，通常是网桥的**端口**（port）。网桥是软件交换机（003-40、003-46、003-183），它不管 IP 地址，只看数据包外层的以太网**帧**（frame），帧上有源 MAC 地址和目的 MAC 地址。这些地址由 Pod 自己[用 ARP](./packet.mdx#same-node) 查出来。可网桥怎么知道哪个端口通向哪个 MAC 地址？

    起初它并不知道，只好把帧复制到其他所有端口，这叫**泛洪**（flooding）。但每个帧都会透露**源地址**在哪里，网桥把它记入**转发表**（forwarding table）（003-184）。此后，发往这个地址的帧就只走那个端口（003-42）。

    [[1]]

    网桥每收到一帧都会更正自己的表，Pod 的 ARP 缓存，也就是**邻居表**（neighbor table），却可能一直错下去。折叠起来的命令在 `web` 里埋下了这样一个故障：

    [[2]]

    ping 其实到了，但 `web` 把回包发给了一个不属于任何接口的 MAC 地址。ARP 从不核对 `PERMANENT` 表项，所以要把它删掉。`nsenter -t PID -n` 可以在某个进程的网络命名空间里运行节点上的命令：

    [[3]]

    所以，相邻的 Pod 不通时要查三件事，请求和回包两个方向都要查：

    1. **每根网线的两端都启用了吗**？用 `ip -br link` 查看，用 `ip link set NAME up` 修复。
    2. **它们接在同一个网桥上吗**？`bridge link` 会列出每个端口的 `master`，用 `ip link set NAME master BRIDGE` 可以更改。
    3. **邻居表对吗**？实验里的命名空间有名字，可以用 `ip -n NAME neigh` 代替 `nsenter`。

    [[4]]
how-a-bridge-learns/explorable1.title:
  source: 0ow9ty
  linted: z2i6qa
  text: 第一次 ping 填好两张表
how-a-bridge-learns/explorable1.caption:
  source: wj2nlh
  linted: av1f7h
  text: 留意旁观的 bystander，然后再 ping 一次。
how-a-bridge-learns/explorable1.alt:
  source: zpcluf
  linted: t59xhu
  text: 网桥把 ARP 请求泛洪给 web 和旁观的 Pod。应答让发送方得知 MAC 地址，让网桥得知端口，所以第二次 ping 只到达 web。
how-a-bridge-learns/explorable1.controls.ping.label:
  source: x71sxc
  linted: m582gc
  text: ping
how-a-bridge-learns/explorable1.controls.ping.options.0.label:
  source: wp3k0q
  linted: 145hlx
  text: 第一次
how-a-bridge-learns/explorable1.controls.ping.options.1.label:
  source: qokuvq
  linted: epi1zb
  text: 第二次
how-a-bridge-learns/explorable1.pictures.0.map.1.label:
  source: 6gzio3
  linted: aj0sz5
  text: 网桥
how-a-bridge-learns/explorable1.pictures.0.tables.0.label:
  source: c2zrr4
  linted: 75dtch
  text: web 的 MAC
how-a-bridge-learns/explorable1.pictures.0.tables.0.note:
  source: lp26dc
  linted: c1mky4
  text: 未知
how-a-bridge-learns/explorable1.pictures.0.tables.1.label:
  source: b8urqa
  linted: bvx2rs
  text: web 的端口
how-a-bridge-learns/explorable1.pictures.0.tables.1.note:
  source: lp26dc
  linted: c1mky4
  text: 未知
how-a-bridge-learns/explorable1.results.0.text:
  source: i328z9
  linted: 7msoge
  text: '**所有 Pod 都收到了询问**。应答让 `other` 得知 MAC 地址，也让网桥得知端口。'
how-a-bridge-learns/explorable1.results.1.text:
  source: m2ew8f
  linted: 99nu38
  text: '**只有 `web` 收到**，因为两张表都已填好。'
when-routing-fails:
  source: 7aj08a
  linted: og3bmu
  text: |-
    ## 跨节点：每个节点都是路由器

    网桥出不了本节点，那 `far` 是怎么访问到 `web` 的？每个节点都有一段地址，即它的 Pod CIDR，还有[通往其他各节点地址段的路由](./cni.mdx#between-nodes-routes-or-tunnels)（003-51、003-52、003-55、003-57）。`far` 发现目的地址不在自己的子网里，所以只用 ARP 查找网关，也就是本节点。

    随后数据包要经过三段链路：先到本节点，再到对方节点，最后到 `web`（003-53、003-56）。每个节点都把它装进新的帧，从自己的 MAC 地址发往下一跳的 MAC 地址，但按照第二条规则，不改动 IP 地址。

    Linux 不会主动这样做。它默认丢弃发给其他**主机**（host）的数据包，而 Pod 也算其他主机。让它充当路由器的设置叫 **IP 转发**（IP forwarding）。

    [[1]]

    在客户端看来，这和缺少路由一模一样，所以两个节点的路由和 IP 转发都要查。我们确保 IP 转发已打开，再 ping 一次：

    [[2]]

    **TTL**（生存时间）从 64 开始，每经过一台路由器就减一，数据包因此不会无休止地绕圈。经过网桥时它仍是 64，现在则是 62，因为两个节点都对回包做了路由转发。
when-routing-fails/explorable1.title:
  source: 0juq02
  linted: 17kk4h
  text: 光有路由还不够
when-routing-fails/explorable1.caption:
  source: mwg5c3
  linted: osiw2l
  text: 路由没有错。看看 ping 停在哪里，再让节点转发它。
when-routing-fails/explorable1.alt:
  source: 9f7ylm
  linted: vlspno
  text: far 发出的 ping 沿路由到达 worker-1，IP 转发关闭时在那里被丢弃。打开转发后，它到达 web。
when-routing-fails/explorable1.controls.forwards.label:
  source: dssyde
  linted: hqo5ii
  text: worker-1 的 IP 转发
when-routing-fails/explorable1.pictures.0.tables.0.label:
  source: labfx5
  linted: mj9dzn
  text: 到 web 的路由
when-routing-fails/explorable1.results.0.text:
  source: qari0s
  linted: r1n3wi
  text: '**`worker-1` 丢弃了 ping**，因为它不是发给节点自己的。'
when-routing-fails/explorable1.results.1.text:
  source: dfkl3x
  linted: j3jony
  text: '**两个节点都转发了 ping**，地址始终不变。'
the-cost-a-smaller-mtu:
  source: r75ipb
  linted: asvxxx
  text: |-
    ## 经过隧道：MTU 变小

    只有节点在同一链路上，或者中间的路由器知道各个 Pod CIDR，这样的路由才行得通。否则，插件就要搭建[**覆盖网络**](./cni.mdx#overlay)（overlay network），把每个帧装进节点发给节点的 UDP 数据包。这种**封装**（encapsulation）不算 NAT，因为里面的数据包没有变，但它要占地方：

    [[1]]

    链路对数据包的大小有上限，叫 **MTU**（最大传输单元），通常是 1500 字节，隧道里面就只剩 1450。可 TCP 是按两端 Pod 的接口来确定包大小的，并不知道中间还有隧道。

    TCP 还会给数据包加上**禁止分片**（Don't Fragment）标志，不许中途拆分。所以节点会丢弃装不下的包，通常还会返回 ICMP 错误“需要分片”（fragmentation needed），让发送方改发小包。如果防火墙丢弃了这个错误，发送方就永远不知道数据包为什么消失。这就是 **MTU 黑洞**（MTU black hole）。

    [[2]]

    这种故障很容易漏掉，因为 ping 和探针的包都很小，同一节点上的 Pod 又不走隧道。折叠起来的命令搭好了这样的隧道和防火墙。然后让 `far` 先取一个小页面并统计字节数，再取一个大页面：

    [[3]]

    防火墙应当放行这个错误，但不要依赖它。要把 Pod 的 MTU 设成隧道的 MTU，这个值可以在节点上用 `ip link` 查到；如果 VPN 已经占去一部分，它会低于 1450。要测试一条路径，可以在节点上用 `ping -M do -s SIZE`，它发出的包带有禁止分片标志，大小是 `SIZE` 加 28 字节。`bridge` 插件从 [conflist](./cni.mdx#read-the-configuration) 中读取 `mtu`，而且只对新 Pod 生效，所以我们重建这些 Pod：

    [[4]]
the-cost-a-smaller-mtu/figure1.caption:
  source: 65764m
  linted: fgbzc6
  text: VXLAN 在 Pod 的数据包前面加上 50 字节。
the-cost-a-smaller-mtu/figure1.alt:
  source: 6133vm
  linted: 6j02d0
  text: 依次是 20 字节外层 IP 头部、8 字节 UDP 头部、8 字节 VXLAN 头部和 14 字节内层以太网头部。
the-cost-a-smaller-mtu/figure1.rows.0.label:
  source: n6r8sv
  linted: brno9y
  text: 新增的头部（字节）
the-cost-a-smaller-mtu/figure1.rows.0.fields.0.label:
  source: ktn6ez
  linted: e1jswo
  text: 外层 IP
the-cost-a-smaller-mtu/figure1.rows.0.fields.3.label:
  source: msclrc
  linted: 614cuo
  text: 以太网
the-cost-a-smaller-mtu/explorable1.title:
  source: nk4wh1
  linted: 42fpgq
  text: 大响应遇上隧道
the-cost-a-smaller-mtu/explorable1.caption:
  source: 11w4b4
  linted: ls0s07
  text: 比较 Pod 和隧道的 MTU，再让数据包装得下。
the-cost-a-smaller-mtu/explorable1.alt:
  source: d2nuya
  linted: r61697
  text: web 发出的 1500 字节数据包进不了 MTU 为 1450 的隧道，下载卡住。Pod 的 MTU 改为 1450 后，下载完成。
the-cost-a-smaller-mtu/explorable1.controls.mtu.label:
  source: hadwza
  linted: b11sdm
  text: Pod 的 MTU
the-cost-a-smaller-mtu/explorable1.results.0.text:
  source: lr5tnq
  linted: 2ox20e
  text: '**下载卡住了**。`web` 一直在发隧道装不下的数据包。'
the-cost-a-smaller-mtu/explorable1.results.1.text:
  source: vw7a7x
  linted: n32k1l
  text: '**下载完成**，因为 `web` 给封装留出了空间。'
routing-instead-of-bridging:
  source: v2j63n
  linted: u850z3
  text: |-
    ## 生产环境：你的集群是哪种设计？

    模型只规定结果，不规定做法，所以先在节点上看看 `ip route`，再去找网桥或隧道。Calico 和 AWS 的插件根本不用网桥：节点上有通往每个 Pod 的路由，即使是同一节点上的 Pod 互相访问，也由节点充当路由器（003-39）。

    节点之间，只要网络允许就优先用普通路由，它没有额外的头部开销，也更好排查：

    | 设计 | 例子 | 条件 |
    | --- | --- | --- |
    | 路由 | Flannel 的 `host-gw` | 所有节点在同一链路上 |
    | 通告路由 | Calico 配合路由协议 **BGP** | 节点在同一链路上，或者路由器接受这些路由 |
    | 云平台的地址 | [AWS 的插件](./aws-load-balancers.mdx) | 每个 Pod 占用云平台的一个地址 |
    | 覆盖网络 | Flannel 的 `vxlan` | 开放一个 UDP 端口，并调小 MTU |

    也可以混用。打开 `DirectRouting` 后，Flannel 在同一链路内用路由，跨链路才走隧道。
troubleshooting:
  source: eo2xmh
  linted: 3mrizs
  text: |-
    ## 故障排查

    | 现象 | 可能的原因 | 命令 |
    | --- | --- | --- |
    | `NO-CARRIER` 或 `LOWERLAYERDOWN` | veth pair 的另一端没有启用 | `ip -br link` |
    | `Destination Host Unreachable` | ARP 没有应答，应检查连线 | `bridge link` |
    | 某个节点的 Pod 访问不了其他任何节点 | IP 转发没有打开 | `sysctl net.ipv4.ip_forward` |
    | `Nexthop has invalid gateway` | 节点之间隔着路由器 | `ip route get NODE-IP` |
    | 使用覆盖网络时，只有同节点的流量能通 | 防火墙拦截了隧道的 UDP 端口 | `tcpdump -ni eth0 udp` |
    | 小请求正常，大请求卡住 | Pod 的 MTU 大于隧道的 MTU | 在 Pod 和节点上运行 `ip link` |

    :::source

    课程笔记提到“九个网络模型原则”，其中几条随图片丢失了（000-82）。本书还原为四条基本原则（每个 Pod 一个地址、容器共用该地址、网络扁平、无需端口映射）、三条要求（Pod 之间没有 NAT、节点与其 Pod 之间没有 NAT、内外看到的地址相同），再加上 Service 和地址分层。以下说法需要更正：

    - “不同 NAT”是“不用 NAT”的误印（000-92）。并非所有节点都必须能访问所有 Pod（003-20），地址也不由 `docker0` 分配（000-87）。
    - CRI 运行时的沙箱已经取代了 `docker --net=container:`（003-30、003-32）。
    - `ip netns add ns1` 创建命名空间，而 `ip netns` 只列出这类有名字的命名空间（003-26、003-27、003-28）。每个命名空间可以有许多**网络设备**，不只是 `eth0`（003-177、003-180）。
    - 网桥学习的是源地址而不是目的地址（003-41），表里没有 IP 地址（003-45），也不实现 ARP（003-43、003-47）。它并不泛洪每一个帧（003-44）。
    - ARP 不会“在网桥上失败”，因为 Pod 根本不会询问远端地址（003-54）。
    - 每个节点默认最多运行 110 个 Pod（003-38）；Flannel 读取的是 Node 对象，而不是 etcd（004-22）。

    :::
quiz:
  source: blfc9b
  linted: u92yi1
  text: |-
    ## 测验

    [[1]]
summary:
  source: 309tcj
  linted: jpy857
  text: |-
    ## 面试题

    [[1]]

    有了网络模型，只要知道地址就能访问任何 Pod。但 Pod 不断更替，客户端调用的是 Service，这就要靠 [kube-proxy](./kube-proxy.mdx) 把它们引到某个 Pod。
further-reading:
  source: p0q41i
  linted: cw92gd
  text: |-
    ## 延伸阅读

    - [Kubernetes 网络模型](https://kubernetes.io/docs/concepts/services-networking/#the-kubernetes-network-model)和[集群网络](https://kubernetes.io/docs/concepts/cluster-administration/networking/)
    - Kevin Sookocheff，[A Guide to the Kubernetes Networking Model](https://sookocheff.com/post/kubernetes/understanding-kubernetes-networking-model/)
    - Linux 的[以太网桥接](https://docs.kernel.org/networking/bridge.html)，以及定义 VXLAN 的 [RFC 7348](https://www.rfc-editor.org/rfc/rfc7348)
