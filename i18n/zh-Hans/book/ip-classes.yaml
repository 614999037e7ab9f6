meta.description:
  source: t6650k
  linted: 77a4lz
  text: 地址分类、CIDR、路由、特殊地址与私有地址，以及如何给集群选择不与其他网络重叠的网段。
(top):
  source: xw6ljl
  linted: gwf2h5
  text: |-
    办公网里的服务器，你的 Pod 都访问得到，唯独 `10.244.0.80` 这台数据库不行。数据库运行正常，办公网的防火墙连一次连接尝试都没记录到。更奇怪的是，地址里只要改一个数字，就一切正常。

    [[1]]

    要弄清原因，得学会像 Linux 那样读地址。
(top)/explorable1.title:
  source: a0i4d4
  linted: mo68hu
  text: 一个数字之差
(top)/explorable1.caption:
  source: ei9iyf
  linted: yvv60x
  text: Pod `web` 访问路由器后面的办公网数据库。看看数据包止步于哪里。
(top)/explorable1.alt:
  source: 8x9fb6
  linted: qa8qga
  text: 发往 10.244.0.80 的数据包到不了路由器，发往 10.245.0.80 的则到达了数据库。
(top)/explorable1.controls.address.label:
  source: 8hwlqe
  linted: hvr52k
  text: 数据库地址
(top)/explorable1.results.0.text:
  source: ythnpe
  linted: 6s16jy
  text: '**数据库有应答**。'
(top)/explorable1.results.1.text:
  source: xqxza2
  linted: wfrl3i
  text: '**没有应答**。数据包根本到不了路由器，发往 `10.245.0.80` 的却能到。'
classes-are-history:
  source: 9ncbyo
  linted: 9ve0nj
  text: |-
    ## A 到 E 五类地址

    IPv4 地址共 32 位，四段数字各占 8 位。路由器记不住四十亿个地址，只能按网段来处理：前面若干位表示网络，其余各位表示网络里的主机。

    那么网络位到底有多少位？过去，看地址本身就知道，因为前导位决定了它的**类别**（class）（000-94、000-95、000-96、000-97、000-98、000-99、000-100、000-101）：

    | 类别 | 前导位 | 第一段数字 | 网络位数 | 主机数 |
    | --- | --- | --- | --- | --- |
    | A | `0` | 0–127 | 8 | 16,777,214 |
    | B | `10` | 128–191 | 16 | 65,534 |
    | C | `110` | 192–223 | 24 | 254 |
    | D | `1110` | 224–239 | 无 | 组播 |
    | E | `1111` | 240–255 | 无 | 保留 |

    照这个规则，`10.244.0.80` 和 `10.245.0.80` 同属一个 A 类网络，差一个数字不该有影响。可见 Linux 一定把界线划在了别处。如今只有 `ifconfig` 这类老工具，还会在没有别的依据时按类别推断。

    [[1]]
networks-masks-and-cidr:
  source: jxvsza
  linted: xnnqsx
  text: |-
    ## CIDR：前缀与子网掩码

    类别之所以被弃用，是因为三种大小实在太少。办公室有 300 台主机，C 类就装不下了，再大一档却能容纳 65,534 台。

    所以 **CIDR**（无类别域间路由）把大小直接写在斜杠后面。`10.244.0.0/24` 的前 24 位固定，称为**前缀**（prefix），其余各位可变（003-185、003-186、003-187、003-188）。前缀每多一位，网段就小一半。

    主机自己所在的网段叫**子网**（subnet）。主机会在自己的**链路**（link）上，也就是本地网络里找这些地址，发往其他地址的包则交给路由器，即它的**网关**（gateway）。我们的 Pod `web` 是 `10.244.0.2/24`。

    [[1]]

    这是第一条线索。前缀是 /24 时，`web` 把所有 `10.244.0.x` 都当成邻居，`10.245.0.80` 却不在其中。如果前缀再长一些，发往数据库的包就能送到网关，而 Pod 的网关就是它所在的节点。至于节点会怎么处理，还得接着看。

    子网的第一个和最后一个地址不能分给主机。老一些的工具把前缀写成**子网掩码**（subnet mask）：/8 是 `255.0.0.0`，/16 是 `255.255.0.0`，/24 是 `255.255.255.0`。

    [[2]]
networks-masks-and-cidr/explorable1.title:
  source: c99426
  linted: tmbo8g
  text: 前缀决定 web 找不找网关
networks-masks-and-cidr/explorable1.alt:
  source: jjomh9
  linted: u4xsc8
  text: 前缀为 24 位或 25 位时，数据库的地址在 web 的子网里，web 就在自己的链路上找它，却得不到应答。从 26 位起，两者的前缀不同了，web 就把数据包发给网关。
networks-masks-and-cidr/explorable1.controls.prefix.label:
  source: 9yq88t
  linted: b8xcaw
  text: 前缀长度
networks-masks-and-cidr/explorable1.results.0.text:
  source: p8tsu6
  linted: rwycr6
  text: 当成了邻居
networks-masks-and-cidr/explorable1.results.1.text:
  source: nc9pv3
  linted: ph8j4h
  text: 交给了网关
routes-where-a-packet-goes-next:
  source: 6tvtxa
  linted: ny1lb8
  text: |-
    ## 路由与最长前缀匹配

    每台主机都有一张表，表里每条**路由**（route）都规定了某个网段的包往哪里发。节点的路由如下：

    [[1]]

    从下往上看。节点所在的子网直连在网络接口 `eth0` 上。每个节点还有一个供自己的 Pod 使用的网段，称为 **Pod CIDR**。去 `worker-2` 的 Pod CIDR 要经由（`via`）那个节点，去本节点的则走接口 `cni0`。**默认路由**（default route）指向路由器，它是 `0.0.0.0/0` 的简写，所以匹配任何地址（000-104）。

    于是有两条路由匹配我们的数据库。这时不论先后顺序，都以更具体的那条为准，这就是**最长前缀匹配**（longest prefix match）。可以直接问节点会怎么选：

    [[2]]

    一个数字之差的谜底揭开了。数据库的地址落在 Pod CIDR 里，所以集群只在自己的 Pod 里找它。没有 Pod 应答，Linux 也不会再试次优的路由。

    [[3]]
routes-where-a-packet-goes-next/explorable1.title:
  source: ch2k98
  linted: 0a7084
  text: 数据包走前缀最长的那条路由
routes-where-a-packet-goes-next/explorable1.caption:
  source: vb13tu
  linted: ot5lt2
  text: 图中是节点的路由，前缀越长越靠上。`default` 通向路由器，`dev cni0` 通向本节点的 Pod。
routes-where-a-packet-goes-next/explorable1.alt:
  source: ejytz2
  linted: 4ehd03
  text: 10.245.0.80 只有默认路由覆盖，它有应答。10.244.0.80 还被通往本节点 Pod 的路由覆盖，这条路由优先，所以 ping 出不了节点。
routes-where-a-packet-goes-next/explorable1.pictures.0.steps.0.label:
  source: uoazd0
  linted: psftt8
  text: 位于 10.245.0.80
routes-where-a-packet-goes-next/explorable1.pictures.0.steps.1.label:
  source: iumm50
  linted: 0wdxis
  text: 位于 10.244.0.80
routes-where-a-packet-goes-next/explorable1.results.0.text:
  source: sedkwa
  linted: ve5v5q
  text: '**通往本节点 Pod 的路由优先于默认路由**，所以 ping 出不了节点。'
plan-a-clusters-addresses:
  source: yfnzzh
  linted: wc1krq
  text: |-
    ## 消除重叠

    既然最长的前缀优先，加一条前缀更长的路由不就行了？/32 只有一个地址，比任何网段都优先。用 `nc -z` 测试一下，它只建立连接，可以排除密码和驱动的问题：

    [[1]]

    节点通了，可是 Pod 还有它自己的路由：

    [[2]]

    从第二行看，数据库是邻居，所以 Pod 根本不会请节点转发这个包。防火墙什么也没看到，就是这个原因。这里也可以再打个补丁，但总有一天，某个新 Pod 会分到这个地址。改用域名也没用，解析出来还是这个地址，所以**总得有一方换地址**。

    [[3]]

    节点的 Pod CIDR 不能修改，所以要给集群换网段，通常得替换每一个节点。那就只好给数据库换个新地址，或者加一个使用新地址的代理。可是该用哪个地址？
plan-a-clusters-addresses/explorable1.title:
  source: uuiu92
  linted: jygini
  text: 前缀更长的路由帮得了节点，却帮不了它的 Pod
plan-a-clusters-addresses/explorable1.caption:
  source: f5tpvd
  linted: h4sgqb
  text: 每个发送方都有自己的路由。`dev` 表示直接在自己的链路上找这个地址。
plan-a-clusters-addresses/explorable1.alt:
  source: l2wpww
  linted: c2ngxd
  text: 加了 /32 路由，worker-1 能访问数据库，Pod web 却仍在自己的子网里找它。数据库改用 10.245.0.80 后，Pod 就能通过默认路由访问它。
plan-a-clusters-addresses/explorable1.controls.address.label:
  source: 8hwlqe
  linted: hvr52k
  text: 数据库地址
plan-a-clusters-addresses/explorable1.pictures.0.steps.0.label:
  source: n7l67v
  linted: muevs9
  text: 节点（加了 /32）
plan-a-clusters-addresses/explorable1.pictures.0.steps.1.label:
  source: j21bgt
  linted: crugjq
  text: 节点上的 Pod
plan-a-clusters-addresses/explorable1.results.0.text:
  source: o25r4s
  linted: 6sc2x0
  text: '**Pod 自己的路由仍会截走数据包**。必须有一方换地址，重叠才会消除。'
plan-a-clusters-addresses/explorable1.results.1.text:
  source: bepv36
  linted: t5wkt7
  text: '**节点和 Pod 都通了**，因为新地址在集群的网段之外。'
special-addresses:
  source: ygjmyo
  linted: hkt625
  text: |-
    ## 特殊地址：回环地址与 0.0.0.0

    地址光是没人用还不够，因为有些地址过不了路由器。

    [[1]]

    发往**回环**（loopback）网段 `127.0.0.0/8` 的包，连本机都不会离开（000-105）。每个 Pod 都有自己的回环接口，由其中的容器共用。服务进程可以选择在自己的哪个地址上监听，这时 `0.0.0.0` 表示全部地址。
special-addresses/explorable1.title:
  source: 142p6c
  linted: ac7ylk
  text: 不是每个地址都过得了路由器
special-addresses/explorable1.caption:
  source: 1v6wlo
  linted: ez1z2o
  text: '`worker-1` 向三种地址发 ping。主机下方的线标出了每个 ping 能走多远。'
special-addresses/explorable1.alt:
  source: ujomuo
  linted: 3s5y8m
  text: 发往 127.0.0.1 的 ping 不会离开本机。发往链路本地地址的能到达邻居，发往普通地址的则能通过路由器。
special-addresses/explorable1.pictures.0.steps.0.label:
  source: hefavk
  linted: 1slvfk
  text: 回环 127.0.0.1
special-addresses/explorable1.pictures.0.steps.1.label:
  source: apbl6m
  linted: o3iuhn
  text: 链路本地 169.254.x
special-addresses/explorable1.pictures.0.steps.2.label:
  source: dn0aqu
  linted: azntw2
  text: 普通 10.245.x
special-addresses/explorable1.results.0.text:
  source: 9ufja8
  linted: xg0ju9
  text: '**回环地址出不了本机，链路本地地址出不了所在链路**。普通地址不论私有还是公网，都能通过路由器。'
link-local:
  source: gd631q
  linted: qwxivt
  text: |-
    ## 链路本地地址、广播与组播

    `169.254.0.0/16` 也不行，因为路由器不转发这个网段的包。[没有 DHCP 服务器](./addressing.mdx#dhcp-addresses-from-a-server)分配地址时，主机会从中自选一个**链路本地**（link-local）地址（000-108）。

    还有些地址也不能用，因为它们同时代表多台主机。**广播**（broadcast）发给所有主机；**组播**（multicast）使用 D 类地址，只发给加入了某个组的主机：

    | 目的地址 | 接收者 |
    | --- | --- |
    | 子网的最后一个地址 | 该子网的所有主机 |
    | `255.255.255.255` | 本链路上的所有主机 |
    | `224.0.0.1` | 本链路上所有主机组成的组 |

    [[1]]
private-addresses:
  source: wma41s
  linted: j8kv4i
  text: |-
    ## 私有地址

    公网地址很紧缺，所以数据库通常使用**私有地址**（private address）。互联网不路由这些地址，因此谁都可以用。RFC 1918 在 A、B、C 三类中各留出了一个网段：`10.0.0.0/8`、`172.16.0.0/12` 和 `192.168.0.0/16`（000-110、000-111、000-112）。办公网、VPN 和集群都从这三个网段里取地址，我们的冲突就是这么来的。

    /12 到哪里结束？前 8 位固定了第一段数字，接下来的 4 位固定了第二段的一半。剩下的一半有 2⁴ = 16 种取值，这里是 16 到 31。

    我们的数据库只需要一个 Pod 不用的私有地址，于是换到 `10.245.0.80`：

    [[1]]
read-the-error:
  source: icwose
  linted: swvu2f
  text: |-
    ## No route to host，还是 connection refused？

    应用还是连不上。难道又有地址重叠？它访问的是 5433 端口，我们也照样试试：

    [[1]]

    地址重叠时的 `No route to host` 说明很可能连机器都没找到。`Connection refused` 通常表示包已经送到，却没有进程接受，这时该查的是目的端，而不是路由。超时则说明数据包半路丢了，往往是被防火墙或 [NetworkPolicy](./isolation.mdx) 丢弃的。

    [[2]]
read-the-error/explorable1.title:
  source: deafvv
  linted: 9kd6gu
  text: 从报错能看出数据包走到了哪里
read-the-error/explorable1.caption:
  source: g69wac
  linted: 6t1uib
  text: '`web` 尝试连接数据库，三次都失败了，但失败的位置各不相同。'
read-the-error/explorable1.alt:
  source: h0ttg8
  linted: 39tcn5
  text: 地址重叠时，数据包止步于 web。防火墙会在半路丢弃数据包。端口不对时，数据包能到达数据库，但遭到拒绝。
read-the-error/explorable1.pictures.0.steps.0.label:
  source: 3aaxks
  linted: yyjzl7
  text: 地址重叠
read-the-error/explorable1.pictures.0.steps.1.label:
  source: w8ixjd
  linted: b8p0op
  text: 防火墙
read-the-error/explorable1.pictures.0.steps.2.label:
  source: 3hxkkq
  linted: 1ki5m3
  text: 端口不对
read-the-error/explorable1.results.0.text:
  source: sjqtsc
  linted: r9i4r9
  text: '**只有连接被拒绝，才说明数据包到了**，这时该查的是目的端，而不是路由。'
nodes-pods-and-services:
  source: 8qklhq
  linted: 85tuip
  text: |-
    ## 集群 CIDR、Pod CIDR 与 Service CIDR

    改对端口，数据库就恢复了。不过刚才选地址时只考虑了 Pod，而集群共有三个网段。节点网络由云平台或数据中心提供，Service 使用 **Service CIDR**（Service 网段）。

    Pod 使用**集群 CIDR**（cluster CIDR）。每个节点的 Pod CIDR 都是其中的一段，节点再从这一段里给自己的 Pod 分配地址（003-51）。这样，一条路由就能覆盖一个节点上的全部 Pod。

    [[1]]

    由此得出规则：**三个网段既不能相互重叠，也不能与集群需要访问的任何网络重叠**（000-113）。幸好，我们的数据库在这三个网段之外：

    [[2]]
nodes-pods-and-services/explorable1.title:
  source: nq4h60
  linted: 0i1u8k
  text: 集群有三个网段，分别用于 Pod、Service 和节点
nodes-pods-and-services/explorable1.caption:
  source: v1u0jh
  linted: 39neup
  text: 每个节点有一个自己的地址，还有一个供 Pod 使用的网段。
nodes-pods-and-services/explorable1.alt:
  source: n1d4ir
  linted: gweh7b
  text: 节点从所在网络获得地址，从集群 CIDR 获得 Pod CIDR。Pod 的地址来自节点的 Pod CIDR，Service 的地址来自 Service CIDR。
nodes-pods-and-services/explorable1.results.0.text:
  source: c8tdf9
  linted: wmljl5
  text: '**节点从集群 CIDR 分到一段，Pod 的地址就取自这一段**。Service 的地址不属于任何节点。'
where-does-a-block-end:
  source: 5frrep
  linted: kfmin1
  text: |-
    ## Service CIDR 重叠时

    办公网的计费数据库就没这么走运了。它的地址是 `10.96.4.7`，落在 Service CIDR 里。起初几个月都平安无事，直到一天早上，所有的表都空了。同事刚创建了一个测试数据库，看看它的 Service 的地址：

    [[1]]

    Service CIDR 通常没有自己的路由，所以数据包一直经默认路由到达数据库，直到 API 服务器恰好选中这个地址。

    [[2]]

    节点还没查路由，连接就被 kube-proxy 的规则改了去向，所以 `ip route get` 给不了任何线索。

    [[3]]
where-does-a-block-end/explorable1.title:
  source: x3hz2v
  linted: d0jj3w
  text: 新 Service 占用了数据库的地址
where-does-a-block-end/explorable1.caption:
  source: cuknpw
  linted: klezxe
  text: 数据库 `billing` 的地址在 Service CIDR 里，而这个网段没有自己的路由。
where-does-a-block-end/explorable1.alt:
  source: rrwkv9
  linted: wp6wmv
  text: 起初，web 能访问 10.96.4.7 上的数据库 billing。Service test-db 分到同一个地址后，连接就止步于这个 Service。
where-does-a-block-end/explorable1.pictures.0.steps.0.label:
  source: fshxs2
  linted: w913rb
  text: 最初几个月
where-does-a-block-end/explorable1.pictures.0.steps.1.label:
  source: z1eb65
  linted: g3tyvm
  text: 新建了 Service
where-does-a-block-end/explorable1.results.0.text:
  source: 5uegwu
  linted: 5doggw
  text: '**响应的是 Service，而不是数据库**，所以 `web` 看不到任何报错。'
the-node-that-gets-no-pod-cidr:
  source: j441a6
  linted: sbyumj
  text: |-
    ## 集群 CIDR 该设多大

    规划下一个集群时，先问清哪些网段已经有人在用。那把集群的网段设得很小不就行了？不行，因为默认情况下，不管 Pod 多么少，每个节点都要取走一整个 /24，而且最多只运行 110 个 Pod。

    | 集群 CIDR | 节点数 | Pod 数 |
    | --- | --- | --- |
    | /23 | 2 | 220 |
    | /22 | 4 | 440 |
    | /16 | 256 | 28,160 |

    在我们的 /22 里，第五个节点分不到 Pod CIDR，除非用 `kubectl delete node` 释放出一个。[Pod CIDR 小一些](./addressing.mdx#size-the-cluster-cidr)，节点就能多些，每个节点的 Pod 则少些。不过只要有条件，就选一个没人用的 /16。

    这两个网段要在创建集群时指定：使用 `kubeadm init --pod-network-cidr=10.8.0.0/16 --service-cidr=10.9.0.0/16`，或者在 kubeadm 的 `ClusterConfiguration` 里设置 `podSubnet` 和 `serviceSubnet`。

    [[1]]
the-node-that-gets-no-pod-cidr/explorable1.title:
  source: 724ciq
  linted: 9qgg02
  text: 规划网段：不与任何网络重叠，每个节点都有一个 /24
the-node-that-gets-no-pod-cidr/explorable1.caption:
  source: 9nsmie
  linted: ikqv48
  text: 起初，集群的网段与办公网重叠，随后换到了别处。
the-node-that-gets-no-pod-cidr/explorable1.alt:
  source: lc1mu0
  linted: z85uba
  text: 现在的网段与办公网的两个网络重叠，Pod CIDR 只够四个节点用。新网段不与任何网络重叠，能容纳 256 个节点。
the-node-that-gets-no-pod-cidr/explorable1.pictures.0.steps.0.label:
  source: n4wkhk
  linted: 0up4r8
  text: 现在的集群
the-node-that-gets-no-pod-cidr/explorable1.pictures.0.steps.1.label:
  source: g8aq2p
  linted: rp195q
  text: 下一个集群
the-node-that-gets-no-pod-cidr/explorable1.results.0.text:
  source: mqpixg
  linted: s8yyxn
  text: '**换成其他网络都没用过的网段，`web` 就能访问数据库**，数据库的地址也不用改。'
in-production:
  source: fr24i3
  linted: dydd0g
  text: |-
    ## 生产环境：VPN 与网络插件

    回包同样按路由走，所以如果笔记本的 VPN 地址落在 Pod CIDR 里，它就收不到回包。有些网络插件不使用 Pod CIDR，比如 Calico 和 AWS 的默认插件，这时要检查插件自己的地址池。
troubleshooting:
  source: 9f1oe7
  linted: 5lpdd0
  text: |-
    ## 故障排查

    | 现象 | 可能的原因 | 命令 |
    | --- | --- | --- |
    | Pod 访问不了某个外部网络 | 该网络与集群 CIDR 重叠 | 在节点上执行 `ip route get ADDRESS` |
    | 访问外部服务器，响应的却是 Pod | 某个 Service 或 Pod 占用了那个地址 | `kubectl get services,pods -A -o wide` |
    | 服务进程只有本 Pod 连得上 | 它监听的是 `127.0.0.1` | `kubectl exec POD -- netstat -ltn` |
    | `CIDRNotAvailable`，或 `pod cidr not assigned` | 集群 CIDR 中没有空闲的网段，或者没有设置集群 CIDR | `kubectl describe node NAME` |

    :::source

    课程笔记列出了“十类 IP 地址”，即五种地址分类，加上五种特殊地址，而后者其实只是这些分类中的网段。路由器早已不看这些分类了（000-93）。笔记的私有地址列表漏掉了 172.16 与 172.31 之间的连接号（000-111），也没有提到共享地址段 `100.64.0.0/10` 和文档地址段（000-114）。每个节点一个 /24 只是惯例，就像每个机架一个 /24 一样（000-62）。AWS 上的默认插件就直接从节点所在的网络给 Pod 分配地址（003-65）。笔记中的“无类别域间路由”即 CIDR，“子网掩码”即 subnet mask，“缺省路由”即默认路由。

    :::
quiz:
  source: blfc9b
  linted: u92yi1
  text: |-
    ## 测验

    [[1]]
summary:
  source: uqyg1j
  linted: e2lyyn
  text: |-
    ## 面试题

    [[1]]

    `cni0` 和通往 Pod 的路由都不是 Kubernetes 自己创建的，而是出自[网络插件](./cni.mdx)。
further-reading:
  source: 9t9jsb
  linted: nbt045
  text: |-
    ## 延伸阅读

    - [子网、DHCP 与特殊地址](./addressing.mdx)
    - [集群网络](https://kubernetes.io/docs/concepts/cluster-administration/networking/)
    - 介绍 CIDR 的 [RFC 4632](https://www.rfc-editor.org/rfc/rfc4632)
