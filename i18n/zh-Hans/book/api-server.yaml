meta.description:
  source: wux5m9
  linted: a0e73j
  text: 写请求在到达 etcd 之前要经过哪些阶段，如何用准入策略和 Webhook 添加规则，以及客户端如何得知结果。
(top):
  source: 8hj5z7
  linted: pif8v8
  text: |-
    你明明是集群管理员，命令却报了 `forbidden`。权限一样不缺，那是谁拒绝了请求？

    对集群状态的每一次读写都要经过 API 服务器，也就是 **kube-apiserver**（003-03、004-29）。写请求还要在那里通过几道相互独立的检查，才能到达 etcd（003-04）。下面这个请求有三处问题，逐个改正，观察报错怎样变化。

    [[1]]
(top)/explorable1.title:
  source: 4f45fo
  linted: s9nvw0
  text: 哪道检查拒绝了 Pod？
(top)/explorable1.caption:
  source: ujt0vj
  linted: bt0e07
  text: 只要有一个阶段不通过，请求就到此结束，所以前一个错误可能掩盖后一个。这个集群有一条禁用 `latest` 标签的规则。
(top)/explorable1.alt:
  source: j2b7kr
  linted: xt38fn
  text: 上方是一条 kubectl 命令及其报错，下方依次列出 API 服务器的各个阶段，停在拒绝请求的那个阶段。
(top)/explorable1.controls.who.label:
  source: f07nqf
  linted: ix1e5e
  text: 发送方
(top)/explorable1.controls.who.options.0.label:
  source: g7wflf
  linted: q32d6c
  text: 无效令牌
(top)/explorable1.controls.who.options.1.label:
  source: uzviwy
  linted: yyqj37
  text: 没有角色的用户
(top)/explorable1.controls.who.options.2.label:
  source: xbraak
  linted: 87b3dq
  text: 管理员
(top)/explorable1.controls.name.label:
  source: x93ckz
  linted: x5hc8p
  text: 名称
(top)/explorable1.controls.tag.label:
  source: r1s9r0
  linted: 631ywl
  text: 镜像标签
(top)/explorable1.chain.0.actor:
  source: iw2v4m
  linted: kuq2ak
  text: 认证
(top)/explorable1.chain.0.label:
  source: 4ardl5
  linted: 7eae89
  text: 认出用户
(top)/explorable1.chain.1.actor:
  source: 10qpzp
  linted: 4emxpa
  text: 鉴权
(top)/explorable1.chain.1.label:
  source: vxx90z
  linted: gorg93
  text: 允许操作
(top)/explorable1.chain.2.actor:
  source: sy9u39
  linted: oeobb1
  text: 校验
(top)/explorable1.chain.2.label:
  source: 7qjhjw
  linted: bgt5hm
  text: 接受字段
(top)/explorable1.chain.3.actor:
  source: 09c68o
  linted: gr9bll
  text: 准入
(top)/explorable1.chain.3.label:
  source: i4clgj
  linted: 7tmbbh
  text: 接受镜像
(top)/explorable1.chain.4.label:
  source: pqkaz0
  linted: rpoij8
  text: 保存 Pod
(top)/explorable1.results.0.text:
  source: fz1kur
  linted: 49pk8h
  text: '**未通过认证**（Unauthorized）。API 服务器不知道是谁在请求，后面的也就不看了。'
(top)/explorable1.results.1.text:
  source: 4h49ta
  linted: w05gv7
  text: '**禁止访问**（Forbidden）。`ben` 无权创建 Pod，所以 Pod 本身不会受到检查。'
(top)/explorable1.results.2.text:
  source: rlmrne
  linted: oqg16n
  text: '**对象无效**（Invalid）。任何集群都不允许 Pod 名称里有大写字母。'
(top)/explorable1.results.3.text:
  source: sk0wc2
  linted: ll40es
  text: '**遭到拒绝**（Denied）。Pod 本身有效，但违反了这个集群的规则，管理员也不能例外。'
(top)/explorable1.results.4.text:
  source: wytcw1
  linted: jdkglt
  text: '**已保存**。请求通过了所有阶段。'
the-stages-of-a-request:
  source: b44o1y
  linted: q46tnk
  text: |-
    ## 请求的各个阶段

    Kubernetes API 是 REST API：每个对象都有一个 URL，`kubectl` 等客户端通过 HTTP 请求来操作它（002-10、004-30）。写请求要经过六个阶段，在哪个阶段被拒绝，就在哪里结束。

    [[1]]

    看报错的措辞，就能知道它出自哪个阶段。**认证**（authentication）根据证书或令牌识别你的身份（004-33），拒绝时报 `Unauthorized`。接着，**鉴权**（authorization）按 [RBAC 规则](./access.mdx)做判断，拒绝时会指出是哪个用户：

    [[2]]

    **变更准入**（mutating admission）可以修改对象（004-35）。到这一步，API 服务器也已经填好了 `restartPolicy: Always` 之类的默认值，所以你读回来的字段会比提交的多（004-28）。

    **校验**（validation）按所属资源类型的规则检查对象（004-31），拒绝时返回 `422`，并在消息中指出是哪个字段：

    [[3]]

    **验证准入**（validating admission）执行这个集群自己的规则，比如配额，拒绝时通常返回 `403` 或 `422`。它排在变更之后，这样检查的才是最终要保存的对象。

    [[4]]

    开头的疑问就出在这里。状态码同样是 403，但消息里提到的是配额，而不是用户。其他准入规则还会用别的状态码，所以判断阶段要以消息为准。

    **存储**（storage）阶段把对象写入 etcd。如果名称已被占用，或者你的 [`resourceVersion` 已经过时](./etcd.mdx#concurrent-writes-and-resourceversion)，就返回 `409 Conflict`（004-32）。同一份清单应用两次，这两种情况都不会出现，因为清单描述的是状态，而不是变更（003-05）。

    [[5]]
the-stages-of-a-request/figure1.caption:
  source: kgl0ta
  linted: wejwis
  text: 写请求要经过全部六个阶段，读请求则跳过准入和校验。
the-stages-of-a-request/figure1.alt:
  source: 264gjn
  linted: by9n4o
  text: 请求依次经过认证、鉴权、变更准入、校验、验证准入和存储。拒绝时，认证返回 401，鉴权返回 403，校验返回 422，存储返回 409。
the-stages-of-a-request/figure1.boxes.authn.label:
  source: zw1wl3
  linted: ume4hj
  text: 1. 认证
the-stages-of-a-request/figure1.boxes.authn.note:
  source: jy93ox
  linted: ouvx6m
  text: 是谁在请求？拒绝时返回 401
the-stages-of-a-request/figure1.boxes.authz.label:
  source: 89nplj
  linted: 5f97m6
  text: 2. 鉴权
the-stages-of-a-request/figure1.boxes.authz.note:
  source: tiu1wt
  linted: nqsis9
  text: 有权限吗？拒绝时返回 403
the-stages-of-a-request/figure1.boxes.mutate.label:
  source: g4rsen
  linted: hcpgep
  text: 3. 变更准入
the-stages-of-a-request/figure1.boxes.mutate.note:
  source: kiw9dv
  linted: 1dqbq9
  text: 可以修改对象
the-stages-of-a-request/figure1.boxes.valid.label:
  source: z543zr
  linted: 1nc63o
  text: 4. 校验
the-stages-of-a-request/figure1.boxes.valid.note:
  source: zn429m
  linted: 25cgzw
  text: 格式正确吗？拒绝时返回 422
the-stages-of-a-request/figure1.boxes.admit.label:
  source: 9mrjmb
  linted: kdamdn
  text: 5. 验证准入
the-stages-of-a-request/figure1.boxes.admit.note:
  source: nbem90
  linted: ibyyq4
  text: 符合集群的规则吗？
the-stages-of-a-request/figure1.boxes.store.label:
  source: daypxj
  linted: goibzh
  text: 6. 存储
the-stages-of-a-request/figure1.boxes.store.note:
  source: g2zgoq
  linted: gkelfq
  text: 是最新版本吗？拒绝时返回 409
add-your-own-rules-with-an-admission-policy:
  source: gm8iab
  linted: bqdj5a
  text: |-
    ## 添加自己的规则：准入策略

    RBAC 能规定谁可以创建 Pod，却管不了 Pod 里可以有什么。这要靠准入规则；在你写出规则之前，几乎任何有效的 Pod 都会放行（001-08、001-09）。

    最简单的办法是用 **ValidatingAdmissionPolicy**（验证准入策略）。它包含用 **CEL**（通用表达式语言，Common Expression Language）写的表达式，由 API 服务器自己求值。策略只是定义规则，还得由 **ValidatingAdmissionPolicyBinding**（策略绑定）指明在哪里生效、违规时怎么处理，它才会起作用。下面这一对对象会在命名空间 `shop` 中拒绝以 `:latest` 结尾的镜像名：

    [[1]]

    `matchConstraints` 选出要检查的请求，其中包含 `UPDATE`，是因为 Pod 的镜像事后还能改。`validations` 下的每个表达式都必须为真；设置了 `failurePolicy: Fail` 时，表达式求值出错也会拒绝请求。在绑定中，`Deny` 会拒绝违规的请求，`Warn` 和 `Audit` 则只做报告。

    [[2]]

    消息里给出了策略和绑定的名称。再来看表达式：`images` 列出新 Pod 的镜像，每个镜像要么不以 `:latest` 结尾，要么已经在 `previous` 里。如果没有后面这个例外，策略生效前就存在的 Pod 连标签都打不了，因为每次更新都会被拒绝。

    | 表达式 | 含义 |
    | --- | --- |
    | `object`、`oldObject` | 请求中的对象和已保存的对象，创建时后者为 `null` |
    | `list.map(c, c.image)` | 由每一项的 `image` 组成的新列表 |
    | `list.all(i, TEST)` | 每一项都满足条件时为真 |
    | `i.startsWith('a')`、`i.endsWith('z')` | 对字符串的判断 |
    | `i in list`、`list1 + list2` | 判断是否在列表中；拼接两个列表 |
    | `!A`、`A && B`、`A \|\| B` | 非、与、或 |
    | `(TEST ? THEN : ELSE)` | 条件为真时取 `THEN`，否则取 `ELSE` |
    | `has(object.spec.volumes)` | 判断可选字段是否存在，因为读取不存在的字段会出错 |

    这个策略还有三个漏洞。一是它会放行不带标签的镜像，而不带标签也等于 `latest`；二是它没有匹配 `pods/ephemeralcontainers`，而 `kubectl debug` 正是通过这个子资源添加容器的；三是它漏掉了 `initContainers`。这个列表是可选的，所以要这样读取：`(has(object.spec.initContainers) ? object.spec.initContainers : [])`。

    [[3]]
admission-webhooks:
  source: esnzc9
  linted: 51l3ow
  text: |-
    ## 表达式不够用时：Webhook

    有些规则光靠表达式做不到，比如检查镜像的签名。**准入 Webhook**（admission webhook）是你自己运行的 HTTPS 服务，每来一个匹配的请求，API 服务器就调用它一次。API 服务器主动发起连接的情况不多，这是其中之一（004-11、004-13）。注册 Webhook 要用这样一个对象：

    [[1]]

    `clientConfig` 指定要调用的 Service。要让 Webhook 真正可用，还得在这里提供 `caBundle`，供 API 服务器验证它的证书。`namespaceSelector` 把 Webhook 限定在部分命名空间：运算符 `In` 选中列出的那些，`NotIn` 选中其余所有的。不写选择器，就对所有命名空间生效。

    `failurePolicy` 决定连不上 Webhook 时怎么办：`Ignore` 不经检查直接放行，`Fail` 则拒绝请求。这个集群里没有名为 `checker` 的 Service，正好可以看到效果：

    [[2]]

    读取 Pod 不受影响，因为读请求不经过准入。重启 API 服务器也解除不了拦截，因为这份配置和其他对象一样保存在 etcd 里。你只能修改或删除这个对象：

    [[3]]

    对安全规则来说，`Fail` 是正确的选择，但这样一来，创建 Pod 就要依赖 Webhook，而 Webhook 自己也运行在 Pod 里。

    [[4]]
follow-changes-with-list-and-watch:
  source: ueo0uw
  linted: ep5l9w
  text: |-
    ## 写入之后：list 与 watch

    写请求通过所有阶段后，API 服务器还剩一件事要做：通知关心这次变更的客户端。客户端并不轮询，而是各自保持一个 **watch** 请求不断开。每发生一次变更，API 服务器就通过这个请求推送一个 `ADDED`、`MODIFIED` 或 `DELETED` 事件（003-10、004-39）。

    客户端先发送 **list**（列出）请求，得到对象的当前状态，以及整个列表的 `resourceVersion`，再从这个版本开始 watch，这样中间就不会漏掉任何变更。kubectl 也是这么做的。下面在它监听的同时，后台创建了一个 ConfigMap，随即又删掉：

    [[1]]

    第一行来自 list，其余各行来自 watch。如果连接断开，客户端就从最后见到的版本继续，API 服务器会从一小段历史记录中，把它错过的事件重放一遍。

    这段历史记录可能只涵盖一分钟左右，而且 API 服务器一重启就从头开始。如果客户端请求的版本太旧，API 服务器不会悄悄跳过缺失的部分，而是返回 **410 Gone**，原因为 `Expired`。

    [[2]]

    这时客户端会重新 list，把结果与本地的那一份对比：只出现在列表里的对象是新建的，只出现在本地的对象已经删除。客户端库把这套流程封装了起来，称为 **Informer**（通知器）。

    [[3]]

    :::note[常见误区：看到“created”，就说明事情已经在办了]

    API 服务器只负责检查对象、保存对象和通知监听方。它不会为 Deployment 创建 Pod，不会维护 Service 的端点，也不会启动控制器（004-36、004-37）。这个集群没有 Ingress 控制器，却照样接受 Ingress：

    [[4]]

    `ADDRESS` 一直是空的。如果 `created` 之后没有下文，就检查负责这种对象的[控制器](./controllers.mdx)是否在运行。

    :::

    :::source

    笔记说“授权插件认证客户端”。其实识别客户端身份的是认证，鉴权（笔记中称“授权”）决定的是它能做什么（004-34）。笔记还说 API 服务器会“启动控制器”，这是“enables”一词的误抄：它只是让控制器能够观察到变更（004-38）。etcd 既保存期望状态，也保存观测到的状态。其他关键术语：准入控制（admission control）、Webhook（笔记中称“网络钩子”）、watch（笔记中称“监听”）。

    :::
follow-changes-with-list-and-watch/figure1.caption:
  source: 8cvue4
  linted: iyruy3
  text: 收到 410 后，客户端拿不到错过的事件，但重新 list 就能得到当前状态。
follow-changes-with-list-and-watch/figure1.alt:
  source: 2xhbfp
  linted: qf6kvj
  text: 客户端在版本 100 时 list 对象，并从这个版本开始 watch。收到版本 105 的事件后，连接断开。再从 105 开始 watch 时收到 410 Expired，于是重新 list，把结果与缓存对比，再从版本 900 开始 watch。
follow-changes-with-list-and-watch/figure1.lanes.0:
  source: 23xjcj
  linted: pxox5e
  text: 客户端
follow-changes-with-list-and-watch/figure1.lanes.1:
  source: de808r
  linted: ubvym3
  text: API 服务器
follow-changes-with-list-and-watch/figure1.messages.0.label:
  source: v2fdlx
  linted: g7lq9i
  text: list
follow-changes-with-list-and-watch/figure1.messages.1.label:
  source: v6jis6
  linted: h1kd0f
  text: 对象，版本 100
follow-changes-with-list-and-watch/figure1.messages.2.label:
  source: 662bcf
  linted: p2e44c
  text: 从 100 起 watch
follow-changes-with-list-and-watch/figure1.messages.3.label:
  source: q56oa3
  linted: qeqgru
  text: MODIFIED，版本 105
follow-changes-with-list-and-watch/figure1.messages.4.label:
  source: cea3he
  linted: m1yhgb
  text: 长时间断开连接
follow-changes-with-list-and-watch/figure1.messages.5.label:
  source: ko4uvu
  linted: bxrkef
  text: 从 105 起 watch
follow-changes-with-list-and-watch/figure1.messages.6.label:
  source: 9bt93o
  linted: ox9vw1
  text: 410 Expired
follow-changes-with-list-and-watch/figure1.messages.7.label:
  source: v2fdlx
  linted: g7lq9i
  text: list
follow-changes-with-list-and-watch/figure1.messages.8.label:
  source: cvcizw
  linted: empyx4
  text: 对象，版本 900
follow-changes-with-list-and-watch/figure1.messages.9.label:
  source: rj81qt
  linted: twslay
  text: 与缓存对比
follow-changes-with-list-and-watch/figure1.messages.10.label:
  source: za4n6u
  linted: eq0kj0
  text: 从 900 起 watch
troubleshooting:
  source: 21ks8e
  linted: szhlg6
  text: |-
    ## 故障排查

    | 消息 | 原因 | 命令 |
    | --- | --- | --- |
    | `Unauthorized` | 凭据无效或已过期 | `kubectl auth whoami` |
    | `User "…" cannot list resource` | 缺少 RBAC 权限 | `kubectl auth can-i --list` |
    | `is invalid`，并带有字段名 | 对象写错了 | `kubectl explain KIND.FIELD` |
    | `exceeded quota` | 受 ResourceQuota 限制 | `kubectl describe quota -n NAMESPACE` |
    | `ValidatingAdmissionPolicy … denied request` | 被准入策略拒绝 | `kubectl get validatingadmissionpolicies` |
    | `failed calling webhook` | 连不上某个 Webhook | `kubectl get validatingwebhookconfigurations` |
    | `the object has been modified` | `resourceVersion` 已过时 | 运行 `kubectl get KIND NAME -o yaml` 后重试 |
summary:
  source: wnknr7
  linted: eleg7o
  text: |-
    ## 小结

    - 写请求依次经过认证、鉴权、变更准入、校验、验证准入和存储。读请求跳过准入和校验。
    - 准入策略需要绑定。设置了 `failurePolicy: Fail` 的 Webhook，作用范围不能包含它自己依赖的 Pod。
    - 客户端先 list 再 watch。收到 410 后，重新 list 并对比。
quiz:
  source: blfc9b
  linted: u92yi1
  text: |-
    ## 测验

    [[1]]
further-reading:
  source: 17juzj
  linted: vsn5p7
  text: |-
    ## 延伸阅读

    - [Kubernetes API 的访问控制](https://kubernetes.io/docs/concepts/security/controlling-access/)
    - [验证准入策略](https://kubernetes.io/docs/reference/access-authn-authz/validating-admission-policy/)
    - [准入 Webhook 良好实践](https://kubernetes.io/docs/concepts/cluster-administration/admission-webhooks-good-practices/)
    - [Kubernetes API 概念](https://kubernetes.io/docs/reference/using-api/api-concepts/)
