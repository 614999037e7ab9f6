allow-one-network/task:
  source: cmpq2n
  linted: xsaa92
  text: |-
    # 只允许已知客户端访问负载均衡器

    一个管理控制台发布在 203.0.113.10 上，谁都能访问。在 `admin.yaml` 中修改它的 Service 并点击“**提交配置**”，只允许办公室（**198.51.100.64 到 198.51.100.127**）和 VPN 服务器 **192.0.2.44** 连接。节点端口会绕过这项限制，所以这个 Service **不能有节点端口**。

    在 Service 的 `spec` 中，`loadBalancerSourceRanges` 列出允许连接的 CIDR 网段。`allocateLoadBalancerNodePorts: false` 会停止分配节点端口，但不会移除清单里写明的端口。

    `worker-1` 上的网络命名空间 `office` 和 `stranger` 充当客户端。分别从它们测试两个入口：

    [[1]]
allow-one-network/steps.denied:
  source: aed66p
  linted: iyvxzw
  text: 这个管理后台谁都能访问。把办公室（198.51.100.64 到 198.51.100.127）和 VPN 服务器（192.0.2.44）按 CIDR 写进 `spec.loadBalancerSourceRanges`，再点击“**提交配置**”。
allow-one-network/steps.node-port:
  source: y0j86y
  linted: 5drqcn
  text: 陌生人还能从节点端口进来。这个负载均衡器用不着节点端口，把它去掉，并关闭 `allocateLoadBalancerNodePorts`。
allow-one-network/checks.denied.title:
  source: kl4dp1
  linted: n028kv
  text: 其他客户端无法连接负载均衡器
allow-one-network/checks.denied.proves:
  source: pqn4j2
  linted: fmss3q
  text: 发往外部地址的数据包，只要源地址不在列出的网段内，就会被丢弃。
allow-one-network/checks.node-port.title:
  source: gtg5v5
  linted: 4f5eyg
  text: 没有可绕过限制的节点端口
allow-one-network/checks.node-port.proves:
  source: b11fuq
  linted: 0ucn7s
  text: 源地址范围只保护负载均衡器的地址。
allow-one-network/checks.allowed.title:
  source: 39sfxc
  linted: tpjnxg
  text: 整个办公室和 VPN 服务器仍能连接，Service 的选择器保持不变
allow-one-network/checks.allowed.proves:
  source: s1k49l
  linted: srp317
  text: 列出的网段覆盖了所有需要访问的地址。
allow-one-network/messages.denied.expected:
  source: pkw5ep
  linted: a27gcd
  text: 只有列出的地址能连接
allow-one-network/messages.denied.happened:
  source: pd6jjr
  linted: ky9p5a
  text: 办公室和 VPN 以外的客户端也能连上。
allow-one-network/messages.denied.next:
  source: 418sy2
  linted: zjyjrw
  text: 用 `kubectl describe service admin` 查看源地址范围，算出每个网段的首尾地址。
allow-one-network/messages.node-port.expected:
  source: ws8x4p
  linted: b41nd3
  text: 所有 Service 都没有节点端口
allow-one-network/messages.node-port.happened:
  source: dbgoiw
  linted: 2m1vd7
  text: 节点端口绕过了源地址限制。
allow-one-network/messages.node-port.next:
  source: jso893
  linted: ftm5f0
  text: 查看 `kubectl get service admin` 的 `PORT(S)` 列。Service 会保留已有的节点端口；只要没关闭分配，还会分到新的。
allow-one-network/messages.node-port/external.expected:
  source: lve1lm
  linted: 25tjcu
  text: 除负载均衡器外没有其他入口
allow-one-network/messages.node-port/external.happened:
  source: cii2hp
  linted: l8y31b
  text: 外部 IP 绕过了源地址限制。
allow-one-network/messages.node-port/external.next:
  source: 1l0zmd
  linted: x6pcud
  text: 源地址范围对 `externalIPs` 不起作用，谁都能从那里连进来。删掉这个字段。
allow-one-network/messages.allowed/selector.expected:
  source: a4vxz5
  linted: hh8yt8
  text: 'Service 仍然选择 `app: admin`'
allow-one-network/messages.allowed/selector.happened:
  source: a7v499
  linted: sdbdbf
  text: Service 不再选择管理后台的 Pod 了。
allow-one-network/messages.allowed/selector.next:
  source: 5zel9f
  linted: wyvzto
  text: 没有选择器，Service 虽然会保留现有的端点，却再也发现不了新的 Pod。把选择器加回去。
allow-one-network/messages.allowed.expected:
  source: d504jg
  linted: eyz2ac
  text: 整个办公室和 VPN 服务器都能访问 203.0.113.10 上的控制台
allow-one-network/messages.allowed.happened:
  source: og9h9y
  linted: 9ghqa8
  text: VPN 服务器或办公室的部分地址被挡在了外面。
allow-one-network/messages.allowed.next:
  source: 0ca7i2
  linted: 5yjpzt
  text: 办公室有 64 个地址。算出对应的前缀，把 VPN 服务器也列进去，类型保持为 `LoadBalancer`。
allow-one-network/phrases.refused:
  source: 5bm0n6
  linted: awpmzi
  text: '{address} 无法连接'
allow-one-network/phrases.admitted:
  source: 2g1t7l
  linted: ihj583
  text: '{address} 可以连接'
allow-one-network/hints.0:
  source: wuv6x3
  linted: hv9p0h
  text: Service 有一个字段用 CIDR 表示法列出允许的来源，另有一个字段可以停止分配节点端口。
allow-one-network/hints.1:
  source: je1lyk
  linted: zsonqz
  text: 64 个地址对应 6 个主机位。如果只删掉 `nodePort` 那一行，Service 仍然会有节点端口。
allow-one-network/hints.2:
  source: bv213i
  linted: ezlwji
  text: '在 `spec` 中加上 `loadBalancerSourceRanges: [198.51.100.64/26, 192.0.2.44/32]` 和 `allocateLoadBalancerNodePorts: false`，并删掉 `nodePort` 那一行。'
allow-one-network/simplified.0:
  source: z2yrqp
  linted: lz9jup
  text: 两个客户端直接接在节点上，所以它们发往外部地址的数据包不经过云，只经过 kube-proxy 的规则。
nlb-pod-targets/task:
  source: 01d9bl
  linted: kq8474
  text: |-
    # 让 NLB 把连接直接发给 Pod

    一台游戏服务器通过 AWS 网络负载均衡器（NLB）对外发布。它的连接要绕道节点端口，日志里也始终看不到玩家的地址。

    修改 `game.yaml` 并点击“**提交配置**”，让负载均衡器**以 Pod 为目标**，并让 Pod 看到**每个玩家自己的地址**。你的地址是 198.51.100.23，但玩家可能来自任何地方。

    用 `curl -m 3 http://203.0.113.130/` 和 `kubectl logs game --tail=1` 测试。NetworkPolicy 也需要修改：`kubectl explain networkpolicy.spec.ingress.from.ipBlock` 说明了如何排除一个网段。
nlb-pod-targets/steps.direct:
  source: no1695
  linted: kbis7r
  text: 玩家通过 AWS 网络负载均衡器访问游戏，连接却要绕道节点端口。修改 `game.yaml` 并点击“**提交配置**”，把目标直接改成 Pod。
nlb-pod-targets/steps.client, isolated:
  source: pl82bf
  linted: h54the
  text: 要封禁作弊者，游戏就得知道玩家的真实地址。保留源地址，并放行 Pod 网络 `10.244.0.0/16` 以外的所有玩家。
nlb-pod-targets/checks.direct.title:
  source: vev6v9
  linted: 4ee09r
  text: 负载均衡器的目标是 Pod
nlb-pod-targets/checks.direct.proves:
  source: kk1lkv
  linted: xgf42z
  text: 使用 IP 目标时，路径上既没有节点端口，也没有 kube-proxy 的规则。
nlb-pod-targets/checks.client.title:
  source: 4brkgd
  linted: xvyh19
  text: 玩家能连接，Pod 能看到他们的地址
nlb-pod-targets/checks.client.proves:
  source: jgwiya
  linted: yo8fww
  text: NetworkPolicy 按到达时的源地址判断，所以源地址变了，策略也得跟着改。
nlb-pod-targets/checks.isolated.title:
  source: nklggx
  linted: hvwwlz
  text: 策略仍然拦截位于 10.244.0.0/16 的其他 Pod，以及 TCP 80 以外的所有端口
nlb-pod-targets/checks.isolated.proves:
  source: scb368
  linted: jsuq41
  text: ipBlock 可以在放行互联网的同时，排除集群自己的 Pod。
nlb-pod-targets/messages.direct/selector.expected:
  source: 6y8cxl
  linted: k4me57
  text: 'Service 仍然选择 `app: game`'
nlb-pod-targets/messages.direct/selector.happened:
  source: 7duhxw
  linted: bhwxav
  text: 'Service 不再选择 `app: game`。'
nlb-pod-targets/messages.direct/selector.next:
  source: 5zel9f
  linted: wyvzto
  text: 没有选择器，Service 虽然会保留现有的端点，却再也发现不了新的 Pod。把选择器加回去。
nlb-pod-targets/messages.direct.expected:
  source: 9njh2d
  linted: 5z2xlf
  text: 负载均衡器把连接发往 10.244.0.2
nlb-pod-targets/messages.direct.happened:
  source: 5kuwsk
  linted: n83bid
  text: 负载均衡器没有把连接直接发给 Pod。
nlb-pod-targets/messages.direct.next:
  source: yvl2ww
  linted: ww718p
  text: 哪个注解决定目标类型？`kubectl describe service game` 会报告控制器无法使用的值。
nlb-pod-targets/messages.client/source.expected:
  source: oe94q6
  linted: gxo1h6
  text: Pod 所在节点收到来自 198.51.100.23 的数据包
nlb-pod-targets/messages.client/source.happened:
  source: q9559i
  linted: mnglq9
  text: 数据包没有带着你的地址 198.51.100.23 到达。
nlb-pod-targets/messages.client/source.next:
  source: pa0hg0
  linted: z6v39z
  text: 对于 IP 目标，负载均衡器默认使用自己的地址。哪个目标组属性能保留客户端地址？
nlb-pod-targets/messages.client.expected:
  source: lghl13
  linted: hyby9u
  text: 三个请求都成功
nlb-pod-targets/messages.client.happened:
  source: 84k8cy
  linted: irwqwv
  text: 数据包保留了源地址 198.51.100.23，请求却失败了。
nlb-pod-targets/messages.client.next:
  source: 3apt51
  linted: plxk2w
  text: 把这个地址与 `kubectl describe networkpolicy game` 的输出对比一下。
nlb-pod-targets/messages.client/anyone.expected:
  source: nh0y2g
  linted: 0yo5j9
  text: 其他地址的玩家也能连接
nlb-pod-targets/messages.client/anyone.happened:
  source: y3whu4
  linted: zwsd4r
  text: 你能连上，但其他地址的玩家连不上。
nlb-pod-targets/messages.client/anyone.next:
  source: bhwmv7
  linted: iaypb2
  text: 策略的 `ipBlock` 和 Service 的源地址范围（如果有）覆盖了哪些地址？
nlb-pod-targets/messages.isolated.expected:
  source: 1grnl6
  linted: szg7io
  text: 策略拦截其他 Pod 和其他端口
nlb-pod-targets/messages.isolated.happened:
  source: lhj39i
  linted: gd0yts
  text: 游戏现在对其他 Pod 或在其他端口上开放了。
nlb-pod-targets/messages.isolated.next:
  source: qklaz6
  linted: xa2pi6
  text: 收紧策略。`kubectl explain networkpolicy.spec.ingress.from.ipBlock` 说明了如何排除一个网段。
nlb-pod-targets/phrases.no-packets:
  source: u33ilj
  linted: xzw1bf
  text: 没有数据包
nlb-pod-targets/phrases.source:
  source: 9ay1fs
  linted: wpu0rm
  text: 源地址是 {address}
nlb-pod-targets/phrases.no-target:
  source: psyt4n
  linted: ahanjz
  text: 连接没有发往任何目标
nlb-pod-targets/phrases.connection:
  source: gdddpm
  linted: f6f16q
  text: 连接发往了 {address}
nlb-pod-targets/phrases.neighbor:
  source: les7qg
  linted: 9ipa1j
  text: neighbor 能访问 80 端口
nlb-pod-targets/hints.0:
  source: occw1d
  linted: ag9ifo
  text: 每次只改一处，改完就看看 Pod 日志里的源地址。连接超时的话，“网络”视图（见 ⋯ 菜单）会显示是什么丢弃了它。
nlb-pod-targets/hints.1:
  source: x7l4w0
  linted: wbgcie
  text: 负载均衡器要用两个注解来配置。加上第二个之后，策略的 `ipBlock` 就匹配不上源地址了。
nlb-pod-targets/hints.2:
  source: p15m0w
  linted: kzqkbn
  text: '添加注解 `…-nlb-target-type: ip` 和 `…-target-group-attributes: preserve_client_ip.enabled=true`，前缀与已有的注解相同。在策略中使用 `cidr: 0.0.0.0/0`，并加上 `except: [10.244.0.0/16]`。'
nlb-pod-targets/simplified.0:
  source: yjsobn
  linted: k7qeb5
  text: 真实的 NLB 使用主机名，注册目标需要几分钟，而且还受安全组约束。
own-load-balancer/task:
  source: f30s87
  linted: 3fs7ja
  text: |-
    # 为不在云上的集群搭建负载均衡器

    这个集群不在云上，所以使用 `externalTrafficPolicy: Local` 的 Service `shop` 一直是 `<pending>`。机器 `edge` 上运行着 HAProxy，但还没有配置后端服务器。

    在 `proxy.yaml` 中补全配置并点击“**提交配置**”。它应当把连接平分到该 Service 在 `worker-1` 和 `worker-2` 上的**节点端口**，但**只使用有就绪 Pod 的节点**，并且在 Pod 换节点后 10 秒内察觉。

    地址和端口可以用 `kubectl get nodes -o wide` 和 `kubectl describe service shop` 查看。用 `curl -m 3 http://edge:8080/` 多测试几次。
own-load-balancer/steps.serves, follows:
  source: wugkeb
  linted: l7wq2z
  text: |-
    没有云平台，只能由 HAProxy 把 Service `shop` 的流量分到 `worker-1` 和 `worker-2` 的节点端口。补全 `proxy.yaml` 并点击“**提交配置**”：不论 Pod 怎么迁移，都只使用有就绪 Pod 的节点。

    `kubectl get nodes -o wide; kubectl describe service shop`
own-load-balancer/checks.serves.title:
  source: ddub8t
  linted: 99jllb
  text: 连接只发往有 Pod 的节点
own-load-balancer/checks.serves.proves:
  source: ndqhw6
  linted: rqac91
  text: 在 Local 策略下，没有 Pod 的节点会丢弃连接，所以负载均衡器必须避开它。
own-load-balancer/checks.follows.title:
  source: us1kgq
  linted: haw7t9
  text: 负载均衡器跟随 Pod 切换节点
own-load-balancer/checks.follows.proves:
  source: evkudj
  linted: mi43e1
  text: 借助健康检查，负载均衡器不用访问 Kubernetes API 就能知道 Pod 在哪里。
own-load-balancer/messages.serves/starts.expected:
  source: ibopxv
  linted: 6mmubm
  text: 代理正常运行
own-load-balancer/messages.serves/starts.happened:
  source: bgv6y1
  linted: i7bnzi
  text: HAProxy 没有启动。
own-load-balancer/messages.serves/starts.next:
  source: o9u0p5
  linted: 9wpeyd
  text: 代理不接受这份配置。`kubectl logs deployment/proxy` 会指出是哪一行、什么原因。
own-load-balancer/messages.serves.expected:
  source: ia5q3k
  linted: erq7i2
  text: 四个请求都经 worker-1 的节点端口成功完成
own-load-balancer/messages.serves.happened:
  source: v2gjis
  linted: xlmfxc
  text: 唯一的 Pod 在 `worker-1` 上，但并非所有请求都经它成功完成。
own-load-balancer/messages.serves.next:
  source: yas7uz
  linted: wkh780
  text: 对照 `kubectl get nodes -o wide` 和 `kubectl describe service shop` 里的两个节点端口，检查 `server` 行。
own-load-balancer/messages.follows/both.expected:
  source: 67y8f1
  linted: jw7jtg
  text: 两个节点都有 Pod 时，各分到一半连接
own-load-balancer/messages.follows/both.happened:
  source: tdzl4a
  linted: gw11jf
  text: 两个工作节点都有 Pod 时，连接没有各分一半。
own-load-balancer/messages.follows/both.next:
  source: 2fcihh
  linted: om17rp
  text: 把两个工作节点都列为权重相同的普通服务器，即使其中一个眼下没有 Pod。不要列出其他节点。
own-load-balancer/messages.follows/slow.expected:
  source: 4unfwv
  linted: 0uakqj
  text: 故障和恢复都能在 10 秒内发现
own-load-balancer/messages.follows/slow.happened:
  source: 3wo2mx
  linted: jngfyo
  text: HAProxy 可能超过十秒还没发现故障或恢复。
own-load-balancer/messages.follows/slow.next:
  source: kbxfb5
  linted: 3e4a9p
  text: 发现故障最多需要 `inter` 乘以 `fall` 的时间，发现恢复最多需要 `inter` 乘以 `rise` 的时间。默认值就够快了。
own-load-balancer/messages.follows.expected:
  source: r4j5xo
  linted: 2emjc4
  text: Pod 换到 worker-2 后，只有该节点收到连接
own-load-balancer/messages.follows.happened:
  source: roai67
  linted: vaa0w2
  text: Pod 迁到了 `worker-2`，连接却没有全部跟过去。
own-load-balancer/messages.follows.next:
  source: rq23dm
  linted: wykyav
  text: 逐行查看 `server` 配置，想一想：这个节点上的 Pod 没了，HAProxy 靠什么发现？
own-load-balancer/phrases.connection:
  source: zxajlw
  linted: 7sr0xu
  text: 连接发往了 {destination}
own-load-balancer/hints.0:
  source: ocfsu8
  linted: 90lwkx
  text: 这个 Service 在每个节点上有两个端口：一个承载流量，另一个通过 HTTP 报告该节点是否有就绪的 Pod。
own-load-balancer/hints.1:
  source: n42378
  linted: 14fbpv
  text: 为每个工作节点写一行 `server`。`check port N` 把检查发往另一个端口，`option httpchk` 让检查读取 HTTP 状态码。
own-load-balancer/hints.2:
  source: 33iolj
  linted: pd6uhv
  text: 加上 `option httpchk GET /healthz` 和 `server worker-1 192.168.64.3:31080 check port 32100`，再为 192.168.64.4 照写一行。
own-load-balancer/simplified.0:
  source: 6x0iwz
  linted: tlbn4t
  text: '`edge` 是一个节点，HAProxy 是使用该节点网络的 Pod。实际中它通常是一台独立的机器，另有一台作为备机。'
still-pending/task:
  source: s8jr7n
  linted: 98akot
  text: |-
    # 修复三个 LoadBalancer Service

    应用 `menu`、`news` 和 `shop` 各有一个 LoadBalancer Service，但从外部都访问不了。这里有三个互不相关的故障。团队的其他应用都已下线。

    **让这三个应用都能在各自 `EXTERNAL-IP` 的 80 端口上响应任何客户端**。先从 `kubectl get services` 和 `kubectl describe service news` 查起。控制器重试得比较慢，所以用 `curl` 测试之前，先执行 `sleep 60`。

    清单文件是只读的，不过可以复制一份，修改后再提交。
still-pending/steps.menu:
  source: tqnlov
  linted: usoibl
  text: |-
    团队仅存的三个应用 `menu`、`news` 和 `shop`，顾客一个都访问不了。`menu` 明明有外部地址，查出它为什么没有响应，把它修好。

    `kubectl get services`
still-pending/steps.news:
  source: e41510
  linted: nt449s
  text: |-
    `news` 还在等外部地址，想办法给它一个。控制器重试很慢，测试前先执行 `sleep 60`。

    `kubectl describe service news`
still-pending/steps.shop:
  source: vjrs3o
  linted: c611b8
  text: |-
    `shop` 也在等，却连一条警告都没有。查出控制器为什么不理它，给它配上负载均衡器。

    `kubectl get service shop -o yaml`
still-pending/checks.menu.title:
  source: 4hf3hu
  linted: nxzqb8
  text: menu 有响应
still-pending/checks.menu.proves:
  source: js0e2p
  linted: 8u6tl3
  text: 负载均衡器不仅要有地址，还要有符合条件的节点。
still-pending/checks.news.title:
  source: h28my0
  linted: ffddem
  text: news 有响应
still-pending/checks.news.proves:
  source: e9xk3l
  linted: j3dc8i
  text: 外部地址数量有限，而被遗忘的 Service 会一直占着一个。
still-pending/checks.shop.title:
  source: 35qbof
  linted: tq12qz
  text: shop 有响应
still-pending/checks.shop.proves:
  source: cb1rsi
  linted: ckhsve
  text: 指定了 `loadBalancerClass` 的 Service，只有负责该类的控制器才会处理。
still-pending/messages.menu.expected:
  source: 64y07g
  linted: ahyr8x
  text: 访问应用的外部地址，返回应用的名称
still-pending/messages.menu.observed:
  source: a0x2hy
  linted: 0m5thm
  text: '{text}（地址：{address}）'
still-pending/messages.menu.happened:
  source: q7lp0z
  linted: xhekfd
  text: 外部客户端没有收到 `{app}` 的响应。
still-pending/messages.menu.next:
  source: ewuqlc
  linted: izfeyl
  text: 查看 `kubectl describe service {app}` 中的 `Selector`、`TargetPort`、`Endpoints` 和事件。
still-pending/messages.news.expected:
  source: 64y07g
  linted: ahyr8x
  text: 访问应用的外部地址，返回应用的名称
still-pending/messages.news.observed:
  source: a0x2hy
  linted: 0m5thm
  text: '{text}（地址：{address}）'
still-pending/messages.news.happened:
  source: bnls2q
  linted: z0w846
  text: '`news` 没有可用的外部地址。'
still-pending/messages.news.next:
  source: oaxgh1
  linted: jehpho
  text: 查看它的事件，并与 `kubectl get services` 对照。
still-pending/messages.shop.expected:
  source: 64y07g
  linted: ahyr8x
  text: 访问应用的外部地址，返回应用的名称
still-pending/messages.shop.observed:
  source: a0x2hy
  linted: 0m5thm
  text: '{text}（地址：{address}）'
still-pending/messages.shop.happened:
  source: tb7r7h
  linted: u23jva
  text: '`shop` 没有可用的外部地址。'
still-pending/messages.shop.next:
  source: f6e2op
  linted: tbmq6n
  text: 查看它的事件。如果没有事件，就把 `kubectl get service shop -o yaml` 与其他 Service 对比一下。
still-pending/messages.borrowed.expected:
  source: yr03dn
  linted: 85o36k
  text: 每个应用都有自己的负载均衡器
still-pending/messages.borrowed.observed:
  source: t92bfi
  linted: ytmbob
  text: 用的是 Service {found} 的地址
still-pending/messages.borrowed.happened:
  source: yrfpiu
  linted: yak7et
  text: 应用有响应，但用的地址与 Service {found} 相同。
still-pending/messages.borrowed.next:
  source: niyfkr
  linted: xyaevb
  text: 把地址抄进状态里并不会创建负载均衡器。删除旧的 Service，再修复应用自己的 Service。
still-pending/messages.restricted.expected:
  source: b4xjzl
  linted: zy1aua
  text: 任何客户端都能连接
still-pending/messages.restricted.happened:
  source: om5mrk
  linted: lyadjy
  text: 应用能响应你，但有些客户端被挡住了。
still-pending/messages.restricted.next:
  source: 9w9k0l
  linted: ked7s2
  text: 从 Service 中去掉 `loadBalancerSourceRanges`；如果你添加过 NetworkPolicy，也一并删除。
still-pending/messages.by-hand.expected:
  source: 64y07g
  linted: ahyr8x
  text: 访问应用的外部地址，返回应用的名称
still-pending/messages.by-hand.observed:
  source: a0x2hy
  linted: 0m5thm
  text: '{text}（地址：{address}）'
still-pending/messages.by-hand.happened:
  source: imfn4i
  linted: rbini6
  text: 你改了状态字段，应用却仍没有可用的负载均衡器。
still-pending/messages.by-hand.next:
  source: anf1lu
  linted: x8sdnx
  text: 状态只是控制器的汇报，原因要到 Service 的事件里找。
still-pending/messages.made-again.expected:
  source: 64y07g
  linted: ahyr8x
  text: 访问应用的外部地址，返回应用的名称
still-pending/messages.made-again.observed:
  source: a0x2hy
  linted: 0m5thm
  text: '{text}（地址：{address}）'
still-pending/messages.made-again.happened:
  source: eesbhr
  linted: jbios6
  text: 删除过 Service 之后，这个应用仍没有可用的负载均衡器。
still-pending/messages.made-again.next:
  source: x8foph
  linted: eq02es
  text: 查看这个 Service 现在的事件和 spec。原因可能和之前不一样了。
still-pending/phrases.other-service:
  source: e3qj8e
  linted: d1feo2
  text: 响应是经另一个 Service 返回的
still-pending/facts.excluded:
  source: h4of5g
  linted: puxjgi
  text: 一个标签把节点排除在所有负载均衡器之外。
still-pending/facts.exhausted:
  source: 1ifbwq
  linted: yumyjj
  text: 控制器没有剩余的地址可以分给 `news`。
still-pending/facts.class:
  source: g82b7p
  linted: 2waurg
  text: '`shop` 设置了 `loadBalancerClass`，所以默认的控制器会忽略它。'
still-pending/hints.0:
  source: qr3r99
  linted: kl0hk1
  text: 三个 Service 的现象各不相同：一个有地址却没有响应，一个有警告，一个完全没有事件。
still-pending/hints.1:
  source: gqqfv1
  linted: yjocbv
  text: 有个标签把节点排除在负载均衡器之外，两个旧 Service 占着地址，`shop` 则指定了 `loadBalancerClass`。
still-pending/hints.2:
  source: qwqs4g
  linted: xbn5iv
  text: 执行 `kubectl label nodes --all node.kubernetes.io/exclude-from-external-load-balancers-`。删除 `beta` 和 `summer-sale` 这两个 Service。用 `kubectl patch service shop -p '{"spec":{"type":"NodePort"}}'` 清除负载均衡器类别，再把类型改回 `LoadBalancer`。
still-pending/simplified.0:
  source: i1qf81
  linted: tj209b
  text: 真实的云有更多地址，拒绝的理由也更多，比如缺少权限、配额或子网设置。
quiz.no-cloud.stem:
  source: a4ukqr
  linted: rd2ze1
  text: 集群运行在你自己的硬件上，没有安装提供负载均衡器的附加组件。创建一个 `LoadBalancer` 类型的 Service 后，`EXTERNAL-IP` 会显示什么？
quiz.no-cloud.options.address:
  source: qaw60t
  linted: 0sfy5i
  text: 某个节点的地址
quiz.no-cloud.options.refused:
  source: psxlgo
  linted: zwe6ab
  text: 什么也没有，Service 会被拒绝
quiz.no-cloud.explanations.address:
  source: vlu40f
  linted: 1fbkzg
  text: Kubernetes 不会拿节点地址来顶替。这一列显示的是负载均衡控制器报告的结果。
quiz.no-cloud.explanations.pending:
  source: agcvsv
  linted: y8zov9
  text: 这种类型只是申请负载均衡器。没有控制器来创建，Service 就会一直等下去。
quiz.no-cloud.explanations.refused:
  source: lc2qib
  linted: 2cakxa
  text: API 服务器不检查有没有控制器，它会照常保存 Service 并分配节点端口。
quiz.made-again.stem:
  source: q8ma6y
  linted: qg9zzq
  text: 集群中没有负载均衡控制器，某个 Service 处于 `<pending>` 已经一个小时了。把它删除后重建，结果会怎样？
quiz.made-again.options.pending:
  source: 9mpw8s
  linted: mw7brk
  text: 仍然一直等待
quiz.made-again.options.address:
  source: 198r8d
  linted: zvc0ju
  text: 得到一个外部地址
quiz.made-again.options.other-address:
  source: fc1zcn
  linted: lbm4q3
  text: 得到某个节点的地址
quiz.made-again.explanations.pending:
  source: au1jdi
  linted: o12ynl
  text: 原因是缺少控制器，重建 Service 改变不了这一点。
quiz.made-again.explanations.address:
  source: bhxm8q
  linted: eaitjj
  text: 仍然没有控制器能为它创建负载均衡器。
quiz.made-again.explanations.other-address:
  source: pwgk5j
  linted: 1vvbrd
  text: Kubernetes 不会退而使用节点地址，不过能访问节点的客户端可以使用节点端口。
quiz.sender.stem:
  source: cy6hnd
  linted: lfbndv
  text: '某个 Service 设置了 `externalTrafficPolicy: {policy}`，前面的负载均衡器会保留源地址。它的 Pod 看到的源地址是哪个？'
quiz.sender.options.client:
  source: n1lr51
  linted: shhltt
  text: 客户端的地址
quiz.sender.options.node:
  source: zrl5bz
  linted: mp1bjr
  text: 节点的地址
quiz.sender.options.balancer:
  source: w27ajg
  linted: az6wmi
  text: Service 的地址
quiz.sender.explanations.client:
  source: eq0jg6
  linted: w2g3m0
  text: 在 Local 策略下，连接不跨节点，客户端地址得以保留。在 Cluster 策略下，这个地址会被伪装。
quiz.sender.explanations.node:
  source: hq4p4d
  linted: 9zf7rp
  text: 在 Cluster 策略下，节点会换上自己的地址，好让回包经它返回。在 Local 策略下则不会。
quiz.sender.explanations.balancer:
  source: 8zagge
  linted: vbeic3
  text: Service 的地址是请求的目的地址，不会变成源地址。
quiz.reply.stem:
  source: xmc0bu
  linted: 37lgdu
  text: 请求到达节点 B 的节点端口，又转发给了节点 A 上的 Pod。Pod 的回包发给谁？
quiz.reply.options.balancer:
  source: pt8qcm
  linted: 98tcsa
  text: 发给负载均衡器
quiz.reply.options.pod:
  source: ngws5u
  linted: 3bpoed
  text: 发给 Service
quiz.reply.options.node:
  source: 5rxoux
  linted: pjbyu9
  text: 发给节点 B
quiz.reply.explanations.balancer:
  source: xnbp9g
  linted: 2jmqnt
  text: 节点 B 替换了源地址，所以 Pod 并不知道负载均衡器的地址。
quiz.reply.explanations.pod:
  source: pu7rtc
  linted: sn474m
  text: 请求的源地址不是 Service 的地址，Pod 没有理由回包给它。
quiz.reply.explanations.node:
  source: neh4h1
  linted: hnt9c2
  text: 节点 B 对请求做了地址伪装。它收到回包后，会还原地址再转发出去。
quiz.local-without-pod.stem:
  source: kaekfs
  linted: m6y96s
  text: 某个 Service 使用 Local 策略，唯一的 Pod 在 `worker-1` 上。你从外部连接它在 `worker-2` 上的节点端口，结果会怎样？
quiz.local-without-pod.options.answered:
  source: vuupnx
  linted: hb5p4r
  text: Pod 正常响应
quiz.local-without-pod.options.lost:
  source: dnyjzj
  linted: 3hmiu2
  text: 连接超时
quiz.local-without-pod.options.refused:
  source: w3a66i
  linted: eo4hzh
  text: 连接被拒绝
quiz.local-without-pod.explanations.answered:
  source: rtkmiy
  linted: 2sxqbj
  text: 这需要转发到 worker-1，而 Local 策略不允许。
quiz.local-without-pod.explanations.lost:
  source: lrnx6h
  linted: l36i4y
  text: 节点会丢弃数据包。它通不过健康检查，所以负载均衡器会避开它。
quiz.local-without-pod.explanations.refused:
  source: mbgxql
  linted: v4ji19
  text: 拒绝连接需要节点回包，而规则只是丢弃数据包，不发回包。
quiz.share.stem:
  source: vtqgwm
  linted: y4aj2q
  text: 某个 Service 使用 Local 策略，在一个节点上有 {first} 个 Pod，在另一个节点上有 {second} 个。负载均衡器把 {requests} 个连接平分给这两个节点。第一个节点上的每个 Pod 分到多少个？
quiz.share.explanations.right:
  source: 7akl3i
  linted: gcbdmv
  text: 每个节点得到一半连接，再分给自己的 Pod。
quiz.share.explanations.wrong:
  source: 72d5bz
  linted: 4u6y4h
  text: 先把连接分给两个节点，再分给第一个节点上的 Pod。
quiz.share.explanations.ingress-l4/even-per-pod:
  source: ier1nr
  linted: 40u6pm
  text: 负载均衡器不看 Pod 的个数，分给两个节点的一样多。
quiz.other-node.stem:
  source: n1n9vb
  linted: nki00n
  text: 某个 Service 的节点端口是 30080，使用默认的流量策略，唯一的 Pod 在 `worker-1` 上。请求 `worker-2:30080` 会怎样？
quiz.other-node.options.answered:
  source: vuupnx
  linted: hb5p4r
  text: Pod 正常响应
quiz.other-node.options.refused:
  source: w3a66i
  linted: eo4hzh
  text: 连接被拒绝
quiz.other-node.options.redirected:
  source: wbf6hv
  linted: x3cwuo
  text: 被重定向到 `worker-1`
quiz.other-node.explanations.answered:
  source: k92053
  linted: qsdhds
  text: 每个节点都有这个端口的规则，会把连接转发给任意节点上就绪的 Pod。
quiz.other-node.explanations.refused:
  source: nj91uu
  linted: cranw1
  text: 在默认策略下，节点自己没有 Pod 也能在这个端口上提供服务。
quiz.other-node.explanations.redirected:
  source: vq9dyl
  linted: 2wfl3v
  text: 重定向是一种 HTTP 响应，而节点工作在四层，只改写数据包。
quiz.listener.stem:
  source: wbzvur
  linted: 39dsz7
  text: 到达节点端口的数据包由什么来处理？
quiz.listener.options.program:
  source: gz4q53
  linted: m3r1be
  text: kube-proxy 的套接字
quiz.listener.options.pod:
  source: bck68z
  linted: 9wbp5z
  text: Pod 在节点上打开的套接字
quiz.listener.options.rules:
  source: xazapr
  linted: jbaih4
  text: 内核中的规则
quiz.listener.explanations.program:
  source: 8zbh5k
  linted: zvi1j3
  text: userspace 模式确实如此，但它已经移除了。如今 kube-proxy 只负责写规则。
quiz.listener.explanations.pod:
  source: u3edl3
  linted: 0t873j
  text: Pod 有自己的网络命名空间，它的套接字不在节点的端口上。
quiz.listener.explanations.rules:
  source: aurlld
  linted: 6z654q
  text: 数据包一到达，规则就改写其目的地址，所以 `ss -lnt` 看不到监听的进程。
quiz.range.stem:
  source: lvjqkp
  linted: 65ydwk
  text: 在使用默认设置的集群中，下列哪个可以用作节点端口？
quiz.range.explanations.443:
  source: hjte4o
  linted: qxdr4w
  text: 低位端口留给节点自身的进程，不在节点端口的范围内。
quiz.range.explanations.8080:
  source: 11whcv
  linted: 2ga20j
  text: 节点上也许没有进程用它，但它不在范围内，API 服务器会拒绝。
quiz.range.explanations.31000:
  source: lefi5w
  linted: m10hgz
  text: 节点端口的默认范围是 30000 到 32767，这个端口在其中。
quiz.public.stem:
  source: et18lx
  linted: 6h1yms
  text: 同事说，用 NodePort Service 就能把应用开放到公网。它实际提供的是什么？
quiz.public.options.port:
  source: hhywub
  linted: edoydx
  text: 节点地址上的一个端口
quiz.public.options.public:
  source: rcnlj9
  linted: wivslw
  text: 一个新的公网 IP 地址
quiz.public.options.name:
  source: ueinah
  linted: ssjcx5
  text: 公网 DNS 中的一个域名
quiz.public.explanations.port:
  source: vyqlsb
  linted: sxdjtr
  text: 如果节点用的是私有地址（多数云上都是如此），从互联网仍然访问不到这个端口。
quiz.public.explanations.public:
  source: w6hvuu
  linted: hsumwx
  text: 它不会分配外部地址，申请外部地址的是 LoadBalancer 类型。
quiz.public.explanations.name:
  source: zjjecb
  linted: os7x7r
  text: Kubernetes 不会创建公网 DNS 记录，这可以交给 ExternalDNS 之类的附加组件。
quiz.status.stem:
  source: sm3f2t
  linted: a4th7o
  text: 控制器在 Service 的 `status.loadBalancer.ingress` 中报告什么？
quiz.status.options.only-ip:
  source: ru0ybr
  linted: y85xbj
  text: 一律是 IP 地址
quiz.status.options.node-address:
  source: jvvzwn
  linted: ksrl4i
  text: 各节点的地址
quiz.status.options.either:
  source: n0wc3l
  linted: texl93
  text: IP 地址或主机名
quiz.status.explanations.only-ip:
  source: tnbih4
  linted: bpgcxy
  text: 很多云厂商报告的是 IP 地址，但 AWS 等厂商报告的是域名，它对应的地址可能变化。
quiz.status.explanations.node-address:
  source: vc2t41
  linted: zkh49o
  text: 节点地址在 Node 对象里，这个字段描述的是负载均衡器。
quiz.status.explanations.either:
  source: x9b452
  linted: 3e8t81
  text: 这因云厂商而异，所以读取该字段的脚本必须两种都能处理。
quiz.targets.stem:
  source: 4kt5rg
  linted: m4cxok
  text: 云负载均衡器可以把什么作为目标？
quiz.targets.options.nodes:
  source: 558pgp
  linted: 1wv637
  text: 只能是节点
quiz.targets.options.both:
  source: 77rbp0
  linted: javvfd
  text: 节点或 Pod
quiz.targets.options.services:
  source: 0dh11i
  linted: rlyobx
  text: ClusterIP
quiz.targets.explanations.nodes:
  source: 0uj582
  linted: 3wj6cp
  text: 目标通常是节点，但如果云网络能路由 Pod 的地址，Pod 也可以作为目标。
quiz.targets.explanations.both:
  source: juv9gz
  linted: 9qupe2
  text: 只要云网络能访问 Pod，以 Pod 为目标就能省掉节点端口和多出的那一跳。
quiz.targets.explanations.services:
  source: fimsbs
  linted: 0m9e26
  text: ClusterIP 只存在于节点的规则中，云网络没有通往它的路由。
quiz.unhealthy-targets.stem:
  source: b70w2q
  linted: shwecx
  text: 某个 Service 使用 `Local` 策略，有两个就绪的 Pod。十个节点都是 `Ready`，负载均衡器却报告其中八个不健康。需要修什么？
quiz.unhealthy-targets.options.proxy:
  source: 8uthmz
  linted: aeh7k9
  text: 这些节点上的 kube-proxy
quiz.unhealthy-targets.options.nothing:
  source: rr6an2
  linted: bcg810
  text: 不用修，本该如此
quiz.unhealthy-targets.options.probe:
  source: buksk5
  linted: avffvd
  text: 就绪探针
quiz.unhealthy-targets.explanations.proxy:
  source: gm2oxx
  linted: jpk8pb
  text: kube-proxy 如实报告这些节点上没有该 Service 的 Pod，这正是它的职责。
quiz.unhealthy-targets.explanations.nothing:
  source: sec0n5
  linted: 5we6qm
  text: 没有 Pod 的节点会丢弃连接，所以有意让健康检查失败。
quiz.unhealthy-targets.explanations.probe:
  source: uku03s
  linted: xwll0b
  text: 两个 Pod 都已就绪，它们所在的两个节点才通过了健康检查。
quiz.proxy-source.stem:
  source: qo0y32
  linted: lp5r93
  text: 你把 Service 改成 `Local` 后，Pod 日志里不再是节点地址，所有客户端却都成了负载均衡器的私有地址。为什么？
quiz.proxy-source.options.proxy:
  source: njybr8
  linted: cr82y1
  text: 负载均衡器是个代理
quiz.proxy-source.options.masquerade:
  source: 7htset
  linted: 7i4n1n
  text: 节点仍在做地址伪装
quiz.proxy-source.options.restart:
  source: 7ioace
  linted: 54x9jm
  text: Pod 需要重启
quiz.proxy-source.explanations.proxy:
  source: 387ecp
  linted: 77x3uo
  text: '`Local` 只能保留到达节点时的源地址。代理得通过请求头或 PROXY 协议传递客户端地址。'
quiz.proxy-source.explanations.masquerade:
  source: voof8e
  linted: 0vq0su
  text: 节点做地址伪装时填的是自己的地址，不会是负载均衡器的。
quiz.proxy-source.explanations.restart:
  source: 1lnfj9
  linted: sxiosa
  text: 这个策略改的是节点上的规则。日志变了，就说明已经生效。
misconceptions.one-change.belief:
  source: 3hso0o
  linted: a3g498
  text: 节点转发外部流量时，只改目的地址。
misconceptions.one-change.truth:
  source: ryd1b5
  linted: wn56it
  text: 在 Cluster 策略下，节点还会伪装源地址，好让回包经它返回。
misconceptions.direct-reply.belief:
  source: kj8qm2
  linted: 0eg4yo
  text: Pod 直接给客户端回包。
misconceptions.direct-reply.truth:
  source: zl3u0j
  linted: ys635h
  text: Pod 回包给所收数据包的源地址，也就是负责转发的节点。
misconceptions.client-is-seen.belief:
  source: eof1ry
  linted: fli4hx
  text: Pod 总能看到客户端的地址。
misconceptions.client-is-seen.truth:
  source: mhftgt
  linted: fbcn1b
  text: 经节点端口访问时，Pod 看到的是节点地址，除非 `externalTrafficPolicy` 是 Local。
misconceptions.even-per-pod.belief:
  source: uc2uga
  linted: gmdp9b
  text: 负载均衡器分给每个 Pod 的流量一样多。
misconceptions.even-per-pod.truth:
  source: z51elu
  linted: azsi3i
  text: 它一般是给每个健康的节点分一样多。在 Local 策略下，同处一个节点的 Pod 各自分到的就少。
misconceptions.every-node-serves.belief:
  source: ia7zpn
  linted: 0aj6rd
  text: 不论什么策略，每个节点都会转发外部流量。
misconceptions.every-node-serves.truth:
  source: 6ew3x6
  linted: g4z2kg
  text: 在 Local 策略下，没有就绪 Pod 的节点会丢弃数据包，也通不过健康检查。
misconceptions.brings-a-balancer.belief:
  source: r8h0te
  linted: 004w1s
  text: LoadBalancer Service 的负载均衡器由 Kubernetes 提供。
misconceptions.brings-a-balancer.truth:
  source: vlw5tf
  linted: juelij
  text: Service 只是提出申请。没有云控制器或附加组件，它就会一直等待。
misconceptions.create-again.belief:
  source: kxe9ld
  linted: x1cmrh
  text: 重建一直在等待的 Service，就能得到地址。
misconceptions.create-again.truth:
  source: bzbqup
  linted: 8xtdtw
  text: 一模一样的 Service 还会因为同样的原因等待。查看它的事件才能找到原因。
misconceptions.status-is-the-cloud.belief:
  source: eg6zlg
  linted: 4wey5t
  text: 往 Service 的状态里写一个地址，就能创建负载均衡器。
misconceptions.status-is-the-cloud.truth:
  source: h5efxw
  linted: mrd0bc
  text: 状态只是报告控制器已经创建了什么。
misconceptions.needs-a-listener.belief:
  source: 00tzvt
  linted: ctpoo4
  text: 节点上有进程在监听节点端口。
misconceptions.needs-a-listener.truth:
  source: 8pml3d
  linted: n7vbau
  text: 数据包由内核规则重定向，所以没有监听套接字。
misconceptions.only-with-a-pod.belief:
  source: rgt06s
  linted: 2bicwc
  text: 只有运行着该 Service 的 Pod 的节点，节点端口才可用。
misconceptions.only-with-a-pod.truth:
  source: wqp71c
  linted: hlegh0
  text: 在默认策略下，每个节点都会把连接转发给就绪的 Pod。
misconceptions.any-port.belief:
  source: txdlrs
  linted: i4pn8e
  text: 任何空闲端口都能用作节点端口。
misconceptions.any-port.truth:
  source: willdn
  linted: dal756
  text: 它必须在集群的节点端口范围内，默认是 30000 到 32767。
misconceptions.public-by-itself.belief:
  source: q85pmo
  linted: 7dcvll
  text: 有了节点端口，应用就开放到公网了。
misconceptions.public-by-itself.truth:
  source: g8hvwu
  linted: 082tmi
  text: 它只是在节点现有的地址上开放一个端口，而这些地址往往是私有的。
