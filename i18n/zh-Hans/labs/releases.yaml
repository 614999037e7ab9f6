blue-green/task:
  source: 7iqpab
  linted: 6v3o7n
  text: |-
    # 先测试绿环境，再切换

    用户通过 Service `shop` 访问一家书店的 1.0 版本。同事已经用 `shop-green` 启动了 2.0 版本，还说 Pod 都就绪了，可以发布。

    不要轻信这句话。通过 Service `preview` 测试绿环境：

    `kubectl exec client -- wget -qO- preview`

    如果有问题，先**修好绿环境**，**然后再切换** `shop`，让它指向绿环境。蓝环境要保持运行，以便需要时切回去。
blue-green/steps.green:
  source: l3z127
  linted: lunoch
  text: |-
    同事说 2.0 版本的 `shop-green` 可以发布了，因为 Pod 都已就绪。趁顾客还没用上，先通过 Service `preview` 试一试，有问题就修好。

    `kubectl exec client -- wget -qO- preview`
blue-green/steps.switched:
  source: nyk0p7
  linted: 4xsqxd
  text: 绿色版本能正常响应了。等滚动更新完成，再用 `kubectl edit service shop` 把顾客切换过去。
blue-green/checks.green.title:
  source: j4901e
  linted: 5f9m5a
  text: 通过 Service preview 能得到 2.0 版本的响应
blue-green/checks.green.proves:
  source: sq5cao
  linted: kcdfqn
  text: Pod 就绪，不代表它能正常工作。
blue-green/checks.switched.title:
  source: 7odmmx
  linted: p8mp1i
  text: Service shop 只指向绿环境
blue-green/checks.switched.proves:
  source: wta2aa
  linted: 1mlwpd
  text: 改一次选择器，就能切换所有新连接。
blue-green/checks.order.title:
  source: ioa1w8
  linted: mamo80
  text: 绿环境中有问题的 Pod 都替换掉之后，才修改 Service shop
blue-green/checks.blue.title:
  source: akp4m5
  linted: ec3nt2
  text: 蓝环境仍运行着两个 1.0 版本的副本
blue-green/messages.switched/nothing.expected:
  source: tyzg1w
  linted: rhpps1
  text: Service shop 后面只有绿环境的 Pod
blue-green/messages.switched/nothing.happened:
  source: 47qd9l
  linted: 45zgnh
  text: Service `shop` 后面没有任何就绪的 Pod，顾客的请求全部失败。
blue-green/messages.switched/nothing.next:
  source: dz7a8a
  linted: 7g31vi
  text: 把 `kubectl get service shop -o wide` 中的选择器与 `kubectl get pods --show-labels` 的输出对比一下。
blue-green/messages.green.expected:
  source: dsbxxj
  linted: abgraz
  text: preview 返回成功的响应
blue-green/messages.green.happened:
  source: 1yxi0w
  linted: 8bx7rq
  text: 绿色版本的 Pod 已就绪，访问 `preview` 却失败了。
blue-green/messages.green.next:
  source: cqbi3b
  linted: grui3k
  text: 用 `kubectl describe deployments` 对比两个 Deployment。除了版本，还有什么不同？
blue-green/messages.green/version.expected:
  source: 1gdc0e
  linted: 3k2xe9
  text: shop-green 运行 2.0 版本
blue-green/messages.green/version.happened:
  source: k6w31q
  linted: d2t7fi
  text: '`shop-green` 不再运行 2.0 版本。'
blue-green/messages.green/version.next:
  source: 7tv8o0
  linted: mxz5es
  text: 查看 `kubectl get deployments -o wide` 的 IMAGES 列。
blue-green/messages.green/ready.expected:
  source: r1mjsg
  linted: fd7u2n
  text: 绿环境的两个 Pod 都已更新并就绪
blue-green/messages.green/ready.happened:
  source: 9fytp7
  linted: xx63l3
  text: '`shop-green` 已更新且就绪的 Pod 不是两个。'
blue-green/messages.green/ready.next:
  source: wp0sxn
  linted: 9mx5bv
  text: 执行 `kubectl rollout status deployment/shop-green`。
blue-green/messages.switched.expected:
  source: tyzg1w
  linted: rhpps1
  text: Service shop 后面只有绿环境的 Pod
blue-green/messages.switched.happened:
  source: on2o56
  linted: spqact
  text: Service `shop` 没有把所有顾客都转到绿色版本。
blue-green/messages.switched.next:
  source: dz7a8a
  linted: 7g31vi
  text: 把 `kubectl get service shop -o wide` 中的选择器与 `kubectl get pods --show-labels` 的输出对比一下。
blue-green/messages.order.expected:
  source: 34j4kp
  linted: 0dlin5
  text: 用户不会访问到绿环境中有问题的 Pod
blue-green/messages.order.observed:
  source: gewap7
  linted: gn634n
  text: 有问题的 Pod 还没全部替换，Service 就改了
blue-green/messages.order.happened:
  source: ftq85j
  linted: bwkpe5
  text: 切换 `shop` 时，有故障的绿色 Pod 还在运行。
blue-green/messages.order.next:
  source: n5b8sc
  linted: aub5qa
  text: 撤销这条命令或重新开始，等绿色版本修好并完成滚动更新后再切换。
blue-green/messages.blue.expected:
  source: bd9qkr
  linted: 2mpfcf
  text: shop-blue 有两个就绪的 1.0 版本副本
blue-green/messages.blue.happened:
  source: wu3b94
  linted: kc41zj
  text: '`shop-blue` 不再有两个 1.0 版本的就绪副本。'
blue-green/messages.blue.next:
  source: nqex2r
  linted: f5h63i
  text: 执行 `kubectl get deployments -o wide`。没有蓝环境，就无法快速切回去。
blue-green/facts.database:
  source: joz1cq
  linted: uq9acn
  text: 绿色版本的 `DEPENDS_ON` 指向的数据库与蓝色版本不同。
blue-green/hints.0:
  source: 3r3cig
  linted: 7hq9bn
  text: preview 返回的状态码是 503。读一读 `shop.yaml` 中的两个 Deployment，找出不一样的设置。
blue-green/hints.1:
  source: 334q4u
  linted: glqjlf
  text: 用 `kubectl edit` 或 `kubectl set env` 修改绿环境，再用 `kubectl rollout status` 等待。切换本身就是修改 Service `shop` 的选择器。
blue-green/hints.2:
  source: uuc485
  linted: 5rmpzj
  text: 执行 `kubectl set env deployment/shop-green DEPENDS_ON=database:5432`，等滚动更新完成，再执行 `kubectl set selector service shop app=shop,color=green`。
canary-by-replicas/task:
  source: ob6psd
  linted: ej6zxw
  text: |-
    # 把五分之一的连接分给金丝雀

    一家书店目前由五个 1.0 版本的 Pod 提供服务。你想把 Service `shop` 上 **20%** 的连接分给 **2.0** 版本试运行，但资源**总共只够运行五个 Pod**。

    `canary.yaml` 是金丝雀 Deployment 的初稿。修改这两个文件，然后点击“**提交配置**”。对比 `kubectl get endpointslices` 和 `kubectl get pods -o wide`，就能看到结果。
canary-by-replicas/steps.canary:
  source: 2tka72
  linted: 0n6wbw
  text: 五个 Pod 运行着书店的 1.0 版本，你想同时试用 2.0。打开 `canary.yaml`，把草稿改成这个版本，然后点击“**提交配置**”。
canary-by-replicas/steps.share, room:
  source: 881l71
  linted: mq9qpb
  text: 没有顾客访问，金丝雀就验证不了什么。修改两个文件，把 Service `shop` 20% 的连接分给它，Pod 总共五个。
canary-by-replicas/checks.canary.title:
  source: wl0rvw
  linted: 8yz6mc
  text: 金丝雀运行 2.0 版本
canary-by-replicas/checks.share.title:
  source: iaxvdg
  linted: nl5a8c
  text: Service 的五个端点中有一个是金丝雀
canary-by-replicas/checks.share.proves:
  source: sh9hvk
  linted: rq2pzq
  text: Service 把连接分给所有匹配的 Pod，不管它们属于哪个 Deployment。
canary-by-replicas/checks.room.title:
  source: lt2wlf
  linted: v33583
  text: 运行的 Pod 不超过五个
canary-by-replicas/messages.canary/version.expected:
  source: 51owv1
  linted: 43phql
  text: 金丝雀使用镜像 workbook.example/web-app:2.0
canary-by-replicas/messages.canary/version.happened:
  source: 5xp47q
  linted: 8f6cyy
  text: 除 `shop` 之外，没有 Deployment 在运行 `workbook.example/web-app:2.0`。
canary-by-replicas/messages.canary/version.next:
  source: 7tv8o0
  linted: mxz5es
  text: 查看 `kubectl get deployments -o wide` 的 IMAGES 列。
canary-by-replicas/messages.share.expected:
  source: upz61y
  linted: xqob7d
  text: Service 后面有四个稳定版 Pod 和一个金丝雀 Pod
canary-by-replicas/messages.share.happened:
  source: 0v2o9k
  linted: by40uj
  text: Service 的就绪 Pod 中，金丝雀占 {found}。
canary-by-replicas/messages.share.next:
  source: jn6s8v
  linted: x1u46h
  text: 把 `kubectl get service shop -o wide` 中的选择器与 `kubectl get pods --show-labels` 的输出对比一下，数数有几个 Pod 匹配。
canary-by-replicas/messages.room.expected:
  source: 4cl62d
  linted: irvjl9
  text: 最多 5 个 Pod
canary-by-replicas/messages.room.happened:
  source: cvz5eq
  linted: dtrxog
  text: 现在有 {found} 个 Pod，但只容得下五个。
canary-by-replicas/messages.room.next:
  source: in5xfh
  linted: 29n1ic
  text: 把 `kubectl get deployments` 中的副本数加起来。
canary-by-replicas/messages.share/responds.expected:
  source: zqw2pr
  linted: 53rpew
  text: 每个 Pod 都在 Service 的 8080 端口上响应
canary-by-replicas/messages.share/responds.happened:
  source: 1kkdyh
  linted: yt13ff
  text: 访问其中一个 Pod 的 8080 端口失败了。
canary-by-replicas/messages.share/responds.next:
  source: 94279j
  linted: gen1gi
  text: 没有探针时，Pod 即使没在监听也算就绪。对比金丝雀和稳定版本的容器。
canary-by-replicas/hints.0:
  source: daycd9
  linted: v9edtj
  text: 执行 `kubectl get pods --show-labels`。两个版本的 Pod 有哪个共同的标签？
canary-by-replicas/hints.1:
  source: ns3dik
  linted: e7ytn8
  text: Service 只能按两个版本共有的标签来选择。这样，金丝雀的比例就等于它的副本数除以副本总数。
canary-by-replicas/hints.2:
  source: 8yj1nv
  linted: ihqx5o
  text: '给金丝雀的模板加上标签 `app: shop`，镜像标签改为 `2.0`，只运行一个副本。把 `shop` 改为四个副本，再从 Service 的选择器中去掉 `track`。'
removed-apis/task:
  source: 8k6blw
  linted: 0gp83e
  text: |-
    # 更新过时的清单

    图书馆的书目系统上一次部署还是好几年前，如今 `catalog.yaml` 的大部分内容都会被集群拒绝。在不改变原意的前提下，把它**迁移**到集群提供的 API 版本。

    `kubectl apply -f catalog.yaml --dry-run=server` 会显示还有哪些问题。点击“**提交配置**”后，应该有两个副本在运行，每晚的定时任务已安排好，下面的命令也能输出页面：

    `curl -H 'Host: library.example' 203.0.113.10/books/42`
removed-apis/steps.deployment, job, ingress:
  source: 85w88t
  linted: kaafxd
  text: |-
    图书馆要恢复 `library.example/books` 及其下的目录页面，可旧的 `catalog.yaml` 大部分都被如今的集群拒绝。对照报错逐个迁移，然后点击“**提交配置**”。

    `kubectl apply -f catalog.yaml --dry-run=server`
removed-apis/checks.deployment.title:
  source: um89ub
  linted: lzqt15
  text: Deployment 运行两个副本
removed-apis/checks.deployment.proves:
  source: 0mcxeq
  linted: 6rv70i
  text: 原先有默认值的字段，在新的 API 版本中可能变成必填。
removed-apis/checks.job.title:
  source: i8gddn
  linted: t5lckx
  text: 每晚的定时任务仍按原来的时间表运行
removed-apis/checks.ingress.title:
  source: 260yow
  linted: jx4uoc
  text: Ingress 路由的请求与原来一致
removed-apis/checks.ingress.proves:
  source: t4fkrt
  linted: gv7lb2
  text: 如果字段也变了，只改 `apiVersion` 是不够的。
removed-apis/messages.deployment.expected:
  source: 4ixy7c
  linted: tcizro
  text: catalog 有 2 个就绪的副本
removed-apis/messages.deployment.happened:
  source: tqjgvb
  linted: frdpxn
  text: 还没有带两个就绪副本的 Deployment `catalog`。
removed-apis/messages.deployment.next:
  source: tiy1zy
  linted: c6kx9q
  text: 执行 `kubectl get deployments,pods`。
removed-apis/messages.job.expected:
  source: 1vf5v0
  linted: 2p54jx
  text: 有名为 reminders 的 CronJob，时间表为 0 3 * * *
removed-apis/messages.job.happened:
  source: ktuqdx
  linted: n0606e
  text: 没有按 `0 3 * * *` 运行的 CronJob `reminders`。
removed-apis/messages.job.next:
  source: 889fod
  linted: mqjd2k
  text: 把 `kubectl get cronjobs` 的输出与原来的清单对比一下。
removed-apis/messages.job/image.expected:
  source: 7fw58j
  linted: nfp6sh
  text: 定时任务使用镜像 busybox:1.37
removed-apis/messages.job/image.happened:
  source: kkjg2x
  linted: c9sjbk
  text: '`reminders` 不再运行 `busybox:1.37`。'
removed-apis/messages.job/image.next:
  source: l68au8
  linted: 9s1kzw
  text: 把 `kubectl get cronjobs -o wide` 的输出与原来的清单对比一下。
removed-apis/messages.ingress.expected:
  source: qfa2rr
  linted: 7fwnt4
  text: 访问 /books/42 得到书目系统的响应
removed-apis/messages.ingress.happened:
  source: 3julpl
  linted: eh2fti
  text: 请求 `/books/42` 没有得到书目页面。
removed-apis/messages.ingress.next:
  source: b8p8g5
  linted: t8h028
  text: 执行 `kubectl describe ingress catalog`。检查后端，再看路径的类型是否涵盖子路径。
removed-apis/messages.ingress/other.expected:
  source: 3p5836
  linted: z9vylv
  text: 访问 /admin 得到状态码 404
removed-apis/messages.ingress/other.happened:
  source: s8m0xl
  linted: uti8hl
  text: 请求 `/admin` 不再返回 404。
removed-apis/messages.ingress/other.next:
  source: 69ber2
  linted: lg08an
  text: 执行 `kubectl describe ingress catalog`。只有 /books 及其子路径才应该到达书目系统。
removed-apis/messages.ingress/host.expected:
  source: m0dqhk
  linted: xmwqyn
  text: 访问主机名 other.example 得到状态码 404
removed-apis/messages.ingress/host.happened:
  source: uu2j1p
  linted: wpw6he
  text: 请求 `other.example` 不再返回 404。
removed-apis/messages.ingress/host.next:
  source: ivixyg
  linted: guqnrs
  text: 查看 `kubectl get ingress` 的 HOSTS 列。没有主机名的规则会匹配所有主机名。
removed-apis/messages.job/suspended.expected:
  source: wpf8dc
  linted: tsmtvr
  text: CronJob 每晚都运行
removed-apis/messages.job/suspended.observed:
  source: zpipox
  linted: rfxoj6
  text: 它已挂起
removed-apis/messages.job/suspended.happened:
  source: 7aotd0
  linted: ras8cw
  text: '`reminders` 已暂停，今晚不会运行。'
removed-apis/messages.job/suspended.next:
  source: tifqd9
  linted: 4dadbk
  text: 查看 `kubectl get cronjobs` 的 SUSPEND 列。
removed-apis/hints.0:
  source: t8hg39
  linted: gcdrlw
  text: '`kubectl api-resources` 会显示每种资源类型当前的 API 组和版本。先改这些，再重新试运行。'
removed-apis/hints.1:
  source: nvtqf9
  linted: dta3vu
  text: 一个对象只需要换版本，一个缺少如今必填的字段，还有一个的字段改了名。试试 `kubectl explain ingress.spec.rules.http.paths --recursive`。
removed-apis/hints.2:
  source: tw88c3
  linted: fepseq
  text: '使用 `apps/v1` 并加上 `selector`，再使用 `batch/v1`。在 `networking.k8s.io/v1` 中，路径需要 `pathType: Prefix`，后端要写成 `service: { name: catalog, port: { number: 80 } }`。'
quiz.ready-but-broken.stem:
  source: xv43p0
  linted: zci4x3
  text: 新版本能通过就绪探针，却给所有用户返回状态码 500。滚动更新会怎么处理？
quiz.ready-but-broken.options.finishes:
  source: rxycg4
  linted: thgq4c
  text: 替换所有 Pod
quiz.ready-but-broken.options.stalls:
  source: ubmah4
  linted: ycy2g1
  text: 卡在第一个新 Pod 上
quiz.ready-but-broken.options.undoes:
  source: 6jqgmw
  linted: gawtpl
  text: 自动回滚
quiz.ready-but-broken.explanations.finishes:
  source: aansuy
  linted: v25ng2
  text: Deployment 只看是否就绪，并不知道用户收到了什么响应。
quiz.ready-but-broken.explanations.stalls:
  source: 0lfas9
  linted: 93w23b
  text: 只有新 Pod 无法就绪，滚动更新才会卡住，而这些 Pod 通过了探针。
quiz.ready-but-broken.explanations.undoes:
  source: 99tkwc
  linted: 46n5tz
  text: Kubernetes 不会自动撤销滚动更新，哪怕它已经卡了很久。
quiz.empty-green.stem:
  source: e8qwob
  linted: xei35s
  text: 蓝环境是健康的。你把 Service 的选择器切到了绿环境，但绿环境还没有任何 Pod。新连接会去哪里？
quiz.empty-green.options.blue:
  source: xqc3oe
  linted: b6agpu
  text: 暂时仍去蓝环境
quiz.empty-green.options.queued:
  source: sj1ud8
  linted: 3qwic2
  text: 进入队列等待
quiz.empty-green.options.nowhere:
  source: yr0htq
  linted: qocplx
  text: 直接失败
quiz.empty-green.explanations.blue:
  source: 2zs4xn
  linted: 0z5jwl
  text: Service 没有兜底机制，它的端点就是当前选择器匹配到的那些 Pod。
quiz.empty-green.explanations.queued:
  source: fnutvx
  linted: okxhrl
  text: Service 只是一组转发规则，并没有进程可以暂存连接。
quiz.empty-green.explanations.nowhere:
  source: 2op14i
  linted: fn7uv4
  text: Service 现在没有端点，也不记得之前选中过哪些 Pod。
quiz.share.stem:
  source: fnhyue
  linted: wzu7d8
  text: 某个 Service 选中了三个稳定版 Pod 和一个金丝雀 Pod，它们分属两个 Deployment。金丝雀会分到多少连接？
quiz.share.options.half:
  source: uw1lll
  linted: misd24
  text: 约 50%
quiz.share.options.quarter:
  source: 0h0z5c
  linted: s9byfa
  text: 约 25%
quiz.share.options.third:
  source: 8837y9
  linted: m11min
  text: 约 33%
quiz.share.explanations.half:
  source: a4cqrn
  linted: hvgrup
  text: Service 选择的不是 Deployment，所以无法在两者之间平分连接。
quiz.share.explanations.quarter:
  source: 5rnely
  linted: xgw46e
  text: Service 有四个地位相同的端点，它不知道也不关心它们各属于哪个 Deployment。
quiz.share.explanations.third:
  source: x1t6bz
  linted: 2iy90t
  text: 一比三是两个版本之间的比例，也就是每四条连接中有一条。
quiz.removed-version.stem:
  source: loqy01
  linted: dtbh78
  text: '你向 1.36 版本的集群提交了一个 CronJob，其中写着 `apiVersion: batch/v1beta1`。结果会怎样？'
quiz.removed-version.options.error:
  source: fbl995
  linted: vg0wf1
  text: 命令失败
quiz.removed-version.options.converted:
  source: h13irh
  linted: du5tdn
  text: 自动转换为 `batch/v1`
quiz.removed-version.options.warning:
  source: m8i05d
  linted: ud7vtl
  text: 能成功，但有警告
quiz.removed-version.explanations.error:
  source: pf56uu
  linted: sqncef
  text: 这个版本已在 1.25 中移除，kubectl 找不到可以接收这份清单的 API。
quiz.removed-version.explanations.converted:
  source: zvqygv
  linted: 5pb1ei
  text: API 服务器只在仍然提供的版本之间转换，而这个版本已经移除了。
quiz.removed-version.explanations.warning:
  source: xvmoyi
  linted: f4c26x
  text: 从 1.21 到 1.24 确实如此，那时这个版本已弃用，但还没有移除。
quiz.existing-objects.stem:
  source: 972c4d
  linted: go0b6n
  text: 某个 Ingress 是通过 Beta 版本创建的，集群升级后这个版本被移除了。这个 Ingress 会怎样？
quiz.existing-objects.options.deleted:
  source: cviiy4
  linted: 8z9re9
  text: 在升级时被删除
quiz.existing-objects.options.frozen:
  source: j35ivn
  linted: hk11y8
  text: 仍然有效，但谁都无法修改
quiz.existing-objects.options.remains:
  source: b0n6po
  linted: p22s9k
  text: 可以通过 `v1` 读取
quiz.existing-objects.explanations.deleted:
  source: wtxwws
  linted: hqtotb
  text: 升级移除的是 API 接口，不是对象。失效的是你的旧清单。
quiz.existing-objects.explanations.frozen:
  source: zspdt7
  linted: sijvo1
  text: 只要使用集群仍然提供的版本，就可以照常修改。
quiz.existing-objects.explanations.remains:
  source: 3vlnkt
  linted: u57kgh
  text: 版本只是访问对象的一种方式，所以现有对象仍可通过新版本访问。
quiz.weights.stem:
  source: 8nguny
  linted: x4k6db
  text: 某个 HTTPRoute 中，`stable` 的权重是 4，`canary` 的权重是 1。两个 Service 各有两个 Pod。金丝雀会分到多少请求？
quiz.weights.explanations.percent:
  source: 50xbqr
  linted: yc0400
  text: 权重是比例，不是百分数，所以总和不必等于一百。
quiz.weights.explanations.fifth:
  source: 1sjv51
  linted: zg4nz6
  text: 后端分到的比例等于它的权重除以权重之和，与 Pod 的数量无关。
quiz.weights.explanations.half:
  source: 10w87h
  linted: vw68d2
  text: 在同一个 Service 内部，比例才由副本数决定，而路由会先在 Service 之间做选择。
quiz.tiny-share.stem:
  source: 1ma5jz
  linted: 76vvy7
  text: 你的应用有四个副本，现在想拿 1% 的请求来试用新版本。该用什么办法？
quiz.tiny-share.options.route:
  source: v3l1sh
  linted: 1pvt6x
  text: 使用带权重的路由
quiz.tiny-share.options.replicas:
  source: 49xc5h
  linted: 7yqv82
  text: 在 Service 后面再加一个 Pod
quiz.tiny-share.explanations.route:
  source: lwslx8
  linted: g6uqgv
  text: 七层代理对每个请求单独决策，所以比例与 Pod 的数量无关。
quiz.tiny-share.explanations.replicas:
  source: 8dngog
  linted: zezh8q
  text: 五个 Pod 中的一个会分到大约五分之一的连接，是目标的二十倍。
quiz.tiny-share.explanations.surge:
  source: tafamc
  linted: dtpjgq
  text: 它控制的是滚动更新的节奏，最终仍会替换所有 Pod。
quiz.never-mixed.stem:
  source: 7a6xmg
  linted: 9488ud
  text: 你想在任何用户访问之前，先在集群里以完整的规模测试新版本，还要能立即切回去。哪种策略合适？
quiz.never-mixed.options.canary:
  source: z6c8ys
  linted: nbb9ru
  text: 金丝雀发布
quiz.never-mixed.options.rolling:
  source: ic02u2
  linted: 93pxi4
  text: 滚动更新
quiz.never-mixed.options.blue-green:
  source: 3ft562
  linted: li6rbp
  text: 蓝绿发布
quiz.never-mixed.explanations.canary:
  source: zkc0ox
  linted: 3wpcwm
  text: 金丝雀的规模很小，而且它的目的正是让一部分真实用户来检验。
quiz.never-mixed.explanations.rolling:
  source: 7mlra1
  linted: 5pxfax
  text: 每个新 Pod 一就绪就会收到流量，而且退回去还得再做一次滚动更新。
quiz.never-mixed.explanations.blue-green:
  source: vlnfbr
  linted: 3vlhqc
  text: 切换之前，新 Pod 不接收用户流量；切换之后，旧 Pod 仍在运行。
quiz.stable-promise.stem:
  source: 0k44cr
  linted: bi62k3
  text: kubectl 警告说某个稳定版 `v1` API 已弃用。弃用策略对此有什么承诺？
quiz.stable-promise.options.three:
  source: s73gwt
  linted: 7nrfzn
  text: 再保留三个次版本
quiz.stable-promise.options.stays:
  source: o1mp5j
  linted: uz2w8n
  text: 在整个 1.x 期间都会提供
quiz.stable-promise.options.none:
  source: hw636k
  linted: zczvy0
  text: 没有任何承诺
quiz.stable-promise.explanations.three:
  source: 02cvvf
  linted: i04ia9
  text: 那是 Beta 版本的规则：过了三个版本或九个月后移除，以较长者为准。
quiz.stable-promise.explanations.stays:
  source: yx89z5
  linted: 2fbvtl
  text: 稳定版可以标记为已弃用，但在同一个主版本内不得移除。
quiz.stable-promise.explanations.none:
  source: rvzx6e
  linted: 5zkv3b
  text: 只有 Alpha 版本没有任何承诺，可能在任何一个版本中移除，且不另行通知。
quiz.shared-data.stem:
  source: 8xz7bg
  linted: q5bj59
  text: 绿环境与蓝环境共用数据库，绿环境给其中一列改了名。你发现 bug 后，把 Service 切了回去。结果会怎样？
quiz.shared-data.options.broken:
  source: yxek0g
  linted: plkahe
  text: 蓝环境出错，因为那一列不见了
quiz.shared-data.options.restored:
  source: 5xlqgu
  linted: tsh1a6
  text: 一切恢复原样
quiz.shared-data.options.refused:
  source: smlzai
  linted: k15u4a
  text: 对选择器的修改被拒绝
quiz.shared-data.explanations.broken:
  source: jhlybk
  linted: 7pdjn8
  text: 选择器只切换流量。数据仍是绿环境改过的样子，所以两个版本都必须能兼容它。
quiz.shared-data.explanations.restored:
  source: b5i256
  linted: lpooj8
  text: Pod 还是原来那些，但 Kubernetes 无法撤销数据库中的改动。
quiz.shared-data.explanations.refused:
  source: g98h5v
  linted: uvx72o
  text: 只要选择器合法，API 服务器就会接受，它对背后的应用一无所知。
quiz.early-green.stem:
  source: olcehr
  linted: kdn4bk
  text: |-
    你启动了绿环境准备测试，还没有动 Service，用户却已经看到了新版本。为什么？

    ```text
    $ kubectl describe service shop | grep Selector
    Selector:                 app=shop
    ```
quiz.early-green.options.newest:
  source: q6xvu7
  linted: 8f1irm
  text: Service 优先选择最新的 Pod
quiz.early-green.options.both:
  source: 2tjk0y
  linted: 39xmjq
  text: 两个版本都有这个标签
quiz.early-green.options.rollout:
  source: ws7a2f
  linted: tujyk8
  text: 绿环境替换了蓝环境
quiz.early-green.explanations.newest:
  source: pq9v3i
  linted: z5eahr
  text: 只要 Pod 已就绪并且匹配选择器，Service 就一视同仁，不分新旧。
quiz.early-green.explanations.both:
  source: onix0f
  linted: 5q10b4
  text: '启动绿环境之前，选择器里就该有 `color: blue`。少了它，等于意外做了一次金丝雀发布。'
quiz.early-green.explanations.rollout:
  source: 7kkyk1
  linted: xx52ne
  text: 两个 Deployment 相互独立，启动一个不会删除另一个的 Pod。
quiz.reapplied.stem:
  source: qpg513
  linted: oy65c5
  text: '你用 `kubectl patch` 把 Service 从蓝环境切到了绿环境。第二天，流水线对没改过的清单执行 `kubectl apply`，里面仍写着 `color: blue`。会怎样？'
quiz.reapplied.options.nothing:
  source: mkdrcw
  linted: r3gwj7
  text: 文件没变，所以没有影响
quiz.reapplied.options.conflict:
  source: 4a1vfd
  linted: 1fae9t
  text: 报告冲突
quiz.reapplied.options.blue:
  source: zydgt0
  linted: fo7e7v
  text: 这次发布被撤销
quiz.reapplied.explanations.nothing:
  source: ynaxnv
  linted: td8rtv
  text: kubectl 会比较文件和集群中的对象，把不一致的字段都改成文件里的值。
quiz.reapplied.explanations.conflict:
  source: q9fmu6
  linted: 4qo4i1
  text: 普通的 `kubectl apply` 直接覆盖字段，不管上次是谁改的。
quiz.reapplied.explanations.blue:
  source: 61knci
  linted: kzx8nf
  text: 选择器会切回蓝环境。如果那时蓝环境已经删除，网站就无法访问了。
quiz.missing-weight.stem:
  source: xh7cts
  linted: ag876b
  text: |-
    这条 HTTPRoute 规则本该把 10% 的请求分给金丝雀版本。它有什么问题？

    ```yaml
    - backendRefs:
        - name: stable
          port: 80
        - name: canary
          port: 80
          weight: 10
    ```
quiz.missing-weight.options.most:
  source: jw0i0b
  linted: wqr3cp
  text: 金丝雀版本会分到约 91%
quiz.missing-weight.options.invalid:
  source: 7ppb6g
  linted: f7hnoc
  text: 权重之和必须是 100
quiz.missing-weight.options.first:
  source: 37117u
  linted: k8bdze
  text: 请求全都给了第一个后端
quiz.missing-weight.explanations.most:
  source: iqy21c
  linted: fom3w3
  text: '`stable` 的权重默认是 1，所以每 11 个请求中有 10 个发给金丝雀版本。应把 `stable` 的权重设为 90。'
quiz.missing-weight.explanations.invalid:
  source: 08bb9r
  linted: maarhz
  text: 权重表示比例，总和是多少都行，所以这条路由是有效的。
quiz.missing-weight.explanations.first:
  source: i8kojq
  linted: mwfwgl
  text: 后端的顺序无关紧要，各后端按权重比例分配请求。
quiz.testers-miss-the-canary.stem:
  source: ylf48v
  linted: tj14d8
  text: |-
    测试人员的每个请求都带着 `X-Beta: on`。访问 `/` 时能到达金丝雀版本，访问 `/api` 时却总是得到稳定版本。

    ```yaml
    - matches:
        - path: { value: /api }
      backendRefs:
        - { name: stable, port: 80 }
    - matches:
        - headers:
            - { name: X-Beta, value: "on" }
      backendRefs:
        - { name: canary, port: 80 }
    ```

    这些 HTTPRoute 规则有什么问题？
quiz.testers-miss-the-canary.options.order:
  source: 9vi4tc
  linted: 9s0ag9
  text: 请求头规则必须写在前面
quiz.testers-miss-the-canary.options.path:
  source: 29zsm4
  linted: 8ipsk9
  text: 更长的前缀优先于请求头
quiz.testers-miss-the-canary.options.weight:
  source: oq8uy1
  linted: tjjonp
  text: 金丝雀的后端没有设置权重
quiz.testers-miss-the-canary.explanations.order:
  source: i0oizw
  linted: 4ggs9e
  text: 只有规则同样具体时，顺序才起作用。把这两条对调，`/api` 仍然会转到稳定版本。
quiz.testers-miss-the-canary.explanations.path:
  source: 0xno7o
  linted: 26pdqj
  text: 请求头规则相当于前缀 `/`，而路径先于请求头比较。再加一条同时包含 `/api` 和这个请求头的匹配条件。
quiz.testers-miss-the-canary.explanations.weight:
  source: 3ebs49
  linted: egttgp
  text: 权重用于在同一条规则的多个后端之间分配请求。只有一个后端时，请求全归它，访问 `/` 的结果就是证明。
quiz.switch-back.stem:
  source: 1pbamf
  linted: gc55td
  text: 发布 {bad} 之后，`shop` 的顾客就遇到了问题。把流量全部切回这个应用的上一个版本，不要修改 Pod，也不要重建任何对象。
quiz.switch-back.explanations.right:
  source: q8ziol
  linted: 2skqvx
  text: '{good} Pod 一直在运行，kube-proxy 一更新规则，新连接就会发给它。'
quiz.switch-back.explanations.wrong:
  source: c6j562
  linted: hoxgvb
  text: Service 靠两个标签找 Pod。哪个用来区分版本？又是在哪里选择的？
quiz.switch-back.explanations.too-wide:
  source: pux0i7
  linted: 65vcsm
  text: 少了 `app=shop`，Service 还会选中这个命名空间里其他应用的 {good} Pod。
quiz.widen-the-canary.stem:
  source: pz7by0
  linted: 5xzigy
  text: 一个 Service 同时选择两个 Deployment 的 Pod。请让金丝雀分到 {percent}% 的连接，不要改动 `stable`。
quiz.widen-the-canary.explanations.right:
  source: q8d1st
  linted: au2085
  text: 每个就绪 Pod 的份额相同，所以 {pods} 个金丝雀 Pod 配 3 个稳定版 Pod，平均能分到 {percent}%。
quiz.widen-the-canary.explanations.wrong:
  source: i3rtnw
  linted: 2tdvld
  text: 一个版本的份额，是它的 Pod 数除以 Pod 总数，总数也包括它自己的。
quiz.canary-gets-most.stem:
  source: gh0amv
  linted: blbtq9
  text: 金丝雀的份额应该正好是 {percent}%，它却收到了大部分请求。请修复路由。
quiz.canary-gets-most.explanations.right:
  source: zpj488
  linted: 68kzoh
  text: '`stable` 没写权重，就按 1 计算。权重表示比例，所以它的权重应是金丝雀的 {ratio} 倍。'
quiz.canary-gets-most.explanations.wrong:
  source: 6udlfj
  linted: dhlyzz
  text: 后端的份额是它的权重除以两个权重之和。这里的和是多少？
misconceptions.rollout-sees-errors.belief:
  source: vv6mh3
  linted: qj9xvz
  text: 新版本返回错误时，滚动更新会停下来。
misconceptions.rollout-sees-errors.truth:
  source: gltvwk
  linted: ll9awh
  text: 只有 Pod 无法就绪时它才会停。探针发现不了的 bug 都会全量发布。
misconceptions.service-waits-for-green.belief:
  source: nwi6u3
  linted: iwqk5v
  text: 新选中的 Pod 就绪之前，Service 会保留旧的 Pod。
misconceptions.service-waits-for-green.truth:
  source: suzfwh
  linted: 9c696m
  text: 端点会立即跟随选择器变化，哪怕结果一个端点都不剩。
misconceptions.service-splits-by-deployment.belief:
  source: zf5ymj
  linted: fzbhd1
  text: Service 在各个 Deployment 之间平分流量。
misconceptions.service-splits-by-deployment.truth:
  source: 4avq4m
  linted: h4p7mf
  text: 它在 Pod 之间分配连接，所以各版本的比例由副本数决定。
misconceptions.removed-versions-are-converted.belief:
  source: udb5i5
  linted: 0c2wl9
  text: 清单使用了已移除的 API 版本，集群会自动转换。
misconceptions.removed-versions-are-converted.truth:
  source: 43g47i
  linted: uk0h42
  text: 集群只在自己提供的版本之间转换。清单得由你来迁移。
misconceptions.unchanged-file-changes-nothing.belief:
  source: uob6fg
  linted: sj4z88
  text: 提交没改过的清单，不会有任何变化。
misconceptions.unchanged-file-changes-nothing.truth:
  source: 69r62b
  linted: aq5amy
  text: 清单里写到的字段都会重置，所以用补丁做的切换会被撤销。
