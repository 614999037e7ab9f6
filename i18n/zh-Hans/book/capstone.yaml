meta.description:
  source: qtwerr
  linted: rdgjt3
  text: 经历发布、暴风雨、排空和节点故障，每遇到一次麻烦就完善一次服务的清单，再用演练检验你自己的清单。
(top):
  source: 46fbun
  linted: fnhsik
  text: |-
    周一，一家轮渡公司的时刻表网站上线了。它能启动，也有响应，可在风平浪静的日子里，几乎什么样的清单都能做到。这一周剩下的几天可不会这么平静。

    [[1]]

    我们从刚好能用的清单开始，每遇到一次麻烦，就补上相应的配置。你也可以直接看[完整的清单](./capstone.mdx#complete-manifest)，或者[测试自己的清单](./capstone.mdx#drill)。
(top)/explorable1.title:
  source: 8nnlxn
  linted: p8ua30
  text: 两个健康的副本，第一次发布
(top)/explorable1.caption:
  source: xg4sx2
  linted: a8jdq6
  text: 替换 Pod 期间，乘客仍在不断访问。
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
  source: uji8y3
  linted: mamoqk
  text: |-
    ## 周一：Deployment、Service 和 Ingress

    Deployment 运行 Pod，ConfigMap 保存它们的配置，Service 靠标签找到它们：

    [[1]]

    （模拟器运行不了轮渡网站的代码，所以用注解来[描述它的行为](../guide/own-images.md#describe-an-image)。）

    乘客通过 **Ingress**（入口规则）访问网站，这条规则把发往某个主机名的 HTTP 请求交给 Service。执行规则的是一个代理，叫作 **Ingress 控制器**（Ingress controller）。用哪一个由 `ingressClassName` 指定，可选的值用 `kubectl get ingressclass` 查看：

    [[2]]

    像浏览器那样，带上网站的主机名访问控制器的地址：

    [[3]]
first-release:
  source: kvanz3
  linted: 3frudj
  text: |-
    ## 周二：发布需要探针和 preStop

    你改正了一个开船时间，结果发布时，新旧 Pod 两边都丢了请求。新 Pod 还不能服务就收到了流量，所以需要[就绪探针](./probes.mdx#stop-a-broken-release)。旧 Pod 退出时还有请求陆续到达，所以需要 [preStop 休眠](./termination.mdx#prestop-hook)。

    [[1]]

    把这两样都加上，再加上存活探针，用来重启卡死的容器；还有[启动探针](./probes.mdx#startup-has-it-finished-starting)，让存活探针在启动期间先不介入，时限要按最慢的一次启动来设：

    [[2]]
first-release/explorable1.title:
  source: ix2zso
  linted: 05z0q3
  text: 发布时，新旧 Pod 都要保护
first-release/explorable1.caption:
  source: 1xkkr9
  linted: xwc65k
  text: 先去掉 preStop，再去掉探针。
first-release/explorable1.alt:
  source: hb9qdj
  linted: 6cbfl1
  text: 没有探针，发往新 Pod 的请求会失败。只有探针，仍有少数发往旧 Pod 的请求失败。再加上 preStop 休眠，就没有请求失败了。
first-release/explorable1.controls.level.label:
  source: 9l2ywz
  linted: jy9rhc
  text: 清单
first-release/explorable1.controls.level.options.0.label:
  source: 0h06jr
  linted: r92toj
  text: 周一版
first-release/explorable1.controls.level.options.1.label:
  source: elzst3
  linted: 4njxx2
  text: + 探针
first-release/explorable1.pictures.0.marks.0.label:
  source: 8ozs02
  linted: l1s45r
  text: 发布 v2
first-release/explorable1.results.0.text:
  source: uhm0ht
  linted: 6107kq
  text: '**没有请求失败**。新 Pod 就绪后才有流量，旧 Pod 等流量停了才退出。'
first-release/explorable1.results.1.text:
  source: 1vdy83
  linted: 2agwt7
  text: '**仍有 <<lost>> 个请求失败**。新 Pod 没问题了，旧 Pod 却退出得太早。'
first-release/explorable1.results.2.text:
  source: funlvt
  linted: hjpx20
  text: '**<<lost>> 个请求失败**，大多是发给了仍在启动的新 Pod。'
let-it-grow:
  source: jqmdk2
  linted: ckknwb
  text: |-
    ## 周三：暴风雨需要 HPA

    暴风雨一来，大家都来查时刻表，两个 Pod 就不够用了。**HorizontalPodAutoscaler（HPA）**会根据负载调整副本数。它拿实际用量与容器的**资源请求**（resource request）比较，后者就是为容器预留的 CPU 和内存。我们的容器将申请 `100m`，即十分之一个核。HPA 会增加 Pod，直到平均用量约为这个值的 60%。

    [[1]]

    Pod 的数量现在归 HPA 管，所以必须去掉 `replicas`，否则在暴风雨中发布一次，副本数就会退回两个。要趁风平浪静时去掉，因为这会让[副本数暂时降到一个](./autoscaling.mdx#more-replicas-the-hpa)。

    [[2]]

    每个请求消耗 50 毫秒的 CPU 时间，每秒发四个请求，就能模拟这场暴风雨：

    [[3]]

    只要有一个容器没有设置 CPU 资源请求，或者集群缺少附加组件 metrics-server，`TARGETS` 就会显示 `<unknown>`。
let-it-grow/explorable1.title:
  source: ppn40x
  linted: cjkk3g
  text: 暴风雨带来的 CPU 负载需要四个 Pod
let-it-grow/explorable1.alt:
  source: fhwp1s
  linted: 0iozsx
  text: 只有两个 Pod 时，它们都几乎用满了申请的 CPU。有三个时，平均用量仍高于 60% 的目标，从四个起才低于目标。
let-it-grow/explorable1.controls.count.label:
  source: gs85zb
  linted: 00ca48
  text: Pod 数
let-it-grow/explorable1.controls.count.format:
  source: 3n00od
  linted: 2jai6w
  text: <<value>> 个 Pod
let-it-grow/explorable1.results.0.text:
  source: 3452lv
  linted: wvwchu
  text: 平均 <<percent>>%，高于目标
let-it-grow/explorable1.results.1.text:
  source: klkdx6
  linted: 9ih0w8
  text: 低于目标
drain:
  source: qlmo3c
  linted: at92aa
  text: |-
    ## 周四：排空需要 PodDisruptionBudget

    暴风雨过去，剩下的两个 Pod 恰好在同一个节点上。管理员**排空**（drain）了这个节点，也就是在维护之前驱逐上面的 Pod。

    [[1]]

    排空会事先征求同意，所以 **PodDisruptionBudget**（Pod 干扰预算）可以让它每次只驱逐一个 Pod。要写 `maxUnavailable: 1`，因为如果写成 `minAvailable: 2`，只要 HPA 缩到两个副本，排空就会卡住：

    [[2]]
drain/explorable1.title:
  source: y3jmot
  linted: v1zn2a
  text: 排空时，两个副本都在同一个节点上
drain/explorable1.caption:
  source: oz9x9j
  linted: y3uqyi
  text: 留意横条之间的空档，再加上干扰预算试试。
drain/explorable1.alt:
  source: i8wr5u
  linted: lyxnbv
  text: 排空会同时驱逐两个 Pod，导致请求失败，除非有干扰预算留住其中一个。
drain/explorable1.controls.budget.label:
  source: 9yofee
  linted: 171w8n
  text: 加上干扰预算
drain/explorable1.pictures.0.marks.0.label:
  source: 6618jg
  linted: 3kb1d8
  text: 排空 worker-1
drain/explorable1.results.0.text:
  source: yvsvmr
  linted: x86hw2
  text: '**没有请求失败**。第二个 Pod 一直留到第一个的替代者就绪。'
drain/explorable1.results.1.text:
  source: ayv1d7
  linted: ts3e24
  text: '**<<lost>> 个请求失败**，因为排空同时驱逐了两个 Pod。'
lose-a-node:
  source: 0msokt
  linted: id0pjc
  text: |-
    ## 周五：节点故障需要分散部署

    节点断电可不会征求同意，而且 Kubernetes 要等大约六分钟才重建上面的 Pod。

    [[1]]

    这时只有原本就在别处的副本才管用，所以要[把副本分散到不同节点](./scheduling-methods.mdx#topology-spread)：

    [[2]]

    即便如此，在 Kubernetes [发现故障](./failure-detection.mdx)之前，仍有部分请求会发往宕机的节点。这靠清单解决不了，所以客户端要设置较短的超时并重试。
lose-a-node/explorable1.title:
  source: 88rja0
  linted: g0jb2m
  text: 干扰预算挡不住断电
lose-a-node/explorable1.caption:
  source: wkgyb7
  linted: oz4idk
  text: 把 Pod 分散开，看看能挽回多少。
lose-a-node/explorable1.alt:
  source: 95pb06
  linted: yphbi7
  text: 两个 Pod 都在故障节点上时，此后的请求全部失败。如果有一个 Pod 在别处，起初约有一半请求失败，等 Kubernetes 发现故障，就不再失败了。
lose-a-node/explorable1.controls.spread.label:
  source: 2j8u61
  linted: tuevy7
  text: 分散 Pod
lose-a-node/explorable1.pictures.0.marks.0.label:
  source: kysstx
  linted: 1gn1ne
  text: worker-1 宕机
lose-a-node/explorable1.results.0.text:
  source: hf9jcd
  linted: ztimf0
  text: '**网站仍然可用**。不过在 Kubernetes 发现故障之前，发往宕机 Pod 的 <<lost>> 个请求还是失败了。'
lose-a-node/explorable1.results.1.text:
  source: no7cgi
  linted: aicjso
  text: '**网站中断了**，而且要持续大约六分钟。'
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
  source: ksw83j
  linted: 1nfabk
  text: 演练对轮渡网站各版清单的判定结果。启动缓慢时，Pod 没有被探针杀死就算通过；失去节点时，还有一个副本在提供服务就算通过。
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
  source: xd6eeg
  linted: 3919n3
  text: |-
    ## 生产环境：检查表

    演练检查不到你的代码、镜像和敏感数据。

    | 方面 | 检查内容 |
    | --- | --- |
    | 镜像 | [版本是固定的](./images.mdx#a-tag-can-move-a-digest-cannot)，里面[没有不该公开的文件](./images.mdx#ship-only-what-the-application-needs)。私有镜像仓库还需要[拉取凭据](./images.mdx#pull-from-a-private-registry)。 |
    | 密码 | [放在 Secret 里](./configuration.mdx#keep-passwords-in-a-secret)，而且 Secret 不进 Git。 |
    | 探针 | 配有[就绪探针和启动探针](./capstone.mdx#first-release)，存活探针[不检查数据库](./probes.mdx#what-probes-cannot-repair)。 |
    | 副本 | 至少两个，[分散部署](./capstone.mdx#lose-a-node)，并配有[干扰预算](./maintenance.mdx#limit-the-disruption)。用了 HPA，就[不写 `replicas`](./capstone.mdx#let-it-grow)。 |
    | 终止 | [preStop 休眠](./termination.mdx#prestop-hook)之后，应用[收得到 SIGTERM](./termination.mdx#when-the-signal-does-not-arrive)，并在[宽限期](./termination.mdx#the-grace-period)内[关闭连接](./termination.mdx#kept-connections)。 |
    | 资源 | [资源请求和限制](./resources.mdx#choose-the-values)参照有负载时 `kubectl top pods` 的结果。 |
    | 用户 | 镜像用数字 ID [指定了 root 以外的用户](./pod-security.mdx#restrict-the-container-security-contexts)，否则 `runAsNonRoot: true` 会拒绝启动它。容器[没有多余的写权限和 API 令牌](./pod-security.mdx#read-only)。 |
    | 网络 | Ingress 配有[证书](./ingress-l7.mdx#the-ingress-and-its-controller)，[NetworkPolicy](./isolation.mdx) 挡住其他调用方，请求失败时有[告警](./monitoring.mdx)通知你。 |
complete-manifest:
  source: jxzhul
  linted: z9z9en
  text: |-
    ## 完整的清单

    [[1]]

    把这六个对象都复制下来，作为自己清单的起点，再到[练习场](/playground/)里演练一下你会遇到的暴风雨：

    [[2]]
complete-manifest/figure1.caption:
  source: agk5pb
  linted: deff8g
  text: 每个箭头都是一处必须对得上的名称或标签。
complete-manifest/figure1.alt:
  source: et4c6g
  linted: g3v5ay
  text: Ingress 指向 Service，Service 选中 Pod。HPA 对 Deployment 扩缩容，Deployment 创建 Pod。Pod 读取 ConfigMap，干扰预算也选中这些 Pod。
complete-manifest/figure1.boxes.ingress.label:
  source: w0o9kw
  linted: arojxv
  text: Ingress
complete-manifest/figure1.boxes.hpa.note:
  source: lj4oap
  linted: 8miahm
  text: 2 到 6 个副本
complete-manifest/figure1.boxes.service.label:
  source: 8ta2zd
  linted: gpuc3t
  text: Service
complete-manifest/figure1.boxes.service.note:
  source: j3iwv4
  linted: l1m747
  text: 80 端口
complete-manifest/figure1.boxes.deployment.label:
  source: ie301g
  linted: tcwml0
  text: Deployment
complete-manifest/figure1.boxes.pods.label:
  source: gs85zb
  linted: 00ca48
  text: Pod 数
complete-manifest/figure1.boxes.pods.note:
  source: kucdco
  linted: y29e99
  text: 8080 端口
complete-manifest/figure1.boxes.budget.label:
  source: p37s0i
  linted: zo4g28
  text: 干扰预算
complete-manifest/figure1.boxes.budget.note:
  source: 2prpq9
  linted: 3nd0xw
  text: 每次一个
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
