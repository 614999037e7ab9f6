meta.description:
  source: lrmqte
  linted: f0h3ia
  text: 在模拟集群中自由尝试，对比两个分支，或把实验嵌入你自己的页面。
(top):
  source: 53vtfm
  linted: j9i978
  text: |-
    # 练习场与嵌入

    [练习场](/playground/)是一个模拟的 kubeadm 集群，有一个控制平面节点和两个工作节点。NetworkPolicy 在其中会实际生效；集群还配有 Ingress 控制器，能为 LoadBalancer 类型的 Service 分配地址，支持动态制备卷，并提供指标。

    通过“**⋯**”菜单可以切换到另一个集群“**3 个 etcd 成员**”。在它的 etcd 视图中，你可以让某个成员宕机，或切断两个成员之间的链路。这个集群的控制平面不以静态 Pod 运行，所以能停止的组件只有 kubelet。
files:
  source: yqnp54
  linted: ea475e
  text: |-
    ## 文件

    你可以把文件、目录、zip 文件或 chart 压缩包拖到编辑器上。如果练习场里已有同名但内容不同的文件或目录，页面会先询问，再整个替换。“**提交配置**”会运行 `kubectl apply -f .`，它只读取顶层的 `.yaml`、`.yml` 和 `.json` 文件。

    集群及其文件会一直保存在当前浏览器中，直到你重置集群。如果添加的文件会使练习场超过 500 个文件或 750,000 个字符，这些文件照常可用，但既不保存也不分享，页面会给出提示。刷新页面后以及在分享链接中，这些文件和用它们创建的对象都不存在。
your-own-files:
  source: a3rwtr
  linted: isnphr
  text: |-
    ## 你自己的文件

    在命令行中，`workbook shell --files DIR` 会把目录、zip 文件或 chart 压缩包的内容复制到 shell 的主目录，不会写回任何内容。命令行和练习场遵循同样的规则，应用演练则只对[用得到的文件](drill.md#your-files)应用这些规则：

    - 文本可以带字节顺序标记，可以使用 Windows 换行符或 UTF-16，读入后统一为 UTF-8 和 Unix 换行符。二进制文件（例如 chart 的 `charts/*.tgz`）的每个字节都保持原样。
    - `.git`、`.kube`、`node_modules`、`__MACOSX` 等条目以及压缩包中的链接会被跳过。
    - 只有链接指向该目录之内时，命令行才会跟随它。在页面中，拖入的目录包含哪些内容由浏览器决定。
helm:
  source: 0mtcuu
  linted: 89plo7
  text: |-
    ## Helm

    终端中装有 Helm 4.2。有一个仓库提供 `web`、`redis` 和 `shop` 三个 Chart：

    [[1]]

    模拟环境无法访问其他仓库，所以如果 Chart 依赖这些仓库，请先运行真实的 `helm dependency build`，再把它导入。
images:
  source: alordy
  linted: 7mb0t0
  text: |-
    ## 镜像

    `docker` 和 `podman` 能以内置镜像为基础，根据 Dockerfile 构建镜像。镜像仓库服务 `registry.workbook.example` 的用户名是 `learner`，密码是 `secret`。除 `public/` 下的仓库外，其中的仓库都是私有的。[镜像与镜像仓库](../book/images.mdx)一章演示了如何构建镜像、推送到这里，再用 Secret 拉取。

    在节点上，可以用 `crictl images`、`crictl pull`、`crictl rmi` 和 `ctr -n k8s.io images import` 操作节点的镜像缓存。

    镜像 `bitnami/kubectl`、`registry.k8s.io/kubectl` 和 `alpine/k8s` 中带有 kubectl，它以 Pod 的 ServiceAccount 身份访问集群。
faults:
  source: f3pg81
  linted: mfvurd
  text: |-
    ## 故障

    在集群视图中点击节点、链路或组件，即可打开它的故障与修复菜单。

    客户端 `users` 运行在控制平面节点上，会随该节点一起停止。它的请求不受链路切断的影响。如果重建了 Service `web`，请在客户端的菜单中先停止再启动，让它获取新地址。

    你也可以执行 `ssh worker-1`，手动给节点制造故障：用 `fallocate` 或 `dd` 填充磁盘，直到 kubelet 驱逐 Pod；或者运行 `systemctl stop containerd`。
rewind:
  source: vakil9
  linted: f5h2dr
  text: |-
    ## 回退

    拖动滑块可以查看较早的时刻。`kubectl get` 这类只读命令返回的是那一刻的状态，之后的历史保持不变。如果注入故障，或者运行的命令做了修改，集群就从那一刻继续，并替换之后的历史。点击“**恢复这段历史**”可以找回它，重新加载页面后也可以。每段被替换的历史都会保留，直到你丢弃它。你的文件不会随时间回退。
fork:
  source: rsyyzw
  linted: vxnk5r
  text: |-
    ## 创建分支

    “**创建分支**”会把集群最新时刻的状态从分支 A 复制到分支 B，方便你改动一处再对比两者。关闭分支 B 或离开页面后，这个分支就会丢弃。
share:
  source: svi1tr
  linted: lcmyqj
  text: |-
    ## 分享

    “**⋯**”菜单可以复制一个链接，其中包含分支 A 的所有文件，以及截至当前显示时刻的命令和故障，所以不要在里面放真实的敏感数据。
embed:
  source: bu93vd
  linted: z3hi80
  text: |-
    ## 嵌入

    `/embed/` 显示不带网站导航的练习场，`/embed/?lab=ID` 显示单个实验。打开实验后，在地址栏中就能看到它的 ID。

    [[1]]

    把 `workbook.example` 换成你的网站地址。该网站的服务器不能用 `X-Frame-Options` 或 `frame-ancestors` 禁止嵌入。大多数浏览器会为嵌在其他网站中的框架单独分配存储，所以在框架里的作答不会出现在本书的学习进度页面上。如果浏览器禁用了这种存储（例如在无痕窗口中），实验仍能运行，但不会保存任何内容。如果设置了 `sandbox` 属性，其中要包含 `allow-scripts allow-same-origin allow-modals allow-forms allow-downloads`。
limits:
  source: dk8fzx
  linted: d8fcow
  text: |-
    ## 上限

    以下上限适用于实验、练习场和命令行。故障演练中工单到达之前的那几天不计入历史记录。

    | 项目 | 上限 | 超出后 |
    | --- | --- | --- |
    | 每个工作负载的 Pod 数（`replicas`、`maxReplicas`、Job 的 `parallelism`） | 20,000；实验中为 300，关卡中为 100 | API 服务器返回 403，提示 `simulation limit` |
    | 每个集群的 Pod 数 | 40,000 | API 服务器返回 403，提示 `simulation limit` |
    | 你自己的文件（解压后） | 20,000 个文件和目录，64 MiB | 不复制任何文件 |
    | 你自己的单个文件 | 16 MiB | 不复制任何文件 |
    | 编辑器中的文件 | 1,048,576 个字符 | 不插入文本 |
    | 粘贴到终端的内容 | 65,536 个字符 | 不输入任何内容 |
    | 集群的历史记录 | 5,000 次输入，模拟时间 48 小时 | 无法生成链接；已存储的集群会根据保存的答案重建 |
    | 分享链接（解压后） | 1,000,000 字节 | 无法生成链接 |
    | 操作记录 | 16 MiB，模拟时间 30 天 | 退出码为 2 |
    | 导出的进度 | 32 MiB | 略去最大的几个集群，并给出警告 |
    | 导入的进度 | 32 MiB | 不导入 |
