meta.description:
  source: 2podf4
  linted: dhsph0
  text: 就绪探针、存活探针和启动探针如何工作，多久才能发现故障，以及如何避免探针本身造成服务中断。
(top):
  source: iog3fe
  linted: dy8dcs
  text: |-
    团队的 `wiki` 没有响应了，`kubectl get pods` 却显示 `1/1 Running`。应用要是崩溃了，Kubernetes 早就把它重启了。可它是**卡死**（hang）了：进程卡住不动，也许是遇到了死锁。

    [[1]]

    默认情况下，Kubernetes 只知道进程还在不在，想知道更多，就得主动去问。**探针**（probe）是 kubelet 定期对容器执行的健康检查（002-47、004-72）。
(top)/explorable1.title:
  source: l7e4qe
  linted: v4sm6f
  text: 还在运行，却已卡死
(top)/explorable1.caption:
  source: gt1hob
  linted: 1zlh18
  text: 时间从左向右推进，每个表情代表一个请求。打开探针，对比一下。
(top)/explorable1.alt:
  source: tdr433
  linted: oq7gn0
  text: 应用先正常服务，随后卡死。有存活探针时，它在第三次失败后被杀死，然后恢复服务；没有探针则一直卡死。
(top)/explorable1.controls.probe.label:
  source: vt6szz
  linted: r09qz4
  text: 探针
(top)/explorable1.results.0.text:
  source: 3h4kwf
  linted: 02lt4r
  text: '**卡死 <<hungFor>> 秒后重启**。连续第三次失败时，kubelet 杀死了容器。'
(top)/explorable1.results.1.text:
  source: dssf5z
  linted: dem1bh
  text: '**一直卡死**。进程还在，所以 kubelet 看不出问题。'
liveness-should-this-container-be-restarted:
  source: ky0nku
  linted: m9y0gi
  text: |-
    ## 存活探针：重启卡死的容器

    应用不再工作时，**存活探针**（liveness probe）会让 kubelet 杀死容器（002-50）。下面这个 wiki 一分钟后就会卡死，探针每 10 秒向它发一个请求：

    [[1]]

    请求发往 Pod 的 IP 地址，状态码在 200 到 399 之间就算成功。这个路径要由应用自己提供，`/healthz` 只是惯用的名字。

    [[2]]

    `context deadline exceeded` 表示没有按时收到响应。失败一次可能只是偶然，所以 kubelet 等到连续失败三次（`x3`）才动手，这个次数就是 `failureThreshold`。

    [[3]]

    杀死容器后，和崩溃时一样按 Pod 的 [`restartPolicy`](./pods.mdx#what-a-restart-keeps) 处理：默认在同一个 Pod 里重启，设为 `Never` 则不再启动（002-51）。

    [[4]]
liveness-should-this-container-be-restarted/explorable1.title:
  source: nuub6w
  linted: vyp02x
  text: 存活探针统计连续失败的次数
liveness-should-this-container-be-restarted/explorable1.caption:
  source: dyni9e
  linted: zhap70
  text: 每个爱心代表一次成功的探测。`wiki` 先是卡顿了一下，后来卡死了。
liveness-should-this-container-be-restarted/explorable1.alt:
  source: l45vdk
  linted: dbxdky
  text: 短暂的卡顿让一次探测失败，下一次成功后计数清零。卡死则让探测连续失败三次，于是容器被杀死，重启后恢复服务。阈值为 1 时，卡顿也会导致容器被杀死。
liveness-should-this-container-be-restarted/explorable1.results.0.text:
  source: z03pnk
  linted: ipc42k
  text: '**卡顿一下，容器也被杀死了**，因为现在失败一次就够了。'
liveness-should-this-container-be-restarted/explorable1.results.1.text:
  source: 96spgb
  linted: ynz5od
  text: '**只有卡死才会导致重启**。卡顿之后，探测一成功，计数就清零了。'
how-long-detection-takes:
  source: bmhq5z
  linted: 7dck16
  text: |-
    ## 探测超时与故障发现耗时

    用户有多久用不了 wiki？卡死的应用不会响应，所以每次探测都要等满 `timeoutSeconds` 才算失败，默认是 1 秒。我们用的周期 10 秒、阈值 3 次，也都是默认值。

    最坏的情况是，探测刚成功，wiki 就卡死了。接下来的三次探测分别在 10、20、30 秒后开始，最后一次还要 1 秒才超时，一共 31 秒：

    > 故障发现耗时（最长）= `periodSeconds` × `failureThreshold` + `timeoutSeconds`

    这之后，容器还有一段用于退出的[宽限期](./termination.mdx#the-grace-period)，通常又是 30 秒。

    于是你可能想把探针调严。但 kubelet 分不清响应是来得晚，还是根本不会来，结果偏偏在最缺副本的时候，杀掉一个只是繁忙的副本。

    [[1]]

    超时时间应当长于应用健康时最慢的响应：

    [[2]]
how-long-detection-takes/explorable1.title:
  source: 6qtipt
  linted: 00stb8
  text: 超时太短，会把繁忙当成卡死
how-long-detection-takes/explorable1.caption:
  source: q35wej
  linted: doqijs
  text: 高峰期每个响应都要 3 秒，用户愿意等。拖尾表示一次探测等了多久。
how-long-detection-takes/explorable1.alt:
  source: iqt5s4
  linted: 7fqnwx
  text: 超时时间为 1 秒时，高峰期连续三次探测失败，正常工作的容器被杀死。改为 5 秒后，每次探测都能等到响应。
how-long-detection-takes/explorable1.results.0.text:
  source: 7fvd02
  linted: o23mb3
  text: '**故障是探针造成的**。它只等 1 秒，于是 kubelet 杀死了一个正常工作的容器。'
how-long-detection-takes/explorable1.results.1.text:
  source: mmvr1m
  linted: 2z9pny
  text: '**没有请求失败**。响应虽然慢，探针都等到了。'
startup-has-it-finished-starting:
  source: rp3tvg
  linted: 091a69
  text: |-
    ## 启动探针：保护启动慢的应用

    应用打开端口之前，超时时间再长也没用，因为连接被拒绝，探测立刻就失败了。假如 wiki 启动很慢：

    [[1]]

    调大 `failureThreshold`，每次卡死都会拖得更久。`initialDelaySeconds` 能推迟第一次探测，但即使容器很快就启动了，也要等这段时间过完才开始检查。

    **启动探针**（startup probe）给启动过程单独设一个时限，这两个问题就都没有了（002-56）。容器每次启动，它都反复探测，直到第一次成功，才交给其他探针。

    启动过程也可能卡死，所以失败 `failureThreshold` 次后，kubelet 就杀死容器（002-57），因此 `periodSeconds` × `failureThreshold` 就是**启动时限**。下图中每 3 秒探测一次，每个圆环代表剩余的一次机会。

    [[2]]

    没用完的时限不会造成任何延迟，所以可以按最长启动耗时的两倍左右来设：

    [[3]]
startup-has-it-finished-starting/explorable1.title:
  source: g5aq0n
  linted: 7sfccu
  text: 存活探针打断了缓慢的启动
startup-has-it-finished-starting/explorable1.caption:
  source: ocdmxs
  linted: 3swpts
  text: 现在 `wiki` 要 40 秒才能打开端口。斜坡表示启动的进度。
startup-has-it-finished-starting/explorable1.alt:
  source: lxnhv9
  linted: f2p67j
  text: 每次启动都在三次探测被拒绝后被杀死，离启动完成还差 10 秒，没有一个请求成功。
startup-has-it-finished-starting/explorable1.results.0.text:
  source: pp6tjd
  linted: 2ey0mt
  text: '**始终无法提供服务**。启动需要 40 秒，kubelet 却在 <<firstSigterm>> 秒时就杀死容器，一遍又一遍。'
startup-has-it-finished-starting/explorable2.title:
  source: sz9sid
  linted: 5geozl
  text: 启动时限必须长于启动耗时
startup-has-it-finished-starting/explorable2.alt:
  source: sxtx2d
  linted: 681znv
  text: wiki 启动需要 40 秒，其间存活探针暂停。时限不超过 30 秒时，容器每次启动都会因启动探针失败而被杀死。时限达到 45 秒或更长时，启动探针成功，存活探针接手。
startup-has-it-finished-starting/explorable2.controls.budget.label:
  source: 3cwrqb
  linted: efemzo
  text: 启动时限
startup-has-it-finished-starting/explorable2.controls.budget.format:
  source: odhkaj
  linted: btnxlv
  text: <<value>> 秒
startup-has-it-finished-starting/explorable2.results.0.text:
  source: 38bu6y
  linted: mpxyem
  text: 每次启动都被杀死
startup-has-it-finished-starting/explorable2.results.1.text:
  source: oh2cuj
  linted: eu3n2u
  text: 启动完成
events:
  source: v7i0dx
  linted: jy3st5
  text: |-
    ## 用事件排查 CrashLoopBackOff

    容器反复重启，是自己崩溃了，还是被探针杀死了？我们故意把路径写错：

    [[1]]

    `CrashLoopBackOff` 并不说明原因。它只表示 kubelet 正在等待下一次重启，等待时间一次比一次长，默认最长五分钟（002-16）。

    kubelet 会在 Pod 的**事件**（event）中报告失败的探测，`kubectl describe pod` 也会列出这些事件。上面的 404 说明服务进程已经起来了，只是没有这个路径。至于应用那边的情况，要看 `kubectl logs`。

    [[2]]
four-ways-to-check:
  source: p0b1dh
  linted: 04z1nd
  text: |-
    ## 探测机制：httpGet、tcpSocket、grpc 和 exec

    应用不支持 HTTP 怎么办？每种探针都可以把 `httpGet` 换成别的**探测机制**（mechanism）（002-52、002-55）：

    | 机制 | 字段 | 成功的标准 |
    | --- | --- | --- |
    | `tcpSocket` | `port` | 对方接受 TCP 连接 |
    | `grpc` | `port`，可选 `service` | gRPC（一种远程过程调用协议）的标准健康检查服务返回 `SERVING` |
    | `exec` | `command` | 命令在容器中执行，退出码为 0 |

    它们都能发现卡死吗？

    [[1]]

    进程卡住时，内核仍会替它接受连接，所以要选必须由应用自己响应的机制，比如用 `exec` 执行数据库自带的客户端。

    [[2]]
four-ways-to-check/explorable1.title:
  source: l2p3e6
  linted: dh0gdb
  text: 应用卡死了，端口却还开着
four-ways-to-check/explorable1.caption:
  source: emetsy
  linted: y9wnxh
  text: '`wiki` 又卡死了。`tcpSocket` 探针只是连一下它的端口。'
four-ways-to-check/explorable1.alt:
  source: kb0fs2
  linted: 6w7g8x
  text: 应用卡死，请求全部失败，tcpSocket 探针却一直成功。换成 httpGet 探针，失败三次后容器就会重启。
four-ways-to-check/explorable1.controls.mechanism.label:
  source: 8dsfuc
  linted: k9so4a
  text: 探测机制
four-ways-to-check/explorable1.results.0.text:
  source: phw9r6
  linted: azyauk
  text: '**卡死被发现了**，因为 `httpGet` 需要应用自己响应。'
four-ways-to-check/explorable1.results.1.text:
  source: 1h6qhz
  linted: t3y4lz
  text: '**探测全部成功，请求全部失败**。进程卡住了，内核仍在替它接受连接。'
readiness-should-this-pod-get-traffic:
  source: 8iff2e
  linted: x5b4c9
  text: |-
    ## 就绪探针：切走流量

    存活探针配得再好，出手也比较晚，何况有些故障重启也治不好。如果 wiki 还有一个副本 `wiki-2`，何不把请求发给它？

    Service 不会主动这么做，因为它只看 Pod 是否就绪（003-75），而没有定义的探针一律视为成功（002-53）。所以要加上**就绪探针**（readiness probe）。它失败期间，Pod 处于未就绪状态，但容器不会被杀死。

    [[1]]

    默认只要探测成功一次，Pod 就会恢复就绪，误判的代价很小，所以这种探针可以反应得快一些：

    [[2]]

    `READY` 已是 `0/1`，`RESTARTS` 却仍为 0，因为各个探针独立运行，存活探针还在累计失败次数。

    此时 Pod 的 `status` 中，名为 `Ready` 的**状态条件**（condition）是 `False`，状态条件的取值有 `True`、`False` 和 `Unknown` 三种。控制器随即在 EndpointSlice 中把这个 Pod 标记为未就绪，kube-proxy 就不再把新连接发给它（002-54）。已建立的连接照常工作，你也仍能通过 Pod 自己的地址调试它。

    [[3]]
readiness-should-this-pod-get-traffic/explorable1.title:
  source: u7xsk5
  linted: h7c1w3
  text: 就绪探针切走流量
readiness-should-this-pod-get-traffic/explorable1.caption:
  source: 6mdfep
  linted: wwdrz4
  text: 现在有两个 Pod，其中 `wiki` 卡死了。箭头指向收到请求的 Pod。
readiness-should-this-pod-get-traffic/explorable1.alt:
  source: puntxp
  linted: 58pmax
  text: 两个 Pod 中有一个卡死。就绪探测失败两次后，请求全部发往另一个 Pod。
readiness-should-this-pod-get-traffic/explorable1.controls.probe.label:
  source: g5ej0k
  linted: q8vzgw
  text: 就绪探针
readiness-should-this-pod-get-traffic/explorable1.results.0.text:
  source: ajh6o3
  linted: vkdxmu
  text: '**失败两次后，请求全部由 `wiki-2` 处理**。卡死的容器不会重启。'
readiness-should-this-pod-get-traffic/explorable1.results.1.text:
  source: tc02pu
  linted: '203524'
  text: '**始终有一半的请求失败**，因为卡死的 Pod 仍被视为就绪。'
what-probes-cannot-repair:
  source: pqhqqb
  linted: 4fmdff
  text: |-
    ## 每种探针该检查什么

    只要副本不是同时出故障，切走流量就管用。但假设健康检查会查询数据库之类的**共享依赖**（shared dependency）。它一出故障，所有副本的探测就会同时失败。

    [[1]]

    如果查数据库的是存活探针，所有副本都会被白白杀死。如果是就绪探针，所有副本都会从 Service 中摘除，客户端连错误页面都看不到，连接直接被拒绝。只有所有请求都离不开数据库时，这才可以接受。否则副本应当保持就绪，只让用到数据库的请求失败。

    三种探针的字段相同，区别在于失败后如何处理（002-49）。所以，每种探针只检查它的处理方式能解决的问题：

    | 探针 | 持续失败时 | 应该检查 |
    | --- | --- | --- |
    | 启动探针 | 杀死容器 | 通常与存活探针相同 |
    | 存活探针 | 杀死容器 | 进程本身，不涉及外部 |
    | 就绪探针 | 不再收到新流量 | 这个副本现在能否提供服务 |

    [[2]]
what-probes-cannot-repair/explorable1.title:
  source: lfputp
  linted: qnowso
  text: 共享依赖让所有副本同时失败
what-probes-cannot-repair/explorable1.caption:
  source: 0sge9j
  linted: zlhupb
  text: 数据库宕机了。其实没有它，两个 Pod 也能正常返回页面。
what-probes-cannot-repair/explorable1.alt:
  source: po0tkk
  linted: yx4qrg
  text: 如果由存活探针检查数据库，两个 Pod 会被反复杀死；如果由就绪探针检查，两个都会从 Service 中摘除。两种情况下都有请求失败，而探针都不检查数据库时，请求全部成功。
what-probes-cannot-repair/explorable1.controls.tester.label:
  source: 2rnaic
  linted: vip407
  text: 谁检查数据库
what-probes-cannot-repair/explorable1.controls.tester.options.0.label:
  source: p0jp1y
  linted: ltkpgj
  text: 存活探针
what-probes-cannot-repair/explorable1.controls.tester.options.1.label:
  source: ojhbgp
  linted: tlmrxp
  text: 就绪探针
what-probes-cannot-repair/explorable1.controls.tester.options.2.label:
  source: w48rmz
  linted: ir90td
  text: 都不查
what-probes-cannot-repair/explorable1.results.0.text:
  source: 8arfu5
  linted: jgp5pl
  text: '**两个 Pod 都被反复杀死**，而重启是修不好数据库的。'
what-probes-cannot-repair/explorable1.results.1.text:
  source: edjih5
  linted: iu1olw
  text: '**两个 Pod 都从 Service 中摘除了**，数据库恢复之前，请求全部失败。'
what-probes-cannot-repair/explorable1.results.2.text:
  source: qsq414
  linted: pog1pd
  text: '**页面都能正常打开**。探针只检查副本自身。'
stop-a-broken-release:
  source: m76ytj
  linted: jj1dxw
  text: |-
    ## 生产环境：用探针保障发布

    每个服务进程都应该配就绪探针，因为[滚动更新](./deployments.mdx)会等它成功。只有重启能治好的故障，才值得加存活探针；如果启动可能很慢，再配上启动探针。下面这家网店三种都有：

    [[1]]

    1.2 版能启动，但请求全都失败。没有就绪探针的话，它会把两个健康的 Pod 都换掉。现在有了探针，发布试试：

    [[2]]

    新 Pod 始终不就绪，所以两个旧 Pod 继续提供服务。

    要为启动慢的应用调整探针，可以试试这些设置如何配合：

    [[3]]
stop-a-broken-release/explorable1.title:
  source: 3cehh4
  linted: k6hd9t
  text: 存活探针杀死了健康的应用
stop-a-broken-release/explorable1.caption:
  source: ir66jc
  linted: xtulht
  text: 拖动任意一个滑块，结束重启循环。再改用启动探针试试。
stop-a-broken-release/explorable1.alt:
  source: cqvmaj
  linted: e07jpc
  text: 一个容器的时间线，标出了各次探测和发给它的请求。如果应用启动完成前探测失败的次数太多，kubelet 就会杀死它，启动又得从头开始。
stop-a-broken-release/explorable1.controls.start.label:
  source: qgmbfu
  linted: 737q8e
  text: 启动耗时
stop-a-broken-release/explorable1.controls.start.format:
  source: odhkaj
  linted: btnxlv
  text: <<value>> 秒
stop-a-broken-release/explorable1.controls.period.label:
  source: tng9fx
  linted: ktxg8n
  text: 存活探针 periodSeconds
stop-a-broken-release/explorable1.controls.threshold.label:
  source: r52g9k
  linted: j16sxm
  text: 存活探针 failureThreshold
stop-a-broken-release/explorable1.controls.startup.label:
  source: xpf60f
  linted: 6h8gvf
  text: 启动探针
stop-a-broken-release/explorable1.readouts.0.label:
  source: qg3zif
  linted: kntj53
  text: 重启次数
stop-a-broken-release/explorable1.results.0.text:
  source: 80pb0t
  linted: p5n3uq
  text: '**没有重启**。启动探针最多可以尝试 15 次，存活探针要等它成功后才开始。'
stop-a-broken-release/explorable1.results.1.text:
  source: ia6177
  linted: t5roq5
  text: '**没有重启**。应用及时完成了启动。在生产环境中，应当用启动探针为它留出这段时间。'
stop-a-broken-release/explorable1.results.2.text:
  source: yak08c
  linted: s3uqje
  text: '**勉强赶上**。kubelet 在 <<firstSigterm>> 秒后杀死了容器，但后来有一次启动刚好及时完成。'
stop-a-broken-release/explorable1.results.3.text:
  source: nhu43j
  linted: 8fou50
  text: '**反复重启**。应用只差一点就能响应，容器却在第 <<firstSigterm>> 秒被杀死了。'
stop-a-broken-release/explorable1.results.4.text:
  source: ut2736
  linted: x7anbf
  text: '**反复重启**。应用启动需要 <<start>> 秒，容器却在第 <<firstSigterm>> 秒就被杀死了。'
more-practice:
  source: 9fdn2f
  linted: j22son
  text: |-
    ## 更多练习

    [[1]]
troubleshooting:
  source: quvc43
  linted: ptbzf1
  text: |-
    ## 故障排查

    | 现象 | 可能的原因 | 命令 |
    | --- | --- | --- |
    | `Running`、`READY 0/1`，没有重启：`Readiness probe failed`、`HTTP probe failed with statuscode` | 就绪探针或启动探针一直失败 | `kubectl describe pod POD`，查找 `Unhealthy` 事件 |
    | 应用还没起来就重启：`Liveness probe failed` 或 `Startup probe failed` | 没有启动探针，或启动时限太短 | `kubectl logs POD --previous` |
    | 所有副本同时重启，或同时变为未就绪 | 探针检查了共享依赖 | `kubectl get events` |
    | 事件中出现 `connection refused` | 端口写错了，或应用还没开始监听 | `kubectl get pod POD -o yaml` |
    | 事件中出现 `context deadline exceeded`：`Client.Timeout exceeded while awaiting headers` | 应用卡死，或响应时间超过 `timeoutSeconds` | `kubectl logs POD` |
    | 卡死的 Pod 仍然就绪 | 没有探针，或只用了 `tcpSocket` | `kubectl describe pod POD` |

    :::source

    课程笔记介绍了三种探针：就绪探针、存活探针和启动探针。其中所说的“自动重启”要在失败 `failureThreshold` 次之后才会发生，而且受 `restartPolicy` 约束。以下说法需要更正：

    - 探针并不能“自动修复任何问题”，它只会重启容器，或者把容器标记为未就绪（002-48）。
    - 启动探针并非“只……运行一次”。容器每次启动，它都会反复探测，直到成功（002-58）。
    - 笔记列出了 HTTP、TCP 和命令三种机制。第四种机制 `grpc` 从 1.27 起已是稳定特性（002-52、002-55）。

    :::
quiz:
  source: blfc9b
  linted: u92yi1
  text: |-
    ## 测验

    [[1]]
summary:
  source: eh3ovv
  linted: 243vi6
  text: |-
    ## 面试题

    [[1]]

    有了探针，Pod 的启动安全了，结束却还不安全：每次发布，仍有几个请求因为发到被删除的 Pod 上而丢失。[优雅终止](./termination.mdx)能保住它们。学完它，就可以测试[你自己的服务](./capstone.mdx)了。
further-reading:
  source: qavh2u
  linted: aptfs9
  text: |-
    ## 延伸阅读

    - [配置存活探针、就绪探针和启动探针](https://kubernetes.io/docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/)
    - [Pod 的生命周期](https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/)
    - [EndpointSlice](https://kubernetes.io/docs/concepts/services-networking/endpoint-slices/)
