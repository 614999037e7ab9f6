own-nodes/task:
  source: a0s7sb
  linted: 7m5pue
  text: |-
    # 把 GPU 节点留给一个团队专用

    G 团队的 Deployment `trainer` 需要节点 `gpu-1` 和 `gpu-2`，但上面正运行着一家书店的 Deployment `shop` 的 Pod。`places.yaml` 中包含这两个 Node 和 `trainer`，修改这个文件，做到：

    - `trainer` 可以在任意一个 GPU 节点上运行，但不能在其他节点上运行，包括以后新增的节点；
    - `shop` 的 Pod 离开 GPU 节点，也不会有新的调度上去。

    点击“**提交配置**”，再用 `kubectl get pods -o wide` 检查。删掉这些 Pod，看看重建的 Pod 去了哪里。在真实集群上要改用 `kubectl taint`，因为提交 Node 清单会替换它的全部污点。
own-nodes/steps.trainer:
  source: if78pl
  linted: j8g4zg
  text: '`trainer` 离不开 GPU，而只有 `gpu-1` 和 `gpu-2` 有 GPU。修改 `places.yaml`，把它限定在这两个节点上，然后点击“**提交配置**”。'
own-nodes/steps.alone, moved-out:
  source: jw050q
  linted: 2mdtsw
  text: 另一个团队的 Deployment `shop` 用不到 GPU，却占着这两个节点。把节点留给 `trainer` 专用：已有的 `shop` Pod 要迁走，新的也不能再进来。
own-nodes/checks.trainer.title:
  source: cckh05
  linted: 9i9sem
  text: trainer 只在 GPU 节点上运行
own-nodes/checks.trainer.proves:
  source: 9wts75
  linted: pmtp2r
  text: 节点选择器把 trainer 限定在 GPU 节点上，容忍度则让它能调度上去。
own-nodes/checks.alone.title:
  source: bjwojg
  linted: ledhp7
  text: shop 的 Pod 不会调度到 GPU 节点上
own-nodes/checks.alone.proves:
  source: zzqjbz
  linted: q72f75
  text: 污点会排斥所有不容忍它的 Pod。
own-nodes/checks.moved-out.title:
  source: ppim0z
  linted: t76et5
  text: shop 现有的 Pod 已离开 GPU 节点
own-nodes/checks.moved-out.proves:
  source: ivytn7
  linted: kvczcn
  text: NoExecute 还会驱逐正在运行的 Pod，而 NoSchedule 只影响新的 Pod。
own-nodes/checks.same-trainer.title:
  source: 9qgsug
  linted: oh177v
  text: trainer 仍有两个副本，容器保持不变
own-nodes/checks.same-trainer.proves:
  source: fhp3oh
  linted: e6s9hq
  text: 这个 Deployment 只有运行位置发生了变化。
own-nodes/messages.trainer/new-node.expected:
  source: n8rg0e
  linted: yl85d0
  text: trainer 只在 GPU 节点上运行
own-nodes/messages.trainer/new-node.observed:
  source: t0qqg4
  linted: 55k8ei
  text: 它也可能运行在新增的无 GPU 节点上
own-nodes/messages.trainer/new-node.happened:
  source: 7lpe1x
  linted: rtx5iq
  text: '`trainer` 可能被调度到没有 GPU 的新节点上。'
own-nodes/messages.trainer/new-node.next:
  source: fr3zvw
  linted: hj5ewo
  text: 查看 `kubectl get deployment trainer -o yaml` 中的调度规则。如果明天新增一个节点，这些规则能排除它吗？
own-nodes/messages.trainer/evicted.expected:
  source: zv7e37
  linted: x60kzm
  text: trainer 一直留在 GPU 节点上
own-nodes/messages.trainer/evicted.observed:
  source: hsc6ez
  linted: uvnjop
  text: 它的容忍度有时间限制
own-nodes/messages.trainer/evicted.happened:
  source: ub71qn
  linted: xazxbc
  text: '`trainer` 对 GPU 节点的容忍有时间限制。'
own-nodes/messages.trainer/evicted.next:
  source: e950g4
  linted: v08ul3
  text: 用 `kubectl describe pods` 查看 trainer Pod 的 Tolerations。它们的有效时间是多久？
own-nodes/messages.trainer.expected:
  source: gx0o2v
  linted: xnfolg
  text: trainer 的两个 Pod 都在 GPU 节点上；这些节点封锁时，则处于 Pending 状态
own-nodes/messages.trainer.observed:
  source: 7gi88m
  linted: eq8w59
  text: '{nodes}。可调度的节点：{open}'
own-nodes/messages.trainer.happened:
  source: yufsl5
  linted: f4uwtw
  text: 只有 {open} 接受 Pod 时，`trainer` 本该在可用的 GPU 节点上运行，没有这样的节点才等待，实际却不是这样。
own-nodes/messages.trainer.next:
  source: ox90s3
  linted: mivyz3
  text: 把 GPU 节点的标签和污点，与 `trainer` 的选择器和容忍度对比一下。
own-nodes/messages.alone.expected:
  source: mtmwhp
  linted: q1uwi2
  text: gpu-1 和 gpu-2 上都没有 shop 的 Pod
own-nodes/messages.alone.observed:
  source: 7gi88m
  linted: eq8w59
  text: '{nodes}。可调度的节点：{open}'
own-nodes/messages.alone.happened:
  source: 9cw09o
  linted: 2r2ex7
  text: '`shop` 仍有 Pod 运行在 GPU 节点上。'
own-nodes/messages.alone.next:
  source: yh8inb
  linted: 5w9r7d
  text: 确认两个 GPU 节点都有污点，而且污点的效果能阻止调度。
own-nodes/messages.moved-out.expected:
  source: 14xara
  linted: s4eftm
  text: 点击“提交配置”后不久，GPU 节点上就没有 shop 的 Pod 了
own-nodes/messages.moved-out.observed:
  source: 7gi88m
  linted: eq8w59
  text: '{nodes}。可调度的节点：{open}'
own-nodes/messages.moved-out.happened:
  source: ttjihl
  linted: ow50ga
  text: 原有的 `shop` Pod 没有全部离开 GPU 节点。
own-nodes/messages.moved-out.next:
  source: khxn2w
  linted: 49d3at
  text: 污点还必须对正在运行的 Pod 生效。参见 `kubectl explain node.spec.taints.effect`。
own-nodes/messages.label-only.expected:
  source: mtmwhp
  linted: q1uwi2
  text: gpu-1 和 gpu-2 上都没有 shop 的 Pod
own-nodes/messages.label-only.observed:
  source: 7gi88m
  linted: eq8w59
  text: '{nodes}。可调度的节点：{open}'
own-nodes/messages.label-only.happened:
  source: 9cw09o
  linted: 2r2ex7
  text: '`shop` 仍有 Pod 运行在 GPU 节点上。'
own-nodes/messages.label-only.next:
  source: jdcoqz
  linted: k5up7u
  text: 查看 `kubectl describe node gpu-1 gpu-2` 中的 Taints 一行。靠什么才能挡住 shop 的 Pod？
own-nodes/messages.taint-only.expected:
  source: gx0o2v
  linted: xnfolg
  text: trainer 的两个 Pod 都在 GPU 节点上；这些节点封锁时，则处于 Pending 状态
own-nodes/messages.taint-only.observed:
  source: 7gi88m
  linted: eq8w59
  text: '{nodes}。可调度的节点：{open}'
own-nodes/messages.taint-only.happened:
  source: yufsl5
  linted: f4uwtw
  text: 只有 {open} 接受 Pod 时，`trainer` 本该在可用的 GPU 节点上运行，没有这样的节点才等待，实际却不是这样。
own-nodes/messages.taint-only.next:
  source: 8l7u12
  linted: 5e7jo0
  text: 容忍度只是允许 Pod 使用某个节点。怎样才能让 `trainer` 不去普通节点？
own-nodes/messages.stays.expected:
  source: 14xara
  linted: s4eftm
  text: 点击“提交配置”后不久，GPU 节点上就没有 shop 的 Pod 了
own-nodes/messages.stays.observed:
  source: 7gi88m
  linted: eq8w59
  text: '{nodes}。可调度的节点：{open}'
own-nodes/messages.stays.happened:
  source: ttjihl
  linted: ow50ga
  text: 原有的 `shop` Pod 没有全部离开 GPU 节点。
own-nodes/messages.stays.next:
  source: c3quzp
  linted: j9issy
  text: 对照 `kubectl explain node.spec.taints.effect`，查看 `kubectl describe node gpu-1` 中污点的效果。它对正在运行的 Pod 有什么作用？
own-nodes/messages.same-trainer.expected:
  source: zcsxtz
  linted: b1ontc
  text: Deployment trainer 保持原来的 2 个副本和镜像
own-nodes/messages.same-trainer.happened:
  source: vnt61j
  linted: y0y61f
  text: 改动超出了调度设置：{what}。
own-nodes/messages.same-trainer.next:
  source: h9s29j
  linted: 7m0zhc
  text: 撤销这处改动，只修改控制运行位置的字段。
own-nodes/story.round-0:
  source: l6a701
  linted: 5sz8hl
  text: 重建所有 Pod
own-nodes/story.round-1:
  source: ohn2rv
  linted: frk1sy
  text: 封锁 GPU 节点，并重建所有 Pod
own-nodes/story.round-2:
  source: enmoiq
  linted: tjkauy
  text: 封锁除 gpu-1 以外的所有节点，并重建所有 Pod
own-nodes/story.round-3:
  source: 1ypsyk
  linted: 8ych64
  text: 封锁除 gpu-2 以外的所有节点，并重建所有 Pod
own-nodes/story.PodAssumed:
  source: bznhyc
  linted: xkd0an
  text: '{object} 分配到了 {node}'
own-nodes/hints.0:
  source: p4dea8
  linted: cual01
  text: 需要两种机制：一种把 trainer 限定在 GPU 节点上，另一种把其他 Pod 挡在外面。
own-nodes/hints.1:
  source: 18x7dy
  linted: uavu6n
  text: 给两个节点都加上标签和污点，给 trainer 的 Pod 模板加上 nodeSelector 和容忍度。是否驱逐正在运行的 Pod，取决于污点的效果。
own-nodes/hints.2:
  source: tzgyfu
  linted: 8kwzd2
  text: '在每个 Node 上设置标签 `gpu: present` 和 `spec.taints: [{ key: gpu, value: present, effect: NoExecute }]`。在 Pod 模板中设置 `nodeSelector: { gpu: present }` 和 `tolerations: [{ key: gpu, operator: Exists }]`。'
own-nodes/simplified.0:
  source: c2w3q9
  linted: 5eutef
  text: 模拟器里没有 GPU，本实验只检查 Pod 运行在哪里。
repair-a-policy/task:
  source: tx2tvz
  linted: tqsbfl
  text: |-
    # 修复放行有误的策略

    一家书店运行在命名空间 `shop` 中。它的 Pod `api` 在 8080 端口提供应用（对应其 Service 的 80 端口），在 9090 端口提供指标，在 7000 端口提供调试控制台。按现在的策略，前端的请求会超时，而 `monitoring` 中的 `grafana` 却能打开控制台。

    修正 `policy.yaml`，让带 `app: api` 标签的 Pod **只**接受以下连接：

    - `shop` 中的 `app: frontend` 访问应用；
    - `monitoring` 中的 `app: prometheus` 访问指标。

    点击“**提交配置**”，然后用 `kubectl exec -n NAMESPACE POD -- nc -zv -w 1 ADDRESS PORT` 测试。
repair-a-policy/steps.frontend:
  source: 23j9wf
  linted: 4juxcm
  text: |-
    自从给 `api` 加了 NetworkPolicy，前端访问它就一直超时。改正 `policy.yaml` 中的错误，然后点击“**提交配置**”。

    `kubectl describe service api -n shop`
repair-a-policy/steps.nothing-else, still-open:
  source: yf3u8o
  linted: sjnj0e
  text: '这条策略还放得太宽：`grafana` 能打开调试控制台。除前端外，只允许 `monitoring` 中的 `app: prometheus` 访问 9090 端口的指标。'
repair-a-policy/checks.frontend.title:
  source: jt5a1l
  linted: vdumzq
  text: 前端能通过 Service 访问应用
repair-a-policy/checks.frontend.proves:
  source: cmbazf
  linted: jols07
  text: 策略检查数据包时，Service 的地址和端口已经转换过了。
repair-a-policy/checks.nothing-else.title:
  source: j7yvkl
  linted: swqwym
  text: 其他连向 api 的连接都被丢弃
repair-a-policy/checks.nothing-else.proves:
  source: ak965n
  linted: a41vyz
  text: 多个对端之间是“或”的关系，不写端口的规则允许所有端口。
repair-a-policy/checks.still-open.title:
  source: ug62fp
  linted: 6rtiwj
  text: Prometheus 能读取指标，且策略既不限制出站连接，也不限制 shop 中的其他 Pod
repair-a-policy/checks.still-open.proves:
  source: xyqan0
  linted: fey024
  text: 策略只影响它选中的 Pod。
repair-a-policy/messages.nothing-else/console.expected:
  source: 0jemzw
  linted: biv5vr
  text: 前端连不上 7000 端口
repair-a-policy/messages.nothing-else/console.observed:
  source: qmgxje
  linted: wpwf4g
  text: 连接成功
repair-a-policy/messages.nothing-else/console.happened:
  source: dxgng5
  linted: jcn4c9
  text: 现在前端也能打开 7000 端口上的调试控制台了。
repair-a-policy/messages.nothing-else/console.next:
  source: 6187ds
  linted: hnrdzv
  text: 策略要继续选中 `api`，前端那条规则只放行应用监听的端口。
repair-a-policy/messages.still-open/egress.expected:
  source: 2ognop
  linted: 9zh4b4
  text: 出站连接仍不受限制
repair-a-policy/messages.still-open/egress.happened:
  source: kihetn
  linted: qu2tsu
  text: 策略把出站连接也拦住了。
repair-a-policy/messages.still-open/egress.next:
  source: 93jow2
  linted: 9nc008
  text: 查看 `kubectl describe networkpolicy api -n shop` 的最后几行。这个策略影响哪些方向？
repair-a-policy/messages.frontend.expected:
  source: c5o12g
  linted: w0oiud
  text: 前端 Pod 能连接 Service `api`
repair-a-policy/messages.frontend.happened:
  source: og8tzn
  linted: 4rts7g
  text: 有前端 Pod 连不上应用。
repair-a-policy/messages.frontend.next:
  source: qqsedt
  linted: lp2f2n
  text: 借助 `kubectl describe networkpolicy,service api -n shop` 追踪请求。它到达 Pod 时是什么样的？
repair-a-policy/messages.nothing-else/peers.expected:
  source: uaum6s
  linted: lvpfau
  text: 只放行这两种客户端
repair-a-policy/messages.nothing-else/peers.happened:
  source: q41i0k
  linted: iba9so
  text: 加入测试 Pod 后，{found}。
repair-a-policy/messages.nothing-else/peers.next:
  source: h3dwqm
  linted: t53znk
  text: 数一数 `kubectl describe networkpolicy api -n shop` 中有几行 `From:`，每一行都是独立的对端。是哪一个放行了这个客户端？
repair-a-policy/messages.nothing-else/ports.expected:
  source: 1szmcb
  linted: jqgv3h
  text: 每种客户端只能访问各自的端口
repair-a-policy/messages.nothing-else/ports.happened:
  source: q41i0k
  linted: iba9so
  text: 加入测试 Pod 后，{found}。
repair-a-policy/messages.nothing-else/ports.next:
  source: uh54fz
  linted: ujmfak
  text: 逐行查看 `kubectl describe networkpolicy api -n shop` 中的 `To Port`。是哪条规则放行了这个端口？
repair-a-policy/messages.still-open/metrics.expected:
  source: qffzcy
  linted: fxdk0m
  text: Prometheus 能读取指标
repair-a-policy/messages.still-open/metrics.happened:
  source: 0ptshp
  linted: o2fh08
  text: 有 Prometheus Pod 读不到 9090 端口的指标。
repair-a-policy/messages.still-open/metrics.next:
  source: zfmhkr
  linted: clc43f
  text: 把 `kubectl describe networkpolicy api -n shop` 中的对端和端口，与 `kubectl get pods -n monitoring --show-labels` 的输出对比一下。
repair-a-policy/messages.still-open/neighbors.expected:
  source: 32uysc
  linted: 46pqkg
  text: '`shop` 中的其他 Pod 仍不受限制'
repair-a-policy/messages.still-open/neighbors.happened:
  source: snghsh
  linted: qvetqt
  text: 策略还拦住了发往 `shop` 中其他 Pod 的连接。
repair-a-policy/messages.still-open/neighbors.next:
  source: jek8jc
  linted: jw1y1k
  text: 把 `kubectl describe networkpolicy api -n shop` 中的第一个 `PodSelector`，与 `kubectl get pods -n shop --show-labels` 的输出对比一下。
repair-a-policy/facts.port:
  source: v74nod
  linted: ohe9g2
  text: Service `api` 把自己的端口 80 转发到 Pod 的端口 8080。
repair-a-policy/hints.0:
  source: j5heck
  linted: cohvx4
  text: 从 `kubectl describe networkpolicy api -n shop` 可以看到 Kubernetes 是如何理解这个文件的。对照任务，检查每条规则的端口和对端。
repair-a-policy/hints.1:
  source: io9f5d
  linted: bbbq5s
  text: 一共有三处错误：有个端口写成了 Service 的端口，有条短横线把一个对端拆成了两个，还有条规则没写端口。
repair-a-policy/hints.2:
  source: guzypr
  linted: k2bt1c
  text: 把端口 80 改为 8080，去掉最后一个 `podSelector` 前面的短横线，再给第二条规则加上 `ports`，端口为 9090。
repair-a-policy/simplified.0:
  source: jxinr4
  linted: ke7ft8
  text: 监听这些端口的是 `nc -lk` 进程，它们能接受连接，但不支持 HTTP。
two-teams/task:
  source: wj1xzm
  linted: 6q7uxa
  text: |-
    # 在一个集群中隔离两个团队

    为新租户编写模板。**为 red 团队补全 `team.yaml`**，点击“**提交配置**”时，会按同一份模板为 blue 也创建一套。

    1. 用户 `lead@team-red` 可以在该命名空间中创建 Deployment、删除 Pod、读取 Secret，但不能访问命名空间之外的资源，也不能解除配额。
    2. 团队的 Pod 总共可以申请 4 个 CPU，而且不必写明请求值。
    3. 特权容器会被拒绝，但普通的 nginx 可以创建。
    4. 除 DNS 外，任何连接都不能进出该命名空间。

    可以用 `kubectl auth can-i --as=lead@team-red` 和 `kubectl run` 测试，并让 `apps.yaml` 中的 Pod 互相发送请求。
two-teams/steps.rights:
  source: nf26ls
  linted: bxkp4q
  text: 两个团队要入驻集群，点击“**提交配置**”会为红队安装 `team.yaml`，并给蓝队复制一份。先授权用户 `lead@team-red` 在 `team-red` 内创建 Deployment、删除 Pod 和读取 Secret。
two-teams/steps.quota:
  source: nakg5q
  linted: 9ulqwm
  text: 一个团队就可能占满整个集群。把它的请求总量限制为 4 个 CPU，注意它有很多 Pod 没有声明请求。
two-teams/steps.privileged:
  source: hvdv25
  linted: y5xmd1
  text: 特权容器可以控制共用的节点。在命名空间上禁止这类容器。
two-teams/steps.apart, alive:
  source: zjpzox
  linted: j31hzm
  text: 红队仍能访问蓝队的 Pod。把命名空间的入站和出站都封住，只保留内部互访和 DNS。
two-teams/checks.rights.title:
  source: ozngj8
  linted: zpob6z
  text: 每位负责人只能访问自己的命名空间
two-teams/checks.rights.proves:
  source: n9s9jz
  linted: eg6l1h
  text: RoleBinding 只在一个命名空间内授权，即使它引用的是 ClusterRole。
two-teams/checks.quota.title:
  source: 5zgxnw
  linted: gbblf9
  text: 每个团队最多可以申请 4 个 CPU
two-teams/checks.quota.proves:
  source: af569w
  linted: byznnj
  text: ResourceQuota 统计资源请求，没写请求值的由 LimitRange 补上。
two-teams/checks.privileged.title:
  source: 8q889m
  linted: f8rs7d
  text: 特权容器会被拒绝
two-teams/checks.privileged.proves:
  source: 2yiaay
  linted: lqj4hr
  text: Pod 安全准入按命名空间标签中指定的级别执行。
two-teams/checks.apart.title:
  source: glpgfz
  linted: kvhix6
  text: 与团队外部的连接会被拦截
two-teams/checks.apart.proves:
  source: f9dg77
  linted: e0ecww
  text: Pod 一旦被策略隔离，就只有规则允许的连接才能通过。
two-teams/checks.alive.title:
  source: e2yzfa
  linted: g6a9w0
  text: 团队现有和以后的 Pod 能在任意 TCP 或 UDP 端口上互连，用 Service 域名也能连通
two-teams/checks.alive.proves:
  source: nglmqe
  linted: jh8yh7
  text: 命名空间隔离之后，需要为内部的 Pod 和 DNS 配置放行规则。
two-teams/messages.alive/any.expected:
  source: pwo4rj
  linted: 7e4srx
  text: 同一团队的所有 Pod 都能互相访问
two-teams/messages.alive/any.happened:
  source: gk4jvb
  linted: wen67p
  text: 团队内部的一些连接会被拦住。
two-teams/messages.alive/any.next:
  source: l3j4ne
  linted: bxrucj
  text: 查看 `kubectl describe networkpolicy -n team-red`。如果新 Pod 的标签和端口都不一样，它在两个方向上都能匹配到规则吗？
two-teams/messages.apart/any.expected:
  source: alpahr
  linted: auxjv7
  text: 没有连接能跨越团队的边界
two-teams/messages.apart/any.happened:
  source: zp2xnq
  linted: hkt5ot
  text: 仍有一些连接能越过团队边界。
two-teams/messages.apart/any.next:
  source: 6xpknv
  linted: pxp1ot
  text: 查看 `kubectl describe networkpolicy -n team-red`。策略是否选中了所有 Pod？有没有哪条规则允许任意对端？
two-teams/messages.quota/total.expected:
  source: ms2z80
  linted: 0ajzyq
  text: '{team} 中的 Pod 总共不能超过 4 个 CPU'
two-teams/messages.quota/total.observed:
  source: ggwqts
  linted: 9grjvl
  text: 分别申请 3 个和 2 个 CPU 的两个 Pod 都创建成功了
two-teams/messages.quota/total.happened:
  source: no7x7h
  linted: l562kf
  text: '`{team}` 接受了两个合计请求 5 个 CPU 的 Pod。'
two-teams/messages.quota/total.next:
  source: k2c829
  linted: bhpdqn
  text: 执行 `kubectl describe quota -n {team}`。资源请求的总和有没有受到限制？
two-teams/messages.rights/limits.expected:
  source: fxcx0s
  linted: cjpnj2
  text: 负责人不能修改团队的 ResourceQuota 或 Namespace
two-teams/messages.rights/limits.happened:
  source: wm7a3k
  linted: ed05x7
  text: 团队可以解除自己的限制。
two-teams/messages.rights/limits.next:
  source: fbmbps
  linted: a47bnq
  text: 执行 `kubectl auth can-i --list -n team-red --as=lead@team-red`，找找有没有能修改配额、Namespace 或角色绑定的权限。
two-teams/messages.rights.expected:
  source: lbcogk
  linted: qopttd
  text: lead@{team} 可以在 {team} 中创建 Deployment、删除 Pod、读取 Secret
two-teams/messages.rights.observed:
  source: f7gayu
  linted: xldtqi
  text: 其中至少一项被拒绝
two-teams/messages.rights.happened:
  source: fv0j3t
  linted: frfp6t
  text: '`lead@{team}` 的三项操作中至少有一项被拒绝。'
two-teams/messages.rights.next:
  source: elfjrj
  linted: 4yjcqg
  text: 运行 `kubectl auth can-i --list -n {team} --as=lead@{team}`。有没有绑定把合适的角色授予这个用户？
two-teams/messages.rights/others.expected:
  source: 7pchcs
  linted: nwcwll
  text: 负责人和团队的 ServiceAccount 在自己的命名空间之外没有权限
two-teams/messages.rights/others.happened:
  source: n8kxj6
  linted: n0oi0u
  text: 负责人或团队的 ServiceAccount 拥有命名空间之外的权限。
two-teams/messages.rights/others.next:
  source: llmtsi
  linted: lwrqn2
  text: 执行 `kubectl auth can-i --list -n default --as=lead@team-red`。哪种绑定在那里也会生效？
two-teams/messages.quota.expected:
  source: xdwoct
  linted: apuccl
  text: 在 {team} 中申请 4001m CPU 的 Pod 被拒绝
two-teams/messages.quota.observed:
  source: t10php
  linted: u2palh
  text: 创建成功了
two-teams/messages.quota.happened:
  source: b3yleu
  linted: r2k1ph
  text: '`{team}` 接受了请求超过 4 个 CPU 的 Pod。'
two-teams/messages.quota.next:
  source: kgk2rt
  linted: teyf7o
  text: 执行 `kubectl describe quota -n {team}`，查看 CPU 请求值的 Hard 列。
two-teams/messages.quota/plain.expected:
  source: 1w1bvj
  linted: 2so0zw
  text: 不写 CPU 请求值的普通 Pod 能在 {team} 中创建
two-teams/messages.quota/plain.observed:
  source: u6v72z
  linted: s21gy0
  text: 被拒绝了
two-teams/messages.quota/plain.happened:
  source: m3mfkm
  linted: md9b66
  text: '`{team}` 拒绝了普通的 nginx Pod。'
two-teams/messages.quota/plain.next:
  source: w1i6wg
  linted: o6wp27
  text: 执行 `kubectl run plain -n {team} --image=nginx:1.27`。错误信息会指出是哪条规则拒绝了它。
two-teams/messages.quota/tight.expected:
  source: c7skju
  linted: fgfg2l
  text: 申请 4 个 CPU 的 Pod 能在 {team} 中创建
two-teams/messages.quota/tight.observed:
  source: u6v72z
  linted: s21gy0
  text: 被拒绝了
two-teams/messages.quota/tight.happened:
  source: qr24wc
  linted: vgqgg2
  text: '`{team}` 拒绝了正好请求 4 个 CPU 的 Pod。'
two-teams/messages.quota/tight.next:
  source: 9yjbev
  linted: 7bpl71
  text: 配额或 LimitRange 太严了。检查 `kubectl describe quota -n {team}`，允许申请 4 个 CPU。
two-teams/messages.privileged.expected:
  source: athmql
  linted: f2s5gb
  text: '{team} 中的特权 Pod 被拒绝'
two-teams/messages.privileged.observed:
  source: t10php
  linted: u2palh
  text: 创建成功了
two-teams/messages.privileged.happened:
  source: 5onjfv
  linted: 4fc0fl
  text: '`{team}` 接受了特权 Pod。'
two-teams/messages.privileged.next:
  source: gniuvp
  linted: atcr5i
  text: 执行 `kubectl get namespace {team} --show-labels`。它强制执行的是哪个 Pod 安全级别？
two-teams/messages.apart.expected:
  source: 1hr27b
  linted: ccwlou
  text: '{team} 无法连接 {other} 中的 web'
two-teams/messages.apart.observed:
  source: bxarkx
  linted: omkfr1
  text: 连接成功了
two-teams/messages.apart.happened:
  source: 707vbx
  linted: xq79eb
  text: '`{team}` 中的 Pod 连上了 `{other}` 中的 `web`。'
two-teams/messages.apart.next:
  source: e1xawt
  linted: gbyya0
  text: 查看 `kubectl describe networkpolicy -n {team}`。策略选中了哪些 Pod、哪些方向？是哪条规则放行了另一个团队？
two-teams/messages.apart/visitor.expected:
  source: kzg8y8
  linted: rho5kb
  text: visitor 无法连接 {team} 中的 web
two-teams/messages.apart/visitor.observed:
  source: bxarkx
  linted: omkfr1
  text: 连接成功了
two-teams/messages.apart/visitor.happened:
  source: b2naea
  linted: eyxvot
  text: '`default` 中的 Pod 连上了 `{team}` 中的 `web`。'
two-teams/messages.apart/visitor.next:
  source: deuied
  linted: ypzw81
  text: 查看 `kubectl describe networkpolicy -n {team}`。策略对入站方向生效吗？在这个方向上允许哪些对端？
two-teams/messages.apart/outside.expected:
  source: nmzn9l
  linted: qcbxx8
  text: '{team} 无法连接 203.0.113.7'
two-teams/messages.apart/outside.observed:
  source: bxarkx
  linted: omkfr1
  text: 连接成功了
two-teams/messages.apart/outside.happened:
  source: 7ez3yg
  linted: i2tm2j
  text: '`{team}` 中的 Pod 连上了集群外的 203.0.113.7。'
two-teams/messages.apart/outside.next:
  source: oyiut6
  linted: xecmdt
  text: 查看 `kubectl describe networkpolicy -n {team}`。策略对出站方向生效吗？在这个方向上允许哪些对端？
two-teams/messages.alive.expected:
  source: 6i71bn
  linted: 6doxws
  text: 在 {team} 中，client 能访问 http://web
two-teams/messages.alive.observed:
  source: mlbwov
  linted: 5xdg0y
  text: 没有响应
two-teams/messages.alive.happened:
  source: vukr46
  linted: s5q40t
  text: 在 `{team}` 中，`client` 访问 `http://web` 没有得到响应。
two-teams/messages.alive.next:
  source: yqrzuj
  linted: hmz3h9
  text: 查看 `kubectl describe networkpolicy -n {team}`。客户端的出站和服务端的入站都要放行这个请求。
two-teams/messages.alive/names.expected:
  source: 6i71bn
  linted: 6doxws
  text: 在 {team} 中，client 能访问 http://web
two-teams/messages.alive/names.observed:
  source: xphxz8
  linted: g30kb4
  text: 用 IP 地址能通，但域名解析失败
two-teams/messages.alive/names.happened:
  source: gtfy7k
  linted: i02qqw
  text: 在 `{team}` 中，`client` 能通过地址访问 `web`，通过名称却不行。
two-teams/messages.alive/names.next:
  source: 3uryaj
  linted: 9n6n6o
  text: 它的 DNS 查询要发往 `kube-system` 的 53 端口。哪条出站规则放行了它们？
two-teams/story.PacketDropped:
  source: 6iso65
  linted: a0aqln
  text: 从 {from} 发往 {to} 的数据包被丢弃，相关策略：{policies}
two-teams/hints.0:
  source: dtyvun
  linted: uamdzs
  text: 四项要求逐个完成。它们分别涉及 RBAC、配额、Pod 安全和网络。
two-teams/hints.1:
  source: qtnkze
  linted: 1x4z51
  text: 需要 RoleBinding、ResourceQuota、LimitRange、Namespace 上的一个标签，以及同时管两个方向的 NetworkPolicy。把各个对象都放在命名空间 team-red 中，用 `---` 分隔。
two-teams/hints.2:
  source: drz5cu
  linted: vb5x0c
  text: '策略需要 `podSelector: {}`，policyTypes 两个方向都要写。允许来自 `podSelector: {}` 的入站连接、发往 `podSelector: {}` 的出站连接，以及发往 kube-system 53 端口的出站连接。'
two-teams/simplified.0:
  source: hvk223
  linted: nqy5zs
  text: 模拟的网络插件执行标准的 NetworkPolicy，不含 Calico 或 Cilium 的扩展。
quiz.two-namespaces.stem:
  source: 7ztgvt
  linted: kf7dkq
  text: 集群里有 `red` 和 `blue` 两个命名空间，没有任何 NetworkPolicy。`red` 中的 Pod 能通过 `http://web.blue` 访问那个 Service 吗？
quiz.two-namespaces.options.no:
  source: 0vpi0h
  linted: e1enwf
  text: 不能，跨命名空间无法访问
quiz.two-namespaces.options.yes:
  source: 90jjlh
  linted: md0cvj
  text: 能，在哪个节点上都行
quiz.two-namespaces.options.same-node:
  source: uhekhc
  linted: 2yi6b4
  text: 只有 Pod 在同一节点上才能
quiz.two-namespaces.explanations.no:
  source: bx22gu
  linted: 8pxr31
  text: 命名空间限定的是 API 中名称和权限的范围，对数据包没有影响。
quiz.two-namespaces.explanations.yes:
  source: k9t4nu
  linted: tx0m37
  text: 只要没有被 NetworkPolicy 隔离，所有 Pod 都能互相访问，与命名空间无关。
quiz.two-namespaces.explanations.same-node:
  source: 7p283y
  linted: axrhqg
  text: Pod 网络连通了所有节点，所以 Pod 之间能否通信与运行位置无关。
quiz.ignored.stem:
  source: urwyw3
  linted: nuiwl0
  text: 你的网络插件不支持 NetworkPolicy。你创建了一个策略，拒绝 `web` 的所有入站连接。这个策略会怎样？
quiz.ignored.options.nothing:
  source: whff57
  linted: 5sqprp
  text: 保存成功，但不起作用
quiz.ignored.options.refused:
  source: h05j6c
  linted: 49rmst
  text: 被 API 服务器拒绝
quiz.ignored.options.closed:
  source: 6w8y2y
  linted: 8a64ju
  text: 由 API 服务器执行
quiz.ignored.explanations.nothing:
  source: m0mt43
  linted: 0chijc
  text: 只要策略合法，API 服务器就会保存；但没有支持它的插件，策略就得不到执行。
quiz.ignored.explanations.refused:
  source: b82m9g
  linted: nbyewn
  text: API 服务器并不知道插件支持什么，所以会接受这个合法的对象。
quiz.ignored.explanations.closed:
  source: zk8qqw
  linted: qbhtqs
  text: Pod 之间的数据包不经过 API 服务器，所以只有插件才能丢弃它们。
quiz.two-policies.stem:
  source: 5l41a7
  linted: 4ootih
  text: 有两个策略都选中了 `blue` 中的所有 Pod：`closed` 不允许任何入站连接，`open` 允许来自所有命名空间的入站连接。来自 `red` 的连接会怎样？
quiz.two-policies.options.closed:
  source: qvszmt
  linted: 6p0y4o
  text: 被拦截，因为更严格的策略优先
quiz.two-policies.options.newest:
  source: b2uxmj
  linted: i1yjlj
  text: 取决于哪个策略创建得更晚
quiz.two-policies.options.open:
  source: 9ikyd6
  linted: 9if5kr
  text: 放行，因为有一个策略允许
quiz.two-policies.explanations.closed:
  source: lghkd4
  linted: jkm1ly
  text: 策略里没有拒绝规则，所以什么都不允许的策略，并不会抵消别的策略。
quiz.two-policies.explanations.newest:
  source: v2lgsr
  linted: nereqh
  text: 策略不分先后，也没有优先级。选中这个 Pod 的所有策略，其规则会合并在一起。
quiz.two-policies.explanations.open:
  source: 7zk7pk
  linted: 4nxar7
  text: 策略的效果是叠加的，任何一个策略中有一条规则匹配，连接就能通过。
quiz.no-way-out.stem:
  source: midr46
  linted: 9t6keo
  text: '`red` 中唯一的策略只允许发往 `blue` 中 Pod 的出站连接。`red` 中的 Pod 请求 `http://web.blue` 时会怎样？'
quiz.no-way-out.options.reached:
  source: x1hme2
  linted: or0ov0
  text: 收到 web 返回的页面
quiz.no-way-out.options.no-name:
  source: t36vep
  linted: vexxmw
  text: 域名解析失败
quiz.no-way-out.options.nothing:
  source: wnzsgz
  linted: wme430
  text: 域名解析成功，随后超时
quiz.no-way-out.explanations.reached:
  source: eje9pd
  linted: jf93h2
  text: 到 web 的连接是允许的，但 Pod 得先解析域名，而这次查询被拦截了。
quiz.no-way-out.explanations.no-name:
  source: gm5096
  linted: ae1ymv
  text: DNS 服务器运行在 kube-system 中，所以策略还要允许发往那里 53 端口的出站流量。
quiz.no-way-out.explanations.nothing:
  source: kvwsyt
  linted: 2r7hk0
  text: 策略拦截的是 DNS 查询，直接连接 web 的 IP 地址反而能通。
quiz.plain-pod.stem:
  source: ys29p4
  linted: wjy9bs
  text: 一个空的命名空间里有 ResourceQuota，`requests.cpu` 为 4，但没有 LimitRange。你创建了一个 Pod，既没写 CPU 请求值，也没写 CPU 限制。它会怎样？
quiz.plain-pod.options.refused:
  source: fikr1b
  linted: ow2w5c
  text: 创建时就被拒绝
quiz.plain-pod.options.starts:
  source: 79yz1e
  linted: 0ths8s
  text: 正常启动，按零计入配额
quiz.plain-pod.options.waits:
  source: na42ow
  linted: nx3062
  text: 创建成功，但一直处于 Pending 状态
quiz.plain-pod.explanations.refused:
  source: np2xv2
  linted: j5fi7r
  text: 有了这个配额，每个容器都必须有 CPU 请求值。可以用 LimitRange 提供默认值。
quiz.plain-pod.explanations.starts:
  source: 2128nu
  linted: t15ut3
  text: 那样的话，任何 Pod 都能绕过配额，所以 API 服务器要求必须有请求值。
quiz.plain-pod.explanations.waits:
  source: s2srd7
  linted: nknkyx
  text: 配额是在准入阶段检查的，所以这个 Pod 根本不会保存，也到不了调度器。
quiz.shared-role.stem:
  source: 5ohju3
  linted: th6uho
  text: '`blue` 中的一个 RoleBinding 把 ClusterRole `team` 授予了 Ben。另一个团队的管理员删除了这个 ClusterRole。Ben 由此获得的权限会怎样？'
quiz.shared-role.options.keeps:
  source: kp99rz
  linted: yr73g4
  text: 只要绑定还在，就一直保留
quiz.shared-role.options.loses:
  source: oizo16
  linted: yoa0o2
  text: 立即失效
quiz.shared-role.options.copy:
  source: 8l2is4
  linted: hnw9ra
  text: 保留到他下次登录
quiz.shared-role.explanations.keeps:
  source: 22655j
  linted: qpyxwu
  text: 绑定只是引用角色，角色没了，绑定就不再授予任何权限。
quiz.shared-role.explanations.loses:
  source: h8jl94
  linted: qg23ia
  text: ClusterRole 是整个集群共用的，删除它会影响所有引用它的绑定。
quiz.shared-role.explanations.copy:
  source: x4mmok
  linted: z9fovb
  text: API 服务器对每个请求单独鉴权，不会保留之前登录时的权限。
quiz.selector.stem:
  source: 9qe4vi
  linted: w7zknv
  text: red 团队的 Pod 通过标签 `team=red` 选择 `worker-1`。这个节点没有污点，也是唯一还有空闲容量的节点。其他团队不带选择器的 Pod 会怎样？
quiz.selector.options.waits:
  source: wuwfgr
  linted: p0gk5t
  text: 一直处于 Pending 状态，因为节点已预留
quiz.selector.options.evicts:
  source: 4ui402
  linted: u37k1z
  text: 先运行着，直到 red 需要这些容量
quiz.selector.options.runs:
  source: 4l6aug
  linted: ketxt4
  text: 和其他 Pod 一样在上面运行
quiz.selector.explanations.waits:
  source: 91aqkd
  linted: pxzeva
  text: 标签只对选择它的 Pod 有意义，起不到预留节点的作用。
quiz.selector.explanations.evicts:
  source: nnvysz
  linted: 4biag4
  text: 标签不会引发驱逐。要驱逐，得有更高的优先级或 NoExecute 污点。
quiz.selector.explanations.runs:
  source: jozfmx
  linted: zjjqz1
  text: 节点并不排斥这个 Pod。预留节点需要污点，再给本团队的 Pod 加上容忍度。
quiz.scheduler.stem:
  source: pi18cj
  linted: z65sx1
  text: 在租户隔离中，调度器负责哪一部分？
quiz.scheduler.options.nodes:
  source: 1rdec5
  linted: dab8ta
  text: 租户的 Pod 运行在哪些节点上
quiz.scheduler.options.all:
  source: 5dyfat
  linted: a1wjcz
  text: 从站点到容器的所有边界
quiz.scheduler.options.quotas:
  source: rvdznj
  linted: lhl1vp
  text: 租户的配额和网络连接
quiz.scheduler.explanations.nodes:
  source: dufqky
  linted: ni148n
  text: 调度器根据污点、亲和性和拓扑分布约束，按节点、机架或可用区把 Pod 分开。
quiz.scheduler.explanations.all:
  source: wfwl5v
  linted: ruqmh1
  text: 调度器只负责选节点。权限、网络策略和内存限制由其他组件执行。
quiz.scheduler.explanations.quotas:
  source: tx8erd
  linted: 8csxgx
  text: 配额由 API 服务器执行，连接规则由网络插件执行。
quiz.exploit.stem:
  source: d0ptd1
  linted: qgx101
  text: 你必须运行一段不可信的代码，它可能会利用内核漏洞。哪种做法最能保护同一节点上的其他 Pod？
quiz.exploit.options.limits:
  source: pz8g8a
  linted: x1f1jv
  text: 严格限制它的 CPU 和内存
quiz.exploit.options.sandbox:
  source: nc62zx
  linted: 9gx4sm
  text: 使用基于虚拟机的 RuntimeClass
quiz.exploit.options.namespace:
  source: qg56i1
  linted: zbrin8
  text: 使用独立的命名空间加 NetworkPolicy
quiz.exploit.explanations.limits:
  source: r9gg87
  linted: a64ysl
  text: 这些限制是内核执行的，代码一旦控制了内核，就能解除限制。
quiz.exploit.explanations.sandbox:
  source: m06jfn
  linted: wafdbe
  text: 这样 Pod 就有了自己的内核，即使攻破它，也控制不了节点的内核。
quiz.exploit.explanations.namespace:
  source: 6l9yec
  linted: fforcf
  text: 这个 Pod 仍然共享节点的内核，而利用内核漏洞可以把这两者都绕过。
quiz.official.stem:
  source: tzznnl
  linted: cpve60
  text: 有同事认为，隔离是层层嵌套的，所以两个团队既然在不同的命名空间，就一定也在不同的节点上。这种说法对吗？
quiz.official.options.documentation:
  source: qe16ua
  linted: 3m4vwa
  text: 对，每一层隔离都包含它下面的各层
quiz.official.options.api:
  source: exzwon
  linted: i5flv8
  text: 对，API 会把每个节点分给一个命名空间
quiz.official.options.ours:
  source: 24x1z9
  linted: 59g4zb
  text: 不对，每种机制都要单独配置
quiz.official.explanations.documentation:
  source: 3bw21e
  linted: hrvr60
  text: Kubernetes 没有定义这样的层级。一个节点上运行着许多命名空间的 Pod，它们都共享该节点的内核。
quiz.official.explanations.api:
  source: 6x0zwm
  linted: 06hlst
  text: Node 不属于任何命名空间，所以调度器可以把任何命名空间的 Pod 放上去。
quiz.official.explanations.ours:
  source: sv3ucm
  linted: oxpoai
  text: 命名空间和节点是相互交叉的。要把两个团队的节点分开，还需要污点和节点选择器。
quiz.privileged-deployment.stem:
  source: sdq78r
  linted: 0sndo3
  text: 某个命名空间强制执行 Pod 安全级别 `baseline`。你在其中创建了一个 Deployment，它使用特权容器。结果会怎样？
quiz.privileged-deployment.options.refused:
  source: q2axwl
  linted: 49yxpk
  text: API 服务器拒绝这个 Deployment
quiz.privileged-deployment.options.no-pods:
  source: xao9uf
  linted: fqb81x
  text: 它保存成功，但始终没有 Pod
quiz.privileged-deployment.options.stripped:
  source: epgl3f
  linted: s0jhry
  text: 它的 Pod 以非特权方式运行
quiz.privileged-deployment.explanations.refused:
  source: ih4rky
  linted: wkze3v
  text: 级别是针对 Pod 强制执行的。对于 Deployment，API 服务器最多给出警告。
quiz.privileged-deployment.explanations.no-pods:
  source: jnels9
  linted: r4mmzj
  text: 它的 ReplicaSet 每次尝试创建 Pod 都会被拒绝，从 ReplicaSet 的事件中可以看到。
quiz.privileged-deployment.explanations.stripped:
  source: 8dqt6l
  linted: dfcebn
  text: Pod 安全准入要么原样接受 Pod，要么拒绝，从不修改它。
quiz.service-port.stem:
  source: gplfxb
  linted: jahajp
  text: |-
    Service `api` 把 80 端口转发到 8080 端口。自从提交了这条策略，同一命名空间的客户端访问就会超时。问题出在哪里？

    ```yaml
    spec:
      podSelector:
        matchLabels:
          app: api
      policyTypes: [Ingress]
      ingress:
        - from:
            - podSelector: {}
          ports:
            - port: 80
    ```
quiz.service-port.options.empty:
  source: m4ytsq
  linted: 16r6sc
  text: 空选择器匹配不到任何 Pod
quiz.service-port.options.replies:
  source: nqokla
  linted: 0j3lfc
  text: 回包也需要规则
quiz.service-port.options.port:
  source: yqp3zs
  linted: 0xrp94
  text: 放行的端口不对
quiz.service-port.explanations.empty:
  source: hadldc
  linted: ykulcq
  text: 空的 `podSelector` 匹配策略所在命名空间的所有 Pod，这些客户端也在其中。
quiz.service-port.explanations.replies:
  source: rb6mwz
  linted: qg0ctv
  text: 这些 Pod 的出站流量没有隔离，况且连接一旦放行，回包就不需要规则。
quiz.service-port.explanations.port:
  source: ym3e12
  linted: sw51sr
  text: 策略检查的是到达 Pod 时的连接，那时端口已经是 8080。
quiz.missing-replicas.stem:
  source: bolnzw
  linted: yk3xap
  text: |-
    Deployment 要求五个副本，现在有三个在运行，`kubectl get pods` 里也没有别的 Pod。最可能的原因是什么？

    ```text
    NAME   READY   UP-TO-DATE   AVAILABLE   AGE
    web    3/5     3            3           30s
    ```
quiz.missing-replicas.options.nodes:
  source: 1vjxz4
  linted: fkbmtw
  text: 节点没有空闲的 CPU
quiz.missing-replicas.options.quota:
  source: rvkqt8
  linted: htghih
  text: 配额用完了
quiz.missing-replicas.options.policy:
  source: 2mt7dh
  linted: 6dshe6
  text: 策略拦住了探针
quiz.missing-replicas.explanations.nodes:
  source: akxy2i
  linted: 18by33
  text: 那样的话，另外两个 Pod 会存在，并显示为 `Pending`。
quiz.missing-replicas.explanations.quota:
  source: mnx07s
  linted: xj13os
  text: API 服务器拒绝创建另外两个 Pod，报错在 ReplicaSet 的事件里。
quiz.missing-replicas.explanations.policy:
  source: 6ytyzv
  linted: 5a7tyi
  text: 探测失败的 Pod 仍会出现在列表里，而且策略不会拦截 Pod 所在的节点。
quiz.ports-for-everyone.stem:
  source: 8xkfl6
  linted: qcn0j6
  text: |-
    这个数据库本应只允许 `api` 访问。但另一个命名空间里的 Pod 能连上它的 6379 端口，连其他端口则会超时。除此之外没有别的策略。

    ```yaml
    podSelector:
      matchLabels: { app: db }
    policyTypes: [Ingress]
    ingress:
      - from:
          - podSelector:
              matchLabels: { app: api }
      - ports:
          - port: 6379
    ```

    问题出在哪里？
quiz.ports-for-everyone.options.plugin:
  source: df9vjr
  linted: knqw8j
  text: 网络插件忽略了策略
quiz.ports-for-everyone.options.namespaces:
  source: gmlmr1
  linted: 386ipy
  text: 这个对端会匹配所有命名空间
quiz.ports-for-everyone.options.rules:
  source: wp9pf7
  linted: fyp0l0
  text: 端口单独成了一条规则
quiz.ports-for-everyone.explanations.plugin:
  source: zz5uaf
  linted: dft0gz
  text: 那样就不会丢弃任何数据包。其他端口会超时，说明插件确实在执行这条策略。
quiz.ports-for-everyone.explanations.namespaces:
  source: yhhb29
  linted: ub15wx
  text: 不带 `namespaceSelector` 的 `podSelector` 只匹配策略所在的命名空间。而且在这里，被它匹配的 Pod 可以访问所有端口。
quiz.ports-for-everyone.explanations.rules:
  source: 5yq8te
  linted: 92c86s
  text: '`ports` 前面的短横线开始了第二条规则，而没有 `from` 的规则会放行所有来源。去掉这个短横线，两个条件才会同时生效。'
quiz.admit-a-namespace.stem:
  source: h6vmxh
  linted: vlaai3
  text: 让 `red` 中的 Pod `client` 能访问 `blue` 中的 `web`。不要改动策略和其他命名空间。
quiz.admit-a-namespace.explanations.right:
  source: 42orap
  linted: bmnmxn
  text: 现在 `{selector}` 匹配了。可见谁有权设置这个标签，谁就能打通这条连接。
quiz.admit-a-namespace.explanations.wrong:
  source: y2gocq
  linted: hi0t2n
  text: 策略已经放行带有某个标签的对端。它是在哪种对象上找这个标签？
quiz.try-a-port.stem:
  source: wq6mz8
  linted: cn2isw
  text: 负责 Pod `app` 的团队说，你的新策略让它连不上这个 Service 了。用 `nc` 输出的消息，证明端口对它是开放的。
quiz.try-a-port.explanations.right:
  source: aiu4pz
  linted: 5ncubd
  text: 策略根据来源做决定，所以测试必须从那个 Pod 发起。接下来还应该试一个本该超时的 Pod。
quiz.try-a-port.explanations.wrong:
  source: y4jea5
  linted: lnbhd4
  text: 从那个 Pod 里连接 Service 的端口。`nc` 要打开详细输出，才会报告连接成功。
quiz.try-a-port.explanations.udp:
  source: d7i8fm
  linted: wdxkd5
  text: 这个端口使用 TCP。加上 `-u` 后，`nc` 测试的是 UDP，即使策略丢弃了数据包，也会报告 `open`。
quiz.one-rule.stem:
  source: lon8c3
  linted: 502g4a
  text: 只有 `{client}` 可以访问 `db`，而且仅限 6379 端口，可 `guest` 也连上了。请修复策略。
quiz.one-rule.explanations.right:
  source: u0a73o
  linted: vntute
  text: '`ports` 前的短横线开始了第二条规则，而没有 `from` 的规则会放行所有来源。写在同一条规则里，两个条件才必须同时满足。'
quiz.one-rule.explanations.wrong:
  source: znzvth
  linted: obr8f3
  text: 只要有一条规则匹配，连接就会放行。数一数有几条规则，各自放行了哪些来源和端口。
quiz.one-rule.explanations.other-traffic:
  source: eisuu1
  linted: 9vdz0a
  text: 这条策略只该限制发往 `db` 的连接，现在却把其他连接也拦住了。
misconceptions.namespace-is-a-network.belief:
  source: 9heq7u
  linted: 9az7qe
  text: 不同命名空间的 Pod 不能互相访问。
misconceptions.namespace-is-a-network.truth:
  source: cw2rr5
  linted: 722p8b
  text: 只要没有被 NetworkPolicy 隔离就能访问，因为命名空间对数据包没有影响。
misconceptions.everything-has-a-namespace.belief:
  source: 23ubn9
  linted: gxnkyt
  text: 团队有了自己的命名空间，就不再与其他团队共享任何东西。
misconceptions.everything-has-a-namespace.truth:
  source: xlmybn
  linted: pxt9dw
  text: 节点、ClusterRole、CRD 等集群级对象是所有团队共享的。
misconceptions.scheduler-isolates.belief:
  source: 24z8w5
  linted: 7gh8oo
  text: 所有隔离都由调度器执行。
misconceptions.scheduler-isolates.truth:
  source: njm15i
  linted: 7squk5
  text: 调度器只负责选节点，其余的由 API 服务器、网络插件、容器运行时和内核执行。
misconceptions.api-server-filters-packets.belief:
  source: c20k3a
  linted: yngkxy
  text: API 服务器接受了 NetworkPolicy，它就生效了。
misconceptions.api-server-filters-packets.truth:
  source: s1h3qf
  linted: k3tq5b
  text: 策略由各节点上的网络插件执行，而有些插件会忽略策略。
misconceptions.policies-forbid.belief:
  source: sgqh1t
  linted: tyos77
  text: 更严格的 NetworkPolicy 会推翻其他策略的允许规则。
misconceptions.policies-forbid.truth:
  source: ev3f8m
  linted: aadj9p
  text: 策略只负责允许，而且效果叠加，所以有一条规则匹配就够了。
misconceptions.names-need-no-way.belief:
  source: mb03za
  linted: xzpchm
  text: 只要允许发往 Service 后端 Pod 的出站连接，就能用域名访问它。
misconceptions.names-need-no-way.truth:
  source: m11crr
  linted: vwiu1u
  text: 客户端得先查询 DNS 服务器，这同样需要出站规则。
misconceptions.quota-is-only-a-sum.belief:
  source: 87dcmd
  linted: 47zxvi
  text: CPU 配额不影响没有申请 CPU 的 Pod。
misconceptions.quota-is-only-a-sum.truth:
  source: 4h8vmr
  linted: p5sadw
  text: 这样的 Pod 会被拒绝，除非 LimitRange 给它补上默认的请求值。
misconceptions.selector-keeps-others-away.belief:
  source: 0b0y1k
  linted: yr3hpe
  text: 按标签选择节点，就等于预留了这个节点。
misconceptions.selector-keeps-others-away.truth:
  source: gumo9b
  linted: 8nnw1b
  text: 选择器只能约束你自己的 Pod。要挡住别的 Pod，需要污点。
misconceptions.one-list-of-levels.belief:
  source: 1onn4f
  linted: y7jqv6
  text: Kubernetes 定义了八个层层嵌套的隔离级别。
misconceptions.one-list-of-levels.truth:
  source: ia88ie
  linted: ixa57b
  text: 它提供的是各自独立的机制，其中有些并不嵌套：命名空间可以跨多个节点，节点也服务于多个命名空间。
misconceptions.pod-security-checks-workloads.belief:
  source: svvgvr
  linted: liexpy
  text: Deployment 能创建成功，就说明它的 Pod 符合 Pod 安全级别。
misconceptions.pod-security-checks-workloads.truth:
  source: dvdk2b
  linted: g4c51p
  text: 级别只针对 Pod 强制执行，所以错误出现在 ReplicaSet 的事件里。
