roll-back/task:
  source: 3njdff
  linted: rqbbe5
  text: |-
    # 回滚失败的发布

    Deployment `checkout` 的一次发布卡住了，同事想修复它，结果也卡住了。好在旧 Pod 还在运行，用户没有察觉。

    找出**最近一个能正常工作的版本**，把 `checkout` 恢复到该版本。完成标准：滚动更新完成，且 `kubectl get pods` 中没有出错的 Pod。
roll-back/steps.restored:
  source: f89kcf
  linted: o5muda
  text: |-
    `checkout` 的一次发布卡住了，同事的修复也卡住了。把这个 Deployment 回滚到**最近一个正常的版本**。

    `kubectl get pods`
roll-back/checks.restored.title:
  source: fpo90n
  linted: kw5p5a
  text: checkout 运行最近一个正常的版本
roll-back/checks.restored.proves:
  source: i2uo8m
  linted: bno4pn
  text: 回滚会恢复以前某个修订版本的模板。
roll-back/checks.replicas.title:
  source: pe7xjm
  linted: tky9xl
  text: checkout 保留三个副本和全部 ReplicaSet
roll-back/checks.replicas.proves:
  source: 2xiqx6
  linted: i0dfr0
  text: 回滚不会改变副本数。
roll-back/messages.restored/image.expected:
  source: kyw665
  linted: va1dfg
  text: 使用最近一个正常修订版本的镜像
roll-back/messages.restored/image.happened:
  source: lv0pi7
  linted: r7rhmv
  text: '`checkout` 现在要求的镜像是 {found}，这不是最近一个正常修订版本的镜像。'
roll-back/messages.restored/image.next:
  source: 27ve36
  linted: 3fu37d
  text: 用 `kubectl get replicasets -o wide` 可以看出哪个镜像有就绪的 Pod。不带参数的 `rollout undo` 只会后退一个修订版本。
roll-back/messages.restored/older.expected:
  source: kyw665
  linted: va1dfg
  text: 使用最近一个正常修订版本的镜像
roll-back/messages.restored/older.happened:
  source: 97j5vl
  linted: r7avk1
  text: 1.0 版是正常的，但它之后还有一个版本也是正常的。
roll-back/messages.restored/older.next:
  source: zk270x
  linted: sx7pt2
  text: '`kubectl rollout history deployment/checkout --revision=N` 会显示某个修订版本的镜像。最后一个能运行的是哪个？'
roll-back/messages.gone.expected:
  source: dg70jy
  linted: k1dx4v
  text: Deployment checkout 存在
roll-back/messages.gone.observed:
  source: 628z4p
  linted: d0kea4
  text: 它不存在
roll-back/messages.gone.happened:
  source: b6lit8
  linted: c35dtk
  text: Deployment `checkout` 已经不存在了。
roll-back/messages.gone.next:
  source: miqswb
  linted: uurugz
  text: 撤销删除它的那条命令，或者重新开始。
roll-back/messages.restored/server.expected:
  source: tbyfkc
  linted: lfxj0n
  text: checkout 的 Pod 中，hello-app 有响应
roll-back/messages.restored/server.happened:
  source: 67ag1y
  linted: g1bqra
  text: 版本对了，但应用没有响应。
roll-back/messages.restored/server.next:
  source: ycfgv8
  linted: soxe4h
  text: 先看 `kubectl get pods`，再用 `describe` 查看某个 Pod 的状态，以及容器运行的是什么。
roll-back/messages.restored/ready.expected:
  source: 27jw29
  linted: a8jmt8
  text: 滚动更新已完成
roll-back/messages.restored/ready.happened:
  source: f866r5
  linted: jz71dq
  text: 版本对了，但滚动更新没有完成。
roll-back/messages.restored/ready.next:
  source: 8qtsvp
  linted: jqw5uf
  text: 执行 `kubectl rollout status deployment/checkout`。如果你暂停过滚动更新，就把它恢复。
roll-back/messages.replicas.expected:
  source: 1junjd
  linted: ij4g03
  text: 3 个副本
roll-back/messages.replicas.happened:
  source: j5zt5n
  linted: ys3ouy
  text: '`checkout` 的期望副本数不再是三个。'
roll-back/messages.replicas.next:
  source: knqeco
  linted: tnvzvl
  text: 撤销那条命令。回滚只改变 Pod 模板。
roll-back/messages.replicas/history.expected:
  source: nt7ujs
  linted: 5py6ky
  text: checkout 的所有 ReplicaSet 都还在
roll-back/messages.replicas/history.observed:
  source: se7spp
  linted: 7eekq8
  text: '{found} 已被删除'
roll-back/messages.replicas/history.happened:
  source: 8dp2fp
  linted: czv2rl
  text: '`checkout` 的一个 ReplicaSet 被删除，对应的修订版本也没了。'
roll-back/messages.replicas/history.next:
  source: c8z63c
  linted: 4d1h1s
  text: 撤销那条命令或重新开始，不要删除 ReplicaSet，也不要调低 `revisionHistoryLimit`。
roll-back/facts.working:
  source: v67ydt
  linted: hpsevu
  text: 修订版本 2 的镜像是 `hello-app:2.0`。
roll-back/hints.0:
  source: eighm7
  linted: s1r93b
  text: 执行 `kubectl get replicasets -o wide`。哪个 ReplicaSet 有就绪的 Pod？它用的是哪个镜像？
roll-back/hints.1:
  source: w4e5h7
  linted: wz6wdg
  text: '`kubectl rollout history deployment/checkout` 会列出各个修订版本，加上 `--revision=N` 可以查看某个版本的镜像。'
roll-back/hints.2:
  source: nlyep7
  linted: 67wjp2
  text: 最近一个正常的镜像是 `hello-app:2.0`，属于修订版本 2。执行 `kubectl rollout undo deployment/checkout --to-revision=2`。
scale-and-update/task:
  source: o84mcf
  linted: o50g17
  text: |-
    # 扩容并发布新版本

    一家书店明天就要开始促销，它的 Deployment `shop` 却还只有两个副本，运行的也还是 1.0 版。在终端里做好以下准备，其间不能中断对用户的服务：

    1. 把 `shop` 扩容到六个副本。
    2. 把它更新到 `gcr.io/google-samples/hello-app:2.0`。

    完成标准：`kubectl rollout status deployment/shop` 报告成功。
scale-and-update/steps.scaled:
  source: 136wt7
  linted: 4vs7ls
  text: |-
    书店明天开始促销，它的 Deployment `shop` 却只有两个副本。把它扩容到六个。

    `kubectl get deployments`
scale-and-update/steps.updated:
  source: tm3d94
  linted: 8ez0x2
  text: |-
    促销还需要新版本。把 `shop` 更新到 `gcr.io/google-samples/hello-app:2.0`，不要中断对顾客的服务。

    `kubectl get deployment shop -o wide`
scale-and-update/checks.scaled.title:
  source: lv53yo
  linted: rpsus8
  text: shop 有六个副本
scale-and-update/checks.scaled.proves:
  source: ofxqvb
  linted: hsw45v
  text: 扩缩容只改变 Pod 的数量，不改动模板。
scale-and-update/checks.updated.title:
  source: 2j2232
  linted: 6g2v72
  text: 所有副本都运行 2.0 版
scale-and-update/checks.updated.proves:
  source: 49vrx6
  linted: zthrbu
  text: 修改模板会替换全部 Pod。
scale-and-update/checks.rolling.title:
  source: sgowet
  linted: ctsllv
  text: shop 仍采用滚动更新，且从未同时停掉所有 Pod
scale-and-update/checks.rolling.proves:
  source: 3dwgch
  linted: sre7ut
  text: 新 Pod 启动期间，旧 Pod 继续运行。
scale-and-update/messages.scaled.expected:
  source: k8sa68
  linted: t1g7ym
  text: shop 的 spec 中副本数为 6
scale-and-update/messages.scaled.happened:
  source: 5dtwmv
  linted: ym7iil
  text: '`shop` 的副本数是 {found}，而不是 6。'
scale-and-update/messages.scaled.next:
  source: cpa7wj
  linted: dbf0kx
  text: 给 `kubectl scale` 指定对象的类型和名称，再加上 `--replicas`。
scale-and-update/messages.gone.expected:
  source: gvemgs
  linted: 9smz4m
  text: (missing)
scale-and-update/messages.gone.observed:
  source: 628z4p
  linted: d0kea4
  text: 它不存在
scale-and-update/messages.gone.happened:
  source: gzv2ld
  linted: r30ghs
  text: Deployment `shop` 已经不存在了。
scale-and-update/messages.gone.next:
  source: miqswb
  linted: uurugz
  text: 撤销删除它的那条命令，或者重新开始。
scale-and-update/messages.updated/image.expected:
  source: 4x6cl9
  linted: 2ymajw
  text: shop 的 Pod 模板使用 gcr.io/google-samples/hello-app:2.0
scale-and-update/messages.updated/image.happened:
  source: stir86
  linted: iyuti6
  text: '`shop` 的 Pod 模板里写的是 {found}。'
scale-and-update/messages.updated/image.next:
  source: y9c68h
  linted: boaizd
  text: 对比 `kubectl get deployments -o wide` 的 IMAGES 列和任务中完整的镜像名称。
scale-and-update/messages.updated/server.expected:
  source: hj5tks
  linted: rp2wm1
  text: shop 的 Pod 中，hello-app 有响应
scale-and-update/messages.updated/server.happened:
  source: 67ag1y
  linted: g1bqra
  text: 版本对了，但应用没有响应。
scale-and-update/messages.updated/server.next:
  source: ycfgv8
  linted: soxe4h
  text: 先看 `kubectl get pods`，再用 `describe` 查看某个 Pod 的状态，以及容器运行的是什么。
scale-and-update/messages.updated/ready.expected:
  source: 27jw29
  linted: a8jmt8
  text: 滚动更新已完成
scale-and-update/messages.updated/ready.happened:
  source: f866r5
  linted: jz71dq
  text: 版本对了，但滚动更新没有完成。
scale-and-update/messages.updated/ready.next:
  source: lxd1ax
  linted: czuxll
  text: 查看 `kubectl get pods`。如果你暂停过滚动更新，用 `kubectl rollout resume deployment/shop` 让它继续。
scale-and-update/messages.rolling.expected:
  source: 8y8udf
  linted: ftn0fi
  text: 更新策略为 RollingUpdate
scale-and-update/messages.rolling.happened:
  source: 5xvlxh
  linted: eazd3a
  text: '`shop` 不再使用滚动更新。'
scale-and-update/messages.rolling.next:
  source: u9vsyf
  linted: zyzqwi
  text: 撤销那条命令或重新开始，保留默认策略。Recreate 会先停掉所有 Pod，再启动新的。
scale-and-update/messages.rolling/outage.expected:
  source: bfjjzp
  linted: 0dwtuh
  text: 更新期间 shop 持续运行
scale-and-update/messages.rolling/outage.observed:
  source: wi635e
  linted: dvzp9i
  text: 它的所有 Pod 曾同时停止
scale-and-update/messages.rolling/outage.happened:
  source: n1dmye
  linted: ap3ydb
  text: '`shop` 的所有 Pod 同时停止，顾客无法访问。'
scale-and-update/messages.rolling/outage.next:
  source: czxu6o
  linted: hexthk
  text: 撤销那条命令或重新开始，让滚动更新来替换它们。
scale-and-update/hints.0:
  source: fuayto
  linted: 75h0ri
  text: 两条命令就够了：一条改副本数，一条改镜像。
scale-and-update/hints.1:
  source: 1esv88
  linted: up9bmd
  text: '`kubectl set image` 的参数是 `CONTAINER=IMAGE`。容器名可以在 `kubectl get deployments -o wide` 的 CONTAINERS 列找到。'
scale-and-update/hints.2:
  source: opzfih
  linted: x6rm2i
  text: 执行 `kubectl scale deployment shop --replicas=6` 和 `kubectl set image deployment/shop app=gcr.io/google-samples/hello-app:2.0`。
write-a-deployment/task:
  source: 4l5mpt
  linted: g4s2lm
  text: |-
    # 编写 Deployment

    团队的 API 要迁移到 Kubernetes。编辑 `api.yaml`，定义名为 `api` 的 Deployment，用镜像 `gcr.io/google-samples/hello-app:1.0` 运行四个副本，每个副本都带有 `app=api` 和 `tier=backend` 标签。

    点击“**提交配置**”（在本实验中，这会替换掉你的 Deployment），再用 `kubectl get pods --show-labels` 查看结果。
write-a-deployment/steps.replicas:
  source: so6wcz
  linted: 01c9go
  text: 团队的 API 要迁到 Kubernetes。把 `api.yaml` 改成名为 `api` 的 Deployment，运行四个 `gcr.io/google-samples/hello-app:1.0` 副本，再点击“**提交配置**”。
write-a-deployment/steps.labels:
  source: k935p4
  linted: uo9nlt
  text: |-
    其他对象要靠标签找到这些 Pod。给每个 Pod 加上 `app=api` 和 `tier=backend`。

    `kubectl get pods --show-labels`
write-a-deployment/checks.replicas.title:
  source: 5x3fzg
  linted: o4bn8q
  text: api 运行四个 hello-app 副本
write-a-deployment/checks.replicas.proves:
  source: xu9w7e
  linted: uookzk
  text: 一个模板加一个数字，就描述了全部四个 Pod。
write-a-deployment/checks.labels.title:
  source: 38tzo5
  linted: a69q8v
  text: api 的 Pod 同时带有两个标签
write-a-deployment/checks.labels.proves:
  source: 1e6q0k
  linted: eldzwc
  text: Pod 的标签来自模板，而不是 Deployment 自身的元数据。
write-a-deployment/messages.replicas/count.expected:
  source: ue5gq1
  linted: eku4d0
  text: 有一个名为 api 的 Deployment，副本数为 4
write-a-deployment/messages.replicas/count.happened:
  source: 2aa70q
  linted: fljrkx
  text: 没有名为 `api` 且期望四个副本的 Deployment。
write-a-deployment/messages.replicas/count.next:
  source: rdm4gh
  linted: 3qmfxp
  text: 查看 `kubectl get deployments` 的 NAME 列和 READY 列。
write-a-deployment/messages.replicas/image.expected:
  source: v6sbzl
  linted: hov2y0
  text: 镜像为 gcr.io/google-samples/hello-app:1.0
write-a-deployment/messages.replicas/image.happened:
  source: f3v8r3
  linted: a4lwfj
  text: '`api` 有四个副本，但镜像是 {found}。'
write-a-deployment/messages.replicas/image.next:
  source: dgkvkj
  linted: cu9jze
  text: 查看 `kubectl get deployments -o wide` 的 IMAGES 列。
write-a-deployment/messages.replicas/server.expected:
  source: u4ad1g
  linted: k3gdkh
  text: api 的 Pod 中，hello-app 有响应
write-a-deployment/messages.replicas/server.happened:
  source: g0vko8
  linted: qile93
  text: '`api` 的 Pod 启动了，但应用没有响应。'
write-a-deployment/messages.replicas/server.next:
  source: ycfgv8
  linted: soxe4h
  text: 先看 `kubectl get pods`，再用 `describe` 查看某个 Pod 的状态，以及容器运行的是什么。
write-a-deployment/messages.replicas/ready.expected:
  source: ekygac
  linted: e5hbix
  text: 四个就绪的 Pod
write-a-deployment/messages.replicas/ready.happened:
  source: me3my4
  linted: kw3pqw
  text: '`api` 的四个 Pod 没有全部就绪。'
write-a-deployment/messages.replicas/ready.next:
  source: swe3ow
  linted: rsrujz
  text: 执行 `kubectl get pods`，再用 `describe` 或 `logs` 查看没有运行起来的 Pod。
write-a-deployment/messages.labels/app.expected:
  source: jyd8hl
  linted: 8kwb3y
  text: api 的 Pod 模板中有标签 app=api
write-a-deployment/messages.labels/app.happened:
  source: j52nm9
  linted: 3yzy6n
  text: '`api` 没有 Pod 带上标签 `app=api`。'
write-a-deployment/messages.labels/app.next:
  source: v8c20d
  linted: 17x1ok
  text: 对照任务，检查文件中 `template` 下的标签。
write-a-deployment/messages.labels/tier.expected:
  source: z53823
  linted: xfch8r
  text: Pod 模板中有标签 tier=backend
write-a-deployment/messages.labels/tier.happened:
  source: 0e1hb2
  linted: 3cctoq
  text: Pod 有 `app=api`，但没有 `tier=backend`。
write-a-deployment/messages.labels/tier.next:
  source: v8c20d
  linted: 17x1ok
  text: 对照任务，检查文件中 `template` 下的标签。
write-a-deployment/messages.labels/value.expected:
  source: 5et188
  linted: v50lmh
  text: Pod 模板中有标签 app=api 和 tier=backend
write-a-deployment/messages.labels/value.happened:
  source: s4czsa
  linted: bj62q1
  text: 模板给 Pod 打的标签是 `{found}`。
write-a-deployment/messages.labels/value.next:
  source: zuaon0
  linted: mphp9o
  text: 对照任务检查它的值。如果选择器里也有这个标签，要一并修改。
write-a-deployment/hints.0:
  source: kca1g7
  linted: yzckrk
  text: 文件里有两处 `metadata`：第一处描述 Deployment，`template` 下的那一处描述它的 Pod。
write-a-deployment/hints.1:
  source: wp09v8
  linted: ze4o6t
  text: '`selector.matchLabels` 中的每个标签，模板里都必须有。模板的标签可以比选择器多。'
write-a-deployment/hints.2:
  source: g1nve2
  linted: v77bk9
  text: '把三处 `example` 都换成 `api`，设置 `replicas: 4` 和镜像，再给模板的标签加上 `tier: backend`。'
quiz.delete-all-pods.stem:
  source: ut8jgx
  linted: 5ytfji
  text: 某个 Deployment 有三个副本，你把三个 Pod 全删了。一分钟后，运行着的是什么？
quiz.delete-all-pods.options.none:
  source: dtsfcl
  linted: csw98l
  text: 什么也没有，直到下次执行 apply
quiz.delete-all-pods.options.new:
  source: fn72m0
  linted: l3ljlc
  text: 三个 Pod，名称都是新的
quiz.delete-all-pods.options.same:
  source: 2buroe
  linted: wajvi6
  text: 原来的三个 Pod，已经重启
quiz.delete-all-pods.explanations.none:
  source: ay74pu
  linted: 8ddzxt
  text: Deployment 仍然要求三个副本，它的 ReplicaSet 会照此执行，不用等你操作。
quiz.delete-all-pods.explanations.new:
  source: tkrvy3
  linted: zgy79u
  text: ReplicaSet 发现 Pod 数量不够，就按模板创建新的，每个 Pod 的名称都是自动生成的。
quiz.delete-all-pods.explanations.same:
  source: he8f1m
  linted: fn0a8k
  text: 删除的 Pod 不会再回来。补上的 Pod 是另一个对象，有自己的名称。
quiz.two-labels.stem:
  source: ijoylj
  linted: n7j93s
  text: 选择器 `app=shop,tier=backend` 匹配哪些 Pod？
quiz.two-labels.options.both:
  source: muharb
  linted: ecklzk
  text: 至少带有这两个标签的 Pod
quiz.two-labels.options.either:
  source: lzq6p5
  linted: vhgccw
  text: 带有其中任一标签的 Pod
quiz.two-labels.options.exact:
  source: u882gu
  linted: vohbgv
  text: 恰好只有这两个标签的 Pod
quiz.two-labels.explanations.both:
  source: el742x
  linted: saibj0
  text: 选择器中的每个条件都必须满足，Pod 上多出的标签不影响结果。
quiz.two-labels.explanations.either:
  source: sxt2cd
  linted: 9j8fgs
  text: 逗号表示“与”，所以增加条件只会缩小匹配的范围。
quiz.two-labels.explanations.exact:
  source: e1dq8i
  linted: amj64n
  text: 选择器不理会它没提到的标签，所以 Pod 可以带任意多个其他标签。
quiz.selector-mismatch.stem:
  source: ekdfm8
  linted: tb14ua
  text: '一个新的 Deployment 用 `app: shop` 作选择器，模板里却只有 `app: web` 标签。提交这份清单会怎样？'
quiz.selector-mismatch.options.endless:
  source: 0zelae
  linted: clm0f1
  text: 它会不停地创建 Pod
quiz.selector-mismatch.options.corrected:
  source: wvu09h
  linted: 3igqjb
  text: 它的 Pod 会带上两个标签
quiz.selector-mismatch.options.rejected:
  source: tt2pf7
  linted: i9kes4
  text: 清单不合法，会被拒绝
quiz.selector-mismatch.explanations.endless:
  source: 30jas6
  linted: a5op1f
  text: 假如它永远找不到自己的 Pod，确实会这样，所以 Kubernetes 会拒绝这份清单。
quiz.selector-mismatch.explanations.corrected:
  source: htar7s
  linted: axybkn
  text: Kubernetes 不会把选择器复制到模板里，你得自己让两者匹配。
quiz.selector-mismatch.explanations.rejected:
  source: 22hsmn
  linted: 8ijl8a
  text: 选择器必须与模板的标签匹配，否则 Deployment 就找不到自己创建的 Pod。
quiz.scale-then-apply.stem:
  source: kyv149
  linted: fespt2
  text: '清单里写的是 `replicas: 3`。你用 `kubectl scale` 扩容到 5，之后又提交了这份未经修改的清单。最后有几个副本？'
quiz.scale-then-apply.options.file:
  source: ikm8rl
  linted: uhm9m6
  text: 三个
quiz.scale-then-apply.options.command:
  source: x75mok
  linted: uwkefr
  text: 五个
quiz.scale-then-apply.options.sum:
  source: h4m16x
  linted: ve1a56
  text: 八个
quiz.scale-then-apply.explanations.file:
  source: u0rozb
  linted: vidgs2
  text: 文件里写了的字段，apply 都会设置，所以它会覆盖你用命令设置的数量。
quiz.scale-then-apply.explanations.command:
  source: navrre
  linted: 52l2fg
  text: scale 命令只改了对象，没有改文件，而 apply 会让对象重新与文件一致。
quiz.scale-then-apply.explanations.sum:
  source: 2z011r
  linted: kqsx2t
  text: 这个字段表示你期望的 Pod 总数，不是要增加的数量。
quiz.starts-a-rollout.stem:
  source: k56yh8
  linted: 9x1j40
  text: 对 Deployment 做哪种修改，会替换它现有的 Pod？
quiz.starts-a-rollout.options.replicas:
  source: hsy1k9
  linted: 42jx8a
  text: 增加副本数
quiz.starts-a-rollout.options.variable:
  source: w6kgrq
  linted: bh3mbh
  text: 添加环境变量
quiz.starts-a-rollout.options.label:
  source: edcjie
  linted: z36m9d
  text: 给 Deployment 自身打标签
quiz.starts-a-rollout.explanations.replicas:
  source: ztz0b7
  linted: f9etth
  text: 扩容只是按同一个模板增加 Pod，现有的 Pod 照常运行。
quiz.starts-a-rollout.explanations.variable:
  source: mfq0up
  linted: misq7b
  text: 环境变量是 Pod 模板的一部分，而模板的任何改动都会触发滚动更新。
quiz.starts-a-rollout.explanations.label:
  source: vldwqw
  linted: x980bt
  text: Deployment 自身的元数据不在 Pod 模板里，所以它的 Pod 完全不受影响。
quiz.bad-image.stem:
  source: 63sdcl
  linted: 5rqrux
  text: 某个 Deployment 有三个副本，采用默认设置。你把它更新到一个不存在的镜像标签，15 分钟后是什么状态？
quiz.bad-image.options.outage:
  source: 9m8ny1
  linted: p8w81v
  text: 已经没有 Pod 在运行
quiz.bad-image.options.automatic:
  source: 5kauxx
  linted: ccf57i
  text: Kubernetes 已撤销这次更新
quiz.bad-image.options.stalls:
  source: eiags4
  linted: le2mat
  text: 更新卡住，旧 Pod 仍在运行
quiz.bad-image.explanations.outage:
  source: ak2jmx
  linted: nf980f
  text: 副本数为三时，要等一个新 Pod 就绪，才会移除一个旧 Pod，而这里的新 Pod 永远不会就绪。
quiz.bad-image.explanations.automatic:
  source: zkny5w
  linted: nl9ie5
  text: Kubernetes 会报告滚动更新没有进展，但是否回滚要由你决定。
quiz.bad-image.explanations.stalls:
  source: 60vpme
  linted: 3jj9l6
  text: 第一个新 Pod 始终无法就绪，滚动更新无法继续，所以三个旧 Pod 都还在。
quiz.undo-twice.stem:
  source: f5g6i7
  linted: drkvy5
  text: 你依次发布了 nginx 1.26、1.27 和 1.28，然后执行了两次 `kubectl rollout undo`。现在运行的是哪个版本？
quiz.undo-twice.explanations.oldest:
  source: y9gn3z
  linted: y5q5r0
  text: undo 不会一路往回退。要回到更早的修订版本，需要用 `--to-revision` 参数指定。
quiz.undo-twice.explanations.middle:
  source: u0bion
  linted: pelqgw
  text: 这是第一次 undo 的结果。第二次 undo 会再次修改模板，换回此前的那个修订版本。
quiz.undo-twice.explanations.newest:
  source: yyyhl7
  linted: awl42w
  text: 第一次 undo 让 1.27 成为最新的修订版本，上一个版本就变成了 1.28，所以第二次 undo 又回到 1.28。
quiz.empty-replica-set.stem:
  source: 0qc7t8
  linted: upahsw
  text: 更新之后，`kubectl get replicasets` 显示有一个旧的 ReplicaSet，Pod 数为零。它为什么还在？
quiz.empty-replica-set.options.rollback:
  source: cq38zd
  linted: xwbzwr
  text: 它保存着模板，供回滚使用
quiz.empty-replica-set.options.failure:
  source: d0m5uw
  linted: cdwgbh
  text: 更新没有正常收尾
quiz.empty-replica-set.options.standby:
  source: zj9sx6
  linted: fkmtoz
  text: 新 Pod 崩溃时由它接替
quiz.empty-replica-set.explanations.rollback:
  source: gj6z9a
  linted: ibn8ee
  text: 旧的 ReplicaSet 就是 Deployment 的修订历史，`rollout undo` 会从其中一个复制模板。
quiz.empty-replica-set.explanations.failure:
  source: aqz8cg
  linted: m5jqnd
  text: 这是更新成功后的正常结果。Deployment 默认保留十个旧的 ReplicaSet。
quiz.empty-replica-set.explanations.standby:
  source: tta7gn
  linted: gm2i4u
  text: Kubernetes 不会自动切回去。除非你回滚到它的模板，否则旧 ReplicaSet 的副本数一直是零。
quiz.both-versions.stem:
  source: 5knq39
  linted: pj0c4t
  text: 从版本 1 到版本 2 的滚动更新进行到一半。此时哪些 Pod 在运行？
quiz.both-versions.options.old:
  source: ge13e6
  linted: ew5xzn
  text: 只有版本 1 的 Pod
quiz.both-versions.options.both:
  source: b0egqj
  linted: ll5trx
  text: 两个版本各有一些
quiz.both-versions.options.neither:
  source: oi6wv0
  linted: e3rmqn
  text: 短时间内一个也没有
quiz.both-versions.explanations.old:
  source: 5fbuid
  linted: s1z8t0
  text: 新 Pod 一创建就开始运行，不会等到滚动更新完成。
quiz.both-versions.explanations.both:
  source: kgbv76
  linted: el1u4k
  text: 每次只替换少量 Pod，所以两个版本必须能够同时工作。
quiz.both-versions.explanations.neither:
  source: 16f6pe
  linted: ki17x5
  text: 这说的是 Recreate 策略。滚动更新在更换版本的全过程中都有 Pod 可用。
quiz.stop-for-now.stem:
  source: 4uqws2
  linted: 72nv54
  text: 你想在周末停掉某个应用，但保留它的 Deployment。该怎么做？
quiz.stop-for-now.options.pods:
  source: lahnra
  linted: gg00ja
  text: 逐个删除它的 Pod
quiz.stop-for-now.options.scale:
  source: ero95f
  linted: 1b24nj
  text: 把它缩容到零个副本
quiz.stop-for-now.options.undo:
  source: 95duva
  linted: a4v6xk
  text: 撤销它最近一次发布
quiz.stop-for-now.explanations.pods:
  source: e143io
  linted: buhjtp
  text: 期望副本数没有变，所以 ReplicaSet 会立即创建新的 Pod 补上。
quiz.stop-for-now.explanations.scale:
  source: mn4473
  linted: 2rvwoa
  text: 期望副本数为零，所有 Pod 都会移除，模板和修订历史则仍然保留。
quiz.stop-for-now.explanations.undo:
  source: usrbjw
  linted: lviw6a
  text: 这只是把 Pod 换成上一个修订版本的，应用仍会照常运行。
quiz.read-the-rollout.stem:
  source: isufec
  linted: qyo11q
  text: |-
    发布 5 分钟后，同事指着 `3/3` 说发布成功了。

    ```text
    $ kubectl get deployment api
    NAME   READY   UP-TO-DATE   AVAILABLE   AGE
    api    3/3     1            3           15m
    ```

    这段输出实际说明了什么？
quiz.read-the-rollout.options.done:
  source: gq8cf7
  linted: 5ouvp0
  text: 经过一次更新，三个新 Pod 已就绪
quiz.read-the-rollout.options.stuck:
  source: b035fi
  linted: dmdyc9
  text: 三个旧 Pod 就绪，一个新 Pod 未就绪
quiz.read-the-rollout.options.back:
  source: 3ku3id
  linted: osmzwt
  text: 经过自动回滚，三个旧 Pod 已就绪
quiz.read-the-rollout.explanations.done:
  source: i4vkdi
  linted: 7sj24b
  text: '`UP-TO-DATE` 是 Pod 数，不是更新次数。滚动更新完成后它应该是 3。'
quiz.read-the-rollout.explanations.stuck:
  source: z7cgn7
  linted: 9illk5
  text: '`READY` 不区分版本。只有一个 Pod 用了新模板，它要是就绪了，滚动更新早就继续了。'
quiz.read-the-rollout.explanations.back:
  source: wy592v
  linted: f0o92c
  text: Kubernetes 不会自动回滚。真回滚了的话，三个旧 Pod 都会算作最新。
quiz.limits-allow-outage.stem:
  source: 4f5ord
  linted: u2xdd4
  text: |-
    一次发布写错了镜像名，导致这个应用完全不可用。

    ```yaml
    spec:
      replicas: 2
      strategy:
        type: RollingUpdate
        rollingUpdate:
          maxSurge: 1
          maxUnavailable: 2
    ```

    事先怎样改，服务就不会中断？
quiz.limits-allow-outage.options.surge:
  source: 0rub5p
  linted: tvqcwx
  text: 把 `maxSurge` 调高到 2
quiz.limits-allow-outage.options.recreate:
  source: tfn8ir
  linted: amll50
  text: 把策略改成 `Recreate`
quiz.limits-allow-outage.options.unavailable:
  source: 7e3poa
  linted: 3ipt19
  text: 把 `maxUnavailable` 调低到 0
quiz.limits-allow-outage.explanations.surge:
  source: nk6lg1
  linted: 94mwz0
  text: 这只是允许多建新 Pod，而它们同样会失败。两个旧 Pod 仍可能同时被删除。
quiz.limits-allow-outage.explanations.recreate:
  source: cq22gn
  linted: kb6gb4
  text: 这种策略先停掉所有旧 Pod，再启动新的，所以正常的发布也会中断服务。
quiz.limits-allow-outage.explanations.unavailable:
  source: x2csac
  linted: zfl6x3
  text: 这份清单允许两个副本都不可用。设为 0 后，新 Pod 就绪了，旧 Pod 才会退出。
quiz.empty-new-node.stem:
  source: 7hzgy5
  linted: bne92q
  text: 六个副本运行在两个繁忙的节点上。你加入了 `worker-3`，其他都没改。十分钟后，有几个副本运行在新节点上？
quiz.empty-new-node.options.none:
  source: c7pkse
  linted: 1h7rd8
  text: 没有，因为不需要创建 Pod
quiz.empty-new-node.options.two:
  source: d0xb2k
  linted: l8m9r0
  text: 两个，因为调度器会重新均衡
quiz.empty-new-node.options.three:
  source: ojl1nu
  linted: uw3f8f
  text: 三个，因为每个节点各有一组
quiz.empty-new-node.explanations.none:
  source: zdw3s2
  linted: fjrh7z
  text: Pod 始终留在原来的节点上。只有创建 Pod 时，比如滚动更新期间，新节点才会分到 Pod。
quiz.empty-new-node.explanations.two:
  source: m5axkv
  linted: 27aj2c
  text: 调度器只给每个新 Pod 选一次节点，之后不再调整。
quiz.empty-new-node.explanations.three:
  source: zzdy8j
  linted: jtogoe
  text: '`replicas` 是整个集群的总数。已经有六个 Pod，ReplicaSet 就不用再做什么。'
quiz.bug-is-back.stem:
  source: mmofyx
  linted: luhdux
  text: |-
    你用 `web.yaml` 创建了 `web`，后来又用 `kubectl set image` 发布了修复版本。之后同事调大了文件里的 `replicas` 并提交，结果 bug 又回来了。

    ```text
    $ kubectl get replicasets
    NAME             DESIRED   CURRENT   READY   AGE
    web-777f9fc55f   3         3         3       60s
    web-7d876db474   0         0         0       40s
    ```

    哪里出了问题？
quiz.bug-is-back.options.file:
  source: yxthle
  linted: xe2ak7
  text: 清单里写的还是最初的镜像
quiz.bug-is-back.options.scaling:
  source: 1zojg3
  linted: 12epap
  text: 扩容总是使用最早的 ReplicaSet
quiz.bug-is-back.options.rollback:
  source: 379qi9
  linted: v9wzfm
  text: Kubernetes 判定修复版本失败，回滚了
quiz.bug-is-back.explanations.file:
  source: 55zryd
  linted: om9yde
  text: '`set image` 改的是集群，不是文件。这次 apply 恢复了最初的模板，所以 Pod 又全都回到了较早的 ReplicaSet。'
quiz.bug-is-back.explanations.scaling:
  source: e1kegh
  linted: czayna
  text: 单纯扩容只会按当前模板增加 Pod，变大的应该是较新的 ReplicaSet，而这里它被清空了。
quiz.bug-is-back.explanations.rollback:
  source: faiek3
  linted: 0oad1i
  text: Kubernetes 不会自动回滚。即使发布失败，它也会保持原样，直到你再次修改模板。
quiz.stop-the-pods.stem:
  source: m3lyld
  linted: p8cnv6
  text: 周末要停掉 `{app}` 的所有 Pod，但保留它的 Deployment。
quiz.stop-the-pods.explanations.right:
  source: d946a6
  linted: 83wuyk
  text: 期望状态为零，ReplicaSet 就会删除所有 Pod。模板和修订历史都还在，周一可以接着用。
quiz.stop-the-pods.explanations.wrong:
  source: de3hem
  linted: mv53f7
  text: Deployment 要求多少个 Pod，ReplicaSet 就维持多少个，所以必须修改期望状态。
quiz.select-by-labels.stem:
  source: 6llp01
  linted: h2fw6a
  text: 这里每个 Pod 都有 `app` 和 `env` 两个标签。你准备关停 `{app}` 的 `{env}` 环境。先列出属于它的 Pod，不多也不少。
quiz.select-by-labels.explanations.right:
  source: uiq8y3
  linted: 8brhza
  text: 选择器里的逗号表示“并且”。Pod 上的其他标签不影响匹配。
quiz.select-by-labels.explanations.wrong:
  source: pslf1v
  linted: 3swzuk
  text: kubectl 可以用选择器代替名称。两个条件必须写在同一个选择器里。
quiz.return-to-a-revision.stem:
  source: kiwlwt
  linted: muaqtf
  text: 自从 `{app}` 换了新的结账功能（checkout），下单就一直失败。恢复到最近一个正常的版本。
quiz.return-to-a-revision.explanations.right:
  source: 64cdwg
  linted: ksoxqa
  text: Deployment 恢复了修订版本 {revision} 的模板，它在历史中的编号现在是 5。
quiz.return-to-a-revision.explanations.wrong:
  source: hsmu6r
  linted: bfy8mn
  text: 之后的每个版本都带着新的结账功能。它的前一个版本是哪个？不带参数的回滚又会退到哪里？
quiz.survive-a-bad-release.stem:
  source: 5ktcnu
  linted: 6i960a
  text: 发布时写错镜像，`{app}` 就会中断服务。修改更新策略，让这样的发布期间仍有 {replicas} 个副本就绪。
quiz.survive-a-bad-release.explanations.right:
  source: ds4jwz
  linted: 6otutg
  text: 不允许缺少副本时，控制器要等新 Pod 就绪才会删除旧 Pod。有问题的发布只会卡住，不影响服务。
quiz.survive-a-bad-release.explanations.wrong:
  source: 5wspvp
  linted: z9hwvz
  text: 新 Pod 始终无法就绪。控制器不等它们就绪，最多可以删除几个旧 Pod？
misconceptions.deleting-pods-stops-the-app.belief:
  source: 1yijtw
  linted: zarke0
  text: 删除 Deployment 的 Pod，就能停掉应用。
misconceptions.deleting-pods-stops-the-app.truth:
  source: zacwhs
  linted: 4mndso
  text: ReplicaSet 会补上新的 Pod。应该把 Deployment 缩容到零，或者删除它。
misconceptions.scaling-outlasts-apply.belief:
  source: 21sp1l
  linted: 5hnq8m
  text: 用 kubectl scale 设置的副本数，下次 apply 之后依然有效。
misconceptions.scaling-outlasts-apply.truth:
  source: oy2i35
  linted: bnno5o
  text: 如果清单里写了 replicas，apply 就会恢复成那个数量。
misconceptions.rollback-is-automatic.belief:
  source: isilmw
  linted: q2j5ac
  text: 更新失败后，Kubernetes 会自动回滚。
misconceptions.rollback-is-automatic.truth:
  source: dtoegt
  linted: frv35o
  text: 滚动更新会停住，并报告没有进展。回滚得由你来做。
misconceptions.old-pods-stop-first.belief:
  source: vqwj1z
  linted: rvdjws
  text: 更新时会先停掉所有旧 Pod，再启动新 Pod。
misconceptions.old-pods-stop-first.truth:
  source: tk7ymt
  linted: uorz25
  text: 滚动更新每次只替换少量 Pod，并且会等待新 Pod 就绪。
misconceptions.undo-walks-backwards.belief:
  source: 7g8gvs
  linted: kj6jhq
  text: 每执行一次 rollout undo，就沿着历史再后退一步。
misconceptions.undo-walks-backwards.truth:
  source: xdmi1d
  linted: 7cxquo
  text: undo 本身也会产生新的修订版本，所以第二次 undo 会撤销第一次。应该使用 --to-revision。
