broken-path/task:
  source: z1aax4
  linted: vo78vj
  text: |-
    # 修复一条有五处故障的路径

    `worker-1` 上的 Pod `web-1` 和 `worker-2` 上的 Pod `web-2` 都要调用 Service `orders`，它的 nginx Pod 监听 80 端口。经过一夜的维护，两边的调用都失败了：

    [[1]]

    节点上和集群对象中一共有**五处故障**。修复它们，做到**所有带 `app: web` 标签的 Pod，而且只有这些 Pod**，能按名称调用 `orders`，并且对方看到的是它们自己的地址。Service 的地址 10.96.0.44 和端口都要保持不变。
broken-path/steps.name:
  source: h3iba0
  linted: 9liz9e
  text: |-
    一夜维护之后，web Pod 到 Service `orders` 的路径上留下了五处故障。先查域名，`web-1` 连解析都做不到；可以 `ssh` 到节点上排查。

    `kubectl exec web-1 -- curl -m 2 orders`
broken-path/steps.pod:
  source: oji72h
  linted: x5tbn9
  text: |-
    域名能解析了。先不管 Service，直接用 Pod IP，打通 `web-1` 到 Pod `orders` 的 80 端口。

    `kubectl get pods -o wide`
broken-path/steps.service:
  source: qq63u2
  linted: cyz58y
  text: |-
    Pod 网络通了，只剩 Service。继续排查，直到 `web-1` 和 `web-2` 都能收到 `orders` 的响应。

    `kubectl exec web-2 -- curl -m 2 orders`
broken-path/checks.name.title:
  source: uw3366
  linted: qz7w2l
  text: worker-1 上的 Pod 能解析 Service 的名称
broken-path/checks.name.proves:
  source: wuia2l
  linted: n6ocoo
  text: DNS 查询也是数据包，一样可能被防火墙丢弃。
broken-path/checks.pod.title:
  source: uw47ax
  linted: eyezy0
  text: worker-1 上的 Pod 能访问服务端自己的地址
broken-path/checks.pod.proves:
  source: wglige
  linted: 3hlg6o
  text: 连接要能建立，既需要策略放行，也需要两个方向都有路由。
broken-path/checks.service.title:
  source: b068gd
  linted: dxmdmv
  text: Service 在两个节点上都可用，且只对 web Pod 开放
broken-path/checks.service.proves:
  source: 36otel
  linted: vpikcn
  text: Service 是在正常的 Pod 网络之上，再加上端口映射和连接跟踪。
broken-path/checks.tracker.title:
  source: lm53fd
  linted: lsdhws
  text: worker-1 的 Pod 仍然访问不了有意屏蔽的 198.51.100.7
broken-path/checks.tracker.proves:
  source: iothrz
  linted: l0ld23
  text: 只删除那条错误的规则，比清空整条链更安全。
broken-path/messages.name.expected:
  source: pleg1v
  linted: xh7kcn
  text: 在 `worker-1` 上，名称 `orders` 解析为 10.96.0.44
broken-path/messages.name.happened:
  source: 0ksr9t
  linted: f0a5j4
  text: '`worker-1` 上的 Pod 没能把 `orders` 解析为 10.96.0.44。'
broken-path/messages.name.next:
  source: e3hztq
  linted: y6zga4
  text: 分别在 `web-1` 和 `web-2` 里试试 `nslookup orders`。查询离开各自的节点时要经过什么？
broken-path/messages.pod.expected:
  source: xmobul
  linted: nggghq
  text: '`worker-1` 上的 web Pod 能访问服务端的 Pod IP'
broken-path/messages.pod.happened:
  source: xhap3w
  linted: a4lf5r
  text: '`worker-1` 上的 web Pod 连不上 Pod `orders`。'
broken-path/messages.pod.next:
  source: jvef16
  linted: 13bw1r
  text: 从 `web-1` 访问它的 IP 地址。请求被放行了吗？回包回得来吗？
broken-path/messages.pod/range.expected:
  source: ihy0z9
  linted: 5il4c0
  text: '`worker-2` 把 `worker-1` 的整个 Pod CIDR 都路由到该节点'
broken-path/messages.pod/range.happened:
  source: t3i93x
  linted: fpx2th
  text: '`worker-2` 只把 `worker-1` 的部分 Pod CIDR 路由到了该节点。'
broken-path/messages.pod/range.next:
  source: wmkoe5
  linted: 9sg4ku
  text: 以后创建的 Pod 可能分到这个 Pod CIDR 中的任何地址。执行 `ssh worker-2 ip route get 10.244.0.200`，检查下一跳。
broken-path/messages.service.expected:
  source: l0kisy
  linted: h0z35v
  text: '`worker-1` 上的 web Pod 能访问 ClusterIP'
broken-path/messages.service.happened:
  source: vcb025
  linted: ivvcqk
  text: '`worker-1` 上的 web Pod 连不上 10.96.0.44:80。'
broken-path/messages.service.next:
  source: 7olaij
  linted: 3upyuf
  text: 把 `kubectl describe service orders` 里的端点与能直接访问通的目标对比一下。访问策略里没列出的端口，同样会被丢弃。
broken-path/messages.service/same-node.expected:
  source: 3mvrh7
  linted: 1mwkew
  text: '`worker-2` 上的 web Pod 能访问 ClusterIP'
broken-path/messages.service/same-node.happened:
  source: libvxu
  linted: ie7on3
  text: 从 `worker-1` 能访问 Service，从 `worker-2` 却不行。
broken-path/messages.service/same-node.next:
  source: nzgoun
  linted: o67nu0
  text: 从 `web-2` 发起调用，再查看 `ssh worker-2 conntrack -L` 中的条目。这条路径有什么不同？
broken-path/messages.service/source.expected:
  source: ehfz1v
  linted: s9wenu
  text: 按名称发起的调用到达时，源地址仍是客户端自己的地址
broken-path/messages.service/source.happened:
  source: djno8x
  linted: ffxg7e
  text: 发给 `orders` 的请求没有带着客户端自己的地址到达。
broken-path/messages.service/source.next:
  source: cel80y
  linted: 5wlfun
  text: 删除你添加的 NAT 规则，修复被它掩盖的故障。
broken-path/messages.service/only-web.expected:
  source: dxsj7g
  linted: 63sknl
  text: '只放行带有 `app: web` 标签的 Pod'
broken-path/messages.service/only-web.happened:
  source: 6szime
  linted: 9pq7on
  text: '不带 `app: web` 标签的 Pod 也能访问 `orders`。'
broken-path/messages.service/only-web.next:
  source: oq9212
  linted: y8ziui
  text: 执行 `kubectl describe networkpolicy orders`，查看每个 `From` 放行了哪些 Pod。
broken-path/messages.tracker.expected:
  source: y0cven
  linted: 76s96i
  text: 从 `worker-1` 仍然访问不了 198.51.100.7
broken-path/messages.tracker.happened:
  source: ynfx10
  linted: 2aw1rb
  text: '`worker-1` 上的 Pod 现在能向 198.51.100.7 发包了，而它是特意封禁的。'
broken-path/messages.tracker.next:
  source: f6wnks
  linted: lrvcna
  text: 撤销那条命令或重新开始，只删除有错的那条规则。
broken-path/messages.service/no-policy.expected:
  source: dxsj7g
  linted: 63sknl
  text: '只放行带有 `app: web` 标签的 Pod'
broken-path/messages.service/no-policy.observed:
  source: 5eqowi
  linted: ag8zin
  text: 没有 NetworkPolicy
broken-path/messages.service/no-policy.happened:
  source: 1xd7jq
  linted: 41j1xm
  text: 没有了 NetworkPolicy，任何 Pod 都能访问 `orders`。
broken-path/messages.service/no-policy.next:
  source: zm2ngx
  linted: o3v080
  text: '撤销那条命令，或者新建一条策略，只放行带 `app: web` 标签的 Pod。'
broken-path/phrases.leaves:
  source: ganv62
  linted: 7bmjke
  text: web-1 能通过 {protocol} 向它发送数据包
broken-path/phrases.other-route:
  source: 24sb10
  linted: kfkl4v
  text: '{ip} 走的是另一条路由'
broken-path/facts.udp:
  source: rtxrfy
  linted: nn9h1d
  text: '`worker-1` 丢弃了所有本应转发的 UDP 数据包。'
broken-path/facts.policy:
  source: k2bfn0
  linted: c1ru5y
  text: '`orders` 的 NetworkPolicy 放行的是带有标签 `app=website` 的 Pod。'
broken-path/facts.route:
  source: hvil6g
  linted: 16z078
  text: '`worker-2` 经由 192.168.64.30 访问 `worker-1` 的 Pod，但没有节点使用这个地址。'
broken-path/facts.port:
  source: vyij88
  linted: kqeb5f
  text: Service `orders` 把请求转发到端口 8080。
broken-path/facts.bridge:
  source: g3gkkw
  linted: t7lxi2
  text: '`worker-2` 的 `net.bridge.bridge-nf-call-iptables` 是 0，所以经过网桥的数据包会绕过 iptables。'
broken-path/milestones.route.gained:
  source: ltveb0
  linted: h675u1
  text: '`worker-2` 的回包现在能到达 `worker-1` 了。'
broken-path/milestones.policy.gained:
  source: cmzu2j
  linted: 80fj1c
  text: 策略里现在写的是 web Pod 的标签了。
broken-path/hints.0:
  source: 61qed2
  linted: il3vex
  text: 在 `web-1` 中按顺序排查：域名、服务端的 Pod IP、ClusterIP。最后再测试 `web-2`。每次失败，都到“网络”视图中（见 ⋯ 菜单）跟踪。
broken-path/hints.1:
  source: c4hvog
  linted: suuaqd
  text: 查看 `worker-1` 上的 `iptables -S FORWARD`、策略中的标签、`worker-2` 上的 `ip route`、Service 的 `targetPort`，以及 `worker-2` 的网桥设置。
broken-path/hints.2:
  source: b2jcut
  linted: pc1wv9
  text: 删除丢弃 UDP 的规则。把策略中的 `website` 改为 `web`，把 `targetPort` 改为 80。在 `worker-2` 上执行 `ip route replace 10.244.0.0/24 via 192.168.64.3` 和 `sysctl -w net.bridge.bridge-nf-call-iptables=1`。
grand-trace/task:
  source: l2o9k5
  linted: t4d46y
  text: |-
    # 跟踪从浏览器到数据库的请求

    你在家打开 **http://shop.example/**。这个请求涉及：

    - 云负载均衡器，它把数据包原样交给节点。
    - `worker-1` 上的 Ingress 控制器。它的 Service 会保留客户端地址，它自己则直接连接后端 Pod。
    - `worker-2` 上的 Pod `shop`，前面有 Service 和 Ingress。
    - 互联网上的数据库，`shop` 每处理一个请求，都要经云网关查询它。

    **预测各处的源地址和目的地址**，并数一数有几个 TCP 连接。

    要验证答案，可以一边在 `worker-1` 上抓包，一边发出请求。“**事件**”视图（在页面的 ⋯ 菜单中显示集群工具）会列出每一步。

    [[1]]
grand-trace/steps.name:
  source: dh7266
  linted: 6aanxx
  text: 你在家里打开 `http://shop.example/`。跟着请求走一遍：经过云负载均衡器和 Ingress 控制器，到达 Pod `shop`。
grand-trace/steps.in/reaches-first:
  source: dgnuhc
  linted: 5cytxp
  text: 浏览器向 `shop.example` 发出数据包。这个负载均衡器会把数据包原样转给节点。
grand-trace/steps.in/reaches-controller:
  source: t2oexh
  linted: 9agvus
  text: Ingress 控制器运行在 `worker-1` 上，它的 Service 会保留客户端地址。
grand-trace/steps.in/back-at-browser:
  source: kf4ylv
  linted: zc1gyh
  text: 控制器在同一条连接上回复，回包经 `worker-1` 返回。
grand-trace/steps.on:
  source: 8v0rhl
  linted: zlll7r
  text: '`worker-1` 上的控制器直接连接后端 Pod，`shop` 运行在 `worker-2` 上。'
grand-trace/steps.out:
  source: zis7ln
  linted: dpoxs9
  text: '`shop` 从 `worker-2` 出发，经云网关查询互联网上的数据库。'
grand-trace/steps.connections:
  source: 81ed8i
  linted: qyyx72
  text: 打开这个页面，用到了浏览器、负载均衡器、Ingress 控制器、`shop` 和数据库。
grand-trace/predictions.name.ask:
  source: 4c8zvv
  linted: uln46c
  text: 浏览器在公网 DNS 中查询 shop.example，得到的是谁的地址？
grand-trace/predictions.name.options.door:
  source: 0uysvs
  linted: xgus7t
  text: 负载均衡器的地址
grand-trace/predictions.name.options.node:
  source: heb2js
  linted: yw4wfm
  text: 某个节点的地址
grand-trace/predictions.name.options.controller:
  source: zrksh7
  linted: hlvyqf
  text: Ingress 控制器 Pod 的地址
grand-trace/predictions.name.options.service:
  source: 6fydqf
  linted: jqdek7
  text: Service shop 的 ClusterIP
grand-trace/predictions.in.ask:
  source: eryniv
  linted: h29ol9
  text: 从浏览器到 Ingress 控制器
grand-trace/predictions.in.options.source:
  source: af7haa
  linted: vk73ou
  text: 源地址
grand-trace/predictions.in.options.destination:
  source: z06kuo
  linted: 1ywbxo
  text: 目的地址
grand-trace/predictions.in.options.leaves-browser:
  source: buu6pi
  linted: 9h2ehk
  text: 1. 请求离开浏览器
grand-trace/predictions.in.options.reaches-first:
  source: uhcxii
  linted: 8mawm8
  text: 2. 请求从负载均衡器到达 worker-1
grand-trace/predictions.in.options.reaches-controller:
  source: m8uypd
  linted: u63szi
  text: 3. 请求到达 Ingress 控制器
grand-trace/predictions.in.options.back-at-browser:
  source: 5isiqf
  linted: k1cs0s
  text: 4. 回包到达浏览器
grand-trace/predictions.in.options.browser:
  source: jb323r
  linted: lh0qkm
  text: 浏览器
grand-trace/predictions.in.options.controller:
  source: eoxset
  linted: 9twkf6
  text: 控制器
grand-trace/predictions.on.ask:
  source: 1dojv1
  linted: lpzj1j
  text: 从 Ingress 控制器到 shop
grand-trace/predictions.on.options.source:
  source: af7haa
  linted: vk73ou
  text: 源地址
grand-trace/predictions.on.options.destination:
  source: z06kuo
  linted: 1ywbxo
  text: 目的地址
grand-trace/predictions.on.options.leaves-controller:
  source: 3rvgsr
  linted: ayta7h
  text: 5. 请求离开控制器
grand-trace/predictions.on.options.reaches-shop:
  source: zub0qm
  linted: hq4073
  text: 6. 请求到达 shop
grand-trace/predictions.on.options.back-at-controller:
  source: 20xp6b
  linted: a4qr8o
  text: 7. 回包到达控制器
grand-trace/predictions.on.options.browser:
  source: jb323r
  linted: lh0qkm
  text: 浏览器
grand-trace/predictions.on.options.controller:
  source: eoxset
  linted: 9twkf6
  text: 控制器
grand-trace/predictions.on.options.service:
  source: nccfmk
  linted: z88hm8
  text: Service shop
grand-trace/predictions.on.options.shop:
  source: gk4p62
  linted: bmqtpm
  text: shop
grand-trace/predictions.out.ask:
  source: tlbkhq
  linted: y6sdio
  text: 从 shop 到数据库
grand-trace/predictions.out.options.source:
  source: af7haa
  linted: vk73ou
  text: 源地址
grand-trace/predictions.out.options.destination:
  source: z06kuo
  linted: 1ywbxo
  text: 目的地址
grand-trace/predictions.out.options.leaves-shop:
  source: frx278
  linted: aat50w
  text: 8. 查询离开 shop
grand-trace/predictions.out.options.leaves-second:
  source: 1dkot5
  linted: wn620t
  text: 9. 查询离开 worker-2
grand-trace/predictions.out.options.leaves-cloud:
  source: s3jtii
  linted: q5gv53
  text: 10. 查询离开云网络
grand-trace/predictions.out.options.back-at-second:
  source: fae5px
  linted: xdofvu
  text: 11. 回包到达 worker-2
grand-trace/predictions.out.options.back-at-shop:
  source: iokm51
  linted: plx1no
  text: 12. 回包到达 shop
grand-trace/predictions.out.options.controller:
  source: eoxset
  linted: 9twkf6
  text: 控制器
grand-trace/predictions.out.options.shop:
  source: gk4p62
  linted: bmqtpm
  text: shop
grand-trace/predictions.out.options.node:
  source: 8g41nr
  linted: ta30kh
  text: worker-2（私有地址）
grand-trace/predictions.out.options.public:
  source: omw8rg
  linted: 64dbl4
  text: worker-2（公网地址）
grand-trace/predictions.out.options.database:
  source: f6xq22
  linted: rr28k8
  text: 数据库
grand-trace/predictions.connections.ask:
  source: ytbamp
  linted: p1w2os
  text: 打开这一个页面，一共建立了几个 TCP 连接？
grand-trace/checks.name.title:
  source: k0f9h1
  linted: 1utewx
  text: DNS 响应
grand-trace/checks.name.proves:
  source: mxs102
  linted: 15h8zz
  text: 公网域名必须解析为从互联网可达的地址。
grand-trace/checks.in.title:
  source: oxdamh
  linted: hpfip3
  text: 浏览器到控制器
grand-trace/checks.in.proves:
  source: wlpmt3
  linted: aipzmv
  text: 节点改写目的地址，并在回包中还原原来的地址。
grand-trace/checks.on.title:
  source: 5sy6h9
  linted: d8vd9g
  text: 控制器到 shop
grand-trace/checks.on.proves:
  source: fvphif
  linted: vpad2r
  text: 控制器读取 Service 的端点，直接连接 Pod。
grand-trace/checks.out.title:
  source: aix6te
  linted: j439ki
  text: shop 到数据库
grand-trace/checks.out.proves:
  source: 5mmo2z
  linted: 7v9yuu
  text: 源地址转换了两次，回包时两次改动都会还原。
grand-trace/checks.connections.title:
  source: rugft5
  linted: 1zrt7f
  text: 连接数
grand-trace/checks.connections.proves:
  source: 7bq7kk
  linted: 4hn4ec
  text: 客户端的连接到代理为止，代理再自己发起连接。
grand-trace/messages.name.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
grand-trace/messages.name.next:
  source: shpl33
  linted: gm5xuk
  text: 想想这些地址中，哪个从互联网可达。
grand-trace/messages.name/node.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
grand-trace/messages.name/node.next:
  source: shzcem
  linted: 3895no
  text: 节点可能出故障或被替换，所以域名不应指向某个节点。想想是什么把流量分给各节点的。
grand-trace/messages.name/controller.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
grand-trace/messages.name/controller.next:
  source: tqfq4i
  linted: xlnxbz
  text: 从互联网访问不到 Pod 的地址。想想集群前面是什么。
grand-trace/messages.name/service.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
grand-trace/messages.name/service.next:
  source: t43gfh
  linted: pz13n4
  text: ClusterIP 只在集群内有效。想想集群前面是什么。
grand-trace/messages.in.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
grand-trace/messages.in.next:
  source: x0zyig
  linted: 35816v
  text: worker-1 上的规则会改写请求的目的地址，conntrack 再在回包中还原。
grand-trace/messages.in/balancer-rewrites.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
grand-trace/messages.in/balancer-rewrites.next:
  source: 76vgl2
  linted: 0v2u1u
  text: 这个负载均衡器只选节点，不改数据包的地址。地址转换发生在节点上。
grand-trace/messages.in/never-rewritten.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
grand-trace/messages.in/never-rewritten.next:
  source: ve3grt
  linted: prarqz
  text: Pod 只接收发往自己地址的数据包，所以到这一步，目的地址已经改写过了。
grand-trace/messages.in/pod-answers.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
grand-trace/messages.in/pod-answers.next:
  source: jg63tp
  linted: 8tglsp
  text: 浏览器访问的是哪个地址，就只接受哪个地址发来的回包。
grand-trace/messages.on.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
grand-trace/messages.on.next:
  source: y7ojko
  linted: n7qk8k
  text: 这是两个 Pod 之间的连接，不做任何地址转换。
grand-trace/messages.on/through.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
grand-trace/messages.on/through.next:
  source: cakhqk
  linted: e8iopq
  text: 浏览器的连接到控制器就结束了。想想这个连接是哪个进程发起的。
grand-trace/messages.on/to-the-service.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
grand-trace/messages.on/to-the-service.next:
  source: xnojey
  linted: 5w5tny
  text: 这个控制器读取 Service 的端点，不使用 ClusterIP。想想它访问的是哪个地址。
grand-trace/messages.on/from-the-service.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
grand-trace/messages.on/from-the-service.next:
  source: 0cha7m
  linted: dezb5k
  text: 这个连接在两个方向上都不使用 ClusterIP。想想数据包是哪个 Pod 发出的。
grand-trace/messages.out.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
grand-trace/messages.out.next:
  source: ykq4tp
  linted: m9z5ca
  text: 节点先换上自己的私有地址，网关再换成公网地址。回包时这两步都会还原。
grand-trace/messages.out/pod-outside.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
grand-trace/messages.out/pod-outside.next:
  source: oefuzs
  linted: pwtpp5
  text: 集群之外的网络没有通往 Pod 的路由，所以节点已经替换了 Pod 的地址。
grand-trace/messages.out/once.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
grand-trace/messages.out/once.next:
  source: hf18pz
  linted: n715wb
  text: 节点的地址是私有的，所以网关还要再替换一次。
grand-trace/messages.out/directly-back.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
grand-trace/messages.out/directly-back.next:
  source: 2ejuhx
  linted: u4j88p
  text: 网关只还原它自己做的转换。想想请求到达网关时，源地址是什么。
grand-trace/messages.connections.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
grand-trace/messages.connections.next:
  source: zt4hlb
  linted: q9fssi
  text: 从浏览器开始，数一数有几个进程发起了连接。
grand-trace/messages.connections/one.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
grand-trace/messages.connections/one.next:
  source: flw1p3
  linted: kcfn0y
  text: 控制器接受浏览器的连接后，会另外向 shop 发起一个。数据库连接也要算上。
grand-trace/hints.0:
  source: 3apyq2
  linted: gy34j9
  text: 一次只看一条连接。先写下它最初的地址，再依次做每一次转换。
grand-trace/hints.1:
  source: f9svva
  linted: debceo
  text: worker-1 把目的地址改写为控制器。控制器与 shop 之间没有任何改动。发往数据库时，worker-2 和网关各改写一次源地址。
grand-trace/hints.2:
  source: 5rg97g
  linted: 0w6fu2
  text: 2：浏览器到 shop.example。3：浏览器到控制器。4：shop.example 到浏览器。5 和 6：控制器到 shop。7：shop 到控制器。9 和 10：分别是 worker-2 的私有地址、公网地址到数据库。11：数据库到私有地址。12：数据库到 shop。
grand-trace/simplified.0:
  source: rutwvj
  linted: krmj1y
  text: 有些负载均衡器会换上自己的地址。这里的不会，而且回包不经过它。
grand-trace/simplified.1:
  source: ihbl5j
  linted: ivl614
  text: 每个连接只显示最初的几个数据包。
quiz.layer-four.stem:
  source: 3o8csx
  linted: b67roz
  text: 哪些协议属于四层？
quiz.layer-four.options.tcp:
  source: uolw0e
  linted: 6arvv1
  text: 只有 TCP
quiz.layer-four.explanations.all:
  source: heyywb
  linted: 4nl91y
  text: 这些传输协议都在端口之间传送数据，只是 UDP 不保证送达。
quiz.layer-four.explanations.tcp:
  source: logcat
  linted: wuyw6y
  text: UDP 和 SCTP 也是传输协议。比如 DNS 就主要使用 UDP。
quiz.layer-four.explanations.http:
  source: 90h8nr
  linted: 3snm2b
  text: 这些是七层的应用协议，要靠传输协议来承载。
quiz.same-port.stem:
  source: ohb54t
  linted: cf9s2f
  text: NAT 路由器只有一个地址，它后面的两台主机用相同的源端口，访问同一台服务器的同一个端口。除了源地址，第二个连接还有什么会改变？
quiz.same-port.options.nothing:
  source: d9cgt5
  linted: pz5pir
  text: 没有别的变化
quiz.same-port.options.port:
  source: h2z5w5
  linted: 7mslti
  text: 源端口
quiz.same-port.options.address:
  source: 4c38yc
  linted: 7mkwi3
  text: 目的地址
quiz.same-port.explanations.nothing:
  source: c7jvoa
  linted: xmi9vd
  text: 那样的话，两个连接的回包就完全相同，路由器分不清该给哪台主机。
quiz.same-port.explanations.port:
  source: ik439w
  linted: cbs573
  text: 换一个源端口，连接就唯一了，路由器才能把每个回包对应到各自的主机。
quiz.same-port.explanations.address:
  source: 9wxp5z
  linted: kx8g6x
  text: 数据包仍然要到达同一台服务器，所以目的地址不能变。
quiz.other-server.stem:
  source: fh2ovq
  linted: y0kj68
  text: Linux NAT 路由器后面的两台主机用相同的源端口访问不同的服务器。第二个连接的端口通常会怎样？
quiz.other-server.options.another:
  source: pwymwn
  linted: i2zqmx
  text: 被替换
quiz.other-server.options.refused:
  source: 51oafz
  linted: xlplr7
  text: 被拒绝
quiz.other-server.options.kept:
  source: tioqf6
  linted: nyvgj3
  text: 保持不变
quiz.other-server.explanations.another:
  source: s9cyte
  linted: l69agb
  text: 回包来自不同的服务器，并没有冲突需要解决。
quiz.other-server.explanations.refused:
  source: pnps8z
  linted: 8ilab8
  text: 端口不是某台主机独占的，路由器比较的是两个地址和两个端口。
quiz.other-server.explanations.kept:
  source: qfu5rz
  linted: 5hi1vi
  text: 目的地址不同，这就足以区分两个连接了。
quiz.learned.stem:
  source: 0z88jp
  linted: h1gvf3
  text: 网桥上的一台主机发出广播帧，没有收到应答。网桥学到了谁的 MAC 地址？
quiz.learned.options.sender:
  source: 8497gv
  linted: hl8znq
  text: 发送方的
quiz.learned.options.nobody:
  source: l8fxfc
  linted: i6vf4s
  text: 谁的都没学到
quiz.learned.options.receiver:
  source: 9a3qj6
  linted: 9txm2z
  text: 接收方的
quiz.learned.explanations.sender:
  source: jd0ms6
  linted: 4n6kjc
  text: 根据帧的源地址，网桥就知道这台主机接在收到该帧的端口上。
quiz.learned.explanations.nobody:
  source: mc8a4y
  linted: k20w32
  text: 网桥不需要应答，每收到一个帧，它都会学习其源地址。
quiz.learned.explanations.receiver:
  source: 1nbmw6
  linted: x699o6
  text: 主机不发帧，网桥就无法知道它接在哪个端口上。
quiz.on-a-device.stem:
  source: zlowjb
  linted: zqnjn4
  text: 在哪种代理模式下，ClusterIP 会配到节点的某个设备上？
quiz.on-a-device.options.all:
  source: ou0r8l
  linted: 57cylz
  text: 所有模式
quiz.on-a-device.options.iptables:
  source: x2gs4y
  linted: ffsw6k
  text: iptables
quiz.on-a-device.explanations.all:
  source: lw1v3g
  linted: amveoe
  text: 在 iptables 和 nftables 模式下，ClusterIP 只出现在规则里，`ip addr` 中看不到。
quiz.on-a-device.explanations.iptables:
  source: ai2k2c
  linted: d8osah
  text: 在这种模式下，规则在路由之前就替换了 ClusterIP，所以不需要把它配到设备上。
quiz.on-a-device.explanations.ipvs:
  source: dpe2v7
  linted: get1dz
  text: IPVS 只处理发往本节点的数据包，所以 kube-proxy 会把 ClusterIP 配到 kube-ipvs0 上。
quiz.record.stem:
  source: akzl5p
  linted: yyur73
  text: Service `shop` 有一个名为 `http` 的端口。查询 `_http._tcp.shop.default.svc.cluster.local` 的 SRV 记录，会返回什么？
quiz.record.options.port:
  source: okxl1h
  linted: u0217j
  text: 端口和域名
quiz.record.options.nothing:
  source: rf8un6
  linted: 8321lk
  text: 没有任何记录
quiz.record.options.pod:
  source: 4k0sy0
  linted: pgfiyn
  text: 某个 Pod 的 IP 地址
quiz.record.explanations.port:
  source: qpnqgm
  linted: cqb27p
  text: SRV 记录给出服务的端口，以及访问它所用的主机名。
quiz.record.explanations.nothing:
  source: sdpn0e
  linted: fvmgnx
  text: Service 的每个命名端口都有 SRV 记录，而这个端口的名字就是 http。
quiz.record.explanations.pod:
  source: q6aqen
  linted: h9nkqu
  text: 地址保存在 A 和 AAAA 记录中，SRV 记录保存的是端口和域名。
quiz.localhost.stem:
  source: 81j7n3
  linted: z3yjcz
  text: Pod 中的应用连接 `localhost`，数据包走的是哪个设备？
quiz.localhost.options.lo:
  source: 78s6fz
  linted: aw4g9k
  text: lo
quiz.localhost.explanations.eth0:
  source: x4k3c5
  linted: s4kain
  text: 这个设备通往 Pod 之外，而这些数据包不会离开 Pod。
quiz.localhost.explanations.lo:
  source: hkqjem
  linted: efp8w1
  text: 每个网络命名空间都有自己的回环设备，用来传送发给自己的流量。
quiz.localhost.explanations.cni0:
  source: 54v16k
  linted: gpholp
  text: 这是节点的网桥，位于另一个网络命名空间。
quiz.block.stem:
  source: 7mxd7s
  linted: awi8vt
  text: 节点上有一条 192.0.2.0/25 的路由。192.0.2.100 和 192.0.2.200 这两个地址，哪个能匹配它？
quiz.block.options.192.0.2.200 and 192.0.2.100:
  source: l4bv97
  linted: etnqpo
  text: 两个都能
quiz.block.explanations.192.0.2.200:
  source: 26od2i
  linted: adl5tk
  text: 200 的二进制以 1 开头，而这个前缀的第 25 位是 0。
quiz.block.explanations.192.0.2.100:
  source: iyalof
  linted: rw56gq
  text: /25 剩下 7 个主机位，所以最后一个字节的范围是 0 到 127。
quiz.block.explanations.192.0.2.200 and 192.0.2.100:
  source: 6udx07
  linted: 4f6mmn
  text: /24 才能同时包含这两个地址，前缀多一位，地址块就小一半。
quiz.pair.stem:
  source: b9ok34
  linted: ns4zs0
  text: '`left` 和 `right` 是一个 veth pair。删除 `left` 后，`right` 会怎样？'
quiz.pair.options.gone:
  source: obt6hk
  linted: l0twh9
  text: 也一起删除
quiz.pair.options.stays:
  source: tjpi31
  linted: l780j7
  text: 仍然存在，但已断开
quiz.pair.options.refused:
  source: 6pwo2h
  linted: oy8m95
  text: 会阻止这次删除
quiz.pair.explanations.gone:
  source: a4nj5u
  linted: hpuc5g
  text: veth pair 的两端，内核总是一起创建、一起删除。
quiz.pair.explanations.stays:
  source: w4cw28
  linted: waz9q9
  text: veth 设备不能脱离对端而存在，所以内核会把两端都删掉。
quiz.pair.explanations.refused:
  source: j7y9di
  linted: 99iaf6
  text: 任何一端都可以删除，Pod 的接口就是这样清理的。
quiz.full.stem:
  source: gon61m
  linted: akflpw
  text: 某个节点的 conntrack 表被已建立的连接占满了。这时该节点上的 Pod 向 Service 发起新连接，结果会怎样？
quiz.full.options.answered:
  source: zii4el
  linted: 1jg5lk
  text: 顶替最旧的表项
quiz.full.options.refused:
  source: 4t484e
  linted: rm44lu
  text: 立即被拒绝
quiz.full.options.dropped:
  source: 8p59o9
  linted: aq0cv8
  text: 一直等到超时
quiz.full.explanations.answered:
  source: jgtvo2
  linted: um8kop
  text: 内核会保留已建立连接的表项，因为这些连接的地址转换离不开它们。
quiz.full.explanations.refused:
  source: t6t95j
  linted: 1cmvq8
  text: 内核会丢弃数据包并记录一条警告，但不会给客户端发送任何东西。
quiz.full.explanations.dropped:
  source: 3x3ils
  linted: l0w8ob
  text: 内核无法跟踪这个连接，只好丢弃第一个数据包，客户端收不到回包。
quiz.successor.stem:
  source: 3o5ojb
  linted: ihsfge
  text: 一篇旧文章建议 Service 很多的集群使用 IPVS 模式。如今新建这样的集群，应该用哪种模式？
quiz.successor.options.nftables:
  source: ex8312
  linted: mr1t9k
  text: nftables
quiz.successor.options.iptables:
  source: x2gs4y
  linted: ffsw6k
  text: iptables
quiz.successor.explanations.ipvs:
  source: 4ygk0l
  linted: xnjnhs
  text: IPVS 确实快，但 kube-proxy 的这种模式从 1.35 起已弃用。
quiz.successor.explanations.nftables:
  source: 7m1wp3
  linted: l7ka3i
  text: 它查一次映射表就能找到 Service，而且从 1.33 起已经稳定。
quiz.successor.explanations.iptables:
  source: w13k1a
  linted: y8tv7v
  text: 它仍是默认模式，但每增加一个 Service，要查找的规则列表就更长。
quiz.only-cluster-ip.stem:
  source: utoxnx
  linted: ff99u4
  text: 在客户端 Pod 里，域名 `orders` 能解析，它唯一的 Pod 在 `10.244.1.7:8080` 上也有响应，访问 ClusterIP 却立刻被拒绝。下一步检查什么？
quiz.only-cluster-ip.options.routes:
  source: zhwewi
  linted: un0byp
  text: 两个节点之间的路由
quiz.only-cluster-ip.options.service:
  source: be9s8q
  linted: t2yjcq
  text: Service 的端点和端口
quiz.only-cluster-ip.options.dns:
  source: wvv2lz
  linted: sx3n4q
  text: Corefile 里的上游服务器
quiz.only-cluster-ip.explanations.routes:
  source: usk8z7
  linted: jop4bg
  text: 直接访问 Pod 地址时，往返的路由都已经走过了。
quiz.only-cluster-ip.explanations.service:
  source: 62s1f0
  linted: 0oicxu
  text: 到 Pod 的路径是通的。连接被拒绝，多半是没有就绪的端点，或者 `targetPort` 不是 8080。
quiz.only-cluster-ip.explanations.dns:
  source: q857xr
  linted: j25k9i
  text: 域名已经解析成功，而且直接访问地址不需要查询。
quiz.reply-seen.stem:
  source: f5jbke
  linted: pafqrs
  text: |-
    客户端 10.244.0.5 访问超时。下面是在服务端所在节点的 `eth0` 上抓到的包，有删节。哪种故障与之相符？

    ```text
    IP 10.244.0.5.41200 > 10.244.1.7.80: Flags [S]
    IP 10.244.1.7.80 > 10.244.0.5.41200: Flags [S.]
    IP 10.244.0.5.41200 > 10.244.1.7.80: Flags [S]
    ```
quiz.reply-seen.options.back:
  source: x0k6av
  linted: 3sp2wy
  text: 到 10.244.0.0/24 的路由有误
quiz.reply-seen.options.there:
  source: tylqpa
  linted: zrpaue
  text: 到 10.244.1.0/24 的路由有误
quiz.reply-seen.options.port:
  source: f9clml
  linted: rez68z
  text: 没有进程监听 80 端口
quiz.reply-seen.explanations.back:
  source: ji9xph
  linted: 5im82f
  text: 服务端回了包，客户端却还在重发 SYN，说明回包丢在了回程上。
quiz.reply-seen.explanations.there:
  source: mj2q9p
  linted: '2e5405'
  text: 请求已经到达服务端，否则不会有第二行。
quiz.reply-seen.explanations.port:
  source: jwbovv
  linted: vv5dai
  text: 端口没人监听会返回重置报文。`[S.]` 表示服务端接受连接。
quiz.empty-capture.stem:
  source: lr4zgg
  linted: ctusqz
  text: 某个 Pod 访问 ClusterIP 10.96.0.44。服务端在另一个节点上，你在那里抓包，没有找到带这个地址的数据包。这说明什么？
quiz.empty-capture.options.lost:
  source: fwja7h
  linted: scsb9h
  text: 请求丢在了节点之间
quiz.empty-capture.options.rules:
  source: n0go40
  linted: d9wbfk
  text: 客户端节点的规则过时了
quiz.empty-capture.options.nothing:
  source: awl3au
  linted: 7rzje8
  text: 路径正常时也是这样
quiz.empty-capture.explanations.lost:
  source: 39p4pn
  linted: tqks70
  text: 请求就算到了，也不会带着这个地址。要按服务端 Pod 的地址来找。
quiz.empty-capture.explanations.rules:
  source: 68vole
  linted: 39k9n7
  text: 规则正确时，同样会在数据包离开节点前换掉 ClusterIP。
quiz.empty-capture.explanations.nothing:
  source: fw9hdc
  linted: m5zh3n
  text: 客户端所在节点会换掉 ClusterIP，所以要按两个 Pod 的地址来找。
quiz.from-the-node.stem:
  source: vuo46s
  linted: g2vcpo
  text: 其他节点上的 Pod 访问某个 Pod 的地址都会超时。同事在该 Pod 所在的节点上执行 `curl`，同样的地址和端口却有响应。这能排除哪个原因？
quiz.from-the-node.options.firewall:
  source: e8wilw
  linted: 29v3y6
  text: '`FORWARD` 中的规则丢弃了数据包'
quiz.from-the-node.options.listen:
  source: 41c5gl
  linted: k4h0hl
  text: 服务进程卡死了
quiz.from-the-node.options.forwarding:
  source: xj0wp1
  linted: 51082p
  text: IP 转发没有开启
quiz.from-the-node.explanations.firewall:
  source: l36jg8
  linted: 5m32x3
  text: 节点自己发出的数据包走的是 `OUTPUT`，这次测试没有经过那条链。
quiz.from-the-node.explanations.listen:
  source: 30kqtg
  linted: 11sv3v
  text: 服务进程有响应。不过这次测试跳过了节点之间的整段路径，还要从客户端 Pod 再测一次。
quiz.from-the-node.explanations.forwarding:
  source: d0d1tx
  linted: ouw4hg
  text: 节点发送自己的数据包不需要转发，所以测试照样会通过。
quiz.behind-a-proxy.stem:
  source: dec560
  linted: vthq4h
  text: 浏览器收到了 Ingress 控制器返回的错误页 `504 Gateway Timeout`。先测哪一段？
quiz.behind-a-proxy.options.backend:
  source: sp5pgz
  linted: 5izz5g
  text: 从控制器到应用
quiz.behind-a-proxy.options.front:
  source: glboif
  linted: 9gihyd
  text: 从浏览器到负载均衡器
quiz.behind-a-proxy.options.node:
  source: r0dhce
  linted: wpjyja
  text: 从负载均衡器到控制器
quiz.behind-a-proxy.explanations.backend:
  source: qv39fv
  linted: m5h3pf
  text: 错误页是经第一条连接送达的，说明它没问题。代理在第二条连接上没能及时收到响应。
quiz.behind-a-proxy.explanations.front:
  source: r3qbzr
  linted: cr75ch
  text: 请求和错误页都走过这段路径，说明两个方向都是通的。
quiz.behind-a-proxy.explanations.node:
  source: tlog04
  linted: g94bu9
  text: 控制器收到了请求，响应也回来了，说明这一段是通的。
quiz.second-fault.stem:
  source: 67myav
  linted: 8a5h9y
  text: 访问某个 Pod 的地址总是超时。你补上缺失的路由后，变成了立刻报 `Connection refused`。下一步最该做什么？
quiz.second-fault.options.undo:
  source: h6j59c
  linted: 6lt64s
  text: 删掉刚加的路由
quiz.second-fault.options.size:
  source: 4bb7ju
  linted: rdylbr
  text: 调低两个 Pod 的 MTU
quiz.second-fault.options.port:
  source: bppvq3
  linted: bhbapf
  text: 查看服务进程监听在哪里
quiz.second-fault.explanations.undo:
  source: ecpbsy
  linted: 2kflwb
  text: 被拒绝说明有进展：原先丢失的数据包现在有回应了。
quiz.second-fault.explanations.size:
  source: ao2c19
  linted: 8ji5h8
  text: MTU 故障是在连接建立后丢失大包，而这条连接根本没有建立。
quiz.second-fault.explanations.port:
  source: ukjd2u
  linted: ecty58
  text: 现在有回包了，可见第一个故障多半掩盖了第二个，比如端口不对。
misconceptions.addresses-only.belief:
  source: z3h1k0
  linted: te3zmc
  text: NAT 只修改地址。
misconceptions.addresses-only.truth:
  source: y4o4ui
  linted: ynbzyr
  text: 如果两个连接转换后会完全相同，它还会修改端口。
misconceptions.ports-are-used-up.belief:
  source: 9zmyjr
  linted: 7xro3g
  text: NAT 路由器的每个端口只能用于一个连接。
misconceptions.ports-are-used-up.truth:
  source: y8mde4
  linted: 31j9de
  text: 连接由两个地址和两个端口共同确定，所以访问另一台服务器时，端口可以复用。
misconceptions.learns-destinations.belief:
  source: wkcqoj
  linted: jz0bf3
  text: 网桥根据帧的目的地址学习。
misconceptions.learns-destinations.truth:
  source: bydc0c
  linted: mvme7z
  text: 它记录的是每个帧的源 MAC 地址，以及收到该帧的端口。
misconceptions.always-on-a-device.belief:
  source: 3omfey
  linted: fbgnda
  text: ClusterIP 总是配在节点的某个设备上。
misconceptions.always-on-a-device.truth:
  source: 33dwig
  linted: rcepiu
  text: 只有 IPVS 模式是这样。在其他模式下，它只出现在规则里。
misconceptions.dns-is-addresses.belief:
  source: 0cg9qy
  linted: ejne81
  text: DNS 只是把域名映射到地址。
misconceptions.dns-is-addresses.truth:
  source: fu4tif
  linted: j7x7fy
  text: 其他类型的记录还能保存端口、别名、文本，以及地址对应的域名。
misconceptions.everything-uses-eth0.belief:
  source: hef7td
  linted: 0u1y24
  text: 主机的所有流量都经过 eth0。
misconceptions.everything-uses-eth0.truth:
  source: dpm93t
  linted: 87g9va
  text: 主机可以有很多设备，发给自己的流量走的是回环设备 lo。
misconceptions.prefix-ends-at-a-dot.belief:
  source: 6j3zm1
  linted: 5q6xvi
  text: 前缀总在字节边界结束。
misconceptions.prefix-ends-at-a-dot.truth:
  source: 2l6377
  linted: e5p3eh
  text: 前缀可以在任何一位结束，/25 就是 /24 的一半。
misconceptions.end-stays.belief:
  source: ljf8h6
  linted: ks0t2b
  text: 删除 veth pair 的一端，另一端还在。
misconceptions.end-stays.truth:
  source: cmovg1
  linted: 6hrn4x
  text: 内核会把两端一起删除。
misconceptions.table-makes-room.belief:
  source: 9hvrw2
  linted: yz97g7
  text: conntrack 表满了，会丢弃最旧的连接。
misconceptions.table-makes-room.truth:
  source: h3c3mx
  linted: bg2nnd
  text: 已建立连接的表项会保留，内核丢弃的是新连接的数据包。
