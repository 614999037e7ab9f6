fail-over/task:
  source: splvok
  linted: 8ec4pq
  text: |-
    # 在另一个城市恢复留言簿

    城市 A 毁于火灾，同事们已经确保那边不会再启动。但 `guestbook.example` 仍然指向那里。

    你的终端连接的是城市 B。这里有运行在 Pod `db` 中的数据库从库、昨晚导出的应用备份 `backup.yaml`，还有 ExternalDNS。

    恢复应用，提升从库，再切换域名。完成标准：访客能读取留言簿，并且 `db` 是唯一接受写入的数据库：

    [[1]]
fail-over/steps.restored:
  source: k93oru
  linted: ivd9tv
  text: 城市 A 已经烧毁，你连接的是城市 B。用 `backup.yaml` 恢复 `guestbook` 的 Deployment 和 Service；留言仅存的一份在 Pod `db` 中。
fail-over/steps.promoted:
  source: yk1qjc
  linted: 4mn9ct
  text: |-
    `db` 仍是城市 A 数据库的只读从库，而城市 A 不会再启动。把它提升为主库，访客才能继续留言。

    `kubectl exec db -- redis-cli set drill done`
fail-over/steps.switched:
  source: x6gjkq
  linted: edaq94
  text: |-
    `guestbook.example` 仍指向城市 A。用 Service 注解 `external-dns.alpha.kubernetes.io/hostname` 把访客引过来。

    `curl -m 2 'guestbook.example/guestbook.php?cmd=get'`
fail-over/checks.restored.title:
  source: ozdksr
  linted: vt08x6
  text: 留言簿及其 Service 已恢复
fail-over/checks.restored.proves:
  source: pisr4i
  linted: 1r51qz
  text: 去掉旧集群特有的值之后，就能用备份恢复对象。
fail-over/checks.promoted.title:
  source: nzihjj
  linted: e4vpc3
  text: db 中的数据库接受写入，其他数据库都不接受
fail-over/checks.promoted.proves:
  source: fwkeq0
  linted: k6iib8
  text: 即使主库没了，从库在提升之前也仍是只读的。
fail-over/checks.switched.title:
  source: sn4v2o
  linted: bgwyg1
  text: guestbook.example 指向城市 B
fail-over/checks.switched.proves:
  source: tgw22r
  linted: 8vqmpp
  text: 访客访问哪里，取决于 DNS 记录，而不是集群。
fail-over/checks.kept.title:
  source: 4y7yj2
  linted: a6shn4
  text: 数据库保留着从城市 A 复制来的留言
fail-over/checks.kept.proves:
  source: rh5mum
  linted: 4x9ear
  text: 数据来自从库，备份里只有 Kubernetes 对象。
fail-over/messages.restored.expected:
  source: dlfyfe
  linted: dyv4bj
  text: guestbook 有就绪的 Pod
fail-over/messages.restored.happened:
  source: cdd7y5
  linted: p9699z
  text: 城市 B 中没有哪个就绪的 Pod 在运行 guestbook 的镜像。
fail-over/messages.restored.next:
  source: s48p5l
  linted: mugxr6
  text: 执行 `kubectl get deployments,pods`，把结果与 `backup.yaml` 对比一下。
fail-over/messages.restored/service.expected:
  source: upmajb
  linted: z2tx68
  text: 有 Service 指向应用
fail-over/messages.restored/service.happened:
  source: 8kt4t2
  linted: 61iffx
  text: 应用在运行，但没有 Service 指向它。
fail-over/messages.restored/service.next:
  source: pwf9th
  linted: j6c6rq
  text: 执行 `kubectl get services`。如果没有这个 Service，就重新提交备份，把报错读到最后。
fail-over/messages.promoted.expected:
  source: 67n1p5
  linted: krvxki
  text: 写入成功
fail-over/messages.promoted.happened:
  source: akmpet
  linted: 5q4w6e
  text: 写入数据库失败了。
fail-over/messages.promoted.next:
  source: fnqvah
  linted: 2h3wsl
  text: '`standby.yaml` 把 `db` 设成了只读副本。Redis 命令 `replicaof no one` 可以解除这一状态，`redis-leader` 也必须仍指向它。'
fail-over/messages.promoted/role.expected:
  source: dwj9ji
  linted: 6jnfzw
  text: 角色是 `master`
fail-over/messages.promoted/role.happened:
  source: nquo5d
  linted: 81bjw3
  text: '`db` 接受写入，但仍是副本。'
fail-over/messages.promoted/role.next:
  source: jjyqvl
  linted: 96ggnf
  text: 可写的从库仍然跟随主库，重新连接时可能丢掉自己的写入。把它提升为主库。
fail-over/messages.promoted/only.expected:
  source: 0gn1vj
  linted: yvu8cv
  text: 只有 `db` 接受写入
fail-over/messages.promoted/only.observed:
  source: 2wt1ki
  linted: zd0zp6
  text: 有 {found} 台服务器接受写入
fail-over/messages.promoted/only.happened:
  source: 5e6f3s
  linted: qrlnvb
  text: 有 {found} 个 Redis 实例接受写入。
fail-over/messages.promoted/only.next:
  source: di1bs7
  linted: f13pua
  text: 用 `kubectl get pods` 找找是否还有别的 Redis。如果有两个主库，它们会各自收到对方没有的留言。
fail-over/messages.switched.expected:
  source: ns94dj
  linted: tzmqf1
  text: 访问 guestbook.example 能收到留言簿的响应
fail-over/messages.switched.happened:
  source: nw0eqh
  linted: cu7z4t
  text: 访客无法通过 `guestbook.example` 读取留言。
fail-over/messages.switched.next:
  source: 0uplru
  linted: 87qgs6
  text: 把 `curl -v -m 2 guestbook.example` 显示的地址与 `kubectl get services` 的输出对比一下。ExternalDNS 是从哪里得知这个域名的？
fail-over/messages.kept.expected:
  source: 76yvgu
  linted: rivjbb
  text: 留言为 ada,ben
fail-over/messages.kept.happened:
  source: tfnri1
  linted: 4cn7sk
  text: 来自城市 A 的留言读不到了。
fail-over/messages.kept.next:
  source: 3ms772
  linted: vdre1t
  text: 撤销这条命令或重新开始，提升副本时不要替换它的 Pod，也不要覆盖留言。
fail-over/phrases.not-ready:
  source: kecl1g
  linted: jrgpk1
  text: 没有就绪的 Pod
fail-over/phrases.no-service:
  source: aleemj
  linted: yxwrsx
  text: 没有这样的 Service
fail-over/hints.0:
  source: aj2h87
  linted: cv22lw
  text: 先执行 `kubectl apply -f backup.yaml`，看看报错。文件中哪个值是属于旧集群的？
fail-over/hints.1:
  source: e9p35p
  linted: k2qx41
  text: 去掉带 `clusterIP` 的那一行，比如用 `sed`。Redis 命令 `replicaof no one` 可以停止复制，ExternalDNS 则会读取 Service 的注解。
fail-over/hints.2:
  source: 6armqq
  linted: sgstxp
  text: 先执行 `sed '/clusterIP/d' backup.yaml | kubectl apply -f -`，再执行 `kubectl exec db -- redis-cli replicaof no one`，最后执行 `kubectl annotate service guestbook external-dns.alpha.kubernetes.io/hostname=guestbook.example`。
fail-over/simplified.0:
  source: ci2hoy
  linted: gvgtsx
  text: 这里的 DNS 变更立即生效。真实的客户端会继续使用旧地址，直到 TTL 到期。
fail-over/simplified.1:
  source: 0umw5h
  linted: 1e896w
  text: 这里的数据库是没有卷的裸 Pod。真实环境中会用 StatefulSet，它的清单也要一并更新。
quiz.two-centres.stem:
  source: 1k79rf
  linted: y6zrpz
  text: 两个数据中心各有**三个** etcd 成员。一个中心故障 10 秒后，写入会怎样？
quiz.two-centres.options.taken:
  source: 7o8wd0
  linted: zuzqfm
  text: 另外三个成员立即接受写入
quiz.two-centres.options.after-election:
  source: fjp4oz
  linted: hrcy2z
  text: 重新选举之后写入成功
quiz.two-centres.options.refused:
  source: c36f8l
  linted: 1iwcnc
  text: 凑不够多数派，写入失败
quiz.two-centres.explanations.taken:
  source: r6218x
  linted: 06563a
  text: 六个成员的法定人数是四，而故障后只剩三个。
quiz.two-centres.explanations.after-election:
  source: i6r0dp
  linted: bytgnh
  text: 选举同样需要六票中的四票，三个成员凑不齐。
quiz.two-centres.explanations.refused:
  source: 7w9c8d
  linted: k6cgtg
  text: 一半的成员不构成多数派。要扛住任意一个站点的故障，需要三个站点。
quiz.far-write.stem:
  source: z4jrjf
  linted: k3v6mf
  text: etcd 的领导者单独位于一个城市，到另外四个成员的往返时间是**{line} 毫秒**，写一次盘要**{disk} 毫秒**。领导者提交一次写入要多久？
quiz.far-write.explanations.right:
  source: jsgnw4
  linted: 2s7pj9
  text: 多数派需要两个远处的跟随者，而它们是并行处理的，所以耗时是一次往返加一次写盘。
quiz.far-write.explanations.wrong:
  source: hrfb71
  linted: 6nsb6m
  text: 必须有两个跟随者把写入落盘。把到它们的往返时间与一次写盘的时间加起来。
quiz.far-write.explanations.disaster-recovery/only-the-line-counts:
  source: 4lvi0a
  linted: 6etsw6
  text: 跟随者要把写入落盘后才确认，所以还要加上写盘时间。
quiz.far-write.explanations.disaster-recovery/distance-is-free:
  source: zdtlga
  linted: 7ytlom
  text: 这只算了领导者自己写盘的时间，它还得等两个远处的跟随者。
quiz.spare-centre.stem:
  source: 6vcm8w
  linted: 19dbfw
  text: 五个 etcd 成员中，城市 A 按 2 + 2 放置，远处的城市 B 放 1 个。城市 A 的一个中心故障后，写入延迟会如何变化？
quiz.spare-centre.options.slower:
  source: zo1i64
  linted: gx5zvz
  text: 大幅增加
quiz.spare-centre.options.as-before:
  source: uc5ss1
  linted: qy772t
  text: 基本不变
quiz.spare-centre.options.faster:
  source: 0ttndo
  linted: fpnlay
  text: 略有降低
quiz.spare-centre.explanations.slower:
  source: 72wrof
  linted: hvnu8w
  text: 剩下的三个成员都参与才够多数派，所以每次写入都要等城市 B。
quiz.spare-centre.explanations.as-before:
  source: kucfh8
  linted: dtzhro
  text: 多数派虽然还在，但现在包括了远处的那个成员。
quiz.spare-centre.explanations.faster:
  source: 8v1z5j
  linted: n6pb1s
  text: 领导者本来就只等最近的两个跟随者，而现在其中一个没了。
quiz.learner.stem:
  source: jfc0mh
  linted: z54738
  text: 城市 A 有三个投票成员，城市 B 有一个**学习者**。两个投票成员故障后，写入会怎样？
quiz.learner.options.taken:
  source: iic2qw
  linted: efan2m
  text: 靠学习者的一票继续进行
quiz.learner.options.refused:
  source: duyd41
  linted: r3fd6e
  text: 停止，直到有投票成员恢复
quiz.learner.options.promoted:
  source: ivo7d6
  linted: hbl6a2
  text: 提升学习者之后即可恢复
quiz.learner.explanations.taken:
  source: bbydgu
  linted: 97jy9u
  text: 学习者不投票，而三个投票成员只剩一个，不构成多数派。
quiz.learner.explanations.refused:
  source: p4wpys
  linted: 1izfm2
  text: 只有投票成员才计入多数派，三个中需要有两个。
quiz.learner.explanations.promoted:
  source: mvgb47
  linted: mj5mbf
  text: 提升学习者属于成员变更，需要多数派，而多数派恰恰已经没有了。
quiz.small-side.stem:
  source: b86n99
  linted: hykka9
  text: etcd 的领导者在城市 B，另外四个成员在城市 A。两地之间的链路中断 10 秒后，谁是领导者？
quiz.small-side.options.leads-on:
  source: 0kepao
  linted: 6buqj5
  text: 仍是城市 B 的那个成员
quiz.small-side.options.nobody:
  source: macu6e
  linted: h2y6df
  text: 没有领导者，直到链路恢复
quiz.small-side.options.replaced:
  source: 2fi69s
  linted: 9xk6ao
  text: 城市 A 的某个成员
quiz.small-side.explanations.leads-on:
  source: 17c4bz
  linted: gtqfeb
  text: 它联系不上多数派，无法提交写入，所以会退位。
quiz.small-side.explanations.nobody:
  source: z15t40
  linted: mb015u
  text: 五个成员中的四个就是多数派，没有城市 B 也能选出领导者。
quiz.small-side.explanations.replaced:
  source: ajoqwo
  linted: fevrmc
  text: 这四个成员收不到心跳，会选出新的领导者，原来的领导者则会退位。
quiz.continents.stem:
  source: 90ea01
  linted: aeh4ak
  text: 三个 etcd 成员之间的往返时间是 200 毫秒。为了尽快发现故障，同事把选举超时降到 **200 毫秒**，心跳间隔也按比例缩短。结果会怎样？
quiz.continents.options.no-leader:
  source: n22pu1
  linted: k2wnf8
  text: 哪个领导者都当不长
quiz.continents.options.works:
  source: 96qc6w
  linted: l71y3y
  text: 故障转移又快又可靠
quiz.continents.options.only-slow:
  source: papr6r
  linted: zmaxmf
  text: 只是写入变慢了
quiz.continents.explanations.no-leader:
  source: pstc6z
  linted: ryj8c9
  text: 上一轮的选票还没传回来，成员就发起了新一轮选举。
quiz.continents.explanations.works:
  source: 7jdkfj
  linted: eb1yyr
  text: 超时必须给选票传回留出时间。etcd 建议至少为往返时间的十倍。
quiz.continents.explanations.only-slow:
  source: wsk3z0
  linted: hb0lk7
  text: 写入需要稳定的领导者，而这么短的超时会导致一轮接一轮的选举。
quiz.copies.stem:
  source: q1537q
  linted: ammyrb
  text: 某个 Deployment 有**{replicas}**个副本，一半与控制平面同在城市 A，另一半在城市 B，每个城市是一个可用区。两个城市之间的分区持续了 10 分钟，实际一共有多少个副本在运行？
quiz.copies.explanations.right:
  source: xiz7m1
  linted: bp50lj
  text: 城市 A 重建了不可达的那些 Pod，而原来的 Pod 还在运行，因为它们的 kubelet 并不知道 Pod 已被删除。
quiz.copies.explanations.wrong:
  source: j9dn81
  linted: 27aqjk
  text: 大约 6 分钟后，城市 B 的 Pod 会在城市 A 重建。想想原来的 Pod 会不会停止。
quiz.copies.explanations.disaster-recovery/replicas-is-a-maximum:
  source: ari34u
  linted: z0zu4q
  text: 这是 ReplicaSet 统计到的数量。被驱逐的 Pod 仍在城市 B 运行。
quiz.copies.explanations.disaster-recovery/cut-stops-pods:
  source: s5y92x
  linted: rhyn0s
  text: kubelet 连不上 API 服务器也会让 Pod 继续运行，而城市 A 还会创建新 Pod 来替换它们。
quiz.after-the-cut.stem:
  source: 2x5i85
  linted: 55h5fq
  text: 长时间分区期间，城市 B 的一个 Pod 被驱逐，并在城市 A 重建。链路恢复后会怎样？
quiz.after-the-cut.options.new-one-stops:
  source: kncsw4
  linted: xculmg
  text: 新 Pod 被停掉
quiz.after-the-cut.options.old-one-stops:
  source: nhecaq
  linted: h482nr
  text: 原来的 Pod 被停掉
quiz.after-the-cut.options.both-stay:
  source: 2cz9ue
  linted: tpdjqv
  text: 两个都一直运行下去
quiz.after-the-cut.explanations.new-one-stops:
  source: cl2uxa
  linted: 96ailj
  text: 原来的 Pod 已经标记为待删除，而且无法撤销。
quiz.after-the-cut.explanations.old-one-stops:
  source: znjy1y
  linted: tgczgo
  text: 它的 kubelet 终于得知 Pod 已被删除，于是停止容器，新 Pod 则继续保留。
quiz.after-the-cut.explanations.both-stay:
  source: rowu3i
  linted: qgi7zq
  text: 原来的 Pod 已经在 API 中删除了，它的 kubelet 一恢复连接就会执行删除。
quiz.deleted.stem:
  source: 0fxusn
  linted: 53qohi
  text: etcd 的五个成员分布在三个数据中心。你误删了一个重要的对象，一秒后还能从哪些成员读到它？
quiz.deleted.options.far-member:
  source: it7qhs
  linted: 5sly4t
  text: 最远的那个成员
quiz.deleted.options.followers:
  source: goi0nu
  linted: 00sa4z
  text: 所有跟随者
quiz.deleted.options.no-member:
  source: 3271sg
  linted: 7cqwse
  text: 哪个成员都读不到
quiz.deleted.explanations.far-member:
  source: wg5nod
  linted: 71jhax
  text: 删除和其他写入一样，只需毫秒级的时间就能传到远处的成员。
quiz.deleted.explanations.followers:
  source: fvog6u
  linted: x63fkz
  text: 跟随者会执行领导者日志中的所有内容，而删除只是其中一个普通的条目。
quiz.deleted.explanations.no-member:
  source: e6hl0v
  linted: plei44
  text: 误操作同样会被复制。要找回对象，得有备份或它的清单。
quiz.after-restore.stem:
  source: ocncyr
  linted: hg4nv2
  text: 你在 12:00 做了 etcd 快照，12:05 又创建了一个对象。12:10 站点损毁，你用快照恢复了集群。集群里现在有什么？
quiz.after-restore.options.both:
  source: 8st7qc
  linted: t06hgb
  text: 12:10 时的所有对象
quiz.after-restore.options.only-before:
  source: p5etqz
  linted: 6gvdvb
  text: 12:00 时的所有对象
quiz.after-restore.options.none:
  source: osew36
  linted: i9gd7j
  text: 只有 etcd 自己的设置
quiz.after-restore.explanations.both:
  source: ts3oyh
  linted: fqpmld
  text: 快照记录的只是某一时刻，之后的变更已经随那些成员一起丢失了。
quiz.after-restore.explanations.only-before:
  source: azhdr3
  linted: kx9vl7
  text: 后来创建的对象丢了，可见快照的间隔决定了最多可能丢失多少数据。
quiz.after-restore.explanations.none:
  source: d17j9k
  linted: a3pwu4
  text: 快照包含所有的键和值，所有 Kubernetes 对象自然也在其中。
quiz.late-orders.stem:
  source: yav2nx
  linted: 9pvypv
  text: 数据库的主库在城市 A，城市 B 的从库比它落后**{lag} 秒**。集群的 etcd 横跨两个城市。城市 A 损毁后，会丢失多少秒的订单？
quiz.late-orders.explanations.right:
  source: 6gt7js
  linted: 7me94x
  text: 复制延迟这段时间内的订单已经向用户确认，却还没有到达从库。
quiz.late-orders.explanations.wrong:
  source: 480zct
  linted: 2xn10f
  text: 订单只存放在数据库里。想想从库还有哪些数据没有收到。
quiz.late-orders.explanations.disaster-recovery/etcd-copies-your-data:
  source: 2ax6mr
  linted: g3yqq2
  text: etcd 存储的是 Kubernetes 对象，不是应用数据，所以恢复不了任何订单。
quiz.synchronous.stem:
  source: lknpln
  linted: krkzvl
  text: 某个数据库向另一个城市的唯一从库做**同步**复制。两地之间的链路中断后，新订单会怎样？
quiz.synchronous.options.waiting:
  source: 4ic294
  linted: x3ul02
  text: 一直等待，得不到确认
quiz.synchronous.options.taken:
  source: vighxn
  linted: duocdj
  text: 先得到确认，之后再复制
quiz.synchronous.options.one-by-one:
  source: 8at8n8
  linted: dvbigy
  text: 能得到确认，只是速度变慢
quiz.synchronous.explanations.waiting:
  source: w30x6q
  linted: stvq8u
  text: 从库收到数据之前，主库不能确认写入，这就是不丢数据的代价。
quiz.synchronous.explanations.taken:
  source: 3ko1vw
  linted: aej3s4
  text: 这说的是异步复制。它能保持可用，但发生灾难时可能丢失这些订单。
quiz.synchronous.explanations.one-by-one:
  source: 1617l3
  linted: kbfoba
  text: 每次确认写入都要先收到从库的应答，而现在一个应答也传不过来。
quiz.without-fence.stem:
  source: p8h83r
  linted: ek84ki
  text: 城市 A 断电后，你没有做强制隔离，就提升了城市 B 的从库。随后城市 A 的机器重新启动。哪个数据库会接受写入？
quiz.without-fence.options.new-one:
  source: z2i5pc
  linted: 78o54f
  text: 只有城市 B 提升后的那个
quiz.without-fence.options.both:
  source: qswlkf
  linted: n51w5q
  text: 两个数据库都会
quiz.without-fence.options.old-one:
  source: t1zxat
  linted: p9owou
  text: 只有城市 A 原来的那个
quiz.without-fence.explanations.new-one:
  source: awztdp
  linted: 07dlft
  text: 它确实会接受写入，但旧主库并不知道自己已被取代。
quiz.without-fence.explanations.both:
  source: a7bqmm
  linted: 25ig6p
  text: 旧主库会继续充当主库，两边的数据就不一致了。强制隔离正是为了防止这种脑裂。
quiz.without-fence.explanations.old-one:
  source: f6mndf
  linted: jkbgrg
  text: 它确实会接受写入，但它的恢复并不会撤销城市 B 的提升。
quiz.old-answers.stem:
  source: 3vba2c
  linted: fbzc86
  text: 网店的 DNS 记录的 TTL 是**{ttl} 秒**。你把它从城市 A 改为指向城市 B 之后，客户端最多还可能使用城市 A 的地址多少秒？
quiz.old-answers.explanations.right:
  source: pejojy
  linted: s8u1s9
  text: 恰好在变更前查询过域名的客户端，可能会把响应缓存整整一个 TTL。
quiz.old-answers.explanations.wrong:
  source: 07paxw
  linted: 0wnthe
  text: 想想恰好在变更前收到的响应，客户端可能缓存多久。
quiz.old-answers.explanations.disaster-recovery/dns-switches-at-once:
  source: g3sbzm
  linted: dj67m2
  text: 只要缓存的响应还有效，客户端就不会重新查询。
quiz.two-numbers.stem:
  source: 1gt9ml
  linted: zjqfmw
  text: 下列各项措施主要改善的是 **RPO**（数据丢失量）还是 **RTO**（中断时长）？
quiz.two-numbers.options.backup-at-night:
  source: tjjpid
  linted: 46hwzw
  text: 把每晚备份改为每小时备份
quiz.two-numbers.options.standby-cluster:
  source: r0z0wf
  linted: x6v2c1
  text: 让备用集群提前运行
quiz.two-numbers.options.copy-of-the-database:
  source: l2rmym
  linted: tvqiqa
  text: 降低数据库从库的复制延迟
quiz.two-numbers.options.short-ttl:
  source: 5lo67v
  linted: dt21me
  text: 缩短 DNS TTL
quiz.two-numbers.explanations.right:
  source: qzb3ac
  linted: kjj6a1
  text: 备份和复制决定能保住多少数据，备用容量和 DNS 决定服务多快能恢复。
quiz.two-numbers.explanations.wrong:
  source: f37diz
  linted: perlz0
  text: 对每项措施都想一想：它是能多保住一些最近的数据，还是能缩短中断时间？
quiz.two-numbers.explanations.disaster-recovery/one-number-for-both:
  source: j3gra3
  linted: uw04yw
  text: 两者相互独立。服务可以带着旧数据很快恢复，也可以恢复得很慢，但数据一点不丢。
misconceptions.two-centres-suffice.belief:
  source: 830zkx
  linted: dzvc8l
  text: 有两个数据中心，失去其中任何一个，etcd 都能继续工作。
misconceptions.two-centres-suffice.truth:
  source: q5y8ih
  linted: hq6u31
  text: 其中总有一个拥有至少一半的成员。要扛住任意一个站点的故障，需要三个站点。
misconceptions.survivor-takes-over.belief:
  source: xmoi8x
  linted: 0gtf9f
  text: 灾难中幸存的 etcd 成员会接管集群。
misconceptions.survivor-takes-over.truth:
  source: uldhv9
  linted: jokxp5
  text: 它们必须在全体投票成员中构成多数派。少数派只会等待其他成员恢复，或者等管理员介入。
misconceptions.slowest-counts.belief:
  source: gkn8u2
  linted: m4u1qb
  text: 写入要等最慢的成员。
misconceptions.slowest-counts.truth:
  source: s6ldad
  linted: 3lur01
  text: 写入只等最快的多数派，较慢的成员随后再追上。
misconceptions.only-the-line-counts.belief:
  source: jwpf54
  linted: gzy7sf
  text: 写入延迟只取决于网络。
misconceptions.only-the-line-counts.truth:
  source: 5ih6ws
  linted: pha9qs
  text: 成员把写入落盘后才确认，所以磁盘延迟也有影响。
misconceptions.spare-is-free.belief:
  source: o9x4m5
  linted: kq05ca
  text: 只要多数派还在，失去一个站点就没有任何影响。
misconceptions.spare-is-free.truth:
  source: 3l93ls
  linted: 1sqigs
  text: 这时多数派里可能包括远处的成员，每次写入都得等它们。
misconceptions.distance-is-free.belief:
  source: l0gxb4
  linted: 712llf
  text: etcd 是分布式的，所以距离无关紧要。
misconceptions.distance-is-free.truth:
  source: e9b2ll
  linted: aw1z6f
  text: 每次写入都要等一次往返；选票传得太慢，选举还会失败。
misconceptions.learners-vote.belief:
  source: l6p2td
  linted: 49yzoo
  text: 学习者也计入多数派。
misconceptions.learners-vote.truth:
  source: 89q4md
  linted: l1pb19
  text: 学习者接收日志，但不投票。
misconceptions.both-sides-write.belief:
  source: 9cer7d
  linted: 9zvu1t
  text: 分区期间，两侧的 etcd 都会继续接受写入。
misconceptions.both-sides-write.truth:
  source: hn35d5
  linted: xmy2ob
  text: 最多只有一侧能构成多数派，也只有这一侧能写入。
misconceptions.cut-stops-all.belief:
  source: jpwu9x
  linted: e6mv8i
  text: 分区会让两侧的 etcd 都停止工作。
misconceptions.cut-stops-all.truth:
  source: 2sc01v
  linted: 7ge1rm
  text: 构成多数派的一侧会继续工作，必要时先选出领导者。
misconceptions.cut-stops-pods.belief:
  source: u1neee
  linted: t14ojc
  text: 节点连不上 API 服务器，上面的 Pod 就会停止。
misconceptions.cut-stops-pods.truth:
  source: quu36p
  linted: oo73pr
  text: kubelet 会让它们继续运行，只是收不到变更了。
misconceptions.replicas-is-a-maximum.belief:
  source: 8s94dq
  linted: 8zhrpa
  text: Deployment 运行中的 Pod 绝不会多于 `replicas`。
misconceptions.replicas-is-a-maximum.truth:
  source: iwd9hq
  linted: 0ex9jg
  text: 不可达节点上被驱逐的 Pod 会继续运行，与替换它的新 Pod 并存。
misconceptions.old-copy-returns.belief:
  source: l47jtd
  linted: 5cas6v
  text: 分区结束后，原来的 Pod 保留，替换它的新 Pod 会被删除。
misconceptions.old-copy-returns.truth:
  source: 5jhcj4
  linted: w1id4d
  text: 原来的 Pod 已经标记为待删除，所以它的 kubelet 恢复连接后会把它停掉。
misconceptions.copies-are-backups.belief:
  source: de2b1i
  linted: 0a6u31
  text: etcd 跨站点复制之后，就不需要备份了。
misconceptions.copies-are-backups.truth:
  source: hs0ahx
  linted: ns2sua
  text: 误操作同样会被复制，你需要的是误操作之前的快照。
misconceptions.snapshot-has-everything.belief:
  source: slmqj9
  linted: vdtq2p
  text: 恢复后的集群与灾难发生前一刻完全一样。
misconceptions.snapshot-has-everything.truth:
  source: l602i1
  linted: mj5jm0
  text: 集群恢复的是做快照时的状态，之后的变更都丢了。
misconceptions.etcd-copies-your-data.belief:
  source: ky01aw
  linted: y1wjlv
  text: etcd 能让各站点的应用数据保持一致。
misconceptions.etcd-copies-your-data.truth:
  source: mv81kw
  linted: 9r53s9
  text: etcd 存储的是 Kubernetes 对象。数据库需要自己的复制和备份。
misconceptions.sync-is-free.belief:
  source: 8685xt
  linted: ydo4am
  text: 同步复制没有缺点。
misconceptions.sync-is-free.truth:
  source: r0zaoc
  linted: fovjig
  text: 每次写入都要等另一个站点；那个站点不可达时，写入就会卡住。
misconceptions.old-one-stays-down.belief:
  source: uh0gfg
  linted: ydonlt
  text: 主库故障后，只要管理员不启动它，它就不会再运行。
misconceptions.old-one-stays-down.truth:
  source: 49t55v
  linted: nfnvmb
  text: 除非做了强制隔离，否则供电恢复后它可能重新启动，再次接受写入。
misconceptions.dns-switches-at-once.belief:
  source: pf66ch
  linted: 7e4xqw
  text: DNS 一改，所有客户端立即转向新地址。
misconceptions.dns-switches-at-once.truth:
  source: lp6fjy
  linted: fzphv7
  text: 客户端可能一直缓存旧的响应，直到 TTL 到期。
misconceptions.one-number-for-both.belief:
  source: snmtnr
  linted: yuxeql
  text: RPO 和 RTO 是一回事。
misconceptions.one-number-for-both.truth:
  source: zmvxef
  linted: ht4qvl
  text: RPO 约束的是数据丢失量，RTO 约束的是中断时长。
