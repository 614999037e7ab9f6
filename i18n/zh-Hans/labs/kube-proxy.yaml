node-local/task:
  source: sd107a
  linted: 73r7x2
  text: |-
    # 让 Service 的流量留在各自的节点

    应用把日志发给 Service `log-agent`，这个 Service 选择的是某个 DaemonSet 的 Pod。Agent 会给收到的日志标上自己所在节点的名称，所以日志一旦发到别的节点，就会归错类。

    编辑 `agent.yaml` 并点击“**提交配置**”，让三个节点上的 Pod 都**只访问本节点的 Agent，绝不访问其他节点的**，即使本节点的 Agent 出了故障也是如此。

    Agent 会返回自己的 Pod 名称。对比 `kubectl exec client-3 -- curl -s -m 2 log-agent` 和 `kubectl get pods -o wide` 的输出，再用 `client-1` 和 `client-2` 也试一试。
node-local/steps.never-leaves:
  source: n31bgg
  linted: o55v6k
  text: 发给 Service `log-agent` 的日志一旦跨节点，就会归错档。修改 `agent.yaml` 并点击“**提交配置**”：即使本节点的 agent 停了，日志也不能跨节点。
node-local/steps.own-agent:
  source: 1h7l5a
  linted: 6eqzbt
  text: |-
    日志不再跨节点了，但有些根本没送到。确保 `client-1`、`client-2` 和 `client-3` 在各自节点上都有 agent 可用。

    `kubectl exec client-3 -- curl -sS -m 2 log-agent`
node-local/checks.own-agent.title:
  source: egej8v
  linted: qvpa6h
  text: 每个客户端都访问到本节点的 Agent
node-local/checks.own-agent.proves:
  source: fmr0p9
  linted: 957j57
  text: 各节点的 kube-proxy 各写各的规则，所以同一个 ClusterIP 在不同节点上可以指向不同的 Pod。
node-local/checks.never-leaves.title:
  source: lio7u2
  linted: b6eeny
  text: 即使本节点没有 Agent，日志也不会离开本节点
node-local/checks.never-leaves.proves:
  source: 4sd2ae
  linted: l314lr
  text: 流量策略是硬性保证，流量分布则只是偏好。
node-local/messages.own-agent.expected:
  source: fqgkpw
  linted: omn8jf
  text: 每个客户端都收到本节点 Agent 的响应
node-local/messages.own-agent.observed:
  source: 9d3zoe
  linted: u89er8
  text: '{found} 没有收到响应'
node-local/messages.own-agent.happened:
  source: q9a1q4
  linted: 45fcp4
  text: '{found} 没有收到 `log-agent` 的响应。'
node-local/messages.own-agent.next:
  source: 3cln8i
  linted: jco6v6
  text: 在 `kubectl get pods -o wide` 中找到该客户端的节点。那里有 Agent 吗？Service 指向的是 Agent 的端口吗？
node-local/messages.never-leaves.expected:
  source: i38232
  linted: jrqmrl
  text: 只有所在节点有 Agent 的客户端才能连上
node-local/messages.never-leaves.happened:
  source: nigalx
  linted: ee7psn
  text: 测试移除 `worker-2` 上的 Agent 之后，`client-2` 的日志发到了别的节点，在那里会归错档。
node-local/messages.never-leaves.next:
  source: 7i5sxl
  linted: 07kvx2
  text: 文件末尾的 Service 是保证使用本节点的端点，还是只是优先使用？
node-local/messages.never-leaves/local.expected:
  source: goskcd
  linted: l9bifx
  text: 只要本节点有 Agent，客户端就能连接
node-local/messages.never-leaves/local.happened:
  source: byo2ht
  linted: k1frc0
  text: 测试移除 `worker-2` 上的 Agent 之后，`client-1` 也连不上了，而 `worker-1` 上明明还有 Agent。
node-local/messages.never-leaves/local.next:
  source: 9s84w1
  linted: qzx0vs
  text: Service 是否仍然选中这些 Agent，端口对吗？
node-local/messages.own-agent/remote.expected:
  source: fqgkpw
  linted: omn8jf
  text: 每个客户端都收到本节点 Agent 的响应
node-local/messages.own-agent/remote.observed:
  source: t1mvt1
  linted: n4pi6y
  text: '{found} 收到的响应来自其他节点'
node-local/messages.own-agent/remote.happened:
  source: g5g8gm
  linted: 3zht0o
  text: '{found} 收到了其他节点上 agent 的响应。'
node-local/messages.own-agent/remote.next:
  source: vcfe6s
  linted: 914yt8
  text: 用 `kubectl describe service log-agent` 查看流量策略，再用 `kubectl get pods -o wide` 确认每个节点上都有 Agent。
node-local/facts.taint:
  source: 955mse
  linted: pjlu57
  text: '`worker-3` 带有污点 `dedicated=batch:NoSchedule`。'
node-local/hints.0:
  source: lj8jna
  linted: 4u5p5l
  text: Service 有一个字段，可以限制各节点只使用本节点的端点。设置之后，三个客户端都要测试。
node-local/hints.1:
  source: 4vcba4
  linted: q5k0ov
  text: '`worker-3` 有污点，所以 DaemonSet 没有在上面运行 Pod。'
node-local/hints.2:
  source: qdhilk
  linted: uudn1h
  text: '在 Service 的 `spec` 中加上 `internalTrafficPolicy: Local`。再在 DaemonSet 的 Pod 模板中添加容忍度，键为 `dedicated`，值为 `batch`，效果为 `NoSchedule`。'
rule-that-lasts/task:
  source: 3tkrxx
  linted: dnc883
  text: |-
    # 写一条不会被 kube-proxy 清除的规则

    `worker-1` 上的 Pod `crawler` 快把 Service `search`（地址为 **10.96.0.81**）压垮了。NetworkPolicy 在这个集群中不生效，于是同事在 `KUBE-SERVICES` 中加了一条规则来拦截这个 Pod。可是半分钟后，规则就不见了。

    在 `worker-1` 上添加一条 iptables 规则，**禁止 `crawler` 访问 `search`**，而且在 kube-proxy 同步之后、Service 的 Pod 替换之后都依然有效。它还需要访问 Service `status`，而这个 Service 指向的是同一个 Pod 的同一个端口。

    用 `kubectl exec crawler -- curl -m 2 10.96.0.81` 测试，执行 `sleep 40` 之后再测一次。
rule-that-lasts/steps.blocked:
  source: e5kwnx
  linted: r2312u
  text: |-
    `crawler` 快把 Service `search`（10.96.0.81）压垮了，同事加在 `KUBE-SERVICES` 里的拦截规则却自己消失了。在 `worker-1` 上写一条不会丢的 iptables 规则；它仍要访问指向同一个 Pod 的 `status`（10.96.0.82）。

    `kubectl exec crawler -- curl -sS -m 2 10.96.0.81`
rule-that-lasts/checks.blocked.title:
  source: lo8v3m
  linted: 68jaky
  text: 即使经过同步，crawler 也连不上 search
rule-that-lasts/checks.blocked.proves:
  source: kvcqbg
  linted: 0tp674
  text: kube-proxy 只重写自己的链，不会动其他规则。
rule-that-lasts/checks.open.title:
  source: ic9lgg
  linted: npo4i0
  text: 其他 Pod 仍能访问 search，crawler 也仍能访问其他所有 Service
rule-that-lasts/checks.open.proves:
  source: bp3rk2
  linted: ly9e5r
  text: 经过 DNAT，就无法从目的地址看出数据包原本发往哪个 Service 了。
rule-that-lasts/messages.blocked.expected:
  source: omi9hd
  linted: l8f67n
  text: 经过同步、换了端点之后，`crawler` 仍被拦截
rule-that-lasts/messages.blocked.happened:
  source: x68xz1
  linted: 5v6qes
  text: 规则同步、端点更换之后，`crawler` 能访问 `search`。
rule-that-lasts/messages.blocked.next:
  source: gfe7xb
  linted: kg9ie0
  text: 执行 `sleep 40` 后，在 `ssh worker-1 iptables-save` 中查找你的规则。如果规则还在，数据包会经过它吗？经过时的地址是什么？
rule-that-lasts/messages.open/clients.expected:
  source: l30q3s
  linted: hdqzv0
  text: 其他 Pod 能访问 `search`
rule-that-lasts/messages.open/clients.happened:
  source: fn2zue
  linted: 2gadx2
  text: 其他 Pod 访问不了 `search` 了。
rule-that-lasts/messages.open/clients.next:
  source: xsi2t8
  linted: 9ecn0b
  text: 在 `ssh worker-1 iptables-save` 的输出中找到你的规则，检查它匹配哪些源地址。
rule-that-lasts/messages.open/services.expected:
  source: d4b3nv
  linted: wyyq0x
  text: '`crawler` 能访问其他 Service'
rule-that-lasts/messages.open/services.happened:
  source: ayvwc1
  linted: 89zhfs
  text: '`crawler` 访问不了其他 Service 了。'
rule-that-lasts/messages.open/services.next:
  source: a7ih7g
  linted: p1sy2z
  text: 你的规则匹配的是哪个目的地址？DNAT 之后，发往两个 Service 的数据包目的地址相同。
rule-that-lasts/phrases.reaches:
  source: isay3f
  linted: h5sjup
  text: '{flow}到达了端点 {address}'
rule-that-lasts/hints.0:
  source: uzzf0g
  linted: 93x714
  text: 可能出问题的地方有两个：规则可能被 kube-proxy 删掉；数据包到达规则时，目的地址也可能已经不是 ClusterIP。
rule-that-lasts/hints.1:
  source: ohds6y
  linted: p7qeo7
  text: '`raw` 表有一条 `PREROUTING` 链，它在 DNAT 之前执行，而且不归 kube-proxy 管。'
rule-that-lasts/hints.2:
  source: ovreii
  linted: z17kcc
  text: 执行 `ssh worker-1 iptables -t raw -A PREROUTING -s ADDRESS -d 10.96.0.81 -j DROP`，地址填 `crawler` 的。
rule-that-lasts/simplified.0:
  source: ffa8c4
  linted: ud47is
  text: 在这里，kube-proxy 会在 30 秒内恢复自己的链。在很少变动的真实集群中，这最长可能需要一小时。
stale-node/task:
  source: 6ybwz9
  linted: w4d7j5
  text: |-
    # 从一个节点访问 Service 会失败

    Service `shop`（10.96.0.80）有四个 Pod。一次清理之后，从 `worker-1` 发往它的部分连接会失败。

    **在终端中修复集群**，让两个节点发起的所有连接都能成功，即使以后 Pod 和 Service 再有变化也不例外。然后回答有关这个故障的问题。从这条命令入手：

    `kubectl get pods -n kube-system -o wide`
stale-node/steps.repaired, neighbour:
  source: kswaos
  linted: v78keo
  text: |-
    一次清理之后，从 `worker-1` 访问 Service `shop`（10.96.0.80）时有失败，从 `worker-2` 访问却一切正常。查出两个节点为什么不一致，从根上解决。

    `kubectl get pods -n kube-system -o wide`
stale-node/steps.fails:
  source: 7lsazf
  linted: rx15hn
  text: 修复之前，`worker-2` 上的 kube-proxy 在运行，`worker-1` 上的却停了。随后，`shop` 的四个 Pod 中有两个被替换了。
stale-node/steps.still:
  source: un4727
  linted: zafkrd
  text: 除了 kube-proxy，`worker-1` 上一切正常。
stale-node/predictions.fails.ask:
  source: u5oo77
  linted: dkmgux
  text: 发往这个 Service 的新连接，有百分之多少会失败？
stale-node/predictions.fails.options.share:
  source: two9u0
  linted: oqpeau
  text: 失败比例
stale-node/predictions.still.ask:
  source: xw6pbo
  linted: jw664z
  text: worker-1 上没有 kube-proxy 时，从它发起的哪些访问仍然正常？
stale-node/predictions.still.options.pod-address:
  source: 8fp8ki
  linted: o26lsb
  text: 直接连接运行中 Pod 的 IP 地址
stale-node/predictions.still.options.new-service:
  source: zu6lp5
  linted: jqnyle
  text: 连接新创建的 Service
stale-node/predictions.still.options.works:
  source: 350lb7
  linted: u0ed2y
  text: 正常
stale-node/checks.fails.title:
  source: nnnbt3
  linted: t8cmjw
  text: 连接失败的比例
stale-node/checks.fails.proves:
  source: tvm24r
  linted: rj396e
  text: 旧规则还留在内核中，其中一半指向已删除的 Pod。
stale-node/checks.still.title:
  source: 9og12r
  linted: gtryuf
  text: 没有 kube-proxy 时哪些访问正常
stale-node/checks.still.proves:
  source: 6slh13
  linted: 03xdhj
  text: Service 有变化时才需要 kube-proxy，Pod 之间的路由用不到它。
stale-node/checks.repaired.title:
  source: 1n35pi
  linted: u4xkas
  text: 从 worker-1 发起的连接能成功
stale-node/checks.repaired.proves:
  source: mzbuo2
  linted: gcot2i
  text: kube-proxy 启动时，会根据当前的 Service 重建规则。
stale-node/checks.neighbour.title:
  source: yh0xp6
  linted: nj17sp
  text: 从 worker-2 发起的连接仍能成功，包括访问新建的 Service
stale-node/checks.neighbour.proves:
  source: wv8wmb
  linted: cuw1vo
  text: 每个节点都有自己的规则。
stale-node/messages.neighbour/stale.expected:
  source: dxc9yv
  linted: fdquaq
  text: worker-2 能访问新创建的 Service
stale-node/messages.neighbour/stale.happened:
  source: teu18h
  linted: 4nv7wr
  text: '`worker-2` 访问不了新建的 Service。'
stale-node/messages.neighbour/stale.next:
  source: matp4k
  linted: ghp7wc
  text: 改动之前是可以的。现在 `kubectl get pods -A -o wide` 显示该节点上有什么？
stale-node/messages.repaired/stale.expected:
  source: p3lzhy
  linted: dyhi7y
  text: worker-1 能访问新创建的 Service
stale-node/messages.repaired/stale.happened:
  source: uvimtn
  linted: 3nw63z
  text: '`worker-1` 能访问 `shop`，却访问不了新建的 Service。'
stale-node/messages.repaired/stale.next:
  source: sqsw0g
  linted: q7aw8h
  text: 这个节点如何得知有新的 Service？与另一个节点对比一下。
stale-node/messages.fails.expected:
  source: rjfljl
  linted: 2vebwv
  text: “{row}”一项为：{expected}
stale-node/messages.fails.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
stale-node/messages.fails.next:
  source: k8rjru
  linted: 730dzw
  text: 这个节点的规则里有四个地址，其中哪些当时仍属于某个 Pod？
stale-node/messages.fails/all.expected:
  source: rjfljl
  linted: 2vebwv
  text: “{row}”一项为：{expected}
stale-node/messages.fails/all.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
stale-node/messages.fails/all.next:
  source: hbdw75
  linted: jxtcfc
  text: kube-proxy 停止后，内核仍会保留规则。其中有几个目标当时还存在？
stale-node/messages.fails/none.expected:
  source: rjfljl
  linted: 2vebwv
  text: “{row}”一项为：{expected}
stale-node/messages.fails/none.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
stale-node/messages.fails/none.next:
  source: 2h441i
  linted: 5jz6hl
  text: 规则还在，但 Pod 替换时并没有随之更新。看看它们指向哪些地址。
stale-node/messages.still.expected:
  source: rjfljl
  linted: 2vebwv
  text: “{row}”一项为：{expected}
stale-node/messages.still.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
stale-node/messages.still.next:
  source: dkmo4m
  linted: 1pbgo8
  text: 想一想，这个连接是否需要 kube-proxy 还没写入的规则。
stale-node/messages.still/carried.expected:
  source: rjfljl
  linted: 2vebwv
  text: “{row}”一项为：{expected}
stale-node/messages.still/carried.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
stale-node/messages.still/carried.next:
  source: b1ukqk
  linted: gxn1pr
  text: Pod 之间的路由由网络插件提供，kube-proxy 只处理 Service 的地址。
stale-node/messages.still/known.expected:
  source: rjfljl
  linted: 2vebwv
  text: “{row}”一项为：{expected}
stale-node/messages.still/known.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
stale-node/messages.still/known.next:
  source: giv7mu
  linted: bz1mal
  text: 新的 Service 需要新的规则，而这个节点上没有组件来写入。
stale-node/messages.repaired.expected:
  source: 5zp2q7
  linted: 2utmw0
  text: 从 worker-1 发起的连接全部成功
stale-node/messages.repaired.observed:
  source: 2otzxp
  linted: 7ljhd1
  text: 12 个连接中有 {found} 个失败
stale-node/messages.repaired.happened:
  source: d0vcnq
  linted: t1of4a
  text: '`worker-1` 发起的 12 条连接中有 {found} 条失败。'
stale-node/messages.repaired.next:
  source: rtb7mj
  linted: 9aeghg
  text: 在每个节点上，是什么把 Service 的地址转换成 Pod 的地址？对比两个节点。
stale-node/messages.repaired/all.expected:
  source: 5zp2q7
  linted: 2utmw0
  text: 从 worker-1 发起的连接全部成功
stale-node/messages.repaired/all.observed:
  source: u6lguj
  linted: nb1357
  text: 12 个连接全部失败
stale-node/messages.repaired/all.happened:
  source: fibr8g
  linted: wc7tci
  text: '`worker-1` 发起的 12 条连接全部失败。'
stale-node/messages.repaired/all.next:
  source: v3l8ds
  linted: gsmsmx
  text: 对比两个节点如何处理 Service 的地址。
stale-node/messages.neighbour.expected:
  source: 9xaio8
  linted: 1p9aqx
  text: worker-2 照常工作
stale-node/messages.neighbour.observed:
  source: bjorpr
  linted: rh5vcy
  text: 从 worker-2 发起的连接失败
stale-node/messages.neighbour.happened:
  source: jg0fpx
  linted: 5w9x4q
  text: 从 `worker-2` 到 `shop` 的连接开始失败了。
stale-node/messages.neighbour.next:
  source: gfyl2j
  linted: lihbn4
  text: 改动之前连接是正常的。现在 `kubectl get pods -A -o wide` 显示该节点上有什么？
stale-node/facts.proxy:
  source: uauc5h
  linted: dna9kk
  text: kube-proxy 在 `worker-2` 上运行，却没有在 `worker-1` 上运行。
stale-node/facts.selector:
  source: y4mlfu
  linted: 6tfw3t
  text: kube-proxy 只在带有标签 `proxy=on` 的节点上运行。
stale-node/hints.0:
  source: w4oeoy
  linted: 0pthyk
  text: DaemonSet 只在与其节点选择器匹配的节点上创建 Pod。
stale-node/hints.1:
  source: g0lvmz
  linted: sv8e17
  text: 把 `kubectl get daemonset -n kube-system` 中的 NODE SELECTOR 与 `kubectl get nodes --show-labels` 的输出对比。
stale-node/hints.2:
  source: qlbtz2
  linted: q7d2cf
  text: 执行 `kubectl label node worker-1 proxy=on`。
stale-node/simplified.0:
  source: 031v81
  linted: fnb44l
  text: 在这里，连接无人使用的地址会立即失败。在真实网络中，可能要等上几秒。
quiz.default-mode.stem:
  source: r4qku8
  linted: giptc5
  text: 你用 kubeadm 1.36 创建了一个 Linux 集群，没有设置代理模式。kube-proxy 会使用哪种模式？
quiz.default-mode.options.ipvs:
  source: kiuugl
  linted: 2yec3a
  text: ipvs
quiz.default-mode.options.iptables:
  source: x2gs4y
  linted: ffsw6k
  text: iptables
quiz.default-mode.options.nftables:
  source: ex8312
  linted: mr1t9k
  text: nftables
quiz.default-mode.explanations.ipvs:
  source: wdt1a9
  linted: 5orb59
  text: IPVS 从未成为默认模式，而且从 1.35 起已弃用。
quiz.default-mode.explanations.iptables:
  source: bjuoj2
  linted: 8z6oky
  text: mode 字段为空，而在 Linux 上，空值就表示使用 iptables。
quiz.default-mode.explanations.nftables:
  source: o4ifxb
  linted: mibzvr
  text: 这种模式从 1.33 起已经稳定，但必须显式指定。
quiz.second-rule.stem:
  source: e7i3t9
  linted: sgvze6
  text: 在 iptables 模式下，某个 Service 有三个 Pod，第一条规则的概率是 0.333。第二条规则的概率是多少？
quiz.second-rule.explanations.half:
  source: q0xr70
  linted: 31t6oe
  text: 数据包到达第二条规则时还剩两个 Pod，所以它们应该各分一半。
quiz.second-rule.explanations.third:
  source: xbiq0w
  linted: 7di34h
  text: 剩余连接的三分之一只占全部连接的 2/9，这样留给最后一个 Pod 的就太多了。
quiz.second-rule.explanations.two-thirds:
  source: a7swqj
  linted: zccgr6
  text: 如果所有规则共用一个随机数，这样设是对的，但每条规则都各自取随机数。
quiz.own-address.stem:
  source: cwz3oo
  linted: keurl0
  text: 在使用 iptables 模式的节点上执行 `ip addr`，Service 的 ClusterIP 在哪里？
quiz.own-address.options.interface:
  source: n71l7p
  linted: 20b5lq
  text: 在 kube-ipvs0 上
quiz.own-address.options.eth-zero:
  source: kahrgb
  linted: 3rd44n
  text: 在 eth0 上，与节点地址并列
quiz.own-address.options.nowhere:
  source: xed0mn
  linted: acejbm
  text: 不在节点的任何接口上
quiz.own-address.explanations.interface:
  source: yazmb0
  linted: jfq9kf
  text: 只有 IPVS 模式才有这个接口，因为该模式要求节点持有这个地址。
quiz.own-address.explanations.eth-zero:
  source: hb1i9n
  linted: qh2d76
  text: 那样的话，同一个网络中的每个节点都声称拥有这个地址，就会发生冲突。
quiz.own-address.explanations.nowhere:
  source: q7hpal
  linted: wgveor
  text: 这个地址只出现在规则中，规则会把它换成 Pod 的地址。
quiz.turns.stem:
  source: jenpei
  linted: lpm0sq
  text: 在默认配置的 IPVS 模式下，某个 Service 有三个 Pod，没有其他流量。客户端向它连续建立六个连接，这些连接会如何分配？
quiz.turns.options.two-each:
  source: pv7oye
  linted: k9sg3l
  text: 轮流分配，每个 Pod 两个
quiz.turns.options.uneven:
  source: 5wp7bp
  linted: 1bx7zs
  text: 在各 Pod 之间随机分配
quiz.turns.options.all-one:
  source: 5452uh
  linted: 6u06qi
  text: 六个都分给同一个 Pod
quiz.turns.explanations.two-each:
  source: rodwg8
  linted: 8g6yhr
  text: 默认算法是轮询，会把连接依次分给各个 Pod。
quiz.turns.explanations.uneven:
  source: dqrlbg
  linted: maaynr
  text: iptables 和 nftables 模式是随机选择，而 IPVS 默认使用轮询。
quiz.turns.explanations.all-one:
  source: 07plgj
  linted: yz7062
  text: 这需要会话亲和性，而除非 Service 明确启用，它是关闭的。
quiz.localhost.stem:
  source: whb3qf
  linted: bvjhht
  text: 在 nftables 模式下，某个 Service 的节点端口是 30080。在节点上分别通过 `localhost` 和节点的主地址访问这个端口，哪个能通？
quiz.localhost.options.both:
  source: q7ien6
  linted: ib9txo
  text: 两个地址都能通
quiz.localhost.options.own-address:
  source: ybik47
  linted: 08uea6
  text: 只有节点的地址能通
quiz.localhost.options.neither:
  source: 9zmr9g
  linted: gfzccu
  text: 两个地址都不通
quiz.localhost.explanations.both:
  source: poiwdd
  linted: 943pp8
  text: 在 iptables 模式下两个都能通，但 nftables 模式默认不支持通过回环地址访问节点端口。
quiz.localhost.explanations.own-address:
  source: 230nz2
  linted: jigya6
  text: 在这种模式下，节点端口默认只在节点的主地址上生效。
quiz.localhost.explanations.neither:
  source: odzzyx
  linted: 0hwl36
  text: 只要连接的是主地址，节点就可以访问自己的节点端口。
quiz.dead-share.stem:
  source: jbxr6z
  linted: z0jyef
  text: 某个节点上的 kube-proxy 停止了，随后某个 Service 的四个 Pod 中有两个被替换。从该节点发起的新连接，有百分之多少会失败？
quiz.dead-share.explanations.right:
  source: soz8pn
  linted: qd22hf
  text: 过时的规则仍把连接平分给四个地址，而其中两个 Pod 已经不存在了。
quiz.dead-share.explanations.wrong:
  source: 85nbsa
  linted: 8xsu3t
  text: 旧规则中每个 Pod 的份额相同。数一数其中有几个已经不存在了。
quiz.dead-share.explanations.kube-proxy/dead-cuts-all:
  source: 1z5yu9
  linted: eyl5e5
  text: kube-proxy 停止后，规则仍保留在内核中，其中有些仍指向运行中的 Pod。
quiz.dead-share.explanations.kube-proxy/dead-harms-nobody:
  source: b2nc1c
  linted: 3bpcf3
  text: 规则还在，但不再更新，所以有些仍指向已删除的 Pod。
quiz.pod-address.stem:
  source: 07we69
  linted: v3onzo
  text: 在没有 kube-proxy 的节点上，客户端直接连接某个运行中 Pod 的 IP 地址，结果会怎样？
quiz.pod-address.options.fails:
  source: r75zje
  linted: o5kybc
  text: 连接失败
quiz.pod-address.options.answers:
  source: vuupnx
  linted: hb5p4r
  text: Pod 正常响应
quiz.pod-address.options.same-node:
  source: cn46q0
  linted: 7044t3
  text: 取决于 Pod 在哪个节点上
quiz.pod-address.explanations.fails:
  source: pxm0yt
  linted: bpu2yd
  text: 只有 Service 的地址才需要 kube-proxy 的规则，Pod 的地址不需要转换。
quiz.pod-address.explanations.answers:
  source: d9vq31
  linted: lhw82g
  text: Pod 之间的路由由网络插件提供，完全用不到 kube-proxy。
quiz.pod-address.explanations.same-node:
  source: aeqrsb
  linted: rdjfy7
  text: 通往其他节点的路由同样来自网络插件，所以 Pod 在哪里都一样。
quiz.service-field.stem:
  source: tdq9sb
  linted: kxp4be
  text: '你在一个新 Service 的 spec 中加上 `proxyMode: ipvs`，然后执行 `kubectl apply`，结果会怎样？'
quiz.service-field.options.this-service:
  source: efqcdf
  linted: 58ebaf
  text: 只有这个 Service 使用 IPVS
quiz.service-field.options.ignored:
  source: 1mn3dw
  linted: feglx9
  text: 该字段被忽略，没有任何提示
quiz.service-field.options.refused:
  source: 67vxpw
  linted: mlpg1z
  text: 因字段未知而被拒绝
quiz.service-field.explanations.this-service:
  source: yz4lw3
  linted: 7gbg8t
  text: 节点上的所有 Service 都由同一个 kube-proxy 进程处理，只用一种模式。
quiz.service-field.explanations.ignored:
  source: elbr2w
  linted: mbp0i7
  text: kubectl 默认要求严格校验，所以未知字段会导致报错。
quiz.service-field.explanations.refused:
  source: 1p5jrq
  linted: 8r4oox
  text: Service 没有这个字段，模式属于 kube-proxy 的配置。
quiz.userspace.stem:
  source: elyydo
  linted: jlfwnz
  text: '你照着一份旧教程设置了 `mode: userspace`，然后重启 kube-proxy 1.36。它会怎样？'
quiz.userspace.options.ends:
  source: fbkrgn
  linted: 6uq4ms
  text: 报错退出
quiz.userspace.options.falls-back:
  source: is7b9f
  linted: 3tgrbi
  text: 退回到 iptables 模式
quiz.userspace.options.slow:
  source: fi9t3i
  linted: x9w594
  text: 由它自己复制数据
quiz.userspace.explanations.ends:
  source: xzljlq
  linted: u915r7
  text: 这种模式已在 1.26 中移除，而 kube-proxy 启动时会拒绝未知的模式。
quiz.userspace.explanations.falls-back:
  source: sbkymi
  linted: syrl3x
  text: 旧版本在模式不可用时会退回到其他模式，现在的版本则直接报错。
quiz.userspace.explanations.slow:
  source: hsr9h6
  linted: eoyixl
  text: userspace 模式当年确实是这样工作的，但它已在 1.26 中移除。
quiz.without-etcd.stem:
  source: jycsiw
  linted: h2ety6
  text: 防火墙禁止某个工作节点访问 etcd，此外没有任何限制。在该节点上能访问新建的 Service 吗？
quiz.without-etcd.options.unknown:
  source: n7s8xi
  linted: lo34fa
  text: 不能，节点无从得知这个 Service
quiz.without-etcd.options.works:
  source: ire9h8
  linted: mz0o41
  text: 能，几乎立即生效
quiz.without-etcd.options.next-poll:
  source: bafmg2
  linted: fc2pb0
  text: 能，但要等到下一次定期查询
quiz.without-etcd.explanations.unknown:
  source: oit9u3
  linted: w8fyx1
  text: kube-proxy 不连接 etcd，所以这道防火墙对它没有影响。
quiz.without-etcd.explanations.works:
  source: hziw49
  linted: e06xx9
  text: kube-proxy 从 API 服务器获取更新，而 API 服务器仍能访问 etcd。
quiz.without-etcd.explanations.next-poll:
  source: gg8f03
  linted: w501cw
  text: kube-proxy 不会定期查询。每次变化都由 API 服务器通过已建立的 watch 推送过来。
quiz.file-only.stem:
  source: 0svst9
  linted: t5umhs
  text: 你在 kube-proxy 的 ConfigMap 中把模式改成了 nftables，而某个节点上的 kube-proxy 进程此后一直没有重启。该节点上现在是哪种规则？
quiz.file-only.options.new:
  source: g8myhz
  linted: hs54hp
  text: 新模式的规则
quiz.file-only.options.old:
  source: qh7yqv
  linted: 9ahsqr
  text: 旧模式的规则
quiz.file-only.options.both-kinds:
  source: fv55b6
  linted: xzk8vy
  text: 两种模式的规则都有
quiz.file-only.explanations.new:
  source: 2kvjx6
  linted: 26p67j
  text: 运行中的 kube-proxy 不会切换模式，模式是在启动时生效的。
quiz.file-only.explanations.old:
  source: qn7brb
  linted: hhvn82
  text: 模式在 kube-proxy 启动时生效，所以修改之后要重启它的 Pod。
quiz.file-only.explanations.both-kinds:
  source: 986gd7
  linted: y1w9nm
  text: 一个 kube-proxy 进程只使用一种模式，而新模式还没有启动。
quiz.ping.stem:
  source: 6oyya9
  linted: lnzurn
  text: 在 iptables 模式下，用 `curl` 能访问某个 ClusterIP。如果 `ping` 这个地址，会怎样？
quiz.ping.options.answered:
  source: n1aosm
  linted: 5cn19p
  text: 某个 Pod 会应答
quiz.ping.options.node-itself:
  source: kkjdp1
  linted: uhm8qd
  text: 节点自己会应答
quiz.ping.options.silent:
  source: pjoswz
  linted: wknmv0
  text: 收不到回显应答
quiz.ping.explanations.answered:
  source: 0c5psv
  linted: f6nkh7
  text: 规则匹配的是协议和端口。ping 没有端口，所以不会有规则把它转给 Pod。
quiz.ping.explanations.node-itself:
  source: ksk1r6
  linted: 0examp
  text: 在这种模式下，节点并不持有这个地址，自然不会应答。
quiz.ping.explanations.silent:
  source: b0abds
  linted: 7ki8aa
  text: 没有规则能匹配 ping，所以从 ping 的结果看不出 Service 是否正常。应该测试端口。
quiz.ipvs-log.stem:
  source: bs6sqv
  linted: q57o16
  text: 一篇旧文章预言 IPVS 将成为默认模式。kube-proxy 1.36 以这种模式启动时，日志里会怎么说？
quiz.ipvs-log.options.nothing:
  source: pjl55h
  linted: 110yq7
  text: 它现在是默认模式
quiz.ipvs-log.options.praise:
  source: 25nnut
  linted: ert2vw
  text: 推荐使用这种模式
quiz.ipvs-log.options.warning:
  source: x4wg7n
  linted: gtwbb4
  text: 这种模式已弃用
quiz.ipvs-log.explanations.nothing:
  source: ee5unq
  linted: fz8n5d
  text: 默认模式仍是 iptables，而且从 1.35 起，使用 IPVS 模式时 kube-proxy 会给出警告。
quiz.ipvs-log.explanations.praise:
  source: 5u6e9r
  linted: ee34py
  text: 实践证明 IPVS 模式很难维护，所以官方推荐改用 nftables 模式。
quiz.ipvs-log.explanations.warning:
  source: l1n1un
  linted: 76bwuf
  text: 警告中指明用 nftables 替代，所以要在这种模式移除之前安排迁移。
quiz.statuses.stem:
  source: swjwil
  linted: 20nho2
  text: 把各种代理模式与它们在 Kubernetes 1.36 中的状态对应起来。
quiz.statuses.options.nftables:
  source: ex8312
  linted: mr1t9k
  text: nftables
quiz.statuses.options.userspace:
  source: y3uvlh
  linted: nby1aq
  text: userspace
quiz.statuses.options.iptables:
  source: x2gs4y
  linted: ffsw6k
  text: iptables
quiz.statuses.options.ipvs:
  source: kiuugl
  linted: 2yec3a
  text: ipvs
quiz.statuses.options.default:
  source: n4g3ld
  linted: 39t4ir
  text: Linux 上的默认模式
quiz.statuses.options.successor:
  source: jq1dho
  linted: 84ss2y
  text: 从 1.33 起稳定，但需手动启用
quiz.statuses.options.deprecated:
  source: vwlyux
  linted: uf8iit
  text: 从 1.35 起已弃用
quiz.statuses.options.removed:
  source: pqwnvq
  linted: 45x4jn
  text: 已在 1.26 中移除
quiz.statuses.explanations.right:
  source: hiyswx
  linted: tnnomh
  text: iptables 是默认模式，nftables 是它的继任者，IPVS 已弃用，userspace 已移除。
quiz.statuses.explanations.wrong:
  source: y1rz6p
  linted: 3jalho
  text: 得到完整支持的模式有两种：默认模式和它的继任者。另外两种要么已弃用，要么已移除。
quiz.statuses.explanations.kube-proxy/ipvs-has-a-future:
  source: 5p6vug
  linted: q79kgs
  text: IPVS 一度有望成为默认模式，但从 1.35 起已弃用。
misconceptions.equal-chances.belief:
  source: j7skle
  linted: dr1i8w
  text: 有三个 Pod 时，每条规则的概率都是 1/3。
misconceptions.equal-chances.truth:
  source: p5wqlk
  linted: 1c3k7j
  text: 规则是按顺序匹配的，所以依次分走 1/3、剩余的一半，以及最后剩下的全部。
misconceptions.address-on-interface.belief:
  source: 3ugqav
  linted: o9y2cu
  text: 每个节点都把 ClusterIP 配置在网络接口上。
misconceptions.address-on-interface.truth:
  source: w6flys
  linted: tfqfpp
  text: 只有 IPVS 模式是这样，地址配置在 kube-ipvs0 上。在其他模式下，这个地址只出现在规则中。
misconceptions.always-chance.belief:
  source: ptl8o9
  linted: n3svdy
  text: 所有代理模式都随机选择 Pod。
misconceptions.always-chance.truth:
  source: nbwtvb
  linted: erfejp
  text: IPVS 模式默认使用轮询，其他模式才是随机选择。
misconceptions.node-port-everywhere.belief:
  source: f2ypeg
  linted: jp0fyq
  text: 节点端口在节点的所有地址上都生效，包括 127.0.0.1。
misconceptions.node-port-everywhere.truth:
  source: 4gmgls
  linted: d7okkm
  text: 默认只有 iptables 模式支持 127.0.0.1，nftables 模式只支持节点的主地址。
misconceptions.dead-cuts-all.belief:
  source: ckjtd7
  linted: 7s6ir8
  text: kube-proxy 一停止，该节点上所有的 Service 都无法访问。
misconceptions.dead-cuts-all.truth:
  source: 7tzbel
  linted: 4mec32
  text: 内核会保留已有的规则，其中指向运行中 Pod 的规则仍然有效。
misconceptions.dead-harms-nobody.belief:
  source: ma4a5j
  linted: 1i9oki
  text: 规则都在内核里，所以 kube-proxy 停了也没关系。
misconceptions.dead-harms-nobody.truth:
  source: czqwme
  linted: wf5pxw
  text: 规则会过时：既不包含新的 Pod 和 Service，又仍然指向已删除的 Pod。
misconceptions.carries-pod-traffic.belief:
  source: jnlwfa
  linted: bnl8u9
  text: Pod 之间的流量要经过 kube-proxy。
misconceptions.carries-pod-traffic.truth:
  source: 6u0ptg
  linted: u8056l
  text: 连通 Pod 的是网络插件，kube-proxy 只为 Service 的地址写规则。
misconceptions.mode-per-service.belief:
  source: wd1yo7
  linted: dgxpqb
  text: 每个 Service 可以各自选择代理模式。
misconceptions.mode-per-service.truth:
  source: kag7mx
  linted: mseris
  text: 模式属于 kube-proxy 的配置，对节点上的所有 Service 都生效。
misconceptions.userspace-is-there.belief:
  source: gj1ruw
  linted: 3hah0t
  text: userspace 模式仍然能用，或者会退回到 iptables 模式。
misconceptions.userspace-is-there.truth:
  source: 3py91b
  linted: uoyddp
  text: 它已在 1.26 中移除，如果配置了这种模式，kube-proxy 会报错退出。
misconceptions.reads-etcd.belief:
  source: zr4i9c
  linted: 69j2t2
  text: kube-proxy 从 etcd 读取 Service。
misconceptions.reads-etcd.truth:
  source: gdqcvu
  linted: ufyezo
  text: 它通过 API 服务器监听 Service，无权访问 etcd。
misconceptions.file-is-watched.belief:
  source: 5ve72l
  linted: 8z2a1t
  text: 在 ConfigMap 中改了模式，迁移就完成了。
misconceptions.file-is-watched.truth:
  source: h2hm4h
  linted: w09e5x
  text: 模式在 kube-proxy 启动时生效，所以还要重启它的 Pod，并到节点上确认。
misconceptions.service-answers-ping.belief:
  source: c8a0lz
  linted: kqud4i
  text: 正常的 Service 都能 ping 通。
misconceptions.service-answers-ping.truth:
  source: ckwto9
  linted: bi6kaw
  text: 规则只匹配 Service 的端口，所以 ping 到不了任何 Pod。
misconceptions.ipvs-is-default.belief:
  source: adikz9
  linted: 57o4ez
  text: IPVS 是默认模式。
misconceptions.ipvs-is-default.truth:
  source: gxpozu
  linted: mczv5m
  text: 在 1.36 中，Linux 上的默认模式仍是 iptables。
misconceptions.ipvs-has-a-future.belief:
  source: um4ke8
  linted: bak7fx
  text: IPVS 将成为默认模式。
misconceptions.ipvs-has-a-future.truth:
  source: pm1z4e
  linted: izbrl6
  text: 它从 1.35 起已弃用，由 nftables 取代。
