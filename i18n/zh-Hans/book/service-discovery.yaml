meta.description:
  source: gt5jli
  linted: 4xgfx5
  text: Pod 如何通过环境变量或 DNS 找到 Service，CoreDNS 的解析结果从哪里来，每种 DNS 错误意味着什么，以及旧地址会残留多久。
(top):
  source: 6z3iay
  linted: yhvfrd
  text: |-
    同事删除了 Service `db` 又重新创建，ClusterIP 变了。有三个应用在用它：一个毫无察觉，一个失败了一阵子，还有一个一直失败，重启后才恢复。它们的清单里都没有写地址，为什么表现却不一样？

    [[1]]

    它们都问过 `db` 在哪里，这件事叫**服务发现**（service discovery）。区别在于是什么时候问的。
(top)/explorable1.title:
  source: 4jbokk
  linted: 4o49n4
  text: 一个新地址，三个客户端
(top)/explorable1.caption:
  source: 4w0ni2
  linted: hrslsi
  text: 每个横条表示一个客户端手里的 `db` 地址。
(top)/explorable1.alt:
  source: hdbhvx
  linted: stpqux
  text: 20 秒后，Service 换了新地址。客户端 web 立即跟上，api 又访问了一阵旧地址，mailer 则一直访问旧地址。
(top)/explorable1.pictures.0.rows.0.label:
  source: apu627
  linted: 1scpoc
  text: web
(top)/explorable1.pictures.0.rows.1.label:
  source: l5t7ih
  linted: v8jsxc
  text: api
(top)/explorable1.pictures.0.rows.2.label:
  source: kjktoh
  linted: oycp77
  text: mailer
(top)/explorable1.pictures.0.marks.0.label:
  source: y6quon
  linted: wvqoxd
  text: db 改用 10.96.0.90
(top)/explorable1.pictures.0.bars.0.label:
  source: y1i35b
  linted: 2kldq3
  text: 10.96.0.40 不通
(top)/explorable1.results.0.text:
  source: duvkq2
  linted: 4ejkhj
  text: '**两个客户端仍在访问旧地址**，其中只有一个能恢复。'
environment-variables:
  source: b2fg6n
  linted: 78qgug
  text: |-
    ## 环境变量：只在启动时设置一次

    先看始终不能恢复的 `mailer`。Kubernetes 提供两种查找 Service 的方式（000-27），`mailer` 用的是较老的那种。kubelet 启动容器时，会为 Pod 所在命名空间中每个有 ClusterIP 的 Service 设置**环境变量**（environment variable）（000-28）。Service 的地址后来变成了 `10.96.0.90`，`mailer` 里却还是这些值：

    [[1]]

    kubelet 无法更新运行中进程的环境。所以这些值会一直保留到容器重启，而晚于容器创建的 Service 没有对应的变量（000-29）。

    即使应用根本没打算用这些变量，也可能因为它们出错：如果你的应用以为 `DB_PORT` 是数字，读到的却会是上面那个 URL。容器自己 `env` 下的值优先级更高；在 Pod 的 `spec` 里写上 `enableServiceLinks: false`，就不会再为你的 Service 设置这些变量。

    所以应当优先用第二种方式 DNS，它不受这项设置影响。每个 Service 都有域名 `SERVICE.NAMESPACE.svc.cluster.local`，客户端随时可以查询它的地址（003-103、003-106）。[短名称](./service-discovery.mdx#ndots)也能用：在同一命名空间里写 `db`，在其他命名空间里写 `db.default`。

    [[2]]
coredns-and-the-corefile:
  source: 58fox8
  linted: puf5vz
  text: |-
    ## CoreDNS：解析结果始终是最新的

    `web` 就是这样跟上变化的：它每次建立连接前都查询域名。只要去查，`mailer` 也能得到新地址。这里用的工具是 `dig`，它需要完整的域名：

    [[1]]

    同事没有通知任何人，新地址是从哪里查到的？集群的**域名服务器**（name server）是 **CoreDNS**，它是 `kube-system` 里一个普通的 Deployment（000-17、003-104）。它监听 API 服务器，在内存里为每个 Service 保存一条**记录**（record），所以 Service 一变，解析结果就跟着变。

    没有哪台域名服务器知道所有域名（003-201）。每台只负责一个**区域**（zone），即某个后缀下的域名，集群的区域是 `cluster.local`。其他域名，CoreDNS 都转发给**上游**（upstream）服务器，通常就是节点用的那台。

    [[2]]
coredns-and-the-corefile/explorable1.title:
  source: whx5vb
  linted: j9ypro
  text: 域名的后缀决定由谁应答
coredns-and-the-corefile/explorable1.caption:
  source: wfx3vn
  linted: 4ypxpn
  text: Pod 查询两个域名。试试把 CoreDNS 换成节点的域名服务器。
coredns-and-the-corefile/explorable1.alt:
  source: 1s2nls
  linted: q8st0d
  text: Service 的域名由 CoreDNS 应答，外部域名则由它转发给节点的域名服务器。如果 Pod 直接查询那台服务器，外部域名能解析，Service 却查不到。
coredns-and-the-corefile/explorable1.controls.policy.label:
  source: gs5g4n
  linted: e06rbb
  text: Pod 查询的是
coredns-and-the-corefile/explorable1.controls.policy.options.1.label:
  source: a9vimj
  linted: vxuxdr
  text: 节点的服务器
coredns-and-the-corefile/explorable1.pictures.0.servers.1.label:
  source: b9axtr
  linted: jht72q
  text: 节点的服务器
coredns-and-the-corefile/explorable1.pictures.0.servers.1.note:
  source: x53h8k
  linted: f53wpq
  text: 其他域名
coredns-and-the-corefile/explorable1.results.0.text:
  source: gbaehi
  linted: xgth2t
  text: '**NXDOMAIN，即域名不存在**。节点的服务器根本不知道你的 Service。'
coredns-and-the-corefile/explorable1.results.1.text:
  source: dpw09c
  linted: bybn5a
  text: '**两个域名都能解析**。CoreDNS 应答自己区域内的域名，把另一个转发出去。'
what-a-pod-asks-for:
  source: yjqvb9
  linted: yak83z
  text: |-
    ### Pod 向哪台服务器查询？dnsPolicy

    可见，要得到正确的结果，就得问对服务器，而服务器自己的地址没法靠查询得到。客户端中负责查询域名的库叫**解析器**（resolver），它从 `/etc/resolv.conf` 读取这个地址。kubelet 为每个新 Pod 写这个文件，填入 CoreDNS 的 Service `kube-dns` 固定的 ClusterIP，通常是 `10.96.0.10`（003-105、003-113）。

    | `dnsPolicy` | Pod 向谁查询 |
    | --- | --- |
    | `ClusterFirst`（默认） | CoreDNS；设置了 `hostNetwork: true` 时则是节点的域名服务器 |
    | `ClusterFirstWithHostNet` | CoreDNS，即使设置了 `hostNetwork: true` |
    | `Default` | 节点的域名服务器；这个策略并不是默认值 |
when-the-address-changes:
  source: bcwrzr
  linted: prswwt
  text: |-
    ## 缓存与 TTL：旧的解析结果会保留多久

    还剩下 `api`。它用的是域名，也问对了服务器，却还是失败了。和许多客户端一样，它为了省时间，把解析结果缓存了起来。每条记录都有**生存时间**（time to live，TTL），这里是 30 秒，客户端可以缓存这么久。

    [[1]]

    所以 `api` 最多失败 30 秒。不过，有些语言运行时和代理不理会 TTL，第一次得到的结果会一直用到重启。

    三个客户端当初得到的地址都没错，区别只在于沿用了多久：一条连接、30 秒，或者容器的整个生命周期。所以要用域名，并让客户端重新查询。还要请同事下次用 `kubectl apply`，用它修改 Service 不会改变地址。
when-the-address-changes/explorable1.title:
  source: ww3lkk
  linted: l841bz
  text: 服务器知道，客户端却不问
when-the-address-changes/explorable1.caption:
  source: weuh22
  linted: p9x1rq
  text: 每个箭头代表一次查询。改一改客户端缓存解析结果的时间。
when-the-address-changes/explorable1.alt:
  source: t5ert9
  linted: iebify
  text: Service 一换地址，CoreDNS 就给出新地址。客户端却一直访问旧地址，直到缓存过期；如果它从不重新查询，就永远访问旧地址。
when-the-address-changes/explorable1.controls.keep.label:
  source: bei2mk
  linted: x5q6xv
  text: 何时重新查询
when-the-address-changes/explorable1.controls.keep.options.0.label:
  source: ycjq8r
  linted: dtdrwv
  text: 10 秒后
when-the-address-changes/explorable1.controls.keep.options.1.label:
  source: sf66e8
  linted: 55mf9i
  text: 30 秒后
when-the-address-changes/explorable1.controls.keep.options.2.label:
  source: mibc7c
  linted: 7a5pm9
  text: 重启后
when-the-address-changes/explorable1.pictures.0.rows.0.label:
  source: ec5wyg
  linted: 71wa44
  text: CoreDNS 的响应
when-the-address-changes/explorable1.pictures.0.rows.1.label:
  source: qbdycn
  linted: taoxak
  text: api 的缓存
when-the-address-changes/explorable1.pictures.0.marks.0.label:
  source: 3bzczw
  linted: zx2a4b
  text: db 换地址
when-the-address-changes/explorable1.pictures.0.bars.0.label:
  source: lxyy3j
  linted: 6kxtyn
  text: 查询
when-the-address-changes/explorable1.pictures.0.bars.1.label:
  source: y1i35b
  linted: 2kldq3
  text: 10.96.0.40 不通
when-the-address-changes/explorable1.results.0.text:
  source: 9qs4x5
  linted: 2j9vt2
  text: '**它始终不能恢复**。域名如果只查一次，并不比环境变量强。'
when-the-address-changes/explorable1.results.1.text:
  source: 3jjzx1
  linted: oyw0fs
  text: '**它失败了 <<badSeconds>> 秒**，直到缓存过期。'
reference:
  source: mf1tns
  linted: vfpr4o
  text: '## 参考：记录、搜索域列表与 Corefile'
the-clusters-zone:
  source: 51lmix
  linted: izyagt
  text: |-
    ### DNS 记录：A、无头 Service 与 SRV

    | `.NAMESPACE.svc.cluster.local` 之前的名称 | 记录 | 解析结果 |
    | --- | --- | --- |
    | Service | **A** | 它的 ClusterIP，即使没有 Pod 也是如此（003-74） |
    | [无头 Service](./load-balancing.mdx#choose-the-pods-directly) | A | 每个就绪 Pod 的地址（003-107） |
    | `_PORT._tcp.SERVICE`，用于有名字的端口 | **SRV** | 端口号（003-108、003-202） |
    | 没有 Service 的 Pod | 无 | `NXDOMAIN` |

    [[1]]

    `db-pods` 是无头 Service，SRV 记录中的第三个数字就是端口号。（这个镜像里的 `dig` 是模拟器加上的。在真实集群里，要用自带它的镜像。）
ndots:
  source: de6zc0
  linted: 38q2zl
  text: |-
    ### 搜索域列表与 ndots

    解析器按自己的配置文件补全短域名：

    [[1]]

    域名中的点少于 `ndots` 个时，解析器会先逐个加上**搜索域列表**（search list）中的后缀去查。所以大多数外部域名至少要浪费三次查询，算上 IPv6 就是六次。

    [[2]]

    可以在这类域名末尾加一个点，或者在 Pod 的 `spec` 里用 `dnsConfig: { options: [{ name: ndots, value: "2" }] }` 调低 `ndots`。但要先测试，因为这样一来，Alpine 镜像的解析器遇到 `db.default.svc` 这样的名称就会跳过搜索域列表。大型集群还会运行 **NodeLocal DNSCache**，在 Pod 所在的节点上应答重复的查询。
ndots/explorable1.title:
  source: rfyr0e
  linted: uarxgi
  text: 解析一个域名要查询几次？
ndots/explorable1.caption:
  source: ibhjlw
  linted: nx145g
  text: 找出两种办法，只查询一次就解析出 `api.example.com`。
ndots/explorable1.alt:
  source: vfz0cv
  linted: ivcefz
  text: Pod 向 DNS 服务器逐个发送查询，每次换一个后缀。服务器回答域名不存在，直到某个域名有地址。
ndots/explorable1.controls.host.label:
  source: x93ckz
  linted: hgy38a
  text: 域名
ndots/explorable1.results.0.text:
  source: ovida9
  linted: twsvvg
  text: '**查询 <<sent>> 次**。域名中的点少于 <<dots>> 个，所以解析器会先把搜索域列表中的后缀逐个试一遍。'
ndots/explorable1.results.1.text:
  source: r06z9k
  linted: ebbubf
  text: '**查询两次**。第一个后缀补不出正确的域名，第二个才可以。'
ndots/explorable1.results.2.text:
  source: qt5y1u
  linted: 3nyebn
  text: '**查询一次**。第一个后缀对应 Pod 自己的命名空间，搜索域列表正是为此而设的。'
ndots/explorable1.results.3.text:
  source: ysfgf7
  linted: 677sea
  text: '**查询一次**。域名以点结尾，或者至少有 `ndots` 个点时，会先按原样查询。'
corefile:
  source: r39eej
  linted: 55f8iw
  text: |-
    ### Corefile：转发与缓存

    CoreDNS 启用哪些插件，由配置文件 **Corefile** 决定（003-115）：

    [[1]]

    `.:53` 开头的块适用于所有域名。`kubernetes` 应答集群的区域，`forward` 指定上游。要把某个区域交给别的服务器，就再加一个块，例如 `example.com:53`，并在里面写它自己的 `forward`。`reload` 会在大约两分钟内让修改生效。

    缓存还能记住否定响应（denial），也就是“域名不存在”这一结果。两行 `disable` 让集群的域名不进入 CoreDNS 自己的缓存，所以即使有客户端问早了，新 Service 也能立即解析。
when-lookups-fail:
  source: cbsymq
  linted: 3suhwn
  text: |-
    ## 查询失败时：NXDOMAIN、超时、SERVFAIL

    不管是哪种 DNS 故障，许多应用都只会报告无法解析主机。分别查询一个 Service 和一个外部域名，就能从两个结果看出故障在哪里。

    [[1]]

    **`NXDOMAIN`** 表示服务器不知道这个域名。要检查拼写、命名空间，以及 Pod 问的是哪台服务器。

    **超时**，或者“no servers could be reached”，表示 CoreDNS 没有响应，先检查它有没有就绪的 Pod。如果有，就要怀疑 **NetworkPolicy**，它相当于给选中的 Pod 加了一道防火墙。限制出站流量的策略必须放行 53 端口，而且要包括 TCP，因为太大的响应无法用 UDP 传输（000-32）：

    [[2]]
when-lookups-fail/explorable1.title:
  source: 7fhaw1
  linted: 163zbv
  text: 两个域名定位故障
when-lookups-fail/explorable1.caption:
  source: ofh6mz
  linted: z5tlxs
  text: 比较每种故障下的两个结果。
when-lookups-fail/explorable1.alt:
  source: vlmuqr
  linted: wcxfct
  text: 上游被拦截时，Service 能解析，外部域名得到 SERVFAIL。CoreDNS 不可达时，两者都没有响应。
when-lookups-fail/explorable1.controls.fault.label:
  source: jtuvoh
  linted: pkmrm0
  text: 不可达的是
when-lookups-fail/explorable1.controls.fault.options.0.label:
  source: otpt87
  linted: 9qzn8q
  text: 上游
when-lookups-fail/explorable1.pictures.0.servers.1.label:
  source: b9axtr
  linted: jht72q
  text: 节点的服务器
when-lookups-fail/explorable1.pictures.0.servers.1.note:
  source: x53h8k
  linted: f53wpq
  text: 其他域名
when-lookups-fail/explorable1.results.0.text:
  source: c5ku2y
  linted: gmcxgk
  text: '**只有外部域名失败，错误是 SERVFAIL**。CoreDNS 有响应，它的上游没有。'
when-lookups-fail/explorable1.results.1.text:
  source: yakymm
  linted: nvlzhz
  text: '**两者都超时**。查询根本没到 CoreDNS。'
the-path-to-the-upstream:
  source: ti2h28
  linted: bj03ou
  text: |-
    ### SERVFAIL：通往上游的路径

    **`SERVFAIL`** 表示 CoreDNS 试过了上游，但只能放弃，比如被下面这条防火墙规则挡住时：

    [[1]]

    还要检查 `forward` 后面的地址。如果是 `127.0.0.53` 这样的回环地址，CoreDNS 就会把查询转发给自己，`loop` 随即让它退出。

    [[2]]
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
