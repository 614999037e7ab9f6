title:
  source: e7sq2m
  linted: 5x3k8t
  text: 内部原理
questions.etcd.question:
  source: r7zevf
  linted: k1lxsr
  text: etcd 怎么保证一致性？并发写入怎么办？
questions.etcd.answer:
  source: sep413
  linted: w8wwn9
  text: |-
    **靠 Raft：写入由 Leader 统一排序，过半成员落盘才算成功**。Leader 的心跳一断，其余成员就重新选举，当选同样要过半。

    任意两个“过半”必有交集，所以网络分区时最多只有一边能写成功，也就不会脑裂。凑不够半数以上，集群状态就改不了，但已经在跑的 Pod 不受影响。

    三个成员能坏一个，五个能坏两个。四个也只能坏一个，多出的那台白搭，这才是推荐奇数的原因。

    **并发写入靠乐观锁来避免互相覆盖**。客户端更新时带上先前读到的 `resourceVersion`。如果对象在这期间变过，API 服务器就返回 409 Conflict，客户端得重新读取再试。
questions.etcd.mistake.claim:
  source: a23m3v
  linted: u6f83s
  text: etcd 的成员数必须是奇数。
questions.etcd.mistake.disproof:
  source: v8wqa8
  linted: svgemk
  text: 四个成员的集群可以正常写入，停掉一个之后也还能写。
questions.kubelet.topic:
  source: o1xi6j
  linted: i31fbw
  text: kubelet
questions.kubelet.question:
  source: 9tefzc
  linted: b3uqlr
  text: kubelet 负责哪些工作？
questions.kubelet.answer:
  source: vsqude
  linted: dmgmbx
  text: |-
    **一句话：让分到本节点的 Pod 跑起来，并如实上报**。对节点，它负责注册和发心跳；对 Pod，它先挂载卷，再让运行时启动容器。

    跑起来之后，执行探针、重启容器、上报状态、在 Pod 删除时停掉容器，也都是它的事。节点内存或磁盘吃紧时，它还会驱逐 Pod。

    另外，它能直接按节点上的文件运行静态 Pod，不依赖 API 服务器。kubeadm 的控制平面就是这样启动的。
questions.kubelet.mistake.claim:
  source: n1gx3i
  linted: yjllpg
  text: kubelet 不会对静态 Pod 做健康检查。
questions.kubelet.mistake.disproof:
  source: loryog
  linted: 41fu9n
  text: 这个静态 Pod 的存活探针故意写错了端口。kubelet 报告探测失败，并重启了容器。
