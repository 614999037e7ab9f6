install-a-chart/task:
  source: j540al
  linted: 4n1obf
  text: |-
    # 用自己的 values 安装 Chart

    仓库 `https://charts.workbook.example` 提供了一个名为 `shop` 的 Chart，是一套现成的书店应用。安装它，Release 的名字用 **`store`**，放在同样叫 **`store`** 的新命名空间中。

    它需要**三个副本**，管理员密码是 **`swordfish`**。这个 Chart 默认还会安装 Redis 服务，但你不需要。查看 Chart 的 values，找出这三项设置的名字。

    这个密码只供练习。真实的密码绝不要作为 values 传入，因为它会留在 shell 历史或 values 文件里，也会留在 Release 的记录中。大多数 Chart 都可以改为指定一个已有 Secret 的名称。

    完成标准：`kubectl get pods -n store` 显示这个 Release 有三个 Pod 在运行，并且没有 Redis。
install-a-chart/steps.release, password:
  source: 2qpkyx
  linted: 3h3wul
  text: 仓库 `https://charts.workbook.example` 里有一套现成的书店应用，即 chart `shop`。添加这个仓库，把 chart 安装到新的命名空间 `store`，release 名为 `store`，并设置 `adminPassword=swordfish`。
install-a-chart/steps.redis:
  source: r6n8g5
  linted: 5ecddk
  text: 这个 chart 还安装了你不需要的 Redis。用 `helm show values` 找到它的开关，然后升级 release。
install-a-chart/steps.replicas:
  source: w6izj8
  linted: fds8no
  text: 书店明天开张，预计顾客不少。升级 release，扩到三个副本。
install-a-chart/checks.release.title:
  source: wzrtb5
  linted: k5frmk
  text: 名为 store 的 Release 已部署在对应的命名空间中
install-a-chart/checks.release.proves:
  source: bhfn1q
  linted: wvpi08
  text: Release 是 Chart 的一个安装实例，有自己的名字。
install-a-chart/checks.replicas.title:
  source: cc22f0
  linted: e7ex6r
  text: Release 有三个就绪的副本
install-a-chart/checks.replicas.proves:
  source: q8evo9
  linted: bm5e2q
  text: 带 `--set` 的升级会从 Chart 的默认值重新开始，除非加上 `--reuse-values`。
install-a-chart/checks.password.title:
  source: q2vfc6
  linted: b8db8w
  text: Pod 获得了管理员密码
install-a-chart/checks.password.proves:
  source: bz7cgh
  linted: i3rwuc
  text: Helm 把这些值随 Release 一起保存，连密码也能用 `helm get values` 看到。
install-a-chart/checks.redis.title:
  source: 6l0zci
  linted: 7kywjr
  text: Release 不包含 Redis
install-a-chart/checks.redis.proves:
  source: 9spfop
  linted: 11u0yp
  text: 一个值就能开启或关闭 Chart 的一整块内容。
install-a-chart/messages.release.expected:
  source: vrkiwi
  linted: l147ex
  text: 命名空间 store 中有已部署的 Release，名为 store，使用的 Chart 是 shop
install-a-chart/messages.release.observed:
  source: ws1qi3
  linted: whdmbx
  text: '`helm list -n store` 中没有这样的 Release'
install-a-chart/messages.release.happened:
  source: 7wncsx
  linted: l1i4tu
  text: '`shop` 还没有以 `store` 为名安装到命名空间 `store`。'
install-a-chart/messages.release.next:
  source: uy0be7
  linted: qwfcoj
  text: 先运行 `helm repo add`；`helm install` 需要 `-n`、`--create-namespace` 和 `--set`。
install-a-chart/messages.replicas.expected:
  source: t0amtl
  linted: 7356sb
  text: Release 的清单中副本数为 3
install-a-chart/messages.replicas.happened:
  source: 3myot7
  linted: oh3sfv
  text: chart 根据你的值渲染出了 `{found}`，它用不到的名称一律忽略。
install-a-chart/messages.replicas.next:
  source: a055wr
  linted: tip45d
  text: 对比 `helm get values store -n store` 和这个 chart 的 `helm show values`。
install-a-chart/messages.replicas/ready.expected:
  source: xkupj0
  linted: ivbyyr
  text: 3 个就绪的 Pod
install-a-chart/messages.replicas/ready.happened:
  source: szkvpv
  linted: 1no9zo
  text: release 要求三个副本，就绪的却不是三个。
install-a-chart/messages.replicas/ready.next:
  source: ds5vkx
  linted: xezohu
  text: 执行 `kubectl get deployment,pods -n store`。
install-a-chart/messages.password.expected:
  source: vpgkct
  linted: 63f3jx
  text: 运行中的容器使用密码 swordfish
install-a-chart/messages.password.happened:
  source: xbax8h
  linted: kswwk9
  text: 运行中的 Pod 没有拿到密码 `swordfish`。
install-a-chart/messages.password.next:
  source: r2bgct
  linted: 8quwhu
  text: 检查 `helm get values store -n store`。容器只在启动时读取环境变量。
install-a-chart/messages.redis.expected:
  source: sfv6ul
  linted: g5rivn
  text: Release 中没有 Redis
install-a-chart/messages.redis.observed:
  source: hxaof3
  linted: 7qqisd
  text: Release 中包含 {found}
install-a-chart/messages.redis.happened:
  source: nwggce
  linted: rjjt0u
  text: release 仍包含 Redis。
install-a-chart/messages.redis.next:
  source: ennwah
  linted: ji3gce
  text: 嵌套层级要与 Chart 的 values 一致。另外，带 `--set` 的升级会丢掉之前的值，除非加上 `--reuse-values`。
install-a-chart/messages.password/release.expected:
  source: 29akno
  linted: 1dq1i5
  text: 按 Release 的清单创建的 Pod 也使用这个密码
install-a-chart/messages.password/release.observed:
  source: e29r6u
  linted: y0vvu0
  text: 只有集群中现有的对象使用这个密码
install-a-chart/messages.password/release.happened:
  source: evmfrc
  linted: s8ve2y
  text: 按 release 的清单重建 Pod 后，密码就丢了。
install-a-chart/messages.password/release.next:
  source: aby1zt
  linted: zr9sfm
  text: Helm 不会记录用 kubectl 做的修改。用 `helm upgrade` 设置 Chart 的值。
install-a-chart/milestones.repository.gained:
  source: vf5oso
  linted: nces8c
  text: Helm 现在知道这个 chart 仓库了。
install-a-chart/hints.0:
  source: 8or92m
  linted: d54etg
  text: 用 `helm repo add workbook URL` 添加仓库，然后执行 `helm show values workbook/shop`。
install-a-chart/hints.1:
  source: 41x45k
  linted: vhi4td
  text: 每项设置都用 `--set NAME=VALUE` 传入，嵌套的名字用点号连接。如果 Release 已经存在，就用 `helm upgrade`，并把三项全部再传一遍。
install-a-chart/hints.2:
  source: 3gkevd
  linted: 3j4leq
  text: 执行 `helm install store workbook/shop -n store --create-namespace --set replicaCount=3 --set adminPassword=swordfish --set redis.enabled=false`。
repair-a-chart/task:
  source: xd2a14
  linted: nvqld7
  text: |-
    # 修复 Chart

    一家餐厅把同一个 Chart 安装了两次，两个 Release 叫 `lunch` 和 `dinner`，分别使用 `lunch.yaml` 和 `dinner.yaml` 中的 values。Chart 的模板有三处错误，而 Helm 只会报告其中一处。

    修复模板，让每个 Release 的**副本数**和**内存限制**都取自各自的 values，每个 Service 也只指向**自己所属 Release 的 Pod**。

    点击“**提交配置**”会安装或升级这两个 Release。要查看模板的渲染结果，执行 `helm template lunch ./chart -f lunch.yaml`。
repair-a-chart/steps.limits:
  source: rz6aro
  linted: 796ty9
  text: 一家餐厅把同一个 chart 安装两次，分别叫 `lunch` 和 `dinner`。修复模板并点击“**提交配置**”，两者都要装得上，内存限制取自各自的 values。
repair-a-chart/steps.replicas:
  source: 3301eh
  linted: qtr4q0
  text: Helm 不再报错，但这不代表没有问题。副本数也应取自各自的 values：`lunch` 一个，`dinner` 两个。
repair-a-chart/steps.services:
  source: 5a19hj
  linted: sb9bxj
  text: 吃午餐的客人不该拿到晚餐菜单。把每个 Service 改成只指向自己 release 的 Pod。
repair-a-chart/checks.limits.title:
  source: 7w4hu0
  linted: k61yze
  text: 每个 Release 有各自的内存限制
repair-a-chart/checks.limits.proves:
  source: 9j56ww
  linted: zkclw6
  text: 模板插入的是文本，所以嵌套的值需要正确缩进。
repair-a-chart/checks.replicas.title:
  source: 23ducp
  linted: 1uddgg
  text: 每个 Release 有各自的副本数
repair-a-chart/checks.replicas.proves:
  source: d0rekw
  linted: 0te903
  text: 名字拼错的值可能只是为空，并不报错。
repair-a-chart/checks.services.title:
  source: 6p06r4
  linted: ur0ypr
  text: 每个 Service 只指向自己的 Pod
repair-a-chart/checks.services.proves:
  source: rpfykp
  linted: bid6et
  text: 在选择器中加入 Release 的名字，就能把两次安装区分开。
repair-a-chart/messages.limits/none.expected:
  source: vpnjlz
  linted: 8na9jn
  text: 取自 values 的内存限制
repair-a-chart/messages.limits/none.observed:
  source: x20he9
  linted: xbwrua
  text: 没有限制
repair-a-chart/messages.limits/none.happened:
  source: vrlbny
  linted: bewwtm
  text: Chart 装上了，但容器完全没有内存限制。
repair-a-chart/messages.limits/none.next:
  source: ijscq5
  linted: m5z8nh
  text: 模板里仍然要插入 `.Values.resources`，并缩进到 `resources` 之下。
repair-a-chart/messages.limits.expected:
  source: 7imbw9
  linted: ddhe6b
  text: lunch 的内存限制为 64Mi，dinner 为 128Mi
repair-a-chart/messages.limits.happened:
  source: 4tl717
  linted: 4y24jf
  text: 有一个 release 没有用上自己 values 中的内存限制。
repair-a-chart/messages.limits.next:
  source: pepa26
  linted: 4yw7tj
  text: 执行 `helm template dinner ./chart -f dinner.yaml`，查看容器的 `resources`。
repair-a-chart/messages.replicas.expected:
  source: feredm
  linted: eoihto
  text: lunch 有 1 个就绪的 Pod，dinner 有 2 个
repair-a-chart/messages.replicas.happened:
  source: il91nd
  linted: oxkfne
  text: 有一个 release 的就绪 Pod 数与其 values 不符。
repair-a-chart/messages.replicas.next:
  source: dn16s7
  linted: ylrtds
  text: 执行 `helm template dinner ./chart -f dinner.yaml`，查看 `replicas`。
repair-a-chart/messages.services.expected:
  source: nr4dpi
  linted: 3017rq
  text: 每个 Service 后面只有同一个 Release 的 Pod
repair-a-chart/messages.services.happened:
  source: uhsqsi
  linted: oi9rd6
  text: 其中一个 Service 指向：{found}。
repair-a-chart/messages.services.next:
  source: exfvbz
  linted: 2qxlyy
  text: 把 `kubectl get services -o wide` 中的选择器与 `kubectl get pods --show-labels` 的输出对比一下。
repair-a-chart/messages.other-values.expected:
  source: 8xtfc5
  linted: sl52v5
  text: 模板的渲染结果随 values 变化
repair-a-chart/messages.other-values.happened:
  source: 8sskcw
  linted: 1ax9i3
  text: 测试修改了一个值，模板的输出却没有随之改变。
repair-a-chart/messages.other-values.next:
  source: lrl9hy
  linted: e48zwh
  text: 执行 `helm template dinner ./chart --set replicaCount=3,resources.limits.memory=32Mi`，在输出中找这两个值。
repair-a-chart/hints.0:
  source: 48p3fv
  linted: kausyd
  text: 错误信息指出了 `deployment.yaml` 中的某一行。插入一个占两行的值之后，这一行会变成什么样？等 Chart 能渲染了，再仔细读一遍输出。
repair-a-chart/hints.1:
  source: mwp9qr
  linted: awlvm4
  text: '`toYaml` 要搭配 `nindent`，缩进的空格数要比上面的键多。值的名字区分大小写。Pod 只要带有选择器中的那些标签，就会被 Service 选中。'
repair-a-chart/hints.2:
  source: fbqp2k
  linted: n9hn7t
  text: '改成 `{{- toYaml .Values.resources | nindent 12 }}` 和 `.Values.replicaCount`，再给 Service 的选择器加上 `release: {{ .Release.Name }}`。'
rescue-a-release/task:
  source: fvh4zi
  linted: w5wk2f
  text: |-
    # 先救回 Release，再升级

    名为 `site` 的 Release 被折腾了一下午。它本该用**三个副本**展示春季促销的消息，可经过同事的一番试验，这两点都不对了。

    1. **回滚**到最近一个正确的修订版本。
    2. 然后把 Chart `workbook/web` **升级**到 **2.0.0** 版本，同时保留那个修订版本的页面和三个副本。

    仓库已经添加好了。用 `helm history site` 和 `kubectl get deployment site` 检查结果。
rescue-a-release/steps.rollback:
  source: 1gkzdq
  linted: yr8vhv
  text: |-
    release `site` 原本用三个副本展示春季促销，后来被同事试验坏了。回滚到最近一个正确的修订版本。

    `helm history site`
rescue-a-release/steps.chart, settings:
  source: 10f5gx
  linted: reekjd
  text: 现在把 `site` 升级到 chart `workbook/web` 的 2.0.0 版本。保留春季促销页面和三个副本。
rescue-a-release/checks.rollback.title:
  source: iuwlsr
  linted: cqk8wv
  text: Release 已回滚到最近一个正常的修订版本
rescue-a-release/checks.rollback.proves:
  source: y1xyi8
  linted: whk2of
  text: 回滚会恢复某个修订版本的 Chart 和 values，自身也会产生一个新的修订版本。
rescue-a-release/checks.chart.title:
  source: pws6mm
  linted: 2uulyu
  text: Release 使用 2.0.0 版本的 Chart
rescue-a-release/checks.settings.title:
  source: qnn7bn
  linted: t90x5h
  text: 三个副本都在展示春季促销的消息
rescue-a-release/checks.settings.proves:
  source: p58q2l
  linted: 19pzu3
  text: 值的名字必须与该版本 Chart 使用的一致，才会生效。
rescue-a-release/messages.rollback.expected:
  source: 0ncnx5
  linted: oj0yfz
  text: 回滚到页面和副本数都正确的最近一个修订版本
rescue-a-release/messages.rollback.happened:
  source: ew2n69
  linted: l1s642
  text: 历史中没有回滚到最近一个正确修订版本的记录。
rescue-a-release/messages.rollback.next:
  source: k062o2
  linted: ti5oyr
  text: 用 `helm get values site --revision N` 逐个查看修订版本。
rescue-a-release/messages.chart.expected:
  source: pd628j
  linted: 3rjeof
  text: site web-2.0.0 deployed
rescue-a-release/messages.chart.happened:
  source: h4msiy
  linted: 2tmyq2
  text: '`site` 没有用 2.0.0 版本的 chart 部署成功。'
rescue-a-release/messages.chart.next:
  source: gqom7n
  linted: qx7q86
  text: 查看 `helm history site` 的 CHART 和 STATUS 两列。
rescue-a-release/messages.settings/replicas.expected:
  source: t0amtl
  linted: 7356sb
  text: Release 的清单中副本数为 3
rescue-a-release/messages.settings/replicas.happened:
  source: vqtped
  linted: yiecag
  text: chart 根据你的值渲染出了 `{found}`。
rescue-a-release/messages.settings/replicas.next:
  source: bplijh
  linted: 0j3rhb
  text: 对比 `helm get values site` 和 `helm show values workbook/web --version 2.0.0`。
rescue-a-release/messages.settings/page.expected:
  source: sn832k
  linted: 1b06eo
  text: 页面与最近一个正常的修订版本相同
rescue-a-release/messages.settings/page.happened:
  source: 2j3eym
  linted: 188j39
  text: release 的页面内容不是 `Spring-sale`。
rescue-a-release/messages.settings/page.next:
  source: 204wo0
  linted: crfrpf
  text: 执行 `helm get values site`。升级时，需要的值都传了吗？
rescue-a-release/messages.settings/ready.expected:
  source: 22r9vw
  linted: 9ky2p6
  text: 三个 Pod 都已更新并就绪
rescue-a-release/messages.settings/ready.happened:
  source: u2yl35
  linted: xdn29c
  text: '`site` 已更新且就绪的 Pod 不是三个。'
rescue-a-release/messages.settings/ready.next:
  source: ayjbwq
  linted: frrp1o
  text: 执行 `kubectl get pods`，再用 describe 查看一个未就绪的 Pod。
rescue-a-release/hints.0:
  source: jyy9r5
  linted: t0fv3q
  text: '`helm history site` 会列出各个修订版本，`helm get values site --revision N` 会显示每个修订版本传入的值。'
rescue-a-release/hints.1:
  source: qthkf0
  linted: mb7q5i
  text: 新的主版本可能会给值改名，所以先读一读 `helm show readme workbook/web`。升级时只要传了一个值，就得把所有值都传上。
rescue-a-release/hints.2:
  source: 3ohjn1
  linted: ehy3sv
  text: 先执行 `helm rollback site 2`，再执行 `helm upgrade site workbook/web --version 2.0.0 --set replicas=3 --set page=Spring-sale`。
write-an-overlay/task:
  source: zqbbqw
  linted: z5374d
  text: |-
    # 为生产环境编写 overlay

    应用 `api` 已经在预发布环境中运行，用的是 `base` 中的清单。补全生产环境的 overlay，要求如下：

    - 使用已有的命名空间 **`production`**，运行**两个副本**；
    - 镜像标签为 **`2.0`**；
    - 设置 **`LOG_LEVEL=warn`**，其他配置与 base 相同；
    - **内存限制为 128Mi**。

    用 `kubectl kustomize overlays/production` 预览结果，然后点击“**提交配置**”。
write-an-overlay/steps.replicas:
  source: 0lycao
  linted: 0ewe2m
  text: '`api` 已用 `base` 中的清单运行在预发布环境。补全生产环境的 overlay 并点击“**提交配置**”，在已有的命名空间 `production` 中运行两个副本。'
write-an-overlay/steps.image:
  source: 2tikj6
  linted: 6ctlzg
  text: base 使用 `workbook.example/web-app:1.0`。把生产环境的镜像标签改成 `2.0`。
write-an-overlay/steps.settings:
  source: 5fornz
  linted: lma9h3
  text: 调试日志对生产环境来说太多了。设置 `LOG_LEVEL=warn`，保留 base 的其他设置。
write-an-overlay/steps.limit:
  source: 7whb54
  linted: ezf7ju
  text: '`api` 一旦内存泄漏，就会拖累同节点的应用。用补丁给容器 `server` 加上 128Mi 的内存限制。'
write-an-overlay/checks.replicas.title:
  source: wa57gz
  linted: camsy7
  text: production 中运行着两个副本
write-an-overlay/checks.image.title:
  source: 2d3hfh
  linted: 8datzh
  text: 副本运行的是 2.0 版本
write-an-overlay/checks.settings.title:
  source: axxrba
  linted: egqxhn
  text: 与 base 的配置相比，只有日志级别不同
write-an-overlay/checks.settings.proves:
  source: telgbh
  linted: gf8ecd
  text: overlay 可以把自己的条目合并到生成的 ConfigMap 中。
write-an-overlay/checks.limit.title:
  source: 5j0d19
  linted: ox916e
  text: 容器设置了内存限制
write-an-overlay/checks.limit.proves:
  source: sc9ead
  linted: rwku5g
  text: Kustomize 没有提供快捷写法的字段，可以用补丁修改。
write-an-overlay/messages.settings/lost.expected:
  source: jn4an3
  linted: u2tjnz
  text: '`CURRENCY=EUR`，与 base 一致'
write-an-overlay/messages.settings/lost.observed:
  source: vr62w5
  linted: kdlfyj
  text: 没有值
write-an-overlay/messages.settings/lost.happened:
  source: 44xzsc
  linted: 1tl84z
  text: 生产环境丢了 base 里的 `CURRENCY` 配置。
write-an-overlay/messages.settings/lost.next:
  source: vw8a7h
  linted: t3384z
  text: 看看 `kubectl kustomize overlays/production` 输出的 ConfigMap。哪种 `behavior` 会保留 base 的条目？
write-an-overlay/messages.replicas.expected:
  source: 3k6ybn
  linted: l9qlc3
  text: 命名空间 production 中有 2 个就绪的 api Pod
write-an-overlay/messages.replicas.happened:
  source: grgq2w
  linted: e3o28s
  text: '`api` 在 `production` 中的就绪副本不是两个。'
write-an-overlay/messages.replicas.next:
  source: dvicy2
  linted: 3y76d5
  text: 执行 `kubectl get deployments -A`，查看 NAMESPACE 和 READY。
write-an-overlay/messages.image.happened:
  source: wmx00o
  linted: gj1oh0
  text: 生产环境运行的是 {found}。
write-an-overlay/messages.image.next:
  source: urx9hr
  linted: uq3u7i
  text: 在 `kubectl kustomize overlays/production` 的输出中找到镜像。`images` 下的条目如果匹配不到任何镜像，就会被忽略。
write-an-overlay/messages.settings.happened:
  source: oz30o1
  linted: c2ym7w
  text: 读取容器设置的结果：{found}。
write-an-overlay/messages.settings.next:
  source: kbw3id
  linted: wrrqkb
  text: 查看 `kubectl kustomize overlays/production` 输出的 ConfigMap，以及 `envFrom` 下的名字。
write-an-overlay/messages.limit.expected:
  source: b2d9sh
  linted: pj4nkl
  text: 内存限制为 128Mi
write-an-overlay/messages.limit.happened:
  source: nlxs4b
  linted: 390g3z
  text: 生产环境中，`api` 的内存限制不是 128Mi。
write-an-overlay/messages.limit.next:
  source: 4n7xow
  linted: mktqcg
  text: 查看 `kubectl kustomize overlays/production` 输出中容器的 `resources`。
write-an-overlay/hints.0:
  source: 6z16g0
  linted: rycb3o
  text: 你需要的四个名字都在 base 里，分别是 Deployment、镜像、容器和 ConfigMap 的名字。每次只加一项修改，加完就预览。
write-an-overlay/hints.1:
  source: 5ddukg
  linted: u93n50
  text: 前三项用 `namespace`、`replicas`、`images` 和 `configMapGenerator` 实现。内存限制则需要在 `patches` 下添加一项。
write-an-overlay/hints.2:
  source: eehyj1
  linted: ss6duw
  text: '`replicas` 中写 `api`；`images` 中写 `workbook.example/web-app`，并加上 `newTag: "2.0"`。生成器 `api-settings` 需要 `behavior: merge`，补丁中的容器名是 `server`。'
quiz.one-value.stem:
  source: p724fg
  linted: xd5mnn
  text: 某个 Chart 默认只有一个副本。你安装时用了 `--set replicaCount=3`，后来升级时只传了 `--set page=Sale`。现在有几个副本？
quiz.one-value.options.one:
  source: 8nsv6d
  linted: 3c5hx9
  text: 一个
quiz.one-value.options.three:
  source: ikm8rl
  linted: uhm9m6
  text: 三个
quiz.one-value.options.zero:
  source: wfa5gm
  linted: 9kbtf7
  text: 零个
quiz.one-value.explanations.one:
  source: to8t40
  linted: fxrt4s
  text: 只要传入了任何一个值，Helm 就会从 Chart 的默认值开始，丢掉上一个修订版本的 values。
quiz.one-value.explanations.three:
  source: z9yeen
  linted: 6rd3z9
  text: 那得加上 `--reuse-values`，或者再传一次副本数，最好是通过纳入版本控制的 values 文件来传。
quiz.one-value.explanations.zero:
  source: zo1wqh
  linted: 7qasfy
  text: 没有传入的值并不是空的，而是取 Chart 自带的 values 文件中的默认值。
quiz.missing-image.stem:
  source: 1uik25
  linted: ij3eft
  text: 你运行了 `helm install`，没加 `--wait`，使用的镜像标签也不存在。一分钟后，Release 是什么状态？
quiz.missing-image.explanations.failed:
  source: ok7ow6
  linted: qe8fkr
  text: Helm 早就退出了。Pod 出故障时，并没有后台程序去更新 Release 的状态。
quiz.missing-image.explanations.pending:
  source: xijujl
  linted: 8lmy96
  text: 这个状态只在安装命令执行期间存在，而命令已经结束了。
quiz.missing-image.explanations.deployed:
  source: sm7xpt
  linted: pq95jw
  text: API 服务器接受了这些对象，而不加 `--wait` 时，Helm 根本不看 Pod。
quiz.deleted-object.stem:
  source: dj7lpf
  linted: x566i1
  text: 有人用 kubectl 删除了某个 Release 的 Deployment。接下来的一分钟里会发生什么？
quiz.deleted-object.options.restored:
  source: 3im0kb
  linted: t6nqtr
  text: Helm 重新创建这个对象
quiz.deleted-object.options.nothing:
  source: 1hnpc0
  linted: a31sk4
  text: 应用一直不可用
quiz.deleted-object.options.removed:
  source: c9tzt1
  linted: 5esr0q
  text: Release 被卸载
quiz.deleted-object.explanations.restored:
  source: sdq4i0
  linted: jvj183
  text: Helm 没有任何组件运行在集群里，也就不会有谁拿 Release 的记录与实际对象比对。
quiz.deleted-object.explanations.nothing:
  source: xb32z9
  linted: smzejo
  text: Helm 是客户端，只在你运行它时才会动作，所以下次升级之前，这个对象一直缺失。
quiz.deleted-object.explanations.removed:
  source: 90qv3v
  linted: ooelv1
  text: 记录存放在单独的 Secret 中，所以 Helm 仍会列出这个 Release，它的其他对象也都还在。
quiz.typo.stem:
  source: ko10xq
  linted: tgwyo1
  text: 某个 Chart 读取 `replicaCount` 这个值，默认为 1，Chart 没有 Schema。你安装时用了 `--set replicacount=3`。结果会怎样？
quiz.typo.options.ignored:
  source: vgunb8
  linted: muifrn
  text: 运行一个副本
quiz.typo.options.refused:
  source: wcgu02
  linted: 2fn64o
  text: Helm 拒绝这个名字
quiz.typo.options.works:
  source: emufe4
  linted: urnq78
  text: 运行三个副本
quiz.typo.explanations.ignored:
  source: f18ay2
  linted: 7rs628
  text: 名字区分大小写，而对于没有模板读取的值，Helm 不会报错。
quiz.typo.explanations.refused:
  source: hdwvhy
  linted: bznzdk
  text: 没有 Schema 时，Helm 接受任何名字，因为它无从知道模板会读取哪些值。
quiz.typo.explanations.works:
  source: hgw8ad
  linted: qe8a1r
  text: 名字区分大小写，所以这是另一个没人用的值，与模板读取的那个无关。
quiz.rollback-number.stem:
  source: 8rer2x
  linted: y04hcq
  text: 某个 Release 当前是修订版本 3，你运行了 `helm rollback site 1`。之后处于已部署状态的是哪个修订版本？
quiz.rollback-number.options.one:
  source: uotrby
  linted: yjpigs
  text: 修订版本 1
quiz.rollback-number.options.two:
  source: qfl3w5
  linted: ovy6cq
  text: 修订版本 2
quiz.rollback-number.options.four:
  source: dl35jw
  linted: 26iipv
  text: 修订版本 4
quiz.rollback-number.explanations.one:
  source: ua477k
  linted: 2sp2j8
  text: 内容确实是修订版本 1 的，但 Helm 会用新的编号记录这次回滚。
quiz.rollback-number.explanations.two:
  source: ab76xr
  linted: ksba6k
  text: 如果命令里不写编号，恢复的才是这个修订版本的内容。
quiz.rollback-number.explanations.four:
  source: ryq96t
  linted: jbzpem
  text: 回滚会把旧修订版本的 Chart 和 values 复制到新的修订版本中，所以历史记录会继续增长。
quiz.precedence.stem:
  source: q8uhb7
  linted: 0synjw
  text: 你运行了 `helm install site ./chart --set page=A -f one.yaml -f two.yaml`，两个文件里也都设置了 `page`。最终以哪个为准？
quiz.precedence.options.flag:
  source: 1sa3bw
  linted: snqint
  text: '`--set` 参数'
quiz.precedence.options.last:
  source: 1rdzz4
  linted: l55jwd
  text: 排在最后的 `two.yaml`
quiz.precedence.explanations.first:
  source: iesivn
  linted: pyc0xr
  text: 文件之间，后面的覆盖前面的，而 `--set` 又会覆盖所有文件。
quiz.precedence.explanations.flag:
  source: q35gk7
  linted: t3ayt8
  text: 无论写在命令行的什么位置，`--set` 的值都会覆盖文件中的值。
quiz.precedence.explanations.last:
  source: dhoncx
  linted: juio82
  text: 先后顺序只在文件之间起作用。`--set` 的值会覆盖所有文件，排在它后面的也不例外。
quiz.rollback-data.stem:
  source: quun2b
  linted: 1hdisz
  text: 一次升级修改了 ConfigMap 和镜像，随后新版本又改写了数据库中的一些行。`helm rollback` 能恢复什么？
quiz.rollback-data.options.objects:
  source: uih1yn
  linted: 5p8wii
  text: 两个 Kubernetes 对象
quiz.rollback-data.options.template:
  source: e4sxr6
  linted: dn2wtp
  text: 只有 Pod 模板中的镜像
quiz.rollback-data.options.everything:
  source: mneum4
  linted: urlthj
  text: 这些对象和数据库中的行
quiz.rollback-data.explanations.objects:
  source: e1rmb8
  linted: jwxjjj
  text: Helm 会重新提交先前修订版本的清单，但它对应用的数据一无所知。
quiz.rollback-data.explanations.template:
  source: ch119q
  linted: 8mpm7y
  text: 那是 `kubectl rollout undo` 的行为。Helm 的修订版本包含 Chart 渲染出的所有对象。
quiz.rollback-data.explanations.everything:
  source: 4bre4w
  linted: 4msoch
  text: Helm 保存的是清单和 values，不包括卷或数据库里的内容。这些要靠备份。
quiz.hash.stem:
  source: 3bst2e
  linted: wvdixr
  text: 你修改了 `configMapGenerator` 下的一个字面量，然后执行 `kubectl apply -k`。用到它的 Deployment 为什么会滚动更新？
quiz.hash.options.watch:
  source: lwz53k
  linted: i20vbh
  text: kubelet 发现内容变了
quiz.hash.options.always:
  source: qinf86
  linted: e7luqk
  text: 每次 apply 都会重启 Pod
quiz.hash.options.name:
  source: 7im5wo
  linted: 5fcev4
  text: 它的 Pod 模板引用了新的名字
quiz.hash.explanations.watch:
  source: nuw496
  linted: i0hx9o
  text: ConfigMap 变化时，kubelet 不会重启容器。只有 Pod 模板变了，才会触发滚动更新。
quiz.hash.explanations.always:
  source: nwr0gi
  linted: igydvf
  text: 清单没变，提交之后就不会有任何变化，不管它来自文件还是 kustomization。
quiz.hash.explanations.name:
  source: 4jtb3z
  linted: 7sz7ib
  text: 生成的名字末尾带有内容的哈希值，Kustomize 还会相应地改写各处引用。
quiz.dropped.stem:
  source: s1tkar
  linted: 5z63eh
  text: 你从 kustomization 中去掉了一个 Service，再次运行 `kubectl apply -k`。集群里的这个 Service 会怎样？
quiz.dropped.options.deleted:
  source: x62as8
  linted: 69j4iy
  text: 立即被删除
quiz.dropped.options.stays:
  source: 5440u6
  linted: tmxn43
  text: 继续照常工作
quiz.dropped.options.emptied:
  source: par5l7
  linted: j62f5u
  text: 失去所有端点
quiz.dropped.explanations.deleted:
  source: gydtys
  linted: out5q9
  text: Helm 升级才会这样做，因为 Helm 可以拿新清单与自己的记录比对。
quiz.dropped.explanations.stays:
  source: 6w5r51
  linted: uodegi
  text: Kustomize 不保留以往的运行记录，所以 kubectl 并不知道曾经包含过这个 Service。
quiz.dropped.explanations.emptied:
  source: 9ft2oh
  linted: wkn010
  text: 这个 Service 没有任何改动，会继续选中标签符合其选择器的 Pod。
quiz.choose.stem:
  source: tklt29
  linted: gmgfml
  text: 你的应用要交给不认识的人安装，而且他们不用读任何清单就能开启可选的部分。哪种方式最合适？
quiz.choose.options.chart:
  source: 20dcmr
  linted: dxnst8
  text: 带版本号的 Helm Chart
quiz.choose.options.base:
  source: 8x5ati
  linted: beemn1
  text: 供人打补丁的 Kustomize base
quiz.choose.options.copies:
  source: 17e04p
  linted: cvbbck
  text: 每种变体一个目录
quiz.choose.explanations.chart:
  source: ty4xub
  linted: ijwpdb
  text: values 为用户提供了简洁的接口，模板可以据此生成或省略整个对象。
quiz.choose.explanations.base:
  source: 6bv99g
  linted: uws9ra
  text: 要写补丁，用户就得了解你的清单中各个对象的名字和结构。
quiz.choose.explanations.copies:
  source: 147dn3
  linted: rqf8ap
  text: 每种选项组合都得单独拷贝一份，而这些拷贝很快就会变得不一致。
quiz.renamed-value.stem:
  source: q92olu
  linted: g4mnha
  text: |-
    把 Chart 升级到新的主版本后，某个 Release 的副本从五个变成了一个。最可能的原因是什么？

    ```text
    $ helm get values site
    USER-SUPPLIED VALUES:
    replicaCount: 5
    ```
quiz.renamed-value.options.lost:
  source: my6dsg
  linted: n2pswu
  text: 升级时丢掉了你的 values
quiz.renamed-value.options.default:
  source: m60n7g
  linted: 7dl2cq
  text: 默认值覆盖了你的值
quiz.renamed-value.options.renamed:
  source: 5816y2
  linted: yojpwe
  text: 没有模板读取这个名字
quiz.renamed-value.explanations.lost:
  source: 7086n6
  linted: thhx0s
  text: 输出的是当前修订版本的 values，副本数还在里面。
quiz.renamed-value.explanations.default:
  source: 854b9b
  linted: xs9l77
  text: 你提供的值总是优先于同名的默认值。
quiz.renamed-value.explanations.renamed:
  source: 078yqa
  linted: tnthzd
  text: 不管 Chart 用不用，Helm 都会记下这个值。用 `helm show values` 找找新的名字。
quiz.unquoted.stem:
  source: 1uqm2w
  linted: 5lb025
  text: |-
    某个 Chart 用 `--set debug=verbose` 能装上，换成 `--set debug=true`，API 服务器就拒绝它的 Deployment。`helm template` 输出了下面几行。模板里少了什么？

    ```yaml
    env:
      - name: DEBUG
        value: true
    ```
quiz.unquoted.explanations.indent:
  source: ktgqfn
  linted: iev1ti
  text: 这几行的缩进没有错，缩进也与这个值无关。
quiz.unquoted.explanations.quote:
  source: w1rjef
  linted: qhgmcy
  text: YAML 把不带引号的 `true` 当作布尔值，而环境变量的值必须是字符串。
quiz.unquoted.explanations.yaml:
  source: dzd0yi
  linted: r8k4i2
  text: 那样输出的还是不带引号的 `true`，仍是布尔值，不是字符串。
quiz.overlay-image.stem:
  source: 7woe0u
  linted: eqgimo
  text: |-
    base 里有 Deployment `cache`，它的容器 `server` 运行 `redis:7.2`。提交下面的 overlay 没有报错，镜像标签却没变。`name` 应该写什么？

    ```yaml
    resources:
      - ../../base
    images:
      - name: server
        newTag: "7.4"
    ```
quiz.overlay-image.explanations.image:
  source: x237nh
  linted: b6rk6b
  text: '`images` 下的条目按镜像名匹配，匹配不到就直接忽略。'
quiz.overlay-image.explanations.deployment:
  source: 1r9egq
  linted: 5ugnh7
  text: '`replicas` 才是这样查找 Deployment 的。`images` 下的条目对所有用到该镜像的地方生效。'
quiz.overlay-image.explanations.both:
  source: hnyxkn
  linted: 36y2yw
  text: Kustomize 会查找叫这个名字的镜像，找不到，就什么也不改。
quiz.dotted-key.stem:
  source: a21n8e
  linted: eq5yvc
  text: |-
    你以前传的是 `--set service.port=8080`。自从把这项设置移到 `-f` 指定的文件里，Service 又回到了 Chart 的默认端口。

    ```text
    $ helm get values site
    USER-SUPPLIED VALUES:
    replicaCount: 2
    service.port: 8080
    ```

    问题出在哪里？
quiz.dotted-key.options.key:
  source: gctt8g
  linted: 8v0g6z
  text: 这个值没有嵌套在 `service` 下
quiz.dotted-key.options.defaults:
  source: 2gyw03
  linted: y46xua
  text: Chart 的默认值优先于文件
quiz.dotted-key.options.reuse:
  source: shdtsg
  linted: ditcc7
  text: 升级时丢掉了文件里的值
quiz.dotted-key.explanations.key:
  source: oxu2r3
  linted: d6jqju
  text: '只有 `--set` 会把点号当作嵌套。在 YAML 里，`service.port` 是一个完整的键，没有模板会读它。应该写成 `service: { port: 8080 }`。'
quiz.dotted-key.explanations.defaults:
  source: y9pxdk
  linted: 2nr8e1
  text: 正好相反：`--set` 优先于文件，文件优先于默认值，前提是它们指的是同一个值。
quiz.dotted-key.explanations.reuse:
  source: s69h78
  linted: iau9tx
  text: '`helm get values` 显示的是当前修订版本收到的值，这项设置就在其中。Helm 拿到了它，只是没有模板用到。'
quiz.earlier-values.stem:
  source: rwku9u
  linted: konmoj
  text: 12:08 时，有顾客在 `{release}` 上看到了错误的页面。显示当时生效的 values，不要做任何改动。
quiz.earlier-values.explanations.right:
  source: 7llmeh
  linted: kz2lnj
  text: Helm 把每个修订版本的 values 都存在 Secret 里，所以可以先查看，再决定是否回滚。
quiz.earlier-values.explanations.wrong:
  source: vtstdj
  linted: 841mvu
  text: 一个修订版本会一直生效，直到被下一个取代。Helm 保存着每个版本的 values，但默认只显示最新的。
quiz.back-to-good.stem:
  source: 1wisfy
  linted: 2i1wq9
  text: '`{release}` 的页面应该显示 `Open`，可最近两次升级都弄错了。修复这个 Release，但不要向 Helm 提供 Chart 或任何 values。'
quiz.back-to-good.explanations.right:
  source: t8367u
  linted: u0c5jx
  text: Helm 重新提交了修订版本 {good} 的清单。不写编号的话，它只会退回一个版本。
quiz.back-to-good.explanations.wrong:
  source: 9qvxqp
  linted: uyqikt
  text: 记录过的修订版本 Helm 都能恢复，但如果不指明，它只会退回一个。
quiz.nest-the-value.stem:
  source: d0lbpm
  linted: 61vm06
  text: 这个 Release 应该有两个副本，端口为 {port}，但 Helm 忽略了端口。请修复 values 文件。
quiz.nest-the-value.explanations.right:
  source: nmnljs
  linted: lce85j
  text: 只有 `--set` 把点号当作嵌套。在 YAML 里，`service.port` 是一个完整的键，没有模板会读取它。
quiz.nest-the-value.explanations.wrong:
  source: gtjkg1
  linted: kkngsj
  text: 模板不读取的值，Helm 会直接忽略。对照 Chart 的默认值检查文件结构，并保留两个副本。
misconceptions.upgrade-keeps-values.belief:
  source: eziend
  linted: xfck0f
  text: Helm 升级会保留没有提到的值。
misconceptions.upgrade-keeps-values.truth:
  source: 7w8cn4
  linted: 2bbsf1
  text: 只要传入了任何一个值，其余的就会退回 Chart 的默认值。每次都要传入完整的 values 文件。
misconceptions.deployed-means-running.belief:
  source: 1slfnp
  linted: 0cvf19
  text: Release 的状态是 deployed，就说明 Pod 在运行。
misconceptions.deployed-means-running.truth:
  source: z31scu
  linted: fn43zk
  text: 不加 --wait 时，这个状态只说明 API 服务器接受了这些对象。
misconceptions.helm-is-a-controller.belief:
  source: 6j2qqg
  linted: 853bts
  text: Helm 会让 Release 的对象始终保持期望状态。
misconceptions.helm-is-a-controller.truth:
  source: pixnqh
  linted: pgkrr4
  text: Helm 只在你运行命令时才会动作，其余时间没有任何组件监控 Release。
misconceptions.unknown-values-fail.belief:
  source: dte3mz
  linted: z4i7o7
  text: 值的名字拼错了，Helm 会报错。
misconceptions.unknown-values-fail.truth:
  source: sicd8u
  linted: 11b666
  text: 没有模板读取的值会被忽略，除非 Chart 的 Schema 禁止这样的值。
