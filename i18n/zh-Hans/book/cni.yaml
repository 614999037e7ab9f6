meta.description:
  source: is2qgu
  linted: ub56vo
  text: CNI 插件如何给 Pod 配上接口和地址，节点之间又如何靠路由或覆盖网络互通。
(top):
  source: gwdlel
  linted: mcg93x
  text: |-
    同事手动加了节点 `worker-1`，你的 Pod `web` 在上面却怎么也不正常。清单没有错，那么这个节点到底缺了什么？每修一处，Pod `api` 就用 **ping** 测试一次，也就是发一个要求对方应答的数据包。

    [[1]]
(top)/explorable1.title:
  source: dzep4a
  linted: kb5vjp
  text: 一个节点，三种现象
(top)/explorable1.caption:
  source: y0oznj
  linted: 24kcu5
  text: 新节点 `worker-1` 还缺三样东西。每修好一处，就会暴露出下一种故障现象。
(top)/explorable1.alt:
  source: 9qsv2c
  linted: kkg0e3
  text: 在新节点上，web 处于 Pending。有了配置，它变成 ContainerCreating。有了插件，它能运行，但 ping 会丢失。有了路由，它才有应答。
(top)/explorable1.pictures.0.steps.0.label:
  source: bzqqeo
  linted: eumlux
  text: 新节点
(top)/explorable1.pictures.0.steps.1.label:
  source: n6ceoc
  linted: ydlytd
  text: 添加配置
(top)/explorable1.pictures.0.steps.2.label:
  source: 033y80
  linted: bwbqo1
  text: 添加插件
(top)/explorable1.pictures.0.steps.3.label:
  source: tre35n
  linted: fmtttq
  text: 添加路由
(top)/explorable1.results.0.text:
  source: z0tpwv
  linted: tz1sqq
  text: '**在节点上修了三处，终于连通**。没有一处是 Kubernetes 自己完成的。'
what-has-to-happen-for-each-pod:
  source: 6b0d0p
  linted: 1hp536
  text: |-
    ## Pod 需要什么：veth pair、网桥和路由

    Kubernetes 的**网络模型**（network model）要求每个 Pod 都有自己的 IP 地址，并且彼此访问**不经过 NAT**，也就是地址在途中不被改写。但没有哪种做法适合所有网络，所以 Kubernetes 自己并不实现这些（001-18、004-10）。

    下面折叠的命令会把 `worker-1` 变成同事的那个节点，并把 `api` 放到正常的 `worker-2` 上，请只在练习集群里运行：

    [[1]]

    Pod 起初只是一个空的[网络命名空间](./pods.mdx)，所以首先要有一根网线。**veth pair**（虚拟以太网对）就是一根虚拟网线，一端是 Pod 的接口 `eth0`，另一端插在节点的**网桥**（bridge）`cni0` 上。网桥是软件交换机，连着该节点上的所有 Pod（003-39）。

    Pod 还需要地址，以及用来发送应答的**默认路由**（default route）。下图中，客户端沿蓝线 ping 正常的 Pod `api`，绿线是应答。

    [[2]]

    `api` 把每个数据包发往哪里，看它的路由就知道：

    [[3]]

    Pod 配上地址 `10.244.1.2` 就有了第二行，这条路由通往它自己的子网。发往别处的数据包则按默认路由交给网关，由网关继续转发。网关通常必须在同一个子网里，所以网桥也有一个地址。

    [[4]]
what-has-to-happen-for-each-pod/explorable1.title:
  source: 01b1nm
  linted: ld7hlz
  text: Pod 需要网线、地址和路由
what-has-to-happen-for-each-pod/explorable1.alt:
  source: ykknu9
  linted: 8aanlp
  text: 没有 veth pair，ping 停在网桥。有了 veth pair，ping 却找不到地址。有了地址，ping 能到达；再有默认路由，应答才能返回。
what-has-to-happen-for-each-pod/explorable1.controls.parts.label:
  source: 49rpcz
  linted: 4zruo5
  text: api 已有的部件
what-has-to-happen-for-each-pod/explorable1.results.0.text:
  source: nzosan
  linted: m6drr3
  text: 收到应答
what-has-to-happen-for-each-pod/explorable1.results.1.text:
  source: biaj8i
  linted: 998r56
  text: 应答没有路由
what-has-to-happen-for-each-pod/explorable1.results.2.text:
  source: r6poc3
  linted: e72p4h
  text: 没有 Pod 用这个地址
what-has-to-happen-for-each-pod/explorable1.results.3.text:
  source: vsas6o
  linted: 90o41h
  text: 停在网桥
read-the-configuration:
  source: f0kwsq
  linted: 372j6t
  text: |-
    ## Pending：节点没有 CNI 配置

    每个 Pod 都要这样接一遍，由谁来做？容器运行时会调用一个很小的可执行文件，即 **CNI 插件**。**容器网络接口**（Container Network Interface）规定了调用方式，所以同一个插件能搭配不同的运行时（000-53、000-56、003-59、003-189）。节点如果没有这个调用所需的配置，就分不到普通的 Pod：

    [[1]]

    `web` 处于 `Pending`，是因为它的节点是 `NotReady`。问问节点是什么原因：

    [[2]]

    别被报错的措辞误导，并没有哪个插件出错。运行时只是不知道该调用谁，因为它在 `/etc/cni/net.d` 里找不到网络配置列表，即 **conflist**。那就来写一份：

    [[3]]

    每个 `type` 都指向一个现成的插件（000-54）。它们合起来满足 Pod 的三项需求：

    - **网线**。`bridge` 创建 veth pair，并把它插好。
    - **地址**。`host-local` 选出一个空闲地址，这项工作叫 **IP 地址管理**（IPAM）。它从不与其他节点通信，所以每个节点都要有独占的 `subnet`，即该节点的 **Pod CIDR**（000-87）。
    - **路由**。`isGateway` 给网桥配上地址，`routes` 给 Pod 加上默认路由。写 `"isDefaultGateway": true` 则一次做完这两件事。

    运行时不用重启就能发现这个文件。文件名以数字开头，是因为 containerd 默认只使用按字母顺序排在最前的一份：

    [[4]]
who-calls-whom:
  source: q57f04
  linted: nzqxjj
  text: |-
    ## ContainerCreating：插件的 ADD 失败

    节点 `Ready` 了，`web` 却又卡住了，因为 `Ready` 只能证明 conflist 有效。每来一个 Pod，kubelet 都会请运行时创建一个**沙箱**（sandbox）来持有网络命名空间，运行时再用 `ADD` 命令调用插件（003-11）。这次调用成功之前，任何容器都不会启动（002-14）。

    [[1]]

    所以 `web` 没有日志，只有事件。每一层调用方都会在报错前面加上自己的话，因此每条消息都要从末尾读起：

    [[2]]

    缺的是可执行文件 `bridge`。它来自 CNI 项目的发布包，不过这里只要把它放回原处，kubelet 下一次重试就会成功：

    [[3]]

    这时插件已经退出，数据包由内核转发，用不着它。即使容器重启，沙箱也还是原来那个，所以插件坏了，可能直到下一次发布才有人发现。等到停止沙箱的时候，比如你删除 Pod 时，运行时会用 `DEL` 调用插件。

    [[4]]
who-calls-whom/explorable1.title:
  source: hwmzmo
  linted: epweif
  text: ContainerCreating：给 Pod 接线要经过一串调用
who-calls-whom/explorable1.caption:
  source: vz02tz
  linted: k9mbl3
  text: containerd 用 `ADD` 调用插件 `bridge`，后者再调用 `host-local`。少一个文件，调用链就断了。
who-calls-whom/explorable1.alt:
  source: 3u4ich
  linted: hidgug
  text: kubelet 请 containerd 创建沙箱。缺少 bridge 时，调用就在这里失败。补上之后，bridge 创建 veth pair，host-local 选出地址，web 开始运行。
who-calls-whom/explorable1.pictures.0.steps.0.label:
  source: 9wq4fx
  linted: saqt6m
  text: 缺少一个插件
who-calls-whom/explorable1.pictures.0.steps.1.label:
  source: 2i1aqt
  linted: bbsnnu
  text: 把它放回去
who-calls-whom/explorable1.results.0.text:
  source: xbzc8a
  linted: h7a58j
  text: '**插件给 `web` 配齐网线、地址和路由**，容器才会启动。'
between-nodes-routes-or-tunnels:
  source: tujolc
  linted: h7fs9d
  text: |-
    ## 运行了，却不通：节点之间的路由

    `web` 终于运行了。可它能访问 `api` 吗？直接 ping 对方的 Pod 地址，排除 DNS 和 Service 的干扰：

    [[1]]

    插件只把 `web` 接到了它自己的节点，这个节点还需要一条通往 `worker-2` 的 Pod CIDR 的路由。而且**应答也需要自己的路由**，因为它是从另一个节点发出的新数据包。

    [[2]]

    不管缺的是哪条路由，在 `web` 看来都一样，所以要分别问两个节点，发给对方 Pod 的数据包会送到哪里：

    [[3]]

    `worker-1` 没有问题，因为 `192.168.64.4` 就是 `worker-2`。应答却发给了网络里的路由器 `192.168.64.1`，而它根本不认识 Pod。把应答的下一跳改成 `worker-1` 的地址：

    [[4]]
between-nodes-routes-or-tunnels/explorable1.title:
  source: t0pzl8
  linted: ek5ht3
  text: 已运行却不通：ping 需要路由，应答也需要
between-nodes-routes-or-tunnels/explorable1.caption:
  source: j4wr7q
  linted: epgl1m
  text: '`web` 向 `api` 发 ping。节点如果没有通往对方 Pod 的路由，就会把数据包交给路由器，路由器再把它丢弃。'
between-nodes-routes-or-tunnels/explorable1.alt:
  source: aw6v0k
  linted: nixjyh
  text: 没有路由时，web 发出的 ping 被路由器丢弃。worker-1 有了路由，ping 能到达，应答却丢了。worker-2 也有了路由，应答才能返回。
between-nodes-routes-or-tunnels/explorable1.pictures.0.steps.0.label:
  source: s7iiin
  linted: q6vc27
  text: 没有路由
between-nodes-routes-or-tunnels/explorable1.pictures.0.steps.1.label:
  source: up0upb
  linted: b87gym
  text: worker-1 加路由
between-nodes-routes-or-tunnels/explorable1.pictures.0.steps.2.label:
  source: 236dru
  linted: pjwc66
  text: worker-2 加路由
between-nodes-routes-or-tunnels/explorable1.results.0.text:
  source: nit93p
  linted: lvnzw0
  text: '**每个节点都要有通往对方 Pod 的路由**，否则数据包会发给路由器，然后被丢弃。'
install-a-network-add-on-flannel:
  source: xdhvf4
  linted: okj1vz
  text: |-
    ## 交给网络插件：Flannel

    节点一重启，这条路由就没了，下一个节点也还得照样修一遍。所以集群会安装**网络插件**（network plugin），比如 Flannel。它通过 DaemonSet 在每个节点上运行一个 **Agent**（常驻进程），做的正是我们刚才做的事：

    1. 安装一份 conflist 和一个 CNI 插件，后者再调用 `bridge` 和 `host-local`。这两个插件必须事先装在节点上。
    2. 把节点的 Pod CIDR 写入 `/run/flannel/subnet.env`，供该插件读取。
    3. 监听各个 Node，维护通往每个节点的路由。

    [[1]]

    可是 Pod 网络还不存在，Agent 的 Pod 怎么启动？有了 `hostNetwork: true`，它直接使用节点的网络，不需要调用插件。`NotReady` 的节点带有污点，其他 Pod 上不去，它却能[容忍](./scheduling-methods.mdx)这个污点。

    [[2]]

    在这个练习用的集群里，删掉所有 conflist 和我们添加的路由，让 Flannel 接手：

    [[3]]
install-a-network-add-on-flannel/explorable1.title:
  source: t35xfc
  linted: 6ac2kt
  text: 网络插件在每个节点上完成这些修复
install-a-network-add-on-flannel/explorable1.caption:
  source: lwo32i
  linted: 73is75
  text: Flannel 在每个节点上运行一个 Agent。它添加的路由都走自己的网络接口 `flannel.1`。
install-a-network-add-on-flannel/explorable1.alt:
  source: stxapf
  linted: m4vdch
  text: 两个节点都没有 conflist 和路由，处于 NotReady。安装 Flannel 后，各节点上的 Agent 把两者写好，Pod 随之启动，ping 也有了应答。
install-a-network-add-on-flannel/explorable1.pictures.0.steps.0.label:
  source: 8okq3s
  linted: p6fvkd
  text: 没有 Flannel
install-a-network-add-on-flannel/explorable1.pictures.0.steps.1.label:
  source: xp5sex
  linted: ts65m3
  text: 安装 Flannel
install-a-network-add-on-flannel/explorable1.results.0.text:
  source: o907vn
  linted: ilcg4z
  text: '**Flannel 连通了所有节点**。每个节点上都有 Agent 写入 conflist 并维护路由。'
overlay:
  source: und8k6
  linted: 35r7eo
  text: |-
    ## 跨越路由器：VXLAN 覆盖网络

    ping 又通了，不过 Flannel 添加的路由和我们的不太一样：

    [[1]]

    我们的路由行得通，是因为节点在同一条链路上。如果中间隔着路由器，带着 Pod 地址的数据包就会被丢弃，所以**覆盖网络**（overlay）把它封装进另一个数据包，在节点之间传送。两种方式 Flannel 都支持：普通路由叫 `host-gw`，覆盖网络则使用 **VXLAN** 格式。

    这条路由通向隧道 `flannel.1`，`via` 后面是隧道的对端。这个地址不在节点的任何子网里，所以要用 `onlink` 让 Linux 破例接受它作为网关。

    [[2]]

    Pod 的数据包会原样到达，依然不经过 NAT，代价是封装要占去[每 1500 字节中的 50 字节](./network-model.mdx#the-cost-a-smaller-mtu)。

    [[3]]
overlay/explorable1.title:
  source: 5wm2d9
  linted: vdtcw5
  text: 节点之间隔着路由器，ping 就得封装后再发
overlay/explorable1.caption:
  source: 1gqldu
  linted: 7kz9j7
  text: 这里的 `worker-2` 在另一个子网。节点之间的路由器认识节点的地址，却不认识 Pod 的。
overlay/explorable1.alt:
  source: q5tc04
  linted: be9gsk
  text: 直接发给 api 的 ping 被路由器丢弃。走隧道时，worker-1 把 ping 封装进发往 worker-2 的数据包，就能通过路由器。
overlay/explorable1.pictures.0.steps.0.label:
  source: 3xwsvv
  linted: 4c19nd
  text: 普通路由
overlay/explorable1.pictures.0.steps.1.label:
  source: p039ie
  linted: lobgsl
  text: VXLAN 隧道
overlay/explorable1.results.0.text:
  source: 4itoft
  linted: n104fl
  text: '**路由器只认识节点，也只看外层数据包**。里面的 ping 仍然带着 Pod 的地址。'
when-addresses-run-out:
  source: b29jyb
  linted: nmc5mn
  text: |-
    ## IP 地址用完了

    即使有了 Flannel，`ContainerCreating` 仍可能再次出现，报错是 `no IP addresses available`。一个 /24 去掉首尾两个地址和网桥的地址，还有 253 个留给 Pod，它们都去哪儿了？

    `host-local` 每次调用完就退出，所以它把每个地址记成一个文件，放在以 conflist 的 `name` 命名的目录下，Flannel 用的名字是 `cbr0`。文件的内容是沙箱的 ID。用 `crictl pods` 向运行时查询，也能看到这个 ID 的前几位：

    [[1]]

    `DEL` 会删除这个文件。可如果一次崩溃让运行时忘掉了某个沙箱，`DEL` 就永远不会来，这个地址便**泄漏**了。

    [[2]]

    可以用 `rm` 删除这样的文件。但要先核对 `crictl pods` 的完整列表：如果沙箱还在，两个 Pod 就会分到同一个地址。

    [[3]]

    不论哪个节点，都可以用三个问题定位故障：节点就绪了吗？Pod 分到地址了吗？它能访问其他节点上的 Pod 吗？

    [[4]]
when-addresses-run-out/explorable1.title:
  source: cnybzo
  linted: 61gpek
  text: 等不到 DEL，地址就泄漏了
when-addresses-run-out/explorable1.caption:
  source: q2k8lx
  linted: uw043v
  text: 这个节点只有两个地址。`host-local` 每分出一个就保存一个文件，里面是 Pod 的沙箱 ID。
when-addresses-run-out/explorable1.alt:
  source: wvu9yx
  linted: us85ki
  text: 如果 web-2 因崩溃而结束，它的地址文件会留下，web-3 就分不到地址。如果结束时调用了 DEL，文件就会删除，web-3 就能得到这个地址。
when-addresses-run-out/explorable1.controls.end.label:
  source: r3jr4f
  linted: 4shdf5
  text: web-2 的结束方式
when-addresses-run-out/explorable1.controls.end.options.0.label:
  source: pqgphv
  linted: 66bw9e
  text: 崩溃
when-addresses-run-out/explorable1.pictures.0.steps.0.label:
  source: 27mr78
  linted: bxmq27
  text: 两个 Pod 在运行
when-addresses-run-out/explorable1.pictures.0.steps.1.label:
  source: leuf5l
  linted: f6bebh
  text: web-2 结束
when-addresses-run-out/explorable1.pictures.0.steps.2.label:
  source: ml2mhk
  linted: 1s34yb
  text: 创建 web-3
when-addresses-run-out/explorable1.results.0.text:
  source: wh4a4o
  linted: r30pts
  text: '**没有地址可以分给 `web-3`**，因为 `web-2` 的沙箱没了，文件却还在。'
when-addresses-run-out/explorable1.results.1.text:
  source: akshfm
  linted: feamm2
  text: '**`DEL` 删除了文件**，所以 `web-3` 得到了同一个地址。'
calico-and-cilium:
  source: p6yrby
  linted: 829ifd
  text: |-
    ## 生产环境：Flannel、Calico 还是 Cilium

    Flannel 只负责连通 Pod，本身不执行 [NetworkPolicy](./isolation.mdx)，**Calico** 和 **Cilium** 则会执行，而且各自带有 conflist、CNI 插件和 Agent。Calico 还能通过 BGP 协议把 Pod CIDR 告诉你的路由器，从而省去覆盖网络。Cilium 转发数据包靠的是 eBPF，也就是运行在内核里的小段程序。

    在托管集群上，保留云厂商自带的插件即可，但要确认它会执行网络策略（003-58）。

    安装 Flannel 时，其 ConfigMap 里的 `Network` 必须是集群 CIDR，即包含所有 Pod CIDR 的网段。Agent 通过 `hostPath` 卷向节点写入文件，比如 `/run/flannel`。

    [[1]]

    你不熟悉的节点未必有网桥，所以要看它的 conflist 里写的是哪个 `type`。`bridge` 只是[六个常用的 CNI 插件](./cni-plugins.mdx)之一（000-57）。比如 `macvlan` 就把 Pod 直接接到节点的物理网络上。

    :::source

    课程笔记中的“容器网络接口”即 CNI，“网络插件”即 network plugin。笔记说用户必须自己开发插件（“用户需要……开发”，000-54），但这份规范其实是写给插件和运行时的作者的。笔记还说网络由 kubelet 配置（003-11）、地址由 `docker0` 分配（000-87），这充其量只符合 Docker 时代的集群。

    :::
troubleshooting:
  source: clf6li
  linted: 311bfh
  text: |-
    ## 故障排查

    | 现象 | 可能的原因 | 命令 |
    | --- | --- | --- |
    | `NotReady`，并带有 `NetworkPluginNotReady` 和 `cni plugin not initialized` | 没有 conflist，或第一个文件无效 | 在节点上执行 `crictl info`，查看 `lastCNILoadStatus` |
    | `no IP addresses available` | 网段太小，或地址泄漏 | `ls /var/lib/cni/networks/NAME` |
    | `subnet.env: no such file or directory` | Flannel 的 Agent 已崩溃，或无法向节点写入文件 | 用 `kubectl logs` 查看 Flannel Agent 的日志 |
    | 只有同一节点上的 Pod 能互通 | 缺少路由，或防火墙拦截了隧道 | 在节点上执行 `ip route` |
    | Pod 的地址不在预期的网段内 | 残留的 conflist 排在了最前面 | `ls /etc/cni/net.d` |
    | `Failed to create pod sandbox`，并带有 `failed to setup network for sandbox` | 某个 CNI 插件出错或不存在 | `kubectl describe pod POD` |
    | `already has an IP address different from` | `cni0` 与 conflist 的 Pod CIDR 不一致 | 在节点上执行 `ip addr show cni0` |
quiz:
  source: blfc9b
  linted: u92yi1
  text: |-
    ## 测验

    [[1]]
summary:
  source: l7ni0l
  linted: 0lkbc1
  text: |-
    ## 面试题

    [[1]]

    Pod 之间已经互通，但客户端访问的是 Service，而 Service 的地址不属于任何 Pod。[数据包的一生](./packet.mdx)会跟踪这样一次访问。
further-reading:
  source: 1x6yx2
  linted: icr3gm
  text: |-
    ## 延伸阅读

    - [把 Pod 接到节点上](/explore/connect-a-pod/)，每次装一个部件
    - [CNI 规范](https://www.cni.dev/docs/spec/)和[官方插件](https://www.cni.dev/plugins/current/)
    - [Flannel](https://github.com/flannel-io/flannel)、[Calico 的架构](https://docs.tigera.io/calico/latest/reference/architecture/overview)和 [Cilium 的路由模式](https://docs.cilium.io/en/stable/network/concepts/routing/)
