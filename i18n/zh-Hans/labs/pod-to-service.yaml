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
  source: qjhw1w
  linted: 3r4zsd
  text: 同事的规则已经删了，请求却仍然超时。
hairpin/messages.repaired/other.next:
  source: qx5mrn
  linted: 4u9c4d
  text: 数据包没有到达地址伪装规则。检查 POSTROUTING 是否仍会跳转到 KUBE-POSTROUTING。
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
  source: x0oavt
  linted: 6me0ck
  text: Service 所需的某条规则不见了。重新开始，只删除同事添加的那条规则。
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
scale-chart/task:
  source: 5kx6eg
  linted: m62bvv
  text: |-
    # 估算 10,000 个 Service 的规则数

    你正在规划一个集群，其中的 Service 将从 10 个增长到 10,000 个，每个 Service 有 10 个 Pod。估算每个节点上的开销，并选择 kube-proxy 的模式。

    本实验中，worker-1 使用 iptables，worker-2 使用 IPVS，worker-3 使用 nftables。要知道这样一个 Service 会增加多少条规则，可以在创建前后各统计一次：

    [[1]]
scale-chart/predictions.rules.ask:
  source: kqihyp
  linted: pejfsh
  text: 在 iptables 模式下，一个节点上大约有多少条 nat 规则？
scale-chart/predictions.rules.options.10:
  source: uxlq7n
  linted: my8iuc
  text: 10 个 Service
scale-chart/predictions.rules.options.1000:
  source: hw3lxd
  linted: 2dlbx4
  text: 1,000 个 Service
scale-chart/predictions.rules.options.10000:
  source: ploq2o
  linted: pzqo1x
  text: 10,000 个 Service
scale-chart/predictions.rules.options.rules:
  source: blv6s3
  linted: 10mkca
  text: 规则数
scale-chart/predictions.walk.ask:
  source: 0y11gz
  linted: 3qadb6
  text: 有 10,000 个 Service 时，一个数据包在最坏情况下要与多少条 Service 规则比较？
scale-chart/predictions.walk.options.iptables:
  source: x2gs4y
  linted: ffsw6k
  text: iptables
scale-chart/predictions.walk.options.ipvs:
  source: kiuugl
  linted: 2yec3a
  text: ipvs
scale-chart/predictions.walk.options.nftables:
  source: ex8312
  linted: mr1t9k
  text: nftables
scale-chart/predictions.walk.options.first:
  source: qxxwqm
  linted: r7ixlh
  text: 连接的第一个数据包
scale-chart/predictions.walk.options.later:
  source: f17yus
  linted: 98sdlw
  text: 后续数据包
scale-chart/predictions.walk.options.none:
  source: pjqgcf
  linted: p68oes
  text: 零条
scale-chart/predictions.walk.options.few:
  source: mm3jxo
  linted: t8n2lt
  text: 几条
scale-chart/predictions.walk.options.thousands:
  source: cxkg3z
  linted: k6s64u
  text: 成千上万条
scale-chart/predictions.mode.ask:
  source: hpcknn
  linted: 416lfs
  text: 新建一个 1.36 集群，运行在 Linux 6.1 上，有 10,000 个 Service，适合用哪种模式？
scale-chart/predictions.mode.options.iptables:
  source: x2gs4y
  linted: ffsw6k
  text: iptables
scale-chart/predictions.mode.options.ipvs:
  source: kiuugl
  linted: 2yec3a
  text: ipvs
scale-chart/predictions.mode.options.nftables:
  source: ex8312
  linted: mr1t9k
  text: nftables
scale-chart/checks.rules.title:
  source: dug3kk
  linted: 2zegr0
  text: 规则数量
scale-chart/checks.rules.proves:
  source: sttjfo
  linted: 0tg7wc
  text: 每个 Service 本身增加两条规则，每个端点再增加三条。
scale-chart/checks.walk.title:
  source: 646yfo
  linted: c8lrp6
  text: 每个数据包要比较的规则数
scale-chart/checks.walk.proves:
  source: iwazdi
  linted: oiwirn
  text: iptables 要遍历列表，其他模式则使用哈希表。只有连接的第一个数据包需要查找。
scale-chart/checks.mode.title:
  source: 0pq8oh
  linted: 7ugufq
  text: 模式的选择
scale-chart/checks.mode.proves:
  source: nx4lia
  linted: bikk7q
  text: nftables 查找一次就能找到 Service，而且没有被弃用。
scale-chart/messages.rules.expected:
  source: rjfljl
  linted: 2vebwv
  text: “{row}”一项为：{expected}
scale-chart/messages.rules.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
scale-chart/messages.rules.next:
  source: 6ymkp8
  linted: kq9ctd
  text: 测出 `second.yaml` 增加了多少条规则，再乘以 Service 的数量。
scale-chart/messages.rules/one-each.expected:
  source: rjfljl
  linted: 2vebwv
  text: “{row}”一项为：{expected}
scale-chart/messages.rules/one-each.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
scale-chart/messages.rules/one-each.next:
  source: dwnzcz
  linted: yfw8my
  text: Service 有十个端点，每个端点也会增加规则。用 `second.yaml` 测一下总数。
scale-chart/messages.walk.expected:
  source: rjfljl
  linted: 2vebwv
  text: “{row}”一项为：{expected}
scale-chart/messages.walk.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
scale-chart/messages.walk.next:
  source: f32t9s
  linted: w6g93g
  text: 添加一个 Service，看哪个列表变长了：在 worker-1 上执行 `iptables -t nat -S KUBE-SERVICES`，在 worker-3 上执行 `nft list chain ip kube-proxy services`。
scale-chart/messages.walk/always.expected:
  source: rjfljl
  linted: 2vebwv
  text: “{row}”一项为：{expected}
scale-chart/messages.walk/always.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
scale-chart/messages.walk/always.next:
  source: pcwobe
  linted: v3nb3i
  text: 只有第一个数据包会经过 nat 规则，后续的包都由 conntrack 转换。
scale-chart/messages.mode/iptables.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
scale-chart/messages.mode/iptables.next:
  source: 8kgrph
  linted: kwric4
  text: 这种模式能用，但每个新连接都要遍历成千上万条规则。选一种使用哈希表的模式。
scale-chart/messages.mode/ipvs.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
scale-chart/messages.mode/ipvs.next:
  source: igftmj
  linted: tuse4r
  text: IPVS 很快，但这种模式从 1.35 起已弃用。选择取代它的模式。
scale-chart/hints.0:
  source: nxeh9x
  linted: id5rrm
  text: 两次统计之差，就是一个带十个 Pod 的 Service 的开销。
scale-chart/hints.1:
  source: sigdob
  linted: e8inpz
  text: 每个 Service 增加 32 条规则。只有一种模式需要逐个查找 Service。
scale-chart/hints.2:
  source: dredks
  linted: v7jyzi
  text: 规则数分别是 320、32000 和 320000。只有在 iptables 模式下，第一个数据包才要比较成千上万条规则；后续数据包一条也不用比较。模式选 nftables。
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
  source: 61sw73
  linted: ivbnja
  text: 节点自己发出的数据包不经过入站的钩子，那它经过哪一个？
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
  source: 71fkuc
  linted: gtp3vc
  text: 没有命中任何规则的连接会怎样？用 `iptables -t nat -F SHOP` 可以清空这条链再试。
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
there-and-back/task:
  source: tu2jyy
  linted: 7czmbi
  text: |-
    # 追踪经过 Service 的连接

    worker-1 上的 Pod `client` 连接 Service 10.96.0.50，这个 Service 唯一的端点是 worker-2 上的 Pod `shop`。

    预测第一个数据包及其回包在六个位置上的地址、地址在哪里改写，以及每个节点的 conntrack 表会记录什么。“离开 worker-1”和“到达 worker-1”指的都是该节点的 `eth0`。

    要验证预测，可以**从 Pod 中**发出请求，在“网络”视图中（在页面的 ⋯ 菜单中显示集群工具）单步查看，再读一读两个节点的表：

    [[1]]

    不要直接在节点上执行 `curl`，那是另一个连接，源地址是节点的地址。
there-and-back/steps.hops/client-out:
  source: 2abo6s
  linted: zldgqc
  text: '`worker-1` 上的 Pod `client` 访问 Service 10.96.0.50，它唯一的端点是 `worker-2` 上的 Pod `shop`。跟着第一个数据包走一遍。'
there-and-back/steps.hops/node-out:
  source: 35ryz9
  linted: fq1in1
  text: 数据包穿过 `worker-1`，从节点的 `eth0` 发出。
there-and-back/steps.hops/shop-in:
  source: z9v0o8
  linted: fm1cx8
  text: '`worker-2` 收到数据包，把它交给 `shop`。'
there-and-back/steps.hops/shop-out:
  source: d1d9jb
  linted: ddgt25
  text: 现在 `shop` 发出应答。
there-and-back/steps.hops/node-in:
  source: 3h2ozm
  linted: 7apaq6
  text: 应答到达 `worker-1` 的 `eth0`，节点还没有处理它。
there-and-back/steps.hops/client-in:
  source: srg85m
  linted: u3ocze
  text: 最后，`worker-1` 把应答交给 `client`。
there-and-back/steps.changes/there:
  source: 5ru3mh
  linted: zrzoym
  text: 回到第一个数据包，它正从 `client` 出发穿过 `worker-1`。
there-and-back/steps.changes/back:
  source: zmvsy6
  linted: tozp78
  text: 再看应答穿过同一个节点的时候。
there-and-back/steps.known/worker-1:
  source: ojcczt
  linted: evbeff
  text: 这条连接经过了两个节点。先看 `client` 所在的 `worker-1`。
there-and-back/steps.known/worker-2:
  source: j2h590
  linted: tefhu7
  text: 再看 `shop` 所在的 `worker-2`。
there-and-back/predictions.hops.ask:
  source: uq4zfq
  linted: b9w5p1
  text: 数据包的地址是什么？
there-and-back/predictions.hops.options.client-out:
  source: 6c7oup
  linted: 2dp66l
  text: 1. 离开 client
there-and-back/predictions.hops.options.node-out:
  source: rhodup
  linted: 8ut2z8
  text: 2. 离开 worker-1
there-and-back/predictions.hops.options.shop-in:
  source: boy944
  linted: uf9n3g
  text: 3. 到达 shop
there-and-back/predictions.hops.options.shop-out:
  source: a0kpa4
  linted: woz55h
  text: 4. 回包离开 shop
there-and-back/predictions.hops.options.node-in:
  source: caxpw3
  linted: bds6t1
  text: 5. 回包到达 worker-1
there-and-back/predictions.hops.options.client-in:
  source: r02d1x
  linted: 3ieb95
  text: 6. 回包到达 client
there-and-back/predictions.hops.options.source:
  source: 9yv3r2
  linted: gzlbnj
  text: 源地址
there-and-back/predictions.hops.options.destination:
  source: b49nnz
  linted: 05us2p
  text: 目的地址
there-and-back/predictions.hops.options.client:
  source: 83spgc
  linted: uado74
  text: Pod client
there-and-back/predictions.hops.options.service:
  source: qsb5ol
  linted: ddqq5j
  text: Service
there-and-back/predictions.hops.options.shop:
  source: 697szs
  linted: 3m5sul
  text: Pod shop
there-and-back/predictions.changes.ask:
  source: wxnph6
  linted: 427w0i
  text: worker-1 在两个方向上各改写一个地址。改写发生在哪个钩子？新地址由什么决定？
there-and-back/predictions.changes.options.there:
  source: omj96p
  linted: nwj7zi
  text: 请求
there-and-back/predictions.changes.options.back:
  source: qapck5
  linted: 330tvk
  text: 回包
there-and-back/predictions.changes.options.hook:
  source: x47nz9
  linted: z879ju
  text: 钩子
there-and-back/predictions.changes.options.why:
  source: z84hba
  linted: qk4y4r
  text: 依据
there-and-back/predictions.changes.options.rule:
  source: kz4my7
  linted: 433nf8
  text: iptables 规则
there-and-back/predictions.changes.options.connection:
  source: fl05tp
  linted: dtj95m
  text: conntrack 表项
there-and-back/predictions.known.ask:
  source: 6u2y6l
  linted: qsodxx
  text: 除了客户端的地址，这个节点的 conntrack 表项中还有哪些地址？
there-and-back/predictions.known.options.sees:
  source: e974n0
  linted: y9rydu
  text: 地址
there-and-back/predictions.known.options.both:
  source: t2c3zl
  linted: zjte0g
  text: Service 的和 Pod shop 的
there-and-back/predictions.known.options.pod:
  source: 2r1iqz
  linted: kgbwkt
  text: 只有 Pod shop 的
there-and-back/predictions.known.options.nothing:
  source: pjqgcf
  linted: p68oes
  text: 零条
there-and-back/checks.there.title:
  source: 24xrzf
  linted: f0dgvq
  text: 请求中的地址
there-and-back/checks.there.proves:
  source: 2ej7ig
  linted: cnnogh
  text: 客户端所在节点把 ClusterIP 换成 Pod 的地址，源地址保持不变。
there-and-back/checks.back.title:
  source: m5ibpu
  linted: ukaad5
  text: 回包中的地址
there-and-back/checks.back.proves:
  source: 686djr
  linted: gr2w6t
  text: 还是这个节点把地址还原为 ClusterIP，所以在客户端看来，回包正是来自它访问的地址。
there-and-back/checks.changes.title:
  source: hky37u
  linted: sho0hn
  text: 地址改写的位置
there-and-back/checks.changes.proves:
  source: 4v1vx2
  linted: 4hiwnp
  text: 第一个数据包在路由之前由规则转换，其余的都交给 conntrack。
there-and-back/checks.known.title:
  source: 37x6y5
  linted: od3v97
  text: 各节点的 conntrack 表项
there-and-back/checks.known.proves:
  source: g19wsb
  linted: 5tocnk
  text: 只有客户端所在节点能看到 ClusterIP，另一个节点看到的是两个 Pod 之间的连接。
there-and-back/messages.there.expected:
  source: bgtkz0
  linted: dp2g0p
  text: '{total} 项全部答对'
there-and-back/messages.there.observed:
  source: 7k70bl
  linted: xza9q5
  text: 答对 {right} 项；“{row}”的“{column}”你选的是：{answered}
there-and-back/messages.there.next:
  source: mwtai9
  linted: ls5wnp
  text: 请求中只有一个地址会变。是哪个节点改的？数据包经过那个节点了吗？
there-and-back/messages.there/client-chooses.expected:
  source: bgtkz0
  linted: dp2g0p
  text: '{total} 项全部答对'
there-and-back/messages.there/client-chooses.observed:
  source: 7k70bl
  linted: xza9q5
  text: 答对 {right} 项；“{row}”的“{column}”你选的是：{answered}
there-and-back/messages.there/client-chooses.next:
  source: jdkq14
  linted: kyqc46
  text: 客户端不知道后端 Pod 的地址，只会把数据包发往给定的地址 10.96.0.50。
there-and-back/messages.there/late.expected:
  source: bgtkz0
  linted: dp2g0p
  text: '{total} 项全部答对'
there-and-back/messages.there/late.observed:
  source: 7k70bl
  linted: xza9q5
  text: 答对 {right} 项；“{row}”的“{column}”你选的是：{answered}
there-and-back/messages.there/late.next:
  source: 12ofp2
  linted: 4qd44o
  text: ClusterIP 不属于任何主机，数据包没法路由过去。worker-1 会先做 DNAT，再选择路由。
there-and-back/messages.there/as-node.expected:
  source: bgtkz0
  linted: dp2g0p
  text: '{total} 项全部答对'
there-and-back/messages.there/as-node.observed:
  source: 7k70bl
  linted: xza9q5
  text: 答对 {right} 项；“{row}”的“{column}”你选的是：{answered}
there-and-back/messages.there/as-node.next:
  source: aejxov
  linted: p4f2jg
  text: 这个连接是 Pod 发起的，所以源地址不会转换。只有在节点上执行 `curl`，才会看到节点的地址。
there-and-back/messages.back.expected:
  source: bgtkz0
  linted: dp2g0p
  text: '{total} 项全部答对'
there-and-back/messages.back.observed:
  source: 7k70bl
  linted: xza9q5
  text: 答对 {right} 项；“{row}”的“{column}”你选的是：{answered}
there-and-back/messages.back.next:
  source: gegya6
  linted: fbu85k
  text: shop 按收到的数据包的源地址回包。想一想，哪个节点有办法还原出 ClusterIP。
there-and-back/messages.back/stranger.expected:
  source: bgtkz0
  linted: dp2g0p
  text: '{total} 项全部答对'
there-and-back/messages.back/stranger.observed:
  source: 7k70bl
  linted: xza9q5
  text: 答对 {right} 项；“{row}”的“{column}”你选的是：{answered}
there-and-back/messages.back/stranger.next:
  source: m6luvr
  linted: l75702
  text: 客户端只接受来自它所访问地址的回包。如果回包来自 shop 的地址，客户端会用 RST 拒绝。
there-and-back/messages.back/pod-pretends.expected:
  source: bgtkz0
  linted: dp2g0p
  text: '{total} 项全部答对'
there-and-back/messages.back/pod-pretends.observed:
  source: 7k70bl
  linted: xza9q5
  text: 答对 {right} 项；“{row}”的“{column}”你选的是：{answered}
there-and-back/messages.back/pod-pretends.next:
  source: z11awl
  linted: 5n6h5u
  text: shop 收到的是发给自己地址的数据包，并不知道 Service 的存在，所以会用自己的地址回包。
there-and-back/messages.back/through-service.expected:
  source: bgtkz0
  linted: dp2g0p
  text: '{total} 项全部答对'
there-and-back/messages.back/through-service.observed:
  source: 7k70bl
  linted: xza9q5
  text: 答对 {right} 项；“{row}”的“{column}”你选的是：{answered}
there-and-back/messages.back/through-service.next:
  source: 32vnzo
  linted: i013nt
  text: Service 不是中转数据包的主机。回包的目的地址从一开始就是客户端。
there-and-back/messages.changes.expected:
  source: bgtkz0
  linted: dp2g0p
  text: '{total} 项全部答对'
there-and-back/messages.changes.observed:
  source: 7k70bl
  linted: xza9q5
  text: 答对 {right} 项；“{row}”的“{column}”你选的是：{answered}
there-and-back/messages.changes.next:
  source: agnny6
  linted: cdegb2
  text: 目的地址在路由之前改写，源地址在路由之后改写。先确定每个方向上变的是哪个地址。
there-and-back/messages.changes/after-routing.expected:
  source: bgtkz0
  linted: dp2g0p
  text: '{total} 项全部答对'
there-and-back/messages.changes/after-routing.observed:
  source: 7k70bl
  linted: xza9q5
  text: 答对 {right} 项；“{row}”的“{column}”你选的是：{answered}
there-and-back/messages.changes/after-routing.next:
  source: g3fbs0
  linted: t2ln4k
  text: 选哪条路由取决于目的地址，所以 DNAT 必须发生在路由选择之前。
there-and-back/messages.changes/second-rule.expected:
  source: bgtkz0
  linted: dp2g0p
  text: '{total} 项全部答对'
there-and-back/messages.changes/second-rule.observed:
  source: 7k70bl
  linted: xza9q5
  text: 答对 {right} 项；“{row}”的“{column}”你选的是：{answered}
there-and-back/messages.changes/second-rule.next:
  source: iwpfqb
  linted: zpv17a
  text: '`ssh worker-1 iptables -t nat -S` 的输出中没有针对回包的规则。看看 `conntrack -L` 中表项的后半部分。'
there-and-back/messages.known.expected:
  source: bgtkz0
  linted: dp2g0p
  text: '{total} 项全部答对'
there-and-back/messages.known.observed:
  source: 7k70bl
  linted: xza9q5
  text: 答对 {right} 项；“{row}”的“{column}”你选的是：{answered}
there-and-back/messages.known.next:
  source: 4xzk3j
  linted: c8uea3
  text: 节点会记录它见到的地址。数据包进出这个节点时，分别带着哪些地址？
there-and-back/messages.known/everywhere.expected:
  source: bgtkz0
  linted: dp2g0p
  text: '{total} 项全部答对'
there-and-back/messages.known/everywhere.observed:
  source: 7k70bl
  linted: xza9q5
  text: 答对 {right} 项；“{row}”的“{column}”你选的是：{answered}
there-and-back/messages.known/everywhere.next:
  source: 9hyxd1
  linted: 9l34d5
  text: 数据包离开 worker-1 之前，目的地址就已经改写了，所以 worker-2 看不到 ClusterIP。
there-and-back/hints.0:
  source: kdab49
  linted: rla9q8
  text: 只有客户端所在节点会改写地址。
there-and-back/hints.1:
  source: rgvmvs
  linted: uw6hft
  text: 它改写的是请求的目的地址和回包的源地址。
there-and-back/hints.2:
  source: 6tlm2i
  linted: ddmtll
  text: 请求在位置 1 是从 client 到 Service，之后是从 client 到 shop。回包是从 shop 到 client，到了位置 6 则变成从 Service 到 client。
three-faults/task:
  source: 6x17ys
  linted: 8dt49d
  text: |-
    # 诊断三种 conntrack 故障

    三个节点上各运行着一个客户端，分别是 `client-1` 到 `client-3`，Service 10.96.0.50 会把它们的连接转给同一节点上的 Pod。所有 Pod 都正常，可是自从节点经过一番“调优”，每个客户端的访问都会超时。

    三个节点的故障各不相同。**逐一找出原因并排除**，让节点上的任何 Pod 都能连续建立至少 100 个连接。

    先发起一次访问，再检查该客户端所在的节点：

    [[1]]
three-faults/predictions.causes.ask:
  source: 24nzgw
  linted: geiznh
  text: 各节点上的客户端为什么会超时？
three-faults/predictions.causes.options.cause:
  source: zp7s45
  linted: r4togo
  text: 原因
three-faults/predictions.causes.options.full:
  source: cets1i
  linted: 2l5alc
  text: conntrack 表满了
three-faults/predictions.causes.options.stranger:
  source: 3hav74
  linted: a4t30b
  text: 回包的源地址不对
three-faults/predictions.causes.options.untracked:
  source: usvq6u
  linted: e6gtjq
  text: 数据包未被跟踪，也未做转换
three-faults/predictions.causes.options.no-endpoint:
  source: xnz1ip
  linted: u908zy
  text: 没有就绪的 Pod
three-faults/checks.causes.title:
  source: 16lxbq
  linted: 2s72rp
  text: 各节点的故障原因
three-faults/checks.causes.proves:
  source: eyvga3
  linted: 1i3alu
  text: 不同的故障都表现为超时，查看 conntrack 表就能区分。
three-faults/checks.worker-1.title:
  source: 1n35pi
  linted: u4xkas
  text: 从 worker-1 发起的连接能成功
three-faults/checks.worker-1.proves:
  source: 7iiuyc
  linted: kgcs3l
  text: 每个连接都要占用一个 conntrack 表项，关闭后还会再占用两分钟。
three-faults/checks.worker-2.title:
  source: je0eeg
  linted: fyh1ln
  text: 从 worker-2 发起的连接能成功
three-faults/checks.worker-2.proves:
  source: niaphb
  linted: c0iuks
  text: 即使两个 Pod 接在同一个网桥上，回包也必须经过 netfilter。
three-faults/checks.worker-3.title:
  source: nu6ndq
  linted: dyh9q3
  text: 从 worker-3 发起的连接能成功
three-faults/checks.worker-3.proves:
  source: h61yjs
  linted: h6invp
  text: NAT 只对受跟踪的数据包生效。
three-faults/messages.workaround.expected:
  source: 7r9b8v
  linted: txxgbc
  text: 故障原因已排除，节点上的所有 Pod 都不再受影响
three-faults/messages.workaround.next:
  source: 7j0ht4
  linted: 613oce
  text: 客户端能连上了，但故障还在。与其他节点对比一下 sysctl 参数和 raw 表。
three-faults/messages.causes.expected:
  source: rjfljl
  linted: 2vebwv
  text: “{row}”一项为：{expected}
three-faults/messages.causes.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
three-faults/messages.causes.next:
  source: vv9t1m
  linted: 5mh497
  text: 从这个节点上的客户端访问 Service，再在节点上执行 `conntrack -L`。看看表项是不存在还是处于 UNREPLIED 状态，以及表是否已满。
three-faults/messages.causes/no-endpoint.expected:
  source: rjfljl
  linted: 2vebwv
  text: “{row}”一项为：{expected}
three-faults/messages.causes/no-endpoint.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
three-faults/messages.causes/no-endpoint.next:
  source: pwz1ip
  linted: 8cy8x6
  text: Service 没有就绪的 Pod 时，连接会立刻被拒绝，而不是超时。从 `kubectl get pods` 可以看到，这些 Pod 都已就绪。
three-faults/messages.worker-1.expected:
  source: mqpmrq
  linted: vzrw4h
  text: 7 个连接都收到响应
three-faults/messages.worker-1.observed:
  source: gnfn5q
  linted: iwrj5q
  text: 7 个连接中有 {lost} 个没有收到响应
three-faults/messages.worker-1.next:
  source: si9234
  linted: rbpstv
  text: 从 `client-1` 发起一次调用，再在 worker-1 上执行任务中的命令。这个连接被跟踪了吗？与另一个节点对比。
three-faults/messages.worker-1/again.expected:
  source: mqpmrq
  linted: vzrw4h
  text: 7 个连接都收到响应
three-faults/messages.worker-1/again.observed:
  source: gnfn5q
  linted: iwrj5q
  text: 7 个连接中有 {lost} 个没有收到响应
three-faults/messages.worker-1/again.next:
  source: rmchb5
  linted: ou2gog
  text: 连接关闭后，表项还要保留两分钟，所以表又满了。与其他节点对比一下 nf_conntrack_max。
three-faults/messages.worker-2.expected:
  source: mqpmrq
  linted: vzrw4h
  text: 7 个连接都收到响应
three-faults/messages.worker-2.observed:
  source: gnfn5q
  linted: iwrj5q
  text: 7 个连接中有 {lost} 个没有收到响应
three-faults/messages.worker-2.next:
  source: itzl77
  linted: 1436yk
  text: 从 `client-2` 发起一次调用，再在 worker-2 上执行任务中的命令。conntrack 两个方向都看到了吗？与另一个节点对比。
three-faults/messages.worker-3.expected:
  source: mqpmrq
  linted: vzrw4h
  text: 7 个连接都收到响应
three-faults/messages.worker-3.observed:
  source: gnfn5q
  linted: iwrj5q
  text: 7 个连接中有 {lost} 个没有收到响应
three-faults/messages.worker-3.next:
  source: 0rp5dj
  linted: t96nar
  text: 从 `client-3` 发起一次调用，再在 worker-3 上执行任务中的命令。这个连接被跟踪了吗？与另一个节点对比。
three-faults/phrases.notrack:
  source: f4q4wu
  linted: 5keqy7
  text: raw 表中有一条 NOTRACK 规则
three-faults/phrases.unreachable:
  source: 8iisar
  linted: b1hpgg
  text: '{flow}到不了 shop'
three-faults/hints.0:
  source: g5wgjz
  linted: xjrh8z
  text: 访问一次之后可以看到：worker-1 的表满了，worker-2 的表项是 UNREPLIED，worker-3 则没有表项。
three-faults/hints.1:
  source: t1vh60
  linted: k910uq
  text: 用 `sysctl -w` 修改两个参数，再用 `iptables -t raw -D` 从 raw 表中删除一条规则。
three-faults/hints.2:
  source: d4zu9q
  linted: vxohdx
  text: 在 worker-1 上执行 `sysctl -w net.netfilter.nf_conntrack_max=262144`，在 worker-2 上执行 `sysctl -w net.bridge.bridge-nf-call-iptables=1`，在 worker-3 上执行 `iptables -t raw -F`。
three-faults/simplified.0:
  source: 5h8k6j
  linted: ggxr4v
  text: 故障节点的表只能容纳 5 个表项，真实节点的上限通常是 131072 或更高。
which-backend/task:
  source: z2yhep
  linted: 215yha
  text: |-
    # 哪些客户端会用到新 Pod？

    Service `shop` 有三个 Pod。假设有三个客户端在持续发送请求：

    - 第一个每次请求都新建连接。
    - 第二个一直复用同一个连接（长连接）。
    - 第三个也每次新建连接，但它访问时 Service 设置了 `sessionAffinity: ClientIP`。

    现在**又有两个 Pod** 就绪了，就像执行了 `kubectl apply -f more.yaml` 那样。预测每个客户端的请求中，有百分之多少会落到这两个新 Pod 上，以及怎样才能分散第二个客户端的负载。本实验不需要做任何修改。
which-backend/predictions.share.ask:
  source: a7mgv5
  linted: zri33m
  text: 此后的请求中，两个新 Pod 合计能收到百分之多少？
which-backend/predictions.share.options.fresh:
  source: 1o7zh6
  linted: t6o0ng
  text: 每次请求新建连接
which-backend/predictions.share.options.kept:
  source: ctnuup
  linted: 7wqoh0
  text: 复用同一个连接
which-backend/predictions.share.options.loyal:
  source: upbqnp
  linted: 4e2wce
  text: 新建连接，且设置了 ClientIP
which-backend/predictions.share.options.percent:
  source: rdrqyp
  linted: gn5zu6
  text: 百分比
which-backend/predictions.cure.ask:
  source: 1iyhe9
  linted: yjksas
  text: 哪些操作能分散第二个客户端的负载？
which-backend/predictions.cure.options.proxy:
  source: znwq97
  linted: d70ijr
  text: 重启 kube-proxy
which-backend/predictions.cure.options.forget:
  source: 6nl3cu
  linted: 20h7sv
  text: 重启两个新 Pod
which-backend/predictions.cure.options.reconnect:
  source: 5380l2
  linted: 7nb4rt
  text: 让客户端重新连接
which-backend/predictions.cure.options.helps:
  source: 7a3thh
  linted: 7b00bl
  text: 有效
which-backend/checks.fresh.title:
  source: 6nhrfk
  linted: qvlfas
  text: 新建连接的客户端
which-backend/checks.fresh.proves:
  source: gn7i90
  linted: 2nramq
  text: 除非启用了会话亲和性，否则每个新连接都会从所有就绪的 Pod 中选择。
which-backend/checks.kept.title:
  source: s10eg2
  linted: e9k23t
  text: 复用连接的客户端
which-backend/checks.kept.proves:
  source: pg49of
  linted: su2e70
  text: Pod 只在建立连接时选择一次。
which-backend/checks.cure.title:
  source: tc4wyf
  linted: dgeasp
  text: 分散负载
which-backend/checks.cure.proves:
  source: 18a1bz
  linted: opd209
  text: 只有新连接才会经过规则，所以长连接需要定期重建。
which-backend/messages.fresh.expected:
  source: rjfljl
  linted: 2vebwv
  text: “{row}”一项为：{expected}
which-backend/messages.fresh.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
which-backend/messages.fresh.next:
  source: z9ad34
  linted: kjxbll
  text: 除非节点记住了该客户端对应的 Pod，否则新连接落到五个 Pod 上的概率相同。
which-backend/messages.kept.expected:
  source: rjfljl
  linted: 2vebwv
  text: “{row}”一项为：{expected}
which-backend/messages.kept.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
which-backend/messages.kept.next:
  source: hkptjv
  linted: 1he96r
  text: 想一想，这个连接的 Pod 是什么时候选定的，当时有哪些 Pod。
which-backend/messages.kept/per-request.expected:
  source: rjfljl
  linted: 2vebwv
  text: “{row}”一项为：{expected}
which-backend/messages.kept/per-request.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
which-backend/messages.kept/per-request.next:
  source: k0xow7
  linted: t7a7q7
  text: 规则只对连接的第一个数据包起作用，之后的请求都按同一个 conntrack 表项转发。
which-backend/messages.fresh/remembered.expected:
  source: rjfljl
  linted: 2vebwv
  text: “{row}”一项为：{expected}
which-backend/messages.fresh/remembered.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
which-backend/messages.fresh/remembered.next:
  source: 2bhdv1
  linted: ciknnr
  text: 没有会话亲和性时，内核记住的是连接，而不是客户端。每个新连接都会从全部五个 Pod 中选择。
which-backend/messages.fresh/not-loyal.expected:
  source: rjfljl
  linted: 2vebwv
  text: “{row}”一项为：{expected}
which-backend/messages.fresh/not-loyal.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
which-backend/messages.fresh/not-loyal.next:
  source: 3e12xi
  linted: obtxd2
  text: 设置了 ClientIP 后，只要原先的 Pod 仍然就绪，节点就一直把该客户端的连接转给它，新增 Pod 也不会改变这一点。
which-backend/messages.cure.expected:
  source: rjfljl
  linted: 2vebwv
  text: “{row}”一项为：{expected}
which-backend/messages.cure.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
which-backend/messages.cure.next:
  source: rgncgh
  linted: roojyf
  text: 内核只为新连接选择 Pod。看看这个操作会不会产生新连接。
which-backend/messages.cure/proxy.expected:
  source: rjfljl
  linted: 2vebwv
  text: “{row}”一项为：{expected}
which-backend/messages.cure/proxy.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
which-backend/messages.cure/proxy.next:
  source: genccb
  linted: 7ibfc8
  text: kube-proxy 重启后写入的还是同样的规则，而已建立的连接并不使用这些规则。
which-backend/hints.0:
  source: h5qyfy
  linted: f4894v
  text: Pod 在处理连接的第一个数据包时选定，之后 conntrack 会沿用这个结果。
which-backend/hints.1:
  source: knjhdz
  linted: p1zz11
  text: 五个 Pod 中有两个是新的。在它们出现之前，第二个和第三个客户端就已经分到了 Pod。
which-backend/hints.2:
  source: tjb2lz
  linted: e0b9s7
  text: 比例分别是 40%、0% 和 0%。只有重新连接才有效。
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
  source: 85frqi
  linted: ilpi43
  text: 只有清理失败时才会这样。正常工作的 kube-proxy 会删除过时的 UDP 表项。
quiz.old-udp.explanations.removed:
  source: w8x9jy
  linted: uwy4s9
  text: 端点变化时，如果 UDP 表项指向的端点已不存在，kube-proxy 就会删除这些表项。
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
misconceptions.affinity-ends-with-scaling.belief:
  source: 19kgsn
  linted: zkkor4
  text: 增加 Pod 会重置会话亲和性。
misconceptions.affinity-ends-with-scaling.truth:
  source: dyhxua
  linted: r9pxkl
  text: 只要原来的 Pod 仍然就绪，客户端就一直连到它，默认持续到最后一次新建连接的三小时之后。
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
