(top):
  source: ajqrls
  linted: mwevto
  text: |-
    # 实验的图示

    编辑器旁的图示展示学习者的集群，并播放每次检查。它不改变评分和锁文件。[`lab.yaml`](lab-reference.md) 中没有 `picture` 和 `views` 的实验会根据条件得到图示：

    | 条件 | 图 |
    | --- | --- |
    | `connection`、`ping`、`policies`、`permissions`，或者 `command` 是 `kubectl auth can-i` 或带 `fails` 的写操作 | `trials` |
    | 否则，`endpoints`、`traffic`，或者 `command` 含有 `curl` 或 `wget` | `requests` |
    | 否则，`serves`、`image` 或就绪副本数 | `apps` |

    要自己选择，请设置 `picture`。`picture: none` 则把空间让给编辑器。

    [[1]]

    选项说明要看什么，以及任务在那里要求什么。每个标记都从集群中读取，每条命令都在集群的副本上运行。名称和标签不会被翻译。
applications-and-requests:
  source: fq3jn4
  linted: y96d1o
  text: |-
    ## 应用与请求

    | `view` | 展示 | 字段 |
    | --- | --- | --- |
    | `apps` | 应用及其 Pod，以及属于它们的东西 | `apps`、`call`、`history`、`staysUp`、`owners`、`after` |
    | `requests` | 每个请求经过 Ingress 或路由、再经过 Service 到达 Pod 的路径 | `apps`、`requests`、`traffic`、`maxFailed` |
    | `trials` | 每次尝试一条道路，穿过名为 `gate` 的墙，以及起决定作用的规则 | `trials`、`gate`、`after`、`hiddenUntil` |

    `traffic` 指定实验的一个客户端，它的请求最多允许失败 `maxFailed` 个。如果某个条件在执行完 `after` 中的命令（例如一次滚动更新）和 `sleep` 之后不成立，`requests` 会画出这些命令的效果。用来重复这些命令的选项 `rehearsals` 已弃用。

    **应用**用 `name` 指定一个工作负载或 Pod，其 Pod 必须就绪。它可以有 `namespace`，任务要求的 `replicas`、`image` 和 `labels`，或者 `absent: true`。它的 `parts` 是各项设置，或者它需要或产生的东西：

    | 字段 | 含义 |
    | --- | --- |
    | `kind` | 图标：`variable`、`secret`、`account`、`memory`、`page`、`file`、`server`、`database`、`chart`、`lock`、`probe` 或 `timer` |
    | `name` | 标题 |
    | `command` | 输出它的值。没有命令的 `page` 会向 Pod 请求页面。 |
    | `wanted`、`matches` | 任务要求的值，或者该值的模式。两者都没有时，不判断对错。 |

    [[1]]

    在 `apps` 中，`call` 是第一个应用发给第二个应用的请求，`history` 是一条输出每个修订版本的编号和版本的命令，`staysUp` 显示运行中的 Pod 数量随时间的变化。`owners` 显示每个应用由 Flux、Helm 还是 HPA 管理。

    在 `requests` 中，每个**请求**都有一条含 `curl` 或 `wget` 的 `command`，或者只有 `service`。带有 `Host` 头或 `--resolve` 时，它会经过 Ingress 控制器。`to` 是它必须到达的应用，或者是百分比，例如 `{ stable: 75, canary: 25 }`。和尝试一样，它还可以有 `matches`、`fails`、`label`、`after` 和 `spare`。如果有 NetworkPolicy 保护某个应用，完成后的图示会显示第一个必须失败的请求，即使它是备用的。

    一次**尝试**包含 `connection`、`ping`、`policies`、`permissions` 和 `serves` 这些条件之一，或者下表前两个字段之一。

    | 字段 | 含义 |
    | --- | --- |
    | `request` | 一条 kubectl 命令，只要 API 服务器不拒绝就算通过 |
    | `command` | 一条命令，输出符合 `matches` 就算通过。没有该字段时，执行成功就算通过。 |
    | `fails` | 任务要求它被拦截 |
    | `after` | 在它之前运行的命令 |
    | `spare` | 只有它出错而排在它前面的尝试都正确时才画出 |
    | `why` | 一条命令，检查失败且这次尝试出错时，用它的输出说明原因 |
    | `from`、`to`、`label`、`gate`、`portName` | 图中的名称 |

    在出错的尝试中，图示解释未通过的检查所指的那一个；如果没有，就解释第一个，所以要按步骤的顺序排列。下例要求前端能访问 API，但不能访问它的指标：

    [[2]]

    如果尝试的结果会泄露预测题的答案，请把 `hiddenUntil` 设为一条命令，它在可以显示结果时才执行成功。
hide-what-the-learner-must-find:
  source: 1wi96j
  linted: cd4lm4
  text: |-
    ## 隐藏需要学习者查明的内容

    如果实验的重点是查明原因，就用 `facts` 列出少数几个会泄露原因的事实。下例中，Service 的选择器没有匹配到 `web` 的 Pod：

    [[1]]

    这些标签会显示为问号，直到任意一条命令读取了 Pod 或 Deployment 并输出 `app=web`，或者学习者打开第三条提示。对这条命令的回应是 `text/en.yaml` 中 `facts.labels` 下的那句话。

    | 字段 | 含义 |
    | --- | --- |
    | `source` | 命令必须读取过的内容：一种资源、`log`、`exec`、`etcd`、节点名称或笔记本电脑上的文件。写成列表时，满足其一即可。 |
    | `value` | 命令必须输出的内容；写成列表时，满足其一即可。`app=web` 也能匹配 YAML 和 JSON，`*` 代表一行之内的任意文本。 |
    | `lacks` | 用于缺失的东西，例如一条路由：输出中不得出现的内容 |
    | `look` | 问号给出的命令。一旦它不再输出 `value`，这个事实就不再生效；设置了 `lacks` 时，则是在它输出该内容之后。 |
    | `hides` | 图示中的位置。不带名称时（例如 `labels`），这一类位置全部隐藏。 |

    | `view` | 位置 |
    | --- | --- |
    | `apps` | `app APP`、`cause APP`（它的错误）、`owner APP`、`part NAME`（不正确时不画出）、`value NAME`（某一项的值）、`call`、`revision NUMBER` |
    | `requests` | `rules INGRESS`、`class INGRESS`、`service SERVICE`、`labels APP`、`sockets APP`、`policy APP`、`part NAME`、`value NAME` |
    | `trials` | `trial NUMBER`，从 1 开始计数 |
    | `packets` | `call NUMBER`，从 1 开始计数 |

    对于其他图示，写了未知的位置时，错误消息会列出它的所有位置。选项 `diagnosis`、`look`、`otherLooks`、`findings`、`isHidden` 和 `hiddenAtFirst` 已弃用，只对没有 `facts` 的图示生效。
pods-data-and-time:
  source: kz641n
  linted: a7fvmo
  text: |-
    ## Pod、数据与时间

    `probes` 展示应用的探针和 Pod 随时间的变化：

    [[1]]

    `settings` 展示容器的变量或页面来自哪里：

    [[2]]

    `volumes` 展示一个文件如何经由 Pod 和 PVC 到达卷：

    [[3]]

    `privileges` 展示容器能访问什么：

    [[4]]

    `autoscaler` 将 HPA 的指标、设置和 Pod 与任务要求对比：

    [[5]]

    `gitops` 展示一个字段在 Git 和集群中的值，以及 Flux 的每次运行：

    [[6]]
nodes-and-the-network:
  source: yi71ll
  linted: kep3p7
  text: |-
    ## 节点与网络

    `nodes` 展示节点及其 Pod、污点、标签、预算和磁盘：

    [[1]]

    `capacity` 展示占用前两个节点的资源请求，以及等待中的 Pod：

    [[2]]

    `limits` 展示 Pod 的内存用量与其请求和限制的对比：

    [[3]]

    `packets` 展示 Pod、节点或网络命名空间（`NODE:NAME`）之间最多五个数据包，以及各自在哪里丢失：

    [[4]]
the-figures-drawings:
  source: 48j7t0
  linted: 6e2kl1
  text: |-
    ## 插图所用的图

    `replayPictures` 接受的任何图也可以连同其选项用作 `view`。例如，`journey` 跟踪最近一个请求及其响应：

    [[1]]

    设置 `checksOnly: true` 后，实验打开时显示它的第一个视图，图示只用于检查。
drawings-for-levels:
  source: wdeoiu
  linted: seukma
  text: |-
    ## 关卡所用的图

    下列图为[关卡](lab-reference.md#levels)的 `controls` 提供拖动手柄，为 `clicks` 提供可点击的部件。示例见 `labs/chapters` 中的各个系列。

    | `view` | 系列 | 拖动手柄 | 可点击的部件 |
    | --- | --- | --- | --- |
    | `switchboard` | `components` | | `StaticPod`、`Kubelet`、`Proxy`、`Pod`、`Process` |
    | `raft` | `etcd` | | `Member`、`Cable`、`Question`、`Remove`、`Site`、`Client`、`Read`、`Force` |
    | `bakery` | `pods` | 控件 `port` 和 `start` | `Name`、`Container`、`Wall`、`Directory` |
    | `plugboard` | `cni` | | `Cable`、`Address`、`Gateway`、`Conflist`、`Plugin`、`File`、`Route`、`NewPod` |
    | `address-map` | `ip-classes` | `drag`（前缀长度） | `Bit` |
    | `loads` | `load-balancing` | 控件 `connections` 和 `replicas` | |
    | `vitals` | `probes` | `drag.kill`、`drag.period`（存活探针） | |
    | `lanes` | `termination` | `drag`（SIGTERM）、`dragGrace`（SIGKILL） | |

    以 `drag` 开头的选项用来指定你自己命名的控件。`lanes` 需要 `show: handover` 和实验的 `traffic`，`bakery` 需要所属系列的那些容器。
more-fields-and-drawings:
  source: bgsdd9
  linted: qnaajp
  text: |-
    ## 更多字段和图

    每个字段的类型和含义见 [schema](lab-reference.md) 文件 `workbook.lab.v2.picture.json`。其中还列出了为本书特定实验制作的图。除了需要代码的 `paging`，这些图你也可以使用。[茶叶店](tea-shop.md#draw-it-in-a-lab)有自己的图。
