it-does-nothing/task:
  source: kitrh6
  linted: 4jk98p
  text: |-
    # 为 Website 编写 Operator

    集群中有 `Website` 的 CRD，还有一个名为 `blog` 的 Website，设置了 `replicas: 2`。**预测**集群根据它创建了什么。

    然后补全 `operator.ts`，它目前只会尝试创建 Deployment。对每个 Website 都要做到：

    - 无论有人修改的是 Website 还是 Deployment，Deployment 的副本数都与 Website 的 `spec.replicas` 保持一致；
    - `status.ready` 显示就绪的 Pod 数，为 0 时也要显示；
    - 删除 Website 时，Deployment 也随之删除。

    用 `timeout 60 node operator.ts &` 试运行。它应该能持续运行，即使同时还有第二个实例也不例外。
it-does-nothing/steps.alone:
  source: 5tf5qe
  linted: cgz49g
  text: '集群中有 `Website` 的 CRD，还有一个名为 `blog` 的 Website，设置了 `replicas: 2`。'
it-does-nothing/steps.creates, follows, runs-on, repairs:
  source: v52zqj
  linted: cgtnie
  text: 补全 `operator.ts`：每个 Website 都要有同名的 Deployment，副本数始终跟随 `spec.replicas`，有人手动改了也要恢复。改好后点击“**提交配置**”。Operator 必须持续运行，即使同时还有第二个实例。
it-does-nothing/steps.reports:
  source: rvzj8p
  linted: z8mak2
  text: 用户希望直接在 Website 上看到结果。把就绪 Pod 数同步到 `status.ready`，即使是 0 也要写。
it-does-nothing/steps.cleans-up:
  source: ep635q
  linted: ldu15a
  text: 删除 Website 后不该有残留，它的 Deployment 也要随之删除。
it-does-nothing/predictions.alone.ask:
  source: jmlvgd
  linted: oah4ln
  text: 在任何 Operator 运行之前，集群根据 `blog` 创建了什么？
it-does-nothing/predictions.alone.options.deployment:
  source: lja9j9
  linted: o3g9kh
  text: 一个有两个副本的 Deployment
it-does-nothing/predictions.alone.options.pods:
  source: r63x9i
  linted: p9a5nb
  text: 两个 Pod，没有 Deployment
it-does-nothing/predictions.alone.options.nothing:
  source: e11ame
  linted: yuprdw
  text: 除了 Website 本身，什么也没有
it-does-nothing/checks.alone.title:
  source: p9u12j
  linted: m5ixyf
  text: 没有 Operator 时会怎样
it-does-nothing/checks.alone.proves:
  source: tjbd2i
  linted: a09b9m
  text: CRD 定义数据，控制器提供行为。
it-does-nothing/checks.creates.title:
  source: hsofo4
  linted: j5m6it
  text: 每个 Website 都有一个同名的 Deployment
it-does-nothing/checks.creates.proves:
  source: tlbl0f
  linted: vwnfgp
  text: Operator 发现了 Website，并做了处理。
it-does-nothing/checks.follows.title:
  source: fk3k61
  linted: bfv11d
  text: Website 修改后，Deployment 随之更新
it-does-nothing/checks.follows.proves:
  source: twjh8p
  linted: 8f059b
  text: Operator 每一轮都会调谐。
it-does-nothing/checks.repairs.title:
  source: 3spvma
  linted: 6l5do5
  text: 对 Deployment 的手动修改会被还原
it-does-nothing/checks.repairs.proves:
  source: ij393c
  linted: 54p7fy
  text: 发生漂移后，Operator 会恢复期望状态。
it-does-nothing/checks.reports.title:
  source: tyvmhj
  linted: xzz1zn
  text: status.ready 反映就绪的 Pod 数
it-does-nothing/checks.reports.proves:
  source: id0hrg
  linted: l3ndzz
  text: 用户直接在 Website 上就能看到结果。
it-does-nothing/checks.cleans-up.title:
  source: i1j92i
  linted: yt7yk1
  text: 删除 Website 时，它的 Deployment 也随之删除
it-does-nothing/checks.cleans-up.proves:
  source: 3tk5kg
  linted: 8of496
  text: 垃圾回收器会根据属主引用清理对象。
it-does-nothing/checks.runs-on.title:
  source: 9hp6jd
  linted: n2kvuf
  text: Operator 能持续运行
it-does-nothing/checks.runs-on.proves:
  source: tim2l0
  linted: bajeqt
  text: 幂等的调谐函数可以放心地重复执行。
it-does-nothing/checks.no-busy-loop.title:
  source: 95vaoa
  linted: wk9d8e
  text: Operator 在两轮之间有停顿，不会向 API 服务器狂发请求
it-does-nothing/checks.no-busy-loop.proves:
  source: 8a2955
  linted: hn0urd
  text: 它在两轮之间会停顿。
it-does-nothing/messages.creates/none.expected:
  source: l2w8f5
  linted: gefft0
  text: Website blog 有对应的 Deployment
it-does-nothing/messages.creates/none.observed:
  source: bov27n
  linted: sfuar9
  text: 没有 Deployment
it-does-nothing/messages.creates/none.happened:
  source: edzq4v
  linted: 3864aw
  text: '`blog` 没有得到 Deployment。'
it-does-nothing/messages.creates/none.next:
  source: 1pi9a7
  linted: dk90kp
  text: 运行 `timeout 60 node operator.ts`，看看有没有报错。
it-does-nothing/messages.cleans-up/none.expected:
  source: 7svtaz
  linted: 8oznkw
  text: Deployment 随 Website 一起删除
it-does-nothing/messages.cleans-up/none.observed:
  source: 8zzy8j
  linted: sxzgqg
  text: 从未创建过 Deployment
it-does-nothing/messages.cleans-up/none.happened:
  source: rfg7d8
  linted: kx4yjx
  text: '`blog` 从未有过可删除的 Deployment。'
it-does-nothing/messages.cleans-up/none.next:
  source: 1pi9a7
  linted: dk90kp
  text: 运行 `timeout 60 node operator.ts`，看看有没有报错。
it-does-nothing/messages.reports/zero.expected:
  source: olzmd4
  linted: 2qedkr
  text: '还没有 Pod 的新 Website 显示 status.ready: 0'
it-does-nothing/messages.reports/zero.observed:
  source: vq92hu
  linted: bwzzth
  text: 没有写入
it-does-nothing/messages.reports/zero.happened:
  source: gml9ek
  linted: 95tph9
  text: '没有 Pod 的新 Website 没有得到 `status.ready: 0`。'
it-does-nothing/messages.reports/zero.next:
  source: blgo3j
  linted: ammtd9
  text: 没有状态不等于 0。对每个 Website，都直接拿数量与 `site.status?.ready` 本身比较。
it-does-nothing/messages.reports/none-ready.happened:
  source: uc3wct
  linted: 4jtha9
  text: 没有 Pod 就绪，`status.ready` 却是 {said}。
it-does-nothing/messages.reports/none-ready.next:
  source: fri8zx
  linted: sa42a4
  text: 要用 Deployment 的 `status.readyReplicas`。没有 Pod 就绪时，这个字段的值是什么？
it-does-nothing/messages.alone/deployment.expected:
  source: iqh9ii
  linted: 0rat0u
  text: 什么也没有创建
it-does-nothing/messages.alone/deployment.observed:
  source: 11n7bj
  linted: qggzie
  text: 你预测会有一个 Deployment
it-does-nothing/messages.alone/deployment.next:
  source: wmu7fi
  linted: yxly32
  text: CRD 声明了一个叫 replicas 的数字，但没有赋予它任何含义。用 `kubectl get deployments` 确认一下。
it-does-nothing/messages.alone/pods.expected:
  source: iqh9ii
  linted: 0rat0u
  text: 什么也没有创建
it-does-nothing/messages.alone/pods.observed:
  source: wbmc2r
  linted: p81w92
  text: 你预测会有两个 Pod
it-does-nothing/messages.alone/pods.next:
  source: sojol5
  linted: 0v32qd
  text: 内置控制器都不认识 Website 类型，所以不会为它创建 Pod。用 `kubectl get pods` 确认一下。
it-does-nothing/messages.creates.expected:
  source: eqvkb3
  linted: h8sd2z
  text: Deployment blog 有 {wish} 个副本
it-does-nothing/messages.creates.observed:
  source: z2dqx8
  linted: kzuvx0
  text: '{replicas} 个副本'
it-does-nothing/messages.creates.happened:
  source: 597sjp
  linted: ldks5s
  text: '`blog` 没有得到 {wish} 个副本的 Deployment。'
it-does-nothing/messages.creates.next:
  source: 1pi9a7
  linted: dk90kp
  text: 运行 `timeout 60 node operator.ts`，看看有没有报错。
it-does-nothing/messages.follows.expected:
  source: 1zj8pt
  linted: rwhdo3
  text: '{wish} 个副本，与 Website 一致'
it-does-nothing/messages.follows.happened:
  source: yyv13o
  linted: 8dwkao
  text: Website 要求 {wish} 个副本，实际是 {replicas} 个。
it-does-nothing/messages.follows.next:
  source: 7tp7db
  linted: 3a5apw
  text: Deployment 已存在时，`reconcile` 会怎么做？
it-does-nothing/messages.follows/ended.expected:
  source: 9nbfwb
  linted: l2gnqu
  text: Operator 持续运行
it-does-nothing/messages.follows/ended.observed:
  source: q8gafz
  linted: zk3c5j
  text: 它退出了
it-does-nothing/messages.follows/ended.happened:
  source: 72c9ok
  linted: ghxf9x
  text: Operator 没做完工作就退出了。
it-does-nothing/messages.follows/ended.next:
  source: pb0q39
  linted: vfqbf7
  text: 它没有输出任何错误。是什么让它的循环结束了？
it-does-nothing/messages.repairs.expected:
  source: 1zj8pt
  linted: rwhdo3
  text: '{wish} 个副本，与 Website 一致'
it-does-nothing/messages.repairs.observed:
  source: guyguk
  linted: 3oktrl
  text: 手动修改后副本数为 {replicas}
it-does-nothing/messages.repairs.happened:
  source: ffsnl2
  linted: o7h7ov
  text: 手动修改后，副本数是 {replicas}，而不是 {wish}。
it-does-nothing/messages.repairs.next:
  source: 1cy0ev
  linted: ckt0lq
  text: 在 Operator 运行期间手动扩缩容 Deployment。看看有没有报错，以及之后 `replicas` 字段归谁所有。
it-does-nothing/messages.reports.happened:
  source: o3at1a
  linted: 5x57js
  text: 就绪 Pod 数是 {ready}，`status.ready` 却没有如实反映。
it-does-nothing/messages.reports.next:
  source: m654qi
  linted: 9vcc7p
  text: 运行 Operator，然后执行 `kubectl get website blog -o yaml`。如果没有状态，检查一下你把它发到了哪个路径。
it-does-nothing/messages.cleans-up.expected:
  source: 9gejql
  linted: ex4fal
  text: 删除 Website 后，Deployment blog 不再存在
it-does-nothing/messages.cleans-up.observed:
  source: q11gs4
  linted: y72uwv
  text: 它仍然存在
it-does-nothing/messages.cleans-up.happened:
  source: iez2zg
  linted: n2h7e0
  text: Website `blog` 已删除，它的 Deployment 却还在。
it-does-nothing/messages.cleans-up.next:
  source: 3i144q
  linted: m5teiu
  text: 运行 Operator，再看看 `kubectl get deployment blog -o yaml` 中的元数据。垃圾回收器怎么才能知道它属于谁？
it-does-nothing/messages.runs-on.expected:
  source: z9cclz
  linted: gazq01
  text: 两个实例都持续运行
it-does-nothing/messages.runs-on.observed:
  source: bw46ab
  linted: 7p70a2
  text: 一个实例在 {seconds} 秒后退出
it-does-nothing/messages.runs-on.happened:
  source: 17cf3z
  linted: 1ekep6
  text: 测试开始 {seconds} 秒后，有一个 Operator 实例退出了。
it-does-nothing/messages.runs-on.next:
  source: pb0q39
  linted: vfqbf7
  text: 它没有输出任何错误。是什么让它的循环结束了？
it-does-nothing/messages.no-busy-loop.expected:
  source: eqwxwn
  linted: 89g8az
  text: 一分钟内最多 {most} 条消息
it-does-nothing/messages.no-busy-loop.happened:
  source: 96wjlu
  linted: objek6
  text: 集群处理了 {messages} 条消息，而上限是 {most} 条。
it-does-nothing/messages.no-busy-loop.next:
  source: ux4eg3
  linted: u7rsfr
  text: Operator 发送的请求太多了。两轮之间要保留几秒的停顿。
it-does-nothing/messages.follows/others.expected:
  source: j81x2t
  linted: a7j3ma
  text: 新建一个名为 news、副本数为 0 的 Website 后，出现副本数为 0 的 Deployment
it-does-nothing/messages.follows/others.observed:
  source: p8r1pl
  linted: p0ssd6
  text: 没有做到
it-does-nothing/messages.follows/others.happened:
  source: 0hz5eg
  linted: c0i16i
  text: 新的 Website `news` 要求 0 个副本，却没有得到对应的 Deployment。
it-does-nothing/messages.follows/others.next:
  source: 2oxw97
  linted: g1ujql
  text: 名称和副本数要从 `reconcile` 收到的 Website 中读取。零也是合法的副本数。
it-does-nothing/story.begins:
  source: 7btomj
  linted: tdhzvw
  text: node operator.ts 启动
it-does-nothing/story.wished:
  source: 1c72fr
  linted: wg1hk7
  text: Website 的副本数改为 {wish}
it-does-nothing/story.drifted:
  source: jorz1v
  linted: zgsaoy
  text: 手动把 Deployment 的副本数改为 1
it-does-nothing/story.second:
  source: 1vn5ml
  linted: tdb5z8
  text: Operator 的第二个实例启动
it-does-nothing/story.deleted:
  source: 8lstav
  linted: y42zyj
  text: 删除 Website
it-does-nothing/story.CommandEnded:
  source: 8zp9yu
  linted: 66uowj
  text: '{line}：退出码 {exitCode}'
it-does-nothing/hints.0:
  source: n9sv7a
  linted: 1djzmx
  text: reconcile 会对同一个 Website 运行很多次，所以无论 Deployment 是缺失、正确还是有误，它都得能处理。
it-does-nothing/hints.1:
  source: 3msa2r
  linted: emkwpb
  text: 把 api.create 换成 api.apply，在 deploymentFor 中加上属主引用，再向 Website 的 /status 路径发送补丁。
it-does-nothing/hints.2:
  source: x1mn6v
  linted: ie1h6v
  text: '调用 api.apply(deployments + "/" + site.metadata.name, deploymentFor(site), { fieldManager: "websites", force: true })。从返回结果中读取 status?.readyReplicas ?? 0，再以 { status: { ready } } 的形式给 Website 打补丁。别忘了加上 ownerReferences。'
it-does-nothing/simplified.0:
  source: qais3k
  linted: sbudxx
  text: 这个程序以你的权限在终端中运行。真正的 Operator 运行在 Pod 中，有自己的 ServiceAccount。
it-does-nothing/simplified.1:
  source: fmozf5
  linted: xtzii1
  text: 模拟的垃圾回收器每 5 秒检查一次自定义类型的属主，真实的垃圾回收器则会监听它们。
it-does-nothing/phrases.not-reported:
  source: skq5aj
  linted: e7m4oo
  text: 状态中没有 `ready` 字段
repair-the-yaml/task:
  source: 67novz
  linted: qing3t
  text: |-
    # 修复有问题的 CRD

    同事从一篇博客里粘贴了 `crd.yaml`，结果缩进全丢了，而且这份文件本来就不完整。

    修复它，让 `kubectl get mcr` 能列出 `MyCustomResource` 类型的对象。这些对象的 `spec.size` 是整数：`good.yaml` 应该连同 size 一起存储，`bad.yaml` 则应该被拒绝。

    `kubectl apply -f crd.yaml` 可以反复执行，顺着报错一步步改就行。

    附加题会问：除了缩进，这份文件还缺什么。
repair-the-yaml/steps.established, short-name, keeps, refuses:
  source: 30l4v8
  linted: 8otp7c
  text: |-
    同事从博客上粘贴了 `crd.yaml`，缩进全丢了，必填字段也不全。修好它，做到 `good.yaml` 连同 size 一起保存、`bad.yaml` 被拒绝，再点击“**提交配置**”。

    `kubectl apply -f crd.yaml`
repair-the-yaml/steps.missing:
  source: 5lh2af
  linted: jja87h
  text: 回想一下同事最初粘贴的文件。
repair-the-yaml/predictions.missing.ask:
  source: phjqje
  linted: 2bfi3u
  text: 文件的缩进改对之后，还缺少哪些必填部分？
repair-the-yaml/predictions.missing.options.group:
  source: 02q55x
  linted: wsxth3
  text: API 组
repair-the-yaml/predictions.missing.options.kind:
  source: 9bh19i
  linted: vp55na
  text: 资源类型的名称
repair-the-yaml/predictions.missing.options.schema:
  source: u77zwv
  linted: w2wq4g
  text: Schema
repair-the-yaml/predictions.missing.options.scope:
  source: 5ygdez
  linted: 174xbf
  text: 作用域
repair-the-yaml/predictions.missing.options.storage:
  source: 5h5zti
  linted: amm0i8
  text: 存储版本
repair-the-yaml/checks.missing.title:
  source: 1qco8z
  linted: i1sa68
  text: 缺少的部分
repair-the-yaml/checks.missing.proves:
  source: 4jnoy9
  linted: gxu604
  text: CRD 必须有 names.kind，每个版本还必须有 Schema。
repair-the-yaml/checks.established.title:
  source: m7o7b1
  linted: oqw9rm
  text: CRD 已生效
repair-the-yaml/checks.established.proves:
  source: 462ap3
  linted: extcgi
  text: API 服务器已接受 CRD，并开始提供这种类型。
repair-the-yaml/checks.short-name.title:
  source: j5y2zv
  linted: fkvdj2
  text: '`kubectl get mcr` 能正常执行'
repair-the-yaml/checks.short-name.proves:
  source: djkr38
  linted: 7xvhd5
  text: kubectl 从 API 服务器获知资源的简称。
repair-the-yaml/checks.keeps.title:
  source: j70ix9
  linted: 6c5au5
  text: good.yaml 连同 size 一起存储
repair-the-yaml/checks.keeps.proves:
  source: hyllia
  linted: aqocpa
  text: Schema 列出了 spec.size，所以它不会被剪裁。
repair-the-yaml/checks.refuses.title:
  source: encodi
  linted: h80q0v
  text: bad.yaml 被拒绝
repair-the-yaml/checks.refuses.proves:
  source: r4gjwd
  linted: 6avazm
  text: 每次写入，API 服务器都会按 Schema 校验。
repair-the-yaml/messages.missing.expected:
  source: 279qmb
  linted: lvr1op
  text: 选出缺少的两个部分
repair-the-yaml/messages.missing.observed:
  source: wz818h
  linted: 6sw2oi
  text: '{total} 项中答对 {right} 项'
repair-the-yaml/messages.missing.next:
  source: 38al0v
  linted: kpbcn1
  text: 给最初的文件补上缩进再提交，查看“Required value”报错。
repair-the-yaml/messages.missing/kind.expected:
  source: j0jx4q
  linted: n3e1ly
  text: 资源类型的名称和 Schema
repair-the-yaml/messages.missing/kind.observed:
  source: iciowp
  linted: tvxkbj
  text: 你漏选了资源类型的名称
repair-the-yaml/messages.missing/kind.next:
  source: 4za8us
  linted: 331c33
  text: 复数和单数名称是给 URL 和 kubectl 用的。CRD 还必须给出清单中写在 `kind:` 后面的名称。
repair-the-yaml/messages.missing/schema.expected:
  source: j0jx4q
  linted: n3e1ly
  text: 资源类型的名称和 Schema
repair-the-yaml/messages.missing/schema.observed:
  source: xthlgq
  linted: 975uni
  text: 你漏选了 Schema
repair-the-yaml/messages.missing/schema.next:
  source: 9mf072
  linted: vauy9h
  text: 在 apiextensions.k8s.io/v1 中，每个版本都必须用 Schema 描述自己的字段。
repair-the-yaml/messages.established.expected:
  source: ngapu2
  linted: bp1hem
  text: 有已生效的 CRD
repair-the-yaml/messages.established.observed:
  source: pjqgcf
  linted: dxdhe7
  text: 没有
repair-the-yaml/messages.established.happened:
  source: 1sf1cl
  linted: yta6f2
  text: 没有名为 `mycustomresources.samples.example.com` 且已生效的 CRD。
repair-the-yaml/messages.established.next:
  source: 93rq90
  linted: fmoxzn
  text: 提交文件，再把 `kubectl get crds` 的输出与这个名称对比一下。
repair-the-yaml/messages.established/flat.expected:
  source: ngapu2
  linted: bp1hem
  text: 有已生效的 CRD
repair-the-yaml/messages.established/flat.happened:
  source: 1fkode
  linted: c2115u
  text: 文件的结构不符合 CRD 的要求：{error}
repair-the-yaml/messages.established/flat.next:
  source: usmup6
  linted: c15rfe
  text: 把 `metadata`、`spec`、`versions` 和 `names` 的字段缩进到各自的上级之下。
repair-the-yaml/messages.established/both.expected:
  source: ngapu2
  linted: bp1hem
  text: 有已生效的 CRD
repair-the-yaml/messages.established/both.observed:
  source: mo8ixv
  linted: 2nb8f2
  text: 缺少 names.kind 和 Schema
repair-the-yaml/messages.established/both.happened:
  source: yo521x
  linted: r0w4mo
  text: 结构对了，但还缺两个必填字段。
repair-the-yaml/messages.established/both.next:
  source: 9mcb6s
  linted: 9gt998
  text: 执行 `kubectl apply -f crd.yaml`。每条“Required value”都给出了一个缺失部分的路径，而从 `good.yaml` 可以看出这种类型必须接受什么内容。
repair-the-yaml/messages.established/schema.expected:
  source: ngapu2
  linted: bp1hem
  text: 有已生效的 CRD
repair-the-yaml/messages.established/schema.observed:
  source: 3xfwum
  linted: ar4dzh
  text: 该版本没有 Schema
repair-the-yaml/messages.established/schema.happened:
  source: cxbtzt
  linted: swhby6
  text: CRD 的版本没有 schema。
repair-the-yaml/messages.established/schema.next:
  source: 9mcb6s
  linted: 9gt998
  text: 执行 `kubectl apply -f crd.yaml`。每条“Required value”都给出了一个缺失部分的路径，而从 `good.yaml` 可以看出这种类型必须接受什么内容。
repair-the-yaml/messages.established/kind.expected:
  source: ngapu2
  linted: bp1hem
  text: 有已生效的 CRD
repair-the-yaml/messages.established/kind.observed:
  source: kdyund
  linted: ql11te
  text: 缺少 names.kind
repair-the-yaml/messages.established/kind.happened:
  source: e4uhi8
  linted: 1xf807
  text: CRD 没有指定 kind。
repair-the-yaml/messages.established/kind.next:
  source: 9mcb6s
  linted: 9gt998
  text: 执行 `kubectl apply -f crd.yaml`。每条“Required value”都给出了一个缺失部分的路径，而从 `good.yaml` 可以看出这种类型必须接受什么内容。
repair-the-yaml/messages.established/old.expected:
  source: ngapu2
  linted: bp1hem
  text: 有已生效的 CRD
repair-the-yaml/messages.established/old.observed:
  source: 6vu099
  linted: dkmbpa
  text: 集群不提供 apiextensions.k8s.io/v1beta1
repair-the-yaml/messages.established/old.happened:
  source: vz1d3t
  linted: zdf0w1
  text: API 服务器不提供 `apiextensions.k8s.io/v1beta1`。
repair-the-yaml/messages.established/old.next:
  source: 1bn5to
  linted: g4livh
  text: 这个版本已在 1.22 中移除。改用 apiextensions.k8s.io/v1。
repair-the-yaml/messages.established/top.expected:
  source: ngapu2
  linted: bp1hem
  text: 有已生效的 CRD
repair-the-yaml/messages.established/top.observed:
  source: qtcir6
  linted: j9ui7z
  text: spec.preserveUnknownFields 不能为 true
repair-the-yaml/messages.established/top.happened:
  source: 6pxrix
  linted: 1wz8mq
  text: API 服务器拒绝了 `spec.preserveUnknownFields`。
repair-the-yaml/messages.established/top.next:
  source: 321dsr
  linted: cfdllm
  text: 这是旧的 v1beta1 API 的设置。删掉它，再为 spec.size 编写 Schema。
repair-the-yaml/messages.established/name.expected:
  source: ngapu2
  linted: bp1hem
  text: 有已生效的 CRD
repair-the-yaml/messages.established/name.observed:
  source: sfx2cg
  linted: pt6prm
  text: 它的名称不合法
repair-the-yaml/messages.established/name.happened:
  source: j0puf4
  linted: 3uqnme
  text: API 服务器拒绝了 CRD 的名称。
repair-the-yaml/messages.established/name.next:
  source: x6utgh
  linted: 3ekzol
  text: 执行 `kubectl apply -f crd.yaml`。报错会说明名称必须由哪些部分组成。
repair-the-yaml/messages.short-name.expected:
  source: 6q4vd5
  linted: gy8zl3
  text: 输出对象列表
repair-the-yaml/messages.short-name.happened:
  source: c6v3bx
  linted: ce4tds
  text: '`kubectl get mcr` 失败了：{words}'
repair-the-yaml/messages.short-name.next:
  source: 6ntwu4
  linted: 5nyqqp
  text: 确认 CRD 在 names.shortNames 下列出了 mcr，而且它的版本已对外提供。
repair-the-yaml/messages.keeps.expected:
  source: ikjpyu
  linted: 3cxrfr
  text: 对象 good 存在，spec.size 为 3
repair-the-yaml/messages.keeps.observed:
  source: z69xrm
  linted: rq1zd2
  text: 对象没有按这个 size 保存下来
repair-the-yaml/messages.keeps.happened:
  source: ieoixh
  linted: vwzspf
  text: 对象 `good` 没能连同 size 一起保存。
repair-the-yaml/messages.keeps.next:
  source: 66s4cz
  linted: s07kki
  text: 提交 `good.yaml`，对照你的 schema 检查报错和存下来的对象。
repair-the-yaml/messages.refuses.expected:
  source: a9i332
  linted: ovb5tx
  text: size 为“many”时报错
repair-the-yaml/messages.refuses.observed:
  source: x17er2
  linted: edmv0v
  text: 没有校验错误
repair-the-yaml/messages.refuses.happened:
  source: 84vz4n
  linted: ohdk1n
  text: size 的值为“many”时，校验没有报错。
repair-the-yaml/messages.refuses.next:
  source: 7o3tgl
  linted: u964ed
  text: 执行 `kubectl apply -f bad.yaml`。你的 Schema 对 size 的取值是怎么规定的？
repair-the-yaml/messages.size-type.expected:
  source: p1s2ub
  linted: 35pmi7
  text: Schema 接受数字作为 size，拒绝单词
repair-the-yaml/messages.size-type.happened:
  source: fv1y9e
  linted: 74n6gi
  text: schema 没有做到 size 接受任意整数、拒绝其他值。
repair-the-yaml/messages.size-type.next:
  source: h27idf
  linted: gcoff6
  text: 用这个 size 创建一个对象试试。每个版本的 Schema 是否都对 size 做了通用的描述？
repair-the-yaml/phrases.rejected:
  source: 4cj4yb
  linted: 0tdh7j
  text: 另一个 size 为 {size} 的对象被拒绝了
repair-the-yaml/phrases.accepted:
  source: c4yowi
  linted: 0m6sdy
  text: 另一个 size 为 {size} 的对象通过了校验
repair-the-yaml/story.defined:
  source: hqspa1
  linted: 5ijamz
  text: kubectl apply -f crd.yaml
repair-the-yaml/story.good:
  source: 9c1cre
  linted: 64hiht
  text: kubectl apply -f good.yaml
repair-the-yaml/story.bad:
  source: cnd03y
  linted: lpq37m
  text: kubectl apply -f bad.yaml
repair-the-yaml/story.CommandEnded:
  source: 8zp9yu
  linted: 66uowj
  text: '{line}：退出码 {exitCode}'
repair-the-yaml/hints.0:
  source: tyrh4t
  linted: yvcqng
  text: 顶层只有 `apiVersion`、`kind`、`metadata` 和 `spec`。`spec` 下面是 `group`、`versions`、`scope` 和 `names`。补好缩进后提交文件，查看报错。
repair-the-yaml/hints.1:
  source: 902pql
  linted: 9ua4ju
  text: names 下需要有 good.yaml 使用的 kind。版本下需要有 schema.openAPIV3Schema，其中每一层都有 type，每个 object 都有 properties。
repair-the-yaml/hints.2:
  source: kt2hif
  linted: xmzmi7
  text: '在 names 下添加 `kind: MyCustomResource`。在版本下添加 schema.openAPIV3Schema，类型为 object；它有一个类型为 object 的属性 spec，spec 中又有一个类型为 integer 的属性 size。'
repair-the-yaml/simplified.0:
  source: o1x1ee
  linted: p0ob9t
  text: 评分器依次提交这三个文件，每次间隔几秒。
two-versions/task:
  source: 9g0b6g
  linted: ob2o4c
  text: |-
    # 添加版本而不丢数据

    `Tank` 类型只有一个版本 `v1alpha1`，其中有 `litres` 字段。集群中已经存储了三个 Tank，旧客户端在读取它们。团队想新增 `v1` 版本，把这个字段改名为 `volume`，而且不使用转换 Webhook。

    先**预测**直接改名会有什么后果。然后编辑 `crd.yaml`，对外提供 `v1` 并把它设为存储版本，同时让 `east.yaml` 的 `volume` 得以保留。旧客户端不能受到任何影响。

    可以试着执行 `kubectl apply -f crd.yaml`，给名为 `north` 的 Tank 打个标签，再看看 `kubectl get tanks.v1alpha1.farm.example.com north -o yaml` 的输出。
two-versions/steps.renamed:
  source: zf3wgt
  linted: t1paz1
  text: 三个 Tank 以 `v1alpha1` 存储，没有转换 Webhook。
two-versions/steps.storage, new-field:
  source: hd1cey
  linted: qo4jyr
  text: 团队希望 Tank 像 `east.yaml` 那样使用 `volume`，而旧客户端仍通过 `v1alpha1` 读取 `litres`。在 `crd.yaml` 中添加 `v1` 作为存储版本，两边的数据都不能丢，再点击“**提交配置**”。
two-versions/steps.stored:
  source: u33b51
  linted: lcr8yd
  text: '`v1` 取代 `v1alpha1` 成为存储版本，之后没有写入过任何 Tank。'
two-versions/predictions.renamed.ask:
  source: rb8510
  linted: dw0ych
  text: 假设存储版本 `v1` 只列出 `volume`，`v1alpha1` 只列出 `litres`。名为 north 的 Tank 此后没有写入过，`v1alpha1` 客户端从中会读到什么？
two-versions/predictions.renamed.options.litres:
  source: ghaka3
  linted: 6lpbf9
  text: 'litres: 10，和以前一样'
two-versions/predictions.renamed.options.volume:
  source: 2899ep
  linted: k5ry3m
  text: 'volume: 10，换成了新名称'
two-versions/predictions.renamed.options.nothing:
  source: uctc9h
  linted: 46ngpi
  text: 两个字段都没有
two-versions/predictions.stored.ask:
  source: kim4ua
  linted: opv1ir
  text: 这样修改之后，CRD 的 `status.storedVersions` 中会有哪些版本？
two-versions/checks.renamed.title:
  source: 76i84k
  linted: cuw3uk
  text: 字段改名的后果
two-versions/checks.renamed.proves:
  source: qaq782
  linted: 0sr12q
  text: 读取时从对象实际存储的版本开始转换，所以被改名的字段会保留到下一次写入。
two-versions/checks.stored.title:
  source: jxeqnz
  linted: 69ch3r
  text: 已存储的版本
two-versions/checks.stored.proves:
  source: ziq3p2
  linted: ogec9u
  text: 已有的对象在再次写入之前，一直保持旧版本。
two-versions/checks.storage.title:
  source: skiffp
  linted: w0b6hv
  text: v1 是存储版本
two-versions/checks.storage.proves:
  source: jhkioj
  linted: y1vxf3
  text: 写入 etcd 所用的版本有且只有一个。
two-versions/checks.new-field.title:
  source: q8woy9
  linted: 62jyk0
  text: Tank east 保留了 volume
two-versions/checks.new-field.proves:
  source: lxjqdq
  linted: hojg5r
  text: v1 的 Schema 列出了新字段。
two-versions/checks.old-clients.title:
  source: c1anok
  linted: koajko
  text: 即使通过 v1 更新了 Tank 或它的 litres，v1alpha1 客户端仍能从三个 Tank 中读到 litres
two-versions/checks.old-clients.proves:
  source: snwodp
  linted: zhz33f
  text: 在存储版本中保留旧字段，它就不会被剪裁。
two-versions/messages.old-clients/update.expected:
  source: gpxcge
  linted: eyckqf
  text: 通过 v1 更新 litres 后，旧客户端能看到新值
two-versions/messages.old-clients/update.observed:
  source: r5qe2e
  linted: mu3crp
  text: 对 {tank} 的更新被拒绝或丢失了
two-versions/messages.old-clients/update.happened:
  source: 22t1xr
  linted: brhug2
  text: 通过 `v1` 更新 `{tank}` 的 `litres` 后，旧客户端没有读到新值。
two-versions/messages.old-clients/update.next:
  source: sz1n1t
  linted: n0rqbs
  text: 通过 v1 给 litres 打补丁，看看响应。对比这个字段在两个版本中的 Schema。
two-versions/messages.renamed/nothing.expected:
  source: ghaka3
  linted: 6lpbf9
  text: 'litres: 10，和以前一样'
two-versions/messages.renamed/nothing.observed:
  source: ic5z1u
  linted: 9tu458
  text: 你的答案：两个字段都没有
two-versions/messages.renamed/nothing.next:
  source: 7pxb0u
  linted: ygq00x
  text: north 仍以 v1alpha1 存储，所以读取时不需要转换。下一次写入会把它存为 v1，那时 litres 才会被剪裁。
two-versions/messages.renamed/volume.expected:
  source: ghaka3
  linted: 6lpbf9
  text: 'litres: 10，和以前一样'
two-versions/messages.renamed/volume.observed:
  source: arcq23
  linted: ptfe0n
  text: 你的答案：换成了新名称
two-versions/messages.renamed/volume.next:
  source: 7mg2xe
  linted: fz8do2
  text: API 服务器无从知道 volume 是用来取代 litres 的。只有转换 Webhook 才能在两者之间转换。
two-versions/messages.stored.expected:
  source: dw5ha7
  linted: 8p1u83
  text: 两个都有
two-versions/messages.stored.observed:
  source: wz818h
  linted: 6sw2oi
  text: '{total} 项中答对 {right} 项'
two-versions/messages.stored.next:
  source: 6mpu4x
  linted: gqc3nz
  text: 这个列表包含当前的存储版本，以及可能仍存有对象的所有早期存储版本。
two-versions/messages.stored/v1alpha1.expected:
  source: dw5ha7
  linted: 8p1u83
  text: 两个都有
two-versions/messages.stored/v1alpha1.observed:
  source: qcpvk9
  linted: aodxqs
  text: 你的答案：只有 v1
two-versions/messages.stored/v1alpha1.next:
  source: nj65i3
  linted: uyprtn
  text: 修改 CRD 不会重写已有的三个 Tank，所以在迁移它们之前，v1alpha1 会一直留在列表中。
two-versions/messages.storage.expected:
  source: p2nilq
  linted: 6rg1uc
  text: 存储版本是 v1
two-versions/messages.storage.happened:
  source: 4m2jhr
  linted: 2wjke9
  text: 新的 Tank 没有以 `v1` 存储。
two-versions/messages.storage.next:
  source: jdceql
  linted: bjeq8e
  text: 检查每个版本下的 `storage`。
two-versions/messages.storage/two.expected:
  source: p2nilq
  linted: 6rg1uc
  text: 存储版本是 v1
two-versions/messages.storage/two.observed:
  source: jxr59o
  linted: nckviw
  text: 'CRD 被拒绝：两个版本都设置了 storage: true'
two-versions/messages.storage/two.happened:
  source: jvgpgl
  linted: 1ijlbq
  text: API 服务器拒绝了这个 CRD，存储版本必须恰好有一个。
two-versions/messages.storage/two.next:
  source: gtmu45
  linted: ugfj8u
  text: 执行 `kubectl apply -f crd.yaml`，看看报错。一个对象能以几种形式存储？
two-versions/messages.storage/dropped.expected:
  source: p2nilq
  linted: 6rg1uc
  text: 存储版本是 v1
two-versions/messages.storage/dropped.observed:
  source: k3e41q
  linted: bghaql
  text: CRD 被拒绝：缺少 v1alpha1
two-versions/messages.storage/dropped.happened:
  source: xt1tmh
  linted: ucx5pg
  text: API 服务器拒绝了缺少 `v1alpha1` 的 CRD。
two-versions/messages.storage/dropped.next:
  source: ltdp9z
  linted: a27iwq
  text: 还有三个 Tank 以 v1alpha1 存储，所以 CRD 中必须保留这个版本。把它加回去。
two-versions/messages.new-field.expected:
  source: tphmdp
  linted: a10kor
  text: east 存在，volume 为 40
two-versions/messages.new-field.observed:
  source: ruafbo
  linted: ugw41n
  text: 没有这个对象，或者没有 volume
two-versions/messages.new-field.happened:
  source: p1fsji
  linted: qd1svh
  text: '没能读回带有 `volume: 40` 的 Tank `east`。'
two-versions/messages.new-field.next:
  source: 1j3358
  linted: ejjuiy
  text: 确认 v1 的 Schema 在 spec 下列出了 volume。
two-versions/messages.old-clients.expected:
  source: qcta7h
  linted: 37exuh
  text: 三个 Tank 都有 litres
two-versions/messages.old-clients.observed:
  source: xbkz97
  linted: kzlgrw
  text: '{tank} 缺少 litres'
two-versions/messages.old-clients.happened:
  source: 5rdurg
  linted: 5nbr25
  text: 旧客户端在 `{tank}` 中读不到原来的 `litres` 了。
two-versions/messages.old-clients.next:
  source: 077p4z
  linted: oo9lgt
  text: 给一个 Tank 打上标签，再通过 v1alpha1 读取它。写入时保留哪些字段，由哪个版本的 Schema 决定？
two-versions/messages.old-clients/not-served.expected:
  source: qcta7h
  linted: 37exuh
  text: 三个 Tank 都有 litres
two-versions/messages.old-clients/not-served.observed:
  source: ehw7tg
  linted: kdg6ui
  text: 没有提供 v1alpha1，所以旧客户端收到 404
two-versions/messages.old-clients/not-served.happened:
  source: y8vo9k
  linted: ok0zdv
  text: '`v1alpha1` 的客户端无法再列出 Tank。'
two-versions/messages.old-clients/not-served.next:
  source: yt6h03
  linted: lf1scf
  text: 对比两个版本的 `served`。
two-versions/story.defined:
  source: hqspa1
  linted: 5ijamz
  text: kubectl apply -f crd.yaml
two-versions/story.created:
  source: ydl7vg
  linted: 2mxmt7
  text: 客户端通过 v1 创建 Tank east
two-versions/story.labelled:
  source: kpftb2
  linted: txueea
  text: 客户端通过 v1 给 Tank north 打标签
two-versions/story.CommandEnded:
  source: 8zp9yu
  linted: 66uowj
  text: '{line}：退出码 {exitCode}'
two-versions/hints.0:
  source: yxb7e1
  linted: 266ash
  text: 每次写入都会把对象转换为存储版本。这个版本的 Schema 必须列出哪些字段，才不会丢数据？
two-versions/hints.1:
  source: 7zs4iz
  linted: 72voi9
  text: '复制 v1alpha1 这一项作为 v1，加上新字段，但不要删除旧字段。只能有一个版本设置 storage: true。'
two-versions/hints.2:
  source: h3lwzy
  linted: ysewp5
  text: '两个版本都对外提供。v1alpha1 设置 storage: false，包含 litres 字段。v1 设置 storage: true，同时包含 litres 和 volume。'
two-versions/simplified.0:
  source: f1fs9v
  linted: v8nqqi
  text: 这里没有任何机制保证 litres 与 volume 相等。在生产环境中，这件事会由控制器或转换 Webhook 来做。
two-versions/phrases.no-storage:
  source: aojbwc
  linted: 5iiphs
  text: 没有存储版本
quiz.alone.stem:
  source: pfsuxq
  linted: bk59qy
  text: '你定义了 `Site` 类型，并创建了一个 `size: 3` 的对象，此外什么都没安装。一分钟后集群里有什么？'
quiz.alone.options.something:
  source: qmxpqa
  linted: sdqz78
  text: Site 和三个新的 Pod
quiz.alone.options.warned:
  source: jxorru
  linted: 2y80oj
  text: Site 和一条警告事件
quiz.alone.options.nothing:
  source: j0wttj
  linted: 80gqs4
  text: Site，没有别的新对象
quiz.alone.explanations.something:
  source: 8kx6vr
  linted: n9waqf
  text: CRD 规定了字段的名称和类型，但没有把它与 Pod 联系起来。这需要控制器来做。
quiz.alone.explanations.warned:
  source: nl1k2a
  linted: yy1yj9
  text: 对象符合 Schema，API 服务器没有什么可警告的。它并不知道有没有控制器。
quiz.alone.explanations.nothing:
  source: 5mb6u3
  linted: nhpw2e
  text: API 服务器会存储对象，但在控制器处理它之前，不会再发生任何事。
quiz.name.stem:
  source: pczod6
  linted: zmp4vc
  text: 一个 CRD 的组是 `example.com`，复数名称是 `sites`，你把它命名为 `my-sites`。API 服务器会怎么处理？
quiz.name.options.refused:
  source: 85miui
  linted: herukd
  text: 认为 CRD 不合法，拒绝它
quiz.name.options.taken:
  source: 7z53jw
  linted: exzv6v
  text: 原样接受这个 CRD
quiz.name.options.renamed:
  source: nygjuy
  linted: zdy8x7
  text: 把 CRD 改成匹配的名称
quiz.name.explanations.refused:
  source: cb4ohr
  linted: u2hzfa
  text: 名称必须是 sites.example.com，这样两个 CRD 就不可能定义同一种资源。
quiz.name.explanations.taken:
  source: teon69
  linted: vl3r2i
  text: 大多数对象可以使用任何未被占用的名称，但 CRD 的名称必须由复数名称、一个点和组名拼成。
quiz.name.explanations.renamed:
  source: 6lz5lv
  linted: vogbwn
  text: API 服务器会补上某些缺失的字段，但不会修改你给出的名称。
quiz.no-schema.stem:
  source: ntbr18
  linted: a6l0lo
  text: 你提交了一个 `apiextensions.k8s.io/v1` 的 CRD，它唯一的版本没有 Schema。结果会怎样？
quiz.no-schema.options.taken:
  source: w4su8p
  linted: 8beuyu
  text: 创建成功，允许任意字段
quiz.no-schema.options.refused:
  source: zy3pq7
  linted: vnw8qq
  text: 因不完整而被拒绝
quiz.no-schema.options.learned:
  source: 3j8zuf
  linted: jqa1ye
  text: 创建成功，自动推断 Schema
quiz.no-schema.explanations.taken:
  source: basv69
  linted: ymsd29
  text: v1beta1 允许这样做。在 v1 中，即使要允许任意字段，也必须在 Schema 中写明。
quiz.no-schema.explanations.refused:
  source: ptx179
  linted: n9qpw6
  text: 每个版本都必须有 schema.openAPIV3Schema，API 服务器用它来校验和剪裁对象。
quiz.no-schema.explanations.learned:
  source: ry8k2m
  linted: k9gtk9
  text: API 服务器不会根据对象推断 Schema，必须由你提供。
quiz.one-file.stem:
  source: ve2jbe
  linted: 6e13y7
  text: 一个文件里先写了新的 CRD，接着是该类型的一个对象。对它执行一次 `kubectl apply`，这个对象会怎样？
quiz.one-file.options.created:
  source: nkfuud
  linted: m7dbmk
  text: 与 CRD 一起创建成功
quiz.one-file.options.later:
  source: k2ged2
  linted: 70tqq6
  text: 进入队列，稍后创建
quiz.one-file.options.refused:
  source: xs698a
  linted: 6ck5if
  text: 创建失败，报告类型未知
quiz.one-file.explanations.created:
  source: wey7ab
  linted: chyv2v
  text: kubectl 查找对象的类型时，API 服务器还没有开始提供它，所以无法创建对象。
quiz.one-file.explanations.later:
  source: gpeo08
  linted: gvtn82
  text: kubectl 和 API 服务器都不会让失败的对象排队，你只能再提交一次文件。
quiz.one-file.explanations.refused:
  source: razc6i
  linted: x6403n
  text: kubectl 会报告“no matches for kind”。等 CRD 变为 Established，再重新提交这个对象。
quiz.colour.stem:
  source: 3yq6i1
  linted: 1k71tf
  text: 'Schema 只列出了 `spec.size`。你加上 `--validate=false`，提交了一个包含 `size: 3` 和 `color: red` 的对象。最终会存储什么？'
quiz.colour.options.kept:
  source: rg72nh
  linted: hn0b3t
  text: size 和 color 都存储
quiz.colour.options.dropped:
  source: 4wkz2n
  linted: lviw1q
  text: 只存储 size 字段
quiz.colour.options.hidden:
  source: u2iyjx
  linted: ld5391
  text: 都存储，但隐藏 color
quiz.colour.explanations.kept:
  source: sl6n57
  linted: 4fjg6v
  text: 只有 Schema 设置了 x-kubernetes-preserve-unknown-fields，未列出的字段才会存储。
quiz.colour.explanations.dropped:
  source: rjnfdl
  linted: a8ceuh
  text: API 服务器在存储对象之前会剪裁掉未知字段。如果不加这个参数，就会报错。
quiz.colour.explanations.hidden:
  source: 0wiiac
  linted: d8fxas
  text: 对象存入 etcd 之前，color 就已经删掉了，也就谈不上隐藏。
quiz.two-storages.stem:
  source: ifl93y
  linted: krx3nk
  text: '一个 CRD 有 `v1` 和 `v2` 两个版本，都设置了 `storage: true`。API 服务器会怎么处理？'
quiz.two-storages.options.taken:
  source: emfgw1
  linted: 5z48q3
  text: 每个对象存储两份
quiz.two-storages.options.refused:
  source: 85miui
  linted: herukd
  text: 认为 CRD 不合法，拒绝它
quiz.two-storages.options.first:
  source: en2ip2
  linted: 1y6cs2
  text: 只按第一个版本存储
quiz.two-storages.explanations.taken:
  source: aybrv5
  linted: wxo1v4
  text: 每个对象在 etcd 中只有一条记录，客户端请求其他版本时再做转换。
quiz.two-storages.explanations.refused:
  source: byeczj
  linted: mahqr4
  text: 存储版本必须有且只有一个，不过以后可以更换。
quiz.two-storages.explanations.first:
  source: tnmbrv
  linted: wnd84h
  text: API 服务器不会替你选择，因为选错了可能丢失字段。
quiz.renamed.stem:
  source: i577kg
  linted: jlmq5s
  text: 对象原本以 `v1` 存储，带有 `size` 字段。你把 `v2` 设为存储版本，其中改用 `width` 字段，也没有配置 Webhook。此后没有写入过任何对象。`v1` 客户端会读到什么？
quiz.renamed.options.lost:
  source: 7u2rz2
  linted: noqbsd
  text: 没有 size 字段的对象
quiz.renamed.options.kept:
  source: edfcfg
  linted: 4hcw0v
  text: 保留着原有 size 的对象
quiz.renamed.options.translated:
  source: 6zmx6n
  linted: yaga2i
  text: size 复制自 width 的对象
quiz.renamed.explanations.lost:
  source: 08zxmw
  linted: w6xlu8
  text: 要等下一次写入把对象存为 v2，才会这样。修改 CRD 不会重写任何对象。
quiz.renamed.explanations.kept:
  source: hnwqaz
  linted: jhzoou
  text: 这些对象仍以 v1 存储，所以读取时不需要转换。每个对象下一次写入时，size 才会被剪裁。
quiz.renamed.explanations.translated:
  source: nfra6s
  linted: nksl6y
  text: 只有转换 Webhook 才能把 width 映射为 size。默认的转换只修改 apiVersion。
quiz.deleted.stem:
  source: zrfuch
  linted: trqtd3
  text: 某个 CRD 已经有好几个对象。你删除了这个 CRD，一分钟后又重新提交。那些对象怎么样了？
quiz.deleted.options.kept:
  source: 15k3fm
  linted: 1pgf81
  text: 随 CRD 一起恢复了
quiz.deleted.options.gone:
  source: nnaavo
  linted: z91vnl
  text: 被永久删除了
quiz.deleted.options.refused:
  source: 1k1ulf
  linted: k6s94l
  text: 阻止了 CRD 的删除
quiz.deleted.explanations.kept:
  source: p06w5e
  linted: gcaac2
  text: 这些对象不会留在 etcd 中。API 服务器在移除 CRD 之前就会删除它们。
quiz.deleted.explanations.gone:
  source: 4xo85m
  linted: x12rhs
  text: 删除 CRD 会删除该类型的所有对象，所以卸载 Operator 时要小心。
quiz.deleted.explanations.refused:
  source: pmbk7e
  linted: 33qoji
  text: 已有的对象保护不了 CRD，API 服务器会先把它们删掉。
quiz.rights.stem:
  source: z14prw
  linted: 3qeq2t
  text: 你刚安装了 `Site` 的 CRD，没有创建任何角色。对名为 `default` 的 ServiceAccount，`kubectl auth can-i list sites` 会输出什么？
quiz.rights.options.error:
  source: v1woa1
  linted: 0bo73q
  text: 报错，因为还没有 Site
quiz.rights.explanations.yes:
  source: 44ydi7
  linted: u6u94u
  text: 安装 CRD 不会授予任何权限，这个 ServiceAccount 也没有涵盖新类型的规则。
quiz.rights.explanations.no:
  source: hgyi7d
  linted: p7x4qt
  text: 和其他资源一样，ServiceAccount 要访问 sites，也需要相应的角色和绑定。
quiz.rights.explanations.error:
  source: fgvyjb
  linted: zgs4s8
  text: 鉴权只看哪些规则适用于该账号，与对象是否存在无关。
quiz.once.stem:
  source: p85iv0
  linted: 4g9d6h
  text: '一个脚本读取了 `size: 3` 的 Site，创建了有 3 个副本的 Deployment，然后退出。之后你把 size 改为 5。Deployment 会怎样？'
quiz.once.options.follows:
  source: a2l93n
  linted: 9gbpro
  text: 扩容到 5 个副本
quiz.once.options.new:
  source: 1t7efy
  linted: eiovpr
  text: 被更大的 Deployment 替换
quiz.once.options.stays:
  source: g531z4
  linted: sd2wd0
  text: 保持 3 个副本
quiz.once.explanations.follows:
  source: psqvdl
  linted: ei6gfu
  text: 只有脚本知道 size 与副本数的关系，而它已经不在运行了。
quiz.once.explanations.new:
  source: o2u5sf
  linted: omum3t
  text: CRD 和 API 服务器都不会创建 Deployment，那是脚本创建的。
quiz.once.explanations.stays:
  source: 5jjvz4
  linted: 11ncdb
  text: 没有程序调谐这次修改。控制器必须持续运行，才能让两者保持一致。
quiz.from-2019.stem:
  source: gi8csv
  linted: f6obpg
  text: '你向 1.36 版本的集群提交了一个旧 CRD，其中写着 `apiVersion: apiextensions.k8s.io/v1beta1`。结果会怎样？'
quiz.from-2019.options.refused:
  source: z0w73n
  linted: nyzsdb
  text: 因版本未知而失败
quiz.from-2019.options.taken:
  source: u0z2gm
  linted: ersen6
  text: 创建成功，但有警告
quiz.from-2019.options.converted:
  source: 98b4mv
  linted: kf4kyc
  text: 自动转换为 v1 版本
quiz.from-2019.explanations.refused:
  source: 66avqs
  linted: xikmkv
  text: 这个版本已在 1.22 中移除，所以 kubectl 会报告“no matches for kind”。
quiz.from-2019.explanations.taken:
  source: 170gpa
  linted: lj704k
  text: 已弃用但仍在提供的版本才会给出警告，而这个版本已在 1.22 中移除。
quiz.from-2019.explanations.converted:
  source: 4r9i0v
  linted: 3kfpvv
  text: API 服务器只在它提供的版本之间转换，所以你必须自己更新清单。
quiz.names.stem:
  source: vdqrwo
  linted: 9s580w
  text: 为 CRD 的每个字段选出它控制的内容。
quiz.names.options.scope:
  source: y94cjs
  linted: p37kkn
  text: scope
quiz.names.options.url:
  source: wgih3v
  linted: 3d2bko
  text: 资源在 API URL 中的路径
quiz.names.options.namespace:
  source: 64r5y1
  linted: qgqqw2
  text: 对象是否属于命名空间
quiz.names.options.manifest:
  source: ijuxao
  linted: 7lv1ds
  text: 每份清单中写的类型
quiz.names.options.fingers:
  source: 7ata97
  linted: 1oo0aj
  text: kubectl 命令中用的缩写
quiz.names.explanations.right:
  source: hwdoru
  linted: 3m60w4
  text: kind 用在清单中，复数名称用在 URL 中，简称用在 kubectl 命令中。作用域决定对象是否属于命名空间。
quiz.names.explanations.wrong:
  source: 0rduut
  linted: skitlo
  text: '可以对照 Deployment：清单中写 `kind: Deployment`，URL 中是 `/deployments`，缩写是 `deploy`。'
quiz.operator-stopped.stem:
  source: 374j58
  linted: ccte1t
  text: Operator 根据自定义资源创建了 Deployment，之后崩溃，一直没有恢复。这时删除该 Deployment 的一个 Pod，会怎样？
quiz.operator-stopped.options.replaced:
  source: fir46q
  linted: 79pejs
  text: 照常重建
quiz.operator-stopped.options.waits:
  source: aybnt9
  linted: cmgdwb
  text: 等 Operator 恢复后才重建
quiz.operator-stopped.options.removed:
  source: 9f6sdg
  linted: lsxcob
  text: 其他 Pod 也会被删除
quiz.operator-stopped.explanations.replaced:
  source: umomc0
  linted: 8fy14s
  text: 这个 Deployment 是普通对象，由内置控制器维护。只有对自定义资源的修改需要等待。
quiz.operator-stopped.explanations.waits:
  source: 4qkv1h
  linted: xqqvui
  text: Operator 写入的是 Deployment。Pod 由 ReplicaSet 控制器创建，而它仍在运行。
quiz.operator-stopped.explanations.removed:
  source: vrf3ju
  linted: pdq749
  text: 对象删除后，垃圾回收器才会行动。进程崩溃并不会删除属主。
quiz.status-permission.stem:
  source: okomnj
  linted: nvujro
  text: |-
    Operator 给每个 Site 都创建了 Deployment，Site 的状态却始终为空。CRD 启用了 status 子资源。Operator 的 Role 里少了什么？

    ```yaml
    rules:
      - apiGroups: [example.com]
        resources: [sites]
        verbs: [get, list, watch, update, patch]
      - apiGroups: [apps]
        resources: [deployments]
        verbs: [get, list, watch, create, patch]
    ```
quiz.status-permission.options.verb:
  source: mfnt3n
  linted: bi8mm3
  text: '`sites` 的 `create` 权限'
quiz.status-permission.options.resource:
  source: d8liyr
  linted: j4n6ol
  text: 资源 `sites/status`
quiz.status-permission.options.deployment:
  source: rq1n8r
  linted: 4b0c6o
  text: 资源 `deployments/status`
quiz.status-permission.explanations.verb:
  source: cxoom0
  linted: 4tzd6z
  text: 状态是已有对象的一部分，只需更新或打补丁，不用创建。
quiz.status-permission.explanations.resource:
  source: h73gpd
  linted: m0ggd1
  text: 状态通过单独的 URL 写入，`sites` 的权限不包括它。
quiz.status-permission.explanations.deployment:
  source: 5wul2d
  linted: kdpkqe
  text: Operator 只需读取 Deployment 的状态，而读取 Deployment 时就一并拿到了。
quiz.object-first.stem:
  source: tri6cc
  linted: 2csztv
  text: 你安装了 CRD，创建了三个该类型的对象，一天后才启动 Operator。它什么时候处理这三个对象？
quiz.object-first.options.start:
  source: xbhihd
  linted: 5bx5gp
  text: 一启动就处理
quiz.object-first.options.change:
  source: 88v9qj
  linted: x8ueh4
  text: 等对象下次变化时
quiz.object-first.options.again:
  source: 19nc05
  linted: axy4oh
  text: 等你重新创建它们时
quiz.object-first.explanations.start:
  source: 3uuru9
  linted: ph06j7
  text: 控制器启动时先列出已有的对象，不论新旧，逐个调谐。
quiz.object-first.explanations.change:
  source: 8nzuz7
  linted: xdk3d7
  text: 控制器不会等到有变化才动手。它先处理所有已有对象，再监听变化。
quiz.object-first.explanations.again:
  source: evp5zi
  linted: 9uwgbe
  text: 控制器依据当前状态工作，不需要看到创建的过程。
misconceptions.definition-has-behaviour.belief:
  source: c3ly8w
  linted: hews84
  text: CRD 定义了集群如何处理它的对象。
misconceptions.definition-has-behaviour.truth:
  source: 0cen2o
  linted: k1vack
  text: CRD 只定义对象的结构，必须有控制器来处理它们。
misconceptions.reconcile-runs-once.belief:
  source: o6ooje
  linted: juf6lz
  text: 控制器只在对象创建时工作一次。
misconceptions.reconcile-runs-once.truth:
  source: 1c4n61
  linted: o6ffbl
  text: 期望状态和实际状态都可能变化，所以控制器要反复调谐。
misconceptions.controllers-may-everything.belief:
  source: a0hxaw
  linted: x8xpbq
  text: 控制器自动拥有它所管理类型的访问权限。
misconceptions.controllers-may-everything.truth:
  source: o2q782
  linted: a1ywo3
  text: 控制器只是普通的 API 客户端，需要针对新类型的 Role 或 ClusterRole。
misconceptions.kind-exists-at-once.belief:
  source: 92j4ip
  linted: ixcehk
  text: CRD 一存储，就可以创建对象。
misconceptions.kind-exists-at-once.truth:
  source: gnudz1
  linted: 9yt0ym
  text: 要稍等片刻，CRD 有了 Established 状态条件，API 服务器才会提供这种类型。
misconceptions.objects-wait-for-their-kind.belief:
  source: sn6exr
  linted: 7x0436
  text: 类型未知的对象会排队等待，直到它的 CRD 出现。
misconceptions.objects-wait-for-their-kind.truth:
  source: kbqlks
  linted: k1sm3i
  text: 这次操作会失败，什么也不会存储，所以必须重新提交该对象。
misconceptions.indentation-is-all.belief:
  source: b7evoi
  linted: wmrhfp
  text: CRD 只需要组、作用域、版本和复数名称。
misconceptions.indentation-is-all.truth:
  source: 3x7i2w
  linted: temru7
  text: 它还需要 names.kind，每个版本也都要有 Schema。
misconceptions.schema-is-optional.belief:
  source: er53cp
  linted: wklf03
  text: CRD 的版本可以没有 Schema。
misconceptions.schema-is-optional.truth:
  source: dsz9wp
  linted: ie2kwb
  text: 在 apiextensions.k8s.io/v1 中，每个版本都必须有 Schema。
misconceptions.any-name-will-do.belief:
  source: funbg4
  linted: k4hbrc
  text: CRD 可以使用任何未被占用的名称。
misconceptions.any-name-will-do.truth:
  source: jbwq9j
  linted: 6hlqfm
  text: 它的名称必须由复数名称、一个点和组名拼成。
misconceptions.old-versions-stay.belief:
  source: dqg9nm
  linted: cdvouh
  text: API 版本会一直可用。
misconceptions.old-versions-stay.truth:
  source: 2scpzo
  linted: kuyomb
  text: Beta 版本最终会被移除。apiextensions.k8s.io/v1beta1 就已在 1.22 中移除。
misconceptions.unknown-fields-are-kept.belief:
  source: 6294st
  linted: zd7rim
  text: Schema 中没有列出的字段照样会存储。
misconceptions.unknown-fields-are-kept.truth:
  source: fftrez
  linted: hpwv05
  text: 默认情况下，这些字段会被拒绝或剪裁，具体取决于客户端的校验设置。
misconceptions.every-version-is-stored.belief:
  source: t86zc7
  linted: 5reh9c
  text: 对外提供几个版本，对象就存储几份。
misconceptions.every-version-is-stored.truth:
  source: ryvt0i
  linted: 7k2muv
  text: 对象只存储一份，再转换为客户端请求的版本。
misconceptions.versions-are-translated.belief:
  source: r51of1
  linted: a9ujt7
  text: API 服务器会在版本之间转换改了名的字段。
misconceptions.versions-are-translated.truth:
  source: zecfp9
  linted: ukb6uc
  text: 没有转换 Webhook 时，它只修改 apiVersion，并剪裁未知字段。
misconceptions.changing-rewrites.belief:
  source: qzvq2f
  linted: c4uv0p
  text: 更换存储版本会转换已有的对象。
misconceptions.changing-rewrites.truth:
  source: tw0ezf
  linted: ionwzh
  text: 每个对象在再次写入之前，一直保持当初存储时的版本。
misconceptions.objects-outlive-definition.belief:
  source: riso3j
  linted: 0ejslw
  text: 删除 CRD 后，它的对象仍留在 etcd 中。
misconceptions.objects-outlive-definition.truth:
  source: zfq1dn
  linted: 8q91k4
  text: API 服务器会把该类型的所有对象连同 CRD 一起删除。
