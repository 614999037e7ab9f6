meta.description:
  source: nende3
  linted: 0t7wqj
  text: 让你自己的清单、kustomization 或 chart 经历发布和节点故障，每项失败都能得到经过验证的补丁。
(top):
  source: oph5dd
  linted: 2pjdk2
  text: |-
    # 演练你的应用

    演练会在模拟集群里运行你的清单，通过各个 Service 发送请求，并统计丢失了多少。可以打开[演练页面](/drill/)（不会上传任何内容），也可以运行命令：

    [[1]]

    Service 后面的 Deployment、StatefulSet 和 DaemonSet 会逐个接受演练。每项演练包含多次时序不同的测试运行，全部通过才算通过。

    | 演练 | 事件 | 通过条件 |
    | --- | --- | --- |
    | `rollout` | 发布新版本 | 不丢失任何请求 |
    | `bad-release` | 新版本始终不监听端口 | 旧版本继续提供服务 |
    | `drain` | 依次排空每个节点 | 排空能够完成，且不丢失任何请求 |
    | `node-loss` | 一个节点断电 | 始终有副本提供服务，其余副本也能恢复 |
    | `slow-start` | 启动耗时变为三倍 | 不陷入重启循环 |
in-the-page:
  source: 6i7wkv
  linted: gagjzl
  text: |-
    ## 在页面中使用

    把清单、目录、zip 文件或 chart 压缩包拖到页面的任意位置，也可以用按钮选择，或者粘贴 YAML。[练习场的规则和上限](playground.md#your-own-files)同样适用。对于 chart，可以勾选它的 values 文件，也可以添加你自己的。如果有多个 chart 或 overlay，可以在“**演练范围**”中选择一个。

    点击一项结果，可以查看它的回放、原因和补丁。“**应用补丁**”会重新运行所有演练，并对比播放同一次测试运行在修复前后的情况。“**下载这些修改**”把已应用的所有补丁保存为一个文件，可供 `--patch` 读取。

    结果旁边的控件用来设置假设，既可以针对所有镜像，也可以针对单个镜像。你的文件只留在标签页的内存中，刷新或关闭页面后即消失，也不会写入任何链接。
assumptions:
  source: k65shw
  linted: ozm5g8
  text: |-
    ## 假设

    演练不运行你的代码，所以通过演练并不能证明应用没有问题，只说明清单能保护具有以下行为的应用：

    | 选项 | 默认值 | 含义 |
    | --- | --- | --- |
    | `--start-seconds` | `10` | 从启动到开始监听的时间。此后探测都会成功。 |
    | `--request-millis` | `100` | 每个请求的耗时 |
    | `--on-sigterm` | `drain` | `drain` 拒绝新请求，并处理完已有请求。`exit` 丢弃已有请求。`ignore` 继续提供服务，直到宽限期结束。 |

    这些假设适用于接收请求的容器，其他容器会立即启动。`--images FILE` 可以为[各个镜像](own-images.md)单独设置：

    [[1]]

    演练还假设容器监听 Service 或探针用到的每个端口。如果 Pod 只写明了其他端口，结果旁的假设会提醒你检查该端口。

    集群的设定意在暴露弱点：

    - 三个可用区各有一个节点；如果调度规则需要，节点会更多。除一个节点外，其余节点都很忙，所以没有规则要求分散时，两个副本会落在同一个节点上。
    - kube-proxy 最多晚 3 秒得知变化。每个请求都新建连接，失败后不重试。
    - 排空期间，新 Pod 最多要等 60 秒才能分到节点。
    - 断电的是副本最多的节点。在 Kubernetes 发现之前，发往该节点的请求都会失败，任何清单都无法避免。对于 StatefulSet 或 DaemonSet，节点会在两分钟后恢复。
patches:
  source: 0ac04o
  linted: t02t1n
  text: |-
    ## 补丁

    每项失败都附有原因、讲解该原因的章节，以及重新演练后确认能通过的补丁。去掉后演练仍能通过的修改不会写入补丁。如果修改清单不安全或不起作用，报告会如实说明。例如，演练会根据镜像名称识别 PostgreSQL、Redis 等常见的数据存储，不会建议为它们再运行一个 Pod。

    [[1]]

    补丁中，每个有修改的对象对应一份策略性合并补丁，新增的 PodDisruptionBudget 则完整给出。补丁的注释列出各项修改及其注意事项。把其中的字段复制到你的清单或 chart 的 values 中即可。

    你的文件不会改动：如果某项输出会覆盖输入，命令会拒绝执行；没有补丁时，也不会写入补丁文件。补丁、报告和回放可以保存在被演练的目录中，之后的演练能识别它们，不会当作清单读取。如果 `--patch` 和 `--save-patch` 指定同一个文件，新的修改会追加到其中。

    页面可以回放每项失败。在命令行中，`--save-replays DIR` 会写出录制文件，供 `workbook replay` 和 `workbook why` 使用。
what-is-left-out:
  source: d8st3k
  linted: 26ypm2
  text: |-
    ## 省略了什么

    报告会列出以下三类内容：

    | 类别 | 示例 |
    | --- | --- |
    | 替代项 | 缺少的 Secret、ConfigMap、各种类和节点标签都假设存在。卷在所有节点上都可用。自动扩缩容保持在最小副本数。 |
    | 已跳过 | 自定义资源、Helm 钩子、webhook、NetworkPolicy、配额、没有 Service 的工作负载，以及不是清单的文件 |
    | 未演练 | API 服务器拒绝或始终无法就绪的工作负载、没有选中任何对象的 Service、无法渲染的 chart，或者重复的对象 |

    对象的 API 版本如果已被移除，报告会列出替代它的版本。这样的自动扩缩器或 PodDisruptionBudget 会按当前版本读取，所以演练照常进行。节点容得下任何 Pod，请求超过 8 个 CPU 或 32 GiB 内存的 Pod 会列入替代项。

    每个工作负载最多运行 12 个副本。请求只发往每个容器的一个 TCP 端口，没有其他端口时才使用指标端口。环境变量、命令和卷不会进入模拟集群，所以报告和回放中都不含 Secret 的值。
in-ci:
  source: m0x2vt
  linted: mvmd8d
  text: |-
    ## 在 CI 中使用

    [[1]]

    | 退出码 | 含义 |
    | --- | --- |
    | 0 | 全部完成演练并通过 |
    | 1 | 有演练未通过，或者有内容无法演练 |
    | 2 | 输入无效，或者其中没有可演练的内容 |
    | 3 | 模拟器出错，或达到了某项上限 |

    `--workload` 和 `--drill` 可以缩小演练范围。其他选项和报告格式见[命令参考](commands.md#drill)。

    JSON 报告的 schema 名称是 `workbook.drill/v1`。`drills` 的每一项都有 `id`、`workload`、`passed`、`status`、`observed`、`assumptions` 和 `causes`，有补丁时还有 `patch`。上述三类内容分别对应 `standIns`、`skipped` 和 `untried`。
