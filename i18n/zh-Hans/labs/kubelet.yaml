closed-port/task:
  source: maxiel
  linted: w7ucu6
  text: |-
    # kubelet 的端口被封之后

    一次防火墙变更后，控制平面（包括 metrics-server）到 `worker-1` 10250 端口的连接全部被阻断。这个节点仍然可以向 API 服务器发起连接。

    预测这个节点和它上面的 Pod `web` 还有哪些功能正常，以及加哪条防火墙规则能让其余功能恢复。

    你的答案将与一次演示的结果对照。演示会开启防火墙，执行这些命令，并提交定义了一个新 Pod 的 `late.yaml`。
closed-port/predictions.commands.ask:
  source: 746l5f
  linted: bra3ye
  text: 对这个节点上的 Pod，下列命令还能用吗？
closed-port/predictions.commands.options.logs:
  source: ht6htl
  linted: vdivug
  text: kubectl logs
closed-port/predictions.commands.options.get-pods:
  source: c3wwen
  linted: 9ubf9q
  text: kubectl get pods
closed-port/predictions.commands.options.exec:
  source: 6ydrxm
  linted: c0spa3
  text: kubectl exec
closed-port/predictions.commands.options.delete:
  source: bmdncw
  linted: bguvs0
  text: kubectl delete pod，直到 Pod 消失
closed-port/predictions.commands.options.port-forward:
  source: 2pw6el
  linted: 6l72kb
  text: kubectl port-forward
closed-port/predictions.commands.options.works:
  source: 350lb7
  linted: u0ed2y
  text: 正常
closed-port/predictions.commands.options.fails:
  source: 9modp1
  linted: jy7lxj
  text: 失败
closed-port/predictions.node.ask:
  source: 9rnko1
  linted: 5bu6ot
  text: 下列功能还正常吗？
closed-port/predictions.node.options.ready:
  source: 0aph4d
  linted: vpkyl3
  text: 让节点保持 Ready
closed-port/predictions.node.options.new-pod:
  source: ck6e1t
  linted: kzkvrx
  text: 启动新的 Pod
closed-port/predictions.node.options.top:
  source: rxakvh
  linted: fktuj9
  text: 向 kubectl top 提供用量数据
closed-port/predictions.node.options.restart:
  source: 4dl90k
  linted: aiodnz
  text: 重启存活探测失败的容器
closed-port/predictions.node.options.works:
  source: 350lb7
  linted: u0ed2y
  text: 正常
closed-port/predictions.node.options.fails:
  source: 9modp1
  linted: jy7lxj
  text: 失败
closed-port/predictions.wall.ask:
  source: 6vma9b
  linted: 92hm35
  text: 防火墙必须放行哪个方向的连接，`kubectl logs` 才能恢复？
closed-port/predictions.wall.options.laptop-to-node:
  source: 79a25z
  linted: k7cprp
  text: 从你的机器到节点
closed-port/predictions.wall.options.node-to-server:
  source: 3jgufs
  linted: ht9oeh
  text: 从节点到 API 服务器
closed-port/predictions.wall.options.server-to-node:
  source: i3ebu7
  linted: w8p4gk
  text: 从 API 服务器到节点
closed-port/checks.commands.title:
  source: ztqc20
  linted: ifds44
  text: 预测：各条 kubectl 命令
closed-port/checks.commands.proves:
  source: 7sxjmh
  linted: idxh30
  text: 执行 logs、exec 和 port-forward 时，由 API 服务器连接 kubelet。
closed-port/checks.node.title:
  source: hjvs4w
  linted: ihoivj
  text: 预测：节点的各项功能
closed-port/checks.node.proves:
  source: yopuvp
  linted: awzwpa
  text: 获取 Pod 和发送心跳都由 kubelet 主动完成，指标却要从它的端口采集。
closed-port/checks.wall.title:
  source: zrc4q0
  linted: mh75q8
  text: 预测：缺少的防火墙规则
closed-port/checks.wall.proves:
  source: 0fcqms
  linted: o9v560
  text: 两个方向是两条独立的连接，用途各不相同。
closed-port/messages.commands.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
closed-port/messages.commands.next:
  source: a6tm9b
  linted: znipki
  text: 只有需要节点实时数据的命令才会用到 10250 端口。想一想，这条命令只靠已存储的对象能不能完成。
closed-port/messages.commands/reads-only-the-api.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
closed-port/messages.commands/reads-only-the-api.next:
  source: 1378m4
  linted: xoxdf7
  text: 日志是节点上的文件，API 服务器必须向 kubelet 获取。开启防火墙，试试 `kubectl logs web`。
closed-port/messages.commands/all-fails.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
closed-port/messages.commands/all-fails.next:
  source: x98srk
  linted: s94os6
  text: API 服务器从自己的存储中列出 Pod，不用联系节点。开启防火墙试一试。
closed-port/messages.commands/delete-is-a-call.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
closed-port/messages.commands/delete-is-a-call.next:
  source: t7zqv8
  linted: oq9k00
  text: kubelet 通过自己的 watch 得知删除操作，而防火墙不拦这条连接。开启防火墙，再删除这个 Pod。
closed-port/messages.node.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
closed-port/messages.node.next:
  source: j73i68
  linted: 8o94m1
  text: 防火墙只阻断通往 kubelet 的连接。想一想，这项功能由哪一方发起连接。
closed-port/messages.node/start-is-a-call.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
closed-port/messages.node/start-is-a-call.next:
  source: p3odmi
  linted: 8hpj47
  text: kubelet 通过自己的 watch 得知有新 Pod。开启防火墙，再提交 late.yaml。
closed-port/messages.node/lost.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
closed-port/messages.node/lost.next:
  source: ysm7ws
  linted: tc7lo5
  text: kubelet 通过自己发起的连接发送心跳，这条连接仍然畅通。开启防火墙，观察 `kubectl get nodes` 的输出。
closed-port/messages.node/remote-probes.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
closed-port/messages.node/remote-probes.next:
  source: r3tv29
  linted: cr4nn6
  text: kubelet 在本地探测和重启容器，不需要控制平面。想一想，这里有没有连接要穿过防火墙。
closed-port/messages.wall.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
closed-port/messages.wall.next:
  source: c9unhw
  linted: 8mpe1d
  text: '`kubectl logs` 的报错会指出是哪条连接失败了。开启防火墙，看看报错。'
closed-port/messages.wall/node-to-server.expected:
  source: i3ebu7
  linted: w8p4gk
  text: 从 API 服务器到节点
closed-port/messages.wall/node-to-server.observed:
  source: gxstya
  linted: 3fvnoi
  text: 你选反了方向
closed-port/messages.wall/node-to-server.next:
  source: k4awau
  linted: yx24on
  text: 这个方向本来就是通的。获取日志需要连接 kubelet 的端口，想一想这条连接由谁发起。
closed-port/messages.wall/laptop-to-node.expected:
  source: i3ebu7
  linted: w8p4gk
  text: 从 API 服务器到节点
closed-port/messages.wall/laptop-to-node.observed:
  source: snz5en
  linted: f8al85
  text: 你选了自己的机器
closed-port/messages.wall/laptop-to-node.next:
  source: sxvish
  linted: rj2tli
  text: kubectl 只连接 API 服务器。想一想，接下来是谁去节点上取日志。
closed-port/story.wall:
  source: rephdb
  linted: s6ghrx
  text: 防火墙开始拒绝从控制平面到 worker-1 10250 端口的连接
closed-port/hints.0:
  source: zrelib
  linted: kfq0pc
  text: 逐项想一想：需不需要连接？如果需要，由哪一方发起？
closed-port/hints.1:
  source: 0b773t
  linted: 6tqeqo
  text: 读取已存储的对象和 kubelet 自己的工作都用不到 10250 端口，获取节点的实时数据才用得到。
closed-port/hints.2:
  source: 3sovpg
  linted: 4khtx3
  text: logs、exec、port-forward 和 top 会失败，其余都正常。必须允许 API 服务器连接节点。
closed-port/simplified.0:
  source: zev4g4
  linted: 3zvjvn
  text: 这里的防火墙会拒绝连接。如果防火墙是丢弃数据包，效果也一样，只是要等到超时。
closed-port/simplified.1:
  source: uctnnl
  linted: hhpoos
  text: 这里把 metrics-server 算作控制平面的一部分。在真实集群中，它通常运行在工作节点上的 Pod 里。
heartbeats/task:
  source: elo91i
  linted: 4y678k
  text: |-
    # 算一算 kubelet 上报多少次

    一个健康的节点上运行着一个健康的 Pod，10 分钟内没有任何变化。计算这段时间里 kubelet 的每种上报各写入多少次，再预测 kubelet 停止后会发生什么。

    要实际观察，执行 `kubectl get lease -n kube-node-lease -w`。用 `ssh worker-1 systemctl stop kubelet` 可以停止 kubelet。
heartbeats/predictions.leases.ask:
  source: nadzcz
  linted: 0trpz4
  text: 10 分钟内，kubelet 会续约多少次 Lease？
heartbeats/predictions.nodes.ask:
  source: ocusg2
  linted: g67j08
  text: 它会写入多少次节点状态？
heartbeats/predictions.pods.ask:
  source: 6n7rlw
  linted: t6p04d
  text: 它会写入多少次 Pod 状态？
heartbeats/predictions.noticed.ask:
  source: 3d4v90
  linted: n1cm39
  text: kubelet 停止后，大约过多少秒节点就不再是 Ready？
heartbeats/predictions.program.ask:
  source: zjrajd
  linted: dfbhu3
  text: kubelet 停止一分钟后，Pod 的容器处于什么状态？
heartbeats/predictions.program.options.ends:
  source: o01sur
  linted: fttfuv
  text: 已经退出
heartbeats/predictions.program.options.runs:
  source: mw3gzt
  linted: b8vmem
  text: 仍在运行
heartbeats/predictions.program.options.restarts:
  source: chczwm
  linted: j5p080
  text: 已经重启
heartbeats/checks.leases.title:
  source: 7qxyl0
  linted: xytpto
  text: 10 分钟内 Lease 的续约次数
heartbeats/checks.leases.proves:
  source: xj3g61
  linted: 3md0n4
  text: kubelet 每 10 秒续约一次 Lease。
heartbeats/checks.nodes.title:
  source: x5hgpi
  linted: o4dhhq
  text: 10 分钟内节点状态的更新次数
heartbeats/checks.nodes.proves:
  source: 7eojms
  linted: af16ls
  text: 节点状态没有变化时，大约每 5 分钟写入一次。
heartbeats/checks.pods.title:
  source: yig6kw
  linted: p4ki8d
  text: 10 分钟内 Pod 状态的更新次数
heartbeats/checks.pods.proves:
  source: u6gzdr
  linted: 2k6deh
  text: kubelet 只在 Pod 状态变化时才写入。
heartbeats/checks.noticed.title:
  source: qryoph
  linted: p8xubs
  text: 节点变为 NotReady 所需的时间
heartbeats/checks.noticed.proves:
  source: ppz4be
  linted: mv4hr8
  text: 节点生命周期控制器等待心跳的时间是 50 秒。
heartbeats/checks.program.title:
  source: mrxyce
  linted: kru867
  text: 没有 kubelet 时容器的状态
heartbeats/checks.program.proves:
  source: yo55ux
  linted: awaijq
  text: 运行时不依赖 kubelet，也能让容器继续运行。
heartbeats/messages.leases.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
heartbeats/messages.leases.next:
  source: 3und9n
  linted: 89txwc
  text: Lease 按固定间隔续约。用 600 秒除以这个间隔。
heartbeats/messages.leases/every-second.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
heartbeats/messages.leases/every-second.next:
  source: q9r92v
  linted: tmuoc5
  text: 如果每个节点每秒都写一次，大集群会不堪重负。观察 Lease，找出实际的间隔。
heartbeats/messages.nodes.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
heartbeats/messages.nodes.next:
  source: nspc04
  linted: 0mkinr
  text: 状态没有变化时，大约每 5 分钟写入一次。算一算 10 分钟内能写几次。
heartbeats/messages.nodes/with-each-lease.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
heartbeats/messages.nodes/with-each-lease.next:
  source: tee423
  linted: q6bs9y
  text: 每次心跳写入的只有很小的 Lease。节点状态没有变化时，写入间隔要长得多，按那个间隔计算。
heartbeats/messages.pods.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
heartbeats/messages.pods.next:
  source: oiazam
  linted: 4ifjkx
  text: Pod 状态只在变化时才写入。数一数这 10 分钟里有几次变化。
heartbeats/messages.pods/periodic.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
heartbeats/messages.pods/periodic.next:
  source: h2mi0q
  linted: uy8ozg
  text: kubelet 一直在检查容器，但只上报变化。用 `kubectl get pods -w` 观察一下。
heartbeats/messages.noticed.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
heartbeats/messages.noticed.next:
  source: 1oajba
  linted: refs90
  text: 连续缺了几次心跳，节点生命周期控制器才会行动。停止 kubelet，用 `kubectl get nodes -w` 计时。
heartbeats/messages.noticed/before-1-32.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
heartbeats/messages.noticed/before-1-32.next:
  source: 999gof
  linted: bsh0j2
  text: 默认值原来是 40 秒，1.32 版本把它调大了。改用现在的值。
heartbeats/messages.noticed/one-heartbeat.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
heartbeats/messages.noticed/one-heartbeat.next:
  source: basr1m
  linted: kka9u5
  text: 只缺一次心跳，还不足以标记节点。停止 kubelet，用 `kubectl get nodes -w` 计时。
heartbeats/messages.noticed/five-minutes.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
heartbeats/messages.noticed/five-minutes.next:
  source: zb4i1t
  linted: lvbfei
  text: 5 分钟是驱逐节点上的 Pod 之前的等待时间，标记节点要早得多。用 `kubectl get nodes -w` 计时。
heartbeats/messages.program.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
heartbeats/messages.program.next:
  source: wb2t5m
  linted: tg5k0g
  text: 运行容器的是运行时，而不是 kubelet。停止 kubelet，再执行 `ssh worker-1 crictl ps`。
heartbeats/messages.program/ends.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
heartbeats/messages.program/ends.next:
  source: s7egu9
  linted: ee2f4d
  text: 容器不是 kubelet 的子进程。停止 kubelet，再执行 `ssh worker-1 crictl ps`。
heartbeats/messages.program/restarts.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
heartbeats/messages.program/restarts.next:
  source: jedpgn
  linted: tm0yai
  text: 只有 kubelet 会重启容器，而它已经停了。用 `ssh worker-1 crictl ps` 确认一下。
heartbeats/hints.0:
  source: dicilb
  linted: v6sx63
  text: 10 分钟就是 600 秒。Lease 每 10 秒续期一次；节点状态没有变化时，约每 5 分钟上报一次。
heartbeats/hints.1:
  source: 915o8a
  linted: 12n2sz
  text: Lease 每 10 秒写入一次，节点状态每 5 分钟写入一次，Pod 状态只在变化时写入。
heartbeats/hints.2:
  source: ypewix
  linted: wwhz27
  text: 次数分别是 60、2 和 0。大约 50 秒后节点变为 NotReady，容器则继续运行。
heartbeats/simplified.0:
  source: pvxoqi
  linted: rgga7g
  text: 这个节点上没有任何变化。真实节点在拉取了镜像或内存不足时，也会写入状态。
who-does-it/task:
  source: sj5s54
  linted: 5eougg
  text: |-
    # 哪个组件做哪件事？

    Deployment `shop` 的 Pod 先后经历了启动、卡死、重启，最后被删除。为每个步骤选出**实际执行**它的组件，而不是提出请求的组件。如果这一步是写入 API，就选发出写请求的组件。
who-does-it/predictions.begin.ask:
  source: ii90t8
  linted: 6m14ni
  text: Pod 启动时，哪个组件负责……
who-does-it/predictions.begin.options.pull:
  source: 6uuupn
  linted: 9h2bj5
  text: 下载镜像？
who-does-it/predictions.begin.options.address:
  source: 63pi8p
  linted: m1utaq
  text: 分配 Pod 的 IP 地址？
who-does-it/predictions.begin.options.place:
  source: i6qee1
  linted: rj8i2y
  text: 选择节点？
who-does-it/predictions.begin.options.start:
  source: sceqld
  linted: msnnpf
  text: 启动容器的进程？
who-does-it/predictions.begin.options.sandbox:
  source: 8fiecf
  linted: 48jydl
  text: 创建沙箱？
who-does-it/predictions.begin.options.kubelet:
  source: qgg1yl
  linted: z69av9
  text: kubelet
who-does-it/predictions.begin.options.runtime:
  source: 0mz7a8
  linted: r0hnix
  text: 容器运行时
who-does-it/predictions.begin.options.network-plugin:
  source: ckqpzh
  linted: g9cwzz
  text: 网络插件
who-does-it/predictions.begin.options.control-plane:
  source: 647m4x
  linted: 4pozth
  text: 控制平面
who-does-it/predictions.live.ask:
  source: 9wbpdd
  linted: kjutop
  text: 应用卡死时，哪个组件负责……
who-does-it/predictions.live.options.signal:
  source: fluqbz
  linted: 3zcqgx
  text: 发送信号来停止进程？
who-does-it/predictions.live.options.ask:
  source: t3qy8r
  linted: r6jnwb
  text: 执行存活探针？
who-does-it/predictions.live.options.renew:
  source: 3vpbqz
  linted: wyygks
  text: 续约节点的 Lease？
who-does-it/predictions.live.options.decide:
  source: qfr231
  linted: 3hel1h
  text: 决定重启容器？
who-does-it/predictions.live.options.report:
  source: v47qyr
  linted: ziypxi
  text: 上报 Pod 的状态？
who-does-it/predictions.live.options.kubelet:
  source: qgg1yl
  linted: z69av9
  text: kubelet
who-does-it/predictions.live.options.runtime:
  source: 0mz7a8
  linted: r0hnix
  text: 容器运行时
who-does-it/predictions.live.options.network-plugin:
  source: ckqpzh
  linted: g9cwzz
  text: 网络插件
who-does-it/predictions.live.options.control-plane:
  source: 647m4x
  linted: 4pozth
  text: 控制平面
who-does-it/predictions.around.ask:
  source: c98kyq
  linted: aijs0a
  text: 这个 Pod 属于一个 Deployment 和一个 Service。哪个组件负责……
who-does-it/predictions.around.options.replace:
  source: 5wyyvl
  linted: nbvapv
  text: 在 Pod 删除后创建替代的 Pod？
who-does-it/predictions.around.options.rules:
  source: dy2z2t
  linted: 08j434
  text: 写入 Service 地址的转发规则？
who-does-it/predictions.around.options.remove:
  source: pxoagf
  linted: 79juvh
  text: 在容器停止后移除 Pod 对象？
who-does-it/predictions.around.options.list:
  source: 9i90dp
  linted: xxahpd
  text: 把 Pod 加入 Service 的 EndpointSlice？
who-does-it/predictions.around.options.kubelet:
  source: qgg1yl
  linted: z69av9
  text: kubelet
who-does-it/predictions.around.options.runtime:
  source: 0mz7a8
  linted: r0hnix
  text: 容器运行时
who-does-it/predictions.around.options.network-plugin:
  source: ckqpzh
  linted: g9cwzz
  text: 网络插件
who-does-it/predictions.around.options.control-plane:
  source: 647m4x
  linted: 4pozth
  text: 控制平面
who-does-it/checks.begin.title:
  source: hutm0p
  linted: f6p459
  text: 启动 Pod
who-does-it/checks.begin.proves:
  source: 116ab9
  linted: nx7zso
  text: kubelet 调用运行时，运行时再调用网络插件。
who-does-it/checks.live.title:
  source: hm9ybj
  linted: s00pja
  text: 看管 Pod
who-does-it/checks.live.proves:
  source: xqq3bi
  linted: dcx790
  text: kubelet 负责探测、决策和上报，运行时负责发送信号。
who-does-it/checks.around.title:
  source: nh2zjp
  linted: 6u24oo
  text: 接入、移除和替换 Pod
who-does-it/checks.around.proves:
  source: k490q4
  linted: 2vvfqk
  text: 删除由 kubelet 收尾，而 Service 和替换 Pod 由其他组件处理。
who-does-it/messages.begin.next:
  source: 4g2ecd
  linted: u57qd2
  text: 这一步由另一个组件执行。谁在真正做事，谁只是发出请求？
who-does-it/messages.begin/kubelet-runs.next:
  source: rq0gnq
  linted: 3giybw
  text: kubelet 只是通过 CRI 请求启动容器。选择接收这个请求的组件。
who-does-it/messages.begin/kubelet-pulls.next:
  source: l8bupv
  linted: dfxwlo
  text: kubelet 只是在 PullImage 请求中给出镜像名称。选择接收这个请求的组件。
who-does-it/messages.begin/kubelet-addresses.next:
  source: gyi201
  linted: j7a3w2
  text: kubelet 只是请求创建沙箱。运行时要调用谁，沙箱才有地址？
who-does-it/messages.live.next:
  source: 5hxc6y
  linted: zptqce
  text: 这一步由另一个组件执行。哪个组件真正动手，哪个只是发出请求？
who-does-it/messages.live/others-ask.next:
  source: u0fw6u
  linted: wei0nz
  text: 控制平面不探测容器。选择 Pod 所在节点上的 Agent。
who-does-it/messages.live/others-decide.next:
  source: 9t5y1d
  linted: d453j7
  text: 即使控制平面宕机，容器也照样能重启。选择执行探针的组件。
who-does-it/messages.around.next:
  source: 5hxc6y
  linted: zptqce
  text: 这一步由另一个组件执行。哪个组件真正动手，哪个只是发出请求？
who-does-it/messages.around/kubelet-rules.next:
  source: 9daab3
  linted: xwgkmg
  text: kubelet 不处理 Service 的流量。选择每个节点上都运行的另一个 Kubernetes 组件。
who-does-it/messages.around/kubelet-replaces.next:
  source: p61r7t
  linted: ms8162
  text: kubelet 会重启容器，但不会替换 Pod。想一想 ReplicaSet 控制器运行在哪里。
who-does-it/messages.around/server-removes.next:
  source: 2b0s55
  linted: f07icz
  text: '`kubectl delete` 只是给 Pod 做个标记。哪个组件知道容器已经停止，最终的删除就由哪个组件发起。'
who-does-it/story.hangs:
  source: 3f5lps
  linted: dhaci3
  text: 应用卡死
who-does-it/story.deleted:
  source: hat1pi
  linted: zeulk5
  text: Pod 被删除
who-does-it/hints.0:
  source: w1oq6r
  linted: 6n8q69
  text: 把决策和执行分开。kubelet 决定自己的 Pod 该怎么处理，但不直接操作容器。
who-does-it/hints.1:
  source: iwakx8
  linted: 0wxcwj
  text: 运行时管沙箱、镜像和进程。插件管 Pod 的地址，kube-proxy 管 Service 的地址。涉及整个集群的决策归控制平面。
who-does-it/hints.2:
  source: 1n8xrw
  linted: pmj0xm
  text: 运行时：镜像、沙箱、启动和信号。插件：IP 地址。kube-proxy：转发规则。控制平面：选节点、替换 Pod 和 EndpointSlice。其余都是 kubelet 做的。
who-does-it/simplified.0:
  source: 6090dt
  linted: 79kojg
  text: containerd 及其辅助进程（如 runc）合起来算作一个运行时。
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
  source: n98cxd
  linted: lkfw4j
  text: 对比 `kubectl get pods` 和 `ssh worker-1 crictl ps` 中 legacy 的存在时长。你删掉的是什么？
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
misconceptions.missed-after-one-heartbeat.belief:
  source: a540v8
  linted: xfmj2b
  text: 缺一次心跳，或者心跳中断 40 秒或 5 分钟后，节点就会变为 NotReady。
misconceptions.missed-after-one-heartbeat.truth:
  source: vi3wy0
  linted: 81anqc
  text: 从 1.32 起，要连续 50 秒没有心跳才会如此。再过 5 分钟左右，Pod 会被驱逐。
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
