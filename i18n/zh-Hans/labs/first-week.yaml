find-the-owner/task:
  source: 2ouhqe
  linted: qesafb
  text: |-
    # 三个应用，三个属主

    你的第一项任务写着：“明天学校开始放假。请让这个集群里的 `map`、`tours` 和 `cloakroom` 不分昼夜各运行**三个副本**。早高峰例外，那时 `cloakroom` 仍要扩到四个。”

    去年有同事试过 `kubectl scale`，三个应用的副本数都没保住。请查明每个应用的副本数从哪里来，并在那里修改。

    你以 `sam` 的身份登录，命名空间是 `visits`，团队的 Chart 仓库已经添加好。克隆仓库后，其中的文件会出现在编辑器里。你可以推送到 `main`。
find-the-owner/steps.map:
  source: 5fm948
  linted: zo4dya
  text: |-
    明天就放假了，这个集群的 `map` 需要三个副本，可 `kubectl scale` 的效果总是留不住。查出副本数由谁决定，到源头去改。

    `kubectl describe deployment map`
find-the-owner/steps.tours:
  source: cqppwr
  linted: qxq7w8
  text: '`tours` 也需要三个副本，但管理它的是另一个工具。通过那个工具修改副本数。'
find-the-owner/steps.cloakroom:
  source: fk0x8s
  linted: zpc1os
  text: '`cloakroom` 在早高峰会扩到四个副本。查出是谁在调整它，把其余时段改成三个。'
find-the-owner/checks.map.title:
  source: sziw2l
  linted: hp6d49
  text: map 保持三个副本
find-the-owner/checks.map.proves:
  source: g5cupc
  linted: kkx7nw
  text: 不管 managed-by 怎么写，Flux 的标签都能带你找到仓库和目录。
find-the-owner/checks.tours.title:
  source: 798mik
  linted: az4e71
  text: tours 保持三个副本
find-the-owner/checks.tours.proves:
  source: 7qq4n0
  linted: occaib
  text: 记录在 Release 里的值，下次升级时仍然可用。
find-the-owner/checks.cloakroom.title:
  source: s48tkt
  linted: hpglcl
  text: cloakroom 不分昼夜保持三个副本
find-the-owner/checks.cloakroom.proves:
  source: 7j3ygi
  linted: 1c14da
  text: Operator 根据自定义资源生成对象，所以要改的是自定义资源。
find-the-owner/checks.same.title:
  source: tbcvum
  linted: glwgpe
  text: 版本、页面和其他副本数保持不变
find-the-owner/checks.elsewhere.title:
  source: 99ty5o
  linted: bhzdjk
  text: 博物馆的另一个集群不受影响
find-the-owner/messages.map.expected:
  source: cqgcuo
  linted: eguyhy
  text: map 有 3 个就绪副本
find-the-owner/messages.map.happened:
  source: qa3909
  linted: 7svpe0
  text: '`map` 没有稳定在三个就绪副本。'
find-the-owner/messages.map.next:
  source: nkg1h7
  linted: o6h1pk
  text: 查看 Deployment 的全部标签。你能证实哪个管理者？改动到达它读取的位置了吗？
find-the-owner/messages.map/source.expected:
  source: 6iehaf
  linted: t6v0y3
  text: 有人缩容 map、其属主再调谐之后，仍是 3 个副本
find-the-owner/messages.map/source.happened:
  source: d24d4d
  linted: f292iy
  text: 测试给 `map` 缩容后，它没有恢复到三个副本。
find-the-owner/messages.map/source.next:
  source: vwfjh2
  linted: 0m4iwa
  text: 查看 Deployment 的所有标签。管理它的工具从哪里获取副本数？
find-the-owner/messages.tours.expected:
  source: 2v7uaz
  linted: lv74wa
  text: tours 有 3 个就绪副本
find-the-owner/messages.tours.happened:
  source: n69uh9
  linted: mfttmk
  text: '`tours` 没有稳定在三个就绪副本。'
find-the-owner/messages.tours.next:
  source: s0i51w
  linted: buv1t7
  text: '`kubectl describe deployment tours` 的注解里写着它归谁管。再查一下这个版本的 Chart 读取哪个值。'
find-the-owner/messages.tours/source.expected:
  source: ep60dc
  linted: srh390
  text: Release 记录的清单里是 3 个副本
find-the-owner/messages.tours/source.happened:
  source: vg26x3
  linted: empl4c
  text: '`tours` 有三个副本，但它的管理者记录的仍是 {found}。'
find-the-owner/messages.tours/source.next:
  source: 6mih2a
  linted: 44zt2r
  text: 在 `kubectl describe deployment tours` 中找到这个工具，通过它来修改。
find-the-owner/messages.cloakroom.expected:
  source: l3wthd
  linted: 8xyqwm
  text: cloakroom 有 3 个就绪副本
find-the-owner/messages.cloakroom.happened:
  source: 7x4a2c
  linted: 0k41gk
  text: '`cloakroom` 没有稳定在三个就绪副本。'
find-the-owner/messages.cloakroom.next:
  source: 5bei25
  linted: g7mrvv
  text: 从 Deployment 的事件和 `kubectl get hpa` 可以看出是谁在伸缩它。那个对象是否也有属主？
find-the-owner/messages.cloakroom/hpa.expected:
  source: fzfnle
  linted: eesbim
  text: cloakroom 持续保持 3 个就绪副本
find-the-owner/messages.cloakroom/hpa.happened:
  source: 2guglz
  linted: cgzni0
  text: KEDA 很快会撤销你对 HPA 的修改，所以由此给 `cloakroom` 增加的副本留不住。
find-the-owner/messages.cloakroom/hpa.next:
  source: ikgf3s
  linted: cf7lp8
  text: 这个 HPA 是 KEDA 根据另一个对象生成的，它的 `ownerReferences` 写明了是哪个对象。
find-the-owner/messages.cloakroom/source.expected:
  source: 75nwwm
  linted: nqrcs0
  text: cloakroom 的 ScaledObject 最小副本数为 3
find-the-owner/messages.cloakroom/source.happened:
  source: tcqulm
  linted: xd6zfv
  text: '`cloakroom` 现在有三个副本，但它的管理者并不保证这个数量。'
find-the-owner/messages.cloakroom/source.next:
  source: mbhvag
  linted: vy1m8h
  text: 从负责扩缩它的对象开始，逐级查找属主。哪项设置是全天生效的？
find-the-owner/messages.same/page.expected:
  source: v8n67y
  linted: wohc4o
  text: 页面内容是“Tours start at ten”
find-the-owner/messages.same/page.happened:
  source: p3r7uj
  linted: x882v5
  text: '`tours` 的页面不再显示“Tours start at ten”。'
find-the-owner/messages.same/page.next:
  source: lsvdgy
  linted: leqkhg
  text: 升级时只传一部分 values，其余的就会丢失。`helm get values tours --revision 1` 会显示 Release 原来的值。
find-the-owner/messages.same/chart.expected:
  source: m0ugzz
  linted: dxd1q6
  text: 只有一个 Release，Chart 为 web-1.0.0
find-the-owner/messages.same/chart.happened:
  source: l5oe33
  linted: 43o6n8
  text: '`helm list` 现在显示的是 {found}，而不是 `web-1.0.0`。'
find-the-owner/messages.same/chart.next:
  source: 4ouytg
  linted: 7dp9nu
  text: 不加 `--version`，`helm upgrade` 会安装最新的 Chart，而它读取的是 `replicas`，不是 `replicaCount`。`helm history tours` 会列出之前的修订版本。
find-the-owner/messages.same/rush.expected:
  source: 11f4gz
  linted: dmw4pu
  text: cloakroom 早上有第四个副本
find-the-owner/messages.same/rush.observed:
  source: 07to1d
  linted: nbwuqj
  text: ScaledObject morning-rush 不再提供这个副本
find-the-owner/messages.same/rush.happened:
  source: 2qryg8
  linted: 80tk3p
  text: 早高峰时，`cloakroom` 不会再扩容到四个副本。
find-the-owner/messages.same/rush.next:
  source: dkxchx
  linted: iqvmup
  text: 让 `morning-rush` 保持生效，保留触发器和最大值，只改最小值。
find-the-owner/messages.same/tickets.expected:
  source: v59ena
  linted: lv3s93
  text: tickets 有 2 个就绪副本
find-the-owner/messages.same/tickets.happened:
  source: rbis6b
  linted: u6c8jj
  text: '`tickets` 的就绪副本不再是两个。'
find-the-owner/messages.same/tickets.next:
  source: v33mis
  linted: njwt75
  text: 任务没有提到这个应用。`git show` 会显示你最近一次提交改了什么。
find-the-owner/messages.elsewhere.expected:
  source: xswemh
  linted: b0zbdj
  text: clusters/north 中 map 有 1 个副本
find-the-owner/messages.elsewhere.happened:
  source: vpgly8
  linted: n6x54s
  text: 你的改动也影响了 `clusters/north` 中的 `map`，那是另一个集群使用的目录。
find-the-owner/messages.elsewhere.next:
  source: lb00fk
  linted: 1b5mqn
  text: '`flux trace deployment map -n visits` 会显示这个集群使用哪个目录。'
find-the-owner/facts.flux:
  source: 5i9bfy
  linted: 6jhig3
  text: '`map` 是 Flux 从 Git 应用的。'
find-the-owner/facts.helm:
  source: k5gs8l
  linted: ljm4ig
  text: '`tours` 属于一个 Helm release。'
find-the-owner/facts.scaler:
  source: znu0io
  linted: 6e0n4p
  text: 一个 HPA 在伸缩 `cloakroom`，而它自己也有属主。
find-the-owner/hints.0:
  source: 0mze9d
  linted: cbd9la
  text: 对每个应用，先看 `kubectl describe deployment NAME` 中的标签和注解，再运行 `helm list` 和 `kubectl get hpa`。
find-the-owner/hints.1:
  source: mjdp38
  linted: uoutj7
  text: '`managed-by` 标签可能不准，要用 `helm list` 或 `flux trace deployment map -n visits` 确认。HPA 也有属主引用。'
find-the-owner/hints.2:
  source: cna3u4
  linted: 932fp3
  text: 在仓库里修改 `clusters/south/kustomization.yaml` 中的数量，提交并推送。用 `--version 1.0.0 --reuse-values --set replicaCount=3` 升级 `tours`。用 `kubectl edit scaledobject morning-rush` 设置 `minReplicaCount`。
find-the-owner/simplified.0:
  source: x3kggj
  linted: q9pgqh
  text: 在团队里，你的提交要先经过评审才能进入 `main`。Release 的 values 和 ScaledObject 也会放在 Git 里。
read-before-you-ship/task:
  source: vdbdxg
  linted: 30di6n
  text: |-
    # 只改一行的发布

    这项任务看起来很简单：“发布 `tickets` 的 **2.0** 版，在 Git 里改一行就行。”可是自从一次故障之后，就再也没有发布过，而处理故障的同事都在休假。

    请通过 Git 发布新版本，并让 `tickets` 由 Flux 管理。凡是 Git 和集群不一致的地方，都要查明原因，保留同事们打算长期保留的内容。

    你操作期间，访客一直在买票。请求丢了就无法挽回，所以先看清再动手，否则只能重新开始。你可以推送到 `main`。
read-before-you-ship/steps.released, flux, intended:
  source: xsqghp
  linted: xfnnag
  text: |-
    通过 Git 和 Flux 发布 `tickets` 2.0，期间访客还在买票。上次事故之后还没发布过，所以先查清 Git 和集群哪里不一致，哪些值应当长期保留。

    `flux trace deployment tickets -n visits`
read-before-you-ship/checks.released.title:
  source: 86843q
  linted: k17bfa
  text: 两个副本都运行 2.0 版
read-before-you-ship/checks.flux.title:
  source: 91scf0
  linted: 7a4mzj
  text: Flux 从 Git 部署 tickets
read-before-you-ship/checks.flux.proves:
  source: dnpjlj
  linted: y61ywg
  text: Git 和集群重新一致，下一次发布就真的只改一行了。
read-before-you-ship/checks.intended.title:
  source: lpj7vu
  linted: 0dflvw
  text: 各项设置都是同事们打算长期保留的
read-before-you-ship/checks.intended.proves:
  source: wr73pa
  linted: qgi8u7
  text: 差异只能说明哪里不同。哪一边是对的，要看历史。
read-before-you-ship/checks.visitors.title:
  source: 2r9wrh
  linted: d3yrzr
  text: 访客没有丢失请求
read-before-you-ship/messages.released.expected:
  source: ryjulq
  linted: u7up39
  text: 镜像为 workbook.example/api-with-database:2.0
read-before-you-ship/messages.released.happened:
  source: h9gqnw
  linted: ahov2l
  text: '`tickets` 设置的仍是 {found}。'
read-before-you-ship/messages.released.next:
  source: ycxzln
  linted: er7prd
  text: 运行 `flux trace deployment tickets -n visits`。新标签该推送到哪个仓库？Flux 在部署它吗？
read-before-you-ship/messages.released/ready.expected:
  source: enywry
  linted: ov003q
  text: 新版本的副本 2/2 就绪
read-before-you-ship/messages.released/ready.happened:
  source: k21eb3
  linted: m41y6h
  text: '`tickets` 没有稳定在两个 2.0 版本的就绪副本。'
read-before-you-ship/messages.released/ready.next:
  source: 9zsaku
  linted: 14f0oy
  text: '`kubectl get pods` 会显示滚动更新进行到了哪一步。'
read-before-you-ship/messages.flux.expected:
  source: yxnk34
  linted: 43fg4j
  text: 名为 tickets 的 Kustomization 正常运行
read-before-you-ship/messages.flux.observed:
  source: pnrelc
  linted: 9085bw
  text: 它已挂起或不存在
read-before-you-ship/messages.flux.happened:
  source: evmnp4
  linted: blv65j
  text: Flux 没有在同步 Kustomization `tickets`。
read-before-you-ship/messages.flux.next:
  source: wzh9wm
  linted: xlxn11
  text: 恢复它，但先用 `flux diff kustomization` 弄清 Flux 恢复后会部署什么。
read-before-you-ship/messages.flux/source.expected:
  source: 7uujml
  linted: ybkrsj
  text: 有人修改镜像、Flux 再调谐之后，仍是 2.0 版
read-before-you-ship/messages.flux/source.happened:
  source: a9tx0g
  linted: b5yii7
  text: 测试修改镜像后，Flux 没有恢复 2.0 版本。
read-before-you-ship/messages.flux/source.next:
  source: 8gq114
  linted: aulllg
  text: 版本必须来自 main 分支，而且必须允许 Flux 调谐这个 Deployment。
read-before-you-ship/messages.intended/price.expected:
  source: mnnepa
  linted: cvbta3
  text: 为这次发布定下的价格
read-before-you-ship/messages.intended/price.happened:
  source: xtfmmm
  linted: 5yform
  text: '`tickets` 没有使用商定的 `PRICE`。'
read-before-you-ship/messages.intended/price.next:
  source: y2b74b
  linted: jgoxyn
  text: 对的不一定是集群这一边。`git log` 会告诉你这一行是谁改的、为什么改。
read-before-you-ship/messages.intended/log.expected:
  source: ip6vxe
  linted: r5qwnc
  text: 打算长期使用的日志级别
read-before-you-ship/messages.intended/log.happened:
  source: yjxgua
  linted: y0gqq0
  text: '`tickets` 没有使用本应长期保留的 `LOG_LEVEL`。'
read-before-you-ship/messages.intended/log.next:
  source: egedbd
  linted: q99cds
  text: 不是每处手动修改都值得提交。`kubectl rollout history deployment/tickets` 写着这处修改的原因。
read-before-you-ship/messages.visitors.expected:
  source: apdbp8
  linted: fobpko
  text: 没有失败的请求
read-before-you-ship/messages.visitors.happened:
  source: qhqsq3
  linted: endpw9
  text: 这项改动一生效，访客的请求就会失败。
read-before-you-ship/messages.visitors.next:
  source: 2pws17
  linted: j9aoli
  text: 撤销这条命令或重新开始，对比 Git 和集群。恢复之前，先用 `flux reconcile source git tickets -n visits` 让 Flux 拉取你的修复。
read-before-you-ship/messages.visitors/database.expected:
  source: apbkvx
  linted: t4lnly
  text: 正在使用的那个数据库
read-before-you-ship/messages.visitors/database.happened:
  source: fd1sg0
  linted: ae1ztp
  text: '`tickets` 不再使用当前在用的数据库。'
read-before-you-ship/messages.visitors/database.next:
  source: ua1ayg
  linted: bejy39
  text: '`kubectl rollout history deployment/tickets` 写着另一个数据库出了什么事。'
read-before-you-ship/facts.drift:
  source: upflmi
  linted: aphx2v
  text: 在集群中，`tickets` 使用的数据库是 `db-2`。
read-before-you-ship/facts.suspended:
  source: 7zcs5t
  linted: 4b171u
  text: Kustomization `tickets` 已被暂停，所以 Git 和集群可能不一致。
read-before-you-ship/hints.0:
  source: m4e3v6
  linted: 6uozyq
  text: '`flux trace deployment tickets -n visits` 会给出仓库，`flux get kustomizations -n visits` 会显示为什么没有发布。克隆仓库，在修改之前先运行 `flux diff kustomization tickets -n visits --path production`。'
read-before-you-ship/hints.1:
  source: dk8jmp
  linted: 1e4vsx
  text: 有三个变量不同。只在 Git 里的修改，看 `git log`；只在集群里的修改，看 `kubectl rollout history deployment/tickets`。加上 `--revision=N` 可以看到每次改了什么。
read-before-you-ship/hints.2:
  source: 2mz5nh
  linted: 7hkymh
  text: 在文件里修改镜像和 `DEPENDS_ON`，提交并推送。运行 `flux reconcile source git tickets -n visits`，让 Flux 拿到你的提交，之后才运行 `flux resume kustomization tickets -n visits`。
read-before-you-ship/simplified.0:
  source: t3jshq
  linted: 43f1s4
  text: 在团队里，你的提交要先经过评审才能进入 `main`；依据同事的备注行事之前，你也会先问问本人。
read-before-you-ship/simplified.1:
  source: qnuei9
  linted: za99jx
  text: 这里每个请求都新建连接。如果客户端使用长连接，应用还必须在退出前关闭这些连接。
retire-a-controller/task:
  source: g9amhv
  linted: 94oc8m
  text: |-
    # 让 ReplicationController 退役

    入口大厅的屏幕整天都在调用 Service `kiosk`。它背后是 `kiosk-v1`，一个不在任何仓库里的 ReplicationController，作者几年前就离职了。

    请用名为 `kiosk` 的 Deployment 替换它，运行两个副本，版本是**访客现在正在使用的那个**。同事在 `kiosk.yaml` 里留了一份草稿。应用能提供服务时，会通过 `/ready` 报告。

    当 ReplicationController 及其 Pod 都已消失，并且以后滚动更新也不会丢请求时，任务就完成了。你操作期间请求不断。请求丢了就无法挽回，所以先想好步骤的顺序，否则只能重新开始。
retire-a-controller/steps.deployment:
  source: 4rozma
  linted: vnlhrh
  text: Service `kiosk` 全天都有访客在用，后端却是一个老旧的 ReplicationController。补全并提交 `kiosk.yaml` 来接替它：两个副本，镜像与正在运行的一致，配上检查 `/ready` 的就绪探针和 preStop 等待。
retire-a-controller/steps.retired, next-release:
  source: 0d9ma4
  linted: 32bbyr
  text: 旧 Pod 没有 preStop 等待，现在删除会丢请求。先给新 Pod 的模板加一个独有的标签并发布，再把它加进 Service 的选择器，等几秒后删除 `kiosk-v1`。
retire-a-controller/checks.deployment.title:
  source: wifpts
  linted: 9bgnz7
  text: Deployment 运行两个副本，版本是访客正在使用的
retire-a-controller/checks.deployment.proves:
  source: hmhcsg
  linted: rpklu4
  text: ReplicationController 的模板可能和它的 Pod 不同，所以要以 Pod 为准。
retire-a-controller/checks.retired.title:
  source: d3os2z
  linted: 80ewo4
  text: ReplicationController 及其 Pod 都已消失
retire-a-controller/checks.visitors.title:
  source: 2r9wrh
  linted: d3yrzr
  text: 访客没有丢失请求
retire-a-controller/checks.next-release.title:
  source: ryynqd
  linted: i20ped
  text: 以后的滚动更新不丢请求
retire-a-controller/checks.next-release.proves:
  source: 96utm2
  linted: 9nxieu
  text: 有了就绪探针和 preStop 等待，下次修改就不必再专门筹划。
retire-a-controller/messages.deployment.expected:
  source: 8pizl1
  linted: 9ahw17
  text: Deployment kiosk 有 2 个就绪副本
retire-a-controller/messages.deployment.happened:
  source: 6wegjx
  linted: 0nr93v
  text: 还没有带两个就绪副本的 Deployment `kiosk`。
retire-a-controller/messages.deployment.next:
  source: y6ufjx
  linted: ujeekj
  text: 检查过 `kiosk.yaml` 之后再部署它，并观察 `kubectl rollout status deployment/kiosk`。
retire-a-controller/messages.deployment/version.expected:
  source: quby9c
  linted: 3ge063
  text: kiosk-v1 的 Pod 原先运行的镜像
retire-a-controller/messages.deployment/version.happened:
  source: h6aylf
  linted: k184zz
  text: '`kiosk` 运行的是 {found}，不是访客之前使用的版本。'
retire-a-controller/messages.deployment/version.next:
  source: 5o2hhf
  linted: 18vljv
  text: 模板改变时，ReplicationController 不会替换 Pod。从 Pod 上读取镜像。
retire-a-controller/messages.retired.expected:
  source: uwvvrd
  linted: ngwvne
  text: 不存在 ReplicationController kiosk-v1
retire-a-controller/messages.retired.happened:
  source: 2gw11j
  linted: t23z3e
  text: ReplicationController `kiosk-v1` 还在。
retire-a-controller/messages.retired.next:
  source: gciz0w
  linted: 6uhz10
  text: 等它的 Pod 不再收到请求，就删除它。
retire-a-controller/messages.retired/pods.expected:
  source: dkihya
  linted: 614jvv
  text: 不存在 kiosk-v1 的 Pod
retire-a-controller/messages.retired/pods.happened:
  source: kq276k
  linted: a7fexn
  text: '`kiosk-v1` 已删除，但它的 Pod 还有残留。'
retire-a-controller/messages.retired/pods.next:
  source: lcp5sg
  linted: b2r28w
  text: Deployment 不会接管这些 Pod。等它们不再收到请求，就删除它们。
retire-a-controller/messages.visitors.expected:
  source: apdbp8
  linted: fobpko
  text: 没有失败的请求
retire-a-controller/messages.visitors.happened:
  source: qc4i5u
  linted: ge3exy
  text: 访客的请求失败了。
retire-a-controller/messages.visitors.next:
  source: agqfbk
  linted: no7wst
  text: 撤销这条命令或重新开始。新 Pod 就绪后才能接收请求，旧 Pod 要在停止前几秒离开 Service。
retire-a-controller/messages.next-release.expected:
  source: nangcv
  linted: 2myqc0
  text: '`kubectl rollout restart` 期间没有失败的请求'
retire-a-controller/messages.next-release.happened:
  source: c5su6m
  linted: co5q2q
  text: 测试 `kiosk` 的滚动更新时，有请求失败。
retire-a-controller/messages.next-release.next:
  source: 6e1lnc
  linted: tqelhb
  text: Pod 模板有就绪探针吗？preStop 休眠够长吗？Service 也能选中以后各修订版本的 Pod 吗？
retire-a-controller/facts.probe:
  source: 3fyv6p
  linted: mdbwbq
  text: '`kiosk` 的 Pod 没有就绪探针。'
retire-a-controller/facts.pause:
  source: ooneh8
  linted: fcp5ob
  text: 删除 `kiosk` 的 Pod 时，没有任何设置会推迟 SIGTERM。
retire-a-controller/hints.0:
  source: 7gi09z
  linted: s0cw9d
  text: 用 `kubectl get pods -o yaml` 查看运行中的 Pod，和草稿对比。再把 Service 的选择器和新旧 Pod 的标签对比。
retire-a-controller/hints.1:
  source: jan2xz
  linted: h34y0c
  text: 草稿的 Pod 一创建就会被 Service 选中，所以需要就绪探针。旧 Pod 收到 SIGTERM 会立即退出，所以删除之前先把它们移出 Service。
retire-a-controller/hints.2:
  source: lf2z0t
  linted: k93s41
  text: '在草稿里把镜像标签设为 `1.0`，加上就绪探针、preStop 等待，以及 `track: current` 这样的标签。部署它，等待发布完成。然后把这个标签加入 Service 的选择器，等五秒，再删除 `kiosk-v1`。'
retire-a-controller/simplified.0:
  source: h7if20
  linted: mvzroy
  text: 下一步本应把清单提交到团队的仓库。
retire-a-controller/simplified.1:
  source: qnuei9
  linted: za99jx
  text: 这里每个请求都新建连接。如果客户端使用长连接，应用还必须在退出前关闭这些连接。
quiz.cluster-scope.stem:
  source: 5mu6tr
  linted: bai9q6
  text: |-
    你的团队在自己的命名空间里有 `edit` 角色，这条命令却失败了。问题出在哪里？

    ```text
    $ kubectl get pods -A
    Error from server (Forbidden): pods is
    forbidden: User "sam" cannot list
    resource "pods" in API group "" at the
    cluster scope
    ```
quiz.cluster-scope.options.login:
  source: mndj3u
  linted: uhxof5
  text: 你的凭据过期了
quiz.cluster-scope.options.scope:
  source: h7dacz
  linted: j1j6mw
  text: 请求超出了 RoleBinding 的范围
quiz.cluster-scope.options.verb:
  source: o3kptq
  linted: ow4hjo
  text: 这个角色对 Pod 有 `get` 权限，但没有 `list` 权限
quiz.cluster-scope.explanations.login:
  source: '911623'
  linted: ed52mn
  text: API 服务器知道你是 `sam`，说明认证已经通过。凭据过期得到的是 `Unauthorized`。
quiz.cluster-scope.explanations.scope:
  source: vqwxsa
  linted: 7mgd2z
  text: '`-A` 用一个请求列出所有命名空间的 Pod，而 RoleBinding 只在自己的命名空间里授予权限。'
quiz.cluster-scope.explanations.verb:
  source: cn07lg
  linted: 1a110f
  text: '`edit` 包含 `list`。报错的结尾指出了你缺什么：缺的是范围，而不是操作。'
quiz.flux-finds-nothing.stem:
  source: 210f0t
  linted: npntxi
  text: |-
    你可以读取所有命名空间。上下文的命名空间是 `visits`，其中的 Deployment `map` 带有 Flux 的标签。为什么 Flux 什么也没列出？

    ```text
    $ flux get kustomizations
    ✗ no Kustomization objects found in
    "flux-system" namespace
    ```
quiz.flux-finds-nothing.options.deleted:
  source: b6bvr8
  linted: fbqisl
  text: Kustomization 已删除，只留下了标签
quiz.flux-finds-nothing.options.suspended:
  source: 0w1fav
  linted: 0459wq
  text: Kustomization 已挂起
quiz.flux-finds-nothing.options.namespace:
  source: mvn6e0
  linted: bgc08z
  text: '`flux` 有自己的默认值，不看你的上下文'
quiz.flux-finds-nothing.explanations.deleted:
  source: jw04oo
  linted: ojnklw
  text: 这种情况确实可能发生，但这段输出说明不了，因为命令只查了一个命名空间。
quiz.flux-finds-nothing.explanations.suspended:
  source: t5yysq
  linted: 0y2bug
  text: 挂起的 Kustomization 照样会列出，只是 `SUSPENDED` 列为 `True`。
quiz.flux-finds-nothing.explanations.namespace:
  source: xp4f9a
  linted: j78370
  text: 不加 `-n`，它就在 `flux-system` 里找。标签 `kustomize.toolkit.fluxcd.io/namespace` 写着 Kustomization 在哪里。
quiz.helm-label.stem:
  source: 674lee
  linted: paloup
  text: |-
    你想升级这个 Deployment，它没有 Helm 的注解，`helm list` 在它的命名空间里也没有列出 Release。这是怎么回事？

    ```yaml
    labels:
      app.kubernetes.io/managed-by: Helm
      kustomize.toolkit.fluxcd.io/name: web
    ```
quiz.helm-label.options.upgrade:
  source: ktqnct
  linted: bubh9o
  text: 它由 Helm 管理，用 `helm upgrade` 即可
quiz.helm-label.options.git:
  source: jxzit4
  linted: 7weq1u
  text: Flux 部署的是 Chart 以前生成的清单
quiz.helm-label.options.secret:
  source: 7mh307
  linted: 6181mt
  text: Release 被 Flux 改过之后，Helm 就不再列出它
quiz.helm-label.explanations.upgrade:
  source: j4emdr
  linted: ejfrn7
  text: 谁都可以写这个标签，Chart 的模板里也常有它。没有 Release，Helm 就无从升级。
quiz.helm-label.explanations.git:
  source: lsd1qn
  linted: o6ods8
  text: '`helm template` 的输出会保留 Chart 的标签。用 `flux trace` 确认，然后在 Git 里修改。'
quiz.helm-label.explanations.secret:
  source: n153yw
  linted: y0k3wo
  text: Helm 列出的是自己 Secret 里的记录，从不检查对象是否被别的工具改过。
quiz.owned-hpa.stem:
  source: khcbh0
  linted: urey9e
  text: |-
    这个 HPA 和它的属主，最大副本数都是 4。你把 HPA 改成 10，kubectl 输出了 `patched`。一分钟后最大副本数是多少？

    ```yaml
    name: keda-hpa-queue
    ownerReferences:
      - apiVersion: keda.sh/v1alpha1
        kind: ScaledObject
        name: queue
        controller: true
    ```
quiz.owned-hpa.options.stays:
  source: 7qsb2s
  linted: 15hwdt
  text: HPA 里是 10，ScaledObject 里是 4
quiz.owned-hpa.options.reset:
  source: 91ew8h
  linted: ijc6ka
  text: 两个对象里都是 4
quiz.owned-hpa.options.copied:
  source: 4ucsel
  linted: p2e9mq
  text: 两个对象里都是 10
quiz.owned-hpa.explanations.stays:
  source: h4w424
  linted: lo28pb
  text: API 服务器只检查你是否有权修改，并不会阻止属主撤销它。
quiz.owned-hpa.explanations.reset:
  source: 10ql88
  linted: my2r4r
  text: KEDA 根据 ScaledObject 生成 HPA，不一致的地方都会覆盖。应当修改属主的 `maxReplicaCount`。
quiz.owned-hpa.explanations.copied:
  source: nege6x
  linted: z4u8b8
  text: 期望状态从属主流向附属对象。KEDA 不会把你的修改反向复制回去。
quiz.pod-of-an-operator.stem:
  source: vrywjp
  linted: tlrwik
  text: |-
    Pod `ledger-1` 需要更多内存，但你找不到它的 Deployment 或 StatefulSet。为什么？

    ```yaml
    name: ledger-1
    ownerReferences:
      - apiVersion: postgresql.cnpg.io/v1
        kind: Cluster
        name: ledger
        controller: true
    ```
quiz.pod-of-an-operator.options.bare:
  source: mo79si
  linted: 98d4wv
  text: 这个 Pod 是有人手动创建的
quiz.pod-of-an-operator.options.custom:
  source: lciiqt
  linted: ibz4dp
  text: 这个 Pod 由 Operator 直接创建
quiz.pod-of-an-operator.options.hidden:
  source: eh8fil
  linted: 9q5oxe
  text: 它的 StatefulSet 在 Operator 自己的命名空间里
quiz.pod-of-an-operator.explanations.bare:
  source: dylyni
  linted: hkbcgu
  text: 手动创建的 Pod 通常没有属主引用，而这个 Pod 写明了控制者。
quiz.pod-of-an-operator.explanations.custom:
  source: 8tacaf
  linted: lwcbu9
  text: 属主是自定义资源，所以这项设置应当写在那里，或者写在它所来自的仓库里。
quiz.pod-of-an-operator.explanations.hidden:
  source: bbt1fm
  linted: wfvvpe
  text: StatefulSet 只在自己的命名空间里创建 Pod，而且会出现在属主引用里。
quiz.unexpected-line.stem:
  source: vjwiaa
  linted: xvi969
  text: |-
    在刚克隆的仓库里，你只改了镜像。为什么 `kubectl diff` 还输出了这些？

    ```diff
     spec:
    -  replicas: 6
    +  replicas: 2
    ```
quiz.unexpected-line.options.colleague:
  source: h6pjva
  linted: bvjp5g
  text: 最近一次提交写的是 6，你不小心改了这一行
quiz.unexpected-line.options.cluster:
  source: 6bdaby
  linted: kqnher
  text: 集群里是 6，你的文件会把它调低
quiz.unexpected-line.options.default:
  source: gmc3xe
  linted: cs2smo
  text: 文件里是 6，但配额只允许 2
quiz.unexpected-line.explanations.colleague:
  source: zz035l
  linted: 7pbbwe
  text: 这样的修改要用 `git diff` 才看得到。`kubectl diff` 比较的是现有对象，对提交一无所知。
quiz.unexpected-line.explanations.cluster:
  source: f61zeq
  linted: epx4xl
  text: 带减号的行是集群里的现状。趁你的发布还没撤销它，先查明是谁设置的、为什么。
quiz.unexpected-line.explanations.default:
  source: vb7yau
  linted: 1ikmii
  text: 配额只会拒绝 Pod，从不改写 Deployment。带加号的行来自你的文件。
quiz.diff-fails-the-job.stem:
  source: qx9i2i
  linted: 74e1a4
  text: |-
    你给流水线加了一步预览，结果每次发布这个任务都失败。问题出在哪里？

    ```text
    $ kubectl diff -f production/
    …
    -      - image: web-app:1.0
    +      - image: web-app:2.0
    Job failed: exit code 1
    ```
quiz.diff-fails-the-job.options.invalid:
  source: e6hu4i
  linted: ctd62j
  text: 试运行拒绝了新镜像
quiz.diff-fails-the-job.options.permission:
  source: cn2423
  linted: mnxkau
  text: 流水线的账号能读取，但不能打补丁
quiz.diff-fails-the-job.options.differences:
  source: s9nkn7
  linted: tpfzor
  text: 任务把差异当成了错误
quiz.diff-fails-the-job.explanations.invalid:
  source: 4n9b77
  linted: et3w7c
  text: 清单被拒绝时会有报错，退出码也大于 1。而且试运行不会拉取镜像。
quiz.diff-fails-the-job.explanations.permission:
  source: avu65w
  linted: mtxskn
  text: 试运行确实需要这项权限，但缺少它时，你看到的会是 `Forbidden`，而不是差异。
quiz.diff-fails-the-job.explanations.differences:
  source: ihifc5
  linted: dzde5y
  text: '`kubectl diff` 发现差异时退出码是 1，所以只有更大的退出码才应让任务失败。'
quiz.removed-file.stem:
  source: nujciq
  linted: f92fw3
  text: 目录 `production` 与集群一致，从中移除的对象会被 Flux 清理。目录里有两个文件，你删掉了定义 ConfigMap 的那个，再运行 `kubectl diff -f production/`。它会输出什么？
quiz.removed-file.options.deletion:
  source: 3svt59
  linted: 32rag3
  text: 这个 ConfigMap，每行都带减号
quiz.removed-file.options.nothing:
  source: ylbykd
  linted: iy7293
  text: 没有任何输出
quiz.removed-file.options.error:
  source: 7mb9sq
  linted: qnjq1b
  text: 缺少清单的报错
quiz.removed-file.explanations.deletion:
  source: xyjma3
  linted: nl7rc1
  text: kubectl 只查询文件里提到的对象，而现在已经没有文件提到它了。
quiz.removed-file.explanations.nothing:
  source: xyae9b
  linted: 7e2z8u
  text: 剩下的文件与集群一致。`flux diff kustomization` 知道 Flux 部署过什么，会报告这次删除。
quiz.removed-file.explanations.error:
  source: aocc8z
  linted: ixlwam
  text: kubectl 只读取目录里现有的文件，不知道以前还有一个。
quiz.old-revision.stem:
  source: 6zrutv
  linted: 3su9d1
  text: |-
    Flux 挂起期间，你推送了提交 `9d41c07`，其中记录了一项紧急修复。你马上恢复 Flux，结果修复消失了一分钟。哪里出了问题？

    ```text
    $ flux resume kustomization web
    …
    ✔ applied revision main@sha1:52be6a1…
    ```
quiz.old-revision.options.fetched:
  source: g50xau
  linted: 2qmf9r
  text: GitRepository 还没有拉取你的提交
quiz.old-revision.options.push:
  source: ocjz59
  linted: v2z8o3
  text: Git 服务端拒绝了你的推送
quiz.old-revision.options.resume:
  source: afkqra
  linted: wozue4
  text: 恢复时会按顺序重放错过的每次提交
quiz.old-revision.explanations.fetched:
  source: 0zkq11
  linted: 6531ce
  text: Kustomization 部署的是来源最近一次拉取的内容。恢复之前，先运行 `flux reconcile source git`。
quiz.old-revision.explanations.push:
  source: rxbvlj
  linted: f7lz76
  text: 那样的话，修复不会在一分钟后回来，`git push` 也会报错。
quiz.old-revision.explanations.resume:
  source: sq5137
  linted: mva2m0
  text: Flux 只部署它手里最新的修订版本，不会逐个经过之前的提交。
quiz.old-template.stem:
  source: 9y7lbm
  linted: l8gue4
  text: 一个 ReplicationController 有两个运行 `nginx:1.27` 的 Pod。有人把它的模板改成了 `nginx:1.28`。几个月后，其中一个 Pod 被删除。之后运行的是什么？
quiz.old-template.options.new:
  source: 37qnv4
  linted: ggqu0l
  text: 两个 1.28 的 Pod
quiz.old-template.options.old:
  source: 0mr3ky
  linted: gl34n7
  text: 两个 1.27 的 Pod
quiz.old-template.options.mixed:
  source: 9v0hy2
  linted: c1vdw3
  text: 两个版本各一个 Pod
quiz.old-template.explanations.new:
  source: x3wbia
  linted: bxq7hp
  text: 这需要滚动更新，Deployment 才会这样做。ReplicationController 只管 Pod 的数量。
quiz.old-template.explanations.old:
  source: 4bqs9p
  linted: z126uo
  text: 这个控制器不保留以前的模板，所以会按现在的模板创建替代的 Pod。
quiz.old-template.explanations.mixed:
  source: fwny5z
  linted: szmlm5
  text: 模板只对新 Pod 生效，所以一处早已遗忘的修改，会在某个 Pod 碰巧重建时突然生效。
quiz.inherited-reason.stem:
  source: ftjgil
  linted: 90hv4l
  text: |-
    这个 Deployment 的修订版本 3 换了新镜像，`--revision=3` 可以证实。为什么历史里写的却是别的？

    ```text
    REVISION  CHANGE-CAUSE
    1         <none>
    2         Ana: raise the memory limit
    3         Ana: raise the memory limit
    ```
quiz.inherited-reason.options.inherited:
  source: x3jen0
  linted: yohxf3
  text: 修改者没有更新那个注解
quiz.inherited-reason.options.same:
  source: 3rgpsn
  linted: 9gvgh0
  text: 这次也是 Ana 改的，Kubernetes 记下了她的名字
quiz.inherited-reason.options.rollback:
  source: jzfl1y
  linted: 3yui8c
  text: 这是一次到修订版本 2 的回滚
quiz.inherited-reason.explanations.inherited:
  source: p4b41m
  linted: p30w9p
  text: 原因是从 Deployment 的注解复制来的，没人改它就一直保留。修订版本 3 可能是任何人做的。
quiz.inherited-reason.explanations.same:
  source: 0ngpt3
  linted: qt91q9
  text: Kubernetes 在这里不记录作者。这个名字只是某人当初写进注解的文字的一部分。
quiz.inherited-reason.explanations.rollback:
  source: eiq4xe
  linted: wa7y6s
  text: 回滚后的镜像会和修订版本 2 相同，而且它原来的编号会从列表里消失。
quiz.read-the-values.stem:
  source: y3y3om
  linted: fsyyoh
  text: 你要升级 `{release}`，可当初安装它的同事已经离职，文件也没留下。找回安装时传入的配置。
quiz.read-the-values.explanations.right:
  source: r0pu2h
  linted: bnwanw
  text: Helm 为 Release 的每个修订版本都保存了 values，没有同事的文件也能查到。
quiz.read-the-values.explanations.wrong:
  source: eou07e
  linted: pndxv9
  text: Chart 里只有默认值。注解给出了 Release 的名字，去查 Helm 为它保存的记录。
quiz.find-the-reason.stem:
  source: 59zds9
  linted: ryq7ee
  text: 有人请你给 `map` 增加副本。先显示 Ana 当初设定这个数量的理由。
quiz.find-the-reason.explanations.right:
  source: vjqth6
  linted: njx8ab
  text: 理由就在 `git blame` 所指那次提交的说明里。先问问 {limit} 的限制是否还在。
quiz.find-the-reason.explanations.wrong:
  source: ogsvgl
  linted: q66en7
  text: 要看的是修改这一行的那次提交的完整说明，它并不是最近一次提交。
quiz.capped-by-the-owner.stem:
  source: mzfwiy
  linted: ah120d
  text: '`{app}` 比以前忙了，9:00 到 17:00 需要 {count} 个副本，夜里仍然只要一个。现在是中午，你对 HPA 的修改总是保不住。改这个文件来实现。'
quiz.capped-by-the-owner.explanations.right:
  source: vl95dl
  linted: t7t6t3
  text: 触发器给出想要的副本数，但 KEDA 会把 `maxReplicaCount` 复制到 HPA，而 HPA 扩容不会超过它。所以两处都要改。
quiz.capped-by-the-owner.explanations.wrong:
  source: 26iwgo
  linted: h842f4
  text: KEDA 根据这个文件生成 HPA。白天的副本数由什么决定，又受什么限制？对比 HPA 的各列。
quiz.capped-by-the-owner.explanations.night:
  source: tnogb5
  linted: vb0vv2
  text: 不能只看中午。`{app}` 每天 UTC 9:00 到 17:00 需要 {count} 个副本，其余时间正好一个。
misconceptions.label-proves-owner.belief:
  source: lshpgc
  linted: 5lvpas
  text: 标签 app.kubernetes.io/managed-by 能证明对象由哪个工具管理。
misconceptions.label-proves-owner.truth:
  source: enuruc
  linted: wyk13t
  text: 这只是谁都可以写的约定。要用工具自己的记录来确认，例如 helm list。
misconceptions.accepted-means-lasting.belief:
  source: g23zl0
  linted: 2ytoiv
  text: API 服务器接受的修改就会一直保留。
misconceptions.accepted-means-lasting.truth:
  source: 9fhevh
  linted: 4othzv
  text: 如果对象是控制器根据另一个对象生成的，你的修改就会被覆盖。应当修改属主。
misconceptions.diff-is-my-edit.belief:
  source: 580dax
  linted: necleh
  text: kubectl diff 显示的是你改了什么。
misconceptions.diff-is-my-edit.truth:
  source: nbphi7
  linted: ckyy1u
  text: 它拿你的文件和现有对象比较，所以也会显示别人的修改，而你会撤销或发布这些修改。
misconceptions.empty-diff-is-safe.belief:
  source: si3nzu
  linted: 4vz2yn
  text: kubectl diff 会显示一次提交的全部影响。
misconceptions.empty-diff-is-safe.truth:
  source: rtxt14
  linted: tj3bkw
  text: 使用 Flux 时，它看不到你从文件中删掉的对象和字段，`flux diff` 才能显示。
misconceptions.every-controller-rolls-out.belief:
  source: wjss88
  linted: 25vr0u
  text: 修改 ReplicationController 的模板会更新它的 Pod。
misconceptions.every-controller-rolls-out.truth:
  source: 4p7ldp
  linted: eh5ffw
  text: 模板只对以后创建的 Pod 生效。滚动更新是 Deployment 的功能。
