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
five-doors/task:
  source: 0icq2i
  linted: ejg9dp
  text: |-
    # 用五种方式暴露同一个应用

    你的机器位于办公室，与节点在同一个私有网络里。负载均衡器都使用公网地址，Ingress 控制器的也不例外。

    **预测每个入口可供哪些客户端访问**。然后在终端中创建以下对象，把 Deployment `shop` 暴露在 80 端口上：

    1. 名为 `inside` 的 ClusterIP Service。
    2. 名为 `nodes` 的 NodePort Service。
    3. 名为 `balancer` 的 LoadBalancer Service。
    4. 名为 `names` 的 Ingress，类为 `workbook`，把发往 `shop.example` 的所有请求转给 `inside`。

    第五个入口是在你的机器上执行 `kubectl port-forward deployment/shop 8080:80`，这一个只需预测。
five-doors/predictions.reach.ask:
  source: wlnkkv
  linted: ct3483
  text: 哪些客户端能通过以下入口访问网店？
five-doors/predictions.reach.options.cluster-ip:
  source: slhyvd
  linted: k80gja
  text: inside 的 ClusterIP
five-doors/predictions.reach.options.node-port:
  source: 7ak7ej
  linted: b5z9ss
  text: nodes 在 192.168.64.3 上的节点端口
five-doors/predictions.reach.options.balancer:
  source: npzprd
  linted: 16vtg4
  text: 负载均衡器的公网地址
five-doors/predictions.reach.options.ingress:
  source: fyt01u
  linted: liz86d
  text: shop.example，经 Ingress
five-doors/predictions.reach.options.forward:
  source: n9o36t
  linted: 9qzgct
  text: localhost:8080，经端口转发
five-doors/predictions.reach.options.pod:
  source: 0aou21
  linted: b6by3g
  text: Pod
five-doors/predictions.reach.options.node:
  source: 4yi6m4
  linted: d52mpt
  text: 节点
five-doors/predictions.reach.options.office:
  source: zvod7z
  linted: 8isu4n
  text: 办公室里的你
five-doors/predictions.reach.options.internet:
  source: l9v9vn
  linted: zz34v0
  text: 互联网用户
five-doors/checks.reach.title:
  source: 019eeb
  linted: s6cyse
  text: 每个入口谁能访问
five-doors/checks.reach.proves:
  source: 5kzun0
  linted: 0qosjs
  text: 客户端必须有通往入口地址的路由，才能使用这个入口。
five-doors/checks.cluster-ip.title:
  source: g7qltv
  linted: 7vstn2
  text: Pod 能访问 inside
five-doors/checks.cluster-ip.proves:
  source: 4vcqj9
  linted: usu75h
  text: ClusterIP 供集群内的客户端使用。
five-doors/checks.node-port.title:
  source: n73cc0
  linted: cwjy4w
  text: 你能访问节点端口
five-doors/checks.node-port.proves:
  source: z005qk
  linted: mp2emf
  text: 不论有没有 Pod，每个节点都转发同一个端口。
five-doors/checks.balancer.title:
  source: vdxxxp
  linted: 6veihc
  text: 互联网用户能访问负载均衡器
five-doors/checks.balancer.proves:
  source: xx5ywl
  linted: nce3eq
  text: 云厂商给这个 Service 分配了公网地址。
five-doors/checks.ingress.title:
  source: iqns6b
  linted: yuxb1k
  text: 互联网用户能访问 shop.example
five-doors/checks.ingress.proves:
  source: v3pjdf
  linted: 0jzxya
  text: 控制器会读取每个请求的主机名，所以多个网站可以共用它的地址。
five-doors/messages.ingress/backend.expected:
  source: h23b4e
  linted: n4ft34
  text: Ingress 把请求转给 inside
five-doors/messages.ingress/backend.next:
  source: s3cb4y
  linted: 1dc44i
  text: 把规则的后端改为 Service `inside`。
five-doors/messages.ingress/host.expected:
  source: k86gtu
  linted: e5k828
  text: 存在名为 names 的 Ingress，其中有 shop.example 的规则
five-doors/messages.ingress/host.next:
  source: wim6jc
  linted: llu69u
  text: 不写主机名的规则会匹配所有域名。用 `kubectl get ingress` 检查名称和主机名。
five-doors/messages.ingress/paths.expected:
  source: xsntt0
  linted: 4khe8k
  text: shop.example 的所有路径都能到达网店
five-doors/messages.ingress/paths.observed:
  source: vhs8fc
  linted: s8xtyp
  text: 访问 /any/page 时，控制器返回 {found}
five-doors/messages.ingress/paths.next:
  source: k1qkqv
  linted: lb7jgc
  text: 用 `kubectl get ingress names -o yaml` 查看路径及其类型，看它们能否匹配 `/any/page`。
five-doors/messages.selector.expected:
  source: eq8xsi
  linted: iui6fr
  text: 'Service 用 `app: shop` 选择网店的 Pod'
five-doors/messages.selector.next:
  source: hz985g
  linted: mujwqs
  text: 用 `kubectl expose deployment shop` 创建 Service，它会复制 Deployment 的选择器。
five-doors/messages.restricted.expected:
  source: nthj75
  linted: 1fwjz8
  text: 任何互联网用户都能访问负载均衡器
five-doors/messages.restricted.next:
  source: r6soc8
  linted: zpuany
  text: 从 Service 中去掉 `loadBalancerSourceRanges`。
five-doors/messages.port.expected:
  source: 0t0eh9
  linted: wt0qzf
  text: Service 使用 80 端口
five-doors/messages.port.next:
  source: ebcjso
  linted: cnjth9
  text: 创建 Service 时加上 `--port=80`。
five-doors/messages.type.expected:
  source: 2uutap
  linted: ekmo2p
  text: Service 是任务要求的类型
five-doors/messages.type.next:
  source: o2xbhi
  linted: aij18x
  text: 把 `kubectl get services` 的 TYPE 列与任务对比。
five-doors/messages.reach.expected:
  source: 5gipra
  linted: ic72zq
  text: “{column}”能否访问“{row}”：{expected}
five-doors/messages.reach.next:
  source: cbt1t6
  linted: 5wpzx6
  text: 想想这个入口用的是什么地址，谁有通往它的路由。可以用 curl 测试：在你的机器上直接执行，或者通过 `kubectl exec client`、`ssh worker-2` 执行。
five-doors/messages.reach/cluster-ip.expected:
  source: ocvg81
  linted: yusd3g
  text: 办公室没有通往 ClusterIP 的路由
five-doors/messages.reach/cluster-ip.observed:
  source: shxitv
  linted: g6zop8
  text: 你的答案：是
five-doors/messages.reach/cluster-ip.next:
  source: tcq3gk
  linted: nni93j
  text: ClusterIP 只存在于节点的规则中，你的机器上没有这些规则。用 `curl -m 2` 试试。
five-doors/messages.reach/node-port.expected:
  source: 60k5fz
  linted: 760lol
  text: 互联网没有通往 192.168.64.3 的路由
five-doors/messages.reach/node-port.observed:
  source: shxitv
  linted: g6zop8
  text: 你的答案：是
five-doors/messages.reach/node-port.next:
  source: zxpzqw
  linted: ckn76k
  text: 节点端口用的是节点自己的地址，而 192.168.0.0/16 是私有网段。想想谁能路由到那里。
five-doors/messages.cluster-ip.expected:
  source: wt9r5d
  linted: r2k22q
  text: Pod 访问 inside 的 ClusterIP，得到 200
five-doors/messages.cluster-ip.next:
  source: q5bqcp
  linted: sf6zwh
  text: 执行 `kubectl describe service inside`，确认它存在并且有端点。
five-doors/messages.node-port.expected:
  source: ep9kip
  linted: zpizwj
  text: 你访问 nodes 的节点端口，得到 200
five-doors/messages.node-port.next:
  source: khn4tk
  linted: yrrtcm
  text: 执行 `kubectl get service nodes`，查看它的类型和 `PORT(S)`。
five-doors/messages.balancer.expected:
  source: ywvu6d
  linted: 5pj8wq
  text: 访问负载均衡器的公网地址，得到 200
five-doors/messages.balancer.next:
  source: 8fkxd5
  linted: 622a4v
  text: Service `balancer` 不存在，或者没有可用的外部地址。用 `kubectl get service balancer` 检查它的类型。
five-doors/messages.ingress.expected:
  source: uer516
  linted: 5jv59y
  text: 经 203.0.113.10 访问 shop.example，得到 200
five-doors/messages.ingress.next:
  source: v6o2am
  linted: 7ht5qo
  text: 没有能匹配这个请求的有效规则。用 `kubectl describe ingress names` 检查类、主机名、路径和后端。
five-doors/phrases.hash-selector:
  source: d3kazt
  linted: 5fjm0x
  text: 选择器含有 pod-template-hash，它会在滚动更新时变化
five-doors/hints.0:
  source: r9ru64
  linted: frt8az
  text: 对每个入口，先确定它的地址，再看谁有通往这个地址的路由。
five-doors/hints.1:
  source: w9aq28
  linted: dxyc4w
  text: ClusterIP 只存在于节点上，节点地址是私有的。公网地址所有客户端都能用。转发的端口只在你的机器上。
five-doors/hints.2:
  source: ln91l0
  linted: x2zlrt
  text: 使用类似这样的命令：`kubectl expose deployment shop --name=nodes --port=80 --type=NodePort` 和 `kubectl create ingress names --class=workbook --rule='shop.example/*=inside:80'`。
five-doors/simplified.0:
  source: 8g0rz6
  linted: wqec8e
  text: 互联网用户是用你的机器模拟的，只是不能访问私有地址。
name-it/task:
  source: b9af5s
  linted: tlx74v
  text: |-
    # 让公网域名真正可用

    你是一位在家上网的用户。云上的集群运行着 `pay`、`play` 和 `shop`，它们各用一种不同类型的 Service。ExternalDNS 为三者都发布了域名，内部的 Service 也不例外。

    **预测**每个域名会解析成什么，以及你能否打开。然后验证：

    [[1]]

    修改 `services.yaml` 并点击“**提交配置**”，做到**在家访问 `http://pay.example` 就能到达 `pay`**。
name-it/predictions.names.ask:
  source: vvgffk
  linted: siopdd
  text: 每个域名解析成什么？在家能访问吗？
name-it/predictions.names.options.record:
  source: oxqoo6
  linted: w69u74
  text: 公网 DNS 里是什么？
name-it/predictions.names.options.none:
  source: iqh9ii
  linted: gxrpa3
  text: 没有记录
name-it/predictions.names.options.cluster-ip:
  source: ddir7u
  linted: jty4b9
  text: ClusterIP
name-it/predictions.names.options.node:
  source: neu46g
  linted: bdhkq0
  text: 节点的私有地址
name-it/predictions.names.options.public:
  source: szgmxx
  linted: 1oxu97
  text: 公网地址
name-it/predictions.names.options.opens:
  source: kaqu4l
  linted: d3j58n
  text: 在家能访问吗？
name-it/checks.record.title:
  source: j883i3
  linted: gxox8f
  text: DNS 记录
name-it/checks.record.proves:
  source: t2t6ip
  linted: 9ck8cv
  text: Service 有什么地址，ExternalDNS 就发布什么地址，哪怕是私有地址。
name-it/checks.opens.title:
  source: atirlo
  linted: 4338rw
  text: 在家能否访问
name-it/checks.opens.proves:
  source: rqcfo4
  linted: xfo807
  text: DNS 记录只提供地址，不提供通往它的路由。
name-it/checks.pay.title:
  source: q763cq
  linted: aw4j30
  text: 用户能访问 pay
name-it/checks.pay.proves:
  source: f6hnpp
  linted: uubw6e
  text: 公网域名只有指向可达的地址才有用。
name-it/checks.shop.title:
  source: 25mbeb
  linted: nzagyl
  text: 用户仍能通过 shop.example 访问 shop
name-it/checks.shop.proves:
  source: k7m65a
  linted: yar69t
  text: 原本正常的 Service 未受影响。
name-it/checks.play.title:
  source: f35u2i
  linted: iq94nn
  text: play 仍在节点端口 30080 上响应
name-it/checks.play.proves:
  source: kw8vny
  linted: uqvd6s
  text: 节点所在网络中的客户端仍能使用节点端口。
name-it/messages.record.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
name-it/messages.record.next:
  source: 9xa30o
  linted: 0lk3bq
  text: 用 `kubectl exec client -- nslookup pay.example 198.51.100.53` 查询公网 DNS 服务器，把结果与 Service 和节点的地址对比。
name-it/messages.opens.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
name-it/messages.opens.next:
  source: 32fndp
  linted: iphyii
  text: 在本实验中，你的终端位于集群网络之外。用 `curl -m 2` 测试这个域名。
name-it/messages.opens/a-name-is-a-door.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
name-it/messages.opens/a-name-is-a-door.next:
  source: 1bfycd
  linted: ihdder
  text: 域名能解析，不代表你就有路由。看看它的地址是否属于 10.0.0.0/8 或 192.168.0.0/16 这样的私有地址块。
name-it/messages.pay.expected:
  source: y0djp7
  linted: 5fdqhe
  text: http://pay.example 返回 pay 的页面
name-it/messages.pay.observed:
  source: fmo46b
  linted: yq08ig
  text: 没有响应，域名解析结果：{found}
name-it/messages.pay.next:
  source: 4ucgdg
  linted: q4t4lf
  text: 在 `kubectl get services` 中找到这个地址，再把 `pay` 与在家能访问的 `shop` 对比。
name-it/messages.pay/other.expected:
  source: 4i6hgd
  linted: kokp4q
  text: 返回 pay 的页面
name-it/messages.pay/other.observed:
  source: aonpip
  linted: r1xvi4
  text: 返回了 {found} 的页面
name-it/messages.pay/other.next:
  source: k2tlsn
  linted: 2vitxr
  text: 这个域名现在指向了另一个应用。恢复原来的域名和选择器，并让 `pay` 有自己的公网地址。
name-it/messages.play.expected:
  source: 1q3j85
  linted: 11g14c
  text: 节点的 30080 端口能访问到 play
name-it/messages.play.observed:
  source: tzew6w
  linted: z64u3f
  text: play 没有响应
name-it/messages.play.next:
  source: 4gy7qm
  linted: nw0qjo
  text: '你修改之前它是正常的。恢复 `play` 的 `nodePort: 30080` 和选择器。'
name-it/messages.shop.expected:
  source: na97nm
  linted: wxmbuz
  text: http://shop.example 返回 shop 的页面
name-it/messages.shop.observed:
  source: fmo46b
  linted: yq08ig
  text: 没有响应，域名解析结果：{found}
name-it/messages.shop.next:
  source: 2r02f1
  linted: 0plyad
  text: 你修改之前它是正常的。恢复 Service `shop` 的类型、注解和选择器。
name-it/messages.shop/other.expected:
  source: ta249x
  linted: iiuz5k
  text: 返回 shop 的页面
name-it/messages.shop/other.observed:
  source: aonpip
  linted: r1xvi4
  text: 返回了 {found} 的页面
name-it/messages.shop/other.next:
  source: hwbnsl
  linted: ednutk
  text: 这个域名现在指向了另一个应用。恢复原来的域名和选择器。
name-it/hints.0:
  source: rc2spa
  linted: vk9ynk
  text: 逐个查询域名，再判断得到的是公网地址还是私有地址。
name-it/hints.1:
  source: t3nx1b
  linted: ahtzls
  text: ClusterIP 只存在于节点的规则中，192.168.64.x 只存在于云网络中。把 `pay` 与能正常访问的 `shop` 对比。
name-it/hints.2:
  source: mbt50f
  linted: 1eel04
  text: '各行依次是：ClusterIP、否；节点的私有地址、否；公网地址、是。把 `pay` 改为 `type: LoadBalancer`。'
name-it/simplified.0:
  source: md96gr
  linted: dm67a9
  text: 只有加上 `--publish-internal-services`，ExternalDNS 才会发布 ClusterIP，这里已经加上了。
name-it/simplified.1:
  source: 7w0goh
  linted: aqp87s
  text: 记录会立即变化。真实的解析器会缓存旧记录，直到 TTL 到期。
pick-the-way/task:
  source: z4myv8
  linted: iv7zhl
  text: |-
    # 为六个需求选择入口

    **为每个需求选择一种入口**。它必须让该访问的客户端能访问，又不扩大开放范围。

    你和同事都在办公室，位于节点所在的私有网络中。在这个集群里，所有负载均衡器都使用公网地址，Ingress 控制器的也不例外。

    想动手试试，可以使用 `doors.yaml` 中的 Service 和 Ingress，它们已经部署好了，分别通向两个网店和一个不使用 HTTP 的数据库。如果 `curl -m 1 http://192.168.64.3:30900` 报告“0 bytes received”，说明它其实已经连上了数据库。
pick-the-way/predictions.inside.ask:
  source: v6cd3l
  linted: xwcesg
  text: 受限访问
pick-the-way/predictions.inside.options.worker:
  source: qge6js
  linted: f0yrfx
  text: 只有集群中的 Pod 查询数据库
pick-the-way/predictions.inside.options.look:
  source: dbt8hk
  linted: dsckyi
  text: 只有你查看某一个 Pod，用 10 分钟
pick-the-way/predictions.inside.options.ingress:
  source: w0o9kw
  linted: arojxv
  text: Ingress
pick-the-way/predictions.inside.options.forward:
  source: 2pw6el
  linted: 6l72kb
  text: kubectl port-forward
pick-the-way/predictions.office.ask:
  source: zbf2wo
  linted: 9uwjk6
  text: 整个办公室，但不包括互联网
pick-the-way/predictions.office.options.screen:
  source: 7v4in4
  linted: wgu665
  text: 大厅的屏幕显示食堂菜单
pick-the-way/predictions.office.options.tool:
  source: yid3cg
  linted: k2vv2x
  text: 同事用各自的工具连接数据库
pick-the-way/predictions.office.options.ingress:
  source: w0o9kw
  linted: arojxv
  text: Ingress
pick-the-way/predictions.office.options.forward:
  source: 2pw6el
  linted: 6l72kb
  text: kubectl port-forward
pick-the-way/predictions.outside.ask:
  source: wqy7rm
  linted: 1z0egx
  text: 互联网
pick-the-way/predictions.outside.options.game:
  source: gs7dnw
  linted: crfbdb
  text: 玩家用自定义的 TCP 协议连接游戏服务器
pick-the-way/predictions.outside.options.shops:
  source: mycglq
  linted: 99om4i
  text: 两个网店共用一个公网地址和端口
pick-the-way/predictions.outside.options.ingress:
  source: w0o9kw
  linted: arojxv
  text: Ingress
pick-the-way/predictions.outside.options.forward:
  source: 2pw6el
  linted: 6l72kb
  text: kubectl port-forward
pick-the-way/checks.inside.title:
  source: v6cd3l
  linted: xwcesg
  text: 受限访问
pick-the-way/checks.inside.proves:
  source: bcy4dw
  linted: xl2eez
  text: ClusterIP 供 Pod 使用，端口转发供一个人使用，都不会造成额外的暴露。
pick-the-way/checks.office.title:
  source: da8fc4
  linted: iphpzm
  text: 从办公室访问
pick-the-way/checks.office.proves:
  source: 5l2xia
  linted: t5v14p
  text: 凡是能访问节点的地方，都能访问节点端口。
pick-the-way/checks.outside.title:
  source: 4oquie
  linted: q1a5e4
  text: 从互联网访问
pick-the-way/checks.outside.proves:
  source: fqxrkj
  linted: cbryyr
  text: 四层负载均衡器能承载任何基于 TCP 的协议，Ingress 则按域名区分 HTTP 网站。
pick-the-way/messages.inside.expected:
  source: 6p43hh
  linted: f4ilc1
  text: “{row}”：{expected}
pick-the-way/messages.inside.next:
  source: avfg42
  linted: gjh4rg
  text: 你选的入口放进来的客户端太多或太少，或者承载不了这种协议。看看谁有通往其地址的路由。
pick-the-way/messages.inside/too-much.expected:
  source: wqbcmj
  linted: ko9tmy
  text: 只有你能访问
pick-the-way/messages.inside/too-much.observed:
  source: jcvel6
  linted: 0wi2c9
  text: 选了 NodePort
pick-the-way/messages.inside/too-much.next:
  source: brqxbi
  linted: pqq0ho
  text: 节点端口只要不删除，就一直对整个办公室开放。选择只存在于你机器上的那种方式。
pick-the-way/messages.office.expected:
  source: 6p43hh
  linted: f4ilc1
  text: “{row}”：{expected}
pick-the-way/messages.office.next:
  source: avfg42
  linted: gjh4rg
  text: 你选的入口放进来的客户端太多或太少，或者承载不了这种协议。看看谁有通往其地址的路由。
pick-the-way/messages.office/not-routed.expected:
  source: arvuje
  linted: o2elih
  text: 办公室能访问的地址
pick-the-way/messages.office/not-routed.observed:
  source: 5d2p5x
  linted: j2pxwy
  text: 选了 ClusterIP
pick-the-way/messages.office/not-routed.next:
  source: 3rwkii
  linted: gzufhw
  text: 办公室的机器没有通往 ClusterIP 的路由。用 `kubectl get services` 找一个，再用 `curl -m 1` 试试。
pick-the-way/messages.outside.expected:
  source: 6p43hh
  linted: f4ilc1
  text: “{row}”：{expected}
pick-the-way/messages.outside.next:
  source: avfg42
  linted: gjh4rg
  text: 你选的入口放进来的客户端太多或太少，或者承载不了这种协议。看看谁有通往其地址的路由。
pick-the-way/messages.outside/no-http.expected:
  source: dhf4la
  linted: p8k7xa
  text: 能承载任何 TCP 协议的入口
pick-the-way/messages.outside/no-http.observed:
  source: twdhuv
  linted: 7gqjab
  text: 选了 Ingress
pick-the-way/messages.outside/no-http.next:
  source: eszybj
  linted: mrxhin
  text: Ingress 根据 HTTP 请求的内容转发，而这个游戏不发 HTTP 请求。选择一种四层的方式。
pick-the-way/messages.outside/private.expected:
  source: ns6ur6
  linted: d3h7m8
  text: 互联网能访问的地址
pick-the-way/messages.outside/private.observed:
  source: jcvel6
  linted: 0wi2c9
  text: 选了 NodePort
pick-the-way/messages.outside/private.next:
  source: q1agxr
  linted: ywx0lf
  text: 从 `kubectl get nodes -o wide` 可以看到，这些节点用的是私有地址。选择一种有公网地址的方式。
pick-the-way/hints.0:
  source: 6ljal1
  linted: cqg5sf
  text: 对每个需求，想想谁需要访问，用的是什么协议。
pick-the-way/hints.1:
  source: 4vyi1t
  linted: q0iusd
  text: 节点用的是私有地址，负载均衡器用的是公网地址。只有 Ingress 能区分主机名。
pick-the-way/hints.2:
  source: 9butfj
  linted: ctlbrp
  text: 依次是：ClusterIP、端口转发、两个 NodePort、LoadBalancer 和 Ingress。
pick-the-way/simplified.0:
  source: 4rt4mk
  linted: 2jvynj
  text: 本实验没有涉及 UDP、内部负载均衡器和 Gateway API 的 TCPRoute，算上它们还会有更多选择。
policy-that-connects/task:
  source: u89q0l
  linted: 5oor1j
  text: |-
    # 限制对数据库的访问

    同事写了 `policy.yaml`，想让 `app` 能访问 `db`。可 `app` 本来就能访问，`stranger` 也一样能。

    修改策略并点击“**提交配置**”，做到**只有本命名空间中 `app` 的 Pod 能访问 `db`，而且只能访问 TCP 5432 端口**。用 `kubectl exec deploy/stranger -- nc -v -w 1 db 5432` 测试。

    另有一个集群 `annex`，它的网络插件不支持 NetworkPolicy。再**预测**一下，正确的策略在那里会有什么效果。
policy-that-connects/predictions.elsewhere.ask:
  source: vrtywn
  linted: ef0oid
  text: 在 `annex` 中提交改正后的策略，结果会怎样？
policy-that-connects/predictions.elsewhere.options.refused:
  source: 60w89k
  linted: 84wsoi
  text: API 服务器拒绝这条策略
policy-that-connects/predictions.elsewhere.options.closed:
  source: ehpqrd
  linted: 1z93wl
  text: stranger 在那里同样被拦截
policy-that-connects/predictions.elsewhere.options.still-in:
  source: nwnxih
  linted: 7rglno
  text: stranger 仍能访问 db
policy-that-connects/checks.elsewhere.title:
  source: 4xsdxw
  linted: k6wlci
  text: 策略在第二个集群中的效果
policy-that-connects/checks.elsewhere.proves:
  source: v2f1x5
  linted: io2w22
  text: 只要策略合法，API 服务器就会保存，但真正执行它的只有网络插件。
policy-that-connects/checks.stranger.title:
  source: miuel8
  linted: ns7ijj
  text: stranger 无法访问 db
policy-that-connects/checks.stranger.proves:
  source: 12uam0
  linted: 1ntga5
  text: 被策略选中的 Pod 只接受规则放行的连接。
policy-that-connects/checks.metrics.title:
  source: pg44zr
  linted: 9w0ohy
  text: app 无法访问 db 的其他端口
policy-that-connects/checks.metrics.proves:
  source: fasrsz
  linted: 8o718y
  text: 规则不写 `ports`，就会放行所有端口。
policy-that-connects/checks.app.title:
  source: jhp8d8
  linted: npo48b
  text: app 能访问 db，所有 Pod 替换之后也能
policy-that-connects/checks.app.proves:
  source: u9qf0y
  linted: dgy9e0
  text: 标签选择器同样能匹配替换后的新 Pod。
policy-that-connects/checks.others.title:
  source: t29fa7
  linted: 6uoapq
  text: 所有 Pod 仍能访问 cache
policy-that-connects/checks.others.proves:
  source: sl0k1n
  linted: exgmpq
  text: 没有被任何策略选中的 Pod 会接受所有连接。
policy-that-connects/messages.others/any.expected:
  source: wevlxe
  linted: 4mcnvh
  text: 所有 Pod 都能访问 cache
policy-that-connects/messages.others/any.next:
  source: x0hcx8
  linted: snktz7
  text: 只选中 `db` 的 Pod，免得其他 Pod 被策略隔离。
policy-that-connects/messages.too-wide.expected:
  source: p9838n
  linted: 7is6b1
  text: 只有 app 能访问 db，而且只能访问 TCP 5432 端口
policy-that-connects/messages.too-wide.next:
  source: b68xtg
  linted: w5cf0j
  text: 执行 `kubectl describe networkpolicy`，找找有没有任务中没提到的来源或端口。
policy-that-connects/messages.stranger/unseen.expected:
  source: 64vsqa
  linted: py8ne5
  text: 只有 app 能访问 db
policy-that-connects/messages.stranger/unseen.observed:
  source: 0b03z8
  linted: g2dj96
  text: 命名空间 {namespace} 中带有标签 {labels} 的新 Pod 也访问到了它
policy-that-connects/messages.stranger/unseen.next:
  source: t0a7qu
  linted: 8grcpe
  text: 只选中允许访问的那一个客户端，并限定在本命名空间。如果规则只是排除已知的 Pod，以后新建的 Pod 就都会放行。
policy-that-connects/messages.elsewhere/refused.expected:
  source: 9ghk17
  linted: mhnr6k
  text: stranger 在那里仍能访问 db
policy-that-connects/messages.elsewhere/refused.observed:
  source: ppbf5n
  linted: i2d6mm
  text: 你预测策略会被拒绝
policy-that-connects/messages.elsewhere/refused.next:
  source: 7isq2x
  linted: 1zzpjz
  text: API 服务器并不知道网络插件支持什么。试试 `kubectl apply -f policy.yaml --context kubernetes-admin@annex`。
policy-that-connects/messages.elsewhere/closed.expected:
  source: 9ghk17
  linted: mhnr6k
  text: stranger 在那里仍能访问 db
policy-that-connects/messages.elsewhere/closed.observed:
  source: te45f1
  linted: 9phcal
  text: 你预测它会被拦截
policy-that-connects/messages.elsewhere/closed.next:
  source: di2jxh
  linted: g7ma8a
  text: 只有网络插件才能丢弃数据包。在那个集群中提交策略，再试试 `kubectl exec deploy/stranger --context kubernetes-admin@annex -- nc -v -w 1 db 5432`。
policy-that-connects/messages.stranger.expected:
  source: 2g917s
  linted: o7hrol
  text: stranger 访问 db 的 5432 端口超时
policy-that-connects/messages.stranger.observed:
  source: a1v69o
  linted: 01rli8
  text: 它连上了
policy-that-connects/messages.stranger.next:
  source: ctf404
  linted: uke8ph
  text: 执行 `kubectl describe networkpolicy`，查看每条规则放行了哪些来源。
policy-that-connects/messages.metrics.expected:
  source: qrrlyk
  linted: 0n1hyj
  text: app 访问 db 的 8080 端口超时
policy-that-connects/messages.metrics.observed:
  source: a1v69o
  linted: 01rli8
  text: 它连上了
policy-that-connects/messages.metrics.next:
  source: 05xskx
  linted: gzqi9e
  text: 执行 `kubectl describe networkpolicy`，查看每条规则放行了哪些端口。
policy-that-connects/messages.app.expected:
  source: j2dump
  linted: kbvvhz
  text: app 能访问 db 的 5432 端口
policy-that-connects/messages.app.observed:
  source: tdazb2
  linted: hor7eh
  text: 访问不了
policy-that-connects/messages.app.next:
  source: lsvrrt
  linted: ty6vn3
  text: 没有规则放行这个连接。把你的选择器与 `kubectl get pods --show-labels` 对比，并且要用标签，不要用 IP 地址。
policy-that-connects/messages.others.expected:
  source: 8gw9cv
  linted: o0sq1e
  text: stranger 能访问 cache 的 6379 端口
policy-that-connects/messages.others.observed:
  source: tdazb2
  linted: hor7eh
  text: 访问不了
policy-that-connects/messages.others.next:
  source: l8yj99
  linted: n6cis2
  text: 策略把 `cache` 也选中了。空的 `spec.podSelector` 会匹配所有 Pod，把它缩小到 `db`。
policy-that-connects/story.replaced:
  source: xg0a9u
  linted: btbht3
  text: 替换所有 Pod
policy-that-connects/story.PacketDropped:
  source: 4ddj0s
  linted: aeqytk
  text: 从 {from} 发往 {to} 的数据包被丢弃，原因：{policies}
policy-that-connects/hints.0:
  source: baas33
  linted: d7c66k
  text: 策略要说明两件事：保护哪些 Pod，放行哪些流量。这条策略在两方面都太宽了。
policy-that-connects/hints.1:
  source: lorah3
  linted: 9j4651
  text: 让 `spec.podSelector` 匹配数据库，并在规则中同时写上 `from` 和 `ports`。
policy-that-connects/hints.2:
  source: 1dfnhm
  linted: 9pg2eq
  text: '选中 `app: db`。写一条规则，在 `from` 下写匹配 `app: app` 的 `podSelector`，在 `ports` 下写 `port: 5432`。'
policy-that-connects/simplified.0:
  source: xttekr
  linted: eiysbn
  text: 网络插件是模拟的，它会像 Calico 或 Cilium 那样执行标准的 NetworkPolicy。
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
misconceptions.a-name-is-a-door.belief:
  source: 8ec4ms
  linted: k5dtiu
  text: 只要有公网域名，就能从公网访问。
misconceptions.a-name-is-a-door.truth:
  source: a7i0ev
  linted: 1xz500
  text: 域名只提供地址，客户端还需要有通往它的路由。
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
