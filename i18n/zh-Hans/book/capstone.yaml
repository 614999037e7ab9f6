meta.description:
  source: bhv7ai
  linted: u7pcus
  text: 经历发布、流量高峰、排空和节点故障，每遇到一次麻烦就完善一次服务的清单，再用演练检验你自己的清单。
(top):
  source: lsnkop
  linted: f4bzjf
  text: |-
    周一，一家轮渡公司的时刻表网站上线了。它能启动，也有响应，可在风平浪静的日子里，几乎什么样的清单都能做到。这一周剩下的几天可不会这么平静。

    [[1]]

    我们从刚好能用的清单开始，每遇到一次麻烦，只补上它要求的那一点。如果你自己的清单就在手边，也可以[直接去测](./capstone.mdx#drill)。
(top)/explorable1.title:
  source: 8nnlxn
  linted: p8ua30
  text: 两个健康的副本，第一次发布
(top)/explorable1.caption:
  source: x7oqf8
  linted: q94y01
  text: 周一的清单遇上了周二的发布。
(top)/explorable1.alt:
  source: 4x3bd1
  linted: dku1ub
  text: 发布期间，Service 把请求发给仍在启动的新 Pod，这些请求失败了。
(top)/explorable1.pictures.0.marks.0.label:
  source: 8ozs02
  linted: l1s45r
  text: 发布 v2
(top)/explorable1.results.0.text:
  source: s7hmud
  linted: vihb5r
  text: '**<<lost>> 个请求失败了**，尽管新旧两个版本都没有问题。'
release-it:
  source: 81btuq
  linted: xso2at
  text: |-
    ## 周一：Deployment、Service 和 Ingress

    Deployment 运行 Pod，ConfigMap 保存它们的配置，Service 靠标签找到它们：

    [[1]]

    （模拟器运行不了轮渡网站的代码，所以用注解来[描述它的行为](../guide/own-images.md#describe-an-image)。）

    乘客还需要一个访问入口。**Ingress**（入口规则）是一条规则，把发往某个主机名的 HTTP 请求交给 Service。执行规则的是一个代理，叫作 **Ingress 控制器**（Ingress controller）。用哪一个由 `ingressClassName` 指定，可选的值用 `kubectl get ingressclass` 查看：

    [[2]]

    像浏览器那样，带上网站的主机名访问控制器的地址：

    [[3]]
first-release:
  source: v6rm1d
  linted: s2k3p1
  text: |-
    ## 周二：发布需要探针和钩子

    你改正了一个开船时间，结果这次发布在新旧两头都丢了请求。新 Pod 还不能服务就收到了流量，所以需要[就绪探针](./probes.mdx#stop-a-broken-release)。旧 Pod 退出时还有请求陆续到达，所以需要 [preStop 休眠](./termination.mdx#prestop-hook)。

    再加上存活探针，用来重启卡死的容器；还有[启动探针](./probes.mdx#startup-has-it-finished-starting)，即使启动最慢的那一次，也让存活探针先等着：

    [[1]]
let-it-grow:
  source: l6h7lu
  linted: s6v83p
  text: |-
    ## 周三：暴风雨需要自动伸缩

    暴风雨一来，大家都来查时刻表，两个 Pod 就不够用了。**HorizontalPodAutoscaler（HPA）**会根据负载调整副本数。可对一个 Pod 来说，多大的负载才算太大？容器用**资源请求**（resource request）来说明，也就是为它预留的 CPU 和内存。我们的容器将申请 `100m`，即十分之一个核。HPA 会增加 Pod，直到平均用量约为这个值的 60%。

    [[1]]

    Pod 的数量现在归 HPA 管，所以必须去掉 `replicas`，否则在暴风雨中发布一次，副本数就会退回两个。要趁风平浪静时去掉，因为这会让[副本数暂时降到一个](./autoscaling.mdx#more-replicas-the-hpa)。

    [[2]]

    网站处理每个请求要消耗 50 毫秒的 CPU 时间，所以每秒四个请求就相当于这场暴风雨：

    [[3]]

    只要有一个容器没有设置 CPU 资源请求，或者集群缺少附加组件 metrics-server，`TARGETS` 就会显示 `<unknown>`。
let-it-grow/explorable1.title:
  source: xan7cx
  linted: uvwilh
  text: 暴风雨需要四个 Pod
let-it-grow/explorable1.caption:
  source: rjm31b
  linted: 9uzlbb
  text: 每个 Pod 应承担 60m 的 CPU 负载。再试试像周一那样只允许两个。
let-it-grow/explorable1.alt:
  source: a4g5uj
  linted: 0y17zi
  text: 负载升到 200 毫核时，HPA 把 Pod 从两个增加到四个。如果最多只允许两个，整场暴风雨期间都缺两个 Pod。
let-it-grow/explorable1.controls.most.label:
  source: 5783p9
  linted: vccuqw
  text: Pod 数量上限
let-it-grow/explorable1.pictures.0.label:
  source: 9o2n5y
  linted: oe89bh
  text: 毫核
let-it-grow/explorable1.results.0.text:
  source: ozi0oz
  linted: 8yotgd
  text: '**缺两个 Pod**，所以现有的两个用满了为它们预留的 CPU。'
let-it-grow/explorable1.results.1.text:
  source: nf2ju3
  linted: wpdukf
  text: '**HPA 把网站扩容到 <<peak>> 个 Pod**，因为只有三个的话，每个的用量都会超过 60m。'
lose-a-node:
  source: yii0kh
  linted: rwa0p8
  text: |-
    ## 周四和周五：节点排空，节点宕机

    暴风雨过去，网站又回到两个 Pod。它们完全可能落在同一个节点上，而周四，管理员**排空**（drain）了这个节点，也就是在维护之前驱逐上面的 Pod。周五，这个节点断电了。

    [[1]]

    排空会事先征求同意，所以 **PodDisruptionBudget**（Pod 干扰预算）可以让它每次只驱逐一个 Pod。要写 `maxUnavailable: 1`，因为如果写成 `minAvailable: 2`，只要 HPA 缩到两个副本，排空就会卡住：

    [[2]]

    断电可不会征求同意，而且 Kubernetes 要等大约六分钟才重建这个节点上的 Pod。这时只有原本就在别处的副本才管用，所以要[把副本分散到不同节点](./scheduling-methods.mdx#topology-spread)：

    [[3]]

    即便如此，在 Kubernetes [发现故障](./failure-detection.mdx)之前，仍有部分请求会发往宕机的节点。这靠清单解决不了，所以客户端要设置较短的超时并重试。你还可以[让每份清单把每一天都过一遍](/explore/ready-for-monday/)。
lose-a-node/explorable1.title:
  source: nifpgp
  linted: qv9ffk
  text: 两个副本都在同一个节点上
lose-a-node/explorable1.caption:
  source: pppmkj
  linted: u7m7w5
  text: 这两天的问题各有各的解法。
lose-a-node/explorable1.alt:
  source: ix4k58
  linted: blv0q6
  text: 排空会同时驱逐两个 Pod，导致请求失败，除非有干扰预算留住其中一个。断电会让网站中断，除非有一个 Pod 在别的节点上。
lose-a-node/explorable1.controls.day.label:
  source: dhy6q3
  linted: tdu630
  text: 故障场景
lose-a-node/explorable1.controls.day.options.0.label:
  source: qfn5ee
  linted: hdrbt9
  text: 排空
lose-a-node/explorable1.controls.day.options.1.label:
  source: u9cg21
  linted: 770k7k
  text: + 干扰预算
lose-a-node/explorable1.controls.day.options.2.label:
  source: omp4n8
  linted: 8cw4k4
  text: 宕机
lose-a-node/explorable1.controls.day.options.3.label:
  source: 2kophe
  linted: zv63jk
  text: + 分散副本
lose-a-node/explorable1.pictures.0.marks.0.label:
  source: 6618jg
  linted: 3kb1d8
  text: 排空 worker-1
lose-a-node/explorable1.pictures.0.marks.1.label:
  source: kysstx
  linted: 1gn1ne
  text: worker-1 宕机
lose-a-node/explorable1.results.0.text:
  source: bapky2
  linted: 40nfc8
  text: '**没有丢失请求**。第二个 Pod 一直留到第一个的替代者就绪。'
lose-a-node/explorable1.results.1.text:
  source: g8uvrp
  linted: 75zmvj
  text: '**服务短暂中断**。排空同时驱逐了两个 Pod。'
lose-a-node/explorable1.results.2.text:
  source: 7z3lr8
  linted: nfufjn
  text: '**网站在一分钟内恢复**，这时请求已不再发往宕机节点上的 Pod。'
lose-a-node/explorable1.results.3.text:
  source: eko139
  linted: iv2xoe
  text: '**网站中断了**。这里没有发生驱逐，所以干扰预算帮不上忙。'
drill:
  source: hecogz
  linted: cz4wil
  text: |-
    ## 演练你自己的服务

    这些故障，都是轮渡的乘客替我们发现的。你的用户不必如此，因为**演练**会先把这些麻烦经历一遍。它让你的清单经历五种事件，再统计丢了多少请求。

    [[1]]

    演练在浏览器里运行，不会上传任何内容。

    1. 复制你的 Deployment 和它的 Service，其他对象也可以带上，用 `---` 隔开。还没有的话，就复制周一的 `ferry.yaml`。
    2. **[打开演练页面](/drill/)**，点击“**粘贴 YAML**”，粘贴后点击“**开始演练**”。
    3. 填上你的应用启动需要多少秒。

    每项失败都会给出原因，如果有安全的改法，还会附上演练验证过的补丁。在终端里，[`workbook drill deploy/`](../guide/drill.md) 也能做同样的事。五项全部通过，你就算熬过了这糟糕的一周，而且没有人因此误船。
drill/figure1.caption:
  source: ysbzz5
  linted: ztx478
  text: 这一周里，演练对轮渡网站各版清单的判定结果。
drill/figure1.alt:
  source: ovcpdl
  linted: 1v0pqj
  text: 周一的清单只通过了启动缓慢这一项。周二的还通过了两项发布，周五的则通过了全部五项演练。
drill/figure1.rows.0.label:
  source: 22zj9n
  linted: 7yhnek
  text: 周一：刚好能用
drill/figure1.rows.0.fields.0.label:
  source: 8hqu34
  linted: nf70i1
  text: 发布
drill/figure1.rows.0.fields.0.note:
  source: 9modp1
  linted: u4osym
  text: 未通过
drill/figure1.rows.0.fields.1.label:
  source: 90fmse
  linted: d91z66
  text: 有缺陷的版本
drill/figure1.rows.0.fields.1.note:
  source: 9modp1
  linted: u4osym
  text: 未通过
drill/figure1.rows.0.fields.2.label:
  source: qrc4fz
  linted: ixqzz2
  text: 启动缓慢
drill/figure1.rows.0.fields.2.note:
  source: iuxh8j
  linted: vxhevt
  text: 通过
drill/figure1.rows.0.fields.3.label:
  source: qfn5ee
  linted: hdrbt9
  text: 排空
drill/figure1.rows.0.fields.3.note:
  source: 9modp1
  linted: u4osym
  text: 未通过
drill/figure1.rows.0.fields.4.label:
  source: m4e3dw
  linted: trrxrt
  text: 节点宕机
drill/figure1.rows.0.fields.4.note:
  source: 9modp1
  linted: u4osym
  text: 未通过
drill/figure1.rows.1.label:
  source: jacfld
  linted: fpbypc
  text: 周二：加上探针和钩子
drill/figure1.rows.1.fields.0.label:
  source: 8hqu34
  linted: nf70i1
  text: 发布
drill/figure1.rows.1.fields.0.note:
  source: iuxh8j
  linted: vxhevt
  text: 通过
drill/figure1.rows.1.fields.1.label:
  source: 90fmse
  linted: d91z66
  text: 有缺陷的版本
drill/figure1.rows.1.fields.1.note:
  source: iuxh8j
  linted: vxhevt
  text: 通过
drill/figure1.rows.1.fields.2.label:
  source: qrc4fz
  linted: ixqzz2
  text: 启动缓慢
drill/figure1.rows.1.fields.2.note:
  source: iuxh8j
  linted: vxhevt
  text: 通过
drill/figure1.rows.1.fields.3.label:
  source: qfn5ee
  linted: hdrbt9
  text: 排空
drill/figure1.rows.1.fields.3.note:
  source: 9modp1
  linted: u4osym
  text: 未通过
drill/figure1.rows.1.fields.4.label:
  source: m4e3dw
  linted: trrxrt
  text: 节点宕机
drill/figure1.rows.1.fields.4.note:
  source: 9modp1
  linted: u4osym
  text: 未通过
drill/figure1.rows.2.label:
  source: e6ywz8
  linted: sdb5rk
  text: 周五：加上干扰预算，分散副本
drill/figure1.rows.2.fields.0.label:
  source: 8hqu34
  linted: nf70i1
  text: 发布
drill/figure1.rows.2.fields.0.note:
  source: iuxh8j
  linted: vxhevt
  text: 通过
drill/figure1.rows.2.fields.1.label:
  source: 90fmse
  linted: d91z66
  text: 有缺陷的版本
drill/figure1.rows.2.fields.1.note:
  source: iuxh8j
  linted: vxhevt
  text: 通过
drill/figure1.rows.2.fields.2.label:
  source: qrc4fz
  linted: ixqzz2
  text: 启动缓慢
drill/figure1.rows.2.fields.2.note:
  source: iuxh8j
  linted: vxhevt
  text: 通过
drill/figure1.rows.2.fields.3.label:
  source: qfn5ee
  linted: hdrbt9
  text: 排空
drill/figure1.rows.2.fields.3.note:
  source: iuxh8j
  linted: vxhevt
  text: 通过
drill/figure1.rows.2.fields.4.label:
  source: m4e3dw
  linted: trrxrt
  text: 节点宕机
drill/figure1.rows.2.fields.4.note:
  source: iuxh8j
  linted: vxhevt
  text: 通过
checklist:
  source: 121swu
  linted: 7xpmls
  text: |-
    ## 生产环境：检查表上的其余各项

    演练看不到你的代码、镜像和敏感数据，所以下面这些要自己检查。

    | 方面 | 检查内容 |
    | --- | --- |
    | 镜像 | [版本是固定的](./images.mdx#a-tag-can-move-a-digest-cannot)，里面[没有不该公开的文件](./images.mdx#ship-only-what-the-application-needs)。私有镜像仓库还需要[拉取凭据](./images.mdx#pull-from-a-private-registry)。 |
    | 密码 | [放在 Secret 里](./configuration.mdx#keep-passwords-in-a-secret)，而且 Secret 不进 Git。 |
    | 存活探针 | [不检查数据库](./probes.mdx#what-probes-cannot-repair)。 |
    | 终止 | 应用[收得到 SIGTERM](./termination.mdx#when-the-signal-does-not-arrive)，并在[宽限期](./termination.mdx#the-grace-period)内[关闭连接](./termination.mdx#kept-connections)。 |
    | 资源 | [资源请求和限制](./resources.mdx#choose-the-values)参照有负载时 `kubectl top pods` 的结果。 |
    | 用户 | 镜像用数字 ID [指定了 root 以外的用户](./pod-security.mdx#restrict-the-container-security-contexts)，否则 `runAsNonRoot: true` 会拒绝启动它。容器[没有用不到的写权限和 API 令牌](./pod-security.mdx#read-only)。 |
    | 网络 | Ingress 配有[证书](./ingress-l7.mdx#the-ingress-and-its-controller)，[NetworkPolicy](./isolation.mdx) 挡住其他调用方，请求失败时有[告警](./monitoring.mdx)通知你。 |

    想以轮渡网站的清单为起点，就复制周五的 Deployment：

    [[1]]
troubleshooting:
  source: tl6dit
  linted: 5ftj2t
  text: |-
    ## 故障排查

    请求失败时，从里往外测试：先测 Pod，再测 Service，最后测 Ingress。

    | 现象 | 可能的原因 | 命令 |
    | --- | --- | --- |
    | Ingress 返回 404 | 主机名、路径或 Ingress 类写错了 | `kubectl describe ingress` |
    | Ingress 返回 502、503 或 504 | 就绪的 Pod 都不带 Service 要求的标签，或端口写错了 | `kubectl get endpointslices` |
    | HPA 显示 `<unknown>` | 有容器没设置 CPU 请求，或没有 metrics-server | `kubectl describe hpa` |
    | 替补的 Pod 一直是 `Pending` | 没有设置 `nodeTaintsPolicy: Honor`，分布约束把不可用的节点也算了进去 | `kubectl describe pod POD` |
summary:
  source: a7dgkc
  linted: 5972di
  text: |-
    ## 小结

    - 各个对象靠名称和标签找到彼此，所以先检查这两样。
    - HPA 以 CPU 请求为基准衡量用量，副本数归它管。
    - 探针和 preStop 休眠保护发布，干扰预算应对排空，分散副本应对节点故障。

    现在你能为一个服务写出全套清单，并赶在用户之前测试它们。清单每改一次，就再演练一次，也可以[交给 CI 去做](../guide/drill.md#in-ci)。
quiz:
  source: blfc9b
  linted: u92yi1
  text: |-
    ## 测验

    [[1]]
further-reading:
  source: 7ejsei
  linted: 2trrud
  text: |-
    ## 延伸阅读

    - [Ingress](https://kubernetes.io/docs/concepts/services-networking/ingress/)
    - [Pod 水平自动伸缩](https://kubernetes.io/docs/concepts/workloads/autoscaling/horizontal-pod-autoscale/)
    - [应用安全检查清单](https://kubernetes.io/docs/concepts/security/application-security-checklist/)
