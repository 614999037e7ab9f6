meta.description:
  source: ffpkjf
  linted: 3cn9f7
  text: 通过五个环环相扣的实验，把一个应用从 Dockerfile 一路做到上线：经过安全加固，能自动伸缩，坏掉一个节点也能继续服务。
(top):
  source: bgbffp
  linted: ky38ts
  text: |-
    镇上的轮渡公司有一个时刻表网站，名叫 `ferry`。它现在跑在某人办公桌底下的电脑上，周一就要迁到你的集群里。开发人员交给你一个网页、一份 Dockerfile 初稿，还有一张需求清单：

    1. 镜像里没有任何不该公开的内容。
    2. 发布时不丢请求。
    3. 攻击者就算进了容器，也做不了多少事。
    4. 暴风雨一来，大家都来查时刻表，网站能随之扩容。
    5. 坏掉一个节点，网站也能挺过去。

    茶叶店是你跟着各章一步步建起来的。这项选做挑战要检验的是，面对一个从没见过的应用，你能否独立完成。本章有五个实验，各对应一项需求，每个实验都从上一个实验完成后的状态开始。先来看看，只靠一个最简单的 Deployment 能做到什么程度。

    [[1]]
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
(top)/explorable1.controls.event.label:
  source: t7o0yu
  linted: 49022m
  text: 场景
(top)/explorable1.controls.event.options.0.label:
  source: 4crr2j
  linted: 8whvv1
  text: 发布
(top)/explorable1.controls.event.options.1.label:
  source: gmmkf9
  linted: 9f5rh3
  text: 排空
(top)/explorable1.controls.event.options.2.label:
  source: t5eflz
  linted: 3zleox
  text: 节点故障
(top)/explorable1.controls.level.label:
  source: 9l2ywz
  linted: jy9rhc
  text: 清单
(top)/explorable1.controls.level.options.0.label:
  source: xmafgc
  linted: m1mncv
  text: 最简
(top)/explorable1.controls.level.options.1.label:
  source: v5asn2
  linted: z0cz47
  text: + 探针、preStop
(top)/explorable1.controls.level.options.2.label:
  source: kzf8o0
  linted: nq6uis
  text: + 分散、干扰预算
(top)/explorable1.pictures.0.marks.0.label:
  source: 8ozs02
  linted: l1s45r
  text: 发布 v2
(top)/explorable1.pictures.0.marks.1.label:
  source: 6618jg
  linted: 3kb1d8
  text: 排空 worker-1
(top)/explorable1.pictures.0.marks.2.label:
  source: kysstx
  linted: 1gn1ne
  text: worker-1 宕机
(top)/explorable1.results.0.text:
  source: pdk9zy
  linted: nhu9rf
  text: '**没有丢失请求**。每时每刻都有就绪的 Pod 在提供服务。'
(top)/explorable1.results.1.text:
  source: kf1i4p
  linted: zrnlmj
  text: '**网站在一分钟内恢复**。发现故障之前，发往宕机节点上那个 Pod 的请求都会丢失。'
(top)/explorable1.results.2.text:
  source: w8nzu8
  linted: 2tbm64
  text: '**网站无法访问**。两个副本都在故障节点上，重建要等好几分钟。'
(top)/explorable1.results.3.text:
  source: fcm2pu
  linted: eddjto
  text: '**服务短暂中断**。两个副本在同一个节点上，又没有干扰预算阻止它们同时下线。'
(top)/explorable1.results.4.text:
  source: na7yxd
  linted: 1wxf2t
  text: '**有请求失败**。没有就绪探针，新 Pod 还不能提供服务就收到了流量。'
build-the-image:
  source: 1qmyvm
  linted: n1m6wt
  text: |-
    ## 构建镜像

    为了有个参照，先看看开发人员的做法。他们的目录里有网页、笔记和一份 Dockerfile：

    [[1]]

    构建、推送，再以 Deployment `draft` 启动，网站确实能用。只是还带来了几个他们没想到的问题：

    [[2]]

    `COPY .` 把整个目录都公开了；容器以 root 身份运行；下次构建还可能不声不响地换成另一个版本的 nginx。[镜像](./images.mdx)做对了，后面每一步都会更轻松。

    [[3]]
release-it:
  source: zgy2oc
  linted: 3tmtyq
  text: |-
    ## 发布

    镜像已经推送到私有镜像仓库。从它到乘客的手机，中间还有四个对象，每个都靠名称或标签找到下一个，哪一处都不能写错：

    [[1]]

    路由还要挂到一个 [Gateway](./ingress-l7.mdx) 上，这也由你来写。

    不过，能打开页面只满足了第二项要求的一半。实验的场景会在有流量时替换你的 Pod。运行一遍，看看请求去了哪里。

    [[2]]
release-it/figure1.caption:
  source: qv5xbf
  linted: dsn6x0
  text: 请求失败时，从里往外测试：先测 Pod，再测 Service，最后测路由。
release-it/figure1.alt:
  source: 2s8fay
  linted: jrjnrj
  text: 乘客的请求经过 HTTPRoute 和 Service，到达 Deployment 创建的 Pod。有了镜像拉取 Secret，Pod 所在的节点才能拉取镜像。
release-it/figure1.boxes.ingress.label:
  source: w8fatp
  linted: csxlqs
  text: HTTPRoute
release-it/figure1.boxes.service.label:
  source: 8ta2zd
  linted: gpuc3t
  text: Service
release-it/figure1.boxes.service.note:
  source: j3iwv4
  linted: l1m747
  text: 80 端口
release-it/figure1.boxes.pods.label:
  source: gs85zb
  linted: uag1fv
  text: Pod
release-it/figure1.boxes.pods.note:
  source: kucdco
  linted: y29e99
  text: 8080 端口
release-it/figure1.boxes.deployment.label:
  source: ie301g
  linted: tcwml0
  text: Deployment
release-it/figure1.boxes.secret.label:
  source: mujdia
  linted: bcn2gz
  text: Secret
release-it/figure1.boxes.secret.note:
  source: p72jc0
  linted: 7wl1fi
  text: 镜像仓库凭据
release-it/figure1.arrows.0.step:
  source: s7acbp
  linted: w66m42
  text: HTTPRoute 指定 Service 及其端口。
release-it/figure1.arrows.1.step:
  source: 59sytw
  linted: m2n84n
  text: Service 按标签选出就绪的 Pod，并指定 Pod 的端口。
release-it/figure1.arrows.2.step:
  source: 3noiij
  linted: 9pg5ue
  text: Deployment 的模板给 Pod 打上这个标签。
release-it/figure1.arrows.3.step:
  source: gpoe5e
  linted: fnstae
  text: Pod 指定 Secret，kubelet 用它来拉取镜像。
harden-it:
  source: 3q0kfx
  linted: wuxzno
  text: |-
    ## 加固

    假设某天有人发现了 Web 服务器的漏洞，能在它的容器里执行命令。[Pod 安全准入](./pod-security.mdx)的 `restricted` 级别有多项限制，包括不让他当 root，却管不到入侵者想要的另外三样东西。自己试一试：

    [[1]]

    他能篡改时刻表，拿得到访问 API 服务器的令牌，也没有策略阻止他连接其他 Pod。一个只提供静态文件的网站，这些能力都用不着。

    [[2]]

    收紧权限后，网站很可能出错，因为镜像可能会写入文档里没提到的位置。每次只改一项，新 Pod 崩溃时就看它的日志。有就绪探针在，这期间旧 Pod 会继续提供服务。

    [[3]]
harden-it/figure1.caption:
  source: 46zb0q
  linted: 644fjr
  text: 每一层都假定上一层已经失守。
harden-it/figure1.alt:
  source: 7o5w8y
  linted: vbhqvs
  text: NetworkPolicy 限制谁能访问 Pod。安全上下文和只读文件系统限制入侵者在里面能做什么。不挂载令牌，再加上网络策略，限制了入侵者下一步能去哪里。
harden-it/figure1.rows.0.label:
  source: '35e636'
  linted: ttk8oo
  text: 入口
harden-it/figure1.rows.0.fields.0.note:
  source: 82ypsj
  linted: q4u3w3
  text: 仅限 Gateway 的代理
harden-it/figure1.rows.1.label:
  source: f1feb6
  linted: ooda0f
  text: 容器内部
harden-it/figure1.rows.1.fields.0.label:
  source: qc60y7
  linted: 3qjc4c
  text: 非 root
harden-it/figure1.rows.1.fields.0.note:
  source: d0da4z
  linted: vwc8d2
  text: 无 capability
harden-it/figure1.rows.1.fields.1.label:
  source: guy7xt
  linted: rokuu0
  text: 只读
harden-it/figure1.rows.1.fields.1.note:
  source: cs6cwe
  linted: m6lgt4
  text: 存储卷除外
harden-it/figure1.rows.2.label:
  source: velr8n
  linted: q2xbkr
  text: 横向移动
harden-it/figure1.rows.2.fields.0.label:
  source: 5tdy19
  linted: djj8t4
  text: 无令牌
harden-it/figure1.rows.2.fields.0.note:
  source: 62ifcc
  linted: b2pjok
  text: 拿不到凭据
harden-it/figure1.rows.2.fields.1.label:
  source: 657xxd
  linted: q3nric
  text: 禁止出站
harden-it/figure1.rows.2.fields.1.note:
  source: 28nqro
  linted: p116jl
  text: 连不上其他 Pod
let-it-grow:
  source: 2hfjg4
  linted: b7knk3
  text: |-
    ## 自动扩容

    平时两个副本绰绰有余。为了应对暴风雨天的访问量，开发人员试过[自动伸缩](./autoscaling.mdx)：

    [[1]]

    这个 `<unknown>` 你已经见过：Pod 没有设置 CPU [请求](./resources.mdx)。要确定请求值，先看应用的实际用量：

    [[2]]

    要在这个空闲用量之上留出余量，再想一想，下一次 `kubectl apply` 会怎样影响自动伸缩的结果。副本数短暂降到 1，在实验中无妨，繁忙的网站则[另有办法](https://kubernetes.io/docs/concepts/workloads/autoscaling/horizontal-pod-autoscale/#migrating-deployments-and-statefulsets-to-horizontal-autoscaling)。

    :::info[模拟说明]
    nginx 返回页面几乎不耗 CPU，所以实验在其中一个 Pod 里运行死循环，来模拟暴风雨天的负载。
    :::

    [[3]]
lose-a-node:
  source: 0p5lmo
  linted: 5pfw4n
  text: |-
    ## 失去一个节点

    两个副本听起来有冗余，可看看它们运行在哪里：

    [[1]]

    创建这些 Pod 时，`worker-2` 恰好处于封锁状态。`worker-1` 下线有两种可能：[排空](./maintenance.mdx)和断电，只有前者会事先征求同意。两种情况都要防范，而且[副本的分布规则](./scheduling-methods.mdx#topology-spread)不能妨碍排空。

    即便如此，在 Kubernetes [发现故障](./failure-detection.mdx)之前，仍有部分请求会发往宕机的节点。这靠清单解决不了，所以客户端要设置较短的超时并重试。

    [[2]]
after-monday:
  source: pa4qop
  linted: axdvfq
  text: |-
    ## 周一之后

    五项要求现在都满足了，这些实验里的文件可以当作任何无状态服务的模板。

    网站仍有欠缺。它还没有 [HTTPS](./ingress-l7.mdx#https)。Gateway 的代理只有一个 Pod，也需要像网站一样加以保障。请求失败时还没有[告警](./monitoring.mdx)。等网站开始售票，还得考虑[数据库](./stateful.mdx)和备份。
troubleshooting:
  source: e0rnl0
  linted: 3iyacr
  text: |-
    ## 故障排查

    | 现象 | 可能的原因 | 命令 |
    | --- | --- | --- |
    | Gateway 返回 404 | 路由的主机名或所属的 Gateway 写错了 | `kubectl describe httproute` |
    | Gateway 返回 502、503 或 504 | 没有就绪的端点、端口写错，或被策略拦截 | `kubectl get endpointslices` |
    | 加固后出现 `CrashLoopBackOff` | 服务器在往只读目录写文件 | `kubectl logs POD --previous` |
    | 重建的 Pod 一直处于 `Pending` 状态 | 分布约束把不可用的节点也算了进去 | `kubectl describe pod POD` |
summary:
  source: i3v50m
  linted: zv9hig
  text: |-
    ## 小结

    - 选用版本固定、无特权的基础镜像，只复制应用需要的文件。
    - 要想发布时不丢请求，需要就绪探针，还要在停止之前稍等片刻，并且服务端要[关闭连接](./termination.mdx#kept-connections)。
    - 应用用不到的都去掉：root、capability、可写的文件、API 令牌和敞开的网络通路。
    - [PodDisruptionBudget](./maintenance.mdx) 应对排空，分散副本应对故障。每一条都要亲手制造故障来验证。

    不靠指导，你也把轮渡网站从 Dockerfile 送上了生产环境。还想试试限时完成，就做一套[模拟考试](/exam/)。
quiz:
  source: blfc9b
  linted: u92yi1
  text: |-
    ## 测验

    [[1]]
further-reading:
  source: lrgqls
  linted: zijqn7
  text: |-
    ## 延伸阅读

    - [应用安全检查清单](https://kubernetes.io/docs/concepts/security/application-security-checklist/)
    - [Pod 安全标准](https://kubernetes.io/docs/concepts/security/pod-security-standards/)
    - [生产环境](https://kubernetes.io/docs/setup/production-environment/)
