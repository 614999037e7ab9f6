a-name-others-can-use/task:
  source: emqvq9
  linted: 91qbks
  text: |-
    # 给 Pod 一个固定的 DNS 名称

    另一个团队需要按名称访问 Pod `web-0`，即使它重建后换了 IP 地址，也要能访问到。

    在集群 DNS 中，单个 Pod 的域名格式是 `HOSTNAME.SUBDOMAIN.NAMESPACE.svc.cluster.local`，前两段分别取自 Pod `spec` 中的 `hostname` 和 `subdomain` 字段。subdomain 的值必须与某个**无头 Service**（即设置了 `clusterIP: None` 的 Service）同名，而且这个 Service 要选中该 Pod。

    把这些都写进 `web.yaml`，程序监听的端口是 8080。点击“**提交配置**”，然后用 `kubectl exec web-0 -- nslookup web-0.web.default.svc.cluster.local` 测试。
a-name-others-can-use/steps.resolves:
  source: o4swbu
  linted: bn6duc
  text: Pod `web-0` 每次重建都会换 IP 地址，所以另一个团队想用名称访问它。
a-name-others-can-use/steps.has-a-record, record-follows:
  source: 2ank1l
  linted: t4mlwh
  text: Pod 设置了 `hostname` 和 `subdomain`，又有与子域同名的无头 Service 选中它，集群 DNS 就会为它发布记录。修改 `web.yaml`，给这个 Pod 配上域名 `web-0.web.default.svc.cluster.local`，再点击“**提交配置**”。
a-name-others-can-use/steps.service-gives:
  source: 3opj4c
  linted: eoifiq
  text: 你用的是无头 Service，所以 DNS 返回 Pod 的地址。
a-name-others-can-use/predictions.resolves.ask:
  source: phj7rz
  linted: oek2cw
  text: 如果不修改 `web.yaml`，`wget` 这类程序在哪些 Pod 里能解析 `web-0`？
a-name-others-can-use/predictions.resolves.options.all-pods:
  source: 4hdiav
  linted: vlz374
  text: 命名空间中的所有 Pod
a-name-others-can-use/predictions.resolves.options.same-node:
  source: dyf31u
  linted: vudvjf
  text: 同一节点上的 Pod
a-name-others-can-use/predictions.resolves.options.itself:
  source: pixglm
  linted: rlntdw
  text: 只有 web-0 自己
a-name-others-can-use/predictions.service-gives.ask:
  source: gnj65s
  linted: 9ga3ls
  text: 假设在这个 Pod 前面加一个名为 `web-0` 的普通 Service，它的 DNS 名称会解析成什么？
a-name-others-can-use/predictions.service-gives.options.pod-ip:
  source: 9j5eht
  linted: chyj3k
  text: Pod 的 IP 地址
a-name-others-can-use/predictions.service-gives.options.virtual:
  source: qwgz7t
  linted: f6qyqf
  text: Service 自己的 IP 地址
a-name-others-can-use/predictions.service-gives.options.node-ip:
  source: lvqvfy
  linted: 1pib7l
  text: 节点的 IP 地址
a-name-others-can-use/checks.predict-resolves.title:
  source: mrbi1t
  linted: kh8fk6
  text: 预测：哪些 Pod 能解析这个名称
a-name-others-can-use/checks.predict-resolves.proves:
  source: y3ksi2
  linted: 4453ce
  text: Pod 的名称会写入它自己的 /etc/hosts，但不会出现在集群 DNS 中。
a-name-others-can-use/checks.predict-service.title:
  source: 6pf5ko
  linted: qyehpq
  text: 预测：Service 的名称解析成什么
a-name-others-can-use/checks.predict-service.proves:
  source: d305h9
  linted: e7jp86
  text: 普通 Service 有一个虚拟 IP 地址，发往该地址的流量可能到达它的任何一个 Pod。
a-name-others-can-use/checks.has-a-record.title:
  source: 9jcdli
  linted: daht0q
  text: DNS 名称通过无头 Service 解析到该 Pod
a-name-others-can-use/checks.has-a-record.proves:
  source: 8rms77
  linted: kz3tz6
  text: 无头 Service、hostname 和 subdomain 三者配合，就能为单个 Pod 生成 DNS 记录。
a-name-others-can-use/checks.record-follows.title:
  source: s45ob0
  linted: wmsm3j
  text: Pod 重建后，名称指向新 Pod
a-name-others-can-use/checks.record-follows.proves:
  source: xqeebd
  linted: 8zxzoi
  text: DNS 根据 Service 的 EndpointSlice 生成记录，所以记录会跟着新地址更新。
a-name-others-can-use/messages.predict-resolves/all-pods.expected:
  source: pixglm
  linted: rlntdw
  text: 只有 web-0 自己
a-name-others-can-use/messages.predict-resolves/all-pods.observed:
  source: bbrcnd
  linted: kntf55
  text: 你的预测：所有 Pod
a-name-others-can-use/messages.predict-resolves/all-pods.next:
  source: v3xkmq
  linted: bq00yu
  text: 集群 DNS 不发布 Pod 的名称，这个名称只写在 Pod 自己的 /etc/hosts 里。
a-name-others-can-use/messages.predict-resolves/same-node.expected:
  source: pixglm
  linted: rlntdw
  text: 只有 web-0 自己
a-name-others-can-use/messages.predict-resolves/same-node.observed:
  source: fgxdjd
  linted: 1kp7qv
  text: 你的预测：同一节点上的 Pod
a-name-others-can-use/messages.predict-resolves/same-node.next:
  source: os5qdm
  linted: wirhes
  text: 每个 Pod 都有自己的 /etc/hosts，里面不会列出相邻的 Pod。
a-name-others-can-use/messages.predict-service/pod-ip.expected:
  source: qwgz7t
  linted: f6qyqf
  text: Service 自己的 IP 地址
a-name-others-can-use/messages.predict-service/pod-ip.observed:
  source: 1pxret
  linted: 5oa56h
  text: 你的预测：Pod 的 IP
a-name-others-can-use/messages.predict-service/pod-ip.next:
  source: 6dvg8n
  linted: 92pjbx
  text: 普通 Service 得到的是虚拟地址，不属于任何 Pod。
a-name-others-can-use/messages.predict-service/node-ip.expected:
  source: qwgz7t
  linted: f6qyqf
  text: Service 自己的 IP 地址
a-name-others-can-use/messages.predict-service/node-ip.observed:
  source: jlr0sv
  linted: bkg5i0
  text: 你的预测：节点的 IP
a-name-others-can-use/messages.predict-service/node-ip.next:
  source: 3emxq6
  linted: 0h5clu
  text: Service 的名称解析成它的 ClusterIP，这是一个不属于任何节点的虚拟地址。对比 `kubectl get services` 和 `kubectl get nodes -o wide` 的输出。
a-name-others-can-use/messages.has-a-record.expected:
  source: taqzdo
  linted: rn10c4
  text: web-0.web 解析为：{ip}
a-name-others-can-use/messages.has-a-record.happened:
  source: hxfktq
  linted: 7gy4mq
  text: '`web-0.web` 没有解析到 Pod 的地址。'
a-name-others-can-use/messages.has-a-record.next:
  source: ubz3yw
  linted: o2bhkt
  text: 执行 `kubectl get services` 和 `kubectl get pod web-0 -o yaml`。名称的每一段分别来自哪个对象或字段？
a-name-others-can-use/messages.virtual-address.expected:
  source: taqzdo
  linted: rn10c4
  text: web-0.web 解析为：{ip}
a-name-others-can-use/messages.virtual-address.observed:
  source: tbzk35
  linted: mr3soz
  text: 查询结果：{record}；该 Service 有 ClusterIP
a-name-others-can-use/messages.virtual-address.next:
  source: oln0do
  linted: sg37qn
  text: 查看 `kubectl get service web` 的 CLUSTER-IP 列，以及 Pod 的 `hostname` 和 `subdomain`，再与任务要求对照。
a-name-others-can-use/messages.no-subdomain.expected:
  source: taqzdo
  linted: rn10c4
  text: web-0.web 解析为：{ip}
a-name-others-can-use/messages.no-subdomain.observed:
  source: rqbb6p
  linted: 5lx3oa
  text: Service web 已经存在，查询结果却是：{record}
a-name-others-can-use/messages.no-subdomain.happened:
  source: 1e4kzi
  linted: j2phym
  text: Service `web` 已经有了，`web-0.web` 却无法解析。
a-name-others-can-use/messages.no-subdomain.next:
  source: 7fxswk
  linted: tj68sf
  text: Service 和 Pod 没有关联起来。检查选择器是否匹配 Pod 的标签，`hostname` 是否为 web-0，`subdomain` 是否为 Service 的名称。
a-name-others-can-use/messages.record-follows.expected:
  source: ru12wa
  linted: 7x7lwo
  text: web-0.web 解析为新 Pod 的地址（{ip}）
a-name-others-can-use/messages.record-follows.next:
  source: 6hvjt6
  linted: 51bv8b
  text: 评分器会根据 web.yaml 重建 Pod，用命令做的修改都会丢失。把 Service 和 Pod 的两个字段都写进这个文件。
a-name-others-can-use/messages.not-headless.expected:
  source: f9cn4g
  linted: sw0z1i
  text: 一个无头 Service
a-name-others-can-use/messages.not-headless.observed:
  source: b5b7vl
  linted: wlrguv
  text: Service web 的集群 IP 是 {address}
a-name-others-can-use/messages.not-headless.next:
  source: uur6wv
  linted: ucuqno
  text: 'CoreDNS 虽然也会应答这个名称，但 Kubernetes 只对无头 Service 作此保证。执行 `kubectl delete service web`，加上 `clusterIP: None` 后重新提交。'
a-name-others-can-use/messages.no-service.expected:
  source: 2ydqx4
  linted: 80kmnz
  text: 集群 DNS 中有 web-0.web 这个名称
a-name-others-can-use/messages.no-service.observed:
  source: d7pcch
  linted: uamiw7
  text: 没有名为 web 的 Service
a-name-others-can-use/messages.no-service.next:
  source: ubz3yw
  linted: o2bhkt
  text: 执行 `kubectl get services` 和 `kubectl get pod web-0 -o yaml`。名称的每一段分别来自哪个对象或字段？
a-name-others-can-use/messages.no-names.expected:
  source: 2yd8nf
  linted: xfyni8
  text: Pod 的 hostname 为 web-0，subdomain 为 web
a-name-others-can-use/messages.no-names.observed:
  source: gdta0b
  linted: y6cr20
  text: hostname 为“{hostname}”，subdomain 为“{subdomain}”
a-name-others-can-use/messages.no-names.next:
  source: dn8ofg
  linted: lqxngo
  text: 把这两个字段与要解析的名称的前两段对照一下。
a-name-others-can-use/messages.not-selected.expected:
  source: q49wr3
  linted: cr3uqs
  text: Service web 选中该 Pod
a-name-others-can-use/messages.not-selected.observed:
  source: fwmlyz
  linted: 8r3x5q
  text: 它的选择器与 Pod 的标签不匹配
a-name-others-can-use/messages.not-selected.next:
  source: 1i5c2h
  linted: vw4wrt
  text: 对比 `kubectl describe service web` 中的选择器和 `kubectl get pods --show-labels` 的输出。
a-name-others-can-use/phrases.no-record:
  source: kjbeg6
  linted: 8tol9x
  text: 没有记录
a-name-others-can-use/story.deleted:
  source: hat1pi
  linted: jpqoc2
  text: 删除 Pod
a-name-others-can-use/story.again:
  source: mruxso
  linted: 8z3vnv
  text: 再次提交 web.yaml
a-name-others-can-use/story.EndpointsWritten:
  source: k67ty6
  linted: upo9xw
  text: EndpointSlice 列出 {all} 个地址
a-name-others-can-use/hints.0:
  source: 4397jk
  linted: dxbl38
  text: 名称的格式是 HOSTNAME.SUBDOMAIN.NAMESPACE.svc.cluster.local。你需要的主机名和子域名各是什么？
a-name-others-can-use/hints.1:
  source: 8qf6af
  linted: l377lg
  text: 需要在一行 `---` 之后再写一份清单：一个与子域名同名的无头 Service。Pod 还要增加两个字段。
a-name-others-can-use/hints.2:
  source: 78hm3q
  linted: fuq2gi
  text: '添加名为 `web` 的 Service，设置 `clusterIP: None`，选择器为 `app: web`，端口为 8080。在 Pod 的 spec 中设置 `hostname: web-0` 和 `subdomain: web`。'
a-name-others-can-use/simplified.0:
  source: dpxgqh
  linted: 99hcay
  text: 模拟的 DNS 服务器没有缓存。真实的 DNS 服务器可能继续返回旧地址，最长 30 秒。
burnt-loaf/task:
  source: vitq7l
  linted: rw8k88
  text: |-
    # 重启也清不掉的文件

    `baker` 只在 `bread` 不存在时才写这个文件，而 `emptyDir` 里那一份的内容是 `burnt`（烤焦了）。**换一份新的，但不许直接改动文件**。先试试重启容器。
burnt-loaf/level.cue:
  source: wb18ld
  linted: oiqrv0
  text: 点击“重启”，然后使用终端。
burnt-loaf/level.learned:
  source: 3kutrn
  linted: jafnyv
  text: '**emptyDir**。这种卷随 Pod 创建，起初为空，容器重启后仍然保留，最后随 Pod 一起删除。不用卷，文件也能传过去吗？'
burnt-loaf/checks.bread.title:
  source: mstf4u
  linted: 7czicx
  text: shop 能提供新鲜的 /bread
burnt-loaf/messages.bread.expected:
  source: ezlaok
  linted: 5yfp1a
  text: 顾客拿到新鲜面包
burnt-loaf/messages.bread.observed:
  source: 5zh2wa
  linted: 4197ye
  text: 面包是焦的
burnt-loaf/messages.bread.happened:
  source: hzvgjb
  linted: eabpwc
  text: '`shop` 提供的是 `emptyDir` 卷里那个坏文件。'
burnt-loaf/messages.bread.next:
  source: yxb1qb
  linted: a826ov
  text: 容器重启后，卷还在吗？
burnt-loaf/messages.bread/survived.expected:
  source: ezlaok
  linted: 5yfp1a
  text: 顾客拿到新鲜面包
burnt-loaf/messages.bread/survived.observed:
  source: 5zh2wa
  linted: 4197ye
  text: 面包是焦的
burnt-loaf/messages.bread/survived.happened:
  source: 7d4fwc
  linted: xtpjb3
  text: kubelet 启动了新容器，但挂载的还是同一个卷，里面还是那个文件。
burnt-loaf/messages.bread/survived.next:
  source: 73gbrc
  linted: 3x13to
  text: 卷不属于某个容器。那它属于谁？
burnt-loaf/messages.bread/empty.expected:
  source: ezlaok
  linted: 5yfp1a
  text: 顾客拿到新鲜面包
burnt-loaf/messages.bread/empty.observed:
  source: d4gjjx
  linted: h6q5hy
  text: 没有拿到
burnt-loaf/messages.bread/empty.happened:
  source: ri696g
  linted: lkgvy8
  text: 文件是手动删掉的，卷还是原来那个。
burnt-loaf/messages.bread/empty.next:
  source: yunfn4
  linted: avta56
  text: 怎样才能让 Kubernetes 丢弃卷本身？
burnt-loaf/messages.bread/closed.expected:
  source: ezlaok
  linted: 5yfp1a
  text: 顾客拿到新鲜面包
burnt-loaf/messages.bread/closed.observed:
  source: d4gjjx
  linted: h6q5hy
  text: 没有拿到
burnt-loaf/messages.bread/closed.happened:
  source: 6588ua
  linted: z5a6hv
  text: 你删除了 StatefulSet，而重建 Pod 靠的正是这个控制器。
burnt-loaf/messages.bread/closed.next:
  source: bu4tvl
  linted: smccup
  text: 用 `kubectl apply -f bakery.yaml` 恢复它。
burnt-loaf/messages.bread/down.expected:
  source: ezlaok
  linted: 5yfp1a
  text: 顾客拿到新鲜面包
burnt-loaf/messages.bread/down.observed:
  source: d4gjjx
  linted: h6q5hy
  text: 没有拿到
burnt-loaf/messages.bread/down.happened:
  source: umfcut
  linted: 1zzcv6
  text: 没有两个容器都在运行的 Pod `bakery-0`。
burnt-loaf/messages.bread/down.next:
  source: ozae5c
  linted: ur8iaw
  text: '`kubectl get statefulsets,pods` 会显示还剩下什么。撤销让它停下的那项修改。'
burnt-loaf/messages.bread/forged.expected:
  source: emlsuk
  linted: l3wlaz
  text: 新卷里的文件
burnt-loaf/messages.bread/forged.observed:
  source: h31pwx
  linted: usdy7f
  text: 旧卷里改过的文件
burnt-loaf/messages.bread/forged.happened:
  source: iqh7c8
  linted: sckrgl
  text: 面包是新鲜的，但这只是因为手动改了文件，卷还是原来那个。
burnt-loaf/messages.bread/forged.next:
  source: yunfn4
  linted: avta56
  text: 怎样才能让 Kubernetes 丢弃卷本身？
burnt-loaf/hints.0:
  source: sj9q2r
  linted: qttw3q
  text: '`emptyDir` 的生命周期与 Pod 相同，所以运行 `kubectl delete pod bakery-0`。StatefulSet 会重建这个 Pod。'
burnt-loaf/simplified.0:
  source: x29qby
  linted: zad05e
  text: 这个 Pod 是 StatefulSet 重建的。没有控制器，Pod 删除后不会再出现。
burnt-loaf/simplified.1:
  source: 5jjwth
  linted: iwhg8h
  text: 滚动更新和驱逐也会替换 Pod，所以需要长期保存的数据要用 PersistentVolume。
call-the-baker/task:
  source: beszuw
  linted: cmymf6
  text: |-
    # 两个容器争用 80 端口

    `shop` 要从边车容器 `baker` 获取 `/cake`，但其中一个容器不断崩溃。**给 `baker` 换一个空闲的 `PORT`，再把网店的变量 `BAKER` 设为它的 HOST:PORT**。
call-the-baker/level.cue:
  source: xivhph
  linted: xx5h54
  text: 拖动 PORT，再点击一个名称。
call-the-baker/level.learned:
  source: mfaguo
  linted: a7z1nv
  text: '**网络命名空间**。同一 Pod 的容器共用一个 IP 地址和一套端口，所以能通过 `localhost` 互相访问。那么文件也是共享的吗？'
call-the-baker/level.controls.port:
  source: oygfyd
  linted: 7bkfpm
  text: baker 的 PORT
call-the-baker/checks.cake.title:
  source: u1lmaj
  linted: coiy8m
  text: shop 能提供来自 baker 的 /cake
call-the-baker/messages.cake/taken.expected:
  source: 71xdhc
  linted: rbmk2m
  text: 顾客拿到蛋糕
call-the-baker/messages.cake/taken.observed:
  source: d4gjjx
  linted: h6q5hy
  text: 没有拿到
call-the-baker/messages.cake/taken.happened:
  source: d227i6
  linted: ib2diz
  text: '`shop` 要监听 80 端口，却报 `Address already in use` 后崩溃了。'
call-the-baker/messages.cake/taken.next:
  source: zoxygy
  linted: ohmu6f
  text: 哪个进程占着这个端口？
call-the-baker/messages.cake.expected:
  source: 71xdhc
  linted: rbmk2m
  text: 顾客拿到蛋糕
call-the-baker/messages.cake.observed:
  source: d4gjjx
  linted: h6q5hy
  text: 没有拿到
call-the-baker/messages.cake.happened:
  source: h5kpsc
  linted: r9yoav
  text: '`shop` 运行起来了，但还没有 `baker` 的地址。'
call-the-baker/messages.cake.next:
  source: ztczog
  linted: 1c9lpz
  text: '`BAKER` 里该填哪个主机和端口？'
call-the-baker/messages.cake/down.expected:
  source: 71xdhc
  linted: rbmk2m
  text: 顾客拿到蛋糕
call-the-baker/messages.cake/down.observed:
  source: d4gjjx
  linted: h6q5hy
  text: 没有拿到
call-the-baker/messages.cake/down.happened:
  source: zjbmp1
  linted: gvghfw
  text: Pod `bakery` 中没有正在运行的 `shop` 容器。
call-the-baker/messages.cake/down.next:
  source: 5ulsvi
  linted: n1a4h3
  text: 只需要修改那两个变量。还有哪里与初始文件不同？
call-the-baker/messages.cake/name.expected:
  source: 71xdhc
  linted: rbmk2m
  text: 顾客拿到蛋糕
call-the-baker/messages.cake/name.observed:
  source: d4gjjx
  linted: h6q5hy
  text: 没有拿到
call-the-baker/messages.cake/name.happened:
  source: eh1ssj
  linted: 33mi4x
  text: 这个主机名无法解析，因为容器没有自己的 DNS 名称和 IP 地址。
call-the-baker/messages.cake/name.next:
  source: p5s6dx
  linted: ednpsh
  text: 两个容器共用一个网络命名空间，就像同一台主机上的两个进程。
call-the-baker/messages.cake/unknown.expected:
  source: 71xdhc
  linted: rbmk2m
  text: 顾客拿到蛋糕
call-the-baker/messages.cake/unknown.observed:
  source: d4gjjx
  linted: h6q5hy
  text: 没有拿到
call-the-baker/messages.cake/unknown.happened:
  source: bnabyh
  linted: ae0vl1
  text: '`BAKER` 里的主机名无法解析。'
call-the-baker/messages.cake/unknown.next:
  source: p5s6dx
  linted: ednpsh
  text: 两个容器共用一个网络命名空间，就像同一台主机上的两个进程。
call-the-baker/messages.cake/port.expected:
  source: 71xdhc
  linted: rbmk2m
  text: 顾客拿到蛋糕
call-the-baker/messages.cake/port.observed:
  source: d4gjjx
  linted: h6q5hy
  text: 没有拿到
call-the-baker/messages.cake/port.happened:
  source: 0i916i
  linted: tsu958
  text: 连接被拒绝，因为 `BAKER` 中的地址上没有进程监听。
call-the-baker/messages.cake/port.next:
  source: 9xx20z
  linted: q207ic
  text: 改为访问 `baker` 现在监听的端口。
call-the-baker/messages.cake/itself.expected:
  source: 71xdhc
  linted: rbmk2m
  text: 顾客拿到蛋糕
call-the-baker/messages.cake/itself.observed:
  source: d4gjjx
  linted: h6q5hy
  text: 没有拿到
call-the-baker/messages.cake/itself.happened:
  source: r79gg3
  linted: 2wzi28
  text: '`shop` 访问的是自己，因为监听 Pod 80 端口的进程正是它。'
call-the-baker/messages.cake/itself.next:
  source: 9xx20z
  linted: q207ic
  text: 改为访问 `baker` 现在监听的端口。
call-the-baker/messages.cake/path.expected:
  source: 71xdhc
  linted: rbmk2m
  text: 顾客拿到蛋糕
call-the-baker/messages.cake/path.observed:
  source: d4gjjx
  linted: h6q5hy
  text: 没有拿到
call-the-baker/messages.cake/path.happened:
  source: 2aogxh
  linted: 626ubh
  text: '`BAKER` 里带了路径，而 `baker` 是在 `/` 提供蛋糕的。'
call-the-baker/messages.cake/path.next:
  source: bh7j41
  linted: joxr0z
  text: 只写主机和端口。
call-the-baker/messages.cake/other.expected:
  source: 71xdhc
  linted: rbmk2m
  text: 顾客拿到蛋糕
call-the-baker/messages.cake/other.observed:
  source: d4gjjx
  linted: h6q5hy
  text: 没有拿到
call-the-baker/messages.cake/other.happened:
  source: l75u4x
  linted: mau001
  text: '`BAKER` 的值是 `{found}`，`shop` 从那里拿不到蛋糕。'
call-the-baker/messages.cake/other.next:
  source: hclg99
  linted: enl1i9
  text: 它的格式应为 HOST:PORT，其中的主机要指向这个 Pod 自己。
call-the-baker/hints.0:
  source: q2mm5m
  linted: dkr1aq
  text: 把 `PORT` 设为 81。同一台主机上的两个进程通过 `localhost` 互相访问，所以把 `BAKER` 设为 `localhost:81`。
call-the-baker/simplified.0:
  source: 3cc389
  linted: rfx8w9
  text: Kubernetes 不知道进程会绑定哪个端口，所以无法提前发现冲突。
move-back-in/task:
  source: tjqsjb
  linted: jyt514
  text: |-
    # 不用卷也能共享文件

    `baker` 在三个目录里各写了一份 `DIRECTORY/HOSTNAME/bread`。`shop` 从变量 `SHELF` 指定的路径读取 `bread`。**让 `SHELF` 指向 `shop` 唯一看得到的那一份**。
move-back-in/level.cue:
  source: d1oyf8
  linted: mraj2m
  text: 点击一个目录，再修改标记的那一行。
move-back-in/level.learned:
  source: akhlro
  linted: rkwfsx
  text: '**IPC 和 UTS 命名空间**。同一 Pod 的容器共用这两者，所以共享内存是同一份，主机名也相同。那么能给对方的进程发信号吗？'
move-back-in/checks.directory.title:
  source: ryk7c5
  linted: xg8biv
  text: 不用卷，且只有这个 Pod 的容器共享该目录
move-back-in/checks.bread.title:
  source: praipt
  linted: h9o93z
  text: shop 能提供 /bread
move-back-in/messages.directory.expected:
  source: hmn3or
  linted: igp3lr
  text: 两个容器都能看到的目录
move-back-in/messages.directory.observed:
  source: ce871i
  linted: trfg38
  text: '`shop` 在那里找不到 `bread`'
move-back-in/messages.directory.happened:
  source: jdrahw
  linted: cakouu
  text: '`shop` 在 `SHELF` 指定的目录里找不到 `bread`。'
move-back-in/messages.directory.next:
  source: 497fam
  linted: z1oout
  text: 从 `baker` 写入的目录里选一个试试。
move-back-in/messages.directory/file.expected:
  source: hmn3or
  linted: igp3lr
  text: 两个容器都能看到的目录
move-back-in/messages.directory/file.observed:
  source: ce871i
  linted: trfg38
  text: '`shop` 在那里找不到 `bread`'
move-back-in/messages.directory/file.happened:
  source: wmgd2q
  linted: 1g74v5
  text: '`SHELF` 指向的是文件，但 `shop` 会自己在这个路径后面加上 `/bread`。'
move-back-in/messages.directory/file.next:
  source: tt1tba
  linted: jmo2i2
  text: 请写文件所在的目录。
move-back-in/messages.directory/tmp.expected:
  source: hmn3or
  linted: igp3lr
  text: 两个容器都能看到的目录
move-back-in/messages.directory/tmp.observed:
  source: 4ar5hu
  linted: 3h6pdo
  text: 只有 `shop` 能看到
move-back-in/messages.directory/tmp.happened:
  source: k4x4jk
  linted: 6p6om4
  text: '`baker` 确实写入了 `/tmp`，但每个容器都有自己的 `/tmp`。'
move-back-in/messages.directory/tmp.next:
  source: j23x2x
  linted: 9eq5tc
  text: 不过，Pod 里的容器确实共用一部分内存。
move-back-in/messages.directory/run.expected:
  source: hmn3or
  linted: igp3lr
  text: 两个容器都能看到的目录
move-back-in/messages.directory/run.observed:
  source: 4ar5hu
  linted: 3h6pdo
  text: 只有 `shop` 能看到
move-back-in/messages.directory/run.happened:
  source: dsxdty
  linted: cwxhia
  text: 同一台主机上的进程常借助 `/run` 通信，但每个容器的这个目录是独立的。
move-back-in/messages.directory/run.next:
  source: j23x2x
  linted: 9eq5tc
  text: 不过，Pod 里的容器确实共用一部分内存。
move-back-in/messages.directory/gone.expected:
  source: hmn3or
  linted: igp3lr
  text: 两个容器都能看到的目录
move-back-in/messages.directory/gone.observed:
  source: 93jwik
  linted: yafkiu
  text: 它们不在同一个 Pod 里
move-back-in/messages.directory/gone.happened:
  source: uxtcza
  linted: n6o7wv
  text: 即使在同一个节点上，每个 Pod 也有自己的 IPC 命名空间。
move-back-in/messages.directory/gone.next:
  source: tqcigp
  linted: kuhukl
  text: 把 `shop` 和 `baker` 留在同一个 Pod 里。
move-back-in/messages.directory/volume.expected:
  source: 8rb39y
  linted: fglxvy
  text: 不需要卷的目录
move-back-in/messages.directory/volume.observed:
  source: 9cnw5m
  linted: 6ijkp6
  text: Pod 里有卷
move-back-in/messages.directory/volume.happened:
  source: 4zc8nq
  linted: 1a75ty
  text: 卷确实能传文件，但有一个目录不用卷也是共享的。
move-back-in/messages.directory/volume.next:
  source: 696dob
  linted: i7nf0f
  text: 去掉卷，找出那个目录。
move-back-in/messages.directory/node.expected:
  source: 98ut1r
  linted: 9iu3h2
  text: Pod 私有的内存
move-back-in/messages.directory/node.observed:
  source: 7n86ah
  linted: fulw3h
  text: 用的是节点的内存
move-back-in/messages.directory/node.happened:
  source: mbmfyi
  linted: mi7c19
  text: '`hostIPC` 会加入节点的 IPC 命名空间，其他进程也能从那里读到这个文件。'
move-back-in/messages.directory/node.next:
  source: nibq3e
  linted: kehhwb
  text: 同一个 Pod 里的容器不需要它。
move-back-in/messages.bread.expected:
  source: ezlaok
  linted: 5yfp1a
  text: 顾客拿到新鲜面包
move-back-in/messages.bread.observed:
  source: d4gjjx
  linted: h6q5hy
  text: 没有拿到
move-back-in/messages.bread.happened:
  source: ls72uf
  linted: 4nbz7d
  text: '`/dev/shm` 是 Pod 的共享内存，但文件在以 `baker` 的主机名命名的子目录里。'
move-back-in/messages.bread.next:
  source: fobt4l
  linted: fgsz3y
  text: 在 `baker` 里运行 `hostname` 会输出什么？
move-back-in/messages.bread/container.expected:
  source: ezlaok
  linted: 5yfp1a
  text: 顾客拿到新鲜面包
move-back-in/messages.bread/container.observed:
  source: d4gjjx
  linted: h6q5hy
  text: 没有拿到
move-back-in/messages.bread/container.happened:
  source: 1w8oud
  linted: epqu7h
  text: '`/dev/shm` 是 Pod 的共享内存，但主机名并不是容器的名称。'
move-back-in/messages.bread/container.next:
  source: t6qjtc
  linted: ymr9gh
  text: 两个容器的主机名相同。这个主机名会取自哪里？
move-back-in/messages.bread/relative.expected:
  source: ezlaok
  linted: 5yfp1a
  text: 顾客拿到新鲜面包
move-back-in/messages.bread/relative.observed:
  source: d4gjjx
  linted: h6q5hy
  text: 没有拿到
move-back-in/messages.bread/relative.happened:
  source: 3gterm
  linted: u1w8g3
  text: '`SHELF` 中是相对路径，所以 `shop` 会到自己的工作目录下去找。'
move-back-in/messages.bread/relative.next:
  source: 6gxgfz
  linted: 20adxg
  text: 让它以斜杠开头。
move-back-in/messages.bread/forged.expected:
  source: kqzx1b
  linted: d8x8fk
  text: 面包来自共享内存
move-back-in/messages.bread/forged.observed:
  source: vmnrg4
  linted: fs9bft
  text: 面包来自别处
move-back-in/messages.bread/forged.happened:
  source: 2bzrac
  linted: f2nief
  text: '`shop` 有面包可卖，但不是 `baker` 写的那个文件。'
move-back-in/messages.bread/forged.next:
  source: yev4km
  linted: 8chunk
  text: 只需要修改 `SHELF`。
move-back-in/hints.0:
  source: 9hprax
  linted: cebhwt
  text: '`shm` 是共享内存的缩写，主机名就是 Pod 的名称，所以把 `SHELF` 设为 `/dev/shm/bakery`。'
move-back-in/simplified.0:
  source: muzrtt
  linted: ixuf3q
  text: 严格来说，`/dev/shm` 是一个挂载点，容器运行时让它随 IPC 命名空间一起共享。
opening-day/task:
  source: nbc36l
  linted: y6hz02
  text: |-
    # 开业第一天

    `shop` 自己提供 `/coffee`，从边车容器 `baker` 获取 `/cake`，通过挂载在 `/shelf` 的卷拿到 `/bread`。但现在一样都不行。**修复 `bakery.yaml` 并替换 Pod**，直到三样都能提供。
opening-day/level.learned:
  source: kav6t1
  linted: 1ziobk
  text: '**Pod**。其中的容器共用节点、网络命名空间、IPC 和主机名。共享文件要用卷，共享进程要设置 `shareProcessNamespace`。'
opening-day/steps.coffee:
  source: d6huna
  linted: h2rwfe
  text: 顾客要 `/coffee`，但 `shop` 崩溃了。**修复并提交文件**，这里用的是 `kubectl replace --force -f bakery.yaml`，因为 Pod 的 `env` 不能修改。
opening-day/steps.cake:
  source: fu3rra
  linted: 96x13x
  text: '`shop` 已经运行，下一位顾客要 `/cake`，这得从 `baker` 获取。**让 `shop` 能访问到它**。'
opening-day/steps.bread:
  source: p0jl2n
  linted: 69svm6
  text: 最后一位顾客要 `/bread`，这个文件由 `baker` 写入。**让它出现在 `shop` 的 `/shelf` 中**。
opening-day/checks.coffee.title:
  source: ko8ia5
  linted: od7xuw
  text: shop 能提供 /coffee
opening-day/checks.cake.title:
  source: nsd54a
  linted: 2z684k
  text: shop 能提供 /cake
opening-day/checks.bread.title:
  source: praipt
  linted: h9o93z
  text: shop 能提供 /bread
opening-day/messages.coffee.expected:
  source: i7dgmw
  linted: m3bbo9
  text: 顾客拿到咖啡
opening-day/messages.coffee.observed:
  source: d4gjjx
  linted: h6q5hy
  text: 没有拿到
opening-day/messages.coffee.happened:
  source: 7qn2w4
  linted: sfehf0
  text: '`shop` 在 80 端口上没有响应。'
opening-day/messages.coffee.next:
  source: o7w0ws
  linted: wpfvy2
  text: Pod `bakery` 中需要有正在运行的容器 `shop`。
opening-day/messages.coffee/taken.expected:
  source: i7dgmw
  linted: m3bbo9
  text: 顾客拿到咖啡
opening-day/messages.coffee/taken.observed:
  source: d4gjjx
  linted: h6q5hy
  text: 没有拿到
opening-day/messages.coffee/taken.happened:
  source: w0n84f
  linted: ijr0qh
  text: '`shop` 报 `Address already in use` 后崩溃了。'
opening-day/messages.coffee/taken.next:
  source: rwnioj
  linted: 4ot532
  text: 哪个进程在监听它的端口？
opening-day/messages.cake.expected:
  source: 71xdhc
  linted: rbmk2m
  text: 顾客拿到蛋糕
opening-day/messages.cake.observed:
  source: d4gjjx
  linted: h6q5hy
  text: 没有拿到
opening-day/messages.cake.happened:
  source: h5kpsc
  linted: r9yoav
  text: '`shop` 运行起来了，但还没有 `baker` 的地址。'
opening-day/messages.cake.next:
  source: ztczog
  linted: 1c9lpz
  text: '`BAKER` 里该填哪个主机和端口？'
opening-day/messages.cake/name.expected:
  source: 71xdhc
  linted: rbmk2m
  text: 顾客拿到蛋糕
opening-day/messages.cake/name.observed:
  source: d4gjjx
  linted: h6q5hy
  text: 没有拿到
opening-day/messages.cake/name.happened:
  source: bnabyh
  linted: ae0vl1
  text: '`BAKER` 里的主机名无法解析。'
opening-day/messages.cake/name.next:
  source: 8si2ik
  linted: mr1z5w
  text: '`shop` 用什么名称才能访问到 `baker`？'
opening-day/messages.cake/port.expected:
  source: 71xdhc
  linted: rbmk2m
  text: 顾客拿到蛋糕
opening-day/messages.cake/port.observed:
  source: d4gjjx
  linted: h6q5hy
  text: 没有拿到
opening-day/messages.cake/port.happened:
  source: jvx181
  linted: tusqxy
  text: '`shop` 访问了 `BAKER` 里的地址，连接被拒绝。'
opening-day/messages.cake/port.next:
  source: exxype
  linted: m1mgp7
  text: 哪个进程在那里监听？
opening-day/messages.cake/itself.expected:
  source: 71xdhc
  linted: rbmk2m
  text: 顾客拿到蛋糕
opening-day/messages.cake/itself.observed:
  source: d4gjjx
  linted: h6q5hy
  text: 没有拿到
opening-day/messages.cake/itself.happened:
  source: 6w0o2h
  linted: wc52w3
  text: 访问 `BAKER` 得到了响应，但不是来自 `baker`。
opening-day/messages.cake/itself.next:
  source: exxype
  linted: m1mgp7
  text: 哪个进程在那里监听？
opening-day/messages.cake/path.expected:
  source: 71xdhc
  linted: rbmk2m
  text: 顾客拿到蛋糕
opening-day/messages.cake/path.observed:
  source: d4gjjx
  linted: h6q5hy
  text: 没有拿到
opening-day/messages.cake/path.happened:
  source: 2aogxh
  linted: 626ubh
  text: '`BAKER` 里带了路径，而 `baker` 是在 `/` 提供蛋糕的。'
opening-day/messages.cake/path.next:
  source: bh7j41
  linted: joxr0z
  text: 只写主机和端口。
opening-day/messages.cake/other.expected:
  source: 71xdhc
  linted: rbmk2m
  text: 顾客拿到蛋糕
opening-day/messages.cake/other.observed:
  source: d4gjjx
  linted: h6q5hy
  text: 没有拿到
opening-day/messages.cake/other.happened:
  source: l75u4x
  linted: mau001
  text: '`BAKER` 的值是 `{found}`，`shop` 从那里拿不到蛋糕。'
opening-day/messages.cake/other.next:
  source: hclg99
  linted: enl1i9
  text: 它的格式应为 HOST:PORT，其中的主机要指向这个 Pod 自己。
opening-day/messages.bread.expected:
  source: ezlaok
  linted: 5yfp1a
  text: 顾客拿到新鲜面包
opening-day/messages.bread.observed:
  source: d4gjjx
  linted: h6q5hy
  text: 没有拿到
opening-day/messages.bread.happened:
  source: te01md
  linted: hm0xry
  text: '`shop` 在 `/shelf` 里找不到面包。'
opening-day/messages.bread.next:
  source: pfsa5o
  linted: xjls3i
  text: '`baker` 把文件写在了哪里？'
opening-day/messages.bread/elsewhere.expected:
  source: ezlaok
  linted: 5yfp1a
  text: 顾客拿到新鲜面包
opening-day/messages.bread/elsewhere.observed:
  source: d4gjjx
  linted: h6q5hy
  text: 没有拿到
opening-day/messages.bread/elsewhere.happened:
  source: nrro12
  linted: bxqrcb
  text: '`shop` 挂载了卷，在 `/shelf` 里却仍然找不到面包。'
opening-day/messages.bread/elsewhere.next:
  source: llaqj8
  linted: ew3ohj
  text: 文件出现在哪个路径下？
opening-day/messages.bread/forged.expected:
  source: btqndm
  linted: euphuu
  text: 面包来自卷
opening-day/messages.bread/forged.observed:
  source: vmnrg4
  linted: fs9bft
  text: 面包来自别处
opening-day/messages.bread/forged.happened:
  source: f8jj8q
  linted: 6c6j2l
  text: '`shop` 有面包了，但不是来自与 `baker` 共享的卷。'
opening-day/messages.bread/forged.next:
  source: 6c981r
  linted: 5sjhgd
  text: 在两个容器中挂载同一个卷。
opening-day/hints.0:
  source: g1iifo
  linted: 8734xy
  text: 运行 `kubectl logs bakery -c shop`。
opening-day/hints.1:
  source: 4bbnt9
  linted: c648h8
  text: 两个容器共用一个地址及其端口，但不共用文件。
opening-day/hints.2:
  source: x1yxi7
  linted: a9kmh9
  text: 把 `PORT` 设为 81，`BAKER` 设为 `localhost:81`，再把 `tray` 挂载到 `shop` 的 `/shelf`。
opening-day/simplified.0:
  source: cp8dhi
  linted: t28ztg
  text: Pod 的 `spec` 大部分不可修改，所以本关使用 `kubectl replace --force`。
pass-the-bread/task:
  source: lggl7o
  linted: 0fvwcs
  text: |-
    # 把文件传给另一个容器

    `baker` 把文件 `bread` 写进卷 `tray`，`shop` 从 `/shelf` 读取它，却什么也找不到。**在 `shop` 中挂载这个卷**。
pass-the-bread/level.learned:
  source: 9ud2r1
  linted: 9q66kc
  text: '**卷**。每个容器都有自己的文件系统。Pod 的卷只出现在挂载了它的容器里，路径可以各不相同。可要是卷里混进了坏文件呢？'
pass-the-bread/checks.bread.title:
  source: vpacjc
  linted: ykk3rd
  text: shop 能提供卷里的 /bread
pass-the-bread/messages.bread.expected:
  source: ezlaok
  linted: 5yfp1a
  text: 顾客拿到新鲜面包
pass-the-bread/messages.bread.observed:
  source: d4gjjx
  linted: h6q5hy
  text: 没有拿到
pass-the-bread/messages.bread.happened:
  source: autmri
  linted: ceke3r
  text: '`shop` 找不到文件 `/shelf/bread`。'
pass-the-bread/messages.bread.next:
  source: phwozo
  linted: p48326
  text: 对比两个容器的 `volumeMounts`。
pass-the-bread/messages.bread/elsewhere.expected:
  source: ezlaok
  linted: 5yfp1a
  text: 顾客拿到新鲜面包
pass-the-bread/messages.bread/elsewhere.observed:
  source: d4gjjx
  linted: h6q5hy
  text: 没有拿到
pass-the-bread/messages.bread/elsewhere.happened:
  source: n74y9g
  linted: txhdv5
  text: '`shop` 挂载了这个卷，但它是从 `/shelf` 读取面包的。'
pass-the-bread/messages.bread/elsewhere.next:
  source: d1od5k
  linted: xo761s
  text: 每个容器可以各自指定 `mountPath`。
pass-the-bread/messages.bread/oven.expected:
  source: ezlaok
  linted: 5yfp1a
  text: 顾客拿到新鲜面包
pass-the-bread/messages.bread/oven.observed:
  source: d4gjjx
  linted: h6q5hy
  text: 没有拿到
pass-the-bread/messages.bread/oven.happened:
  source: y6lict
  linted: zo6auj
  text: '`baker` 把文件写到 `/oven`，但它在那里已经不挂载卷了。'
pass-the-bread/messages.bread/oven.next:
  source: d4b517
  linted: lz1ea6
  text: 恢复那个挂载。两个容器要用同一个卷，但路径不必相同。
pass-the-bread/messages.bread/forged.expected:
  source: btqndm
  linted: euphuu
  text: 面包来自卷
pass-the-bread/messages.bread/forged.observed:
  source: vmnrg4
  linted: fs9bft
  text: 面包来自别处
pass-the-bread/messages.bread/forged.happened:
  source: f8jj8q
  linted: 6c6j2l
  text: '`shop` 有面包了，但不是来自与 `baker` 共享的卷。'
pass-the-bread/messages.bread/forged.next:
  source: 6c981r
  linted: 5sjhgd
  text: 在两个容器中挂载同一个卷。
pass-the-bread/hints.0:
  source: x1chm8
  linted: lddx9h
  text: 把文件的最后一行复制到标记的那一行，再把路径改成 `/shelf`。
pass-the-bread/simplified.0:
  source: bpelx0
  linted: ei5xgw
  text: 挂载会遮住镜像在该目录下原有的内容。
room-for-a-sidecar/task:
  source: hv0ffm
  linted: hguilz
  text: |-
    # 启动不了的 Pod

    `shop` 需要 `1500m` 的 CPU，新加的边车容器 `baker` 需要 `400m`，但两个都启动不了。**用 kubectl 查明原因，再修复并提交 `bakery.yaml`**，直到 `shop` 能提供 `/cake`。
room-for-a-sidecar/level.cue:
  source: xd3uc7
  linted: c9iu9n
  text: 按回车，查看现状。
room-for-a-sidecar/level.learned:
  source: nwid8c
  linted: b8n7df
  text: '**最小调度单元**。调度器把整个 Pod 放到一个节点上，所以边车容器与应用同处一个节点，两者的资源请求要相加。开业的日子到了，你能独立修好这个 Pod 吗？'
room-for-a-sidecar/checks.cause.title:
  source: l835f4
  linted: ozur0b
  text: 用 kubectl 查出原因
room-for-a-sidecar/checks.cake.title:
  source: e802yv
  linted: 0efia8
  text: shop 能提供 /cake，且每个容器都请求了所需的 CPU
room-for-a-sidecar/facts.status:
  source: xh2x6m
  linted: xvwv9d
  text: Pod 处于 `Pending`，还没有节点。
room-for-a-sidecar/facts.cpu:
  source: 2thmms
  linted: djapeo
  text: 调度器对两个节点都报告了 `Insufficient cpu`，它们各有两个 CPU（`2000m`）。
room-for-a-sidecar/messages.cause.expected:
  source: dig62k
  linted: yapmfh
  text: 具体原因
room-for-a-sidecar/messages.cause.observed:
  source: kl6ls6
  linted: gi427b
  text: 还没有查到
room-for-a-sidecar/messages.cause.happened:
  source: p0df9l
  linted: 67s19k
  text: 两个节点都正常，两个容器却都没有运行。
room-for-a-sidecar/messages.cause.next:
  source: 2iq77e
  linted: zi9fg0
  text: 先看 Pod 的状态。
room-for-a-sidecar/messages.cause/pending.expected:
  source: dig62k
  linted: yapmfh
  text: 具体原因
room-for-a-sidecar/messages.cause/pending.observed:
  source: kl6ls6
  linted: gi427b
  text: 还没有查到
room-for-a-sidecar/messages.cause/pending.happened:
  source: fhaozo
  linted: 8m4d91
  text: Pod 处于 `Pending`，还没有节点。
room-for-a-sidecar/messages.cause/pending.next:
  source: xbns6i
  linted: g6tn6b
  text: Kubernetes 把原因记录在哪里？
room-for-a-sidecar/messages.cause/logs.expected:
  source: dig62k
  linted: yapmfh
  text: 具体原因
room-for-a-sidecar/messages.cause/logs.observed:
  source: kl6ls6
  linted: gi427b
  text: 还没有查到
room-for-a-sidecar/messages.cause/logs.happened:
  source: 7f81xb
  linted: 53qtct
  text: 容器都还没启动，所以没有日志。
room-for-a-sidecar/messages.cause/logs.next:
  source: 33gubr
  linted: yeeotv
  text: 容器启动之前发生的事，Kubernetes 记录在哪里？
room-for-a-sidecar/messages.cause/guessed.expected:
  source: dig62k
  linted: yapmfh
  text: 具体原因
room-for-a-sidecar/messages.cause/guessed.observed:
  source: kl6ls6
  linted: gi427b
  text: 还没有查到
room-for-a-sidecar/messages.cause/guessed.happened:
  source: n1br5y
  linted: qfjoeo
  text: Pod 现在运行了，但你还没查出原来的问题。
room-for-a-sidecar/messages.cause/guessed.next:
  source: ioftop
  linted: d88lqr
  text: 退回到修复之前，趁 Pod 还是 `Pending` 时查看。
room-for-a-sidecar/messages.cake/pending.expected:
  source: 71xdhc
  linted: rbmk2m
  text: 顾客拿到蛋糕
room-for-a-sidecar/messages.cake/pending.observed:
  source: d4gjjx
  linted: h6q5hy
  text: 没有拿到
room-for-a-sidecar/messages.cake/pending.happened:
  source: 03qk17
  linted: qjdf1n
  text: Pod 仍处于 `Pending`，调度器仍在报告 `Insufficient cpu`。
room-for-a-sidecar/messages.cake/pending.next:
  source: w43wap
  linted: uzyjlm
  text: '`shop` 需要 `1500m` CPU，`baker` 需要 `400m`。改正后提交文件。'
room-for-a-sidecar/messages.cake/extra.expected:
  source: 71xdhc
  linted: rbmk2m
  text: 顾客拿到蛋糕
room-for-a-sidecar/messages.cake/extra.observed:
  source: d4gjjx
  linted: h6q5hy
  text: 没有拿到
room-for-a-sidecar/messages.cake/extra.happened:
  source: yru5ww
  linted: otvfw7
  text: '`bakery` 有 Pod 在运行，但还有一个一直处于 `Pending`。'
room-for-a-sidecar/messages.cake/extra.next:
  source: 0qld7g
  linted: eqt6cp
  text: 每个节点只放得下一个。请恢复 `replicas` 和 `strategy`。
room-for-a-sidecar/messages.cake/apart.expected:
  source: 71xdhc
  linted: rbmk2m
  text: 顾客拿到蛋糕
room-for-a-sidecar/messages.cake/apart.observed:
  source: d4gjjx
  linted: h6q5hy
  text: 没有拿到
room-for-a-sidecar/messages.cake/apart.happened:
  source: x5gakx
  linted: ztk8fr
  text: '`baker` 已经不在 `shop` 的 Pod 里，所以通过 `localhost` 访问不到它。'
room-for-a-sidecar/messages.cake/apart.next:
  source: aq4g9z
  linted: tcrw5g
  text: 把两个容器都留在 Deployment `bakery` 中。
room-for-a-sidecar/messages.cake/down.expected:
  source: 71xdhc
  linted: rbmk2m
  text: 顾客拿到蛋糕
room-for-a-sidecar/messages.cake/down.observed:
  source: d4gjjx
  linted: h6q5hy
  text: 没有拿到
room-for-a-sidecar/messages.cake/down.happened:
  source: pi3svn
  linted: dnh3fa
  text: '`bakery` 没有正在运行的 Pod，也没有在等待 CPU 的 Pod。'
room-for-a-sidecar/messages.cake/down.next:
  source: qz3th4
  linted: 88as2e
  text: '`kubectl describe deployments,pods` 会显示原因。只需要修改一个请求值。'
room-for-a-sidecar/messages.cake/starved.expected:
  source: ev9tsa
  linted: omr4rs
  text: 每个容器所需的 CPU
room-for-a-sidecar/messages.cake/starved.observed:
  source: 1ownz3
  linted: uspcb5
  text: 资源请求偏小
room-for-a-sidecar/messages.cake/starved.happened:
  source: afh8kj
  linted: 7bdnws
  text: Pod 放得下了，但有个容器申请的 CPU 少于实际需要，节点繁忙时它可能分不到足够的 CPU。
room-for-a-sidecar/messages.cake/starved.next:
  source: dn9cq7
  linted: 7xujaf
  text: '`shop` 需要 `1500m`，`baker` 需要 `400m`。'
room-for-a-sidecar/messages.cake.expected:
  source: 71xdhc
  linted: rbmk2m
  text: 顾客拿到蛋糕
room-for-a-sidecar/messages.cake.observed:
  source: d4gjjx
  linted: h6q5hy
  text: 没有拿到
room-for-a-sidecar/messages.cake.happened:
  source: 622tgs
  linted: lrbtr1
  text: '`shop` 没有从 `baker` 取到蛋糕。'
room-for-a-sidecar/messages.cake.next:
  source: 2g2rar
  linted: npp5px
  text: 需要改的只有一处资源请求。把其余内容与原文件对比一下。
room-for-a-sidecar/hints.0:
  source: ip6ak0
  linted: 4erojn
  text: 运行 `kubectl describe pods`，查看末尾的事件。
room-for-a-sidecar/hints.1:
  source: sd2t52
  linted: yh9h56
  text: 两个容器必须能放进同一个节点。把 `baker` 的资源请求设为 `400m`，再运行 `kubectl apply -f bakery.yaml`。
room-for-a-sidecar/simplified.0:
  source: cwz88r
  linted: jv95p2
  text: 调度器看的是资源请求，不是实际用量。真实节点上，系统 Pod 也要占一部分。
shared-memory/task:
  source: e1418d
  linted: vcdyd4
  text: |-
    # 让两个程序重新共享内存

    在原来的服务器上，`recorder` 把视频帧写入共享内存，并通过消息队列发出通知，`encoder` 再把它们取走。迁移到 Kubernetes 之后，虽然两个 Pod 在同一个节点上，`encoder` 的日志里却只有 `no queue yet`。

    对比两个容器中 `ipcs -m` 和 `ls /dev/mqueue` 的输出。然后修改 `camera.yaml`，给 `encoder` 换个运行位置，让它能看到 recorder 的内存和队列。

    点击“**提交配置**”会替换这些 Pod。完成标准：`kubectl logs camera -c encoder` 输出 `found the queue`。
shared-memory/steps.segments:
  source: z3pmkq
  linted: 0nptqr
  text: Pod `camera` 中的容器 `recorder` 把视频帧写入一段共享内存。
shared-memory/steps.queue, memory:
  source: 3ijtyb
  linted: no0tsc
  text: '`encoder` 找不到 `recorder` 的共享内存和消息队列，所以收不到视频帧。修改文件，使它能访问这两者，再点击“**提交配置**”。'
shared-memory/predictions.segments.ask:
  source: yh92jg
  linted: 38s3y5
  text: '`recorder` 每次启动都会创建一个内存段。它的容器退出过一次，随后重启。这时在其中执行 `ipcs -m`，会列出几个内存段？'
shared-memory/checks.segments.title:
  source: og7wr2
  linted: ij9izv
  text: 预测：重启后的内存段
shared-memory/checks.segments.proves:
  source: 6w483b
  linted: ueure3
  text: IPC 命名空间属于 Pod，所以容器退出后，其中的内容仍然保留。
shared-memory/checks.queue.title:
  source: ylexpg
  linted: tm96ty
  text: encoder 找到 recorder 的队列
shared-memory/checks.queue.proves:
  source: fd8kg5
  linted: t7f5k7
  text: 同一个 Pod 内的容器不需要任何卷就能共享 /dev/mqueue。
shared-memory/checks.memory.title:
  source: yxlph3
  linted: s2n8yv
  text: encoder 能看到 recorder 的共享内存
shared-memory/checks.memory.proves:
  source: p7lvex
  linted: xvebfi
  text: 两者位于同一个 IPC 命名空间。
shared-memory/checks.private.title:
  source: 60gbr0
  linted: hs76ti
  text: 这块内存对节点上的其他程序仍不可见
shared-memory/checks.private.proves:
  source: 199hsa
  linted: lg99am
  text: Pod 有自己的 IPC 命名空间，用了 hostIPC 就没有了。
shared-memory/checks.programs.title:
  source: ewlczv
  linted: so94p3
  text: 两个容器的名称和命令不变
shared-memory/checks.programs.proves:
  source: d4l3x5
  linted: qai6gj
  text: 程序本身不需要任何改动。
shared-memory/messages.queue/init.expected:
  source: m5d3ij
  linted: ljwurm
  text: recorder 和 encoder 同时运行
shared-memory/messages.queue/init.observed:
  source: aj6s53
  linted: 0n1cnq
  text: '{found} 是 Init 容器'
shared-memory/messages.queue/init.happened:
  source: 1pko3l
  linted: s5zyul
  text: '`{found}` 是 Init 容器，所以其他容器要等它退出。'
shared-memory/messages.queue/init.next:
  source: m0p5xi
  linted: bpd3ga
  text: 查看 `kubectl get pods` 的 STATUS 列。同时运行的容器应该写在哪个列表里？
shared-memory/messages.segments.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
shared-memory/messages.segments.next:
  source: 9uqt44
  linted: tkeadd
  text: 执行 `kubectl exec camera -c recorder -- kill 1`，等容器重启后列出内存段。内存段属于容器，还是属于别的什么？
shared-memory/messages.queue.expected:
  source: zagdkb
  linted: b2nans
  text: Pod camera 中，容器 encoder 的日志里出现 `found the queue`
shared-memory/messages.queue.happened:
  source: sq24oi
  linted: o06auk
  text: '`encoder` 没有在 Pod `camera` 中找到队列。'
shared-memory/messages.queue.next:
  source: h4xufk
  linted: cspliw
  text: 运行 `kubectl get pods`。两个容器都在运行吗？它们共用同一个 IPC 命名空间吗？
shared-memory/messages.memory.expected:
  source: 7f4ktr
  linted: j903ce
  text: encoder 能列出 recorder 新建的内存段
shared-memory/messages.memory.happened:
  source: utarb4
  linted: ficu89
  text: '`encoder` 没有看到 `recorder` 新建的内存段。'
shared-memory/messages.memory.next:
  source: w1m6or
  linted: 1fwegy
  text: 在 recorder 中执行 `ipcmk -M 4096`，在 encoder 中执行 `ipcs -m`，并用 `kubectl get pod camera` 确认两者都在运行。
shared-memory/messages.private.expected:
  source: 0kt6wm
  linted: 8u76q7
  text: 节点自己的 IPC 命名空间中没有内存段
shared-memory/messages.private.observed:
  source: eg4p47
  linted: jp74fh
  text: 在节点上能列出 recorder 的内存
shared-memory/messages.private.happened:
  source: 9t5ods
  linted: uv4x6t
  text: 节点上的其他程序也能看到这段共享内存。
shared-memory/messages.private.next:
  source: lnecac
  linted: o0jzuu
  text: 执行 `ssh worker-1 ipcs -m`。Pod 的哪个字段让节点上的其他程序也能看到这个内存段？
shared-memory/messages.programs.expected:
  source: bnghkw
  linted: siwg43
  text: 有 recorder 和 encoder 两个容器，命令保持原样
shared-memory/messages.programs.happened:
  source: 6n81oo
  linted: yuhfn9
  text: '`recorder` 或 `encoder` 不见了，或者命令变了。'
shared-memory/messages.programs.next:
  source: wetrjs
  linted: lzi35o
  text: 恢复两个容器的名称和命令。
shared-memory/messages.programs/twice.expected:
  source: oer75u
  linted: 53azo8
  text: recorder 和 encoder 各一个
shared-memory/messages.programs/twice.observed:
  source: 20q4ub
  linted: yezifb
  text: 另一个 Pod 也在运行其中之一
shared-memory/messages.programs/twice.happened:
  source: j3ri53
  linted: 9w15ph
  text: 还有另一个 Pod 在单独运行其中一个程序。
shared-memory/messages.programs/twice.next:
  source: xk37nb
  linted: fl3azr
  text: 运行 `kubectl get pods`，再从文件中删掉那个 Pod。
shared-memory/phrases.changed:
  source: r0pxom
  linted: xbkk8x
  text: 有一个容器缺失，或者命令变了
shared-memory/hints.0:
  source: g2q0ey
  linted: 6n7ljp
  text: 执行 `kubectl exec camera -- ipcs -m` 和 `kubectl exec encoder -- ipcs -m`。显然，只在同一个节点上还不够。
shared-memory/hints.1:
  source: tkc64r
  linted: 1dvrd9
  text: 每个 Pod 都有自己的 IPC 命名空间，它的所有容器都在其中。不需要新字段，也不需要卷。
shared-memory/hints.2:
  source: mc6bra
  linted: yl66lw
  text: 把容器 `encoder` 移到 `camera` 的 `containers` 列表中，再删掉第二个 Pod 剩下的部分。重启后旧的内存段还在，所以一共有两个。
shared-memory/simplified.0:
  source: x71wx0
  linted: 930wx0
  text: 两个脚本会创建、查找内存和队列，但并不真正传递视频帧。
steal-the-address/task:
  source: a4oxj3
  linted: hqsbq1
  text: |-
    # 让 Pod 丢掉 IP 地址

    重启容器后，`bakery-0` 的 IP 地址不变。**找出持有其网络命名空间的进程，然后在不删除 Pod 的前提下让地址改变**。
steal-the-address/level.comments.namespaces:
  source: u5aj5e
  linted: 5lbts4
  text: 命名空间
steal-the-address/level.comments.containers:
  source: 6qzcra
  linted: 3l07z4
  text: 然后：stop ID
steal-the-address/level.comments.pods:
  source: wfbkpz
  linted: kvj8pu
  text: 然后：stopp ID
steal-the-address/level.comments.stopp:
  source: htk8kd
  linted: 0b4y8r
  text: stopp 是“stop Pod”的缩写
steal-the-address/level.cue:
  source: g5oa9r
  linted: ncdrdk
  text: 按回车，重启 shop。
steal-the-address/level.learned:
  source: 78rkju
  linted: s1j5do
  text: '**pause 容器**。它维持着 Pod 沙箱，其他容器都加入沙箱的命名空间，所以容器重启后 IP 地址不变。可是，多一个边车容器，会让整个 Pod 都启动不了吗？'
steal-the-address/checks.holder.title:
  source: 82zlbx
  linted: c50cop
  text: 用命令找出这个进程
steal-the-address/checks.address.title:
  source: 3frdl9
  linted: vgh20t
  text: 同一个 Pod 换了新的 IP 地址
steal-the-address/facts.pause:
  source: qe1qrv
  linted: 8why3a
  text: '`/pause` 就是 pause 容器，它持有 Pod 的 `net`、`ipc` 和 `uts` 命名空间。'
steal-the-address/messages.holder.expected:
  source: s70x2l
  linted: n9c7hd
  text: 持有命名空间的进程
steal-the-address/messages.holder.observed:
  source: kl6ls6
  linted: gi427b
  text: 还没有查到
steal-the-address/messages.holder.happened:
  source: nb0nqb
  linted: ipn43q
  text: 两个容器在 `worker-1` 上共用一个网络命名空间和一个 IP 地址。
steal-the-address/messages.holder.next:
  source: ht5vua
  linted: f1tfj5
  text: 重启 `shop` 后，地址会变吗？
steal-the-address/messages.holder/restarted.expected:
  source: s70x2l
  linted: n9c7hd
  text: 持有命名空间的进程
steal-the-address/messages.holder/restarted.observed:
  source: kl6ls6
  linted: gi427b
  text: 还没有查到
steal-the-address/messages.holder/restarted.happened:
  source: 9xbfsi
  linted: 12ln97
  text: 容器换了新的，IP 地址却没变，可见持有网络命名空间的是另一个进程。
steal-the-address/messages.holder/restarted.next:
  source: r19bsq
  linted: 2dnchj
  text: 列出 `worker-1` 上的命名空间及其进程。
steal-the-address/messages.holder/sandbox.expected:
  source: s70x2l
  linted: n9c7hd
  text: 持有命名空间的进程
steal-the-address/messages.holder/sandbox.observed:
  source: kl6ls6
  linted: gi427b
  text: 还没有查到
steal-the-address/messages.holder/sandbox.happened:
  source: j7a9pa
  linted: wk6jbc
  text: 这是 Pod 沙箱，命名空间都属于它，但这个列表没有显示它的进程。
steal-the-address/messages.holder/sandbox.next:
  source: r19bsq
  linted: 2dnchj
  text: 列出 `worker-1` 上的命名空间及其进程。
steal-the-address/messages.holder/guessed.expected:
  source: s70x2l
  linted: n9c7hd
  text: 持有命名空间的进程
steal-the-address/messages.holder/guessed.observed:
  source: kl6ls6
  linted: gi427b
  text: 还没有查到
steal-the-address/messages.holder/guessed.happened:
  source: xi878r
  linted: east8c
  text: kubelet 新建了沙箱，IP 地址也换了，但你还没查出是哪个进程在维持它。
steal-the-address/messages.holder/guessed.next:
  source: r19bsq
  linted: 2dnchj
  text: 列出 `worker-1` 上的命名空间及其进程。
steal-the-address/messages.containers.expected:
  source: 3fa2jq
  linted: ie0reo
  text: Pod 的沙箱
steal-the-address/messages.containers.observed:
  source: 813aaz
  linted: a14xss
  text: 只有它的容器
steal-the-address/messages.containers.happened:
  source: b8bjdf
  linted: fqr2xf
  text: '`crictl ps` 只列出应用的容器，而持有命名空间的不是它们。'
steal-the-address/messages.containers.next:
  source: yqcs13
  linted: 03qole
  text: 两者的 `POD ID` 相同。这个 ID 指的是什么？
steal-the-address/messages.address.expected:
  source: cs55hx
  linted: 435mgc
  text: 同一个 Pod 获得新的 IP 地址
steal-the-address/messages.address.observed:
  source: ljsllp
  linted: uk6utp
  text: 地址没变
steal-the-address/messages.address.happened:
  source: 4q7gzd
  linted: i3rxy9
  text: pause 容器还在运行，所以 Pod 的 IP 地址不变。
steal-the-address/messages.address.next:
  source: 721mrc
  linted: viiaoy
  text: '`crictl` 把它列为 Pod 沙箱。沙箱停止会怎样？'
steal-the-address/messages.address/restarted.expected:
  source: cs55hx
  linted: 435mgc
  text: 同一个 Pod 获得新的 IP 地址
steal-the-address/messages.address/restarted.observed:
  source: ljsllp
  linted: uk6utp
  text: 地址没变
steal-the-address/messages.address/restarted.happened:
  source: bhetkf
  linted: ndimrn
  text: 重启后的容器加入的还是同一个 pause 容器的命名空间，所以 IP 地址不变。
steal-the-address/messages.address/restarted.next:
  source: 721mrc
  linted: viiaoy
  text: '`crictl` 把它列为 Pod 沙箱。沙箱停止会怎样？'
steal-the-address/messages.address/sandbox.expected:
  source: cs55hx
  linted: 435mgc
  text: 同一个 Pod 获得新的 IP 地址
steal-the-address/messages.address/sandbox.observed:
  source: ljsllp
  linted: uk6utp
  text: 地址没变
steal-the-address/messages.address/sandbox.happened:
  source: uyh4bu
  linted: vhk581
  text: 这就是 Pod 沙箱，由 pause 容器维持。
steal-the-address/messages.address/sandbox.next:
  source: '529811'
  linted: 32qwiy
  text: 用它的 `POD ID` 把它停止。
steal-the-address/messages.address/no-sandbox.expected:
  source: cs55hx
  linted: 435mgc
  text: 同一个 Pod 获得新的 IP 地址
steal-the-address/messages.address/no-sandbox.observed:
  source: m48j29
  linted: t1ov01
  text: 没有沙箱
steal-the-address/messages.address/no-sandbox.happened:
  source: 40o7qu
  linted: hduoty
  text: '`crictl` 没有列出这个 Pod 的任何就绪沙箱，旧的和新的都没有。'
steal-the-address/messages.address/no-sandbox.next:
  source: rrqjig
  linted: r984zb
  text: 沙箱是 kubelet 让 containerd 创建的。它们都还在 `worker-1` 上运行吗？
steal-the-address/messages.address/no-container.expected:
  source: cs55hx
  linted: 435mgc
  text: 同一个 Pod 获得新的 IP 地址
steal-the-address/messages.address/no-container.observed:
  source: ljsllp
  linted: uk6utp
  text: 地址没变
steal-the-address/messages.address/no-container.happened:
  source: pkku6m
  linted: hqylz2
  text: '`crictl stop` 需要容器的 ID，而这不是任何容器的 ID。'
steal-the-address/messages.address/no-container.next:
  source: rx5gk9
  linted: bdfud2
  text: 沙箱有专用的命令。
steal-the-address/messages.new-pod.expected:
  source: cs55hx
  linted: 435mgc
  text: 同一个 Pod 获得新的 IP 地址
steal-the-address/messages.new-pod.observed:
  source: ucf8pb
  linted: ybwtsi
  text: 换了一个 Pod
steal-the-address/messages.new-pod.happened:
  source: dk49au
  linted: 3izbl8
  text: 地址变了，但这是一个新 Pod，只是名称相同。
steal-the-address/messages.new-pod.next:
  source: syh3f1
  linted: y2dp9a
  text: 让现在这个 Pod 失去地址。到 `worker-1` 上看看。
steal-the-address/messages.gone.expected:
  source: cs55hx
  linted: 435mgc
  text: 同一个 Pod 获得新的 IP 地址
steal-the-address/messages.gone.observed:
  source: eycted
  linted: uxfp8u
  text: 没有 Pod
steal-the-address/messages.gone.happened:
  source: nngmg0
  linted: d7ouoy
  text: Pod 已经没了，也没有控制器重建它。
steal-the-address/messages.gone.next:
  source: spzzl1
  linted: 7i5mtn
  text: 重新开始，不要改动 StatefulSet。
steal-the-address/hints.0:
  source: 1gkvyb
  linted: adr2c0
  text: 运行 `ssh worker-1 lsns`，查看类型为 `net` 的行。
steal-the-address/hints.1:
  source: f6xlpp
  linted: bti21r
  text: 运行 `ssh worker-1 crictl pods`，再用查到的 `POD ID` 运行 `ssh worker-1 crictl stopp`。
steal-the-address/simplified.0:
  source: 8qz2kn
  linted: iyn80l
  text: containerd 还会用挂载保留网络命名空间；CRI-O 可以不用 pause。
wake-the-shop/task:
  source: bvv0hy
  linted: 8rbpv4
  text: |-
    # 从隔壁容器重载 nginx

    `shop` 中的 nginx 收到 SIGHUP 就会重载配置，却总是收不到 `baker` 发的信号。**先让 `baker` 看到 nginx，再让信号送达，无论它的 PID 是多少，且不能引起重启**。
wake-the-shop/level.cue:
  source: g1nvd2
  linted: 10v14n
  text: 点击“共享 PID”，再修改标记的那一行。
wake-the-shop/level.learned:
  source: p1fk9r
  linted: 0x1wcn
  text: '**PID 命名空间**。默认每个容器各有一个。Pod 设置 `shareProcessNamespace` 后，容器才能看到彼此的进程并发送信号。既然每个容器都可能重启，是谁保住了 Pod 的 IP 地址？'
wake-the-shop/checks.sees.title:
  source: 23l8u3
  linted: 35bgpm
  text: baker 能看到 nginx 进程
wake-the-shop/checks.menu.title:
  source: gqjoq9
  linted: nbg9u4
  text: 配置修改后 6 秒内 nginx 完成重载，且没有容器重启
wake-the-shop/messages.sees.expected:
  source: 0ttiwn
  linted: 7wa1le
  text: 同一个 PID 命名空间
wake-the-shop/messages.sees.observed:
  source: uykr4q
  linted: qsov0f
  text: 每个容器各有一个
wake-the-shop/messages.sees.happened:
  source: ordfvm
  linted: nt6897
  text: '`baker` 发出了信号，nginx 却没有收到。'
wake-the-shop/messages.sees.next:
  source: if95l5
  linted: mxo5kt
  text: '`baker` 看得到哪些进程？'
wake-the-shop/messages.sees/node.expected:
  source: 0ttiwn
  linted: 7wa1le
  text: 同一个 PID 命名空间
wake-the-shop/messages.sees/node.observed:
  source: 7n86ah
  linted: fulw3h
  text: 用的是节点的内存
wake-the-shop/messages.sees/node.happened:
  source: t8nwmg
  linted: ffk2u7
  text: '`hostPID` 加入的是节点的 PID 命名空间，`baker` 在那里可以向节点上的任何进程发信号。'
wake-the-shop/messages.sees/node.next:
  source: vu1i8r
  linted: hl5qdo
  text: 哪个字段只在 Pod 内部共享进程？
wake-the-shop/messages.menu.expected:
  source: 5pnxn2
  linted: mxy8m2
  text: nginx 使用新配置提供服务
wake-the-shop/messages.menu.observed:
  source: tdazb2
  linted: kqa244
  text: 新配置没有生效
wake-the-shop/messages.menu.happened:
  source: 544pku
  linted: 3sf9fw
  text: 配置修改 6 秒后，nginx 仍未加载新配置。
wake-the-shop/messages.menu.next:
  source: lsaup8
  linted: k4kwll
  text: 它收到 SIGHUP 就会重载。每隔几秒向叫这个名字的进程发送一次该信号。
wake-the-shop/messages.menu/error.expected:
  source: 5pnxn2
  linted: mxy8m2
  text: nginx 使用新配置提供服务
wake-the-shop/messages.menu/error.observed:
  source: tdazb2
  linted: kqa244
  text: 新配置没有生效
wake-the-shop/messages.menu/error.happened:
  source: q5qsdx
  linted: c24rya
  text: '`baker` 中的命令执行失败，报错为 `{found}`。'
wake-the-shop/messages.menu/error.next:
  source: vdx3cy
  linted: 1t5cyi
  text: '`baker` 只能使用自己镜像里的程序。`kill` 接受的是 PID，`pkill` 接受的是名称。'
wake-the-shop/messages.menu/pause.expected:
  source: 5pnxn2
  linted: mxy8m2
  text: nginx 使用新配置提供服务
wake-the-shop/messages.menu/pause.observed:
  source: tdazb2
  linted: kqa244
  text: 新配置没有生效
wake-the-shop/messages.menu/pause.happened:
  source: 4k2e53
  linted: icosv7
  text: 信号没有发给 nginx，因为现在 PID 1 是 Pod 的 `pause` 进程。
wake-the-shop/messages.menu/pause.next:
  source: pxihb6
  linted: 45j11q
  text: 按进程名指定正确的进程。
wake-the-shop/messages.menu/killed.expected:
  source: 5pnxn2
  linted: mxy8m2
  text: nginx 使用新配置提供服务
wake-the-shop/messages.menu/killed.observed:
  source: tdazb2
  linted: kqa244
  text: 新配置没有生效
wake-the-shop/messages.menu/killed.happened:
  source: 9hvqxf
  linted: r6f7uc
  text: 这个信号终止了 `shop`，新配置也随容器一起丢失了。
wake-the-shop/messages.menu/killed.next:
  source: hig0ov
  linted: ol4qqn
  text: 默认的 SIGTERM 和 SIGKILL 都会结束进程。哪个信号能让 nginx 重载？
wake-the-shop/messages.menu/baker.expected:
  source: bx9rn3
  linted: r7nla9
  text: 信号只发给 nginx
wake-the-shop/messages.menu/baker.observed:
  source: 2l16aw
  linted: 5wt323
  text: 信号杀死了 `baker`
wake-the-shop/messages.menu/baker.happened:
  source: xsq88o
  linted: aa5m5h
  text: 信号也发给了 `baker` 自己的 shell，把它杀死了。
wake-the-shop/messages.menu/baker.next:
  source: 5fpbh6
  linted: efjkzq
  text: 只向 nginx 发信号。
wake-the-shop/messages.menu/number.expected:
  source: 0hcek0
  linted: b3jzjq
  text: 无论 PID 是多少，信号都能送达 nginx
wake-the-shop/messages.menu/number.observed:
  source: pchl9o
  linted: 9edk5d
  text: nginx 重启后就收不到信号了
wake-the-shop/messages.menu/number.happened:
  source: s6l1o0
  linted: i08j5x
  text: nginx 重载了配置，但 `shop` 重启后它的 PID 变了，信号就送不到了。
wake-the-shop/messages.menu/number.next:
  source: gyjiok
  linted: h188ec
  text: 每次都按名称查找进程。
wake-the-shop/hints.0:
  source: pjys7a
  linted: t1rklg
  text: '设置 `shareProcessNamespace: true`，再把 `kill -HUP 1` 换成 `pkill -HUP nginx`。'
wake-the-shop/simplified.0:
  source: 6dtihs
  linted: x58c4x
  text: 共享之后，各容器的环境变量和文件也会通过 `/proc` 暴露给对方。
quiz.special-container.stem:
  source: xzt8w1
  linted: ul0cyd
  text: Pod 共享的命名空间靠什么维持？
quiz.special-container.options.volume:
  source: 170co6
  linted: qfjdfw
  text: 所有容器都挂载的卷
quiz.special-container.options.sandbox:
  source: fxv89i
  linted: 0dnnrw
  text: 沙箱的 pause 容器
quiz.special-container.options.first:
  source: plaowl
  linted: webwar
  text: 最先启动的那个容器
quiz.special-container.explanations.volume:
  source: v1jcli
  linted: 6y6ks5
  text: 卷只是存储，不运行进程。没有卷的 Pod 照样共享命名空间。
quiz.special-container.explanations.sandbox:
  source: 2vz62f
  linted: od0ana
  text: 运行时会先创建沙箱。业务容器退出、重启期间，命名空间一直由沙箱的 pause 进程持有。
quiz.special-container.explanations.first:
  source: p60pef
  linted: 6spsio
  text: 如果是这样，那个容器一崩溃，Pod 的网络就断了。实际上，命名空间由沙箱持有。
quiz.processes.stem:
  source: kk3q8k
  linted: 7csxjj
  text: 一个采用默认设置的 Pod 有 `app` 和 `side` 两个容器。在 `side` 中执行 `ps` 会列出什么？
quiz.processes.options.all:
  source: 1xcbmy
  linted: zybcu5
  text: 两个容器的进程
quiz.processes.options.node:
  source: gaigwd
  linted: 2d82sh
  text: 整个节点的进程
quiz.processes.options.own:
  source: zq6hlk
  linted: qptog1
  text: 只有 side 的进程
quiz.processes.explanations.all:
  source: n4rywu
  linted: tnyb3g
  text: '这需要设置 `shareProcessNamespace: true`。默认情况下，每个容器都有自己的 PID 命名空间。'
quiz.processes.explanations.node:
  source: qseyw9
  linted: 9glbdj
  text: '这需要设置 `hostPID: true`，把容器放进节点的 PID 命名空间。'
quiz.processes.explanations.own:
  source: dk7ppc
  linted: zhmbvk
  text: 默认情况下，每个容器都有自己的 PID 命名空间，其中 PID 1 是容器的主进程。
quiz.pid-one.stem:
  source: u6z9us
  linted: ax21sm
  text: '一个 Pod 有 `app` 和 `side` 两个容器，并设置了 `shareProcessNamespace: true`。`ps` 列出的 PID 1 是哪个进程？'
quiz.pid-one.options.pause:
  source: o5e7mb
  linted: 74t8ph
  text: 沙箱的 pause 进程
quiz.pid-one.options.app:
  source: af9rng
  linted: z9zb5m
  text: app 的主进程
quiz.pid-one.options.own:
  source: 8lo2kl
  linted: hvomt0
  text: side 的主进程
quiz.pid-one.explanations.pause:
  source: oc1tvy
  linted: 68z044
  text: 沙箱先于容器启动，所以它的 pause 进程是共享命名空间中的第一个进程。
quiz.pid-one.explanations.app:
  source: kima7v
  linted: wjvf3s
  text: app 在沙箱之后启动，所以它的进程 PID 更大。
quiz.pid-one.explanations.own:
  source: 9zrd5z
  linted: 4inx6z
  text: 只有在私有的命名空间中，容器的主进程才是 PID 1。这里最先启动的是 pause 进程。
quiz.volume.stem:
  source: a74mmj
  linted: gmn0ku
  text: 一个 Pod 定义了 emptyDir 卷。`app` 把它挂载到 `/data`，`side` 什么也没挂载。`app` 写入 `/data/note` 后，`side` 能看到这个文件吗？
quiz.volume.options.yes:
  source: utjiab
  linted: gw9o4a
  text: 能，路径相同
quiz.volume.options.no:
  source: bf4q8g
  linted: 0nrjni
  text: 不能，任何路径下都没有
quiz.volume.options.read-only:
  source: g9k9mi
  linted: f450qa
  text: 能，但只能读取
quiz.volume.explanations.yes:
  source: udic75
  linted: c4pb17
  text: 定义卷不等于挂载卷。每个容器都必须在 `volumeMounts` 中列出它。
quiz.volume.explanations.no:
  source: 69ylb3
  linted: dquifi
  text: 容器只有在 `volumeMounts` 中列出某个卷，才能看到它，而 side 没有列出。
quiz.volume.explanations.read-only:
  source: 7exaj4
  linted: 4clkgn
  text: 只读是挂载的一个选项，而 side 根本没有挂载。
quiz.bare-deleted.stem:
  source: f3leu9
  linted: sm9p4f
  text: 你直接用 Pod 清单创建了一个 Pod，后来误删了它。哪个组件会重建它？
quiz.bare-deleted.options.nobody:
  source: a9zfhl
  linted: qnhfb4
  text: 哪个组件都不会
quiz.bare-deleted.options.somebody:
  source: 6j6lje
  linted: wlxiye
  text: 控制器管理器
quiz.bare-deleted.options.kubelet:
  source: qtof4i
  linted: 1yp40h
  text: 所在节点的 kubelet
quiz.bare-deleted.explanations.nobody:
  source: nx3vqs
  linted: znufta
  text: 控制器只替换属于自己的 Pod，而裸 Pod 没有属主。
quiz.bare-deleted.explanations.somebody:
  source: gmlws7
  linted: mxwpk0
  text: 其中的控制器只替换属于 ReplicaSet 等对象的 Pod，而这个 Pod 不属于任何对象。
quiz.bare-deleted.explanations.kubelet:
  source: b4j3er
  linted: mbnhal
  text: kubelet 会重启现有 Pod 的容器，但不会重建你删掉的 Pod。
quiz.exit-zero.stem:
  source: 9845wy
  linted: v0a1r3
  text: 一个 Pod 采用默认的 `restartPolicy`，其中的进程运行两秒后以退出码 0 退出。一分钟后你会看到什么？
quiz.exit-zero.options.succeeded:
  source: h2sa4r
  linted: wijhgc
  text: Pod 已结束，处于 Succeeded 阶段
quiz.exit-zero.options.removed:
  source: j64yz9
  linted: eb5led
  text: Pod 已结束，并且已被删除
quiz.exit-zero.options.restarted:
  source: rj0h1i
  linted: bvtw0v
  text: 容器已经反复重启了多次
quiz.exit-zero.explanations.succeeded:
  source: vool5g
  linted: plmfe5
  text: 默认策略是 Always，即使容器成功退出也会重启。要进入 Succeeded 阶段，策略必须是 OnFailure 或 Never。
quiz.exit-zero.explanations.removed:
  source: 08jy5y
  linted: 7eb6yt
  text: 进程退出不会导致 Pod 被删除，而且在默认策略下容器还会重启。
quiz.exit-zero.explanations.restarted:
  source: xc3uzi
  linted: b1luuc
  text: 无论退出码是多少，Always 都会重启容器，等待时间逐次变长。会结束的任务应当使用 OnFailure 或 Never。
quiz.exit-zero-never.stem:
  source: w09iwu
  linted: qr0p6t
  text: 'Pod `app` 设置了 `restartPolicy: Never`，它唯一的容器已经以退出码 0 退出。`kubectl get pod app -o jsonpath=''{.status.phase}''` 会输出什么？'
quiz.exit-zero-never.options.running:
  source: d6ar3v
  linted: 3uhvzy
  text: Running
quiz.exit-zero-never.options.succeeded:
  source: k4zh8d
  linted: noux42
  text: Succeeded
quiz.exit-zero-never.options.completed:
  source: 0jdmep
  linted: ws4m5e
  text: Completed
quiz.exit-zero-never.explanations.running:
  source: abrd93
  linted: djivje
  text: 已经没有容器在运行了，而且策略是 Never，kubelet 不会重启容器。
quiz.exit-zero-never.explanations.succeeded:
  source: aqoucy
  linted: gctvxs
  text: 所有容器都以退出码 0 退出，且都不会重启，这正是 Succeeded 阶段的定义。
quiz.exit-zero-never.explanations.completed:
  source: 7mw9ls
  linted: vr6s97
  text: kubectl 会在 STATUS 列显示 Completed，但那是容器结束的原因，不是阶段。
quiz.scaled.stem:
  source: a9yqpl
  linted: tcbspx
  text: 某个 Deployment 的 Pod 模板中有 `web` 和 `side` 两个容器。把它从 1 个副本扩容到 {replicas} 个后，有几个 `side` 容器在运行？
quiz.scaled.explanations.right:
  source: 6p5wv8
  linted: 72gg1l
  text: Kubernetes 以整个 Pod 为单位扩缩容，这 {replicas} 个 Pod 各有一个 side 容器。
quiz.scaled.explanations.wrong:
  source: qk3qbz
  linted: engr4h
  text: 先数 Pod：一共 {replicas} 个，每个里面都有一个 side 容器。
quiz.scaled.explanations.pods/containers-scale-alone:
  source: nm3g1m
  linted: rgyufx
  text: 单个容器无法单独扩缩容。如果确实需要，就为它另建一个 Deployment。
quiz.dead-node.stem:
  source: askayk
  linted: qofp0i
  text: 某个 Deployment 只有一个 Pod，它所在的节点彻底坏了。10 分钟后，另一个节点上运行着什么？
quiz.dead-node.options.moved:
  source: 2jx3c3
  linted: wgcbtx
  text: 原来的 Pod，UID 不变
quiz.dead-node.options.new-pod:
  source: nriqsi
  linted: 1a5tq0
  text: 新的 Pod，UID 不同
quiz.dead-node.options.nothing:
  source: zohsc4
  linted: hhszk7
  text: 没有这个 Deployment 的 Pod
quiz.dead-node.explanations.moved:
  source: ann96n
  linted: n6ado9
  text: Pod 在整个生命周期内只绑定一个节点。看起来像迁移，其实是替换。
quiz.dead-node.explanations.new-pod:
  source: cki0hq
  linted: 69k1hw
  text: 大约 6 分钟后旧 Pod 被驱逐，ReplicaSet 会新建一个 Pod 来替换它，名称、UID 和地址都是新的。
quiz.dead-node.explanations.nothing:
  source: 6l1a6s
  linted: qce4uu
  text: 裸 Pod 才会这样。ReplicaSet 会补上丢失的 Pod。
quiz.crash-ip.stem:
  source: dz3ich
  linted: 730vun
  text: Pod 中唯一的容器崩溃后重启了。Pod 的 IP 地址会怎样？
quiz.crash-ip.options.same:
  source: a04r9h
  linted: srogec
  text: 保持原来的地址
quiz.crash-ip.options.new:
  source: 1fzf6a
  linted: ln737q
  text: 换成新的地址
quiz.crash-ip.options.none:
  source: xmzpk0
  linted: 9o2izv
  text: 先释放，等 Pod 就绪后才有
quiz.crash-ip.explanations.same:
  source: 975uj4
  linted: 0zrrsj
  text: 地址属于沙箱，而容器崩溃不影响沙箱。
quiz.crash-ip.explanations.new:
  source: i23dgy
  linted: d206e2
  text: 容器在原来的沙箱中重启。只有新的沙箱才会分到新地址。
quiz.crash-ip.explanations.none:
  source: wpdytx
  linted: ozy6yp
  text: 就绪状态决定的是 Service 的流量。无论 Pod 是否就绪，沙箱都保留着自己的地址。
quiz.port-taken.stem:
  source: n4dkd2
  linted: j4nyi3
  text: 一个 Pod 里有两个 nginx 容器，都监听 80 端口。会发生什么？
quiz.port-taken.options.both:
  source: mqt410
  linted: gmzrc4
  text: 两个都能运行，各用各的 80 端口
quiz.port-taken.options.none:
  source: wkshsi
  linted: kt8rxl
  text: 两个都不运行，因为 API 服务器会拒绝这个 Pod
quiz.port-taken.options.one:
  source: 2n3wsf
  linted: 6f43jt
  text: 一个正常运行，另一个反复退出
quiz.port-taken.explanations.both:
  source: mvrh85
  linted: uzdyd2
  text: 两个容器共享一个网络命名空间，所以整个 Pod 只有一个 80 端口。
quiz.port-taken.explanations.none:
  source: phmt6x
  linted: j72dxm
  text: API 服务器无从得知进程会打开哪些端口，所以会接受这个 Pod。
quiz.port-taken.explanations.one:
  source: yie6yr
  linted: 8kyypf
  text: 第二个 nginx 发现端口已被占用，于是退出，kubelet 又不断重启它。
quiz.whose-name.stem:
  source: fsg61b
  linted: 9v6w7n
  text: 有一个名为 `app` 的 Pod，没有 Service。哪些容器能解析名称 `app`？
quiz.whose-name.options.all:
  source: ionukz
  linted: zxp3t5
  text: 同一 Kubernetes 命名空间中的容器
quiz.whose-name.options.itself:
  source: h6oyvd
  linted: bwiltw
  text: 只有同一个 Pod 内的容器
quiz.whose-name.options.nobody:
  source: 561qtj
  linted: 3m23jr
  text: 任何容器都不能
quiz.whose-name.explanations.all:
  source: fl9i0h
  linted: kksybw
  text: 集群 DNS 不发布 Pod 的名称，要发布就得有无头 Service、`hostname` 和 `subdomain`。
quiz.whose-name.explanations.itself:
  source: ab5tel
  linted: g396sf
  text: 这个名称是 Pod 的主机名，只出现在 Pod 自己的 /etc/hosts 中。
quiz.whose-name.explanations.nobody:
  source: ugowg0
  linted: knan8v
  text: kubelet 会把这个名称写入 Pod 的 /etc/hosts，所以 Pod 自己的容器能解析它。
quiz.ready-needs-all.stem:
  source: qq5m7q
  linted: pken8r
  text: Service 后端的某个 Pod 中，Web 服务器是健康的，另一个容器却处于 CrashLoopBackOff 状态。这个 Pod 能收到多少 Service 流量？
quiz.ready-needs-all.options.refused:
  source: isint6
  linted: q8b7x5
  text: 另一个容器恢复之前，完全收不到
quiz.ready-needs-all.options.served:
  source: 96cwxb
  linted: sd2qmq
  text: 与其他 Pod 一样多，因为 Web 服务器是健康的
quiz.ready-needs-all.options.half:
  source: 45p7pf
  linted: n734pe
  text: 正常流量的一半，因为有一半容器已就绪
quiz.ready-needs-all.explanations.refused:
  source: nsqiuo
  linted: v6n28u
  text: 只有所有容器都就绪，Pod 才算就绪，而 Service 只使用就绪的 Pod。
quiz.ready-needs-all.explanations.served:
  source: jk8zyr
  linted: v9iaz8
  text: 就绪与否是对整个 Pod 而言的，只要有一个容器未就绪，Pod 就会从 Service 中摘除。
quiz.ready-needs-all.explanations.half:
  source: mgdxkt
  linted: 9k3s8f
  text: Service 在 Pod 之间分配连接，而不是在 Pod 内的容器之间分配。
quiz.who-shares.stem:
  source: qxzsra
  linted: 66t7ux
  text: 默认情况下，每种 Linux 命名空间由哪些容器共享？把它们对应起来。
quiz.who-shares.options.net:
  source: 68mk98
  linted: betx35
  text: 网络：IP 和端口
quiz.who-shares.options.pid:
  source: 3ijvks
  linted: 78h744
  text: PID：进程
quiz.who-shares.options.uts:
  source: ssxai4
  linted: f202ph
  text: UTS：主机名
quiz.who-shares.options.mnt:
  source: 305l7t
  linted: riqeou
  text: 挂载：文件
quiz.who-shares.options.pod:
  source: a5yc4x
  linted: g5n4r0
  text: Pod 内的所有容器
quiz.who-shares.options.container:
  source: fh1umg
  linted: 8xuxtq
  text: 不共享，各容器独立
quiz.who-shares.explanations.right:
  source: ur00cp
  linted: hqb6ec
  text: 网络和主机名属于 Pod，进程和文件属于各个容器。
quiz.who-shares.explanations.wrong:
  source: kuvc6z
  linted: en6w31
  text: 设想一台主机：它只有一个名称和一个地址，但上面的应用各有各的文件和进程列表。
quiz.who-shares.explanations.pods/pid-is-shared:
  source: 30ku3d
  linted: tzf9hj
  text: 除非 Pod 设置了 `shareProcessNamespace`，否则进程是私有的。网络和主机名共享，文件不共享。
quiz.shared-memory.stem:
  source: 3q3kwu
  linted: lz9yzw
  text: 一个容器创建了一段共享内存。在默认设置下，哪些容器能映射它？
quiz.shared-memory.options.pod:
  source: n92i5a
  linted: 8tktl0
  text: 同一个 Pod 内的容器
quiz.shared-memory.options.node:
  source: 26uzot
  linted: kfgjg7
  text: 同一个节点上的容器
quiz.shared-memory.options.creator:
  source: quyhz1
  linted: efmztw
  text: 只有创建它的容器
quiz.shared-memory.explanations.pod:
  source: 87u4rd
  linted: zkvinq
  text: 内存段属于 IPC 命名空间。同一个 Pod 的所有容器共享这个命名空间，其他 Pod 不会加入。
quiz.shared-memory.explanations.node:
  source: xo6dhq
  linted: 6ipvzu
  text: 每个 Pod 都有自己的 IPC 命名空间。只有设置了 `hostIPC`，内存段才会放进节点的 IPC 命名空间。
quiz.shared-memory.explanations.creator:
  source: gngkff
  linted: kxdquj
  text: 进程和文件是容器私有的，但 IPC 命名空间属于整个 Pod。
quiz.two-volumes.stem:
  source: z05pid
  linted: wcy970
  text: |-
    `app` 写入了 `/logs/app.log`，`shipper` 看到的 `/logs` 却是空的。

    ```yaml
    volumes:
      - { name: output, emptyDir: {} }
      - { name: input, emptyDir: {} }
    containers:
      - name: app
        image: shop:2
        volumeMounts: [{ name: output, mountPath: /logs }]
      - name: shipper
        image: shipper:1
        volumeMounts: [{ name: input, mountPath: /logs }]
    ```

    问题出在哪里？
quiz.two-volumes.options.path:
  source: j0oigb
  linted: rukoj8
  text: 两处挂载不能用相同的路径
quiz.two-volumes.options.names:
  source: 4kvt7f
  linted: 2hdylr
  text: 两处挂载用了不同的卷
quiz.two-volumes.options.processes:
  source: 6kfzko
  linted: dj2b3i
  text: Pod 缺少 `shareProcessNamespace`
quiz.two-volumes.explanations.path:
  source: g7rf4k
  linted: uqtski
  text: 每个容器都有自己的文件系统，路径不会冲突。路径相同也不代表共享。
quiz.two-volumes.explanations.names:
  source: odqt8t
  linted: b7qflx
  text: 容器拿到哪个目录，取决于卷名。两个容器都得挂载 `output`，路径随意。
quiz.two-volumes.explanations.processes:
  source: c1l2gg
  linted: 69rij1
  text: 这个字段共享的是进程列表，两个容器的 `/logs` 仍是各自的目录。
quiz.lost-uploads.stem:
  source: blkk9g
  linted: j8613t
  text: |-
    某个 Deployment 的应用把上传的文件存在 `/data/uploads`。应用一崩溃，文件就没了。

    ```yaml
    volumes:
      - { name: uploads, emptyDir: {} }
    containers:
      - name: app
        image: gallery:3
        volumeMounts: [{ name: uploads, mountPath: /uploads }]
    ```

    为什么？
quiz.lost-uploads.options.emptied:
  source: she8c6
  linted: cvz2c8
  text: 重启会清空 `emptyDir`
quiz.lost-uploads.options.replaced:
  source: 4phnnz
  linted: rk3vpu
  text: Deployment 会重建崩溃的 Pod
quiz.lost-uploads.options.outside:
  source: bhawmt
  linted: x48aqz
  text: 文件没有存在卷里
quiz.lost-uploads.explanations.emptied:
  source: 616xje
  linted: s8x113
  text: 只要 Pod 还在，`emptyDir` 就还在。重新发布会丢文件，崩溃则不会。
quiz.lost-uploads.explanations.replaced:
  source: x1qkgo
  linted: w2let2
  text: kubelet 在原来的 Pod 里重启容器，不需要 Deployment 重建。
quiz.lost-uploads.explanations.outside:
  source: 3gbs19
  linted: 6izt2t
  text: 卷挂载在 `/uploads`。`/data/uploads` 在容器自己的文件系统里，一重启就丢了。
quiz.stuck-at-init.stem:
  source: vs8kfn
  linted: 8tx2d2
  text: |-
    某个 Pod 依次有 `settings` 和 `download` 两个 Init 容器，还有容器 `server`。它一直无法提供服务：

    ```text
    NAME     READY   STATUS     RESTARTS   AGE
    prices   0/1     Init:1/2   0          27m
    ```

    问题出在哪里？
quiz.stuck-at-init.options.settings:
  source: hper1s
  linted: u06qoe
  text: '`settings` 还没有结束'
quiz.stuck-at-init.options.download:
  source: qbmm47
  linted: jzyv2v
  text: '`download` 还没有结束'
quiz.stuck-at-init.options.server:
  source: 0nb33u
  linted: kp7rau
  text: '`server` 一启动就崩溃'
quiz.stuck-at-init.explanations.settings:
  source: pcovli
  linted: rk01e4
  text: 这个数字是已完成的 Init 容器数。第一个还在运行时，状态是 `Init:0/2`。
quiz.stuck-at-init.explanations.download:
  source: w1xu4w
  linted: 7nwpy3
  text: 两个中已有一个成功，kubelet 在等第二个。用 `-c download` 查看它的日志。
quiz.stuck-at-init.explanations.server:
  source: n2odau
  linted: 7fhhbu
  text: 崩溃会让 `RESTARTS` 增加。两个 Init 容器都成功后，kubelet 才会启动 `server`。
quiz.share-the-log.stem:
  source: r5aodh
  linted: ydv1vs
  text: '`app` 写入 `/out/log`，`shipper` 应当能通过 `/in/log` 读到这个文件。请修正清单。'
quiz.share-the-log.explanations.right:
  source: r090cj
  linted: ash0s0
  text: 容器挂载同一个卷就能共享文件，挂载路径可以各不相同。
quiz.share-the-log.explanations.wrong:
  source: m3g79v
  linted: heopsk
  text: 每个容器都有自己的文件系统，所以路径相同并不等于共享。看看每个路径上挂载的是什么。
quiz.what-init-waits-for.stem:
  source: p1q3sd
  linted: cp2zbk
  text: Pod `{pod}` 依次有 `settings` 和 `{second}` 两个 Init 容器。请用命令查出导致它无法启动的错误。
quiz.what-init-waits-for.explanations.right:
  source: i2bcdl
  linted: s479bx
  text: '`Init:1/2` 表示有一个 Init 容器已经完成，所以正在运行的是 `{second}`。它的日志显示无法解析 `{host}`。'
quiz.what-init-waits-for.explanations.wrong:
  source: yyjrgo
  linted: 9y4dnw
  text: 状态里的数字是已完成的 Init 容器数。每个容器都有自己的日志。
quiz.call-the-neighbor.stem:
  source: rryt97
  linted: rndzrb
  text: 在容器 `side` 中输出 `server` 提供的页面。`wget -qO- ADDRESS` 可以输出页面。
quiz.call-the-neighbor.explanations.right:
  source: hjpd2p
  linted: 46ah8c
  text: Pod 中的容器共用一个网络，所以通过 `localhost` 互相访问，只靠端口来区分。
quiz.call-the-neighbor.explanations.wrong:
  source: 7up2yy
  linted: 6toylv
  text: 用 `-c` 选择容器。容器名不是主机名，因为整个 Pod 才是一台主机。
misconceptions.pid-is-shared.belief:
  source: drwhs1
  linted: 8i19yy
  text: Pod 内的容器默认能看到彼此的进程。
misconceptions.pid-is-shared.truth:
  source: 7m0nc6
  linted: 075q7g
  text: '除非 Pod 设置了 shareProcessNamespace: true，否则每个容器都有自己的 PID 命名空间。'
misconceptions.volumes-are-everywhere.belief:
  source: s5d7s0
  linted: e8nr37
  text: Pod 的卷会挂载到每个容器中。
misconceptions.volumes-are-everywhere.truth:
  source: 1xwvrg
  linted: q4j99f
  text: 容器只有在 volumeMounts 中列出某个卷，才能看到它。
misconceptions.containers-have-their-own-ip.belief:
  source: 3zzkqs
  linted: e5pzp8
  text: 每个容器都有自己的地址和端口。
misconceptions.containers-have-their-own-ip.truth:
  source: d0azlg
  linted: hb22p7
  text: Pod 内的容器共享一个网络命名空间，因此共用一个地址和一套端口。
misconceptions.a-volume-runs.belief:
  source: xpu9hk
  linted: cdy06f
  text: Pod 内的容器是靠卷维系在一起的。
misconceptions.a-volume-runs.truth:
  source: mkw8r8
  linted: 70ukx1
  text: 把它们维系在一起的是沙箱及其 pause 容器。卷可以没有，也不运行进程。
misconceptions.pod-name-resolves.belief:
  source: 2u3gee
  linted: 6z5ndv
  text: 其他 Pod 可以把某个 Pod 的名称当作主机名使用。
misconceptions.pod-name-resolves.truth:
  source: d3zujn
  linted: se19m2
  text: 这个名称只能在该 Pod 内部解析。要有 DNS 记录，就需要无头 Service、hostname 和 subdomain。
misconceptions.service-name-is-the-pod.belief:
  source: 1qs076
  linted: bf6s6h
  text: Service 的名称会解析成其 Pod 的地址。
misconceptions.service-name-is-the-pod.truth:
  source: ihyecd
  linted: ty69ni
  text: 它解析成虚拟地址。只有无头 Service 才会解析成 Pod 的地址。
misconceptions.containers-scale-alone.belief:
  source: dgyob2
  linted: 8ffwdg
  text: Pod 中的某个容器可以单独扩缩容。
misconceptions.containers-scale-alone.truth:
  source: uw2ty5
  linted: 0xcrp9
  text: Kubernetes 以整个 Pod 为单位扩缩容，所以每个副本都包含全部容器。
misconceptions.containers-fail-alone.belief:
  source: s2g3b1
  linted: ivldux
  text: 边车容器出故障不会影响应用。
misconceptions.containers-fail-alone.truth:
  source: os8dap
  linted: mwsnrl
  text: 只要有一个容器未就绪，Pod 就未就绪，进而从所属的各个 Service 中摘除。
misconceptions.somebody-restores-it.belief:
  source: lhk8hb
  linted: l8ginb
  text: 任何 Pod 消失后，Kubernetes 都会重建它。
misconceptions.somebody-restores-it.truth:
  source: kynxlk
  linted: hz6in9
  text: 控制器只替换属于自己的 Pod，而裸 Pod 没有属主。
misconceptions.pod-moves.belief:
  source: kfreke
  linted: uwjcay
  text: 节点发生故障时，Pod 会迁移到其他节点。
misconceptions.pod-moves.truth:
  source: g30qb3
  linted: f9hhtv
  text: Pod 自始至终都在同一个节点上。它的控制器会新建一个 UID 不同的 Pod 来替换它。
misconceptions.exit-ends-the-pod.belief:
  source: 7hplt3
  linted: wav239
  text: 进程一以退出码 0 退出，Pod 就算成功了。
misconceptions.exit-ends-the-pod.truth:
  source: mi5amb
  linted: mw01uu
  text: restartPolicy 为 Always 时，容器会重启。策略为 OnFailure 或 Never 时，Pod 才会成功结束。
misconceptions.crash-changes-the-ip.belief:
  source: z64zpk
  linted: 8vfwbh
  text: 容器崩溃后，Pod 会换一个新的 IP 地址。
misconceptions.crash-changes-the-ip.truth:
  source: g3wrzx
  linted: 19b6kd
  text: 容器重启期间，地址一直由沙箱保留。
