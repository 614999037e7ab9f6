fix-two-pods/task:
  source: fpudkb
  linted: yvwov6
  text: |-
    # 修复两个无法启动的 Pod

    同事部署了 `pods.yaml`，结果里面的两个 Pod 都不能工作。`frontend` 本应运行 nginx 1.27；`database` 本应运行 PostgreSQL 17，密码为 `correct-horse`。

    用 `kubectl get`、`describe` 和 `logs` 查明问题，然后改正文件。点击“**提交配置**”会重建这两个 Pod。等它们稳定在 `Running` 状态，就完成了。
fix-two-pods/steps.frontend:
  source: 29obua
  linted: xipijk
  text: |-
    `frontend` 应与 `reports` 运行同样的 Web 服务器，后者是集群中一个健康的 Pod。找出故障，改正文件，再点击“**提交配置**”重建其中的 Pod。

    `kubectl get pods`
fix-two-pods/steps.database:
  source: 3k81co
  linted: oj6fup
  text: |-
    `database` 应该运行 PostgreSQL 17，团队的登录密码是 `correct-horse`。查明启动失败的原因并修复。

    `kubectl get pods`
fix-two-pods/checks.frontend.title:
  source: 5125o8
  linted: f4it6o
  text: frontend 能返回欢迎页面
fix-two-pods/checks.frontend.proves:
  source: 8xbtox
  linted: w56bxx
  text: 容器无法启动时，Pod 的事件会说明原因。
fix-two-pods/checks.database.title:
  source: zshca4
  linted: 35vxto
  text: database 使用指定的密码运行
fix-two-pods/checks.database.proves:
  source: emnu8g
  linted: 3cketp
  text: 容器启动后又退出时，它的日志会说明原因。
fix-two-pods/messages.frontend/image.expected:
  source: j68yj9
  linted: ee7vjq
  text: frontend 运行任务指定的 nginx 版本
fix-two-pods/messages.frontend/image.observed:
  source: azqcri
  linted: keelcj
  text: 该版本没有运行
fix-two-pods/messages.frontend/image.happened:
  source: l1m064
  linted: d5g3xi
  text: 没有名为 `frontend` 的 Pod 运行与 `reports` 相同的镜像。
fix-two-pods/messages.frontend/image.next:
  source: twtv3e
  linted: kdoct8
  text: 逐个字符对比 `kubectl describe pod frontend` 和 `kubectl describe pod reports` 中的 `Image`。
fix-two-pods/messages.frontend/server.expected:
  source: 0y67qz
  linted: z217cl
  text: frontend 中的 nginx 有响应
fix-two-pods/messages.frontend/server.happened:
  source: i4kgg5
  linted: epglwa
  text: '`frontend` 的镜像对了，但没有返回欢迎页面。'
fix-two-pods/messages.frontend/server.next:
  source: nn1igi
  linted: yzuxf9
  text: 在 `kubectl describe pod frontend` 中查看容器的状态，以及是否设置了命令。
fix-two-pods/messages.frontend/pull.expected:
  source: 0y67qz
  linted: z217cl
  text: frontend 中的 nginx 有响应
fix-two-pods/messages.frontend/pull.observed:
  source: 0skq9v
  linted: cwtm3u
  text: 节点上没有它的镜像
fix-two-pods/messages.frontend/pull.happened:
  source: 8pm3u5
  linted: sqfxu4
  text: 节点无法获取镜像 `{found}`。
fix-two-pods/messages.frontend/pull.next:
  source: ecln1e
  linted: 1se8bh
  text: 查看 `kubectl describe pod frontend` 末尾的事件，并严格使用任务中的版本。
fix-two-pods/messages.database/image.expected:
  source: 1o42ya
  linted: n4gca2
  text: database 使用镜像 postgres:17
fix-two-pods/messages.database/image.happened:
  source: tq3xtc
  linted: rnv3s3
  text: 不再有名为 `database` 且使用 `postgres:17` 的 Pod。
fix-two-pods/messages.database/image.next:
  source: 0qwcwe
  linted: 3k1ior
  text: 原来的镜像没有错。把它改回去，再查看 `kubectl logs database`。
fix-two-pods/messages.database/server.expected:
  source: g0fito
  linted: 3b76mq
  text: PostgreSQL 接受连接
fix-two-pods/messages.database/server.happened:
  source: 9vcql0
  linted: 9s65x5
  text: '`database` 中的 PostgreSQL 没有接受连接。'
fix-two-pods/messages.database/server.next:
  source: t56f67
  linted: xgeu20
  text: 查看 `kubectl logs database`；如果日志是空的，就看看容器的命令。PostgreSQL 需要的东西，文件里给了吗？
fix-two-pods/messages.database/pull.expected:
  source: g0fito
  linted: 3b76mq
  text: PostgreSQL 接受连接
fix-two-pods/messages.database/pull.observed:
  source: 0skq9v
  linted: cwtm3u
  text: 节点上没有它的镜像
fix-two-pods/messages.database/pull.happened:
  source: 8pm3u5
  linted: sqfxu4
  text: 节点无法获取镜像 `{found}`。
fix-two-pods/messages.database/pull.next:
  source: k7mnxu
  linted: 5zlhzv
  text: 查看 `kubectl describe pod database` 末尾的事件，并严格使用任务中的版本。
fix-two-pods/messages.database/password.expected:
  source: sgko6y
  linted: cptv3p
  text: PostgreSQL 要求使用密码 correct-horse
fix-two-pods/messages.database/password.observed:
  source: v478at
  linted: czfe1p
  text: 密码是别的值，或者不用密码也能连接
fix-two-pods/messages.database/password.happened:
  source: qzqjmv
  linted: jorlpf
  text: PostgreSQL 在运行，但并不要求密码 `correct-horse`。
fix-two-pods/messages.database/password.next:
  source: z55qyl
  linted: 9u13w9
  text: 把日志中提到的密码变量设为这个值，并且不要使用 `trust` 认证方式。
fix-two-pods/messages.database/open.expected:
  source: ow6jvn
  linted: k18c1c
  text: 登录时需要密码
fix-two-pods/messages.database/open.observed:
  source: e0htq0
  linted: a146hs
  text: 错误的密码也能登录
fix-two-pods/messages.database/open.happened:
  source: r9ozhb
  linted: p9kwli
  text: PostgreSQL 启动了，但现在任何人不用密码就能登录。
fix-two-pods/messages.database/open.next:
  source: 1cvy7f
  linted: s7w9qb
  text: 去掉 `trust` 这项设置，它会关闭认证。启动失败时的日志里还给出了另一种办法。
fix-two-pods/facts.tag:
  source: i3o05s
  linted: g2ydr5
  text: 节点无法拉取 `frontend` 的镜像 `nginx:1.72`。
fix-two-pods/facts.healthy:
  source: 58dobi
  linted: kw5arb
  text: 健康的 Pod `reports` 运行的是 `nginx:1.27`。
fix-two-pods/facts.password:
  source: u844oe
  linted: h877ez
  text: PostgreSQL 因为没有设置 `POSTGRES_PASSWORD` 而退出。
fix-two-pods/hints.0:
  source: wb6h8p
  linted: lbhkh6
  text: 先执行 `kubectl get pods`。根据 STATUS 列，就能判断该看 Pod 的事件还是日志。
fix-two-pods/hints.1:
  source: pbfi1f
  linted: xc9sig
  text: '`kubectl describe pod frontend` 会显示哪个镜像拉取失败，`kubectl logs database` 会指出缺少哪个环境变量。'
fix-two-pods/hints.2:
  source: o4ysrq
  linted: pzxb29
  text: 把镜像标签 `1.72` 改成 `1.27`，再把变量名 `DB_PASSWORD` 改成 `POSTGRES_PASSWORD`。
run-a-pod/task:
  source: wnfpbs
  linted: e5ds7f
  text: |-
    # 运行第一个 Pod

    团队想试用 Apache Web 服务器，集群里还有一个别人遗留的测试 Pod。在实验的终端里完成两件事：

    1. 用镜像 `httpd:2.4` 启动一个名为 `greeter` 的 Pod。
    2. 删除 Pod `leftover`。

    等 `kubectl get pods` 显示 `greeter` 处于 `Running` 状态，且不再有 `leftover`，就完成了。
run-a-pod/steps.running:
  source: njbu4k
  linted: r5if06
  text: 团队想试用 Apache Web 服务器。在终端里用 `kubectl run` 启动一个名为 `greeter` 的 Pod，镜像用 `httpd:2.4`。
run-a-pod/steps.deleted:
  source: kp3zsi
  linted: 2ow8c8
  text: |-
    有人留下了一个名为 `leftover` 的测试 Pod，它还在运行。在 Pod 列表里找到它，然后删掉。

    `kubectl get pods`
run-a-pod/checks.running.title:
  source: ynpmg5
  linted: nc6v3h
  text: greeter 运行着 Apache Web 服务器
run-a-pod/checks.running.proves:
  source: c48fvb
  linted: stlucr
  text: 节点下载了镜像，并启动了你的容器。
run-a-pod/checks.deleted.title:
  source: 6cah2k
  linted: ercjwb
  text: leftover 已删除
run-a-pod/checks.deleted.proves:
  source: 1c82de
  linted: eedx1t
  text: 删除 Pod 会停止它的容器，并把它从集群中移除。
run-a-pod/messages.running/image.expected:
  source: hxv80z
  linted: sb1sn6
  text: 有一个名为 greeter 的 Pod，镜像为 httpd:2.4
run-a-pod/messages.running/image.happened:
  source: kh36rs
  linted: r8im2w
  text: 没有名为 `greeter` 且使用镜像 `httpd:2.4` 的 Pod。
run-a-pod/messages.running/image.next:
  source: 6iyky3
  linted: zfmvsm
  text: 核对 `kubectl run` 命令里的名称和 `--image`。只要有一项不对，就删掉那个 Pod 重新运行。
run-a-pod/messages.running/namespace.expected:
  source: hxv80z
  linted: sb1sn6
  text: 有一个名为 greeter 的 Pod，镜像为 httpd:2.4
run-a-pod/messages.running/namespace.observed:
  source: mbek0s
  linted: hl17sg
  text: 它在命名空间 {found} 中
run-a-pod/messages.running/namespace.happened:
  source: 5qv2b1
  linted: p0pgoz
  text: '`greeter` 在命名空间 `{found}` 中，所以 `kubectl get pods` 不会显示它。'
run-a-pod/messages.running/namespace.next:
  source: 6r2u04
  linted: hirt1y
  text: 去掉 `-n`，再运行一次。
run-a-pod/messages.running/deployment.expected:
  source: hxv80z
  linted: sb1sn6
  text: 有一个名为 greeter 的 Pod，镜像为 httpd:2.4
run-a-pod/messages.running/deployment.observed:
  source: 2z33mf
  linted: v88zge
  text: 只有一个同名的 Deployment
run-a-pod/messages.running/deployment.happened:
  source: 4kp19k
  linted: sbd0nm
  text: '`greeter` 是一个 Deployment，它的 Pod 用的是自动生成的更长的名称。'
run-a-pod/messages.running/deployment.next:
  source: z96mxk
  linted: 4rfbsc
  text: 删除它，再用 `kubectl run` 启动单个 Pod。
run-a-pod/messages.running/server.expected:
  source: 4mwnm4
  linted: rj15du
  text: greeter 中的 Web 服务器有响应
run-a-pod/messages.running/server.happened:
  source: 53bomh
  linted: 7m5rpr
  text: '`greeter` 的镜像没错，但它的 Web 服务器没有响应。'
run-a-pod/messages.running/server.next:
  source: o5ah7f
  linted: 4avxhn
  text: 在 `kubectl describe pod greeter` 中查看容器的状态，以及是否带有参数。
run-a-pod/messages.running/pull.expected:
  source: 4mwnm4
  linted: rj15du
  text: greeter 中的 Web 服务器有响应
run-a-pod/messages.running/pull.observed:
  source: 0skq9v
  linted: cwtm3u
  text: 节点上没有它的镜像
run-a-pod/messages.running/pull.happened:
  source: 8pm3u5
  linted: sqfxu4
  text: 节点无法获取镜像 `{found}`。
run-a-pod/messages.running/pull.next:
  source: b99acz
  linted: u070wy
  text: 查看 `kubectl describe pod greeter` 末尾的事件，并严格使用任务中的版本。
run-a-pod/messages.deleted.expected:
  source: mcwbjm
  linted: dp4cxx
  text: 不存在名为 leftover 的 Pod
run-a-pod/messages.deleted.happened:
  source: m2juk9
  linted: u96319
  text: Pod `leftover` 还在。
run-a-pod/messages.deleted.next:
  source: ds7z1s
  linted: 33bi9k
  text: 在 `kubectl get pods` 中找到那个 Pod，把它的类型和名称传给 `kubectl delete`。
run-a-pod/hints.0:
  source: c0y4l6
  linted: 6kek5j
  text: 需要用到三条命令：`kubectl run`、`kubectl get` 和 `kubectl delete`。
run-a-pod/hints.1:
  source: txakal
  linted: 36iati
  text: 正文用的是 `kubectl run hello --image=nginx:1.27`，换掉其中的 Pod 名称和镜像即可。
run-a-pod/hints.2:
  source: 1hi3il
  linted: znqpn4
  text: 先输入 `kubectl run greeter --image=httpd:2.4`，再输入 `kubectl delete pod leftover`。
write-a-manifest/task:
  source: afpir9
  linted: 6hohxr
  text: |-
    # 编写 Pod 清单

    结算团队需要内存数据库 Redis。编辑 `pod.yaml`，描述这样一个 Pod：

    - 名称是 `cache`，位于已有的命名空间 `shop` 中。
    - 只有一个容器，运行镜像 `redis:7.4`。
    - 容器有一个环境变量 `TEAM`，值为 `checkout`。

    点击“**提交配置**”试试这个文件。在本实验中，如果 Pod 已经存在，“提交配置”会先删除再创建。用 `kubectl get pods -n shop` 观察它启动。
write-a-manifest/steps.running:
  source: alje75
  linted: und6q6
  text: 结算团队需要 Redis 数据库。修改 `pod.yaml`，描述命名空间 `shop` 中名为 `cache` 的 Pod，只含一个 `redis:7.4` 容器，再点击“**提交配置**”。
write-a-manifest/steps.variable:
  source: owb2fs
  linted: bi24wo
  text: 现在给容器添加环境变量 `TEAM`，值为 `checkout`，再次点击“**提交配置**”。
write-a-manifest/checks.running.title:
  source: jlgr8o
  linted: yuyj13
  text: cache 在命名空间 shop 中运行 Redis
write-a-manifest/checks.running.proves:
  source: tmvigb
  linted: y86u32
  text: '`metadata` 用来标识 Pod，`spec` 说明它运行什么。'
write-a-manifest/checks.variable.title:
  source: rxtlq1
  linted: ly9tst
  text: 容器能读到 TEAM=checkout
write-a-manifest/checks.variable.proves:
  source: 7yip25
  linted: yh1ymh
  text: '`env` 下的各项会成为容器的环境变量。'
write-a-manifest/messages.running/place.expected:
  source: gcwdni
  linted: t6botz
  text: 命名空间 shop 中有一个名为 cache 的 Pod
write-a-manifest/messages.running/place.happened:
  source: 73lsb5
  linted: e4whjh
  text: 命名空间 `shop` 中没有名为 `cache` 的 Pod。
write-a-manifest/messages.running/place.next:
  source: b9mzrm
  linted: dt2b9n
  text: 运行 `kubectl get pods -A`。你的 Pod 叫什么，在哪个命名空间？
write-a-manifest/messages.running/image.expected:
  source: ge053n
  linted: z9gfpq
  text: 镜像为 redis:7.4
write-a-manifest/messages.running/image.happened:
  source: ktu6ar
  linted: tu263r
  text: '`cache` 用的是 {found}，而不是 `redis:7.4`。'
write-a-manifest/messages.running/image.next:
  source: 19x8xh
  linted: fsd7re
  text: 检查文件中的 `image`，包括冒号后的标签。
write-a-manifest/messages.running/server.expected:
  source: 2mcdnh
  linted: hd8jpw
  text: Pod 中的 Redis 有响应
write-a-manifest/messages.running/server.happened:
  source: 45w61f
  linted: 986ygw
  text: '`cache` 的镜像对了，但 Redis 没有响应。'
write-a-manifest/messages.running/server.next:
  source: ha1z9q
  linted: w9a4jd
  text: 在 `kubectl describe pod cache -n shop` 中查看容器的状态，以及是否设置了命令。
write-a-manifest/messages.running/pull.expected:
  source: 2mcdnh
  linted: hd8jpw
  text: Pod 中的 Redis 有响应
write-a-manifest/messages.running/pull.observed:
  source: 0skq9v
  linted: cwtm3u
  text: 节点上没有它的镜像
write-a-manifest/messages.running/pull.happened:
  source: 8pm3u5
  linted: sqfxu4
  text: 节点无法获取镜像 `{found}`。
write-a-manifest/messages.running/pull.next:
  source: bday1m
  linted: p2aj00
  text: 查看 `kubectl describe pod cache -n shop` 末尾的事件，并严格使用任务中的版本。
write-a-manifest/messages.variable.expected:
  source: yinij1
  linted: pl510i
  text: 在 Pod cache 中执行 `printenv TEAM`，输出 checkout
write-a-manifest/messages.variable.happened:
  source: 6boeb3
  linted: dtcgky
  text: 容器内的 `TEAM` 没有设为 `checkout`。
write-a-manifest/messages.variable.next:
  source: n5xnua
  linted: u3u2dv
  text: '`env` 与 `image` 同级，其中每一项都有 `name` 和 `value`，两者都区分大小写。'
write-a-manifest/messages.running/one.expected:
  source: 416f4n
  linted: hsa76q
  text: Pod 中有 1 个容器
write-a-manifest/messages.running/one.happened:
  source: 4mp9c6
  linted: 1hc54t
  text: '`cache` 的容器不止一个。'
write-a-manifest/messages.running/one.next:
  source: c9wsp4
  linted: bbqnlp
  text: 删掉其他容器，`initContainers` 下的也要删。
write-a-manifest/hints.0:
  source: lrx5ev
  linted: sjilpg
  text: Pod 的名称和命名空间写在 `metadata` 下，镜像和变量则写在 `spec` 下的容器里。
write-a-manifest/hints.1:
  source: ubzzb9
  linted: asiixb
  text: '`env` 与 `image` 对齐。它下面的每个变量以短横线开头，包含 `name` 和 `value`。'
write-a-manifest/hints.2:
  source: 9l3gra
  linted: qqctou
  text: '在 `metadata` 下写上 `name: cache` 和 `namespace: shop`。设置 `image: redis:7.4`，再添加 `env:`，在其中写一项 `- name: TEAM`，并配上 `value: checkout`。'
quiz.where-it-runs.stem:
  source: domqgo
  linted: 7vul7k
  text: 你在笔记本电脑上输入 `kubectl run web --image=nginx:1.27`。nginx 会在哪里运行？
quiz.where-it-runs.options.laptop:
  source: g5nls8
  linted: ih3zf5
  text: 你的笔记本电脑上
quiz.where-it-runs.options.node:
  source: 22u2uc
  linted: chen9f
  text: 某个节点上
quiz.where-it-runs.options.registry:
  source: wyi6v1
  linted: bssj6s
  text: 存放镜像的服务器上
quiz.where-it-runs.explanations.laptop:
  source: l5rmde
  linted: sqyeix
  text: kubectl 只是客户端，向控制平面发完请求就退出了。
quiz.where-it-runs.explanations.node:
  source: ndyraj
  linted: 3amqpc
  text: 控制平面选出一个节点，由该节点下载镜像并启动容器。
quiz.where-it-runs.explanations.registry:
  source: luu5gr
  linted: c6z0ss
  text: 那台服务器叫镜像仓库，只负责存放镜像。节点从那里下载镜像，然后自己运行容器。
quiz.missing-image.stem:
  source: ykbisj
  linted: ssus0h
  text: 你运行了 `kubectl run web --image=nginx:9.99`，但这个镜像标签并不存在。结果会怎样？
quiz.missing-image.options.refused:
  source: 3klslx
  linted: z67pev
  text: kubectl 报错，不创建 Pod
quiz.missing-image.options.latest:
  source: 2ga8w2
  linted: 3a6fgx
  text: Pod 改用最新的标签启动
quiz.missing-image.options.created:
  source: 448onp
  linted: sogsjv
  text: Pod 创建成功，但无法启动
quiz.missing-image.explanations.refused:
  source: gzwsoh
  linted: eya1sq
  text: 控制平面不检查镜像是否存在，要等节点拉取时才会发现。
quiz.missing-image.explanations.latest:
  source: ktt4pp
  linted: hzq8z8
  text: Kubernetes 不会改用别的标签。你写的是哪个镜像，节点就反复尝试拉取哪个。
quiz.missing-image.explanations.created:
  source: 88ppzg
  linted: z8ukp0
  text: Pod 会先保存下来，随后节点拉取镜像失败，状态变为 `ErrImagePull`。
quiz.deleted-pod.stem:
  source: xkuamd
  linted: b7iems
  text: 你用 `kubectl run` 启动了一个 Pod，随后把它删除。一分钟后，`kubectl get pods` 会列出什么？
quiz.deleted-pod.options.gone:
  source: fdjsk1
  linted: cr6932
  text: 一个 Pod 也没有
quiz.deleted-pod.options.replaced:
  source: 9tqbou
  linted: maeord
  text: 一个重建的新 Pod
quiz.deleted-pod.options.stopped:
  source: groq8h
  linted: 9xxsb7
  text: 原来的 Pod，显示已停止
quiz.deleted-pod.explanations.gone:
  source: 03xx1z
  linted: 8cz4qr
  text: Pod 一删除，要求运行它的唯一记录也就没了，Kubernetes 没有理由重建它。
quiz.deleted-pod.explanations.replaced:
  source: bhw8wv
  linted: r6eb5q
  text: 只有由 Deployment 等其他对象管理的 Pod 才会重建，而这个 Pod 不归任何对象管理。
quiz.deleted-pod.explanations.stopped:
  source: fqp3oc
  linted: lqbutg
  text: 容器停止后，删除操作会把对象本身也移除，所以列表里就没有它了。
quiz.apply-twice.stem:
  source: zwb8qu
  linted: 23tfin
  text: 你运行了两次 `kubectl apply -f web.yaml`，其间没有修改文件里的 Pod 清单。第二次运行的结果是什么？
quiz.apply-twice.options.second:
  source: xjyy4j
  linted: 9rmlkh
  text: 创建第二个 Pod
quiz.apply-twice.options.unchanged:
  source: m80oi5
  linted: o8946f
  text: Pod 保持原样
quiz.apply-twice.options.error:
  source: cyha1h
  linted: 6tofil
  text: 因名称已被占用而失败
quiz.apply-twice.explanations.second:
  source: b45s01
  linted: lhpoqt
  text: 资源类型、命名空间和名称共同确定一个对象。这个对象已经存在，所以 apply 会拿它与文件比较。
quiz.apply-twice.explanations.unchanged:
  source: 9ixgxd
  linted: w6s6ir
  text: apply 的作用是让对象与文件一致。两者已经一致，所以 kubectl 显示 `unchanged`。
quiz.apply-twice.explanations.error:
  source: tmvzuv
  linted: gusaut
  text: '`kubectl create` 才会这样失败。apply 本来就是为重复执行设计的，对象已存在也没关系。'
quiz.other-namespace.stem:
  source: fm3mji
  linted: rgodga
  text: 新集群里只有一个 Pod，位于命名空间 `shop`。不加任何参数运行 `kubectl get pods`，会输出什么？
quiz.other-namespace.options.listed:
  source: va17l5
  linted: hxvtfj
  text: 这个 Pod 及其命名空间
quiz.other-namespace.options.error:
  source: utrct6
  linted: sibdxz
  text: 报错，要求加上 `-n`
quiz.other-namespace.options.hidden:
  source: 9cofox
  linted: ejdrkq
  text: 提示没有找到资源
quiz.other-namespace.explanations.listed:
  source: wdhr11
  linted: fboi69
  text: kubectl 一次只查一个命名空间。要列出所有命名空间的 Pod，需要加 `-A`。
quiz.other-namespace.explanations.error:
  source: 98qkid
  linted: om4isb
  text: 这个参数不是必需的。不加时，kubectl 使用当前命名空间，最初是 `default`。
quiz.other-namespace.explanations.hidden:
  source: 9xf9me
  linted: 8r6f9p
  text: kubectl 只查了 `default`，而那里是空的。加上 `-n shop` 或 `-A` 才能看到这个 Pod。
quiz.change-a-variable.stem:
  source: u3jub0
  linted: sdjqc3
  text: Pod 正在运行，你修改了清单中的一个环境变量，然后重新提交。结果会怎样？
quiz.change-a-variable.options.refused:
  source: cyd87b
  linted: ib3bly
  text: 更新被拒绝
quiz.change-a-variable.options.live:
  source: pu6l00
  linted: jydmjm
  text: 进程读到新值
quiz.change-a-variable.options.restarted:
  source: 769bje
  linted: 94ejhs
  text: 容器重启
quiz.change-a-variable.explanations.refused:
  source: azjpzl
  linted: ok9abp
  text: Pod 创建后，spec 的大部分内容就不能再改。要先删除 Pod，再重新提交文件。
quiz.change-a-variable.explanations.live:
  source: 8cb9w0
  linted: qyx2ov
  text: 进程的环境变量是在启动时获得的，而且 Kubernetes 不允许修改这个字段。
quiz.change-a-variable.explanations.restarted:
  source: tt4by4
  linted: nzi0s8
  text: 修改镜像会让容器重启，但已有 Pod 的 `env` 字段根本不能修改。
quiz.spec-and-status.stem:
  source: 2s80qn
  linted: n9daqa
  text: Kubernetes 在 Pod 的哪个部分报告容器是否在运行？
quiz.spec-and-status.explanations.spec:
  source: sqtj89
  linted: ep3b9m
  text: spec 描述的是你想运行什么。无论容器是否已经启动，它都不变。
quiz.spec-and-status.explanations.status:
  source: slbncm
  linted: zn3ehy
  text: Kubernetes 把观测到的情况写入 status，所以清单里不用写这部分。
quiz.spec-and-status.explanations.metadata:
  source: 3udxdn
  linted: cmh9t6
  text: metadata 通过名称、命名空间等字段标识对象，并不描述容器。
quiz.crash-loop.stem:
  source: 78v2zi
  linted: 19onec
  text: 某个 Pod 处于 `CrashLoopBackOff` 状态。哪条命令最有可能显示应用自己的错误信息？
quiz.crash-loop.explanations.logs:
  source: 3lp40l
  linted: i436ii
  text: 容器是启动之后才退出的，所以退出前输出的内容都在日志里。
quiz.crash-loop.explanations.exec:
  source: dcyv5z
  linted: 9jlp8o
  text: exec 要求容器正在运行，而这个容器大部分时间都在等待下一次重启。
quiz.crash-loop.explanations.nodes:
  source: hdxi9n
  linted: 51hef6
  text: 这条命令显示的是节点是否健康，看不出某个应用为什么反复退出。
quiz.never-started.stem:
  source: wtwod0
  linted: rpc4hl
  text: 某个 Pod 处于 `Pending` 状态已有 10 分钟。哪条命令能查出原因？
quiz.never-started.explanations.logs:
  source: u05ya4
  linted: 4r317b
  text: 容器还没启动，应用还没有机会输出任何内容。
quiz.never-started.explanations.explain:
  source: o8np3m
  linted: 0f8y2s
  text: explain 输出的是字段的文档，不会查看集群里的任何具体 Pod。
quiz.never-started.explanations.describe:
  source: o8k2is
  linted: vw2oki
  text: describe 的输出末尾是 Pod 的事件，Kubernetes 为什么无法调度或启动这个 Pod，都记录在那里。
quiz.exec-runs-where.stem:
  source: bvvitk
  linted: 936isk
  text: '`kubectl exec web -- ls /etc` 列出的是哪里的文件？'
quiz.exec-runs-where.options.node:
  source: eig4j9
  linted: 0r0cfy
  text: Pod 所在节点上的文件
quiz.exec-runs-where.options.container:
  source: m0bn8b
  linted: bwec3a
  text: Pod 容器里的文件
quiz.exec-runs-where.options.local:
  source: 6ga34i
  linted: n691ot
  text: 你输入命令的电脑上的文件
quiz.exec-runs-where.explanations.node:
  source: 4ffx9x
  linted: tz9tj6
  text: 命令确实在该节点上执行，但是在容器内部，而容器有自己的文件系统，内容来自镜像。
quiz.exec-runs-where.explanations.container:
  source: xq4234
  linted: p42z49
  text: '`--` 之后的内容都在容器里执行，所以看到的文件与应用看到的相同。'
quiz.exec-runs-where.explanations.local:
  source: vodebp
  linted: bsvypt
  text: kubectl 只是把命令发给集群，再把容器返回的输出显示出来。
quiz.read-the-list.stem:
  source: mzea7k
  linted: fypoyj
  text: |-
    两个新建的 Pod 都不正常。

    ```text
    $ kubectl get pods
    NAME    READY   STATUS             RESTARTS      AGE
    api     0/1     ImagePullBackOff   0             100s
    store   0/1     Error              3 (80s ago)   100s
    ```

    分别该去哪里找原因？
quiz.read-the-list.options.logs:
  source: gqnmsr
  linted: ktghgx
  text: '`api` 的日志和 `store` 的日志'
quiz.read-the-list.options.split:
  source: mwqd7t
  linted: tznb8r
  text: '`api` 的事件和 `store` 的日志'
quiz.read-the-list.options.reverse:
  source: cjmh0t
  linted: tzsqts
  text: '`api` 的日志和 `store` 的事件'
quiz.read-the-list.explanations.logs:
  source: fbvadi
  linted: u6ja4k
  text: '`api` 没拉到镜像，容器没有启动过，也就没有日志。'
quiz.read-the-list.explanations.split:
  source: 4pjqik
  linted: fksssc
  text: kubelet 会把 `api` 拉取失败的原因记成事件。`store` 已经几次启动又退出，原因就在它自己的输出里。
quiz.read-the-list.explanations.reverse:
  source: hs3iei
  linted: 58zqq8
  text: '`api` 从未启动，没有日志。`store` 的事件只能说明它在反复重启。'
quiz.misplaced-env.stem:
  source: wyxjrh
  linted: ecxfn2
  text: |-
    `kubectl apply` 拒绝了这份清单。

    ```yaml
    apiVersion: v1
    kind: Pod
    metadata:
      name: shop
    spec:
      containers:
        - name: server
          image: httpd:2.4
      env:
        - name: MODE
          value: test
    ```

    问题出在哪里？
quiz.misplaced-env.options.indent:
  source: ek2r86
  linted: z7v94i
  text: '`env` 缩进成了 Pod 的字段'
quiz.misplaced-env.options.names:
  source: b161vz
  linted: b38o51
  text: 容器名与 Pod 名不一致
quiz.misplaced-env.options.namespace:
  source: s0gdlg
  linted: 3gmk7b
  text: '`metadata` 没有指定命名空间'
quiz.misplaced-env.explanations.indent:
  source: 6hfhls
  linted: th2i1s
  text: 环境变量属于某个容器，所以 `env` 要与 `image` 对齐。现在它成了未知字段 `spec.env`。
quiz.misplaced-env.explanations.names:
  source: utt7ij
  linted: 75fyo3
  text: 这两个名字互不相干。容器名只用来区分同一个 Pod 里的容器。
quiz.misplaced-env.explanations.namespace:
  source: sluny9
  linted: 38ge3n
  text: 命名空间可以不写，这时 Pod 会建在 kubectl 当前使用的命名空间里。
quiz.forward-backward.stem:
  source: 6ehdgk
  linted: 89pf62
  text: |-
    Pod `shop` 里的应用监听 3000 端口。你执行了下面的命令，`http://localhost:9000` 却没有响应。

    ```sh
    kubectl port-forward pod/shop 3000:9000
    ```

    问题出在哪里？
quiz.forward-backward.options.same:
  source: 9goot0
  linted: 6tb02w
  text: 两个端口号必须相同
quiz.forward-backward.options.address:
  source: g0582i
  linted: h1srl1
  text: URL 必须用 Pod 的 IP 地址
quiz.forward-backward.options.order:
  source: 2gg35q
  linted: t24b3d
  text: 两个端口的顺序写反了
quiz.forward-backward.explanations.same:
  source: 5ao2gw
  linted: arv18b
  text: 两者可以不同，本机上任何空闲端口都能用。
quiz.forward-backward.explanations.address:
  source: j7wgcr
  linted: zxe729
  text: 本机通常访问不到那个地址，所以 kubectl 才替你在 `localhost` 上监听。
quiz.forward-backward.explanations.order:
  source: 7z7e7r
  linted: y55ejh
  text: 本机端口在前，Pod 端口在后，所以应该写成 `9000:3000`。
quiz.created-but-not-found.stem:
  source: m9ocda
  linted: gnx4hm
  text: |-
    你提交了一个 Pod，kubectl 输出 `pod/notes created`。可是 `kubectl logs notes` 却说找不到这个 Pod。

    ```yaml
    metadata:
      name: notes
      namespace: team-a
    spec:
      containers:
        - name: server
          image: nginx:1.27
    ```

    问题出在哪里？
quiz.created-but-not-found.options.namespace:
  source: way2q2
  linted: uvgcou
  text: 命令查的是 `default`
quiz.created-but-not-found.options.container:
  source: zy3qsi
  linted: 1ul3ha
  text: 命令里要写 `server` 这个名字
quiz.created-but-not-found.options.pulling:
  source: p7zh57
  linted: qf5cbk
  text: 节点还在拉取镜像
quiz.created-but-not-found.explanations.namespace:
  source: qbauqs
  linted: eb6cqu
  text: 清单把 Pod 放在了 `team-a`，而 kubectl 只在一个命名空间里查找。给命令加上 `-n team-a` 即可。
quiz.created-but-not-found.explanations.container:
  source: srx5o2
  linted: iiw2yx
  text: '`kubectl logs` 要的是 Pod 的名字，也就是 `notes`。`server` 只是这个 Pod 里容器的名字。'
quiz.created-but-not-found.explanations.pulling:
  source: pb8xrc
  linted: 3a2yb6
  text: 一输出 `created`，Pod 就已经存在了。如果还在拉取镜像，kubectl 能找到它，只会提示容器还在等待。
quiz.why-it-exits.stem:
  source: lu63i5
  linted: 0m0d4s
  text: '`{pod}` 里的数据库反复退出。显示它自己输出的错误信息。'
quiz.why-it-exits.explanations.right:
  source: 5a2p93
  linted: fwfd7i
  text: 日志里有应用退出前输出的内容。这个数据库需要通过环境变量提供密码。
quiz.why-it-exits.explanations.wrong:
  source: xx990j
  linted: etnz81
  text: Kubernetes 只知道容器退出了。你要找的是应用自己输出的内容。
quiz.read-a-file.stem:
  source: 6k92hn
  linted: 6uou1o
  text: '`{pod}` 里的应用显示的茶不对，茶名是它从文件 `{file}` 中读取的。用一条命令，显示应用在这个文件里读到的内容。'
quiz.read-a-file.explanations.right:
  source: zk2mc3
  linted: nbvpam
  text: '`kubectl exec` 在容器内执行 `--` 后面的命令，所以看到的文件和应用看到的一样。'
quiz.read-a-file.explanations.wrong:
  source: vlqm0g
  linted: 4tv42z
  text: 这个文件只存在于容器里，所以 `cat` 之类的程序必须在容器内运行。
quiz.delete-the-other.stem:
  source: 3bg100
  linted: vs2gyc
  text: 删除无法启动的那个 Pod，其他的都不要动。
quiz.delete-the-other.explanations.right:
  source: clwt7t
  linted: kqhzsl
  text: 名称只在命名空间内唯一。如果不指定 `{namespace}`，kubectl 删掉的就是 `default` 里正常的 Pod。
quiz.delete-the-other.explanations.wrong:
  source: zf2pwf
  linted: 7et9v5
  text: 两个 Pod 同名。哪一列说明了它们各自在哪里？kubectl 默认又去哪里找？
quiz.rejected-manifest.stem:
  source: du5nph
  linted: 7jmuqs
  text: Kubernetes 拒绝了这份清单。修复它，让容器得到变量 `{variable}`。
quiz.rejected-manifest.explanations.right:
  source: 104qmh
  linted: cdiriq
  text: 变量属于单个容器，所以 `env` 要和 `image` 对齐。和 `containers` 并列时，它就成了 Pod 没有的字段。
quiz.rejected-manifest.explanations.wrong:
  source: 3slhhu
  linted: 4ytuwn
  text: 缩进决定字段属于谁。变量属于 Pod，还是属于某个容器？
misconceptions.created-means-running.belief:
  source: l3q5pm
  linted: wjvsp7
  text: kubectl 报告 Pod 已创建，就说明应用已经在运行。
misconceptions.created-means-running.truth:
  source: cwfgop
  linted: p303ty
  text: 这只说明 Pod 已经保存。拉取镜像和启动容器都在这之后，而且都可能失败。
misconceptions.every-pod-is-replaced.belief:
  source: im2px5
  linted: lx2ksd
  text: 任何 Pod 被删除后，Kubernetes 都会重建。
misconceptions.every-pod-is-replaced.truth:
  source: kz4fbz
  linted: l7v3cx
  text: 只有由 Deployment 等其他对象管理的 Pod 才会重建。
misconceptions.apply-always-creates.belief:
  source: tdzm02
  linted: 1g2mzt
  text: 每执行一次 kubectl apply，就会多创建一个对象。
misconceptions.apply-always-creates.truth:
  source: g66g9f
  linted: tb0p8c
  text: 指定的对象不存在，apply 才会创建；否则就更新该对象，使它与文件一致。
misconceptions.get-lists-every-namespace.belief:
  source: c1qk7n
  linted: t5xtmv
  text: kubectl get pods 会列出集群中的所有 Pod。
misconceptions.get-lists-every-namespace.truth:
  source: 4qmhqq
  linted: yfu08u
  text: 它只列出一个命名空间中的 Pod。查看别的命名空间用 -n，查看全部用 -A。
misconceptions.pods-are-editable.belief:
  source: hdfauq
  linted: akjnkz
  text: 运行中的 Pod，任何字段都可以修改。
misconceptions.pods-are-editable.truth:
  source: 093o1b
  linted: 1h5gq5
  text: 只有镜像等少数字段可以修改。要改其他字段，就得替换 Pod。
