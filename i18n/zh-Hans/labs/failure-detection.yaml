node-dies/task:
  source: tuj9cs
  linted: 2jhypu
  text: |-
    # 调整 Pod 重建的快慢

    Deployment `web` 只有一个 Pod，它所在的节点即将断电。先**预测**默认设置下会发生什么。

    这个速度对用户来说太慢了，但你也不想节点每重启一次就换一个 Pod。修改 `web.yaml`，在仍然只有一个 Pod 的前提下做到：

    - 如果节点一直不恢复，新 Pod 在 **200 秒**内就绪；
    - 如果节点在 **100 秒**后恢复，原来的 Pod 仍然保留。

    点击“提交配置”。检查时会分别制造这两种故障。
node-dies/steps.replaced:
  source: fk179y
  linted: yl595p
  text: '`web` 只有一个 Pod，它所在的节点即将断电，而且不会恢复。另一个节点还有空间。'
node-dies/steps.sooner, patient:
  source: 8ex7h6
  linted: 0fmq8j
  text: 节点一宕机，`web` 就要中断好几分钟。在 `web.yaml` 中添加容忍度：替代的 Pod 须在 200 秒内就绪，但节点只是重启 100 秒时不换 Pod。改好后点击“**提交配置**”。
node-dies/steps.noticed:
  source: ydmmaq
  linted: 7qs9nh
  text: 集群发现故障后，容忍时间才开始计算。kubelet 每 10 秒发送一次心跳，集群使用默认设置。
node-dies/steps.how:
  source: gtue0t
  linted: fmc898
  text: 最终，`web` 恢复了响应。
node-dies/predictions.noticed.ask:
  source: 2k7of2
  linted: usk6ge
  text: 故障发生多少秒后，节点会变为 NotReady？
node-dies/predictions.replaced.ask:
  source: pnwpz1
  linted: 300mlu
  text: 使用默认容忍度时，故障发生多少秒后，另一个节点上会有 Pod 就绪？
node-dies/predictions.how.ask:
  source: 46ek41
  linted: ib1k83
  text: 另一个节点上的 Pod 是怎么来的？
node-dies/predictions.how.options.moved:
  source: 5gdifv
  linted: gh64pe
  text: 原来的 Pod 迁移了过去
node-dies/predictions.how.options.new:
  source: x5j2qh
  linted: ow3xa3
  text: 新建了一个名称不同的 Pod
node-dies/predictions.how.options.both:
  source: yq02dm
  linted: eb03ld
  text: 复制了一份，原来的 Pod 也还在运行
node-dies/checks.noticed.title:
  source: ah4t52
  linted: i572xs
  text: 变为 NotReady 所需的时间
node-dies/checks.noticed.proves:
  source: 3w1r6v
  linted: 1f4yuy
  text: 节点控制器要等到连续 50 秒没有心跳。
node-dies/checks.replaced.title:
  source: sakrb5
  linted: m31do0
  text: 恢复所需的时间
node-dies/checks.replaced.proves:
  source: oyjn4f
  linted: ogz9m1
  text: 故障后一分钟内节点被打上污点，300 秒的容忍时间从这时才开始计算。
node-dies/checks.how.title:
  source: wxqqs0
  linted: titmxl
  text: 另一个节点上的 Pod
node-dies/checks.how.proves:
  source: jxjeor
  linted: slux5l
  text: Pod 不会迁移，而是由 ReplicaSet 新建一个。
node-dies/checks.sooner.title:
  source: k2u70u
  linted: qio8t2
  text: 新 Pod 在 200 秒内就绪
node-dies/checks.sooner.proves:
  source: 5p5g69
  linted: 3y9p59
  text: '`tolerationSeconds` 决定 Pod 在不可达的节点上停留多久。'
node-dies/checks.patient.title:
  source: wb1umj
  linted: n6wx2t
  text: 节点 100 秒后恢复时，原来的 Pod 仍然保留
node-dies/checks.patient.proves:
  source: gczlye
  linted: ytehwp
  text: 容忍时间足够长，就不会因为短暂的故障而重建 Pod。
node-dies/messages.replaced.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
node-dies/messages.replaced.next:
  source: 3bj299
  linted: xknnb2
  text: 把两段延迟加起来：发现故障的时间，以及 Pod 默认的容忍时间。
node-dies/messages.noticed.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
node-dies/messages.noticed.next:
  source: ymlunk
  linted: lupdpq
  text: kubelet 每 10 秒续约一次 Lease，但节点控制器允许连续丢失大约五次心跳。
node-dies/messages.noticed/at-once.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
node-dies/messages.noticed/at-once.next:
  source: 9un6m7
  linted: 78rwfn
  text: 节点断了电，没法上报自己的故障。心跳每 10 秒一次，节点控制器会等上好几次。
node-dies/messages.replaced/when-noticed.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
node-dies/messages.replaced/when-noticed.next:
  source: yo8mmq
  linted: mmkhld
  text: 发现故障时只是打上污点。默认情况下，Pod 还会再容忍 300 秒。
node-dies/messages.replaced/toleration-only.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
node-dies/messages.replaced/toleration-only.next:
  source: 718usz
  linted: zgxidh
  text: 这 300 秒从打上污点时算起，还要加上发现故障的时间。
node-dies/messages.how/moved.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
node-dies/messages.how/moved.next:
  source: k57aeo
  linted: 3usm9v
  text: Pod 在整个生命周期内都绑定在同一个节点上。想想 Pod 被驱逐后，ReplicaSet 会做什么。
node-dies/messages.how/both.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
node-dies/messages.how/both.next:
  source: phtemz
  linted: p0yi8p
  text: 节点一断电，原来的 Pod 就停了，它的对象也已标记为待删除。想想 ReplicaSet 这时会做什么。
node-dies/messages.sooner.expected:
  source: 0k536t
  linted: 7cc6w8
  text: 节点故障 200 秒后已有新 Pod
node-dies/messages.sooner.observed:
  source: b2bcp1
  linted: kuq1wp
  text: 还没有就绪的新 Pod
node-dies/messages.sooner.happened:
  source: rboetz
  linted: lax1ga
  text: 节点断电 200 秒后，仍没有替代的 Pod 就绪。
node-dies/messages.sooner.next:
  source: cn4nd5
  linted: m4bnto
  text: 查看 `kubectl describe pod` 输出中的 Tolerations。再加上发现故障的时间，并给新 Pod 留出启动时间。
node-dies/messages.other-taint.expected:
  source: 0k536t
  linted: 7cc6w8
  text: 节点故障 200 秒后已有新 Pod
node-dies/messages.other-taint.observed:
  source: qwj03v
  linted: al07hj
  text: 没有新 Pod，容忍度针对的是另一个污点
node-dies/messages.other-taint.happened:
  source: rboetz
  linted: lax1ga
  text: 节点断电 200 秒后，仍没有替代的 Pod 就绪。
node-dies/messages.other-taint.next:
  source: wolpr9
  linted: 233qj5
  text: 没有心跳的节点会带上 `node.kubernetes.io/unreachable` 污点。把它与你的容忍度中的键对比一下。
node-dies/messages.patient.expected:
  source: 71i4ja
  linted: o7lait
  text: 节点 100 秒后恢复时，还是原来的 Pod
node-dies/messages.patient.observed:
  source: efqwpf
  linted: fnpl94
  text: 节点还没恢复，Pod 就被驱逐了
node-dies/messages.patient.happened:
  source: e9nrh9
  linted: rnksyf
  text: 节点在 100 秒后恢复，但 Pod 已被驱逐。
node-dies/messages.patient.next:
  source: cgxqv3
  linted: ky04x7
  text: 节点是什么时候被打上污点的？之后又过了多久才恢复？
node-dies/messages.sooner/fields.expected:
  source: 0k536t
  linted: 7cc6w8
  text: 节点故障 200 秒后已有新 Pod
node-dies/messages.sooner/fields.observed:
  source: itgfty
  linted: qw42zd
  text: 发现故障用去 50 秒后，Pod 还会容忍节点不可达 {seconds} 秒
node-dies/messages.sooner/fields.happened:
  source: 35e7vc
  linted: 13zzz2
  text: 发现故障后，Pod 还会在宕机的节点上停留 {seconds} 秒。
node-dies/messages.sooner/fields.next:
  source: cn4nd5
  linted: m4bnto
  text: 查看 `kubectl describe pod` 输出中的 Tolerations。再加上发现故障的时间，并给新 Pod 留出启动时间。
node-dies/messages.patient/fields.expected:
  source: 434ro7
  linted: vif8ch
  text: 节点 100 秒后恢复时，原来的 Pod 仍然保留
node-dies/messages.patient/fields.observed:
  source: ueipi9
  linted: 32jyu2
  text: Pod 只容忍 {seconds} 秒
node-dies/messages.patient/fields.happened:
  source: tbfk24
  linted: gdhldx
  text: 发现故障 {seconds} 秒后 Pod 就会被驱逐，等不到节点恢复。
node-dies/messages.patient/fields.next:
  source: cgxqv3
  linted: ky04x7
  text: 节点是什么时候被打上污点的？之后又过了多久才恢复？
node-dies/messages.sooner/spare.expected:
  source: 3veioa
  linted: 6dydus
  text: 只有 web 的那个 Pod
node-dies/messages.sooner/spare.observed:
  source: sl3vne
  linted: ybgg3h
  text: 你的文件多加了一个 Pod
node-dies/messages.sooner/spare.happened:
  source: 4cctrc
  linted: r9do3a
  text: 除了 `web` 的 Pod，你的文件还运行了别的 Pod。
node-dies/messages.sooner/spare.next:
  source: 1nkque
  linted: pzu1tv
  text: 从 `web.yaml` 中删掉另一个工作负载。只靠容忍度就能同时满足两个时间要求。
node-dies/story.lost:
  source: 41metg
  linted: 8fuyby
  text: 节点断电
node-dies/story.back:
  source: 7vhw64
  linted: k86pq0
  text: 节点恢复
node-dies/story.NodeTainted:
  source: a3xhlh
  linted: ecjlrf
  text: 节点被打上污点 {taints}
node-dies/story.TaintNotTolerated:
  source: miekzq
  linted: 3kcldz
  text: Pod 的容忍时间用完
node-dies/hints.0:
  source: ev1bmp
  linted: k06pqo
  text: 延迟分为两段，第二段由 Pod 模板控制。
node-dies/hints.1:
  source: amuzwe
  linted: 55s2a7
  text: 为 `node.kubernetes.io/unreachable` 添加效果为 `NoExecute` 的容忍度。容忍时间加上 50 秒，必须落在两个时限之间。
node-dies/hints.2:
  source: 7w5ikv
  linted: pajynb
  text: '在 Pod 模板的 spec 中添加：`tolerations: [{ key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 90 }]`'
which-command/task:
  source: yp3jhe
  linted: kziy8d
  text: |-
    # 诊断拒绝写入的集群

    节点都已就绪，应用也在运行，但任何变更都会失败，连 `kubectl create configmap try` 都被拒绝。

    找到一条能显示原因的命令，并**修复集群**，让它重新接受写入。`etcdctl` 已经配置好了。

    附加题会问故障的原因，以及哪些诊断命令真的存在。其中三条命令出自一篇旧的 wiki 页面，保存在 `note.txt` 里。
which-command/steps.found:
  source: 64xokf
  linted: j79ahn
  text: 节点都已就绪，`web` 也在运行，同事们却什么都部署不了。自己创建一个对象试试，看是哪个组件在拒绝。
which-command/steps.writes-again:
  source: bkpn5w
  linted: sbajkt
  text: |-
    旧的修订版本占满了 etcd 的配额，触发了告警。用 `etcdctl` 恢复写入：`compact` 丢弃指定修订版本之前的历史，`defrag` 释放空闲空间，`alarm` 管理告警。

    `etcdctl endpoint status -w json`
which-command/steps.cause:
  source: 1vll5b
  linted: qx7v89
  text: 向同事总结一下这次故障。
which-command/steps.commands:
  source: 9l4oik
  linted: 3gu5a1
  text: 旧的 wiki 页面 `note.txt` 推荐了几条排障命令。趁还没人照着做，先核实一下。
which-command/predictions.commands.ask:
  source: 8bhk1l
  linted: d4cwzc
  text: 下列哪些命令真的存在？
which-command/predictions.commands.options.kubeadm-node:
  source: 3257k2
  linted: 8alax0
  text: kubeadm node
which-command/predictions.commands.options.kubeadm-check:
  source: s1vrl4
  linted: rxnudd
  text: kubeadm check
which-command/predictions.commands.options.kubeadm-diagnostics:
  source: dmcvcn
  linted: bqrh9t
  text: kubeadm-diagnostics
which-command/predictions.commands.options.readyz:
  source: 76wiyo
  linted: xd9l6u
  text: kubectl get --raw '/readyz?verbose'
which-command/predictions.commands.options.alarm-list:
  source: urnlz5
  linted: pr465f
  text: etcdctl alarm list
which-command/predictions.commands.options.exists:
  source: p8glmw
  linted: 7it7up
  text: 存在
which-command/predictions.cause.ask:
  source: tqv9gv
  linted: 1p19nn
  text: 写入为什么失败？
which-command/predictions.cause.options.api-server:
  source: wa41cf
  linted: krec9p
  text: API 服务器崩溃了
which-command/predictions.cause.options.space:
  source: l83lui
  linted: ej6dd5
  text: etcd 的空间用完了
which-command/predictions.cause.options.rights:
  source: sw2z5w
  linted: 2c39o0
  text: 你的权限被收回了
which-command/checks.commands.title:
  source: lnny5z
  linted: neqryh
  text: 哪些命令真的存在
which-command/checks.commands.proves:
  source: 8kaf09
  linted: 1ine71
  text: kubeadm 没有监控命令。API 服务器和 etcd 各自报告自己的健康状态。
which-command/checks.cause.title:
  source: f0vqhx
  linted: peua8o
  text: 故障原因
which-command/checks.cause.proves:
  source: 4qyoqi
  linted: c6p3oz
  text: etcd 达到了配额，API 服务器只是把它的报错传了回来。
which-command/checks.found.title:
  source: pe0pmf
  linted: mu56oi
  text: 你已用命令显示出原因
which-command/checks.found.proves:
  source: 4g963u
  linted: 071jpe
  text: 写入失败的报错和 etcd 的告警列表都指出了空间不足。
which-command/checks.writes-again.title:
  source: 3d7n8e
  linted: wffa6w
  text: 集群能接受写入
which-command/checks.writes-again.proves:
  source: 30g28t
  linted: ay0zuw
  text: 压缩丢弃历史版本，碎片整理缩小文件，最后再解除告警。
which-command/checks.nothing-lost.title:
  source: k5n5fy
  linted: 481xzi
  text: Deployment web 仍然存在，spec 没有改动
which-command/checks.nothing-lost.proves:
  source: k7w6qz
  linted: o945sa
  text: 占用空间的是历史版本，所以不必删除任何现有对象。
which-command/messages.commands.expected:
  source: bgtkz0
  linted: dp2g0p
  text: '{total} 项全部答对'
which-command/messages.commands.observed:
  source: 9zbmxq
  linted: y98y3x
  text: 答对 {right} 项；对于“{row}”，你的答案：{answered}
which-command/messages.commands.next:
  source: vh5sx7
  linted: xi3xgd
  text: 执行这条命令，看看是否报“unknown command”或“not found”。
which-command/messages.commands/invented.expected:
  source: bgtkz0
  linted: dp2g0p
  text: '{total} 项全部答对'
which-command/messages.commands/invented.observed:
  source: 9zbmxq
  linted: y98y3x
  text: 答对 {right} 项；对于“{row}”，你的答案：{answered}
which-command/messages.commands/invented.next:
  source: ems2n6
  linted: 983xjs
  text: kubeadm 负责安装和升级集群，不负责监控。到节点上试试这条命令，例如 `ssh worker-1 kubeadm node`。
which-command/messages.cause/api-server.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
which-command/messages.cause/api-server.next:
  source: gl9sgy
  linted: zprbvx
  text: API 服务器仍能处理读请求。创建一个 ConfigMap，把报错读到最后。
which-command/messages.cause/rights.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
which-command/messages.cause/rights.next:
  source: 01o02p
  linted: vmz0fh
  text: 没有权限时，报的是“Forbidden”错误。创建一个 ConfigMap，对比一下它的报错。
which-command/messages.found.expected:
  source: fvf7b5
  linted: kms2wc
  text: 某条命令的输出中显示了原因
which-command/messages.found.observed:
  source: lj1grq
  linted: yaq62h
  text: 目前输入了 {found} 条命令，都没有显示原因
which-command/messages.found.happened:
  source: x9ol8d
  linted: pi86q6
  text: 还没有哪条命令显示出写入失败的原因。
which-command/messages.found.next:
  source: urnit1
  linted: 3xk4bu
  text: 试着创建一个对象，或者执行 `etcdctl alarm list`。
which-command/messages.writes-again.expected:
  source: zj2sy3
  linted: hjnnyk
  text: 能够创建 ConfigMap
which-command/messages.writes-again.observed:
  source: 138u81
  linted: j0ekxl
  text: 被拒绝：{found}
which-command/messages.writes-again.happened:
  source: vqz0n0
  linted: ojng2w
  text: 集群拒绝创建新的 ConfigMap。
which-command/messages.writes-again.next:
  source: qz7jxy
  linted: acqz9i
  text: 运行 `etcdctl alarm list` 和 `etcdctl endpoint status -w table`。还有告警吗？数据库有多大？
which-command/messages.only-disarmed.expected:
  source: zj2sy3
  linted: hjnnyk
  text: 能够创建 ConfigMap
which-command/messages.only-disarmed.observed:
  source: 138u81
  linted: j0ekxl
  text: 被拒绝：{found}
which-command/messages.only-disarmed.happened:
  source: 9joyqb
  linted: 33q0om
  text: 告警解除了，可一写入就又触发了。
which-command/messages.only-disarmed.next:
  source: 95bc8o
  linted: ipnuva
  text: 再执行一次 `etcdctl alarm list`，并用 `etcdctl endpoint status -w table` 查看数据库大小。告警为什么又出现了？
which-command/messages.not-compacted.expected:
  source: zj2sy3
  linted: hjnnyk
  text: 能够创建 ConfigMap
which-command/messages.not-compacted.observed:
  source: 138u81
  linted: j0ekxl
  text: 被拒绝：{found}
which-command/messages.not-compacted.happened:
  source: 1981rn
  linted: gwuruj
  text: 数据库整理过碎片了，但仍然是满的。
which-command/messages.not-compacted.next:
  source: njl6z2
  linted: lkckrw
  text: 用 `etcdctl endpoint status -w table` 查看数据库大小。碎片整理只能释放已经空闲的空间。
which-command/messages.still-armed.expected:
  source: zj2sy3
  linted: hjnnyk
  text: 能够创建 ConfigMap
which-command/messages.still-armed.observed:
  source: 138u81
  linted: j0ekxl
  text: 被拒绝：{found}
which-command/messages.still-armed.happened:
  source: smqdbk
  linted: b5sw0x
  text: 数据库已压缩并整理了碎片，但 etcd 仍然拒绝写入。
which-command/messages.still-armed.next:
  source: wxysez
  linted: qug129
  text: 现在又有空间了。`etcdctl alarm list` 输出了什么？
which-command/messages.nothing-lost.expected:
  source: geidc6
  linted: pktizv
  text: Deployment web 仍然存在
which-command/messages.nothing-lost.observed:
  source: 8e0c3v
  linted: 904vbn
  text: 它已被删除
which-command/messages.nothing-lost.happened:
  source: b2nn7w
  linted: t4oyg2
  text: Deployment `web` 被删除了。
which-command/messages.nothing-lost.next:
  source: y084ra
  linted: krx3l3
  text: 删除对象并不会清除它们的历史版本。重新开始，改用压缩历史的办法。
which-command/milestones.compacted.gained:
  source: 2ftr9j
  linted: u6qzw8
  text: 该修订版本之前的历史已丢弃，但数据库文件并没有变小。
which-command/hints.0:
  source: mgn099
  linted: tlrydn
  text: 把 `kubectl create` 的报错读到最后。它来自哪个组件？
which-command/hints.1:
  source: q6r2uy
  linted: zj8zw7
  text: etcd 会一直保留历史版本，直到压缩为止。压缩之后，再整理数据库碎片、解除告警。
which-command/hints.2:
  source: esabk9
  linted: stlifo
  text: 用 `etcdctl endpoint status -w json` 查到修订号，然后依次执行 `etcdctl compact REVISION`、`etcdctl defrag --cluster` 和 `etcdctl alarm disarm`。
which-command/simplified.0:
  source: 95lf6j
  linted: 5xdk71
  text: 这里的配额只有 300 kB，写几次就能写满。默认值是 2 GiB。
quiz.after-loss.stem:
  source: pyb2k9
  linted: dkz090
  text: 某个 Deployment 只有一个 Pod，它所在的节点断电后再也没有恢复。10 分钟后，有什么在运行？
quiz.after-loss.options.moved:
  source: 9j197z
  linted: mhwi0l
  text: 原来的 Pod，在另一个节点上
quiz.after-loss.options.new:
  source: aes0k4
  linted: 3ss2i8
  text: 重建的新 Pod，在另一个节点上
quiz.after-loss.options.lost:
  source: zalmvo
  linted: m9qdw8
  text: 什么也没有，要等节点恢复
quiz.after-loss.explanations.moved:
  source: o3gsfn
  linted: mw9x5w
  text: Pod 在整个生命周期内都绑定在同一个节点上，它的容器已经随节点一起停止了。
quiz.after-loss.explanations.new:
  source: nh0vst
  linted: 1epiwj
  text: 旧 Pod 在大约 350 秒后被驱逐，ReplicaSet 随即创建新 Pod。
quiz.after-loss.explanations.lost:
  source: nf1iyz
  linted: ptg2lz
  text: Deployment 并不依赖那个节点。Pod 一被驱逐，它的 ReplicaSet 就会重建。
quiz.bare.stem:
  source: i6v0ek
  linted: mr5h80
  text: 你用 `kubectl run` 创建了一个 Pod，随后它所在的节点发生永久故障。应用会怎样？
quiz.bare.options.lost:
  source: kguk8z
  linted: 5toey9
  text: 一直中断，直到你重新创建
quiz.bare.options.new:
  source: 2zwft6
  linted: ouf0s9
  text: 被驱逐后在另一个节点上重新启动
quiz.bare.options.later:
  source: dd664a
  linted: 58kywb
  text: 删除 Node 对象后重新启动
quiz.bare.explanations.lost:
  source: 8tvwt9
  linted: cd01o5
  text: 新 Pod 由属主创建，而裸 Pod 没有属主。
quiz.bare.explanations.new:
  source: f4g4k1
  linted: 12ajza
  text: 驱逐只是删除 Pod，并没有控制器会另建一个。
quiz.bare.explanations.later:
  source: l4g8ih
  linted: t4xr2a
  text: 删除 Node 会连同上面的 Pod 一起移除，但裸 Pod 不会重建。
quiz.twenty-seconds.stem:
  source: y9nwpu
  linted: uzuf85
  text: 某个节点断电了。20 秒后，它在 `kubectl get nodes` 中如何显示？
quiz.twenty-seconds.options.not-ready:
  source: p1bvpx
  linted: a2czbk
  text: 显示为 NotReady
quiz.twenty-seconds.options.gone:
  source: 48svt4
  linted: dxgrrt
  text: 已不在列表中
quiz.twenty-seconds.options.ready:
  source: cc3bt7
  linted: 2aj7cu
  text: 显示为 Ready
quiz.twenty-seconds.explanations.not-ready:
  source: kki86v
  linted: ea1231
  text: 连续 50 秒没有心跳，节点控制器才会修改节点的状态条件。
quiz.twenty-seconds.explanations.gone:
  source: cabkxz
  linted: e24rhw
  text: 不管机器是否在运行，Node 对象只要不删除就一直存在。
quiz.twenty-seconds.explanations.ready:
  source: w59krz
  linted: vu8d7b
  text: 50 秒的宽限期还没结束，所以仍以最后一次上报的状态为准。
quiz.two-minutes.stem:
  source: vr546k
  linted: vr2gko
  text: 某个节点两分钟前发生故障，现在是 NotReady。默认设置下，上面某个 Deployment 的 Pod 怎么样了？
quiz.two-minutes.options.waits:
  source: l2busc
  linted: r9cjwo
  text: 仍在列表中，还没有新 Pod 替换它
quiz.two-minutes.options.replaced:
  source: s360js
  linted: 6lqfp4
  text: 已经被新 Pod 替换
quiz.two-minutes.options.moved:
  source: i5ae4f
  linted: akpo0l
  text: 已经迁移到健康的节点
quiz.two-minutes.explanations.waits:
  source: 2ghvnn
  linted: s2al00
  text: Pod 会容忍 unreachable 污点 300 秒，因为节点也许只是在重启。
quiz.two-minutes.explanations.replaced:
  source: u2pvsf
  linted: r8f0jq
  text: 那需要大约 350 秒：发现故障 50 秒，再容忍 300 秒。
quiz.two-minutes.explanations.moved:
  source: ekkheb
  linted: km6ml4
  text: Pod 从不更换节点。容忍时间用完后，这个 Pod 会被驱逐，再由新 Pod 替换。
quiz.kubelet-stopped.stem:
  source: i0ghyb
  linted: 9si6oq
  text: 你只停掉了某个节点的 kubelet，节点随后变为 NotReady。它的容器还在运行吗？
quiz.kubelet-stopped.options.stopped:
  source: 9y80qu
  linted: ck06qu
  text: 不在，随 kubelet 一起停了
quiz.kubelet-stopped.options.runs:
  source: xk2efm
  linted: 8wnl0e
  text: 还在，仍在原节点上
quiz.kubelet-stopped.options.restarted:
  source: y76uey
  linted: hmi0mc
  text: 还在，但换到了另一个节点
quiz.kubelet-stopped.explanations.stopped:
  source: 4x49sq
  linted: 62roi5
  text: 容器是由容器运行时运行的，没有 kubelet，它也能继续工作。
quiz.kubelet-stopped.explanations.runs:
  source: ve4dde
  linted: zcs8ss
  text: NotReady 表示收不到心跳，运行时和其中的容器并不受影响。
quiz.kubelet-stopped.explanations.restarted:
  source: dw6zne
  linted: 5s8hcv
  text: 容器不会迁移，而且要等容忍时间用完，才会创建新 Pod。
quiz.stateful-set.stem:
  source: q3v5q8
  linted: ox7xwy
  text: StatefulSet 的 Pod `db-0` 所在的节点断电了。接下来的 10 分钟里，StatefulSet 会怎么做？
quiz.stateful-set.options.replaced:
  source: aokmyp
  linted: nrk7xc
  text: 在别处新建一个 db-0
quiz.stateful-set.options.twice:
  source: wmt5nc
  linted: vyg9ou
  text: 创建 db-1 来接替
quiz.stateful-set.options.waits:
  source: 0408pn
  linted: 3w0yla
  text: 一直等待，不创建 Pod
quiz.stateful-set.explanations.replaced:
  source: nbdg49
  linted: 97by4q
  text: 旧 Pod 可能还在运行，两个 Pod 共用一个身份，可能损坏数据。
quiz.stateful-set.explanations.twice:
  source: vtpwpu
  linted: 67kh3z
  text: 每个序号都是独立的身份，所以 `db-1` 代替不了 `db-0`。
quiz.stateful-set.explanations.waits:
  source: dkjn34
  linted: z2f3ls
  text: 在节点恢复或管理员确认故障之前，这个名称一直被占用。
quiz.everybody-silent.stem:
  source: p85fu4
  linted: 2aj9ev
  text: 控制平面同时与所有节点失联。10 分钟后，它对这些节点上的 Pod 做了什么？
quiz.everybody-silent.options.kept:
  source: wcy098
  linted: b44f3f
  text: 全部原样保留
quiz.everybody-silent.options.evicted:
  source: b85fuo
  linted: coy5z3
  text: 全部一起驱逐
quiz.everybody-silent.options.half:
  source: tbr3pa
  linted: hvlroz
  text: 驱逐了容忍时间已用完的那些
quiz.everybody-silent.explanations.kept:
  source: nvu4ox
  linted: 6fqhe0
  text: 问题最可能出在控制平面自己的连接上，所以驱逐会停止，直到有节点恢复上报。
quiz.everybody-silent.explanations.evicted:
  source: iq1wyn
  linted: e5po55
  text: 那样的话，一次网络故障就可能毁掉正常的集群，所以节点控制器会暂缓驱逐。
quiz.everybody-silent.explanations.half:
  source: lc60df
  linted: 77262z
  text: 容忍时间从打上 NoExecute 污点时算起，而所有节点都不可达时，不会打这个污点。
quiz.patience.stem:
  source: 807bjv
  linted: 4qu8yg
  text: 某个 Pod 对 `node.kubernetes.io/unreachable` 的容忍时间是 {tolerationSeconds} 秒。节点断电后大约多少秒，它会被驱逐？
quiz.patience.explanations.right:
  source: 6ra2hy
  linted: ojdr05
  text: 发现故障大约要 50 秒，之后 {tolerationSeconds} 秒的容忍时间才开始计算。
quiz.patience.explanations.wrong:
  source: hx836f
  linted: wphm6d
  text: 把节点控制器发现故障所需的时间，与 Pod 的容忍时间加起来。
quiz.patience.explanations.failure-detection/noticed-at-once:
  source: 69ybkz
  linted: gwlc8b
  text: 容忍时间从打上污点时算起，那时故障已经发生了大约 50 秒。
quiz.patience.explanations.failure-detection/replaced-when-noticed:
  source: zy01m0
  linted: w58czy
  text: 节点在 50 秒后被打上污点，但 Pod 还会留到容忍时间用完。
quiz.back-in-time.stem:
  source: 7dlxwm
  linted: rvxxt1
  text: 某个节点重启，期间有 {awaySeconds} 秒不可达。默认设置下，之后在它上面运行的是你的 Deployment 的哪些 Pod？
quiz.back-in-time.options.new:
  source: b4b8ug
  linted: ppq70p
  text: 替换了旧 Pod 的新 Pod
quiz.back-in-time.options.same:
  source: 61v3z6
  linted: s8vyxa
  text: 重启前就在这里运行的那些 Pod
quiz.back-in-time.options.both:
  source: vv5rsu
  linted: 2nx5wj
  text: 旧 Pod，同时别处还有替换它们的新 Pod
quiz.back-in-time.explanations.new:
  source: ifc2fx
  linted: qq1x2l
  text: 大约 350 秒后才会驱逐，而节点早在那之前就恢复了。
quiz.back-in-time.explanations.same:
  source: 4gcvrz
  linted: s6zna5
  text: 容忍时间还没用完，所以 kubelet 会重启原来那些 Pod 的容器。
quiz.back-in-time.explanations.both:
  source: whv6lv
  linted: m9glem
  text: 发生驱逐之后，ReplicaSet 才会创建新 Pod，而节点在那之前就恢复了。
quiz.health.stem:
  source: xjkcn1
  linted: wh82e5
  text: etcd 宕机了。你直接访问某个节点上 kubelet 的 `/healthz`，它会报告什么？
quiz.health.options.ill:
  source: 13e4gj
  linted: bgnvo7
  text: 集群不健康
quiz.health.options.silent:
  source: 43rq72
  linted: v40vvm
  text: 没有响应，因为它也停了
quiz.health.options.well:
  source: 410qkl
  linted: 1lqmdj
  text: kubelet 是健康的
quiz.health.explanations.ill:
  source: 3v1j9d
  linted: alh83c
  text: 这个接口只反映 kubelet 自身，不检查 etcd 或其他节点。
quiz.health.explanations.silent:
  source: 8k0j4d
  linted: 8dq298
  text: 控制平面不可用时，kubelet 仍会继续运行，继续管理自己的容器。
quiz.health.explanations.well:
  source: f9aa4o
  linted: vglxqt
  text: kubelet 本身工作正常，而这个接口只检查这一点。
quiz.kubeadm.stem:
  source: aj7irw
  linted: mnr9y0
  text: 有篇博客说，在节点上执行 `kubeadm node` 就能检查节点的健康状态。这条命令会输出什么？
quiz.kubeadm.options.unknown:
  source: 8c2x70
  linted: sdsgdp
  text: 命令不存在的报错
quiz.kubeadm.options.checks:
  source: dujzb7
  linted: 20718j
  text: 节点的各项状态条件
quiz.kubeadm.options.asks:
  source: rgy46o
  linted: kqewxj
  text: 要求输入节点名称的提示
quiz.kubeadm.explanations.unknown:
  source: ogb2ec
  linted: 5omq18
  text: kubeadm 能安装、加入和升级节点，但没有监控节点的命令。
quiz.kubeadm.explanations.checks:
  source: gepkh6
  linted: vi6ojn
  text: 节点的状态条件记录在 Node 对象里，用 `kubectl describe node` 查看。
quiz.kubeadm.explanations.asks:
  source: fphi0g
  linted: ucuswa
  text: kubeadm 没有 `node` 命令，所以会直接报错，不会要求输入任何内容。
quiz.faster.stem:
  source: hxfoon
  linted: pdg4ip
  text: 你需要让应用的 Pod 在节点故障后更快重建，应该修改什么？
quiz.faster.options.command:
  source: v8ouaf
  linted: yrk0ct
  text: kubeadm 中的节点检查间隔
quiz.faster.options.toleration:
  source: awj963
  linted: hlqbbi
  text: Pod 模板中的容忍度
quiz.faster.options.probe:
  source: 55p5wt
  linted: jaxxvx
  text: 容器的存活探针
quiz.faster.explanations.command:
  source: yza0wf
  linted: xquo6p
  text: kubeadm 不监控节点。延迟主要来自 Pod 的容忍度。
quiz.faster.explanations.toleration:
  source: k1h85h
  linted: ac4xw0
  text: 针对 unreachable 污点的 `tolerationSeconds` 默认是 300，每个 Pod 都可以自行设置。
quiz.faster.explanations.probe:
  source: qzjs56
  linted: 68a86p
  text: 探测由同一节点上的 kubelet 执行，节点一故障，探测也就停了。
misconceptions.containers-move.belief:
  source: atumip
  linted: 651c92
  text: 节点故障后，上面的容器会迁移到其他节点。
misconceptions.containers-move.truth:
  source: uppb95
  linted: 11v97u
  text: Pod 从不迁移，而是由属主创建新的。裸 Pod 不会重建。
misconceptions.noticed-at-once.belief:
  source: 60syit
  linted: o22hth
  text: 集群能立即发现节点故障。
misconceptions.noticed-at-once.truth:
  source: dqqoct
  linted: yyb9zt
  text: 故障节点没法上报。节点控制器要等到连续 50 秒没有心跳。
misconceptions.replaced-when-noticed.belief:
  source: h7u5vk
  linted: 5l6hfr
  text: 节点一变成 NotReady，上面的 Pod 就会重建。
misconceptions.replaced-when-noticed.truth:
  source: afnt5v
  linted: op6uza
  text: 默认情况下，节点不可达后，Pod 还会再容忍 300 秒。
misconceptions.silent-means-dead.belief:
  source: lpgn5x
  linted: xqwbus
  text: 节点是 NotReady，说明上面的应用已经停了。
misconceptions.silent-means-dead.truth:
  source: f3okzz
  linted: 2yta92
  text: 控制平面可能只是与 kubelet 失联了，容器仍在运行。
misconceptions.all-kinds-alike.belief:
  source: jsra1o
  linted: e7hd6u
  text: 故障节点上的所有 Pod 都以同样的方式重建。
misconceptions.all-kinds-alike.truth:
  source: n4hzlm
  linted: tz829b
  text: 这取决于属主。StatefulSet 会等待确认，DaemonSet 则保持每个节点一个 Pod。
misconceptions.eviction-knows-no-doubt.belief:
  source: v8c0yj
  linted: 2d6wf5
  text: 所有不可达节点上的 Pod 会同时被驱逐。
misconceptions.eviction-knows-no-doubt.truth:
  source: d7dhtu
  linted: n9exiy
  text: 驱逐有速率限制。可用区的大部分节点或整个集群不可达时，驱逐会减速或停止。
misconceptions.one-health.belief:
  source: uth5jt
  linted: p2b92s
  text: 一项健康检查就能覆盖整个集群。
misconceptions.one-health.truth:
  source: yhansb
  linted: 3zlrxf
  text: API 服务器、etcd 和每个 kubelet 都有各自的健康检查。
misconceptions.kubeadm-watches.belief:
  source: dx1jkl
  linted: l10oh6
  text: kubeadm 有监控节点和集群的命令。
misconceptions.kubeadm-watches.truth:
  source: dhdipo
  linted: 1ccgu4
  text: kubeadm 负责安装和升级集群。检查集群的健康状态要用 kubectl 和 etcdctl。
misconceptions.back-means-anew.belief:
  source: fdiowo
  linted: xtevnv
  text: 节点短暂不可达，恢复后上面就没有 Pod 了。
misconceptions.back-means-anew.truth:
  source: iw5b31
  linted: b2244m
  text: 只要在容忍时间用完之前恢复，节点上的 Pod 就都会保留。
