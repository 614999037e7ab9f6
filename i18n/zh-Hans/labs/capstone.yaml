build-the-image/task:
  source: 2twngl
  linted: kxmh14
  text: |-
    # 第 1 步：构建镜像

    重写开发人员的 `Dockerfile`。镜像应满足以下要求：

    - 以**非 root** 用户身份，在 **8080 端口**上提供 `index.html`；
    - 基础镜像带有**明确的版本号**，例如 `nginxinc/nginx-unprivileged:1.28`；
    - **不包含**这个目录里的**其他文件**。

    点击“**提交配置**”会构建镜像，并推送为 `registry.workbook.example/ferry:1.0`。想看看镜像里有什么，可以执行 `docker run --rm registry.workbook.example/ferry:1.0 ls -a /usr/share/nginx/html`。
build-the-image/steps.page, user, version:
  source: lrzubd
  linted: rnngzs
  text: 渡轮时刻表需要一个镜像。重写 `Dockerfile`，基于 `nginxinc/nginx-unprivileged:1.28` 这类带版本号的镜像，以非 root 用户在 8080 端口提供 `index.html`，再点击“**提交配置**”构建并推送。
build-the-image/steps.contents:
  source: y7ck05
  linted: 10mnje
  text: 能拉取镜像的人就能读到它的每一层，而这个目录里不只有时刻表。只把 `index.html` 打进镜像。
build-the-image/checks.page.title:
  source: j2fovt
  linted: 4r4mmc
  text: 用这个镜像启动的 Pod 在 8080 端口上提供时刻表
build-the-image/checks.user.title:
  source: pyjokg
  linted: wjrxi1
  text: 容器以普通用户身份运行
build-the-image/checks.user.proves:
  source: mt2kki
  linted: tkw7h4
  text: 容器以哪个用户启动，由镜像决定。
build-the-image/checks.version.title:
  source: ycdczu
  linted: bi27e9
  text: 基础镜像带有明确的版本号
build-the-image/checks.contents.title:
  source: uqm22k
  linted: ldynv5
  text: 镜像里没有开发人员的其他文件
build-the-image/checks.contents.proves:
  source: 9xc9k8
  linted: k495sd
  text: 只要能拉取镜像，就能读到复制进镜像的所有内容。
build-the-image/messages.page.expected:
  source: 1qzlwh
  linted: mvqcuz
  text: 8080 端口返回时刻表
build-the-image/messages.page.happened:
  source: ndnj7x
  linted: xok4pe
  text: 用这个镜像启动的 Pod 没有在 8080 端口返回时刻表。
build-the-image/messages.page.next:
  source: au2lsu
  linted: kofrqm
  text: 列出镜像中 `/usr/share/nginx/html` 的内容，再看看 `docker inspect` 中的 ExposedPorts。
build-the-image/messages.user.expected:
  source: 6h4czz
  linted: dxrv2f
  text: 用户 ID 不是 0
build-the-image/messages.user.happened:
  source: horq68
  linted: 8g8yxa
  text: 容器里的 `id -u` 输出了 {found}，这不是普通用户的 ID。
build-the-image/messages.user.next:
  source: qwoz6x
  linted: ks2ec2
  text: 运行 `docker run --rm registry.workbook.example/ferry:1.0 id`。
build-the-image/messages.version.expected:
  source: z9tk6x
  linted: os2i21
  text: 每个 FROM 行都带有版本号或摘要
build-the-image/messages.version.happened:
  source: 1xdgzv
  linted: z04xfy
  text: 有基础镜像既没有版本号，也没有摘要。
build-the-image/messages.version.next:
  source: sp3egl
  linted: 7rrkux
  text: 看看 FROM 行里的镜像标签。到了下个月，它指的还是同一个版本吗？
build-the-image/messages.contents.expected:
  source: r72nid
  linted: 7cvll4
  text: 所有镜像层都不含 notes.txt
build-the-image/messages.contents.observed:
  source: 2y54va
  linted: 1sj9vu
  text: 能从镜像中读到密码
build-the-image/messages.contents.happened:
  source: obd9b8
  linted: rpm9wv
  text: 从镜像中可以读出数据库密码。
build-the-image/messages.contents.next:
  source: 0nnon2
  linted: 88dl5o
  text: '`docker history registry.workbook.example/ferry:1.0` 中哪条指令加入了 `notes.txt`？'
build-the-image/messages.contents/other.expected:
  source: 63lvsc
  linted: qcvfz5
  text: 任何镜像层里都没有这个目录中的其他文件
build-the-image/messages.contents/other.observed:
  source: g5tzh5
  linted: f9mk7s
  text: Dockerfile 也在镜像里
build-the-image/messages.contents/other.happened:
  source: r6p4ay
  linted: rbp3qo
  text: 镜像里还包含了你的 `Dockerfile`。
build-the-image/messages.contents/other.next:
  source: nq3bf1
  linted: u9bs96
  text: 对照 `ls -a` 的输出，检查 COPY 行的源路径。
build-the-image/hints.0:
  source: d8w8o6
  linted: mj7k7b
  text: Dockerfile 的两行都要改。任务里提到的基础镜像，用户和端口已经符合要求。
build-the-image/hints.1:
  source: veahsh
  linted: k6jbhk
  text: '`COPY` 需要源路径和目标路径，源路径写 `.` 表示目录里的所有内容。'
build-the-image/hints.2:
  source: 7f9i6t
  linted: uxrflo
  text: 写上 `FROM nginxinc/nginx-unprivileged:1.28` 和 `COPY index.html /usr/share/nginx/html/`。
harden-it/task:
  source: 6fvd70
  linted: qmwnmh
  text: |-
    # 第 3 步：安全加固

    网站已经上线。现在编辑 `ferry.yaml` 和 `policy.yaml`，做到以下几点：

    - 网站的 Pod 符合 Pod 安全的 **`restricted`** 级别；
    - Pod 的根文件系统是**只读**的，而且**没有 API 令牌**；
    - Pod 只接受来自 Gateway 的代理所在命名空间 **`kube-system`** 的连接，自己**不能发起任何连接**。

    Pod `neighbor` 应该再也访问不到网站，但下面这条命令必须仍然可用：

    `curl -H 'Host: ferry.example' 203.0.113.10`
harden-it/steps.restricted:
  source: z3ratf
  linted: qo8bmq
  text: 网站已经上线，马上要做安全评审。修改 `ferry.yaml` 中 Pod 的 spec，使其符合 Pod 安全标准的 `restricted` 级别，再点击“**提交配置**”。
harden-it/steps.container:
  source: 1qmzjj
  linted: cox6lb
  text: 尽量少给入侵者留下可用的东西。把 Pod 的根文件系统设为只读，去掉 API 令牌，并确认服务进程仍能启动。
harden-it/steps.network:
  source: 48nel5
  linted: x5rnk4
  text: 入侵者仍能访问集群的其他部分。修改 `policy.yaml`：网站的 Pod 只接受来自 `kube-system`（Gateway 的代理在这里）的连接，自己不能发起连接。
harden-it/checks.selector.title:
  source: wbyv82
  linted: dm9kz4
  text: 策略没有隔离命名空间里的所有 Pod
harden-it/checks.restricted.title:
  source: kjyspq
  linted: skxnom
  text: Pod 符合 restricted 级别
harden-it/checks.container.title:
  source: 4vx400
  linted: nq8r9j
  text: Pod 的根文件系统只读，且没有 API 令牌
harden-it/checks.network.title:
  source: ycnb0o
  linted: 03wox9
  text: 只有 kube-system 能连接这些 Pod，它们自己不能连接任何地方
harden-it/checks.network.proves:
  source: xs8ocr
  linted: 0a5xxe
  text: 连接一旦获准，回包就不需要出站规则。
harden-it/checks.serving.title:
  source: mqiez1
  linted: pyb569
  text: 滚动更新完成，ferry.example 仍能返回时刻表
harden-it/messages.restricted.expected:
  source: pzftpy
  linted: 9e4hqd
  text: 没有违反 restricted 级别的地方
harden-it/messages.restricted.happened:
  source: wznxvq
  linted: tx5nnr
  text: '`restricted` 级别会拒绝这些 Pod。'
harden-it/messages.restricted.next:
  source: entufr
  linted: c7hwjv
  text: 执行 `kubectl label namespace default pod-security.kubernetes.io/warn=restricted`，再修改并提交文件，就能看到完整的列表。
harden-it/messages.container/files.expected:
  source: 75gl0i
  linted: abg8cb
  text: 根文件系统只读
harden-it/messages.container/files.happened:
  source: zxyy38
  linted: vl7nlp
  text: 有容器的根文件系统仍然可写。
harden-it/messages.container/files.next:
  source: nziwwd
  linted: bk8r68
  text: 查看 `kubectl explain pod.spec.containers.securityContext`。
harden-it/messages.container/token.expected:
  source: umdak1
  linted: luztl9
  text: Pod 没有 ServiceAccount 令牌
harden-it/messages.container/token.happened:
  source: d4dmuw
  linted: o8dvqk
  text: Pod 仍会得到 API 令牌。
harden-it/messages.container/token.next:
  source: ils7zy
  linted: jh1je8
  text: 查看 `kubectl describe pod -l app=ferry` 中的 Mounts 部分。
harden-it/messages.network/in.expected:
  source: bkfzb4
  linted: jrlmee
  text: 不接受来自 kube-system 之外的连接
harden-it/messages.network/in.happened:
  source: sjsepc
  linted: ymozbn
  text: 网站会接受来自 `kube-system` 之外的连接。
harden-it/messages.network/in.next:
  source: 5kqmiy
  linted: hk7fb5
  text: 查看 `kubectl describe networkpolicy ferry` 中允许的来源。
harden-it/messages.network/out.expected:
  source: r6m1c7
  linted: f1ayim
  text: 网站的 Pod 不能向外发起连接
harden-it/messages.network/out.happened:
  source: 3yluzg
  linted: cjb2l4
  text: 网站的 Pod 仍能发起连接。
harden-it/messages.network/out.next:
  source: 1h2g21
  linted: i83qgv
  text: 查看 `kubectl describe networkpolicy ferry` 中的策略类型。
harden-it/messages.serving/rollout.expected:
  source: 27jw29
  linted: a8jmt8
  text: 滚动更新已完成
harden-it/messages.serving/rollout.happened:
  source: 4i3ftg
  linted: br5dr8
  text: '`ferry` 的滚动更新没有完成。'
harden-it/messages.serving/rollout.next:
  source: q5t49a
  linted: j11snf
  text: 执行 `kubectl get pods`，再查看新 Pod 的日志。它想往哪里写文件？
harden-it/messages.serving.expected:
  source: 6g34tw
  linted: 4zqjm0
  text: 返回时刻表
harden-it/messages.serving.happened:
  source: vhvrfa
  linted: 3hbfbv
  text: 乘客没能从 `ferry.example` 得到时刻表。
harden-it/messages.serving.next:
  source: axbcwt
  linted: zik2lr
  text: 对照 `kubectl get namespace kube-system --show-labels`，检查策略中的来源。
harden-it/messages.selector.expected:
  source: if9nbl
  linted: xrq502
  text: 策略只作用于这个应用
harden-it/messages.selector.observed:
  source: rufi0m
  linted: jm844o
  text: 策略还隔离了其他应用的 Pod
harden-it/messages.selector.happened:
  source: 3k4dfk
  linted: 9ityym
  text: 这条策略把其他应用的 Pod 也隔离了。
harden-it/messages.selector.next:
  source: whn3zv
  linted: 9npb9b
  text: 查看 `kubectl describe networkpolicy` 中的选择器。空选择器会匹配所有对象。
harden-it/phrases.writable-init:
  source: 8ouesi
  linted: pd77yh
  text: 有 Init 容器的根文件系统可写
harden-it/hints.0:
  source: dtzz2s
  linted: rzkdob
  text: 每次只改一处，改完就看一下 `kubectl get pods`。如果新 Pod 崩溃了，它的日志里会提到一个目录。
harden-it/hints.1:
  source: ok8lzq
  linted: 37joil
  text: restricted 级别要求四项设置，分别涉及用户、提权、capability 和 seccomp。根文件系统只读时，服务进程仍然可以写入 `emptyDir`。只列出策略类型而不写规则，就什么都不放行。
harden-it/hints.2:
  source: rckvq4
  linted: vajphn
  text: '设置 `runAsNonRoot`、`seccompProfile`、`allowPrivilegeEscalation`、`capabilities.drop`、`readOnlyRootFilesystem` 和 `automountServiceAccountToken`，并把一个 `emptyDir` 挂载到 `/tmp`。加上策略类型 `Egress`，并放行来自 `kubernetes.io/metadata.name: kube-system` 的入站流量。'
let-it-grow/task:
  source: 0okn8w
  linted: x6oq67
  text: |-
    # 第 4 步：自动扩容

    编辑 `ferry.yaml` 和 `autoscaler.yaml`。网站空闲时应运行**两个副本**，Pod 忙起来后扩容，**最多四个**。再给容器设置**内存限制**，并确保在暴风雨期间重新提交 `ferry.yaml` **不会让网站缩容**。

    想自己制造一场暴风雨，可以运行下面的命令，然后查看 `kubectl get hpa`：

    `kubectl exec deployment/ferry -- timeout 45 sh -c 'while :; do :; done'`
let-it-grow/steps.storm, idle:
  source: 6fve7x
  linted: 0nyyoq
  text: 一有暴风雨，人人都来查时刻表。修改自动扩缩容配置和容器的 `resources`，让网站空闲时有两个副本，繁忙时最多扩到四个，再点击“**提交配置**”。
let-it-grow/steps.limit:
  source: lgnpr7
  linted: b65rc0
  text: 单个副本不能占满节点。给 `ferry.yaml` 中的容器设置内存限制。
let-it-grow/steps.count:
  source: 38w98q
  linted: 1k8rzm
  text: 总会有人在暴风雨期间提交 `ferry.yaml`，网站不能因此缩容。
let-it-grow/checks.storm.title:
  source: gw0vlk
  linted: z36lsq
  text: 网站在有负载时扩容，最多四个副本
let-it-grow/checks.storm.proves:
  source: djmbhk
  linted: 5wrxdh
  text: 利用率以 CPU 请求值为基准。
let-it-grow/checks.limit.title:
  source: j8x6pk
  linted: 17t1ni
  text: 容器设置了内存限制
let-it-grow/checks.count.title:
  source: 775hpm
  linted: vu0l80
  text: 清单把副本数交给自动伸缩器
let-it-grow/checks.count.proves:
  source: xy0l3h
  linted: 6cuulh
  text: 清单里写了副本数，每次提交都会恢复成这个值。
let-it-grow/checks.idle.title:
  source: rlv9zn
  linted: ty3aye
  text: 网站空闲时运行两个最新版本的副本
let-it-grow/simplified.0:
  source: jtehwe
  linted: kr9dqc
  text: 为了让这一步保持简单，集群里没有 Ingress 控制器，也没有 NetworkPolicy。
let-it-grow/messages.storm/maximum.expected:
  source: ws6zhl
  linted: px0w4k
  text: 有一个自动伸缩器，上限为 4
let-it-grow/messages.storm/maximum.happened:
  source: 3ausic
  linted: l4yuc0
  text: 网站并非恰好由一个上限为四个副本的 HPA 管理。
let-it-grow/messages.storm/maximum.next:
  source: zdwtld
  linted: vgs419
  text: 查看 `kubectl get hpa` 的 MAXPODS 列。
let-it-grow/messages.storm.expected:
  source: kpysr6
  linted: ydpj25
  text: 负载持续 40 秒后，副本多于 2 个
let-it-grow/messages.storm.happened:
  source: qkdg64
  linted: knmzo5
  text: 负载持续 40 秒后，网站的副本仍没有超过两个。
let-it-grow/messages.storm.next:
  source: x9k1bv
  linted: vb0eqa
  text: 查看 `kubectl get hpa` 的 TARGETS 列，以及 `kubectl describe hpa` 中的 Conditions。
let-it-grow/messages.storm/stays.expected:
  source: tk91bo
  linted: 3kx3i2
  text: 暴风雨过后网站会缩容
let-it-grow/messages.storm/stays.happened:
  source: oz4r31
  linted: yg9foe
  text: 在测试中，即使没有稳定窗口，网站仍保留着四个空闲的副本。
let-it-grow/messages.storm/stays.next:
  source: in8cby
  linted: 88r442
  text: 查看 `kubectl describe hpa` 中的 Metrics 和 Behavior，以及 `autoscaler.yaml` 中的 `behavior`。
let-it-grow/messages.limit.expected:
  source: 27kiqw
  linted: dtibqp
  text: 容器有内存限制
let-it-grow/messages.limit.happened:
  source: 4pjyif
  linted: 36d9ss
  text: 容器可以无限制地使用内存。
let-it-grow/messages.limit.next:
  source: azugis
  linted: dpeqhc
  text: 执行 `kubectl top pods`，看看服务进程用了多少内存。
let-it-grow/messages.count.expected:
  source: xu5fkl
  linted: vgx31j
  text: ferry.yaml 中没有副本数
let-it-grow/messages.count.happened:
  source: fw7iwa
  linted: shalhi
  text: 提交 `ferry.yaml` 会覆盖自动扩缩容的结果。
let-it-grow/messages.count.next:
  source: 6yf4yj
  linted: n0vhnr
  text: 两者都会设置哪个字段？
let-it-grow/messages.idle.expected:
  source: jkl53p
  linted: n64p6j
  text: 空闲时副本数为 2/2
let-it-grow/messages.idle.happened:
  source: 3hkbiv
  linted: rm57vs
  text: 空闲时，网站没有稳定在两个就绪且已更新的副本。
let-it-grow/messages.idle.next:
  source: 0m3czp
  linted: d9zv10
  text: 查看 `kubectl get hpa` 的 TARGETS 和 MINPODS 两列，再用 `kubectl get pods` 看看有没有出错的 Pod。
let-it-grow/messages.idle/shrinks.expected:
  source: gxymt1
  linted: r1sys4
  text: 暴风雨过后，网站缩回 2 个副本
let-it-grow/messages.idle/shrinks.observed:
  source: m8p3mg
  linted: wf67ze
  text: 缩容被禁用了
let-it-grow/messages.idle/shrinks.happened:
  source: fe7jiq
  linted: htl0lh
  text: 暴风雨过后，网站再也不会缩容。
let-it-grow/messages.idle/shrinks.next:
  source: rmt40m
  linted: thhv5a
  text: 查看 `kubectl describe hpa ferry` 中的 Behavior 部分。
let-it-grow/facts.request:
  source: vgjlx2
  linted: pbicz9
  text: 容器没有设置 CPU 请求量，所以无法算出利用率的百分比。
let-it-grow/hints.0:
  source: ntrm28
  linted: ead9tv
  text: 先原样提交这些文件，等一分钟，再执行 `kubectl describe hpa ferry`。它缺了什么？
let-it-grow/hints.1:
  source: a3ck99
  linted: us4901
  text: 要算百分比，就得有 CPU 请求值，而且要明显高于空闲用量。上下限都在自动伸缩器里，所以 Deployment 不需要自己写副本数。
let-it-grow/hints.2:
  source: yeg3ki
  linted: miizii
  text: '资源请求设为 `cpu: 100m`，资源限制设为 `memory: 64Mi`，并从 `ferry.yaml` 中删掉 `replicas`。再设置 `minReplicas: 2` 和 `maxReplicas: 4`。'
lose-a-node/task:
  source: 4aon3g
  linted: snwypq
  text: |-
    # 第 5 步：应对节点故障

    集群现在有了第二个节点，但两个副本都在 `worker-2` 上。编辑 `ferry.yaml` 和 `budget.yaml`，做到以下几点：

    - 调度器把副本放在**不同的节点上**；
    - 无论网站以后扩容到多大，排空都**一次只驱逐一个副本**，而且这个副本能在另一个节点上重新启动；
    - 如果 `worker-2` **断电**，网站能在一分钟内恢复服务。

    试试 `kubectl drain worker-2 --delete-emptydir-data`。检查时还会切断电源。
lose-a-node/steps.survives, replacement:
  source: pzqp7s
  linted: db6yq1
  text: 两个副本都在即将断电的 `worker-2` 上。在 `ferry.yaml` 中添加调度规则：两个节点都正常时副本要分开，只剩一个节点时可以放在一起。改好后点击“**提交配置**”。
lose-a-node/steps.budget:
  source: 51n87m
  linted: pnwo03
  text: 节点也会停机维护。补全 `budget.yaml`，无论网站以后扩容到多大，排空时每次都只驱逐一个 `ferry` 副本。
lose-a-node/checks.selector.title:
  source: ih2mf5
  linted: bfncwz
  text: 干扰预算没有覆盖命名空间里的所有 Pod
lose-a-node/checks.survives.title:
  source: qapoxp
  linted: q8ta8r
  text: 副本是分散的，断电后仍有一个在提供服务
lose-a-node/checks.survives.proves:
  source: 574ua0
  linted: lvh6g8
  text: 最初几分钟里，只有已经在别处运行的副本才帮得上忙。
lose-a-node/checks.budget.title:
  source: v44un5
  linted: abqu6a
  text: 排空一次只能驱逐一个副本
lose-a-node/checks.replacement.title:
  source: uif85e
  linted: 0f9ssa
  text: 副本离开不可用的节点后，能在另一个节点上启动
lose-a-node/story.power:
  source: 2ssj16
  linted: tbmnmg
  text: worker-2 断电。
lose-a-node/simplified.0:
  source: jtehwe
  linted: kr9dqc
  text: 为了让这一步保持简单，集群里没有 Ingress 控制器，也没有 NetworkPolicy。
lose-a-node/messages.survives.expected:
  source: 97pd6g
  linted: 4e6zt6
  text: 故障一分钟后有就绪的副本
lose-a-node/messages.survives.happened:
  source: d64ikf
  linted: 4tbqvq
  text: 断电一分钟后，没有就绪的副本。
lose-a-node/messages.survives.next:
  source: 96wftm
  linted: 11qbi4
  text: 看看 `kubectl get pods -o wide` 的 NODE 列。
lose-a-node/messages.survives/spread.expected:
  source: kz75ux
  linted: zmoei4
  text: 每个节点上各有一个副本
lose-a-node/messages.survives/spread.happened:
  source: 4csuc9
  linted: 1uuwko
  text: 两个节点中有节点没分到副本。
lose-a-node/messages.survives/spread.next:
  source: p5swfb
  linted: 7c9sn0
  text: 用 `kubectl get pods -o wide -w` 跟踪滚动更新。调度器把哪些 Pod 算了进去？
lose-a-node/messages.survives/rule.expected:
  source: 6yqwcz
  linted: 07oxz7
  text: 有规则保证副本分散
lose-a-node/messages.survives/rule.observed:
  source: kemc6q
  linted: r2lf93
  text: 副本只是碰巧分散了
lose-a-node/messages.survives/rule.happened:
  source: jl0o0d
  linted: 6zvznc
  text: 副本只是碰巧落在了不同节点上。
lose-a-node/messages.survives/rule.next:
  source: d21qvv
  linted: ugoe6c
  text: 对照 `kubectl get pods --show-labels` 和 `kubectl get nodes --show-labels`，检查 Pod 模板里的规则。
lose-a-node/messages.budget.expected:
  source: wrf7lu
  linted: 2nw630
  text: 有一个干扰预算，在 2 个 Pod 中保留 1 个
lose-a-node/messages.budget.observed:
  source: tymdlk
  linted: no65dz
  text: 干扰预算保留的数量：{found}
lose-a-node/messages.budget.happened:
  source: omjgmt
  linted: q65p9w
  text: 排空节点时，这两个副本不会逐个撤走。
lose-a-node/messages.budget.next:
  source: 9mide0
  linted: o3l8iu
  text: 查看 `kubectl get pdb` 的 ALLOWED DISRUPTIONS 列，以及 `kubectl describe pdb` 中的选择器。
lose-a-node/messages.replacement.expected:
  source: uflok8
  linted: oanst8
  text: 重建的 Pod 能分到节点
lose-a-node/messages.replacement.observed:
  source: yncx3t
  linted: 493mvr
  text: 它一直处于 Pending 状态
lose-a-node/messages.replacement.happened:
  source: aiiqjf
  linted: 9vxduo
  text: '`worker-2` 宕机后，新 Pod 一直处于 `Pending`。'
lose-a-node/messages.replacement.next:
  source: dh4kms
  linted: h6zwnh
  text: 排空 `worker-2`，用 describe 查看等待调度的 Pod，然后给节点解除封锁。
lose-a-node/messages.selector.expected:
  source: tnt24w
  linted: dro9hg
  text: 干扰预算只作用于这个应用
lose-a-node/messages.selector.observed:
  source: utjjqo
  linted: 7c6w8i
  text: 它还选中了其他应用的 Pod
lose-a-node/messages.selector.happened:
  source: q3o92t
  linted: mgqbv3
  text: 预算把其他应用的 Pod 也算了进去。
lose-a-node/messages.selector.next:
  source: 3atdnn
  linted: p8g37n
  text: 查看 `kubectl describe pdb` 中的选择器。空选择器会匹配所有对象。
lose-a-node/messages.budget/scaled.expected:
  source: o71kvw
  linted: okbsji
  text: 自动伸缩器扩到 4 个 Pod 时，干扰预算保留 3 个
lose-a-node/messages.budget/scaled.observed:
  source: tymdlk
  linted: no65dz
  text: 干扰预算保留的数量：{found}
lose-a-node/messages.budget/scaled.happened:
  source: c2pahm
  linted: gqp7rn
  text: 有四个副本时，预算保留的是 {found} 个，而不是三个。
lose-a-node/messages.budget/scaled.next:
  source: wdl915
  linted: v293h6
  text: 副本数变化时，干扰预算的哪个字段含义保持不变？
lose-a-node/messages.budget/percentage.expected:
  source: krnp8o
  linted: oi40we
  text: 无论有多少副本，干扰预算都只允许驱逐一个
lose-a-node/messages.budget/percentage.happened:
  source: dyhv3g
  linted: r1dhvj
  text: '{found} 这样的预算会随网站一起变大，网站扩容后，排空就会同时驱逐多个副本。'
lose-a-node/messages.budget/percentage.next:
  source: nqks50
  linted: 7s6s51
  text: 副本数变化时，哪种取值保持不变？
lose-a-node/hints.0:
  source: 41zmbl
  linted: pq95xm
  text: 一处是 Pod 模板中的 `topologySpreadConstraints`，另一处在中断预算里。
lose-a-node/hints.1:
  source: dykrp9
  linted: ehhajm
  text: 分布约束应该只统计新修订版本的 Pod，并排除已封锁或宕机的节点。干扰预算需要一个选择器和一个数字。
lose-a-node/hints.2:
  source: aafjvt
  linted: xq0re8
  text: '为 `app: ferry` 添加基于 `kubernetes.io/hostname` 的约束，设置 `maxSkew: 1`、`matchLabelKeys` 和 `nodeTaintsPolicy: Honor`。给干扰预算写上同样的选择器，以及 `maxUnavailable: 1`。'
release-it/task:
  source: hgs5rp
  linted: zdg4jy
  text: |-
    # 第 2 步：发布

    镜像已经在镜像仓库里，登录凭据保存在 Secret **`registry`** 中。补全 `ferry.yaml` 和 `network.yaml`，让**两个副本**通过类为 `workbook` 的 Gateway 和一个 HTTPRoute 提供时刻表。用同一个类的 Ingress 也可以：

    `curl -H 'Host: ferry.example' 203.0.113.10`

    **发布时不能丢失任何请求**，也不能把请求发给服务进程还没有响应的 Pod。场景会在乘客访问 Service `ferry` 的 80 端口期间替换 Pod。这个集群很繁忙，kube-proxy 最多会滞后 **3 秒**。
release-it/steps.running:
  source: 2xb91b
  linted: jjyy6d
  text: 镜像已在镜像仓库中，登录凭据保存在 Secret `registry` 里。补全 `ferry.yaml`，让两个副本运行起来，再点击“**提交配置**”。
release-it/steps.reachable:
  source: 0sysug
  linted: lz6iuf
  text: |-
    Pod 在 8080 端口提供服务。补全 `network.yaml`，让下面的请求经过类名为 `workbook` 的 Gateway（或 Ingress）和 Service 的 80 端口到达 Pod。

    `curl -H 'Host: ferry.example' 203.0.113.10`
release-it/steps.release:
  source: 7vvl36
  linted: bobi76
  text: 发布替换 Pod 时，乘客仍在访问 Service `ferry` 的 80 端口。即使 kube-proxy 最多滞后三秒，发布也要在 50 秒内完成，只使用有响应的 Pod，且不丢请求。
release-it/checks.running.title:
  source: ayt7kz
  linted: pmr7gk
  text: 两个副本都在运行，且都是最新版本
release-it/checks.reachable.title:
  source: zhpzaj
  linted: itprk2
  text: 通过 ferry.example 能访问时刻表
release-it/checks.release.title:
  source: 25apzv
  linted: 1nq99p
  text: 发布时不丢请求
release-it/checks.release.proves:
  source: kmr06s
  linted: dzyx5b
  text: Pod 必须先就绪再接收流量，并且一直服务到不再有流量为止。
release-it/story.release:
  source: y0pf8v
  linted: paf6uo
  text: 发布开始，替换 Pod。
release-it/messages.running.expected:
  source: 80cl1k
  linted: eoa43p
  text: 副本数为 2/2，且都是最新版本
release-it/messages.running.happened:
  source: 7rn12c
  linted: tkjp2h
  text: 网站最终的状态不是一个 Deployment 带两个就绪且已更新的副本。
release-it/messages.running.next:
  source: alulv6
  linted: kd41sq
  text: 执行 `kubectl get pods`，找一个未就绪的 Pod，查看它的事件。
release-it/messages.reachable.expected:
  source: 6g34tw
  linted: 4zqjm0
  text: 返回时刻表
release-it/messages.reachable.happened:
  source: vhvrfa
  linted: 3hbfbv
  text: 乘客没能从 `ferry.example` 得到时刻表。
release-it/messages.reachable.next:
  source: azhqut
  linted: oj23it
  text: 检查 `kubectl get endpointslices` 中的端口，再用 describe 查看你的 HTTPRoute 或 Ingress。
release-it/messages.release.expected:
  source: apdbp8
  linted: o6doxc
  text: 没有请求失败
release-it/messages.release.happened:
  source: qpnbng
  linted: jnfe8c
  text: 发布期间，{found}。
release-it/messages.release.next:
  source: muecxf
  linted: bew30o
  text: 请求是一直失败，还是在 Pod 启动时失败，或是在 Pod 停止时失败？
release-it/messages.release/probe.expected:
  source: 0o71gu
  linted: v534yl
  text: 服务进程能响应之后，Pod 才接收流量
release-it/messages.release/probe.observed:
  source: j49rf7
  linted: nualt3
  text: 没有服务进程的 Pod 也算作就绪
release-it/messages.release/probe.happened:
  source: n3wsyp
  linted: 1zlxhu
  text: 新 Pod 可能在服务进程能响应之前就收到请求。
release-it/messages.release/probe.next:
  source: yftkiv
  linted: w9p4gw
  text: 在 `kubectl describe deployments` 中找一找名为 Readiness 的那一行。它检查的是什么？
release-it/facts.secret:
  source: nrvg7j
  linted: 0eeiqp
  text: Pod 没有镜像仓库的凭据。
release-it/facts.probe:
  source: h4zjrm
  linted: 08afl1
  text: '`ferry` 的 Pod 没有就绪探针。'
release-it/facts.pause:
  source: 80l1ek
  linted: 6cprmf
  text: 删除 `ferry` 的 Pod 时，没有任何设置会推迟 SIGTERM。
release-it/hints.0:
  source: qnf0vb
  linted: 3bd8wy
  text: 按顺序来：先让 Pod 运行起来，再通过 Service 和 Gateway 取到页面，最后才处理失败的请求。
release-it/hints.1:
  source: rc0ja0
  linted: yf6d7p
  text: Pod 需要镜像拉取 Secret，Service 需要知道 Pod 监听的端口。为了顺利发布，还要加上就绪探针，以及比 kube-proxy 的滞后时间更长的 preStop 延迟。
release-it/hints.2:
  source: b2xpmf
  linted: smfljc
  text: '加上 `imagePullSecrets: [{ name: registry }]`、探测 8080 端口的 `readinessProbe`，以及 `lifecycle.preStop.sleep.seconds: 5`。设置 `targetPort: 8080`，并把 `ferry.example` 路由到 Service 的 80 端口。'
release-it/simplified.0:
  source: qnuei9
  linted: za99jx
  text: 这里每个请求都新建连接。如果客户端使用长连接，应用还必须在退出前关闭这些连接。
quiz.root-image.stem:
  source: ycsexm
  linted: ojlp9s
  text: '某个镜像以 root 身份运行。你给它的 Pod 加上 `runAsNonRoot: true`，别的都不改。结果会怎样？'
quiz.root-image.options.refused:
  source: cv6d4m
  linted: gsd0q1
  text: 容器无法启动
quiz.root-image.options.switched:
  source: pyjokg
  linted: wjrxi1
  text: 容器以普通用户身份运行
quiz.root-image.options.warned:
  source: heeytw
  linted: qrf184
  text: 容器以 root 身份运行，但有警告
quiz.root-image.explanations.refused:
  source: 9ablds
  linted: jgyddt
  text: 这个字段只是一项检查。如果容器将以用户 0 运行，kubelet 就拒绝启动它。
quiz.root-image.explanations.switched:
  source: dnb2x2
  linted: whr0y7
  text: 这个字段不会选择用户。指定用户要靠 `runAsUser`，或者镜像中数字形式的 `USER`。
quiz.root-image.explanations.warned:
  source: u60ev5
  linted: 2iaegm
  text: kubelet 会强制执行这个字段，直接报错，根本不启动容器。
quiz.no-request.stem:
  source: lwe758
  linted: mp3mxi
  text: 某个 Deployment 的容器没有设置资源请求和资源限制，自动伸缩器的 CPU 目标值是 60%。`kubectl get hpa` 显示的当前值是什么？
quiz.no-request.options.node:
  source: jn9pcx
  linted: maozhd
  text: 占节点 CPU 的比例
quiz.no-request.options.zero:
  source: uiw3sa
  linted: yfszme
  text: 不管负载多大都是零
quiz.no-request.explanations.node:
  source: wigbnt
  linted: x35yvm
  text: 这与节点的规格无关。这个百分比始终以 Pod 的请求值为基准。
quiz.no-request.explanations.zero:
  source: xax1s7
  linted: mubetc
  text: 自动伸缩器不会猜一个值。它会报错，并保持副本数不变。
quiz.no-request.explanations.unknown:
  source: avcq3i
  linted: z0xtxx
  text: 利用率等于用量除以请求值，没有请求值就无从计算。
quiz.apply-in-a-storm.stem:
  source: yh3pa4
  linted: tbb0cl
  text: '自动伸缩器已经把 Deployment 扩到四个副本。这时你提交了它的清单，里面写着 `replicas: 2`。紧接着副本数是多少？'
quiz.apply-in-a-storm.options.four:
  source: pi9649
  linted: mrz4uo
  text: 四个
quiz.apply-in-a-storm.options.two:
  source: xd4ge6
  linted: r0odpq
  text: 两个
quiz.apply-in-a-storm.options.six:
  source: d4t3vu
  linted: gplc1s
  text: 六个
quiz.apply-in-a-storm.explanations.four:
  source: 50q86k
  linted: npwjvx
  text: 自动伸缩器只是和你写同一个字段，并不会锁住它不让别人改。
quiz.apply-in-a-storm.explanations.two:
  source: oklu5d
  linted: pckjpa
  text: 提交清单会设置文件里的每个字段，所以 Pod 会减少，直到自动伸缩器再次调高副本数。
quiz.apply-in-a-storm.explanations.six:
  source: sp3kag
  linted: fmlceu
  text: 这个字段是副本总数，两个值不会相加。
quiz.dead-node.stem:
  source: tyh1mh
  linted: p127x0
  text: '两个副本所在的节点断电了。第二个节点是空的，干扰预算设置了 `minAvailable: 1`。两分钟后有几个副本就绪？'
quiz.dead-node.options.none:
  source: wfa5gm
  linted: 1mfwqt
  text: 一个也没有
quiz.dead-node.options.one:
  source: 8nsv6d
  linted: 3c5hx9
  text: 一个
quiz.dead-node.options.both:
  source: 902eif
  linted: hlbtwr
  text: 两个都就绪
quiz.dead-node.explanations.none:
  source: etrthm
  linted: e5lq9s
  text: 默认情况下，发现故障约 5 分钟后，故障节点上的 Pod 才会重建。
quiz.dead-node.explanations.one:
  source: j1uwz7
  linted: kohrb7
  text: 干扰预算只能拒绝驱逐，既防不了故障，也不会在故障后启动 Pod。
quiz.dead-node.explanations.both:
  source: 2xmkjs
  linted: pxkjkx
  text: 节点也许只是暂时不可达，所以 Kubernetes 会等几分钟再重建 Pod。
quiz.copy-all.stem:
  source: tr0tp4
  linted: xabmfc
  text: Dockerfile 里先有 `COPY . /app`，后面又有 `RUN rm /app/password.txt`。谁能读到这个文件？
quiz.copy-all.options.nobody:
  source: xxwin0
  linted: v4tvqg
  text: 谁都不能，文件已经删了
quiz.copy-all.options.root:
  source: wf7wd1
  linted: '454694'
  text: 只有容器里的 root
quiz.copy-all.options.pullers:
  source: vrzu8v
  linted: e35xwy
  text: 任何能拉取镜像的人
quiz.copy-all.explanations.nobody:
  source: i7i6wa
  linted: smfqlc
  text: '`RUN` 会新增一层，删除文件并不会改变原来包含它的那一层。'
quiz.copy-all.explanations.root:
  source: 362uhv
  linted: qaz27n
  text: 在容器里谁都看不到这个文件，但镜像层可以拿到别处解开。
quiz.copy-all.explanations.pullers:
  source: vpxly8
  linted: 5c0je3
  text: 文件仍在 `COPY` 生成的那一层里，后面的层只是让容器看不到它。
quiz.lost-at-the-end.stem:
  source: zivg9c
  linted: 6fcdlm
  text: 每次发布时，总有几个请求恰好在旧 Pod 停止时失败。Pod 已经配置了就绪探针，还缺什么？
quiz.lost-at-the-end.options.budget:
  source: 57v022
  linted: 2wlc4z
  text: 干扰预算
quiz.lost-at-the-end.options.delay:
  source: r6uwo2
  linted: 77vlpe
  text: preStop 延迟
quiz.lost-at-the-end.options.liveness:
  source: xtghml
  linted: calp99
  text: 存活探针
quiz.lost-at-the-end.explanations.budget:
  source: m4k777
  linted: 5m9xbh
  text: 干扰预算约束的是驱逐，Deployment 滚动更新时不会参考它。
quiz.lost-at-the-end.explanations.delay:
  source: ccrnwu
  linted: 8qq9kh
  text: Pod 必须继续服务，直到每个节点都把它从转发规则中移除。
quiz.lost-at-the-end.explanations.liveness:
  source: 8mmjwx
  linted: iup1zw
  text: 存活探针用来重启卡死的容器，不影响健康的 Pod 如何停止。
quiz.read-only.stem:
  source: mgh9qp
  linted: zrivv1
  text: '设置 `readOnlyRootFilesystem: true` 后，服务进程因无法创建 `/tmp/cache` 而崩溃。最好的解决办法是什么？'
quiz.read-only.options.volume:
  source: 89j2nd
  linted: gzkr7x
  text: 在那里挂载 `emptyDir`
quiz.read-only.options.root:
  source: zg1mzz
  linted: bxvekq
  text: 以 root 身份运行服务进程
quiz.read-only.options.capability:
  source: 09l833
  linted: kvmr91
  text: 给容器添加一项 capability
quiz.read-only.explanations.volume:
  source: c41ptl
  linted: d8yq71
  text: 不管根文件系统是否只读，`emptyDir` 都可写，所以其他位置可以保持只读。
quiz.read-only.explanations.root:
  source: lfgg3l
  linted: jcfijq
  text: 只读文件系统连 root 的写入也会拒绝，这样做白白丢了防护，什么也换不来。
quiz.read-only.explanations.capability:
  source: qnwxpo
  linted: 2bcl4a
  text: capability 可以绕过文件权限，但对只读挂载的普通写入照样会失败。
quiz.replies.stem:
  source: 78u82z
  linted: u0loat
  text: 某个策略允许 Ingress 控制器连接你的 Pod，同时拒绝所有出站流量。访客还能收到页面吗？
quiz.replies.options.no:
  source: 08ey4x
  linted: jt8336
  text: 不能，响应属于出站流量
quiz.replies.options.dns:
  source: blrvce
  linted: u50p7p
  text: 还得放行 DNS 才行
quiz.replies.options.yes:
  source: a4ysfx
  linted: u8dzzq
  text: 能，回包会放行
quiz.replies.explanations.no:
  source: s7vp1o
  linted: l2upen
  text: 出站规则管的是 Pod 主动发起的连接，不管它所接受的连接上的回包。
quiz.replies.explanations.dns:
  source: d07pbw
  linted: mlv5be
  text: 服务进程解析其他域名时才需要 DNS，在已接受的连接上回复则不需要。
quiz.replies.explanations.yes:
  source: oua2ew
  linted: j9fpmg
  text: 策略的判断以连接为单位，连接一旦获准，它的回包总是放行。
quiz.bottom-up.stem:
  source: xkutar
  linted: y19ab1
  text: Ingress 返回 503，Service 没有就绪的端点。下一步该检查什么？
quiz.bottom-up.options.host:
  source: 4q7v7u
  linted: htb1gg
  text: Ingress 规则中的主机名
quiz.bottom-up.options.pods:
  source: v53sai
  linted: 5x02ro
  text: Pod 的标签和就绪状态
quiz.bottom-up.options.dns:
  source: 5qcje0
  linted: affkhv
  text: 公网 DNS 记录
quiz.bottom-up.explanations.host:
  source: c2dppz
  linted: rk9ew9
  text: 主机名写错会返回 404，而且不可能影响 Service 有哪些端点。
quiz.bottom-up.explanations.pods:
  source: 42qz8w
  linted: xoeqaj
  text: Pod 只有匹配 Service 的选择器，并且通过就绪探测，才是就绪的端点。
quiz.bottom-up.explanations.dns:
  source: 9tvxxr
  linted: udpa6p
  text: 请求已经到达了 Ingress 控制器，否则根本不会有状态码。
quiz.token.stem:
  source: zuwp29
  linted: 013d4t
  text: '你的应用从不调用 Kubernetes API，为什么还要设置 `automountServiceAccountToken: false`？'
quiz.token.options.intruder:
  source: 9wgrta
  linted: cqrulx
  text: 让入侵者找不到凭据
quiz.token.options.restricted:
  source: s2f7nz
  linted: cxedd6
  text: '`restricted` 级别要求这样做'
quiz.token.options.pull:
  source: 7sjsmv
  linted: fzx1fc
  text: 防止镜像拉取 Secret 泄露
quiz.token.explanations.intruder:
  source: z2kbm3
  linted: ja08mc
  text: 没有令牌，即使有人控制了容器，也无法以 Pod 的 ServiceAccount 身份行事。
quiz.token.explanations.restricted:
  source: wguksa
  linted: jcrpw6
  text: Pod 安全准入检查的是 Pod 的特权，没有关于 ServiceAccount 令牌的规则。
quiz.token.explanations.pull:
  source: ylf0zv
  linted: ufnt8z
  text: 镜像拉取 Secret 是给 kubelet 用的，不管怎么设置都不会挂载到容器里。
quiz.review-ports.stem:
  source: ciac36
  linted: 6ssl9a
  text: |-
    `shop` 中的 Service 把 80 端口转发到 Pod 的 8080 端口。Ingress 控制器运行在 `kube-system` 中，标签是 `app: edge`。自从添加了包含下面这条规则的 NetworkPolicy，用户访问就一直超时。规则里少了什么？

    ```yaml
    ingress:
      - from:
          - podSelector:
              matchLabels:
                app: edge
        ports:
          - port: 8080
    ```
quiz.review-ports.options.visitors:
  source: a0olyn
  linted: xgsu4k
  text: 访问者的地址
quiz.review-ports.options.port:
  source: xfv37u
  linted: lkz5l5
  text: Service 的端口
quiz.review-ports.options.namespace:
  source: eq9uo4
  linted: 4r22p9
  text: 控制器的命名空间
quiz.review-ports.explanations.visitors:
  source: 5ynrkt
  linted: vqg3cz
  text: 访问者连接的是 Ingress 控制器，控制器再另建连接访问你的 Pod。
quiz.review-ports.explanations.port:
  source: 5axs1u
  linted: nfqwca
  text: 策略检查的是到达 Pod 时的连接，那时端口已经是 8080。
quiz.review-ports.explanations.namespace:
  source: 2apn4g
  linted: zo4k43
  text: 单独的 `podSelector` 只匹配 `shop` 中的 Pod。要在同一项里加上 `namespaceSelector`。
quiz.review-budget.stem:
  source: zda2j7
  linted: zijvdt
  text: |-
    下面是某网站的 HPA 和干扰预算的片段。中午测试时能正常排空节点，夜里的节点自动升级却卡住了。问题出在哪里？

    ```yaml
    kind: HorizontalPodAutoscaler
    spec:
      minReplicas: 2
      maxReplicas: 10
    ---
    kind: PodDisruptionBudget
    spec:
      minAvailable: 2
    ```
quiz.review-budget.options.idle:
  source: ic3p2p
  linted: 0ify3f
  text: 网站空闲时没有富余的副本
quiz.review-budget.options.shrink:
  source: 2ggmbu
  linted: vmth11
  text: 预算不让 HPA 缩容
quiz.review-budget.options.maximum:
  source: 6dis4n
  linted: ip2q2c
  text: 预算认为缺了八个副本
quiz.review-budget.explanations.idle:
  source: ok985v
  linted: 9nrorz
  text: '夜里 HPA 只留两个副本，而预算要求两个都可用。改用 `maxUnavailable: 1`，副本多少都适用。'
quiz.review-budget.explanations.shrink:
  source: bjmlp2
  linted: yqkhhr
  text: 缩容直接删除 Pod，不走驱逐，所以不受预算约束。
quiz.review-budget.explanations.maximum:
  source: ois96m
  linted: h4jx5z
  text: 预算不看 `maxReplicas`，只拿就绪的 Pod 数与 `minAvailable` 比较。
quiz.review-probes.stem:
  source: 0k4lka
  linted: 6g3h9q
  text: |-
    某个网站需要 20 秒才能启动。每次发布都有一段时间会拒绝请求，但没有容器重启。它的全部探针和钩子如下：

    ```yaml
    livenessProbe:
      httpGet: { port: 8080 }
      initialDelaySeconds: 30
    lifecycle:
      preStop:
        sleep: { seconds: 5 }
    ```

    问题出在哪里？
quiz.review-probes.options.pause:
  source: nfwdxu
  linted: 991kyu
  text: 旧 Pod 停止前暂停得太短
quiz.review-probes.options.delay:
  source: 4c8w6z
  linted: k6vj96
  text: 存活探针开始得太晚
quiz.review-probes.options.ready:
  source: af269x
  linted: o809zz
  text: 新 Pod 还没监听就被当作就绪
quiz.review-probes.explanations.pause:
  source: 8w7c4j
  linted: a4v0h6
  text: 暂停再久也没用。正在终止的 Pod 会立即退出 Service，而接手流量的新 Pod 仍然会拒绝请求。
quiz.review-probes.explanations.delay:
  source: wemsdl
  linted: 7i1upo
  text: 存活探针决定的是要不要重启，与流量无关。让它提前开始，只可能把还在启动的网站杀掉。
quiz.review-probes.explanations.ready:
  source: q8h1sp
  linted: wotjbg
  text: 没有就绪探针，容器一运行就算就绪。于是它过早收到流量，滚动更新也过早删除了旧 Pod。
misconceptions.non-root-chooses-a-user.belief:
  source: l0nraz
  linted: 0blnvo
  text: runAsNonRoot 会让容器以普通用户身份运行。
misconceptions.non-root-chooses-a-user.truth:
  source: hng6fc
  linted: gt89r6
  text: 它只会拒绝启动可能以 root 身份运行的容器。用户 ID 得由镜像或 runAsUser 给出。
misconceptions.utilization-is-of-the-node.belief:
  source: 7t2eir
  linted: ic5hxv
  text: 自动伸缩器的 CPU 百分比以节点为基准。
misconceptions.utilization-is-of-the-node.truth:
  source: awvs6x
  linted: g70umh
  text: 它以 Pod 的请求值为基准，没有请求值就无从计算。
misconceptions.autoscaler-locks-the-count.belief:
  source: y6gtdw
  linted: slnwde
  text: 自动伸缩器优先于清单里的副本数。
misconceptions.autoscaler-locks-the-count.truth:
  source: 995tgb
  linted: jbla4t
  text: 每次提交清单都会重新设置副本数，所以不要写这个字段。
misconceptions.failover-is-immediate.belief:
  source: ikgbdz
  linted: 0xt85d
  text: Kubernetes 会立即重建故障节点上的 Pod。
misconceptions.failover-is-immediate.truth:
  source: ew1xai
  linted: nt4h25
  text: 默认需要约 6 分钟，所以必须事先就有其他副本在别处运行。
