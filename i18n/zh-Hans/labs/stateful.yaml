in-or-out/task:
  source: psxe4p
  linted: h7b8h9
  text: |-
    # 让每个副本拥有自己的存储

    修复 `orders.yaml`：现在 Pod 一删，数据就丢了。有两个副本时，每个新 Pod 都应沿用对应旧 Pod 的名称，并且**只拿到自己的**数据。工作负载的名称、标签和挂载路径保持不变。如果改了资源类型，记得删除旧对象。

    然后**预测**哪些存储能保留数据，以及下面五个系统该如何运行或访问：

    - **nginx** 用完全相同的副本提供网页。
    - **ZooKeeper** 有三个成员，各有各的数据，靠名称找到彼此。
    - **日志采集器**必须在每个节点上运行。
    - **MySQL** 的许可证只限一台机器使用，地址是 `192.0.2.10`。
    - **Zabbix** 运行在 `monitor.example.com` 上，负责监控集群。
in-or-out/steps.remembers, own-book:
  source: xbuc4p
  linted: leplvc
  text: '`orders` 一换 Pod 就会丢掉 `/data`，而且很快要扩到两个副本。修改 `orders.yaml`，但不要改工作负载的名称，使每个新 Pod 都沿用前一个的名称和数据，再点击“**提交配置**”。'
in-or-out/steps.survives:
  source: mb27sd
  linted: jt7uef
  text: '`orders` 可以把文件存在三种地方，PVC 只是其中之一。'
in-or-out/steps.systems:
  source: s9v2qi
  linted: 67m9lv
  text: nginx 的副本完全相同；ZooKeeper 的成员各有名称和数据；日志采集器要在每个节点上运行。MySQL 和 Zabbix 留在集群外，地址分别是 `192.0.2.10` 和 `monitor.example.com`。
in-or-out/predictions.systems.ask:
  source: xkaa4v
  linted: 6tiuk1
  text: 每个系统应该如何运行或访问？
in-or-out/predictions.systems.options.how:
  source: bueukq
  linted: wfoqqh
  text: 方式
in-or-out/predictions.systems.options.nginx:
  source: nnf3of
  linted: sxvzm1
  text: nginx
in-or-out/predictions.systems.options.log-reader:
  source: 86t9ej
  linted: sniac8
  text: 日志采集器
in-or-out/predictions.systems.options.zabbix:
  source: fi8nxc
  linted: 8tmewy
  text: Zabbix
in-or-out/predictions.systems.options.deployment:
  source: yhncc5
  linted: juog2h
  text: 集群内：Deployment
in-or-out/predictions.systems.options.stateful-set:
  source: 4f8jxw
  linted: ysfkwp
  text: 集群内：StatefulSet
in-or-out/predictions.systems.options.daemon-set:
  source: qnvipk
  linted: fy8grq
  text: 集群内：DaemonSet
in-or-out/predictions.systems.options.slice:
  source: v2z8ui
  linted: kmjzr8
  text: 集群外：Service 加 EndpointSlice
in-or-out/predictions.systems.options.alias:
  source: gdqy4i
  linted: 3woehs
  text: 集群外：ExternalName
in-or-out/predictions.survives.ask:
  source: k74avp
  linted: n3eg0k
  text: 进程写入了一个文件。发生下列事件后，文件还在吗？
in-or-out/predictions.survives.options.restart:
  source: 769bje
  linted: 94ejhs
  text: 容器重启
in-or-out/predictions.survives.options.deletion:
  source: qao2kv
  linted: annwbb
  text: Pod 删除后重建
in-or-out/predictions.survives.options.container-disk:
  source: fxspvd
  linted: fx9akd
  text: 写在容器的文件系统中
in-or-out/predictions.survives.options.empty-dir:
  source: 905sad
  linted: zmnnau
  text: 写在 emptyDir 卷中
in-or-out/predictions.survives.options.claim:
  source: nle60u
  linted: 60fkgk
  text: 写在 PersistentVolumeClaim 的卷中
in-or-out/checks.systems.title:
  source: pld47o
  linted: ykl7vb
  text: 各个系统的运行方式
in-or-out/checks.systems.proves:
  source: z5vdis
  linted: evxw44
  text: 有状态应用可以在集群内运行，但出于许可证或独立性的考虑，也可以留在集群外。
in-or-out/checks.survives.title:
  source: lunwkq
  linted: piibw2
  text: 哪些存储能保留数据
in-or-out/checks.survives.proves:
  source: eae8od
  linted: fuuynl
  text: 存储与它的属主同生命周期，属主可以是容器、Pod 或 PVC。
in-or-out/checks.remembers.title:
  source: jketar
  linted: kmorcp
  text: Pod 删除后，数据仍然保留
in-or-out/checks.remembers.proves:
  source: e03d9c
  linted: qjefpk
  text: PVC 独立于挂载它的 Pod 而存在。
in-or-out/checks.own-book.title:
  source: b075c1
  linted: q36sm3
  text: 每个副本都有自己的数据
in-or-out/checks.own-book.proves:
  source: 4h1la5
  linted: aa7ngz
  text: StatefulSet 为每个 Pod 名称创建一个 PVC。
in-or-out/checks.runs.title:
  source: 5l9j54
  linted: zgurtq
  text: '工作负载保留名称 orders、标签 app: orders 和挂载点 /data，并且能运行两个就绪的副本'
in-or-out/checks.runs.proves:
  source: 4578u4
  linted: yxogk2
  text: 两个新 Pod 都成功启动了。
in-or-out/messages.systems.expected:
  source: bgtkz0
  linted: dp2g0p
  text: '{total} 项全部答对'
in-or-out/messages.systems.observed:
  source: a5q8vv
  linted: t0gf34
  text: 答对 {right} 项；{row}：{answered}
in-or-out/messages.systems.next:
  source: r27efl
  linted: imnhfg
  text: 判断这个系统需要什么：完全相同的副本、固定的身份、每个节点一个 Pod、外部地址，还是外部域名。
in-or-out/messages.systems/all-out.expected:
  source: bgtkz0
  linted: dp2g0p
  text: '{total} 项全部答对'
in-or-out/messages.systems/all-out.observed:
  source: a5q8vv
  linted: t0gf34
  text: 答对 {right} 项；{row}：{answered}
in-or-out/messages.systems/all-out.next:
  source: wf5plm
  linted: uhbbu8
  text: ZooKeeper 并没有绑定在集群外的机器上。找一种能让每个成员都有固定名称和独立数据的工作负载。
in-or-out/messages.systems/no-names.expected:
  source: bgtkz0
  linted: dp2g0p
  text: '{total} 项全部答对'
in-or-out/messages.systems/no-names.observed:
  source: a5q8vv
  linted: t0gf34
  text: 答对 {right} 项；{row}：{answered}
in-or-out/messages.systems/no-names.next:
  source: 6g7xlh
  linted: ejjnd4
  text: Deployment 的 Pod 名称是随机的，而这些成员要靠名称找到彼此。选一种名称固定的工作负载。
in-or-out/messages.systems/alias.expected:
  source: bgtkz0
  linted: dp2g0p
  text: '{total} 项全部答对'
in-or-out/messages.systems/alias.observed:
  source: a5q8vv
  linted: t0gf34
  text: 答对 {right} 项；{row}：{answered}
in-or-out/messages.systems/alias.next:
  source: cz34hu
  linted: k38kfb
  text: ExternalName 是 DNS 别名，需要域名，而 MySQL 只有 IP 地址。
in-or-out/messages.survives.expected:
  source: bgtkz0
  linted: dp2g0p
  text: '{total} 项全部答对'
in-or-out/messages.survives.observed:
  source: a5q8vv
  linted: t0gf34
  text: 答对 {right} 项；{row}：{answered}
in-or-out/messages.survives.next:
  source: klkzer
  linted: 2p3wk4
  text: 判断这种存储属于容器、属于 Pod，还是两者都不属于。属主一换，数据就丢了。
in-or-out/messages.survives/scratch.expected:
  source: bgtkz0
  linted: dp2g0p
  text: '{total} 项全部答对'
in-or-out/messages.survives/scratch.observed:
  source: a5q8vv
  linted: t0gf34
  text: 答对 {right} 项；{row}：{answered}
in-or-out/messages.survives/scratch.next:
  source: f3g3ql
  linted: x5e4sc
  text: emptyDir 随 Pod 一起删除，新 Pod 得到的是空目录。
in-or-out/messages.survives/own-disk.expected:
  source: bgtkz0
  linted: dp2g0p
  text: '{total} 项全部答对'
in-or-out/messages.survives/own-disk.observed:
  source: a5q8vv
  linted: t0gf34
  text: 答对 {right} 项；{row}：{answered}
in-or-out/messages.survives/own-disk.next:
  source: sqr2da
  linted: 4b82fu
  text: 重启会从镜像创建新容器，所以不在卷里的文件都会丢失。
in-or-out/messages.survives/claim.expected:
  source: bgtkz0
  linted: dp2g0p
  text: '{total} 项全部答对'
in-or-out/messages.survives/claim.observed:
  source: a5q8vv
  linted: t0gf34
  text: 答对 {right} 项；{row}：{answered}
in-or-out/messages.survives/claim.next:
  source: iidth5
  linted: 6991mg
  text: PVC 是独立的对象，Pod 删除后仍然保留。下一个挂载它的 Pod 能读到这些数据。
in-or-out/messages.remembers.expected:
  source: b8tmzg
  linted: bmzfni
  text: '{copies} 个副本都保留了数据'
in-or-out/messages.remembers.observed:
  source: v6isd4
  linted: q9g364
  text: 有 {forgetful} 个丢了数据
in-or-out/messages.remembers.happened:
  source: z9kqkv
  linted: 6phxni
  text: 测试替换了 Pod，其中 {forgetful} 个丢了数据。
in-or-out/messages.remembers.next:
  source: mjnruw
  linted: ypryhu
  text: 往 `/data` 写一个文件，删除 Pod，再看看文件还在不在。这个卷属于谁？
in-or-out/messages.own-book.expected:
  source: w8zrxf
  linted: zkc0vd
  text: '{pod} 只读到 {pod} 自己写入的数据'
in-or-out/messages.own-book.next:
  source: dc9wyk
  linted: bircko
  text: 扩容到两个副本，再执行 `kubectl get pods,pvc`。有几个 PVC？Pod 的名称能保持不变吗？
in-or-out/messages.own-book/fields.expected:
  source: 9602dh
  linted: 6hmivi
  text: 每个副本都有自己的 PVC，挂载在 /data
in-or-out/messages.own-book/fields.observed:
  source: 4v3o3r
  linted: v8pbkw
  text: 找不到名为 orders 且带有这种 PVC 的 StatefulSet
in-or-out/messages.own-book/fields.next:
  source: g523di
  linted: 0zyih6
  text: 哪种工作负载能让每个副本都有固定的名称和自己的 PVC？
in-or-out/messages.runs/changed.observed:
  source: gd3yp4
  linted: 52kknk
  text: 工作负载中已经没有这一项
in-or-out/messages.runs/changed.next:
  source: zufghx
  linted: fnhqil
  text: 保留原文件中的名称、标签和挂载路径。
in-or-out/messages.runs.expected:
  source: pg8i4a
  linted: zdoj85
  text: 两个就绪的副本
in-or-out/messages.runs.observed:
  source: 834d0b
  linted: 3tmg56
  text: 就绪的副本不足两个
in-or-out/messages.runs.next:
  source: 1ppx5l
  linted: j3ot4j
  text: 执行 `kubectl describe pod -l app=orders`，从事件中看看 Pod 在等什么。
in-or-out/phrases.no-data:
  source: xfshz3
  linted: eo523d
  text: 没有数据
in-or-out/phrases.name:
  source: dwzusl
  linted: nlf6nx
  text: 名称为 orders
in-or-out/phrases.volume:
  source: 9gkehj
  linted: vya8l1
  text: 有一个卷挂载在 /data
in-or-out/story.scaled:
  source: iq85je
  linted: aasweb
  text: orders 扩容到两个副本
in-or-out/story.written:
  source: dnw9yj
  linted: 6pgc47
  text: 每个副本写入一个文件
in-or-out/story.deleted:
  source: k4tgks
  linted: sak6nv
  text: 删除两个 Pod
in-or-out/hints.0:
  source: unqppg
  linted: mfw7v5
  text: 这些副本需要固定的名称，还要各有一个卷。哪种工作负载能同时满足这两点？
in-or-out/hints.1:
  source: ja78na
  linted: 0v485g
  text: 改用带 `volumeClaimTemplates` 的 StatefulSet，并从 `volumes` 中去掉 emptyDir。如果已经创建了那个 Deployment，就把它删掉。
in-or-out/hints.2:
  source: sup6f9
  linted: hdt12t
  text: '设置 `kind: StatefulSet` 和 `serviceName: orders`，再添加名为 `data` 的 PVC 模板。nginx、ZooKeeper 和日志采集器在集群内运行。MySQL 需要 EndpointSlice，Zabbix 需要 ExternalName。'
in-or-out/simplified.0:
  source: r3neob
  linted: kg6mhs
  text: 实际做决定时，还要考虑团队的经验、丢数据的代价和技术支持合同。
move-the-database/task:
  source: kcm17y
  linted: np8v0i
  text: |-
    # 名称不变，迁移数据库

    Pod `shop` 始终连接 `db:3306`。它的数据库目前还在集群外，地址是 `192.0.2.10`。请分两个阶段迁移：

    - 修复 `connect.yaml`，让这个名称能访问到外部数据库。
    - `move.sh` 会启动新数据库，标签为 `app: db`。在脚本中补充命令，让**每一条**新连接都到达新数据库，无论连接来自哪个节点，也无论数据库的 Pod 是否替换过。一分钟后，旧机器就会关机。

    可以用 `kubectl exec shop -- nc -z -w 2 db 3306 && echo reached` 测试。另外还有两个问题要回答。
move-the-database/steps.by-alias:
  source: 3d1pk8
  linted: mpuf3y
  text: Pod `shop` 连接的是 `db:3306`，但数据库还在集群外。同事写了 `connect.yaml`，想把两者接通。
move-the-database/steps.connected:
  source: i5oncf
  linted: wxsm5a
  text: 没有选择器的 Service 会使用你手写的 EndpointSlice。修改 `connect.yaml`，把 `db:3306` 指向 `192.0.2.10` 上的数据库，再点击“**提交配置**”。
move-the-database/steps.moved:
  source: tdjvak
  linted: hfv9an
  text: '今晚 `move.sh` 会在带 `app: db` 标签的 Pod 中启动新数据库，一分钟后旧机器关机。在脚本里补上命令，把所有新连接切到这个 Pod，再点击“**提交配置**”演练一遍。'
move-the-database/steps.both-lists:
  source: g2x8d5
  linted: sdk2e2
  text: 假设脚本只添加了选择器。
move-the-database/predictions.by-alias.ask:
  source: 0hzykt
  linted: u3m1yx
  text: '同事写的 Service 设置了 `type: ExternalName` 和 `externalName: 192.0.2.10`。shop 能通过它访问数据库吗？'
move-the-database/predictions.both-lists.ask:
  source: osld79
  linted: 1j2if3
  text: 某个 Service 已有你写的 EndpointSlice，指向外部机器。你又给它加了选择器，匹配到一个 Pod。新连接会发往哪里？
move-the-database/predictions.both-lists.options.inside:
  source: f1yqc9
  linted: b63l6v
  text: 只发往 Pod
move-the-database/predictions.both-lists.options.both:
  source: ri41n5
  linted: 4igi11
  text: 随机发往其中之一
move-the-database/predictions.both-lists.options.outside:
  source: ly08f0
  linted: 0xs54j
  text: 只发往外部机器
move-the-database/checks.by-alias.title:
  source: 6uvt5t
  linted: 44flsw
  text: 在 ExternalName 中填写地址
move-the-database/checks.by-alias.proves:
  source: 9npj02
  linted: 3n8gsm
  text: ExternalName 创建的是 DNS 别名，必须指向域名。
move-the-database/checks.both-lists.title:
  source: hdsysp
  linted: hst1u2
  text: 添加选择器
move-the-database/checks.both-lists.proves:
  source: xcoskh
  linted: 6ba2qa
  text: Service 会使用它所有的 EndpointSlice，而控制器不会删除你写的那个。
move-the-database/checks.connected.title:
  source: sjv491
  linted: vh0ywx
  text: shop 能访问外部数据库
move-the-database/checks.connected.proves:
  source: pwz3iw
  linted: def8v3
  text: 没有选择器的 Service 会把流量转发到你列出的端点。
move-the-database/checks.moved.title:
  source: x9c73n
  linted: vvjifr
  text: 每条连接都到达新数据库
move-the-database/checks.moved.proves:
  source: xaxtme
  linted: zb6fpb
  text: Service 的端点变了，名称却没有变。
move-the-database/checks.same-shop.title:
  source: s19e9i
  linted: 056ud3
  text: Pod shop 没有被删除或重建
move-the-database/checks.same-shop.proves:
  source: 4uufs0
  linted: 2az5ey
  text: Service 的名称固定，迁移后端时就不用改动客户端。
move-the-database/messages.moved/local.expected:
  source: fysm4j
  linted: j3jwf1
  text: 从任何节点都能通过 db:3306 访问数据库
move-the-database/messages.moved/local.next:
  source: p2e0dw
  linted: izqgil
  text: 使用本地流量策略时，只有与数据库同节点的客户端才能连上。删掉这个字段。
move-the-database/messages.by-alias/yes.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
move-the-database/messages.by-alias/yes.next:
  source: 3cpnch
  linted: pvmxo2
  text: DNS 别名必须指向域名，不能指向地址。提交原来的文件，再试试 `kubectl exec shop -- nslookup db.default.svc.cluster.local`。
move-the-database/messages.both-lists/inside.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
move-the-database/messages.both-lists/inside.next:
  source: tt3ci0
  linted: s2qlvb
  text: 控制器会添加自己的 EndpointSlice，不会动你写的那个。动手试一下，再执行 `kubectl get endpointslices`。
move-the-database/messages.both-lists/outside.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
move-the-database/messages.both-lists/outside.next:
  source: 57ld48
  linted: kqtqsv
  text: EndpointSlice 没有优先级之分。只要带有这个 Service 的标签，其中的端点 kube-proxy 都会使用。
move-the-database/messages.connected.expected:
  source: lyzgmu
  linted: 39fpp2
  text: db:3306 指向 192.0.2.10
move-the-database/messages.connected.observed:
  source: 4nwab7
  linted: xsy4uf
  text: shop 连接不上
move-the-database/messages.connected.happened:
  source: cxtn49
  linted: 3wnc71
  text: 网店连不上 `db:3306`。
move-the-database/messages.connected.next:
  source: dg26ww
  linted: k9ysyk
  text: 执行 `kubectl get endpointslices -l kubernetes.io/service-name=db`。输出中有数据库的地址和端口吗？
move-the-database/messages.connected/alias.expected:
  source: lyzgmu
  linted: 39fpp2
  text: db:3306 指向 192.0.2.10
move-the-database/messages.connected/alias.observed:
  source: j82kfl
  linted: kvxnyc
  text: 名称 db 无法解析
move-the-database/messages.connected/alias.happened:
  source: 5nv7v8
  linted: 2snv5m
  text: 名称 `db` 无法解析。
move-the-database/messages.connected/alias.next:
  source: 38463f
  linted: o3q5pt
  text: 执行 `kubectl exec shop -- nslookup db.default.svc.cluster.local`。这种类型的 Service 要求目标是什么？
move-the-database/messages.moved.expected:
  source: 1cnqkw
  linted: u6j6sf
  text: '{tries} 条连接全部到达新数据库'
move-the-database/messages.moved.observed:
  source: y7ifwa
  linted: 34a6cs
  text: 旧机器关机后，没有一条连接成功
move-the-database/messages.moved.happened:
  source: dthpwm
  linted: w9woul
  text: 旧机器关机后，所有连接都失败了。
move-the-database/messages.moved.next:
  source: 4p4shz
  linted: 2g2ejh
  text: 执行 `sh move.sh`，再执行 `kubectl get endpointslices`。其中有哪一个列出了新 Pod 的地址和端口吗？
move-the-database/messages.moved/half.expected:
  source: 1cnqkw
  linted: u6j6sf
  text: '{tries} 条连接全部到达新数据库'
move-the-database/messages.moved/half.observed:
  source: fyqq5s
  linted: sfqe8i
  text: '{tries} 条中有 {reached} 条到达'
move-the-database/messages.moved/half.happened:
  source: 6e55os
  linted: rqamru
  text: 旧机器关机后，{tries} 个连接中只有 {reached} 个成功。
move-the-database/messages.moved/half.next:
  source: 6g70c1
  linted: 8ej1su
  text: 先执行 `sh move.sh`，再执行 `kubectl get endpointslices`。Service 现在有哪些地址？
move-the-database/messages.same-shop.expected:
  source: vikewo
  linted: 3f8wym
  text: shop 还是原来的 Pod
move-the-database/messages.same-shop.observed:
  source: 1hmcah
  linted: 6yp015
  text: 这个 Pod 被替换了
move-the-database/messages.same-shop.next:
  source: i5owvi
  linted: 0pyjbf
  text: 客户端必须保持运行。只修改 Service 及其端点。
move-the-database/messages.connected/other.expected:
  source: fm85pr
  linted: 2ch2rj
  text: 迁移之前，db:3306 指向外部数据库
move-the-database/messages.connected/other.observed:
  source: f30kz5
  linted: rz87p8
  text: 接受连接的是另一台服务器
move-the-database/messages.connected/other.next:
  source: o3lmnj
  linted: tqzfaa
  text: '`connect.yaml` 中只列 192.0.2.10，新数据库留给 `move.sh` 处理。'
move-the-database/messages.connected/stray.expected:
  source: wwl7a5
  linted: tav6p6
  text: db 的唯一端点是 {wanted}
move-the-database/messages.connected/stray.observed:
  source: bkl8vd
  linted: h2x3wc
  text: 端点中还有 {address}
move-the-database/messages.connected/stray.next:
  source: e67k7e
  linted: yeaa4j
  text: 连接会分发到所有端点。`connect.yaml` 中只列外部数据库。
move-the-database/messages.moved/stray.expected:
  source: uytfz6
  linted: c892em
  text: db 的唯一端点是新数据库
move-the-database/messages.moved/stray.observed:
  source: c0a73c
  linted: 4bgq4b
  text: 端点中有 {address}
move-the-database/messages.moved/stray.next:
  source: 1sqt2n
  linted: bpmsmr
  text: 仍可能有客户端连到这个地址。查看 `kubectl get endpointslices`，让 `move.sh` 执行后只留下 Pod `db-0`。
move-the-database/messages.moved/replaced.expected:
  source: vcgmpz
  linted: 4eezu6
  text: 数据库的 Pod 替换后，仍能通过 db:3306 访问
move-the-database/messages.moved/replaced.observed:
  source: vpqctx
  linted: xlymm4
  text: 连接失败
move-the-database/messages.moved/replaced.next:
  source: 4y4w7o
  linted: qr137v
  text: 删除 `db-0`，把它的新地址与 `kubectl get endpointslices` 的输出对比一下。这里的地址该由谁来更新？
move-the-database/phrases.the-pod:
  source: amesqy
  linted: kxmypz
  text: Pod db-0
move-the-database/story.night:
  source: 30cx7l
  linted: 8jvb63
  text: 执行 move.sh
move-the-database/story.off:
  source: wtkrns
  linted: kowptx
  text: 旧机器关机
move-the-database/hints.0:
  source: xbb4fu
  linted: xdbhbk
  text: 要访问 IP 地址，需要一个没有选择器的 Service，再加一个自己写的 EndpointSlice。
move-the-database/hints.1:
  source: f9pd3h
  linted: kk97ju
  text: '标签 `kubernetes.io/service-name: db` 把 EndpointSlice 关联到 Service。脚本必须添加选择器，并删除你写的 EndpointSlice。'
move-the-database/hints.2:
  source: h7y21u
  linted: jj1vi0
  text: 在 `move.sh` 末尾加上 `kubectl patch service db -p '{"spec":{"selector":{"app":"db"}}}'` 和 `kubectl delete endpointslice NAME`。别名会解析失败；有两个 EndpointSlice 时，连接由两者分担。
move-the-database/simplified.0:
  source: 2x9l5s
  linted: 3ri704
  text: 本实验假定数据已经复制到了新数据库。
move-the-database/simplified.1:
  source: nzbvfs
  linted: h4a4x5
  text: 新数据库只有一个副本，不需要自己的域名，所以它的 `serviceName` 填的是普通的 Service `db`。如果有多个成员，就需要无头 Service。
one-at-a-time/task:
  source: i446y8
  linted: p2bcfo
  text: |-
    # 安全地恢复 StatefulSet 的 Pod

    StatefulSet `db` 只有一个 Pod `db-0`，使用任何节点都能挂载的网络卷。这个 Pod 处于 `Terminating` 状态已有几分钟，另一个节点明明空闲，却一直没有新 Pod 来替换它。

    **让 `db-0` 重新就绪**，但不能让两个数据库进程同时写这个卷。然后回答问题。

    用 `kubectl get pods -o wide` 可以查到 Pod 所在的节点，再用 `ssh` 就能登录上去。
one-at-a-time/steps.runs:
  source: fugmr2
  linted: 41osd7
  text: |-
    `db-0` 已经卡住几分钟了，你可以 `ssh` 到各节点排查。把它恢复到就绪状态，注意同一个卷上绝不能同时运行两个数据库进程。

    `kubectl get pods -o wide`
one-at-a-time/steps.waits:
  source: i27g6m
  linted: 5iu531
  text: 修复之前，`db-0` 连续几分钟处于 `Terminating`，尽管它用的是网络卷。
one-at-a-time/steps.writers:
  source: lecl9a
  linted: 3sep04
  text: 你可能很想强行解决。
one-at-a-time/steps.identity:
  source: mhv1nx
  linted: 8jj2ey
  text: 旧 Pod 消失后，StatefulSet `db` 就能继续了。
one-at-a-time/predictions.identity.ask:
  source: uwww48
  linted: 2hm73f
  text: 新的 `db-0` 将替换现在这个。哪些东西保持不变？
one-at-a-time/predictions.identity.options.same:
  source: n5peqx
  linted: 1onwxc
  text: 保持不变
one-at-a-time/predictions.identity.options.name:
  source: z42po5
  linted: 83xc4u
  text: 名称
one-at-a-time/predictions.identity.options.claim:
  source: v3cxri
  linted: lp2nb7
  text: PVC 和卷
one-at-a-time/predictions.identity.options.uid:
  source: d41yqm
  linted: wtyoeo
  text: UID
one-at-a-time/predictions.identity.options.address:
  source: 5k18xe
  linted: plmiu3
  text: IP 地址
one-at-a-time/predictions.waits.ask:
  source: wvq3h9
  linted: 0qjy04
  text: StatefulSet 为什么不在另一个节点上启动新 Pod？
one-at-a-time/predictions.waits.options.room:
  source: fz1hcf
  linted: h83163
  text: 那个节点容量不足
one-at-a-time/predictions.waits.options.unknown:
  source: 7zdxjp
  linted: 663tzw
  text: 旧进程可能还在运行
one-at-a-time/predictions.waits.options.disk:
  source: nrm9ch
  linted: heoklm
  text: 卷和节点一起出了故障
one-at-a-time/predictions.writers.ask:
  source: qeyduq
  linted: 0bsv2y
  text: 假设节点上只是 kubelet 停了，而你强制删除了 Pod。一分钟后，有几个数据库进程在运行？
one-at-a-time/checks.identity.title:
  source: yy4y6d
  linted: k1vq6g
  text: 新 Pod 的身份
one-at-a-time/checks.identity.proves:
  source: dk5jxx
  linted: 642vhz
  text: 名称和 PVC 属于序号，UID 和地址则属于某个具体的 Pod。
one-at-a-time/checks.waits.title:
  source: x78lry
  linted: yvibr4
  text: 为什么没有新 Pod
one-at-a-time/checks.waits.proves:
  source: mo7teg
  linted: 29c43y
  text: 节点不可达时，上面的容器可能仍在运行。
one-at-a-time/checks.writers.title:
  source: d1gbyt
  linted: 9dsrrr
  text: 强制删除的后果
one-at-a-time/checks.writers.proves:
  source: udm8he
  linted: 9cw633
  text: 强制删除只移除 API 对象，不会停止进程。
one-at-a-time/checks.runs.title:
  source: a9kowy
  linted: 4q7bbp
  text: db-0 已就绪
one-at-a-time/checks.runs.proves:
  source: awakas
  linted: 5t3p5j
  text: kubelet 停止后无法确认删除，所以 StatefulSet 无法复用这个名字。
one-at-a-time/checks.one-writer.title:
  source: mnpyke
  linted: c1uz08
  text: 任何时刻都没有两个数据库进程同时运行
one-at-a-time/checks.one-writer.proves:
  source: 0z8enl
  linted: pvzrzc
  text: 两个进程写同一批文件，可能损坏数据。
one-at-a-time/messages.identity.expected:
  source: bgtkz0
  linted: dp2g0p
  text: '{total} 项全部答对'
one-at-a-time/messages.identity.observed:
  source: a5q8vv
  linted: t0gf34
  text: 答对 {right} 项；{row}：{answered}
one-at-a-time/messages.identity.next:
  source: fgy7un
  linted: gklkvb
  text: 新 Pod 是新对象，但序号不变。想想哪些属性是由序号决定的。
one-at-a-time/messages.identity/new-name.expected:
  source: bgtkz0
  linted: dp2g0p
  text: '{total} 项全部答对'
one-at-a-time/messages.identity/new-name.observed:
  source: a5q8vv
  linted: t0gf34
  text: 答对 {right} 项；{row}：{answered}
one-at-a-time/messages.identity/new-name.next:
  source: vfdd6m
  linted: vj2hcc
  text: StatefulSet 会复用序号，所以替换 `db-0` 的还是 `db-0`。
one-at-a-time/messages.identity/new-claim.expected:
  source: bgtkz0
  linted: dp2g0p
  text: '{total} 项全部答对'
one-at-a-time/messages.identity/new-claim.observed:
  source: a5q8vv
  linted: t0gf34
  text: 答对 {right} 项；{row}：{answered}
one-at-a-time/messages.identity/new-claim.next:
  source: hs135z
  linted: hdkfd8
  text: PVC `data-db-0` 按 Pod 命名，Pod 删除后仍然保留，所以新 Pod 会再次挂载它。
one-at-a-time/messages.identity/address.expected:
  source: bgtkz0
  linted: dp2g0p
  text: '{total} 项全部答对'
one-at-a-time/messages.identity/address.observed:
  source: a5q8vv
  linted: t0gf34
  text: 答对 {right} 项；{row}：{answered}
one-at-a-time/messages.identity/address.next:
  source: 24myhk
  linted: 5ln07n
  text: 网络插件会给每个新 Pod 分配地址，固定不变的只是域名。
one-at-a-time/messages.waits/room.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
one-at-a-time/messages.waits/room.next:
  source: banvpx
  linted: yb0bzt
  text: 用 `kubectl describe node` 可以看到，另一个节点是空闲的。想想控制平面对旧 Pod 的情况了解多少。
one-at-a-time/messages.waits/disk.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
one-at-a-time/messages.waits/disk.next:
  source: mlcnst
  linted: to4pas
  text: 这是网络卷，现在仍然可用。想想控制平面对旧 Pod 的情况了解多少。
one-at-a-time/messages.writers.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
one-at-a-time/messages.writers.next:
  source: 8rselk
  linted: a4m5gd
  text: 把两个节点上的进程都算上。kubelet 只有在运行时才会停止旧进程，可以到旧进程所在的节点上用 `crictl ps` 确认。
one-at-a-time/messages.writers/one.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
one-at-a-time/messages.writers/one.next:
  source: dftm2p
  linted: brq4qq
  text: 强制删除只移除对象，而 kubelet 没在运行，也就不会去停止容器。登录节点，执行 `crictl ps` 看看。
one-at-a-time/messages.runs.expected:
  source: a9kowy
  linted: 4q7bbp
  text: db-0 已就绪
one-at-a-time/messages.runs.happened:
  source: ffyous
  linted: yaz6sw
  text: '`db-0` 没有就绪：{phase}。'
one-at-a-time/messages.runs.next:
  source: kl5es4
  linted: 3l6jt7
  text: 登录 Pod 所在的节点，看看上面还有什么在运行。
one-at-a-time/messages.one-writer.expected:
  source: lzwo79
  linted: 6hiyvr
  text: 同一时刻只有一个数据库进程
one-at-a-time/messages.one-writer.observed:
  source: 3lp8v0
  linted: j3cywz
  text: 有 {most} 个进程同时使用同一个卷
one-at-a-time/messages.one-writer.happened:
  source: leq3z8
  linted: 22ugms
  text: '{most} 个数据库进程同时使用同一个卷。'
one-at-a-time/messages.one-writer.next:
  source: a7a8cs
  linted: r345s7
  text: 撤销这条命令或重新开始，确保旧容器先停止。
one-at-a-time/facts.process:
  source: nb20qx
  linted: tskgtu
  text: '`db-0` 的容器仍在 `worker-1` 上运行。'
one-at-a-time/facts.kubelet:
  source: u8pguz
  linted: dkil0d
  text: '`worker-1` 上的 kubelet 没有运行。'
one-at-a-time/hints.0:
  source: jw6juo
  linted: 3i16tf
  text: 登录 Pod 所在的节点，用 `systemctl status kubelet` 和 `crictl ps` 看看什么还在运行。
one-at-a-time/hints.1:
  source: 8iyam6
  linted: tfgsul
  text: kubelet 如果正常工作，就会停止旧容器并确认删除。
one-at-a-time/hints.2:
  source: 261hk7
  linted: d5zhrv
  text: 在那个节点上执行 `systemctl start kubelet`。名称和 PVC 不变，UID 和地址会变；强制删除则会导致两个进程并存。
one-at-a-time/simplified.0:
  source: d8tjgc
  linted: ai4w7n
  text: 模拟器不会把网络卷的内容从一个节点带到另一个节点。
one-at-a-time/simplified.1:
  source: a15dwh
  linted: oy5oi5
  text: 执行 `poweroff` 之后，无法从终端让节点重新开机。
start-one-empty/task:
  source: 8j8xm2
  linted: 5kuihp
  text: |-
    # 让一个副本以空数据启动

    StatefulSet `ledger` 从三个副本缩容到了一个。每个副本都写过 `/data/entries`，但 `ledger-2` 的文件损坏了。

    先**预测**：如果只是重新扩容，`ledger-2` 会在 `/data` 中看到什么？

    然后恢复到三个就绪的副本，并让 `ledger-2` 使用全新的空卷启动。可以用 `kubectl exec POD -- ls /data` 逐个检查 Pod。
start-one-empty/steps.finds:
  source: sfsd7n
  linted: izhfkg
  text: StatefulSet `ledger` 从三个副本缩到了一个。每个副本都写过 `/data/entries`，但 `ledger-2` 的文件已损坏。
start-one-empty/steps.replicas, empty:
  source: lntn6a
  linted: pobck5
  text: StatefulSet `ledger` 要恢复到三个副本。其中只有 `ledger-2` 的文件损坏了，给它换一个全新的空卷。
start-one-empty/predictions.finds.ask:
  source: vk5rqc
  linted: lcbtod
  text: 如果只是重新扩容，`ledger-2` 会在 `/data` 中看到什么？
start-one-empty/predictions.finds.options.nothing:
  source: 3zcys6
  linted: kclpcx
  text: 空目录
start-one-empty/predictions.finds.options.own-file:
  source: 0emm41
  linted: e9eq6m
  text: 自己那份损坏的文件
start-one-empty/predictions.finds.options.copy:
  source: wlsk6k
  linted: 5cande
  text: 从 `ledger-0` 复制来的文件
start-one-empty/checks.finds.title:
  source: xrjugq
  linted: oady5e
  text: 预测：`ledger-2` 会看到什么
start-one-empty/checks.replicas.title:
  source: 9c8ez8
  linted: 0yvvzo
  text: 三个副本都已就绪
start-one-empty/checks.empty.title:
  source: 3nmsy2
  linted: wi9ygp
  text: '`ledger-2` 使用全新的空卷'
start-one-empty/checks.empty.proves:
  source: 4f0eng
  linted: fuqaar
  text: Pod 的 PVC 不存在时，StatefulSet 控制器会按模板创建一个。
start-one-empty/checks.kept.title:
  source: jzg1vr
  linted: d2ap9s
  text: 另外两个副本保留原有的卷和数据
start-one-empty/messages.finds/nothing.expected:
  source: la877m
  linted: vpctog
  text: 自己那份损坏的文件
start-one-empty/messages.finds/nothing.observed:
  source: 0cd2ru
  linted: zwvsfb
  text: 你预测的是空目录
start-one-empty/messages.finds/nothing.next:
  source: 2m2g74
  linted: dj2vm1
  text: 缩容会删除 Pod。执行 `kubectl get pvc`，看看这些 Pod 的 PVC 怎么样了。
start-one-empty/messages.finds/copy.expected:
  source: la877m
  linted: vpctog
  text: 自己那份损坏的文件
start-one-empty/messages.finds/copy.observed:
  source: ucx6m9
  linted: 497rs4
  text: 你预测的是复制来的文件
start-one-empty/messages.finds/copy.next:
  source: 8on8dj
  linted: kbv5wz
  text: StatefulSet 不会在副本之间复制数据。`ledger-2` 挂载的是哪个 PVC？
start-one-empty/messages.replicas.expected:
  source: og70h6
  linted: hgx4ry
  text: 3 个就绪的副本
start-one-empty/messages.replicas.happened:
  source: mnl0r2
  linted: hmrg9j
  text: '`ledger` 的就绪副本不是三个。'
start-one-empty/messages.replicas.next:
  source: 8yrtke
  linted: lypy22
  text: 调整 StatefulSet 的副本数，再查看 `kubectl get pods`。
start-one-empty/messages.empty.expected:
  source: 1mb661
  linted: zrx9j0
  text: '`ledger-2` 的 `/data` 中没有文件'
start-one-empty/messages.empty.happened:
  source: 4nhqp9
  linted: i2y6jm
  text: '`ledger-2` 的 `/data` 不是空目录。'
start-one-empty/messages.empty.next:
  source: ee1yin
  linted: dvt0lv
  text: 在 `kubectl get pods,pvc` 的输出中对比各对象创建了多久。新的 `ledger-2` 挂载的是哪个 PVC？
start-one-empty/messages.empty/new-claim.expected:
  source: eoq53t
  linted: 6m0qor
  text: '`ledger-2` 使用新的 PVC'
start-one-empty/messages.empty/new-claim.observed:
  source: b5fmki
  linted: lfu105
  text: 仍是旧的 PVC
start-one-empty/messages.empty/new-claim.happened:
  source: qx8af2
  linted: 5jzubo
  text: '`ledger-2` 仍在使用旧卷。'
start-one-empty/messages.empty/new-claim.next:
  source: magwcn
  linted: 054f4s
  text: 文件是没了，但用 `kubectl get pvc` 看看这个 PVC 创建了多久。
start-one-empty/messages.empty/terminating.expected:
  source: eoq53t
  linted: 6m0qor
  text: '`ledger-2` 使用新的 PVC'
start-one-empty/messages.empty/terminating.observed:
  source: ks1teo
  linted: e3hnf9
  text: 仍是旧的 PVC，且处于 `Terminating` 状态
start-one-empty/messages.empty/terminating.happened:
  source: 1os0ox
  linted: h0b331
  text: '`ledger-2` 的旧 PVC 仍处于 `Terminating`。'
start-one-empty/messages.empty/terminating.next:
  source: k93qqs
  linted: cg4lim
  text: 执行 `kubectl describe pvc data-ledger-2`，查看 `Used By`。删除操作在等什么？
start-one-empty/messages.kept.expected:
  source: q8xsfn
  linted: ns4vtm
  text: '`ledger-0` 和 `ledger-1` 中保留着原来的 `/data/entries`'
start-one-empty/messages.kept.happened:
  source: xz76ro
  linted: j0ikb7
  text: '`ledger-0` 或 `ledger-1` 原来的记录读不到了。'
start-one-empty/messages.kept.next:
  source: l5fukz
  linted: q4uabc
  text: 撤销这条命令或重新开始，不要动这两个副本和它们的 PVC。
start-one-empty/milestones.old-claim.gained:
  source: 9tm9hh
  linted: l8nw52
  text: '`ledger-2` 的旧 PVC 已经删除了。'
start-one-empty/facts.claims:
  source: 6cgitl
  linted: 31yuen
  text: 缩容删除了 Pod，却没有删除它们的任何 PVC。
start-one-empty/hints.0:
  source: dk0t1m
  linted: a03nm0
  text: 对比 `kubectl get pods` 和 `kubectl get pvc` 的输出。
start-one-empty/hints.1:
  source: m1zttj
  linted: ykyoxb
  text: Pod 删除后 PVC 仍然保留，下一个同序号的 Pod 会挂载它。只有 PVC 不存在时，控制器才会新建。
start-one-empty/hints.2:
  source: skc6zm
  linted: oq033h
  text: 先删除 PVC `data-ledger-2`，再扩容到三个副本。
quiz.data-after-deletion.stem:
  source: ql0tlx
  linted: a30gi9
  text: StatefulSet 中的数据库把一条订单存到了由 PVC 模板生成的卷上。你删除这个 Pod 后，新 Pod 会看到什么？
quiz.data-after-deletion.options.there:
  source: 7i29jz
  linted: 5g1nw4
  text: 之前存入的订单
quiz.data-after-deletion.options.empty:
  source: bco5cn
  linted: majxwt
  text: 全新的空卷
quiz.data-after-deletion.options.refused:
  source: l9pz7w
  linted: qpz8la
  text: 什么也没有，因为 Pod 不会重建
quiz.data-after-deletion.explanations.there:
  source: qay0je
  linted: 55szvw
  text: Pod 删除后 PVC 仍然保留，新 Pod 的名称又相同，所以挂载的是同一个卷。
quiz.data-after-deletion.explanations.empty:
  source: nvpznk
  linted: fh7csp
  text: emptyDir 才会这样。StatefulSet 会复用已有的 PVC，不会另建一个。
quiz.data-after-deletion.explanations.refused:
  source: ve9xjk
  linted: ybyngt
  text: 旧 Pod 一消失，StatefulSet 就会重建它。
quiz.empty-dir.stem:
  source: y20u7k
  linted: o6ip23
  text: Deployment 的 Pod 往 `emptyDir` 卷里写了一个文件。你删除这个 Pod 后，新 Pod 在卷里会看到什么？
quiz.empty-dir.options.there:
  source: 38s7u9
  linted: diruae
  text: 那个文件，无论在哪个节点
quiz.empty-dir.options.same-node:
  source: lxui99
  linted: h3ovsy
  text: 那个文件，前提是在同一个节点
quiz.empty-dir.options.empty:
  source: kq1xet
  linted: w7hnyd
  text: 空目录，无论在哪个节点
quiz.empty-dir.explanations.there:
  source: phai68
  linted: oupiaa
  text: 容器重启不影响 emptyDir，但它会随 Pod 一起删除。
quiz.empty-dir.explanations.same-node:
  source: naooxa
  linted: i9ad70
  text: kubelet 会把目录连同 Pod 一起删除，所以即使在同一个节点上，得到的也是新目录。
quiz.empty-dir.explanations.empty:
  source: x9my81
  linted: f7cbuj
  text: 每个 Pod 都有自己的 emptyDir。Pod 删除后仍须保留的数据，要放在 PVC 里。
quiz.balanced-inside.stem:
  source: cds1um
  linted: 7rmd9h
  text: 集群没有外部负载均衡器。某个 Pod 向一个 Service 发起十条连接，Service 后面有两个就绪的 Pod。这两个 Pod 收到连接的情况最可能是哪一种？
quiz.balanced-inside.options.nobody:
  source: yyo36w
  linted: tzllu7
  text: 两个都收不到
quiz.balanced-inside.options.both:
  source: l4bv97
  linted: f0sqb9
  text: 两个都会收到
quiz.balanced-inside.options.one:
  source: 5x080c
  linted: 3f9m8f
  text: 只有一个会收到
quiz.balanced-inside.explanations.nobody:
  source: 70g03c
  linted: flobda
  text: kube-proxy 在每个节点上都写入了规则，所以集群内的流量不需要外部设备。
quiz.balanced-inside.explanations.both:
  source: h50gw5
  linted: kefrlc
  text: 节点上的规则会为每条连接选择一个 Pod，连接因此得以分散。
quiz.balanced-inside.explanations.one:
  source: 5xpnre
  linted: enfb4q
  text: 那需要开启会话亲和性。默认情况下，每条连接都单独随机选择。
quiz.alias.stem:
  source: o5psvf
  linted: 1xaqzc
  text: Service `far` 的类型是 `ExternalName`，指向 `db.example.com`。在集群 DNS 中，`far.default.svc.cluster.local` 对应什么记录？
quiz.alias.options.address:
  source: 1d6b1o
  linted: 89ztea
  text: 外部机器的地址
quiz.alias.options.name:
  source: 0etbdd
  linted: uxldqj
  text: 指向外部域名的别名
quiz.alias.options.cluster-ip:
  source: s5pois
  linted: aazjob
  text: Service 自己的 ClusterIP
quiz.alias.explanations.address:
  source: u990eb
  linted: xo63ff
  text: 这个 Service 不保存地址。地址要再解析一次外部域名才能得到。
quiz.alias.explanations.name:
  source: c0pdhn
  linted: 3sx7jr
  text: 这是一条 CNAME 记录。客户端解析外部域名后，直接连接过去。
quiz.alias.explanations.cluster-ip:
  source: 1ls2q1
  linted: 44lath
  text: ExternalName 类型的 Service 没有 ClusterIP，也没有转发规则，只存在于 DNS 中。
quiz.alias-of-an-address.stem:
  source: g6ias9
  linted: wipq3n
  text: '某个 Service 设置了 `type: ExternalName` 和 `externalName: 192.0.2.10`。客户端查询这个 Service，会得到什么结果？'
quiz.alias-of-an-address.options.nothing:
  source: x3fmiy
  linted: jt4fbj
  text: 查询失败
quiz.alias-of-an-address.options.address:
  source: 59v727
  linted: j1969s
  text: 这个 IP 地址
quiz.alias-of-an-address.options.proxy:
  source: k32qqw
  linted: n3se3b
  text: 转发到该地址的 ClusterIP
quiz.alias-of-an-address.explanations.nothing:
  source: 1pp98b
  linted: eb8pws
  text: 别名必须指向域名，所以这样写解析不了。要指向地址，应使用 EndpointSlice。
quiz.alias-of-an-address.explanations.address:
  source: hlvabr
  linted: plvi9p
  text: 这个值虽然看起来像地址，却会被当作域名。
quiz.alias-of-an-address.explanations.proxy:
  source: sx8nny
  linted: 5xgzpe
  text: 这种类型从不转发流量。要转发，就得用没有选择器的 Service 加 EndpointSlice。
quiz.two-lists.stem:
  source: httils
  linted: olh0pf
  text: 某个 Service 已有你写的 EndpointSlice，其中有 {listed} 个地址。你又加了选择器，匹配到 {pods} 个就绪的 Pod。连接会分发到多少个地址？
quiz.two-lists.explanations.right:
  source: 5jish5
  linted: cdgscq
  text: 共 {right} 个：控制器的 EndpointSlice 中有 {pods} 个，你写的那个中有 {listed} 个。后者只要你不删，就一直在。
quiz.two-lists.explanations.wrong:
  source: ambbw3
  linted: 4eox6h
  text: 凡是带有这个 Service 标签的 EndpointSlice，kube-proxy 都会使用。把它们的地址数加起来。
quiz.two-lists.explanations.stateful/selector-clears-the-list:
  source: lysnov
  linted: '566972'
  text: 控制器会创建自己的 EndpointSlice，不会动你写的那个，所以你列出的地址仍会收到连接。
quiz.next-name.stem:
  source: 3pgoem
  linted: z9g869
  text: StatefulSet `db` 有 `db-0`、`db-1` 和 `db-2` 三个 Pod。你删除了 `db-1`，替换它的 Pod 叫什么？
quiz.next-name.options.new:
  source: 4vf24r
  linted: boukuu
  text: '`db-` 加随机后缀'
quiz.next-name.options.next:
  source: ozaagn
  linted: q29vnp
  text: '`db-3`，即下一个未用的编号'
quiz.next-name.options.same:
  source: v8jw8a
  linted: 8qb815
  text: '`db-1`，和原来一样'
quiz.next-name.explanations.new:
  source: ctb61h
  linted: 2sb187
  text: ReplicaSet 才这样给 Pod 命名。StatefulSet 使用序号，缺哪个就补哪个。
quiz.next-name.explanations.next:
  source: 4k5o5h
  linted: 8x1f12
  text: 三个副本的序号总是 0 到 2，所以会重建缺少的那一个。
quiz.next-name.explanations.same:
  source: qsqagf
  linted: 9gbujj
  text: 名称就是副本的身份，它的 PVC 和域名都由名称决定。
quiz.members.stem:
  source: '989836'
  linted: rcuy26
  text: 新建的 StatefulSet 使用默认设置，有 {replicas} 个副本，但镜像拉取不下来。5 分钟后有几个 Pod？
quiz.members.explanations.right:
  source: 72zo6t
  linted: cix8l1
  text: 控制器要等第一个 Pod 就绪，所以始终不会创建第二个。
quiz.members.explanations.wrong:
  source: 0v9kai
  linted: fln31l
  text: 前一个 Pod 就绪后才会创建下一个，而第一个始终无法就绪。
quiz.members.explanations.stateful/members-start-together:
  source: 7l1ujn
  linted: exdr1k
  text: '默认情况下，Pod 是逐个创建的。只有设置了 `podManagementPolicy: Parallel`，才会同时创建。'
quiz.new-address.stem:
  source: j7azh5
  linted: d4h3ug
  text: 客户端正在访问 StatefulSet 的 Pod `db-0`，随后这个 Pod 被替换了。客户端怎样才能找到新 Pod？
quiz.new-address.options.address:
  source: tp5zvs
  linted: 482et8
  text: 用 IP 地址，新 Pod 会继承它
quiz.new-address.options.name:
  source: irk3iu
  linted: va8p68
  text: 用域名，域名是固定的
quiz.new-address.options.neither:
  source: n1q547
  linted: nd06nj
  text: 都不行，必须重新配置客户端
quiz.new-address.explanations.address:
  source: xj0k5r
  linted: 4yld2i
  text: 新 Pod 会分到自己的 IP 地址，通常与原来的不同。
quiz.new-address.explanations.name:
  source: ubcug6
  linted: e2me3c
  text: 无头 Service 会让同一个域名指向新 Pod，客户端只需重新解析。
quiz.new-address.explanations.neither:
  source: 2lqz7l
  linted: eguc76
  text: 无头 Service 为每个成员提供域名，Pod 替换后域名不变。
quiz.force.stem:
  source: j8oqzn
  linted: 8hfbcp
  text: 某个节点的 kubelet 停了。你用 `--force` 删除了该节点上的一个 Pod，这个 Pod 的进程会怎样？
quiz.force.options.ends:
  source: 1r8eqq
  linted: dvb1cp
  text: 立即被杀死
quiz.force.options.runs-on:
  source: 4d9hpd
  linted: ec35tg
  text: 在原处继续运行
quiz.force.options.restarted:
  source: b83mq5
  linted: l7z8cy
  text: 迁移到另一个节点
quiz.force.explanations.ends:
  source: 2coz9i
  linted: zcnoxh
  text: 进程得由 kubelet 来停止。强制删除只是从 API 服务器中移除对象。
quiz.force.explanations.runs-on:
  source: gcf9cc
  linted: 6shgh6
  text: 容器运行时会让它继续运行，所以新 Pod 可能成为第二个写入方。
quiz.force.explanations.restarted:
  source: vkpd1n
  linted: zi9i8c
  text: 进程不会迁移。新 Pod 可能在别处启动，而旧进程还在继续运行。
quiz.no-database.stem:
  source: v8u7qt
  linted: ud5o2s
  text: 下列哪一个是监控系统，因而有理由运行在被监控的集群之外？
quiz.no-database.options.zabbix:
  source: fi8nxc
  linted: 8tmewy
  text: Zabbix
quiz.no-database.explanations.zabbix:
  source: 69z67v
  linted: vjik52
  text: 集群出故障时，监控系统必须还能工作，否则就发不出告警。
quiz.no-database.explanations.mysql:
  source: 5u9eqn
  linted: cs9j7h
  text: MySQL 是数据库，可以用 StatefulSet 运行，也可以交给 Operator 管理。
quiz.no-database.explanations.zookeeper:
  source: 6i81bx
  linted: bzrhd9
  text: ZooKeeper 是协调服务，成员各有名称，很适合用 StatefulSet 运行。
quiz.fits.stem:
  source: i7wgb1
  linted: ju443s
  text: 为每项需求选出能满足它的对象。
quiz.fits.options.alike:
  source: b8hc5k
  linted: tnvgtl
  text: 可以互换的副本
quiz.fits.options.members:
  source: ihk1ht
  linted: tg4kns
  text: 各有名称和数据的成员
quiz.fits.options.each-node:
  source: sx72rn
  linted: qww9vy
  text: 每个节点一个 Pod
quiz.fits.options.address:
  source: jnr6ry
  linted: wykm5d
  text: 有 IP 地址的外部服务器
quiz.fits.options.name:
  source: 19mhwe
  linted: 6yb3ws
  text: 有域名的外部服务器
quiz.fits.options.deployment:
  source: ie301g
  linted: tcwml0
  text: Deployment
quiz.fits.options.slice:
  source: pvw37f
  linted: a408l0
  text: Service 加 EndpointSlice
quiz.fits.explanations.right:
  source: 6m2xnd
  linted: kpgais
  text: 各种工作负载的区别在于如何命名和放置 Pod；指向外部的两种 Service，区别在于填的是域名还是地址。
quiz.fits.explanations.wrong:
  source: 1vq765
  linted: 3rtxu8
  text: 想一想：哪种资源类型能保持 Pod 名称不变，哪种随节点增减，哪种 Service 可以指向 IP 地址。
quiz.read-the-members.stem:
  source: 1db9qx
  linted: duies6
  text: |-
    新建的 StatefulSet 应该有三个成员。

    ```text
    $ kubectl get statefulset queue
    NAME    READY   AGE
    queue   0/3     5m
    $ kubectl get pods
    NAME      READY   STATUS    RESTARTS   AGE
    queue-0   0/1     Running   0          5m
    ```

    先查哪里？
quiz.read-the-members.options.probe:
  source: 27ft4o
  linted: i9xjuh
  text: '`queue-0` 的就绪探针'
quiz.read-the-members.options.room:
  source: iauarr
  linted: t7x3gt
  text: 节点的空闲内存
quiz.read-the-members.options.claim:
  source: kxvqd2
  linted: cw162x
  text: '`queue-1` 的 PVC'
quiz.read-the-members.explanations.probe:
  source: qmp28u
  linted: co5os8
  text: 第一个 Pod 在运行，但没有就绪。等它就绪了，控制器才会创建下一个。
quiz.read-the-members.explanations.room:
  source: em1pql
  linted: 5j9bcn
  text: 哪个节点都放不下的 Pod 会显示为 `Pending`，而这两个根本还没创建。
quiz.read-the-members.explanations.claim:
  source: q6piz1
  linted: jwk48g
  text: 等待卷的 Pod 会显示为 `Pending`。控制器还没处理到 `queue-1`。
quiz.writes-sometimes-fail.stem:
  source: f1a3x3
  linted: 5dbq0w
  text: |-
    三个成员中只有 `db-0` 接受写入。应用通过 `db` 连接下面的 Service，部分写入被拒绝了。

    ```yaml
    apiVersion: v1
    kind: Service
    metadata:
      name: db
    spec:
      clusterIP: None
      selector:
        app: db
      ports:
        - port: 6379
    ```

    怎样改才能解决？
quiz.writes-sometimes-fail.options.address:
  source: mdd4fr
  linted: a3va2d
  text: 给 Service 分配 ClusterIP
quiz.writes-sometimes-fail.options.member:
  source: neipn3
  linted: zzi9zg
  text: 改为连接 `db-0.db`
quiz.writes-sometimes-fail.options.target:
  source: j34p8k
  linted: bepb11
  text: 添加 `targetPort`，设为 6379
quiz.writes-sometimes-fail.explanations.address:
  source: nyrjkp
  linted: 8hzfr5
  text: 那样 kube-proxy 会随机选择成员，多数连接仍然到不了主库。
quiz.writes-sometimes-fail.explanations.member:
  source: az9kna
  linted: m35cln
  text: '`db` 会解析到所有就绪的成员，而 `db-0.db` 只指向接受写入的那个。'
quiz.writes-sometimes-fail.explanations.target:
  source: 605tld
  linted: v7z2r8
  text: 默认值本来就是这样。连接都到了，只是有些到了从库。
quiz.no-replication.stem:
  source: jbhwdh
  linted: f96d6b
  text: 某个带 PVC 模板的 StatefulSet 运行着一个 PostgreSQL 服务器，没有配置复制。你第一次把它扩到两个副本。新成员有什么数据？
quiz.no-replication.options.copy:
  source: gk2wp3
  linted: hpul4p
  text: 第一个成员数据的副本
quiz.no-replication.options.shared:
  source: wegwmy
  linted: vrc7by
  text: 与第一个成员相同的文件
quiz.no-replication.options.empty:
  source: 7hirj5
  linted: op4co1
  text: 没有第一个成员的任何数据
quiz.no-replication.explanations.copy:
  source: yiy6gd
  linted: r346vl
  text: PVC 模板描述的是新卷，Kubernetes 不会把其他成员的数据复制进去。
quiz.no-replication.explanations.shared:
  source: 96d6h1
  linted: w4robt
  text: 在 `volumes` 下引用同一个 PVC 才会这样。PVC 模板给每个成员各建一个。
quiz.no-replication.explanations.empty:
  source: ek2ecc
  linted: b9quf3
  text: 它从空卷启动，是一个毫不相干的数据库。复制需要你在 PostgreSQL 里自己配置。
quiz.broken-update.stem:
  source: bl4vkv
  linted: ltgjrk
  text: 某个使用默认设置的 StatefulSet 有五个就绪的成员。你发布了一个始终无法就绪的版本。10 分钟后，哪些成员还在提供服务？
quiz.broken-update.options.all:
  source: 2fasiv
  linted: 2grn0u
  text: 五个都在，另外多出一个 Pod
quiz.broken-update.options.low:
  source: 8ah63k
  linted: 9mu176
  text: 序号 0 到 3 的成员
quiz.broken-update.options.high:
  source: i3a56u
  linted: z6nhrn
  text: 序号 1 到 4 的成员
quiz.broken-update.explanations.all:
  source: 7jkhwj
  linted: 6zloaj
  text: 两个 Pod 不能共用一个身份，所以控制器先删除成员，再创建新的。
quiz.broken-update.explanations.low:
  source: snj3rv
  linted: wonhpl
  text: 更新从最大的序号开始，这个 Pod 不就绪，就不再继续。
quiz.broken-update.explanations.high:
  source: 25od6e
  linted: 7vch88
  text: Pod 从 0 开始依次创建，更新却是从最大的序号往下进行。
quiz.members-without-names.stem:
  source: 6affht
  linted: g5zlrr
  text: |-
    `db` 的 Pod 都已就绪，`members` 这个名字也能解析到它们的地址，但 `db-0.members` 解析不了。

    ```yaml
    kind: Service
    metadata: { name: members }
    spec:
      clusterIP: None
      selector: { app: db }
    ---
    kind: StatefulSet
    metadata: { name: db }
    spec:
      serviceName: db
    ```

    问题出在哪里？
quiz.members-without-names.options.headless:
  source: xcqj6x
  linted: deses9
  text: Service 缺少 ClusterIP
quiz.members-without-names.options.link:
  source: sfasts
  linted: mduexy
  text: StatefulSet 指定的是另一个 Service
quiz.members-without-names.options.selector:
  source: 7d9puh
  linted: l96v2g
  text: 选择器漏掉了 Pod `db-0`
quiz.members-without-names.explanations.headless:
  source: yrcz49
  linted: kjho6n
  text: 本来就该如此：无头 Service 公布的是 Pod 自己的地址，成员的名字正需要这一点。
quiz.members-without-names.explanations.link:
  source: acq57w
  linted: v567iv
  text: 成员的 DNS 名字挂在 `serviceName` 指定的 Service 之下。这里写的是 `db`，而这个 Service 并不存在，所以要把两个名字改成一致。
quiz.members-without-names.explanations.selector:
  source: zr3i8p
  linted: lkcize
  text: '`members` 能解析到这些 Pod 的地址，说明选择器找到了它们。但光有选择器，每个 Pod 还不会有自己的名字。'
quiz.discard-a-volume.stem:
  source: 2177xn
  linted: gyk58p
  text: StatefulSet `db` 的申领模板名为 `data`，成员已从三个缩到一个。`db-{member}` 的文件已经损坏。确保以后再扩容时，只有它从空数据开始。
quiz.discard-a-volume.explanations.right:
  source: 6bxv0z
  linted: 8uc07v
  text: 缩容会留下 PVC，其名称由模板名和 Pod 名组成。以后 `db-{member}` 回来时，控制器会新建一个。
quiz.discard-a-volume.explanations.wrong:
  source: 97hsdl
  linted: v1rlc3
  text: Pod 已经不在了。还有哪个对象占着这个成员的卷？它叫什么？
quiz.discard-a-volume.explanations.retained:
  source: amtoep
  linted: 948q50
  text: PVC 已经删除，但它的卷还在，卷上的数据也还在。
quiz.discard-a-volume.explanations.others:
  source: f8ybdj
  linted: 8r5p1m
  text: 另一个成员的卷也在删除中，而它的数据必须保留。
quiz.stuck-member.stem:
  source: lnmzhe
  linted: zs260b
  text: 你发布时写错了镜像标签，一分钟前已改正 StatefulSet。请让所有成员就绪，不要重启健康的成员。
quiz.stuck-member.explanations.right:
  source: cx95di
  linted: 2w45zd
  text: 控制器一直在等 `db-{last}` 就绪。这个 Pod 一删除，它就按改正后的模板重建。
quiz.stuck-member.explanations.wrong:
  source: t73v6e
  linted: fpmbxe
  text: 模板已经对了，但只要有成员没就绪，控制器就不会更新。需要你处理的只有那个成员。
quiz.name-the-members.stem:
  source: d5tt1k
  linted: kqk9r4
  text: '`db` 的两个成员都已就绪，却无法通过域名找到对方。请修复它们的 Service，并保持无头。'
quiz.name-the-members.explanations.right:
  source: ivlre8
  linted: 11wikv
  text: 成员的域名只挂在 StatefulSet 用 `serviceName` 指定的 Service 下，光是选择器匹配还不够。
quiz.name-the-members.explanations.wrong:
  source: b25fka
  linted: l8kobz
  text: 成员的域名分两段，第一段是 Pod 名。第二段从哪里来？
misconceptions.data-belongs-outside.belief:
  source: 7bg27e
  linted: frsd8z
  text: 有状态应用不能在 Kubernetes 上运行。
misconceptions.data-belongs-outside.truth:
  source: 4aqu3u
  linted: kkjjra
  text: 有了 StatefulSet 和 PVC 就可以。至于该不该这样做，要看你的经验和需求。
misconceptions.empty-dir-keeps-data.belief:
  source: sb1ak7
  linted: vtv0di
  text: 应用写入的东西，重启后都还在。
misconceptions.empty-dir-keeps-data.truth:
  source: ur1wtn
  linted: gpbdu4
  text: 容器的文件在重启时丢失，emptyDir 在 Pod 删除时丢失。PVC 在这两种情况下都能保留。
misconceptions.balancers-stand-outside.belief:
  source: coozhb
  linted: uuabb1
  text: 要做负载均衡，就得在集群前面放一台设备。
misconceptions.balancers-stand-outside.truth:
  source: nmgrfm
  linted: m2vcmb
  text: 每个节点都会对发往 Service 的连接做负载均衡。外部负载均衡器是给集群外的客户端用的。
misconceptions.external-name-takes-addresses.belief:
  source: b4i49q
  linted: lgi6bp
  text: ExternalName 既可以填域名，也可以填 IP 地址。
misconceptions.external-name-takes-addresses.truth:
  source: la9h10
  linted: xo6yxy
  text: 它是 DNS 别名，需要域名。要指向地址，就写一个 EndpointSlice。
misconceptions.external-name-forwards.belief:
  source: wxxb5q
  linted: hfgxu7
  text: ExternalName 类型的 Service 会转发连接。
misconceptions.external-name-forwards.truth:
  source: a4paii
  linted: wzffdf
  text: 它只提供 DNS 别名，连接由客户端直接建立。
misconceptions.selector-clears-the-list.belief:
  source: 1yng4w
  linted: du2tss
  text: 给 Service 加上选择器，手动创建的 EndpointSlice 就会被替换掉。
misconceptions.selector-clears-the-list.truth:
  source: hh2mrp
  linted: wctfxy
  text: 只要你不删除，那个 EndpointSlice 就一直在，也一直会收到连接。
misconceptions.every-pod-is-new.belief:
  source: 8ez396
  linted: mdm1je
  text: Pod 每次重建，都会得到新名称和空的卷。
misconceptions.every-pod-is-new.truth:
  source: e77i3r
  linted: 11g4l2
  text: 在 StatefulSet 中，新 Pod 的名称不变，挂载的也是同一个 PVC。
misconceptions.members-start-together.belief:
  source: 9u0dkp
  linted: q9w3hp
  text: StatefulSet 会同时启动所有 Pod。
misconceptions.members-start-together.truth:
  source: wza7wq
  linted: m9o9fo
  text: 默认情况下，前一个 Pod 就绪后，它才创建下一个。
misconceptions.identity-is-the-address.belief:
  source: 3tcb3t
  linted: pc7ojt
  text: StatefulSet 的 Pod 替换后，IP 地址保持不变。
misconceptions.identity-is-the-address.truth:
  source: 8tqxpw
  linted: jmzdpg
  text: 地址通常会变。不变的是域名，它会解析到新地址。
misconceptions.force-ends-the-process.belief:
  source: d501dr
  linted: 15enqc
  text: 强制删除 Pod 会停止它的进程。
misconceptions.force-ends-the-process.truth:
  source: xoo8qb
  linted: uxjwuy
  text: 强制删除只移除对象。在不可达的节点上，进程可能还在运行。
misconceptions.waiting-is-a-fault.belief:
  source: k3a9ty
  linted: kjpaet
  text: StatefulSet 不替换 Terminating 状态的 Pod，说明它出了故障。
misconceptions.waiting-is-a-fault.truth:
  source: 9c8oni
  linted: pe1bfz
  text: 它在等待旧 Pod 已停止的确认，以保证不会有两个 Pod 共用同一个身份。
