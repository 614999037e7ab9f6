title:
  source: raofpf
  linted: gtpz1b
  text: 其他高频问题
questions.rollouts.topic:
  source: ra1j4d
  linted: n51zla
  text: Deployment
questions.rollouts.question:
  source: 7rhiar
  linted: yutvro
  text: Deployment 怎么滚动更新？怎么回滚？
questions.rollouts.answer:
  source: cb5nf3
  linted: 29f7vq
  text: |-
    **每个版本的 Pod 模板对应一个 ReplicaSet，更新就是新的扩、旧的缩**。节奏由两个参数控制：`maxSurge` 是最多能多出几个，`maxUnavailable` 是最多能少几个，默认都是 25%。

    新 Pod 就绪一批，才往下推进一批。一直不就绪，更新就卡在那里，剩下的旧 Pod 继续服务，不会自动回滚。

    回滚用 `kubectl rollout undo`，它从旧 ReplicaSet 取回模板。退回去的只有模板，ConfigMap、数据库表结构都不会跟着退。
questions.rollouts.mistake.claim:
  source: botqmv
  linted: 3b5fuv
  text: 只要修改 Deployment，就会触发滚动更新。
questions.rollouts.mistake.disproof:
  source: rqakmc
  linted: 4581vu
  text: 改完副本数，ReplicaSet 还是那一个；改了 Pod 模板，才出现第二个。
questions.requests-and-limits.topic:
  source: ew6shv
  linted: misgup
  text: 资源管理
questions.requests-and-limits.question:
  source: 2pjvns
  linted: h5mqwt
  text: requests 和 limits 有什么区别？
questions.requests-and-limits.answer:
  source: 9x7tqf
  linted: efm3hd
  text: |-
    **requests 管调度时占多少，limits 管运行时最多用多少**。节点有富余，用量可以超过 requests。碰到 limits 的后果则要分开说：CPU 超限只是限流；内存超限，容器会被 OOM Kill。

    两者还决定 QoS 类别：每个容器的 CPU 和内存都设了且两值相等，是 Guaranteed；全都不设，是 BestEffort；其余是 Burstable。

    节点内存不够时，先被驱逐的是用量超过 requests 的 Pod。
questions.requests-and-limits.mistake.claim:
  source: 7wbns1
  linted: miyywf
  text: 内存的 requests 必须等于 limits。
questions.requests-and-limits.mistake.disproof:
  source: k2bdu3
  linted: 3kjrm3
  text: 请求 64Mi、限制 256Mi 的 Pod 正常运行，类别是 Burstable。设成相等往往更稳妥，但不是硬性要求。
questions.security.topic:
  source: y20gua
  linted: la8svl
  text: 安全
questions.security.question:
  source: g2aapf
  linted: 6mhnd8
  text: 怎么保障集群安全？
questions.security.answer:
  source: suz984
  linted: 8wjf9p
  text: |-
    **分四个方面来答：API、Pod、网络、数据**。API 方面，人和应用各用各的身份，RBAC 只给最小权限，etcd 和 kubelet 不暴露到公网，并打开审计日志。

    Pod 方面，不用 root，不给特权，再用 Pod 安全准入强制执行。否则谁能建 Pod，谁就能拿下节点。镜像是否可信它不管，要另配准入策略。

    网络上用 NetworkPolicy 默认拒绝，按需放行。数据上给 Secret 开启静态加密，用不到 API 令牌的 Pod 就不挂载。
questions.security.mistake.claim:
  source: mpgjem
  linted: 60cuwf
  text: 用 PodSecurityPolicy 来限制 Pod。
questions.security.mistake.disproof:
  source: if7cam
  linted: qodjgf
  text: 这种资源在 1.25 就移除了，API 服务器已经不认识它。现在给命名空间打个标签，就能拒绝特权 Pod。
questions.daemonsets.topic:
  source: o4c4fz
  linted: 1bjthj
  text: DaemonSet
questions.daemonsets.question:
  source: wq8mai
  linted: onqzsb
  text: 什么时候用 DaemonSet？
questions.daemonsets.answer:
  source: ok4toh
  linted: otrycv
  text: |-
    **每个节点都得有一份的东西就用它，比如日志采集、监控代理、网络插件**。它没有副本数：加一个节点就多一个 Pod，节点下线，那个 Pod 也不会在别处重建。

    只想覆盖部分节点，加节点选择器即可。节点被封锁或失联这类情况，它的 Pod 会自动容忍；其他污点，包括控制平面的，要自己加容忍。

    判断标准很简单：数量跟着节点走，用 DaemonSet；跟着负载走，用 Deployment。
questions.monitoring.topic:
  source: 97s44f
  linted: 2axsqi
  text: 监控
questions.monitoring.question:
  source: kamw2n
  linted: mvgu8y
  text: 集群要监控什么？怎么监控？
questions.monitoring.answer:
  source: 16m8bf
  linted: tm75bo
  text: |-
    **先盯用户感觉得到的：错误率和延迟**。再往下看原因：容器重启、副本不足、节点资源吃紧、控制平面是否健康。

    指标有两条链路。metrics-server 从 kubelet 收集当前的 CPU 和内存用量，供 `kubectl top` 和自动伸缩使用，不存历史。要存历史、做告警，得用 Prometheus 这类系统去抓取应用和组件的指标。

    告警针对持续出现的现象，其余指标留着查原因。日志会随 Pod 一起消失，需要另外收集。
questions.monitoring.mistake.claim:
  source: ld9rum
  linted: nlekh0
  text: 集群指标由 Heapster 采集。
questions.monitoring.mistake.disproof:
  source: t99wx7
  linted: yryrww
  text: Heapster 早已退役。没有它，`kubectl top` 照常可用；停掉 metrics-server，才真的查不到了。
questions.configuration.topic:
  source: lzopcu
  linted: vy7m3v
  text: 配置
questions.configuration.question:
  source: jrz08e
  linted: lade27
  text: ConfigMap 和 Secret 怎么选？
questions.configuration.answer:
  source: woq88o
  linted: o37gtf
  text: |-
    **普通配置放 ConfigMap，密码、令牌、密钥放 Secret**。两者用法一样，都是把配置从镜像里拿出来，以环境变量或文件的形式交给容器。

    常被追问的是热更新：环境变量只在容器启动时读一次；挂载的文件过一会儿会更新，但用了 `subPath` 就不会，而且应用得自己重新读取。

    Secret 单列一种资源，是为了能单独保护。它默认不加密，要自己开启静态加密，再用 RBAC 收紧权限。另外，能在这个命名空间建 Pod 的人，就有办法读到它。
questions.configuration.mistake.claim:
  source: c3nape
  linted: ymrp54
  text: Secret 清单里的值是加密过的。
questions.configuration.mistake.disproof:
  source: 5fil9z
  linted: xkpis6
  text: 那只是编码。不需要任何密钥，`base64 -d` 就还原出了密码。
questions.volumes.topic:
  source: fuhrus
  linted: rb21i3
  text: 存储
questions.volumes.question:
  source: gtor71
  linted: gqwm34
  text: PV、PVC 和 StorageClass 是什么关系？
questions.volumes.answer:
  source: 869rwe
  linted: upa8zh
  text: |-
    **PV 是存储本身，PVC 是申请单，StorageClass 规定怎么按申请创建存储**。Pod 只引用 PVC，PVC 里写明容量和访问模式。

    PVC 和 PV 一对一绑定：有现成的就用现成的，没有就动态创建。如果这个卷只在某个节点或可用区能用，调度器会把 Pod 放过去。

    删 Pod 不丢数据，删 PVC 就要看回收策略了：`Retain` 保留，`Delete` 连数据一起删，而动态创建的卷默认正是后者。
questions.volumes.mistake.claim:
  source: a6czr3
  linted: kz394g
  text: 持久卷必须所有节点都能访问。
questions.volumes.mistake.disproof:
  source: ndkbms
  linted: bqwfs4
  text: 这个卷只是 `worker-2` 上的一个目录，照样绑定成功，调度器把 Pod 送到了卷所在的节点。
questions.failing-pod.topic:
  source: n2f8g0
  linted: wf8i72
  text: 故障排查
questions.failing-pod.question:
  source: nmiq4q
  linted: 3wr82e
  text: Pod 起不来或一直重启，怎么排查？
questions.failing-pod.answer:
  source: 1khmv0
  linted: cnlhmt
  text: |-
    **先看状态，确定卡在哪一步；再看事件或日志，找出原因**。还没启动的，用 `kubectl describe pod` 看事件：`Pending` 多半是调度不上，`ContainerCreating` 查卷和网络，`ImagePullBackOff` 查镜像名和凭据。

    `CrashLoopBackOff` 说明启动过又退出了。用 `kubectl logs --previous` 看上一次的日志，结合上次的退出状态，分清是应用报错、内存超限，还是被存活探针杀掉。

    在运行却没有流量，先看是否就绪，再查 Service 的选择器和端口。
