title rollout:
  source: l216mw
  linted: di8929
  text: 发布
title bad-release:
  source: 90fmse
  linted: qus4pr
  text: 有缺陷的版本
title drain:
  source: qfn5ee
  linted: 2myruj
  text: 排空节点
title node-loss:
  source: m4e3dw
  linted: ei6si8
  text: 节点宕机
title slow-start:
  source: qrc4fz
  linted: umndc0
  text: 启动缓慢
event rollout:
  source: isw1h5
  linted: 3mpmgo
  text: 发布新版本
event bad-release:
  source: iw5s9b
  linted: uutavu
  text: 新版本始终不监听端口
event drain:
  source: kyh9w4
  linted: 29j9o0
  text: 依次排空每个节点
event node-loss:
  source: k7su1a
  linted: vpnke6
  text: 一个节点断电
event slow-start:
  source: 95yq0v
  linted: rir3tk
  text: 启动耗时变为三倍
passes rollout:
  source: dumwjv
  linted: s30k0v
  text: 不丢失任何请求
passes bad-release:
  source: xwcsgz
  linted: g2ocue
  text: 旧版本继续提供服务
passes drain:
  source: datwpa
  linted: yk2vg3
  text: 排空能够完成，且不丢失任何请求
passes node-loss:
  source: l87iuc
  linted: mozonh
  text: 始终有副本提供服务，其余副本也能恢复
passes slow-start:
  source: 04avw0
  linted: aa1krc
  text: 不陷入重启循环
status passed:
  source: ic6yoo
  linted: cuol4f
  text: 通过
status failed:
  source: bytcwo
  linted: qfq8og
  text: 未通过
status untried:
  source: gz1vcs
  linted: htp949
  text: 未演练
standInsHeading:
  source: 9rbo8k
  linted: f735q0
  text: 替代项
skippedHeading:
  source: 7r33a4
  linted: sr8gx5
  text: 已跳过
untriedHeading:
  source: trhlg9
  linted: sefmq7
  text: 未演练
contradictionsHeading:
  source: 0qi90u
  linted: 4l092r
  text: 相互矛盾之处
warningsHeading:
  source: zshh9r
  linted: y8342h
  text: 警告
assumedToExist:
  source: sxjxrt
  linted: hc7x9i
  text: 以下对象不在输入中，假设它们存在：{names}。
missingKey:
  source: vcvaab
  linted: ivyi6m
  text: 它需要键 `{key}`，但 `{source}` 中没有这个键，所以它的 Pod 无法启动。
missingProbePort:
  source: 9bwyvm
  linted: mxmmds
  text: '`{container}` 的探针检测端口 `{port}`，但该容器没有这个名称的端口。'
missingPortName:
  source: ym3e8f
  linted: ukusga
  text: 它指向端口 `{port}`，但它后端的容器都没有这个名称的端口。
missingPortNumber:
  source: nmp6eh
  linted: 4pij3p
  text: 它指向端口 {port}，但它后端的容器只声明了 {ports}。请更正 `targetPort`；如果程序确实监听该端口，就声明它。
missingServicePort:
  source: dl08iw
  linted: e9rllk
  text: 它把请求发往 `{service}` 的端口 `{port}`，但该 Service 没有这个端口。
missingRequest:
  source: yktuyq
  linted: 74sv83
  text: 它按 `{resource}` 的利用率扩缩容，而利用率是相对于资源请求的比例。`{workload}` 的容器 `{container}` 没有设置该资源请求，输入中也没有 LimitRange 为它提供默认值。
missingContainer:
  source: 7pagl5
  linted: fxa6fm
  text: 它测量容器 `{container}`，但 `{workload}` 没有这个容器。
replicasBesideAutoscaler:
  source: aoqbhk
  linted: gbndid
  text: '它在使用 `{autoscaler}` 的同时设置了 `replicas: {replicas}`，所以每次提交都会覆盖自动扩缩器选定的副本数。请删除该字段。'
disclaimer:
  source: s25ele
  linted: kromyi
  text: 演练不运行你的代码，只在模拟集群里运行清单，所以结果仅在所列假设下成立。
undeclaredPort:
  source: i0ykzm
  linted: cx1vga
  text: 演练假设它监听端口 {port}（该端口设置在 {users} 中），但 Pod 只指明了 {ports}。请改正端口；如果程序确实监听该端口，就声明它。
nearMiss:
  source: enubo1
  linted: mvwfi6
  text: 它需要 `{named}`，演练假设该对象存在，但输入中只有 `{supplied}`。如果你指的是后者，请改正引用。
assumed exit:
  source: 1c9i38
  linted: 510ybf
  text: 假设：`{container}` 启动 {startSeconds} 秒后开始监听，每个请求耗时 {requestMillis} 毫秒，收到 SIGTERM 后立即退出。
assumed drain:
  source: xj366t
  linted: 7ub5mf
  text: 假设：`{container}` 启动 {startSeconds} 秒后开始监听，每个请求耗时 {requestMillis} 毫秒，收到 SIGTERM 后处理完已有请求，但不再接受新请求。
assumed drain with keep-alive:
  source: 6a9i97
  linted: houuxa
  text: 假设：`{container}` 启动 {startSeconds} 秒后开始监听，每个请求耗时 {requestMillis} 毫秒，收到 SIGTERM 后拒绝新连接，但继续在已有连接上提供服务。
assumed close:
  source: xyucp6
  linted: 1hujic
  text: 假设：`{container}` 启动 {startSeconds} 秒后开始监听，每个请求耗时 {requestMillis} 毫秒，收到 SIGTERM 后拒绝新连接，并在响应之后关闭每条已有连接。
assumed ignore:
  source: xa0oto
  linted: zlsz5b
  text: 假设：`{container}` 启动 {startSeconds} 秒后开始监听，每个请求耗时 {requestMillis} 毫秒，并且忽略 SIGTERM。
assumedTargetPort:
  source: clgxy7
  linted: 27ijyd
  text: 请检查这个端口：Service `{service}` 的目标端口是 {port}，但 Pod 只写明了 {ports}。演练假设 `{container}` 监听该目标端口。如果没有监听，发往该端口的请求都会失败。
assumedProbePort:
  source: lvg4jn
  linted: 1r782q
  text: 请检查这个端口：`{container}` 的 `{field}` 探测端口 {port}，但 Pod 只写明了 {ports}。演练假设探测会成功。如果没有进程监听被探测的端口，探测总会失败。
assumedListener:
  source: 9fv58v
  linted: klek07
  text: 请检查这个端口：`{service}` 的目标是 TCP 端口 {port}，但 Pod 没有声明它。演练假设 `{container}` 监听该端口。如果没有监听，这些结果就不成立，检查该端口的探针也会一直失败。
assumedPeers:
  source: s4xr5v
  linted: xedmls
  text: 假设：同一个 Service 后面的 {peers} 会分担一部分请求，启动和停止时都不丢请求。这一点由它们各自的演练来检验。
autoscalerRange:
  source: 4zlg10
  linted: fjizm0
  text: 计算结果：如果 `{container}` 处理一个请求消耗 {millis} 毫秒的 CPU 时间，那么 `{autoscaler}` 在最小副本数 {minReplicas} 下，每秒 {minRate} 个请求就达到目标值；在最大副本数 {maxReplicas} 下，则是每秒 {maxRate} 个。
autoscalerOutOfReach:
  source: rbq63h
  linted: 4zifxv
  text: 计算结果：请求再多，`{autoscaler}` 也不会增加 Pod。它的目标是每个 Pod 使用 {targetMilli}m 的 CPU，而 `{container}` 的限制只有 {limitMilli}m。
assumedCluster:
  source: 4linvt
  linted: nhvvnc
  text: 集群有三个可用区，各节点负载不均。kube-proxy 最多滞后 3 秒；排空期间，新 Pod 最多要等 60 秒才能分到节点。
assumedNewConnections:
  source: ousmyp
  linted: 81brjl
  text: 每个请求都新建连接。即使这样不丢请求，使用长连接的客户端（`--keep-alive`）仍可能丢请求。
assumedKeptConnections:
  source: yltv61
  linted: fkjnz1
  text: 客户端与每个 Pod 都保持繁忙的连接，失败后不重试。自己跟踪端点的 Gateway 或 Ingress 控制器会主动停用这类连接。
nothingToTry:
  source: fjxhnh
  linted: 7mhedf
  text: 没有可演练的内容：演练需要 Service，以及它选中的 Deployment、StatefulSet 或 DaemonSet。
nothingTried:
  source: dlxdd0
  linted: eldgdg
  text: 没有可演练的内容。原因见报告中的“未演练”。
savedPatchAdvice:
  source: 039fkc
  linted: 804c5k
  text: 应用补丁之前，请先阅读以下说明。
story release-new:
  source: 4n8lc2
  linted: drb4fw
  text: 发布新版本
story release-broken:
  source: nzfsf1
  linted: hz9ooz
  text: 发布始终不监听端口的版本
story release-slow:
  source: ckdn6d
  linted: x3lwcp
  text: 发布启动缓慢的版本
story drain:
  source: bm3o5x
  linted: o3hfqf
  text: 开始排空
story pods-wait:
  source: ptwwv9
  linted: a1rwuc
  text: 新 Pod 要等 {waitSeconds} 秒才能分到节点
story power-lost:
  source: kbu8gg
  linted: 6fpvx7
  text: 副本最多的节点断电
story power-returns:
  source: 6bda4o
  linted: iqlk12
  text: 节点恢复供电
noneLost:
  source: q25kzp
  linted: j5ivk0
  text: '{requests} 个请求无一丢失。'
lostRequests:
  source: b8ra47
  linted: rgi7yn
  text: '{requests} 个请求中丢失了 {lost} 个。'
rolloutStuck:
  source: fqhb35
  linted: gii3wt
  text: 发布卡住了，{replicas} 个副本中更新了 {updated} 个。
oldKeepsServing:
  source: 1xs1ns
  linted: 79t3tn
  text: '{replicas} 个旧副本中有 {serving} 个继续提供服务。'
drained:
  source: 11b92i
  linted: y04ltf
  text: '{nodes} 个节点全部排空，{requests} 个请求无一丢失。'
drainBlocked:
  source: fcbmse
  linted: 261xq5
  text: '{seconds} 秒后排空仍未完成。'
noSurvivor:
  source: mg788g
  linted: jesabe
  text: 一个副本也没剩下，所有请求都失败了。
keepsFailing:
  source: epzt5a
  linted: xjmoct
  text: Kubernetes 发现节点宕机后，请求仍然发往该节点，共失败 {lost} 个。
notReplaced:
  source: 3tdjtd
  linted: cro1yq
  text: 10 分钟后，{replicas} 个副本中只有 {serving} 个在提供服务。
backElsewhere:
  source: zqva1w
  linted: mvcntm
  text: 其他副本继续提供服务。发往宕机节点的请求持续失败了 {seconds} 秒，该节点上的 Pod 在 {minutes} 分钟内完成了重建。在真实节点上，故障被发现后的两分钟内仍可能有少量请求失败。
backWithNode:
  source: y3873p
  linted: 9r8fuy
  text: 其他副本继续提供服务。发往宕机节点的请求持续失败了 {seconds} 秒。Kubernetes 不会迁移 StatefulSet 或 DaemonSet 的 Pod，所以节点恢复后，上面的 Pod 才恢复。在真实节点上，故障被发现后的两分钟内仍可能有少量请求失败。
startsSlowly:
  source: nie8dk
  linted: t3oigs
  text: 启动耗时 {seconds} 秒，没有引发重启循环。
restartLoop:
  source: 8sdbre
  linted: ggao8c
  text: 启动耗时 {seconds} 秒时，kubelet 反复重启容器。
neverStarts:
  source: 276uno
  linted: 54pu7a
  text: 发布卡住了，新版本的 Pod 一个也没启动。
volumeContested:
  source: twfyt6
  linted: uzul1g
  text: 这次运行能成功，只是因为模拟的节点可以同时挂接 `{volume}`。在真实集群中，会有 Pod 一直等待这个卷。
cause no-readiness-probe:
  source: 12n5q1
  linted: e20a3o
  text: '`{container}` 没有就绪探针，还没开始监听就收到了请求。'
cause idle-readiness-probe:
  source: vn9vhd
  linted: 6pdh8e
  text: '`{container}` 的就绪探针总是成功，所以还没开始监听就收到了请求。'
cause publishes-unready:
  source: 5hrivj
  linted: k651nf
  text: Service `{service}` 会把请求发给未就绪的 Pod。
cause short-grace-period:
  source: 239zyb
  linted: fets17
  text: 宽限期只有 {grace} 秒，容器还有请求没处理完就被杀死了。
cause no-pre-stop:
  source: 2i27d4
  linted: dot5sv
  text: '`{container}` 没有用 preStop 等待，停止时 kube-proxy 还在向它转发请求。'
cause short-pre-stop:
  source: h2omsp
  linted: ihkkb3
  text: '`{container}` 的 preStop 只等待 {pause} 秒，没有超过 kube-proxy 可能滞后的时间。'
cause broken-pre-stop:
  source: nlev71
  linted: aotse6
  text: '`{container}` 的 preStop 钩子中的 sleep 会失败，因为命令写错了，或者镜像里没有这个程序。容器停止时，kube-proxy 还在向它转发请求。'
cause late-pre-stop:
  source: l724zj
  linted: c92zs6
  text: '`{container}` 的 preStop 钩子先停止应用再等待，而这时 kube-proxy 还在向它转发请求。'
cause unknown-pre-stop:
  source: 9ff5cp
  linted: cogaxm
  text: '`{container}` 的 preStop 钩子里没有一定会执行的 sleep，所以容器停止时，kube-proxy 可能还在向它转发请求。'
cause single-node-volume:
  source: nufbmc
  linted: z9vn5x
  text: 卷 `{volume}` 同一时间只能挂接给一个节点或一个 Pod，但第一个 Pod 还在运行，第二个就需要它了。
cause exits-with-requests:
  source: zoa2an
  linted: tyxxt7
  text: '`{container}` 收到 SIGTERM 就退出，此时还有请求正在处理。怎样修改清单都无法让它处理完这些请求。'
cause kept-connections:
  source: y7uzbu
  linted: 8d1c45
  text: '`{container}` 不关闭客户端的长连接，所以无论休眠多久，直到结束都还会收到请求。'
cause recreate:
  source: tv5clu
  linted: myq4p9
  text: Recreate 策略先停止所有旧 Pod，再启动新 Pod。
cause max-unavailable:
  source: hrgdmo
  linted: ccs3pz
  text: '设置了 `maxUnavailable: {amount}`，发布时可能同时停止所有副本。'
cause no-room-to-surge:
  source: ya2t3w
  linted: 39g4sd
  text: 按照调度规则，多出的 Pod 没有节点可用，而更新策略又不会先停止旧 Pod。
cause single-replica:
  source: x1bskr
  linted: hr87ua
  text: 只有一个副本，替换期间无法提供服务。
cause single-replica of several:
  source: 9jc6xn
  linted: v7h8y7
  text: 只有一个副本，替换期间也没有干扰预算来保证其他工作负载的 Pod 继续提供服务。
cause pinned:
  source: 58nfcz
  linted: j4l8we
  text: 这些 Pod 只能在一个节点上运行。
cause no-room:
  source: x2blov
  linted: tkz6vo
  text: 按照调度规则，重建的 Pod 没有节点可用。
cause no-spread:
  source: 1kq2a4
  linted: vm7h3c
  text: 没有规则要求这 {replicas} 个副本分开，调度器就把它们都放到了最空闲的节点上。
cause no-spread of added:
  source: dmr4et
  linted: jf504w
  text: 只增加第二个副本还不够，因为没有规则阻止它落在第一个副本所在的节点上。
cause endless-toleration:
  source: frqi82
  linted: wj0h16
  text: 这些 Pod 对节点不可达的容忍时间太长，所以没有重建。
cause no-budget:
  source: yw4tog
  linted: tfrrp8
  text: 没有 PodDisruptionBudget，新副本还没就绪，排空就驱逐了最后一个副本。
cause weak-budget:
  source: 148sz9
  linted: rgstdj
  text: PodDisruptionBudget `{budget}` 允许同时驱逐所有副本。
cause blocking-budget:
  source: wp0u1a
  linted: e22tc6
  text: 即使所有副本都已就绪，PodDisruptionBudget `{budget}` 也不允许任何驱逐。
cause several-budgets:
  source: hc1mlb
  linted: n7t15b
  text: 多个 PodDisruptionBudget（{budgets}）覆盖了同一批 Pod，所以 API 服务器拒绝所有驱逐。
cause no-startup-probe:
  source: 3vbt3b
  linted: jx700j
  text: '`{container}` 没有启动探针，存活探针可能在 {allowed} 秒后就重启它，而那时它还没开始监听。'
cause short-startup-probe:
  source: mapwuo
  linted: xzok79
  text: '`{container}` 的启动探针可能在 {allowed} 秒后就放弃，而那时它还没开始监听。'
change readiness:
  source: zbjjum
  linted: wguhzc
  text: 给 `{container}` 添加检查 {port} 端口的就绪探针。这里假设端口一打开，它就能处理请求。
change publish:
  source: d1jycu
  linted: kun26o
  text: 关闭 `{service}` 的 `publishNotReadyAddresses`。这里假设客户端都不需要访问尚未就绪的 Pod。
change grace:
  source: jcjb36
  linted: gcojkg
  text: 把宽限期设为 {seconds} 秒。这里假设每个请求耗时 {requestMillis} 毫秒。
change pause:
  source: 83c5h9
  linted: 3xsy2d
  text: 让 `{container}` 在停止前等待 {seconds} 秒。这里假设 3 秒后不再有新请求到达，且它会处理完已有请求，每个耗时 {requestMillis} 毫秒。
change pause for exit:
  source: kq5ycv
  linted: 68v07x
  text: 让 `{container}` 在停止前等待 {seconds} 秒。这里假设 3 秒后不再有新请求到达，且每个请求耗时 {requestMillis} 毫秒。除非应用自己处理 SIGTERM，否则耗时更长的请求仍会丢失。
change surge:
  source: rrfe4p
  linted: xn4k66
  text: 先启动新 Pod，再停止旧 Pod。这里假设两个版本可以同时运行，且节点和配额容得下多出的 Pod。
change one at a time:
  source: cowkgo
  linted: 7el7bd
  text: 每次只替换一个 Pod。这里假设两个版本可以同时运行，且其余 Pod 能承担负载。
change replicas:
  source: 1wnnly
  linted: hyg3lh
  text: 如果应用支持，就运行两个副本。这里假设节点和配额还有余量，且副本数不受输入之外的自动扩缩器控制。
change autoscaler:
  source: s3ysxq
  linted: gqwv3l
  text: 如果应用支持，就让自动扩缩器 `{autoscaler}` 至少运行两个副本。这里假设节点和配额还有余量。
change spread:
  source: tdkgjg
  linted: 8kjhza
  text: 把副本分散到不同节点。这里假设有多个节点能运行这些副本。
change shared spread:
  source: 1scev3
  linted: pgyf6q
  text: 把 `{service}` 后面所有工作负载的 Pod 分散到各个节点。这里假设有多个节点能运行这些 Pod。
change toleration:
  source: f9yj0j
  linted: pupigq
  text: 对不可达的节点只容忍 300 秒，这也是默认值。这里假设即使旧 Pod 仍在该节点上运行，也可以启动新 Pod。
change new budget:
  source: jjdrwq
  linted: 87ceh3
  text: 添加 PodDisruptionBudget，每次只允许驱逐一个 Pod。这里假设它的选择器不匹配其他 Pod，且输入之外没有预算覆盖这些 Pod。同时受两个预算约束的 Pod 无法驱逐。
change budget:
  source: adz3xl
  linted: twwk0y
  text: 让 `{budget}` 每次允许驱逐一个 Pod。这里假设它不覆盖输入之外的 Pod，且应用少一个 Pod 也能工作。
change startup:
  source: q5wrey
  linted: efp6f4
  text: 给 `{container}` 设置最多等待 {seconds} 秒的启动探针。这里假设启动通常需要 {startSeconds} 秒。
change erases data:
  source: 61nb4z
  linted: cr2i26
  text: 警告：应用这项修改会替换 Pod，而它没有持久卷，所以数据会丢失。
caveat port:
  source: zfci2d
  linted: 75bypp
  text: 警告：Pod 没有声明端口 {port}，请确认 `{container}` 监听该端口。否则，带有这个探针的 Pod 永远无法就绪。
caveat container:
  source: sf7g6c
  linted: fu3md3
  text: 警告：请确认端口 {port} 属于 `{container}`。没有容器声明该端口，所以演练选了第一个容器。
caveat replaced command:
  source: l64e4y
  linted: o3n5ty
  text: 警告：这会替换 `{container}` 就绪探针中的命令，演练假设该命令总是成功。如果它可能失败，请保留它。
caveat only port:
  source: ve1b4n
  linted: 1ociyf
  text: '`{container}` 的启动探针假设端口 {port} 一打开，存活探针就能成功。如果不是这样，请让两个探针使用相同的命令或请求。'
caveat sleep action:
  source: vbdq5n
  linted: zmivtq
  text: '`sleep` 动作需要 Kubernetes 1.30 或更高版本。'
caveat volume:
  source: 7grp2l
  linted: e5hxky
  text: 警告：请确认 Pod 在任何节点上都能从 `{volume}` 读到相同的数据。真实的卷可能只限于某个节点或可用区。
noPatchVolume:
  source: ug1efe
  linted: gmfeby
  text: 没有补丁：这些 Pod 共用的卷只能挂接到一个节点，应用需要先换用其他存储。
noPatchData:
  source: ivaizq
  linted: 85gnbt
  text: 没有补丁：`{container}` 看起来是数据存储，再运行一个 Pod 会使数据分散在两处。它需要自身的复制机制、Operator 或托管服务，否则就要为中断做好准备。
noPatchRecreate:
  source: je89na
  linted: 7wp85a
  text: 没有补丁：使用这种卷时，采用 Recreate 策略并接受短暂中断，比可能卡住的滚动更新更安全。要想两者都避免，就得换用其他存储。
noPatchSingle:
  source: fkbuys
  linted: 9oybh2
  text: 没有补丁：注解声明了只能运行一个 Pod，所以要为中断做好准备。
noPatchStorage:
  source: fz0uzq
  linted: klmewb
  text: '没有补丁：卷 `{volume}` 看起来存有数据，再运行一个 Pod 可能使数据分散或损坏。如果可以同时运行多个 Pod，就给工作负载加上注解 `workbook.example/replication: safe`。'
noPatchPort:
  source: kpjjhg
  linted: 4zvnt1
  text: '没有补丁：从端口 {port} 看，这可能是数据存储或某个集群的成员，再运行一个 Pod 可能使数据分散。如果可以同时运行多个 Pod，就给工作负载加上注解 `workbook.example/replication: safe`。'
noPatchSetting:
  source: ufgfuj
  linted: g80q45
  text: '没有补丁：从 `{setting}` 看，这个 Pod 可能有自己的数据或身份，无法与另一个 Pod 共享。如果可以同时运行多个 Pod，就给工作负载加上注解 `workbook.example/replication: safe`。'
noPatchIdentity:
  source: i0nw04
  linted: ao67ma
  text: '没有补丁：StatefulSet 的每个 Pod 都有自己的身份，新增的 Pod 可能需要另行配置。如果可以同时运行多个 Pod，就给工作负载加上注解 `workbook.example/replication: safe`。'
noPatchStrategy:
  source: zpohw5
  linted: 8mtx8h
  text: '没有补丁：更新策略会先停止旧 Pod，这通常意味着不能同时运行两个。如果可以同时运行多个 Pod，就给工作负载加上注解 `workbook.example/replication: safe`。'
noPatchSessions:
  source: nml51m
  linted: rp5iag
  text: '没有补丁：`{service}` 设置了会话亲和性，说明 Pod 可能把会话保存在内存中。如果可以同时运行多个 Pod，就给工作负载加上注解 `workbook.example/replication: safe`。'
noPatchWork:
  source: 8k5qkr
  linted: ys3dk8
  text: '没有补丁：从 `{sign}` 看，两个 Pod 可能会重复做同一份工作，也没有迹象表明已启用领导者选举。如果可以同时运行多个 Pod，就给工作负载加上注解 `workbook.example/replication: safe`。'
noPatchMemory:
  source: qy2dei
  linted: l239oi
  text: '没有补丁：从清单看不出这个工作负载把数据或会话保存在哪里，另一个 Pod 可能无法共享它们。如果可以同时运行多个 Pod，就给工作负载加上注解 `workbook.example/replication: safe`。'
noPatchConfiguration:
  source: 7agx8a
  linted: jfiqnt
  text: '没有补丁：这个工作负载由 ConfigMap `{name}` 配置，但输入中没有它，所以无法判断再运行一个 Pod 是否安全。如果可以同时运行多个 Pod，就给工作负载加上注解 `workbook.example/replication: safe`。'
noPatchEphemeral:
  source: t7hk75
  linted: hxfbqx
  text: 没有补丁：这个 Pod 看起来存有数据，却没有持久卷，所以每次发布都会清空这些数据。等待也保不住它们。
noPatchWrapper:
  source: 2y4i72
  linted: xau1mg
  text: 没有补丁：`{container}` 运行的程序来自卷，所以从镜像看不出它是否总会监听端口 {port}。如果不监听，探针会让每次发布都卡住。
noPatchOverlap:
  source: ymvso0
  linted: wlegcg
  text: '没有补丁：等待会让新旧 Pod 同时运行得更久，两者可能互相干扰。如果可以同时运行多个 Pod，就给工作负载加上注解 `workbook.example/replication: safe`。'
noPatchHostPort:
  source: 9vm6yf
  linted: iwn61l
  text: 没有补丁：这些 Pod 占用了节点的端口，再运行一个 Pod 就需要空闲节点，而你的集群不一定有。
noPatchScaler:
  source: zkqrvx
  linted: aa16dt
  text: '没有补丁：副本数由 KEDA 决定。如果成本可以接受，就在 `{scaler}` 中设置 `minReplicaCount: 2`。'
noPatchMaximum:
  source: ib02ez
  linted: j9a751
  text: 没有补丁：自动扩缩器 `{autoscaler}` 只允许一个副本，这很可能是有意为之。
noPatchHook:
  source: x7066z
  linted: vmj04i
  text: 没有补丁：演练从不替换钩子。让 `{container}` 的钩子先等待 {seconds} 秒。如果它已经会等待，就用注解 `workbook.example/shutdown-delay-seconds` 声明等待多久。
noPatchProbePort:
  source: k6cttv
  linted: kp6uq2
  text: 没有补丁：Pod 没有声明 TCP 端口 {port}，如果探针检查的端口不对，Pod 就永远无法就绪。如果程序确实监听该端口，请用 `containerPort` 声明。
noPatchBootstrap:
  source: abnqp4
  linted: xwi77z
  text: 没有补丁：这些 Pod 在就绪之前可能需要通过 Service 访问自己或彼此，这项修改可能使它们无法启动。
noPatchBudget:
  source: 75tjv1
  linted: wchzu6
  text: 没有补丁：干扰预算 `{budget}` 保护着数据或其他工作负载，只有你能判断驱逐多少个才安全。
noPatchSelector:
  source: n4qw4p
  linted: nb2jyt
  text: 没有补丁：新的干扰预算会同时覆盖其他 Pod，或者与另一个干扰预算冲突，可能使排空卡住。给这些 Pod 加一个专用的标签。
noPatchTogether:
  source: jdxcoi
  linted: r5yj3u
  text: 没有补丁：这项修改单独测试时通过了，但与其他修改合在一起，会让 {workload} 的 `{drill}` 演练结果变差。
noPatchPlacement:
  source: d2n7de
  linted: t0hiyq
  text: 没有补丁：哪条调度规则可以放宽，只能由你判断。
noPatchBudgets:
  source: 8k4i4t
  linted: wehcxg
  text: 没有补丁：只保留一个干扰预算，或者缩小各自选择器的范围。
noPatchProgram:
  source: 3qxu54
  linted: ex9jve
  text: '没有补丁：只有修改程序才管用。收到 SIGTERM 后，它必须在响应之后关闭每条连接，在 HTTP 中就是使用 `Connection: close`。如果程序已经这样做了，就把假设改为关闭连接（`--on-sigterm close`）。'
noPatchBeforeProgram:
  source: ru47gi
  linted: lagdk3
  text: 没有补丁：程序也必须修改。收到 SIGTERM 后，它必须在响应之后关闭每条连接。要得到针对其他原因的补丁，就把假设改为关闭连接（`--on-sigterm close`）。
noPatchFound:
  source: ec2yhm
  linted: 4s69gg
  text: 演练尝试过的修改都没能让它通过。
refused:
  source: 2hf530
  linted: sih6tb
  text: API 服务器拒绝了 {object}：{cause}
removedVersion:
  source: uuhsyi
  linted: mwaqea
  text: Kubernetes {release} 移除了 {kind} 的 `{version}` 版本。请改用 `{current}`。
removedKind:
  source: ji1of0
  linted: s237bs
  text: Kubernetes {release} 移除了 {kind} 类型，没有其他版本可以替代。
unsupportedKind:
  source: 9g5qhw
  linted: 6m0leb
  text: 演练支持 Deployment、StatefulSet 和 DaemonSet，不支持 {kind}。
selectsNothing:
  source: rn2xo2
  linted: 20kqrh
  text: 它的选择器没有匹配到输入中的任何 Deployment、StatefulSet 或 DaemonSet。
noReplicas:
  source: f5nphx
  linted: 0lxt6g
  text: 副本数为零。
noPort:
  source: y6hgqm
  linted: 2eghg1
  text: 它的 Service 没有通往其容器的 TCP 端口。
noServicePort:
  source: se1qra
  linted: y6pxvi
  text: 它没有任何 TCP 端口通向 {workload} 的容器。
deadPorts:
  source: 9oagg7
  linted: lehms8
  text: '{workload} 的容器都没有同名的端口，所以这些端口不通向任何容器：{ports}。'
unmatchedImage:
  source: 9y77iw
  linted: djeezj
  text: 没有容器使用这个镜像，所以针对它的假设没有用上。检查拼写和标签。
badReplication:
  source: r12tby
  linted: lt4muh
  text: 注解 `workbook.example/replication` 必须是 `single` 或 `safe`。
badShutdownDelay:
  source: mydzi5
  linted: t1vvw5
  text: 注解 `workbook.example/shutdown-delay-seconds` 必须是 0 到 9999 的整数。
notReleased:
  source: 3gpy2v
  linted: ajue64
  text: 它的更新策略不会自动替换 Pod。
outOfMemory:
  source: qtzpgh
  linted: m933ia
  text: 有容器需要的内存超过了限制，工作负载无法启动。
restartsAtOnce:
  source: ov1jph
  linted: cakn6s
  text: 即使按假设的启动耗时，探针也会重启容器。如果应用实际启动得更快，就修改这项假设。
unschedulable:
  source: i1eq0p
  linted: lzy31g
  text: 有 Pod 无法调度：{cause}
neverReady:
  source: y0xowo
  linted: v7wy43
  text: 演练开始前，{replicas} 个副本中只有 {serving} 个就绪。检查探针的端口。
limitReached:
  source: zczu6u
  linted: co1jo6
  text: 模拟器达到了上限：{limit}
definedAgain:
  source: 8p0wek
  linted: slvk85
  text: '{file} 中有不同的定义，演练只使用那个版本。每次只演练一个目录或 overlay。'
notRendered:
  source: fwk4nl
  linted: f9xdeq
  text: 无法渲染：{cause}
badYaml:
  source: gdmh50
  linted: 1kaqg6
  text: 不是有效的 YAML：{cause}
oddSpace:
  source: k1ot45
  linted: i2dxa5
  text: 这一行含有不换行空格或其他特殊空格（{code}），YAML 不会把它当作空格。请换成普通空格。
markdownFence:
  source: 5hvy0z
  linted: wsc5ey
  text: 这一行是 Markdown 的代码围栏，不是 YAML。请删除它以及代码块之外的文字。
objectTooLarge:
  source: dyaym2
  linted: qqs3es
  text: 这个对象超过了单个对象的上限 {max} MiB。
needsUnread:
  source: y2o3f5
  linted: udygu2
  text: 它需要 {file}，但该文件超出了文件限制，没有被读取。
badBaseline:
  source: 1ohtkl
  linted: ptkbgg
  text: 基线是 `accepted` 下的一个列表。每个条目都有 `subject`、`drill` 和 `reason`，还可以有一个 `causes` 列表。
unknownAccepted:
  source: 89xcxw
  linted: 75lx2n
  text: 不能接受 `{drill}`。请使用 {known} 之一。
noReason:
  source: v6o2w5
  linted: h3lp3c
  text: 请写明接受 {subject} 的 `{drill}` 的理由。
status accepted:
  source: lvcn15
  linted: 4ysly4
  text: 已接受
acceptedHeading:
  source: cfxkxt
  linted: d58szx
  text: 已接受
acceptedBecause:
  source: 45fjxn
  linted: 136aw2
  text: 已在 {place} 中接受：{reason}
unmatchedHeading:
  source: 79mib7
  linted: 83ksvl
  text: 已接受，但没有出现
unmatchedAcceptance:
  source: 6gt9wb
  linted: 3z1v3b
  text: 没有哪项 `{drill}` 的失败与 {place} 中的条目匹配。请删除或更新该条目。
lostFor:
  source: noaqtt
  linted: k4n2it
  text: 请求失败持续了 {seconds} 秒。
lostForAtLeast:
  source: bl03m9
  linted: cgldmo
  text: 请求失败至少持续了 {seconds} 秒。
exportEntry:
  source: 6kolpk
  linted: spdg3c
  text: 在 {file} 中，把 `{path}` 添加到 `{field}` 列表的末尾。
exportPlain:
  source: pieu8h
  linted: 3a2b8o
  text: '{directory} 是一个 Kustomize 组件。可以在把你的清单列为 `resources` 的 kustomization 中将它加入 `components`，也可以把其中的字段复制到清单里。'
exportValues:
  source: dalylr
  linted: sf471c
  text: 在你自己的 values 之后，给 Helm 加上 `--values {file}`。演练用它渲染过 {chart}，确认只产生补丁中的修改。
exportPostRenderer:
  source: jt44df
  linted: ns5x02
  text: 有些修改在 {chart} 中找不到对应的 values。请把它们加入模板，或者使用这个后置渲染器（需要 sh、awk 和 kubectl）。
exportHelm4:
  source: 39aa5u
  linted: bq2qfq
  text: 使用 Helm 4 时，先运行一次 `helm plugin install {directory}`，之后每次安装和升级都加上 `--post-renderer {plugin}`。
exportHelm3:
  source: uwhhun
  linted: enushh
  text: 使用 Helm 3 时，改为加上 `--post-renderer sh --post-renderer-args {directory}/post-render.sh`。
exportRelease:
  source: kr2kw0
  linted: 6bzr30
  text: 这些文件只适用于名为 `{release}` 的 Release。请把你的 Release 名称告诉演练，再重新导出补丁。
exportFailed:
  source: d7olyf
  linted: jovsr1
  text: 无论采用哪种形式，Kustomize 都没有得到经过验证的结果。请把 {file} 中的字段复制到你的源文件里。
noChart:
  source: f9q9za
  linted: vdtogb
  text: 指定了 values 或 release 名称，但输入中没有 chart。
badAssumptions:
  source: 2ic24e
  linted: updvzh
  text: 启动耗时可以是 0 到 {seconds} 秒，请求耗时可以是 0 到 {millis} 毫秒。
unnamedPatch:
  source: u3yg8i
  linted: 33r4t5
  text: 补丁的每个文档都需要 `apiVersion`、`kind` 和 `metadata.name`。
patchDoesNotApply:
  source: tqb1w5
  linted: 1jpd6t
  text: '{object} 的补丁不适用于输入中的任何对象。'
standInMissing:
  source: g9v7r8
  linted: qpvwrt
  text: 不在输入中，假设它存在。
standInKey:
  source: txhio2
  linted: xo69cm
  text: 假设会有控制器添加键 `{key}`。
standInLabel:
  source: bnj51z
  linted: dpflo0
  text: 假设节点都有这个标签。
standInVolume:
  source: snshnv
  linted: mb120r
  text: 假设所有节点都能同时使用。真实的卷可能绑定在某个节点或可用区，从而推迟或阻止 Pod 重建。
standInIngress:
  source: zyaapy
  linted: evh0fx
  text: 请求直接发往 Service，用不到它。
standInHeadless:
  source: khwfsy
  linted: ru23f6
  text: 这是无头 Service，假设客户端发现就绪 Pod 的速度与 kube-proxy 相同。
standInRouting:
  source: hg0tub
  linted: loffbr
  text: 省略了流量策略和会话亲和性，请求会发往每个就绪的 Pod。
standInAutoscaler:
  source: x9zonx
  linted: 6vop9i
  text: 工作负载按它的最小副本数运行，即 {replicas} 个。
standInReplicas:
  source: h0s9r9
  linted: x668uu
  text: 只运行 {desired} 个副本中的 {replicas} 个。
standInProbe:
  source: 371vu0
  linted: jqngj8
  text: 不运行 {containers} 的探针命令，假设容器开始监听后探测就会成功。
standInHook:
  source: x3xjbi
  linted: xjppft
  text: 不运行 {containers} 的钩子，假设耗时只有其中 sleep 的时间。
standInSleep:
  source: 65np50
  linted: ktw1z1
  text: 假设 {containers} 的镜像里有 preStop 钩子要运行的程序。与命令不同，`sleep` 动作不需要任何程序。
standInDelay:
  source: 0mqk91
  linted: o2tvrv
  text: 按照注解的声明，假设它收到停止通知后还会继续服务 {seconds} 秒。
standInInit:
  source: 2djmc2
  linted: mu03j1
  text: 假设每个 Init 容器都在一秒后成功结束。
standInFields:
  source: 9e9ekc
  linted: uljny9
  text: 运行时省略了 {fields}。
standInVersion:
  source: uqgizq
  linted: n9kn6c
  text: Kubernetes {release} 移除了 {kind} 的 `{version}` 版本，所以集群会拒绝它。演练按 `{current}` 读取，你也应改用这个版本。
standInRoom:
  source: wk5a94
  linted: 4ba61p
  text: 假设节点容得下这些 Pod，每个 Pod 请求 {cpus} 个 CPU 和 {gibibytes} GiB 内存。如果你的节点容不下，Pod 会一直处于 Pending 状态。
skippedFile:
  source: 1c9cdr
  linted: wx2y3n
  text: 不是 Kubernetes 清单。
skippedPatch:
  source: trbw16
  linted: 3502nx
  text: 演练保存的补丁，不是清单。
skippedUnused:
  source: jnh3b1
  linted: n2cj7f
  text: 所在目录的 kustomization 没有用到它。
skippedUnread:
  source: ovi48t
  linted: e7cpmy
  text: 未读取：它超出了文件限制，而且看起来不是清单。
skippedArchive:
  source: zpkudb
  linted: oo5uej
  text: 不是 chart 的归档文件。
skippedHook:
  source: 8sj04m
  linted: ewcejk
  text: Helm 钩子或测试。
skippedCustom:
  source: 37mtpm
  linted: 0fhfed
  text: 自定义资源或未知类型，其控制器不会运行。
skippedNoService:
  source: sit33w
  linted: 1jnkcv
  text: 没有 Service 选中它，所以收不到请求。
skippedMetrics:
  source: os3thd
  linted: t50sg1
  text: 它只提供指标。
skippedOnlyMetrics:
  source: se8y41
  linted: 07p6p1
  text: 它的 Service 只提供指标，所以不向它发送请求。
skippedPorts:
  source: jlaqk1
  linted: ux8ce4
  text: 演练对每个容器只测试一个 TCP 端口，所以 {workload} 的这些端口不会收到请求：{ports}。
skippedNoSelector:
  source: uxukd7
  linted: pkkee0
  text: 没有选择器的 Service。
skippedRestriction:
  source: qhjjf9
  linted: r1w58o
  text: 在演练中不生效。
skippedObject:
  source: 1yzpe9
  linted: nqttdx
  text: 演练用不到。
