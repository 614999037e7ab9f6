choose-a-backend/task:
  source: cpu5ft
  linted: ivglmx
  text: |-
    # 为两个子网选择 Flannel 后端

    这个集群一直使用 Flannel 的 `host-gw` 后端，加入 `worker-3` 之前没出过问题。现在所有节点都是 `Ready`，所有 Pod 都在运行，`pod-3` 却访问不了 `pod-1` 和 `pod-2`。

    通过 `kubectl get nodes -o wide` 和 flanneld 的日志找出原因。然后只修改 `net-conf.json` 中的 `Backend`，让**三个节点上的 Pod 都能互相访问**，并且只在必要的地方使用隧道。

    点击“**提交配置**”还会重启 Flannel。从 `pod-1` 分别 ping `pod-2` 和 `pod-3`，在“网络”视图中（在页面的 ⋯ 菜单中显示集群工具）对比两条路径。
choose-a-backend/steps.reach:
  source: iw0xya
  linted: nkv5ci
  text: |-
    Flannel 一直正常，新加入的 `worker-3` 上的 Pod 却访问不了其他节点。查出这个节点有什么不同，换一个合适的 `Backend`，再点击“**提交配置**”。

    `kubectl get nodes -o wide`
choose-a-backend/steps.direct:
  source: 7io0k7
  linted: w4fxzs
  text: '`worker-1` 和 `worker-2` 明明在同一条链路上，现在也背上了隧道的开销。改成只在必要时才走隧道。'
choose-a-backend/checks.reach.title:
  source: 20kex8
  linted: pm57i4
  text: 三个节点上的 Pod 都能互相访问
choose-a-backend/checks.reach.proves:
  source: otwed9
  linted: 1rwx8y
  text: 路由的下一跳必须在同一条链路上，隧道的对端则可以在任何地方。
choose-a-backend/checks.direct.title:
  source: u3t35e
  linted: kwhbh1
  text: worker-1 和 worker-2 之间的数据包仍然不做封装
choose-a-backend/checks.direct.proves:
  source: l8xhoq
  linted: ajv48q
  text: 同一条链路上的节点不需要隧道。
choose-a-backend/messages.reach/agent.expected:
  source: 501k48
  linted: nupnij
  text: flanneld 正常运行，并以集群 CIDR 作为它的网络
choose-a-backend/messages.reach/agent.happened:
  source: dm1wkf
  linted: jd8l3f
  text: '`flanneld` 没有以集群 CIDR 作为网络正常运行：{found}'
choose-a-backend/messages.reach/agent.next:
  source: 5pa5ip
  linted: lgm971
  text: 修正 `net-conf.json`。它必须是合法的 JSON，后端必须是 Flannel 支持的，`Network` 必须保持原样。
choose-a-backend/messages.reach.expected:
  source: 2cp9dx
  linted: 9gmnp9
  text: 任意两个节点上的 Pod 之间都能收到应答
choose-a-backend/messages.reach.happened:
  source: agltnk
  linted: 2swtpj
  text: 有两个节点上的 Pod 无法互通。
choose-a-backend/messages.reach.next:
  source: qgkqzv
  linted: 1ybhuu
  text: 对比 `kubectl get nodes -o wide` 中的地址，再到 `kubectl -n kube-system logs daemonset/kube-flannel` 里找找报错。哪些节点在同一条链路上？
choose-a-backend/messages.reach/cni.expected:
  source: oa3ycd
  linted: ethtyh
  text: '`cni-conf.json` 保持原样'
choose-a-backend/messages.reach/cni.observed:
  source: tczxf7
  linted: rncec0
  text: 文件已被改动
choose-a-backend/messages.reach/cni.happened:
  source: f8pmu3
  linted: vw7wbk
  text: '`cni-conf.json` 本来没有问题，却被改动了。'
choose-a-backend/messages.reach/cni.next:
  source: 4bgh1z
  linted: nn8z1q
  text: 把它恢复原样，只修改 `net-conf.json` 中的 `Backend`。
choose-a-backend/messages.direct.expected:
  source: mgoctj
  linted: klbnuj
  text: 同一条链路上的节点之间走普通路由
choose-a-backend/messages.direct.happened:
  source: jsb0f9
  linted: gwwzjl
  text: '`worker-1` 和 `worker-2` 之间的数据包不再直接路由了。'
choose-a-backend/messages.direct.next:
  source: setrmv
  linted: 8539sp
  text: 对于同一链路上的节点，`vxlan` 后端提供了 `DirectRouting` 选项。
choose-a-backend/hints.0:
  source: 1s0ktp
  linted: j7wtj6
  text: 对比各节点的地址，哪些节点在同一条链路上？用 `ssh worker-1 ip route` 可以看到 flanneld 成功添加了哪些路由。
choose-a-backend/hints.1:
  source: 85fy37
  linted: 7u17lt
  text: 只有隧道才能到达 `worker-3`。有一种后端可以对部分节点使用隧道，对其余节点使用普通路由。
choose-a-backend/hints.2:
  source: 2vymnb
  linted: zub6ov
  text: '把 `Backend` 设为 `{ "Type": "vxlan", "DirectRouting": true }`。'
large-responses-hang/task:
  source: nbqadz
  linted: 12apkv
  text: |-
    # 小响应正常，大响应卡住

    `client` 和 `files` 的 Pod 运行在不同的节点上。下面第一条命令正常，第二条却会超时：

    [[1]]

    让这些 Pod 以及今后在两个节点上创建的所有 Pod 都能下载成功，并且**吞吐量的损失最小**。问题不在应用及其 Deployment，所以不要改动它们的设置。在节点上，可以用 `sed -i s/OLD/NEW/ FILE` 编辑文件。
large-responses-hang/steps.new-pods:
  source: 7f9cn4
  linted: dbuovc
  text: |-
    `worker-1` 和 `worker-2` 之间，小文件能下载，大文件却会卡住。通过 `ssh` 查明原因，改正两个节点给新 Pod 的配置（可用 `sed -i` 编辑文件）。

    `kubectl exec deployment/client -- wget -qO- -T 2 files/large`
large-responses-hang/steps.download:
  source: mr2k9v
  linted: hsw25p
  text: |-
    新 Pod 已经正常了，但 `client` 和 `files` 是修复之前启动的。给它们也用上新配置。

    `kubectl exec deployment/client -- wget -qO- -T 2 files/large`
large-responses-hang/checks.new-pods.title:
  source: r0rkc6
  linted: 7qlbjf
  text: 两个节点上新建的 Pod 都得到正确的 MTU
large-responses-hang/checks.new-pods.proves:
  source: n7jq62
  linted: s0y076
  text: 每个新 Pod 的接口 MTU 由 CNI 配置决定。
large-responses-hang/checks.download.title:
  source: shcr14
  linted: iqsczr
  text: 客户端能下载大文件
large-responses-hang/checks.download.proves:
  source: zbmzyv
  linted: u622xk
  text: TCP 根据 Pod 接口的 MTU 决定数据包的大小，所以现在数据包能通过隧道了。
large-responses-hang/checks.network.title:
  source: ayvn9i
  linted: 5a65xg
  text: 节点的接口和防火墙规则归另一个团队管理，没有被改动
large-responses-hang/checks.network.proves:
  source: 4juwoi
  linted: fr802q
  text: MTU 设置正确，Pod 就不必依赖 ICMP 错误。
large-responses-hang/messages.new-pods.expected:
  source: 1rico9
  linted: dbdttx
  text: 两个节点上新建的 Pod 都使用隧道的 MTU
large-responses-hang/messages.new-pods.happened:
  source: 2o2y2z
  linted: 646ehj
  text: 新 Pod 的设置与节点之间的路径仍不完全匹配。
large-responses-hang/messages.new-pods.next:
  source: 6m2qgd
  linted: kvil2q
  text: 对比 Pod 内和各节点上的 `ip link`。新 Pod 的设置从哪里来？
large-responses-hang/messages.download/old.expected:
  source: 4itwum
  linted: upmth7
  text: 运行中的 Pod 使用隧道的 MTU
large-responses-hang/messages.download/old.happened:
  source: b1rb97
  linted: 720drx
  text: 有一个应用与隧道不匹配：{found}。
large-responses-hang/messages.download/old.next:
  source: s8xaph
  linted: pg1ust
  text: 执行 `kubectl exec deployment/client -- ip link show eth0`，再对 `files` 执行一次。Pod 的 MTU 是什么时候确定的？
large-responses-hang/messages.download/changed.expected:
  source: wf7736
  linted: dg3x0q
  text: 两个 Deployment 各有一个副本，节点和命令都保持原样
large-responses-hang/messages.download/changed.happened:
  source: in2fzv
  linted: f1hvdf
  text: '`client` 或 `files` 的副本数、节点或命令变了。'
large-responses-hang/messages.download/changed.next:
  source: at69ko
  linted: 8blh7q
  text: 用 `kubectl rollout undo` 或 `kubectl scale` 撤销改动。应用本身没有问题，只需要换上新的 Pod。
large-responses-hang/messages.download.expected:
  source: 09elvq
  linted: od9697
  text: 收到完整的文件
large-responses-hang/messages.download.happened:
  source: iah9mk
  linted: 2fe8p5
  text: 大文件仍然无法完整下载。
large-responses-hang/messages.download.next:
  source: 4lnu22
  linted: v1zi9q
  text: 确认 `files` 的 Pod 正在运行，路由和隧道也都保持原样。
large-responses-hang/messages.network.expected:
  source: xnye70
  linted: 696c2j
  text: eth0 和 vxlan0 的 MTU 与地址保持原样
large-responses-hang/messages.network.happened:
  source: np9xvs
  linted: 9fqqe4
  text: 某个节点的 `eth0` 或 `vxlan0` 的 MTU 或地址变了。
large-responses-hang/messages.network.next:
  source: qxj5l8
  linted: 3g7osp
  text: 把它们恢复原样，只修改 Pod 得到的设置。
large-responses-hang/messages.network/firewall.expected:
  source: w30dha
  linted: 0dmrh9
  text: 防火墙规则保持原样
large-responses-hang/messages.network/firewall.happened:
  source: a2zzcj
  linted: cxw508
  text: 防火墙归另一个团队管理：{found}。
large-responses-hang/messages.network/firewall.next:
  source: i23l8t
  linted: dj0atd
  text: 撤销这条命令或重新开始，改为让 Pod 的数据包能装进隧道。
large-responses-hang/phrases.no-interface:
  source: gqupix
  linted: jsarro
  text: '{pod} 没有 eth0'
large-responses-hang/phrases.mtu:
  source: xi6yl8
  linted: qke7rr
  text: '{pod} 的 MTU 是 {mtu}'
large-responses-hang/phrases.other-addresses:
  source: qsxqv9
  linted: ruk45h
  text: '{node} 上 {device} 的地址变了'
large-responses-hang/phrases.other-rules:
  source: cabbez
  linted: wsv1px
  text: '{node} 的规则变了'
large-responses-hang/milestones.mtu.gained:
  source: ih1hdg
  linted: b4t1sh
  text: '`{name}` 上的 CNI 配置现在与隧道匹配了。'
large-responses-hang/milestones.mtu.open:
  source: yj709l
  linted: w7u5xy
  text: '`{name}` 上的新 Pod 仍然与节点之间的路径不匹配。'
large-responses-hang/milestones.mtu.lost:
  source: qopk8o
  linted: 3rped4
  text: '`{name}` 上的 CNI 配置不再与隧道匹配。'
large-responses-hang/facts.tunnel:
  source: 4vtx1o
  linted: azu5w9
  text: 节点之间的隧道最多只能承载 1350 字节的数据包。
large-responses-hang/hints.0:
  source: is6sgl
  linted: uu8dbv
  text: 把 Pod 里 `eth0` 的 MTU 与节点上 `eth0`、`vxlan0` 的 MTU 比较一下。下载失败后，“网络”视图（见 ⋯ 菜单）会显示大数据包是在哪里被丢弃的。
large-responses-hang/hints.1:
  source: chy9gb
  linted: 3jt29d
  text: 这两个节点之间的链路 MTU 不到 1500，所以常用的 1450 太大了。Pod 的 MTU 来自 `05-overlay.conflist`。
large-responses-hang/hints.2:
  source: rtmqi4
  linted: ieroob
  text: 在两个节点上执行 `sed -i s/1500/1350/ /etc/cni/net.d/05-overlay.conflist`，然后执行 `kubectl rollout restart deployment/client deployment/files`。
one-way/task:
  source: d1z4or
  linted: iem4fa
  text: |-
    # 两次 ping 都没有回应

    `worker-1` 上的 Pod `a` 无论 ping `worker-2` 上的 `b`，还是 `worker-3` 上的 `c`，都收不到应答。后两个节点各有一处故障。

    分别**查明丢的是哪个数据包**：请求还是应答。然后通过 `ssh` **修复这两个节点**，让这些节点上的任意 Pod 都能互相访问。

    地址可以用 `kubectl get pods,nodes -o wide` 查看。用 `kubectl exec a -- ping -c 1 ADDRESS` 测试，并在“网络”视图中（在页面的 ⋯ 菜单中显示集群工具）追踪数据包。
one-way/steps.lost/b:
  source: 95u8v7
  linted: hrm2oj
  text: |-
    `worker-1` 上的 Pod `a` ping `worker-2` 上的 `b`，没有回音。你可以 `ssh` 到节点上排查。

    `kubectl exec a -- ping -c 1 $(kubectl get pod b -o jsonpath='{.status.podIP}')`
one-way/steps.to-b:
  source: mhusot
  linted: aprg0b
  text: |-
    ping 要通，去程和回程缺一不可。通过 `ssh` 修复 `worker-2`，直到 `a` 收到 `b` 的应答。

    `kubectl exec a -- ping -c 1 $(kubectl get pod b -o jsonpath='{.status.podIP}')`
one-way/steps.to-c:
  source: xqildn
  linted: cwei1z
  text: |-
    `c` 也没有应答，但 `worker-3` 的故障不一样。找出来并修复。

    `kubectl exec a -- ping -c 1 $(kubectl get pod c -o jsonpath='{.status.podIP}')`
one-way/steps.lost/c:
  source: 18xrlf
  linted: qe8vhd
  text: 回想一下修复之前的 `worker-3`。
one-way/predictions.lost.ask:
  source: kuyg6e
  linted: g0s2zb
  text: 修复之前，丢的是哪个数据包？
one-way/predictions.lost.options.b:
  source: 4wqupe
  linted: 0t7ata
  text: 从 a ping b
one-way/predictions.lost.options.c:
  source: h5ryq4
  linted: qagw9b
  text: 从 a ping c
one-way/predictions.lost.options.where:
  source: 7d8qrx
  linted: k17r68
  text: 丢失的数据包
one-way/predictions.lost.options.request:
  source: 4l3ix1
  linted: 2wtm8k
  text: 请求
one-way/predictions.lost.options.answer:
  source: y5nnka
  linted: y0jssm
  text: 应答
one-way/checks.lost.title:
  source: qx1ihv
  linted: 6glu49
  text: 丢的是哪个数据包
one-way/checks.lost.proves:
  source: cn5s8g
  linted: qv1uzt
  text: ping 要求两个方向的路径都通，而光凭超时看不出是哪个方向出了问题。
one-way/checks.to-b.title:
  source: pctglw
  linted: l9nv5t
  text: a 能 ping 通 b
one-way/checks.to-b.proves:
  source: e7wcw8
  linted: j099lu
  text: 每个节点都需要有通往其他各节点 Pod CIDR 的路由。
one-way/checks.to-c.title:
  source: gaywqj
  linted: vgh9im
  text: a 能 ping 通 c
one-way/checks.to-c.proves:
  source: yse9it
  linted: 8f2r0x
  text: 只有开启 IP 转发，节点才会转发进出 Pod 的数据包。
one-way/checks.real.title:
  source: 92goc0
  linted: 9smh4q
  text: Pod 看到的是对方的真实地址，没有做地址伪装
one-way/checks.real.proves:
  source: 39eeys
  linted: 587cja
  text: 修复之后，数据包正常路由，地址没有被改写。
one-way/messages.other-pods.expected:
  source: 12har9
  linted: fsao4i
  text: 任意 Pod 都能不经 NAT 访问其他节点上的任意 Pod
one-way/messages.other-pods.happened:
  source: xyklbf
  linted: 8c9a8p
  text: 这次 ping 通了，但其他 Pod 流量还有问题：{found}。
one-way/messages.other-pods.next:
  source: 0wqh6p
  linted: k3onoe
  text: 消除故障本身，要覆盖整个 Pod 网段，而不只是个别地址。
one-way/messages.lost.expected:
  source: ecb23a
  linted: vv0cg9
  text: '{total} 项全部答对'
one-way/messages.lost.observed:
  source: icg67k
  linted: o68g74
  text: 答对 {right} 项；“{row}”一行你选了“{answered}”
one-way/messages.lost.next:
  source: fay6je
  linted: pe1lz6
  text: 检查目标节点。它如何处理请求？又会如何处理回包？
one-way/messages.to-b.expected:
  source: n0ircv
  linted: sjqznq
  text: 收到 b 的应答
one-way/messages.to-b.observed:
  source: nye0kp
  linted: js5dgl
  text: 没有应答
one-way/messages.to-b.happened:
  source: mrwkm9
  linted: 97jr5s
  text: '`a` 收不到 `b` 的应答。'
one-way/messages.to-b.next:
  source: 8bbshb
  linted: ba5w2l
  text: 追踪请求和回包经过 `worker-2` 的过程。该节点把它们分别发往哪里？
one-way/messages.to-c.expected:
  source: jakcm0
  linted: v9v4va
  text: 收到 c 的应答
one-way/messages.to-c.observed:
  source: nye0kp
  linted: js5dgl
  text: 没有应答
one-way/messages.to-c.happened:
  source: dqw8g8
  linted: iffg88
  text: '`a` 收不到 `c` 的应答。'
one-way/messages.to-c.next:
  source: mjnn5g
  linted: gpivmz
  text: ping 一下 `c`，看数据包停在哪里。该节点与 `worker-1` 有什么不同？
one-way/messages.real.expected:
  source: nj8ia7
  linted: vkfpnk
  text: '{pod} 看到的是 a 的地址'
one-way/messages.real.happened:
  source: fa13y8
  linted: v0ccow
  text: '`{pod}` 看到 ping 来自 {seen}，而不是 `a`。'
one-way/messages.real.next:
  source: g9y2ut
  linted: wfug6z
  text: 有规则在改写源地址，这只是掩盖了故障。把它删掉。
one-way/facts.route:
  source: mf0974
  linted: 136zaq
  text: '`worker-2` 没有 10.244.0.0/24 的路由，那是 `worker-1` 的 Pod CIDR。'
one-way/facts.forwarding:
  source: 8dx8fi
  linted: a7jcxt
  text: '`worker-3` 关闭了 IP 转发。'
one-way/hints.0:
  source: 24jix9
  linted: oqeuol
  text: 先追踪从 a 到另一个 Pod 的请求，再追踪应答返回的全过程。
one-way/hints.1:
  source: z3lclf
  linted: tnc7h6
  text: 在每个节点上检查两件事：有没有通往其他各个 Pod CIDR 的路由，以及 net.ipv4.ip_forward 的值。
one-way/hints.2:
  source: 2eotjm
  linted: x9w75l
  text: worker-2 上丢的是应答，执行 `ip route add 10.244.0.0/24 via 192.168.64.3`。worker-3 上丢的是请求，执行 `sysctl -w net.ipv4.ip_forward=1`。
shrink-the-warm-pool/task:
  source: 0k75lj
  linted: ub2x5e
  text: |-
    # 缩小预热地址池

    两个节点运行着 Amazon VPC CNI 插件，所在子网的地址快不够用了。总共只有 11 个 Pod，它们却占着 45 个地址。可以自己看看：

    [[1]]

    配置 `kube-system` 中的 DaemonSet `aws-node`，例如使用 `kubectl set env`。无论节点运行多少个 Pod，都应当保留 **2 个空闲地址**，总共持有**至少 6 个**地址，除此之外不多占。地址池需要几秒钟才能调整到位。
shrink-the-warm-pool/steps.spare:
  source: zp6ceg
  linted: 03am31
  text: |-
    两个节点只运行 11 个 Pod，却占着 45 个 VPC 地址。配置 `kube-system` 里的 DaemonSet `aws-node`，把繁忙的 `worker-1` 的空闲地址减到正好 2 个。

    `ssh worker-1 curl -s localhost:61678/metrics`
shrink-the-warm-pool/steps.minimum:
  source: 500p4v
  linted: 8ai6oi
  text: |-
    `worker-2` 只运行一个 Pod，如果突然来一批新 Pod，就得等地址了。把每个节点持有的地址总数下限设为 6 个。

    `ssh worker-2 curl -s localhost:61678/metrics`
shrink-the-warm-pool/checks.spare.title:
  source: it8lht
  linted: p1tl53
  text: 繁忙的节点保留两个空闲地址
shrink-the-warm-pool/checks.spare.proves:
  source: 0xnz69
  linted: i1s95p
  text: 以地址数设定的目标值，会取代默认的一整个 ENI。
shrink-the-warm-pool/checks.minimum.title:
  source: 9d4tng
  linted: iqgh8z
  text: 清闲的节点保留六个地址，并随 Pod 增多而增加
shrink-the-warm-pool/checks.minimum.proves:
  source: 8lj1ff
  linted: op0r7s
  text: 最小值把已用地址和空闲地址合并计算。
shrink-the-warm-pool/messages.spare.expected:
  source: fo1l0v
  linted: qhxv9n
  text: 地址数比 Pod 数多两个
shrink-the-warm-pool/messages.spare.observed:
  source: qg6vrk
  linted: viyfn8
  text: worker-1 上的 aws-node 报告：{found}
shrink-the-warm-pool/messages.spare.happened:
  source: x1a6x0
  linted: h5s1qi
  text: '`worker-1` 的空闲地址不是正好 2 个。'
shrink-the-warm-pool/messages.spare.next:
  source: br3ze5
  linted: ta9e0y
  text: 使用 `kubectl -n kube-system set env daemonset/aws-node`。`WARM_ENI_TARGET` 按整个网络接口计数，哪个变量按地址计数？
shrink-the-warm-pool/messages.minimum.expected:
  source: ai5hm4
  linted: gnz35u
  text: 清闲的节点上有六个地址
shrink-the-warm-pool/messages.minimum.observed:
  source: gtfcki
  linted: xhkklb
  text: worker-2 上的 aws-node 报告：{found}
shrink-the-warm-pool/messages.minimum.happened:
  source: snihib
  linted: dqgnhw
  text: '`worker-2` 的地址池大小不对。'
shrink-the-warm-pool/messages.minimum.next:
  source: 81r7r2
  linted: wusmle
  text: '`WARM_IP_TARGET` 只算空闲地址，`MINIMUM_IP_TARGET` 则把已用的也算在内。'
shrink-the-warm-pool/messages.minimum/growth.expected:
  source: ao0ipp
  linted: 6s9hl3
  text: 启动更多 Pod 之后，仍有两个空闲地址
shrink-the-warm-pool/messages.minimum/growth.observed:
  source: gtfcki
  linted: xhkklb
  text: worker-2 上的 aws-node 报告：{found}
shrink-the-warm-pool/messages.minimum/growth.happened:
  source: suhkhl
  linted: wg8xgo
  text: 启动更多 Pod 后，`worker-2` 的空闲地址不是恰好 2 个：{found}。
shrink-the-warm-pool/messages.minimum/growth.next:
  source: bi71f7
  linted: gwt7bj
  text: 你设置的哪个变量负责保留空闲地址？
shrink-the-warm-pool/hints.0:
  source: 61e51p
  linted: wqem67
  text: Agent 从环境变量读取目标值。用 `kubectl -n kube-system set env daemonset/aws-node --list` 可以列出这些变量。
shrink-the-warm-pool/hints.1:
  source: 2ln1oa
  linted: x9aimb
  text: 一个变量设定空闲地址的数量，另一个设定总数的下限。两个都要用到。
shrink-the-warm-pool/hints.2:
  source: k1toy2
  linted: gdjlhe
  text: 执行 `kubectl -n kube-system set env daemonset/aws-node WARM_IP_TARGET=2 MINIMUM_IP_TARGET=6`。
shrink-the-warm-pool/simplified.0:
  source: 3xw4tv
  linted: 6kcvu0
  text: 这里的 VPC 是一个 /24 网段，每个节点从其中固定的一段获取地址。释放的地址可以立即复用，而真实的 Agent 会等待 30 秒。
wrong-eni/task:
  source: 1nv0sx
  linted: 1635qz
  text: |-
    # 一个 Pod 访问不了 VPC

    这个集群位于 VPC **192.168.0.0/16** 中，使用 Amazon VPC CNI 插件。自从 `worker-1` 上运行了一个清理脚本，该节点上最新的 Pod `reports` 就 ping 不通 `worker-2` 上的 `db` 了，而 `worker-1` 上的其他 Pod 仍然能通。

    在“网络”视图中（在页面的 ⋯ 菜单中显示集群工具）找出这个 ping 是在哪里被丢弃的。然后修复节点，让 **`reports` 能用自己的地址访问整个 VPC**，包括它所在节点上的 Pod。
wrong-eni/steps.reach:
  source: b2wp24
  linted: u0k81g
  text: |-
    `worker-1` 做过一次清理后，最新的 Pod `reports` 就 ping 不通 `db` 了，同节点的其他 Pod 却没事。通过 `ssh` 查出它少了什么配置，补回来。

    `kubectl exec reports -- ping -c 1 $(kubectl get pod db -o jsonpath='{.status.podIP}')`
wrong-eni/checks.reach.title:
  source: hj2nof
  linted: zxc77v
  text: reports 能用自己的地址访问 db
wrong-eni/checks.reach.proves:
  source: h79nrx
  linted: t3gk6e
  text: 数据包只有从拥有其源地址的 ENI 发出，VPC 才会接受。
wrong-eni/checks.rest.title:
  source: n78wwc
  linted: ev2u29
  text: 其他 Pod 仍然正常，reports 也仍能访问 VPC 之外的 198.51.100.7
wrong-eni/checks.rest.proves:
  source: 8vd53v
  linted: wm8pfz
  text: 离开 VPC 的流量会换上 eth0 的地址，所以也必须从 eth0 发出。
wrong-eni/messages.reach.expected:
  source: oinvme
  linted: n82dtc
  text: 收到 db 的应答
wrong-eni/messages.reach.happened:
  source: tsamri
  linted: ljye8r
  text: '`reports` 收不到 `db` 的应答。'
wrong-eni/messages.reach.next:
  source: bol2bt
  linted: c37zyh
  text: 对比 `worker-1` 如何路由 `reports` 和其他 Pod 的数据包。三个 ENI 按顺序各分配三个 Pod 地址。
wrong-eni/messages.reach/nat.expected:
  source: 0mo7wm
  linted: arvchk
  text: db 看到的是 reports 的地址
wrong-eni/messages.reach/nat.happened:
  source: lidb4y
  linted: kihp5n
  text: '`db` 应答了，但地址在途中被改写了。'
wrong-eni/messages.reach/nat.next:
  source: mqr1o9
  linted: w6k4x5
  text: 删掉地址伪装规则，改用 `ip rule` 选择正确的 ENI。
wrong-eni/messages.reach/vpc.expected:
  source: skywg4
  linted: nd3nzt
  text: reports 能用自己的地址访问 VPC 内的所有地址
wrong-eni/messages.reach/vpc.happened:
  source: zminu6
  linted: zubsn3
  text: '`reports` 能访问 `db`，但还不是整个 VPC：{found}。'
wrong-eni/messages.reach/vpc.next:
  source: jxsn89
  linted: 7n8860
  text: 在 `ip rule` 的输出里，把你那条规则和其他 Pod 的规则对比一下，它们都不限目的地址。
wrong-eni/messages.reach/local.expected:
  source: ed0j7r
  linted: d2u6lx
  text: reports 能访问它所在节点上的 Pod
wrong-eni/messages.reach/local.happened:
  source: 0wemcw
  linted: hah9ty
  text: '`reports` ping 不通同一节点上的 Pod。'
wrong-eni/messages.reach/local.next:
  source: ac5byq
  linted: kpgeoo
  text: 在 `worker-1` 上执行 `ip rule`。规则是从上往下匹配的，所以要把你那条规则的优先级和其他 Pod 的对比一下。
wrong-eni/messages.rest.expected:
  source: k6r1gh
  linted: 6bh2er
  text: 其他 Pod 和以前一样，能访问 VPC 和外部服务器
wrong-eni/messages.rest.happened:
  source: cadjhk
  linted: b7latc
  text: 其他 Pod 的流量受到了影响：{found}。
wrong-eni/messages.rest.next:
  source: gn9fmg
  linted: 9518n7
  text: 它们的地址属于别的 ENI。让你的规则只针对 `reports` 的地址。
wrong-eni/messages.rest/outside.expected:
  source: rq1z6d
  linted: 9b6799
  text: reports 以节点的地址访问外部服务器
wrong-eni/messages.rest/outside.happened:
  source: hahbiv
  linted: m3ozwa
  text: '`reports` 无法再用节点的地址访问 VPC 之外的 198.51.100.7。'
wrong-eni/messages.rest/outside.next:
  source: e21qp7
  linted: ayon0t
  text: 这类数据包必须使用主路由表。在 `ip rule` 中，你添加的规则都不能排在带 `fwmark` 的规则前面。
wrong-eni/phrases.cannot-deliver:
  source: d7dkqe
  linted: gifb8e
  text: '{node} 无法投递数据包：{packet}'
wrong-eni/facts.rule:
  source: ea48ai
  linted: apwiy2
  text: 有规则把一些 Pod 的数据包交给路由表 2，却没有规则指向第三个 ENI 的路由表。
wrong-eni/hints.0:
  source: 68bl97
  linted: xnsi1i
  text: 在 `worker-1` 上执行 `ip rule`。有些 Pod 有一条优先级为 1536 的规则。它起什么作用？为什么别的 Pod 不需要？
wrong-eni/hints.1:
  source: 3dgyrd
  linted: 62gse3
  text: '`t3.small` 的每个 ENI 有三个地址供 Pod 使用。三个 Pod 用 `eth0`，三个用 2 号表，所以 `reports` 在剩下的那个 ENI 上。试试 `ip route show table 3`。'
wrong-eni/hints.2:
  source: xx37cf
  linted: pq59ij
  text: 在 `worker-1` 上执行 `ip rule add from ADDRESS lookup 3 pref 1536`，地址填 `reports` 的。
quiz.without-tunnel.stem:
  source: t943m4
  linted: 6v53bu
  text: 两个节点在同一条链路上，都会转发数据包，也都有通往对方 Pod CIDR 的路由，但没有隧道。一个 Pod 去 ping 另一个节点上的 Pod 会怎样？
quiz.without-tunnel.options.silent:
  source: zxpk2b
  linted: oabqoe
  text: 不通，因为必须有隧道
quiz.without-tunnel.options.answered:
  source: rij835
  linted: 5ko1fa
  text: 能通，使用 Pod 自己的地址
quiz.without-tunnel.options.translated:
  source: on5tra
  linted: wqdar5
  text: 能通，地址会换成节点的地址
quiz.without-tunnel.explanations.silent:
  source: 6oai75
  linted: gz447w
  text: 只有节点之间的网络无法投递发往 Pod 地址的数据包时，才需要隧道。
quiz.without-tunnel.explanations.answered:
  source: biwvvn
  linted: na419s
  text: Kubernetes 不规定实现方式。节点在同一条链路上时，普通路由就够了。
quiz.without-tunnel.explanations.translated:
  source: 2me178
  linted: x94lcc
  text: 两个节点都能路由真实地址，而且 Kubernetes 不允许在 Pod 之间做地址转换。
quiz.asks.stem:
  source: ho58bw
  linted: i60c88
  text: 接在网桥上的 Pod a 向另一个节点上的 Pod b 发送第一个数据包。它会用 ARP 查询哪个 MAC 地址？
quiz.asks.options.pod:
  source: oxy72t
  linted: y7fxdh
  text: 只查 Pod b 的
quiz.asks.options.both:
  source: wjsi4z
  linted: hkreez
  text: 先查 Pod b 的，再查网关的
quiz.asks.options.gateway:
  source: 8w8wmz
  linted: ypy107
  text: 只查网关的
quiz.asks.explanations.pod:
  source: njd52h
  linted: msk981
  text: Pod b 在另一个子网里，所以按照 a 的路由表，数据包要经过网关。
quiz.asks.explanations.both:
  source: xykaie
  linted: ynv91o
  text: 并不存在先失败一次的尝试，因为 ARP 开始之前，路由表就已经选好了下一跳。
quiz.asks.explanations.gateway:
  source: 4qead7
  linted: xv4ali
  text: 目的地址只能匹配默认路由，它的下一跳是节点网桥的地址。
quiz.frame.stem:
  source: yc4o2y
  linted: h5o73c
  text: Pod a 发往 Pod b 的数据包经过路由，正在两个节点之间的链路上传输。这个帧的源 MAC 地址是谁的？
quiz.frame.options.node:
  source: qju4t4
  linted: ghotux
  text: a 所在节点的 eth0
quiz.frame.options.pod:
  source: 78168x
  linted: inqkv1
  text: Pod a 内部的 eth0
quiz.frame.options.bridge:
  source: 2kfbmv
  linted: es9tn2
  text: a 所在节点的网桥
quiz.frame.explanations.node:
  source: uhdiii
  linted: 60h929
  text: 节点路由了这个数据包并构造了新的帧，源地址是它的出接口。
quiz.frame.explanations.pod:
  source: 2rbafi
  linted: s6e1ns
  text: 这个地址只出现在第一个帧里，也就是从 Pod 发往网关的那个帧。
quiz.frame.explanations.bridge:
  source: 2jafxj
  linted: v2oudg
  text: 网桥的地址是第一个帧的目的地址。这个帧是另一个接口发出的。
quiz.source.stem:
  source: t6gix1
  linted: fcs3xa
  text: Pod a 连接另一个节点上的 Pod b，b 把客户端的 IP 地址写入日志。日志里会是哪个地址？
quiz.source.options.node:
  source: ezpg7n
  linted: 9hdnds
  text: a 所在节点的地址
quiz.source.options.pod:
  source: s9x9ra
  linted: es952l
  text: Pod a 的地址
quiz.source.options.bridge:
  source: cbpbih
  linted: baqdce
  text: b 所接网桥的地址
quiz.source.explanations.node:
  source: 1sqklc
  linted: t7tran
  text: 对离开集群的流量，节点会换上自己的地址；对 Pod 之间的流量则不会。
quiz.source.explanations.pod:
  source: x4yo9j
  linted: 8xytkt
  text: 路由器不改变 IP 地址，Kubernetes 也要求每个网络插件都做到这一点。
quiz.source.explanations.bridge:
  source: fqg10x
  linted: jsmjy8
  text: 最后一个帧上确实有网桥的 MAC 地址，但源 IP 地址没有变。
quiz.ttl.stem:
  source: ahqwkg
  linted: vb86a4
  text: Pod a 和 b 分别在同一链路的两个节点上，每个节点都用网桥连接自己的 Pod。ping 离开 a 时 TTL 为 64，到达 b 时是多少？
quiz.ttl.explanations.right:
  source: 988dbk
  linted: z3a48i
  text: 答案是 62。每个节点路由数据包时都会减一，网桥和交换机则不改动 TTL。
quiz.ttl.explanations.wrong:
  source: 5u4sqm
  linted: ztcabk
  text: 数一数路由器。节点在网桥和 eth0 之间传递数据包时，就是一台路由器。
quiz.ttl.explanations.pod-to-pod-same-node/bridge-is-a-stop:
  source: rpv7v8
  linted: jstgkm
  text: 你把网桥也算进去了，但网桥转发帧时不改动 IP 头部。
quiz.missing-route.stem:
  source: 2jd50a
  linted: lbdst8
  text: 在三个节点的集群里，你删掉了节点 1 上通往节点 2 的 Pod CIDR 的路由。哪些流量会不通？
quiz.missing-route.options.everybody:
  source: blrmr5
  linted: 58ilo4
  text: 所有 Pod 之间的全部流量
quiz.missing-route.options.nobody:
  source: 944ewh
  linted: 0keote
  text: 都能通，节点 1 会重新发现这条路由
quiz.missing-route.options.between:
  source: zb1zby
  linted: u7olzh
  text: 从节点 1 发往节点 2 上 Pod 的流量
quiz.missing-route.explanations.everybody:
  source: vrt4dy
  linted: ahsjc1
  text: 节点内部的流量，以及进出节点 3 的流量，走的是别的路由，仍然正常。
quiz.missing-route.explanations.nobody:
  source: 5sh5d3
  linted: sgo5nv
  text: Linux 不会自己发现路由，必须由管理员、插件或路由协议来添加。
quiz.missing-route.explanations.between:
  source: 2jvc66
  linted: jzhweu
  text: 这些数据包会改走默认路由并丢失。节点 2 上的 Pod 发起连接时，回包也会这样丢掉。
quiz.forwarding-off.stem:
  source: k54qln
  linted: t6mhjj
  text: 你在 Pod b 所在的节点上执行了 `sysctl -w net.ipv4.ip_forward=0`。另一个节点上的 Pod 去 ping b 会怎样？
quiz.forwarding-off.options.answered:
  source: wtnrry
  linted: gk7ayy
  text: 能通，因为 b 就在那个节点上
quiz.forwarding-off.options.silent:
  source: owuod8
  linted: hta7z6
  text: 超时，数据包被那个节点丢弃
quiz.forwarding-off.options.slower:
  source: ikr88i
  linted: jamln0
  text: 能通，但要绕远路
quiz.forwarding-off.explanations.answered:
  source: vh2zxl
  linted: 6nwwj7
  text: Pod 有自己的网络命名空间，所以节点把它当作另一台主机，必须转发才能送到。
quiz.forwarding-off.explanations.silent:
  source: 4ortbc
  linted: dmj9mi
  text: 不开启 IP 转发，节点就会丢弃所有不是发给自己的数据包。
quiz.forwarding-off.explanations.slower:
  source: 13w2qb
  linted: h8e3o6
  text: 通往 b 的唯一路径就是经过它所在的节点，没有别的路可走。
quiz.outer.stem:
  source: injy41
  linted: ac6wr3
  text: 某个集群使用 VXLAN 覆盖网络。你在两个节点之间的交换机上抓取 Pod 的流量，外层 IP 头部里是哪些地址？
quiz.outer.options.nodes:
  source: oyhsyo
  linted: v8h02s
  text: 两个节点的地址
quiz.outer.options.pods:
  source: upd26y
  linted: i17jjz
  text: 两个 Pod 的地址
quiz.outer.options.mixed:
  source: 971myd
  linted: 6ixg1k
  text: 一个 Pod 地址和一个节点地址
quiz.outer.explanations.nodes:
  source: p2twea
  linted: dvu0nz
  text: 外层数据包是从节点发往节点的，所以中间的网络不需要通往 Pod 的路由。
quiz.outer.explanations.pods:
  source: xvi7j4
  linted: sfnoza
  text: Pod 的地址在内层头部里，节点之间的网络不会用到它。
quiz.outer.explanations.mixed:
  source: zvilae
  linted: 9j4kq2
  text: 整个外层头部都由发送方节点生成，源地址是它自己，目的地址是对方节点。
quiz.tunnel-mtu.stem:
  source: gbvb3j
  linted: guu1up
  text: 节点之间网络的 MTU 是 1500。要通过基于 IPv4 的 VXLAN 隧道，Pod 的数据包最大是多少字节？
quiz.tunnel-mtu.explanations.right:
  source: 415d4j
  linted: gfl42g
  text: 答案是 1450。外层 IP 头部占 20 字节，UDP 占 8 字节，VXLAN 占 8 字节，内层以太网头部占 14 字节。
quiz.tunnel-mtu.explanations.wrong:
  source: ytvwn7
  linted: 6qv5sr
  text: 减去新增的头部：IP 占 20 字节，UDP 占 8 字节，VXLAN 占 8 字节，以太网占 14 字节。
quiz.tunnel-mtu.explanations.pod-to-pod-cross-node/tunnel-is-free:
  source: fvjssv
  linted: jxwn3s
  text: 加上新增的头部，这个数据包就有 1550 字节，超过了网络的 MTU。
quiz.range.stem:
  source: lfokmb
  linted: 7hz5l1
  text: 一个新集群从 10.244.0.0/16 中给每个节点分配一个 /24。第三个节点会分到哪个 Pod CIDR？
quiz.range.options.any:
  source: wngimv
  linted: kw2s7t
  text: 随机的一个 /24
quiz.range.explanations.three:
  source: iu5zpm
  linted: u602q8
  text: 地址块从零开始编号，所以这一块会分给第四个节点。
quiz.range.explanations.two:
  source: r6ecdh
  linted: x5xcju
  text: 前两个节点分到 10.244.0.0/24 和 10.244.1.0/24，第三个节点分到下一个空闲的地址块。
quiz.range.explanations.any:
  source: u0gf77
  linted: z6bts8
  text: kube-controller-manager 按顺序分配地址块，所以在新集群里，结果是可以预测的。
quiz.aws.stem:
  source: 4uoq9j
  linted: 1eeqb3
  text: AWS 的网络插件把 VPC 里的地址分给 Pod。数据包是怎样从节点进入 Pod 的？
quiz.aws.options.bridge:
  source: 1x53xd
  linted: k00shj
  text: 通过连接各个 Pod 的网桥
quiz.aws.options.tunnel:
  source: 431jtu
  linted: hvl9ri
  text: 通过 VXLAN 隧道接口
quiz.aws.options.route:
  source: 9d2xps
  linted: b39yr3
  text: 通过指向其 veth pair 的路由
quiz.aws.explanations.bridge:
  source: b1vsml
  linted: 4kr0cm
  text: 这个插件不创建网桥。节点为每个 Pod 的地址单独配一条路由。
quiz.aws.explanations.tunnel:
  source: kkw6xl
  linted: r8r7ui
  text: VPC 本来就能投递发往 Pod 地址的数据包，所以不需要封装。
quiz.aws.explanations.route:
  source: skckg4
  linted: c8ed1b
  text: 每个 Pod 有一个 veth pair，节点把 Pod 的地址路由到它上面，做法和 Calico 很像。
quiz.aws-pods.stem:
  source: 2awy1h
  linted: idrmyn
  text: 一台 AWS 机器可以有 3 个 ENI，每个有 10 个地址，其中第一个地址属于节点。有多少个 Pod 能拥有自己的地址？
quiz.aws-pods.explanations.right:
  source: ig9evl
  linted: pchshu
  text: 27 个，即 3 乘以 9。AWS 给出的数字是 29，因为算上了两个使用 hostNetwork 的 Pod。
quiz.aws-pods.explanations.wrong:
  source: wo5e6g
  linted: 3mcvi6
  text: 先从每个 ENI 里减去节点的地址，再乘以 ENI 的数量。
quiz.aws-pods.explanations.pod-to-pod-same-node/as-many-as-addresses:
  source: xbg1eo
  linted: x3ptl8
  text: 这是按每个 Pod 一个 ENI 来算的，但 Pod 使用的是辅助地址，多个 Pod 可以共用 ENI。
quiz.smaller-network.stem:
  source: gbrjwj
  linted: zh1jfj
  text: 节点迁到了 MTU 为 1420 的 VPN 上。Pod 使用基于 IPv4 的 VXLAN，MTU 仍是 1450，结果大的响应都会卡住。Pod 的 MTU 最大可以设为多少？
quiz.smaller-network.options.same:
  source: 23zl3v
  linted: cut8xh
  text: 1420 字节
quiz.smaller-network.options.less:
  source: xo7db5
  linted: 69idjm
  text: 1370 字节
quiz.smaller-network.options.old:
  source: 9eftmc
  linted: br4a56
  text: 1400 字节
quiz.smaller-network.explanations.same:
  source: 8m1pij
  linted: mys965
  text: 外层数据包不能超过 1420 字节，而它比 Pod 的数据包大 50 字节。
quiz.smaller-network.explanations.less:
  source: zu3o1r
  linted: 8hf2cm
  text: VXLAN 会增加 50 字节，加上之后不能超过节点间网络的 1420 字节。
quiz.smaller-network.explanations.old:
  source: 2sgayb
  linted: qzgszm
  text: 这 50 字节要从节点间网络的 MTU 里减，而不是从 Pod 原来的 MTU 里减。
quiz.tunnel-port.stem:
  source: 4txaqu
  linted: tmipyf
  text: 节点之间新加了防火墙，只放行 TCP 和 ICMP，其余一律丢弃。集群使用 VXLAN。不同节点上的 Pod 之间还有什么是通的？
quiz.tunnel-port.options.both:
  source: xt5t4x
  linted: egco17
  text: HTTP 和 ping 都通
quiz.tunnel-port.options.ping:
  source: kc3fpv
  linted: j7dzk5
  text: ping 通，HTTP 不通
quiz.tunnel-port.options.neither:
  source: 4bbgaf
  linted: f0jbrl
  text: HTTP 和 ping 都不通
quiz.tunnel-port.explanations.both:
  source: 6t47xq
  linted: g53z5o
  text: 防火墙看到的是外层数据包。不管 Pod 发什么，外层都是 UDP。
quiz.tunnel-port.explanations.ping:
  source: 39kvbh
  linted: q0rvru
  text: 节点之间能 ping 通，但 Pod 之间的 ping 封装在 UDP 数据包里。
quiz.tunnel-port.explanations.neither:
  source: oaof6g
  linted: rkforw
  text: VXLAN 把两者都封装进 UDP，所以防火墙必须放行隧道的 UDP 端口。
misconceptions.needs-an-overlay.belief:
  source: 2couc5
  linted: y3djr7
  text: 不同节点上的 Pod 需要覆盖网络才能通信。
misconceptions.needs-an-overlay.truth:
  source: lcgicp
  linted: qj2bdq
  text: 只要节点之间的网络能投递发往 Pod 地址的数据包，普通路由也可以。
misconceptions.asks-for-the-pod.belief:
  source: 2ctttk
  linted: jbhrom
  text: Pod 会先用 ARP 查询远端 Pod，失败后再走网关。
misconceptions.asks-for-the-pod.truth:
  source: e9nf7d
  linted: qi7g60
  text: 路由表一开始就选定了网关，所以 Pod 只解析网关的地址。
misconceptions.mac-of-the-end.belief:
  source: 4eq4pq
  linted: lkszo9
  text: 从一个 Pod 到另一个 Pod，帧的 MAC 地址全程不变。
misconceptions.mac-of-the-end.truth:
  source: x7qmic
  linted: pd1nib
  text: MAC 地址只在一条链路上有效。每台路由器都会把数据包装进新的帧。
misconceptions.translated-between-pods.belief:
  source: 4zzk2b
  linted: ib9m8q
  text: 发往其他节点的数据包，源地址会换成本节点的地址。
misconceptions.translated-between-pods.truth:
  source: zpj41z
  linted: r9006c
  text: Pod 之间的流量不做地址转换，所以接收方看到的是真实的源地址。
misconceptions.one-route-for-all.belief:
  source: 5puho7
  linted: 4drjjw
  text: 缺一条路由，所有 Pod 就都不通了。
misconceptions.one-route-for-all.truth:
  source: ey4ujq
  linted: e29d5b
  text: 受影响的只是某一个节点发往另一个节点上 Pod 的数据包。
misconceptions.nodes-always-forward.belief:
  source: vg05rv
  linted: bdy0np
  text: 有两个接口的机器会自动在它们之间转发数据包。
misconceptions.nodes-always-forward.truth:
  source: nqg3jt
  linted: ohsnwu
  text: 只有 net.ipv4.ip_forward 为 1 时，Linux 才会转发。这必须由节点的初始配置或网络插件来设置。
misconceptions.outer-names-pods.belief:
  source: sxbk3u
  linted: 58jiw8
  text: 节点之间的数据包总是使用 Pod 的地址。
misconceptions.outer-names-pods.truth:
  source: 4bdunj
  linted: cnp159
  text: 在隧道里，外层头部是节点的地址，只有内层头部才是 Pod 的地址。
misconceptions.tunnel-is-free.belief:
  source: 0bdf2u
  linted: uj92jl
  text: 底层网络能传多大的数据包，隧道就能传多大。
misconceptions.tunnel-is-free.truth:
  source: upfwld
  linted: 8ymb44
  text: 新增的头部会使 MTU 变小，基于 IPv4 的 VXLAN 会减少 50 字节。
misconceptions.ranges-from-one.belief:
  source: nzcbl7
  linted: 7jq17s
  text: 第一个节点分到的是一号地址块。
misconceptions.ranges-from-one.truth:
  source: hjb9lx
  linted: yjptm2
  text: 地址块从零开始编号。
