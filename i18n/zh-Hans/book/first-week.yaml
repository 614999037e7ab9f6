meta.description:
  source: ds9adm
  linted: tulotp
  text: 在别人搭建的集群里找到方向：弄清你的账号能做什么、Pod 归谁管，读懂历史，并在发布前预览变更。
(top):
  source: 6d612p
  linted: 6ltp3a
  text: |-
    茶叶店是你亲手写的，每一行你都熟悉。把它交给 Flux 之前，先演练一次入职：那里没有一行是你写的。周一，你加入了一家博物馆负责访客服务的团队。你拿到一份 kubeconfig 和一项任务：“周六 `tickets` 很慢，请把它扩到八个副本。”

    能做到这件事的命令你知道好几条。但这个集群是别人花了几年、用不同的工具搭起来的，其中多数对象都由别的东西生成。改错了对象，你的修改就会被撤销。所以动手之前，先弄清期望状态从哪里来。

    [[1]]
(top)/figure1.caption:
  source: mmrjzn
  linted: pa5zia
  text: 这些 Pod 看起来都一样。要想长久地改变它们的数量，就得找到所在那一列的最上面。
(top)/figure1.alt:
  source: 7xbcev
  linted: uajbwl
  text: tickets 的 Pod 属于一个由 Flux 从 Git 仓库部署的 Deployment。guide 的 Pod 属于一个由 Helm 根据 Chart 和 values 渲染的 Deployment。booking 的 Deployment 由 HPA 伸缩，而这个 HPA 是 Operator 根据自定义资源生成的。
(top)/figure1.boxes.git.label:
  source: 9pdxnp
  linted: 8na49n
  text: 仓库
(top)/figure1.boxes.git.note:
  source: 1w4ksr
  linted: f9fomo
  text: 一个目录
(top)/figure1.boxes.values.label:
  source: ei5utb
  linted: o2b50l
  text: Chart
(top)/figure1.boxes.values.note:
  source: w78cjn
  linted: 9mruwp
  text: 和 values
(top)/figure1.boxes.custom.note:
  source: 38dn9q
  linted: rckni4
  text: Operator 读取
(top)/figure1.boxes.flux.label:
  source: 6gla9w
  linted: yfqk2r
  text: Flux
(top)/figure1.boxes.flux.note:
  source: kthwth
  linted: 627oyk
  text: Kustomization
(top)/figure1.boxes.helm.label:
  source: i6ey8u
  linted: 2f27kj
  text: Helm
(top)/figure1.boxes.helm.note:
  source: qv2346
  linted: r4f7e8
  text: Release
(top)/figure1.boxes.one.label:
  source: ie301g
  linted: tcwml0
  text: Deployment
(top)/figure1.boxes.two.label:
  source: ie301g
  linted: tcwml0
  text: Deployment
(top)/figure1.boxes.three.label:
  source: ie301g
  linted: tcwml0
  text: Deployment
(top)/figure1.boxes.tickets.label:
  source: gs85zb
  linted: uag1fv
  text: Pod
(top)/figure1.boxes.tickets.note:
  source: l09zvy
  linted: rjbpja
  text: tickets
(top)/figure1.boxes.guide.label:
  source: gs85zb
  linted: uag1fv
  text: Pod
(top)/figure1.boxes.guide.note:
  source: lsce1z
  linted: qetywy
  text: guide
(top)/figure1.boxes.booking.label:
  source: gs85zb
  linted: uag1fv
  text: Pod
(top)/figure1.boxes.booking.note:
  source: 9f2554
  linted: b6wj3a
  text: booking
(top)/figure1.arrows.2.label:
  source: qzszlm
  linted: zqo6sq
  text: 拥有
(top)/figure1.arrows.3.label:
  source: xkue7z
  linted: 98ry4f
  text: 部署
(top)/figure1.arrows.4.label:
  source: xkue7z
  linted: 98ry4f
  text: 部署
(top)/figure1.arrows.5.label:
  source: 7wlryh
  linted: jkqc59
  text: 伸缩
permissions:
  source: jfra44
  linted: eq6t57
  text: |-
    ## 弄清你能做什么

    这个脚本先扮演你的前任，再把管理员的凭据换成你的。答案都在里面，所以只管运行，不要展开。

    [[1]]

    先确认命令发往哪里、以谁的身份发出：

    [[2]]

    你不再是管理员了。你的[权限](./access.mdx#grant-permissions-with-rbac)来自 `visits-team` 组，不必真的去试，就能查询：

    [[3]]

    `kubectl auth can-i --list` 会列出 RBAC 允许你在当前命名空间里做的事。从现在起，`Forbidden` 是很平常的回答，`kubectl get pods -A` 也会得到它。如果工作需要某项权限，就把完整的报错发给**平台团队**（platform team），也就是运维集群的人，因为报错里写明了操作、资源和命名空间。

    再看看这里有什么：

    [[4]]

    `kubectl get all` 还会列出它们的 Deployment 和 Service，但名不副实：ConfigMap、Secret、PVC、Ingress 以及插件带来的多数类型都不在其中。`kubectl api-resources` 会列出这个集群的所有类型。
owners:
  source: oes7wq
  linted: ek64sp
  text: |-
    ## 找到属主

    控制器创建对象时，通常会在 `metadata.ownerReferences` 里记下自己是为哪个对象创建的。`kubectl describe` 把这个**属主引用**（owner reference）显示为 `Controlled By`。对象多的时候，可以把它打印成一列：

    [[1]]

    沿着这些引用往上找，直到某个对象没有属主为止。多数 Pod 会经过 ReplicaSet 找到 Deployment。Flux 和 Helm 不设置属主引用，所以再往上就要看标签和注解。
flux:
  source: 3n81h6
  linted: 6a45dd
  text: |-
    ### 仓库

    [[1]]

    `tickets` 的标签给出了一个 Flux Kustomization 及其命名空间。`flux trace` 会找出这条链剩下的部分，也可以从 Pod 查起。这里必须加 `-n`，因为不管上下文的命名空间是什么，`flux` 默认都在 `flux-system` 里找。

    [[2]]

    `URL`、`Branch` 和 `Path` 说明了该在哪里修改。三项都要看，因为一个仓库里往往每个集群各有一个相似的目录。在使用 Argo CD 的集群里，则由注解 `argocd.argoproj.io/tracking-id` 给出 Application 的名字。
helm:
  source: 2y6oi1
  linted: 9b2868
  text: |-
    ### Helm Release

    `guide` 的标签指向 Helm。它的注解给出了 Release 的名字，而 Helm 记录着这个 Release 的 Chart 和 values：

    [[1]]

    这个 Release 本身又可能是 Flux 或流水线按 Git 里的 values 安装的，所以这里也要运行 `flux trace`，并问问团队。如果 Release 就是链的顶端，那就[升级它](./helm.mdx#upgrade-and-roll-back)。`--reuse-values` 会保留其他 values，只要 Chart 的版本不变，就可以放心使用。

    Helm 不记录 Chart 的来源，所以 `workbook/web` 要用 `helm search repo web` 来找。`helm get values guide --all` 会显示有哪些值可以设置。

    :::note[常见误区：managed-by 标签能证明对象由谁管理]

    谁都可以写这个标签。很多 Chart 的模板里就有它，所以团队把 `helm template` 的输出提交到 Git、再交给 Flux 部署时，它仍然保留。把标签当作线索，再用 `helm list` 或 `flux trace` 确认。

    :::
operator:
  source: zsp6d7
  linted: 58lvqf
  text: |-
    ### Operator

    `booking` 两种标记都没有。Deployment 也不会指向自己的自动伸缩器，所以要反过来，找指向这个 Deployment 的那一个：

    [[1]]

    `REFERENCE` 写的是 `booking`，而前面已经看到，这个 HPA 的属主是 ScaledObject。这个类型不属于 Kubernetes 本身。插件带来的类型，其对象叫作**自定义资源**（custom resource）；按照它来运行某样东西的控制器叫作 [**Operator**](./crds.mdx)。这里的 Operator 是 KEDA，它按时间表或队列长度伸缩应用。自定义资源的查看和编辑方式与其他对象相同：

    [[2]]

    这些设置要求 8:00 到 10:00 运行三个副本，其他时间则按 `minReplicaCount`。HPA 是 KEDA 根据它们生成的，所以直接改 HPA 会被 KEDA 覆盖，就像 `kubectl scale` 会被 HPA 覆盖一样。

    自定义资源本身又可能来自 Git 或 Chart，所以也要看看它的标签。

    [[3]]
history:
  source: jbu5sb
  linted: 5p8j4q
  text: |-
    ## 读懂历史

    现在你知道了，这项任务就是 Git 里的一行。修改一项看起来奇怪的设置之前，先弄清它为什么是这样。`git blame` 显示每一行最后由哪次提交修改，`git show -s` 则打印某次提交的说明：

    [[1]]

    八个副本已经有人试过，结果网站宕机了。对集群执行任何命令都查不到这件事。你向 Ana 确认这个限制是否还在，最后商定用四个。

    Git 只知道提交过的内容。用其他方式做的修改，要查别的记录：

    | 记录 | 内容 |
    | --- | --- |
    | `kubectl rollout history deployment/NAME` | 最近的 Pod 模板，以及当时填写的原因（如果有） |
    | `helm history NAME` | Release 何时升级或回滚，用的是哪个 Chart |
    | `kubectl get … -o yaml --show-managed-fields` | 每个字段由哪个工具设置，例如 `kubectl-edit`。看不出是哪个人。 |

    `rollout history` 里的原因来自注解 `kubernetes.io/change-cause`。如果修改者没有填写新的原因，修订版本就会沿用上一个，所以要用 `--revision=N` 打印模板来核对。想知道某个请求是谁发的，就向平台团队要[审计日志](./audit.mdx)。
diff:
  source: q5awso
  linted: t8hdim
  text: |-
    ## 先预览，再发布

    在分支上修改。这里用 `yq` 代替你的编辑器：

    [[1]]

    `git diff` 拿你的文件和最近一次提交比较，而那未必是正在运行的内容。**`flux diff`** 则拿它和集群比较：它以试运行的方式发送清单，API 服务器只校验、不保存，然后它打印出结果与现有对象的差异：

    [[2]]

    带 `-` 的行是集群里现在的内容，带 `+` 的行会取代它。`generation` 只是给 `spec` 的修改计数，所以全部差异就是你的那处修改。如果是用 `kubectl apply` 部署的，就改用 **`kubectl diff`**，带上同样的 `-f` 或 `-k`。两条命令发现差异时退出码都是 1，比较失败时退出码更大。

    **解释不了的行，就不要发布**。如果 Git 和集群已经不一致，比如 Flux 挂起过（用 `flux get kustomizations -n visits` 可以看出），差异里就不止你的修改。多出来的行有两种可能：

    - **一次从未部署的提交**。它会随你的改动一起发布。它能不能发布，看 `git log`。
    - **一处手动修改**。发布会把它覆盖掉。它可能是忘了还原的试验，也可能是网站赖以运行的修复，发布历史里也许有答案。

    [[3]]

    把需要保留的内容提交到 Git，并让 Flux [先拉取这次提交，再恢复](./delivery.mdx#rollback)。

    :::note[常见误区：差异为空，就什么都不会变]

    只有 `kubectl apply` 设置过的字段，删除时 `kubectl diff` 才能发现，Flux 设置的就会漏掉。去掉 `replicas` 后，Flux 会把 `tickets` 缩到一个 Pod，可是：

    [[4]]

    如果你删掉了某个文件，它也不会显示 Flux 将清理对应的对象。这两种变化 `flux diff` 都能显示。但别人用 `kubectl edit` 添加的字段，Flux 同样会删掉，两条命令却都不会提示。

    :::

    提交说明要写成你明年希望看到的样子。在团队里，接下来会推送分支并发起**拉取请求**（pull request），由同事评审后再合并。这里你自己合并：

    [[5]]

    Flux 已经部署了你的提交，四个副本全部就绪。任务完成了。

    [[6]]
diff/figure1.caption:
  source: 0g2b8x
  linted: 25ki9d
  text: 如果 Git 与集群不一致，这些差异会随你的修改一起发布。
diff/figure1.alt:
  source: a5qsqm
  linted: jbvby6
  text: git diff 拿你的文件与最近一次提交比较，flux diff 则与集群比较。
diff/figure1.boxes.commit.label:
  source: knuyhv
  linted: b0kktz
  text: 最近一次提交
diff/figure1.boxes.files.label:
  source: 38hncd
  linted: 6cn1uh
  text: 你的文件
diff/figure1.boxes.cluster.label:
  source: sbxag3
  linted: e9z1wu
  text: 集群
diff/figure1.arrows.0.label:
  source: y726hu
  linted: 2jfmis
  text: git diff
diff/figure1.arrows.1.label:
  source: 024m2t
  linted: t3vgn6
  text: flux diff
real-teams:
  source: dnmtze
  linted: 6s3ihv
  text: |-
    ## 你还会遇到什么

    多数真实集群都有下面的几样。这里都没有模拟。

    - **单点登录**。kubeconfig 里没有证书，而是运行一个插件，从公司的身份提供方获取短期令牌，所以早上看到登录提示或 `getting credentials` 报错，通常说明你的会话过期了。
    - **工作负载身份**。Pod 用自己的 ServiceAccount 令牌换取临时的云凭据，这样不必在 Secret 里存放密钥就能读取存储桶。
    - **cert-manager**。这个 Operator 负责申请和续期 TLS 证书，所以要修改证书，应当编辑它的 Certificate，而不是 Secret。
    - **日志存储**。每个节点上的代理把日志复制到 Loki 或 Elasticsearch 这类系统，Pod 消失后，昨晚的报错就到那里去搜。

    很多团队还用终端里的仪表盘 [k9s](../guide/real-clients.md#a-dashboard-k9s) 浏览集群，你可以用模拟集群试一试。
your-shop:
  source: tsv658
  linted: qeqn59
  text: |-
    ## 你的茶叶店：让 Flux 来部署

    总有一天，你的茶叶店也会由别人接手。把生产环境和预发布环境都[交给 Flux](./delivery.mdx)，接手的人只看一个地方就够了。动手之前，从 Flux 的角度读一遍清单：哪个字段还有别的写入方？哪个对象即使文件删了也必须保留？

    [[1]]
a-year-of-the-shop:
  source: 4hj6mf
  linted: b3arwk
  text: |-
    ### 茶叶店的一年

    想知道这十一个阶段的功夫值不值，就[回放茶叶店的一年](/project/#year)，让故障场景依次上演。然后带上你的文件，前往[真实集群](./real-cluster.mdx)。
troubleshooting:
  source: y91lxv
  linted: vrkr2v
  text: |-
    ## 故障排查

    | 现象 | 可能的原因 | 命令 |
    | --- | --- | --- |
    | `Forbidden … at the cluster scope` | 你加了 `-A`，但只能读一个命名空间 | `kubectl auth can-i --list` |
    | `flux` 什么也找不到，或者没有权限 | 它在 `flux-system` 里找 | `flux get kustomizations -n NAMESPACE` |
    | 你的修改被撤销了 | 这个对象由另一个对象生成 | `kubectl describe`、`flux trace` |
    | 提交之后毫无变化 | 分支或目录不对，或者 Flux 已挂起 | `flux trace`、`flux get kustomizations` |
    | 没有权限比较差异 | 试运行需要的权限和真正写入相同 | `kubectl auth can-i patch KIND` |
    | 差异显示所有对象都是新的 | 比较的命名空间不对 | `kubectl diff -n NAMESPACE -f DIRECTORY/` |
summary:
  source: cnokrf
  linted: izz5gr
  text: |-
    ## 小结

    - 做任何事之前，先确认上下文、身份和权限。
    - 先沿着属主引用、再沿着标签往上找，直到仓库、Release 或自定义资源，然后在那里修改。
    - 修改一项设置之前，先读懂它为什么是这个值。
    - `git diff` 显示你改了什么，`flux diff` 显示这对集群有什么影响。发布之前，每一行都要能解释。

    `tickets` 扩容完成，茶叶店也建成了。还剩最后一步：到目前为止，所有集群都是模拟的。[最后一章](./real-cluster.mdx)会启动一个真实集群，让茶叶店在上面开张。
quiz:
  source: blfc9b
  linted: u92yi1
  text: |-
    ## 测验

    [[1]]
further-reading:
  source: 7lbqmz
  linted: 5rt4ys
  text: |-
    ## 延伸阅读

    - [属主与附属对象](https://kubernetes.io/docs/concepts/overview/working-with-objects/owners-dependents/)
    - [`flux diff`](https://fluxcd.io/flux/cmd/flux_diff_kustomization/)、[`kubectl diff`](https://kubernetes.io/docs/reference/kubectl/generated/kubectl_diff/) 和 [`flux trace`](https://fluxcd.io/flux/cmd/flux_trace/)
    - [kubectl 的凭据插件](https://kubernetes.io/docs/reference/access-authn-authz/authentication/#client-go-credential-plugins)
    - [cert-manager：Certificate](https://cert-manager.io/docs/usage/certificate/)
    - [日志架构](https://kubernetes.io/docs/concepts/cluster-administration/logging/)
