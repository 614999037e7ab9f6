dns-down/task:
  source: 5tc7et
  linted: w3voug
  text: |-
    # 排除六处故障，恢复 DNS

    所有 Pod 都解析不了任何域名。一共有**六处故障**，有些故障会掩盖另一些，所以要顺着每次出现的新错误往下查：

    `kubectl exec deploy/web -- nslookup shop.default.svc.cluster.local`

    用 `kubectl edit` 修复集群中的对象，达到以下要求，而且 Pod 替换之后仍然满足：

    - `web` 能解析上面的域名和 `www.example.com`，它的域名服务器是 **10.9.9.9**；
    - 新建 Service 后，`web` 能在 30 秒内解析到它，即使在创建之前就查询过也一样；
    - `agent` 仍能监控所在节点的网络，也能解析 `shop` 的域名。

    修改可能要过两分钟才能在终端里看到效果。
dns-down/steps.inside:
  source: hsx2lc
  linted: g7o1km
  text: |-
    所有 Pod 都解析不了域名，而且故障一个掩盖着一个。顺着报错排查，用 `kubectl edit` 修复，直到 `web` 能解析 `shop`。

    `kubectl exec deploy/web -- nslookup shop.default.svc.cluster.local`
dns-down/steps.outside:
  source: 385j5t
  linted: e1hlbe
  text: |-
    集群内的域名恢复了，但 `web` 还要解析 `www.example.com`，它的域名服务器是 10.9.9.9。修复后可能要等两分钟，终端里才看得到效果。

    `kubectl exec deploy/web -- nslookup www.example.com`
dns-down/steps.agent:
  source: qnrpeq
  linted: tlz8le
  text: |-
    监控节点网络的 `agent` 仍然找不到 `shop`。查出它问的是哪台服务器，再修复它的 Deployment。

    `kubectl exec deploy/agent -- nslookup shop.default.svc.cluster.local`
dns-down/steps.new-name:
  source: fqg4hw
  linted: 9cs9bl
  text: 如果 `web` 在 Service 创建之前查过它，创建之后仍会一直解析失败。把恢复时间缩短到 30 秒以内。
dns-down/checks.inside.title:
  source: e3f8yn
  linted: berssv
  text: web 能解析 Service shop
dns-down/checks.inside.proves:
  source: urx9xz
  linted: e1c9nx
  text: 集群 DNS 既需要运行中的 Pod，也需要通往这些 Pod 的网络路径。
dns-down/checks.outside.title:
  source: g3w0vf
  linted: nabyzh
  text: web 能解析 www.example.com
dns-down/checks.outside.proves:
  source: v85c9e
  linted: drksx7
  text: CoreDNS 把外部域名转发给 Corefile 中指定的上游。
dns-down/checks.agent.title:
  source: 7dwkuc
  linted: ts83gy
  text: agent 能解析 Service shop
dns-down/checks.agent.proves:
  source: v0as4p
  linted: jjng9q
  text: 启用了 hostNetwork 的 Pod，只有在 dnsPolicy 中明确要求，才会使用集群 DNS。
dns-down/checks.new-name.title:
  source: c7cgb5
  linted: xy1bl7
  text: web 能及时解析新建的 Service
dns-down/checks.new-name.proves:
  source: qjp16h
  linted: 54cf4m
  text: CoreDNS 可以缓存 NXDOMAIN 响应，缓存多久由 Corefile 决定。
dns-down/checks.still-closed.title:
  source: wgfu54
  linted: k9u74m
  text: 除 DNS 之外，web 仍然无法连接集群外的服务器
dns-down/checks.still-closed.proves:
  source: 07lt8y
  linted: i4z285
  text: 策略可以只放行 53 端口的 DNS，同时拦截其他流量。
dns-down/messages.still-closed/any.expected:
  source: eg7hz2
  linted: o0klvq
  text: web 访问外部服务器至多限于 DNS
dns-down/messages.still-closed/any.happened:
  source: l99gk8
  linted: 3ojgau
  text: '`web` 现在能向外部服务器发送 DNS 以外的流量。'
dns-down/messages.still-closed/any.next:
  source: qcows4
  linted: ec22oi
  text: 把你添加的规则限定在 53 端口，或者限定在 CoreDNS 的 Pod。
dns-down/messages.agent/network.expected:
  source: hex3rg
  linted: gp8h82
  text: agent 在使用 hostNetwork 的同时能解析 shop
dns-down/messages.agent/network.observed:
  source: pqe7tu
  linted: 6khz95
  text: hostNetwork 设置被去掉了
dns-down/messages.agent/network.happened:
  source: zri050
  linted: o0w8a5
  text: '`agent` 能解析了，却不再使用 `hostNetwork`。'
dns-down/messages.agent/network.next:
  source: ohxxwy
  linted: 4fqi3z
  text: agent 要监控节点，所以先恢复 hostNetwork，再对比 `agent` 和 `web` 中的 `/etc/resolv.conf`。
dns-down/messages.closed.expected:
  source: q1e1ji
  linted: ntn8xt
  text: 解析出 {name} 的地址
dns-down/messages.closed.observed:
  source: 1kccmw
  linted: zirza1
  text: 查询没有返回地址
dns-down/messages.closed.happened:
  source: iejgpv
  linted: ejyn25
  text: '`web` 的查询仍然没有得到响应。'
dns-down/messages.closed.next:
  source: lyk67c
  linted: 256row
  text: CoreDNS 已就绪，所以从 `web` 开始追踪查询。途中有什么可能拦住它？
dns-down/messages.still-closed.expected:
  source: u87vk8
  linted: jpjhiu
  text: web 连不上 203.0.113.81
dns-down/messages.still-closed.observed:
  source: 1634jq
  linted: iijud9
  text: 服务器返回了响应
dns-down/messages.still-closed.happened:
  source: psy66o
  linted: g9odcr
  text: '`web` 连上了外部的 Web 服务器 203.0.113.81。'
dns-down/messages.still-closed.next:
  source: myvto0
  linted: ueqgh0
  text: 策略不见了，或者放行的范围太大。保留这条策略，只添加针对 53 端口的规则。
dns-down/messages.looping.expected:
  source: q1e1ji
  linted: ntn8xt
  text: 解析出 {name} 的地址
dns-down/messages.looping.observed:
  source: 1kccmw
  linted: zirza1
  text: 查询没有返回地址
dns-down/messages.looping.happened:
  source: 89931k
  linted: hs9gwb
  text: CoreDNS 有 Pod 了，但一启动就退出。
dns-down/messages.looping.next:
  source: ed2kv2
  linted: 4k5ftq
  text: 查看 `kubectl logs -n kube-system -l k8s-app=kube-dns`。
dns-down/messages.new-name.expected:
  source: q1e1ji
  linted: ntn8xt
  text: 解析出 {name} 的地址
dns-down/messages.new-name.observed:
  source: 1kccmw
  linted: zirza1
  text: 查询没有返回地址
dns-down/messages.new-name.happened:
  source: l3v6vz
  linted: a6nfzj
  text: Service 创建 30 秒后，`web` 仍然解析不了它。
dns-down/messages.new-name.next:
  source: 10wwjg
  linted: 1e93e4
  text: 在 Corefile 中追踪这两次查询。第二次是哪个插件响应的？
dns-down/messages.inside.expected:
  source: q1e1ji
  linted: ntn8xt
  text: 解析出 {name} 的地址
dns-down/messages.inside.observed:
  source: 1kccmw
  linted: zirza1
  text: 查询没有返回地址
dns-down/messages.inside.happened:
  source: fsj91h
  linted: 7jbcos
  text: '`web` 没有解析出 {name} 的地址。'
dns-down/messages.inside.next:
  source: j1e1i3
  linted: q8gtmb
  text: 从服务端查起：`kubectl get deployments,pods -n kube-system`。如果它在运行，就对照 Corefile，看看这个域名会怎样处理。
dns-down/messages.outside.expected:
  source: q1e1ji
  linted: ntn8xt
  text: 解析出 {name} 的地址
dns-down/messages.outside.observed:
  source: 1kccmw
  linted: zirza1
  text: 查询没有返回地址
dns-down/messages.outside.happened:
  source: fsj91h
  linted: 7jbcos
  text: '`web` 没有解析出 {name} 的地址。'
dns-down/messages.outside.next:
  source: 0wqy77
  linted: wr4iw5
  text: 对照 Corefile 跟踪这个名称的查询。它被发往哪里？
dns-down/messages.agent.expected:
  source: q1e1ji
  linted: ntn8xt
  text: 解析出 {name} 的地址
dns-down/messages.agent.observed:
  source: 1kccmw
  linted: zirza1
  text: 查询没有返回地址
dns-down/messages.agent.happened:
  source: v1798u
  linted: nnurgl
  text: '`agent` 没有解析出 {name} 的地址。'
dns-down/messages.agent.next:
  source: 64e05i
  linted: pk9kbz
  text: 对比 `agent` 和 `web` 中的 `/etc/resolv.conf`。kubelet 往这个文件里写什么，由 Pod 的哪个字段决定？
dns-down/messages.by-hand.expected:
  source: q1e1ji
  linted: ntn8xt
  text: 解析出 {name} 的地址
dns-down/messages.by-hand.observed:
  source: 1kccmw
  linted: zirza1
  text: 查询没有返回地址
dns-down/messages.by-hand.happened:
  source: xrqp71
  linted: kl34rt
  text: Pod 更换后，你对 `/etc/resolv.conf` 的修改丢失了。
dns-down/messages.by-hand.next:
  source: qnzaw3
  linted: iv915z
  text: Pod 的哪个字段决定 kubelet 往里面写什么？
dns-down/messages.restarted.expected:
  source: q1e1ji
  linted: ntn8xt
  text: 解析出 {name} 的地址
dns-down/messages.restarted.observed:
  source: 1kccmw
  linted: zirza1
  text: 查询没有返回地址
dns-down/messages.restarted.happened:
  source: 390u4e
  linted: gwcr0y
  text: 重启之后，{name} 仍然解析不了。
dns-down/messages.restarted.next:
  source: 5a0km0
  linted: xrnbaf
  text: 应用重启后，还是会向同一台服务器发出同样的查询。应该检查 CoreDNS 和 Pod 的 DNS 配置。
dns-down/story.replaced:
  source: 6jae80
  linted: jmv85f
  text: 替换应用的所有 Pod
dns-down/story.asked:
  source: 70s3lt
  linted: 9h9hd6
  text: web 查询 cart
dns-down/story.made:
  source: mlce86
  linted: gph7r5
  text: 创建 Service cart
dns-down/facts.replicas:
  source: urxbxd
  linted: qru51k
  text: CoreDNS 没有任何副本。
dns-down/facts.loop:
  source: tijloq
  linted: yj10sf
  text: CoreDNS 把查询转发到一个回环地址，也就是转发给了自己。
dns-down/facts.policy:
  source: e0lo3x
  linted: f57m7w
  text: 有一条 NetworkPolicy 限制了 `web` 能连接的目标，其中没有放行 UDP 53 端口的规则。
dns-down/facts.upstream:
  source: iuypgt
  linted: bi5eq6
  text: CoreDNS 把 `example.com` 转发到 10.9.9.1。
dns-down/facts.resolver:
  source: acflnx
  linted: bb49al
  text: '`agent` 查询的是所在节点的域名服务器，而它不认识任何 Service。'
dns-down/facts.cache:
  source: o5ai93
  linted: wbcpcv
  text: CoreDNS 会把“名称不存在”的结果缓存一个小时。
dns-down/milestones.replicas.gained:
  source: r3hpmh
  linted: nt3vae
  text: CoreDNS 又有副本了。
dns-down/milestones.loop.gained:
  source: heoela
  linted: o2yizp
  text: Corefile 现在会转发给节点的域名服务器了。
dns-down/hints.0:
  source: t21t6l
  linted: d0ogk7
  text: 先执行 `kubectl get deployments,pods -n kube-system`。等 CoreDNS 有了 Pod，再查看 `kubectl logs -n kube-system -l k8s-app=kube-dns` 的输出。
dns-down/hints.1:
  source: fy33a5
  linted: pajsfz
  text: CoreDNS 没有副本。它的 Corefile 把查询转发给了自己，写的还是旧的上游，而且否定响应要缓存一小时。策略拦截了 53 端口，`agent` 的 dnsPolicy 也不对。
dns-down/hints.2:
  source: akrbu2
  linted: or6hhz
  text: '在 Corefile 中，把 127.0.0.53 改为 /etc/resolv.conf，把 10.9.9.1 改为 10.9.9.9，把 denial 这一行改为 `disable denial cluster.local`。把 coredns 扩容到 2 个副本。在策略中放行 UDP 和 TCP 的 53 端口。在 `agent` 的模板中设置 `dnsPolicy: ClusterFirstWithHostNet`。'
dns-down/simplified.0:
  source: p0jl1g
  linted: bnvohl
  text: 模拟器会显示 CoreDNS 的启动错误，但不会显示它运行期间的全部日志。
how-many-queries/task:
  source: 7iat8v
  linted: orqbdx
  text: |-
    # 用 ndots 减少 DNS 查询

    `shop` 命名空间中的 Pod `client` 使用常规的搜索域列表和 `ndots:5`。`shop` 和 `ops` 两个命名空间中各有一个名为 `db` 的 Service。先**预测**解析各个域名分别要查询几次。

    然后在 `client.yaml` 中**修改 Pod 的 DNS 配置**，让 `api.example.com` 只需查询一次，同时不能让 `db.ops` 的解析变慢。

    要查看发出了哪些查询，点击“**提交配置**”，等 Pod 启动后执行下面的命令，再打开“**事件**”视图（在页面的 ⋯ 菜单中显示集群工具）：

    `kubectl exec client -n shop -- curl -m 1 http://api.example.com`
how-many-queries/steps.queries/outside:
  source: rnkwja
  linted: z8ivgc
  text: 命名空间 `shop` 中的 Pod `client` 整天都在访问 `api.example.com`。它使用常规的搜索列表和 `ndots:5`。
how-many-queries/steps.once:
  source: k5ksm3
  linted: 929qhp
  text: 多余的查询拖慢了每次调用。修改 `client.yaml` 的 DNS 设置并点击“**提交配置**”，把 `api.example.com` 减到一次查询，`db.ops` 也不能变慢。
how-many-queries/steps.queries/db, queries/db-ops, queries/full, queries/dotted:
  source: 7doxqg
  linted: jvhjy1
  text: '`shop` 里的其他 Pod 仍然使用 `ndots:5`。命名空间 `shop` 和 `ops` 各有一个名为 `db` 的 Service。'
how-many-queries/steps.order:
  source: 50odxs
  linted: senkcu
  text: 回想一下使用 `ndots:5` 时的 `client`。
how-many-queries/predictions.queries.ask:
  source: 7i8k51
  linted: 43gg6t
  text: 使用 ndots:5 时，各个域名分别要查询几次？只统计 A 记录的查询。
how-many-queries/predictions.queries.options.db:
  source: qh6xqm
  linted: xcsnr5
  text: db
how-many-queries/predictions.queries.options.dotted:
  source: ce403l
  linted: n4vvw2
  exempt: true
  text: api.example.com.（末尾带点）
how-many-queries/predictions.queries.options.count:
  source: kcho7o
  linted: c9f1av
  text: 查询次数
how-many-queries/predictions.order.ask:
  source: ndyafs
  linted: sl0qvx
  text: 解析 api.example.com 时，解析器按什么顺序尝试这些域名？
how-many-queries/checks.queries.title:
  source: v1w8au
  linted: h9ife8
  text: 查询次数
how-many-queries/checks.queries.proves:
  source: kfklk5
  linted: 6llypd
  text: 点少于五个的域名，会先过一遍搜索域列表。
how-many-queries/checks.order.title:
  source: kt5ixf
  linted: qp55hh
  text: 查询顺序
how-many-queries/checks.order.proves:
  source: 07o6xi
  linted: hkqru6
  text: 解析器从 Pod 所在的命名空间试起，最后才按原样查询。
how-many-queries/checks.once.title:
  source: hugqx9
  linted: odhnq7
  text: api.example.com 只需查询一次
how-many-queries/checks.once.proves:
  source: zt0ocb
  linted: 145bvl
  text: 调低 ndots 后，解析器会先按原样查询这个域名。
how-many-queries/checks.inside.title:
  source: gl1dg8
  linted: i57zzy
  text: db.ops 仍然最多查询两次，且查询都不出集群
how-many-queries/checks.inside.proves:
  source: zf71i7
  linted: 6tq40y
  text: 短域名仍然会先使用搜索域列表。
how-many-queries/messages.queries.next:
  source: cnyryw
  linted: j2wq2a
  text: 数一数域名中有几个点。如果少于 ndots，解析器就依次尝试各个后缀，直到查到存在的域名。
how-many-queries/messages.queries/once.next:
  source: jc9dma
  linted: sgn2zv
  text: 这个域名有两个点，而 ndots 是 5，所以会先尝试三个后缀。这几次查询也要算上。
how-many-queries/messages.queries/full.next:
  source: e8b38b
  linted: kqouc5
  text: 这个域名有四个点，仍然少于 5，所以会先尝试搜索域列表。
how-many-queries/messages.queries/dotted.next:
  source: kf0jvw
  linted: euqs0x
  text: 末尾带点的是绝对域名，解析器会跳过搜索域列表。
how-many-queries/messages.order.expected:
  source: fw9c8k
  linted: cp3bcf
  text: “{first}”排在“{second}”之前
how-many-queries/messages.order.observed:
  source: i50i1o
  linted: s9ct3v
  text: 顺序相反
how-many-queries/messages.order.next:
  source: 1rek1r
  linted: lytnyp
  text: 解析器按从左到右的顺序使用 `search` 行中的后缀。
how-many-queries/messages.order/itself.expected:
  source: fw9c8k
  linted: cp3bcf
  text: “{first}”排在“{second}”之前
how-many-queries/messages.order/itself.observed:
  source: i50i1o
  linted: s9ct3v
  text: 顺序相反
how-many-queries/messages.order/itself.next:
  source: lw1pt6
  linted: 155hou
  text: 这个域名的点少于五个，所以要等所有后缀都失败了，才会按原样查询。
how-many-queries/messages.once.expected:
  source: hauff6
  linted: bzp1jj
  text: api.example.com 只查询一次
how-many-queries/messages.once.observed:
  source: d16xw3
  linted: m6wzkj
  text: 查询了 {asked} 次，第一次查的是：{first}
how-many-queries/messages.once.happened:
  source: jwcix4
  linted: t9mhxr
  text: '`api.example.com` 向 CoreDNS 查询了 {asked} 次，第一次是：{first}。'
how-many-queries/messages.once.next:
  source: enp65z
  linted: khkel6
  text: 执行 `kubectl exec client -n shop -- cat /etc/resolv.conf`，把 `ndots` 与域名中点的个数比较一下。
how-many-queries/messages.inside.expected:
  source: 0ouflc
  linted: 9skwk7
  text: db.ops 最多查询两次，且都在集群内完成
how-many-queries/messages.inside.observed:
  source: d16xw3
  linted: m6wzkj
  text: 查询了 {asked} 次，第一次查的是：{first}
how-many-queries/messages.inside.happened:
  source: 3ljkna
  linted: 0v42n0
  text: '`db.ops` 向 CoreDNS 查询了 {asked} 次，第一次是：{first}。'
how-many-queries/messages.inside.next:
  source: pthf02
  linted: 4vngr0
  text: 查看 Pod 中的 `/etc/resolv.conf`。按照这份配置，`db.ops` 是先加后缀查询，还是先按原样查询？
how-many-queries/hints.0:
  source: phpjk8
  linted: nvtad5
  text: 数一数两个域名各有几个点。至少有 ndots 个点的域名，会先按原样查询。
how-many-queries/hints.1:
  source: 2exmn8
  linted: h1m3mt
  text: '`spec.dnsConfig.options` 是一个列表，每一项包含名称和值。值必须是带引号的字符串。'
how-many-queries/hints.2:
  source: vdd7fg
  linted: c3sjkj
  text: '在 `spec` 下添加 `dnsConfig: { options: [{ name: ndots, value: "2" }] }`。'
how-many-queries/simplified.0:
  source: 9xjo0z
  linted: b6ypqn
  text: CoreDNS 启用了 log 插件。它的日志在这里显示于“事件”视图，在真实集群中则要用 `kubectl logs` 查看。
how-many-queries/simplified.1:
  source: xubqrp
  linted: ng2xbw
  text: 模拟的解析器只查询 A 记录，不查询 AAAA 记录。
names-of-the-office/task:
  source: ue84r1
  linted: h0q1kw
  text: |-
    # 把公司的区域转发给公司的域名服务器

    办公网的域名服务器 **10.9.9.9** 能解析 `git.corp.local` 这类域名，Pod 却解析不了。

    **修改 Corefile**（在 `coredns.yaml` 中），把 `corp.local` 下的所有域名都转发给这台服务器。然后回答两个关于 CoreDNS 的问题。

    测试时，先点击“**提交配置**”，执行 `sleep 120` 等 CoreDNS 重新加载文件，再执行：

    `kubectl exec client -- nslookup git.corp.local`
names-of-the-office/steps.office:
  source: ja3cph
  linted: syyckd
  text: Pod 要访问 `git.corp.local`，但 `corp.local` 下的域名只有办公室的域名服务器 10.9.9.9 知道。把这个区域转发给它：修改 `coredns.yaml` 里的 Corefile，再点击“**提交配置**”。
names-of-the-office/steps.source:
  source: zz5a2d
  linted: 8xqhfu
  text: Corefile 里没有列出任何 Service，CoreDNS 却全都能解析。
names-of-the-office/steps.parts:
  source: 9yvfm4
  linted: tgrs53
  text: 早期的文章讲的是 kube-dns，如今它已由 CoreDNS 取代。
names-of-the-office/predictions.parts.ask:
  source: qcr53b
  linted: ad803f
  text: 旧的 kube-dns Pod 有三个容器，它们分别被 CoreDNS 的哪个插件取代了？
names-of-the-office/predictions.parts.options.kubedns:
  source: zciid1
  linted: ocg7rd
  text: kubedns：监听 Service
names-of-the-office/predictions.parts.options.dnsmasq:
  source: 763qub
  linted: y81285
  text: dnsmasq：保存最近的响应
names-of-the-office/predictions.parts.options.sidecar:
  source: cwmjeo
  linted: k1s1uf
  text: sidecar：响应存活探针
names-of-the-office/predictions.parts.options.kubernetes:
  source: 1n9ab7
  linted: cj3snt
  text: kubernetes
names-of-the-office/predictions.parts.options.cache:
  source: 029m67
  linted: dzj9hw
  text: cache
names-of-the-office/predictions.parts.options.health:
  source: badiud
  linted: nmv0hk
  text: health
names-of-the-office/predictions.parts.options.forward:
  source: zlkdqa
  linted: i9h017
  text: forward
names-of-the-office/predictions.source.ask:
  source: dzlx4t
  linted: 9fh70u
  text: CoreDNS 如何获知有哪些 Service？
names-of-the-office/predictions.source.options.etcd:
  source: a4gftc
  linted: 89vjbx
  text: 读取 etcd
names-of-the-office/predictions.source.options.api-server:
  source: zixlkq
  linted: 4k5j26
  text: 监听 API 服务器
names-of-the-office/predictions.source.options.file:
  source: hozxan
  linted: oxrzc3
  text: 读取区域文件
names-of-the-office/checks.parts.title:
  source: flcxxz
  linted: 1ogqc9
  text: 容器与插件
names-of-the-office/checks.parts.proves:
  source: pw6f8e
  linted: pr9buh
  text: 一个进程加上若干插件，就完成了三个容器的工作。
names-of-the-office/checks.source.title:
  source: 3escwr
  linted: fqoxkw
  text: 记录的来源
names-of-the-office/checks.source.proves:
  source: lral8r
  linted: 7ks2kn
  text: CoreDNS 和各种控制器一样，监听的是 API 服务器。
names-of-the-office/checks.office.title:
  source: 7cgwny
  linted: hi2sba
  text: git.corp.local 能解析
names-of-the-office/checks.office.proves:
  source: fymvnz
  linted: 2d8jrd
  text: 单独写一个服务器块，就能把某个区域转发给另一个上游。
names-of-the-office/checks.cluster.title:
  source: u18byj
  linted: txgc2p
  text: 集群内的域名仍能解析
names-of-the-office/checks.cluster.proves:
  source: ol12zm
  linted: vg0rj9
  text: cluster.local 仍由 kubernetes 插件负责解析。
names-of-the-office/checks.internet.title:
  source: 9ukyq3
  linted: 04z779
  text: 互联网域名仍能解析，且 corp.local 之外的域名都不发往 10.9.9.9
names-of-the-office/checks.internet.proves:
  source: aviqja
  linted: 5kd15t
  text: 其他域名仍然转发给原来的上游。
names-of-the-office/messages.internet/office.expected:
  source: wcjzh2
  linted: 9hjfgf
  text: 只有 corp.local 下的域名发往 10.9.9.9
names-of-the-office/messages.internet/office.happened:
  source: ri4z2j
  linted: mshsnv
  text: '`corp.local` 以外的查询也发到办公室的服务器了。'
names-of-the-office/messages.internet/office.next:
  source: anevgz
  linted: v2f648
  text: 只为 `corp.local` 区域指定这台服务器。
names-of-the-office/messages.office/all.expected:
  source: wgoijl
  linted: mhg5va
  text: corp.local 下的所有域名都发往 10.9.9.9
names-of-the-office/messages.office/all.happened:
  source: 90cn78
  linted: hjlyqi
  text: '`corp.local` 下的部分查询没有发给 10.9.9.9。'
names-of-the-office/messages.office/all.next:
  source: fdmrzc
  linted: 7xtrxg
  text: 转发整个区域，并且只列出这一台服务器。如果 `forward` 行中有多台服务器，CoreDNS 会随机选择。
names-of-the-office/messages.parts.next:
  source: e0t4ou
  linted: bdmezs
  text: 看看 Corefile 里的插件，名字就说明了用途。
names-of-the-office/messages.parts/cache.next:
  source: j64mv3
  linted: oy0hwl
  text: kubedns 确实把 Service 保存在内存中，但这些数据是监听 API 得到的，而不是缓存的 DNS 响应。
names-of-the-office/messages.source/etcd.expected:
  source: au8xrk
  linted: 2ak9nr
  text: 监听 API 服务器
names-of-the-office/messages.source/etcd.observed:
  source: 31qnjy
  linted: r7rmym
  text: 读取 etcd
names-of-the-office/messages.source/etcd.next:
  source: d5prt7
  linted: cq2dfw
  text: CoreDNS 无权访问集群的 etcd。用 `kubectl describe clusterrole system:coredns` 可以查看它的权限。
names-of-the-office/messages.source/file.expected:
  source: au8xrk
  linted: 2ak9nr
  text: 监听 API 服务器
names-of-the-office/messages.source/file.observed:
  source: x8bujo
  linted: tnppww
  text: 读取区域文件
names-of-the-office/messages.source/file.next:
  source: 6cy23q
  linted: 2tjn0v
  text: Corefile 没有为 cluster.local 指定任何文件。看看这个区域由哪个插件负责。
names-of-the-office/messages.office.expected:
  source: q1e1ji
  linted: ntn8xt
  text: 解析出 {name} 的地址
names-of-the-office/messages.office.observed:
  source: 1kccmw
  linted: zirza1
  text: 查询没有返回地址
names-of-the-office/messages.office.happened:
  source: p4w273
  linted: imivn9
  text: '`client` 没有解析出 {name} 的地址。'
names-of-the-office/messages.office.next:
  source: xwvfj0
  linted: l6j0sc
  text: 在你的 Corefile 中找到这个域名匹配的服务器块，查看其中的 `forward` 行。如果有语法错误，可以在 `kubectl logs -n kube-system -l k8s-app=kube-dns` 的输出中看到。
names-of-the-office/messages.cluster.expected:
  source: q1e1ji
  linted: ntn8xt
  text: 解析出 {name} 的地址
names-of-the-office/messages.cluster.observed:
  source: 1kccmw
  linted: zirza1
  text: 查询没有返回地址
names-of-the-office/messages.cluster.happened:
  source: 11p3zx
  linted: ozmwrs
  text: '{name} 解析不了了。'
names-of-the-office/messages.cluster.next:
  source: xiwvem
  linted: 1h0heu
  text: 在 CoreDNS 的日志中查找报错，并对照初始文件检查 `.:53` 块。
names-of-the-office/messages.internet.expected:
  source: q1e1ji
  linted: ntn8xt
  text: 解析出 {name} 的地址
names-of-the-office/messages.internet.observed:
  source: 1kccmw
  linted: zirza1
  text: 查询没有返回地址
names-of-the-office/messages.internet.happened:
  source: 11p3zx
  linted: ozmwrs
  text: '{name} 解析不了了。'
names-of-the-office/messages.internet.next:
  source: xiwvem
  linted: 1h0heu
  text: 在 CoreDNS 的日志中查找报错，并对照初始文件检查 `.:53` 块。
names-of-the-office/phrases.goes-to:
  source: wpd0tt
  linted: z8e50z
  text: '{name} 的转发目标：{servers}'
names-of-the-office/hints.0:
  source: 13ioxa
  linted: l7cklb
  text: Corefile 中可以有多个服务器块，查询由区域匹配最长的那个块处理。
names-of-the-office/hints.1:
  source: 4uywb4
  linted: qp9bgo
  text: 在 `.:53` 块后面添加一个以 `corp.local:53` 开头的块，其中只需要 forward 插件。
names-of-the-office/hints.2:
  source: zlas2q
  linted: vr4ysf
  text: 按第一个块的缩进添加三行，依次是 `corp.local:53 {`、`forward . 10.9.9.9` 和 `}`。
names-of-the-office/simplified.0:
  source: pq93g9
  linted: mx0hve
  text: 办公网的域名服务器只能解析少数几个域名。
reach-the-upstream/task:
  source: xs1xgj
  linted: 73oxgk
  text: |-
    # 外部域名解析不了

    同事用 `policy.yaml` 限制了 CoreDNS Pod 的出站流量，还把常用的那条 DNS 规则照搬了进去。Service 的域名仍能解析，但执行 `kubectl exec client -- dig api.example.com` 会报 `SERVFAIL`。

    从 `kube-system` 中名为 `coredns` 的 ConfigMap 入手，查出 CoreDNS 使用哪台上游服务器。然后改正策略并点击“**提交配置**”，让 **CoreDNS 通过 UDP 和 TCP 都能查询这台服务器**，并且 `dig` 能返回地址。
reach-the-upstream/steps.resolves:
  source: '192747'
  linted: o0yrbj
  text: |-
    同事用这条策略限制 CoreDNS 之后，Pod 能解析 Service，却解析不了外部域名。查出这些查询要发往哪里，在 `policy.yaml` 里放行，再点击“**提交配置**”。

    `kubectl exec client -- dig api.example.com`
reach-the-upstream/checks.resolves.title:
  source: sszjqf
  linted: dhbvm6
  text: 外部域名恢复解析
reach-the-upstream/checks.resolves.proves:
  source: kvenbl
  linted: wtn0g9
  text: CoreDNS 转发查询时发出的是自己的数据包，Pod 的策略和所在节点都必须放行。
reach-the-upstream/checks.narrow.title:
  source: b1klnq
  linted: u967la
  text: CoreDNS 仍能访问 API 服务器，此外对外只能访问上游的 53 端口，且其他 Pod 不受限制
reach-the-upstream/checks.narrow.proves:
  source: 0sewap
  linted: 6dcrw2
  text: 带 /32 的 ipBlock 恰好表示一个地址。
reach-the-upstream/messages.narrow/clients.expected:
  source: 3uce0a
  linted: ews9h8
  text: 其他 Pod 通过 TCP 也能访问 CoreDNS
reach-the-upstream/messages.narrow/clients.happened:
  source: qvu6pw
  linted: 85z3a6
  text: 策略现在挡住了 Pod 发给 CoreDNS 的部分查询。
reach-the-upstream/messages.narrow/clients.next:
  source: 77tmgb
  linted: 7r7uys
  text: '`policyTypes` 中只写 `Egress`，并删掉入站规则。'
reach-the-upstream/messages.resolves.expected:
  source: 3rheiv
  linted: n7levw
  text: 解析出 `api.example.com` 的地址
reach-the-upstream/messages.resolves.happened:
  source: 483b1t
  linted: rnabgx
  text: '`client` 没有解析出 `api.example.com` 的地址。'
reach-the-upstream/messages.resolves.next:
  source: azr6i2
  linted: vusyky
  text: 策略是否允许查询进来，又是否允许它通过 UDP 发往 CoreDNS 上游服务器的 53 端口？
reach-the-upstream/messages.resolves/tcp.expected:
  source: 1j6k5o
  linted: 9q852y
  text: CoreDNS 通过 TCP 也能访问上游
reach-the-upstream/messages.resolves/tcp.happened:
  source: kjg6tj
  linted: 72jhsn
  text: CoreDNS 无法通过 TCP 连接上游。
reach-the-upstream/messages.resolves/tcp.next:
  source: 8tikle
  linted: z30j90
  text: UDP 装不下的响应要靠 TCP 传输，检查规则里的 `ports`。
reach-the-upstream/messages.narrow.expected:
  source: g0g7se
  linted: s3o68s
  text: 其他外部地址和端口仍然无法访问
reach-the-upstream/messages.narrow.happened:
  source: fdttvh
  linted: rpdtlg
  text: 除了上游的 53 端口，CoreDNS 还能访问集群外的其他目标。
reach-the-upstream/messages.narrow.next:
  source: 0v8sxk
  linted: 1chw2n
  text: 用 `/32` 只指定上游这一个地址，并保留端口列表。
reach-the-upstream/messages.narrow/neighbors.expected:
  source: 64vqon
  linted: fg9687
  text: '`kube-system` 中的其他 Pod 仍然不受限制'
reach-the-upstream/messages.narrow/neighbors.happened:
  source: wib6r7
  linted: nm4hkn
  text: '`kube-system` 里的其他 Pod 也被限制了。'
reach-the-upstream/messages.narrow/neighbors.next:
  source: vpygda
  linted: 86yl5u
  text: '让 `spec.podSelector` 仍然只选择 `k8s-app: kube-dns`。'
reach-the-upstream/messages.narrow/api.expected:
  source: tsyhnf
  linted: 9u5zxl
  text: CoreDNS 能访问 API 服务器
reach-the-upstream/messages.narrow/api.happened:
  source: hov8jq
  linted: cn9nfg
  text: CoreDNS 连不上 API 服务器了。
reach-the-upstream/messages.narrow/api.next:
  source: 880f60
  linted: akgogn
  text: 它要靠这个连接获知 Service 的信息。恢复策略中的第一条规则。
reach-the-upstream/facts.forward:
  source: vr9jlr
  linted: 9zo47q
  text: CoreDNS 把外部名称转发给所在节点 `/etc/resolv.conf` 中的服务器。
reach-the-upstream/facts.upstream:
  source: ab08mz
  linted: khpa3v
  text: 上游服务器是 172.18.0.1，它不是 Pod。
reach-the-upstream/hints.0:
  source: 1cublh
  linted: o9ywwn
  text: 常用的那条 DNS 规则是让客户端能访问 CoreDNS。那么 CoreDNS 自己的查询发往哪里？
reach-the-upstream/hints.1:
  source: 0il10i
  linted: 06dud4
  text: Corefile 的转发目标是 `/etc/resolv.conf`，而 CoreDNS Pod 的这个文件来自所在的节点。
reach-the-upstream/hints.2:
  source: tf3nwb
  linted: pg4sy0
  text: '`ssh worker-1 cat /etc/resolv.conf` 显示的地址是 172.18.0.1。把第二条规则中的 `namespaceSelector` 换成 `ipBlock`，`cidr` 设为 `172.18.0.1/32`。'
quiz.since.stem:
  source: f8nxl4
  linted: 6w427x
  text: 某个新版本的集群中有一个名为 kube-dns 的 Service。一份旧教程让你查看它后面 dnsmasq 容器的日志。你在这些 Pod 中会看到什么？
quiz.since.options.one-eleven:
  source: v1b4ox
  linted: p73a0b
  text: 用 kubeadm 时是 CoreDNS，否则是 dnsmasq
quiz.since.options.one-thirteen:
  source: yovy91
  linted: hhg0b9
  text: 只有 CoreDNS，缓存由插件实现
quiz.since.options.never:
  source: o4tcwa
  linted: lzuxxq
  text: dnsmasq，因为 Service 名叫 kube-dns
quiz.since.explanations.one-eleven:
  source: 9achtg
  linted: v8tlpg
  text: 只有 Kubernetes 1.11 和 1.12 是这样。从 1.13 起，CoreDNS 已是通用的默认选择。
quiz.since.explanations.one-thirteen:
  source: 0u1bql
  linted: 23xr99
  text: 一个 CoreDNS 进程就完成了原来三个容器的全部工作，只有 Service 还沿用旧名称。
quiz.since.explanations.never:
  source: 9ucagd
  linted: kb56dc
  text: 从 Service 的名称看不出 Pod 里运行着什么。换成 CoreDNS 时，保留这个名称是为了兼容。
quiz.source.stem:
  source: 7fmm9l
  linted: v0guxx
  text: 你创建了一个 Service，CoreDNS 是怎么知道的？
quiz.source.options.etcd:
  source: cneflc
  linted: am45t3
  text: 读取这个 Service 在 etcd 中的键
quiz.source.options.file:
  source: q1sqfy
  linted: f97q13
  text: 由 kubelet 更新它的区域文件
quiz.source.options.api-server:
  source: zixlkq
  linted: 4k5j26
  text: 监听 API 服务器
quiz.source.explanations.etcd:
  source: 3umrwt
  linted: xasa0n
  text: 只有 API 服务器会使用集群的 etcd，CoreDNS 没有访问它的凭据。
quiz.source.explanations.file:
  source: 91f582
  linted: iar2eq
  text: 区域文件并不存在。CoreDNS 根据 API 对象在内存中生成记录。
quiz.source.explanations.api-server:
  source: jshib2
  linted: j8julu
  text: CoreDNS 持续监听 Service 和 EndpointSlice，所以每次变化，API 服务器都会推送给它。
quiz.who-writes.stem:
  source: 8zw9m1
  linted: gibt45
  text: 某个 Pod 启动时，CoreDNS 一个副本都没有，但它的 /etc/resolv.conf 中仍然写着 10.96.0.10。这个文件是谁写的？
quiz.who-writes.options.kubelet:
  source: o1xi6j
  linted: 9264cl
  text: kubelet 写的
quiz.who-writes.options.coredns:
  source: pi8z43
  linted: 77uum0
  text: CoreDNS 之前写的
quiz.who-writes.options.image:
  source: 5nhnd8
  linted: vd80bz
  text: 构建镜像时写的
quiz.who-writes.explanations.kubelet:
  source: xjbu66
  linted: 747qu7
  text: kubelet 的配置中有这个地址，它会根据每个 Pod 的 dnsPolicy 生成这个文件。
quiz.who-writes.explanations.coredns:
  source: d8hfa4
  linted: b8f0q4
  text: CoreDNS 只负责响应查询，不会往其他 Pod 里写文件。
quiz.who-writes.explanations.image:
  source: 62jgv6
  linted: cz9z9j
  text: 镜像不可能预先知道集群的 DNS 地址。生成的文件会挂载进容器，盖住镜像里的那一份。
quiz.host-network.stem:
  source: itux9o
  linted: 8pncbn
  text: '某个 Pod 设置了 `hostNetwork: true`，没有做任何 DNS 配置。它使用哪台域名服务器？'
quiz.host-network.options.cluster:
  source: w8bevh
  linted: r09hy7
  text: 集群的域名服务器
quiz.host-network.options.node:
  source: nm5qfe
  linted: zzo700
  text: 节点的域名服务器
quiz.host-network.options.nobody:
  source: kg5j9o
  linted: otl41j
  text: 不使用任何域名服务器
quiz.host-network.explanations.cluster:
  source: k6ok5f
  linted: srbouc
  text: 这需要设置 ClusterFirstWithHostNet。启用 hostNetwork 后，默认策略使用的是节点的配置。
quiz.host-network.explanations.node:
  source: 7kbsp2
  linted: o7rrgd
  text: 这个 Pod 沿用节点的 DNS 配置，所以无法解析 Service 的域名。
quiz.host-network.explanations.nobody:
  source: qsx3pq
  linted: py9pxs
  text: 它使用节点的域名服务器，能解析外部域名，但解析不了 Service。
quiz.unnamed-port.stem:
  source: 4gk7qf
  linted: q4w6x1
  text: Service 的哪些端口有 SRV 记录？
quiz.unnamed-port.options.all:
  source: mn48u5
  linted: ws5mx5
  text: 所有端口
quiz.unnamed-port.options.first:
  source: x13fox
  linted: 3mx0s1
  text: 第一个端口
quiz.unnamed-port.options.named:
  source: n0i7za
  linted: 1ag2ef
  text: 命名端口
quiz.unnamed-port.explanations.all:
  source: lt6h9b
  linted: 49gz3f
  text: 记录名中包含端口名，例如 `_http._tcp.web`，所以未命名的端口没有记录。
quiz.unnamed-port.explanations.first:
  source: 6h3hj0
  linted: kozo3z
  text: 这与端口的顺序无关，端口有名称才有记录。
quiz.unnamed-port.explanations.named:
  source: 1f7was
  linted: dtip9n
  text: 端口名是记录名的第一段，例如 `_http._tcp.web`。
quiz.nobody-ready.stem:
  source: h822t8
  linted: cto901
  text: 某个无头 Service 只有一个 Pod，且未就绪。默认情况下，这个 Service 的域名会解析出什么？
quiz.nobody-ready.options.nothing:
  source: 3s1gl7
  linted: 7nqx4y
  text: 解析不出地址
quiz.nobody-ready.options.cluster-ip:
  source: 1pouf0
  linted: coqyje
  text: 它的 ClusterIP
quiz.nobody-ready.options.pods:
  source: h9lnfz
  linted: ckaf5l
  text: 这个 Pod 的地址
quiz.nobody-ready.explanations.nothing:
  source: gisvfv
  linted: qgp46d
  text: 这个 Service 没有 ClusterIP，而 DNS 不返回未就绪的端点。
quiz.nobody-ready.explanations.cluster-ip:
  source: 4exj3t
  linted: vo7d5q
  text: '无头 Service 就是设置了 `clusterIP: None` 的 Service，所以没有这个地址。'
quiz.nobody-ready.explanations.pods:
  source: b5ir5b
  linted: ny5a9o
  text: '只有设置了 `publishNotReadyAddresses: true` 才会这样，否则 Pod 必须就绪。'
quiz.queries.stem:
  source: u3n2dc
  linted: 3sfcbx
  text: '`shop` 中的某个 Pod 使用常规的三个搜索域和 `ndots:5`，`ops` 中有一个 Service `db`。为了解析 `{name}`，解析器要尝试几个域名？'
quiz.queries.explanations.right:
  source: ew6r6f
  linted: 1dh3go
  text: 点少于五个时，解析器会逐个尝试搜索域，直到查到存在的域名。末尾带点则跳过搜索域列表。
quiz.queries.explanations.wrong:
  source: 0jjefk
  linted: i0qo7a
  text: 把各次尝试列出来：先依次加上各个后缀，再按原样查询，遇到第一个存在的域名就停止。
quiz.queries.explanations.dns/dots-make-it-absolute:
  source: 39mnam
  linted: mmlcp5
  text: 域名至少要有五个点，或者以点结尾，才会先按原样查询。
quiz.queries.explanations.dns/last-dot-means-nothing:
  source: mn3nzc
  linted: 2qwnti
  text: 这个域名以点结尾，是绝对域名，所以不会追加后缀。
quiz.pod-name.stem:
  source: 8uueho
  linted: edydzv
  text: 用 `kubectl run client` 创建了一个 Pod，没有创建 Service。其他 Pod 查询 `client.default.svc.cluster.local` 会得到什么？
quiz.pod-name.options.found:
  source: ad9xvg
  linted: kuipgu
  text: 这个 Pod 的地址
quiz.pod-name.options.unknown:
  source: 11uxpf
  linted: 2hiqzw
  text: NXDOMAIN 错误
quiz.pod-name.options.same-node:
  source: mqqh7k
  linted: xl9068
  text: 位于同一节点时能得到地址
quiz.pod-name.explanations.found:
  source: 3x8uy5
  linted: ix29ei
  text: Pod 的名称会成为它的主机名，但并不会因此产生 DNS 记录。
quiz.pod-name.explanations.unknown:
  source: q9w2ie
  linted: v1x9hh
  text: svc 下的域名属于 Service。Pod 要通过无头 Service，并设置 hostname 和 subdomain，才有域名。
quiz.pod-name.explanations.same-node:
  source: po03xd
  linted: ps9x5i
  text: 所有 Pod 查询的都是同一个 DNS Service，与它们在哪个节点无关。
quiz.new-service.stem:
  source: jat0vc
  linted: miyvet
  text: 在 kubeadm 1.36 集群中，某个 Pod 查询 Service `late`，得到了 NXDOMAIN。随后你创建了这个 Service，它的域名什么时候能解析？
quiz.new-service.options.later:
  source: xn7t8j
  linted: utezic
  text: 30 秒之后
quiz.new-service.options.restart:
  source: kfmuvc
  linted: kb9oi2
  text: Pod 重启之后
quiz.new-service.options.at-once:
  source: jizmrk
  linted: cu8roe
  text: 几乎立刻就能
quiz.new-service.explanations.later:
  source: r16uc6
  linted: p21a0w
  text: 旧版的 Corefile 会缓存否定响应，但现在的 Corefile 对集群内的域名禁用了缓存。
quiz.new-service.explanations.restart:
  source: oruz3o
  linted: 0n4jaf
  text: Pod 自己没有 DNS 缓存，所以下一次查询就会到达 CoreDNS。
quiz.new-service.explanations.at-once:
  source: fvpnkb
  linted: 8m7sld
  text: CoreDNS 通过 watch 得知这个 Service，而这份 Corefile 对集群内的域名禁用了缓存。
quiz.what-helps.stem:
  source: 7dzxrd
  linted: eywfh8
  text: 所有 Pod 中的查询都失败了，报错“no servers could be reached”。首先应该做什么？
quiz.what-helps.options.client:
  source: 8mv1mj
  linted: laxz8a
  text: 重启其中一个应用
quiz.what-helps.options.coredns:
  source: we7bq7
  linted: m8jdgf
  text: 检查有没有就绪的 CoreDNS Pod
quiz.what-helps.options.file:
  source: phkqu4
  linted: nq1x0g
  text: 修改 Pod 中的 resolv.conf
quiz.what-helps.explanations.client:
  source: l10lfk
  linted: po0y3r
  text: 应用重启后，查询的还是同一台服务器，照样收不到响应。
quiz.what-helps.explanations.coredns:
  source: m67l6e
  linted: 2dk2sc
  text: 所有 Pod 都依赖同一个 DNS Service，所以整个集群都解析失败时，首先要怀疑它后面的 Pod。
quiz.what-helps.explanations.file:
  source: ovrnpn
  linted: i81o3l
  text: 文件中的地址多半没有错，而且 Pod 一替换，修改就丢失了。
quiz.published.stem:
  source: h0j6sk
  linted: s055am
  text: 某个 Service 的 ClusterIP 发布到了公网 DNS，域名是 `shop.example.com`。用户在家里打开这个域名，会怎样？
quiz.published.options.reached:
  source: 2nu0mx
  linted: m5y7tv
  text: 能解析，并且有 Pod 响应
quiz.published.options.refused:
  source: x7aabz
  linted: o0rq0k
  text: 完全无法解析
quiz.published.options.unreachable:
  source: ged3ck
  linted: radvat
  text: 能解析，但访问不到
quiz.published.explanations.reached:
  source: noqrg5
  linted: z25i6h
  text: ClusterIP 要靠集群节点上的规则才能起作用，互联网上没有通往它的路由。
quiz.published.explanations.refused:
  source: 9u40b2
  linted: usdmu1
  text: 记录存在，就能解析。DNS 不会检查地址是否可达。
quiz.published.explanations.unreachable:
  source: c5mb5z
  linted: so9psv
  text: DNS 只负责提供地址。应该发布外部客户端能访问的地址，比如负载均衡器的地址。
misconceptions.headless-has-an-address.belief:
  source: tqzsbr
  linted: j4m9gi
  text: 每个 Service 都有 ClusterIP。
misconceptions.headless-has-an-address.truth:
  source: xv7lyv
  linted: cuze97
  text: 无头 Service 就没有，所以它的域名解析为就绪 Pod 的地址。
misconceptions.names-are-pods.belief:
  source: j4orpy
  linted: xclrln
  text: Service 的域名会解析为它的 Pod 的地址。
misconceptions.names-are-pods.truth:
  source: nrkp4q
  linted: jnv1i6
  text: 普通 Service 解析为 ClusterIP，之后再由节点上的规则选择 Pod。
misconceptions.unready-has-a-name.belief:
  source: 4kce5h
  linted: 4lw5st
  text: DNS 会返回无头 Service 的所有 Pod。
misconceptions.unready-has-a-name.truth:
  source: dg2zvw
  linted: xz1ais
  text: 除非 Service 设置了 publishNotReadyAddresses，否则只返回就绪的 Pod。
misconceptions.every-port-has-a-record.belief:
  source: gqhz9g
  linted: 1l24ec
  text: Service 的每个端口都有 SRV 记录。
misconceptions.every-port-has-a-record.truth:
  source: so1xhk
  linted: gx67w8
  text: 只有命名端口才有，因为端口名是记录名的一部分。
misconceptions.no-record-is-no-name.belief:
  source: gpi0v9
  linted: q39esv
  text: 查不到记录，就说明域名不存在。
misconceptions.no-record-is-no-name.truth:
  source: 3gkeld
  linted: r4r4py
  text: 域名可能存在，只是没有所查询类型的记录。这时得到的是空响应，而不是错误。
misconceptions.every-pod-has-a-name.belief:
  source: 5ot900
  linted: 1disua
  text: Pod 之间可以直接解析对方的 Pod 名称。
misconceptions.every-pod-has-a-name.truth:
  source: 2paguq
  linted: 3a1usr
  text: Pod 的名称不在 DNS 中。要通过无头 Service，并设置 hostname 和 subdomain，Pod 才有记录。
misconceptions.dots-make-it-absolute.belief:
  source: cdae3l
  linted: lb0nio
  text: 带点的域名会按原样查询。
misconceptions.dots-make-it-absolute.truth:
  source: 8c2q29
  linted: r6saeq
  text: 默认情况下，只要域名中的点少于五个，Pod 就会先尝试搜索域列表。
misconceptions.last-dot-means-nothing.belief:
  source: c7xhjz
  linted: pvsykb
  text: 域名末尾带不带点都一样。
misconceptions.last-dot-means-nothing.truth:
  source: ynle87
  linted: umuug0
  text: 末尾带点就成了绝对域名，解析器会跳过搜索域列表。
misconceptions.host-network-is-no-matter.belief:
  source: dmk0j4
  linted: ins2tp
  text: 启用了 hostNetwork 的 Pod 默认使用集群 DNS。
misconceptions.host-network-is-no-matter.truth:
  source: 1bfv0r
  linted: 38rcil
  text: 除非 dnsPolicy 是 ClusterFirstWithHostNet，否则它使用的是节点的域名服务器。
misconceptions.server-writes-the-file.belief:
  source: agpbxa
  linted: 5lqobl
  text: 是 CoreDNS 配置了各个 Pod，让它们使用自己。
misconceptions.server-writes-the-file.truth:
  source: s0s7h4
  linted: zabval
  text: /etc/resolv.conf 是 kubelet 写的，其中的地址取自 kubelet 自己的配置。
misconceptions.file-stays.belief:
  source: igstjx
  linted: xc3r5g
  text: 修改 Pod 中的 /etc/resolv.conf 就能一劳永逸。
misconceptions.file-stays.truth:
  source: eosc4x
  linted: 0ruz4w
  text: 下一个 Pod 会得到一份新文件，内容根据它的 dnsPolicy 和 dnsConfig 生成。
misconceptions.restart-helps.belief:
  source: 7xjv4z
  linted: grj58z
  text: 重启应用就能解决解析失败。
misconceptions.restart-helps.truth:
  source: mfqc1t
  linted: ls5p86
  text: 应用还是会向同一台服务器发出同样的查询，所以要先检查这台服务器。
misconceptions.any-server-will-do.belief:
  source: gt9o0l
  linted: fg7wnw
  text: 我自己电脑上 resolv.conf 里的地址，也可以用作 CoreDNS 的转发目标。
misconceptions.any-server-will-do.truth:
  source: jjgoes
  linted: dvq3yp
  text: 127.0.0.53 这样的地址是回环地址，在 CoreDNS Pod 中指的就是 CoreDNS 自己。
misconceptions.reads-etcd.belief:
  source: fmdp1x
  linted: lkybq5
  text: 集群 DNS 从 etcd 读取数据。
misconceptions.reads-etcd.truth:
  source: m02f2y
  linted: wlphyz
  text: 它通过 API 服务器监听 Service 和 EndpointSlice。
misconceptions.zone-is-a-file.belief:
  source: dd6vhs
  linted: xv2dbr
  text: 集群的记录保存在文件里，需要有人更新。
misconceptions.zone-is-a-file.truth:
  source: e988rq
  linted: 6vodob
  text: CoreDNS 根据 API 中的数据在内存中生成记录，所以新建的 Service 几乎立刻就有域名。
