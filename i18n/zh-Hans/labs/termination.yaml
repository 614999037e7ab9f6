beat-the-clock/task:
  source: 5yqzla
  linted: zd0v2b
  text: |-
    # 6 秒内更新四个 Pod

    滚动更新太慢了。**设置 `maxSurge` 和 `maxUnavailable`**，在 6 秒内完成更新，期间至少 3 个 Pod 就绪，总数不超过 7 个。
beat-the-clock/level.cue:
  source: d7ltr6
  linted: y028vs
  text: 滚动更新时，可以多出 maxSurge 个 Pod，也可以少 maxUnavailable 个就绪的 Pod。
beat-the-clock/level.learned:
  source: qr625c
  linted: ed18rt
  text: '**滚动更新**。最多同时启动 `maxSurge` 加 `maxUnavailable` 个新 Pod，每有一个通过就绪探针，就空出一个名额。新版本有问题时，还扛得住吗？'
beat-the-clock/checks.in-time.title:
  source: ocpflv
  linted: 6b9g83
  text: 6 秒内全部替换
beat-the-clock/checks.enough.title:
  source: bnzl5f
  linted: slrkby
  text: 始终有 3 个就绪
beat-the-clock/checks.room.title:
  source: oe1rwp
  linted: kw6ubs
  text: 最多 7 个 Pod，不计已删除的
beat-the-clock/messages.in-time.expected:
  source: hebyk1
  linted: 9e1ize
  text: 6 秒内有四个新 Pod
beat-the-clock/messages.in-time.observed:
  source: aqyg5x
  linted: 2kmuj6
  text: 用时更长
beat-the-clock/messages.in-time.happened:
  source: i74ia1
  linted: 9ysovu
  text: 新 Pod 分批就绪，每批要 3 秒多，最后一批超时了。
beat-the-clock/messages.in-time.next:
  source: 5nqf95
  linted: ofqrnf
  text: 调大任何一个值，每批都能多换几个。6 秒内来得及换几批？
beat-the-clock/messages.in-time/one-wave.expected:
  source: hebyk1
  linted: 9e1ize
  text: 6 秒内有四个新 Pod
beat-the-clock/messages.in-time/one-wave.observed:
  source: aqyg5x
  linted: 2kmuj6
  text: 用时更长
beat-the-clock/messages.in-time/one-wave.happened:
  source: b1jq1y
  linted: rclapz
  text: 虽然没有第二批，但 6 秒过后，四个旧 Pod 还没有全部换成就绪的新 Pod。
beat-the-clock/messages.in-time/one-wave.next:
  source: m4uctz
  linted: krp72b
  text: 只需要修改 `maxSurge` 和 `maxUnavailable`。还有哪里与初始文件不同？
beat-the-clock/messages.min-ready.expected:
  source: hebyk1
  linted: 9e1ize
  text: 6 秒内有四个新 Pod
beat-the-clock/messages.min-ready.observed:
  source: aqyg5x
  linted: 2kmuj6
  text: 用时更长
beat-the-clock/messages.min-ready.happened:
  source: b28fub
  linted: 3mo9zv
  text: 发布超时了，而且每个新 Pod 就绪后，`minReadySeconds` 还会让它再等一段时间。
beat-the-clock/messages.min-ready.next:
  source: alelzi
  linted: 0yc9py
  text: 去掉这项设置。
beat-the-clock/messages.enough.expected:
  source: hxkyju
  linted: uy7ip6
  text: 至少 3 个 Pod 就绪
beat-the-clock/messages.enough.observed:
  source: fvu7vo
  linted: hn73ma
  text: '{ready} 个就绪'
beat-the-clock/messages.enough.happened:
  source: 3kgrac
  linted: shg21a
  text: 新 Pod 还没就绪，旧 ReplicaSet 就缩容了，就绪的端点降到了 {ready} 个。
beat-the-clock/messages.enough.next:
  source: zaq5nb
  linted: qro2wl
  text: '`maxUnavailable` 是用容量换速度。'
beat-the-clock/messages.recreate.expected:
  source: hxkyju
  linted: uy7ip6
  text: 至少 3 个 Pod 就绪
beat-the-clock/messages.recreate.observed:
  source: fvu7vo
  linted: hn73ma
  text: '{ready} 个就绪'
beat-the-clock/messages.recreate.happened:
  source: hhvha7
  linted: 7uouwx
  text: '`Recreate` 策略会先删除所有旧 Pod，再创建新 Pod。'
beat-the-clock/messages.recreate.next:
  source: gv55qq
  linted: k0kp90
  text: 保留 `rollingUpdate`，只修改其中的两个数。
beat-the-clock/messages.room.expected:
  source: pqnuy0
  linted: s8gn3q
  text: 最多 7 个 Pod
beat-the-clock/messages.room.observed:
  source: ktaq2x
  linted: x4d4wg
  text: '{pods} 个 Pod'
beat-the-clock/messages.room.happened:
  source: bcvtco
  linted: dlh8vl
  text: 新旧两个 ReplicaSet 一共有 {pods} 个 Pod，上限是 7 个。
beat-the-clock/messages.room.next:
  source: ki5aih
  linted: 615gfh
  text: '`maxSurge` 是用资源换速度。'
beat-the-clock/messages.allowed.expected:
  source: pqnuy0
  linted: s8gn3q
  text: 最多 7 个 Pod
beat-the-clock/messages.allowed.observed:
  source: mkvxvc
  linted: 8d58mg
  text: 配置允许 {pods} 个 Pod
beat-the-clock/messages.allowed.happened:
  source: nbgdip
  linted: k34znr
  text: 这次有个旧 Pod 碰巧及时退出，但这组配置允许同时存在 {pods} 个 Pod。
beat-the-clock/messages.allowed.next:
  source: 7zsyoz
  linted: h9iukw
  text: 滚动更新期间，Pod 数最多是 `replicas` 加 `maxSurge`。
beat-the-clock/messages.replicas.expected:
  source: pbeidf
  linted: vl8iop
  text: 4 个副本
beat-the-clock/messages.replicas.observed:
  source: 77j2tg
  linted: 8dno9m
  text: 副本数变了
beat-the-clock/messages.replicas.happened:
  source: t3n53b
  linted: ga0nsh
  text: Deployment 要求的副本数不再是四个了。
beat-the-clock/messages.replicas.next:
  source: 5z7eys
  linted: k86ozs
  text: 恢复 `replicas`，任务不允许修改它。
beat-the-clock/hints.0:
  source: melhz4
  linted: dq4zqa
  text: 四个 Pod 必须同时启动，所以两个数之和要等于 4。按限制，最多多出三个，最多一个不可用。
beat-the-clock/simplified.0:
  source: urnnqf
  linted: l8st7d
  text: 两者默认都是副本数的 25%。
beat-the-clock/simplified.1:
  source: 1suq1v
  linted: x9moyw
  text: 与 `maxSurge` 的计数方式一样，已删除的 Pod 不计入总数，但它们退出前仍占用资源。
catch-it-terminating/task:
  source: j2upy5
  linted: ldinth
  text: |-
    # 抓住 Terminating 的 Pod

    `web` 的 `preStop` 钩子耗时很长，删除后还会运行一阵。**删除这个 Pod，趁它还在**，到 Pod 列表和 EndpointSlice 里找到它。
catch-it-terminating/level.learned:
  source: jpy7rf
  linted: vbg5qj
  text: '**Terminating**。删除会给 Pod 打上标记，端点随之变为未就绪。kubelet 立即执行 `preStop`，然后发送 SIGTERM。容器退出之前，对象一直保留。要是时间用完了呢？'
catch-it-terminating/checks.deleted.title:
  source: ts7fyg
  linted: yycsu0
  text: kubectl delete 已返回
catch-it-terminating/checks.terminating.title:
  source: j0i989
  linted: 57g80y
  text: 用 kubectl 看到它处于 Terminating
catch-it-terminating/checks.endpoint.title:
  source: byy90o
  linted: yr10ue
  text: 用 kubectl 看到它的端点未就绪
catch-it-terminating/facts.status:
  source: x35m7k
  linted: 75z57t
  text: '`web` 处于 Terminating 状态，容器仍在运行。'
catch-it-terminating/facts.ready:
  source: p7ow82
  linted: 4py1v4
  text: EndpointSlice 里仍有这个 Pod 的地址，但已不再就绪。
catch-it-terminating/messages.deleted.expected:
  source: pw6g1e
  linted: no4ui2
  text: 删除了一个 Pod
catch-it-terminating/messages.deleted.observed:
  source: qdk5fl
  linted: z9fvmk
  text: 它仍在运行
catch-it-terminating/messages.deleted.happened:
  source: c2n4ad
  linted: v1b82z
  text: '`kubectl delete` 会一直等到 Pod 消失，除非加上 `--wait=false` 或按 Ctrl+C。'
catch-it-terminating/messages.deleted.next:
  source: 4pmejz
  linted: pzcxjm
  text: 删除 `web`，趁钩子还在运行时观察。
catch-it-terminating/messages.terminating.expected:
  source: v2kgxe
  linted: nxc95y
  text: 看到 Terminating 状态
catch-it-terminating/messages.terminating.observed:
  source: kl6ls6
  linted: epjsp3
  text: 还没有看到这个状态
catch-it-terminating/messages.terminating.happened:
  source: 95rri9
  linted: vrxifq
  text: kubectl 显示“deleted”，但容器还在执行钩子。
catch-it-terminating/messages.terminating.next:
  source: bsiu1t
  linted: r2s96r
  text: 列出 Pod，看看 `web` 还在不在。
catch-it-terminating/messages.gone.expected:
  source: 21b4k0
  linted: syrw8l
  text: 在 Pod 终止期间查看
catch-it-terminating/messages.gone.observed:
  source: vbgonv
  linted: qvjkkv
  text: Pod 已经消失
catch-it-terminating/messages.gone.happened:
  source: r4ei3y
  linted: 4tie52
  text: Pod 已经消失，观察不到了。
catch-it-terminating/messages.gone.next:
  source: 1m5wna
  linted: ufgr49
  text: 重新开始，删除时只加 `--wait=false`，趁钩子还在执行时查看。
catch-it-terminating/messages.endpoint.expected:
  source: kna6jg
  linted: 5x26jv
  text: 看到端点的状态条件
catch-it-terminating/messages.endpoint.observed:
  source: 7l2smp
  linted: 29rt50
  text: 还没有看到这些状态条件
catch-it-terminating/messages.endpoint.happened:
  source: 14nnl8
  linted: tdzpnl
  text: Pod 处于 Terminating 状态，但容器仍在运行。
catch-it-terminating/messages.endpoint.next:
  source: p4vrui
  linted: siqjvt
  text: 它还处于就绪状态吗？用 describe 查看 `web` 的 `endpointslice`，kube-proxy 监听的就是它。
catch-it-terminating/messages.endpoint/table.expected:
  source: kna6jg
  linted: 5x26jv
  text: 看到端点的状态条件
catch-it-terminating/messages.endpoint/table.observed:
  source: d4sstl
  linted: 9mb718
  text: 只看到了地址
catch-it-terminating/messages.endpoint/table.happened:
  source: otd9n5
  linted: nr7oag
  text: EndpointSlice 里仍有这个 Pod 的地址，但这张表不显示它是否就绪。
catch-it-terminating/messages.endpoint/table.next:
  source: ajxqfn
  linted: aw2pyj
  text: '`describe` 会显示它的状态条件。'
catch-it-terminating/messages.endpoint/legacy.expected:
  source: kna6jg
  linted: 5x26jv
  text: 看到端点的状态条件
catch-it-terminating/messages.endpoint/legacy.observed:
  source: qkvp8l
  linted: k0k8s2
  text: 查看的是旧的 Endpoints 对象
catch-it-terminating/messages.endpoint/legacy.happened:
  source: lbrz9w
  linted: ocxo1c
  text: Endpoints 是旧的 API，它直接略去了终止中的 Pod。
catch-it-terminating/messages.endpoint/legacy.next:
  source: cd1xbw
  linted: fpr2hp
  text: kube-proxy 监听的是 EndpointSlice，其中的信息更全。
catch-it-terminating/hints.0:
  source: d7azrf
  linted: ly0dcq
  text: 依次运行 `kubectl delete pod web --wait=false`、`kubectl get pods` 和 `kubectl describe endpointslice web`。
catch-it-terminating/simplified.0:
  source: ff0ke5
  linted: w3nnbu
  text: '`Terminating` 不是 Pod 的阶段，只表示已设置 `deletionTimestamp`。'
catch-it-terminating/simplified.1:
  source: h33igy
  linted: c6vpaj
  text: 钩子设成四分钟，只是为了留出观察的时间。实际使用中几秒就够了。
get-it-killed/task:
  source: 6xmofo
  linted: 3p1uhh
  text: |-
    # 让 Pod 被 SIGKILL 杀死

    生产环境里，Pod 删除 10 秒后收到 SIGKILL，丢了订单，可保存订单明明只要 4 秒。**调整 `preStop` 的休眠时间**，复现这次故障。
get-it-killed/level.cue:
  source: 46ci1x
  linted: w9454v
  text: 拖动 SIGTERM，留意 SIGKILL 何时到来。
get-it-killed/level.learned:
  source: 6isx5i
  linted: 5if2jv
  text: '**宽限期**。从删除时开始计时，包含 `preStop` 钩子的时间，默认 30 秒。到期后发送 SIGKILL，退出码为 137。kube-proxy 再慢些，还撑得住吗？'
get-it-killed/level.controls.pause:
  source: ipfaiq
  linted: nw7n1g
  text: 发送 SIGTERM 前的秒数
get-it-killed/checks.killed.title:
  source: 2zt9x6
  linted: 45uctr
  text: 第 10 秒的 SIGKILL 导致订单丢失
get-it-killed/checks.no-lost.title:
  source: 7hinrv
  linted: f7mht3
  text: 没有请求失败
get-it-killed/checks.same-grace.title:
  source: wmhobs
  linted: ofvlbh
  text: 宽限期保持 10 秒
get-it-killed/messages.killed.expected:
  source: 4g7e1z
  linted: m3vn5v
  text: 退出码 137
get-it-killed/messages.killed.observed:
  source: p73r9s
  linted: 0i5dxk
  text: 应用自行退出
get-it-killed/messages.killed.happened:
  source: z2wdoh
  linted: wnrrmn
  text: 订单在宽限期结束前全部保存完毕，kubelet 不需要发送 SIGKILL。
get-it-killed/messages.killed.next:
  source: ptgmhp
  linted: gmotue
  text: 宽限期从什么时候开始计时？
get-it-killed/messages.killed/late.expected:
  source: 272hsz
  linted: 2ycdx8
  text: 第 10 秒收到 SIGKILL
get-it-killed/messages.killed/late.observed:
  source: xm767x
  linted: kkvcvc
  text: 第 {seconds} 秒才收到
get-it-killed/messages.killed/late.happened:
  source: 240qms
  linted: qufdx4
  text: SIGKILL 第 {seconds} 秒才到来，因为即使超出宽限期，kubelet 也会在 SIGTERM 之后留出 2 秒。
get-it-killed/messages.killed/late.next:
  source: jbr928
  linted: c7go3v
  text: 生产环境里 SIGKILL 是准时到的，说明那个钩子更短。
get-it-killed/messages.no-lost.expected:
  source: apdbp8
  linted: fobpko
  text: 没有失败的请求
get-it-killed/messages.no-lost.observed:
  source: 4p38rl
  linted: ifgzn9
  text: '{lost} 个请求失败'
get-it-killed/messages.no-lost.happened:
  source: umfyf9
  linted: faxwbg
  text: 应用收到 SIGTERM 就停止监听，而 kube-proxy 仍在向它转发，所以有 {lost} 个请求失败。
get-it-killed/messages.no-lost.next:
  source: tdeb9n
  linted: lwis3g
  text: 提前发送 SIGTERM 会让请求失败，留给收尾的时间反而更多。
get-it-killed/messages.no-lost/unused.expected:
  source: daiioq
  linted: 9fr629
  text: Pod 在删除前一直处理请求
get-it-killed/messages.no-lost/unused.observed:
  source: w7toa4
  linted: 166l0w
  text: 它没有收到请求
get-it-killed/messages.no-lost/unused.happened:
  source: 0e4c7b
  linted: q8rybi
  text: '`web` 不是 Service 的就绪端点，所以没有收到任何请求。'
get-it-killed/messages.no-lost/unused.next:
  source: opp85f
  linted: evg6fn
  text: Pod 必须正常运行且就绪，名称和标签保持不变。
get-it-killed/messages.same-grace.expected:
  source: 6sd5iw
  linted: vw3f66
  text: 宽限期为 10 秒
get-it-killed/messages.same-grace.observed:
  source: lh74v2
  linted: y9so63
  text: '{seconds} 秒'
get-it-killed/messages.same-grace.happened:
  source: kkqxk0
  linted: 8v19kx
  text: '`terminationGracePeriodSeconds` 现在是 {seconds}，SIGKILL 的时间也跟着变了。'
get-it-killed/messages.same-grace.next:
  source: dmn3g4
  linted: e1djy7
  text: 让它保持为 10，只修改钩子。
get-it-killed/hints.0:
  source: it4kti
  linted: tm8zpd
  text: 宽限期从删除时算起，所以休眠 7 秒后，收尾就只剩 3 秒。
get-it-killed/simplified.0:
  source: s9sslo
  linted: nrlutu
  text: 即使 SIGTERM 来得很晚，应用也还有 2 秒。
get-it-killed/simplified.1:
  source: yh5vjz
  linted: qqqs8s
  text: ConfigMap 模拟了应用的信号处理逻辑：先停止监听，再用 3.8 秒完成收尾。
get-it-killed/simplified.2:
  source: bkw0k7
  linted: th31og
  text: 图中的订单表示收尾进度，每张代表八分之一。
kept-connections/task:
  source: v6wjjj
  linted: ahkxay
  text: |-
    # 仍有一个客户端丢请求

    `quotes` 已经有就绪探针和 preStop 休眠，可每次发布，客户端 `billing` 还是会丢请求，`visitors` 却不会。这两个客户端只在测试时存在。一个请求耗时将近 4 秒，kube-proxy 更新规则可能需要 3 秒。

    `quotes.yaml` 中的注释说明了应用停止时的各项设置。修改 Pod 的停止方式，使 `kubectl rollout restart deployment/quotes` 不丢任何请求，并且旧 Pod 在 90 秒内消失，不会收到 SIGKILL。

    测试会在有流量的情况下执行一次滚动更新。
kept-connections/steps.billing:
  source: eurjsl
  linted: l21gdo
  text: 客户端 `billing` 的请求要耗时 4 秒，每次滚动更新都会断掉几个。先点击“**提交配置**”观察一次测试，再调整 Pod 的停止方式，做到一个请求都不丢。
kept-connections/steps.visitors, clean-exit:
  source: dpuzrb
  linted: 7vy5pu
  text: 旧 Pod 还必须在 90 秒内退出，且不能靠 SIGKILL。每个请求都新建连接的 `visitors` 也不能丢请求。
kept-connections/checks.billing.title:
  source: 9hclgz
  linted: auihkl
  text: 使用长连接的客户端不丢请求
kept-connections/checks.billing.proves:
  source: 6qlo0e
  linted: lqglvd
  text: 应用在响应之后关闭每条连接，客户端就会重新连接到其他 Pod。前提是没有空闲连接。真实的客户端可能恰好在应用退出前复用空闲连接，所以真实的服务端还必须关闭这些连接。
kept-connections/checks.visitors.title:
  source: k3me90
  linted: lhzemw
  text: 访客不丢请求
kept-connections/checks.visitors.proves:
  source: 6l51ex
  linted: 4ynv0h
  text: 新连接只会到达正在监听的 Pod。
kept-connections/checks.clean-exit.title:
  source: 1hux4m
  linted: metta5
  text: 旧 Pod 在 90 秒内自行退出
kept-connections/checks.clean-exit.proves:
  source: al18r4
  linted: 224bc7
  text: 宽限期足够完成休眠和收尾。
kept-connections/checks.same-app.title:
  source: ekqgp1
  linted: fzya6z
  text: 两个副本及其请求保持不变
kept-connections/checks.same-app.proves:
  source: doh21r
  linted: a50lzp
  text: 需要改的只有停止方式。
kept-connections/messages.billing.expected:
  source: 0ti1uj
  linted: 8j5jus
  text: 没有请求丢失
kept-connections/messages.billing.happened:
  source: 2b6tn6
  linted: chto7a
  text: '`billing` 在滚动更新期间丢了请求。'
kept-connections/messages.billing.next:
  source: e0wilc
  linted: sgek50
  text: 旧 Pod 收到最后一个请求时，离结束还有多久？这个请求又需要多久？
kept-connections/messages.stays-connected.expected:
  source: 0ti1uj
  linted: 8j5jus
  text: 没有请求丢失
kept-connections/messages.stays-connected.happened:
  source: 2b6tn6
  linted: chto7a
  text: '`billing` 在滚动更新期间丢了请求。'
kept-connections/messages.stays-connected.next:
  source: fvnlo3
  linted: 5izcvo
  text: 在这轮测试中，看看旧 Pod 离开 Service 后多久还在收到请求。这些请求是怎么到达的？
kept-connections/messages.stops-listening.expected:
  source: 0ti1uj
  linted: 8j5jus
  text: 没有请求丢失
kept-connections/messages.stops-listening.happened:
  source: 2b6tn6
  linted: chto7a
  text: '`billing` 在滚动更新期间丢了请求。'
kept-connections/messages.stops-listening.next:
  source: i3fvjv
  linted: 4061kl
  text: 在这轮测试中，看看旧 Pod 停止监听后是否还会收到请求。这些请求是怎么到达的？
kept-connections/messages.visitors.expected:
  source: 0ti1uj
  linted: 8j5jus
  text: 没有请求丢失
kept-connections/messages.visitors.happened:
  source: evyape
  linted: q8rdbj
  text: '`visitors` 在滚动更新期间丢了请求。'
kept-connections/messages.visitors.next:
  source: lnl6s2
  linted: ffgtvg
  text: 在这轮测试中，看看丢失这些请求的 Pod 当时是在启动还是在停止。
kept-connections/messages.clean-exit.expected:
  source: ybhh3d
  linted: 646pzx
  text: 每个旧容器都自行退出
kept-connections/messages.clean-exit.observed:
  source: pgs5lf
  linted: oljt37
  text: 有容器被杀死，退出码为 137
kept-connections/messages.clean-exit.happened:
  source: vjfvwf
  linted: qxh5am
  text: 有容器还没结束，就被 SIGKILL 杀死了。
kept-connections/messages.clean-exit.next:
  source: eezwum
  linted: f61c8t
  text: 宽限期耗尽了。把它与休眠加收尾的总时长对比，再看看应用在等什么。
kept-connections/messages.clean-exit/late.expected:
  source: 03ymzq
  linted: 10hckt
  text: 90 秒后只剩新 Pod
kept-connections/messages.clean-exit/late.observed:
  source: wwyk3y
  linted: ho4ean
  text: 还有旧 Pod
kept-connections/messages.clean-exit/late.happened:
  source: eekclp
  linted: r8wb3q
  text: 90 秒后仍有旧 Pod。
kept-connections/messages.clean-exit/late.next:
  source: bdiel3
  linted: n6oc5a
  text: 在这轮测试中，看看是新 Pod 未就绪，还是旧 Pod 仍在终止。
kept-connections/messages.same-app.expected:
  source: qrhnzu
  linted: ox2d3y
  text: Deployment quotes 有 2 个副本
kept-connections/messages.same-app.happened:
  source: 7zy50g
  linted: 9kdk1z
  text: '`quotes` 的期望副本数不再是两个。'
kept-connections/messages.same-app.next:
  source: p8k6z8
  linted: xdnu4q
  text: 恢复 Deployment 的名称和副本数，只修改 Pod 的停止方式。
kept-connections/messages.same-app/requests.expected:
  source: pn0j99
  linted: remalb
  text: '`HTTP_PATHS` 保持原样'
kept-connections/messages.same-app/requests.observed:
  source: g89dxm
  linted: fis6mu
  text: 它已改动或缺失
kept-connections/messages.same-app/requests.happened:
  source: yng0d5
  linted: c92bo2
  text: '`HTTP_PATHS` 不再是 `/quote=200@3900`。'
kept-connections/messages.same-app/requests.next:
  source: ymiua4
  linted: 6qbwhx
  text: 把它恢复原样。缩短请求只会让丢请求不那么常见。
kept-connections/story.rollout:
  source: w8bpj1
  linted: m3kb8y
  text: 开始滚动更新
kept-connections/story.SignalSent:
  source: cchcs9
  linted: pjh1ec
  text: 向容器发送 SIG{signal}（× {count}）
kept-connections/story.ContainerExited:
  source: qjlqkq
  linted: llucx6
  text: 一个容器退出，退出码为 {exitCode}
kept-connections/hints.0:
  source: fu9non
  linted: epi2uv
  text: 在测试中看看 kube-proxy 摘除旧 Pod 之后，它还会收到多久的请求。延长休眠能解决吗？
kept-connections/hints.1:
  source: yyfho5
  linted: aho3vw
  text: 应用必须通知客户端重新连接，然后继续运行到处理完最后一个请求。休眠也算在宽限期内。
kept-connections/hints.2:
  source: guvti3
  linted: o1p8at
  text: 把 `DRAIN_MODE` 设为 `close-connections`，`DRAIN_SECONDS` 设为 5，`terminationGracePeriodSeconds` 设为 15。
kept-connections/simplified.0:
  source: mu3wog
  linted: tszj67
  text: '`DRAIN_MODE` 代表应用的信号处理函数。在你自己的应用中，这需要修改代码或 Web 服务器的配置。'
kept-connections/simplified.1:
  source: q2ncti
  linted: los3t5
  text: '`billing` 的连接始终繁忙，而且从不重试。访客的请求只要被接受，就算处理成功。'
past-the-shell/task:
  source: cmcagk
  linted: vbkkoy
  text: |-
    # 摆脱退出码 137

    这个 Pod 被删除后，要等满默认的 30 秒宽限期，订单也全丢了。**修改 `command`**，让 `/web-app` 保存订单，并在 11 秒内退出。
past-the-shell/level.learned:
  source: bziirq
  linted: jghx4w
  text: '**PID 1**。SIGTERM 只发给 PID 1，而 shell 不会转发它。要么直接启动应用，要么用 `exec`；只有一条命令时，许多 shell 会自动这样做。安全的发布最快能有多快？'
past-the-shell/checks.finishes.title:
  source: gwweoa
  linted: kmz8cv
  text: 订单全部保存
past-the-shell/checks.in-time.title:
  source: 7dqhs4
  linted: bgyz18
  text: Pod 在 11 秒内退出
past-the-shell/checks.no-lost.title:
  source: 7hinrv
  linted: f7mht3
  text: 没有请求失败
past-the-shell/messages.finishes/no-signal.expected:
  source: sljzet
  linted: tgo35i
  text: 收尾完成
past-the-shell/messages.finishes/no-signal.observed:
  source: qiekc3
  linted: sqagod
  text: 收尾没有开始
past-the-shell/messages.finishes/no-signal.happened:
  source: sc8aoq
  linted: estbwv
  text: '`/web-app` 根本没有开始保存订单。'
past-the-shell/messages.finishes/no-signal.next:
  source: iyz5uc
  linted: x3c56g
  text: 哪个进程收到 SIGTERM？容器又靠哪个进程维持运行？
past-the-shell/messages.finishes.expected:
  source: sljzet
  linted: tgo35i
  text: 收尾完成
past-the-shell/messages.finishes.observed:
  source: 9cyfq9
  linted: de20o7
  text: 收尾被中断
past-the-shell/messages.finishes.happened:
  source: 7k6ajz
  linted: ycvxq9
  text: 应用收到了 SIGTERM，但收尾还没完成，容器就结束了。
past-the-shell/messages.finishes.next:
  source: uum3js
  linted: bmwgmk
  text: PID 1 退出或宽限期到期，容器都会结束。
past-the-shell/messages.in-time.expected:
  source: twer9k
  linted: 0mtlhw
  text: 11 秒内退出
past-the-shell/messages.in-time.observed:
  source: mc1i9c
  linted: bx8rz3
  text: '{seconds} 秒后才退出'
past-the-shell/messages.in-time.happened:
  source: 98h03f
  linted: twuze0
  text: Pod 用了 {seconds} 秒才退出，目标是 11 秒。
past-the-shell/messages.in-time.next:
  source: denuvu
  linted: 6pa3w9
  text: Pod 退出只需要钩子的耗时，再加上 SIGTERM 之后的 4 秒。
past-the-shell/messages.in-time/running.expected:
  source: twer9k
  linted: 0mtlhw
  text: 11 秒内退出
past-the-shell/messages.in-time/running.observed:
  source: ach4tl
  linted: rvge71
  text: 它仍在运行
past-the-shell/messages.in-time/running.happened:
  source: 3nybn6
  linted: byf1ex
  text: 测试结束时 Pod 仍在运行，目标是 11 秒内退出。
past-the-shell/messages.in-time/running.next:
  source: denuvu
  linted: 6pa3w9
  text: Pod 退出只需要钩子的耗时，再加上 SIGTERM 之后的 4 秒。
past-the-shell/messages.no-lost.expected:
  source: apdbp8
  linted: fobpko
  text: 没有失败的请求
past-the-shell/messages.no-lost.observed:
  source: 4p38rl
  linted: ifgzn9
  text: '{lost} 个请求失败'
past-the-shell/messages.no-lost.happened:
  source: umfyf9
  linted: faxwbg
  text: 应用收到 SIGTERM 就停止监听，而 kube-proxy 仍在向它转发，所以有 {lost} 个请求失败。
past-the-shell/messages.no-lost.next:
  source: 16vne5
  linted: zri2wa
  text: '`preStop` 钩子推迟 SIGTERM 的时间，必须超过 kube-proxy 3.5 秒的延迟。'
past-the-shell/messages.no-lost/unused.expected:
  source: daiioq
  linted: 9fr629
  text: Pod 在删除前一直处理请求
past-the-shell/messages.no-lost/unused.observed:
  source: w7toa4
  linted: 166l0w
  text: 它没有收到请求
past-the-shell/messages.no-lost/unused.happened:
  source: 0e4c7b
  linted: q8rybi
  text: '`web` 不是 Service 的就绪端点，所以没有收到任何请求。'
past-the-shell/messages.no-lost/unused.next:
  source: adgibj
  linted: 8wlj9e
  text: 命令仍须启动 `/web-app`，Pod 的名称和标签也要保持不变。
past-the-shell/messages.not-found.expected:
  source: daiioq
  linted: 9fr629
  text: Pod 在删除前一直处理请求
past-the-shell/messages.not-found.observed:
  source: iowzma
  linted: o7lp6r
  text: 它以退出码 127 结束
past-the-shell/messages.not-found.happened:
  source: t7wr1s
  linted: xpmdhc
  text: 找不到这个程序，`sh` 以退出码 127 结束，Pod 从未处理过请求。
past-the-shell/messages.not-found.next:
  source: 9gr190
  linted: qtchzd
  text: 这个镜像里的程序是 `/web-app`。
past-the-shell/messages.no-program.expected:
  source: daiioq
  linted: 9fr629
  text: Pod 在删除前一直处理请求
past-the-shell/messages.no-program.observed:
  source: nb1tvj
  linted: ettz3r
  text: 容器无法启动
past-the-shell/messages.no-program.happened:
  source: uu17z3
  linted: n5z517
  text: 容器运行时无法启动 `{program}`，所以 Pod 从未提供服务。
past-the-shell/messages.no-program.next:
  source: up1zf7
  linted: 3k3wwd
  text: '`command` 的第一项必须是镜像中某个程序的名称，比如 `sh` 或 `/web-app`。'
past-the-shell/messages.ended.expected:
  source: daiioq
  linted: 9fr629
  text: Pod 在删除前一直处理请求
past-the-shell/messages.ended.observed:
  source: gqth7s
  linted: dxbqyt
  text: 容器以退出码 0 结束
past-the-shell/messages.ended.happened:
  source: gqqn5m
  linted: ennuva
  text: 命令在删除之前就结束了，而 PID 1 一结束，容器也就结束了。
past-the-shell/messages.ended.next:
  source: 6d73nc
  linted: rbobbb
  text: '`/web-app` 运行多久，PID 1 就得运行多久。'
past-the-shell/hints.0:
  source: 8hbayr
  linted: vchkn2
  text: kubelet 只把 SIGTERM 发给 PID 1，也就是 `command` 里的第一个程序；它一退出，容器就结束。`/web-app` 需要 shell 吗？
past-the-shell/hints.1:
  source: jxmsrd
  linted: shxjth
  text: 在 `/web-app` 前面加上 `exec`。shell 已被替换，所以后面的命令不会再执行。
past-the-shell/simplified.0:
  source: itjua8
  linted: u49pwd
  text: 并非所有 shell 都会自动 `exec`，所以入口脚本里要明确写出来。
past-the-shell/simplified.1:
  source: mt40q1
  linted: anh0s4
  text: 镜像可以用 `STOPSIGNAL` 指定 SIGTERM 以外的停止信号。
past-the-shell/simplified.2:
  source: yh5vjz
  linted: qqqs8s
  text: ConfigMap 模拟了应用的信号处理逻辑：先停止监听，再用 3.8 秒完成收尾。
past-the-shell/simplified.3:
  source: bkw0k7
  linted: th31og
  text: 图中的订单表示收尾进度，每张代表八分之一。
save-the-requests/task:
  source: akvopp
  linted: xx7oxq
  text: |-
    # 一个请求也不丢

    Pod 被删除后，收到 SIGTERM 就退出，而 kube-proxy 还会向它转发 3.5 秒。**延长 `preStop` 的休眠时间**，直到没有请求失败，同时 Pod 要在 7.5 秒内退出。
save-the-requests/level.cue:
  source: w849ct
  linted: j0awns
  text: 在时间轴上拖动 SIGTERM。
save-the-requests/level.learned:
  source: v3fu8d
  linted: 065tfo
  text: '**preStop 钩子**。终止容器和更新 EndpointSlice 是并行的，所以要用钩子推迟 SIGTERM，等流量摘除后再退出。删掉的 Pod 真的没了吗？'
save-the-requests/level.controls.pause:
  source: ipfaiq
  linted: nw7n1g
  text: 发送 SIGTERM 前的秒数
save-the-requests/checks.no-lost.title:
  source: 7hinrv
  linted: f7mht3
  text: 没有请求失败
save-the-requests/checks.in-time.title:
  source: xv48o4
  linted: qw1j7p
  text: Pod 在 7.5 秒内退出，且不靠 SIGKILL
save-the-requests/messages.no-lost.expected:
  source: apdbp8
  linted: fobpko
  text: 没有失败的请求
save-the-requests/messages.no-lost.observed:
  source: 4p38rl
  linted: ifgzn9
  text: '{lost} 个请求失败'
save-the-requests/messages.no-lost.happened:
  source: umfyf9
  linted: faxwbg
  text: 应用收到 SIGTERM 就停止监听，而 kube-proxy 仍在向它转发，所以有 {lost} 个请求失败。
save-the-requests/messages.no-lost.next:
  source: 9wrfbf
  linted: rimefq
  text: kubelet 先运行 `preStop` 钩子，再发送 SIGTERM。
save-the-requests/messages.short-grace.expected:
  source: apdbp8
  linted: fobpko
  text: 没有失败的请求
save-the-requests/messages.short-grace.observed:
  source: 4p38rl
  linted: ifgzn9
  text: '{lost} 个请求失败'
save-the-requests/messages.short-grace.happened:
  source: vjbe5z
  linted: pu0wh8
  text: 宽限期只有 {seconds} 秒，比 kube-proxy 的延迟还短，所以 Pod 停得太早，有 {lost} 个请求失败。
save-the-requests/messages.short-grace.next:
  source: d8a2uj
  linted: xwg4r9
  text: SIGTERM 必须等这段延迟过去再来，而任何钩子都不能超出宽限期。
save-the-requests/messages.failed-hook.expected:
  source: apdbp8
  linted: fobpko
  text: 没有失败的请求
save-the-requests/messages.failed-hook.observed:
  source: 4p38rl
  linted: ifgzn9
  text: '{lost} 个请求失败'
save-the-requests/messages.failed-hook.happened:
  source: xpl2xh
  linted: zu0ba5
  text: '`preStop` 钩子执行失败，SIGTERM 到达时 kube-proxy 仍在向这个 Pod 转发，因此有 {lost} 个请求失败。'
save-the-requests/messages.failed-hook.next:
  source: tluc3h
  linted: nnkkql
  text: '`exec` 钩子的程序和参数要分成多项来写。`sleep` 钩子则不需要任何程序。'
save-the-requests/messages.no-lost/unused.expected:
  source: daiioq
  linted: 9fr629
  text: Pod 在删除前一直处理请求
save-the-requests/messages.no-lost/unused.observed:
  source: w7toa4
  linted: 166l0w
  text: 它没有收到请求
save-the-requests/messages.no-lost/unused.happened:
  source: 0e4c7b
  linted: q8rybi
  text: '`web` 不是 Service 的就绪端点，所以没有收到任何请求。'
save-the-requests/messages.no-lost/unused.next:
  source: opp85f
  linted: evg6fn
  text: Pod 必须正常运行且就绪，名称和标签保持不变。
save-the-requests/messages.longer-grace.expected:
  source: apdbp8
  linted: fobpko
  text: 没有失败的请求
save-the-requests/messages.longer-grace.observed:
  source: 4p38rl
  linted: ifgzn9
  text: '{lost} 个请求失败'
save-the-requests/messages.longer-grace.happened:
  source: 8ts6k4
  linted: tpuvks
  text: Pod 仍然一收到 SIGTERM 就退出，没有用到更长的宽限期。
save-the-requests/messages.longer-grace.next:
  source: n3rklk
  linted: 4cmpkb
  text: 宽限期只是终止过程的上限，不会推迟 SIGTERM。
save-the-requests/messages.in-time.expected:
  source: moqzlx
  linted: hmaejc
  text: 7.5 秒内退出
save-the-requests/messages.in-time.observed:
  source: mc1i9c
  linted: bx8rz3
  text: '{seconds} 秒后才退出'
save-the-requests/messages.in-time.happened:
  source: 0oio0y
  linted: jzngnu
  text: Pod 用了 {seconds} 秒才退出，目标是 7.5 秒。
save-the-requests/messages.in-time.next:
  source: sv5e6c
  linted: w0g5g7
  text: 处理完最后一个请求还停在 `preStop` 里，只会拖慢节点排空。
save-the-requests/messages.in-time/running.expected:
  source: moqzlx
  linted: hmaejc
  text: 7.5 秒内退出
save-the-requests/messages.in-time/running.observed:
  source: ach4tl
  linted: rvge71
  text: 它仍在运行
save-the-requests/messages.in-time/running.happened:
  source: tpy32k
  linted: k8smzp
  text: 测试结束时 Pod 仍在运行，目标是 7.5 秒内退出。
save-the-requests/messages.in-time/running.next:
  source: sv5e6c
  linted: w0g5g7
  text: 处理完最后一个请求还停在 `preStop` 里，只会拖慢节点排空。
save-the-requests/messages.in-time/killed.expected:
  source: tmn2gu
  linted: co6e3m
  text: 收到 SIGTERM 后退出
save-the-requests/messages.in-time/killed.observed:
  source: zqtufz
  linted: qbdfh0
  text: 被 SIGKILL 终止
save-the-requests/messages.in-time/killed.happened:
  source: wh9cne
  linted: 8t88tv
  text: 应用一直没有自行退出，kubelet 只好用 SIGKILL 终止它。
save-the-requests/messages.in-time/killed.next:
  source: zii4cc
  linted: wfojzn
  text: 应用仍然要收到 SIGTERM，只是晚一些。
save-the-requests/milestones.fewer.gained:
  source: svojus
  linted: uyzwpz
  text: 有进展：失败的请求变少了。
save-the-requests/hints.0:
  source: tkner8
  linted: gjdi78
  text: 删除之后的 3.5 秒内仍有请求到达，所以 `seconds` 要取一个比它略大的整数。
save-the-requests/simplified.0:
  source: s6okrn
  linted: aluida
  text: 这里特意让 kube-proxy 变慢。请实测自己集群的延迟，再留出余量。
silent-hook/task:
  source: on6dde
  linted: 4eoh7h
  text: |-
    # 揪出不起作用的钩子

    按理说，`web` 的钩子休眠的时间比 kube-proxy 3.5 秒的延迟长，可每次发布仍有请求失败。**用 kubectl 查出原因，再修改并提交 `web.yaml`**。
silent-hook/level.learned:
  source: jfk0nt
  linted: bw46jm
  text: '**FailedPreStopHook**。钩子失败后，SIGTERM 会立即发出。`exec` 钩子要求镜像里有对应的程序，`sleep` 钩子则不需要。如果应用根本收不到 SIGTERM 呢？'
silent-hook/checks.warning.title:
  source: 59pr8t
  linted: 3kn0w0
  text: 用 kubectl 查出哪一步失败
silent-hook/checks.cause.title:
  source: l835f4
  linted: i6r1wn
  text: 用 kubectl 查出失败的原因
silent-hook/checks.no-lost.title:
  source: xzx08n
  linted: 10oqch
  text: 下次发布时没有请求失败
silent-hook/facts.event:
  source: ex64xo
  linted: z84bw6
  text: kubelet 上报了 `FailedPreStopHook`，但事件没有说明原因。
silent-hook/facts.missing:
  source: 30njeh
  linted: rz2c2l
  text: 这个镜像里既没有 `sleep` 也没有 shell，所以 `exec` 钩子会失败。
silent-hook/messages.logs.expected:
  source: k7yy9t
  linted: 46hwiz
  text: 失败的原因
silent-hook/messages.logs.observed:
  source: 2gtde8
  linted: uyxoac
  text: 应用的日志
silent-hook/messages.logs.happened:
  source: 3kay0b
  linted: l6325s
  text: 这是正在运行的应用的日志，钩子的错误不会写到这里。
silent-hook/messages.logs.next:
  source: unx64b
  linted: snyh54
  text: 钩子由 kubelet 执行，失败会记录在事件里。你也可以自己试试钩子的命令。
silent-hook/messages.warning.expected:
  source: z6ceog
  linted: g9sf5g
  text: 查到失败记录
silent-hook/messages.warning.observed:
  source: 2br8lz
  linted: '918290'
  text: 还没有查到
silent-hook/messages.warning.happened:
  source: alrxee
  linted: lqawh6
  text: 测试发布时，旧 Pod 已经退出，kube-proxy 却还在向它转发。
silent-hook/messages.warning.next:
  source: 5nzblm
  linted: zfmy7q
  text: Pod 删除后日志就没了，但事件还在。有没有警告？
silent-hook/messages.cause.expected:
  source: u9z22z
  linted: 4dnwul
  text: 导致警告的错误
silent-hook/messages.cause.observed:
  source: kl6ls6
  linted: epjsp3
  text: 还没有看到这个状态
silent-hook/messages.cause.happened:
  source: ex64xo
  linted: z84bw6
  text: kubelet 上报了 `FailedPreStopHook`，但事件没有说明原因。
silent-hook/messages.cause.next:
  source: 28dgz1
  linted: 5tf5kl
  text: 能在运行中的 Pod 里复现这个失败吗？
silent-hook/messages.cause/other-program.expected:
  source: u9z22z
  linted: 4dnwul
  text: 导致警告的错误
silent-hook/messages.cause/other-program.observed:
  source: snedpb
  linted: nz7dfc
  text: 另一个程序的错误
silent-hook/messages.cause/other-program.happened:
  source: u1ha8u
  linted: hzw1nv
  text: 容器无法启动这个程序。
silent-hook/messages.cause/other-program.next:
  source: o7v8hv
  linted: pr5cka
  text: 钩子要运行的到底是什么？
silent-hook/messages.guessed.expected:
  source: k7yy9t
  linted: 46hwiz
  text: 失败的原因
silent-hook/messages.guessed.observed:
  source: kl6ls6
  linted: epjsp3
  text: 还没有看到这个状态
silent-hook/messages.guessed.happened:
  source: uno6v1
  linted: 6vysmw
  text: 现在没有请求失败了，但还没查出旧钩子的问题在哪里。
silent-hook/messages.guessed.next:
  source: dlizq6
  linted: 8m7ewj
  text: 在容器里运行那个钩子的命令，会怎样？
silent-hook/messages.guessed/short-hook.expected:
  source: k7yy9t
  linted: 46hwiz
  text: 失败的原因
silent-hook/messages.guessed/short-hook.observed:
  source: kl6ls6
  linted: epjsp3
  text: 还没有看到这个状态
silent-hook/messages.guessed/short-hook.happened:
  source: 106lhg
  linted: 1p2mtx
  text: '`exec` 钩子已经去掉了，但 kube-proxy 还没跟上，SIGTERM 就来了。'
silent-hook/messages.guessed/short-hook.next:
  source: fi66rg
  linted: 3xizmh
  text: 删除之后的 3.5 秒内仍有请求到达。另外，原来的钩子为什么没撑到那时候？
silent-hook/messages.no-lost.expected:
  source: apdbp8
  linted: fobpko
  text: 没有失败的请求
silent-hook/messages.no-lost.observed:
  source: 4p38rl
  linted: ifgzn9
  text: '{lost} 个请求失败'
silent-hook/messages.no-lost.happened:
  source: taq207
  linted: 8kugq3
  text: 旧 Pod 已经退出，kube-proxy 却还在向它转发，所以有 {lost} 个请求失败。
silent-hook/messages.no-lost.next:
  source: oruq27
  linted: b4zfdb
  text: 先查出原因，再修改文件。
silent-hook/messages.no-binary.expected:
  source: apdbp8
  linted: fobpko
  text: 没有失败的请求
silent-hook/messages.no-binary.observed:
  source: 4p38rl
  linted: ifgzn9
  text: '{lost} 个请求失败'
silent-hook/messages.no-binary.happened:
  source: lyce1j
  linted: x0s5nx
  text: 这个镜像里既没有 `sleep`，也没有 shell，所以 `exec` 钩子没有可以用来等待的程序。
silent-hook/messages.no-binary.next:
  source: h5tsxi
  linted: 7ppe3m
  text: 哪种钩子不依赖镜像里的命令？
silent-hook/messages.short-hook.expected:
  source: apdbp8
  linted: fobpko
  text: 没有失败的请求
silent-hook/messages.short-hook.observed:
  source: 4p38rl
  linted: ifgzn9
  text: '{lost} 个请求失败'
silent-hook/messages.short-hook.happened:
  source: k1ckk1
  linted: unynk7
  text: 没有钩子把 SIGTERM 推迟到 kube-proxy 更新规则之后，所以有 {lost} 个请求失败。
silent-hook/messages.short-hook.next:
  source: o8anlb
  linted: un4ndf
  text: 删除后的 3.5 秒内仍会有请求到来。
silent-hook/messages.no-pods.expected:
  source: apdbp8
  linted: fobpko
  text: 没有失败的请求
silent-hook/messages.no-pods.observed:
  source: 4p38rl
  linted: ifgzn9
  text: '{lost} 个请求失败'
silent-hook/messages.no-pods.happened:
  source: lghyij
  linted: 2p8lsn
  text: Deployment `web` 没有就绪的 Pod，所以有 {lost} 个请求失败。
silent-hook/messages.no-pods.next:
  source: bw3c5n
  linted: ynpa92
  text: 用 `kubectl get deployment,pods` 看看还剩下什么。
silent-hook/messages.gap.expected:
  source: apdbp8
  linted: fobpko
  text: 没有失败的请求
silent-hook/messages.gap.observed:
  source: 4p38rl
  linted: ifgzn9
  text: '{lost} 个请求失败'
silent-hook/messages.gap.happened:
  source: b6h92f
  linted: 3a6wpc
  text: 发布过程中，Service 有一段时间没有就绪的端点，有 {lost} 个请求失败。
silent-hook/messages.gap.next:
  source: 32uahp
  linted: cdu2cl
  text: 保留默认的 `strategy`，它会先启动新 Pod，再删除旧 Pod。
silent-hook/messages.no-release.expected:
  source: qwjfkd
  linted: yz05el
  text: 发布替换了 Pod
silent-hook/messages.no-release.observed:
  source: 6annap
  linted: xbvn96
  text: 旧 Pod 还在
silent-hook/messages.no-release.happened:
  source: ccgj71
  linted: e7igvf
  text: 测试发布没有替换旧 Pod，所以没能验证钩子。
silent-hook/messages.no-release.next:
  source: 684fmo
  linted: 1icqba
  text: Deployment 必须还能滚动更新。
silent-hook/hints.0:
  source: vibqzy
  linted: 0lrr3f
  text: 用 `kubectl exec deploy/web -- sleep 5` 试一下钩子的命令。
silent-hook/hints.1:
  source: vfy4ny
  linted: fq2n90
  text: '改成 `preStop: { sleep: { seconds: 5 } }`，再运行 `kubectl apply -f web.yaml`。'
silent-hook/simplified.0:
  source: 57kf9h
  linted: 2l6hlk
  text: 加上钩子的那次发布仍可能有请求失败，因为旧 Pod 还没有这个钩子。
silent-hook/simplified.1:
  source: skd127
  linted: yprnz2
  text: 事件默认只保留一小时，发布后要尽快查看。
slow-proxy/task:
  source: llm953
  linted: jusijy
  text: |-
    # 请求和订单都要保住

    现在 kube-proxy 滞后 7.5 秒，保存订单需要 4 秒。**设置 `preStop` 和 `terminationGracePeriodSeconds`**，做到请求和订单都不丢失，并且 Pod 在 13 秒内退出。
slow-proxy/level.cue:
  source: iy9r8p
  linted: 3i9b0q
  text: 在时间轴上拖动 SIGTERM 和 SIGKILL。
slow-proxy/level.learned:
  source: k0cuy5
  linted: 2wfa4l
  text: '**优雅终止**。宽限期必须覆盖钩子加上应用收尾的时间。它是上限，不是固定的等待。可是，钩子说好休眠五秒，会不会一秒都没等？'
slow-proxy/level.controls.pause:
  source: ipfaiq
  linted: nw7n1g
  text: 发送 SIGTERM 前的秒数
slow-proxy/level.controls.grace:
  source: dutfwa
  linted: 6lbm02
  text: 发送 SIGKILL 前的秒数
slow-proxy/checks.no-lost.title:
  source: 7hinrv
  linted: f7mht3
  text: 没有请求失败
slow-proxy/checks.finishes.title:
  source: gwweoa
  linted: kmz8cv
  text: 订单全部保存
slow-proxy/checks.in-time.title:
  source: xxe2v9
  linted: bh4ckt
  text: Pod 在 13 秒内退出
slow-proxy/messages.no-lost.expected:
  source: apdbp8
  linted: fobpko
  text: 没有失败的请求
slow-proxy/messages.no-lost.observed:
  source: 4p38rl
  linted: ifgzn9
  text: '{lost} 个请求失败'
slow-proxy/messages.no-lost.happened:
  source: umfyf9
  linted: faxwbg
  text: 应用收到 SIGTERM 就停止监听，而 kube-proxy 仍在向它转发，所以有 {lost} 个请求失败。
slow-proxy/messages.no-lost.next:
  source: la5630
  linted: oz06a2
  text: 宽限期决定 SIGKILL 的时间，钩子决定 SIGTERM 的时间。
slow-proxy/messages.short-grace.expected:
  source: apdbp8
  linted: fobpko
  text: 没有失败的请求
slow-proxy/messages.short-grace.observed:
  source: 4p38rl
  linted: ifgzn9
  text: '{lost} 个请求失败'
slow-proxy/messages.short-grace.happened:
  source: vjbe5z
  linted: pu0wh8
  text: 宽限期只有 {seconds} 秒，比 kube-proxy 的延迟还短，所以 Pod 停得太早，有 {lost} 个请求失败。
slow-proxy/messages.short-grace.next:
  source: d8a2uj
  linted: xwg4r9
  text: SIGTERM 必须等这段延迟过去再来，而任何钩子都不能超出宽限期。
slow-proxy/messages.failed-hook.expected:
  source: apdbp8
  linted: fobpko
  text: 没有失败的请求
slow-proxy/messages.failed-hook.observed:
  source: 4p38rl
  linted: ifgzn9
  text: '{lost} 个请求失败'
slow-proxy/messages.failed-hook.happened:
  source: xpl2xh
  linted: zu0ba5
  text: '`preStop` 钩子执行失败，SIGTERM 到达时 kube-proxy 仍在向这个 Pod 转发，因此有 {lost} 个请求失败。'
slow-proxy/messages.failed-hook.next:
  source: tluc3h
  linted: nnkkql
  text: '`exec` 钩子的程序和参数要分成多项来写。`sleep` 钩子则不需要任何程序。'
slow-proxy/messages.no-lost/unused.expected:
  source: daiioq
  linted: 9fr629
  text: Pod 在删除前一直处理请求
slow-proxy/messages.no-lost/unused.observed:
  source: w7toa4
  linted: 166l0w
  text: 它没有收到请求
slow-proxy/messages.no-lost/unused.happened:
  source: 0e4c7b
  linted: q8rybi
  text: '`web` 不是 Service 的就绪端点，所以没有收到任何请求。'
slow-proxy/messages.no-lost/unused.next:
  source: opp85f
  linted: evg6fn
  text: Pod 必须正常运行且就绪，名称和标签保持不变。
slow-proxy/messages.finishes.expected:
  source: sljzet
  linted: tgo35i
  text: 收尾完成
slow-proxy/messages.finishes.observed:
  source: eev22w
  linted: rs9st7
  text: 收尾被 SIGKILL 打断
slow-proxy/messages.finishes.happened:
  source: yh1ki5
  linted: buru9r
  text: 应用还在保存订单，宽限期就到了，收尾被 SIGKILL 打断。
slow-proxy/messages.finishes.next:
  source: bytpj6
  linted: fl4c6z
  text: 宽限期扣掉钩子的耗时，剩下的才是收尾的时间。
slow-proxy/messages.finishes/no-signal.expected:
  source: sljzet
  linted: tgo35i
  text: 收尾完成
slow-proxy/messages.finishes/no-signal.observed:
  source: qiekc3
  linted: sqagod
  text: 收尾没有开始
slow-proxy/messages.finishes/no-signal.happened:
  source: klxarh
  linted: l1wmo1
  text: 测试结束时钩子还在运行，所以应用没有收到 SIGTERM。
slow-proxy/messages.finishes/no-signal.next:
  source: 5ck2or
  linted: ug9grj
  text: 钩子只需要等到流量摘除。
slow-proxy/messages.in-time.expected:
  source: dwvvi4
  linted: vpupio
  text: 13 秒内退出
slow-proxy/messages.in-time.observed:
  source: mc1i9c
  linted: bx8rz3
  text: '{seconds} 秒后才退出'
slow-proxy/messages.in-time.happened:
  source: 5bfl5c
  linted: ukcky3
  text: Pod 用了 {seconds} 秒才退出，目标是 13 秒。
slow-proxy/messages.in-time.next:
  source: 1xlusy
  linted: 46ycrq
  text: 宽限期没用完不会推迟退出，钩子却是多等一秒就晚退一秒。
slow-proxy/messages.in-time/running.expected:
  source: dwvvi4
  linted: vpupio
  text: 13 秒内退出
slow-proxy/messages.in-time/running.observed:
  source: ach4tl
  linted: rvge71
  text: 它仍在运行
slow-proxy/messages.in-time/running.happened:
  source: mfx6uj
  linted: ibnjc3
  text: 测试结束时 Pod 仍在运行，目标是 13 秒内退出。
slow-proxy/messages.in-time/running.next:
  source: 1xlusy
  linted: 46ycrq
  text: 宽限期没用完不会推迟退出，钩子却是多等一秒就晚退一秒。
slow-proxy/milestones.fewer.gained:
  source: svojus
  linted: uyzwpz
  text: 有进展：失败的请求变少了。
slow-proxy/hints.0:
  source: i9kme7
  linted: yptvk4
  text: 休眠时间要略大于 7.5 秒，宽限期要比它至少再多 4 秒。
slow-proxy/simplified.0:
  source: btuapy
  linted: n3yfg0
  text: 负载高时，实际的收尾会更久，所以宽限期要多留余量。
slow-proxy/simplified.1:
  source: bkw0k7
  linted: th31og
  text: 图中的订单表示收尾进度，每张代表八分之一。
zero-downtime/task:
  source: 70wjym
  linted: kbov2v
  text: |-
    # 不停机发布

    先发布了一个有问题的版本，9 秒后是修复版。**修改 `web.yaml`**，做到始终有三个 Pod 就绪、没有请求失败、每次收尾都能完成，并在问题版本发布后的 15 秒内发布完毕。Pod 删除后，kube-proxy 还会向它转发 2.5 秒，收尾需要 4 秒。
zero-downtime/level.learned:
  source: xu7b4a
  linted: k4xf9t
  text: '**不停机发布**。`maxUnavailable: 0` 保证新 Pod 就绪后才删除旧 Pod；钩子和宽限期保证旧 Pod 平稳退出。'
zero-downtime/steps.enough:
  source: 1khqkp
  linted: xuni0c
  text: 发布了有问题的版本后，就绪的 Pod 一直不够，直到修复版上线。**始终保持三个 Pod 就绪**，然后提交文件。
zero-downtime/steps.no-lost:
  source: euqnos
  linted: niwf77
  text: Pod 删除后，kube-proxy 还会向它转发 2.5 秒。**不要让任何请求失败**。
zero-downtime/steps.finishes:
  source: hgi78z
  linted: rlytwg
  text: 应用收尾需要 4 秒。**让每次收尾都能完成**。
zero-downtime/steps.in-time:
  source: o4433t
  linted: 4sla25
  text: 发布已经安全了，但还太慢。**在 15 秒内替换所有 Pod**。
zero-downtime/checks.enough.title:
  source: bnzl5f
  linted: slrkby
  text: 始终有 3 个就绪
zero-downtime/checks.no-lost.title:
  source: 7hinrv
  linted: f7mht3
  text: 没有请求失败
zero-downtime/checks.finishes.title:
  source: en9hbs
  linted: z0guvx
  text: 每次收尾都能完成
zero-downtime/checks.in-time.title:
  source: tbq0a6
  linted: l5kugs
  text: 15 秒内全部替换
zero-downtime/messages.enough.expected:
  source: hxkyju
  linted: uy7ip6
  text: 至少 3 个 Pod 就绪
zero-downtime/messages.enough.observed:
  source: fvu7vo
  linted: hn73ma
  text: '{ready} 个就绪'
zero-downtime/messages.enough.happened:
  source: ymeec5
  linted: 561uy3
  text: 发布期间，就绪端点降到了 {ready} 个。
zero-downtime/messages.enough.next:
  source: siopuz
  linted: 6obyn7
  text: 哪个配置允许旧 Pod 在新 Pod 就绪之前退出？
zero-downtime/messages.unready.expected:
  source: hxkyju
  linted: uy7ip6
  text: 至少 3 个 Pod 就绪
zero-downtime/messages.unready.observed:
  source: fvu7vo
  linted: hn73ma
  text: '{ready} 个就绪'
zero-downtime/messages.unready.happened:
  source: 3q0ycz
  linted: 77j3od
  text: 发布还没开始，三个 Pod 中就只有 {ready} 个就绪。
zero-downtime/messages.unready.next:
  source: wie70y
  linted: ke35s6
  text: 你的哪项修改让 Pod 无法运行或无法就绪？
zero-downtime/messages.none-left.expected:
  source: hxkyju
  linted: uy7ip6
  text: 至少 3 个 Pod 就绪
zero-downtime/messages.none-left.observed:
  source: exlys4
  linted: 0a4fez
  text: 没有 Pod 就绪
zero-downtime/messages.none-left.happened:
  source: cf4k0a
  linted: xdvfmp
  text: 新 Pod 还没就绪，正常的 Pod 就全被删除了，所以 Service 没有就绪的端点。
zero-downtime/messages.none-left.next:
  source: siopuz
  linted: 6obyn7
  text: 哪个配置允许旧 Pod 在新 Pod 就绪之前退出？
zero-downtime/messages.no-lost.expected:
  source: apdbp8
  linted: fobpko
  text: 没有失败的请求
zero-downtime/messages.no-lost.observed:
  source: 4p38rl
  linted: ifgzn9
  text: '{lost} 个请求失败'
zero-downtime/messages.no-lost.happened:
  source: 8l98bd
  linted: v0vpqp
  text: 删除的 Pod 已停止监听，kube-proxy 却还在向它们转发，所以有 {lost} 个请求失败。
zero-downtime/messages.no-lost.next:
  source: 6za3sa
  linted: hzzheg
  text: Pod 删除后何时收到 SIGTERM，由什么决定？
zero-downtime/messages.no-probe.expected:
  source: apdbp8
  linted: fobpko
  text: 没有失败的请求
zero-downtime/messages.no-probe.observed:
  source: 4p38rl
  linted: ifgzn9
  text: '{lost} 个请求失败'
zero-downtime/messages.no-probe.happened:
  source: 32uj4g
  linted: 5sc2f0
  text: 没有就绪探针，新 Pod 还没开始监听就会收到请求，有 {lost} 个请求失败。
zero-downtime/messages.no-probe.next:
  source: ilr2d8
  linted: ipuaye
  text: 恢复 `readinessProbe`。
zero-downtime/messages.finishes.expected:
  source: loho8a
  linted: 5j2t1u
  text: 收尾全部完成
zero-downtime/messages.finishes.observed:
  source: 4g7e1z
  linted: m3vn5v
  text: 退出码 137
zero-downtime/messages.finishes.happened:
  source: x81mbp
  linted: o4hbi0
  text: 旧 Pod 的收尾还没完成，就被 SIGKILL 杀死了，退出码是 137。
zero-downtime/messages.finishes.next:
  source: uxn0cd
  linted: 47yssf
  text: 留给收尾的时间有多少？
zero-downtime/messages.finishes/running.expected:
  source: loho8a
  linted: 5j2t1u
  text: 收尾全部完成
zero-downtime/messages.finishes/running.observed:
  source: z5zmsn
  linted: qc4lxi
  text: 还有旧 Pod 在运行
zero-downtime/messages.finishes/running.happened:
  source: 2mspak
  linted: p0ezen
  text: 发布结束两分钟后，还有旧 Pod 处于 Terminating 状态，这会拖慢每一次节点排空。
zero-downtime/messages.finishes/running.next:
  source: 5ck2or
  linted: ug9grj
  text: 钩子只需要等到流量摘除。
zero-downtime/messages.in-time.expected:
  source: t5xrvp
  linted: qop5qr
  text: 15 秒内有三个新 Pod
zero-downtime/messages.in-time.observed:
  source: aqyg5x
  linted: 2kmuj6
  text: 用时更长
zero-downtime/messages.in-time.happened:
  source: wy2dq3
  linted: 692sdq
  text: 15 秒过去了，发布还没有完成。
zero-downtime/messages.in-time.next:
  source: cxyq8z
  linted: wvbxpi
  text: 一次会启动几个新 Pod？
zero-downtime/messages.min-ready.expected:
  source: t5xrvp
  linted: qop5qr
  text: 15 秒内有三个新 Pod
zero-downtime/messages.min-ready.observed:
  source: aqyg5x
  linted: 2kmuj6
  text: 用时更长
zero-downtime/messages.min-ready.happened:
  source: b28fub
  linted: 3mo9zv
  text: 发布超时了，而且每个新 Pod 就绪后，`minReadySeconds` 还会让它再等一段时间。
zero-downtime/messages.min-ready.next:
  source: alelzi
  linted: 0yc9py
  text: 去掉这项设置。
zero-downtime/messages.replicas.expected:
  source: 1junjd
  linted: ij4g03
  text: 3 个副本
zero-downtime/messages.replicas.observed:
  source: 77j2tg
  linted: 8dno9m
  text: 副本数变了
zero-downtime/messages.replicas.happened:
  source: t9j82u
  linted: d2qi8r
  text: Deployment 要求的副本数不再是三个了。
zero-downtime/messages.replicas.next:
  source: 5z7eys
  linted: k86ozs
  text: 恢复 `replicas`，任务不允许修改它。
zero-downtime/hints.0:
  source: i42hge
  linted: ylusru
  text: 把 `maxUnavailable` 设为 0，再把 `maxSurge` 调大到一批就能完成。
zero-downtime/hints.1:
  source: dkmxtv
  linted: btjomo
  text: 加上 `preStop` 钩子，休眠时间要超过 2.5 秒，宽限期还要比它至少长 4 秒。
zero-downtime/simplified.0:
  source: yovjnq
  linted: ne3dgn
  text: 超过 `progressDeadlineSeconds` 后，Deployment 只会报告发布卡住，不会自动回滚。
zero-downtime/simplified.1:
  source: qy085f
  linted: bl58bj
  text: 两个版本只有 `START_SECONDS` 不同，它决定应用多久之后开始监听。
quiz.default-grace.stem:
  source: 2y4qqn
  linted: m97z2y
  text: 某个 Pod 的清单没有设置 `terminationGracePeriodSeconds`。它的宽限期是多少秒？
quiz.default-grace.explanations.right:
  source: sdc919
  linted: rmoc0m
  text: 默认是 30 秒，preStop 钩子和应用的停止过程都必须在这段时间内完成。
quiz.default-grace.explanations.wrong:
  source: nunmra
  linted: ue61zq
  text: API 服务器会填入默认值 30 秒，用 `kubectl get pod -o yaml` 就能看到。
quiz.default-grace.explanations.termination/grace-is-always-used:
  source: 95mh2p
  linted: 3cu0k2
  text: 10 秒是 `docker stop` 的默认值。Kubernetes 默认最多等 30 秒。
quiz.default-grace.explanations.termination/term-always-ends:
  source: 88dbzm
  linted: p9137l
  text: 每个 Pod 都有宽限期。如果清单里没有设置，就是 30 秒。
quiz.new-requests.stem:
  source: d3lldu
  linted: cj7h72
  text: Service 后端有两个 Pod，你删除了其中一个。它的应用收到 SIGTERM 后 0.1 秒就退出，而 kube-proxy 晚了 2 秒才得知变化。这几秒里的新请求会怎样？
quiz.new-requests.options.removed-first:
  source: m1pcaw
  linted: 6y2ua3
  text: 没有请求发往被删除的 Pod
quiz.new-requests.options.until-proxies:
  source: 8ceqvd
  linted: icv1aw
  text: 大约一半失败
quiz.new-requests.options.connections-move:
  source: 79beo6
  linted: flnyr4
  text: 大约一半转到另一个 Pod 重试
quiz.new-requests.explanations.removed-first:
  source: kp2c3u
  linted: 1lbapd
  text: kubelet 不等 kube-proxy 就发送 SIGTERM，所以规则还没更新，应用就退出了。
quiz.new-requests.explanations.until-proxies:
  source: 00fgum
  linted: q63b96
  text: 规则更新之前，大约一半的连接仍会发给已经停止监听的 Pod。
quiz.new-requests.explanations.connections-move:
  source: 3wehj9
  linted: k2j1p3
  text: Service 不会换一个 Pod 重试。连接会失败，只能由客户端重试。
quiz.time-left.stem:
  source: nzdzsc
  linted: y9x2h2
  text: preStop 钩子耗时 {hook} 秒，宽限期为 {grace} 秒。从 SIGTERM 到 SIGKILL，应用有多少秒时间？
quiz.time-left.explanations.right:
  source: xqpp95
  linted: fpj2ke
  text: 宽限期从删除时开始计算。钩子用掉 {hook} 秒，还剩 {left} 秒。
quiz.time-left.explanations.wrong:
  source: k1umlj
  linted: 2zzyfq
  text: SIGKILL 在删除后 {grace} 秒到来，SIGTERM 在钩子结束时到来，所以要减去钩子的耗时。
quiz.time-left.explanations.termination/pre-stop-adds-to-grace:
  source: iobdq3
  linted: 4doycn
  text: 钩子没有额外的时间。它在宽限期内运行，留给应用的时间会相应减少。
quiz.time-left.explanations.termination/hook-always-finishes:
  source: 26lbad
  linted: qrv7h5
  text: 只有钩子耗尽宽限期时，才用得上最短 2 秒的规定。而这个钩子 {hook} 秒后就结束了。
quiz.forced-process.stem:
  source: fkmxhz
  linted: ukfue1
  text: 某个应用会忽略 SIGTERM。`kubectl delete pod app --force --grace-period=0` 刚刚返回，节点上的进程会怎样？
quiz.forced-process.options.may-run-on:
  source: cbf4v5
  linted: icjskg
  text: 还会继续运行几秒
quiz.forced-process.options.gone:
  source: ld0mjm
  linted: wolfza
  text: 已经被杀死了
quiz.forced-process.options.waits:
  source: 4g6i74
  linted: nhypop
  text: 还会继续运行整整 30 秒
quiz.forced-process.explanations.may-run-on:
  source: 4tqvuf
  linted: c5kvvn
  text: 对象先被移除。随后 kubelet 察觉到，发送 SIGTERM，2 秒后再杀死进程。
quiz.forced-process.explanations.gone:
  source: 4tz2fi
  linted: rq7t0q
  text: 强制删除不会等待节点。kubectl 甚至会警告说，该资源可能还在继续运行。
quiz.forced-process.explanations.waits:
  source: gkkx3v
  linted: on7s1y
  text: 这条命令把宽限期改成了 0，kubelet 再把它提高到最短的 2 秒。
quiz.empty-dir.stem:
  source: q3rghj
  linted: h0pklg
  text: Pod `app` 向 emptyDir 卷写入了 `/work/kept`。你删除这个 Pod，再用同一份清单重新创建。`kubectl exec app -- ls /work` 会列出什么？
quiz.empty-dir.options.kept:
  source: 38s7u9
  linted: jyo4fh
  text: 无论在哪个节点，都有这个文件
quiz.empty-dir.options.kept-on-node:
  source: e1g00h
  linted: 4j7c3a
  text: 如果还是原来的节点，就有这个文件
quiz.empty-dir.options.gone:
  source: hy4sgk
  linted: x3alul
  text: 无论在哪个节点，都是空的
quiz.empty-dir.explanations.kept:
  source: rq8wk0
  linted: d4zyy6
  text: 一个 emptyDir 只属于一个 Pod。新 Pod 虽然同名，却是另一个对象。
quiz.empty-dir.explanations.kept-on-node:
  source: 8c9bro
  linted: w12l47
  text: kubelet 会把这个目录随 Pod 一起删除。emptyDir 只在容器重启时才会保留。
quiz.empty-dir.explanations.gone:
  source: e3h8j0
  linted: 138lyw
  text: emptyDir 的生命周期与 Pod 相同，所以新 Pod 得到的是一个新的空目录。
quiz.phase.stem:
  source: rx2iha
  linted: qrx6sj
  text: 一个 Pod 显示为 `Terminating`，它的容器正在完成收尾工作。它的 `status.phase` 是什么？
quiz.phase.options.running:
  source: d6ar3v
  linted: 3uhvzy
  text: Running
quiz.phase.options.terminating:
  source: k6zyt5
  linted: h8hk9i
  text: Terminating
quiz.phase.options.unknown:
  source: s37rnb
  linted: 04o3q9
  text: Unknown
quiz.phase.explanations.running:
  source: nbuezh
  linted: 7cba9o
  text: 容器退出之前，阶段一直是 Running。kubectl 显示 Terminating，是因为设置了 deletionTimestamp。
quiz.phase.explanations.terminating:
  source: sbol0t
  linted: rs2u85
  text: Terminating 不是阶段。Pod 设置了 deletionTimestamp 时，kubectl 就会显示这个词。
quiz.phase.explanations.unknown:
  source: inbzc0
  linted: wvvz3d
  text: Unknown 表示无法获取 Pod 的状态，而这里的 kubelet 在正常上报。
quiz.no-data-lost.stem:
  source: 7upsn6
  linted: 995bjw
  text: 同事说，终止 Pod 不可能丢数据。这个 Pod 的应用收到 SIGTERM 后会完成写入。下列哪些情况仍可能导致写入中断？选出所有正确的选项。
quiz.no-data-lost.options.grace-over:
  source: l4b4xv
  linted: nvp3uz
  text: 宽限期耗尽
quiz.no-data-lost.options.node-dies:
  source: r3nsgo
  linted: h899hx
  text: 节点断电
quiz.no-data-lost.options.handler-ends:
  source: kwwn09
  linted: 59z0zk
  text: SIGTERM 处理函数执行完毕
quiz.no-data-lost.options.forced:
  source: kscsvv
  linted: mfmh10
  text: Pod 被强制删除
quiz.no-data-lost.options.hook-ends:
  source: dr4h7f
  linted: 02glhn
  text: preStop 钩子执行完毕
quiz.no-data-lost.explanations.grace-over:
  source: wsp5yn
  linted: 3bypn2
  text: 宽限期耗尽时，运行时会发送 SIGKILL，无论进程执行到哪里都会立即停止。
quiz.no-data-lost.explanations.node-dies:
  source: 9w6ah0
  linted: 3lkyrl
  text: 断电没有任何预警，所以应用必须能靠磁盘上已有的内容恢复。
quiz.no-data-lost.explanations.handler-ends:
  source: y2wydx
  linted: 91k4ap
  text: 处理函数执行完毕，说明工作已经做完，退出的时机是应用自己选的。
quiz.no-data-lost.explanations.forced:
  source: re0pi9
  linted: kzpqf4
  text: 强制删除在 SIGKILL 之前只留 2 秒，可能不够完成一次写入。
quiz.no-data-lost.explanations.hook-ends:
  source: 0ion8c
  linted: 9tkgyk
  text: 钩子之后是 SIGTERM，应用仍然可以在宽限期内完成收尾。
quiz.order.stem:
  source: gzqsmp
  linted: eo7c1z
  text: 删除一个带有 preStop 钩子的 Pod。把下列步骤按顺序排好。
quiz.order.options.object-gone:
  source: pvx25k
  linted: yh8kr8
  text: 移除对象
quiz.order.options.term:
  source: 0x8rd1
  linted: 11vbgt
  text: 发送 SIGTERM
quiz.order.options.exit:
  source: 44e7ag
  linted: 2u68rp
  text: 容器结束
quiz.order.options.hook:
  source: u5r2a1
  linted: vbwvor
  text: preStop 钩子开始执行
quiz.order.options.timestamp:
  source: bso8tn
  linted: g2u2w2
  text: 设置 deletionTimestamp
quiz.order.explanations.right:
  source: vlen1g
  linted: ezcr5c
  text: API 服务器先标记 Pod。随后 kubelet 执行钩子，向容器发送信号，等它退出，最后移除对象。
quiz.order.explanations.wrong:
  source: 4qvh0q
  linted: p5jpx2
  text: 打上删除标记后才执行钩子，钩子结束后才发送信号，而对象会一直保留到容器退出。
quiz.order.explanations.termination/term-before-hook:
  source: ovrhvq
  linted: p6js94
  text: 钩子结束后才会发送 SIGTERM，而移除对象是最后一步。
quiz.sidecars.stem:
  source: malb1x
  linted: ad5rc7
  text: 某个 Pod 依次列出了 `proxy` 和 `logger` 两个原生边车容器，另外还有容器 `app`。删除这个 Pod 时，它们按什么顺序收到 SIGTERM？
quiz.sidecars.options.proxy:
  source: cby95f
  linted: tbs4gn
  text: proxy
quiz.sidecars.options.logger:
  source: vj1m8x
  linted: mcymii
  text: logger
quiz.sidecars.options.app:
  source: 0ri3pj
  linted: tedok2
  text: app
quiz.sidecars.explanations.right:
  source: 40jngo
  linted: niotmk
  text: 应用可能还需要边车容器，所以最先停止。随后，边车容器按与启动相反的顺序停止。
quiz.sidecars.explanations.wrong:
  source: 49j9tm
  linted: 22nvml
  text: 边车容器会等到普通容器全部退出，然后最后启动的那个最先停止。
quiz.sidecars.explanations.termination/same-order-as-start:
  source: 1tayoq
  linted: qgo71n
  text: 停止顺序与启动顺序相反，所以 app 最先，proxy 最后。
quiz.killed-code.stem:
  source: 1bawrv
  linted: wy0sfx
  text: 宽限期结束时，某个容器仍在运行，于是被杀死。它的退出码是多少？
quiz.killed-code.explanations.right:
  source: uwkzm6
  linted: 225zv7
  text: 进程被信号杀死时，退出码是 128 加上信号的编号，而 SIGKILL 的编号是 9。
quiz.killed-code.explanations.wrong:
  source: dakp1k
  linted: vlucst
  text: 退出码是 128 加上杀死进程的那个信号的编号，这里是 SIGKILL（9）。
quiz.killed-code.explanations.termination/term-always-ends:
  source: ckevc4
  linted: k248y3
  text: 143 是 128 + 15，表示进程是被 SIGTERM 终止的。而这个进程一直撑到了 SIGKILL。
quiz.killed-code.explanations.termination/nothing-is-lost:
  source: q9z52z
  linted: w4s72v
  text: 退出码 0 表示应用正常退出。被杀死的进程无法自己决定退出码。
quiz.only-terminating.stem:
  source: 5h8p2k
  linted: zl4z58
  text: 某个 Service 唯一的 Pod 正在终止。它的 preStop 钩子在休眠，应用仍在提供服务。这时发往 Service 的新连接会怎样？
quiz.only-terminating.options.refused:
  source: 51oafz
  linted: xlplr7
  text: 被拒绝
quiz.only-terminating.options.waits:
  source: wactm4
  linted: dykvpt
  text: 等待新的 Pod
quiz.only-terminating.options.answered:
  source: dra2w6
  linted: jw2a2k
  text: 仍会转发给这个 Pod
quiz.only-terminating.explanations.refused:
  source: 5bmn6e
  linted: ldpao6
  text: 只有所有端点都不再提供服务时，连接才会被拒绝。这个端点虽然正在终止，但仍在提供服务。
quiz.only-terminating.explanations.waits:
  source: iejzs2
  linted: 01gov8
  text: Service 不会让连接排队。连接要么被转发，要么立即被拒绝。
quiz.only-terminating.explanations.answered:
  source: sz8f5b
  linted: irrq5n
  text: 没有就绪的端点时，kube-proxy 会用正在终止但仍能提供服务的端点兜底。
quiz.shortened.stem:
  source: 0rgpj3
  linted: e8k59c
  text: 某个 Pod 的宽限期为 30 秒，并且会忽略 SIGTERM。删除它 5 秒后，你又加上 `--grace-period=2` 删了一次。在使用 containerd 的 Kubernetes 1.36 上，从第一次删除算起，它的容器多久后结束？
quiz.shortened.options.at-7:
  source: qp5nra
  linted: 1dzuoq
  text: 7 秒后
quiz.shortened.options.at-30:
  source: xn7t8j
  linted: 7cw6ux
  text: 30 秒后
quiz.shortened.options.at-5:
  source: 8hm7rx
  linted: kjf2ri
  text: 5 秒后
quiz.shortened.explanations.at-7:
  source: 4x5fdv
  linted: 4s7sgs
  text: 对象上显示的是较短的宽限期，但运行时已经在按原来的截止时间停止容器了。
quiz.shortened.explanations.at-30:
  source: gmoyc8
  linted: 8urfyp
  text: 第二次删除只更新了对象。已经开始的停止过程仍沿用原来的截止时间。
quiz.shortened.explanations.at-5:
  source: so50ny
  linted: rlomj2
  text: 删除对象不会立即杀死进程。运行时会继续等到原来的截止时间。
quiz.shell-first.stem:
  source: t5f2uk
  linted: 3392et
  text: 某个容器运行 `sh -c "web-app; echo over"`。`web-app` 如果收到 SIGTERM，会在 2 秒后退出。删除 Pod 时会发生什么？
quiz.shell-first.options.drains:
  source: a4244o
  linted: ib4ovf
  text: web-app 在 2 秒内停止
quiz.shell-first.options.nothing:
  source: o2ybvv
  linted: v20ux4
  text: 两者都一直运行到宽限期结束
quiz.shell-first.options.ends:
  source: 9l0qfk
  linted: gszw3d
  text: shell 和 web-app 都立即结束
quiz.shell-first.explanations.drains:
  source: wtr9j1
  linted: 7ps53a
  text: web-app 根本收不到信号。信号发给了 PID 1，也就是 shell，而它不会转发。
quiz.shell-first.explanations.nothing:
  source: f0xrmr
  linted: moj3i9
  text: shell 是 PID 1，又没有注册处理函数，所以内核会丢弃 SIGTERM。只有 SIGKILL 才能结束这个容器。
quiz.shell-first.explanations.ends:
  source: s1ps6l
  linted: r041yp
  text: SIGTERM 能终止普通的 shell，但对于没有注册处理函数的 PID 1，内核会丢弃这个信号。
quiz.endpoint.stem:
  source: 8kkk3f
  linted: is6yi1
  text: Service 后端的某个 Pod 正在终止，它的就绪探针仍然成功。在 EndpointSlice 中，该端点的 conditions 是什么？
quiz.endpoint.options.marked:
  source: rbfsou
  linted: xc70d7
  text: 'ready: false, serving: true, terminating: true'
quiz.endpoint.options.removed:
  source: f5m9oq
  linted: kehskt
  text: 没有，因为端点已经移除
quiz.endpoint.options.unchanged:
  source: g76zlh
  linted: rqmixc
  text: 'ready: true, serving: true, terminating: false'
quiz.endpoint.explanations.marked:
  source: evt7zk
  linted: vgdg1e
  text: 正在终止的端点会标记为未就绪，而 serving 仍然反映就绪探针的结果。
quiz.endpoint.explanations.removed:
  source: c0a602
  linted: h3pkiu
  text: Pod 结束之前，地址一直留在 EndpointSlice 中，只是打上了标记。
quiz.endpoint.explanations.unchanged:
  source: blqit5
  linted: p44ou4
  text: Pod 一有 deletionTimestamp，控制器就会标记端点，与探针的结果无关。
quiz.stop-signal.stem:
  source: u0isby
  linted: f0wit9
  text: 某个容器的镜像指定了 `STOPSIGNAL SIGQUIT`。删除 Pod 时，它的 PID 1 最先收到哪个信号？
quiz.stop-signal.explanations.term:
  source: jwrmxc
  linted: kuwsxu
  text: SIGTERM 只是默认值，适用于没有指定停止信号的镜像。
quiz.stop-signal.explanations.quit:
  source: 367w0h
  linted: k2w8sl
  text: 运行时会用镜像指定的停止信号代替 SIGTERM，其余流程不变。
quiz.stop-signal.explanations.kill:
  source: b07kgw
  linted: 7hdqp4
  text: 只有宽限期结束时容器仍在运行，才会发送 SIGKILL。
quiz.who-closes.stem:
  source: 50n5ds
  linted: wt63vt
  text: Pod 终止时，没处理完的请求和写了一半的文件由谁负责收尾？
quiz.who-closes.options.kubelet:
  source: fl3nye
  linted: mnm0qq
  text: 由 kubelet 在发送信号前完成
quiz.who-closes.options.proxy:
  source: i1g61q
  linted: tvo638
  text: 由 kube-proxy 在更新规则时完成
quiz.who-closes.options.program:
  source: 8kn4qz
  linted: m988jy
  text: 由应用在收到信号后完成
quiz.who-closes.explanations.kubelet:
  source: jpdjmf
  linted: g1r37q
  text: kubelet 只是执行钩子、发送信号，然后等待。它并不知道应用在做什么。
quiz.who-closes.explanations.proxy:
  source: 84anix
  linted: 0y752o
  text: kube-proxy 只改变新连接的去向，既不会替应用处理完请求，也不会碰文件。
quiz.who-closes.explanations.program:
  source: z47hg0
  linted: asv2qb
  text: 只有应用知道哪些事还没做完。Kubernetes 只负责发出信号、留出时间。
quiz.hook-without-sleep.stem:
  source: qtnv7m
  linted: 3j9fk6
  text: |-
    某个容器的 preStop 钩子是 `exec: { command: [sleep, "10"] }`。自从镜像精简到只剩一个二进制文件，滚动更新时就会丢请求。

    ```text
    LAST SEEN   TYPE      REASON              OBJECT    MESSAGE
    31s         Warning   FailedPreStopHook   Pod/web   PreStopHook failed
    ```

    怎样改才有用？
quiz.hook-without-sleep.options.grace:
  source: kfkl3t
  linted: moqdpb
  text: 延长 Pod 的宽限期
quiz.hook-without-sleep.options.shell:
  source: ftro7b
  linted: fs7rg8
  text: 通过 `sh -c` 执行命令
quiz.hook-without-sleep.options.action:
  source: teo2al
  linted: kkpvy1
  text: 用 `sleep` 代替 `exec`
quiz.hook-without-sleep.explanations.grace:
  source: 6e1lav
  linted: m8diwc
  text: 宽限期是时间上限，不是延迟。钩子一失败，SIGTERM 马上就到。
quiz.hook-without-sleep.explanations.shell:
  source: 2mxsgr
  linted: 1lhyit
  text: '`exec` 钩子在容器里运行，而这个镜像里也没有 shell。'
quiz.hook-without-sleep.explanations.action:
  source: mtzvbg
  linted: u7v4ax
  text: 镜像里已经没有 `sleep` 程序。`sleep` 钩子由 kubelet 自己执行，用不到它。
quiz.pause-too-long.stem:
  source: tkekws
  linted: ncs406
  text: |-
    这个 worker 收到 SIGTERM 后会在日志里输出 `saving`，再花 20 秒收尾。每次滚动更新都会留下写了一半的文件。

    ```yaml
    spec:
      containers:
        - name: worker
          image: worker:7
          lifecycle:
            preStop:
              sleep: { seconds: 20 }
    ```

    问题出在哪里？
quiz.pause-too-long.options.grace:
  source: d737xg
  linted: 46353o
  text: 宽限期太短
quiz.pause-too-long.options.hook:
  source: r02nmc
  linted: 91oemb
  text: 钩子休眠的时间太短
quiz.pause-too-long.options.signal:
  source: qltwah
  linted: cfwmdo
  text: 信号没有传到 worker
quiz.pause-too-long.explanations.grace:
  source: dq8785
  linted: v943gm
  text: 默认的 30 秒里，钩子占了 20 秒，所以保存到一半就会收到 SIGKILL。宽限期要超过 40 秒。
quiz.pause-too-long.explanations.hook:
  source: 8702sg
  linted: g92bzw
  text: 钩子结束后才开始保存，钩子越长，留给保存的时间就越少。
quiz.pause-too-long.explanations.signal:
  source: so2e9g
  linted: 42poax
  text: worker 输出了 `saving`，说明信号处理函数已经开始运行。
quiz.helper-gone.stem:
  source: skbuh4
  linted: bvchrj
  text: |-
    收到 SIGTERM 后，`worker` 需要 5 秒收尾，然后通过 `localhost` 上的 `proxy` 保存结果。每次滚动更新，这个连接都被拒绝。

    ```yaml
    spec:
      containers:
        - name: worker
          image: worker:7
        - name: proxy
          image: db-proxy:2
    ```

    问题出在哪里？
quiz.helper-gone.options.together:
  source: fvth7d
  linted: yaboh1
  text: 两个容器同时收到信号
quiz.helper-gone.options.order:
  source: btqcuw
  linted: a89f9m
  text: 容器的排列顺序不对
quiz.helper-gone.options.network:
  source: bsfin7
  linted: rh613d
  text: 正在终止的 Pod 会被断网
quiz.helper-gone.explanations.together:
  source: l6bqbe
  linted: npl75e
  text: 普通容器是一起停止的，到那时代理已经退出了。把它改成边车容器，它就会在 worker 之后停止。
quiz.helper-gone.explanations.order:
  source: wm4qe9
  linted: cmt9pc
  text: 顺序只对边车容器有影响。`containers` 下的容器不管怎么排，kubelet 都会同时停止它们。
quiz.helper-gone.explanations.network:
  source: 02x74w
  linted: 3z86d2
  text: Pod 只是从 Service 中摘除了。在所有容器退出之前，它的地址和 `localhost` 都还能用。
quiz.save-cut-short.stem:
  source: bsfady
  linted: 3u72zp
  text: '`{pod}` 收到 SIGTERM 后需要 {save} 秒多一点来保存工作，却在完成之前就被杀掉了。请修复，并保留 {hook} 秒的 preStop 钩子。'
quiz.save-cut-short.explanations.right:
  source: m55zu9
  linted: 7xzl47
  text: 宽限期从删除时算起，所以既要容纳 {hook} 秒的休眠，又要容纳随后 {save} 秒的保存。设得宽裕一些不会造成任何延迟。
quiz.save-cut-short.explanations.wrong:
  source: wkyrkr
  linted: 3mbbcp
  text: 从删除时算起，保存要到第几秒才能结束？在那之前，容器会遇到什么？
quiz.save-cut-short.explanations.hook:
  source: xwsb3p
  linted: hizuqk
  text: preStop 钩子仍须把 SIGTERM 推迟 {hook} 秒，现在却做不到了。
quiz.save-cut-short.explanations.save:
  source: xkiipo
  linted: us6qn6
  text: 现在应用还没用满保存所需的 {save} 秒就退出了。
quiz.find-pid-one.stem:
  source: 8ebpgo
  linted: 0t1x83
  text: '`{pod}` 中的应用在笔记本电脑上收到 SIGTERM 就立即退出，在这个 Pod 里却总要 30 秒才能停止。请到正在运行的容器里，用命令查出是哪个进程收到了信号。'
quiz.find-pid-one.explanations.right:
  source: 3nxkem
  linted: u0vhab
  text: 只有 PID 1 会收到信号，这里它是 `sh`，不会转发信号。脚本里应当写 `exec web-app`。
quiz.find-pid-one.explanations.wrong:
  source: 4d71ft
  linted: 381za7
  text: 信号只发给一个特定的进程，所以要在容器里运行一条能列出进程的命令。
quiz.find-pid-one.explanations.spec:
  source: 1kthe4
  linted: rgy8lz
  text: Pod 的 spec 只说明启动了什么，而那个程序之后可能已把自己替换掉了。请查看正在运行的容器。
quiz.one-slow-deletion.stem:
  source: t83oac
  linted: kpl9w1
  text: 今天，Pod `{pod}` 收到 SIGTERM 后需要 {save} 秒多一点才能完成工作。请删除它，但不要打断这项工作。
quiz.one-slow-deletion.explanations.right:
  source: unvc3v
  linted: 5ykd5m
  text: '`--grace-period` 在这一次删除中取代 Pod 自己的设置。它只是上限，所以 Pod 以退出码 0 退出后就消失了。'
quiz.one-slow-deletion.explanations.wrong:
  source: gigfpy
  linted: yud8qh
  text: 运行中的 Pod 不能调大 spec 里的宽限期，但删除时可以另行指定宽限期。
quiz.one-slow-deletion.explanations.killed:
  source: 1n8xgy
  linted: cmmjot
  text: 工作还没完成，SIGKILL 就到了。需要多等的是 kubelet，kubectl 等多久都没用。
quiz.kept-connection.stem:
  source: ol9h0h
  linted: s8f7cr
  text: 一个繁忙的客户端与 Service 保持长连接，且不会重试。你删除了持有这些连接的 Pod `old`。它的钩子先休眠 6 秒，随后应用收到 SIGTERM 后退出。另一个 Pod 已就绪，kube-proxy 也没有延迟。请求会在什么时候失败？
quiz.kept-connection.options.at-exit:
  source: 0svahm
  linted: jkavfa
  text: 休眠结束时
quiz.kept-connection.options.none:
  source: 8hn3z1
  linted: gp7cn8
  text: 有休眠，不会失败
quiz.kept-connection.options.at-rules:
  source: dn1xy3
  linted: 0po03m
  text: 规则变化时
quiz.kept-connection.explanations.at-exit:
  source: edz1qj
  linted: 3ii6oo
  text: 规则只为新连接选择 Pod。已建立的连接一直留在 `old` 上，直到它退出，所以应用必须先让客户端关闭这些连接。
quiz.kept-connection.explanations.none:
  source: 95ugq5
  linted: vayxpw
  text: 休眠只能把新连接转到另一个 Pod。无论休眠多久，已建立的连接上仍会有请求到来。
quiz.kept-connection.explanations.at-rules:
  source: bdml7x
  linted: kc3xwd
  text: 修改规则不会中断已建立的连接，因为节点记得每条连接通向哪里。
misconceptions.pre-stop-adds-to-grace.belief:
  source: qd4m7p
  linted: g5q029
  text: 宽限期从 preStop 钩子结束后开始计算。
misconceptions.pre-stop-adds-to-grace.truth:
  source: c6h062
  linted: s410wv
  text: 它从删除时开始计算，钩子的耗时也包含在内。
misconceptions.grace-is-always-used.belief:
  source: q9sjri
  linted: 7v1ljm
  text: 宽限期有多长，删除就要花多久。
misconceptions.grace-is-always-used.truth:
  source: v3b773
  linted: qy5scv
  text: 宽限期只是上限。容器一退出，终止流程就会继续。
misconceptions.hook-always-finishes.belief:
  source: 2bjrvo
  linted: qnepft
  text: Kubernetes 会等 preStop 钩子执行完。
misconceptions.hook-always-finishes.truth:
  source: ujoyvg
  linted: k03xkb
  text: 钩子超出宽限期后，kubelet 就不再等它，应用收到 SIGTERM 后还有 2 秒。
misconceptions.endpoint-before-signal.belief:
  source: tfhmbj
  linted: ne7rec
  text: Pod 先从 Service 中摘除，它的容器才会收到 SIGTERM。
misconceptions.endpoint-before-signal.truth:
  source: k4j9uc
  linted: 5xvbx6
  text: 两者都从删除时开始，同时进行。
misconceptions.rollout-loses-nothing.belief:
  source: 2s3ybg
  linted: fw3p1s
  text: 滚动更新不会丢请求。
misconceptions.rollout-loses-nothing.truth:
  source: vxtirs
  linted: dbu64a
  text: 除非用就绪探针保护新 Pod，用 preStop 休眠保护旧 Pod，并由应用关闭客户端的长连接，否则就会丢请求。
misconceptions.longer-grace-helps.belief:
  source: pw3hdw
  linted: aa3n81
  text: 宽限期越长，Pod 继续提供服务的时间就越长。
misconceptions.longer-grace-helps.truth:
  source: sz8tne
  linted: hv6jr0
  text: 如果应用一收到 SIGTERM 就退出，宽限期再长也用不上。
misconceptions.term-before-hook.belief:
  source: fex7dh
  linted: y5pym8
  text: 先发送 SIGTERM，再执行 preStop 钩子。
misconceptions.term-before-hook.truth:
  source: cx9k89
  linted: mpxj2j
  text: 钩子结束后才会发送信号。
misconceptions.term-always-ends.belief:
  source: zzb015
  linted: 0antlj
  text: SIGTERM 总能结束容器。
misconceptions.term-always-ends.truth:
  source: 4cwsyq
  linted: j2gedr
  text: 信号只发给 PID 1；如果它没有注册处理函数，内核就会丢弃信号。
misconceptions.force-kills.belief:
  source: n3isqd
  linted: p8r4zx
  text: 强制删除之后，进程就不在了。
misconceptions.force-kills.truth:
  source: 08nlau
  linted: zooun8
  text: 消失的只是 API 对象。进程会继续运行，直到 kubelet 得知删除并停止它。
misconceptions.terminating-is-a-phase.belief:
  source: l2cf7x
  linted: rsiixl
  text: Terminating 是 Pod 的一个阶段。
misconceptions.terminating-is-a-phase.truth:
  source: 9wmlrq
  linted: f5zgro
  text: 只要设置了 deletionTimestamp，kubectl 就显示 Terminating。容器退出之前，阶段一直是 Running。
misconceptions.nothing-is-lost.belief:
  source: rq0mdj
  linted: v5od4h
  text: 终止 Pod 不可能丢数据。
misconceptions.nothing-is-lost.truth:
  source: 24jo0i
  linted: t2f7xj
  text: SIGKILL、强制删除或节点故障都可能打断写入，所以应用必须具备恢复能力。
misconceptions.volumes-survive.belief:
  source: gw32wo
  linted: 36t7fq
  text: emptyDir 会留给下一个 Pod。
misconceptions.volumes-survive.truth:
  source: twniy1
  linted: 8ak81i
  text: 它会随 Pod 一起删除。必须保留的数据要用 PersistentVolumeClaim 存放。
misconceptions.object-goes-first.belief:
  source: 0t6a73
  linted: j8cita
  text: kubectl delete 先移除对象，然后 kubelet 才结束容器。
misconceptions.object-goes-first.truth:
  source: biuztz
  linted: 5wyhw4
  text: 普通的删除只是设置 deletionTimestamp。容器退出后，kubelet 才移除对象。
misconceptions.same-order-as-start.belief:
  source: o3p2ss
  linted: 4bo1vw
  text: 边车容器最先停止，或者按启动的顺序停止。
misconceptions.same-order-as-start.truth:
  source: xem15q
  linted: stj7i9
  text: 它们在应用之后停止，顺序与启动时相反。
misconceptions.terminating-gets-nothing.belief:
  source: j9ygzn
  linted: oeah5a
  text: 正在终止的 Pod 绝不会收到新连接。
misconceptions.terminating-gets-nothing.truth:
  source: qz2hu4
  linted: w2etz1
  text: 没有就绪的端点时，kube-proxy 会用正在终止但仍能提供服务的端点兜底。
misconceptions.always-term.belief:
  source: 4urrtj
  linted: xx2ab0
  text: 所有容器都是用 SIGTERM 停止的。
misconceptions.always-term.truth:
  source: kwao5o
  linted: jw6run
  text: 镜像可以指定别的停止信号。nginx 镜像用的就是 SIGQUIT。
misconceptions.grace-can-be-shortened.belief:
  source: 25vgn5
  linted: 6dmjdj
  text: 用更短的宽限期再删一次，Pod 就会更早结束。
misconceptions.grace-can-be-shortened.truth:
  source: xbfyow
  linted: up8dye
  text: 在使用 containerd 的 1.36 上，已经开始的停止过程仍沿用原来的截止时间。
misconceptions.kubernetes-cleans-up.belief:
  source: 5rv5bp
  linted: 08cdx2
  text: Kubernetes 会替应用做完工作、关闭连接。
misconceptions.kubernetes-cleans-up.truth:
  source: 9ipfj7
  linted: vn7i06
  text: Kubernetes 只是发送信号并等待，清理是应用自己的事。
