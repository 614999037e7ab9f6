meta.description:
  source: 2podf4
  linted: dhsph0
  text: 就绪探针、存活探针和启动探针如何工作，多久才能发现故障，以及如何避免探针本身造成服务中断。
(top):
  source: vrqkxq
  linted: tjsa9w
  text: |-
    茶叶店的员工把笔记记在一个 wiki 里，它由你运维，却不是你写的。它以前时不时卡死，而 Kubernetes 毫无反应，因为默认情况下，它只知道进程还在不在。于是同事加了一个**探针**（probe），即 kubelet 定期对容器执行的健康检查（002-47、004-72）。今天，wiki 却根本起不来了。

    [[1]]

    这个**存活探针**（liveness probe）每 10 秒（`periodSeconds`）检查一次，连续失败三次（`failureThreshold`）就杀死容器，可 wiki 现在启动要 40 秒。

    [[2]]
(top)/explorable1.title:
  source: 3cehh4
  linted: k6hd9t
  text: 存活探针杀死了健康的应用
(top)/explorable1.caption:
  source: bum8sp
  linted: ixzupe
  text: 拖动任意一条线，结束重启循环。再改用启动探针试试。
(top)/explorable1.alt:
  source: cqvmaj
  linted: e07jpc
  text: 一个容器的时间线，标出了各次探测和发给它的请求。如果应用启动完成前探测失败的次数太多，kubelet 就会杀死它，启动又得从头开始。
(top)/explorable1.controls.start.label:
  source: qgmbfu
  linted: 737q8e
  text: 启动耗时
(top)/explorable1.controls.start.format:
  source: odhkaj
  linted: btnxlv
  text: <<value>> 秒
(top)/explorable1.controls.period.label:
  source: tng9fx
  linted: ktxg8n
  text: 存活探针 periodSeconds
(top)/explorable1.controls.threshold.label:
  source: r52g9k
  linted: j16sxm
  text: 存活探针 failureThreshold
(top)/explorable1.controls.startup.label:
  source: xpf60f
  linted: 6h8gvf
  text: 启动探针
(top)/explorable1.readouts.0.label:
  source: qg3zif
  linted: kntj53
  text: 重启次数
(top)/explorable1.results.0.text:
  source: 80pb0t
  linted: p5n3uq
  text: '**没有重启**。启动探针最多可以尝试 15 次，存活探针要等它成功后才开始。'
(top)/explorable1.results.1.text:
  source: ia6177
  linted: t5roq5
  text: '**没有重启**。应用及时完成了启动。在生产环境中，应当用启动探针为它留出这段时间。'
(top)/explorable1.results.2.text:
  source: yak08c
  linted: s3uqje
  text: '**勉强赶上**。kubelet 在 <<firstSigterm>> 秒后杀死了容器，但后来有一次启动刚好及时完成。'
(top)/explorable1.results.3.text:
  source: nhu43j
  linted: 8fou50
  text: '**反复重启**。应用只差一点就能响应，容器却在第 <<firstSigterm>> 秒被杀死了。'
(top)/explorable1.results.4.text:
  source: ut2736
  linted: x7anbf
  text: '**反复重启**。应用启动需要 <<start>> 秒，容器却在第 <<firstSigterm>> 秒就被杀死了。'
liveness-should-this-container-be-restarted:
  source: j0dhee
  linted: 8gkbou
  text: |-
    ## 存活探针：该不该重启这个容器？

    为什么不干脆去掉探针？回到还没有它的时候看看。这个 `wiki` 5 秒就能启动，再过一分钟就会卡死：

    [[1]]

    它已经卡死四分钟了，每一列看起来却都正常。自己测一测：先用只建立连接的 `nc -z`，再发一个请求：

    [[2]]

    连端口都是通的，因为进程卡住时，内核仍会替它接受连接。只有请求才能暴露问题。存活探针让 kubelet 替你发这个请求，持续失败就杀死容器（002-50）：

    [[3]]

    kubelet 访问 Pod 的 IP 地址，状态码在 200 到 399 之间就算成功。这个路径要由应用自己提供，`/healthz` 只是惯用的名字。

    [[4]]

    `context deadline exceeded` 表示在 `timeoutSeconds`（默认为 1）内没有收到响应。第三次失败（`x3`）后，kubelet 杀死了容器。接下来和崩溃时一样，按 Pod 的 [`restartPolicy`](./pods.mdx#the-sandbox-holds-the-pod-together) 处理：默认在同一个 Pod 里重启，反复失败则间隔越来越长（002-51、002-16）。

    [[5]]
liveness-should-this-container-be-restarted/explorable1.title:
  source: ufb2uw
  linted: en6e69
  text: 连续失败三次
liveness-should-this-container-be-restarted/explorable1.caption:
  source: 7s40zl
  linted: cr6tp1
  text: 去掉探针，看看卡死还能不能结束。
liveness-should-this-container-be-restarted/explorable1.alt:
  source: tdr433
  linted: oq7gn0
  text: 应用先正常服务，随后卡死。有存活探针时，它在第三次失败后被杀死，然后恢复服务；没有探针则一直卡死。
liveness-should-this-container-be-restarted/explorable1.controls.probe.label:
  source: sbxr1v
  linted: q1ww7h
  text: 存活探针
liveness-should-this-container-be-restarted/explorable1.results.0.text:
  source: 3c8k27
  linted: ml3fi0
  text: '**<<hungFor>> 秒后重启**。连续第三次失败后，kubelet 杀死了容器。'
liveness-should-this-container-be-restarted/explorable1.results.1.text:
  source: dssf5z
  linted: dem1bh
  text: '**一直卡死**。进程还在，所以 kubelet 看不出问题。'
how-long-detection-takes:
  source: ywzwlc
  linted: 837t26
  text: |-
    ### 多久才能发现故障

    最坏的情况是，探测刚成功，wiki 就卡死了。接下来的三次探测分别在 10、20、30 秒后开始，最后一次还要 1 秒才超时，一共 31 秒：

    > 故障发现耗时（最长）= `periodSeconds` × `failureThreshold` + `timeoutSeconds`

    之后容器还有一段用于退出的[宽限期](./termination.mdx#the-grace-period)，我们的清单把它从 30 秒缩短到了 2 秒。别把探针调得太严，否则它会把一时繁忙当成卡死，偏偏在最缺副本的时候杀掉一个。
startup-has-it-finished-starting:
  source: uiicpv
  linted: 7clin3
  text: |-
    ## 启动探针：启动完成了吗？

    几个月后，wiki 的内容多了，加载页面需要 40 秒。探针没人动过：

    [[1]]

    这就是开头图中的循环。wiki 还没打开端口，所以报错变成了 `connection refused`，但 kubelet 对各种失败一视同仁。每次启动只有大约 30 秒，而它需要 40 秒。

    可以调大 `failureThreshold`，但每次卡死都会拖得更久。也可以用 `initialDelaySeconds` 推迟探测，但即使容器很快启动，整段延迟里也没有任何检查。

    **启动探针**（startup probe）给启动过程单独设一个时限（002-56）。容器每次启动，它都反复探测，第一次成功后就停止，其他探针这才开始。如果它先失败了 `failureThreshold` 次，kubelet 就杀死容器（002-57）。因此 `failureThreshold` × `periodSeconds` 就是**启动时限**，这里是 90 秒：

    [[2]]

    wiki 用 42 秒就起来了，一次也没重启。只有启动不成功才会耗尽时限，不妨按最长启动耗时的两倍来设。

    [[3]]
startup-has-it-finished-starting/explorable1.title:
  source: p6vi6a
  linted: 2l4jxv
  text: 留出 90 秒的两种办法
startup-has-it-finished-starting/explorable1.caption:
  source: tyjwvs
  linted: hnkqmh
  text: 这一次 `wiki` 很早就启动完成，随后卡死。哪种方式发现得更早？
startup-has-it-finished-starting/explorable1.alt:
  source: t413k0
  linted: zf2gvm
  text: 应用一启动完成，启动探针就交给存活探针。使用初始延迟时，90 秒内没有任何探测，卡死的时间长得多。
startup-has-it-finished-starting/explorable1.controls.wait.label:
  source: 0i5rvo
  linted: rto1k8
  text: 等待方式
startup-has-it-finished-starting/explorable1.controls.wait.options.0.label:
  source: qntki5
  linted: ql8ni2
  text: 启动探针
startup-has-it-finished-starting/explorable1.controls.wait.options.1.label:
  source: hplx4r
  linted: gtbm98
  text: 初始延迟
startup-has-it-finished-starting/explorable1.results.0.text:
  source: dj5dfb
  linted: l73afu
  text: '**卡死了 <<hungFor>> 秒**。应用一启动完成，存活探针就接手了。'
startup-has-it-finished-starting/explorable1.results.1.text:
  source: rxgx5h
  linted: xa1zpi
  text: '**卡死了 <<hungFor>> 秒**。不管应用启动得多早，延迟期间都不会探测。'
readiness-should-this-pod-get-traffic:
  source: afrwc0
  linted: otm3m6
  text: |-
    ## 就绪探针：该不该给这个 Pod 发流量？

    每次卡死，员工仍要等到重启完成才能用。加一个健康的副本 `spare`，在两者前面放一个 Service，趁 `wiki` 卡死时发六个请求：

    [[1]]

    Service 还在使用卡死的 Pod，因为它只看 Pod 是否就绪（003-75）。是否就绪由专门的探针判断，而没有定义的探针一律视为成功（002-53）。

    **就绪探针**（readiness probe）失败时，kubelet 只是把容器标记为未就绪，直到探测再次成功。误判的代价很小，所以可以让它在几秒内就作出反应：

    [[2]]

    六个请求都成功了。`READY` 已降为 `0/1`，`RESTARTS` 却还是 0，因为两种探针各自独立运行：就绪探针已经把流量切走，存活探针还在累计失败次数。

    [[3]]

    kubelet 通过 `Ready` 上报结果，它是 Pod 的**状态条件**（condition）之一。状态条件记录在 `status` 中，各有名称，取值为 `True`、`False` 或 `Unknown`。它变成 `False` 后，控制器把端点标记为未就绪，kube-proxy 再把它从转发规则中摘除。受影响的只有发往 Service 的新连接（002-54）。已建立的连接照常工作，你也仍能通过 Pod 自己的 IP 地址调试它。
readiness-should-this-pod-get-traffic/explorable1.title:
  source: u7xsk5
  linted: 0j0g62
  text: 就绪探针让流量转移
readiness-should-this-pod-get-traffic/explorable1.caption:
  source: 88cjo7
  linted: 8zuqri
  text: 去掉探针，观察发往 `wiki` 的请求。
readiness-should-this-pod-get-traffic/explorable1.alt:
  source: kmtzxx
  linted: 3a2czz
  text: 两个 Pod 中有一个卡死。就绪探测失败两次后，请求全部发往另一个 Pod。没有探针时，发往卡死 Pod 的请求持续失败。
readiness-should-this-pod-get-traffic/explorable1.controls.probe.label:
  source: g5ej0k
  linted: q8vzgw
  text: 就绪探针
readiness-should-this-pod-get-traffic/explorable1.results.0.text:
  source: a27ms2
  linted: 8hy42l
  text: '**失败两次后，请求全部由 `spare` 处理**。卡死的容器不会被重启。'
readiness-should-this-pod-get-traffic/explorable1.results.1.text:
  source: tc02pu
  linted: 0ppocx
  text: '**一半的请求持续失败**，因为卡死的 Pod 仍被视为就绪。'
stop-a-broken-release:
  source: dfg3t6
  linted: ej96b8
  text: |-
    ### 拦住有问题的版本

    从不卡死的应用也需要这种探针，因为滚动更新会等它成功。茶叶店的 1.2 版能启动，但顾客的请求全都失败，它自己的 `/ready` 检查也通不过。把它发布到还没有探针的 `web`：

    [[1]]

    发布成功了，店却关门了。清单里写的仍是 1.1，给它加上就绪探针，再发布一次：

    [[2]]

    新 Pod 始终不就绪。它收不到流量，Deployment 保留着两个旧 Pod，顾客用的仍是 1.1 版。
what-probes-cannot-repair:
  source: faygfa
  linted: 4t1ikb
  text: |-
    ## 每种探针该检查什么

    三种探针的字段相同，区别在于失败后如何处理（002-49）。这种处理能解决什么问题，就只检查什么：

    | 探针 | 持续失败时 | 应该检查 |
    | --- | --- | --- |
    | 存活探针 | 杀死容器。 | 进程本身，不涉及容器之外的东西 |
    | 启动探针 | 杀死容器。 | 通常同上，按最长的启动耗时留足时间 |
    | 就绪探针 | Pod 不再收到新的 Service 流量。 | 这个副本现在能否提供服务 |

    每个服务进程都应该配就绪探针。只有重启能治好的故障，才值得加存活探针；如果启动可能很慢，再配上启动探针。

    你可能想让 `/healthz` 检查得全面些，顺便查一下数据库。可这样一来，数据库一出故障，所有副本就会同时被杀死，一遍又一遍，而重启是修不好数据库的。

    把共同的依赖放进就绪探针，同样要三思。虽然不会重启，但**所有副本会同时从 Service 中摘除**，客户端连错误页面都看不到，连接直接被拒绝，用不到数据库的请求也不例外。只有缺了依赖就没有请求能成功，才把它纳入检查。否则就保持就绪，只让用到它的请求失败。

    [[1]]
four-ways-to-check:
  source: z1mft6
  linted: tvtxjt
  text: |-
    ### 应用不支持 HTTP 怎么办

    除了 `httpGet`，每种探针还有三种机制可选（002-52、002-55）：

    | 机制 | 字段 | kubelet 的做法 | 成功的标准 |
    | --- | --- | --- | --- |
    | `tcpSocket` | `port` | 建立 TCP 连接 | 对方接受连接 |
    | `grpc` | `port`，可选 `service` | 调用 gRPC（一种远程过程调用协议）的标准健康检查服务 | 响应为 `SERVING` |
    | `exec` | `command` | 在容器中执行命令 | 退出码为 0 |

    要选必须由应用来响应的机制，比如用 `exec` 执行数据库自带的客户端。`tcpSocket` 和 `nc` 一样，发现不了 wiki 卡死。
more-practice:
  source: 9fdn2f
  linted: j22son
  text: |-
    ## 更多练习

    [[1]]
troubleshooting:
  source: kemyx4
  linted: gkjsto
  text: |-
    ## 故障排查

    | 现象 | 可能的原因 | 命令 |
    | --- | --- | --- |
    | `Running`、`READY 0/1`，没有重启：`Readiness probe failed`、`HTTP probe failed with statuscode` | 就绪探针或启动探针一直失败 | `kubectl describe pod POD`，查找 `Unhealthy` 事件 |
    | 应用还没起来就重启：`Liveness probe failed` 或 `Startup probe failed` | 没有启动探针，或启动时限太短 | `kubectl logs POD --previous` |
    | 所有副本同时重启 | 存活探针检查了共同的依赖 | `kubectl get events` |
    | 所有副本同时变为未就绪 | 就绪探针检查了共同的依赖 | `kubectl get events` |
    | 事件中出现 `connection refused` | 端口写错了，或应用还没开始监听 | `kubectl get pod POD -o yaml` |
    | 事件中出现 `context deadline exceeded`：`Client.Timeout exceeded while awaiting headers` | 应用卡死，或响应时间超过 `timeoutSeconds` | `kubectl logs POD` |
    | 卡死的 Pod 仍然就绪 | 没有探针，或只用了 `tcpSocket` | `kubectl describe pod POD` |
summary:
  source: fbd3ma
  linted: 71t2if
  text: |-
    ## 小结

    - 所有探针都由 kubelet 执行。没有定义的探针视为成功。
    - 就绪探针失败时，Pod 不再收到新的 Service 流量，[滚动更新](./deployments.mdx)也会停住，但不会引起任何重启。
    - 存活探针或启动探针失败时，容器会被杀死，之后怎么做由 `restartPolicy` 决定。
    - 故障发现耗时最长为 `periodSeconds` × `failureThreshold`，如果是卡死，还要加上超时时间。
    - 启动慢的应用要用启动探针保护，存活探针不要检查依赖。

    有了探针，Pod 的启动安全了，结束却还不安全：每次发布，仍有几个请求丢在被删除的 Pod 上。[优雅退出](./termination.mdx)能保住它们。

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
further-reading:
  source: qavh2u
  linted: aptfs9
  text: |-
    ## 延伸阅读

    - [配置存活探针、就绪探针和启动探针](https://kubernetes.io/docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/)
    - [Pod 的生命周期](https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/)
    - [EndpointSlice](https://kubernetes.io/docs/concepts/services-networking/endpoint-slices/)
