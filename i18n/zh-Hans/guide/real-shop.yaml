meta.description:
  source: m3e0yu
  linted: 8x24gd
  text: 用一条命令在真实集群上启动你的茶叶店，运行它的故障场景，并用 Flux 交付。
(top):
  source: 6shgbl
  linted: 7cemd9
  text: |-
    # 真正运行你的茶叶店

    无论[项目](projects.md)做到哪个阶段，`local/` 目录都能用你的文件在 [kind](https://kind.sigs.k8s.io/docs/user/quick-start/) 上把茶叶店运行起来。

    需要安装什么、第一次怎样运行，见[在真实集群上开店](../book/real-cluster.mdx)一章。**这些脚本在真实节点上运行过，但没有在 kind 上运行过**，参见[测试过什么](#what-has-been-tested)。

    **注意，`provided/` 中的脚本会使用当前上下文**，所以要像 `local/run.sh sh provided/customers.sh` 这样运行。从第 8 阶段起，有些脚本需要[这个 `yq`](https://github.com/mikefarah/yq)，而向 Git 推送的脚本只能在模拟器中使用。

    修改文件后，再运行一次 `local/up.sh`。它会保留订单，也不会删除你从文件中去掉的对象。要换一个阶段或另一家店，先运行 `local/down.sh`。
behind-a-mirror-or-a-proxy:
  source: tl8bp4
  linted: qkmzx7
  text: |-
    ## 使用镜像加速器或代理

    除了茶叶店的镜像，其余镜像都由节点自己拉取，所以光是 `docker pull` 能用还不够。

    - **镜像加速器**。`local/up.sh` 每次运行，都会把 Docker 的 `registry-mirrors` 复制到工作节点。手动创建的集群没有这些设置，如果它拉取不到 PostgreSQL，就直接改用脚本。加速器只对 Docker Hub 有效。`local/up.sh --no-metrics` 会略过来自 `registry.k8s.io` 的两个镜像，代价是没有自动伸缩和 `kube_*` 时间序列。从第 7 阶段起，kubectl 还要从 GitHub 下载文件。
    - **代理**。kind 会把 `HTTPS_PROXY` 传给节点，而在节点里，`127.0.0.1` 指的是节点自己，所以要用容器能访问的地址。节点会一直沿用创建时的值，修改之后要先运行 `local/down.sh`，订单也会随之删除。
what-the-cluster-provides:
  source: tk9syo
  linted: qjgbql
  text: |-
    ## 集群提供什么

    你的文件用到 `workbook.example/tea-shop` 的哪些版本，`local/up.sh` 就构建哪些，然后原样提交这些文件。在 kind 上，每个工作节点都会提前拉取你用到的其他镜像，免得下载占用故障场景的时限。在其他集群上，如果下载耽误了某个场景，就再运行一次。

    | 起始阶段 | 提供的内容 |
    | --- | --- |
    | 1 | 三个工作节点，并用本机的 30080 端口代替负载均衡器。Service 的外部地址会一直处于等待状态。 |
    | 2 | 含随机密码的 Secret `database`，以及服务商的 PostgreSQL（到第 5 阶段为止） |
    | 3 | Redis，以及位于 `192.0.2.25` 的仓库，它会把报表写入日志 |
    | 5 | 30090 端口上加载了你的规则的 Prometheus，以及 kube-state-metrics。你的 NetworkPolicy 必须放行命名空间 `monitoring`。 |
    | 6 | kind 的 StorageClass `standard` |
    | 7 | 作为 GatewayClass `workbook` 的 Traefik（端口 30080 和 30443），以及自签名证书。重定向仍然指向 443 端口。 |
    | 8 | 命名空间 `staging`，以及它的 Secret 和队列 |
    | 10 | 节点的标签和污点，以及 metrics-server |
play-a-bad-day:
  source: w49tov
  linted: 1jare7
  text: |-
    ## 运行故障场景

    `local/bad-day.sh --help` 会列出所有场景，耗时从几秒到八分钟不等。这条命令会制造故障，把已接受的订单与数据库和 worker 的日志对照，最后撤销故障。茶叶店丢失的订单不会恢复。

    评分器检查的规则比这些场景更多。第 11 阶段的场景只能模拟。
deliver-it-with-flux:
  source: pqp53r
  linted: fd5gf2
  text: |-
    ## 用 Flux 交付

    Flux 需要 Git 远程仓库，所以到了第 11 阶段，`local/up.sh` 仍然自己部署两家店。创建一个你能推送的公开仓库，安装 2.8 版的 [`flux` 命令](https://fluxcd.io/flux/installation/)，然后运行：

    [[1]]

    `local/publish.sh` 把两家店渲染后的清单推送到 `rendered` 分支，再输出换上该 URL 和分支的 `flux/`。你自己的分支保持不变，所以同一个仓库仍然可以评分。每次修改后都要重新推送；如果需要新镜像，先运行 `local/up.sh`。Flux 会撤销故障场景中的发布，所以运行这类场景时要先暂停它。
use-another-cluster:
  source: akdi28
  linted: 849weh
  text: |-
    ## 使用其他集群

    `local/` 中的脚本会忽略当前上下文。名为 `tea-shop` 的 kind 集群如果不是它们创建的，也会遭到拒绝。它们自己的 kubeconfig 位于 `~/.local/state/tea-shop`。要使用其他集群，需指定上下文，以及把镜像复制到节点的命令：

    [[1]]

    选一个可以随时丢弃、命名空间 `default` 为空的集群。脚本会开放没有密码保护的节点端口，并给每个节点加上仓库的地址。从第 10 阶段起，还会给节点加污点并排空节点，这些节点必须命名为 `worker-1` 到 `worker-3`。
what-has-been-tested:
  source: 0ubxs5
  linted: mhxe4w
  text: |-
    ## 测试过什么

    这些脚本在 Linux 的三个真实节点上运行过，使用 Kubernetes 1.34.3、containerd 和 kube-proxy。茶叶店由 Buildah 构建，基础镜像用 Node.js 24、PostgreSQL 17、Redis 8、Traefik 3.7.1 和 Prometheus 2.34 的软件包组装而成。

    试验涵盖第 2 和第 10 阶段的下单、HTTPS、收据、恢复被删除的表、一份名称和文件都不同的答案，以及除两个之外的所有故障场景。那一章的命令，除了 kind 和 Docker 的，也都在这些节点上运行过。

    以下内容**没有**运行过：

    - Docker、kind 及其存储、minikube，以及包括 Kubernetes 1.36、Traefik 3.7.6 和 Prometheus 3.5 在内的官方镜像。本机检查、镜像加速器和提前拉取只用替身程序测试过。每周运行的工作流包含 kind 上的完整流程，但它也还没有运行过。
    - metrics-server、kube-state-metrics 和真正生效的 NetworkPolicy，因此也包括 `rush` 和 `intruder` 两个场景。
    - Flux 的控制器。`local/publish.sh` 只向本地仓库推送过。
    - macOS 和 Windows。脚本按 macOS 的 bash 3.2 编写，在 Windows 上需要 WSL。
