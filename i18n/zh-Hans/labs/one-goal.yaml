quiz.unit.stem:
  source: d41j58
  linted: lyob1s
  text: 一个 Pod 有两个容器，集群有两个空闲节点。这两个容器会在哪里运行？
quiz.unit.options.two:
  source: klf18n
  linted: 7eiaw2
  text: 每个节点一个，以分散负载
quiz.unit.options.one:
  source: k7umv7
  linted: 12mkqj
  text: 一起运行在同一个节点上
quiz.unit.options.chosen:
  source: ulzwtm
  linted: 0y9aoy
  text: 在每个容器各自指定的节点上
quiz.unit.explanations.two:
  source: 75t0p1
  linted: 179mjx
  text: 调度器调度的是整个 Pod。它选定一个节点，Pod 的所有容器都在那里运行。
quiz.unit.explanations.one:
  source: oujkvz
  linted: 45xhkl
  text: Pod 是调度的单位。它只有一个 spec.nodeName，对所有容器都有效。
quiz.unit.explanations.chosen:
  source: 9rlolp
  linted: o3jlr3
  text: 容器没有用来指定节点的字段。运行位置是 Pod 的属性。
quiz.docker.stem:
  source: 1o6ngc
  linted: r2nrhb
  text: 在这个 Kubernetes 1.36 集群中，节点在 `status.nodeInfo.containerRuntimeVersion` 里报告的是哪种容器运行时？
quiz.docker.options.docker:
  source: qcupba
  linted: 6kppvx
  text: docker
quiz.docker.options.runc:
  source: wqfq7n
  linted: jxbdtb
  text: runc
quiz.docker.explanations.docker:
  source: cvqjbq
  linted: 1fo5yg
  text: 对 Docker Engine 的内置支持已在 1.24 中移除，不过用 Docker 构建的镜像仍然可以运行。
quiz.docker.explanations.runc:
  source: 5w4fjj
  linted: 9jc68i
  text: runc 是容器运行时用来启动进程的底层工具，kubelet 不直接与它打交道。
quiz.docker.explanations.containerd:
  source: zy5cnm
  linted: 29ektr
  text: 在这个集群中，kubelet 把容器交给 containerd 管理。另一个常见的选择是 CRI-O。
quiz.who-replaces.stem:
  source: mx3lgp
  linted: bydvuj
  text: 你删除了 Deployment 的一个 Pod。接替它的 Pod 由哪个组件创建？
quiz.who-replaces.options.controller:
  source: 3m7c6y
  linted: x7c6wo
  text: ReplicaSet 控制器
quiz.who-replaces.options.kubelet:
  source: qtof4i
  linted: kd0a6h
  text: 所在节点上的 kubelet
quiz.who-replaces.options.scheduler:
  source: ub0wo0
  linted: z8uy0t
  text: 集群的调度器
quiz.who-replaces.explanations.controller:
  source: g7wwdg
  linted: z61l5a
  text: 它清点与选择器匹配的 Pod，发现少了一个，就再创建一个。
quiz.who-replaces.explanations.kubelet:
  source: dgqn29
  linted: lvrcqr
  text: kubelet 负责运行分配到本节点的 Pod 的容器，不会创建新 Pod 来补缺。
quiz.who-replaces.explanations.scheduler:
  source: vtmxch
  linted: ebmzi4
  text: 调度器为已经存在的 Pod 选择节点，不会创建 Pod。
quiz.new-uid.stem:
  source: u7m70j
  linted: 5kzcwn
  text: 你把某个 Deployment 的两个 Pod 都删除了。20 秒后集群里有什么？
quiz.new-uid.options.same:
  source: sha6gh
  linted: 2jp0k5
  text: 原来的两个 Pod，已经重启
quiz.new-uid.options.new:
  source: uxkqg0
  linted: 8c7go3
  text: 两个新 Pod，UID 也是新的
quiz.new-uid.options.gone:
  source: dcrkum
  linted: f2euqn
  text: 没有 Pod，除非你再次扩容
quiz.new-uid.explanations.same:
  source: x4isr8
  linted: b03tet
  text: 删除的对象不会回来。控制器会按模板创建新 Pod。
quiz.new-uid.explanations.new:
  source: wfkp39
  linted: 0z9j8d
  text: 期望数量仍是两个，所以控制器会创建两个 Pod，各有自己的名称和 UID。
quiz.new-uid.explanations.gone:
  source: 8ynksa
  linted: q9jh9t
  text: 你删除的是 Pod，不是期望状态。Deployment 仍然要求两个副本。
quiz.heal-or-scale.stem:
  source: vc0ji1
  linted: to74e1
  text: 某个 Deployment 有两个副本。一个 Pod 被删除后，又出现了一个。这是哪种操作？
quiz.heal-or-scale.options.heal:
  source: xvkzbz
  linted: m2d161
  text: 自愈
quiz.heal-or-scale.options.scale:
  source: 1los3z
  linted: jb6uao
  text: 扩容
quiz.heal-or-scale.options.roll-out:
  source: zr4nbl
  linted: zly3ta
  text: 滚动更新
quiz.heal-or-scale.explanations.heal:
  source: 6159tj
  linted: 84w4hg
  text: 期望数量始终是两个。期望状态不变，把实际状态恢复到期望状态，就是自愈。
quiz.heal-or-scale.explanations.scale:
  source: 0pkswp
  linted: cct0wp
  text: 扩缩容会改变 spec.replicas，而这里的期望数量始终没变。
quiz.heal-or-scale.explanations.roll-out:
  source: 1a1bfe
  linted: l1c5vg
  text: 滚动更新是因为 Pod 模板变了才替换 Pod，而这里的模板没变。
quiz.dead-node.stem:
  source: 77hawh
  linted: yiyuj4
  text: 一个节点断电了。`kubectl get nodes` 什么时候会把它显示为 NotReady？
quiz.dead-node.options.at-once:
  source: 8wyter
  linted: 6gvnoi
  text: 一两秒之内
quiz.dead-node.options.minutes:
  source: yehrim
  linted: s0zw2k
  text: 约 5 分钟后
quiz.dead-node.options.under-a-minute:
  source: 49441v
  linted: y7ea83
  text: 将近一分钟后
quiz.dead-node.explanations.at-once:
  source: 509n9t
  linted: gwkirf
  text: 故障节点什么也报告不了，控制平面只能等到它的心跳超时。
quiz.dead-node.explanations.minutes:
  source: k6ccvv
  linted: xfv7vl
  text: 5 分钟是 Pod 容忍不可达节点的时间，节点本身早就标记过了。
quiz.dead-node.explanations.under-a-minute:
  source: ijzh9u
  linted: xh1jcj
  text: kubelet 每 10 秒发送一次心跳，连续 50 秒没有心跳，节点就会被标记。
quiz.hang.stem:
  source: oxyb2i
  linted: jcjaol
  text: 一个没有探针的应用卡死了：进程还在运行，但没有响应。接下来的 15 分钟里，Kubernetes 会怎么做？
quiz.hang.options.repaired:
  source: wl4pq2
  linted: iebeoy
  text: 重启容器
quiz.hang.options.unnoticed:
  source: ezjdlg
  linted: 16ftcv
  text: 什么也不做
quiz.hang.options.removed:
  source: dqgrfz
  linted: xe8naz
  text: 把 Pod 从 Service 中摘除
quiz.hang.explanations.repaired:
  source: qaa2j1
  linted: 1y5e3e
  text: 进程退出或探测失败才会触发重启，这里两者都没有发生。
quiz.hang.explanations.unnoticed:
  source: 8669ut
  linted: mkya2w
  text: Kubernetes 会响应进程退出、节点心跳丢失和探测失败。没有探针时，卡死不会引发其中任何一种。
quiz.hang.explanations.removed:
  source: afxj4q
  linted: nfe3sr
  text: 没有探针，运行中的容器就算作就绪，所以 Service 会继续把连接发给它。
quiz.open-traffic.stem:
  source: gyklgv
  linted: uve45a
  text: 集群里没有 NetworkPolicy。另一个团队的 Pod 向你的 Service 发送请求，结果会怎样？
quiz.open-traffic.options.answered:
  source: cg7anr
  linted: tbeqtt
  text: 请求到达你的应用
quiz.open-traffic.options.blocked:
  source: 410imn
  linted: 5m4zj7
  text: 请求被网络丢弃
quiz.open-traffic.options.asked:
  source: r123mn
  linted: esi3p7
  text: 请求必须出示 API 令牌
quiz.open-traffic.explanations.answered:
  source: hsza27
  linted: bgry83
  text: 只要没有 NetworkPolicy 加以限制，Pod 之间的流量就是放行的，跨命名空间也一样。
quiz.open-traffic.explanations.blocked:
  source: q71zk9
  linted: cc1sm4
  text: Pod 之间默认没有隔离。要隔离，需要 NetworkPolicy，以及能执行它的网络插件。
quiz.open-traffic.explanations.asked:
  source: fol0uh
  linted: cj2f75
  text: 令牌用于认证发往 API 服务器的请求，而 Pod 之间的流量不经过 API 服务器。
quiz.slow-pod.stem:
  source: pvzjdq
  linted: jki9qg
  text: 某个 Service 有两个没有探针的 Pod，其中一个慢到让客户端超时。新连接还有多少会发给它？
quiz.slow-pod.options.fewer:
  source: utjcd0
  linted: 8vtjjm
  text: 一小部分
quiz.slow-pod.options.none:
  source: p1wo0i
  linted: thtoti
  text: 完全没有
quiz.slow-pod.options.half:
  source: a8g0kj
  linted: 1i150p
  text: 大约一半
quiz.slow-pod.explanations.fewer:
  source: 08rgy6
  linted: q8cbry
  text: Service 不测量响应时间，只是随机选一个就绪的 Pod。
quiz.slow-pod.explanations.none:
  source: g3z8r0
  linted: 53pbis
  text: Pod 不再就绪才会被摘除。没有探针，它只要在运行就一直是就绪的。
quiz.slow-pod.explanations.half:
  source: bgp458
  linted: q3efks
  text: 不管响应多慢，每个就绪的 Pod 被选中的概率都相同。
quiz.tolerance.stem:
  source: wnducl
  linted: jwfspf
  text: 一个采用默认设置的 HorizontalPodAutoscaler，CPU 用量的目标值是 50%，测得 52%。它会扩容吗？
quiz.tolerance.options.yes:
  source: unyyaz
  linted: 43zj0g
  text: 会，只要超出就会触发扩容
quiz.tolerance.options.no:
  source: m0v36w
  linted: 5085fu
  text: 不会，这已经足够接近目标值
quiz.tolerance.options.after-five:
  source: r4xnxe
  linted: nm05ae
  text: 会，但要先等 5 分钟
quiz.tolerance.explanations.yes:
  source: fq9jkx
  linted: bkjhwz
  text: 与目标值的偏差在 10% 以内的读数会被忽略，否则副本数就会变个不停。
quiz.tolerance.explanations.no:
  source: 7kq1m5
  linted: m0m8jd
  text: 52 除以 50 等于 1.04，读数比目标值高 4%，在 10% 的容差之内。
quiz.tolerance.explanations.after-five:
  source: f4diht
  linted: ezryua
  text: 缩容才要等 5 分钟。这个读数在容差之内，所以什么也不会发生。
quiz.layer-four.stem:
  source: 351pd4
  linted: eoliib
  text: 同事说 Service 做的是“四层”负载均衡。这个“四”指什么？
quiz.layer-four.options.osi:
  source: 3l87gr
  linted: fraqo0
  text: OSI 模型的传输层
quiz.layer-four.options.four-layers:
  source: gj8oa2
  linted: zu4eja
  text: 路径上代理的数量
quiz.layer-four.options.four-ways:
  source: e8iolt
  linted: w6upml
  text: Service 类型的数量
quiz.layer-four.explanations.osi:
  source: 51rpyt
  linted: lei991
  text: 第四层是传输层，所以 Service 只看地址和端口，不看 HTTP 请求。
quiz.layer-four.explanations.four-layers:
  source: 1fbucq
  linted: tz9zeq
  text: 这个数字是 OSI 参考模型中的层号，不是路径上任何东西的数量。
quiz.layer-four.explanations.four-ways:
  source: 6j24du
  linted: yrv875
  text: 这个数字与 Service 的类型无关，它指的是 TCP 和 UDP 所在的 OSI 层。
quiz.version.stem:
  source: tpzww3
  linted: y04j04
  text: Kubernetes 的当前版本是 1.36，而某个团队还在用 1.28。哪些版本能得到 Kubernetes 项目的修复？
quiz.version.options.old:
  source: qce4df
  linted: 7omzhj
  text: 过去三年的所有次版本
quiz.version.options.newest:
  source: g4pb5w
  linted: xztkpz
  text: 最近的三个次版本
quiz.version.options.all:
  source: 26hc2y
  linted: 9mxdyr
  text: 首次发布以来的所有次版本
quiz.version.explanations.old:
  source: 4o5m4g
  linted: 20g79o
  text: 每个次版本的维护期约为 14 个月。1.28 已于 2024 年 10 月停止支持。
quiz.version.explanations.newest:
  source: 3bva7c
  linted: qrv744
  text: 项目只维护最近的三个次版本，每个约 14 个月，所以 1.28 已经得不到修复了。
quiz.version.explanations.all:
  source: tmuhym
  linted: obaqav
  text: 更早的版本得不到项目的任何修复，连安全问题也不例外。
quiz.drain.stem:
  source: 1ah2c3
  linted: b73w4n
  text: 某个节点上运行着 Deployment 的一个 Pod，其他节点还有空间。你对这个节点运行 `kubectl drain`，半分钟后是什么情况？
quiz.drain.options.elsewhere:
  source: 9a4p4a
  linted: mhfgfo
  text: 一个新 Pod 在其他节点上运行
quiz.drain.options.lost:
  source: oqzfni
  linted: ux5g51
  text: Deployment 少了一个 Pod
quiz.drain.options.moved:
  source: 17t1hv
  linted: cj8p1x
  text: 原来的 Pod 迁到了其他节点
quiz.drain.explanations.elsewhere:
  source: 4kl4nz
  linted: 8x7wo6
  text: 排空会驱逐 Pod，并把节点标记为不可调度。ReplicaSet 控制器创建新 Pod 来接替，新 Pod 会调度到别处。
quiz.drain.explanations.lost:
  source: gi7bg4
  linted: 2l3el0
  text: 期望副本数没有变，所以控制器会重建被驱逐的 Pod。
quiz.drain.explanations.moved:
  source: ictlyc
  linted: yg13b5
  text: Pod 从创建到删除都待在同一个节点上。接替它的是另一个 Pod，UID 也是新的。
misconceptions.kubelet-recreates.belief:
  source: qsq7r5
  linted: 2nl4v2
  text: kubelet 会重建被删除的 Pod。
misconceptions.kubelet-recreates.truth:
  source: 5ig227
  linted: 9xdlog
  text: kubelet 运行的是已经存在的 Pod，缺少的 Pod 由控制器创建。
misconceptions.the-same-pod-comes-back.belief:
  source: je2dg5
  linted: 2ppclq
  text: Deployment 的 Pod 删除后还会回来。
misconceptions.the-same-pod-comes-back.truth:
  source: ayk7vq
  linted: sngmog
  text: 控制器创建的是另一个 Pod，名称、UID 和 IP 地址都是新的。
misconceptions.somebody-restores-everything.belief:
  source: 8ghutz
  linted: ud0foj
  text: 不管删掉什么，Kubernetes 都会恢复。
misconceptions.somebody-restores-everything.truth:
  source: xol813
  linted: 70zh7v
  text: 它只恢复期望状态所要求的东西。没有控制器的 Pod 不会重建。
misconceptions.healing-is-scaling.belief:
  source: d0hmo2
  linted: 9ijzog
  text: 出现新 Pod，就说明应用扩容了。
misconceptions.healing-is-scaling.truth:
  source: az2gp2
  linted: 3mamwc
  text: 如果期望副本数没变，新 Pod 就是在接替丢失的 Pod，这属于自愈。
misconceptions.rollout-is-scaling.belief:
  source: 9nsrxa
  linted: 1fxiys
  text: ReplicaSet 在缩小，就说明应用在缩容。
misconceptions.rollout-is-scaling.truth:
  source: 27zw7h
  linted: y45omb
  text: 滚动更新期间，旧 ReplicaSet 缩小，新 ReplicaSet 扩大，Deployment 的副本数保持不变。
misconceptions.controllers-place-pods.belief:
  source: a6tinl
  linted: qjvjop
  text: Pod 在哪里运行由控制器决定。
misconceptions.controllers-place-pods.truth:
  source: gftmfm
  linted: wxbkp0
  text: 控制器创建的 Pod 没有节点，节点随后由调度器选择。
misconceptions.failure-is-seen-at-once.belief:
  source: mstcll
  linted: qlmpcu
  text: 节点故障会立即被发现并修复。
misconceptions.failure-is-seen-at-once.truth:
  source: qpn6gb
  linted: 1ux9mc
  text: 连续 50 秒没有心跳，节点才会标记为未就绪；再过 300 秒，上面的 Pod 才会被驱逐。
misconceptions.everything-takes-minutes.belief:
  source: 8clwf9
  linted: 13topt
  text: Kubernetes 大约每分钟检查一次有没有变化。
misconceptions.everything-takes-minutes.truth:
  source: yzetwp
  linted: bjeznn
  text: 控制器几毫秒内就会收到变更通知。只有发现节点故障才需要等待超时。
misconceptions.everything-is-repaired.belief:
  source: yt6fr3
  linted: omzk3l
  text: Kubernetes 能发现并修复所有故障。
misconceptions.everything-is-repaired.truth:
  source: b7getd
  linted: cnm4gg
  text: 它能发现容器退出、节点心跳丢失和探测失败。没有探针，就发现不了卡死。
misconceptions.docker-below.belief:
  source: tq0q9a
  linted: 02ct6w
  text: Kubernetes 运行在 Docker 之上。
misconceptions.docker-below.truth:
  source: ey5jaf
  linted: gsa1ga
  text: kubelet 通常使用 containerd 或 CRI-O。即使没有安装 Docker，用 Docker 构建的镜像也能运行。
misconceptions.secure-by-default.belief:
  source: y40y2g
  linted: hq5duy
  text: Kubernetes 默认会隔离各个应用。
misconceptions.secure-by-default.truth:
  source: u3cikc
  linted: uz548i
  text: 在你添加 NetworkPolicy 之前，任何 Pod 都能连接其他任何 Pod。
misconceptions.balancing-is-clever.belief:
  source: qvd2w7
  linted: je4z67
  text: Service 会优先选择最空闲的 Pod。
misconceptions.balancing-is-clever.truth:
  source: p7tagi
  linted: 20ep4w
  text: 默认情况下，Service 随机选择一个就绪的 Pod，不考虑负载。
misconceptions.containers-are-placed.belief:
  source: felw4s
  linted: tzfw52
  text: 调度器会单独调度每个容器。
misconceptions.containers-are-placed.truth:
  source: jeojtd
  linted: 3w9kcv
  text: 调度器调度的是 Pod，同一个 Pod 的所有容器都运行在同一个节点上。
