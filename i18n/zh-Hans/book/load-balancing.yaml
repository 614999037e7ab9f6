meta.description:
  source: 1j0pnz
  linted: ifpaww
  text: 介绍 Service 的流量为什么会全部落到一个 Pod 上，二层到七层的负载均衡器如何工作，以及 NodePort、LoadBalancer 和 Ingress 各有什么用。
(top):
  source: 6cdk87
  linted: p8c2oj
  text: |-
    某个 API 服务过载了，于是你把它从一个副本扩容到三个。新 Pod 已经就绪，可所有请求仍然由原来那个处理。为什么？

    [[1]]

    把流量分散到多个服务端，也就是**后端**（backend），叫作**负载均衡**（load balancing），这正是 Service 的职责。
(top)/explorable1.title:
  source: 1rf5xc
  linted: 45t8ml
  text: 客户端只用一条连接，加再多 Pod 也没用
(top)/explorable1.caption:
  source: m0k3ly
  linted: ozbqah
  text: 每个表情代表一个请求，一个 Pod 能应付九个。
(top)/explorable1.alt:
  source: lmow4k
  linted: hs3zov
  text: Service 只选了一次 Pod，一条连接把 18 个请求全送到那里。它的杯子溢了出来，其他 Pod 却闲着。
(top)/explorable1.controls.replicas.label:
  source: gs85zb
  linted: 57msc2
  text: Pod 数量
(top)/explorable1.results.0.text:
  source: vq21wf
  linted: 3znnlv
  text: '**<<sent>> 个请求全落在一个 Pod 上**，该给它找帮手了。'
(top)/explorable1.results.1.text:
  source: bj2z8g
  linted: c04176
  text: '**<<most>> 个请求仍然全落在 <<busiest>> 上**，因为 Service 只在建立连接时选了一次。'
one-pod-gets-everything:
  source: bwsugg
  linted: polc0h
  text: |-
    ## Service 均衡的是连接

    我们运行三个 Pod，它们会在响应里报出自己的名字。curl 会把 `[1-30]` 展开成 30 个请求：

    [[1]]

    这并不是故障。建立 TCP 连接要先往返一次，也就是**握手**（handshake），所以多数客户端建好一条连接就反复使用，这叫[**长连接**](./termination.mdx#kept-connections)（keep-alive）。而 Service 只在建立连接时选一次 Pod。

    如果原因在此，多建几条连接就该有效。加上这个请求头，让连接在每个请求之后关闭：

    [[2]]

    现在每个 Pod 都分到了请求。连接少一些行不行？下图中，每条蓝线是一条连接，客户端把 18 个请求分摊到这些连接上。

    [[3]]

    kube-proxy 的规则是随机选择的（000-72），所以连接只有几条时仍可能碰巧扎堆，而成千上万条短连接自然就均匀了。麻烦出在少数请求量大、一连几个小时都不断开的客户端上。**gRPC** 客户端就是这样：这种协议把所有调用都放在同一条连接上。

    [[4]]
one-pod-gets-everything/explorable1.title:
  source: vekvkw
  linted: tmc7s6
  text: 连接越多，Service 选择的机会就越多
one-pod-gets-everything/explorable1.alt:
  source: zj5gc5
  linted: awdzd5
  text: Service 为每条连接随机选一个 Pod。在这里，连接不超过三条时，有一个 Pod 过载；有五条时，同样的 18 个请求就分散到了三个 Pod 上。
one-pod-gets-everything/explorable1.controls.opened.label:
  source: 8hd7hn
  linted: lg5wrk
  text: 连接数
one-pod-gets-everything/explorable1.results.0.text:
  source: sgs65m
  linted: dh4fvr
  text: <<busiest>> 过载
one-pod-gets-everything/explorable1.results.1.text:
  source: gnugra
  linted: f4vtq6
  text: 这次没有过载
endpoints:
  source: uch0uv
  linted: bhnl0v
  text: |-
    ## 后端都记在 EndpointSlice 里

    要是连接很多，却仍有 Pod 闲着呢？Service 只能从自己的**端点**（endpoint）中挑选：选择器每匹配一个 Pod，就有一个端点地址，与 Pod 里有几个容器无关（000-06）。**EndpointSlice** 会把端点全部列出，未就绪的也在其中，只是它们通常分不到连接。怀疑客户端之前，先数一数有几个端点就绪：

    [[1]]
four-layers-in-every-request:
  source: 8w1j91
  linted: m061mu
  text: |-
    ## 四层与七层

    假设客户端不肯关闭连接。Service 为什么不为每个请求重选一次？因为它根本看不到请求。网络协议是分**层**（layer）的，每层都有编号，Service 工作在 TCP 和 UDP 所在的**四层**。它只读地址和端口，其余内容在它看来只是字节流（000-69）。这样开销小，也适用于任何协议，但整个字节流都必须发给持有这条连接的那个 Pod。

    一个请求到哪里结束、下一个从哪里开始，只有**七层**的 HTTP 才知道。要读懂 HTTP，负载均衡器就得自己接受连接，再另建连接通往后端。这样的负载均衡器就是**反向代理**（reverse proxy）（000-70、000-71）。

    [[1]]

    请求都在代理手里，所以失败了它还能重试。代价是多走一跳，还有解密和解析的开销。
four-layers-in-every-request/explorable1.title:
  source: ih49bv
  linted: r9kgmx
  text: 七层代理把一条连接变成多条
four-layers-in-every-request/explorable1.caption:
  source: 4kkvq2
  linted: wbzae0
  text: 客户端唯一的连接现在只连到 nginx，nginx 也有自己的 Service。虚线表示已关闭的连接。
four-layers-in-every-request/explorable1.alt:
  source: nil1hc
  linted: lo1x5e
  text: 客户端与 nginx 之间只有一条连接。nginx 要转发 18 个请求，每次都新建连接，经 Service 到达三个 Pod 之一。
four-layers-in-every-request/explorable1.results.0.text:
  source: 4oa8td
  linted: ifzjug
  text: '**nginx 读出每个请求，并为它新建连接**。每个 Pod 分到 <<fewest>> 到 <<most>> 个，多少全凭运气。'
part-3-a-server-for-each-request:
  source: xubvwc
  linted: lkhbkd
  text: |-
    ## 用反向代理均衡请求

    nginx、Envoy 和 HAProxy 都能当这个代理，不过 `mode tcp` 下的 HAProxy 仍然工作在四层。在 nginx 中，`location /` 匹配所有路径，`proxy_pass` 指定转发到哪里：

    [[1]]

    创建名为 `front` 的 Pod 和 Service，把文件直接复制进去，而不是[挂载 ConfigMap](./reverse-proxies.mdx)：

    [[2]]

    客户端改为访问 `front`。nginx 1.27 默认为每个请求新建连接，于是 Service 每次都能重选。

    [[3]]
choose-the-pods-directly:
  source: 5ipoin
  linted: fzlx66
  text: |-
    ## 用无头 Service 实现轮询

    随机选择分不均匀，而且 nginx 一旦复用连接，也会固定在一个 Pod 上。能不能让它自己来选？最简单的办法是让各个 Pod 轮流处理，这叫**轮询**（round robin）。

    为此，它需要各个 Pod 的地址。**无头 Service**（headless Service）没有 ClusterIP，DNS 会直接返回这些地址。不过这样一来，`port` 就不再转换成 `targetPort`，所以 nginx 必须访问 Pod 实际监听的端口：

    [[1]]

    但与 ClusterIP 不同，Pod 的地址并不长久。

    [[2]]

    nginx 默认只在启动或重新加载时解析域名，所以发现不了新 Pod；旧 Pod 一消失，它就返回 `502 Bad Gateway`。自己挑选 Pod 的代理必须跟上 Pod 的变化：要么重新解析域名，要么监听 EndpointSlice。

    [[3]]
choose-the-pods-directly/explorable1.title:
  source: savm52
  linted: a1g63l
  text: 有了各个 Pod 的地址，代理就能让它们轮流处理
choose-the-pods-directly/explorable1.caption:
  source: fs25y1
  linted: wws9eq
  text: 现在 nginx 解析一个无头 Service，自己在它的 Pod 中挑选。
choose-the-pods-directly/explorable1.alt:
  source: bbflwc
  linted: fnkjc8
  text: nginx 记着三个 Pod 的地址，每来一个请求就发给下一个。每个 Pod 收到六个。
choose-the-pods-directly/explorable1.results.0.text:
  source: s4lzhu
  linted: bmjueh
  text: '**每个 Pod 正好收到 <<most>> 个请求**，因为不再靠运气。'
choose-the-pods-directly/explorable2.title:
  source: ezmy3q
  linted: 9h4kf4
  text: 可是 Pod 一换，这些地址就失效了
choose-the-pods-directly/explorable2.caption:
  source: boepns
  linted: ug5xu0
  text: 一次发布把三个 Pod 全换掉了。
choose-the-pods-directly/explorable2.alt:
  source: faceih
  linted: yju11f
  text: nginx 记着的三个地址已经不属于任何 Pod。请求全部失败，三个换了地址的新 Pod 却闲着。
choose-the-pods-directly/explorable2.results.0.text:
  source: 4ah5ha
  linted: 4jc72a
  text: '**<<failed>> 个请求全部失败，新 Pod 却闲着**。nginx 还在访问旧 Pod。'
least-connections:
  source: rmqcsa
  linted: kbso3u
  text: |-
    ## 用最少连接应对慢 Pod

    平均分配就公平吗？只有各个 Pod 一样快、各个请求的开销也一样大，才算公平。

    [[1]]

    哪个 Pod 积压了请求，代理是看得出来的，因为在 HTTP/1 中，每个未完成的请求都占着它的一条连接。于是它可以挑连接最少的后端，这种算法就叫**最少连接**（least connections）。

    [[2]]

    nginx 用 `upstream` 定义一组后端并为它命名，算法就写在里面：

    [[3]]
least-connections/explorable1.title:
  source: g8xemj
  linted: 5ol44l
  text: Pod 再慢，轮询也照样给它派活
least-connections/explorable1.caption:
  source: my3nvn
  linted: t1b7un
  text: nginx 已拿到新地址。现在，请求会留在杯子里，直到 Pod 作出响应。
least-connections/explorable1.alt:
  source: rrgua8
  linted: s3xsje
  text: 每个 Pod 每秒收到一个请求。前两个 1 秒就能响应，第三个却要 8 秒，所以它的杯子溢了出来。
least-connections/explorable1.results.0.text:
  source: q47y6x
  linted: 0rtmhy
  text: '**`api-3` 上最多积压了 <<mostOpen>> 个请求**，每个都占着 nginx 的一条连接。'
least-connections/explorable2.title:
  source: v34h02
  linted: jpkjuc
  text: 最少连接算法会跳过还在忙的 Pod
least-connections/explorable2.caption:
  source: tkq6ae
  linted: ic5r9d
  text: Pod 和请求都没变，只是 nginx 会数一数未关闭的连接。
least-connections/explorable2.alt:
  source: yq9n5h
  linted: qeiyqt
  text: nginx 把每个请求发给连接最少的 Pod。慢的 Pod 分到的很少，哪个杯子都没有溢出。
least-connections/explorable2.results.0.text:
  source: exvxes
  linted: xuafp7
  text: '**每个 Pod 最多只积压 <<mostOpen>> 个请求**。<<sent>> 个请求里，慢 Pod 只分到 <<fewest>> 个。'
client-side-balancing:
  source: 7kwdnc
  linted: k6maco
  text: |-
    ## gRPC 与客户端负载均衡

    代理做的事，客户端自己也能做：解析无头 Service，连上每个 Pod，再轮流使用。这就是**客户端负载均衡**（client-side load balancing）。光有无头 Service 还不够，因为普通客户端只会连接其中一个地址。在 gRPC 中，默认策略 `pick_first` 只用一个地址，要把它改成 `round_robin`。这类客户端大多只在连接关闭时才重新解析域名，所以还要在服务端设置连接的最长存活时间，否则新副本会一直闲着。

    至此，给那个繁忙的 Pod 减负就有了三种办法：

    | 办法 | 代价 |
    | --- | --- |
    | 每隔一段时间或若干个请求就关闭连接 | 握手更多，负载要慢慢才会均匀 |
    | 让客户端自己选 | 每个客户端都要配置 |
    | 加一个七层代理 | 多走一跳 |

    只要连接的一端由你控制，第一种办法对任何协议都适用。如果有很多服务相互调用，可以用**服务网格**（service mesh）这种附加组件统一为它们运行七层代理。
playground:
  source: mw3rvw
  linted: kmlalo
  text: |-
    ## 生产环境：比较不同的层次与算法

    真实的请求是一阵一阵到来的。找出两种办法，让三个 Pod 都能收到请求，再给那个慢的 Pod 减负。

    [[1]]
playground/explorable1.title:
  source: hxeh91
  linted: h2olkf
  text: 为什么请求全落在一个 Pod 上
playground/explorable1.caption:
  source: dy3494
  linted: 9o27hu
  text: 有一个 Pod 很慢。别让任何一个杯子溢出来。
playground/explorable1.alt:
  source: 9q8alr
  linted: 4yu7td
  text: 请求不断从客户端经过负载均衡器到达三个 Pod，其中第三个很慢。高峰时，未完成的请求在各个 Pod 的杯子里堆积，高峰过后逐渐减少。
playground/explorable1.controls.mode.label:
  source: xy8fu5
  linted: wdhgi8
  text: 选择 Pod 的粒度
playground/explorable1.controls.mode.options.0.label:
  source: 42b7a2
  linted: vawszu
  text: 连接
playground/explorable1.controls.mode.options.1.label:
  source: omj96p
  linted: nwj7zi
  text: 请求
playground/explorable1.controls.keepAlive.label:
  source: 8hy4i7
  linted: 0gei7z
  text: 复用连接
playground/explorable1.controls.balance.label:
  source: xcake6
  linted: p5xlem
  text: 算法
playground/explorable1.controls.balance.options.0.label:
  source: mkwe7o
  linted: fdgyc2
  text: 轮询
playground/explorable1.controls.balance.options.1.label:
  source: ekewe0
  linted: vyyjbf
  text: 最少连接
playground/explorable1.results.0.text:
  source: 96pmsv
  linted: h1vgwv
  text: '**请求全都发给了 <<busiest>>**。不管用什么算法，一条连接都只选一次。'
playground/explorable1.results.1.text:
  source: uzraiw
  linted: d6tzpz
  text: '**每个 Pod 各收到三分之一的请求**，所以慢 Pod 上的请求越积越多。'
playground/explorable1.results.2.text:
  source: pfei4p
  linted: g6t4so
  text: '**哪个杯子都没有溢出**。慢的 Pod 收到的请求较少，因为它忙的时候会被跳过。'
from-outside:
  source: bwl0wv
  linted: bailjj
  text: |-
    ## 从外部访问：NodePort 与 LoadBalancer

    [来自集群外部](./packet.mdx#way-in)的访客用不了 ClusterIP。**NodePort** 类型的 Service 会在每个节点上开放同一个端口，从哪个节点进来，都能到达它的任意一个 Pod（000-73）。

    这个端口默认在 30000 到 32767 之间，常被防火墙拦截（000-76）。因此 **LoadBalancer** 类型会再向云厂商申请[外部负载均衡器](./in-and-out.mdx#a-load-balancer-in-front-of-the-nodes)，它只有一个地址，并为每条连接选择一个节点：

    [[1]]

    现在，访客既可以访问 `EXTERNAL-IP` 的 80 端口，也可以访问任一节点的 31000 端口。

    [[2]]
ingress:
  source: oygmnk
  linted: 2fmiqu
  text: |-
    ## Ingress：按主机名和路径路由

    这两种类型都工作在四层，所以每个网站要么独占一个端口（000-75），要么独占一个负载均衡器，而后者在云上是要收费的。办法还是反向代理：每个请求都带着主机名，所以它用一个地址就能服务所有网站（000-77）。

    与其每加一个网站就改一次代理的配置（000-78），不如把规则写进 **Ingress**，再安装 **Ingress 控制器**（Ingress controller），由它配置代理，并随时更新后端（000-79）。

    [[1]]

    `api.example` 的规则是这样写的：

    [[2]]

    我们这个控制器的代理地址是 `203.0.113.10`，要访问的网站由 `Host` 请求头指明：

    [[3]]

    `Prefix` 也匹配下级路径，但只按完整的路径段匹配；多条路径都匹配时，最长的优先。Ingress 的后继者 [Gateway API](./ingress-l7.mdx) 也是同样的思路。

    [[4]]

    没有控制器，代理的后端就得由你自己随时更新。

    [[5]]
ingress/explorable1.title:
  source: 0j5gur
  linted: k9jlw6
  text: Ingress 让多个网站共用一个地址
ingress/explorable1.caption:
  source: bffask
  linted: lfu3q1
  text: 两个网站的访客先经过同一个负载均衡器，再到达节点端口。
ingress/explorable1.alt:
  source: 7mme0d
  linted: r5ziur
  text: 发往 api.example 和 blog.example 的请求经过同一个负载均衡器，到达 Ingress 控制器的代理，再由它发给各自网站的 Pod。如果只用 Service，所有请求都会落到 API 上。
ingress/explorable1.controls.entry.label:
  source: nmd0xm
  linted: c80uzh
  text: 入口
ingress/explorable1.results.0.text:
  source: nclhb5
  linted: cnykj3
  text: '**博客的请求落到了 API 上**，因为四层读不到主机名。'
ingress/explorable1.results.1.text:
  source: vkzzi7
  linted: 4ceinu
  text: '**每个请求都到了自己的网站**，因为代理会读取主机名，再按 Ingress 转发。'
all-four-layers-in-one-request:
  source: 8es2v4
  linted: 5xwny7
  text: |-
    ## 大型网站：二层、三层与 LVS

    如果一个代理不够用，外部负载均衡器可以把连接分散给多个代理。没有云平台时，可以用 Linux 内核自带的 [**LVS**](./lvs.mdx)。

    几台 LVS 机器又可以共用一个地址。这样，路由器就有几条等价路由通往该地址，按 IP 地址从中选一条，这就是三层的 [**ECMP**](./lvs.mdx#bgp)（等价多路径）（000-68）。二层的 [**bond**](./lvs.mdx#bond-two-links)（链路聚合）则按硬件地址（MAC 地址）从几条链路中选一条（000-67）。可见，一个请求可能要在四个层次上做负载均衡。
troubleshooting:
  source: a2b7kh
  linted: bcuyol
  text: |-
    ## 故障排查

    | 现象 | 可能的原因 | 检查什么 |
    | --- | --- | --- |
    | 请求几乎全落在一个 Pod 上，或新副本一直空闲 | 长连接遇上了四层负载均衡 | 加上 `Connection: close` 后是否分散，以及空闲 Pod 的 `kubectl logs` |
    | nginx 报 `host not found` 后退出 | 后端的 Service 还不存在 | `kubectl get services` |
    | 滚动更新后出现 502 或 504 | 代理还记着旧 Pod 的地址 | 代理的日志 |

    :::source

    标题“七层负载均衡”指第七层的负载均衡，而不是七种负载均衡（000-71）。笔记说把“容器编排成组”并在容器之间均衡负载，实际的单位是 Pod（000-06）。笔记把“kube-proxy 方式”列在服务发现之下，但服务发现是 DNS 的工作（000-72）。

    :::
quiz:
  source: blfc9b
  linted: u92yi1
  text: |-
    ## 测验

    [[1]]
summary:
  source: 3hof98
  linted: a1d2bj
  text: |-
    ## 面试题

    [[1]]

    这些 Service 和 Ingress 总得有地方存放，而且机器坏了也不能丢。这就是 [etcd](./etcd.mdx) 的职责。
further-reading:
  source: j81drm
  linted: mlec9j
  text: |-
    ## 延伸阅读

    - [在 Kubernetes 上轻松实现 gRPC 负载均衡](https://kubernetes.io/blog/2018/11/07/grpc-load-balancing-on-kubernetes-without-tears/)
    - [虚拟 IP 与 Service 代理](https://kubernetes.io/docs/reference/networking/virtual-ips/)
