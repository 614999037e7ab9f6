meta.description:
  source: gneyxg
  linted: skyn1m
  text: 编写调用 Kubernetes API 的程序：从单个请求，到安全的更新、控制器和 Operator。
(top):
  source: shwfqs
  linted: hkh2ed
  text: |-
    [用 shell 写的面包房 Operator](./crds.mdx) 能用，但上不了生产环境。它每 5 秒获取一遍所有 Bakery，响应却依然滞后，Bakery 删除后还会留下 Deployment。真正的 Operator 有什么不同？

    本章为选读，用请求、安全写入和监听这三样东西把它重写一遍。示例使用 TypeScript，假定你在某种编程语言中用过函数、循环和异常。首先要考虑的是：写入方永远不止你的程序一个。

    [[1]]
(top)/explorable1.title:
  source: dwtq9i
  linted: uaxfxb
  text: 两个脚本各卖一把茶壶
(top)/explorable1.caption:
  source: 4whqam
  linted: i2rd0x
  text: 五把茶壶卖出了两把。让库存最终等于三。
(top)/explorable1.alt:
  source: zbuvvx
  linted: awmvt6
  text: 图中显示两个脚本的步骤和最终的库存。如果两者都读完之后才有一方写入，那么根据写入方式的不同，其中一笔销售会丢失、被拒绝，或者基于最新数据重做。
(top)/explorable1.controls.gap.label:
  source: ij45c0
  linted: mvxl4g
  text: B 晚启动
(top)/explorable1.controls.gap.format:
  source: odhkaj
  linted: btnxlv
  text: <<value>> 秒
(top)/explorable1.controls.mode.label:
  source: m8yzfz
  linted: 8rick6
  text: 脚本的写入方式
(top)/explorable1.controls.mode.options.0.label:
  source: ciaq2k
  linted: v3cryp
  text: 不带版本
(top)/explorable1.controls.mode.options.1.label:
  source: uu3srd
  linted: diu5rk
  text: 带版本
(top)/explorable1.controls.mode.options.2.label:
  source: 23w1u3
  linted: 23iw5x
  text: 带版本并重试
(top)/explorable1.pictures.0.rows.0.label:
  source: ixtqac
  linted: by0ksf
  text: 脚本 A
(top)/explorable1.pictures.0.rows.1.label:
  source: 8iejwa
  linted: 95mvhd
  text: 库存
(top)/explorable1.pictures.0.rows.2.label:
  source: g25vw6
  linted: 8p115q
  text: 脚本 B
(top)/explorable1.results.0.text:
  source: 1n2noo
  linted: jpso59
  text: '**卖了两笔，却只记了一笔**。B 覆盖了 A 的修改，双方都没有收到错误。'
(top)/explorable1.results.1.text:
  source: cwwwqb
  linted: 024yhl
  text: '**B 的写入被拒绝**，因为它手里的数据已经过时。库存数量没错，但 B 什么也没卖出去。'
(top)/explorable1.results.2.text:
  source: 4i1tte
  linted: mjju9w
  text: '**两笔都记上了**。发生冲突后，B 重新读取，从头再来。'
(top)/explorable1.results.3.text:
  source: xi25ti
  linted: 5i3enq
  text: '**两笔都记上了，但只是碰巧**。B 读取库存时，A 已经结束了。'
primer:
  source: j57yie
  linted: dyu0ap
  text: |-
    ## 发送一个请求

    kubectl 把命令转成 HTTP 请求，任何程序都能发送同样的请求。每类对象都有一个**集合**（collection）路径，如 `/api/v1/namespaces/default/configmaps`，再加上名称就是单个对象的路径。`--raw` 可以请求某个路径，并打印程序会收到的内容：

    [[1]]

    这就是 JSON 格式的清单。客户端库会给请求加上凭据，并为每种请求提供函数。真实的控制器大多使用 Go 库 **client-go**。为了能在浏览器中运行，这里的脚本使用名为 `api` 的小型客户端，它只存在于本书中，但发出的请求相同：

    | HTTP 请求 | 本书中的写法 |
    | --- | --- |
    | 向集合 `POST` | `api.create(collection, object)` |
    | `GET` 对象或集合 | `api.get(path)`、`api.list(collection)` |
    | `PUT`，替换对象 | `api.update(path, object)` |
    | `PATCH`，修改部分字段 | `api.patch(path, change, "merge")` |
    | `PATCH`，用于 Server-Side Apply | `api.apply(path, object, options)`，返回保存后的对象 |
    | `DELETE` | `api.delete(path)` |
    | `GET`，用于监听 | 先 `api.watch(collection)`，再用 `api.next(watch, milliseconds)` 等待事件 |

    脚本用 TypeScript 编写，它就是加上了可选类型标注（如 `amount: number`）的 JavaScript。运行脚本用 `node` 命令，这个名字来自解释器 Node.js，与集群的节点无关：

    [[2]]

    `const` 给值命名，`//` 后面是注释。花括号中的字段与清单相同，只是用逗号和引号代替了缩进；访问字段用点号，如 `stock.data.count`。
write-beside-other-writers:
  source: elol90
  linted: m07x0p
  text: |-
    ## 应对并发写入

    卖出一把茶壶，要先读取、再减一、最后写回。为了避免**更新丢失**（lost update），程序收到 [409 Conflict](./etcd.mdx#concurrent-writes-and-resourceversion) 后必须从头再来：

    [[1]]

    `api.get` 在循环内，所以每次尝试用的都是最新数据。只有冲突才重试：如果是超时，写入可能已经生效，再来一次就会重复扣减库存。client-go 把这个循环封装为 `RetryOnConflict`。

    只有新值依赖于读到的内容时，才需要这样的循环。如果不管原值是什么都要设置某个字段，发送补丁就行，其他字段会保持原样。但为了不再报冲突而去掉 `PUT` 中的版本，这种做法在任何时候都不安全：

    | 请求 | 发送的内容 | 如果你读取之后有别的客户端写入过 |
    | --- | --- | --- |
    | 带 `resourceVersion` 的 `PUT` | 整个对象 | 返回 409 Conflict，需要重新读取后重试 |
    | 不带 `resourceVersion` 的 `PUT` | 整个对象 | 对大多数内置类型，对方的修改会被覆盖 |
    | `PATCH` | 只有部分字段 | 对方对其他字段的修改会保留 |

    实验中的脚本用一个表达式构造新对象。`{ ...board.data, [key]: "signed" }` 会复制 `board.data` 并增加一个字段，字段名取自变量 `key`。

    [[2]]
keep-running:
  source: vga6wc
  linted: fw850b
  text: |-
    ## 持续运行：控制器

    脚本退出之后，即使别人撤销了它的修改，它也无从知晓。[控制器](./controllers.mdx)则把工作放进一个可以安全重复执行的 `reconcile` 函数，一遍又一遍地调用。两次调用之间，它通过 watch 等待变化，这样既不会向 API 服务器狂发请求，也不会反应迟缓。下面这个控制器保证名为 `sign` 的 ConfigMap 始终存在：

    [[1]]

    `(item) => …` 是判断条件，`some` 检查列表中是否有满足条件的项，`filter` 则返回这些项。监听在第一次调谐之前就已开启，所以不会漏掉两者之间的变化。

    让它在后台运行半分钟，其间删除这个 ConfigMap：

    [[2]]

    从 `AGE` 可以看出，它刚刚重建过。脚本从不查看唤醒它的事件，事件只是一个信号，表示该重新比较了。有了超时，没有事件时脚本也会**调谐**（reconcile），所以即使变化发生在监听范围之外，它也能发现。

    [[3]]
write-an-operator:
  source: c38jru
  linted: uov9ex
  text: |-
    ## 配上专属的资源类型：Operator

    现在可以替换[管理面包房](./crds.mdx)的 shell 脚本了。下面还是那个资源类型，以及一家有两台烤箱的面包房：

    [[1]]

    这个 Operator 为每个 Bakery 创建一个 Deployment，每台烤箱对应一个副本，并上报就绪的副本数：

    [[2]]

    这个函数之所以可靠，靠的是三个细节：

    1. **用 apply，而不是创建**。`api.create` 第二次运行就会报 409。[Server-Side Apply](./api-server.mdx#who-owns-which-field) 在对象不存在时创建，不一致时纠正，所以这个函数是幂等的。`force` 会收回被其他客户端改过的字段。
    2. **设置属主引用**。这样，删除 Bakery 时，垃圾回收器就会删除对应的 Deployment。
    3. **把状态写到 `/status` 路径**。如果资源类型有这个子资源，API 服务器会忽略发到主路径的状态。

    让它运行 25 秒。第一轮创建 Deployment，之后的某一轮上报 Pod 已就绪：

    [[3]]

    脚本里没有处理删除的代码，而且此刻已不在运行。就在这种情况下删除 Bakery 试试：

    [[4]]

    有属主引用就够了。

    还剩一个不足。Bakery 一变，Operator 会立即响应；但 Pod 就绪或同事给 Deployment 扩缩容时，Bakery 并没有变，它要等到超时才会发现。

    [[5]]

    真正的 Operator 会同时监听这两类对象。Go 框架 **controller-runtime** 会配好 Informer 和队列，你只需编写 `Reconcile`。默认情况下，它只跟踪带有 `controller: true` 的属主引用。对脚本来说，一个 watch 加上几秒的超时就够了。

    [[6]]
write-an-operator/figure1.caption:
  source: jxhnbn
  linted: fuwubp
  text: 期望状态和实际状态，无论哪边有变化，Operator 都得察觉。
write-an-operator/figure1.alt:
  source: pohywj
  linted: dc7kdz
  text: Bakery 或其 Deployment 发生变化，都会触发对该 Bakery 的调谐。
write-an-operator/figure1.boxes.bakery.label:
  source: 48qyxd
  linted: 5nsvk2
  text: Bakery
write-an-operator/figure1.boxes.bakery.note:
  source: m7qqyf
  linted: yb3jlm
  text: 期望状态
write-an-operator/figure1.boxes.deployment.label:
  source: ie301g
  linted: tcwml0
  text: Deployment
write-an-operator/figure1.boxes.deployment.note:
  source: ifn9xs
  linted: iae19r
  text: 实际状态
write-an-operator/figure1.boxes.reconcile.label:
  source: 9iwpkh
  linted: iwrp4k
  text: 调谐
write-an-operator/figure1.boxes.reconcile.note:
  source: 6wrbn9
  linted: c6k0kl
  text: 单个 Bakery
write-an-operator/figure1.arrows.0.step:
  source: 7dowr3
  linted: qhi5cp
  text: 用户修改烤箱数量。
write-an-operator/figure1.arrows.1.step:
  source: 98q7vd
  linted: yy7utr
  text: Deployment 发生变化，其属主引用指明了要调谐的 Bakery。
troubleshooting:
  source: bodehm
  linted: jop1gc
  text: |-
    ## 故障排查

    | 现象 | 可能的原因 | 解决办法 |
    | --- | --- | --- |
    | 第二次运行时返回 409 `AlreadyExists` | 脚本没有检查就直接创建 | 改用 `api.apply` |
    | 每次尝试都返回 409 `Conflict` | 读取操作写在了重试循环之外 | 每次尝试都重新读取 |
    | 其他客户端写入的字段消失了 | `PUT` 没有带 `resourceVersion` | 保留版本，或者改发补丁 |
    | 更新状态没有效果 | 请求发到了对象的主路径 | 改为发到 `/status` |
    | 自定义资源删除后，相关对象还在 | 这些对象没有属主引用 | 设置 `metadata.ownerReferences` |
summary:
  source: l4rzo7
  linted: uo9qk8
  text: |-
    ## 小结

    - 程序发送的 HTTP 请求与 kubectl 发送的相同。
    - 如果写入依赖于读到的内容，就带上 `resourceVersion`，遇到 409 时重新读取；否则就发送补丁。
    - 控制器在无限循环中调用幂等的 `reconcile`，两次调用之间通过 watch 等待变化。
    - Operator 提交自己期望的对象，设置属主引用，并上报状态。
quiz:
  source: blfc9b
  linted: u92yi1
  text: |-
    ## 测验

    [[1]]
further-reading:
  source: iv5696
  linted: ab2v99
  text: |-
    ## 延伸阅读

    - [Kubernetes API 概念](https://kubernetes.io/docs/reference/using-api/api-concepts/)
    - [客户端库](https://kubernetes.io/docs/reference/using-api/client-libraries/)
    - [Operator 模式](https://kubernetes.io/docs/concepts/extend-kubernetes/operator/)
    - [Kubebuilder 教程](https://book.kubebuilder.io/)，介绍如何用 controller-runtime 编写 Operator
