meta.description:
  source: f62360
  linted: ubkzx2
  text: 一套相互配合的 Deployment、Service、Ingress、ConfigMap 和自动伸缩配置，一份首次发布的检查表，再用演练检验你自己的清单。
(top):
  source: qhqpk7
  linted: 8f18hb
  text: |-
    你的服务周一就要上线。它能启动，也有响应，可在风平浪静的日子里，几乎什么样的清单都能做到。要是赶上发布、节点断电，或者管理员为了维护而**排空**（drain）节点，把上面的 Pod 都驱逐掉，又会怎样？

    [[1]]

    我们先帮一家轮渡公司的时刻表网站做好准备，再来测试你的服务。如果清单就在手边，也可以[直接去测](./capstone.mdx#drill)。
(top)/explorable1.title:
  source: a8lqy5
  linted: 61udto
  text: 能上生产环境了吗？
(top)/explorable1.caption:
  source: i0fbus
  linted: ekcaw7
  text: 选一个故障场景，然后改进清单，直到网站能挺过去。
(top)/explorable1.alt:
  source: ktrp8b
  linted: rmkdg2
  text: 客户端向运行在两个节点上的网站发送请求，期间网站更新、节点排空或节点断电。清单越完善，丢失的请求越少。
(top)/explorable1.pictures.0.marks.0.label:
  source: 8ozs02
  linted: l1s45r
  text: 发布 v2
(top)/explorable1.results.0.text:
  source: pdk9zy
  linted: nhu9rf
  text: '**没有丢失请求**。每时每刻都有就绪的 Pod 在提供服务。'
release-it:
  source: h6dean
  linted: kkiqih
  text: |-
    ## 五个对象，一个服务

    Deployment、Service 和 ConfigMap 你已经认识了。**Ingress**（入口规则）提供访问入口：它是一条规则，把发往某个主机名的 HTTP 请求交给 Service。执行规则的是一个代理，叫作 **Ingress 控制器**（Ingress controller）。用哪一个由 `ingressClassName` 指定，可选的值用 `kubectl get ingressclass` 查看。

    第五个是 **HorizontalPodAutoscaler（HPA）**，它根据负载调整副本数。

    [[1]]

    下面把它们写在一个文件里，你可以复制过去，改成自己的：

    [[2]]

    提交之后，像浏览器那样，带上网站的主机名访问控制器的地址：

    [[3]]

    :::info[模拟说明]
    模拟器运行不了轮渡网站的代码，也运行不了你的，所以由占位程序代为响应。注解[描述了它的行为](../guide/own-images.md#describe-an-image)：每个请求消耗 50 毫秒的 CPU 时间。
    :::
let-it-grow:
  source: 1xefqs
  linted: su3y8x
  text: |-
    ## 预演一场暴风雨

    暴风雨一来，大家都来查时刻表。HPA 怎么知道两个 Pod 不够用？容器可以声明**资源请求**（resource request），也就是节点为它预留的 CPU 和内存。我们的容器请求了 `100m`，即十分之一个核。HPA 会增加 Pod，直到平均用量大致不超过这个值的 60%。

    我们来查时刻表，每秒大约四次：

    [[1]]

    每次耗费 50 毫秒，共需 `200m`。按每个 Pod `60m` 算，三个还不够，所以 HPA 运行了四个。如果没有设置 CPU 资源请求，它就算不出百分比，只能显示 `<unknown>`。在真实集群上，它还需要 metrics-server 这个附加组件。

    Pod 的数量现在归 HPA 管，所以 Deployment 不写 `replicas`。要是写了 `replicas: 2`，在暴风雨中发布一次，副本数就会退回两个。
lose-a-node:
  source: 7qncv7
  linted: djmpc5
  text: |-
    ## 我们的清单暴露了哪些问题

    五项演练，`ferry.yaml` 通过了三项。它的弱点是，两个 Pod 完全可能落在同一个节点上。这个节点一断电，网站就要中断大约六分钟，因为 Kubernetes 要等这么久才重建它们。所以补丁加了一条规则，把 Pod 分散到不同节点。

    排空和断电不同，它会事先征求同意，**PodDisruptionBudget**（Pod 干扰预算）可以让它等一等。补丁加的预算是 `maxUnavailable: 1`，这样 Pod 每次只走一个。如果写成 `minAvailable: 2`，只要 HPA 缩到两个副本，排空就会卡住。

    即便如此，在 Kubernetes [发现故障](./failure-detection.mdx)之前，仍有部分请求会发往宕机的节点。这靠清单解决不了，所以客户端要设置较短的超时并重试。
lose-a-node/explorable1.pictures.0.marks.0.label:
  source: 6618jg
  linted: 3kb1d8
  text: 排空 worker-1
lose-a-node/explorable1.pictures.0.marks.1.label:
  source: kysstx
  linted: 1gn1ne
  text: worker-1 宕机
drill:
  source: fh1dw9
  linted: 3160lq
  text: |-
    ## 演练你自己的服务

    数值填得对不对，检查表看不出来，**演练**却可以：它让你的清单经历发布、排空、节点故障和启动变慢，再统计丢了多少请求。演练在浏览器里运行，不会上传任何内容。

    1. 复制你的 Deployment 和它的 Service，其他对象也可以带上，用 `---` 隔开。还没有的话，就复制 `ferry.yaml`。
    2. **[打开演练页面](/drill/)**，点击“**粘贴 YAML**”，粘贴后点击“**开始演练**”。
    3. 填上你的应用启动需要多少秒。

    每项失败都会给出原因，如果有安全的改法，还会附上演练验证过的补丁。在终端里，[`workbook drill deploy/`](../guide/drill.md) 也能做同样的事。想预演你自己的暴风雨，就给 Pod 加上前面那条描述行为的注解，再提交到[练习场](/playground/)。
checklist:
  source: 46q4vw
  linted: xc34pw
  text: |-
    ## 检查表

    拿你自己的清单逐条对照，每个链接都讲了理由。

    - 镜像的[版本是固定的](./images.mdx#a-tag-can-move-a-digest-cannot)，里面[没有不该公开的文件](./images.mdx#ship-only-what-the-application-needs)。私有镜像仓库还需要[拉取凭据](./images.mdx#pull-from-a-private-registry)。
    - 配置放在 ConfigMap 里，密码[放在 Secret 里](./configuration.mdx#keep-passwords-in-a-secret)，而且 Secret 不进 Git。
    - 有[就绪探针](./probes.mdx#stop-a-broken-release)，Pod 还不能服务时就不会收到流量。
    - [启动探针](./probes.mdx#startup-has-it-finished-starting)给最慢的一次启动也留足了时间。
    - 存活探针[不检查数据库](./probes.mdx#what-probes-cannot-repair)。
    - [preStop 的等待时间](./termination.mdx#prestop-hook)够最慢的代理完成更新，[宽限期](./termination.mdx#the-grace-period)则够这段等待再加上应用退出的时间。
    - 应用[收得到 SIGTERM](./termination.mdx#when-the-signal-does-not-arrive)，收到后会[关闭连接](./termination.mdx#kept-connections)。
    - 每个容器都有[资源请求和内存限制](./resources.mdx#choose-the-values)，数值参照有负载时 `kubectl top pods` 的结果。
    - 用了 HPA，Deployment 就[不写 `replicas`](./autoscaling.mdx#more-replicas-the-hpa)。
    - 至少有两个副本，[分散在不同节点上](./scheduling-methods.mdx#topology-spread)，并配有[干扰预算](./maintenance.mdx#limit-the-disruption)。
    - 镜像用数字 ID [指定了 root 以外的用户](./pod-security.mdx#restrict-the-container-security-contexts)。`runAsNonRoot: true` 只负责检查，不满足就拒绝启动容器。
    - 容器[没有用不到的写权限和 API 令牌](./pod-security.mdx#read-only)。
    - Ingress 配有 [HTTPS 证书](./ingress-l7.mdx#the-ingress-and-its-controller)，[NetworkPolicy](./isolation.mdx) 挡住其他调用方，请求失败时有[告警](./monitoring.mdx)通知你。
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
  source: 7alqfa
  linted: vn81zl
  text: |-
    ## 小结

    - 五个对象靠名称和标签找到彼此，所以先检查这两样。
    - HPA 以 CPU 请求为基准衡量用量，副本数归它管。
    - 探针和 preStop 等待保护发布，干扰预算应对排空，分散副本应对节点故障。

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
