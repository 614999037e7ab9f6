ready-for-noon/task:
  source: w4mxk2
  linted: xbzigc
  text: |-
    # 迎接午间高峰

    每天中午都得有人手动给一家书店的 Deployment `shop` 扩容。现在正是中午，每个 Pod 用掉 200m CPU，这也正是每个 Pod 应该预留的量。

    编辑 `shop.yaml`，把这件事交给名为 `shop` 的 HPA：副本数在 2 到 5 之间，目标 CPU 利用率为 50%。团队每次发布都会重新提交这个文件，这个操作不能覆盖 HPA 的调整。

    点击“**提交配置**”，然后反复执行 `sleep 60; kubectl get hpa`，直到副本数变成五个。
ready-for-noon/steps.autoscaler:
  source: 6h00hm
  linted: eeca3j
  text: 每天中午，同事都要手动给 Deployment `shop` 扩容。在 `shop.yaml` 中添加名为 `shop` 的 HPA：2 到 5 个副本，目标 CPU 利用率 50%，然后点击“**提交配置**”。
ready-for-noon/steps.grows:
  source: f6pjqh
  linted: 6h2ewa
  text: |-
    现在是中午，每个 Pod 使用 200m CPU，正是它应该预留的量。HPA 本该把 `shop` 扩到五个副本，查查还缺什么。

    `sleep 60; kubectl describe hpa shop`
ready-for-noon/steps.release:
  source: 3z44do
  linted: 3glnck
  text: 团队每次发布都会提交 `shop.yaml`。确保这不会抵消 HPA 的调整。
ready-for-noon/checks.autoscaler.title:
  source: kplhx2
  linted: xiy1sb
  text: HPA 把 shop 的副本数保持在 2 到 5 之间，目标 CPU 利用率为 50%
ready-for-noon/checks.autoscaler.proves:
  source: 4wjc8h
  linted: 0revw5
  text: HPA 要指定工作负载、副本数范围和目标值。
ready-for-noon/checks.grows.title:
  source: 3jzisl
  linted: av370i
  text: shop 扩到五个副本，每个预留 200m
ready-for-noon/checks.grows.proves:
  source: tglbve
  linted: gjv288
  text: 有了请求值做分母，HPA 算出利用率是 100%，于是增加 Pod。
ready-for-noon/checks.release.title:
  source: 7hiote
  linted: 02r9ek
  text: 再次提交文件不会改变副本数
ready-for-noon/checks.release.proves:
  source: rn1tu3
  linted: gkv0qu
  text: 副本数只归 HPA 管。
ready-for-noon/checks.same-app.title:
  source: yokgeg
  linted: d1usps
  text: 容器的镜像和参数保持不变
ready-for-noon/checks.same-app.proves:
  source: zwm7qy
  linted: 6an4dy
  text: 应用还是原来的应用，变的只是副本数。
ready-for-noon/messages.autoscaler.expected:
  source: srhlpi
  linted: pgb86w
  text: 有名为 shop 的 HPA，且指向 Deployment shop
ready-for-noon/messages.autoscaler.happened:
  source: tewqiv
  linted: q4nxn1
  text: 没有名为 `shop` 的 HPA 在管理 Deployment `shop`。
ready-for-noon/messages.autoscaler.next:
  source: simujd
  linted: 3q8cpr
  text: 执行 `kubectl get hpa`，查看 NAME 和 REFERENCE 两列。
ready-for-noon/messages.autoscaler/range.expected:
  source: etrgy6
  linted: 7bc77r
  text: 副本数在 2 到 5 之间
ready-for-noon/messages.autoscaler/range.happened:
  source: nw4y1p
  linted: 48a1rq
  text: HPA 的副本数范围不是 2 到 5。
ready-for-noon/messages.autoscaler/range.next:
  source: bxbijo
  linted: dv0vbz
  text: 查看 `kubectl get hpa` 的 MINPODS 和 MAXPODS 列。
ready-for-noon/messages.autoscaler/target.expected:
  source: xc3hc8
  linted: tspwxd
  text: 目标 CPU 利用率为 50%
ready-for-noon/messages.autoscaler/target.happened:
  source: l9jp0j
  linted: 7ti2o7
  text: HPA 有一个目标不是 50% 的 CPU 利用率。
ready-for-noon/messages.autoscaler/target.next:
  source: 8ploi2
  linted: 90sn5k
  text: 查看 `kubectl get hpa` 的 TARGETS 列中斜杠后面的数字。
ready-for-noon/messages.grows.expected:
  source: wordlc
  linted: gz6scr
  text: 5 个就绪的副本
ready-for-noon/messages.grows.happened:
  source: y8p9rk
  linted: vk4d67
  text: '`shop` 没有稳定在五个就绪副本。'
ready-for-noon/messages.grows.next:
  source: rn8pwq
  linted: l563n7
  text: 等一分钟，再看 `kubectl describe hpa shop` 中的 `Metrics` 和 `Conditions`。其中的事件可能是修改之前留下的。
ready-for-noon/messages.grows/request.expected:
  source: z7jkix
  linted: c7yaue
  text: 每个 Pod 的 CPU 请求值都是 200m
ready-for-noon/messages.grows/request.happened:
  source: sail6r
  linted: 9fgblu
  text: '`shop` 扩容了，但每个 Pod 预留的不是正好 200m。'
ready-for-noon/messages.grows/request.next:
  source: r5md4m
  linted: opyhto
  text: 对比 `kubectl describe pods` 中的 `Requests` 和每个 Pod 应该预留的量。
ready-for-noon/messages.release.expected:
  source: g3zq3v
  linted: dxm47v
  text: 副本数仍是检查在再次提交你的文件之前设置的值
ready-for-noon/messages.release.observed:
  source: 3otonk
  linted: 90xklb
  text: 提交文件后，副本数变成了 {found}
ready-for-noon/messages.release.happened:
  source: msgcbg
  linted: rbdczl
  text: 再次提交文件覆盖了副本数：{found}。
ready-for-noon/messages.release.next:
  source: 5rzwks
  linted: du8eam
  text: 查看 `shop.yaml` 中的 Deployment。这个数字从哪里来？
ready-for-noon/messages.same-app.expected:
  source: e3t15t
  linted: fjo8nt
  text: 镜像为 vish/stress，参数保持原样
ready-for-noon/messages.same-app.happened:
  source: 61ttoq
  linted: z00qz3
  text: '`shop` 不再以原来的参数运行 `vish/stress`。'
ready-for-noon/messages.same-app.next:
  source: epm2bm
  linted: v2n41z
  text: '恢复镜像和 `args: [-cpus, "0.2"]`。'
ready-for-noon/messages.autoscaler/down.expected:
  source: hicbp9
  linted: lfg26i
  text: 中午过后，HPA 也会减少副本
ready-for-noon/messages.autoscaler/down.observed:
  source: m8p3mg
  linted: ea77yn
  text: 缩容已禁用
ready-for-noon/messages.autoscaler/down.happened:
  source: 3dcz4r
  linted: muykz3
  text: 中午过后，HPA 永远不会移除多余的副本。
ready-for-noon/messages.autoscaler/down.next:
  source: dm6zpo
  linted: 8bzfd3
  text: 查看 `kubectl describe hpa shop` 中的 `Behavior`。
ready-for-noon/messages.grows/stays.expected:
  source: hicbp9
  linted: lfg26i
  text: 中午过后，HPA 也会减少副本
ready-for-noon/messages.grows/stays.happened:
  source: 8omtaw
  linted: xja5zt
  text: 测试停止施加负载后，即使没有稳定窗口，`shop` 仍保持五个副本。
ready-for-noon/messages.grows/stays.next:
  source: xmvxbv
  linted: nqejni
  text: 查看 `shop.yaml` 中 HPA 的 `behavior`。
ready-for-noon/phrases.other-target:
  source: x3nljk
  linted: jcwwaj
  text: 用了别的指标或别的目标值
ready-for-noon/facts.request:
  source: vgjlx2
  linted: pbicz9
  text: 容器没有设置 CPU 请求量，所以无法算出利用率的百分比。
ready-for-noon/hints.0:
  source: vq78i3
  linted: 7lmwpt
  text: 在一行 `---` 之后添加 `autoscaling/v2` 的 HorizontalPodAutoscaler。提交后等一分钟，再查看 `kubectl describe hpa shop`。
ready-for-noon/hints.1:
  source: zcs17i
  linted: g6gfh4
  text: 利用率是某个值的百分比，而这个容器还没有设置那个值。另外，Deployment 里有个字段会和 HPA 冲突。
ready-for-noon/hints.2:
  source: 0sy0ep
  linted: jcpwsx
  text: '给容器加上 `resources.requests.cpu: 200m`，删掉 `replicas: 2` 这一行，再添加一个 HPA，设置 `minReplicas: 2`、`maxReplicas: 5` 和 `averageUtilization: 50`。'
ready-for-noon/simplified.0:
  source: 7dqrql
  linted: l094q8
  text: 每个 Pod 的用量是固定的，而真实的副本会分摊负载。
two-cooks/task:
  source: tymjfr
  linted: n3hz3l
  text: |-
    # 解决 HPA 与 VPA 的冲突

    `render` 有两个 Pod，每个申请 400m CPU，用量始终是 200m。它的 HPA 目标值为 60%，副本数范围是 2 到 8。新加的 VPA 采用 `Recreate` 模式，推荐值比用量高出约 25%，每个新 Pod 都会用上这个请求值。

    现在团队发布了一个新版本，工作量和以前一样。**预测** 4 分钟后的副本数。

    然后编辑 `autoscalers.yaml`，让这样的发布之后仍保持两个副本。测试方法：点击“**提交配置**”，等两分钟，再执行 `kubectl rollout restart deployment/render`。
two-cooks/steps.replicas:
  source: czcfes
  linted: sp6bg0
  text: 两个 `render` Pod 各请求 400m，用量始终是 200m。发布前夕，`autoscalers.yaml` 加上了 HPA（目标 60%，2 到 8 个副本）和 VPA，后者会把新 Pod 的请求设为比用量高约 25%。
two-cooks/steps.why:
  source: 1uezqk
  linted: uksn48
  text: 新版本的工作量没变，发布后 `render` 的副本却变多了。
two-cooks/steps.calm:
  source: 9anc55
  linted: iqiu4h
  text: 两个自动扩缩器互相干扰，多出来的 Pod 都要花钱。修改 `autoscalers.yaml` 并点击“**提交配置**”，这样的发布之后应当仍是两个副本。
two-cooks/predictions.replicas.ask:
  source: c1e2vr
  linted: lwipl4
  text: 使用原始的 autoscalers.yaml，发布 4 分钟后 `render` 有几个副本？
two-cooks/predictions.why.ask:
  source: avexoh
  linted: owknek
  text: 是什么导致了这个结果？
two-cooks/predictions.why.options.more-work:
  source: 2a0de1
  linted: lk1fk0
  text: 每个 Pod 的 CPU 用量变了
two-cooks/predictions.why.options.requests-fell:
  source: vi47qp
  linted: 0w9awc
  text: 每个 Pod 的 CPU 请求值变了
two-cooks/predictions.why.options.vpa-adds:
  source: piw9sj
  linted: err5z1
  text: VPA 设置了副本数
two-cooks/checks.replicas.title:
  source: koewds
  linted: yufkej
  text: 副本数
two-cooks/checks.replicas.proves:
  source: j708y1
  linted: tzamjj
  text: 利用率始终高于目标值，所以 HPA 一路扩到上限。
two-cooks/checks.why.title:
  source: f0vqhx
  linted: vo8rvy
  text: 原因
two-cooks/checks.why.proves:
  source: p35i1w
  linted: 04uwag
  text: VPA 调低了请求值，于是工作量没有增加，利用率却上升了。
two-cooks/checks.calm.title:
  source: 6d5pf1
  linted: 503pcf
  text: 用量不变时保持两个副本
two-cooks/checks.calm.proves:
  source: jplqwf
  linted: oxhf0n
  text: HPA 用作分母的请求值不再变化。
two-cooks/checks.follows.title:
  source: kjtagk
  linted: b78xx1
  text: 新版本每个 Pod 用到 350m 时，副本仍能多于两个
two-cooks/checks.follows.proves:
  source: ms1wki
  linted: 9wkefy
  text: HPA 仍会响应真实的负载。
two-cooks/checks.both.title:
  source: l9jumr
  linted: gysxzp
  text: HPA 和 VPA 都还在
two-cooks/checks.both.proves:
  source: mtoqiw
  linted: l3n5hp
  text: 只要不作用于同一种资源，两者就可以共存。
two-cooks/checks.advice.title:
  source: sd8glu
  linted: i43bgr
  text: VPA 仍然为 render 给出推荐值
two-cooks/checks.advice.proves:
  source: i5ztfw
  linted: pfk1ml
  text: 即使不自动生效，推荐值也有用。
two-cooks/messages.replicas.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
two-cooks/messages.replicas.next:
  source: s4srld
  linted: 2t0d87
  text: 依次算出新的请求值、利用率和 HPA 下一步的副本数。对这个应用来说，增加 Pod 能降低利用率吗？
two-cooks/messages.replicas/stays.observed:
  source: qkuywq
  linted: 9z8njw
  text: 你的答案是 {answered}，也就是副本数不变
two-cooks/messages.replicas/stays.next:
  source: i2efyl
  linted: w4uclw
  text: VPA 给新 Pod 设置的请求值约为 250m。算出 200m 占它的百分比，再与目标值比较。
two-cooks/messages.why/more-work.expected:
  source: zm2fof
  linted: zjemqt
  text: 请求值变了
two-cooks/messages.why/more-work.observed:
  source: y03oh5
  linted: iqkkd7
  text: 你的答案：用量变了
two-cooks/messages.why/more-work.next:
  source: 21365e
  linted: kizdfk
  text: 发布前后，每个 Pod 的用量都是 200m。看看利用率这个比值的另一项。
two-cooks/messages.why/vpa-adds.expected:
  source: zm2fof
  linted: zjemqt
  text: 请求值变了
two-cooks/messages.why/vpa-adds.observed:
  source: ocotl9
  linted: 4qxny6
  text: 你的答案：VPA
two-cooks/messages.why/vpa-adds.next:
  source: 2paoc8
  linted: 6je2sk
  text: VPA 改的是资源请求，不是副本数。想一想这会怎样影响 HPA 的计算。
two-cooks/messages.calm.expected:
  source: tdmh9b
  linted: lzgwdd
  text: 用量不变时有 2 个副本
two-cooks/messages.calm.observed:
  source: z0nlfq
  linted: 2v8d6z
  text: '{replicas} 个副本，每个申请 {request}'
two-cooks/messages.calm.happened:
  source: wevbbw
  linted: lpuhx5
  text: 发布后工作量没变，副本却没有保持在两个，每个请求 {request}。
two-cooks/messages.calm.next:
  source: qvpvpj
  linted: zve5tg
  text: 对比新 Pod 的请求值和 `render.yaml` 中的 400m。是哪个自动伸缩器改了它？另一个又拿什么做分母？
two-cooks/messages.calm/new-pods.expected:
  source: tdmh9b
  linted: lzgwdd
  text: 用量不变时有 2 个副本
two-cooks/messages.calm/new-pods.observed:
  source: z0nlfq
  linted: 2v8d6z
  text: '{replicas} 个副本，每个申请 {request}'
two-cooks/messages.calm/new-pods.happened:
  source: wevbbw
  linted: lpuhx5
  text: 发布后工作量没变，副本却没有保持在两个，每个请求 {request}。
two-cooks/messages.calm/new-pods.next:
  source: mhsbtb
  linted: 2aa2hp
  text: 对比发布前后 Pod 的请求值。你选的 `updateMode` 仍会修改哪些 Pod？
two-cooks/messages.follows.expected:
  source: tvawvo
  linted: wvbl90
  text: 每个 Pod 用到 350m 时，副本多于 2 个
two-cooks/messages.follows.happened:
  source: d45hr8
  linted: l4qd6j
  text: 新版本确实需要更多 CPU 时，也不再扩容了。
two-cooks/messages.follows.next:
  source: kepkt2
  linted: hbg6sg
  text: 查看 `kubectl get hpa` 的 TARGETS 和 MAXPODS 两列。这个 HPA 还能响应 CPU 用量吗？
two-cooks/messages.both.expected:
  source: stiemu
  linted: r5sryd
  text: 名为 render 的 HPA 和 VPA 各一个
two-cooks/messages.both.observed:
  source: zj010r
  linted: gxvu2z
  text: 缺少：{missing}
two-cooks/messages.both.happened:
  source: 4t075y
  linted: 2a6nbi
  text: 两个自动扩缩器少了一个。
two-cooks/messages.both.next:
  source: pwi335
  linted: mswj9q
  text: 两个对象都要保留。让它们分管不同的资源，而不是删掉一个。
two-cooks/messages.advice.expected:
  source: mv1r17
  linted: zat4w5
  text: VPA 的状态中有推荐值
two-cooks/messages.advice.observed:
  source: pjqgcf
  linted: dxdhe7
  text: 没有
two-cooks/messages.advice.happened:
  source: 1ep2bp
  linted: kbkj11
  text: VPA 不再为 `render` 给出任何建议。
two-cooks/messages.advice.next:
  source: 6vbsos
  linted: zfsy3p
  text: 查看 `kubectl describe vpa render`。你的策略把哪些容器、哪些资源留给了 VPA？
two-cooks/story.release:
  source: v5w2e3
  linted: x1ot5z
  text: 发布用量不变的新版本
two-cooks/story.heavier:
  source: aldat3
  linted: dzk0la
  text: 发布每个 Pod 用量为 350m 的新版本
two-cooks/story.ReplicaSetScaled:
  source: 120ixd
  linted: 0v97nz
  text: '{object}：{set} 的副本数从 {from} 变为 {to}'
two-cooks/story.ResourcesRecommended:
  source: l0feun
  linted: s8j3bc
  text: VPA 给出推荐值：{recommendation}
two-cooks/hints.0:
  source: 8prrbn
  linted: w0nkyj
  text: HPA 拿用量除以请求值。VPA 改的是其中哪一个？
two-cooks/hints.1:
  source: zd2cfh
  linted: 2dj3sl
  text: 200m 占 400m 的 50%，占约 250m 的比例却是 80%。新增的 Pod 同样要用 200m，所以 HPA 永远达不到目标值。
two-cooks/hints.2:
  source: 1iuav3
  linted: qpo6q7
  text: 'HPA 扩到 8 个副本，是因为请求值变了。给 VPA 加上 resourcePolicy，在 containerPolicies 中把 containerName 设为 "*"，并写上 controlledResources: [memory]。'
two-cooks/simplified.0:
  source: cae31r
  linted: lt13qe
  text: 每个 Pod 的用量是固定的。真实的副本会分摊负载，冲突会发展得慢一些。
write-the-hpa/task:
  source: 9x5pjw
  linted: q8yta6
  text: |-
    # 按队列长度伸缩 worker

    Deployment `worker` 负责发送队列里的邮件，可邮件总是发得很晚。它大部分时间都在等邮件服务器。外部指标 `queue_length` 表示待发邮件的数量。

    接下来会有两波高峰，各持续一分钟，中间的间歇最长 75 秒。编辑 `hpa.yaml`，让队列长度在第一波高峰中始终不超过 50，在第二波中不超过 25。你需要算出两个数：

    - **目标值**：一波高峰需要五个副本。副本启动很慢，所以待发邮件达到 25 封时，就得一次扩到五个。
    - **窗口**：副本要保留一整波高峰再加上间歇的时间，但不要超出太多。

    测试会发起这两波高峰。
write-the-hpa/steps.cpu:
  source: t9u20g
  linted: pnwb33
  text: Deployment `worker` 发送队列里的邮件，大部分时间都在等邮件服务器。
write-the-hpa/steps.first:
  source: uo3svu
  linted: elpw46
  text: 排队超过 50 封，邮件就会延误；一波突发流量需要五个副本，而它们启动很慢。修改 HPA，在外部指标 `queue_length` 达到 25 时就扩到五个，然后点击“**提交配置**”。
write-the-hpa/steps.second, let-go, bill:
  source: oz8na9
  linted: jsw7xf
  text: 空闲的副本也要花钱，可第一波之后还有第二波。五个副本要撑过一分钟的突发流量和最长 75 秒的间歇，之后尽快缩容。
write-the-hpa/predictions.cpu.ask:
  source: xndzxs
  linted: fblvml
  text: 原来的 HPA 按 CPU 伸缩。队列里的邮件超过 50 封时，它会要求几个副本？
write-the-hpa/predictions.cpu.options.many:
  source: ejej9o
  linted: y1lhbm
  text: 十个或更多
write-the-hpa/predictions.cpu.options.some:
  source: ospkmk
  linted: z94wtp
  text: 两到五个
write-the-hpa/predictions.cpu.options.one:
  source: 39fj5y
  linted: p2fkzm
  text: 只有一个
write-the-hpa/checks.cpu.title:
  source: pxr4ap
  linted: fc2oom
  text: 基于 CPU 的 HPA 会怎么做
write-the-hpa/checks.cpu.proves:
  source: 529nc8
  linted: ziv2eo
  text: worker 在等待其他服务器时，不管队列多长，都用不了多少 CPU。
write-the-hpa/checks.first.title:
  source: 2hsj3s
  linted: u0quok
  text: 第一波高峰中队列长度不超过 50
write-the-hpa/checks.first.proves:
  source: z5lozj
  linted: ak6d67
  text: HPA 依据队列长度，及早增加了副本。
write-the-hpa/checks.second.title:
  source: wb4bav
  linted: iw7pm8
  text: 第二波高峰中队列长度不超过 25
write-the-hpa/checks.second.proves:
  source: lwlcub
  linted: tu1jzn
  text: 稳定窗口让副本撑过间歇，一直保留到第二波高峰。
write-the-hpa/checks.let-go.title:
  source: t6dij9
  linted: 5gw8p9
  text: 第二波高峰结束 150 秒后，最多剩下 2 个副本
write-the-hpa/checks.let-go.proves:
  source: fbogwe
  linted: oiinzv
  text: 稳定窗口没有超出必要的长度。
write-the-hpa/checks.bill.title:
  source: p7en0w
  linted: hmi061
  text: 这轮测试的开销不超过 32 worker 分钟（副本数 × 分钟数）
write-the-hpa/checks.bill.proves:
  source: paarj6
  linted: ntoc8n
  text: 副本数与工作量相称。
write-the-hpa/checks.same-worker.title:
  source: 7chx4o
  linted: etqspo
  text: Deployment 保持不变
write-the-hpa/checks.same-worker.proves:
  source: xtqe5x
  linted: jqljlb
  text: 只需要修改 HPA。
write-the-hpa/messages.cpu/many.expected:
  source: nt9i3h
  linted: t0xfiw
  text: 只有一个
write-the-hpa/messages.cpu/many.observed:
  source: vj5a4c
  linted: patl60
  text: 你的答案：十个或更多
write-the-hpa/messages.cpu/many.next:
  source: q7nant
  linted: pkmmhd
  text: 这个 HPA 只看 CPU 用量，而 worker 等待时 CPU 用量一直很低。用 `kubectl top pods` 确认一下。
write-the-hpa/messages.cpu/some.expected:
  source: nt9i3h
  linted: t0xfiw
  text: 只有一个
write-the-hpa/messages.cpu/some.observed:
  source: 9etgn0
  linted: 4l6402
  text: 你的答案：两到五个
write-the-hpa/messages.cpu/some.next:
  source: sexh2x
  linted: b7yryw
  text: 即使有积压，worker 申请的 100m 也只用掉约 5m，远低于目标值。
write-the-hpa/messages.first.expected:
  source: m2wjux
  linted: embcpv
  text: 队列中最多有 {most} 封邮件
write-the-hpa/messages.first.observed:
  source: tgk349
  linted: fd1ykh
  text: 有 {waiting} 封，可用的 worker 有 {workers} 个
write-the-hpa/messages.first.happened:
  source: eo4y8o
  linted: 01ahhc
  text: 第一波突发流量中，排队的邮件达到了 {waiting} 封。
write-the-hpa/messages.first.next:
  source: 5q6urk
  linted: lnnkwn
  text: HPA 要求第五个 worker 时，队列有多长？这是由 HPA 中的哪个数字决定的？
write-the-hpa/messages.first/cpu.expected:
  source: m2wjux
  linted: embcpv
  text: 队列中最多有 {most} 封邮件
write-the-hpa/messages.first/cpu.observed:
  source: tgk349
  linted: fd1ykh
  text: 有 {waiting} 封，可用的 worker 有 {workers} 个
write-the-hpa/messages.first/cpu.happened:
  source: eo4y8o
  linted: 01ahhc
  text: 第一波突发流量中，排队的邮件达到了 {waiting} 封。
write-the-hpa/messages.first/cpu.next:
  source: h95272
  linted: yibuzf
  text: 查看 `kubectl top pods`，以及 `kubectl get hpa` 的 TARGETS 列。这个数字会随队列变长而上升吗？
write-the-hpa/messages.second.expected:
  source: m2wjux
  linted: embcpv
  text: 队列中最多有 {most} 封邮件
write-the-hpa/messages.second.observed:
  source: tgk349
  linted: fd1ykh
  text: 有 {waiting} 封，可用的 worker 有 {workers} 个
write-the-hpa/messages.second.happened:
  source: tyn4am
  linted: 1qxk04
  text: 第二波突发流量中，排队的邮件达到了 {waiting} 封。
write-the-hpa/messages.second.next:
  source: 2426x2
  linted: rtrw8k
  text: 在这轮测试中，数一数第二波高峰开始时有几个就绪的 worker。它们是移除得太早，还是根本没启动过？
write-the-hpa/messages.second/cpu.expected:
  source: m2wjux
  linted: embcpv
  text: 队列中最多有 {most} 封邮件
write-the-hpa/messages.second/cpu.observed:
  source: tgk349
  linted: fd1ykh
  text: 有 {waiting} 封，可用的 worker 有 {workers} 个
write-the-hpa/messages.second/cpu.happened:
  source: tyn4am
  linted: 1qxk04
  text: 第二波突发流量中，排队的邮件达到了 {waiting} 封。
write-the-hpa/messages.second/cpu.next:
  source: h95272
  linted: yibuzf
  text: 查看 `kubectl top pods`，以及 `kubectl get hpa` 的 TARGETS 列。这个数字会随队列变长而上升吗？
write-the-hpa/messages.second/hasty.expected:
  source: m2wjux
  linted: embcpv
  text: 队列中最多有 {most} 封邮件
write-the-hpa/messages.second/hasty.observed:
  source: tgk349
  linted: fd1ykh
  text: 有 {waiting} 封，可用的 worker 有 {workers} 个
write-the-hpa/messages.second/hasty.happened:
  source: tyn4am
  linted: 1qxk04
  text: 第二波突发流量中，排队的邮件达到了 {waiting} 封。
write-the-hpa/messages.second/hasty.next:
  source: 6f4lq8
  linted: 74nxnu
  text: 在这轮测试中，记下副本数下降的时刻，与第二波高峰开始的时刻对比。
write-the-hpa/messages.let-go.expected:
  source: b1jyu4
  linted: 34srnn
  text: 最多 2 个 worker
write-the-hpa/messages.let-go.happened:
  source: esf7wa
  linted: l46enn
  text: 第二波结束 150 秒后，还剩 {workers} 个副本。
write-the-hpa/messages.let-go.next:
  source: k6amx7
  linted: tjac9l
  text: 在这轮测试中，记下副本数下降的时刻。`behavior` 下的哪些设置会推迟缩容？
write-the-hpa/messages.let-go/default.expected:
  source: b1jyu4
  linted: 34srnn
  text: 最多 2 个 worker
write-the-hpa/messages.let-go/default.observed:
  source: pxaw38
  linted: d8g79s
  text: '{workers}：稳定窗口还没过去'
write-the-hpa/messages.let-go/default.happened:
  source: esf7wa
  linted: l46enn
  text: 第二波结束 150 秒后，还剩 {workers} 个副本。
write-the-hpa/messages.let-go/default.next:
  source: k4eozl
  linted: juukbr
  text: 在这轮测试中，看看队列清空后副本又保留了多久，再与窗口对比。
write-the-hpa/messages.let-go/minimum.expected:
  source: b1jyu4
  linted: 34srnn
  text: 最多 2 个 worker
write-the-hpa/messages.let-go/minimum.observed:
  source: bw9r98
  linted: wscu13
  text: '{workers}：这正是 minReplicas 的值'
write-the-hpa/messages.let-go/minimum.happened:
  source: qpifft
  linted: y98jgp
  text: 即使队列为空，HPA 也保留 {workers} 个副本。
write-the-hpa/messages.let-go/minimum.next:
  source: mpypp1
  linted: 11v8qt
  text: 对比 `kubectl get hpa` 的 MINPODS 列和队列为空时需要的 worker 数。
write-the-hpa/messages.bill.expected:
  source: 0skopu
  linted: vy0tdz
  text: 最多 {most} worker 分钟
write-the-hpa/messages.bill.happened:
  source: mkwz8d
  linted: 8g9pym
  text: 这次运行的用量（副本数 × 分钟）是 {minutes}，预算只有 {most}。
write-the-hpa/messages.bill.next:
  source: fbp9ql
  linted: ahnjh1
  text: 是副本数超出了高峰所需，还是副本保留得太久？
write-the-hpa/messages.bill/value.expected:
  source: 0skopu
  linted: vy0tdz
  text: 最多 {most} worker 分钟
write-the-hpa/messages.bill/value.observed:
  source: x3kr1d
  linted: wpkjjx
  text: '{minutes}，目标类型用的是 Value'
write-the-hpa/messages.bill/value.happened:
  source: mkwz8d
  linted: 8g9pym
  text: 这次运行的用量（副本数 × 分钟）是 {minutes}，预算只有 {most}。
write-the-hpa/messages.bill/value.next:
  source: 1iy65a
  linted: uifz95
  text: 副本数每一轮都在增加。目标的哪种 `type` 表示每个 Pod 的平均量？
write-the-hpa/messages.same-worker.expected:
  source: 6i48q3
  linted: wfpzno
  text: Deployment worker 保持原样，{field} 为 {expected}
write-the-hpa/messages.same-worker.happened:
  source: yi9jei
  linted: xxm37i
  text: Deployment `worker` 的 `{field}` 与原来不同。
write-the-hpa/messages.same-worker.next:
  source: zorckb
  linted: ffky81
  text: 撤销对 Deployment 的这项修改，只编辑 hpa.yaml。
write-the-hpa/messages.hpa/no-queue.expected:
  source: nktwp5
  linted: 4cc97j
  text: HPA 依据队列长度伸缩
write-the-hpa/messages.hpa/no-queue.observed:
  source: t64g1r
  linted: ajkwt8
  text: 没有 queue_length 指标
write-the-hpa/messages.hpa/no-queue.happened:
  source: los7s5
  linted: xzafhp
  text: 队列变长时，HPA 不会察觉。
write-the-hpa/messages.hpa/no-queue.next:
  source: h95272
  linted: yibuzf
  text: 查看 `kubectl top pods`，以及 `kubectl get hpa` 的 TARGETS 列。这个数字会随队列变长而上升吗？
write-the-hpa/messages.hpa/hasty.expected:
  source: 6u8kjp
  linted: 1yoxa0
  text: 副本一直保留到第二波高峰
write-the-hpa/messages.hpa/hasty.observed:
  source: y2ujqz
  linted: hd5e4h
  text: 稳定窗口为 {seconds} 秒
write-the-hpa/messages.hpa/hasty.happened:
  source: oq0fm5
  linted: yi5wld
  text: 窗口为 {seconds} 秒，副本可能在第二波到来前就被移除。
write-the-hpa/messages.hpa/hasty.next:
  source: 094n9n
  linted: g2mu4v
  text: 从第一波高峰队列最长的时刻，到第二波高峰再次积起队列，中间有多久？把这段时间与窗口对比。
write-the-hpa/messages.hpa/window.expected:
  source: ujcal1
  linted: mznbcu
  text: 副本在 150 秒内移除
write-the-hpa/messages.hpa/window.observed:
  source: y2ujqz
  linted: hd5e4h
  text: 稳定窗口为 {seconds} 秒
write-the-hpa/messages.hpa/window.happened:
  source: coi4a6
  linted: gi37iy
  text: 空闲的副本会保留 {seconds} 秒。
write-the-hpa/messages.hpa/window.next:
  source: hevdkl
  linted: o0rke7
  text: 第二波高峰过后，空闲的 worker 最多可以保留多久？把这段时间与窗口对比。
write-the-hpa/story.first:
  source: eixi0l
  linted: klswst
  text: 第一波高峰开始：每 15 秒 {mails} 封邮件，持续一分钟
write-the-hpa/story.second:
  source: m0if6h
  linted: ezphg7
  text: 第一波过去 {gapSeconds} 秒后，第二波高峰开始
write-the-hpa/story.ReplicaSetScaled:
  source: fhze72
  linted: g5f6m8
  text: worker 的副本数从 {from} 变为 {to}
write-the-hpa/hints.0:
  source: u5poel
  linted: 1xox57
  text: 即使有积压，worker 的 CPU 用量也很低。改用 `External` 类型的指标，按队列长度扩缩。
write-the-hpa/hints.1:
  source: x9vhyq
  linted: vgf573
  text: HPA 用队列长度除以目标值，而 25 封邮件应该得出五个副本。窗口等于一波高峰的时长加上最长的间歇。
write-the-hpa/hints.2:
  source: v538yc
  linted: 5f1j06
  text: 使用 External 指标 queue_length，type 设为 AverageValue，averageValue 设为 "5"。把 behavior.scaleDown.stabilizationWindowSeconds 设为 135。
write-the-hpa/simplified.0:
  source: eq5kac
  linted: g26cws
  text: 队列长度每 15 秒写入一次 ConfigMap external-metrics。真实的适配器会查询队列或监控系统。
write-the-hpa/simplified.1:
  source: 8v46ca
  linted: e8wf7p
  text: 每个 worker 每 15 秒正好发送 3 封邮件。
quiz.how-many.stem:
  source: u76kd0
  linted: 67scjd
  text: 三个 Pod 各申请 100m CPU，各用了 {uses}m。HPA 的目标利用率是 50%，它会算出几个副本？
quiz.how-many.explanations.right:
  source: fbfdjx
  linted: hljame
  text: 结果是 3 × {uses} ÷ 50，再向上取整，这样利用率才不会一直高于目标值。
quiz.how-many.explanations.wrong:
  source: mejdxe
  linted: dghqvu
  text: 用副本数乘以当前利用率，除以目标值，再向上取整。
quiz.how-many.explanations.autoscaling/rounds-down:
  source: 1o0n21
  linted: wkblm2
  text: HPA 向上取整，因为向下取整的话，Pod 的利用率仍会高于目标值。
quiz.load-gone.stem:
  source: oo7a0j
  linted: dn61ea
  text: 一个采用默认行为的 HPA 管理着三个繁忙的 Pod。负载突然降到几乎为零，它什么时候移除 Pod？
quiz.load-gone.options.at-once:
  source: vuau9r
  linted: h28dwx
  text: 15 秒内，在下一轮就移除
quiz.load-gone.options.later:
  source: wyaxfp
  linted: qi9rp5
  text: 约 5 分钟后，一次全部移除
quiz.load-gone.options.gradually:
  source: wxn5g5
  linted: 2cnooq
  text: 逐步移除，每分钟一个 Pod
quiz.load-gone.explanations.at-once:
  source: 9x121a
  linted: r6tik0
  text: 下一轮它确实会算出更小的副本数，但采用的是最近 5 分钟内最高的推荐值。
quiz.load-gone.explanations.later:
  source: qclb9i
  linted: s7rj5b
  text: 最后一个高推荐值一移出 5 分钟的稳定窗口，HPA 就一步完成缩容。
quiz.load-gone.explanations.gradually:
  source: q86kpp
  linted: lv3h6f
  text: 配置 scaleDown 策略可以做到这一点，但默认策略是在窗口过去后一次移除所有多余的 Pod。
quiz.no-requests.stem:
  source: n7z6gn
  linted: ern1d3
  text: 三个 Pod 都没有设置资源请求和资源限制，各用了半个 CPU。HPA 的目标 CPU 利用率是 50%，它会怎么做？
quiz.no-requests.options.stays:
  source: tjxup5
  linted: vmxwbh
  text: 保持副本数不变
quiz.no-requests.options.grows:
  source: adwryh
  linted: kkiabx
  text: 增加副本数
quiz.no-requests.options.shrinks:
  source: 09d7ws
  linted: oeepjl
  text: 减少副本数
quiz.no-requests.explanations.stays:
  source: 0kd54i
  linted: ssnpei
  text: 利用率是用量占请求值的百分比。没有请求值，HPA 会报告 FailedGetResourceMetric，不做任何调整。
quiz.no-requests.explanations.grows:
  source: mz1x6y
  linted: l6m1uu
  text: 没有请求值可以和用量比较，HPA 就无法判断半个 CPU 算不算高。
quiz.no-requests.explanations.shrinks:
  source: amz9pn
  linted: z358bw
  text: HPA 不会改用节点容量来计算。没有请求值，它就算不出利用率。
quiz.who-measures.stem:
  source: ro8ah7
  linted: 6q31n0
  text: 集群没有安装提供指标的附加组件。你为一个繁忙的 Deployment 创建了基于 CPU 的 HPA，TARGETS 列的斜杠前面会显示什么？
quiz.who-measures.options.known:
  source: tcctma
  linted: 9emmub
  text: kubelet 测得的用量
quiz.who-measures.explanations.known:
  source: xg8und
  linted: 7ulvbr
  text: kubelet 确实会测量用量，但 HPA 只读取 Metrics API，而这里没有组件提供这个 API。
quiz.who-measures.explanations.zero:
  source: ohxu9h
  linted: i63wzs
  text: 缺失的测量值不会按零处理，否则 HPA 就会移除繁忙的 Pod。
quiz.who-measures.explanations.unknown:
  source: 9yb3ha
  linted: lrzv4p
  text: HPA 读取 Metrics API，这个 API 要靠 metrics-server 之类的附加组件提供。没有它，用量就是未知的。
quiz.daemon-set.stem:
  source: 27kvy1
  linted: 3sh740
  text: HPA 指向一个 DaemonSet，它的 Pod 都很繁忙。结果会怎样？
quiz.daemon-set.options.scaled:
  source: 380qqp
  linted: nmfvsh
  text: DaemonSet 的 Pod 变多
quiz.daemon-set.options.refused:
  source: gxldv1
  linted: 5l1u4c
  text: HPA 报告无法伸缩
quiz.daemon-set.options.busy-nodes:
  source: 8uu347
  linted: 219oof
  text: 每个繁忙的节点上多出第二个 Pod
quiz.daemon-set.explanations.scaled:
  source: 48a92s
  linted: ypfevy
  text: DaemonSet 在每个符合条件的节点上运行一个 Pod，所以没有副本数可以调大。
quiz.daemon-set.explanations.refused:
  source: p2jl5s
  linted: duqo2m
  text: HPA 要写入 scale 子资源，而 DaemonSet 没有这个子资源。HPA 的 AbleToScale 状态条件会报告 FailedGetScale。
quiz.daemon-set.explanations.busy-nodes:
  source: 1tjmoc
  linted: 7163jf
  text: HPA 不会按节点做决策，而 DaemonSet 在每个节点上只保持一个 Pod。
quiz.full-node.stem:
  source: xndoz5
  linted: 655pej
  text: HPA 把 Deployment 扩到六个 Pod，每个申请 1 个 CPU。集群只有一个 4 CPU 的节点，也没有其他自动伸缩器。最后两个 Pod 会怎样？
quiz.full-node.options.wait:
  source: pyv6lc
  linted: eddfko
  text: 分不到节点，一直处于 Pending 状态
quiz.full-node.options.run:
  source: e6rudn
  linted: 6nfvzk
  text: 在新增的节点上运行
quiz.full-node.options.squeezed:
  source: ougwjo
  linted: iw0lb8
  text: 以更小的资源请求运行
quiz.full-node.explanations.wait:
  source: 79xoww
  linted: k5iovi
  text: HPA 只改副本数。调度器找不到地方放最后两个 Pod。
quiz.full-node.explanations.run:
  source: ftovl3
  linted: m2efcy
  text: HPA 不会增加节点，那要靠 Cluster Autoscaler 之类的节点自动伸缩器。
quiz.full-node.explanations.squeezed:
  source: fg3vhh
  linted: rqa9g5
  text: HPA 不会修改资源请求；节点满足不了 Pod 的资源请求，调度器就不会把它放上去。
quiz.hot-nodes.stem:
  source: nr4ofd
  linted: a2kvd1
  text: 每个节点的 CPU 用量都是 100%，已被申请的 CPU 也都超过一半。没有 Pod 处于 Pending 状态。Cluster Autoscaler 会怎么做？
quiz.hot-nodes.options.one-more:
  source: eybjf2
  linted: dge4n6
  text: 再增加一个节点
quiz.hot-nodes.options.moved:
  source: 71pv93
  linted: suyc52
  text: 重新分布 Pod
quiz.hot-nodes.options.same:
  source: nnnec3
  linted: 7w6l28
  text: 不做任何调整
quiz.hot-nodes.explanations.one-more:
  source: 5wyoyn
  linted: wldomu
  text: 它只为无法调度的 Pod 增加节点，CPU 用量高不会触发它。
quiz.hot-nodes.explanations.moved:
  source: 4tjtqy
  linted: 82ylt9
  text: 它不负责均衡负载，只会从正要移除的节点上驱逐 Pod。
quiz.hot-nodes.explanations.same:
  source: y7l3ye
  linted: 6oi70t
  text: 没有 Pod 需要新节点，也没有哪个节点的资源请求低到可以移除。这与用量无关。
quiz.too-large.stem:
  source: 80xkd1
  linted: ymwra4
  text: 唯一的节点组还没达到上限，组里的机器有 2 个 CPU。一个新 Pod 申请 3 个 CPU，结果会怎样？
quiz.too-large.options.machine:
  source: 7u8702
  linted: 87xz04
  text: 增加一个节点，Pod 开始运行
quiz.too-large.options.waits:
  source: atw60y
  linted: m2u213
  text: 不增加节点，Pod 继续等待
quiz.too-large.options.larger:
  source: 6vpzkm
  linted: wyylaq
  text: 向节点组加入一个更大的节点
quiz.too-large.explanations.machine:
  source: 7jk1d7
  linted: d6tqt8
  text: Cluster Autoscaler 会先检查新机器是否放得下这个 Pod，而这个 Pod 放不下。
quiz.too-large.explanations.waits:
  source: pjogwx
  linted: neo3t8
  text: 增加机器也无济于事，所以 Pod 一直处于 Pending 状态，并带有 NotTriggerScaleUp 事件。
quiz.too-large.explanations.larger:
  source: aef509
  linted: xam7le
  text: 同一节点组的机器规格都相同。你得另外配置一个机器更大的节点组。
quiz.queue.stem:
  source: 4q9rlt
  linted: eabsbf
  text: '队列里的消息稳定在 40 条。HPA 按队列伸缩，设置了 `type: AverageValue` 和 `averageValue: 10`，起初有一个副本。副本数最终会稳定在几个？'
quiz.queue.explanations.right:
  source: wlexb3
  linted: kfahrk
  text: AverageValue 是每个 Pod 的目标值。40 条消息，每个 Pod 10 条，需要四个副本。
quiz.queue.explanations.wrong:
  source: 8f89hu
  linted: 2t0h3p
  text: 用队列长度除以每个 Pod 的目标值。CPU 用量和起始副本数都不影响结果。
quiz.queue.explanations.autoscaling/cpu-shows-all-work:
  source: 6r74bu
  linted: h4osax
  text: 这个 HPA 依据的是队列长度，所以即使 worker 的 CPU 闲着，它也会扩容。
quiz.queue.explanations.autoscaling/value-is-per-pod:
  source: an3qzu
  linted: rcvf5v
  text: 那就成了每条消息一个 Pod，而目标值允许每个 Pod 分摊十条消息。
quiz.advice.stem:
  source: owoq80
  linted: 8lh7nx
  text: 'Pod 的 CPU 请求值是 400m，设置了 `updateMode: Off` 的 VPA 推荐 247m。重启 Deployment 后，结果是什么？'
quiz.advice.options.nothing:
  source: 107e3q
  linted: thelm7
  text: Pod 数量不变，请求值为 400m
quiz.advice.options.requests:
  source: uuycdy
  linted: 78lmsh
  text: Pod 数量不变，请求值为 247m
quiz.advice.options.replicas:
  source: jvfkvt
  linted: r504sx
  text: Pod 数量增加，请求值为 400m
quiz.advice.explanations.nothing:
  source: fe7826
  linted: dtvhik
  text: 在这个模式下，VPA 只把推荐值写入自己的状态，不会修改 Pod。
quiz.advice.explanations.requests:
  source: 4h05bu
  linted: 1xt53q
  text: Initial 和 Recreate 模式会设置新 Pod 的资源请求，Off 不会。
quiz.advice.explanations.replicas:
  source: 8gw7gb
  linted: x37i2c
  text: 不管哪种模式，VPA 都不会改副本数，那是 HPA 的事。
quiz.fresh-cluster.stem:
  source: fka411
  linted: 20kfcx
  text: 你刚用 kubeadm 创建了一个集群。`kubectl get vpa -A` 会输出什么？
quiz.fresh-cluster.options.none:
  source: g6rhhj
  linted: 58uf06
  text: 提示没有找到资源
quiz.fresh-cluster.options.system:
  source: s5mrk1
  linted: fhowff
  text: 列出系统 Pod 的 VPA
quiz.fresh-cluster.options.no-such-type:
  source: sf95wh
  linted: 8ecj7f
  text: 报错说不认识这种资源类型
quiz.fresh-cluster.explanations.none:
  source: zsj3vl
  linted: 48vbr1
  text: 查询 hpa 这样的内置资源类型才会看到这条提示，而 VPA 的自定义资源还没有定义。
quiz.fresh-cluster.explanations.system:
  source: 4g1e42
  linted: 8qprdz
  text: kubeadm 不会安装 VPA，所以系统 Pod 没有 VPA 对象。
quiz.fresh-cluster.explanations.no-such-type:
  source: wv6e4m
  linted: 3xfwsy
  text: VPA 是附加组件。在安装它的 CustomResourceDefinition 之前，API 服务器不认识这种资源类型。
quiz.which-number.stem:
  source: 70gs76
  linted: 1n10zk
  text: 把每种自动伸缩器与它调整的内容配对。
quiz.which-number.options.cluster:
  source: 5rxlzm
  linted: t787v0
  text: Cluster Autoscaler
quiz.which-number.options.nodes:
  source: 8ji9py
  linted: 56zysw
  text: 节点数
quiz.which-number.options.replicas:
  source: qv6oy7
  linted: c2cyj8
  text: 副本数
quiz.which-number.options.requests:
  source: o354vl
  linted: phhxwp
  text: 每个 Pod 的 CPU 和内存请求值
quiz.which-number.explanations.right:
  source: 4dhyp5
  linted: 7zy5co
  text: 每种自动伸缩器各管一项：HPA 管副本数，VPA 管资源请求，Cluster Autoscaler 管节点数。
quiz.which-number.explanations.wrong:
  source: uqbqle
  linted: h1bkvx
  text: 水平伸缩是让 Pod 变多，垂直伸缩是让 Pod 变大。第三种自动伸缩器负责为它们提供节点。
quiz.abbreviation.stem:
  source: p7kmtz
  linted: rasf9v
  text: 一条告警写着“CA failed to scale up”，它说的是哪个组件？
quiz.abbreviation.options.custom:
  source: smi1tc
  linted: wn1lud
  text: 针对自定义指标的自动伸缩器
quiz.abbreviation.options.cluster:
  source: atgfnv
  linted: efjinp
  text: 针对集群节点的自动伸缩器
quiz.abbreviation.options.container:
  source: 09kf89
  linted: mzivro
  text: 针对容器规格的自动伸缩器
quiz.abbreviation.explanations.custom:
  source: 5ezdal
  linted: 8qqf72
  text: 自定义指标由普通的 HPA 处理。在这个语境下，CA 指 Cluster Autoscaler。
quiz.abbreviation.explanations.cluster:
  source: lmv5l8
  linted: 8o2o14
  text: CA 是 Cluster Autoscaler 的常用缩写，它负责增减节点。
quiz.abbreviation.explanations.container:
  source: 44yzgz
  linted: 3uv18g
  text: 容器的资源请求由 VerticalPodAutoscaler 调整，它的缩写是 VPA，不是 CA。
quiz.who-wakes-it.stem:
  source: jt92rc
  linted: reggu5
  text: ScaledObject 已经把消费队列的 worker 缩容到零。这时队列里来了一条消息，谁会启动第一个 Pod？
quiz.who-wakes-it.options.keda:
  source: tcpajw
  linted: 36vynp
  text: KEDA，在下一次查询时
quiz.who-wakes-it.options.hpa:
  source: hfxvke
  linted: r2168x
  text: HPA，在下一轮运行时
quiz.who-wakes-it.options.service:
  source: y17v63
  linted: l29v2i
  text: Service，立即启动
quiz.who-wakes-it.explanations.keda:
  source: y3t6zn
  linted: 4uic4z
  text: KEDA 自己查询队列，把副本数从零扩到一，之后由它创建的 HPA 接手。
quiz.who-wakes-it.explanations.hpa:
  source: g6ulfj
  linted: e8xy08
  text: KEDA 创建的 HPA 负责一个副本及以上的范围，副本数为零时不工作。
quiz.who-wakes-it.explanations.service:
  source: 295jpp
  linted: ucxbr6
  text: Service 只把连接转发给已有的 Pod，对队列一无所知。
quiz.at-the-ceiling.stem:
  source: bbqalz
  linted: ei4p43
  text: |-
    `api` 响应很慢，它的 Pod 都在运行。集群装了 Cluster Autoscaler，可 Pod 和节点都没有增加。应该改什么？

    ```text
    NAME   REFERENCE        TARGETS         MINPODS   MAXPODS   REPLICAS   AGE
    api    Deployment/api   cpu: 150%/60%   2         4         4          2m
    ```
quiz.at-the-ceiling.options.target:
  source: divhuq
  linted: kk4wfs
  text: 调低 HPA 的目标利用率
quiz.at-the-ceiling.options.replicas:
  source: 8xx927
  linted: h0eczv
  text: 调高 HPA 的副本数上限
quiz.at-the-ceiling.options.nodes:
  source: ton10i
  linted: d6ugb9
  text: 调高节点组的规模上限
quiz.at-the-ceiling.explanations.target:
  source: giz5up
  linted: s20dda
  text: 按公式已经是 4 × 150 ÷ 60 = 10 个副本，算出来再多，也会限制在四个。
quiz.at-the-ceiling.explanations.replicas:
  source: 88u1lq
  linted: soxv8v
  text: HPA 本想要十个副本，但 `maxReplicas` 是四。如果新 Pod 放不下，节点也会跟着增加。
quiz.at-the-ceiling.explanations.nodes:
  source: fj9qiy
  linted: 222utn
  text: Cluster Autoscaler 看到 Pending 的 Pod 才会扩容。HPA 不能再加副本，也就没有这样的 Pod。
quiz.tiny-request.stem:
  source: m8k0ek
  linted: cy4lq8
  text: |-
    `docs` 还没有人访问过，每个 Pod 只用 5m CPU，HPA 却把副本从一个扩到了三个。问题出在哪里？

    ```text
    NAME   REFERENCE         TARGETS         MINPODS   MAXPODS   REPLICAS   AGE
    docs   Deployment/docs   cpu: 100%/50%   1         3         3          2m
    ```
quiz.tiny-request.options.missing:
  source: 7tzc6l
  linted: o9dn36
  text: 没有设置 CPU 请求
quiz.tiny-request.options.window:
  source: tgyrsq
  linted: coagvu
  text: 稳定窗口太长
quiz.tiny-request.options.small:
  source: ztbcui
  linted: jkjbrs
  text: CPU 请求太小
quiz.tiny-request.explanations.missing:
  source: vgrcrf
  linted: e230u8
  text: 没有资源请求的话，`TARGETS` 会显示 `<unknown>`，HPA 根本不会扩缩容。
quiz.tiny-request.explanations.window:
  source: r0o36d
  linted: ryqgon
  text: 稳定窗口推迟的是缩容。现在利用率是目标的两倍，HPA 想扩容，而不是缩容。
quiz.tiny-request.explanations.small:
  source: r2l2nb
  linted: saj8qu
  text: 5m 就是 100%，说明请求值是 5m。每个新 Pod 空闲时也要用这么多，所以加再多 Pod，平均值也降不下来。
quiz.helper-without-request.stem:
  source: j8hs5h
  linted: kaq3ni
  text: |-
    上次发布之后，一个以 60% CPU 为目标的 HPA 一直显示 `<unknown>`，而 `kubectl top pods` 仍然正常。

    ```yaml
    containers:
      - name: app
        resources:
          requests: { cpu: 200m }
      - name: proxy
        resources:
          requests: { memory: 64Mi }
    ```

    问题出在哪里？
quiz.helper-without-request.options.limit:
  source: rhlfbe
  linted: 5yf4gj
  text: 两个容器都没有 CPU 限制
quiz.helper-without-request.options.request:
  source: 1tmhyo
  linted: 4e0jgv
  text: 有一个容器没有 CPU 请求值
quiz.helper-without-request.options.metrics:
  source: etu6fp
  linted: fjo1ov
  text: metrics-server 没有这些 Pod 的数据
quiz.helper-without-request.explanations.limit:
  source: 23d7rq
  linted: h0d6e1
  text: 利用率是用量占请求值的百分比。HPA 不看限制值，没有它也能正常工作。
quiz.helper-without-request.explanations.request:
  source: t6klwz
  linted: gtsz23
  text: HPA 拿整个 Pod 的用量与请求值比较，所以每个容器都得有请求值。给 `proxy` 也设置 CPU 请求值。
quiz.helper-without-request.explanations.metrics:
  source: jjlzar
  linted: q12ii1
  text: '`kubectl top` 和 HPA 读的是同一份测量数据，可见数据是有的。缺的是用来做除数的那个值。'
quiz.follow-the-load.stem:
  source: jvoxft
  linted: b10yxc
  text: Deployment `web` 的负载全天都在变化。让集群把 Pod 的 CPU 用量保持在请求量的 {target}% 左右。夜里一个 Pod 就够，预算最多够用 {max} 个。
quiz.follow-the-load.explanations.right:
  source: atkqfi
  linted: 4x6qng
  text: Pod 的用量是请求量的 150%，新建的 HPA 计算 150 ÷ {target}，向上取整得到三个副本。
quiz.follow-the-load.explanations.wrong:
  source: fcexqt
  linted: b5idfk
  text: 固定的副本数不会跟随负载。请创建 HPA，同时给出目标百分比和上限。
quiz.why-no-node.stem:
  source: w8s8sw
  linted: 9t2fvk
  text: 节点组还没到上限，却没有为 `{pod}` 添加节点。请显示 Cluster Autoscaler 给出的原因。
quiz.why-no-node.explanations.right:
  source: x8tixo
  linted: rzvuam
  text: 事件 `NotTriggerScaleUp` 表明，新机器的 CPU 同样不够。要么调低 Pod 的资源请求，要么换用机器更大的节点组。
quiz.why-no-node.explanations.wrong:
  source: 8q9mzw
  linted: 4sz1br
  text: Cluster Autoscaler 对每个等待中的 Pod 都会报告自己的决定，但不在 Pod 的状态或日志里。
quiz.unknown-utilization.stem:
  source: 4c0m65
  linted: jlq73x
  text: '`kubectl top pods` 正常，HPA 却显示 `<unknown>`。请修复 Deployment，让 HPA 得到有意义的百分比，并保留两个容器及其现有设置。'
quiz.unknown-utilization.explanations.right:
  source: lnwfu0
  linted: v5rlwm
  text: HPA 用整个 Pod 的 CPU 用量除以请求量，所以 `{helper}` 也必须有 CPU 请求。
quiz.unknown-utilization.explanations.wrong:
  source: nnckym
  linted: zjb198
  text: 利用率是百分比。HPA 拿用量除以什么？每个容器都提供这个数了吗？
quiz.unknown-utilization.explanations.zero:
  source: 51dhbs
  linted: fikrc1
  text: 请求为 0 时，`{helper}` 的用量会算到 `app` 的请求上，HPA 就会过早增加副本。请按 `{helper}` 的实际需要设置 CPU 请求。
misconceptions.rounds-down.belief:
  source: jqvn3d
  linted: vaaaru
  text: HPA 计算 Pod 数时向下取整，或者四舍五入。
misconceptions.rounds-down.truth:
  source: b2v068
  linted: mrozgf
  text: HPA 向上取整，算出 4.2 就是 5 个副本。
misconceptions.every-change-counts.belief:
  source: x8ojwe
  linted: dc6hnu
  text: 只要与目标值有偏差，HPA 就会调整。
misconceptions.every-change-counts.truth:
  source: uiyekx
  linted: tendtx
  text: 默认情况下，指标与目标值的偏差在 10% 以内时，HPA 不做调整。
misconceptions.share-of-limits.belief:
  source: aw8x8a
  linted: d5cq2e
  text: HPA 的利用率是用量占限制值的百分比。
misconceptions.share-of-limits.truth:
  source: xnfsl6
  linted: luwqsa
  text: 利用率是用量占请求值的百分比，限制值不参与计算。
misconceptions.use-alone-counts.belief:
  source: 2h563r
  linted: csdvpr
  text: 即使容器没有设置资源请求，目标利用率也能起作用。
misconceptions.use-alone-counts.truth:
  source: ee8ufx
  linted: ofg9r3
  text: 没有资源请求，利用率就无从计算，HPA 也无法依据这个指标伸缩。
misconceptions.always-enough.belief:
  source: zyxhda
  linted: 82frkv
  text: 有了自动伸缩，应用的资源总是够用。
misconceptions.always-enough.truth:
  source: lse7o6
  linted: 08pfef
  text: 自动伸缩滞后于负载，还受上限、策略、配额和节点容量的限制。
misconceptions.shrinks-at-once.belief:
  source: zp0sgb
  linted: z0boc7
  text: 负载一下降，HPA 就会移除 Pod。
misconceptions.shrinks-at-once.truth:
  source: wxmlq3
  linted: gguz7x
  text: 默认情况下，HPA 采用最近 5 分钟内最高的推荐值。
misconceptions.kubelets-tell-the-hpa.belief:
  source: orfbt6
  linted: 7s0kxr
  text: HPA 自己测量 Pod 的 CPU 用量。
misconceptions.kubelets-tell-the-hpa.truth:
  source: ot0cqs
  linted: doqtpl
  text: HPA 读取 Metrics API，这个 API 必须由 metrics-server 之类的附加组件提供。
misconceptions.scales-anything.belief:
  source: tl8u7k
  linted: 2oz5m1
  text: HPA 能伸缩任何类型的工作负载。
misconceptions.scales-anything.truth:
  source: urb5w6
  linted: 4u1bs2
  text: 工作负载必须有 scale 子资源。DaemonSet 没有，因为它的规模取决于节点。
misconceptions.cpu-shows-all-work.belief:
  source: rbieab
  linted: xwlhuu
  text: 大量积压总会表现为 CPU 用量高。
misconceptions.cpu-shows-all-work.truth:
  source: fn1564
  linted: dxr965
  text: 工作进程在等待其他系统时，不管队列多长，都用不了多少 CPU。
misconceptions.value-is-per-pod.belief:
  source: 5xo3tw
  linted: 90fz3d
  text: Value 类型的目标值是针对每个 Pod 的。
misconceptions.value-is-per-pod.truth:
  source: kukhuz
  linted: z5n8zk
  text: Value 针对整个指标，AverageValue 才是每个 Pod 的目标值。
misconceptions.cpu-wakes-from-zero.belief:
  source: gcmmcp
  linted: toq9b6
  text: 任务一来，HPA 就会启动第一个 Pod。
misconceptions.cpu-wakes-from-zero.truth:
  source: t37btz
  linted: vasvxv
  text: 没有 Pod 就没有 CPU 用量可测，而且副本数为零时，基于 CPU 的 HPA 不工作。
misconceptions.nodes-follow-use.belief:
  source: 01m2vq
  linted: lgh5wl
  text: 节点繁忙时，Cluster Autoscaler 会增加节点。
misconceptions.nodes-follow-use.truth:
  source: mat3vf
  linted: 4fjzs2
  text: 它看的是资源请求和无法调度的 Pod。CPU 用量既不会让它增加节点，也不会让它保留节点。
misconceptions.any-machine-will-come.belief:
  source: fu5ibx
  linted: mya1z2
  text: 只要有 Pod 处于 Pending 状态，就会增加节点。
misconceptions.any-machine-will-come.truth:
  source: ntdel7
  linted: 8edc41
  text: 只有新节点放得下这个 Pod，而且节点组还没达到上限，才会增加节点。
misconceptions.any-pod-can-move.belief:
  source: oxbjn3
  linted: 0nqsqn
  text: Cluster Autoscaler 可以排空任何节点。
misconceptions.any-pod-can-move.truth:
  source: wir36b
  linted: zkhyxb
  text: 默认情况下，如果节点上有不归控制器管理的 Pod，它会保留这个节点，因为这样的 Pod 不会重建。
misconceptions.scalers-help-each-other.belief:
  source: 7yjdzu
  linted: 2tbqat
  text: HPA 和 VPA 作用于同一种资源时也能配合得很好。
misconceptions.scalers-help-each-other.truth:
  source: p452ob
  linted: minaqs
  text: VPA 会修改 HPA 用作分母的请求值，所以负载没变也可能触发伸缩。
misconceptions.growth-means-work.belief:
  source: sh8brx
  linted: w7ry7l
  text: HPA 增加了 Pod，说明负载一定上升了。
misconceptions.growth-means-work.truth:
  source: nvao8l
  linted: ch9s4q
  text: 调低资源请求也会让利用率上升。
misconceptions.every-scaler-changes-all.belief:
  source: 5pq9or
  linted: kqfk92
  text: 每种自动伸缩器都会同时调整 Pod 的数量和资源。
misconceptions.every-scaler-changes-all.truth:
  source: dg7w0z
  linted: egedrj
  text: HPA 调整副本，VPA 调整资源请求，Cluster Autoscaler 调整节点。
misconceptions.vpa-is-built-in.belief:
  source: 0guo0y
  linted: 87h7ss
  text: 每个集群都自带 VPA。
misconceptions.vpa-is-built-in.truth:
  source: 1nreiv
  linted: 79v4cg
  text: VPA 是附加组件。安装之前，API 服务器不认识这种资源类型。
misconceptions.ca-is-custom-metrics.belief:
  source: 5q4wsu
  linted: cztgcf
  text: CA 是针对自定义指标的自动伸缩器。
misconceptions.ca-is-custom-metrics.truth:
  source: kndm4v
  linted: wpbzw7
  text: CA 指 Cluster Autoscaler。自定义指标由普通的 HPA 处理。
