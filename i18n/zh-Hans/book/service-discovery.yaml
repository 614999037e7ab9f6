meta.description:
  source: gt5jli
  linted: 5uab6r
  text: Pod 如何通过环境变量或 DNS 找到 Service，CoreDNS 的答案从哪里来，每种 DNS 错误意味着什么，以及旧地址会残留多久。
(top):
  source: po4uxl
  linted: r3tw07
  text: |-
    同事删除了 Service `db` 又重新创建，ClusterIP 变了。大多数客户端照常工作，却有一个一直超时，重启后才恢复。谁也没给它填过旧地址，它是从哪里得到的？

    [[1]]
(top)/explorable1.title:
  source: 1etdl0
  linted: jfv04f
  text: Service 换了新地址
(top)/explorable1.caption:
  source: cfm3su
  linted: tbfbf3
  text: 看看请求的目的地址，再让客户端改用域名。
(top)/explorable1.alt:
  source: qzwgzl
  linted: 3uvo0j
  text: 读取环境变量的客户端调用了 Service 的旧地址，请求丢失。改用域名后，它调用新地址，到达了 Pod。
(top)/explorable1.results.0.text:
  source: n4lc1i
  linted: lnfiju
  text: '**请求丢失了**。它发往旧地址，而节点上没有这个地址的规则。'
environment-variables:
  source: ixpya8
  linted: zmb27v
  text: |-
    ## 环境变量：只设置一次

    找出 Service 的地址，这件事叫**服务发现**（service discovery），Kubernetes 提供两种方式（000-27）。第一种不管你用不用都在生效：kubelet 启动容器时，会为 Pod 所在命名空间中每个有 ClusterIP 的 Service 设置**环境变量**（environment variable）（000-28）：

    [[1]]

    但 kubelet 无法更新运行中进程的环境。所以这些值会一直保留到容器重启，之后才创建的 Service 则没有变量（000-29）。开头的故障就是这样来的。

    即使应用根本没打算用这些变量，也可能因为它们出错。如果你的应用以为 `DB_PORT` 是数字，读到的却会是上面那个 URL，而且可能在 Service 创建几周后、下一次重启时才出事。容器自己 `env` 下的值优先级更高；在 Pod 的 `spec` 里写上 `enableServiceLinks: false`，就不会再为你的 Service 设置这些变量。

    所以应当优先用第二种方式 DNS，它不受这项设置影响。每个 Service 都有域名 `SERVICE.NAMESPACE.svc.cluster.local`，客户端随时可以查询它的地址（003-103、003-106）。[短名称](./packet.mdx#dns)也能用：在同一命名空间里写 `db`，在其他命名空间里写 `db.default`。

    [[2]]
coredns-and-the-corefile:
  source: tkzfnc
  linted: xtqt61
  text: |-
    ## CoreDNS：答案从哪里来

    `kube-dns` 背后是 **CoreDNS**，它是 `kube-system` 里一个普通的 Deployment（000-17、003-104）。你从没注册过 Service，它是怎么知道的？它监听 API 服务器，在内存里为每个 Service 保存一条**记录**（record）。

    没有哪台域名服务器知道所有域名（003-201）。每台只负责一个**区域**（zone），即某个后缀下的域名，集群的区域是 `cluster.local`。其他查询，CoreDNS 都交给**上游**（upstream）服务器，通常就是节点用的那台。

    [[1]]

    这些工作各由一个插件完成，启用哪些插件由名为 **Corefile** 的文件决定（003-115）：

    [[2]]

    `.:53` 开始一个配置块，负责 53 端口上的所有域名。其中 `kubernetes` 应答集群的区域，`forward` 指定上游。要把某个区域交给别的服务器，就再加一个块，例如 `example.com:53`，并在里面写它自己的 `forward`。直接用 `kubectl edit` 修改即可，因为 `reload` 会在大约两分钟内让修改生效。
what-a-pod-asks-for:
  source: 21j9cc
  linted: 7n6jo4
  text: |-
    ## Pod 向哪台服务器查询？dnsPolicy

    改用域名，问题只是换了个地方：客户端得先找到**域名服务器**（name server）。负责查询域名的库叫**解析器**（resolver），它从 `/etc/resolv.conf` 读取服务器地址。kubelet 为每个新 Pod 写这个文件，填入 Service `kube-dns` 固定的 ClusterIP，通常是 `10.96.0.10`（003-105、003-113）。

    通过 `dnsPolicy`，也可以让 Pod 照搬节点自己的设置。但节点的域名服务器根本不知道你的 Service。

    [[1]]

    `Default` 名为默认，其实不是默认值。默认值是 `ClusterFirst`，它也有一个陷阱：设置了 `hostNetwork: true` 的 Pod 仍会得到节点的设置。这样的 Pod 需要 `dnsPolicy: ClusterFirstWithHostNet` 才能找到 Service。
when-the-address-changes:
  source: dbqny1
  linted: 4i1e6p
  text: |-
    ## 缓存：旧答案会保留多久

    改用域名，开头那个客户端就没事了吗？前提是它会重新查询。每条记录都有**生存时间**（time to live），这里是 30 秒，客户端可以缓存这么久。但有些运行时和代理只解析一次域名，结果一直用到重启。

    [[1]]

    所以不要删除正在使用的 Service，用 `kubectl apply` 修改它，地址就不会变。

    缓存还能记住某个域名**不**存在，这叫否定响应（denial）。Corefile 里的两行 `disable` 让集群的域名不进入 CoreDNS 自己的缓存，所以即使有客户端问早了，新 Service 也能立即解析。

    [[2]]
when-lookups-fail:
  source: d5cptf
  linted: ojc3cy
  text: |-
    ## 查询失败时：三种错误

    可见一次查询最多有两跳：从客户端到 CoreDNS，再从 CoreDNS 到上游。不管哪里出错，许多应用都只会报告无法解析主机。但只要分别查询一个 Service 和一个外部域名，就能从结果看出是哪一跳断了。

    [[1]]

    **`NXDOMAIN`** 表示服务器回答了，但它不知道这个域名。要检查拼写、命名空间，以及 Pod 问的是哪台服务器。

    **超时**，或者“no servers could be reached”，表示第一跳断了，先检查 CoreDNS 有没有就绪的 Pod。如果有，就要怀疑 **NetworkPolicy**，它相当于给选中的 Pod 加了一道防火墙。限制出站流量的策略会把 DNS 一并拦下，除非有一条规则放行 53 端口；这条规则还要放行 TCP，因为太大的响应无法用 UDP 传输（000-32）：

    [[2]]
when-lookups-fail/explorable1.title:
  source: 171hgv
  linted: xypeyd
  text: 两次查询定位故障
when-lookups-fail/explorable1.caption:
  source: brragj
  linted: 0m6rzk
  text: 比较每种故障下的两个结果。
when-lookups-fail/explorable1.alt:
  source: sdfg86
  linted: zw52aq
  text: 上游被拦截时，Service 能解析，外部域名得到 SERVFAIL。CoreDNS 不可用时，两者都没有响应。
when-lookups-fail/explorable1.controls.fault.label:
  source: jtuvoh
  linted: pkmrm0
  text: 不可达的是
when-lookups-fail/explorable1.controls.fault.options.0.label:
  source: yfo36s
  linted: r84h2v
  text: 上游
when-lookups-fail/explorable1.results.0.text:
  source: c5ku2y
  linted: gmcxgk
  text: '**只有外部域名失败，错误是 SERVFAIL**。CoreDNS 有响应，它的上游没有。'
when-lookups-fail/explorable1.results.1.text:
  source: yakymm
  linted: nvlzhz
  text: '**两者都超时**。查询根本没到 CoreDNS。'
the-path-to-the-upstream:
  source: 3a038i
  linted: fuaf02
  text: |-
    ### SERVFAIL：通往上游的路径

    **`SERVFAIL`** 表示 CoreDNS 试过了，但只能放弃。第二跳从它自己的 Pod 出发，所以与客户端无关。我们的 CoreDNS 运行在 `control-plane` 上，就在那里拦截上游，再查询这两类域名：

    [[1]]

    除了防火墙，还要检查 `forward` 后面的地址。许多节点把 `127.0.0.53` 这样的本地辅助程序当作域名服务器，但在 Pod 里，这个地址就是 Pod 自己。于是 CoreDNS 把查询转发给了自己，`loop` 插件发现后就会让 CoreDNS 退出。
the-clusters-zone:
  source: 6ackj2
  linted: nnsbaj
  text: |-
    ## 记录：ClusterIP，或各个 Pod

    域名究竟代表什么？普通 Service 有一条 **A 记录**（A record），内容是它的 ClusterIP，即使没有 Pod 也是如此（003-74）。[无头 Service](./load-balancing.mdx#choose-the-pods-directly) 没有 ClusterIP，每个就绪的 Pod 在它的域名下各有一条记录（003-107）。把完整域名交给 `dig` 这个工具，两种都能看到：

    [[1]]

    最后一行是 **SRV 记录**（SRV record），每个有名字的端口都有一条，其中第三个数字就是端口号（003-108、003-202）。Pod 自己的名字没有记录，所以要让别人找到某个 Pod，就得给它配 Service。（这个镜像里的 `dig` 是模拟环境加上的。在真实集群里，要用自带它的镜像。）
ndots:
  source: nzr4he
  linted: 9ig5i4
  text: |-
    ## 生产环境：用 ndots 减少查询

    集群一忙，查询就可能压垮 CoreDNS，而其中不少往往是多余的。`ndots` 的值是 5，点数比它少的域名会先走一遍[搜索域列表](./packet.mdx#dns)，所以大多数外部域名至少要浪费三次查询；解析器如果还查 IPv6，就是六次。

    [[1]]

    如果没法在域名末尾加点，可以在 Pod 的 `spec` 里用 `dnsConfig: { options: [{ name: ndots, value: "2" }] }` 调低 `ndots`。但要先测试，因为这样一来，Alpine 镜像的解析器遇到 `db.default.svc` 这样的名称就会跳过搜索域列表。大型集群还会运行 **NodeLocal DNSCache**，在 Pod 所在的节点上应答重复的查询。
troubleshooting:
  source: gryhzp
  linted: ukfsvr
  text: |-
    ## 故障排查

    | 现象 | 可能的原因 | 命令 |
    | --- | --- | --- |
    | 所有 Pod 都报 no servers could be reached，或 `Temporary failure in name resolution` | CoreDNS 没有就绪的 Pod | `kubectl get deployments,pods -n kube-system` |
    | 只有部分 Pod 的 DNS 查询失败，报 `i/o timeout` | 出站策略[拦截了 53 端口](./isolation.mdx#restrict-egress-and-remember-dns) | `kubectl get networkpolicies` |
    | CoreDNS 反复重启：`Loop … detected for zone` | 转发成环，或有语法错误 | `kubectl logs -n kube-system -l k8s-app=kube-dns` |
    | `SERVFAIL` 或 `server misbehaving` | 上游没有响应。针对 CoreDNS 的策略必须用 `ipBlock` 放行上游。 | `kubectl get networkpolicies -n kube-system` |
    | 查询 Service 得到 `NXDOMAIN`：`server can't find`、`no such host` 或 `Could not resolve host` | 命名空间或 `dnsPolicy` 不对 | `kubectl exec POD -- cat /etc/resolv.conf` |
    | DNS 在一个节点上正常，在其他节点上超时 | 节点之间的 Pod 流量不通，只有本节点的 CoreDNS Pod 能响应 | `kubectl get pods -n kube-system -o wide` |

    :::source

    标题“四层服务发现”指第四层的服务发现，即客户端需要地址和端口，而不是四种做法（000-26）。以下说法需要更正：

    - 环境变量只涵盖一个命名空间，而不是“集群内所有 Service”（000-28）。它们沿用了 Docker link 的格式（000-34）。
    - 环境变量并不“基于 TCP”，读取变量用不到网络；DNS 则是应用层协议（000-31、000-33）。
    - CoreDNS 已经取代 kube-dns 及其三个容器 `kubedns`、`dnsmasq` 和 `sidecar`（000-30、003-109、003-110、003-111、003-112）。它在 1.13 成为默认，1.11 时只是 kubeadm 的默认（003-116）。
    - 这两种服务器都不读取“etcd 键值”，而是监听 API 服务器（000-12、003-114）。

    :::
quiz:
  source: blfc9b
  linted: u92yi1
  text: |-
    ## 测验

    [[1]]
summary:
  source: 9h9d4l
  linted: 8gizp8
  text: |-
    ## 面试题

    [[1]]

    这些域名和地址只在集群内部有效。剩下的问题是怎样[进出集群](./in-and-out.mdx)。
further-reading:
  source: xv0kls
  linted: t6a8di
  text: |-
    ## 延伸阅读

    - [Service 与 Pod 的 DNS](https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/) 和[自定义 DNS 服务](https://kubernetes.io/docs/tasks/administer-cluster/dns-custom-nameservers/)
    - [使用 NodeLocal DNSCache](https://kubernetes.io/docs/tasks/administer-cluster/nodelocaldns/)
    - [Kubernetes DNS 规范](https://github.com/kubernetes/dns/blob/master/docs/specification.md)
