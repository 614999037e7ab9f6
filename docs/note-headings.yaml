# The contents of the source notes, as /claims/ shows them. `claim` is the first claim under a heading.

- claim: 000-02
  english: "One goal: container operations"
  chinese: 一个目标：容器操作
  section: components#follow-one-deployment
  lab: components/undying-pod
  question: automation

- claim: 000-08
  english: Components
  chinese: 组成
  section: components#the-control-plane-and-the-nodes
  lab: components/one-battery
  question: components

- claim: 000-18
  english: "Two sites, three centers: disaster recovery"
  chinese: 两地三中心
  section: disaster-recovery#place-the-etcd-members
  lab: etcd/three-sites
  question: three-sites

- claim: 000-21
  isNested: true
  english: "etcd: simple and secure"
  chinese: etcd 的特点：简单、安全
  section: etcd#look-inside-etcd
  lab: etcd/spare-members
  question: etcd

- claim: 000-24
  isNested: true
  english: "etcd: fast and reliable"
  chinese: etcd 的特点：快速、可信
  section: etcd#how-members-agree-raft
  lab: etcd/crash-the-leader
  question: etcd

- claim: 000-26
  english: Layer 4 service discovery
  chinese: 四层服务发现
  section: service-discovery#environment-variables
  lab: service-discovery/use-names
  question: service-discovery

- claim: 000-35
  english: Five resources that a Pod shares
  chinese: 五种 Pod 共享资源
  section: pods#five-shared-resources
  lab: pods/call-the-baker
  question: pods

- claim: 000-46
  isNested: true
  english: Shared memory (IPC)
  chinese: IPC 命名空间
  section: pods#shared-memory
  lab: pods/move-back-in
  question: pods

- claim: 000-48
  isNested: true
  english: Volumes
  chinese: 共享存储卷
  section: pods#volumes-are-shared-by-choice
  lab: pods/pass-the-bread
  question: pods

- claim: 000-53
  english: Six common CNI plugins
  chinese: 六个 CNI 常用插件
  section: cni-plugins#six-plugins-that-provide-an-interface
  lab: cni/write-the-conflist
  question: cni

- claim: 000-58
  english: Layer 7 load balancing
  chinese: 七层负载均衡
  section: load-balancing#four-layers-in-every-request
  lab: load-balancing/split-the-connection
  question: load-balancing

- claim: 000-59
  isNested: true
  english: The data center's network
  chinese: IDC 网络
  section: lvs#the-path-through-a-data-center
  lab: load-balancing/repair-data-center
  question: load-balancing

- claim: 000-73
  isNested: true
  english: From NodePort to Ingress
  chinese: 从 NodePort 到 Ingress
  section: load-balancing#from-outside
  lab: load-balancing/one-public-address
  question: ingress

- claim: 000-80
  english: Eight dimensions of isolation
  chinese: 八种隔离维度
  section: isolation#eight-boundaries
  lab: isolation/two-teams
  question: tenants

- claim: 000-82
  english: Nine rules of the network model
  chinese: 九个网络模型原则
  section: network-model#the-three-rules
  lab: network-model/nine-proofs
  question: network-model

- claim: 000-93
  english: Ten classes of IP address
  chinese: 十类 IP 地址
  section: ip-classes#classes-are-history
  lab: ip-classes/five-classes
  question: address-classes

- claim: 000-102
  isNested: true
  english: Special addresses
  chinese: 特殊地址
  section: ip-classes#special-addresses
  lab: ip-classes/call-every-host
  question: address-classes

- claim: 001-02
  english: The goal of Kubernetes
  chinese: Kubernetes 的目标与功能
  section: components#follow-one-deployment
  lab: components/undying-pod
  question: automation

- claim: 001-20
  english: Containers
  chinese: 容器技术
  section: containers#a-container-is-a-process
  lab: containers/build-a-container
  question: containers

- claim: 001-36
  english: Custom resources (CRD)
  chinese: 自定义资源（CRD）
  section: crds#three-parts
  lab: crds/repair-the-yaml
  question: custom-resources

- claim: 001-46
  english: The scheduler
  chinese: kube-scheduler 的调度过程
  section: scheduler#one-pod-three-steps
  lab: components/bind-two-pods
  question: scheduler

- claim: 001-60
  english: Five sets of certificates
  chinese: 5 套证书
  section: certificates#the-certificates-of-a-cluster
  lab: certificates/x509-detective
  question: certificates

- claim: 001-66
  english: Stateless and stateful applications
  chinese: 无状态与有状态应用
  section: stateful#what-has-to-survive
  lab: stateful/in-or-out
  question: databases

- claim: 001-72
  english: Why there are Pods
  chinese: 为什么引入 Pod
  section: pods#one-pod-or-two
  lab: pods/room-for-a-sidecar
  question: pods

- claim: 002-01
  english: In and out of the cluster
  chinese: 集群内外互通
  section: services#choose-an-entry-point
  lab: services/open-to-the-outside
  question: service-types

- claim: 002-09
  english: Pod creation
  chinese: Pod 的创建过程
  section: pod-creation#from-kubectl
  lab: components/one-battery
  question: pod-creation

- claim: 002-13
  isNested: true
  english: On the node
  chinese: 节点上的步骤
  section: pod-creation#on-the-node
  lab: pod-creation/ten-broken-pods
  question: failing-pod

- claim: 002-24
  english: Pod termination
  chinese: Pod 的终止过程
  section: termination#one-deletion-starts-two-independent-sequences
  lab: termination/save-the-requests
  question: pod-termination

- claim: 002-37
  english: Autoscaling
  chinese: 自动伸缩
  section: autoscaling#
  lab: autoscaling/ready-for-noon
  question: autoscaling

- claim: 002-47
  english: Probes
  chinese: 探针
  section: probes#liveness-should-this-container-be-restarted
  lab: probes/frozen-shop
  question: probes

- claim: 002-52
  isNested: true
  english: HTTP, TCP or a command
  chinese: 探测方式
  section: probes#four-ways-to-check
  lab: probes/four-mechanisms
  question: probes

- claim: 002-53
  isNested: true
  english: Readiness probes
  chinese: 就绪探针
  section: probes#readiness-should-this-pod-get-traffic
  lab: probes/step-aside
  question: probes

- claim: 002-56
  isNested: true
  english: Startup probes
  chinese: 启动探针
  section: probes#startup-has-it-finished-starting
  lab: probes/endless-start
  question: probes

- claim: 002-59
  english: Failure detection
  chinese: 故障检测
  section: failure-detection#a-failure-looks-like-missing-heartbeats
  lab: failure-detection/node-dies
  question: failure-detection

- claim: 002-63
  isNested: true
  english: Cluster health
  chinese: 集群健康检查
  section: failure-detection#when-many-nodes-fail-at-once
  lab: failure-detection/which-command
  question: failure-detection

- claim: 002-67
  english: Scheduling methods
  chinese: 资源调度
  section: scheduling-methods#choose-the-right-rule
  lab: isolation/own-nodes
  question: placement

- claim: 002-75
  isNested: true
  english: Scheduler plugins
  chinese: 调度器插件
  section: scheduler#tuning
  lab: scheduling-methods/score-plugin
  question: scheduler

- claim: 002-77
  english: Controllers
  chinese: 控制器
  section: controllers#controllers-compare-states-not-events
  lab: controllers/quarantine-a-pod
  question: controllers

- claim: 003-01
  english: Introduction to networking
  chinese: 网络概述
  section: network-model#the-three-rules
  lab: cni/plug-it-in
  question: network-model

- claim: 003-03
  english: The API server
  chinese: API 服务器
  section: api-server#the-stages-of-a-request
  lab: api-server/only-from-registry
  question: api-server

- claim: 003-06
  english: Controllers
  chinese: 控制器
  section: controllers#controllers-compare-states-not-events
  lab: controllers/loop-that-stops
  question: controllers

- claim: 003-13
  english: Pods
  chinese: Pod
  section: pods#a-pod-is-a-small-host
  lab: pods/call-the-baker
  question: pods

- claim: 003-16
  english: Nodes
  chinese: 节点
  section: components#the-control-plane-and-the-nodes
  lab: components/bind-two-pods
  question: components

- claim: 003-18
  english: The network model
  chinese: 网络模型
  section: network-model#the-three-rules
  lab: network-model/break-a-rule
  question: network-model

- claim: 003-23
  english: Container to container
  chinese: 容器到容器
  section: network-model#a-network-namespace-is-a-private-network-stack
  lab: pods/call-the-baker
  question: pods

- claim: 003-35
  english: Pod to Pod on the same node
  chinese: 同节点 Pod 通信
  section: packet#same-node
  lab: pod-to-pod-same-node/repair-the-bridge
  question: same-node

- claim: 003-49
  english: Pod to Pod across nodes
  chinese: 跨节点 Pod 通信
  section: packet#across-nodes
  lab: cni/there-and-back
  question: across-nodes

- claim: 003-59
  isNested: true
  english: CNI
  chinese: 容器网络接口（CNI）
  section: cni#read-the-configuration
  lab: cni/four-at-once
  question: cni

- claim: 003-60
  isNested: true
  english: Across nodes on AWS
  chinese: AWS 上的跨节点通信
  section: aws-load-balancers#method-3-the-clouds-own-network
  lab: pod-to-pod-cross-node/wrong-eni
  question: across-nodes

- claim: 003-69
  english: Pod to Service
  chinese: Pod 到 Service
  section: packet#dnat
  lab: pod-to-service/service-by-hand
  question: cluster-ip

- claim: 003-76
  isNested: true
  english: netfilter and iptables
  chinese: netfilter 与 iptables
  section: packet#netfilter
  lab: pod-to-service/split-by-hand
  question: cluster-ip

- claim: 003-84
  isNested: true
  english: IPVS
  chinese: IP 虚拟服务器（IPVS）
  section: kube-proxy#ipvs-mode
  lab: load-balancing/build-lvs-nat
  question: kube-proxy

- claim: 003-100
  isNested: true
  english: "Service to Pod: the reply"
  chinese: Service 到 Pod：回包
  section: packet#conntrack
  lab: pod-to-service/hairpin
  question: cluster-ip

- claim: 003-103
  english: DNS
  chinese: 集群 DNS
  section: packet#dns
  lab: dns/how-many-queries
  question: service-discovery

- claim: 003-117
  english: Egress
  chinese: 出站流量
  section: packet#snat
  lab: egress/masquerade-by-hand
  question: egress

- claim: 003-132
  english: Ingress
  chinese: 入站流量
  section: packet#way-in
  lab: services/open-to-the-outside
  question: service-types

- claim: 003-133
  isNested: true
  english: "Layer 4: LoadBalancer"
  chinese: 四层入口
  section: in-and-out#a-load-balancer-in-front-of-the-nodes
  lab: ingress-l4/still-pending
  question: load-balancer

- claim: 003-142
  isNested: true
  english: "Layer 7: the Ingress controller"
  chinese: 七层入口
  section: ingress-l7#the-ingress-and-its-controller
  lab: ingress-l7/write-the-rules
  question: ingress

- claim: 003-163
  english: Summary
  chinese: 总结
  section: packet#whole-trip
  lab: glossary/broken-path
  question: network-terms

- claim: 003-164
  english: Glossary
  chinese: 网络术语表
  section: terms#
  lab: glossary/grand-trace
  question: network-terms

- claim: 003-170
  isNested: true
  english: NAT
  chinese: 网络地址转换（NAT）
  section: in-and-out#the-nodes-translation
  lab: egress/masquerade-by-hand
  question: egress

- claim: 003-185
  isNested: true
  english: CIDR
  chinese: 无类别域间路由（CIDR）
  section: ip-classes#networks-masks-and-cidr
  lab: ip-classes/move-the-mask
  question: address-classes

- claim: 004-01
  english: Components
  chinese: 架构与组件
  section: components#the-control-plane-and-the-nodes
  lab: components/follow-a-deployment
  question: components

- claim: 004-11
  english: The distributed nature of the components
  chinese: 组件的分布式特性
  section: components#the-control-plane-and-the-nodes
  lab: components/one-battery
  question: components

- claim: 004-15
  english: etcd
  chinese: etcd 存储
  section: etcd#look-inside-etcd
  lab: etcd/spare-members
  question: etcd

- claim: 004-17
  isNested: true
  english: Optimistic concurrency
  chinese: 乐观并发控制
  section: etcd#concurrent-writes-and-resourceversion
  lab: etcd/two-sales
  question: etcd

- claim: 004-28
  english: The API server
  chinese: API 服务器
  section: api-server#the-stages-of-a-request
  lab: api-server/only-from-registry
  question: api-server

- claim: 004-40
  english: The scheduler
  chinese: 调度器
  section: scheduler#one-pod-three-steps
  lab: scheduler/stuck-pending
  question: scheduler

- claim: 004-53
  english: Ten controllers
  chinese: 十种控制器
  section: controllers#built-in-controllers
  lab: controllers-tour/wake-them
  question: controllers

- claim: 004-67
  english: The kubelet
  chinese: kubelet 的工作
  section: pod-creation#what-the-kubelet-does
  lab: kubelet/without-api-server
  question: kubelet

- claim: 004-74
  english: kube-proxy
  chinese: kube-proxy 的作用
  section: kube-proxy#when-kube-proxy-stops
  lab: kube-proxy/stale-node
  question: kube-proxy
