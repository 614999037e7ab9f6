meta.description:
  source: nhopeq
  linted: 5u51r9
  text: 把你搭建的茶叶店部署到自己电脑上的真实集群，下单买茶，再看看它能否挺过同样的故障场景。
(top):
  source: lxdqlb
  linted: ra06kx
  text: |-
    茶叶店挺过了大促、入侵和节点故障，却还没有真正启动过一个进程。不过，它的清单就是普通的 Kubernetes 清单，源码也是真正的 Node.js 应用，只差一个集群。

    **kind** 把每个节点运行成一个 Docker 容器，在你的电脑上就能搭出集群。里面的 kubelet、调度器和 etcd 都是真的。

    [[1]]

    :::warning[尚未在 kind 上运行过]

    这些脚本在三个真实的 Linux 节点上运行过，茶叶店在那里接过订单、发过收据，也恢复过备份。但**本章内容没有在 kind 或 Docker 上运行过**，也没有在 macOS 或 Windows 上运行过，所以不展示输出。手册列出了[测试过什么](../guide/real-shop.md#what-has-been-tested)。

    :::
(top)/figure1.caption:
  source: tedb4f
  linted: cnndtw
  text: 你的文件不用改，底下的一切由脚本换成真的。
(top)/figure1.alt:
  source: f34sof
  linted: k5bget
  text: 最上层是你的清单。它们依赖脚本提供的镜像、Secret 和插件，这些又运行在 kind 的控制平面节点和三个工作节点上。
(top)/figure1.rows.0.label:
  source: pubx3x
  linted: mqd73r
  text: 你带来的
(top)/figure1.rows.0.fields.0.label:
  source: 3adw4y
  linted: nnxv7m
  text: 你的清单
(top)/figure1.rows.0.fields.0.note:
  source: l09l56
  linted: sfw8p0
  text: 原样不动
(top)/figure1.rows.1.label:
  source: 4oiac0
  linted: 9bff4k
  text: 脚本提供的
(top)/figure1.rows.1.fields.0.label:
  source: m9hqqb
  linted: 71ve3t
  text: 镜像
(top)/figure1.rows.1.fields.1.label:
  source: f80xi1
  linted: plwg3w
  text: Secret
(top)/figure1.rows.1.fields.2.label:
  source: 15knk9
  linted: f30jkf
  text: 插件
(top)/figure1.rows.2.label:
  source: 6e9781
  linted: l0v8ku
  text: kind 运行的
(top)/figure1.rows.2.fields.0.label:
  source: spfsfk
  linted: m3z34a
  text: 控制平面
(top)/figure1.rows.2.fields.1.label:
  source: 22owqw
  linted: of4z1o
  text: 三个工作节点
open:
  source: x9gvac
  linted: ybjjoo
  text: |-
    ## 开张

    你需要 bash（Windows 上用 WSL 2，不能用 Git Bash）、[Docker](https://docs.docker.com/get-started/get-docker/)、kubectl、OpenSSL，以及 [kind](https://kind.sigs.k8s.io/docs/user/quick-start/) 0.33 或更高版本。如果 `deploy/` 是 Chart，还需要 Helm 4。先在自己的终端里确认 `docker info` 能成功执行。集群和模拟器一样是 Kubernetes 1.36，所以 kubectl 要用 1.35 到 1.37。

    在[项目页面](/project/)点击“**下载我的作答**”并解压。如果跳过了某些阶段，先取用最后一个阶段的[存档点](../guide/projects.md#work-on-the-page)。在包含 `app/` 和 `local/` 的目录下运行：

    [[1]]

    脚本先检查你的电脑，然后运行 `kind create cluster`，用 `docker build` 构建镜像，用 `kind load docker-image` 复制到各节点，再补齐[各阶段事先为你备好的东西](../guide/real-shop.md#what-the-cluster-provides)，比如数据库的 Secret、Gateway 控制器和 Prometheus。如果中途停下，解决它报告的问题，再运行一次。

    最后，脚本不经过 Flux，直接部署你的文件，并打印出茶叶店的地址。以管理员身份把 `127.0.0.1 tea.example` 加入 hosts 文件 `/etc/hosts`。在 Windows 上，浏览器运行在 WSL 之外，所以要改的是 `C:\Windows\System32\drivers\etc\hosts`。然后打开 `https://tea.example:30443`。证书是自签名的，所以会有警告。下一单，再到 worker 的日志里找收据：

    [[2]]

    `local/run.sh` 用这个集群专属的 kubeconfig 执行命令。**不加它，kubectl 和 `provided/` 中的脚本就会使用当前上下文**，那可能是你公司的集群。
bad-day:
  source: kz74fh
  linted: 4fr238
  text: |-
    ## 制造一次故障

    按模拟的结果，茶叶店少一个 Pod 也能照常营业。现在可以验证了：

    [[1]]

    脚本会把该场景的每项要求标为 `kept` 或 `BROKEN`。见过一项测试失败，它的通过才更可信，所以把防护撤掉再试。只有一个副本时，新 Pod 就绪之前的访问应该都会失败：

    [[2]]

    最后一条命令会恢复副本数。两次运行的结果多半不一样。模拟每次都分毫不差，真实的容器却要争抢 CPU。连结论都可能与项目的检查不同，因为那些检查会故意延迟 kube-proxy。

    `local/bad-day.sh --help` 会列出其他场景。不妨试试 `dropped-table`，把你的备份恢复到真正的 PostgreSQL 里。
bad-day/figure1.caption:
  source: yef0zd
  linted: tp5v3z
  text: 结论以顾客的实际遭遇为准。
bad-day/figure1.alt:
  source: jeuagy
  linted: uzh1sb
  text: 脚本让顾客持续访问茶叶店，然后删除一个 Pod，统计失败的访问。
bad-day/figure1.lanes.0:
  source: 6ifyii
  linted: 9gruqo
  text: 脚本
bad-day/figure1.lanes.1:
  source: 9xeb58
  linted: 2iirs3
  text: 顾客
bad-day/figure1.lanes.2:
  source: oeylkv
  linted: lnkkwr
  text: 茶叶店
bad-day/figure1.messages.0.label:
  source: 3p9lxb
  linted: irjwwp
  text: 启动
bad-day/figure1.messages.1.label:
  source: ymk8a3
  linted: jy6a7w
  text: 持续访问
bad-day/figure1.messages.2.label:
  source: 4dkd3c
  linted: km5pu6
  text: 删除 web 的一个 Pod
bad-day/figure1.messages.3.label:
  source: tk4uq1
  linted: 2kwabq
  text: 失败的访问
make-it-yours:
  source: cjsdns
  linted: 1gcbbi
  text: |-
    ## 改成你自己的店

    在这里还能做一件模拟中做不到的事：修改程序。编辑 `app/page.html`，然后重新构建。这里能沿用旧标签，只是因为脚本会覆盖每个节点上的镜像。手动触发滚动更新，再刷新页面：

    [[1]]

    如果你有可以推送的 Git 仓库，还可以[把茶叶店交还给 Flux](../guide/real-shop.md#deliver-it-with-flux)。用完后删除集群，订单会随之删除，你的文件则会保留。

    [[2]]
troubleshooting:
  source: pp7krq
  linted: ohcnz0
  text: |-
    ## 故障排查

    | 现象 | 可能的原因 | 处理办法 |
    | --- | --- | --- |
    | kind 上的 Pod 报错 `too many open files` | 四个节点超出了 Linux 的 inotify 限制 | [调高限制](https://kind.sigs.k8s.io/docs/user/known-issues/#pod-errors-due-to-too-many-open-files) |
    | kind 上的 Redis 或附加组件一直处于 `ImagePullBackOff` | 节点连不上它的镜像仓库 | [设置镜像加速器或代理](../guide/real-shop.md#behind-a-mirror-or-a-proxy)，或用 `--no-metrics` 避开 `registry.k8s.io` |
    | kind 拉取不到茶叶店的镜像 | 镜像只在节点上，不在镜像仓库里 | 去掉 `imagePullPolicy: Always` |
    | 茶叶店重定向到 HTTPS 后打不开 | 重定向指向 443 端口，而茶叶店在 30443 | 使用 `local/up.sh` 打印的地址 |
summary:
  source: 6t2en3
  linted: hd692w
  text: |-
    ## 小结

    - 清单可以原样搬到别的集群，但它引用的镜像、Secret 和插件要在那里另行准备。
    - 执行命令之前，先确认它发往哪个集群。
    - 真实环境的时序每次都不同，测试要多跑几遍才可信。
the-end:
  source: jgo4jk
  linted: 3sipoh
  text: |-
    ## 主线到此结束

    你是从一个 Pod 起步的。此后你开了一家茶叶店，在营业时间发布新版本，保住了订单，还带着它挺过了入侵和节点故障。你也跟着一次变更，从 kubectl 经过 etcd，一直走到了 Pod 的网卡，还学会了通过 Git 发布。

    大多数字段你都会忘掉，用 `kubectl explain` 能查到。值得留下的是三个习惯：

    - **改期望状态，而且改在文件里**。与它不符的改动，控制器都会撤销，文件还能让同事审查。
    - **先问走到了哪一步**。Pod、请求和变更都要经过若干阶段，证据就在第一个失败的阶段。
    - **亲手制造故障**。探针、干扰预算和备份管不管用，试过才知道。

    本书其余部分没有固定顺序，按需选读即可：

    | 如果你想 | 接着看 |
    | --- | --- |
    | 独立从头再做一遍 | 选做的[综合实战](./capstone.mdx) |
    | 为值班做准备 | [故障演练](/incidents/)，以及真实发生过的故障 |
    | 考取认证（CKA 或 CKAD） | [模拟考试](/exam/) |
    | 理解或扩展 Kubernetes | [控制平面与节点](./containers.mdx) |
    | 跟踪一个数据包 | [Pod 网络](./network-model.mdx)，然后是 [Service](./pod-to-service.mdx) |
    | 运行自己的集群 | [运维集群](./install.mdx) |
    | 保护集群 | [安全](./secrets.mdx) |
