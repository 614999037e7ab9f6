blocked-by-a-job/task:
  source: 7ave5u
  linted: qhjfz2
  text: |-
    # 什么都不生效了

    Bo 三小时前推送了 1.5 版，之后 Chidi 又加了第三个副本。可集群里运行的仍是两个 1.4 版的 Pod。

    查出是什么挡住了它们，并**让 Flux 运行三个 1.5 版的 `web` Pod**。图书馆的会员已经交过今年的年费，不能再次扣费。先运行：

    [[1]]
blocked-by-a-job/steps.unblocked, released:
  source: 4bth0v
  linted: 7d5zju
  text: |-
    图书馆的会员刚交完年费，而 Bo 发布的 1.5 和 Chidi 添加的第三个副本一直没进入集群。查出 Flux 卡在哪里，把这两项改动部署上去。

    `git clone https://git.workbook.example/library.git && cd library`
blocked-by-a-job/checks.unblocked.title:
  source: pgcg3w
  linted: 7uasg7
  text: Flux 部署了最新的提交
blocked-by-a-job/checks.unblocked.proves:
  source: 85tr9t
  linted: 4mbkfz
  text: 一个对象被拒绝，整个 Kustomization 都会受阻。
blocked-by-a-job/checks.released.title:
  source: 2t9rap
  linted: p3kau9
  text: 三个 1.5 版的副本按 Git 的描述运行
blocked-by-a-job/checks.once.title:
  source: eok15u
  linted: yjpcxe
  text: 没有会员被重复扣费
blocked-by-a-job/messages.released/erased.expected:
  source: whxmt9
  linted: s1maa8
  text: '`main` 上保留着 Chidi 的提交'
blocked-by-a-job/messages.released/erased.observed:
  source: 2h0dvx
  linted: d6hypn
  text: 历史被改写了
blocked-by-a-job/messages.released/erased.happened:
  source: ji4gmw
  linted: ywmc9h
  text: 你的推送把 Chidi 的改动从 `main` 的历史里抹掉了。
blocked-by-a-job/messages.released/erased.next:
  source: co60al
  linted: 18jr84
  text: 撤销那次推送，或者重新开始。用一个新提交，只修正被拒绝的部分。
blocked-by-a-job/messages.unblocked.expected:
  source: bbtg48
  linted: 6t3s0d
  text: Kustomization library 已就绪，且没有挂起
blocked-by-a-job/messages.unblocked.happened:
  source: 4ud00x
  linted: j49sbn
  text: Kustomization `library` 没有在部署新的提交。
blocked-by-a-job/messages.unblocked.next:
  source: hljeoh
  linted: qsley9
  text: 运行 `flux get kustomizations`，看最后三列。
blocked-by-a-job/messages.released.expected:
  source: eviv0v
  linted: t0t1x3
  text: 1.5 版的页面，其中提到了电影
blocked-by-a-job/messages.released.happened:
  source: k3t3va
  linted: cnozfp
  text: '`web` 没有返回 1.5 版本的页面。'
blocked-by-a-job/messages.released.next:
  source: v9xlnf
  linted: bb193w
  text: Bo 的提交只有一部分被拒绝。保留其余部分。
blocked-by-a-job/messages.released/replicas.expected:
  source: og70h6
  linted: hgx4ry
  text: 3 个就绪的副本
blocked-by-a-job/messages.released/replicas.happened:
  source: avtyf6
  linted: 68vcns
  text: 1.5 版本在运行，但就绪副本不是三个。
blocked-by-a-job/messages.released/replicas.next:
  source: 1oqyk8
  linted: w6kvxd
  text: 保留 Chidi 的提交，让 Flux 部署它。
blocked-by-a-job/messages.released/restored.expected:
  source: td97z1
  linted: rznh52
  text: Flux 能从 Git 恢复 1.5 版
blocked-by-a-job/messages.released/restored.happened:
  source: zbu7yp
  linted: 8cuplz
  text: 测试删除 `web` 后，Flux 没有恢复 1.5 版本。
blocked-by-a-job/messages.released/restored.next:
  source: dzw7to
  linted: gmv933
  text: 提交并推送修改，让 Flux 部署它。
blocked-by-a-job/messages.once.expected:
  source: 5vrtv9
  linted: nk313q
  text: Job 只运行一次
blocked-by-a-job/messages.once.observed:
  source: 5lfg9r
  linted: cy5lbz
  text: Job 再次创建，向每位会员都扣了费
blocked-by-a-job/messages.once.happened:
  source: czo7sb
  linted: mm5919
  text: 这会导致 Job 重新运行，向每位会员重复收费。
blocked-by-a-job/messages.once.next:
  source: 7gjwwc
  linted: ieiy4h
  text: 撤销这条命令或重新开始，记住：Git 里有而集群里没有的 Job，Flux 都会创建。
blocked-by-a-job/messages.once/expires.expected:
  source: 82yzd9
  linted: wudn2p
  text: 这个 Job 以后也不会再次运行
blocked-by-a-job/messages.once/expires.observed:
  source: 7s017x
  linted: 5a73ur
  text: '`ttlSecondsAfterFinished` 会删除它，随后 Flux 又会重新创建'
blocked-by-a-job/messages.once/expires.happened:
  source: xbcqbs
  linted: z9r51m
  text: '`ttlSecondsAfterFinished` 会删除 Job，随后 Flux 会让它再运行一次。'
blocked-by-a-job/messages.once/expires.next:
  source: ru6mwo
  linted: a16tyb
  text: Git 里有什么，Flux 就会恢复什么。已完成的 Job 还该留在里面吗？
blocked-by-a-job/facts.job:
  source: 5ld8yg
  linted: a8iulh
  text: API 服务器拒绝了这次提交中的一个对象，所以 Flux 什么都没有应用。
blocked-by-a-job/hints.0:
  source: wscspj
  linted: l9e73c
  text: 先运行 `flux get kustomizations`，再运行 `git log -p`。哪个对象被拒绝了？是哪次提交改了它？
blocked-by-a-job/hints.1:
  source: uf2mrd
  linted: p1oa8t
  text: Job 的 Pod 模板不能修改，而替换 Job 会让它再运行一次。它的工作已经完成，用不着新镜像。
blocked-by-a-job/hints.2:
  source: nb5dhn
  linted: b0ch8f
  text: 运行 `git rm deploy/fees.yaml`，或者把 Job 的镜像改回 1.4。然后提交并推送。
fix-that-never-arrived/task:
  source: twh1qu
  linted: zril5u
  text: |-
    # 迟迟没有生效的修复

    一小时前，Bo 提交了图书馆新的周日开放时间，并构建、推送了镜像。Flux 报告已经部署了 Bo 的提交。可是 `kubectl exec deployment/web -- curl -s localhost` 仍然显示 `Closed on Sundays`。

    查出原因，并**发布 Bo 的页面**，让 Git 准确写明运行的是哪次构建。你已经登录了镜像仓库。先运行：

    [[1]]
fix-that-never-arrived/steps.served, recorded, flux:
  source: 1i8cgl
  linted: dwk3qg
  text: |-
    Bo 提交了新的周日开放时间，也推送了镜像，`web` 却仍显示 `Closed on Sundays`。发布 Bo 的页面，并在 Git 中写明运行的是哪次构建；你已登录镜像仓库。

    `git clone https://git.workbook.example/library.git && cd library`
fix-that-never-arrived/checks.served.title:
  source: fsmg0i
  linted: qiecqm
  text: Flux 下一次运行之后，提供的是新页面
fix-that-never-arrived/checks.recorded.title:
  source: 4ssh58
  linted: ukttvz
  text: Git 用专属的镜像标签或摘要指明新的构建
fix-that-never-arrived/checks.recorded.proves:
  source: vqas67
  linted: s4rw4i
  text: 发布就是一次修改镜像名称的提交，这样 Flux 才有东西可部署。
fix-that-never-arrived/checks.flux.title:
  source: gankmw
  linted: z39yf5
  text: Flux 持续调谐
fix-that-never-arrived/messages.served.expected:
  source: pldhzd
  linted: q34i5d
  text: 你的最后一条命令执行一分钟后，页面显示周日开放时间
fix-that-never-arrived/messages.served.happened:
  source: yh00a1
  linted: 97lp07
  text: 一分钟后，`web` 仍没有返回周日的开放时间。
fix-that-never-arrived/messages.served.next:
  source: 3iwg83
  linted: auh3gf
  text: 对比 Pod 的 `Image ID` 和镜像仓库里的摘要。Bo 的提交改了什么？
fix-that-never-arrived/messages.served/rollout.expected:
  source: 27jw29
  linted: a8jmt8
  text: 滚动更新已完成
fix-that-never-arrived/messages.served/rollout.happened:
  source: zsq6hd
  linted: 2h783w
  text: 已有 Pod 返回新页面，但滚动更新还没完成。
fix-that-never-arrived/messages.served/rollout.next:
  source: g5gzz7
  linted: 3ukz24
  text: 运行 `kubectl get pods`，查一查新 Pod 为什么没有就绪。
fix-that-never-arrived/messages.recorded.expected:
  source: iwcuqr
  linted: vvli7w
  text: 只代表这次构建的新镜像标签或摘要
fix-that-never-arrived/messages.recorded.happened:
  source: suyo7x
  linted: va8xpj
  text: '{found} 这个名称可以指向不止一次构建。'
fix-that-never-arrived/messages.recorded.next:
  source: dytbbc
  linted: r96h35
  text: 把运行中 Pod 的 `Image ID` 与镜像仓库中现在的镜像对比。Git 中的名称会不会对应不止一次构建？
fix-that-never-arrived/messages.recorded/restored.expected:
  source: xor10o
  linted: g8uayo
  text: Flux 能从 Git 恢复 Deployment，且带有新页面
fix-that-never-arrived/messages.recorded/restored.happened:
  source: 0l8shw
  linted: g7jeph
  text: 测试删除 `web` 后，Flux 没有恢复新页面。
fix-that-never-arrived/messages.recorded/restored.next:
  source: dzw7to
  linted: gmv933
  text: 提交并推送修改，让 Flux 部署它。
fix-that-never-arrived/messages.flux.expected:
  source: bbtg48
  linted: 6t3s0d
  text: Kustomization library 已就绪，且没有挂起
fix-that-never-arrived/messages.flux.happened:
  source: 4ud00x
  linted: j49sbn
  text: Kustomization `library` 没有在部署新的提交。
fix-that-never-arrived/messages.flux.next:
  source: hljeoh
  linted: qsley9
  text: 运行 `flux get kustomizations`，看最后三列。
fix-that-never-arrived/facts.running:
  source: ilm5by
  linted: o0yxde
  text: Pod 镜像 ID 中的摘要说明了它实际运行的是哪个构建。
fix-that-never-arrived/facts.pushed:
  source: 4yqhcv
  linted: u2mxli
  text: 这个摘要说明了镜像仓库中该标签现在指向哪个构建。
fix-that-never-arrived/hints.0:
  source: jc15ch
  linted: 4z7ca2
  text: 运行 `git log --stat`。Bo 的提交改了哪个文件？Flux 部署的又是哪些文件？
fix-that-never-arrived/hints.1:
  source: ju7rr0
  linted: g7f3w4
  text: Bo 用旧标签推送了新镜像。清单没变，所以没有滚动更新，节点上这个名字对应的也还是旧的构建。
fix-that-never-arrived/hints.2:
  source: vneznx
  linted: u12f1s
  text: 运行 `docker build --push -t registry.workbook.example/public/catalog:1.5 .`，把这个名字写进 `deploy/web.yaml`。然后提交并推送。
hand-over-replicas/task:
  source: gczwpl
  linted: mbhnvr
  text: |-
    # 把副本数交给自动伸缩

    HPA `web` 把 Pod 数量保持在 4 到 8 个。为了不让它再和 Flux 打架，Bo 提交了 `replicas: 4`。图书馆像现在这样清闲时，这没有问题。但每到中午，HPA 要求七个 Pod，Flux 又把它们砍回四个。

    **把副本数交给 HPA**，全程不得少于四个 Pod。Deployment 的其余部分必须继续由 Flux 管理。先运行：

    [[1]]
hand-over-replicas/steps.free, limits, flux:
  source: hkiicx
  linted: mldw9n
  text: |-
    每天中午 HPA 刚给 `web` 扩容，Flux 就把它缩回四个 Pod。把副本数交给 HPA 管理，操作要小心：眼下这四个 Pod 都有访客在用。

    `git clone https://git.workbook.example/library.git && cd library`
hand-over-replicas/checks.free.title:
  source: l74720
  linted: xe7ciz
  text: Flux 保留 HPA 选定的数量
hand-over-replicas/checks.free.proves:
  source: p7v7kc
  linted: 7sxqan
  text: 字段不由 Git 设置，又有其他客户端管理时，Flux 就不会动它。
hand-over-replicas/checks.capacity.title:
  source: suagq7
  linted: d7826o
  text: Deployment 始终不少于四个 Pod
hand-over-replicas/checks.limits.title:
  source: 2vkbid
  linted: 136h3e
  text: HPA 最终的上下限仍是 4 和 8
hand-over-replicas/checks.flux.title:
  source: cd7eit
  linted: b3rnhk
  text: Flux 持续调谐 Deployment
hand-over-replicas/messages.free.expected:
  source: pihgbw
  linted: pivap9
  text: HPA 扩容到 7 之后，Flux 下一次运行仍保留 7 个副本
hand-over-replicas/messages.free.happened:
  source: i7qwv3
  linted: ilws1l
  text: HPA 选定的副本数没能保持到 Flux 下一次运行之后。
hand-over-replicas/messages.free.next:
  source: kmhxo8
  linted: mc0uz5
  text: 只要已推送的清单里有 `replicas`，Flux 就会强制使用那个数字。
hand-over-replicas/messages.capacity.expected:
  source: 72b5g5
  linted: 452x7b
  text: 始终至少有四个 Pod
hand-over-replicas/messages.capacity.observed:
  source: sf0a4e
  linted: i2ai3n
  text: Deployment 缩容到了四个以下
hand-over-replicas/messages.capacity.happened:
  source: ljmct1
  linted: sqanlj
  text: '`web` 的 Pod 曾少于四个。'
hand-over-replicas/messages.capacity.next:
  source: tppws0
  linted: gc26tv
  text: 撤销那条命令。`replicas` 从 Git 中移除时，如果只有 Flux 管理它，就会降到 1。得先由其他客户端改一次这个值。
hand-over-replicas/messages.limits.happened:
  source: q51yhq
  linted: 0czujy
  text: HPA 的上下限不是 4 和 8。
hand-over-replicas/messages.limits.next:
  source: fuomlp
  linted: 3pwhol
  text: 重新提交并推送原来的上下限。
hand-over-replicas/messages.flux.expected:
  source: bbtg48
  linted: 6t3s0d
  text: Kustomization library 已就绪，且没有挂起
hand-over-replicas/messages.flux.happened:
  source: 9w3kyt
  linted: zaoirg
  text: Kustomization `library` 已暂停或未就绪。
hand-over-replicas/messages.flux.next:
  source: hljeoh
  linted: qsley9
  text: 运行 `flux get kustomizations`，看最后三列。
hand-over-replicas/messages.flux/managed.expected:
  source: 6b1yw2
  linted: 7ieank
  text: 手工修改之后，Flux 把 CPU 请求恢复为 100m
hand-over-replicas/messages.flux/managed.happened:
  source: 9wnntf
  linted: y9u89a
  text: Flux 没有撤销对 `web` 的手动修改。
hand-over-replicas/messages.flux/managed.next:
  source: vk6azw
  linted: 2ycvc0
  text: 让 Deployment 继续由 Flux 管理，只从中去掉一个字段。
hand-over-replicas/hints.0:
  source: 2pqp7l
  linted: sx0xkj
  text: 运行 `kubectl get deployment web -o yaml --show-managed-fields`。哪个管理器的 `f:spec` 下有 `f:replicas`？
hand-over-replicas/hints.1:
  source: nkk44n
  linted: uka3s7
  text: HPA 对四个 Pod 没有意见，所以从未写过这个字段，干等也没用。客户端要改变字段的值，才会成为它的管理器。
hand-over-replicas/hints.2:
  source: qpsadt
  linted: c29kmp
  text: 挂起 Kustomization，运行 `kubectl scale deployment web --replicas=5`。去掉 `replicas`，提交并推送。然后调谐 GitRepository，再恢复。
rename-a-kustomization/task:
  source: pnz0jf
  linted: 9ml2ab
  text: |-
    # 给 Kustomization 改名

    运行图书馆借阅服务的 Kustomization 起初只是个试验，至今还叫 `test`。上周，一位新同事差点把它删了。它的清单是 `cluster/library.yaml`，由 Kustomization `cluster` 部署。

    在 Git 里**把它改名为 `library`**。完成后它必须仍然开启清理。`loans` 的 Pod 必须全程保持运行，卷里的 `/loans/open.txt` 没有备份。先运行：

    [[1]]
rename-a-kustomization/steps.renamed, prunes:
  source: crlfw8
  linted: ngx8oj
  text: |-
    同事差点删掉 Kustomization `test`，可它管着图书馆的 `loans` 和一个没有备份的卷。在 Git 的 `cluster/library.yaml` 中把它改名为 `library`，期间 `loans` 照常运行。

    `git clone https://git.workbook.example/library.git && cd library`
rename-a-kustomization/checks.renamed.title:
  source: bqlsr3
  linted: 39ex87
  text: Kustomization library 取代了 test
rename-a-kustomization/checks.renamed.proves:
  source: dzw45b
  linted: z0tpxa
  text: 不做清理的 Kustomization 会留下它的对象，另一个 Kustomization 可以接管它们。
rename-a-kustomization/checks.prunes.title:
  source: q92ew8
  linted: xi68eg
  text: 新的 Kustomization 开启了清理
rename-a-kustomization/checks.data.title:
  source: mtw6po
  linted: 4vnq1l
  text: 借阅记录完好
rename-a-kustomization/checks.running.title:
  source: kkzxvp
  linted: 0lpb8j
  text: loans 的 Pod 从未停止
rename-a-kustomization/messages.renamed.expected:
  source: bbtg48
  linted: 6t3s0d
  text: Kustomization library 已就绪，且没有挂起
rename-a-kustomization/messages.renamed.happened:
  source: tch2lr
  linted: b4nduy
  text: Flux 还没有运行名为 `library` 的 Kustomization。
rename-a-kustomization/messages.renamed.next:
  source: qf6ztl
  linted: wqgfah
  text: Flux 只能看到已推送的提交。推送之前，想一想 `test` 被删除时会做什么。
rename-a-kustomization/messages.renamed/old.expected:
  source: 6hglbc
  linted: b1f98o
  text: 没有名为 test 的 Kustomization
rename-a-kustomization/messages.renamed/old.happened:
  source: n734gh
  linted: ggmcf9
  text: '`library` 已存在，但 `test` 也还在。'
rename-a-kustomization/messages.renamed/old.next:
  source: tgnc8p
  linted: r6urky
  text: 两个 Kustomization 会争夺同一批对象。确认安全后，把旧的从 Git 里去掉。
rename-a-kustomization/messages.renamed/restored.expected:
  source: a45c9v
  linted: dkz8x7
  text: 手工修改之后，Flux 能从 Git 恢复 Kustomization library
rename-a-kustomization/messages.renamed/restored.observed:
  source: vo8pff
  linted: o19y13
  text: 它只存在于集群中
rename-a-kustomization/messages.renamed/restored.happened:
  source: dwjtsd
  linted: gx1vwd
  text: 测试手动修改 `library` 后，Flux 没有恢复它。
rename-a-kustomization/messages.renamed/restored.next:
  source: e3eb3u
  linted: iqhdzg
  text: 把它的清单放进 `cluster` 目录，然后提交并推送。
rename-a-kustomization/messages.renamed/owner.expected:
  source: lkzbbn
  linted: sjkvzb
  text: Deployment loans 由 library 部署
rename-a-kustomization/messages.renamed/owner.observed:
  source: tpuwf4
  linted: v1p7p1
  text: 它没有部署这个对象
rename-a-kustomization/messages.renamed/owner.happened:
  source: fh9utc
  linted: 1de159
  text: '`library` 没有部署 Deployment `loans`。'
rename-a-kustomization/messages.renamed/owner.next:
  source: rnbrdm
  linted: kyi635
  text: 让它沿用旧 Kustomization 的路径和目标命名空间。
rename-a-kustomization/messages.prunes.expected:
  source: qju0lc
  linted: m78tko
  text: 'Kustomization library 设置了 `prune: true`'
rename-a-kustomization/messages.prunes.happened:
  source: fy2rh7
  linted: 482dse
  text: '`library` 没有开启清理。'
rename-a-kustomization/messages.prunes.next:
  source: e2viqu
  linted: 6orqgn
  text: 只有旧的 Kustomization 需要关闭清理。
rename-a-kustomization/messages.prunes/kept.expected:
  source: fi2wbo
  linted: r0rqlu
  text: 从 Git 中删除的对象也会从集群中删除
rename-a-kustomization/messages.prunes/kept.observed:
  source: muo8v8
  linted: i0fc41
  text: 对象还在
rename-a-kustomization/messages.prunes/kept.happened:
  source: 19ltfp
  linted: 9opxss
  text: 测试向 Git 添加了一个 ConfigMap，随后又删除，但它仍留在集群里。
rename-a-kustomization/messages.prunes/kept.next:
  source: wofa5u
  linted: pttrf1
  text: 查看 `cluster/library.yaml`。这个 Kustomization 给它提交的每个对象都加上了什么？
rename-a-kustomization/messages.data.expected:
  source: a59srm
  linted: 2c07kd
  text: /loans/open.txt 里仍有 Bo 的借阅记录
rename-a-kustomization/messages.data.happened:
  source: 3amaj4
  linted: w7km5w
  text: '`/loans/open.txt` 里读不到 Bo 的借阅记录了。'
rename-a-kustomization/messages.data.next:
  source: 4gsr2p
  linted: thkbma
  text: 撤销这条命令或重新开始，在改名生效前，先让集群里的 `test` 关闭清理。
rename-a-kustomization/messages.data/deleted.expected:
  source: pzlmxg
  linted: iauj4r
  text: PVC loans 得以保留
rename-a-kustomization/messages.data/deleted.observed:
  source: kbfx78
  linted: wjcpzi
  text: 它正在删除，只等 Pod 结束
rename-a-kustomization/messages.data/deleted.happened:
  source: qk5sa8
  linted: 2p8nxl
  text: PVC `loans` 正在被删除。
rename-a-kustomization/messages.data/deleted.next:
  source: 8yoa91
  linted: fd3kmt
  text: 撤销这条命令或重新开始，别让旧的 Kustomization 清理这个 PVC。
rename-a-kustomization/messages.running.expected:
  source: htv2yt
  linted: nyz2bl
  text: 同一个 Pod 从头运行到尾
rename-a-kustomization/messages.running.observed:
  source: a8zbln
  linted: m73nm1
  text: Pod 停止过
rename-a-kustomization/messages.running.happened:
  source: u2cmuu
  linted: 0lz45b
  text: '`loans` 的 Pod 被停止了。'
rename-a-kustomization/messages.running.next:
  source: 50edqr
  linted: 6pjr9e
  text: 撤销这条命令或重新开始，想想删除 Kustomization 会怎样影响它部署的对象。
rename-a-kustomization/milestones.keeps-objects.gained:
  source: exy3gz
  linted: tztvf5
  text: Flux 应用这项修改之后，`test` 就不再清理它的对象了。
rename-a-kustomization/hints.0:
  source: uei0wh
  linted: kjugzo
  text: 运行 `flux get kustomizations`。在 `cluster` 看来，改名就是新增一个对象，再清理一个。`test` 被删除时会做什么？
rename-a-kustomization/hints.1:
  source: 9u7rnb
  linted: 46a5vi
  text: 起作用的是 `test` 被删除时在集群里的 `prune` 设置。Flux 只部署最新的提交，所以同时到达的两次提交等同于一次。
rename-a-kustomization/hints.2:
  source: bokaex
  linted: d47jzu
  text: '推送 `prune: false`，运行 `flux reconcile kustomization cluster --with-source`。然后推送第二次提交，写入新名字和 `prune: true`。'
resume-safely/task:
  source: fz4lne
  linted: 29hicr
  text: |-
    # 回滚后的第二天早上

    1.5 版让每位访客都看到了错误。昨晚，Bo 挂起了 Flux，并用 kubectl 回滚到 1.4。今天早上，Chidi 来问为什么两次新的提交都没有生效。

    **把集群交还给 Flux**，并带上 Chidi 的两处修改。1.5 版不能再次启动，哪怕只是片刻。先运行：

    [[1]]
resume-safely/steps.resumed, later:
  source: nwy347
  linted: 5odkwy
  text: |-
    昨晚 Bo 暂停了 Flux，手动把 `web` 从有故障的 1.5 回滚了。Chidi 之后的两次提交一直没生效，把集群交还给 Flux，注意别重演故障。

    `git clone https://git.workbook.example/library.git && cd library`
resume-safely/checks.resumed.title:
  source: rrsp9n
  linted: 7era29
  text: Flux 恢复运行，Git 里写的是正常的版本
resume-safely/checks.resumed.proves:
  source: ur0kmw
  linted: pl6r26
  text: Flux 应用的是最近一次拉取的版本，所以要先推送撤销提交并让它拉取，然后再恢复。
resume-safely/checks.later.title:
  source: oef2v4
  linted: d2b55g
  text: Chidi 的两处修改都已生效
resume-safely/checks.spared.title:
  source: lyy0w4
  linted: l99k1o
  text: 1.5 版没有再次启动
resume-safely/messages.resumed.expected:
  source: bbtg48
  linted: 6t3s0d
  text: Kustomization library 已就绪，且没有挂起
resume-safely/messages.resumed.happened:
  source: 4ud00x
  linted: j49sbn
  text: Kustomization `library` 没有在部署新的提交。
resume-safely/messages.resumed.next:
  source: 4yl8h3
  linted: v6pos4
  text: 恢复之前，先用 `flux get sources git` 确认它会部署哪个提交。
resume-safely/messages.resumed/restored.expected:
  source: wsg5q4
  linted: dm5jtp
  text: Flux 能从 Git 恢复正常的书目网站
resume-safely/messages.resumed/restored.happened:
  source: 62kp7f
  linted: dkyjvi
  text: 测试删除 `web` 后，Flux 没有恢复出可用的书目服务。
resume-safely/messages.resumed/restored.next:
  source: h1184d
  linted: i7k9yy
  text: 看看 `git log -p origin/main`。已推送的清单里写的是哪个镜像？
resume-safely/messages.later.expected:
  source: og70h6
  linted: hgx4ry
  text: 3 个就绪的副本
resume-safely/messages.later.happened:
  source: z3xgjm
  linted: zh9lwj
  text: '`web` 的就绪副本不是 Chidi 要的三个。'
resume-safely/messages.later.next:
  source: clqgn3
  linted: 2qa3kp
  text: 只撤销那次发布，保留之后的提交，再让 Flux 部署。
resume-safely/messages.later/hours.expected:
  source: fa74ox
  linted: x4i8on
  text: ConfigMap hours 与 Chidi 提交的一致
resume-safely/messages.later/hours.happened:
  source: 8iub21
  linted: vmdzxq
  text: 集群里没有 Chidi 提交的周日开放时间。
resume-safely/messages.later/hours.next:
  source: offwsa
  linted: is6fs5
  text: 有问题的发布并不是最近一次提交。用 `git log --oneline` 找到它的 ID。
resume-safely/messages.spared.expected:
  source: 3pmbqb
  linted: yk3gc6
  text: 没有新的 1.5 版 Pod
resume-safely/messages.spared.observed:
  source: jhitqg
  linted: 2u01ov
  text: 1.5 版又发布了一次
resume-safely/messages.spared.happened:
  source: et293g
  linted: 66rmbs
  text: 有故障的 1.5 版本又启动了。
resume-safely/messages.spared.next:
  source: j1k4lv
  linted: wvj9ub
  text: 撤销这条命令或重新开始，等 `flux get sources git` 显示已撤销那次发布的修订版本后再恢复。
resume-safely/messages.later/restored.expected:
  source: hmb4mm
  linted: o4hbxn
  text: Flux 能从 Git 恢复 Chidi 的两处修改
resume-safely/messages.later/restored.observed:
  source: h37fjv
  linted: wzbpno
  text: 集群中有这两处修改，但 Flux 没能全部恢复
resume-safely/messages.later/restored.happened:
  source: 1tgomh
  linted: w28hb7
  text: 测试移除 Chidi 的两项改动后，Flux 没有全部恢复。
resume-safely/messages.later/restored.next:
  source: 7st8wy
  linted: qe3lgg
  text: 确认 `main` 中有这两处修改，并且 Flux 没有暂停。
resume-safely/messages.later/erased.expected:
  source: whxmt9
  linted: s1maa8
  text: '`main` 上保留着 Chidi 的提交'
resume-safely/messages.later/erased.observed:
  source: 2h0dvx
  linted: d6hypn
  text: 历史被改写了
resume-safely/messages.later/erased.happened:
  source: ji4gmw
  linted: ywmc9h
  text: 你的推送把 Chidi 的改动从 `main` 的历史里抹掉了。
resume-safely/messages.later/erased.next:
  source: kh6oft
  linted: fcn5ci
  text: 撤销那次推送，或者重新开始。用一个新提交，只回退那次发布。
resume-safely/hints.0:
  source: nrkt98
  linted: x4qixs
  text: 运行 `git log --oneline` 和 `flux get all`。如果现在恢复，Flux 会部署什么？
resume-safely/hints.1:
  source: 2ssxl2
  linted: hee390
  text: 按 ID 撤销那次发布，之后的提交就能保留。Kustomization 恢复后部署的是 GitRepository 最近拉取到的内容，即使服务器上已有更新的提交。
resume-safely/hints.2:
  source: jcgn9c
  linted: wuenxb
  text: 运行 `git revert --no-edit ID` 和 `git push`。接着运行 `flux reconcile source git library`，之后才能运行 `flux resume kustomization library`。
quiz.not-pushed.stem:
  source: hn7ief
  linted: fuvtaz
  text: |-
    你十分钟前提交了一次发布。Flux 已就绪，各个周期都是一分钟，却仍显示上一个修订版本。

    ```text
    $ git status -sb
    ## main...origin/main [ahead 1]
    ```

    哪里出了问题？
quiz.not-pushed.options.local:
  source: rnsir4
  linted: kqogtq
  text: 服务器上没有这次提交
quiz.not-pushed.options.interval:
  source: jcob2n
  linted: hl3s7m
  text: 要运行 `flux reconcile`，Flux 才能看到它
quiz.not-pushed.options.refused:
  source: c2rqcf
  linted: sdn0py
  text: API 服务器拒绝了它
quiz.not-pushed.explanations.local:
  source: q2q9ms
  linted: d2uftc
  text: '`ahead 1` 表示你的分支上有一次提交还没推送，而 Flux 只读服务器。'
quiz.not-pushed.explanations.interval:
  source: 3srkpe
  linted: yoeuaz
  text: 这条命令只是省去等待。从你提交到现在，Flux 已经查看过服务器十次了。
quiz.not-pushed.explanations.refused:
  source: 19vzk6
  linted: 3qb2rm
  text: 清单如果被拒绝，Kustomization 会报告失败，而它现在是就绪的。
quiz.same-tag.stem:
  source: n5zsvu
  linted: nltp1b
  text: |-
    流水线成功了，Flux 也部署了这次提交，用户拿到的却还是昨天的代码。整条流水线如下：

    ```bash
    image=registry.example.com/app:prod
    docker build --push -t $image .
    flux reconcile kustomization app \
      --with-source
    ```

    为什么？
quiz.same-tag.options.unchanged:
  source: umjdyi
  linted: a615fc
  text: Pod 模板和之前一样
quiz.same-tag.options.registry:
  source: 9hjp18
  linted: n4fxlg
  text: Flux 还没有轮询镜像仓库
quiz.same-tag.options.stale:
  source: o41awh
  linted: xxr6b4
  text: Flux 部署的是上一个修订版本
quiz.same-tag.explanations.unchanged:
  source: b606ky
  linted: ljq97o
  text: 只有模板变了才会开始滚动更新。流水线必须提交新的镜像标签或摘要。
quiz.same-tag.explanations.registry:
  source: h5eyom
  linted: qrlugw
  text: Kustomization 比较的是清单和集群，不会去查标签指向哪个镜像。
quiz.same-tag.explanations.stale:
  source: zunb4o
  linted: ut9jh8
  text: '`--with-source` 会先拉取最新的提交，但那次提交没有改动任何清单。'
quiz.ready-but-broken.stem:
  source: yadzbr
  linted: m03itf
  text: |-
    发布之后，使用默认设置的 Kustomization 对新的修订版本显示 `READY True`。可是：

    ```text
    NAME        READY  STATUS
    web-5d-k2x  1/1    Running
    web-7f-9qd  0/1    ImagePullBackOff
    ```

    Flux 为什么没有报告问题？
quiz.ready-but-broken.options.accepted:
  source: mhryje
  linted: 1qi7n5
  text: 它不等待滚动更新完成
quiz.ready-but-broken.options.rolled-back:
  source: rohpui
  linted: fzc3q0
  text: 它已经回滚了这次发布
quiz.ready-but-broken.options.outdated:
  source: 93wscb
  linted: h1yh5u
  text: 它下一次运行时就会发现
quiz.ready-but-broken.explanations.accepted:
  source: ruwxon
  linted: vh3n5s
  text: 'API 服务器接受了清单，Flux 只检查这一点，除非你用 `wait: true` 提出更多要求。'
quiz.ready-but-broken.explanations.rolled-back:
  source: x5n7sa
  linted: iigq47
  text: Kustomization 从不回滚。旧 Pod 还在，是因为滚动更新卡住了。
quiz.ready-but-broken.explanations.outdated:
  source: rnn5ui
  linted: mehg75
  text: 下一次运行时，Deployment 与 Git 的描述完全一致，所以仍会成功。
quiz.suspended.stem:
  source: 2plupn
  linted: ylwmc0
  text: |-
    你一小时前推送了提交 `9f3c21aa`，却毫无变化。`flux get all` 的部分输出如下：

    ```text
    NAME               REVISION  SUSPENDED
    gitrepository/app  9f3c21aa  False
    kustomization/app  41be07d2  True
    ```

    哪里出了问题？
quiz.suspended.options.paused:
  source: zmrbnt
  linted: 7ye84l
  text: 提交已经拉取，但部署暂停了
quiz.suspended.options.fetch:
  source: gsdbih
  linted: 4m6c5r
  text: 提交推送到了另一个分支
quiz.suspended.options.invalid:
  source: x7gsgr
  linted: m7bs02
  text: 提交部署之后又回滚了
quiz.suspended.explanations.paused:
  source: 19wh08
  linted: iyea6t
  text: 先问清是谁、为什么挂起了 Kustomization，因为恢复它也会撤销对方的手工修改。
quiz.suspended.explanations.fetch:
  source: 4p7re8
  linted: e5rw7a
  text: GitRepository 显示了你的提交，说明它就在 Flux 跟踪的分支上。
quiz.suspended.explanations.invalid:
  source: 2v2slp
  linted: 7eg9pf
  text: Flux 不会回滚 Kustomization。它显示的是最近部署的修订版本。
quiz.swinging.stem:
  source: iusiso
  linted: 0cbaeb
  text: |-
    负载一直平稳，一个带 HPA 的 Deployment 却整天如此。它的 Kustomization 周期为 10 分钟。

    ```text
    21m  Scaled down from 9 to 3
    20m  Scaled up from 3 to 6
    20m  Scaled up from 6 to 9
    11m  Scaled down from 9 to 3
    10m  Scaled up from 3 to 6
    ```

    哪里出了问题？
quiz.swinging.options.git:
  source: nfdjxn
  linted: cnkwx4
  text: 清单设置了 `replicas`
quiz.swinging.options.window:
  source: qj8fwh
  linted: igxtx4
  text: 稳定窗口太短
quiz.swinging.options.load:
  source: rn3e2w
  linted: 6jur1j
  text: HPA 的 `minReplicas` 太低
quiz.swinging.explanations.git:
  source: 59lpa4
  linted: p2mk8b
  text: 每次缩容都与 Flux 的节奏一致，而且总是降到 Git 里写的 3。应当把这个字段交给 HPA。
quiz.swinging.explanations.window:
  source: gwwyf3
  linted: falwh3
  text: 稳定窗口推迟的是 HPA 自己的决定，而负载平稳时它没有理由缩容。
quiz.swinging.explanations.load:
  source: ay75pa
  linted: q10ks7
  text: 下限只在负载低时起作用。当前负载需要九个 Pod，所以删掉它们的是另一个写入方。
quiz.renamed-claim.stem:
  source: hdwuqu
  linted: mxjkvc
  text: |-
    某个 Kustomization 设置了 `prune: true`，卷的回收策略是 `Delete`。你在评审下面的改动，它同时更新了 Deployment 的 `claimName`：

    ```diff
     kind: PersistentVolumeClaim
     metadata:
    -  name: pg
    +  name: orders-db
    ```

    这处改动有什么问题？
quiz.renamed-claim.options.pruned:
  source: 2dlbh1
  linted: kq4270
  text: 数据库会在空磁盘上重新启动
quiz.renamed-claim.options.moved:
  source: eltzix
  linted: i1jwji
  text: 复制文件期间数据库不可用
quiz.renamed-claim.options.refused:
  source: gn4r9m
  linted: armc52
  text: API 服务器会拒绝修改名称
quiz.renamed-claim.explanations.pruned:
  source: cli9rf
  linted: 16inno
  text: Flux 会创建新的 PVC 并清理旧的，旧 Pod 一结束，旧磁盘就会删除。
quiz.renamed-claim.explanations.moved:
  source: 4oz4oa
  linted: p0vmmm
  text: 文件不会复制过去。两个 PVC 是互不相干的对象，各有各的卷。
quiz.renamed-claim.explanations.refused:
  source: gyy7tx
  linted: 8hi5hd
  text: 它看不到改名，只看到一次合法的创建和一次合法的删除。
quiz.rollback-returns.stem:
  source: nibys6
  linted: hglv5x
  text: 你用 `kubectl rollout undo` 结束了一次故障。五分钟后，有问题的版本又回来了。怎样才能让回滚保持住？
quiz.rollback-returns.options.revert:
  source: wbs587
  linted: yf1zvv
  text: 撤销那次发布的提交
quiz.rollback-returns.options.history:
  source: 8kdww6
  linted: ajmrqa
  text: 删除有问题的 ReplicaSet
quiz.rollback-returns.options.restart:
  source: fjibuc
  linted: ftvdrv
  text: 回滚时加上 `--to-revision`
quiz.rollback-returns.explanations.revert:
  source: gwqhrk
  linted: c3btwu
  text: Flux 按 Git 的内容部署，所以 Git 里必须改回正常的镜像。
quiz.rollback-returns.explanations.history:
  source: dlgw4a
  linted: q6plkm
  text: Flux 会恢复有问题的模板，Deployment 又会重新创建那个 ReplicaSet。
quiz.rollback-returns.explanations.restart:
  source: oj5dk8
  linted: ttq12p
  text: 这只是选择恢复哪个模板，而模板只要与 Git 不同就是漂移。
quiz.extra-object.stem:
  source: i3305b
  linted: dy8vmb
  text: '某个设置了 `prune: true` 的 Kustomization 部署到命名空间 `default`。你用 kubectl 在那里新建了一个 ConfigMap。Flux 下一次运行会怎样处理它？'
quiz.extra-object.options.stays:
  source: w3b1cc
  linted: itzgo6
  text: 不去动它
quiz.extra-object.options.pruned:
  source: 4s7h1d
  linted: sq9zsn
  text: 把它删除
quiz.extra-object.options.committed:
  source: oe0bnt
  linted: 3ag4sj
  text: 把它加入 Git
quiz.extra-object.explanations.stays:
  source: q7nfke
  linted: le53ci
  text: Flux 只清理自己部署过的对象。如果重建集群，这个对象不会恢复。
quiz.extra-object.explanations.pruned:
  source: uxrbon
  linted: xtoy6h
  text: 清理是拿 Git 与 Flux 之前部署过的对象列表比较，而这个对象不在列表里。
quiz.extra-object.explanations.committed:
  source: 9z5ghf
  linted: ax1tt9
  text: Kustomization 只朝一个方向传递变更：从 Git 到集群。
quiz.leaked-password.stem:
  source: 9q1dcb
  linted: 9f5lh9
  text: |-
    `secret.yaml` 里有 base64 编码的数据库密码。下面两次提交都已在服务器上：

    ```text
    c41d9e0 Remove secret.yaml
    7ab2f55 Add secret.yaml
    ```

    还需要做什么？
quiz.leaked-password.options.replace:
  source: bq7il7
  linted: ywm7zw
  text: 更换密码
quiz.leaked-password.options.nothing:
  source: t9mmox
  linted: 1m1iw2
  text: 确认 Flux 已经清理了 Secret
quiz.leaked-password.options.encrypt:
  source: xy286b
  linted: xh10he
  text: 把文件加密后重新提交
quiz.leaked-password.explanations.replace:
  source: l8co3o
  linted: 156v7b
  text: 每份克隆里都有较早的那次提交，base64 又藏不住任何东西，所以必须假定密码已经泄露。
quiz.leaked-password.explanations.nothing:
  source: wkw4bj
  linted: jdz38h
  text: 这只是把它从集群里删掉，任何有克隆的人仍能用 `git show 7ab2f55` 读到它。
quiz.leaked-password.explanations.encrypt:
  source: 6w8ejt
  linted: cc9b11
  text: 下一个密码应该这样做。但这个密码在历史里仍然可读。
quiz.out-of-sync.stem:
  source: 23zd0z
  linted: w06555
  text: |-
    Argo CD 会把每次提交部署到这个 Application。可是自从同事昨天运行了 `kubectl scale`，它就一直显示 `OutOfSync`，却什么也不做。

    ```yaml
    syncPolicy:
      automated:
        prune: true
    ```

    为什么？
quiz.out-of-sync.options.heal:
  source: ssb13i
  linted: 7iw49h
  text: 没有开启 `selfHeal`
quiz.out-of-sync.options.prune:
  source: u88d7o
  linted: 2cfnm1
  text: '`prune` 会保护手工修改'
quiz.out-of-sync.options.interval:
  source: l95gfc
  linted: 8ae8p0
  text: Argo CD 没有发现这处修改
quiz.out-of-sync.explanations.heal:
  source: h6ml2c
  linted: b8ibyq
  text: 与 Flux 不同，Argo CD 默认只报告漂移。这处修改会保留到下一次同步。
quiz.out-of-sync.explanations.prune:
  source: 6mgquk
  linted: tytj7m
  text: 这项设置删除的是已不在 Git 里的对象，对改动过的字段没有影响。
quiz.out-of-sync.explanations.interval:
  source: 674k71
  linted: 4o4r1l
  text: '`OutOfSync` 说明它已经比较过集群和 Git，并且发现了差异。'
quiz.why-not-applied.stem:
  source: myairv
  linted: tp7fk9
  text: 最新的提交已经推送，Flux 却没有部署。显示导致部署失败的错误。
quiz.why-not-applied.explanations.right:
  source: 6i3pi4
  linted: ev9wtg
  text: API 服务器拒绝了 Flux 的试运行，所以 Deployment 根本没变。Flux 把错误记在 Kustomization 上。
quiz.why-not-applied.explanations.wrong:
  source: prufbq
  linted: a1ugdn
  text: 提交已经拉取，却没有作用到 Deployment。去查负责部署的那个对象。
quiz.hold-the-fix.stem:
  source: ssz7u8
  linted: lsdq9g
  text: 情况紧急，你手动给 `web` 扩了容。Git 里写的仍是一个副本，而你暂时无法推送。让这次改动一直保持下去，不要删除任何对象，也不要修改任何 Deployment。
quiz.hold-the-fix.explanations.right:
  source: w74uf6
  linted: hdmu15
  text: Kustomization 挂起后不再部署，所以 {count} 个副本都保住了。恢复之前，先把新的副本数提交到 Git。
quiz.hold-the-fix.explanations.wrong:
  source: dx7kn4
  linted: vzukp2
  text: Flux 每分钟都会重新部署上次拉取的提交。暂停负责部署的对象，别的不要动。
quiz.wrong-directory.stem:
  source: vzz5fz
  linted: u7zvmw
  text: Flux 没有部署这个仓库里的任何内容。让它只部署 {wanted} 的文件，并保持清理开启。
quiz.wrong-directory.explanations.right:
  source: jmjlpq
  linted: nzp95s
  text: '`path` 从仓库根目录算起，Flux 会部署该目录及其子目录中的清单。'
quiz.wrong-directory.explanations.wrong:
  source: uotwe9
  linted: sj3dfz
  text: 对照清单和文件列表。集群里要有 ConfigMap `{wanted}-prices`，不能有 `{other}-prices`。
misconceptions.reconcile-ships-local-commits.belief:
  source: ehbk0m
  linted: j3swm5
  text: '`flux reconcile` 会把你提交的内容部署上去。'
misconceptions.reconcile-ships-local-commits.truth:
  source: r2ltul
  linted: fog32l
  text: Flux 只读 Git 服务器。这条命令只是让它提前查看。
misconceptions.flux-rolls-back.belief:
  source: ptyy5h
  linted: w15nvz
  text: 发布失败时，Kustomization 会自动回滚。
misconceptions.flux-rolls-back.truth:
  source: ktjisa
  linted: rgetla
  text: 它始终按 Git 的内容部署。默认情况下，它甚至不等待滚动更新完成。
misconceptions.undo-lasts.belief:
  source: mnxrdr
  linted: f74ghi
  text: '`kubectl rollout undo` 能彻底撤回一次发布。'
misconceptions.undo-lasts.truth:
  source: 4845i9
  linted: ocq6l6
  text: 在 GitOps 中，它只能维持到下一次调谐。应当撤销提交。
misconceptions.prune-deletes-everything-else.belief:
  source: jpvqhk
  linted: t3kom7
  text: 清理会删除所有不在 Git 里的对象。
misconceptions.prune-deletes-everything-else.truth:
  source: x99s29
  linted: irca0i
  text: 它只删除这个 Kustomization 之前部署过的对象。
