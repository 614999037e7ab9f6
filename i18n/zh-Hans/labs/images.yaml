first-image/task:
  source: m1fkok
  linted: 3bchxj
  text: |-
    # 交付第一个镜像

    食堂想把今天的菜单 `index.html` 放到集群上。

    补全 `Dockerfile`，让 nginx 返回这个页面。构建镜像，推送到 `registry.workbook.example/public/menu`（用户名 `learner`，密码 `secret`），再用名为 `menu` 的 Deployment 运行它。如果需要重试，就换一个新的镜像标签。

    完成标准：`kubectl exec deployment/menu -- curl -s localhost` 输出菜单。
first-image/steps.pushed:
  source: 2n99wy
  linted: soa2jb
  text: 补全 `Dockerfile`，让 nginx 提供食堂的菜单 `index.html`。构建镜像并推送到 `registry.workbook.example/public/menu`，用户名为 `learner`，密码为 `secret`。
first-image/steps.running, page:
  source: 5r3ecf
  linted: 6bsk51
  text: 节点现在可以从 `registry.workbook.example/public/menu` 拉取你的镜像了。用它创建名为 `menu` 的 Deployment，把食堂的菜单页面跑起来。
first-image/checks.pushed.title:
  source: klqlwr
  linted: 2oe41i
  text: 镜像仓库中有这个镜像
first-image/checks.pushed.proves:
  source: r6p7yj
  linted: pzvlts
  text: 节点从镜像仓库拉取镜像，看不到你电脑上的镜像。
first-image/checks.running.title:
  source: vxdkzt
  linted: 2y4zkv
  text: Deployment menu 运行你的镜像
first-image/checks.page.title:
  source: r9p07q
  linted: md07n1
  text: nginx 返回菜单
first-image/checks.page.proves:
  source: js7dw7
  linted: 8bygs3
  text: 这个页面作为镜像的一层，从你的目录传到了节点上。
first-image/messages.pushed.expected:
  source: wkjmn4
  linted: vmvhlw
  text: 仓库 public/menu 中有镜像标签
first-image/messages.pushed.observed:
  source: 37zndh
  linted: h4vazb
  text: 镜像仓库中没有这样的标签
first-image/messages.pushed.happened:
  source: ouf8wv
  linted: 8732ze
  text: 镜像仓库的 `public/menu` 中没有镜像。
first-image/messages.pushed.next:
  source: ct69id
  linted: 4viuko
  text: 确认 `docker images` 列出的是完整名称，再看 `docker push` 的输出。
first-image/messages.running.expected:
  source: 5m5rns
  linted: u05bt6
  text: 有一个名为 menu 的 Deployment，镜像来自 public/menu
first-image/messages.running.happened:
  source: mrzelz
  linted: urhu8s
  text: 没有名为 `menu` 的 Deployment 使用 `registry.workbook.example/public/menu` 中的镜像。
first-image/messages.running.next:
  source: qlqrr8
  linted: 1hke9o
  text: 用 `kubectl get deployments -o wide` 可以看到名称和镜像。
first-image/messages.running/ready.expected:
  source: hjvxbq
  linted: mxa7uf
  text: 有一个就绪的 Pod
first-image/messages.running/ready.happened:
  source: rjm9u6
  linted: vdq70b
  text: Deployment `menu` 已存在，但发布没有完成。
first-image/messages.running/ready.next:
  source: nifs3q
  linted: 6d6d1w
  text: 执行 `kubectl get pods`，再查看 Pod 的事件或日志。
first-image/messages.page.expected:
  source: uxziq4
  linted: rtlxnl
  text: 返回菜单
first-image/messages.page.happened:
  source: pg02l9
  linted: xzlb8l
  text: '`menu` 没有返回今天的扁豆汤菜单。'
first-image/messages.page.next:
  source: 3dfygm
  linted: vbjnps
  text: 用 `docker run --rm IMAGE ls -l /usr/share/nginx/html` 看看镜像的这个目录里有什么。改正后用新标签推送，再更新 Deployment。
first-image/messages.page/image.expected:
  source: ns3bcf
  linted: km5pvy
  text: 镜像本身包含菜单
first-image/messages.page/image.observed:
  source: ymtxzp
  linted: 954e0u
  text: 直接用该镜像启动的 Pod 没有返回菜单
first-image/messages.page/image.happened:
  source: ux3k9q
  linted: l7il8l
  text: 你的 Pod 能返回菜单，用同一镜像新建的 Pod 却不能。
first-image/messages.page/image.next:
  source: 8mltcm
  linted: tdd1zq
  text: '`docker run --rm IMAGE ls -l /usr/share/nginx/html` 会显示镜像在该目录下有什么。'
first-image/milestones.built.gained:
  source: mtlfav
  linted: isuo88
  text: 你的机器上现在有一个按镜像仓库地址命名的镜像了。
first-image/hints.0:
  source: zosefp
  linted: 93gojk
  text: 一共四步：构建、登录、推送、部署。用 `docker images` 查看构建出了什么，用 `kubectl get pods` 查看什么在运行。
first-image/hints.1:
  source: 6pabuh
  linted: 7nnf93
  text: Dockerfile 需要一个基础镜像和一条 `COPY`。`docker push` 根据镜像名决定推送到哪里，所以名称必须以镜像仓库的地址开头。
first-image/hints.2:
  source: aq7dtm
  linted: bi6kfh
  text: 写上 `FROM nginx:1.27-alpine` 和 `COPY index.html /usr/share/nginx/html/`。运行 `docker build -t registry.workbook.example/public/menu:1.0 .`，登录并推送。然后在 `kubectl create deployment menu --image=…` 中使用这个镜像名。
leave-the-key-behind/task:
  source: 8axn76
  linted: afxwed
  text: |-
    # 别把许可证密钥带进镜像

    镜像 `prices:1.0` 即将交付给客户。其中的页面由 `render.sh` 生成，这个脚本要用到你的许可证密钥和一份记录进货成本的文件。Dockerfile 事后把两者都删了，可下面这条命令仍然能找到密钥：

    [[1]]

    修改 `Dockerfile`，让镜像里的页面保持不变，但任何一层都不含 `license.key` 和 `prices.csv`。之后这条命令应该输出 0。**构建缓存里也不能留下密钥**，要从构建密钥中读取它。点击“**提交配置**”时会这样传入：

    [[2]]
leave-the-key-behind/steps.key, costs:
  source: rkut8z
  linted: m04758
  text: |-
    这个镜像要交付给客户，但已删除的 `license.key` 和 `prices.csv` 仍能从中提取出来。修改 `Dockerfile`，只交付生成的页面，不带这两个文件，再点击“**提交配置**”。

    `docker save prices:1.0 | grep -c KEY-7f3a9c`
leave-the-key-behind/steps.secret:
  source: pz6jb8
  linted: ym0ya8
  text: 镜像干净了，但各阶段复制过的文件都还留在构建缓存里。点击“**提交配置**”时已经传入了构建密钥 `license`，改用它给 `render.sh` 提供密钥。
leave-the-key-behind/checks.key.title:
  source: wdqzck
  linted: m4nt5r
  text: 所有镜像层都不含许可证密钥
leave-the-key-behind/checks.costs.title:
  source: 502ext
  linted: zf6bqk
  text: 所有镜像层都不含进货成本
leave-the-key-behind/checks.costs.proves:
  source: gl7t7f
  linted: liwjaj
  text: 前面各阶段的层不会成为镜像的一部分。
leave-the-key-behind/checks.secret.title:
  source: 51wz99
  linted: l11dtu
  text: 许可证密钥通过构建密钥传入，不留在构建缓存中
leave-the-key-behind/checks.secret.proves:
  source: egsy0a
  linted: lb8yq3
  text: 密钥挂载只在所属指令执行期间存在。
leave-the-key-behind/checks.page.title:
  source: y4bw3r
  linted: n8fysf
  text: 镜像仍是 nginx，页面由 prices.csv 生成
leave-the-key-behind/messages.key.expected:
  source: 7wqml1
  linted: pcaenb
  text: 镜像中不含密钥
leave-the-key-behind/messages.key.observed:
  source: x0jf3t
  linted: 8iiifn
  text: 有一个镜像层包含它
leave-the-key-behind/messages.key.happened:
  source: ap8xa5
  linted: sue08p
  text: 镜像中仍有一层包含密钥。
leave-the-key-behind/messages.key.next:
  source: o1a0t5
  linted: 0g3uy6
  text: 运行 `docker history prices:1.0`，找出哪条指令生成的层里有密钥。
leave-the-key-behind/messages.costs.expected:
  source: quvgdh
  linted: ctqu94
  text: 镜像中不含 prices.csv
leave-the-key-behind/messages.costs.observed:
  source: x0jf3t
  linted: 8iiifn
  text: 有一个镜像层包含它
leave-the-key-behind/messages.costs.happened:
  source: rascf5
  linted: d5hk0b
  text: 镜像中仍有一层包含进货成本。
leave-the-key-behind/messages.costs.next:
  source: wvd50j
  linted: ijed3s
  text: 运行 `docker history prices:1.0`，对比每条 `COPY` 添加的内容和 nginx 需要的内容。
leave-the-key-behind/messages.secret.expected:
  source: 9tagm3
  linted: pr3c3e
  text: 构建后缓存里没有密钥
leave-the-key-behind/messages.secret.observed:
  source: wu1k3i
  linted: xwsuol
  text: 可以从构建缓存中读出密钥
leave-the-key-behind/messages.secret.happened:
  source: 7yigzk
  linted: 5wa52n
  text: 从构建缓存里还能读到密钥。
leave-the-key-behind/messages.secret.next:
  source: hw8nug
  linted: 5iirg4
  text: 每个阶段的镜像层都会留在缓存里。按文件名只复制其他文件，再把密钥挂载到 `render.sh` 读取它的位置。
leave-the-key-behind/messages.secret/build.expected:
  source: q78q3l
  linted: 9wjarx
  text: 换用新密钥后构建仍能成功
leave-the-key-behind/messages.secret/build.observed:
  source: 5dxfas
  linted: mh40x9
  text: 构建失败
leave-the-key-behind/messages.secret/build.next:
  source: y0kz47
  linted: wirr82
  text: 从名为 `license` 的 secret 中读取密钥，不要依赖它的具体值。
leave-the-key-behind/messages.secret/unused.expected:
  source: p1oryb
  linted: 8hdn90
  text: 构建时从构建密钥 `license` 读取许可证密钥
leave-the-key-behind/messages.secret/unused.observed:
  source: r4f6ev
  linted: g0yvjc
  text: 即使其中没有许可证密钥，构建也能成功
leave-the-key-behind/messages.secret/unused.next:
  source: gkwk7p
  linted: a2w2c2
  text: 给调用 `render.sh` 的那条 `RUN` 加上 `type=secret` 挂载。
leave-the-key-behind/messages.page.expected:
  source: pgo1o5
  linted: 9bcyg4
  text: 镜像中有生成的页面
leave-the-key-behind/messages.page.happened:
  source: eraigq
  linted: 4k4fmb
  text: 镜像里没有生成的页面了。
leave-the-key-behind/messages.page.next:
  source: niopqf
  linted: c42g7j
  text: 用 `docker run --rm prices:1.0 ls -l /usr/share/nginx/html` 查看镜像。
leave-the-key-behind/messages.page/server.expected:
  source: pzixxz
  linted: 3uin97
  text: 镜像中有 nginx
leave-the-key-behind/messages.page/server.next:
  source: o28ds9
  linted: amqsyg
  text: '`docker history prices:1.0` 输出的最下方是基础镜像，它由最后一条 `FROM` 决定。'
leave-the-key-behind/messages.page/generated.expected:
  source: oy9q0k
  linted: bg1qx2
  text: 页面随 prices.csv 变化
leave-the-key-behind/messages.page/generated.observed:
  source: pvw62q
  linted: cbuc1c
  text: 在该文件中新增一行再构建，页面上没有出现这一行
leave-the-key-behind/messages.page/generated.next:
  source: o77xzf
  linted: r2mqo6
  text: 确认构建过程仍会运行 `render.sh`。
leave-the-key-behind/hints.0:
  source: paqryk
  linted: dirdz6
  text: 运行 `docker history prices:1.0`。这些文件在哪一层？删除它们的那一层有多大？
leave-the-key-behind/hints.1:
  source: 3m3sqw
  linted: wll51f
  text: 只有最后一个阶段的层才会交付。在前面的阶段生成页面，只把结果复制过来。密钥不要复制，只挂载给那一条 `RUN`。
leave-the-key-behind/hints.2:
  source: 89vxq4
  linted: pycxtu
  text: 以 `FROM busybox:1.37 AS build` 开头，只把 `render.sh` 和 `prices.csv` 复制到工作目录 `/build`，用 `RUN --mount=type=secret,id=license,target=/build/license.key sh render.sh > index.html` 生成页面。然后加上 `FROM nginx:1.27-alpine` 和 `COPY --from=build /build/index.html /usr/share/nginx/html/`。
leave-the-key-behind/simplified.0:
  source: pv3jv6
  linted: hwghwq
  text: 模拟器生成的归档文件没有压缩，所以 `grep` 能直接搜索。如果是真实的归档文件，可能得先把各层解压出来。
leave-the-key-behind/simplified.1:
  source: mbodw7
  linted: zz1di7
  text: 真实的构建器还会在本地保留绑定挂载文件的副本，所以真正的密钥要放在构建上下文之外。
one-tag-two-builds/task:
  source: cg42kg
  linted: kaceo0
  text: |-
    # 茶叶怎么卖成了 0 欧元

    一家书店的咖啡角用 Deployment `shop` 接单。扩容之后，有些顾客花 0 欧元就买到了茶，而正确的价格是 3 欧元。所有 Pod 写的都是同一个镜像名，但有同事用同一个标签推送了一个测试版本。

    向每个 Pod 查询价格：

    [[1]]

    让 Deployment 的所有 Pod 都运行原来的构建版本，并且以后无论怎么推送都不受影响。
one-tag-two-builds/steps.price, pinned:
  source: 3tl9jt
  linted: ejbmjo
  text: |-
    茶的价格是 3 EUR，但有人用同一标签推送了测试版，茶成了免费的。把 `shop` 的四个副本都固定到原来那次构建，以后无论谁再推送都不受影响。

    `for pod in $(kubectl get pods -o name); do echo $pod; kubectl exec $pod -- curl -s localhost; done`
one-tag-two-builds/checks.price.title:
  source: ckfvi0
  linted: hpppgs
  text: 所有 Pod 都运行原来的构建版本
one-tag-two-builds/checks.pinned.title:
  source: 0m9ogq
  linted: w9pll0
  text: 以后的推送无法改变所用的镜像
one-tag-two-builds/checks.pinned.proves:
  source: khaj26
  linted: 8glzuu
  text: 摘要是根据内容算出来的，所以不可能改为指向别的构建版本。
one-tag-two-builds/checks.replicas.title:
  source: d3k85u
  linted: kg71mp
  text: Deployment 仍有四个副本
one-tag-two-builds/messages.price/rollout.expected:
  source: 27jw29
  linted: a8jmt8
  text: 滚动更新已完成
one-tag-two-builds/messages.price/rollout.happened:
  source: 5zlahl
  linted: wh8805
  text: '`shop` 的滚动更新没有完成。'
one-tag-two-builds/messages.price/rollout.next:
  source: alulv6
  linted: kd41sq
  text: 执行 `kubectl get pods`，找一个未就绪的 Pod，查看它的事件。
one-tag-two-builds/messages.price.expected:
  source: xv8smv
  linted: a27oa2
  text: '只返回 Tea: 3 EUR'
one-tag-two-builds/messages.price.happened:
  source: pwyd48
  linted: ikgwr3
  text: 并非每个 Pod 都报价 3 EUR。
one-tag-two-builds/messages.price.next:
  source: ovtqcw
  linted: iszoie
  text: 在 `kubectl describe pod` 中对比正确和错误 Pod 的 `Image ID`。如果正确的 Pod 都没了，就撤销或重新开始。
one-tag-two-builds/messages.pinned.expected:
  source: msn0ju
  linted: 7j95y7
  text: 镜像引用的指向不会改变
one-tag-two-builds/messages.pinned.happened:
  source: ydwcyh
  linted: 96ibds
  text: 再推送一次，仍可能改变 `shop` 运行的内容。
one-tag-two-builds/messages.pinned.next:
  source: 7wyeih
  linted: tkdm2p
  text: 对比 `kubectl describe pod` 中的 `Image` 和 `Image ID`。哪一个会受推送的影响？
one-tag-two-builds/messages.replicas.expected:
  source: pbeidf
  linted: vl8iop
  text: 4 个副本
one-tag-two-builds/messages.replicas.happened:
  source: nljml6
  linted: ipisws
  text: '`shop` 的期望副本数不再是四个。'
one-tag-two-builds/messages.replicas.next:
  source: zcwjz0
  linted: sux5re
  text: 撤销那条命令。移除 Pod 只是暂时掩盖问题，新 Pod 一启动又会出现。
one-tag-two-builds/messages.price/image.expected:
  source: 81v6ik
  linted: qpz6j2
  text: 用同一镜像新建的 Pod 也给出正确的价格
one-tag-two-builds/messages.price/image.happened:
  source: 0xrabu
  linted: 7ovxff
  text: 运行中的 Pod 报价 3 EUR，用其镜像新建的 Pod 却不是。
one-tag-two-builds/messages.price/image.next:
  source: 9t2gt4
  linted: nb69zv
  text: 原来那次构建的摘要是什么？
one-tag-two-builds/messages.price/free.expected:
  source: 1t53mj
  linted: b68dz6
  text: 每个 Pod 都标价 3 EUR
one-tag-two-builds/messages.price/free.observed:
  source: 5bwa2q
  linted: eols3f
  text: 每个 Pod 都标价 0 EUR
one-tag-two-builds/messages.price/free.happened:
  source: fau4p5
  linted: 2k0die
  text: 现在所有 Pod 运行的都是测试构建，茶全都白送了。
one-tag-two-builds/messages.price/free.next:
  source: zk7nen
  linted: hp9wwh
  text: 撤销那条命令，找一个标价 3 EUR 的 Pod，查看它的 `imageID`。
one-tag-two-builds/hints.0:
  source: 0uqlvw
  linted: dekncl
  text: 找一个价格正确的 Pod，查看它详细信息中的 `Image` 和 `Image ID`。
one-tag-two-builds/hints.1:
  source: j96b95
  linted: bmlwk4
  text: 标签现在指向测试版本，重新拉取只会更糟。原来的版本还在镜像仓库里，可以通过摘要找到。
one-tag-two-builds/hints.2:
  source: wmp8dh
  linted: ct62rc
  text: 找一个报价 3 欧元的 Pod，复制它完整的 `Image ID`，再执行 `kubectl set image deployment/shop shop=IMAGE_ID`。
pull-secret/task:
  source: m2gd9v
  linted: 1631k6
  text: |-
    # 从公司的镜像仓库拉取

    计费团队把镜像存放在 `registry.corp.example`。他们的第一个 Deployment 是命名空间 `billing` 中的 `invoices`，现在启动不了。镜像仓库的管理员给了你一个账号 `cluster`，密码是 `pull-4417`。

    让 `invoices` 运行起来。以后还会有更多工作负载，所以还要做到：`billing` 中新建的 Pod 不必在清单里添加任何内容，就能拉取镜像。下面这个 Pod 应该能够启动：

    [[1]]
pull-secret/steps.running, image:
  source: yyt8c1
  linted: afypua
  text: |-
    命名空间 `billing` 中的 Deployment `invoices` 起不来。镜像仓库 `registry.corp.example` 的账号是 `cluster`，密码是 `pull-4417`，用它们把镜像跑起来。

    `kubectl get pods -n billing`
pull-secret/steps.future:
  source: ntq3l3
  linted: gmt1tc
  text: 以后还会有更多工作负载。`billing` 中的新 Pod 都要能从 `registry.corp.example` 拉取镜像，而且不用改各自的清单。
pull-secret/checks.running.title:
  source: mvlksx
  linted: b0tl51
  text: invoices 正在运行
pull-secret/checks.running.proves:
  source: ao7kdl
  linted: 4321ao
  text: kubelet 用 Pod 的镜像拉取 Secret 登录了镜像仓库。
pull-secret/checks.future.title:
  source: 32i8vd
  linted: xjzyer
  text: billing 中新建的 Pod 不指定 Secret 也能拉取镜像
pull-secret/checks.future.proves:
  source: 8ks536
  linted: wmf6lk
  text: 新建的 Pod 会继承其 ServiceAccount 的镜像拉取 Secret。
pull-secret/checks.image.title:
  source: 9nrsps
  linted: y43oeb
  text: invoices 仍使用公司镜像仓库中原来的镜像
pull-secret/messages.running.expected:
  source: wd74qe
  linted: 2ylod7
  text: 1 个就绪的副本
pull-secret/messages.running.happened:
  source: na6y7g
  linted: g39xmm
  text: '`invoices` 还没有按要求运行一个副本。'
pull-secret/messages.running.next:
  source: r7zl10
  linted: u71l3k
  text: 查看 `kubectl events -n billing`，再到 Pod 的 YAML 里找找 `imagePullSecrets`：Pod 只在创建时才会获得这个列表。
pull-secret/messages.future.expected:
  source: 1xxerv
  linted: p824ln
  text: 新建的 Pod 能启动
pull-secret/messages.future.happened:
  source: rttq0x
  linted: b9b2wj
  text: '`billing` 中的新 Pod 无法用公司镜像仓库中的镜像启动。'
pull-secret/messages.future.next:
  source: 7eb99f
  linted: 3qgylc
  text: '`kubectl describe serviceaccount -n billing` 会显示新 Pod 继承哪些设置。'
pull-secret/messages.image.happened:
  source: oys9u5
  linted: gltjii
  text: '`invoices` 不再使用 `registry.corp.example/billing/invoices:4.2`。'
pull-secret/messages.image.next:
  source: qo05yx
  linted: vqhfhl
  text: 撤销这项改动，镜像本来是对的。
pull-secret/milestones.secret.gained:
  source: on1de3
  linted: quotp3
  text: '`billing` 中现在有一个用于拉取镜像的 Secret 了。'
pull-secret/hints.0:
  source: p1qll8
  linted: cve8qh
  text: '`kubectl events -n billing` 的输出里有镜像仓库的响应。kubelet 少发送了什么？'
pull-secret/hints.1:
  source: 06e0bb
  linted: cmdkvw
  text: 镜像拉取 Secret 必须位于 Pod 所在的命名空间，并写明镜像仓库的主机名。ServiceAccount 会把它传给 Pod，但仅限此后创建的 Pod。
pull-secret/hints.2:
  source: j0o5ue
  linted: tn6ad5
  text: 执行 `kubectl create secret docker-registry corp -n billing --docker-server=registry.corp.example --docker-username=cluster --docker-password=pull-4417`。找到 `billing` 中的 ServiceAccount `default`，把这个 Secret 加入它的 `imagePullSecrets`，然后重启 Deployment。
quiz.push-under-running-pod.stem:
  source: 3td6ki
  linted: 16e04t
  text: '某个 Pod 设置了 `imagePullPolicy: Always`，正在运行。你用它的镜像标签推送了新的构建版本，又等了 5 分钟。现在运行的是什么？'
quiz.push-under-running-pod.options.restarted:
  source: ckq1c7
  linted: 775gp0
  text: 新版本，容器已重启
quiz.push-under-running-pod.options.old:
  source: jceg2f
  linted: mxgqan
  text: 旧版本，容器还是原来的
quiz.push-under-running-pod.options.replaced:
  source: a0rzpg
  linted: mr6u7i
  text: 新版本，Pod 已换成新的
quiz.push-under-running-pod.explanations.restarted:
  source: ihni63
  linted: ziu5el
  text: 没有组件会监控镜像仓库。只有在容器本来就要启动时，才会用到拉取策略。
quiz.push-under-running-pod.explanations.old:
  source: 1zdtvg
  linted: j9sr9h
  text: 拉取策略在容器启动时才起作用，而推送镜像并不会让 kubelet 去启动容器。
quiz.push-under-running-pod.explanations.replaced:
  source: ve70ec
  linted: 8e9mef
  text: 推送不会改变集群中的任何对象，所以控制器没有理由替换 Pod。
quiz.restart-with-cached-tag.stem:
  source: r4b6r0
  linted: zczlkd
  text: 某个 Deployment 在单个节点上运行 `web:1.0`，采用默认的拉取策略。你把修复版推送为 `web:1.0`，再执行 `kubectl rollout restart`。新 Pod 运行的是哪个构建版本？
quiz.restart-with-cached-tag.options.cached:
  source: 8bofhm
  linted: 1pu0ai
  text: 原来的版本
quiz.restart-with-cached-tag.options.fixed:
  source: 31saf7
  linted: wrk9e8
  text: 修复后的版本
quiz.restart-with-cached-tag.options.none:
  source: m1xttp
  linted: 4x61q2
  text: 都不是，因为拉取会失败
quiz.restart-with-cached-tag.explanations.cached:
  source: z76h99
  linted: goqj6b
  text: 这个标签的默认策略是 `IfNotPresent`，而节点上已经有同名镜像。
quiz.restart-with-cached-tag.explanations.fixed:
  source: 1wwmqt
  linted: c02boh
  text: 重启确实会创建新的 Pod，但节点在缓存里找到了这个标签，就不会再询问镜像仓库。
quiz.restart-with-cached-tag.explanations.none:
  source: uf7upb
  linted: v29mm3
  text: kubelet 根本不会尝试拉取，也就无从得知标签的指向已经变了。
quiz.deleted-in-a-later-layer.stem:
  source: jvrmei
  linted: 662yk0
  text: 某个 Dockerfile 把令牌复制进镜像，后面又用 `RUN rm` 删掉了。谁能读到这个令牌？
quiz.deleted-in-a-later-layer.options.nobody:
  source: 0ia2bi
  linted: saz9ni
  text: 谁也读不到，因为已经删除了
quiz.deleted-in-a-later-layer.options.builder:
  source: jjbgvm
  linted: marsuv
  text: 只有构建镜像的那台机器
quiz.deleted-in-a-later-layer.options.anyone:
  source: vrzu8v
  linted: gzxmqb
  text: 任何能拉取该镜像的人
quiz.deleted-in-a-later-layer.explanations.nobody:
  source: aus47w
  linted: s090qk
  text: 删除只是让容器看不到这个文件。前面那一层会原样交付，令牌就在其中。
quiz.deleted-in-a-later-layer.explanations.builder:
  source: mmb1i7
  linted: 16ivle
  text: 推送会上传镜像的每一层，包括 `COPY` 指令生成的那一层。
quiz.deleted-in-a-later-layer.explanations.anyone:
  source: hrueqf
  linted: 682hd9
  text: 令牌仍在 `COPY` 生成的层里，`docker save` 会把它和其他层一起导出。
quiz.logged-in-laptop.stem:
  source: 2a68cu
  linted: qvqcvz
  text: 你运行 `docker login`，推送了一个私有镜像，然后在同一个终端里用 `kubectl run` 启动它。这个 Pod 会怎样？
quiz.logged-in-laptop.options.runs:
  source: 0q64on
  linted: tiecx0
  text: 用你的凭据启动
quiz.logged-in-laptop.options.fails:
  source: eiskne
  linted: 0noc71
  text: 一直等待，因为拉取被拒绝
quiz.logged-in-laptop.options.rejected:
  source: h05j6c
  linted: 49rmst
  text: 被 API 服务器拒绝
quiz.logged-in-laptop.explanations.runs:
  source: h76vln
  linted: p7c1pc
  text: kubectl 不会把你的 Docker 凭据发给集群，kubelet 也读不到你的文件。
quiz.logged-in-laptop.explanations.fails:
  source: 5m9unq
  linted: 7m93f2
  text: 节点是自己向镜像仓库发请求的，没有镜像拉取 Secret，它就没有凭据。
quiz.logged-in-laptop.explanations.rejected:
  source: kutz4q
  linted: ombkvy
  text: API 服务器不会访问镜像仓库。它会把 Pod 保存下来，到了节点上才会失败。
quiz.default-policy.stem:
  source: 19kcst
  linted: j0y9x9
  text: '你创建了一个 Pod，写的是 `image: nginx`，没有设置 `imagePullPolicy`。它会采用哪种策略？'
quiz.default-policy.explanations.always:
  source: 6sh3ne
  linted: 63a124
  text: 标签和摘要都不写就等于 `latest`。对于这个标签，API 服务器会在创建对象时填入 `Always`。
quiz.default-policy.explanations.present:
  source: f72ms6
  linted: sbhnd7
  text: 标签和摘要都不写就等于 `latest`，而只有使用摘要或其他标签时，默认值才是这种策略。
quiz.default-policy.explanations.never:
  source: 3by6zg
  linted: 94r8lv
  text: 任何镜像都不会默认采用这种策略，它适用于事先放到节点上的镜像。
quiz.tag-and-digest.stem:
  source: smi5zp
  linted: kewdg7
  text: Pod 里写的是 `web:1.0@sha256:…`，摘要属于旧的构建版本，而标签 `1.0` 后来指向了新版本。新节点会拉取什么？
quiz.tag-and-digest.options.tag:
  source: zj8se1
  linted: bzachu
  text: 标签现在指向的版本
quiz.tag-and-digest.options.error:
  source: p9f1t3
  linted: s8dsyo
  text: 什么也不拉取，因为两者不一致
quiz.tag-and-digest.options.digest:
  source: nw2hv5
  linted: pk2gp4
  text: 该哈希值对应的版本
quiz.tag-and-digest.explanations.tag:
  source: zfvvvj
  linted: x72oyu
  text: 镜像引用同时带有标签和摘要时，标签只是给读清单的人看的备注。
quiz.tag-and-digest.explanations.error:
  source: y6yq2e
  linted: g0x4y2
  text: 容器运行时不会比较两者。它按摘要向镜像仓库请求，并忽略标签。
quiz.tag-and-digest.explanations.digest:
  source: tljb3f
  linted: qthrb6
  text: 拉取时只用摘要，所以这种写法既好读，又能锁定版本。
quiz.last-stage.stem:
  source: nbvg0k
  linted: e1r7uw
  text: 某个 Dockerfile 在 `golang` 阶段编译程序，再把二进制文件复制到最后的 `alpine` 阶段。镜像里有什么？
quiz.last-stage.options.both:
  source: 6scobf
  linted: qj9h2w
  text: 两个阶段的所有层
quiz.last-stage.options.final:
  source: kddpns
  linted: jc1ovo
  text: Alpine 和复制过来的那个文件
quiz.last-stage.options.binary:
  source: g6vc0j
  linted: 9h4qg7
  text: 只有二进制文件，没有基础镜像
quiz.last-stage.explanations.both:
  source: degmgl
  linted: ipvv6e
  text: 每条 `FROM` 都从自己的基础镜像重新开始，只有最后一个阶段会成为镜像。
quiz.last-stage.explanations.final:
  source: 5h1jwf
  linted: odfkty
  text: 编译器和源代码都留在第一个阶段，该阶段的层不会交付。
quiz.last-stage.explanations.binary:
  source: ryj7pe
  linted: 8sqdx0
  text: 那需要用 `FROM scratch`。最后一个阶段的基础镜像总会包含在结果里。
quiz.secret-namespace.stem:
  source: zgulgi
  linted: b0q4rb
  text: 某个镜像拉取 Secret 在 `staging` 中供 Pod 使用，一切正常。同一份清单放到 `production`，却出现了 `ImagePullBackOff`。哪种做法最可能解决问题？
quiz.secret-namespace.options.copy:
  source: li4lxr
  linted: fl21z0
  text: 在该命名空间里也创建这个 Secret
quiz.secret-namespace.options.prefix:
  source: 7iuv32
  linted: 71gk8u
  text: 在 Secret 的名称前加上命名空间
quiz.secret-namespace.options.role:
  source: usug6r
  linted: zd0aqf
  text: 授予 Pod 能访问 Secret 的 Role
quiz.secret-namespace.explanations.copy:
  source: dlz5q4
  linted: 8y8wv7
  text: Pod 只能引用同一命名空间里的 Secret，所以每个命名空间都要有一个。
quiz.secret-namespace.explanations.prefix:
  source: n3h243
  linted: 8kk6nj
  text: '`imagePullSecrets` 的每一项都只有名称，无法指向别的命名空间。'
quiz.secret-namespace.explanations.role:
  source: 0og62e
  linted: dct7w0
  text: 读取镜像拉取 Secret 的是 kubelet，所以与 Pod 自身账号的权限无关。
quiz.short-name.stem:
  source: i1wstu
  linted: txjmbk
  text: 你在笔记本电脑上构建了 `kiosk:1.0`，又把这个名称原样写进远程集群的 Pod。节点会到哪里找这个镜像？
quiz.short-name.options.laptop:
  source: gffddv
  linted: p8f1ju
  text: 通过 kubectl 到你的笔记本电脑上找
quiz.short-name.options.plane:
  source: n2vghr
  linted: iiw417
  text: 到控制平面上找
quiz.short-name.options.hub:
  source: tm6qey
  linted: l5nbyi
  text: 先找本地缓存，再找 Docker Hub
quiz.short-name.explanations.laptop:
  source: er6bbh
  linted: rpowjl
  text: kubectl 只发送清单，节点访问不到你电脑上的镜像。
quiz.short-name.explanations.plane:
  source: nrby1a
  linted: n5r63m
  text: 控制平面保存的是对象，不是镜像。每个节点都自己从镜像仓库拉取。
quiz.short-name.explanations.hub:
  source: ebovgf
  linted: 2vzmkg
  text: 不带主机名的名称指向 Docker Hub，所以要先推送镜像，再使用它的完整名称。
quiz.always-cost.stem:
  source: nu7fv7
  linted: glcidm
  text: '某个设置了 `imagePullPolicy: Always` 的容器要重启，镜像标签的指向没有变。节点会怎么做？'
quiz.always-cost.options.download:
  source: u18gbk
  linted: uzgryq
  text: 重新下载每一层
quiz.always-cost.options.ask:
  source: mxz3uz
  linted: xzyaza
  text: 先询问镜像仓库，再复用本地的层
quiz.always-cost.options.skip:
  source: clnfzl
  linted: kcxbom
  text: 不访问镜像仓库，直接启动
quiz.always-cost.explanations.download:
  source: b46dkh
  linted: o774zk
  text: 容器运行时只查询标签当前对应哪个摘要，然后只下载本地缺少的层。
quiz.always-cost.explanations.ask:
  source: m5920c
  linted: z8m1x8
  text: 这样启动很快，但要依赖镜像仓库，所以镜像仓库宕机期间会启动失败。
quiz.always-cost.explanations.skip:
  source: janfun
  linted: ermcn8
  text: 这说的是 `IfNotPresent`。采用 `Always` 时，容器每次启动都要先请求镜像仓库。
quiz.read-the-pull.stem:
  source: qkkwp3
  linted: m3y2s7
  text: |-
    你已经推送了 `registry.workbook.example/public/menu:2.0`，Pod 却启动不了。有一条事件写道：

    ```text
    Failed to pull image "registry.workbook.example/public/menu": rpc error: code = NotFound desc = failed to pull and unpack image "registry.workbook.example/public/menu:latest": failed to resolve image: registry.workbook.example/public/menu:latest: not found
    ```

    问题出在哪里？
quiz.read-the-pull.options.secret:
  source: x0t7kp
  linted: 00reag
  text: Pod 没有镜像拉取 Secret
quiz.read-the-pull.options.cache:
  source: otporp
  linted: y546lk
  text: 节点缓存了旧镜像
quiz.read-the-pull.options.tag:
  source: nda3xr
  linted: 6ap2et
  text: Pod 没有指定镜像标签
quiz.read-the-pull.explanations.secret:
  source: 6ivec6
  linted: 4gn7f5
  text: 镜像仓库没有索要凭据，而是说找不到这个名字和标签的镜像。
quiz.read-the-pull.explanations.cache:
  source: sz1yej
  linted: kh8d4s
  text: 用了缓存的话，容器是能启动的。这个节点请求了镜像仓库，而仓库里没有对应的镜像。
quiz.read-the-pull.explanations.tag:
  source: f4q5y6
  linted: 71dcj6
  text: 不写镜像标签，节点就会拉取 `latest`，而推送 `2.0` 并不会创建这个标签。
quiz.stage-inherits.stem:
  source: o5hwdj
  linted: n6jxth
  text: |-
    这个 Dockerfile 分了两个阶段，镜像却和单阶段时一样大。

    ```docker
    FROM busybox:1.37 AS build
    COPY tools /tools
    RUN /tools/render > /index.html

    FROM build
    RUN rm -r /tools
    ```

    问题出在哪里？
quiz.stage-inherits.options.base:
  source: yxrexa
  linted: h8mvhz
  text: 最后一个阶段以第一个为基础
quiz.stage-inherits.options.late:
  source: zclglb
  linted: 62xpr9
  text: '`rm` 应该放在第一个阶段'
quiz.stage-inherits.options.all:
  source: iinv30
  linted: cd9mrk
  text: 镜像会包含所有阶段
quiz.stage-inherits.explanations.base:
  source: acw8ky
  linted: aw1d2z
  text: '`FROM build` 会继承所有镜像层，工具也在其中。应该从干净的基础镜像开始，用 `COPY --from=build` 取出页面。'
quiz.stage-inherits.explanations.late:
  source: c092em
  linted: blxbpg
  text: 那样它仍然排在 `COPY` 生成的镜像层之后，只能把文件遮住。
quiz.stage-inherits.explanations.all:
  source: 1mrwi9
  linted: hdzipu
  text: 镜像只包含最后一个阶段及其基础镜像的层，所以分阶段通常能省空间。
quiz.flag-as-command.stem:
  source: 5ttfzi
  linted: khe4kk
  text: |-
    在你的笔记本上，`docker run` 能带着 `-text=hi` 启动这个镜像。到了集群里，镜像拉取成功，容器却报错 `executable file not found`。

    ```yaml
    containers:
      - name: echo
        image: hashicorp/http-echo:1.0
        command: ["-text=hi"]
    ```

    问题出在哪里？
quiz.flag-as-command.options.platform:
  source: pigjac
  linted: pjt6f0
  text: 镜像是为另一种 CPU 构建的
quiz.flag-as-command.options.shell:
  source: uu7hz8
  linted: 1160qx
  text: 镜像里没有用来执行命令的 shell
quiz.flag-as-command.options.replaced:
  source: y9dmmn
  linted: caxxfv
  text: '`command` 顶替了入口命令'
quiz.flag-as-command.explanations.platform:
  source: sne0dk
  linted: 0dhyzq
  text: 那样的话，要么拉取时报 `no match for platform`，要么程序能找到，但运行时报 `exec format error`。
quiz.flag-as-command.explanations.shell:
  source: yrwlsd
  linted: 9356kp
  text: 运行时会直接启动 `command` 的第一项，不经过 shell。只有在这里写了 shell，镜像里才需要有它。
quiz.flag-as-command.explanations.replaced:
  source: r00vkf
  linted: p8thpd
  text: '`command` 会取代 `ENTRYPOINT`，于是运行时去找一个名叫 `-text=hi` 的程序。选项应该写在 `args` 下。'
quiz.which-digest.stem:
  source: 252di8
  linted: cxylgc
  text: 修复已经推送到 `{pod}` 所用的镜像标签下，问题却还在。这个 Pod 运行的究竟是哪次构建？显示它的唯一标识。
quiz.which-digest.explanations.right:
  source: jfjtu5
  linted: jgs40v
  text: kubelet 把摘要作为镜像 ID 记在 Pod 的状态里。无论标签指向哪里，它都不变。
quiz.which-digest.explanations.wrong:
  source: l3x3dp
  linted: f1uhep
  text: 在本机和镜像仓库里，标签都已指向新版本。看看 kubelet 上报的容器信息。
quiz.largest-layer.stem:
  source: bria2s
  linted: cyx2mg
  text: 这个镜像比容器里的文件大得多，而你手上没有 Dockerfile。显示是什么占了空间、占了多少。
quiz.largest-layer.explanations.right:
  source: n11h4w
  linted: 3iy0ne
  text: 有一条 `RUN` 增加了 {megabytes} MB 的镜像层。后面的 `rm` 只是隐藏了文件，每个节点仍然要下载它。
quiz.largest-layer.explanations.wrong:
  source: l11lw1
  linted: gz02cn
  text: 容器只能看到最终的文件。给出镜像的名称和标签，Docker 就能列出它的各个层。
quiz.tools-left-behind.stem:
  source: o93ak0
  linted: dh5jcq
  text: 最后一条命令仍能在镜像层里找到 `tool`。让镜像不再包含它，但仍用它生成 `/page`。镜像里必须保留 `cat`。
quiz.tools-left-behind.explanations.right:
  source: 3vw8av
  linted: miytwp
  text: '`FROM {stage}` 继承了第一个阶段的所有层。Docker 只交付最后一个阶段及其基础镜像，现在两者都不含这个工具。'
quiz.tools-left-behind.explanations.wrong:
  source: 9yt3my
  linted: y69v3f
  text: 页面仍须由这个工具生成，而删除它只是把它隐藏起来。最后一个阶段一开始就带着哪些层？
quiz.unused-pull-secret.stem:
  source: jrmxo7
  linted: teh8zk
  text: 两个 Secret 里的用户名和密码都正确，拉取却被拒绝。让 Pod 运行这个镜像。
quiz.unused-pull-secret.explanations.right:
  source: qwmirb
  linted: o64ddl
  text: kubelet 在这里会忽略 `Opaque` 类型的 Secret。`kubectl create secret docker-registry` 创建的类型才对，其中还带有镜像仓库的主机名。
quiz.unused-pull-secret.explanations.wrong:
  source: sspp9u
  linted: xyrft3
  text: 不要换镜像，对比两个 Secret。哪一个的格式能供 kubelet 登录镜像仓库？
misconceptions.always-follows-the-tag.belief:
  source: b53p7c
  linted: l3jy3q
  text: '设置了 imagePullPolicy: Always，运行中的 Pod 就会自动用上新推送的镜像。'
misconceptions.always-follows-the-tag.truth:
  source: n80r5j
  linted: 9yijep
  text: kubelet 只在启动容器时才询问镜像仓库。
misconceptions.restart-pulls-again.belief:
  source: v7hwwg
  linted: s4owzr
  text: 重启 Deployment 会重新下载镜像。
misconceptions.restart-pulls-again.truth:
  source: n4fuuq
  linted: nqeif3
  text: 采用 IfNotPresent 时，节点会使用本地已有的同标签镜像。
misconceptions.rm-removes-from-the-image.belief:
  source: vd7bk9
  linted: ivmfik
  text: 在 Dockerfile 里删除文件，镜像中就没有这个文件了。
misconceptions.rm-removes-from-the-image.truth:
  source: x3698u
  linted: ikge3s
  text: 后面的层只是把文件隐藏起来，添加该文件的那一层仍会交付。
misconceptions.login-reaches-the-cluster.belief:
  source: 0pnpd9
  linted: 6w50yp
  text: 执行 docker login 之后，集群就能拉取我的私有镜像。
misconceptions.login-reaches-the-cluster.truth:
  source: atg8a9
  linted: x0vbgt
  text: 拉取镜像的是 kubelet，它需要自己的凭据，比如镜像拉取 Secret。
