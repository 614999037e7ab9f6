meta.description:
  source: qctp8x
  linted: 3wmb21
  text: 准备 Linux 机器，用 kubeadm 搭建集群，添加控制平面节点，完成升级、备份和修复，再为自己选一个真实集群。
(top):
  source: moybth
  linted: bj4bfv
  text: |-
    到目前为止，集群一直是现成的。现在，你手里只有三台能用 SSH 登录的 Debian 机器，别的什么都没有。总得有人来生成证书、启动控制平面，再把节点接入进来。

    **kubeadm**（集群引导工具）就是 Kubernetes 项目为此提供的工具。它有意只做其中一部分工作：不提供机器，不安装软件包，也不替你选择 Pod 网络。

    [[1]]
(top)/explorable1.title:
  source: 7nylq0
  linted: 5wg2pc
  text: 集群要具备什么才能运行 Pod
(top)/explorable1.caption:
  source: ojk0uo
  linted: u6d5wg
  text: '`kubeadm init` 已经执行完毕，你也创建了一个 Deployment。试试看，还差什么才能让它的 Pod 启动。'
(top)/explorable1.alt:
  source: dnp8rf
  linted: utm1hq
  text: 一个控制平面节点和两个等待中的 Pod。工作节点加入后出现在图中，安装网络后节点变为就绪，两者都具备，Pod 才会启动。
(top)/explorable1.controls.join.label:
  source: lc3s9i
  linted: tk1xt7
  text: 加入工作节点
(top)/explorable1.controls.network.label:
  source: 9j3xs9
  linted: 6z1umi
  text: 安装 Pod 网络
(top)/explorable1.results.0.text:
  source: owiy5u
  linted: y4qt81
  text: '**Pod 运行起来了**。集群需要控制平面、运行应用的节点和 Pod 网络。'
(top)/explorable1.results.1.text:
  source: 6wlxq3
  linted: utgcl6
  text: '**唯一的节点已就绪，但它是专用的**。kubeadm 不让普通 Pod 运行在控制平面节点上。'
(top)/explorable1.results.2.text:
  source: pz7jay
  linted: j03ci2
  text: '**有两个节点，但都未就绪**。节点有了 Pod 网络，kubelet 才不再报告 `NotReady`。'
(top)/explorable1.results.3.text:
  source: 0cyghv
  linted: bvb3mc
  text: '**API 可用，但 Pod 都无法启动**。唯一的节点没有 Pod 网络，而且是控制平面专用的。'
prepare-the-machines:
  source: eix21a
  linted: afzk6o
  text: |-
    ## 准备机器

    每台机器都要有唯一的主机名和 2 GB 内存，并且与其他机器网络互通，控制平面节点还需要两个 CPU。此外，Kubernetes 依赖三类插件，每一类都通过标准接口接入：

    | 接口 | 插件 | 何时安装 |
    | --- | --- | --- |
    | CRI | 容器运行时，如 containerd | 最先安装，每台机器都要装 |
    | CNI | [Pod 网络](./cni.mdx) | 紧接在 `kubeadm init` 之后 |
    | CSI | [存储驱动](./storage.mdx) | 应用需要存储卷时 |

    我们的机器已经装好 containerd，并按 Kubernetes 的要求做了配置。其余工作由下面的脚本以 root 身份完成。它安装的是 1.35 版，留待后面练习升级：

    [[1]]

    脚本的三个部分各有用意：

    - **交换空间**（swap）。默认情况下，只要机器启用了交换空间，kubelet 就拒绝启动。
    - **内核**。节点要为 Pod 转发数据包，所以需要开启 IP 转发。`br_netfilter` 让 Service 的规则也能处理经过网桥的数据包，而且没有它，我们要用的网络插件 Flannel 就无法启动。
    - **软件包**。每个次版本都有独立的软件源。锁定（hold）软件包，是为了防止例行的 `apt-get upgrade` 在你不知情时改变 Kubernetes 的版本。

    前两部分把每件事都做了两遍：一遍立即生效，一遍写入开机时读取的文件。如果不写这些文件，节点只能正常工作到第一次重启。

    [[2]]

    此时 kubelet 每隔几秒就会失败重启一次，这是正常的，因为要等 kubeadm 写入之后，它才有配置。
create-the-cluster:
  source: t6kdva
  linted: 3imocg
  text: |-
    ## 创建集群

    在第一台机器上执行 `kubeadm init`。它有两个参数事后很难更改。`--pod-network-cidr` 是 Pod 的网段，必须与网络插件的网段一致，且不能与机器所在的网络重叠。`--control-plane-endpoint` 是 kubectl 和工作节点访问 API 服务器所用的地址，只要将来想添加第二个控制平面节点，就需要指定它。

    [[1]]

    这里有个先有鸡还是先有蛋的问题：控制平面运行在 Pod 里，可创建 Pod 又离不开控制平面。kubeadm 的办法是使用[静态 Pod](./components.mdx)，这种 Pod 由 kubelet 直接根据文件启动。

    [[2]]

    输出会提示你把 `/etc/kubernetes/admin.conf` 复制到 `~/.kube/config`，这样 kubectl 就有了管理员凭据。在模拟器中，你的 kubeconfig 已经可以直接使用。输出里还有一条供工作节点使用的 `kubeadm join` 命令，其中的令牌 24 小时后过期，不过随时可以生成新的命令：

    [[3]]

    新机器凭令牌申请[自己的证书](./certificates.mdx#how-a-new-node-gets-its-certificate)，凭哈希值确认自己没有连错集群。

    [[4]]

    两个节点都是 `NotReady`，但这并不是故障，只是还缺 Pod 网络，像普通清单那样安装即可。网络插件的 DaemonSet 使用节点自身的网络，又容忍节点的污点，所以在这样的节点上也能启动：

    [[5]]

    如果 `init` 或 `join` 中途失败，先排除原因，在那台机器上执行 `kubeadm reset`，然后再重试。

    [[6]]

    下一台机器就没人替你准备了。

    [[7]]
create-the-cluster/figure1.caption:
  source: c9hodi
  linted: ozeja8
  text: kubeadm 写好文件、启动 kubelet，然后等待。真正启动控制平面的是 kubelet。
create-the-cluster/figure1.alt:
  source: l0rufq
  linted: d82kn2
  text: kubeadm 写入证书和静态 Pod 清单，并启动 kubelet。kubelet 启动 etcd 和 API 服务器。随后，kubeadm 通过 API 创建加入令牌、CoreDNS 和 kube-proxy。
create-the-cluster/figure1.lanes.2:
  source: de808r
  linted: ubvym3
  text: API 服务器
create-the-cluster/figure1.messages.0.label:
  source: 39e6oj
  linted: 1syac5
  text: 写入证书和清单
create-the-cluster/figure1.messages.1.label:
  source: zz4ojv
  linted: s2tohv
  text: 启动
create-the-cluster/figure1.messages.2.label:
  source: hzc6rm
  linted: uk4cl7
  text: 启动静态 Pod
create-the-cluster/figure1.messages.3.label:
  source: kyysrb
  linted: yyhy2p
  text: 健康
create-the-cluster/figure1.messages.4.label:
  source: ienopb
  linted: x67wiv
  text: 令牌、CoreDNS、kube-proxy
upgrade:
  source: m5v4wj
  linted: ppd7e7
  text: |-
    ## 升级

    每个次版本大约只维护一年，所以升级是例行工作。升级的顺序由两条规则决定。第一，控制平面不能跳过次版本。第二，kubelet 最多可以比 API 服务器旧三个次版本，但绝不能比它新。因此要先升级控制平面，再逐个升级节点。

    动手之前，先做备份，并检查清单中有没有[已移除的 API](./releases.mdx#removed-apis)。然后在每个节点上把 apt 指向下一个版本的软件源，只升级 kubeadm：

    [[1]]

    在第一个控制平面节点上，用 `kubeadm upgrade plan` 查看可以怎样升级。接着执行 `kubeadm upgrade apply`，它会逐个替换静态 Pod，并为它们的证书续期。CoreDNS 和 kube-proxy 则随最后一个控制平面节点一起更新：

    [[2]]

    :::note[常见误区：kubeadm upgrade 会升级节点]

    kubeadm 从不安装软件包。`VERSION` 列显示的是各节点上 kubelet 的版本，它们还是原来的旧版本：

    [[3]]

    :::

    每个 kubelet 都要你自己升级，而且要先[排空](./maintenance.mdx)所在的节点。除第一个节点外，其余节点都要事先执行 `kubeadm upgrade node`，获取 kubelet 的新配置。

    [[4]]
survive-the-loss-of-the-control-plane:
  source: wqc3t1
  linted: cxp1l0
  text: |-
    ## 应对控制平面故障

    如果 `control-plane` 宕机，正在运行的 Pod 会继续运行，但任何东西都无法再修改或替换。如果它的磁盘损坏，整个集群就没了。前一种情况靠增加控制平面节点来防范，后一种靠备份。
back-up:
  source: giz1bu
  linted: 1bomnj
  text: |-
    ### 备份

    集群的对象都保存在 etcd 中，所以备份首先要做[快照，恢复方法你已经学过](./etcd.mdx#snapshot-and-restore)。kubeadm 部署的 etcd 有自己的证书颁发机构（CA），只接受持有该 CA 所签发证书的客户端，所以下面的脚本在节点上执行 `etcdctl`。模拟的节点已经装好了这个程序；在真实节点上，要先安装 Debian 的 `etcd-client` 软件包。

    [[1]]

    备份的另一半是那个归档文件，这一半常常被人忘记。`/etc/kubernetes/pki` 中保存着各个 CA 的密钥，以及为 ServiceAccount 令牌签名的密钥，没有它们，恢复出来的集群连自己的节点都不认。两个文件都要复制到这台机器之外，并像 root 密码一样妥善保管。它们都不包含存储卷里的数据。
add-control-plane-nodes:
  source: 0fbv6y
  linted: qu28vo
  text: |-
    ### 添加控制平面节点

    **高可用**（highly available）的控制平面由多个节点组成，每个节点都运行全套组件。各个 API 服务器在负载均衡器后面同时工作，负载均衡器的地址就是控制平面端点。调度器和控制器管理器则各自选举出一个实例来工作。默认情况下，每个这样的节点还运行一个 etcd 成员，这称为**堆叠式 etcd**（stacked etcd）。

    [[1]]

    新的控制平面节点需要与第一个节点相同的密钥。`upload-certs` 会把这些密钥加密后存入一个保留两小时的 Secret，并在输出的最后一行给出解密密钥。在普通的加入命令后面加上这个解密密钥和 `--control-plane` 即可：

    [[2]]

    但不要到此为止。etcd 需要多数成员在线，而两个成员的多数就是两个，所以现在**任何一个**节点出故障，集群都会不可用。要容忍一个节点故障，得有三个节点。

    :::info[模拟说明]
    这里没有负载均衡器，所以端点就是第一个节点自己的地址。新增节点上的 etcd 成员确实会参与投票，但它的其他组件永远不会接管工作。
    :::

    [[3]]
add-control-plane-nodes/figure1.caption:
  source: 37qeie
  linted: l5u2yu
  text: 客户端只知道负载均衡器。三个控制平面节点中，任何一个出故障都不要紧。
add-control-plane-nodes/figure1.alt:
  source: 4ldccv
  linted: b8g9ls
  text: kubectl 和工作节点连接负载均衡器，后者转发给三个 API 服务器。每个 API 服务器使用本节点上的 etcd 成员。
add-control-plane-nodes/figure1.boxes.clients.label:
  source: rnn35v
  linted: zb3zzu
  text: 客户端
add-control-plane-nodes/figure1.boxes.balancer.label:
  source: le4s20
  linted: cf5ipx
  text: 负载均衡器
add-control-plane-nodes/figure1.boxes.balancer.note:
  source: 5rf8b1
  linted: w98qrw
  text: 控制平面端点
add-control-plane-nodes/figure1.boxes.api1.label:
  source: de808r
  linted: ubvym3
  text: API 服务器
add-control-plane-nodes/figure1.boxes.api2.label:
  source: de808r
  linted: ubvym3
  text: API 服务器
add-control-plane-nodes/figure1.boxes.api3.label:
  source: de808r
  linted: ubvym3
  text: API 服务器
repair-a-node:
  source: s0nahn
  linted: wcoq4u
  text: |-
    ## 修复节点

    kubeadm 搭好的启动链很简单：systemd 启动 containerd 和 kubelet，kubelet 再启动 Pod。有组件停止工作时，就到节点上顺着这条链排查。

    | 故障组件 | 查看 | 修复 |
    | --- | --- | --- |
    | kubelet | `systemctl status`、`journalctl -u kubelet` | 改正 `/var/lib/kubelet/config.yaml`，再重启 kubelet |
    | 容器运行时 | `systemctl status containerd` | 启动它，并设为开机自启 |
    | 控制平面的 Pod | `kubectl logs`，不行就用 `crictl logs` | 改正它在 `/etc/kubernetes/manifests` 中的文件 |

    最糟的情况是 API 服务器的清单写错了，因为这时连 kubectl 也用不了：

    [[1]]

    `crictl` 直接与容器运行时通信，所以仍然可用。`crictl ps -a` 会把已退出的容器也列出来，退出原因通常就在它们的日志末尾：

    [[2]]

    改正文件后，kubelet 会自动发现。备份文件要放在这个目录之外，因为目录中凡是文件名不以点开头的文件，kubelet 都会读取。

    [[3]]
get-a-real-cluster:
  source: 7h8lo7
  linted: 60590v
  text: |-
    ## 获得真实集群

    你很少需要把这些事全都自己做一遍。

    | 你的需求 | 选用 | 从哪里开始 |
    | --- | --- | --- |
    | 在笔记本电脑上练习或测试 | [kind](https://kind.sigs.k8s.io/docs/user/quick-start/)，它的节点是容器 | `kind create cluster` |
    | 同上，还想要现成的附加组件 | [minikube](https://minikube.sigs.k8s.io/docs/start/) | `minikube start` |
    | 在云上运行生产环境 | 托管服务，如 Amazon EKS、Google GKE 或 Azure AKS | 云厂商的控制台 |
    | 在自己的机器上运行，或备考 CKA | kubeadm | 两台虚拟机 |

    托管服务会替你运行控制平面，并负责它的多副本部署和升级。应用及其干扰预算和数据仍由你自己负责，而且节点只要不删除，就一直计费。

    拿不准的话，就安装 Docker 和 kind。kind 也是用 kubeadm 搭建集群的，所以执行 `docker exec -it kind-control-plane bash`，就能看到刚才熟悉过的那个 `/etc/kubernetes`。要在那里试用本书的清单，需要换掉 `workbook.example` 下的镜像（它们只存在于模拟器中），并安装相应章节用到的附加组件。`vish/stress` 和 `registry.k8s.io/serve_hostname` 年代久远，如果容器运行时拒绝使用，也要换掉。
troubleshooting:
  source: un2b0b
  linted: 03qhai
  text: |-
    ## 故障排查

    | 现象 | 可能的原因 | 命令 |
    | --- | --- | --- |
    | `init` 或 `join` 一直在等 kubelet | 交换空间没有关闭 | `journalctl -u kubelet` |
    | 预检报告 `already exists` | 之前的尝试留下了文件 | `kubeadm reset` |
    | 新节点一直是 `NotReady` | 没有 Pod 网络，或者它的 Pod 运行失败 | `kubectl get pods -A` |
    | 节点第一次重启后出故障 | 交换空间或某项内核设置没有持久化 | `swapon --show`、`sysctl net.ipv4.ip_forward` |
    | apt 找不到新版本 | 软件源还是旧版本的 | `apt-cache madison kubeadm` |
    | Pod 一直是 `Pending`，且没有事件 | 调度器没有运行 | `kubectl get pods -n kube-system` |
summary:
  source: xe5w8y
  linted: 5r4n52
  text: |-
    ## 小结

    - 准备机器和安装 Pod 网络由你负责，中间的工作交给 `kubeadm init` 和 `kubeadm join`。
    - 每次只升级一个次版本：先是 kubeadm，再是控制平面，最后逐个排空节点并升级 kubelet。
    - 备份包括 etcd 快照和 `/etc/kubernetes`，要存放在另一台机器上。
    - 高可用的控制平面需要三个节点和一个共用的端点。
    - kubectl 帮不上忙时，用 `journalctl` 查 kubelet，用 `crictl` 查静态 Pod。
quiz:
  source: blfc9b
  linted: u92yi1
  text: |-
    ## 测验

    [[1]]
further-reading:
  source: fwf5g3
  linted: xqwvx9
  text: |-
    ## 延伸阅读

    - [安装 kubeadm](https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/install-kubeadm/)
    - [用 kubeadm 创建高可用集群](https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/high-availability/)
    - [升级 kubeadm 集群](https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-upgrade/)
    - [版本偏差策略](https://kubernetes.io/releases/version-skew-policy/)
