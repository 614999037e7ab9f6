meta.description:
  source: vyagxl
  linted: j8joqq
  text: StatefulSet 如何让每个副本拥有自己的名称和存储卷，节点故障时它为什么要等待，以及 Pod 如何访问集群外的数据库。
(top):
  source: tge5st
  linted: wd80mz
  text: |-
    你用单副本的 Deployment 跑了一个数据库，起初一切正常，直到第一次升级节点：新 Pod 启动后，磁盘是空的。于是你加了一个存储卷，又扩容到三个副本，结果三个数据库进程争抢起同一批文件。

    Deployment 假定各个副本可以互换，数据库的副本却不是这样。每个副本都要有自己的名称和磁盘，Pod 换了，这两样也不能变。

    [[1]]
(top)/explorable1.title:
  source: x67ss5
  linted: 7oebcl
  text: 新 Pod 能读到什么？
(top)/explorable1.caption:
  source: i5f2k8
  linted: jv5p4y
  text: 两个副本启动时，各自把名称追加到文件里，随后两个 Pod 都被删除。
(top)/explorable1.alt:
  source: mva0fc
  linted: ooyd68
  text: 原来的两个 Pod 和替换它们的新 Pod，以及各自数据文件中记录的名称。使用 Deployment 时，文件要么丢失，要么被共用；使用 StatefulSet 时，每个新 Pod 都能读到对应的旧 Pod 留下的文件。
(top)/explorable1.controls.design.label:
  source: hw8uq7
  linted: l3urid
  text: 工作负载
(top)/explorable1.controls.design.options.0.label:
  source: w637b8
  linted: 5ozw7f
  text: Deployment 加 `emptyDir`
(top)/explorable1.controls.design.options.1.label:
  source: 0y5mj7
  linted: wdum6z
  text: Deployment 加 PVC
(top)/explorable1.pictures.0.phrases.0:
  source: z45cmq
  linted: hr0d3t
  text: 文件内容：{names}
(top)/explorable1.pictures.0.rows.0.label:
  source: 7akor9
  linted: 5g34io
  text: 之前
(top)/explorable1.pictures.0.rows.1.label:
  source: iytsp1
  linted: 7gqxyj
  text: 之后
(top)/explorable1.results.0.text:
  source: bsmoa7
  linted: ry8o5q
  text: '**数据丢了**。每个新 Pod 的名称都变了，目录也是空的。'
(top)/explorable1.results.1.text:
  source: 0klh0d
  linted: o1mny8
  text: '**数据全混在了一起**。数据虽然还在，但所有副本写的是同一个文件。'
(top)/explorable1.results.2.text:
  source: 9fckbi
  linted: mtflma
  text: '**每个副本都找回了自己的数据**，名称也和原来一样。'
what-has-to-survive:
  source: w52xlx
  linted: tyfwfn
  text: |-
    ## 哪些东西必须保留

    如果应用在两次请求之间不保存任何丢不起的东西，它就是**无状态**（stateless）的。任何副本都能处理任何请求，所以 nginx 这类 Web 服务器很适合用 Deployment 运行（001-69），大多数微服务也是如此（001-32）。如果副本持有的数据在副本消失后仍须保留，应用就是**有状态**（stateful）的，例如数据库 MySQL 和协调服务 ZooKeeper。

    文件能保留多久，[取决于它所在的存储属于谁](./configuration.mdx#how-long-files-last)，而 PVC（持久卷声明）既独立于容器，也独立于 Pod：

    [[1]]

    有多个副本时，光靠 PVC 还不够。Deployment 的所有 Pod 都出自同一个模板，引用的自然是同一个 PVC。而且 Pod 的名称是随机的，多副本数据库的各个成员也就没法靠配置找到彼此。
what-has-to-survive/figure1.caption:
  source: zv14fp
  linted: 8ndlsr
  text: 存储与它的属主同生命周期。每开始新的一段，之前写入的文件就都没有了。
what-has-to-survive/figure1.alt:
  source: hdhwb1
  linted: tj2a1q
  text: 容器的文件系统在容器重启和 Pod 替换时都会重置。emptyDir 只在 Pod 替换时重置。PVC 对应的卷则始终保留。
what-has-to-survive/figure1.unit:
  source: ximrdm
  linted: wuvgzs
  text: 分钟
what-has-to-survive/figure1.rows.0.label:
  source: oq6inc
  linted: 9p6eng
  text: 事件
what-has-to-survive/figure1.rows.0.marks.0.step:
  source: e6zgop
  linted: w78otj
  text: 容器重启。
what-has-to-survive/figure1.rows.0.marks.1.step:
  source: xcr4xh
  linted: mf2xxf
  text: Pod 被删除并重建。
what-has-to-survive/figure1.rows.1.label:
  source: cm7wpl
  linted: j9mgbm
  text: 容器
what-has-to-survive/figure1.rows.1.spans.0.label:
  source: naunll
  linted: g47n9n
  text: 文件
what-has-to-survive/figure1.rows.1.spans.1.label:
  source: mudkke
  linted: k238a0
  text: 全新
what-has-to-survive/figure1.rows.1.spans.2.label:
  source: mudkke
  linted: k238a0
  text: 全新
what-has-to-survive/figure1.rows.2.spans.0.label:
  source: naunll
  linted: g47n9n
  text: 文件
what-has-to-survive/figure1.rows.2.spans.1.label:
  source: mudkke
  linted: k238a0
  text: 全新
what-has-to-survive/figure1.rows.3.label:
  source: 2mg7j9
  linted: fn1npc
  text: PVC
what-has-to-survive/figure1.rows.3.spans.0.label:
  source: naunll
  linted: g47n9n
  text: 文件
a-statefulset-gives-each-replica-an-identity:
  source: hontky
  linted: ukhqpq
  text: |-
    ## StatefulSet 让每个副本都有身份

    **StatefulSet**（有状态集）从零开始给 Pod 编号，这个编号叫作**序号**（ordinal）。每个序号都绑定三样东西（004-60）：

    - **名称**。替换 `ledger-1` 的 Pod 总是还叫 `ledger-1`。
    - **PVC**。控制器根据 `volumeClaimTemplates` 为每个 Pod 创建一个 PVC，以后的同名 Pod 都沿用它（004-66）。
    - **域名**。`serviceName` 指定的无头 Service 提供 `POD.SERVICE` 形式的域名，例如 `ledger-1.ledger`。

    [[1]]

    它的清单和 Deployment 的很像。名为 `data` 的挂载项引用的是同名的 PVC 模板，所以 `volumes` 下没有对应的条目：

    [[2]]

    PVC 的名称由模板名和 Pod 名拼接而成。现在往一个副本里写个文件，再删除这个 Pod：

    [[3]]

    新 Pod 的名称和数据都没变（001-66、001-67）。不过它终究是个新对象，UID 是新的，IP 地址通常也会变。普通的 Service 不需要外部负载均衡器，就能把连接分散到所有副本（001-68）。要访问某个特定的成员，客户端就用它的域名，这个域名会跟着 Pod 走：

    [[4]]

    解析出的地址与前面 `IP` 列中的不同，但域名没有变。
a-statefulset-gives-each-replica-an-identity/figure1.caption:
  source: w90g0k
  linted: srn3aj
  text: 每个序号都有自己的域名和 PVC。中间的 Pod 替换后，这两样仍然保留。
a-statefulset-gives-each-replica-an-identity/figure1.alt:
  source: c779ez
  linted: 4qqwgc
  text: 域名 ledger-0.ledger 指向 Pod ledger-0，这个 Pod 挂载 PVC data-ledger-0。ledger-1 同理。
a-statefulset-gives-each-replica-an-identity/figure1.boxes.d0.note:
  source: unaov8
  linted: v71k0g
  text: 域名
a-statefulset-gives-each-replica-an-identity/figure1.boxes.d1.note:
  source: unaov8
  linted: v71k0g
  text: 域名
a-statefulset-gives-each-replica-an-identity/figure1.boxes.c0.note:
  source: r3qi2f
  linted: ja7w3b
  text: PVC
a-statefulset-gives-each-replica-an-identity/figure1.boxes.c1.note:
  source: r3qi2f
  linted: ja7w3b
  text: PVC
a-statefulset-gives-each-replica-an-identity/figure1.arrows.0.label:
  source: 91mgo6
  linted: lj42xj
  text: 解析到
a-statefulset-gives-each-replica-an-identity/figure1.arrows.2.label:
  source: 0x5b7z
  linted: 0yme2z
  text: 挂载
order:
  source: zfw6gx
  linted: ttq10l
  text: |-
    ### 顺序

    默认情况下，控制器按序号从小到大创建 Pod，前一个就绪后才创建下一个。所以只要 `ledger-0` 一直不就绪，就始终只有它这一个 Pod。缩容和滚动更新则按序号从大到小进行。设置 `podManagementPolicy: Parallel` 后，扩缩容就不再讲究顺序。

    下面缩容到零。从图中可以看到顺序，从输出可以看到存储还剩下什么：

    [[1]]

    PVC 都还在，所以再次扩容时，每个副本都能找回自己的数据。默认情况下，即使删除了 StatefulSet，PVC 也会保留，需要你自己删除。

    [[2]]

    StatefulSet 不负责在副本之间复制数据，也不负责选举领导者或备份。这些都得由数据库自己来做，常见的做法是借助 [Operator](./crds.mdx) 自动完成。
order/View1.caption:
  source: xr0du0
  linted: doylzd
  text: 控制器先删除 `ledger-1`，等它消失后才删除 `ledger-0`。
order/View1.alt:
  source: gdftjx
  linted: 39m5hp
  text: 时间线显示 Pod ledger-1 先终止，然后是 ledger-0。
at-most-one-pod-per-identity:
  source: xezgil
  linted: wttn5i
  text: |-
    ## 每个身份最多一个 Pod

    两个进程同时写同一批数据库文件，可能把文件写坏。因此，StatefulSet 要等旧的 Pod 对象消失后才创建新 Pod，而正常情况下，要等 kubelet 确认容器已经停止，旧对象才会消失。

    假设某个节点不再上报状态。大约 6 分钟后，它上面的 Pod 会被标记为待删除，详见后面的[节点故障之后](./failure-detection.mdx)一章。可是控制平面分不清究竟是机器关了、网络断了，还是仅仅 kubelet 停了。如果是后两种情况，数据库其实还在运行。确认迟迟不来，Pod 就一直处于 `Terminating` 状态，StatefulSet 也就一直等着。

    这时你很可能想执行 `kubectl delete pod NAME --force --grace-period=0`。这条命令不等 kubelet 确认就移除对象，却不会停止节点上的任何进程：

    [[1]]

    [访问模式](./storage.mdx#who-can-use-it-at-the-same-time) `ReadWriteOnce` 并不是可靠的保障。磁盘通常会拒绝第二个节点，但 NFS 这类共享文件系统并不强制执行访问模式。

    稳妥的做法是先弄清节点上的真实情况。如果还能登录，就用 `systemctl status kubelet` 查看 kubelet 是否在运行，用 `crictl ps` 列出运行中的容器。然后从下面两种办法中选一种：

    - 用 `systemctl start kubelet` **恢复 kubelet**。它会停止旧容器并确认删除，之后 StatefulSet 会自动继续。
    - **确保进程已经彻底停止**：用 `poweroff` 关机。如果改用 `crictl stop ID`，就必须先执行 `systemctl stop kubelet`，因为 kubelet 即使连不上 API 服务器，也仍会重启容器。做完这一步，才能强制删除。

    [[2]]
at-most-one-pod-per-identity/figure1.caption:
  source: 8mk6f4
  linted: p7358c
  text: 强制删除释放了名称，但旧进程可能还在运行。
at-most-one-pod-per-identity/figure1.alt:
  source: ejtg1v
  linted: 2n8w7r
  text: 不可达节点上的旧进程和健康节点上的新 Pod，同时写入同一个网络卷。
at-most-one-pod-per-identity/figure1.boxes.old.label:
  source: 5izo08
  linted: 8y9ze8
  text: 旧进程
at-most-one-pod-per-identity/figure1.boxes.old.note:
  source: 17boyk
  linted: 6detrp
  text: 不可达的节点
at-most-one-pod-per-identity/figure1.boxes.new.label:
  source: fgkhio
  linted: dxlb0u
  text: 新 Pod
at-most-one-pod-per-identity/figure1.boxes.new.note:
  source: v81lnu
  linted: 5nrz99
  text: 健康的节点
at-most-one-pod-per-identity/figure1.boxes.disk.label:
  source: 6mkyac
  linted: 452qy7
  text: 网络卷
at-most-one-pod-per-identity/figure1.boxes.disk.note:
  source: zyt0gg
  linted: w3or79
  text: 两方同时写入
at-most-one-pod-per-identity/figure1.arrows.0.step:
  source: hf4z7s
  linted: qjhu2d
  text: 旧进程根本不知道 Pod 已被删除。
at-most-one-pod-per-identity/figure1.arrows.1.step:
  source: ndljtq
  linted: fs7d1k
  text: 新 Pod 挂载了同一个 PVC。
inside-or-outside-the-cluster:
  source: qhhqa5
  linted: d2rh9d
  text: |-
    ## 放在集群内还是集群外？

    数据库**可以**跑在 Kubernetes 里，不等于非这样不可（001-70）。先问问自己：半夜出了故障谁来修？数据恢复演练过没有？使用云上的托管数据库、许可证绑定了某台机器，或者数据量特别大，都可能是留在集群外的正当理由。保持独立也是一个理由：Zabbix 这样的监控系统，在被监控的集群出故障时应当还能工作。
reach-a-database-outside-the-cluster:
  source: wvl3h1
  linted: 2td8mo
  text: |-
    ### 访问集群外的数据库

    Pod 可以直接连接外部数据库（001-71），但这样一来，数据库的地址就散落在每个应用的配置里。更好的做法是给它建一个 Service，以后位置变了，只改一处就行。
by-name-externalname:
  source: r269ic
  linted: syn7jo
  text: |-
    #### 按域名访问：ExternalName

    **ExternalName** 类型的 Service 是一个 DNS 别名，也就是 **CNAME 记录**（CNAME record）。它没有 ClusterIP，也不转发任何流量。客户端查到的是另一个域名，再解析这个域名，自己去连接。

    [[1]]

    别名必须指向域名。在 `externalName` 里填 IP 地址，API 服务器也会接受，因为它看起来就像由数字组成的域名，但之后查询会失败。
by-address-your-own-endpointslice:
  source: ilid01
  linted: a2z1m4
  text: |-
    #### 按地址访问：自己写 EndpointSlice

    Service 没有选择器时，控制器不会为它创建 EndpointSlice，你就可以自己写一个，用标签 `kubernetes.io/service-name` 把它关联到 Service。如果 Service 的端口有名称，EndpointSlice 中的端口也要用同一个名称。

    [[1]]

    现在，kube-proxy 会把发往 `billing:5432` 的流量转发到这个地址，就像转发给 Pod 一样。这个地址没有探针检查，所以 EndpointSlice 是否正确，要由你自己保证。

    以后数据库迁入集群时，给 Service 加上选择器即可，客户端使用的名称和 ClusterIP 都不用变。这里用一个 `ledger` Pod 充当新数据库。它并不监听 5432 端口，所以只看 EndpointSlice 的变化就好：

    [[2]]

    现在有了两个 EndpointSlice。控制器只管理自己创建的那个，kube-proxy 则把连接分发给两者的所有端点。删掉你写的那个，迁移才算完成：

    [[3]]

    切换名称的指向只是其中容易的一步。真正的迁移还必须先复制数据，并停止写入旧数据库。

    [[4]]

    :::source

    课程笔记称，有状态应用无法迁移到 Kubernetes，所以 Kubernetes 主要运行无状态应用。自从 StatefulSet（有状态集）在 1.9 进入稳定版，这种说法就过时了（001-66、001-67）。笔记把 MySQL、Zabbix 和 ZooKeeper 列为在集群外运行的数据库，但放在集群外只是一种选择，而且 Zabbix 是监控系统（001-70）。无头 Service 也叫“无头服务”。

    :::
more-practice:
  source: 9fdn2f
  linted: j22son
  text: |-
    ## 更多练习

    [[1]]
troubleshooting:
  source: u1o5d4
  linted: 8coyuk
  text: |-
    ## 故障排查

    | 现象 | 可能的原因 | 命令 |
    | --- | --- | --- |
    | 只有序号为 0 的 Pod | 它没有就绪，其他 Pod 都在等它 | `kubectl describe pod NAME-0` |
    | Pod 一直 `Pending` | 它的 PVC 没有绑定 | `kubectl describe pvc` |
    | Pod 一直 `Terminating`，也没有重建 | 所在节点不可达 | `kubectl get nodes` |
    | `POD.SERVICE` 无法解析 | 没有与 `serviceName` 对应的无头 Service | `kubectl get service` |
    | 迁移后部分连接失败 | 旧的 EndpointSlice 还在 | `kubectl get endpointslices` |
summary:
  source: g1tp4h
  linted: d8egfi
  text: |-
    ## 小结

    - Pod 替换后，只有 PVC 中的数据能保留下来。
    - StatefulSet 为每个副本提供固定的名称、域名和 PVC，UID 和 IP 地址则会变。
    - StatefulSet 要等旧 Pod 消失后才创建新 Pod。只有确认进程已经停止，强制删除才是安全的。
    - ExternalName 为外部域名提供别名。没有选择器的 Service 配上自己写的 EndpointSlice，可以把流量转发到外部地址。
quiz:
  source: blfc9b
  linted: u92yi1
  text: |-
    ## 测验

    [[1]]
further-reading:
  source: djxq6x
  linted: lle0nf
  text: |-
    ## 延伸阅读

    - [StatefulSet](https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/) 和[强制删除 StatefulSet 的 Pod](https://kubernetes.io/docs/tasks/run-application/force-delete-stateful-set-pod/)
    - [没有选择器的 Service](https://kubernetes.io/docs/concepts/services-networking/service/#services-without-selectors)
    - [运行 ZooKeeper](https://kubernetes.io/docs/tutorials/stateful-application/zookeeper/)：一篇完整的 StatefulSet 教程
