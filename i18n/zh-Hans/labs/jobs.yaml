before-and-beside/task:
  source: lh3dj7
  linted: o736hc
  text: |-
    # 给 Job 加上 Init 容器和边车容器

    Job `export` 运行的是一个无法修改的老程序。如果启动时 `/work/customers.txt` 不存在，它就会失败，而且它的日志只写到文件 `/work/export.log` 里。在 `export.yaml` 中给它加两个辅助容器：

    - `fetch` 先下载名单：`wget -O /work/customers.txt http://crm/`
    - `shipper` 在程序运行期间输出日志：`tail -F /work/export.log`

    两者都可以使用 `busybox:1.37`。完成标准：Job 的状态为 `Complete`，且 `kubectl logs job/export -c shipper` 列出了导出的客户。
before-and-beside/steps.fetched:
  source: h3mu8o
  linted: 7et5se
  text: Job 中的程序缺了顾客名单就会失败。添加 `busybox:1.37` 容器 `fetch`，在程序启动前执行完 `wget -O /work/customers.txt http://crm/`，再点击“**提交配置**”。
before-and-beside/steps.shipped, complete:
  source: cqyt3n
  linted: pm3kcu
  text: |-
    程序只把日志写进文件，`kubectl logs` 看不到。添加 `busybox:1.37` 容器 `shipper`，在程序运行期间执行 `tail -F /work/export.log`，同时 Job 仍要能正常完成。

    `kubectl get jobs,pods`
before-and-beside/checks.fetched.title:
  source: 9yc7nw
  linted: ofc1ue
  text: fetch 在程序启动前结束
before-and-beside/checks.fetched.proves:
  source: fd8jmx
  linted: 409llt
  text: 所有普通的 Init 容器都成功后，kubelet 才会启动应用容器。
before-and-beside/checks.shipped.title:
  source: vtzvy6
  linted: 41jxs4
  text: shipper 输出程序的日志
before-and-beside/checks.complete.title:
  source: nw0z79
  linted: 9e9bcb
  text: Job 顺利完成
before-and-beside/checks.complete.proves:
  source: buxadm
  linted: rz1nbk
  text: 主容器结束后，kubelet 会停止边车容器。
before-and-beside/checks.program.title:
  source: 6oinir
  linted: ny39wb
  text: 容器 export 的命令保持不变
before-and-beside/messages.fetched.expected:
  source: f9d9i1
  linted: 39ycz4
  text: 程序会等待容器 fetch
before-and-beside/messages.fetched.observed:
  source: mocb82
  linted: v2g1go
  text: Job 中没有这个名字的容器，或者它与程序同时启动
before-and-beside/messages.fetched.happened:
  source: 76hum8
  linted: j3ywqn
  text: 程序没有等待名为 `fetch` 的容器。
before-and-beside/messages.fetched.next:
  source: c8b2ym
  linted: 7gy87m
  text: '`containers` 下的容器不会互相等待。Pod 还有哪个容器列表？'
before-and-beside/messages.shipped.expected:
  source: 3uzlm1
  linted: jwuh9l
  text: shipper 的日志中有导出的客户
before-and-beside/messages.shipped.happened:
  source: 8coxlr
  linted: b1tf57
  text: 没有名为 `shipper` 的容器输出导出的顾客。
before-and-beside/messages.shipped.next:
  source: is6sq2
  linted: 9uluus
  text: 查看 `kubectl describe pod -l job-name=export`。三个容器都启动了吗？它们的 `Mounts` 一致吗？
before-and-beside/messages.shipped/longer.expected:
  source: g6a437
  linted: bk3v6g
  text: 程序运行多久，shipper 就运行多久
before-and-beside/messages.shipped/longer.observed:
  source: b9ofcg
  linted: 8yxn0a
  text: 导出耗时更长时，它漏掉了后面的日志
before-and-beside/messages.shipped/longer.happened:
  source: v5l9zr
  linted: cfqm7d
  text: 导出时间一长，`shipper` 就漏掉了后面的日志。
before-and-beside/messages.shipped/longer.next:
  source: jgv5dk
  linted: i7zawe
  text: 辅助容器无从得知导出要花多久。程序结束时，kubelet 会停止哪种容器？
before-and-beside/messages.complete.expected:
  source: trap2x
  linted: isjhqw
  text: Job 已完成
before-and-beside/messages.complete.happened:
  source: t2l8ut
  linted: l4ecal
  text: Job 没有完成。
before-and-beside/messages.complete.next:
  source: c3aw54
  linted: l5xwza
  text: 执行 `kubectl describe pod -l job-name=export`。哪个容器失败了，或者还在运行？
before-and-beside/messages.program.expected:
  source: sy6s4q
  linted: sz0sku
  text: 原来的命令
before-and-beside/messages.program.observed:
  source: 75t0hn
  linted: hbznp2
  text: 命令变了
before-and-beside/messages.program.happened:
  source: yegysn
  linted: xxzh1h
  text: 容器 `export` 运行的不再是原来的命令。
before-and-beside/messages.program.next:
  source: k0w836
  linted: iwc8lq
  text: 恢复那条命令，只修改你的辅助容器。
before-and-beside/messages.fetched/waits.expected:
  source: o658th
  linted: i2n2cm
  text: 下载完成后程序才启动
before-and-beside/messages.fetched/waits.observed:
  source: ydhzoh
  linted: pz8wjn
  text: fetch 是边车容器，crm 无法访问时，程序没等到名单就启动了
before-and-beside/messages.fetched/waits.happened:
  source: oj2krq
  linted: y1mvdn
  text: '`crm` 不可达时，程序没拿到名单就启动了。'
before-and-beside/messages.fetched/waits.next:
  source: 8uyl7v
  linted: yhkn2z
  text: 对于边车容器，kubelet 只等到它启动为止。哪种容器必须先运行结束？
before-and-beside/messages.shipped/source.expected:
  source: kwrhv6
  linted: l4ivtc
  text: 导出的是 crm 当时提供的名单
before-and-beside/messages.shipped/source.observed:
  source: k915mn
  linted: d4kz8o
  text: 名单变化后，下一次导出中没有新顾客
before-and-beside/messages.shipped/source.happened:
  source: kh80aj
  linted: 274fwd
  text: 名单变化后，下一次导出缺少了新顾客。
before-and-beside/messages.shipped/source.next:
  source: t7iv8i
  linted: 032r5b
  text: 让 `fetch` 运行 `wget -O /work/customers.txt http://crm/`。
before-and-beside/hints.0:
  source: u5zsa9
  linted: 0ulrkh
  text: 从 `kubectl logs job/export` 可以看出程序为什么失败。哪个辅助容器必须在程序启动前结束？哪个永远不会自行结束？
before-and-beside/hints.1:
  source: h6bmx4
  linted: 2xputd
  text: 两个辅助容器都放在 `initContainers` 下，也都需要卷 `work`。再加一个字段，就能把第二个变成边车容器。
before-and-beside/hints.2:
  source: tvf0wi
  linted: ljczmp
  text: '把 `export` 的 `volumeMounts` 复制到两个辅助容器中。给 `shipper` 加上 `restartPolicy: Always`，注意只加给 `shipper`。'
limited-job/task:
  source: wpvwp5
  linted: 0mofi9
  text: |-
    # 六批任务，每次两批

    `job.yaml` 中的容器每运行一次，就调整一批照片的尺寸。如果作为普通的 Pod 运行，它会无休止地重启。把它改成名为 `thumbnails` 的 Job：

    - 必须成功处理六批，每次同时处理两批。
    - 总共允许重试三次，每次都用新的 Pod，以便保留失败时的日志。
    - 5 分钟后停止整个 Job。

    点击“**提交配置**”会替换这个 Job。用 `kubectl get pods --watch` 观察它的运行情况。
limited-job/steps.batches:
  source: a29rsz
  linted: dr9jxe
  text: 这个容器每运行一次就缩放一批照片，现在有六批要处理。把 `job.yaml` 改成名为 `thumbnails` 的 Job，每次并行处理两批，再点击“**提交配置**”。
limited-job/steps.retries:
  source: av4qta
  linted: h3gvvf
  text: 遇到损坏的照片，整批就会失败。总共允许重试三次，每次都用新的 Pod，这样失败的日志还能查到。
limited-job/steps.deadline:
  source: xeua22
  linted: 83ht6b
  text: 卡死的批次不会失败，也就不消耗重试次数。给整个 Job 加上五分钟的时限。
limited-job/checks.batches.title:
  source: 6ry4ur
  linted: drc1xu
  text: 成功处理六批，每次两批
limited-job/checks.batches.proves:
  source: fahccy
  linted: 4ktfjf
  text: Job 控制器会不断创建 Pod，直到成功的数量足够为止。
limited-job/checks.retries.title:
  source: aeul4c
  linted: qpxy7x
  text: 允许重试三次，每次都用新的 Pod
limited-job/checks.deadline.title:
  source: oai3ex
  linted: g0i3j5
  text: 整个 Job 在 5 分钟后停止
limited-job/checks.deadline.proves:
  source: qrzrus
  linted: 25sl1g
  text: Job 的时限把它的所有 Pod 和重试都计算在内。
limited-job/messages.batches/parallel.expected:
  source: 8wo2jv
  linted: luksmv
  text: 有名为 thumbnails 的 Job，同时运行 2 个 Pod
limited-job/messages.batches/parallel.happened:
  source: himswh
  linted: ovl9ix
  text: 没有名为 `thumbnails` 且每次运行两个 Pod 的 Job。
limited-job/messages.batches/parallel.next:
  source: 9dfw8s
  linted: fowy83
  text: 把 `kubectl describe job thumbnails` 输出的前几行与任务要求对照一下。
limited-job/messages.batches.expected:
  source: 78trvp
  linted: r8z1sx
  text: 6 个 Pod 成功
limited-job/messages.batches.happened:
  source: qthy3g
  linted: vvstsj
  text: Job 完成的批次不是恰好六个。
limited-job/messages.batches.next:
  source: drj2bp
  linted: 9oleya
  text: 查看 `kubectl get jobs` 中的 `COMPLETIONS`，以及各个 Pod 的状态。
limited-job/messages.batches/work.expected:
  source: e7ried
  linted: k3h3kl
  text: 日志中有 batch finished 这一行
limited-job/messages.batches/work.next:
  source: 21oqia
  linted: ik4vfb
  text: 把容器的命令与原来的对照一下。
limited-job/messages.retries.expected:
  source: 9wyt3c
  linted: jo1id1
  text: 最多重试 3 次
limited-job/messages.retries.next:
  source: swzlvl
  linted: sttcjj
  text: 用 `kubectl get job thumbnails -o yaml` 可以看到自动填入的默认值。
limited-job/messages.retries/pods.expected:
  source: zfqn9l
  linted: 7p3h9h
  text: 每次重试都用新的 Pod
limited-job/messages.retries/pods.happened:
  source: dh0sqn
  linted: 4f74hn
  text: 重试时会在同一个 Pod 里重启容器。
limited-job/messages.retries/pods.next:
  source: khmmk1
  linted: 1ows2j
  text: 阅读 `kubectl explain job.spec.template.spec.restartPolicy` 的说明。哪个值不会再去动失败的容器？
limited-job/messages.retries/attempts.expected:
  source: 2dxiez
  linted: 4d9aen
  text: 失败的批次重试 3 次，然后 Job 失败
limited-job/messages.retries/attempts.happened:
  source: fyko7t
  linted: m5jwmo
  text: 在三分钟的测试中，一个总是失败的批次重试了 {found} 次。
limited-job/messages.retries/attempts.next:
  source: 3uimzl
  linted: jw8xy0
  text: 看看 `kubectl get job thumbnails -o yaml`。还有哪个字段决定失败之后怎么办？
limited-job/messages.deadline.expected:
  source: hihyvw
  linted: 83r7nk
  text: Job 的时限为 300 秒
limited-job/messages.deadline.happened:
  source: l6dbsk
  linted: 05ynfx
  text: 整个 Job 没有设置 300 秒的时限。
limited-job/messages.deadline.next:
  source: 9fcgxf
  linted: io883q
  text: 查看 `kubectl get job thumbnails -o yaml`。写在 `template` 里的时限是对每个 Pod 单独计算的。
limited-job/hints.0:
  source: rjhjdh
  linted: hl3qb4
  text: 'Job 使用 `apiVersion: batch/v1`。Pod 的 `spec` 要移到 `spec.template.spec`。'
limited-job/hints.1:
  source: uszla9
  linted: 5a64fu
  text: 有四个数值要写在 Job 自己的 `spec` 中，与 `template` 同级。重启策略则写在 Pod 的 `spec` 中。
limited-job/hints.2:
  source: qxzj8y
  linted: xvmzog
  text: '使用 `apiVersion: batch/v1` 和 `kind: Job`，并设置 `completions: 6`、`parallelism: 2`、`backoffLimit: 3` 和 `activeDeadlineSeconds: 300`。把 `restartPolicy: Never` 写在与 `containers` 同级的位置。'
overlapping-backups/task:
  source: y02tja
  linted: 2zvdrw
  text: |-
    # 互相拖累的备份

    CronJob `backup` 每分钟运行一次，但数据库变大了，现在一次备份大约需要 80 秒。从 `kubectl get jobs` 可以看到后果：两个备份同时运行，拖慢了数据库。

    修改 `backup.yaml`，保证同一时间只有一个备份在运行。备份偶尔会卡死，不能让它一直挡着后面的备份，所以 Job 运行满 3 分钟就要判为失败。

    点击“**提交配置**”会重建 CronJob。执行 `sleep 240`，然后再次列出 Job。
overlapping-backups/steps.alone, finishes:
  source: kh1u8y
  linted: k2wt3l
  text: |-
    备份每分钟启动一次，现在一次却要 80 秒，两个备份同时跑，拖慢了数据库。修改 `backup.yaml`，保证同一时间只有一个备份，再点击“**提交配置**”。

    `kubectl get jobs`
overlapping-backups/steps.hang:
  source: g1g549
  linted: 5vhpvt
  text: 这样一来，只要有一个备份卡死，后面的就全被堵住了。给 Job 设置时限，最多三分钟就判定失败。
overlapping-backups/checks.alone.title:
  source: lfdacm
  linted: qeednl
  text: 绝不会有两个备份同时运行
overlapping-backups/checks.hang.title:
  source: d19ss1
  linted: gwbsq1
  text: 卡死的备份在 3 分钟内失败
overlapping-backups/checks.hang.proves:
  source: hap5yu
  linted: ukg1in
  text: 时限一到，卡住的 Job 就会结束，下一个才能启动。
overlapping-backups/checks.finishes.title:
  source: f31d6q
  linted: l8hj1u
  text: 仍然每分钟安排一次备份，且正常的备份能完成
overlapping-backups/messages.alone.expected:
  source: 2heqk4
  linted: qd9pmm
  text: 最多只有一个 Job 在运行
overlapping-backups/messages.alone.observed:
  source: w7wy89
  linted: t00jte
  text: 有两个同时运行
overlapping-backups/messages.alone.happened:
  source: c7pxug
  linted: ktml5r
  text: 有两个备份同时在运行。
overlapping-backups/messages.alone.next:
  source: woe6oj
  linted: gi3f72
  text: 新一次运行到点而上一次还没结束时，控制器会怎么做，可以从 `kubectl describe cronjob backup` 中看到。
overlapping-backups/messages.hang.expected:
  source: 6p9yvb
  linted: byvjz0
  text: 3 分钟后，卡死的备份对应的 Job 已经失败
overlapping-backups/messages.hang.happened:
  source: uj20w9
  linted: me5uqw
  text: 三分钟过去了，卡死的备份 Job 还没有失败。
overlapping-backups/messages.hang.next:
  source: panzw5
  linted: 1nqd7h
  text: 在 `kubectl explain cronjob.spec.jobTemplate.spec` 中找找限制时间的字段。把时限设在 Pod 上只会引起重试。
overlapping-backups/messages.finishes/schedule.expected:
  source: 9lkq9v
  linted: dmdmwr
  text: 原来的时间表
overlapping-backups/messages.finishes/schedule.happened:
  source: ta1zbm
  linted: 7not81
  text: 备份不再是每分钟一次了。
overlapping-backups/messages.finishes/schedule.next:
  source: 9krair
  linted: c2fl7c
  text: 拉长间隔只能管一时，数据库再变大就又不行了。把 `kubectl get cronjob` 的输出与任务说明对照一下。
overlapping-backups/messages.finishes.expected:
  source: kah45l
  linted: b1jp7h
  text: 有备份顺利完成
overlapping-backups/messages.finishes.observed:
  source: 4zj8xl
  linted: rnkvis
  text: 一个都没完成
overlapping-backups/messages.finishes.happened:
  source: 9v26xp
  linted: uy81rw
  text: 现在没有一个备份能跑完。
overlapping-backups/messages.finishes.next:
  source: 9w76r9
  linted: kr7hcb
  text: 这些 Job 还没运行满 80 秒就发生了什么，可以从 `kubectl events` 中看到。
overlapping-backups/hints.0:
  source: xayw8g
  linted: s81z1h
  text: 查看 `kubectl describe cronjob backup` 中的 `Concurrency Policy`。换成另外两个值，耗时 80 秒的运行分别会怎样？
overlapping-backups/hints.1:
  source: bowabu
  linted: yesa3e
  text: 一项设置属于 CronJob，用来防止重叠。另一项属于每个 Job，写在 `jobTemplate.spec` 下，用来限制运行时长。
overlapping-backups/hints.2:
  source: 3t98un
  linted: uoocw3
  text: '在与 `schedule` 同级的位置添加 `concurrencyPolicy: Forbid`，在与 `template` 同级的位置添加 `activeDeadlineSeconds: 150`。'
the-right-kind/task:
  source: 4dyiap
  linted: bghlnf
  text: |-
    # 不是什么都该用 Deployment

    有位同事只会用一种工作负载，后果从 `kubectl get pods -o wide` 就能看到。根据用途，把 `workloads.yaml` 中的每个对象改成合适的资源类型，名称保持不变：

    - `disk-watch` 报告所在节点的磁盘情况。每个节点都需要恰好一个，包括后来加入的节点。
    - `migrate` 修改数据库的 Schema。它必须成功运行一次，之后保持结束状态。

    点击“**提交配置**”会先删除旧的工作负载，再创建你写的。
the-right-kind/steps.nodes:
  source: 4x0pbd
  linted: wmg8tt
  text: |-
    每个节点都需要恰好一个 `disk-watch`，以后加入的节点也一样。在 `workloads.yaml` 中给它换成合适的类型，再点击“**提交配置**”。

    `kubectl get pods -o wide`
the-right-kind/steps.once:
  source: 9f0a2n
  linted: crz7t3
  text: |-
    `migrate` 在一遍遍地修改数据库表结构。把它改成成功一次就结束。

    `kubectl get pods`
the-right-kind/checks.nodes.title:
  source: x5ceoh
  linted: jjk5hg
  text: 每个节点都运行一个 disk-watch，新节点也会如此
the-right-kind/checks.nodes.proves:
  source: q9vtk4
  linted: ry6008
  text: DaemonSet 依据的是节点列表，而不是副本数。
the-right-kind/checks.once.title:
  source: 3sdjp7
  linted: n4s9rc
  text: migrate 成功运行一次，之后保持结束状态
the-right-kind/checks.once.proves:
  source: 6qzmdu
  linted: 65w4yu
  text: 对 Job 来说，退出码 0 就是达成了目标；换成 Deployment，容器却会重启。
the-right-kind/messages.nodes/kind.expected:
  source: k09wmi
  linted: m5f01n
  text: 有名为 disk-watch 的工作负载，其 Pod 跟随节点增减
the-right-kind/messages.nodes/kind.observed:
  source: i45u9q
  linted: namgis
  text: disk-watch 不存在，或者其类型不会跟随节点
the-right-kind/messages.nodes/kind.happened:
  source: 467owv
  linted: 13gpyf
  text: 目前无法保证每个节点都有一个 `disk-watch`。
the-right-kind/messages.nodes/kind.next:
  source: rxytdp
  linted: bvs4cm
  text: 哪种工作负载会在节点加入时增加 Pod？
the-right-kind/messages.nodes.expected:
  source: xkupj0
  linted: b6gy6l
  text: 3 个 Pod 就绪
the-right-kind/messages.nodes.happened:
  source: qqrhui
  linted: 6bm2yk
  text: '`disk-watch` 没有做到三个节点各有一个就绪的 Pod。'
the-right-kind/messages.nodes.next:
  source: d2j847
  linted: b0dmwu
  text: 用 `kubectl get pods -o wide` 可以看到每个 Pod 的状态和所在节点。
the-right-kind/messages.nodes/later.expected:
  source: qrq9h2
  linted: qd2g47
  text: 第四个节点加入后，出现第四个 Pod
the-right-kind/messages.nodes/later.observed:
  source: tj6uo7
  linted: 6p2qmr
  text: 新节点上没有 Pod
the-right-kind/messages.nodes/later.happened:
  source: iq7iwh
  linted: bpzrtc
  text: 第四个节点加入后，没有分到 `disk-watch`。
the-right-kind/messages.nodes/later.next:
  source: 0ciz70
  linted: u13gwk
  text: Pod 模板选择节点的条件，是不是只有现有的节点才满足？
the-right-kind/messages.once/kind.expected:
  source: v8x1k8
  linted: ncd3u6
  text: 有名为 migrate 的工作负载，且它能够结束
the-right-kind/messages.once/kind.observed:
  source: ysre4s
  linted: fsb8w2
  text: migrate 不存在，或者其类型会让它反复运行
the-right-kind/messages.once/kind.happened:
  source: aw6j15
  linted: 0du7lv
  text: 没有名为 `migrate` 且运行一次就结束的工作负载。
the-right-kind/messages.once/kind.next:
  source: avjv18
  linted: 5t7oye
  text: 哪种工作负载以成功退出为目标？
the-right-kind/messages.once.expected:
  source: 7l81yy
  linted: 7ge0pn
  text: 成功运行 1 次
the-right-kind/messages.once.happened:
  source: pk6tn2
  linted: im9jsj
  text: '`migrate` 的成功次数不是一次。'
the-right-kind/messages.once.next:
  source: ib0k65
  linted: 5626ik
  text: 查看 `kubectl describe job migrate` 的输出，以及它的 Pod 的日志。
the-right-kind/messages.once/work.expected:
  source: k3ef6b
  linted: 9es1ir
  text: 迁移程序本身的输出
the-right-kind/messages.once/work.happened:
  source: fxjf3a
  linted: 640m7r
  text: '`migrate` 结束了，却没有输出“added the column email”。'
the-right-kind/messages.once/work.next:
  source: 21oqia
  linted: ik4vfb
  text: 把容器的命令与原来的对照一下。
the-right-kind/messages.nodes/work.expected:
  source: uvzz3j
  linted: kdx2x3
  text: disk-watch 的日志中有磁盘报告
the-right-kind/messages.nodes/work.observed:
  source: v73wtd
  linted: 7h2syi
  text: 日志中没有 `df` 的输出
the-right-kind/messages.nodes/work.happened:
  source: kwbl0d
  linted: xcgcjd
  text: '`disk-watch` 在运行，但日志中没有 `df` 的输出。'
the-right-kind/messages.nodes/work.next:
  source: 21oqia
  linted: ik4vfb
  text: 把容器的命令与原来的对照一下。
the-right-kind/messages.nodes/old.expected:
  source: nggacp
  linted: h1vk8n
  text: 只有一个名为 disk-watch 的工作负载
the-right-kind/messages.nodes/old.observed:
  source: a3v3gx
  linted: yy2n8d
  text: 除了新的工作负载，原来的 Deployment 还在运行
the-right-kind/messages.nodes/old.happened:
  source: r4w2nl
  linted: d403go
  text: 新的工作负载有了，旧的 Deployment 却还在。
the-right-kind/messages.nodes/old.next:
  source: xgai9z
  linted: exul1s
  text: 从 `workloads.yaml` 中删掉这个 Deployment。
the-right-kind/messages.once/old.expected:
  source: xrvr7z
  linted: gbd8o0
  text: 只有一个名为 migrate 的工作负载
the-right-kind/messages.once/old.observed:
  source: a3v3gx
  linted: yy2n8d
  text: 除了新的工作负载，原来的 Deployment 还在运行
the-right-kind/messages.once/old.happened:
  source: r4w2nl
  linted: d403go
  text: 新的工作负载有了，旧的 Deployment 却还在。
the-right-kind/messages.once/old.next:
  source: xgai9z
  linted: exul1s
  text: 从 `workloads.yaml` 中删掉这个 Deployment。
the-right-kind/hints.0:
  source: kpoyzi
  linted: 3l1jmz
  text: 对每个对象问两个问题：它会结束吗？Pod 的数量由什么决定？
the-right-kind/hints.1:
  source: 8h99oh
  linted: v16qgx
  text: 有一种资源类型在每个节点上运行一个 Pod，没有 `replicas`。另一种运行 Pod 直到完成，不需要 `selector`，属于 API 组 `batch`。
the-right-kind/hints.2:
  source: 0fpd27
  linted: b00xhv
  text: '把 `disk-watch` 改成 `DaemonSet`，去掉 `replicas`。把 `migrate` 改成 `batch/v1` 的 `Job`，去掉 `replicas` 和 `selector`，并在 Pod 的 `spec` 中添加 `restartPolicy: Never`。'
quiz.deployment-that-exits.stem:
  source: bt4abb
  linted: 1gxkbt
  text: 某个 Deployment 的容器运行一个脚本，脚本一秒后以退出码 0 退出。接下来会发生什么？
quiz.deployment-that-exits.options.done:
  source: o0xltg
  linted: r6vqcj
  text: Pod 保持结束状态
quiz.deployment-that-exits.options.replaced:
  source: ydk6pf
  linted: hudruq
  text: 一个新 Pod 替换它
quiz.deployment-that-exits.options.again:
  source: 4ux8f9
  linted: 00ce9w
  text: 脚本一遍又一遍地运行
quiz.deployment-that-exits.explanations.done:
  source: dvtwmw
  linted: qii605
  text: Deployment 的 Pod 使用 `Always` 重启策略，这个策略不区分成功和失败。
quiz.deployment-that-exits.explanations.replaced:
  source: 3b05er
  linted: idotk1
  text: Pod 本身并没有结束，所以 ReplicaSet 不需要替换它。kubelet 会先行处理。
quiz.deployment-that-exits.explanations.again:
  source: ypdrps
  linted: 2qd23o
  text: 容器每次退出，kubelet 都会重启它，等待时间逐次变长。会结束的任务需要用 Job。
quiz.never-and-retries.stem:
  source: w4ddtn
  linted: 55cdq3
  text: '某个 Job 设置了 `restartPolicy: Never` 和 `backoffLimit: 2`，而它的命令总是失败。它会创建几个 Pod？'
quiz.never-and-retries.options.one:
  source: 8nsv6d
  linted: 3c5hx9
  text: 一个
quiz.never-and-retries.options.two:
  source: xd4ge6
  linted: r0odpq
  text: 两个
quiz.never-and-retries.options.three:
  source: ikm8rl
  linted: uhm9m6
  text: 三个
quiz.never-and-retries.explanations.one:
  source: 05k6e1
  linted: ljv95i
  text: '`Never` 只是不让 kubelet 重启容器，Job 控制器仍会新建 Pod 来重试。'
quiz.never-and-retries.explanations.two:
  source: 3jwgmd
  linted: qwu86n
  text: 这个上限统计的是重试次数，而第一次尝试不算重试，所以还要多一个。
quiz.never-and-retries.explanations.three:
  source: jgzzbh
  linted: 2r0mlz
  text: 先是第一次尝试，然后是两次重试，每次都用新的 Pod。
quiz.slow-cron-job.stem:
  source: j07eer
  linted: etibnl
  text: 某个采用默认设置的 CronJob 每分钟运行一次，每次耗时 10 分钟。三分半钟后，有哪些 Job 在运行？
quiz.slow-cron-job.options.first:
  source: glp76r
  linted: flmr9n
  text: 只有第一个 Job
quiz.slow-cron-job.options.several:
  source: 2vb1f8
  linted: o8yyj7
  text: 好几个 Job 同时运行
quiz.slow-cron-job.options.latest:
  source: i0qf94
  linted: cu5gao
  text: 只有最新的那个 Job
quiz.slow-cron-job.explanations.first:
  source: 2bonh5
  linted: ene5ib
  text: '这需要设置 `concurrencyPolicy: Forbid`。默认情况下，控制器不会等待之前的运行结束。'
quiz.slow-cron-job.explanations.several:
  source: 88249e
  linted: phbpfv
  text: 默认策略是 `Allow`，所以不管之前的 Job 进展如何，每分钟都会新增一个。
quiz.slow-cron-job.explanations.latest:
  source: lq7wgu
  linted: jg3t94
  text: '这需要设置 `concurrencyPolicy: Replace`，它会在下一次到点时删除正在运行的 Job。'
quiz.second-container.stem:
  source: 0qrskg
  linted: lfzw7s
  text: 某个 Job 的 Pod 在 `containers` 下有两项：一个会成功结束的任务，和一个永不退出的代理。这个 Job 会怎样？
quiz.second-container.options.running:
  source: udevxs
  linted: iqw2v9
  text: 一直处于运行状态
quiz.second-container.options.complete:
  source: 05ibkh
  linted: sszbtk
  text: 随任务一起完成
quiz.second-container.options.failed:
  source: chicgf
  linted: 1daset
  text: 失败，然后重试
quiz.second-container.explanations.running:
  source: umayl1
  linted: adrsbs
  text: 所有普通容器都成功，Pod 才算成功。应当把代理声明为边车容器。
quiz.second-container.explanations.complete:
  source: vwnkfo
  linted: zaq3b3
  text: '`containers` 下的各项没有主次之分，所以 Kubernetes 也会等待代理。'
quiz.second-container.explanations.failed:
  source: 9jgse0
  linted: 0upmip
  text: 没有容器失败，也就无从重试。只有设置时限才能结束这个 Job。
quiz.init-that-never-ends.stem:
  source: o6oezd
  linted: 56h15v
  text: 你把一个永不退出的日志采集器放在 `initContainers` 下，没有添加其他字段。应用容器会怎样？
quiz.init-that-never-ends.options.beside:
  source: d0559w
  linted: d7gcgz
  text: 与采集器同时运行
quiz.init-that-never-ends.options.waits:
  source: 3zywfv
  linted: hfh4yl
  text: 一直等待，始终无法启动
quiz.init-that-never-ends.options.timeout:
  source: a1xqoi
  linted: xvqfep
  text: 超时之后启动
quiz.init-that-never-ends.explanations.beside:
  source: 6uorvf
  linted: 42xx1w
  text: '这需要给采集器设置 `restartPolicy: Always`，否则 kubelet 会等待采集器退出。'
quiz.init-that-never-ends.explanations.waits:
  source: oqads1
  linted: nz01y7
  text: 普通的 Init 容器必须先成功，后面的容器才能启动，所以 Pod 会停在 `Init:0/1`。
quiz.init-that-never-ends.explanations.timeout:
  source: vpdkx9
  linted: 9h3o6b
  text: Init 容器本身没有超时时间，所以不管多久，kubelet 都会等下去。
quiz.deadline-or-retries.stem:
  source: g493qm
  linted: agslyh
  text: '某个 Job 设置了 `backoffLimit: 6` 和 `activeDeadlineSeconds: 60`，它的第一个 Pod 卡死了。一分钟后会发生什么？'
quiz.deadline-or-retries.options.retry:
  source: dpjxyw
  linted: 9r0v5n
  text: 第二个 Pod 再得到一分钟
quiz.deadline-or-retries.options.fails:
  source: sbmel5
  linted: 0kl3qb
  text: Job 彻底失败
quiz.deadline-or-retries.options.nothing:
  source: 2eg50z
  linted: gkyp0n
  text: 什么也不发生，直到六个 Pod 都失败
quiz.deadline-or-retries.explanations.retry:
  source: knlauh
  linted: pukiyq
  text: Job 的时限把所有尝试都计算在内，所以已经没有时间重试了。
quiz.deadline-or-retries.explanations.fails:
  source: caad05
  linted: 3k7xtj
  text: 时限优先于剩余的重试次数，控制器会终止正在运行的 Pod。
quiz.deadline-or-retries.explanations.nothing:
  source: ljy9e3
  linted: ahh6dg
  text: 这两项限制互相独立，无论先达到哪一项，Job 都会结束。
quiz.exactly-once.stem:
  source: beo2pn
  linted: 86a4kd
  text: 某个 Job 负责从客户的信用卡扣款。怎样防止重复扣款？
quiz.exactly-once.options.parallel:
  source: ymuw8z
  linted: g4p134
  text: 把 `parallelism` 和 `completions` 都设为 1
quiz.exactly-once.options.never:
  source: crc0u4
  linted: cipg2y
  text: 把 `restartPolicy` 设为 `Never`
quiz.exactly-once.options.idempotent:
  source: dxb23b
  linted: yl6v4h
  text: 让重复运行不产生危害
quiz.exactly-once.explanations.parallel:
  source: p7zcx3
  linted: 71pjza
  text: 这本来就是默认值，即便如此，同一个程序仍可能启动两次。
quiz.exactly-once.explanations.never:
  source: shxfmu
  linted: o3yiht
  text: 这时 Job 控制器会新建 Pod 来重试，可能把已经做了一部分的工作再做一遍。
quiz.exactly-once.explanations.idempotent:
  source: ii4gjw
  linted: phv7vf
  text: Kubernetes 不保证只运行一次，所以程序必须记录并跳过已经完成的工作。
quiz.schedule.stem:
  source: jwxor8
  linted: uq8lhp
  text: 时间表为 `30 2 * * *` 的 CronJob 什么时候运行？
quiz.schedule.options.daily:
  source: rw82az
  linted: p6ttu6
  text: 每天 02:30
quiz.schedule.options.monthly:
  source: s6u1vv
  linted: oxur0f
  text: 2 月 30 日
quiz.schedule.options.interval:
  source: qi2qrn
  linted: ysp0t5
  text: 每两个半小时一次
quiz.schedule.explanations.daily:
  source: z186xs
  linted: gbujow
  text: 前两个字段是分钟和小时，以 `timeZone` 指定的时区为准。
quiz.schedule.explanations.monthly:
  source: 569rjd
  linted: m679lp
  text: 日和月是第三、第四个字段，这里都是 `*`。
quiz.schedule.explanations.interval:
  source: 0o3zrr
  linted: 9ed8m7
  text: 这些字段指定的是时刻，而不是间隔。步长要用斜杠来写，比如 `*/30`。
quiz.agent-on-each-node.stem:
  source: oaau9e
  linted: 5zbgiv
  text: 集群的节点时增时减，日志采集器必须读取每个节点上的文件。哪种工作负载合适？
quiz.agent-on-each-node.options.deployment:
  source: p5rpe1
  linted: horear
  text: 副本很多的 Deployment
quiz.agent-on-each-node.options.stateful:
  source: rhz8ps
  linted: sflghu
  text: StatefulSet
quiz.agent-on-each-node.options.daemon:
  source: 2gknj4
  linted: oswpsj
  text: DaemonSet
quiz.agent-on-each-node.explanations.deployment:
  source: 4e400o
  linted: om1mex
  text: 无论副本有多少，调度器都可能在一个节点上放好几个，而在另一个节点上一个也不放。
quiz.agent-on-each-node.explanations.stateful:
  source: yppwea
  linted: 8pejed
  text: 它让每个副本都有固定的名称和自己的存储，但不会跟随节点增减。
quiz.agent-on-each-node.explanations.daemon:
  source: kucidz
  linted: 3t4pxn
  text: 每加入一个节点，它的控制器就创建一个 Pod，所以不需要维护副本数。
quiz.init-or-job.stem:
  source: yqicq0
  linted: 36ln72
  text: 某个 Deployment 有五个副本，Schema 迁移写成了它的 Init 容器。一次发布中，迁移会运行多少次？
quiz.init-or-job.options.each:
  source: 99kdyp
  linted: kxusv3
  text: 每个新 Pod 各一次
quiz.init-or-job.options.once:
  source: jcg14r
  linted: sp3uoo
  text: 整个 Deployment 只有一次
quiz.init-or-job.options.node:
  source: 4s5p7p
  linted: p558d7
  text: 每个节点各一次
quiz.init-or-job.explanations.each:
  source: f2mun4
  linted: xtmsjj
  text: Init 容器属于 Pod，所以每个副本都会各运行一份。除非迁移耗时短且可以安全地重复执行，否则要用 Job，等它完成再发布。
quiz.init-or-job.explanations.once:
  source: crmspo
  linted: v18q3p
  text: 不同 Pod 的 Init 容器之间没有任何协调，甚至可能有好几个同时运行。
quiz.init-or-job.explanations.node:
  source: dv85k7
  linted: 6xrgju
  text: 即使镜像相同，kubelet 也不会记得其他 Pod 运行过的 Init 容器。
quiz.blocked-schedule.stem:
  source: s8ajy4
  linted: efme7k
  text: |-
    备份任务通常 1 分钟就能完成，应该每 5 分钟运行一次，并发策略是 `Forbid`。

    ```text
    NAME                   SCHEDULE      TIMEZONE   SUSPEND   ACTIVE   LAST SCHEDULE   AGE
    cronjob.batch/backup   */5 * * * *   <none>     False     1        22m             27m

    NAME                        STATUS    COMPLETIONS   DURATION   AGE
    job.batch/backup-29614325   Running   0/1           22m        22m
    ```

    它的 Pod 没有失败，也没有重启过。哪项设置本可以让备份不中断？
quiz.blocked-schedule.options.retries:
  source: z1kmjr
  linted: 55t3zs
  text: 更小的 `backoffLimit`
quiz.blocked-schedule.explanations.deadline:
  source: qt7xbo
  linted: kdczxr
  text: 一个 Job 卡死了，在 `Forbid` 策略下，后面的都无法运行。有了时限就能结束它，让下一个启动。
quiz.blocked-schedule.explanations.retries:
  source: jxzp8s
  linted: hr079s
  text: 这个上限统计的是失败次数。程序卡死不算失败，不会消耗重试次数。
quiz.blocked-schedule.explanations.starting:
  source: wordxb
  linted: 4hqiau
  text: 这个字段用来跳过启动太晚的任务，对挡在前面的 Job 不起作用。
quiz.misplaced-deadline.stem:
  source: iwn79s
  linted: 5bmtey
  text: |-
    这个 Job 本该在 5 分钟后放弃。可程序卡死后过了 20 分钟，Job 还在运行。

    ```yaml
    apiVersion: batch/v1
    kind: Job
    metadata: { name: import }
    spec:
      template:
        spec:
          activeDeadlineSeconds: 300
          restartPolicy: Never
          containers: [{ name: import, image: importer:4 }]
    ```

    问题出在哪里？
quiz.misplaced-deadline.options.policy:
  source: 98brru
  linted: c91apb
  text: 时限必须配合 `OnFailure` 策略
quiz.misplaced-deadline.options.hung:
  source: dmh514
  linted: z5m9v7
  text: 时限停不掉卡死的程序
quiz.misplaced-deadline.options.level:
  source: 59iv27
  linted: 1spf3m
  text: 时限是按每次尝试计算的
quiz.misplaced-deadline.explanations.policy:
  source: 4ixfnf
  linted: zrcnih
  text: 两种重启策略下时限都有效，关键在于它设在哪个对象上。
quiz.misplaced-deadline.explanations.hung:
  source: joqvfg
  linted: f8rdzd
  text: 容器收到通知还不退出，kubelet 就会杀死它，所以卡死的程序也停得掉。
quiz.misplaced-deadline.explanations.level:
  source: kzeq7n
  linted: em5uqh
  text: 它写在 Pod 的 `spec` 里，所以每个 Pod 过 5 分钟就失败，Job 随即重试。要把它上移到与 `template` 同级。
quiz.sixty-reports.stem:
  source: vp1jl2
  linted: o1tm1c
  text: |-
    某个 CronJob 应该在每天早上 6 点发一份报告，发送只需几秒。

    ```yaml
    schedule: "* 6 * * *"
    timeZone: Europe/Berlin
    concurrencyPolicy: Forbid
    ```

    收件人会收到什么？
quiz.sixty-reports.options.one:
  source: v2ss6n
  linted: 8pdas6
  text: 每天早上一份报告
quiz.sixty-reports.options.sixty:
  source: qymwuz
  linted: 4jiej0
  text: 每天早上 60 份报告
quiz.sixty-reports.options.hourly:
  source: 3wmd69
  linted: y2mbex
  text: 每小时的第 6 分钟一份报告
quiz.sixty-reports.explanations.one:
  source: nzzigz
  linted: c48fyb
  text: '`Forbid` 防的是重叠运行，不是重复运行。这里每次运行都在下一次开始前就结束了。'
quiz.sixty-reports.explanations.sixty:
  source: 8v0ydg
  linted: xwdzpl
  text: 第一个 `*` 匹配 06:00 到 06:59 的每一分钟。应该写成 `0 6 * * *`。
quiz.sixty-reports.explanations.hourly:
  source: vzxvcl
  linted: g5hbrv
  text: 那是 `6 * * * *`。第一个字段是分钟，第二个才是小时。
quiz.complete-without-backup.stem:
  source: ci3379
  linted: jt7jj4
  text: |-
    这个 Job 没有生成备份，日志开头是 `cp: can't stat '/data/db'`，可它一次也没有重试。

    ```yaml
    backoffLimit: 3
    template:
      spec:
        restartPolicy: Never
        containers:
          - name: backup
            image: busybox:1.37
            command:
              - sh
              - -c
              - cp /data/db /out; echo done
    ```

    为什么？
quiz.complete-without-backup.options.policy:
  source: ofwtbo
  linted: 5sk2wg
  text: 重启策略不允许任何重试
quiz.complete-without-backup.options.code:
  source: vovzsi
  linted: o1nej3
  text: 容器结束时的退出码是 0
quiz.complete-without-backup.options.level:
  source: zplq1z
  linted: go3pog
  text: '`backoffLimit` 写错了层级'
quiz.complete-without-backup.explanations.policy:
  source: y5rzw8
  linted: 5r3o2e
  text: '`Never` 只是不让 kubelet 重启容器。失败之后，Job 控制器仍然会创建新的 Pod。'
quiz.complete-without-backup.explanations.code:
  source: g5ctok
  linted: alau0t
  text: 脚本的退出码取自最后一条命令，而 `echo` 成功了，所以 Job 的状态是 `Complete`。把 `;` 换成 `&&`，它就会失败并重试。
quiz.complete-without-backup.explanations.level:
  source: s8479w
  linted: aflyow
  text: 这个字段属于 Job，与 `template` 同级，这里没有写错。即使不写，Job 也会重试六次。
quiz.run-it-now.stem:
  source: ir30m1
  linted: iczx4p
  text: 你刚配置好 `{name}`，不想等到明天 {hour}:00 才知道它能否正常工作。把届时要运行的内容原样测试一次，不要修改 CronJob。
quiz.run-it-now.explanations.right:
  source: aah72k
  linted: 63jrz2
  text: kubectl 用 CronJob 的模板创建了新的 Job。定时运行照常进行。
quiz.run-it-now.explanations.wrong:
  source: hzfsso
  linted: zgvsow
  text: 每次运行都是一个有自己名称的 Job。kubectl 可以根据 CronJob 的模板来创建。
quiz.pause-the-schedule.stem:
  source: 2gupwo
  linted: tsol5s
  text: '`{name}` 用到的数据库正在停机维修，每次运行都会失败。暂时不要再产生新的 Job，但要保留 CronJob 和它的时间表。'
quiz.pause-the-schedule.explanations.right:
  source: ubg1pp
  linted: sslqrt
  text: CronJob 暂停后，控制器不再为它创建 Job。恢复时，最近错过的那次运行会立即开始。
quiz.pause-the-schedule.explanations.wrong:
  source: u0s5l0
  linted: 594s6e
  text: 列表中有一列对应 CronJob 最外层 `spec` 里的开关。`kubectl patch` 通过 `-p` 接收 JSON 格式的修改。
quiz.once-a-day.stem:
  source: fgd1tp
  linted: fiv7to
  text: 这个 CronJob 每次运行都会输出时间。让它每天只在 UTC 12:0{minute} 运行一次，时区保持不变。
quiz.once-a-day.explanations.right:
  source: 24dbhx
  linted: ik6oke
  text: 第一个字段是分钟，第二个是小时。原来的 `*` 匹配 12:00 到 12:59 的每一分钟。
quiz.once-a-day.explanations.wrong:
  source: y87t8v
  linted: 0tr995
  text: 时间表有五个字段，`*` 表示所有取值。哪两个字段表示一天中的时刻？顺序是怎样的？
quiz.never-gives-up.stem:
  source: v84sez
  linted: wf9a9k
  text: 这个 Job 的程序会卡死。让 Job 在总共 {seconds} 秒后放弃，但在此期间仍允许重试。
quiz.never-gives-up.explanations.right:
  source: 0575ls
  linted: c2xz72
  text: 和 `template` 并列时，期限针对所有尝试的总时间。放在 Pod 的 `spec` 里只会结束一次尝试，Job 控制器随后又会重试。
quiz.never-gives-up.explanations.wrong:
  source: e6vvuc
  linted: 6urqul
  text: 文件里有两层 `spec`。哪一层描述单次尝试？哪一层描述整个 Job？
quiz.never-gives-up.explanations.no-retry:
  source: ivh4hr
  linted: 8tnod4
  text: 现在只要一个 Pod 失败，Job 就会放弃，而它应该在时限内继续重试。
misconceptions.success-is-not-restarted.belief:
  source: qg8md3
  linted: 7enm4d
  text: 只有容器失败，Kubernetes 才会重启它。
misconceptions.success-is-not-restarted.truth:
  source: nsxwim
  linted: xmuu85
  text: 'Deployment 要求使用 restartPolicy: Always，在这个策略下，退出码为 0 也会重启。'
misconceptions.never-means-no-retry.belief:
  source: z8hyh0
  linted: 072u2g
  text: '设置了 restartPolicy: Never 的 Job 只会运行一次命令。'
misconceptions.never-means-no-retry.truth:
  source: csyx4z
  linted: dobmy0
  text: Job 控制器会新建 Pod 来重试，最多 backoffLimit 次。
misconceptions.cron-waits.belief:
  source: el2dn8
  linted: tv2dix
  text: CronJob 会等上一次运行结束。
misconceptions.cron-waits.truth:
  source: e4i8tt
  linted: re6gjp
  text: 默认情况下，各次运行会重叠。要避免重叠，需要设置 concurrencyPolicy。
misconceptions.first-container-decides.belief:
  source: oi48nh
  linted: 3b9evj
  text: 主容器一退出，Job 就完成了。
misconceptions.first-container-decides.truth:
  source: bhd0fi
  linted: 2ajht6
  text: 它会等待 containers 下的每个容器。只有 initContainers 下的边车容器才会自动停止。
