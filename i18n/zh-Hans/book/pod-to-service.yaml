meta.description:
  source: nkqo41
  linted: sy8f2e
  text: netfilter、DNAT 和连接跟踪如何把发往 Service 虚拟 IP 的连接送到 Pod，出了问题又该如何排查。
(top):
  source: lguzjw
  linted: 618ei9
  text: |-
    访问地址为 `10.96.0.60` 的 Service，会得到某个 Pod 的响应。可是集群里没有哪个网络接口配置了这个地址，也没有进程在上面监听。这样的访问一旦超时，连可以查日志的服务器都找不到，所以你得知道内核是怎样处理这些数据包的。

    [[1]]
(top)/explorable1.title:
  source: s2cylt
  linted: 1ski2r
  text: Service 的地址去哪儿了？
(top)/explorable1.caption:
  source: z9yl1j
  linted: dlpqkr
  text: '`worker-1` 上的 Pod `client` 访问 10.96.0.60。观察哪些地址变了，又是在哪个节点上变的。'
(top)/explorable1.alt:
  source: wylgtm
  linted: ta30bs
  text: 发往 ClusterIP 的连接在客户端所在节点上改写地址，然后到达另一个节点上的 Pod，或者回到客户端自己。没有连接跟踪，地址就保持不变，连接也到不了目的地。
(top)/explorable1.controls.backend.label:
  source: sdez8d
  linted: fylx1p
  text: Service 指向
(top)/explorable1.controls.backend.options.0.label:
  source: va6rwi
  linted: cx71fj
  text: worker-2 的 Pod
(top)/explorable1.controls.backend.options.1.label:
  source: cyqzah
  linted: a7mtku
  text: worker-1 的 Pod
(top)/explorable1.controls.backend.options.2.label:
  source: zypvwb
  linted: 891vj6
  text: 客户端自己
(top)/explorable1.controls.tracking.label:
  source: 4r2wsr
  linted: wnf20o
  text: 连接跟踪
(top)/explorable1.results.0.text:
  source: b1p1s2
  linted: vtu3hy
  text: '**地址没有改写，数据包丢了**。内核只对自己跟踪的连接做地址转换，而这个地址不属于任何主机。'
(top)/explorable1.results.1.text:
  source: khodu7
  linted: zpw2s3
  text: '**两个地址都变了**。Pod 会丢弃源地址是自己的数据包，所以节点把源地址换成了节点的地址。'
(top)/explorable1.results.2.text:
  source: s2u88s
  linted: 7r1hmf
  text: '**节点替换了目的地址**，再把数据包送回本机的网桥。'
(top)/explorable1.results.3.text:
  source: cwqpky
  linted: ikvb1m
  text: '**客户端所在的节点替换了目的地址**。`worker-2` 根本看不到 Service 的地址。'
a-virtual-ip:
  source: fge9n3
  linted: rbme9y
  text: |-
    ## 虚拟 IP

    容器崩溃时，Pod 的地址不变；但 Pod 一经替换，新 Pod 就会分到新地址（003-69、003-70）。Service 用一个**虚拟 IP**（virtual IP）屏蔽了这些变化，这就是它的 ClusterIP，只要 Service 还在，这个地址就不变（003-71、003-73）。只有无头 Service 和 ExternalName Service 没有 ClusterIP，后者只是 [DNS 中的别名](./dns.mdx)（003-74）。下面把客户端放在一个节点上，把这个 Service 的服务端放在另一个节点上：

    [[1]]

    通过 Service 访问服务端，它会返回自己的名称：

    [[2]]

    客户端访问的是哪个地址和端口，就只接受从那里来的回包。对于其他回包，它会用**重置**（reset，RST）拒绝，然后继续等待。因此 Service 要做两件事：把客户端的数据包转给某个 Pod，再让这个 Pod 的回包看起来像是 Service 发出的。

    [[3]]
a-virtual-ip/figure1.caption:
  source: xa5ncb
  linted: v9dr0i
  text: 客户端所在节点在两个方向上都做地址转换，所以客户端始终只看到 ClusterIP。
a-virtual-ip/figure1.alt:
  source: 52lm9x
  linted: 8p22wz
  text: 客户端向 10.96.0.60 发送 SYN，所在节点把它转发到 10.244.1.2。服务端的 SYN-ACK 来自 10.244.1.2，节点把源地址改为 10.96.0.60 后再交给客户端。
a-virtual-ip/figure1.lanes.0:
  source: 086xb1
  linted: hkvgjj
  text: client
a-virtual-ip/figure1.lanes.2:
  source: d5opxf
  linted: kurrst
  text: catalog
a-virtual-ip/figure1.messages.0.label:
  source: a0yppq
  linted: d2691j
  text: SYN 发往 10.96.0.60
a-virtual-ip/figure1.messages.1.label:
  source: dwf46t
  linted: cmw0t2
  text: SYN 发往 10.244.1.2
a-virtual-ip/figure1.messages.2.label:
  source: 5dlmoy
  linted: zoskek
  text: SYN-ACK 来自 10.244.1.2
a-virtual-ip/figure1.messages.3.label:
  source: 5pnmet
  linted: wstlag
  text: SYN-ACK 来自 10.96.0.60
the-request-netfilter-and-dnat:
  source: a8ik06
  linted: 6w24l2
  text: |-
    ## 请求：netfilter 与 DNAT

    ClusterIP 不在 Pod 的子网内，所以 Pod 会把数据包发给网关，也就是节点上的网桥（003-93），而不会用 ARP 去查询 ClusterIP（003-94）。

    数据包由此进入节点的内核。内核中的 **netfilter** 可以在五个位置检查、修改或丢弃数据包，这些位置称为**钩子**（hook）（003-77）。

    [[1]]

    **iptables** 是往这些钩子上挂**规则**（rule）的工具（003-78）。规则由匹配条件和**动作**（target）组成，条件匹配就执行动作。多条规则排成的列表叫作**链**（chain），内核从上往下逐条检查，直到某条规则决定了如何处置这个数据包。动作也可以是跳转到另一条链。链又按用途归入不同的**表**（table）：`filter` 表负责放行或丢弃数据包，`nat` 表负责改写地址，`raw` 表则先于这两者执行。

    选哪条路由取决于目的地址，所以**目的地址转换**（destination NAT，DNAT）发生在 `PREROUTING`（003-95）；如果是节点自己的进程发出的包，则发生在 `OUTPUT`。**源地址转换**（source NAT，SNAT）放在最后，发生在 `POSTROUTING`。

    每个节点上的 **kube-proxy** 都会监听 Service 和 EndpointSlice，并随时更新规则（003-79、003-80、003-82）。列出 `nat` 表（`-t nat -S`），筛选出这个 Service 的规则：

    [[2]]

    每一行中，`-A` 指明所属的链，`-j` 给出动作。两者之间是匹配条件，包括源地址（`-s`）、目的地址（`-d`）、协议（`-p`）和目的端口（`--dport`）。`!` 表示对条件取反，`-m` 用来加载扩展，紧随其后的选项就由这个扩展提供。

    输出是按链名排序的，并不代表数据包经过各条规则的顺序。注释不用管，跳转到 `KUBE-MARK-MASQ` 的两条规则也先放一放。数据包依次经过其余三条：

    1. 第三行：从 `PREROUTING` 跳入 `KUBE-SERVICES` 后，匹配到 ClusterIP 和端口，再跳转到这个 Service 的链 `KUBE-SVC-…`。
    2. 最后一行：从 Service 的链跳转到某个端点的链 `KUBE-SEP-…`。如果有多个端点，就随机选一个（003-81）。
    3. 第二行：端点的链执行 `DNAT`，换上 Pod 的地址和 `targetPort`。

    从这里开始，它就是 Pod 之间的普通数据包了（003-99）。源地址没有变，所以服务端看到的是客户端的真实地址。整个过程没有集中式的负载均衡器，端点由各个客户端所在的节点自行选择（003-98）。
the-request-netfilter-and-dnat/figure1.caption:
  source: 0vxpcy
  linted: xer1wh
  text: Pod 发出的数据包在所在节点上依次经过 PREROUTING、FORWARD 和 POSTROUTING。路由选择发生在 PREROUTING 之后。
the-request-netfilter-and-dnat/figure1.alt:
  source: tglp4x
  linted: s1dnjz
  text: 收到的数据包先经过 PREROUTING，再做路由选择。发给本节点的包经 INPUT 交给本地进程，其余的包经过 FORWARD 和 POSTROUTING。本地进程发出的包经过 OUTPUT 和 POSTROUTING。
the-request-netfilter-and-dnat/figure1.boxes.pre.note:
  source: 7k6rns
  linted: bzhzws
  text: 数据包到达
the-request-netfilter-and-dnat/figure1.boxes.route.label:
  source: 8h0lo1
  linted: 7lvla1
  text: 路由
the-request-netfilter-and-dnat/figure1.boxes.route.note:
  source: r56imm
  linted: 2o0mah
  text: 根据目的地址
the-request-netfilter-and-dnat/figure1.boxes.input.note:
  source: mg4agb
  linted: ru5u1y
  text: 发给本节点
the-request-netfilter-and-dnat/figure1.boxes.forward.note:
  source: bjvib7
  linted: obtfi4
  text: 发给其他主机
the-request-netfilter-and-dnat/figure1.boxes.process.label:
  source: skeavu
  linted: ffea9j
  text: 本地进程
the-request-netfilter-and-dnat/figure1.boxes.post.note:
  source: ka2no3
  linted: 5bz6cn
  text: 数据包离开
the-request-netfilter-and-dnat/figure1.boxes.output.note:
  source: hztro2
  linted: aeq9bu
  text: 由本节点发出
the-reply-connection-tracking:
  source: 9eazh2
  linted: l27rdc
  text: |-
    ## 回包：连接跟踪

    服务端并不知道 Service 的存在，所以直接用自己的地址向客户端的地址回包（003-100）。上面那些规则都不处理回包，这件事靠的是内核的**连接跟踪**（connection tracking），简称 **conntrack**。第一个数据包经过时，它就记下了这次地址转换（003-96）：

    [[1]]

    每个表项包含两组地址。第一组是客户端发出的原始数据包，其中 `dst` 是 ClusterIP；第二组是内核预期收到的回包，其中 `src` 是 Pod 的地址。`TIME_WAIT` 表示连接已经关闭，它前面的数字是倒计时，表示再过多少秒就删除这个表项。

    回包与第二组地址匹配时，内核就做反向转换（003-83、003-101）。这次改的是回包的源地址，所以发生在 `POSTROUTING`，紧接着数据包就经网桥送到客户端（003-102）。`worker-2` 也会跟踪这个连接，但它始终只看到两个 Pod 的地址。

    :::source

    课程笔记说，网桥上的 ARP 找不到 Service（笔记称“服务”），数据包才走默认路由。实际上根本不会发出针对 ClusterIP 的 ARP 请求（003-94）。笔记认为地址改写发生在即将到达节点 `eth0` 的时候，实际是在路由之前的 `PREROUTING` 钩子处（003-95）。“连接跟踪”对应的英文是 connection tracking。容器崩溃不会改变 Pod 的地址（003-70）。

    :::
a-service-balances-connections:
  source: h9h9lt
  linted: qm4i7f
  text: |-
    ## Service 按连接做负载均衡

    只有连接的**第一个数据包**，内核才会去查 `nat` 规则。后续的数据包一律按 conntrack 表项处理，即使规则变了、kube-proxy 重启了也是如此（003-97）。正因为这样，[一个客户端的请求才可能全部落到同一个 Pod 上](./load-balancing.mdx)。

    在 Service 的 `spec` 中设置 `sessionAffinity: ClientIP` 后，节点还会记住选中的 Pod，供该客户端以后的连接使用，这就是**会话亲和性**（session affinity）。只要 Pod 保持就绪，亲和性就一直有效，直到客户端连续三小时（默认值）没有新建连接为止。

    选择的范围是**就绪**的端点（003-72）。没有配置就绪探针的 Pod，即使卡死了也算就绪（003-75）。如果没有就绪的 Pod，kube-proxy 会退而使用正在终止但仍在提供服务的 Pod。如果连这样的 Pod 也没有，它就添加一条拒绝连接的规则，客户端会立刻收到“connection refused”（连接被拒绝）。
build-a-service-by-hand:
  source: oo9zvs
  linted: k2dcuq
  text: |-
    ## 手工实现 Service

    kube-proxy 的规则没有什么特别之处，你自己也能写。挑一个没人用的地址，把它的某个端口重定向到 `catalog`：

    [[1]]

    只凭这一条规则，`worker-1` 上的所有 Pod 就有了一个可用的虚拟 IP。端口是从属于协议的，所以使用 `--dport` 必须同时指定 `-p`。如果 `--to-destination` 中不写端口，数据包的目的端口就还是 7000，Pod 会拒绝连接。

    其他节点上的 Pod 发出的数据包不经过 `worker-1`，所以这条规则对它们不起作用。甚至对这个节点自己也不起作用：

    [[2]]

    回头看看那张钩子示意图：本地进程发出的数据包是从 `OUTPUT` 开始走的。所以 kube-proxy 才要从两条链跳转到 `KUBE-SERVICES`。

    [[3]]
build-a-service-by-hand/View1.caption:
  source: 1avy7m
  linted: b6nat8
  text: 你写的规则在 `worker-1` 上改写目的地址，conntrack 再对回包做反向转换。
build-a-service-by-hand/View1.alt:
  source: j2kb7f
  linted: f0q9sq
  text: client 发往 10.150.0.5 的数据包，在 worker-1 上改为发往 catalog 的地址。客户端收到的回包来自 10.150.0.5。
more-than-one-backend:
  source: zqqeu6
  linted: 9njf2i
  text: |-
    ### 多个后端

    要在多个 Pod 之间做选择，规则需要用到 `statistic` 匹配：在到达这条规则的数据包中，它只按比例随机匹配一部分。再启动一个服务端，并把规则放进一条单独的链。用 `-N` 创建这条链，再在 `PREROUTING` 中加一条规则跳转过去：

    [[1]]

    平均而言，`canary` 会分到四分之一的连接，不过样本较小时，偏差可能很大。第二条规则必须接下剩余的全部连接，所以不设概率。如果某个连接一条规则都没匹配上，它的目的地址就还是虚拟 IP，哪儿也到不了。

    概率只针对到达这条规则的连接。假设要在这两条规则之间再插入一条，让第三个 Pod 在每 100 个连接中分到 15 个。能到达这条规则的只有 75 个，所以概率必须设为 15 / 75 = 0.2。

    [[2]]
a-rule-change-does-not-move-a-running-flow:
  source: x99dxj
  linted: m5ilqn
  text: |-
    ### 修改规则不影响已有的流

    UDP 没有连接，只有一条条独立的消息，称为**数据报**（datagram）。不过，conntrack 会把地址和端口都相同的数据报看作一条**流**（flow）。每个数据报都会刷新表项的有效期，所以客户端只要不换源端口，表项就可以一直保留下去。把一个 UDP 端口重定向到 `catalog`，用 `nc -u` 从源端口 6000 发送一个数据报。然后在最前面插入（`-I`）一条指向 `canary` 的规则，再发送一个：

    [[1]]

    第二个 `src` 仍然是 `catalog` 的地址，可见新规则根本没有用上。`conntrack -D` 可以删除符合过滤条件的表项，条件可以是协议（`-p`）、原始源地址（`-s`）和原始目的地址（`-d`）等。删除之后，下一个数据报就又算作第一个数据包了：

    [[2]]

    要先改规则，再删表项，否则下一个数据报可能又把旧表项建了回来。UDP Service 的某个端点消失时，这两步 kube-proxy 都会做。尽量不要用 `conntrack -F`，它会把节点上其他所有流的记录一并清掉。

    [[3]]
when-a-pod-calls-itself:
  source: 5gtb1l
  linted: a1i5mj
  text: |-
    ## Pod 访问自己

    Pod 访问自己所属的 Service 时，选中的端点可能恰好是它自己。这时数据包会在节点上掉头返回，这种路径称为**发夹**（hairpin）。经过 DNAT，数据包的源地址和目的地址就成了同一个。从外部收到的数据包，源地址却是本机地址，Linux 把这种包称为**火星包**（martian packet），会直接丢弃，不作任何回应。

    端点的链中那条 `KUBE-MARK-MASQ` 规则，就是用来避免这个问题的。它匹配源地址为端点自身的数据包，并打上**标记**（mark）。标记是内核附在数据包上的一个数字，供后面的规则判断。到了 `POSTROUTING`，另一条规则会对带标记的包做**地址伪装**（masquerade），也就是用节点出接口的地址做 SNAT。这样，在 Pod 看来，请求来自所在的节点，于是它向节点回包，节点再把两次转换都还原。

    此外，数据包从网桥的哪个端口进来，还得从哪个端口出去，而网桥通常不允许这样转发。因此，网络插件会为每个 Pod 的端口开启**发夹模式**（hairpin mode）；或者把网桥设为混杂模式，让节点也收到一份数据包，再由节点路由。开启了发夹模式的端口，在 `ip -d link` 的输出中带有 `hairpin on`。

    对于[来自 Pod 网络之外的流量](./ingress-l4.mdx#why-the-pod-sees-a-nodes-address)，Service 自己的链也会打上同样的标记。带标记的数据包在 `KUBE-POSTROUTING` 中做地址伪装：

    [[1]]

    `-P` 这一行是链的默认动作。`-A` 开头的各行是链中的规则，从 1 开始编号，所以执行 `iptables -t nat -D POSTROUTING 2` 会删掉最后一条。规则的顺序很重要，因为一旦匹配到动作为 `ACCEPT` 的规则，这条链就到此结束。

    [[2]]
when-connection-tracking-fails:
  source: 1ddoam
  linted: mvw0hh
  text: |-
    ## 连接跟踪出故障时

    NAT 依赖 conntrack，所以 conntrack 出问题时，现象就是所有 Pod 都正常，访问却超时。下列原因中有两个与内核参数有关，参数可以用 `sysctl NAME` 读取，用 `sysctl -w NAME=VALUE` 修改：

    [[1]]

    - **表满了**。表项数达到上限后，内核会丢弃新连接的第一个数据包。TCP 连接关闭后，表项还要保留两分钟，所以清空表只能管一时，应该调高上限。在真实集群中，还要调高 kube-proxy 配置里的 `conntrack.min`，因为 kube-proxy 每次启动都会重新设置这个上限。
    - **回包绕过了 netfilter**。如果客户端和服务端接在同一个网桥上，回包可以直接通过网桥送达。只要 `bridge-nf-call-iptables` 不是 1，conntrack 就看不到这个回包，回包到达时源地址仍是 Pod 的地址，因而被客户端拒绝。表项则一直停留在 `[UNREPLIED]`。
    - **数据包未被跟踪**。`raw` 表中动作为 `NOTRACK` 的规则会让数据包跳过 conntrack，NAT 也就随之跳过。这时不会产生表项，ClusterIP 也不会被替换。用 `iptables -t raw -S` 找到这条规则，再用 `iptables -t raw -D CHAIN NUMBER` 删除。

    [[2]]
what-the-rules-cost:
  source: spong7
  linted: o4dqzt
  text: |-
    ## 规则的开销

    前面的 Service 用了五条规则：Service 本身两条，端点三条。如果 Service 有四个端点，每个节点上就需要 2 + 4 × 3 = 14 条。而且，每个 Service 端口在 `KUBE-SERVICES` 中都有一条规则，连接的第一个数据包要与它们逐条比较。

    kube-proxy 目前仍默认使用 iptables（003-84），但它还有[另外两种模式](./kube-proxy.mdx)。这两种模式都用**哈希表**（hash table）查找 Service，无论规模多大，耗时都差不多。一种基于 nftables，另一种基于 IPVS。IPVS 是内核中的负载均衡器，出自 Linux Virtual Server 项目，支持 TCP、UDP 和 SCTP（003-85、003-86、003-87）。有些网络插件则用 eBPF 程序完全取代了 kube-proxy（003-76）。

    :::source

    课程笔记说，后续流量都会发往同一个 Pod，除非发生扩缩容（原文为“除非發生任何擴展事件”）。实际上 Pod 是按连接选择的，扩缩容也不会改变已有的选择（003-97）。笔记所说的“健康”Pod，其实是就绪的 Pod（003-75）。笔记把 IPVS 当作 1.11 的新功能来介绍（003-84），并认为它与 iptables 可以互换。实际上在 IPVS 模式下，节点持有 ClusterIP，数据包在 `INPUT` 处理，各端点轮流接收连接（003-92）。

    :::
more-practice:
  source: 9fdn2f
  linted: j22son
  text: |-
    ## 更多练习

    [[1]]
firewalls-on-the-nodes:
  source: pevup2
  linted: i5bxd5
  text: |-
    ### 节点上的防火墙

    不带 `-t` 时，`iptables` 操作的是 `filter` 表，在这张表中，结果由最先匹配的 `ACCEPT` 或 `DROP` 规则决定。节点的防火墙可能在两条链上破坏[网络模型](./network-model.mdx)：kubelet 的探测要经过 `OUTPUT`，Pod 之间的流量则要经过两端节点的 `FORWARD`。

    很多防火墙会丢弃所有未经规则放行的数据包，这种默认动作用 `-P` 设置。在服务端所在的节点上试一试：

    [[1]]

    现在放行 `worker-1` 上的 Pod。回包不用另写规则，因为 kube-proxy 已经添加了一条规则，放行已建立的连接：

    [[2]]
troubleshooting:
  source: uil8iq
  linted: nglvyz
  text: |-
    ## 故障排查

    需要在节点上执行的命令，都在**客户端**所在的节点上执行。

    | 现象 | 可能的原因 | 命令 |
    | --- | --- | --- |
    | 连接立刻被拒绝 | 没有就绪的端点，或 `targetPort` 写错了 | `kubectl get endpointslices` |
    | 超时，表项为 `[UNREPLIED]` | 回包丢失，或绕过了 netfilter | `conntrack -L -d CLUSTER-IP` |
    | 超时，且没有表项 | 表满了，或数据包未被跟踪 | `sysctl net.netfilter.nf_conntrack_count`、`iptables -t raw -S` |
    | Pod IP 能通，ClusterIP 不通 | 网络正常，问题可能出在规则上 | `iptables -t nat -S` |
    | 只有 Pod 访问自己时失败 | 没有做地址伪装，或未开启发夹模式 | `iptables -t nat -S POSTROUTING`、`ip -d link` |
summary:
  source: dbiw6p
  linted: hzz88h
  text: |-
    ## 小结

    - 在 iptables 模式下，ClusterIP 只存在于规则中，这些规则由 kube-proxy 写到每个节点上。
    - 客户端所在节点在路由之前选出端点，并对第一个数据包做 DNAT。
    - 后续的数据包和回包都由 conntrack 转换，所以 Service 均衡的是连接，而不是请求。
    - 修改规则只影响新的流。已有的流要等 conntrack 表项删除后才会切换。
    - 发夹连接还需要 SNAT；如果使用网桥，还要开启发夹模式或混杂模式。
    - Service 和端点越多，规则就越多。
quiz:
  source: blfc9b
  linted: u92yi1
  text: |-
    ## 测验

    [[1]]
further-reading:
  source: 9nlqpi
  linted: 6edccz
  text: |-
    ## 延伸阅读

    - Kubernetes 文档：[虚拟 IP 和 Service 代理](https://kubernetes.io/docs/reference/networking/virtual-ips/)
    - Kevin Sookocheff：[Kubernetes 网络模型指南](https://sookocheff.com/post/kubernetes/understanding-kubernetes-networking-model/)
    - [netfilter 项目文档](https://www.netfilter.org/documentation/)
