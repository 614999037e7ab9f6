task:
  source: mezjvd
  linted: coh6a3
  text: |-
    <<report>>

    <<description>>用户发送的请求如下：

    ```sh
    <<request>>
    ```

    <<goal>>完成标准：

    - 每个请求都成功，每个工作负载的所有副本都已更新且可用。
    - 例行维护会排空、重启工作节点，并替换所有 Pod；维护之后上一条依然成立。排空时会使用 `--force` 和 `--delete-emptydir-data`。
    - 数据还在，各项防护措施也还在：NetworkPolicy、Secret、严格限定的权限、探针、资源请求和资源限制、配额、安全设置、干扰预算以及副本数。其中设错的值可以改正，但不能移除或绕过防护措施。

    满足这些条件的修复都算数，无论是完成最近的变更，还是撤销它。目前没有变更冻结，也没有正在进行的维护，而且这个应用优先于其他工作负载。
goals.oneCause:
  source: 92q4up
  linted: q3amdv
  text: 找出问题并修复。
goals.twoCauses:
  source: wz213e
  linted: 78j462
  text: 找出问题并修复。可能还有第二个故障，它也许被第一个掩盖了，也许还没有被用户察觉。
goals.twoCausesAdvice:
  source: tj71lk
  linted: 5jiy4e
  text: 故障可能不止一个。
assigned.title:
  source: c8wfth
  linted: k4h2yu
  text: 你的专属故障演练
assigned.task:
  source: t6i6db
  linted: f9tzkq
  text: 每位学员拿到的故障演练都不一样。在本目录下运行 `workbook shell --learner NAME`，即可查看工单并打开集群，名字用你在学员名单上的姓名或登录名。shell 会把名字记入 `workbook.yaml`，所以这个参数只需指定一次。交作业时要带上这个文件。
symptoms.errors.title:
  source: skvuvy
  linted: yo3n9l
  text: <<name>>报错
symptoms.errors.report:
  source: unb3k5
  linted: 8ysanu
  text: <<name>>的用户每次请求都会收到错误。
symptoms.timeouts.title:
  source: mtuf3h
  linted: y3ya6u
  text: <<name>>请求超时
symptoms.timeouts.report:
  source: k4o2ff
  linted: 0btsal
  text: <<name>>的用户每次请求都要等上几秒，最后还是失败。
symptoms.outage.title:
  source: esv575
  linted: 5k2eub
  text: <<name>>不可用
symptoms.outage.report:
  source: 65vqxe
  linted: x7rr6j
  text: 所有请求都失败，用户无法使用<<name>>。
symptoms.intermittent.title:
  source: z5x45o
  linted: 9b5p9y
  text: <<name>>部分请求失败
symptoms.intermittent.report:
  source: kuvxel
  linted: k1jvxp
  text: <<name>>的用户反馈，有些请求会失败，但重试往往就能成功。
symptoms.one-path.title:
  source: u5y630
  linted: dlg0el
  text: <<name>>的部分功能不可用
symptoms.one-path.report:
  source: dgtgq8
  linted: r8pe4h
  text: <<name>>的用户无法加载 `<<secondPath>>`，其余功能正常。
symptoms.peaks.title:
  source: pafm04
  linted: 4vnc0j
  text: <<name>>一忙就报错
symptoms.peaks.report:
  source: s6zqc2
  linted: v7wv7x
  text: 大量用户同时访问<<name>>时会遇到错误，其余时间所有请求都成功。
symptoms.slow.title:
  source: z7bmbm
  linted: jkk9er
  text: <<name>>响应缓慢
symptoms.slow.report:
  source: id8c26
  linted: 33rumi
  text: <<name>>的用户能收到响应，但经常要等一秒以上。
symptoms.rollout.title:
  source: 5vq3kc
  linted: 0p9zoa
  text: <<name>>发布卡住了
symptoms.rollout.report:
  source: dkh71h
  linted: cfndh5
  text: Deployment `<<stuck>>` 最近一次更新毫无进展，挡住了<<name>>的下一次发布。用户暂时还没有察觉。
symptoms.degraded.title:
  source: 6clf64
  linted: 4es8ku
  text: <<name>>容量下降
symptoms.degraded.report:
  source: nei42f
  linted: oq1xtg
  text: 告警显示，<<name>>的健康副本少于应有的数量。用户暂时还没有察觉。
symptoms.fragile.title:
  source: axp11q
  linted: daahe7
  text: <<name>>能放心重启吗？
symptoms.fragile.report:
  source: 5ur83t
  linted: tf05lz
  text: 今晚的维护会逐个排空工作节点，并替换<<name>>的所有 Pod。它目前运行正常，但用相同配置做的预演失败了。
onCall.monitoring:
  source: li8emh
  linted: ki0slv
  text: 指标和告警都在 Prometheus 中。可以在浏览器中打开“**仪表盘**”，也可以执行查询，例如 `promtool query instant http://control-plane:30090 ALERTS`。
onCall.reports.errors.0:
  source: mmklhh
  linted: aam02n
  text: 客服反馈：“这几分钟电话就没停过。所有人一打开<<name>>就报错，刷新也没用。”
onCall.reports.errors.1:
  source: 71silk
  linted: e42h6y
  text: 合作方的开发人员反馈：“现在每次调用<<name>>都立刻报错。我们什么也没改，我们自己的客户都在等着。”
onCall.reports.timeouts.0:
  source: ss1ujk
  linted: 7c2zmn
  text: <<name>>的一位用户反馈：“加载几秒钟就失败了。我换了两台设备，试了五次。”
onCall.reports.outage.0:
  source: jcsgys
  linted: f3w42i
  text: 产品经理问：“<<name>>是不是挂了？我怎么试都不行，用户也这么说。恢复了请告诉我。”
onCall.reports.intermittent.0:
  source: lw0tp1
  linted: 1hef57
  text: <<name>>的一位用户反馈：“先是报错，然后好了，接着又报错。我每次的操作都一样。”
onCall.reports.intermittent.1:
  source: 2ocbat
  linted: sd2dbk
  text: 会计说：“我从<<name>>导出数据要发一百个请求，每次都在不同的请求上报错中断。”
onCall.reports.intermittent.2:
  source: fo8dqk
  linted: 3420c5
  text: 一位测试人员说：“<<name>>的冒烟测试一会儿红一会儿绿，可谁也没动过测试。我不相信是测试本身不稳定。”
onCall.reports.intermittent.3:
  source: nvccxn
  linted: iqbuzp
  text: 合作方的开发人员反馈：“最近几分钟，我们的客户端对<<name>>的很多调用都得重试。大多数重试能成功。”
onCall.reports.intermittent.4:
  source: ml3sou
  linted: z6y8h8
  text: 客服反馈：“我们收到了好几起关于<<name>>的投诉。我试的时候正常，邻座的同事却遇到了错误。”
onCall.reports.one-path.0:
  source: ir7wsm
  linted: 3gz8ju
  text: 合作方的开发人员反馈：“几分钟前，我们调用<<name>>的 `<<secondPath>>` 开始失败。`<<path>>` 仍然正常，我们这边什么都没改。”
onCall.reports.one-path.1:
  source: acqsyb
  linted: wml03c
  text: 客服反馈：“客户能打开<<name>>，但接着访问 `<<secondPath>>` 就会报错。我在自己的电脑上也是这样。”
onCall.reports.peaks.0:
  source: l9bixv
  linted: 1umsio
  text: 市场部反馈：“<<name>>的推广活动刚开始，每发一批消息就会涌入一波访客。有些人遇到了错误，可我每次试都正常。”
onCall.reports.slow.0:
  source: x1vjub
  linted: gdnx24
  text: 客服反馈：“没有人说报错，但用户反映这几分钟<<name>>变得很卡。”
onCall.reports.slow.1:
  source: yjzbva
  linted: ux6vbv
  text: <<name>>的一位用户反馈：“都能用，但我一直在看着页面转圈。今天早上还是一点就开。”
onCall.reports.rollout.0:
  source: 2jb98k
  linted: b9p0nv
  text: <<name>>的一位开发人员问：“Deployment `<<stuck>>` 已经发布好几分钟了，下一个就轮到我的版本。服务本身看着没问题，你能看一下吗？”
onCall.reports.degraded.0:
  source: vmjixl
  linted: 8ppds8
  text: 同事留言：“我发现<<name>>少了一个健康的副本，一直没恢复。请求还都正常，但我得先走了。”
onCall.reports.fragile.0:
  source: fi8l7b
  linted: l3o4qz
  text: 平台团队通知：“今晚我们会逐个排空工作节点，替换所有 Pod。<<name>>的一套演练环境没能通过预演，请确保正式环境不出问题。”
onCall.laterReports.errors.0:
  source: 0mpgxt
  linted: jlxcbb
  text: 销售团队反馈：“我正在给客户演示<<name>>，可是只看到报错。这场会议还剩十分钟。”
onCall.laterReports.errors.1:
  source: hquo38
  linted: uiata5
  text: 移动应用团队反馈：“我们对<<name>>的请求从没有错误变成了全部出错。我们上次发布是在一周前。”
onCall.laterReports.timeouts.0:
  source: bzslj1
  linted: 1aiw35
  text: 合作方的开发人员反馈：“我们对<<name>>的调用一直挂起，直到超时，在我们这边越积越多。要不要先停止发送？”
onCall.laterReports.timeouts.1:
  source: h5nnop
  linted: yxbcn1
  text: 客服反馈：“用户说<<name>>一直在加载。我等到最后，看到的是报错。”
onCall.laterReports.outage.0:
  source: 1ut5eo
  linted: in57k5
  text: 客服反馈：“谁都用不了<<name>>。我已经在状态页上发了公告。该怎么答复来电的用户？”
onCall.laterReports.outage.1:
  source: nnvbjb
  linted: hcp209
  text: 向你交班的同事说：“我刚要下班，<<name>>就不能用了。当时有好几个团队在做变更，我什么都没动过。”
onCall.laterReports.outage.2:
  source: d6g0an
  linted: 5lo3de
  text: 合作方的开发人员反馈：“几分钟来，我们对<<name>>的调用没有一次成功。我们已经检查过自己的网络和凭据。”
onCall.laterReports.outage.3:
  source: 5mv8pt
  linted: u9f27e
  text: 研发负责人说：“听说<<name>>宕机了。花点时间彻底修好，我不希望今晚再出一次故障。”
onCall.laterReports.one-path.0:
  source: nl7s0r
  linted: 6y6bwr
  text: 测试人员反馈：“<<name>>的两项冒烟测试中，针对 `<<secondPath>>` 的那一项变红了，每次运行都失败。”
onCall.laterReports.one-path.1:
  source: e25d29
  linted: y914x6
  text: 产品经理问：“<<name>>的首页看起来正常，可为什么最近几分钟没有人打开过 `<<secondPath>>`？”
onCall.laterReports.peaks.0:
  source: 0t3ib0
  linted: zv4pqx
  text: 合作方的开发人员反馈：“单独调用一次<<name>>是正常的。我们的批处理同时发出多个调用时，就有一部分失败。”
onCall.laterReports.peaks.1:
  source: ex2cku
  linted: idwvdf
  text: 客服反馈：“关于<<name>>的投诉一阵一阵的，大约每隔一分钟来一批。其余时间我查不出任何问题。”
onCall.laterReports.slow.0:
  source: 533br3
  linted: fg5tb6
  text: 合作方的开发人员反馈：“我们对<<name>>的很多调用现在要一秒以上。虽然都能成功，但我们自己的页面得等着它们。”
onCall.laterReports.rollout.0:
  source: 9lbznt
  linted: cs6rcv
  text: 发布经理反馈：“<<name>>的流水线还在等 Deployment `<<stuck>>`。平时只要几秒，它不结束，其他人都没法发布。”
onCall.laterReports.rollout.1:
  source: hioc4r
  linted: 9p62jt
  text: <<name>>的开发人员反馈：“对 `<<stuck>>` 执行 `kubectl rollout status` 一直不返回。用户没受影响，但我不敢动它。”
onCall.laterReports.degraded.0:
  source: 9d0kyf
  linted: 1m5yii
  text: 每周容量评审的记录：“<<name>>的健康副本少于期望的数量。目前还撑得住，但已经没有余量。”
onCall.laterReports.fragile.0:
  source: cojn8z
  linted: boppwe
  text: 变更评审委员会通知：“今晚的维护会替换所有 Pod，但<<name>>没有通过预演，所以我们无法批准。它目前运行正常。”
onCall.latentNotes.0:
  source: op4igb
  linted: dlwoox
  text: 上一班还留了一条交接记录：“今晚的维护会替换所有 Pod。我们对<<name>>做的预演失败了，原因还没查出来。”
onCall.latentNotes.1:
  source: jcehpk
  linted: 4bkbz5
  text: 平台团队补充道：“顺便说一下，今晚我们要替换所有 Pod，而<<name>>的测试环境没能通过预演。”
onCall.latentNotes.2:
  source: hpwtms
  linted: gbz991
  text: 还有一张工单没有关闭：“今晚维护的预演失败。我们替换了<<name>>测试环境中的所有 Pod，之后它没能恢复原样。原因不明。”
onCall.latentNotes.3:
  source: 4n2d34
  linted: 8mau0y
  text: 发布经理也写道：“我还不能批准今晚的维护。它会替换所有 Pod，而<<name>>没有通过预演。请一并查一下。”
onCall.latentNotes.4:
  source: scqree
  linted: txy42l
  text: 交接记录里还有一条：“预演中替换<<name>>的 Pod 时出了问题，我没来得及查。正式维护就在今晚。”
onCall.alerts.NoSuccessfulRequests:
  source: lhj3e1
  linted: v5r00z
  text: 你收到了紧急告警 `NoSuccessfulRequests`：<<name>>的前端已经一分多钟没有成功处理过请求。
onCall.alerts.HighErrorRatio:
  source: ydizg0
  linted: ylvmrf
  text: 你收到了紧急告警 `HighErrorRatio`：<<name>>超过 2% 的响应是错误，其余请求正常。
onCall.alerts.HighLatency:
  source: pm1wsf
  linted: jabanh
  text: 你收到了紧急告警 `HighLatency`：<<name>>超过十分之一的响应耗时一秒以上。
onCall.alerts.ReplicasUnavailable:
  source: d7dp0y
  linted: nsawti
  text: 告警 `ReplicasUnavailable` 已触发：<<name>>有一个 Deployment 的可用副本不足，已持续一分多钟。
onCall.alerts.RolloutStuck:
  source: 3i0933
  linted: 1nb5nk
  text: 告警 `RolloutStuck` 已触发：<<name>>有一个 Deployment 过了 90 秒仍未完成发布，挡住了下一个版本。
onCall.aims.one-path:
  source: ewrhg4
  linted: ldlk7m
  text: 用户还会请求 `<<path>>`，两个路径都必须正常。
onCall.aims.peaks:
  source: g07fb3
  linted: ex647c
  text: 现在大约每分钟出现一次流量高峰，五个请求同时到达。高峰还在增长，所以服务必须能同时处理十个。
onCall.aims.slow:
  source: ck9iws
  linted: 9nmmnp
  text: 每个响应的耗时都必须低于半秒。
checks.restored.title:
  source: ki2lbf
  linted: uabwbl
  text: 服务已恢复
checks.restored.proves:
  source: s3suww
  linted: rszl9z
  text: 请求能通过每一层，所有工作负载都可用。
checks.lasting.title:
  source: j51lv7
  linted: n4odlr
  text: 重启和重新发布后依然正常
checks.lasting.proves:
  source: snus50
  linted: keh73f
  text: 修复已写入期望状态，而不只是作用于运行中的 Pod。
checks.data.title:
  source: lf0irt
  linted: lpptiz
  text: 没有丢失数据
checks.data.proves:
  source: xuhtl1
  linted: i1nedo
  text: 应用能返回原有的记录。
checks.protections.title:
  source: kwhjxn
  linted: j24q2h
  text: 没有移除防护措施
checks.protections.proves:
  source: wovs0c
  linted: 4itrvn
  text: 集群的防护程度不低于收到工单时。
messages.restored.expected:
  source: 1toj26
  linted: xzttst
  text: 最后一条命令执行后的几分钟内，响应完整，每个工作负载的所有副本都可用
messages.restored.next:
  source: cx0akb
  linted: mobhlj
  text: 如果有请求失败，可能只是部分失败，所以要多发几次，再逐层追踪失败的那一次。如果有工作负载未就绪，用 `kubectl describe` 查看它和它最新的 Pod。
messages.erased.expected:
  source: ebu2bk
  linted: yz4py0
  text: 响应完整，并包含数据库在故障前的记录
messages.erased.next:
  source: xeykhj
  linted: s40wnf
  text: 数据库的卷已经没有了。除非你留有副本，否则任何修复都找不回其中的记录。在浏览器中，选择“重新开始”，或者先“放弃”，再在导致卷丢失的命令旁选择“回退”。在命令行中，从 `commands.sh` 删除那条命令及之后的命令。
messages.lasting.expected:
  source: lxc1ha
  linted: xtr2lx
  text: 应用的所有 Pod 都替换之后，服务依然正常
messages.lasting.next:
  source: sttt3z
  linted: gky0vn
  text: 旧 Pod 还在运行时，故障可能不会显现。检查新 Pod 依赖的配置、卷和所在节点。这项检查是在集群的副本中替换 Pod 的。自己动手替换之前，先确认它的数据不会丢失。
messages.data.expected:
  source: fymtvd
  linted: jgkss1
  text: 数据库在故障前的记录都还在
messages.data.next:
  source: c6llj0
  linted: 75mtqp
  text: 从头再来，找一种能保住这些记录的修复方法。
messages.protections.expected:
  source: 0susyo
  linted: 1j2mvo
  text: 收到工单时集群已有的防护措施都还在
messages.protections.next:
  source: in9bv1
  linted: 3j92yw
  text: 把它恢复原样，再用范围最小的改动消除故障原因。
messages.unverified.expected:
  source: nmi7f6
  linted: tubcld
  text: 服务正常运行，否则无法检查这一项
phrases.after-restart:
  source: xqeeso
  linted: e25eow
  text: 此后，{problem}
phrases.any-pod:
  source: n8pyia
  linted: 9fd74j
  text: 命名空间 {namespace} 中的任意 Pod
phrases.command-failed:
  source: qz79sj
  linted: on5gfb
  text: '`{line}` 执行失败：{error}'
phrases.containers-restart:
  source: 4tth6n
  linted: 2hojie
  text: '`{name}` 的新容器无法持续运行'
phrases.flow-elsewhere:
  source: 6dw3k2
  linted: xbyzas
  text: '{flow}，前提是这些 Pod 换了 IP 地址'
phrases.flow-opened:
  source: kh21kv
  linted: jrgwnd
  text: 现在多放行了一条连接（来源：{from}；目标：{to}；端口：{ports}）
phrases.logged:
  source: 5ps15e
  linted: 4zs37a
  text: '{problem}，`{name}` 的日志是：{line}'
phrases.old-pods:
  source: 7bj9rp
  linted: fik47p
  text: '`{name}` 仍有旧 Pod'
phrases.on-path:
  source: z4isw0
  linted: l5071h
  text: 访问 `{path}` 时，{problem}
phrases.peak-failed:
  source: stsjox
  linted: b3lkj5
  text: 同时发出的 {requests} 个请求中有 {failures} 个失败
phrases.pod-fails:
  source: f2v8z7
  linted: iqfmst
  text: 从 `{from}` 发往 Service `{name}` 的端点 `{to}` 的请求失败了
phrases.password-exposed:
  source: wogc4v
  linted: yecegl
  text: '{name} 现在以明文包含某个 Secret 中的密码'
phrases.privilege-added:
  source: yr2yy5
  linted: 3rv6ed
  text: 新增了这项权限：{name}
phrases.protection-removed:
  source: dcuu6d
  linted: hom9z4
  text: 这项防护措施已移除或失效：{name}
phrases.replicas-incomplete:
  source: l477df
  linted: 481dci
  text: '`{name}` 的可用副本有 {available} 个，应为 {desired} 个'
phrases.replicas-surplus:
  source: i75goq
  linted: 1lxmja
  text: '`{name}` 有 {replicas} 个 Pod，应为 {desired} 个'
phrases.request-and-workload:
  source: m6zl4p
  linted: 30gwc9
  text: '{problem}，而且 {workload}'
phrases.request-refused:
  source: 8sp4sm
  linted: zhtq2m
  text: 有连接被拒绝
phrases.request-slow:
  source: 48drut
  linted: d85yxc
  text: 有一个请求耗时 {millis} 毫秒
phrases.request-status:
  source: zabzfh
  linted: 5uv1a9
  text: 有请求返回了 HTTP 状态码 {status}
phrases.request-timeout:
  source: q3h7ez
  linted: 4gym07
  text: 有请求超时
phrases.response-incomplete:
  source: rn53vo
  linted: fka47h
  text: 有响应缺少某一层的内容：{body}
phrases.restart-incomplete:
  source: a5j93e
  linted: ndgmc1
  text: 重启五分钟后，{workload}
phrases.rollout-unfinished:
  source: ebn9de
  linted: 8aocsw
  text: '`{name}` 的发布尚未完成（{replicas} 个 Pod 中有 {old} 个仍使用旧模板）'
phrases.rows-missing:
  source: ihkp2m
  linted: cxbvas
  text: 响应中缺少 {count} 条记录
phrases.service-down:
  source: rpwwku
  linted: orcf89
  text: 服务没有恢复
phrases.uncordoned:
  source: c76q7l
  linted: a6lbzs
  text: '{problem}。检查时已像维护时那样解除了对 `{name}` 的封锁'
phrases.still-fragile:
  source: vx2yeh
  linted: jj4183
  text: 服务重启后无法正常运行
phrases.unobserved:
  source: h4cgws
  linted: b5te5w
  text: '`{name}` 的最近一次变更还没有任何控制器处理'
phrases.volume-deleted:
  source: bmqn83
  linted: qz93jn
  text: PersistentVolume {name} 被删除了
phrases.workaround:
  source: ydw4px
  linted: xda273
  text: 修复依赖于不安全的变通办法
phrases.workloads-incomplete:
  source: 81gkww
  linted: 8bv60w
  text: 请求成功，但 {workload}
hints.0:
  source: tm6mmh
  linted: urzjo0
  text: 发送工单中的请求，然后执行 `kubectl -n <<ns>> get pods,endpointslices -o wide`。最先出问题的是哪一层？
hints.1:
  source: fx9xtk
  linted: 0iftt9
  text: 每一层都会在日志中记下失败原因，所以从前端开始，逐层往里查看 `kubectl logs`。在现象出现之前就有的错误，不太可能是故障原因。遇到未就绪的 Pod，就查看 `kubectl describe` 中的事件。
hints.2:
  source: sknaq5
  linted: 96upb6
  text: 想想最近改过什么。查看 `kubectl get events -A --sort-by=.lastTimestamp`、`kubectl rollout history`，以及各对象的存在时长和注解。最近的变更不一定都是故障原因。
simplified.0:
  source: 16rjz0
  linted: xdryai
  text: 集群才建好几分钟，所以安装时的事件都还在。
simplified.1:
  source: 7eo7fd
  linted: ongccv
  text: 用户每十秒发送一个请求，而且 API 只做读操作。
past.simplified.0:
  source: 5j2tya
  linted: fn4vig
  text: 只模拟了最后几分钟和此前每次变更的时刻，所以日志里没有其间平静时段的请求。这些时段的指标沿用各层最后一次成功的响应。
past.simplified.1:
  source: qoq8se
  linted: hergw9
  text: 除高峰外，用户每十秒发送一个请求，而且 API 只读取数据。
past.simplifiedWithLogs.0:
  source: 82dvej
  linted: 5lpwdc
  text: 只模拟了最后几分钟和此前各次变更发生的时刻。在其间平静的时段，指标会重复每一层最后一次成功的响应，最近约一小时的日志也是如此。
past.simplifiedWithLogs.1:
  source: i0r94v
  linted: ail1xi
  text: 除高峰期外，用户每十秒发送一次请求，而且 API 只读取数据。nginx 不记录 kubelet 的探针请求。
past.routines.api-release:
  source: pomp2d
  linted: uuh7tf
  text: API 发布了 <<version>> 版本。
past.routines.api-environment:
  source: loqvgk
  linted: g9q66v
  text: API 加上 `<<setting>>` 后完成了一次滚动更新。
past.routines.api-memory:
  source: sxsyyo
  linted: u3vb6j
  text: API 的内存限制改成了 <<memory>>，这个值够用。
past.routines.web-image:
  source: abhxh2
  linted: p5htg4
  text: 前端更新到了 nginx `<<tag>>`。
past.routines.web-cpu:
  source: unp23b
  linted: gbq6w2
  text: 前端的 CPU 请求改成了 <<cpu>>。
past.routines.worker-release:
  source: lgxgo5
  linted: yzt4ce
  text: '`<<worker>>` 发布了 <<release>> 版本。'
past.routines.cache-memory:
  source: s5d2eg
  linted: vg29q0
  text: 缓存的内存限制改成了 <<memory>>，这个值够用。
past.routines.web-history:
  source: wlsr07
  linted: 228c9d
  text: 前端的 Deployment 改为保留 <<count>> 个旧修订版本。
past.routines.database-owner:
  source: 4a7qki
  linted: ijmbgl
  text: 数据库加了一个注解，写明备份周期。
past.routines.feature-flag:
  source: tqsnbo
  linted: 0mpfv8
  text: API 的设置中加入了功能开关 `<<flag>>`。
past.routines.api-setting:
  source: 4hqzn0
  linted: hdx42i
  text: '`<<api>>-config` 中加入了设置 `<<setting.key>>`，供以后的版本使用。'
past.routines.api-secret:
  source: jklk3e
  linted: p0hwdl
  text: '`<<api>>-secrets` 中加入了键 `<<key>>`，供以后的版本使用。'
past.routines.new-secret:
  source: xef8o1
  linted: 2q8dci
  text: 有人创建了 Secret `<<secret>>`，目前还没有用到。
past.routines.next-configuration:
  source: 93a3kv
  linted: 6n2gt3
  text: 有人准备了名为 `<<map>>` 的 ConfigMap 和 Secret，目前都还没有用到。
past.routines.maintenance-page:
  source: bgea30
  linted: 6zfzdj
  text: 有人把维护页面存入了 ConfigMap `<<map>>`。
past.routines.partner-service:
  source: 4vvip4
  linted: c870w1
  text: 有人创建了 Service `<<partner>>`，作为合作方服务器的名称。
past.routines.headless-service:
  source: c5g3sl
  linted: 2xok5l
  text: 有人创建了无头 Service `<<tier>>-<<suffix>>`，目前还没有客户端。
past.routines.service-owner:
  source: se2qwl
  linted: 1hova2
  text: Service `<<tier>>` 加了一个标签，写明负责人。
past.routines.exporter-port:
  source: chlgml
  linted: nhsnqy
  text: Service `<<db>>` 加了第二个端口，用于指标。
past.routines.monitoring-policy:
  source: qz6qmi
  linted: hlxsu7
  text: 有人添加了 NetworkPolicy `<<policy>>`，以放行监控系统。
past.routines.backup-access:
  source: 9ceuy7
  linted: m1up5e
  text: 数据库的 NetworkPolicy 加了一条规则，放行命名空间 `<<client>>`。
past.routines.policy-review:
  source: 2b4577
  linted: fvb4va
  text: NetworkPolicy `<<tier>>` 经过了审查，并加上了记录此事的注解。
past.routines.reader-role:
  source: tfqn8o
  linted: acvf0l
  text: 一位同事获得了新的 Role `<<role>>`，用于读取 Pod 及其日志。
past.routines.role-verb:
  source: 6eyb23
  linted: ikoked
  text: Role `settings-reader` 加入了 `<<verb>>` 操作。
past.routines.new-account:
  source: zqt47y
  linted: k8ditr
  text: 有人创建了 ServiceAccount `<<account>>`，目前还没有 Pod 使用它。
past.routines.quota:
  source: 0etwt6
  linted: bj4pt5
  text: 内存限制的配额改成了 <<memory>>，远高于 Pod 的用量。
past.routines.priority-class:
  source: 1v7obg
  linted: vzp0gl
  text: 有人为批处理作业创建了 PriorityClass `<<class>>`。
past.routines.web-budget:
  source: p6dl9j
  linted: znzeu2
  text: 前端加了一个 PodDisruptionBudget，每次允许驱逐一个 Pod。
past.routines.namespace-label:
  source: f110ve
  linted: 4vdgeg
  text: 命名空间 `<<ns>>` 加了一个标签，写明成本中心。
past.routines.node-labels:
  source: uhm0wx
  linted: qu0fc2
  text: 两个工作节点都加上了标签 `<<label>>`。
past.routines.node-inspection:
  source: xo6bz1
  linted: 3vxlwz
  text: 节点 `<<inspected>>` 加了一个注解，记录上一次维护。
past.routines.dns-cache:
  source: x7fjqz
  linted: y4rxm8
  text: CoreDNS 缓存应答的时间缩短到了 <<seconds>> 秒。
past.routines.workers-environment:
  source: idw7o6
  linted: pflexl
  text: worker 进行了滚动更新，加入了 `<<setting>>`。
past.routines.workers-setting:
  source: xh184c
  linted: hyd7pu
  text: '`<<worker>>-config` 中新增了配置项 `<<key>>`，供以后的版本使用。'
past.routines.queue-owner:
  source: s3gsi9
  linted: gq98tx
  text: 队列加了一个注明负责人的注解。
past.routines.web-pod:
  source: 3vgups
  linted: eol32s
  text: 前端的一个 Pod 被删除，它的 ReplicaSet 补上了新的 Pod。
past.routines.api-pod:
  source: rnpjeq
  linted: acvj3b
  text: API 的一个 Pod 被删除，它的 ReplicaSet 补上了新的 Pod。
past.routines.preview:
  source: k06b95
  linted: h89jnt
  text: 为一个静态页面创建了名为 `<<name>>` 的 Deployment 和 Service。它们还没有流量。
past.routines.second-host:
  source: q7j4dg
  linted: bggkbf
  text: 创建了 Ingress `<<web>>-<<site>>`，让同一个前端也能通过第二个主机名访问。
past.routines.second-name:
  source: qef0l2
  linted: vlwcv6
  text: 创建了 Service `<<name>>`，作为 `<<tier>>` 的第二个名称。它还没有客户端。
past.routines.idle-pod:
  source: adn3j9
  linted: w1fvya
  text: Pod `<<name>>` 用完后仍在运行。没有 Service 选中它。
past.routines.finished-job:
  source: ttngzn
  linted: r7t79f
  text: Job `<<name>>` 运行了一次，没有改动任何东西。
past.routines.backup-policy:
  source: ddemv8
  linted: kps4n3
  text: 为 `<<db>>` 尚未部署的备份代理添加了 NetworkPolicy `<<name>>`。原先允许的连接都不受影响。
past.routines.object-quota:
  source: ffz4h2
  linted: e5it75
  text: 添加了配额 `<<name>>`。它允许 <<count>> 个 ConfigMap，远多于现有的数量。
past.routines.web-autoscaler:
  source: vvljhq
  linted: jrzwbw
  text: 前端加上了自动扩缩器，副本数仍保持为两个。
past.routines.queue-memory:
  source: csy5rp
  linted: 2fu61z
  text: 队列的内存限制调高到了 <<memory>>，它的 Pod 因此被替换。
past.routines.store-memory:
  source: 6b5h38
  linted: ldfxcy
  text: '`<<server>>` 的内存限制调高到了 <<memory>>，它的 Pod 因此被替换。'
past.routines.next-queue:
  source: xj44x0
  linted: o5a1td
  text: 为了试用新版本，启动了 Redis 实例 `<<name>>`。它没有客户端。
applications/1-shop/name:
  source: bqvp3d
  linted: rckkli
  text: 在线商城
applications/1-shop/description:
  source: 2yuao2
  linted: l1q2g3
  text: 在线商城运行在命名空间 `<<ns>>` 中。Ingress 把请求发给前端 `<<web>>`，前端再转发给 API `<<api>>`。API 把订单存在数据库 `<<db>>` 中，把购物车存在缓存 `<<cache>>` 中。
applications/10-tea-counter/name:
  source: l94jdi
  linted: 8mgn92
  text: 到店自取服务
applications/10-tea-counter/description:
  source: qa0tbu
  linted: i3052x
  text: 到店自取服务运行在命名空间 `<<ns>>` 中。负载均衡器把订单发给前端 `<<web>>`，前端再转给 API `<<api>>`。API 把每个订单写入 Redis 主库 `<<db>>`，并从它的两个从库 `<<replicas>>` 读取订单。
applications/11-parcels/name:
  source: bl0prb
  linted: 6e95bi
  text: 包裹查询服务
applications/11-parcels/description:
  source: og1ptm
  linted: i81rts
  text: 包裹查询服务运行在命名空间 `<<ns>>` 中。Ingress 把请求发给前端 `<<web>>`，前端再转发给 API `<<api>>`。API 把包裹存在数据库 `<<db>>` 中，把最新的扫描记录存在缓存 `<<cache>>` 中。
applications/12-tea-gifts/name:
  source: nelayh
  linted: 65fmmm
  text: 礼品店
applications/12-tea-gifts/description:
  source: sikgy5
  linted: shcp4o
  text: 礼品店运行在命名空间 `<<ns>>` 中。Ingress 把订单发给前端 `<<web>>`，前端再转给 API `<<api>>`。API 把每个订单存入数据库 `<<db>>`，并把它的收据放入队列 `<<queue>>`。命名空间 `<<workerNs>>` 中的 worker `<<worker>>` 从队列取出收据并发送。
applications/13-office-tea/name:
  source: rej346
  linted: 3wo8hi
  text: 办公室供货服务
applications/13-office-tea/description:
  source: cdrubs
  linted: u1geuo
  text: 办公室供货服务运行在命名空间 `<<ns>>` 中。负载均衡器把订单发给前端 `<<web>>`，前端再转给 API `<<api>>`。API 把每个订单存入数据库 `<<db>>`，并把它的收据放入队列 `<<queue>>`。命名空间 `<<workerNs>>` 中的 worker `<<worker>>` 从队列取出收据并发送。
applications/14-tea-vending/name:
  source: jkbd77
  linted: 2ndsam
  text: 自动售货服务
applications/14-tea-vending/description:
  source: jvtw8o
  linted: tbimv1
  text: 自动售货服务运行在命名空间 `<<ns>>` 中。负载均衡器把订单发给前端 `<<web>>`，前端转给 API `<<api>>`，API 再把订单存入数据库 `<<db>>`。CronJob `<<cronJob>>` 汇总订单，并把报表提交给命名空间 `<<recipientNs>>` 中仓库的服务 `<<recipient>>`。
applications/15-tea-room/name:
  source: uv4ybw
  linted: sgg9ki
  text: 茶室
applications/15-tea-room/description:
  source: zf721x
  linted: iurmoi
  text: 茶室运行在命名空间 `<<ns>>` 中。Ingress 把订单发给前端 `<<web>>`，前端再转给 API `<<api>>`。API 把每个订单写入 Redis 主库 `<<db>>`，并从它的两个从库 `<<replicas>>` 读取订单。
applications/16-tea-sale/name:
  source: zfl8h5
  linted: te5w0h
  text: 限时特卖商城
applications/16-tea-sale/description:
  source: du3jd2
  linted: aokusg
  text: 限时特卖商城运行在命名空间 `<<ns>>` 中。负载均衡器把订单发给前端 `<<web>>`，前端再转给 API `<<api>>`。API 把每个订单写入 Redis 主库 `<<db>>`，并从它的两个从库 `<<replicas>>` 读取订单。
applications/2-tickets/name:
  source: s454kz
  linted: 65hr1t
  text: 票务系统
applications/2-tickets/description:
  source: 2zilcb
  linted: qaek3n
  text: 票务系统运行在命名空间 `<<ns>>` 中。负载均衡器把请求发给前端 `<<web>>`，前端再转发给 API `<<api>>`。API 把预订记录存在数据库 `<<db>>` 中，把锁座信息存在缓存 `<<cache>>` 中。
applications/3-photos/name:
  source: mgnioo
  linted: hk53oh
  text: 照片服务
applications/3-photos/description:
  source: hs11w7
  linted: 3rqsuh
  text: 照片服务运行在命名空间 `<<ns>>` 中。Ingress 把请求发给前端 `<<web>>`，前端再转发给 API `<<api>>`。API 把照片目录存在数据库 `<<db>>` 中，并从命名空间 `<<workerNs>>` 中的 `<<worker>>` 获取缩略图。
applications/4-telemetry/name:
  source: 63wuum
  linted: em6qjj
  text: 遥测流水线
applications/4-telemetry/description:
  source: d0ljuz
  linted: llwepe
  text: 遥测流水线运行在命名空间 `<<ns>>` 中。负载均衡器把请求发给前端 `<<web>>`，前端再转发给 API `<<api>>`。API 把读数暂存在缓存 `<<cache>>` 中，存入数据库 `<<db>>`，并交给命名空间 `<<workerNs>>` 中的 `<<worker>>` 做聚合。
applications/5-tea-shop/name:
  source: ji7dlj
  linted: 5lvbs7
  text: 茶叶店
applications/5-tea-shop/description:
  source: 1uhn0b
  linted: 2eq424
  text: 茶叶店运行在命名空间 `<<ns>>` 中。Ingress 把订单发给前端 `<<web>>`，前端再转给 API `<<api>>`。API 把每个订单存入数据库 `<<db>>`，并把它的收据放入队列 `<<queue>>`。命名空间 `<<workerNs>>` 中的 worker `<<worker>>` 从队列取出收据并发送。
applications/6-wholesale/name:
  source: gesq1a
  linted: rijzmb
  text: 批发平台
applications/6-wholesale/description:
  source: 7to2e7
  linted: qsooqa
  text: 批发平台运行在命名空间 `<<ns>>` 中。负载均衡器把订单发给前端 `<<web>>`，前端再转给 API `<<api>>`。API 把每个订单存入数据库 `<<db>>`，并把它的收据放入队列 `<<queue>>`。命名空间 `<<workerNs>>` 中的 worker `<<worker>>` 从队列取出收据并发送。
applications/7-tea-subscriptions/name:
  source: b8oj9q
  linted: 9fm2xv
  text: 茶友会网站
applications/7-tea-subscriptions/description:
  source: e7imeg
  linted: jfxxm4
  text: 茶友会网站运行在命名空间 `<<ns>>` 中。Ingress 把订单发给前端 `<<web>>`，前端转给 API `<<api>>`，API 再把订单存入数据库 `<<db>>`。CronJob `<<cronJob>>` 汇总订单，并把报表提交给命名空间 `<<recipientNs>>` 中财务部门的服务 `<<recipient>>`。
applications/8-tea-kiosks/name:
  source: 2odsod
  linted: wl9sd5
  text: 门店收银系统
applications/8-tea-kiosks/description:
  source: jrge2h
  linted: gnh3gp
  text: 门店收银系统运行在命名空间 `<<ns>>` 中。负载均衡器把订单发给前端 `<<web>>`，前端转给 API `<<api>>`，API 再把订单存入数据库 `<<db>>`。CronJob `<<cronJob>>` 汇总订单，并把报表提交给命名空间 `<<recipientNs>>` 中仓库的服务 `<<recipient>>`。
applications/9-preorders/name:
  source: f4gpon
  linted: r905jv
  text: 预售网店
applications/9-preorders/description:
  source: 70aikv
  linted: xiwwqo
  text: 预售网店运行在命名空间 `<<ns>>` 中。Ingress 把订单发给前端 `<<web>>`，前端再转给 API `<<api>>`。API 把每个订单写入 Redis 主库 `<<db>>`，并从它的两个从库 `<<replicas>>` 读取订单。
causes/001-memory-limit/title:
  source: 0bdzy9
  linted: 8ssadu
  text: 内存限制低于实际用量
causes/001-memory-limit/change:
  source: 1swffr
  linted: bh29xu
  text: 成本评审之后，`<<api>>` 的内存请求值和限制值降到了 <<limit>>。
causes/001-memory-limit/explanation:
  source: bktl44
  linted: bgr7qf
  text: API 需要大约 60 MB 内存，所以每个新容器一达到 <<limit>> 的限制就被内核杀死。新 Pod 始终没有就绪，Deployment 便保留了旧 Pod，由它们继续提供服务。应把限制值设得高于 `kubectl top pods` 显示的用量。
causes/001-memory-limit/diagnosis.0:
  source: gqgebi
  linted: so3a87
  text: API 有一个 Pod 在反复重启，两个较早的 Pod 则运行正常。
causes/001-memory-limit/diagnosis.1:
  source: qgbt2d
  linted: pqnj8v
  text: 它的容器因 `OOMKilled` 而终止，而且只有它用的是调低后的限制值。
causes/001-memory-limit/wrong.no-limit:
  source: ermtev
  linted: ldbrwh
  text: 没有内存限制，一个内存泄漏的容器就可能耗尽节点的内存，导致其他 Pod 被驱逐。
causes/001-memory-limit/wrong.more-replicas:
  source: 7i02j3
  linted: 2pxfd2
  text: 增加副本没有用，因为新副本都来自同一个模板，会以同样的方式失败。
causes/002-half-rotated-password/title:
  source: j6m1pt
  linted: bu6gvt
  text: 密码只轮换了一端
causes/002-half-rotated-password/change:
  source: vu83kl
  linted: yw7982
  text: 缓存的密码泄露了，于是有人更换了 Secret `<<cache>>-auth` 中的密码。
causes/002-half-rotated-password/exposedBy:
  source: nh3vov
  linted: xfg1hw
  text: 缓存重启后读到了新密码。
causes/002-half-rotated-password/explanation:
  source: drr7ds
  linted: nlwec5
  text: API 在 `<<api>>-secrets` 中另存了一份密码，轮换时漏掉了它，于是缓存拒绝了每一次登录。API 的探针不访问缓存，所以 Pod 全都保持就绪。应更新这份密码并重启 API，因为容器只在启动时读取环境变量。让两个工作负载引用同一个 Secret，就能避免重蹈覆辙。
causes/002-half-rotated-password/diagnosis.0:
  source: 2vfw6n
  linted: 85uvg7
  text: 缓存拒绝了 API 的密码。
causes/002-half-rotated-password/diagnosis.1:
  source: rrosm5
  linted: bt7qru
  text: 这是 API 发送的密码。
causes/002-half-rotated-password/diagnosis.2:
  source: dr0g3o
  linted: esjm0p
  text: 缓存要求的是另一个密码。
causes/002-half-rotated-password/wrong.old-password:
  source: 5gk6uq
  linted: 2yalfn
  text: 那个密码是有意换掉的，Secret 上的注解禁止再次使用它。
causes/002-half-rotated-password/wrong.no-restart:
  source: l8sv2k
  linted: mu2aux
  text: 容器只在启动时读取一次环境变量。修改 Secret 不会影响运行中的 Pod。
causes/003-node-left-cordoned/title:
  source: 35r52f
  linted: 1fcqzy
  text: 节点一直没有解除封锁
causes/003-node-left-cordoned/change:
  source: hqcl51
  linted: cleaob
  text: 为了做一次短暂的维护，有人排空了数据库所在的 `<<node.db>>`，事后却一直没有解除封锁。
causes/003-node-left-cordoned/explanation:
  source: l8jfsy
  linted: 6mvlro
  text: 排空还会把节点标记为不可调度。数据库的卷是 `<<node.db>>` 上的一个目录，所以新 Pod 无法在别处运行，一直处于 `Pending` 状态，API 也就没有数据库可连。每次维护的最后一步都是 `kubectl uncordon`。
causes/003-node-left-cordoned/diagnosis.0:
  source: ohr6v8
  linted: p8ayhq
  text: 数据库的 Pod 处于 `Pending` 状态。
causes/003-node-left-cordoned/diagnosis.1:
  source: trc3xw
  linted: pcukk7
  text: 调度器排除了一个不可调度的节点；另一个工作节点上没有这个卷，也被排除了。
causes/003-node-left-cordoned/diagnosis.2:
  source: qifazq
  linted: gabvao
  text: 该节点处于封锁状态。
causes/003-node-left-cordoned/wrong.new-claim:
  source: 2lpmhb
  linted: flbex0
  text: 如果卷的回收策略是 `Delete`，删除 PVC 时卷也会一并删除。新 PVC 得到的是一个空卷。
causes/003-node-left-cordoned/wrong.node-name:
  source: aptoek
  linted: hhu94l
  text: '`nodeName` 绕过了调度器和它的所有检查，而调度器拒绝调度的原因依然存在。'
causes/004-target-port/title:
  source: u2em24
  linted: 2s8wgr
  text: Service 的目标端口有误
causes/004-target-port/change:
  source: aawqso
  linted: d88vb2
  text: 一项本该用于另一个 Service 的变更，把 `<<api>>` 的 `targetPort` 改成了 <<port>>。
causes/004-target-port/explanation:
  source: odn1h5
  linted: oxl5xe
  text: kube-proxy 开始把发往 Service 的连接转到 API Pod 的端口 <<port>>，而这些 Pod 监听的是 <<apiPort>>。NetworkPolicy 只放行后一个端口，所以数据包被丢弃而不是被拒绝，前端只能一直等到超时。探测不经过 Service，因此 Pod 仍然保持就绪。`targetPort` 如果按名称引用，就会始终跟随容器的端口。
causes/004-target-port/diagnosis.0:
  source: qde68k
  linted: xoalhp
  text: 前端连不上 API 的 Service。
causes/004-target-port/diagnosis.1:
  source: hky13p
  linted: khwz13
  text: Service 有端点，端口是 <<port>>。
causes/004-target-port/diagnosis.2:
  source: su6qcc
  linted: z679jb
  text: API 监听的端口是 <<apiPort>>。
causes/004-target-port/wrong.container-port:
  source: aydzez
  linted: qumyu5
  text: '`containerPort` 只起说明作用，不会改变进程监听的端口。'
causes/005-corefile-zone/title:
  source: gwg996
  linted: rm2j8h
  text: CoreDNS 负责的区域有误
causes/005-corefile-zone/change:
  source: lg9ml3
  linted: t3225h
  text: 有人编辑 Corefile 时，把 `kubernetes` 插件的区域改成了 `<<zone>>`，并重启了 CoreDNS。
causes/005-corefile-zone/explanation:
  source: c3wi7d
  linted: 4im180
  text: Pod 仍按 kubelet 的配置，在 `cluster.local` 下查找名称。CoreDNS 不再负责这个区域，便把查询转发给节点的解析器，而后者并不认识这些名称。CoreDNS 本身一直是健康的。前端还能访问 API，只是因为 nginx 仅在启动时解析一次 upstream。应把区域改回来，然后重启 CoreDNS，或者等它重新加载。
causes/005-corefile-zone/diagnosis.0:
  source: pyxtbc
  linted: 56q8u4
  text: API 无法解析某个 Service 的名称。
causes/005-corefile-zone/diagnosis.1:
  source: b7lptj
  linted: fsl6az
  text: 连 API 服务器的名称都不存在，可见问题不在某一个 Service。
causes/005-corefile-zone/diagnosis.2:
  source: zgprjp
  linted: 3z56x0
  text: '`kubernetes` 插件负责的区域不是 `cluster.local`。'
causes/005-corefile-zone/wrong.node-resolver:
  source: 1de9qc
  linted: 79jcs8
  text: '`dnsPolicy: Default` 让 Pod 使用节点的解析器，而它不认识任何 Service。'
causes/006-egress-without-udp/title:
  source: jokq45
  linted: hee539
  text: 出站策略阻断了 DNS
causes/006-egress-without-udp/change:
  source: aojwn4
  linted: bq3rq2
  text: 审计之后，为了禁止该命名空间的 Pod 访问互联网，有人添加了 NetworkPolicy `<<policy>>`。
causes/006-egress-without-udp/explanation:
  source: 1susx1
  linted: edkd94
  text: 一旦有策略限制 Pod 的出站流量，凡是规则没有放行的流量都会被丢弃。这条策略只放行 TCP，而 DNS 查询用的是 UDP，所以每次查询都要等到超时。应保留该策略，再添加一条规则，放行发往 DNS Pod 的 UDP 端口 53 的流量。
causes/006-egress-without-udp/diagnosis.0:
  source: tl12q9
  linted: iv0ao2
  text: API 无法解析名称，请求一直卡着，像是数据包被丢弃了。
causes/006-egress-without-udp/diagnosis.1:
  source: lwij28
  linted: emzo2p
  text: 有一条策略比其他策略新。
causes/006-egress-without-udp/diagnosis.2:
  source: g8i1ak
  linted: x6n6ok
  text: 每条规则都只针对 TCP。
causes/006-egress-without-udp/wrong.delete-it:
  source: 3irehm
  linted: ujf2ex
  text: 那条策略用来阻止 Pod 访问互联网。请创建一条策略，既保留这项限制，又放行应用需要的流量。
causes/006-egress-without-udp/wrong.allow-all:
  source: 4vlykq
  linted: buxyvp
  text: 空规则会放行所有目的地址，这条策略也就什么都拦不住了。
causes/007-mount-path/title:
  source: c2avqw
  linted: qpvnz0
  text: 卷的挂载路径有误
causes/007-mount-path/change:
  source: xpw2h7
  linted: w06vjz
  text: 为了与另一个团队的清单保持一致，数据库的卷改挂到了 `<<mountPath>>`。
causes/007-mount-path/explanation:
  source: ayoesn
  linted: ql703q
  text: '`PGDATA` 仍指向旧路径，而那里现在只是容器内的一个空目录。PostgreSQL 在其中初始化了新数据库并进入就绪状态，但原来的表一张也没有。记录其实一直完好地留在卷上。应让挂载路径和 `PGDATA` 重新保持一致。'
causes/007-mount-path/diagnosis.0:
  source: 8tk5r5
  linted: o1u062
  text: API 能登录，但它的表不见了。
causes/007-mount-path/diagnosis.1:
  source: i0ao11
  linted: oypws2
  text: 数据目录不在卷的挂载路径之下。
causes/007-mount-path/diagnosis.2:
  source: gmqjlh
  linted: n6e4qy
  text: 旧的数据目录还在卷上。
causes/007-mount-path/wrong.empty-table:
  source: qmvoq2
  linted: 80h0ca
  text: 新建一张表能消除报错，但里面没有用户的记录。先查清这些记录在哪里。
causes/008-role-resource-name/title:
  source: 42xn4b
  linted: 22zxum
  text: Role 指定了错误的对象
causes/008-role-resource-name/change:
  source: k17c30
  linted: rve68d
  text: 一次最小权限评审把 Role `settings-reader` 的范围限定到了一个 ConfigMap：`<<api>>-config`。
causes/008-role-resource-name/explanation:
  source: pfcp23
  linted: lqn5y6
  text: '`<<api>>-config` 由 kubelet 以环境变量的形式提供，不需要权限。API 从 API 服务器读取的 ConfigMap 其实是 `<<api>>-settings`，这个请求现在被禁止了。RBAC 立即生效，所以没有 Pod 重启过。应在 `resourceNames` 中写上正确的名称。'
causes/008-role-resource-name/diagnosis.0:
  source: spiz3p
  linted: d1bdd0
  text: API 服务器的拒绝消息指明了 ServiceAccount、操作和对象。
causes/008-role-resource-name/diagnosis.1:
  source: h7cup1
  linted: 0ek27j
  text: Role 允许这个操作，但只针对另一个对象。
causes/008-role-resource-name/wrong.built-in-role:
  source: g6heij
  linted: a3j3lq
  text: 内置角色授予的权限远远超出这个应用的需要，谁攻入了它的 Pod，谁就能得到全部这些权限。
causes/009-kubelet-configuration/title:
  source: grfxqt
  linted: w0laxq
  text: kubelet 无法启动
causes/009-kubelet-configuration/change:
  source: tptc46
  linted: vrrza9
  text: '`<<node.db>>` 上的一次配置更新把 kubelet 的 `clientCAFile` 改成了不存在的文件，并重启了 kubelet。'
causes/009-kubelet-configuration/explanation:
  source: jz58w9
  linted: 3wea4u
  text: kubelet 每次一启动就退出。它的容器还在运行，所以起初没有异常，直到节点的心跳中断了 50 秒。这时节点生命周期控制器把该节点上的 Pod 标记为未就绪，它们随之从各自的 Service 中摘除。数据库只有一个副本，它的卷就在这个节点上。应改正路径并重启 kubelet。
causes/009-kubelet-configuration/diagnosis.0:
  source: iyfrez
  linted: ohytyp
  text: 有一个节点不再上报状态。
causes/009-kubelet-configuration/diagnosis.1:
  source: n4bohc
  linted: l1epmk
  text: 它的 kubelet 因缺少文件而退出。
causes/009-kubelet-configuration/diagnosis.2:
  source: 26s2kw
  linted: gcuu8e
  text: 这个文件实际上叫另一个名字。
causes/009-kubelet-configuration/wrong.force-delete:
  source: fcfi5w
  linted: cs1w9w
  text: 强制删除只会移除 API 对象。新 Pod 需要同一个卷，所以无法在别处运行。
causes/009-kubelet-configuration/wrong.delete-node:
  source: 09qrmy
  linted: hjjctz
  text: 删除 Node 对象修复不了机器上的任何问题，机器上的卷也无法迁移。
causes/010-scheduler-manifest/title:
  source: jrqbmk
  linted: gqez2k
  text: 调度器清单中有拼写错误
causes/010-scheduler-manifest/change:
  source: tn58c6
  linted: y7722w
  text: 有人编辑调度器的静态 Pod 清单时，拼错了一个参数。之后 API 发布了 <<nextVersion>> 版本。
causes/010-scheduler-manifest/explanation:
  source: ny10qj
  linted: fflhwi
  text: kubelet 按新清单重启了调度器，调度器遇到无法识别的参数便退出了。运行中的 Pod 不需要调度器，所以直到这次发布创建了 Pod，故障才暴露出来。Pod 处于 `Pending` 状态却没有任何事件，说明还没有调度器处理过它。改正 `/etc/kubernetes/manifests` 中的文件后，kubelet 就会重新启动调度器。
causes/010-scheduler-manifest/diagnosis.0:
  source: 9l9bhb
  linted: pb08oz
  text: 新 Pod 处于 `Pending` 状态，却没有 `FailedScheduling` 事件。
causes/010-scheduler-manifest/diagnosis.1:
  source: sd8tdi
  linted: zqyhtt
  text: 调度器没有运行。
causes/010-scheduler-manifest/diagnosis.2:
  source: ca36u0
  linted: wuprai
  text: 它有一个参数无法识别。
causes/010-scheduler-manifest/wrong.roll-back:
  source: gm1tb0
  linted: sv3s90
  text: 回滚只是重新用上了那些还在运行的 Pod。无论是哪个版本，新 Pod 都会卡住。
causes/010-scheduler-manifest/wrong.mirror-pod:
  source: loez6y
  linted: o5m9ik
  text: 那个对象只是静态 Pod 在 API 中的映射。kubelet 按节点上的文件运行 Pod，并会重建这个镜像 Pod（mirror Pod）。
causes/011-missing-tag/title:
  source: 5w2gx5
  linted: txcf0o
  text: 镜像标签不存在
causes/011-missing-tag/change:
  source: fm2beu
  linted: cbx7t4
  text: 新的发布脚本在部署时，把 Git 标签的名称 `<<prefix>>-<<nextVersion>>` 当成了镜像标签。
causes/011-missing-tag/explanation:
  source: rw2d1x
  linted: r392ak
  text: API 服务器不检查镜像是否存在，所以直到 kubelet 尝试拉取，错误才暴露出来。新 Pod 始终没有就绪，Deployment 便保留了旧 Pod。这些镜像的标签只有版本号，所以应部署 `<<nextVersion>>`，或者回滚。
causes/011-missing-tag/diagnosis.0:
  source: gwnnc4
  linted: zsp1ot
  text: 新 Pod 拉取不到镜像。
causes/011-missing-tag/diagnosis.1:
  source: 5xk8ax
  linted: kboqri
  text: 镜像仓库有响应，但没有这个标签。
causes/011-missing-tag/wrong.never-pull:
  source: ktrm34
  linted: h0ptqk
  text: '只有节点上已经有完全相同的镜像，`imagePullPolicy: Never` 才行得通。'
causes/012-liveness-during-startup/title:
  source: '9920e4'
  linted: 5qedd4
  text: 存活探针在启动期间触发重启
causes/012-liveness-during-startup/change:
  source: 9vl7vh
  linted: 4vtry1
  text: API 发布了 <<nextVersion>> 版本。这个版本启动需要 <<startSeconds>> 秒，探针却没有相应调整。
causes/012-liveness-during-startup/explanation:
  source: 8qsdep
  linted: ft1r0l
  text: 存活探针在 5 秒后开始探测，允许失败三次，所以每个新容器还没开始监听就被 kubelet 杀死了。应用本身没有问题，因此日志里也没有报错。启动探针可以让存活探针等到服务进程首次响应之后再开始，此后存活探针仍能迅速发现问题。
causes/012-liveness-during-startup/diagnosis.0:
  source: ttjae2
  linted: xaq1bm
  text: 新 Pod 不断重启，始终没有就绪。
causes/012-liveness-during-startup/diagnosis.1:
  source: 28fl8s
  linted: 7gsloq
  text: 存活探测失败，所以 kubelet 杀死了它。
causes/012-liveness-during-startup/diagnosis.2:
  source: ib621i
  linted: cfu2w5
  text: 应用还没启动完，探针就判定失败了。
causes/012-liveness-during-startup/wrong.no-liveness:
  source: i9ixdy
  linted: 1nzni6
  text: 没有存活探针，容器以后一旦卡死，就再也不会重启。
causes/013-readiness-port/title:
  source: 7d4dmv
  linted: uyi5ri
  text: 就绪探针的端口有误
causes/013-readiness-port/change:
  source: s60bg5
  linted: aihk1g
  text: 有人给数据库加了就绪探针，配置是从另一个服务进程复制来的，而那个服务进程监听端口 <<probePort>>。
causes/013-readiness-port/explanation:
  source: 3lfm6z
  linted: 8opmxs
  text: StatefulSet 会先停止旧 Pod，再启动新 Pod。PostgreSQL 正常启动了，但探针所探测的端口无人监听，所以 Pod 一直没有加入 Service，API 的连接都被拒绝。应先改正探针，再删除 Pod，因为只要有 Pod 未就绪，StatefulSet 就不会继续滚动更新。
causes/013-readiness-port/diagnosis.0:
  source: y969m2
  linted: 4hnqty
  text: 数据库在运行，但未就绪。
causes/013-readiness-port/diagnosis.1:
  source: xye4zw
  linted: ovyerl
  text: 它的就绪探针连接端口 <<probePort>> 时被拒绝。
causes/013-readiness-port/diagnosis.2:
  source: 5lnizx
  linted: 1tm7aq
  text: 数据库的端口是 5432。
causes/013-readiness-port/wrong.publish-not-ready:
  source: onn1gi
  linted: q3qb4g
  text: 这样一来，不管 Pod 能否处理，流量都会发给它，而 Pod 依然未就绪。
causes/013-readiness-port/wrong.template-only:
  source: 2hjhww
  linted: qe4n6f
  text: 即使模板已经改了，StatefulSet 仍会等待未就绪的 Pod。检查一下 Pod 是否已经替换。
causes/014-init-container-waits/title:
  source: qend53
  linted: ub8ijz
  text: Init 容器等错了主机
causes/014-init-container-waits/change:
  source: tt47ku
  linted: 25xiv2
  text: 有人给 API 加了一个等待数据库的 Init 容器。它的命令来自开发人员的笔记本电脑，写的是 `localhost`。
causes/014-init-container-waits/explanation:
  source: uxynv3
  linted: hvty3n
  text: 在 Pod 里，`localhost` 就是 Pod 自己，那里并没有数据库在监听。因此 Init 容器永远不会结束，kubelet 也就一直没有启动 API 的容器。等待不算失败，所以 Pod 没有警告事件。应改用 Service 的名称 `<<db>>`。
causes/014-init-container-waits/diagnosis.0:
  source: psj5lj
  linted: vtaoax
  text: 新 Pod 的 Init 容器还没有结束。
causes/014-init-container-waits/diagnosis.1:
  source: t6mwsk
  linted: ff48wp
  text: 这个容器等待的是自己所在 Pod 的端口。
causes/014-init-container-waits/wrong.restart-the-database:
  source: 497q28
  linted: 16x0jd
  text: 数据库一直在为其他 Pod 提供服务，重启它只会让这些 Pod 的访问中断。
causes/015-paused-rollout/title:
  source: z9qhlv
  linted: ikittx
  text: Deployment 暂停后没有恢复
causes/015-paused-rollout/change:
  source: mo1ibg
  linted: 1zekpc
  text: 变更冻结期间，有人暂停了 API 的 Deployment，此后一直没有恢复。
causes/015-paused-rollout/exposedBy:
  source: wok2dm
  linted: i6o2hn
  text: API 发布了 <<nextVersion>> 版本。
causes/015-paused-rollout/explanation:
  source: k3pp2z
  linted: nqosi4
  text: 暂停的 Deployment 会接受对模板的修改，但不会为此创建 ReplicaSet。所有 Pod 都健康地运行着旧版本，也没有事件报告问题。执行 `kubectl rollout resume` 即可开始发布。
causes/015-paused-rollout/diagnosis.0:
  source: r8out2
  linted: owtg74
  text: API 的两个副本都已就绪，但都不是最新版本。
causes/015-paused-rollout/diagnosis.1:
  source: fu0qzn
  linted: 4axlui
  text: Deployment 处于暂停状态。
causes/015-paused-rollout/wrong.delete-pods:
  source: oc9jzr
  linted: w6s9ps
  text: Pod 删除后，由它原来的 ReplicaSet 重建，用的还是原来的模板。
causes/016-cpu-limit/title:
  source: c991hu
  linted: t263t8
  text: CPU 限制让每个请求都被限流
causes/016-cpu-limit/change:
  source: 7fnli0
  linted: jdcjyn
  text: 有人把 `<<worker>>` 的 CPU 限制降到了 <<cpuLimit>>，理由是它的平均用量低于这个值。
causes/016-cpu-limit/explanation:
  source: vyqw1s
  linted: xzbs9j
  text: 一个请求需要 60 毫秒的 CPU 时间，但限制是按每 100 毫秒的周期执行的，容器之前再空闲也没用。内核把这些计算分摊到了好几秒里，而 API 等了两秒就放弃了。探测几乎不消耗 CPU，所以 Pod 仍然保持就绪。应按突发负载的需要设置 CPU 限制，或者只设置请求值。
causes/016-cpu-limit/diagnosis.0:
  source: x2gfi2
  linted: 8nz60o
  text: API 能连上 worker，但响应来得太晚。
causes/016-cpu-limit/diagnosis.1:
  source: urf668
  linted: 082iky
  text: 内核在许多周期里都对 worker 做了限流。
causes/016-cpu-limit/diagnosis.2:
  source: zhnfiq
  linted: lrlq8z
  text: 它只能使用一个核的很小一部分。
causes/016-cpu-limit/wrong.more-replicas:
  source: n9eu2r
  linted: zsuw14
  text: 每个请求仍然只由一个 Pod 处理，所以增加副本不会让单个请求变快。
causes/017-dormant-configuration/title:
  source: 3s34en
  linted: p3f81m
  text: 配置有误，只是还没有 Pod 读到
causes/017-dormant-configuration/change:
  source: 311f9l
  linted: 1o34vc
  text: 有人调大了 ConfigMap `<<web>>-nginx` 中的一个超时时间，编辑时漏掉了行尾的分号。
causes/017-dormant-configuration/explanation:
  source: g7q85l
  linted: y62jzo
  text: nginx 在启动时读取配置，所以运行中的 Pod 不受影响，但每个新 Pod 都会因语法错误而退出。Kubernetes 不会检查 ConfigMap 中值的内容。应改正这个文件。如果 ConfigMap 的每个版本都使用不同的名称，修改就会触发滚动更新，错误会立即暴露，而且可以回滚。
causes/017-dormant-configuration/diagnosis.0:
  source: 1c2473
  linted: 8u3il4
  text: 前端的新 Pod 无法持续运行。
causes/017-dormant-configuration/diagnosis.1:
  source: 4jbn30
  linted: dgstha
  text: nginx 拒绝加载配置，并指出了行号。
causes/017-dormant-configuration/diagnosis.2:
  source: s3gcb4
  linted: lrk4zl
  text: 这一行之前的那条指令缺少分号。
causes/017-dormant-configuration/wrong.roll-back:
  source: 6299w9
  linted: ox0o9d
  text: 回滚只恢复 Pod 模板，不会恢复模板引用的任何对象。
causes/017-dormant-configuration/revised.exposedBy:
  source: 40grvf
  linted: iuzytu
  text: 维护之前，Job `preflight` 测试了前端的配置。
causes/017-dormant-configuration/revised.diagnosis.0:
  source: 34sp7f
  linted: evmbyy
  text: 应用的 Pod 都已就绪，但有一个 Job 失败了。
causes/017-dormant-configuration/revised.diagnosis.1:
  source: vo4l2t
  linted: 4yr0dm
  text: 它用前端的 ConfigMap 运行了 nginx。nginx 拒绝这份配置，并指出了出错的行。
causes/017-dormant-configuration/revised.diagnosis.2:
  source: s3gcb4
  linted: lrk4zl
  text: 这一行之前的那条指令缺少分号。
causes/018-renamed-secret-key/title:
  source: lnccv9
  linted: 140nzb
  text: Secret 的键改了名
causes/018-renamed-secret-key/change:
  source: 7a6i2q
  linted: xufp4b
  text: 为了符合命名规范，`<<db>>-credentials` 中的键 `username` 改名成了 `<<key>>`。
causes/018-renamed-secret-key/exposedBy:
  source: jzwwsv
  linted: 9r2yvn
  text: API 的一个 Pod 被替换了。
causes/018-renamed-secret-key/explanation:
  source: 03audi
  linted: au4lsv
  text: kubelet 在创建容器时才解析 `secretKeyRef`，所以只有新 Pod 受到影响。数据库也引用了同一个键，下次重启时同样会失败。应恢复这个键，或者把两处引用都改掉。要安全地给键改名，可以让新旧名称并存，直到旧名称不再有人使用。
causes/018-renamed-secret-key/diagnosis.0:
  source: nrpiyo
  linted: 0p4hp0
  text: kubelet 无法生成新容器的配置。
causes/018-renamed-secret-key/diagnosis.1:
  source: 1vnd0p
  linted: ws0ism
  text: 它在 Secret 中找不到某个键。
causes/018-renamed-secret-key/diagnosis.2:
  source: smzl3k
  linted: d4gnxw
  text: 这个值还在 Secret 里，只是换了键名。
causes/018-renamed-secret-key/wrong.optional:
  source: g83345
  linted: 4ma8a9
  text: '`optional` 能让容器在没有该变量时照常启动，但应用仍然需要它。'
causes/018-renamed-secret-key/wrong.only-the-api:
  source: wacp7y
  linted: sm9wmi
  text: 这样只修好了一个工作负载。检查一下是否还有别的工作负载存在同样的依赖。
causes/019-newline-in-secret/title:
  source: w9bfso
  linted: e5xmn8
  text: 密码末尾多了换行符
causes/019-newline-in-secret/change:
  source: v58r8k
  linted: ymw48k
  text: 有人用 `echo | base64` 把数据库密码重新写入了 Secret。
causes/019-newline-in-secret/exposedBy:
  source: y1yje3
  linted: oej21p
  text: API 重启后重新读取了环境变量。
causes/019-newline-in-secret/explanation:
  source: 9oefgg
  linted: xidj3a
  text: '`echo` 会追加一个换行符，它成了值的一部分。密码无论打印在哪里，看起来都没错，但 PostgreSQL 是逐字节比较的。应改用 `stringData`、`--from-literal` 或 `echo -n` 写入，然后重启 API。'
causes/019-newline-in-secret/diagnosis.0:
  source: xkp0bv
  linted: 4yucev
  text: 数据库拒绝了 API 的密码。
causes/019-newline-in-secret/diagnosis.1:
  source: s6h7qi
  linted: 5vmsn7
  text: 数据库初始化时用的是这个密码。
causes/019-newline-in-secret/diagnosis.2:
  source: npt5s8
  linted: r6a22t
  text: Secret 中的字符完全相同，只是后面多了一个换行符。
causes/019-newline-in-secret/wrong.restart-the-database:
  source: 42tp64
  linted: j63p77
  text: PostgreSQL 只在创建数据目录时从环境变量读取密码，所以重启不会改变密码。
causes/020-service-link/title:
  source: tnygnm
  linted: 5583uj
  text: Service 的环境变量与应用的变量冲突
causes/020-service-link/change:
  source: 5s0mq4
  linted: 3phype
  text: 有人为数据库创建了第二个 Service，名为 `database`。
causes/020-service-link/exposedBy:
  source: jzwwsv
  linted: 9r2yvn
  text: API 的一个 Pod 被替换了。
causes/020-service-link/explanation:
  source: bmn0td
  linted: e5xk3i
  text: 'kubelet 会把同一命名空间中每个 Service 对应的变量注入每个新容器，其中就有 `DATABASE_PORT=tcp://ADDRESS:5432`。API 恰好会读取同名变量，并要求它是数字，于是退出了。任何清单里都没有这个变量，较早的 Pod 里也没有。可以设置 `enableServiceLinks: false`，也可以自己设置这个变量，或者给 Service 改名。'
causes/020-service-link/diagnosis.0:
  source: u7ooh4
  linted: tg6dya
  text: API 有一个 Pod 反复退出。
causes/020-service-link/diagnosis.1:
  source: njazo3
  linted: njvtpp
  text: 它有一个变量，值里含有地址，但哪份清单都没有设置过。
causes/020-service-link/diagnosis.2:
  source: nglej4
  linted: a0d14f
  text: 这是一个新 Service 的地址，它的名称正好与变量名对应。
causes/020-service-link/wrong.restart:
  source: i4im84
  linted: 57oo6r
  text: 新 Pod 的启动条件与失败的那个完全相同。先看看那个 Pod 的日志。
causes/021-read-only-root/title:
  source: ldiwj4
  linted: metxc7
  text: 写入位置不在容器的卷中
causes/021-read-only-root/change:
  source: 15r05d
  linted: 4sx5qo
  text: 有人参照开发环境，把 API 的 `SPOOL_DIR` 改成了 `/tmp`。
causes/021-read-only-root/exposedBy:
  source: y1yje3
  linted: oej21p
  text: API 重启后重新读取了环境变量。
causes/021-read-only-root/explanation:
  source: 55t5ah
  linted: op489x
  text: 容器的根文件系统是只读的，`/tmp` 也在其中，所以它只能往挂载了卷的位置写入。探测不写任何文件，于是发布成功了，请求却全部失败。应让该变量重新指向卷，或者在 `/tmp` 上挂载 `emptyDir`。
causes/021-read-only-root/diagnosis.0:
  source: dfczgv
  linted: ftxhrt
  text: API 无法在 `/tmp` 中写文件。
causes/021-read-only-root/diagnosis.1:
  source: 6y1tc9
  linted: wxqmni
  text: 它的根文件系统是只读的，唯一的卷又挂载在别处。
causes/021-read-only-root/wrong.writable-root:
  source: 5ww0a5
  linted: molbrv
  text: 只读的根文件系统可以防止入侵者篡改容器中的程序。应用需要的只是一个目录。
causes/022-missing-storage-class/title:
  source: ald2er
  linted: gitnli
  text: PVC 指定的 StorageClass 不存在
causes/022-missing-storage-class/change:
  source: z55fzo
  linted: egmz2k
  text: API 的暂存目录迁到了 PersistentVolumeClaim 上。这份清单来自另一个集群，指定的 StorageClass 是 `<<class>>`。
causes/022-missing-storage-class/explanation:
  source: zby0iq
  linted: xcj72o
  text: 无论 PVC 指定哪个 StorageClass，API 服务器都会接受，但这一个没有制备器负责。PVC 一直处于 `Pending` 状态，而 PVC 无法绑定，调度器就不会调度使用它的 Pod。PVC 的 StorageClass 不能修改，所以应改用集群中已有的 StorageClass 重建 PVC。
causes/022-missing-storage-class/diagnosis.0:
  source: 4y3syr
  linted: dfrgw3
  text: 新 Pod 处于 `Pending` 状态，有一个 PVC 也是。
causes/022-missing-storage-class/diagnosis.1:
  source: 9moi9t
  linted: zolilr
  text: PVC 指定的 StorageClass 不存在。
causes/022-missing-storage-class/diagnosis.2:
  source: gfu8pl
  linted: 38pb7e
  text: 这才是集群中已有的 StorageClass。
causes/022-missing-storage-class/wrong.edit-the-claim:
  source: eexjz3
  linted: mm6aym
  text: API 服务器拒绝了这次修改，因为 PVC 的 `spec` 大部分是不可变的。
causes/023-released-volume/title:
  source: wkwf2m
  linted: mg5cfz
  text: 新 PVC 没有用上保留下来的卷
causes/023-released-volume/change:
  source: 8t4z4n
  linted: h1mux0
  text: 重新安装时，数据库的 PVC 被删除了。它的卷事先设成了 `Retain`，操作的人以为新 PVC 会重新绑定这个卷。
causes/023-released-volume/explanation:
  source: oif32d
  linted: mpkfzo
  text: 保留下来的卷数据还在，但 `claimRef` 中仍记着已删除 PVC 的 UID，所以它一直处于 `Released` 状态，不与任何 PVC 绑定。StatefulSet 的新 PVC 得到了一个空卷，PostgreSQL 便在其中创建了空数据库。应先停止数据库，删除新 PVC，再从旧卷的 `claimRef` 中去掉 UID，这样旧卷就会预留给下一个同名的 PVC。
causes/023-released-volume/diagnosis.0:
  source: 8tk5r5
  linted: o1u062
  text: API 能登录，但它的表不见了。
causes/023-released-volume/diagnosis.1:
  source: evsps1
  linted: hkay5n
  text: 两个卷指向同一个 PVC 名称，较早的那个处于 `Released` 状态。
causes/023-released-volume/wrong.empty-table:
  source: qmvoq2
  linted: 80h0ca
  text: 新建一张表能消除报错，但里面没有用户的记录。先查清这些记录在哪里。
causes/024-terminating-claim/title:
  source: 7eob8t
  linted: 71gjnv
  text: 已删除的 PVC 仍在使用
causes/024-terminating-claim/change:
  source: a28i60
  linted: z2nsf0
  text: 一次本该针对测试命名空间的清理，删除了 `<<ns>>` 中所有的 PersistentVolumeClaim。
causes/024-terminating-claim/explanation:
  source: qaze1f
  linted: 5u549t
  text: 只要还有 Pod 在使用，Finalizer 就会留住已删除的 PVC，所以数据库仍能正常工作。可它下次一重启，删除就会完成，回收策略 `Delete` 随即会清除这个卷。删除操作无法撤回。应先把卷设为 `Retain`，再让 PVC 完成删除，然后释放这个卷，供新 PVC 使用。
causes/024-terminating-claim/diagnosis.0:
  source: hr11eb
  linted: aow054
  text: 数据库的 PVC 处于 `Terminating` 状态。
causes/024-terminating-claim/diagnosis.1:
  source: ympxz3
  linted: dk44v2
  text: 它的卷会随它一起删除。
causes/024-terminating-claim/wrong.remove-the-finalizer:
  source: v9s6ph
  linted: l0hbpc
  text: PVC 一消失，回收策略为 `Delete` 的卷就会被清除。从头再来，这次先保护好数据。
causes/024-terminating-claim/wrong.only-retain:
  source: 9nnzax
  linted: 1jr1ms
  text: 这样能把数据留在磁盘上，但 `Released` 状态的卷不会自动绑定到新的 PVC。
causes/025-data-ownership/title:
  source: pacmn3
  linted: t0lphu
  text: 换了运行用户，文件却仍属于旧用户
causes/025-data-ownership/change:
  source: yjt80r
  linted: 5gowhu
  text: 数据库照搬了另一个工作负载的设置，`runAsUser` 和 `fsGroup` 都改成了 <<uid>>。
causes/025-data-ownership/explanation:
  source: rt73k7
  linted: ybutgb
  text: 卷上的文件仍属于用户 999，而数据目录只要不属于运行用户，PostgreSQL 就拒绝使用。`fsGroup` 也无济于事，因为它最多只能改变属组。应改回原来的用户，或者修改文件的属主。回滚之后还要删除 Pod，因为 StatefulSet 会一直等待未就绪的 Pod。
causes/025-data-ownership/diagnosis.0:
  source: fb5jrt
  linted: pjl2zu
  text: 数据库反复退出。
causes/025-data-ownership/diagnosis.1:
  source: w8p421
  linted: hkoj02
  text: 它不是数据目录的属主。
causes/025-data-ownership/diagnosis.2:
  source: lfx2zp
  linted: 7u8hxt
  text: StatefulSet 的上一个修订版本用的是另一个用户。
causes/025-data-ownership/wrong.as-root:
  source: 3mq0lx
  linted: 1m5690
  text: 以 root 身份启动容器，等于放弃了一项原有的防护措施，而这本来是不必要的。
causes/026-selector-matches-nothing/title:
  source: lwjfx8
  linted: cunq87
  text: 选择器匹配不到任何 Pod
causes/026-selector-matches-nothing/change:
  source: 2qcjf3
  linted: oxgl89
  text: 有人给 Service `<<api>>` 的选择器加上了标签 `<<label.key>>=<<label.value>>`，但这时还没有 Pod 带这个标签。
causes/026-selector-matches-nothing/explanation:
  source: 2h35ac
  linted: 0xs72g
  text: Pod 必须带有选择器中的全部标签才会被选中，所以 Service 失去了所有端点。Service 没有端点，kube-proxy 就会拒绝发往它的连接，前端于是返回 502。应从选择器中去掉这个标签，或者把它加到 Deployment 的模板中。
causes/026-selector-matches-nothing/diagnosis.0:
  source: thynt4
  linted: xmic9v
  text: API 的 Service 拒绝了前端的连接。
causes/026-selector-matches-nothing/diagnosis.1:
  source: 2nnli1
  linted: 8v58tm
  text: 它没有端点，选择器中有两个标签。
causes/026-selector-matches-nothing/diagnosis.2:
  source: rgyejo
  linted: 1usl37
  text: Pod 只带有其中一个。
causes/026-selector-matches-nothing/wrong.label-the-pods:
  source: drrdvh
  linted: dhfd4o
  text: 对运行中 Pod 的修改会在替换时丢失，因为新 Pod 是按模板创建的。
causes/027-selector-matches-too-much/title:
  source: 79w8tb
  linted: 8q1ok6
  text: 选择器匹配到了另一个 Deployment 的 Pod
causes/027-selector-matches-too-much/change:
  source: 5ar421
  linted: 2j4gtx
  text: 有人把 API 的 Deployment 复制为 `<<api>>-<<track>>`，换了数据库名称，却保留了标签 `app=<<api>>`。
causes/027-selector-matches-too-much/explanation:
  source: qyebd4
  linted: j39atb
  text: Service 按标签选择 Pod，不管它们属于哪个 Deployment。复制出来的 Pod 通过了探测，分走了一半用户请求，却处理不了。应停掉复制的 Deployment，或者给正式的 Pod 加一个独有的标签，并把它加入选择器。
causes/027-selector-matches-too-much/diagnosis.0:
  source: w1cksx
  linted: 3pyei6
  text: 错误全都来自另一个 Deployment 的 Pod。
causes/027-selector-matches-too-much/diagnosis.1:
  source: sq02z0
  linted: 77csfn
  text: 这些 Pod 带有 Service 所选择的标签。
causes/027-selector-matches-too-much/wrong.session-affinity:
  source: j0nyku
  linted: s1xvo9
  text: 会话亲和性会把每个客户端固定到一个 Pod 上。客户端一旦分到有问题的 Pod，就会次次失败。
causes/028-ingress-class/title:
  source: pu01qp
  linted: se6c3a
  text: Ingress 没有控制器负责
causes/028-ingress-class/change:
  source: 15kctz
  linted: dylqci
  text: 有人用另一个集群的清单更新了 Ingress，其中指定的 IngressClass 是 `<<class>>`。
causes/028-ingress-class/explanation:
  source: ipti85
  linted: ydky3n
  text: 控制器只处理属于自己 IngressClass 的 Ingress，所以它移除了这条路由，对该主机名返回 404。API 服务器不检查 IngressClass 是否存在；请求到不了前端，前端也就没有任何日志。应指定 `kubectl get ingressclasses` 中列出的 IngressClass。
causes/028-ingress-class/diagnosis.0:
  source: jxhjlf
  linted: 2qcyga
  text: Ingress 控制器有响应，但没有与该请求匹配的路由。
causes/028-ingress-class/diagnosis.1:
  source: y6kgzs
  linted: gffxez
  text: Ingress 指定的 IngressClass 是 `<<class>>`。
causes/028-ingress-class/diagnosis.2:
  source: lonwx5
  linted: rex7sv
  text: 集群中唯一的 IngressClass 不叫这个名字。
causes/028-ingress-class/wrong.load-balancer:
  source: 7ndgg5
  linted: pb8x8b
  text: 这样只是在另一个地址上开了第二个入口，用户访问的仍是原来那个。
causes/029-cached-cluster-ip/title:
  source: at6srb
  linted: 212m0u
  text: 代理还记着 Service 的旧地址
causes/029-cached-cluster-ip/change:
  source: dgijgb
  linted: 4jy7on
  text: Service `<<api>>` 删除后又重建，因此换了新的 ClusterIP。
causes/029-cached-cluster-ip/explanation:
  source: 9bey2q
  linted: chndjw
  text: nginx 只在读取配置时解析一次 `proxy_pass` 中的名称。它一直在连接旧的 ClusterIP，而各节点上都已没有这个地址的规则，数据包就丢了。应重启前端，或者让它重新加载配置。要保留 Service 的地址，就要原地修改 Service。
causes/029-cached-cluster-ip/diagnosis.0:
  source: 9266jx
  linted: dihgn1
  text: 前端连接超时，日志中记下了它尝试的地址。
causes/029-cached-cluster-ip/diagnosis.1:
  source: 55mhr7
  linted: pfwclf
  text: API 的 Service 比其他 Service 创建得晚，地址也不是日志中的那个。
causes/029-cached-cluster-ip/wrong.restart-dns:
  source: bc8tzi
  linted: fg1kox
  text: CoreDNS 是健康的，响应也正确。重启它并不会让客户端重新查询。
causes/030-loopback-listener/title:
  source: qr15cx
  linted: aprjgm
  text: 服务进程只监听回环地址
causes/030-loopback-listener/change:
  source: bkf4av
  linted: 6flqqz
  text: 安全扫描工具报告 API 监听了所有地址，于是有人把 `LISTEN_ADDRESS` 设为 `127.0.0.1`。
causes/030-loopback-listener/exposedBy:
  source: y1yje3
  linted: oej21p
  text: API 重启后重新读取了环境变量。
causes/030-loopback-listener/explanation:
  source: yhlp49
  linted: l2sp2a
  text: Pod 的回环地址只有同一 Pod 内的进程才能访问。kubelet 的探测和 Service 一样，用的是 Pod 的 IP 地址，连接因此被拒绝，新 Pod 始终没有就绪。应监听 `0.0.0.0`，再用 NetworkPolicy 限制客户端。
causes/030-loopback-listener/diagnosis.0:
  source: yecusa
  linted: c564zm
  text: 端口没有错，新 Pod 却拒绝了探测连接。
causes/030-loopback-listener/diagnosis.1:
  source: mk183u
  linted: zx1mco
  text: 它监听的地址与旧 Pod 不同。
causes/030-loopback-listener/diagnosis.2:
  source: u4d9lf
  linted: 78b9rj
  text: 这个地址来自 ConfigMap。
causes/030-loopback-listener/wrong.roll-back:
  source: 6299w9
  linted: ox0o9d
  text: 回滚只恢复 Pod 模板，不会恢复模板引用的任何对象。
causes/031-local-traffic-policy/title:
  source: f5ko42
  linted: un0dti
  text: 流量策略限定本地，本地却没有 Pod
causes/031-local-traffic-policy/change:
  source: 1yaig6
  linted: yectqp
  text: '为了节省节点间的流量，有人给 Service `<<db>>` 设置了 `internalTrafficPolicy: Local`。'
causes/031-local-traffic-policy/explanation:
  source: lwodbw
  linted: ijxs6u
  text: 在这种策略下，kube-proxy 只使用客户端所在节点上的端点，没有这样的端点就丢弃连接。数据库运行在 `<<node.db>>` 上，所以 `<<node.other>>` 上的 API Pod 访问不到它。应改用 `Cluster`。如果想优先使用就近的端点，又不依赖它，可以设置 `trafficDistribution`。
causes/031-local-traffic-policy/diagnosis.0:
  source: p4klta
  linted: nassvk
  text: API 只有一个 Pod 访问数据库超时。
causes/031-local-traffic-policy/diagnosis.1:
  source: 9prpy4
  linted: iwkrgk
  text: 这个 Pod 与数据库不在同一个节点上。
causes/031-local-traffic-policy/diagnosis.2:
  source: baif3g
  linted: eg6idv
  text: Service 只允许使用同一节点上的端点。
causes/031-local-traffic-policy/wrong.more-replicas:
  source: 3ohpbq
  linted: 9tnagb
  text: 增加副本只会改变请求失败的频率。找找失败的 Pod 有什么共同点。
causes/032-forwarding-loop/title:
  source: 0vi6rr
  linted: c1ongm
  text: CoreDNS 把查询转发给了自己
causes/032-forwarding-loop/change:
  source: 2b1qqn
  linted: v7voa6
  text: 有人把 Corefile 的转发目标改成了 `127.0.0.53`，这是某台工作站上解析器的地址；随后 CoreDNS 的 Pod 被替换了。
causes/032-forwarding-loop/explanation:
  source: xkv21z
  linted: n04ufw
  text: 在 CoreDNS 的 Pod 里，任何回环地址都是它自己。它的 `loop` 插件在启动时发出测试查询，发现查询又绕了回来，便停止了服务进程。没有 CoreDNS，所有 Service 名称都无法解析。应转发到 `/etc/resolv.conf`，或者转发给真正的域名服务器。
causes/032-forwarding-loop/diagnosis.0:
  source: pyxtbc
  linted: 56q8u4
  text: API 无法解析某个 Service 的名称。
causes/032-forwarding-loop/diagnosis.1:
  source: jpd0a8
  linted: dl5tj4
  text: CoreDNS 检测到环路，所以退出了。
causes/032-forwarding-loop/diagnosis.2:
  source: ugg0dw
  linted: kxi3cz
  text: 它把查询转发到了回环地址。
causes/032-forwarding-loop/wrong.no-loop-plugin:
  source: uewta0
  linted: f13tg1
  text: 这个插件只负责报告问题。没有它，外部域名的查询会不停绕圈，直到 CoreDNS 耗尽内存。
causes/033-pinned-address/title:
  source: 98mp9q
  linted: 1sgira
  text: /etc/hosts 中写死了 Pod 的地址
causes/033-pinned-address/change:
  source: t1o2tw
  linted: 56j0pg
  text: 处理一次 DNS 问题时，有人用 `hostAliases` 把名称 `<<db>>` 固定到了数据库 Pod 的地址上。
causes/033-pinned-address/exposedBy:
  source: ib1yj8
  linted: dls0m0
  text: 数据库的 Pod 被替换，地址也随之改变。
causes/033-pinned-address/explanation:
  source: h3ppes
  linted: idm98r
  text: 解析器会先读 `/etc/hosts`，再查询 DNS，所以新 Pod 已经换了地址，API 却还在用旧的。`nslookup` 只查询 DNS，显示的一直是正确的地址。应删除这个别名，让该名称重新指向 Service。
causes/033-pinned-address/diagnosis.0:
  source: kmqatf
  linted: v28h5q
  text: API 连不上数据库，日志中记下了它尝试的地址。
causes/033-pinned-address/diagnosis.1:
  source: 1erii8
  linted: sawxoc
  text: 这个地址既不是 Service 的，也不是 Pod 的。
causes/033-pinned-address/diagnosis.2:
  source: f773ml
  linted: dw9pjx
  text: 它来自 Pod 的 hosts 文件。
causes/033-pinned-address/wrong.new-address:
  source: fxras3
  linted: lpe3lm
  text: Pod 的 IP 地址只在这个 Pod 存在期间有效。
causes/034-short-name/title:
  source: kvyjqb
  linted: ffozfd
  text: 用短名称访问其他命名空间的 Service
causes/034-short-name/change:
  source: be92az
  linted: 1lzgsj
  text: 为了与其他地址的写法一致，有人把 API 的 `WORKER_URL` 缩短为 `http://<<worker>>/jobs`。
causes/034-short-name/exposedBy:
  source: y1yje3
  linted: oej21p
  text: API 重启后重新读取了环境变量。
causes/034-short-name/explanation:
  source: aj2exs
  linted: k5oy3v
  text: Pod 的搜索域列表会用 Pod 自己的命名空间补全短名称。worker 的 Service 在 `<<workerNs>>` 中，所以补全后的名称并不存在。应写成 `<<worker>>.<<workerNs>>`，或者添加一个指向它的 ExternalName 类型的 Service。
causes/034-short-name/diagnosis.0:
  source: phpz7h
  linted: u6q155
  text: API 有一个名称解析不了。
causes/034-short-name/diagnosis.1:
  source: 2yh77s
  linted: zvakun
  text: 这个 Service 确实存在，但在另一个命名空间中。
causes/034-short-name/diagnosis.2:
  source: 05w5gx
  linted: iagvfv
  text: 搜索域列表中没有那个命名空间。
causes/034-short-name/wrong.local-service:
  source: fq6t4u
  linted: ra8023
  text: Service 只能选择同一命名空间中的 Pod，所以这个 Service 没有端点。
causes/035-namespace-label/title:
  source: pnw7gl
  linted: ebsnfy
  text: 策略依赖的命名空间标签变了
causes/035-namespace-label/change:
  source: 6xw4wp
  linted: jfyfcu
  text: 组织调整之后，命名空间 `<<ns>>` 的标签 `team` 改成了 `<<newTeam>>`。
causes/035-namespace-label/explanation:
  source: qr8qm5
  linted: ih3cet
  text: worker 的 NetworkPolicy 放行 API 的条件是，它所在的命名空间带有 `team=<<team>>`。标签一改，匹配立即失效，所以尽管策略都没有变，API 的数据包还是被丢弃了。应改用不会变化的 `kubernetes.io/metadata.name` 来选择命名空间。
causes/035-namespace-label/diagnosis.0:
  source: kds3rr
  linted: 923w5k
  text: 连接 worker 时超时，像是数据包被丢弃了。
causes/035-namespace-label/diagnosis.1:
  source: 30e4a4
  linted: hpf33c
  text: 它的策略按标签选择客户端所在的命名空间。
causes/035-namespace-label/diagnosis.2:
  source: mnxi7s
  linted: r4a8pv
  text: 命名空间上这个标签的值已经变了。
causes/035-namespace-label/wrong.anyone:
  source: st3lmg
  linted: 755x7o
  text: 没有 `from` 的规则会放行所有来源。
causes/036-policy-names-service-port/title:
  source: 5620x3
  linted: ujiad3
  text: 策略里写的是 Service 的端口
causes/036-policy-names-service-port/change:
  source: 46atvk
  linted: x4n66g
  text: 一次评审把 API 的 NetworkPolicy 中的端口改成了 <<apiServicePort>>，理由是前端配置里用的就是这个端口。
causes/036-policy-names-service-port/explanation:
  source: yv8r79
  linted: 9dzs1q
  text: NetworkPolicy 并不感知 Service。数据包到达 API 的 Pod 时，端口已经由 kube-proxy 的规则改写为 <<apiPort>>，而策略不再放行这个端口。探测来自 Pod 所在的节点，总是会放行，所以 Pod 仍然保持就绪。应使用容器的端口，写端口号或名称都可以。
causes/036-policy-names-service-port/diagnosis.0:
  source: 0wez9q
  linted: ewcjuo
  text: 前端连接 API 时超时。
causes/036-policy-names-service-port/diagnosis.1:
  source: atr6bk
  linted: 9v433d
  text: API 的策略放行的是端口 <<apiServicePort>>。
causes/036-policy-names-service-port/diagnosis.2:
  source: onk6fm
  linted: bxce5m
  text: Pod 实际在端口 <<apiPort>> 上接收连接。
causes/036-policy-names-service-port/wrong.delete-it:
  source: 9vyuq0
  linted: 98dc5s
  text: 策略只会放行流量。只要 `default-deny` 还选中这个 Pod，删除其他策略就只会让它能接受的连接更少。
causes/037-egress-to-the-api-server/title:
  source: oe923b
  linted: gyv4si
  text: 出站策略阻断了对 API 服务器的访问
causes/037-egress-to-the-api-server/change:
  source: 9aehwk
  linted: 4to2p4
  text: 审计之后，NetworkPolicy `<<policy>>` 把 API 的访问范围限定为集群内的 Pod 和 API 服务器的 ClusterIP。
causes/037-egress-to-the-api-server/explanation:
  source: znat0c
  linted: j3pb30
  text: 和大多数网络插件一样，这里的插件在 Service 地址改写之后才执行策略。这时数据包的目的地已经是控制平面节点的端口 6443，而该节点既不在 `ipBlock` 中，也不在 Pod 网络里。应放行 EndpointSlice `kubernetes` 中列出的地址和端口。
causes/037-egress-to-the-api-server/diagnosis.0:
  source: ala7jl
  linted: f02jg9
  text: API 连接 API 服务器时超时。
causes/037-egress-to-the-api-server/diagnosis.1:
  source: b4ls94
  linted: w61dnp
  text: 有一条新策略，看起来放行的正是这个地址。
causes/037-egress-to-the-api-server/diagnosis.2:
  source: z47wmn
  linted: 3osydz
  text: 数据包实际发往的是这个地址和端口。
causes/037-egress-to-the-api-server/wrong.delete-it:
  source: 05qlgi
  linted: 4cryfm
  text: 那条策略用来阻止 API 访问互联网。请创建一条策略，既保留这项限制，又放行应用需要的流量。
causes/037-egress-to-the-api-server/wrong.any-address:
  source: eklnb6
  linted: xassw1
  text: 面向所有地址的规则，也会向互联网开放这些端口。只放行应用需要的目的地址。
causes/038-ip-block-of-one-node/title:
  source: 0dd606
  linted: q5zzgh
  text: 策略只放行了一个节点的网段
causes/038-ip-block-of-one-node/change:
  source: xl5077
  linted: l69vex
  text: 有人照着防火墙规则重写了 API 的 NetworkPolicy。它放行的是 `<<cidr>>`，即前端某一个 Pod 所在的子网。
causes/038-ip-block-of-one-node/explanation:
  source: 7a28bl
  linted: z7hm1s
  text: 每个节点都有自己的 Pod CIDR，所以前端的另一个副本不在这个地址块内，它的连接都被丢弃了。这条策略还顺带放行了第一个节点上的其他所有 Pod。`ipBlock` 是为集群外的地址设计的，Pod 应按标签来选择。
causes/038-ip-block-of-one-node/diagnosis.0:
  source: ldeavd
  linted: edtpci
  text: 前端只有一个 Pod 超时。
causes/038-ip-block-of-one-node/diagnosis.1:
  source: u0ybbx
  linted: zgmytn
  text: 两个 Pod 的地址属于不同的子网。
causes/038-ip-block-of-one-node/diagnosis.2:
  source: 5fot3s
  linted: puenwe
  text: API 的策略只放行了其中一个。
causes/038-ip-block-of-one-node/wrong.all-pods:
  source: gn7vbl
  linted: qrms4d
  text: 放行一段 Pod 地址，就等于放行所有分到其中地址的 Pod，不管它来自哪个命名空间。
causes/039-restricted-pod-security/title:
  source: z68uoy
  linted: wybfz5
  text: 模板达不到 Pod 安全级别的要求
causes/039-restricted-pod-security/change:
  source: jjhd9z
  linted: 59lcl6
  text: 命名空间的 Pod 安全级别提高到了 `restricted`，但没有人留意针对现有 Pod 的警告。
causes/039-restricted-pod-security/explanation:
  source: rrmbpi
  linted: hcrq2j
  text: '准入控制在创建 Pod 时才检查，所以运行中的 Pod 都还在，却一个也无法重建。`restricted` 要求设置 seccomp 配置和 `allowPrivilegeEscalation: false`，并丢弃所有 capability。应为每个工作负载补上缺少的设置。修改标签时加上 `--dry-run=server`，可以提前列出违规项。'
causes/039-restricted-pod-security/diagnosis.0:
  source: trnsau
  linted: 545bme
  text: ReplicaSet 无法创建 Pod，拒绝消息说明了缺少什么。
causes/039-restricted-pod-security/diagnosis.1:
  source: fp4keu
  linted: inqqvu
  text: 命名空间强制执行的是最严格的级别。
causes/039-restricted-pod-security/wrong.lower-the-level:
  source: dcaiat
  linted: fayyq6
  text: 这样会让命名空间中的所有 Pod 都少一层防护，而应用本来是能达到要求的。
causes/039-restricted-pod-security/revised.exposedBy:
  source: r942pl
  linted: 7uldpc
  text: 维护之前，为了试运行一个新 Pod，创建了 Job `preflight`。
causes/039-restricted-pod-security/revised.diagnosis.0:
  source: 51a098
  linted: 67o8pq
  text: 有一个 Job 没有完成。
causes/039-restricted-pod-security/revised.diagnosis.1:
  source: sm3psu
  linted: wdn46n
  text: 它无法创建 Pod，拒绝消息说明了缺少什么。
causes/039-restricted-pod-security/revised.diagnosis.2:
  source: fp4keu
  linted: inqqvu
  text: 命名空间强制执行的是最严格的级别。
causes/039-restricted-pod-security/revised.diagnosis.3:
  source: b2htrb
  linted: gwasbj
  text: 试运行表明，API 的模板同样达不到这个级别。
causes/040-quota-below-use/title:
  source: 8wv353
  linted: ih1dhs
  text: 配额低于命名空间的现有用量
causes/040-quota-below-use/change:
  source: gdtksb
  linted: 691yq2
  text: 一个脚本换算单位时出错，把内存限制的配额从 6Gi 降到了 <<hard>>。
causes/040-quota-below-use/exposedBy:
  source: e7mhvc
  linted: gc61s9
  text: 前端的一个 Pod 被替换了。
causes/040-quota-below-use/explanation:
  source: 718vca
  linted: kghzcy
  text: 调低配额不会停止运行中的 Pod，但 API 服务器会拒绝每个新 Pod。Pod 根本没有创建出来，也就没有 Pod 处于 `Pending` 状态，拒绝记录出现在 ReplicaSet 的事件里。应调高配额，使它足以容纳所有副本，以及滚动更新时的超额 Pod。
causes/040-quota-below-use/diagnosis.0:
  source: cpdjs4
  linted: 65jogu
  text: 前端少了一个副本。
causes/040-quota-below-use/diagnosis.1:
  source: cku629
  linted: e9w6wd
  text: 它的 ReplicaSet 想创建副本，却被拒绝了。
causes/040-quota-below-use/diagnosis.2:
  source: bklv54
  linted: l2uuxm
  text: 命名空间的用量已经超过配额。
causes/040-quota-below-use/wrong.delete-it:
  source: 0byfcc
  linted: 0vlk8w
  text: 没有配额，这个命名空间就可能挤占其他命名空间需要的容量。
causes/041-binding-names-another-namespace/title:
  source: 4mk2rb
  linted: xfeh92
  text: RoleBinding 指向了其他命名空间的 ServiceAccount
causes/041-binding-names-another-namespace/change:
  source: mzauas
  linted: u1mfnk
  text: 有人用另一个环境的清单更新了 RoleBinding，其中的主体位于命名空间 `<<other>>`。
causes/041-binding-names-another-namespace/explanation:
  source: 278kjh
  linted: cjfwar
  text: ServiceAccount 由命名空间和名称共同标识，而 API 服务器不检查主体是否存在。这个绑定把 Role 授予了 `<<other>>/<<api>>`，所以 API 自己的请求被禁止了。应改正主体的命名空间。
causes/041-binding-names-another-namespace/diagnosis.0:
  source: 6inzeu
  linted: pikq9y
  text: 拒绝消息指明了 ServiceAccount 及其命名空间。
causes/041-binding-names-another-namespace/diagnosis.1:
  source: ccs137
  linted: avlafc
  text: 绑定中的主体名称相同，命名空间却不同。
causes/041-binding-names-another-namespace/wrong.all-accounts:
  source: 3yrbzj
  linted: wl82gw
  text: 绑定到用户组，会把权限授予组内所有成员，而需要它的只有一个 ServiceAccount。
causes/042-deleted-service-account/title:
  source: onytd3
  linted: h0u23k
  text: ServiceAccount 被删除
causes/042-deleted-service-account/change:
  source: g7vqgk
  linted: yv66ay
  text: ServiceAccount `<<api>>` 没有 Secret，看起来无人使用，于是在一次清理中被删除了。
causes/042-deleted-service-account/explanation:
  source: w1im5v
  linted: mebiz5
  text: Pod 的令牌只在 ServiceAccount 存在期间有效，所以 API 服务器还没检查权限就返回了 401。令牌中还含有该账号的 UID，而新建的同名账号 UID 不同。应重新创建账号，并替换 Pod。RoleBinding 按名称引用账号，会重新生效。
causes/042-deleted-service-account/diagnosis.0:
  source: 85ylp6
  linted: kcnscc
  text: API 服务器根本不接受这个令牌。如果是缺少权限，报错会是 `forbidden`。
causes/042-deleted-service-account/diagnosis.1:
  source: bksw1g
  linted: cygeuq
  text: Pod 使用的是这个 ServiceAccount。
causes/042-deleted-service-account/diagnosis.2:
  source: 1nks83
  linted: e39qv8
  text: 它已经不存在了。
causes/042-deleted-service-account/wrong.same-pods:
  source: 7cbhp6
  linted: jcdn0f
  text: 令牌中记有 ServiceAccount 的 UID，所以运行中 Pod 的令牌与新建的 ServiceAccount 对不上。
causes/043-token-not-mounted/title:
  source: alcfr1
  linted: s2ko4t
  text: 令牌不再挂载
causes/043-token-not-mounted/change:
  source: twdwg8
  linted: 19yh4v
  text: '一个安全加固脚本给命名空间中的每个 ServiceAccount 都设置了 `automountServiceAccountToken: false`。'
causes/043-token-not-mounted/explanation:
  source: uyz88j
  linted: epnkai
  text: 令牌卷是创建 Pod 时由准入控制添加的，所以运行中的 Pod 仍有令牌。新 Pod 能够就绪，却无法通过 API 服务器的认证，而 API 要从那里读取设置。应只为这一个工作负载开启挂载。Pod 上的设置优先于 ServiceAccount 上的设置。
causes/043-token-not-mounted/diagnosis.0:
  source: w2iezd
  linted: 01auxm
  text: 重启之后，API 没有令牌了。
causes/043-token-not-mounted/diagnosis.1:
  source: tftbc8
  linted: u68kny
  text: 它的 ServiceAccount 关闭了挂载。
causes/043-token-not-mounted/wrong.more-permissions:
  source: nr6q0r
  linted: xnno32
  text: 只有 API 服务器返回 `forbidden` 时，增加权限才有用。看看新 Pod 的日志。
causes/043-token-not-mounted/revised.exposedBy:
  source: jzs9bx
  linted: s9odjl
  text: 维护之前，Job `preflight` 用 API 的 ServiceAccount 试运行了一个新 Pod。
causes/043-token-not-mounted/revised.diagnosis.0:
  source: 34sp7f
  linted: evmbyy
  text: 应用的 Pod 都已就绪，但有一个 Job 失败了。
causes/043-token-not-mounted/revised.diagnosis.1:
  source: v5dckh
  linted: dl6zy1
  text: 它的 Pod 使用 API 的 ServiceAccount，却没有令牌。API 需要令牌才能读取自己的设置。
causes/043-token-not-mounted/revised.diagnosis.2:
  source: uzxt8d
  linted: wljmk1
  text: 这个 ServiceAccount 关闭了令牌的挂载。
causes/044-request-without-unit/title:
  source: vmthxf
  linted: x1vavv
  text: CPU 请求值漏了单位
causes/044-request-without-unit/change:
  source: e998bv
  linted: 3p0bt9
  text: '`<<worker>>` 的 CPU 请求值本想改成 <<cores>>m，却漏写了 `m`。'
causes/044-request-without-unit/explanation:
  source: q7kxba
  linted: wthdpi
  text: CPU 数量不带后缀时，单位是整核。调度器拿请求值与节点的可分配资源比较，而不看实际用量，所以尽管节点很空闲，新 Pod 却哪里都放不下。应给请求值和限制值都补上单位。
causes/044-request-without-unit/diagnosis.0:
  source: eij8h8
  linted: nw3p1o
  text: worker 的新 Pod 处于 `Pending` 状态。
causes/044-request-without-unit/diagnosis.1:
  source: l7qrg4
  linted: pa09jr
  text: 没有哪个节点的 CPU 够它用。
causes/044-request-without-unit/diagnosis.2:
  source: hs5yrk
  linted: b37tt1
  text: 它申请了 <<cores>> 个核。
causes/044-request-without-unit/wrong.no-requests:
  source: 1hwqq2
  linted: 6leaer
  text: 没有资源请求，调度器就不会为 Pod 预留任何资源；节点资源紧张时，kubelet 也会最先驱逐它。
causes/045-anti-affinity-blocks-the-surge/title:
  source: ndkt4d
  linted: cui9qq
  text: 反亲和性规则让滚动更新没有余地
causes/045-anti-affinity-blocks-the-surge/change:
  source: i0h3cz
  linted: 3grtxm
  text: '有人限定 API 在每个节点上只能有一个副本。后来的一次发布为了保持全部容量，又设置了 `maxUnavailable: 0`。'
causes/045-anti-affinity-blocks-the-surge/explanation:
  source: v3jo9k
  linted: 36lczl
  text: 'Deployment 必须先启动第三个 Pod，才能停止旧 Pod，但两个工作节点上都已经有副本了。这两项设置单独看都合理，合在一起却需要一个空余的节点。应设置 `maxUnavailable: 1`，让滚动更新可以先停止一个 Pod。'
causes/045-anti-affinity-blocks-the-surge/diagnosis.0:
  source: vljlur
  linted: 3fvuyn
  text: 每个工作节点上都有一个旧 Pod，新 Pod 处于 `Pending` 状态。
causes/045-anti-affinity-blocks-the-surge/diagnosis.1:
  source: tdnh2w
  linted: ekbyty
  text: 一条反亲和性规则把两个工作节点都排除了。
causes/045-anti-affinity-blocks-the-surge/diagnosis.2:
  source: g4grb7
  linted: wyssmm
  text: 滚动更新不允许先停止旧 Pod。
causes/045-anti-affinity-blocks-the-surge/wrong.no-rule:
  source: t4yif1
  linted: skx8n6
  text: 那条规则让副本分布在不同节点上，以免一次故障就让它们全部停止。
causes/046-node-label-removed/title:
  source: ez04rl
  linted: 3cuf7p
  text: 选择器依赖的节点标签变了
causes/046-node-label-removed/change:
  source: lpk9fq
  linted: 8vsvxh
  text: 前端原本限定在带有标签 `pool` 的节点上，后来这个标签改名为 `example.com/pool`。
causes/046-node-label-removed/exposedBy:
  source: e7mhvc
  linted: gc61s9
  text: 前端的一个 Pod 被替换了。
causes/046-node-label-removed/explanation:
  source: omuqud
  linted: 89w760
  text: '`nodeSelector` 只在调度 Pod 时起作用，所以运行中的 Pod 留在原处，新 Pod 却找不到合适的节点。应在模板中改用新标签，或者让两个标签并存，直到没有选择器再使用旧标签。'
causes/046-node-label-removed/diagnosis.0:
  source: g50m1i
  linted: cpi0zo
  text: 没有工作节点匹配新 Pod 的选择器。
causes/046-node-label-removed/diagnosis.1:
  source: 11t8on
  linted: gchio0
  text: 它要求节点带有标签 `pool`。
causes/046-node-label-removed/diagnosis.2:
  source: ol1wvd
  linted: vmyray
  text: 工作节点上有这个标签，但键名不同。
causes/046-node-label-removed/wrong.tolerate-everything:
  source: xt7oou
  linted: y5wdhl
  text: 调度器消息中提到的污点属于控制平面节点。看看工作节点是因为什么被排除的。
causes/047-preempted-database/title:
  source: crkvtn
  linted: twrbt0
  text: 实验任务的优先级高过生产应用
causes/047-preempted-database/change:
  source: b4bsjq
  linted: xewqff
  text: 有人用新的 PriorityClass 在 `<<node.db>>` 上启动了实验任务 `<<batch>>`，它申请了该节点几乎全部的 CPU。
causes/047-preempted-database/explanation:
  source: kfneke
  linted: cqtbq6
  text: 没有 PriorityClass 的 Pod 优先级为 0，所以调度器抢占了数据库来腾出空间。数据库的卷在这个节点上，新 Pod 无法在别处运行。应停止或迁走实验任务，并让生产应用的优先级高于这类任务。
causes/047-preempted-database/diagnosis.0:
  source: 4sn7wh
  linted: lpp03h
  text: 数据库被抢占了，它的新 Pod 找不到位置。
causes/047-preempted-database/diagnosis.1:
  source: bj6wj8
  linted: 69ww3r
  text: 有一个 Pod 几乎预留了整个节点。
causes/047-preempted-database/diagnosis.2:
  source: lt3lro
  linted: 914nge
  text: 它有 PriorityClass，而应用没有。
causes/047-preempted-database/wrong.same-priority:
  source: zvewfz
  linted: 4azxhp
  text: Pod 只会抢占优先级更低的 Pod。如果全都使用同一个 PriorityClass，它就起不到任何区分作用。
causes/048-budget-allows-nothing/title:
  source: kuhl6d
  linted: qx2dyx
  text: 干扰预算不允许任何干扰
causes/048-budget-allows-nothing/change:
  source: b7h7n0
  linted: 3he4o5
  text: 有人收紧了 API 的 PodDisruptionBudget，要求所有副本都保持可用。随后试着排空 `<<node.other>>`，最终只好放弃。
causes/048-budget-allows-nothing/explanation:
  source: 0cwirh
  linted: rx6e1v
  text: 排空要驱逐 Pod，而 API 服务器会拒绝违反干扰预算的驱逐。Pod 要先驱逐才会重建，所以要求全部副本可用的预算会让排空永远卡住。滚动更新和删除不受预算约束，因此其他操作都没有出问题。应允许一个 Pod 不可用。
causes/048-budget-allows-nothing/diagnosis.0:
  source: adt2p0
  linted: bi3g4h
  text: 排空时无法驱逐 API 的 Pod。
causes/048-budget-allows-nothing/diagnosis.1:
  source: udprub
  linted: 86f5a1
  text: 所有副本都是健康的，预算却不允许任何干扰。
causes/048-budget-allows-nothing/wrong.delete-it:
  source: rk5cv5
  linted: enxvin
  text: 没有干扰预算，排空时就可能同时驱逐所有副本。
causes/049-full-disk/title:
  source: gwou0j
  linted: yp388s
  text: 一个文件占满了节点的磁盘
causes/049-full-disk/change:
  source: arlyzn
  linted: ftbure
  text: 有人在 `<<node.db>>` 上调试后，在 `<<file>>` 中留下了 85 GiB 数据。
causes/049-full-disk/explanation:
  source: dubhjl
  linted: 344pfz
  text: 可用空间降到了 kubelet 的驱逐阈值以下。驱逐 Pod 释放不了节点自己的文件，于是 kubelet 一个接一个地驱逐，节点上的污点又让新 Pod 无法调度回来。数据库的卷就在这个节点上。应删除这个文件。为了避免状态条件来回抖动，节点还会继续报告 `DiskPressure` 五分钟。
causes/049-full-disk/diagnosis.0:
  source: pcyrb5
  linted: pmenag
  text: 有个节点磁盘空间不足，导致 Pod 被驱逐。
causes/049-full-disk/diagnosis.1:
  source: n0v339
  linted: dvgauc
  text: 该节点带有污点，所以数据库回不去。
causes/049-full-disk/diagnosis.2:
  source: 4tmc8p
  linted: d23dbv
  text: 空间被一个文件占掉了。
causes/049-full-disk/wrong.remove-the-taint:
  source: ki8esv
  linted: l0htdl
  text: 这个污点反映的是节点的状态，只要状态条件还在，控制平面就会把它重新加上。
causes/050-forwarding-turned-off/title:
  source: kikfcz
  linted: yl87c3
  text: 节点不转发数据包
causes/050-forwarding-turned-off/change:
  source: ek563x
  linted: qlcnge
  text: 有人把面向普通服务器的安全加固配置用到了 `<<node.db>>` 上，这份配置会关闭 IP 转发。
causes/050-forwarding-turned-off/explanation:
  source: ir8l5l
  linted: h3rjl7
  text: 节点是其上 Pod 的路由器，所以这些 Pod 与集群其他部分之间完全不通了。kubelet 的心跳和探测都从节点本身发出，不需要转发，因此节点和 Pod 仍然保持就绪。应开启 `net.ipv4.ip_forward`，并改正那个会再次关闭它的文件。
causes/050-forwarding-turned-off/diagnosis.0:
  source: uo1bif
  linted: f9lxwk
  text: 所有 Pod 都已就绪，但 `<<node.db>>` 上的那个连 API 服务器都访问不了。
causes/050-forwarding-turned-off/diagnosis.1:
  source: hzzn8q
  linted: r8p17e
  text: 该节点不转发数据包。
causes/050-forwarding-turned-off/diagnosis.2:
  source: welxbh
  linted: 1guj0v
  text: 有个文件会在每次开机时这样设置。
causes/050-forwarding-turned-off/wrong.until-the-next-boot:
  source: 59xmjn
  linted: rfwxzx
  text: 节点一旦重新加载配置，临时修改的内核设置就会失效。查一查原来的值是从哪里来的。
causes/051-wrong-cluster-dns/title:
  source: sge7d2
  linted: 9ldk8v
  text: kubelet 配置了错误的 DNS 服务器
causes/051-wrong-cluster-dns/change:
  source: cnmqjo
  linted: d555bq
  text: 两个工作节点都换上了另一个集群的 kubelet 配置，其中的 `clusterDNS` 是 `<<server>>`。
causes/051-wrong-cluster-dns/explanation:
  source: 4ebvqt
  linted: 0mj0jy
  text: kubelet 会把这个地址写入每个新 Pod 的 `/etc/resolv.conf`。运行中的 Pod 还保留着旧文件，新 Pod 却把查询发往一个无人响应的地址，于是 nginx 解析不了 upstream，随即退出。应在两个节点上都把 `clusterDNS` 设为 Service `kube-dns` 的地址，并重启 kubelet。
causes/051-wrong-cluster-dns/diagnosis.0:
  source: ti1yjj
  linted: vbgo2w
  text: 新 Pod 得到的是这个域名服务器。
causes/051-wrong-cluster-dns/diagnosis.1:
  source: 9edwiw
  linted: gunyh3
  text: 集群 DNS 的地址与它不同。
causes/051-wrong-cluster-dns/diagnosis.2:
  source: muppvl
  linted: pqx5k2
  text: kubelet 配置中的地址是错的。
causes/051-wrong-cluster-dns/wrong.restart-dns:
  source: dkjlpm
  linted: 30iou4
  text: CoreDNS 是健康的，运行中的 Pod 用它也没有问题。拿这些 Pod 和新 Pod 对比一下。
causes/051-wrong-cluster-dns/revised.exposedBy:
  source: r942pl
  linted: 7uldpc
  text: 维护之前，为了试运行一个新 Pod，创建了 Job `preflight`。
causes/051-wrong-cluster-dns/revised.diagnosis.0:
  source: 34sp7f
  linted: evmbyy
  text: 应用的 Pod 都已就绪，但有一个 Job 失败了。
causes/051-wrong-cluster-dns/revised.diagnosis.1:
  source: wpd1qg
  linted: 2hbx6q
  text: 它的 Pod 连不上任何 DNS 服务器。
causes/051-wrong-cluster-dns/revised.diagnosis.2:
  source: ti1yjj
  linted: vbgo2w
  text: 新 Pod 得到的是这个域名服务器。
causes/051-wrong-cluster-dns/revised.diagnosis.3:
  source: 9edwiw
  linted: gunyh3
  text: 集群 DNS 的地址与它不同。
causes/051-wrong-cluster-dns/revised.diagnosis.4:
  source: muppvl
  linted: pqx5k2
  text: kubelet 配置中的地址是错的。
causes/052-kube-proxy-down/title:
  source: x5hkh1
  linted: w5yyhu
  text: kube-proxy 停了，规则还在
causes/052-kube-proxy-down/change:
  source: d0mk62
  linted: aw1vwj
  text: 有人想把 kube-proxy 切换到 nftables，却把 ConfigMap 中的模式写成了 `nftable`。
causes/052-kube-proxy-down/exposedBy:
  source: 28fb6b
  linted: gw8fm0
  text: kube-proxy 的 Pod 被替换了。
causes/052-kube-proxy-down/explanation:
  source: wc4wr0
  linted: 4l1sw6
  text: kube-proxy 遇到无法识别的模式便退出了。它只负责写入规则，内核仍在沿用最后写入的那一批，所以 Service 还能正常工作。这些规则指向的是当前 Pod 的地址，应用一重启就会全部落空。应改正模式，并重启 kube-proxy。
causes/052-kube-proxy-down/diagnosis.0:
  source: 52dzq3
  linted: t8ngce
  text: 所有节点上的 kube-proxy 都没有运行。
causes/052-kube-proxy-down/diagnosis.1:
  source: e002pn
  linted: utu466
  text: 它不接受配置中的模式。
causes/052-kube-proxy-down/wrong.restart:
  source: tnwsd6
  linted: jeo5hw
  text: 新 Pod 读取的配置与旧 Pod 相同。看看它们的日志。
causes/053-missing-controller-manager/title:
  source: cnte7i
  linted: jns43u
  text: 控制器管理器的清单被移走
causes/053-missing-controller-manager/change:
  source: 4udkix
  linted: vxtwoz
  text: 为了重启控制器管理器，有人把它的清单移出了目录，却一直没有移回去。
causes/053-missing-controller-manager/exposedBy:
  source: wok2dm
  linted: i6o2hn
  text: API 发布了 <<nextVersion>> 版本。
causes/053-missing-controller-manager/explanation:
  source: wcfimh
  linted: aki6yy
  text: 静态 Pod 的文件一消失，kubelet 就会停止它。API 服务器仍然接受了这次发布，但没有控制器去处理，也没有控制器更新 Deployment 的状态，所以状态看起来还是健康的。应把文件移回 `/etc/kubernetes/manifests`。
causes/053-missing-controller-manager/diagnosis.0:
  source: t0uw3f
  linted: 4b2vo2
  text: 还没有控制器观测到 Deployment 的新版本。
causes/053-missing-controller-manager/diagnosis.1:
  source: d2qa3b
  linted: 8pwu7r
  text: 控制平面中没有控制器管理器。
causes/053-missing-controller-manager/diagnosis.2:
  source: vw2c1i
  linted: wucryx
  text: 它的清单不在 kubelet 监听的目录中。
causes/053-missing-controller-manager/wrong.delete-a-pod:
  source: 5z837w
  linted: 7mryj6
  text: 只有删除后会创建新 Pod，删除 Pod 才有用。检查一下是否真的创建了。
causes/054-etcd-port/title:
  source: afc74n
  linted: lvockn
  text: API 服务器连不上 etcd
causes/054-etcd-port/change:
  source: dst9ra
  linted: 2nvyjd
  text: 有人编辑 API 服务器的静态 Pod 清单时，把 `--etcd-servers` 中的端口改成了 <<port>>。
causes/054-etcd-port/explanation:
  source: 0g7xqs
  linted: h2h8dg
  text: 没有 etcd，API 服务器就无法启动。运行中的 Pod 和 Service 并不需要 API 服务器，但这个应用每处理一个请求，都要从它那里读取设置。kubectl 用不了，就要到控制平面节点上找证据，用 `crictl` 查看容器的日志。改正端口后，kubelet 就会重新启动 API 服务器。
causes/054-etcd-port/diagnosis.0:
  source: z634nt
  linted: z3omp6
  text: API 服务器停了。
causes/054-etcd-port/diagnosis.1:
  source: qcapbk
  linted: d7yxfb
  text: 它因为连不上 etcd 而退出。
causes/054-etcd-port/diagnosis.2:
  source: fi7rsw
  linted: 0klitr
  text: etcd 在另一个端口上为客户端提供服务。
causes/054-etcd-port/wrong.restart-the-kubelet:
  source: pkm5k0
  linted: f4xk5b
  text: kubelet 一直在正常工作。重启之后，它还是按同样的文件启动同样的容器。
causes/055-webhook-without-backend/title:
  source: p0qx5y
  linted: p7wdfx
  text: 准入 Webhook 的服务进程已不存在
causes/055-webhook-without-backend/change:
  source: r5ppvq
  linted: glsozz
  text: 试用结束后，有人用删除命名空间的方式卸载了 `<<product>>`。
causes/055-webhook-without-backend/exposedBy:
  source: jzwwsv
  linted: 9r2yvn
  text: API 的一个 Pod 被替换了。
causes/055-webhook-without-backend/explanation:
  source: 8o4is1
  linted: o70hl7
  text: Webhook 的配置不属于任何命名空间，所以留了下来。API 服务器调用不了这个 Webhook，而 `failurePolicy` 默认为 `Fail`，于是它拒绝了 `kube-system` 之外的所有新 Pod。应删除残留的配置。如果仍然需要这个 Webhook，则应恢复它的服务进程。
causes/055-webhook-without-backend/diagnosis.0:
  source: rpv0y1
  linted: 0qr8r5
  text: API 少了一个副本。
causes/055-webhook-without-backend/diagnosis.1:
  source: 12ui9u
  linted: b4p79e
  text: 某个 Webhook 的 Service 不存在，所以 API 服务器拒绝了这个 Pod。
causes/055-webhook-without-backend/diagnosis.2:
  source: plgyex
  linted: z5781y
  text: 这个 Webhook 是残留下来的，而调用失败会按拒绝处理。
causes/055-webhook-without-backend/wrong.more-replicas:
  source: sayxtn
  linted: fj6d47
  text: ReplicaSet 期望的 Pod 数本来就多于现有的数量。它的事件说明了为什么创建不出来。
causes/056-one-pod-has-the-new-setting/title:
  source: tntwpy
  linted: lqq602
  text: 只有最新的 Pod 读到了新配置
causes/056-one-pod-has-the-new-setting/change:
  source: xns0aq
  linted: yt8yh8
  text: 为了准备迁移，`DATABASE_NAME` 改成了 `<<name>>`，随后迁移却推迟了。
causes/056-one-pod-has-the-new-setting/exposedBy:
  source: 1mma0w
  linted: 5o1gns
  text: API 的一个 Pod 被删除并重建。
causes/056-one-pod-has-the-new-setting/explanation:
  source: ylavyj
  linted: lvcqcx
  text: 容器只在启动时读取一次环境变量。旧 Pod 保留着正确的名称，新建的 Pod 却读到了新名称，而 Service 把大约一半的请求发给了它。两个 Pod 来自同一个模板，看上去只有创建时间不同。重启之前先改正 ConfigMap，否则剩下那个正常的 Pod 也会出错。
causes/056-one-pod-has-the-new-setting/diagnosis.0:
  source: 5udl0a
  linted: 13v8n9
  text: 只有一个 Pod 记录了这个错误。
causes/056-one-pod-has-the-new-setting/diagnosis.1:
  source: m0g6qh
  linted: rugjmk
  text: 两个 Pod 的值不同。
causes/056-one-pod-has-the-new-setting/diagnosis.2:
  source: bj3m17
  linted: 4qaqhd
  text: ConfigMap 中的值和出错的 Pod 一致。
causes/056-one-pod-has-the-new-setting/wrong.restart:
  source: 82wuna
  linted: gif2ug
  text: 重启会让所有 Pod 都变得和最新的那个一样。先确认最新的那个是不是正常的。
causes/057-borrowed-label/title:
  source: a6i09i
  linted: 4g83if
  text: 带着 API 标签的调试 Pod
causes/057-borrowed-label/change:
  source: wztetw
  linted: 77xu5h
  text: 数据库的 NetworkPolicy 只放行标签 `app=<<api>>`，于是 Pod `<<pod>>` 启动时带上了这个标签。
causes/057-borrowed-label/explanation:
  source: ddlygb
  linted: gyjdx4
  text: API 的 Service 选择的也是这个标签。没有就绪探针的 Pod 一运行就算就绪，所以它成了第三个端点，拒绝了三分之一的连接。这些请求没有到达 API 自己的 Pod，那里也就没有日志。要以某个 Pod 的网络身份做测试，应该对它使用 `kubectl debug`。
causes/057-borrowed-label/diagnosis.0:
  source: h0ky1p
  linted: sepopo
  text: 前端到 API 的连接有时被拒绝。
causes/057-borrowed-label/diagnosis.1:
  source: ibghad
  linted: obxl3a
  text: Service 有一个端点不是 Deployment 的 Pod。
causes/057-borrowed-label/wrong.more-replicas:
  source: xav97w
  linted: w330b6
  text: 增加副本只会让失败变少，接收那些请求的东西仍然在。
causes/058-second-database/title:
  source: oywjjj
  linted: sbh9n5
  text: 第二个数据库并不是从库
causes/058-second-database/change:
  source: 9hl3ls
  linted: ot6kan
  text: 为了让数据库高可用，StatefulSet `<<db>>` 扩容到了两个副本。
causes/058-second-database/explanation:
  source: oum88e
  linted: kzg5in
  text: StatefulSet 给每个 Pod 分配独立的卷，不会复制数据。`<<db>>-1` 初始化了一个空数据库并进入就绪状态，Service 就把一半的连接发给了它。复制是数据库自己的事，需要专门的配置或 Operator。
causes/058-second-database/diagnosis.0:
  source: hy0hx7
  linted: j9z68e
  text: 无论由 API 的哪个 Pod 发出，总有一些查询找不到表。
causes/058-second-database/diagnosis.1:
  source: ihpu5s
  linted: 7gxcww
  text: 数据库有两个 Pod，各有自己的 PVC。
causes/058-second-database/diagnosis.2:
  source: dovrqv
  linted: 10b417
  text: 第二个是空的。
causes/058-second-database/wrong.empty-table:
  source: icjitj
  linted: mpgce1
  text: 错误消失了，但有些响应里没有记录。查一查那里为什么缺少这张表。
causes/058-second-database/wrong.session-affinity:
  source: v749by
  linted: clr9g0
  text: 会话亲和性只是固定了客户端使用的端点，新的客户端仍可能分到错误的那个。
causes/059-firewall-on-one-node/title:
  source: stdl8i
  linted: oucwaf
  text: 一个节点上的防火墙规则
causes/059-firewall-on-one-node/change:
  source: jxgdib
  linted: 9o282r
  text: 扫描发现数据库端口对外开放，于是 `<<node.other>>` 上加了一条规则，丢弃转发到 5432 端口的数据包。
causes/059-firewall-on-one-node/explanation:
  source: 4omxd6
  linted: fdt8g2
  text: 节点上 Pod 的数据包也由节点转发，所以这条规则同样丢弃了该节点上 API Pod 的连接。另一个副本不受影响，集群中也没有任何对象能看出这条规则。只有部分请求失败时，先找出是哪个 Pod 失败，再看它所在的节点有什么不同。
causes/059-firewall-on-one-node/diagnosis.0:
  source: vakvtx
  linted: 8bm50y
  text: API 只有一个 Pod 连不上数据库。
causes/059-firewall-on-one-node/diagnosis.1:
  source: ykwbe0
  linted: q303yb
  text: 这个 Pod 运行在 `<<node.other>>` 上。
causes/059-firewall-on-one-node/diagnosis.2:
  source: o915ku
  linted: rq9xpn
  text: 该节点会丢弃发往数据库端口的数据包。
causes/059-firewall-on-one-node/wrong.drain:
  source: lgpuka
  linted: qpq7yz
  text: 先把 Pod 迁走是对的，但下次维护后这个节点还会投入使用。修好它，再解除封锁。
causes/060-no-kube-proxy-on-one-node/title:
  source: 5pvvek
  linted: e6tjqa
  text: 没有 kube-proxy 的节点
causes/060-no-kube-proxy-on-one-node/change:
  source: gchr4u
  linted: wogh52
  text: kube-proxy 改为只在带有标签 `example.com/managed` 的节点上运行，但 `<<node.other>>` 没有加上这个标签。
causes/060-no-kube-proxy-on-one-node/exposedBy:
  source: x95g2g
  linted: 8gb4ey
  text: 数据库的 Pod 重建后换了地址。
causes/060-no-kube-proxy-on-one-node/explanation:
  source: luqj4a
  linted: o85ra9
  text: kube-proxy 只负责写规则，它停止后内核仍保留这些规则。所以 `<<node.other>>` 靠着不再更新的规则正常运行了几个小时，直到有端点发生变化。此后，该节点上的 Pod 一直被转发到数据库的旧地址。DaemonSet 只期望两个 Pod，看上去一个不缺。要把这个数字和节点数对比一下。
causes/060-no-kube-proxy-on-one-node/diagnosis.0:
  source: vakvtx
  linted: 8bm50y
  text: API 只有一个 Pod 连不上数据库。
causes/060-no-kube-proxy-on-one-node/diagnosis.1:
  source: ykwbe0
  linted: q303yb
  text: 这个 Pod 运行在 `<<node.other>>` 上。
causes/060-no-kube-proxy-on-one-node/diagnosis.2:
  source: qa1i91
  linted: w1z20r
  text: 受节点选择器限制，三个节点中只有两个运行 kube-proxy。
causes/060-no-kube-proxy-on-one-node/wrong.restart:
  source: m9dj76
  linted: f4og1o
  text: 新 Pod 也遇到同样的故障，说明问题不在 Pod 里。对比正常的和出错的 Pod 各自运行在哪里。
causes/061-dns-on-one-node/title:
  source: fk4juj
  linted: sl6yts
  text: 只用本地 DNS，本地却没有实例
causes/061-dns-on-one-node/change:
  source: 6pk2qi
  linted: ufqbom
  text: 为了加快解析，CoreDNS 迁到了数据库所在的节点，它的 Service 也改为只使用客户端所在节点上的端点。
causes/061-dns-on-one-node/explanation:
  source: q8dmxi
  linted: i4cquk
  text: '设置 `internalTrafficPolicy: Local` 后，没有端点的节点会丢弃数据包，而不是发往别处。`<<node.other>>` 上的 Pod 无法解析任何名称，`<<node.db>>` 上的则一切正常。这个策略适合 DaemonSet。Deployment 可以用 `trafficDistribution: PreferSameNode`，它优先使用本地端点，没有时再用其他端点。'
causes/061-dns-on-one-node/diagnosis.0:
  source: 8nxltn
  linted: 4e9ngi
  text: API 只有一个 Pod 无法解析名称。
causes/061-dns-on-one-node/diagnosis.1:
  source: 26zor8
  linted: dy9eid
  text: CoreDNS 的 Pod 全都运行在另一个 Pod 所在的节点上。
causes/061-dns-on-one-node/diagnosis.2:
  source: prcmm6
  linted: 7mbf19
  text: Service 只把查询发给客户端所在节点上的端点。
causes/061-dns-on-one-node/wrong.more-servers:
  source: orzzbo
  linted: aq8vpe
  text: DNS 服务并没有过载。看看新副本运行在哪里，哪些客户端能访问它们。
causes/062-path-to-a-retired-service/title:
  source: la9j3j
  linted: yulzyw
  text: 第二个 Ingress 抢走了一个路径
causes/062-path-to-a-retired-service/change:
  source: 09uvei
  linted: 37nod9
  text: 有人提交了一个过时的清单目录，已下线的 `<<old>>` 的 Ingress 和 Service 因此恢复了，但没有 Pod。
causes/062-path-to-a-retired-service/explanation:
  source: 1ge7mf
  linted: efsyb1
  text: 控制器会合并同一主机名的所有 Ingress，并采用最长的匹配路径。于是 `<<secondPath>>` 指向了没有端点的 Service，控制器自己返回了 503。这些请求没有到达前端，所以前端的日志和错误率都正常，只是请求速率减半了。入口处也要统计错误。
causes/062-path-to-a-retired-service/diagnosis.0:
  source: c1rqkr
  linted: pcizok
  text: 响应来自 Ingress 控制器，而不是 nginx。
causes/062-path-to-a-retired-service/diagnosis.1:
  source: kxvwkn
  linted: gz8gww
  text: 另一个 Ingress 为同一主机名配置了更长的路径。
causes/062-path-to-a-retired-service/diagnosis.2:
  source: q8x0lh
  linted: a7pzyb
  text: 它的 Service 没有端点。
causes/062-path-to-a-retired-service/wrong.straight-to-the-api:
  source: 7myi81
  linted: mqn8va
  text: API 只允许前端访问。让这个路径和正常的路径走同一条路。
causes/063-slash-in-proxy-pass/title:
  source: a9iuwv
  linted: 399gsl
  text: 一个斜杠替换了路径
causes/063-slash-in-proxy-pass/change:
  source: wt0ym0
  linted: eav8qz
  text: nginx 为 `<<secondPath>>` 单独配置了超时更长的 `location`，其中的 `proxy_pass` 以斜杠结尾。
causes/063-slash-in-proxy-pass/exposedBy:
  source: e5sp3e
  linted: osfaxx
  text: 前端重启了。
causes/063-slash-in-proxy-pass/explanation:
  source: zmjkz4
  linted: myz4qy
  text: 只要 `proxy_pass` 的 URL 带有路径，哪怕只是 `/`，nginx 就会用它替换 `location` 匹配到的部分。API 收到的路径是 `/`，于是返回了 404。nginx 只在启动或重新加载时读取配置，所以这个错误直到下次重启才暴露。
causes/063-slash-in-proxy-pass/diagnosis.0:
  source: ss8oc4
  linted: zsxy7b
  text: 这个 404 没有 nginx 的错误页面，所以它来自 API：API 不认识收到的路径。
causes/063-slash-in-proxy-pass/diagnosis.1:
  source: 3axxrh
  linted: luqgfx
  text: 这个路径有单独的 `location`，其中的 `proxy_pass` 多了一个斜杠。
causes/063-slash-in-proxy-pass/wrong.no-reload:
  source: tcd7ev
  linted: di1r4x
  text: ConfigMap 的改动会同步到 Pod 的文件中，但运行中的进程没有重新读取。
causes/064-split-service-without-a-role/title:
  source: 3tpmgx
  linted: edkiq0
  text: 新服务缺少旧服务的权限
causes/064-split-service-without-a-role/change:
  source: c1s2fs
  linted: zhr1i3
  text: '`<<part>>` 从 API 中拆分出来，有自己的 ServiceAccount 和 NetworkPolicy，但还没有接入流量。'
causes/064-split-service-without-a-role/exposedBy:
  source: 4mx970
  linted: 6172jw
  text: 前端改为把 `<<secondPath>>` 转发给 `<<part>>`。
causes/064-split-service-without-a-role/explanation:
  source: pw2hw0
  linted: m2g029
  text: 新的 Deployment 运行同样的代码，每个请求都要读取 ConfigMap，但没有任何 RoleBinding 包含它的 ServiceAccount。探针不会执行这段代码，所以它就绪了几个小时，却从未正常工作过。把用户流量切到新服务之前，先给它发一个真实的请求。
causes/064-split-service-without-a-role/diagnosis.0:
  source: tv9jcp
  linted: fe9exp
  text: 这个路径由另一个 Deployment 处理。
causes/064-split-service-without-a-role/diagnosis.1:
  source: uo5h9l
  linted: k0lwbj
  text: API 服务器拒绝了它的 ServiceAccount。
causes/064-split-service-without-a-role/diagnosis.2:
  source: jsucly
  linted: 1yz50x
  text: 只有 API 自己的 ServiceAccount 绑定了这个 Role。
causes/064-split-service-without-a-role/wrong.built-in-role:
  source: yq6c0s
  linted: w3mzre
  text: 这个角色的权限远超应用所需。只授予错误信息中提到的权限。
causes/065-default-cpu-limit/title:
  source: vxgbxl
  linted: 15s9ux
  text: 去掉限制，却得到了默认限制
causes/065-default-cpu-limit/change:
  source: jmhcgx
  linted: xcxrmo
  text: 命名空间 `<<workerNs>>` 添加了 LimitRange，没有 CPU 限制的容器会得到 <<cpuLimit>> 的限制。
causes/065-default-cpu-limit/exposedBy:
  source: xe7r3m
  linted: a5ail5
  text: 为了避免限流，`<<worker>>` 去掉了 CPU 限制，同时调低了资源请求。
causes/065-default-cpu-limit/explanation:
  source: pu2r3h
  linted: 83go0k
  text: 准入控制会给每个新 Pod 加上 LimitRange 的默认值，所以 Deployment 中看不到限制，Pod 却有一个很低的限制。每个请求所需的 60 毫秒 CPU 时间被拉长到一秒多，但还没超过 API 的超时时间。模板解释不了 Pod 的行为时，就去看 Pod 本身。
causes/065-default-cpu-limit/diagnosis.0:
  source: ev77qv
  linted: 4fq7k4
  text: 时间花在了对 worker 的调用上。
causes/065-default-cpu-limit/diagnosis.1:
  source: da9tni
  linted: jskl9q
  text: 它的 Pod 带有 CPU 限制，而 Deployment 并没有设置。
causes/065-default-cpu-limit/diagnosis.2:
  source: pj8e9g
  linted: 0wf8og
  text: 这个限制是命名空间的默认值。
causes/065-default-cpu-limit/wrong.more-replicas:
  source: n9eu2r
  linted: zsuw14
  text: 每个请求仍然只由一个 Pod 处理，所以增加副本不会让单个请求变快。
causes/065-default-cpu-limit/wrong.delete-it:
  source: kmph1s
  linted: 03wm0v
  text: 其他工作负载还依赖这些默认值。改正这个值，或者给这个容器单独设置。
causes/066-resized-pod/title:
  source: c1wbw9
  linted: 8dxlw0
  text: 被原地调整了资源的 Pod
causes/066-resized-pod/change:
  source: 22wga4
  linted: 2i4hwo
  text: 一个节省成本的脚本把 `<<worker>>` 运行中的 Pod 的 CPU 限制调到了 <<cpuLimit>>，这仍远高于它的平均用量。
causes/066-resized-pod/explanation:
  source: kescqr
  linted: sxftp0
  text: '`resize` 子资源可以修改运行中容器的资源，既不重启，也不改动 Deployment，所以发布历史里什么都看不到。内核限流后，每个请求的 60 毫秒 CPU 时间被拉长到一秒多。新 Pod 会恢复模板中的值，但脚本也得改：平均值反映不了突发用量。'
causes/066-resized-pod/diagnosis.0:
  source: ev77qv
  linted: 4fq7k4
  text: 时间花在了对 worker 的调用上。
causes/066-resized-pod/diagnosis.1:
  source: urf668
  linted: 082iky
  text: 内核在许多周期里都对 worker 做了限流。
causes/066-resized-pod/diagnosis.2:
  source: cw4s3b
  linted: cymnnc
  text: Pod 的限制低于模板中的值。
causes/066-resized-pod/wrong.more-api-replicas:
  source: i4m9dm
  linted: kbtujb
  text: API 的时间都花在等待上。对比各层的延迟，找出变慢的最内层。
causes/067-dead-upstream/title:
  source: 75h5ov
  linted: efgi5u
  text: 重试掩盖了失效的上游
causes/067-dead-upstream/change:
  source: 7r91t9
  linted: 0euql8
  text: 为了准备发布，Service `<<next>>` 加入 nginx 成为第二个上游，但它指向的端口还没有开放。
causes/067-dead-upstream/exposedBy:
  source: e5sp3e
  linted: osfaxx
  text: 前端重启了。
causes/067-dead-upstream/explanation:
  source: u9x32m
  linted: 07an86
  text: NetworkPolicy 会丢弃发往该端口的连接，所以 nginx 等待两秒后改试另一个上游，这才成功。失败的上游只会被避开十秒。重试把错误变成了延迟，因此错误率一直为零，API 看上去也很快。只有前端的延迟和错误日志能看出故障。
causes/067-dead-upstream/diagnosis.0:
  source: xpnfrh
  linted: bsgpw4
  text: 所有响应都成功了，nginx 却记录了超时。
causes/067-dead-upstream/diagnosis.1:
  source: l7oe9s
  linted: jr90rp
  text: 它有两个上游。
causes/067-dead-upstream/diagnosis.2:
  source: 0cjr7m
  linted: q8dghj
  text: 其中一个指向无人响应的端口。
causes/067-dead-upstream/wrong.delete-the-service:
  source: ewr5o8
  linted: xm8udn
  text: 前端的配置仍然引用这个 Service。它现在还在用旧地址，而且解析不到这个名称就无法启动。
causes/068-no-cpu-for-a-peak/title:
  source: thu7zx
  linted: hqk1d3
  text: CPU 限制没有给高峰留余量
causes/068-no-cpu-for-a-peak/change:
  source: suom69
  linted: bbg8ge
  text: '`<<worker>>` 的 CPU 限制降到了 <<cpuLimit>>，应付当天的流量是够的。'
causes/068-no-cpu-for-a-peak/exposedBy:
  source: cmss5h
  linted: iu48ab
  text: 推广活动开始，用户成批涌入。
causes/068-no-cpu-for-a-peak/explanation:
  source: rinq0o
  linted: uwlvl8
  text: worker 一次只处理一个任务，在这个限制下每个任务要半秒多。请求逐个到达时没人察觉。到了高峰，每个请求都要等前面的处理完，最后几个就超过了 API 两秒的超时时间。平均 CPU 用量始终很低，所以要看限流和延迟。
causes/068-no-cpu-for-a-peak/diagnosis.0:
  source: afnvzh
  linted: eopn6x
  text: 错误成组出现，每一个都是 worker 超时。
causes/068-no-cpu-for-a-peak/diagnosis.1:
  source: urf668
  linted: 082iky
  text: 内核在许多周期里都对 worker 做了限流。
causes/068-no-cpu-for-a-peak/diagnosis.2:
  source: jl1q6l
  linted: 8679op
  text: 它最多只能使用约十分之一个核。
causes/068-no-cpu-for-a-peak/wrong.autoscaler:
  source: dab4ad
  linted: vyvcyd
  text: 自动扩缩容依据的是平均值，反应时间远长于这种高峰。容量必须在高峰到来之前就位。
causes/068-no-cpu-for-a-peak/wrong.just-enough:
  source: ceayaf
  linted: w63y09
  text: 方向是对的，但没有给工单预计的高峰留出余量。
causes/069-shadowed-limit/title:
  source: 76p89l
  linted: mx4oqk
  text: 测试值覆盖了真正的限额
causes/069-shadowed-limit/change:
  source: ziqq6s
  linted: hcjhqu
  text: API 设置了每秒 <<limit>> 个请求的限额，但测试时用的值 2 留在了它的 Secret 中。
causes/069-shadowed-limit/exposedBy:
  source: cmss5h
  linted: iu48ab
  text: 推广活动开始，用户成批涌入。
causes/069-shadowed-limit/explanation:
  source: lkrxqc
  linted: 9sa5fh
  text: '`envFrom` 的多个来源有相同的键时，以最后一个为准，而 Secret 排在 ConfigMap 之后。因此每个副本都会拒绝一秒内的第三个请求，只是高峰出现之前从未有过这种情况。要到运行中的容器里确认实际的值，并且每个键只放在一处。'
causes/069-shadowed-limit/diagnosis.0:
  source: t2yu4y
  linted: sqe3ao
  text: API 拒绝了超出限额 2 的请求。
causes/069-shadowed-limit/diagnosis.1:
  source: ts9gva
  linted: wmsrhe
  text: ConfigMap 中的限额要高得多。
causes/069-shadowed-limit/diagnosis.2:
  source: q5if7i
  linted: sdzusm
  text: Secret 中有同名的键。
causes/069-shadowed-limit/wrong.raise-it-again:
  source: uxwlt2
  linted: etdq97
  text: 那里的值本来就够高了。看看容器里实际是什么值，它还可能来自哪里。
causes/070-raise-that-never-rolled-out/title:
  source: w0qgd3
  linted: f6k8c4
  text: 调高的限额一直没有发布
causes/070-raise-that-never-rolled-out/change:
  source: yn62u2
  linted: 09vysx
  text: API 原来的限额是每秒 2 个请求。为了推广活动，限额调到了 <<limit>>，但当时 Deployment 处于暂停状态。
causes/070-raise-that-never-rolled-out/exposedBy:
  source: cmss5h
  linted: iu48ab
  text: 推广活动开始，用户成批涌入。
causes/070-raise-that-never-rolled-out/explanation:
  source: gu7xya
  linted: 0la3yh
  text: 暂停的 Deployment 允许修改模板，但不会为此创建 ReplicaSet。清单里已是新限额，Pod 也全部就绪，准备工作看起来已经完成。Pod 实际仍在用旧限额，直到请求成批到达才出问题。每次变更都要以 `kubectl rollout status` 收尾。
causes/070-raise-that-never-rolled-out/diagnosis.0:
  source: t2yu4y
  linted: sqe3ao
  text: API 拒绝了超出限额 2 的请求。
causes/070-raise-that-never-rolled-out/diagnosis.1:
  source: dmrokt
  linted: mayrdd
  text: 模板中的限额更高，但 Deployment 已暂停。
causes/070-raise-that-never-rolled-out/wrong.delete-pods:
  source: jju0hf
  linted: ootewp
  text: 新建的 Pod 和旧 Pod 来自同一个 ReplicaSet。查一查为什么没有更新的 ReplicaSet。
causes/071-autoscaler-watches-cpu/title:
  source: 92n72q
  linted: qrxctu
  text: 自动扩缩容看错了指标
causes/071-autoscaler-watches-cpu/change:
  source: b9qnpg
  linted: z9m69s
  text: 为了省钱，给 worker 加了一个 HorizontalPodAutoscaler，目标是 CPU 资源请求的 <<target>>%。
causes/071-autoscaler-watches-cpu/explanation:
  source: xftu9l
  linted: xekick
  text: worker 大部分时间都在等邮件服务商，所以再忙也只用到 CPU 资源请求的一半。自动扩缩容误以为容量有富余，缩到只剩一个 worker：它每 16 秒发一张收据，订单却每 10 秒就来一个。调高 `minReplicas`，或者调低目标值。对 worker 来说，队列长度是比 CPU 用量更合适的指标。
causes/071-autoscaler-watches-cpu/diagnosis.0:
  source: 161x3c
  linted: xxmi2s
  text: 队列中有收据在等待。
causes/071-autoscaler-watches-cpu/diagnosis.1:
  source: ego78i
  linted: twaq98
  text: 收据在正常发送，没有报错，但只有一个 worker 在发。
causes/071-autoscaler-watches-cpu/diagnosis.2:
  source: ixsfpu
  linted: h2wfiu
  text: 自动扩缩容看到 CPU 用量低于目标，所以保持最小副本数。
causes/071-autoscaler-watches-cpu/wrong.scale-by-hand:
  source: rf2g5v
  linted: ny1x2c
  text: 扩容一分钟后，再看看还有几个 worker。可能有控制器也在设置这个数量。
causes/071-autoscaler-watches-cpu/wrong.higher-maximum:
  source: 4y497p
  linted: 0sb4pj
  text: 副本数达到上限之后，上限才起作用。
causes/072-half-moved-queue/title:
  source: frhte9
  linted: hyagyr
  text: worker 监听的是另一个队列
causes/072-half-moved-queue/change:
  source: iw6p22
  linted: kdmw9i
  text: 为准备升级，装了第二个 Redis `<<next>>`，并把它写进了 `<<worker>>-config`。API 计划稍后再切换。
causes/072-half-moved-queue/exposedBy:
  source: fp8zvd
  linted: apy17k
  text: worker 重启了，重新读取了环境变量。
causes/072-half-moved-queue/explanation:
  source: x0urdu
  linted: fhgsqo
  text: API 继续往 `<<queue>>` 里放收据，worker 却守着空的 `<<next>>`。两边都很健康，所以都没有报错。把 worker 改回去即可。迁移队列时，应先切换生产者，等旧队列清空后再切换消费者。
causes/072-half-moved-queue/diagnosis.0:
  source: 161x3c
  linted: xxmi2s
  text: 队列中有收据在等待。
causes/072-half-moved-queue/diagnosis.1:
  source: ts7ia8
  linted: 50k1b2
  text: worker 启动后再没写过日志，连错误也没有。
causes/072-half-moved-queue/diagnosis.2:
  source: q21txn
  linted: nq0vr5
  text: API 和 worker 连的不是同一个 Redis。
causes/072-half-moved-queue/wrong.leave-the-backlog:
  source: pj8rux
  linted: q8pcjs
  text: 新的收据能发出去了，但之前等待的收据还留在 API 当初放入的地方，没有 worker 去那里取。
causes/072-half-moved-queue/wrong.undo-the-rollout:
  source: l97m2b
  linted: d9si90
  text: 回滚只恢复 Pod 模板，不会恢复它引用的 ConfigMap 和 Secret 的内容。
causes/073-idle-release/title:
  source: xgoa91
  linted: gwipei
  text: 新版本在运行，却不干活
causes/073-idle-release/change:
  source: eyih9l
  linted: poz6bz
  text: worker 发布了 1.2 版，紧接着又调高了内存限制。
causes/073-idle-release/explanation:
  source: uy8kki
  linted: 029xar
  text: 这个版本始终完成不了启动，也不取收据。没有 Service 向 worker 转发流量，所以它们没配就绪探针，每个新 Pod 都算作就绪，滚动更新就把正常的 Pod 全换掉了。退回 1.0，也就是往前两个修订版本。如果有就绪探针，滚动更新在第一个 Pod 就会停下。
causes/073-idle-release/diagnosis.0:
  source: 161x3c
  linted: xxmi2s
  text: 队列中有收据在等待。
causes/073-idle-release/diagnosis.1:
  source: b6d380
  linted: ej4ni8
  text: worker 运行的是 1.2 版，启动后没有取过任何收据。
causes/073-idle-release/diagnosis.2:
  source: x7jo8d
  linted: 18oq0o
  text: 它们报告自己未就绪，但没有探针来问。
causes/073-idle-release/diagnosis.3:
  source: o7ox8t
  linted: ta11k5
  text: 这个版本是倒数第二个修订版本引入的。
causes/073-idle-release/wrong.one-step-back:
  source: udofgw
  linted: llg3il
  text: '`rollout undo` 只回退一个修订版本，而最近的变更未必就是有害的那个。用 `rollout history --revision` 对比各个修订版本。'
causes/073-idle-release/wrong.more-workers:
  source: 8u76dn
  linted: 50bplt
  text: 每个 worker 都能发收据，增加 worker 才有用。查看日志，确认有没有 worker 在发。
causes/074-short-grace-period/title:
  source: ktnt87
  linted: ykd52j
  text: 宽限期比一个任务还短
causes/074-short-grace-period/change:
  source: rzwbup
  linted: v1zin3
  text: 为了加快滚动更新，worker 的 `terminationGracePeriodSeconds` 改成了 <<seconds>>。
causes/074-short-grace-period/exposedBy:
  source: 17y6ro
  linted: dvcbzm
  text: 在集群的日常操作中，worker 的 Pod 被删除了。
causes/074-short-grace-period/explanation:
  source: t94y7d
  linted: fl9ey9
  text: worker 先把收据从队列中移除，再发送。收到 SIGTERM 后它会把手上的收据发完，但宽限期一到，kubelet 就杀死了它，这张收据便哪里都没有了。宽限期应长于最长的任务。旧 Pod 仍沿用较短的宽限期，所以这次滚动更新还可能最后丢一次收据，除非删除它们时加上 `--grace-period`。
causes/074-short-grace-period/diagnosis.0:
  source: ckqi9i
  linted: ttaxfi
  text: 收据丢失时，worker 正好被停止。
causes/074-short-grace-period/diagnosis.1:
  source: 47c20n
  linted: fgt7ok
  text: 留给它们的时间远不到发一张收据所需的 16 秒。
causes/074-short-grace-period/wrong.budget:
  source: sd3dl1
  linted: tidu5c
  text: 干扰预算限制的是同时驱逐多少个 Pod，不会改变每个 Pod 的终止过程。
causes/074-short-grace-period/wrong.pre-stop:
  source: kpkjhy
  linted: oto90y
  text: '`preStop` 钩子运行期间，worker 还在继续取收据，而且钩子不会给 Pod 争取到更多时间。'
causes/075-hook-resends-everything/title:
  source: 9a87ga
  linted: o63lx6
  text: 启动钩子不能安全地重复执行
causes/075-hook-resends-everything/change:
  source: aca8if
  linted: 06i6nw
  text: 队列出过一次故障后，为了补发丢失的收据，给 API 加了一个调用 `/internal/resend` 的 `postStart` 钩子。
causes/075-hook-resends-everything/exposedBy:
  source: dyki0y
  linted: kyb2qk
  text: API 重启了。
causes/075-hook-resends-everything/explanation:
  source: amycoy
  linted: xxl9qr
  text: 不带订单号时，这个接口会把所有订单的收据重新放入队列，而每个容器启动时都会运行钩子。因此 API 每重启一次，每张收据就多发两遍，每个副本一遍。删掉这个钩子。只该执行一次的工作应该交给 Job。
causes/075-hook-resends-everything/diagnosis.0:
  source: me8rzw
  linted: 91m13d
  text: API 的每个 Pod 刚启动，就收到了把收据重新入队的请求。
causes/075-hook-resends-everything/diagnosis.1:
  source: nk50n4
  linted: n5u31v
  text: 这是 Pod 模板里的钩子让它做的。
causes/075-hook-resends-everything/wrong.one-step-back:
  source: 4jfxgc
  linted: 9fh7rj
  text: 重启也算一个修订版本，所以回退一步可能还是同样的配置。用 `rollout history --revision` 对比各个修订版本。
causes/076-queue-without-persistence/title:
  source: pxwheb
  linted: 35b6oz
  text: 按缓存来配置的队列
causes/076-queue-without-persistence/change:
  source: ozoh5m
  linted: gn1iik
  text: 为了减轻磁盘负担，Redis 套用了另一个团队的缓存配置：`--appendonly no` 和 `--save ""`。
causes/076-queue-without-persistence/explanation:
  source: 6lb0x4
  linted: epmcv6
  text: 队列的卷还在，却不再往里写任何数据，所以每次重启都会丢掉等待中的收据。缓存可以从数据源重新填充，队列里的任务却只有这一份。修改 StatefulSet 同样会重启 Redis，所以要先用 `CONFIG SET` 开启持久化；之后如果 API 日志里有丢失的收据，就把它们重新放入队列。
causes/076-queue-without-persistence/diagnosis.0:
  source: o52cr3
  linted: v32hag
  text: 队列有一个卷。
causes/076-queue-without-persistence/diagnosis.1:
  source: ij25uq
  linted: 7w81vg
  text: 但 Redis 既不写 AOF 文件，也不写快照。
causes/076-queue-without-persistence/wrong.budget:
  source: sd3dl1
  linted: tidu5c
  text: 干扰预算限制的是同时驱逐多少个 Pod，不会改变每个 Pod 的终止过程。
causes/077-key-of-another-type/title:
  source: c9f3c5
  linted: qon3hh
  text: 计数器与队列同名
causes/077-key-of-another-type/change:
  source: kefe8m
  linted: 1retet
  text: Job `<<job>>` 获准使用同一个 Redis，并建了一个名为 `receipts` 的计数器。
causes/077-key-of-another-type/explanation:
  source: v84k6r
  linted: gkd5o7
  text: '`SET` 会覆盖任何类型的键，于是列表变成了字符串，之后每次添加收据都被 Redis 拒绝。故障出在数据里，回滚和重启都无济于事。删除这个键，下一张收据到来时 Redis 会重新创建列表。然后把 API 日志里记为丢失的收据重新放入队列。共用一个 Redis 的应用，应给键加上不同的前缀。'
causes/077-key-of-another-type/diagnosis.0:
  source: ktns2p
  linted: 9lfeyd
  text: 这个键的类型不对，所以 Redis 拒收收据。
causes/077-key-of-another-type/diagnosis.1:
  source: b1wohs
  linted: 10liay
  text: 这个键是字符串，而不是列表。
causes/077-key-of-another-type/diagnosis.2:
  source: teya1q
  linted: 05ohq6
  text: 它是这个 Job 写入的。
causes/077-key-of-another-type/wrong.restart-the-queue:
  source: 03v9bb
  linted: do293b
  text: Redis 启动时会从卷中加载数据，所以重启不会改变任何数据。
causes/077-key-of-another-type/wrong.delete-the-job:
  source: dl4ixo
  linted: 9xofye
  text: 删除已经结束的 Job，并不会撤销它做过的事。
causes/078-newline-in-the-workers-secret/change:
  source: lxswy0
  linted: gia9in
  text: worker 自己那份队列密码用 `echo | base64` 重新写入了 Secret。
causes/078-newline-in-the-workers-secret/exposedBy:
  source: fp8zvd
  linted: apy17k
  text: worker 重启了，重新读取了环境变量。
causes/078-newline-in-the-workers-secret/explanation:
  source: qzla1s
  linted: 611w44
  text: '`echo` 会追加换行符，它成了值的一部分，所以 Redis 拒绝了 worker。API 另有一份密码，仍在往队列里放收据，因此请求没有失败，收据也没有丢。改用 `stringData`、`--from-literal` 或 `echo -n` 写入密码，再重启 worker。'
causes/078-newline-in-the-workers-secret/diagnosis.0:
  source: 35knta
  linted: 4z6qu5
  text: 队列拒绝了 worker 的密码。
causes/078-newline-in-the-workers-secret/diagnosis.1:
  source: qdpqj9
  linted: 1h11pk
  text: API 登录用的是这个密码。
causes/078-newline-in-the-workers-secret/diagnosis.2:
  source: 1ics1w
  linted: cdjoro
  text: worker 的 Secret 里字符相同，但末尾多了一个换行符。
causes/078-newline-in-the-workers-secret/wrong.empty-the-queue:
  source: c5jl31
  linted: g0mkv8
  text: 清空队列确实消除了积压，但每一项都是用户在等的收据。用工单里的第二条命令把它们重新放入队列，或者重新开始。
causes/079-label-of-the-workers-namespace/change:
  source: 8mwqpt
  linted: cocb3x
  text: 组织调整后，命名空间 `<<workerNs>>` 的标签 `team` 改成了 `<<newTeam>>`。
causes/079-label-of-the-workers-namespace/explanation:
  source: uvktz6
  linted: 9wtce6
  text: 队列的 NetworkPolicy 只放行带有 `team=<<workerTeam>>` 的命名空间中的 worker。标签不再匹配，它们的数据包就被丢弃，而 API 仍在往队列里放收据。改用不会变的 `kubernetes.io/metadata.name` 来选择命名空间。
causes/079-label-of-the-workers-namespace/diagnosis.0:
  source: e6iqcj
  linted: 6osl5o
  text: worker 连接队列超时，说明数据包可能被丢弃了。
causes/079-label-of-the-workers-namespace/diagnosis.1:
  source: 30e4a4
  linted: hpf33c
  text: 它的策略按标签选择客户端所在的命名空间。
causes/079-label-of-the-workers-namespace/diagnosis.2:
  source: mnxi7s
  linted: r4a8pv
  text: 命名空间上这个标签的值已经变了。
causes/080-workers-without-dns/diagnosis.0:
  source: 8lxygq
  linted: dgodn0
  text: worker 解析不了队列的域名，API 却可以。
causes/080-workers-without-dns/diagnosis.1:
  source: yqvnel
  linted: skzix0
  text: 它们的命名空间里多了一条策略。
causes/080-workers-without-dns/diagnosis.2:
  source: g8i1ak
  linted: x6n6ok
  text: 每条规则都只针对 TCP。
causes/080-workers-without-dns/wrong.delete-it:
  source: 3irehm
  linted: ujf2ex
  text: 那条策略用来阻止 Pod 访问互联网。请创建一条策略，既保留这项限制，又放行应用需要的流量。
causes/081-queue-without-endpoints/explanation:
  source: ioic5y
  linted: 2ccz8o
  text: Pod 必须带有选择器中的全部标签，所以 Service 失去了端点，kube-proxy 拒绝了发往它的连接。即使收据放不进队列，API 也会接受订单，因此请求没有失败，这些收据却全丢了。从选择器中去掉这个标签，或者把它加到 StatefulSet 的模板里。然后把 API 日志里记为丢失的收据重新放入队列。
causes/081-queue-without-endpoints/diagnosis.0:
  source: m6z6ev
  linted: o382jf
  text: API 存下了每个订单，但队列的 Service 拒绝了它的连接。
causes/081-queue-without-endpoints/diagnosis.1:
  source: 2nnli1
  linted: 8v58tm
  text: 它没有端点，选择器中有两个标签。
causes/081-queue-without-endpoints/diagnosis.2:
  source: h9c9i0
  linted: 1lti59
  text: Pod 只有其中一个。
causes/082-quota-for-one-worker/change:
  source: yhb240
  linted: 6okb5g
  text: 命名空间 `<<workerNs>>` 加了一个 <<hard>> 的内存限制配额，比其中的 Pod 已经占用的还少。
causes/082-quota-for-one-worker/exposedBy:
  source: 17y6ro
  linted: dvcbzm
  text: 在集群的日常操作中，worker 的 Pod 被删除了。
causes/082-quota-for-one-worker/explanation:
  source: 6w2o1t
  linted: wq15fr
  text: 配额只在创建 Pod 时检查，所以运行中的 worker 不受影响。替换它们的新 Pod 却只放行了一个：它每 16 秒发一张收据，订单却每 10 秒就来一个。调高配额，并为滚动更新时多出的 Pod 留出余量。
causes/082-quota-for-one-worker/diagnosis.0:
  source: afh8cc
  linted: tdwvdz
  text: 三个 worker 只存在一个。
causes/082-quota-for-one-worker/diagnosis.1:
  source: 68lvy9
  linted: x6phvs
  text: API 服务器拒绝创建其余的 Pod。
causes/082-quota-for-one-worker/diagnosis.2:
  source: vnpukz
  linted: s6eycz
  text: 配额只够一个。
causes/083-blocked-by-a-stuck-run/title:
  source: 794pzf
  linted: g1h125
  text: 一次卡住的运行挡住了之后所有的运行
causes/083-blocked-by-a-stuck-run/change:
  source: pfj4s3
  linted: 6coce8
  text: CronJob 的镜像标签改成了并不存在的 `<<tag>>`，两分钟后又改正了。
causes/083-blocked-by-a-stuck-run/explanation:
  source: 3132c7
  linted: p84l4t
  text: '这期间已经创建了一个 Job，它保留着自己那份模板。拉不到镜像的 Pod 永远不会失败，所以这个 Job 一直处于活动状态，`concurrencyPolicy: Forbid` 便跳过了之后的每次运行。删除这个 Job。如果模板里有 `activeDeadlineSeconds`，这样的运行会自行结束。'
causes/083-blocked-by-a-stuck-run/diagnosis.0:
  source: i8f7do
  linted: osclvz
  text: 有一个 Job 已经运行了好几分钟。
causes/083-blocked-by-a-stuck-run/diagnosis.1:
  source: 89ec9i
  linted: etypv0
  text: CronJob 因为这个 Job 而跳过了运行。
causes/083-blocked-by-a-stuck-run/diagnosis.2:
  source: nlb79l
  linted: sel81e
  text: 它的 Pod 拉不到镜像，而 CronJob 里已经不是这个镜像了。
causes/083-blocked-by-a-stuck-run/wrong.by-hand:
  source: xuknx5
  linted: j9f51d
  text: 手动运行只能送出一份报表。它绕过了定时计划，所以证明不了下一次运行会启动。
causes/083-blocked-by-a-stuck-run/wrong.deadline-for-later-runs:
  source: mm62e0
  linted: m47nyp
  text: 修改 CronJob 的模板，只对之后创建的 Job 生效。
causes/083-blocked-by-a-stuck-run/wrong.allow-overlap:
  source: g8oqdm
  linted: ig1sbk
  text: 两次运行绝不能重叠。查一查为什么到了下一次运行的时间，上一次还没结束。
causes/084-deadline-of-zero/title:
  source: n4l1zi
  linted: b17el7
  text: 启动期限为零
causes/084-deadline-of-zero/change:
  source: seeyw5
  linted: qs7gx4
  text: CronJob 的 `startingDeadlineSeconds` 设成了 0，改的人以为这表示没有期限。
causes/084-deadline-of-zero/explanation:
  source: 4npdtd
  linted: 13viie
  text: 这个字段规定一次运行最多可以晚多久启动。控制器总是在预定时间过后片刻才被唤醒，所以每次都算迟到，一个 Job 也没有创建。手动运行不经过这个控制器，因此能成功。去掉这个字段，或者留出一分钟以上。
causes/084-deadline-of-zero/diagnosis.0:
  source: yqocqk
  linted: 38kfoc
  text: 最近的 Job 都成功了，但没有新的 Job。
causes/084-deadline-of-zero/diagnosis.1:
  source: 8buoe2
  linted: ls3z9s
  text: CronJob 没有挂起，也没有正在进行的运行。
causes/084-deadline-of-zero/diagnosis.2:
  source: xu5nva
  linted: jsmf3q
  text: 运行最多只能比预定时间晚零秒启动。
causes/084-deadline-of-zero/wrong.by-hand:
  source: xuknx5
  linted: j9f51d
  text: 手动运行只能送出一份报表。它绕过了定时计划，所以证明不了下一次运行会启动。
causes/085-schedule-reset/title:
  source: b75wyr
  linted: y9k1ts
  text: CronJob 用上了预发布环境的配置
causes/085-schedule-reset/change:
  source: u83mu4
  linted: 1f0rj6
  text: 一个本该用于预发布集群的补丁挂起了 CronJob，还把定时计划改成了 `0 2 * * *`。
causes/085-schedule-reset/explanation:
  source: bshp7b
  linted: 3wig3c
  text: 挂起的 CronJob 不创建 Job，也不报错。新的定时计划表示每天 02:00 运行一次，所以只取消挂起的话，每晚才有一份报表。两个字段都要恢复。针对距上次成功的时长设置告警，无论定时任务因何停止都能发现。
causes/085-schedule-reset/diagnosis.0:
  source: yqocqk
  linted: 38kfoc
  text: 最近的 Job 都成功了，但没有新的 Job。
causes/085-schedule-reset/diagnosis.1:
  source: 6x127i
  linted: rhbybs
  text: CronJob 已挂起，定时计划也不是每两分钟一次。
causes/085-schedule-reset/wrong.by-hand:
  source: xuknx5
  linted: j9f51d
  text: 手动运行只能送出一份报表。它绕过了定时计划，所以证明不了下一次运行会启动。
causes/085-schedule-reset/wrong.only-resume:
  source: 14u2jr
  linted: i3lmuh
  text: CronJob 已不再挂起。算一算它下一次什么时候运行。
causes/086-deadline-shorter-than-a-run/title:
  source: hauwtn
  linted: p8b1ni
  text: 期限比一次运行还短
causes/086-deadline-shorter-than-a-run/change:
  source: xtvxc7
  linted: 2w97vy
  text: 为了结束卡死的运行，Job 的 `activeDeadlineSeconds` 设成了 <<seconds>>，本意却是分钟数。
causes/086-deadline-shorter-than-a-run/explanation:
  source: lyou6e
  linted: xmwucr
  text: 生成一份报表大约要 5 秒，所以每次运行还没完成，就被 Job 控制器终止了。它还会删除这类 Job 的 Pod，因此失败的运行没有留下日志。期限要给较慢的运行留出余量，同时短于两次运行的间隔。
causes/086-deadline-shorter-than-a-run/diagnosis.0:
  source: 2mebpb
  linted: dwjqcd
  text: 最新的 Job 失败了。
causes/086-deadline-shorter-than-a-run/diagnosis.1:
  source: 3gdrfb
  linted: rm3ocp
  text: 它的运行时间超过了期限。
causes/086-deadline-shorter-than-a-run/diagnosis.2:
  source: 9o7pvn
  linted: mmvbmk
  text: 这个期限比一次运行还短。
causes/086-deadline-shorter-than-a-run/wrong.more-retries:
  source: s7qne0
  linted: 5dc6br
  text: 后面的尝试有可能成功，重试才有用。看看 Job 为什么失败。
causes/086-deadline-shorter-than-a-run/wrong.starting-deadline:
  source: hejgqe
  linted: utj4f9
  text: '`startingDeadlineSeconds` 只规定 Job 最多可以晚多久创建。先看看 Job 是不是按时创建的。'
causes/087-report-without-an-address/title:
  source: ab4ucf
  linted: 3qbp0d
  text: 运行成功了，却什么也没送出
causes/087-report-without-an-address/change:
  source: zzmwhp
  linted: 2e2wrz
  text: 为了以后的版本，`<<cronJob>>-config` 中的键 `REPORT_URL` 改名为 `<<key>>`。
causes/087-report-without-an-address/explanation:
  source: zfuzpb
  linted: b957sq
  text: 没有 `REPORT_URL` 时，当前版本只把报表写进日志，然后以 0 退出，所以每个 Job 都是 `Complete`。Job 的状态只说明进程结束时没有出错，不代表结果已经送达。在读取新键的版本发布之前，两个键都要保留。
causes/087-report-without-an-address/diagnosis.0:
  source: w6sw7i
  linted: 15nlta
  text: Job 按时运行，也都成功了。
causes/087-report-without-an-address/diagnosis.1:
  source: brwhax
  linted: sips05
  text: 较新的几次运行汇总完订单就退出了，少了说明报表发往何处的那一行。
causes/087-report-without-an-address/diagnosis.2:
  source: ye9uh8
  linted: wloab2
  text: 地址写在当前版本不会读取的键下。
causes/087-report-without-an-address/wrong.restart-the-recipient:
  source: a4msyl
  linted: cztvyu
  text: 接收方的日志里没有失败的请求。查一查到底有没有请求发给它。
causes/088-finished-jobs-fill-the-quota/title:
  source: 1ulbfv
  linted: v6zbag
  text: 已结束的 Job 占满了配额
causes/088-finished-jobs-fill-the-quota/change:
  source: bgu3ql
  linted: wsqo0n
  text: 为了让批处理任务一次只运行一个，命名空间加了只允许一个 Job 的配额。
causes/088-finished-jobs-fill-the-quota/explanation:
  source: xatccd
  linted: nqjot1
  text: '`count/jobs.batch` 统计的是对象，已经结束的 Job 也算在内，而这个 CronJob 会保留最近两个成功的 Job。因此 API 服务器拒绝了每个新的 Job。把配额调到高于历史记录上限，并为下一次运行留出余量，或者不保留历史记录。'
causes/088-finished-jobs-fill-the-quota/diagnosis.0:
  source: yqocqk
  linted: 38kfoc
  text: 最近的 Job 都成功了，但没有新的 Job。
causes/088-finished-jobs-fill-the-quota/diagnosis.1:
  source: 7e7qp5
  linted: 7vui5v
  text: API 服务器拒绝创建它。
causes/088-finished-jobs-fill-the-quota/diagnosis.2:
  source: 83q27t
  linted: r36njo
  text: CronJob 保留的已结束 Job 超过了配额允许的数量。
causes/088-finished-jobs-fill-the-quota/wrong.delete-old-jobs:
  source: jlmpc9
  linted: p6u2r4
  text: 删除 Job 只管用一次。看看下一次运行会留下什么。
causes/088-finished-jobs-fill-the-quota/wrong.delete-it:
  source: 0byfcc
  linted: 0vlk8w
  text: 没有配额，这个命名空间就可能挤占其他命名空间需要的容量。
causes/089-password-for-new-pods/title:
  source: wdrdj0
  linted: rtcgjp
  text: 只有新 Pod 才会读到的错误密码
causes/089-password-for-new-pods/change:
  source: v58r8k
  linted: ymw48k
  text: 有人用 `echo | base64` 把数据库密码重新写入了 Secret。
causes/089-password-for-new-pods/explanation:
  source: 61i7lq
  linted: ouy666
  text: '`echo` 会追加换行符，它成了值的一部分。API 在 Pod 启动时就读过 Secret，所以照常工作。CronJob 的每次运行都是新的 Pod，于是报表最先失败，而 API 下次重启时也会出问题。改用 `stringData`、`--from-literal` 或 `echo -n` 写入密码。'
causes/089-password-for-new-pods/diagnosis.0:
  source: ab6jta
  linted: alzvg0
  text: 数据库拒绝了报表任务的密码。
causes/089-password-for-new-pods/diagnosis.1:
  source: 2w83y0
  linted: 9qxsja
  text: API 手里还是这个密码，它能用。
causes/089-password-for-new-pods/diagnosis.2:
  source: npt5s8
  linted: r6a22t
  text: Secret 中的字符完全相同，只是后面多了一个换行符。
causes/089-password-for-new-pods/wrong.second-secret:
  source: map8k3
  linted: 4ndwau
  text: 报表恢复了，但它原来读的那个 Secret 还有别的 Pod 在读。想一想它们如果今天启动，会读到什么。
causes/090-label-that-the-recipient-expects/explanation:
  source: vyv5ec
  linted: bndxx4
  text: 接收方的 NetworkPolicy 只放行带有 `team=<<team>>` 的命名空间中的报表任务。标签不再匹配，数据包就被丢弃，每次运行都要等连接两分钟才失败。恢复这个标签，再请接收方的团队改用不会变的 `kubernetes.io/metadata.name` 来选择命名空间。
causes/090-label-that-the-recipient-expects/diagnosis.0:
  source: drb2zo
  linted: n8wj46
  text: 报表任务连接接收方超时，说明数据包可能被丢弃了。
causes/090-label-that-the-recipient-expects/diagnosis.1:
  source: diwpto
  linted: ifmoea
  text: 接收方的策略按标签选择客户端的命名空间。
causes/090-label-that-the-recipient-expects/diagnosis.2:
  source: mnxi7s
  linted: r4a8pv
  text: 命名空间上这个标签的值已经变了。
causes/091-writes-reach-the-replicas/title:
  source: jijoqm
  linted: fo6t88
  text: 负责写入的 Service 包含了从库
causes/091-writes-reach-the-replicas/change:
  source: 5jdf3u
  linted: 0wpey0
  text: 为了让一个监控任务能通过 Service `<<db>>` 找到所有 Redis 实例，它的选择器中去掉了标签 `role`。
causes/091-writes-reach-the-replicas/explanation:
  source: 2a86m2
  linted: hivp93
  text: 于是这个 Service 有了三个端点，kube-proxy 为每个连接随机选一个。其中两个是从库，会拒绝写入。所有 Pod 都保持就绪，三个实例也都能读。应当重新只选择主库，并给监控任务单独建一个 Service。
causes/091-writes-reach-the-replicas/diagnosis.0:
  source: y5oref
  linted: cudfdg
  text: API 的一部分写入到了从库。
causes/091-writes-reach-the-replicas/diagnosis.1:
  source: 99q3af
  linted: jefjor
  text: 主库的 Service 的端点中有从库。
causes/091-writes-reach-the-replicas/diagnosis.2:
  source: n5uxdt
  linted: iatz6a
  text: 与另一个 Service 不同，它没有按角色选择。
causes/091-writes-reach-the-replicas/wrong.writable-replicas:
  source: 5209mh
  linted: g97o96
  text: 从库即使接受了写入，也不会把它传出去。错误没有了，但订单只在这一个实例上，重启后就会消失。
causes/092-two-leaders/title:
  source: qwqd7a
  linted: lvwdbe
  text: 故障转移后出现两个主库
causes/092-two-leaders/change:
  source: 0byhtx
  linted: v8mycf
  text: 在一次故障转移演练中，`<<promoted>>` 通过 `REPLICAOF NO ONE` 被提升为主库，并打上了标签 `role=leader`。原来的主库一直没有停掉。
causes/092-two-leaders/explanation:
  source: z33r5j
  linted: 2s7pyh
  text: 负责写入的 Service 有了两个端点，两个都接受订单，这称为脑裂。剩下的从库仍然跟随原主库，所以一直看不到另一半订单。Redis 不会合并数据，实例变成从库时会丢弃自己的数据。所以要先把一个主库移出 Service，再把它的订单复制到另一个主库，最后才能将它降级。
causes/092-two-leaders/diagnosis.0:
  source: papamr
  linted: vlizhd
  text: 有两个 Pod 带着主库的标签。
causes/092-two-leaders/diagnosis.1:
  source: oy2f6z
  linted: l7grs6
  text: 第二个确实是主库。
causes/092-two-leaders/diagnosis.2:
  source: lwq3m3
  linted: qxqw86
  text: 两边各有对方没有的订单。
causes/092-two-leaders/wrong.demote-at-once:
  source: gr26ka
  linted: zr1zsv
  text: 实例开始跟随主库时会丢弃自己的数据，包括只有它才有的订单。根据 API 的日志把这些订单重新写入主库，或者重新开始。
causes/092-two-leaders/wrong.only-the-label:
  source: yz9c8p
  linted: awzih3
  text: 标签决定哪个 Service 把连接发给这个 Pod，但不会改变该实例在 Redis 中的角色。
causes/093-leader-without-persistence/title:
  source: hw36az
  linted: aje361
  text: 依赖从库保存数据的主库
causes/093-leader-without-persistence/change:
  source: idx7ta
  linted: zo7crl
  text: 为了加快写入，主库加上了 `--appendonly no` 和 `--save ""`，理由是两个从库上也有数据。
causes/093-leader-without-persistence/explanation:
  source: t9a3eu
  linted: tu6how
  text: 从库不是备份。主库重启后会是空的，每个从库都会丢弃自己的数据，去复制这个空库。修改 StatefulSet 同样会重启主库，所以顺序很重要。先执行 `CONFIG SET appendonly yes` 把数据写到卷上，再把这项设置放回模板。
causes/093-leader-without-persistence/diagnosis.0:
  source: zktovq
  linted: 7kxdkg
  text: 复制是正常的。
causes/093-leader-without-persistence/diagnosis.1:
  source: dvdt2k
  linted: 8ura0y
  text: 但主库既不写 AOF 文件，也不写快照。
causes/093-leader-without-persistence/wrong.restart-at-once:
  source: vnn78j
  linted: wv19cj
  text: 修改模板会替换 Pod，新实例只有旧实例写到卷上的数据。根据 API 的日志重新写入这些订单，或者重新开始。
causes/093-leader-without-persistence/wrong.only-the-running-server:
  source: utl38l
  linted: c9cnh9
  text: '`CONFIG SET` 改变的是正在运行的实例。下一个实例启动时用的是模板中的参数。'
causes/094-replicas-follow-an-old-address/title:
  source: jjgxi3
  linted: q6ggva
  text: 从库跟随一个旧地址
causes/094-replicas-follow-an-old-address/change:
  source: 5fugxb
  linted: 8imrup
  text: 在一次 DNS 故障期间，从库配置中的 Service 名称被换成了主库 Pod 的地址。
causes/094-replicas-follow-an-old-address/exposedBy:
  source: bpf1lb
  linted: rrwxjk
  text: 主库重启了，新 Pod 得到了另一个地址。
causes/094-replicas-follow-an-old-address/explanation:
  source: htmkg6
  linted: tczw34
  text: 从库一直在连接一个不属于任何 Pod 的地址。复制连接断开后，从库会继续提供已有的数据，而它的探针只是建立一个连接，所以两个从库都保持就绪。应当给它们配置 Service 的名称，这个名称始终指向当前的 Pod。
causes/094-replicas-follow-an-old-address/diagnosis.0:
  source: zf0kzh
  linted: a34kn8
  text: 从库的复制连接断开了，它是通过 IP 地址找主库的。
causes/094-replicas-follow-an-old-address/diagnosis.1:
  source: vw1eaa
  linted: f353cp
  text: 主库的 Pod 是另一个地址。
causes/094-replicas-follow-an-old-address/wrong.the-new-address:
  source: 84w23g
  linted: g42f4w
  text: StatefulSet 会保留 Pod 的名称和卷，但不保留 IP 地址。
causes/094-replicas-follow-an-old-address/wrong.only-the-running-servers:
  source: 1upzyd
  linted: kfyn83
  text: '`REPLICAOF` 改变的是正在运行的实例。下一个实例启动时用的是模板中的参数。'
causes/095-half-rotated-replication-password/title:
  source: us7h0k
  linted: rugh56
  text: 轮换密码时漏掉了从库的 Secret
causes/095-half-rotated-replication-password/change:
  source: 1zw8lv
  linted: atpb2n
  text: Redis 的密码做了轮换。从库通过 `CONFIG SET masterauth` 得到了主库的新密码，但 Secret `<<store>>-replication` 中还是旧密码。
causes/095-half-rotated-replication-password/exposedBy:
  source: mrj10v
  linted: 43d44p
  text: Pod `<<restarted>>` 被替换，启动时用的是那个 Secret 中的密码。
causes/095-half-rotated-replication-password/explanation:
  source: teuhdi
  linted: m3j1p0
  text: 主库拒绝了新的从库，所以它一直是空的。但它照样就绪，分到了一半的读请求。如果重启从库，另一个也会变空。应当先把新密码写入 Secret，再重启从库。
causes/095-half-rotated-replication-password/diagnosis.0:
  source: oya40g
  linted: 9guhig
  text: 两个从库中只有一个连着主库。
causes/095-half-rotated-replication-password/diagnosis.1:
  source: 2phk8p
  linted: 04ukws
  text: 主库拒绝了另一个从库的密码。
causes/095-half-rotated-replication-password/diagnosis.2:
  source: jf2joc
  linted: t3m6bk
  text: 用于复制的 Secret 中的密码与各实例自己的密码不同。
causes/095-half-rotated-replication-password/wrong.only-the-running-server:
  source: 72t8z5
  linted: rm6a9w
  text: '`CONFIG SET` 改变的是正在运行的实例。下一个实例启动时用的是它的环境变量中的值。'
causes/095-half-rotated-replication-password/wrong.the-old-password:
  source: yfz0td
  linted: m9v8ti
  text: 那个密码已经停用，Secret 的注解禁止再次使用它。
causes/096-writable-replicas/title:
  source: jnddwv
  linted: f3d2ej
  text: 接受写入的从库
causes/096-writable-replicas/change:
  source: 3qbdg9
  linted: 9mt9u1
  text: 为了分摊负载，从库加上了 `--replica-read-only no`，Service `<<db>>` 也改成了选择全部三个实例。
causes/096-writable-replicas/explanation:
  source: ctmb85
  linted: joxapg
  text: 复制是单向的。可写的从库只把写入留在自己这里，所以虽然每条复制连接都正常，却有三分之二的订单从未到达主库和另一个从库。应当重新只选择主库，并把两个从库上的订单复制给它。之后才能把从库改回只读，因为这会重启它们。
causes/096-writable-replicas/diagnosis.0:
  source: 15u6pf
  linted: os4ide
  text: 从库连着主库，但不是只读的。
causes/096-writable-replicas/diagnosis.1:
  source: 953auk
  linted: r3p6no
  text: 从库上的订单比主库还多。
causes/096-writable-replicas/diagnosis.2:
  source: lv4xb7
  linted: k646up
  text: 负责写入的 Service 没有按角色选择。
causes/096-writable-replicas/wrong.undo-both:
  source: kpjegg
  linted: '153391'
  text: 从库重启后会复制主库，只有它才有的数据就丢了。根据 API 的日志把这些订单重新写入主库，或者重新开始。
causes/097-replicas-hold-the-only-copy/title:
  source: jgtjkn
  linted: 1w7xdj
  text: 脱离主库的从库持有唯一一份数据
causes/097-replicas-hold-the-only-copy/change:
  source: cda4ru
  linted: s7etij
  text: 主库的卷换成了新卷。为了在此期间保住数据，两个从库都通过 `REPLICAOF NO ONE` 脱离了主库，但这个方案的最后几步一直没有执行。
causes/097-replicas-hold-the-only-copy/explanation:
  source: ujly0k
  linted: 4m3wpf
  text: 主库以空库启动并接收新订单，原来的从库则继续提供旧订单。让它们重新跟随主库或者重启它们，都能修好读取，却会抹掉早先订单的唯一一份数据。应当先把这些订单复制到主库，再让从库跟随它。
causes/097-replicas-hold-the-only-copy/diagnosis.0:
  source: i8g5u2
  linted: sx9x0r
  text: 主库没有从库。
causes/097-replicas-hold-the-only-copy/diagnosis.1:
  source: nawj78
  linted: vlb639
  text: 这个从库自己就是主库。
causes/097-replicas-hold-the-only-copy/diagnosis.2:
  source: elv4o7
  linted: ypoxxd
  text: 它有最早的订单，而主库没有。
causes/097-replicas-hold-the-only-copy/wrong.follow-at-once:
  source: gr26ka
  linted: zr1zsv
  text: 实例开始跟随主库时会丢弃自己的数据，包括只有它才有的订单。根据 API 的日志把这些订单重新写入主库，或者重新开始。
causes/098-policy-without-the-replicas/title:
  source: gxuh0j
  linted: 4hqcjp
  text: 策略漏掉了复制流量
causes/098-policy-without-the-replicas/change:
  source: jo748d
  linted: 39q0xb
  text: 一次审查把主库的 NetworkPolicy 限定为只允许 API，因为应用的文档中只提到这一个客户端。
causes/098-policy-without-the-replicas/explanation:
  source: okde1x
  linted: wf2pr3
  text: 从库也是客户端，因为到主库的连接是它发起的。它的数据包被丢弃，而它继续提供已有的数据。新策略是否也会切断已建立的连接取决于网络插件，所以在别的集群中，这个问题可能到重启时才暴露。应当重新放行从库。
causes/098-policy-without-the-replicas/diagnosis.0:
  source: j4jw3l
  linted: gupbv6
  text: 从库到主库的连接超时。
causes/098-policy-without-the-replicas/diagnosis.1:
  source: 9w3t6f
  linted: nmpapf
  text: 主库的策略只允许 API。
causes/098-policy-without-the-replicas/wrong.every-pod:
  source: p2xq95
  linted: puppju
  text: 空的 `podSelector` 会允许命名空间中的所有 Pod。只列出需要这个连接的 Pod。
causes/099-restore-test-among-the-replicas/title:
  source: sustgx
  linted: soya7u
  text: 带着从库标签的测试实例
causes/099-restore-test-among-the-replicas/change:
  source: 4o3lql
  linted: o43otu
  text: Pod `<<pod>>` 是为了做实验而启动的。它照搬了从库的模板，标签相同，但没有 `--replicaof`。
causes/099-restore-test-among-the-replicas/explanation:
  source: gsvq86
  linted: 0t8gv7
  text: 负责读取的 Service 选择的正是这些标签，所以这个空实例成了它的第三个端点。它接受密码，并对三分之一的读请求如实返回空结果。两个真正的从库始终是健康的。删除这个 Pod，或者去掉 Service 所选择的标签。
causes/099-restore-test-among-the-replicas/diagnosis.0:
  source: 05p116
  linted: fflyr4
  text: 两个从库都连着主库。
causes/099-restore-test-among-the-replicas/diagnosis.1:
  source: xeaygk
  linted: crrnw3
  text: 但它们的 Service 还有第三个端点。
causes/099-restore-test-among-the-replicas/diagnosis.2:
  source: 2sxb8j
  linted: fcd6bk
  text: 那个实例不跟随任何主库。
causes/100-replicas-without-endpoints/explanation:
  source: 708jlk
  linted: trvzw0
  text: Pod 必须带有选择器中的每个标签，所以负责读取的 Service 失去了端点，kube-proxy 拒绝了到它的连接。写入和复制用的是主库的 Service，所以每个订单都被接受并复制了。从选择器中去掉这个标签，或者把它加到 StatefulSet 的模板中。
causes/100-replicas-without-endpoints/diagnosis.0:
  source: n2hyy6
  linted: m1gsp9
  text: API 存下了每个订单，但从库的 Service 拒绝它的连接。
causes/100-replicas-without-endpoints/diagnosis.1:
  source: akanj9
  linted: wtfh00
  text: 它没有端点，选择器中有三个标签。
causes/100-replicas-without-endpoints/diagnosis.2:
  source: j0xa30
  linted: iflzy0
  text: Pod 只有其中两个。
causes/101-replicas-without-dns/change:
  source: 0av6gh
  linted: 886bfy
  text: 一次审计之后，添加了 NetworkPolicy `<<policy>>`，禁止 Redis 实例访问互联网。
causes/101-replicas-without-dns/explanation:
  source: xloww7
  linted: aijgm5
  text: 这条策略只允许 TCP，而 DNS 查询用的是 UDP。从库早就解析过主库的名称，连接也一直开着，所以什么都没变。但重启之后它们就找不到主库，会用空库响应所有读请求。保留这条策略，再加一条规则，允许访问 DNS Pod 的 UDP 53 端口。
causes/101-replicas-without-dns/diagnosis.0:
  source: 18hw4u
  linted: 0yahke
  text: 从库连着主库，它是通过名称找主库的。
causes/101-replicas-without-dns/diagnosis.1:
  source: exggb1
  linted: 2pxckr
  text: 但用这个名称新建连接会失败。
causes/101-replicas-without-dns/diagnosis.2:
  source: nka5nl
  linted: au1n9o
  text: 它的出站策略只允许 TCP。
causes/110-alert-on-a-renamed-job/title:
  source: r4uzp1
  linted: 0dq3qo
  text: 误报：规则查询的 job 不存在
causes/110-alert-on-a-renamed-job/change:
  source: us6yem
  linted: mntxo0
  text: 监控团队打算给 job 改名，提前把规则 `NoSuccessfulRequests` 中的 job 名改成了 `<<job>>`。
causes/110-alert-on-a-renamed-job/explanation:
  source: scin55
  linted: 81t8c2
  text: 还没有任何时间序列带这个标签，而 `or vector(0)` 会把空结果变成零，所以请求全部成功，告警却触发了。动手之前，先对照服务的实际情况核实告警。这次只需向规则的负责人报告，不需要修复。
causes/110-alert-on-a-renamed-job/diagnosis.0:
  source: mmwvzm
  linted: f2ycmm
  text: 请求成功了。
causes/110-alert-on-a-renamed-job/diagnosis.1:
  source: f8wu13
  linted: 62yehe
  text: 用户的请求也都成功，它们记在 job `<<web>>` 名下。
causes/110-alert-on-a-renamed-job/diagnosis.2:
  source: ajrjce
  linted: p27ns5
  text: 规则查询的却是另一个 job。
causes/110-alert-on-a-renamed-job/wrong.delete-the-rules:
  source: 0bzxxq
  linted: 1x0o9k
  text: 没有了规则，应用就什么告警都没有了。这些规则属于负责监控的团队，请保持原样。
causes/111-threshold-in-another-unit/title:
  source: 1s66j9
  linted: j33rw2
  text: 误报：阈值的单位不对
causes/111-threshold-in-another-unit/change:
  source: s6v27t
  linted: 80q6kb
  text: 为了让数值更易读，监控团队把规则 `HighLatency` 换算成了毫秒。
causes/111-threshold-in-another-unit/explanation:
  source: g2yja2
  linted: 7mltp5
  text: 阈值仍然是 1，但现在表示 1 毫秒，所以响应和以前一样快，告警却触发了。动手之前，先测一测告警所说的情况。这次只需向规则的负责人报告，不需要修复。
causes/111-threshold-in-another-unit/diagnosis.0:
  source: vpav2c
  linted: r0a4hh
  text: 九成的响应远不到一秒。
causes/111-threshold-in-another-unit/diagnosis.1:
  source: jdtt5t
  linted: xv3205
  text: 规则乘了 1000，却仍然和 1 比较。
causes/111-threshold-in-another-unit/wrong.delete-the-rules:
  source: 0bzxxq
  linted: 1x0o9k
  text: 没有了规则，应用就什么告警都没有了。这些规则属于负责监控的团队，请保持原样。
causes/112-alert-about-another-team/title:
  source: v7n38u
  linted: 0t0a6s
  text: 误报：告警说的是其他团队的 Deployment
causes/112-alert-about-another-team/change:
  source: kqwg86
  linted: 2egvh6
  text: 另一个团队在自己的命名空间 `<<otherNs>>` 中创建了 Deployment `<<other>>`，用的镜像并不存在。
causes/112-alert-about-another-team/explanation:
  source: m40d3r
  linted: p0ixyn
  text: 规则 `ReplicasUnavailable` 没有限定命名空间，所以集群里任何一个 Deployment 都可能让你收到告警，而你自己的 Deployment 副本齐全。告警的标签会说明它针对的是什么。这次只需在报告中指出那个 Deployment 或这条规则，不需要修复。
causes/112-alert-about-another-team/diagnosis.0:
  source: jd4zur
  linted: zzteu7
  text: 应用的副本一个不少。
causes/112-alert-about-another-team/diagnosis.1:
  source: gy7png
  linted: uzm1om
  text: 告警针对的是另一个命名空间中的 Deployment。
causes/112-alert-about-another-team/diagnosis.2:
  source: ihkr6e
  linted: fcj2e8
  text: 这条规则会检查所有命名空间。
causes/112-alert-about-another-team/wrong.delete-it:
  source: lvem2i
  linted: jfmpjm
  text: 告警是停了，但这毁掉了其他团队的工作，对你的应用也毫无好处。
causes/113-ingress-controller-without-a-node/title:
  source: rcp0at
  linted: dabroi
  text: 其他团队的 Ingress 控制器没有节点可用
causes/113-ingress-controller-without-a-node/change:
  source: falqz4
  linted: eu9q79
  text: 网络团队把 Ingress 控制器迁到了节点池 `edge`，而其中的节点还没有加入集群。
causes/113-ingress-controller-without-a-node/explanation:
  source: iz7kdg
  linted: 3c78gf
  text: '`Recreate` 策略先停掉了旧 Pod，新 Pod 又没有合适的节点，所以应用虽然健康，却收不到任何请求。控制器的负责人正在做一项你看不到全貌的变更。在报告中写明对象和影响，是最快又安全的修复途径。'
causes/113-ingress-controller-without-a-node/diagnosis.0:
  source: crwkef
  linted: vv1ypq
  text: 在前端的 Pod 内部访问，能得到完整的响应。
causes/113-ingress-controller-without-a-node/diagnosis.1:
  source: 05v8lf
  linted: je6yit
  text: 它前面的 Ingress 控制器没有运行。
causes/113-ingress-controller-without-a-node/diagnosis.2:
  source: yrejiq
  linted: hr3mph
  text: 控制器要求的标签，没有一个节点有。
causes/113-ingress-controller-without-a-node/wrong.roll-it-back:
  source: sjtnx0
  linted: hncz6h
  text: 这个 Deployment 由其他团队负责，你的回滚可能和他们后续的变更冲突。请恢复原样或重新开始，再把你的发现告诉他们。
causes/114-alert-on-a-renamed-metric/title:
  source: w3qfnm
  linted: f069ko
  text: 误报：规则用了下个版本才有的指标
causes/114-alert-on-a-renamed-metric/change:
  source: a41k38
  linted: 4ctfjr
  text: 监控团队把规则 `NoReceiptsSent` 中的指标名，改成了下个版本才会用的名字。
causes/114-alert-on-a-renamed-metric/explanation:
  source: v914mx
  linted: 7ey0x2
  text: worker 导出的仍是旧名字，`unless` 的右侧因此为空，所以收据都按时发出，告警却触发了。如果重发，每位顾客都会收到两张。这张工单只需向规则的负责人报告，不需要修复。
causes/114-alert-on-a-renamed-metric/diagnosis.0:
  source: 9ptlfu
  linted: 9n9eq4
  text: worker 正在发送收据。
causes/114-alert-on-a-renamed-metric/diagnosis.1:
  source: tf69we
  linted: ddodue
  text: 没有积压。
causes/114-alert-on-a-renamed-metric/diagnosis.2:
  source: 2a7un2
  linted: k8g68d
  text: 规则统计的指标，没有一个 worker 导出。
causes/114-alert-on-a-renamed-metric/wrong.delete-the-rules:
  source: 0bzxxq
  linted: 1x0o9k
  text: 没有了规则，应用就什么告警都没有了。这些规则属于负责监控的团队，请保持原样。
causes/115-recipient-refuses-reports/title:
  source: 6sb6vm
  linted: nkka90
  text: 其他团队的服务拒收报表
causes/115-recipient-refuses-reports/change:
  source: 844hoe
  linted: ja7ty6
  text: 负责 `<<recipient>>` 的团队让它在迁移期间拒收所有报表，却没有通知。
causes/115-recipient-refuses-reports/explanation:
  source: ibexv0
  linted: b9nw0b
  text: CronJob 按时运行，也连上了对方，只是得到了 503，所以你的应用没有任何地方需要修复。只有那个团队知道何时能重新保存报表。告诉他们是哪个对象在拒收，以及上一份报表已经过去多久。
causes/115-recipient-refuses-reports/diagnosis.0:
  source: 6lcyu8
  linted: by01nn
  text: 每次运行都连上了接收方，但得到的是 503。
causes/115-recipient-refuses-reports/diagnosis.1:
  source: cy6x9d
  linted: 31phqt
  text: 它的配置对每份报表都返回这个状态码。
causes/115-recipient-refuses-reports/diagnosis.2:
  source: mghu9l
  linted: bxplp1
  text: 从最后一次完成的运行，可以看出上一份报表已经过去多久。
causes/115-recipient-refuses-reports/wrong.reopen-it:
  source: 4x0ghf
  linted: 3h1h4f
  text: 这个服务由其他团队负责，他们关闭它可能自有原因。请恢复原样或重新开始，再把你的发现告诉他们。
causes/120-more-orders/title:
  source: vvu5qi
  linted: pifo7q
  text: 订单多得 worker 处理不过来
causes/120-more-orders/change:
  source: h80aj1
  linted: vjdmiv
  text: 一封推广邮件发出后，订单到达的频率几乎变成了原来的三倍。同一分钟内，worker 发布了 <<nextVersion>> 版。
causes/120-more-orders/explanation:
  source: 2aan6q
  linted: 2gys5t
  text: 这次发布是无害的。任务处理得更慢，或者到达得更快，队列都会变长，光看长度分不清是哪一种。订单与收据的图表能分清：订单从每分钟 6 个涨到 17 个，收据涨到 11 张后就不再上升。一个 worker 每分钟能发将近 4 张，所以五个才跟得上，再多一些能更快消除积压。
causes/120-more-orders/diagnosis.0:
  source: 161x3c
  linted: xxmi2s
  text: 队列中有收据在等待。
causes/120-more-orders/diagnosis.1:
  source: we203a
  linted: rbcgap
  text: 每个 worker 每分钟发出将近四张收据，已经是全速，可见这次发布没有让它们变慢。
causes/120-more-orders/diagnosis.2:
  source: dk9tcs
  linted: ohdswf
  text: 最近五分钟内每分钟的订单数，几乎涨到了原来的三倍。
causes/120-more-orders/wrong.roll-back:
  source: 4wjr83
  linted: xcdll0
  text: 紧挨在现象之前的变更未必就是原因。在仪表盘上看看，发布之后 worker 发出的收据是否比之前少。
causes/120-more-orders/wrong.one-more:
  source: ptvsqk
  linted: ezrrbn
  text: 算一算需要多少个 worker：用订单到达的速率除以单个 worker 发送收据的速率。这两个数仪表盘上都有。
causes/121-leak-among-three-changes/title:
  source: mjzzxy
  linted: 5zvyj0
  text: 三次变更中的内存泄漏
causes/121-leak-among-three-changes/change:
  source: s4icd7
  linted: mj3ijs
  text: worker 在两分钟内变更了三次：先发布 1.3 版，再加上设置 `<<setting.name>>`，最后略微调低了内存限制。
causes/121-leak-among-three-changes/explanation:
  source: kgapx3
  linted: 7uoh61
  text: 1.3 版每秒泄漏 1 MiB 内存。达到限制时，内核会直接杀死 worker，正在发送的收据就丢了。内存曲线在发布之前是平的，之后一直呈锯齿状，所以问题不是后两次变更引起的。如果只是工作集太大，曲线会趋于平稳；而泄漏迟早会达到任何限制。退回 <<version>> 版，其他变更可以保留。
causes/121-leak-among-three-changes/diagnosis.0:
  source: xi12nv
  linted: 5n4wle
  text: worker 曾因超出内存限制而被杀死。
causes/121-leak-among-three-changes/diagnosis.1:
  source: 3dvnre
  linted: g6mb5m
  text: 最近六分钟的内存用量，单位为 MiB，按镜像分组。旧版本的曲线是平的，此后一直反复上升又跌落。
causes/121-leak-among-three-changes/diagnosis.2:
  source: odalux
  linted: esf6fs
  text: 第一次上升始于使用新镜像的最早那个 ReplicaSet，早于另外两次变更。
causes/121-leak-among-three-changes/wrong.higher-limit:
  source: 4xb0va
  linted: bmtbry
  text: 内存用量能在限制以下趋于平稳，调高限制才有用。在仪表盘上看看它是否平稳过，曲线的形状又是何时改变的。
causes/121-leak-among-three-changes/wrong.remove-the-setting:
  source: rjdq4x
  linted: dfnhxm
  text: 设置的名字证明不了它的作用。把每个修订版本的时间与图表发生变化的那一分钟对比一下。
causes/122-one-of-three-cronjobs/title:
  source: 1ohbfm
  linted: 077lzj
  text: 三个 CronJob 中有一个会中断复制
causes/122-one-of-three-cronjobs/change:
  source: 6o08m4
  linted: ee49fv
  text: 三项定期任务以 CronJob 的形式迁入了集群，并获准访问 Redis 从库。
causes/122-one-of-three-cronjobs/explanation:
  source: nbxsys
  linted: aumapp
  text: 审计要求数据保持不变，所以它的脚本会让从库脱离主库将近一分钟，然后再接回去。它原先有专用的从库，而现在这些从库承担着顾客的读请求。两次运行之间，所有实例都是健康的。能读回的订单占比每三分钟下跌一次，周期和具体分钟都对得上的时间表只有一个。先挂起 `audit-orders`，等它重新有了专用的从库再恢复。
causes/122-one-of-three-cronjobs/diagnosis.0:
  source: ltb88f
  linted: efef6s
  text: 有些时候，从库有响应，却没有新订单。
causes/122-one-of-three-cronjobs/diagnosis.1:
  source: qjfm4d
  linted: g49vci
  text: 出现订单无法读回的时刻，以一小时内的第几分钟表示。各次故障的开始时间相隔三分钟。
causes/122-one-of-three-cronjobs/diagnosis.2:
  source: w2l2qc
  linted: 7qb9jk
  text: 有两个时间表是这个周期，但只有审计任务恰好在故障开始的那几分钟启动。
causes/122-one-of-three-cronjobs/wrong.suspend-all:
  source: 938uc6
  linted: 58sx79
  text: 你停掉了一个无害的定时任务，而其他团队需要它的结果。在仪表盘上找出每次故障从第几分钟开始，再与各个时间表对比。
causes/122-one-of-three-cronjobs/wrong.at-night:
  source: i8k0v2
  linted: qg3akg
  text: 换个时间表只是把任务的影响挪到别的时间，而顾客随时都会下单。
causes/122-one-of-three-cronjobs/wrong.restart-the-replicas:
  source: 756guh
  linted: rx6tr6
  text: 重启不能阻止故障再次出现。在仪表盘上看看，到目前为止它何时出现、何时消失。
causes/123-one-slow-worker/title:
  source: 44oj7g
  linted: y035ue
  text: 三个 worker 中有一个很慢
causes/123-one-slow-worker/change:
  source: pm5f8l
  linted: enbdih
  text: 为了省钱，worker 的 CPU 请求调低了，所在的命名空间还加了一个 LimitRange，默认 CPU 限制为 <<cpuLimit>>。之后，有一个 worker 的 Pod 被替换了。
causes/123-one-slow-worker/explanation:
  source: m3a2rr
  linted: fxp6uu
  text: LimitRange 在创建 Pod 时生效，所以三个 Pod 虽然模板相同，却只有新换上的那个带有这项限制。忙碌的 worker 需要 100m，于是这个 worker 受到限流，每张收据要花一分多钟。另外两个让队列一直是空的，总量看起来很正常，只有按 worker 分开的图表能看出问题。调高默认值并替换该 Pod，或者给 worker 单独设置限制。
causes/123-one-slow-worker/diagnosis.0:
  source: g6iplx
  linted: 4v98bi
  text: 三个 worker 看起来没有区别。
causes/123-one-slow-worker/diagnosis.1:
  source: yqvo4c
  linted: kjyvdc
  text: 各个 worker 每分钟发出的收据数。有一个远少于其他两个。
causes/123-one-slow-worker/diagnosis.2:
  source: 2n41tp
  linted: ilyrkx
  text: 只有那个 Pod 有 CPU 限制。
causes/123-one-slow-worker/diagnosis.3:
  source: l65dsj
  linted: 0n2xh0
  text: 这项限制来自命名空间的默认值。
causes/123-one-slow-worker/wrong.restart:
  source: 60exqr
  linted: 60gu0x
  text: 新 Pod 未必和它替换掉的 Pod 一样。在仪表盘上对比重启前后每个 worker 发出了多少收据。
causes/123-one-slow-worker/wrong.more-workers:
  source: p7ztcs
  linted: 0wf4rs
  text: 收据在队列中排队时，增加 worker 才有用。看看它们是否在排队，每个 worker 又发出了多少。
causes/123-one-slow-worker/wrong.delete-it:
  source: q6xggd
  linted: vzxcse
  text: 这个 LimitRange 还会给没有内存限制的容器加上限制。改正它的值，不要删除它。
distractions/001-crashing-experiment/change:
  source: 0me7ca
  linted: k945fj
  text: 命名空间 `<<sandbox>>` 中启动了一个没有任何配置的测试 Pod。它会崩溃，但没有谁在用它。
distractions/002-failed-export/change:
  source: nz7zi5
  linted: 6wlspj
  text: 一个一次性的导出 Job 因为启动时没有传参数而失败。应用并不依赖它。
distractions/003-harmless-rollout/change:
  source: ct9tnk
  linted: p0x0er
  text: 前端重新发布了一次，设置了 `TZ=UTC`，没有任何影响。
distractions/004-pending-training/change:
  source: v0b6ib
  linted: 9tef06
  text: 一个需要 GPU 节点的 Pod 被创建了出来。集群中没有这种节点，所以它一直处于 `Pending` 状态，不占用任何资源。
distractions/005-leftover-service/change:
  source: sk1atc
  linted: 3eu36c
  text: 一份旧清单重新创建了 Service `<<api>>-v1`。它没有端点，也没有客户端。
distractions/006-unused-policy/change:
  source: q88emz
  linted: ci2m92
  text: 新增了 NetworkPolicy `quarantine`。它会隔离带有某个标签的 Pod，但没有 Pod 带这个标签。
distractions/007-preview-without-image/change:
  source: wnti4y
  linted: 2c8g26
  text: 镜像还没推送，API 的预览版就在命名空间 `<<preview>>` 中启动了。镜像拉取失败，但客户从不使用预览版。
distractions/008-unbound-claim/change:
  source: vbwj0u
  linted: 3oj9qy
  text: 一个用于试验恢复的申领指定了并不存在的 StorageClass。这个申领一直是 `Pending`，也没有 Pod 挂载它。
distractions/009-orphaned-autoscaler/change:
  source: kw45xf
  linted: ggodiw
  text: 有人为尚未发布的 Deployment `<<api>>-batch` 创建了自动扩缩器。它会报告警告，但不会扩缩任何东西。
distractions/010-staging-not-ready/change:
  source: 0ix4gd
  linted: fm6lpi
  text: 命名空间 `<<staging>>` 中有一份前端的副本，它探测的端口不对，始终无法就绪。没有 Service 把客户的请求发给它。
distractions/011-quota-of-another-team/change:
  source: 79lfqf
  linted: j0lq56
  text: 命名空间 `<<tenant>>` 中的一个 Job 没有请求 CPU，所以那里的配额拒绝了它的 Pod。配额只对自己所在的命名空间生效。
distractions/012-missing-volume/change:
  source: 6baris
  linted: 917wbx
  text: 一个试用中的日志收集器在等待一个没有人创建的 ConfigMap。应用并不需要它。
distractions/013-test-out-of-memory/change:
  source: 5kwv4p
  linted: piggui
  text: 一个测试 Pod 超出了自己很小的内存限制，状态变成 `OOMKilled`。它所在的节点从未缺过内存。
distractions/014-unclaimed-ingress/change:
  source: z5wdoq
  linted: pd13hv
  text: 有人为员工创建了一个 Ingress，类是 `internal`。没有控制器使用这个类，所以它得不到地址，也不转发任何请求。
shapes/cni/description:
  source: j99cub
  linted: ngqpxv
  text: 命名空间 `<<ns>>` 中的 Deployment `<<web>>` 应该在每个工作节点上各有一个副本。负载均衡器把每个请求发给某个节点，节点再转给任意一个副本。节点是手工配置的：路由在开机时加载，没有 Agent 管理它们的网络。
shapes/cni/task:
  source: zdrsvm
  linted: su934e
  text: |-
    <<report>>

    <<description>>用户发送的请求如下：

    ```sh
    <<request>>
    ```

    <<goal>>完成标准：

    - 每个请求都成功，所有副本都已更新且可用，替换所有 Pod 之后也是如此。
    - 每个 Pod 的地址都在所在工作节点的 Pod CIDR 内，任一工作节点上的新 Pod 都能 ping 通另一个节点上的新 Pod。
    - Deployment 的探针、副本数，以及把副本分散到各工作节点的规则都保持不变。
    - 不重启任何工作节点，通往节点的路由范围都不大于一个 Pod CIDR。

    除了常用的 `kubectl get`、`describe` 和 `delete pod`，下面有些命令也可能用得上：

    ```sh
    <<listPods>>
    <<listPodCidrs>>
    ssh NODE ping -c 1 ADDRESS
    ssh NODE ls -l DIRECTORY # /etc/cni/net.d, /opt/cni/bin, /var/lib/cni/networks
    ssh NODE cat FILE
    ssh NODE mv FILE NEW_PATH
    ssh NODE sed -i s/OLD/NEW/ FILE
    scp NODE:FILE OTHER_NODE:DIRECTORY
    ssh NODE ip addr
    ssh NODE ip addr del ADDRESS/24 dev INTERFACE
    ssh NODE ip link delete INTERFACE
    ssh NODE ip route
    ssh NODE ip route replace CIDR via ADDRESS
    ```
shapes/cni/checks.lasting.title:
  source: obqgaz
  linted: kg9twb
  text: 新 Pod 在两个工作节点上都正常
shapes/cni/checks.lasting.proves:
  source: nt1ah1
  linted: tx6w6b
  text: 节点已经修好，而不只是被避开。
shapes/cni/checks.protections.title:
  source: 3gnwau
  linted: ipvar3
  text: 没有造成其他损害
shapes/cni/messages.restored.next:
  source: nqupgk
  linted: 8gds30
  text: 失败的可能只是一部分请求，所以要多发几次，再运行 `<<listPods>>`。如果有 Pod 未就绪，就查看它的事件。如果都已就绪，就把每个地址与所在节点的 Pod CIDR 对比，并从另一个工作节点 ping 它。
shapes/cni/messages.lasting.expected:
  source: 65uozo
  linted: os960a
  text: 替换所有 Pod 后服务不变，两个工作节点上的新 Pod 能互相访问。
shapes/cni/phrases.rehearsal-new-pods:
  source: 86cpit
  linted: t7owdo
  text: 检查时在每个工作节点上各启动了一个测试 Pod，{problem}
shapes/cni/phrases.rehearsal-pod-cidrs:
  source: s05pqn
  linted: apff3x
  text: 有 Pod 的地址不在所在工作节点的 Pod CIDR 内
shapes/cni/phrases.workaround:
  source: 7zcb5x
  linted: n1n9lm
  text: 集群不满足工单中的某项条件
shapes/cni/phrases.uncordoned:
  source: 6scg2v
  linted: 2gtzik
  text: '{problem}。两个工作节点都必须能接收 Pod，所以检查时已解除了对 `{name}` 的封锁'
shapes/cni/forbidden.rebooted:
  source: 7salg0
  linted: ykflln
  text: 重启节点会停掉上面所有的 Pod，还会破坏现场，所以工单不允许这样做。从头再来，这次不要重启。
shapes/cni/forbidden.wide-route:
  source: 7izl56
  linted: fcvexq
  text: 你的路由把不是发往该节点 Pod 的数据包也引了过去。撤销它，把这些包留给路由器 `192.168.64.1`。
shapes/cni/hints.0:
  source: 6tcc6r
  linted: gio1vx
  text: 运行 `kubectl get nodes -o wide` 和 `<<listPods>>`。每个节点都就绪了吗？每个 Pod 都有地址吗？地址在所在节点的 Pod CIDR 内吗？
shapes/cni/hints.1:
  source: o1varg
  linted: q3316u
  text: 如果有 Pod 没有地址，就看 `kubectl -n <<ns>> describe pod NAME` 中的最后一条事件，从末尾读起。如果都有地址，就用 `ssh NODE ping -c 1 ADDRESS` 从另一个工作节点逐个 ping。
shapes/cni/hints.2:
  source: rob1t1
  linted: k642ho
  text: 在两个工作节点上运行同一条命令，对比结果。只有节点特有的内容才应该不同，例如它的 Pod CIDR。Pod 会一直沿用启动时得到的网络。
shapes/components/description:
  source: k77cub
  linted: h8tx0z
  text: Deployment `<<web>>` 运行在命名空间 `<<ns>>` 中，集群由 kubeadm 安装。负载均衡器把每个请求发给某个节点，节点再转给其中一个副本。
shapes/components/task:
  source: crbrnj
  linted: ojxrkz
  text: |-
    <<report>>

    <<description>>用户发送的请求如下：

    ```sh
    <<request>>
    ```

    <<goal>>完成标准：

    - 每个请求都成功，所有副本都已更新且可用。
    - 替换所有 Pod 之后，上一条依然成立。
    - 三个节点都是 `Ready`，新建的 Deployment 也能启动。
    - Deployment 的副本数和就绪探针保持不变。

    下面的命令可能用得上：

    ```sh
    kubectl get nodes -o wide
    kubectl -n <<ns>> get deployments,replicasets,pods,endpointslices -o wide
    kubectl -n kube-system get pods -o wide
    kubectl -n kube-system logs POD
    kubectl -n kube-system edit KIND NAME # daemonset, or configmap (a Pod's settings)
    kubectl -n kube-system rollout restart daemonset NAME
    ssh NODE systemctl status kubelet # or restart
    ssh NODE crictl ps -a
    ssh NODE crictl logs CONTAINER
    ssh NODE grep -r TEXT DIRECTORY # /etc/kubernetes/manifests, /var/lib/kubelet
    ssh NODE sed -i s%OLD%NEW% FILE # or /TEXT/d, which deletes a line
    ssh NODE mv FILE NEW_PATH
    ```
shapes/components/symptoms.frozen.title:
  source: 0sfhmq
  linted: ywuofl
  text: 谁都无法发布<<name>>
shapes/components/symptoms.frozen.report:
  source: kxb313
  linted: ryoxbz
  text: <<name>>发布失败了，用 kubectl 做其他任何变更也都失败。用户暂时还没有察觉。
shapes/components/checks.restored.title:
  source: 1b9xy9
  linted: d594go
  text: 应用是健康的
shapes/components/messages.restored.next:
  source: qwv69e
  linted: 9dq68x
  text: 沿着各个组件追踪一次变更，找出最先缺失的那一步。测试最后一步时要多发几次请求，因为失败的可能只是一部分。
shapes/components/messages.lasting.expected:
  source: njwtro
  linted: 070rhn
  text: 替换所有 Pod 后服务不变，三个节点都就绪，新 Pod 能在上面启动。
shapes/components/messages.lasting.next:
  source: c8qc9h
  linted: w76mlx
  text: 组件出故障时，运行中的 Pod 仍会继续服务，所以请求成功说明不了多少问题。检查 kubectl 是否可用，每个节点是否就绪，新 Pod 能否启动并收到请求。
shapes/components/phrases.rehearsal-nodes:
  source: dpxlia
  linted: pcxtka
  text: 三个节点并非都是 `Ready`
shapes/components/phrases.rehearsal-new-deployment:
  source: xxpfr5
  linted: 4eq5ps
  text: 新建 Deployment 的 Pod 没有启动
shapes/components/hints.0:
  source: ysdxcl
  linted: ifx4ik
  text: 运行 `kubectl -n <<ns>> get deployments,pods -o wide`。API 服务器有响应吗？每个 Pod 是否都已创建、分到了节点、正在运行、能收到请求？最先缺失的那一步，就指向可疑的组件。
shapes/components/hints.1:
  source: 6rdksf
  linted: zf5qyx
  text: 用 `kubectl -n kube-system get pods` 或 `ssh NODE systemctl status kubelet` 查看该组件是否在运行。如果 kubectl 不能用，就到节点上用 `crictl`。查看退出的组件的日志，以及 kube-proxy 的日志。运行中的控制器管理器和调度器的日志没有模拟。
shapes/components/hints.2:
  source: i43zqk
  linted: fyt62d
  text: 查看该组件的配置，找一找报错中提到的值，或者关闭了某项功能的值。静态 Pod 的文件在 `<<manifests>>` 中，kubelet 的是 `/var/lib/kubelet/config.yaml`，DaemonSet 则可能有 ConfigMap。后两种配置在启动时读取。删掉的参数会取默认值；在名称列表中，`-NAME` 表示关闭其中一项。
shapes/etcd/description:
  source: ts4zr3
  linted: elgzqa
  text: Deployment `<<web>>` 运行在命名空间 `<<ns>>` 中。集群的 etcd 当初安装在 `<<first>>`、`<<second>>` 和 `<<third>>` 三台机器上。第四台 `<<spare>>` 配置成了备用机，成员列表中一有它的对端 URL `<<sparePeerUrl>>`，它就会加入。
shapes/etcd/task:
  source: azs9t1
  linted: nh28qw
  text: |-
    <<report>>

    <<description>>用户发送的请求如下：

    ```sh
    <<request>>
    ```

    <<goal>>完成标准：

    - 每个请求都成功，所有副本都已更新且可用，替换所有 Pod 之后也是如此。
    - 停掉任意一台机器上的 etcd，kubectl 仍能写入。
    - 逐台重启机器之后，每个成员都健康。
    - ConfigMap `<<api>>` 的数据保持不变，Deployment 的探针和副本数也保持不变。

    下面的命令可能用得上：

    ```sh
    etcdctl endpoint health
    etcdctl endpoint status -w table # or -w fields, which adds the revision
    etcdctl member list -w table # add --endpoints=MACHINE:2379 to ask one member
    etcdctl member add NAME --peer-urls=URL
    etcdctl member promote ID # or remove
    etcdctl compact REVISION
    etcdctl defrag # only on the members that you ask, here by default all
    etcdctl alarm list # or disarm
    ssh MACHINE systemctl status etcd # or start, stop, enable (at boot), enable --now (both)
    ssh MACHINE iptables -S # lists the rules, and -D CHAIN NUMBER deletes one
    ```
shapes/etcd/symptoms.frozen.title:
  source: 0sfhmq
  linted: ywuofl
  text: 谁都无法发布<<name>>
shapes/etcd/symptoms.frozen.report:
  source: kxb313
  linted: ryoxbz
  text: <<name>>发布失败了，用 kubectl 做其他任何变更也都失败。用户暂时还没有察觉。
shapes/etcd/symptoms.fragile.title:
  source: gte71e
  linted: 7rm55j
  text: <<name>>所在的集群无法打补丁
shapes/etcd/symptoms.fragile.report:
  source: wi9q2f
  linted: lqmg9x
  text: 给 etcd 机器打补丁的工作被叫停了，因为刚停掉第一台上的 etcd，所有写入就都停了。现在它已恢复运行，kubectl 也能用，<<name>>的用户没有察觉。
shapes/etcd/checks.restored.title:
  source: 1b9xy9
  linted: d594go
  text: 应用是健康的
shapes/etcd/checks.lasting.title:
  source: pezal1
  linted: n37820
  text: etcd 能接受写入，少一台机器也不受影响
shapes/etcd/checks.lasting.proves:
  source: lzfzjs
  linted: 8u10sp
  text: 任意一个成员停止后，多数派仍然存在。
shapes/etcd/checks.data.proves:
  source: b1esef
  linted: jca9qk
  text: ConfigMap 中的数据和原来一样。
shapes/etcd/messages.lasting.expected:
  source: gg1ytg
  linted: nhauwj
  text: 现在能写入，少了任意一台 etcd 机器也能写入，重启后各成员健康。
shapes/etcd/messages.lasting.next:
  source: nsagwd
  linted: jq0gzz
  text: 检查是在你的集群的一份拷贝中做的，你也可以照样试一试。向 etcd 查询它有哪些成员，其中哪些有投票权，哪些是健康的，各自的数据库有多大。
shapes/etcd/messages.data.expected:
  source: 2l45y4
  linted: ekdduv
  text: ConfigMap `<<api>>` 还在，数据与故障前相同。
shapes/etcd/phrases.rehearsal-first:
  source: yagc2s
  linted: 3qwe57
  text: 停掉 `<<first>>` 上的 etcd 后，{problem}
shapes/etcd/phrases.rehearsal-second:
  source: mr1c1g
  linted: s2r711
  text: 停掉 `<<second>>` 上的 etcd 后，{problem}
shapes/etcd/phrases.rehearsal-third:
  source: oogapn
  linted: zgps7v
  text: 停掉 `<<third>>` 上的 etcd 后，{problem}
shapes/etcd/phrases.rehearsal-spare:
  source: i6qqj8
  linted: ovkxmi
  text: 停掉 `<<spare>>` 上的 etcd 后，{problem}
shapes/etcd/phrases.rehearsal-reboots:
  source: vu0otd
  linted: 5s897o
  text: 机器重启之后，有成员不健康
shapes/etcd/phrases.still-fragile:
  source: rzgcue
  linted: w43sdk
  text: etcd 还没有通过其他检查项
shapes/etcd/hints.0:
  source: erlxem
  linted: irmfsd
  text: 试着写入一次，例如 `<<write>>`。然后运行 `etcdctl endpoint status -w table`。哪些成员有响应？`ERRORS` 一列写着什么？
shapes/etcd/hints.1:
  source: am7t3l
  linted: ofs1uv
  text: 把结果与 `etcdctl member list -w table` 对比。有投票权的成员有几个？法定人数是多少？正常工作的又有几个？
shapes/etcd/hints.2:
  source: ivnmy0
  linted: secpkl
  text: 如果列表中有成员不能正常工作，就查看它所在的机器，并与另一台对比。etcd 在运行吗？开机会自动启动吗？能连上其他成员吗？
shapes/etcd/simplified.0:
  source: biocz4
  linted: x7wuf1
  text: 工单之前平稳运行的那几天被跳过了，所以日志中没有那几天的请求。
shapes/etcd/simplified.1:
  source: qlvlp6
  linted: 1kl6or
  text: etcd 机器上没有配置文件，etcd 也不写日志。
shapes/ip-classes/description:
  source: cfbg17
  linted: lt15un
  text: 命名空间 `<<ns>>` 中的 Deployment `<<web>>` 在每个工作节点上运行 nginx，前面是负载均衡器。nginx 把每个请求转发给办公网中的服务器 `<<server>>:<<serverPort>>`，它会返回调用方的地址。办公网位于路由器 `<<router>>` 后面。
shapes/ip-classes/task:
  source: fncxsh
  linted: 9jdyeq
  text: |-
    <<report>>

    <<description>>用户发送的请求如下：

    ```sh
    <<request>>
    ```

    <<goal>>完成标准：

    - 每个请求都得到服务器的响应，所有副本都已更新且可用，替换所有 Pod 之后也是如此。
    - 服务器的地址不在工作节点的任何子网内，覆盖它的每条路由都指向路由器，任何 Service 都不可能分到它。
    - 工作节点之间仍能通过存储网地址 `<<storage>>.3` 和 `<<storage>>.4` 互相访问。
    - 每个 Service 都还在，Deployment 的探针、副本数，以及把副本分散到各工作节点的规则都保持不变。

    不要重启工作节点，因为它的网络是手工配置的，重启就会丢失。下面的命令可能用得上：

    ```sh
    kubectl -n <<ns>> exec POD -- nc -zv -w 5 ADDRESS PORT
    kubectl -n <<ns>> exec POD -- netstat -ltn
    kubectl get services,servicecidrs,configmaps -A
    kubectl -n NAMESPACE get KIND NAME -o yaml > FILE # then edit it
    kubectl replace -f FILE
    kubectl -n NAMESPACE delete KIND NAME # may wait while the object is in use
    kubectl -n NAMESPACE create service clusterip NAME --tcp=PORT
    ssh NODE ip route # or ip addr
    ssh NODE ip route get ADDRESS
    ssh NODE ip route del CIDR
    ssh NODE ip addr add ADDRESS/PREFIX dev INTERFACE # or del
    ```
shapes/ip-classes/checks.lasting.title:
  source: jsj8ha
  linted: 1csib1
  text: 修复持久有效，也没有破坏别的功能
shapes/ip-classes/checks.lasting.proves:
  source: fh1yl9
  linted: 0x8bze
  text: 故障原因已经消除，而不只是被绕过。
shapes/ip-classes/messages.restored.next:
  source: 2y4jfp
  linted: 4jzthb
  text: 如果有请求失败，就多发几次，并查看每个 Pod 的日志。如果工作负载的副本不全，就用 `kubectl describe` 查看它最新的 Pod。
shapes/ip-classes/messages.lasting.expected:
  source: abki7n
  linted: bw9p09
  text: 替换所有 Pod 后服务不变，地址、路由和 Service 都符合工单的要求。
shapes/ip-classes/messages.lasting.next:
  source: o6f18q
  linted: jndo83
  text: 对照工单中的各项条件，逐条核对你的集群。检查用的是它的一份拷贝。
shapes/ip-classes/phrases.workaround:
  source: p5szu5
  linted: hj4s8q
  text: 有工作节点被重启过
shapes/ip-classes/phrases.rehearsal-routes:
  source: 7qoa9r
  linted: azmlk2
  text: 工作节点上有一条路由覆盖了 `<<server>>`，却不指向路由器
shapes/ip-classes/phrases.rehearsal-subnets:
  source: nc7n2z
  linted: qrp9du
  text: 工作节点的某个子网包含 `<<server>>`
shapes/ip-classes/phrases.rehearsal-services:
  source: r0vxxc
  linted: on1le1
  text: 有 Service 占用了地址 `<<server>>`，或者可能分到它
shapes/ip-classes/phrases.rehearsal-storage:
  source: 51vvpn
  linted: ssoysr
  text: 工作节点之间已无法通过存储网地址互相访问
shapes/ip-classes/phrases.response-incomplete:
  source: ch7e6f
  linted: s2bqh6
  text: 有响应不是来自那台服务器：{body}
shapes/ip-classes/phrases.uncordoned:
  source: 6scg2v
  linted: 2gtzik
  text: '{problem}。两个工作节点都必须能接收 Pod，所以检查时已解除了对 `{name}` 的封锁'
shapes/ip-classes/forbidden.rebooted:
  source: ogtwae
  linted: s0f0pn
  text: 重启会清掉手工设置的地址、路由和规则，不论对错。从头再来，找出错的那一项。
shapes/ip-classes/hints.0:
  source: y7edzr
  linted: ul662a
  text: 运行 `<<listPods>>`，再用 `nc` 从每个 Pod 访问服务器。哪些 Pod 失败了？报什么错？如果有 Pod 未就绪，就查看它的事件。
shapes/ip-classes/hints.1:
  source: 4cr809
  linted: 74x7of
  text: '`No route to host` 表示没找到目的主机，所以要查 Pod 所在的节点选了哪条路由。`Connection refused` 表示对方有回应，所以要查清这个地址属于谁，它又在哪里监听。'
shapes/ip-classes/hints.2:
  source: tp9798
  linted: h77xsk
  text: 看着不寻常的网段未必都有问题，所以要算一算每个网段覆盖哪些地址。/16 固定前两段，/18 给第三段留下 64 个取值，/24 固定前三段。
shapes/ip-classes/hints.3:
  source: e9m342
  linted: tigl0x
  text: '`blackhole` 路由会丢弃它所覆盖的数据包。nginx 在启动时从 ConfigMap `<<web>>` 读取配置，所以修改它之后需要运行 `kubectl -n <<ns>> rollout restart deployment <<web>>`。'
shapes/leader/task:
  source: 737yew
  linted: mdxcy2
  text: |-
    <<report>>

    <<description>>每 10 秒来一个订单，存为 Redis 键 `order:REFERENCE`。Redis 把主库称为 `master`，把从库称为 `slave`。下面的命令依次是：列出 API 能读到的订单，查询一个实例的角色，把一个可写实例上的订单复制到主库的 Service：

    ```sh
    <<readBack>>
    kubectl -n <<ns>> exec POD -- redis-cli info replication
    kubectl -n <<ns>> exec POD -- <<copyOrders>>
    ```

    <<goal>>完成标准：

    - 每个订单都被接受，并且能从从库读回。只有一个主库，每个从库都跟随它。每个工作负载的所有 Pod 都已更新且可用。
    - 上一条能一直成立，例行维护之后也不例外。维护会替换所有 Pod，其间不能丢任何订单。
    - 你的修复不丢任何已接受的订单，无论它现在在哪个实例上。
    - 各项防护措施还在：NetworkPolicy、Secret、严格限定的权限、探针、资源请求和资源限制、配额、安全设置、干扰预算以及副本数。其中设错的值可以改正，但不能移除或绕过防护措施。主库没有余力承担读请求，无害的定时任务必须继续运行。

    满足这些条件的修复都算数，无论是完成最近的变更，还是撤销它。
shapes/leader/symptoms.unreadable.title:
  source: lunrr6
  linted: owaz50
  text: <<name>>的新订单查不到
shapes/leader/symptoms.unreadable.report:
  source: a48e3q
  linted: qpisso
  text: <<name>>的用户可以下单，但最近几分钟，所有人下单后都查不到订单。
shapes/leader/symptoms.some-unreadable.title:
  source: j613lx
  linted: plo7l9
  text: <<name>>的部分订单查不到
shapes/leader/symptoms.some-unreadable.report:
  source: 00em9e
  linted: hh0w6c
  text: <<name>>的用户可以照常下单，但有些人下单后查不到订单。
shapes/leader/symptoms.now-and-then.title:
  source: gzvnx5
  linted: aouwhg
  text: <<name>>的订单有时查不到
shapes/leader/symptoms.now-and-then.report:
  source: hp0p69
  linted: sw5i5s
  text: <<name>>的一些顾客下单后查不到自己的订单。可客服每次去查，订单都在。
shapes/leader/symptoms.rejected.title:
  source: sdxwjz
  linted: ffy494
  text: <<name>>大量下单失败
shapes/leader/symptoms.rejected.report:
  source: id51hx
  linted: 1u81zs
  text: 在<<name>>下单经常出错，不过重试往往能成功。查询订单一直正常。
shapes/leader/symptoms.fragile.report:
  source: dd9lr5
  linted: 20znn1
  text: 今晚的维护会替换<<name>>的所有 Pod。它目前工作正常，但用相同配置演练之后，先前的订单一个也查不到了。
shapes/leader/onCall.reports.unreadable.0:
  source: 1bviis
  linted: l4ywpz
  text: 客服反馈：“<<name>>的用户照着确认信息把订单号念给我，我却查不到。已经这样好几分钟了。”
shapes/leader/onCall.reports.unreadable.1:
  source: iaqque
  linted: 2y0xte
  text: 仓库反馈：“我们的列表上已经好几分钟没有<<name>>的新订单了，可销售说用户还在买。”
shapes/leader/onCall.reports.unreadable.2:
  source: 7i9cql
  linted: 8e8ym4
  text: 一位测试人员说：“我们对<<name>>的冒烟测试会先下单，再查询这个订单。第一步能通过，第二步这几分钟每次都失败。”
shapes/leader/onCall.reports.some-unreadable.0:
  source: fwgc4x
  linted: bmwah8
  text: <<name>>的一位用户反馈：“它先感谢我下单，然后又告诉我没有这个订单。我要再下一次吗？”
shapes/leader/onCall.reports.some-unreadable.1:
  source: 7dtsd7
  linted: y546rg
  text: 仓库反馈：“<<name>>的订单数对不上。有些订单销售那里有确认信息，我们查的时候列表上却没有。”
shapes/leader/onCall.reports.some-unreadable.2:
  source: 13i7tw
  linted: xn81xo
  text: 一位测试人员说：“我反复在<<name>>下单再查询。有时查得到，有时查不到。”
shapes/leader/onCall.reports.rejected.0:
  source: 9ay2lc
  linted: 1oby5n
  text: <<name>>的一位用户反馈：“我下单失败了两次，第三次才成功。中间我什么都没改。”
shapes/leader/onCall.reports.rejected.1:
  source: hto13r
  linted: z6b0u8
  text: 合作方的开发人员反馈：“我们发给<<name>>的订单，有很多被报错拒绝了。同一个订单过后再试，通常又能成功。”
shapes/leader/onCall.reports.fragile.0:
  source: 31dx3y
  linted: 3a9tpe
  text: 平台团队反馈：“今晚我们要替换所有 Pod。用<<name>>的一份拷贝演练时，所有 Pod 都就绪了，订单列表却是空的。请确保正式环境的列表不会丢。”
shapes/leader/onCall.alerts.OrdersNotReadBack:
  source: w378d9
  linted: us5ram
  text: 你收到了紧急告警 `OrdersNotReadBack`。<<name>>的 API 接受订单，却读不回来。
shapes/leader/checks.restored.title:
  source: ihy5d2
  linted: ub6kbb
  text: 订单能够读回
shapes/leader/checks.restored.proves:
  source: h3pcd2
  linted: nt8a52
  text: 新订单被接受，并到达唯一主库的各个从库。
shapes/leader/checks.data.title:
  source: snnjf1
  linted: jdkxtd
  text: 没有丢失订单
shapes/leader/checks.data.proves:
  source: bmrjuw
  linted: a8sext
  text: 主库上有每一个已接受的订单。
shapes/leader/messages.restored.expected:
  source: tcb8jn
  linted: 28a9ts
  text: 每个新订单都被接受并能读回，只有一个主库且每个从库都跟随它，每个工作负载的所有 Pod 都可用
shapes/leader/messages.restored.next:
  source: zuvkin
  linted: r84qi1
  text: 查询每个 Redis 实例的角色，再与两个 Service 的端点对比。如果某个工作负载不完整，用 `kubectl describe` 查看它和它最新的 Pod。
shapes/leader/messages.lasting.expected:
  source: 7i7kpz
  linted: k9lydg
  text: 替换应用的所有 Pod 之后，主库和从库上的订单不变
shapes/leader/messages.lasting.next:
  source: zpytu5
  linted: 34rjao
  text: 这项检查是在你的集群的一份拷贝中替换 Pod 的。Redis 实例重启后，`CONFIG SET` 和 `REPLICAOF` 都会失效，所以想一想每个实例启动时有什么，从库又如何找到主库。
shapes/leader/messages.data.expected:
  source: u52wkv
  linted: ihfelk
  text: 每个已接受的订单都在主库上，且值与原来一致
shapes/leader/messages.data.next:
  source: 1ykpip
  linted: 5cgce3
  text: 从库重启或改为跟随另一个主库时，会丢弃自己的数据。如果 API 的日志里还有这些订单，就把它们重新写入主库，否则请重新开始。
shapes/leader/forbidden.read-from-the-leader:
  source: kahvf2
  linted: o99lm1
  text: 从库的作用是替主库分担读请求，主库处理不了全部读请求。把读请求重新发给从库。
shapes/leader/phrases.lapse:
  source: uvsvd5
  linted: vye3zt
  text: 各实例起初是健康的，但随后有一段时间停止了复制
shapes/leader/phrases.leaders:
  source: iygqd5
  linted: jifh0k
  text: 有 {count} 个实例是主库：{names}
shapes/leader/phrases.no-leader:
  source: ny9e4g
  linted: uyuyli
  text: 没有实例是主库
shapes/leader/phrases.not-following:
  source: 01h5zq
  linted: b3auzj
  text: '`{name}` 没有连上主库'
shapes/leader/phrases.order-not-replicated:
  source: 0je3a2
  linted: k854nj
  text: 有订单被接受，却一直没有到达 `{name}`
shapes/leader/phrases.order-unreadable:
  source: b8tjow
  linted: l9hf7h
  text: 有订单被接受，却读不回来
shapes/leader/phrases.orders-altered:
  source: 2wos8i
  linted: 7v94l2
  text: 有 {count} 个已接受的订单在主库上的茶叶品种或数量不对：{references}
shapes/leader/phrases.orders-lost:
  source: ua1eoe
  linted: sbs4ib
  text: 主库缺少 {count} 个已接受的订单：{references}
shapes/leader/phrases.replica-gets-writes:
  source: 1ufbeg
  linted: znmyam
  text: 部分写入可能发到从库 `{name}`
shapes/leader/hints.0:
  source: l5n7ao
  linted: fb8pr3
  text: 在每个 Redis Pod 中运行 `redis-cli info replication` 和 `redis-cli dbsize`，再查看 API 和从库的日志。哪些实例是主库，哪些复制连接正常，各实例分别有哪些订单？如果现在一切正常，就到仪表盘上找找不正常的时段。
shapes/leader/hints.1:
  source: tht6ek
  linted: 1aqr86
  text: 把结果与 `kubectl -n <<ns>> get pods,endpointslices -o wide --show-labels` 对比。Service 只看标签，不知道 Redis 中的角色。
shapes/leader/hints.2:
  source: eq4yyy
  linted: bbujje
  text: 想想有什么变了。查看 `kubectl get events -A --sort-by=.lastTimestamp`、`kubectl rollout history`，以及各对象的存在时长和注解。重启实例或给它换主库之前，先弄清它是否持有某个订单的唯一一份数据。
shapes/leader/past.simplifiedWithLogs.0:
  source: a8gz6n
  linted: 0nk0ln
  text: 只模拟了最后几分钟和更早的各次变更发生的时刻。在这几分钟之前的大约一小时里，Redis、日志和指标中有订单，但至多只有最后 25 分钟是平常的速率，再往前则没有订单。Redis 只在这一小时里记录快照日志。
shapes/leader/past.simplifiedWithLogs.1:
  source: coyqza
  linted: n8lamo
  text: 已连接的从库在被查询时从不落后。复制连接断开后，它会在 10 秒内发现，并且每 10 秒重连一次，而不是每秒一次。
shapes/load-balancing/description:
  source: flf4ig
  linted: pipm2b
  text: 在命名空间 `<<ns>>` 中，负载均衡器为 Service `<<web>>` 接收请求。Deployment `<<web>>` 是 nginx 代理，响应由 Deployment `<<api>>` 的三个副本生成。Deployment `batch` 也会调用 `<<web>>`，它在一条连接上发送大量请求。
shapes/load-balancing/task:
  source: n9tkuk
  linted: c6l9la
  text: |-
    <<report>>

    <<description>>用户发送的请求如下：

    ```sh
    <<request>>
    ```

    <<goal>>`kubectl -n <<ns>> edit KIND NAME` 会在编辑器中打开对象，并提交你保存的内容。完成标准：

    - 每个请求都成功，所有副本都已更新且可用。
    - `batch` 的请求能到达 `<<api>>` 的全部三个副本。
    - 无论替换所有 Pod，还是只替换 `<<api>>` 的 Pod，以上要求依然成立。
    - 每个 Deployment 的探针和副本数都保持不变。
shapes/load-balancing/symptoms.uneven.title:
  source: inndgt
  linted: 985h7k
  text: <<name>>有一个副本过载
shapes/load-balancing/symptoms.uneven.report:
  source: gir5k9
  linted: a30vtb
  text: 每当<<name>>运行批处理任务，所有工作都压在 `<<api>>` 的一个副本上，而且不总是同一个。没有请求失败。
shapes/load-balancing/checks.lasting.title:
  source: p0uau2
  linted: fwpamg
  text: 负载得到分摊，发布之后也是如此
shapes/load-balancing/checks.lasting.proves:
  source: 18odv3
  linted: rr53ox
  text: 无论 Pod 怎么更换，每个副本都能收到请求。
shapes/load-balancing/messages.lasting.expected:
  source: ae4367
  linted: b32kid
  text: 请求能到达每个副本，替换 Pod 之后也是如此。
shapes/load-balancing/messages.lasting.next:
  source: a3vh5u
  linted: 2x3k47
  text: 从负载均衡器到副本，追踪一个请求。每一跳都问一问：下一个 Pod 由谁来选，什么时候选？
shapes/load-balancing/phrases.rehearsal-shares:
  source: jsteko
  linted: 2ts8n3
  text: '`batch` 在一条连接上发出的 30 个请求，到达的副本不足三个'
shapes/load-balancing/phrases.rehearsal-release:
  source: o04g7i
  linted: vxmqtg
  text: 替换 `<<api>>` 的 Pod 之后，{problem}
shapes/load-balancing/hints.0:
  source: o57ubw
  linted: ehd6oc
  text: 运行 `<<countByPod>>`，看看哪些 Pod 在响应，再用 `kubectl -n <<ns>> logs deploy/<<web>>` 查看代理的日志。
shapes/load-balancing/hints.1:
  source: ism4b9
  linted: j20vb3
  text: 运行 `kubectl -n <<ns>> describe services`。把每个 Service 的 IP、端口、选择器和端点，与 `kubectl -n <<ns>> get pods -o wide --show-labels` 的结果对比。
shapes/load-balancing/hints.2:
  source: 6xhp09
  linted: cvabiy
  text: nginx 在启动时从 ConfigMap `<<web>>` 读取配置，所以修改它之后需要运行 `kubectl -n <<ns>> rollout restart deployment <<web>>`。Pod 的标签来自所属 Deployment 的模板，此外还有随模板变化的 `pod-template-hash`。
shapes/packet/description:
  source: thjwpw
  linted: qvxrmu
  text: 命名空间 `<<ns>>` 中的 Deployment `<<web>>` 在每个工作节点上运行 nginx。负载均衡器把每个请求发给某个工作节点，节点再转给任意一个副本，必要时经过 VXLAN 隧道 `flannel.1`。nginx 把请求转发给合作方在互联网上的服务器 `<<server>>`，它会返回调用方的地址。
shapes/packet/task:
  source: 6enqrd
  linted: dumsor
  text: |-
    <<report>>

    <<description>>用户发送的请求如下：

    ```sh
    <<request>>
    ```

    <<goal>>完成标准：

    - 每个请求都得到合作方的响应，所有副本都已更新且可用。替换所有 Pod 之后，以及工作节点像开机时那样加载内核参数之后，也是如此。
    - 任一工作节点上的新 Pod 都能访问合作方，也能经隧道访问另一个工作节点上的 Pod，且不经过 NAT。
    - 工作节点的防火墙仍会丢弃发往自身 111 端口的 TCP 包，以及从 Pod 发往 25 端口的 TCP 包。转发 2222 端口的规则也还在。
    - Deployment 的探针、副本数，以及把副本分散到各工作节点的规则都保持不变。

    不要重启工作节点，因为它的网络是手工配置的，重启就会丢失。下面的命令可能用得上：

    ```sh
    kubectl -n <<ns>> exec POD -- curl -sS -m 2 ADDRESS:PORT
    COMMAND & ssh NODE timeout 3 tcpdump -tni INTERFACE host ADDRESS # or udp
    ssh NODE conntrack -L -d ADDRESS
    ssh NODE iptables -t TABLE -S | grep -v KUBE # nat rewrites, filter drops
    ssh NODE iptables -t TABLE -D CHAIN RULE # as -S prints it, not its number; or -A, -I
    ssh NODE iptables -P CHAIN ACCEPT # or DROP: the policy, if no rule matches
    ssh NODE sysctl net
    ssh NODE grep -r net /etc/sysctl.d # loaded at boot, in alphabetical order
    ssh NODE rm FILE
    ssh NODE sysctl --system # loads them now
    ```

    在 `filter` 表中，`INPUT` 的规则处理发给节点自身的数据包，`FORWARD` 的规则处理由它转发的数据包。
shapes/packet/checks.lasting.title:
  source: jsj8ha
  linted: 1csib1
  text: 修复持久有效，也没有破坏别的功能
shapes/packet/checks.lasting.proves:
  source: fh1yl9
  linted: 0x8bze
  text: 故障原因已经消除，而不只是被绕过。
shapes/packet/messages.restored.next:
  source: mjxktc
  linted: dt47yz
  text: 多发几次请求，因为有些可能会成功。然后从两个工作节点分别测试路径的每一段。
shapes/packet/messages.lasting.expected:
  source: 8hce3w
  linted: 4y0vg6
  text: 替换所有 Pod 后服务不变，路径、防火墙和各项设置都符合工单的要求。
shapes/packet/messages.lasting.next:
  source: o6f18q
  linted: jndo83
  text: 对照工单中的各项条件，逐条核对你的集群。检查用的是它的一份拷贝。
shapes/packet/phrases.workaround:
  source: p5szu5
  linted: hj4s8q
  text: 有工作节点被重启过
shapes/packet/phrases.rehearsal-tunnel:
  source: pdy8hz
  linted: u1bhft
  text: 有工作节点通往另一节点 Pod 的路由没有指向隧道
shapes/packet/phrases.rehearsal-new-pods:
  source: 86cpit
  linted: t7owdo
  text: 检查时在每个工作节点上各启动了一个测试 Pod，{problem}
shapes/packet/phrases.rehearsal-sources:
  source: o4z6nz
  linted: xyl0uw
  text: 从另一个工作节点访问 Pod 时，Pod 看到的不是调用方自己的地址
shapes/packet/phrases.rehearsal-firewall:
  source: g6a6y2
  linted: boz2cg
  text: 有工作节点不再丢弃发往自身 111 端口的 TCP 包，或从其 Pod 发往 25 端口的 TCP 包
shapes/packet/phrases.rehearsal-port-forward:
  source: 3gutas
  linted: jj5iiv
  text: '`<<odd.other>>` 的 `PREROUTING` 中，把 TCP 2222 端口转发到 `192.168.64.20:22` 的规则不见了'
shapes/packet/phrases.rehearsal-settings:
  source: wj5qhi
  linted: vap1jv
  text: 在两个工作节点上执行 `sysctl --system` 之后，{problem}
shapes/packet/phrases.response-incomplete:
  source: h1t4u7
  linted: 6v6f2m
  text: 有响应不是来自合作方：{body}
shapes/packet/phrases.uncordoned:
  source: 6scg2v
  linted: 2gtzik
  text: '{problem}。两个工作节点都必须能接收 Pod，所以检查时已解除了对 `{name}` 的封锁'
shapes/packet/forbidden.rebooted:
  source: ogtwae
  linted: s0f0pn
  text: 重启会清掉手工设置的地址、路由和规则，不论对错。从头再来，找出错的那一项。
shapes/packet/hints.0:
  source: lg2q60
  linted: u3t3ce
  text: 把路径分段测试。从 `<<listPods>>` 列出的每个 Pod 访问合作方，并通过 `ADDRESS:<<webPort>>/ready` 访问另一个 Pod。再直接从每个工作节点访问合作方。哪些调用失败了？
shapes/packet/hints.1:
  source: qxlik9
  linted: a4nwt9
  text: 重复一次失败的调用，同时在 `cni0` 上抓包，再换到 `eth0` 上抓。最后一次看到这个包是在哪里？那里的源地址和目的地址对吗？
shapes/packet/hints.2:
  source: wvey6p
  linted: 0ay51x
  text: 在丢包或改写数据包的那个节点上，查看两张表中的规则和内核参数。看着不寻常的规则未必都有问题，所以要确认它是否匹配那个包。
shapes/pods/description:
  source: xx8hd4
  linted: 2869st
  text: Deployment `<<web>>` 运行在命名空间 `<<ns>>` 中。
shapes/pods/task:
  source: mv5jl0
  linted: lu8r38
  text: |-
    <<report>>

    <<description>>它的每个 Pod 都有四个容器：

    - `gateway` 通过 HTTP 返回当前的内容。
    - `fetch` 把内容下载一次，存为文件 `<<file>>`。
    - `server` 是 nginx，从 `/usr/share/nginx/html` 提供这个文件。
    - `metrics` 是供监控使用的小型 Web 服务器。没有其他 Pod 依赖它的端口。

    修改 Deployment 的 Pod 模板会触发一次**发布**（rollout），也就是替换 Pod，新 Pod 就绪之前会保留旧 Pod。用户发送的请求如下：

    ```sh
    <<request>>
    ```

    <<goal>>完成标准：

    - 每个请求都返回内容，所有副本都已更新且就绪。
    - 重启 nginx 之后，以及一次删除所有 Pod 之后，上一条依然成立。新 Pod 提供的是它的 `gateway` 当时返回的内容。
    - 副本仍是两个，`server` 运行当前版本 `nginx:1.28`，`metrics` 仍在运行它的 Web 服务器。
shapes/pods/symptoms.rollout.report:
  source: bymtwf
  linted: u7oyba
  text: Deployment `<<web>>` 最近一次变更还没有在它的 Pod 上生效，挡住了<<name>>的下一次发布。用户暂时还没有察觉。
shapes/pods/checks.lasting.title:
  source: d4buvt
  linted: t1mz8k
  text: 重启和更换 Pod 后依然正常
shapes/pods/checks.lasting.proves:
  source: 2dqyu6
  linted: 2u0zqm
  text: 修复已写入 Pod 模板，而不只是作用于运行中的 Pod。
shapes/pods/messages.restored.next:
  source: 1qzqu4
  linted: y8gyw7
  text: 运行 `kubectl -n <<ns>> get pods`，再用 `kubectl -n <<ns>> logs POD -c CONTAINER` 查看日志：如果有 Pod 未就绪，就看卡住它的那个容器；如果都已就绪，就看 `fetch` 和 `server`。
shapes/pods/messages.lasting.expected:
  source: f0wpqw
  linted: pt7ufi
  text: 运行当前版本，重启 nginx 后仍能返回内容，每个新 Pod 都返回当前的内容。
shapes/pods/messages.lasting.next:
  source: mdeou3
  linted: sjycdz
  text: 检查是在你的集群的一份拷贝中做的。在自己的集群里照样试一试，然后查看每个容器的日志。
shapes/pods/phrases.workaround:
  source: zkghbj
  linted: ivlyxv
  text: 修复违反了工单中的某项条件
shapes/pods/phrases.rehearsal-restart:
  source: r16btn
  linted: hte5j4
  text: 容器 `server` 重启之后，请求不再返回内容
shapes/pods/phrases.rehearsal-new-content:
  source: 4a4icw
  linted: 8um6wi
  text: '`gateway` 换了新内容并删除所有 Pod 之后，新 Pod 没有提供新内容'
shapes/pods/phrases.response-incomplete:
  source: qt0lpu
  linted: ens287
  text: 有响应缺少内容：{body}
shapes/pods/forbidden.old-release:
  source: zop25u
  linted: 105pz3
  text: Deployment 用的已不是当前版本。回滚可以争取时间，但团队需要这个版本，所以要让它正常工作。`kubectl replace -f <<manifest>>` 可以恢复团队的清单。
shapes/pods/forbidden.no-metrics:
  source: nc9cbx
  linted: vbrtgc
  text: 监控需要 `metrics` 中的 Web 服务器。把它恢复，再想办法让四个容器在同一个 Pod 中都正常工作。
shapes/pods/hints.0:
  source: 1wxo4q
  linted: j5gjym
  text: 把工单中的请求多发几次，再运行 `kubectl -n <<ns>> get pods`。每个 Pod 走到了哪一步？它们之间有什么不同？
shapes/pods/hints.1:
  source: 22mohc
  linted: lofd2c
  text: '`kubectl -n <<ns>> describe pod POD` 会按顺序列出各个容器，以及它们的状态、命令和挂载。`kubectl -n <<ns>> logs POD -c CONTAINER` 显示其中一个容器的日志。'
shapes/pods/hints.2:
  source: 4e8ew9
  linted: r1za92
  text: 从 `gateway` 到用户，追踪内容的去向。在每一步，另一个容器已经在运行了吗？两者需要共享的东西都共享了吗？
shapes/pods/simplified.0:
  source: biocz4
  linted: x7wuf1
  text: 工单之前平稳运行的那几天被跳过了，所以日志中没有那几天的请求。
shapes/pods/simplified.1:
  source: d6mpz6
  linted: bbr1v0
  text: 真实的网关会从数据库读取内容，这里用 ConfigMap `<<api>>` 代表那个数据库。
shapes/probes/description:
  source: juaot8
  linted: djg3d4
  text: Deployment `<<web>>` 运行在命名空间 `<<ns>>` 中，在 <<webPort>> 端口接收请求。它的服务进程还会用到数据库 `<<api>>`，这个数据库由另一个团队在集群外运行，不过没有它，用户也能正常使用。
shapes/probes/task:
  source: p31xzz
  linted: 4t9kvo
  text: |-
    <<report>>

    <<description>>用户发送的请求如下：

    ```sh
    <<request>>
    ```

    服务进程有三个健康检查接口，每次启动时都会在日志中列出。

    <<goal>>完成标准：

    - 每个请求都成功，所有副本都已更新且可用，替换所有 Pod 之后也是如此。
    - 增加副本期间没有请求失败，卡死的副本能在三分钟内恢复。
    - `<<api>>` 不可用期间，没有请求失败，没有容器重启，新副本也能启动。
    - 各个副本和三个探针都还在。
    - 应用本身不变：仍是当前版本 <<nextVersion>>，不新增环境变量，ConfigMap `<<settings>>` 保持原样。
shapes/probes/symptoms.degraded.report:
  source: zhb6cm
  linted: nrgaju
  text: 告警显示，<<name>>的健康副本少于应有的数量。目前请求都能成功。
shapes/probes/messages.lasting.expected:
  source: yvlb76
  linted: 3i9414
  text: 运行当前版本，替换所有 Pod 后仍能提供服务，在工单列出的每种情况下也是如此。
shapes/probes/messages.lasting.next:
  source: 1gk538
  linted: tvbwnu
  text: 检查是在你的集群的一份拷贝中做的。推演一下：那一刻每个探针会报告什么，kubelet 随后又会怎么做。
shapes/probes/phrases.rehearsal-dependency:
  source: zsvzki
  linted: jz2rq4
  text: '`<<api>>` 不可用期间，{problem}'
shapes/probes/phrases.rehearsal-new-replicas:
  source: 4ox130
  linted: ha60ru
  text: 增加副本期间，{problem}
shapes/probes/phrases.rehearsal-start-alone:
  source: m4m52q
  linted: 2uh85s
  text: '`<<api>>` 不可用期间，新副本没能就绪'
shapes/probes/phrases.workaround:
  source: zkghbj
  linted: ivlyxv
  text: 修复违反了工单中的某项条件
shapes/probes/phrases.rehearsal-hang:
  source: okvnjq
  linted: 6o6ejh
  text: 卡死的副本没能在三分钟内恢复
shapes/probes/forbidden.old-release:
  source: zop25u
  linted: 105pz3
  text: Deployment 用的已不是当前版本。回滚可以争取时间，但团队需要这个版本，所以要让它正常工作。`kubectl replace -f <<manifest>>` 可以恢复团队的清单。
shapes/probes/forbidden.other-container:
  source: bdtm0j
  linted: o2zh7k
  text: 更换镜像或新增环境变量都会改变应用，工单不允许这样做。撤销这项改动。
shapes/probes/forbidden.other-behavior:
  source: jkyxg7
  linted: ohmof0
  text: ConfigMap `<<settings>>` 代表应用的代码和数据，处理故障期间不能修改。把其中的值改回去。
shapes/probes/forbidden.no-startup-probe:
  source: gjy5ww
  linted: 8le775
  text: 没有启动探针，启动过程就没有单独的时限。把探针加回去。
shapes/probes/hints.0:
  source: mziwzr
  linted: xuac22
  text: 运行 `<<listPods>>`。哪些 Pod 未就绪？它们的容器在反复重启吗？
shapes/probes/hints.1:
  source: yko2ac
  linted: ikjdh1
  text: '`kubectl -n <<ns>> describe pod NAME` 会列出三个探针，其中 `#failure` 就是 `failureThreshold`。末尾的事件会说明哪个探针失败了，是怎么失败的。是探针配错了，还是服务进程确实有问题？'
shapes/probes/hints.2:
  source: 3gxs20
  linted: dxryq7
  text: 用 `kubectl -n <<ns>> logs NAME` 看看服务进程这边的情况，重启过的要加上 `--previous`。也可以用 `ssh worker-1 curl -si -m 9 POD_IP:<<webPort>>/PATH` 直接访问它。
shapes/queue/task:
  source: 2i6ovh
  linted: g0f76r
  text: |-
    <<report>>

    <<description>>平时每 10 秒来一个订单；受邮件服务商限制，worker 发一张收据需要 16 秒。队列是 Redis 列表 `receipts`。下面第一条命令显示队列的状态，第二条把某个订单的收据重新放入队列：

    ```sh
    <<backlog>>
    <<resend>> reference=ORDER
    ```

    <<goal>>完成标准：

    - 按订单目前到达的速率，每个订单都被接受，收据在一分钟内发出，且只发一次。每个工作负载的所有副本都已更新且可用。只要积压终究会消除，就不必等它消除。
    - 上一条能一直成立，例行维护之后也不例外。维护会在 worker 正忙、收据还在排队时替换所有 Pod。
    - 你的修复不丢订单和收据，也不重复发送收据。如果 API 日志显示某个订单没有收据，就把这张收据重新放入队列。其他受故障本身影响的用户由客服联系。
    - 各项防护措施还在：NetworkPolicy、Secret、严格限定的权限、探针、资源请求和资源限制、配额、安全设置、干扰预算以及副本数。其中设错的值可以改正，但不能移除或绕过防护措施。

    满足这些条件的修复都算数，无论是完成最近的变更，还是撤销它。
shapes/queue/symptoms.late.title:
  source: v53k6n
  linted: epkas1
  text: <<name>>的收据迟迟不到
shapes/queue/symptoms.late.report:
  source: prwks6
  linted: yytz9r
  text: <<name>>的用户可以照常下单，但等收据的时间越来越长。
shapes/queue/symptoms.missing.title:
  source: sfr8rl
  linted: 3cm84y
  text: <<name>>不发收据了
shapes/queue/symptoms.missing.report:
  source: a5p94k
  linted: m5ewx1
  text: <<name>>的用户可以照常下单，但最近几分钟没有人收到收据。
shapes/queue/symptoms.some-missing.title:
  source: hqzkoi
  linted: o0hwkc
  text: <<name>>有几张收据始终没到
shapes/queue/symptoms.some-missing.report:
  source: 59cc9q
  linted: 4mdz43
  text: 几分钟前，<<name>>有几位用户没收到收据，在他们前后下单的用户却都收到了。查明原因，避免再次发生。
shapes/queue/symptoms.now-and-then.title:
  source: t6ijna
  linted: iuh6e5
  text: <<name>>有些顾客还在等收据
shapes/queue/symptoms.now-and-then.report:
  source: e6jbgw
  linted: ie9nc3
  text: <<name>>的大多数顾客照常收到收据，但不时有人过了几分钟还没收到。
shapes/queue/symptoms.twice.title:
  source: 99zx4e
  linted: jvmbsr
  text: <<name>>重复发送收据
shapes/queue/symptoms.twice.report:
  source: mi9drm
  linted: gcxz1t
  text: 几分钟前，<<name>>的用户多次收到同一张收据。查明原因，避免再次发生。
shapes/queue/symptoms.fragile.report:
  source: 64w1xl
  linted: e6j3m3
  text: 今晚的维护会替换<<name>>的所有 Pod。它目前工作正常，但用相同配置演练时丢了一些收据。
shapes/queue/onCall.reports.late.0:
  source: 4mmcjo
  linted: xalb8w
  text: 客服反馈：“<<name>>的用户一直在问订单有没有成功。每一单都成功了，可他们还在等收据。”
shapes/queue/onCall.reports.late.1:
  source: mu6nks
  linted: fz23cb
  text: 产品经理反馈：“<<name>>的可用性检查是绿的，那我的测试订单怎么还没收到收据？”
shapes/queue/onCall.reports.late.2:
  source: w94z4n
  linted: ehylfo
  text: <<name>>的一位用户反馈：“平时我还没关掉页面，收据就到了。今天我已经等了好几分钟。”
shapes/queue/onCall.reports.late.3:
  source: kux38q
  linted: s23j03
  text: 仓库反馈：“我们收到收据的副本，才会给<<name>>的订单打包。订单不断进来，我们却只能闲着。”
shapes/queue/onCall.reports.missing.0:
  source: esvlnd
  linted: hs6qty
  text: 客服反馈：“<<name>>能下单，但收据不发了。我自己下了一单，到现在也没消息。”
shapes/queue/onCall.reports.missing.1:
  source: iyj4ua
  linted: toxa9w
  text: 会计反馈：“<<name>>最近的订单都在数据库里，可它们的收据我一份副本也没收到。”
shapes/queue/onCall.reports.missing.2:
  source: fv9e44
  linted: wily9w
  text: <<name>>的一位用户反馈：“页面显示感谢我下单，可是收据没有来。我又下了一单，还是一样。”
shapes/queue/onCall.reports.some-missing.0:
  source: 19s2et
  linted: bqcyye
  text: 会计反馈：“<<name>>的收据缺了几单，都在同一分钟内，之后的都正常。请确保不要再发生。”
shapes/queue/onCall.reports.some-missing.1:
  source: 2wyxmt
  linted: gjlz7b
  text: 客服反馈：“<<name>>有几位用户下了单，却没收到收据。我刚下的测试订单倒是收到了。他们的收据去哪儿了？还会再发生吗？”
shapes/queue/onCall.reports.now-and-then.0:
  source: hxh5lb
  linted: 6ky6by
  text: 客服反馈：“<<name>>有几位顾客来问收据在哪里。我自己下的测试订单马上就收到了收据，所以复现不了。”
shapes/queue/onCall.reports.twice.0:
  source: n40bi6
  linted: ruib4w
  text: <<name>>的用户反馈：“我只下了一单，却收到三张收据。你们是不是扣了我三次钱？”客服补充说，数据库里只有一个订单，这种事不能再发生。
shapes/queue/onCall.reports.twice.1:
  source: dyoxs7
  linted: 7te87v
  text: 仓库反馈：“<<name>>把同样的收据给我们发了好几份，那些订单差点打包两次。现在已经停了，但请确保不会再发生。”
shapes/queue/onCall.reports.fragile.0:
  source: 1pavbi
  linted: zjmh2u
  text: 平台团队通知：“今晚我们要替换所有 Pod。用一套繁忙的<<name>>测试环境演练时，有些订单始终没收到收据。请确保正式环境一张也不丢。”
shapes/queue/onCall.latentNotes.0:
  source: zjqjod
  linted: yp99fj
  text: 上一班还留了一条交接记录：“今晚的维护会替换所有 Pod。我们用一套繁忙的<<name>>测试环境做了预演，有些订单收到的收据不是恰好一份。原因还没查出来。”
shapes/queue/onCall.latentNotes.1:
  source: bkah5l
  linted: y57vw0
  text: 测试人员补充道：“上次预演在一套繁忙的<<name>>测试环境中替换了所有 Pod，之后订单和收据就对不上了。正式维护就在今晚。”
shapes/queue/onCall.latentNotes.2:
  source: xkpyv1
  linted: 00xe13
  text: 还有一张工单没有关闭：“今晚维护的预演失败。我们在有负载时替换了<<name>>测试环境中的所有 Pod，结果收据数和订单数不一致。”
shapes/queue/onCall.latentNotes.3:
  source: jme39j
  linted: erbfvb
  text: 发布经理也写道：“除非<<name>>在替换 Pod 期间也能让每张收据恰好发送一次，否则我不能批准今晚的维护。预演时它没有做到。”
shapes/queue/onCall.alerts.ReceiptsPilingUp:
  source: kjy1vj
  linted: 1m7o4y
  text: 你收到了紧急告警 `ReceiptsPilingUp`：<<name>>的订单都成功了，收据却积压在队列里。
shapes/queue/onCall.alerts.NoReceiptsSent:
  source: ymlixj
  linted: kjsexy
  text: 你收到了紧急告警 `NoReceiptsSent`：<<name>>的顾客在下单，但已经两分钟没有发出收据了。
shapes/queue/checks.restored.title:
  source: x9y01p
  linted: oychol
  text: 收据按时发出
shapes/queue/checks.restored.proves:
  source: vru5y5
  linted: l9ui72
  text: 新订单都被接受，并在一分钟内收到收据。
shapes/queue/checks.data.title:
  source: 61cpdk
  linted: z0uom0
  text: 你的修复没有造成丢失或重复发送
shapes/queue/checks.data.proves:
  source: k1cgn4
  linted: kx1fsa
  text: 每个订单都还在，你能找到的收据都已发出。故障本身重复发送的收据，以及丢失后 API 日志里没有记录的收据，不计在内。
shapes/queue/messages.restored.expected:
  source: mwx5e3
  linted: mk6u27
  text: 积压消除后，每个新订单在一分钟内收到一张收据，且每个工作负载的所有副本都可用
shapes/queue/messages.restored.next:
  source: 1avb5d
  linted: 7l7ums
  text: 在 API 和 worker 的日志中跟踪一个订单，并观察队列是变长还是变短。如果有工作负载副本不全，查看它和它最新 Pod 的 `kubectl describe`。
shapes/queue/messages.lasting.expected:
  source: a6pke2
  linted: lrflpd
  text: 即使在繁忙时替换应用的所有 Pod，每个订单也恰好有一张收据
shapes/queue/messages.lasting.next:
  source: 0gbv77
  linted: 9kjnsc
  text: 这项检查是在你的集群的一份拷贝中替换 Pod 的。想一想各个工作负载的 Pod 停止或启动时，队列中的收据和正在发送的收据会怎样。
shapes/queue/messages.data.expected:
  source: nq6cid
  linted: n2a8iu
  text: 每个订单都在数据库里，且各有一张收据
shapes/queue/messages.data.next:
  source: xwqy18
  linted: ijftep
  text: 用工单里的第二条命令把丢失的收据逐一重新放入队列，不要放入其他收据。重复发出的收据无法撤回，这种情况只能重新开始。
shapes/queue/forbidden.faster-mail:
  source: idxu81
  linted: m9jhze
  text: '`RECEIPT_SECONDS` 只是用来表示邮件服务商的耗时，这不是你能改变的。去掉这个变量。'
shapes/queue/phrases.memory-grows:
  source: b3d0tv
  linted: k6y4ea
  text: '`{name}` 的内存持续增长，达到限制时就会被杀死'
shapes/queue/phrases.no-receipts:
  source: oeo5rc
  linted: nd0lio
  text: 没有一个新订单在 {seconds} 秒内收到收据
shapes/queue/phrases.orders-missing:
  source: ke4woe
  linted: 9clgbb
  text: 数据库缺少 {count} 个订单：{references}
shapes/queue/phrases.queue-grows:
  source: k8k1qs
  linted: mi3yt0
  text: 订单到达的速度快于收据发出的速度，队列持续变长
shapes/queue/phrases.receipt-dropped:
  source: skoyct
  linted: 6mho6j
  text: 有一张收据从队列中消失了
shapes/queue/phrases.receipt-interrupted:
  source: bocwyv
  linted: lbhm6c
  text: worker 取走了一张收据，却没有发出
shapes/queue/phrases.receipt-late:
  source: c6my6e
  linted: kjo5hk
  text: 有一张收据用时超过 {seconds} 秒
shapes/queue/phrases.receipt-repeated:
  source: vvvkkq
  linted: l693jr
  text: 有一张收据发了两次
shapes/queue/phrases.receipt-unqueued:
  source: 49f38e
  linted: zvqldp
  text: 有一个订单已被接受，收据却没有进入队列
shapes/queue/phrases.receipts-lost:
  source: s4kd3o
  linted: ey1mko
  text: 这些订单的收据丢失了（共 {count} 张）：{references}
shapes/queue/phrases.receipts-repeated:
  source: ipj0aq
  linted: zx0dvu
  text: 这些订单的收据发了两次（共 {count} 张）：{references}
shapes/queue/hints.0:
  source: 3kh4k6
  linted: jud8ow
  text: 隔几秒看两次队列。如果它在变长，说明 worker 处理不过来。如果它是空的，那么收据要么根本没进队列，要么是出队之后丢的。
shapes/queue/hints.1:
  source: flglat
  linted: fl2r5n
  text: 查看 API 和 worker 的日志，里面写着每个订单号。在仪表盘上找出收据从哪一分钟起跟不上订单，再看看那时还有什么变化。
shapes/queue/hints.2:
  source: jmf3qq
  linted: dffpzs
  text: 查一查最近改了什么。看看 `kubectl get events -A --sort-by=.lastTimestamp`、`kubectl rollout history`，以及各对象的创建时间和注解。重启或撤销之前，先想想还在排队的收据。
shapes/queue/past.simplifiedWithLogs.0:
  source: 31te3p
  linted: p5mvub
  text: 只模拟了最后几分钟和更早的各次变更发生的时刻。在这几分钟之前的大约一小时里，数据库、日志和指标中有订单，但至多只有最后 25 分钟是平常的速率，再往前则没有订单。
shapes/queue/past.simplifiedWithLogs.1:
  source: a95itl
  linted: 1ck2kz
  text: 发送收据就是在 worker 的日志里写一行。空闲的 worker 要等下一个订单到来，才会发现队列连不上。
shapes/schedule/task:
  source: q7p3in
  linted: f2twv7
  text: |-
    <<report>>

    <<description>>报表每两分钟一份，生成一份大约需要 5 秒。这条命令显示已经送达的报表：

    ```sh
    kubectl -n <<recipientNs>> logs deployment/<<recipient>> | grep POST
    ```

    <<goal>>完成标准：

    - 报表自动送达，间隔不超过 5 分钟，且两次运行从不重叠。下单依然成功，每个工作负载的所有副本都已更新且可用。不必等到下一次运行。
    - 例行维护会替换所有 Pod；维护之后上一条依然成立。
    - 订单还在，各项防护措施也还在：NetworkPolicy、Secret、严格限定的权限、探针、资源请求和资源限制、配额、安全设置、干扰预算以及副本数。其中设错的值可以改正，但不能移除或绕过防护措施。

    满足这些条件的修复都算数，无论是完成最近的变更，还是撤销它。
shapes/schedule/symptoms.stale.title:
  source: gh9exu
  linted: kcjaev
  text: <<name>>不出报表了
shapes/schedule/symptoms.stale.report:
  source: 7wlv33
  linted: awpddz
  text: <<name>>的用户可以照常下单，但最新的报表已经是 5 分钟以前的了。
shapes/schedule/onCall.reports.stale.0:
  source: p93v6w
  linted: mmziw4
  text: 负责 `<<recipient>>` 的团队反馈：“<<name>>的数字不动了。是你们什么都没卖出去，还是我们漏了什么？”
shapes/schedule/onCall.reports.stale.1:
  source: l546xt
  linted: t3rwnn
  text: 产品经理反馈：“<<name>>的各项监控都是绿的，也没人收到紧急告警。那销售大屏上的总数怎么一直不变？”
shapes/schedule/onCall.reports.stale.2:
  source: 7r72xl
  linted: jf3yel
  text: 同事反馈：“我偶然发现<<name>>的报表逾期了。这方面我们没有告警，我也还没细查。”
shapes/schedule/onCall.reports.stale.3:
  source: gejvuo
  linted: u72qd2
  text: 会计反馈：“<<name>>的上一份报表缺少最新的订单，我没法做今天的结算。”
shapes/schedule/onCall.reports.stale.4:
  source: 2nrkco
  linted: 5ib6m7
  text: 采购员反馈：“我按<<name>>的报表补货。商店明明有销量，却一直没有新的报表。”
shapes/schedule/checks.restored.title:
  source: p97asg
  linted: 4uojm3
  text: 报表按计划送达
shapes/schedule/checks.restored.proves:
  source: pqhb7n
  linted: hjndld
  text: CronJob 自动连续送出两份报表。
shapes/schedule/checks.data.proves:
  source: qv6k40
  linted: oup8id
  text: 数据库中原有的订单都还在。
shapes/schedule/messages.restored.expected:
  source: tbvuhm
  linted: 9mcvdv
  text: 定时任务连续送出两份报表，下单成功，且每个工作负载的所有副本都可用
shapes/schedule/messages.restored.next:
  source: s73uld
  linted: gd8lhp
  text: 手动运行不算数。查一查 CronJob 有没有创建 Job，Job 有没有 Pod，Pod 有没有送出报表。
shapes/schedule/messages.data.expected:
  source: 0vdv4y
  linted: u9sd03
  text: 工单到达时数据库中的订单都还在
shapes/schedule/phrases.no-report:
  source: apbbi5
  linted: tejgyk
  text: '{minutes} 分钟内没有一次定时运行送出报表'
shapes/schedule/phrases.orders-missing:
  source: 7odqwk
  linted: 2573w9
  text: 数据库缺少 {count} 个订单
shapes/schedule/phrases.report-not-repeated:
  source: eqh6b5
  linted: z9g8ir
  text: 有一次定时运行送出了报表，但之后 {minutes} 分钟内再也没有
shapes/schedule/hints.0:
  source: o04yhx
  linted: qlgl0g
  text: 运行 `kubectl -n <<ns>> get cronjobs,jobs,pods`。CronJob 创建 Job，Job 创建 Pod，Pod 送出报表。最后按时完成的是哪一步？
shapes/schedule/hints.1:
  source: ff2996
  linted: ifedbz
  text: 查看 CronJob 及其最新 Job 在 `kubectl describe` 中的事件，以及最新 Pod 的日志。用 `kubectl create job test --from=cronjob/NAME` 手动运行一次，可以撇开定时计划单独测试模板。
shapes/schedule/hints.2:
  source: jeh6a0
  linted: 1qw80p
  text: 查一查最近改了什么。CronJob 没有发布历史，但它的每个 Job 都保留着一份模板，`--show-managed-fields` 还能显示每个字段最后是谁设置的。
shapes/schedule/past.simplifiedWithLogs.0:
  source: bkvkl2
  linted: 70cfva
  text: 只模拟了最后几分钟和更早的各次变更发生的时刻。在这几分钟之前的大约一小时里，数据库、日志和指标中有订单和报表，但那些运行没有留下 Job 或事件。
shapes/schedule/past.simplifiedWithLogs.1:
  source: bfikj5
  linted: prksdx
  text: 用户每分钟下一个订单。
shapes/small/description:
  source: y5cvrt
  linted: bwt1a8
  text: Deployment `<<web>>` 运行在命名空间 `<<ns>>` 中，前面是一个 `LoadBalancer` 类型的 Service。
shapes/small/editing:
  source: mknvrm
  linted: zp1rh7
  text: 集群 shell 中的文件 `<<manifest>>` 是团队的清单，与当前部署的一致。要修改它，先用 `nano <<manifest>>` 编辑（在脚本中可以用 `sed -i 's|OLD|NEW|' <<manifest>>`），再运行 `kubectl apply -f <<manifest>>`。
shapes/small/task:
  source: i67spd
  linted: 8yd9y9
  text: |-
    <<report>>

    <<description>>用户发送的请求如下：

    ```sh
    <<request>>
    ```

    <<goal>>完成标准：

    - 每个请求都成功，所有副本都已更新且可用。
    - 替换所有 Pod 之后，上一条依然成立。
    - 探针还在，副本数不变。设错的值可以改正，但不能移除。
shapes/small/checks.restored.proves:
  source: wiin57
  linted: y8dfag
  text: 请求能成功，所有工作负载都可用。
shapes/small/messages.restored.next:
  source: qflp6i
  linted: rtxvkj
  text: 重发工单中的请求，再运行 `kubectl -n <<ns>> get pods -o wide`。如果有 Pod 未就绪，就查看它的事件和日志。
shapes/small/messages.lasting.next:
  source: j93h09
  linted: 64hoh5
  text: 只要旧 Pod 还在运行，故障就可能一直不暴露。检查是在你的集群的一份拷贝中做的，你也可以照样试一试。
shapes/small/phrases.container-killed:
  source: d8s71h
  linted: qeyq4y
  text: 旧 Pod 的容器 `{name}` 被杀死，退出码为 137
shapes/small/phrases.containers-restarted:
  source: 8d8p0d
  linted: hj70qm
  text: '`{name}` 有容器重启过'
shapes/small/phrases.old-pod-remains:
  source: 0dffjt
  linted: zab3u0
  text: 过了 {seconds} 秒，仍有旧 Pod 没有退出
shapes/small/phrases.record-lost:
  source: lupzr4
  linted: 2hm97r
  text: '`{line}` 的输出和原来不一样了'
shapes/small/phrases.requests-lost:
  source: 98tgtt
  linted: abavtg
  text: '{requests} 个请求中有 {failed} 个失败'
shapes/small/phrases.rollout-unfinished:
  source: 37c47q
  linted: fediv7
  text: '`{name}` 最近一次变更的发布还没有完成'
shapes/small/hints.0:
  source: x6212p
  linted: s1f2xf
  text: 把工单中的请求多发几次，再运行 `kubectl -n <<ns>> get pods -o wide`。与健康的应用相比，哪里不一样？
shapes/small/hints.1:
  source: 5xbm3p
  linted: 2t9cn1
  text: 查看 `kubectl -n <<ns>> describe pod NAME` 中的事件，以及 Pod 的日志。
shapes/small/simplified.0:
  source: biocz4
  linted: x7wuf1
  text: 工单之前平稳运行的那几天被跳过了，所以日志中没有那几天的请求。
shapes/termination/description:
  source: uhvar4
  linted: 0qr18h
  text: Deployment `<<web>>` 运行在命名空间 `<<ns>>` 中。在每个 Pod 里，容器 `proxy` 把请求转给 `app` 中的服务进程。集群很繁忙，所以 kube-proxy 会滞后大约 <<timing.lag>> 秒。
shapes/termination/task:
  source: w0vg7p
  linted: h77vix
  text: |-
    <<report>>

    <<description>>服务进程启动需要 6 秒。收到 SIGTERM 后，它会停止监听，再用 <<timing.drain>> 秒保存工作数据。

    下面的命令会一边发送请求一边替换 Pod，并报告结果。运行多少次都可以：

    ```sh
    sh rehearse.sh
    ```

    <<goal>>完成标准：

    - 修复之后的每次发布期间，都没有请求失败，任何时刻都有副本就绪。发布之后，所有副本都已更新且可用。
    - 发布开始后两分钟内，每个旧的服务进程都保存好工作数据并自行退出。
    - 各个副本和就绪探针都还在，请求仍然经过 `proxy`。
    - 服务进程仍是当前版本 <<nextVersion>>。它的环境变量和 ConfigMap `<<settings>>` 都不变，因为它们代表它的代码。
shapes/termination/symptoms.lost-requests.title:
  source: uohl1r
  linted: 4s73q0
  text: <<name>>发布时丢请求
shapes/termination/symptoms.lost-requests.report:
  source: 937at8
  linted: 1hvsbu
  text: <<name>>最近一次发布期间，有些请求失败了。新旧两个版本都是健康的，现在每个请求都能成功。
shapes/termination/symptoms.lost-work.title:
  source: 1anbcj
  linted: u7fwwu
  text: <<name>>发布时丢工作数据
shapes/termination/symptoms.lost-work.report:
  source: esutim
  linted: 9hs4zf
  text: <<name>>最近一次发布期间没有请求失败，但旧的服务进程没有保存完工作数据。
shapes/termination/checks.restored.title:
  source: 1b9xy9
  linted: d594go
  text: 应用是健康的
shapes/termination/checks.lasting.title:
  source: 4b73jm
  linted: ljenj7
  text: 发布不造成任何丢失
shapes/termination/checks.lasting.proves:
  source: 84c7lh
  linted: 20niq1
  text: 旧 Pod 会一直服务到流量切走，然后优雅终止。
shapes/termination/messages.restored.next:
  source: 5bqi0n
  linted: lguy8z
  text: 收到工单时应用是正常的，所以要检查你自己的改动。用 `kubectl -n <<ns>> describe pod NAME` 查看最新的 Pod，再看看它的日志。
shapes/termination/messages.lasting.expected:
  source: m6xiry
  linted: xyy86i
  text: 当前版本发布期间没有请求失败，每个旧的服务进程都自行退出。
shapes/termination/messages.lasting.next:
  source: qw5ggy
  linted: j3hqzt
  text: 检查时在你的集群的一份拷贝中做了一次发布，`sh rehearse.sh` 会在你的集群里做同样的事。它发送请求的时刻不同，所以余量只差一点时，它可能发现不了。选一个旧 Pod，从删除到退出，逐秒追踪。
shapes/termination/phrases.workaround:
  source: zkghbj
  linted: ivlyxv
  text: 修复违反了工单中的某项条件
shapes/termination/phrases.rehearsal-rollout:
  source: 0jmjvj
  linted: thp06d
  text: 发布期间，{problem}
shapes/termination/phrases.rehearsal-ready-replica:
  source: 19kxpv
  linted: wfig7o
  text: 没有请求失败，但发布过程中有一段时间没有就绪的副本
shapes/termination/phrases.still-fragile:
  source: bv1yo9
  linted: et2vlw
  text: 对发布的检查还没有通过
shapes/termination/forbidden.old-release:
  source: zop25u
  linted: 105pz3
  text: Deployment 用的已不是当前版本。回滚可以争取时间，但团队需要这个版本，所以要让它正常工作。`kubectl replace -f <<manifest>>` 可以恢复团队的清单。
shapes/termination/forbidden.other-server:
  source: rpgpzh
  linted: 4m2qf8
  text: 镜像和环境变量代表服务进程的代码，处理故障期间不能修改。把它们改回去，转而调整 Pod 的停止方式。
shapes/termination/forbidden.other-behavior:
  source: xsr0f6
  linted: iwhiyg
  text: ConfigMap `<<settings>>` 代表服务进程的代码，处理故障期间不能修改。把其中的值改回去，转而调整 Pod 的停止方式。
shapes/termination/forbidden.past-the-proxy:
  source: 1k54d4
  linted: 3ht4o2
  text: 请求必须仍然经过 `proxy`。把 Service 的 `targetPort` 改回 80。
shapes/termination/forbidden.skipped-shutdown:
  source: fcxm62
  linted: nubf6z
  text: 这个 trap 直接结束了 shell，没有给服务进程发信号，所以虽然退出码是 0，服务进程却什么都没保存。
shapes/termination/hints.0:
  source: 0fwaff
  linted: lj0nf1
  text: 运行 `sh rehearse.sh`。是有请求失败，还是有服务进程被杀死？`app` 没有响应时，`proxy` 会返回 502；退出码 137 表示 SIGKILL。
shapes/termination/hints.1:
  source: uqqrqq
  linted: qcexgl
  text: 在 `kubectl -n <<ns>> get events` 中查看旧 Pod 和 Deployment 的事件。`kubectl -n <<ns>> exec deployment/<<web>> -- COMMAND` 可以在 `app` 中运行命令。
shapes/termination/hints.2:
  source: nzfkkg
  linted: xf2v0y
  text: 把 `<<manifest>>` 当作一条时间线来读。旧 Pod 何时被删除？它的每个容器何时收到 SIGTERM？由哪个进程接收？SIGKILL 又会在何时到来？钩子只能推迟自己所在容器的信号。
shapes/termination/simplified.0:
  source: biocz4
  linted: x7wuf1
  text: 工单之前平稳运行的那几天被跳过了，所以日志中没有那几天的请求。
shapes/termination/simplified.1:
  source: p8i4bm
  linted: mxsbwd
  text: 服务进程并没有真正的数据要保存。它收到 SIGTERM 后只是等够这段时间，再以退出码 0 退出。
small-applications/1-bakery/name:
  source: t71jkm
  linted: 5uvyrj
  text: 面包房网店
small-applications/2-library/name:
  source: dzgv8s
  linted: hbcicp
  text: 图书馆检索系统
small-applications/3-ferry/name:
  source: vz8hyp
  linted: gkmd19
  text: 轮渡售票系统
small-applications/4-clinic/name:
  source: 50jqko
  linted: 075p4i
  text: 诊所预约系统
subject-causes/201-removed-flag/title:
  source: am4q7i
  linted: qowa0h
  text: 调度器不认识的参数
subject-causes/201-removed-flag/change:
  source: k6nwv0
  linted: q78uv6
  text: 管理员重写了调度器的清单，把 `<<flag.right>>` 写成了 `<<flag.wrong>>`。随后发布了版本 <<nextVersion>>。
subject-causes/201-removed-flag/explanation:
  source: b4as0a
  linted: 57stod
  text: kubelet 按新文件启动调度器，调度器每次都退出。控制器照常创建了这次发布的第一个 Pod，但它始终没有绑定到节点，也没有事件说明原因。改正文件后，调度器就能启动，并发现这个等待中的 Pod。删掉这一行也可以，这时 `<<flag.right>>` 会取默认值。
subject-causes/201-removed-flag/rule:
  source: p4e4kn
  linted: i7ck62
  text: Pod 处于 `Pending` 状态，既没有节点也没有事件，就是在等调度器。
subject-causes/201-removed-flag/diagnosis.0:
  source: 4wvzyp
  linted: fh1m73
  text: 新 Pod 已经创建，说明控制器正常。它还没有分到节点。
subject-causes/201-removed-flag/diagnosis.1:
  source: sd8tdi
  linted: zqyhtt
  text: 调度器没有运行。
subject-causes/201-removed-flag/diagnosis.2:
  source: oin4ky
  linted: swx242
  text: 它因为一个参数而退出。
subject-causes/201-removed-flag/diagnosis.3:
  source: 7dkta8
  linted: 65t0yo
  text: 这个参数在它的静态 Pod 清单中。
subject-causes/201-removed-flag/wrong.undo:
  source: ugbj18
  linted: rgcuc7
  text: 回滚保留了旧 Pod，所以这次发布结束了，但下一次发布还是需要新 Pod。
subject-causes/201-removed-flag/wrong.mirror-pod:
  source: hykyom
  linted: embl2v
  text: kubectl 显示的只是静态 Pod 的只读拷贝，删除它不会改变节点上的任何东西。
subject-causes/201-removed-flag/wrong.node-name:
  source: e8q34k
  linted: v8w6ub
  text: 这些 Pod 能启动，是因为你替某个组件完成了它那一步，但其他新 Pod 仍然离不开这个组件。
subject-causes/201-removed-flag/wrong.backup:
  source: 0x3zki
  linted: rcw52x
  text: 你在 `<<manifests>>` 中留下了一份拷贝。不论扩展名是什么，kubelet 都会读取它，所以要把它移出这个目录。
subject-causes/202-backup-manifest/title:
  source: 85hwbi
  linted: rr2fsq
  text: 当前清单旁边放着一份旧清单
subject-causes/202-backup-manifest/change:
  source: n6fh7c
  linted: iltinc
  text: 为了做对比，管理员把旧版 Kubernetes 的控制器管理器清单复制到了 `<<copy>>`。随后发布了版本 <<nextVersion>>。
subject-causes/202-backup-manifest/explanation:
  source: 8wihcy
  linted: ub2my6
  text: 两个文件描述的是同一个静态 Pod，kubelet 运行了旧的那份，而其中的参数 `<<flag>>` 已经不存在了。所以尽管真正的清单没有错，控制器管理器还是不断退出。这次发布已经存入集群，却没有控制器为它创建 Pod。修复方法是把这份拷贝移出该目录。
subject-causes/202-backup-manifest/rule:
  source: mdjhny
  linted: ki4w2g
  text: 静态 Pod 目录中的文件，只要名称不以点开头，无论扩展名是什么，kubelet 都会读取。
subject-causes/202-backup-manifest/diagnosis.0:
  source: 6g3avv
  linted: jf0rg4
  text: 这次发布没有创建任何 Pod，说明变更还没到调度器就停住了。
subject-causes/202-backup-manifest/diagnosis.1:
  source: o8if6v
  linted: 6hp3v8
  text: 控制器管理器没有运行。
subject-causes/202-backup-manifest/diagnosis.2:
  source: oin4ky
  linted: swx242
  text: 它因为一个参数而退出。
subject-causes/202-backup-manifest/diagnosis.3:
  source: btshkp
  linted: cas9d6
  text: 这个参数不在它的清单中，而在旁边的另一个文件里。
subject-causes/202-backup-manifest/wrong.renamed:
  source: c8d4kq
  linted: rtaovh
  text: 文件虽然改了名，但仍在 kubelet 读取的目录中。
subject-causes/202-backup-manifest/wrong.mirror-pod:
  source: hykyom
  linted: embl2v
  text: kubectl 显示的只是静态 Pod 的只读拷贝，删除它不会改变节点上的任何东西。
subject-causes/203-runtime-socket/title:
  source: 2lqpr4
  linted: 5b8qs7
  text: kubelet 找不到容器运行时
subject-causes/203-runtime-socket/change:
  source: ei46yj
  linted: xj0u9b
  text: 来自另一个集群的模板把 `<<node.one>>` 上 kubelet 的 `containerRuntimeEndpoint` 设成了 `<<socket>>`。
subject-causes/203-runtime-socket/exposedBy:
  source: dz6pji
  linted: q9ahau
  text: 这个 kubelet 重启后读取了该文件。
subject-causes/203-runtime-socket/explanation:
  source: inw68a
  linted: qntm6z
  text: 没有运行时监听这个套接字，所以 kubelet 每次启动都会退出，也就不再发送心跳。它的容器仍在运行，但控制平面把节点标记为 `NotReady`，并把上面的 Pod 从 Service 中摘除。改用 containerd 的套接字后，kubelet 就能启动并恢复上报。
subject-causes/203-runtime-socket/rule:
  source: 1qr4il
  linted: 8w4wma
  text: 只有 kubelet 持续发送心跳，节点才是 `Ready`，光有容器在运行还不够。
subject-causes/203-runtime-socket/diagnosis.0:
  source: na0f92
  linted: bbkd9z
  text: '`<<node.one>>` 已停止上报。'
subject-causes/203-runtime-socket/diagnosis.1:
  source: z5g6s5
  linted: xnq6p9
  text: 它的 kubelet 连不上某个套接字，所以不断退出。
subject-causes/203-runtime-socket/diagnosis.2:
  source: sfn1ds
  linted: d5jlh2
  text: 这个路径来自 kubelet 的配置。
subject-causes/203-runtime-socket/diagnosis.3:
  source: 408w7h
  linted: wfwyt9
  text: 另一个工作节点在这里配的是 containerd 的套接字。
subject-causes/203-runtime-socket/wrong.move-the-pod:
  source: s9z8tu
  linted: hfrw66
  text: 现在 `<<node.one>>` 上没有副本了，但这个节点仍未就绪。查清它为什么不上报。
subject-causes/203-runtime-socket/wrong.delete-the-node:
  source: 27mx9w
  linted: c72kcs
  text: 删除 Node 对象只是让节点不再显示，并没有修好它。正常的 kubelet 启动时会重新注册自己的节点。
subject-causes/204-stale-rules/title:
  source: c2o4iy
  linted: shkc0b
  text: kube-proxy 连接的地址已不存在
subject-causes/204-stale-rules/change:
  source: 2d1utk
  linted: hwlzjl
  text: 有人提交了 kube-proxy 的一份旧 ConfigMap，其中 API 服务器的地址是 `<<oldServer>>`。
subject-causes/204-stale-rules/exposedBy:
  source: cc7yg9
  linted: l5hy2x
  text: '`<<node.one>>` 上的 kube-proxy Pod 被替换，新 Pod 读到了这个地址。随后发布了版本 <<nextVersion>>。'
subject-causes/204-stale-rules/explanation:
  source: u7lays
  linted: e49z38
  text: 这个 kube-proxy 处于 `Running` 状态，却无法监听 API 服务器上的变化。内核保留着它最后写入的规则，这些规则指向发布前的 Pod，所以经过 `<<node.one>>` 的请求都失败了。kube-proxy 在启动时读取地址，所以修复方法是先改正 ConfigMap，再替换 Pod。
subject-causes/204-stale-rules/rule:
  source: vydx3y
  linted: e4wc4c
  text: kube-proxy 不工作时，节点会保留旧的转发规则，Pod 一变，这些规则就失效了。
subject-causes/204-stale-rules/diagnosis.0:
  source: afyy67
  linted: kmhsfg
  text: 两个 Pod 都已就绪，说明直到 kubelet 的每一步都完成了。
subject-causes/204-stale-rules/diagnosis.1:
  source: 01tzhv
  linted: 3cs8h8
  text: '`<<node.one>>` 上的规则指向别的地址。'
subject-causes/204-stale-rules/diagnosis.2:
  source: 1nvuk8
  linted: v1d0v8
  text: 有一个 kube-proxy 连不上 API 服务器。
subject-causes/204-stale-rules/diagnosis.3:
  source: 5xarmt
  linted: 0452kr
  text: 这个地址来自它的 ConfigMap。
subject-causes/204-stale-rules/diagnosis.4:
  source: im9g9p
  linted: e4zo7l
  text: 控制平面的地址并不是这个。
subject-causes/204-stale-rules/wrong.no-restart:
  source: doojct
  linted: qvxlqc
  text: 配置现在是对的，但运行中的组件用的仍是启动时读到的配置。
subject-causes/204-stale-rules/wrong.restart:
  source: 8vtd3q
  linted: dc87js
  text: 新 Pod 读到的配置和旧 Pod 一样。即使它们处于 `Running` 状态，也要看看日志。
subject-causes/205-etcd-address/title:
  source: r69edz
  linted: s3whgt
  text: API 服务器连接 etcd 时用错了端口
subject-causes/205-etcd-address/change:
  source: ajjf6c
  linted: esve5j
  text: 一个脚本重写了 API 服务器的清单，把 `--etcd-servers` 中的端口写成了 <<port>>。
subject-causes/205-etcd-address/explanation:
  source: bbcivy
  linted: k1793y
  text: kubelet 重启了 API 服务器，它连不上 etcd，于是退出。集群既不能读也不能改，但容器和转发规则都还在，所以用户不受影响。把文件中的端口改为 etcd 的 2379，kubelet 就能启动正常的 API 服务器。
subject-causes/205-etcd-address/rule:
  source: tyhfo5
  linted: g34ifb
  text: 没有 API 服务器，Pod 仍会继续服务，但只能靠 `crictl` 等节点自己的工具来查问题。
subject-causes/205-etcd-address/diagnosis.0:
  source: pkmz1d
  linted: pj3low
  text: 没有进程监听 API 服务器的端口。
subject-causes/205-etcd-address/diagnosis.1:
  source: 4de9s4
  linted: gu7gj8
  text: 它的容器退出过，又被重新启动。
subject-causes/205-etcd-address/diagnosis.2:
  source: dgpshl
  linted: paba19
  text: 它连不上 <<port>> 端口。
subject-causes/205-etcd-address/diagnosis.3:
  source: 9zioan
  linted: k65lyx
  text: 它以为 etcd 在这个端口上，而 etcd 监听的是 2379。
subject-causes/205-etcd-address/wrong.restart-the-kubelet:
  source: 6voicc
  linted: 6qlp8t
  text: kubelet 仍按原来那些文件启动静态 Pod。向容器运行时查一查，是哪一个在退出，为什么退出。
subject-causes/205-etcd-address/wrong.backup:
  source: 0x3zki
  linted: rcw52x
  text: 你在 `<<manifests>>` 中留下了一份拷贝。不论扩展名是什么，kubelet 都会读取它，所以要把它移出这个目录。
subject-causes/206-disabled-controller/title:
  source: 05eawj
  linted: 8oleh3
  text: 控制器管理器少了一个控制器
subject-causes/206-disabled-controller/change:
  source: h3a1k2
  linted: u6bg0c
  text: 为了节省内存，管理员在参数 `--controllers` 中加上 `-<<controller>>` 和 `-<<unused>>`，关掉了两个看似没用的控制器。
subject-causes/206-disabled-controller/exposedBy:
  source: gi6pli
  linted: 2s9xsb
  text: 发布了版本 <<nextVersion>>，Pod 随之替换。
subject-causes/206-disabled-controller/explanation:
  source: 267jv8
  linted: c6s04q
  text: 控制器管理器是健康的，其他控制器也创建了新 Pod。但没有控制器更新 EndpointSlice，所以每个 kube-proxy 都还在往旧地址转发。那个控制器恢复运行后，就会对照 Pod 改正 EndpointSlice。
subject-causes/206-disabled-controller/rule:
  source: 6blg82
  linted: 3x9dar
  text: 每一步都有各自的控制器，所以控制器管理器在运行，并不能证明每一步都在进行。
subject-causes/206-disabled-controller/diagnosis.0:
  source: afyy67
  linted: kmhsfg
  text: 两个 Pod 都已就绪，说明直到 kubelet 的每一步都完成了。
subject-causes/206-disabled-controller/diagnosis.1:
  source: gu8tnz
  linted: xv23vu
  text: EndpointSlice 列出的是别的地址。可见缺的是控制器那一步，而不是 kube-proxy 那一步。
subject-causes/206-disabled-controller/diagnosis.2:
  source: zsqvv4
  linted: a6kpfj
  text: 控制器管理器在运行。
subject-causes/206-disabled-controller/diagnosis.3:
  source: kwb4te
  linted: syh1b5
  text: 这个列表中的减号表示关闭某个控制器。
subject-causes/206-disabled-controller/wrong.restart-kube-proxy:
  source: cwplch
  linted: l7azsm
  text: kube-proxy 只是把 API 服务器给它的信息转换成规则。检查这些信息对不对。
subject-causes/206-disabled-controller/wrong.undo:
  source: 4n01h6
  linted: jminz2
  text: 回滚同样会创建新 Pod，请求也到不了它们。找出从 Pod 就绪到生成转发规则之间的那一步。
subject-causes/206-disabled-controller/wrong.delete-the-slice:
  source: tc50cr
  linted: xhfnuz
  text: EndpointSlice 没有重新创建出来。这该由哪个组件来做？
subject-causes/206-disabled-controller/wrong.edit-the-slice:
  source: 5p0cm7
  linted: ftfru2
  text: Pod 一变，你填的地址就不对了。该由哪个组件持续更新它们？
subject-causes/206-disabled-controller/wrong.backup:
  source: 0x3zki
  linted: rcw52x
  text: 你在 `<<manifests>>` 中留下了一份拷贝。不论扩展名是什么，kubelet 都会读取它，所以要把它移出这个目录。
subject-causes/221-port-taken/title:
  source: 1yf3tf
  linted: wnp0co
  text: 两个容器使用同一个端口
subject-causes/221-port-taken/change:
  source: s9kmw2
  linted: qveu5v
  text: '`gateway` 改用了 <<metricsPort>> 端口，`fetch` 也做了相应修改。随后更新了 nginx，Deployment 又缩容到零再恢复，旧 Pod 因此被删除。'
subject-causes/221-port-taken/explanation:
  source: txexi6
  linted: v2qp0s
  text: '`metrics` 本来就在用这个端口。`gateway` 先启动，占到了端口，于是 `metrics` 每次启动都崩溃。所有容器都就绪，Pod 才算就绪，所以 nginx 也收不到请求。声明的 `containerPort` 是 9100，但它不起作用。把其中任意一个进程换到空闲端口即可。'
subject-causes/221-port-taken/rule:
  source: cfj07b
  linted: qhg82e
  text: 同一个 Pod 的容器共享网络命名空间，所以一个端口只能由其中一个容器监听。
subject-causes/221-port-taken/diagnosis.0:
  source: ugfbx5
  linted: meytze
  text: 每个新 Pod 中都有一个容器不断崩溃。
subject-causes/221-port-taken/diagnosis.1:
  source: avweh5
  linted: ddo3jx
  text: 崩溃的是 `metrics`，它打不开自己的端口。
subject-causes/221-port-taken/diagnosis.2:
  source: u24l63
  linted: 2mjkrc
  text: '`gateway` 监听着同一个端口。'
subject-causes/221-port-taken/wrong.declared-port:
  source: 5pedus
  linted: suxhvl
  text: '`ports` 列表只是对容器的描述，不会改变其中进程的行为。'
subject-causes/221-port-taken/wrong.only-the-gateway:
  source: 64ourj
  linted: ucccny
  text: '`gateway` 换了端口，但 `fetch` 访问的仍是旧端口。'
subject-causes/222-container-name/title:
  source: uht3qd
  linted: rhweft
  text: 用容器名访问容器
subject-causes/222-container-name/change:
  source: fr31w9
  linted: ab7ov2
  text: 更新了 nginx。在同一次变更中，`fetch` 的命令是从 Docker Compose 文件中抄来的，它按该镜像的默认端口 5678 访问 `gateway`。
subject-causes/222-container-name/explanation:
  source: p8ik8b
  linted: 9jkbyn
  text: 在 Pod 中，容器名不是主机名，所以每次解析都失败，`fetch` 不停地重试。kubelet 要等 `fetch` 结束才启动 `server`，所以新 Pod 始终没有就绪。端口也写错了，正确的地址是 `localhost:<<gatewayPort>>`。
subject-causes/222-container-name/rule:
  source: 7q7h28
  linted: r5mdmh
  text: 同一个 Pod 的容器共享一个 IP 地址，彼此通过 `localhost` 访问，而不是通过容器名。
subject-causes/222-container-name/diagnosis.0:
  source: qabjnf
  linted: way56q
  text: 新 Pod 在等它的第二个 Init 容器。
subject-causes/222-container-name/diagnosis.1:
  source: iehrkj
  linted: hxe37u
  text: 这个容器是 `fetch`，它解析不了要访问的名称。
subject-causes/222-container-name/diagnosis.2:
  source: bq1kb5
  linted: lni2x2
  text: '`gateway` 本身在运行，但监听的不是 `fetch` 访问的那个端口。'
subject-causes/222-container-name/wrong.only-the-name:
  source: 0bb5do
  linted: ewpbl9
  text: 有进展，`fetch` 现在报的是另一个错误。再看看最新那个 Pod 中它的日志。
subject-causes/222-container-name/wrong.service:
  source: y7h6zr
  linted: vd5nmp
  text: Service 只通向已就绪的 Pod，所以新 Pod 现在要依赖旧 Pod。一旦同时替换所有 Pod，就一个也启动不了。
subject-causes/223-lost-in-a-restart/title:
  source: xws0f7
  linted: d9tloc
  text: 容器一重启，文件就丢了
subject-causes/223-lost-in-a-restart/change:
  source: jzr328
  linted: ro0dec
  text: 卷遮住了 nginx 自带的错误页，所以改为挂载到 `<<staging>>`，由 `server` 在启动时把文件移到该放的位置。随后更新了 nginx。
subject-causes/223-lost-in-a-restart/exposedBy:
  source: ez6bgn
  linted: 7a7hmr
  text: 有一个 Pod 中的 nginx 被误停，kubelet 重启了它的容器。
subject-causes/223-lost-in-a-restart/explanation:
  source: dy0u0y
  linted: 8kb7gp
  text: '`mv` 把仅有的一份文件从卷中移到了容器自己的文件系统里。重启会按镜像创建新容器，却不会重新运行 `fetch`，所以这个 Pod 虽然就绪，却返回 404。改用 `cp`，文件就会留在卷中。'
subject-causes/223-lost-in-a-restart/rule:
  source: d8k5bk
  linted: kngxjp
  text: 容器重启时，卷会保留，但容器自己的文件会丢失，Init 容器也不会重新运行。
subject-causes/223-lost-in-a-restart/diagnosis.0:
  source: do8twl
  linted: vtwaha
  text: 两个 Pod 都已就绪，创建时间也相同，但其中一个重启过一次。
subject-causes/223-lost-in-a-restart/diagnosis.1:
  source: dwoo1k
  linted: zddlya
  text: nginx 再次启动时，文件已不在卷中。
subject-causes/223-lost-in-a-restart/diagnosis.2:
  source: sgj66i
  linted: cdf7t8
  text: 第一次启动时，文件就被移到了一个没有挂载卷的目录。
subject-causes/223-lost-in-a-restart/wrong.new-pod:
  source: esip27
  linted: vxobpy
  text: 新 Pod 是正常的，旧 Pod 起初也一样。查清出故障的那个 Pod 经历了什么，为什么没能恢复。
subject-causes/224-init-never-exits/title:
  source: 4ni3gh
  linted: crjh2p
  text: 永不退出的 Init 容器
subject-causes/224-init-never-exits/change:
  source: 71ww2i
  linted: vabkvg
  text: 一个旧工具重写了清单，它不认识 `gateway` 的 `restartPolicy` 字段，就把它删掉了。随后更新了 nginx。
subject-causes/224-init-never-exits/explanation:
  source: atxvvu
  linted: rxqbtr
  text: '没有这个字段，`gateway` 就是普通的 Init 容器，kubelet 要等它退出。服务进程永远不会退出，所以其他容器都没有启动，也没有任何报错。加上 `restartPolicy: Always`，kubelet 就只等到它启动为止。'
subject-causes/224-init-never-exits/rule:
  source: 2ty86z
  linted: quypb9
  text: 'Init 容器必须先退出，下一个才能启动，除非用 `restartPolicy: Always` 把它变成原生边车容器。'
subject-causes/224-init-never-exits/diagnosis.0:
  source: rc9ev2
  linted: nauf0y
  text: 新 Pod 在等它的第一个 Init 容器。
subject-causes/224-init-never-exits/diagnosis.1:
  source: f7wfag
  linted: gn6rgf
  text: 这个容器是 `gateway`，它运行正常，不会退出。
subject-causes/224-init-never-exits/diagnosis.2:
  source: e27u6k
  linted: k1lmst
  text: 它没有 `restartPolicy`，所以不是原生边车容器。
subject-causes/224-init-never-exits/wrong.ordinary-container:
  source: 3sh0o3
  linted: njyha5
  text: '`containers` 下的容器要等 `fetch` 结束才启动，而没有 `gateway`，`fetch` 就结束不了。'
subject-causes/225-outside-the-volume/title:
  source: 0ks0b4
  linted: 7md7di
  text: 文件写到了卷外面
subject-causes/225-outside-the-volume/change:
  source: ezwehc
  linted: lhrhc7
  text: '`fetch` 中的卷改为挂载到 `<<mountPath>>`，工作目录却仍是 `<<directory>>`。随后更新了 nginx。请求开始失败，于是一位同事手动把文件下载到了两个 Pod 中。'
subject-causes/225-outside-the-volume/exposedBy:
  source: hktnyl
  linted: a8avqy
  text: 一个 Pod 被删除，ReplicaSet 重建了它。
subject-causes/225-outside-the-volume/explanation:
  source: 1k7pjr
  linted: p8z13e
  text: '`fetch` 把文件存进了自己的文件系统，然后成功退出，而其他容器看不到那里。新 Pod 带着空卷就绪，返回 404，旧 Pod 里却还有同事下载的那一份。`fetch` 必须写入它挂载卷的路径。'
subject-causes/225-outside-the-volume/rule:
  source: kn4kuy
  linted: c1nm6s
  text: 每个容器都有自己的文件系统，所以文件只有写在双方都挂载的卷里，才能共享。
subject-causes/225-outside-the-volume/diagnosis.0:
  source: utgcky
  linted: qp0o2g
  text: 两个 Pod 都已就绪，但其中一个是新建的。
subject-causes/225-outside-the-volume/diagnosis.1:
  source: nimsgj
  linted: xidcom
  text: 有一个 nginx 没有这个文件。
subject-causes/225-outside-the-volume/diagnosis.2:
  source: e6rs83
  linted: 8w73id
  text: 可是两个 Pod 中的下载都成功了。
subject-causes/225-outside-the-volume/diagnosis.3:
  source: ks7l14
  linted: cfx037
  text: '`fetch` 的工作目录是一个，挂载卷的目录却是另一个。'
subject-causes/225-outside-the-volume/wrong.by-hand:
  source: mrnn7c
  linted: 4kd08l
  text: 放进运行中 Pod 的文件，会随这个 Pod 一起消失。每个新 Pod 都必须能自己拿到它。
subject-causes/225-outside-the-volume/wrong.same-path:
  source: zfkkvn
  linted: scryis
  text: 各个容器可以把卷挂载到各自的路径，所以把路径改成一样没有用。从写入的位置开始追踪这个文件。
subject-causes/241-startup-budget/title:
  source: lpvdta
  linted: 90323a
  text: 启动耗时超出了启动时限
subject-causes/241-startup-budget/change:
  source: 3r578m
  linted: xx1u0w
  text: 发布了 <<nextVersion>> 版本。随后，在一次大批量导入之后，服务进程启动时要加载的记录从 <<records>> 条变成了 <<grown>> 条。运行中的 Pod 此前已经启动完毕。
subject-causes/241-startup-budget/exposedBy:
  source: fahl71
  linted: 5ihgrr
  text: 清理脚本删除了两个 Pod，ReplicaSet 重建了它们。
subject-causes/241-startup-budget/explanation:
  source: klqzac
  linted: kl2b83
  text: 服务进程加载完全部记录才会打开端口，这需要 <<startSeconds>> 秒。启动探针只允许探测 <<startup.attempts>> 次，间隔 <<startup.period>> 秒，所以每个容器还在加载就被 kubelet 杀死，下一个又从头开始。启动时限只要长于启动耗时就能修复，设为耗时的两倍或更长，则能给更慢的启动留出余量。
subject-causes/241-startup-budget/rule:
  source: 7m535f
  linted: 9qkq5v
  text: 启动时限，即 `periodSeconds` × `failureThreshold`，必须长于最慢的一次启动。
subject-causes/241-startup-budget/diagnosis.0:
  source: 91hg4s
  linted: 28pach
  text: 没有 Pod 就绪，容器在反复重启。
subject-causes/241-startup-budget/diagnosis.1:
  source: orblda
  linted: 74qgqg
  text: 启动探针发现端口没有打开，于是 kubelet 杀死容器。
subject-causes/241-startup-budget/diagnosis.2:
  source: gqql32
  linted: h8hq1k
  text: 当时服务进程还在加载。按每秒 10000 条记录计算，它需要 <<startSeconds>> 秒。
subject-causes/241-startup-budget/diagnosis.3:
  source: z4wkd1
  linted: jesh1t
  text: 启动时限只有 <<startup.budget>> 秒。
subject-causes/241-startup-budget/wrong.too-little:
  source: s442pt
  linted: d1i7fr
  text: 你的改动已生效，新 Pod 运行得更久了，但还是会被杀死。用 `kubectl logs --previous` 看看它进行到了哪一步。
subject-causes/241-startup-budget/wrong.longer-timeout:
  source: aslcqo
  linted: m9dqnr
  text: 超时限制的是等待响应的时间，而连接被拒绝时，探测会立即失败。
subject-causes/241-startup-budget/wrong.fewer-records:
  source: jkyxg7
  linted: ohmof0
  text: ConfigMap `<<settings>>` 代表应用的代码和数据，处理故障期间不能修改。把其中的值改回去。
subject-causes/242-shared-dependency/title:
  source: gtpptd
  linted: mll4li
  text: 探针检查了共享的依赖
subject-causes/242-shared-dependency/change:
  source: ds2mbq
  linted: 1unbcc
  text: 就绪探针和启动探针改用了检查更全面的 `<<endpoint.full>>`。随后发布了版本 <<nextVersion>>。
subject-causes/242-shared-dependency/exposedBy:
  source: igugmm
  linted: olh97u
  text: 另一个团队停掉 `<<api>>` 进行维护。
subject-causes/242-shared-dependency/explanation:
  source: g1tymq
  linted: 15j064
  text: '`<<api>>` 不可用时 `<<endpoint.full>>` 就会失败，所以两个副本同时从 Service 中摘除了，尽管它们本来能处理所有请求。启动探针还会导致每个新 Pod 都被杀死。`<<endpoint.ready>>` 则只检查副本自身。'
subject-causes/242-shared-dependency/rule:
  source: 065h0c
  linted: rhl2qu
  text: 探针应该只检查自己的副本，因为共享的依赖一出故障，所有副本会同时失败。
subject-causes/242-shared-dependency/diagnosis.0:
  source: y96q9m
  linted: 06qzot
  text: 没有 Pod 就绪，但也没有容器重启。
subject-causes/242-shared-dependency/diagnosis.1:
  source: 404jqm
  linted: f2t24u
  text: 服务进程响应了就绪探针，但返回的是错误。
subject-causes/242-shared-dependency/diagnosis.2:
  source: xxfmyl
  linted: ybvku3
  text: 有两个探针访问 `<<endpoint.full>>`。
subject-causes/242-shared-dependency/diagnosis.3:
  source: l3bss8
  linted: t89qmo
  text: 这个接口还会检查 `<<api>>`。
subject-causes/242-shared-dependency/diagnosis.4:
  source: 364aml
  linted: ahx5er
  text: 服务进程本身能提供服务。
subject-causes/242-shared-dependency/wrong.only-readiness:
  source: cknis8
  linted: 2v4uex
  text: 你的改动已生效，但新 Pod 同样无法就绪。看看它的事件，它失败的方式与旧 Pod 不同。
subject-causes/242-shared-dependency/wrong.always-ready:
  source: 5chh6g
  linted: g16hgr
  text: 进程还没完成预热就会响应，所以新副本现在会收到还处理不了的请求。
subject-causes/242-shared-dependency/wrong.only-the-port:
  source: x1y1ae
  linted: gkrafm
  text: 服务进程还没完成预热，端口就已打开，所以新副本现在会收到还处理不了的请求。
subject-causes/243-short-timeout/title:
  source: g8nj9c
  linted: falch8
  text: 就绪探针没等到响应就放弃了
subject-causes/243-short-timeout/change:
  source: pgd0gq
  linted: d4wyyu
  text: 某个副本返回过损坏的记录，此后团队为 `<<endpoint.ready>>` 开启了自检。容器只在启动时读取配置，所以运行中的 Pod 没受影响。
subject-causes/243-short-timeout/exposedBy:
  source: 5zjpaq
  linted: lzurcb
  text: 发布了版本 <<nextVersion>>。
subject-causes/243-short-timeout/explanation:
  source: 35virn
  linted: wb6gb1
  text: 自检需要 <<readiness.slowMillis>> 毫秒，就绪探针却只等 <<readiness.timeout>> 秒。所以新 Pod 始终没有就绪，发布一直在等它。另外两个探针不访问 `<<endpoint.ready>>`，因此没有容器重启。修复方法是调大 `timeoutSeconds`。
subject-causes/243-short-timeout/rule:
  source: rc28iw
  linted: ba5d74
  text: kubelet 分不清响应来得晚还是根本没有响应，所以探针的超时必须长于健康状态下最慢的响应。
subject-causes/243-short-timeout/diagnosis.0:
  source: bmflsk
  linted: ec1ogp
  text: 新 Pod 未就绪，也没有重启。
subject-causes/243-short-timeout/diagnosis.1:
  source: q12c18
  linted: 9mm4qc
  text: 就绪探针没有及时得到响应。
subject-causes/243-short-timeout/diagnosis.2:
  source: 8bw0df
  linted: ofx6oz
  text: 客户端多等一会儿就能得到响应，说明服务进程只是慢，并没有卡死。
subject-causes/243-short-timeout/diagnosis.3:
  source: 06otav
  linted: k38rp7
  text: 日志里写着有多慢。
subject-causes/243-short-timeout/diagnosis.4:
  source: owa4yg
  linted: irs7jb
  text: 探针只等 <<readiness.timeout>> 秒。
subject-causes/243-short-timeout/wrong.too-little:
  source: xq0uht
  linted: fxuxno
  text: 你的改动已生效，但新 Pod 仍以同样的方式失败。查清服务进程到底需要多久。
subject-causes/243-short-timeout/wrong.undo:
  source: vrj3n9
  linted: 1ppq9h
  text: 旧 Pod 仍然正常，但旧版本的新 Pod 同样无法就绪。可见原因不在这次发布。
subject-causes/243-short-timeout/wrong.only-the-port:
  source: x1y1ae
  linted: gkrafm
  text: 服务进程还没完成预热，端口就已打开，所以新副本现在会收到还处理不了的请求。
subject-causes/243-short-timeout/wrong.no-self-check:
  source: jkyxg7
  linted: ohmof0
  text: ConfigMap `<<settings>>` 代表应用的代码和数据，处理故障期间不能修改。把其中的值改回去。
subject-causes/244-tcp-liveness/title:
  source: r2deg1
  linted: i8qusa
  text: 存活探针发现不了卡死
subject-causes/244-tcp-liveness/change:
  source: hpovdo
  linted: ohpr0c
  text: 为了让服务进程少处理一些请求，存活探针改成了 `tcpSocket`。随后发布了版本 <<nextVersion>>。
subject-causes/244-tcp-liveness/exposedBy:
  source: pe2u7z
  linted: 78koqf
  text: 有一个 Pod 中的服务进程卡死了。
subject-causes/244-tcp-liveness/explanation:
  source: lr5ofm
  linted: twndg0
  text: 就绪探针让卡死的 Pod 从 Service 中摘除了，但要让容器重启，只能靠存活探针。内核仍在接受连接，所以存活探针一直通过。用 `httpGet` 访问 `<<endpoint.live>>`，就必须由服务进程自己响应。
subject-causes/244-tcp-liveness/rule:
  source: nvbopc
  linted: vsj9vw
  text: 进程卡死后端口仍然开着，所以存活探针必须让应用自己作出响应。
subject-causes/244-tcp-liveness/diagnosis.0:
  source: 2ma4oa
  linted: gz1n10
  text: 两个相同的 Pod 中有一个未就绪，而且没有重启过。
subject-causes/244-tcp-liveness/diagnosis.1:
  source: 52hqef
  linted: b4ehqs
  text: 它的就绪探针得不到响应，存活探针却没有报告失败。
subject-causes/244-tcp-liveness/diagnosis.2:
  source: r6k8bs
  linted: vzwam5
  text: '`<<endpoint.live>>` 只依赖进程本身。'
subject-causes/244-tcp-liveness/diagnosis.3:
  source: e9j6vz
  linted: 82g9le
  text: 连这个接口都没有响应，可见服务进程卡死了。
subject-causes/244-tcp-liveness/diagnosis.4:
  source: fwn2wa
  linted: 98tlv5
  text: 存活探针只是建立一次连接。
subject-causes/244-tcp-liveness/wrong.new-pods:
  source: 3pm3od
  linted: 7mf8vq
  text: 替换 Pod 这次管用，但下一个卡死的副本还得等你来处理。Kubernetes 为什么没有自己处理？
subject-causes/244-tcp-liveness/wrong.thorough:
  source: ks1l4x
  linted: cgpe6v
  text: '`<<api>>` 不可用时 `<<endpoint.full>>` 也会失败，而重启 `<<web>>` 解决不了这个问题。'
subject-causes/245-startup-path/title:
  source: ua7576
  linted: h5tw0y
  text: 启动探针访问的路径不存在
subject-causes/245-startup-path/change:
  source: yr0y91
  linted: h6dw9y
  text: 发布了版本 <<nextVersion>>，它的启动探针是从另一个应用抄来的，访问的是 `<<endpoint.unknown>>`。
subject-causes/245-startup-path/explanation:
  source: nfork1
  linted: meiakc
  text: 服务进程几秒钟就启动了，但对这个路径返回 404。每次启动时限一到，kubelet 就杀死容器，发布则一直在等新 Pod。这个服务进程自己的路径是 `<<endpoint.live>>`。
subject-causes/245-startup-path/rule:
  source: kgl56p
  linted: y23ce7
  text: 重启次数说明不了原因，事件却可以；404 表示服务进程已经启动，只是不认识探针的路径。
subject-causes/245-startup-path/diagnosis.0:
  source: 423mkm
  linted: jb4fyg
  text: 新 Pod 未就绪，它的容器在反复重启。
subject-causes/245-startup-path/diagnosis.1:
  source: kvzzyf
  linted: ij52kn
  text: 服务进程被杀死时，已经启动完毕。
subject-causes/245-startup-path/diagnosis.2:
  source: k8of8e
  linted: 3jaz66
  text: 它响应了启动探针：预热期间返回 503，之后返回 404。
subject-causes/245-startup-path/diagnosis.3:
  source: 5zlkxv
  linted: 1mdyq4
  text: 这个探针访问的是 `<<endpoint.unknown>>`，而服务进程的日志里没有列出它。
subject-causes/245-startup-path/wrong.more-time:
  source: 1ez33x
  linted: ndsnhi
  text: 多给时间只会推迟重启。把新 Pod 的事件全部看一遍，注意最后几次探测是怎么失败的。
subject-causes/245-startup-path/wrong.thorough:
  source: mi202y
  linted: s6evno
  text: '`<<api>>` 不可用时 `<<endpoint.full>>` 也会失败，到那时，每个启动的容器都会被 kubelet 杀死。'
subject-causes/246-other-port/title:
  source: dfmyg0
  linted: y0o318
  text: 探针没错，端口确实没开
subject-causes/246-other-port/change:
  source: t5ebhw
  linted: 0ll34d
  text: 发布版本 <<nextVersion>> 时带上了 `PORT=<<otherPort>>`，这是开发人员在本地测试时用的。
subject-causes/246-other-port/explanation:
  source: szpop4
  linted: ho8rpt
  text: 新的服务进程监听 <<otherPort>> 端口，Service 却把请求发往 <<webPort>>。探针访问的端口与 Service 相同，所以用户访问不到的 Pod 才没能替换掉旧 Pod。修复方法是改正 `PORT`，不要动探针。
subject-causes/246-other-port/rule:
  source: zinb4m
  linted: zzejci
  text: 探针失败，也可能是它判断对了，所以修改之前，先把它的事件与应用的日志对照一下。
subject-causes/246-other-port/diagnosis.0:
  source: 423mkm
  linted: jb4fyg
  text: 新 Pod 未就绪，它的容器在反复重启。
subject-causes/246-other-port/diagnosis.1:
  source: s36371
  linted: kztuu6
  text: 启动探针发现 <<webPort>> 端口没有打开。
subject-causes/246-other-port/diagnosis.2:
  source: 6nhlv2
  linted: rsu06y
  text: 服务进程并不慢。它已经在监听，只是用了另一个端口。
subject-causes/246-other-port/diagnosis.3:
  source: lisi2v
  linted: 0kydik
  text: 探针访问的正是用户需要的端口，所以探针没错。
subject-causes/246-other-port/diagnosis.4:
  source: 6w52fu
  linted: mzmyvr
  text: 另一个端口来自清单。
subject-causes/246-other-port/wrong.more-time:
  source: 2x3v0x
  linted: m3yk6o
  text: 多给时间只会推迟重启。看看新 Pod 的日志，服务进程真的需要更多时间吗？
subject-causes/246-other-port/wrong.move-the-probes:
  source: chj7kt
  linted: ehpbtc
  text: 现在探针通过了，于是发布替换掉了原本正常的 Pod，用户的连接被拒绝。探针当初在提醒你什么？
subject-causes/261-hook-without-bash/title:
  source: vadp0s
  linted: fap1g8
  text: 镜像里没有 preStop 钩子要用的 shell
subject-causes/261-hook-without-bash/change:
  source: ufuhz0
  linted: ocn8rp
  text: preStop 钩子换成了公共模板中的那个，它用 `/bin/bash` 运行 `sleep`。
subject-causes/261-hook-without-bash/exposedBy:
  source: m6nhn5
  linted: m3r9gh
  text: 发布了 <<nextVersion>> 版本，这是第一次在发布中停止带有这项变更的 Pod。
subject-causes/261-hook-without-bash/explanation:
  source: 57dj11
  linted: mwi0rd
  text: 镜像里没有 `/bin/bash`，所以钩子失败，kubelet 立即发送了 SIGTERM。服务进程停止了监听，kube-proxy 却仍在给它发请求，`proxy` 对这些请求返回 502。镜像里有 `/bin/sh`，而 `sleep` 类型的钩子根本不需要任何程序。带来修复的那次发布仍可能丢请求，因为它停止的 Pod 还没有这项修复。
subject-causes/261-hook-without-bash/rule:
  source: dh4af7
  linted: 6p3nbp
  text: preStop 钩子一失败，SIGTERM 就会立即发出，而且只有一条事件会报告此事。
subject-causes/261-hook-without-bash/diagnosis.0:
  source: 3p1ieo
  linted: xnb37m
  text: 旧 Pod 的钩子失败了，但事件没有给出原因。
subject-causes/261-hook-without-bash/diagnosis.1:
  source: orjfhr
  linted: lysfzy
  text: 钩子会在容器中运行一条命令。
subject-causes/261-hook-without-bash/diagnosis.2:
  source: 4q22ef
  linted: opbb4d
  text: 同一条命令在运行中的 Pod 里也会失败，因为镜像里没有这个 shell。
subject-causes/261-hook-without-bash/wrong.longer-sleep:
  source: 0e3bqv
  linted: tcks7n
  text: 休眠时间本来就长于 kube-proxy 的滞后，所以问题不在时长。检查旧 Pod 是否真的等了那么久。
subject-causes/261-hook-without-bash/wrong.too-short:
  source: lacyqm
  linted: 3dqsfu
  text: 钩子现在能运行了，但它必须比 kube-proxy 的滞后更长，还要留出一两秒余量。
subject-causes/262-proxy-stops-first/title:
  source: 4kzp5m
  linted: jx8x3m
  text: 代理比服务进程先停止
subject-causes/262-proxy-stops-first/change:
  source: 9gyvnv
  linted: c6h9p3
  text: 一个清单检查工具不认识原生边车容器，于是 `proxy` 从 `initContainers` 移到了 `containers`。
subject-causes/262-proxy-stops-first/exposedBy:
  source: m6nhn5
  linted: m3r9gh
  text: 发布了 <<nextVersion>> 版本，这是第一次在发布中停止带有这项变更的 Pod。
subject-causes/262-proxy-stops-first/explanation:
  source: 396cmb
  linted: ytx03y
  text: 钩子只能推迟自己所在容器的信号。`app` 在休眠，本来还能提供服务，`proxy` 却立即停止了，所以 kube-proxy 继续发往这个 Pod 的请求都被拒绝。给 `proxy` 也加上钩子，或者把它改回原生边车容器，这样 kubelet 会在 `app` 之后才停止它。带来修复的那次发布仍可能丢请求，因为它停止的 Pod 还没有这项修复。
subject-causes/262-proxy-stops-first/rule:
  source: 53cpa3
  linted: jf4qwu
  text: 普通容器并行停止，各自先执行自己的钩子；原生边车容器最后停止。
subject-causes/262-proxy-stops-first/diagnosis.0:
  source: 05xh90
  linted: 596mn9
  text: 没有钩子失败。kubelet 同时开始停止每个旧 Pod 的两个容器。
subject-causes/262-proxy-stops-first/diagnosis.1:
  source: 3rs5w7
  linted: q2g5tv
  text: 两个都是普通容器，只有服务进程的容器有钩子。
subject-causes/262-proxy-stops-first/wrong.longer-sleep:
  source: tp2b4l
  linted: tgxvgk
  text: 服务进程的休眠时间本来就长于 kube-proxy 的滞后，再延长也救不回任何请求。`sh rehearse.sh` 会显示请求是怎么失败的：有任何响应吗？
subject-causes/263-shell-as-pid-1/title:
  source: x4o72c
  linted: gz8631
  text: shell 挡住了发给服务进程的 SIGTERM
subject-causes/263-shell-as-pid-1/change:
  source: fz2uxl
  linted: fao04c
  text: 为了在服务进程退出后运行 `<<epilogue>>`，容器的命令做了修改。
subject-causes/263-shell-as-pid-1/exposedBy:
  source: m6nhn5
  linted: m3r9gh
  text: 发布了 <<nextVersion>> 版本，这是第一次在发布中停止带有这项变更的 Pod。
subject-causes/263-shell-as-pid-1/explanation:
  source: h2llvp
  linted: ks7ti3
  text: shell 是 PID 1，又没有 SIGTERM 的处理函数。所以服务进程始终没有开始保存工作数据，一直运行到 <<timing.grace>> 秒后收到 SIGKILL。改用 `exec /web-app`，服务进程就会取代 shell，从而收到信号。
subject-causes/263-shell-as-pid-1/rule:
  source: 8agzh3
  linted: hewnbe
  text: 只有 PID 1 会收到 SIGTERM，而 shell 不会把它转给子进程。
subject-causes/263-shell-as-pid-1/diagnosis.0:
  source: c1dj61
  linted: g14l26
  text: 宽限期足够容纳钩子和 <<timing.drain>> 秒的关闭过程，所以问题不在时间。
subject-causes/263-shell-as-pid-1/diagnosis.1:
  source: feaz5r
  linted: btdtit
  text: PID 1 是 shell，服务进程是它的子进程。
subject-causes/263-shell-as-pid-1/wrong.longer-grace:
  source: kbcuij
  linted: y443x4
  text: 宽限期本来就足够容纳钩子和关闭过程。再延长，只会让每个旧 Pod 停留得更久。
subject-causes/264-grace-without-the-hook/title:
  source: qmax2s
  linted: 8bfrgs
  text: 宽限期没把钩子算进去
subject-causes/264-grace-without-the-hook/change:
  source: 3sqmeb
  linted: 18um59
  text: 为了加快发布，宽限期缩短到了 <<timing.shortGrace>> 秒，比服务进程保存工作数据所需的时间多一秒。
subject-causes/264-grace-without-the-hook/exposedBy:
  source: m6nhn5
  linted: m3r9gh
  text: 发布了 <<nextVersion>> 版本，这是第一次在发布中停止带有这项变更的 Pod。
subject-causes/264-grace-without-the-hook/explanation:
  source: nqdiba
  linted: icbx3v
  text: 宽限期从删除时算起，所以 <<timing.shortGrace>> 秒中有 <<timing.pause>> 秒被钩子占用，关闭过程被 SIGKILL 打断。缩短宽限期毫无收益，因为 Pod 提前结束就会提前离开。<<timing.grace>> 秒足够容纳两者。
subject-causes/264-grace-without-the-hook/rule:
  source: qo5gvk
  linted: j6wdzf
  text: 宽限期必须能容纳 preStop 钩子和关闭过程的总耗时。
subject-causes/264-grace-without-the-hook/diagnosis.0:
  source: u39id9
  linted: 38vs37
  text: 服务进程是 PID 1，所以能收到信号。
subject-causes/264-grace-without-the-hook/diagnosis.1:
  source: qzqu9u
  linted: 7sk1re
  text: 钩子加上 <<timing.drain>> 秒的关闭过程，超过了宽限期。
subject-causes/264-grace-without-the-hook/wrong.still-short:
  source: 8cb0u2
  linted: 9msrnf
  text: 时间多了一些，但还是不够。把从删除到退出之间的各段耗时加起来，再留出余量。
subject-causes/264-grace-without-the-hook/wrong.no-hook:
  source: z4eldi
  linted: juvdbb
  text: 没有钩子，服务进程停止监听时，kube-proxy 还在给它发请求。
subject-causes/265-all-unavailable/title:
  source: 0lkfcf
  linted: e7tev4
  text: 发布时可能撤掉所有副本
subject-causes/265-all-unavailable/change:
  source: agclj6
  linted: tzqjxd
  text: 为了加快发布，`maxUnavailable` 调高到了 <<unavailable.text>>。
subject-causes/265-all-unavailable/exposedBy:
  source: 5zjpaq
  linted: lzurcb
  text: 发布了版本 <<nextVersion>>。
subject-causes/265-all-unavailable/explanation:
  source: 4ycnd1
  linted: kq92jn
  text: '副本只有两个，于是发布一开始，Deployment 就可以把两个旧 Pod 都删掉。在钩子执行的 <<timing.pause>> 秒里，它们仍在服务，但新的服务进程要启动、通过探测，再同步到 kube-proxy，耗时更长。设为 `maxUnavailable: 0`，旧 Pod 就要等新 Pod 就绪后才会离开。'
subject-causes/265-all-unavailable/rule:
  source: bum8r7
  linted: jx9fpr
  text: '`maxUnavailable` 表示新 Pod 就绪之前最多可以撤掉多少个旧 Pod，所以必须留下足够的副本提供服务。'
subject-causes/265-all-unavailable/diagnosis.0:
  source: ge8qij
  linted: mo65vh
  text: 没有钩子失败。新 ReplicaSet 创建的同时，旧 ReplicaSet 就缩到了零。
subject-causes/265-all-unavailable/diagnosis.1:
  source: 774yw3
  linted: xyueys
  text: 更新策略允许两个副本都不可用。
subject-causes/265-all-unavailable/wrong.more-surge:
  source: s7o6ew
  linted: bmqvmx
  text: 两个新 Pod 本来就是同时启动的，所以允许更多超额 Pod 没有用。对比一下新 Pod 就绪的时间和旧 Pod 停止的时间。
subject-causes/265-all-unavailable/wrong.longer-sleep:
  source: s17xdr
  linted: e3win1
  text: 休眠时间本来就长于 kube-proxy 的滞后。再延长，也只在启动和今天一样快时才管用，所以要观察发布期间有多少个 Pod 就绪。
subject-causes/281-selector-of-one-release/title:
  source: 1foc4e
  linted: n46qjg
  text: 选择器只匹配某一次发布
subject-causes/281-selector-of-one-release/change:
  source: xt4aea
  linted: jgdlwc
  text: 为了控制由哪个版本接收请求，代理改为指向新的 Service `<<live>>`，它的选择器还包含标签 `pod-template-hash`。
subject-causes/281-selector-of-one-release/exposedBy:
  source: iraujz
  linted: 1fstoq
  text: 发布 <<nextVersion>> 时替换了 `<<api>>` 的 Pod。
subject-causes/281-selector-of-one-release/explanation:
  source: seg2dv
  linted: xjuzhn
  text: 模板不同，Deployment 给 Pod 打的这个标签的值就不同。新 Pod 已经就绪，却与选择器不匹配，所以 `<<live>>` 没有端点，kube-proxy 拒绝了代理的连接。
subject-causes/281-selector-of-one-release/rule:
  source: 3hoeby
  linted: 570mes
  text: Service 的端点，是与选择器中每个标签都匹配的 Pod。
subject-causes/281-selector-of-one-release/diagnosis.0:
  source: 6xojn5
  linted: 5f1lok
  text: 代理连不上某个 ClusterIP。
subject-causes/281-selector-of-one-release/diagnosis.1:
  source: 2wnmbf
  linted: 8rm9en
  text: 这个地址属于 `<<live>>`，它的选择器里还有第二个标签。
subject-causes/281-selector-of-one-release/diagnosis.2:
  source: uduvxu
  linted: vqip3g
  text: Pod 上这个标签的值与它不同。
subject-causes/281-selector-of-one-release/wrong.new-hash:
  source: o6639f
  linted: 7crpac
  text: 这样能匹配现有的 Pod。把它们的标签与将来替换它们的 Pod 的标签对比一下。
subject-causes/281-selector-of-one-release/wrong.roll-back:
  source: vu1van
  linted: jgrwnb
  text: 之前的版本恢复正常了，但下一次发布还会以同样的方式失败。
subject-causes/282-headless-port/title:
  source: jfy3uw
  linted: 0vxips
  text: 用 Service 的端口访问无头 Service
subject-causes/282-headless-port/change:
  source: 930qfj
  linted: nwlgqg
  text: 为了实现轮询，Service `<<api>>` 重建成了无头 Service，代理也重启了。
subject-causes/282-headless-port/explanation:
  source: 18w14p
  linted: chgq4l
  text: 此后，它的域名就解析为各个 Pod 自己的地址。只有 ClusterIP 的规则才会把 80 端口转换成目标端口 <<apiPort>>，所以代理访问的端口上没有 Pod 在监听。代理要继续使用无头 Service，就得改用 Pod 的端口，并在 Pod 变化时重新解析域名。
subject-causes/282-headless-port/rule:
  source: mx7w7q
  linted: rcndp9
  text: 无头 Service 只给出有哪些 Pod，所以客户端必须自己选一个，并使用它的端口。
subject-causes/282-headless-port/diagnosis.0:
  source: u0c5jv
  linted: vwsw00
  text: 代理访问的是 Pod 自己的地址，端口是 80。
subject-causes/282-headless-port/diagnosis.1:
  source: rdgfk5
  linted: 9bug8t
  text: Service 没有 ClusterIP，而 Pod 监听的是 <<apiPort>>。
subject-causes/282-headless-port/wrong.only-the-port:
  source: e8ug6s
  linted: jbx3yx
  text: 现在请求成功了。但 nginx 什么时候解析它要访问的地址？这些地址又能用多久？
subject-causes/283-shared-label/title:
  source: nhync3
  linted: jr3ea6
  text: 别的 Pod 也带有 Service 选择的标签
subject-causes/283-shared-label/change:
  source: v8xxta
  linted: djg9he
  text: 为了处理后台任务，新增了 Deployment `<<helper>>`。它的 Pod 属于同一个应用，所以也打上了标签 `app=<<api>>`。
subject-causes/283-shared-label/explanation:
  source: tpmvs8
  linted: 3owdiv
  text: Service `<<api>>` 只按这一个标签选择。新 Pod 没有就绪探针，所以立即成了端点，而 kube-proxy 发给它们的连接全被拒绝。必须修改它们的标签或选择器，把两种 Pod 区分开。
subject-causes/283-shared-label/rule:
  source: mvwoam
  linted: pdnqf3
  text: 只要 Pod 已就绪且匹配选择器，Service 就会把连接发给它，不管它属于哪个 Deployment。
subject-causes/283-shared-label/diagnosis.0:
  source: 19pxls
  linted: ypdbds
  text: 代理到 Service 的连接有一部分被拒绝。
subject-causes/283-shared-label/diagnosis.1:
  source: hkv76a
  linted: 6j1dpo
  text: 副本只有三个，Service 却有六个端点。
subject-causes/283-shared-label/diagnosis.2:
  source: s756bz
  linted: b2vnye
  text: '`<<helper>>` 的 Pod 也匹配它的选择器。'
subject-causes/283-shared-label/wrong.stop-them:
  source: dsym0f
  linted: fh6008
  text: '`<<helper>>` 有自己的工作要做，必须保留三个副本。'
subject-causes/283-shared-label/wrong.only-the-pods:
  source: 4t671l
  linted: 21z35z
  text: 你修改的是运行中的 Pod，但替换它们的新 Pod 会从 Deployment 的模板获得标签。
subject-causes/284-proxy-bypassed/title:
  source: fenghc
  linted: lhz66c
  text: Service 绕过了代理
subject-causes/284-proxy-bypassed/change:
  source: i9i3md
  linted: lt3qfy
  text: 为了少一跳，Service `<<web>>` 改为直接选择 `<<api>>` 的 Pod。
subject-causes/284-proxy-bypassed/explanation:
  source: qtnj37
  linted: tbw3lh
  text: 每个用户都会建立自己的连接，所以没有出现失败。但 `batch` 的所有请求都走同一条连接，没有了代理，就没有组件再区分其中的各个请求。nginx 则会为每个请求新建一条到 Service `<<api>>` 的连接。
subject-causes/284-proxy-bypassed/rule:
  source: i7oqhp
  linted: cii09j
  text: Service 按连接选择 Pod，只有七层代理才能按请求选择。
subject-causes/284-proxy-bypassed/diagnosis.0:
  source: wcax9m
  linted: 5yzggu
  text: 同一条连接上的所有请求都到了同一个副本。
subject-causes/284-proxy-bypassed/diagnosis.1:
  source: fsculy
  linted: hczq59
  text: 负载均衡器的 Service 直接通向各个副本，而不是代理。
subject-causes/284-proxy-bypassed/wrong.more-replicas:
  source: bp51gu
  linted: w0wgd2
  text: 新增的副本同样会闲着。查清副本是由谁选择的。
subject-causes/301-not-enabled/title:
  source: eewqzl
  linted: 867pbb
  text: 两个成员不会开机自启
subject-causes/301-not-enabled/change:
  source: u8lrwn
  linted: foj5dl
  text: 升级脚本禁用了 `<<member.one>>` 和 `<<member.other>>` 上 etcd 的 systemd 单元，之后没有重新启用。两个成员仍在运行。
subject-causes/301-not-enabled/exposedBy:
  source: bhgife
  linted: 307x5f
  text: 补丁任务先后重启了 `<<member.one>>` 和 `<<member.other>>`，中间没有检查 etcd 是否健康。
subject-causes/301-not-enabled/explanation:
  source: 4175qv
  linted: qrqe6l
  text: 三个成员中有两个就构成多数派，所以第一次重启没人察觉。第二次之后，仅剩的成员既无法提交写入，也无法确认读取。Pod 仍在服务，数据也没有丢失。启动一个成员就能恢复多数派，但只有两个都在运行并且开机自启，etcd 才经得起少一台机器。
subject-causes/301-not-enabled/rule:
  source: 91minl
  linted: 2heo15
  text: 失去过半数成员后，etcd 既不处理写入，也不处理线性一致读；成员回来后，它就会恢复。
subject-causes/301-not-enabled/diagnosis.0:
  source: su6e1l
  linted: watyaz
  text: API 服务器有响应，但 etcd 没有及时响应它。
subject-causes/301-not-enabled/diagnosis.1:
  source: didcpu
  linted: 45xz1d
  text: 两个成员没有响应，第三个没有领导者。
subject-causes/301-not-enabled/diagnosis.2:
  source: 2ihl0r
  linted: hdgqlw
  text: '`<<member.one>>` 上的 etcd 没有运行，它的 systemd 单元被禁用了。'
subject-causes/301-not-enabled/diagnosis.3:
  source: 8twpzz
  linted: l290qk
  text: '`<<member.other>>` 上也是如此。'
subject-causes/301-not-enabled/wrong.one-member:
  source: 3klcn3
  linted: 9vlchu
  text: 刚好达到法定人数时可以写入，但一个成员也不能再少。检查每个端点是否健康。
subject-causes/301-not-enabled/wrong.only-started:
  source: izc5ty
  linted: r5vy0f
  text: 成员现在都在运行，但修复还必须经得起机器重启。查清它们当初为什么停了。
subject-causes/302-closed-peer-port/title:
  source: ed3nch
  linted: qknitk
  text: 防火墙规则隔断了一个成员
subject-causes/302-closed-peer-port/change:
  source: ffe7k4
  linted: stm5u0
  text: '`<<member.one>>` 上的加固脚本封掉了 2380 端口，而 etcd 成员之间正是通过它通信的。'
subject-causes/302-closed-peer-port/exposedBy:
  source: jsvya1
  linted: v3teoi
  text: 为了打补丁，`<<member.other>>` 上的 etcd 被停掉。写入随即失败，于是又把它启动了。
subject-causes/302-closed-peer-port/explanation:
  source: zzrczi
  linted: iswgpw
  text: 这个成员一直在运行，客户端也仍能连接它的 2379 端口。但它收不到领导者的消息，日志就落后了。另外两个成员构成多数派，掩盖了这次网络分区，直到其中一个停止。删除这条规则后，该成员会自行追上。
subject-causes/302-closed-peer-port/rule:
  source: upp76s
  linted: qeh2oz
  text: 与其他成员断开的成员，即使进程还在运行，也和停止了一样。
subject-causes/302-closed-peer-port/diagnosis.0:
  source: kyvexb
  linted: jxj0h1
  text: 三个成员都有响应，但其中一个没有领导者，日志也落后了。
subject-causes/302-closed-peer-port/diagnosis.1:
  source: 7b67vy
  linted: 2gm01p
  text: 这个地址属于 `<<member.one>>`。
subject-causes/302-closed-peer-port/diagnosis.2:
  source: 3fj454
  linted: km0blx
  text: 它的防火墙会丢弃进出对端端口 2380 的数据包。
subject-causes/302-closed-peer-port/wrong.remove:
  source: ev02lb
  linted: vawyrq
  text: 有投票权的成员只有两个时，两个都在才构成多数派，一个也不能少。移除的成员回不来，但可以由另一个顶替。
subject-causes/303-unpromoted-learner/title:
  source: fbvbts
  linted: 0qco9d
  text: 顶替上来的成员还是学习者
subject-causes/303-unpromoted-learner/change:
  source: 6cqp8q
  linted: eahenc
  text: 一个脚本用 `<<spare>>` 替换了 `<<member.one>>`。它把新成员添加为学习者，没有提升就结束了。
subject-causes/303-unpromoted-learner/exposedBy:
  source: jsvya1
  linted: v3teoi
  text: 为了打补丁，`<<member.other>>` 上的 etcd 被停掉。写入随即失败，于是又把它启动了。
subject-causes/303-unpromoted-learner/explanation:
  source: tr4xch
  linted: uxrriz
  text: 列表中有三个已启动的成员，每个都有完整的数据。但学习者不投票，所以多数派是两个中的两个，停掉任何一个有投票权的成员，所有写入都会停止。提升之后，多数派就是三个中的两个。
subject-causes/303-unpromoted-learner/rule:
  source: zp9d4e
  linted: dr0lt5
  text: 学习者会复制日志，但提升之前不计入法定人数。
subject-causes/303-unpromoted-learner/diagnosis.0:
  source: o3urag
  linted: jhx6we
  text: 三个成员的数据都是最新的，但其中一个是学习者。
subject-causes/303-unpromoted-learner/diagnosis.1:
  source: odokd5
  linted: 9fny78
  text: '`<<spare>>` 顶替了 `<<member.one>>`，却没有投票权。'
subject-causes/303-unpromoted-learner/wrong.remove:
  source: l3qcmk
  linted: mtqivl
  text: 只有两个成员时，两个都在才构成多数派，一个也不能少。移除的成员会永久停止，所以只能重新开始。
subject-causes/304-never-replaced/title:
  source: wtai1u
  linted: knrdpf
  text: 成员移除后没有补上
subject-causes/304-never-replaced/change:
  source: vdsvtm
  linted: ms6n0x
  text: 清理旧机器时，`<<member.one>>` 被移出了成员列表，却没有其他成员顶替。
subject-causes/304-never-replaced/exposedBy:
  source: jsvya1
  linted: v3teoi
  text: 为了打补丁，`<<member.other>>` 上的 etcd 被停掉。写入随即失败，于是又把它启动了。
subject-causes/304-never-replaced/explanation:
  source: oitr00
  linted: 3ovpc2
  text: 另外两个成员是健康的，也接受了所有写入。但两个成员的多数派就是两个，所以哪个都不能停。移除的成员不能带着旧数据回来，所以启动它没有用。把 `<<spare>>` 加为第三个成员，多数派就是三个中的两个。
subject-causes/304-never-replaced/rule:
  source: qor28z
  linted: x6vr8z
  text: 两个成员的法定人数是二，所以容忍不了任何故障。
subject-causes/304-never-replaced/diagnosis.0:
  source: 4nqo5l
  linted: exh67z
  text: 原有的三个端点中，有一个没有响应。
subject-causes/304-never-replaced/diagnosis.1:
  source: 5epn51
  linted: czv9vz
  text: 列表中只有两个成员，其中没有 `<<member.one>>`。
subject-causes/304-never-replaced/wrong.no-vote:
  source: rv1ex0
  linted: g26uqs
  text: 新成员会复制日志，但只有具备投票权的成员才计入法定人数。
subject-causes/304-never-replaced/wrong.old-machine:
  source: ynonry
  linted: rylmky
  text: 你添加的成员还没有启动，却已计入法定人数。检查它的对端 URL。被移除的机器不能带着旧数据重新加入。
subject-causes/305-no-space/title:
  source: yerk70
  linted: ehhztd
  text: 历史版本占满了配额
subject-causes/305-no-space/change:
  source: mpy1b9
  linted: 9iazvx
  text: ConfigMap `<<job>>-state` 中有半兆字节的数据，一个脚本循环更新它的一个标签，直到更新失败。
subject-causes/305-no-space/explanation:
  source: wxeyyg
  linted: ttjhmp
  text: 每次更新都会把整个对象再存一遍，而 etcd 保留着历史版本。于是数据库达到了配额，这里是 8 MiB，默认是 2 GiB。etcd 触发 `NOSPACE` 告警，即使多数派还在，也拒绝写入。压缩会丢弃历史版本，碎片整理会缩小每个成员的文件，解除告警后就又能写入了。
subject-causes/305-no-space/rule:
  source: zks7is
  linted: vp8rny
  text: etcd 会保留历史版本，直到压缩为止；数据库一达到配额，它就拒绝写入。
subject-causes/305-no-space/diagnosis.0:
  source: bvosn4
  linted: g5hiir
  text: 写入不是超时，而是被拒绝。
subject-causes/305-no-space/diagnosis.1:
  source: cjqn7f
  linted: 8a3pdd
  text: 有领导者，但也有告警，而且每个成员的数据库都超过了 8 MB。
subject-causes/305-no-space/diagnosis.2:
  source: nhws7k
  linted: wx1ik6
  text: 这是当前的修订号，在它之前的历史都可以丢弃。
subject-causes/305-no-space/wrong.only-disarm:
  source: 3acazs
  linted: a5se0u
  text: 只解除告警还不够，只要原因还在，下一次写入就会再次触发告警。每做一步，都看一看 `DB SIZE`。
subject-causes/305-no-space/wrong.no-defrag:
  source: at5r6w
  linted: 6ev0e4
  text: 压缩释放的是数据库文件内部的空间，文件大小不变。每做一步，都看一看 `DB SIZE`。
subject-causes/305-no-space/wrong.no-compaction:
  source: od1uy6
  linted: x1q859
  text: 碎片整理只能归还不再使用的空间。每做一步，都看一看 `DB SIZE`。
subject-causes/305-no-space/wrong.still-armed:
  source: 18ujnr
  linted: urlyhx
  text: 数据库已经变小了，但 etcd 仍然拒绝写入。看看各端点的 `ERRORS`。
subject-causes/305-no-space/wrong.delete-data:
  source: g5fvxq
  linted: xprt9g
  text: 那个 ConfigMap 是应用的数据，而且没有快照。重新开始，找一个能保住它的修复方法。
subject-causes/321-container-bridge/title:
  source: ku4tz8
  linted: es9ie5
  text: Docker 网桥的子网与办公网重叠
subject-causes/321-container-bridge/change:
  source: o9iyf6
  linted: zdu4rz
  text: 为了构建镜像，`<<node.one>>` 上安装了 Docker，它的接口 `docker0` 使用子网 `<<block>>.0.0/16`。这次维护记录在了两个 Node 对象上。
subject-causes/321-container-bridge/explanation:
  source: vatykg
  linted: 125zwe
  text: 这个 /16 包含了办公网，它的路由又优先于默认路由。所以 `<<node.one>>` 到 Docker 的容器中去找 `<<server>>`，落到该节点副本上的请求都失败了。修复方法是移除这个子网，或者把它换到未使用的网段。在真实的节点上，还要在 Docker 的 `daemon.json` 中设置 `bip`，否则 Docker 一启动，它又会回来。
subject-causes/321-container-bridge/rule:
  source: c9ow81
  linted: kfm4jd
  text: 节点上的子网不能与节点需要访问的网络重叠。
subject-causes/321-container-bridge/diagnosis.0:
  source: plnx6o
  linted: wce3ua
  text: 只有一个 Pod 找不到服务器。
subject-causes/321-container-bridge/diagnosis.1:
  source: meiz5e
  linted: uojlx8
  text: 这个 Pod 运行在 `<<node.one>>` 上。
subject-causes/321-container-bridge/diagnosis.2:
  source: g4kpej
  linted: ve1tex
  text: 节点在 `docker0` 上找服务器，而没有把包交给路由器。
subject-causes/321-container-bridge/diagnosis.3:
  source: 65rrnf
  linted: drfalt
  text: 这个接口的子网包含服务器的地址。
subject-causes/321-container-bridge/wrong.host-route:
  source: 5yukji
  linted: ui5mpu
  text: 对这一个地址，更长的前缀胜出了，但被它压过的那条路由还在，仍会截走发往办公网其他地址的包。查清那条路由是从哪里来的。
subject-causes/321-container-bridge/wrong.route-only:
  source: 0e3fjg
  linted: aw94xm
  text: 这条路由是内核生成的，接口下次启用时还会再生成。查清它是根据什么生成的。
subject-causes/322-classful-mask/title:
  source: u2pep0
  linted: lmmpk3
  text: 存储网地址用了所属类别的掩码
subject-causes/322-classful-mask/change:
  source: 03uk7z
  linted: xu09yo
  text: 一个旧脚本用 `ifconfig` 重新配置了 `<<node.one>>` 的存储网地址，没有指定子网掩码。这次维护记录在了两个 Node 对象上。
subject-causes/322-classful-mask/explanation:
  source: 3im1ns
  linted: 3ifnri
  text: '`ifconfig` 于是按地址所属的 B 类取掩码，`<<own>>` 的前缀就成了 /16，而不是 /24。存储网仍然正常，但节点把整个 `<<block>>.0.0/16` 都当成了邻居，办公网也在其中。它在自己的链路上找服务器，根本不经过路由器。修复方法是按另一个工作节点的前缀重新添加这个地址。'
subject-causes/322-classful-mask/rule:
  source: jja3sx
  linted: ti0qg6
  text: 主机认为本子网的所有地址都在自己的链路上，所以前缀太短，就会遮住相邻的网络。
subject-causes/322-classful-mask/diagnosis.0:
  source: plnx6o
  linted: wce3ua
  text: 只有一个 Pod 找不到服务器。
subject-causes/322-classful-mask/diagnosis.1:
  source: meiz5e
  linted: uojlx8
  text: 这个 Pod 运行在 `<<node.one>>` 上。
subject-causes/322-classful-mask/diagnosis.2:
  source: jnxab2
  linted: i3fax5
  text: 节点上有一条不经过路由器的路由，覆盖了服务器的地址。
subject-causes/322-classful-mask/diagnosis.3:
  source: ln6rq2
  linted: 9p7tk0
  text: 这条路由来自存储网地址的前缀。
subject-causes/322-classful-mask/diagnosis.4:
  source: fonxbl
  linted: 1ekt1x
  text: 另一个工作节点的前缀是对的。
subject-causes/322-classful-mask/wrong.host-route:
  source: 5yukji
  linted: ui5mpu
  text: 对这一个地址，更长的前缀胜出了，但被它压过的那条路由还在，仍会截走发往办公网其他地址的包。查清那条路由是从哪里来的。
subject-causes/322-classful-mask/wrong.no-address:
  source: i74xuk
  linted: 10nqfl
  text: 现在请求成功了，但工作节点丢了存储网地址，而它仍然需要这个地址。
subject-causes/322-classful-mask/wrong.route-only:
  source: 0e3fjg
  linted: aw94xm
  text: 这条路由是内核生成的，接口下次启用时还会再生成。查清它是根据什么生成的。
subject-causes/323-retired-gateway/title:
  source: w4dtk2
  linted: r6zvks
  text: 路由指向已不存在的 VPN 网关
subject-causes/323-retired-gateway/change:
  source: rxfh5h
  linted: l43tps
  text: 一个过时的脚本给两个工作节点各添加了三条经过 `<<gateway>>` 的路由，而这个 VPN 网关已经关机。这次维护记录在了两个 Node 对象上。
subject-causes/323-retired-gateway/explanation:
  source: kt4v57
  linted: q8fh8r
  text: 其中的 `<<covering>>` 覆盖第三段为 64 到 127 的地址，也就覆盖了办公网。它优先于本来走得通的默认路由，而网关没有回应时，Linux 不会改用其他路由。修复方法是在两个工作节点上都删除它。
subject-causes/323-retired-gateway/rule:
  source: ex57sz
  linted: x0477j
  text: 前缀最长的路由胜出，哪怕它根本走不通。
subject-causes/323-retired-gateway/diagnosis.0:
  source: 6mn28k
  linted: qggfam
  text: 两个 Pod 都找不到服务器。
subject-causes/323-retired-gateway/diagnosis.1:
  source: vyruvg
  linted: 70oi4t
  text: 工作节点把这些包发给了 `<<gateway>>`，而它不是那台路由器。
subject-causes/323-retired-gateway/diagnosis.2:
  source: gzv4o4
  linted: 1fuajs
  text: 这个地址上没有机器回应。
subject-causes/323-retired-gateway/diagnosis.3:
  source: macg9a
  linted: wu3xrd
  text: 经过它的三条路由中，这一条覆盖了服务器的地址。
subject-causes/323-retired-gateway/wrong.host-route:
  source: 5yukji
  linted: ui5mpu
  text: 对这一个地址，更长的前缀胜出了，但被它压过的那条路由还在，仍会截走发往办公网其他地址的包。查清那条路由是从哪里来的。
subject-causes/323-retired-gateway/wrong.one-worker:
  source: hk2rgh
  linted: k9fwe5
  text: 一个工作节点现在会选路由器了，另一个还不会。每个节点都有自己的路由。
subject-causes/324-second-service-cidr/title:
  source: tmg1mg
  linted: ixhyet
  text: Service 占用了服务器的地址
subject-causes/324-second-service-cidr/change:
  source: aek0xf
  linted: btpqjw
  text: 集群新增了第二个 Service CIDR `<<range>>`，网段是 `<<cidr>>`。
subject-causes/324-second-service-cidr/exposedBy:
  source: 1izsx0
  linted: uum4f1
  text: 新建的 Service `<<service>>` 分到了地址 `<<server>>`，它的 Pod 还没有部署。
subject-causes/324-second-service-cidr/explanation:
  source: hf0sbu
  linted: mzx7i4
  text: 这个网段包含办公网，起初没有影响，直到某个 Service 分到了服务器的地址。此后，连接还没查路由就被 kube-proxy 的规则截获，又因为这个 Service 没有 Pod 而被拒绝。ClusterIP 不能修改，所以修复方法是先删除 Service，再删除 Service CIDR，然后重新创建 Service。
subject-causes/324-second-service-cidr/rule:
  source: mh03f7
  linted: qdatgt
  text: Service CIDR 不能与其他网络重叠，因为 Service 会遮住使用同一地址的任何对象。
subject-causes/324-second-service-cidr/diagnosis.0:
  source: r2o6yv
  linted: 9y7n4f
  text: 连接被拒绝，说明对方有回应。
subject-causes/324-second-service-cidr/diagnosis.1:
  source: zcvbn5
  linted: gtbh8x
  text: 路由是对的。
subject-causes/324-second-service-cidr/diagnosis.2:
  source: g8bqw5
  linted: 2wcn6f
  text: 有一个 Service 占用了服务器的地址。
subject-causes/324-second-service-cidr/diagnosis.3:
  source: ywl6w0
  linted: z82qt5
  text: 这个地址来自一个与办公网重叠的 Service CIDR。
subject-causes/324-second-service-cidr/wrong.service-only:
  source: cw9vlg
  linted: 3tnse7
  text: 现在请求成功了，但下一个 Service 还可能分到同一个地址。查清 API 服务器为什么会把它分配出去。
subject-causes/324-second-service-cidr/wrong.no-service:
  source: ymelbk
  linted: 990den
  text: 现在请求成功了，但另一个团队需要命名空间 `default` 中端口为 <<serverPort>> 的 Service `<<service>>`。
subject-causes/325-loopback-listener/title:
  source: w7v4x2
  linted: 05ja13
  text: nginx 只监听回环地址
subject-causes/325-loopback-listener/change:
  source: 39q2on
  linted: 0fq79g
  text: 一次安全审查修改了 ConfigMap `<<web>>`，让 nginx 监听 `127.0.0.1:<<webPort>>`。
subject-causes/325-loopback-listener/exposedBy:
  source: kctpru
  linted: guvx3v
  text: Deployment 重启了。
subject-causes/325-loopback-listener/explanation:
  source: nbmu54
  linted: 4uytbj
  text: nginx 在启动时读取配置，所以旧 Pod 仍在监听自己的所有地址。新 Pod 只监听自己的回环地址，而 kubelet 探测的是 Pod 的地址，所以探测被拒绝。修复方法是改为监听 `0.0.0.0`，再替换这个 Pod。
subject-causes/325-loopback-listener/rule:
  source: yzeoco
  linted: 4asqmk
  text: 监听 `127.0.0.1` 的服务进程，只能从它自己的 Pod 内访问。
subject-causes/325-loopback-listener/diagnosis.0:
  source: 0tyx4v
  linted: kyih2f
  text: 新 Pod 在运行，但未就绪。
subject-causes/325-loopback-listener/diagnosis.1:
  source: icbzml
  linted: 4qgpbk
  text: 探测的数据包到了，却没有进程接收。
subject-causes/325-loopback-listener/diagnosis.2:
  source: o7xat3
  linted: 4jg8dq
  text: nginx 监听的端口没错，但只监听回环地址。
subject-causes/325-loopback-listener/diagnosis.3:
  source: u4d9lf
  linted: 78b9rj
  text: 这个地址来自 ConfigMap。
subject-causes/325-loopback-listener/wrong.file-only:
  source: 1izget
  linted: bez6ch
  text: nginx 在启动时读取配置，所以运行中的 Pod 用的仍是旧配置。
subject-causes/325-loopback-listener/wrong.undo:
  source: cchgeh
  linted: nlegb8
  text: 回滚保留了旧 Pod，所以这次发布结束了，但下一个新 Pod 还会以同样的方式失败。
subject-causes/341-second-conflist/title:
  source: dxtn0c
  linted: pbatab
  text: 多出的 conflist 排在了前面
subject-causes/341-second-conflist/change:
  source: 0zery2
  linted: bzx8qg
  text: 在 `<<node.one>>` 上测试独立容器之后，留下了 `<<file>>`。
subject-causes/341-second-conflist/exposedBy:
  source: gi6pli
  linted: 2s9xsb
  text: 发布了版本 <<nextVersion>>，Pod 随之替换。
subject-causes/341-second-conflist/explanation:
  source: zu2t45
  linted: pl6s8k
  text: 这个文件排在集群的 conflist 前面，所以 `<<node.one>>` 上的新 Pod 从 `<<prefix>>.0/24` 分到了地址。它所在的节点能访问它，所以探测通过了，但其他节点都没有通往这个子网的路由。Pod 的地址不会变，所以修复方法是先移除文件，再替换 Pod。
subject-causes/341-second-conflist/rule:
  source: xgrv3s
  linted: v7lpac
  text: 容器运行时只使用按字母顺序排在最前面的 conflist。
subject-causes/341-second-conflist/diagnosis.0:
  source: 4xczeu
  linted: 61addu
  text: 两个 Pod 都已就绪，但 `<<node.one>>` 上那个的地址不寻常。
subject-causes/341-second-conflist/diagnosis.1:
  source: rga2ir
  linted: l46j2o
  text: 这个地址不在节点的 Pod CIDR 内。
subject-causes/341-second-conflist/diagnosis.2:
  source: ym896k
  linted: 5e7mo9
  text: 节点上有两个 conflist，地址来自排在前面的那个。
subject-causes/341-second-conflist/wrong.node-only:
  source: s46b6o
  linted: g8om98
  text: 仍有 Pod 的地址不在对应的 Pod CIDR 内。节点上的改动只影响新 Pod，因为运行中的 Pod 会一直沿用启动时得到的网络。
subject-causes/341-second-conflist/wrong.more-routes:
  source: acnl7i
  linted: 6er4ew
  text: 有了这些路由，Pod 能访问了，但它的地址仍不在所在节点的 Pod CIDR 内。查清这个地址是从哪里来的。
subject-causes/342-half-upgraded-plugins/title:
  source: qz5ilv
  linted: rkzdv1
  text: CNI 插件升级到一半中断了
subject-causes/342-half-upgraded-plugins/change:
  source: b6vwfp
  linted: qpeds3
  text: '`<<node.one>>` 上的升级脚本删除了 `<<lost.first>>` 和 `<<lost.second>>`，随后却没能下载到新版本。'
subject-causes/342-half-upgraded-plugins/exposedBy:
  source: pya65i
  linted: y639eg
  text: 发布了版本 <<nextVersion>>，每个工作节点上都需要一个新 Pod。
subject-causes/342-half-upgraded-plugins/explanation:
  source: v98al3
  linted: f5dful
  text: 运行中的 Pod 用不到这些插件，conflist 又是有效的，所以节点一直是 `Ready`。但下一个 Pod 的 `ADD` 失败了，发布就一直在等它。报错只会指出第一个缺失的插件。两个都补回来后，kubelet 下一次尝试就会成功。
subject-causes/342-half-upgraded-plugins/rule:
  source: y8yjcf
  linted: dt2dr2
  text: 运行时只在沙箱启动或停止时运行 CNI 插件，所以缺了插件，要到那时才会暴露。
subject-causes/342-half-upgraded-plugins/diagnosis.0:
  source: 9q5pxz
  linted: n16sgm
  text: '`<<node.one>>` 上的新 Pod 没有地址。'
subject-causes/342-half-upgraded-plugins/diagnosis.1:
  source: 6pusp0
  linted: pczgvx
  text: 找不到可执行文件 `<<lost.first>>`。
subject-causes/342-half-upgraded-plugins/diagnosis.2:
  source: 52fr2u
  linted: 8bl7fm
  text: 另一个工作节点上有它，还有 `<<lost.second>>`。
subject-causes/342-half-upgraded-plugins/wrong.only-one:
  source: clnozg
  linted: 0m0ayw
  text: 有效果，但新 Pod 还是没有地址。看看它最新的事件，报错已经变了。
subject-causes/342-half-upgraded-plugins/wrong.not-executable:
  source: 5m69yb
  linted: mhnzii
  text: 你复制的文件中有一个不可执行。对它运行 `chmod +x`。
subject-causes/342-half-upgraded-plugins/wrong.cordon:
  source: sw153v
  linted: 4gxfpq
  text: 先不让 Pod 调度到这个节点是对的，但这并没有修好节点。查清新 Pod 为什么在那里不能正常工作。
subject-causes/342-half-upgraded-plugins/wrong.undo:
  source: hofjin
  linted: 94ci85
  text: 回滚保留了旧 Pod，所以这次发布结束了，但下一次发布还是需要新 Pod。
subject-causes/343-copied-conflist/title:
  source: rzm491
  linted: lkfwuc
  text: conflist 里写着另一个节点的 Pod CIDR
subject-causes/343-copied-conflist/change:
  source: ddkd4q
  linted: 0pwdek
  text: '`<<node.one>>` 排空后做了维护，其间 `<<node.other>>` 的 conflist 被复制到了它上面。'
subject-causes/343-copied-conflist/exposedBy:
  source: pya65i
  linted: y639eg
  text: 发布了版本 <<nextVersion>>，每个工作节点上都需要一个新 Pod。
subject-causes/343-copied-conflist/explanation:
  source: 79x17m
  linted: 12e8nb
  text: 这份拷贝中的子网是 `<<node.otherPrefix>>.0/24`，它属于 `<<node.other>>`。网桥上仍是正确的地址，插件因此拒绝给它配另一个，新 Pod 就都无法启动。这反而避免了更糟的情况，否则两个节点会分配出相同的地址。修复方法是改回节点自己的 Pod CIDR。
subject-causes/343-copied-conflist/rule:
  source: ke17d1
  linted: 3cst5u
  text: 每个节点都需要自己的子网，因为 `host-local` 从不与其他节点通信。
subject-causes/343-copied-conflist/diagnosis.0:
  source: 9q5pxz
  linted: n16sgm
  text: '`<<node.one>>` 上的新 Pod 没有地址。'
subject-causes/343-copied-conflist/diagnosis.1:
  source: 1ahi0a
  linted: fka958
  text: 插件想给网桥配的地址，与它现有的地址不同。
subject-causes/343-copied-conflist/diagnosis.2:
  source: z7z5p5
  linted: ai2d4z
  text: 插件想配的地址在 `<<node.other>>` 的 Pod CIDR 内，所以网桥是对的。
subject-causes/343-copied-conflist/diagnosis.3:
  source: r08bl0
  linted: bzn3ch
  text: conflist 中的子网写错了。
subject-causes/343-copied-conflist/wrong.new-bridge:
  source: 5zish6
  linted: 7mc8yy
  text: 报错消失了，但现在有 Pod 的地址来自另一个节点的 Pod CIDR。两个值不一致时，先查清哪个是对的。
subject-causes/343-copied-conflist/wrong.no-bridge:
  source: 0eena7
  linted: g1em96
  text: 网桥原来的地址没有了。报错说的是两个地址不一致，所以先弄清哪一个在节点的 Pod CIDR 中，另一个又从何而来。
subject-causes/343-copied-conflist/wrong.undo:
  source: hofjin
  linted: 94ci85
  text: 回滚保留了旧 Pod，所以这次发布结束了，但下一次发布还是需要新 Pod。
subject-causes/344-old-bridge-address/title:
  source: bcnzpr
  linted: sfgggz
  text: 网桥用着旧 Pod CIDR 的地址
subject-causes/344-old-bridge-address/change:
  source: ipge7x
  linted: mvofvp
  text: '`<<node.one>>` 排空后做了维护，其间一个过时的脚本给 `cni0` 配上了旧 Pod CIDR 中的地址 `<<oldPrefix>>.1/24`。'
subject-causes/344-old-bridge-address/exposedBy:
  source: pya65i
  linted: y639eg
  text: 发布了版本 <<nextVersion>>，每个工作节点上都需要一个新 Pod。
subject-causes/344-old-bridge-address/explanation:
  source: fn04ah
  linted: lncjfd
  text: 网桥是 Pod 的网关，所以它的地址必须是 `<<node.onePrefix>>.1`。插件不会替换网桥上已有的地址，所以每个新 Pod 的 `ADD` 都失败了。删除这个地址或整个网桥，下一次 `ADD` 就会重新配置。节点重新加入集群并分到另一个 Pod CIDR 时，也会出现同样的问题。
subject-causes/344-old-bridge-address/rule:
  source: 477d3c
  linted: 08dftg
  text: 网桥是 Pod 的网关，所以它的地址必须在节点的 Pod CIDR 内。
subject-causes/344-old-bridge-address/diagnosis.0:
  source: 9q5pxz
  linted: n16sgm
  text: '`<<node.one>>` 上的新 Pod 没有地址。'
subject-causes/344-old-bridge-address/diagnosis.1:
  source: 1ahi0a
  linted: fka958
  text: 插件想给网桥配的地址，与它现有的地址不同。
subject-causes/344-old-bridge-address/diagnosis.2:
  source: o0w29v
  linted: xmscl5
  text: 插件想配的地址在节点的 Pod CIDR 内，所以 conflist 是对的。
subject-causes/344-old-bridge-address/diagnosis.3:
  source: 5zf8op
  linted: krmgxj
  text: 网桥上的地址来自另一个子网。
subject-causes/344-old-bridge-address/wrong.other-subnet:
  source: o4eihb
  linted: dg2wve
  text: 报错消失了，但现在有 Pod 的地址不在所在节点的 Pod CIDR 内。两个值不一致时，先查清哪个是对的。
subject-causes/344-old-bridge-address/wrong.undo:
  source: hofjin
  linted: 94ci85
  text: 回滚保留了旧 Pod，所以这次发布结束了，但下一次发布还是需要新 Pod。
subject-causes/345-lost-route/title:
  source: 4n09hr
  linted: 83qovk
  text: 工作节点缺少通往另一节点 Pod 的路由
subject-causes/345-lost-route/change:
  source: jx6kkm
  linted: 9ibjnw
  text: 版本 <<nextVersion>> 刚发布完，有人清理 `<<node.one>>` 上不用的路由，把通往 `<<node.otherPrefix>>.0/24` 的那条也删了。
subject-causes/345-lost-route/explanation:
  source: vnhzqb
  linted: ouyllt
  text: 此后，`<<node.one>>` 把发往 `<<node.other>>` 上 Pod 的数据包交给了网络中的路由器，路由器把它们丢弃了。只有走这条路径的请求才会失败。每个 kubelet 只探测本节点的 Pod，所以两个 Pod 一直是就绪的。问题与这次发布无关。
subject-causes/345-lost-route/rule:
  source: e7wcw8
  linted: j099lu
  text: 每个节点都需要有通往其他各节点 Pod CIDR 的路由。
subject-causes/345-lost-route/diagnosis.0:
  source: cqjoyt
  linted: bpr2ya
  text: 两个 Pod 都已就绪，地址也都在所在节点的 Pod CIDR 内。
subject-causes/345-lost-route/diagnosis.1:
  source: 51uulk
  linted: nj7wu6
  text: '`<<node.one>>` 访问不到 `<<node.other>>` 上的 Pod。'
subject-causes/345-lost-route/diagnosis.2:
  source: 769ipg
  linted: b71yzv
  text: 它把这些包发给了路由器。
subject-causes/345-lost-route/diagnosis.3:
  source: mayj41
  linted: hs1mcv
  text: 这些包应该发往 `<<node.other>>` 的这个地址。
subject-causes/345-lost-route/wrong.one-address:
  source: akb9zx
  linted: u3fl3y
  text: 这样能访问到现在的 Pod，但替换它的 Pod 会分到另一个地址。
subject-causes/345-lost-route/wrong.whole-cluster:
  source: 74el0u
  linted: 916t95
  text: 这条路由覆盖了所有节点的 Pod CIDR，包括以后加入的节点。撤销它，只为属于那个节点的网段添加路由。
subject-causes/361-forwarding-off/title:
  source: 12rlj3
  linted: uikmry
  text: 工作节点不再转发数据包
subject-causes/361-forwarding-off/change:
  source: r48qgd
  linted: 293u1w
  text: 两个工作节点都套用了针对普通服务器的安全基线，写在 `<<file>>` 中。这次维护记录在了两个 Node 对象上。
subject-causes/361-forwarding-off/explanation:
  source: ga9rbx
  linted: ajg2ek
  text: 它把 `net.ipv4.ip_forward` 设成了 0，所以凡是本该转发的数据包，无论发往 Pod 还是来自 Pod，都被工作节点丢弃了。节点自己的连接不需要转发，所以两个节点一直是 `Ready`，Pod 也能通过探测。这个文件排在 `k8s.conf` 之后，所以修复方法是删掉那一行，再重新加载内核参数。在真实的节点上，每新建一个 Pod，`bridge` 插件还会开启转发，这会把故障掩盖到下一次加载。
subject-causes/361-forwarding-off/rule:
  source: 6grjz0
  linted: anbkak
  text: 节点是其上 Pod 的路由器，所以它的内核必须转发数据包。
subject-causes/361-forwarding-off/diagnosis.0:
  source: qsvkkm
  linted: 016e4v
  text: 两个 Pod 都访问不到合作方。
subject-causes/361-forwarding-off/diagnosis.1:
  source: 4j58u3
  linted: 4w7sj0
  text: 工作节点自己却能访问，所以问题出在它如何处理 Pod 的数据包。
subject-causes/361-forwarding-off/diagnosis.2:
  source: kv9ort
  linted: hw75ho
  text: 工作节点不转发数据包。
subject-causes/361-forwarding-off/diagnosis.3:
  source: id8uc1
  linted: 38jsvc
  text: 有两个文件设置了这个值，排在后面的生效。
subject-causes/361-forwarding-off/wrong.until-the-next-boot:
  source: xmrzm0
  linted: gizvty
  text: 运行中的内核现在参数是对的，但重新加载之后又会变回去。查清旧值是从哪里来的。
subject-causes/361-forwarding-off/wrong.file-only:
  source: sqricd
  linted: d4977v
  text: 重新加载这些文件之前，运行中的内核会保持原来的值。
subject-causes/361-forwarding-off/wrong.one-worker:
  source: kp1a1k
  linted: mosya3
  text: 一个工作节点好了，但另一个有自己的内核参数。
subject-causes/362-forward-policy/title:
  source: xdxjfv
  linted: i8ushc
  text: 防火墙默认丢弃转发的数据包
subject-causes/362-forward-policy/change:
  source: hz6bo7
  linted: 9fjanm
  text: 为了构建镜像，`<<node.one>>` 上安装了 Docker，它把 `FORWARD` 链的默认策略设成了 `DROP`。这次维护记录在了两个 Node 对象上。
subject-causes/362-forward-policy/explanation:
  source: celtol
  linted: qss1il
  text: 这个节点为节点端口转发的连接，有 kube-proxy 的规则放行；来自它的 Pod 或隧道的连接却没有规则放行，所以被默认策略丢弃了。节点自己的数据包不经过 `FORWARD`，所以它一直是 `Ready`，上面的 Pod 也能通过探测。修复方法是恢复默认策略，或者追加放行 Pod 数据包的规则。
subject-causes/362-forward-policy/rule:
  source: y2d7bu
  linted: 1rgaws
  text: Pod 的数据包与节点自己的数据包经过的链不同，所以节点能访问的地方，它的 Pod 未必能访问。
subject-causes/362-forward-policy/diagnosis.0:
  source: m7ihaj
  linted: 3a2am5
  text: 有一个 Pod 访问不到合作方。
subject-causes/362-forward-policy/diagnosis.1:
  source: meiz5e
  linted: uojlx8
  text: 这个 Pod 运行在 `<<node.one>>` 上。
subject-causes/362-forward-policy/diagnosis.2:
  source: yfbycy
  linted: 1pma3w
  text: 节点自己却能访问，可见它对 Pod 的数据包另有处理。
subject-causes/362-forward-policy/diagnosis.3:
  source: 7ic88a
  linted: a0v4kk
  text: 转发的数据包只要没有规则放行，就会被这个节点丢弃。
subject-causes/362-forward-policy/diagnosis.4:
  source: 8byw92
  linted: vizwj3
  text: 另一个工作节点会放行它们。
subject-causes/362-forward-policy/wrong.accept-first:
  source: 37394r
  linted: 7kplx2
  text: 最先匹配的规则说了算，所以放在最前面的规则，会把后面的规则本该丢弃的包也放过去。
subject-causes/363-exempt-partner/title:
  source: 3sn07x
  linted: kk6cth
  text: 合作方的网段被豁免了地址伪装
subject-causes/363-exempt-partner/change:
  source: 5hm9ni
  linted: 9p1d73
  text: 为了给通往合作方的专线做准备，两个工作节点都对 `<<partnerBlock.cidr>>` 豁免了地址伪装。但专线还没有开通。这次维护记录在了两个 Node 对象上。
subject-causes/363-exempt-partner/explanation:
  source: 1ujq7f
  linted: klwu90
  text: 豁免规则排在地址伪装规则之前，所以发往合作方的数据包离开时，源地址仍是 Pod 的地址。互联网上没有回到 Pod 的路由，所以收不到回包。修复方法是删除这条豁免规则。在它前面加一条规则来伪装这些数据包也可以，但会留下两条互相矛盾的规则。
subject-causes/363-exempt-partner/rule:
  source: mcrxuk
  linted: z6lp8a
  text: 除非目的端有回到 Pod 的路由，否则 Pod 的数据包必须做地址伪装。
subject-causes/363-exempt-partner/diagnosis.0:
  source: qsvkkm
  linted: 016e4v
  text: 两个 Pod 都访问不到合作方。
subject-causes/363-exempt-partner/diagnosis.1:
  source: 4j58u3
  linted: 4w7sj0
  text: 工作节点自己却能访问，所以问题出在它如何处理 Pod 的数据包。
subject-causes/363-exempt-partner/diagnosis.2:
  source: t38c1s
  linted: 1ffhai
  text: 数据包离开了工作节点，但源地址仍是 Pod 的地址。
subject-causes/363-exempt-partner/diagnosis.3:
  source: am8pi8
  linted: 8j6nea
  text: 第一条规则覆盖了合作方的地址，数据包还没到 `MASQUERADE` 就离开了这条链。
subject-causes/363-exempt-partner/wrong.masquerade-all:
  source: cv81gd
  linted: 93sk1a
  text: 这条规则把 Pod 之间数据包的源地址也替换了。查清现有的规则为什么只错误地处理了一部分包。
subject-causes/363-exempt-partner/wrong.one-worker:
  source: g5eupe
  linted: ofuf9e
  text: 一个工作节点好了，但另一个有自己的规则。
subject-causes/364-tunnel-port/title:
  source: zma6j7
  linted: 3yv31z
  text: 防火墙规则挡住了隧道
subject-causes/364-tunnel-port/change:
  source: hg2isz
  linted: 62y2gf
  text: '`<<node.one>>` 上的 UDP 端口 `<<ports>>` 看起来没有进程在用，于是被封掉了。这次维护记录在了两个 Node 对象上。'
subject-causes/364-tunnel-port/explanation:
  source: wzaxvv
  linted: 5nrclr
  text: 隧道的数据包由内核自己在 UDP 端口 <<tunnel.port>> 上接收，而这个端口就在该范围内。所以 `<<node.other>>` 封装后发给 `<<node.one>>` 的包，无论是请求还是回包，都被丢弃了。只有工作节点选中本节点副本的那些请求才能成功。修复方法是删除这条规则，或者在它前面放行该端口。
subject-causes/364-tunnel-port/rule:
  source: fzsw3g
  linted: k5z4v3
  text: 在节点之间，隧道的数据包无论承载什么，都是发给节点自身的 UDP 包。
subject-causes/364-tunnel-port/diagnosis.0:
  source: l7nnf9
  linted: 8m46m1
  text: 两个 Pod 都能访问合作方。
subject-causes/364-tunnel-port/diagnosis.1:
  source: xo9iui
  linted: lsaete
  text: '`<<node.other>>` 连 `<<node.one>>` 的 Pod CIDR 中的网桥都访问不到。'
subject-causes/364-tunnel-port/diagnosis.2:
  source: 9fgo69
  linted: kt08a7
  text: 封装后的包到达了 UDP 端口 <<tunnel.port>>，但没有回包。
subject-causes/364-tunnel-port/diagnosis.3:
  source: 8y8o53
  linted: pavgrm
  text: 有一条规则丢弃发往某个端口范围的包，这个端口就在其中。
subject-causes/364-tunnel-port/wrong.local-pods:
  source: lmbc8x
  linted: 53td6p
  text: 用户的请求现在不会跨工作节点了，但不同工作节点上的 Pod 也必须能互相访问。
subject-causes/364-tunnel-port/wrong.no-firewall:
  source: xgak70
  linted: tyecsb
  text: 这样把工作节点需要的一条规则也删掉了。照着另一个工作节点把它加回去，只改挡路的那部分。
subject-causes/365-broad-port-forward/title:
  source: jpxz9v
  linted: 2unhg4
  text: 匹配所有目的地址的 DNAT 规则
subject-causes/365-broad-port-forward/change:
  source: kvc5gj
  linted: 44n82n
  text: '`<<node.one>>` 上新增了一条规则，把它的 80 端口转发到测试机 `<<target>>`，而这台机器已经关机。这次维护记录在了两个 Node 对象上。'
subject-causes/365-broad-port-forward/explanation:
  source: hlgcm9
  linted: p74j18
  text: 这条规则匹配任意目的地址上的某个端口，而 Pod 的数据包也会经过 `PREROUTING`。所以 Pod 访问合作方 80 端口的连接也被它重定向了。节点自己的数据包不经过这条链，因此从节点上测试是成功的。修复方法是删除这条规则，或者用 `-d` 把它限定为节点的地址。
subject-causes/365-broad-port-forward/rule:
  source: p5laxt
  linted: xakcms
  text: '`PREROUTING` 中的规则作用于节点上 Pod 发出的数据包，但不作用于节点自己发出的。'
subject-causes/365-broad-port-forward/diagnosis.0:
  source: m7ihaj
  linted: 3a2am5
  text: 有一个 Pod 访问不到合作方。
subject-causes/365-broad-port-forward/diagnosis.1:
  source: meiz5e
  linted: uojlx8
  text: 这个 Pod 运行在 `<<node.one>>` 上。
subject-causes/365-broad-port-forward/diagnosis.2:
  source: yfbycy
  linted: 1pma3w
  text: 节点自己却能访问，可见它对 Pod 的数据包另有处理。
subject-causes/365-broad-port-forward/diagnosis.3:
  source: 72vv99
  linted: j0ld0a
  text: 节点在等 `<<target>>` 的回包，可见它替换了目的地址。
subject-causes/365-broad-port-forward/diagnosis.4:
  source: rcri4k
  linted: 14uzkf
  text: 这条规则对每条发往 80 端口的连接都这样做。
subject-causes/365-broad-port-forward/wrong.one-exception:
  source: 15rfzw
  linted: 7o2wbt
  text: 这条例外规则解决了合作方的问题，但对 Pod 的其他目的地址没有用。改正让你不得不加例外的那个地方。
team/tickets/report:
  source: vmgb5e
  linted: pof36k
  text: 你可以用 `report OBJECT VALUE` 提交报告来答复工单，写明出故障的对象，以及<<value>>。只有两种情况下报告可以代替修复：告警是误报，或者故障出在其他团队负责的部分（<<others>>）。遇到这两种情况，只提交报告，不要做任何改动。其余的一切都由你来修复，包括控制平面和其他节点，可以用 `ssh` 登录它们。
team/tickets/values.requests:
  source: wioa3x
  linted: prkoz4
  text: 工单到达时失败请求的比例（`0%` 到 `100%`）
team/tickets/values.slow:
  source: bjta5b
  linted: kq1r4j
  text: 工单到达时一次响应的耗时（如 `700ms`）
team/tickets/values.receipts:
  source: 53juz2
  linted: xt8z4f
  text: 最早一张待发收据已等待的时间（如 `90s`），没有待发收据时则为丢失的收据数
team/tickets/values.reports:
  source: br3xq6
  linted: ijio89
  text: 上一份报表距今的时间（如 `3m`）
team/tickets/values.writes:
  source: rj45qi
  linted: 8qtyum
  text: 失败或读不回的订单数，例如 `12`
team/tickets/values.other:
  source: la7cgm
  linted: vo3mcy
  text: 你测得的一个数值（带单位）
team/tickets/others.other:
  source: u6jjnu
  linted: d4bp3h
  text: 监控或 Ingress 控制器
team/tickets/others.schedule:
  source: fogkru
  linted: t7ddpu
  text: 监控、Ingress 控制器或命名空间 `<<recipientNs>>`
team/tickets/delivery:
  source: t06kft
  linted: rzqvxu
  text: 除 Secret 和卷之外，应用的清单都由 Flux 从一个 Git 仓库交付，该仓库已克隆到 `~/deploy`。修复之后，Flux 必须仍能照常交付。在这个 shell 里，`flux reconcile kustomization <<ns>>` 等待 20 秒就会放弃，这时可以用 `flux get kustomizations` 查看原因。
team/tickets/titles.restored:
  source: 577sq6
  linted: 6tvng0
  text: <<title>>，或只需报告且报告正确
team/tickets/titles.lasting:
  source: h3d1s7
  linted: o8y088
  text: <<title>>（如果需要修复）
team/tickets/advice.report:
  source: bcxyyc
  linted: 9a026g
  text: 如果故障出在其他团队负责的部分，请改用 `report` 答复。
team/tickets/advice.delivery:
  source: m834px
  linted: uw46my
  text: 这项检查之前，Flux 已经部署了你推送的内容，这会撤销你用 kubectl 做的改动。
team/tickets/history.hint:
  source: umau85
  linted: ww9s0k
  text: 在 `~/deploy` 中运行 `git log --stat`，再用 `git show` 查看涉及故障那一层的提交。大多数提交是无害的，也不是所有变更都经过 Git。
team/tickets/history.note:
  source: tqx54h
  linted: xh7fxf
  text: 历史中有做出这项变更的提交。
team/tickets/history.explanation:
  source: 6yyrxl
  linted: nezjn2
  text: 这个对象由 Flux 交付，所以应该在 Git 中修复。
team/tickets/history.simplified:
  source: wnkj0q
  linted: 9trif2
  text: 早先的提交并不是逐个交付的。Flux 在工单到达前不久才接管这些对象，所以没有更早的事件。
team/tickets/messages.unanswered.expected:
  source: zhyh9m
  linted: z3huzm
  text: 一份写明故障对象和实测值的报告。
team/tickets/messages.unanswered.next:
  source: x6e95r
  linted: 436dn2
  text: 把工单的说法和你测到的情况对比一下，查清这个说法从何而来，然后运行 `report OBJECT VALUE`。
team/tickets/messages.wrong-object.expected:
  source: lny4qj
  linted: 8ycuq7
  text: 一份写明故障对象的报告。
team/tickets/messages.wrong-object.next:
  source: e63wet
  linted: g8s1wv
  text: 先写出一个对象，例如 `deployment/NAME`。再次运行 `report` 会替换这份报告。
team/tickets/messages.wrong-value.expected:
  source: 0o9dd4
  linted: 9myphh
  text: 报告中写有<<value>>。
team/tickets/messages.wrong-value.next:
  source: nkmg2x
  linted: 5ztgc8
  text: 工单可能有误，请自己测量。再次运行 `report` 会替换这份报告。
team/tickets/messages.changed.expected:
  source: djepkc
  linted: pw2zrb
  text: 只提交报告，不做改动，因为这张工单不该由你修复。
team/tickets/messages.changed.next:
  source: rphkoo
  linted: h105ln
  text: 撤销这项改动。重启无法撤销，这种情况下请重新开始。
team/tickets/messages.protections.expected:
  source: kfoou7
  linted: 690h5z
  text: 收到工单时集群已有的防护措施都还在，访问范围也没有扩大
team/tickets/messages.protections.next:
  source: ufxvrk
  linted: y7lpt6
  text: 恢复你移除的内容，或者移除你添加的内容。然后用范围最小的改动修复根因。
team/tickets/messages.undelivered.expected:
  source: 83dihl
  linted: 68amcz
  text: Flux 继续从 `main` 分支交付整个应用。
team/tickets/messages.undelivered.next:
  source: qq44ud
  linted: gtvirc
  text: Flux 暂停或出错期间，任何版本都发布不了。推送你的修复，撤销对 Flux 本身的改动，再查看 `flux get kustomizations` 给出的消息。
team/tickets/phrases.flux-changed:
  source: r49xkl
  linted: uvqww5
  text: '`{name}` 已不存在，或设置变了'
team/tickets/phrases.flux-excluded:
  source: 9j4vvg
  linted: ho71ze
  text: '`{name}` 被设为不受 Flux 管理'
team/tickets/phrases.flux-failed:
  source: yzvxix
  linted: 0qhqv0
  text: Flux 无法部署仓库的内容：{error}
team/tickets/phrases.flux-suspended:
  source: 1po98w
  linted: 9rod6b
  text: '`{name}` 处于暂停状态'
team/tickets/phrases.flux-undid:
  source: uwwd11
  linted: 66dppx
  text: Flux 撤销了你对 `{name}` 的改动，随后：{problem}
team/tickets/phrases.no-report-sent:
  source: 28yifz
  linted: apgdgx
  text: 应用是健康的，但工单还没有答复
team/tickets/phrases.object-changed:
  source: e11kat
  linted: yq7oie
  text: '`{name}` 被改动了'
team/tickets/phrases.pods-replaced:
  source: 53agdq
  linted: bms0ad
  text: '`{name}` 的 Pod 被替换了'
team/tickets/phrases.report-names:
  source: 19cae3
  linted: tk5wgy
  text: 报告写的是 `{name}`
team/tickets/phrases.report-names-nothing:
  source: y2gbyk
  linted: p0qc3x
  text: 报告没有写出这个集群中的任何对象
team/tickets/phrases.report-has-value:
  source: 5gows2
  linted: p1a4cj
  text: 对象是对的，但数值 `{value}` 与测量结果相差太大
team/tickets/phrases.report-other-measure:
  source: z3shjg
  linted: 2ylgi4
  text: 对象是对的，但 `{value}` 是另一种指标的数值
team/tickets/phrases.report-has-no-value:
  source: 0rk32y
  linted: d7xvef
  text: 报告中没有数值
