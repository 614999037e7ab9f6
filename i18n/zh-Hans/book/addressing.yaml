meta.description:
  source: btry15
  linted: zh1t8p
  text: 如何手动或通过 DHCP 为主机分配地址，子网掩码写错会有什么后果，以及组播和特殊网段各是什么意思。
(top):
  source: qu2iq1
  linted: krgeog
  text: |-
    一台笔记本电脑能连上路由器，却连不上隔壁房间的打印机。没有设备出故障，笔记本的地址也没错，错的只是斜杠后面的那个数字。

    这个数字是[前缀长度，也就是子网掩码](./ip-classes.mdx#networks-masks-and-cidr)，主机靠它判断哪些地址与自己在同一条链路上。在图中的例子里，笔记本是 `10.8.0.20`，网关是 `10.8.0.1`，打印机 `10.8.0.70` 则在另一条链路上。试试看，前缀长度取哪些值时能 ping 通。

    [[1]]
(top)/explorable1.title:
  source: d7wih8
  linted: eunmrz
  text: 掩码写错的后果
(top)/explorable1.caption:
  source: fc0ia1
  linted: 00xm1j
  text: 笔记本访问不了打印机。找出能让它连通的掩码。
(top)/explorable1.alt:
  source: 86eq7a
  linted: zmc6vc
  text: 笔记本发出的 ping 要么经过网关到达打印机，要么还没离开本链路就失败了。
(top)/explorable1.controls.prefix.label:
  source: j496h1
  linted: ommvo7
  text: 笔记本的掩码
(top)/explorable1.pictures.0.signs.0.label:
  source: 1n8uf4
  linted: 7c7fgt
  text: 询问到此为止
(top)/explorable1.pictures.0.signs.1.label:
  source: aqydb7
  linted: 4lj8cb
  text: 链路 1
(top)/explorable1.pictures.0.signs.2.label:
  source: ywv4a6
  linted: rozyms
  text: 链路 2
(top)/explorable1.results.0.text:
  source: uhh6n3
  linted: cnm22j
  text: '**笔记本没有默认路由**。前缀为 /<<prefix>> 时，连网关都像是在另一条链路上。'
(top)/explorable1.results.1.text:
  source: o0sldy
  linted: dy7f1k
  text: '**没有应答**。/<<prefix>> 网段把打印机也包括了进来，所以笔记本在本链路上找它。'
(top)/explorable1.results.2.text:
  source: ajucfq
  linted: n7v3oo
  text: '**ping 通了**。打印机在这个 /26 网段之外，所以笔记本把包交给网关。'
(top)/explorable1.results.3.text:
  source: mjjkzv
  linted: nhaq9r
  text: '**ping 通了**，但笔记本会把地址大于 10.8.0.31 的邻居误当成远端主机。'
configure-a-small-network:
  source: xuidzf
  linted: 6nm6ig
  text: |-
    ## 配置一个小型网络

    用[网络命名空间](./network-model.mdx#a-network-namespace-is-a-private-network-stack)可以在一个节点上模拟多台主机。下面的脚本创建图中的三台主机，并用 [veth pair](./cni.mdx#what-has-to-happen-for-each-pod) 把它们连起来：

    [[1]]

    `ip netns exec HOST COMMAND` 可以在其中一台主机上执行命令，`ip -n HOST …` 则是 `ip netns exec HOST ip …` 的简写。

    每条链路都需要自己的子网。其中第一个地址是**网络地址**（network address），用来标识子网；最后一个是**广播地址**（broadcast address），可以送达子网内的所有主机。假设要把 `10.8.0.0/24` 分给两条链路，一条有 50 台主机，另一条有 10 台，就先安排较大的子网：`10.8.0.0/26` 到 `.63` 为止，后面正好接上 `10.8.0.64/28`。路由器在两个子网中各有一个地址。每台主机在自己的子网中有一个地址，还有一条指向路由器的默认路由：

    [[2]]

    你添加的只有第一条路由，第二条是内核根据地址和前缀长度推导出来的。路由器不需要再加路由，也是这个原因。测试一下网络：

    [[3]]
configure-a-small-network/figure1.caption:
  source: 6eswqr
  linted: wk824z
  text: 路由器同时接在两条链路上，在每条链路上的地址各不相同。
configure-a-small-network/figure1.alt:
  source: nok7ra
  linted: xwtrxr
  text: 笔记本（10.8.0.20）和路由器的 eth1（10.8.0.1）位于 10.8.0.0/26。打印机（10.8.0.70）和路由器的 eth2（10.8.0.65）位于 10.8.0.64/28。
configure-a-small-network/figure1.boxes.gateway.label:
  source: ve3jc0
  linted: mto53q
  text: gateway
configure-a-small-network/figure1.boxes.gateway.note:
  source: mi3b4a
  linted: ia8dxi
  text: 路由器
configure-a-small-network/figure1.boxes.laptop.label:
  source: yujicq
  linted: 74jt63
  text: laptop
configure-a-small-network/figure1.boxes.printer.label:
  source: xrusrb
  linted: xtgrcf
  text: printer
configure-a-small-network/View1.caption:
  source: jiar2i
  linted: fxlxy1
  text: 打印机不在笔记本的子网内，所以请求和应答都要经过 `gateway`。
configure-a-small-network/View1.alt:
  source: dem5wy
  linted: 32aan3
  text: ping 从主机 laptop 出发，经过路由器 gateway，到达主机 printer。
configure-a-small-network/View2.caption:
  source: ggrsvu
  linted: 1vjs6t
  text: 你可以输入其他网段，验证自己算得对不对。
configure-a-small-network/View2.alt:
  source: fcsqy5
  linted: 11o6h7
  text: 172.16.0.0/12 的二进制位、掩码和地址范围，其中包含 172.20.5.9。
when-the-mask-is-wrong:
  source: ia5any
  linted: meucu1
  text: |-
    ### 掩码写错了会怎样

    前缀**太短**，主机会把远端主机当成邻居；前缀**太长**则正好相反。如果连网关都被当成远端主机，内核就会拒绝添加默认路由。

    要改正掩码，先用 `ip addr flush dev eth0` 清除地址，该接口的路由也会随之删除，再把两者重新加上。这会切断该接口上的 SSH 会话，所以在真实机器上要通过控制台操作。

    [[1]]
dhcp-addresses-from-a-server:
  source: lbmrt2
  linted: 68h9hv
  text: |-
    ## DHCP：由服务器分配地址

    手动输入地址很容易犯这类错误，所以大多数主机通过 **DHCP**（动态主机配置协议）获取地址。服务器从**地址池**（pool）中取出一个地址，限期借给主机使用，这称为**租约**（lease）；掩码和网关也会一并下发。

    [[1]]

    在 `gateway` 上启动服务进程 `dnsmasq`。它还兼做 DNS，这里用 `--port=0` 关掉这项功能。如果不加 `--dhcp-option`，它会把自己指定为网关。然后在笔记本上运行一次客户端 `dhcpcd`，同时用 `tcpdump` 打印链路上的数据包：

    [[2]]

    客户端既没有地址，也不知道服务器在哪里，所以它以 `0.0.0.0` 为源地址，向**受限广播**（limited broadcast）地址 `255.255.255.255` 发送，链路上的每台主机都能收到（000-102）。这个地址只能用作目的地址，路由器也不转发这种包，因此每条链路上都得有服务器，或者有代为转发消息的中继。

    如果没有服务器应答，或者地址池已经耗尽，`dhcpcd` 就会自选一个[链路本地地址](./ip-classes.mdx#link-local)，这种地址只在本链路有效（000-108、000-109）。笔记本上出现这种地址，说明 DHCP 有问题；云平台则是有意使用它：虚拟机从位于 `169.254.169.254` 的元数据服务读取自己的配置。

    要修改服务进程的选项，先用 `pkill dnsmasq` 停止它，再重新启动。已有的租约会保留。

    [[3]]
dhcp-addresses-from-a-server/figure1.caption:
  source: lhyye5
  linted: 8ymi1m
  text: DHCP 的四条消息按首字母合称 DORA。
dhcp-addresses-from-a-server/figure1.alt:
  source: cjyuhr
  linted: 0ebe5a
  text: 客户端广播 Discover，服务器发送 Offer，客户端广播 Request，服务器发送确认。
dhcp-addresses-from-a-server/figure1.lanes.0:
  source: 086xb1
  linted: mhs9a5
  text: 客户端
dhcp-addresses-from-a-server/figure1.lanes.1:
  source: qffygr
  linted: 8yrz7c
  text: 服务器
dhcp-addresses-from-a-server/figure1.messages.0.label:
  source: toe7p9
  linted: rpjblp
  text: Discover：有服务器吗？
dhcp-addresses-from-a-server/figure1.messages.1.label:
  source: fkoyxb
  linted: r3zry8
  text: Offer：用这个地址吧
dhcp-addresses-from-a-server/figure1.messages.2.label:
  source: uomi4r
  linted: p68zxx
  text: Request：我接受
dhcp-addresses-from-a-server/figure1.messages.3.label:
  source: kdktyj
  linted: 2b7cwh
  text: ACK：归你了
multicast-one-packet-for-a-group:
  source: 9fy8gn
  linted: ynmd2g
  text: |-
    ## 组播：一个包发给一组主机

    向[组播组](./ip-classes.mdx#link-local) `224.0.0.1` ping 一次，就能找出链路上的邻居（000-106）。这需要一条路由，用来选定发包的那一个接口；还要改一个内核参数，因为 Linux 默认忽略这种 ping：

    [[1]]

    应答来自笔记本自己的地址。发往 `224.0.0.0/24` 内各组的包，路由器不会转发。

    [[2]]
special-addresses:
  source: 6gs6ga
  linted: wh72qq
  text: |-
    ## 特殊地址

    除了[回环、链路本地和私有网段](./ip-classes.mdx#special-addresses)以及许多组播组，还有几个网段也不在互联网上路由。`100.64.0.0/10` 由各运营商在内部网络中共用。`192.0.2.0/24`、`198.51.100.0/24` 和 `203.0.113.0/24` 供文档举例。`240.0.0.0/4` 是保留网段：Linux 可以使用，但许多系统和路由器会丢弃这类包。
the-three-meanings-of-0000:
  source: sbvl6m
  linted: 5zmqt1
  text: |-
    ### 0.0.0.0 的三种含义

    用作数据包的源地址时，`0.0.0.0` 表示“我还没有地址”；按照标准，它所在的 `0.0.0.0/8` 只能用作源地址。在路由表中，`0.0.0.0/0` 是默认路由。而服务进程监听 `0.0.0.0`，表示在本机的所有地址上接受连接（000-103）。

    :::source

    课程笔记把 A 类地址的终点写成了 1226.255.255.255，其中的第一段是 126 的笔误（000-94）。笔记称 255.255.255.255 是整个网络的“广播地址”，其实它只限于一条链路（000-102）。笔记把地址 0.0.0.0 与前缀 0.0.0.0/0 混为一谈（000-103），还把“组播地址”224.0.0.1 与路由器发现协议 IRDP 绑在了一起（000-107）。笔记说 169.254.x.x 意味着“网络不能正常运行”，这与 RFC 3927 不符（000-109）。loopback 地址在笔记中称为“回环地址”。

    :::
size-the-cluster-cidr:
  source: qi0inq
  linted: 46oc0o
  text: |-
    ## 确定集群 CIDR 的大小

    kube-controller-manager 把[集群 CIDR](./ip-classes.mdx#nodes-pods-and-services)（即它的 `--cluster-cidr` 参数）切开，每个节点一段。网段的起点是其大小的整数倍：/26 有 64 个地址，从 `.0`、`.64`、`.128` 或 `.192` 开始。

    每段越小，能容纳的节点越多，但节点上的 110 个 Pod 每个都需要地址，另有[三个地址要保留](./cni.mdx#when-addresses-run-out)。

    [[1]]
size-the-cluster-cidr/explorable1.title:
  source: 36jlrv
  linted: 8vsrfi
  text: 把集群网段分给六个节点
size-the-cluster-cidr/explorable1.caption:
  source: yodmhb
  linted: 3j2f3t
  text: 拖动两条分隔线，让六个节点都容得下 110 个 Pod。
size-the-cluster-cidr/explorable1.alt:
  source: thbjfa
  linted: knl5r1
  text: 两条分隔线把 Pod 地址的各个位分给集群、节点和 Pod。六个节点依次从集群网段中取走一段，直到取完为止，并各自统计 110 个 Pod 中有多少分到了地址。
size-the-cluster-cidr/explorable1.controls.prefix.label:
  source: ib5y5b
  linted: w9fslb
  text: 集群 CIDR 前缀
size-the-cluster-cidr/explorable1.controls.mask.label:
  source: de2jjb
  linted: l3on8v
  text: Pod CIDR 前缀
size-the-cluster-cidr/explorable1.results.0.text:
  source: pw8qyp
  linted: p93szv
  text: '**6 个节点中有 <<unassigned>> 个没有 Pod CIDR**，上面的 Pod 拿不到地址。'
size-the-cluster-cidr/explorable1.results.1.text:
  source: e3l63z
  linted: aqqmrk
  text: '**每个节点只放得下 110 个 Pod 中的 <<podsPerNode>> 个**，因为它的 Pod CIDR 太小。'
size-the-cluster-cidr/explorable1.results.2.text:
  source: yrgil6
  linted: xuw3aj
  text: '**每个节点都有 Pod CIDR**，集群可以扩大到 <<blocks>> 个节点。'
quiz:
  source: blfc9b
  linted: u92yi1
  text: |-
    ## 测验

    [[1]]
further-reading:
  source: ontw8h
  linted: 7qrlkb
  text: |-
    ## 延伸阅读

    - 关于 DHCP 的 [RFC 2131](https://www.rfc-editor.org/rfc/rfc2131)，以及关于链路本地地址的 [RFC 3927](https://www.rfc-editor.org/rfc/rfc3927)
    - [IANA 特殊用途地址登记表](https://www.iana.org/assignments/iana-ipv4-special-registry/)
