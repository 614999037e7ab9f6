without-api-server/task:
  source: 7f9u4z
  linted: uwxpq7
  text: |-
    # 不靠 API 服务器运行 Pod

    `worker-1` 上运行着两个 Pod：通过 API 服务器创建的 `plain`，以及静态 Pod `legacy`。先回答关于它们的两道题。

    `legacy` 即将下线，由 `web.yaml` 接替，成为这个节点上唯一的静态 Pod。节点重启后，即使 API 服务器宕机，它也必须能启动。

    在终端里完成替换，再用 `ssh worker-1 crictl ps` 确认。要把文件复制到节点上，可以用 `ssh worker-1 tee PATH < web.yaml`。
without-api-server/steps.reboot:
  source: f9oq4l
  linted: 7co6ke
  text: '`worker-1` 上有两个 Pod：通过 API 服务器创建的 `plain`，以及静态 Pod `legacy`。'
without-api-server/steps.mirror:
  source: jmw9b1
  linted: mldpb9
  text: 这个静态 Pod 在 kubectl 中显示为 `legacy-worker-1`。
without-api-server/steps.alone, stays:
  source: 7ac658
  linted: rn22du
  text: 在 `worker-1` 上运行 `web.yaml`，即使 API 服务器宕机，节点重启后它也要能启动。可以用 `ssh worker-1 tee PATH < web.yaml` 把文件复制过去。
without-api-server/steps.legacy-gone:
  source: nybpqo
  linted: iaohu6
  text: |-
    现在彻底下线 `legacy`，`worker-1` 上只留 `web` 一个静态 Pod。

    `ssh worker-1 crictl ps`
without-api-server/predictions.reboot.ask:
  source: w178re
  linted: eqgwl1
  text: API 服务器宕机期间，`worker-1` 重启了。半分钟后，这两个 Pod 中哪些在运行？
without-api-server/predictions.reboot.options.plain:
  source: gjueae
  linted: 0owhar
  text: plain
without-api-server/predictions.reboot.options.legacy:
  source: tqe03e
  linted: vvp3fd
  text: legacy
without-api-server/predictions.mirror.ask:
  source: 4780qa
  linted: 54osv4
  text: 在健康的集群中执行 `kubectl delete pod legacy-worker-1`，这个 Pod 的容器会怎样？
without-api-server/predictions.mirror.options.ended:
  source: l42tz7
  linted: 2vsaoi
  text: 彻底停止
without-api-server/predictions.mirror.options.restarted:
  source: n08o6g
  linted: z2bpsa
  text: 停止后重启
without-api-server/predictions.mirror.options.unnoticed:
  source: w8bi14
  linted: psehdc
  text: 继续运行
without-api-server/checks.reboot.title:
  source: 22yccx
  linted: 7vh513
  text: 预测：节点重启后哪些 Pod 会启动
without-api-server/checks.reboot.proves:
  source: m8i712
  linted: u8tjze
  text: kubelet 从磁盘读取静态 Pod，其他 Pod 则都要靠 API 服务器。
without-api-server/checks.mirror.title:
  source: awr1i3
  linted: kwdzvx
  text: 预测：kubectl delete 的效果
without-api-server/checks.mirror.proves:
  source: 3qhats
  linted: f6eeit
  text: API 中的对象只是镜像 Pod，kubelet 会重新创建它。
without-api-server/checks.alone.title:
  source: otrlzw
  linted: ry4b9d
  text: 没有 API 服务器，节点重启后 web 也能运行
without-api-server/checks.alone.proves:
  source: t1p899
  linted: kpr3zc
  text: 静态 Pod 只需要 kubelet 和运行时。
without-api-server/checks.stays.title:
  source: p14b8q
  linted: pwuxc6
  text: 执行 kubectl delete 后 web 仍在运行
without-api-server/checks.stays.proves:
  source: rs3dsc
  linted: 279acm
  text: 现在无论 API 服务器是否正常，kubelet 都能自行启动 `web`。
without-api-server/checks.legacy-gone.title:
  source: ggz3vh
  linted: r5mk1e
  text: legacy 不再运行
without-api-server/checks.legacy-gone.proves:
  source: rn56az
  linted: 0bepwa
  text: 删除文件，Pod 也就随之删除。
without-api-server/messages.reboot.next:
  source: hb3mdb
  linted: k2q3ms
  text: 节点重启后，kubelet 必须重新读取每个 Pod 的 spec。想一想它们各自存放在哪里。
without-api-server/messages.reboot/plain.expected:
  source: b2d0x3
  linted: 1jzyof
  text: 只有 legacy
without-api-server/messages.reboot/plain.observed:
  source: w5c5f7
  linted: hxmwt0
  text: 你选了 plain
without-api-server/messages.reboot/plain.happened:
  source: 8wxy8y
  linted: i9ndw7
  text: '`plain` 没有再启动，只有 `legacy` 在运行。'
without-api-server/messages.reboot/plain.next:
  source: ck7msv
  linted: kmimbh
  text: kubelet 不会把普通 Pod 的 spec 存到磁盘上。想一想，这个 Pod 的 spec 得从哪里获取。
without-api-server/messages.reboot/legacy.expected:
  source: b2d0x3
  linted: 1jzyof
  text: 只有 legacy
without-api-server/messages.reboot/legacy.observed:
  source: ecd0ls
  linted: 0qsmhb
  text: 你漏选了 legacy
without-api-server/messages.reboot/legacy.happened:
  source: al78wj
  linted: nioljl
  text: 即使没有 API 服务器，`legacy` 也会再次启动。
without-api-server/messages.reboot/legacy.next:
  source: p8eg52
  linted: brhmz1
  text: 静态 Pod 的清单就在节点自己的磁盘上。想一想，kubelet 启动它还需要别的东西吗？
without-api-server/messages.mirror.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
without-api-server/messages.mirror.next:
  source: kexb8z
  linted: br4eqk
  text: kubectl 只会删除镜像 Pod。试一试，然后执行 `ssh worker-1 crictl ps`。
without-api-server/messages.mirror/ended.expected:
  source: w8bi14
  linted: psehdc
  text: 继续运行
without-api-server/messages.mirror/ended.observed:
  source: 6lu70r
  linted: lgw6er
  text: 你的答案：容器会停止
without-api-server/messages.mirror/ended.next:
  source: 1ohcnn
  linted: eclm8p
  text: kubectl 只会删除镜像 Pod，文件还在。试一试，然后执行 `ssh worker-1 crictl ps`。
without-api-server/messages.mirror/restarted.expected:
  source: w8bi14
  linted: psehdc
  text: 继续运行
without-api-server/messages.mirror/restarted.observed:
  source: tkoxz2
  linted: o2f7n5
  text: 你的答案：容器会重启
without-api-server/messages.mirror/restarted.next:
  source: f6etti
  linted: m009ad
  text: 重建的只有镜像 Pod。用 `ssh worker-1 crictl ps` 对比删除前后容器的存在时长。
without-api-server/messages.alone.expected:
  source: colq7f
  linted: eo0f1k
  text: web 在 worker-1 上运行
without-api-server/messages.alone.observed:
  source: d9vfzb
  linted: osykyx
  text: 该节点上正在运行：{running}
without-api-server/messages.alone.happened:
  source: e2sn2x
  linted: rl83pv
  text: 在 API 服务器宕机时测试重启节点，`web` 没有启动。
without-api-server/messages.alone.next:
  source: zzs8qr
  linted: tyau58
  text: 执行 `ssh worker-1 ls /etc/kubernetes/manifests`。节点重启后，kubelet 能在那里找到什么？
without-api-server/messages.stays.expected:
  source: colq7f
  linted: eo0f1k
  text: web 在 worker-1 上运行
without-api-server/messages.stays.observed:
  source: d9vfzb
  linted: osykyx
  text: 该节点上正在运行：{running}
without-api-server/messages.stays.happened:
  source: la130u
  linted: 7vg9oy
  text: 用 `kubectl delete` 测试后，`web` 不再运行。
without-api-server/messages.stays.next:
  source: zzs8qr
  linted: tyau58
  text: 执行 `ssh worker-1 ls /etc/kubernetes/manifests`。节点重启后，kubelet 能在那里找到什么？
without-api-server/messages.ordinary.expected:
  source: colq7f
  linted: eo0f1k
  text: web 在 worker-1 上运行
without-api-server/messages.ordinary.observed:
  source: d9vfzb
  linted: osykyx
  text: 该节点上正在运行：{running}
without-api-server/messages.ordinary.happened:
  source: e2sn2x
  linted: rl83pv
  text: 在 API 服务器宕机时测试重启节点，`web` 没有启动。
without-api-server/messages.ordinary.next:
  source: k59wm5
  linted: ih6aw2
  text: 你是通过 API 服务器创建 `web` 的，先撤销这一步。节点重启后，还能从哪里拿到它的 spec？
without-api-server/messages.legacy-gone.expected:
  source: mmfmyf
  linted: 7mrn5n
  text: legacy 不再运行
without-api-server/messages.legacy-gone.observed:
  source: mw3gzt
  linted: b8vmem
  text: 仍在运行
without-api-server/messages.legacy-gone.happened:
  source: 9mrdtl
  linted: xb5vdw
  text: '`legacy` 仍在 `worker-1` 上。'
without-api-server/messages.legacy-gone.next:
  source: vu32dy
  linted: xyiqht
  text: 执行 `ssh worker-1 ls /etc/kubernetes/manifests`。kubelet 是从哪里获取 legacy 的？
without-api-server/messages.mirror-deleted.expected:
  source: mmfmyf
  linted: 7mrn5n
  text: legacy 不再运行
without-api-server/messages.mirror-deleted.observed:
  source: mw3gzt
  linted: b8vmem
  text: 仍在运行
without-api-server/messages.mirror-deleted.happened:
  source: l4pz6g
  linted: yu5hiu
  text: '`kubectl delete` 删掉的只是镜像 Pod，静态 Pod 不会因此停止。'
without-api-server/messages.mirror-deleted.next:
  source: vng7c0
  linted: 9ei4ua
  text: 运行 `ssh worker-1 ls /etc/kubernetes/manifests`。kubelet 从哪里读取 legacy？你删掉的又是什么？
without-api-server/messages.alone/other-pod.expected:
  source: vn1dyr
  linted: ighv12
  text: 静态 Pod web，使用 web.yaml 中的镜像
without-api-server/messages.alone/other-pod.happened:
  source: xubf26
  linted: phzces
  text: 容器 `web` 在运行，但 Pod 的名称或镜像与 `web.yaml` 不同。
without-api-server/messages.alone/other-pod.next:
  source: 4iuksy
  linted: je1xp6
  text: 把 `web.yaml` 原样复制到节点的清单目录。
without-api-server/messages.legacy-gone/renamed.expected:
  source: mmfmyf
  linted: 7mrn5n
  text: legacy 不再运行
without-api-server/messages.legacy-gone/renamed.observed:
  source: mw3gzt
  linted: b8vmem
  text: 仍在运行
without-api-server/messages.legacy-gone/renamed.happened:
  source: 1ry2ce
  linted: b0rvmk
  text: '`legacy` 仍在运行，因为不管扩展名是什么，kubelet 都会读取改名后的文件。'
without-api-server/messages.legacy-gone/renamed.next:
  source: bzz16q
  linted: 31pqyt
  text: 把这个文件移出 /etc/kubernetes/manifests，或者删除它。
without-api-server/messages.legacy-gone/other.expected:
  source: 9h1mvs
  linted: p60dm5
  text: web 是 worker-1 上唯一的静态 Pod
without-api-server/messages.legacy-gone/other.observed:
  source: w74ymu
  linted: wr32y0
  text: '{pod} 也在运行'
without-api-server/messages.legacy-gone/other.happened:
  source: wllcyd
  linted: 2dimv5
  text: 静态 Pod `{pod}` 也在运行。
without-api-server/messages.legacy-gone/other.next:
  source: xpy0pp
  linted: kgraej
  text: 从节点的 /etc/kubernetes/manifests 中删除这个 Pod 的文件。
without-api-server/story.silence:
  source: bobu39
  linted: 8d00cf
  text: API 服务器停止
without-api-server/story.off:
  source: 75rftm
  linted: c8wxd6
  text: worker-1 关机
without-api-server/story.on:
  source: n2t31n
  linted: ndh6f7
  text: worker-1 开机
without-api-server/story.back:
  source: hzjgte
  linted: ba28dv
  text: API 服务器恢复
without-api-server/story.deleted:
  source: nf9ogh
  linted: yljuc6
  text: 用 kubectl 删除 web-worker-1
without-api-server/story.ContainerStarted:
  source: pymiur
  linted: sr4wge
  text: '{container} 启动'
without-api-server/story.ContainerExited:
  source: 82dihb
  linted: 8g6o62
  text: '{container} 退出'
without-api-server/hints.0:
  source: 5z5pou
  linted: 2pisqy
  text: kubelet 有两个 Pod 来源，其中一个是本地磁盘上的目录。
without-api-server/hints.1:
  source: llqli2
  linted: 12dxbr
  text: 往 /etc/kubernetes/manifests 里添加文件，静态 Pod 就会启动；删掉文件，它就会停止。
without-api-server/hints.2:
  source: kbbiys
  linted: xkrvlh
  text: 先执行 `ssh worker-1 tee /etc/kubernetes/manifests/web.yaml < web.yaml`，再执行 `ssh worker-1 rm /etc/kubernetes/manifests/legacy.yaml`。
without-api-server/simplified.0:
  source: khbfgr
  linted: 0oakk9
  text: 这里的控制平面只有一个 API 服务器，生产集群往往有三个。
quiz.crash.stem:
  source: gcb50g
  linted: 80v0ef
  text: 某节点的 kubelet 已停止，但容器运行时还在运行。这时节点上有个容器崩溃了。接下来两分钟里，它会怎样？
quiz.crash.options.restarted:
  source: b8wz6y
  linted: sdx3ej
  text: 由运行时重启
quiz.crash.options.stays-down:
  source: 90c25z
  linted: j4qdbq
  text: 在该节点上一直起不来
quiz.crash.options.replaced:
  source: vdchi9
  linted: h8pjls
  text: 由 API 服务器重启
quiz.crash.explanations.restarted:
  source: gz5z0s
  linted: kcyy88
  text: 运行时不会自行重启 Pod 的容器，它要等 kubelet 发来请求。
quiz.crash.explanations.stays-down:
  source: 75wkn6
  linted: mjc28x
  text: 发现容器退出并请求重启的是 kubelet，而它已经停了。
quiz.crash.explanations.replaced:
  source: bwmf6z
  linted: pk4akg
  text: API 服务器负责存储对象，既不启动容器，也不会指挥运行时去启动。
quiz.program.stem:
  source: 0p2h4e
  linted: qg8t9e
  text: 你停止了某节点的 kubelet。接下来一分钟里，这个节点上的容器会怎样？
quiz.program.options.runs:
  source: qm5ce4
  linted: wq6b73
  text: 照常继续运行
quiz.program.options.ends:
  source: lf1jms
  linted: nayeg2
  text: 随 kubelet 一起停止
quiz.program.options.fifty:
  source: 400yz9
  linted: k7or3p
  text: 50 秒后停止
quiz.program.explanations.runs:
  source: 9m8n4e
  linted: 96cfgp
  text: 运行容器的是运行时，所以重启 kubelet 不会中断任何应用。
quiz.program.explanations.ends:
  source: fnbtr5
  linted: 585jfx
  text: 容器不是 kubelet 的子进程，而是由容器运行时运行的，运行时并没有受到影响。
quiz.program.explanations.fifty:
  source: pasi08
  linted: 2rmmhj
  text: 50 秒后节点会标记为 NotReady，但这只是 API 中的变化，不会让任何容器停止。
quiz.quiet-writes.stem:
  source: tibydu
  linted: jdewn8
  text: 一个 Pod 很健康，{minutes} 分钟内没有任何变化。这段时间里，kubelet 会写入多少次它的状态？
quiz.quiet-writes.explanations.right:
  source: 0yry1w
  linted: t1yl56
  text: kubelet 一直在检查容器，但只有发生了变化，才会写入 Pod 的状态。
quiz.quiet-writes.explanations.wrong:
  source: i9oev5
  linted: v3c1my
  text: API 中的状态仍然准确，kubelet 没有必要再写一遍。
quiz.quiet-writes.explanations.kubelet/reports-all-the-time:
  source: jptbwk
  linted: 5vclou
  text: 这是 kubelet 续约节点 Lease 的次数。Lease 是单独的对象，不含任何 Pod 的信息。
quiz.lonely-start.stem:
  source: e3skpg
  linted: y6sb0f
  text: 某节点上运行着两个 Pod，一个用 kubectl 创建，另一个来自 `/etc/kubernetes/manifests` 中的文件。API 服务器宕机期间，节点重启了。一分钟后哪些 Pod 在运行？
quiz.lonely-start.options.both:
  source: ncs6jx
  linted: tcjn7y
  text: 两个 Pod 都在运行
quiz.lonely-start.options.none:
  source: idcfz8
  linted: g36i7c
  text: 两个 Pod 都没运行
quiz.lonely-start.options.static:
  source: bqsz90
  linted: vfkrea
  text: 来自文件的那个 Pod
quiz.lonely-start.explanations.both:
  source: q27mko
  linted: f036z5
  text: kubelet 不会把普通 Pod 的 spec 存到磁盘上，所以要有 API 服务器才能启动那个 Pod。
quiz.lonely-start.explanations.none:
  source: wftkd6
  linted: 1tyhfl
  text: 静态 Pod 的清单就在节点的磁盘上，所以 kubelet 自己就能启动它。
quiz.lonely-start.explanations.static:
  source: gf7951
  linted: 7rsa1w
  text: kubelet 从磁盘读取静态 Pod。另一个 Pod 只能等 API 服务器恢复。
quiz.mirror.stem:
  source: 2xkzfv
  linted: zckhn5
  text: 你用 kubectl 删除了一个静态 Pod。一分钟后会看到什么？
quiz.mirror.options.restarted:
  source: 02qz2s
  linted: dnex4r
  text: Pod 在列表中，容器是新的
quiz.mirror.options.back:
  source: 5xgaf2
  linted: z1q8en
  text: Pod 在列表中，容器是原来的
quiz.mirror.options.hidden:
  source: ni5l3t
  linted: vwva6a
  text: Pod 不在列表中，但容器在运行
quiz.mirror.explanations.restarted:
  source: 9jfy1a
  linted: 6hjzn1
  text: kubectl 只删除了镜像 Pod。文件没有变，所以容器没有重启。
quiz.mirror.explanations.back:
  source: bnvymt
  linted: ydbcyv
  text: kubelet 会重新创建镜像 Pod；文件还在，所以容器继续运行。
quiz.mirror.explanations.hidden:
  source: jfklhn
  linted: aznxil
  text: kubelet 为每个静态 Pod 都维护一个镜像 Pod，所以删掉之后它会重建。
quiz.deleted.stem:
  source: covdp5
  linted: v5yj47
  text: 某节点的 kubelet 已停止。你对该节点上的一个 Pod 执行了 `kubectl delete pod app --wait=false`。一分钟后，`kubectl get pods` 会显示什么？
quiz.deleted.options.marked:
  source: 5klpzx
  linted: j01xvz
  text: Pod 还在，状态为 Terminating
quiz.deleted.options.gone:
  source: y2xnhu
  linted: agdnzt
  text: 没有这个名称的 Pod
quiz.deleted.options.refused:
  source: od0xz1
  linted: q4atta
  text: Pod 还在，状态为 Running
quiz.deleted.explanations.marked:
  source: oixqcb
  linted: tcw6ae
  text: 删除操作会给 Pod 做标记。正常情况下，随后由 kubelet 移除对象，但它已经停了。
quiz.deleted.explanations.gone:
  source: rkymlx
  linted: qa5thm
  text: 节点上的 Pod 会一直留在 API 中，直到 kubelet 确认容器已经停止。
quiz.deleted.explanations.refused:
  source: hxrvy0
  linted: 2pbneo
  text: API 服务器不用联系节点就能设置 deletionTimestamp，kubectl 会据此显示 Terminating。
quiz.started-behind-wall.stem:
  source: aoa2d8
  linted: f78qeb
  text: 防火墙阻断了从控制平面到某节点的连接，但放行从该节点发起的连接。调度器把一个新 Pod 分配给了这个节点，结果会怎样？
quiz.started-behind-wall.options.waits:
  source: sul11s
  linted: 8obfbl
  text: Pod 在该节点上一直是 Pending
quiz.started-behind-wall.options.runs:
  source: 5hu6lc
  linted: 137b5o
  text: Pod 在该节点上开始运行
quiz.started-behind-wall.options.elsewhere:
  source: b83mq5
  linted: qwek3w
  text: Pod 转移到别的节点
quiz.started-behind-wall.explanations.waits:
  source: 0nlwqo
  linted: pcks5y
  text: 控制平面不需要调用节点，kubelet 通过自己的 watch 就能发现这个 Pod。
quiz.started-behind-wall.explanations.runs:
  source: xlojpd
  linted: u6oo6f
  text: kubelet 通过自己发起的连接获取 Pod。失效的只有日志、exec 和指标之类的功能。
quiz.started-behind-wall.explanations.elsewhere:
  source: gszllc
  linted: dhlx6g
  text: Pod 分配到节点后就不会再换，而且这个节点的 kubelet 可以正常启动它。
quiz.logs-from-afar.stem:
  source: lvi38b
  linted: md79zb
  text: 你的机器能访问 API 服务器，但访问不了任何节点。`kubectl logs app` 会返回什么？
quiz.logs-from-afar.options.refused:
  source: s6jkze
  linted: 52gmbu
  text: 连接错误
quiz.logs-from-afar.options.empty:
  source: wmzrm8
  linted: cxwag3
  text: 只有缓存的日志
quiz.logs-from-afar.options.shown:
  source: 2jrk7m
  linted: qxjfxu
  text: 容器的日志
quiz.logs-from-afar.explanations.refused:
  source: qwuiip
  linted: nev6nq
  text: kubectl 不连接节点，而是请求 API 服务器，后者能访问 kubelet。
quiz.logs-from-afar.explanations.empty:
  source: roarso
  linted: xljcpt
  text: API 服务器不缓存日志，每次请求都会向 kubelet 获取。
quiz.logs-from-afar.explanations.shown:
  source: dpsb3i
  linted: rrcu0e
  text: API 服务器替你连接 kubelet，再把日志转发给你。
quiz.node-deleted.stem:
  source: kfk0rg
  linted: hmn65m
  text: 机器和它的 kubelet 都很健康，这时你执行了 `kubectl delete node worker-2`。这个节点什么时候会重新出现在列表中？
quiz.node-deleted.options.by-itself:
  source: vlbbi3
  linted: rkp9nl
  text: 下一次心跳时
quiz.node-deleted.options.after-restart:
  source: xivvv4
  linted: xfqkkj
  text: 它的 kubelet 重启时
quiz.node-deleted.options.never:
  source: s3af00
  linted: l8jga9
  text: 机器重装系统时
quiz.node-deleted.explanations.by-itself:
  source: esglfl
  linted: ih9x8q
  text: 心跳不会创建 Node 对象。kubelet 只在启动时注册节点。
quiz.node-deleted.explanations.after-restart:
  source: 2vjy89
  linted: bvn23b
  text: kubelet 在启动时注册节点，所以只要重启这一个进程就够了。
quiz.node-deleted.explanations.never:
  source: 945gd8
  linted: lkwifh
  text: 机器上什么都没变。kubelet 的凭据还在，重启时就会注册。
quiz.network-caller.stem:
  source: 7zo53k
  linted: q2ldfb
  text: 每个 Pod 的 IP 地址由网络插件分配。调用这个插件的是哪个组件？
quiz.network-caller.options.runtime:
  source: 41zfcm
  linted: co1gah
  text: 容器运行时
quiz.network-caller.options.kubelet:
  source: i10uz5
  linted: 7q71la
  text: 节点上的 kubelet
quiz.network-caller.options.kube-proxy:
  source: pwvrgs
  linted: 3ibc2d
  text: 节点上的 kube-proxy
quiz.network-caller.explanations.runtime:
  source: 0iy8tw
  linted: x5utpp
  text: kubelet 请求创建沙箱，运行时在创建过程中调用插件。
quiz.network-caller.explanations.kubelet:
  source: vytiz4
  linted: 2f3bvp
  text: kubelet 只是请求创建沙箱。运行时调用插件，再把地址告诉 kubelet。
quiz.network-caller.explanations.kube-proxy:
  source: hpykj9
  linted: rru54v
  text: kube-proxy 为 Service 写入转发规则，不参与 Pod 的地址分配。
quiz.calls.stem:
  source: zrb957
  linted: oo05vd
  text: 一个单容器 Pod 要在某节点上启动，而节点上还没有它的镜像。kubelet 按什么顺序向运行时发出下列请求？
quiz.calls.options.create:
  source: a0l7kq
  linted: i619iz
  text: 创建容器
quiz.calls.options.start:
  source: w06il3
  linted: 2f07hp
  text: 启动容器
quiz.calls.options.sandbox:
  source: qguml4
  linted: 4zr831
  text: 创建沙箱
quiz.calls.options.pull:
  source: 7v0qii
  linted: uobced
  text: 拉取镜像
quiz.calls.explanations.right:
  source: h3h22c
  linted: 20iany
  text: 先创建沙箱及其网络，然后拉取镜像，再用镜像创建容器并启动。
quiz.calls.explanations.wrong:
  source: 5khdgi
  linted: z28p9f
  text: kubelet 先准备沙箱。容器是用镜像创建的，所以拉取镜像要排在创建容器之前。
quiz.healthy.stem:
  source: 0i67xx
  linted: dpg8yf
  text: 在节点上执行 `curl localhost:10248/healthz`，返回了 `ok`。这说明什么是健康的？
quiz.healthy.options.cluster:
  source: axvh9b
  linted: 05pwlr
  text: 整个集群
quiz.healthy.options.pods:
  source: 764viy
  linted: bzm3he
  text: 节点上的所有 Pod
quiz.healthy.options.itself:
  source: 01n057
  linted: lr0exh
  text: kubelet 进程
quiz.healthy.explanations.cluster:
  source: 6vt13x
  linted: 48gxkr
  text: 这个接口只反映 kubelet 自身的情况。即使连不上控制平面，它也可能返回 ok。
quiz.healthy.explanations.pods:
  source: zl551s
  linted: 30t6f3
  text: Pod 有各自的状态。健康的 kubelet 也可能正忙着重启反复失败的容器。
quiz.healthy.explanations.itself:
  source: kg9849
  linted: suckt7
  text: 这个接口表明 kubelet 正在运行，而且主循环在正常推进。
quiz.whose-job.stem:
  source: c5tws5
  linted: 89dmis
  text: 为每项工作选出执行它的组件。
quiz.whose-job.options.service-rules:
  source: nh1pdn
  linted: ifycom
  text: 为 Service 写入转发规则
quiz.whose-job.options.probes:
  source: byopys
  linted: iws6wt
  text: 执行存活探针
quiz.whose-job.options.images:
  source: 4rzdoa
  linted: nru6mq
  text: 下载镜像
quiz.whose-job.options.new-pods:
  source: fig9uz
  linted: xk1au3
  text: 替换已删除的 Pod
quiz.whose-job.options.runtime:
  source: 0mz7a8
  linted: r0hnix
  text: 容器运行时
quiz.whose-job.options.controller:
  source: 7ugkjr
  linted: f3x4ia
  text: 控制器
quiz.whose-job.options.kubelet:
  source: qgg1yl
  linted: z69av9
  text: kubelet
quiz.whose-job.explanations.right:
  source: e4ppez
  linted: qplbpc
  text: kubelet 看管容器，运行时处理镜像，kube-proxy 处理 Service 的流量，控制器替换 Pod。
quiz.whose-job.explanations.wrong:
  source: couwpq
  linted: m12kbz
  text: kubelet 看管自己的 Pod，但与镜像有关的工作会交出去。Service 和替换 Pod 则归其他组件管。
misconceptions.runs-containers.belief:
  source: 8qgyjx
  linted: zmii6v
  text: 容器是 kubelet 运行的。
misconceptions.runs-containers.truth:
  source: ejag2q
  linted: qentuf
  text: kubelet 调用容器运行时，由运行时拉取镜像、启动容器。
misconceptions.containers-need-it.belief:
  source: gk3k56
  linted: 8w704p
  text: kubelet 一停，它的容器也会停止。
misconceptions.containers-need-it.truth:
  source: jx1zp5
  linted: beurtk
  text: 运行时会让容器继续运行，只是不再有探测，也不会重启。
misconceptions.runtime-restarts.belief:
  source: k2zmrj
  linted: k25rmp
  text: 运行时会自行重启崩溃的容器。
misconceptions.runtime-restarts.truth:
  source: 3glh1t
  linted: v4ceyf
  text: 重启要由 kubelet 发起。kubelet 停止期间，崩溃的容器一直起不来。
misconceptions.makes-the-network.belief:
  source: lwi5i8
  linted: b4e785
  text: Pod 的网络是 kubelet 配置的。
misconceptions.makes-the-network.truth:
  source: g6uted
  linted: q9lcvw
  text: kubelet 请求运行时创建沙箱，由运行时调用网络插件。
misconceptions.does-everything.belief:
  source: afj3qn
  linted: l92ifv
  text: 节点上的一切都由 kubelet 负责。
misconceptions.does-everything.truth:
  source: 1hh2nt
  linted: 0xmmib
  text: kubelet 管理 Pod。容器由运行时运行，Service 的流量由 kube-proxy 处理。
misconceptions.reports-all-the-time.belief:
  source: vuss0b
  linted: phaxap
  text: kubelet 会不停地发送容器的状态。
misconceptions.reports-all-the-time.truth:
  source: jq29di
  linted: 4ou6v4
  text: 它只在 Pod 状态变化时才上报。心跳用的是一个很小的 Lease。
misconceptions.deletion-is-at-once.belief:
  source: mpvzr8
  linted: c3pqjs
  text: kubectl delete 会立即移除 Pod 对象。
misconceptions.deletion-is-at-once.truth:
  source: ocfsf6
  linted: w5c91v
  text: 它只给 Pod 做标记，等容器停止后，再由 kubelet 移除对象。
misconceptions.remembers-its-pods.belief:
  source: 2u7pyf
  linted: osiz4t
  text: 节点重启后还记得自己有哪些 Pod。
misconceptions.remembers-its-pods.truth:
  source: 6otllc
  linted: glw8bq
  text: kubelet 要从 API 服务器重新获取 Pod。没有 API 服务器，就只有静态 Pod 能启动。
misconceptions.needs-the-api-server.belief:
  source: y32vtd
  linted: qgaij4
  text: 没有 API 服务器，kubelet 什么也启动不了。
misconceptions.needs-the-api-server.truth:
  source: asprfq
  linted: 3akjmb
  text: 它会根据本地磁盘上的清单启动静态 Pod。
misconceptions.mirror-is-the-pod.belief:
  source: x3s0oq
  linted: 2eejgj
  text: 静态 Pod 可以用 kubectl 删除。
misconceptions.mirror-is-the-pod.truth:
  source: gfvruq
  linted: thtqnx
  text: 这样删掉的只是镜像 Pod。静态 Pod 由节点上的文件控制。
misconceptions.server-calls-the-node.belief:
  source: 3oksde
  linted: zifmu5
  text: API 服务器通过调用 kubelet 来启动和停止 Pod。
misconceptions.server-calls-the-node.truth:
  source: wbkvku
  linted: 4t2l55
  text: kubelet 自己发起连接，监听 API 服务器。
misconceptions.logs-are-in-the-api.belief:
  source: w7fz3r
  linted: 9sodvq
  text: 容器日志存放在 API 服务器上。
misconceptions.logs-are-in-the-api.truth:
  source: be1f3z
  linted: wvu0e3
  text: 日志留在节点上，API 服务器通过 kubelet 的 10250 端口获取。
misconceptions.kubectl-calls-the-node.belief:
  source: y5mfw2
  linted: e5ql9z
  text: kubectl logs 会连接节点。
misconceptions.kubectl-calls-the-node.truth:
  source: ek5kap
  linted: uv6l2g
  text: kubectl 只连接 API 服务器，再由 API 服务器连接节点。
misconceptions.node-is-its-object.belief:
  source: wihahn
  linted: zhop0v
  text: 删除 Node 对象会让机器关机，或者下一次心跳就能让对象恢复。
misconceptions.node-is-its-object.truth:
  source: by5kxa
  linted: u6j4ig
  text: 机器照常运行，但要等 kubelet 重启并重新注册，节点才会再次出现。
