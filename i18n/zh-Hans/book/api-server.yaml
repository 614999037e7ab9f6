meta.description:
  source: pw95d6
  linted: sbz8m6
  text: 写请求到达 etcd 之前要经过哪些阶段，以及如何用准入策略或 Webhook 加上自己的规则。
(top):
  source: fjahfq
  linted: 3401b8
  text: |-
    你是集群管理员，什么权限都不缺。可是用 `kubectl run` 创建一个完全合法的 Pod，得到的却是 `denied request`。还有什么能否决管理员？

    [[1]]
(top)/explorable1.title:
  source: sen7r4
  linted: sdr032
  text: 过了三道检查，卡在第四道
(top)/explorable1.caption:
  source: 93ezfi
  linted: lk0gkg
  text: 观察请求停在哪里，再给镜像换一个固定的标签。
(top)/explorable1.alt:
  source: cgs97t
  linted: zdgllz
  text: 管理员的请求通过了认证、鉴权和校验，却在准入处被弹回。换成固定的镜像标签后，请求到达 etcd。
(top)/explorable1.controls.tag.label:
  source: r1s9r0
  linted: 631ywl
  text: 镜像标签
(top)/explorable1.controls.tag.options.0.label:
  source: qt9ds5
  linted: bensx8
  text: latest
(top)/explorable1.pictures.0.gates.1.note:
  source: zrnt9u
  linted: ekiu8w
  text: admin 拥有全部权限
(top)/explorable1.pictures.0.gates.2.note:
  source: e9on7q
  linted: 6styax
  text: 名称不含大写
(top)/explorable1.pictures.0.gates.3.note:
  source: dvgcdj
  linted: dzpjw8
  text: 本集群禁用 latest
(top)/explorable1.results.0.text:
  source: 7z39gu
  linted: iwey7l
  text: '**遭到拒绝**。这个集群有自己的规则，管理员也不能例外。'
(top)/explorable1.results.1.text:
  source: v1ggll
  linted: xrnftd
  text: '**已保存**。请求通过全部检查，才能到达 etcd。'
the-stages-of-a-request:
  source: 3bwu2q
  linted: lass12
  text: |-
    ## 请求的各个阶段

    API 服务器，也就是 **kube-apiserver**，是[整个集群的枢纽](./components.mdx#the-control-plane-and-the-nodes)（003-03、004-29）。它提供 REST API，每个对象都有一个 URL，所以 `kubectl run` 不过是向 `/api/v1/namespaces/default/pods` 发一个 HTTP `POST` 请求（002-10、004-30）。控制器和 kubelet 用的也是这套 API，而直接访问 etcd 的只有 API 服务器（003-04）。

    因此，只有把规则设在这里，才能约束所有人。写请求在这里要经过六个阶段，在哪个阶段被拒绝，就在哪里结束。上图画的是最常拒绝请求的四个。下面跟着一个 Pod 走完全部六个阶段，并亲手写出拦住你的那条规则。

    [[1]]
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
authentication:
  source: 6p34hi
  linted: u2o7gc
  text: |-
    ## 认证：是谁在请求？

    API 服务器得先知道调用方是谁，才能做别的判断。**认证**（authentication）根据凭据得出用户名和所属的组（004-33）。人出示的是[客户端证书](./certificates.mdx#cluster-ca)，或者公司登录服务签发的令牌。Pod 出示的是自己 **ServiceAccount**（服务账号）的令牌，这是一种专供程序使用的身份。

    kubectl 把你的凭据保存在一个文件里。往里面加一个编造的令牌，用它试试：

    [[1]]

    这就是 HTTP 状态码 **401**。虽然写着 `Unauthorized`，意思却是“我不认识你”，所以给什么权限都没用。
authorization:
  source: 07fvbt
  linted: ublxx7
  text: |-
    ## 鉴权：RBAC

    假设 API 服务器认识你的同事 Ben，那他能创建 Pod 吗？这要由**鉴权**（authorization）来决定。管理员可以用 `--as` 以其他用户的身份发送请求：

    [[1]]

    这条 **403** 报错列出了鉴权的主要依据：用户、操作（verb）、资源和命名空间。最常用的鉴权方式是 **RBAC**（基于角色的访问控制），没有授予的一律禁止。**Role** 列出可以对哪些资源执行哪些操作，**RoleBinding** 再把这个 Role 授予用户。

    [[2]]

    把读取和创建两种权限都授予 Ben，他的请求就能通过：

    [[3]]

    [RBAC 的内容不止这些](./access.mdx)，但它从不查看 Pod 的内容，所以嫌你镜像标签不对的不可能是它。
authorization/explorable1.title:
  source: v22uj9
  linted: qbarag
  text: 身份确认了，还得有权限
authorization/explorable1.caption:
  source: tqyf4t
  linted: pp6nx0
  text: Ben 的 Role 只允许读取 Pod。再授予他一种操作，或者换上无效的令牌。
authorization/explorable1.alt:
  source: x5e0lp
  linted: x5towi
  text: Ben 通过了认证，但 Role 里没有 create 时，会在鉴权处被弹回。无效的令牌在第一个道闸就被拦下。
authorization/explorable1.controls.has.label:
  source: 17e5kp
  linted: jr487a
  text: Ben 持有
authorization/explorable1.controls.has.options.0.label:
  source: jj0tvs
  linted: 2wgdew
  text: get 权限
authorization/explorable1.controls.has.options.1.label:
  source: ylnnet
  linted: wiyzae
  text: 再加 create
authorization/explorable1.controls.has.options.2.label:
  source: g7wflf
  linted: q32d6c
  text: 无效令牌
authorization/explorable1.pictures.0.gates.1.note:
  source: 55cw1n
  linted: nsbgg9
  text: Ben 的 Role：<<verbs>>
authorization/explorable1.pictures.0.gates.2.note:
  source: e9on7q
  linted: 6styax
  text: 名称不含大写
authorization/explorable1.pictures.0.gates.3.note:
  source: dq4ltk
  linted: e9e77b
  text: 还没有规则
authorization/explorable1.results.0.text:
  source: uftded
  linted: bwj7mk
  text: '**401**。API 服务器认不出这是 Ben，也就不会去看他的 Role。'
authorization/explorable1.results.1.text:
  source: w6vhou
  linted: 50nas3
  text: '**403**。API 服务器认识 Ben，但没有哪个 Role 允许他创建 Pod。'
authorization/explorable1.results.2.text:
  source: 95dzqc
  linted: 7ezl3e
  text: '**Ben 可以创建 Pod 了**，而且不管里面写了什么都可以。'
mutation-and-validation:
  source: bppwe6
  linted: 3dwv8o
  text: |-
    ## 变更准入与校验

    接下来的三个阶段才会查看对象的内容，读请求不经过它们。它们甚至会修改对象。Ben 只给了名称和镜像，把他的 Pod 读回来看看：

    [[1]]

    宽限期是默认值：字段没写，API 服务器就会补上，`restartPolicy: Always` 也是这么来的（004-28）。ServiceAccount 则来自**准入**（admission），也就是每个写请求都要经过的一串插件（004-35）。先运行的那一批属于**变更准入**（mutating admission），可以修改对象。你也可以用 MutatingAdmissionPolicy 加上自己的修改，比如给每个 Pod 注入边车容器。

    修改有可能把对象改坏，所以**校验**（validation）排在它后面。校验规则是内置的，比如“名称里不能有大写字母”，不通过就返回 **422**（004-31）。这些规则同样不禁止 `latest`。
add-your-own-rules-with-an-admission-policy:
  source: lsy8dv
  linted: gyjz6w
  text: |-
    ## 验证准入：写一条策略

    那就只剩**验证准入**（validating admission）了，每个集群自己的规则都放在这里。它只能拒绝，不能修改，又排在所有修改之后，所以检查的正是最终要保存的对象。限制命名空间用量的[配额](./tenancy.mdx)，以及能把特权容器挡在外面的 [Pod 安全准入](./pod-security.mdx)，都在这个阶段生效。不过在你设置这类规则之前，几乎任何合法的 Pod 都进得来（001-08、001-09）。

    `latest` 标签会随每次发布而变，所以重建出来的 Pod 可能运行你从没测试过的代码。要禁用它，可以写一个 **ValidatingAdmissionPolicy**（验证准入策略），其中的规则用 **CEL**（通用表达式语言）编写。策略本身不起作用，还要有绑定来指定适用范围，这里是命名空间 `prod`：

    [[1]]

    `object` 是请求中的 Pod，`all(c, TEST)` 要求每个容器 `c` 都满足条件，`!` 表示“非”。设置了 `failurePolicy: Fail`，表达式求值出错时也会拒绝请求。在繁忙的集群上，先用 `Warn` 代替 `Deny`，看看这条规则会影响到谁。

    在策略生效前创建一个 Pod，生效后再试一个：

    [[2]]
objects-older-than-the-rule:
  source: bi3904
  linted: t1k619
  text: |-
    ### 规则生效前就有的对象

    这正是开头的那次拒绝。那 `old` 呢？准入只检查请求，从不回头检查已经保存的对象，所以它还在运行。但给它打个标签试试：

    [[1]]

    镜像可以事后修改，所以我们也匹配了 `UPDATE`，结果每次更新，策略都要检查整个 Pod。如果只想拦截**新**镜像，就要和已保存的 Pod，也就是 `oldObject` 比较；创建时它是 `null`：

    [[2]]

    这两个 `variables` 分别列出请求之后和之前的镜像。每个镜像要么不以 `:latest` 结尾，要么（`||`）原来就有。第一版规则漏掉的 Init 容器，这次也算上了。读取不存在的字段会出错，所以先用 `has` 判断有没有这个列表。

    [[3]]

    完整的策略还应该拒绝既没有标签也没有[摘要](./images.mdx#a-tag-can-move-a-digest-cannot)的镜像，因为那也等于 `latest`；还应该匹配 `pods/ephemeralcontainers`，`kubectl debug` 就是通过它添加容器的。下面的实验要用 `startsWith` 检查镜像名称的开头。

    [[4]]
admission-webhooks:
  source: 2ld0m2
  linted: m24y11
  text: |-
    ## 准入 Webhook

    如果规则需要查询外部信息，比如镜像的签名，该怎么办？表达式做不到，这就需要**准入 Webhook**（admission webhook）：它是你自己运行的 HTTPS 服务，API 服务器每遇到匹配的请求都会去问它（004-11、004-13）。验证型 Webhook 回复同意还是拒绝，变更型 Webhook 还可以附上修改。注册时要创建这样一个对象：

    [[1]]

    `clientConfig` 指定要调用的 Service；Webhook 要真正工作，这里还得有 `caBundle`，用来验证它的证书。`namespaceSelector` 限定命名空间：`In` 选中列表里的，`NotIn` 选中列表之外的。不写选择器，Webhook 就对所有命名空间生效。

    这样一来，每个匹配的写请求都多依赖了一个 Pod。这个 Pod 挂了怎么办，由 `failurePolicy` 决定：

    [[2]]

    安全规则必须用 `Fail`，所以要运行多个副本，并缩小选择器的范围，把 Webhook 自己的 Pod 排除在外。我们的集群里没有 `checker`，正好可以看看报错：

    [[3]]

    读请求不经过准入，所以不受影响。重启 API 服务器也没用，因为这份配置保存在 etcd 里，只能修改或删除它：

    [[4]]
admission-webhooks/explorable1.title:
  source: zm65az
  linted: p7yoe1
  text: Webhook 没有响应
admission-webhooks/explorable1.caption:
  source: rszdt8
  linted: s63194
  text: checker 没有 Pod。比较两种失败策略。
admission-webhooks/explorable1.alt:
  source: 4f2vye
  linted: gzukuf
  text: 使用 Fail 时，连不上的 Webhook 会拦下发往 prod 的两个 Pod，不管用的是什么镜像。使用 Ignore 时，两个都不经检查就进去了。发往其他命名空间的 Pod 始终能通过。
admission-webhooks/explorable1.controls.policy.options.0.label:
  source: 4eql9x
  linted: d4tjyn
  text: Fail
admission-webhooks/explorable1.controls.policy.options.1.label:
  source: 4g0a9q
  linted: a3alnk
  text: Ignore
admission-webhooks/explorable1.pictures.0.requests.0.label:
  source: 5et7vt
  linted: lxkaam
  text: 已签名
admission-webhooks/explorable1.pictures.0.requests.1.label:
  source: awliy7
  linted: pufgh8
  text: 未签名
admission-webhooks/explorable1.pictures.0.requests.2.label:
  source: awliy7
  linted: pufgh8
  text: 未签名
admission-webhooks/explorable1.results.0.text:
  source: 8s56hm
  linted: hu5oms
  text: '**`prod` 里什么 Pod 都建不了**，合规的也不行。'
admission-webhooks/explorable1.results.1.text:
  source: by49vp
  linted: gq4zqk
  text: '**所有 Pod 都进去了**，包括 Webhook 本该拦下的那个。'
storage:
  source: jcjzix
  linted: 77hqj0
  text: |-
    ## 存储：已创建不等于在运行

    走到这一步的请求会写入 etcd，除非名称已被占用，或者 [**resourceVersion**](./etcd.mdx#concurrent-writes-and-resourceversion) 已经过时，这两种情况返回 **409**（004-32）。同一份清单提交两次不会遇到这些问题，因为 `kubectl apply` 只在对象不存在时才创建，否则就把它修补成清单描述的状态（003-05）。随后 API 服务器返回响应，并把对象发给所有监听这类对象的客户端。

    它的工作到此为止：既不为 Deployment 创建 Pod，也不为 Service 维护端点（004-36、004-37）。这些由控制器来做，而控制器发出的请求同样要经过这六个阶段。那么，针对 Pod 的禁令对 Deployment 有什么影响？

    [[1]]

    控制器没法把报错送到你的终端，所以把这次拒绝记在 ReplicaSet 的事件里：

    [[2]]
storage/explorable1.title:
  source: 4lpc1z
  linted: lnark4
  text: Deployment 进得来，Pod 进不来
storage/explorable1.caption:
  source: xmk769
  linted: doxje7
  text: 观察 Deployment 能走多远，再给镜像换一个固定的标签。
storage/explorable1.alt:
  source: z33toh
  linted: 6b0658
  text: API 服务器保存了 Deployment，随后却拒绝了控制器管理器创建 Pod 的请求。换成固定标签后，Pod 顺利启动。
storage/explorable1.controls.tag.label:
  source: r1s9r0
  linted: 631ywl
  text: 镜像标签
storage/explorable1.controls.tag.options.0.label:
  source: qt9ds5
  linted: bensx8
  text: latest
storage/explorable1.pictures.0.label:
  source: ie301g
  linted: tcwml0
  text: Deployment
storage/explorable1.results.0.text:
  source: mm0zzt
  linted: te22sd
  text: '**kubectl 显示 `created`，却不见 Pod**。这次被拒绝的是控制器。'
storage/explorable1.results.1.text:
  source: k75fq9
  linted: w6an4o
  text: '**Pod 启动了**，因为控制器的请求也通过了准入。'
read-the-refusal:
  source: j18wue
  linted: 762eu8
  text: |-
    ## 生产环境：读懂拒绝的原因

    判断原因要看报错内容，不能只看状态码，因为准入也可能返回 403 或 422。另外，请求遇到第一次拒绝就结束了，所以一个问题可能掩盖另一个。下面这个请求有三处问题：

    [[1]]

    :::source

    笔记说“授权插件认证客户端”。其实识别客户端身份的是认证，鉴权（笔记中称“授权”）决定的是它能做什么（004-34）。笔记还说 API 服务器会“启动控制器”，这是“enables”一词的误抄：它只是让控制器能够观察到变更（004-38）。etcd 既保存期望状态，也保存观测到的状态。

    :::
read-the-refusal/explorable1.title:
  source: 4f45fo
  linted: s9nvw0
  text: 哪道检查拒绝了 Pod？
read-the-refusal/explorable1.caption:
  source: 2xw81h
  linted: gsihup
  text: 你能让请求一路到达 etcd 吗？
read-the-refusal/explorable1.alt:
  source: xqi6da
  linted: 8dbsjs
  text: 请求带着用户、名称和镜像，经过 API 服务器中的四个道闸。它在第一个拒绝它的道闸处被弹回，后面的道闸保持关闭。
read-the-refusal/explorable1.controls.who.label:
  source: f07nqf
  linted: ix1e5e
  text: 发送方
read-the-refusal/explorable1.controls.who.options.0.label:
  source: g7wflf
  linted: q32d6c
  text: 无效令牌
read-the-refusal/explorable1.controls.who.options.1.label:
  source: uzviwy
  linted: jmddxg
  text: 没有 Role 的用户
read-the-refusal/explorable1.controls.who.options.2.label:
  source: xbraak
  linted: 87b3dq
  text: 管理员
read-the-refusal/explorable1.controls.name.label:
  source: x93ckz
  linted: x5hc8p
  text: 名称
read-the-refusal/explorable1.controls.tag.label:
  source: r1s9r0
  linted: 631ywl
  text: 镜像标签
read-the-refusal/explorable1.pictures.0.gates.1.note:
  source: cxbrpj
  linted: wfhjr3
  text: 只有 admin 能创建 Pod
read-the-refusal/explorable1.pictures.0.gates.2.note:
  source: e9on7q
  linted: 6styax
  text: 名称不含大写
read-the-refusal/explorable1.pictures.0.gates.3.note:
  source: dvgcdj
  linted: dzpjw8
  text: 本集群禁用 latest
read-the-refusal/explorable1.results.0.text:
  source: fz1kur
  linted: 49pk8h
  text: '**未通过认证**（Unauthorized）。API 服务器不知道是谁在请求，后面的也就不看了。'
read-the-refusal/explorable1.results.1.text:
  source: 4h49ta
  linted: tadr4k
  text: '**禁止访问**（Forbidden）。`ben` 无权创建 Pod，所以还轮不到检查 Pod 本身。'
read-the-refusal/explorable1.results.2.text:
  source: rlmrne
  linted: oqg16n
  text: '**对象无效**（Invalid）。任何集群都不允许 Pod 名称里有大写字母。'
read-the-refusal/explorable1.results.3.text:
  source: sk0wc2
  linted: ll40es
  text: '**遭到拒绝**（Denied）。Pod 本身有效，但违反了这个集群的规则，管理员也不能例外。'
read-the-refusal/explorable1.results.4.text:
  source: wytcw1
  linted: jdkglt
  text: '**已保存**。请求通过了所有阶段。'
troubleshooting:
  source: seyn3d
  linted: qfk6dy
  text: |-
    ## 故障排查

    | 消息 | 原因 | 命令 |
    | --- | --- | --- |
    | `is invalid`，并带有字段名：`Invalid value` 或 `Required value` | 对象写错了 | `kubectl explain KIND.FIELD` |
    | `ValidatingAdmissionPolicy … denied request` | 被准入策略拒绝 | `kubectl get validatingadmissionpolicies` |
    | `failed calling webhook` | 连不上某个 Webhook | `kubectl get validatingwebhookconfigurations` |
    | `admission webhook "…" denied the request` | 对象违反了这个 Webhook 的规则 | 看冒号后面给出的原因 |
    | `attempting to grant RBAC permissions not currently held` | 没有 `escalate` 或 `bind` 权限时，只能授予自己已有的权限 | `kubectl auth can-i --list` |
    | `unable to retrieve the complete list of server APIs` | metrics-server 等扩展 API 服务器不可用，这也会让命名空间删不掉 | `kubectl get apiservices` |
quiz:
  source: blfc9b
  linted: u92yi1
  text: |-
    ## 测验

    [[1]]
summary:
  source: 9jn7pt
  linted: 71teyp
  text: |-
    ## 面试题

    [[1]]

    API 服务器只负责保存对象、通知变更。要是那一刻恰好没人在听呢？没关系，[控制器](./controllers.mdx)在设计上就不怕错过通知。
further-reading:
  source: wy5r7a
  linted: 8ecp8q
  text: |-
    ## 延伸阅读

    - [Kubernetes API 的访问控制](https://kubernetes.io/docs/concepts/security/controlling-access/)
    - [验证准入策略](https://kubernetes.io/docs/reference/access-authn-authz/validating-admission-policy/)
    - [变更准入策略](https://kubernetes.io/docs/reference/access-authn-authz/mutating-admission-policy/)
    - [准入 Webhook 良好实践](https://kubernetes.io/docs/concepts/cluster-administration/admission-webhooks-good-practices/)
