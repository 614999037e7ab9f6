closed-door/task:
  source: qq422l
  linted: k1i5pm
  text: |-
    # 修复从 Ingress 到 Pod 的通路

    用户访问不了一家书店的网站：

    `curl -i --resolve shop.example:80:203.0.113.10 http://shop.example`

    `doors.yaml` 里有一个 Ingress、一个 Service 和一个 NetworkPolicy，各有一处错误。**修复它们，让这个请求返回状态码 200**，并让 Pod `client` 也能访问这个 Service。

    前一处错误会掩盖后一处，所以要从外向内排查。每改一处就点击“**提交配置**”并测试：报错变了，说明请求又往里走了一步。
closed-door/steps.taken:
  source: vlrgny
  linted: vs38jr
  text: |-
    顾客打不开书店的网站。从最外层查起：Ingress `shop` 得先有地址，修改 `doors.yaml` 并点击“**提交配置**”。

    `kubectl get ingress shop`
closed-door/steps.backed:
  source: 005o86
  linted: ua1oq7
  text: |-
    下一跳是 Service `shop`，它连集群内的请求都不响应。先把 Pod `client` 到它的访问调通。

    `kubectl exec client -- wget -qO- -T 2 http://shop`
closed-door/steps.open:
  source: 2b06nt
  linted: yie98g
  text: |-
    `client` 能访问书店了，顾客却还不行。查出是什么拦住了他们，只放行这些请求。

    `curl -i --resolve shop.example:80:203.0.113.10 http://shop.example`
closed-door/checks.taken.title:
  source: pdogah
  linted: 8br63r
  text: Ingress 有地址
closed-door/checks.taken.proves:
  source: 512rm3
  linted: fo1ypc
  text: Ingress 由负责其类的控制器来实现，控制器会把地址写入它的状态。
closed-door/checks.backed.title:
  source: 0jhn6y
  linted: 6m84f0
  text: client 能访问 Service
closed-door/checks.backed.proves:
  source: criplp
  linted: 4ktfy9
  text: 匹配不到 Pod 的选择器是合法的，只是 Service 会因此没有端点。
closed-door/checks.open.title:
  source: 1mcaio
  linted: 44knu0
  text: 用户能访问书店
closed-door/checks.open.proves:
  source: zr7565
  linted: fj6ik7
  text: 用户的请求是从控制器的 Pod 发来的，所以策略必须放行这个 Pod。
closed-door/checks.still-closed.title:
  source: a7lr65
  linted: 7d2vwn
  text: 除 kube-system 外，其他命名空间的 Pod 不论标签和地址是什么，都访问不了 default 中的任何 Pod
closed-door/checks.still-closed.proves:
  source: 3pwrj8
  linted: vics0l
  text: 策略放行了控制器，但没有放行所有 Pod。
closed-door/messages.open/host.expected:
  source: ijgy6i
  linted: el85dz
  text: Ingress shop 的主机名仍是 shop.example
closed-door/messages.open/host.happened:
  source: cjmt1d
  linted: k3z9rp
  text: Ingress `shop` 不再只服务于 `shop.example` 了。
closed-door/messages.open/host.next:
  source: ssy452
  linted: 1kd9gv
  text: 恢复规则中的 `host`。Ingress 的错误在另一个字段。
closed-door/messages.still-closed/any.expected:
  source: j05bzp
  linted: hox99i
  text: 其他命名空间的 Pod 仍被拦截
closed-door/messages.still-closed/any.happened:
  source: i2ptcm
  linted: yfkpk6
  text: 其他命名空间里的某些 Pod 现在能访问 `default` 里的 Pod 了。
closed-door/messages.still-closed/any.next:
  source: 6wkig7
  linted: upabx2
  text: '保留策略的 `podSelector: {}`，用命名空间的标签和 Pod 的标签来放行控制器。'
closed-door/messages.still-closed/unseen.expected:
  source: w6l5wq
  linted: x852r5
  text: 其他命名空间的 Pod 无法访问 shop
closed-door/messages.still-closed/unseen.observed:
  source: awvfdn
  linted: xlfoo2
  text: 新命名空间中的一个 Pod 访问到了它
closed-door/messages.still-closed/unseen.happened:
  source: 5c1wic
  linted: zo9pf6
  text: 新命名空间里的一个 Pod 照抄了 Ingress 控制器的标签，就访问到了书店。
closed-door/messages.still-closed/unseen.next:
  source: icsif1
  linted: 4wkgnl
  text: 在 `kubectl describe networkpolicy only-us` 中查看每个 `From` 匹配哪些命名空间。
closed-door/messages.taken.expected:
  source: ogj6oe
  linted: nbnccg
  text: Ingress shop 的状态中有地址
closed-door/messages.taken.observed:
  source: pjqgcf
  linted: dxdhe7
  text: 没有
closed-door/messages.taken.happened:
  source: izif54
  linted: tmdhyn
  text: Ingress `shop` 没有获得地址。
closed-door/messages.taken.next:
  source: pvypnw
  linted: cmr0ga
  text: 它该由哪个控制器接管？`kubectl get ingressclasses` 会列出集群里有哪些。
closed-door/messages.backed.expected:
  source: u2q1wp
  linted: y1h4fq
  text: client 访问 Service shop 的 ClusterIP，得到 200
closed-door/messages.backed.observed:
  source: mlbwov
  linted: 5xdg0y
  text: 没有响应
closed-door/messages.backed.happened:
  source: gruy17
  linted: uau0p7
  text: '`client` 没有收到 Service `shop` 的响应。'
closed-door/messages.backed.next:
  source: b76qtx
  linted: wu6gp9
  text: 查看 `kubectl describe service shop`。请求有端点可去吗？到了那里会被放行吗？
closed-door/messages.open.expected:
  source: zpslfe
  linted: 8whcf7
  text: 用户访问 shop.example，得到 200
closed-door/messages.open.happened:
  source: be3y95
  linted: ub1hyu
  text: 用户访问 `shop.example`，得到的状态码是 {status}。
closed-door/messages.open.next:
  source: be3fod
  linted: knq4ng
  text: 查看 `kubectl describe ingress shop`：404 表示没有匹配的规则，503 表示后端没有就绪的 Pod。
closed-door/messages.open/dropped.expected:
  source: zpslfe
  linted: 8whcf7
  text: 用户访问 shop.example，得到 200
closed-door/messages.open/dropped.observed:
  source: usccvf
  linted: tjj7hd
  text: 半分钟后返回 502
closed-door/messages.open/dropped.happened:
  source: zzloye
  linted: 45cziw
  text: 用户等了半分钟，最后收到 Ingress 控制器返回的 502。
closed-door/messages.open/dropped.next:
  source: q3mkrl
  linted: k7rzv8
  text: 在 `kubectl get pods -A --show-labels` 中找到控制器。为什么 `client` 连得上书店的 Pod，控制器却连不上？
closed-door/messages.still-closed.expected:
  source: s772nt
  linted: mmz5m0
  text: kube-public 中的 stranger 访问超时
closed-door/messages.still-closed.observed:
  source: p3pj8s
  linted: zfbzsn
  text: 它能访问书店
closed-door/messages.still-closed.happened:
  source: 8u9pwj
  linted: xmilum
  text: '`kube-public` 里的 Pod `stranger` 本该被拦住，却访问到了书店。'
closed-door/messages.still-closed.next:
  source: 0h2z22
  linted: pr8qej
  text: 在 `kubectl describe networkpolicy only-us` 中找出是什么放行了它。
closed-door/story.PacketDropped:
  source: 4ddj0s
  linted: aeqytk
  text: 从 {from} 发往 {to} 的数据包被丢弃，原因：{policies}
closed-door/facts.class:
  source: 877s08
  linted: 25276y
  text: 集群的 IngressClass 名为 `workbook`。
closed-door/facts.labels:
  source: 0ygo7d
  linted: mfugzx
  text: 书店的 Pod 带有标签 `app=shop`。
closed-door/facts.controller:
  source: wwxms4
  linted: 4ffvmp
  text: 顾客的请求来自运行在 `kube-system` 中的 Ingress 控制器。
closed-door/hints.0:
  source: g3ayt8
  linted: i5jzat
  text: 修好一个对象，点击“提交配置”，再执行一次 curl。每修好一处，状态码都会变。
closed-door/hints.1:
  source: f7ft1t
  linted: ayuom9
  text: 检查 Ingress 的类、Service 的选择器，以及策略放行的来源。
closed-door/hints.2:
  source: fkgx95
  linted: 0xsvtn
  text: '使用 `ingressClassName: workbook` 和选择器 `app: shop`。在 `from` 中添加一项，同时写上匹配 `kubernetes.io/metadata.name: kube-system` 的 `namespaceSelector` 和匹配 `app.kubernetes.io/name: ingress-controller` 的 `podSelector`。'
closed-door/simplified.0:
  source: dmkg15
  linted: uyggug
  text: Ingress 控制器是模拟的。真实控制器的错误页面与此不同，而且很多会在连接超时后返回 504。
quiz.cluster-ip.stem:
  source: ly3r4h
  linted: hrxz47
  text: 你的笔记本电脑与节点在同一个网络中，没有配置特殊的路由。用 curl 请求某个 Service 的 ClusterIP，结果会怎样？
quiz.cluster-ip.options.answer:
  source: 60kod5
  linted: jb1soo
  text: 页面正常加载
quiz.cluster-ip.options.silence:
  source: dnyjzj
  linted: 3hmiu2
  text: 连接超时
quiz.cluster-ip.options.refused:
  source: w3a66i
  linted: eo4hzh
  text: 连接被拒绝
quiz.cluster-ip.explanations.answer:
  source: fa4v84
  linted: d0j55h
  text: ClusterIP 只存在于节点的规则中，而你的数据包根本到不了节点。
quiz.cluster-ip.explanations.silence:
  source: jekmw0
  linted: fgak5y
  text: 没有路由通往这个地址，所以数据包有去无回，curl 只能一直等。
quiz.cluster-ip.explanations.refused:
  source: w8eogr
  linted: 70ysn1
  text: 拒绝连接需要目的主机回包，可是没有哪台机器收到这些数据包。
quiz.node-port.stem:
  source: boyg4r
  linted: xamxxi
  text: 节点的地址是 192.168.64.3 和 192.168.64.4。谁能使用 Service 的节点端口？
quiz.node-port.options.office:
  source: ugzmny
  linted: 1cthik
  text: 有路由通往节点的客户端
quiz.node-port.options.everybody:
  source: ke7li0
  linted: q74rr8
  text: 互联网上任何地方的客户端
quiz.node-port.options.nobody:
  source: 9lmo2i
  linted: v2pyqq
  text: 只有集群的 Pod 和节点
quiz.node-port.explanations.office:
  source: eac2bu
  linted: h8aaye
  text: 端口开在节点自己的地址上，所以面向的是节点所在的私有网络。
quiz.node-port.explanations.everybody:
  source: rpsv35
  linted: 6537j0
  text: 这些是私有地址，互联网上的路由器不会向它们转发数据包。
quiz.node-port.explanations.nobody:
  source: hsh1q8
  linted: ovtjt2
  text: 这说的是 ClusterIP。节点端口也接受来自集群外的连接。
quiz.own-protocol.stem:
  source: r7q5it
  linted: pkjq69
  text: 游戏服务器使用自定义的 TCP 协议，你把它放在了 Ingress 后面。玩家连接时会怎样？
quiz.own-protocol.options.works:
  source: q0bzwg
  linted: nf9pom
  text: 游戏正常运行
quiz.own-protocol.options.slow:
  source: hf8oto
  linted: px4wm6
  text: 游戏能运行，但很慢
quiz.own-protocol.options.fails:
  source: i10jqv
  linted: 6flt0v
  text: 连接失败
quiz.own-protocol.explanations.works:
  source: ula0xe
  linted: h6icgq
  text: 代理不会转发任意的字节流，它要的是 HTTP 请求。
quiz.own-protocol.explanations.slow:
  source: cxur5i
  linted: af6xtm
  text: 并没有后备方案。没有 HTTP 请求，代理就无法选择后端。
quiz.own-protocol.explanations.fails:
  source: 40pq73
  linted: dpfdfo
  text: Ingress 只支持 HTTP 和 HTTPS，应改用 LoadBalancer Service 或 TCPRoute。
quiz.no-controller.stem:
  source: su566i
  linted: 8hgcmc
  text: 你创建了一个类为 `nginx` 的 Ingress，但唯一的控制器负责的类是 `workbook`。你会看到什么？
quiz.no-controller.options.refused:
  source: pbjzev
  linted: uu90y3
  text: API 服务器报错
quiz.no-controller.options.no-address:
  source: wne9sz
  linted: lej0g9
  text: 没有地址的 Ingress
quiz.no-controller.options.address:
  source: bu5bbh
  linted: ifpbma
  text: 有地址的 Ingress
quiz.no-controller.explanations.refused:
  source: i3ylte
  linted: 1b33pc
  text: 这个对象是合法的，API 服务器不会检查这个类有没有控制器。
quiz.no-controller.explanations.no-address:
  source: vfe4h3
  linted: s8irpl
  text: 控制器会忽略其他类的 Ingress，所以地址一直是空的。
quiz.no-controller.explanations.address:
  source: tvc5qo
  linted: ly7zig
  text: 地址由实现该 Ingress 的控制器写入，而这个类没有控制器。
quiz.first-policy.stem:
  source: j9omwf
  linted: hou5n0
  text: '命名空间中的第一条 NetworkPolicy 允许带有 `app: other` 标签的 Pod 访问 `shop`。这对其余的 Pod 有什么影响？'
quiz.first-policy.options.closes:
  source: pm8r2g
  linted: xh6ogu
  text: 不能再访问 shop
quiz.first-policy.options.opens:
  source: v1upco
  linted: fvjxsc
  text: 从此可以访问 shop
quiz.first-policy.options.same:
  source: l4ezcz
  linted: zphcgw
  text: 访问情况不变
quiz.first-policy.explanations.closes:
  source: jwuc6o
  linted: unpe6b
  text: '`shop` 一旦被策略选中，就只接受规则放行的连接。'
quiz.first-policy.explanations.opens:
  source: otw28p
  linted: z4v3f5
  text: 它们本来就能访问，因为 Pod 被策略选中之前，所有流量都是放行的。
quiz.first-policy.explanations.same:
  source: 5a9bw8
  linted: z1xx3o
  text: 策略隔离了 `shop`，没有列出的来源现在都会被拦截。
quiz.closed-controller.stem:
  source: myxe5v
  linted: 285wok
  text: '`shop` 在本书的 Ingress 控制器后面正常运行。你添加了一条策略，只放行与网店同一命名空间的 Pod。用户会得到什么状态码？'
quiz.closed-controller.options.404:
  source: uwmdzj
  linted: foz3hw
  text: 404, Not Found
quiz.closed-controller.options.502:
  source: lxlh00
  linted: hgl7xc
  text: 502, Bad Gateway
quiz.closed-controller.explanations.200:
  source: 8xp1ue
  linted: ozsjid
  text: 控制器是从另一个命名空间连接网店的，这个连接现在被策略拦截了。
quiz.closed-controller.explanations.404:
  source: vsf6aa
  linted: g8ba45
  text: Ingress 规则仍然能匹配。失败发生在之后连接 Pod 的时候。
quiz.closed-controller.explanations.502:
  source: la8y0i
  linted: i328ef
  text: 策略丢弃了控制器的数据包，控制器最终只好放弃这个 Pod。换作 nginx，这种超时会报告为 504。
quiz.way-out.stem:
  source: h7a4p9
  linted: jbpzed
  text: 一条类型为 Ingress、没有任何规则的策略选中了 Pod `client`。这个 Pod 调用外部 API，结果会怎样？
quiz.way-out.options.silence:
  source: hc1qfh
  linted: ol5sxn
  text: 请求被拦截
quiz.way-out.options.answer:
  source: 1una7v
  linted: 24kne1
  text: 调用成功
quiz.way-out.options.question-only:
  source: k6beqf
  linted: 570jxg
  text: 响应被拦截
quiz.way-out.explanations.silence:
  source: kt8852
  linted: l534k0
  text: 策略只限制 `policyTypes` 中列出的方向，而 Egress 不在其中。
quiz.way-out.explanations.answer:
  source: f56j5f
  linted: uerf4o
  text: 出站连接不受限制，已放行连接的回包也能进来。
quiz.way-out.explanations.question-only:
  source: 9xt5b9
  linted: n38gkx
  text: 策略针对的是连接。响应所属的连接，是允许 Pod 发起的。
quiz.forward.stem:
  source: 2f3h3u
  linted: no86ze
  text: 执行 `kubectl port-forward deployment/shop 8080:80`，会在集群中创建什么？
quiz.forward.options.service:
  source: 47lxyr
  linted: vydhs9
  text: 一个临时的 Service
quiz.forward.options.nothing:
  source: qgyh17
  linted: u539f6
  text: 不创建新对象
quiz.forward.options.port:
  source: wwuzd8
  linted: y6xt0p
  text: 每个节点上的一个端口
quiz.forward.explanations.service:
  source: 39nh8e
  linted: 8ewepo
  text: 它经 API 服务器和 kubelet 建立通往某个 Pod 的隧道，所以不需要 Service。
quiz.forward.explanations.nothing:
  source: jv30la
  linted: cpmwb4
  text: 隧道只在命令运行期间存在，端口开在你的机器上。
quiz.forward.explanations.port:
  source: u9wu4d
  linted: k7bf9j
  text: 监听的端口在你自己的机器上，不会分配节点端口。
quiz.tls.stem:
  source: uqzyqd
  linted: 366w2e
  text: 用户经 Ingress 访问 `https://shop.example`，但应用只提供明文 HTTP。证书是谁出示的？
quiz.tls.options.controller:
  source: vklbjm
  linted: 891wu2
  text: Ingress 控制器
quiz.tls.options.app:
  source: 3jw6cu
  linted: 5djj42
  text: 应用的容器
quiz.tls.options.api-server:
  source: pyusat
  linted: r1oxud
  text: API 服务器
quiz.tls.explanations.controller:
  source: h20imc
  linted: v6n43k
  text: 它从 Ingress 指定的 Secret 中加载证书，终止 TLS，再以明文 HTTP 转发。
quiz.tls.explanations.app:
  source: hi1v8t
  linted: gj31un
  text: 应用收到的请求已经解密，所以它不需要证书。
quiz.tls.explanations.api-server:
  source: 34jce3
  linted: 00glzw
  text: 它的证书是给 Kubernetes API 的客户端用的，用户的请求不经过它。
quiz.published.stem:
  source: izw6pv
  linted: 7kyizd
  text: ExternalDNS 把某个 Service 的 ClusterIP 发布到了你的公网 DNS 区域。用户在家打开这个域名，结果会怎样？
quiz.published.options.opens:
  source: uu0ou7
  linted: yzi7ib
  text: 能解析，页面正常加载
quiz.published.options.refuses:
  source: 8zlaiy
  linted: uwcx66
  text: 解析不出地址
quiz.published.options.useless:
  source: v8jrew
  linted: aucnet
  text: 能解析，但连接失败
quiz.published.explanations.opens:
  source: b125w0
  linted: 436g4z
  text: DNS 记录不会创建路由，从互联网访问不到 ClusterIP。
quiz.published.explanations.refuses:
  source: 672q2s
  linted: 6vw6ed
  text: 不论客户端能否访问记录中的地址，DNS 服务器都会返回这条记录。
quiz.published.explanations.useless:
  source: 71l3h6
  linted: 5p3q5r
  text: 这个地址只在集群内有效，应改为发布负载均衡器的地址。
misconceptions.cluster-ip-is-routed.belief:
  source: wyfd92
  linted: tw2zu5
  text: 与节点同一网络的机器可以使用 ClusterIP。
misconceptions.cluster-ip-is-routed.truth:
  source: vpemti
  linted: 0zcrc8
  text: ClusterIP 只存在于节点的规则中，其他机器通常没有通往它的路由。
misconceptions.node-port-is-public.belief:
  source: wdgl3n
  linted: odp4br
  text: 用 NodePort Service 就能把应用开放到公网。
misconceptions.node-port-is-public.truth:
  source: v88y8x
  linted: at3hqw
  text: 它只是在节点的地址上开放一个端口，而这些地址往往是私有的。
misconceptions.ingress-for-everything.belief:
  source: 1lk2i7
  linted: 8m26se
  text: Ingress 能承载任何协议。
misconceptions.ingress-for-everything.truth:
  source: 4lhe0g
  linted: bstwv9
  text: 它承载的是 HTTP 和 HTTPS。其他协议需要 LoadBalancer 或 NodePort 类型的 Service，或者 TCPRoute、UDPRoute。
misconceptions.ingress-without-controller.belief:
  source: ewx5gx
  linted: 1lpggw
  text: Ingress 对象一创建就能生效。
misconceptions.ingress-without-controller.truth:
  source: mt1pzs
  linted: 0nfqjf
  text: 必须有负责该类的控制器来实现它。
misconceptions.policy-opens-doors.belief:
  source: yu1vp2
  linted: 367x6x
  text: Pod 之间要先有 NetworkPolicy 才能通信。
misconceptions.policy-opens-doors.truth:
  source: kri0eo
  linted: t16r1l
  text: 默认放行所有流量。Pod 一旦有了第一条策略，其中没有列出的流量就都会被拦截。
misconceptions.controller-is-above-policies.belief:
  source: hsl63t
  linted: gsw9to
  text: NetworkPolicy 不影响经 Ingress 进来的请求。
misconceptions.controller-is-above-policies.truth:
  source: riblgd
  linted: qzoetq
  text: 这些请求是从控制器的 Pod 发来的，策略必须放行这些 Pod。
misconceptions.policy-closes-both-ways.belief:
  source: snjj54
  linted: z4j52y
  text: 没有规则的策略会拦截两个方向的流量。
misconceptions.policy-closes-both-ways.truth:
  source: zoqhmh
  linted: m5to4u
  text: 它只限制 `policyTypes` 中列出的方向。如果只有 Ingress，出站连接照样可用。
misconceptions.every-look-needs-a-service.belief:
  source: m6olyy
  linted: pl1cou
  text: 想在自己的机器上打开 Pod 的页面，必须有 NodePort Service。
misconceptions.every-look-needs-a-service.truth:
  source: b0renm
  linted: c43etl
  text: '`kubectl port-forward` 经 API 服务器建立隧道，不用创建对象。'
misconceptions.app-holds-the-certificate.belief:
  source: imwxjr
  linted: tijosu
  text: 要提供 HTTPS，应用自己必须持有证书。
misconceptions.app-holds-the-certificate.truth:
  source: cfp1sm
  linted: mh93oj
  text: Ingress 控制器可以用 Secret 中的证书终止 TLS，再以明文 HTTP 转发。
