hairpin/task:
  source: vkrey4
  linted: twtlun
  text: |-
    # 让 Pod 能访问自己的 Service

    Pod `shop` 是 Service 10.96.0.50 唯一的端点，它自己有时也会访问这个 Service。为了在日志中保留 Pod 的真实地址，同事在 worker-1 的 `nat` 表中插入了下面这条规则，位置在 kube-proxy 的规则之前：

    [[1]]

    现在，执行 `kubectl exec shop -- curl -s -m 2 10.96.0.50` 会失败。

    先**预测**有这条规则和没有这条规则时，这个连接分别会怎样。然后通过 `ssh` **修复 worker-1**，让访问恢复正常，而且 `shop` 被替换后，新 Pod 也要能正常访问。
hairpin/steps.returns/with:
  source: d5sv5p
  linted: 90oxpd
  text: Service 10.96.0.50 后面只有 `shop` 一个 Pod，它有时会访问这个 Service，DNAT 就会把数据包送回它自己。
hairpin/steps.repaired:
  source: 3dx5tl
  linted: j79xib
  text: |-
    为了在日志里保留真实地址，同事改了 `worker-1` 的 `nat` 表，结果这种请求卡住了。查明原因，通过 `ssh` 修复。

    `kubectl exec shop -- curl -sS -m 2 10.96.0.50`
hairpin/steps.returns/without, others:
  source: 4okp6e
  linted: ogzar2
  text: 按同事的那条规则，Pod 之间的流量一律不做地址伪装。
hairpin/predictions.returns.ask:
  source: 10xqj5
  linted: lrjh6q
  text: 数据包回到 shop 时，源地址是谁的？结果如何？
hairpin/predictions.returns.options.with:
  source: 1tiikv
  linted: l95wyw
  text: 只有 kube-proxy 的规则
hairpin/predictions.returns.options.without:
  source: l7nqst
  linted: uj9oi1
  text: 同事的规则排在最前
hairpin/predictions.returns.options.source:
  source: 9yv3r2
  linted: gzlbnj
  text: 源地址
hairpin/predictions.returns.options.end:
  source: 7n1tmv
  linted: v0k850
  text: 结果
hairpin/predictions.returns.options.shop:
  source: 8s6l9n
  linted: vo0v7q
  text: Pod 自己
hairpin/predictions.returns.options.service:
  source: qsb5ol
  linted: ddqq5j
  text: Service
hairpin/predictions.returns.options.bridge:
  source: u4uv10
  linted: 3iq4m9
  text: 节点
hairpin/predictions.returns.options.answered:
  source: kfj3so
  linted: ki68cy
  text: 收到响应
hairpin/predictions.returns.options.dropped:
  source: 2f30h8
  linted: 1gwqkz
  text: 超时
hairpin/predictions.returns.options.refused:
  source: 0o4gej
  linted: 0s19s2
  text: 连接被拒绝
hairpin/predictions.others.ask:
  source: g4v7lq
  linted: 4o7pod
  text: 同事的规则还在时，其他 Pod 访问这个 Service 会怎样？
hairpin/predictions.others.options.answered:
  source: zgn44o
  linted: jyk7nm
  text: 收到响应
hairpin/predictions.others.options.dropped:
  source: hz2no4
  linted: w6ndrv
  text: 超时
hairpin/checks.returns.title:
  source: vinftd
  linted: p7apcv
  text: 对 shop 的预测
hairpin/checks.returns.proves:
  source: mdqcpr
  linted: fn7w2w
  text: 收到的数据包如果以本机地址为源地址，Linux 就会把它丢弃。
hairpin/checks.others.title:
  source: 3kqrgf
  linted: d8du4t
  text: 对其他 Pod 的预测
hairpin/checks.others.proves:
  source: fbm28i
  linted: aot2z3
  text: 只有客户端恰好是选中的端点时，才需要地址伪装。
hairpin/checks.repaired.title:
  source: 9mecsd
  linted: j6zg2j
  text: shop 能访问自己的 Service
hairpin/checks.repaired.proves:
  source: d36eqi
  linted: uzh3ul
  text: 规则按顺序匹配，现在数据包能到达地址伪装规则了。
hairpin/checks.neighbour.title:
  source: 3ckqrh
  linted: pn2uxj
  text: client 仍能访问 Service，且 shop 能看到其他所有 Pod 的真实地址
hairpin/checks.neighbour.proves:
  source: vckb7g
  linted: rzalay
  text: 这次修复没有破坏 kube-proxy 的规则。
hairpin/messages.neighbour/masqueraded.expected:
  source: 52906u
  linted: 4pn54l
  text: shop 能看到其他 Pod 的真实地址
hairpin/messages.neighbour/masqueraded.happened:
  source: grbu33
  linted: qpd6og
  text: '`shop` 看不到其他 Pod 的真实地址了。'
hairpin/messages.neighbour/masqueraded.next:
  source: gymp60
  linted: 8tcmcv
  text: 只有 Pod 访问自己的连接才需要地址伪装，而 kube-proxy 已经有这样的规则了。删掉你自己添加的规则。
hairpin/messages.repaired/replaced.expected:
  source: 7olelb
  linted: css2fq
  text: 修复对新的 shop Pod 同样有效
hairpin/messages.repaired/replaced.happened:
  source: 741hvm
  linted: 9r1s2m
  text: 请求通了，但 `shop` 重建后还会失败。
hairpin/messages.repaired/replaced.next:
  source: tp7mo9
  linted: bqa7yk
  text: 只针对某个地址的规则，在 Pod 替换后就会失效。要让数据包到达 kube-proxy 自己的地址伪装规则。
hairpin/messages.returns.expected:
  source: bgtkz0
  linted: dp2g0p
  text: '{total} 项全部答对'
hairpin/messages.returns.observed:
  source: 9zbmxq
  linted: jv5vb6
  text: 答对 {right} 项；“{row}”一项你选的是：{answered}
hairpin/messages.returns.next:
  source: s7ww40
  linted: 2ca9tp
  text: 先发起访问，再执行 `ssh worker-1 conntrack -L -d 10.96.0.50`。第二个 `dst` 就是 shop 看到的源地址。
hairpin/messages.returns/easy.expected:
  source: bgtkz0
  linted: dp2g0p
  text: '{total} 项全部答对'
hairpin/messages.returns/easy.observed:
  source: 9zbmxq
  linted: jv5vb6
  text: 答对 {right} 项；“{row}”一项你选的是：{answered}
hairpin/messages.returns/easy.next:
  source: fuxfgq
  linted: ztihc3
  text: 不做地址伪装，源地址和目的地址就相同，Pod 的内核会把它当作火星包丢弃。
hairpin/messages.returns/service-speaks.expected:
  source: bgtkz0
  linted: dp2g0p
  text: '{total} 项全部答对'
hairpin/messages.returns/service-speaks.observed:
  source: 9zbmxq
  linted: jv5vb6
  text: 答对 {right} 项；“{row}”一项你选的是：{answered}
hairpin/messages.returns/service-speaks.next:
  source: 7gt26p
  linted: m04es4
  text: ClusterIP 不会成为请求的源地址。源地址要么保持不变，要么经过地址伪装。
hairpin/messages.others/dropped.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
hairpin/messages.others/dropped.next:
  source: gwntki
  linted: oo43bf
  text: 其他 Pod 来访问时，源地址和目的地址不同，不需要地址伪装。试试 `kubectl exec client -- curl 10.96.0.50`。
hairpin/messages.repaired.expected:
  source: b3xenz
  linted: v096tl
  text: shop 访问自己的 Service 能收到响应
hairpin/messages.repaired.observed:
  source: j9eqg4
  linted: hca3n0
  text: 访问超时，同事的规则还在
hairpin/messages.repaired.happened:
  source: 8ipwq3
  linted: rbotz5
  text: '`shop` 访问自己的 Service 没有响应。'
hairpin/messages.repaired.next:
  source: ocumqm
  linted: pjlf6d
  text: 执行 `ssh worker-1 iptables -t nat -S POSTROUTING`。数据包最先匹配哪条规则？因此又到不了哪条规则？
hairpin/messages.repaired/other.expected:
  source: b3xenz
  linted: v096tl
  text: shop 访问自己的 Service 能收到响应
hairpin/messages.repaired/other.observed:
  source: eca5vk
  linted: wfq8pz
  text: 同事的规则已经删除，但访问仍然超时
hairpin/messages.repaired/other.happened:
  source: p7vs6s
  linted: jdh0gp
  text: 同事的规则已经删了，请求却仍然失败。
hairpin/messages.repaired/other.next:
  source: 1xdc6m
  linted: eb9jay
  text: 执行 `ssh worker-1 iptables -t nat -S POSTROUTING`。数据包能到达 KUBE-POSTROUTING 吗？这条链还是原样吗？
hairpin/messages.neighbour.expected:
  source: 63uooi
  linted: 2ebb1k
  text: client 能收到 Service 的响应
hairpin/messages.neighbour.observed:
  source: mlbwov
  linted: 5xdg0y
  text: 没有响应
hairpin/messages.neighbour.happened:
  source: 04106i
  linted: 2izsd7
  text: '`client` 访问不了 Service 了。'
hairpin/messages.neighbour.next:
  source: fgwu8j
  linted: me2lml
  text: 重新开始，只删除同事添加的那条规则。
hairpin/phrases.new-pod-fails:
  source: u0jlz5
  linted: uup03e
  text: 新 Pod 收不到响应
hairpin/phrases.fails-as-endpoint:
  source: 1e26wz
  linted: sn33yf
  text: 如果端点恰好是该 Pod，{flow}就无法送达
hairpin/hints.0:
  source: nyq9j4
  linted: 409wkp
  text: 写出经过 DNAT 之后数据包的源地址和目的地址。
hairpin/hints.1:
  source: ckwn3l
  linted: q5du05
  text: ACCEPT 会结束整条链，后面的规则不再执行。列出 worker-1 上 nat 表的 POSTROUTING 链看看。
hairpin/hints.2:
  source: q2or78
  linted: 608wxb
  text: 执行 `ssh worker-1 iptables -t nat -D POSTROUTING 1`。
service-by-hand/task:
  source: icv6v8
  linted: 5hdnpo
  text: |-
    # 手工实现 Service

    在一个节点上代替 kube-proxy 完成它的工作。Pod `web` 运行在 `worker-2` 上，监听 80 端口。在 `worker-1` 上编写 iptables 规则，让该节点上的所有 Pod 以及节点本身，都能通过虚拟 IP **10.200.0.10 的 TCP 8080 端口**访问它。`web` 看到的应该是各个 Pod 自己的地址。

    用 `kubectl get pods -o wide` 可以查到 `web` 的地址。完成标准：下面两条命令都能输出它的页面。

    [[1]]
service-by-hand/steps.pods:
  source: gy6ksl
  linted: qh1du7
  text: |-
    在一个节点上手工完成 kube-proxy 的工作。通过 `ssh worker-1` 写一条 iptables 规则，把该节点的 Pod 发往虚拟地址 10.200.0.10:8080 的 TCP 连接转到 Pod `web` 的 80 端口。

    `kubectl exec client -- curl -m 2 10.200.0.10:8080`
service-by-hand/steps.node:
  source: l3lhuy
  linted: xqom8y
  text: |-
    Pod 能拿到页面了，`worker-1` 自己却不行。把节点自己发往 10.200.0.10:8080 的连接也转给 `web`。

    `ssh worker-1 curl -m 2 10.200.0.10:8080`
service-by-hand/checks.pods.title:
  source: 2afbpl
  linted: jh2hws
  text: worker-1 上的 Pod 能通过虚拟 IP 访问 web
service-by-hand/checks.pods.proves:
  source: qteykg
  linted: njo42s
  text: 回包由 conntrack 转换，所以在客户端所在节点上写一条 DNAT 规则就够了。
service-by-hand/checks.node.title:
  source: 8gjxeq
  linted: d3uj0z
  text: 节点本身能通过虚拟 IP 访问 web
service-by-hand/checks.node.proves:
  source: bzax8h
  linted: bw3eq9
  text: 节点自己发出的数据包经过的是 OUTPUT，而不是 PREROUTING。
service-by-hand/checks.only.title:
  source: gpi0is
  linted: y23foa
  text: 没有重定向其他地址、协议或端口，也没有 Service 或网络接口使用 10.200.0.10
service-by-hand/checks.only.proves:
  source: hod150
  linted: q6dbad
  text: 虚拟 IP 既不需要网络接口，也不需要监听进程。
service-by-hand/messages.pods.expected:
  source: em8quk
  linted: cbtm3a
  text: '`worker-1` 上的所有 Pod 都能连接 10.200.0.10:8080'
service-by-hand/messages.pods.happened:
  source: 1ewuga
  linted: e6g56s
  text: 并非每个 Pod 都能访问 `web`：{found}。
service-by-hand/messages.pods.next:
  source: m7vr2f
  linted: 1grin5
  text: '`worker-1` 是否在路由之前，把目的地改成了 `kubectl get pod web -o wide` 里的地址和 80 端口？'
service-by-hand/messages.pods/server.expected:
  source: sikcu8
  linted: w2varv
  text: '`web` 返回响应，并在日志中记下客户端自己的地址'
service-by-hand/messages.pods/server.happened:
  source: uukonp
  linted: 749tzs
  text: '`web` 没能看到每个客户端自己的地址：{found}。'
service-by-hand/messages.pods/server.next:
  source: 5v85xr
  linted: vltly3
  text: 对比 `kubectl logs web` 的最后一行和客户端的地址。
service-by-hand/messages.node.expected:
  source: ab6cum
  linted: ez1z7m
  text: 从 `worker-1` 发出的请求能得到 `web` 的页面
service-by-hand/messages.node.happened:
  source: ppcwx9
  linted: ngs8nk
  text: '`worker-1` 从 10.200.0.10:8080 拿不到页面。'
service-by-hand/messages.node.next:
  source: fhxbxk
  linted: s5wcc8
  text: 节点自己发出的数据包经过哪个钩子？检查那里是否有规则把这个请求改写到 Pod 的地址和端口。
service-by-hand/messages.only.expected:
  source: kwu8nh
  linted: 3rh5ze
  text: 只重定向 10.200.0.10:8080
service-by-hand/messages.only.happened:
  source: luzsj1
  linted: pr0v10
  text: 其他流量也被重定向了：{found}。
service-by-hand/messages.only.next:
  source: 3fw0tk
  linted: ccommq
  text: 撤销这条命令，让每条规则都匹配地址、协议和端口。
service-by-hand/messages.only/by-hand.expected:
  source: 1c51g9
  linted: j0vbl2
  text: 10.200.0.10 只出现在你写的规则中
service-by-hand/messages.only/by-hand.happened:
  source: t0361m
  linted: eavfyd
  text: 10.200.0.10 现在成了某个 Service 或接口的地址。
service-by-hand/messages.only/by-hand.next:
  source: 96v0my
  linted: 47yuav
  text: 把这个地址从那里删掉，改用 DNAT 重定向数据包。
service-by-hand/phrases.redirected:
  source: j8qzjt
  linted: iglcxr
  text: '{flow}被重定向到了 {destination}'
service-by-hand/phrases.no-page:
  source: 6aiwje
  linted: 2akm3e
  text: 没有得到页面
service-by-hand/phrases.service:
  source: h5szt8
  linted: t99y09
  text: 有 Service 使用了这个地址
service-by-hand/phrases.interface:
  source: djtzqi
  linted: gd225k
  text: 有网络接口配置了这个地址
service-by-hand/hints.0:
  source: jf47ri
  linted: mf3ufo
  text: 目的地址必须在客户端所在节点上改写，而且要赶在路由之前。Pod 的数据包和节点自己的数据包，进入的是不同的钩子。
service-by-hand/hints.1:
  source: idz0dp
  linted: 0sp06z
  text: 同一条 DNAT 规则要在 `worker-1` 的 `nat` 表中写两遍：`PREROUTING` 中一条，`OUTPUT` 中一条。
service-by-hand/hints.2:
  source: esuyh0
  linted: eqak34
  text: 执行 `ssh worker-1 iptables -t nat -A PREROUTING -d 10.200.0.10 -p tcp --dport 8080 -j DNAT --to-destination 10.244.1.2:80`，然后把链换成 `OUTPUT` 再执行一次。
split-by-hand/task:
  source: 8itavd
  linted: ds97fs
  text: |-
    # 把连接分配给三个 Pod

    `large`、`medium` 和 `small` 三个 Pod 都监听 **9376** 端口，会返回自己的名称。在 `worker-1` 上，发往 10.200.0.20 的 80 端口的连接已经会跳转到 `nat` 表的 `SHOP` 链，但这条链还是空的。

    往链中添加规则，让所有连接都能成功，并且三个 Pod 分别分到 **50%、30% 和 20%**，误差不超过一个百分点。想重来时，可以用 `iptables -t nat -F SHOP` 清空这条链。

    下面的命令做的是抽样统计，结果只会接近上述比例：

    [[1]]
split-by-hand/steps.responds, shares:
  source: 0l5zx0
  linted: hldbgd
  text: |-
    三个规格不同的 Pod 共用 10.200.0.20:80，都监听 9376 端口。在 `worker-1` 上填写 `nat` 表的 `SHOP` 链，把连接的 50% 分给 `large`，30% 分给 `medium`，20% 分给 `small`。

    `kubectl get pods -o wide`
split-by-hand/checks.responds.title:
  source: dyd0yh
  linted: hb5mlk
  text: 每个连接都能到达三个 Pod 之一
split-by-hand/checks.responds.proves:
  source: vb5217
  linted: f79s7o
  text: 最后一条规则必须接下前面规则剩下的全部连接。
split-by-hand/checks.shares.title:
  source: ujq17c
  linted: p8ls39
  text: 比例为 50%、30% 和 20%
split-by-hand/checks.shares.proves:
  source: unxyd1
  linted: 7ih0fa
  text: 规则的概率只针对到达这条规则的连接。
split-by-hand/messages.responds.expected:
  source: 48ljm8
  linted: s7fyag
  text: 所有连接都成功，且三个 Pod 都能分到连接
split-by-hand/messages.responds.happened:
  source: 8t0fu7
  linted: kx2zrl
  text: 测试这条链时发现：{found}。
split-by-hand/messages.responds.next:
  source: 7u8mpt
  linted: id0ehm
  text: 每条连接都能命中规则吗？每条规则都指向某个 Pod 的地址和端口吗？用 `iptables -t nat -F SHOP` 可以清空这条链再试。
split-by-hand/messages.shares.expected:
  source: g4m478
  linted: nv4unu
  text: large 占 50%，medium 占 30%，small 占 20%
split-by-hand/messages.shares.happened:
  source: lk883f
  linted: uk3wuj
  text: 按你的规则算出的比例是：{found}。
split-by-hand/messages.shares.next:
  source: fy51oo
  linted: n7nb1u
  text: 按 100 个连接来算：用 Pod 应得的数量，除以前面规则剩下的数量。用 `iptables -t nat -F SHOP` 可以清空这条链再试。
split-by-hand/phrases.failed:
  source: 9cpcw2
  linted: 5fuagc
  text: 有连接失败了
split-by-hand/phrases.no-rule:
  source: hyt14t
  linted: yr35v7
  text: 有些连接不匹配 SHOP 中的任何规则
split-by-hand/phrases.silent:
  source: 0ptyge
  linted: cbtxwz
  text: 没有收到 {name} 的响应
split-by-hand/phrases.can-fail:
  source: 5oajwu
  linted: vu5dob
  text: '{flow}可能无法送达'
split-by-hand/phrases.never:
  source: w08jma
  linted: 0l0mgi
  text: '{flow}始终不会发往 {endpoint}'
split-by-hand/phrases.share:
  source: tdj5wd
  linted: 6buqwz
  text: '{name} 占 {percent}%'
split-by-hand/milestones.rule.gained:
  source: ak1unt
  linted: a685bs
  text: 链里有 `{name}` 的规则了。
split-by-hand/hints.0:
  source: lehcok
  linted: xz99n0
  text: 需要三条 DNAT 规则。100 个连接中，有多少会到达第二条规则？这条规则又该从中分走多少？
split-by-hand/hints.1:
  source: oo5yse
  linted: tj6wsb
  text: 如果第一条规则从 100 个中分走 50 个，第二条就要从剩下的 50 个中分走 30 个。第三条不需要 `statistic` 匹配。
split-by-hand/hints.2:
  source: dbm6xy
  linted: mcxczq
  text: 为 `large` 执行 `ssh worker-1 iptables -t nat -A SHOP -p tcp -m statistic --mode random --probability 0.5 -j DNAT --to-destination ADDRESS:9376`。`medium` 的概率用 0.6，`small` 则去掉概率匹配。
stale-entry/task:
  source: wcl9px
  linted: 4hq5jh
  text: |-
    # 把 UDP 流切换到新后端

    `worker-1` 上的 Pod `shop` 和 `batch` 每隔 15 秒就通过 UDP 向 **10.200.0.30 的 8125 端口**发送一次指标，源端口始终不变。该节点的 `PREROUTING` 链中有一条 DNAT 规则，把这些指标转给 `collector-old`，而这个收集器即将被替换。

    把**所有新的流**，以及 **`shop`** 已有的流，都切换到 `collector-new`。`batch` 的任务正执行到一半，它的流必须保持不动。

    用 `kubectl get pods -o wide` 查看地址，用 `kubectl logs collector-new` 查看收到了谁的数据报。
stale-entry/steps.new-flows:
  source: c0e88k
  linted: 4zzum3
  text: |-
    `collector-old` 即将下线，`worker-1` 上的规则却仍把发往 10.200.0.30:8125 的 UDP 指标转给它。把新的流改发 `collector-new`，`batch` 则留在旧的那边跑完任务。

    `ssh worker-1 iptables -t nat -S PREROUTING`
stale-entry/steps.shop:
  source: srr321
  linted: f4mslx
  text: 规则已经改对了，`shop` 的数据却还是发到 `collector-old`。查明原因，只迁移这一条流。
stale-entry/checks.new-flows.title:
  source: q43ab7
  linted: 18r768
  text: 新的流发往 collector-new
stale-entry/checks.new-flows.proves:
  source: 7eva64
  linted: 9blo7f
  text: 一条流的第一个数据包发往哪里，由 nat 规则决定。
stale-entry/checks.shop.title:
  source: c1oeb8
  linted: amez92
  text: shop 的流已切换到 collector-new
stale-entry/checks.shop.proves:
  source: d9wamd
  linted: 5rxcb7
  text: 只要 conntrack 表项还在，流就一直按这个表项转发。
stale-entry/checks.batch.title:
  source: olioab
  linted: kjtzfq
  text: batch 已有的流仍发往 collector-old
stale-entry/checks.batch.proves:
  source: h2pvvq
  linted: jjgaw0
  text: 修改规则不会影响已经有表项的流。
stale-entry/messages.new-flows.expected:
  source: 8ecb8o
  linted: 41ly6p
  text: 所有新的流都到达 `collector-new`
stale-entry/messages.new-flows.happened:
  source: beko1p
  linted: zdpqd9
  text: 有一条新的流没到 `collector-new`：{found}。
stale-entry/messages.new-flows.next:
  source: rjs0f9
  linted: 349lq2
  text: 执行 `ssh worker-1 iptables -t nat -S PREROUTING`，找出新的流最先匹配哪条规则。
stale-entry/messages.shop.expected:
  source: f47a7s
  linted: i2cybd
  text: '`shop` 的数据报到达 `collector-new`'
stale-entry/messages.shop.happened:
  source: wwgl2i
  linted: 405xxz
  text: '`shop` 的下一个数据报没有到达 `collector-new`。'
stale-entry/messages.shop.next:
  source: b645mj
  linted: yrkchi
  text: 执行 `ssh worker-1 conntrack -L -p udp`，查看 `shop` 的表项中的第二个 `src`。
stale-entry/messages.batch.expected:
  source: 4vrvks
  linted: kpwljj
  text: '`batch` 的数据报仍然到达 `collector-old`'
stale-entry/messages.batch.happened:
  source: l2lw34
  linted: esgcpx
  text: '`batch` 的任务做到一半，数据就到不了 `collector-old` 了。'
stale-entry/messages.batch.next:
  source: 4uevua
  linted: rsui3a
  text: 撤销这条命令或重新开始，按源地址只选中 `shop` 的流。
stale-entry/phrases.lost:
  source: 5mz3k1
  linted: xfjla5
  text: 数据报没有到达任何收集器
stale-entry/phrases.arrived:
  source: njru4g
  linted: si3fh8
  text: 数据报到达了 collector-{found}
stale-entry/hints.0:
  source: w280ba
  linted: 6nlk26
  text: 先修改规则，再观察两个收集器的日志。流为什么没有切换，执行 `ssh worker-1 conntrack -L -p udp` 就能看出来。
stale-entry/hints.1:
  source: ag7ib4
  linted: w79e31
  text: 每个发送方各有一个表项，其中第二个 `src` 就是收集器。`conntrack -D` 接受的过滤条件与 `-L` 相同。
stale-entry/hints.2:
  source: 8jle1m
  linted: hmxabo
  text: 用 `-I` 插入一条 DNAT 规则，指向 `collector-new` 的地址。然后执行 `ssh worker-1 conntrack -D -p udp -s ADDRESS`，地址填 `shop` 的。
quiz.arp.stem:
  source: crfnbx
  linted: dczj6l
  text: 在 iptables 模式下，某个 Pod 连接 Service 10.96.0.50。它会用 ARP 查询谁的 MAC 地址？
quiz.arp.options.service:
  source: ac836d
  linted: npefq6
  text: ClusterIP 的
quiz.arp.options.gateway:
  source: fwq3tx
  linted: u2cvdl
  text: 网关的
quiz.arp.options.pod:
  source: 9rekyd
  linted: gagxub
  text: 端点 Pod 的
quiz.arp.explanations.service:
  source: dh1jjo
  linted: i3ivn7
  text: 主机只对本链路上的地址使用 ARP，而 ClusterIP 不在 Pod 的子网内。
quiz.arp.explanations.gateway:
  source: fjejpt
  linted: co1ct8
  text: ClusterIP 不在 Pod 的子网内，所以数据包会发给网关，由节点在那里改写地址。
quiz.arp.explanations.pod:
  source: tsl3pj
  linted: kmi9zy
  text: 端点是节点收到数据包之后才选出的，客户端并不知道是哪一个。
quiz.log.stem:
  source: wcolxt
  linted: vtrkk7
  text: 某个 Pod 访问 ClusterIP，服务端 Pod 位于另一个节点，会在日志中记录源地址。记下的是谁的地址？
quiz.log.options.client:
  source: 9yrevy
  linted: y2dlw9
  text: 客户端 Pod 的
quiz.log.options.service:
  source: w27ajg
  linted: ct2i9g
  text: Service 的
quiz.log.options.node:
  source: hb4khw
  linted: 6ag030
  text: 客户端所在节点的
quiz.log.explanations.client:
  source: 4qgev3
  linted: 4gzy7t
  text: DNAT 只改写目的地址，所以服务端看到的是客户端自己的地址。
quiz.log.explanations.service:
  source: tajbyt
  linted: sxhlex
  text: Service 不中转数据包，它的地址只是请求最初的目的地址。
quiz.log.explanations.node:
  source: u8g89s
  linted: hp7ywm
  text: 地址伪装针对的是发夹流量和来自 Pod 网络之外的流量，这个连接不在此列。
quiz.answer.stem:
  source: kavdri
  linted: zspwy6
  text: 服务端 Pod 用自己的地址回包，客户端看到的回包却来自 ClusterIP。是谁改写了源地址？
quiz.answer.options.rule:
  source: 3yoik6
  linted: uffhu9
  text: kube-proxy 的某条匹配回包的规则
quiz.answer.options.pod:
  source: 5ai1b8
  linted: eh5mcr
  text: 服务端 Pod，它知道自己所属的 Service
quiz.answer.options.entry:
  source: 7ckklt
  linted: bcx61q
  text: 客户端所在节点上的 conntrack
quiz.answer.explanations.rule:
  source: ckcfdk
  linted: adye0h
  text: kube-proxy 的 nat 规则只对连接的第一个数据包起作用，其中没有匹配回包的规则。
quiz.answer.explanations.pod:
  source: i3pnnt
  linted: 1afvzt
  text: Pod 收到的是发给自己地址的数据包，看不出中间经过了 Service。
quiz.answer.explanations.entry:
  source: y0h89w
  linted: 5sjulc
  text: conntrack 记下了第一个数据包的地址转换，并对每个回包做反向转换。
quiz.memory.stem:
  source: np1c25
  linted: 4l5qk3
  text: worker-1 上的客户端访问某个 Service，其 Pod 位于 worker-2。在哪里执行 `conntrack -L` 能看到 ClusterIP？
quiz.memory.options.both:
  source: 3oxxfi
  linted: g0kcjr
  text: 两个节点上都能看到
quiz.memory.options.client-node:
  source: qri0v0
  linted: 2l0m1w
  text: worker-1 上
quiz.memory.options.pod-node:
  source: 8i9tet
  linted: 1oieev
  text: worker-2 上
quiz.memory.explanations.both:
  source: l37tvd
  linted: i41iz9
  text: worker-2 也会跟踪这个连接，但它只能看到两个 Pod 的地址。
quiz.memory.explanations.client-node:
  source: ch9odf
  linted: v3e965
  text: DNAT 由客户端所在节点执行，所以它的表项中既有 ClusterIP，也有 Pod 的地址。
quiz.memory.explanations.pod-node:
  source: ldnl60
  linted: m1ntq0
  text: 数据包到达 worker-2 之前，worker-1 就已经替换了 ClusterIP，所以 worker-2 看不到它。
quiz.one-connection.stem:
  source: veq8io
  linted: eqwvch
  text: 某个 Service 有两个 Pod，客户端通过同一个连接发送了 100 个请求。哪些 Pod 会收到这些请求？
quiz.one-connection.options.spread:
  source: euc5oh
  linted: 3xjr01
  text: 两个 Pod 各收到约一半
quiz.one-connection.options.one-pod:
  source: 6h80fc
  linted: br2dk1
  text: 100 个全部落到一个 Pod 上
quiz.one-connection.options.idle:
  source: r0nomz
  linted: xob85s
  text: 哪个 Pod 当时空闲就发给哪个
quiz.one-connection.explanations.spread:
  source: zkeemz
  linted: dz5cil
  text: 这需要能解析 HTTP 请求的代理才做得到，而内核看到的只是一个连接。
quiz.one-connection.explanations.one-pod:
  source: tz0v9d
  linted: bzr021
  text: Pod 在处理第一个数据包时就选定了，这个连接后续的数据包都由 conntrack 发往该 Pod。
quiz.one-connection.explanations.idle:
  source: o9ouct
  linted: 5juqgu
  text: 规则并不测量负载，只是为每个连接随机选择一次 Pod。
quiz.six-connections.stem:
  source: busqtr
  linted: im2tzd
  text: 在 iptables 模式下，某个 Service 有三个 Pod，没有启用会话亲和性。一个客户端连续建立六个连接，最有可能连到哪些 Pod？
quiz.six-connections.options.several:
  source: x9ih36
  linted: 6o52se
  text: 随机连到多个 Pod
quiz.six-connections.options.one:
  source: 7ctym0
  linted: zhbwrf
  text: 每次都是同一个 Pod
quiz.six-connections.options.in-turn:
  source: nwalle
  linted: dju1us
  text: 每个 Pod 恰好两次
quiz.six-connections.explanations.several:
  source: ggdo4d
  linted: tioyr2
  text: 每个新连接都随机选择 Pod，与之前的连接无关。
quiz.six-connections.explanations.one:
  source: vnyb4s
  linted: al4obe
  text: '除非 Service 设置了 sessionAffinity: ClientIP，否则内核记住的是连接，而不是客户端。'
quiz.six-connections.explanations.in-turn:
  source: ypz7oj
  linted: ae5ba7
  text: 轮流分配是 IPVS 模式的默认做法。iptables 模式是随机选择，所以各 Pod 的连接数通常不相等。
quiz.no-pods.stem:
  source: 8iblq2
  linted: 9o29yz
  text: 某个 Service 的最后一个 Pod 也没有了。客户端访问这个 Service 时会看到什么？
quiz.no-pods.options.silence:
  source: 7k6dr7
  linted: d9jmcb
  text: 等待很久后超时
quiz.no-pods.options.unknown:
  source: mcu85h
  linted: e51ihv
  text: 域名的 DNS 解析出错
quiz.no-pods.options.refused:
  source: 9u8hub
  linted: 6fzm76
  text: 连接立刻被拒绝
quiz.no-pods.explanations.silence:
  source: oaa00l
  linted: vlu21t
  text: 超时说明数据包被丢弃了，而这里是节点上的规则明确拒绝了它们。
quiz.no-pods.explanations.unknown:
  source: l68d64
  linted: 46bqqr
  text: 域名和 ClusterIP 都属于 Service，而 Service 仍然存在。
quiz.no-pods.explanations.refused:
  source: 20xbgm
  linted: 4tw38e
  text: 对于没有端点的 Service，kube-proxy 会添加一条拒绝连接的规则。
quiz.hung.stem:
  source: zvuv7l
  linted: j8pghc
  text: 一个没有配置探针的 Pod 卡死了：能接受连接，却始终不响应。它所属的 Service 会怎么做？
quiz.hung.options.still:
  source: o6j1de
  linted: aaebs9
  text: 继续把连接转给它
quiz.hung.options.removed:
  source: utfyjf
  linted: l19bsg
  text: 把它从端点中移除
quiz.hung.options.restarted:
  source: zhk4o0
  linted: 0ca7fz
  text: 让它的容器重启
quiz.hung.explanations.still:
  source: 7gvm8m
  linted: 9hq2b8
  text: 没有就绪探针的容器只要在运行就算就绪，所以这个 Pod 仍然是端点。
quiz.hung.explanations.removed:
  source: 9hilc9
  linted: q4nzd8
  text: 要就绪探针探测失败才会这样。Service 本身不检测 Pod。
quiz.hung.explanations.restarted:
  source: zbma6o
  linted: io2ecs
  text: Service 不会重启容器。如果存活探针探测失败，重启容器的是 kubelet。
quiz.last-ending.stem:
  source: 9bdwts
  linted: zk4al9
  text: 你删除了某个 Service 唯一的 Pod，它在 30 秒的终止过程中仍继续提供服务。这期间的新连接会怎样？
quiz.last-ending.options.refused:
  source: 51oafz
  linted: xlplr7
  text: 被拒绝
quiz.last-ending.options.still-sent:
  source: fnepgy
  linted: 5x090c
  text: 由旧 Pod 处理
quiz.last-ending.options.waits:
  source: wactm4
  linted: cb6qhe
  text: 等待新 Pod 出现
quiz.last-ending.explanations.refused:
  source: brj7o7
  linted: 30lsgo
  text: 只有所有端点都不再提供服务时，连接才会被拒绝，而这个端点还在提供服务。
quiz.last-ending.explanations.still-sent:
  source: vymufc
  linted: kvxoxl
  text: 没有就绪的端点时，kube-proxy 会退而使用正在终止但仍在提供服务的端点。
quiz.last-ending.explanations.waits:
  source: 5t98xf
  linted: 0jhr3h
  text: 规则不会让连接排队，每个连接都是立即转发或立即拒绝。
quiz.made-again.stem:
  source: hcoqy7
  linted: t308v7
  text: 你删除了一个 Service，又用没有设置 `clusterIP` 的清单重新创建。它的 ClusterIP 会怎样？
quiz.made-again.options.same:
  source: 3soiyc
  linted: hvdddj
  text: 保持不变
quiz.made-again.options.another:
  source: lv2qan
  linted: pgpnnp
  text: 几乎肯定会变
quiz.made-again.options.none:
  source: '547479'
  linted: 98mp3u
  text: 有 Pod 就绪之前一直为空
quiz.made-again.explanations.same:
  source: 5s2oy7
  linted: eube5n
  text: 删除 Service 时，地址就释放了。要保留原地址，需要在清单中设置 clusterIP。
quiz.made-again.explanations.another:
  source: y9cdcv
  linted: 282r8s
  text: 新的 Service 会分到任意一个空闲地址，所以客户端应该通过名称来访问。
quiz.made-again.explanations.none:
  source: 69msrv
  linted: cp90y4
  text: API 服务器在创建 Service 时就分配地址，与有没有 Pod 无关。
quiz.rules.stem:
  source: 3eeno9
  linted: jjzc10
  text: 在 iptables 模式下，新增一个 ClusterIP 类型的 Service，它有一个端口和三个 Pod。每个节点的 `nat` 表会增加多少条规则？
quiz.rules.explanations.right:
  source: nae44k
  linted: cg1rrb
  text: Service 本身需要两条。每个 Pod 需要三条：一条用来选中它，一条标记发夹流量，一条做 DNAT。
quiz.rules.explanations.wrong:
  source: 2f606o
  linted: fjpl10
  text: 有些规则属于 Service，有些属于各个端点。本章的示例只有一个端点，可以照着数一数。
quiz.rules.explanations.pod-to-service/one-rule-per-service:
  source: 58fmpy
  linted: 5pemtu
  text: 一条规则只有一个动作，所以对每个 Pod 来说，选择端点、标记发夹流量和做 DNAT 都各需要一条规则。
quiz.old-udp.stem:
  source: 50xurf
  linted: ltfhae
  text: 某个 Pod 始终从同一个端口向 DNS Service 发送 UDP 查询。DNS Pod 被替换后，指向旧 Pod 的 conntrack 表项会怎样？
quiz.old-udp.options.stays:
  source: hyvmhc
  linted: l4mhpl
  text: 继续保留，导致查询丢失
quiz.old-udp.options.removed:
  source: p4o25z
  linted: ny1csb
  text: 由 kube-proxy 删除
quiz.old-udp.options.client:
  source: d8ri85
  linted: i5t5mz
  text: 由客户端删除
quiz.old-udp.explanations.stays:
  source: 3j6c4a
  linted: jsmd1a
  text: 在 1.36 中，Service 没有端点期间才会这样。替代的 Pod 一开始提供服务，kube-proxy 就会删除过时的表项。
quiz.old-udp.explanations.removed:
  source: jjbn4q
  linted: jmrlio
  text: 只要有别的 Pod 在提供服务，kube-proxy 就会删除指向旧 Pod 的 UDP 表项。
quiz.old-udp.explanations.client:
  source: z5qxel
  linted: hzuj4c
  text: 表项在节点的 conntrack 表中，普通 Pod 既看不到，也改不了。
misconceptions.somebody-has-the-address.belief:
  source: 8mgcqv
  linted: mzdep2
  text: ClusterIP 属于某台主机，由它应答对该地址的 ARP 请求。
misconceptions.somebody-has-the-address.truth:
  source: fm2jpw
  linted: rk9cl1
  text: 在 iptables 和 nftables 模式下，没有哪个网络接口配置了这个地址。客户端把数据包发给网关，再由那里的规则改写。
misconceptions.client-sees-the-pod.belief:
  source: 9lscbu
  linted: 7gnx2p
  text: 客户端能看到为它提供服务的 Pod 的地址。
misconceptions.client-sees-the-pod.truth:
  source: 5m33iq
  linted: r4b0em
  text: 客户端所在节点会把每个回包的源地址还原为 ClusterIP。
misconceptions.translated-late.belief:
  source: iqhr0z
  linted: 657e6k
  text: 数据包离开节点或到达 Pod 时，ClusterIP 才会被替换。
misconceptions.translated-late.truth:
  source: 5e9g65
  linted: 49gr3m
  text: 数据包一进入客户端所在节点，还没有路由，ClusterIP 就替换掉了。
misconceptions.service-is-a-machine.belief:
  source: l3x2f3
  linted: ops2tg
  text: Service 是一台中转数据包的主机。
misconceptions.service-is-a-machine.truth:
  source: gqwlze
  linted: or9rca
  text: Service 是一组规则。数据包从 Pod 直达 Pod，通常会保留客户端的地址。
misconceptions.every-packet-is-judged.belief:
  source: yngtbt
  linted: 4d5f7h
  text: 每个数据包都要经过 NAT 规则，回包也有专门的规则。
misconceptions.every-packet-is-judged.truth:
  source: hi3wsl
  linted: bsrofh
  text: 只有第一个数据包会经过规则，后续的数据包和回包都由 conntrack 转换。
misconceptions.all-nodes-remember.belief:
  source: rmv5yn
  linted: z3rvq4
  text: 每个节点都知道发往 Service 的某个连接由哪个 Pod 处理。
misconceptions.all-nodes-remember.truth:
  source: 42kpwl
  linted: 4rdfze
  text: 只有客户端所在节点会记录地址转换。服务端所在节点看到的是两个 Pod 之间的连接。
misconceptions.self-call-is-easy.belief:
  source: gkqq6g
  linted: zkrxsh
  text: Pod 通过 Service 访问自己，不需要任何特殊处理。
misconceptions.self-call-is-easy.truth:
  source: bcvzsz
  linted: y6gx63
  text: 节点必须对数据包做地址伪装，否则 Pod 会因为源地址有问题而丢弃它。
misconceptions.balances-requests.belief:
  source: 2dsz9h
  linted: t3yw9s
  text: Service 按请求做负载均衡。
misconceptions.balances-requests.truth:
  source: xnb4y3
  linted: oxp5n9
  text: Service 按连接做负载均衡，所以同一个连接上的所有请求都发往同一个 Pod。
misconceptions.client-is-remembered.belief:
  source: c2d1jh
  linted: gshr63
  text: 只要 Deployment 不扩缩容，客户端就总是连到同一个 Pod。
misconceptions.client-is-remembered.truth:
  source: eiqqmp
  linted: 1qgbg9
  text: '除非 Service 设置了 sessionAffinity: ClientIP，否则每个新连接都会重新选择 Pod。'
misconceptions.silence-means-no-pods.belief:
  source: wdd7g5
  linted: r3h2n7
  text: 访问 Service 超时，说明它没有 Pod。
misconceptions.silence-means-no-pods.truth:
  source: woygom
  linted: 22s8sc
  text: 没有端点的 Service 会立刻拒绝连接。超时多半是数据包被丢弃了。
misconceptions.one-rule-per-service.belief:
  source: s4914m
  linted: 9rflkd
  text: 每个 Service 需要一条规则。
misconceptions.one-rule-per-service.truth:
  source: b3245g
  linted: rh9y9h
  text: 在 iptables 模式下，Service 本身需要两条，每个端点还要三条。
misconceptions.ready-means-well.belief:
  source: kpnalq
  linted: rw6uab
  text: Service 会避开卡死的 Pod。
misconceptions.ready-means-well.truth:
  source: by9g04
  linted: vy7nwn
  text: 只有探针才能发现卡死。没有就绪探针时，Pod 只要在运行就算就绪。
misconceptions.terminating-gets-nothing.belief:
  source: x5s4ol
  linted: zih6vo
  text: 正在终止的 Pod 绝不会收到新连接。
misconceptions.terminating-gets-nothing.truth:
  source: 07cdvc
  linted: k99kmj
  text: 如果没有就绪的端点，kube-proxy 会使用正在终止但仍在提供服务的端点。
misconceptions.address-is-forever.belief:
  source: vt8oow
  linted: 2youlz
  text: Service 的地址永远不变。
misconceptions.address-is-forever.truth:
  source: r69qnq
  linted: ljv93o
  text: 除非清单中设置了 clusterIP，否则 Service 重建后通常会分到不同的地址。
