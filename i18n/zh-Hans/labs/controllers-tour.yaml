relabel-a-pod/task:
  source: 67wc1t
  linted: 6fzm9m
  text: |-
    # 摘下一个 Pod 来调试

    `web-2` 返回的响应不对。你想**让它保持运行**以便检查，同时不让用户访问到它。

    它的 ReplicaSet 和 Service 都按 `app=web` 选择 Pod。三个 Pod 运行在同一个节点上，都已就绪好几分钟。

    **预测**先删除这个 Pod 的标签、之后再加回来，分别会发生什么。然后实际操作，每一步之后都执行 `kubectl get pods --show-labels`。
relabel-a-pod/steps.running:
  source: uns8t4
  linted: 9ni8x2
  text: 三个副本中的 `web-2` 返回了错误的响应。它的 ReplicaSet 和 Service 都按标签 `app=web` 选择 Pod。
relabel-a-pod/steps.aside:
  source: 3unxrq
  linted: 51mytp
  text: |-
    你想趁 `web-2` 还在运行时排查问题。把它从流量中摘除，并脱离 ReplicaSet 的管理。

    `kubectl get pods --show-labels`
relabel-a-pod/steps.leaves:
  source: kr8qe8
  linted: 4hp6gj
  text: ReplicaSet 补建了一个 Pod，现在又是三个了。
relabel-a-pod/steps.back:
  source: mb484h
  linted: 1yd2tu
  text: |-
    原来故障出在别的服务。把 `web-2` 交还给 ReplicaSet，看看哪个 Pod 会被删掉。

    `kubectl get pods --show-labels`
relabel-a-pod/steps.traffic:
  source: ynrm5m
  linted: i4jrtl
  text: 回想一下 `web-2` 没有标签的那段时间。
relabel-a-pod/predictions.running.ask:
  source: zcb6gu
  linted: 6l51km
  text: 你删除了 `web-2` 的标签。一分钟后，命名空间里有几个 Pod 在运行？
relabel-a-pod/predictions.traffic.ask:
  source: ml72sm
  linted: xov1qn
  text: Service 还会把新连接发给 `web-2` 吗？
relabel-a-pod/predictions.leaves.ask:
  source: 5qbyss
  linted: vxmlog
  text: 随后你把标签加了回来。控制器会删除哪个 Pod？
relabel-a-pod/predictions.leaves.options.returned:
  source: 1w8w66
  linted: b217ha
  text: '`web-2`，因为它是最后回来的'
relabel-a-pod/predictions.leaves.options.newest:
  source: 4lfeyi
  linted: drpsvj
  text: 为顶替它而创建的那个 Pod
relabel-a-pod/predictions.leaves.options.none:
  source: y7x8ul
  linted: 205ss6
  text: 都不删，四个 Pod 继续运行
relabel-a-pod/checks.running.title:
  source: c1uzia
  linted: j3xg10
  text: 预测了 Pod 的数量
relabel-a-pod/checks.running.proves:
  source: vvzdpt
  linted: 2kkwbq
  text: 控制器会释放这个 Pod，但不删除它，同时补建一个。
relabel-a-pod/checks.traffic.title:
  source: 1ki7kk
  linted: q7cl2p
  text: 预测了对流量的影响
relabel-a-pod/checks.traffic.proves:
  source: mj8ww3
  linted: r5du9g
  text: Service 也按这个标签选择 Pod。
relabel-a-pod/checks.leaves.title:
  source: dhcp6y
  linted: m47wn1
  text: 预测了恢复标签的结果
relabel-a-pod/checks.leaves.proves:
  source: emfahk
  linted: jg561j
  text: 其他条件相同时，控制器删除就绪时间最短的 Pod。
relabel-a-pod/checks.aside.title:
  source: jjhxit
  linted: 9j15ey
  text: 已把 web-2 移出 ReplicaSet
relabel-a-pod/checks.aside.proves:
  source: k87d6q
  linted: qb2t08
  text: 去掉标签后，Pod 不再有属主，但仍继续运行。
relabel-a-pod/checks.back.title:
  source: 17du0j
  linted: 5fdfu9
  text: ReplicaSet 有三个 Pod，其中包括 web-2
relabel-a-pod/checks.back.proves:
  source: r3xtmn
  linted: 4gpptr
  text: 控制器会接管匹配且没有属主的 Pod。
relabel-a-pod/checks.alive.title:
  source: kgu3d8
  linted: 9kdvmz
  text: web-2 始终没有被删除或重启
relabel-a-pod/checks.alive.proves:
  source: fb10yc
  linted: zb5bls
  text: 进程及其内存一直保留着，可供调试。
relabel-a-pod/messages.running.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
relabel-a-pod/messages.running.next:
  source: z4qwl6
  linted: 4ey2y6
  text: 原来的 Pod 中有两个仍然匹配，控制器会补上缺少的那个。再想想 web-2 是否还在运行。
relabel-a-pod/messages.running/deleted.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
relabel-a-pod/messages.running/deleted.next:
  source: iowvop
  linted: gv3rgh
  text: 控制器会释放 web-2，但不删除它，同时还会补建一个。删掉标签，数一数 Pod。
relabel-a-pod/messages.traffic/yes.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
relabel-a-pod/messages.traffic/yes.next:
  source: ek35un
  linted: 0dio51
  text: Service 按 app=web 选择 Pod，而 web-2 已经没有这个标签了。
relabel-a-pod/messages.leaves/returned.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
relabel-a-pod/messages.leaves/returned.next:
  source: miwjhn
  linted: 924mym
  text: 控制器不考虑 Pod 是何时加入的，而是优先保留就绪时间最长的 Pod。
relabel-a-pod/messages.leaves/none.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
relabel-a-pod/messages.leaves/none.next:
  source: mbim0x
  linted: 1e9pfj
  text: 控制器会统计所有匹配的 Pod。匹配的有四个，期望的是三个，所以要删掉一个。
relabel-a-pod/messages.aside.expected:
  source: osdwff
  linted: s26xot
  text: ReplicaSet 释放了 web-2
relabel-a-pod/messages.aside.observed:
  source: msaw4b
  linted: 1ws7df
  text: 没有释放
relabel-a-pod/messages.aside.happened:
  source: wsu4ig
  linted: 3zk3wo
  text: '`web-2` 仍然归 ReplicaSet 管理。'
relabel-a-pod/messages.aside.next:
  source: d93nvc
  linted: 20wzhg
  text: 执行 `kubectl get pods --show-labels`。在 `kubectl label` 中，末尾加减号表示删除标签。
relabel-a-pod/messages.back.expected:
  source: j7s1b3
  linted: 50d2gn
  text: 三个 Pod 带有 app=web，其中包括 web-2
relabel-a-pod/messages.back.happened:
  source: k5ce7o
  linted: phr6ph
  text: '`web-2` 不在 ReplicaSet 的三个 Pod 之中。'
relabel-a-pod/messages.back.next:
  source: jnvxph
  linted: bfaqhp
  text: 执行 `kubectl get pods --show-labels`。web-2 重新与选择器匹配了吗？
relabel-a-pod/messages.alive.expected:
  source: 0v5h22
  linted: zosfpu
  text: web-2 全程保持运行
relabel-a-pod/messages.alive.observed:
  source: z5j7pu
  linted: 0mux8t
  text: 它被删除或重启过
relabel-a-pod/messages.alive.happened:
  source: wrouqp
  linted: f99vvf
  text: '`web-2` 被删除或重启了。'
relabel-a-pod/messages.alive.next:
  source: lrvin7
  linted: 7b84q7
  text: 这样一来，你想检查的现场就没了。重新开始，只修改 Pod 的标签。
relabel-a-pod/story.ObjectReleased:
  source: gcsjwk
  linted: u9qh1s
  text: ReplicaSet 释放 {name}。
relabel-a-pod/story.ObjectAdopted:
  source: s5wk1k
  linted: 4vpl9r
  text: ReplicaSet 接管 {name}。
relabel-a-pod/hints.0:
  source: 19shq1
  linted: mderan
  text: ReplicaSet 和 Service 查找 Pod 靠的是标签，而不是名称。
relabel-a-pod/hints.1:
  source: cfdbzc
  linted: ni4ek5
  text: '`kubectl label pod NAME KEY-` 删除标签，`kubectl label pod NAME KEY=VALUE` 添加标签。'
relabel-a-pod/hints.2:
  source: mpukwu
  linted: ayz92i
  text: 先执行 `kubectl label pod web-2 app-`，再执行 `kubectl label pod web-2 app=web`。两步之间有四个 Pod 在运行，web-2 收不到流量。之后，补建的 Pod 会被删除。
terminating-forever/task:
  source: bglibd
  linted: 9xbxoi
  text: |-
    # 修复卡在 Terminating 的命名空间

    命名空间 `shop` 一直处于 `Terminating` 状态，可是 `kubectl get all -n shop` 什么也查不到。

    网店通过一个自定义资源租用了存储，即名为 `photos` 的 `Bucket`。每笔租用都对应命名空间 `provider` 中的一个 ConfigMap。Bucket 的控制器上周已经关掉了，不过你可以用 `timeout 15 node bucket-operator.ts` 运行它。

    先查出命名空间卡在哪里，再妥善地完成删除：命名空间及其中的对象都不复存在，服务商也不再为 `photos` 计费。最后回答两个问题。
terminating-forever/steps.holds:
  source: 3juw4t
  linted: 57jryw
  text: |-
    命名空间 `shop` 已经执行了删除，看上去也是空的，却一直处于 `Terminating`。

    `kubectl get namespace shop -o yaml`
terminating-forever/steps.gone, nothing-left, rent:
  source: j1o1oe
  linted: r73bwt
  text: |-
    网店通过 `Bucket` 租了存储，对应的控制器后来停掉了。把 `shop` 彻底删除，并退掉租用的存储，租用记录是 `provider` 中的 ConfigMap。用 `timeout 15 node FILE` 可以临时运行程序。

    `kubectl get buckets -n shop -o yaml`
terminating-forever/steps.forced:
  source: 8q5kbw
  linted: 3ysxp7
  text: 命名空间卡住时，网上常有人推荐一条捷径。
terminating-forever/predictions.holds.ask:
  source: jnv530
  linted: z1ovc5
  text: 这个命名空间在等什么？
terminating-forever/predictions.holds.options.pods:
  source: 5d6hpj
  linted: 3ken38
  text: 迟迟没有退出的 Pod
terminating-forever/predictions.holds.options.finalizer:
  source: i4ilas
  linted: zprqei
  text: 其中一个带有 Finalizer 的对象
terminating-forever/predictions.holds.options.controller:
  source: ell7k8
  linted: gtwtuc
  text: 没有运行的命名空间控制器
terminating-forever/predictions.forced.ask:
  source: ytmlwc
  linted: ncplsx
  text: 假如你清空了命名空间自身的 Finalizer，还留在里面的 Bucket 会怎样？
terminating-forever/predictions.forced.options.deleted:
  source: gvlrxb
  linted: moid1b
  text: 随命名空间一起删除
terminating-forever/predictions.forced.options.hidden:
  source: f4rd91
  linted: cxd4uv
  text: 留在 etcd 里，新建命名空间 `shop` 后重新出现
terminating-forever/predictions.forced.options.refused:
  source: heaogh
  linted: t951q8
  text: 不受影响，因为 API 服务器会拒绝这项修改
terminating-forever/checks.holds.title:
  source: rrlvq0
  linted: h5k4ps
  text: 找出了命名空间在等什么
terminating-forever/checks.holds.proves:
  source: 35f4ju
  linted: zbhad3
  text: Finalizer 会让对象一直保留，直到它的控制器完成清理。
terminating-forever/checks.forced.title:
  source: oz6z80
  linted: 5slm9w
  text: 预测了强制删除的后果
terminating-forever/checks.forced.proves:
  source: z6pal2
  linted: 5lvtpb
  text: 强制删除能移除命名空间，但其中的内容会留在 etcd 里。
terminating-forever/checks.gone.title:
  source: ttsnw2
  linted: fu85by
  text: 命名空间 shop 已不存在
terminating-forever/checks.gone.proves:
  source: e080hm
  linted: zt0j4x
  text: 正在终止的命名空间一旦清空，就会自动移除。
terminating-forever/checks.nothing-left.title:
  source: 4zr8sf
  linted: k0fll5
  text: etcd 中没有残留它的对象
terminating-forever/checks.nothing-left.proves:
  source: neshki
  linted: pm565c
  text: Bucket 确实已经删除。
terminating-forever/checks.rent.title:
  source: 9wcpwt
  linted: wtyq9w
  text: photos 已退租
terminating-forever/checks.rent.proves:
  source: u6phoa
  linted: ggbzhf
  text: Finalizer 等待的正是这项清理。
terminating-forever/checks.others.title:
  source: fckzjh
  linted: g05zf4
  text: 命名空间 blog 中的 Bucket texts 及其租用记录不受影响
terminating-forever/checks.others.proves:
  source: lzpvhq
  linted: 59vsmo
  text: 你的修复只影响了卡住的对象。
terminating-forever/messages.holds/pods.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
terminating-forever/messages.holds/pods.next:
  source: c5jgrn
  linted: b8f9a6
  text: shop 里没有 Pod。执行 `kubectl describe namespace shop`，看看还剩下什么。
terminating-forever/messages.holds/controller.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
terminating-forever/messages.holds/controller.next:
  source: 60nm5r
  linted: pkn6mx
  text: 命名空间控制器正在运行，而且报告了自己在等什么。查看 `kubectl describe namespace shop` 输出中的 Conditions。
terminating-forever/messages.forced/deleted.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
terminating-forever/messages.forced/deleted.next:
  source: pckapy
  linted: zklo5j
  text: 对象的存储独立于它所属的 Namespace 对象。强制移除命名空间，并不会删除这些对象。
terminating-forever/messages.forced/refused.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
terminating-forever/messages.forced/refused.next:
  source: i13cxb
  linted: mli3ta
  text: API 服务器会接受这项修改，这条建议的危险之处正在于此。
terminating-forever/messages.gone.expected:
  source: ojk1mr
  linted: d2cfyr
  text: 命名空间 shop 已不存在
terminating-forever/messages.gone.observed:
  source: q11gs4
  linted: y72uwv
  text: 它仍然存在
terminating-forever/messages.gone.happened:
  source: d3lrjo
  linted: 366es3
  text: 命名空间 `shop` 还在。
terminating-forever/messages.gone.next:
  source: dsq9es
  linted: dgr6o8
  text: 查看 `kubectl describe namespace shop` 输出中的 Conditions。还剩哪个 Finalizer？该由谁处理？
terminating-forever/messages.nothing-left.expected:
  source: 2g1rk2
  linted: epst7y
  text: Bucket photos 已不存在
terminating-forever/messages.nothing-left.observed:
  source: k43l62
  linted: r61gm4
  text: 它仍然保存着
terminating-forever/messages.nothing-left.happened:
  source: hui90e
  linted: mphyf9
  text: Bucket `photos` 还留在存储中。
terminating-forever/messages.nothing-left.next:
  source: a732tb
  linted: c2ed82
  text: 执行 `kubectl get buckets -A -o yaml`，看看其中的 Finalizer。如果你已经强制删除了命名空间，先重建它，才能操作这个 Bucket。
terminating-forever/messages.rent.expected:
  source: 5kljmz
  linted: otuvst
  text: photos 已退租
terminating-forever/messages.rent.observed:
  source: 1s1ub5
  linted: 7jovkz
  text: '`kubectl get configmaps -n provider` 仍会列出它'
terminating-forever/messages.rent.happened:
  source: q80a96
  linted: hsgu2f
  text: 供应商仍在对 `photos` 计费。
terminating-forever/messages.rent.next:
  source: w7x01h
  linted: v35dwe
  text: 这个 Finalizer 代表一项清理工作。读一读 `bucket-operator.ts`，看看具体要清理什么。
terminating-forever/messages.others.expected:
  source: vkfl53
  linted: eidszb
  text: Bucket texts 及其租用记录都还在
terminating-forever/messages.others.observed:
  source: z4raok
  linted: jvho9k
  text: 其中之一被删除了
terminating-forever/messages.others.next:
  source: 7brgkm
  linted: pm8wo4
  text: 重新开始，只改动卡住的 Bucket 及其租用记录。
terminating-forever/hints.0:
  source: wi1by4
  linted: 3twxt7
  text: '`kubectl get all` 会漏掉大多数资源类型。执行 `kubectl describe namespace shop`，查看其中的 Conditions。'
terminating-forever/hints.1:
  source: 5grzph
  linted: 5oi3of
  text: Bucket `photos` 带有一个 Finalizer，本该由 Operator 移除。让 Operator 运行一会儿。
terminating-forever/hints.2:
  source: vt9si8
  linted: 0ke90t
  text: 执行 `timeout 10 node bucket-operator.ts`，再等命名空间消失，最多需要一分钟。如果强制删除命名空间，Bucket 就会留在 etcd 里。
terminating-forever/simplified.0:
  source: ymvk08
  linted: 1f81tb
  text: 这里用一个命名空间代表服务商，Operator 也由你手动启动。真实的 Operator 以 Deployment 的形式运行。
wake-them/task:
  source: 23q5j9
  linted: jgxunx
  text: |-
    # 触发内置控制器

    `shop.yaml` 已经部署到一个没有对接云厂商的集群中。在终端里唤醒四个控制器：

    - 让 **DaemonSet 控制器**创建一个 `agent` 的 Pod。
    - 让 **CronJob 控制器**创建一个 Job，时间表设为每分钟触发一次。
    - 让**垃圾回收器**删除某个对象。
    - 让**命名空间控制器**处理一次删除。

    用 `kubectl get events` 可以看到它们的部分工作。

    最后，对于六项变更，**预测**哪个控制器最先响应，以及它最先写入什么。
wake-them/steps.daemon-set:
  source: blkwnv
  linted: 66c0fo
  text: |-
    只有集群偏离期望状态时，控制器才会行动。DaemonSet `agent` 一个 Pod 都没有，查明原因，触发它的控制器创建一个。

    `kubectl get daemonsets`
wake-them/steps.cron-job:
  source: lja5uc
  linted: eatgru
  text: 还有一个控制器盯着时钟。用它每分钟自动创建一个 Job。
wake-them/steps.garbage-collector:
  source: c511ow
  linted: h5kfw4
  text: 垃圾回收器会删除失去属主的对象。创建一个用完即弃的对象，触发一次垃圾回收。
wake-them/steps.namespace:
  source: 35liog
  linted: vkcasp
  text: 有一个控制器能清掉整个团队的所有对象。自己建一个命名空间，触发命名空间控制器试试。
wake-them/steps.reactions:
  source: 12qj81
  linted: prmv4y
  text: 别的变更会触发别的控制器。这个集群没有接入云厂商。
wake-them/predictions.reactions.ask:
  source: cb1rfe
  linted: n0i5m8
  text: 每项变更之后，哪个控制器最先写入？写入的是什么？如果没有控制器写入，就选“无”和“不写入”。
wake-them/predictions.reactions.options.who:
  source: dguaco
  linted: 84gluk
  text: 谁先写入
wake-them/predictions.reactions.options.writes:
  source: cgqt26
  linted: f18u32
  text: 写入的对象
wake-them/predictions.reactions.options.image:
  source: 1uc2cp
  linted: 35cmhr
  text: Deployment shop 的镜像变了
wake-them/predictions.reactions.options.lost-pod:
  source: x3xw6m
  linted: t94e6w
  text: shop 的一个 Pod 被删除（不考虑对其 Service 的影响）
wake-them/predictions.reactions.options.new-service:
  source: 8l1uo1
  linted: a9f4rn
  text: 新建的 Service 选中了 shop 的 Pod
wake-them/predictions.reactions.options.database:
  source: iu1dhx
  linted: kgzm27
  text: StatefulSet db 从 0 扩容到 1
wake-them/predictions.reactions.options.claim:
  source: hdj7fg
  linted: 42mfua
  text: 创建了一个申请 5 GiB 的 PVC
wake-them/predictions.reactions.options.load-balancer:
  source: pc5jqq
  linted: 1rlmr0
  text: Service shop 的类型改为 LoadBalancer
wake-them/predictions.reactions.options.deployment:
  source: otlbxj
  linted: suf5ff
  text: Deployment 控制器
wake-them/predictions.reactions.options.replica-set:
  source: loe0h9
  linted: rwpixt
  text: ReplicaSet 控制器
wake-them/predictions.reactions.options.stateful-set:
  source: 4u8b6d
  linted: zdyp38
  text: StatefulSet 控制器
wake-them/predictions.reactions.options.endpoint-slice:
  source: nzphgu
  linted: e55ydi
  text: EndpointSlice 控制器
wake-them/predictions.reactions.options.volume-binder:
  source: c5lxdm
  linted: v9qrxa
  text: PersistentVolume 控制器
wake-them/predictions.reactions.options.service:
  source: u96ztr
  linted: connsu
  text: Service 控制器
wake-them/predictions.reactions.options.scheduler:
  source: jatssn
  linted: pbcttd
  text: 调度器
wake-them/predictions.reactions.options.nobody:
  source: wfa5gm
  linted: oz4ire
  text: 无
wake-them/predictions.reactions.options.replicaset:
  source: o7sebd
  linted: k1r4eo
  text: ReplicaSet
wake-them/predictions.reactions.options.pod:
  source: 08dete
  linted: of921e
  text: Pod
wake-them/predictions.reactions.options.service-object:
  source: 2w3mke
  linted: yr5kw4
  text: Service
wake-them/predictions.reactions.options.endpointslice:
  source: mypymu
  linted: wl32ha
  text: EndpointSlice
wake-them/predictions.reactions.options.persistentvolumeclaim:
  source: lvl9a5
  linted: fwz5e9
  text: PersistentVolumeClaim
wake-them/predictions.reactions.options.persistentvolume:
  source: 27kuur
  linted: ydpu0n
  text: PersistentVolume
wake-them/predictions.reactions.options.nothing:
  source: l8gb6j
  linted: x5mzt4
  text: 不写入
wake-them/checks.who.title:
  source: artqtm
  linted: t2uyw5
  text: 找出了对应的控制器
wake-them/checks.who.proves:
  source: ftdd52
  linted: nvqdef
  text: 每个控制器都负责特定类型的对象。
wake-them/checks.writes.title:
  source: vr7oyj
  linted: pob3ws
  text: 找出了它们写入的对象
wake-them/checks.writes.proves:
  source: aqi101
  linted: azrkfc
  text: 一个控制器的输出，往往是另一个控制器的输入。
wake-them/checks.daemon-set.title:
  source: g2lnid
  linted: dxn56p
  text: DaemonSet 控制器创建了 Pod
wake-them/checks.daemon-set.proves:
  source: dtg33p
  linted: aeptuj
  text: DaemonSet 控制器为每个符合条件的节点创建一个 Pod。
wake-them/checks.cron-job.title:
  source: ad9mic
  linted: arym75
  text: CronJob 控制器创建了 Job
wake-them/checks.cron-job.proves:
  source: d8e8cs
  linted: 6dvid3
  text: 每到预定时间，CronJob 控制器就创建一个 Job。
wake-them/checks.garbage-collector.title:
  source: tjmf9j
  linted: kklgv7
  text: 垃圾回收器删除了对象
wake-them/checks.garbage-collector.proves:
  source: 563nka
  linted: okdovq
  text: 属主不存在的对象由垃圾回收器删除。
wake-them/checks.namespace.title:
  source: a5zc4c
  linted: 9010ec
  text: 命名空间控制器处理了被删除的命名空间
wake-them/checks.namespace.proves:
  source: ec3pcr
  linted: 46irz6
  text: 命名空间控制器先清空其中的对象，命名空间随后才会删除。
wake-them/checks.shop-open.title:
  source: nhtkan
  linted: ncgso5
  text: Deployment shop 仍有两个就绪的 Pod
wake-them/checks.shop-open.proves:
  source: 2553dn
  linted: d4vvf3
  text: 你的尝试没有影响到应用。
wake-them/messages.who.expected:
  source: ecb23a
  linted: zfug56
  text: '{total} 项全部正确'
wake-them/messages.who.observed:
  source: tldfnz
  linted: 6myxao
  text: 答对 {right} 项；“{row}”一项你选的是：{answered}
wake-them/messages.who.next:
  source: at2gyx
  linted: st39kb
  text: 找出负责这类对象的控制器。
wake-them/messages.who/by-service.expected:
  source: ecb23a
  linted: zfug56
  text: '{total} 项全部正确'
wake-them/messages.who/by-service.observed:
  source: tldfnz
  linted: 6myxao
  text: 答对 {right} 项；“{row}”一项你选的是：{answered}
wake-them/messages.who/by-service.next:
  source: tgq2vp
  linted: gtrlb5
  text: Service 控制器负责创建云上的负载均衡器。Service 的 Pod 列表由另一个控制器维护。
wake-them/messages.who/by-scheduler.expected:
  source: ecb23a
  linted: zfug56
  text: '{total} 项全部正确'
wake-them/messages.who/by-scheduler.observed:
  source: tldfnz
  linted: 6myxao
  text: 答对 {right} 项；“{row}”一项你选的是：{answered}
wake-them/messages.who/by-scheduler.next:
  source: 1brydc
  linted: z93f6i
  text: 调度器负责把 Pod 分配到节点。PVC 由管理卷的控制器来绑定。
wake-them/messages.who/cloud.expected:
  source: ecb23a
  linted: zfug56
  text: '{total} 项全部正确'
wake-them/messages.who/cloud.observed:
  source: tldfnz
  linted: 6myxao
  text: 答对 {right} 项；“{row}”一项你选的是：{answered}
wake-them/messages.who/cloud.next:
  source: 9y5sr1
  linted: lql4cm
  text: 这个集群没有对接云厂商，所以不会创建负载均衡器，EXTERNAL-IP 会一直是 pending。
wake-them/messages.who/by-deployment.expected:
  source: ecb23a
  linted: zfug56
  text: '{total} 项全部正确'
wake-them/messages.who/by-deployment.observed:
  source: tldfnz
  linted: 6myxao
  text: 答对 {right} 项；“{row}”一项你选的是：{answered}
wake-them/messages.who/by-deployment.next:
  source: no4o93
  linted: nid5gd
  text: Deployment 控制器管理的是 ReplicaSet，统计 Pod 数量的是另一个控制器。
wake-them/messages.writes.expected:
  source: ecb23a
  linted: zfug56
  text: '{total} 项全部正确'
wake-them/messages.writes.observed:
  source: tldfnz
  linted: 6myxao
  text: 答对 {right} 项；“{row}”一项你选的是：{answered}
wake-them/messages.writes.next:
  source: ch29ai
  linted: zfb2x0
  text: 想一想，这个控制器必须先写入哪个对象，后面的事才会发生。如果没有控制器响应，就不会有写入。
wake-them/messages.writes/pods-at-once.expected:
  source: ecb23a
  linted: zfug56
  text: '{total} 项全部正确'
wake-them/messages.writes/pods-at-once.observed:
  source: tldfnz
  linted: 6myxao
  text: 答对 {right} 项；“{row}”一项你选的是：{answered}
wake-them/messages.writes/pods-at-once.next:
  source: ecsfxw
  linted: p2vhx9
  text: Deployment 控制器不直接创建 Pod，它创建的是管理 Pod 的对象。
wake-them/messages.daemon-set.expected:
  source: zz4he2
  linted: 5fmrs8
  text: DaemonSet agent 有一个 Pod
wake-them/messages.daemon-set.observed:
  source: drnzdj
  linted: f401ec
  text: 控制器还没有执行这项操作
wake-them/messages.daemon-set.happened:
  source: cdp01w
  linted: djl1iy
  text: DaemonSet 控制器还没有创建 `agent` 的 Pod。
wake-them/messages.daemon-set.next:
  source: ichkv3
  linted: flhv2y
  text: 把 `kubectl get daemonset` 输出中的 NODE SELECTOR 与 `kubectl get nodes --show-labels` 的输出对比。
wake-them/messages.cron-job.expected:
  source: z1l3nl
  linted: 3o9eyq
  text: 由 CronJob 控制器创建的 Job
wake-them/messages.cron-job.observed:
  source: drnzdj
  linted: f401ec
  text: 控制器还没有执行这项操作
wake-them/messages.cron-job.happened:
  source: 9ftrqb
  linted: omsqal
  text: CronJob 控制器还没有创建 Job。
wake-them/messages.cron-job.next:
  source: u0423m
  linted: qq0rx1
  text: 执行 `kubectl get cronjobs,jobs`。有 CronJob 吗？它的触发时间到了吗？
wake-them/messages.cron-job/schedule.expected:
  source: eae5la
  linted: iwq74g
  text: 每分钟触发一次的时间表
wake-them/messages.cron-job/schedule.observed:
  source: esgt9g
  linted: 5riur6
  text: 时间表为 `{found}`
wake-them/messages.cron-job/schedule.next:
  source: p83kd3
  linted: lxfcnc
  text: 五个字段都会限制 CronJob 的触发时间。哪个值能匹配任意时间？
wake-them/messages.job-by-hand.expected:
  source: z1l3nl
  linted: 3o9eyq
  text: 由 CronJob 控制器创建的 Job
wake-them/messages.job-by-hand.observed:
  source: hdpao6
  linted: rthwdu
  text: 你自己创建的 Job
wake-them/messages.job-by-hand.next:
  source: mfc8pr
  linted: fwsbaq
  text: 用 `kubectl describe job` 看看这个 Job 的属主。哪种对象能替你创建 Job？
wake-them/messages.garbage-collector.expected:
  source: 70ju2j
  linted: ttkl57
  text: 垃圾回收器执行过一次删除
wake-them/messages.garbage-collector.observed:
  source: drnzdj
  linted: f401ec
  text: 控制器还没有执行这项操作
wake-them/messages.garbage-collector.happened:
  source: 1wt8w6
  linted: omcfdv
  text: 垃圾回收器还没有删除任何对象。
wake-them/messages.garbage-collector.next:
  source: p43w9c
  linted: xircfn
  text: 属主消失后，垃圾回收器才会行动。哪些对象是其他对象的属主？其中哪些删了也无妨？
wake-them/messages.namespace.expected:
  source: 9911eo
  linted: 9maho0
  text: 有命名空间被删除
wake-them/messages.namespace.observed:
  source: drnzdj
  linted: f401ec
  text: 控制器还没有执行这项操作
wake-them/messages.namespace.happened:
  source: zn257s
  linted: 6djt43
  text: 命名空间控制器还没有删除任何命名空间。
wake-them/messages.namespace.next:
  source: yv2wj1
  linted: qlha2x
  text: 执行 `kubectl get namespaces`。只要没有正在终止的命名空间，这个控制器就无事可做。
wake-them/messages.shop-open.expected:
  source: 54rj1r
  linted: q85zvl
  text: shop 有两个就绪的 Pod
wake-them/messages.shop-open.observed:
  source: afyqnx
  linted: c31s70
  text: 数量不符
wake-them/messages.shop-open.happened:
  source: v12x0j
  linted: b57szp
  text: '`shop` 的就绪 Pod 不再是两个了。'
wake-them/messages.shop-open.next:
  source: 69tjj9
  linted: hv74u7
  text: 把 Deployment shop 恢复为两个副本，或者重新开始。要做尝试，就另建对象。
wake-them/hints.0:
  source: 0l3eqs
  linted: g94a09
  text: 这些控制器分别在出现符合条件的节点、到达计划时间、属主被删除和命名空间被删除时行动。针对这四个控制器，各制造一次相应的变更。
wake-them/hints.1:
  source: hax8te
  linted: c1vuvi
  text: 给节点打上标签，创建一个 CronJob，再各创建一个 Deployment 和命名空间，然后把这两者删掉。
wake-them/hints.2:
  source: di1u2x
  linted: yfdi2p
  text: 执行 `kubectl label node worker-1 agent=yes` 和 `kubectl create cronjob tick --image=busybox --schedule='* * * * *' -- true`。然后创建名为 `try` 的 Deployment 和名为 `try` 的命名空间，再把它们删掉。
wake-them/simplified.0:
  source: 5l4bkc
  linted: e9boin
  text: 这里的 Service 控制器虽然在运行，但没有云厂商可供调用，所以不会写入任何内容。
quiz.what-rolls-out.stem:
  source: v9b414
  linted: l4rs2l
  text: 对 Deployment 的下列哪项修改会替换它的 Pod？
quiz.what-rolls-out.options.replicas:
  source: 1mg9xc
  linted: cxo8yk
  text: 修改副本数
quiz.what-rolls-out.options.strategy:
  source: 8pok1j
  linted: ux46ic
  text: 修改 `maxSurge` 的值
quiz.what-rolls-out.options.image:
  source: z3n5lj
  linted: btni1y
  text: 修改容器的镜像
quiz.what-rolls-out.explanations.replicas:
  source: 9bmhg5
  linted: qrofnc
  text: 扩缩容只是调整现有 ReplicaSet 的副本数，留下的 Pod 不会替换。
quiz.what-rolls-out.explanations.strategy:
  source: rpd034
  linted: 1szwc6
  text: 这会影响下一次滚动更新的过程，但没有改变 Pod 模板。
quiz.what-rolls-out.explanations.image:
  source: lq2sqc
  linted: tj44ll
  text: 镜像是 Pod 模板的一部分，有了新模板，就会有新的 ReplicaSet。
quiz.most.stem:
  source: p6woa6
  linted: hjy3fb
  text: 某个 Deployment 有 {replicas} 个副本，`maxSurge` 和 `maxUnavailable` 都是 25%。不算正在终止的 Pod，滚动更新期间最多有几个 Pod？
quiz.most.explanations.right:
  source: qa7m5a
  linted: o70toe
  text: 答案是 {right}：把 {replicas} 的 25% 向上取整，再加上副本数。
quiz.most.explanations.wrong:
  source: zfju6k
  linted: x06970
  text: 算出 {replicas} 的 25%，向上取整，再加上副本数。
quiz.most.explanations.controllers-tour/surge-and-unavailable-round-alike:
  source: i7omit
  linted: n5bmjh
  text: 你向下取整了，那是 maxUnavailable 的规则。maxSurge 的百分比要向上取整。
quiz.fewest.stem:
  source: o3suvb
  linted: kubiss
  text: 某个 Deployment 有 {replicas} 个副本，`maxSurge` 和 `maxUnavailable` 都是 25%。滚动更新期间，就绪的 Pod 最少可以是几个？
quiz.fewest.explanations.right:
  source: bae8o7
  linted: 4d0fv0
  text: 答案是 {right}：把 {replicas} 的 25% 向下取整，再从副本数中减去。
quiz.fewest.explanations.wrong:
  source: zhsja1
  linted: hsh6hi
  text: 算出 {replicas} 的 25%，向下取整，再从副本数中减去。
quiz.fewest.explanations.controllers-tour/surge-and-unavailable-round-alike:
  source: 2wkrc1
  linted: 1ujtyg
  text: 你向上取整了，那是 maxSurge 的规则。maxUnavailable 的百分比要向下取整。
quiz.scaled-set.stem:
  source: s74lql
  linted: pa3nk8
  text: 某个 Deployment 有 2 个副本。你直接把它的 ReplicaSet 扩容到 5 个。一分钟后，有哪些 Pod 在运行？
quiz.scaled-set.options.stays:
  source: rstpnx
  linted: 87olkj
  text: 5 个 Pod，包括原来的两个
quiz.scaled-set.options.put-back:
  source: amcmxz
  linted: vkfx4n
  text: 2 个 Pod，与 Deployment 指定的一致
quiz.scaled-set.options.rolls:
  source: 936eef
  linted: u9lgm2
  text: 5 个 Pod，全部是新建的
quiz.scaled-set.explanations.stays:
  source: noy7ob
  linted: vcbics
  text: 这只能维持片刻，因为 Deployment 控制器会纠正 ReplicaSet 的副本数。
quiz.scaled-set.explanations.put-back:
  source: wouw9w
  linted: 6gpt03
  text: ReplicaSet 的副本数由 Deployment 控制器决定，所以它会把你的修改视为漂移，再改回去。
quiz.scaled-set.explanations.rolls:
  source: blansu
  linted: 724s1z
  text: 要替换全部 Pod，得有新的 Pod 模板。你只改了副本数，而且随后还会被改回去。
quiz.bare-pod.stem:
  source: m4yfv4
  linted: svts7f
  text: 你用 `kubectl run` 创建了一个 Pod，随后把它删掉。10 分钟后还有什么？
quiz.bare-pod.options.gone:
  source: ka4lsu
  linted: 4dv5in
  text: 什么也没有，因为 Pod 不会重建
quiz.bare-pod.options.again:
  source: jw114w
  linted: 45p1nw
  text: ReplicationController 创建的新 Pod
quiz.bare-pod.options.restarted:
  source: eevqxf
  linted: 1w63zi
  text: 原来的 Pod，已由 kubelet 重启
quiz.bare-pod.explanations.gone:
  source: qf56xw
  linted: qgmk3n
  text: 裸 Pod 没有属主，所以没有控制器会重建它。需要重建，就用 Deployment。
quiz.bare-pod.explanations.again:
  source: 6sfziq
  linted: 22konk
  text: 默认情况下，Pod 不归任何控制器管理。ReplicationController 是旧式对象，而且得由你自己创建。
quiz.bare-pod.explanations.restarted:
  source: 7rcuh7
  linted: 69jl7x
  text: 只有 Pod 还存在，kubelet 才会重启其中的容器，而这个 Pod 已经删除了。
quiz.who-places.stem:
  source: 6a22no
  linted: 60b0qo
  text: DaemonSet 控制器为新节点创建了一个 Pod。这个 Pod 的 `spec.nodeName` 由哪个组件设置？
quiz.who-places.options.controller:
  source: ot7qn8
  linted: 0q8mgk
  text: DaemonSet 控制器
quiz.who-places.options.kubelet:
  source: 636ng4
  linted: n6u38k
  text: 该节点上的 kubelet
quiz.who-places.options.scheduler:
  source: ub0wo0
  linted: z8uy0t
  text: 集群的调度器
quiz.who-places.explanations.controller:
  source: ugni65
  linted: uzyed8
  text: 控制器只是把 Pod 限定在该节点上，分配工作则交给另一个组件。
quiz.who-places.explanations.kubelet:
  source: avk8c7
  linted: 5plnfk
  text: Pod 分配到某个节点之后，该节点的 kubelet 才能看到它。
quiz.who-places.explanations.scheduler:
  source: u54iha
  linted: 8qgg48
  text: DaemonSet 控制器把 Pod 限定在一个节点上，再由调度器照常分配。
quiz.pods-of-a-job.stem:
  source: v9yy7m
  linted: e4yda0
  text: '某个 Job 设置了 `backoffLimit: {limit}` 和 `restartPolicy: Never`，它的命令每次都失败。它总共会创建几个 Pod？'
quiz.pods-of-a-job.explanations.right:
  source: mvoh4h
  linted: 2ruxi9
  text: 共 {right} 个：首次尝试一个，重试再建 {limit} 个。
quiz.pods-of-a-job.explanations.wrong:
  source: ulnqn2
  linted: x37sei
  text: 这个上限计的是重试次数，每次尝试都是一个新 Pod。别忘了算上首次尝试。
quiz.pods-of-a-job.explanations.controllers-tour/backoff-limit-counts-pods:
  source: pf3gqu
  linted: 3dsli3
  text: 上限 {limit} 只计重试次数，所以还要加上首次尝试的那个 Pod。
quiz.claims-stay.stem:
  source: 6r3e4r
  linted: 4p9ear
  text: 某个 StatefulSet 带有一项 `volumeClaimTemplates`，其余都是默认设置。删除它之后，它的 PVC 会怎样？
quiz.claims-stay.options.stays:
  source: u4wohp
  linted: bfq6gl
  text: 保留，卷中的数据也保留
quiz.claims-stay.options.deleted:
  source: 8w7vgb
  linted: bhmr5a
  text: 随 StatefulSet 一起删除
quiz.claims-stay.options.released:
  source: 5q8hsq
  linted: 0561kt
  text: 保留，但卷会被清空
quiz.claims-stay.explanations.stays:
  source: s79255
  linted: m5gesd
  text: 这些 PVC 默认没有属主，所以会保留。可以用 persistentVolumeClaimRetentionPolicy 字段改变这一行为。
quiz.claims-stay.explanations.deleted:
  source: qkhlhv
  linted: chgs46
  text: 只有通过 persistentVolumeClaimRetentionPolicy 明确要求，才会这样。默认情况下 PVC 会保留。
quiz.claims-stay.explanations.released:
  source: moyuhf
  linted: 0i7yen
  text: 只要 PVC 还在，卷就原封不动，所以重建的 StatefulSet 还能找回数据。
quiz.load-balancer.stem:
  source: rp438z
  linted: 6jstfw
  text: 集群既没有对接云厂商，也没有提供负载均衡器的附加组件。你在其中创建了一个 `LoadBalancer` 类型的 Service。10 分钟后，`EXTERNAL-IP` 显示什么？
quiz.load-balancer.options.address:
  source: k6trna
  linted: xig15w
  text: Service 网段中的一个地址
quiz.load-balancer.options.pending:
  source: xcs4ez
  linted: jlqwrx
  text: '`<pending>`，和一开始一样'
quiz.load-balancer.options.refused:
  source: s8tnl9
  linted: gqavsd
  text: 什么也没有，因为 Service 被拒绝了
quiz.load-balancer.explanations.address:
  source: htx56v
  linted: 2c95ec
  text: 这个网段提供的是 ClusterIP。外部地址必须由云厂商或附加组件提供。
quiz.load-balancer.explanations.pending:
  source: tbaark
  linted: ssc5ex
  text: 这个集群里没有控制器会创建负载均衡器，所以地址一直是 pending。
quiz.load-balancer.explanations.refused:
  source: 3zx3qn
  linted: vbtwd0
  text: 不管有没有控制器来处理，API 服务器都会接受这个 Service。
quiz.endpoints.stem:
  source: vx99op
  linted: qxoa11
  text: 在 Kubernetes 1.36 上，对一个已存在的 Service 执行 `kubectl get endpoints web`，会输出什么？
quiz.endpoints.options.silent:
  source: 94sz4j
  linted: qh3t3n
  text: 只有地址
quiz.endpoints.options.warning:
  source: sn0sru
  linted: pvt395
  text: 地址和一条警告
quiz.endpoints.options.refused:
  source: rpmuz4
  linted: c7gj2q
  text: 资源类型未知的错误
quiz.endpoints.explanations.silent:
  source: r1ncdx
  linted: abuqu9
  text: 从 1.33 起，API 服务器会在这个 API 的每个响应中附上弃用警告。
quiz.endpoints.explanations.warning:
  source: plq9zq
  linted: q4ktf2
  text: Endpoints 自 1.33 起已弃用。为了兼容旧客户端，它仍在维护，而 kube-proxy 用的是 EndpointSlice。
quiz.endpoints.explanations.refused:
  source: 8dx32k
  linted: 7zrz0v
  text: 这个 API 已弃用，但没有移除，它的控制器仍在持续更新这些对象。
quiz.unknown-finalizer.stem:
  source: tr5s0k
  linted: qbx3jh
  text: 某个 ConfigMap 带有 Finalizer `example.com/archive`，但没有控制器处理它。你删除了这个 ConfigMap。一小时后是什么情况？
quiz.unknown-finalizer.options.waits:
  source: t99cux
  linted: o4lhw9
  text: 仍然存在，但已标记为删除
quiz.unknown-finalizer.options.gone:
  source: z3rd97
  linted: jfqdxc
  text: 已经消失，因为 Finalizer 超时了
quiz.unknown-finalizer.options.refused:
  source: g4h8jq
  linted: 3amnjb
  text: 毫无变化，因为删除请求被拒绝了
quiz.unknown-finalizer.explanations.waits:
  source: j9p0sm
  linted: w8t5i9
  text: Finalizer 列表清空之前，对象会一直保留，而没有控制器会移除这一项。
quiz.unknown-finalizer.explanations.gone:
  source: q2h71u
  linted: vbhchm
  text: Finalizer 不会超时，因为 API 服务器无从得知清理是否已经完成。
quiz.unknown-finalizer.explanations.refused:
  source: drzgpq
  linted: mi0ygk
  text: API 服务器会接受删除请求，并设置 deletionTimestamp。之后，对象就等着 Finalizer 移除。
quiz.volume.stem:
  source: wvphkt
  linted: 0j5kc7
  text: 有三个空闲的卷，大小分别是 5、20 和 100 GiB，存储类和访问模式都合适。某个 PVC 申请 {asked} GiB，它得到的卷有多少 GiB？
quiz.volume.explanations.right:
  source: ui3e37
  linted: 3kjbgp
  text: 有 {right} GiB，因为 PVC 会得到容量足够的卷中最小的那个，而且是整个卷。
quiz.volume.explanations.wrong:
  source: wtyirn
  linted: 1k7t6t
  text: PVC 得到的是整个卷。在不小于申请量的卷中，找出最小的那个。
quiz.volume.explanations.controllers-tour/largest-volume:
  source: cp7zft
  linted: 5ci3n2
  text: 控制器会选满足要求的最小的卷，把大卷留给需求大的 PVC。
quiz.volume.explanations.controllers-tour/volumes-are-cut-to-size:
  source: aooror
  linted: ln7dcq
  text: 现有的卷不会拆分。PVC 申请的是至少 {asked} GiB，得到的是整个卷。
quiz.orphans.stem:
  source: e8vukv
  linted: 3f5ljj
  text: 执行 `kubectl delete deployment web --cascade=orphan` 后，它的 Pod 会怎样？
quiz.orphans.options.deleted:
  source: xysi4o
  linted: 0zz0gu
  text: 被垃圾回收器删除
quiz.orphans.options.stopped:
  source: mujnkb
  linted: zmgniy
  text: 停留在 Terminating 状态
quiz.orphans.options.run-on:
  source: rq8nmd
  linted: d6w13o
  text: 留在 ReplicaSet 中继续运行
quiz.orphans.explanations.deleted:
  source: 1h7d49
  linted: nuyvjz
  text: 那是默认行为。指定 orphan 后，垃圾回收器只会移除 ReplicaSet 的属主引用。
quiz.orphans.explanations.stopped:
  source: ucdt4u
  linted: g9qchv
  text: 这些 Pod 不会标记为删除，移除的只有 Deployment 对象。
quiz.orphans.explanations.run-on:
  source: g5quz4
  linted: hgfp9z
  text: ReplicaSet 失去了属主，但仍继续管理它的 Pod。新的 Deployment 只要选择器匹配，就可以接管它。
quiz.waiting-claim.stem:
  source: 3c2ugy
  linted: h2i60o
  text: 某个 PVC 已经处于 `Pending` 状态 5 分钟，它的 StorageClass 使用 `WaitForFirstConsumer`。它在等什么？
quiz.waiting-claim.options.for-ever:
  source: y6jasf
  linted: iauf4x
  text: 等管理员修复存储类
quiz.waiting-claim.options.for-a-pod:
  source: 11cn6d
  linted: g3idbk
  text: 等某个 Pod 把它用作卷
quiz.waiting-claim.options.for-the-scheduler:
  source: q6uewy
  linted: mvfg81
  text: 等调度器找到空闲的卷
quiz.waiting-claim.explanations.for-ever:
  source: 8jk9kq
  linted: zc1iup
  text: 并没有故障。这种模式推迟制备，是为了把卷建在合适的位置。
quiz.waiting-claim.explanations.for-a-pod:
  source: dumgim
  linted: 5213g4
  text: 卷必须能从 Pod 所在的节点访问，所以要等有 Pod 需要它，并且分配到节点后才创建。
quiz.waiting-claim.explanations.for-the-scheduler:
  source: cencbu
  linted: 1e3ugm
  text: 调度器只有在调度使用某个 PVC 的 Pod 时，才会考虑这个 PVC。
quiz.who-writes.stem:
  source: q9w5d0
  linted: kag393
  text: 为每个控制器选出它写入的内容。
quiz.who-writes.options.deployment:
  source: otlbxj
  linted: suf5ff
  text: Deployment 控制器
quiz.who-writes.options.cron-job:
  source: lzutvg
  linted: wev252
  text: CronJob 控制器
quiz.who-writes.options.stateful-set:
  source: 4u8b6d
  linted: zdyp38
  text: StatefulSet 控制器
quiz.who-writes.options.service:
  source: nzphgu
  linted: e55ydi
  text: EndpointSlice 控制器
quiz.who-writes.options.node:
  source: n92vsi
  linted: qukgf5
  text: 节点生命周期控制器
quiz.who-writes.options.replicasets:
  source: p7j50r
  linted: u0kf0w
  text: ReplicaSet
quiz.who-writes.options.jobs:
  source: q8q0ig
  linted: mka2y9
  text: Job
quiz.who-writes.options.claims:
  source: d0q9ll
  linted: 91bfdh
  text: PVC 和 Pod
quiz.who-writes.options.slices:
  source: xyc7fo
  linted: ztb17t
  text: Pod 地址列表
quiz.who-writes.options.taints:
  source: 42wyci
  linted: 2qyyxf
  text: 节点上的污点
quiz.who-writes.explanations.right:
  source: 1ars0d
  linted: h6zcfx
  text: 每个控制器都监听一些对象，写入另一些对象，而后者往往又会触发下一个控制器。
quiz.who-writes.explanations.wrong:
  source: aewl9x
  linted: xguodt
  text: Deployment 由 ReplicaSet 组成，CronJob 会启动 Job，StatefulSet 的每个 Pod 都需要存储。剩下两个看名字就能对上。
misconceptions.every-change-rolls-out.belief:
  source: p10tjb
  linted: vsx1sq
  text: 对 Deployment 的任何修改都会替换它的 Pod。
misconceptions.every-change-rolls-out.truth:
  source: 6gkqxo
  linted: 4i5fxf
  text: 只有修改 spec.template 才会触发滚动更新。
misconceptions.surge-and-unavailable-round-alike.belief:
  source: my3wte
  linted: fmw6hm
  text: maxSurge 和 maxUnavailable 的取整方式相同。
misconceptions.surge-and-unavailable-round-alike.truth:
  source: z04yfi
  linted: sx2qe0
  text: maxSurge 的百分比向上取整，maxUnavailable 的百分比向下取整。
misconceptions.deployment-counts-pods.belief:
  source: ca6idq
  linted: 66hocg
  text: Deployment 控制器负责创建 Pod 并统计数量。
misconceptions.deployment-counts-pods.truth:
  source: odfgu8
  linted: 9vv9uj
  text: 它创建 ReplicaSet 并设置副本数，Pod 由 ReplicaSet 控制器管理。
misconceptions.the-extra-one-goes.belief:
  source: 6oqxl4
  linted: a26ts8
  text: Pod 过多时，ReplicaSet 会删除最后加入的那个。
misconceptions.the-extra-one-goes.truth:
  source: hqy3u5
  linted: qvticm
  text: 其他条件相同时，它删除就绪时间最短的 Pod。
misconceptions.replication-controller-is-current.belief:
  source: o85csl
  linted: tqejs2
  text: 每个 Pod 都由 ReplicationController 管理。
misconceptions.replication-controller-is-current.truth:
  source: e41m3i
  linted: xykwfy
  text: ReplicationController 是旧式的资源类型，已由 Deployment 取代。裸 Pod 则根本没有控制器。
misconceptions.daemon-sets-place-their-pods.belief:
  source: tdsclm
  linted: txl929
  text: DaemonSet 控制器会自己把 Pod 分配到节点。
misconceptions.daemon-sets-place-their-pods.truth:
  source: 9rhirg
  linted: cm26n7
  text: 它只是创建限定在某个节点上的 Pod，分配仍由调度器完成。
misconceptions.backoff-limit-counts-pods.belief:
  source: dk4zzo
  linted: l8uyys
  text: backoffLimit 是总的尝试次数。
misconceptions.backoff-limit-counts-pods.truth:
  source: bdtq4n
  linted: k29g93
  text: 它是重试次数，不包括首次尝试。
misconceptions.claims-go-with-the-set.belief:
  source: 7gyzfh
  linted: dnl4ag
  text: 删除 StatefulSet 会删掉它的数据。
misconceptions.claims-go-with-the-set.truth:
  source: 7qu0y2
  linted: resjo0
  text: 默认情况下，它的 PVC 和对应的卷都会保留。
misconceptions.every-cluster-has-load-balancers.belief:
  source: g4znhf
  linted: sx967l
  text: LoadBalancer 类型的 Service 在任何集群里都能获得外部地址。
misconceptions.every-cluster-has-load-balancers.truth:
  source: wib0ka
  linted: t9zujq
  text: 这需要云厂商或附加组件的支持。否则，地址会一直是 pending。
misconceptions.service-controller-writes-endpoints.belief:
  source: c8kbxh
  linted: 4cewch
  text: Service 的 Pod 列表由 Service 控制器维护。
misconceptions.service-controller-writes-endpoints.truth:
  source: kn1wwx
  linted: 0q39ue
  text: 那是 EndpointSlice 控制器的工作。Service 控制器负责创建负载均衡器。
misconceptions.endpoints-is-the-list.belief:
  source: panpxf
  linted: 1bogau
  text: Service 的流量是根据 Endpoints 对象转发的。
misconceptions.endpoints-is-the-list.truth:
  source: 71suiy
  linted: lshyzw
  text: kube-proxy 用的是 EndpointSlice。Endpoints 自 1.33 起已弃用，保留它是为了兼容旧客户端。
misconceptions.owners-take-all-with-them.belief:
  source: mdxqg5
  linted: dbdyhs
  text: 删除属主，一定会连带删除附属对象。
misconceptions.owners-take-all-with-them.truth:
  source: 0mza6o
  linted: hdg2s8
  text: 默认如此，但加上 --cascade=orphan 就能保留它们。
misconceptions.terminating-means-working.belief:
  source: 9hzd7o
  linted: enww1b
  text: 处于 Terminating 状态的对象很快就会消失。
misconceptions.terminating-means-working.truth:
  source: eo7dyf
  linted: bberir
  text: Finalizer 全部移除之前，它会一直保留，而且没有时限。
misconceptions.finalizers-are-bureaucracy.belief:
  source: zy82l2
  linted: lfibex
  text: Finalizer 只会拖延时间，可以放心移除。
misconceptions.finalizers-are-bureaucracy.truth:
  source: d1aadl
  linted: wsrcmr
  text: Finalizer 表示还有清理工作没做完，移除它就等于跳过清理。
misconceptions.scheduler-binds-volumes.belief:
  source: 2opti8
  linted: lfhitj
  text: PVC 与卷的绑定由调度器完成。
misconceptions.scheduler-binds-volumes.truth:
  source: k7nsxp
  linted: qkyxh0
  text: 绑定由 PersistentVolume 控制器完成。只有 PVC 需要等待 Pod 时，调度器才会参与。
misconceptions.largest-volume.belief:
  source: pkklic
  linted: avji7r
  text: PVC 会得到最大的空闲卷。
misconceptions.largest-volume.truth:
  source: w3j6ia
  linted: n933lr
  text: 它得到的是满足要求的最小的卷。
misconceptions.volumes-are-cut-to-size.belief:
  source: 736lzo
  linted: 4j4aev
  text: PVC 申请多少，就正好得到多少。
misconceptions.volumes-are-cut-to-size.truth:
  source: xuyux6
  linted: zn6hrm
  text: 现有的卷是整个绑定的，所以 PVC 得到的可能比申请的多。
misconceptions.claims-bind-at-once.belief:
  source: buvni9
  linted: 0q6abq
  text: PVC 处于 Pending 状态，一定是出了问题。
misconceptions.claims-bind-at-once.truth:
  source: 1h1bws
  linted: arw8y8
  text: 在 WaitForFirstConsumer 模式下，PVC 会一直保持 Pending，直到有 Pod 使用它。
