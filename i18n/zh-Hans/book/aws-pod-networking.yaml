meta.description:
  source: mok6y6
  linted: 9hw1lv
  text: Amazon VPC CNI 插件如何给 Pod 分配云网络自身的地址，会预留多少，以及如何为数据包选择接口。
(top):
  source: ip8p6h
  linted: quhp5z
  text: 凡是云网络自己分配的地址，它都能把包送到。Pod 如果使用这样的地址，就[既不需要隧道，也不需要节点间路由](./pod-to-pod-cross-node.mdx)。Amazon VPC CNI 插件正是这样做的（003-58）。
method-3-the-clouds-own-network:
  source: yqvlhb
  linted: ofyetl
  text: |-
    ## 从 VPC 分配 Pod 地址

    **VPC**（虚拟私有云）是你在 AWS 里的私有网络。机器通过**弹性网络接口**（elastic network interface，ENI）接入 VPC，起初只有一个，有相应权限就可以申请添加更多（003-60、003-62）。每个 ENI 有一个主地址和若干辅助地址，主地址属于节点，辅助地址由插件分给 Pod（003-63）。这样，只要 VPC 的路由和防火墙规则（称为安全组）允许，VPC 里的任何机器都能访问这些 Pod，不论它们在哪个节点上（003-61、003-64、003-68）。

    [[1]]

    这种方式不用网桥。和[路由方案](./pod-to-pod-same-node.mdx#routing-instead-of-bridging)一样，每个 Pod 有一个 veth pair，节点上有通往每个 Pod 的路由（003-67）。节点也没有 Pod CIDR，因为它的地址零散地分布在一个与其他节点共用的子网里（003-65）。有一个 DaemonSet 会提前预留这些地址，放进**预热地址池**（warm pool），供 CNI 插件取用（003-66）。

    代价是 Pod 会消耗子网的地址，而且 Pod 的数量受机型限制。例如有四个 ENI，每个有六个地址，能留给 Pod 的就是 4 × (6 − 1) = 20 个；如果开启前缀委派（prefix delegation），其中每个地址都会换成含 16 个地址的地址块。

    :::source

    ENI 即弹性网络接口。按课程笔记的描述，每个 Pod 都新建一个 ENI（原文为“每個 Pod 創建一個新的 ENI”；003-63），每个节点有一个 CIDR 地址块（003-65），kubelet 会调用一个 DaemonSet（003-66），此外还有网桥（003-67）。实际上，ENI 由多个 Pod 共用；地址是零散的；运行时调用 CNI 插件，再由插件向守护进程请求；节点用的是路由。

    :::
method-3-the-clouds-own-network/figure1.caption:
  source: b5vjg3
  linted: 4xpi09
  text: Pod 的地址挂在 ENI 上，节点在 ENI 和 Pod 之间路由。
method-3-the-clouds-own-network/figure1.alt:
  source: m6i8hh
  linted: 47a8c3
  text: 两个 Pod 通过 veth pair 连到所在节点的路由表。路由表通往两个 ENI，每个 ENI 带有一个 Pod 的地址，两个 ENI 都接入 VPC 子网。
method-3-the-clouds-own-network/figure1.boxes.routes.label:
  source: x9pxx5
  linted: d5id7w
  text: 路由表
method-3-the-clouds-own-network/figure1.boxes.eni1.note:
  source: blciwi
  linted: dn6ybh
  text: 带 .57
method-3-the-clouds-own-network/figure1.boxes.eni2.note:
  source: vr0dne
  linted: lmnz6f
  text: 带 .12
method-3-the-clouds-own-network/figure1.boxes.vpc.label:
  source: qf8oi6
  linted: rkh19q
  text: VPC 子网
method-3-the-clouds-own-network/figure1.groups.node.label:
  source: tt6b76
  linted: 6xst67
  text: 节点
method-3-the-clouds-own-network/figure1.arrows.0.step:
  source: v7918w
  linted: 2rwlgh
  text: VPC 把发往 10.0.3.12 的数据包送到拥有这个地址的 ENI。
method-3-the-clouds-own-network/figure1.arrows.1.step:
  source: ouogdx
  linted: 3u97a5
  text: 节点按目的地址查路由。
method-3-the-clouds-own-network/figure1.arrows.2.step:
  source: tt4ccu
  linted: 61prp2
  text: 这个 Pod 的路由指向它的 veth pair。
tune-the-warm-pool:
  source: g1trs9
  linted: 7chd78
  text: |-
    ## 预热地址池

    预热地址池太大会浪费地址；太小的话，突然新建一批 Pod 时就得等待。DaemonSet `aws-node` 从环境变量读取目标值。下表中后两个变量只要设置了任意一个，就会覆盖第一个：

    | 变量 | 节点保留的地址 |
    | --- | --- |
    | `WARM_ENI_TARGET` | 相当于这么多个 ENI 的空闲地址，默认值为 1 |
    | `WARM_IP_TARGET` | 这么多个空闲地址 |
    | `MINIMUM_IP_TARGET` | 至少这么多个地址，已用的和空闲的合并计算 |

    设置 `MINIMUM_IP_TARGET` 时，必须同时把 `WARM_IP_TARGET` 设为正数。单独设置的话，它也会成为上限，超出的 Pod 就分不到地址。

    [[1]]
leave-through-the-right-eni:
  source: 3jfw7e
  linted: qybw01
  text: |-
    ## 从正确的 ENI 发出

    如果源地址不属于发包的 ENI，VPC 就会丢包。所以在图中，即使访问同一台服务器，Pod `10.0.3.12` 也必须走 `eth1`，它的邻居则走 `eth0`。路由只看目的地址，一张路由表表达不了这种要求。

    于是插件给每个附加的 ENI 单独建一张路由表：表 2 从 `eth1` 发出，表 3 从 `eth2` 发出，依此类推。再用规则按源地址选表，这称为**策略路由**（policy routing）。本页的节点没有 ENI，但仍可以为那个 Pod 添加规则，看看它排在哪里：

    [[1]]

    内核按编号从小到大尝试规则，编号由 `pref` 指定，所以这个 Pod 的包会先查表 2，再查普通的 `main` 表。在 AWS 节点上，还有编号更小的规则，让发往本节点 Pod 的包和离开 VPC 的包仍然使用 `main`。

    [[2]]
further-reading:
  source: lno35a
  linted: la0oab
  text: |-
    ## 延伸阅读

    - [Amazon VPC CNI 插件的设计](https://github.com/aws/amazon-vpc-cni-k8s/blob/master/docs/cni-proposal.md)
