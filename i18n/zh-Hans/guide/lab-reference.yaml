(top):
  source: ed4fqa
  linted: hymq4l
  text: |-
    # 实验格式参考

    编写步骤见[编写实验](write-a-lab.md)。各字段及其默认值由 JSON Schema 描述，本页只补充其中没有的规则。在文件开头写上 `workbook new` 输出的那行注释，装有 YAML 语言服务器的编辑器就会显示这些说明。网站也提供这些 schema：

    [[1]]

    `text/en.yaml` 的 schema 是 `workbook.lab.v2.text.json`，`cases.yaml` 的是 `workbook.lab.v2.cases.json`。实验文件由 kubectl 的 YAML 解析器读取，所以 `{ }` 或 `[ ]` 中的文本如果含有 `?`，就要加引号。
how-a-lab-is-graded:
  source: klnx9w
  linted: ttgb3l
  text: |-
    ## 实验的评分过程

    1. 启动集群，执行 `setUp` 和 `settle` 中的命令。
    2. 部署答案：对修改后的文件执行 `apply` 命令，或者执行学员自己的命令。如果某条 `apply` 命令失败，本书的实验会把所有检查项判为未通过；自定义实验则仍会运行检查项。只有一个未通过的检查项会引用该错误。
    3. 等待 `settleSeconds` 秒。
    4. **测试运行**（test run）开始。测试持续 `durationSeconds` 秒，其间客户端发送流量，故障陆续发生。如果发生时间不固定，就从同一起点重复多轮，每一轮对应一种**时序**（schedule）。

    使用 `answer: commands` 时，答案是页面上终端的历史命令，或者所提交作业中的 `commands.sh`。运行检查项之前，只读文件会恢复原样。

    `picture`、`views`、`replayPictures`、`foundInCluster`、`replies` 和 `level` 既不改变评分，也不改变锁文件。
images:
  source: xe8je6
  linted: 9glxd8
  text: |-
    ## 镜像

    以下内置镜像适用于大多数实验：

    | 镜像 | 行为 |
    | --- | --- |
    | `nginx`、`httpd` | 在 80 端口提供服务 |
    | `busybox`、`alpine`、`curlimages/curl` | 供客户端使用的 shell |
    | `redis`、`postgres`、`mysql` | 数据库 |
    | `workbook.example/web-app` | 在 8080 端口提供 `/`、`/healthz`、`/ready` 和 `/livez` |

    环境变量可以改变 `web-app` 的行为：`PORT`、`START_SECONDS`（多久后开始监听）、`READY_SECONDS`（多久后 `/livez` 以外的路径返回成功）、`HANG_AFTER_SECONDS`、`EXIT_AFTER_SECONDS`、`LATENCY_MS`、`MEMORY_MB` 和 `DRAIN_SECONDS`（收到 SIGTERM 之后）。全部镜像和变量见代码仓库中的 `engine/node/applications/images`。
checks:
  source: a8x21r
  linted: d3ird7
  text: |-
    ## 检查项

    检查项必须有 `conditions`、[`prediction`](#predictions)、[`scope`](#limit-the-answer) 和 [`code`](#code) 之一。每个条件只检查一件事：

    | 要测试的内容 | 使用的字段 |
    | --- | --- |
    | 对象 | `object`、`objects`、`amount`、`noApiToken` |
    | 命令的结果 | `command` |
    | 请求 | `traffic`、`serves`、`endpoints`、`unexposed`、[`shop`](tea-shop.md#check-its-health-in-a-lab) |
    | 网络 | `connection`、`ping`、`policies` |
    | 学员查看过的内容 | [`read`](#require-a-look) |
    | RBAC 授予的权限 | `permissions` |
    | [其他任何内容](#expressions-about-the-whole-cluster) | `holds` |

    - **`field`** 必须至少对应一个值，而且每个值都要通过测试。等值的数量、带镜像仓库地址的镜像，以及写在 `args` 而非 `command` 中的参数，都算相等。API 会省略许多值为 false 的字段，这类字段要用 CEL 检查。
    - **`matches`** 匹配的是命令去掉首尾空白后的输出和错误信息，与退出码无关。
    - **`fails: true`** 要求命令确实执行了测试。遇到语法错误、未知的参数或资源类型，或者程序、输入文件、Pod 等对象不存在时，条件不成立，除非用 `contains: NotFound` 或在 `cel` 中用 `stderr` 写明预期的就是该错误。单独的 `kubectl get pod web` 可以因 NotFound 而失败。未模拟的命令一律不算。
    - **`cel`** 也必须为真。它使用 Kubernetes 校验规则所用的通用表达式语言（CEL）。读取不存在的字段会导致检查项不通过，所以要写成 `has(object.spec.paused)` 或 `object.spec.?paused.orValue(false)`。表达式可以使用 `object`、`objects`，命令的 `stdout`、`stderr` 和 `exitCode`，或者客户端的 `requests` 和 `failed`。自定义资源的类型写作 `PLURAL.GROUP`。
    - **`after`** 列出要先执行的命令，可以用来测试某种操作的后果，例如 `after: [kubectl rollout restart deployment/web, sleep 40]`。这些命令的退出码会忽略。

    | `when` | 检查项通过时，其条件需满足 |
    | --- | --- |
    | `end`（默认） | 在测试结束时成立 |
    | `always` | 在测试期间始终成立 |
    | `eventually` | 从最后一个故障开始后 `withinSeconds` 秒起，到测试结束一直成立 |
    | `never` | 从未同时全部成立 |

    后三种按模拟时间每秒查看一次集群，所以可能漏掉更短暂的状态。流量则会统计每个请求，不会遗漏。

    在 `lab.yaml` 中写上 `prerequisites: { responds: [endpoints] }` 后，如果 `responds` 未通过，而 `endpoints` 也未通过，前者就会报告为受阻。两边都可以写成 `CHECK:MESSAGE`，表示只针对带有该消息的失败。
expressions-about-the-whole-cluster:
  source: be9f8a
  linted: 7tas0x
  text: |-
    ### 关于整个集群的表达式

    | 变量 | 值 |
    | --- | --- |
    | `cluster.TYPE` | 位于 `default` 中或不属于任何命名空间的某类对象，例如 `cluster.pods` 或 `cluster["tanks.farm.example.com"]` |
    | `ready.APP` | `app` 标签为该值的就绪 Pod 数 |
    | `traffic.CLIENT` | 客户端的请求数 `requests` 和失败数 `failed` |
    | `events` | 跟踪记录。每个事件包含 `id`、起因的 ID `cause`、`reason`、`actor`、时间 `seconds`，所涉对象的 `kind`、`namespace` 和 `name`，请求的 `verb` 和 `user`，以及 `facts`。 |
    | `commands` | 用于 `holds`：答案中的命令，每条都带有 `stdout`、`stderr`、`exitCode`、`requests`、`reads` 和 `line`。`last` 是除 `sleep` 以外的最后一条。 |

    `requests` 是一条命令最近发出的 200 个请求，每个请求带有 `server`（`api` 或 `etcd`）、`verb`、`path`、状态码 `code` 和错误消息 `message`。同一条命令有多种写法，所以应优先使用这些请求，而不是 `line`。本书的实验不得读取 `line`。
require-a-look:
  source: 7xm3sf
  linted: kgpjfy
  text: |-
    ### 要求学员查看

    学员可以输出任意文本，正确的内容也有多种输出方式。所以 `reads` 描述的是数据源必须返回的内容，此时还没有经过任何格式化或管道。只要命令行有输出，这次读取就算数。

    [[1]]

    | `from` | `of` 指定 | `matches` 匹配的内容 |
    | --- | --- | --- |
    | 对象类型 | 对象 | 每个对象的 JSON；如果 kubectl 只输出表格或名称，则只有该行或名称 |
    | `log`、`exec` | Pod；在节点上读取日志时则是该节点 | 日志，或运行时的错误 |
    | `etcd` | 键 | 响应的 JSON |
    | `request` | 发送方的地址 | 每个已到达的请求，格式为 `TCP SENDER > CALLED > RECEIVER`，带端口。命令行不必有输出。 |
    | 绝对路径 | 节点或 Pod | 文件内容，或目录中的名称 |
    | `addresses`、`arp`、`capture`、`conntrack`、`containers`、`fdb`、`iptables`、`processes`、`routes`、`sandboxes`、`sockets`、`sysctl`、`units` | 节点或 Pod | 显示该内容的程序的输出，或 `/proc` 中对应的文件 |

    程序的输出随选项而变，所以对程序应优先用 `while`，而不是 `matches`。一个 ID 下可以列出多种备选方式。在 `checks.ts` 中使用 `labs/checks/reads.ts`。
limit-the-answer:
  source: xpt6s8
  linted: is9upk
  text: |-
    ## 限制答案的范围

    对于初始化时就有的对象，只要 `mayChange` 没有列出，答案最终改动或删除了它就不能通过。新建对象、添加注解以及已经撤销的改动不受此限。`mayChange: anything` 可以取消这项限制。

    [[1]]

    - `File` 涵盖节点上的静态 Pod 清单、kubeconfig、证书、kubelet 配置和开机设置。`Unit` 允许 kubelet 保持停止状态。
    - `mustKeep` 中的字段如果在初始文件中不存在，就不能添加。
    - `mustSurvive` 禁止删除对象，删除后重建也不行。答案执行完后 20 秒内被控制器删除的对象也算在内，实验注入的故障不计。
    - 如果答案授予了 `hostPath`、`privileged` 或 `cluster-admin` 等特权，而这项特权既没有出现在 `start/` 的文件中，也没有列在 `mayUse` 中，同样不能通过。

    这样的答案会丢掉带 `scope: true` 的检查项的分数；有这个检查项时，新增标签也算改动。如果没有这个检查项，其他方面都正确的答案会在最后一个防护检查项上丢分；没有防护检查项，就在最后一个检查项上丢分。以这种方式丢掉 `critical` 检查项时，只有删除对象或授予特权才会连带丢掉其他分数。
replies:
  source: 3anqve
  linted: 5j8sfm
  text: |-
    ## 对操作的回应

    要回应某个特定的错误，请用一个[排在前面、带有自己的 `message` 的条件](write-a-lab.md#write-the-checks)来检测它。也可以在 `diagnoses` 中添加条件：第一个成立的条件会把它的 `message` 交给未通过的 `checks`。它的 `observed` 会成为 `{found}`。检查项自己的消息只应陈述它的条件确实看到的事。

    `replies` 针对的是损害和部分进展：每次操作之后，页面会比较前后两次评分，据此报告这两类情况。

    [[1]]

    - 如果某种损害没有任何条件会报告，就在 `diagnoses` 中添加一个条目，并把它的消息列入 `harms`。
    - 在 `mayBreak` 中，`File` 只能移动。列出的控制平面清单被移走期间，任何检查项都可以失败。
    - 输入的命令如果报了 `expectedErrors` 之外的错误，未通过的报告就会给出警告，除非它是被 `timeout` 结束的，或者就是关卡的 `begin.prompt`。
    - `milestones`（里程碑）在对应的 `check` 未通过时评估。编写它们的文本时，如果 `open` 会泄露原因，就不要写它；如果正确的修复也可能让里程碑不再成立，就不要写 `lost`。

    在本书的实验中，给一个错误[用例](#cases)标上 `move: half-repair`，再给另一个标上 `move: harmful`。
levels:
  source: ndtxc5
  linted: b98apq
  text: |-
    ## 关卡

    `level` 把实验放入[闯关系列](write-a-lab.md#write-a-series)。带有 `finale: true` 的关卡不能有 `controls`、`clicks` 和 `begin.field`。

    `begin` 标出学员从哪里入手。其中的 `prompt` 可以单独使用，也可以与 `field` 或 `line` 同用。终端只会列出 `clicks` 中不含 `<<name>>` 的命令，所以其他命令要写进 `example`。在最后一关中，如果 `example` 的段落数等于步骤数，每个步骤只显示自己的那一段。

    `example` 中每个没有缩进的行连同其下级内容都是一个按钮，点击即可插入到提示符处或文件中；在文件中，它会填入第一个带缩进的空行。在以命令作答的关卡中，终端占据较大的空间，除非该关卡有 `clicks` 而没有 `begin.prompt`。

    在 `text/en.yaml` 中，过关时会显示 `level.learned` 和 `simplified` 的第一条。标题是 `learned` 开头加粗的术语，例如 `**Quorum.** …`，没有的话就用 `terms` 的第一项。检查项的标题会显示为目标。终端也会显示任务和提示，所以拖动和点击只能写在 `level.cue` 中。

    如果 `level.learned` 有好几句，最后一句应该引出下一关，它只显示在通往下一关的按钮上。你自己的系列以一道通用的问题收尾，答案就是这些文字，它不会加入复习。本书中的系列则以该主题的[面试题](/questions/?subjects)收尾。
traffic-and-faults:
  source: zbn964
  linted: ewvauq
  text: |-
    ## 流量与故障

    `traffic` 中的客户端只在测试运行期间发送 HTTP 请求。要统计学员输入命令期间丢失的请求，请改把客户端写在 [`cluster`](#the-cluster) 的 `flows` 下。条件和图示引用它的方式不变。设置 `waitsForBackends` 后，它会等到使用该 `clusterIP` 的 Service 有了第一个 Pod 才发送请求：

    [[1]]

    `faults` 中的每个条目有一个时间和一个动作，例如 `crashNode`、`cut`、`delay`，或不耗时的 [`steps`](#steps)。对于 `container`，`change` 可以是 `hang`、`break`、`close`、`heal`、`oom`、`slow MILLIS` 或 `crash CODE`。

    设置 `jitterSeconds` 后，故障在每轮测试中的发生时间都不同。答案必须通过每一轮，因此无法靠时机凑巧过关。
the-cluster:
  source: 92hzeh
  linted: 8r9df7
  text: |-
    ## 集群

    [[1]]

    使用 [`kubeadm: bare`](kubeadm.md) 时，答案如果要运行 `kubeadm init`，就需要 `mayUse: [hostNetwork, hostPath, privileged, cluster-admin]`，Flannel 还需要 `NET_ADMIN`。

    `etcd: { members: 3, machines: true }` 提供 `etcd-1` 到 `etcd-3` 这几台机器，支持 `ssh`、`systemctl` 和 `iptables`。`lagMillis` 会延迟它们之间的消息，让 `raft` 图能画出这些消息。

    本书的实验可以用 `reducedCluster` 加快评分。这种精简集群不写入心跳和事件，只运行该字段选定的控制器。如果答案用到了解法之外的命令或资源类型，仍会在完整集群中评分。
predictions:
  source: dw57rd
  linted: y3ilis
  text: |-
    ## 预测

    [预测](write-a-lab.md#ask-for-a-prediction)有以下几种类型：

    | `kind` | `answers.yaml` 中的答案 |
    | --- | --- |
    | `choice` | `id` |
    | `many` | `[id, id]` |
    | `number` | `31 s`、`128Mi`、`500m`、`40 %` |
    | `text` | `10.244.1.2` |
    | `order` | `[id, id, id]` |
    | `classes` | `item: class` |
    | `table` | `row: { column: answer }`；全是勾选列时可写 `row: [column]` |

    每答对一个单元格、一项或一对先后关系，都能得到部分分数。只要没有歧义，答案的写法不限：大小写随意，可以用全角字符、弯引号，也可以写选项的显示文字。因此，各选项的显示文字不能相同。
the-right-answer:
  source: se8q8w
  linted: gu23ah
  text: |-
    ### 正确答案

    可以按上表的格式，直接用 `answer` 写出正确答案；正确答案不止一个时，写成列表。也可以在 `runs` 的某次演示中观测出答案，学员答错后会观看这次演示。表格的 `answer` 可以只写没有演示来观测的那些行。
steps:
  source: daxnvg
  linted: 6lbxe3
  text: |-
    ### 步骤

    步骤可以是一条命令、`sleep SECONDS`，或 schema 中描述的映射，例如 `until`、`apply` 或 `stop`。`{ observe: QUESTION, cel }` 用于记录答案，其中布尔值记为 `yes` 或 `no`；`timeUntil` 最多等待八分钟。`faults` 注入 `engine/cluster/faults/fault.ts` 中的故障，例如 `{ kind: crash-host, host: worker-1 }`。

    表达式中可以使用上一条命令的 `stdout`、`stderr` 和 `exitCode`，汇总了所有命令这些结果的 `results`，距上一条命令或上一个故障的秒数 `seconds`，以及[整个集群](#expressions-about-the-whole-cluster)。其中 `events` 从演示开始时算起，`before.TYPE` 是那一刻的对象。

    在任何步骤中，`<<podOf/web>>` 都会替换为演示开始时第一个带 `app: web` 标签的 Pod 的名称，`<<podOf/web/1>>` 是第二个 Pod 的名称，`<<nodeOf/web>>` 是第一个 Pod 所在的节点。在故障的 `steps` 中，则以故障发生的时刻为准。

    在表达式之外，`<<pod/web>>`、`<<service/web>>` 和 `<<node/worker-1>>` 会替换为对象当前的地址。对象不在 `default` 命名空间时，写作 `<<pod/NAMESPACE/NAME>>`。对于网络方面的题目，表达式还可以使用以下变量：

    | 变量 | 值 |
    | --- | --- |
    | `owners` | 每个地址归谁所有，例如 `pod/web` |
    | `packets` | 演示中每个数据包经过的每一步：`at`、`device`、`step`、`decision`、`row`、`kind`、`source`、`destination`，以及两端地址的所有者 `from` 和 `to`。适用时还有 `ttl`、`sourceMac` 和 `destinationMac`。 |
    | `lastPackets` | 同上，但从上一条命令或上一个故障开始时算起 |
repeat-with-each:
  source: bfl7qd
  linted: a5yrwq
  text: |-
    ### 用 `each` 重复

    `each` 可以重复一次演示、一个 `observe` 步骤或一个条件。它可以只列出 ID，也可以给每个 ID 一个值或多个具名的值，分别替换 `<<id>>`、`<<value>>` 和 `<<NAME>>`。只由这样一个名字构成的步骤可以代表一组步骤，这组步骤也可以为空。

    [[1]]
wrong-answers:
  source: uvrrsl
  linted: q0bv1k
  text: |-
    ### 错误答案

    选错选项时使用消息 `CHECK/OPTION`，其他错误答案使用消息 `CHECK`。如果文本文件中两者都没有，就使用通用消息。检查项中的 `diagnoses` 用来列出预料到的错误答案：

    [[1]]

    消息中可以使用 `{row}`、`{column}`、`{answered}`、`{expected}`、`{right}` 和 `{total}`，排序题则使用 `{first}` 和 `{second}`。正确答案只能写在 `expected` 字段中，页面要到第二次尝试时才显示它。
texts:
  source: tq041f
  linted: ws10u7
  text: |-
    ## 文本

    在本书中，`terms` 必须与 `docs/glossary.json` 一致。

    消息的 `happened` 针对条件时可以引用 `{found}`，针对题目时可以引用 `{answered}` 和 `{expected}`。
cases:
  source: szaj6d
  linted: 9mhj51
  text: |-
    ## 用例

    `cases.yaml` 列出 `right`、`harmless`、`wrong` 和 `blind` 几类答案，每个答案都是在解法的基础上稍作修改。

    `edits` 为每个文件或 `commands.sh` 给出一份 diff。每行以 `-`、`+` 或空格开头，各差异块之间用 `@@` 分隔。差异块中删除的行和上下文必须恰好出现一次；只有新增行的差异块会追加到末尾。如果 diff 以上下文行开头，要用 `|2` 代替 `|`。

    自定义实验还可以把完整的答案放在 `alternatives/NAME/` 和 `mistakes/NAME/` 中，格式与 `solution/` 相同。其中可以放一个 `mistake.yaml`，用 `fails: CHECK` 指定检查项。

    对于本书的实验，`verify --mutants` 会逐一改动每道预测题、每个单元格和每对顺序，解法比初始文件多出的每个字段，标签、端口、镜像、选择器，以及每条命令。如果这样生成的答案其实是对的，就在 `survivors` 下说明原因。
evidence:
  source: 6mj7fa
  linted: 7f9s8c
  text: |-
    ### 证据

    演示只能说明答案与模拟器一致，所以本书的每个预测和每道测验题的标准答案，都要另外注明一项佐证。佐证的种类见 Schema。`test/parity/data/keys` 中的 `recording` 必须覆盖该预测的每个单元格。
limits:
  source: mq9bev
  linted: kad6xu
  text: |-
    ## 限制

    | 项目 | 上限 |
    | --- | --- |
    | `lab.yaml` | 100,000 个字符 |
    | 其中的单个列表、单组标签 | 分别为 50 项、100 个标签 |
    | CEL 表达式 | 2,000 个字符，嵌套 32 层 |
    | 展开 `each` 后所有演示的步骤总数 | 2,000 |
    | 工作节点数、etcd 成员数 | 分别为 20、9 |
    | 副本数，以及初始化时的 Pod 数 | 300 |

    自定义实验不能包含符号链接，否则链接指向的文件会一并发给学员。
code:
  source: hakeur
  linted: hvsgch
  text: |-
    ## 代码

    数据表达不了的逻辑，本书的实验可以写在 `checks.ts` 中。如果两个实验需要同一个检查项，就应该把它放进 `labs/format`。下面三个文件为这样一个实验评分：把一个 Pod 换成删除 Pod 后仍能恢复的工作负载。

    [[1]]

    - 检查项由一条规则和包在外面的函数组成，外层函数决定何时调用规则。没有问题时，规则返回 `undefined`，否则返回 `ruleFailure(MESSAGE, FACTS)`。
    - 代码只返回事实，绝不返回英文句子。消息按名字引用事实，如上面的 `{pods}`。事实可以是字符串、数字、列表，或文本文件中的 `phrase`。
    - 检查项是纯函数，不使用时钟、随机数和 I/O。它只能导入 `@workbook/engine`、`labs` 的共用文件和本章的文件。
    - 每条消息都要配一个错误用例，因为只有用例才能证明消息的文本存在；消息名不是检查项的 ID 时，要写明 `message`。
    - 锁定哈希不涵盖代码，所以只要已发布实验的检查项对任何答案的评分有变，就要提高 `version`。

    `labs/checks/temporal.ts` 中的函数决定何时调用规则。`always` 在每次发生故障时、每隔 20 秒以及结束时调用；如果有检查项带 `when`，则每秒调用。规则收到的参数是 `labs/model/lab.ts` 中的 `Evidence`。

    `labs/checks` 中还有共用的规则。准备阶段查看过节点的网络之后，才会跟踪数据包，执行一次 `ping` 就够了。

    回放未通过的检查项时，会显示它通过 `fork.ts` 执行的步骤。如果检查项从同一个 world 分出多个不同的分支、从 `before` 创建分支，或者使用 `unrecorded.ts`，就没有回放。检查项不得用引擎自身的函数推进 world。

    `code` 的其他字段（如 `faults` 和 `runs`）见 `labs/model/lab-code.ts`。各时序之间的差异必须全部来自 `lab.yaml` 中的 `parameters`，因为评分器靠缩减这些参数来找出最简单的失败时序。
grading-on-a-real-cluster:
  source: 6ob6pl
  linted: k5mexa
  text: |-
    ### 在真实集群上评分

    [在真实集群上](real-clients.md#grade-on-a-real-cluster)，只有读取 API 对象的规则才能用于评分。带 `object` 的条件就是这样的规则，其他规则可以用 `onApi` 添加。规则只能拒绝那些在每轮测试中都会失败的答案。任何规则都发现不了的错误用例，要标上 `needsRun: true`。
programs-as-answers:
  source: e2b2lo
  linted: 31288z
  text: |-
    ### 以程序作答

    在实验的终端中执行 `node FILE.ts`，会用[功能受限的解释器](not-simulated.md#nodes-and-the-laptop)运行学员的程序，执行步数、内存和调用深度都有上限。`setTimeout` 和 `setInterval` 可以使用，所有调用都是同步的：

    | 调用 | 作用 |
    | --- | --- |
    | `api.get(path)`、`list`、`create`、`update`、`delete` | 发送请求。状态码为 400 及以上时抛出异常，带有 `code`、`reason` 和 `message`。 |
    | `api.patch(path, change, type)` | 打补丁，类型为 `"merge"`、`"json"` 或 `"strategic"` |
    | `api.apply(path, object, { fieldManager, force })` | Server-Side Apply（由服务端合并清单） |
    | `api.watch(path)`、`api.next(stream, timeoutMillis)` | 前者建立 watch，后者返回下一个事件或 `null` |
    | `sleep(millis)`、`console.log` | 前者按模拟时间等待，后者打印输出 |

    要让多个程序产生竞争，可以在 `faults` 中用故障 `{ kind: "command", line: "node FILE.ts" }` 启动它们。每种时序的延迟不同，交错执行的顺序也就不同。评分要依据最终存在的对象，绝不要依据程序的源代码。
