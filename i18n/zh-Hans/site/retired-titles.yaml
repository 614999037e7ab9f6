access/switch-context:
  source: 8d5oya
  linted: tuygk4
  text: 在正确的上下文中操作
api-server/five-refusals:
  source: rcb1zq
  linted: zngvd0
  text: 判断请求是在哪个阶段被拒绝的
api-server/watch-and-relist:
  source: wnqpbp
  linted: 2sxzqd
  text: 恢复中断的 watch
autoscaling/grow-the-pool:
  source: pzikv9
  linted: 60hejy
  text: 让集群自动扩容
autoscaling/hpa-by-hand:
  source: lxewom
  linted: 4zfmdp
  text: 手算 HPA 的决策
autoscaling/to-zero-and-back:
  source: tlqoub
  linted: yl3k00
  text: 用 KEDA 缩容到零再唤醒
autoscaling/will-a-node-come:
  source: 0rbcty
  linted: bu2xh7
  text: 预测 Cluster Autoscaler 的决策
certificates/match-certificates:
  source: pid9zx
  linted: p2ibl2
  text: 为每条连接找到对应的证书
cni/add-by-hand:
  source: 0i7jpq
  linted: jbnanj
  text: 预测新 Pod 的 CNI 调用过程
cni/pool-empty:
  source: kd0t20
  linted: 2n5phb
  text: 修复无法启动新 Pod 的节点
cni/silent-sabotage:
  source: lyc21a
  linted: cd7thc
  text: 悄悄弄坏节点
cni/six-plugins:
  source: 25nqf6
  linted: zv87mu
  text: 比较六个 CNI 插件
cni/unmask-the-caller:
  source: 13ja9v
  linted: 1s6jb6
  text: 找出入侵者
components/be-the-scheduler:
  source: iqjwdd
  linted: 4yqie3
  text: 手动完成调度
components/connection-matrix:
  source: 6stsxg
  linted: 1394vx
  text: 每种操作需要哪些连接？
components/find-the-missing-step:
  source: vpjty5
  linted: 7xe35h
  text: 找出缺失的那一步
components/lights-out:
  source: vqb0y9
  linted: v8n87k
  text: 停止全部六个组件
components/stop-one-thing:
  source: sr92iz
  linted: vphcer
  text: 停掉一个组件，哪些功能还正常？
components/without-kubectl:
  source: gas9i0
  linted: z442m1
  text: 不用 kubectl 创建对象
container-to-container/crash-or-sandbox:
  source: xmx0sg
  linted: 6t2c3b
  text: 失去容器、沙箱或 Pod 之后
container-to-container/ip-netns:
  source: zfu0j5
  linted: 677a76
  text: 创建并查找网络命名空间
container-to-container/same-stack:
  source: fbt5id
  linted: e9fu6h
  text: 追踪发往 localhost 和 Pod IP 的请求
container-to-container/share-the-ports:
  source: 3vbci5
  linted: smuod2
  text: 让三个容器共用一套网络协议栈
containers/same-kernel:
  source: 29j0g6
  linted: n4v5km
  text: 隔离不可信的 Pod
controllers-tour/binding-puzzle:
  source: pynase
  linted: zyo82w
  text: 为 PVC 匹配卷
controllers-tour/keep-the-pods:
  source: ixuk3k
  linted: 5ar2c9
  text: 留下 Pod
controllers-tour/rollout-arithmetic:
  source: v6ca8r
  linted: d1wobi
  text: 为滚动更新选择上限
controllers/choreography:
  source: pvq8et
  linted: ykse0w
  text: 追踪 Deployment：从 kubectl 到容器
controllers/missed-event:
  source: hkohl9
  linted: dxwljv
  text: 控制器错过了四次变更
crds/steps-in-order:
  source: rlufqo
  linted: i515gk
  text: 按顺序安装 CRD 及其控制器
disaster-recovery/city-down:
  source: 4otee7
  linted: iu92f0
  text: 故障转移到另一个城市
disaster-recovery/cut-in-two:
  source: 7ds5v9
  linted: 7of9ro
  text: 预测网络分区的影响
disaster-recovery/place-the-voters:
  source: zg79sz
  linted: le5ft4
  text: 把 etcd 成员分配到三个数据中心
disaster-recovery/price-of-distance:
  source: tpwtmc
  linted: qm8dqy
  text: 计算 etcd 跨站点的延迟
dns/write-the-zone:
  source: k26sdc
  linted: cucpuj
  text: 预测五个 Service 的 DNS 记录
egress/selective-egress:
  source: f55zpx
  linted: r4eqxq
  text: 限制 Pod 的出站流量
egress/two-translations:
  source: w4oeow
  linted: lebx6e
  text: 追踪发往互联网的数据包
egress/who-is-calling:
  source: lxjfp2
  linted: u0p29n
  text: 确定白名单
etcd/four-members:
  source: qu40vl
  linted: k0zure
  text: etcd 成员故障时，哪些请求还能成功？
etcd/leader-lost:
  source: e6dv85
  linted: w1ryg7
  text: etcd 的领导者崩溃了
etcd/no-failure-to-spare:
  source: 9b8y33
  linted: 287mcf
  text: 集群里有个幽灵
etcd/quorum-table:
  source: 44xvct
  linted: yyr413
  text: 计算法定人数与容错能力
etcd/speak-v3:
  source: fd0lpw
  linted: tnadxz
  text: 从 etcd 中读取 Service
etcd/two-clients:
  source: gvxwfk
  linted: kuqman
  text: 防止更新丢失
failure-detection/dark-zone:
  source: eqgx0o
  linted: 7ddinj
  text: 预测大量节点故障时的驱逐
failure-detection/five-kinds:
  source: 2p7jd6
  linted: c2ni2i
  text: 预测哪些 Pod 会重建
glossary/find-the-false-ones:
  source: lcfgn7
  linted: b8w6jr
  text: 核查一篇网络 wiki
glossary/large-responses:
  source: ec4bin
  linted: x99ui1
  text: 小响应能收到，大响应却卡住
glossary/nat-tables:
  source: 26vk74
  linted: elfrjg
  text: 预测 NAT 何时修改端口
glossary/place-the-term:
  source: g8lskh
  linted: s69yt5
  text: 找出各种网络机制起作用的位置
in-and-out/five-doors:
  source: mklejs
  linted: 8t43h2
  text: 用五种方式暴露同一个应用
in-and-out/name-it:
  source: vxys1z
  linted: y67qm2
  text: 让公网域名真正可用
in-and-out/pick-the-way:
  source: 1zedwo
  linted: jqhbzl
  text: 为六个需求选择入口
in-and-out/policy-that-connects:
  source: bm86fh
  linted: fv9poh
  text: 限制对数据库的访问
ingress-l4/any-node:
  source: 3mtf8a
  linted: s0jvw4
  text: 查找并选定节点端口
ingress-l4/cluster-or-local:
  source: pp296w
  linted: a2zl36
  text: 比较 Cluster 和 Local 两种流量策略
ingress-l4/wrong-node:
  source: 5cy067
  linted: mekgmh
  text: 跟踪途经无 Pod 节点的连接
ingress-l7/five-steps:
  source: k7bgbp
  linted: myn10p
  text: 根据 Ingress 推算 AWS 负载均衡器的配置
ingress-l7/two-kinds-of-targets:
  source: 5q2ifr
  linted: jhrsib
  text: 对比两种目标：节点与 Pod
ingress-l7/which-backend:
  source: 6qasec
  linted: 11lwt3
  text: 预测哪条 Ingress 规则会命中
ip-classes/cidr-plan:
  source: bvkd2m
  linted: 77n6f0
  text: 规划集群的网段
ip-classes/classify-twenty:
  source: 4idge0
  linted: 6vgwdy
  text: 给 20 个地址分类
ip-classes/no-pod-cidr:
  source: 8phgs4
  linted: ovzq2g
  text: 给新节点腾出网段
ip-classes/open-the-shop:
  source: u7xy1n
  linted: rymph8
  text: 只对自己营业
ip-classes/repair-the-table:
  source: icm5vi
  linted: t3ayn2
  text: 从二进制位推导地址分类
ip-classes/room-for-pods:
  source: bdzigt
  linted: of3jka
  text: 最后的空闲地址
ip-classes/starve-the-printer:
  source: pt32s8
  linted: 4lwni2
  text: 让打印机分不到地址
ip-classes/three-ways-of-zero:
  source: d7dqb2
  linted: 0ec1xv
  text: 路由、0.0.0.0 与 localhost
isolation/cheapest-wall:
  source: hedz1z
  linted: rpncxe
  text: 选出够用且成本最低的隔离边界
isolation/who-says-no:
  source: adn5l0
  linted: yadx6u
  text: 找出各种隔离边界的执行者
kube-proxy/choose-the-mode:
  source: u16p3t
  linted: 0v9wny
  text: 把集群迁移到 nftables 模式
kube-proxy/read-the-chains:
  source: mt6ghe
  linted: 81u3po
  text: 计算 Service 链中的概率
kube-proxy/three-modes:
  source: v43p5o
  linted: d8fpgy
  text: 比较三种代理模式
kubelet/closed-port:
  source: ys3lwy
  linted: rv8lh3
  text: kubelet 的端口被封之后
kubelet/heartbeats:
  source: zcedkp
  linted: 3huqmp
  text: 算一算 kubelet 上报多少次
kubelet/who-does-it:
  source: rrggj9
  linted: o9duc2
  text: 哪个组件做哪件事？
load-balancing/idle-replicas:
  source: 880l5k
  linted: d34cbl
  text: 多加几个 Pod 试试
load-balancing/lvs-modes:
  source: a7ay9z
  linted: jagga4
  text: 跟踪 LVS 三种模式下的数据包
load-balancing/one-busy-pod:
  source: r7u56v
  linted: fh9rle
  text: 把一个客户端的请求分散到三个 Pod
load-balancing/racks-and-hops:
  source: 4g4qx5
  linted: plcr9r
  text: 跟踪数据中心里的数据包
load-balancing/tea-or-teapot:
  source: ga524h
  linted: d6nf3r
  text: 点茶的请求进了礼品店
load-balancing/who-decides:
  source: l38g38
  linted: bfbgnd
  text: 预测每一层能区分什么
network-model/default-drop:
  source: ryzghz
  linted: lsw8bl
  text: 在默认丢弃的防火墙上放行 Pod 网络
network-model/who-is-seen:
  source: dyfidf
  linted: z6n7ze
  text: 预测服务端看到的客户端地址
one-goal/delete-and-watch:
  source: hwy4g0
  linted: lyeikh
  text: 删除 Pod，看看会发生什么
one-goal/how-real-is-real-time:
  source: k9gi43
  linted: 1u4ps8
  text: 恢复需要多久？
one-goal/no-network-no-cluster:
  source: iie5ln
  linted: 8h3mq8
  text: 修复节点全是 NotReady 的集群
one-goal/which-operation:
  source: wi3i9k
  linted: 78pzf0
  text: 给 Deployment 的事件分类
pod-creation/first-running:
  source: 6ty8l6
  linted: l7ljrw
  text: 一个镜像拉取很慢时，Pod 如何启动
pod-creation/from-nothing:
  source: 0ufh5y
  linted: rrllo3
  text: 从零编写一个 Pod
pod-creation/sequence:
  source: 153avv
  linted: aqjkvl
  text: 排出 Pod 的创建顺序
pod-to-pod-cross-node/build-a-tunnel:
  source: yfu5jw
  linted: f2m3bx
  text: 跨路由器搭建 VXLAN 隧道
pod-to-pod-cross-node/cards-in-aws:
  source: xt8wsq
  linted: 1lafiu
  text: 计算 AWS 上的 Pod 容量
pod-to-pod-cross-node/give-nodes-ranges:
  source: ye6b6s
  linted: 6v5m4z
  text: 计算 Pod CIDR 及其容量上限
pod-to-pod-cross-node/overlay:
  source: 7hb2ov
  linted: nauqe5
  text: 看看 VXLAN 隧道的内部
pod-to-pod-cross-node/routes-by-hand:
  source: yw8h6m
  linted: 2tojjv
  text: 手动配置三个节点之间的路由
pod-to-pod-cross-node/six-hops:
  source: x6eesa
  linted: etcfdg
  text: 追踪两个节点之间的数据包
pod-to-pod-same-node/first-ping:
  source: wqsxam
  linted: bj6eek
  text: 追踪前两次 ping 的帧
pod-to-pod-same-node/no-bridge:
  source: 1277w9
  linted: 9bt7el
  text: 对比网桥方案与路由方案
pod-to-pod-same-node/what-did-it-learn:
  source: osi70e
  linted: ky2us4
  text: 推算网桥的转发表
pod-to-pod-same-node/wire-two-pods:
  source: ln6t8d
  linted: 6lkh0s
  text: 用网桥连接两个命名空间
pod-to-service/scale-chart:
  source: llx23z
  linted: kxe0of
  text: 估算 10,000 个 Service 的规则数
pod-to-service/there-and-back:
  source: w2bm8m
  linted: i1jo73
  text: 追踪经过 Service 的连接
pod-to-service/three-faults:
  source: kd9btl
  linted: uluo0j
  text: 诊断三种 conntrack 故障
pod-to-service/which-backend:
  source: p4qztd
  linted: 9d87kr
  text: 哪些客户端会用到新 Pod？
pods/one-pod-or-two:
  source: w9smuc
  linted: nipcam
  text: 一个 Pod 还是两个？
pods/share-the-pids:
  source: rbqfsf
  linted: el0vda
  text: 让调试容器看到应用
pods/shared-or-private:
  source: 8fpxa3
  linted: 0r5ydn
  text: 弄清两个容器共享什么
pods/steal-the-port:
  source: mdm04k
  linted: 26wchk
  text: 从隔壁搞垮店铺
pods/two-servers-one-port:
  source: 288rnn
  linted: uqlro7
  text: 在一个 Pod 中运行两个服务进程
probes/detection-time:
  source: vl4x4c
  linted: ajb75u
  text: 计算探针多久才能发现故障
probes/friendly-fire:
  source: cbix4o
  linted: jwp3iw
  text: 杀死健康的网店
probes/not-ready-not-unreachable:
  source: sqkod0
  linted: gxi24s
  text: 未就绪的 Pod 会怎样
probes/worst-day:
  source: nhzpqf
  linted: vsbjuc
  text: 最糟糕的一天
scheduler/bind-trace:
  source: lqopvz
  linted: 8ghr4b
  text: 手动绑定 Pod
scheduler/tie:
  source: o10zaw
  linted: x16fwc
  text: 打破平局，分开副本
scheduling-methods/bin-packing:
  source: wfoys6
  linted: fnkvwo
  text: 装箱与抢占
scheduling-methods/follow-the-store:
  source: sn7wxd
  linted: vagmjm
  text: 跟着 store 走
scheduling-methods/hot-node:
  source: sugo3w
  linted: is7roa
  text: 给过载的节点减负
scheduling-methods/resize-alive:
  source: log0jb
  linted: 6glrz3
  text: 不重启 Pod，调整它的资源
scheduling-methods/sentence-to-yaml:
  source: kv5iju
  linted: 31p7ry
  text: 把八项需求写成调度规则
service-discovery/cut-off-answer:
  source: zq24j9
  linted: wtp86y
  text: UDP 装不下 DNS 响应时
service-discovery/old-address:
  source: ra7k9e
  linted: wfg2pw
  text: 恢复 Service 的旧地址
service-discovery/order-matters:
  source: 2ngme8
  linted: cwsuku
  text: 比客户端晚创建的 Service
service-discovery/predict-the-variables:
  source: 3q8nhe
  linted: wx29p5
  text: 预测 Pod 的 Service 变量
termination/deaf-pid-one:
  source: wrakxp
  linted: fiqev5
  text: 让应用收到 SIGTERM
termination/friday-release:
  source: 2wp6na
  linted: e964hx
  text: 扛住一次有问题的发布
termination/not-ready-yet:
  source: k3v4ml
  linted: y05uub
  text: 新 Pod 尚未就绪
termination/order-it:
  source: yy0xxu
  linted: bbgwqt
  text: 理清删除 Pod 的步骤
termination/sidecar-last:
  source: 71jmci
  linted: cql86k
  text: 预测边车容器何时停止
termination/when-does-it-die:
  source: oj8itt
  linted: t9flky
  text: 计算每个容器何时结束
termination/zero-lost-requests:
  source: 6eiy9v
  linted: q91e2a
  text: 滚动更新时不丢请求
