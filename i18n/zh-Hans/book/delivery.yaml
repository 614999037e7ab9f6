meta.description:
  source: m6zt40
  linted: uynvtc
  text: 用一次提交完成发布，交给 Flux 部署，并弄清手工修复为什么会消失、回滚为什么会被撤销、改名为什么会删掉数据。
(top):
  source: 0twvby
  linted: ze9xcg
  text: |-
    店主不想再追问谁改了什么，于是茶叶店的清单搬进了 Git。发布新版本时，你习惯性地敲了 `kubectl set image`，滚动更新也成功了。可一分钟后，旧版本又回来了，而这期间谁也没动过集群。

    把它改回去的是 **Flux**。这个控制器会持续同步，让集群始终与 Git 里的清单一致。Git 把文件及其历史保存在仓库里。你先在本机把改动记录为一次**提交**（commit），再**推送**（push）到团队的服务器。

    [[1]]
(top)/explorable1.title:
  source: ukczze
  linted: l845cy
  text: Git 说了算
(top)/explorable1.caption:
  source: 7pfpfz
  linted: 88625p
  text: 发布 2.0 版，既不能被改回去，又要让 Git 与集群一致。
(top)/explorable1.alt:
  source: fy4ifx
  linted: 9pjf62
  text: 时间轴上依次是 Git 中的镜像、Flux 的每次运行、集群中的镜像，以及两者的差异。用 kubectl 做的修改只能维持到 Flux 下一次运行。提交并推送的修改则会同步到集群，长期有效。
(top)/explorable1.controls.how.label:
  source: 0l3nh6
  linted: cxo878
  text: 发布方式
(top)/explorable1.controls.suspended.label:
  source: 9h7ozg
  linted: cnsgon
  text: 挂起 Flux
(top)/explorable1.results.0.text:
  source: b1wo8p
  linted: 99vuu1
  text: '**1.0 版回来了**。Git 里写的还是 1.0，所以 Flux 下一次运行就覆盖了你的修改。'
(top)/explorable1.results.1.text:
  source: i01bvb
  linted: k4n043
  text: '**运行的是 2.0，Git 里却是 1.0**。Flux 一恢复，你的修改就没了。'
(top)/explorable1.results.2.text:
  source: 5acs4c
  linted: f2v5ro
  text: '**Git 里是 2.0，却没有部署**，因为 Flux 处于挂起状态。'
(top)/explorable1.results.3.text:
  source: m5ah8n
  linted: s2mgzw
  text: '**什么也没发生**。提交只在你的电脑上，而 Flux 读的是服务器。'
(top)/explorable1.results.4.text:
  source: xs3krn
  linted: 6mbqc9
  text: '**2.0 版发布成功**。Flux 发现新提交后，把它同步到了集群。'
release:
  source: t68vew
  linted: 52f98i
  text: |-
    ## 从提交到发布

    写应用的人同时负责发布和运维，每次改动小而频繁，这种工作方式叫作 **DevOps**（开发运维一体化）。它离不开自动化，因为各人在自己电脑上敲命令，既没人评审，也查不到线上本该运行什么。

    **GitOps**（以 Git 为准的运维方式）是实现自动化的一种办法。期望状态保存在 Git 仓库里，集群中的控制器反复拉取并部署它。这样，生产环境的每次变更都对应一次 Git 提交，查得到作者，能评审，也能撤销。

    [[1]]

    把整家店交给 Flux 之前，先拿 `web` 试一试。它的仓库里有一份放在 `deploy` 下的清单，还有一个设置页面标题的 Dockerfile：

    [[2]]

    `git add` 选出要提交的文件，`-m` 给出提交说明。把它推送到服务器 `origin` 的 `main` **分支**（branch），分支就是一串有名字的提交：

    [[3]]

    这个集群已经装好了 Flux。这里要用到它提供的两种资源：**GitRepository** 指定拉取哪个分支，**Kustomization** 指定部署其中哪个目录。别看名字这么叫，这个目录里既可以是 [Kustomize overlay](./kustomize.mdx#kustomize-a-base-and-overlays)，也可以是普通清单。

    [[4]]

    Flux 已经创建了 Deployment。它每运行一次，就是一次**调谐**（reconciliation）；**修订版本**（revision）则是它最近部署的分支和提交。

    新版本由**流水线**（pipeline）写进这份清单。流水线就是一个脚本，应用代码一有改动，GitHub Actions、GitLab CI 之类的服务就运行它：先跑测试，再[构建并推送镜像](./images.mdx)，最后把镜像标签提交到 Git。我们的脚本省去了测试，并用 `yq` 修改 YAML 文件的字段：

    [[5]]

    改一下标题，再手动运行流水线。其中的 `git commit -a` 会包含所有已跟踪文件的改动，`git show` 则显示最近一次提交：

    [[6]]

    这一行改动就是一次发布。Flux 一分钟内就会发现它，不想等就运行 `flux reconcile`。加上 `--with-source`，它会先从 Git 拉取：

    [[7]]

    镜像标签每次都必须是新的。Flux 只比较清单，不会查看镜像仓库，所以新镜像如果[沿用旧标签](./images.mdx#a-tag-can-move-a-digest-cannot)，就不会触发更新。

    在实验中，你负责一家市图书馆的网站。`git clone` 把它的仓库复制到本机，文件随即出现在编辑器中。改完要提交并推送。

    [[8]]
release/figure1.caption:
  source: bz6mxg
  linted: l7oq8r
  text: 你和流水线都不需要集群的写权限，变更由 Flux 拉进集群。
release/figure1.alt:
  source: c6r78q
  linted: i2v8og
  text: 你向 Git 推送提交。流水线构建镜像，推送到镜像仓库，再提交镜像标签。Flux 拉取这次提交并更新 Deployment，节点随后拉取镜像。
release/figure1.boxes.you.label:
  source: mxilqw
  linted: 0i56jm
  text: 你
release/figure1.boxes.git.label:
  source: osps6n
  linted: 30qdcs
  text: Git
release/figure1.boxes.git.note:
  source: zsco82
  linted: pzk74x
  text: 期望状态
release/figure1.boxes.pipeline.label:
  source: gglsnm
  linted: sp6j7g
  text: 流水线
release/figure1.boxes.registry.label:
  source: 2l03sp
  linted: 9rlo24
  text: 镜像仓库
release/figure1.boxes.flux.label:
  source: 6gla9w
  linted: yfqk2r
  text: Flux
release/figure1.boxes.deployment.label:
  source: ie301g
  linted: tcwml0
  text: Deployment
release/figure1.groups.cluster.label:
  source: sbxag3
  linted: e9z1wu
  text: 集群
release/figure1.arrows.0.step:
  source: aftsz9
  linted: 24lxpn
  text: 你推送对应用的修改。
release/figure1.arrows.1.step:
  source: k6e4u0
  linted: xqs7jx
  text: 流水线据此构建镜像。
release/figure1.arrows.2.step:
  source: 1pdp7v
  linted: 7akz4m
  text: 流水线把镜像标签写入清单并提交。
release/figure1.arrows.3.step:
  source: 0ty2pi
  linted: tnp7vq
  text: Flux 拉取这次提交。
release/figure1.arrows.4.step:
  source: 1duas8
  linted: lipixp
  text: Flux 部署清单，滚动更新随之开始。
drift:
  source: ue92ls
  linted: k77pys
  text: |-
    ## 手工修复消失了

    集群以 Git 为准。你一直在用的临时修复、回滚和自动伸缩，也都得服从这条规则。

    周五晚上，`web` 的内存不够用了。你直接调高了它的内存限制，可是不到一分钟，旧值又回来了：

    [[1]]

    集群偏离了 Git 的描述，就叫**漂移**（drift），每次调谐都会纠正它。清单里有的字段，比如这个限制，Flux 会改回原值；你用 kubectl 添加的字段，比如多加的环境变量，它会删掉。只由控制器设置的字段，以及不是 Flux 部署的对象，都不受影响。

    所以，要调高限制，就得改 Git。如果情况紧急，等不及提交，就先**挂起**（suspend）Kustomization，暂停调谐，事后再**恢复**（resume）。记得告诉团队，因为他们的提交同样不会生效。
rollback:
  source: ztzitl
  linted: 2ei3n1
  text: |-
    ## 回滚被撤销了

    周一，流水线发布了一个探针查不出的错误。照老办法回滚确实有效，可下一次调谐又会改回去：

    [[1]]

    在 Flux 看来，你的回滚就是漂移，因为 Git 里写的仍是有问题的镜像。先挂起 Flux 再回滚，就有时间查是哪次提交出了问题：

    [[2]]

    `git revert COMMIT` 会新增一次提交来抵消先前的某次提交，两者都留在历史里。这里的发布正是最近一次提交，Git 称之为 `HEAD`：

    [[3]]

    顺序不能错，因为拉取和部署是两个独立的步骤。`flux resume` 会立刻部署 GitRepository 上次拉取到的提交。不先运行 `flux reconcile source git`，部署的就可能还是有问题的版本。下次构建之前，还要改好 Dockerfile。

    [[4]]
replicas:
  source: 7zx8ex
  linted: p8luoy
  text: |-
    ## 自动伸缩与 Git 打架

    又要大促了，你往 Git 里加了一个 [HorizontalPodAutoscaler](./autoscaling.mdx)，让它至少保持四个 Pod。但 `web.yaml` 里还写着 `replicas: 2`。

    [[1]]

    现在，两个控制器对同一个字段有不同的期望值，于是来回覆盖。`web` 每分钟都会被删掉一半 Pod。

    [[2]]

    解决办法是从清单里删掉 `replicas`，但要选对时机。API 服务器记录着[每个字段最后是谁改的](./crds.mdx#who-owns-which-field)，删除的结果就取决于此：

    | `replicas` 的最后一次修改 | 从 Git 删掉这一行之后 |
    | --- | --- |
    | Flux 设为 2 | Flux 撤掉自己的值，恢复默认，只剩**一个 Pod** |
    | HPA 设为 4 | 这个值已不归 Flux 管，四个 Pod 不受影响 |

    所以要先挂起 Flux，等 HPA 把副本数改成 4，再删掉这一行：

    [[3]]

    假如 HPA 算出的也是两个 Pod，它就不会去改这个字段。这时可以在挂起 Flux 之后运行 `kubectl scale deployment web --replicas=3`，自己把字段接管过来。
replicas/explorable1.title:
  source: n5bt60
  linted: zmwx13
  text: 一个字段，两个写入方
replicas/explorable1.caption:
  source: b1zflp
  linted: rqs0qq
  text: HPA 想要四个副本。让它们别再打架。
replicas/explorable1.alt:
  source: 2mocde
  linted: k04obs
  text: Git 里 replicas 为 2 时，Flux 每分钟调低一次数量，HPA 随后又调高。Git 里没有这个字段时，数量保持为 4。
replicas/explorable1.controls.manifest.label:
  source: vwb6cd
  linted: 37ffgj
  text: 清单里写的是
replicas/explorable1.controls.manifest.options.1.label:
  source: u8zft7
  linted: 4jodkz
  text: 没有 `replicas`
replicas/explorable1.results.0.text:
  source: uh0omn
  linted: yy83oh
  text: '**Flux 每次运行都删掉两个 Pod**，HPA 只好重新启动它们。'
replicas/explorable1.results.1.text:
  source: owck09
  linted: box8j1
  text: '**四个 Pod 一直都在**。Git 没有规定数量，Flux 就把它留给 HPA。'
prune:
  source: pn23bc
  linted: qm51s6
  text: |-
    ## 改名删掉了数据

    Kustomization 记得自己部署过哪些对象。设置了 `prune: true`，它就会删除其中已不在 Git 里的对象，这叫**清理**（pruning）。否则，你提交过的每个对象都会一直留在集群里。

    清理也有风险。加一个练习用的数据库，存入一笔订单。它的 PVC 叫 `data`，从名字看不出用途：

    [[1]]

    把 PVC 改名为 `orders`，它自己的清单和 Deployment 都要改：

    [[2]]

    这样的两行改动，谁评审都会通过。发布吧：

    [[3]]

    Kubernetes 不能给对象改名。Flux 看到的是多了一个 PVC，又少了一个，于是创建了一个空卷，并清理了旧的 PVC。由于[回收策略](./storage.mdx#when-the-claim-is-deleted)是 `Delete`，磁盘也一并删除了。撤销提交能找回名字，订单却只能靠备份找回。

    凡是重要的 PVC，都要在清单里加注解保护起来；如果它所在的 Namespace 也在 Git 里，同样要加：

    [[4]]

    放在 Git 里的 Kustomization 也是如此：给它改名，它部署的所有对象都会被清理，除非它在集群里已经是 `prune: false`。
blocked:
  source: aviam9
  linted: 7r9312
  text: |-
    ## 提交没有生效时

    Flux 部署清单之前，会先把它们发给 API 服务器试运行。只要有一份被拒绝，其余的也都不会部署，所以一个错误就会挡住所有人后续的提交：

    [[1]]

    现有的应用照常运行，`git push` 不会报错，`flux reconcile kustomization` 也只会超时。所以发布之后要看一眼 `READY` 列，并为它配置告警。

    常见的原因是改了不可修改的字段，比如这里的选择器，或者 [Job](./jobs.mdx) 的 Pod 模板。你可以撤销这处改动，也可以加上注解 `kustomize.toolkit.fluxcd.io/force: enabled`，让 Flux 删除并重建该对象。但强制重建之前，要想清楚后果：

    - 重建 Deployment 会停掉它的所有 Pod。
    - 重建的 PVC 是空的。
    - 重建的 Job 会再运行一次。已完成的 Job 只要还在 Git 里，删掉后同样会重跑。

    :::note[常见误区：Ready 表示发布的版本能正常工作]

    默认情况下，它只表示 API 服务器接受了清单。因此，`kubectl rollout status` 还在等待不断崩溃的 Pod，`flux get kustomizations` 却可能已经显示 `True`。设置 `wait: true` 后，Kustomization 还会等待它的所有对象就绪，等不到就报告失败，但不会回滚。

    PVC 也在等待之列。如果某个 PVC 要到夜里备份时才首次挂载，此前一直是 `Pending`，每次调谐就都会卡在它上面。这时不要设置 `wait`，改为明确列出要等的对象：`healthChecks: [{ apiVersion: apps/v1, kind: Deployment, name: web, namespace: default }]`。

    :::

    [[2]]
secrets:
  source: 5mzesk
  linted: p9tsrl
  text: |-
    ## 密码不进 Git

    有一样东西绝不能进仓库：数据库的密码。[Secret](./configuration.mdx#keep-passwords-in-a-secret) 只是做了编码，而克隆仓库的人都会得到完整的历史。因此，密码只要推送过一次就必须更换，哪怕下一次提交就删掉了它。通常的做法是只在 Git 里保存下面两种内容之一：

    - **加密后的值**。你用公钥加密，私钥由集群保管。Flux 能解密用 **SOPS** 加密的文件，**Sealed Secrets** 则用自己的控制器完成同样的工作。
    - **一个引用**。密码存放在 Vault 或云厂商的密钥管理服务里。Git 里只有它的名字，**External Secrets Operator** 据此创建 Secret。

    无论哪种方式，集群里最终都会出现一个普通的 Secret，Git 里的 Deployment 按名字引用它。
argo-cd:
  source: xwxw6j
  linted: ayas4x
  text: |-
    ## Argo CD 里的对应概念

    你的团队用的也可能是 **Argo CD**，它是另一个广泛使用的 GitOps 控制器，以 Web 界面著称。思路是相通的，只是名称和默认行为不同：

    | 概念 | Flux | Argo CD |
    | --- | --- | --- |
    | 部署什么 | GitRepository 和 Kustomization | Application |
    | 立即部署 | `flux reconcile` | `argocd app sync` |
    | 部署每次提交 | 除非已挂起 | 需要开启自动同步 |
    | 漂移 | 每个周期都纠正 | 显示 `OutOfSync`，开启 `selfHeal` 才纠正 |
    | 暂停 | `flux suspend` | 关闭自动同步 |
    | 删除已不在 Git 里的对象 | `prune: true` | `automated` 下的 `prune: true` |
    | 保护对象 | 注解 `…/prune: disabled` | 同步选项 `Prune=false,Delete=false` |

    :::info[模拟说明]

    这里任何人都可以推送到 `main`，而真实的团队会合并经过评审的分支，并且常把清单放在单独的仓库里。Flux 的控制器遵循其规范，但时序可能与真实集群不同。Argo CD 和管理密码的工具没有模拟。[Git 与 Flux](../guide/git-and-flux.md) 列出了已模拟的命令。

    :::
more-practice:
  source: 9fdn2f
  linted: j22son
  text: |-
    ## 更多练习

    [[1]]
troubleshooting:
  source: z4cg10
  linted: 5rxnfj
  text: |-
    ## 故障排查

    | 现象 | 可能的原因 | 命令 |
    | --- | --- | --- |
    | Flux 显示的是较早的修订版本 | 提交没有推送，或者还没拉取 | `git status`、`flux get sources git` |
    | 提交已拉取，却没有部署 | Kustomization 已挂起，或者被拒绝 | `flux get kustomizations` |
    | 修订版本是最新的，代码却是旧的 | 重新构建镜像时沿用了原来的标签 | `git log -p deploy` |
    | 你的修改几分钟后就消失了 | 修改不在 Git 里 | `flux events` |
    | 副本数按固定节奏起落 | Deployment 有 HPA，Git 却设置了 `replicas` | `kubectl events --for deployment/NAME` |
    | 对象消失了，或者变成了新的 | 改名或移动导致它被清理 | `flux events`、`git log -p` |
summary:
  source: ymtsqr
  linted: 3bk6hd
  text: |-
    ## 小结

    - 在 GitOps 中，发布就是把新的镜像标签提交到 Git，由集群里的控制器来部署。
    - 用 kubectl 做的修改都是漂移，回滚也不例外。应当撤销提交，只在紧急情况下挂起 Flux。
    - 每个字段只交给一个写入方。`replicas` 如果由 HPA 设置，Git 就不能再设置。
    - 改名等于删除再创建，所以要保护数据不被清理。
    - 只提交密码的密文或名字，绝不提交密码本身。

    店主再问谁改了什么，看 `git log` 就知道了。不过这个仓库是你自己建的，你知道该改哪个文件。到了[入职第一周](./first-week.mdx)，你接手的会是别人搭建的集群，得弄清一个 Pod 是从哪里来的。茶叶店的最后一个阶段就在那一章的末尾。
quiz:
  source: blfc9b
  linted: u92yi1
  text: |-
    ## 测验

    [[1]]
further-reading:
  source: rg5kss
  linted: bm65yy
  text: |-
    ## 延伸阅读

    - [DevOps](https://glossary.cncf.io/devops/) 和 [GitOps 原则](https://opengitops.dev/)
    - [Flux：Kustomization](https://fluxcd.io/flux/components/kustomize/kustomizations/)
    - [Flux：常见问题](https://fluxcd.io/flux/faq/)
    - [Argo CD：自动同步策略](https://argo-cd.readthedocs.io/en/stable/user-guide/auto_sync/)和[同步选项](https://argo-cd.readthedocs.io/en/stable/user-guide/sync-options/)
    - [Sealed Secrets](https://github.com/bitnami-labs/sealed-secrets) 和 [External Secrets Operator](https://github.com/external-secrets/external-secrets)
    - [转移字段的所有权](https://kubernetes.io/docs/reference/using-api/server-side-apply/#transferring-ownership)
