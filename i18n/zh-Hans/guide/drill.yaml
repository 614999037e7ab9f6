meta.description:
  source: nende3
  linted: 0t7wqj
  text: 让你自己的清单、kustomization 或 chart 经历发布和节点故障，每项失败都能得到经过验证的补丁。
(top):
  source: pjgaoq
  linted: lclgrf
  text: |-
    # 演练你的应用

    演练会在模拟集群里运行你的清单，通过各个 Service 发送请求，并统计丢失了多少。可以打开[演练页面](/drill/)（不会上传任何内容），也可以运行命令，读取清单、kustomization、Chart（目录或 `.tgz`）或标准输入：

    [[1]]

    Service 后面的每个 Deployment、StatefulSet 和 DaemonSet 都在各自的集群中接受演练。每项演练包含多次时序不同的测试运行，全部通过才算通过。

    | 演练 | 事件 | 通过条件 |
    | --- | --- | --- |
    | `rollout` | 发布新版本 | 不丢失任何请求 |
    | `bad-release` | 新版本始终不监听端口 | 旧版本继续提供服务 |
    | `drain` | 依次排空每个节点 | 排空能够完成，且不丢失任何请求 |
    | `node-loss` | 一个节点断电 | 始终有副本提供服务，其余副本也能恢复 |
    | `slow-start` | 启动耗时变为三倍 | 不陷入重启循环 |
your-files:
  source: nwf3vp
  linted: w3rgu5
  text: |-
    ## 你的文件

    演练会在每个路径中查找 chart、kustomization 和清单，并用模拟的 Helm 和 Kustomize 渲染。kustomization 在该路径之外读取的文件（例如它的 base）也会读入。任何输入文件都可以是管道，例如 `-f <(sops -d secrets.yaml)`，其中一个还可以是 `-`。

    [对你自己的文件的上限](playground.md#your-own-files)只针对用得到的文件：清单、kustomization 读取的文件，以及 chart 中没有被 `.helmignore` 排除的文件。其他文件无论多大都会跳过。一个目录总共可以有 200,000 个条目，单个对象最大 1 MiB。`kind: List` 可以占满整个文件，由 kustomization 读取时除外。
the-report:
  source: 59ogcm
  linted: sru42f
  text: |-
    ## 报告

    有多个工作负载时，报告以一张表开头。表中的时间表示请求失败持续了多久，`≥` 表示测试运行先结束了。对于排空，这个时间是第一次中断的时长。
in-the-page:
  source: wwtlu3
  linted: q2js57
  text: |-
    ## 在页面中使用

    “**下载这些修改**”把已应用的所有补丁保存为一个文件，可供 `--patch` 读取；“**下载 Kustomize 或 Helm 格式**”则[按源文件的形式](#apply-a-patch-to-your-source)保存。你的文件中如果有[基线](#accept-a-known-failure)，页面会使用它。

    你的文件只留在标签页的内存中，刷新或关闭页面后即消失，也不会写入任何链接。
assumptions:
  source: 4b6kve
  linted: jg271u
  text: |-
    ## 假设

    演练不运行你的代码，所以通过演练并不能证明应用没有问题，只说明清单能保护具有以下行为的应用：

    | 选项 | 默认值 | 含义 |
    | --- | --- | --- |
    | `--start-seconds` | `10` | 从启动到开始监听的时间。此后探测都会成功。 |
    | `--request-millis` | `100` | 每个请求的耗时 |
    | `--on-sigterm` | `drain` | `drain` 拒绝新连接，并处理完已有请求。`close` 还会关闭[长连接](#kept-connections)。`exit` 丢弃已有请求。`ignore` 继续提供服务，直到宽限期结束。 |

    这些假设适用于接收请求的容器，其他容器会立即启动。`--images FILE` 可以为[各个镜像](own-images.md)单独设置：

    [[1]]

    演练还假设容器监听 Service 或探针用到的每个端口。如果 Pod 没有写明其中某个端口，结果旁的假设会提醒你检查该端口。如果探针的命令不可能失败，例如 `check || true`，它就起不到保护作用，也不算健康检查。

    preStop 钩子只有在停止应用之前必定会执行 sleep 时才算数。如果你的应用或它的钩子用其他方式继续服务一段时间，请在工作负载或其 Pod 模板上用注解 `workbook.example/shutdown-delay-seconds: "10"` 声明。

    同一个 Service 后面最多还有三个其他工作负载与被演练的工作负载一起运行，每个最多三个副本。演练假设它们启动和停止时都不丢失请求。

    集群的设定意在暴露弱点：

    - 三个可用区各有一个节点；如果调度规则需要，节点会更多。除一个节点外，其余节点都很忙，所以没有规则要求分散时，两个副本会落在同一个节点上。
    - kube-proxy 最多晚 3 秒得知变化。请求失败后不重试。
    - 排空期间，新 Pod 最多要等 60 秒才能分到节点。
    - 如果某项演练需要在两个节点上使用同一个 ReadWriteOnce 卷，该演练不通过。输入中没有的 PVC，在只有一个副本时视为 ReadWriteOnce，有多个副本时视为可共享。
    - 断电的是副本最多的节点。在 Kubernetes 发现之前，发往该节点的请求都会失败，任何清单都无法避免。对于 StatefulSet 或 DaemonSet，节点会在两分钟后恢复。
kept-connections:
  source: 57s0qs
  linted: 73zbsq
  text: |-
    ### 长连接

    默认情况下，每个请求都新建连接。加上 `--keep-alive`，或在页面上勾选“**客户端使用长连接**”，客户端就会与每个 Pod 保持繁忙的连接。如果其他服务通过 Service 调用你的应用，或者前面是四层负载均衡器，就应开启。如果所有请求都经过自己跟踪端点的 Gateway 或 Ingress 控制器，则不必开启。

    [休眠保护不了这些连接](/life-of-a-pod/termination/#kept-connections)，所以除非程序关闭它们，否则 `rollout` 和 `drain` 都会失败，原因为 `kept-connections`，并且没有补丁：

    | 程序停止时 | `--on-sigterm` | 请求 |
    | --- | --- | --- |
    | 立即退出 | `exit` | 在 SIGTERM 时丢失 |
    | 只停止监听，如 Node.js 的 `server.close()` | `drain` | 在 SIGKILL 时丢失 |
    | 在响应中带上 `Connection: close`，如 nginx 收到 SIGQUIT | `close` | 转到其他 Pod |

    要为这个选项单独保存一份[基线](#accept-a-known-failure)，因为不带它保存基线时，只有它才用到的条目会被删掉。
patches:
  source: o42cz4
  linted: 10y2xa
  text: |-
    ## 补丁

    每项失败都附有原因、讲解该原因的章节，以及重新演练后确认能通过的补丁。去掉后演练仍能通过的修改不会写入补丁。随后，所有补丁会合在一起，用它们涉及的每个工作负载的全部演练再验证一遍；只要有一项结果变差，就不提供这些补丁。

    [[1]]

    补丁中，每个有修改的对象对应一份策略性合并补丁，新增的 PodDisruptionBudget 则完整给出。补丁的注释列出各项修改及其假设。测试同样基于这些假设，所以请逐一核实。

    你的文件不会改动：如果某项输出会覆盖输入，命令会拒绝执行；没有补丁时，也不会写入补丁文件。补丁、报告和回放可以保存在被演练的目录中，之后的演练能识别它们，不会当作清单读取。如果 `--patch` 和 `--save-patch` 指定同一个文件，新的修改会追加到其中。

    页面可以回放每项失败。在命令行中，`--save-replays DIR` 会写出录制文件，供 `workbook replay` 和 `workbook why` 使用。
when-a-patch-is-withheld:
  source: e6u8tl
  linted: knac7e
  text: |-
    ### 何时不提供补丁

    如果清单有以下任何一种迹象，演练就不会建议运行第二个 Pod，即使只是在发布期间。报告会指出是哪种迹象，探针等无害的修改仍会提供。

    - 可写的 PVC、hostPath 或数据卷，StatefulSet，或者 Recreate 策略
    - 数据存储的镜像、端口或设置
    - 会话亲和性，或者既没有健康检查也没有其他服务的地址
    - 没有启用选主的控制器、采集器或定时任务
    - 命令行参数指定的配置文件来自输入中没有的 ConfigMap
    - `hostPort`

    这些迹象可能漏掉内存中的数据，所以如果你更了解情况，请给工作负载或其 Pod 模板加上注解：

    | 注解 | 作用 |
    | --- | --- |
    | `workbook.example/replication: single` | 任何补丁都不会增加第二个 Pod |
    | `workbook.example/replication: safe` | 忽略这些迹象，只能挂接到一个节点的卷除外 |

    补丁不会替换钩子，只会延长仅执行 sleep 的钩子。新增的暂停使用 `sleep` 动作，它需要 Kubernetes 1.30，但不需要 shell。对 HorizontalPodAutoscaler 会提高 `minReplicas`，对 KEDA 不做修改，新增的 PodDisruptionBudget 不会覆盖其他 Pod。

    如果新探针检查的端口只在 Service 中出现，补丁会附带警告。如果该 Service 是 Headless Service（后台任务常常如此），或者 Pod 声明了其他端口，就不提供这个探针。对于从卷中运行的程序，不会新增检查 Service 端口的探针。

    新增的启动探针会复制存活探针，包括它的超时时间。如果存活探针带有命令或请求头，其中可能有机密，新探针就只检查端口。没有持久卷的数据存储不会新增暂停，它的其他补丁会警告：应用后数据会丢失。
apply-a-patch-to-your-source:
  source: 6xjs7q
  linted: hptree
  text: |-
    ### 把补丁应用到源文件

    [[1]]

    `--export-patch` 会用补丁的每种形式重新渲染你的源文件，并写出恰好能得到已验证对象的那一种。它会输出剩余的步骤，并保存到 README 中。目标目录必须是新目录、空目录，或者源文件没有使用的旧导出目录。

    | 源文件 | 形式 |
    | --- | --- |
    | kustomization | 一个组件。如果 overlay 自己的补丁或 `replicas` 会抵消它，补丁就放入最后运行的 `transformers`。 |
    | chart | 经渲染确认能由某个值实现且没有其他影响的修改写入 `values.yaml`，其余修改写成后置渲染器 |
    | 普通清单 | 一个组件，也可以直接复制其中的字段 |

    请传入 `--release`，因为 chart 生成的名称和标签通常包含 Release 名称。后置渲染器需要 sh、awk 和 kubectl，找不到要修改的对象时会报错。它不改动钩子；一旦 chart 自己为同一批 Pod 提供了 PodDisruptionBudget，它就不再添加。

    Helm 4 把它作为插件安装，Helm 3 则直接运行它的脚本。它的名称以补丁和目录的哈希值结尾，所以请使用导出时输出的名称：

    [[2]]

    演练不运行后置渲染器，所以此后请用同样的选项运行 `helm template`，再通过管道传给 `workbook drill -`。
what-is-left-out:
  source: tvqx52
  linted: 5y0vjb
  text: |-
    ## 省略了什么

    报告会列出以下三类内容：

    | 类别 | 示例 |
    | --- | --- |
    | 替代项 | 缺少的 Secret、ConfigMap、各种类和节点标签都假设存在。卷不绑定任何可用区。自动扩缩容保持在最小副本数。 |
    | 已跳过 | 自定义资源、Helm 钩子、webhook、NetworkPolicy、配额、没有 Service 的工作负载、只提供指标的 Service，以及不是清单的文件 |
    | 未演练 | API 服务器拒绝或始终无法就绪的工作负载、没有选中任何对象或没有可用 TCP 端口的 Service、无法渲染的 chart、重复的对象，或者 `--images` 中不匹配任何容器的条目 |

    对象的 API 版本如果已被移除，报告会列出替代它的版本。这样的自动扩缩器或 PodDisruptionBudget 会按当前版本读取，所以演练照常进行。节点容得下任何 Pod，请求超过 8 个 CPU 或 32 GiB 内存的 Pod 会列入替代项。

    每个工作负载最多运行 12 个副本，`maxUnavailable` 等绝对数量会按比例缩小。每个 Service 都会收到请求，请求发往每个容器的一个 TCP 端口，其他端口列入已跳过。如果端口名称表明它用于指标，或者 Service 只有一个端口且名称以 `-metrics` 结尾，就认为它只提供指标。环境变量、命令和卷不会进入模拟集群，所以报告和回放中都不含 Secret 的值。
in-ci:
  source: 0papdz
  linted: vla934
  text: |-
    ## 在 CI 中使用

    下面的 GitHub 工作流会在拉取请求中添加标注，并把报告放到任务页面上。请按照[从 Git URL 安装](install.md#from-a-git-url)中的说明替换 `URL` 和 `COMMIT`。

    [[1]]

    | 退出码 | 含义 |
    | --- | --- |
    | 0 | 全部完成演练并通过，或者已被接受 |
    | 1 | 有演练未通过或有内容无法演练，且未被接受 |
    | 2 | 输入无效，或者其中没有可演练的内容 |
    | 3 | 模拟器出错，或达到了某项上限 |

    只提供指标的 Service 不影响退出码 0，即使没有其他 Service 也是如此。`--workload` 和 `--drill` 可以缩小演练范围。演练会使用所有 CPU 核，每个核需要 1 GiB 内存；无论 `--threads` 是多少，输出都相同。其他选项和报告格式见[命令参考](commands.md#drill)。SARIF 和标注指向工作负载自己的清单或模板。
accept-a-known-failure:
  source: qs46j3
  linted: dc5v7d
  text: |-
    ### 接受已知的失败

    给工作负载加上注解 `workbook.example/accept-DRILL`，值就是理由：

    [[1]]

    也可以把失败列在基线文件中，这同样适合不归你维护的 chart：

    [[2]]

    - 每个条目都需要理由。不带 `--reason` 时，新条目的理由为空，由你填写。
    - `causes` 是可选的。如果条目有这个字段，由其他原因造成的失败就算新的失败，会让任务失败。
    - 演练名称 `not-tried` 用来接受无法演练的内容，例如 `service/legacy`。
    - 要更新基线，请把它同时传给这两个选项。仍然匹配的条目会保留原来的理由。

    每种报告格式都会显示已接受的失败及其理由：SARIF 中是已抑制的提示，GitHub 中是警告，JUnit 中是名称以“（accepted）”结尾的测试。GitHub 的代码扫描会忽略 SARIF 的抑制标记，所以这些告警需要你在那里手动关闭。不匹配任何失败的条目会列在报告中，但不改变退出码。
the-json-report:
  source: 6e2r8n
  linted: rgfdiy
  text: |-
    ### JSON 报告

    它的 schema 名称是 `workbook.drill/v1`。`drills` 的每一项都有 `id`、`workload`、`passed`、`status`、`observed`、`assumptions` 和 `causes`，还可能有 `lostSeconds`、`patch`、`noPatch` 和 `accepted`。[三类省略的内容](#what-is-left-out)分别对应 `standIns`、`skipped` 和 `untried`，`unmatched` 则列出没有接受任何失败的条目。已接受的失败仍会让 `passed` 为假，所以判断是否放行时请使用 `exitCode`。
