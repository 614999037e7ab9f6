use-names/task:
  source: p10ar4
  linted: 3nfmzm
  text: |-
    # worker 访问不了所需的 Service

    Deployment `worker` 一启动就崩溃。它依赖本命名空间里的 Service `cache` 和命名空间 `messaging` 里的 Service `queue`，并从环境变量读取三项配置：`CACHE_HOST`、`QUEUE_HOST`，以及可选的 `CACHE_PORT`（默认为 6379）。

    查看 `kubectl logs deployment/worker`，然后编辑 `worker.yaml`，点击“**提交配置**”。应用应当每 20 秒输出一行日志 `cache: ok, queue: ok`，而且**即使 Service 重建**、换了 ClusterIP，**也要照常输出**。
use-names/steps.connects, follows:
  source: 5mio8m
  linted: 390ejz
  text: |-
    `worker` 需要访问 Service `cache`（6379 端口）和 `queue`（在命名空间 `messaging` 中），两者的集群 IP 都可能变，可它一启动就崩溃。先看日志，再修改 `worker.yaml` 里的环境变量并点击“**提交配置**”。

    `kubectl logs deployment/worker`
use-names/checks.connects.title:
  source: x8mwyn
  linted: rcs0yi
  text: worker 能启动，并访问到两个 Service
use-names/checks.connects.proves:
  source: foc9pt
  linted: 3bz3q2
  text: Service 变量可能与应用的配置项冲突，而且不能跨命名空间。
use-names/checks.follows.title:
  source: x0wa6b
  linted: gm9e8s
  text: Service 换了地址，worker 仍能访问
use-names/checks.follows.proves:
  source: 7grbdp
  linted: 0thjg2
  text: 域名在用到时才查询，变量则在容器启动时就固定了。
use-names/checks.same-app.title:
  source: vycctn
  linted: p09n12
  text: 容器的命令和脚本保持不变
use-names/checks.same-app.proves:
  source: 8bn3g7
  linted: hvmssj
  text: 服务发现靠配置就能解决。
use-names/messages.follows/cache.expected:
  source: dnybvt
  linted: 1t01a2
  text: '`CACHE_HOST` 指向缓存服务'
use-names/messages.follows/cache.observed:
  source: j4jd2l
  linted: cnn06p
  text: 响应的是另一个服务器
use-names/messages.follows/cache.happened:
  source: y76lyx
  linted: wd151m
  text: '缓存已经删除，`worker` 却仍输出 `cache: ok`。'
use-names/messages.follows/cache.next:
  source: rpwwkq
  linted: js1hzw
  text: 对比 `kubectl exec deployment/worker -- printenv CACHE_HOST` 和 `kubectl get services -A` 的输出。
use-names/messages.connects/starts.expected:
  source: rmx63y
  linted: c6m3go
  text: '`worker` 发布完成'
use-names/messages.connects/starts.happened:
  source: 0ummdi
  linted: ivm79x
  text: '`worker` 的 Pod 没有就绪。'
use-names/messages.connects/starts.next:
  source: bt4rnf
  linted: yz4wgp
  text: 查看 `kubectl logs deployment/worker`。如果报错提到某个值，这个值来自哪里？
use-names/messages.connects.expected:
  source: z6v5z1
  linted: 1yui4t
  text: '日志里有一行 `cache: ok, queue: ok`'
use-names/messages.connects.happened:
  source: drukwd
  linted: acgh62
  text: '`worker` 启动了，但没有报告两个连接都是 `ok`。'
use-names/messages.connects.next:
  source: lsmffz
  linted: n9bpfz
  text: 查看 `kubectl logs deployment/worker`，找出哪个连接失败，再把它的主机名与 `kubectl get services -A` 对比。
use-names/messages.follows.expected:
  source: qrdxa0
  linted: iiyrnb
  text: Service 重建之后，两个连接都正常
use-names/messages.follows.happened:
  source: 7iv6rg
  linted: ge15kl
  text: Service 换了集群 IP 之后，`worker` 至少有一个连不上了。
use-names/messages.follows.next:
  source: buhqb7
  linted: 6sxrdd
  text: 执行 `kubectl exec deployment/worker -- printenv CACHE_HOST QUEUE_HOST`。Service 换了地址以后，这些值还对吗？
use-names/messages.follows/hosts.expected:
  source: 805agm
  linted: sapw6s
  text: 通过 DNS 解析的名称
use-names/messages.follows/hosts.happened:
  source: 9khzrk
  linted: d2c29d
  text: Pod 中的 `/etc/hosts` 把名称绑定到了固定地址：{found}。
use-names/messages.follows/hosts.next:
  source: 6oxmx0
  linted: txsxaf
  text: 解析名称时会先读这个文件，再查询 DNS。`worker.yaml` 中哪个字段会向它添加内容？
use-names/messages.follows/services.expected:
  source: u0d4xi
  linted: p7vyvg
  text: '`CACHE_HOST` 和 `QUEUE_HOST` 的值是 Service 的域名'
use-names/messages.follows/services.happened:
  source: zawr9f
  linted: fsolbj
  text: '`worker` 仍依赖固定的地址：{found}。'
use-names/messages.follows/services.next:
  source: s1av40
  linted: 6al3mq
  text: Pod 一旦被替换，地址就会变。改用它的 Service 的域名。
use-names/messages.same-app.expected:
  source: u85g2n
  linted: ul3fa6
  text: 命令和脚本保持原样
use-names/messages.same-app.happened:
  source: sg6pur
  linted: hd00b6
  text: '`worker` 运行的不再是原来的脚本。'
use-names/messages.same-app.next:
  source: 5vcck3
  linted: uvcnbk
  text: 把 `command` 和 `volumes` 恢复原样，只修改环境变量。
use-names/facts.port:
  source: 7nc52k
  linted: uikxnc
  text: '`CACHE_PORT` 的值是一个 URL，而 `worker` 需要的是数字。'
use-names/hints.0:
  source: zna7cd
  linted: 298jxd
  text: 清单里没有设置 `CACHE_PORT`。是哪个组件设置的？设成了什么？
use-names/hints.1:
  source: 1g4w6z
  linted: 2h9j8n
  text: '`env` 下的变量优先于同名的 Service 变量。它的值必须是字符串，所以数字要加引号。'
use-names/hints.2:
  source: hnuo4j
  linted: mxm1de
  text: 把 `CACHE_PORT` 设为 `"6379"`，`CACHE_HOST` 设为 `cache`，`QUEUE_HOST` 设为 `queue.messaging`。
use-names/simplified.0:
  source: mjwtnf
  linted: 30kmwe
  text: 缓存和队列都是 `nc -lk` 进程，除了接受连接，什么也不做。
quiz.four.stem:
  source: gmjtjh
  linted: dbrhtb
  text: 有篇博客把 Service 称为“L4 服务发现”。这里的 4 指的是什么？
quiz.four.options.four-ways:
  source: j0q3sm
  linted: bb7j3u
  text: 查找 Service 有几种方式
quiz.four.options.layer-four:
  source: xyx613
  linted: a5f2jn
  text: 网络的传输层
quiz.four.options.four-steps:
  source: 9yqe9m
  linted: euhzt3
  text: 一次 DNS 查询有几个步骤
quiz.four.explanations.four-ways:
  source: u7lwya
  linted: tohgg3
  text: 常用的方式有变量和 DNS 两种，此外还有 API。4 是网络分层的层号。
quiz.four.explanations.layer-four:
  source: rc7dld
  linted: 4hygtc
  text: 四层是传输层，TCP、UDP 和端口都属于这一层。Service 就是一个地址加一个端口。
quiz.four.explanations.four-steps:
  source: pwc5uh
  linted: v7258v
  text: 查询的步骤并不固定。4 是传输层的层号，端口就属于这一层。
quiz.empty-namespace.stem:
  source: 0hp0nu
  linted: urka55
  text: 命名空间 `default` 里有名为 `web` 的 Service。`ops` 里没有 Service，在其中启动的 Pod 会得到哪些 Service 的变量？
quiz.empty-namespace.options.more:
  source: e98o3h
  linted: rc5nkv
  text: web 和 kubernetes
quiz.empty-namespace.options.only-kubernetes:
  source: q2vmkc
  linted: mt5wvi
  text: 只有 kubernetes
quiz.empty-namespace.options.none:
  source: gui7xa
  linted: wwnjyh
  text: 一个都没有
quiz.empty-namespace.explanations.more:
  source: h9885k
  linted: jyit2o
  text: Pod 得到的是本命名空间里 Service 的变量，而 web 在另一个命名空间里。
quiz.empty-namespace.explanations.only-kubernetes:
  source: fbxunu
  linted: vloehb
  text: API 服务器的 Service 是例外：它虽然在 default 里，但所有命名空间的 Pod 都会得到它的变量。
quiz.empty-namespace.explanations.none:
  source: b3okld
  linted: 0r0tbl
  text: 无论在哪个命名空间，都会有 kubernetes 这个 Service 的变量，这样客户端库才能找到 API 服务器。
quiz.port-variable.stem:
  source: rn6rvf
  linted: iy38jo
  text: Service `redis` 的端口是 6379。在同一命名空间新建的 Pod 里，`printenv REDIS_PORT` 会输出什么？
quiz.port-variable.options.nothing:
  source: lkkpfm
  linted: lu8uga
  text: 没有输出，因为没有这个变量
quiz.port-variable.explanations.number:
  source: r09nt2
  linted: n8aka1
  text: 只含端口号的是 REDIS_SERVICE_PORT。REDIS_PORT 沿用了 Docker 旧版 link 功能的 URL 格式。
quiz.port-variable.explanations.nothing:
  source: ofea9p
  linted: 45zbyo
  text: 两个变量都存在：REDIS_SERVICE_PORT 的值是端口号，REDIS_PORT 的值是 URL。
quiz.port-variable.explanations.url:
  source: rsfk99
  linted: gq4kt5
  text: 这种格式来自 Docker 旧版的 link 功能。应用如果以为 REDIS_PORT 是数字，就可能因此崩溃。
quiz.udp-service.stem:
  source: yovug9
  linted: yjttvs
  text: Service `echo` 只有 UDP 53 端口。同一命名空间里新建的 Pod 会得到哪个变量？
quiz.udp-service.options.no-variables:
  source: h56c13
  linted: 2u0da9
  text: 都不会得到，因为变量需要 TCP
quiz.udp-service.explanations.udp:
  source: ddius4
  linted: floxj4
  text: 变量名里含有 Service 的端口号和协议。读取变量本身用不到任何协议。
quiz.udp-service.explanations.tcp:
  source: db1j33
  linted: g2zbxe
  text: 变量名里的协议来自 Service 的端口，这里是 UDP。
quiz.udp-service.explanations.no-variables:
  source: 5adg2t
  linted: izh3l2
  text: 变量只是普通的字符串，所以 kubelet 同样会为 UDP 的 Service 设置变量。
quiz.late-service.stem:
  source: ee5nzg
  linted: 3qggzf
  text: Pod 运行期间，你在它的命名空间里创建了 Service `web`。10 分钟后，在这个 Pod 里执行 `printenv WEB_SERVICE_HOST` 会输出什么？
quiz.late-service.options.there:
  source: ba0q7g
  linted: 65ymmu
  text: Service 的地址
quiz.late-service.options.missing:
  source: tmu3r4
  linted: npua4o
  text: 没有输出，命令执行失败
quiz.late-service.options.empty:
  source: ikcbok
  linted: nogxy5
  text: Service 有 Pod 之前，输出空行
quiz.late-service.explanations.there:
  source: 6gjjzm
  linted: ff4zo0
  text: 进程会一直使用启动时的环境变量，kubelet 无法事后添加。
quiz.late-service.explanations.missing:
  source: 8vyzdk
  linted: 5spcax
  text: kubelet 是在容器启动时设置变量的，那时这个 Service 还不存在。
quiz.late-service.explanations.empty:
  source: uih7vo
  linted: 8f2d7i
  text: 这个变量根本没有设置。Service 有没有 Pod，与它的变量无关。
quiz.after-restart.stem:
  source: z2j4ux
  linted: gze1qw
  text: 某个 Pod 比同一命名空间里的 Service `web` 更早创建。它的容器崩溃后重启了，现在有 `WEB_SERVICE_HOST` 吗？
quiz.after-restart.options.missing:
  source: h9726f
  linted: eubqwe
  text: 没有，因为 Pod 创建得太早
quiz.after-restart.options.only-for-new:
  source: iidalq
  linted: 2fhams
  text: 没有，必须换一个新 Pod
quiz.after-restart.options.there:
  source: v6c2e1
  linted: d2pcbq
  text: 有，容器一启动就有
quiz.after-restart.explanations.missing:
  source: wof3e1
  linted: xz1fqg
  text: Pod 何时创建并不重要，因为每次启动容器时，kubelet 都会设置变量。
quiz.after-restart.explanations.only-for-new:
  source: f3nb4k
  linted: 6qslc6
  text: 新 Pod 也能得到这个变量，但重启容器就够了。
quiz.after-restart.explanations.there:
  source: 44ow4j
  linted: drkuei
  text: 每次启动容器时，kubelet 都会根据当时存在的 Service 生成环境变量。
quiz.links-off.stem:
  source: 1s8iay
  linted: mx508j
  text: '某个 Pod 设置了 `enableServiceLinks: false`，其中的应用请求 `http://web`，这是同一命名空间里的 Service。结果会怎样？'
quiz.links-off.options.found:
  source: vu6dom
  linted: yjx4fs
  text: 收到 web 的响应
quiz.links-off.options.missing:
  source: y0jakp
  linted: eqgggc
  text: 查不到这个域名
quiz.links-off.options.by-address:
  source: 9omv72
  linted: y8obw4
  text: 请求失败，但改用地址能通
quiz.links-off.explanations.found:
  source: dq5pfj
  linted: 3ubdlg
  text: 这个字段关闭的是 Service 环境变量。DNS 是另一套机制，仍然可用。
quiz.links-off.explanations.missing:
  source: 4b9lk0
  linted: adcujw
  text: 这个字段只影响环境变量，所以 CoreDNS 仍会解析这个域名。
quiz.links-off.explanations.by-address:
  source: oo5ruw
  linted: ev3avc
  text: 域名和地址都能用，因为这个字段去掉的只是变量。
quiz.without-names.stem:
  source: hdr28z
  linted: t7pkor
  text: 集群的 DNS 服务器卡死了。你用 `curl` 访问 Service `web`，先用域名，再用 ClusterIP。哪种能通？
quiz.without-names.options.neither:
  source: kzwgww
  linted: 2koz1a
  text: 域名和地址都不通
quiz.without-names.options.by-address:
  source: gw0ji6
  linted: 2ktsvz
  text: 地址能通，域名不通
quiz.without-names.options.both:
  source: 9pfdde
  linted: yv2i32
  text: 都能通，因为域名有缓存
quiz.without-names.explanations.neither:
  source: 6ljnsp
  linted: 5lvh48
  text: ClusterIP 由每个节点内核里的规则实现，这些规则不依赖 DNS。
quiz.without-names.explanations.by-address:
  source: 2td6mc
  linted: bsn16s
  text: 域名需要 DNS 的响应，而内核里针对 ClusterIP 的规则还在。
quiz.without-names.explanations.both:
  source: 9igpzq
  linted: cqntkz
  text: 新启动的 curl 进程没有 DNS 缓存，所以会发出查询，却收不到响应。
quiz.other-namespace.stem:
  source: lh7jie
  linted: op84qp
  text: Service `web` 在命名空间 `default` 里。`ops` 里的 Pod 用哪个域名能访问它？
quiz.other-namespace.options.neither:
  source: 8lpj66
  linted: yj24aq
  text: 都不行，必须用地址
quiz.other-namespace.explanations.web:
  source: mjldzp
  linted: 5auh5c
  text: 在 ops 里，短域名会补全为 web.ops.svc.cluster.local，而这个域名不存在。
quiz.other-namespace.explanations.neither:
  source: 431ojt
  linted: i4o6em
  text: 只要域名里带上 Service 的命名空间，DNS 就能跨命名空间使用。
quiz.other-namespace.explanations.web-default:
  source: xpintn
  linted: dbnv4b
  text: 带有命名空间的域名，在集群的任何地方都指向同一个 Service。
quiz.who-answers.stem:
  source: fvp9s9
  linted: msf6wq
  text: Pod 把 DNS 查询发给 Service `kube-dns`。在如今的集群里，响应的是哪个服务器？
quiz.who-answers.explanations.kubedns:
  source: ol2tbb
  linted: v63qua
  text: 那是 1.13 之前的默认服务器。如今只有 Service 出于兼容性考虑沿用了它的名字。
quiz.who-answers.explanations.coredns:
  source: 68lwkw
  linted: 52btul
  text: 从 1.13 起，默认的就是 CoreDNS，它前面的 Service 沿用了前任的名字。
quiz.who-answers.explanations.etcd:
  source: n22tlk
  linted: 01ipb0
  text: etcd 存储 API 服务器的数据，不提供 DNS 服务。DNS 服务器通过 API 监听 Service。
quiz.open-connection.stem:
  source: fiw26l
  linted: mrpymv
  text: 客户端通过一条已建立的连接，每秒向 Service `web` 发送一个请求。你删除了这个 Service，接下来的请求会怎样？
quiz.open-connection.options.goes-on:
  source: wfzvs0
  linted: gosrsk
  text: 照常收到响应
quiz.open-connection.options.breaks:
  source: fw2uzm
  linted: 38w4es
  text: 失败，因为地址已经不存在
quiz.open-connection.options.other-pod:
  source: fk8z89
  linted: 3y4gxl
  text: 等待新的 Service
quiz.open-connection.explanations.goes-on:
  source: u2b0xw
  linted: r8u95u
  text: 内核记得这条连接通往哪个 Pod，只有新连接才会用到 Service 的规则。
quiz.open-connection.explanations.breaks:
  source: eo6xw5
  linted: r1v1k2
  text: 新连接会失败，但这条连接早已由内核分配给了某个 Pod。
quiz.open-connection.explanations.other-pod:
  source: 1hi1mf
  linted: dcgony
  text: 这条连接已经分配给某个 Pod，而这个 Pod 仍在运行，所以不需要等待。
quiz.time-to-live.stem:
  source: o7mckz
  linted: fhkpnz
  text: 在本书的集群里，某个客户端会把每条 DNS 记录缓存到 TTL 结束。一个 Service 重建后换了新地址，这个客户端最多还会使用旧地址多少秒？
quiz.time-to-live.explanations.right:
  source: ehgre4
  linted: 485up9
  text: 这里 Service 记录的 TTL 是 30 秒。到期后，客户端会重新查询，得到新地址。
quiz.time-to-live.explanations.wrong:
  source: kd7t4b
  linted: 91ql9h
  text: 用 dig 查询一个 Service，域名后面的数字就是 TTL，单位是秒。
quiz.time-to-live.explanations.service-discovery/names-never-age:
  source: k6lvrb
  linted: 6v5125
  text: 客户端缓存了记录之后，要等记录的 TTL 到期才能看到变化。
quiz.cut-off.stem:
  source: uco3nz
  linted: sb16mg
  text: 某个无头 Service 有 40 个 Pod，512 字节的响应装不下。用 `dig +noedns` 查询它的域名，会显示什么？
quiz.cut-off.options.cut-off:
  source: y7r662
  linted: 15wfr7
  text: 一个数据包装得下的那些地址
quiz.cut-off.options.in-parts:
  source: 5pl16j
  linted: 1ziex4
  text: 40 个地址，来自两个 UDP 数据包
quiz.cut-off.options.again-by-tcp:
  source: mp1pax
  linted: hj01vj
  text: 40 个地址，来自 TCP 重试
quiz.cut-off.explanations.cut-off:
  source: rc2ddv
  linted: xdb4mg
  text: 服务器会把那个响应标记为已截断，所以 dig 会通过 TCP 重新查询。
quiz.cut-off.explanations.in-parts:
  source: 59n88w
  linted: 1g19c8
  text: DNS 不会把一个响应拆成多条 UDP 消息，而是设置 TC 标志位，由客户端重试。
quiz.cut-off.explanations.again-by-tcp:
  source: em6kry
  linted: 9zxqkj
  text: UDP 响应被截断，所以 dig 改用 TCP 重试。正因如此，53 端口必须对两种协议都开放。
quiz.layers.stem:
  source: 1r6cx0
  linted: sr7267
  text: 应用找到一个 Service 并使用它。给每个步骤选出对应的网络层次。
quiz.layers.options.read-variable:
  source: pmyjvb
  linted: hvw3bv
  text: 读取 WEB_SERVICE_HOST
quiz.layers.options.ask-dns:
  source: gozogt
  linted: 266a10
  text: 发送针对 web 的 DNS 查询
quiz.layers.options.connect:
  source: m1p947
  linted: 54i06z
  text: 连接 Service 的端口
quiz.layers.options.request:
  source: olsrp2
  linted: 7iax89
  text: 发送 HTTP 请求
quiz.layers.options.no-network:
  source: m45o9e
  linted: psxxhv
  text: 不涉及网络
quiz.layers.options.transport:
  source: 8jtsi6
  linted: ovrpjw
  text: 传输层（4）
quiz.layers.options.application:
  source: jiicho
  linted: vusrws
  text: 应用层（7）
quiz.layers.explanations.right:
  source: j6m03u
  linted: 2j4z5i
  text: 连接和端口属于四层。DNS 和 HTTP 是承载在四层之上的应用层协议。
quiz.layers.explanations.wrong:
  source: haoxfp
  linted: h160t7
  text: 四层负责在端口之间传输数据，数据的含义则属于应用层。
quiz.layers.explanations.service-discovery/variables-need-tcp:
  source: 368tgv
  linted: o8jsua
  text: 变量就在进程自己的内存里，读取它不会产生任何网络通信。
misconceptions.every-service-appears.belief:
  source: ru5zvc
  linted: 50gobk
  text: Pod 会得到集群里所有 Service 的变量。
misconceptions.every-service-appears.truth:
  source: we05l2
  linted: vgx8x1
  text: Pod 得到的是本命名空间里有 ClusterIP 的 Service 的变量，以及 API 服务器的变量。
misconceptions.variables-need-tcp.belief:
  source: f81jas
  linted: 1wo6c9
  text: 通过环境变量做服务发现要用到 TCP。
misconceptions.variables-need-tcp.truth:
  source: 2lh7zb
  linted: c66m7o
  text: 读取变量不使用网络。变量名里的 TCP 或 UDP 描述的是 Service 的端口。
misconceptions.port-is-a-number.belief:
  source: zuqhy8
  linted: kkpx79
  text: NAME_PORT 的值是端口号。
misconceptions.port-is-a-number.truth:
  source: j7kblz
  linted: qvwa1p
  text: 它的值是 tcp://10.96.0.11:6379 这样的 URL，端口号在 NAME_SERVICE_PORT 里。
misconceptions.links-off-hides-all.belief:
  source: u4tq1s
  linted: 5t1xdb
  text: 'enableServiceLinks: false 会去掉所有 Service 变量。'
misconceptions.links-off-hides-all.truth:
  source: cxsd0l
  linted: i5zw0e
  text: kubernetes 这个 Service 的变量会保留，这样客户端库才能找到 API 服务器。
misconceptions.links-off-stops-names.belief:
  source: scetfa
  linted: hx6iip
  text: 'enableServiceLinks: false 会关闭 DNS。'
misconceptions.links-off-stops-names.truth:
  source: kxwf4b
  linted: 4odf7s
  text: 它只影响环境变量。
misconceptions.variables-follow.belief:
  source: qqx481
  linted: 4gwxck
  text: Service 变化时，运行中容器的变量会随之更新。
misconceptions.variables-follow.truth:
  source: fejr3i
  linted: y317pd
  text: 进程会一直使用启动时的环境变量。
misconceptions.needs-a-new-pod.belief:
  source: toob8b
  linted: slkvly
  text: 只有新建的 Pod 才能得到新 Service 的变量。
misconceptions.needs-a-new-pod.truth:
  source: ixqiar
  linted: eyakjd
  text: 每次启动容器时，kubelet 都会设置变量，所以在同一个 Pod 里重启就够了。
misconceptions.short-name-everywhere.belief:
  source: jdt5vd
  linted: blnhqj
  text: Service 的短域名在整个集群里都能用。
misconceptions.short-name-everywhere.truth:
  source: zesr6k
  linted: i9uqmo
  text: 短域名在 Service 所在的命名空间里能用。从其他命名空间访问，要用 NAME.NAMESPACE。
misconceptions.service-needs-names.belief:
  source: 2yfg8c
  linted: 0dhpfu
  text: DNS 一出故障，Service 就不能用了。
misconceptions.service-needs-names.truth:
  source: 6ljnsp
  linted: 5lvh48
  text: ClusterIP 由每个节点内核里的规则实现，这些规则不依赖 DNS。
misconceptions.connections-need-the-service.belief:
  source: qkh9ej
  linted: n6ctis
  text: 删除 Service 会断开它已经建立的连接。
misconceptions.connections-need-the-service.truth:
  source: an49kn
  linted: aajx0h
  text: 内核记得每条已建立的 TCP 连接通往哪里，只有新连接才会用到 Service 的规则。
misconceptions.names-never-age.belief:
  source: 1lmmut
  linted: 94ftxf
  text: 缓存的 DNS 记录总是最新的。
misconceptions.names-never-age.truth:
  source: ukzvwd
  linted: luw5w1
  text: TTL 到期之前，记录都可能是过时的。在 kubeadm 集群里，Service 记录的 TTL 是 30 秒。
misconceptions.kubedns-answers.belief:
  source: mmks62
  linted: f04yvh
  text: 集群的 DNS 服务器是 kube-dns。
misconceptions.kubedns-answers.truth:
  source: 9b6quv
  linted: 89tdqw
  text: 从 1.13 起，默认的就是 CoreDNS，只是它的 Service 仍然叫 kube-dns。
misconceptions.dns-is-udp.belief:
  source: nq1kc4
  linted: 4z0tee
  text: DNS 只使用 UDP。
misconceptions.dns-is-udp.truth:
  source: mefn2w
  linted: cz6925
  text: 客户端首先使用 UDP，响应过大时改用 TCP。
misconceptions.tcp-at-once.belief:
  source: eiyk11
  linted: e05zpw
  text: DNS 客户端会先建立连接。
misconceptions.tcp-at-once.truth:
  source: bsco1y
  linted: 2hwroe
  text: 客户端通常先发送 UDP 查询，只有响应被截断时才建立 TCP 连接。
misconceptions.rest-follows.belief:
  source: vi29ph
  linted: rf3eqm
  text: 响应被截断后，服务器会接着发送剩余的部分。
misconceptions.rest-follows.truth:
  source: k0iyk2
  linted: qcbshu
  text: 服务器不保存状态，由客户端通过 TCP 把整个查询重发一遍。
