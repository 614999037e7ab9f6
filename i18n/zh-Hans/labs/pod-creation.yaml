ten-broken-pods/task:
  source: mbzkll
  linted: 4zx39r
  text: |-
    # 诊断十个有故障的 Pod

    `broken.yaml` 在十个命名空间中各定义了一个名为 `app` 的 Pod，每个都有一处故障。点击“**提交配置**”并阅读输出，再用 `kubectl get pods -A -o wide` 和 `kubectl describe` 排查。

    记下每个 Pod 卡在哪个阶段，然后改正有问题的配置，让十个 Pod 都运行各自的应用，并在一分钟内就绪。点击“**提交配置**”会重建这些 Pod。

    镜像的启动命令是 `web-app`，它通过 `/ready` 报告是否就绪，不需要 Init 容器做任何准备。
ten-broken-pods/steps.admission:
  source: 4p6lv6
  linted: dy486q
  text: '`broken.yaml` 里有十个名为 `app` 的 Pod，各在一个命名空间，各有一处故障。点击“**提交配置**”，先修复被 API 服务器拒绝的那两个。'
ten-broken-pods/steps.scheduling:
  source: 3a1y1x
  linted: zfgh36
  text: |-
    十个 Pod 都创建出来了，接下来要分配节点。找出没分到节点的那个，在文件中改正。

    `kubectl get pods -A -o wide`
ten-broken-pods/steps.volumes, network:
  source: uu0x18
  linted: y0t3dw
  text: |-
    启动容器之前，kubelet 要先准备好卷和网络。找出卡在这一步的两个 Pod 并修复。

    `kubectl get pods -A -o wide`
ten-broken-pods/steps.image:
  source: 39ontx
  linted: ztr83f
  text: |-
    接下来 kubelet 需要镜像。有两个 Pod 拿不到镜像，原因各不相同，把它们都修好。

    `kubectl get pods -A -o wide`
ten-broken-pods/steps.init, start:
  source: 6s3seu
  linted: q5ul1x
  text: |-
    有两个 Pod 拿到了镜像，应用却始终没有启动。把它跑起来：启动命令是 `web-app`，不依赖 Init 容器的任何结果。

    `kubectl get pods -A -o wide`
ten-broken-pods/steps.readiness:
  source: 9zy8j3
  linted: 0two31
  text: |-
    最后一个 Pod 在运行，却接不到流量。应用通过 `/ready` 报告就绪状态，查查问题出在哪里。

    `kubectl get pods -A -o wide`
ten-broken-pods/steps.stages:
  source: vfr020
  linted: p9s1q2
  text: 回想一下最初的文件。
ten-broken-pods/predictions.stages.ask:
  source: htvjpx
  linted: omhz1h
  text: 每个 Pod 卡在哪个阶段？
ten-broken-pods/predictions.stages.options.stage:
  source: lulsd3
  linted: ftn4yk
  text: 阶段
ten-broken-pods/predictions.stages.options.admission:
  source: z9vcey
  linted: qozezu
  text: 准入：Pod 没有存储
ten-broken-pods/predictions.stages.options.scheduling:
  source: 1wrusv
  linted: sk9ldq
  text: 调度：没有合适的节点
ten-broken-pods/predictions.stages.options.volumes:
  source: ksx1k0
  linted: dxol4d
  text: 存储卷：有卷无法挂载
ten-broken-pods/predictions.stages.options.network:
  source: s8fmzt
  linted: gjrwqq
  text: 网络：沙箱无法接入网络
ten-broken-pods/predictions.stages.options.image:
  source: ku8diu
  linted: fc84wl
  text: 镜像：镜像不可用
ten-broken-pods/predictions.stages.options.init:
  source: at4tjw
  linted: zw9xub
  text: Init 容器：有一个没能成功
ten-broken-pods/predictions.stages.options.start:
  source: ez1k2j
  linted: ogplvm
  text: 启动：进程无法启动
ten-broken-pods/predictions.stages.options.readiness:
  source: xa34kp
  linted: t0uv2f
  text: 就绪：已运行但未就绪
ten-broken-pods/predictions.stages.options.apple:
  source: mhpj4a
  linted: vhmowo
  text: apple
ten-broken-pods/predictions.stages.options.banana:
  source: 8oiy0f
  linted: 9lstqx
  text: banana
ten-broken-pods/predictions.stages.options.cherry:
  source: agcdts
  linted: jzhuog
  text: cherry
ten-broken-pods/predictions.stages.options.date:
  source: ngiu0b
  linted: 6cwr0c
  text: date
ten-broken-pods/predictions.stages.options.elder:
  source: updt59
  linted: 166v6o
  text: elder
ten-broken-pods/predictions.stages.options.fig:
  source: 7g31uu
  linted: s3966u
  text: fig
ten-broken-pods/predictions.stages.options.grape:
  source: civ0mt
  linted: w4brlg
  text: grape
ten-broken-pods/predictions.stages.options.hazel:
  source: cpbw54
  linted: 02brla
  text: hazel
ten-broken-pods/predictions.stages.options.iris:
  source: fqmnem
  linted: dwtwqz
  text: iris
ten-broken-pods/predictions.stages.options.juniper:
  source: yxfjo9
  linted: 81vvok
  text: juniper
ten-broken-pods/checks.stages.title:
  source: fa0t5p
  linted: 2rg2j7
  text: 各个故障所在的阶段
ten-broken-pods/checks.stages.proves:
  source: z10hn7
  linted: 2k7ntm
  text: 找到第一个缺失的结果，就能确定阶段。
ten-broken-pods/checks.admission.title:
  source: 56o2zf
  linted: tc1577
  text: 被准入控制拒绝的 Pod 都已就绪
ten-broken-pods/checks.admission.proves:
  source: 0fdyo1
  linted: 5gvbtp
  text: 违反配额或 LimitRange 的 Pod，在存储之前就会被拒绝。
ten-broken-pods/checks.scheduling.title:
  source: q3kraw
  linted: w9679k
  text: 原先无法调度的 Pod 已就绪
ten-broken-pods/checks.scheduling.proves:
  source: y08vtv
  linted: zc6fs0
  text: FailedScheduling 事件会说明为什么没有合适的节点。
ten-broken-pods/checks.volumes.title:
  source: f7cdtz
  linted: myxcv9
  text: 存储卷有故障的 Pod 已就绪
ten-broken-pods/checks.volumes.proves:
  source: hedl6t
  linted: 183yjt
  text: 存储卷在创建沙箱之前挂载，FailedMount 会指出缺少什么。
ten-broken-pods/checks.network.title:
  source: 2134i6
  linted: eoyfkl
  text: 网络有故障的 Pod 已就绪
ten-broken-pods/checks.network.proves:
  source: a8z8zn
  linted: 07znqm
  text: 网络插件不能正常工作，就没有沙箱，也就没有容器。
ten-broken-pods/checks.image.title:
  source: 2z8lbo
  linted: p4z6h2
  text: 镜像有故障的 Pod 都已就绪
ten-broken-pods/checks.image.proves:
  source: uexa6c
  linted: 11cjaf
  text: 容器的镜像必须存在，而且要允许 kubelet 拉取。
ten-broken-pods/checks.init.title:
  source: el1oig
  linted: c6daum
  text: Init 容器失败的 Pod 已就绪
ten-broken-pods/checks.init.proves:
  source: h739ne
  linted: h61nwp
  text: 应用容器要等所有 Init 容器都成功后才会启动。
ten-broken-pods/checks.start.title:
  source: z26tub
  linted: ncxp4z
  text: 进程无法启动的 Pod 已就绪
ten-broken-pods/checks.start.proves:
  source: nvweci
  linted: o78ojx
  text: 容器的命令必须在镜像中存在。
ten-broken-pods/checks.readiness.title:
  source: phfgpd
  linted: 9i23on
  text: 探测失败的 Pod 已就绪
ten-broken-pods/checks.readiness.proves:
  source: 508mzb
  linted: v73yxr
  text: 运行中的容器只有就绪探测成功，才算就绪。
ten-broken-pods/checks.same-intent.title:
  source: 4s40yc
  linted: wlxq43
  text: 每个 Pod 都保留原有的镜像（镜像标签不限）、含现有配置的存储卷、Init 容器和有效的探针，各命名空间也保留 ResourceQuota 和 LimitRange
ten-broken-pods/checks.same-intent.proves:
  source: rn3fj1
  linted: rymjud
  text: 删掉出问题的功能只会掩盖故障。
ten-broken-pods/messages.stages.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
ten-broken-pods/messages.stages.next:
  source: oc9zjo
  linted: f83nr0
  text: 这不是该 Pod 最先失败的阶段。它创建出来了吗？分到节点了吗？事件里说了什么？
ten-broken-pods/messages.stages/scheduler.observed:
  source: o6bl3z
  linted: vqv34v
  text: 你的答案：调度
ten-broken-pods/messages.stages/scheduler.next:
  source: l48goo
  linted: cxf8i1
  text: 从 `kubectl get pods -A -o wide` 可以看到，这个 Pod 已经有节点，说明调度已经完成。看看它的事件。
ten-broken-pods/messages.admission.expected:
  source: 4p02s9
  linted: nwnxcp
  text: '{namespace} 中的 Pod 已就绪'
ten-broken-pods/messages.admission.observed:
  source: xvgwyj
  linted: gz2ikf
  text: Pod 的状态：{status}
ten-broken-pods/messages.admission.next:
  source: 76evl1
  linted: 8wnot0
  text: 点击“提交配置”后，查看这个命名空间的报错，其中指出了 Pod 哪个字段有误，或违反了哪条规则。
ten-broken-pods/messages.scheduling.expected:
  source: 4p02s9
  linted: nwnxcp
  text: '{namespace} 中的 Pod 已就绪'
ten-broken-pods/messages.scheduling.observed:
  source: xvgwyj
  linted: gz2ikf
  text: Pod 的状态：{status}
ten-broken-pods/messages.scheduling.next:
  source: 902m4z
  linted: ckycib
  text: 没有节点能满足 Pod 的要求。查看 `kubectl describe pod app -n {namespace}` 中的 FailedScheduling 事件。
ten-broken-pods/messages.volumes.expected:
  source: 4p02s9
  linted: nwnxcp
  text: '{namespace} 中的 Pod 已就绪'
ten-broken-pods/messages.volumes.observed:
  source: xvgwyj
  linted: gz2ikf
  text: Pod 的状态：{status}
ten-broken-pods/messages.volumes.next:
  source: hjiysi
  linted: 4sad2a
  text: 把 `kubectl describe pod app -n {namespace}` 中的 FailedMount 事件与 `kubectl get configmaps -n {namespace}` 的输出对照一下。
ten-broken-pods/messages.network.expected:
  source: 4p02s9
  linted: nwnxcp
  text: '{namespace} 中的 Pod 已就绪'
ten-broken-pods/messages.network.observed:
  source: xvgwyj
  linted: gz2ikf
  text: Pod 的状态：{status}
ten-broken-pods/messages.network.next:
  source: 26ca2c
  linted: sah7z4
  text: Pod 需要网络正常的节点。把它的 `nodeName` 与 `kubectl get nodes` 的输出对照一下。
ten-broken-pods/messages.image.expected:
  source: 4p02s9
  linted: nwnxcp
  text: '{namespace} 中的 Pod 已就绪'
ten-broken-pods/messages.image.observed:
  source: xvgwyj
  linted: gz2ikf
  text: Pod 的状态：{status}
ten-broken-pods/messages.image.next:
  source: 4fi72n
  linted: 4egacc
  text: kubelet 获取不到镜像。查看 `kubectl describe pod app -n {namespace}` 中的事件，再检查镜像标签和 `imagePullPolicy`。
ten-broken-pods/messages.init.expected:
  source: 4p02s9
  linted: nwnxcp
  text: '{namespace} 中的 Pod 已就绪'
ten-broken-pods/messages.init.observed:
  source: xvgwyj
  linted: gz2ikf
  text: Pod 的状态：{status}
ten-broken-pods/messages.init.next:
  source: bvq1z6
  linted: kykyow
  text: 看看 Init 容器的命令，以及它在 `kubectl describe pod app -n {namespace}` 中的状态。这条命令有可能成功吗？
ten-broken-pods/messages.start.expected:
  source: 4p02s9
  linted: nwnxcp
  text: '{namespace} 中的 Pod 已就绪'
ten-broken-pods/messages.start.observed:
  source: xvgwyj
  linted: gz2ikf
  text: Pod 的状态：{status}
ten-broken-pods/messages.start.next:
  source: 64g4nw
  linted: lb58nb
  text: 容器无法持续运行。在 `kubectl describe pod app -n {namespace}` 中查看它的命令和状态。
ten-broken-pods/messages.readiness.expected:
  source: 4p02s9
  linted: nwnxcp
  text: '{namespace} 中的 Pod 已就绪'
ten-broken-pods/messages.readiness.observed:
  source: xvgwyj
  linted: gz2ikf
  text: Pod 的状态：{status}
ten-broken-pods/messages.readiness.next:
  source: axwxu5
  linted: sxxjpd
  text: 容器在运行，但没有就绪。在 `kubectl describe pod app -n {namespace}` 中查看它的就绪探针和事件。
ten-broken-pods/messages.same-intent.expected:
  source: kcndpk
  linted: jjt7f9
  text: 每个 Pod 都保留镜像、存储卷、Init 容器和探针，命名空间的规则也都还在
ten-broken-pods/messages.same-intent.next:
  source: pph292
  linted: prgoor
  text: 你没有修复故障，而是把一项功能删掉了。把它恢复，再改正它的配置。
ten-broken-pods/messages.volumes/empty.expected:
  source: hii331
  linted: my0477
  text: fig 中的 Pod 能在 /etc/app 找到配置
ten-broken-pods/messages.volumes/empty.observed:
  source: g3n3wz
  linted: w17jkq
  text: 那里没有配置
ten-broken-pods/messages.volumes/empty.next:
  source: 5zjnyp
  linted: uiwsdz
  text: 把存储卷的定义与 `kubectl get configmaps -n fig` 的输出对照一下。设为可选的卷如果找不到 ConfigMap，就会一直是空的。
ten-broken-pods/messages.readiness/blind.expected:
  source: l3jl89
  linted: ttgboy
  text: 应用卡死时，elder 中的探针探测失败
ten-broken-pods/messages.readiness/blind.observed:
  source: bvjdtw
  linted: f0hvkz
  text: Pod 一直保持就绪
ten-broken-pods/messages.readiness/blind.next:
  source: t40rnr
  linted: wuo9mv
  text: 探针应该能发现应用卡死。把原探针的 Unhealthy 事件与任务说明对照一下。
ten-broken-pods/messages.start/idle.expected:
  source: 69tnnu
  linted: qsrpws
  text: '{namespace} 中的 Pod 运行自己的应用'
ten-broken-pods/messages.start/idle.observed:
  source: w6hhqf
  linted: askw2g
  text: 它运行的是别的命令
ten-broken-pods/messages.start/idle.next:
  source: 5uk7m3
  linted: jl7lnl
  text: 保留镜像自带的命令，或者改正拼错的命令，不要换成别的。
ten-broken-pods/phrases.not-there:
  source: th2ats
  linted: f6fha0
  text: 不存在
ten-broken-pods/phrases.limit-gone:
  source: 3b8l0v
  linted: fsizbm
  text: '{namespace} 的 {type} 不见了'
ten-broken-pods/phrases.no-probe:
  source: 25qpvm
  linted: vh96rn
  text: elder 没有就绪探针
ten-broken-pods/phrases.no-configmap:
  source: 4jaqzl
  linted: 56ptxa
  text: fig 没有在 /etc/app 挂载 ConfigMap
ten-broken-pods/phrases.no-init-container:
  source: ds41qi
  linted: 04w912
  text: juniper 没有 Init 容器
ten-broken-pods/hints.0:
  source: ub7gro
  linted: hg2ejq
  text: 先看 `kubectl get pods -A` 的 STATUS 列。有两个 Pod 不在列表里，原因要看点击“提交配置”后的输出。
ten-broken-pods/hints.1:
  source: gapb0d
  linted: 3pzq75
  text: '`kubectl describe pod app -n NAMESPACE` 的末尾是事件。有四处故障是名称写错了：镜像标签、命令、路径和 ConfigMap。'
ten-broken-pods/hints.2:
  source: z7c49r
  linted: 2ensu6
  text: apple：镜像标签改为 1.0。banana：加上 CPU 请求值。cherry：web-app。date：去掉 nodeSelector。elder：/ready。fig：settings。grape：去掉 imagePullPolicy。hazel：worker-1。iris：256Mi。juniper：给 Init 容器换一条能成功的命令，比如 sleep 1。
ten-broken-pods/simplified.0:
  source: 5gyzfo
  linted: 6034yh
  text: 镜像仓库的凭据问题是真实环境中拉取失败的常见原因，但这里没有模拟。
quiz.when-the-ip.stem:
  source: 98hzu5
  linted: p375ch
  text: 新 Pod 的 IP 地址是什么时候分配的？
quiz.when-the-ip.options.containers:
  source: yv1vjl
  linted: 6at9d0
  text: 容器创建之后
quiz.when-the-ip.options.sandbox:
  source: 6x1908
  linted: jc96xx
  text: 创建沙箱的过程中
quiz.when-the-ip.options.binding:
  source: ye3ogo
  linted: 23jegu
  text: 调度器绑定 Pod 时
quiz.when-the-ip.explanations.containers:
  source: t5lulx
  linted: wnqymf
  text: 容器加入的是沙箱已有的网络，所以地址在容器创建之前就分配好了。
quiz.when-the-ip.explanations.sandbox:
  source: rjvstj
  linted: sa47hw
  text: 运行时在创建沙箱时调用网络插件，那时还没有任何应用容器。
quiz.when-the-ip.explanations.binding:
  source: 6wyk7q
  linted: iozuk6
  text: 调度器只负责挑选节点，地址稍后才由该节点上的网络插件分配。
quiz.who-tells.stem:
  source: yhvz01
  linted: jp2rwl
  text: 一个 Pod 刚绑定到 `worker-1`。该节点的 kubelet 是怎么知道的？
quiz.who-tells.options.own-watch:
  source: xqtnyk
  linted: tpkvw0
  text: 通过它对 API 服务器的 watch
quiz.who-tells.options.scheduler:
  source: x5gzyf
  linted: 9act5z
  text: 通过调度器发来的调用
quiz.who-tells.options.controller-manager:
  source: lr8rcn
  linted: a2pho7
  text: 通过控制器管理器发来的调用
quiz.who-tells.explanations.own-watch:
  source: bjz50i
  linted: 1k813v
  text: 每个 kubelet 都在监听 spec.nodeName 为本节点的 Pod，而绑定设置的正是这个字段。
quiz.who-tells.explanations.scheduler:
  source: a8yu0b
  linted: ssxgax
  text: 调度器不连接节点。它把绑定写入 API 服务器，工作就结束了。
quiz.who-tells.explanations.controller-manager:
  source: sh6g5q
  linted: xdzbqq
  text: 控制器把对象写入 API 服务器，kubelet 通过监听 API 服务器发现自己的任务。
quiz.no-port.stem:
  source: ks998k
  linted: tiw40r
  text: '应用监听 8080 端口，但它的 Pod 没有声明 `ports`。一个设置了 `port: 8080` 的 Service 选中了这个 Pod。客户端访问 Service 会得到什么结果？'
quiz.no-port.options.closed:
  source: xtg687
  linted: 6in7ug
  text: 连接被拒绝
quiz.no-port.options.only-inside:
  source: 6xh3bb
  linted: 70sua3
  text: 连接超时
quiz.no-port.options.reachable:
  source: 5y0hdx
  linted: jn2m9d
  text: 正常响应
quiz.no-port.explanations.closed:
  source: zwbmuc
  linted: qsk8hy
  text: 声明 containerPort 不会打开端口，所以不声明也不会关闭端口。
quiz.no-port.explanations.only-inside:
  source: 93mjeq
  linted: oqvjou
  text: 未声明的端口并不会被过滤。应用监听的任何端口，都能通过 Pod 的地址访问。
quiz.no-port.explanations.reachable:
  source: gxb1gf
  linted: hv06gw
  text: Service 把流量转发到 8080 端口，应用正好在那里监听。只有 targetPort 使用名称时，才需要声明端口。
quiz.first-object.stem:
  source: n5zsnm
  linted: b4yhbx
  text: 执行 `kubectl create deployment web --image=nginx` 后，最先存储的是哪个对象？
quiz.first-object.options.replicaset:
  source: o7sebd
  linted: k1r4eo
  text: ReplicaSet
quiz.first-object.options.deployment:
  source: vj3tc6
  linted: nfrig6
  text: Deployment
quiz.first-object.options.pod:
  source: 08dete
  linted: of921e
  text: Pod
quiz.first-object.explanations.replicaset:
  source: soeeel
  linted: afgvfe
  text: ReplicaSet 是第二个。Deployment 控制器看到 Deployment 之后才会创建它。
quiz.first-object.explanations.deployment:
  source: fq4v1x
  linted: 6lyz22
  text: kubectl 只发送 Deployment。随后控制器创建 ReplicaSet，再根据它创建 Pod。
quiz.first-object.explanations.pod:
  source: nesxor
  linted: au4oby
  text: Pod 是第三个。ReplicaSet 控制器看到 ReplicaSet 之后才会创建它。
quiz.init-order.stem:
  source: m5o8ob
  linted: o5jho3
  text: 一个 Pod 依次列出了 Init 容器 `schema` 和 `assets`，还有容器 `web`。它们按什么顺序启动？
quiz.init-order.options.web:
  source: apu627
  linted: 1scpoc
  text: web
quiz.init-order.options.assets:
  source: s2ct4k
  linted: weaf0y
  text: assets
quiz.init-order.options.schema:
  source: mbqmps
  linted: u23z95
  text: schema
quiz.init-order.explanations.right:
  source: z2vcg6
  linted: ja4csk
  text: Init 容器按列表顺序逐个运行，最后一个成功后，应用才会启动。
quiz.init-order.explanations.wrong:
  source: 3yi16s
  linted: xtbfsl
  text: kubelet 等前一个 Init 容器成功后才启动下一个，最后启动 web。
quiz.init-order.explanations.pod-creation/init-in-parallel:
  source: 87u8w2
  linted: rlnmtx
  text: 普通的 Init 容器不会同时运行。前一个必须成功，列表中的下一个才会启动。
quiz.fourth-restart.stem:
  source: u0sogl
  linted: m0jt5t
  text: '一个设置了 `restartPolicy: Always` 的容器，每次启动 2 秒后就崩溃。第四次重启之前，kubelet 大约会等多久？'
quiz.fourth-restart.options.none:
  source: zbhbe4
  linted: 51dpcq
  text: 0 秒
quiz.fourth-restart.options.twenty:
  source: emynnp
  linted: 109ljq
  text: 20 秒
quiz.fourth-restart.options.forty:
  source: uoe7gx
  linted: tci2wr
  text: 40 秒
quiz.fourth-restart.explanations.none:
  source: sggzfm
  linted: v8h7id
  text: 只有第一次是立即重启。之后的等待时间从 10 秒开始，逐次翻倍。
quiz.fourth-restart.explanations.twenty:
  source: ww3ldi
  linted: luv4g4
  text: 这是第三次重启之前的等待时间，因为各次依次等待 0、10、20 和 40 秒。
quiz.fourth-restart.explanations.forty:
  source: c12s9s
  linted: onxkrq
  text: 各次依次等待 0、10、20 和 40 秒，之后继续翻倍，最长 5 分钟。
quiz.first-runs-alone.stem:
  source: i6asl4
  linted: x9dbfj
  text: Pod 的第一个容器镜像很小，第二个容器的镜像要拉取 30 秒。15 秒后是什么情况？
quiz.first-runs-alone.options.runs-unseen:
  source: kyr1zd
  linted: p8bs7b
  text: 第一个在运行，READY 显示 0/2
quiz.first-runs-alone.options.runs-shown:
  source: 6g9yuv
  linted: e2lpfn
  text: 第一个在运行，READY 显示 1/2
quiz.first-runs-alone.options.none-runs:
  source: seel7u
  linted: 3patvo
  text: 两个都没运行，READY 显示 0/2
quiz.first-runs-alone.explanations.runs-unseen:
  source: 1l31cl
  linted: bd9idy
  text: kubelet 已经启动了第一个容器，但第二次拉取结束之前，它不会写入新状态。
quiz.first-runs-alone.explanations.runs-shown:
  source: zmdw26
  linted: wbgc20
  text: 第一个容器确实在运行，但 kubelet 正在等待拉取，还没有上报。
quiz.first-runs-alone.explanations.none-runs:
  source: 28g9bn
  linted: rk4xyd
  text: kubelet 先启动当前容器，再拉取下一个镜像，所以第一个容器已经在运行了。
quiz.phase-with-one.stem:
  source: t8u3be
  linted: nt2rs1
  text: Pod `app` 的第一个容器在运行，第二个容器的镜像还在拉取。`kubectl get pod app -o jsonpath='{.status.phase}'` 会输出什么？
quiz.phase-with-one.options.running:
  source: d6ar3v
  linted: 3uhvzy
  text: Running
quiz.phase-with-one.options.pending:
  source: ltx2yp
  linted: 4vmuoo
  text: Pending
quiz.phase-with-one.explanations.running:
  source: f0suk9
  linted: gu6vyv
  text: 进入 Running 的前提是所有容器都已创建，而第二个容器还不存在。
quiz.phase-with-one.explanations.containercreating:
  source: snc6bg
  linted: 725nz1
  text: ContainerCreating 是容器等待的原因。kubectl 把它显示在 STATUS 列，但它不是阶段。
quiz.phase-with-one.explanations.pending:
  source: iyzqgx
  linted: lxjof9
  text: 最后一个容器创建之前，阶段一直是 Pending，拉取镜像的时间也算在内。
quiz.bad-tag.stem:
  source: rndj6v
  linted: d5sx16
  text: Pod 指定的镜像标签不存在。它的创建过程会卡在哪个阶段？
quiz.bad-tag.options.scheduling:
  source: mpnh3m
  linted: ao39pf
  text: 调度到节点
quiz.bad-tag.options.image:
  source: 4b0k4u
  linted: gj9564
  text: 在节点上拉取镜像
quiz.bad-tag.options.admission:
  source: pycrc2
  linted: lik2ya
  text: API 服务器的准入控制
quiz.bad-tag.explanations.scheduling:
  source: j29ssc
  linted: faeq7g
  text: 调度器不检查镜像是否存在，会照常分配节点。
quiz.bad-tag.explanations.image:
  source: 8yk4e7
  linted: favd39
  text: Pod 会得到节点和地址，随后拉取失败，状态为 ErrImagePull 或 ImagePullBackOff。
quiz.bad-tag.explanations.admission:
  source: y9p0h2
  linted: ux4nho
  text: API 服务器不会访问镜像仓库，会照常存储 Pod。
quiz.cut-watch.stem:
  source: vd8o64
  linted: 6osloa
  text: 唯一的节点与 API 服务器断开了连接，你紧接着创建了一个 Pod。20 秒后，这个 Pod 是什么状态？
quiz.cut-watch.options.bound-only:
  source: 7cym4o
  linted: vnwkak
  text: 已绑定到节点，但没有启动
quiz.cut-watch.options.runs:
  source: c4fjsp
  linted: jzsqf5
  text: 已绑定到节点，正在运行
quiz.cut-watch.options.other-node:
  source: lgjpur
  linted: d0xxzs
  text: 还没有节点，正在等待
quiz.cut-watch.explanations.bound-only:
  source: 46q3wi
  linted: tsrjyb
  text: 节点仍然算作就绪，所以调度器会绑定 Pod。但 kubelet 要重新连上才能知道。
quiz.cut-watch.explanations.runs:
  source: w704kh
  linted: iro1ni
  text: 调度器只写入 API 服务器，所以失联的 kubelet 并不知道有这个 Pod。
quiz.cut-watch.explanations.other-node:
  source: mp0fju
  linted: x3a7g8
  text: 心跳中断满 50 秒之前，节点一直算作就绪，所以调度器仍会使用它。
quiz.over-quota.stem:
  source: 73lxvw
  linted: ecc83l
  text: '某命名空间的 ResourceQuota 设置了 `pods: "0"`。你在其中提交一份 Pod 清单，结果会怎样？'
quiz.over-quota.options.pending:
  source: aa08xk
  linted: t2dwk4
  text: Pod 创建成功，一直是 Pending
quiz.over-quota.options.refused:
  source: i9o4f2
  linted: 3b6q16
  text: 请求失败，返回 Forbidden
quiz.over-quota.options.waits:
  source: fiu08c
  linted: gvrpar
  text: 请求进入队列，稍后处理
quiz.over-quota.explanations.pending:
  source: xcilsk
  linted: 8xqfb7
  text: Pending 是已存储的 Pod 才有的阶段，而这个 Pod 还没存储就被拒绝了。
quiz.over-quota.explanations.refused:
  source: ifotfk
  linted: 81yx8f
  text: 准入控制在存储 Pod 之前检查配额，kubectl 会输出错误“exceeded quota”。
quiz.over-quota.explanations.waits:
  source: voz9gc
  linted: 76z1pn
  text: API 服务器不会保留被拒绝的请求。ReplicaSet 会重试，kubectl 则不会。
quiz.order.stem:
  source: izbr9q
  linted: euzu3e
  text: 把创建 Pod 的这些步骤按顺序排列。
quiz.order.options.started:
  source: 7cs8ck
  linted: z2t1bm
  text: 启动容器
quiz.order.options.pulled:
  source: xbwtv2
  linted: xqlaxm
  text: 拉取镜像
quiz.order.options.ip:
  source: 4vr2zj
  linted: ma23yg
  text: Pod 得到 IP 地址
quiz.order.options.bound:
  source: u9rfnc
  linted: 9e5uno
  text: Pod 绑定到节点
quiz.order.options.stored:
  source: c52va4
  linted: m4ug9l
  text: 存储 Pod
quiz.order.explanations.right:
  source: ir86hl
  linted: ywf9ne
  text: 先存储并绑定 Pod，然后节点创建沙箱并分配地址，再拉取镜像、启动容器。
quiz.order.explanations.wrong:
  source: xwrls1
  linted: nyfdxb
  text: 只有已存储的 Pod 才能绑定。在节点上，沙箱排在镜像和容器之前。
quiz.order.explanations.pod-creation/ip-after-containers:
  source: 8whk4h
  linted: 3ri1n4
  text: 地址属于沙箱，而节点先创建沙箱，再拉取镜像、启动容器。
quiz.gates.stem:
  source: 9y0l6z
  linted: a6ze5h
  text: 把 API 服务器处理 Pod 创建请求的步骤按顺序排列。
quiz.gates.options.stored:
  source: zeznl3
  linted: nvp1nz
  text: 存入 etcd
quiz.gates.options.admission:
  source: xbq7t6
  linted: 469uk9
  text: 准入
quiz.gates.options.authentication:
  source: b5cny1
  linted: 0p5rcy
  text: 认证
quiz.gates.options.authorization:
  source: gt2ux1
  linted: sxdxy1
  text: 鉴权
quiz.gates.explanations.right:
  source: 1fhpcg
  linted: e1iu4l
  text: API 服务器先确认用户身份，再检查权限，然后检查对象，最后才存储。
quiz.gates.explanations.wrong:
  source: m63yqv
  linted: fbaswb
  text: 有什么权限取决于用户是谁，而准入控制只检查已通过鉴权的请求。
quiz.gates.explanations.pod-creation/refused-means-pending:
  source: 1215rm
  linted: wegwvb
  text: 三项检查都在存储之前，所以只要有一项没通过，Pod 就不会存储。
quiz.who-makes-pods.stem:
  source: toh8f5
  linted: yqdimp
  text: 为每一项选出创建它的组件。
quiz.who-makes-pods.options.replica-set:
  source: msfjdw
  linted: skw76n
  text: Deployment 的 ReplicaSet
quiz.who-makes-pods.options.pod-object:
  source: 3gw5ii
  linted: 1mt42e
  text: ReplicaSet 的 Pod 对象
quiz.who-makes-pods.options.binding:
  source: 9cqv8z
  linted: og2k3m
  text: Pod 与节点的绑定
quiz.who-makes-pods.options.container:
  source: 5oaeuz
  linted: hz98fq
  text: 节点上的容器
quiz.who-makes-pods.options.deployment-controller:
  source: otlbxj
  linted: suf5ff
  text: Deployment 控制器
quiz.who-makes-pods.options.replica-set-controller:
  source: loe0h9
  linted: rwpixt
  text: ReplicaSet 控制器
quiz.who-makes-pods.options.scheduler:
  source: h1gujk
  linted: bkwp1l
  text: 调度器
quiz.who-makes-pods.options.kubelet:
  source: tjljlg
  linted: aigift
  text: kubelet（通过运行时）
quiz.who-makes-pods.explanations.right:
  source: bqt3h3
  linted: mbuns7
  text: 每个组件完成一步，并通过监听 API 服务器得知上一步的结果。
quiz.who-makes-pods.explanations.wrong:
  source: 0s0eri
  linted: jkz5rc
  text: Deployment 控制器创建 ReplicaSet，ReplicaSet 控制器创建 Pod，调度器绑定 Pod，kubelet 运行 Pod。
quiz.who-makes-pods.explanations.pod-creation/kubectl-makes-pods:
  source: qpywz4
  linted: 9j1o5v
  text: kubectl 只发送 Deployment，后续步骤都由控制器、调度器和 kubelet 完成。
misconceptions.ip-after-containers.belief:
  source: 93vq38
  linted: fxgief
  text: 容器创建之后，Pod 才得到 IP 地址。
misconceptions.ip-after-containers.truth:
  source: rc2fb4
  linted: pjelk2
  text: 网络插件在创建沙箱时就分配了地址，那时还没有任何应用容器。
misconceptions.all-start-together.belief:
  source: thpra9
  linted: zzutxs
  text: 先创建所有容器，再全部启动。
misconceptions.all-start-together.truth:
  source: 1yjw4n
  linted: mt9hix
  text: 一个容器完成拉取、创建和启动之后，kubelet 才会处理下一个。
misconceptions.scheduler-tells-kubelet.belief:
  source: 79dl6q
  linted: fx4b3w
  text: 调度器会通知节点有新的 Pod。
misconceptions.scheduler-tells-kubelet.truth:
  source: 1tvtoa
  linted: arwoh3
  text: 调度器把绑定写入 API 服务器，kubelet 通过自己的 watch 得知。
misconceptions.kubectl-makes-pods.belief:
  source: eiko8m
  linted: t6acjp
  text: Deployment 的 ReplicaSet 和 Pod 是 kubectl 创建的。
misconceptions.kubectl-makes-pods.truth:
  source: 2jan7s
  linted: t3pkm9
  text: kubectl 只发送 Deployment，ReplicaSet 和 Pod 由控制器创建。
misconceptions.one-container-is-enough.belief:
  source: hqvscg
  linted: clmtvw
  text: 只要有一个容器在运行，Pod 就算 Running，而且已经就绪。
misconceptions.one-container-is-enough.truth:
  source: tjogsi
  linted: it6h02
  text: 所有容器都创建之前，阶段一直是 Pending；所有容器都就绪，Pod 才是 Ready。
misconceptions.status-is-live.belief:
  source: xe0qc0
  linted: l5eud1
  text: 容器一运行，kubectl get pods 就能显示出来。
misconceptions.status-is-live.truth:
  source: xhid9q
  linted: qb7hkz
  text: 状态可能滞后。kubelet 等待耗时很长的拉取时，不会更新状态。
misconceptions.not-running-is-not-scheduled.belief:
  source: 7rmmuj
  linted: chi5v8
  text: Pod 没有运行，就是还没调度。
misconceptions.not-running-is-not-scheduled.truth:
  source: ll1xol
  linted: 9zx65i
  text: 只要 Pod 有了节点，调度就已完成，故障出在那个节点上。
misconceptions.port-must-be-declared.belief:
  source: txq73w
  linted: 0y0zqx
  text: 清单中没有声明的端口是关闭的。
misconceptions.port-must-be-declared.truth:
  source: 1e276s
  linted: p8bqw9
  text: 只要应用在监听，端口声明与否都能访问。
misconceptions.init-in-parallel.belief:
  source: vlgbu4
  linted: xb67og
  text: 多个 Init 容器会同时运行，或者与应用一起运行。
misconceptions.init-in-parallel.truth:
  source: 0jo1o8
  linted: e7qlyx
  text: 除原生边车容器外，Init 容器要逐个运行完毕，应用才会启动。
misconceptions.restart-without-wait.belief:
  source: 46n1gt
  linted: q1nrfn
  text: 容器每次崩溃后都会立即重启。
misconceptions.restart-without-wait.truth:
  source: 86uacs
  linted: 8eotsi
  text: kubelet 会依次等待 10 秒、20 秒、40 秒，以此类推，最长 5 分钟。
misconceptions.server-pushes-work.belief:
  source: bbesf5
  linted: q23cf7
  text: Pod 是控制平面下发给节点的，所以节点一不可达，它马上就知道。
misconceptions.server-pushes-work.truth:
  source: azb65u
  linted: xi2po4
  text: Pod 是 kubelet 自己获取的。心跳中断满 50 秒之前，节点一直算作就绪。
misconceptions.refused-means-pending.belief:
  source: swv6nd
  linted: 31r0ox
  text: 违反配额的 Pod 会以 Pending 状态等待。
misconceptions.refused-means-pending.truth:
  source: 7iasiw
  linted: deidrw
  text: 准入控制会拒绝请求，所以 Pod 根本不会存储。
