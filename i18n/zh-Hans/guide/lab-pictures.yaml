(top):
  source: mnu1gm
  linted: 06guvq
  text: |-
    # 实验的图示

    编辑器旁的**图示**展示学员的集群，并播放每次检查。[`lab.yaml`](lab-reference.md) 中没有 `picture` 和 `views` 的实验，会根据条件自动得到一个图示。要自己选择，请设置 `picture`。`picture: none` 则把空间让给编辑器。终端只会画出 `lanes` 和 `vitals` 的时间线，以及 `journey` 的各跳。

    [[1]]

    选项说明要看什么，以及任务在那里要求什么。每个标记都从集群中读取，每条命令都在集群的副本上运行。名称和标签不会被翻译。
choose-a-drawing:
  source: yd4oej
  linted: enxrn8
  text: |-
    ## 选择图示

    每种图示及其字段见 [schema](lab-reference.md) `workbook.lab.v2.picture.json`。下面这些适合大多数实验：

    | `view` | 展示 |
    | --- | --- |
    | `apps` | 应用及其 Pod，以及属于它们的东西 |
    | `requests` | 每个请求经过 Ingress 或路由、再经过 Service 到达 Pod 的路径 |
    | `trials` | 每个连接或 API 请求是否放行，以及起决定作用的规则 |
    | `probes` | 应用的探针和 Pod 随时间的变化 |
    | `settings`、`volumes` | 容器的环境变量和文件从哪里来 |
    | `privileges` | 容器能访问什么 |
    | `nodes`、`capacity`、`limits`、`autoscaler` | Pod 运行在哪里，请求和使用了多少资源，以及如何扩缩容 |
    | `gitops` | 同一个字段在 Git 和集群中的值 |
    | `packets`、`journey` | 数据包经过哪里，又丢在哪里 |

    其余图示是为书中特定的实验制作的。除了需要代码的 `paging`，这些图你也可以使用。

    `trials` 中有多项出错时，图示会解释失败的检查项所指的那一项，没有指明则解释第一项，所以要按步骤的顺序排列。下例要求前端能访问 API，但不能访问它的指标：

    [[1]]
hide-what-the-learner-must-find:
  source: 6wvvgh
  linted: lx854x
  text: |-
    ## 隐藏需要学习者查明的内容

    如果实验的重点是查明原因，就用 `facts` 列出少数几个会泄露原因的事实。下例中，Service 的选择器没有匹配到 `web` 的 Pod：

    [[1]]

    这些标签会显示为问号，直到任意一条命令读取了 Pod 或 Deployment 并输出 `app=web`，或者学习者打开第三条提示。对这条命令的回应是 `text/en.yaml` 中 `facts.labels` 下的那句话。在关卡中，之后的查看命令不会替换这句回应，直到检查以别的方式失败。

    `hides` 列出图示中要隐藏的位置。不带名称时（例如 `labels`），这一类位置全部隐藏。

    | `view` | 位置 |
    | --- | --- |
    | `apps` | `app APP`、`cause APP`（它的错误）、`owner APP`、`part NAME`（不正确时不画出）、`value NAME`（某一项的值）、`call`、`revision NUMBER` |
    | `requests` | `rules INGRESS`、`class INGRESS`、`service SERVICE`、`labels APP`、`sockets APP`、`policy APP`、`part NAME`、`value NAME` |
    | `trials` | `trial NUMBER`，从 1 开始计数 |
    | `packets` | `call NUMBER`，从 1 开始计数 |

    对于其他图示，写了未知的位置时，错误消息会列出它的所有位置。
drawings-for-levels:
  source: 5pff0m
  linted: 038seu
  text: |-
    ## 关卡所用的图

    下列图示为[关卡](lab-reference.md#levels)的 `controls` 提供拖动手柄，为 `clicks` 提供可点击的对象。示例见 `labs/chapters` 中的各个系列。

    | `view` | 系列 | 拖动手柄 | 可点击的对象 |
    | --- | --- | --- | --- |
    | `switchboard` | `components` |  | `StaticPod`、`Kubelet`、`Proxy`、`Pod`、`Process` |
    | `raft` | `etcd` |  | `Member`、`Cable`、`Question`、`Remove`、`Site`、`Client`、`Read`、`Force` |
    | `bakery` | `pods` | 控件 `port` 和 `start` | `Name`、`Container`、`Wall`、`Directory` |
    | `plugboard` | `cni` |  | `Cable`、`Address`、`Gateway`、`Conflist`、`Plugin`、`File`、`Route`、`NewPod` |
    | `address-map` | `ip-classes` | `drag`（前缀长度） | `Bit` |
    | `loads` | `load-balancing` | 控件 `connections` 和 `replicas` |  |
    | `vitals` | `probes` | `drag.kill`、`drag.period`（存活探针） |  |
    | `lanes` | `termination` | `drag`（SIGTERM）、`dragGrace`（SIGKILL） | |
    | `journey` | `packet` | | `Place`、`Table` |

    以 `drag` 开头的选项用来指定你自己命名的控件。`lanes` 需要 `show: handover` 和实验的 `traffic`，`bakery` 只为所属系列的容器提供目标，`journey` 需要 `map` 和要发送的 `calls`。
