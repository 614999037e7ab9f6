meta.description:
  source: yny10m
  linted: 0ra02j
  text: 用 Dockerfile 构建镜像并推送到镜像仓库，用镜像标签和摘要控制运行哪个构建版本，用镜像拉取 Secret 拉取私有镜像。
(top):
  source: uoxx03
  linted: jglfg1
  text: |-
    你修复了茶叶店的一个 bug，构建并推送了镜像，又为晚高峰增加了副本。一小时后，却仍有一半顾客遇到这个 bug。可是所有 Pod 写的都是同一个镜像名，而且个个健康。

    镜像的名称和内容是两回事，两者的对应关系，每个节点各记各的。`imagePullPolicy` 决定节点是直接使用本地记录（`IfNotPresent`），还是每次都向镜像仓库查询（`Always`）。试着让四个 Pod 都用上修复版。

    [[1]]
(top)/explorable1.title:
  source: 3p0e6f
  linted: tijh8c
  text: 推送修复版后，运行的是哪一版？
(top)/explorable1.caption:
  source: uj4jri
  linted: g9qs6k
  text: 两个 Pod 运行着有缺陷的 `shop:1.0`。让四个 Pod 都用上修复版。
(top)/explorable1.alt:
  source: ww24lm
  linted: a7he2z
  text: 一个镜像仓库及其中的镜像标签，两个节点及其上的 Pod。每一项都标明了是旧版还是修复版。
(top)/explorable1.controls.tag.label:
  source: pt6nit
  linted: m6ju37
  text: 修复版的标签
(top)/explorable1.controls.tag.options.0.label:
  source: jdc364
  linted: j7jzcs
  text: 仍用 1.0
(top)/explorable1.controls.restart.label:
  source: xrmup1
  linted: 3wy2yr
  text: 同时重启 Pod
(top)/explorable1.pictures.0.builds.0.label:
  source: 9drvw5
  linted: 7y5ybw
  text: 有缺陷
(top)/explorable1.pictures.0.builds.1.label:
  source: mph6k1
  linted: 3ljq81
  text: 已修复
(top)/explorable1.pictures.0.steps.0.label:
  source: ms7hpq
  linted: 8hoyqs
  text: 推送修复版
(top)/explorable1.pictures.0.steps.1.label:
  source: 4c233w
  linted: omw63j
  text: 部署并扩容到四个
(top)/explorable1.pictures.0.steps.2.label:
  source: yoginc
  linted: yjagv4
  text: 部署、扩容到四个并重启
(top)/explorable1.results.0.text:
  source: dcrvop
  linted: bt3lj1
  text: '**有 <<old>> 个新 Pod 运行着旧版**。worker-1 上已经有名为 `shop:1.0` 的镜像，所以不会拉取。'
(top)/explorable1.results.1.text:
  source: s0nf7x
  linted: wpq1nq
  text: '**还有 <<old>> 个 Pod 运行着旧版**。Pod 模板没有变，所以这些 Pod 不会重建。'
(top)/explorable1.results.2.text:
  source: wd5407
  linted: 1svhg9
  text: '**所有 Pod 都用上了修复版**，但现在没有标签指向旧版，想回滚就没那么简单了。'
(top)/explorable1.results.3.text:
  source: ykn17p
  linted: v7vdhs
  text: '**所有 Pod 都用上了修复版**。新标签改变了模板，而且哪个节点上都没有同名的旧镜像。'
from-a-dockerfile-to-a-pod:
  source: 9bgxh6
  linted: jl8gvz
  text: |-
    ## 从 Dockerfile 到 Pod

    前面用的茶叶店镜像都是现成的。Kubernetes 不会替你构建镜像：你要用 **Docker** 之类的工具构建好（这样的镜像任何容器运行时都能运行），**推送**（push）到镜像仓库，再由节点从那里拉取。

    [[1]]

    店主想给茶叶店配一份商品目录，列出茶叶和价格。先从一个页面做起：

    [[2]]

    镜像的构建步骤写在 **Dockerfile** 里，这里只需要两行：

    [[3]]

    `FROM` 指定**基础镜像**（base image），新镜像会继承它的文件和设置，这里是 Web 服务器 nginx。`COPY` 把你的页面放进 nginx 的网页目录。

    构建镜像，用 `-t` 命名。末尾的点号是**构建上下文**（build context），`COPY` 就从这个目录取文件：

    [[4]]

    要把镜像从本机推送出去，得给它起一个能表明存放位置的名称：

    [[5]]

    `docker tag` 用来添加这样的名称，`docker login` 则保存推送所需的凭据：

    [[6]]

    现在，任何节点都能拉取它了：

    [[7]]

    :::info[模拟说明]

    `registry.workbook.example` 是你的镜像仓库服务。`public/` 下的仓库任何人都能拉取，其余的都需要账号。构建时可以使用 shell 及其常用工具，但没有编译器，也不能访问网络。

    :::

    [[8]]
from-a-dockerfile-to-a-pod/figure1.caption:
  source: gmmm9l
  linted: h9k0ou
  text: 清单里只有镜像的名称，内容是经由镜像仓库到达节点的。
from-a-dockerfile-to-a-pod/figure1.alt:
  source: lreput
  linted: 7coq4z
  text: 你的电脑把镜像推送到镜像仓库，并把清单发给 API 服务器。节点上的 kubelet 从 API 服务器得知镜像名，再让节点从镜像仓库拉取镜像。
from-a-dockerfile-to-a-pod/figure1.boxes.you.label:
  source: xu3r98
  linted: nnjpq9
  text: 你的电脑
from-a-dockerfile-to-a-pod/figure1.boxes.you.note:
  source: obr9m4
  linted: dqmuzw
  text: docker build
from-a-dockerfile-to-a-pod/figure1.boxes.registry.label:
  source: 2l03sp
  linted: 9rlo24
  text: 镜像仓库
from-a-dockerfile-to-a-pod/figure1.boxes.registry.note:
  source: sij9cy
  linted: rllnrd
  text: 保存内容
from-a-dockerfile-to-a-pod/figure1.boxes.api.label:
  source: de808r
  linted: ubvym3
  text: API 服务器
from-a-dockerfile-to-a-pod/figure1.boxes.api.note:
  source: 7m7nsx
  linted: kp79qs
  text: 保存名称
from-a-dockerfile-to-a-pod/figure1.boxes.node.label:
  source: tt6b76
  linted: 6xst67
  text: 节点
from-a-dockerfile-to-a-pod/figure1.boxes.node.note:
  source: 6x8be2
  linted: 8ur3r3
  text: 保留拉取过的镜像
from-a-dockerfile-to-a-pod/figure1.arrows.0.step:
  source: p5si1y
  linted: at4krg
  text: docker push 上传镜像。
from-a-dockerfile-to-a-pod/figure1.arrows.1.step:
  source: 6kh4wb
  linted: be85wx
  text: kubectl 发送写有镜像名的清单。
from-a-dockerfile-to-a-pod/figure1.arrows.2.step:
  source: 7dd0ka
  linted: lkfky1
  text: kubelet 得知有新的 Pod。
from-a-dockerfile-to-a-pod/figure1.arrows.3.step:
  source: vndcth
  linted: opxmod
  text: 节点拉取镜像，并用它启动容器。
from-a-dockerfile-to-a-pod/figure2.caption:
  source: 0za8j7
  linted: 1ysbf0
  text: 名称里不写镜像仓库服务，指的就是 Docker Hub；不写标签，指的就是 latest 标签。
from-a-dockerfile-to-a-pod/figure2.alt:
  source: u50hs4
  linted: bdqsc9
  text: 名称 registry.workbook.example/public/catalog:1.0 由三部分组成：镜像仓库服务的主机名、仓库 public/catalog 和标签 1.0。
from-a-dockerfile-to-a-pod/figure2.rows.0.fields.0.label:
  source: 2l03sp
  linted: di4tpx
  text: 镜像仓库服务
from-a-dockerfile-to-a-pod/figure2.rows.0.fields.0.note:
  source: zq613w
  linted: 818ant
  text: 主机名
from-a-dockerfile-to-a-pod/figure2.rows.0.fields.1.label:
  source: 9pdxnp
  linted: 8na49n
  text: 仓库
from-a-dockerfile-to-a-pod/figure2.rows.0.fields.1.note:
  source: 8m4lga
  linted: qi4scc
  text: public/catalog
from-a-dockerfile-to-a-pod/figure2.rows.0.fields.2.label:
  source: bldeb6
  linted: 2dx2xe
  text: 标签
which-program-starts:
  source: 0yo42x
  linted: ju3kc3
  text: |-
    ### 启动的是哪个程序

    商品目录的程序继承自 nginx。茶叶店的 Dockerfile 则用 `ENTRYPOINT ["node", "/app/shop.js"]` 指定自己的程序，用 `CMD ["web"]` 指定默认参数。两者都能在 Pod 里覆盖，所以同一个镜像既能当 `web` 又能当 `api`：

    | Pod 的设置 | 替换的内容 | 容器实际运行 |
    | --- | --- | --- |
    | 两个字段都不写 | 无 | `node /app/shop.js web` |
    | `args: [api]` | `CMD` | `node /app/shop.js api` |
    | `command: [date]` | `ENTRYPOINT` 和 `CMD` | `date` |

    使用 `kubectl run` 时，`--` 后面的内容会成为 `args`，加上 `--command` 则成为 `command`。busybox 没有 `ENTRYPOINT`，所以第一个参数（比如 `sleep`）就是要运行的程序。
a-tag-can-move-a-digest-cannot:
  source: 5rm8ec
  linted: djc9ls
  text: |-
    ## 标签会变，摘要不会

    镜像标签只是镜像仓库里的一个指针，再推送一次，它就指向别处了。店主要给煎茶涨价，那就修改页面，沿用同一个标签构建，加上 `--push` 直接上传。然后增加一个副本，它会落在另一个节点上：

    [[1]]

    现在，同一个 Deployment 运行着两个不同的构建版本，顾客看到哪个价格都有可能。Kubernetes 没有任何组件会监控镜像仓库，所以第一个 Pod 原封未动。可就算替换它，也未必管用。每个节点都会保留拉取过的镜像，kubelet 是否信任这份缓存，由容器的 **`imagePullPolicy`**（镜像拉取策略）决定：

    | 策略 | 容器启动时的行为 | 何时是默认值 |
    | --- | --- | --- |
    | `Always` | 节点向镜像仓库查询标签当前指向什么，再下载本地缺少的部分。 | 标签为 `latest`，或标签和摘要都不写 |
    | `IfNotPresent` | 通常只有本地没有同名镜像时，节点才会拉取。 | 使用其他标签或摘要 |
    | `Never` | 节点只使用本地镜像，没有就不启动容器。 | |

    `Always` 看似能解决问题，却是有代价的。镜像仓库一旦宕机，容器就都无法启动；容器半夜崩溃，重启后运行的就是最后推送的那一版，不管那是什么。`kubectl rollout undo` 也帮不上忙，因为它恢复的还是同一个名称。

    想知道 Pod 实际运行的是什么，要看**摘要**（digest），也就是根据镜像内容算出的哈希值。它显示在 `Image ID` 一行，与 `docker push` 打印的摘要一致：

    [[2]]

    名称相同，摘要却不同。内容不同，摘要就一定不同，所以清单里只要写成 `image: REPOSITORY@sha256:…`，无论何时、在哪个节点上，得到的都是同一个构建版本。为了方便阅读，可以把标签留在前面，写成 `catalog:1.0@sha256:…`，拉取时仍然只认摘要。

    实际工作中，应该**每次构建都使用新标签**，比如版本号，之后不再向这个标签推送。标签一变，Pod 模板就变了，Deployment 于是会发布新版本，也能够回滚。这样，所有顾客看到的价格就一致了：

    [[3]]

    如果无法保证人人都遵守这条规则，就用摘要锁定镜像。公共的基础镜像为了发布更新，会有意改变标签的指向。

    :::note[常见误区：`latest` 就是最新版本]

    `latest` 只是一个普通标签，你不写标签时，工具会自动补上它。它指向最后一次用这个标签推送的镜像，而我们从没用它推送过：

    [[4]]

    :::

    [[5]]
pull-from-a-private-registry:
  source: 95vinv
  linted: jgix1m
  text: |-
    ## 从私有镜像仓库拉取

    现在谁都能拉取这个镜像，提前看到还没发布的价格。把镜像推送到需要账号才能访问的仓库，再运行它。`kubectl events` 可以只显示 Pod 的事件，省去其余的描述：

    [[1]]

    `docker login` 把凭据保存在你的电脑上，拉取镜像的却是节点。kubelet 需要**镜像拉取 Secret**（pull secret），这是一种 [Secret](./configuration.mdx)，保存着镜像仓库的主机名、用户名和密码。

    [[2]]

    在 Pod 中引用镜像拉取 Secret 时，字段与 `containers` 同级。Secret 必须与 Pod 在同一个命名空间，其中的主机名也必须与镜像名里的一致。

    [[3]]

    这项配置不必在每份清单里都写一遍。每个 Pod 都以所在命名空间中的某个 **ServiceAccount**（服务账号）的身份运行，默认是 `default`，也可以自己创建一个，再用 `serviceAccountName` 指定。新建的 Pod 没写 `imagePullSecrets`，就会复制账号上的列表。下面的补丁会替换整个列表：

    [[4]]

    `denied` 仍然拉取失败，因为这项配置只在创建 Pod 时才会复制过去。需要把它删掉再重新创建。如果是 Deployment 的 Pod，就使用 `kubectl rollout restart`。

    [[5]]
ship-only-what-the-application-needs:
  source: qro1ia
  linted: 7mkprn
  text: |-
    ## 只交付应用需要的内容

    镜像里的内容可能比容器里看到的多，因为镜像由一个个**镜像层**（layer）叠加而成：每条 `COPY` 都在基础镜像之上增加一层，用于在构建期间执行命令的 `RUN` 也一样。每层只包含对应指令带来的改动。同一层在镜像仓库和节点上都只存一份，所以改价格只会多出很小的一层，不必再存一份 nginx。

    商品目录越来越大，页面改由一个 50 MB 的工具生成，这里用内容全是零的文件代替。下面的构建先使用这个工具，用完再清理掉：

    [[1]]

    这个列表要从下往上看，模拟环境把 nginx 的多个层合成了一层。包含工具的那一层还在，`rm` 一点空间也没省下来。镜像层一旦生成就不再改变，后面的层只能把文件标记为隐藏。每个节点都会下载这个工具；假如删掉的不是工具而是密码，那么能拉取镜像的人就都能读到。

    **多阶段构建**（multi-stage build）可以解决这个问题。每条 `FROM` 都开启一个新的**阶段**（stage），`COPY --from` 从前面的阶段取文件，只有最后一个阶段会成为镜像：

    [[2]]

    在实际项目中，编译器和源代码都放在第一个阶段，最后一个阶段基本上只有编译好的程序。镜像越小，在新节点上启动得越快，可供攻击者利用的程序也越少。

    不过，密码不能放在前面的阶段里，因为 Docker 会缓存这些阶段的镜像层。密码应该通过[构建密钥](https://docs.docker.com/build/building/secrets/)传入，由 `RUN --mount=type=secret` 读取，不会保存下来。另外，要把 `.git`、`.env` 列在 `.dockerignore` 里，免得随手一句 `COPY . .` 就把它们带进镜像。
more-practice:
  source: 9fdn2f
  linted: j22son
  text: |-
    ## 更多练习

    [[1]]
troubleshooting:
  source: llsdhy
  linted: y2jrle
  text: |-
    ## 故障排查

    `ErrImagePull` 和 `ImagePullBackOff` 只说明拉取失败了，具体原因在 `Failed to pull image` 事件的末尾。

    | 现象 | 可能的原因 | 命令 |
    | --- | --- | --- |
    | `ErrImagePull`、`ImagePullBackOff`：`Failed to pull image … not found` 或 `manifest unknown` | 标签写错了，或者镜像从未推送过 | `docker pull IMAGE` |
    | 事件里出现 `docker.io`：`pull access denied, repository does not exist` | 镜像名里漏写了你的镜像仓库 | `kubectl describe pod POD` |
    | `no basic auth credentials` | Pod 在自己的命名空间里没有可用于该主机的镜像拉取 Secret | `kubectl get pod POD -o yaml` |
    | `401 Unauthorized` | 镜像拉取 Secret 缺失、有误或已过期 | 用该账号执行 `docker login HOST` |
    | `no match for platform`，或日志中出现 `exec format error` | 镜像针对的 CPU 架构与节点不同 | `docker image inspect IMAGE` |
    | 推送的修复没有生效 | 重复使用了标签，而节点上存有旧镜像 | `kubectl describe pod POD`，看 `Image ID` |
    | 镜像比其中的文件加起来还大 | 后面的层删掉的文件，还留在前面的层里 | `docker history IMAGE` |
    | `toomanyrequests` | 触发了镜像仓库的拉取限流 | 配置拉取凭据，或改用镜像加速器 |
    | `ErrImageNeverPull` | 本地镜像只在你的电脑上，节点上没有 | 执行 `docker push IMAGE`，并允许拉取 |
    | `server gave HTTP response to HTTPS client` | 节点的运行时要求 TLS，镜像仓库却没有启用 | `curl -v https://HOST/v2/` |
summary:
  source: 4dvelf
  linted: t3pjtv
  text: |-
    ## 小结

    - 标签的指向会变，摘要不会。每次构建都应使用新标签，或者用摘要锁定镜像。
    - 拉取策略只在容器启动时起作用。`IfNotPresent` 信任节点的缓存。
    - 拉取私有镜像，需要在 Pod 所在的命名空间里有镜像拉取 Secret，并由 Pod 或它的 ServiceAccount 引用。
    - 镜像的每一层都会交付，包括已删除的文件。工具应留在前面的构建阶段。

    每次构建都用新标签，就能确定顾客访问的是哪一版。接下来茶叶店需要一份报表，而报表程序即使正常退出，放在 Deployment 里也会重启。会结束的任务要用 [Job](./jobs.mdx)。
quiz:
  source: blfc9b
  linted: u92yi1
  text: |-
    ## 测验

    [[1]]
further-reading:
  source: 35xk3a
  linted: bqd8w6
  text: |-
    ## 延伸阅读

    - [镜像](https://kubernetes.io/docs/concepts/containers/images/)
    - [从私有镜像仓库拉取镜像](https://kubernetes.io/docs/tasks/configure-pod-container/pull-image-private-registry/)
    - [Dockerfile 参考](https://docs.docker.com/reference/dockerfile/)
    - [多阶段构建](https://docs.docker.com/build/building/multi-stage/)
