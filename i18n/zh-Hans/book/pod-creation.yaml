meta.description:
  source: awhz1n
  linted: 3f8yma
  text: 从 kubectl apply 到 Pod 运行并就绪的每一步，如何判断 Pod 卡在哪一步，以及 kubelet 之后还做什么。
(top):
  source: hjnayk
  linted: 0u2l0e
  text: |-
    `kubectl apply` 立刻输出了 `created`，可一分钟过去，应用还没运行起来。整个过程有五步，kubectl 只见到了前两步。后面还有哪几步？你的 Pod 又卡在哪一步？

    [[1]]
(top)/explorable1.title:
  source: h1f5dp
  linted: gv3ywr
  text: 从 kubectl 到 Running 的五步
(top)/explorable1.caption:
  source: upxagq
  linted: 296es4
  text: 注意每一步都会回到 API 服务器。
(top)/explorable1.alt:
  source: z818cj
  linted: 6gakkb
  text: API 服务器检查 Deployment，etcd 把它存下来。控制器创建 Pod，调度器选择节点，该节点的 kubelet 启动 Pod。
(top)/explorable1.pictures.0.label:
  source: ie301g
  linted: tcwml0
  text: Deployment
(top)/explorable1.results.0.text:
  source: gbijkt
  linted: q7qpbi
  text: '**Pod 运行起来了**，而 kubectl 在第 2 步之后就已经退出。'
from-kubectl:
  source: 3wynph
  linted: g2oc61
  text: |-
    ## API 服务器检查并存储

    我们全程跟踪一个 Pod。它有一个卷、一个 Init 容器和一个就绪探针（002-09）。它还有个毛病，卷要用的 ConfigMap 还没创建：

    [[1]]

    kubectl 把清单发给了 [API 服务器](./api-server.mdx)，由它检查你是谁（认证）、是否有权创建（鉴权），以及对象是否符合集群的规则（准入控制），然后把 Deployment 存入 etcd（002-10）。`created` 的意思仅此而已。这些检查都不管 ConfigMap 和镜像是否存在。
created-and-bound:
  source: fnb1ne
  linted: 50dbaj
  text: |-
    ## 控制器创建 Pod，调度器绑定节点

    走完这两步，还没有 Pod。从这里开始，每个组件都通过[监听](./components.mdx#the-control-plane-and-the-nodes) API 服务器得知自己的任务，再把结果写回去。

    Deployment [控制器](./controllers.mdx)创建 ReplicaSet，ReplicaSet 控制器再创建 Pod（002-17、002-18）。这个请求和你的请求一样要过检查，所以也可能遭到拒绝，比如违反了 [ResourceQuota 或 LimitRange](./tenancy.mdx)，它们分别限定命名空间和容器最多能申请多少资源。被拒绝的 Pod 不会存下来，所以要到 ReplicaSet 的事件里找报错。

    存下来的 Pod 处于 `Pending`，还没有节点。[调度器](./scheduler.mdx)先过滤节点，再给剩下的打分，最后把 Pod 绑定到最优的节点，也就是设置它的 `spec.nodeName`（000-38、002-11、002-12）。我们的 Pod 走到哪了？

    [[1]]

    `NODE` 有了，说明控制平面的工作已经做完。但 `IP` 还没有，而且一直没有。
on-the-node:
  source: m524ue
  linted: glum8c
  text: |-
    ## kubelet 挂载卷

    第五步归 kubelet，它负责运行节点上的 Pod（000-15）。调度器并不会调用它。每个 kubelet 都自己监听 `spec.nodeName` 为本节点的 Pod（004-69、004-43），所以刚刚断开连接的节点仍可能分到 Pod，却不会启动它们。

    kubelet 首先挂载 Pod 的卷（004-70），全部挂载好之前，不会为这个 Pod 启动任何东西。

    [[1]]

    可见 `Init:0/1` 这个状态容易误导人，Init 容器根本还没启动。没有 Init 容器的 Pod 会显示 `ContainerCreating`，同样含糊。原因要看事件，`kubectl describe pod` 也会列出它们：

    [[2]]

    补上缺少的东西，kubelet 下一次尝试就成功了：

    [[3]]
on-the-node/explorable1.title:
  source: 6fzhcz
  linted: 4tz5ol
  text: 一切都在等卷
on-the-node/explorable1.caption:
  source: m3ofql
  linted: ygwe63
  text: 上一条变绿，下一条才开始。试着创建 ConfigMap。
on-the-node/explorable1.alt:
  source: k8f333
  linted: 5x9s9t
  text: Pod 已完成调度，但没有 ConfigMap，就一直没有沙箱。有了 ConfigMap 之后，沙箱、Init 容器、应用和就绪探针依次跟上。
on-the-node/explorable1.controls.settings.label:
  source: vgnkfe
  linted: vpx63x
  text: ConfigMap
on-the-node/explorable1.controls.settings.options.0.label:
  source: cr2two
  linted: l50lx9
  text: 不存在
on-the-node/explorable1.controls.settings.options.1.label:
  source: fp9de9
  linted: vaa0r7
  text: 3 秒后创建
on-the-node/explorable1.results.0.text:
  source: l70bin
  linted: lbws9r
  text: '**什么都没启动**。没有卷，Pod 连沙箱都不会有。'
on-the-node/explorable1.results.1.text:
  source: 8q1sot
  linted: 60vek9
  text: '**同一个 Pod 继续往下走**，因为 kubelet 一直在重试挂载。'
sandbox:
  source: ge7ey4
  linted: gz6ddq
  text: |-
    ## 运行时创建沙箱：CRI 与 CNI

    现在 nginx 还没启动，Pod 却已经有了地址。地址是哪来的？kubelet 自己不运行任何容器（004-67），而是通过名为**容器运行时接口**（CRI）的 API，向容器运行时（这里是 containerd）发请求。

    [[1]]

    第一个请求是创建[沙箱](./pods.mdx#the-sandbox-holds-the-pod-together)，也就是 Pod 中各容器将要共用的 Linux 命名空间，由 pause 容器持有。运行时创建好这些命名空间，再调用 [CNI 插件](./cni.mdx)，为 Pod 配置网络接口和 IP 地址（003-11）。如果插件在该节点上出错，Pod 就停在这一步，并产生 `FailedCreatePodSandBox` 事件。
sandbox/figure1.caption:
  source: x16zll
  linted: y2mail
  text: kubelet 决定该做什么，运行时负责执行。调用网络插件的是运行时，而不是 kubelet。
sandbox/figure1.alt:
  source: 043r55
  linted: hi73a4
  text: kubelet 请求运行时创建沙箱。运行时调用网络插件，插件返回 IP 地址。随后 kubelet 请求运行时拉取镜像、创建容器并启动容器。
sandbox/figure1.lanes.1:
  source: 7txofz
  linted: irriio
  text: 运行时
sandbox/figure1.lanes.2:
  source: mu2cfb
  linted: h7n17n
  text: 插件
sandbox/figure1.messages.1.label:
  source: n6f3dq
  linted: ph3qbf
  text: 配置网络
sandbox/figure1.messages.2.label:
  source: jex36i
  linted: ar6qv7
  text: IP 地址
containers-start-one-at-a-time:
  source: e0sktf
  linted: 3up9hi
  text: |-
    ## 逐个拉取、创建并启动容器

    另外三个请求对每个容器都要重复一遍：拉取镜像，用镜像创建容器，再启动容器（002-13、002-21、002-22）。默认情况下，节点上已有的镜像不再拉取，除非标签是 `latest`，或者标签和摘要都没写。也可以把容器的 `imagePullPolicy` 设为 `Always`（总是拉取）或 `Never`（从不拉取）。

    Init 容器先运行，前一个成功退出，后一个才开始；[原生边车容器](./pods.mdx#before-and-beside-the-application)例外，只需启动即可。然后按顺序轮到普通容器。这时 kubelet 会等每个镜像拉取结束，也会等 `postStart` 钩子（与 preStop 相对）执行完，但不会等应用启动好，所以不能靠这个顺序来保证依赖关系。即使某次拉取失败，它也会继续处理下一个容器。

    [[1]]
containers-start-one-at-a-time/explorable1.title:
  source: h9gv2f
  linted: xzlxcb
  text: Pod 停在第一个故障处
containers-start-one-at-a-time/explorable1.caption:
  source: 54qjzp
  linted: 24owp8
  text: 第一条始终没有变绿的是哪条？
containers-start-one-at-a-time/explorable1.alt:
  source: 67omle
  linted: bph3p2
  text: Init 容器失败、镜像标签写错、就绪探针失败，会让 Pod 停在越来越靠后的阶段。没有故障时，Pod 最终就绪。
containers-start-one-at-a-time/explorable1.controls.fault.label:
  source: qu3ros
  linted: 2tz5r0
  text: 故障位置
containers-start-one-at-a-time/explorable1.controls.fault.options.0.label:
  source: zdk3lk
  linted: r1u71o
  text: Init
containers-start-one-at-a-time/explorable1.controls.fault.options.1.label:
  source: z4ccyv
  linted: s8v7dc
  text: 镜像
containers-start-one-at-a-time/explorable1.controls.fault.options.2.label:
  source: vt6szz
  linted: r09qz4
  text: 探针
containers-start-one-at-a-time/explorable1.controls.fault.options.3.label:
  source: l8gb6j
  linted: u5orcf
  text: 无
containers-start-one-at-a-time/explorable1.results.0.text:
  source: olu5nj
  linted: 24lccl
  text: '**状态是 `<<status>>`，且已就绪**，因为每个阶段都成功了。'
containers-start-one-at-a-time/explorable1.results.1.text:
  source: l01mul
  linted: nf95wv
  text: '**状态是 `Running`，但未就绪**。探针访问的端口不对，所以 Pod 收不到流量。'
containers-start-one-at-a-time/explorable1.results.2.text:
  source: e54mhr
  linted: oi4331
  text: '**状态是 `<<status>>`**。Init 容器一再失败，nginx 的镜像都还没开始拉取。'
containers-start-one-at-a-time/explorable1.results.3.text:
  source: rdjakq
  linted: 4zgsg7
  text: '**状态是 `<<status>>`**。这个标签不存在，而此前的步骤都没检查过它。'
running-and-ready:
  source: i5ts2a
  linted: i73vzx
  text: |-
    ## kubelet 上报 Running，再上报 Ready

    kubectl 怎么知道这些？它从不查看容器。Pod 的 `status` 一有变化，kubelet 就把它写入 API 服务器（004-71），kubectl 显示的是最近一次上报的内容。

    状态里有**阶段**（phase）：所有容器都创建出来之前一直是 `Pending`，之后变为 `Running`。此外还有**状态条件**（condition），也就是图中的各个里程碑：

    [[1]]

    即使 Pod 不断崩溃，它的阶段也是 `Running`。[就绪探针](./probes.mdx)通过后，Pod 才是 `Ready`，整个过程也到此结束：控制器在 Service 的 EndpointSlice 中把它的地址标为就绪，kube-proxy 再把它加入各节点的规则。

    所以，排查启动不了的 Pod，就看它最先缺的是什么：对象、节点、地址、运行中的容器，还是就绪状态。然后从事件里找原因。
more-practice:
  source: 69fai0
  linted: 07kx30
  text: |-
    ## 练习：找出卡住的那一步

    [[1]]
what-the-kubelet-does:
  source: m5tm2x
  linted: 5kzx5x
  text: |-
    ## 同步循环让 Pod 持续运行

    kubelet 为什么会重试挂载？因为它并不是走完一遍流程就不管了（002-16）。它也是控制器，会比较每个 Pod 的 spec 和运行时中的容器，再消除差异。这样的一轮称为一次**同步**（sync），每个 Pod 都有专属的 **Pod worker** 来执行。

    [[1]]

    kubelet 靠轮询发现崩溃：它的 **Pod 生命周期事件生成器**（PLEG）每秒获取一次运行时的容器列表。所以重启只是一次普通的同步：发现容器已退出或存活探针失败，就再创建一个（004-72）。

    同步时先上报、后操作，所以镜像拉得久，状态就可能落后于节点的实际情况。`crictl ps` 则直接询问运行时。
what-the-kubelet-does/figure1.caption:
  source: bzd0ve
  linted: b32v7h
  text: 三类消息和定时器都能唤醒 Pod worker。无论由谁唤醒，同步过程都一样。
what-the-kubelet-does/figure1.alt:
  source: mi5epv
  linted: rtl3of
  text: spec 变化、容器变化和探测结果都会唤醒 Pod worker。它先向 API 服务器上报 Pod 状态，再让运行时启动或停止容器。
what-the-kubelet-does/figure1.boxes.spec.label:
  source: 8txnwm
  linted: dwt06p
  text: 监听
what-the-kubelet-does/figure1.boxes.spec.note:
  source: tcum8m
  linted: zmbty1
  text: 新的 spec
what-the-kubelet-does/figure1.boxes.pleg.note:
  source: 34e33y
  linted: 2yvrpi
  text: 启动或退出
what-the-kubelet-does/figure1.boxes.probes.label:
  source: 8th6lv
  linted: j8k33j
  text: 探针
what-the-kubelet-does/figure1.boxes.probes.note:
  source: b4wmlw
  linted: mfi6u7
  text: 新的结果
what-the-kubelet-does/figure1.boxes.worker.label:
  source: 0tk7ul
  linted: z2koym
  text: Pod worker
what-the-kubelet-does/figure1.boxes.api.label:
  source: de808r
  linted: ubvym3
  text: API 服务器
what-the-kubelet-does/figure1.boxes.runtime.label:
  source: wy6cnb
  linted: e6ufvg
  text: 运行时
what-the-kubelet-does/figure1.arrows.3.step:
  source: mp0ktj
  linted: 93o8yi
  text: 如果状态有变化，worker 先上报。
what-the-kubelet-does/figure1.arrows.4.step:
  source: 12q5i1
  linted: ologuz
  text: 再按 spec 停止和启动容器。
what-it-delegates:
  source: 1l9q84
  linted: agy957
  text: |-
    ## kubelet 停止后会怎样

    容器离得开这个循环吗？停止 Pod 所在节点的 kubelet，再列出进程，`PPID` 列是各自的父进程：

    [[1]]

    nginx 还在。它的父进程是 **shim**，这是运行时为每个 Pod 启动的小进程，所以重启 kubelet 或 containerd 都不会中断应用。

    但现在既没有探测，也不会重启，即使 nginx 崩溃了，kubectl 也仍显示 `Running`。控制平面只能发现[节点的心跳停了](./failure-detection.mdx)（000-16）。这时删除 Pod，它会停在 `Terminating`，因为停止容器、再移除对象，都是 kubelet 的工作（004-73）。重新启动 kubelet：

    [[2]]
static-pods:
  source: wx9lii
  linted: 84xdm3
  text: |-
    ## kubelet 如何管理节点与静态 Pod

    kubelet 启动时会注册节点：Node 对象不存在就创建一个（004-68）。此后它持续发送心跳，节点内存或磁盘空间不足时还会[驱逐 Pod](./resources.mdx)。

    它只在内存中保存 spec，所以启动时还得全部重新获取。因此，运行中的 kubelet 即使连不上 API 服务器，也会继续探测和重启自己的 Pod；但节点一旦重启，这些 Pod 就要等 API 服务器恢复后才能启动。

    [静态 Pod](./components.mdx#what-happens-when-a-component-stops) 是例外，它的清单是节点上 `/etc/kubernetes/manifests` 里的文件，所以没有控制平面，kubelet 也能启动它。kubectl 列出的只是一份拷贝，即**镜像 Pod**（mirror Pod）。删掉它，kubelet 会再建一个，容器不受影响。

    [[1]]
who-connects-to-whom:
  source: 0dgavb
  linted: sk44bt
  text: |-
    ## 生产环境：日志、exec 与 10250 端口

    到目前为止，一切走的都是 kubelet 发起的连接（002-20、004-42）。但日志是节点上的文件，所以执行 `kubectl logs`、`exec` 和 `port-forward` 时，API 服务器要反过来访问 kubelet 的 10250 端口。通过这个端口可以在任何容器里执行命令，所以应当要求调用方出示[客户端证书](./certificates.mdx#cluster-ca)或令牌，并检查调用方的权限（001-64）。两条连接都可能出故障，每种故障各有典型表现：

    [[1]]
who-connects-to-whom/explorable1.title:
  source: 7p77kv
  linted: rjklf4
  text: 这个节点上还有哪些功能正常？
who-connects-to-whom/explorable1.caption:
  source: bmnp18
  linted: 9nstxf
  text: 每种故障发生一分钟后，五项测试中哪些还能通过？
who-connects-to-whom/explorable1.alt:
  source: azwvd3
  linted: zimwa0
  text: kubelet 停止或连接被阻断后，对一个节点做五项测试，每项都标出正常还是失败。
who-connects-to-whom/explorable1.controls.broken.label:
  source: hm0oj5
  linted: 0d7jwr
  text: 故障
who-connects-to-whom/explorable1.controls.broken.options.0.label:
  source: wfa5gm
  linted: oz4ire
  text: 无
who-connects-to-whom/explorable1.controls.broken.options.1.label:
  source: wp7tf3
  linted: mj51xw
  text: kubelet 停止
who-connects-to-whom/explorable1.controls.broken.options.2.label:
  source: nu7exa
  linted: kx29ov
  text: 连接被切断
who-connects-to-whom/explorable1.controls.broken.options.3.label:
  source: 3sj49v
  linted: 0jchrz
  text: kubelet 端口被封
who-connects-to-whom/explorable1.results.0.text:
  source: bwb8bs
  linted: wg54ap
  text: '**还在运行，但无人看管**。运行时能让容器继续运行，但只有 kubelet 会重启容器。'
who-connects-to-whom/explorable1.results.1.text:
  source: 5kzj01
  linted: 82kmnx
  text: '**显示 NotReady，其实很健康**。kubelet 照常管理已知的 Pod，只是收不到新的 Pod。'
who-connects-to-whom/explorable1.results.2.text:
  source: 1iqdt4
  linted: 89wgjc
  text: '**只是看不到容器内部**。kubelet 通过自己发起的连接领取任务。'
who-connects-to-whom/explorable1.results.3.text:
  source: l3pt4n
  linted: lrrbst
  text: '**一切正常**。现在制造一个故障试试。'
troubleshooting:
  source: qsy2yi
  linted: lzmvoy
  text: |-
    ## 故障排查

    | 现象 | 可能的原因 | 命令 |
    | --- | --- | --- |
    | 节点处于 `NotReady` 状态 | kubelet 已停止、连不上 API 服务器，或者报告缺少网络插件 | `systemctl status kubelet`、`journalctl -u kubelet` |
    | 节点是 `Ready`，但 `logs` 和 `exec` 失败：`error dialing backend` | 10250 端口被封 | `kubectl logs POD`，查看报错中的地址 |
    | Pod 删除后又出现了，名称以节点名结尾 | 它是静态 Pod | `ls /etc/kubernetes/manifests` |
    | 删除的 Node 不再出现 | kubelet 只在启动时注册 | `systemctl restart kubelet` |
    | Pod 的状态似乎已过时 | kubelet 正在拉取镜像，或已停止上报 | `crictl ps` |
    | `PLEG is not healthy` | 容器运行时列出容器太慢，或已卡死 | `crictl ps` |
    | `mount failed: exit status 32` | 节点缺少 `mount.nfs` 等挂载工具，或导出目录、设备有误或不可达 | `kubectl describe pod POD`：看事件中的 `Output` |
    | `not found in the list of registered CSI drivers` | 存储驱动的 Pod 没有在该节点上运行 | `kubectl describe csinode NODE` |
    | `unable to upgrade connection` | kubelet 不接受 API 服务器的证书，节点地址不对，或容器没有运行 | `kubectl get nodes,pods -o wide` |
    | `error forwarding port`，并带有 `connection refused` | Pod 里没有进程监听 `localhost` 的这个端口 | `kubectl logs POD` |

    除 `kubectl` 外，其余命令都在节点上执行。

    :::source

    课程笔记把 Pod 的创建过程讲了两遍，两张配图都已丢失（002-23）。以下说法需要纠正：

    - “分配 IP 地址”发生在创建沙箱时，那时还没有任何容器（002-14）。
    - 容器不是先创建、再用镜像“填充”，而是先有镜像（002-13）。
    - kubelet 并不是先创建好所有容器再“启动容器”，而是逐个处理（002-15）。
    - 调度器和 API 服务器都不会“通知”kubelet，是 kubelet 在监听自己的 Pod（002-19、002-20、004-42）。
    - kubelet 并不负责节点上的“全部内容”。它把容器交给运行时，Service 则归 kube-proxy（004-67）。

    :::
quiz:
  source: blfc9b
  linted: u92yi1
  text: |-
    ## 测验

    [[1]]
summary:
  source: xmzqub
  linted: zntc04
  text: |-
    ## 面试题

    [[1]]

    第二步之后的每一步，都是某个程序监听对象，再据此行动。你也可以添加自己的类型和程序，这就是[自定义资源与 Operator](./crds.mdx)。
further-reading:
  source: z5wcq5
  linted: 6hc0xo
  text: |-
    ## 延伸阅读

    - [节点与控制平面之间的通信](https://kubernetes.io/docs/concepts/architecture/control-plane-node-communication/)
    - [Pod 的生命周期](https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/)
    - [创建静态 Pod](https://kubernetes.io/docs/tasks/configure-pod-container/static-pod/)
    - [容器运行时接口](https://kubernetes.io/docs/concepts/architecture/cri/)
