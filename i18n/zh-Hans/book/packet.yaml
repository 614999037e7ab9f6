meta.description:
  source: 97s01d
  linted: lyeqz4
  text: 请求如何从 Pod 到 Pod，经过 Service，去往互联网，再进入集群，以及 DNAT 和 SNAT 在哪里改写它的地址。
(top):
  source: u640pz
  linted: feutm3
  text: |-
    请求超时了，服务端却没有留下任何日志。你去找客户端访问的那个地址属于哪台机器，结果发现根本没有这台机器。数据包去哪儿了？

    [[1]]

    数据包就像信封，上面写着源地址和目的地址，而集群会在途中改写它们。要找到丢失的数据包，就得知道哪个地址会变，又是在哪里变的。
(top)/explorable1.title:
  source: c9vclb
  linted: sdlr3r
  text: 一个 Pod，三个去处
(top)/explorable1.caption:
  source: tfcykk
  linted: uvk2lf
  text: 留意信封。哪个地址变了？
(top)/explorable1.alt:
  source: 1iun8r
  linted: nnajoi
  text: 发往 Pod 的数据包，节点不作改动；发往 Service 的，改写目的地址；发往互联网的，改写源地址。
(top)/explorable1.controls.to.label:
  source: upmyp3
  linted: if145p
  text: web 访问
(top)/explorable1.controls.to.options.0.label:
  source: 0aou21
  linted: di4cra
  text: 某个 Pod
(top)/explorable1.controls.to.options.1.label:
  source: m6i23g
  linted: 6t45gy
  text: 某个 Service
(top)/explorable1.controls.to.options.2.label:
  source: lj9fux
  linted: 1sdwmn
  text: 互联网
(top)/explorable1.pictures.0.aliases.0.label:
  source: 8ta2zd
  linted: gpuc3t
  text: Service
(top)/explorable1.pictures.0.map.4.label:
  source: ve3jc0
  linted: 0jy71t
  text: 网关
(top)/explorable1.results.0.text:
  source: viv9kp
  linted: j1ulox
  text: 在两个 Pod 之间，**两个地址都不变**。
(top)/explorable1.results.1.text:
  source: pkvyln
  linted: lvakzc
  text: '**目的地址变了**，就在客户端自己的节点上。'
(top)/explorable1.results.2.text:
  source: xwmmq9
  linted: vo9ysu
  text: '**源地址变了**，节点改一次，网关再改一次。'
same-node:
  source: pfdop2
  linted: qawt72
  text: |-
    ## 同节点的 Pod 之间：网桥与 ARP

    Pod 有自己的**网络命名空间**（network namespace），里面有自己的地址和端口（003-35），所以 `localhost` 只通向 Pod 自己。要到达隔壁的 Pod，数据包得从 veth pair 出去，[网络插件](./cni.mdx)已经把它接在了节点的网桥上。

    但网桥不按 IP 地址投递，而是按 **MAC 地址**，也就是接口的硬件地址。发送方不知道邻居的 MAC 地址，于是先用 **ARP**（地址解析协议）询问网桥上的所有 Pod。

    [[1]]

    如果没有哪个接口拥有这个地址，数据包就发不出去。有的话，Pod 会把应答存进 **ARP 缓存**，下一个数据包就能立即发出。

    我们在 `worker-1` 上运行 `web` 和 `near`，再在 `worker-2` 上运行 `api` 并给它建一个 Service，留待后用。然后让 `web` 访问邻居，并列出缓存：

    [[2]]

    `lladdr` 后面就是 `near` 的 MAC 地址。节点找邻居也用同样的办法。

    [[3]]
same-node/explorable1.title:
  source: 5wsjp6
  linted: p8dapf
  text: 同一节点上，ARP 问遍所有 Pod，只有一个应答
same-node/explorable1.caption:
  source: rizk5p
  linted: vflp44
  text: 网桥上的每个 Pod 都能听到询问，但只有拥有该地址的 Pod 才应答。
same-node/explorable1.alt:
  source: d1kaub
  linted: vb5dw8
  text: 网桥把 web 的 ARP 请求复制给每个 Pod。只有 near 应答，web 记下它的 MAC 地址，随后发出请求。
same-node/explorable1.pictures.0.map.1.label:
  source: 6gzio3
  linted: aj0sz5
  text: 网桥
same-node/explorable1.pictures.0.map.3.label:
  source: ucf8pb
  linted: 0cjjvo
  text: 另一个 Pod
same-node/explorable1.pictures.0.tables.0.label:
  source: urs09v
  linted: vrf6el
  text: ARP 缓存：near
same-node/explorable1.pictures.0.tables.0.note:
  source: 6btqut
  linted: zi18c2
  text: 空
same-node/explorable1.results.0.text:
  source: kvplcs
  linted: s7jd93
  text: '**`near` 回复了自己的 MAC 地址**，网桥随后把请求原样送达。'
across-nodes:
  source: jqsuyy
  linted: ebpwpa
  text: |-
    ## 跨节点的 Pod 之间：路由与 VXLAN

    如果对方 Pod 在别的节点上，发送方就把数据包交给节点，由节点查路由。节点都在同一个子网时，路由直接指向对方的节点即可。

    要是中间隔着路由器，它并不认识 Pod，所以这时路由会通向一条 **VXLAN**（虚拟扩展局域网）隧道，比如 Flannel 的 `flannel.1`。这种[覆盖网络](./cni.mdx#overlay)把数据包装进另一个数据包，发往对方的节点。

    隧道靠**转发数据库**（forwarding database）找到那个节点，网络插件在其中把各节点隧道接口的 MAC 地址对应到该节点的 IP 地址。我们的节点用不着隧道，不过可以建一条，再写入这样一个表项：

    [[1]]

    `dst` 就是外层的目的地址，这里是 `worker-2`，由它拆掉外层。无论走不走隧道，服务端看到的都是客户端自己的地址，因为[网络模型](./network-model.mdx#the-three-rules)不允许在 Pod 之间做网络地址转换（**NAT**）（003-49）。

    [[2]]
netfilter:
  source: hhl8yf
  linted: ecsouz
  text: |-
    ## 节点在哪里改写数据包：netfilter

    Pod 不断创建和销毁，所以客户端改为访问 Service 的 **ClusterIP**（003-69）。这个地址不属于任何机器，所以只有在途中被改写，数据包才到得了。

    这是 **netfilter** 的工作。它是 Linux 内核的一部分，能改写或丢弃经过的数据包（003-77）。在数据包途经的几个固定位置，它会查阅一份规则列表，这种列表称为**链**（chain）：节点选择路由之前查 `PREROUTING`，之后查 `POSTROUTING`。

    下图中，`web` 向 ClusterIP `10.96.0.80` 发送数据包。蓝色路径上，`PREROUTING` 里有针对这个地址的规则，红色路径上则没有。

    [[1]]

    路由取决于目的地址，所以这条规则必须排在路由之前。节点自己的数据包不经过 `PREROUTING`，因此要在 `OUTPUT` 链里再写一条同样的规则。
netfilter/explorable1.title:
  source: cpef6d
  linted: otvbdl
  text: 规则改了目的地址，路由也随之改变
netfilter/explorable1.alt:
  source: aiqrxh
  linted: '53e868'
  text: PREROUTING 中的规则把 ClusterIP 换成 api 的地址，于是路由通向 worker-2。没有这条规则，数据包就会发往路由器，随后丢失。
netfilter/explorable1.controls.hop.label:
  source: iz98tv
  linted: znwti2
  text: 数据包的位置
netfilter/explorable1.pictures.0.map.4.label:
  source: uvn5tg
  linted: r0ygyf
  text: 路由器
netfilter/explorable1.results.0.text:
  source: 70hke9
  linted: p190y5
  text: 没有回包
netfilter/explorable1.results.1.text:
  source: nm7t90
  linted: dvjlup
  text: 没有机器用这个地址
netfilter/explorable1.results.2.text:
  source: 7x568d
  linted: jrjxoq
  text: 目的地址已是 Pod
netfilter/explorable1.results.3.text:
  source: zbt31o
  linted: axvrl9
  text: 路由到它的节点
netfilter/explorable1.results.4.text:
  source: 79u0ls
  linted: t7ks1f
  text: 已送达
dnat:
  source: r1ry4e
  linted: s5rm10
  text: |-
    ## Pod 到 Service：kube-proxy 与 DNAT

    这些规则由每个节点上的 kube-proxy 写入，Service 或它的 Pod 一有变化，它就更新规则（003-79）。它不在数据包的路径上，所以即使它停了，规则也照样生效，只是不再更新。

    kube-proxy 默认使用 **iptables**，改写地址的规则都在其中的 `nat` 表里。`api` 这个 Service 的第一条和最后一条规则如下：

    [[1]]

    一条规则先写所在的链，再写条件，`-j` 之后是动作。第一条用 `-d` 匹配 ClusterIP，然后跳转到另一条链，在那里随机选出一个就绪的 Pod。执行到最后一条时，数据包还没离开客户端的节点。这条规则把目的地址换成该 Pod 的地址和 `targetPort`，称为目的地址转换，即 **DNAT**（003-95）。

    [[2]]
conntrack:
  source: z7sf33
  linted: nulwg9
  text: |-
    ## 回包：conntrack

    DNAT 带来了一个问题。Pod 用自己的地址回包，可客户端访问的是 ClusterIP，来自其他地址的回包它一概拒收（003-100）。

    [[1]]

    要还原改动，节点就得记住自己改过什么。它的**连接跟踪**（**conntrack**）会在每条连接的第一个包经过时建立一个表项：

    [[2]]

    第一组 `src` 和 `dst` 是 `web` 发出的原始请求，第二组是节点预期从 Pod 收到的回包。这个回包经过 netfilter 时，节点就把源地址改回 ClusterIP（003-101）。后续的数据包也按表项处理，不再查 `nat` 表的规则，所以一条连接始终连着同一个 Pod。

    `[ASSURED]` 表示连接已经建立。如果是 `[UNREPLIED]`，就说明 conntrack 只见到了请求：要么是丢了包，要么是回包绕过了 netfilter。哪些数据包经过 netfilter，取决于内核设置：`sysctl net` 列出这些设置，`sysctl -w NAME=VALUE` 修改其中一项。

    [[3]]
conntrack/explorable1.title:
  source: oqcfe8
  linted: p25izg
  text: conntrack 把源地址改回来
conntrack/explorable1.caption:
  source: apfmve
  linted: auaq9p
  text: 回包必须来自客户端访问的那个地址，所以节点会记住自己的改动，再把它还原。
conntrack/explorable1.alt:
  source: rtb2rp
  linted: p2mkb8
  text: worker-1 记下自己把 ClusterIP 换成了 api，再把回包的源地址改回 ClusterIP。如果回包绕过 conntrack，web 就会拒收。
conntrack/explorable1.controls.skips.label:
  source: g6sdlw
  linted: 4ded4y
  text: 回包绕过 conntrack
conntrack/explorable1.pictures.0.aliases.0.label:
  source: 8ta2zd
  linted: gpuc3t
  text: Service
conntrack/explorable1.pictures.0.tables.0.label:
  source: qj9t52
  linted: 4ghc16
  text: conntrack：请求
conntrack/explorable1.pictures.0.tables.0.note:
  source: pjqgcf
  linted: ev5b82
  text: 无
conntrack/explorable1.pictures.0.tables.1.label:
  source: e9u9oj
  linted: 62xzcg
  text: conntrack：回包
conntrack/explorable1.results.0.text:
  source: ol665o
  linted: 7jk6s8
  text: '**`web` 拒收回包**，因为回包来自一个 `web` 从未访问过的地址。'
conntrack/explorable1.results.1.text:
  source: w2b443
  linted: oi5705
  text: '**回包来自 ClusterIP**，所以 `web` 并不知道是哪个 Pod 回的。'
dns:
  source: qmvgfs
  linted: l4p99r
  text: |-
    ## 从域名到地址：DNS 与 ndots

    客户端是怎么知道 ClusterIP 的？通常是去问集群的域名服务器 **CoreDNS**，它为每个 Service 解析域名 `SERVICE.NAMESPACE.svc.cluster.local`（003-103）。不过只写 `api` 也行，因为客户端会按这个文件补全短域名：

    [[1]]

    第一行是**搜索域列表**（search list）。客户端依次加上各个后缀，直到查到存在的域名。第一个后缀里是 Pod 自己的命名空间，所以 `api` 查一次就够了；别处的 Service 则要在域名里写上它的命名空间，比如 `api.billing`。

    可是客户端分不清域名是短的还是完整的，只好猜：点的个数少于 `ndots`，就先过一遍列表。`example.com` 会先按 `example.com.default.svc.cluster.local` 查询，前后[白查三次](/explore/search-list/)，每次得到的都是 NXDOMAIN（域名不存在）。就连 `api` 的完整域名也只有四个点。

    不想让客户端猜，就在完整域名的末尾加一个点。`example.com.` 是**绝对域名**，只按原样查询一次。

    [[2]]
snat:
  source: gdp33j
  linted: dyoy88
  text: |-
    ## Pod 到互联网：SNAT 与地址伪装

    发往外部服务器的数据包走默认路由。这回麻烦出在源地址上，因为互联网上没有返回 Pod 的路由。

    所以节点把源地址换成自己的地址，回包时再由 conntrack 还原。这就是源地址转换，即 **SNAT**；如果用的是出接口的地址，就叫**地址伪装**（masquerading）（003-129）。在云上，连节点的地址也是私有的，所以网关还会再换一次源地址。合作方要在防火墙上放行的，就是这个公网地址。

    [[1]]

    出接口要等路由之后才能确定，所以节点把这类规则挂在 `POSTROUTING` 之下。它们来自网络插件或辅助程序，而不是 kube-proxy：

    [[2]]

    单看最后一条规则，所有数据包都会被伪装，连 Pod 之间的也不例外。但链是从上往下读的，第一条匹配的规则说了算。`RETURN` 表示不改动数据包，直接离开这条链，所以私有网段得以豁免，Pod 的网段也在其中。

    自己写规则时，用 `-s` 匹配源地址，用 `-d` 匹配目的地址。`-A` 把规则追加到末尾，`-I` 则插到最前面，排在所有豁免规则之前。比如某个私有网络没有通往 Pod 的路由，就可以这样伪装发往它的请求：

    [[3]]
snat/explorable1.title:
  source: nyhdtp
  linted: ltzyx4
  text: 出集群时，SNAT 替换源地址
snat/explorable1.caption:
  source: d7team
  linted: 1ooyls
  text: 互联网没法给 Pod 的地址回包。在 `POSTROUTING` 里，第一条匹配的规则说了算。
snat/explorable1.alt:
  source: 9ujihe
  linted: tdpw18
  text: 发往互联网的数据包匹配最后一条规则，于是节点替换它的源地址，网关再换一次。没有这条规则，网关就把它丢弃。发往 api 的数据包匹配前面的规则，源地址保持不变。
snat/explorable1.controls.to.label:
  source: upmyp3
  linted: if145p
  text: web 访问
snat/explorable1.controls.to.options.0.label:
  source: lj9fux
  linted: 1sdwmn
  text: 互联网
snat/explorable1.controls.to.options.1.label:
  source: g4du28
  linted: ryi8l7
  text: 不做 SNAT
snat/explorable1.controls.to.options.2.label:
  source: l5t7ih
  linted: v8jsxc
  text: api
snat/explorable1.pictures.0.map.4.label:
  source: ve3jc0
  linted: 0jy71t
  text: 网关
snat/explorable1.pictures.0.tables.0.label:
  source: 631hmz
  linted: nro9y9
  text: 1. 发往 10.0.0.0/8
snat/explorable1.pictures.0.tables.0.note:
  source: 0bf257
  linted: a3evpj
  text: 无匹配
snat/explorable1.pictures.0.tables.1.label:
  source: y2hq7y
  linted: aiik9n
  text: 2. 发往任意地址
snat/explorable1.pictures.0.tables.1.note:
  source: dlvatc
  linted: qg9uhv
  text: 没有规则
snat/explorable1.results.0.text:
  source: y9qn2k
  linted: ueae36
  text: '**网关丢弃了数据包**。它的源地址仍是 Pod 的地址，回包到不了那里。'
snat/explorable1.results.1.text:
  source: 6wmssl
  linted: qkwna3
  text: '**`RETURN` 先匹配**，所以源地址不变，`api` 看得到是谁在访问。'
snat/explorable1.results.2.text:
  source: 4cawk2
  linted: 9tvpxr
  text: '**只有 `MASQUERADE` 匹配**。节点替换了源地址，网关又换了一次。'
way-in:
  source: ccm95o
  linted: kjh1x1
  text: |-
    ## 互联网到 Pod：LoadBalancer 与 Ingress

    有了 conntrack，回包就进得来，可访客怎样主动建立连接？他们既访问不到 Pod 的地址，也访问不到 ClusterIP，所以公网 DNS 给他们的是 [LoadBalancer Service](./load-balancing.mdx#from-outside) 的地址，这个地址由云平台提供（003-133）。

    负载均衡器选出一个健康的节点，通常转发到 Service 的节点端口，这个端口在每个节点上都开着。那里同样没有进程在监听，而是由节点上的规则选出 Pod 并做 DNAT，与处理 ClusterIP 一样。

    这个 Pod 往往是 [Ingress 控制器](./load-balancing.mdx#ingress)，它读取请求的主机名和路径，据此选择应用（003-142）。如果没有哪个 Ingress 匹配，它通常会返回 404。

    [[1]]

    那么在应用看来，是谁在访问它？我们的应用会把看到的源地址显示为 `RemoteAddr`：

    [[2]]

    这个地址属于控制器的 Pod。NAT 只是修改一条连接里的数据包，控制器却是代理，会另建自己的连接，通常直接连到某个 Pod。

    [[3]]
way-in/explorable1.title:
  source: tsfivj
  linted: faqk1l
  text: 进集群时，一次访问要用两条连接
way-in/explorable1.caption:
  source: jmvdvo
  linted: d9jzt1
  text: 第一条连接经过负载均衡器和节点的 DNAT，到 Ingress 控制器为止。
way-in/explorable1.alt:
  source: jpjszs
  linted: x3xucq
  text: 访客的请求经过负载均衡器和节点到达 Ingress 控制器，控制器再向 api 另建一条连接。遇到不认识的主机名，它返回 404。
way-in/explorable1.controls.host.label:
  source: x4tf3u
  linted: fnucib
  text: 主机名
way-in/explorable1.pictures.0.map.0.label:
  source: plqolr
  linted: e2fia5
  text: 访客
way-in/explorable1.pictures.0.map.1.label:
  source: c169d5
  linted: xvrdxu
  text: 负载均衡器
way-in/explorable1.pictures.0.map.3.label:
  source: bfsx1o
  linted: 9nz2eq
  text: 控制器
way-in/explorable1.pictures.0.signs.0.label:
  source: 4q7m06
  linted: kstbmd
  text: Ingress 规则：
way-in/explorable1.pictures.0.signs.1.label:
  source: iwuml2
  linted: h8hmz3
  text: api.example.com → api
way-in/explorable1.results.0.text:
  source: yxcj82
  linted: l4m4d3
  text: '**控制器返回 404**，因为没有哪个 Ingress 匹配这个主机名。它不会建立第二条连接。'
way-in/explorable1.results.1.text:
  source: 34sdip
  linted: dp550h
  text: '**控制器读取主机名，向 `api` 建立第二条连接**，再把响应转交给访客。'
whole-trip:
  source: 4njg40
  linted: o08zx5
  text: |-
    ## 用 tcpdump 跟踪全程

    这样算下来，如果应用还要访问外部服务器，一次访问就涉及三条连接：

    | 连接 | 目的地址 | 源地址 |
    | --- | --- | --- |
    | 访客到 Ingress 控制器 | 变为控制器 Pod 的地址 | 默认变为某个节点的地址 |
    | 控制器到你的 Pod | 不变 | 不变 |
    | 你的 Pod 到互联网 | 不变 | 变为所在节点的地址 |

    光看超时，不知道是哪一条出了问题，所以要看数据包。**tcpdump** 能打印经过某个接口的数据包。我们在服务端节点的 `eth0` 上启动它，再访问 Service：

    [[1]]

    每一行的格式是 `source > destination`，最后一个点之后是端口。`[S]` 是发起连接的包，`[S.]` 是它的回包。ClusterIP 已经不见了，在这里按它去找，什么也找不到。走隧道时要去掉 `port 80`，因为它只检查外层头部。

    [[2]]

    抓不到请求，就朝客户端的方向查；只缺回包，就朝服务端的方向查；两个都抓到了，就查回程。不断更换抓包的位置，找到最后一个能看到数据包的地方，再检查它在那里的地址对不对。

    [[3]]
whole-trip/explorable1.title:
  source: lu23iz
  linted: kumrlx
  text: 同样是超时，丢包的位置有三种
whole-trip/explorable1.caption:
  source: ecdlge
  linted: gz4aj6
  text: '`web` 每次看到的都是超时。在 `worker-2` 上抓包，就能分清这三种情况。'
whole-trip/explorable1.alt:
  source: cbzcdc
  linted: m3gia3
  text: 请求在到达 worker-2 之前丢失，那里就什么也抓不到；在那之后丢失，就只抓得到请求；回包在 worker-1 丢失，则两个都抓得到。
whole-trip/explorable1.controls.fault.label:
  source: 5o9gm3
  linted: rjmqmh
  text: 丢包位置
whole-trip/explorable1.controls.fault.options.0.label:
  source: ycu8lo
  linted: cic1la
  text: eth0 之前
whole-trip/explorable1.controls.fault.options.1.label:
  source: jlbb9k
  linted: zev6fw
  text: eth0 之后
whole-trip/explorable1.controls.fault.options.2.label:
  source: 01bcr3
  linted: lzasl0
  text: 回程
whole-trip/explorable1.pictures.0.aliases.0.label:
  source: 8ta2zd
  linted: gpuc3t
  text: Service
whole-trip/explorable1.pictures.0.signs.0.label:
  source: y8g8ub
  linted: 667n0r
  text: eth0 上的 tcpdump
whole-trip/explorable1.pictures.0.tables.0.label:
  source: omj96p
  linted: nwj7zi
  text: 请求
whole-trip/explorable1.pictures.0.tables.0.note:
  source: rj2gft
  linted: d4oxks
  text: 未抓到
whole-trip/explorable1.pictures.0.tables.1.label:
  source: qapck5
  linted: 330tvk
  text: 回包
whole-trip/explorable1.pictures.0.tables.1.note:
  source: rj2gft
  linted: d4oxks
  text: 未抓到
whole-trip/explorable1.results.0.text:
  source: wql2ul
  linted: l00oqh
  text: '**什么也没抓到**，说明请求还没到 `eth0` 就丢了。'
whole-trip/explorable1.results.1.text:
  source: hq0o8m
  linted: px72m7
  text: '**抓到了请求 `[S]`，却没有回包**，所以要继续朝 Pod 的方向查。'
whole-trip/explorable1.results.2.text:
  source: hu0mho
  linted: 6doo6j
  text: '**回包 `[S.]` 也抓到了**，所以故障在回程上。'
client-address:
  source: 80vgvi
  linted: 0hlzd8
  text: |-
    ## 生产环境：保留客户端的 IP 地址

    访客的源地址为什么会变成节点的地址？收到连接的节点可能选中其他节点上的 Pod，而 conntrack 表项在前者那里，回包必须经它返回。地址伪装保证了这一点，但这样一来，你的日志和限流就只看得到节点的地址了。

    [[1]]

    设置 `externalTrafficPolicy: Local` 后，节点只选择自己的 Pod，也就不必改动源地址。没有这种 Pod 的节点会丢弃连接，负载均衡器则靠健康检查避开它。这个字段要设在访客最先到达的 Service 上（本集群已经设好了）：

    [[2]]

    这就是你自己的地址。只要负载均衡器本身不是代理，控制器就能看到它，并通过这个请求头传下去。
client-address/explorable1.title:
  source: ghvzad
  linted: n1pu6a
  text: 在 Pod 看来，是谁在访问？
client-address/explorable1.caption:
  source: orcgwd
  linted: iof7zh
  text: 通过节点端口访问 Pod `controller`，并让它看到你自己的地址。
client-address/explorable1.alt:
  source: k9v9qs
  linted: sqr92z
  text: 来自外部的连接有三种结果：以节点地址为源地址到达 Pod，源地址不变地到达 Pod，或者被没有 Pod 的节点丢弃。
client-address/explorable1.controls.node.label:
  source: hppl8k
  linted: khj4yl
  text: 连接到
client-address/explorable1.pictures.0.map.0.label:
  source: sj0zx5
  linted: h4ocd4
  text: 你
client-address/explorable1.pictures.0.signs.0.label:
  source: 7k2bkw
  linted: 25mcoq
  text: 只用自己的 Pod
client-address/explorable1.pictures.0.signs.1.label:
  source: 3869ep
  linted: h3ljel
  text: 任意节点的 Pod
client-address/explorable1.pictures.0.tables.0.label:
  source: 3ca4mc
  linted: dgbh1a
  text: 日志中的调用方
client-address/explorable1.results.0.text:
  source: pblulh
  linted: w0kkrg
  text: '**被丢弃**。在 `Local` 策略下，节点只使用本节点的 Pod，而 `worker-2` 上一个也没有。'
client-address/explorable1.results.1.text:
  source: mylp0f
  linted: e5sq84
  text: '**Pod 看到的是你的地址** <<seen>>。连接不出这个节点，所以源地址不用改。'
client-address/explorable1.results.2.text:
  source: ofmm6i
  linted: nxtbz7
  text: '**Pod 看到的是 `worker-1` 网桥的地址 <<seen>>**。即使 Pod 就在本节点，源地址也会被替换。'
client-address/explorable1.results.3.text:
  source: rdmvuj
  linted: d4c57t
  text: '**Pod 看到的是 `worker-2` 的地址 <<seen>>**。这个节点把源地址换成了自己的，好让回包经它返回。'
troubleshooting:
  source: qzu0i1
  linted: frq47g
  text: |-
    ## 故障排查

    | 现象 | 可能的原因 | 命令 |
    | --- | --- | --- |
    | `Could not resolve host` | 域名里缺少命名空间 | `kubectl get services -A` |
    | 只有同节点的 Pod 有响应 | 路由或隧道有问题 | `ip route get POD-IP` |
    | Pod 的地址能通，ClusterIP 却不通 | Service 的端口或客户端节点上的规则有问题 | `iptables -t nat -S` |
    | 只有从后端 Pod 所在的节点访问 Service 才超时 | 回包穿过网桥时没有经过 netfilter | `sysctl net.bridge` |
    | 节点能访问互联网，Pod 却不能 | 没有做地址伪装 | `iptables -t nat -S POSTROUTING` |
    | 小响应能到，大响应卡住 | Pod 的 [MTU](./network-model.mdx#the-cost-a-smaller-mtu) 大于隧道的 MTU | `ip link` |
quiz:
  source: blfc9b
  linted: u92yi1
  text: |-
    ## 测验

    [[1]]
summary:
  source: 0gwip9
  linted: x0c1t5
  text: |-
    ## 面试题

    [[1]]

    九个主题到此结束。“细看内部”接着回答它们留下的问题，先从[容器是什么](./containers.mdx)讲起。如果更想学以致用，可以直接进入“经营网店”，那一部分从 Pod 运行的[镜像](./images.mdx)讲起。
further-reading:
  source: borrik
  linted: vfk71c
  text: |-
    ## 延伸阅读

    - [虚拟 IP 和 Service 代理](https://kubernetes.io/docs/reference/networking/virtual-ips/)
    - [使用源 IP](https://kubernetes.io/docs/tutorials/services/source-ip/)
    - Kevin Sookocheff 的 [A Guide to the Kubernetes Networking Model](https://sookocheff.com/post/kubernetes/understanding-kubernetes-networking-model/)
