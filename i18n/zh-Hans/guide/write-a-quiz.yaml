(top):
  source: tdhhkj
  linted: qgvbbl
  text: |-
    # 编写测验

    一份测验由两个文件组成：`quiz.yaml` 存放各题的标准答案和运行过程，`text/en.yaml` 存放文字。学员可以在页面上或 `answers.yaml` 中作答。
a-quiz-for-your-class:
  source: 6j0ge7
  linted: qjkzj1
  text: |-
    ## 为你的班级编写测验

    把下面的文件放进 `labs/basics`。目录名决定了 ID 是 `custom/basics`。一份测验最多 200 道题。

    [[1]]

    第一条命令会执行每个运行过程，并评判每个示例答案。你也可以把 `custom/basics` 写进[作业定义文件](teach-a-class.md)。

    学员只拿到题目，拿不到标准答案和解析，你给出的反馈中也没有。页面和学员自己运行的评分都只记录答案。为全班评分时，会从 `labs/basics` 读取标准答案。

    第一次布置作业时，测验目录里会多出一个随机文件 `salt.txt`。它决定选项字母的顺序，也让学员无法用锁文件验证自己的猜测。**请把它和测验放在一起，不要公开**，因为没有它就无法读取学员的答案。
kinds-of-question:
  source: 2wn010
  linted: co83oj
  text: |-
    ## 题型

    | `kind` | 字段 | 解析 |
    | --- | --- | --- |
    | `single`（默认）、`multiple` | `options`、`right` | 每个选项一条 |
    | `number` | `right`、`unit`，可选 `tolerance` | `right`、`wrong` |
    | `text` | `right`，即可接受文本的列表 | `right`、`wrong` |
    | `order` | `steps`，以及 `before` 中必须保持先后的步骤对 | `right`、`wrong` |
    | `match` | `left`、`options`、`pairs` | `right`、`wrong` |
    | `command`、`fix` | 见[输入的答案](#typed-answers) | `right`、`wrong` |

    `unit` 可以是 `s`、`ms`、`count`、`percent`、`bytes`、`cpu` 或 `number`。

    `vary` 列出每个变量的取值，变量在 `quiz.yaml` 中写作 `<<name>>`，在文字中写作 `{name}`。各列表的第一个值组成第一个变体，依此类推。复习时轮流使用各个变体，`answers.yaml` 则使用第一个。如果标准答案也会变，请改用 `facts` 和 `variants`。
runs:
  source: sa3fyg
  linted: 640c0x
  text: |-
    ## 运行过程

    考查行为的题目要有 `run`，考查判断的题目则不要。其中的列表可以使用实验的各种[步骤](lab-reference.md#steps)，`show` 和 `play` 除外。多道题可以用 YAML 锚点共用这些列表。

    | 字段 | 含义 |
    | --- | --- |
    | `cluster` | [集群](lab-reference.md#the-cluster)，默认有一个工作节点 |
    | `files` | 主目录中的文件，以文件名为键 |
    | `setup` | 隐藏的步骤，其中的命令必须成功 |
    | `given` | 随题目一起显示的情境。`cat NAME.yaml` 会显示为文件。 |
    | `steps` | 作答后播放的证据 |
    | `marks` | 正则表达式，匹配 `steps` 的输出中起决定作用的行。`^` 和 `$` 在每一行都能匹配。 |
    | `picture`、`givenPicture` | 仅限本书：这些步骤的[图示](lab-pictures.md)，以及此前集群的图示。两者都可以设置 `height`。 |

    `given` 或 `steps` 中的故障会显示为一句说明，所以要让学员诊断的故障应放在 `setup` 中。

    运行过程必须用以下三种方式之一证实标准答案：

    - `marks` 是列表时必须全部匹配，且每一项匹配的行都在前一项之后。对于 `number` 或 `text`，最后一个标记的第一个分组就是答案。
    - `marks` 以选项或步骤为键时，匹配上的那些就是答案，按所在行排序。
    - 如果答案只体现在图示中，就用 `observe` 步骤给出。
typed-answers:
  source: gw9r11
  linted: b84ueb
  text: |-
    ## 输入的答案

    `command` 在 `given` 之后执行，模拟时间满两分钟会收到 Ctrl-C。在 `fix` 中，学员会看到有错的文件，以及使用它时 `steps` 的输出，修正后的文件将代替它提交。两种答案之后都会执行 `steps`，如果 `marks` 匹配，且下列各项都成立，答案就正确：

    | 字段 | 含义 |
    | --- | --- |
    | `prints`、`omits` | 命令自身的输出必须匹配或不得匹配的正则表达式。像 `echo` 那样只是原样复述的文本不算。 |
    | `linesMax` | 该输出的最大行数，默认 250。像 `kubectl get all` 这样宽泛的查询最多 30 行。 |
    | `sends` | 命令发出的请求必须匹配的正则表达式。每个请求占一行，例如 `api GET /api/v1/nodes`、`tcp pod/client > service/web:80` 和 `tcp terminal > node/worker-1:30080` |
    | `again` | 执行 `after` 中的隐藏步骤后，把命令再运行一次，输出必须符合该字段自己的 `prints` 和 `omits` |
    | `conditions` | 实验的[条件](lab-reference.md#checks)。`message` 指定一条解析。 |
    | `limits` | 最后才检查的条件。答案违反其中一条时，学员会得知它超出了题目允许的范围。 |
    | `mayCreate` | 答案可以留下哪些类型的新对象，默认不限。设置该字段后，新增标签也需要 `mayChange` 允许。 |
    | `mayChange`、`mustSurvive`、`mustKeep` | 实验的[限制](lab-reference.md#limit-the-answer)。默认只能改动 `fix` 的文件中的对象。`mustKeep` 中单独的路径指其中第一个对象的字段。 |

    命令没有达到要求时，会在 90 秒后再判定一次，除非到那时集群不靠它也能通过。如果修正引入了原文件和第一个正确示例都没有的延迟，例如 Init 容器，也同样处理。严格的时限请写在条件里。

    `right` 和 `wrong` 列出示例答案，即命令行或对文件的替换。学员会看到第一个正确示例，所以其中不能有 `<<podOf/APP>>`，也不能有 `<<pod/web>>` 这样的地址。`diagnoses` 用正则表达式匹配答案或其输出，选出一条解析来代替 `wrong`。`fix` 针对 `files` 中的第一个文件，除非用 `file` 另行指定；`apply` 可以取代 `kubectl apply`。

    请匹配题目所问的值，而不是它的排版，这样 `describe`、YAML 和 JSONPath 都能通过。每项要求都要用学员看不到的第二个样本再测一次，并优先使用针对行为的条件，少用 `mustKeep`。每项限制都要在题目中说明。以下限制适用于所有题目：

    - 修正后的清单必须保留原有的对象类型，以及每个容器的镜像和命令行。探针、`preStop`、`limits` 和 `securityContext` 可以修改，但不能删除。文件只有一个对象时，还必须保留决定其用途的字段，例如 Service 的类型、选择器和端口，或 Deployment 的副本数。要取消其中某项限制，就添加一个违反它的正确示例。
    - 修正两分钟后，Pod 必须就绪且没有重启过，前提是第一个正确示例也能做到。
    - 答案不能新增 `hostPath`、`cluster-admin` 之类的特权，用命令创建的 Pod 除外。
    - 有 `prints` 而没有 `mayChange` 时，命令连控制器管理的 Pod 也不能删除。
    - 用到未模拟功能的答案即使看似有效，也不予判定。它在页面上不算一次尝试，在评分结果中会被标出。如果第一个正确示例也用到同一功能，它仍然可以通过。
a-quiz-in-the-book:
  source: 23j6pr
  linted: 7ognvp
  text: |-
    ## 本书中的测验

    `labs/chapters` 下每章的目录里还有 `misconceptions.yaml`，以及记录每个标准答案[证据](lab-reference.md#evidence)的 `quiz-evidence.json`。题目的 `section` 是答案所在小节的 ID，小节在别的页面时写成 `PAGE#ID`。标准答案由以下三个字段之一来证实：

    - `run` 是上文介绍的脚本。如果只有 `commands` 和 `matches`，就不会显示。
    - `source` 引用一份文档。
    - `experiment` 指定 `experiments.ts` 中的一个函数。如果题目同时带有 `run`，它就是这个运行过程的名称。

    误区的 `counterexample` 填写的就是这样的名称；运行过程没有名称时，写成 `CHAPTER-QUESTION`。如果没有题目使用该函数，`labs/verify/counterexamples.test.ts` 会运行它，并把结果与 `counterexamples.txt` 比较。

    `npm run -s quiz -- cni --update` 会检查 `cni` 一章的测验并记录答案。`--blind` 输出不带答案的题目，`--answers FILE` 则评判文件中每道题的 `right` 和 `wrong` 列表。

    这项检查还会尝试猜题策略，例如总选最长的选项。网站会打乱选项的顺序，所以任何文本都不能提及选项的位置。

    进度按哈希值保存，它涵盖题目及其各个变体的 id、作答形式、事实、选项和标准答案。改动其中任何一项，学习者都要重新作答。要撤下一道题，把它从页面的 `<Quiz only>` 中去掉即可。它会移到实验索引中，并继续留在作业里。
what-counts-as-a-mistake:
  source: 373ipr
  linted: 4u6sc3
  text: |-
    ## 什么算答错

    [输入错误或只读的命令](progress.md#quizzes)在页面上不算一次作答，在 `answers.yaml` 中则不得分。要让这样的答案算作答错，把它列入 `wrong`。对于只读的命令，这只在带有 `prints` 或 `sends` 的题目中有效，此时 `diagnoses` 也有同样的效果。`kubectl get pods -o wide` 这类普通的查看命令始终不算作答。
