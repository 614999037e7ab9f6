meta.description:
  source: bneon8
  linted: ykvopy
  text: 用 kubectl、Helm 和客户端库访问模拟集群，以及在真实集群上为实验评分。
(top):
  source: 56hrqf
  linted: 5bb8en
  text: '# 真实客户端与真实集群'
use-your-own-tools-with-a-simulated-cluster:
  source: tr7wat
  linted: f1f13b
  text: |-
    ## 用自己的工具访问模拟集群

    `workbook serve` 会运行一个模拟集群，对外提供 Kubernetes API。它只监听 `127.0.0.1`，并会输出 kubeconfig 的路径：

    [[1]]

    把这一行粘贴到另一个终端中，kubectl、Helm 以及官方的 Python 和 JavaScript 客户端就都能照常使用了：

    [[2]]

    不会拉取镜像，也不会启动真实的进程。按 Ctrl-C 会停止服务进程并丢弃集群。
a-dashboard-k9s:
  source: jg1qua
  linted: d8myet
  text: |-
    ## 仪表盘：k9s

    [k9s](https://k9scli.io/) 在终端里实时显示集群。用一个别人搭建的集群试试它：

    [[1]]

    在第二个终端里粘贴 `export` 那一行，再运行 `k9s -n visits`。选中一个 Pod，按 `l` 查看日志，按 `d` 查看描述。按 `?` 列出其他按键。在重要的集群上，熟悉这些按键之前先加上 `--readonly`。
use-workbook-kubectl:
  source: wxjltw
  linted: yxgq4x
  text: |-
    ## 使用 `workbook kubectl`

    `workbook kubectl` 是实验中那个 kubectl 的命令行版本。它使用哪个集群，取决于你指定了什么：

    | 指定的内容 | 使用的集群 |
    | --- | --- |
    | `--lab ID` | 为该实验新建的模拟集群，仅供这一条命令使用 |
    | `--kubeconfig`、`--context`、`--cluster` 或 `--server`，或者设置了 `KUBECONFIG` | 所指定的集群，可以是真实集群 |
    | 以上都没有 | 新建的模拟集群，仅供这一条命令使用 |

    它和 kubectl 一样，依据 `certificate-authority`、`tls-server-name` 和 `insecure-skip-tls-verify` 验证服务端证书。它支持客户端证书、令牌、以其他用户身份操作、exec 凭据插件（`v1` 和 `v1beta1`，EKS、GKE 和 AKS 用的就是这种插件）、`proxy-url`、`HTTPS_PROXY`、`NO_PROXY`、`SSL_CERT_FILE`、`SSL_CERT_DIR` 和 `--request-timeout`。它会跟随重定向，但不会把凭据发给其他服务器；User-Agent 以 `kube-workbook/VERSION` 结尾。凭据绝不会通过明文 HTTP 发往其他机器。

    操作重要的集群时，要用真正的 kubectl。`port-forward` 只配合 `workbook serve` 测试过；`proxy` 始终监听 `127.0.0.1`，也不提供静态文件。旧式的 `auth-provider` 配置中，只有 OIDC 的 `id-token` 会用到，而且不会刷新。
grade-on-a-real-cluster:
  source: tzw1na
  linted: 47sf0k
  text: |-
    ## 在真实集群上评分

    [[1]]

    这条命令使用 kubeconfig 的当前上下文，运行那些只读取对象的检查项。需要时间、流量或故障的检查项会跳过并列出。你需要有权创建和删除命名空间，并有权管理其中的 ResourceQuota 和实验对象。

    对每份提交的作业，命令会依次执行以下步骤：

    1. 创建名为 `workbook-…` 的临时命名空间，各带一个 ResourceQuota，最多允许 50 个 Pod，不允许使用负载均衡器和节点端口。
    2. 提交实验检查项要读取的对象；如果检查项要读取 Pod，还会提交 ServiceAccount。补丁文件只做试运行。其余对象都会列为已跳过。
    3. 读回这些对象并评分。
    4. 删除这些命名空间，即使中途出错或按了 Ctrl-C 也是如此。再按一次 Ctrl-C 会跳过这一步。

    命令绝不会做以下操作：

    - 把作业中的对象提交到这些命名空间之外，或者提交其中的集群级对象。
    - 运行作业中的容器。每个 Pod 都会加上调度门控，因此一直处于 `Pending` 状态。
    - 绑定或制备卷。配额不允许创建 PersistentVolumeClaim。
    - 提交作业中的 Finalizer 或外部 IP。
when-the-cluster-fails:
  source: xu4tok
  linted: 0bqu61
  text: |-
    ### 集群出错时

    遇到超时、连接中断或 429、502 之类的响应，命令会重试六次。如果错误依旧，或者问题出在 TLS、你的权限或集群的某条准入策略上，报告会把这份作业标为因 `ClusterFailed` 而中止，分数留空，退出码为 3。评分会继续处理下一份作业，除非已经连续三份出错。

    如果进程还没来得及清理就被杀死，可以按标签找出残留的命名空间：

    [[1]]
