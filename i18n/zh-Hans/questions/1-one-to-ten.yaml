title:
  source: lzaogj
  linted: ivpwni
  text: 从一到十
questions.automation.topic:
  source: xktu0b
  linted: 7e5x10
  text: 一个目标
questions.automation.question:
  source: lyjuuv
  linted: 82200w
  text: Kubernetes 把哪些事情自动化了？
questions.automation.answer:
  source: s454hl
  linted: xzjq41
  text: |-
    **目标只有一个：让容器的部署、扩缩容和故障恢复不再靠人**。你只管声明期望状态，比如“这个镜像跑三个副本”，剩下的交给控制器，有偏差就纠正。

    具体来说，Pod 放哪个节点，调度器来选；容器退出了，kubelet 来重启；Pod 没了，控制器来补；流量由 Service 分给就绪的副本；发新版本时，新旧副本逐步替换。

    它也有不管的事：不构建镜像，也不修代码。程序一启动就崩，它只会一遍遍重启。
questions.automation.mistake.claim:
  source: kik8ck
  linted: snop7m
  text: Kubernetes 是架在 Docker 上面的一层。
questions.automation.mistake.disproof:
  source: owuimc
  linted: 65isur
  text: 这个节点上没有 Docker 守护进程，Pod 照样由 containerd 跑了起来。只要运行时实现了容器运行时接口（CRI），kubelet 就能用。
questions.components.topic:
  source: xie4ua
  linted: 0ee75w
  text: 组成
questions.components.question:
  source: kjr8vn
  linted: d1bt1l
  text: 集群由哪些组件组成？谁和谁通信？
questions.components.answer:
  source: oor223
  linted: yqdq10
  text: |-
    **记住一个中心：各组件都找 API 服务器，只有 API 服务器读写 etcd**。控制平面上，etcd 存对象，调度器给 Pod 选节点，控制器管理器运行各种控制循环。

    每个节点上还有三样：kubelet 管本节点的 Pod，容器运行时负责真正启动容器，kube-proxy 写 Service 的转发规则。

    组件之间靠对象协作：一方写入，另一方通过 watch 看到，所以哪个组件停了一阵，恢复后都能接着干。主要的例外是查日志、exec 和端口转发，这时是 API 服务器主动连接 kubelet。
questions.components.mistake.claim:
  source: vhlpk3
  linted: b7bjrt
  text: kube-proxy 定时从 etcd 拉取 Service。
questions.components.mistake.disproof:
  source: m49ous
  linted: a0ak59
  text: 让 `worker-1` 的 kube-proxy 连不上 etcd，让 `worker-2` 的连不上 API 服务器，再新建一个 Service。结果前者能访问，后者不能。
questions.three-sites.topic:
  source: 9lr37r
  linted: 76avgb
  text: 两地三中心
questions.three-sites.question:
  source: zjjhp0
  linted: 455r80
  text: 为什么要建两地三中心？
questions.three-sites.answer:
  source: h40nwc
  linted: jo0861
  text: |-
    **生产中心之外，同城灾备防机房故障，异地灾备防整座城市出事**。同城距离近，可以同步复制；异地一般只能异步，切换时可能丢掉最后一批写入。

    落到 Kubernetes 上，难点在 etcd：过半成员存活才能工作。三个中心各放一个成员，坏哪一个中心都不怕，可有两个中心的那座城市一出事，就凑不够票了。而且只要用到异地那一票，写入就会变慢。

    所以常见做法是在异地另建一套集群。别忘了 etcd 里只有 API 对象，业务数据得另外复制。
questions.service-discovery.topic:
  source: 3g2cmz
  linted: 8fbhqr
  text: 四层服务发现
questions.service-discovery.question:
  source: h417qy
  linted: mn8tgr
  text: Pod 怎么发现 Service？
questions.service-discovery.answer:
  source: bnts0h
  linted: nw1vk2
  text: |-
    **两种办法：DNS 和环境变量，首选 DNS**。集群 DNS 把 `SERVICE.NAMESPACE.svc.cluster.local` 解析成 ClusterIP，同一命名空间里写短名就行。如果是 Headless Service，解析出来的就是各个 Pod 的地址。

    环境变量形如 `DB_SERVICE_HOST`，由 kubelet 在容器启动时注入。除了 API 服务器的那一组，它只包含本命名空间里当时已有的 Service，之后也不会更新。

    不管用哪种，客户端最后连的都是 IP 加端口。“四层”说的是传输层，不是有四种办法。
questions.service-discovery.mistake.claim:
  source: ru5zvc
  linted: 9o2f3r
  text: 集群里所有 Service 都会注入成 Pod 的环境变量。
questions.service-discovery.mistake.disproof:
  source: mtuott
  linted: kgkdkm
  text: 有变量的只有 `early` 和 API 服务器自己的 `kubernetes`。`late` 建得比 Pod 晚，`other` 在别的命名空间。
questions.pods.topic:
  source: 6mn87d
  linted: t2r8om
  text: 五种 Pod 共享资源
questions.pods.question:
  source: digvd2
  linted: jfd7iw
  text: 为什么需要 Pod？里面的容器共享什么？
questions.pods.answer:
  source: zmri6t
  linted: vlk82i
  text: |-
    **有些容器必须待在同一个节点上，一起调度、一起替换，Pod 就是装它们的单位**。典型的例子是 Web 服务加一个替它更新文件的 Sidecar。

    五种资源可以记成“三个固定，两个可选”。始终共享的是网络、IPC 和主机名（UTS）：大家共用一个 IP、一套端口，用 `localhost` 就能互访。

    可选的是卷和 PID：卷是谁挂载谁才看得到，进程要打开 `shareProcessNamespace` 才互相可见。根文件系统始终各用各的。
questions.pods.mistake.claim:
  source: fx0ai8
  linted: y0bpnv
  text: 同一个 Pod 的容器默认能看到彼此的进程。
questions.pods.mistake.disproof:
  source: eu5v9o
  linted: nhd2ux
  text: 辅助容器通过 `localhost` 能访问 nginx，进程列表里却没有 nginx。
questions.cni.topic:
  source: 4jt4oq
  linted: 9ezsj8
  text: 六个 CNI 常用插件
questions.cni.question:
  source: 2qy64q
  linted: j00m47
  text: CNI 插件是做什么的？
questions.cni.answer:
  source: wj9ay7
  linted: vvglyh
  text: |-
    **给 Pod 配齐三样东西：网卡、IP 和路由**。CNI 本身只是规范，插件是一个个可执行文件，容器运行时在创建和删除 Pod 沙箱时调用。

    负责网卡的经典插件有六个：`bridge`、`ptp`、`macvlan`、`ipvlan`、`vlan` 和 `loopback`。分地址的叫 IPAM 插件，比如 `host-local`；还有一类做端口映射、限速等附加功能。

    这些都只管单个节点。实际部署时装的是 Flannel、Calico 或 Cilium，节点之间也由它们打通。
questions.cni.mistake.claim:
  source: y2fbsj
  linted: 8ot3yi
  text: CNI 只是标准，插件得自己开发。
questions.cni.mistake.disproof:
  source: lhiwun
  linted: k9jizf
  text: 节点起初没有网络。只放进一个配置文件，写上两个现成的插件，节点就绪了，等待中的 Pod 也拿到了地址。
questions.load-balancing.topic:
  source: qttepx
  linted: 1gev3o
  text: 七层负载均衡
questions.load-balancing.question:
  source: 00b1ug
  linted: 4n5omr
  text: 负载均衡该做在四层还是七层？
questions.load-balancing.answer:
  source: d3dvhq
  linted: zpwxa9
  text: |-
    **区别在粒度：四层按连接选后端，七层按请求选**。Service 属于四层，只看地址和端口，开销小，也不挑应用协议。

    它怕的是长连接。连接一建立，上面的请求就全落到同一个 Pod，所以用 gRPC 或 HTTP keep-alive 时，常常一个副本忙死，新扩的副本闲着。

    七层代理看得懂 HTTP，既能把请求摊开，也能按域名和路径分流，代价是多一跳，还得由它解开 TLS。两者经常搭配：四层在前，后面挂一组七层代理。
questions.load-balancing.mistake.claim:
  source: cpl8ob
  linted: jh991r
  text: Service 把连接轮流分给各个 Pod。
questions.load-balancing.mistake.disproof:
  source: dqk2yz
  linted: q5tm03
  text: 后端有两个 Pod，同一个却连续响应了好几次。默认的 iptables 模式是随机选，不是轮询。
questions.tenants.topic:
  source: zr9bg9
  linted: rui3m8
  text: 八种隔离维度
questions.tenants.question:
  source: id7r8h
  linted: pmvkt3
  text: 多租户靠什么隔离？
questions.tenants.answer:
  source: hek0mv
  linted: zieixp
  text: |-
    **得几层一起用，光有命名空间，隔开的只是名字**。权限靠 RBAC，用量靠 ResourceQuota，流量靠 NetworkPolicy，最后这项还要网络插件支持才生效。

    即便如此，同一节点上的容器仍然共用内核，所以还要用 Pod 安全准入拦住特权 Pod，否则租户能拿下整个节点。租户不可信，就要上沙箱运行时、专用节点，甚至独立集群。

    八个维度的一种数法，从粗到细是：地域、集群、可用区、节点、命名空间、网络策略、Pod、容器。隔得越彻底成本越高，做到哪一层，看租户之间有多信任。
questions.tenants.mistake.claim:
  source: 9heq7u
  linted: smxrcc
  text: 不同命名空间的 Pod 互相访问不了。
questions.tenants.mistake.disproof:
  source: q9w6it
  linted: nbo5u6
  text: 没有 NetworkPolicy 时，`red` 里的 Pod 直接取到了 `blue` 里的页面。
questions.network-model.topic:
  source: fwnvs3
  linted: 7ri6wi
  text: 九个网络模型原则
questions.network-model.question:
  source: q89ous
  linted: 77n4j2
  text: Kubernetes 对网络有哪些要求？
questions.network-model.answer:
  source: do8spu
  linted: alieof
  text: |-
    **核心是三条：每个 Pod 有自己的 IP；Pod 之间不经 NAT 就能互通；kubelet 等节点上的程序能访问本节点的 Pod**。用策略有意隔开的除外。

    Kubernetes 只提要求，实现交给网络插件。官方并没有“九条原则”的说法，不过可以这样数：

    - **四条基础**：每个 Pod 一个地址；Pod 内的容器共用它；网络是扁平的；Pod 像虚拟机一样，不必做端口映射。
    - **三条要求**：Pod 之间不经 NAT；节点和它的 Pod 之间不经 NAT；自己看到的 IP 就是别的 Pod 看到的 IP。
    - **上层两条**：Service 为 Pod 提供固定地址；外部、节点、Service 和 Pod 的地址各成一层。
questions.network-model.mistake.claim:
  source: i76vvf
  linted: idvxkd
  text: Pod 的 IP 是 `docker0` 网桥分配的。
questions.network-model.mistake.disproof:
  source: dr0iiy
  linted: il2y6o
  text: 节点上根本没有 `docker0`。Pod 的地址记在 CNI 插件 `host-local` 的分配记录里。
questions.address-classes.topic:
  source: tkxh7a
  linted: buk4ef
  text: 十类 IP 地址
questions.address-classes.question:
  source: 3h0j8r
  linted: kr0ml8
  text: IPv4 地址分哪几类？有哪些特殊地址？
questions.address-classes.answer:
  source: i2ta7j
  linted: q0acbo
  text: |-
    **十类就是五个传统分类，加五种特殊地址**。A、B、C 类的网络号分别占 8、16、24 位，D 类是组播，E 类保留。这套分类早已被 CIDR 取代。

    特殊地址倒是天天见：`0.0.0.0` 表示未指定，`127.0.0.1` 是回环，`224.0.0.1` 指本链路的所有主机，`169.254.0.0/16` 是链路本地地址；私有地址有三段，`10.0.0.0/8`、`172.16.0.0/12` 和 `192.168.0.0/16`。

    节点、Pod 和 Service 的地址一般都从私有地址里划，彼此不能冲突，也不能和 Pod 要访问的外部网络冲突。
questions.address-classes.mistake.claim:
  source: dqnvtv
  linted: vjx1ij
  text: 看到 169.254 开头的地址，就说明网络坏了。
questions.address-classes.mistake.disproof:
  source: euk3vr
  linted: ovx48m
  text: 给同一链路上的两个 Pod 配上这种地址，照样 ping 得通。它只是出不了本链路，并非不能用。
