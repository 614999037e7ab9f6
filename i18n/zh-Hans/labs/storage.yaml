grow-and-protect/task:
  source: r4p0jn
  linted: plj4cy
  text: |-
    # 扩大空间，再加一道保险

    PVC `photos` 起初只是试用，只申请了 1Gi。如今客户的照片全存在里面，没有第二份，而且空间快满了。

    在 `gallery` 保持运行的前提下，把它扩容到 5Gi。然后确保即使有人误删了 PVC，照片也不会丢。

    两项结果都可以用 `kubectl get pvc,pv` 查看。
grow-and-protect/steps.size:
  source: wkrf9u
  linted: bh1hmp
  text: |-
    PVC `photos` 当初只是试用，申请了 1Gi，现在快被顾客的照片占满了。在 `gallery` 不停机的情况下把它扩容到 5Gi。

    `kubectl get pvc,storageclass`
grow-and-protect/steps.kept:
  source: pwoi1c
  linted: k3ho0a
  text: |-
    这些照片只在这个卷上存了一份。确保即使有人误删 PVC，卷也能保留下来。

    `kubectl get pv`
grow-and-protect/checks.size.title:
  source: vsztdd
  linted: 4p0r3e
  text: PVC 的容量是 5Gi
grow-and-protect/checks.size.proves:
  source: cxisd2
  linted: ts00je
  text: 驱动在卷使用期间直接扩大了原有的卷。
grow-and-protect/checks.kept.title:
  source: za6xep
  linted: ei8tzy
  text: 即使删除 PVC，卷也会保留
grow-and-protect/checks.kept.proves:
  source: ew1c5z
  linted: 1b61lv
  text: 起作用的是 PersistentVolume 上的回收策略。
grow-and-protect/checks.pictures.title:
  source: n9fujt
  linted: 8untmc
  text: gallery 的照片还在
grow-and-protect/messages.size.expected:
  source: 1dwqsr
  linted: cyvddw
  text: 容量为 5Gi
grow-and-protect/messages.size.happened:
  source: 3dorej
  linted: 28z0go
  text: PVC `photos` 的容量不是 5Gi。
grow-and-protect/messages.size.next:
  source: vk97to
  linted: px9rf9
  text: 调高 PVC 的请求值，看看 API 服务器如何响应，再对照 `kubectl get storageclass` 的输出。
grow-and-protect/messages.kept.expected:
  source: gcv0d9
  linted: 39ausm
  text: PVC 删除后，卷仍然保留
grow-and-protect/messages.kept.observed:
  source: 1a9p01
  linted: 7oj3iq
  text: 卷随 PVC 一起删除了
grow-and-protect/messages.kept.happened:
  source: dk8fo3
  linted: olyagw
  text: 测试删除 PVC 后，卷也跟着被删了。
grow-and-protect/messages.kept.next:
  source: j7rwg4
  linted: msk708
  text: 对比 `kubectl get pv` 和 `kubectl get storageclass` 中的回收策略。哪一个才属于这个卷？
grow-and-protect/messages.pictures.expected:
  source: 7wzc2v
  linted: kgoyvl
  text: /data 中是原来的文件
grow-and-protect/messages.pictures.happened:
  source: jruw6r
  linted: cvqa7p
  text: '`gallery` 读不到照片了。'
grow-and-protect/messages.pictures.next:
  source: h6wmcl
  linted: 2dnunq
  text: 新的 PVC 得到的是新的空卷。重新开始，这次保留 Pod 和它的 PVC。
grow-and-protect/messages.pictures/deleted.expected:
  source: bdqnpo
  linted: k1jrnu
  text: PVC 继续保留
grow-and-protect/messages.pictures/deleted.observed:
  source: 5hcgck
  linted: t3rfhd
  text: 它处于 Terminating 状态，gallery 一停止就会消失
grow-and-protect/messages.pictures/deleted.next:
  source: 05yihp
  linted: o1xbdq
  text: 删除无法撤销。重新开始，改从 `kubectl get pv` 的输出判断结果。
grow-and-protect/milestones.allowed.gained:
  source: owguqt
  linted: 0gcvqe
  text: StorageClass `disk` 的 PVC 现在可以扩容了。
grow-and-protect/hints.0:
  source: w7vgtp
  linted: w6mth2
  text: 试着调高 PVC 的 `spec.resources.requests.storage`，看看报错。
grow-and-protect/hints.1:
  source: 84oall
  linted: f28pjw
  text: StorageClass 必须允许扩容，这个字段是可以修改的。而 StorageClass 的回收策略只会复制给新建的卷。
grow-and-protect/hints.2:
  source: uaaw4d
  linted: x35932
  text: 执行 `kubectl patch storageclass disk -p '{"allowVolumeExpansion":true}'`，再调高 PVC 的请求值。最后打一个补丁，把 PersistentVolume 的 `spec.persistentVolumeReclaimPolicy` 改为 `Retain`。
grow-and-protect/simplified.0:
  source: f6kze1
  linted: 2svyhx
  text: 模拟的卷不会真的限制大小，`df` 显示的是节点的磁盘。
rescue-the-data/task:
  source: 6gkcs7
  linted: 8lgw6r
  text: |-
    # PVC 不见了

    清理脚本删掉了 `orders` 和 `orders-test` 两个 PVC。Deployment `orders` 已经恢复，但它的 Pod 处于 `Pending` 状态。好在这个 StorageClass 会保留卷。

    `claim.yaml` 是原来的 PVC 清单，直接提交只会得到一个新的空卷。找回这个 PVC，让它使用存有原来数据的那块磁盘。完成标准：下面的命令能输出一条真实的订单。

    [[1]]
rescue-the-data/steps.bound, data:
  source: 2dtf5d
  linted: 6nk252
  text: |-
    脚本误删了 PVC `orders` 和 `orders-test`，好在卷都还在。用 `claim.yaml` 重建 PVC `orders`，把应用原来的数据找回来。

    `kubectl get pv`
rescue-the-data/checks.bound.title:
  source: d13f0d
  linted: kbsr16
  text: PVC orders 绑定到了原来的卷
rescue-the-data/checks.bound.proves:
  source: yc5w7l
  linted: sad344
  text: 已释放的卷只要 `claimRef` 不再引用被删除的 PVC，就能再次绑定。
rescue-the-data/checks.data.title:
  source: q1wvzz
  linted: mlz8tm
  text: 应用读到了原有的订单
rescue-the-data/checks.other.title:
  source: ddbpts
  linted: k506rw
  text: orders-test 的卷仍然存在
rescue-the-data/messages.bound/phase.expected:
  source: q4qbcv
  linted: a2xaf9
  text: PVC orders 已绑定
rescue-the-data/messages.bound/phase.happened:
  source: mx3i3o
  linted: q5oqty
  text: 没有名为 `orders` 且已绑定卷的 PVC。
rescue-the-data/messages.bound/phase.next:
  source: cdgryr
  linted: c5cdqw
  text: 查看 `kubectl get pv` 的 `STATUS` 和 `CLAIM` 列。旧卷能绑定新的 PVC 吗？
rescue-the-data/messages.bound.expected:
  source: rlyp4w
  linted: xrav6z
  text: 原先存放订单的那个卷
rescue-the-data/messages.bound.happened:
  source: zxg8ah
  linted: h9p6c1
  text: PVC 绑定的卷从未存放过真正的订单。
rescue-the-data/messages.bound.next:
  source: a628b1
  linted: juuhmd
  text: 绑定无法更改。撤销这条命令或重新开始，再查看 `kubectl get pv`。
rescue-the-data/messages.data.expected:
  source: 83vrol
  linted: 4tkxob
  text: 真实的订单
rescue-the-data/messages.data.happened:
  source: japj0b
  linted: 2dnf3i
  text: 应用读不到以前的订单。
rescue-the-data/messages.data.next:
  source: b11ahs
  linted: h1tw7v
  text: 确认 Pod 是否在运行，再用 `kubectl get pvc` 看看它的 PVC 绑定的是哪个卷。
rescue-the-data/messages.other.expected:
  source: re7io4
  linted: w65kl0
  text: 两个旧卷都在
rescue-the-data/messages.other.observed:
  source: 0vkg26
  linted: 192s6l
  text: 其中一个被删除了
rescue-the-data/messages.other.happened:
  source: jhf7my
  linted: 24bl8v
  text: '`orders-test` 的卷没有了。'
rescue-the-data/messages.other.next:
  source: digj2f
  linted: 1xtquh
  text: 撤销这条命令或重新开始，可能还有人需要这些数据。
rescue-the-data/milestones.available.gained:
  source: r18zcs
  linted: xhgye9
  text: 卷 `disk-c07` 又可以被申领了。
rescue-the-data/facts.former:
  source: 832o0o
  linted: v1ofxg
  text: 处于 `Released` 状态的卷仍然记录着它原来所属的 PVC。
rescue-the-data/hints.0:
  source: r265kh
  linted: zze5cd
  text: '`kubectl get pv` 列出了两个卷。它们原先各属于哪个 PVC？现在是什么状态？'
rescue-the-data/hints.1:
  source: kvu7nb
  linted: bmiew1
  text: 处于 `Released` 状态的卷仍引用着已删除的 PVC，所以谁都绑定不了它。去掉这个引用，再让新的 PVC 指定这个卷。
rescue-the-data/hints.2:
  source: 61gczm
  linted: b4lsy2
  text: '执行 `kubectl patch pv disk-c07 -p ''{"spec":{"claimRef":{"uid":null}}}''`。在 PVC 的 `spec` 中加上 `volumeName: disk-c07`，然后提交清单。'
scratch-for-each/task:
  source: 86mr4b
  linted: 18pfrs
  text: |-
    # 给每个副本一块临时空间

    `transcoder` 要把视频解包到 `/scratch`，需要 200Gi 空间，比节点自己的磁盘还大。自从扩容到两个副本，其中一个就一直处于 `Pending` 状态，原因可以在它的事件里找到。

    Pod 删除之后，这些文件就没用了。修改 `transcoder.yaml`，让每个副本都从 StorageClass `disk` 得到一个专属的 200Gi 卷，并且卷会随 Pod 一起删除。`kubectl explain pod.spec.volumes.ephemeral` 介绍了一种能做到这一点的卷。

    删除一个 Pod，同时观察 `kubectl get pods,pvc` 的输出。
scratch-for-each/steps.running, own:
  source: 4xctl6
  linted: hib2p0
  text: |-
    `transcoder` 的两个副本争用同一个 PVC，其中一个一直 `Pending`。给每个副本在 `/scratch` 挂一个独立的 200Gi 卷，来自 StorageClass `disk`，随 Pod 一起删除，再点击“**提交配置**”。

    `kubectl explain pod.spec.volumes.ephemeral`
scratch-for-each/checks.running.title:
  source: 19hgpo
  linted: 2v1odz
  text: 两个副本都在运行
scratch-for-each/checks.own.title:
  source: awmfvc
  linted: 9jpejl
  text: 每个副本在 /scratch 都有专属的 200Gi 空间，并随 Pod 一起删除
scratch-for-each/checks.own.proves:
  source: kv2bsx
  linted: 72m187
  text: 每个 Pod 都是自己那个 PVC 的属主，所以删除 Pod 就会删除 PVC 和它的卷。
scratch-for-each/messages.running.expected:
  source: rdlfhx
  linted: jdssl1
  text: 2 个就绪的副本
scratch-for-each/messages.running.happened:
  source: jgl1qr
  linted: x5ye0w
  text: '`transcoder` 没有两个就绪副本。'
scratch-for-each/messages.running.next:
  source: un1boi
  linted: cyumyn
  text: 查看 Pending 的那个 Pod 的事件，再用 `kubectl describe pvc` 查看它的 PVC 的事件。
scratch-for-each/messages.own.expected:
  source: arlhjp
  linted: au125z
  text: 每个 Pod 各有一个 PVC，挂载在 /scratch
scratch-for-each/messages.own.observed:
  source: lgwp44
  linted: lkszoz
  text: 用的是其他类型的卷，或者没有卷
scratch-for-each/messages.own.happened:
  source: 84z6hk
  linted: b5fat0
  text: '`/scratch` 没有放在各 Pod 自己的 PVC 上，而节点的磁盘装不下 200Gi。'
scratch-for-each/messages.own.next:
  source: ebh06h
  linted: 0m8vdz
  text: 把 `kubectl describe pod` 中的 `Mounts` 和 `Volumes` 与 `kubectl get pvc` 的输出对照一下。每个 Pod 都有 PVC 吗？
scratch-for-each/messages.own/size.expected:
  source: nmko74
  linted: taqvhr
  text: 两个已绑定的 200Gi PVC，属主都是 Pod
scratch-for-each/messages.own/size.observed:
  source: guyvoo
  linted: k83mke
  text: 不足两个
scratch-for-each/messages.own/size.next:
  source: givkw7
  linted: erswja
  text: 查看 `kubectl get pvc` 的 `STATUS`、`CAPACITY` 和 `STORAGECLASS` 三列。
scratch-for-each/messages.own/unmounted.expected:
  source: nus99q
  linted: k35a5f
  text: '`/scratch` 上挂载了卷'
scratch-for-each/messages.own/unmounted.observed:
  source: s8u332
  linted: y4adfw
  text: 那里什么也没挂载
scratch-for-each/messages.own/unmounted.happened:
  source: k8mor3
  linted: hscxgs
  text: '`/scratch` 不再挂载卷，里面的文件会占满节点的磁盘。'
scratch-for-each/messages.own/unmounted.next:
  source: z7c7yn
  linted: kgyk2b
  text: 保留 `/scratch` 的挂载，只修改卷的来源。
scratch-for-each/hints.0:
  source: 6zh12l
  linted: f2edyt
  text: '`kubectl describe pod` 会说明第二个 Pod 为什么用不了这个 PVC。再想想，共用一个目录真的合适吗？'
scratch-for-each/hints.1:
  source: ubrf18
  linted: n2zizz
  text: '`ephemeral` 类型的卷带有一个 PVC 模板，每个 Pod 都会据此得到一个 PVC。这个集群没有默认的 StorageClass。'
scratch-for-each/hints.2:
  source: 6y67jr
  linted: lyx5mi
  text: '把 `persistentVolumeClaim` 换成 `ephemeral.volumeClaimTemplate.spec`，在其中写上 `storageClassName: disk` 和 `accessModes: [ReadWriteOnce]`，并申请 `200Gi`。'
write-a-class/task:
  source: md7cdj
  linted: wcao13
  text: |-
    # 为重要数据编写 StorageClass

    `class.yaml` 是从另一个集群照搬来的，到了这里，`ledger.yaml` 中的 PVC 一直处于 `Pending` 状态。针对这个集群改写 StorageClass `durable`，要求如下：

    - 卷按需制备。
    - Pod `ledger` 必须运行在 `worker-2` 上，并且能访问到自己的卷。
    - PVC 以后可以扩容。
    - 删除 PVC 不会销毁数据。

    StorageClass 的大部分字段都不能修改，所以点击“**提交配置**”会重建 StorageClass、PVC 和 Pod。用 `kubectl get pods,pvc,pv` 检查结果。
write-a-class/steps.runs:
  source: myc4gm
  linted: ndgc1q
  text: Pod `ledger` 一直 `Pending`。查明原因，改正 `class.yaml` 并点击“**提交配置**”：它要能挂上卷，在 `worker-2` 上运行。
write-a-class/steps.grows:
  source: zwmwl9
  linted: fxlbit
  text: 账本迟早会超过 1Gi。给这个 StorageClass 开启 PVC 扩容。
write-a-class/steps.kept:
  source: bk0li8
  linted: vc089i
  text: 总有一天，同事会误删这个 PVC。确保数据仍能保留。
write-a-class/checks.runs.title:
  source: 5a7f97
  linted: w6nxip
  text: ledger 正在运行，卷由 CSI 驱动提供
write-a-class/checks.runs.proves:
  source: 5dbu0e
  linted: jwk1i2
  text: 调度器选好节点之后，驱动才创建卷。
write-a-class/checks.grows.title:
  source: 37qg5t
  linted: jpp8sm
  text: PVC 可以扩容
write-a-class/checks.kept.title:
  source: gb4ykd
  linted: rmlb6d
  text: PVC 删除后，卷仍然保留
write-a-class/checks.kept.proves:
  source: k2ilcy
  linted: hxrgs2
  text: 新卷的回收策略取自 StorageClass。
write-a-class/messages.runs/bound.expected:
  source: phm9jq
  linted: 7lfh76
  text: PVC 已绑定
write-a-class/messages.runs/bound.happened:
  source: 97xvn9
  linted: aamt0n
  text: PVC `ledger` 没有得到卷。
write-a-class/messages.runs/bound.next:
  source: mu5b1x
  linted: 3t2j30
  text: 查看 `kubectl describe pvc ledger` 中的事件。
write-a-class/messages.runs.expected:
  source: hphc5t
  linted: 0wz7gr
  text: Pod 正在运行
write-a-class/messages.runs.happened:
  source: 5wcv34
  linted: moseyu
  text: PVC 有卷了，但 Pod 没有运行。
write-a-class/messages.runs.next:
  source: mt2lg6
  linted: mtw8am
  text: 查看 Pod 的事件和 `kubectl describe pv`。
write-a-class/messages.grows.expected:
  source: 7s782g
  linted: u89dqi
  text: 调高请求值后，容量为 2Gi
write-a-class/messages.grows.happened:
  source: pkv5zz
  linted: t1umpg
  text: 测试请求了 2Gi，但 PVC 没有扩容。
write-a-class/messages.grows.next:
  source: elf7s1
  linted: qh62vu
  text: 用 `kubectl get storageclass` 查看它允许哪些操作。
write-a-class/messages.kept.expected:
  source: gcv0d9
  linted: 39ausm
  text: PVC 删除后，卷仍然保留
write-a-class/messages.kept.observed:
  source: 0w41bv
  linted: 2dkp3c
  text: 没有卷保留下来
write-a-class/messages.kept.happened:
  source: k3rrzy
  linted: mdme1e
  text: 测试删除 PVC 后，没有卷保留下来。
write-a-class/messages.kept.next:
  source: p62ok5
  linted: 1a91iv
  text: '`kubectl get pv` 的输出中有一列说明了每个卷将如何处置。'
write-a-class/facts.driver:
  source: o3kzk6
  linted: 2mhmik
  text: 集群的 CSI 驱动名为 `disk.csi.workbook.example`。
write-a-class/hints.0:
  source: bc5qyl
  linted: 54zwhj
  text: '`kubectl describe pvc ledger` 能看出 PVC 在等什么，`kubectl get csidrivers` 能看出安装了什么。'
write-a-class/hints.1:
  source: ugd2t4
  linted: jbp5pv
  text: 四项要求分别对应 StorageClass 的一个顶层字段。`kubectl get storageclass` 的各列会显示这四个字段，包括它们的默认值。
write-a-class/hints.2:
  source: n8k1uy
  linted: z61bk6
  text: '设置 `provisioner: disk.csi.workbook.example`、`volumeBindingMode: WaitForFirstConsumer`、`allowVolumeExpansion: true` 和 `reclaimPolicy: Retain`。'
write-a-class/simplified.0:
  source: ruubhm
  linted: p04yg6
  text: 这个驱动的磁盘位于节点内部。云盘与此类似，通常固定在某个可用区。
quiz.two-pods-one-node.stem:
  source: bhbz01
  linted: wxe8bd
  text: 同一节点上的两个 Pod 使用同一个 PVC，访问模式是 `ReadWriteOnce`。结果会怎样？
quiz.two-pods-one-node.options.blocked:
  source: wftxhc
  linted: be0reo
  text: 第二个要等第一个结束
quiz.two-pods-one-node.options.both:
  source: o2uyg3
  linted: 16v1ob
  text: 两个都能写入
quiz.two-pods-one-node.options.read:
  source: rb9zfp
  linted: gpgat6
  text: 第二个只能读取
quiz.two-pods-one-node.explanations.blocked:
  source: mz0k02
  linted: ro9w3n
  text: 那是 `ReadWriteOncePod` 的效果。这个模式里的 Once 数的是节点，不是 Pod。
quiz.two-pods-one-node.explanations.both:
  source: up6i4o
  linted: 3ivhla
  text: 这个模式只要求卷挂载在一个节点上，这一点已经满足，所以两个 Pod 都能使用。
quiz.two-pods-one-node.explanations.read:
  source: b0auno
  linted: m18h9q
  text: 访问模式不控制卷挂载之后的读写权限，所以两个 Pod 都不会被限制为只读。
quiz.same-name-again.stem:
  source: 8o72ze
  linted: he0mio
  text: 某个 PVC 的卷采用 `Retain` 回收策略。你删除了这个 PVC，又重新提交了同一份清单。它会得到哪个卷？
quiz.same-name-again.options.fresh:
  source: v10p47
  linted: n7e14m
  text: 一个新的空卷
quiz.same-name-again.options.old:
  source: zflg0k
  linted: hqe612
  text: 原来的卷，数据还在
quiz.same-name-again.options.none:
  source: nuc9dd
  linted: yqmofh
  text: 在你清理之前，得不到任何卷
quiz.same-name-again.explanations.fresh:
  source: bg9euz
  linted: t54bj7
  text: 旧卷处于 `Released` 状态，仍引用着已删除的 PVC，所以驱动会另建一个。
quiz.same-name-again.explanations.old:
  source: x7sczj
  linted: nwzt98
  text: 卷记着旧 PVC 的唯一 ID，新的 PVC 即使同名，ID 也不一样。
quiz.same-name-again.explanations.none:
  source: v5qo6r
  linted: lc3b8g
  text: 已释放的卷不会造成任何阻碍，StorageClass 会直接为新的 PVC 另外制备一个卷。
quiz.class-changed-later.stem:
  source: myy4i2
  linted: a66679
  text: 某个卷是由回收策略为 `Delete` 的 StorageClass 制备的。你把策略改为 `Retain` 并重建了这个 StorageClass，然后删除了 PVC。这个卷会怎样？
quiz.class-changed-later.options.kept:
  source: krb8wr
  linted: 8hlbwu
  text: 保留下来，状态为 `Released`
quiz.class-changed-later.options.available:
  source: dmwd6g
  linted: auq32h
  text: 变为 `Available`
quiz.class-changed-later.options.deleted:
  source: fs0u2d
  linted: szi8o5
  text: 被删除
quiz.class-changed-later.explanations.kept:
  source: tbwb99
  linted: q41mzu
  text: 回收策略是在创建卷时从 StorageClass 读取的，之后再改，影响不到已有的卷。
quiz.class-changed-later.explanations.available:
  source: hfawj1
  linted: 8qa0lm
  text: 两种策略都不会把用过的卷提供给其他 PVC，因为上面还留着旧数据。
quiz.class-changed-later.explanations.deleted:
  source: 8lp0er
  linted: 2q67ti
  text: 卷有自己的一份回收策略。要保护它，就得给卷本身打补丁。
quiz.shrink.stem:
  source: 0ubzxe
  linted: 5zly3q
  text: 一个已绑定的 PVC 容量为 10Gi，它的 StorageClass 允许扩容。你把请求值调低到 5Gi，结果会怎样？
quiz.shrink.options.shrinks:
  source: xyo8gy
  linted: d724ri
  text: 驱动把卷缩小
quiz.shrink.options.rejected:
  source: e3nvky
  linted: 3o14b8
  text: API 服务器拒绝这项修改
quiz.shrink.options.replaced:
  source: 136ttx
  linted: t64ljg
  text: 换成一个更小的卷
quiz.shrink.explanations.shrinks:
  source: 1wi3j2
  linted: ehezg0
  text: 扩容是单向的。想要更小的卷，就把数据复制到新的 PVC。
quiz.shrink.explanations.rejected:
  source: fx63ra
  linted: o1edoy
  text: 请求值不能低于当前容量，所以每次扩容的幅度不宜太大。
quiz.shrink.explanations.replaced:
  source: yq86mp
  linted: 342g7q
  text: 调整大小从不更换卷，否则数据就留在旧卷上了。
quiz.claim-in-use.stem:
  source: bp4szq
  linted: pyvvjz
  text: 运行中的 Pod 正在使用一个 PVC，你删除了这个 PVC。紧接着会发生什么？
quiz.claim-in-use.options.lost:
  source: nprjm1
  linted: royio4
  text: Pod 的文件丢失
quiz.claim-in-use.options.error:
  source: jo8twy
  linted: so3bzs
  text: 删除请求被拒绝
quiz.claim-in-use.options.waits:
  source: w727ux
  linted: qjkhbn
  text: PVC 被标记为 `Terminating`
quiz.claim-in-use.explanations.lost:
  source: 5n1ajy
  linted: 5whmvl
  text: 只要还有 Pod 在使用，PVC 就受到保护，所以卷暂时仍保持挂载。
quiz.claim-in-use.explanations.error:
  source: iwa9f4
  linted: 3r6l81
  text: 删除请求会被接受，而且无法撤回，只是推迟到 Pod 消失之后才执行。
quiz.claim-in-use.explanations.waits:
  source: n5qkd1
  linted: 8iwjab
  text: 一旦没有 Pod 使用，它就会消失，所以要赶在那之前检查卷的回收策略。
quiz.binding-mode.stem:
  source: m17lab
  linted: 8uc2vh
  text: 你的每块磁盘都只能从一个可用区访问。有些新 Pod 一直处于 `Pending` 状态，因为卷所在的位置无法运行这些 Pod。哪项设置可以避免这个问题？
quiz.binding-mode.explanations.wait:
  source: e6fw3v
  linted: fd62ef
  text: 这样调度器会先选节点，驱动再把磁盘创建在该节点能访问到的位置。
quiz.binding-mode.explanations.many:
  source: ji8ih7
  linted: sfygov
  text: 访问模式描述的是存储已有的能力，不能让磁盘变得可以从别处访问。
quiz.binding-mode.explanations.retain:
  source: qm6vn4
  linted: js65tf
  text: 它决定的是 PVC 删除之后如何处理，不影响卷创建在哪里。
quiz.larger-volume.stem:
  source: 3qgf2c
  linted: qxf8op
  text: 一个 PVC 申请了 5Gi，绑定到了事先准备好的 20Gi 卷上。多出的 15Gi 谁能使用？
quiz.larger-volume.options.others:
  source: hirchl
  linted: fyqqrq
  text: 同一 StorageClass 的其他 PVC
quiz.larger-volume.options.same:
  source: kr68tf
  linted: fo9z1i
  text: 使用这个 PVC 的 Pod
quiz.larger-volume.options.nobody:
  source: tfdi8t
  linted: dyw2oe
  text: 调高请求值之前，谁都不能用
quiz.larger-volume.explanations.others:
  source: rwmhge
  linted: w742yh
  text: 绑定是独占的，Kubernetes 从不把一个 PersistentVolume 分给多个 PVC。
quiz.larger-volume.explanations.same:
  source: h7kefv
  linted: gupy7f
  text: PVC 得到的是整个卷，可能比它申请的大。
quiz.larger-volume.explanations.nobody:
  source: tux2z7
  linted: eshymi
  text: 请求值只是匹配时使用的下限，不会给更大的卷封顶。
quiz.ephemeral-claim.stem:
  source: qrg81p
  linted: lxky3u
  text: Pod 有一个通用临时卷，来自回收策略为 `Delete` 的 StorageClass。数据什么时候会丢失？
quiz.ephemeral-claim.options.restart:
  source: ysczhn
  linted: ihbrdc
  text: 容器重启时
quiz.ephemeral-claim.options.manual:
  source: tl7dpe
  linted: qxzf4y
  text: 只有你删除 PVC 时
quiz.ephemeral-claim.options.pod:
  source: fzvi23
  linted: 02w7nd
  text: 删除 Pod 时
quiz.ephemeral-claim.explanations.restart:
  source: 73m3jr
  linted: b2adxf
  text: PVC 属于 Pod，所以容器重启后，卷仍然在。
quiz.ephemeral-claim.explanations.manual:
  source: 8egmom
  linted: nbzd0p
  text: Pod 是 PVC 的属主，所以 Pod 删除时，Kubernetes 会替你删除 PVC。
quiz.ephemeral-claim.explanations.pod:
  source: q2laq7
  linted: 7hxbsy
  text: PVC 随属主一起删除，卷随后也按回收策略删除。
quiz.who-mounts.stem:
  source: lf8dbh
  linted: kbl278
  text: 某个 StorageClass 使用 CSI 驱动，它的 PVC 都能很快绑定，唯独一个节点上的 Pod 挂载不了。你会先检查哪个部分？
quiz.who-mounts.options.node:
  source: ljlvay
  linted: zdt3ht
  text: 驱动在该节点上的 DaemonSet Pod
quiz.who-mounts.options.controller:
  source: bopsee
  linted: 1kjlmq
  text: 驱动的控制器
quiz.who-mounts.options.class:
  source: 4im5al
  linted: exprjp
  text: StorageClass
quiz.who-mounts.explanations.node:
  source: vt9yv5
  linted: w30avz
  text: kubelet 请求节点插件来挂载卷，而每个节点都有自己的插件实例。
quiz.who-mounts.explanations.controller:
  source: 8c9x0b
  linted: fi1a63
  text: 控制器负责创建卷，这一步显然没问题，而且它对所有节点都一样。
quiz.who-mounts.explanations.class:
  source: se7l8y
  linted: n4435u
  text: 卷创建出来，StorageClass 的任务就完成了，而且它对所有节点都一样。
quiz.empty-class.stem:
  source: 6twx58
  linted: e2t4ua
  text: '集群有默认的 StorageClass，某个 PVC 写的是 `storageClassName: ""`。它的卷可以从哪里来？'
quiz.empty-class.options.default:
  source: kz6frf
  linted: 38rzc7
  text: 由默认的 StorageClass 制备
quiz.empty-class.options.static:
  source: k9np0j
  linted: 8o9fo3
  text: 不属于任何 StorageClass 的现有卷
quiz.empty-class.options.any:
  source: gl25so
  linted: unmjng
  text: 任何还有空间的制备器
quiz.empty-class.explanations.default:
  source: lqddcv
  linted: dctlzs
  text: 只有省略这个字段时才会使用默认值，写空字符串是一种明确的选择。
quiz.empty-class.explanations.static:
  source: wz4e5j
  linted: jy43pu
  text: 空字符串会关闭动态制备，所以 PVC 要等一个事先准备好且与它匹配的卷。
quiz.empty-class.explanations.any:
  source: f2go55
  linted: 8v7o0l
  text: 一个 PVC 最多指定一个 StorageClass，也只有该 StorageClass 的制备器才会处理它。
quiz.read-the-claim.stem:
  source: b9tnfw
  linted: 8sretg
  text: |-
    一份来自其他集群的清单创建了 PVC 和挂载它的 Pod，两者都一直 `Pending`。

    ```text
    $ kubectl get pvc
    NAME   STATUS    VOLUME   CAPACITY   ACCESS MODES   STORAGECLASS   VOLUMEATTRIBUTESCLASS   AGE
    data   Pending                                      gp3            <unset>                 5m
    $ kubectl get storageclasses
    NAME                 PROVISIONER             RECLAIMPOLICY   VOLUMEBINDINGMODE      ALLOWVOLUMEEXPANSION   AGE
    standard (default)   rancher.io/local-path   Delete          WaitForFirstConsumer   false                  5m
    ```

    问题出在哪里？
quiz.read-the-claim.options.consumer:
  source: 1x5sgf
  linted: czydkw
  text: PVC 在等待第一个使用者
quiz.read-the-claim.options.class:
  source: lh12ss
  linted: bj775q
  text: 没有制备器负责 PVC 指定的类
quiz.read-the-claim.options.size:
  source: kldsyd
  linted: z47c3g
  text: PVC 没有申请容量
quiz.read-the-claim.explanations.consumer:
  source: 89rktx
  linted: p724u9
  text: 已经有 Pod 在用这个 PVC，而且那种绑定模式属于另一个 StorageClass，PVC 并没有指定它。
quiz.read-the-claim.explanations.class:
  source: 2juf5q
  linted: d5sqcv
  text: 这里没有名为 `gp3` 的 StorageClass。PVC 不指定时，才会使用默认的。
quiz.read-the-claim.explanations.size:
  source: xd69ln
  linted: ig3lvj
  text: '`CAPACITY` 是所绑定卷的容量，还没绑定的 PVC 这一列都是空的。'
quiz.read-the-owner.stem:
  source: cyqmbw
  linted: hlolrw
  text: |-
    应用原本能往挂载在 `/uploads` 的 `emptyDir` 里保存文件，换成云盘的 PVC 后就不行了。

    ```text
    $ kubectl exec gallery -- id -u
    101
    $ kubectl exec gallery -- ls -ld /uploads
    drwxr-xr-x    2 root     root          4096 Apr 22 12:00 /uploads
    ```

    怎样改才能解决？
quiz.read-the-owner.options.mode:
  source: c5mpte
  linted: b8zy1x
  text: 在 PVC 中申请 `ReadWriteMany`
quiz.read-the-owner.options.image:
  source: ixxv38
  linted: 3hjmz9
  text: 在 Dockerfile 中对 `/uploads` 执行 `chown`
quiz.read-the-owner.options.group:
  source: ed5b4i
  linted: 6gifvf
  text: 在 Pod 的安全上下文中设置 `fsGroup`
quiz.read-the-owner.explanations.mode:
  source: lik2yi
  linted: 8c6mhh
  text: 访问模式规定的是卷能挂载到哪里，而不是哪些 Linux 用户能写入。
quiz.read-the-owner.explanations.image:
  source: dwvpfl
  linted: uzjqcc
  text: 挂载会遮住镜像里的目录，它的属主和权限也就不起作用了。
quiz.read-the-owner.explanations.group:
  source: oi93g0
  linted: 5pere4
  text: 只有 root 能写这个目录。设置 `fsGroup` 后，kubelet 会给进程所在的一个组加上写权限。
quiz.rollout-waits-for-claim.stem:
  source: k5iavf
  linted: 9eybk7
  text: |-
    一个单副本的 Deployment 挂载了这个 PVC，其余设置都是默认值。第一个 Pod 运行正常，但更换镜像后，新 Pod 一直处于 `Pending` 状态。

    ```yaml
    kind: PersistentVolumeClaim
    spec:
      storageClassName: disk
      accessModes: [ReadWriteOncePod]
      resources:
        requests: { storage: 1Gi }
    ```

    问题出在哪里？
quiz.rollout-waits-for-claim.options.order:
  source: n6hm4r
  linted: 8ky9sa
  text: 旧 Pod 还在使用这个 PVC
quiz.rollout-waits-for-claim.options.bound:
  source: sflcam
  linted: is41kp
  text: PVC 与某个 Pod 的名字绑定了
quiz.rollout-waits-for-claim.options.volume:
  source: elv094
  linted: r4u4o0
  text: 存储类还没有创建第二个卷
quiz.rollout-waits-for-claim.explanations.order:
  source: enmvis
  linted: 5865x0
  text: 滚动更新要等新 Pod 就绪才停止旧 Pod，而新 Pod 得先拿到这个 PVC。改用 `Recreate` 策略就能解开死锁。
quiz.rollout-waits-for-claim.explanations.bound:
  source: wizujn
  linted: ek0ibk
  text: PVC 绑定的是卷，不是 Pod。旧 Pod 消失后，任何 Pod 都可以使用它。
quiz.rollout-waits-for-claim.explanations.volume:
  source: a1w541
  linted: o0bnag
  text: 存储类是为每个 PVC 创建卷，而不是为每个 Pod。第一个 Pod 启动时，这个 PVC 就已经有卷了。
quiz.why-no-volume.stem:
  source: hqdeem
  linted: 4rbr22
  text: PVC `{claim}` 一直得不到卷。显示制备器报告的错误信息。
quiz.why-no-volume.explanations.right:
  source: 0xpz70
  linted: nwgz59
  text: 制备器把失败记录为 PVC 的事件。这个 PVC 要求 `ReadWriteMany`，而该驱动的磁盘不支持。
quiz.why-no-volume.explanations.wrong:
  source: vkw0zh
  linted: mx7d8m
  text: PVC 的字段只说明它还在等待。Kubernetes 处理某个对象失败时，会在哪里报告？
quiz.will-it-survive.stem:
  source: a58s7t
  linted: rr9fab
  text: 同事想删除 PVC `{claim}`。显示决定其数据能否保留的那项设置。
quiz.will-it-survive.explanations.right:
  source: uiv1qf
  linted: re3oes
  text: 回收策略是 `Retain`，所以磁盘会保留。如果是 `Delete`，驱动就会在 PVC 删除时销毁磁盘。
quiz.will-it-survive.explanations.wrong:
  source: p4zhle
  linted: 2zta1o
  text: 这里涉及三个对象，它们的设置可能不同。查看代表磁盘本身的那个。
quiz.claim-from-elsewhere.stem:
  source: nllsuo
  linted: sic2yg
  text: 这个 PVC 在另一个集群里能用。让它在这里获得大小和访问模式都相同的卷。即使 PVC 被删除，数据也必须保留，而且明年还需要更多空间。
quiz.claim-from-elsewhere.explanations.right:
  source: lxjj7f
  linted: rgryf5
  text: 各个集群的存储类名称不同，所以要看设置来选。只有 `{class}` 既会保留卷，又允许扩容。
quiz.claim-from-elsewhere.explanations.wrong:
  source: 13i67n
  linted: dpk8gi
  text: 对比 PVC 的要求和这个集群提供的存储。列表里没有哪一项标为默认。
quiz.claim-from-elsewhere.explanations.deleted:
  source: ww56bb
  linted: rk07dc
  text: PVC 已绑定，但这个存储类的回收策略是 `Delete`，删除 PVC 就会销毁数据。
quiz.claim-from-elsewhere.explanations.fixed-size:
  source: l0de0o
  linted: yp541u
  text: PVC 已绑定，但这个存储类不允许扩容，明年卷就无法扩大。
quiz.locked-out.stem:
  source: c3v393
  linted: tzqnu5
  text: 让这个 Pod 能写入它的 PVC，同时仍以用户 {user} 运行。
quiz.locked-out.explanations.right:
  source: z71fu6
  linted: nn9cmd
  text: 新磁盘属于 root。设置 `fsGroup` 后，kubelet 会让某个组可以写入它，并把 Pod 的进程加入该组。
quiz.locked-out.explanations.wrong:
  source: 8r11hp
  linted: b38mmr
  text: 只有 root 能写入新磁盘。Pod 的 `securityContext` 里有一个字段，能让 kubelet 把磁盘交给某个组。
quiz.locked-out.explanations.claim:
  source: 5r0an5
  linted: w88lw9
  text: '`/data` 目录已经不在这个 PVC 上了，写在那里的文件不会存到它的磁盘里。'
misconceptions.once-means-one-pod.belief:
  source: p08pqw
  linted: d9a9u1
  text: ReadWriteOnce 只允许一个 Pod 使用卷。
misconceptions.once-means-one-pod.truth:
  source: 9xih8j
  linted: a4nsmt
  text: 它指的是一个节点。只允许一个 Pod 的模式是 ReadWriteOncePod。
misconceptions.retained-volume-returns.belief:
  source: djdn2r
  linted: st4os7
  text: 重建 PVC 后，它会重新绑定保留下来的卷。
misconceptions.retained-volume-returns.truth:
  source: 7xxsst
  linted: emrcv3
  text: 在你去掉 claimRef 中的 UID 之前，卷会一直处于 Released 状态。
misconceptions.class-governs-old-volumes.belief:
  source: 4qu9wv
  linted: gv01co
  text: 修改 StorageClass 的回收策略，就能保护它已有的卷。
misconceptions.class-governs-old-volumes.truth:
  source: 1y9upu
  linted: hc5i3s
  text: 每个卷都在创建时复制了一份回收策略，要改就得给 PersistentVolume 打补丁。
misconceptions.resize-goes-both-ways.belief:
  source: 2p1ue1
  linted: 1u3ifq
  text: 能扩容的卷也能缩小。
misconceptions.resize-goes-both-ways.truth:
  source: c3gdsi
  linted: nswq94
  text: Kubernetes 只能把卷扩大。
