meta.description:
  source: 2whoec
  linted: es0geh
  text: 介绍删除 Pod 时发生了什么、宽限期如何计算，以及怎样做到停止时不丢请求、不丢数据。
(top):
  source: weppq1
  linted: 87mlqr
  text: |-
    有些错误只在发布时出现：零星几个请求失败，随后一切又恢复正常。新旧两个版本都是健康的，日志里也查不到任何异常。

    [[1]]

    剩下两个 Pod 完全扛得住这些流量，为什么还会有请求失败？
(top)/explorable1.title:
  source: fbrlej
  linted: 8w22or
  text: 三个 Pod，删掉一个
(top)/explorable1.caption:
  source: 0yem6v
  linted: 164r1b
  text: Service 把请求发给三个 Pod，我们删掉其中一个。
(top)/explorable1.alt:
  source: 617zyt
  linted: nikwot
  text: Service 仍把请求发给已删除的 Pod，这些请求都被挡了回来。
(top)/explorable1.controls.lag.label:
  source: msrxfo
  linted: xm5eez
  text: 规则多久后移除
(top)/explorable1.controls.lag.options.0.label:
  source: b29epx
  linted: yf4ni5
  text: 3.5 秒
(top)/explorable1.controls.lag.options.1.label:
  source: vutqzx
  linted: 2xakj9
  text: 0.5 秒
(top)/explorable1.results.0.text:
  source: appp5h
  linted: 5jmnhu
  text: '**<<lost>> 个请求失败了**。应用退出之后，它们仍被转发给了这个 Pod。'
(top)/explorable1.results.1.text:
  source: urefi8
  linted: w32fv4
  text: '**几乎没有请求失败**，所以在空闲的测试集群里很难发现这个问题。'
one-deletion-starts-two-independent-sequences:
  source: k46sbz
  linted: a0hvm6
  text: |-
    ## 删除 Pod 会引发竞态

    你可能以为 Kubernetes 会先摘除流量，再停止 Pod，但没有哪个组件保证这个顺序。API 服务器只是给 Pod 打上删除标记（004-73），Pod 由此开始**终止**（termination）（002-24）。集群里有两方会看到这个标记，而且互不等待。

    一方的路径很短：Pod 所在节点上的 kubelet 向应用发送名为 **SIGTERM** 的信号，请它退出（002-29），很多应用一收到就照办了。

    另一方的路径很长：控制器要先更新 **EndpointSlice**，也就是 Service 的 Pod 地址列表，各节点的 kube-proxy 才能改写转发请求的规则。只要 kube-proxy 还没跟上，请求就仍会发往已经退出的应用，自然连日志都不会留下。下图中，每个表情代表一个请求。

    [[1]]
one-deletion-starts-two-independent-sequences/explorable1.title:
  source: sb5vyz
  linted: 2q6rc6
  text: kube-proxy 滞后多久，请求就失败多久
one-deletion-starts-two-independent-sequences/explorable1.alt:
  source: fhxqev
  linted: giozl3
  text: Pod 一删除就收到 SIGTERM 并退出。此后三秒里，kube-proxy 仍向它发送请求，这些请求全部失败。滞后越短，失败的请求越少。
one-deletion-starts-two-independent-sequences/explorable1.controls.lag.label:
  source: 9leckm
  linted: pveocp
  text: kube-proxy 滞后时间
one-deletion-starts-two-independent-sequences/explorable1.controls.lag.format:
  source: odhkaj
  linted: btnxlv
  text: <<value>> 秒
one-deletion-starts-two-independent-sequences/explorable1.results.0.text:
  source: 4xwexm
  linted: w70y1i
  text: <<lost>> 个请求失败
prestop-hook:
  source: wqntb8
  linted: fhzats
  text: |-
    ## 用 preStop 钩子推迟 SIGTERM

    你没法让 kube-proxy 瞬间更新，却可以让 Pod 等一等它。**preStop 钩子**（hook）是 kubelet 在发送信号之前执行的操作（002-26），而这时最有用的操作就是什么也不做。钩子休眠期间，应用并不知道自己即将退出，照常处理请求。

    [[1]]

    这里休眠 3 秒刚好够用。实际设置时，要以最慢的代理为准再留些余量，而最慢的可能是外部负载均衡器。`sleep` 由 kubelet 自己执行。钩子也可以发送 HTTP 请求，或者用 `exec` 运行镜像里的程序。
prestop-hook/explorable1.title:
  source: 551r47
  linted: khuogt
  text: SIGTERM 等一等 kube-proxy，请求就不会失败
prestop-hook/explorable1.alt:
  source: if5xku
  linted: nsmr29
  text: Pod 删除后的三秒里，kube-proxy 仍会向它发送请求。SIGTERM 之后到达的请求都会失败。如果 preStop 休眠把信号推迟三秒或更久，就没有请求失败了。
prestop-hook/explorable1.controls.pause.label:
  source: ipfaiq
  linted: 1lvun7
  text: 几秒后发送 SIGTERM
prestop-hook/explorable1.controls.pause.format:
  source: odhkaj
  linted: btnxlv
  text: <<value>> 秒
prestop-hook/explorable1.results.0.text:
  source: 4xwexm
  linted: w70y1i
  text: <<lost>> 个请求失败
prestop-hook/explorable1.results.1.text:
  source: 7hinrv
  linted: f7mht3
  text: 没有请求失败
count-the-lost-requests:
  source: vl8b5b
  linted: 2c9si4
  text: |-
    ### 数一数发布时丢了多少请求

    发布时，每个 Pod 都要经历一次这样的竞态。我们向一个没有钩子的 Deployment 发送 200 个请求，同时替换它的两个 Pod：

    [[1]]

    全程都有两个 Pod 就绪，但有些请求发到了刚刚退出的旧 Pod 上，所以失败了。我们加上一段留有余量的休眠。只有已经带上它的 Pod 才受保护，所以要先等这次修改发布完：

    [[2]]
terminating:
  source: kiwk68
  linted: kj2sst
  text: |-
    ## Terminating：已删除，但仍在运行

    Pod 都删除了，怎么还能处理请求？因为到目前为止，它只是被打上了标记。这个标记就是 `metadata.deletionTimestamp` 字段，`kubectl get pods` 显示的 `Terminating` 也仅仅是这个意思。此时 Pod 仍处于 `Running` 阶段（002-32），它的地址也还在 EndpointSlice 中，只是标成了 `ready: false`。等容器全部退出，kubelet 才会移除对象（002-35）。

    [[1]]
the-grace-period:
  source: pykbfr
  linted: 3dyixj
  text: |-
    ## 宽限期、SIGKILL 与退出码 137

    要是容器一直不退出呢？SIGTERM 只是请应用退出，应用可以用**信号处理函数**（signal handler，在 shell 中是 `trap 'COMMANDS' TERM`）捕获它，先把手头的工作收尾。这就是**优雅终止**（graceful shutdown）。

    但也不能让一个卡死的进程永远拖住发布，所以每个 Pod 都有期限，叫作**宽限期**（grace period），默认是 30 秒（002-30）。期限一到，kubelet 就发送任何进程都无法捕获或忽略的 **SIGKILL**（002-33）。这时的退出码是 137，即 128 加上该信号的编号 9。

    宽限期从删除时算起，而不是从 SIGTERM 算起，所以钩子每休眠一秒，收尾的时间就少一秒。假设一家网店先休眠 3 秒，内存中还有六个订单没保存，每个要用 1 秒，那么宽限期就得有 3 + 6 = 9 秒。

    [[1]]

    如果钩子用完了整个宽限期，应用仍会收到 SIGTERM，但只能再运行 2 秒。

    [[2]]

    因此，Pod 的 `spec` 中设置的 `terminationGracePeriodSeconds`，不能短于钩子的耗时加上最长的收尾时间。设得宽裕些也无妨，因为它是上限，不是固定的等待时间。`kubectl delete --grace-period=SECONDS` 可以为单次删除另设上限。

    [[3]]
the-grace-period/explorable1.title:
  source: h59hxr
  linted: 7gc2c6
  text: 宽限期必须容得下钩子和收尾
the-grace-period/explorable1.alt:
  source: pmarvj
  linted: 245lt8
  text: preStop 休眠三秒之后，应用开始收尾，每秒保存六个订单中的一个。SIGKILL 一到，剩下的订单就丢了。宽限期达到九秒，应用就能保存全部订单，自行退出。
the-grace-period/explorable1.controls.grace.label:
  source: dutfwa
  linted: ogrwlu
  text: 几秒后发送 SIGKILL
the-grace-period/explorable1.controls.grace.format:
  source: odhkaj
  linted: btnxlv
  text: <<value>> 秒
the-grace-period/explorable1.results.0.text:
  source: j1bd7q
  linted: drv5fj
  text: 丢失 <<ordersLost>> 个订单
the-grace-period/explorable1.results.1.text:
  source: 9qq1c4
  linted: gm2exx
  text: 丢失 1 个订单
the-grace-period/explorable1.results.2.text:
  source: 0itz8z
  linted: gltk6f
  text: 订单全部保存
events:
  source: ats4p9
  linted: wkpbqj
  text: |-
    ## 借助事件排查 preStop 钩子

    如果请求还是失败呢？钩子本身也可能失败，这时 SIGTERM 会立即到来。下面这个钩子访问的端口就没有开放：

    [[1]]

    Pod 删除后，这条**事件**（event）仍然保留，但它没有说明原因，所以要用 `kubectl exec` 到运行中的 Pod 里排查。

    [[2]]
when-the-signal-does-not-arrive:
  source: v2osk7
  linted: d6r14f
  text: |-
    ## 只有 PID 1 会收到 SIGTERM

    有时每次删除都要等满宽限期，因为收尾根本就没开始。SIGTERM 只发给容器的第一个进程，即 **PID 1**，而它不一定是你的应用：

    [[1]]

    这里的 PID 1 是 shell，它不会把信号转发给子进程。它甚至连自己都不退出，因为 PID 1 没有注册处理函数时，内核会直接丢弃 SIGTERM。

    [[2]]

    所以，应用既要有信号处理函数，又必须是 PID 1。可以直接把它作为容器的 `command`，也可以在脚本末尾写 `exec my-server`，让应用取代 shell。如果应用等的是别的信号，可以在镜像中用 `STOPSIGNAL` 指定；从 1.38 起，也可以用容器的 `lifecycle.stopSignal` 指定，这时还要设置 `spec.os.name`。

    [[3]]
when-the-signal-does-not-arrive/explorable1.title:
  source: pdiqxq
  linted: trizrg
  text: 信号被 shell 挡住了
when-the-signal-does-not-arrive/explorable1.caption:
  source: 83llot
  linted: h94ruz
  text: 网店现在有 12 秒，而它只需要 9 秒。可是，收到 SIGTERM 的是哪个进程？
when-the-signal-does-not-arrive/explorable1.alt:
  source: lixkoq
  linted: c8gzwo
  text: PID 1 是 shell 时，应用收不到 SIGTERM，一直运行到被 SIGKILL 杀死，订单全部丢失。应用自己是 PID 1 时，它会保存订单再退出。
when-the-signal-does-not-arrive/explorable1.controls.first.label:
  source: u1thja
  linted: u5mocs
  text: PID 1 是
when-the-signal-does-not-arrive/explorable1.controls.first.options.0.label:
  source: iit9tz
  linted: 4juk8w
  text: shell
when-the-signal-does-not-arrive/explorable1.controls.first.options.1.label:
  source: r6qwk2
  linted: wc538k
  text: 应用
when-the-signal-does-not-arrive/explorable1.results.0.text:
  source: 19jos1
  linted: uftczm
  text: '**收尾根本没有开始**。只有 PID 1 会收到 SIGTERM，所以应用一直运行到被 SIGKILL 杀死。'
when-the-signal-does-not-arrive/explorable1.results.1.text:
  source: 7ijgi5
  linted: oibdqx
  text: '**订单全部保存了**。应用是 PID 1，所以收到了 SIGTERM，在删除 <<endsAfter>> 秒后退出。'
rolling-out-without-losing-requests:
  source: aqstsg
  linted: 01i4t0
  text: |-
    ## 滚动更新：maxSurge 与 maxUnavailable

    **滚动更新**（rolling update）时所有 Pod 都要退出，必须有新 Pod 准备好接手。我们的 Deployment 配置[就绪探针](./probes.mdx)正是为此：没有它，容器一启动，Pod 就算就绪了。

    更新的节奏则由 Deployment 的 `strategy` 中的两个数决定。`maxSurge` 是最多可以多出几个 Pod，调大它需要节点上有空余资源。`maxUnavailable` 是新 Pod 就绪之前，最多可以先停掉几个旧 Pod，调大它，处理请求的 Pod 就少了。无论调大哪个，都能让更多新 Pod 同时启动。

    [[1]]
rolling-out-without-losing-requests/explorable1.title:
  source: 47ffub
  linted: dm5hkp
  text: 滚动更新时，Pod 轮流退出
rolling-out-without-losing-requests/explorable1.caption:
  source: 43x9t0
  linted: cn1qcj
  text: 每一列显示启动中和已就绪的 Pod。旧 Pod 退出前会在 preStop 中等待，所以没有请求失败。
rolling-out-without-losing-requests/explorable1.alt:
  source: wa4dc6
  linted: d7nl1b
  text: 新 Pod 逐个替换三个旧 Pod，没有请求失败。调大 maxSurge 或 maxUnavailable 都能更快完成，前者的代价是 Pod 总数更多，后者是就绪的 Pod 更少。
rolling-out-without-losing-requests/explorable1.results.0.text:
  source: 4qdj6i
  linted: ey9ksz
  text: '**更快了，但一度只有 <<fewestReady>> 个 Pod 就绪**。一个旧 Pod 立即退出，所以两个新 Pod 可以同时启动。'
rolling-out-without-losing-requests/explorable1.results.1.text:
  source: hwq7l1
  linted: satbw6
  text: '**更快了，但同时有 <<mostPods>> 个 Pod**。两个新 Pod 一起启动，占用的资源更多。'
rolling-out-without-losing-requests/explorable1.results.2.text:
  source: pfcstw
  linted: ub9krv
  text: '**一次换一个**。新 Pod 就绪了，旧 Pod 才退出。调大任何一个参数，都能加快更新。'
kept-connections:
  source: fm7l8r
  linted: u2h2io
  text: |-
    ## 生产环境：长连接

    前面的客户端每个请求都新建连接。大多数 HTTP 客户端却会复用连接，这叫作**长连接**（keep-alive）。kube-proxy 的规则只为新连接选择 Pod，所以无论钩子休眠多久，已有的连接都仍然通向旧 Pod。

    [[1]]

    kube-proxy 不知道响应何时发完，所以这些连接必须由应用自己关闭。像 Node.js 的 `server.close()` 那样仅仅停止监听是不够的，因为繁忙的连接会一直保持到进程被 SIGKILL 杀死。收到 SIGTERM 后，应当在响应中带上 `Connection: close` 头，让客户端改连其他 Pod，发完最后一个响应再退出。

    请求仍可能恰好赶上空闲连接关闭，所以对于可以安全重复的请求，客户端应当重试。如果应用前面有 [HTTP 代理](./ingress-l7.mdx)，而且代理像 Traefik 那样自己跟踪端点，那么只靠休眠就够了，因为代理会为每个请求选择 Pod。

    [[2]]
kept-connections/explorable1.title:
  source: m967h2
  linted: gixtkl
  text: 休眠再久，连接也还在
kept-connections/explorable1.caption:
  source: 0kmipg
  linted: 4btpvs
  text: 休眠 5 秒已经超过了 kube-proxy 的滞后时间，但这些客户端一直不断开连接。
kept-connections/explorable1.alt:
  source: tl4pga
  linted: byzw17
  text: kube-proxy 删除规则之后，已有的连接仍不断带来请求，应用退出时，还没处理完的请求就失败了。如果应用先关闭连接，就没有请求失败。
kept-connections/explorable1.controls.mode.label:
  source: i5yejk
  linted: izvmkx
  text: SIGTERM 之后的连接
kept-connections/explorable1.controls.mode.options.0.label:
  source: oflbub
  linted: 9dr29i
  text: 保持
kept-connections/explorable1.controls.mode.options.1.label:
  source: lvkzqf
  linted: u2z91a
  text: 关闭
kept-connections/explorable1.pictures.0.rows.0.label:
  source: htv8u4
  linted: epngmi
  text: 流量
kept-connections/explorable1.results.0.text:
  source: xnpypy
  linted: 6ltoh7
  text: '**退出时还有 <<lost>> 个请求没处理完，它们都失败了**。这些请求来自一直没有关闭的连接。'
kept-connections/explorable1.results.1.text:
  source: xkabs7
  linted: ndj61i
  text: '**没有请求失败**。每个客户端收到最后一个响应后，就改连其他 Pod。'
recipe:
  source: c208f9
  linted: 49p0ku
  text: |-
    ## 不停机发布的完整配置

    应用要做的是：以 PID 1 运行，收到 SIGTERM 后处理完请求并关闭连接。其余的都写在清单里：

    [[1]]

    [你自己的服务](./capstone.mdx)一章把这份配置放进一整套清单，还会测试你的清单丢不丢请求。你也可以[把这些设置放在一起试试](/explore/lost-requests/)。
sidecars-stop-last:
  source: bt0ljm
  linted: 4cxqv6
  text: |-
    ## 边车容器最后停止

    普通容器是并行停止的，所以辅助容器可能比应用先退出。这时应把它声明为[边车容器](./pods.mdx#before-and-beside-the-application)，也就是设置了 `restartPolicy: Always` 的 Init 容器。边车容器等普通容器退出后才停止，最先启动的最后停止，所花的时间也算在同一个宽限期内。
what-survives:
  source: 5mrit8
  linted: s6z56u
  text: |-
    ## 强制删除与数据丢失

    Pod 的内存、地址和 `emptyDir` 卷都会随它一起消失（002-34），所以数据必须存到别处（002-27），可应用未必来得及保存。[强制删除](./failure-detection.mdx#at-most-one-pod-per-identity)（`--force --grace-period=0`）会直接移除对象，而进程可能还在运行；节点断电时更是连信号都没有。所以应用还必须做到被杀死后也能恢复。
troubleshooting:
  source: rg6l1f
  linted: cyibk0
  text: |-
    ## 故障排查

    | 现象 | 可能的原因 | 命令 |
    | --- | --- | --- |
    | 删除 Pod 总要等满宽限期 | PID 1 忽略 SIGTERM，或者钩子和应用收尾太慢 | `kubectl exec POD -- ps` |
    | 每次滚动更新都有请求失败：`502 Bad Gateway` 或 `Connection refused` | 没有 preStop 休眠、没有就绪探针，或者没有关闭连接 | `kubectl get deployment NAME -o yaml` |
    | Pod 几个小时都停在 `Terminating`，删不掉 | 通常是节点不可达 | `kubectl get nodes` |
    | 出现 `FailedPreStopHook` 事件 | 钩子的命令执行失败，或者镜像中没有这个命令 | `kubectl get events` |
    | 最后几行日志丢失 | 日志采集器不是边车容器，或者时间不够用 | `kubectl get pod POD -o yaml` |

    :::source

    课程笔记把“终止过程”分为六步，配图已经丢失（002-23）。其中用于收尾的“预定义步骤”就是 preStop 钩子（“终止前钩子”），等待的那段时间就是宽限期。以下说法需要更正：

    - “从 Service 中删除 Pod”并不是第一步，它与停止过程并行（002-25）。
    - “发送 SIGTERM 信号”是在 preStop 钩子之后，而不是最先，镜像还可以用 `STOPSIGNAL` 指定别的信号（002-28）。
    - 各节点的 kube-proxy 更新完规则之前，“新的请求”仍可能到达；如果已经没有就绪的端点，更新之后也可能到达（002-31）。
    - 终止过程并不保证“不会丢失任何数据”。SIGKILL、强制删除和节点故障都可能打断写入（002-36）。

    :::
quiz:
  source: blfc9b
  linted: u92yi1
  text: |-
    ## 测验

    [[1]]
summary:
  source: vumxmf
  linted: ftlw3m
  text: |-
    ## 面试题

    [[1]]

    连接固定在一个 Pod 上，它的所有请求也就都落在这个 Pod 上，其他 Pod 再空闲也无济于事。[负载均衡](./load-balancing.mdx)就从这里讲起。
further-reading:
  source: hzcs74
  linted: k85uzt
  text: |-
    ## 延伸阅读

    - [Pod 的终止](https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#pod-termination)
    - [容器生命周期钩子](https://kubernetes.io/docs/concepts/containers/container-lifecycle-hooks/)
    - [探索 Pod 及其端点的终止行为](https://kubernetes.io/docs/tutorials/services/pods-and-endpoint-termination-flow/)
    - [边车容器](https://kubernetes.io/docs/concepts/workloads/pods/sidecar-containers/)
