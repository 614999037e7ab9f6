build-a-cluster/task:
  source: 0utuap
  linted: 44erx4
  text: |-
    # 搭建集群

    机器 `control-plane` 和 `worker-1` 已经准备好，也装好了 Kubernetes 软件包。用 `ssh` 登录，**把它们组建成集群**，Pod 的地址从 `10.244.0.0/16` 中分配。

    Flannel 的清单位于：

    `https://github.com/flannel-io/flannel/releases/latest/download/kube-flannel.yml`

    完成标准：两个节点都是 `Ready`，`kubectl get pods -A` 列出的所有 Pod 都在运行。
build-a-cluster/steps.dns:
  source: dir3fe
  linted: 4wspz9
  text: 你即将在两台准备好的机器上创建集群。
build-a-cluster/steps.control-plane:
  source: rnlpih
  linted: ju51c4
  text: 两台机器都已装好 Kubernetes 软件包。用 `ssh control-plane` 登录，通过 `kubeadm init` 创建集群，Pod 网段用 `10.244.0.0/16`。
build-a-cluster/steps.worker:
  source: g5ac7c
  linted: dbfbj0
  text: API 服务器有响应了。用 `exit` 退出 `control-plane`，到 `worker-1` 上执行 kubeadm 输出的加入命令。
build-a-cluster/steps.network:
  source: r1mci3
  linted: kd77uw
  text: kubeadm 不安装 Pod 网络，所以两个节点一直是 `NotReady`，CoreDNS 也在等待。装上 Flannel，清单位于 `https://github.com/flannel-io/flannel/releases/latest/download/kube-flannel.yml`。
build-a-cluster/predictions.dns.ask:
  source: 7a8b7u
  linted: p8zahp
  text: 刚执行完 `kubeadm init` 时，CoreDNS 是什么状态？
build-a-cluster/predictions.dns.options.running:
  source: 8wbmqb
  linted: 42kkg1
  text: 它的 Pod 正在运行
build-a-cluster/predictions.dns.options.pending:
  source: c2ttlm
  linted: onevr4
  text: 它的 Pod 处于 Pending 状态
build-a-cluster/predictions.dns.options.absent:
  source: iflhk6
  linted: o764a1
  text: 还没有安装
build-a-cluster/checks.dns.title:
  source: f5bkul
  linted: gkj6vn
  text: 预测：init 之后的 CoreDNS
build-a-cluster/checks.control-plane.title:
  source: 6my9ew
  linted: okdy41
  text: API 服务器已就绪
build-a-cluster/checks.worker.title:
  source: w3gbon
  linted: vvlu53
  text: worker-1 已加入集群
build-a-cluster/checks.network.title:
  source: k4nkob
  linted: sso6oa
  text: 节点已就绪，CoreDNS 正在运行
build-a-cluster/checks.network.proves:
  source: z5d4gs
  linted: 545qan
  text: 安装网络插件之后，节点才会就绪。
build-a-cluster/messages.network/range.expected:
  source: zkp6d9
  linted: 1bwc48
  text: 集群的 Pod 从 10.244.0.0/16 获得地址
build-a-cluster/messages.network/range.observed:
  source: q0b8fn
  linted: vuqilm
  text: 创建集群时没有指定这个网段
build-a-cluster/messages.network/range.happened:
  source: vtlmwa
  linted: koduwe
  text: 创建集群时没有指定 Pod 网段 `10.244.0.0/16`，而网络插件之后需要它。
build-a-cluster/messages.network/range.next:
  source: wqegan
  linted: y1zu5d
  text: 撤销那条命令，或者运行 `kubeadm reset`。然后给 `kubeadm init` 加上 `--pod-network-cidr` 选项。
build-a-cluster/messages.dns.observed:
  source: 4o3s7s
  linted: nxtxto
  text: 你的答案：“{answered}”
build-a-cluster/messages.dns.next:
  source: or21jt
  linted: a40vow
  text: kubeadm 把 CoreDNS 安装成普通的 Deployment。普通 Pod 需要节点提供什么？
build-a-cluster/messages.dns/running.observed:
  source: 4o3s7s
  linted: nxtxto
  text: 你的答案：“{answered}”
build-a-cluster/messages.dns/running.next:
  source: iobp5e
  linted: 3wyc66
  text: kubeadm 不安装网络插件。需要 Pod IP 的 Pod，没有网络插件能启动吗？
build-a-cluster/messages.dns/absent.observed:
  source: 4o3s7s
  linted: nxtxto
  text: 你的答案：“{answered}”
build-a-cluster/messages.dns/absent.next:
  source: dmubgs
  linted: tyzvfd
  text: 在 `kubeadm init` 的输出中找找带 `[addons]` 的行。
build-a-cluster/messages.control-plane.expected:
  source: n5x5mj
  linted: 11topq
  text: API 服务器有响应
build-a-cluster/messages.control-plane.happened:
  source: ucguyw
  linted: foz8mc
  text: kubectl 找不到就绪的 API 服务器。
build-a-cluster/messages.control-plane.next:
  source: agkve5
  linted: pnjy8l
  text: 查看 control-plane 上 `kubeadm init` 输出的末尾。
build-a-cluster/messages.worker.expected:
  source: yoljt1
  linted: apzfhd
  text: 存在名为 worker-1 的节点
build-a-cluster/messages.worker.happened:
  source: dkexy9
  linted: tdggb3
  text: 集群中没有名为 `worker-1` 的节点。
build-a-cluster/messages.worker.next:
  source: 568p0c
  linted: 4zailv
  text: 查看 worker-1 上 `kubeadm join` 输出的末尾。
build-a-cluster/messages.network.expected:
  source: ntd962
  linted: zktmq4
  text: 所有节点都是 Ready
build-a-cluster/messages.network.observed:
  source: 50ursn
  linted: 9883db
  text: 有节点未就绪
build-a-cluster/messages.network.happened:
  source: lh104w
  linted: sr7n5b
  text: 还有节点不是 `Ready`。
build-a-cluster/messages.network.next:
  source: eyhcwa
  linted: k8161z
  text: 用 `kubectl describe nodes` 查看 Ready 状态条件。
build-a-cluster/messages.network/dns.expected:
  source: t38dd1
  linted: 77ipf4
  text: CoreDNS 有 2 个就绪的 Pod
build-a-cluster/messages.network/dns.happened:
  source: 2pha4x
  linted: u09suk
  text: 节点已就绪，但 CoreDNS 的就绪 Pod 不是两个。
build-a-cluster/messages.network/dns.next:
  source: scs5wf
  linted: rgwxnm
  text: 执行 `kubectl get pods -A`，如果有 Pod 反复崩溃，就查看它的日志。
build-a-cluster/hints.0:
  source: yav7an
  linted: 0boe1e
  text: 一共三步：两台机器上各一步，还有一步用 kubectl 完成。从 `ssh control-plane` 开始。
build-a-cluster/hints.1:
  source: jc5eol
  linted: qsdiox
  text: '`kubeadm init` 需要指定 Pod 网段，它会输出供工作节点执行的命令。如果忘了指定网段，就执行 `kubeadm reset` 后重来。'
build-a-cluster/hints.2:
  source: jdi7wn
  linted: b4gjig
  text: 在 control-plane 上执行 `kubeadm init --pod-network-cidr=10.244.0.0/16`，在 worker-1 上执行它输出的 `kubeadm join` 命令，再执行 `kubectl apply -f`，后面跟上 Flannel 清单的地址。
prepare-a-machine/task:
  source: duvirm
  linted: fr0x58
  text: |-
    # 把一台空机器变成节点

    你的集群运行的是 **1.36** 版，现在需要一个工作节点。`worker-1` 是一台全新的 Debian 机器，除了 containerd 什么都没装。

    **准备好这台机器，把它加入集群**。要做得规范：锁定 Kubernetes 软件包，并保证交换空间、IP 转发和 `br_netfilter` 的设置在**重启之后**仍然正确。

    测试时先执行 `ssh worker-1 reboot`，再执行 `kubectl get nodes`。
prepare-a-machine/steps.packages:
  source: p712x5
  linted: u9lby3
  text: |-
    `worker-1` 只装了 containerd。先用下面的命令添加软件源，再执行 `ssh worker-1`，安装并锁定 `kubeadm` 和 `kubelet`。

    `ssh worker-1 'repo=https://pkgs.k8s.io/core:/stable:/v1.36/deb; key=/etc/apt/keyrings/k8s.gpg; curl -fsSL $repo/Release.key | gpg --dearmor -o $key; echo "deb [signed-by=$key] $repo/ /" > /etc/apt/sources.list.d/kubernetes.list; apt-get update'`
prepare-a-machine/steps.joined:
  source: chyynx
  linted: ns92ex
  text: |-
    在 `worker-1` 上关闭 swap，加载 `br_netfilter`，并设置 `net.ipv4.ip_forward=1`。然后 `exit`，生成加入命令，再到 `worker-1` 上执行。

    `ssh control-plane kubeadm token create --print-join-command`
prepare-a-machine/steps.reboot:
  source: 4jyeiu
  linted: t5xn0e
  text: 节点现在能用了。把这三项设置写进 `/etc/fstab`、`/etc/modules-load.d` 和 `/etc/sysctl.d`，保证重启后依然有效。
prepare-a-machine/checks.packages.title:
  source: nxj8es
  linted: 1d2jdw
  text: kubeadm 和 1.36 版的 kubelet 已安装并锁定
prepare-a-machine/checks.joined.title:
  source: 4hlj3x
  linted: 90p0y3
  text: worker-1 是就绪的工作节点
prepare-a-machine/checks.reboot.title:
  source: zd7bky
  linted: yy8tyf
  text: 节点重启后仍然正常
prepare-a-machine/checks.reboot.proves:
  source: wsv9dy
  linted: yj9lmp
  text: 每次开机，交换空间、内核模块和内核参数都会按文件重新设置。
prepare-a-machine/messages.packages.expected:
  source: 5pdot2
  linted: ma2dj0
  text: kubelet 的版本是 1.36
prepare-a-machine/messages.packages.happened:
  source: 1wz7k9
  linted: sbwsqo
  text: '`worker-1` 上没有 1.36 版本的 kubelet。'
prepare-a-machine/messages.packages.next:
  source: nnb416
  linted: xq57q5
  text: 在 worker-1 上执行 `apt-get update` 和 `apt-cache madison kubelet`。apt 用的是哪个软件源？
prepare-a-machine/messages.packages/held.expected:
  source: lrjtv6
  linted: 8vp172
  text: kubeadm 和 kubelet 已锁定
prepare-a-machine/messages.packages/held.happened:
  source: i1rt65
  linted: zvbdp1
  text: kubeadm 和 kubelet 没有都锁定。
prepare-a-machine/messages.packages/held.next:
  source: 2ovqce
  linted: 9v6kvq
  text: '`apt-mark hold` 锁定软件包的版本，`apt-mark showhold` 列出已锁定的软件包。'
prepare-a-machine/messages.joined.expected:
  source: p4hopt
  linted: ix8wq8
  text: worker-1 处于 Ready 状态
prepare-a-machine/messages.joined.happened:
  source: jawlch
  linted: dyw1jp
  text: '`worker-1` 还不是集群中 `Ready` 的工作节点。'
prepare-a-machine/messages.joined.next:
  source: qlb6ws
  linted: ldo1qn
  text: 先看 `kubeadm join` 的报错，再到 worker-1 上查看 `journalctl -u kubelet`。
prepare-a-machine/messages.reboot/forwarding.expected:
  source: 4d0lv0
  linted: 4s72rb
  text: 重启后 IP 转发仍然开启
prepare-a-machine/messages.reboot/forwarding.happened:
  source: ogqzvm
  linted: mmxenl
  text: 测试重启后，IP 转发是关闭的。
prepare-a-machine/messages.reboot/forwarding.next:
  source: 8xcfhd
  linted: c5haaz
  text: 查看 worker-1 上 `/etc/sysctl.d` 中的文件。
prepare-a-machine/messages.reboot/module.expected:
  source: vai2ol
  linted: g20899
  text: 重启后 br_netfilter 已加载
prepare-a-machine/messages.reboot/module.observed:
  source: bah3vm
  linted: kljra9
  text: 没有加载
prepare-a-machine/messages.reboot/module.happened:
  source: 4r0l75
  linted: sihiqn
  text: 测试重启后，`br_netfilter` 没有加载。
prepare-a-machine/messages.reboot/module.next:
  source: lw5i3p
  linted: 6nae8s
  text: 查看 worker-1 上 `/etc/modules-load.d` 中的文件。
prepare-a-machine/messages.reboot/kubelet.expected:
  source: zfth64
  linted: 612u17
  text: 重启后 kubelet 正常运行
prepare-a-machine/messages.reboot/kubelet.happened:
  source: 5h0xfp
  linted: i8y50u
  text: 测试重启后，kubelet 没有运行。
prepare-a-machine/messages.reboot/kubelet.next:
  source: 2hbacu
  linted: 9fw3hu
  text: swap 开着时，kubelet 会拒绝启动。`/etc/fstab` 里还有它吗？
prepare-a-machine/hints.0:
  source: 1qfiov
  linted: vy3xm4
  text: 添加软件源后，用 `apt-get install -y kubelet kubeadm` 安装，再用 `apt-mark hold` 锁定。三项设置分别要用 `swapoff -a`、`modprobe` 和 `sysctl -w`。
prepare-a-machine/hints.1:
  source: rhfx1d
  linted: gevpoj
  text: 每项设置都需要一条立即生效的命令，外加一个供下次开机读取的文件。加入命令可以在 control-plane 上用 `kubeadm token create --print-join-command` 生成。
prepare-a-machine/hints.2:
  source: vc01ya
  linted: f63jjl
  text: 使用 `v1.36` 软件源。从 `/etc/fstab` 中删掉交换空间，在 `/etc/modules-load.d` 和 `/etc/sysctl.d` 中写入文件。安装并锁定软件包，再执行加入命令。
repair-a-cluster/task:
  source: 9o85yp
  linted: d54u17
  text: |-
    # 修复节点和控制平面

    昨晚有人改动了两台机器上的文件。现在 `worker-1` 处于 `NotReady` 状态，Deployment `shop` 的 Pod 一直是 `Pending`，连一条事件都没有。

    这里有**两个互不相关的故障**。通过日志找到它们，哪里改错了就在哪里改正。完成标准：两个节点都是 `Ready`，shop 的 Pod 正在运行。
repair-a-cluster/steps.node:
  source: 1wmum4
  linted: u90kzi
  text: |-
    昨晚维护之后，`worker-1` 一直处于 `NotReady`。用 `ssh` 登录，找到出错的配置并改正。

    `kubectl get nodes,pods`
repair-a-cluster/steps.scheduler, shop:
  source: 85y6t3
  linted: i7alh7
  text: '`worker-1` 恢复了，但 `shop` 的 Pod 一直是 `Pending`，连一条事件都没有。找出昨晚的第二处错误，恢复网店。'
repair-a-cluster/checks.node.title:
  source: e74ozk
  linted: fx6abz
  text: worker-1 已就绪
repair-a-cluster/checks.node.proves:
  source: od9s5i
  linted: 44lhw7
  text: kubelet 通过配置中指定的 CRI 套接字访问容器运行时。
repair-a-cluster/checks.scheduler.title:
  source: 6ffgyc
  linted: e6gj1c
  text: 控制平面的 Pod 都在运行
repair-a-cluster/checks.scheduler.proves:
  source: diagx8
  linted: kiw717
  text: 静态 Pod 的清单一变，kubelet 就会重启它。
repair-a-cluster/checks.shop.title:
  source: thf77g
  linted: jvm89z
  text: shop 的 Pod 正在运行
repair-a-cluster/messages.node.expected:
  source: p4hopt
  linted: ix8wq8
  text: worker-1 处于 Ready 状态
repair-a-cluster/messages.node.happened:
  source: zfpd05
  linted: cw0qxf
  text: '`worker-1` 还不能接收 Pod。'
repair-a-cluster/messages.node.next:
  source: sepftn
  linted: aal423
  text: 在 worker-1 上查看 `journalctl -u kubelet -n 10`。control-plane 上的 kubelet 是正常的，可以对比两者的设置。
repair-a-cluster/messages.scheduler.expected:
  source: b1bjag
  linted: b0craq
  text: 控制平面没有运行失败的 Pod
repair-a-cluster/messages.scheduler.happened:
  source: i6qk04
  linted: marexa
  text: 新 Pod 仍然分配不到节点。
repair-a-cluster/messages.scheduler.next:
  source: rfeo46
  linted: dgezrt
  text: 执行 `kubectl get pods -n kube-system`，查看失败 Pod 的日志。
repair-a-cluster/messages.shop.expected:
  source: 3ldjm5
  linted: r2mj0r
  text: shop 有 1 个就绪的 Pod
repair-a-cluster/messages.shop.happened:
  source: vaig2l
  linted: vlzr0r
  text: '`shop` 仍没有就绪的 Pod。'
repair-a-cluster/messages.shop.next:
  source: 76wep5
  linted: 2v2dlf
  text: 执行 `kubectl describe pod -l app=shop`，查看它的事件。
repair-a-cluster/messages.node/overridden.expected:
  source: aii5zr
  linted: orumaq
  text: 错误已在出错的地方改正
repair-a-cluster/messages.node/overridden.observed:
  source: 4p5g1l
  linted: slm4y9
  text: 节点能工作了，但错误的设置还在
repair-a-cluster/messages.node/overridden.happened:
  source: 1o80sb
  linted: 99jtid
  text: 节点能用了，但错误的设置还在。
repair-a-cluster/messages.node/overridden.next:
  source: wegwth
  linted: bfhda3
  text: 在 worker-1 上，到 kubelet 的配置文件中搜索日志里提到的那个套接字。
repair-a-cluster/messages.scheduler/identity.expected:
  source: 9sipo9
  linted: 3r1e78
  text: 调度器使用自己的凭据
repair-a-cluster/messages.scheduler/identity.observed:
  source: acuf5h
  linted: uhdtr4
  text: 它用的是别的 kubeconfig
repair-a-cluster/messages.scheduler/identity.happened:
  source: ma3m5h
  linted: t0zlyx
  text: 调度器在运行，但用的不是它自己的凭据。
repair-a-cluster/messages.scheduler/identity.next:
  source: uefl6t
  linted: 3ct133
  text: 每个组件都有自己的 kubeconfig，只带它所需的权限。到 control-plane 的 `/etc/kubernetes` 里找一找。
repair-a-cluster/facts.runtime:
  source: 00q7r0
  linted: 8clfhs
  text: kubelet 在 `/run/crio/crio.sock` 寻找容器运行时。
repair-a-cluster/facts.kubeconfig:
  source: qmlel1
  linted: 0nng4g
  text: 调度器被要求读取 `schedular.conf`，但这个文件不存在。
repair-a-cluster/hints.0:
  source: k9y8wl
  linted: n42cgf
  text: 节点的问题，到 worker-1 上查看 `journalctl -u kubelet`。至于 Pending 的 Pod，想想它的第一条事件本该由哪个组件写入，再查看该组件的日志。
repair-a-cluster/hints.1:
  source: s4vguq
  linted: z7u9op
  text: kubelet 要找的容器运行时在这台机器上并不存在，containerd 监听的是 `/run/containerd/containerd.sock`。另一份日志则提到了一个不存在的文件。
repair-a-cluster/hints.2:
  source: jnlcjz
  linted: 1892dz
  text: 在 worker-1 上改正 `/var/lib/kubelet/config.yaml` 中的 `containerRuntimeEndpoint`，在 control-plane 上改正 `/etc/kubernetes/manifests/kube-scheduler.yaml` 中的 `--kubeconfig`。
second-control-plane/task:
  source: lyfcfa
  linted: 4vqi38
  text: |-
    # 加入第二个控制平面节点

    这个集群创建时指定了控制平面端点，但目前仍然只靠一台机器。机器 `control-plane-2` 已经准备就绪。

    **把它作为控制平面节点加入集群**。当初 `kubeadm init` 的输出早就找不到了，所以你需要新的令牌，还得想办法把共用的证书传过去。

    完成标准：`kubectl get nodes` 显示两个控制平面节点，`etcdctl member list` 显示两个成员。
second-control-plane/steps.failure:
  source: qsk8fb
  linted: yxxpnn
  text: 这个集群全靠一台机器，所以你准备加入 `control-plane-2`，它会带来第二个 etcd 成员。
second-control-plane/steps.node, etcd:
  source: yojgev
  linted: 04w9os
  text: 通过 `ssh` 把 `control-plane-2` 加入集群，作为第二个控制平面节点。`kubeadm init` 的输出早就找不到了，所以你需要新的令牌，还得把共用的证书传过去。
second-control-plane/predictions.failure.ask:
  source: h948q1
  linted: a1b0v9
  text: 加入之后，如果 `control-plane-2` 断电，写操作会怎样？
second-control-plane/predictions.failure.options.continue:
  source: yko3uw
  linted: 5bx1vw
  text: 照常进行
second-control-plane/predictions.failure.options.election:
  source: p4wgjq
  linted: zxrjjl
  text: 因选举而短暂停顿
second-control-plane/predictions.failure.options.stop:
  source: 32c2oc
  linted: rp6d49
  text: 一直失败，直到它恢复
second-control-plane/checks.failure.title:
  source: iy7nq1
  linted: 9zqmc8
  text: 预测：两个节点坏了一个
second-control-plane/checks.node.title:
  source: 81flzx
  linted: 57k11o
  text: control-plane-2 运行着控制平面的组件
second-control-plane/checks.etcd.title:
  source: h9v7sy
  linted: las5pu
  text: 它的 etcd 成员已加入
second-control-plane/checks.etcd.proves:
  source: 5n6cmr
  linted: t28ata
  text: 使用堆叠式 etcd 时，每增加一个控制平面节点，就多一个有投票权的成员。
second-control-plane/messages.node/worker.expected:
  source: 48eeqm
  linted: ubexa0
  text: 存在节点 control-plane-2，且角色为 control-plane
second-control-plane/messages.node/worker.happened:
  source: 1qi70y
  linted: ffauhd
  text: '`control-plane-2` 以工作节点的身份加入了集群。'
second-control-plane/messages.node/worker.next:
  source: xxaumc
  linted: dlxy3c
  text: 撤销这条命令，或者在该机器上执行 `kubeadm reset` 并删除它的 Node。然后加上 `--control-plane` 重新加入。
second-control-plane/messages.failure.observed:
  source: 4o3s7s
  linted: nxtxto
  text: 你的答案：“{answered}”
second-control-plane/messages.failure.next:
  source: zcusuu
  linted: yprufm
  text: 两个成员中，要几个才构成多数派？用 `ssh control-plane-2 poweroff` 试一试，然后重新开始。
second-control-plane/messages.failure/continue.observed:
  source: 4o3s7s
  linted: nxtxto
  text: 你的答案：“{answered}”
second-control-plane/messages.failure/continue.next:
  source: dc9ayt
  linted: 2a41qu
  text: etcd 的每次写入都需要多数派。两个成员的多数派是几个？
second-control-plane/messages.failure/election.observed:
  source: 4o3s7s
  linted: nxtxto
  text: 你的答案：“{answered}”
second-control-plane/messages.failure/election.next:
  source: 07u5gf
  linted: um23bk
  text: 候选者需要多数派的选票。两个成员只剩一个，它能赢得选举吗？
second-control-plane/messages.node.expected:
  source: 48eeqm
  linted: ubexa0
  text: 存在节点 control-plane-2，且角色为 control-plane
second-control-plane/messages.node.happened:
  source: g21xaw
  linted: 2y1qhw
  text: '`control-plane-2` 还不是控制平面节点。'
second-control-plane/messages.node.next:
  source: kzu8lt
  linted: leq04p
  text: 查看 `kubeadm join` 的报错。在 control-plane 上执行 `kubeadm init phase upload-certs --upload-certs`，可以得到解密证书用的密钥。
second-control-plane/messages.node/api-server.expected:
  source: vsx6iq
  linted: 9hyav7
  text: control-plane-2 上的 API 服务器正在运行
second-control-plane/messages.node/api-server.happened:
  source: 98sx40
  linted: be6pia
  text: '`control-plane-2` 上没有运行 API 服务器。'
second-control-plane/messages.node/api-server.next:
  source: 0sysla
  linted: ql9rev
  text: 执行 `kubectl get pods -n kube-system`。光打标签不会启动任何组件。
second-control-plane/messages.etcd.expected:
  source: 6vtsmj
  linted: cilepn
  text: 名为 control-plane-2 的 etcd 成员已启动
second-control-plane/messages.etcd.happened:
  source: b9i3fl
  linted: m3slbj
  text: etcd 在 `control-plane-2` 上没有已启动的成员。
second-control-plane/messages.etcd.next:
  source: y6e1ky
  linted: gnd9lp
  text: 执行 `etcdctl member list`，并在 `kubeadm join` 的输出中找找带 `[etcd]` 的行。
second-control-plane/hints.0:
  source: cdymvr
  linted: s902tz
  text: 你需要从 `control-plane` 拿到两样东西：加入命令和证书的解密密钥。可以从 `kubeadm token create --print-join-command` 和 `kubeadm init phase upload-certs` 入手。
second-control-plane/hints.1:
  source: 5vm150
  linted: bihzf7
  text: 控制平面节点的加入命令，比工作节点的多两个参数。其中一个用来传入密钥，以解密上传的证书。
second-control-plane/hints.2:
  source: qxs0p9
  linted: 4y0wfc
  text: 执行 `kubeadm init phase upload-certs --upload-certs` 和 `kubeadm token create --print-join-command`。给输出的命令加上 `--control-plane --certificate-key KEY`，在 control-plane-2 上执行。
upgrade-a-cluster/task:
  source: 739u0p
  linted: b1elt4
  text: |-
    # 升级到下一个次版本

    集群由 `control-plane` 和 `worker-1` 组成，版本是 1.35.6。**把它升级到 1.36.2**：先升级控制平面，再升级两个节点的 kubelet。更换 kubelet 期间，所在节点必须是排空的。

    完成标准：`kubectl version` 显示新的服务端版本，`kubectl get nodes` 显示两个节点都可调度、已就绪，且版本为 1.36.2。
upgrade-a-cluster/steps.column:
  source: h37nxf
  linted: 2xhkcs
  text: 你即将把 `control-plane` 和 `worker-1` 从 1.35.6 升级到 1.36.2。
upgrade-a-cluster/steps.control-plane:
  source: 43xl2d
  linted: 4k0kiv
  text: kubelet 的版本不能高于控制平面，所以先升级控制平面。执行 `ssh control-plane`，把 apt 指向 `v1.36` 软件源，安装 kubeadm 1.36.2，再用它升级。
upgrade-a-cluster/steps.kubelets, drained:
  source: z9r85q
  linted: 7qdks8
  text: 现在把 `control-plane` 和 `worker-1` 的 kubelet 连同配置一起升级到 1.36.2。替换 kubelet 前先排空节点，完成后再让它恢复服务。
upgrade-a-cluster/predictions.column.ask:
  source: wtemb9
  linted: spkkm4
  text: 刚执行完 `kubeadm upgrade apply` 时，`kubectl get nodes` 中哪些节点显示新版本？
upgrade-a-cluster/predictions.column.options.both:
  source: 902eif
  linted: p5vda1
  text: 两个都显示
upgrade-a-cluster/predictions.column.options.first:
  source: b6sxyy
  linted: 6krbcd
  text: 只有 control-plane
upgrade-a-cluster/predictions.column.options.neither:
  source: w48rmz
  linted: 6qq8it
  text: 两个都不显示
upgrade-a-cluster/checks.column.title:
  source: q8k0dk
  linted: erwybo
  text: 预测：VERSION 列
upgrade-a-cluster/checks.control-plane.title:
  source: xk480f
  linted: 4pwxu0
  text: 控制平面的版本是 1.36.2
upgrade-a-cluster/checks.kubelets.title:
  source: jlsdce
  linted: 3vkkbc
  text: 两个节点都已恢复服务，版本为 1.36.2
upgrade-a-cluster/checks.kubelets.proves:
  source: jobeu9
  linted: uzllej
  text: kubelet 是一个软件包，只有安装新版并重启之后，版本才会变。
upgrade-a-cluster/checks.drained.title:
  source: i7dhbv
  linted: oirnzz
  text: 每个 kubelet 都在控制平面升级之后、节点排空期间重启
upgrade-a-cluster/messages.control-plane/skew.expected:
  source: grt4g9
  linted: vjv3fn
  text: API 服务器先于所有 kubelet 升级
upgrade-a-cluster/messages.control-plane/skew.observed:
  source: oiu20g
  linted: w3c4pl
  text: 有 kubelet 的版本高于 API 服务器
upgrade-a-cluster/messages.control-plane/skew.happened:
  source: 5a605v
  linted: b50rk9
  text: 有 kubelet 的版本已经高于 API 服务器，Kubernetes 不支持这种组合。
upgrade-a-cluster/messages.control-plane/skew.next:
  source: hym3me
  linted: 3ai0y8
  text: 撤销这一步或重新开始，先执行 `kubeadm upgrade apply`。
upgrade-a-cluster/messages.column.observed:
  source: 4o3s7s
  linted: nxtxto
  text: 你的答案：“{answered}”
upgrade-a-cluster/messages.column.next:
  source: tqr4lw
  linted: nb225o
  text: 这一列显示的是各节点上 kubelet 的版本。更换 kubelet 的是哪一步？
upgrade-a-cluster/messages.column/first.observed:
  source: 4o3s7s
  linted: nxtxto
  text: 你的答案：“{answered}”
upgrade-a-cluster/messages.column/first.next:
  source: gua3qf
  linted: dm5g6s
  text: 这一列显示的是各节点上 kubelet 的版本。`kubeadm upgrade apply` 会更换 kubelet 吗？
upgrade-a-cluster/messages.control-plane.expected:
  source: z2smmd
  linted: nhogsz
  text: 服务端版本为 v1.36.2
upgrade-a-cluster/messages.control-plane.happened:
  source: iqzvwa
  linted: fokrf3
  text: API 服务器没有报告 1.36.2 版本。
upgrade-a-cluster/messages.control-plane.next:
  source: xxvpik
  linted: xu69x1
  text: 如果 `kubeadm version` 仍是旧版本，检查 `/etc/apt/sources.list.d` 和 `apt-mark showhold`。然后执行 `kubeadm upgrade plan`。
upgrade-a-cluster/messages.control-plane/recorded.expected:
  source: jdiakx
  linted: z4i3pb
  text: 升级已由 kubeadm 完成
upgrade-a-cluster/messages.control-plane/recorded.happened:
  source: bpuy1h
  linted: qpsm9u
  text: API 服务器已是新版本，但 kubeadm 没有升级完成的记录。
upgrade-a-cluster/messages.control-plane/recorded.next:
  source: t4lkre
  linted: glh5b2
  text: 在 control-plane 上执行 `kubeadm upgrade plan`，看看哪些组件还是旧版本。
upgrade-a-cluster/messages.kubelets.expected:
  source: 711ue7
  linted: gmmdy3
  text: 节点已就绪、可调度，版本为 v1.36.2
upgrade-a-cluster/messages.kubelets.happened:
  source: ln7jbr
  linted: 7kt72z
  text: 还有节点没有以 1.36.2 版本提供服务。
upgrade-a-cluster/messages.kubelets.next:
  source: l0aldg
  linted: 0bhi9q
  text: 查看 `kubectl get nodes` 的 STATUS 和 VERSION 列。如果节点上 `kubelet --version` 的结果与之不同，说明运行的还是旧进程。
upgrade-a-cluster/messages.kubelets/configuration.expected:
  source: boximb
  linted: ttc6ho
  text: kubeadm 已更新 worker-1 上 kubelet 的配置
upgrade-a-cluster/messages.kubelets/configuration.observed:
  source: a2eoyo
  linted: 4hkyjw
  text: 新版本的 kubeadm 没有在那里执行过
upgrade-a-cluster/messages.kubelets/configuration.happened:
  source: tay0oq
  linted: 8nyk1d
  text: '`worker-1` 的 kubelet 已是新版本，但配置没有升级。'
upgrade-a-cluster/messages.kubelets/configuration.next:
  source: ahkgxn
  linted: 7oxm6q
  text: 在 worker-1 上执行 `kubeadm upgrade node`。
upgrade-a-cluster/messages.drained.expected:
  source: j36nwj
  linted: fp2p8t
  text: 每个 kubelet 都在所在节点排空期间重启
upgrade-a-cluster/messages.drained.observed:
  source: cfd7z4
  linted: bynt2t
  text: '{found} 上不是这样'
upgrade-a-cluster/messages.drained.happened:
  source: wp16sp
  linted: yc1op2
  text: '`{found}` 的 kubelet 没有在节点排空期间重启。'
upgrade-a-cluster/messages.drained.next:
  source: 9oy5gv
  linted: kp50je
  text: kubelet 还在运行你的 Pod 时，不能更换次版本。先排空节点，重启 kubelet，再解除封锁。
upgrade-a-cluster/messages.drained/order.expected:
  source: i4phrm
  linted: ewd348
  text: 控制平面先于 kubelet 升级
upgrade-a-cluster/messages.drained/order.observed:
  source: j8lpqy
  linted: iyqqjk
  text: 先更换了 {found} 的 kubelet
upgrade-a-cluster/messages.drained/order.happened:
  source: 3uax5j
  linted: mm46nm
  text: '`{found}` 的 kubelet 先于控制平面被替换了。'
upgrade-a-cluster/messages.drained/order.next:
  source: snhhyk
  linted: rkeb2b
  text: kubelet 不能比 API 服务器新。撤销这一步或重新开始，先运行 `kubeadm upgrade apply`。
upgrade-a-cluster/messages.drained/skipped.expected:
  source: j36nwj
  linted: fp2p8t
  text: 每个 kubelet 都在所在节点排空期间重启
upgrade-a-cluster/messages.drained/skipped.observed:
  source: dg6os1
  linted: xzmgbg
  text: 节点从未排空，却已换上新的 kubelet
upgrade-a-cluster/messages.drained/skipped.happened:
  source: n6dgfu
  linted: s5np7a
  text: 你没有排空节点就升级了它的 kubelet。
upgrade-a-cluster/messages.drained/skipped.next:
  source: 9oy5gv
  linted: kp50je
  text: kubelet 还在运行你的 Pod 时，不能更换次版本。先排空节点，重启 kubelet，再解除封锁。
upgrade-a-cluster/milestones.kubeadm.gained:
  source: 0yawvp
  linted: iuq68x
  text: control-plane 已装上 kubeadm 1.36.2。
upgrade-a-cluster/milestones.kubelet.gained:
  source: tio9q4
  linted: 7s5ogt
  text: '{name} 的 kubelet 已升级到 1.36.2。'
upgrade-a-cluster/hints.0:
  source: 92vd86
  linted: 9j19am
  text: 在 control-plane 上执行 `apt-cache madison kubeadm`。如果没有 1.36，就查看 `/etc/apt/sources.list.d/kubernetes.list`。
upgrade-a-cluster/hints.1:
  source: anw41m
  linted: 4kje1h
  text: 每个节点的步骤都一样：安装新版 kubeadm，执行 `kubeadm upgrade`，排空，安装新版 kubelet，重启，解除封锁。已锁定的软件包要先执行 `apt-mark unhold`。
upgrade-a-cluster/hints.2:
  source: a3a78k
  linted: 2c9ibp
  text: 在每个节点上修改 `/etc/apt/sources.list.d/kubernetes.list` 中的版本，执行 `apt-get update` 和 `apt-get install -y --allow-change-held-packages kubeadm`。control-plane 上执行 `kubeadm upgrade apply v1.36.2`，worker-1 上则执行 `kubeadm upgrade node`。然后排空节点，安装并重启 kubelet，最后解除封锁。
quiz.after-init.stem:
  source: qu3uf6
  linted: uns9pt
  text: '`kubeadm init` 执行成功，之后你什么也没做。一分钟后，`kubectl get nodes` 会显示什么？'
quiz.after-init.options.not-ready:
  source: l9qpp6
  linted: wu0skb
  text: 一个节点，状态为 `NotReady`
quiz.after-init.options.ready:
  source: 01a1fh
  linted: ktpgqo
  text: 一个节点，状态为 `Ready`
quiz.after-init.options.none:
  source: 1ud0s1
  linted: 1i4f6n
  text: 一个节点也没有
quiz.after-init.explanations.not-ready:
  source: 6qyzyq
  linted: 1brox0
  text: kubelet 已经注册了节点，但它会报告节点还没有 Pod 网络。
quiz.after-init.explanations.ready:
  source: o65qq0
  linted: 5vfuau
  text: kubeadm 会安装 CoreDNS 和 kube-proxy，但网络插件要由你自己选择。
quiz.after-init.explanations.none:
  source: 0fqk9z
  linted: aax20j
  text: 控制平面以静态 Pod 的形式由 kubelet 运行，而 kubelet 会把所在的机器注册为节点。
quiz.swap.stem:
  source: cxoc9l
  linted: bvrdhu
  text: 准备机器时，你执行了 `swapoff -a`，没有修改任何文件。下次重启后，交换空间会启用吗？
quiz.swap.options.off:
  source: wdko77
  linted: yw9iuh
  text: 不会，这条命令永久生效
quiz.swap.options.kubelet:
  source: 0so40j
  linted: y9f12m
  text: 不会，kubelet 会关闭它
quiz.swap.options.on:
  source: 01k3az
  linted: zm6rym
  text: 会，kubelet 会因此失败
quiz.swap.explanations.off:
  source: 7l8mdd
  linted: f7vll2
  text: 这条命令只影响正在运行的内核，下次开机时又会按文件重新配置。
quiz.swap.explanations.kubelet:
  source: c9pjk8
  linted: 6lyvo0
  text: kubelet 不会改动机器的交换空间。默认情况下，它一旦发现交换空间，就拒绝启动。
quiz.swap.explanations.on:
  source: e3tkpq
  linted: wph6lb
  text: 机器开机时会启用 `/etc/fstab` 中列出的所有交换空间，所以还要删掉对应的条目。
quiz.skip.stem:
  source: 7p490f
  linted: gugqgv
  text: 集群的版本是 1.34。你安装了 kubeadm 1.36，执行 `kubeadm upgrade apply v1.36.2`，结果会怎样？
quiz.skip.options.direct:
  source: 5y7kxp
  linted: 3cr2k1
  text: 一步升级到位
quiz.skip.options.refused:
  source: 38jue2
  linted: ead1si
  text: 拒绝开始升级
quiz.skip.options.steps:
  source: 69dovq
  linted: v3quuo
  text: 自动先经过 1.35
quiz.skip.explanations.direct:
  source: ap1m35
  linted: ves8tc
  text: 不支持跳过次版本，kubeadm 在做任何改动之前就会检查这一点。
quiz.skip.explanations.refused:
  source: xwkob5
  linted: fnlfkk
  text: 控制平面每次只能升级一个次版本，所以必须先升级到 1.35。
quiz.skip.explanations.steps:
  source: wv2o26
  linted: qc30rg
  text: 每个次版本都需要对应的 kubeadm 软件包，而 kubeadm 不会安装任何软件包。
quiz.version-column.stem:
  source: cvq08j
  linted: yxsa9g
  text: 用 `kubeadm upgrade apply` 从 1.35 成功升级到 1.36 后，`kubectl get nodes` 中控制平面节点的 `VERSION` 是什么？
quiz.version-column.options.old:
  source: n2oqiq
  linted: nfljfn
  text: 仍是 1.35
quiz.version-column.options.new:
  source: ws6px2
  linted: 7rol9f
  text: 变成了 1.36
quiz.version-column.options.unknown:
  source: gs52b4
  linted: kpu2bz
  text: 重启之前一直为空
quiz.version-column.explanations.old:
  source: cc0beh
  linted: 09ervo
  text: 这一列显示的是 kubelet 的版本，安装新的软件包并重启 kubelet 之后才会变。
quiz.version-column.explanations.new:
  source: elvxxf
  linted: 15ojbu
  text: API 服务器是这个版本，但这一列显示的是 kubelet 的版本，而 kubeadm 不会更换 kubelet。
quiz.version-column.explanations.unknown:
  source: f94xep
  linted: wtspf1
  text: 升级期间 kubelet 一直在运行，也一直在报告自己的版本。
quiz.order.stem:
  source: uuw96w
  linted: 85ammv
  text: 集群的各个部分应该按什么顺序升级？
quiz.order.options.workers:
  source: f6g0oa
  linted: mbkkxs
  text: 先升级工作节点，当作演练
quiz.order.options.together:
  source: x7r9af
  linted: 4q0av2
  text: 全部同时升级
quiz.order.options.plane:
  source: bp1wff
  linted: 9wg1x0
  text: 先 API 服务器，后 kubelet
quiz.order.explanations.workers:
  source: 5thawf
  linted: nd408y
  text: 这样它们的 kubelet 就会比 API 服务器新，版本偏差策略不允许这种情况。
quiz.order.explanations.together:
  source: 101m0f
  linted: l9w07d
  text: 没有这个必要，而且同时排空所有节点，Pod 就无处运行了。
quiz.order.explanations.plane:
  source: 6khy5o
  linted: toyqmz
  text: kubelet 可以比 API 服务器旧几个次版本，但绝不能比它新。
quiz.two-nodes.stem:
  source: nzsq7f
  linted: uvda4p
  text: 某个集群使用堆叠式 etcd，有两个控制平面节点。在不中断写入的前提下，允许几个节点出故障？
quiz.two-nodes.options.one:
  source: 0xohsq
  linted: vmdzn8
  text: 任意一个
quiz.two-nodes.options.none:
  source: wfa5gm
  linted: 0v1wdv
  text: 一个也不行
quiz.two-nodes.options.follower:
  source: fd7oes
  linted: dxhu55
  text: 只能是跟随者
quiz.two-nodes.explanations.one:
  source: p12zy6
  linted: nvcufp
  text: 两个 etcd 成员只剩一个，构不成多数派，所以无法提交。
quiz.two-nodes.explanations.none:
  source: bpg81k
  linted: 79zioe
  text: 两个成员的多数派就是两个，所以要有三个节点，才能容忍一个出故障。
quiz.two-nodes.explanations.follower:
  source: kh1en3
  linted: y0y34m
  text: 领导者自己构不成多数派，所以每次写入都需要跟随者确认。
quiz.backup.stem:
  source: phur5j
  linted: dm29jn
  text: 唯一的控制平面节点磁盘损坏了。要恢复出原来的集群，除了 etcd 快照，还需要什么？
quiz.backup.options.pki:
  source: iirefv
  linted: 4nvtky
  text: '`/etc/kubernetes/pki` 中的密钥'
quiz.backup.options.token:
  source: zd6b9e
  linted: hd97lc
  text: 最初的加入令牌
quiz.backup.options.images:
  source: 0nlsxn
  linted: mweup3
  text: 控制平面容器镜像的拷贝
quiz.backup.explanations.pki:
  source: paa7ah
  linted: nzk909
  text: 节点的证书和 ServiceAccount 令牌都是用这些密钥签发的，而 etcd 中并没有这些密钥。
quiz.backup.explanations.token:
  source: xuzoeh
  linted: nn495a
  text: 加入令牌的有效期很短，只要集群在运行，随时可以创建新的。
quiz.backup.explanations.images:
  source: 7ssmvo
  linted: 6o3im1
  text: 这些镜像来自公共镜像仓库，新机器重新拉取即可。
quiz.no-api.stem:
  source: 1k0ulc
  linted: jz36ve
  text: 修改 `kube-apiserver.yaml` 之后，kubectl 的连接被拒绝了。到哪里找错误信息？
quiz.no-api.options.logs:
  source: wnluqk
  linted: spus3j
  text: 用 `kubectl logs --previous`
quiz.no-api.options.unit:
  source: pj0pn8
  linted: 7jhr9z
  text: 用 `journalctl -u kube-apiserver`
quiz.no-api.options.crictl:
  source: ijpyre
  linted: 0u2n2r
  text: 在节点上用 `crictl logs`
quiz.no-api.explanations.logs:
  source: l54tja
  linted: sf306z
  text: '`kubectl logs` 也要经过 API 服务器，而没在运行的恰恰就是它。'
quiz.no-api.explanations.unit:
  source: 0d1cap
  linted: qr3w4e
  text: 在 kubeadm 集群中，API 服务器是静态 Pod，没有自己的 systemd 单元。
quiz.no-api.explanations.crictl:
  source: 6vlazg
  linted: ag8sj1
  text: crictl 直接查询容器运行时，所以即使 API 服务器停了也能用。
quiz.endpoint.stem:
  source: 003esv
  linted: abjh7k
  text: 明年你可能要增加控制平面节点。今天执行 `kubeadm init` 时必须带上哪个参数？
quiz.endpoint.explanations.certs:
  source: ucdfq9
  linted: g5xs5h
  text: 上传的证书两小时后就会删除，而且随时可以重新上传。
quiz.endpoint.explanations.endpoint:
  source: hvkn6u
  linted: prhzr3
  text: 它为所有客户端提供统一的地址。创建时没有指定它的集群，kubeadm 不支持事后转换。
quiz.endpoint.explanations.ttl:
  source: czrbxs
  linted: 79lmxj
  text: 令牌随用随建即可，永不过期的令牌反而是个风险。
quiz.managed.stem:
  source: rgzogb
  linted: 78ujbi
  text: 改用托管的 Kubernetes 服务后，哪项工作仍由你负责？
quiz.managed.options.data:
  source: q2j1w4
  linted: qj7bv9
  text: 备份你的数据库
quiz.managed.options.etcd:
  source: nhmmu0
  linted: 694gu3
  text: 替换出故障的 etcd 成员
quiz.managed.options.certificates:
  source: 8wydnq
  linted: 8i998o
  text: 为 API 服务器的证书续期
quiz.managed.explanations.data:
  source: k0qaci
  linted: ja28e0
  text: 云厂商负责控制平面，但存储卷里的数据仍由你自己负责。
quiz.managed.explanations.etcd:
  source: r52cd2
  linted: 15yert
  text: etcd 属于控制平面，由云厂商运行，你无法直接访问。
quiz.managed.explanations.certificates:
  source: wc760d
  linted: cbfk3r
  text: API 服务器由云厂商运维，其中也包括保证证书有效。
quiz.lost-flag.stem:
  source: 61i6xg
  linted: 180iib
  text: |-
    升级之前，`kubeadm upgrade diff` 显示审计日志将会停止。问题出在哪里？

    ```text
    --- /etc/kubernetes/manifests/kube-apiserver.yaml
    +++ new manifest
         - kube-apiserver
    -    - --audit-log-path=/var/log/kubernetes/audit.log
    ```
quiz.lost-flag.options.removed:
  source: ji0qtj
  linted: em6nsg
  text: 新版本取消了这个参数
quiz.lost-flag.options.manifest:
  source: 0l5f1n
  linted: iox7di
  text: '`kubeadm-config` 里没有这个参数'
quiz.lost-flag.options.restart:
  source: 1o8fv2
  linted: qtfb6p
  text: API 服务器还没有重启
quiz.lost-flag.explanations.removed:
  source: qra1om
  linted: ukn0t3
  text: kubeadm 不会对照新版本检查你的参数，配置里列了什么，它就传什么。
quiz.lost-flag.explanations.manifest:
  source: 49mjzu
  linted: ihqf9j
  text: 有人只把它加到了清单里，而升级会重新生成清单。先把它加到 `extraArgs` 中。
quiz.lost-flag.explanations.restart:
  source: cjhm1v
  linted: tk9rzy
  text: 这条命令比较的是两个文件，与运行中的进程加载了什么无关。
misconceptions.init-installs-a-network.belief:
  source: jxn1qt
  linted: du08op
  text: 执行完 kubeadm init，集群就能运行 Pod 了。
misconceptions.init-installs-a-network.truth:
  source: 3p9u8b
  linted: 2d7va2
  text: 安装网络插件之前，节点一直是 NotReady。
misconceptions.swapoff-lasts.belief:
  source: 2wrdtw
  linted: 23d3e3
  text: swapoff -a 会永久关闭交换空间。
misconceptions.swapoff-lasts.truth:
  source: a44xnp
  linted: tejl9l
  text: 它只在下次开机之前有效，还要删掉 /etc/fstab 中的条目。
misconceptions.versions-can-be-skipped.belief:
  source: zpyjdb
  linted: cwx33e
  text: 可以直接升级到最新版本。
misconceptions.versions-can-be-skipped.truth:
  source: k27hd4
  linted: sl3c3z
  text: 控制平面每次只能升级一个次版本。
misconceptions.kubeadm-upgrades-the-kubelet.belief:
  source: lhi5vo
  linted: zwwmz6
  text: kubeadm upgrade 也会升级 kubelet。
misconceptions.kubeadm-upgrades-the-kubelet.truth:
  source: 7c22pj
  linted: 9u3p46
  text: 每个节点上的 kubelet 软件包，都要你自己安装并重启。
