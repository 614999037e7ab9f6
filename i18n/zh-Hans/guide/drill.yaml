meta.description:
  source: nende3
  linted: 0t7wqj
  text: 让你自己的清单、kustomization 或 chart 经历发布和节点故障，每项失败都能得到经过验证的补丁。
(top):
  source: 5d18ma
  linted: 0iujgh
  text: |-
    # 演练你的应用

    **演练**会在模拟集群中运行你的清单，通过每个 Service 发送请求，并统计丢失的请求。可以打开[演练页面](/drill/)（不会上传任何内容），也可以运行命令，读取清单、kustomization、Chart（目录或 `.tgz`）或标准输入：

    [[1]]

    Service 后面的每个 Deployment、StatefulSet 和 DaemonSet 都在各自的集群中接受演练。每种事件都会按几种不同的时机测试，全部通过才算通过。

    | ID | 事件 | 通过条件 |
    | --- | --- | --- |
    | `rollout` | 发布新版本 | 不丢失任何请求 |
    | `bad-release` | 新版本始终不监听端口 | 旧版本继续提供服务 |
    | `drain` | 依次排空每个节点 | 排空能够完成，且不丢失任何请求 |
    | `node-loss` | 一个节点断电 | 始终有副本提供服务，其余副本也能恢复 |
    | `slow-start` | 启动耗时变为三倍 | 不陷入重启循环 |
contradictions:
  source: 7gilnd
  linted: gc4eth
  text: |-
    ## 相互矛盾的对象

    如果你提供的对象相互矛盾，演练同样会失败：

    - Pod 需要某个键，而它的 ConfigMap 或 Secret 中没有，且该引用不是可选的。
    - Ingress 或 Gateway API 的路由指定了 Service 没有的端口。
    - Service 或探针指定了任何容器都没有的端口。对于端口号，只有当容器声明了其他端口、Service 不指向其中任何一个，而且探针、变量和参数都没有提到它时，才算失败。
    - HorizontalPodAutoscaler 按利用率扩缩容，但某个容器没有资源请求，LimitRange 也没有为它提供。

    输入中缺少的对象，例如 Secret 或 Ingress 指向的 Service，会假设存在，并列在结论旁边。那里还会列出几种不会导致失败的警告：引用的名称与你提供的某个对象相近却不相同，用到了 Pod 没有声明的端口，以及在使用自动伸缩器的同时设置了 `replicas`。
your-files:
  source: xrgi7q
  linted: h3f9k3
  text: |-
    ## 你的文件

    只要标签页不关闭，页面就会保留你的文件、补丁和假设，上限约为 2 MB，超出时会给出提示。它们不属于学习进度，也不会随进度导出。浏览器可以恢复已关闭的标签页，所以在公用电脑上，请点击“**移除我的文件**”，或进度页面上的“**全部删除**”。

    kustomization 在该路径之外读取的文件（例如它的 base）也会读入。任何输入文件都可以是管道，例如 `-f <(sops -d secrets.yaml)`，其中一个还可以是 `-`。

    [对你自己的文件的上限](playground.md#your-own-files)只针对用得到的文件：清单、kustomization 读取的文件，以及 chart 中没有被 `.helmignore` 排除的文件。其他文件无论多大都会跳过。一个目录总共可以有 200,000 个条目，单个对象最大 1 MiB。
assumptions:
  source: 9lngvs
  linted: exx8dm
  text: |-
    ## 假设

    演练不运行你的代码。通过演练只能说明：如果应用的行为与报告所述一致，这些清单就能保护它。默认假设应用 10 秒后开始监听，每个请求耗时 100 毫秒，收到 SIGTERM 后会处理完已有的请求。`workbook drill --help` 列出了修改这些假设的参数。

    这些假设适用于接收请求的容器，其他容器会立即启动。`--images FILE` 可以为[各个镜像](own-images.md)单独设置：

    [[1]]

    演练还假设容器监听 Service 或探针用到的每个端口。如果探针的命令不可能失败，例如 `check || true`，它就起不到保护作用，也不算健康检查。

    preStop 钩子只有在停止应用之前必定会执行 sleep 时才算数。如果你的应用或它的钩子用其他方式继续服务一段时间，请在工作负载或其 Pod 模板上用注解 `workbook.example/shutdown-delay-seconds: "10"` 声明。

    同一个 Service 后面最多还有三个其他工作负载与被演练的工作负载一起运行，每个最多三个副本。

    集群的设定意在暴露弱点：

    - 三个可用区各有一个节点；如果调度规则需要，节点会更多。除一个节点外，其余节点都很忙，所以没有规则要求分散时，两个副本会落在同一个节点上。
    - kube-proxy 最多晚 3 秒得知变化。请求失败后不重试。
    - 排空期间，新 Pod 最多要等 60 秒才能分到节点。
    - 工作负载如果需要在两个节点上同时使用一个 ReadWriteOnce 卷，就无法通过。输入中没有的 PVC，在只有一个副本时视为 ReadWriteOnce，有多个副本时视为可共享。
    - 断电的是副本最多的节点。在 Kubernetes 发现之前，发往该节点的请求都会失败，任何清单都无法避免。对于 StatefulSet 或 DaemonSet，节点会在两分钟后恢复。
autoscalers:
  source: 3f5ohr
  linted: tmqdd3
  text: |-
    ### 自动伸缩

    工作负载按自动伸缩的最小副本数运行，因为这时它最脆弱。如果在 `--images` 或 Pod 模板的[注解](own-images.md#describe-an-image)里写明 `requestCpuMillis`，报告还会算出，最小和最大副本数分别在多大负载下达到 CPU 目标值。演练不读取该注解的其他字段。
kept-connections:
  source: kfcjtu
  linted: b8146j
  text: |-
    ### 长连接

    默认情况下，每个请求都新建连接。加上 `--keep-alive`，或在页面上勾选“**客户端使用长连接**”，客户端就会与每个 Pod 保持繁忙的连接。如果其他服务通过 Service 调用你的应用，或者前面是四层负载均衡器，就应开启。如果所有请求都经过自己跟踪端点的 Gateway 或 Ingress 控制器，则不必开启。

    [等待多久都保护不了这些连接](/termination/#kept-connections)，所以除非程序自己关闭连接，否则 `rollout` 和 `drain` 都会失败。如果程序会像收到 SIGQUIT 的 nginx 那样在响应中带上 `Connection: close`，请传入 `--on-sigterm close`。像 Node.js 的 `server.close()` 那样只停止监听是不够的。
patches:
  source: 5gpix3
  linted: zaxffs
  text: |-
    ## 补丁

    每项失败都附有原因、讲解该原因的章节，以及重新演练后确认能通过的补丁。去掉后演练仍能通过的修改不会写入补丁。随后所有补丁会合在一起，对涉及的每个工作负载重新测试每种事件；只要有一项结果变差，就不提供这些补丁。

    [[1]]

    补丁中，每个有修改的对象对应一份策略性合并补丁，新增的 PodDisruptionBudget 则完整给出。请核实补丁注释中的假设，因为测试同样以它们为前提。

    演练从不修改你的文件。如果 `--patch` 和 `--save-patch` 指定同一个文件，新的修改会追加到其中。否则，`--save-patch` 只会替换之前保存且你没有编辑过的补丁。
when-a-patch-is-withheld:
  source: gt7ley
  linted: 4fza4r
  text: |-
    ### 何时不提供补丁

    如果清单中有迹象表明多一个 Pod 不安全，例如有可写的卷或用了数据存储的镜像，演练就不会建议运行第二个 Pod，滚动更新期间也不例外。报告会指出是哪种迹象，探针等无害的修改仍会提供。

    这些迹象可能漏掉内存中的数据，所以如果你更了解情况，请给工作负载或其 Pod 模板加上注解：

    | 注解 | 作用 |
    | --- | --- |
    | `workbook.example/replication: single` | 任何补丁都不会增加第二个 Pod |
    | `workbook.example/replication: safe` | 忽略这些迹象，只能挂接到一个节点的卷除外 |

    新增的暂停使用 `sleep` 动作，它需要 Kubernetes 1.30，但不需要 shell。
apply-a-patch-to-your-source:
  source: am9vd6
  linted: oriz80
  text: |-
    ### 把补丁应用到源文件

    [[1]]

    `--export-patch` 会用补丁的每种形式重新渲染你的源文件，并写出恰好能得到已验证对象的那一种。它会替换之前的导出，除非你编辑过其中的文件。

    请传入 `--release`，因为 chart 生成的名称和标签通常包含 Release 名称。无法通过 chart 的值实现的修改会放进后置渲染器；它要修改的对象不存在时会报错。演练不运行后置渲染器，所以此后请用同样的选项运行 `helm template`，再通过管道传给 `workbook drill -`。
what-is-left-out:
  source: ymfc6m
  linted: so1r0h
  text: |-
    ## 省略了什么

    报告会列出三类内容：假定存在的（如缺少的 Secret）、跳过的（如自定义资源、NetworkPolicy 和配额），以及无法测试的。

    每个工作负载最多运行 12 个副本，`maxUnavailable` 等绝对数量会按比例缩小。环境变量、命令和卷不会进入模拟集群，所以报告和回放中都不含 Secret 的值。
in-ci:
  source: q0qhxm
  linted: 5dou41
  text: |-
    ## 在 CI 中使用

    下面的 GitHub 工作流会在拉取请求中添加标注，并把报告放到任务页面上。请按照[从 Git URL 安装](install.md#from-a-git-url)中的说明替换 `URL` 和 `COMMIT`。

    [[1]]

    只要有工作负载没通过某种事件，对象相互矛盾，或有内容无法测试，任务就会失败，除非你已接受该结果。
accept-a-known-failure:
  source: 3i7iih
  linted: bxnn2o
  text: |-
    ### 接受已知的失败

    给工作负载加上注解 `workbook.example/accept-ID`，其中 `ID` 是事件的名称，注解的值写明理由：

    [[1]]

    也可以把失败列在基线文件中，这同样适合不归你维护的 chart：

    [[2]]

    - `causes` 是可选的。如果条目有这个字段，由其他原因造成的失败就算新的失败，会让任务失败。
    - `drill: not-tried` 用于接受无法测试的内容，例如 `service/legacy`；`drill: contradiction` 用于接受某个对象的矛盾。
    - 要更新基线，请把它同时传给这两个选项。仍然匹配的条目会保留原来的理由。

    GitHub 的代码扫描会忽略 SARIF 的抑制标记，所以这些告警需要你在那里手动关闭。
the-json-report:
  source: cyc5l2
  linted: 8nu4n0
  text: |-
    ### JSON 报告

    它的 schema 名称是 `workbook.drill/v1`。`drills` 的每一项都有 `id`、`workload`、`passed`、`status`、`observed`、`assumptions` 和 `causes`，还可能有 `lostSeconds`、`patch`、`noPatch` 和 `accepted`。列表 `contradictions`、`warnings` 和 `assumed` 给出从对象本身就能看出的情况。[未纳入演练的内容](#what-is-left-out)在 `standIns`、`skipped` 和 `untried` 中，`unmatched` 则是没有匹配到任何失败的条目。已接受的失败仍会让 `passed` 为假，所以判断是否放行时请使用 `exitCode`。
