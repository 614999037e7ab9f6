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
  source: tpxsce
  linted: xlq44o
  text: |-
    ## 应用与请求

    | `view` | 展示 | 字段 |
    | --- | --- | --- |
    | `apps` | 应用及其 Pod，以及属于它们的东西 | `apps`、`call`、`history`、`staysUp`、`after`、`diagnosis` |
    | `requests` | 每个请求经过 Ingress 或路由、再经过 Service 到达 Pod 的路径 | `apps`、`requests`、`traffic`、`maxFailed`、`diagnosis`、`rehearsals` |
    | `trials` | 每次尝试一条道路，穿过名为 `gate` 的墙，以及起决定作用的规则 | `trials`、`gate`、`after`、`hiddenUntil`、`diagnosis` |
    | `webhooks` | 经过各个验证性 webhook 的请求 | `requests`，每项包含 `command`、`namespace` 和 `label`；`diagnosis` |
    | `lookups` | Pod 为每个名称发出的 DNS 查询 | `pod`、`namespace`、`names`，每项包含 `name` 和 `maxQueries` |
    | `overload` | 一个应用，以及它所依赖的服务器的内存 | `app`、`server`、`optional`、`parts`、`traffic`、`maxFailed`、`diagnosis` |
    | `shares` | 一个连接上的请求到达了哪些 Pod | `command`、`service`、`app`、`proxy`、`thenAfter` |

    设置 `diagnosis: true` 后，实时图示只显示现象，检查时才显示细节。`traffic` 指定实验的一个客户端，它的请求最多允许失败 `maxFailed` 个。`rehearsals` 是若干组命令，例如一次滚动更新；如果未通过的检查看不出问题，图示就会试着运行它们。

    **应用**用 `name` 指定一个工作负载或 Pod，其 Pod 必须就绪。它可以有 `namespace`，任务要求的 `replicas`、`image` 和 `labels`，或者 `absent: true`。设置 `diagnosis: true` 后，图示 `apps` 在检查之前不画出它。它的 `parts` 是各项设置，或者它需要或产生的东西：

    | 字段 | 含义 |
    | --- | --- |
    | `kind` | 图标：`variable`、`secret`、`account`、`memory`、`page`、`file`、`server`、`database`、`chart`、`lock`、`probe` 或 `timer` |
    | `name` | 标题 |
    | `command` | 输出它的值。没有命令的 `page` 会向 Pod 请求页面。 |
    | `wanted`、`matches` | 任务要求的值，或者该值的模式。两者都没有时，不判断对错。 |
    | `diagnosis` | 只要它不正确，就只在检查时画出 |

    在 `apps` 中，`call` 是第一个应用发给第二个应用的请求，`history` 是一条输出每个修订版本的编号和版本的命令，`staysUp` 显示运行中的 Pod 数量随时间的变化。

    在 `requests` 中，每个**请求**都有一条含 `curl` 或 `wget` 的 `command`，或者只有 `service`。带有 `Host` 头或 `--resolve` 时，它会经过 Ingress 控制器。`to` 是它必须到达的应用，或者是百分比，例如 `{ stable: 75, canary: 25 }`。和尝试一样，它还可以有 `matches`、`fails`、`label`、`after` 和 `spare`。

    一次**尝试**包含 `connection`、`ping`、`policies`、`permissions` 和 `serves` 这些条件之一，或者下表前两个字段之一。

    | 字段 | 含义 |
    | --- | --- |
    | `request` | 一条 kubectl 命令，只要 API 服务器不拒绝就算通过 |
    | `command` | 一条命令，输出符合 `matches` 就算通过。没有该字段时，执行成功就算通过。 |
    | `fails` | 任务要求它被拦截 |
    | `after` | 在它之前运行的命令 |
    | `spare` | 只有它出错而其他尝试都正确时才画出 |
    | `why` | 一条命令，检查失败且这次尝试出错时，用它的输出说明原因 |
    | `from`、`to`、`label`、`gate`、`portName` | 图中的名称 |

    下例要求前端能访问 API，但不能访问它的指标：

    [[1]]

    如果尝试的结果会泄露预测题的答案，请把 `hiddenUntil` 设为一条命令，它在可以显示结果时才执行成功。
pods-data-and-time:
  source: ps8tyh
  linted: uyvtsw
  text: |-
    ## Pod、数据与时间

    这些图各自针对一类任务，所以请从示例的 `picture` 改起，它在 `labs/chapters/EXAMPLE/lab.yaml` 中。每个字段的类型和含义见 [schema](lab-reference.md) 文件 `workbook.lab.v2.picture.json`。

    [[1]]

    | `view` | 展示 | 示例 |
    | --- | --- | --- |
    | `sockets` | Pod 的端口，以及它的容器、探针和 Service | `pods/two-servers-one-port` |
    | `settings` | 变量或页面来自哪里 | `configuration/mount-a-page` |
    | `privileges` | 容器能接触到什么 | `access/harden-a-pod` |
    | `probes` | 探针和 Pod 随时间的变化 | `probes/slow-starter` |
    | `shutdown` | SIGTERM 的传递路径，以及到退出为止的时间 | `termination/deaf-pid-one` |
    | `rollout` | 新旧 Pod 何时收到请求，何时在监听 | `termination/zero-lost-requests` |
    | `schedule` | CronJob 的各次运行 | `jobs/overlapping-backups` |
    | `sidecars` | Job 的容器及其文件 | `jobs/before-and-beside` |
    | `autoscaler` | HPA 的指标、设置和 Pod | `autoscaling/ready-for-noon` |
    | `reconcile` | 学习者的控制器，以及期望的和实际的 Pod | `controllers/loop-that-stops` |
    | `gitops` | 一个字段在 Git 和集群中的值，以及 Flux 的每次运行 | `delivery/resume-safely` |
    | `latency` | 一个请求在每个服务上花费的时间 | `monitoring/the-slow-tier` |
    | `queries` | PromQL 结果与真实速率的对比 | `monitoring/first-queries` |
    | `paging` | 告警在各个测试日的表现 | `monitoring/write-the-alert` |
    | `shop` | [茶叶店](tea-shop.md#draw-it-in-a-lab)，以及它在故障场景中的表现 | `project/release` |
    | `layers` | 镜像的层及其文件 | `images/leave-the-key-behind` |
    | `delivery` | 构建、推送、拉取和最终的页面 | `images/first-image` |
    | `pulls` | 镜像仓库凭据的传递路径 | `images/pull-secret` |
    | `builds` | 每个 Pod 运行的是哪次构建 | `images/one-tag-two-builds` |
    | `volumes` | 一个文件，以及它的 Pod、PVC 和卷 | `storage/rescue-the-data` |
    | `provisioning` | StorageClass 创建的卷 | `storage/write-a-class` |
    | `protection` | 不允许某个用户删除的命名空间 | `outages/campus-day-before` |
    | `encryption` | API 服务器的密钥，以及 etcd 中的 Secret | `secrets/half-a-rotation` |
    | `audit` | 对每个请求起决定作用的审计规则 | `audit/write-a-policy` |
    | `upgrade` | kubeadm 知道的 API 服务器设置 | `secrets/survive-the-upgrade` |

    `paging` 需要代码，所以只有本书的实验能用。
nodes-and-the-network:
  source: 01xz4u
  linted: mntd6t
  text: |-
    ## 节点与网络

    下面的图示显示 `worker-1` 是否已排空，以及其间 `search` 是否始终有 Pod 在运行：

    [[1]]

    | `view` | 展示 | 示例 |
    | --- | --- | --- |
    | `nodes` | 节点及其 Pod、污点、标签、预算和磁盘 | `maintenance/stuck-drain` |
    | `capacity` | 占满前两个节点的资源请求、等待中的 Pod 及其优先级 | `resources/room-for-three` |
    | `limits` | Pod 的内存用量与其请求和限制的对比 | `resources/the-wrong-victim` |
    | `ranking` | 调度器对一个 Pod 的过滤和打分 | `scheduler/score-table` |
    | `components` | Deployment 在控制器管理器、调度器和 kubelet 之间走到了哪一步 | `components/find-the-missing-step` |
    | `quorum` | etcd 的成员、它们的投票和一次写入 | `etcd/no-failure-to-spare` |
    | `expiry` | 磁盘上和组件中的证书还有多久到期 | `certificates/a-year-passes` |
    | `machine` | 机器要成为节点需要什么，以及重启前后的状态 | `install/prepare-a-machine` |
    | `versions` | 清单中哪些对象是 API 服务器支持的 | `releases/removed-apis` |
    | `pool` | 最多 16 个 Pod CIDR、Pod 地址或负载均衡器地址，以及各自的持有者 | `cni/pool-empty` |
    | `subnets` | 在路由器的两条链路之间划分的地址块 | `ip-classes/split-a-block` |
    | `flannel` | 两个节点上的 Flannel，从它的 ConfigMap 到一次 ping | `cni/install-flannel` |
    | `packets` | Pod 之间最多五个数据包，以及各自在哪里丢失 | `pod-to-pod-cross-node/one-way` |
    | `mtu` | 两个 Pod 及其间隧道的 MTU | `pod-to-pod-cross-node/large-responses-hang` |
the-figures-drawings:
  source: ld59a2
  linted: qsj1oq
  text: |-
    ## 插图所用的图

    `replayPictures` 接受的任何图也可以连同其选项用作 `view`。设置 `checksOnly: true` 后，实验打开时显示它的第一个视图，图示只用于检查。
