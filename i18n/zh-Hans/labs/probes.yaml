black-friday/task:
  source: 2o2wjb
  linted: ji1480
  text: |-
    # 扛过黑色星期五

    两个副本要经受五项考验。**编写探针**，保证请求不失败，并且只重启卡死的容器。

    - 它们启动需要 12 秒，必须在第 22 秒前就绪。
    - 共享的数据库在第 33 秒发生故障，但顾客浏览商品用不到它。探针不能因此失败。
    - 从第 49 秒起，一个副本开始报错，重启也无济于事。必须在第 60 秒前摘掉它的流量。
    - 从第 67 秒起进入高峰期，每次响应慢到 2.5 秒。探针不能超时。
    - 第 86 秒，一个副本卡死。kubelet 必须在第 106 秒前杀死它。
black-friday/level.comments.defaults:
  source: qh0p24
  linted: 6sr05a
  text: 每种探针的默认值都是这些。
black-friday/level.learned:
  source: o3os4v
  linted: 851zqt
  text: '**共享依赖**。探测共享依赖，会让所有副本同时失败。存活探针只检查进程本身，就绪探针只检查本副本能否提供服务。'
black-friday/steps.starts:
  source: tiky2a
  linted: 3t1alj
  text: 两个副本都需要 12 秒才能启动，还没起来就被 kubelet 杀死了。**让它们完成启动**，然后提交文件。
black-friday/steps.outage:
  source: n0a1p8
  linted: 65rz6x
  text: 共享的数据库在第 33 秒发生故障，但顾客浏览商品用不到它。**让两个副本都保持运行和就绪**。可探测的路径见文件中的注释。
black-friday/steps.errors:
  source: y5uy1z
  linted: d8kqow
  text: 一个副本开始报错，重启也无济于事。**在第 60 秒前摘掉它的流量，但不要杀死容器**。
black-friday/steps.rush:
  source: 9r06zp
  linted: a7cfee
  text: 高峰期每次响应需要 2.5 秒。**让副本保持运行和就绪**。
black-friday/steps.killed:
  source: s878ob
  linted: cs0uip
  text: 一个副本卡死了。**让 kubelet 在第 106 秒前杀死它**。
black-friday/checks.starts.title:
  source: 47xrtr
  linted: 1pmeqx
  text: 两个副本都能启动
black-friday/checks.outage.title:
  source: dyxxut
  linted: i3sgfb
  text: 数据库故障时保持就绪
black-friday/checks.errors.title:
  source: nl3iqi
  linted: 7huqsm
  text: 报错时摘掉流量
black-friday/checks.rush.title:
  source: o9dyer
  linted: bbfnyj
  text: 高峰期保持就绪
black-friday/checks.killed.title:
  source: f5j29t
  linted: wziyx6
  text: 只在卡死时杀死容器
black-friday/messages.starts.expected:
  source: c02lij
  linted: x7de5m
  text: Pod 在第 22 秒前就绪
black-friday/messages.starts.observed:
  source: l3ecfb
  linted: ut59ji
  text: 有请求失败
black-friday/messages.starts.happened:
  source: p5krfi
  linted: zunmkh
  text: 容器没有被杀死，但第 22 秒首批请求到达时，还没有 Pod 能提供服务。
black-friday/messages.starts.next:
  source: qrbrmg
  linted: 6ebmx4
  text: 网店开始监听 8080 端口后，各个探针都要尽快成功。
black-friday/messages.starts/killed.expected:
  source: d7j6p0
  linted: v4gutc
  text: 容器在启动期间不被杀死
black-friday/messages.starts/killed.observed:
  source: kpu35v
  linted: jbp8go
  text: 容器被杀死
black-friday/messages.starts/killed.happened:
  source: 5fq2i5
  linted: vxrnsh
  text: 网店还没开始监听，kubelet 就杀死了容器。
black-friday/messages.starts/killed.next:
  source: y0apkx
  linted: j42gp5
  text: 留给它们启动的时间有多长？
black-friday/messages.starts/path.expected:
  source: clc8eu
  linted: ezrmwj
  text: 探测能成功
black-friday/messages.starts/path.happened:
  source: n1ysa1
  linted: e4c1mg
  text: 探针收到了 HTTP 404，而只有 200 到 399 才算成功。
black-friday/messages.starts/path.next:
  source: 8msrvx
  linted: wp5424
  text: 文件中的注释列出了网店提供的路径。
black-friday/messages.no-command.expected:
  source: clc8eu
  linted: ezrmwj
  text: 探测能成功
black-friday/messages.no-command.observed:
  source: pwfveu
  linted: 5vd9yg
  text: 探针的命令无法启动
black-friday/messages.no-command.happened:
  source: 09x9ui
  linted: 8c181z
  text: 探针的命令无法启动，这既不算成功，也不算失败。
black-friday/messages.no-command.next:
  source: afnk0y
  linted: 2wdnv0
  text: 与其他机制不同，`exec` 探针要求镜像里有它运行的程序。
black-friday/messages.wrong-port.expected:
  source: clc8eu
  linted: ezrmwj
  text: 探测能成功
black-friday/messages.wrong-port.observed:
  source: znwvtn
  linted: hdbawv
  text: 连接端口 {port} 被拒绝
black-friday/messages.wrong-port.happened:
  source: ho78yi
  linted: cbtjp7
  text: 有探针访问的是端口 {port}，那里没有进程监听，所以网店健康时它也会失败。
black-friday/messages.wrong-port.next:
  source: afct6j
  linted: kqgj4g
  text: 网店监听的是端口 8080。
black-friday/messages.errors.expected:
  source: 9pdi2o
  linted: idrza5
  text: 第 60 秒起没有请求失败
black-friday/messages.errors.observed:
  source: 7ws64a
  linted: xvoqde
  text: 有请求失败
black-friday/messages.errors.happened:
  source: s9xs7g
  linted: ibx03h
  text: 故障副本的端点一直处于就绪状态，仍分到了一半请求。
black-friday/messages.errors.next:
  source: llqinv
  linted: tbeqy2
  text: 怎样才能把它从 Service 中摘除？
black-friday/messages.errors/late.expected:
  source: 9pdi2o
  linted: idrza5
  text: 第 60 秒起没有请求失败
black-friday/messages.errors/late.observed:
  source: 7ws64a
  linted: xvoqde
  text: 有请求失败
black-friday/messages.errors/late.happened:
  source: 2widm2
  linted: cyfy5e
  text: 到第 60 秒，故障副本的端点仍处于就绪状态。
black-friday/messages.errors/late.next:
  source: kxl5m9
  linted: 1d2370
  text: 它的探针在什么时候报告了什么？
black-friday/messages.errors/killed.expected:
  source: ceuap2
  linted: o145ll
  text: 容器不因报错被杀死
black-friday/messages.errors/killed.observed:
  source: kpu35v
  linted: jbp8go
  text: 容器被杀死
black-friday/messages.errors/killed.happened:
  source: b64y2o
  linted: 2c2c2v
  text: kubelet 重启了报错的容器，但错误依旧。
black-friday/messages.errors/killed.next:
  source: j29smp
  linted: v5af2p
  text: 容器被杀死之前，是哪个探针失败了？
black-friday/messages.outage.expected:
  source: 9ch9iu
  linted: avsmqp
  text: 数据库故障期间没有请求失败
black-friday/messages.outage.observed:
  source: 7ws64a
  linted: xvoqde
  text: 有请求失败
black-friday/messages.outage.happened:
  source: z2bwb4
  linted: afjkz9
  text: 数据库故障期间，Service 没有就绪的端点。
black-friday/messages.outage.next:
  source: entzu8
  linted: p7w4ji
  text: 这些请求需要数据库吗？
black-friday/messages.outage/killed.expected:
  source: 14p12x
  linted: 3sqgdv
  text: 数据库故障期间容器不被杀死
black-friday/messages.outage/killed.observed:
  source: kpu35v
  linted: jbp8go
  text: 容器被杀死
black-friday/messages.outage/killed.happened:
  source: 2778hp
  linted: hpo4bp
  text: 数据库故障期间，kubelet 杀死了容器，而数据库并未因此恢复。
black-friday/messages.outage/killed.next:
  source: j29smp
  linted: v5af2p
  text: 容器被杀死之前，是哪个探针失败了？
black-friday/messages.outage/luck.expected:
  source: psztv8
  linted: nvdg39
  text: 数据库不可用时探测仍然成功
black-friday/messages.outage/luck.observed:
  source: 5ty66n
  linted: hs2uu3
  text: 有探测失败
black-friday/messages.outage/luck.happened:
  source: q2geis
  linted: b0tk28
  text: 共享的数据库一出故障，探测就失败了，只是因为故障结束得早，两个副本才没有一起停止服务。
black-friday/messages.outage/luck.next:
  source: vtawmy
  linted: 5upwyc
  text: 这个探针检查的是什么？
black-friday/messages.rush/luck.expected:
  source: ix1dqt
  linted: p9vfpn
  text: 高峰期间探测仍然成功
black-friday/messages.rush/luck.observed:
  source: 20ycb1
  linted: n52vmq
  text: 有探测超时
black-friday/messages.rush/luck.happened:
  source: ljps0c
  linted: 782kd4
  text: 响应一慢，探测就超时了，只是因为高峰结束得早，两个副本才没有一起停止服务。
black-friday/messages.rush/luck.next:
  source: jh6u7p
  linted: kh59yv
  text: 每次探测会等多久？
black-friday/messages.rush.expected:
  source: urblub
  linted: haf15q
  text: 高峰期没有请求失败
black-friday/messages.rush.observed:
  source: 7ws64a
  linted: xvoqde
  text: 有请求失败
black-friday/messages.rush.happened:
  source: yu1q6v
  linted: dcubvh
  text: 高峰期间，Service 没有就绪的端点。
black-friday/messages.rush.next:
  source: 6uvpoe
  linted: tw4uox
  text: 探针报告了什么？
black-friday/messages.rush/killed.expected:
  source: wozdwn
  linted: njapo6
  text: 高峰期容器不被杀死
black-friday/messages.rush/killed.observed:
  source: kpu35v
  linted: jbp8go
  text: 容器被杀死
black-friday/messages.rush/killed.happened:
  source: 7g64wz
  linted: rls87i
  text: 高峰期间容器仍在响应，kubelet 却杀死了它。
black-friday/messages.rush/killed.next:
  source: 6uvpoe
  linted: tw4uox
  text: 探针报告了什么？
black-friday/messages.killed.expected:
  source: hry9t3
  linted: qa7zzi
  text: 第 106 秒前杀死容器
black-friday/messages.killed.observed:
  source: hdfbbc
  linted: ljtx32
  text: 到时仍未杀死
black-friday/messages.killed.happened:
  source: xo7g19
  linted: 3enl2q
  text: 卡死的容器还在运行。
black-friday/messages.killed.next:
  source: kxl5m9
  linted: 1d2370
  text: 它的探针在什么时候报告了什么？
black-friday/messages.killed/early.expected:
  source: 3di74o
  linted: 124hz3
  text: 卡死之前容器不被杀死
black-friday/messages.killed/early.observed:
  source: e82pud
  linted: ikazq8
  text: 容器提前被杀死
black-friday/messages.killed/early.happened:
  source: az0q62
  linted: u6s5fc
  text: kubelet 杀死了一个并未卡死的容器。
black-friday/messages.killed/early.next:
  source: j29smp
  linted: v5af2p
  text: 容器被杀死之前，是哪个探针失败了？
black-friday/hints.0:
  source: 36upgc
  linted: j718il
  text: 添加 `startupProbe`，留出 20 秒。存活探针探测 `/livez`，就绪探针每 2 秒探测一次 `/ready`。
black-friday/hints.1:
  source: ystmmh
  linted: vs18fc
  text: 存活探针和就绪探针的 `timeoutSeconds` 都要大于 2.5。
black-friday/simplified.0:
  source: 8c6zpf
  linted: zk2h1f
  text: 这里顾客浏览商品用不到数据库。如果所有请求都离不开它，就绪探针可以检查它。
crash-loop/task:
  source: hypujv
  linted: tcwlom
  text: |-
    # 揪出重启的元凶

    网店不断重启，却从未崩溃。**用 kubectl 查明原因，再修改并提交 `shop.yaml`**。网店卡死时，容器仍须被杀死。
crash-loop/level.learned:
  source: 5xcjva
  linted: c0kpz5
  text: '**CrashLoopBackOff**。kubelet 每次重启前等待的时间逐次增加，最长五分钟。如果重启由探针引起，`kubectl describe pod` 中的事件会给出原因。探测现在成功了，可网店卡死时，探测会不会照样成功？'
crash-loop/checks.cause.title:
  source: oxwk7k
  linted: 3kxy2m
  text: 用 kubectl 查出重启原因
crash-loop/checks.served.title:
  source: dqm27x
  linted: 23u8bp
  text: 前 44 秒没有请求失败
crash-loop/checks.killed.title:
  source: tyiji0
  linted: 9sdb6g
  text: 第 50 秒卡死后，在第 70 秒前被杀死
crash-loop/facts.status:
  source: v0odr6
  linted: 3qwxp6
  text: 容器在不断重启，`CrashLoopBackOff` 表示它正在等待下一次重启。
crash-loop/facts.event:
  source: jznost
  linted: klayyw
  text: 事件显示，存活探针多次失败后，容器被杀死。应用自己的日志怎么说？
crash-loop/facts.port:
  source: 6qsrcu
  linted: 9te5i2
  text: 日志显示启动正常，没有错误。它和 Pod 的事件对得上吗？
crash-loop/messages.cause.expected:
  source: jdsvcx
  linted: hk5jrd
  text: 查出重启的原因
crash-loop/messages.cause.observed:
  source: kl6ls6
  linted: st7jtf
  text: 还没有查到原因
crash-loop/messages.cause.happened:
  source: 4i3ki6
  linted: 9veqfg
  text: 容器大部分时间都不在运行，所以请求失败。
crash-loop/messages.cause.next:
  source: 2iq77e
  linted: 68n7p4
  text: 先查看 Pod 的状态。
crash-loop/messages.cause/restarts.expected:
  source: jdsvcx
  linted: hk5jrd
  text: 查出重启的原因
crash-loop/messages.cause/restarts.observed:
  source: 47v6hq
  linted: muwjpo
  text: 只看到了重启次数
crash-loop/messages.cause/restarts.happened:
  source: v0odr6
  linted: 3qwxp6
  text: 容器在不断重启，`CrashLoopBackOff` 表示它正在等待下一次重启。
crash-loop/messages.cause/restarts.next:
  source: o59szd
  linted: ocpte4
  text: 状态没有说明原因。Pod 的事件里写了什么？
crash-loop/messages.cause/logs.expected:
  source: jdsvcx
  linted: hk5jrd
  text: 查出重启的原因
crash-loop/messages.cause/logs.observed:
  source: ahx4iu
  linted: l6gbix
  text: 日志中没有错误
crash-loop/messages.cause/logs.happened:
  source: 4yl3ef
  linted: xz9fvr
  text: 日志显示启动正常，应用并没有崩溃。
crash-loop/messages.cause/logs.next:
  source: u0em8t
  linted: qbnm4l
  text: kubelet 会把它的操作记录在 Pod 的事件中。
crash-loop/messages.cause/no-events.expected:
  source: jdsvcx
  linted: hk5jrd
  text: 查出重启的原因
crash-loop/messages.cause/no-events.observed:
  source: kl6ls6
  linted: st7jtf
  text: 还没有查到原因
crash-loop/messages.cause/no-events.happened:
  source: neao9z
  linted: amil3j
  text: 这次 describe 的输出里没有 Pod 的事件。
crash-loop/messages.cause/no-events.next:
  source: v1t98p
  linted: gbfygt
  text: 给出 Pod 的完整名称，`kubectl describe pod` 才会列出事件。
crash-loop/messages.cause/guessed.expected:
  source: jdsvcx
  linted: hk5jrd
  text: 查出重启的原因
crash-loop/messages.cause/guessed.observed:
  source: kl6ls6
  linted: st7jtf
  text: 还没有查到原因
crash-loop/messages.cause/guessed.happened:
  source: 5lmlwk
  linted: vir7gz
  text: 现在第 44 秒前没有请求失败了，但还没有命令显示过重启的原因。
crash-loop/messages.cause/guessed.next:
  source: c8n1nb
  linted: dutew6
  text: Pod 删除后事件仍然保留，试试 `kubectl get events | grep Warning`。
crash-loop/messages.served.expected:
  source: apdbp8
  linted: o6doxc
  text: 没有请求失败
crash-loop/messages.served.observed:
  source: 7ws64a
  linted: xvoqde
  text: 有请求失败
crash-loop/messages.served.happened:
  source: j9lx9d
  linted: ib95xw
  text: kubelet 仍在杀死容器，所以请求失败。
crash-loop/messages.served.next:
  source: l3cls7
  linted: 5ll8l3
  text: 对比 Pod 的事件和日志。
crash-loop/messages.served/events.expected:
  source: apdbp8
  linted: o6doxc
  text: 没有请求失败
crash-loop/messages.served/events.observed:
  source: 7ws64a
  linted: xvoqde
  text: 有请求失败
crash-loop/messages.served/events.happened:
  source: caxfu2
  linted: 08hftb
  text: 存活探针的连接被拒绝，所以 kubelet 杀死了容器。
crash-loop/messages.served/events.next:
  source: rccjim
  linted: p1qauz
  text: 日志里说网店在哪里监听？
crash-loop/messages.served/port.expected:
  source: apdbp8
  linted: o6doxc
  text: 没有请求失败
crash-loop/messages.served/port.observed:
  source: 7ws64a
  linted: xvoqde
  text: 有请求失败
crash-loop/messages.served/port.happened:
  source: s5f314
  linted: cybmj5
  text: 应用启动正常，kubelet 却不断杀死它。
crash-loop/messages.served/port.next:
  source: ef6t9b
  linted: guhzmp
  text: 对照日志和 `shop.yaml` 中的探针。提交文件后，修改才会生效。
crash-loop/messages.served/path.expected:
  source: apdbp8
  linted: o6doxc
  text: 没有请求失败
crash-loop/messages.served/path.observed:
  source: 7ws64a
  linted: xvoqde
  text: 有请求失败
crash-loop/messages.served/path.happened:
  source: xjs5uo
  linted: lioqqu
  text: 探针的路径改了，可还没来得及请求任何路径，连接就被拒绝了。
crash-loop/messages.served/path.next:
  source: 39nfxs
  linted: 2o8abq
  text: 探针连的是哪里？日志里网店监听的又是哪里？
crash-loop/messages.served/other.expected:
  source: apdbp8
  linted: o6doxc
  text: 没有请求失败
crash-loop/messages.served/other.observed:
  source: 7ws64a
  linted: xvoqde
  text: 有请求失败
crash-loop/messages.served/other.happened:
  source: 8gfak6
  linted: 4subnq
  text: 存活探针改过了，但仍然失败。
crash-loop/messages.served/other.next:
  source: euz9v8
  linted: ewl10w
  text: 对比新 Pod 的事件和日志。
crash-loop/messages.served/unreachable.expected:
  source: apdbp8
  linted: o6doxc
  text: 没有请求失败
crash-loop/messages.served/unreachable.observed:
  source: 7ws64a
  linted: xvoqde
  text: 有请求失败
crash-loop/messages.served/unreachable.happened:
  source: q410au
  linted: z7gkea
  text: 网店正常时，存活探针不再失败了，但发往 Service 的请求仍然失败。
crash-loop/messages.served/unreachable.next:
  source: 5eu1ht
  linted: elskvg
  text: Pod 就绪了吗？它监听的是 `kubectl describe service shop` 中的 `TargetPort` 吗？
crash-loop/messages.served/no-pods.expected:
  source: apdbp8
  linted: o6doxc
  text: 没有请求失败
crash-loop/messages.served/no-pods.observed:
  source: eycted
  linted: uxfp8u
  text: 没有 Pod
crash-loop/messages.served/no-pods.happened:
  source: ng5mp9
  linted: vaddio
  text: Deployment 没有 Pod，所以请求全部失败。
crash-loop/messages.served/no-pods.next:
  source: ty4ity
  linted: zhj3zt
  text: 网店需要一个副本。
crash-loop/messages.killed.expected:
  source: 20qxkv
  linted: df5wfy
  text: 第 70 秒前杀死容器
crash-loop/messages.killed.observed:
  source: hdfbbc
  linted: ljtx32
  text: 到时仍未杀死
crash-loop/messages.killed.happened:
  source: 8lme8h
  linted: n24m6y
  text: 网店现在能提供服务了，但它卡死后，kubelet 到第 70 秒还没有杀死它。
crash-loop/messages.killed.next:
  source: oobsxm
  linted: jceko1
  text: 网店仍然需要存活探针：既要足够灵敏，又要检查应用是否真的响应。
crash-loop/messages.tcp.expected:
  source: 20qxkv
  linted: df5wfy
  text: 第 70 秒前杀死容器
crash-loop/messages.tcp.observed:
  source: akd0xr
  linted: w3sii5
  text: 卡死期间探针仍然通过
crash-loop/messages.tcp.happened:
  source: ib6miu
  linted: m95ea5
  text: 网店卡死后，TCP 探针一次也没有失败，因为内核仍在替它接受连接。
crash-loop/messages.tcp.next:
  source: iytygi
  linted: 6q23s1
  text: 哪种探测机制会等待网店自己的响应？
crash-loop/messages.killed/early.expected:
  source: ywfowk
  linted: a6kax5
  text: 卡死之前探测成功
crash-loop/messages.killed/early.observed:
  source: 9trk7m
  linted: yrn8he
  text: 探测失败
crash-loop/messages.killed/early.happened:
  source: ecta0k
  linted: v4tcmv
  text: 容器是健康的，存活探针却仍然失败。
crash-loop/messages.killed/early.next:
  source: euz9v8
  linted: ewl10w
  text: 对比新 Pod 的事件和日志。
crash-loop/hints.0:
  source: c5xr9c
  linted: vt63i6
  text: 先看 `kubectl describe pods` 末尾的事件，再看 `kubectl logs deploy/shop`。
crash-loop/hints.1:
  source: m9llsm
  linted: ps8qpi
  text: 把探针的 `port` 改为 80，再运行 `kubectl apply -f shop.yaml`。
crash-loop/simplified.0:
  source: wlpsqv
  linted: a3oaog
  text: 许多故障最终都表现为这个状态，包括应用崩溃和内存不足。
database-down/task:
  source: ct7bbn
  linted: t0y9d5
  text: |-
    # 扛过数据库故障

    `api` 的四个副本依赖同一个数据库，而这个数据库即将宕机，最长 150 秒。在 8080 端口上，`/livez` 只检查进程，`/ready`、`/healthz` 和 `/` 还会检查数据库。

    先预测现有的探针会造成什么结果，再修改 `api.yaml` 中的探针，做到：

    - 数据库宕机不会导致任何容器重启，包括宕机期间启动的容器；
    - 数据库宕机后 30 秒内，所有 Pod 都变为未就绪；
    - 数据库恢复后，请求在 10 秒内恢复正常；
    - 卡死的容器仍会在 60 秒内被杀死。

    测试会触发这些故障，并显示结果。
database-down/steps.restarted:
  source: eleqm0
  linted: kt27hr
  text: '`api` 的四个副本依赖同一个数据库，而它即将宕机。这些副本的存活探针访问 `/healthz`，这个路径也会检查数据库。'
database-down/steps.recovery:
  source: t4rgrj
  linted: gi9uz7
  text: 数据库会在 90 到 150 秒后恢复。
database-down/steps.no-restarts:
  source: jnpbqb
  linted: 7a08hn
  text: 修改 `api.yaml` 并点击“**提交配置**”：即使数据库宕机 150 秒，容器也不能重启。`/livez` 只检查进程，`/ready` 和 `/healthz` 还会检查数据库。
database-down/steps.withheld, errors-end, deadlock-seen:
  source: hc49qg
  linted: 8ip286
  text: '`/ready` 已经失败，请求却还在发往这些 Pod：在 30 秒内把它们从 Service 中摘除，数据库恢复后 10 秒内再加回来。之后还会有一个容器卡死，确保 kubelet 在 60 秒内终止它。'
database-down/predictions.restarted.ask:
  source: qmj56z
  linted: 9ry03f
  text: 如果不修改 `api.yaml`，数据库宕机期间，四个 Pod 中有几个会重启？
database-down/predictions.recovery.ask:
  source: 2mn0v1
  linted: 9p2zhs
  text: 如果不修改 `api.yaml`，请求何时不再报错？
database-down/predictions.recovery.options.at-once:
  source: l3q8sw
  linted: ievt1i
  text: 数据库一恢复就正常
database-down/predictions.recovery.options.soon:
  source: 8ojaz1
  linted: gshi23
  text: 数据库恢复后 10 秒内
database-down/predictions.recovery.options.late:
  source: nqd31c
  linted: 256k3y
  text: 数据库恢复 10 秒以后
database-down/checks.predict-restarted.title:
  source: zj4arr
  linted: zls54n
  text: 预测：有几个 Pod 会重启
database-down/checks.predict-restarted.proves:
  source: j2dzjd
  linted: xp5fth
  text: 共同的依赖一出故障，所有副本的探针会同时失败。
database-down/checks.predict-recovery.title:
  source: 6srqpu
  linted: 3xc6wb
  text: 预测：请求何时不再报错
database-down/checks.predict-recovery.proves:
  source: wh6fds
  linted: zu1hom
  text: 由于重启退避，故障原因消除后，服务中断还会持续一段时间。
database-down/checks.no-restarts.title:
  source: 3bznlr
  linted: r6su7c
  text: 没有容器因数据库故障被杀死
database-down/checks.no-restarts.proves:
  source: jmm7fh
  linted: f6n144
  text: 存活探针只检查重启能解决的问题。
database-down/checks.withheld.title:
  source: wnrwz9
  linted: i4bek3
  text: 数据库宕机 30 秒后，所有 Pod 都已变为未就绪
database-down/checks.withheld.proves:
  source: hxjci6
  linted: aul31l
  text: 就绪探针让流量避开无法提供服务的 Pod。
database-down/checks.errors-end.title:
  source: 784lcd
  linted: 7o1jcs
  text: 数据库恢复后 10 秒内不再出现错误
database-down/checks.errors-end.proves:
  source: 5w4vv3
  linted: lj97tk
  text: 容器一直在运行，就绪探针的探测也足够频繁。
database-down/checks.deadlock-seen.title:
  source: qzqy2v
  linted: 55bpvj
  text: 卡死的容器在 60 秒内被杀死
database-down/checks.deadlock-seen.proves:
  source: 2rqv6c
  linted: lsha6n
  text: 存活探针仍然能发现卡死的进程。
database-down/checks.same-app.title:
  source: gaib78
  linted: 4r6k5v
  text: 副本数（4 个）、镜像、参数、环境变量和 Service 保持不变
database-down/checks.same-app.proves:
  source: lm3jek
  linted: ern2cp
  text: 只改动了探针。
database-down/messages.predict-restarted.expected:
  source: jglpb1
  linted: ks75zc
  text: 4 个中有 {expected} 个
database-down/messages.predict-restarted.observed:
  source: ciy8xq
  linted: mtn5tb
  text: 你的预测：{answered}
database-down/messages.predict-restarted.happened:
  source: 1ydh9c
  linted: qozxph
  text: 你预测的是 {answered} 个，而 4 个 Pod 中有 {expected} 个重启了。
database-down/messages.predict-restarted.next:
  source: lcytf9
  linted: jw6uy3
  text: 每个副本的存活探针检查的都是同一个数据库。
database-down/messages.predict-recovery/at-once.expected:
  source: 703pau
  linted: m8rxuy
  text: 数据库恢复 10 秒以后
database-down/messages.predict-recovery/at-once.observed:
  source: 274wsg
  linted: ugh2x3
  text: 你的预测：立即恢复
database-down/messages.predict-recovery/at-once.happened:
  source: h7b1og
  linted: qtu0c4
  text: 数据库恢复后，请求仍在失败。
database-down/messages.predict-recovery/at-once.next:
  source: pepusi
  linted: 0iyizz
  text: 重启几次后，容器进入 CrashLoopBackOff，必须等退避时间结束。
database-down/messages.predict-recovery/soon.expected:
  source: 703pau
  linted: m8rxuy
  text: 数据库恢复 10 秒以后
database-down/messages.predict-recovery/soon.observed:
  source: 25i259
  linted: v2tr6n
  text: 你的预测：10 秒内
database-down/messages.predict-recovery/soon.happened:
  source: 7y1phn
  linted: 348e3f
  text: 数据库恢复 10 秒后，请求仍在失败。
database-down/messages.predict-recovery/soon.next:
  source: lm0a5q
  linted: klw27g
  text: 每重启一次，退避时间就翻一倍：10、20、40，然后是 80 秒。
database-down/messages.no-restarts.expected:
  source: s2so1v
  linted: v5r1hb
  text: 没有容器因数据库故障被杀死
database-down/messages.no-restarts.observed:
  source: gohxc2
  linted: nhus8o
  text: '{pod} 在数据库宕机 {afterSeconds} 秒后被杀死'
database-down/messages.no-restarts.happened:
  source: une6xy
  linted: 70vkt2
  text: 数据库宕机 {afterSeconds} 秒后，kubelet 杀死了一个容器。
database-down/messages.no-restarts.next:
  source: hqe13y
  linted: 1ipbaw
  text: 查看 `Unhealthy` 事件。哪个探针失败了？重启能消除失败的原因吗？
database-down/messages.timeout-only.expected:
  source: s2so1v
  linted: v5r1hb
  text: 没有容器因数据库故障被杀死
database-down/messages.timeout-only.observed:
  source: 7dtsob
  linted: a8op8l
  text: '{pod} 在数据库宕机 {afterSeconds} 秒后被杀死，timeoutSeconds 为 {timeoutSeconds}'
database-down/messages.timeout-only.happened:
  source: l4idii
  linted: 1t1cxu
  text: 尽管超时设成了 {timeoutSeconds} 秒，kubelet 还是在数据库宕机 {afterSeconds} 秒后杀死了一个容器。
database-down/messages.timeout-only.next:
  source: tv0npg
  linted: b94mkl
  text: 查看 `Unhealthy` 事件。探测是超时了，还是立即失败了？
database-down/messages.liveness-on-database.expected:
  source: s2so1v
  linted: v5r1hb
  text: 没有容器因数据库故障被杀死
database-down/messages.liveness-on-database.observed:
  source: zpx5xq
  linted: ae8g0a
  text: '{pod} 在数据库宕机 {afterSeconds} 秒后被杀死，当时它的存活探针收到了 503'
database-down/messages.liveness-on-database.happened:
  source: f6z4kj
  linted: 6jdtnf
  text: 数据库宕机 {afterSeconds} 秒后，存活探针收到 503，kubelet 杀死了一个容器。
database-down/messages.liveness-on-database.next:
  source: 5lpva8
  linted: vn7xkx
  text: 不管就绪探针结果如何，存活探针都照常运行。哪个路径没有数据库也能成功？
database-down/messages.withheld.expected:
  source: fbid8n
  linted: 500g51
  text: 数据库宕机 30 秒后，没有就绪的端点
database-down/messages.withheld.observed:
  source: 2vh4xn
  linted: 67zx8d
  text: 有 {ready} 个无法提供服务的 Pod 仍然就绪
database-down/messages.withheld.happened:
  source: 1ijk89
  linted: uu187h
  text: 数据库宕机 30 秒后，4 个 Pod 中仍有 {ready} 个在接收请求。
database-down/messages.withheld.next:
  source: w388bi
  linted: tglw59
  text: 就绪探针检查数据库了吗？`periodSeconds` × `failureThreshold` 在 30 秒以内吗？
database-down/messages.no-probes.expected:
  source: fbid8n
  linted: 500g51
  text: 数据库宕机 30 秒后，没有就绪的端点
database-down/messages.no-probes.observed:
  source: 68m67i
  linted: x31za8
  text: 有 {ready} 个 Pod 仍然就绪，因为它们没有探针
database-down/messages.no-probes.happened:
  source: 1ijk89
  linted: uu187h
  text: 数据库宕机 30 秒后，4 个 Pod 中仍有 {ready} 个在接收请求。
database-down/messages.no-probes.next:
  source: 3ri2pd
  linted: 8dgiln
  text: 哪种探针不用重启就能摘除流量？
database-down/messages.no-readiness.expected:
  source: fbid8n
  linted: 500g51
  text: 数据库宕机 30 秒后，没有就绪的端点
database-down/messages.no-readiness.observed:
  source: 3jams2
  linted: ozbbma
  text: 有 {ready} 个 Pod 仍然就绪，因为它们没有就绪探针
database-down/messages.no-readiness.happened:
  source: 1ijk89
  linted: uu187h
  text: 数据库宕机 30 秒后，4 个 Pod 中仍有 {ready} 个在接收请求。
database-down/messages.no-readiness.next:
  source: 3ri2pd
  linted: 8dgiln
  text: 哪种探针不用重启就能摘除流量？
database-down/messages.errors-end.expected:
  source: xf4xpy
  linted: 7s5mtu
  text: 数据库恢复 10 秒后不再有错误
database-down/messages.errors-end.observed:
  source: bk2eoz
  linted: 8atv99
  text: 最后一个错误出现在 {lateSeconds} 秒后
database-down/messages.errors-end.happened:
  source: wpnx04
  linted: m94bih
  text: 数据库恢复后，请求又持续失败了 {lateSeconds} 秒。
database-down/messages.errors-end.next:
  source: baxev1
  linted: 3y1rjd
  text: 把就绪探针的 `successThreshold` × `periodSeconds` 与 10 秒比一比。
database-down/messages.never-ready.expected:
  source: 5omrp2
  linted: r1ee5w
  text: 数据库正常时 Pod 就绪
database-down/messages.never-ready.observed:
  source: y5fosf
  linted: s7dwgl
  text: 有些 Pod 在数据库中断之前就未就绪
database-down/messages.never-ready.happened:
  source: 2rjpfd
  linted: 229f63
  text: 早在数据库中断之前，就有 Pod 未就绪。
database-down/messages.never-ready.next:
  source: l9q54m
  linted: t4vp3y
  text: 在 `kubectl get events --field-selector reason=Unhealthy` 中查看探针的报错，并检查探针的延迟设置。
database-down/messages.slow-return.expected:
  source: xf4xpy
  linted: 7s5mtu
  text: 数据库恢复 10 秒后不再有错误
database-down/messages.slow-return.observed:
  source: 0nic2j
  linted: 55d11f
  text: 最后一个错误出现在 {lateSeconds} 秒后，恢复就绪最长需要 {returnSeconds} 秒
database-down/messages.slow-return.happened:
  source: wpnx04
  linted: m94bih
  text: 数据库恢复后，请求又持续失败了 {lateSeconds} 秒。
database-down/messages.slow-return.next:
  source: baxev1
  linted: 3y1rjd
  text: 把就绪探针的 `successThreshold` × `periodSeconds` 与 10 秒比一比。
database-down/messages.restart-delays-return.expected:
  source: xf4xpy
  linted: 7s5mtu
  text: 数据库恢复 10 秒后不再有错误
database-down/messages.restart-delays-return.observed:
  source: pkgh9i
  linted: ma3bgz
  text: 最后一个错误出现在 {lateSeconds} 秒后，当时容器正处于退避状态
database-down/messages.restart-delays-return.happened:
  source: hvwrn2
  linted: lm8mmh
  text: 数据库恢复后，被杀死的容器还在等待重启，请求又持续失败了 {lateSeconds} 秒。
database-down/messages.restart-delays-return.next:
  source: azsi14
  linted: kiqogw
  text: 先修好存活探针。
database-down/messages.deadlock-seen.expected:
  source: rci3py
  linted: dtz6yo
  text: 容器卡死后 60 秒内被杀死（{pod}）
database-down/messages.deadlock-seen.observed:
  source: ach4tl
  linted: 6ud78o
  text: 容器仍在运行
database-down/messages.deadlock-seen.happened:
  source: cs836y
  linted: 0g2kjv
  text: 60 秒后，卡死的容器仍在运行。
database-down/messages.deadlock-seen.next:
  source: pqrle6
  linted: f4fiey
  text: 找找卡死之后失败的探测。是根本没有，还是来得太慢？
database-down/messages.too-patient.expected:
  source: rci3py
  linted: dtz6yo
  text: 容器卡死后 60 秒内被杀死（{pod}）
database-down/messages.too-patient.observed:
  source: ezi39o
  linted: ukbbun
  text: 存活探针允许失败 {failureThreshold} 次，即 {patienceSeconds} 秒
database-down/messages.too-patient.happened:
  source: zafw46
  linted: x3ro2l
  text: 存活探针能容忍 {patienceSeconds} 秒的失败，所以卡死的容器一直在运行。
database-down/messages.too-patient.next:
  source: iyv3h7
  linted: j6rkop
  text: 阈值能掩盖数据库故障，也就会掩盖卡死。还能靠什么区分两者？
database-down/messages.no-liveness.expected:
  source: rci3py
  linted: dtz6yo
  text: 容器卡死后 60 秒内被杀死（{pod}）
database-down/messages.no-liveness.observed:
  source: 1kfb6c
  linted: lrpg5y
  text: 没有存活探针，所以容器一直卡着
database-down/messages.no-liveness.happened:
  source: 70osyq
  linted: 95zxa8
  text: 卡死的容器一直没有重启。
database-down/messages.no-liveness.next:
  source: 459wq5
  linted: 8vfu8f
  text: 哪种探针能让容器重启？
database-down/messages.same-app.expected:
  source: mr73ug
  linted: dlb7kp
  text: Deployment api 保持 4 个副本及原有的镜像、参数和环境变量，Service api 也还在
database-down/messages.same-app.happened:
  source: ts2vr0
  linted: znmxcq
  text: 改动的不只是探针：{what}。
database-down/messages.same-app.next:
  source: e1mpe3
  linted: supmow
  text: 撤销这处改动。
database-down/messages.no-restarts/fields.expected:
  source: s2so1v
  linted: v5r1hb
  text: 没有容器因数据库故障被杀死
database-down/messages.no-restarts/fields.observed:
  source: yyv9uy
  linted: 8knwbg
  text: 存活探针使用 {path}，而数据库不可用时该路径返回 503
database-down/messages.no-restarts/fields.happened:
  source: b3bykf
  linted: howx3p
  text: 数据库宕机期间，存活探针访问 `{path}` 会收到 503，导致容器被杀死。
database-down/messages.no-restarts/fields.next:
  source: wqmnt8
  linted: 05bv93
  text: 哪个路径没有数据库也能成功？
database-down/messages.no-restarts/startup.expected:
  source: s2so1v
  linted: v5r1hb
  text: 没有容器因数据库故障被杀死
database-down/messages.no-restarts/startup.observed:
  source: o9bcvj
  linted: c5qvs5
  text: 启动探针使用 {path}，所以数据库宕机期间启动的容器会在 {budgetSeconds} 秒后被它杀死
database-down/messages.no-restarts/startup.happened:
  source: rfy8sv
  linted: ixbzly
  text: 在数据库宕机期间启动的容器，会因启动探针访问 `{path}` 失败而在 {budgetSeconds} 秒后被杀死。
database-down/messages.no-restarts/startup.next:
  source: wqmnt8
  linted: 05bv93
  text: 哪个路径没有数据库也能成功？
database-down/messages.deadlock-seen/fields.expected:
  source: tyzac1
  linted: yed5ok
  text: 卡死的容器在 60 秒内被杀死
database-down/messages.deadlock-seen/fields.observed:
  source: y0piv9
  linted: 8x1jka
  text: 按这些设置可能需要 {seconds} 秒
database-down/messages.deadlock-seen/fields.happened:
  source: li27j4
  linted: 430vf7
  text: 时机不巧的话，卡死的容器会继续运行 {seconds} 秒。
database-down/messages.deadlock-seen/fields.next:
  source: 128q4f
  linted: n5u89d
  text: 把 periodSeconds × failureThreshold + timeoutSeconds、剩余的初始延迟以及加长的宽限期都算上，再缩短其中一项。
database-down/messages.withheld/none.expected:
  source: fbid8n
  linted: 500g51
  text: 数据库宕机 30 秒后，没有就绪的端点
database-down/messages.withheld/none.observed:
  source: 03n7my
  linted: jir6qx
  text: 没有就绪探针
database-down/messages.withheld/none.happened:
  source: 2toohu
  linted: xrxrv4
  text: 数据库宕机期间，Pod 会一直保持就绪。
database-down/messages.withheld/none.next:
  source: 3ri2pd
  linted: 8dgiln
  text: 哪种探针不用重启就能摘除流量？
database-down/messages.withheld/fields.expected:
  source: fbid8n
  linted: 500g51
  text: 数据库宕机 30 秒后，没有就绪的端点
database-down/messages.withheld/fields.observed:
  source: v5eld7
  linted: m5pq9o
  text: 就绪探针没有检查数据库，或者需要 {seconds} 秒才有反应
database-down/messages.withheld/fields.happened:
  source: q7dtd8
  linted: tidpc2
  text: 数据库宕机 30 秒后，Pod 仍可能处于就绪状态。
database-down/messages.withheld/fields.next:
  source: w388bi
  linted: tglw59
  text: 就绪探针检查数据库了吗？`periodSeconds` × `failureThreshold` 在 30 秒以内吗？
database-down/messages.errors-end/fields.expected:
  source: xf4xpy
  linted: 7s5mtu
  text: 数据库恢复 10 秒后不再有错误
database-down/messages.errors-end/fields.observed:
  source: kgn0wn
  linted: qnq6vs
  text: 就绪探针最长需要 {returnSeconds} 秒才能察觉
database-down/messages.errors-end/fields.happened:
  source: o7zdum
  linted: ro3ydc
  text: 时机不巧的话，数据库恢复后请求还会失败 {returnSeconds} 秒。
database-down/messages.errors-end/fields.next:
  source: baxev1
  linted: 3y1rjd
  text: 把就绪探针的 `successThreshold` × `periodSeconds` 与 10 秒比一比。
database-down/messages.deadlock-seen/port.expected:
  source: tyzac1
  linted: yed5ok
  text: 卡死的容器在 60 秒内被杀死
database-down/messages.deadlock-seen/port.observed:
  source: y5uqjn
  linted: rv4c8t
  text: 存活探针只是建立连接
database-down/messages.deadlock-seen/port.happened:
  source: gktnr1
  linted: 8zub84
  text: 存活探针只建立连接，卡死的容器照样能通过。
database-down/messages.deadlock-seen/port.next:
  source: 4i31zd
  linted: 5zyn1j
  text: 内核会替卡死的进程接受连接。哪种机制要求应用给出响应？
database-down/messages.deadlock-seen/startup.expected:
  source: tyzac1
  linted: yed5ok
  text: 卡死的容器在 60 秒内被杀死
database-down/messages.deadlock-seen/startup.observed:
  source: hw4nmd
  linted: mbwfda
  text: 启动探针使用 {path}，所以数据库宕机期间启动的容器最长可能卡死 {budgetSeconds} 秒
database-down/messages.deadlock-seen/startup.happened:
  source: dng9a5
  linted: 63y0ja
  text: 在数据库宕机期间启动的容器，可能卡死 {budgetSeconds} 秒都不被发现。
database-down/messages.deadlock-seen/startup.next:
  source: czqg6e
  linted: 2lrj2h
  text: 启动探针成功之后，存活探针才会运行。哪个路径没有数据库也能成功？
database-down/phrases.one-pod:
  source: 72fktl
  linted: f6a0zi
  text: 某个 Pod
database-down/story.down:
  source: 0flzw2
  linted: a3lg01
  text: 数据库宕机
database-down/story.up:
  source: 1tn2fv
  linted: xgqmac
  text: 数据库恢复
database-down/story.hangs:
  source: bmay2c
  linted: ccamqm
  text: 一个 Pod 卡死
database-down/story.Started:
  source: 6x6dr0
  linted: kx9fvn
  text: '{object}：容器启动'
database-down/hints.0:
  source: p2oyvn
  linted: 1pdv21
  text: 想想重启容器能不能让数据库恢复。如果不能，存活探针就不该检查数据库。
database-down/hints.1:
  source: 7l5snl
  linted: s6ocoj
  text: 需要两个路径不同的探针：存活探针只检查进程，就绪探针连数据库一起检查。
database-down/hints.2:
  source: u4dqgu
  linted: 41pj6q
  text: '把存活探针指向 /livez。再添加一个检查 /ready 的 `readinessProbe`，设置 `periodSeconds: 3` 和 `failureThreshold: 2`。'
database-down/simplified.0:
  source: 8izy0h
  linted: r0001n
  text: Service 没有就绪的端点时，发给它的请求会立即被拒绝。
database-down/simplified.1:
  source: umlrla
  linted: jdm58g
  text: 模拟的数据库只有正常和宕机两种状态。真实的数据库还可能部分失效或者变慢。
endless-start/task:
  source: x9op0a
  linted: 8ga9b3
  text: |-
    # 怎么也起不来

    网店第一次被杀死后，就再也没能恢复。每次重启需要 20 秒，其中一次还会卡死。**添加启动探针**，让它在第 90 秒前恢复服务。
endless-start/level.learned:
  source: 89kksl
  linted: dvnvwu
  text: '**启动探针**。它首次成功之前，其他探针不会运行；启动时限是 `periodSeconds` × `failureThreshold`。网店能启动了，可下一个版本为什么不断重启？'
endless-start/checks.killed.title:
  source: d52vj6
  linted: kwkisf
  text: 第 11 秒卡死后，在第 23 秒前被杀死
endless-start/checks.served.title:
  source: k3t6qb
  linted: 8nsftx
  text: 网店在第 90 秒前恢复服务
endless-start/messages.killed/early.expected:
  source: 3di74o
  linted: 124hz3
  text: 卡死之前容器不被杀死
endless-start/messages.killed/early.observed:
  source: e82pud
  linted: ikazq8
  text: 容器提前被杀死
endless-start/messages.killed/early.happened:
  source: 7ojpwh
  linted: vg3jqt
  text: kubelet 在第 {seconds} 秒杀死了容器，那时网店还是正常的。
endless-start/messages.killed/early.next:
  source: xlwy58
  linted: if1pz8
  text: 在此之前，它报告了 `{error}`。
endless-start/messages.starting.expected:
  source: d7j6p0
  linted: v4gutc
  text: 容器在启动期间不被杀死
endless-start/messages.starting.observed:
  source: kpu35v
  linted: jbp8go
  text: 容器被杀死
endless-start/messages.starting.happened:
  source: sb3727
  linted: c8jsbt
  text: 容器还没开始监听，就被 kubelet 杀死了。
endless-start/messages.starting.next:
  source: vw82hh
  linted: l9mjti
  text: 连接被拒绝也算一次探测失败。
endless-start/messages.served.expected:
  source: u9c6jz
  linted: hvpidi
  text: 第 90 秒起没有请求失败
endless-start/messages.served.observed:
  source: 7ws64a
  linted: xvoqde
  text: 有请求失败
endless-start/messages.served.happened:
  source: 450b33
  linted: 2bdmcc
  text: 每个新容器还没启动完，就被 kubelet 杀死了。
endless-start/messages.served.next:
  source: y8qvlo
  linted: 7bozb1
  text: 启动需要多久，实际又给了多久？
endless-start/messages.served/budget.expected:
  source: u9c6jz
  linted: hvpidi
  text: 第 90 秒起没有请求失败
endless-start/messages.served/budget.observed:
  source: 7ws64a
  linted: xvoqde
  text: 有请求失败
endless-start/messages.served/budget.happened:
  source: pyzpfk
  linted: 9375s2
  text: 存活探针现在会等待了，但网店还没开始监听，启动探针就用完了尝试次数。
endless-start/messages.served/budget.next:
  source: omq71v
  linted: il9mp1
  text: 它留出的时间约为 `periodSeconds` × `failureThreshold`。
endless-start/messages.served/stuck.expected:
  source: u9c6jz
  linted: hvpidi
  text: 第 90 秒起没有请求失败
endless-start/messages.served/stuck.observed:
  source: 7ws64a
  linted: xvoqde
  text: 有请求失败
endless-start/messages.served/stuck.happened:
  source: rd47vd
  linted: qeo9pi
  text: 有一次启动卡死了，启动探针一直在等，存活探针也就一直没有运行。
endless-start/messages.served/stuck.next:
  source: ls1i5x
  linted: udwfm9
  text: 启动卡死时，只能靠启动探针的时限来触发重启。
endless-start/messages.served/too-soon.expected:
  source: u9c6jz
  linted: hvpidi
  text: 第 90 秒起没有请求失败
endless-start/messages.served/too-soon.observed:
  source: 7ws64a
  linted: xvoqde
  text: 有请求失败
endless-start/messages.served/too-soon.happened:
  source: 3xdc4y
  linted: 4tsboa
  text: 启动还没完成，启动探针就通过了，于是存活探针接手，杀死了容器。
endless-start/messages.served/too-soon.next:
  source: xx41ru
  linted: wlwqxe
  text: 在网店能够响应之前，启动探针必须一直失败。
endless-start/messages.killed/path.expected:
  source: clc8eu
  linted: ezrmwj
  text: 探测能成功
endless-start/messages.killed/path.happened:
  source: n1ysa1
  linted: e4c1mg
  text: 探针收到了 HTTP 404，而只有 200 到 399 才算成功。
endless-start/messages.killed/path.next:
  source: 0dwwxt
  linted: tu5ogq
  text: 网店响应的路径是 `/healthz`。
endless-start/messages.wrong-port.expected:
  source: clc8eu
  linted: ezrmwj
  text: 探测能成功
endless-start/messages.wrong-port.observed:
  source: znwvtn
  linted: hdbawv
  text: 连接端口 {port} 被拒绝
endless-start/messages.wrong-port.happened:
  source: ho78yi
  linted: cbtjp7
  text: 有探针访问的是端口 {port}，那里没有进程监听，所以网店健康时它也会失败。
endless-start/messages.wrong-port.next:
  source: afct6j
  linted: kqgj4g
  text: 网店监听的是端口 8080。
endless-start/messages.no-command.expected:
  source: clc8eu
  linted: ezrmwj
  text: 探测能成功
endless-start/messages.no-command.observed:
  source: pwfveu
  linted: 5vd9yg
  text: 探针的命令无法启动
endless-start/messages.no-command.happened:
  source: 09x9ui
  linted: 8c181z
  text: 探针的命令无法启动，这既不算成功，也不算失败。
endless-start/messages.no-command.next:
  source: afnk0y
  linted: 2wdnv0
  text: 与其他机制不同，`exec` 探针要求镜像里有它运行的程序。
endless-start/messages.killed.expected:
  source: st0x04
  linted: 9b0u7r
  text: 第 23 秒前杀死容器
endless-start/messages.killed.observed:
  source: hdfbbc
  linted: ljtx32
  text: 到时仍未杀死
endless-start/messages.killed.happened:
  source: j67xaj
  linted: e0yosi
  text: 第一次启动很快，但随后的卡死迟迟没有被发现。
endless-start/messages.killed.next:
  source: rncng4
  linted: 91zcbz
  text: 网店一启动完成，就要由足够灵敏的存活探针接手。
endless-start/messages.killed/paused.expected:
  source: st0x04
  linted: 9b0u7r
  text: 第 23 秒前杀死容器
endless-start/messages.killed/paused.observed:
  source: hdfbbc
  linted: ljtx32
  text: 到时仍未杀死
endless-start/messages.killed/paused.happened:
  source: tfqv54
  linted: dc8a4s
  text: 网店在第 11 秒卡死时，启动探针还没有通过，所以存活探针仍处于暂停状态。
endless-start/messages.killed/paused.next:
  source: 34f0uw
  linted: 5pp2bo
  text: 第一次启动很快。应当尽早、频繁地探测，同时允许多次失败。
endless-start/messages.no-liveness.expected:
  source: st0x04
  linted: 9b0u7r
  text: 第 23 秒前杀死容器
endless-start/messages.no-liveness.observed:
  source: v18gek
  linted: jqkuhi
  text: 没有存活探针
endless-start/messages.no-liveness.happened:
  source: 2msw73
  linted: swwfav
  text: 容器没有存活探针，所以启动完成后，kubelet 就不会再重启它。
endless-start/messages.no-liveness.next:
  source: fiwtrv
  linted: 1qaahp
  text: 保留 `livenessProbe`。
endless-start/messages.tcp.expected:
  source: st0x04
  linted: 9b0u7r
  text: 第 23 秒前杀死容器
endless-start/messages.tcp.observed:
  source: akd0xr
  linted: w3sii5
  text: 卡死期间探针仍然通过
endless-start/messages.tcp.happened:
  source: ib6miu
  linted: m95ea5
  text: 网店卡死后，TCP 探针一次也没有失败，因为内核仍在替它接受连接。
endless-start/messages.tcp.next:
  source: iytygi
  linted: 6q23s1
  text: 哪种探测机制会等待网店自己的响应？
endless-start/hints.0:
  source: 9mqecr
  linted: 3j2i2z
  text: 尝试五次、间隔 3 秒，只能留出 15 秒。改为留出 25 到 30 秒。
endless-start/simplified.0:
  source: 09baaz
  linted: 8vp9mh
  text: 在生产环境中，要在实测的最长启动时间之上留足余量。
endless-start/simplified.1:
  source: gp4oiv
  linted: sezsn7
  text: 第一次启动很快，好比有些应用只在崩溃后才需要花时间修复数据。
four-mechanisms/task:
  source: gqdvwf
  linted: zhm3gw
  text: |-
    # 选择合适的探测机制

    `apps.yaml` 中的四个应用有时会卡死或出错，却始终没有被发现：

    | Deployment | 工作方式 |
    | --- | --- |
    | `web` | 在 8080 端口提供 HTTP 服务，路径有 `/healthz`、`/ready`，以及会重定向到 `/` 的 `/old` |
    | `queue` | 在 9000 端口使用基于 TCP 的自有协议 |
    | `rpc` | 在 50051 端口提供 gRPC 服务，包括健康检查服务 |
    | `batch` | 没有端口，工作期间每 5 秒更新一次 `/tmp/heartbeat` |

    给每个应用配置存活探针：应用出故障后，要在 60 秒内杀死它；应用健康时则绝不能误杀，哪怕 `web` 的响应延迟短暂增加 600 毫秒。测试会触发这些故障。

    文件达到指定时长没有更新，shell 命令 `test $(( $(date +%s) - $(stat -c %Y FILE) )) -lt SECONDS` 就会失败。探针不经过 shell，除非你运行 `sh -c`。
four-mechanisms/steps.web:
  source: 4a7peq
  linted: aq0dj0
  text: 四个应用偶尔会出故障，却没人发现，每个都需要能在 60 秒内作出反应的存活探针。先配置 `web`：它在 8080 端口提供 HTTP 服务，健康检查路径是 `/healthz`。改完后点击“**提交配置**”。
four-mechanisms/steps.queue:
  source: 3rpu3k
  linted: oeuqr9
  text: '`queue` 在 9000 端口使用私有协议，不认 HTTP 请求。给它配一个存活探针，要能发现它不再接受连接。'
four-mechanisms/steps.rpc:
  source: il97wx
  linted: xllzbe
  text: '`rpc` 在 50051 端口提供 gRPC 服务，包括标准的健康检查服务。给它配一个连卡死也能发现的存活探针。'
four-mechanisms/steps.batch:
  source: so2aei
  linted: n2po4v
  text: '`batch` 没有端口，但正常工作时每 5 秒更新一次 `/tmp/heartbeat`。用 shell 命令 `test $(( $(date +%s) - $(stat -c %Y FILE) )) -lt SECONDS` 给它写一个探针。'
four-mechanisms/steps.redirect:
  source: 2ztuuq
  linted: 2586kr
  text: 同事给 `web` 配的探针还在用旧路径。
four-mechanisms/predictions.redirect.ask:
  source: f2i32n
  linted: wyvy4d
  text: '`httpGet` 探针请求 `/old`，被 301 重定向到 `/`，最终得到 200。kubelet 如何判定这次探测？'
four-mechanisms/predictions.redirect.options.success:
  source: p6otug
  linted: ewhgmp
  text: 算成功
four-mechanisms/predictions.redirect.options.failure:
  source: s75keq
  linted: 431nah
  text: 算失败
four-mechanisms/predictions.redirect.options.nothing:
  source: n81qs4
  linted: 1yhe8d
  text: 都不算
four-mechanisms/checks.redirect.title:
  source: fa0exh
  linted: qcjd84
  text: 预测：重定向如何判定
four-mechanisms/checks.redirect.proves:
  source: d98kjj
  linted: ixn4ek
  text: kubelet 会跟随指向同一主机的重定向，结果以最终的响应为准。
four-mechanisms/checks.web.title:
  source: h315qt
  linted: tr2rja
  text: '`web` 出故障时会重启，正常时不被误杀'
four-mechanisms/checks.web.proves:
  source: t7dpak
  linted: 2wintt
  text: httpGet 要求得到响应，所以即使端口开着，也能发现卡死。
four-mechanisms/checks.queue.title:
  source: 7froks
  linted: kczk7x
  text: '`queue` 出故障时会重启，正常时不被误杀'
four-mechanisms/checks.queue.proves:
  source: jz22vw
  linted: p9qg45
  text: tcpSocket 不需要了解协议，就能发现端口已关闭。
four-mechanisms/checks.rpc.title:
  source: t6jz0q
  linted: 1dkgz7
  text: '`rpc` 出故障时会重启，正常时不被误杀'
four-mechanisms/checks.rpc.proves:
  source: f3lljp
  linted: by2az0
  text: grpc 会调用健康检查服务，所以即使端口开着，也能发现 NOT_SERVING。
four-mechanisms/checks.batch.title:
  source: cbl4n3
  linted: inw673
  text: '`batch` 出故障时会重启，正常时不被误杀'
four-mechanisms/checks.batch.proves:
  source: u6rsnu
  linted: kn9rpz
  text: 凡是命令能检查的，exec 都能检查，比如文件多久没有更新。
four-mechanisms/checks.same-apps.title:
  source: d3t7tu
  linted: yfrovi
  text: 四个应用都只改动探针
four-mechanisms/checks.same-apps.proves:
  source: lm3jek
  linted: ern2cp
  text: 只改动了探针。
four-mechanisms/messages.redirect/failure.expected:
  source: 7g8flu
  linted: zy9yn4
  text: 算成功
four-mechanisms/messages.redirect/failure.observed:
  source: irrjtj
  linted: ccupmt
  text: 你的预测：算失败
four-mechanisms/messages.redirect/failure.next:
  source: wnw3v3
  linted: 9yb8x1
  text: kubelet 会跟随重定向，从 / 得到 200。试着把探针的路径设为 /old，观察 RESTARTS 列。
four-mechanisms/messages.redirect/nothing.expected:
  source: 7g8flu
  linted: zy9yn4
  text: 算成功
four-mechanisms/messages.redirect/nothing.observed:
  source: wc3vvf
  linted: 09lhp6
  text: 你的预测：都不算
four-mechanisms/messages.redirect/nothing.next:
  source: aw6d1n
  linted: kbk7s3
  text: kubelet 会在同一次探测中跟随重定向，结果以最终的响应为准。试着把探针的路径设为 /old。
four-mechanisms/messages.web/port-only.expected:
  source: jo30sw
  linted: 9m7tlt
  text: web 在故障后 60 秒内被杀死
four-mechanisms/messages.web/port-only.observed:
  source: 28reqt
  linted: ugqsu1
  text: tcpSocket 探针一直成功
four-mechanisms/messages.web/port-only.happened:
  source: 463uds
  linted: 6k2hfb
  text: '`web` 出了故障，`tcpSocket` 探针却照样成功。'
four-mechanisms/messages.web/port-only.next:
  source: 7phz21
  linted: 6vy5b3
  text: 故障发生后，端口仍然开着。对这类服务进程，哪种机制要收到真正的响应才算成功？
four-mechanisms/messages.rpc/port-only.expected:
  source: wn0h5b
  linted: 1xjn1o
  text: rpc 在故障后 60 秒内被杀死
four-mechanisms/messages.rpc/port-only.observed:
  source: 28reqt
  linted: ugqsu1
  text: tcpSocket 探针一直成功
four-mechanisms/messages.rpc/port-only.happened:
  source: 8a1nvn
  linted: 71ukfb
  text: '`rpc` 出了故障，`tcpSocket` 探针却照样成功。'
four-mechanisms/messages.rpc/port-only.next:
  source: 7phz21
  linted: 6vy5b3
  text: 故障发生后，端口仍然开着。对这类服务进程，哪种机制要收到真正的响应才算成功？
four-mechanisms/messages.queue/port-only.expected:
  source: 44q83k
  linted: fb2kw4
  text: queue 在故障后 60 秒内被杀死
four-mechanisms/messages.queue/port-only.observed:
  source: uknmac
  linted: 7mtewi
  text: 探针一直成功
four-mechanisms/messages.queue/port-only.next:
  source: k4iwgb
  linted: 1sp3fq
  text: 应用出故障时，探针检查的东西会跟着失效吗？
four-mechanisms/messages.batch/port-only.expected:
  source: k9o40r
  linted: fou4uj
  text: batch 在故障后 60 秒内被杀死
four-mechanisms/messages.batch/port-only.observed:
  source: o8w443
  linted: 04hxrk
  text: 探针检查的是端口
four-mechanisms/messages.batch/port-only.next:
  source: 0xew8g
  linted: 70whu6
  text: 这个应用没有端口。唯一能说明它还在工作的迹象是什么？
four-mechanisms/messages.web.expected:
  source: 982reh
  linted: haxxcj
  text: web 在故障后 60 秒内被杀死，正常时不被误杀
four-mechanisms/messages.web.observed:
  source: wk0rxx
  linted: 1vpw5y
  text: 故障 60 秒后仍然没有任何反应
four-mechanisms/messages.web.next:
  source: wd6z8j
  linted: v39hx4
  text: 探针没能及时发现故障。先检查它的机制，再检查周期和阈值。
four-mechanisms/messages.web/no-liveness.expected:
  source: jo30sw
  linted: 9m7tlt
  text: web 在故障后 60 秒内被杀死
four-mechanisms/messages.web/no-liveness.observed:
  source: 9z0g38
  linted: 81v9pa
  text: web 没有存活探针
four-mechanisms/messages.web/no-liveness.happened:
  source: sx0ax7
  linted: 2v31cm
  text: '`web` 出了故障，但没有存活探针来发现。'
four-mechanisms/messages.web/no-liveness.next:
  source: ftr55c
  linted: 7ojio6
  text: 给它的容器添加 `livenessProbe`，从 `httpGet`、`tcpSocket`、`grpc` 和 `exec` 中选一种。
four-mechanisms/messages.web/late.expected:
  source: jo30sw
  linted: 9m7tlt
  text: web 在故障后 60 秒内被杀死
four-mechanisms/messages.web/late.observed:
  source: 9zc5ir
  linted: 7yd2y0
  text: 探针最长需要 {patienceSeconds} 秒才能发现故障
four-mechanisms/messages.web/late.next:
  source: quglwe
  linted: v9dqoc
  text: 探针反应太慢。把 periodSeconds × failureThreshold + timeoutSeconds 降到 60 以下。
four-mechanisms/messages.web/blind.expected:
  source: jo30sw
  linted: 9m7tlt
  text: web 在故障后 60 秒内被杀死
four-mechanisms/messages.web/blind.observed:
  source: uknmac
  linted: 7mtewi
  text: 探针一直成功
four-mechanisms/messages.web/blind.next:
  source: k4iwgb
  linted: 1sp3fq
  text: 应用出故障时，探针检查的东西会跟着失效吗？
four-mechanisms/messages.queue.expected:
  source: g6zge3
  linted: jl0pbx
  text: queue 在故障后 60 秒内被杀死，正常时不被误杀
four-mechanisms/messages.queue.observed:
  source: wk0rxx
  linted: 1vpw5y
  text: 故障 60 秒后仍然没有任何反应
four-mechanisms/messages.queue.next:
  source: wd6z8j
  linted: v39hx4
  text: 探针没能及时发现故障。先检查它的机制，再检查周期和阈值。
four-mechanisms/messages.queue/no-liveness.expected:
  source: 44q83k
  linted: fb2kw4
  text: queue 在故障后 60 秒内被杀死
four-mechanisms/messages.queue/no-liveness.observed:
  source: vpu23o
  linted: g98d17
  text: queue 没有存活探针
four-mechanisms/messages.queue/no-liveness.happened:
  source: ri0mz0
  linted: 6htdb0
  text: '`queue` 出了故障，但没有存活探针来发现。'
four-mechanisms/messages.queue/no-liveness.next:
  source: ftr55c
  linted: 7ojio6
  text: 给它的容器添加 `livenessProbe`，从 `httpGet`、`tcpSocket`、`grpc` 和 `exec` 中选一种。
four-mechanisms/messages.queue/late.expected:
  source: 44q83k
  linted: fb2kw4
  text: queue 在故障后 60 秒内被杀死
four-mechanisms/messages.queue/late.observed:
  source: 9zc5ir
  linted: 7yd2y0
  text: 探针最长需要 {patienceSeconds} 秒才能发现故障
four-mechanisms/messages.queue/late.next:
  source: quglwe
  linted: v9dqoc
  text: 探针反应太慢。把 periodSeconds × failureThreshold + timeoutSeconds 降到 60 以下。
four-mechanisms/messages.queue/blind.expected:
  source: 44q83k
  linted: fb2kw4
  text: queue 在故障后 60 秒内被杀死
four-mechanisms/messages.queue/blind.observed:
  source: uknmac
  linted: 7mtewi
  text: 探针一直成功
four-mechanisms/messages.queue/blind.next:
  source: k4iwgb
  linted: 1sp3fq
  text: 应用出故障时，探针检查的东西会跟着失效吗？
four-mechanisms/messages.rpc.expected:
  source: fawxon
  linted: dsjzsu
  text: rpc 在故障后 60 秒内被杀死，正常时不被误杀
four-mechanisms/messages.rpc.observed:
  source: wk0rxx
  linted: 1vpw5y
  text: 故障 60 秒后仍然没有任何反应
four-mechanisms/messages.rpc.next:
  source: wd6z8j
  linted: v39hx4
  text: 探针没能及时发现故障。先检查它的机制，再检查周期和阈值。
four-mechanisms/messages.rpc/no-liveness.expected:
  source: wn0h5b
  linted: 1xjn1o
  text: rpc 在故障后 60 秒内被杀死
four-mechanisms/messages.rpc/no-liveness.observed:
  source: jj50ul
  linted: 0c7jbr
  text: rpc 没有存活探针
four-mechanisms/messages.rpc/no-liveness.happened:
  source: auuoyf
  linted: xhagj9
  text: '`rpc` 出了故障，但没有存活探针来发现。'
four-mechanisms/messages.rpc/no-liveness.next:
  source: ftr55c
  linted: 7ojio6
  text: 给它的容器添加 `livenessProbe`，从 `httpGet`、`tcpSocket`、`grpc` 和 `exec` 中选一种。
four-mechanisms/messages.rpc/late.expected:
  source: wn0h5b
  linted: 1xjn1o
  text: rpc 在故障后 60 秒内被杀死
four-mechanisms/messages.rpc/late.observed:
  source: 9zc5ir
  linted: 7yd2y0
  text: 探针最长需要 {patienceSeconds} 秒才能发现故障
four-mechanisms/messages.rpc/late.next:
  source: quglwe
  linted: v9dqoc
  text: 探针反应太慢。把 periodSeconds × failureThreshold + timeoutSeconds 降到 60 以下。
four-mechanisms/messages.rpc/blind.expected:
  source: wn0h5b
  linted: 1xjn1o
  text: rpc 在故障后 60 秒内被杀死
four-mechanisms/messages.rpc/blind.observed:
  source: uknmac
  linted: 7mtewi
  text: 探针一直成功
four-mechanisms/messages.rpc/blind.next:
  source: k4iwgb
  linted: 1sp3fq
  text: 应用出故障时，探针检查的东西会跟着失效吗？
four-mechanisms/messages.batch.expected:
  source: b5w0zb
  linted: 1rhycj
  text: batch 在故障后 60 秒内被杀死，正常时不被误杀
four-mechanisms/messages.batch.observed:
  source: wk0rxx
  linted: 1vpw5y
  text: 故障 60 秒后仍然没有任何反应
four-mechanisms/messages.batch.next:
  source: wd6z8j
  linted: v39hx4
  text: 探针没能及时发现故障。先检查它的机制，再检查周期和阈值。
four-mechanisms/messages.batch/no-liveness.expected:
  source: k9o40r
  linted: fou4uj
  text: batch 在故障后 60 秒内被杀死
four-mechanisms/messages.batch/no-liveness.observed:
  source: ri860f
  linted: x08m2l
  text: batch 没有存活探针
four-mechanisms/messages.batch/no-liveness.happened:
  source: vscwy5
  linted: pi04w9
  text: '`batch` 出了故障，但没有存活探针来发现。'
four-mechanisms/messages.batch/no-liveness.next:
  source: ftr55c
  linted: 7ojio6
  text: 给它的容器添加 `livenessProbe`，从 `httpGet`、`tcpSocket`、`grpc` 和 `exec` 中选一种。
four-mechanisms/messages.batch/late.expected:
  source: k9o40r
  linted: fou4uj
  text: batch 在故障后 60 秒内被杀死
four-mechanisms/messages.batch/late.observed:
  source: 9zc5ir
  linted: 7yd2y0
  text: 探针最长需要 {patienceSeconds} 秒才能发现故障
four-mechanisms/messages.batch/late.next:
  source: quglwe
  linted: v9dqoc
  text: 探针反应太慢。把 periodSeconds × failureThreshold + timeoutSeconds 降到 60 以下。
four-mechanisms/messages.batch/blind.expected:
  source: k9o40r
  linted: fou4uj
  text: batch 在故障后 60 秒内被杀死
four-mechanisms/messages.batch/blind.observed:
  source: uknmac
  linted: 7mtewi
  text: 探针一直成功
four-mechanisms/messages.batch/blind.next:
  source: 6hcw1j
  linted: qm2ssn
  text: 在容器中运行两次 `ls -l /tmp/heartbeat`，中间隔几秒。如果工作进程卡死，哪些信息会停止变化，哪些不受影响？
four-mechanisms/messages.same-apps.expected:
  source: kptiky
  linted: pped0g
  text: web、queue、rpc 和 batch 四个 Deployment 保持原有的镜像、参数和环境变量
four-mechanisms/messages.same-apps.next:
  source: n6dqu3
  linted: e3c14o
  text: 探针以外的内容也被改动了，撤销这处改动。
four-mechanisms/messages.worst-case.expected:
  source: 3aqt2m
  linted: m1zrnb
  text: '{app} 在故障后 60 秒内被杀死'
four-mechanisms/messages.worst-case.observed:
  source: y0piv9
  linted: 8x1jka
  text: 按这些设置可能需要 {seconds} 秒
four-mechanisms/messages.worst-case.next:
  source: a9cyah
  linted: 1rpx59
  text: 把 periodSeconds × failureThreshold + timeoutSeconds、剩余的初始延迟以及探针上加长的宽限期都算上，再缩短其中一项。
four-mechanisms/messages.other-mechanism.expected:
  source: 3o2c19
  linted: s9zhiw
  text: 探测机制适合 {app}
four-mechanisms/messages.other-mechanism.next:
  source: 3y8ixy
  linted: 8fr7h4
  text: 探针与应用的协议或端口不符。
four-mechanisms/messages.too-late.expected:
  source: 3aqt2m
  linted: m1zrnb
  text: '{app} 在故障后 60 秒内被杀死'
four-mechanisms/messages.too-late.observed:
  source: a0exo4
  linted: 66yh8p
  text: 到那时探针失败的次数还不够
four-mechanisms/messages.too-late.next:
  source: 365aus
  linted: qwp1my
  text: 把容器被杀死之前的各段时间加起来，包括启动探针的延迟，以及你的命令允许文件多久不更新。
four-mechanisms/messages.unready.expected:
  source: 6e0uzw
  linted: fymcql
  text: '{app} 健康时处于就绪状态'
four-mechanisms/messages.unready.observed:
  source: 8lmd8y
  linted: 63n8pj
  text: 它一直没有就绪
four-mechanisms/messages.unready.next:
  source: 33ke0n
  linted: gbtd63
  text: 在 `kubectl get events --field-selector reason=Unhealthy` 中查看它的就绪探针或启动探针的报错。
four-mechanisms/phrases.on-port:
  source: 4jnevo
  linted: 1gmop2
  text: '{mechanism}，端口 {port}'
four-mechanisms/story.web-hangs:
  source: 6i9ug1
  linted: 230xnc
  text: web 卡死：接受连接，但不响应
four-mechanisms/story.web-breaks:
  source: kela6d
  linted: kqss1p
  text: web 返回状态码 500
four-mechanisms/story.web-slow:
  source: xee4r7
  linted: 5qo9cv
  text: web 的响应延迟短暂增加 600 毫秒
four-mechanisms/story.queue-closes:
  source: gs2bbz
  linted: 89bp3h
  text: queue 关闭端口
four-mechanisms/story.rpc-breaks:
  source: vicqz8
  linted: xc5elp
  text: rpc 报告 NOT_SERVING
four-mechanisms/story.rpc-hangs:
  source: c50d0x
  linted: bjxj06
  text: rpc 卡死
four-mechanisms/story.batch-hangs:
  source: 3p6g4s
  linted: pn7otu
  text: batch 停止工作
four-mechanisms/story.Started:
  source: 6x6dr0
  linted: kx9fvn
  text: '{object}：容器启动'
four-mechanisms/hints.0:
  source: 89uwgj
  linted: qvo0uj
  text: 四种机制各自恰好适合一个应用。从每个应用使用的协议入手。
four-mechanisms/hints.1:
  source: fuvhtf
  linted: rd2bsf
  text: HTTP 用 httpGet，gRPC 用 grpc，其他 TCP 协议用 tcpSocket，没有端口就用 exec。如何检查文件多久没有更新，任务说明里有示例。
four-mechanisms/hints.2:
  source: twt1ws
  linted: akujxg
  text: web：用 httpGet 检查 8080 端口的 /healthz。queue：用 tcpSocket 检查 9000 端口。rpc：用 grpc 检查 50051 端口。batch：用 exec 执行 `[sh, -c, "test $(( $(date +%s) - $(stat -c %Y /tmp/heartbeat) )) -lt 20"]`。
four-mechanisms/simplified.0:
  source: c6qmr4
  linted: dmwzdm
  text: '`exec` 探针应当只读取文件，因为它写入或删除的内容，模拟器都不会保留。'
four-mechanisms/simplified.1:
  source: qdu4nn
  linted: bekblu
  text: 卡死的 TCP 服务进程仍会接受连接，只有懂得其协议的探针才能发现。所以评分器改为关闭 queue 的端口。
four-mechanisms/simplified.2:
  source: as9e1s
  linted: uyk4va
  text: 模拟的容器只有少量命令，包括 sh、test、find、stat、date 和 cat。
frozen-shop/task:
  source: 0iexqq
  linted: 95p1xr
  text: |-
    # 救活卡死的网店

    网店在第 22 秒卡死，存活探针却迟迟没有反应。**调低 `failureThreshold`**，让它在第 39 秒前恢复服务，又不因一次慢响应就被杀死。
frozen-shop/level.cue:
  source: f2g8oy
  linted: napnby
  text: 沿着探测记录拖动 failureThreshold。
frozen-shop/level.learned:
  source: zofms3
  linted: t9safh
  text: '**存活探针**。kubelet 每隔 `periodSeconds` 秒探测一次，连续失败 `failureThreshold` 次就重启容器。可探针变严格了，网店还撑得过高峰吗？'
frozen-shop/level.controls.kill:
  source: dit5lm
  linted: 1iaqjh
  text: 杀死容器前的失败次数
frozen-shop/checks.spared.title:
  source: 99xiap
  linted: 8iwa5c
  text: 网店不因一次慢响应被杀死
frozen-shop/checks.served.title:
  source: vp1x3m
  linted: bc1r07
  text: 网店在第 39 秒前恢复服务
frozen-shop/messages.served.expected:
  source: btj1cw
  linted: c6df5s
  text: 第 39 秒起没有请求失败
frozen-shop/messages.served.observed:
  source: 7ws64a
  linted: xvoqde
  text: 有请求失败
frozen-shop/messages.served.happened:
  source: ede6u1
  linted: 4z2y1e
  text: kubelet 还在累计探测失败的次数，这期间请求都超时了。
frozen-shop/messages.served.next:
  source: rz26p5
  linted: xy2264
  text: 从卡死到第 39 秒，探测会失败几次？
frozen-shop/messages.served/no-return.expected:
  source: btj1cw
  linted: c6df5s
  text: 第 39 秒起没有请求失败
frozen-shop/messages.served/no-return.observed:
  source: 7ws64a
  linted: xvoqde
  text: 有请求失败
frozen-shop/messages.served/no-return.happened:
  source: was16d
  linted: z5bqlw
  text: kubelet 及时决定了杀死容器，但到第 39 秒，网店仍未恢复服务。
frozen-shop/messages.served/no-return.next:
  source: fbymhy
  linted: n8653i
  text: 卡死的进程会耗尽整个宽限期，之后新容器才能启动。你还改了什么？
frozen-shop/messages.served/unnoticed.expected:
  source: btj1cw
  linted: c6df5s
  text: 第 39 秒起没有请求失败
frozen-shop/messages.served/unnoticed.observed:
  source: 7ws64a
  linted: xvoqde
  text: 有请求失败
frozen-shop/messages.served/unnoticed.happened:
  source: iktonf
  linted: kpj11n
  text: 从卡死到第 39 秒，存活探针一次也没有失败，kubelet 也就无从计数。
frozen-shop/messages.served/unnoticed.next:
  source: p8mfsw
  linted: 2q4mez
  text: 探针必须在这段时间内运行，并在网店没有响应时判定失败。
frozen-shop/messages.no-liveness.expected:
  source: btj1cw
  linted: c6df5s
  text: 第 39 秒起没有请求失败
frozen-shop/messages.no-liveness.observed:
  source: v18gek
  linted: jqkuhi
  text: 没有存活探针
frozen-shop/messages.no-liveness.happened:
  source: 2msw73
  linted: swwfav
  text: 容器没有存活探针，所以启动完成后，kubelet 就不会再重启它。
frozen-shop/messages.no-liveness.next:
  source: fiwtrv
  linted: 1qaahp
  text: 保留 `livenessProbe`。
frozen-shop/messages.tcp.expected:
  source: btj1cw
  linted: c6df5s
  text: 第 39 秒起没有请求失败
frozen-shop/messages.tcp.observed:
  source: akd0xr
  linted: w3sii5
  text: 卡死期间探针仍然通过
frozen-shop/messages.tcp.happened:
  source: ib6miu
  linted: m95ea5
  text: 网店卡死后，TCP 探针一次也没有失败，因为内核仍在替它接受连接。
frozen-shop/messages.tcp.next:
  source: iytygi
  linted: 6q23s1
  text: 哪种探测机制会等待网店自己的响应？
frozen-shop/messages.spared.expected:
  source: 3di74o
  linted: 124hz3
  text: 卡死之前容器不被杀死
frozen-shop/messages.spared.observed:
  source: 698q9a
  linted: z5brd9
  text: 容器被杀死了
frozen-shop/messages.spared.happened:
  source: sqo2bt
  linted: j4m5gc
  text: kubelet 杀死了仍在正常工作的容器。
frozen-shop/messages.spared.next:
  source: a1m8z3
  linted: 2uagr2
  text: 响应太慢也会让探测失败，探测成功后计数才会清零。
frozen-shop/messages.spared/luck.expected:
  source: z0wmo0
  linted: zjw81p
  text: 探针能容忍一次慢响应
frozen-shop/messages.spared/luck.observed:
  source: lvbeov
  linted: hy06to
  text: 探测恰好错过了慢响应
frozen-shop/messages.spared/luck.happened:
  source: x3hqj1
  linted: cyj61n
  text: 网店变慢的那几秒恰好没有探测，但只要碰上一次，容器就会被杀死。
frozen-shop/messages.spared/luck.next:
  source: ilahkv
  linted: 13uxka
  text: kubelet 允许连续失败几次？
frozen-shop/messages.starting.expected:
  source: d7j6p0
  linted: v4gutc
  text: 容器在启动期间不被杀死
frozen-shop/messages.starting.observed:
  source: kpu35v
  linted: jbp8go
  text: 容器被杀死
frozen-shop/messages.starting.happened:
  source: sb3727
  linted: c8jsbt
  text: 容器还没开始监听，就被 kubelet 杀死了。
frozen-shop/messages.starting.next:
  source: vw82hh
  linted: l9mjti
  text: 连接被拒绝也算一次探测失败。
frozen-shop/messages.wrong-port.expected:
  source: clc8eu
  linted: ezrmwj
  text: 探测能成功
frozen-shop/messages.wrong-port.observed:
  source: znwvtn
  linted: hdbawv
  text: 连接端口 {port} 被拒绝
frozen-shop/messages.wrong-port.happened:
  source: ho78yi
  linted: cbtjp7
  text: 有探针访问的是端口 {port}，那里没有进程监听，所以网店健康时它也会失败。
frozen-shop/messages.wrong-port.next:
  source: afct6j
  linted: kqgj4g
  text: 网店监听的是端口 8080。
frozen-shop/messages.wrong-path.expected:
  source: clc8eu
  linted: ezrmwj
  text: 探测能成功
frozen-shop/messages.wrong-path.happened:
  source: n1ysa1
  linted: e4c1mg
  text: 探针收到了 HTTP 404，而只有 200 到 399 才算成功。
frozen-shop/messages.wrong-path.next:
  source: 0dwwxt
  linted: tu5ogq
  text: 网店响应的路径是 `/healthz`。
frozen-shop/messages.no-command.expected:
  source: clc8eu
  linted: ezrmwj
  text: 探测能成功
frozen-shop/messages.no-command.observed:
  source: pwfveu
  linted: 5vd9yg
  text: 探针的命令无法启动
frozen-shop/messages.no-command.happened:
  source: 09x9ui
  linted: 8c181z
  text: 探针的命令无法启动，这既不算成功，也不算失败。
frozen-shop/messages.no-command.next:
  source: afnk0y
  linted: 2wdnv0
  text: 与其他机制不同，`exec` 探针要求镜像里有它运行的程序。
frozen-shop/hints.0:
  source: yy6733
  linted: mtcrx4
  text: 卡死之前有一次探测失败，而等四次失败又太久。在两者之间选一个阈值。
frozen-shop/simplified.0:
  source: v6s6zy
  linted: qz7trw
  text: 重启的只是容器，Pod 的名称、节点和 IP 地址都不变。
frozen-shop/simplified.1:
  source: ys8biz
  linted: bq6xy2
  text: ConfigMap 设定了应用启动所需的时间。
lying-probe/task:
  source: gd32b7
  linted: gwzi1x
  text: |-
    # 让探针谎报健康

    网店在第 11 秒关闭了端口，后来又卡死了。**把 `httpGet` 换成另一种探测机制**，让它能发现端口关闭，却在卡死时仍报告健康。
lying-probe/level.learned:
  source: jk3g0t
  linted: wxn6tp
  text: '**探测机制**。kubelet 通过 `httpGet`、`tcpSocket`、`grpc` 或 `exec` 探测。端口能连上，不代表应用能响应。如实报告的探针能让网店重启，可要是重启后照样报错呢？'
lying-probe/checks.killed.title:
  source: grurq0
  linted: 4y3jci
  text: 端口关闭后，第 25 秒前杀死容器
lying-probe/checks.fooled.title:
  source: 24j13c
  linted: 7z8kro
  text: 卡死期间探测仍然成功
lying-probe/messages.fooled.expected:
  source: jd3kgc
  linted: txxqao
  text: 卡死期间探测仍然成功
lying-probe/messages.fooled.observed:
  source: 9trk7m
  linted: yrn8he
  text: 探测失败
lying-probe/messages.fooled.happened:
  source: eb0x6w
  linted: wk1xtm
  text: 这个探针发现了卡死，于是 kubelet 杀死了容器。
lying-probe/messages.fooled.next:
  source: rftsig
  linted: emnlbx
  text: 进程卡死后，内核还会替它做什么？
lying-probe/messages.fooled/waits.expected:
  source: jd3kgc
  linted: txxqao
  text: 卡死期间探测仍然成功
lying-probe/messages.fooled/waits.observed:
  source: 7wicv9
  linted: wjro9f
  text: 探测没有成功
lying-probe/messages.fooled/waits.happened:
  source: wf22tr
  linted: 1dq5wj
  text: kubelet 还没有杀死卡死的容器，但探测也没有成功。
lying-probe/messages.fooled/waits.next:
  source: jejvh4
  linted: mlvkqx
  text: 调整时间参数，改变不了探针检查的内容。
lying-probe/messages.killed.expected:
  source: dfpvyj
  linted: 1kjwcx
  text: 第 25 秒前杀死容器
lying-probe/messages.killed.observed:
  source: hdfbbc
  linted: ljtx32
  text: 到时仍未杀死
lying-probe/messages.killed.happened:
  source: owddwl
  linted: uecjlj
  text: 端口在第 11 秒关闭，但到第 25 秒，kubelet 还没有杀死容器。
lying-probe/messages.killed.next:
  source: hd5v0j
  linted: iwbmi3
  text: 探针仍要每隔几秒检查一次 8080 端口。
lying-probe/messages.no-liveness.expected:
  source: dfpvyj
  linted: 1kjwcx
  text: 第 25 秒前杀死容器
lying-probe/messages.no-liveness.observed:
  source: v18gek
  linted: jqkuhi
  text: 没有存活探针
lying-probe/messages.no-liveness.happened:
  source: 2msw73
  linted: swwfav
  text: 容器没有存活探针，所以启动完成后，kubelet 就不会再重启它。
lying-probe/messages.no-liveness.next:
  source: fiwtrv
  linted: 1qaahp
  text: 保留 `livenessProbe`。
lying-probe/messages.killed/early.expected:
  source: di1kab
  linted: 19yzk0
  text: 端口关闭之前容器不被杀死
lying-probe/messages.killed/early.observed:
  source: e82pud
  linted: ikazq8
  text: 容器提前被杀死
lying-probe/messages.killed/early.happened:
  source: 0klfa7
  linted: 120ftd
  text: 网店健康时这个探针也会失败，因为网店只在 8080 端口提供 HTTP 服务。
lying-probe/messages.killed/early.next:
  source: nyu0sp
  linted: 4h4ix2
  text: 网店正常时，探测必须成功。
lying-probe/messages.starting.expected:
  source: d7j6p0
  linted: v4gutc
  text: 容器在启动期间不被杀死
lying-probe/messages.starting.observed:
  source: kpu35v
  linted: jbp8go
  text: 容器被杀死
lying-probe/messages.starting.happened:
  source: sb3727
  linted: c8jsbt
  text: 容器还没开始监听，就被 kubelet 杀死了。
lying-probe/messages.starting.next:
  source: vw82hh
  linted: l9mjti
  text: 连接被拒绝也算一次探测失败。
lying-probe/messages.wrong-port.expected:
  source: clc8eu
  linted: ezrmwj
  text: 探测能成功
lying-probe/messages.wrong-port.observed:
  source: znwvtn
  linted: hdbawv
  text: 连接端口 {port} 被拒绝
lying-probe/messages.wrong-port.happened:
  source: ho78yi
  linted: cbtjp7
  text: 有探针访问的是端口 {port}，那里没有进程监听，所以网店健康时它也会失败。
lying-probe/messages.wrong-port.next:
  source: afct6j
  linted: kqgj4g
  text: 网店监听的是端口 8080。
lying-probe/messages.wrong-path.expected:
  source: clc8eu
  linted: ezrmwj
  text: 探测能成功
lying-probe/messages.wrong-path.happened:
  source: n1ysa1
  linted: e4c1mg
  text: 探针收到了 HTTP 404，而只有 200 到 399 才算成功。
lying-probe/messages.wrong-path.next:
  source: 0dwwxt
  linted: tu5ogq
  text: 网店响应的路径是 `/healthz`。
lying-probe/messages.no-command.expected:
  source: clc8eu
  linted: ezrmwj
  text: 探测能成功
lying-probe/messages.no-command.observed:
  source: pwfveu
  linted: 5vd9yg
  text: 探针的命令无法启动
lying-probe/messages.no-command.happened:
  source: 09x9ui
  linted: 8c181z
  text: 探针的命令无法启动，这既不算成功，也不算失败。
lying-probe/messages.no-command.next:
  source: afnk0y
  linted: 2wdnv0
  text: 与其他机制不同，`exec` 探针要求镜像里有它运行的程序。
lying-probe/hints.0:
  source: 5tfbue
  linted: m8w9nf
  text: '进程卡死后，内核仍会替它接受 TCP 连接。写成 `tcpSocket: { port: 8080 }`。'
lying-probe/simplified.0:
  source: pvqjbh
  linted: xn5m04
  text: 在真实节点上，排队的请求太多以后，这种探针最终也会失败。
slow-is-not-dead/task:
  source: qdfoqg
  linted: 0iluax
  text: |-
    # 慢不等于卡死

    网店在第 8 秒卡死，后来又遇上高峰期，每次响应慢到 2.5 秒，结果两次都被杀死了。**修改探针的一项设置**，让它只在卡死时被杀死。
slow-is-not-dead/level.learned:
  source: e45fu7
  linted: ncq02f
  text: '**探测超时**。响应时间超过 `timeoutSeconds`（默认为 1）就算失败，所以要按正常情况下最慢的响应来设置。现在网店只有卡死才会被杀死，可要是它再也恢复不了呢？'
slow-is-not-dead/checks.killed.title:
  source: kadqsx
  linted: ox1qzj
  text: 卡死的网店在第 25 秒前被杀死
slow-is-not-dead/checks.served.title:
  source: 20tigp
  linted: asazvn
  text: 高峰期没有请求失败
slow-is-not-dead/messages.killed/early.expected:
  source: 3di74o
  linted: 124hz3
  text: 卡死之前容器不被杀死
slow-is-not-dead/messages.killed/early.observed:
  source: e82pud
  linted: ikazq8
  text: 容器提前被杀死
slow-is-not-dead/messages.killed/early.happened:
  source: 7ojpwh
  linted: vg3jqt
  text: kubelet 在第 {seconds} 秒杀死了容器，那时网店还是正常的。
slow-is-not-dead/messages.killed/early.next:
  source: xlwy58
  linted: if1pz8
  text: 在此之前，它报告了 `{error}`。
slow-is-not-dead/messages.starting.expected:
  source: d7j6p0
  linted: v4gutc
  text: 容器在启动期间不被杀死
slow-is-not-dead/messages.starting.observed:
  source: kpu35v
  linted: jbp8go
  text: 容器被杀死
slow-is-not-dead/messages.starting.happened:
  source: sb3727
  linted: c8jsbt
  text: 容器还没开始监听，就被 kubelet 杀死了。
slow-is-not-dead/messages.starting.next:
  source: vw82hh
  linted: l9mjti
  text: 连接被拒绝也算一次探测失败。
slow-is-not-dead/messages.served.expected:
  source: uy76j4
  linted: lly1zy
  text: 第 36 秒起没有请求失败
slow-is-not-dead/messages.served.observed:
  source: 7ws64a
  linted: xvoqde
  text: 有请求失败
slow-is-not-dead/messages.served.happened:
  source: ebiito
  linted: z3kqb1
  text: 高峰期间网店仍在响应，kubelet 却杀死了它。
slow-is-not-dead/messages.served.next:
  source: r99001
  linted: j4skmv
  text: 网店明明有响应，探测为什么会失败？
slow-is-not-dead/messages.served/down.expected:
  source: uy76j4
  linted: lly1zy
  text: 第 36 秒起没有请求失败
slow-is-not-dead/messages.served/down.observed:
  source: 7ws64a
  linted: xvoqde
  text: 有请求失败
slow-is-not-dead/messages.served/down.happened:
  source: oud66d
  linted: tzzfoa
  text: 高峰期没有探针杀死网店，但第 36 秒之后仍有请求失败。
slow-is-not-dead/messages.served/down.next:
  source: 55pduv
  linted: co1d83
  text: 网店必须在那之前从第一次被杀死中恢复，而卡死的进程会耗尽整个宽限期。
slow-is-not-dead/messages.served/unready.expected:
  source: uy76j4
  linted: lly1zy
  text: 第 36 秒起没有请求失败
slow-is-not-dead/messages.served/unready.observed:
  source: 7ws64a
  linted: xvoqde
  text: 有请求失败
slow-is-not-dead/messages.served/unready.happened:
  source: kevfui
  linted: l99ut2
  text: 就绪探针在高峰期失败，唯一的 Pod 因此被移出了 Service。
slow-is-not-dead/messages.served/unready.next:
  source: r99001
  linted: j4skmv
  text: 网店明明有响应，探测为什么会失败？
slow-is-not-dead/messages.killed.expected:
  source: dfpvyj
  linted: 1kjwcx
  text: 第 25 秒前杀死容器
slow-is-not-dead/messages.killed.observed:
  source: hdfbbc
  linted: ljtx32
  text: 到时仍未杀死
slow-is-not-dead/messages.killed.happened:
  source: soy5of
  linted: 03xphc
  text: 现在 kubelet 要过很久才能发现真正的卡死。
slow-is-not-dead/messages.killed.next:
  source: y0wlcf
  linted: iv9hnv
  text: 推迟首次探测、加长周期或调高阈值，都会让容器更晚被杀死。是什么让慢响应算作失败？
slow-is-not-dead/messages.no-liveness.expected:
  source: dfpvyj
  linted: 1kjwcx
  text: 第 25 秒前杀死容器
slow-is-not-dead/messages.no-liveness.observed:
  source: v18gek
  linted: jqkuhi
  text: 没有存活探针
slow-is-not-dead/messages.no-liveness.happened:
  source: 2msw73
  linted: swwfav
  text: 容器没有存活探针，所以启动完成后，kubelet 就不会再重启它。
slow-is-not-dead/messages.no-liveness.next:
  source: fiwtrv
  linted: 1qaahp
  text: 保留 `livenessProbe`。
slow-is-not-dead/messages.tcp.expected:
  source: dfpvyj
  linted: 1kjwcx
  text: 第 25 秒前杀死容器
slow-is-not-dead/messages.tcp.observed:
  source: akd0xr
  linted: w3sii5
  text: 卡死期间探针仍然通过
slow-is-not-dead/messages.tcp.happened:
  source: ib6miu
  linted: m95ea5
  text: 网店卡死后，TCP 探针一次也没有失败，因为内核仍在替它接受连接。
slow-is-not-dead/messages.tcp.next:
  source: iytygi
  linted: 6q23s1
  text: 哪种探测机制会等待网店自己的响应？
slow-is-not-dead/messages.killed/timeout.expected:
  source: dfpvyj
  linted: 1kjwcx
  text: 第 25 秒前杀死容器
slow-is-not-dead/messages.killed/timeout.observed:
  source: hdfbbc
  linted: ljtx32
  text: 到时仍未杀死
slow-is-not-dead/messages.killed/timeout.happened:
  source: vhiq4x
  linted: 69g393
  text: 容器卡死后，每次探测都要等到超时，所以杀死容器的时间太晚。
slow-is-not-dead/messages.killed/timeout.next:
  source: 256k60
  linted: 3gwe1o
  text: 超时时间只需比繁忙时的响应时间稍长。
slow-is-not-dead/messages.wrong-port.expected:
  source: clc8eu
  linted: ezrmwj
  text: 探测能成功
slow-is-not-dead/messages.wrong-port.observed:
  source: znwvtn
  linted: hdbawv
  text: 连接端口 {port} 被拒绝
slow-is-not-dead/messages.wrong-port.happened:
  source: ho78yi
  linted: cbtjp7
  text: 有探针访问的是端口 {port}，那里没有进程监听，所以网店健康时它也会失败。
slow-is-not-dead/messages.wrong-port.next:
  source: afct6j
  linted: kqgj4g
  text: 网店监听的是端口 8080。
slow-is-not-dead/messages.wrong-path.expected:
  source: clc8eu
  linted: ezrmwj
  text: 探测能成功
slow-is-not-dead/messages.wrong-path.happened:
  source: n1ysa1
  linted: e4c1mg
  text: 探针收到了 HTTP 404，而只有 200 到 399 才算成功。
slow-is-not-dead/messages.wrong-path.next:
  source: 0dwwxt
  linted: tu5ogq
  text: 网店响应的路径是 `/healthz`。
slow-is-not-dead/messages.no-command.expected:
  source: clc8eu
  linted: ezrmwj
  text: 探测能成功
slow-is-not-dead/messages.no-command.observed:
  source: pwfveu
  linted: 5vd9yg
  text: 探针的命令无法启动
slow-is-not-dead/messages.no-command.happened:
  source: 09x9ui
  linted: 8c181z
  text: 探针的命令无法启动，这既不算成功，也不算失败。
slow-is-not-dead/messages.no-command.next:
  source: afnk0y
  linted: 2wdnv0
  text: 与其他机制不同，`exec` 探针要求镜像里有它运行的程序。
slow-is-not-dead/hints.0:
  source: sgjxz1
  linted: xp3mvj
  text: '`timeoutSeconds` 是每次探测等待响应的时间。把它设得比 2.5 稍大一些。'
slow-is-not-dead/simplified.0:
  source: bz4d0v
  linted: jk1auj
  text: 在真实负载下，每次不必要的重启还会把更多流量压到其他副本上。
slow-is-not-dead/simplified.1:
  source: ys8biz
  linted: bq6xy2
  text: ConfigMap 设定了应用启动所需的时间。
slow-starter/task:
  source: izimtv
  linted: 48l644
  text: |-
    # 给启动慢的应用配探针

    Deployment `app` 中的应用需要 40 到 200 秒才能启动，每次的耗时都不一样。启动之后，它随时可能卡死。目前它只有一个存活探针，检查 `/healthz`。

    先预测会发生什么，再点击“**提交配置**”看结果。然后修改 `app.yaml` 中的探针，做到：

    - 容器在启动期间不被杀死；
    - 应用卡死后，容器在 30 秒内（含留给旧容器退出的 5 秒）完成重启；
    - 应用开始监听后，Pod 在 30 秒内就绪。
slow-starter/steps.restarts:
  source: af4kux
  linted: qyjwbj
  text: 这个应用启动很慢，只有一个存活探针，每 10 秒请求一次 `/healthz`。
slow-starter/steps.survives-start, serves:
  source: g9hdza
  linted: hnnrl0
  text: 应用启动需要 40 到 200 秒。修改 `app.yaml` 中的探针并点击“**提交配置**”：应用要能顺利启动完，并在此后 30 秒内就绪。
slow-starter/steps.hang-replaced:
  source: ahbx3o
  linted: 914fy1
  text: 应用启动后随时可能卡死。一旦卡死，新容器须在 30 秒内运行起来，其中包括旧容器退出所用的 5 秒。
slow-starter/predictions.restarts.ask:
  source: xezrn5
  linted: u2733h
  text: 不修改 `app.yaml`，应用启动至少需要 40 秒。前 5 分钟会发生什么？
slow-starter/predictions.restarts.options.never:
  source: msmmsx
  linted: ibiokz
  text: 只启动一次，然后开始提供服务
slow-starter/predictions.restarts.options.once:
  source: 5r8gc8
  linted: 8nnxxs
  text: 重启一次，然后开始提供服务
slow-starter/predictions.restarts.options.for-ever:
  source: ieaell
  linted: igj3pu
  text: 反复重启，始终无法提供服务
slow-starter/checks.prediction.title:
  source: ig84ee
  linted: y1mpk3
  text: 预测：原来的探针会造成什么结果
slow-starter/checks.prediction.proves:
  source: hay2i7
  linted: ztcf95
  text: 三次探测失败大约只要 30 秒，比任何一次启动所需的时间都短。
slow-starter/checks.survives-start.title:
  source: 7x2xtl
  linted: td0d4t
  text: 容器在启动期间不被杀死
slow-starter/checks.survives-start.proves:
  source: h1t6lc
  linted: kowivs
  text: 每个新容器的启动时限都大于最长的启动耗时。这里的容器会立即响应；节点繁忙时探测可能超时，所以要多允许几次失败。
slow-starter/checks.hang-replaced.title:
  source: 59iu57
  linted: alhd42
  text: 卡死的容器在 30 秒内完成重启
slow-starter/checks.hang-replaced.proves:
  source: lpym57
  linted: 87qa0r
  text: 应用一启动完，存活探针就立即生效，所以启动得再快，卡死也能及时发现。
slow-starter/checks.serves.title:
  source: 5b2guc
  linted: o0jkik
  text: 应用启动完成后 30 秒内收到流量
slow-starter/checks.serves.proves:
  source: noyrlw
  linted: azeo30
  text: 启动探针的探测足够频繁，应用开始监听后很快就能察觉。
slow-starter/checks.same-app.title:
  source: odnoqo
  linted: o5gmji
  text: 副本数、镜像、参数、环境变量和 Service 保持不变
slow-starter/checks.same-app.proves:
  source: lm3jek
  linted: ern2cp
  text: 只改动了探针。
slow-starter/messages.prediction/never.expected:
  source: 1wudxt
  linted: 26shx2
  text: 反复重启，因为存活探针从一开始就在运行
slow-starter/messages.prediction/never.observed:
  source: cmjnz7
  linted: di1ktf
  text: 你的预测：能顺利完成启动
slow-starter/messages.prediction/never.next:
  source: bnoflh
  linted: 8h7pzk
  text: 没有启动探针，存活探针就不会等待应用。部署原始文件，观察 RESTARTS 列。
slow-starter/messages.prediction/once.expected:
  source: 167xua
  linted: a4loma
  text: 反复重启，因为每次启动都很慢
slow-starter/messages.prediction/once.observed:
  source: oxxptl
  linted: yt2kqt
  text: 你的预测：重启一次
slow-starter/messages.prediction/once.next:
  source: bmmgs4
  linted: cxvz9u
  text: 新容器要从头启动，面对的还是同一个探针。部署原始文件，观察第二个容器。
slow-starter/messages.survives-start.expected:
  source: 35o5id
  linted: l3vwue
  text: 启动的 {needsSeconds} 秒内容器未被杀死
slow-starter/messages.survives-start.observed:
  source: mp61ls
  linted: zz6x7h
  text: '{probe}探针失败，容器启动 {afterSeconds} 秒后被杀死'
slow-starter/messages.survives-start.happened:
  source: t74a68
  linted: pvkjfo
  text: 容器启动需要 {needsSeconds} 秒，在 {afterSeconds} 秒后被杀死。
slow-starter/messages.survives-start.next:
  source: pusr46
  linted: sqqxuq
  text: 查看 `Unhealthy` 事件。这个探针为什么失败？那时它该开始探测了吗？
slow-starter/messages.startup-once.expected:
  source: o4metx
  linted: zudhn9
  text: 耗时 {needsSeconds} 秒的启动能顺利完成
slow-starter/messages.startup-once.observed:
  source: avxan3
  linted: v3a72x
  text: '{afterSeconds} 秒后，启动探针第一次失败，容器就被杀死了'
slow-starter/messages.startup-once.happened:
  source: vlvil2
  linted: fxo9cl
  text: 只因一次探测失败，容器就在 {afterSeconds} 秒后被杀死。
slow-starter/messages.startup-once.next:
  source: arxbie
  linted: pa08s7
  text: 最慢的启动需要探测多少次？
slow-starter/messages.budget-too-small.expected:
  source: o4metx
  linted: zudhn9
  text: 耗时 {needsSeconds} 秒的启动能顺利完成
slow-starter/messages.budget-too-small.observed:
  source: h0nq1f
  linted: 5x1l38
  text: 启动探针失败，容器启动 {afterSeconds} 秒后被杀死，启动时限为 {budgetSeconds} 秒
slow-starter/messages.budget-too-small.happened:
  source: b9xg5u
  linted: ok9yfx
  text: 这次启动需要 {needsSeconds} 秒，启动探针在 {afterSeconds} 秒后放弃了。
slow-starter/messages.budget-too-small.next:
  source: b1t42t
  linted: vj674z
  text: 对比 `failureThreshold` × `periodSeconds` 和最慢的启动时间 200 秒。
slow-starter/messages.delay-too-short.expected:
  source: o4metx
  linted: zudhn9
  text: 耗时 {needsSeconds} 秒的启动能顺利完成
slow-starter/messages.delay-too-short.observed:
  source: ufzo50
  linted: n4vntt
  text: 存活探针在 {delaySeconds} 秒后开始探测，容器在第 {afterSeconds} 秒被杀死
slow-starter/messages.delay-too-short.happened:
  source: lpwlwp
  linted: 90hmsu
  text: 虽然延迟了 {delaySeconds} 秒，容器还是在 {afterSeconds} 秒后被杀死。
slow-starter/messages.delay-too-short.next:
  source: 8ogzx9
  linted: 17ujao
  text: 哪种探针只等到应用启动完成为止？
slow-starter/messages.hang-replaced.expected:
  source: pnj9rf
  linted: 1w0c5f
  text: 卡死后 30 秒内完成重启
slow-starter/messages.hang-replaced.happened:
  source: exwexl
  linted: xgmryv
  text: 卡死 30 秒后，仍没有新容器运行。
slow-starter/messages.hang-replaced.next:
  source: cjbubu
  linted: n9axpj
  text: 应用卡死后，存活探针会失败吗？如果会，把它的 `periodSeconds` × `failureThreshold`、`timeoutSeconds` 和宽限期加起来。
slow-starter/messages.delay-leaves-gap.expected:
  source: x3qjsr
  linted: 0f3n03
  text: 即使启动得很快，卡死的容器也在 30 秒内完成重启
slow-starter/messages.delay-leaves-gap.observed:
  source: qafcib
  linted: 1x6szd
  text: 应用可能在第 {startSeconds} 秒启动完成、第 {hangSeconds} 秒卡死，而存活探针到第 {delaySeconds} 秒才开始
slow-starter/messages.delay-leaves-gap.happened:
  source: ssj9ac
  linted: oothpz
  text: 存活探针到第 {delaySeconds} 秒才开始，无法及时发现第 {hangSeconds} 秒的卡死。
slow-starter/messages.delay-leaves-gap.next:
  source: 8ogzx9
  linted: 17ujao
  text: 哪种探针只等到应用启动完成为止？
slow-starter/messages.too-patient.expected:
  source: ptjupl
  linted: tcrc6e
  text: 卡死的容器在 30 秒内完成重启
slow-starter/messages.too-patient.observed:
  source: ezi39o
  linted: ukbbun
  text: 存活探针允许失败 {failureThreshold} 次，即 {patienceSeconds} 秒
slow-starter/messages.too-patient.happened:
  source: qumjj7
  linted: wxoslw
  text: 卡死的容器继续运行，存活探针能容忍 {patienceSeconds} 秒的失败。
slow-starter/messages.too-patient.next:
  source: f2nph3
  linted: irgy04
  text: 哪个探针需要等这么久，哪个不需要？
slow-starter/messages.one-second-late.expected:
  source: pnj9rf
  linted: 1w0c5f
  text: 卡死后 30 秒内完成重启
slow-starter/messages.one-second-late.observed:
  source: 81vvr4
  linted: mvi3xh
  text: periodSeconds 为 {periodSeconds}、failureThreshold 为 {failureThreshold}、timeoutSeconds 为 {timeoutSeconds} 时，光是发现故障就可能需要 {patienceSeconds} 秒，之后还有宽限期
slow-starter/messages.one-second-late.happened:
  source: exwexl
  linted: xgmryv
  text: 卡死 30 秒后，仍没有新容器运行。
slow-starter/messages.one-second-late.next:
  source: mjw1y0
  linted: 85irwe
  text: 把存活探针的 `periodSeconds` × `failureThreshold`、`timeoutSeconds` 和宽限期加起来。
slow-starter/messages.port-only.expected:
  source: ptjupl
  linted: tcrc6e
  text: 卡死的容器在 30 秒内完成重启
slow-starter/messages.port-only.observed:
  source: 28reqt
  linted: ugqsu1
  text: tcpSocket 探针一直成功
slow-starter/messages.port-only.happened:
  source: 4agm11
  linted: gg2alu
  text: 卡死的容器仍能通过 `tcpSocket` 探测。
slow-starter/messages.port-only.next:
  source: 90wk38
  linted: 3el4iq
  text: 卡死的应用仍然接受连接，那么探针要检查什么才能发现问题？
slow-starter/messages.no-liveness.expected:
  source: ptjupl
  linted: tcrc6e
  text: 卡死的容器在 30 秒内完成重启
slow-starter/messages.no-liveness.observed:
  source: a7nr45
  linted: j3s4f8
  text: 没有存活探针
slow-starter/messages.no-liveness.happened:
  source: th7xrq
  linted: yvvj3t
  text: 容器卡死后不会重启。
slow-starter/messages.no-liveness.next:
  source: 38qtde
  linted: th7z7h
  text: 查看 `kubectl describe pod` 中的探针。应用启动完成后，其中哪些还在运行？
slow-starter/messages.never-up.expected:
  source: kxfxrr
  linted: d5slk6
  text: 应用完成启动，可以接着测试卡死的情况
slow-starter/messages.never-up.observed:
  source: 1vohaw
  linted: 6geylu
  text: 应用还没启动完，容器就被杀死了
slow-starter/messages.never-up.happened:
  source: bh31kv
  linted: 8du1yb
  text: 还没测试卡死，容器就被杀死了。
slow-starter/messages.never-up.next:
  source: g5l0he
  linted: 41vbqp
  text: 先让它撑过 200 秒的启动。
slow-starter/messages.serves.expected:
  source: n6f3ns
  linted: l1ejc5
  text: 应用开始监听后 30 秒内有就绪的端点
slow-starter/messages.serves.happened:
  source: 6vttw8
  linted: ovq4q1
  text: 应用已监听 30 秒，Pod 仍未就绪。
slow-starter/messages.serves.next:
  source: 6h7gml
  linted: t6xedl
  text: 在 Pod 的事件中查找失败的探测，并检查每个探针的延迟和周期。
slow-starter/messages.same-app.expected:
  source: 6hx90i
  linted: 45vury
  text: Deployment app 保持原有的镜像、参数和环境变量，Service app 也还在
slow-starter/messages.same-app.happened:
  source: ts2vr0
  linted: znmxcq
  text: 改动的不只是探针：{what}。
slow-starter/messages.same-app.next:
  source: e1mpe3
  linted: supmow
  text: 撤销这处改动。
slow-starter/messages.survives-start/fields.expected:
  source: qkz2xa
  linted: k1gr4k
  text: 耗时 200 秒的启动能顺利完成
slow-starter/messages.survives-start/fields.observed:
  source: snh4u3
  linted: in0xyz
  text: '{probe} 探针只允许 {budgetSeconds} 秒'
slow-starter/messages.survives-start/fields.happened:
  source: crhq3l
  linted: 32lj8u
  text: 需要 200 秒的启动会在 {budgetSeconds} 秒后被打断。
slow-starter/messages.survives-start/fields.next:
  source: ukhlgs
  linted: 7akknm
  text: 哪种探针既能等这么久，又不耽误发现卡死？
slow-starter/messages.hang-replaced/fields.expected:
  source: ptjupl
  linted: tcrc6e
  text: 卡死的容器在 30 秒内完成重启
slow-starter/messages.hang-replaced/fields.observed:
  source: y0piv9
  linted: 8x1jka
  text: 按这些设置可能需要 {seconds} 秒
slow-starter/messages.hang-replaced/fields.happened:
  source: lhidsz
  linted: oj9g5d
  text: 时机不巧的话，替换卡死的容器需要 {seconds} 秒。
slow-starter/messages.hang-replaced/fields.next:
  source: mjw1y0
  linted: 85irwe
  text: 把存活探针的 `periodSeconds` × `failureThreshold`、`timeoutSeconds` 和宽限期加起来。
slow-starter/messages.serves/killed.expected:
  source: n6f3ns
  linted: l1ejc5
  text: 应用开始监听后 30 秒内有就绪的端点
slow-starter/messages.serves/killed.observed:
  source: n2np73
  linted: 1r8mbz
  text: 应用还没启动完，容器就被杀死了
slow-starter/messages.serves/killed.happened:
  source: 0qe3yt
  linted: bl7z8v
  text: 应用还没开始监听，容器就被杀死了。
slow-starter/messages.serves/killed.next:
  source: g5l0he
  linted: 41vbqp
  text: 先让它撑过 200 秒的启动。
slow-starter/messages.serves/fields.expected:
  source: n6f3ns
  linted: l1ejc5
  text: 应用开始监听后 30 秒内有就绪的端点
slow-starter/messages.serves/fields.observed:
  source: 7qq499
  linted: xz8pxj
  text: 下一次探测可能要等 {seconds} 秒
slow-starter/messages.serves/fields.happened:
  source: 75rk9c
  linted: 478fj2
  text: 时机不巧的话，Pod 要在应用监听 {seconds} 秒后才就绪。
slow-starter/messages.serves/fields.next:
  source: g9cb8n
  linted: h8ljyt
  text: 要等下一次探测成功才会就绪。检查各探针的延迟和周期。
slow-starter/phrases.not-replaced:
  source: 43cpe7
  linted: yu9qhg
  text: 卡死的容器还在
slow-starter/phrases.replaced-after:
  source: 5a6jev
  linted: 1v6uhy
  text: 用了 {seconds} 秒
slow-starter/phrases.not-ready:
  source: 23rnjw
  linted: hte9ha
  text: 开始监听 {seconds} 秒后仍未就绪
slow-starter/story.starts:
  source: zlxtzw
  linted: 848w92
  text: 容器启动，这次需要 {startSeconds} 秒
slow-starter/story.hangs:
  source: w30r82
  linted: 4ttz0w
  text: 应用卡死
slow-starter/story.starts-again:
  source: wnwgfm
  linted: 8bgho9
  text: 新容器启动，这次需要 {secondStartSeconds} 秒
slow-starter/story.Started:
  source: 6x6dr0
  linted: kx9fvn
  text: '{object}：容器启动'
slow-starter/hints.0:
  source: zafnl0
  linted: lm1fnz
  text: 单靠一个探针，没法既容忍慢启动，又及时发现卡死。哪种探针能让其他探针先等着？
slow-starter/hints.1:
  source: o9tb2a
  linted: vy67pi
  text: 添加启动探针，让启动时限（failureThreshold × periodSeconds）超过 200 秒。再缩短存活探针的故障发现耗时，使它加上宽限期不超过 30 秒。
slow-starter/hints.2:
  source: c2irsu
  linted: 5p9lxg
  text: '添加 `startupProbe`，使用相同的 `httpGet`，并设置 `periodSeconds: 10` 和 `failureThreshold: 21`。把存活探针的 `periodSeconds` 设为 5，这样就是 3 × 5 + 1 + 5 = 21 秒。'
slow-starter/simplified.0:
  source: sj0ywg
  linted: mrp1o6
  text: 这里的 kubelet 没有 kubernetes/kubernetes#141155 这个缺陷。该缺陷会让重启后的容器先运行存活探针，后运行启动探针。
slow-starter/simplified.1:
  source: h1dm5a
  linted: ennb1i
  text: 启动耗时在 40 到 200 秒之间均匀分布。真实的应用偶尔会比平时慢得多。
slow-starter/simplified.2:
  source: tp1sop
  linted: dlqfum
  text: 卡死的应用收到退出通知也不退出，所以要到宽限期结束才被杀死。
step-aside/task:
  source: uj0rb1
  linted: ei3wn2
  text: |-
    # 重启也没用

    从第 13 秒到第 46 秒，Pod `shop` 不断报错，重启也无济于事。**修改探针的类型和时间参数**，让 Pod `spare` 在第 21 秒前接手。
step-aside/level.learned:
  source: 43hppv
  linted: x53nfs
  text: '**就绪探针**。探测失败期间，Pod 的端点会标记为未就绪。Service 不再向它转发新连接，容器也不会重启。可要是两个副本同时出故障呢？'
step-aside/checks.spared.title:
  source: dgtib9
  linted: vudkaz
  text: 容器不被杀死
step-aside/checks.served.title:
  source: u2coyn
  linted: 8klsew
  text: 第 21 秒起没有请求失败
step-aside/checks.returns.title:
  source: 23a9lh
  linted: 9m720j
  text: 报错前已就绪，并在第 60 秒前恢复就绪
step-aside/messages.spared.expected:
  source: numl2m
  linted: o2w73e
  text: 容器不被杀死
step-aside/messages.spared.observed:
  source: 698q9a
  linted: z5brd9
  text: 容器被杀死了
step-aside/messages.spared.happened:
  source: bjfout
  linted: 3bibj4
  text: kubelet 重启了容器，但重启后仍然报同样的错。
step-aside/messages.spared.next:
  source: bilqva
  linted: 6wnoti
  text: 哪种探针失败后不会重启容器？
step-aside/messages.starting.expected:
  source: d7j6p0
  linted: v4gutc
  text: 容器在启动期间不被杀死
step-aside/messages.starting.observed:
  source: kpu35v
  linted: jbp8go
  text: 容器被杀死
step-aside/messages.starting.happened:
  source: sb3727
  linted: c8jsbt
  text: 容器还没开始监听，就被 kubelet 杀死了。
step-aside/messages.starting.next:
  source: vw82hh
  linted: l9mjti
  text: 连接被拒绝也算一次探测失败。
step-aside/messages.served.expected:
  source: 64kpzi
  linted: puzt70
  text: 第 21 秒起没有请求失败
step-aside/messages.served.observed:
  source: 7ws64a
  linted: xvoqde
  text: 有请求失败
step-aside/messages.served.happened:
  source: 08z0we
  linted: bb5iph
  text: 就绪探针发现了错误，但端点在 EndpointSlice 中保持就绪的时间太长了。
step-aside/messages.served.next:
  source: mby2k7
  linted: us73xk
  text: 每隔 `periodSeconds` 秒探测一次，连续失败 `failureThreshold` 次后，端点才会标记为未就绪。
step-aside/messages.served/tcp.expected:
  source: 64kpzi
  linted: puzt70
  text: 第 21 秒起没有请求失败
step-aside/messages.served/tcp.observed:
  source: 7ws64a
  linted: xvoqde
  text: 有请求失败
step-aside/messages.served/tcp.happened:
  source: aw92c0
  linted: 3zm3ve
  text: TCP 探针一直通过，因为网店报错时仍然接受连接。
step-aside/messages.served/tcp.next:
  source: t8iv6h
  linted: ftp2q9
  text: 哪种探测机制会读取响应的状态码？
step-aside/messages.served/unnoticed.expected:
  source: 64kpzi
  linted: puzt70
  text: 第 21 秒起没有请求失败
step-aside/messages.served/unnoticed.observed:
  source: 7ws64a
  linted: xvoqde
  text: 有请求失败
step-aside/messages.served/unnoticed.happened:
  source: zg62gp
  linted: o7cdqi
  text: 报错期间，就绪探针一次也没有失败，所以端点一直是就绪的。
step-aside/messages.served/unnoticed.next:
  source: elagqw
  linted: 0pduix
  text: 探针必须每隔几秒访问一次会受这些错误影响的内容，比如 `/healthz`。
step-aside/messages.served/no-readiness.expected:
  source: 64kpzi
  linted: puzt70
  text: 第 21 秒起没有请求失败
step-aside/messages.served/no-readiness.observed:
  source: 7ws64a
  linted: xvoqde
  text: 有请求失败
step-aside/messages.served/no-readiness.happened:
  source: 1rlenz
  linted: w3h7yf
  text: '`shop` 虽然在报错，端点却是就绪的，所以 Service 继续把请求发给它。'
step-aside/messages.served/no-readiness.next:
  source: euztyi
  linted: 3b2nad
  text: 哪种探针决定 Pod 是否接收流量？
step-aside/messages.returns.expected:
  source: hvnf1x
  linted: n713m1
  text: Pod 最终就绪
step-aside/messages.returns.observed:
  source: pi9cg7
  linted: zbiwh0
  text: 它未就绪
step-aside/messages.returns.happened:
  source: vd17zm
  linted: j3h1wu
  text: 网店已经恢复，但它的端点仍未就绪。
step-aside/messages.returns.next:
  source: 5l4g8s
  linted: sh1q4y
  text: 错误结束后，探针必须很快再次成功。
step-aside/messages.returns/late.expected:
  source: my4ru4
  linted: xygd5x
  text: Pod 在报错之前就绪
step-aside/messages.returns/late.observed:
  source: '966564'
  linted: 6xvpc2
  text: Pod 当时未就绪
step-aside/messages.returns/late.happened:
  source: oqfb5w
  linted: cfidt2
  text: 第 13 秒开始报错时，Pod 还没有就绪。
step-aside/messages.returns/late.next:
  source: s86b3v
  linted: jh7ld2
  text: 网店正常时，它就必须就绪。它的探针在那之前能通过吗？
step-aside/messages.wrong-port.expected:
  source: clc8eu
  linted: ezrmwj
  text: 探测能成功
step-aside/messages.wrong-port.observed:
  source: znwvtn
  linted: hdbawv
  text: 连接端口 {port} 被拒绝
step-aside/messages.wrong-port.happened:
  source: ho78yi
  linted: cbtjp7
  text: 有探针访问的是端口 {port}，那里没有进程监听，所以网店健康时它也会失败。
step-aside/messages.wrong-port.next:
  source: afct6j
  linted: kqgj4g
  text: 网店监听的是端口 8080。
step-aside/messages.wrong-path.expected:
  source: clc8eu
  linted: ezrmwj
  text: 探测能成功
step-aside/messages.wrong-path.happened:
  source: n1ysa1
  linted: e4c1mg
  text: 探针收到了 HTTP 404，而只有 200 到 399 才算成功。
step-aside/messages.wrong-path.next:
  source: 0dwwxt
  linted: tu5ogq
  text: 网店响应的路径是 `/healthz`。
step-aside/messages.no-command.expected:
  source: clc8eu
  linted: ezrmwj
  text: 探测能成功
step-aside/messages.no-command.observed:
  source: pwfveu
  linted: 5vd9yg
  text: 探针的命令无法启动
step-aside/messages.no-command.happened:
  source: 09x9ui
  linted: 8c181z
  text: 探针的命令无法启动，这既不算成功，也不算失败。
step-aside/messages.no-command.next:
  source: afnk0y
  linted: 2wdnv0
  text: 与其他机制不同，`exec` 探针要求镜像里有它运行的程序。
step-aside/hints.0:
  source: aqk0uh
  linted: nkkas8
  text: 把 `livenessProbe` 换成 `readinessProbe`，再调低两个数值中的一个。
step-aside/simplified.0:
  source: 69p7d4
  linted: csdph5
  text: 遇到高负载或共同的故障时，过严的探针可能同时摘掉所有副本。
step-aside/simplified.1:
  source: m2w4ol
  linted: g1j3ub
  text: 这些报错模拟的是容器之外、只影响这个 Pod 的故障，比如它的磁盘坏了。
quiz.startup-how-often.stem:
  source: ko3nzf
  linted: h51oi5
  text: '某个容器启动需要 22 秒，它的启动探针设置了 `periodSeconds: 5` 和 `failureThreshold: 30`。kubelet 什么时候执行这个探针？'
quiz.startup-how-often.options.once:
  source: 81vo2l
  linted: mhv431
  text: 只在容器启动时执行一次
quiz.startup-how-often.options.until-success:
  source: 7s3cb7
  linted: mzh6k8
  text: 每 5 秒一次，直到成功
quiz.startup-how-often.options.for-ever:
  source: oej3w3
  linted: 9vb9gk
  text: 容器运行期间，一直每 5 秒一次
quiz.startup-how-often.explanations.once:
  source: 73jkgc
  linted: tlz86h
  text: 如果只探测一次，必然会失败，因为应用还没开始监听。kubelet 每个周期都会重新探测。
quiz.startup-how-often.explanations.until-success:
  source: 7lx6x2
  linted: 0asbnv
  text: 第 20 秒及之前的探测都失败，第 25 秒的那次成功。之后就由存活探针和就绪探针接手。
quiz.startup-how-often.explanations.for-ever:
  source: uiapy9
  linted: vgozgx
  text: 启动探针第一次成功后就停止，只有容器重启才会再次运行。
quiz.readiness-for-an-hour.stem:
  source: kvs58h
  linted: 0b5xj1
  text: 某个容器只有就绪探针，而且探测持续失败了一个小时。容器会重启几次？
quiz.readiness-for-an-hour.explanations.right:
  source: hpu0kb
  linted: eiw8ox
  text: 就绪探针失败时，Pod 及其端点会标记为未就绪，但容器不会被杀死。
quiz.readiness-for-an-hour.explanations.wrong:
  source: s01tc8
  linted: upcgt8
  text: 就绪状态只影响流量，容器会继续运行。只有存活探针和启动探针会杀死容器。
quiz.readiness-for-an-hour.explanations.probes/readiness-restarts:
  source: 1pjia0
  linted: 5vj0la
  text: 那是存活探针的作用。就绪探针只是挡住流量，容器会继续运行。
quiz.mechanisms.stem:
  source: 5451mc
  linted: iaqk91
  text: 在 Kubernetes 1.36 中，探针可以使用哪些机制？选出所有正确的选项。
quiz.mechanisms.options.exec:
  source: mpcfm0
  linted: ck3z3i
  text: '`exec`：在容器中执行命令'
quiz.mechanisms.options.ping:
  source: lall3p
  linted: x1nj6q
  text: '`icmp`：向 Pod 发送 ping'
quiz.mechanisms.options.grpc:
  source: 0zjjwo
  linted: 763oq8
  text: '`grpc`：调用 gRPC 健康检查服务'
quiz.mechanisms.options.httpGet:
  source: zc2zs1
  linted: rcfc2j
  text: '`httpGet`：发送 GET 请求'
quiz.mechanisms.options.log:
  source: r6wgpg
  linted: 5rggwa
  text: '`log`：在日志中匹配关键字'
quiz.mechanisms.options.tcpSocket:
  source: niraex
  linted: yfvuj9
  text: '`tcpSocket`：建立连接'
quiz.mechanisms.explanations.exec:
  source: 465bt1
  linted: rkzrv6
  text: kubelet 在容器中执行命令，退出码为 0 表示成功。
quiz.mechanisms.explanations.ping:
  source: silsrq
  linted: mk3l0u
  text: 没有 ping 探针。即使应用卡死，内核也会应答 ping，所以它说明不了任何问题。
quiz.mechanisms.explanations.grpc:
  source: b4he09
  linted: xkk5jp
  text: kubelet 调用标准的 gRPC 健康检查服务，期望得到 SERVING。这个机制从 1.27 起已是稳定特性。
quiz.mechanisms.explanations.httpGet:
  source: hytgkd
  linted: 0cqmnj
  text: kubelet 向 Pod 的 IP 地址发送 GET 请求，状态码在 200 到 399 之间表示成功。
quiz.mechanisms.explanations.log:
  source: nbneh8
  linted: vdbqfn
  text: 没有日志探针。kubelet 不会靠读取容器的输出来判断它是否健康。
quiz.mechanisms.explanations.tcpSocket:
  source: d2g09d
  linted: oau9rh
  text: kubelet 建立 TCP 连接，只要对方接受连接，探测就成功。
quiz.no-probes.stem:
  source: e10p6c
  linted: ftt0ws
  text: 某个 Pod 没有探针，其中的应用在容器启动 60 秒后才开始监听。Service 从什么时候开始向它发送流量？
quiz.no-probes.options.never:
  source: 2hcshq
  linted: 0ktckt
  text: 永远不会，因为没有探针把它标记为就绪
quiz.no-probes.options.port-open:
  source: v71utk
  linted: b9vg67
  text: 60 秒后，端口打开时
quiz.no-probes.options.running:
  source: 30m4hu
  linted: fn94xp
  text: 容器一运行就开始
quiz.no-probes.explanations.never:
  source: evd9wa
  linted: 4mid3f
  text: 没有配置的探针视为成功，所以容器一运行，Pod 就是就绪的。
quiz.no-probes.explanations.port-open:
  source: jimcc8
  linted: imlnsw
  text: 只有探针要求时，kubelet 才会检查端口。声明 containerPort 并不会让它等待。
quiz.no-probes.explanations.running:
  source: 1jsdzo
  linted: us8zsb
  text: 没有配置的探针视为成功，所以 Pod 立即就绪，而客户端的连接在这 60 秒内都会被拒绝。
quiz.startup-again.stem:
  source: w4k8og
  linted: 7jdlf0
  text: 存活探针失败后，kubelet 重启了容器。启动探针会再次运行吗？
quiz.startup-again.options.yes:
  source: 8mahxx
  linted: 3zfytl
  text: 会，容器每次启动都会运行
quiz.startup-again.options.once-per-pod:
  source: ia92oo
  linted: ktr5w0
  text: 不会，只在 Pod 首次启动时运行
quiz.startup-again.options.on-new-pod:
  source: 50nf50
  linted: 849kym
  text: 会，不过是在替换后的新 Pod 中
quiz.startup-again.explanations.yes:
  source: p6libe
  linted: qmbd9c
  text: 重启后的容器要重新经历启动过程，所以 kubelet 会再次执行启动探针。
quiz.startup-again.explanations.once-per-pod:
  source: qhdne7
  linted: evj0mk
  text: 那样的话，启动慢的应用在第二次启动时就会被存活探针杀死。启动探针对每个新容器都生效。
quiz.startup-again.explanations.on-new-pod:
  source: vt9rxk
  linted: dweg5g
  text: Pod 不会被替换。容器在原来的 Pod 中重启，启动探针也在那里运行。
quiz.effects.stem:
  source: zzpu6p
  linted: hjog7b
  text: 把每种情况与 Kubernetes 的处理方式对应起来。
quiz.effects.options.liveness-fails:
  source: qqqpd7
  linted: 2n4k3o
  text: 存活探针失败 failureThreshold 次
quiz.effects.options.readiness-fails:
  source: k06ue5
  linted: ecoj7x
  text: 就绪探针失败 failureThreshold 次
quiz.effects.options.startup-fails:
  source: qb99pk
  linted: 693sts
  text: 启动探针超过启动时限仍未成功
quiz.effects.options.all-succeed:
  source: wueo5e
  linted: hu0tw4
  text: 所有探针都成功，但应用返回了错误的数据
quiz.effects.options.restart:
  source: nhhefd
  linted: wic2it
  text: 杀死容器，之后由 restartPolicy 决定
quiz.effects.options.no-traffic:
  source: 1hfu4r
  linted: 6lnj3m
  text: 把端点标记为未就绪
quiz.effects.options.nothing:
  source: l8gb6j
  linted: x38vlo
  text: 什么也不做
quiz.effects.explanations.right:
  source: vvmih8
  linted: g57z7t
  text: 存活探针和启动探针失败会杀死容器，就绪探针失败会标记端点。探针发现不了的故障，Kubernetes 也无从处理。
quiz.effects.explanations.wrong:
  source: 9jqetw
  linted: h4szx3
  text: 存活探针和启动探针会杀死容器，就绪探针则是挡住流量。只要所有探针都成功，Kubernetes 就认为没有问题。
quiz.never-policy.stem:
  source: vs5nox
  linted: ermonn
  text: '某个 Pod 设置了 `restartPolicy: Never`。它的应用卡死了，收到退出通知也不退出，存活探针的失败次数也达到了阈值。这个 Pod 会怎样？'
quiz.never-policy.options.restarted:
  source: 2vtbog
  linted: cvwuz3
  text: 它的容器会重启
quiz.never-policy.options.failed:
  source: fuicu3
  linted: vxbrio
  text: 它的阶段变为 Failed
quiz.never-policy.options.ignored:
  source: lo34zh
  linted: d7wveu
  text: 继续运行，不受影响
quiz.never-policy.explanations.restarted:
  source: yj19oc
  linted: sk0go6
  text: 探针只会导致容器被杀死。是否重启由 restartPolicy 决定，而 Never 不允许重启。
quiz.never-policy.explanations.failed:
  source: dl3xng
  linted: ewbgtg
  text: kubelet 用 SIGKILL 杀死容器，且不再重启。由于退出码不为零，阶段变为 Failed。
quiz.never-policy.explanations.ignored:
  source: tvedhe
  linted: sm9hs8
  text: 无论 restartPolicy 是什么，kubelet 都会杀死容器。这个策略只影响之后的处理。
quiz.detection.stem:
  source: 3aih28
  linted: z7for6
  text: '某个存活探针设置了 `initialDelaySeconds: {delay}`、`periodSeconds: {period}`、`timeoutSeconds: {timeout}` 和 `failureThreshold: {failures}`。一小时后，应用恰好在一次探测成功之后卡死。再过多少秒，kubelet 会决定杀死它？'
quiz.detection.explanations.right:
  source: mm3qwp
  linted: x9q1l9
  text: 需要连续失败 {failures} 次。这几次探测分别在上次成功后的第 {starts} 秒开始，最后一次在 {timeout} 秒后超时。
quiz.detection.explanations.wrong:
  source: 3j1w74
  linted: atc7u0
  text: 用 periodSeconds 乘以 failureThreshold，再加上 timeoutSeconds，因为还要等最后一次探测超时。
quiz.detection.explanations.probes/one-failure-is-enough:
  source: 4nss2h
  linted: sgk4lr
  text: 这是第一次失败的时刻。kubelet 要等到连续失败 {failures} 次。
quiz.detection.explanations.probes/delay-again-after-ready:
  source: h1v2ab
  linted: b6yfqo
  text: initialDelaySeconds 只在容器启动时起作用，一小时后就与它无关了。
quiz.order-of-a-restart.stem:
  source: e66vuc
  linted: btpgsw
  text: 某个应用配置了启动探针和存活探针，它卡死了，收到要求退出的 SIGTERM 信号也不退出。把下列事件按顺序排好。
quiz.order-of-a-restart.options.first-failure:
  source: 3dyv30
  linted: trlkjq
  text: 存活探针第一次超时
quiz.order-of-a-restart.options.third-failure:
  source: 062uj6
  linted: r5o9ax
  text: 存活探针连续第三次超时
quiz.order-of-a-restart.options.term:
  source: kggun8
  linted: rdbh0n
  text: kubelet 发送 SIGTERM
quiz.order-of-a-restart.options.kill:
  source: a2cl2r
  linted: engsp9
  text: kubelet 发送 SIGKILL
quiz.order-of-a-restart.options.new-container:
  source: jfpxvj
  linted: pk6ykp
  text: 在同一个 Pod 中启动新容器
quiz.order-of-a-restart.options.startup-succeeds:
  source: k8astt
  linted: ltvzeg
  text: 新容器的启动探针成功
quiz.order-of-a-restart.explanations.right:
  source: pl23xr
  linted: kqngvr
  text: 失败三次后，kubelet 发送 SIGTERM，等宽限期结束再发送 SIGKILL。随后，新容器先从启动探针开始接受探测。
quiz.order-of-a-restart.explanations.wrong:
  source: cwic3d
  linted: pmysb7
  text: 失败次数必须先达到阈值。SIGTERM 在 SIGKILL 之前，而启动探针检查的是新容器。
quiz.redirect.stem:
  source: 11h836
  linted: 5c244l
  text: 某个 Pod 只有一个 `httpGet` 存活探针，检查 `/old`。应用返回指向 `/` 的 301 重定向，而后者返回 200。5 分钟后，`kubectl get pod` 会显示什么？
quiz.redirect.options.fails:
  source: tvt97d
  linted: x88kqu
  text: RESTARTS ≥ 5
quiz.redirect.explanations.fails:
  source: 7ntv5i
  linted: tlz7po
  text: kubelet 会跟随指向同一主机的重定向。最终的响应是 200，所以探测成功。
quiz.redirect.explanations.warns:
  source: wyv26w
  linted: 1p45k7
  text: 这个 Pod 没有就绪探针，所以只要容器在运行，它就是就绪的。存活探针会跟随重定向，探测成功。
quiz.redirect.explanations.succeeds:
  source: 09debo
  linted: 8vbqvs
  text: kubelet 会跟随指向同一主机的重定向，结果以最终的响应为准，这里是 200。
quiz.tcp-on-a-hung-app.stem:
  source: dnk38y
  linted: y9qe85
  text: 某个 Pod 只有一个 `tcpSocket` 存活探针，检查 8080 端口。该端口上的 HTTP 服务进程发生了死锁。接下来几分钟会发生什么？
quiz.tcp-on-a-hung-app.options.blind:
  source: crotyf
  linted: czimto
  text: 探测一直成功
quiz.tcp-on-a-hung-app.options.restarts:
  source: pkrvur
  linted: 5gudf0
  text: 容器会重启
quiz.tcp-on-a-hung-app.options.unready:
  source: 558gay
  linted: 1qni12
  text: Pod 变为未就绪
quiz.tcp-on-a-hung-app.explanations.blind:
  source: uancsu
  linted: 2mguli
  text: 内核会替卡死的进程接受连接，而 tcpSocket 探针只检查这一点。
quiz.tcp-on-a-hung-app.explanations.restarts:
  source: imcos1
  linted: tqc1zb
  text: 探测失败才会重启，而连接仍然能建立。换成 httpGet 探针就会超时。
quiz.tcp-on-a-hung-app.explanations.unready:
  source: 0jm0gk
  linted: gm13ro
  text: 没有就绪探针时，只要容器在运行，Pod 就是就绪的。
quiz.budget-field.stem:
  source: 7nzkvj
  linted: 37r9d9
  text: '某个启动探针设置了 `periodSeconds: 10`。用这个值乘以哪个字段，就能得到启动时限？'
quiz.budget-field.explanations.right:
  source: x8qeo1
  linted: 6vf0ma
  text: kubelet 每个周期探测一次，失败 failureThreshold 次后才杀死容器。
quiz.budget-field.explanations.wrong:
  source: yiv181
  linted: c1zvtm
  text: 启动时限是 failureThreshold × periodSeconds，即探测次数乘以探测间隔。
quiz.budget-field.explanations.probes/delay-instead-of-startup:
  source: qfkozv
  linted: wvh5u9
  text: initialDelaySeconds 只是推迟第一次探测。探测次数由 failureThreshold 决定。
quiz.budget-field.explanations.probes/timeout-cures:
  source: o73kz8
  linted: 7xp8ci
  text: timeoutSeconds 限制的是单次等待响应的时间。探测次数由 failureThreshold 决定。
quiz.pod-ip.stem:
  source: v7kb91
  linted: 8pe44i
  text: 某个 Pod 的就绪探针失败了，但应用仍然正常。客户端直接连接这个 Pod 的 IP 地址，结果会怎样？
quiz.pod-ip.options.blocked:
  source: 6c2s66
  linted: jlxs0w
  text: 连接被拒绝
quiz.pod-ip.options.answered:
  source: ga2o6x
  linted: mekxmf
  text: 得到该 Pod 的响应
quiz.pod-ip.options.rerouted:
  source: 74305g
  linted: hmxopp
  text: 得到另一个 Pod 的响应
quiz.pod-ip.explanations.blocked:
  source: wsc10g
  linted: ilmr1f
  text: 就绪状态只改变 Service 的转发规则，不会屏蔽 Pod 自己的地址。
quiz.pod-ip.explanations.answered:
  source: csb7fl
  linted: v1oe2u
  text: 发往 Pod IP 地址的流量不经过 Service 的规则，所以不受就绪状态影响。
quiz.pod-ip.explanations.rerouted:
  source: 6bys0f
  linted: lsug1u
  text: 只有发往 Service 地址的流量才会在多个 Pod 之间分配。发往 Pod 地址的流量只会到达该 Pod。
quiz.database-down.stem:
  source: 6os5y9
  linted: jp1qjp
  text: 六个副本的存活探针都检查 `/healthz`，这个接口会查询数据库。数据库宕机了两分钟，这些容器会怎样？
quiz.database-down.options.only-errors:
  source: rm3xfj
  linted: nvcynl
  text: 返回错误，但继续运行
quiz.database-down.options.heals:
  source: it4ref
  linted: p8flwd
  text: 重启一次后恢复正常
quiz.database-down.options.all-restart:
  source: lldg87
  linted: dcojob
  text: 全都反复重启
quiz.database-down.explanations.only-errors:
  source: 209qix
  linted: ycgx2n
  text: 如果探针只检查进程，的确如此。但这个探针会失败，所以 kubelet 会杀死容器。
quiz.database-down.explanations.heals:
  source: 3s8p97
  linted: rwfdef
  text: 重启修复不了数据库，所以新容器同样通不过探测。
quiz.database-down.explanations.all-restart:
  source: z0sm1k
  linted: bzaoof
  text: 无论重启前后，每个副本的探测都会失败。退避时间越来越长，又会拖慢恢复。
quiz.default-threshold.stem:
  source: 6v6lcj
  linted: eyq5dc
  text: 在默认设置下，存活探针连续失败几次，kubelet 就会杀死容器？
quiz.default-threshold.explanations.right:
  source: p1t37c
  linted: oyqqk4
  text: failureThreshold 默认是 3。按默认周期计算，故障要持续大约半分钟。
quiz.default-threshold.explanations.wrong:
  source: amyxxh
  linted: k3tfnt
  text: failureThreshold 默认是 3，中间只要成功一次，计数就会清零。
quiz.default-threshold.explanations.probes/one-failure-is-enough:
  source: sijr7s
  linted: 1x0bo7
  text: 那样的话，一次响应慢了，健康的容器就会被杀死。默认要连续失败三次。
quiz.same-pod.stem:
  source: 5b9775
  linted: p2e649
  text: 存活探针失败，导致 Pod `web-1` 的容器重启。重启后，下列哪项会变化？
quiz.same-pod.options.new-pod:
  source: gkgabf
  linted: 5w8tmf
  text: Pod 的名称
quiz.same-pod.options.same:
  source: 5mofx3
  linted: 7y7957
  text: 重启次数
quiz.same-pod.options.same-node-new-ip:
  source: mvo1c3
  linted: dgc5ju
  text: Pod 的 IP 地址
quiz.same-pod.explanations.new-pod:
  source: 3kfkpt
  linted: akha8d
  text: kubelet 在现有的 Pod 中重启容器。探针不会删除或替换 Pod。
quiz.same-pod.explanations.same:
  source: 2b4mz4
  linted: lrjay8
  text: 只有容器是新的。Pod 的名称、所在节点和 IP 地址都不变。
quiz.same-pod.explanations.same-node-new-ip:
  source: 6hicvm
  linted: bbs79p
  text: 地址属于 Pod 的沙箱，而容器重启不影响沙箱。
quiz.ready-is-not-healthy.stem:
  source: k17k1s
  linted: e6hzh0
  text: 某个 Service 有三个 Pod，都没有探针，其中一个卡死了。通过 Service 发起的新连接中，得不到响应的占多少？
quiz.ready-is-not-healthy.options.a-third-fail:
  source: duvoy0
  linted: tfv34k
  text: 大约三分之一
quiz.ready-is-not-healthy.options.none-fail:
  source: p1wo0i
  linted: 19pki8
  text: 零，全都能得到响应
quiz.ready-is-not-healthy.options.all-fail:
  source: 4n7ymi
  linted: qb7iqd
  text: 全部
quiz.ready-is-not-healthy.explanations.a-third-fail:
  source: 3w8vcy
  linted: 2ps2co
  text: 卡死的 Pod 仍然算作就绪，所以会分到大约三分之一的连接。
quiz.ready-is-not-healthy.explanations.none-fail:
  source: i20fbe
  linted: s66of0
  text: Service 不会检查自己的 Pod。没有就绪探针，卡死的 Pod 就不会标记为未就绪。
quiz.ready-is-not-healthy.explanations.all-fail:
  source: cqscf8
  linted: 11xjee
  text: 每条连接只发往一个 Pod，两个健康的 Pod 仍会响应发给自己的连接。
quiz.what-liveness-asks.stem:
  source: xqtkzn
  linted: wmq2dc
  text: 某个 Web 应用依赖一个数据库和另外两个服务。它的存活探针应该检查什么？
quiz.what-liveness-asks.options.database:
  source: 8d8z2z
  linted: 6ekl7b
  text: 数据库能否响应查询
quiz.what-liveness-asks.options.own-loop:
  source: 0zy3gi
  linted: 7i40tp
  text: 自身进程能否处理请求
quiz.what-liveness-asks.options.neighbours:
  source: zkv0bx
  linted: 5wru7l
  text: 另外两个服务是否健康
quiz.what-liveness-asks.explanations.database:
  source: njsgz8
  linted: eyqc1e
  text: 重启修复不了数据库，数据库一宕机，所有副本都会白白重启。
quiz.what-liveness-asks.explanations.own-loop:
  source: aee490
  linted: 3jrc8n
  text: 存活探针失败会引起重启，所以它应该检查重启能解决的问题，也就是进程本身。
quiz.what-liveness-asks.explanations.neighbours:
  source: 9y4v1u
  linted: mqjzqf
  text: 那样的话，一个服务出故障，所有调用方都会重启。依赖即使要检查，也应该放在就绪探针里。
quiz.longest-wait.stem:
  source: 8f232d
  linted: 238spk
  text: 某个容器反复崩溃。在默认设置下，kubelet 重启它之前最长会等多久？
quiz.longest-wait.options.no-wait:
  source: rbmu6w
  linted: rxu8c1
  text: 不会等待
quiz.longest-wait.options.no-limit:
  source: qa3sdl
  linted: su5nad
  text: 没有上限
quiz.longest-wait.options.five-minutes:
  source: 0pev8m
  linted: eb8o0t
  text: 大约 5 分钟
quiz.longest-wait.explanations.no-wait:
  source: pntqsv
  linted: j1o4qi
  text: 只有第一次重启是立即进行的。之后 kubelet 会依次等待 10 秒、20 秒、40 秒，以此类推。
quiz.longest-wait.explanations.no-limit:
  source: qpf63h
  linted: jfb135
  text: 等待时间翻倍到五分钟就不再增加，连续 10 分钟没有失败还会重置。
quiz.longest-wait.explanations.five-minutes:
  source: ayx0d3
  linted: l1u095
  text: 等待时间从 10 秒开始翻倍，最长 300 秒，所以容器仍会定期重试。
quiz.who-asks.stem:
  source: s45duw
  linted: 5ejeaf
  text: 就绪探针的 HTTP 请求是哪个组件发送的？
quiz.who-asks.options.kubelet:
  source: i10uz5
  linted: 7q71la
  text: 节点上的 kubelet
quiz.who-asks.options.api-server:
  source: pyusat
  linted: r1oxud
  text: API 服务器
quiz.who-asks.options.kube-proxy:
  source: pwvrgs
  linted: 3ibc2d
  text: 节点上的 kube-proxy
quiz.who-asks.explanations.kubelet:
  source: 734d31
  linted: xk7b4r
  text: 三种探针都由 Pod 所在节点上的 kubelet 执行，结果上报到 Pod 的状态中。
quiz.who-asks.explanations.api-server:
  source: dx9cg9
  linted: 7u1o6h
  text: API 服务器只负责保存结果。即使它停机，探针也照常运行。
quiz.who-asks.explanations.kube-proxy:
  source: 27q907
  linted: d4by8g
  text: kube-proxy 把 EndpointSlice 转换成转发规则，但不会向 Pod 发送任何请求。
quiz.wrong-path.stem:
  source: xj2mdv
  linted: 06esv1
  text: |-
    新建的 Pod 一直停在 `READY 0/1`，警告事件如下：

    ```text
    LAST SEEN           TYPE      REASON      OBJECT    MESSAGE
    97s                 Warning   Unhealthy   Pod/api   Readiness probe failed: Get "http://10.244.0.2:80/healthz": dial tcp 10.244.0.2:80: connect: connection refused
    9s (x11 over 96s)   Warning   Unhealthy   Pod/api   Readiness probe failed: HTTP probe failed with statuscode: 404
    ```

    应该修改探针的哪个字段？
quiz.wrong-path.explanations.port:
  source: eajn3w
  linted: 7805k3
  text: 连接只在启动期间被拒绝过一次，之后这个端口上一直有服务进程响应。
quiz.wrong-path.explanations.path:
  source: 7cjd7u
  linted: tyrmdy
  text: 反复出现的是 404，说明服务进程已经启动，只是没有 `/healthz` 这个路径。
quiz.wrong-path.explanations.delay:
  source: odkgh4
  linted: j58mn7
  text: 延迟能避免第一条警告，但它本来就无害。后面的探测仍会得到 404。
quiz.readiness-does-not-shield.stem:
  source: 2nbbin
  linted: eq6526
  text: |-
    应用要过 1 分钟才开始监听。配上这些探针后，它不停地重启。

    ```yaml
    readinessProbe:
      httpGet: { path: /ready, port: 8080 }
      initialDelaySeconds: 90
    livenessProbe:
      httpGet: { path: /healthz, port: 8080 }
    ```

    问题出在哪里？
quiz.readiness-does-not-shield.options.independent:
  source: vhbsy1
  linted: 6tgcfh
  text: 存活探针不会等待就绪
quiz.readiness-does-not-shield.options.unready:
  source: 7iqiv6
  linted: f07fia
  text: 容器未就绪的时间太长
quiz.readiness-does-not-shield.options.timeout:
  source: d6h8m1
  linted: 7910il
  text: 存活探针的超时太短
quiz.readiness-does-not-shield.explanations.independent:
  source: p7bez1
  linted: ujr5p0
  text: 存活探针立刻开始探测，约 30 秒内就会失败三次。加上启动探针才能让它先等着。
quiz.readiness-does-not-shield.explanations.unready:
  source: 254qoi
  linted: rnwetg
  text: 容器未就绪多久都可以。就绪与否只影响流量，不会导致重启。
quiz.readiness-does-not-shield.explanations.timeout:
  source: t5bj1f
  linted: 3ye49n
  text: 端口没人监听，连接会立刻被拒绝，超时再长，探测也会失败。
quiz.short-budget.stem:
  source: 05dz6k
  linted: p9h2fa
  text: |-
    某个应用启动 40 秒后才打开端口。配上这些探针后，它反复重启，始终撑不到那一刻。

    ```yaml
    startupProbe:
      httpGet: { port: 8080 }
      periodSeconds: 5
      timeoutSeconds: 20
      failureThreshold: 3
    livenessProbe:
      httpGet: { port: 8080 }
      periodSeconds: 5
    ```

    问题出在哪里？
quiz.short-budget.options.liveness:
  source: q9lsgb
  linted: g382h5
  text: 存活探针没有设置初始延迟
quiz.short-budget.options.timeout:
  source: 02o47v
  linted: 5vcdtq
  text: 超时时间比启动时间短
quiz.short-budget.options.budget:
  source: e405qq
  linted: hj1e0d
  text: 启动探针允许的失败次数太少
quiz.short-budget.explanations.liveness:
  source: 68ly10
  linted: 4yhvhh
  text: 不需要设置，因为启动探针成功之前，kubelet 不会运行存活探针，而这里启动探针从未成功。
quiz.short-budget.explanations.timeout:
  source: fzjlzw
  linted: 19yoh9
  text: 端口没打开时，连接会立即被拒绝，探针根本不会等待。把超时改成一分钟也无济于事。
quiz.short-budget.explanations.budget:
  source: oemm83
  linted: 0mk62y
  text: 每隔 5 秒被拒绝一次，三次之后，启动时限大约 15 秒就用完了。把 `failureThreshold` 设为 20，就有 100 秒。
quiz.time-to-start.stem:
  source: pnvttg
  linted: ddxdmn
  text: 这个应用需要 {start} 秒才能打开端口，却总也撑不到那一刻。请让它在 75 秒内就绪，且只能改动启动探针。
quiz.time-to-start.explanations.right:
  source: 4jeyja
  linted: dcba5x
  text: 在初始延迟之后，启动探针给出的时间约为 `periodSeconds` 乘以 `failureThreshold`。阈值设高没有代价，因为第一次成功后探测就结束了。
quiz.time-to-start.explanations.wrong:
  source: 2v39h7
  linted: uiiiis
  text: 启动探针必须在第 {start} 秒到第 75 秒之间至少运行一次。端口打开之前，不论超时时间多长，每次探测都会立即失败。
quiz.time-to-start.explanations.liveness:
  source: n8712x
  linted: ugczwn
  text: 存活探针被改动了。它必须保持原样，以后应用卡死时，才能像原来一样及时发现。
quiz.time-to-start.explanations.blind:
  source: 4an1jd
  linted: llva56
  text: 现在即使端口还没打开，启动探针也会成功，所以启动再慢一些，它就起不到保护作用了。
quiz.why-unready.stem:
  source: jfj26k
  linted: 2zrld4
  text: Pod `{pod}` 在运行，却一直没有就绪。请用命令查出它的探针得到了什么响应。
quiz.why-unready.explanations.right:
  source: uhhogj
  linted: ejg4ih
  text: 404 说明服务进程在监听，只是没有 `/{path}`。所以探针的端口没错，错的是路径。
quiz.why-unready.explanations.wrong:
  source: 6kytnz
  linted: c4vj5z
  text: Pod 的状态只说明它未就绪。至于每次失败的探测，kubelet 会记录在别处。
quiz.who-gets-traffic.stem:
  source: nzi952
  linted: 32g1tz
  text: 你想先切走 `{pod}` 的流量再排查。请把它从 Service 中摘除，但不要重启它，也不要编辑任何对象。
quiz.who-gets-traffic.explanations.right:
  source: 9scsbu
  linted: 1vidlq
  text: 就绪探针失败只会停掉流量。容器继续运行，删除这个文件后它就会回到 Service 中。
quiz.who-gets-traffic.explanations.wrong:
  source: ad95o0
  linted: 7e672s
  text: 看看就绪探针检查的是什么，别忘了它的命令是在容器里执行的。
misconceptions.startup-runs-once.belief:
  source: ezil3h
  linted: 55u3ss
  text: 启动探针只在容器启动时运行一次。
misconceptions.startup-runs-once.truth:
  source: hch3i3
  linted: 82l0w6
  text: 它每隔 periodSeconds 运行一次，直到第一次成功；容器每次启动都会重来一遍。
misconceptions.startup-never-stops.belief:
  source: 0l6y5m
  linted: k7m3gr
  text: 只要容器还在，启动探针就一直运行。
misconceptions.startup-never-stops.truth:
  source: w2k9pu
  linted: ly0ilu
  text: 它第一次成功后就停止，之后由存活探针和就绪探针接手。
misconceptions.readiness-restarts.belief:
  source: 2toqyb
  linted: ry8805
  text: 就绪探针失败会重启容器。
misconceptions.readiness-restarts.truth:
  source: iz462n
  linted: v1avy1
  text: 它只会把端点标记为未就绪，不会动容器。
misconceptions.reachable-means-healthy.belief:
  source: p848v5
  linted: 4ts3kz
  text: 能接受连接的应用就是健康的。
misconceptions.reachable-means-healthy.truth:
  source: p8xo8p
  linted: kha9pr
  text: 内核也会替卡死的进程接受连接。只有发送请求才能发现卡死。
misconceptions.three-mechanisms.belief:
  source: lwd4vp
  linted: slwpzd
  text: 探测机制有三种：HTTP、TCP 和命令。
misconceptions.three-mechanisms.truth:
  source: 4k11er
  linted: ipincs
  text: 一共有四种：exec、httpGet、tcpSocket，以及从 1.27 起稳定的 grpc。
misconceptions.repairs-everything.belief:
  source: oiy8no
  linted: 6hq9wl
  text: 探针能自动修复任何问题。
misconceptions.repairs-everything.truth:
  source: 5qr62a
  linted: myvdr2
  text: 探针可以重启容器，或者把它标记为未就绪，但修复不了容器之外的任何问题。
misconceptions.no-probe-means-not-ready.belief:
  source: kgw3fc
  linted: 1b5eet
  text: 没有探针，Pod 就永远不会就绪。
misconceptions.no-probe-means-not-ready.truth:
  source: tr7cm4
  linted: kqzdob
  text: 没有配置的探针视为成功：容器一运行，Pod 就是就绪的。
misconceptions.port-is-watched.belief:
  source: xhxttq
  linted: hyzviu
  text: Kubernetes 会等到容器的端口打开。
misconceptions.port-is-watched.truth:
  source: comm17
  linted: 4ue8r1
  text: 只有探针要求时，kubelet 才会检查端口。
misconceptions.liveness-moves-the-pod.belief:
  source: n017qm
  linted: 53lo3q
  text: 存活探针失败会替换 Pod，或者把它迁移到其他节点。
misconceptions.liveness-moves-the-pod.truth:
  source: coh0a2
  linted: ah39r0
  text: 容器在原来的 Pod 中重启，节点和 IP 都不变。
misconceptions.liveness-always-restarts.belief:
  source: 8kbn36
  linted: si0opx
  text: 存活探针失败一定会重启容器。
misconceptions.liveness-always-restarts.truth:
  source: yy29sw
  linted: mbvgcf
  text: 它会杀死容器，至于是否再次启动，由 restartPolicy 决定。
misconceptions.never-switches-probes-off.belief:
  source: 8fwl14
  linted: vpbv3t
  text: restartPolicy 为 Never 时，存活探针不起作用。
misconceptions.never-switches-probes-off.truth:
  source: pxy9p7
  linted: s4j3xa
  text: kubelet 仍会杀死容器，随后由容器的退出码决定 Pod 的阶段。
misconceptions.one-failure-is-enough.belief:
  source: ku4org
  linted: ba775n
  text: 探测第一次失败，kubelet 就会采取行动。
misconceptions.one-failure-is-enough.truth:
  source: dsf9cv
  linted: kmzbqz
  text: 需要连续失败 failureThreshold 次，默认是三次。
misconceptions.delay-again-after-ready.belief:
  source: 5dutex
  linted: evito4
  text: 每次发现故障之前，都要重新计算一遍 initialDelaySeconds。
misconceptions.delay-again-after-ready.truth:
  source: r0t3wa
  linted: bqulfh
  text: 它只计算一次，从容器启动时算起。
misconceptions.redirect-fails.belief:
  source: clv8ao
  linted: mzjg0d
  text: 重定向会导致 HTTP 探测失败。
misconceptions.redirect-fails.truth:
  source: 1n9v45
  linted: 96hnhg
  text: kubelet 会跟随指向同一主机的重定向，最终的状态码在 200 到 399 之间就算成功。
misconceptions.delay-instead-of-startup.belief:
  source: mvmlv4
  linted: h8uhpx
  text: 把 initialDelaySeconds 设得很长，效果和启动探针一样。
misconceptions.delay-instead-of-startup.truth:
  source: 03vrzw
  linted: 90c4fg
  text: 启动很快时也要等完这段延迟，已经在运行的容器因此得不到检查。
misconceptions.timeout-cures.belief:
  source: fwyed5
  linted: 1wpf94
  text: 加长超时时间，存活探针就不会在服务中断期间杀死容器。
misconceptions.timeout-cures.truth:
  source: h5l6y0
  linted: qokhnk
  text: 无论超时时间多长，收到错误响应时探测都会立即失败。
misconceptions.patience-is-free.belief:
  source: 796cgw
  linted: 2xlut1
  text: 把存活探针的 failureThreshold 设得很大没有任何代价。
misconceptions.patience-is-free.truth:
  source: mzup5t
  linted: 7fjl9t
  text: 每多允许一次失败，发现卡死就要晚一个周期。
misconceptions.not-ready-is-unreachable.belief:
  source: nic0g3
  linted: nm89si
  text: 未就绪的 Pod 就访问不到了。
misconceptions.not-ready-is-unreachable.truth:
  source: u5c82o
  linted: ip6ntc
  text: 只有通过 Service 发起的新连接会避开它。它自己的地址和已建立的连接仍然可用。
misconceptions.service-owns-the-pod-ip.belief:
  source: 6wbcuj
  linted: 3ndzpg
  text: 发往某个 Pod IP 的请求，可能由 Service 的另一个 Pod 响应。
misconceptions.service-owns-the-pod-ip.truth:
  source: oz5chp
  linted: f1kri3
  text: 只有 Service 的地址会做转换，发往 Pod IP 的请求只会到达该 Pod。
misconceptions.restarts-need-a-crash.belief:
  source: ay91nt
  linted: lh6y9b
  text: 只有进程崩溃，容器才会重启。
misconceptions.restarts-need-a-crash.truth:
  source: 2ahe7j
  linted: j4pm28
  text: 存活探针失败时，正在运行的进程也会被杀死。
misconceptions.service-knows-health.belief:
  source: dzg8j4
  linted: 1buhbq
  text: Service 只把请求发给健康的 Pod。
misconceptions.service-knows-health.truth:
  source: 6lzn8t
  linted: 1iixw5
  text: 它把请求发给就绪的端点；没有就绪探针时，卡死的 Pod 也是就绪的。
misconceptions.one-pod-breaks-the-service.belief:
  source: euadrj
  linted: tt99ee
  text: 一个 Pod 卡死，整个 Service 就不可用了。
misconceptions.one-pod-breaks-the-service.truth:
  source: 0thslc
  linted: qv8mdg
  text: 只有发往这个 Pod 的连接会失败。
misconceptions.liveness-checks-dependencies.belief:
  source: vxstqm
  linted: jo0q7t
  text: 存活探针应该检查应用的依赖。
misconceptions.liveness-checks-dependencies.truth:
  source: wxkmup
  linted: 1hyp46
  text: 它只应检查重启能解决的问题，也就是进程本身。
misconceptions.restart-without-wait.belief:
  source: zu3dhu
  linted: kg8xyf
  text: 容器每次失败都会立即重启。
misconceptions.restart-without-wait.truth:
  source: cukczg
  linted: shxzi1
  text: kubelet 会退避：从 10 秒开始翻倍，最长 300 秒。
misconceptions.backoff-without-limit.belief:
  source: 0ffkvz
  linted: j8n684
  text: 重启之间的等待时间会无限翻倍。
misconceptions.backoff-without-limit.truth:
  source: yxtidz
  linted: er41l4
  text: 它的上限是 5 分钟，连续 10 分钟没有失败还会重置。
misconceptions.control-plane-probes.belief:
  source: sj6lvp
  linted: w6q095
  text: 探针由控制平面执行。
misconceptions.control-plane-probes.truth:
  source: g3ocoh
  linted: z7vy6q
  text: 三种探针都由 Pod 所在节点上的 kubelet 执行。
quiz.detection.facts.starts:
  source: c2v6ut
  linted: wp7j48
  text: 5、10 和 15
quiz.detection.variants.0.facts.starts:
  source: samlxu
  linted: 1u9dng
  text: 10、20 和 30
quiz.detection.variants.1.facts.starts:
  source: cg4h1m
  linted: lei1pj
  text: 4 和 8
