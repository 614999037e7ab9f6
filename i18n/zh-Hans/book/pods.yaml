meta.description:
  source: lewkjf
  linted: 7d4g9v
  text: Pod 内的容器共享什么，重启后保留什么，以及 Init 容器和边车容器如何按顺序启动。
(top):
  source: py18go
  linted: ob30z5
  text: |-
    Web 服务对外提供一份价目表，另一个容器里的更新程序 updater 负责让它保持最新。你把两者放进同一个 Pod，它们都正常启动了。updater 明明写好了文件，Web 服务却坚持说没有这个文件。

    [[1]]

    容器本来就是相互隔离的，Pod 只去掉了其中一部分隔离。是哪一部分呢？
(top)/explorable1.title:
  source: g76db4
  linted: k7dwcq
  text: 同一个 Pod，同一个路径，两个目录
(top)/explorable1.caption:
  source: cfzah0
  linted: khtb1k
  text: 看看文件出现在哪里。
(top)/explorable1.alt:
  source: et0zwh
  linted: l1p3n2
  text: updater 写了一个文件，它却始终没有出现在 server 里，顾客得到的是 404。
(top)/explorable1.results.0.text:
  source: eiams2
  linted: o1ijwd
  text: 两个容器同在一个 Pod，却**只有 `updater` 有这个文件**。
a-pod-is-a-small-host:
  source: a6bo8s
  linted: qycitc
  text: |-
    ## localhost 与网络命名空间

    **Pod** 是在同一个节点上一起运行的一组容器，也是能部署的最小单位（000-35、003-13、003-15）。我们的 Pod 里有 nginx 和 updater，各用各的镜像。updater 这样的辅助容器叫作**边车容器**（sidecar）。

    [[1]]

    用 `-c` 选中 updater，在这个容器里请求价目表文件：

    [[2]]

    果然是 404。不过请注意，nginx 毕竟响应了：我们访问的是 `localhost`，到达的却是另一个容器。

    [[3]]

    隔离容器靠的是 **Linux 命名空间**（namespace），它与 Kubernetes 的命名空间无关。每种命名空间让容器对一类资源（比如网络）拥有独立的视图。不过，Pod 内的容器用的是同一个**网络命名空间**，因此只有一个 IP 地址（000-51、001-75）。它们就像同一台主机上的两个进程，互相访问既不需要名称，也不需要 Service（000-36、000-40、000-42、001-76）。
a-pod-is-a-small-host/explorable1.title:
  source: 36j6qx
  linted: b1o2bu
  text: 同一个 Pod 的容器共用一个网络
a-pod-is-a-small-host/explorable1.caption:
  source: 7d8o17
  linted: jc5o54
  text: 这里，`updater` 访问 `localhost` 的 80 端口。
a-pod-is-a-small-host/explorable1.alt:
  source: cnd9yh
  linted: oqtu2u
  text: 在同一个 Pod 里，两个容器接在同一个网络命名空间上，请求能到达 server。分在两个 Pod 里则各有各的网络命名空间，连接被拒绝。
a-pod-is-a-small-host/explorable1.controls.together.label:
  source: zgsecw
  linted: ahml65
  text: 同一 Pod
a-pod-is-a-small-host/explorable1.results.0.text:
  source: 5b47wz
  linted: ng904v
  text: '**`server` 响应了**。两个容器只有一个 IP 地址，`localhost` 自然也是同一个。'
a-pod-is-a-small-host/explorable1.results.1.text:
  source: 7xhvzp
  linted: z41f7k
  text: '**连接被拒绝**。在另一个 Pod 里，`localhost` 是另一台主机，上面没有进程在监听。'
one-address-means-one-set-of-ports:
  source: bovtmo
  linted: mvxvow
  text: |-
    ## 一个地址只有一套端口

    方便是有代价的，因为端口也是共用的（000-45）。假设 updater 想提供一个状态页：

    [[1]]

    后到的进程只能换一个端口。API 服务器不知道进程会打开哪些端口，所以没法提醒你。边车容器如果因此崩溃，还会连累 nginx 收不到 Service 的流量，因为只有所有容器都就绪，Pod 才算就绪。

    [[2]]
volumes-are-shared-by-choice:
  source: dvcsyv
  linted: k5yp68
  text: |-
    ## 用 emptyDir 卷共享文件

    那为什么是 404？每个容器都有自己的文件系统，来自各自的镜像，所以路径相同，目录却是两个。

    我们需要一个属于 Pod 的目录，这就是**卷**（volume）。最简单的一种是 **emptyDir**，它起初是空的。光声明还不够：用到它的容器必须各自挂载，路径可以自选（000-48、003-34）。

    [[1]]

    在我们的清单里，需要加一个卷和两处挂载：

    [[2]]

    Pod 的 `spec` 大部分不能修改，所以用 `replace --force` 先删除 Pod 再新建：

    [[3]]
volumes-are-shared-by-choice/explorable1.title:
  source: zdy8m8
  linted: ykeqyj
  text: 两条路径，指向卷里的同一个文件
volumes-are-shared-by-choice/explorable1.caption:
  source: layxk7
  linted: qvqgwx
  text: Pod 现在有了一个卷，`updater` 把它挂载到 `/out`。
volumes-are-shared-by-choice/explorable1.alt:
  source: 0qaby4
  linted: 5m5oa1
  text: updater 往卷里写了一个文件。如果 server 也挂载这个卷，就能同时看到该文件，顾客也就能拿到价格。
volumes-are-shared-by-choice/explorable1.controls.mounted.label:
  source: 6k851a
  linted: fn6n9t
  text: '`server` 也挂载'
volumes-are-shared-by-choice/explorable1.results.0.text:
  source: fmse26
  linted: 15yv7z
  text: '**两个容器同时看到同一个文件**，只是路径不同，无需复制。'
volumes-are-shared-by-choice/explorable1.results.1.text:
  source: huzfph
  linted: rzlj5e
  text: '**还是 404**。只有挂载了卷的容器才看得到它。'
what-a-restart-keeps:
  source: bhw2m0
  linted: o7zdi4
  text: |-
    ## 容器重启后还剩下什么

    nginx 崩溃时，卷里的文件安全吗？为了弄清楚，我们在卷之外再留一个文件 `note`，然后杀死 nginx：

    [[1]]

    kubelet 会重新启动 nginx，其他容器则照常运行。即使容器是成功退出的，kubelet 也会重启它，因为 Pod 的 `restartPolicy` 默认是 `Always`。`OnFailure` 和 `Never` 用于[会结束的任务](./jobs.mdx)（000-50）。

    可是 `note` 没了，因为所谓重启，其实是用镜像新建一个容器。每次发布都会替换 Pod，这时丢失的东西更多。替换后的 Pod 即使同名，也是另一个对象，有新的唯一标识符（**UID**）（000-38、003-70）：

    | 内容 | 容器重启后 | Pod 替换后 |
    | --- | --- | --- |
    | 容器自己的内存和文件 | 丢失 | 丢失 |
    | `emptyDir` 里的文件 | 保留 | 丢失 |
    | IP 地址 | 保留 | 通常会变 |
    | 节点 | 保留 | 重新选择 |

    所以，无法重新获取的数据要用[持久存储](./storage.mdx)。

    [[2]]
what-a-restart-keeps/explorable1.title:
  source: 5uec64
  linted: b7uct9
  text: 换容器，还是换 Pod
what-a-restart-keeps/explorable1.caption:
  source: b0bn1s
  linted: g9e9ck
  text: 注意看 IP 地址、卷里的 `price` 和卷外的 `note`。
what-a-restart-keeps/explorable1.alt:
  source: 0k6jn6
  linted: f2d07v
  text: 容器重启后，自己的文件丢失，卷和 IP 地址还在。Pod 替换后，卷是空的，地址也变了。
what-a-restart-keeps/explorable1.controls.event.label:
  source: 7je6r2
  linted: s6oo7m
  text: 操作
what-a-restart-keeps/explorable1.controls.event.options.0.label:
  source: 91rp42
  linted: 39h6b8
  text: 重启容器
what-a-restart-keeps/explorable1.controls.event.options.1.label:
  source: xumlra
  linted: izr08w
  text: 替换 Pod
what-a-restart-keeps/explorable1.results.0.text:
  source: juzzmy
  linted: n2rvwh
  text: '**地址和卷都还在**。丢失的只有容器自己的文件。'
what-a-restart-keeps/explorable1.results.1.text:
  source: 559rpa
  linted: hw13b3
  text: '**什么都没留下**。新 Pod 换了地址，卷也是空的。'
shared-memory:
  source: cz5lst
  linted: 23c7sf
  text: |-
    ## 主机名与共享内存：UTS 和 IPC

    两个容器的主机名都是 Pod 的名称，因为它们共用保存主机名的 **UTS** 命名空间（得名于 UNIX 分时系统）（000-47）。这个主机名只有在该 Pod 内部才能解析。

    它们还共用负责进程间通信的 **IPC 命名空间**，所以能通过共享内存交换数据，省去复制（000-46）。Linux 还会把共享内存呈现为某个目录下的文件，即使不用卷，运行时也会让这些容器共用该目录。

    在接下来的清单里，YAML 的 `|` 把下面缩进的各行合成一段文本，这里是一个 shell 脚本。

    [[1]]
processes-are-private-unless-you-share-them:
  source: onn56o
  linted: dtq01u
  text: |-
    ## 看到彼此的进程：shareProcessNamespace

    不过一看进程列表，Pod 就不像一台主机了。每个容器有自己的 **PID 命名空间**，主进程在其中的进程号（PID）是 1。所以边车容器既看不到应用，也没法给它发信号，除非 Pod 明确要求共享。

    [[1]]

    只需加一行：

    [[2]]

    现在各容器共用一套 PID，所以 nginx 不再是 PID 1，而且每次重启都会换一个号。

    [[3]]
processes-are-private-unless-you-share-them/explorable1.title:
  source: 455sw4
  linted: s3kmx9
  text: 进程默认互不可见，除非 Pod 要求共享
processes-are-private-unless-you-share-them/explorable1.caption:
  source: rcbse0
  linted: zamvku
  text: 这里，`updater` 查找 nginx，想给它发一个信号。
processes-are-private-unless-you-share-them/explorable1.alt:
  source: v959s6
  linted: 62t10r
  text: 每个容器有自己的 PID 命名空间和自己的 PID 1，所以找不到 nginx，信号发不出去。设置 shareProcessNamespace 后只有一个命名空间，PID 1 是 pause，信号能够送达。
processes-are-private-unless-you-share-them/explorable1.results.0.text:
  source: g2js2b
  linted: 7gt3b6
  text: '**信号送到了**。进程列表只有一份，PID 1 是每个 Pod 都有的 `pause`。'
processes-are-private-unless-you-share-them/explorable1.results.1.text:
  source: gllf4u
  linted: b4g0ok
  text: '**找不到 nginx**。Pod 不设置这个字段，每个容器就只看得到自己的进程。'
the-sandbox-holds-the-pod-together:
  source: gqjmdz
  linted: ggccf9
  text: |-
    ## 沙箱与 pause 容器

    现在 PID 1 是 `/pause`，可我们并没有要求运行这个进程。它为什么在这里？命名空间通常随其中最后一个进程一起消失，而我们的每个容器都可能崩溃。但前面看到，重启之后 Pod 的地址还在，可见命名空间是由别的进程持有的。

    [[1]]

    共享的命名空间属于 Pod 的**沙箱**（sandbox）。节点先建好沙箱，业务容器再加入。沙箱靠 **pause 容器**维持，它只管休眠，所以几乎不会崩溃。kubectl 不会列出沙箱，但在节点上可以用 `crictl pods` 查看。

    [[2]]
the-sandbox-holds-the-pod-together/explorable1.title:
  source: k1myap
  linted: efneu6
  text: Pod 共享的东西由 pause 容器持有
the-sandbox-holds-the-pod-together/explorable1.caption:
  source: xqs1rl
  linted: 9xaln8
  text: 我们的两个容器同时退出。
the-sandbox-holds-the-pod-together/explorable1.alt:
  source: 2z142c
  linted: 3ev5dr
  text: server 和 updater 下面是同一个 pause 容器，它持有三个命名空间和 IP 地址。两个容器都退出并重启了，它却一直在运行。
the-sandbox-holds-the-pod-together/explorable1.results.0.text:
  source: 1uc9t1
  linted: o43py5
  text: '**两个容器都退出又重启了，IP 地址却没变**，因为 pause 容器一直在运行。'
one-pod-or-two:
  source: wtjf1b
  linted: 0n0ue8
  text: |-
    ## 一个 Pod 还是两个？

    既然能共享这么多，何不把网店的队列和数据库也放进这个 Pod？因为 Kubernetes 的调度、扩缩容和替换都以整个 Pod 为单位（001-72、001-73、001-74）。下图中，一次发布刚刚替换了 `server` 的 Pod。updater 会重新写入价格供顾客查看，`queue` 和 `database` 的数据却都没有第二份。

    [[1]]

    所以，这个 Pod 里除了 nginx，只放 `updater` 就好。节点必须容得下 Pod 里所有容器的 CPU 和内存[资源请求](./resources.mdx)之和。如果把数据库也放进去，nginx 有三个副本，就会有三个数据库。

    只有通过本地文件或 `localhost` 紧密耦合的容器，才适合放在一起（000-37）。否则就各用一个 Pod，通过 Service 通信。大多数 Pod 只有一个容器（001-34）。

    [[2]]
one-pod-or-two/explorable1.title:
  source: l6dlmc
  linted: 8vbrdx
  text: 同一个 Pod 里的容器会一起被替换
one-pod-or-two/explorable1.alt:
  source: f6w0ug
  linted: f86kq6
  text: server 的 Pod 里还有 updater 和队列，这个 Pod 一被替换，队列里的订单就丢了。数据库在单独的 Pod 里，数据得以保留。Pod 里只有 server 和 updater 时，什么都不会丢。只有 server 时，则没有价目表。
one-pod-or-two/explorable1.controls.inside.label:
  source: 6g2mlt
  linted: wurie7
  text: server 所在 Pod 的容器数
one-pod-or-two/explorable1.results.0.text:
  source: biaund
  linted: xzsi07
  text: server 没有价格数据
one-pod-or-two/explorable1.results.1.text:
  source: e227ca
  linted: j7rdiu
  text: 订单和库存都丢了
one-pod-or-two/explorable1.results.2.text:
  source: cac2yi
  linted: lypp61
  text: 订单丢了
one-pod-or-two/explorable1.results.3.text:
  source: yux3fe
  linted: uj6yq4
  text: 服务正常，数据没丢
five-shared-resources:
  source: 8kx481
  linted: kb61qh
  text: |-
    ## Pod 共享的五种资源

    Pod 去掉了哪部分隔离，现在就清楚了。**网络**、**主机名**和**共享内存**（`/dev/shm`）是 Pod 自带的，**卷**和**进程**则要你明确要求才会共享（000-43）。你可以[试试各种组合](/explore/shared-namespaces/)。

    [[1]]
init-containers:
  source: 6gutwz
  linted: 49ofg8
  text: |-
    ## 生产环境：Init 容器

    我们的 updater 一启动就写好了文件，真正的下载却需要时间。下载结束之前，新 Pod 已经就绪，返回的却是 404，因为 `containers` 下的容器不会互相等待。

    为此，Pod 还有另一个列表。**Init 容器**（init container）做完准备工作就退出。kubelet 逐个运行它们，失败了默认会重试，全部成功后才启动应用。应用重启时，它们不会再次运行。

    [[1]]

    我们把第一次下载交给一个 Init 容器，用 `sleep` 模拟等待：

    [[2]]

    `Init:0/1` 表示唯一的 Init 容器还没有完成。等到 Pod 就绪，价格已经在那里了：

    [[3]]
init-containers/explorable1.title:
  source: r1ods7
  linted: l2vsw1
  text: Init 容器让其他容器先等着
init-containers/explorable1.caption:
  source: 5idou8
  linted: hxpzey
  text: '`download` 退出之前，这堵墙一直挡着。'
init-containers/explorable1.alt:
  source: jvqmom
  linted: l9eqk7
  text: download 单独运行，然后退出。这之后 server 和 updater 才启动。
init-containers/explorable1.results.0.text:
  source: mci7aj
  linted: 59zbqb
  text: '**`server` 和 `updater` 都要等 `download`**，但彼此不用等。'
before-and-beside-the-application:
  source: 6zj9rs
  linted: czvdhp
  text: |-
    ## 让辅助容器先启动：原生边车容器

    再假设下载必须经过一个本地代理，由它登录数据库。代理该放进哪个列表？放在 `containers` 下，它要等下载完成才启动，而下载又离不开它。放进 Init 容器的列表，它又永远不会退出。

    [[1]]

    **原生边车容器**（native sidecar）在官方文档中就叫边车容器，它是设置了 `restartPolicy: Always` 的 Init 容器。kubelet 只等它启动，之后让它一直运行，最后才停止它（000-41）。启动了未必已经开始监听，所以我们的下载会反复重试，直到代理在 9000 端口上响应：

    [[2]]

    这个价格是通过代理取得的。代理会一直运行，也计入 `READY`，所以现在是 `3/3`。
before-and-beside-the-application/explorable1.title:
  source: dzf9oj
  linted: mq6idn
  text: 原生边车容器先启动，而且一直运行
before-and-beside-the-application/explorable1.caption:
  source: z68bj3
  linted: panum2
  text: 现在 `proxy` 必须先于 `download` 启动，而这个辅助容器永远不会退出。
before-and-beside-the-application/explorable1.alt:
  source: 0hytcr
  linted: 5p5kck
  text: proxy、download 和 server 依次启动。如果 proxy 不是边车容器，另外两个会一直等它退出。
before-and-beside-the-application/explorable1.controls.sidecar.label:
  source: wi6ywl
  linted: j5d6ce
  text: '`proxy` 是边车容器'
before-and-beside-the-application/explorable1.results.0.text:
  source: dry63b
  linted: onkjsf
  text: '**其他容器都无法启动**。Init 容器必须退出，而 `proxy` 永远不会退出。'
before-and-beside-the-application/explorable1.results.1.text:
  source: 3nskve
  linted: 0522qv
  text: '**三个容器依次启动**，`proxy` 与 `server` 一起持续运行。'
troubleshooting:
  source: w6gtjt
  linted: dgd9h9
  text: |-
    ## 故障排查

    | 现象 | 可能的原因 | 命令 |
    | --- | --- | --- |
    | `READY 1/2`，不断重启，并报 `address already in use` | 端口被另一个容器占用 | `kubectl logs POD -c CONTAINER` |
    | 一个容器看不到另一个容器的文件 | 两者没有挂载同一个卷 | `kubectl describe pod POD`，查看 `Mounts` |
    | `pod updates may not change fields` | 该字段不可变 | `kubectl replace --force -f FILE`，它会先删除文件里的所有对象，`emptyDir` 里的数据也会丢失 |
    | `Pending`，并报 `Insufficient cpu` | 没有节点容得下资源请求之和 | `kubectl describe pod POD` |
    | `Init:0/1` 或 `Init:Error` | 某个 Init 容器在等待，或者失败了 | `kubectl logs POD -c CONTAINER` |
    | `Pod sandbox changed, it will be killed and re-created` | 沙箱停了或没有网络，比如节点重启之后 | `kubectl describe pod POD` |

    :::source

    课程笔记把 Pod 称为“逻辑宿主机”“部署单元”和“最小单位”，用来容纳“紧密耦合”的容器。笔记中还说容器“共享五种资源”，其基础是 [Linux 命名空间](./containers.mdx)：PID（进程）、网络、IPC（共享内存）和 UTS（主机名），再加上卷。以下说法需要更正：

    - PID 命名空间默认并不共享（000-44）。
    - 每个 Pod 里都会运行的特殊组件是沙箱及其 pause 容器，而不是“Volume 挂载卷”。卷不会运行，而且可以没有，最初的 `prices.yaml` 就是例子（000-39）。
    - 卷不会挂载到“每一个容器”，只会挂载到声明了它的容器（001-77）。
    - Pod 的名称只有在该 Pod 内部才能当作主机名使用（000-52）。
    - ReplicationController 已被 Deployment、StatefulSet、DaemonSet 和 Job 取代，而裸 Pod 根本没有控制器（000-49）。
    - Pod 不再是用 `--net=container:` 连起来的一组 Docker 容器。从 1.24 起，kubelet 只通过容器运行时接口工作，这里对接的是 containerd。不过，由一个容器持有命名空间的思路仍然适用（003-14、003-30、003-32）。

    :::
quiz:
  source: blfc9b
  linted: u92yi1
  text: |-
    ## 测验

    [[1]]
summary:
  source: vvu921
  linted: j8slww
  text: |-
    ## 面试题

    [[1]]

    nginx 退出后，kubelet 重启了它；可服务进程要是卡死了，Pod 仍是 `Running`，还会继续收到请求。有了[探针](./probes.mdx)，Kubernetes 才能发现。
further-reading:
  source: 527sg4
  linted: l62ute
  text: |-
    ## 延伸阅读

    - [Pod](https://kubernetes.io/docs/concepts/workloads/pods/)
    - [Pod 的生命周期](https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/)
    - [Init 容器](https://kubernetes.io/docs/concepts/workloads/pods/init-containers/)
    - [边车容器](https://kubernetes.io/docs/concepts/workloads/pods/sidecar-containers/)
