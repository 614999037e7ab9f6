crash-the-leader/task:
  source: wpvvhe
  linted: 3fs2jw
  text: |-
    # 试着弄丢一次写入

    `etcd-1` 已停止，它的 Raft 日志缺少最后一次写入。**让它在追上日志之前参加领导者选举**。然后**读取 `teapots`**：这次写入丢了吗？
crash-the-leader/level.comments.leader:
  source: yq8x4w
  linted: 895jb2
  text: 找出领导者。etcd-1 的地址以 .201 结尾
crash-the-leader/level.cue:
  source: 2rsjvi
  linted: klxupn
  text: 点击成员即可停止或启动它。
crash-the-leader/level.learned:
  source: psxzqf
  linted: h9vfc0
  text: '**Raft**。成员不会投票给日志比自己落后的候选者。新领导者再通过日志复制补齐其他成员，所以已确认的写入不会丢失。可是，被隔离的成员会返回什么？'
crash-the-leader/checks.stopped.title:
  source: 68m21s
  linted: pe8htv
  text: '`etcd-1` 落后时，集群失去领导者'
crash-the-leader/checks.stopped.proves:
  source: f1lutu
  linted: 0gvdea
  text: 任何成员都可以停掉，领导者也不例外。
crash-the-leader/checks.majority.title:
  source: 1iuves
  linted: rwtmh2
  text: 多数派能选出新领导者
crash-the-leader/checks.majority.proves:
  source: 7dn89j
  linted: 40r09g
  text: 赢得选举需要全部成员中过半数的选票。
crash-the-leader/checks.read.title:
  source: p0dkb8
  linted: tmhmmj
  text: 选举后读取这个键
crash-the-leader/checks.read.proves:
  source: 89ny3o
  linted: r82e7p
  text: 已确认的写入不会随领导者一起消失。
crash-the-leader/messages.stopped.expected:
  source: wgcofd
  linted: j9l3f7
  text: 领导者已停止
crash-the-leader/messages.stopped.observed:
  source: qdk5fl
  linted: z9fvmk
  text: 它仍在运行
crash-the-leader/messages.stopped.happened:
  source: f9k0ga
  linted: b5knd0
  text: 只要还能收到领导者的心跳，跟随者就不会发起选举。
crash-the-leader/messages.stopped.next:
  source: az5ti5
  linted: ow16sh
  text: 心跳是哪个成员发的？
crash-the-leader/messages.caught-up.expected:
  source: a7kxdr
  linted: sp0qaw
  text: 在 etcd-1 落后时进行选举
crash-the-leader/messages.caught-up.observed:
  source: if102f
  linted: pudh32
  text: 它启动时领导者还在运行
crash-the-leader/messages.caught-up.happened:
  source: j0jc4d
  linted: qbdb9c
  text: 领导者还在运行，日志复制会给 `etcd-1` 补上缺少的日志条目，所以不存在丢失写入的风险。
crash-the-leader/messages.caught-up.next:
  source: xtjvql
  linted: lsdzcw
  text: 重新开始。启动 `etcd-1` 之前要先做什么？
crash-the-leader/messages.follower.expected:
  source: wgcofd
  linted: j9l3f7
  text: 领导者已停止
crash-the-leader/messages.follower.observed:
  source: yyubvj
  linted: '344e25'
  text: 停掉的是跟随者
crash-the-leader/messages.follower.happened:
  source: z0zppd
  linted: fc2eqw
  text: '`{name}` 只是跟随者。'
crash-the-leader/messages.follower.next:
  source: 3v3l7v
  linted: ihvphl
  text: 重新启动它。哪个成员是领导者？
crash-the-leader/messages.majority.expected:
  source: 4wdfm3
  linted: jv6c9i
  text: 两个运行中的成员
crash-the-leader/messages.majority.observed:
  source: orw3pw
  linted: jp7nbx
  text: 凑不齐多数派
crash-the-leader/messages.majority.happened:
  source: hjbar0
  linted: 4vdedc
  text: 选举需要两票，所以 etcd 没有领导者。
crash-the-leader/messages.majority.next:
  source: 2xu2ru
  linted: nsw9an
  text: 哪个成员能投出第二票？
crash-the-leader/messages.read.expected:
  source: t6df27
  linted: 7dr9m3
  text: 在新领导者当选后读取一次
crash-the-leader/messages.read.observed:
  source: d4gjjx
  linted: ib6zv8
  text: 没有写入
crash-the-leader/messages.read.happened:
  source: br4nug
  linted: 1pjihe
  text: 运行的成员重新达到了法定人数，但 `etcd-1` 加入时日志较短，所以无法赢得这次选举。
crash-the-leader/messages.read.next:
  source: 9sip31
  linted: vkvq69
  text: 读取这个键。
crash-the-leader/messages.no-leader.expected:
  source: t6df27
  linted: 7dr9m3
  text: 在新领导者当选后读取一次
crash-the-leader/messages.no-leader.observed:
  source: viz2r7
  linted: 9a7kew
  text: 读取失败
crash-the-leader/messages.no-leader.happened:
  source: emyj94
  linted: jet1zw
  text: 成员还没有选出领导者，所以读取失败了。
crash-the-leader/messages.no-leader.next:
  source: ff4p1i
  linted: v9n8rb
  text: 等选举结束（`sleep 10`），再读一次。
crash-the-leader/messages.overwritten.expected:
  source: 1p27dn
  linted: 5ey29p
  text: 最后一次写入的值
crash-the-leader/messages.overwritten.observed:
  source: nmfw9a
  linted: ydacrb
  text: 读取之前库存被改过
crash-the-leader/messages.overwritten.happened:
  source: i576e3
  linted: n2nb7m
  text: 你修改了这个键，读取结果已无法说明之前的写入是否还在。
crash-the-leader/messages.overwritten.next:
  source: 0804fv
  linted: 59mp8u
  text: 重新开始，这次只读不写。
crash-the-leader/messages.local.expected:
  source: t6df27
  linted: 7dr9m3
  text: 在新领导者当选后读取一次
crash-the-leader/messages.local.observed:
  source: x9vf74
  linted: 7tk1r6
  text: 某个成员自己的那份数据
crash-the-leader/messages.local.happened:
  source: 9ho51j
  linted: aeddfe
  text: 这次串行读只返回了一个成员自己的那份数据，看不出新领导者保留了什么。
crash-the-leader/messages.local.next:
  source: ff4p1i
  linted: v9n8rb
  text: 等选举结束（`sleep 10`），再读一次。
crash-the-leader/messages.unreached.expected:
  source: t6df27
  linted: 7dr9m3
  text: 在新领导者当选后读取一次
crash-the-leader/messages.unreached.observed:
  source: epvh5d
  linted: tkxdwr
  text: 没有成员响应
crash-the-leader/messages.unreached.happened:
  source: 1tczyj
  linted: hnt49l
  text: 这个请求没有到达任何运行中的成员。
crash-the-leader/messages.unreached.next:
  source: tbeyx3
  linted: 0p9g1i
  text: 检查 `--endpoints`，或者去掉它。
crash-the-leader/messages.other-key.expected:
  source: t6df27
  linted: 7dr9m3
  text: 在新领导者当选后读取一次
crash-the-leader/messages.other-key.observed:
  source: d4gjjx
  linted: ib6zv8
  text: 没有写入
crash-the-leader/messages.other-key.happened:
  source: umjvnb
  linted: k4yidr
  text: 这条命令既没有读取也没有写入 `teapots` 的值。
crash-the-leader/messages.other-key.next:
  source: mo8fue
  linted: gafz26
  text: 检查子命令和键名。
crash-the-leader/messages.back.expected:
  source: wgcofd
  linted: j9l3f7
  text: 领导者已停止
crash-the-leader/messages.back.observed:
  source: zvmfqv
  linted: hwm75h
  text: 它又在运行了
crash-the-leader/messages.back.happened:
  source: 07g85n
  linted: xw33wt
  text: 这个成员已经恢复，所以选举用不到 `etcd-1`。
crash-the-leader/messages.back.next:
  source: hy128u
  linted: 5q29td
  text: 停止领导者，并让它保持停止。
crash-the-leader/messages.stepped-down.expected:
  source: wgcofd
  linted: j9l3f7
  text: 领导者已停止
crash-the-leader/messages.stepped-down.observed:
  source: 94brod
  linted: dflvu3
  text: 它已经卸任
crash-the-leader/messages.stepped-down.happened:
  source: ebn5jx
  linted: 0khvr3
  text: '`{name}` 失去了多数派，所以早已卸任。'
crash-the-leader/messages.stepped-down.next:
  source: mqn1tj
  linted: jh8s3m
  text: 重新开始，先停止领导者。
crash-the-leader/hints.0:
  source: dijpmj
  linted: rpb59k
  text: 先停止领导者 `etcd-2`，等待 5 秒，然后再启动 `etcd-1`。选举结束后，运行 `etcdctl get teapots`。
crash-the-leader/simplified.0:
  source: 2oisj0
  linted: apvy8n
  text: 这里放慢了选举。默认情况下，1 到 2 秒后就会发起选举。
crash-the-leader/simplified.1:
  source: p1gp1h
  linted: hpae1i
  text: 领导者正常停止时，会把领导权交给一个跟随者；新领导者如果得不到多数派支持，几秒内就会退位。在它退位之前启动 `etcd-1`，本关也算通过，但这时 `etcd-1` 不经选举就会追上进度。
patch-night/task:
  source: d2l78d
  linted: 9gokcw
  text: |-
    # 连夜打补丁

    每次停止 `etcd-2` 打补丁，etcd 就无法写入。**查明原因并修复**。然后**停止 `etcd-2`**，并**把 `teapots` 设为 0**。
patch-night/level.cue:
  source: 720gin
  linted: 9mkklu
  text: 按回车，检查各成员是否健康。
patch-night/level.learned:
  source: 5lrio1
  linted: ra0r3q
  text: '**奇数个成员**。计算多数派时，已停止的成员也算在内。四个成员的法定人数是三，和三个成员一样只能容忍一个故障，所以应部署三个或五个。'
patch-night/steps.spare:
  source: bi0y3c
  linted: jfdhq6
  text: 每次停止 `etcd-2` 打补丁，etcd 就无法写入，可三台机器里明明还有两台在运行。**查明原因并修复**。
patch-night/steps.stopped:
  source: jn7w7z
  linted: 2w8bh2
  text: 成员数又是奇数了。**停止 `etcd-2` 上的 etcd**，准备打补丁。
patch-night/steps.sold:
  source: nqo8t5
  linted: 90luw5
  text: 证明 etcd 仍能写入：**把 `teapots` 设为 0**。
patch-night/checks.spare.title:
  source: fcwr5m
  linted: 7sng6n
  text: etcd 保留正常的成员，并能容忍一个成员故障
patch-night/checks.spare.proves:
  source: 0d3rtb
  linted: fpfb8h
  text: 两个成员在运行，总数是三个时构成多数派，总数是四个时就不够。
patch-night/checks.stopped.title:
  source: eegxqu
  linted: y7272i
  text: '`etcd-2` 已停止'
patch-night/checks.stopped.proves:
  source: k9pqk0
  linted: ew6zag
  text: '`etcd-2` 停止后，另外两个成员仍能达到法定人数。'
patch-night/checks.sold.title:
  source: nhfmcy
  linted: 1107r4
  text: 它停止后，写入仍得到确认
patch-night/checks.sold.proves:
  source: 0dahic
  linted: odxldm
  text: 写入不会等待已停止的成员。
patch-night/messages.spare.expected:
  source: qutbu0
  linted: u32ew1
  text: 没有 etcd-2 也能构成多数派
patch-night/messages.spare.observed:
  source: 120k7h
  linted: 9ltqfx
  text: 没有
patch-night/messages.spare.happened:
  source: utka8n
  linted: 9keyzw
  text: 三台机器都在运行，可 etcd 一台也少不了。
patch-night/messages.spare.next:
  source: jdy8v3
  linted: 8ya6wt
  text: etcd 自己报告的集群是什么样的？
patch-night/messages.ghost.expected:
  source: qutbu0
  linted: u32ew1
  text: 没有 etcd-2 也能构成多数派
patch-night/messages.ghost.observed:
  source: 120k7h
  linted: 9ltqfx
  text: 没有
patch-night/messages.ghost.happened:
  source: 8vre42
  linted: 1f051m
  text: etcd 根据这份列表计算法定人数。
patch-night/messages.ghost.next:
  source: rt8y9n
  linted: n7denr
  text: 列表与正在运行的机器对得上吗？
patch-night/messages.bad-id.expected:
  source: qutbu0
  linted: u32ew1
  text: 没有 etcd-2 也能构成多数派
patch-night/messages.bad-id.observed:
  source: 120k7h
  linted: 9ltqfx
  text: 没有
patch-night/messages.bad-id.happened:
  source: vkycz2
  linted: wv7sr6
  text: 什么都没变，因为 `etcdctl` 只认准确的成员 ID，不认名称。
patch-night/messages.bad-id.next:
  source: 4eirk2
  linted: 6pxaoc
  text: 执行 `etcdctl member list`，每行开头就是 ID。
patch-night/messages.no-quorum.expected:
  source: qutbu0
  linted: u32ew1
  text: 没有 etcd-2 也能构成多数派
patch-night/messages.no-quorum.observed:
  source: 120k7h
  linted: 9ltqfx
  text: 没有
patch-night/messages.no-quorum.happened:
  source: yl6w9s
  linted: 7qfrnn
  text: 列表中的成员凑不够多数派，etcd 就无法写入，连成员列表也改不了。
patch-night/messages.no-quorum.next:
  source: s5aikj
  linted: fctm2b
  text: 重新启动已停止的成员。
patch-night/messages.removed.expected:
  source: 3bxf40
  linted: wle26k
  text: etcd-1、etcd-2 和 etcd-3 都在成员列表中
patch-night/messages.removed.observed:
  source: 4jesrx
  linted: 5iwrhh
  text: 其中一个被移除了
patch-night/messages.removed.happened:
  source: th22kr
  linted: wwztg4
  text: 三个正常成员中有一个被移除了。
patch-night/messages.removed.next:
  source: jglttc
  linted: xspcp3
  text: 成员移除后会永久关闭，只能重新开始。
patch-night/messages.stopped.expected:
  source: 3h5n1w
  linted: 11vkdq
  text: etcd-2 已停止
patch-night/messages.stopped.observed:
  source: qdk5fl
  linted: z9fvmk
  text: 它仍在运行
patch-night/messages.stopped.happened:
  source: i01u7z
  linted: ai8c1g
  text: 列表里只剩三个成员，所以有两个就又能构成多数派了。
patch-night/messages.stopped.next:
  source: q9vtxp
  linted: ztzczu
  text: 停止 `etcd-2` 上的 etcd。
patch-night/messages.sold.expected:
  source: iz3vyf
  linted: 61q52v
  text: etcd-2 停止期间有写入得到确认
patch-night/messages.sold.observed:
  source: 20l025
  linted: z0vcvm
  text: 没有这样的写入
patch-night/messages.sold.happened:
  source: 7f1xco
  linted: 7jxh4c
  text: '`etcd-2` 已停止，另外两个成员构成多数派。'
patch-night/messages.sold.next:
  source: fcus11
  linted: ipuin7
  text: 现在写入这个键。
patch-night/messages.miscounted.expected:
  source: jrgiwx
  linted: qkpifu
  text: 库存为 0
patch-night/messages.miscounted.observed:
  source: q1zkrs
  linted: kxnpwa
  text: 是别的值
patch-night/messages.miscounted.happened:
  source: sg3424
  linted: 3ycocj
  text: etcd 确认了写入，但值不是 0。
patch-night/messages.miscounted.next:
  source: e2qkbw
  linted: 9d0fki
  text: 再写一次。
patch-night/messages.other.expected:
  source: 3h5n1w
  linted: 11vkdq
  text: etcd-2 已停止
patch-night/messages.other.observed:
  source: 0eq5s9
  linted: qc978p
  text: 停止的是 {name}
patch-night/messages.other.happened:
  source: wckmoc
  linted: xbu5gf
  text: '`{name}` 已经停止，再停止 `etcd-2` 就凑不够多数派了。'
patch-night/messages.other.next:
  source: 2az4ov
  linted: trxpmz
  text: 先重新启动 `{name}`。
patch-night/messages.timed-out.expected:
  source: 3zwsuv
  linted: i3hhgo
  text: 写入得到确认
patch-night/messages.timed-out.observed:
  source: q39498
  linted: a3tq11
  text: 写入超时
patch-night/messages.timed-out.happened:
  source: derqpq
  linted: q30tux
  text: 这次写入在领导者选举期间超时了，但仍可能提交。
patch-night/messages.timed-out.next:
  source: insu0f
  linted: 63a8lz
  text: 等选举结束（`sleep 10`），再写一次。
patch-night/messages.unreached.expected:
  source: iz3vyf
  linted: 61q52v
  text: etcd-2 停止期间有写入得到确认
patch-night/messages.unreached.observed:
  source: epvh5d
  linted: tkxdwr
  text: 没有成员响应
patch-night/messages.unreached.happened:
  source: 1tczyj
  linted: hnt49l
  text: 这个请求没有到达任何运行中的成员。
patch-night/messages.unreached.next:
  source: tbeyx3
  linted: 0p9g1i
  text: 检查 `--endpoints`，或者去掉它。
patch-night/messages.other-key.expected:
  source: iz3vyf
  linted: 61q52v
  text: etcd-2 停止期间有写入得到确认
patch-night/messages.other-key.observed:
  source: d4gjjx
  linted: ib6zv8
  text: 没有写入
patch-night/messages.other-key.happened:
  source: umjvnb
  linted: k4yidr
  text: 这条命令既没有读取也没有写入 `teapots` 的值。
patch-night/messages.other-key.next:
  source: mo8fue
  linted: gafz26
  text: 检查子命令和键名。
patch-night/messages.added.expected:
  source: qutbu0
  linted: u32ew1
  text: 没有 etcd-2 也能构成多数派
patch-night/messages.added.observed:
  source: 120k7h
  linted: 9ltqfx
  text: 没有
patch-night/messages.added.happened:
  source: 7waj86
  linted: h3stwu
  text: 计算多数派时，新添加的成员也算在内，但没有机器在运行它。
patch-night/messages.added.next:
  source: 56gxl6
  linted: odvehr
  text: 成员列表和正在运行的机器对得上吗？
patch-night/hints.0:
  source: kpk0iz
  linted: grodnz
  text: 执行 `etcdctl member list -w table`，查看 STATUS 列。
patch-night/hints.1:
  source: g4pflr
  linted: o3fzqq
  text: 用 `etcdctl member remove ID` 移除 `unstarted` 的成员，然后运行 `ssh etcd-2 systemctl stop etcd` 和 `etcdctl put teapots 0`。
patch-night/simplified.0:
  source: iop6kk
  linted: innjf8
  text: 添加新成员时加上 `--learner`，在提升之前它就不计入多数派。
restore-a-snapshot/task:
  source: k8g9pi
  linted: zwppwc
  text: |-
    # 找回被删除的应用

    清理脚本删掉了 Deployment `shop` 和它的 ConfigMap `prices`，而且没有清单可用。好在节点 `control-plane` 每晚都会把 etcd 的快照保存到 `/backups`。etcd 唯一的成员就以静态 Pod 的形式运行在这个节点上。

    用 `ssh control-plane` 登录。在仍包含这两个对象的快照中找出最新的一份，用它恢复，同时把修订号调高十亿。

    控制平面大约需要半分钟才能恢复。完成标准：`kubectl get deployment shop` 显示有一个就绪的副本。
restore-a-snapshot/steps.later:
  source: 9dsnny
  linted: ucbvko
  text: 脚本误删了应用 `shop`。你准备用删除之前的 etcd 快照来恢复。
restore-a-snapshot/steps.serving, restored, revision:
  source: xz81ms
  linted: 95yrfb
  text: |-
    脚本误删了 Deployment `shop` 和 ConfigMap `prices`。在 `control-plane` 上停掉 etcd 和 API 服务器的静态 Pod，找出两个对象都在的最新快照并恢复（`etcdutl`、`--bump-revision=1000000000`），再启动它们。

    `ssh control-plane ls /backups`
restore-a-snapshot/predictions.later.ask:
  source: 479l4q
  linted: yb0moe
  text: ConfigMap `holidays` 是在那次删除之后创建的。恢复快照后，它会怎样？
restore-a-snapshot/predictions.later.options.kept:
  source: d5nha9
  linted: 06a4n7
  text: 保留下来，与恢复的对象并存
restore-a-snapshot/predictions.later.options.gone:
  source: pfw39f
  linted: blgfnp
  text: 消失
restore-a-snapshot/checks.later.title:
  source: u0lgn1
  linted: i5nr1w
  text: 预测：后来创建的 ConfigMap
restore-a-snapshot/checks.later.proves:
  source: xy6sm1
  linted: lmv7yg
  text: 恢复会替换 etcd 的全部数据，不做任何合并。
restore-a-snapshot/checks.restored.title:
  source: wufx38
  linted: r7oip1
  text: shop 及其最新的价格已恢复
restore-a-snapshot/checks.restored.proves:
  source: n6rpo9
  linted: jr8o6e
  text: etcd 从快照启动，其他组件随后让集群与快照保持一致。
restore-a-snapshot/checks.revision.title:
  source: jnilr0
  linted: ayqw79
  text: 修订号大于十亿
restore-a-snapshot/checks.revision.proves:
  source: baa7jj
  linted: uczrkp
  text: 组件不会误以为自己缓存的对象比 etcd 中的更新。
restore-a-snapshot/checks.serving.title:
  source: 7blue5
  linted: qwb2uj
  text: 结束时 API 服务器和 etcd 都在运行
restore-a-snapshot/checks.serving.proves:
  source: pl1a9i
  linted: gypuv4
  text: 集群又能接受变更了。
restore-a-snapshot/messages.later/kept.expected:
  source: 5tcxqw
  linted: pwe5fw
  text: 它会消失
restore-a-snapshot/messages.later/kept.observed:
  source: h3v0et
  linted: d91f3j
  text: 你预测它会保留
restore-a-snapshot/messages.later/kept.next:
  source: wl1k43
  linted: gjhfl0
  text: etcd 启动时只有快照里的数据。在恢复前后各执行一次 `kubectl get configmaps`。
restore-a-snapshot/messages.restored.expected:
  source: bsdepn
  linted: hbe315
  text: shop 和 prices 与快照中保存的一致
restore-a-snapshot/messages.restored.happened:
  source: yf5tnu
  linted: m6sjz1
  text: 原来的 `shop` 和 `prices` 没有全部恢复。
restore-a-snapshot/messages.restored.next:
  source: o6nbta
  linted: mchky4
  text: 在节点上用 `grep -l` 搜索哪些快照含有对象的键，再检查 `etcd.yaml` 中的 `etcd-data` 卷指向哪个目录。
restore-a-snapshot/messages.restored/wrong-snapshot.expected:
  source: tb7wj3
  linted: bllpq4
  text: 同时包含两个对象的快照
restore-a-snapshot/messages.restored/wrong-snapshot.observed:
  source: cm4s3w
  linted: w017b1
  text: 恢复的快照至少缺一个
restore-a-snapshot/messages.restored/wrong-snapshot.happened:
  source: 6s4yo8
  linted: evevu6
  text: etcd 恢复所用的快照里缺少 `shop` 或 `prices`。
restore-a-snapshot/messages.restored/wrong-snapshot.next:
  source: yezwhk
  linted: ohoqlc
  text: 在节点上用 `grep -l` 在各个快照中搜索对象的键，然后重新恢复。
restore-a-snapshot/messages.restored/newest.expected:
  source: gpgwn4
  linted: 2we6jj
  text: 删除前最后一版的价格
restore-a-snapshot/messages.restored/newest.observed:
  source: jrvkey
  linted: w7gepi
  text: 茶壶的价格是 {found}，这是更早的价格
restore-a-snapshot/messages.restored/newest.happened:
  source: keey6m
  linted: zklzcu
  text: '`prices` 恢复了，但茶壶的价格不是最新的。'
restore-a-snapshot/messages.restored/newest.next:
  source: zx9gg5
  linted: 392fnf
  text: 包含这些对象的快照不止一份。用 `etcdutl snapshot status FILE -w table` 比较它们的修订号。
restore-a-snapshot/messages.restored/ready.expected:
  source: wtoy91
  linted: jo3a8y
  text: shop 有一个就绪的副本
restore-a-snapshot/messages.restored/ready.happened:
  source: uv8h5y
  linted: tcnmm4
  text: '`shop` 恢复了，但副本没有就绪。'
restore-a-snapshot/messages.restored/ready.next:
  source: rzpbtl
  linted: sljzub
  text: 执行 `kubectl get pods -A`，看看少了哪个组件。
restore-a-snapshot/messages.revision.expected:
  source: ezag1p
  linted: kujnb6
  text: 新对象的 resourceVersion 大于十亿
restore-a-snapshot/messages.revision.happened:
  source: 43yti5
  linted: p2ojbt
  text: 新对象的修订号没有超过十亿。
restore-a-snapshot/messages.revision.next:
  source: aumz5v
  linted: c2et5v
  text: 在 `etcdutl snapshot restore --help` 中找到与修订号有关的两个参数，并检查 etcd 用的是哪个数据目录。
restore-a-snapshot/messages.serving.expected:
  source: u8kgkn
  linted: ayz2cc
  text: API 服务器报告自己已就绪
restore-a-snapshot/messages.serving.happened:
  source: 54kq8z
  linted: qh8mdt
  text: API 服务器停着，这在恢复过程中是正常的。
restore-a-snapshot/messages.serving.next:
  source: 4vpldp
  linted: fcbt36
  text: 如果恢复完它仍没起来，就在节点上对比 `crictl ps -a` 和 `ls /etc/kubernetes/manifests`。
restore-a-snapshot/messages.restored/components.expected:
  source: 2trc70
  linted: k310ri
  text: 控制平面能够替换 shop 的 Pod
restore-a-snapshot/messages.restored/components.happened:
  source: r8dw2w
  linted: 7xrhe7
  text: '`shop` 恢复了，但它新的一次滚动更新没能完成。'
restore-a-snapshot/messages.restored/components.next:
  source: 8vp6yu
  linted: d9s794
  text: 快照也恢复了各个 Pod 当时的状态。在 control-plane 上用 `crictl ps` 确认每个组件确实在运行。
restore-a-snapshot/phrases.recreated:
  source: b3e5b3
  linted: rqfl64
  text: 对象是手动重新创建的
restore-a-snapshot/hints.0:
  source: c4p3l9
  linted: rpcwhf
  text: 在节点上执行 `grep -l /registry/configmaps/default/prices /backups/*`，可以列出包含这个 ConfigMap 的快照。
restore-a-snapshot/hints.1:
  source: 2esz19
  linted: igi8j7
  text: 要停掉 etcd 和 API 服务器，就把它们的清单移出 `/etc/kubernetes/manifests`。然后替换 etcd 的数据目录，路径保持不变。
restore-a-snapshot/hints.2:
  source: s38j0e
  linted: g4c4mp
  text: 把两个清单移到 `/root`，稍等片刻，再给 `/var/lib/etcd` 改名。执行 `etcdutl snapshot restore /backups/tuesday.db --data-dir=/var/lib/etcd --bump-revision=1000000000 --mark-compacted`，并带上 etcd 清单中的 `--name`、`--initial-cluster` 和 `--initial-advertise-peer-urls`，最后把清单移回去。
restore-a-snapshot/simplified.0:
  source: kbx95i
  linted: 1bwuly
  text: 这里的 etcd 只有一个成员。有多个时，要停掉所有成员和所有 API 服务器，在每个成员上恢复同一份快照。
restore-a-snapshot/simplified.1:
  source: bofa0g
  linted: nwhf90
  text: 这三份“每晚一次”的快照其实只间隔了几秒，所以要比较修订号，不要比较日期。
restore-the-state/task:
  source: rnc6fv
  linted: ik9g1i
  text: |-
    # 救回数据全丢的集群

    `control-plane` 换过磁盘后，kubectl 一直报错。访问 `10.96.0.80`，**测试 `shop` 是否还有响应**。然后**从快照恢复集群状态**。
restore-the-state/level.comments.node:
  source: boe4ku
  linted: ym4h2e
  text: NODE 是 control-plane 或 worker-1
restore-the-state/level.cue:
  source: gobjil
  linted: e7gfqw
  text: 按回车，查看报错。
restore-the-state/level.learned:
  source: y0up7m
  linted: vha1nk
  text: '**快照**。etcd 保存全部集群状态。它停机时，运行中的 Pod 照常服务；恢复快照会让所有对象回到保存快照的那一刻。可为什么只停一个成员，就什么都写不进去了？'
restore-the-state/checks.responds.title:
  source: jukzqv
  linted: plc7lu
  text: 没有 etcd，Pod 仍有响应
restore-the-state/checks.responds.proves:
  source: bvzk3q
  linted: lzust9
  text: 运行中的 Pod 不依赖 etcd。
restore-the-state/checks.data.title:
  source: pjdpxg
  linted: sou6cc
  text: 快照已恢复
restore-the-state/checks.data.proves:
  source: 6l5drk
  linted: 9m9vtl
  text: 恢复操作会创建新的数据目录。
restore-the-state/checks.state.title:
  source: 4j0prc
  linted: urz5fr
  text: API 服务器里又有了 `shop`
restore-the-state/checks.state.proves:
  source: 757yuf
  linted: kmz72e
  text: 所有 API 对象都保存在 etcd 中。
restore-the-state/facts.refused:
  source: zofoam
  linted: r9el69
  text: API 服务器连不上 2379 端口的 etcd，而全部集群状态都存在那里。Pod 也需要 etcd 吗？
restore-the-state/facts.snapshots:
  source: 34jcv4
  linted: z9v6kt
  text: 每个快照都保存着当天的全部对象。用哪一个损失最小？
restore-the-state/messages.responds.expected:
  source: vdetcg
  linted: sa3dqp
  text: etcd 停止期间得到响应
restore-the-state/messages.responds.observed:
  source: r98h1m
  linted: x68knb
  text: 没有这样的请求
restore-the-state/messages.responds.happened:
  source: hy2vqn
  linted: p8pz1x
  text: kubectl 无法告诉你 Pod 是否还在提供服务。
restore-the-state/messages.responds.next:
  source: fvq6py
  linted: 6qkyg1
  text: 从 `worker-1` 向 Service 发一个请求。
restore-the-state/messages.name.expected:
  source: vdetcg
  linted: sa3dqp
  text: etcd 停止期间得到响应
restore-the-state/messages.name.observed:
  source: c6g13w
  linted: ynftix
  text: 主机名无法解析
restore-the-state/messages.name.happened:
  source: bmuurl
  linted: ur8iaf
  text: 只有 Pod 才使用集群的 DNS，所以这个名称没有解析出来。
restore-the-state/messages.name.next:
  source: eqtmq8
  linted: 9kkjij
  text: 改用 Service 的 ClusterIP。
restore-the-state/messages.too-late.expected:
  source: vdetcg
  linted: sa3dqp
  text: etcd 停止期间得到响应
restore-the-state/messages.too-late.observed:
  source: ehflbv
  linted: xw75ny
  text: etcd 已重新运行
restore-the-state/messages.too-late.happened:
  source: irh91q
  linted: hmoiqm
  text: etcd 已重新运行，这时再发请求，就验证不了它停止期间的情况。
restore-the-state/messages.too-late.next:
  source: 9d0e16
  linted: qc2yxx
  text: 退回到启动 etcd 之前，再发送请求。
restore-the-state/messages.data.expected:
  source: osn13h
  linted: hsrr4s
  text: 已恢复的数据目录
restore-the-state/messages.data.observed:
  source: 120k7h
  linted: 9ltqfx
  text: 没有
restore-the-state/messages.data.happened:
  source: 9z26um
  linted: a7sn9r
  text: 运行中的 Pod 不需要 etcd 也能服务，但 `/var/lib/etcd` 中没有 etcd 的数据。
restore-the-state/messages.data.next:
  source: 2ryci8
  linted: 7zc6zu
  text: 用 `control-plane` 上 `/backups` 里的快照重建它。
restore-the-state/messages.elsewhere.expected:
  source: osn13h
  linted: hsrr4s
  text: 已恢复的数据目录
restore-the-state/messages.elsewhere.observed:
  source: 2texq2
  linted: r0n6jc
  text: 它在别的位置
restore-the-state/messages.elsewhere.happened:
  source: i7lzv1
  linted: v3cgu6
  text: 快照已恢复，但 etcd 不会读取那个目录。
restore-the-state/messages.elsewhere.next:
  source: 5qxysg
  linted: ibxhqg
  text: etcd 读取的是清单挂载的 `control-plane` 上的目录，起初是 `/var/lib/etcd`。
restore-the-state/messages.empty.expected:
  source: osn13h
  linted: hsrr4s
  text: 已恢复的数据目录
restore-the-state/messages.empty.observed:
  source: re1k6l
  linted: p03vkh
  text: etcd 启动时没有数据目录
restore-the-state/messages.empty.happened:
  source: 06upxs
  linted: qxiwa9
  text: etcd 没有数据。真实的 etcd 会以空库启动，集群将丢失所有对象。
restore-the-state/messages.empty.next:
  source: aompr0
  linted: k86wds
  text: 撤销这一步。etcd 启动之前必须先有什么？
restore-the-state/messages.late.expected:
  source: 00v7xs
  linted: cki3ah
  text: 先恢复快照，再启动 etcd
restore-the-state/messages.late.observed:
  source: r7rykm
  linted: d2yex0
  text: 先放回了清单
restore-the-state/messages.late.happened:
  source: kvaez7
  linted: 30231p
  text: 数据还没恢复，清单就放回去了。真实的 etcd 会以空数据启动，随后的恢复也会失败。
restore-the-state/messages.late.next:
  source: n191lx
  linted: 024wur
  text: 退回到移动清单之前，先恢复快照。
restore-the-state/messages.state.expected:
  source: gvemgs
  linted: r9g7hw
  text: Deployment shop
restore-the-state/messages.state.observed:
  source: j2bhqo
  linted: szjgmq
  text: etcd 已停止
restore-the-state/messages.state.happened:
  source: 6qpsfy
  linted: tz5agw
  text: 数据目录回来了，但恢复操作不会启动 etcd。
restore-the-state/messages.state.next:
  source: yvmd9v
  linted: voqtbj
  text: etcd 是静态 Pod，维修时它的清单从 `/etc/kubernetes/manifests` 移到了 `/root`。
restore-the-state/messages.starting.expected:
  source: gvemgs
  linted: r9g7hw
  text: Deployment shop
restore-the-state/messages.starting.observed:
  source: gzdv98
  linted: klwh58
  text: etcd 尚未启动
restore-the-state/messages.starting.happened:
  source: pfbpqi
  linted: uqwczg
  text: 清单已就位，但 kubelet 还没有启动 etcd。
restore-the-state/messages.starting.next:
  source: vsq41p
  linted: swymkl
  text: 每次启动失败后，它都会等得更久，稍后再试试 kubectl。
restore-the-state/messages.too-old.expected:
  source: gvemgs
  linted: r9g7hw
  text: Deployment shop
restore-the-state/messages.too-old.observed:
  source: 9m7kie
  linted: tg5ifh
  text: 原来的对象已不存在
restore-the-state/messages.too-old.happened:
  source: jebw2r
  linted: dkhfjq
  text: 恢复出的状态里没有原来的 `shop`，而 etcd 中没有记录的 Pod 会被 kubelet 停止。
restore-the-state/messages.too-old.next:
  source: uk92ei
  linted: yqkfa2
  text: 回到恢复之前。哪个快照的时间更近？
restore-the-state/messages.broken.expected:
  source: sfrnse
  linted: ms7uu8
  text: 请求得到处理
restore-the-state/messages.broken.observed:
  source: 946ged
  linted: pfgbym
  text: 有组件已停止，或没有就绪的端点
restore-the-state/messages.broken.happened:
  source: nf3hdb
  linted: xal95n
  text: 状态已恢复，但另一处改动停掉了某个组件或应用。
restore-the-state/messages.broken.next:
  source: lim52e
  linted: 74kmt0
  text: 撤销那处改动。
restore-the-state/messages.no-response.expected:
  source: vdetcg
  linted: sa3dqp
  text: etcd 停止期间得到响应
restore-the-state/messages.no-response.observed:
  source: d4gjjx
  linted: ib6zv8
  text: 没有写入
restore-the-state/messages.no-response.happened:
  source: wr9a57
  linted: o09nm7
  text: 集群 IP 只在集群内部、只在 Service 的端口上响应。
restore-the-state/messages.no-response.next:
  source: q3hzyg
  linted: iyqgms
  text: 从 `worker-1` 向 80 端口发送 HTTP 请求。
restore-the-state/messages.not-restored.expected:
  source: osn13h
  linted: hsrr4s
  text: 已恢复的数据目录
restore-the-state/messages.not-restored.observed:
  source: q373fo
  linted: lavl0t
  text: 命令失败了
restore-the-state/messages.not-restored.happened:
  source: bdp5je
  linted: gofojr
  text: 这条命令失败了，所以没有恢复任何数据。
restore-the-state/messages.not-restored.next:
  source: 66u67r
  linted: mdtfku
  text: 使用 `etcdutl`，并写出快照在 `/backups` 中的完整路径。
restore-the-state/messages.not-empty.expected:
  source: osn13h
  linted: hsrr4s
  text: 已恢复的数据目录
restore-the-state/messages.not-empty.observed:
  source: rbl8bl
  linted: 6uoqzu
  text: 恢复失败了
restore-the-state/messages.not-empty.happened:
  source: kt18cx
  linted: mrda2y
  text: 数据目录必须为空，所以这次恢复失败了。
restore-the-state/messages.not-empty.next:
  source: cmkzih
  linted: 6353z2
  text: 删除该目录，再恢复一次。
restore-the-state/messages.misplaced.expected:
  source: gvemgs
  linted: r9g7hw
  text: Deployment shop
restore-the-state/messages.misplaced.observed:
  source: j2bhqo
  linted: szjgmq
  text: etcd 已停止
restore-the-state/messages.misplaced.happened:
  source: 5wwq9k
  linted: x1ssvo
  text: etcd 的清单已移出 `/root`，但不在 kubelet 读取的位置。
restore-the-state/messages.misplaced.next:
  source: bkqx4g
  linted: tygb8x
  text: 把它移到 `/etc/kubernetes/manifests/etcd.yaml`。
restore-the-state/hints.0:
  source: jplq9a
  linted: zajotv
  text: 运行 `ssh worker-1 curl -I 10.96.0.80`。然后先恢复 `/backups` 中最新的文件，再启动 etcd。
restore-the-state/hints.1:
  source: qx1zj7
  linted: ozi8oc
  text: 运行 `ssh control-plane etcdutl snapshot restore /backups/tuesday.db --data-dir /var/lib/etcd`，再运行 `ssh control-plane mv /root/etcd.yaml /etc/kubernetes/manifests`。
restore-the-state/simplified.0:
  source: 0wqwcs
  linted: q49zce
  text: 实际工作中要先停止 API 服务器，并加上 `--bump-revision` 和 `--mark-compacted`。
sell-it-twice/task:
  source: 0lxz57
  linted: q5elq3
  text: |-
    # 让茶壶超卖

    Ann 和 Bob 都先读取 `teapots`，再减一写回。**安排两人的读写顺序，让一次更新丢失**。
sell-it-twice/level.comments.callers:
  source: 2jc8mk
  linted: 3whzf5
  text: Ann 访问 etcd-1，Bob 访问 etcd-2
sell-it-twice/level.cue:
  source: gi0ze6
  linted: 8ei0wt
  text: 点击“读取”，再点击“写入”并输入新值。
sell-it-twice/level.learned:
  source: u38tgv
  linted: vs6s01
  text: '**更新丢失**。两个客户端读到同一个值，又都修改后写回，etcd 会确认两次写入，后一次便覆盖了前一次。etcd 能发现后一次已经过时吗？'
sell-it-twice/checks.twice.title:
  source: wpuj52
  linted: k4dq1q
  text: 两次写入都得到确认，库存却只减一
sell-it-twice/checks.twice.proves:
  source: di8g0f
  linted: 53hrjf
  text: 普通写入会覆盖读取之后发生的修改。
sell-it-twice/messages.twice.expected:
  source: j06485
  linted: egkqgr
  text: 有一次更新丢失
sell-it-twice/messages.twice.observed:
  source: d4gjjx
  linted: ib6zv8
  text: 没有写入
sell-it-twice/messages.twice.happened:
  source: vr78gg
  linted: t145ce
  text: 两个客户端都还不知道库存。
sell-it-twice/messages.twice.next:
  source: 1edkjt
  linted: pabgj1
  text: Ann 从 `etcd-1` 读取，Bob 从 `etcd-2` 读取。
sell-it-twice/messages.one.expected:
  source: j06485
  linted: egkqgr
  text: 有一次更新丢失
sell-it-twice/messages.one.observed:
  source: d4gjjx
  linted: ib6zv8
  text: 没有写入
sell-it-twice/messages.one.happened:
  source: un0f3c
  linted: 8qakrh
  text: 一个客户端已读到库存，之后会据此计算要写的值。
sell-it-twice/messages.one.next:
  source: r1ja0c
  linted: gjk651
  text: 下一步该谁？
sell-it-twice/messages.both.expected:
  source: j06485
  linted: egkqgr
  text: 有一次更新丢失
sell-it-twice/messages.both.observed:
  source: d4gjjx
  linted: ib6zv8
  text: 没有写入
sell-it-twice/messages.both.happened:
  source: svallf
  linted: 886hh0
  text: 两个客户端拿着同一个值，彼此并不知情。
sell-it-twice/messages.both.next:
  source: 3pg8o5
  linted: 988it3
  text: 它们各自会写入什么？
sell-it-twice/messages.outdated.expected:
  source: j06485
  linted: egkqgr
  text: 有一次更新丢失
sell-it-twice/messages.outdated.observed:
  source: d4gjjx
  linted: ib6zv8
  text: 没有写入
sell-it-twice/messages.outdated.happened:
  source: dyn6mf
  linted: nmfxa3
  text: etcd 确认了这次写入，另一个客户端手里的值就过时了。
sell-it-twice/messages.outdated.next:
  source: 4fxlb5
  linted: p2sykr
  text: 那个客户端如果不重新读取，会写入什么？
sell-it-twice/messages.honest.expected:
  source: j06485
  linted: egkqgr
  text: 有一次更新丢失
sell-it-twice/messages.honest.observed:
  source: d4gjjx
  linted: ib6zv8
  text: 没有写入
sell-it-twice/messages.honest.happened:
  source: 9h8ava
  linted: rctjcp
  text: 这次更新是安全的，因为读和写之间数据没有变化。
sell-it-twice/messages.honest.next:
  source: 2v14ox
  linted: g5rn3n
  text: 这个间隙里可能发生什么？
sell-it-twice/messages.sold-out.expected:
  source: j06485
  linted: egkqgr
  text: 有一次更新丢失
sell-it-twice/messages.sold-out.observed:
  source: d4gjjx
  linted: ib6zv8
  text: 没有写入
sell-it-twice/messages.sold-out.happened:
  source: jvpr2t
  linted: nmkw7i
  text: 库存已是 0，没有更新丢失。
sell-it-twice/messages.sold-out.next:
  source: mm7cap
  linted: 2a27q1
  text: 重新开始，换一种顺序。
sell-it-twice/messages.miscounted.expected:
  source: 2p0uxt
  linted: f20wab
  text: 库存减一
sell-it-twice/messages.miscounted.happened:
  source: jkmii7
  linted: pul5eu
  text: 这个客户端读到的是 `{before}`，写入的却是 `{value}`。
sell-it-twice/messages.miscounted.next:
  source: ycdena
  linted: csixcr
  text: 每个客户端写入的值应比读到的少一。
sell-it-twice/messages.unread.expected:
  source: j06485
  linted: egkqgr
  text: 有一次更新丢失
sell-it-twice/messages.unread.observed:
  source: e2crvk
  linted: hdjo7l
  text: 没有读取就写入
sell-it-twice/messages.unread.happened:
  source: 6gav4t
  linted: 0dkimr
  text: 这个客户端没有重新读取就写了，所以并没有两次更新交错。
sell-it-twice/messages.unread.next:
  source: 59xdbm
  linted: g657r5
  text: 每个客户端都要先读再写。
sell-it-twice/messages.differ.expected:
  source: j06485
  linted: egkqgr
  text: 有一次更新丢失
sell-it-twice/messages.differ.observed:
  source: d4gjjx
  linted: ib6zv8
  text: 没有写入
sell-it-twice/messages.differ.happened:
  source: euqf1r
  linted: jv72a1
  text: 这个客户端读到了当前值，而另一个客户端手里的值已经过期。
sell-it-twice/messages.differ.next:
  source: rzocz3
  linted: jjwqlj
  text: 另一个客户端如果不重新读取，会写入什么？
sell-it-twice/messages.other-key.expected:
  source: j06485
  linted: egkqgr
  text: 有一次更新丢失
sell-it-twice/messages.other-key.observed:
  source: d4gjjx
  linted: ib6zv8
  text: 没有写入
sell-it-twice/messages.other-key.happened:
  source: umjvnb
  linted: k4yidr
  text: 这条命令既没有读取也没有写入 `teapots` 的值。
sell-it-twice/messages.other-key.next:
  source: mo8fue
  linted: gafz26
  text: 检查子命令和键名。
sell-it-twice/messages.reread.expected:
  source: j06485
  linted: egkqgr
  text: 有一次更新丢失
sell-it-twice/messages.reread.observed:
  source: d4gjjx
  linted: ib6zv8
  text: 没有写入
sell-it-twice/messages.reread.happened:
  source: 86y2qg
  linted: 1yfw0q
  text: 这个客户端重新读取了，所以它手里的值不再是旧值。
sell-it-twice/messages.reread.next:
  source: 24825a
  linted: dc70jp
  text: 先让另一个客户端读取并写入。
sell-it-twice/messages.earlier.expected:
  source: j06485
  linted: egkqgr
  text: 有一次更新丢失
sell-it-twice/messages.earlier.observed:
  source: d4gjjx
  linted: ib6zv8
  text: 没有写入
sell-it-twice/messages.earlier.happened:
  source: 2a6rjf
  linted: azr9vn
  text: 这次写入减了一，但上一次没有。
sell-it-twice/messages.earlier.next:
  source: pntkuv
  linted: doz6t8
  text: 重新开始。每个客户端写入的值都要比读到的少一。
sell-it-twice/hints.0:
  source: lpn1ol
  linted: wcnfd9
  text: 先让两人都读到 5，再让两人各写入 4。
sell-it-twice/simplified.0:
  source: 07bor9
  linted: 8ykaiq
  text: 在 Kubernetes 中，相互竞争的客户端是更新同一个对象的控制器和用户。
spare-members/task:
  source: k3nwaq
  linted: nk6b1v
  text: |-
    # etcd 最多能挂几个成员？

    五个 etcd 成员各自保存着键 `teapots`，值为 5。**能停几个就停几个**，然后**把它的值减一**。
spare-members/level.cue:
  source: lufd6p
  linted: sx7i3n
  text: 点击成员将其停止，再点击“写入”。
spare-members/level.learned:
  source: xtqa9p
  linted: v25swt
  text: '**多数派**。过半数成员保存了一次写入，etcd 才会确认它，所以五个成员能容忍两个故障。如果漏掉这次写入的成员当上了领导者呢？'
spare-members/checks.fewest.title:
  source: sa3ssj
  linted: zxu7pa
  text: 运行的成员刚好构成多数派
spare-members/checks.fewest.proves:
  source: 2xsu3o
  linted: q0pns6
  text: 五个成员中，三个就是多数派。
spare-members/checks.write.title:
  source: 75ya0u
  linted: q8v8me
  text: 随后的写入得到确认
spare-members/checks.write.proves:
  source: 0dahic
  linted: odxldm
  text: 写入不会等待已停止的成员。
spare-members/messages.too-easy.expected:
  source: 6w2zbf
  linted: x2x4bv
  text: 成员一个也不能再少
spare-members/messages.too-easy.observed:
  source: 7fwve2
  linted: rnzmwp
  text: 写入时有 {count} 个在运行
spare-members/messages.too-easy.happened:
  source: knxbdj
  linted: igdmli
  text: 5 个成员中有 {count} 个在运行，etcd 确认了写入，其实再少一些也行。
spare-members/messages.too-easy.next:
  source: 3nr0xx
  linted: 9aej08
  text: 停止一个成员，再写一次。
spare-members/messages.fewest.expected:
  source: 6w2zbf
  linted: x2x4bv
  text: 成员一个也不能再少
spare-members/messages.fewest.observed:
  source: sig7bp
  linted: 0zjdfg
  text: 有 {count} 个在运行
spare-members/messages.fewest.happened:
  source: m9dodk
  linted: 0svt5j
  text: 5 个成员有 {count} 个在运行，写入用不了这么多。
spare-members/messages.fewest.next:
  source: d8yobu
  linted: kaqwv7
  text: 还能再停几个？
spare-members/messages.too-few.expected:
  source: hl97r6
  linted: qq60x4
  text: 过半数成员在运行
spare-members/messages.too-few.observed:
  source: j3qszf
  linted: x9m1wf
  text: 只有 {count} 个在运行
spare-members/messages.too-few.happened:
  source: gb5wqm
  linted: vylyvc
  text: 5 个成员中只有 {count} 个在运行，etcd 无法写入，因为多数派必须超过全部成员的一半。
spare-members/messages.too-few.next:
  source: v7qyaj
  linted: y3q6f6
  text: 重新启动足够多的成员。之前超时的写入届时仍可能提交。
spare-members/messages.removed.expected:
  source: oblwxo
  linted: b1odr5
  text: 列表中有五个成员
spare-members/messages.removed.observed:
  source: bq6tx7
  linted: o5hpcx
  text: 列表中有 {count} 个
spare-members/messages.removed.happened:
  source: 1sls6j
  linted: sb63f7
  text: 列表里现在有 {count} 个成员，已经不是原来的集群了。
spare-members/messages.removed.next:
  source: 0owe6b
  linted: 18t8vf
  text: 重新开始，这次只停止成员。
spare-members/messages.write.expected:
  source: 3zwsuv
  linted: i3hhgo
  text: 写入得到确认
spare-members/messages.write.observed:
  source: 9t8weh
  linted: memin7
  text: 上次变动后还没有写入
spare-members/messages.write.happened:
  source: si51dg
  linted: 5n0ee3
  text: 还剩三个成员，够不够用，写一次才知道。
spare-members/messages.write.next:
  source: m2t8zz
  linted: wxutq9
  text: 如果停止的是领导者，先等选举结束（`sleep 10`）。然后写入。
spare-members/messages.timed-out.expected:
  source: 3zwsuv
  linted: i3hhgo
  text: 写入得到确认
spare-members/messages.timed-out.observed:
  source: q39498
  linted: a3tq11
  text: 写入超时
spare-members/messages.timed-out.happened:
  source: derqpq
  linted: q30tux
  text: 这次写入在领导者选举期间超时了，但仍可能提交。
spare-members/messages.timed-out.next:
  source: insu0f
  linted: 63a8lz
  text: 等选举结束（`sleep 10`），再写一次。
spare-members/messages.no-quorum.expected:
  source: 3zwsuv
  linted: i3hhgo
  text: 写入得到确认
spare-members/messages.no-quorum.observed:
  source: orw3pw
  linted: jp7nbx
  text: 凑不齐多数派
spare-members/messages.no-quorum.happened:
  source: hss6v7
  linted: yu9ojk
  text: 没有多数派，etcd 既选不出领导者，也无法写入。
spare-members/messages.no-quorum.next:
  source: v7qyaj
  linted: y3q6f6
  text: 重新启动足够多的成员。之前超时的写入届时仍可能提交。
spare-members/messages.miscounted.expected:
  source: 2p0uxt
  linted: f20wab
  text: 库存减一
spare-members/messages.miscounted.happened:
  source: 92hv56
  linted: 648fpg
  text: etcd 确认了写入，但库存从 `{before}` 变成了 `{value}`。
spare-members/messages.miscounted.next:
  source: r3tsrd
  linted: f3ykda
  text: 写入 4。
spare-members/messages.unreached.expected:
  source: 3zwsuv
  linted: i3hhgo
  text: 写入得到确认
spare-members/messages.unreached.observed:
  source: epvh5d
  linted: tkxdwr
  text: 没有成员响应
spare-members/messages.unreached.happened:
  source: 1tczyj
  linted: hnt49l
  text: 这个请求没有到达任何运行中的成员。
spare-members/messages.unreached.next:
  source: tbeyx3
  linted: 0p9g1i
  text: 检查 `--endpoints`，或者去掉它。
spare-members/messages.other-key.expected:
  source: 3zwsuv
  linted: i3hhgo
  text: 写入得到确认
spare-members/messages.other-key.observed:
  source: d4gjjx
  linted: ib6zv8
  text: 没有写入
spare-members/messages.other-key.happened:
  source: umjvnb
  linted: k4yidr
  text: 这条命令既没有读取也没有写入 `teapots` 的值。
spare-members/messages.other-key.next:
  source: mo8fue
  linted: gafz26
  text: 检查子命令和键名。
spare-members/hints.0:
  source: ar1y2b
  linted: 400p66
  text: 五个成员的法定人数是三。任意停止两个成员，再运行 `etcdctl put teapots 4`。
spare-members/simplified.0:
  source: ismdxw
  linted: 6m3m3l
  text: 在 Kubernetes 中，只有 API 服务器写入 etcd，每个键保存一个 API 对象。
stale-read/task:
  source: gtlgen
  linted: b74jzx
  text: |-
    # 让 etcd 返回旧数据

    每个成员的 `teapots` 都是 5。**用网络分区隔离一个成员**，向其余成员**写入 4**。然后从被隔离的成员**读到过时的值**。
stale-read/level.cue:
  source: xym71a
  linted: g142sq
  text: 点击成员上的剪刀即可隔离它。
stale-read/level.learned:
  source: 58oang
  linted: 30rxfz
  text: '**线性一致读**。默认的读取需要多数派，所以在网络分区的少数派一侧会失败。串行读只读本地，可能读到过时的值。如果读到的值没错，写回时却已经过时了呢？'
stale-read/checks.cut.title:
  source: 3xke1w
  linted: wtz5v4
  text: 网络分区隔离了一个成员
stale-read/checks.cut.proves:
  source: geis3c
  linted: fepb4m
  text: 成员之间通过 2380 端口通信，客户端则连接 2379 端口。
stale-read/checks.write.title:
  source: k1zlwb
  linted: u4iwdp
  text: 该成员错过一次写入
stale-read/checks.write.proves:
  source: oxb15x
  linted: u8u3e6
  text: 多数派一侧照常工作。
stale-read/checks.stale.title:
  source: e07rjb
  linted: 8qfpr6
  text: 读取返回旧值
stale-read/checks.stale.proves:
  source: vly6nu
  linted: dn6zv7
  text: 串行读不会向多数派确认。
stale-read/messages.cut.expected:
  source: k8siwg
  linted: q28k5p
  text: 有一个成员在运行，却连不上其他成员
stale-read/messages.cut.observed:
  source: 120k7h
  linted: 9ltqfx
  text: 没有
stale-read/messages.cut.happened:
  source: tjlr4p
  linted: mzo8uw
  text: 运行中的成员都没有被隔离。
stale-read/messages.cut.next:
  source: h4hn77
  linted: hi4bba
  text: 丢弃某个成员与其他成员之间的流量，这些流量走 2380 端口。
stale-read/messages.leaky.expected:
  source: k8siwg
  linted: q28k5p
  text: 有一个成员在运行，却连不上其他成员
stale-read/messages.leaky.observed:
  source: 120k7h
  linted: 9ltqfx
  text: 没有
stale-read/messages.leaky.happened:
  source: pbmlim
  linted: 0xhzn8
  text: 有防火墙规则丢弃了一部分数据包，但每个成员仍能连通其他成员。
stale-read/messages.leaky.next:
  source: zj2lvq
  linted: vw7wuq
  text: 成员之间会双向建立连接，所以发往 2380 端口和来自 2380 端口的数据包都要丢弃。
stale-read/messages.early.expected:
  source: k8siwg
  linted: q28k5p
  text: 有一个成员在运行，却连不上其他成员
stale-read/messages.early.observed:
  source: 120k7h
  linted: 9ltqfx
  text: 没有
stale-read/messages.early.happened:
  source: n2on3r
  linted: 60xj9p
  text: 所有成员都互相连通，也都有这次写入，所以没有成员存着旧值。
stale-read/messages.early.next:
  source: 2qgsml
  linted: d4rt78
  text: 在一个成员被隔离期间写入。
stale-read/messages.write.expected:
  source: 3zwsuv
  linted: i3hhgo
  text: 写入得到确认
stale-read/messages.write.observed:
  source: 9t8weh
  linted: memin7
  text: 上次变动后还没有写入
stale-read/messages.write.happened:
  source: 94aw6x
  linted: lcr0qw
  text: 网络分区隔离了一个成员，另外两个仍是多数派。
stale-read/messages.write.next:
  source: y1de1v
  linted: utgetr
  text: 如果隔离的是领导者，先等选举结束（`sleep 10`）。然后向这两个成员之一写入。
stale-read/messages.timed-out.expected:
  source: 3zwsuv
  linted: i3hhgo
  text: 写入得到确认
stale-read/messages.timed-out.observed:
  source: q39498
  linted: a3tq11
  text: 写入超时
stale-read/messages.timed-out.happened:
  source: rodc1h
  linted: 9fzetw
  text: 写入没有到达拥有多数派的领导者，所以超时了。
stale-read/messages.timed-out.next:
  source: j96dcx
  linted: p2dh1x
  text: 等选举结束（`sleep 10`），再向另外两个成员之一写入。
stale-read/messages.no-quorum.expected:
  source: 3zwsuv
  linted: i3hhgo
  text: 写入得到确认
stale-read/messages.no-quorum.observed:
  source: orw3pw
  linted: jp7nbx
  text: 凑不齐多数派
stale-read/messages.no-quorum.happened:
  source: 3b1zub
  linted: y596ll
  text: 网络分区的任何一侧都没有多数派，所以 etcd 无法写入。
stale-read/messages.no-quorum.next:
  source: 36thox
  linted: qx3okc
  text: 恢复成员之间的连接，只隔离一个。
stale-read/messages.stale.expected:
  source: u2qkj4
  linted: lw6f7x
  text: 过时的值
stale-read/messages.stale.observed:
  source: c043yd
  linted: u6nn07
  text: 还没有读到
stale-read/messages.stale.happened:
  source: imz0ew
  linted: 6dcrsk
  text: '`{name}` 错过了这次写入，保存的仍是 {value}。'
stale-read/messages.stale.next:
  source: iyh9bs
  linted: haz4vt
  text: 它会把这个值告诉客户端吗？通过 2379 端口从它那里读取 `teapots`。
stale-read/messages.same.expected:
  source: u2qkj4
  linted: lw6f7x
  text: 过时的值
stale-read/messages.same.observed:
  source: my8g6h
  linted: 6hmo4v
  text: 没有成员存着旧值
stale-read/messages.same.happened:
  source: xt19mt
  linted: 4m4bdf
  text: 被隔离的成员已经有最新的值。
stale-read/messages.same.next:
  source: fjcehp
  linted: 0k8qyz
  text: 把值再减一后写入，让这个成员的值过时。
stale-read/messages.refused.expected:
  source: u2qkj4
  linted: lw6f7x
  text: 过时的值
stale-read/messages.refused.observed:
  source: 4ofbj5
  linted: svpdd1
  text: 读取超时
stale-read/messages.refused.happened:
  source: h45n0l
  linted: bk42ae
  text: 这是默认的线性一致读：`{name}` 必须先向多数派确认，所以超时了。
stale-read/messages.refused.next:
  source: b6wl11
  linted: q3lc9x
  text: 读取能跳过这一步吗？`etcdctl get --help` 会列出它的选项。
stale-read/messages.fresh.expected:
  source: u2qkj4
  linted: lw6f7x
  text: 过时的值
stale-read/messages.fresh.observed:
  source: kuyido
  linted: 5bt7y9
  text: 读的是另一个成员
stale-read/messages.fresh.happened:
  source: dzs4m2
  linted: fuwnuh
  text: 这个成员在多数派一侧，所以没有错过那次写入。
stale-read/messages.fresh.next:
  source: emasmy
  linted: zuf2ow
  text: 从 `{name}` 读取。
stale-read/messages.miscounted.expected:
  source: 2p0uxt
  linted: f20wab
  text: 库存减一
stale-read/messages.miscounted.happened:
  source: 92hv56
  linted: 648fpg
  text: etcd 确认了写入，但库存从 `{before}` 变成了 `{value}`。
stale-read/messages.miscounted.next:
  source: r3tsrd
  linted: f3ykda
  text: 写入 4。
stale-read/messages.received.expected:
  source: zyet6t
  linted: 5mzv4p
  text: 该成员错过了一次写入
stale-read/messages.received.observed:
  source: ajllyd
  linted: lv8qpt
  text: 它已收到这次写入
stale-read/messages.received.happened:
  source: pir70j
  linted: ee42bq
  text: '`{name}` 被隔离时已收到这次写入，错过的只是提交。'
stale-read/messages.received.next:
  source: lmboqf
  linted: cexwzt
  text: 趁它被隔离再写一次，然后读取。
stale-read/messages.unreached.expected:
  source: kfj3so
  linted: w0rwrp
  text: 得到响应
stale-read/messages.unreached.observed:
  source: epvh5d
  linted: tkxdwr
  text: 没有成员响应
stale-read/messages.unreached.happened:
  source: 1tczyj
  linted: hnt49l
  text: 这个请求没有到达任何运行中的成员。
stale-read/messages.unreached.next:
  source: ubojf2
  linted: nd7996
  text: 检查该成员及其客户端端口 2379。
stale-read/messages.other-key.expected:
  source: 3zwsuv
  linted: i3hhgo
  text: 写入得到确认
stale-read/messages.other-key.observed:
  source: d4gjjx
  linted: ib6zv8
  text: 没有写入
stale-read/messages.other-key.happened:
  source: umjvnb
  linted: k4yidr
  text: 这条命令既没有读取也没有写入 `teapots` 的值。
stale-read/messages.other-key.next:
  source: mo8fue
  linted: gafz26
  text: 检查子命令和键名。
stale-read/messages.stopped.expected:
  source: k8siwg
  linted: q28k5p
  text: 有一个成员在运行，却连不上其他成员
stale-read/messages.stopped.observed:
  source: txkykd
  linted: gc4er3
  text: 一个已停止的成员
stale-read/messages.stopped.happened:
  source: kfdqm8
  linted: uuc970
  text: 已停止的成员不响应任何读取。
stale-read/messages.stopped.next:
  source: lt7i0r
  linted: 6fiphs
  text: 重新启动它。网络分区只丢弃它在 2380 端口上的流量。
stale-read/messages.bad-flag.expected:
  source: u2qkj4
  linted: lw6f7x
  text: 过时的值
stale-read/messages.bad-flag.observed:
  source: o7mxsd
  linted: s41mza
  text: 参数无效
stale-read/messages.bad-flag.happened:
  source: v8vh1y
  linted: tr3sm2
  text: '`--consistency` 只接受一个字母，所以没有读到任何值。'
stale-read/messages.bad-flag.next:
  source: 1luxm2
  linted: hj2by5
  text: 使用 `l` 或 `s`。
stale-read/hints.0:
  source: fvwq6l
  linted: y2jyr7
  text: 被隔离的成员凑不齐法定人数，所以只能处理不需要法定人数的读取。比较一下 `--consistency` 的两个取值。
stale-read/hints.1:
  source: 9tnbez
  linted: s71ou2
  text: 隔离 `etcd-3`，运行 `etcdctl put teapots 4`，再运行 `etcdctl get teapots --endpoints=etcd-3:2379 --consistency=s`。
stale-read/simplified.0:
  source: 314zv4
  linted: trmfgd
  text: API 服务器对 etcd 使用线性一致读，但它自己的监听缓存可能滞后。
stale-read/simplified.1:
  source: kbtcso
  linted: 3baika
  text: 设置了 `ETCDCTL_ENDPOINTS` 时，真实的 etcdctl 会拒绝 `--endpoints`，所以要先取消这个变量。
three-sites/task:
  source: 2zxcyp
  linted: 8tt682
  text: |-
    # 靠缩容扛住站点故障

    站点 `east` 有 `etcd-1` 到 `etcd-3`，`west` 和 `north` 各有一个成员。**移除成员，直到任一站点故障都不影响写入**。然后**给 east 断电**，并**把 `teapots` 设为 4**。
three-sites/level.comments.power:
  source: oo9767
  linted: v19hwm
  text: 给一个成员断电，再恢复供电
three-sites/level.cue:
  source: ku6jqn
  linted: 9846ha
  text: 按回车，列出成员。站点上的开关可以给它断电。
three-sites/level.learned:
  source: dod70q
  linted: 0g4fir
  text: '**三个站点**。任何站点的成员数都不能达到一半。缩容有代价：三个成员只能容忍一个故障，所以最好把五个成员按 2 + 2 + 1 分布。如果所有成员的数据都没了呢？'
three-sites/checks.sites.title:
  source: v7iqdd
  linted: 58sn48
  text: 能容忍任一站点故障
three-sites/checks.sites.proves:
  source: fbitd6
  linted: xdawhy
  text: 每个站点的成员都不到总数的一半。
three-sites/checks.blackout.title:
  source: xy9rnh
  linted: s3zmpo
  text: '`east` 断电期间写入得到确认'
three-sites/checks.blackout.proves:
  source: umjjiz
  linted: 23enyo
  text: 其余站点仍能凑齐多数派。
three-sites/messages.dark.expected:
  source: 8pxzf9
  linted: 2g7hp3
  text: 停电期间仍有多数派
three-sites/messages.dark.observed:
  source: 120k7h
  linted: 9ltqfx
  text: 没有
three-sites/messages.dark.happened:
  source: at3n79
  linted: jv2hsp
  text: '{total} 个成员中有 {held} 个在 `{site}`，而多数派必须过半，所以 etcd 无法写入。'
three-sites/messages.dark.next:
  source: solqel
  linted: yli8vc
  text: 先恢复供电，因为移除成员也需要多数派。
three-sites/messages.lucky.expected:
  source: suxxlc
  linted: rwfon1
  text: 没有 {site} 也能写入
three-sites/messages.lucky.observed:
  source: jm2kuq
  linted: br2tmj
  text: 写入超时
three-sites/messages.lucky.happened:
  source: tlsd7o
  linted: 49k9qw
  text: 这次停电 etcd 撑住了，换成 `{site}` 就不行。
three-sites/messages.lucky.next:
  source: 50t5px
  linted: u8bec2
  text: 先恢复供电，再调整成员。
three-sites/messages.blackout.expected:
  source: gw3pfv
  linted: dwkzm1
  text: east 断电期间完成写入
three-sites/messages.blackout.observed:
  source: yoh2wa
  linted: m4g57c
  text: 所有站点都有电
three-sites/messages.blackout.happened:
  source: 1digws
  linted: nwo2ag
  text: 现在任一站点出故障都不怕了，但 etcd 能容忍的故障成员从两个降到了一个。
three-sites/messages.blackout.next:
  source: tizpgn
  linted: tw78pv
  text: 等任何一个站点都允许故障之后，切断 `east` 的电源来验证。
three-sites/messages.sites.expected:
  source: suxxlc
  linted: rwfon1
  text: 没有 {site} 也能写入
three-sites/messages.sites.observed:
  source: jm2kuq
  linted: br2tmj
  text: 写入超时
three-sites/messages.sites.happened:
  source: drg09w
  linted: 356xkl
  text: '{total} 个成员中有 {held} 个在 `{site}`，少了它就凑不齐多数派。'
three-sites/messages.sites.next:
  source: pz8q7c
  linted: v1ymbu
  text: 移除哪些成员，其他站点才能构成多数派？成员列表的每一行都以 ID 开头。
three-sites/messages.too-early.expected:
  source: nfafbb
  linted: q1wzce
  text: 成员变更成功
three-sites/messages.too-early.observed:
  source: 8spu16
  linted: aj9akc
  text: etcd 拒绝了变更
three-sites/messages.too-early.happened:
  source: xj6trg
  linted: 8ww4e9
  text: 成员互相连通还不满五秒时，etcd 会报告 `unhealthy cluster`。
three-sites/messages.too-early.next:
  source: zr91bc
  linted: 7luxy8
  text: 稍等片刻再试。
three-sites/messages.bad-id.expected:
  source: nfafbb
  linted: q1wzce
  text: 成员变更成功
three-sites/messages.bad-id.observed:
  source: 8spu16
  linted: aj9akc
  text: etcd 拒绝了变更
three-sites/messages.bad-id.happened:
  source: vkycz2
  linted: wv7sr6
  text: 什么都没变，因为 `etcdctl` 只认准确的成员 ID，不认名称。
three-sites/messages.bad-id.next:
  source: 4eirk2
  linted: 6pxaoc
  text: 执行 `etcdctl member list`，每行开头就是 ID。
three-sites/messages.half.expected:
  source: suxxlc
  linted: rwfon1
  text: 没有 {site} 也能写入
three-sites/messages.half.observed:
  source: jm2kuq
  linted: br2tmj
  text: 写入超时
three-sites/messages.half.happened:
  source: d81o5i
  linted: tgjh2e
  text: 成员数是偶数，`{site}` 现在正好占一半。
three-sites/messages.half.next:
  source: 5fe7y2
  linted: c60bwv
  text: 剩下的一半算多数派吗？
three-sites/messages.emptied.expected:
  source: 0udft2
  linted: fomf41
  text: 每个站点都有成员
three-sites/messages.emptied.observed:
  source: g996ne
  linted: tw1h5x
  text: '{site} 没有成员'
three-sites/messages.emptied.happened:
  source: 460gtz
  linted: gjjy85
  text: '`{site}` 空了。只有两个站点时，总有一个至少占一半成员。'
three-sites/messages.emptied.next:
  source: tf28e2
  linted: iityy2
  text: 撤销这一步，或者重新开始。
three-sites/messages.stopped.expected:
  source: suxxlc
  linted: rwfon1
  text: 没有 {site} 也能写入
three-sites/messages.stopped.observed:
  source: jm2kuq
  linted: br2tmj
  text: 写入超时
three-sites/messages.stopped.happened:
  source: ap8n3y
  linted: l1wi9h
  text: '`{name}` 已停止但仍计入总数，所以失去 `{site}` 后，{total} 个成员只剩 {left} 个。'
three-sites/messages.stopped.next:
  source: lh2j40
  linted: 7vhc0s
  text: 执行 `ssh {name} systemctl start etcd`，或者把它从列表中移除。
three-sites/messages.write.expected:
  source: 3zwsuv
  linted: i3hhgo
  text: 写入得到确认
three-sites/messages.write.observed:
  source: d4gjjx
  linted: ib6zv8
  text: 没有写入
three-sites/messages.write.happened:
  source: 0oc5k8
  linted: 37k9f8
  text: '`east` 已断电，另外两个站点构成多数派。'
three-sites/messages.write.next:
  source: n79yva
  linted: g1ild1
  text: 等选举结束（`sleep 10`），然后写入。
three-sites/messages.miscounted.expected:
  source: 2p0uxt
  linted: f20wab
  text: 库存减一
three-sites/messages.miscounted.happened:
  source: 92hv56
  linted: 648fpg
  text: etcd 确认了写入，但库存从 `{before}` 变成了 `{value}`。
three-sites/messages.miscounted.next:
  source: r3tsrd
  linted: f3ykda
  text: 写入 4。
three-sites/messages.elsewhere.expected:
  source: ihgnmm
  linted: k5ms3y
  text: east 停电
three-sites/messages.elsewhere.observed:
  source: k7vjtn
  linted: pj0z0c
  text: 停电的是 {site}
three-sites/messages.elsewhere.happened:
  source: skwro1
  linted: 9omlwl
  text: '`{site}` 已断电，但还没有验证失去 `east` 的情况。'
three-sites/messages.elsewhere.next:
  source: sqikq0
  linted: 861uad
  text: 恢复 `{site}` 的供电，再切断 `east` 的电源。
three-sites/messages.timed-out.expected:
  source: 3zwsuv
  linted: i3hhgo
  text: 写入得到确认
three-sites/messages.timed-out.observed:
  source: q39498
  linted: a3tq11
  text: 写入超时
three-sites/messages.timed-out.happened:
  source: derqpq
  linted: q30tux
  text: 这次写入在领导者选举期间超时了，但仍可能提交。
three-sites/messages.timed-out.next:
  source: insu0f
  linted: 63a8lz
  text: 等选举结束（`sleep 10`），再写一次。
three-sites/messages.unreached.expected:
  source: 3zwsuv
  linted: i3hhgo
  text: 写入得到确认
three-sites/messages.unreached.observed:
  source: epvh5d
  linted: tkxdwr
  text: 没有成员响应
three-sites/messages.unreached.happened:
  source: 1tczyj
  linted: hnt49l
  text: 这个请求没有到达任何运行中的成员。
three-sites/messages.unreached.next:
  source: tbeyx3
  linted: 0p9g1i
  text: 检查 `--endpoints`，或者去掉它。
three-sites/messages.other-key.expected:
  source: 3zwsuv
  linted: i3hhgo
  text: 写入得到确认
three-sites/messages.other-key.observed:
  source: d4gjjx
  linted: ib6zv8
  text: 没有写入
three-sites/messages.other-key.happened:
  source: umjvnb
  linted: k4yidr
  text: 这条命令既没有读取也没有写入 `teapots` 的值。
three-sites/messages.other-key.next:
  source: mo8fue
  linted: gafz26
  text: 检查子命令和键名。
three-sites/messages.no-quorum.expected:
  source: p99l2o
  linted: mzy4qn
  text: 构成多数派
three-sites/messages.no-quorum.observed:
  source: 120k7h
  linted: 9ltqfx
  text: 没有
three-sites/messages.no-quorum.happened:
  source: jy1qpz
  linted: pbfbeg
  text: 运行中的成员凑不齐多数派，所以 etcd 无法写入。
three-sites/messages.no-quorum.next:
  source: p1fxo9
  linted: xwmq6v
  text: 恢复 `east` 以外站点的供电。
three-sites/hints.0:
  source: zugi8m
  linted: 9p9w1v
  text: 法定人数要超过列表中成员的一半。要让另外两个站点自己就能达到法定人数，`east` 最多能留几个成员？
three-sites/hints.1:
  source: amsdfb
  linted: 28fsus
  text: 按 ID 移除 `etcd-2` 和 `etcd-3`，让每个站点各剩一个成员。然后停止 `etcd-1`，运行 `etcdctl put teapots 4`。
three-sites/simplified.0:
  source: 6sklxa
  linted: 533r72
  text: 现在每次写入都要等第二个站点，所以站点间的延迟应保持在毫秒级。
three-sites/simplified.1:
  source: gd885a
  linted: rxjzit
  text: 这里用 `systemctl kill` 模拟停电，因为这个 etcd 单元配置了 `Restart=no`。etcd 官方提供的单元文件会在 10 秒后重启被杀死的成员。
two-sales/task:
  source: qwiv91
  linted: eckdpt
  text: |-
    # 拦住过时的写入

    Ann 读到的 `teapots` 修订号是 19，Bob 读到的是 17。写入要带上这个修订号，就像 Kubernetes 的 `resourceVersion`。**让 etcd 拒绝一次修订号过时的写入**。然后**让两个客户端各减一**。
two-sales/level.comments.callers:
  source: 2jc8mk
  linted: 3whzf5
  text: Ann 访问 etcd-1，Bob 访问 etcd-2
two-sales/level.cue:
  source: nesyz0
  linted: thgi85
  text: 点击“写入”，输入该客户端的修订号和新值。
two-sales/level.learned:
  source: lbuq59
  linted: 0i2f57
  text: '**乐观并发控制**。写入带的 `resourceVersion` 过时，就会得到 409 Conflict，客户端于是重新读取并重试。可如果一次断电就让五个成员停了三个呢？'
two-sales/checks.caught.title:
  source: 7nc3n6
  linted: rbqtta
  text: etcd 拒绝过时的写入
two-sales/checks.caught.proves:
  source: ww8b37
  linted: kyvjxv
  text: 有了比较条件，更新就不会悄悄丢失，而是会报错。
two-sales/checks.served.title:
  source: 2t991p
  linted: gh7mwa
  text: 两个客户端各减一，且没有更新丢失
two-sales/checks.served.proves:
  source: '593919'
  linted: 10nw94
  text: 遇到冲突后，客户端会重新读取，再改一次。
two-sales/messages.caught.expected:
  source: o89iy6
  linted: z9h7vh
  text: 有事务被拒绝
two-sales/messages.caught.observed:
  source: d4gjjx
  linted: ib6zv8
  text: 没有写入
two-sales/messages.caught.happened:
  source: emwyhi
  linted: jyr8b8
  text: Ann 和 Bob 都已读到 5，但在两次读取之间，这个键改过又改了回来，修订号因此变大了。
two-sales/messages.caught.next:
  source: kqhmuq
  linted: kmqc5m
  text: 谁的修订号过时了？
two-sales/messages.first.expected:
  source: o89iy6
  linted: z9h7vh
  text: 有事务被拒绝
two-sales/messages.first.observed:
  source: d4gjjx
  linted: ib6zv8
  text: 没有写入
two-sales/messages.first.happened:
  source: xr6kal
  linted: mcgwzn
  text: 这次写入带的修订号仍是最新的，所以 etcd 确认了它。
two-sales/messages.first.next:
  source: kqhmuq
  linted: kmqc5m
  text: 谁的修订号过时了？
two-sales/messages.no-race.expected:
  source: o89iy6
  linted: z9h7vh
  text: 有事务被拒绝
two-sales/messages.no-race.observed:
  source: d4gjjx
  linted: ib6zv8
  text: 没有写入
two-sales/messages.no-race.happened:
  source: i2g3wp
  linted: hmqjxo
  text: 两个客户端的修订号都没有过时，etcd 也就没有什么可拒绝的。
two-sales/messages.no-race.next:
  source: 1sasgq
  linted: 18th5m
  text: 让一个客户端在另一个的读和写之间写入。
two-sales/messages.served.expected:
  source: 1lm5fv
  linted: enve4w
  text: 安全地重试
two-sales/messages.served.observed:
  source: d4gjjx
  linted: ib6zv8
  text: 没有写入
two-sales/messages.served.happened:
  source: 9d9ryp
  linted: 7vvioi
  text: 这个修订号已过时，所以 etcd 什么也没写。Kubernetes 会把这种情况报告为 409 Conflict。
two-sales/messages.served.next:
  source: jaqz5v
  linted: wmv1nb
  text: 客户端重试之前需要什么？
two-sales/messages.fresh.expected:
  source: 1lm5fv
  linted: enve4w
  text: 安全地重试
two-sales/messages.fresh.observed:
  source: d4gjjx
  linted: ib6zv8
  text: 没有写入
two-sales/messages.fresh.happened:
  source: 9yo1ur
  linted: x7kxrh
  text: 客户端已读到当前值和它的修订号。
two-sales/messages.fresh.next:
  source: q8qq59
  linted: k9sv25
  text: 现在它可以写入了。
two-sales/messages.other.expected:
  source: 0jca3y
  linted: rsnlnx
  text: 每个客户端各写入一次
two-sales/messages.other.observed:
  source: g233he
  linted: j4jkaa
  text: 只有一个写入过
two-sales/messages.other.happened:
  source: 7catqx
  linted: rlfc1v
  text: 一个客户端已经减一，这次写入让修订号变大了。
two-sales/messages.other.next:
  source: v5h2st
  linted: kj92xa
  text: 另一个客户端的修订号还是最新的吗？
two-sales/messages.blind.expected:
  source: 1lm5fv
  linted: enve4w
  text: 安全地重试
two-sales/messages.blind.observed:
  source: d4gjjx
  linted: ib6zv8
  text: 没有写入
two-sales/messages.blind.happened:
  source: wjnzcr
  linted: 8b7x2w
  text: 值是对的，但普通的 `put` 不比较修订号，有可能覆盖别的更新。
two-sales/messages.blind.next:
  source: uy9r4l
  linted: is3sdx
  text: 重新读取，再带上修订号写入。
two-sales/messages.erased.expected:
  source: oz6cz0
  linted: dc2cr6
  text: 库存计入了每一次更新
two-sales/messages.erased.observed:
  source: mc6t8c
  linted: i33f6a
  text: 库存不对
two-sales/messages.erased.happened:
  source: 2kn6ti
  linted: 3m1jys
  text: 有一次写入的值不是已存的值减一，库存又错了。
two-sales/messages.erased.next:
  source: wbcu84
  linted: fasuft
  text: 撤销这次写入，重新读取后再计算。
two-sales/messages.invented.expected:
  source: gr2s81
  linted: neww0o
  text: 修订号过时的事务被拒绝
two-sales/messages.invented.observed:
  source: c4bfqk
  linted: fewud5
  text: 客户端没有读到过的修订号
two-sales/messages.invented.happened:
  source: 9jbtbm
  linted: fuarre
  text: etcd 拒绝了这次写入，但只是因为它带的修订号并不是该客户端读到的。
two-sales/messages.invented.next:
  source: zp2dv4
  linted: 52gj0n
  text: 开始时 Ann 的修订号是 19，Bob 的是 17。
two-sales/messages.current.expected:
  source: o89iy6
  linted: z9h7vh
  text: 有事务被拒绝
two-sales/messages.current.observed:
  source: d4gjjx
  linted: ib6zv8
  text: 没有写入
two-sales/messages.current.happened:
  source: sisfve
  linted: gzhhpl
  text: 这个客户端现在拿到了当前的修订号，所以 etcd 会接受它的写入。
two-sales/messages.current.next:
  source: kqhmuq
  linted: kmqc5m
  text: 谁的修订号过时了？
two-sales/messages.guessed.expected:
  source: 1lm5fv
  linted: enve4w
  text: 安全地重试
two-sales/messages.guessed.observed:
  source: 3gl2ex
  linted: dukkup
  text: 没有重新读取就写入
two-sales/messages.guessed.happened:
  source: w4wcns
  linted: pxdugt
  text: etcd 确认了这次写入，但客户端并没有读过这个修订号，库存只是猜的。
two-sales/messages.guessed.next:
  source: y3igse
  linted: 5h1pnq
  text: 撤销这一步，先读取再重试。
two-sales/messages.unreached.expected:
  source: kfj3so
  linted: w0rwrp
  text: 得到响应
two-sales/messages.unreached.observed:
  source: epvh5d
  linted: tkxdwr
  text: 没有成员响应
two-sales/messages.unreached.happened:
  source: 1tczyj
  linted: hnt49l
  text: 这个请求没有到达任何运行中的成员。
two-sales/messages.unreached.next:
  source: 49m5oc
  linted: iejlsj
  text: Ann 访问 `etcd-1`，Bob 访问 `etcd-2`。
two-sales/messages.plain.expected:
  source: o89iy6
  linted: z9h7vh
  text: 有事务被拒绝
two-sales/messages.plain.observed:
  source: ehbx89
  linted: ibpbot
  text: 一次普通写入
two-sales/messages.plain.happened:
  source: y2umtb
  linted: 9vevun
  text: 普通的 `put` 不比较修订号，所以 etcd 不会因为它过时而拒绝。
two-sales/messages.plain.next:
  source: j7c5hd
  linted: ml3l7l
  text: 用 `put-if.sh` 写入。
two-sales/messages.misnamed.expected:
  source: 1lm5fv
  linted: enve4w
  text: 安全地重试
two-sales/messages.misnamed.observed:
  source: 2l9ak3
  linted: qffa3a
  text: 另一个修订号
two-sales/messages.misnamed.happened:
  source: kxttnx
  linted: g6e0h8
  text: 这次写入指定的不是该客户端最近读到的修订号，所以 etcd 拒绝了它。
two-sales/messages.misnamed.next:
  source: f0argh
  linted: qwggkd
  text: 使用那次读取返回的 `ModRevision`。
two-sales/hints.0:
  source: yeyt97
  linted: hph7n4
  text: 替 Bob 运行 `sh put-if.sh etcd-2 17 4`，替 Ann 运行 `sh put-if.sh etcd-1 19 4`。然后让 Bob 重新读取，用新的修订号写入 3。
two-sales/simplified.0:
  source: 88l75n
  linted: 0c83l2
  text: 实际工作中，你只需带上 `metadata.resourceVersion`，这个事务由 API 服务器执行。
quiz.four-run.stem:
  source: phk8c5
  linted: xi86ld
  text: 客户端向**四成员**的 etcd 集群发送写请求，结果会怎样？
quiz.four-run.options.refused:
  source: 54ijwd
  linted: ltnf41
  text: 集群拒绝启动
quiz.four-run.options.it-runs:
  source: ftvkha
  linted: azchia
  text: 领导者仍然只有一个，写入正常提交
quiz.four-run.options.two-leaders:
  source: bkheky
  linted: 9yem9a
  text: 两个领导者各自提交这次写入
quiz.four-run.explanations.refused:
  source: 2globc
  linted: 6r7s0a
  text: 不管有几个成员，etcd 都能运行。之所以建议用奇数，只是因为第四个成员不会提高容错能力。
quiz.four-run.explanations.it-runs:
  source: tkywej
  linted: zqkrnx
  text: 四个成员的法定人数是 3。它们照常选出领导者、提交写入。
quiz.four-run.explanations.two-leaders:
  source: exig7y
  linted: wjo48z
  text: 要有两个领导者，就得有两个互不相交的多数派，而四个成员凑不出两组各三个。
quiz.quorum.stem:
  source: 6qn8ly
  linted: f1nzak
  text: 一个 etcd 集群有 {members} 个成员。写入要在几个成员上落盘才能提交？
quiz.quorum.explanations.right:
  source: 4d9h55
  linted: nm8xqw
  text: 法定人数必须过半：{members} 除以 2，向下取整，再加 1。
quiz.quorum.explanations.wrong:
  source: oj1wiv
  linted: m3p4hi
  text: 成员数除以 2，向下取整，再加 1。
quiz.quorum.explanations.etcd/half-is-enough:
  source: xtt9sk
  linted: fm4ux3
  text: 这个数没有过半，剩下的成员就可能同时接受不同的写入。
quiz.quorum.explanations.etcd/leader-holds-the-data:
  source: h94wm2
  linted: unwsy0
  text: 有过半数成员就足以提交写入。较慢或出故障的成员之后会追上来。
quiz.tolerated.stem:
  source: knd9sa
  linted: rpg3au
  text: 一个 etcd 集群有 {members} 个成员。最多几个出故障时仍能写入？
quiz.tolerated.explanations.right:
  source: e3vgds
  linted: n9v3ip
  text: 用成员数减去法定人数。成员数为偶数时，可容忍的故障数和少一个成员时相同。
quiz.tolerated.explanations.wrong:
  source: tqlwrm
  linted: r6kjh2
  text: 先算出法定人数，再用成员总数减去它。
quiz.tolerated.explanations.etcd/even-tolerates-more:
  source: egjlmd
  linted: t9o8zm
  text: 一半成员出故障后，剩下的一半不算多数。
quiz.more-members.stem:
  source: fevbcx
  linted: 6cjxgk
  text: 与单成员集群相比，五成员集群提交一次写入的耗时如何？
quiz.more-members.options.faster:
  source: 5kemfq
  linted: o0tva9
  text: 略短一些，因为工作分摊了
quiz.more-members.options.not-faster:
  source: a202y2
  linted: ya4p1g
  text: 至少和单个成员一样长
quiz.more-members.options.five-times:
  source: l2o26c
  linted: 096ugc
  text: 大约五分之一，因为写请求分散到了各成员
quiz.more-members.explanations.faster:
  source: 54rku9
  linted: zr3s1y
  text: 写入不会分摊。每次写入都要经过领导者，领导者还要等过半数成员落盘。
quiz.more-members.explanations.not-faster:
  source: h76vqv
  linted: y1h0an
  text: 单个成员只需等一块磁盘。五成员集群的领导者还要等两个跟随者，以及它们之间的网络传输。
quiz.more-members.explanations.five-times:
  source: 13uznq
  linted: 0k0slg
  text: 每个成员都要保存每一次写入，所以增加成员并不能分摊工作。
quiz.minority-reads.stem:
  source: ppd5kb
  linted: y0sguo
  text: 三个 etcd 成员中有两个宕机了。剩下的成员还能响应哪些读取？
quiz.minority-reads.options.all:
  source: q528ll
  linted: uenyl7
  text: 所有读取，因为读取不会改变任何数据
quiz.minority-reads.options.those-that-may-be-old:
  source: mojq69
  linted: efx0m8
  text: 仅限允许返回过时数据的读请求
quiz.minority-reads.options.none:
  source: 9qtl8a
  linted: ail7oc
  text: 多数派恢复之前，任何读取都不能响应
quiz.minority-reads.explanations.all:
  source: navly7
  linted: dikass
  text: 线性一致读必须反映最新的写入，而单个成员无法确认这一点。
quiz.minority-reads.explanations.those-that-may-be-old:
  source: zfrhc0
  linted: mni3tl
  text: 串行读（`--consistency=s`）由成员用自己的那份数据响应，而线性一致读需要多数派。
quiz.minority-reads.explanations.none:
  source: iedsv8
  linted: 03w2sf
  text: 这个成员仍有自己的那份数据，只要客户端接受数据可能过时，它就会提供。
quiz.version-step.stem:
  source: ep2m50
  linted: xrslne
  text: 你读取了 ConfigMap `mine`。之后有人创建了另一个 ConfigMap，接着你给 `mine` 打了标签。`mine` 的 resourceVersion 会怎样变化？
quiz.version-step.options.by-one:
  source: og6t5g
  linted: 3j8at0
  text: 恰好加 1
quiz.version-step.options.not-at-all:
  source: 3soiyc
  linted: hvdddj
  text: 保持不变
quiz.version-step.options.by-more:
  source: g3rsdg
  linted: 7q2ol7
  text: 增量大于 1
quiz.version-step.explanations.by-one:
  source: 28epao
  linted: qvooo1
  text: 它统计的不是这个对象的更新次数。创建另一个 ConfigMap 也增加了整个存储的修订号。
quiz.version-step.explanations.not-at-all:
  source: 9xkg2o
  linted: i2yizv
  text: 对象每修改一次都会得到新的 resourceVersion，修改标签也不例外。
quiz.version-step.explanations.by-more:
  source: wmalx0
  linted: gdqgvm
  text: resourceVersion 是对象最近一次写入时整个存储的修订号，而另一个 ConfigMap 也让修订号增加了。
quiz.stale-write.stem:
  source: t6iyih
  linted: ywvcfl
  text: 你用 `kubectl get -o yaml > kept.yaml` 保存了一个 ConfigMap，随后同事给它打了标签。`kubectl replace -f kept.yaml` 会输出什么？
quiz.stale-write.options.overwrites:
  source: yjt55n
  linted: 9jpbsf
  text: '`configmap/mine replaced`，标签消失'
quiz.stale-write.options.merges:
  source: x7mnn5
  linted: 0gb3uh
  text: '`configmap/mine replaced`，标签保留'
quiz.stale-write.options.conflict:
  source: xe2u41
  linted: b5dv6u
  text: '`Error from server (Conflict)`，标签保留'
quiz.stale-write.explanations.overwrites:
  source: 90vai5
  linted: 8te1yt
  text: 你保存的文件带着读取时的 resourceVersion。它现在已经过时，所以写入会被拒绝。
quiz.stale-write.explanations.merges:
  source: hts7rf
  linted: fnvqlz
  text: replace 不做任何合并。API 服务器会比较版本，拒绝过时的那份。
quiz.stale-write.explanations.conflict:
  source: psapk9
  linted: 647wlf
  text: 文件中的 resourceVersion 与已保存的不再一致。重新读取对象，再改一遍。
quiz.blind-patches.stem:
  source: jyh45x
  linted: 0ugxg7
  text: 两个客户端先后用补丁把**同一个**字段改成不同的值，都没有带 resourceVersion。结果是什么？
quiz.blind-patches.options.last-wins:
  source: lksv9j
  linted: tcq49g
  text: 两次都成功，留下第二个值
quiz.blind-patches.options.second-is-refused:
  source: qnghgy
  linted: qetuxx
  text: 第二次因冲突被拒绝
quiz.blind-patches.options.first-stays:
  source: bxvodx
  linted: nbfjew
  text: 两次都成功，留下第一个值
quiz.blind-patches.explanations.last-wins:
  source: brph3w
  linted: nduxpm
  text: 没有版本就无从比较，所以每个补丁都直接作用于当前保存的内容。
quiz.blind-patches.explanations.second-is-refused:
  source: pbqekp
  linted: 39i9y8
  text: 有版本才谈得上冲突。想要这项检查，就在补丁里带上 metadata.resourceVersion。
quiz.blind-patches.explanations.first-stays:
  source: gjvjt0
  linted: esf7n4
  text: 第二个客户端没有说明自己读到的是哪个版本，所以第一个值得不到任何保护。
quiz.acknowledged.stem:
  source: rpxtcr
  linted: rk5ckv
  text: '`kubectl create` 输出了 `created`。紧接着，三成员 etcd 集群的领导者出了故障。这个对象还在吗？'
quiz.acknowledged.options.lost:
  source: gt4ni0
  linted: 4fkf77
  text: 不在了，因为只有领导者保存了它
quiz.acknowledged.options.survives:
  source: 10peym
  linted: x3r35c
  text: 还在，剩下的成员中至少有一个保存了它
quiz.acknowledged.options.when-it-returns:
  source: 4mqgr7
  linted: h86fxe
  text: 要等旧领导者恢复才能找回
quiz.acknowledged.explanations.lost:
  source: upwoi8
  linted: fh8uco
  text: 条目在过半数成员上落盘之后才会输出 `created`，所以至少有一个跟随者也持有它。
quiz.acknowledged.explanations.survives:
  source: wsh5ik
  linted: bgmmcc
  text: 这次写入已在过半数成员上提交，只有持有它的成员才能赢得下一次选举。
quiz.acknowledged.explanations.when-it-returns:
  source: sgfscf
  linted: dvq3gz
  text: 用不着旧领导者。至少有一个跟随者持有这个条目，并且会当选。
quiz.after-the-crash.stem:
  source: jyyhkh
  linted: mb1nvp
  text: 三成员集群的领导者宕机。半秒后，客户端发来写请求。这次写入什么时候才能提交？
quiz.after-the-crash.options.at-once:
  source: 63p5dc
  linted: xjv0nd
  text: 立即提交，因为还剩两个成员
quiz.after-the-crash.options.after-an-election:
  source: kqwsf0
  linted: vivw38
  text: 等跟随者选出新领导者之后
quiz.after-the-crash.options.when-it-returns:
  source: xhzaxb
  linted: ssfxt0
  text: 等旧领导者重启之后
quiz.after-the-crash.explanations.at-once:
  source: w8v5n5
  linted: emyrr9
  text: 多数派还在，但还没有领导者，跟随者仍在等待心跳。
quiz.after-the-crash.explanations.after-an-election:
  source: 0gj2ht
  linted: al23zq
  text: 某个跟随者等到选举超时（1 到 2 秒），赢得选举，然后才开始接受写入。
quiz.after-the-crash.explanations.when-it-returns:
  source: pri90b
  linted: qat5pk
  text: 剩下的两个成员已是多数，不需要第三个也能选出领导者。
quiz.quorum-back.stem:
  source: dqnwtr
  linted: zv74dd
  text: 三个成员中有两个宕机了一小时。现在其中一个重启了，磁盘完好。数据会怎样？
quiz.quorum-back.options.goes-on:
  source: nlru91
  linted: 88m5um
  text: 完好无损，写入恢复
quiz.quorum-back.options.restore:
  source: braoi6
  linted: dmq51n
  text: 必须从快照恢复
quiz.quorum-back.options.lost:
  source: u0axwh
  linted: nuwd6f
  text: 最近的写入会丢失
quiz.quorum-back.explanations.goes-on:
  source: h5vjrc
  linted: 96ml3h
  text: 这一小时里既没有提交，也没有丢失任何数据，而三个成员中的两个又构成了多数派。
quiz.quorum-back.explanations.restore:
  source: h63woo
  linted: 8exifx
  text: 过半数成员丢了数据，才需要从快照恢复。这两个成员的日志都还在。
quiz.quorum-back.explanations.lost:
  source: jgoigj
  linted: ubw8ve
  text: 每次已确认的写入都至少存在于两块磁盘上，所以这两个成员中必有一个持有它。
quiz.keys.stem:
  source: 2fgcvz
  linted: tpc0x9
  text: 列出 Kubernetes 集群的 etcd 中所有的键，你会看到什么？
quiz.keys.options.addresses:
  source: t2khet
  linted: gm633m
  text: Pod 为了互相访问而注册的地址
quiz.keys.options.api-objects:
  source: ewj9uq
  linted: 7pmk6y
  text: API 服务器保存的 API 对象
quiz.keys.options.settings:
  source: cj5klm
  linted: g98kml
  text: 节点之间共享的配置
quiz.keys.explanations.addresses:
  source: bwp47m
  linted: 0iipcd
  text: Pod 不连接 etcd，它们通过集群的 DNS 服务器找到 Service。
quiz.keys.explanations.api-objects:
  source: ud7gmu
  linted: 1396cb
  text: /registry 下的键都是 API 对象。就连 Pod 的地址，也是作为 EndpointSlice 等对象的一部分保存的。
quiz.keys.explanations.settings:
  source: rdd73b
  linted: cri727
  text: 节点没有访问 etcd 的凭据，所需的信息都从 API 服务器获取。
quiz.who-connects.stem:
  source: iz0ke5
  linted: ofltcg
  text: 下列哪些会连接集群的 etcd？选出所有正确的选项。
quiz.who-connects.options.kubelet:
  source: 5kmm8u
  linted: ja7hwz
  text: 各节点的 kubelet
quiz.who-connects.options.other-members:
  source: 0flbl2
  linted: d5lr82
  text: 其他 etcd 成员
quiz.who-connects.explanations.api-server:
  source: a2cdu1
  linted: pywi1s
  text: 在 Kubernetes 的组件中，只有 API 服务器持有 etcd 的客户端证书。
quiz.who-connects.explanations.kubelet:
  source: cwm9wd
  linted: j6g8ki
  text: kubelet 监听的是 API 服务器，它没有 etcd 的证书。
quiz.who-connects.explanations.other-members:
  source: 30z5fk
  linted: qd4psx
  text: 成员之间使用各自的证书互相连接，以便复制日志和举行选举。
quiz.who-connects.explanations.kube-proxy:
  source: jduccw
  linted: 21mzhz
  text: kube-proxy 通过 API 服务器监听 Service 和 EndpointSlice，它没有 etcd 的证书。
quiz.version-two.stem:
  source: rtrar2
  linted: caidew
  text: 一篇旧教程让你执行 `ETCDCTL_API=2 etcdctl ls /`。在 etcd 3.6 上，它会输出什么？
quiz.version-two.options.lists:
  source: nxpvxc
  linted: 51eqcu
  text: 集群中键的列表
quiz.version-two.options.refused:
  source: 2j4jz0
  linted: 3gnk7n
  text: 报错：`ls` 是未知命令
quiz.version-two.options.empty:
  source: ykhsgs
  linted: fvwvuk
  text: 没有输出，因为 v2 存储是空的
quiz.version-two.explanations.lists:
  source: x4t707
  linted: 7bfd9s
  text: Kubernetes 通过 v3 API 保存对象，v2 客户端本来就看不到这些键。
quiz.version-two.explanations.refused:
  source: wxr9f3
  linted: 8wd8mu
  text: 从 etcd 3.4 起默认使用 v3，etcd 3.6 则移除了 v2 API。
quiz.version-two.explanations.empty:
  source: y98ijh
  linted: 2o87il
  text: 旧版本有独立的 v2 存储，但 etcd 3.6 已经没有这个 API 了。
quiz.space-exceeded.stem:
  source: sr1mm3
  linted: 4uko9n
  text: 'etcd 拒绝写入，报错 `mvcc: database space exceeded`。把恢复步骤按顺序排好。'
quiz.space-exceeded.options.compact:
  source: ygti16
  linted: vozuu6
  text: 压缩，丢弃旧的修订记录
quiz.space-exceeded.options.defragment:
  source: 7csphm
  linted: l7whm0
  text: 碎片整理，缩小数据库文件
quiz.space-exceeded.options.disarm:
  source: v6s15k
  linted: tlxsnu
  text: 解除告警，允许写入
quiz.space-exceeded.explanations.right:
  source: la9j6r
  linted: gop9e9
  text: 压缩腾出文件内部的空间，碎片整理缩小文件，做完这两步，告警解除后才不会再次触发。
quiz.space-exceeded.explanations.wrong:
  source: yxojwp
  linted: gojjia
  text: 文件里塞满旧的修订记录时，就无法缩小；文件仍然过大时，告警又会再次触发。
quiz.space-exceeded.explanations.etcd/quorum-loss-loses-data:
  source: tfwvb2
  linted: m5bmq8
  text: 数据不会丢失。先压缩，再做碎片整理来腾出空间，最后解除告警。
quiz.after-a-restore.stem:
  source: k0y8wb
  linted: aoxbem
  text: 你先保存了快照，接着删除 ConfigMap `old`，创建 ConfigMap `new`，然后用快照恢复 etcd。哪些对象还在？
quiz.after-a-restore.options.both:
  source: bujzed
  linted: fal47p
  text: '`old` 和 `new` 都在'
quiz.after-a-restore.options.only-old:
  source: xuf6fb
  linted: dialat
  text: 只有 `old`
quiz.after-a-restore.options.only-new:
  source: mblvsu
  linted: h5ls5k
  text: 只有 `new`
quiz.after-a-restore.explanations.both:
  source: dc33ut
  linted: q659dy
  text: 恢复不做任何合并。etcd 从新的数据目录启动，里面只有快照中的内容。
quiz.after-a-restore.explanations.only-old:
  source: mb3cm9
  linted: wzaoj3
  text: 恢复后的 etcd 与快照的数据完全一致，所以删除和创建这两次操作都不复存在。
quiz.after-a-restore.explanations.only-new:
  source: f497fl
  linted: r252nt
  text: 这是恢复之前的状态。快照保存得更早，这两次变更都不在其中。
quiz.two-sites.stem:
  source: kpsh19
  linted: eacu11
  text: |-
    `etcd-1` 和 `etcd-2` 在一个站点，`etcd-3` 在另一个站点。同事正往第二个站点添加成员，希望任何一个站点出事都还能写入。这个方案有什么问题？

    ```text
    5f0c7a5503fb27fa, unstarted, , https://192.168.64.204:2380, , false
    883615e0f59df644, started, etcd-2, https://192.168.64.202:2380, https://192.168.64.202:2379, false
    92199ba3a16f8072, started, etcd-3, https://192.168.64.203:2380, https://192.168.64.203:2379, false
    bf5dc3dcf7929fbb, started, etcd-1, https://192.168.64.201:2380, https://192.168.64.201:2379, false
    ```
quiz.two-sites.options.neither:
  source: 6it4nv
  linted: fm7mk8
  text: 哪一半都无法独自工作
quiz.two-sites.options.leader:
  source: s3ehxb
  linted: 9xye7r
  text: 只有领导者那一半能继续工作
quiz.two-sites.options.even:
  source: nhpaoh
  linted: c9hv0s
  text: etcd 拒绝启动第四个成员
quiz.two-sites.explanations.neither:
  source: gcljhb
  linted: jzhav0
  text: 四个成员的多数派是三个，而每个站点只有两个。要容忍任意一个站点出事，就得有第三个站点。
quiz.two-sites.explanations.leader:
  source: ueytlt
  linted: qfb8iw
  text: 领导者提交写入也需要多数派，而四个中的两个没有过半。
quiz.two-sites.explanations.even:
  source: o1cc5j
  linted: d85w7y
  text: 成员数为偶数也能工作，只是容错能力并不比少一个成员时强。
quiz.exported-manifest.stem:
  source: ae069b
  linted: mrowz7
  text: |-
    脚本每晚用下面的文件执行 `kubectl replace`，重置一个 ConfigMap。自从有人编辑过这个 ConfigMap，脚本每次都报 `Conflict`。问题出在哪里？

    ```yaml
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: flags
      resourceVersion: "247"
    data:
      sale: "no"
    ```
quiz.exported-manifest.options.lock:
  source: 5r2jjn
  linted: 2nr2b9
  text: 编辑者还持有对象的锁
quiz.exported-manifest.options.stale:
  source: 3nr8m9
  linted: u04r8h
  text: 文件里的修订号已经过时
quiz.exported-manifest.options.quorum:
  source: ms344e
  linted: aaeo38
  text: etcd 各成员保存的值不一致
quiz.exported-manifest.explanations.lock:
  source: 8e6uia
  linted: 8qd06l
  text: 编辑不加锁。API 服务器在每次写入时比较版本。
quiz.exported-manifest.explanations.stale:
  source: w9o0aw
  linted: 4l7prp
  text: 只有对象的版本仍是 247 才允许写入，所以重试没有用。想无条件覆盖，就删掉那一行。
quiz.exported-manifest.explanations.quorum:
  source: e699f8
  linted: mm85bf
  text: Raft 保证各成员已提交的写入一致。失去多数派会导致超时，而不是冲突。
quiz.scrapped-member.stem:
  source: dfoa5m
  linted: 3u93l1
  text: |-
    同事先添加了 `etcd-4`，然后报废了 `etcd-3` 所在的机器。今天你重启 `etcd-1`，虽然 `etcd-2` 和 `etcd-4` 都正常，写入却一直失败，直到 `etcd-1` 恢复。

    ```text
    $ etcdctl member list | cut -d, -f2,3
     started, etcd-2
     started, etcd-4
     started, etcd-3
     started, etcd-1
    ```

    问题出在哪里？
quiz.scrapped-member.options.even:
  source: fma2fl
  linted: xvuaop
  text: 两个成员在选举中无法打破平局
quiz.scrapped-member.options.leader:
  source: e7hr8v
  linted: ncjp8c
  text: 只有原来的领导者有最新的写入
quiz.scrapped-member.options.listed:
  source: qb2c4a
  linted: 3shsnn
  text: 已经不在的机器仍被计算在内
quiz.scrapped-member.explanations.even:
  source: 7nse8h
  linted: ou2v41
  text: 两个成员也能选出领导者，因为超时时间是随机的，平局不会持续太久。在三个成员的集群里，有两个就够了。
quiz.scrapped-member.explanations.leader:
  source: tp36so
  linted: q5ytcd
  text: 已提交的写入保存在多数成员上。只要达到法定人数，其余成员几秒内就能选出新的领导者。
quiz.scrapped-member.explanations.listed:
  source: 48kurb
  linted: pyix5f
  text: 列表里有四个成员，法定人数是三，而当时只有两个在运行。用 `etcdctl member remove` 移除 `etcd-3` 之后，两个就够了。
quiz.find-the-keys.stem:
  source: s70wf1
  linted: iwh87e
  text: 命名空间 `{namespace}` 中的 ConfigMap 存放在 etcd 的哪些键下？列出这些键，不要带上值或其他键。`etcdctl` 已配置好。
quiz.find-the-keys.explanations.right:
  source: fbx7b2
  linted: 18m9f8
  text: ConfigMap 的键是 `/registry/configmaps/NAMESPACE/NAME`。etcd 没有目录，所以列举就是按前缀查询。
quiz.find-the-keys.explanations.neighbor:
  source: qbmcqi
  linted: k6p2b3
  text: 这样也会匹配到 `{namespace}-test` 的键。etcd 只比较字符，所以要带上命名空间后面的斜杠。
quiz.find-the-keys.explanations.wrong:
  source: wcqjad
  linted: 31xsc7
  text: 键以 `/registry` 和类型开头。不加其他参数时，`etcdctl get` 只查找完全匹配的那一个键。
quiz.take-a-snapshot.stem:
  source: bmlky8
  linted: krbvk8
  text: 今晚的升级可能毁掉所有 etcd 成员的数据。请把所需的内容存入文件 `{file}`，以便原样恢复这个集群。`etcdctl` 已配置好。
quiz.take-a-snapshot.explanations.right:
  source: gogk40
  linted: repu4f
  text: 快照是整个数据库在某个修订号时的内容。状态中依次是它的哈希值、修订号、键数和大小。
quiz.take-a-snapshot.explanations.wrong:
  source: a2v74i
  linted: nqegwb
  text: 键或对象的列表无法恢复成数据库。`etcdctl` 有一条命令可以复制数据库本身。
quiz.nightly-reset.stem:
  source: 6ij8io
  linted: 2uz6fh
  text: 脚本每晚都要用这个文件重置 ConfigMap `{name}`，不管白天改过什么。请让它能正常工作。
quiz.nightly-reset.explanations.right:
  source: 4qj4vz
  linted: xfc7cy
  text: 带有 `resourceVersion` 时，只有对象仍是那个版本，写入才会成功。去掉它，文件就会直接覆盖现有内容。
quiz.nightly-reset.explanations.wrong:
  source: t3m05t
  linted: a75y0e
  text: 有一行给写入附加了条件，而那里无论填哪个固定值，都不可能每晚都对。
quiz.nightly-reset.explanations.frozen:
  source: 17uh0m
  linted: 6jpdff
  text: 这个 ConfigMap 白天必须仍然可以修改，脚本只负责在夜里把改动还原。
misconceptions.odd-required.belief:
  source: fzy4wx
  linted: um3hgt
  text: etcd 的成员数必须是奇数。
misconceptions.odd-required.truth:
  source: 3e5l4s
  linted: li5e5j
  text: 几个成员都能工作。之所以建议用奇数，是因为再加一个凑成偶数，并不能多容忍一个故障。
misconceptions.even-tolerates-more.belief:
  source: 7a8q0t
  linted: utayua
  text: 四个成员能容忍两个故障。
misconceptions.even-tolerates-more.truth:
  source: n44z3m
  linted: tetmsw
  text: 四个成员的法定人数是 3，所以只能容忍一个故障，和三个成员一样。
misconceptions.half-is-enough.belief:
  source: wstay0
  linted: b3hj0d
  text: 一半成员就构成多数派。
misconceptions.half-is-enough.truth:
  source: hccuyq
  linted: lc2a6e
  text: 多数派必须过半，否则集群分成两半后，两边都能接受写入。
misconceptions.members-add-speed.belief:
  source: rajwd0
  linted: 8bn48o
  text: 成员越多，每秒能处理的写入就越多。
misconceptions.members-add-speed.truth:
  source: 46b4o1
  linted: bek29o
  text: 每次写入都要经过同一个领导者，并等待过半数成员确认，所以成员越多，等得越久。
misconceptions.reads-need-no-majority.belief:
  source: i6tnxy
  linted: y9704e
  text: 读取不需要多数派。
misconceptions.reads-need-no-majority.truth:
  source: 3czubl
  linted: 5x4aiw
  text: 线性一致读需要多数派来确认数据是最新的。允许返回过时数据的读请求才不需要。
misconceptions.minority-answers-nothing.belief:
  source: ji5p17
  linted: o7eqs1
  text: 没有多数派，任何请求都不会成功。
misconceptions.minority-answers-nothing.truth:
  source: 1p8kkt
  linted: bl4mzh
  text: 允许返回过时数据的读请求仍可由单个成员响应，短时间内也可由 API 服务器的缓存响应。
misconceptions.quorum-loss-loses-data.belief:
  source: 08ly5a
  linted: oo3t7k
  text: 失去多数派就意味着丢失数据。
misconceptions.quorum-loss-loses-data.truth:
  source: ry5lhs
  linted: 95po1x
  text: etcd 会停止接受写入，但数据都还在，过半数成员恢复后就会继续工作。
misconceptions.writes-go-on.belief:
  source: pbgept
  linted: vww446
  text: 领导者出故障后，写入可以立即继续。
misconceptions.writes-go-on.truth:
  source: eaij8g
  linted: 014gm1
  text: 要等跟随者发现心跳停止并选出新领导者，写入才能继续。
misconceptions.old-leader-returns.belief:
  source: tmf7dy
  linted: xw7stm
  text: 旧领导者回来后会重新接管集群。
misconceptions.old-leader-returns.truth:
  source: 4mpbuk
  linted: veg7ny
  text: 它会发现其他成员的任期号更大，于是转为跟随者。
misconceptions.leader-holds-the-data.belief:
  source: j2zk4k
  linted: kk67m5
  text: 领导者出故障时，最近的写入会丢失。
misconceptions.leader-holds-the-data.truth:
  source: inj37i
  linted: ghm8zg
  text: 写入在过半数成员上落盘之后才会得到确认，所以无论谁当选新领导者，都持有它。
misconceptions.version-per-object.belief:
  source: 8k80hg
  linted: ax7c9u
  text: resourceVersion 统计的是对象的更新次数。
misconceptions.version-per-object.truth:
  source: w1c4su
  linted: h4jio1
  text: 它取自整个存储的修订号，所以对其他对象的写入会让它跳着增长。
misconceptions.optimism-protects-always.belief:
  source: bzo9ar
  linted: ajy70i
  text: 乐观并发控制能保护每一次写入。
misconceptions.optimism-protects-always.truth:
  source: h6tnlh
  linted: 7kz97t
  text: 只有带 resourceVersion 的写入才会检查。不带它的补丁会直接作用于当前保存的内容。
misconceptions.last-writer-is-refused.belief:
  source: j476dz
  linted: 22uhz6
  text: 两次并发写入中，第二次总会被拒绝。
misconceptions.last-writer-is-refused.truth:
  source: lqzcpq
  linted: 4bffhe
  text: 只有带了过时的 resourceVersion 才会被拒绝。不带版本时，以最后一次写入为准。
misconceptions.stale-write-overwrites.belief:
  source: 27nffw
  linted: k2yqc3
  text: 把旧的拷贝写回去，会覆盖较新的修改。
misconceptions.stale-write-overwrites.truth:
  source: r242sh
  linted: sqsnw1
  text: 只要这份拷贝带着 resourceVersion，API 服务器就会返回 409 Conflict，不做任何修改。
misconceptions.discovery.belief:
  source: gxbqt0
  linted: ztsfwo
  text: Pod 和节点通过 etcd 互相发现。
misconceptions.discovery.truth:
  source: jalxin
  linted: qckfqo
  text: etcd 是 API 服务器的数据库。Pod 通过 DNS 找到 Service，节点监听的是 API 服务器。
misconceptions.v2-default.belief:
  source: 1k5lmb
  linted: ts4jcy
  text: etcdctl 默认使用 v2 API。
misconceptions.v2-default.truth:
  source: fqhy7f
  linted: w4jo4e
  text: 从 etcd 3.4 起默认使用 v3，v2 已在 3.6 中移除。
misconceptions.v2-still-there.belief:
  source: dtj1mc
  linted: wq09u0
  text: v2 API 仍与 v3 并存，可以继续使用。
misconceptions.v2-still-there.truth:
  source: gstv2w
  linted: lrr8nw
  text: etcd 3.6 移除了 v2 API，数据必须在升级之前迁移。
