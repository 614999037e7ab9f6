meta.description:
  source: xerlpq
  linted: 80kehu
  text: 集群的各个组件负责什么、如何通信，以及某个组件出故障后哪些功能不受影响。
(top):
  source: 1zwht5
  linted: u926sb
  text: |-
    你想多加一个副本，kubectl 也输出了 `scaled`。可副本迟迟不启动，也没有任何报错。Kubernetes 由几个独立的程序组成，称为**组件**（component），现在其中一个停了。

    [[1]]
(top)/explorable1.title:
  source: b2yd9x
  linted: hi65r1
  text: 少了一个组件
(top)/explorable1.caption:
  source: 8f52oj
  linted: m8obyh
  text: 要得到新 Pod，每个组件都得完成一步。
(top)/explorable1.alt:
  source: f72ti6
  linted: s6dc2y
  text: kubectl 收到了 API 服务器的回复，变更却卡在已停止的控制器管理器前。控制器管理器运行时，调度器和 kubelet 也会各自完成一步。
(top)/explorable1.controls.controllers.label:
  source: asgzi7
  linted: 2qfjd0
  text: 控制器管理器
(top)/explorable1.controls.controllers.options.0.label:
  source: gmwgja
  linted: zouea3
  text: 已停止
(top)/explorable1.controls.controllers.options.1.label:
  source: d6ar3v
  linted: krsba7
  text: 运行中
(top)/explorable1.results.0.text:
  source: o8eiwy
  linted: 8y34dh
  text: kubectl 报告成功，**却没有创建 Pod**。
(top)/explorable1.results.1.text:
  source: vunijs
  linted: rudig7
  text: 每个组件都做完了自己那一步，**Pod 就启动了**。
follow-one-deployment:
  source: iuftfo
  linted: zc7f8m
  text: |-
    ## 控制器管理器负责调谐

    容器的部署、扩缩容和修复，要靠所有组件共同完成（000-02、001-02、001-03）。那 kubectl 为什么还报告成功？因为它和其他客户端一样，只是向 **API 服务器**（API server）发了一个请求（000-08）。API 服务器校验你的 Deployment，存入名为 **etcd** 的数据库，随即回复（000-09）。这时还什么都没有运行。

    剩下的事由其他组件完成，过程都记在事件里。下面那几个长选项只是筛选事件、排序，并选出三列：

    [[1]]

    一个控制器为 Deployment 创建了 ReplicaSet，另一个为 ReplicaSet 创建了 Pod（000-04）。这两个控制器都运行在**控制器管理器**（controller manager）里。里面还有几十个控制器（000-10），比如有一个专门把 Service 的 Pod 列入 EndpointSlice。你直接创建的 Pod 则不需要控制器。

    控制器从不关心发生过什么，只管对比期望状态和实际状态，再消除差异，这称为**调谐**（reconciliation）（001-17）。所以对它来说，扩缩容、滚动更新和重建丢失的 Pod 都是同一件事（000-03、001-06、001-14、001-15）。

    [[2]]
follow-one-deployment/explorable1.title:
  source: 9mm9wm
  linted: rvm2rb
  text: 控制器先对比，再纠正
follow-one-deployment/explorable1.caption:
  source: 6gfyky
  linted: n3y8ht
  text: 变更一存入 etcd，kubectl 的任务就结束了。随后控制器清点 Pod。
follow-one-deployment/explorable1.alt:
  source: xslm9v
  linted: tuzzbe
  text: 删除一个 Pod 后，控制器期望两个，只找到一个；扩容后，它期望三个，只找到两个。两种情况下它都会创建一个 Pod。
follow-one-deployment/explorable1.controls.change.label:
  source: mxilqw
  linted: f313qu
  text: 你的操作
follow-one-deployment/explorable1.controls.change.options.0.label:
  source: gknww3
  linted: fz84rf
  text: 删除 Pod
follow-one-deployment/explorable1.controls.change.options.0.set.cause:
  source: gknww3
  linted: fz84rf
  text: 删除 Pod
follow-one-deployment/explorable1.controls.change.options.1.label:
  source: piwm01
  linted: fnn306
  text: 扩容到 3 个
follow-one-deployment/explorable1.controls.change.options.1.set.cause:
  source: yjgtdh
  linted: wb2bs6
  text: 期望 3 个 Pod
follow-one-deployment/explorable1.results.0.text:
  source: zo9y56
  linted: gavm3n
  text: '**<<ready>> 个 Pod 在运行，符合期望**。控制器只看到少了一个，并不关心原因。'
the-control-plane-and-the-nodes:
  source: 5d62sm
  linted: sguyek
  text: |-
    ## 各组件监听 API 服务器

    接下来，调度器选了一个节点，该节点的 kubelet 启动了 Pod。是谁通知它们的？这些组件从不互相调用（004-11），而是各自保持一个 **watch**（监听）：这是一种长时间不断开的 HTTP 请求，API 服务器通过它推送变化。组件做完自己那一步，把结果写回去，下一个组件就会通过自己的 watch 得知。

    [[1]]

    负责存储和决策的四个组件组成**控制平面**（control plane）（004-02、004-12）。**工作节点**（worker node）负责执行决策，可以是物理机，也可以是虚拟机（003-16、003-17）。

    [[2]]
the-control-plane-and-the-nodes/explorable1.title:
  source: 6bet1n
  linted: 7pgihf
  text: 每一步都经过 API 服务器
the-control-plane-and-the-nodes/explorable1.caption:
  source: t1twg1
  linted: bpgjlx
  text: API 服务器是枢纽，也是 etcd 唯一的客户端。一开始，调度器处于停止状态。
the-control-plane-and-the-nodes/explorable1.alt:
  source: 5puk51
  linted: ajih7a
  text: 控制器把 ReplicaSet 和 Pod 写入 API 服务器。Pod 一直等到调度器恢复并选好节点，再由该节点的 kubelet 启动。
the-control-plane-and-the-nodes/explorable1.controls.back.label:
  source: trn5as
  linted: h1y1uq
  text: 调度器稍后恢复
the-control-plane-and-the-nodes/explorable1.pictures.0.label:
  source: ie301g
  linted: tcwml0
  text: Deployment
the-control-plane-and-the-nodes/explorable1.results.0.text:
  source: nftdcw
  linted: 1tt4ud
  text: '**Pod 在 API 服务器里等待**。没有组件会调用调度器，所以也不会有调用报错。'
the-control-plane-and-the-nodes/explorable1.results.1.text:
  source: gn2j91
  linted: fv3t4m
  text: '**调度器恢复后接着做**。待办的工作都已保存，不必重新发送。'
container-runtime:
  source: ia75a0
  linted: 9uadrm
  text: |-
    ## 容器运行时与 crictl

    容器由谁启动？每个节点上都有一个 **kubelet**，监听分给本节点的 Pod。它让**容器运行时**（container runtime，通常是 containerd）拉取镜像、启动容器（000-15、004-03）。

    容器是节点上的进程，不是 API 服务器里的对象。要查看它，得登录那个节点，用 `crictl` 向运行时查询：

    [[1]]
scheduler:
  source: 6p0pvu
  linted: c67bzz
  text: |-
    ## 调度器：过滤、打分、绑定

    为什么是 `worker-2`？这是**调度器**（scheduler）选的。Pod 可以[申请](./resources.mdx) CPU 和内存，节点上还没有申请出去的部分就是它的余量。

    [[1]]

    调度器先做**过滤**（filter），排除太满或状态不是 `Ready` 的节点，再给其余节点**打分**（score），默认偏向较空闲的节点。最后是**绑定**（bind），其实只是把节点名写进 Pod 的 `spec.nodeName`（000-07、000-11）。kubelet 靠这个字段找到自己的 Pod，所以已经写明节点的 Pod 不需要调度器。

    [[2]]
scheduler/explorable1.title:
  source: jsjxo0
  linted: ma0art
  text: 调度器挑选节点
scheduler/explorable1.caption:
  source: 4qbg3o
  linted: u5g42y
  text: 每个方块代表一个 CPU，灰色的已被其他 Pod 申请走了。节点越空，得分越高。
scheduler/explorable1.alt:
  source: zkdci2
  linted: g6dzuo
  text: Pod 申请两个 CPU 时，worker-1 放不下，worker-2 比 worker-3 空闲，所以得分更高。申请四个时，哪个节点都放不下。
scheduler/explorable1.controls.cpu.label:
  source: 2ijvg5
  linted: lszrw1
  text: 新 Pod 申请
scheduler/explorable1.controls.cpu.options.0.label:
  source: 184aj8
  linted: co7l05
  text: 2 个 CPU
scheduler/explorable1.controls.cpu.options.1.label:
  source: 4704ft
  linted: a9fin1
  text: 4 个 CPU
scheduler/explorable1.results.0.text:
  source: 23rzg3
  linted: o9v2mr
  text: 没有节点放得下，所以 **Pod 一直处于 Pending 状态**。
scheduler/explorable1.results.1.text:
  source: uwjbwv
  linted: glz9kz
  text: '**Pod 绑定到了 `<<node>>`**，在放得下它的节点里，这个节点最空闲。'
kubelet:
  source: lymbux
  linted: kd8xjd
  text: |-
    ## kubelet 上报状态和心跳

    控制平面怎么知道节点是 `Ready`、Pod 是 `Running`？全靠 kubelet。它会重启退出的容器，上报容器的状态，并且每 10 秒发送一次**心跳**（heartbeat）（000-16）。kubectl 显示的只是最近一次上报的内容。

    Pod 都是 kubelet 启动的，所以它自己不能运行在 Pod 里。它是节点上的系统服务，用 `systemctl stop kubelet` 停止，用 `systemctl start kubelet` 启动。

    [[1]]

    nginx 仍在那里运行，但控制平面无从得知，于是把节点标记为 `NotReady`，[认定它出了故障](./failure-detection.mdx)，并把上面的 Pod 从 Service 中摘除。

    [[2]]
kubelet/explorable1.title:
  source: fic8av
  linted: k8ipdo
  text: 心跳表明节点还活着
kubelet/explorable1.caption:
  source: dtjiyt
  linted: 2cwuut
  text: 每个 kubelet 每 10 秒发送一次心跳，直到我们停掉 `worker-2` 上的 kubelet。
kubelet/explorable1.alt:
  source: v9ynt8
  linted: 6dfmye
  text: worker-2 的心跳停了。大约一分钟后，控制器把它标记为 NotReady，上面的 Pod 虽然还在运行，也算作未就绪。
kubelet/explorable1.results.0.text:
  source: scb40h
  linted: mpvkm0
  text: '**Pod 还在运行，`worker-2` 却被判定为故障**，因为上一次心跳已是一分钟前。'
kube-proxy:
  source: ga63kc
  linted: j76a0q
  text: |-
    ## kube-proxy 为 Service 写入规则

    请求怎么找到这个 Pod？每个节点上的 **kube-proxy** 都监听 Service 及其 EndpointSlice，把它们转换成 Linux 内核中的转发规则（000-06、001-11、004-04）。[执行规则](./packet.mdx#dnat)的是内核，所以 kube-proxy 虽然名叫代理，请求却并不经过它。

    在[默认模式](./kube-proxy.mdx#choosing-a-mode)下，到节点上运行 `iptables-save` 可以打印这些规则，每个就绪 Pod 的地址都对应一条 `DNAT` 规则。
add-ons:
  source: ss0l8j
  linted: watg8n
  text: |-
    ## kube-system：DaemonSet 与附加组件

    每个节点上的 kube-proxy 又是谁启动的？在这个集群里，正是 Kubernetes 自己。**DaemonSet**（守护进程集）与 Deployment 类似，只不过它在每个节点上各维持一个 Pod。集群自身的工作负载位于 `kube-system` 命名空间，加上 `-n` 就能看到：

    [[1]]

    两者都是普通的工作负载，查看、更新和回滚的方法与你自己的一样。CoreDNS 是一个**附加组件**（add-on）：它同样是监听 API 服务器的客户端，负责解析 Service 的名称（000-17、004-06）。还有的附加组件负责[路由 HTTP 请求](./ingress-l7.mdx)（004-08），或者提供 [Pod 之间的网络](./cni.mdx)（000-13、004-10）。

    [[2]]
what-happens-when-a-component-stops:
  source: dai9dm
  linted: 2w77wa
  text: |-
    ## 控制平面由静态 Pod 启动

    控制平面又由谁启动？Deployment 做不到，因为它的 Pod 要靠控制器和调度器，而这两者还没有运行。所以标准安装工具 **kubeadm** 改用**静态 Pod**（static Pod），由 kubelet 根据本节点上的文件直接运行。`kubectl get pods -n kube-system -l tier=control-plane` 能列出它们，但那只是 kubelet 上报的只读记录。在我们的集群里，真正起作用的是这些文件：

    [[1]]

    把文件移出这个目录，对应的组件就会停止。

    [[2]]

    这样就能重现本章开头的故障：

    [[3]]

    没有控制器来创建第二个 Pod。把文件放回去，这个 Pod 就会启动，不用你再提交一次：

    [[4]]
what-happens-when-a-component-stops/explorable1.title:
  source: kc4aed
  linted: exahl4
  text: kubelet 根据文件运行控制平面
what-happens-when-a-component-stops/explorable1.caption:
  source: eczjsq
  linted: 3e2qnx
  text: 先把控制器管理器的文件移出目录，再增加一个副本。
what-happens-when-a-component-stops/explorable1.alt:
  source: fuagmb
  linted: f8rnld
  text: 文件离开目录后，控制平面的 kubelet 停掉了控制器管理器，变更只能等待。文件放回后，kubelet 重新启动它，Pod 随之启动。
what-happens-when-a-component-stops/explorable1.controls.back.label:
  source: xpyqyl
  linted: rkb0bq
  text: 把文件放回去
what-happens-when-a-component-stops/explorable1.results.0.text:
  source: 15s8g9
  linted: xhsmsd
  text: '**文件一移走，控制器管理器就停了**，变更只能等待。'
what-happens-when-a-component-stops/explorable1.results.1.text:
  source: jxzeh7
  linted: jlurj5
  text: '**文件放回后，控制器管理器重新启动**，并创建了 Pod。'
find-the-missing-step:
  source: gbr11d
  linted: 155rlh
  text: |-
    ## 排查卡住的变更

    在工作中，怎么知道是哪个组件停了？组件完成不了自己那一步时，通常会在事件里说明原因，已经停止的组件却什么也不会说。所以要顺着变更（下图的蓝线）查下去，找到最先缺失的那一步。图中的第一个问题用 `kubectl get deployments` 就能回答，其余的看 `kubectl get pods -o wide`。

    [[1]]

    怀疑某个组件时，可以用 `kubectl get pods -n kube-system` 来确认；如果怀疑的是 kubelet，就用 `ssh NODE systemctl status kubelet`。

    [[2]]
find-the-missing-step/explorable1.title:
  source: dda57a
  linted: 5gkqyu
  text: 卡在哪一步，就怀疑哪个组件
find-the-missing-step/explorable1.alt:
  source: hgpqt6
  linted: 1kkkhl
  text: Deployment 从 API 服务器依次经过 etcd、控制器管理器、调度器和 kubelet，遇到停止的组件就走不下去了。没有 etcd，kubectl 会报错。没有控制器管理器，就没有 Pod。没有调度器，Pod 分不到节点。没有 kubelet，Pod 能分到节点，但不会运行。
find-the-missing-step/explorable1.controls.steps.label:
  source: w2zhen
  linted: q9uobk
  text: 中断前完成的步骤
find-the-missing-step/explorable1.results.0.text:
  source: dsbaym
  linted: mby5gh
  text: 什么都没保存
find-the-missing-step/explorable1.results.1.text:
  source: n4p434
  linted: xf9t27
  text: 已保存，但没有 Pod
find-the-missing-step/explorable1.results.2.text:
  source: redgvs
  linted: cl5uds
  text: Pod 没分到节点
find-the-missing-step/explorable1.results.3.text:
  source: s8ckhx
  linted: f2tm4d
  text: 分到了节点，但没运行
find-the-missing-step/explorable1.results.4.text:
  source: u3uoac
  linted: 433fg6
  text: Pod 已运行
what-keeps-working:
  source: zm7rb3
  linted: r43ugt
  text: |-
    ## 控制平面宕机之后

    某个组件停止后，用户也会受影响吗？图的底部是用户的请求，其中每条绿色路径都是 kube-proxy 的一条规则。

    [[1]]

    在练习用的集群里，我们先给 `web` 开一个节点端口，以便像用户那样访问，然后停掉 API 服务器：

    [[2]]

    nginx 仍然有响应，因为**发往应用的请求并不经过控制平面**。规则仍在内核里，kubelet 照样重启容器，CoreDNS 则靠缓存的 Service 数据响应查询。

    受影响的是变更：你无法部署，故障节点上的 Pod 也不会重建。就连 `kubectl logs` 也要由 API 服务器去[调用 kubelet](./pod-creation.mdx#who-connects-to-whom)（004-13），所以在它恢复之前，得改用 `crictl logs`：

    [[3]]
what-keeps-working/explorable1.title:
  source: f9hg2i
  linted: y1kc7i
  text: 先停掉一个组件，再做一次变更
what-keeps-working/explorable1.caption:
  source: xx6ih0
  linted: 2us6yc
  text: 点击一个组件让它停止，变更能走到哪一步？
what-keeps-working/explorable1.alt:
  source: j04hdn
  linted: efbvqs
  text: 变更依次经过各个组件，遇到停止的组件就只能等待，或者直接失败。用户的请求仍然不断到达 Pod。
what-keeps-working/explorable1.controls.stopped.label:
  source: dm1ftz
  linted: iqmwte
  text: 停掉的组件
what-keeps-working/explorable1.controls.stopped.options.0.label:
  source: l8gb6j
  linted: u5orcf
  text: 无
what-keeps-working/explorable1.controls.stopped.options.1.label:
  source: de808r
  linted: ubvym3
  text: API 服务器
what-keeps-working/explorable1.controls.stopped.options.3.label:
  source: qt6kr9
  linted: k3n7yb
  text: 控制器管理器
what-keeps-working/explorable1.controls.stopped.options.4.label:
  source: jatssn
  linted: pbcttd
  text: 调度器
what-keeps-working/explorable1.controls.stopped.options.5.label:
  source: f7c5ui
  linted: xd8k62
  text: kubelet
what-keeps-working/explorable1.controls.change.label:
  source: mou2m7
  linted: iozgem
  text: 变更
what-keeps-working/explorable1.controls.change.options.0.label:
  source: wcithq
  linted: elngws
  text: 添加 Pod
what-keeps-working/explorable1.controls.change.options.0.set.cause:
  source: yjgtdh
  linted: wb2bs6
  text: 期望 3 个 Pod
what-keeps-working/explorable1.controls.change.options.1.label:
  source: gknww3
  linted: fz84rf
  text: 删除 Pod
what-keeps-working/explorable1.controls.change.options.1.set.cause:
  source: gknww3
  linted: fz84rf
  text: 删除 Pod
what-keeps-working/explorable1.controls.back.label:
  source: hcfjlx
  linted: 5thkao
  text: 稍后恢复该组件
what-keeps-working/explorable1.results.0.text:
  source: kfcwb3
  linted: y8d3e8
  text: '**变更丢失了**，即使组件已经恢复。它从未被保存，所以必须重新发送。'
what-keeps-working/explorable1.results.1.text:
  source: 7mwvqo
  linted: k1hid5
  text: '**kubectl 连不上**，所以什么都没变。Pod 仍在为用户提供服务。'
what-keeps-working/explorable1.results.2.text:
  source: kmvsgy
  linted: 369uhn
  text: 没有 etcd，**变更无法保存**。
what-keeps-working/explorable1.results.3.text:
  source: bwp3ra
  linted: wnmfz8
  text: '**请求失败了**，因为旧的转发规则仍指向已删除的 Pod。'
what-keeps-working/explorable1.results.4.text:
  source: 0093ri
  linted: j7rd9o
  text: '**没有创建 Pod**。变更已经保存，但没有控制器来处理。'
what-keeps-working/explorable1.results.5.text:
  source: wwxkju
  linted: avklhr
  text: 新 Pod 没有分到节点，所以**一直处于 Pending 状态**。
what-keeps-working/explorable1.results.6.text:
  source: cskh02
  linted: ozx8sb
  text: '**新 Pod 分到了节点，却始终不启动**。已在运行的容器不受影响。'
what-keeps-working/explorable1.results.7.text:
  source: 8mcka8
  linted: kgvygz
  text: '**新 Pod 收不到请求**。旧的转发规则仍然有效，只是不再更新。'
what-keeps-working/explorable1.results.8.text:
  source: gdw2ta
  linted: 23gguh
  text: '**<<desired>> 个 Pod 在处理请求**。变更已经保存，所以组件恢复后会接着处理。'
what-keeps-working/explorable1.results.9.text:
  source: go5bjy
  linted: 5103d1
  text: '**<<desired>> 个 Pod 在处理请求**。各组件都完成了分内的事，但都不经手用户的请求。'
troubleshooting:
  source: wopqog
  linted: y5dgnh
  text: |-
    ## 故障排查

    | 现象 | 可能的原因 | 命令 |
    | --- | --- | --- |
    | `kubectl` 连不上：`The connection to the server … was refused - did you specify the right host or port?` | API 服务器没有运行 | `ssh control-plane crictl ps -a` |
    | `kubectl` 能连上，但请求失败 | API 服务器连不上 etcd | `kubectl get --raw '/readyz?verbose'` |
    | Deployment 没有 Pod，也没有事件 | 控制器管理器异常 | `kubectl get pods -n kube-system` |
    | Pod 处于 `Pending` 状态，没有节点，也没有事件 | 调度器异常 | `kubectl describe pod NAME` |
    | Pod 分到了节点，却不启动 | 该节点的 kubelet 或运行时异常 | `kubectl describe node NAME` |
    | `get` 正常，`logs` 和 `exec` 失败 | API 服务器连不上 kubelet | `kubectl get nodes -o wide` |
    | Service 指向已不存在的 Pod | 如果 EndpointSlice 正确，问题就在 kube-proxy | `kubectl get endpointslices` |
    | Service 用 IP 地址能访问，用名称不能 | CoreDNS 异常 | `kubectl get pods -n kube-system` |
    | `Unable to connect to the server`，并带有 `i/o timeout`、`no route to host` 或 `TLS handshake timeout` | API 服务器的地址有误或被拦截，也可能是所在节点宕机或过载 | `kubectl config view --minify` |

    :::source

    课程笔记说 etcd 负责“节点间的服务发现和配置共享”，又说 kube-proxy“定时从 etcd 获取”Service。两者都不对：etcd 是 API 服务器专用的数据库，kube-proxy 监听的是 API 服务器，应用则通过 DNS 找到 Service（000-12、000-14）。

    调度器不负责“节点资源管理”，也没有组件给它派发任务；kube-proxy 并不是 Pod 网络（笔记称“Pod 网络代理”）。

    笔记中有几条内容还停留在 2017 年前后。“Master 节点”在 1.20 中改称“控制平面”，`master` 标签在 1.24 中移除（004-01）。Docker 和 rkt 已由 containerd 和 CRI-O 取代（004-05）。Dashboard（仪表板）已归档（004-07）。Heapster 是采集器而非控制器，已由 metrics-server 取代（004-09）。`componentstatuses` 从 1.19 起弃用（004-14）。笔记称 kubectl 是系统的“操作入口”，但真正的入口是 API 服务器。

    第一篇笔记按口诀编排：一个目标、两地三中心、四层服务发现、五种 Pod 共享资源、六个 CNI 插件、七层负载均衡、八种隔离维度、九个网络原则、十类 IP 地址。“四”和“七”指 OSI 的层，六、八、九对应的列表原本是图片，已经丢失（000-01）。

    Kubernetes 是用 Go 编写的开源项目（001-04）。课程基于 Kubernetes 1.28，该版本已于 2024 年 10 月停止支持（001-01）。“建立在 Docker 之上”的说法从 1.24 起就过时了（001-05）。“实时弹性收缩”“智能负载均衡”和“安全防护”都夸大了默认能力：自动伸缩需要配置，响应也有延迟（000-05）；Service 不感知负载（001-12）；准入规则、网络策略和配额都要你写了才起作用（001-08、001-09、001-10、001-16）。自愈只针对 Kubernetes 能发现的故障（001-13），计划内的维护则要先排空节点（001-07）。课程标题中的 DevOps 是把开发与运维结合起来的工作方式，而不是工具（001-19）。

    :::
quiz:
  source: blfc9b
  linted: u92yi1
  text: |-
    ## 测验

    [[1]]
summary:
  source: athfz6
  linted: br4i88
  text: |-
    ## 面试题

    [[1]]

    真正运行的是容器，为什么每个组件处理的却是 [Pod](./pods.mdx)？这就是下一个主题。
further-reading:
  source: fc77ed
  linted: wkjxrn
  text: |-
    ## 延伸阅读

    - [Kubernetes 组件](https://kubernetes.io/docs/concepts/overview/components/)
    - [节点与控制平面之间的通信](https://kubernetes.io/docs/concepts/architecture/control-plane-node-communication/)
    - [创建静态 Pod](https://kubernetes.io/docs/tasks/configure-pod-container/static-pod/)
    - [Kubernetes API 健康检查接口](https://kubernetes.io/docs/reference/using-api/health-checks/)
