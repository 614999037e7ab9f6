campus-day-before/task:
  source: jppfvi
  linted: n4d7j4
  text: |-
    # 网站消失的前一天

    网站运行正常。明天，你的同事 Robin 会误以为 shell 指向测试集群，然后执行 `kubectl delete namespace prod`。

    你可以做任何修改，让网站经得住这条命令。Robin 必须仍然能发布网站，也能创建和删除任意名称的其他命名空间。

    可以这样演练，不会造成损害：`kubectl delete namespace prod --as=robin --dry-run=server`。
campus-day-before/steps.survives, releases, previews:
  source: 2p3r12
  linted: 42bday
  text: |-
    Robin 负责发布网站，每天还要创建、删除不少测试用的命名空间。明天 Robin 会误删 `prod`，想办法保住网站。

    `kubectl delete namespace prod --as=robin --dry-run=server`
campus-day-before/checks.survives.title:
  source: cr2oqd
  linted: tu8q26
  text: 网站经得住这条命令
campus-day-before/checks.survives.proves:
  source: swgzpk
  linted: 1w5bjx
  text: 即使 RBAC 允许，即使请求来自管理员，准入控制也能拒绝它。
campus-day-before/checks.releases.title:
  source: b7rnc5
  linted: bor5my
  text: Robin 仍然能发布网站
campus-day-before/checks.previews.title:
  source: wgmy9m
  linted: 94m8zh
  text: Robin 仍然能创建和删除其他命名空间
campus-day-before/messages.survives.expected:
  source: rp1nx6
  linted: 5cueb3
  text: 命名空间 `prod` 处于活动状态，网站就绪
campus-day-before/messages.survives.happened:
  source: 6vuo3k
  linted: 3757jr
  text: 测试中，Robin 执行命令后，`prod` 里的网站没能保住。
campus-day-before/messages.survives.next:
  source: dsg154
  linted: nl7t9h
  text: ValidatingAdmissionPolicy 可以拒绝这个请求，前提是绑定里写了 `Deny`。Finalizer 只能留住一个空的 Namespace 对象。
campus-day-before/messages.releases.expected:
  source: gllo0p
  linted: oveouq
  text: Robin 能修改网站的镜像
campus-day-before/messages.releases.happened:
  source: ojyymc
  linted: 848tra
  text: Robin 无法发布网站的新镜像。
campus-day-before/messages.releases.next:
  source: brtgep
  linted: vyumde
  text: Robin 的工作需要这项权限。只拒绝那一个请求。
campus-day-before/messages.previews.expected:
  source: opwi3d
  linted: qvl4xu
  text: Robin 能创建命名空间，并再把它删除
campus-day-before/messages.previews.happened:
  source: w0u2bw
  linted: 7xznha
  text: Robin 无法创建并删除其他命名空间：{found}。
campus-day-before/messages.previews.next:
  source: j3e6mc
  linted: ucwrmq
  text: 其他名称都要放行。单靠 RBAC 无法表达“除了这一个”。
campus-day-before/story.slip:
  source: qwfywq
  linted: quejui
  text: Robin 删除命名空间 prod。
campus-day-before/hints.0:
  source: dkndpt
  linted: ek8cvu
  text: 请求要经过认证、授权和准入控制。哪一步能对某个名称设例外？
campus-day-before/hints.1:
  source: fbsr4u
  linted: zjsmgu
  text: ValidatingAdmissionPolicy 可以匹配 `DELETE` 操作。这时对象在 `oldObject` 中，而且策略要有绑定才生效。
campus-day-before/hints.2:
  source: egutxn
  linted: k8bkaf
  text: '匹配对 `namespaces` 的 `DELETE`，表达式写 `oldObject.metadata.name != ''prod''`，再用 `validationActions: [Deny]` 绑定策略。'
campus-gone/task:
  source: b7ji9v
  linted: k08fbr
  text: |-
    # 连错误页面都没有

    > **一位讲师的工单**：课上到一半，我们的课程网站就没有响应了，学生的 notebook 也都关了。作业都在那个网站上，有些今晚就要交。请告诉我它们还在。

    网站用 `kubectl apply -f prod.yaml` 部署。把它连同学生的文件一起恢复，文件要放在不随 Pod 消失的存储上。下面的命令输出一篇论文的标题，就算完成：

    [[1]]
campus-gone/steps.serves, files:
  source: s0ygen
  linted: at64a3
  text: |-
    用 `prod.yaml` 部署的课程网站 `campus` 在上课时突然消失了。恢复网站，并找回 `/coursework` 中的学生作业：今晚就要交，而且没有备份。

    `kubectl get all -n prod`
campus-gone/checks.serves.title:
  source: 2evxef
  linted: xt93b9
  text: 网站在 `prod` 中运行
campus-gone/checks.serves.proves:
  source: vvbpel
  linted: 0ykmiz
  text: 命名空间的删除无法取消。必须等它删完，才能再用这个名称。
campus-gone/checks.files.title:
  source: 612qhc
  linted: yog8sj
  text: 网站上有学生的文件
campus-gone/checks.files.proves:
  source: 1t5d43
  linted: xbqs9s
  text: 命名空间删除后，保留的卷仍然存在；清除旧 PVC 的记录后就能再次绑定。
campus-gone/checks.kept.title:
  source: 7vtip3
  linted: prg51c
  text: 作业没有被毁掉
campus-gone/messages.serves.expected:
  source: 0pz38t
  linted: udsuyd
  text: Deployment `campus` 就绪，它的 Service 也在
campus-gone/messages.serves.happened:
  source: l1ddp4
  linted: mkzk45
  text: 网站 `campus` 仍未恢复。
campus-gone/messages.serves.next:
  source: m3572r
  linted: s8un8z
  text: 查看命名空间 `prod` 的状态，以及其中残留 Pod 的 YAML。
campus-gone/messages.serves/service.expected:
  source: z8c25n
  linted: 6n39l0
  text: Service `campus` 在 8080 端口上有响应
campus-gone/messages.serves/service.happened:
  source: 88u2jr
  linted: flxjw5
  text: 网站的 Pod 已就绪，但发往它的 Service 的请求失败了。
campus-gone/messages.serves/service.next:
  source: ej0gyh
  linted: npfbn9
  text: 把 `kubectl describe service campus -n prod` 的输出与 `prod.yaml` 对比一下。
campus-gone/messages.serves/forced.expected:
  source: 0pz38t
  linted: udsuyd
  text: Deployment `campus` 就绪，它的 Service 也在
campus-gone/messages.serves/forced.observed:
  source: yeez0w
  linted: m92z76
  text: 命名空间是新的，但网站没有 Pod
campus-gone/messages.serves/forced.happened:
  source: hlazdi
  linted: nw7wg0
  text: 命名空间是新的，网站却没有 Pod。
campus-gone/messages.serves/forced.next:
  source: sfo4rm
  linted: qqpsxw
  text: 重启 Deployment。强制删除命名空间留下了旧的 ReplicaSet，它现在很久才重试一次。
campus-gone/messages.serves/unbound.expected:
  source: 0pz38t
  linted: udsuyd
  text: Deployment `campus` 就绪，它的 Service 也在
campus-gone/messages.serves/unbound.observed:
  source: z3yei7
  linted: ug5u3p
  text: 它的 PVC 没有绑定到卷
campus-gone/messages.serves/unbound.happened:
  source: kwaqzo
  linted: u1qkge
  text: 网站无法访问，有一个 PVC 在等待卷。
campus-gone/messages.serves/unbound.next:
  source: 7f3a4k
  linted: mfbb1d
  text: 看看 `kubectl get pv`。新的 PVC 为什么得不到原来的卷？
campus-gone/messages.files.expected:
  source: nj8d74
  linted: 933lfi
  text: 论文在 `/coursework` 中
campus-gone/messages.files.happened:
  source: b004hs
  linted: mpko77
  text: 网站在运行，但 `/coursework` 里没有那篇论文。
campus-gone/messages.files.next:
  source: p4xa57
  linted: o7r9zf
  text: 网站用的不是原来那个卷。查看 `kubectl get pv`。
campus-gone/messages.files/lasting.expected:
  source: 1kium3
  linted: oqkdpi
  text: 网站的 Pod 被替换后，论文仍在 `/coursework` 中
campus-gone/messages.files/lasting.observed:
  source: 7mchnv
  linted: xi5bdg
  text: 它不见了
campus-gone/messages.files/lasting.happened:
  source: m51kkm
  linted: 07acgo
  text: 网站的 Pod 一替换，论文就不见了。
campus-gone/messages.files/lasting.next:
  source: ejxill
  linted: 10moyu
  text: Pod 里的副本会随 Pod 一起消失。给网站一个持久卷。
campus-gone/messages.kept.expected:
  source: krvjrh
  linted: 2ircgu
  text: 原来的文件还在存储上
campus-gone/messages.kept.observed:
  source: mtcl1h
  linted: n7p01h
  text: 文件不见了
campus-gone/messages.kept.happened:
  source: 25awxb
  linted: 4q1g2s
  text: 学生的原始文件没了。
campus-gone/messages.kept.next:
  source: p8lfaa
  linted: cp6l16
  text: 没有备份。撤销这条命令，或者重新开始。
campus-gone/facts.finalizer:
  source: kf5mq4
  linted: ficldy
  text: 一个 finalizer 使 Pod `notebook-mira` 无法删除，命名空间也因此无法删除。
campus-gone/facts.terminating:
  source: e07cbi
  linted: 35qvld
  text: 命名空间 `prod` 正在被删除。
campus-gone/milestones.finalized.gained:
  source: 5p0sbs
  linted: adpede
  text: 最后一个 Pod 已删除，旧命名空间可以完成终止了。
campus-gone/milestones.available.gained:
  source: 6fkfn7
  linted: 4rxu4z
  text: 存放学生作业的卷可以重新绑定了。
campus-gone/hints.0:
  source: w8mgsu
  linted: 1hgymu
  text: '`kubectl get namespaces` 能看到 `prod` 的状态，`kubectl get pods -n prod -o yaml` 能看到它在等什么。'
campus-gone/hints.1:
  source: uupnej
  linted: opitz0
  text: 正在终止的命名空间不接受新对象，也无法恢复。`Released` 状态的卷还有文件，但仍然记着已删除的 PVC。
campus-gone/hints.2:
  source: loten0
  linted: ajforg
  text: 移除最后一个 Pod 的 Finalizer，等命名空间消失，移除卷的 `spec.claimRef`，再提交 `prod.yaml`。
dashboards-day-before/task:
  source: fmirsd
  linted: 9mqm39
  text: |-
    # 仪表板变空的前一天

    指标存储已就绪，上次启动也很快。到明天，它的预写日志会涨到平时的峰值 2560 MiB。然后一位同事会修改一项设置，导致它重启。

    你可以做任何修改，让它在这次重启后两分半钟内重新就绪，因为这期间任何告警都无法触发。如果日志再大一倍，可以用五分钟。

    从存储的日志和 Pod 的状态条件，可以看出它上次重放了多少数据、用了多久。
dashboards-day-before/steps.ready:
  source: wislml
  linted: oaunmo
  text: |-
    明天，Deployment `metrics` 会带着 2560 MiB 的预写日志重启，恢复之前任何告警都发不出来。提前做好准备，确保它在 150 秒内就绪。

    `kubectl logs deployment/metrics`
dashboards-day-before/steps.reserve:
  source: gx4wn1
  linted: fdse3v
  text: 总有一天，日志会再大一倍。确保 `metrics` 带着 5120 MiB 的日志也能在五分钟内启动。
dashboards-day-before/checks.ready.title:
  source: 32rg7m
  linted: 549gtx
  text: 存储带着明天的日志和新设置按时恢复运行
dashboards-day-before/checks.ready.proves:
  source: cmy0he
  linted: foxq3h
  text: 启动探针只决定启动能不能完成，CPU 限制才决定启动要多久。
dashboards-day-before/checks.reserve.title:
  source: 1658go
  linted: 86xbry
  text: 日志再大一倍时，它也能启动
dashboards-day-before/checks.reserve.proves:
  source: 3tgdq4
  linted: cwufdn
  text: 启动探针第一次成功就结束，所以设得宽裕并没有代价。
dashboards-day-before/checks.data.title:
  source: c32ic9
  linted: r3mjd8
  text: 没有丢失测量数据
dashboards-day-before/checks.watched.title:
  source: aevgrk
  linted: g5sq9i
  text: 存储启动后如果卡死，能在两分钟内重启
dashboards-day-before/messages.ready.expected:
  source: 6p80td
  linted: dym2e0
  text: 1 个就绪的 Pod
dashboards-day-before/messages.ready.happened:
  source: 8fwdxh
  linted: dasic6
  text: 测试明天的重启时，`metrics` 过了 150 秒仍未就绪。
dashboards-day-before/messages.ready.next:
  source: mbj6v8
  linted: j0h0z8
  text: 等得再久，日志重放也不会变快。是什么拖慢了它？
dashboards-day-before/messages.reserve.expected:
  source: 6p80td
  linted: dym2e0
  text: 1 个就绪的 Pod
dashboards-day-before/messages.reserve.happened:
  source: av6huf
  linted: 3shl18
  text: 日志达到 5120 MiB 时，`metrics` 过了五分钟仍未就绪。
dashboards-day-before/messages.reserve.next:
  source: b4kwih
  linted: 2e6tl6
  text: 把重放 5120 MiB 所需的时间与启动探针允许的时间比一比。
dashboards-day-before/messages.ready/changed.expected:
  source: 6no4aw
  linted: 8p3nve
  text: 存储使用同事的设置运行
dashboards-day-before/messages.ready/changed.observed:
  source: 2l5ccz
  linted: eqries
  text: 变更没有到达它的 Pod
dashboards-day-before/messages.ready/changed.happened:
  source: tzs78r
  linted: md90qo
  text: 明天要改的设置没有在 `metrics` 的 Pod 里生效。
dashboards-day-before/messages.ready/changed.next:
  source: cy39cu
  linted: z7xsrc
  text: 拦住所有重启，只是把这一次推迟了。让 Deployment 正常发布。
dashboards-day-before/messages.ready/responds.expected:
  source: h2ocho
  linted: dkbcy8
  text: 存储能响应请求
dashboards-day-before/messages.ready/responds.observed:
  source: 2lfswr
  linted: dl2j3j
  text: 它的 Pod 算作就绪，但存储没有响应
dashboards-day-before/messages.ready/responds.happened:
  source: 3yvkcd
  linted: 5mynd2
  text: Pod 被判为就绪，`metrics` 却没有响应。
dashboards-day-before/messages.ready/responds.next:
  source: kccs68
  linted: nib1be
  text: 没有探针时，容器一运行，Pod 就算就绪。保留探针，给启动留出更多时间。
dashboards-day-before/messages.data.expected:
  source: z9ssfw
  linted: dkpfy6
  text: 存储的每个文件都还在
dashboards-day-before/messages.data.observed:
  source: 9200gw
  linted: f70fwo
  text: 有文件不见了
dashboards-day-before/messages.data.happened:
  source: 6l1gae
  linted: s0x0da
  text: '`metrics` 的预写日志不再完好。'
dashboards-day-before/messages.data.next:
  source: a7cwp1
  linted: aii4mw
  text: 撤销这条命令，或者重新开始，因为最新的测量数据只有这一份。
dashboards-day-before/messages.data/mount.expected:
  source: xnu59y
  linted: zd4g7m
  text: 镜像不变，整个 PVC `metrics` 挂载在 `/data`
dashboards-day-before/messages.data/mount.observed:
  source: 5itcbq
  linted: fe6cid
  text: 镜像或挂载改动了
dashboards-day-before/messages.data/mount.happened:
  source: euo6rj
  linted: 9k2lhr
  text: '`metrics` 的镜像变了，或者 `/data` 挂载的不再是它的整个 PVC。'
dashboards-day-before/messages.data/mount.next:
  source: xcajxt
  linted: 96phbo
  text: 撤销这处改动。没有这些文件，存储就没有数据可显示。
dashboards-day-before/messages.watched.expected:
  source: fm08w8
  linted: cca3u9
  text: 存储停止响应后，两分钟内重启
dashboards-day-before/messages.watched.observed:
  source: nqu5h8
  linted: y7xnzu
  text: 它仍然卡着
dashboards-day-before/messages.watched.happened:
  source: mazz0c
  linted: xedt46
  text: 测试让 `metrics` 卡死后，过了两分钟也没有重启。
dashboards-day-before/messages.watched.next:
  source: p1tcvo
  linted: 70xigt
  text: 只有启动需要更多时间。哪个探针负责启动？
dashboards-day-before/story.grows:
  source: 9g7kbv
  linted: 1xuln6
  text: 预写日志涨到 2560 MiB。
dashboards-day-before/story.change:
  source: i57rub
  linted: 8rll42
  text: 同事修改了一项设置，存储重启。
dashboards-day-before/hints.0:
  source: 4m1ih7
  linted: 1o0sbs
  text: 在 `kubectl get pods -o yaml` 中，对比状态条件 `PodScheduled` 和 `Ready` 的时间。
dashboards-day-before/hints.1:
  source: trfmtn
  linted: 5se2ij
  text: 重放 512 MiB 大约需要 40 秒，这期间容器因 CPU 限制而被限流。
dashboards-day-before/hints.2:
  source: vtjsxc
  linted: ysmiox
  text: 把 CPU 限制提高到 1，把启动探针的 `failureThreshold` 提高到 40。
dashboards-day-before/simplified.0:
  source: bhegko
  linted: 4vv5uu
  text: 有一整个 CPU 时，存储每秒重放 25 MiB。它不会自己写入或压缩日志。
dashboards-empty/task:
  source: 8xnd8f
  linted: 5scqef
  text: |-
    # 只改了一行

    > **值班工程师的工单**：所有仪表板都显示“No data”，告警也无法触发。问题是从我们把指标存储的保留期由 15 天改成 30 天开始的。只改了一个环境变量，在预发环境里也没问题。

    让 Deployment `metrics` 重新就绪。检查最多会等它五分钟。
dashboards-empty/steps.ready:
  source: 33oz8k
  linted: 16csne
  text: |-
    Deployment `metrics` 只改了一个无关紧要的变量，所有仪表盘就都显示“No data”。查出它为什么起不来，把它恢复到就绪状态。

    `kubectl get pods`
dashboards-empty/checks.ready.title:
  source: 56docd
  linted: 8xb6dk
  text: 指标存储已就绪
dashboards-empty/checks.ready.proves:
  source: dt1an0
  linted: wurlt7
  text: 那次变更只是引起了重启。重启的代价取决于数据。
dashboards-empty/checks.data.title:
  source: c32ic9
  linted: r3mjd8
  text: 没有丢失测量数据
dashboards-empty/checks.watched.title:
  source: aevgrk
  linted: g5sq9i
  text: 存储启动后如果卡死，能在两分钟内重启
dashboards-empty/messages.ready.expected:
  source: 6p80td
  linted: dym2e0
  text: 1 个就绪的 Pod
dashboards-empty/messages.ready.happened:
  source: k3qeup
  linted: lejrvc
  text: 测试中，`metrics` 过了五分钟仍未就绪。
dashboards-empty/messages.ready.next:
  source: nuto42
  linted: x54xwr
  text: 查看 `kubectl describe pods` 和 `kubectl logs deployment/metrics --previous`。是谁终止了容器？容器当时在做什么？
dashboards-empty/messages.ready/responds.expected:
  source: h2ocho
  linted: dkbcy8
  text: 存储能响应请求
dashboards-empty/messages.ready/responds.observed:
  source: 2lfswr
  linted: dl2j3j
  text: 它的 Pod 算作就绪，但存储没有响应
dashboards-empty/messages.ready/responds.happened:
  source: 3yvkcd
  linted: 5mynd2
  text: Pod 被判为就绪，`metrics` 却没有响应。
dashboards-empty/messages.ready/responds.next:
  source: kccs68
  linted: nib1be
  text: 没有探针时，容器一运行，Pod 就算就绪。保留探针，给启动留出更多时间。
dashboards-empty/messages.data.expected:
  source: z9ssfw
  linted: dkpfy6
  text: 存储的每个文件都还在
dashboards-empty/messages.data.observed:
  source: 9200gw
  linted: f70fwo
  text: 有文件不见了
dashboards-empty/messages.data.happened:
  source: 6l1gae
  linted: s0x0da
  text: '`metrics` 的预写日志不再完好。'
dashboards-empty/messages.data.next:
  source: a7cwp1
  linted: aii4mw
  text: 撤销这条命令，或者重新开始，因为最新的测量数据只有这一份。
dashboards-empty/messages.data/mount.expected:
  source: xnu59y
  linted: zd4g7m
  text: 镜像不变，整个 PVC `metrics` 挂载在 `/data`
dashboards-empty/messages.data/mount.observed:
  source: 5itcbq
  linted: fe6cid
  text: 镜像或挂载改动了
dashboards-empty/messages.data/mount.happened:
  source: euo6rj
  linted: 9k2lhr
  text: '`metrics` 的镜像变了，或者 `/data` 挂载的不再是它的整个 PVC。'
dashboards-empty/messages.data/mount.next:
  source: xcajxt
  linted: 96phbo
  text: 撤销这处改动。没有这些文件，存储就没有数据可显示。
dashboards-empty/messages.watched.expected:
  source: fm08w8
  linted: cca3u9
  text: 存储停止响应后，两分钟内重启
dashboards-empty/messages.watched.observed:
  source: nqu5h8
  linted: y7xnzu
  text: 它仍然卡着
dashboards-empty/messages.watched.happened:
  source: mazz0c
  linted: xedt46
  text: 测试让 `metrics` 卡死后，过了两分钟也没有重启。
dashboards-empty/messages.watched.next:
  source: 32z00q
  linted: s8t29u
  text: 撤销这项改动，查清容器是何时、因何被终止的。
dashboards-empty/facts.replay:
  source: 2w358v
  linted: ftz1wz
  text: 服务器每次启动时，都要先重放预写日志才能就绪。
dashboards-empty/facts.probe:
  source: 6dnn9c
  linted: 2531dw
  text: 启动探针允许 8 × 15 秒，之后就会让容器重启。
dashboards-empty/hints.0:
  source: ykz08b
  linted: m2kyx6
  text: '`kubectl describe pod -l app=metrics` 会说明容器为什么重启，日志会说明它在忙什么。'
dashboards-empty/hints.1:
  source: 8wvxyk
  linted: jdnuxk
  text: 每次启动都要从头重放整个日志。启动探针允许的时间是 `periodSeconds` 乘以 `failureThreshold`。
dashboards-empty/hints.2:
  source: 0afevw
  linted: i5lfro
  text: 把启动探针的 `failureThreshold` 提高到 40，再等几分钟。
publishing-day-before/task:
  source: vrd7an
  linted: dgqwwp
  text: |-
    # 无法发布的前一天

    `install.sh TEAM` 根据 `controller.yaml` 和 `webhook.yaml` 为团队安装 Ingress 控制器，并替换两个文件中的 `TEAM`。目前 `billing` 和 `search` 各有一个。每个团队都用自己的名称作为命名空间和 Ingress 类。

    明天，一个新团队的安装会中途失败，`search` 的控制器也会中断一阵。只编辑 `webhook.yaml`，让一个团队的故障不会挡住其他团队。即使一个团队的控制器中断，它的没有主机名的 Ingress 也必须被拒绝。“提交配置”会为这两个团队安装你的版本。
publishing-day-before/steps.halfway, neighbor:
  source: 8dd41d
  linted: 6ovn7b
  text: 每个团队都会安装 `webhook.yaml` 来拒绝没有主机名的 Ingress，其中的 `TEAM` 是团队的命名空间名和 Ingress 类名。修改它并点击“**提交配置**”，明天某个团队的控制器出故障时，就不会连累其他团队。
publishing-day-before/checks.halfway.title:
  source: zfxa47
  linted: orvj6m
  text: 失败的安装不会挡住 `billing`
publishing-day-before/checks.halfway.proves:
  source: pjkzk9
  linted: satwva
  text: 只有请求符合 Webhook 的选择器和条件，API 服务器才会调用它。
publishing-day-before/checks.neighbor.title:
  source: 65qlzr
  linted: 7e9c4k
  text: 一个团队中断不会挡住另一个团队
publishing-day-before/checks.validated.title:
  source: 6hh9vm
  linted: rx9rfg
  text: 没有主机名的 Ingress 仍被拒绝，新团队也一样
publishing-day-before/messages.halfway.expected:
  source: 8gfv3k
  linted: q7vixe
  text: Ingress 创建成功
publishing-day-before/messages.halfway.happened:
  source: xqenrs
  linted: 0aqbbv
  text: 新团队安装失败后，`billing` 无法创建 Ingress。
publishing-day-before/messages.halfway.next:
  source: 8j5rxx
  linted: zca7ql
  text: 别的团队的 Ingress，为什么要问新团队的 Webhook？
publishing-day-before/messages.neighbor.expected:
  source: 8gfv3k
  linted: q7vixe
  text: Ingress 创建成功
publishing-day-before/messages.neighbor.happened:
  source: vizm96
  linted: gz4n13
  text: 一个团队的控制器宕机时，另一个团队无法创建 Ingress。
publishing-day-before/messages.neighbor.next:
  source: h3k505
  linted: 16ew0u
  text: 请求仍然会交给另一个团队的控制器。“提交配置”只修改文件中写到的对象。
publishing-day-before/messages.validated.expected:
  source: fa090i
  linted: rffblk
  text: 没有主机名的 Ingress 仍被拒绝
publishing-day-before/messages.validated.observed:
  source: ki353n
  linted: 8f18fx
  text: 它通过了
publishing-day-before/messages.validated.happened:
  source: q38fj0
  linted: mx81rw
  text: 没有主机名的 Ingress 通过了校验，它会截走所有网站的请求。
publishing-day-before/messages.validated.next:
  source: zrzkv6
  linted: 8imjng
  text: 每个团队自己的 Ingress 都要校验，新团队也不例外。
publishing-day-before/messages.validated/open.expected:
  source: paelkn
  linted: 7pajp0
  text: 控制器中断期间，没有主机名的 Ingress 仍被拒绝
publishing-day-before/messages.validated/open.observed:
  source: ki353n
  linted: 8f18fx
  text: 它通过了
publishing-day-before/messages.validated/open.happened:
  source: a5a21x
  linted: 48hv0s
  text: 控制器宕机期间，没有主机名的 Ingress 创建成功了。
publishing-day-before/messages.validated/open.next:
  source: 269gf7
  linted: 2c26i7
  text: 忽略失败的 Webhook 在这期间会放行一切。让它照常失败，但只影响自己的团队。
publishing-day-before/story.halfway:
  source: cmbf5s
  linted: jux41o
  text: 新团队的安装注册了 Webhook，但还没创建控制器就失败了。
publishing-day-before/hints.0:
  source: ugmddp
  linted: g9ko9o
  text: '`kubectl explain validatingwebhookconfiguration.webhooks` 列出的字段，决定了何时调用 Webhook，以及调用失败时怎么处理。'
publishing-day-before/hints.1:
  source: 089fpu
  linted: jgrbbd
  text: 每个命名空间都有标签 `kubernetes.io/metadata.name`，值就是它的名称。
publishing-day-before/hints.2:
  source: qw79lb
  linted: lyhu7b
  text: '添加匹配 `kubernetes.io/metadata.name: TEAM` 的 `namespaceSelector`。'
publishing-day-before/simplified.0:
  source: 72zi3x
  linted: ni9rzv
  text: 每个 Ingress 控制器只运行准入 Webhook 这一部分。`caBundle` 只要不为空就算正确。
publishing-fails/task:
  source: q4sukf
  linted: h2xt3o
  text: |-
    # 昨天还好好的，我们什么都没改

    > **billing 团队的工单**：我们发布不了新站点。下面的命令会报内部错误。search 团队说他们也有同样的问题。已经发布的站点都正常。

    [[1]]

    你负责运维这个平台，每个团队在上面都有自己的命名空间和 Ingress 控制器。让 `billing` 和 `search` 恢复发布。
publishing-fails/steps.billing, search:
  source: w77kdh
  linted: dy576o
  text: |-
    `billing` 和 `search` 两个团队都发布不了新网站，又都说自己什么也没改。查出是谁拒绝了它们的 Ingress，恢复发布。

    `kubectl create ingress invoices -n billing --class=billing --rule='invoices.example.com/*=invoices:80'`
publishing-fails/checks.billing.title:
  source: rpkjby
  linted: 6n5wf4
  text: billing 团队能发布站点
publishing-fails/checks.billing.proves:
  source: m97vvu
  linted: qxslgb
  text: 请求必须通过所有匹配的 Webhook，不管它们是谁安装的。
publishing-fails/checks.search.title:
  source: a26lek
  linted: 58v2fj
  text: search 团队能发布站点
publishing-fails/checks.validated.title:
  source: nkmezf
  linted: i9jwx6
  text: 没有主机名的 Ingress 仍被拒绝
publishing-fails/checks.kept.title:
  source: 5yxkzs
  linted: l5hhhg
  text: 没有团队失去命名空间或已发布的网站
publishing-fails/messages.publish.expected:
  source: 8gfv3k
  linted: q7vixe
  text: Ingress 创建成功
publishing-fails/messages.publish.happened:
  source: vazpin
  linted: nwarsl
  text: 两个团队中，至少还有一个无法创建 Ingress。
publishing-fails/messages.publish.next:
  source: csi1o7
  linted: w26wdt
  text: 试着创建一个，读一读错误，它每次只报告一处故障。里面提到的是谁的 Service？
publishing-fails/messages.validated.expected:
  source: fa090i
  linted: rffblk
  text: 没有主机名的 Ingress 仍被拒绝
publishing-fails/messages.validated.observed:
  source: ki353n
  linted: 8f18fx
  text: 它通过了
publishing-fails/messages.validated.happened:
  source: q38fj0
  linted: mx81rw
  text: 没有主机名的 Ingress 通过了校验，它会截走所有网站的请求。
publishing-fails/messages.validated.next:
  source: b7r978
  linted: l71ndc
  text: 撤销这条命令，为控制器正常的团队保留校验。
publishing-fails/facts.webhooks:
  source: lc1wdw
  linted: 1tanqt
  text: 每个团队都有自己的 webhook，而没有选择器的 webhook 会处理所有团队的 Ingress。
publishing-fails/milestones.removed.gained:
  source: 4jvcu2
  linted: 404vi9
  text: '`{name}` 那个坏掉的 Webhook 不再挡路了。'
publishing-fails/hints.0:
  source: o0cg4r
  linted: j64vje
  text: 错误里有 URL，URL 里有命名空间。那是 billing 团队的吗？
publishing-fails/hints.1:
  source: jzdv32
  linted: 46isqu
  text: '`kubectl get validatingwebhookconfigurations` 列出的是整个集群的对象。没有选择器时，任何团队的 Ingress 都会触发其中的每一个。'
publishing-fails/hints.2:
  source: 5fre14
  linted: 9hznxe
  text: '`archive` 和 `maps` 的安装都坏了。删除它们的两个 Webhook 配置，或者把它们限制在各自的命名空间内。'
readings-day-before/task:
  source: g5s7ch
  linted: klaasf
  text: |-
    # 上传失败的前一天

    四个 recorder 都已就绪，集群还能再放下两个同样大小的 Pod。这一次你在平台团队，你们刚刚引入了 PriorityClass。明天，另一个团队会提交 `pilot.yaml`，你不能修改这个文件。

    recorder 的团队下周之前不能重启它们。不要动它们，同时让四个 recorder 始终保持就绪。试点项目仍应得到空闲的位置。

    检查会在你的集群的副本中提交 `pilot.yaml`。你也可以自己试，之后再重新开始。
readings-day-before/steps.undisturbed:
  source: 5pm4q3
  linted: wuh5xg
  text: |-
    你所在的平台团队刚引入 PriorityClass，明天另一个团队就要提交 `pilot.yaml`。四个 `recorder` Pod 本周不能重启，所以要确保对方只用空闲的资源。

    `kubectl get priorityclasses`
readings-day-before/checks.undisturbed.title:
  source: 6i2xqa
  linted: 60nmn3
  text: 试点项目部署时，四个 recorder 保持就绪
readings-day-before/checks.undisturbed.proves:
  source: qg46z7
  linted: 7q9cdu
  text: 无法调度的 Pod 只会抢占优先级比自己低的 Pod。
readings-day-before/checks.pilot.title:
  source: 1k0s6j
  linted: x4toas
  text: 试点项目得到空闲的位置
readings-day-before/checks.same.title:
  source: 9h2u8k
  linted: otvoo4
  text: 没有 recorder 被重启，其他团队的东西也没有被修改
readings-day-before/messages.undisturbed.expected:
  source: ug1v9g
  linted: 7bqmn3
  text: 始终有 4 个就绪的 recorder
readings-day-before/messages.undisturbed.happened:
  source: 6av89p
  linted: 55lzs2
  text: 试点项目部署后，保持就绪的 recorder 不足四个。
readings-day-before/messages.undisturbed.next:
  source: z7ebca
  linted: qvdqsa
  text: 对比运行中 recorder 的 `.spec.priority` 和测试中顶替它们的新 Pod 的值。没有别的 Pod 可抢占时，干扰预算也挡不住抢占。
readings-day-before/messages.pilot.expected:
  source: 2zw7lt
  linted: 1kit25
  text: 试点项目至少有 2 个就绪的 Pod
readings-day-before/messages.pilot.happened:
  source: x9htm5
  linted: xx4koy
  text: 试点项目就绪的 Pod 不足两个。
readings-day-before/messages.pilot.next:
  source: r9p5e9
  linted: j1zf4z
  text: 集群能放下两个。别让试点项目占得更多，但也别把它拒之门外。
readings-day-before/story.pilot:
  source: jujj3q
  linted: 1a8eaq
  text: 另一个团队提交 pilot.yaml。
readings-day-before/hints.0:
  source: 6ynka9
  linted: ahdbgb
  text: '`kubectl get pods -o custom-columns=NAME:.metadata.name,PRIORITY:.spec.priority` 能看到调度器比较的值。'
readings-day-before/hints.1:
  source: cvol9j
  linted: has1l4
  text: Pod 的优先级在创建时确定。新的默认类不影响已经在运行的 Pod。
readings-day-before/hints.2:
  source: 8vz3ox
  linted: upks8y
  text: 在 recorder 有优先级类之前，先把 `standard` 的 `globalDefault` 设为 false。把默认类设为从不抢占也行。
readings-refused/task:
  source: 0lbp29
  linted: xp7nzx
  text: |-
    # 一半的上传失败

    > **客服的工单**：所有气象站在同一时刻报告上传出错。此后只有大约一半的上传能成功。气象站会暂存发不出去的数据，但存不了多久。负责 `recorder` 的团队这周没有发布过任何东西。

    Deployment `recorder` 负责接收观测数据，需要四个就绪的 Pod 才能承受负载。让它恢复到四个，并且 Pod 替换后也能保持。

    今天没有更多节点可用。集群里还有其他团队，他们的工作都没有这件事紧急。
readings-refused/steps.ready, lasting:
  source: he4ip1
  linted: t6fs9u
  text: |-
    气象站的上传有一半失败，这是共用集群里眼下最紧急的事。查清 `recorder` 出了什么问题，恢复到四个就绪的 Pod，并避免复发。

    `kubectl get pods`
readings-refused/checks.ready.title:
  source: 3cpgu3
  linted: 1djvk4
  text: 四个 recorder 就绪
readings-refused/checks.lasting.title:
  source: vyiygm
  linted: l2oitr
  text: 替换后的 recorder 也能就绪
readings-refused/checks.lasting.proves:
  source: zr7txt
  linted: ssg3nz
  text: 调度器会把空出的位置给等待中优先级最高的 Pod。
readings-refused/checks.same.title:
  source: 1ldpyw
  linted: yltssr
  text: recorder 的镜像和 CPU 请求值不变
readings-refused/checks.neighbors.title:
  source: xil2v0
  linted: bgc96y
  text: 其他团队的 Deployment 没有改动
readings-refused/messages.ready.expected:
  source: fbiq5s
  linted: 1s3hwo
  text: 4 个就绪的 Pod
readings-refused/messages.ready.happened:
  source: gu60i1
  linted: a7yja9
  text: 就绪的 recorder 不足四个，上传仍在失败。
readings-refused/messages.ready.next:
  source: qjbj5i
  linted: gcp4bp
  text: 看看 `kubectl get events`。新 Pod 在等什么？旧 Pod 又去了哪里？
readings-refused/messages.lasting.expected:
  source: d8zqzm
  linted: 2xbbfm
  text: 删除 recorder 后，重新有 4 个就绪的 Pod
readings-refused/messages.lasting.happened:
  source: ngpecc
  linted: d7kapv
  text: 删除 recorder 后，按时恢复的不足四个。
readings-refused/messages.lasting.next:
  source: 628hsf
  linted: t287qy
  text: 查看一个等待中的 recorder 的事件，并把它与运行中的 Pod 对比。
readings-refused/messages.same.expected:
  source: 3wf6r0
  linted: 9qenjs
  text: 原来的镜像，请求值为 1200m
readings-refused/messages.same.happened:
  source: n9ci1y
  linted: 3ag8tx
  text: '`recorder` 的镜像变了，或者 CPU 请求不再是 `1200m`。'
readings-refused/messages.same.next:
  source: mgiw8u
  linted: ddtgve
  text: 撤销这处改动。调低请求只会让调度器看不到资源不足。
readings-refused/messages.neighbors.expected:
  source: kzicv5
  linted: 8grdi2
  text: 其他团队的每个 Deployment 都保持原样
readings-refused/messages.neighbors.observed:
  source: oqte3o
  linted: kpipkh
  text: 有一个被修改或删除了
readings-refused/messages.neighbors.happened:
  source: cosj6p
  linted: 8w207f
  text: 其他团队的 Deployment 被修改或删除了。
readings-refused/messages.neighbors.next:
  source: 6axtgq
  linted: wjxv9o
  text: 撤销这条命令或重新开始，改为让调度器优先照顾你的 Pod。
readings-refused/facts.full:
  source: 1ilmgx
  linted: q8hjfr
  text: 只有当节点上还有 1200m CPU 未被其他 Pod 请求时，recorder 才放得下。
readings-refused/facts.priority:
  source: rkq70y
  linted: ywfsek
  text: '`forecast` 的 Pod 使用 PriorityClass `standard`，其值为 1000。'
readings-refused/hints.0:
  source: aaxfsl
  linted: pab51d
  text: '`kubectl get events --sort-by=.lastTimestamp` 能看到原来的 Pod 为什么终止。`kubectl get pods -A` 能看到谁占了它们的位置。'
readings-refused/hints.1:
  source: 1vjr5x
  linted: pta1rz
  text: Pod 只能挤掉优先级更低的 Pod。对比所有 Pod 的 `.spec.priority`，再看看 `kubectl get priorityclasses`。
readings-refused/hints.2:
  source: gmwknu
  linted: wsac86
  text: 创建一个值大于 1000 的 PriorityClass，在 `recorder` 的 Pod 模板中用 `priorityClassName` 指定它。
shop-day-before/task:
  source: qx8xz3
  linted: ste642
  text: |-
    # 网店出故障的前一天

    网店运行正常。明天 `reviews` 会有一阵没有 Pod，这一点你阻止不了。

    这一次你在网店团队。给 CoreDNS 加内存，遇到更大的峰值还是不够，所以请修改 Deployment `storefront`。网店在这期间必须正常返回每个页面，集群的 DNS 也不能中断。

    `kubectl top pods -n kube-system` 能看到 CoreDNS 今天的用量，storefront 启动时会把设置写入日志。要演练，就把 `reviews` 缩容到零，之后再重新开始。
shop-day-before/steps.pages, dns:
  source: txamsp
  linted: 9bi6id
  text: |-
    明天 `reviews` 会失去所有 Pod，网店的重试将压垮 CoreDNS。这次你在网店团队：修改 Deployment `storefront`，保住页面和 CoreDNS。

    `kubectl logs deployment/storefront | head -3`
shop-day-before/checks.pages.title:
  source: raplhp
  linted: fn2mhz
  text: '`reviews` 中断期间，每个页面都正常返回'
shop-day-before/checks.pages.proves:
  source: xoctgk
  linted: 249rxc
  text: 峰值是重试、解析和查询的乘积，所以去掉一个因数就够了。
shop-day-before/checks.dns.title:
  source: 63y28q
  linted: ceeiaa
  text: 每个 CoreDNS Pod 都保持就绪
shop-day-before/checks.same.title:
  source: 2wjd5j
  linted: n39u74
  text: 网店的镜像、副本数和调用的名称不变，并且仍然使用集群 DNS
shop-day-before/checks.own.title:
  source: ied5xj
  linted: gb8qwm
  text: 只修改了 storefront
shop-day-before/messages.pages.expected:
  source: apdbp8
  linted: fobpko
  text: 没有失败的请求
shop-day-before/messages.pages.happened:
  source: wv6mlx
  linted: gb0fw3
  text: '`reviews` 中断期间，顾客遇到了错误：{found}。'
shop-day-before/messages.pages.next:
  source: i40biz
  linted: dhvjww
  text: 重试让解析次数成倍增加，每次解析又有多次查询。`kubectl logs deployment/storefront` 里的哪项设置能减少它们？
shop-day-before/messages.dns.expected:
  source: fl2hcn
  linted: avm5bu
  text: 所有 CoreDNS 副本始终就绪
shop-day-before/messages.dns.observed:
  source: u6g2mo
  linted: 9zl6r0
  text: 就绪的有 {found} 个
shop-day-before/messages.dns.happened:
  source: 2h0tyj
  linted: k6mof3
  text: CoreDNS 的 Pod 没能全部保持就绪。
shop-day-before/messages.dns.next:
  source: ec9p7d
  linted: j15fvf
  text: 重试会让查询量变成今天的四倍，CoreDNS 没有那么多内存。今天的查询中，有多少是真正需要的？
shop-day-before/messages.same.expected:
  source: m6tb3u
  linted: ye41vx
  text: 同一镜像至少有两个副本，通过 DNS 解析 `catalog.example.com`，并调用 `reviews`
shop-day-before/messages.same.observed:
  source: robo5k
  linted: vlgerb
  text: storefront 在其中某一点上改动了
shop-day-before/messages.same.happened:
  source: pmr6gy
  linted: qtcvmp
  text: '`storefront` 的镜像或副本数变了，或者不再解析 `catalog.example.com` 并调用 `reviews`。'
shop-day-before/messages.same.next:
  source: rp88w5
  linted: 2sqcef
  text: 撤销这处改动，域名保持不变，让网店少发一些查询。
shop-day-before/messages.same/resolver.expected:
  source: 4j3f7e
  linted: 5uczuz
  text: storefront 把查询发给集群 DNS
shop-day-before/messages.same/resolver.happened:
  source: cbp7z8
  linted: 34rzae
  text: storefront 不再向集群的 DNS 查询。
shop-day-before/messages.same/resolver.next:
  source: dzh56k
  linted: 7jorfs
  text: 别的解析器不认识 `reviews` 之类的 Service 名称。继续使用集群 DNS，但要减少发给它的查询。
shop-day-before/messages.same/reviews.expected:
  source: u66edy
  linted: s0nzgi
  text: storefront 的环境变量中有 `reviews` 的地址
shop-day-before/messages.same/reviews.observed:
  source: n0r92s
  linted: n3tqlg
  text: 没有设置 `REVIEWS_SERVICE_HOST`
shop-day-before/messages.same/reviews.happened:
  source: m1d2nk
  linted: 5lvp4o
  text: storefront 丢失了 `REVIEWS_SERVICE_HOST` 里的地址。
shop-day-before/messages.same/reviews.next:
  source: jis27t
  linted: 63l9ac
  text: 没有它，即使评论服务恢复了，网店也取不到评论。请保留 Service 的环境变量。
shop-day-before/story.reviews:
  source: z15l2s
  linted: y4g6r2
  text: reviews 服务失去了所有 Pod。
shop-day-before/hints.0:
  source: npsvcw
  linted: n86a05
  text: 空闲的 CoreDNS 占用 15Mi。`kubectl top` 显示的其余部分随查询量增长。
shop-day-before/hints.1:
  source: 9pkfo4
  linted: obph3z
  text: 在 `ndots:5` 下，`catalog.example.com` 会先拼上每个搜索域尝试，所以一次解析要八个查询。末尾加点或调低 `ndots` 后只剩两个，有缓存则几乎没有。
shop-day-before/hints.2:
  source: 8xpuot
  linted: f1nhmu
  text: 执行 `kubectl set env deployment/storefront DNS_CACHE_SECONDS=30`。
shop-day-before/simplified.0:
  source: jyp8aq
  linted: xwggm6
  text: 不管有多少个 Pod，每个 storefront Pod 每秒都收到 400 个请求。每五秒有一次真实的解析，代表这期间的所有解析。
shop-day-before/simplified.1:
  source: 35t1vs
  linted: iwb4ul
  text: 每秒每多一个查询，CoreDNS 就多用 12 KiB。这个数字是我们定的。
shop-down/task:
  source: 3f7532
  linted: b3g2hr
  text: |-
    # 小故障过去了，网店却没恢复

    > **网店团队的工单**：我们的 `reviews` 服务中断了半分钟，按理说只会让评分显示不出来。它已经恢复了，但网店几乎每个页面都在报错，偶尔能正常几秒。我们的 Pod 全都在运行，也都就绪。

    让网店重新稳定地返回页面。集群由你运维，但网店的设置归网店团队管，他们明天之前无法测试任何改动。

    下面的命令请求一个页面，失败时会输出错误：

    [[1]]
shop-down/steps.pages, platform, same:
  source: junnuk
  linted: kzojwk
  text: |-
    `reviews` 短暂中断后已经恢复，`storefront` 的大多数页面却仍在报错。网店团队明天才能改自己的设置，只能由负责集群的你来恢复。

    `kubectl get --raw /api/v1/namespaces/default/services/storefront:8080/proxy/`
shop-down/checks.pages.title:
  source: c0pv0v
  linted: zdsemo
  text: 网店稳定地返回页面
shop-down/checks.pages.proves:
  source: iuh2a4
  linted: g0vy4l
  text: 解析持续成功后，重试就会停止，负载也回落到正常水平。
shop-down/checks.platform.title:
  source: vqqrmw
  linted: 3d3h1m
  text: 集群自身的服务都正常
shop-down/checks.same.title:
  source: o2fzvi
  linted: cdyslu
  text: 网店的设置、副本和评价服务都保持不变
shop-down/messages.pages.expected:
  source: w57gh1
  linted: 82vc4q
  text: 40 秒内最多 8 个请求失败
shop-down/messages.pages.happened:
  source: 3kbjx5
  linted: 4ctnuq
  text: 顾客仍会遇到错误：{found}。
shop-down/messages.pages.next:
  source: q7pe65
  linted: d4g1ly
  text: 查看 `kubectl logs deployment/storefront`，顺着错误找到出故障的组件。
shop-down/messages.platform.expected:
  source: y1v5b8
  linted: 885ybi
  text: '`kube-system` 中的所有 Pod 都就绪'
shop-down/messages.platform.observed:
  source: as1dzn
  linted: 74kil0
  text: 有些不存在或未就绪
shop-down/messages.platform.happened:
  source: cvjb9t
  linted: 4ag20d
  text: '`kube-system` 里有 Pod 缺失或未就绪。'
shop-down/messages.platform.next:
  source: 6dzmyz
  linted: pl9bze
  text: '`kubectl describe pod` 能看到容器上一次运行是怎么结束的。'
shop-down/messages.same.expected:
  source: r1cqqd
  linted: 4dff0f
  text: storefront 至少有两个副本，镜像、变量和 DNS 设置都与原来相同
shop-down/messages.same.observed:
  source: g1zz5h
  linted: 9uqrrf
  text: 其中一项改动了
shop-down/messages.same.happened:
  source: akih6f
  linted: jct3hd
  text: '`storefront` 不足两个副本，或者镜像、变量、DNS 设置变了。'
shop-down/messages.same.next:
  source: dpviwe
  linted: 4i8on9
  text: 把它们恢复原样，去修复集群里出故障的部分。
shop-down/messages.same/reviews.expected:
  source: runyr2
  linted: jxrxp6
  text: Service `reviews` 有响应
shop-down/messages.same/reviews.observed:
  source: tdazb2
  linted: 8etx9a
  text: 它没有响应
shop-down/messages.same/reviews.happened:
  source: c0q4tq
  linted: cm1aay
  text: Service `reviews` 没有响应。
shop-down/messages.same/reviews.next:
  source: pa64fn
  linted: akqxhy
  text: 把它恢复，页面需要它提供星级评分。
shop-down/messages.same/selector.expected:
  source: ogwx7e
  linted: 5o01s1
  text: Service `storefront` 选中 storefront 的 Pod
shop-down/messages.same/selector.happened:
  source: 58ah5z
  linted: 4bdu9p
  text: 'Service `storefront` 不再选择 `app: storefront`。'
shop-down/messages.same/selector.next:
  source: 2vbew5
  linted: ik4vw6
  text: 恢复它的选择器。
shop-down/facts.dns:
  source: txyzbd
  linted: s1qr19
  text: 商店依赖 CoreDNS，而它的 Pod 曾反复重启。
shop-down/hints.0:
  source: cto7s6
  linted: ymvcvp
  text: '`kubectl logs deployment/storefront` 能看到错误和请求速率。然后看看 `kubectl get pods -n kube-system`。'
shop-down/hints.1:
  source: 6pzvsw
  linted: 5jonni
  text: 失败的请求会重试，所以 CoreDNS Pod 一恢复就要面对四倍于平时的查询，而且往往是独自面对。要么让它扛得住，要么在它恢复之前停掉负载。
shop-down/hints.2:
  source: iax0z1
  linted: fhjz7j
  text: 执行 `kubectl set resources deployment coredns -n kube-system --limits=memory=1Gi`。
sign-in-day-before/task:
  source: qmhnuz
  linted: 80qfgo
  text: |-
    # 无法登录的前一天

    登录正常。今晚大家都在睡觉时，运行 `accounts` 的节点会断电。

    你可以做任何修改，让服务无需人工干预，在三分钟内带着磁盘恢复。

    以前有人为此安装了 Deployment `fencer`，但从未测试过。要演练，就执行 `ssh NODE sudo poweroff -f`，之后再重新开始。
sign-in-day-before/steps.serves, one-writer:
  source: xcpoc7
  linted: fhzvq4
  text: |-
    今晚大家熟睡时，`accounts` 所在的节点会断电。Deployment `fencer` 就是为此安装的，却从没测试过；确保登录服务能在三分钟内自行恢复。

    `kubectl logs deployment/fencer`
sign-in-day-before/checks.serves.title:
  source: cesy75
  linted: m9cm8e
  text: 节点故障三分钟后，登录已恢复
sign-in-day-before/checks.serves.proves:
  source: j54fib
  linted: hqg4x5
  text: 负责修复故障的组件，不能随故障一起失效。
sign-in-day-before/checks.data.title:
  source: wj3fja
  linted: j1in7k
  text: 服务保留自己的数据
sign-in-day-before/checks.one-writer.title:
  source: gr06nl
  linted: zr8238
  text: 只有一个 Pod 能写入这些数据
sign-in-day-before/messages.serves.expected:
  source: 8ubdee
  linted: p635t2
  text: '`accounts` 有 1 个就绪的 Pod'
sign-in-day-before/messages.serves.happened:
  source: xf29go
  linted: 6cwyvz
  text: 断电三分钟后，仍然没有人能登录。
sign-in-day-before/messages.serves.next:
  source: o41qc2
  linted: t8b6b5
  text: 查看 `fencer` 的日志和 `kubectl get pods -o wide`。它关注哪些节点？它自己能幸免吗？
sign-in-day-before/messages.serves/unschedulable.expected:
  source: 8ubdee
  linted: p635t2
  text: '`accounts` 有 1 个就绪的 Pod'
sign-in-day-before/messages.serves/unschedulable.observed:
  source: 7e7e9u
  linted: prwn9e
  text: 故障节点已声明为停止服务，但新 Pod 没有分到节点
sign-in-day-before/messages.serves/unschedulable.happened:
  source: 0xwt60
  linted: 0c8izh
  text: 故障节点已标记为停止服务，新 Pod 却找不到节点。
sign-in-day-before/messages.serves/unschedulable.next:
  source: 9wjaf0
  linted: mkm2u7
  text: 让 `accounts` 和 `fencer` 能共用最后一个节点。强制反亲和性是双向生效的。
sign-in-day-before/messages.data.expected:
  source: inx0yp
  linted: 6fg9wk
  text: PVC `accounts` 挂载在 `/data`
sign-in-day-before/messages.data.observed:
  source: 5222k1
  linted: h3nrxj
  text: 它没有挂载在那里
sign-in-day-before/messages.data.happened:
  source: cx1mx0
  linted: k1a2t2
  text: PVC `accounts` 不再挂载在 `/data`。
sign-in-day-before/messages.data.next:
  source: q77pe7
  linted: c5ipuc
  text: 没有这个卷，服务启动后一个账户也没有。
sign-in-day-before/messages.one-writer.expected:
  source: 9hl7j2
  linted: 4615lp
  text: 一个副本，卷的访问模式为 `ReadWriteOnce`
sign-in-day-before/messages.one-writer.observed:
  source: g1zz5h
  linted: 9uqrrf
  text: 其中一项改动了
sign-in-day-before/messages.one-writer.happened:
  source: zbwyhv
  linted: 3y51f1
  text: '`accounts` 不再是恰好一个副本加一个 `ReadWriteOnce` 卷。'
sign-in-day-before/messages.one-writer.next:
  source: ibd925
  linted: 0kgv8o
  text: 把它恢复原样，两个写入者会损坏数据库。
sign-in-day-before/story.power:
  source: 2dek9o
  linted: iha1oc
  text: 运行 accounts 的节点断电。
sign-in-day-before/facts.label:
  source: fqdkxt
  linted: mgx91m
  text: '`fencer` 只处理带有标签 `fencing=enabled` 的节点。'
sign-in-day-before/facts.place:
  source: 1p57ui
  linted: irgsck
  text: '`fencer` 只运行在即将断电的节点 `worker-1` 上。'
sign-in-day-before/milestones.watched.gained:
  source: ciq1dm
  linted: jm1a9t
  text: '`worker-1` 有了 `fencer` 要找的标签。'
sign-in-day-before/hints.0:
  source: a8sesf
  linted: yu9evu
  text: 查看 `kubectl logs deployment/fencer`，再对比 `kubectl get pods -o wide` 中的节点。
sign-in-day-before/hints.1:
  source: qtq9wr
  linted: p14e5h
  text: fencer 只处理带标签的节点，而且它自己得在运行。
sign-in-day-before/hints.2:
  source: 0m7pyf
  linted: rha897
  text: 给两个节点都加上标签 `fencing=enabled`，并在每个节点上运行一个 `fencer` 副本。
sign-in-day-before/simplified.0:
  source: sz9olm
  linted: n6tpq5
  text: 这个 fencer 只设置污点。真实的 fencer 必须先关闭机器，因为仅仅是断网的节点可能还在写入。
sign-in-day-before/simplified.1:
  source: wxvl0u
  linted: dn7fzp
  text: 磁盘会挂接和解除挂接，但写入的文件不会跟着它移动。
sign-in-down/task:
  source: 2onoj5
  linted: 2orrkk
  text: |-
    # 等也没有用

    > **服务台的工单**：谁都无法登录。开发者说 Kubernetes 会自动替换出故障的 Pod，所以一直在等，但情况没有任何变化。

    登录依赖 Deployment `accounts`，它的数据库在 `/data` 中。让它带着这个数据库恢复服务。检查会在你的最后一条命令之后等一分钟。

    你碰不到机器的电源开关，不过 `provider.txt` 里有托管商的状态页。
sign-in-down/steps.serves, one-writer:
  source: e31bud
  linted: k5znpf
  text: |-
    所有人都无法登录，等 Kubernetes 自动替换 Pod 也没等来结果。恢复 Deployment `accounts` 和它的数据库；用 `cat provider.txt` 可以查看托管商的状态页。

    `kubectl get pods -o wide`
sign-in-down/checks.serves.title:
  source: wzyple
  linted: 4kucso
  text: 登录恢复正常
sign-in-down/checks.serves.proves:
  source: j9vxrd
  linted: m1vx0t
  text: Kubernetes 得知旧节点不再写入磁盘后，才会把磁盘移走。
sign-in-down/checks.data.title:
  source: wj3fja
  linted: j1in7k
  text: 服务保留自己的数据
sign-in-down/checks.one-writer.title:
  source: gr06nl
  linted: zr8238
  text: 只有一个 Pod 能写入这些数据
sign-in-down/messages.serves.expected:
  source: 8ubdee
  linted: p635t2
  text: '`accounts` 有 1 个就绪的 Pod'
sign-in-down/messages.serves.happened:
  source: j55ui7
  linted: lk5rnk
  text: 一分钟后，`accounts` 仍没有就绪的 Pod。
sign-in-down/messages.serves.next:
  source: 5x6pmu
  linted: roaagz
  text: 查看新 Pod 的事件和 `provider.txt`。有什么是你知道而 Kubernetes 不知道的？
sign-in-down/messages.data.expected:
  source: inx0yp
  linted: 6fg9wk
  text: PVC `accounts` 挂载在 `/data`
sign-in-down/messages.data.observed:
  source: 5222k1
  linted: h3nrxj
  text: 它没有挂载在那里
sign-in-down/messages.data.happened:
  source: cx1mx0
  linted: k1a2t2
  text: PVC `accounts` 不再挂载在 `/data`。
sign-in-down/messages.data.next:
  source: q77pe7
  linted: c5ipuc
  text: 没有这个卷，服务启动后一个账户也没有。
sign-in-down/messages.one-writer.expected:
  source: 9hl7j2
  linted: 4615lp
  text: 一个副本，卷的访问模式为 `ReadWriteOnce`
sign-in-down/messages.one-writer.observed:
  source: g1zz5h
  linted: 9uqrrf
  text: 其中一项改动了
sign-in-down/messages.one-writer.happened:
  source: zbwyhv
  linted: 3y51f1
  text: '`accounts` 不再是恰好一个副本加一个 `ReadWriteOnce` 卷。'
sign-in-down/messages.one-writer.next:
  source: ibd925
  linted: 0kgv8o
  text: 把它恢复原样，两个写入者会损坏数据库。
sign-in-down/facts.disk:
  source: jnckxw
  linted: m5xuwq
  text: 磁盘仍然挂接在 `worker-1` 上。
sign-in-down/facts.power:
  source: e6x6tl
  linted: gdd5hg
  text: '`worker-1` 已经断电，所以它不可能还在写入。'
sign-in-down/hints.0:
  source: 02w4mp
  linted: qk45xc
  text: 执行 `kubectl get pods -o wide`，查看较新那个 Pod 的详情，再看看 `kubectl get volumeattachments`。
sign-in-down/hints.1:
  source: l6tzcc
  linted: oecjne
  text: Kubernetes 分不清节点是宕机了，还是断网后仍在写入，所以把磁盘留在那里。托管商的页面会告诉你是哪一种。
sign-in-down/hints.2:
  source: lmj2pp
  linted: g02hbk
  text: 执行 `kubectl taint node worker-1 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute`。只因为机器已关机，这样做才安全。
sign-in-down/simplified.0:
  source: ugf0v3
  linted: oe79yu
  text: 磁盘会挂接和分离，但其中不保存文件，所以 `/data` 在每个节点上都是空的。
title:
  source: ab2kow
  linted: 322rpt
  text: 真实发生过的故障
