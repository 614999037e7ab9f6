masquerade-by-hand/task:
  source: lu6z7t
  linted: 67dzt6
  text: |-
    # 为节点编写地址伪装规则

    `worker-1` 上 `nat` 表的 `IP-MASQ-AGENT` 链是空的，所以这个节点上的 Pod 无法访问互联网。

    通过 `ssh` 为这条链编写规则：发往 **Pod 网络 `10.244.0.0/16`** 和**办公网 `10.9.0.0/16`** 的流量保留源地址，**其余所有流量**都以节点的地址发出。

    下面三台服务器会返回各自看到的源地址。用 `kubectl exec client -- curl -s -m 2 ADDRESS` 逐一测试：

    - `10.9.0.5` 位于办公网，应该看到 Pod 的地址。
    - `172.20.0.9` 位于另一个私有网络，应该看到 `192.168.64.3`。
    - `198.51.100.7` 位于互联网，应该看到 `203.0.113.11`。
masquerade-by-hand/steps.translated:
  source: tyfbm5
  linted: c3a2xh
  text: |-
    网关会丢弃源地址是 Pod 的数据包，所以 `worker-1` 上的 Pod 上不了网。通过 `ssh` 在 `nat` 表的空链 `IP-MASQ-AGENT` 里加规则，把源地址换成节点的。

    `kubectl exec client -- curl -sS -m 2 198.51.100.7`
masquerade-by-hand/steps.unchanged:
  source: zrzsb9
  linted: tzh9qf
  text: |-
    能上网了，但其他 Pod（`10.244.0.0/16`）和办公网（`10.9.0.0/16`）需要知道是哪个 Pod 在访问。发往这两个网段的流量不要做地址伪装。

    `kubectl exec client -- curl -sS -m 2 10.9.0.5`
masquerade-by-hand/checks.translated.title:
  source: 34w4s8
  linted: w3f3e0
  text: 发往其他网络的流量以节点的地址发出
masquerade-by-hand/checks.translated.proves:
  source: otv8l0
  linted: sq315f
  text: 网关只转换节点的地址，所以节点必须先做地址伪装。
masquerade-by-hand/checks.unchanged.title:
  source: g7l821
  linted: 6wle1u
  text: 所有 Pod 和办公网的所有服务器都能看到 Pod 自己的地址
masquerade-by-hand/checks.unchanged.proves:
  source: 6kt7ih
  linted: misctj
  text: 豁免规则只有排在地址伪装规则之前才有效。
masquerade-by-hand/messages.translated/all.expected:
  source: 3dmkx2
  linted: dn04xo
  text: 每个 Pod 的其余所有流量都以 192.168.64.3 发出
masquerade-by-hand/messages.translated/all.happened:
  source: 1g660w
  linted: g9ixjn
  text: 其余流量中，有一部分没有以 192.168.64.3 发出。
masquerade-by-hand/messages.translated/all.next:
  source: khut70
  linted: s9ka0o
  text: 执行 `ssh worker-1 iptables -t nat -S IP-MASQ-AGENT`，找一找有没有哪个地址、协议或端口没做地址伪装就通过了。
masquerade-by-hand/messages.translated.expected:
  source: 0tfhpz
  linted: imm2kh
  text: 互联网上的所有服务器都看到 203.0.113.11
masquerade-by-hand/messages.translated.happened:
  source: pqreh8
  linted: osf35q
  text: 访问互联网时出了问题：{found}。
masquerade-by-hand/messages.translated.next:
  source: zckxac
  linted: dzkt4i
  text: 对照 `ssh worker-1 iptables -t nat -S IP-MASQ-AGENT`，跟踪发往那台服务器的数据包。有规则匹配它吗？最先匹配的是哪条？
masquerade-by-hand/messages.translated/private.expected:
  source: f51v5g
  linted: lba421
  text: 办公网之外的私网服务器看到 192.168.64.3
masquerade-by-hand/messages.translated/private.happened:
  source: hoas5o
  linted: ll0wht
  text: 办公室之外的一台私网服务器没有看到节点地址：{found}。
masquerade-by-hand/messages.translated/private.next:
  source: 3rtsid
  linted: owrxzg
  text: 链里哪条规则最先匹配这台服务器？
masquerade-by-hand/messages.unchanged/office.expected:
  source: vocy7z
  linted: ny1z2p
  text: 办公网的所有服务器都看到 Pod 的地址
masquerade-by-hand/messages.unchanged/office.happened:
  source: up36cv
  linted: zaev9u
  text: 发往办公室的流量没有带着 Pod 的地址到达。
masquerade-by-hand/messages.unchanged/office.next:
  source: i1tnzr
  linted: je0qc5
  text: 哪条规则最先匹配办公室的地址？`-A` 把规则加到末尾，`-I` 则插到最前面。
masquerade-by-hand/messages.unchanged/pods.expected:
  source: ls1mfr
  linted: 2j90n6
  text: Pod 之间能看到彼此的地址
masquerade-by-hand/messages.unchanged/pods.happened:
  source: zmvlu0
  linted: 42occ3
  text: Pod 之间的流量没有带着原来的源地址到达。
masquerade-by-hand/messages.unchanged/pods.next:
  source: om1gwa
  linted: fc8mrm
  text: 在 `ssh worker-1 iptables -t nat -S IP-MASQ-AGENT` 的输出中，找出最先匹配其他节点上 Pod 地址的规则。
masquerade-by-hand/messages.outside-the-chain.expected:
  source: cwsaop
  linted: zuh4x8
  text: 地址伪装规则在 IP-MASQ-AGENT 链中
masquerade-by-hand/messages.outside-the-chain.happened:
  source: zy3itz
  linted: geu4ge
  text: 你的规则 `{found}` 在 `IP-MASQ-AGENT` 之外，从这条链 `RETURN` 的包仍然会匹配它。
masquerade-by-hand/messages.outside-the-chain.next:
  source: 6uoa3v
  linted: 0tb2te
  text: 把 `-A` 换成 `-D` 再执行一次即可删除它，然后在 `IP-MASQ-AGENT` 的末尾做地址伪装。
masquerade-by-hand/phrases.no-response-from:
  source: ynuv18
  linted: qezoon
  text: 没有收到 {server} 的响应
masquerade-by-hand/phrases.sees:
  source: 87gi43
  linted: nr0knu
  text: '{server} 看到的是 {seen}'
masquerade-by-hand/milestones.exempt.gained:
  source: ymiz1f
  linted: 00toeb
  text: 链里有 {name}/16 的豁免规则了。
masquerade-by-hand/hints.0:
  source: mr741w
  linted: 7qwed0
  text: '`worker-2` 上还保留着默认规则，可以用 `ssh worker-2 iptables -t nat -S IP-MASQ-AGENT` 查看。你要写的规则形式相同，只是网段不同。'
masquerade-by-hand/hints.1:
  source: 63o4l9
  linted: 7hxfrs
  text: 需要两条 `RETURN` 规则，后面再跟一条 `MASQUERADE` 规则。
masquerade-by-hand/hints.2:
  source: tm0qyf
  linted: c8b8w4
  text: 执行 `ssh worker-1 iptables -t nat -A IP-MASQ-AGENT -j MASQUERADE`，再用 `-I` 在它前面插入 `-d 10.244.0.0/16 -j RETURN` 和 `-d 10.9.0.0/16 -j RETURN`。
no-answer/task:
  source: oc5b5a
  linted: l7g6ey
  text: |-
    # 诊断五个节点的出站故障

    Pod `client-1` 到 `client-5` 分别运行在 worker-1 到 worker-5 上。它们都无法访问互联网，原因各不相同。

    **找出全部五个原因，并修复除 worker-4 之外的所有节点**，worker-4 的问题在节点上解决不了。修复之后，这些节点上的任何 Pod 都应该能用任何协议访问任何互联网地址，而且连续多次都能成功。

    先发起一次访问，再对比各个节点：

    [[1]]
no-answer/steps.worker-1:
  source: ntgu9h
  linted: 7z6zlc
  text: |-
    五个节点上的 Pod 都上不了网，原因各不相同。先从 `worker-1` 查起：通过 `ssh` 和别的节点对比，把它修好。

    `kubectl exec client-1 -- curl -sS -m 2 198.51.100.7`
no-answer/steps.worker-2:
  source: t6aifn
  linted: rhgr9z
  text: |-
    现在有正常的节点可以对照了。修复 `worker-2`。

    `kubectl exec client-2 -- curl -sS -m 2 198.51.100.7`
no-answer/steps.worker-3:
  source: y39gyl
  linted: eur87r
  text: |-
    `client-3` 能访问一些服务器，唯独这台不行。修复 `worker-3`。

    `kubectl exec client-3 -- curl -sS -m 2 198.51.100.7`
no-answer/steps.worker-5:
  source: rkcyc5
  linted: kmm6pf
  text: |-
    `client-5` 连上两次之后，接下来两分钟都会失败。查出 `worker-5` 耗尽了什么，把它修好。

    `for i in 1 2 3; do kubectl exec client-5 -- curl -sS -m 2 198.51.100.7; done`
no-answer/steps.causes/worker-4:
  source: ohw9pr
  linted: upnsc3
  text: '`worker-4` 的路由和规则与修好的节点一样，却仍然收不到响应。'
no-answer/steps.causes/worker-1, causes/worker-2, causes/worker-3, causes/worker-5:
  source: j9kkxn
  linted: yfnrzq
  text: 该写故障报告了，说说你修的是什么问题。
no-answer/predictions.causes.ask:
  source: tfu2w5
  linted: qbj622
  text: 各节点上的客户端为什么收不到响应？
no-answer/predictions.causes.options.cause:
  source: zp7s45
  linted: r4togo
  text: 原因
no-answer/predictions.causes.options.pod-address:
  source: q0lf5w
  linted: 2ywl6h
  text: 数据包以 Pod 的地址发出
no-answer/predictions.causes.options.no-route:
  source: 1ynpug
  linted: 5dgbpu
  text: 节点没有路由
no-answer/predictions.causes.options.firewall:
  source: qorrgv
  linted: dx0mxl
  text: 防火墙规则丢弃了数据包
no-answer/predictions.causes.options.no-public:
  source: xiqqia
  linted: jtri9x
  text: 节点既没有公网地址，也没有 NAT 网关
no-answer/predictions.causes.options.no-port:
  source: o7f86f
  linted: wd2ysh
  text: 节点没有空闲的源端口
no-answer/checks.causes.title:
  source: 16lxbq
  linted: 2s72rp
  text: 各节点的故障原因
no-answer/checks.causes.proves:
  source: wg68ma
  linted: b57kxl
  text: 出站需要有路由、允许转发、做 SNAT，还要有空闲端口和公网地址。
no-answer/checks.worker-1.title:
  source: pohzum
  linted: gi1w63
  text: client-1 能访问服务器
no-answer/checks.worker-1.proves:
  source: dpntnd
  linted: eivrjd
  text: 发往互联网的数据包必须以节点的地址发出。
no-answer/checks.worker-2.title:
  source: un6wm3
  linted: j3zhoz
  text: client-2 能访问服务器
no-answer/checks.worker-2.proves:
  source: dmbfr0
  linted: ftocfo
  text: 对于没有具体路由的网络，节点要靠默认路由才能访问。
no-answer/checks.worker-3.title:
  source: tf602f
  linted: b6w40g
  text: client-3 能访问服务器
no-answer/checks.worker-3.proves:
  source: k6tfsj
  linted: ra22qv
  text: Pod 的数据包必须通过节点的 FORWARD 链。
no-answer/checks.worker-5.title:
  source: gn52x9
  linted: zrb74c
  text: client-5 连续三次连接成功
no-answer/checks.worker-5.proves:
  source: js3pp8
  linted: 9bmniu
  text: 发往同一服务器的每个连接都要独占一个源端口，关闭后还会再占用两分钟。
no-answer/checks.inside.title:
  source: jllwsk
  linted: pnxe2t
  text: 不同节点上的 Pod 仍能互通，且不经过 NAT
no-answer/checks.inside.proves:
  source: r8cegj
  linted: 4d0dqt
  text: 这些修复没有影响集群内部的流量。
no-answer/messages.inside/any.expected:
  source: to6h00
  linted: dapqwk
  text: Pod 之间不经过 NAT 就能互通
no-answer/messages.inside/any.happened:
  source: ealygk
  linted: f0zuyl
  text: Pod 之间的流量现在会丢失或被改写地址。
no-answer/messages.inside/any.next:
  source: hnd8n7
  linted: 9wqc3c
  text: 只对离开集群的数据包做地址伪装。IP-MASQ-AGENT 链已经做了这种区分。
no-answer/messages.everywhere.expected:
  source: 30buo4
  linted: v4xp7v
  text: 节点上的任何 Pod 都能访问任何互联网地址
no-answer/messages.everywhere.happened:
  source: 84tcuq
  linted: 2uvhtp
  text: 这个请求通了，但其他访问互联网的流量还不通。
no-answer/messages.everywhere.next:
  source: hq99yg
  linted: r6nsx9
  text: 你的路由或规则只覆盖了部分地址或协议。把这个节点与其他节点对比，从根源上排除故障。
no-answer/messages.causes.expected:
  source: rjfljl
  linted: 2vebwv
  text: “{row}”一项为：{expected}
no-answer/messages.causes.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
no-answer/messages.causes.next:
  source: 2pwhg4
  linted: xnqs2f
  text: 从这个节点上的客户端发起访问，再在节点上执行 `conntrack -L`。看看有没有表项，以及回包会发往哪个地址。
no-answer/messages.causes/gateway-does-it.expected:
  source: rjfljl
  linted: 2vebwv
  text: “{row}”一项为：{expected}
no-answer/messages.causes/gateway-does-it.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
no-answer/messages.causes/gateway-does-it.next:
  source: l0m1em
  linted: vb3wpd
  text: 这个节点有公网地址，但网关只转换节点自己的地址。把它的 IP-MASQ-AGENT 链与其他节点的对比。
no-answer/messages.causes/gateway-is-enough.expected:
  source: rjfljl
  linted: 2vebwv
  text: “{row}”一项为：{expected}
no-answer/messages.causes/gateway-is-enough.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
no-answer/messages.causes/gateway-is-enough.next:
  source: ocd6tw
  linted: w1393h
  text: 从 `conntrack -L` 可以看到，这个节点确实转换了源地址。想一想，网关做第二次转换需要什么。
no-answer/messages.causes/not-a-firewall.expected:
  source: rjfljl
  linted: 2vebwv
  text: “{row}”一项为：{expected}
no-answer/messages.causes/not-a-firewall.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
no-answer/messages.causes/not-a-firewall.next:
  source: slx086
  linted: ta0yvm
  text: 这里没有 DROP 规则，但 `conntrack -S` 中有 insert_failed 计数。用 `conntrack -L` 看看现有表项的端口。
no-answer/messages.again.expected:
  source: n9rt1b
  linted: iffj58
  text: 连续 3 次连接成功
no-answer/messages.again.observed:
  source: pwf7wd
  linted: hzb70x
  text: 成功 {answered} 次后就失败了
no-answer/messages.again.happened:
  source: vx2d9s
  linted: p33o95
  text: '`client-5` 没能连续三次连接成功。'
no-answer/messages.again.next:
  source: xb9384
  linted: tj52ye
  text: 端口又用完了。用 `iptables -t nat -S POSTROUTING` 找一找限制端口的规则。
no-answer/messages.worker-1.expected:
  source: u1y9t4
  linted: 50rtlz
  text: 收到 198.51.100.7 的响应
no-answer/messages.worker-1.observed:
  source: mlbwov
  linted: 5xdg0y
  text: 没有响应
no-answer/messages.worker-1.happened:
  source: tqqei5
  linted: 5irwo9
  text: '`client-1` 没有收到响应。'
no-answer/messages.worker-1.next:
  source: ovga31
  linted: itntj8
  text: 访问一次之后，查看 `conntrack -L` 中的第二个 `dst`，再与 worker-3 对比 `iptables -t nat -S IP-MASQ-AGENT` 的输出。
no-answer/messages.worker-2.expected:
  source: u1y9t4
  linted: 50rtlz
  text: 收到 198.51.100.7 的响应
no-answer/messages.worker-2.observed:
  source: mlbwov
  linted: 5xdg0y
  text: 没有响应
no-answer/messages.worker-2.happened:
  source: tpkshr
  linted: 7hy5r1
  text: '`client-2` 没有收到响应。'
no-answer/messages.worker-2.next:
  source: g0gooj
  linted: 3x3mjx
  text: 执行 `ssh worker-2 ip route get 198.51.100.7`，再与 worker-1 对比 `ip route` 的输出。
no-answer/messages.worker-3.expected:
  source: u1y9t4
  linted: 50rtlz
  text: 收到 198.51.100.7 的响应
no-answer/messages.worker-3.observed:
  source: mlbwov
  linted: 5xdg0y
  text: 没有响应
no-answer/messages.worker-3.happened:
  source: 46w1uu
  linted: dkraew
  text: '`client-3` 没有收到响应。'
no-answer/messages.worker-3.next:
  source: jzghod
  linted: 6mbxuq
  text: 发起一次访问，在“网络”视图中（见 ⋯ 菜单）找出数据包在哪里被丢弃，再把那条链与其他节点的对比。
no-answer/messages.worker-5.expected:
  source: u1y9t4
  linted: 50rtlz
  text: 收到 198.51.100.7 的响应
no-answer/messages.worker-5.observed:
  source: mlbwov
  linted: 5xdg0y
  text: 没有响应
no-answer/messages.worker-5.happened:
  source: sk9lbg
  linted: s5saxk
  text: '`client-5` 没有收到响应。'
no-answer/messages.worker-5.next:
  source: icixnx
  linted: yof58m
  text: 查看 `conntrack -S` 中的 `insert_failed`，再与 worker-3 对比 `iptables -t nat -S POSTROUTING` 的输出。
no-answer/messages.inside.expected:
  source: rf9dhn
  linted: tcoqcv
  text: client-1 能 ping 通 client-3
no-answer/messages.inside.observed:
  source: nye0kp
  linted: oe3k2l
  text: 没有回包
no-answer/messages.inside.happened:
  source: ijaowb
  linted: 1jokys
  text: '`client-1` ping 不通 `client-3` 了。'
no-answer/messages.inside.next:
  source: a26odu
  linted: ednxqu
  text: 某项改动导致 Pod 之间不通了。在 worker-1 和 worker-3 上检查 `ip route` 和 `iptables -S FORWARD`。
no-answer/facts.masquerade:
  source: v5f9ij
  linted: 2baueo
  text: '`worker-1` 的 `IP-MASQ-AGENT` 链里只有豁免规则，没有地址伪装规则。'
no-answer/facts.route:
  source: 4zzkt5
  linted: 4n4ho1
  text: '`worker-2` 没有默认路由。'
no-answer/facts.firewall:
  source: cfdxqo
  linted: 6kqltn
  text: '`worker-3` 会丢弃 Pod 发往 198.51.100.0/24 的数据包。'
no-answer/facts.ports:
  source: f6fcl8
  linted: 91nyxq
  text: '`worker-5` 访问这台服务器时只有两个源端口可用。'
no-answer/hints.0:
  source: 64keoi
  linted: aytrgo
  text: 对比两个节点的 `ip route`、`iptables -S FORWARD` 和 `iptables -t nat -S`。
no-answer/hints.1:
  source: bgb7so
  linted: g1hds1
  text: worker-1 少一条规则，worker-2 少一条路由，worker-3 多一条规则。worker-4 需要 NAT 网关，worker-5 只能使用两个端口。
no-answer/hints.2:
  source: dngy57
  linted: q2m0mm
  text: 在 worker-1 上执行 `iptables -t nat -A IP-MASQ-AGENT -j MASQUERADE`，在 worker-2 上执行 `ip route add default via 192.168.64.1`，在 worker-3 上执行 `iptables -D FORWARD 1`，在 worker-5 上执行 `iptables -t nat -D POSTROUTING 1`。
no-answer/simplified.0:
  source: teo8bd
  linted: kbrqcu
  text: 不限制端口时，节点对每个目的地大约有 64,000 个源端口可用。云上的 NAT 网关同样可能耗尽端口。
no-answer/simplified.1:
  source: 08ounu
  linted: ue0vxk
  text: 安全组之类的云防火墙也可能丢弃数据包。为了方便查看，这里把规则放在了节点上。
own-address/task:
  source: 7a8jw3
  linted: p7rhy7
  text: |-
    # 为某个 Pod 指定专属的出站地址

    银行的服务器 `198.51.100.7` 只会放行一个地址：**192.168.64.50**，这是在节点所在子网中为你预留的。途中没有网关做地址转换，所以目前在银行看来，`worker-1` 上所有 Pod 的地址都是节点的地址 `192.168.64.3`。

    通过 `ssh` 配置 `worker-1`，让 **Pod `payments` 发往银行的所有连接**都使用预留地址，其他连接则一律不使用。

    在 `nat` 表的 `POSTROUTING` 链中，`-j SNAT --to-source ADDRESS` 可以指定源地址；一条连接如何转换，由最先匹配的转换规则决定。节点必须应答该地址的 ARP 请求，才能收到回包。

    服务器会返回它看到的地址，所以可以用 `kubectl exec payments -- curl -s -m 2 198.51.100.7` 测试。再换成 Pod `blog` 和服务器 `198.51.100.8` 也试一试。
own-address/steps.reserved:
  source: xm3man
  linted: 2did7i
  text: |-
    银行（198.51.100.7）将只放行 192.168.64.50，这是节点子网里的一个空闲地址。通过 `ssh worker-1`，用 `-j SNAT --to-source` 把 `payments` 访问银行的源地址换成它，并确保回包能回来。

    `kubectl exec payments -- curl -sS -m 2 198.51.100.7`
own-address/checks.reserved.title:
  source: 4s2gt5
  linted: h7k3lu
  text: 银行看到 payments 的地址是 192.168.64.50
own-address/checks.reserved.proves:
  source: 8hing1
  linted: jw0c4j
  text: 只要回包能回到节点，SNAT 可以使用任何源地址。
own-address/checks.rest.title:
  source: e1v4fo
  linted: kwpec3
  text: 其他 Pod 和节点的连接，以及 payments 发往其他服务器的连接，仍然来自 192.168.64.3
own-address/checks.rest.proves:
  source: b3adzz
  linted: csxsa0
  text: 只有其他工作负载用不了放行的地址，白名单才有意义。
own-address/messages.reserved/all.expected:
  source: 7n6co4
  linted: ft2y23
  text: '`payments` 发往银行的所有连接都来自 192.168.64.50'
own-address/messages.reserved/all.happened:
  source: dzafla
  linted: 0oylxw
  text: '`payments` 发往银行的流量只有一部分来自 192.168.64.50。'
own-address/messages.reserved/all.next:
  source: crag0j
  linted: 2nf3j0
  text: 在 `ssh worker-1 iptables -t nat -S POSTROUTING` 的输出中找到你的规则，看看它漏掉了哪些协议和端口。
own-address/messages.reserved/reply.expected:
  source: 0f5lwn
  linted: byk8zv
  text: '`payments` 能收到银行的回包'
own-address/messages.reserved/reply.happened:
  source: anved7
  linted: q9h2q6
  text: '`payments` 没有收到银行的回包。'
own-address/messages.reserved/reply.next:
  source: v3w87a
  linted: qb6yu3
  text: 跟踪银行的回包。网关用 ARP 查询它的目的地址时，有节点应答并把它转给 Pod 吗？
own-address/messages.reserved.expected:
  source: fjccu4
  linted: js9sz4
  text: 银行看到 192.168.64.50
own-address/messages.reserved.happened:
  source: hy5hnj
  linted: 34ck8k
  text: 银行看到的 `payments` 地址不是 192.168.64.50。
own-address/messages.reserved.next:
  source: 9wj70w
  linted: ubz5sp
  text: 执行 `ssh worker-1 iptables -t nat -S POSTROUTING`，找出最先对这个连接做转换的规则。
own-address/messages.rest/clients.expected:
  source: 49phgz
  linted: 1jturn
  text: 其他客户端对外的地址是 192.168.64.3
own-address/messages.rest/clients.happened:
  source: fj9cs1
  linted: ib5f3x
  text: 其他客户端的源地址不再是 192.168.64.3 了。
own-address/messages.rest/clients.next:
  source: vdqj3m
  linted: oz62l6
  text: 分别从 `blog` 和节点访问银行，再检查你的规则匹配哪些源地址。
own-address/messages.rest/servers.expected:
  source: kfqh7k
  linted: x9aoqk
  text: 其他服务器看到 192.168.64.3
own-address/messages.rest/servers.happened:
  source: 8pr83j
  linted: z317o8
  text: 其他服务器看到的 `payments` 地址不再是 192.168.64.3 了。
own-address/messages.rest/servers.next:
  source: iu4gl9
  linted: jlyjw4
  text: 从 `payments` 访问 198.51.100.8，再检查你的规则匹配哪些目的地址。
own-address/phrases.no-response-from:
  source: agh2vm
  linted: lk39ze
  text: '{from} 没有收到 {server} 的响应'
own-address/milestones.address.gained:
  source: vji1fv
  linted: vwxtg2
  text: '`worker-1` 现在持有 192.168.64.50 了。'
own-address/hints.0:
  source: sxw8aw
  linted: 8qa99r
  text: 需要做两件事：用一条规则改写源地址，再让回包能找到这个节点。
own-address/hints.1:
  source: 7flbbr
  linted: v26mb7
  text: 用 `-I` 插入 `SNAT` 规则，让它排在地址伪装规则之前。节点还必须拥有这个新地址。
own-address/hints.2:
  source: p0qqtz
  linted: 18gw6k
  text: 在节点上执行 `ip addr add 192.168.64.50/32 dev eth0` 和 `iptables -t nat -I POSTROUTING -s ADDRESS -d 198.51.100.7 -j SNAT --to-source 192.168.64.50`，其中 ADDRESS 换成 `payments` 的地址。
quiz.seen-as.stem:
  source: gkvukl
  linted: psm5ak
  text: 某个 Pod 访问互联网上的服务器，它所在的云节点既有私有地址，也有公网地址。服务器看到的源地址是什么？
quiz.seen-as.options.pod:
  source: nlod05
  linted: ldpd7h
  text: Pod 自己的地址
quiz.seen-as.options.node:
  source: nluvfq
  linted: pqjavw
  text: 节点的私有地址
quiz.seen-as.options.public:
  source: tvkq9z
  linted: lfonvx
  text: 节点的公网地址
quiz.seen-as.explanations.pod:
  source: z965sg
  linted: 0f9wy0
  text: 互联网上没有返回 Pod 地址的路由，所以节点会替换这个地址。
quiz.seen-as.explanations.node:
  source: twpfqe
  linted: 1ig1bs
  text: 这是数据包到达网关时的源地址，随后网关还会替换它。
quiz.seen-as.explanations.public:
  source: 00j0ca
  linted: q7m5zc
  text: 节点先换上自己的私有地址，网关再把它换成公网地址。
quiz.hook.stem:
  source: fkiqg8
  linted: zdualz
  text: 你写了一条规则：数据包从哪个接口发出，就给它换上哪个接口的地址。这条规则放在 netfilter 的哪个钩子上才能生效？
quiz.hook.explanations.prerouting:
  source: npfxxu
  linted: vgld19
  text: 这时还没有选择路由，内核不知道数据包会从哪个接口发出。
quiz.hook.explanations.postrouting:
  source: 1k38ko
  linted: ghv3yh
  text: 路由之后，内核已经知道出接口，也就知道该用哪个地址。
quiz.hook.explanations.forward:
  source: ja3p44
  linted: rytcym
  text: 这个钩子用来放行或丢弃转发的数据包，nat 表在这里没有链。
quiz.author.stem:
  source: tk49bs
  linted: l43loh
  text: 节点上的 Pod 要靠地址伪装规则才能访问互联网，这条规则是谁添加的？
quiz.author.options.plugin:
  source: ldef89
  linted: 7zcste
  text: 网络插件或它的 Agent
quiz.author.options.kube-proxy:
  source: ei486c
  linted: 8bp6on
  text: kube-proxy，随 Service 规则一起添加
quiz.author.options.api-server:
  source: cogvcx
  linted: h8c02l
  text: API 服务器，在节点加入时添加
quiz.author.explanations.plugin:
  source: opydlx
  linted: u84ngp
  text: Pod 网络由插件管理，所以地址转换也由它或 ip-masq-agent 之类的辅助程序配置。
quiz.author.explanations.kube-proxy:
  source: 9yi755
  linted: a16yt0
  text: kube-proxy 的规则只处理 Service 的地址，没有这些规则，Pod 照样能访问互联网地址。
quiz.author.explanations.api-server:
  source: e2cai6
  linted: 4welcv
  text: API 服务器负责存储对象，不会配置节点的内核。
quiz.without-rule.stem:
  source: nedzwb
  linted: lxqqep
  text: 某个节点有公网地址，但缺少地址伪装规则，而云平台并不认识 Pod 网络。Pod 访问互联网上的服务器时会怎样？
quiz.without-rule.options.answered:
  source: dvgp8g
  linted: kzm88w
  text: 网关会转换数据包的地址
quiz.without-rule.options.gateway:
  source: ugaxf1
  linted: qh67po
  text: 网关会丢弃数据包
quiz.without-rule.options.partner:
  source: 78j1mq
  linted: k31smw
  text: 服务器的回包会丢失
quiz.without-rule.explanations.answered:
  source: d6tug3
  linted: jcrvsi
  text: 网关只映射云平台中机器的地址，Pod 的地址不在其中。
quiz.without-rule.explanations.gateway:
  source: 1hc30x
  linted: rtd5e9
  text: 数据包仍然带着 Pod 的地址，而网关没有与之对应的公网地址。
quiz.without-rule.explanations.partner:
  source: tb9gqg
  linted: i5x6cg
  text: 网关无法转换源地址，所以请求根本到不了服务器。
quiz.way-back.stem:
  source: dmlecm
  linted: upbeiw
  text: 来自互联网的回包到达节点，目的地址是节点自己。是什么把它转给了 Pod？
quiz.way-back.options.rule:
  source: 10z5st
  linted: quq2v3
  text: 针对回包的 iptables 规则
quiz.way-back.options.partner:
  source: j9u6is
  linted: mea9io
  text: 服务器添加的头部
quiz.way-back.options.entry:
  source: 10gstm
  linted: x3rqvz
  text: 节点上的 conntrack 表项
quiz.way-back.explanations.rule:
  source: eo8r1w
  linted: rwxo6w
  text: NAT 规则只对第一个数据包起作用，回包没有专门的规则。
quiz.way-back.explanations.partner:
  source: usm05w
  linted: qokroo
  text: 服务器只看到了公网地址，对 Pod 一无所知。
quiz.way-back.explanations.entry:
  source: nsy35m
  linted: 82zsb2
  text: conntrack 记下了第一个数据包的地址转换，并对每个回包做反向转换。
quiz.private-node.stem:
  source: c9lr4y
  linted: r8wlu1
  text: 某个节点只有私有地址。它所在的网络有互联网网关，也有指向网关的路由，但节点上的 Pod 无法访问互联网。还缺什么？
quiz.private-node.options.nat-gateway:
  source: n4qop1
  linted: 1hmgur
  text: NAT 网关
quiz.private-node.options.internet-gateway:
  source: 1ptn3v
  linted: eb9uf1
  text: 第二条路由
quiz.private-node.options.ingress:
  source: 9i7red
  linted: mk44r3
  text: Ingress
quiz.private-node.explanations.nat-gateway:
  source: puawpe
  linted: zqfmh8
  text: NAT 网关把自己的公网地址提供给没有公网地址的机器共用。
quiz.private-node.explanations.internet-gateway:
  source: r9czv2
  linted: y4nvjp
  text: 再加路由也没用，因为互联网网关只为自己有公网地址的机器服务。
quiz.private-node.explanations.ingress:
  source: ge3t9p
  linted: dczef6
  text: Ingress 处理的是入站的 HTTP 请求，对出站连接没有影响。
quiz.three-nodes.stem:
  source: ayxrya
  linted: 6070qw
  text: 三个节点各有一个公网地址，每个节点上都有一个 Pod 访问互联网上的同一台服务器。服务器会看到几个源地址？
quiz.three-nodes.explanations.right:
  source: l3u6b7
  linted: 5j0sq8
  text: 每个 Pod 对外使用的都是所在节点的公网地址，所以这三个地址都要加入白名单。
quiz.three-nodes.explanations.wrong:
  source: trn2ig
  linted: cj40in
  text: 每个 Pod 的地址都会换成所在节点的地址。数一数一共涉及几个公网地址。
quiz.three-nodes.explanations.egress/cluster-has-one-address:
  source: o7jepb
  linted: ga9stm
  text: 只有位于 NAT 网关后面的节点才共用地址，而有公网地址的节点不使用 NAT 网关。
quiz.closed-door.stem:
  source: ct3gee
  linted: r9qsg0
  text: 节点的有状态防火墙会丢弃所有从外部发往其 Pod 的新连接。Pod 访问互联网上的服务器时，结果是什么？
quiz.closed-door.options.silence:
  source: hz2no4
  linted: w6ndrv
  text: 超时
quiz.closed-door.options.answered:
  source: zgn44o
  linted: jyk7nm
  text: 收到响应
quiz.closed-door.options.refused:
  source: ljvak8
  linted: mx2n1o
  text: 被拒绝
quiz.closed-door.explanations.silence:
  source: du7svi
  linted: a1rmml
  text: 回包不是新连接，所以防火墙不会丢弃它。
quiz.closed-door.explanations.answered:
  source: uliudz
  linted: j9j9yu
  text: conntrack 能识别出，回包属于 Pod 发起的连接。
quiz.closed-door.explanations.refused:
  source: 0uy0bz
  linted: xodv6a
  text: 没有哪个环节会拒绝这个连接。请求可以发出去，而回包属于同一个连接。
quiz.between-pods.stem:
  source: q69b5i
  linted: yndllp
  text: 某个数据库 Pod 按源地址放行客户端。客户端是另一个节点上的 Pod，两个节点都有常规的地址伪装规则。数据库需要放行哪个地址？
quiz.between-pods.options.pod:
  source: lw3meb
  linted: a3smw3
  text: 客户端 Pod 的地址
quiz.between-pods.options.node:
  source: nluvfq
  linted: pqjavw
  text: 节点的私有地址
quiz.between-pods.options.public:
  source: tvkq9z
  linted: lfonvx
  text: 节点的公网地址
quiz.between-pods.explanations.pod:
  source: zm6dxp
  linted: p91qtw
  text: 发往 Pod 网络的流量在到达地址伪装规则之前就匹配了 RETURN 规则，所以源地址不变。
quiz.between-pods.explanations.node:
  source: wncxht
  linted: dsskgx
  text: 访问互联网时，节点会换上自己的地址，访问其他 Pod 时则不会。
quiz.between-pods.explanations.public:
  source: wnkcz7
  linted: 7u1160
  text: 数据包没有离开私有网络，所以不会有网关来转换它。
quiz.destroys.stem:
  source: oc5pbr
  linted: msp9jw
  text: 抓包显示，有一个源地址为 Pod 地址的数据包进入了节点的网桥，但 eth0 上没有发出这个源地址的数据包，而 Pod 访问互联网却成功了。这个数据包怎么了？
quiz.destroys.options.dropped:
  source: x163is
  linted: 5xqyt4
  text: 被彻底丢弃了
quiz.destroys.options.rewritten:
  source: vdp2ej
  linted: zgof86
  text: 头部被改写了
quiz.destroys.options.sent-twice:
  source: mntv0h
  linted: 2g4nwy
  text: 被丢弃后又重发了
quiz.destroys.explanations.dropped:
  source: 33co79
  linted: w8d42i
  text: 既然访问成功，数据包就一定到达了服务器，只是换了源地址。
quiz.destroys.explanations.rewritten:
  source: vaxz6w
  linted: spwqgt
  text: 地址伪装替换了源地址，所以从 eth0 发出的还是这个数据包，只是带着节点的地址。
quiz.destroys.explanations.sent-twice:
  source: sq6bdu
  linted: v7n458
  text: 同一个数据包换了源地址后继续转发，不需要重发。
misconceptions.pods-are-seen.belief:
  source: nx3igq
  linted: j6pudm
  text: 互联网上的服务器能看到 Pod 的地址。
misconceptions.pods-are-seen.truth:
  source: l7kgn7
  linted: sis9s0
  text: 它看到的是公网地址，因为互联网上没有通往 Pod 私有地址的路由。
misconceptions.one-translation.belief:
  source: fm43me
  linted: lvsoh6
  text: 发往互联网的数据包只转换一次地址。
misconceptions.one-translation.truth:
  source: x0ulyy
  linted: znvlr4
  text: 在典型的云环境中要转换两次，先是节点，后是网关。
misconceptions.gateway-knows-pods.belief:
  source: nqj8tj
  linted: ubbrbn
  text: 云网关能转换任何 Pod 的地址。
misconceptions.gateway-knows-pods.truth:
  source: 1nx57c
  linted: 6v0t9c
  text: 它只转换云平台分配的地址，来自独立 Pod 网络的数据包会被丢弃。
misconceptions.source-before-routing.belief:
  source: r1o77j
  linted: 9a15o7
  text: 数据包一进入节点，源地址就改写了。
misconceptions.source-before-routing.truth:
  source: 1abkqi
  linted: 6rp350
  text: 源地址在 POSTROUTING 才改写，因为新地址取决于出接口。
misconceptions.proxy-does-egress.belief:
  source: c4nkru
  linted: nd78zo
  text: Pod 能访问互联网，靠的是 kube-proxy。
misconceptions.proxy-does-egress.truth:
  source: kvz3dy
  linted: b4tp4m
  text: 地址伪装规则由网络插件或它的 Agent 添加，kube-proxy 处理的是 Service。
misconceptions.answers-need-a-rule.belief:
  source: 8f5twz
  linted: ykycpc
  text: 回包由另一条规则转换。
misconceptions.answers-need-a-rule.truth:
  source: 8wy8fo
  linted: n9isxh
  text: conntrack 会记下每次转换，并对回包做反向转换。
misconceptions.answers-need-an-open-door.belief:
  source: ot52kp
  linted: y1txvm
  text: 要收到回包，防火墙就得有放行入站连接的规则。
misconceptions.answers-need-an-open-door.truth:
  source: 02qu3a
  linted: zs5hzx
  text: 有状态防火墙能识别出，回包属于从内部发起的连接。
misconceptions.gateway-is-enough.belief:
  source: 5lxtnp
  linted: 3xex9r
  text: 有了互联网网关，所有节点就都能访问互联网。
misconceptions.gateway-is-enough.truth:
  source: nphuw5
  linted: eszgca
  text: 它只为有公网地址的机器服务，其他机器需要 NAT 网关。
misconceptions.silence-is-a-firewall.belief:
  source: 4jodi9
  linted: ig357b
  text: 节点丢包，一定是防火墙规则造成的。
misconceptions.silence-is-a-firewall.truth:
  source: lcti3w
  linted: mddsyi
  text: 没有空闲的源端口时，节点也会丢弃新连接。可以用 conntrack -S 检查。
misconceptions.cluster-has-one-address.belief:
  source: dx5akv
  linted: 97b512
  text: 一个集群对外只有一个地址。
misconceptions.cluster-has-one-address.truth:
  source: lha1nq
  linted: ppe1u1
  text: 有公网地址的节点对外使用各自的地址，只有位于 NAT 网关后面的节点才共用一个。
