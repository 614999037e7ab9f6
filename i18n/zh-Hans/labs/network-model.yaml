blocked-probes/task:
  source: 9229jx
  linted: rswe2y
  text: |-
    # Pod 能响应，却始终未就绪

    自从 `worker-1` 上运行了一个安全加固脚本，Pod `web` 就一直无法就绪，可是 Pod `client` 却能获取它的页面。

    先从 `kubectl describe pod web` 查起。然后通过 `ssh worker-1` 排除故障。修复要适用于任意协议和端口，以及**该节点上的每个 Pod**，现有的和以后创建的都包括在内。完成标准：`web` 就绪。
blocked-probes/steps.ready:
  source: l0s6mn
  linted: lwmp7e
  text: |-
    `worker-1` 跑过加固脚本后，`web` 能响应其他 Pod，却始终无法就绪。查明原因，通过 `ssh` 修复节点。

    `kubectl describe pod web`
blocked-probes/checks.ready.title:
  source: rcq641
  linted: psjepm
  text: worker-1 能访问自己的所有 Pod，且 web 已就绪
blocked-probes/checks.ready.proves:
  source: qyav4m
  linted: ftoach
  text: 探测由节点自己发出，所以会经过 OUTPUT 链，这与 Pod 之间的流量不同。
blocked-probes/checks.private.title:
  source: vynkfa
  linted: z2t1pc
  text: 除 Pod 网络 10.244.0.0/16 之外，worker-1 仍不能向 10.0.0.0/8 中的任何地址发包
blocked-probes/checks.private.proves:
  source: 9czbmp
  linted: qbcrfy
  text: 例外规则的范围不应超出实际需要放行的流量。
blocked-probes/messages.ready.expected:
  source: tuvkii
  linted: 5k56l7
  text: '`web` 已就绪'
blocked-probes/messages.ready.happened:
  source: j54cm3
  linted: dftwji
  text: '`web` 没有就绪。'
blocked-probes/messages.ready.next:
  source: ycxcui
  linted: h7a9j8
  text: 查看 Pod 的事件。探测从哪里发出？途中经过什么？
blocked-probes/messages.ready/later.expected:
  source: dh22lw
  linted: xltwem
  text: 节点能访问自己 Pod CIDR 中的任何地址
blocked-probes/messages.ready/later.happened:
  source: gzgorg
  linted: wyvuru
  text: '`web` 就绪了，但节点发往自己 Pod CIDR 的部分流量仍被挡住。'
blocked-probes/messages.ready/later.next:
  source: fyfs2s
  linted: b9jd55
  text: 你的规则覆盖了所有协议，以及 `kubectl describe node worker-1` 里的整个网段吗？
blocked-probes/messages.private.expected:
  source: fzp1fp
  linted: p4nlka
  text: 10.0.0.0/8 的其余地址仍被阻断
blocked-probes/messages.private.happened:
  source: ocvua7
  linted: uq5jac
  text: '`worker-1` 现在能向 `10.0.0.0/8` 中 Pod 网络以外的地址发包了。'
blocked-probes/messages.private.next:
  source: 2c68qq
  linted: bxmr6x
  text: 保留 `DROP` 规则，只为 Pod 地址添加例外。
blocked-probes/facts.rule:
  source: cpjtzj
  linted: jv4ihi
  text: 一条规则丢弃了 `worker-1` 自己发往 10.0.0.0/8 的数据包，而它的 Pod 也在这个范围内。
blocked-probes/hints.0:
  source: 403o7t
  linted: n6z9ac
  text: Pod 地址也属于 10.0.0.0/8。节点上的进程发出的数据包会经过哪条链？
blocked-probes/hints.1:
  source: xpluyd
  linted: 21hwea
  text: 结果由第一条匹配的规则决定，所以例外必须排在 `DROP` 规则之前。`-I` 会把规则插到最前面。
blocked-probes/hints.2:
  source: xz9z0s
  linted: xi72nz
  text: 执行 `ssh worker-1 iptables -I OUTPUT -d 10.244.0.0/24 -j ACCEPT`，再等 10 秒，等到下一次探测。
break-a-rule/task:
  source: f3o4yl
  linted: 9oeyat
  text: |-
    # 找出并修复违反网络模型的问题

    有四个节点配置有误。`ann`、`ben`、`cem` 和 `dan` 分别访问 `shop`，结果如下：

    - `ann` 收到了响应，但 `shop` 的日志记录的是节点的地址。
    - `ben` 和 `cem` 超时。
    - `dan` 收到了响应，但 `shop` 的日志里没有记录。
    - `shop` 自己访问 `vault` 时超时。

    **修复这些节点**，让上面的任何 Pod 都能用自己的地址访问其他 Pod。然后**判断每个结果违反了网络模型的哪条规则，或者并未违反**。你可以用 `pods.yaml` 在原节点上重建 Pod。

    先测试一个客户端，再通过 `ssh` 把它所在的节点与正常的节点对比：

    [[1]]
break-a-rule/steps.ann:
  source: 5skojg
  linted: owu798
  text: |-
    `ann` 访问时，`shop` 的日志里记的是节点地址，分不清客户端是谁。通过 `ssh` 对比 `worker-1` 和正常的 `worker-4`，把它修好。

    `kubectl exec ann -- curl -sI -m 1 $(kubectl get pod shop -o jsonpath={.status.podIP}); kubectl logs shop --tail=1`
break-a-rule/steps.ben:
  source: 618s80
  linted: svns66
  text: |-
    `ben` 访问 `shop` 会超时。找出 `worker-2` 上的故障并修复。

    `kubectl exec ben -- curl -sS -m 1 $(kubectl get pod shop -o jsonpath={.status.podIP})`
break-a-rule/steps.cem:
  source: hvcbk5
  linted: jey0z7
  text: |-
    `cem` 也会超时，原因却不同。修复 `worker-3`，恢复它上面所有 Pod 的通信。

    `kubectl exec cem -- curl -sS -m 1 $(kubectl get pod shop -o jsonpath={.status.podIP})`
break-a-rule/steps.dan:
  source: ro31lx
  linted: 9sjod4
  text: |-
    `dan` 收到了响应，`shop` 却从没收到请求。修复 `worker-5`，对 `dan` 和以后的 Pod 都要有效；可以用 `pods.yaml` 在原节点上重建 Pod。

    `kubectl get pods -o wide`
break-a-rule/steps.troubles/ann:
  source: ebj7e3
  linted: n5sw3w
  text: 回想修复之前的集群。`ann` 得到了响应，但 `shop` 记录的是节点的地址。
break-a-rule/steps.troubles/ben, troubles/cem:
  source: ikgmz6
  linted: zvljbz
  text: '`ben` 和 `cem` 调用另一个节点上的 `shop` 时都超时了。'
break-a-rule/steps.troubles/dan:
  source: sym6bw
  linted: e9qi01
  text: '`dan` 得到了响应，但 `shop` 没有任何记录。'
break-a-rule/steps.troubles/vault:
  source: d4dxyj
  linted: 5x9o9s
  text: |-
    `shop` 自己访问 `vault` 时也超时了。

    `kubectl get pods,networkpolicies`
break-a-rule/predictions.troubles.ask:
  source: pzlyy4
  linted: 48rlh1
  text: 每个结果违反了哪条规则？
break-a-rule/predictions.troubles.options.ann:
  source: irs5kl
  linted: 0gs647
  text: ann 访问 shop
break-a-rule/predictions.troubles.options.ben:
  source: ucqa3c
  linted: mjeohv
  text: ben 访问 shop
break-a-rule/predictions.troubles.options.cem:
  source: nxbaca
  linted: f17zkx
  text: cem 访问 shop
break-a-rule/predictions.troubles.options.dan:
  source: ayjm07
  linted: 90na5v
  text: dan 访问 shop
break-a-rule/predictions.troubles.options.vault:
  source: stlcan
  linted: n0hti5
  text: shop 访问 vault
break-a-rule/predictions.troubles.options.rule:
  source: c6fnxv
  linted: c7rimx
  text: 违反的规则
break-a-rule/predictions.troubles.options.own-ip:
  source: yea0sk
  linted: k0w1r4
  text: 每个 Pod 都有唯一的地址
break-a-rule/predictions.troubles.options.reach:
  source: u41shl
  linted: fzz9a0
  text: Pod 能跨节点互访
break-a-rule/predictions.troubles.options.no-nat:
  source: 1kp30v
  linted: nhcnjd
  text: Pod 之间没有 NAT
break-a-rule/predictions.troubles.options.none:
  source: wfa5gm
  linted: o74s08
  text: 没有违反
break-a-rule/checks.troubles.title:
  source: m2z7ad
  linted: ugodit
  text: 违反的规则
break-a-rule/checks.troubles.proves:
  source: w6cz34
  linted: uz0cvd
  text: 仅凭收到响应，不能证明正确的服务端看到了正确的客户端。
break-a-rule/checks.ann.title:
  source: 83ipc7
  linted: bblvmd
  text: shop 看到来自 ann 的请求
break-a-rule/checks.ann.proves:
  source: wzdsz9
  linted: 536kty
  text: 节点不能对 Pod 之间的流量做地址伪装。
break-a-rule/checks.ben.title:
  source: 8jgm5z
  linted: zomvoc
  text: shop 看到来自 ben 的请求
break-a-rule/checks.ben.proves:
  source: e7wcw8
  linted: j099lu
  text: 每个节点都需要有通往其他各节点 Pod CIDR 的路由。
break-a-rule/checks.cem.title:
  source: s1h1ek
  linted: rixp6p
  text: shop 看到来自 cem 的请求
break-a-rule/checks.cem.proves:
  source: e0j4m4
  linted: fica4p
  text: 只有开启 IP 转发，节点才会为自己的 Pod 转发数据包。
break-a-rule/checks.dan.title:
  source: o5qtah
  linted: 2y3e7w
  text: shop 看到来自 dan 的请求
break-a-rule/checks.dan.proves:
  source: xsmwiu
  linted: es5sg7
  text: 每个节点都必须从自己的网段分配地址。
break-a-rule/checks.vault.title:
  source: vj9mbd
  linted: v6w9q3
  text: 任何 Pod 仍然都无法访问 vault
break-a-rule/checks.vault.proves:
  source: 25nfkq
  linted: j2sybk
  text: 模型允许用 NetworkPolicy 有意隔离 Pod。
break-a-rule/messages.vault/others.expected:
  source: re4bf8
  linted: yzq2zw
  text: 任何 Pod 都无法访问 vault
break-a-rule/messages.vault/others.happened:
  source: 5zlf4b
  linted: ygsmtn
  text: 现在有 Pod 能访问 `vault` 了。
break-a-rule/messages.vault/others.next:
  source: 16ihz1
  linted: st4vpw
  text: 隔离 vault 是有意为之。删掉你添加的所有 NetworkPolicy。
break-a-rule/messages.dan/range.expected:
  source: nu7e80
  linted: 1vkauw
  text: 地址来自 worker-5 的 Pod CIDR 10.244.4.0/24
break-a-rule/messages.dan/range.happened:
  source: b3hy94
  linted: i9zjog
  text: '`worker-5` 上有 Pod 没从该节点的 Pod CIDR 10.244.4.0/24 中拿到地址。'
break-a-rule/messages.dan/range.next:
  source: ydgnjw
  linted: pofcp1
  text: 执行 `ssh worker-5 'head -n 20 /etc/cni/net.d/*'`。运行时使用的是第一个文件，把其中的子网与节点的 Pod CIDR 对照一下。
break-a-rule/messages.moved.expected:
  source: 00eipy
  linted: zh8zc9
  text: 每个 Pod 都在原来的节点上
break-a-rule/messages.moved.observed:
  source: 5v17ku
  linted: qum649
  text: 有 Pod 被移到了 {found}
break-a-rule/messages.moved.happened:
  source: x6x3wv
  linted: aikzxo
  text: 有 Pod 不在原来的节点上了。
break-a-rule/messages.moved.next:
  source: qs7a60
  linted: pxmuaj
  text: 挪走 Pod，节点的故障依然存在。用 `pods.yaml` 重建这个 Pod，再修复它所在的节点。
break-a-rule/messages.other-pods.expected:
  source: 2i8vex
  linted: jakk3q
  text: 这个节点上的任何 Pod 都能访问其他任何 Pod，且不经过 NAT
break-a-rule/messages.other-pods.happened:
  source: xmqdo8
  linted: n20uwq
  text: 这个客户端能访问 `shop` 了，但其他 Pod 流量仍会丢失或被转换地址。
break-a-rule/messages.other-pods.next:
  source: 5xrexi
  linted: vwwnhc
  text: 要消除故障本身，不要只为个别地址添加路由或规则。
break-a-rule/messages.troubles.expected:
  source: rjfljl
  linted: yvdelb
  text: “{row}”对应“{expected}”
break-a-rule/messages.troubles.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
break-a-rule/messages.troubles.next:
  source: j2aiio
  linted: 8do391
  text: 逐个检查这些结果：请求是否到达了要访问的服务端？该服务端记录的源地址是什么？
break-a-rule/messages.troubles/policy.expected:
  source: rjfljl
  linted: yvdelb
  text: “{row}”对应“{expected}”
break-a-rule/messages.troubles/policy.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
break-a-rule/messages.troubles/policy.next:
  source: zgl73r
  linted: oa5qr5
  text: 执行 `kubectl get networkpolicies`。模型允许有意隔离 Pod。
break-a-rule/messages.troubles/works.expected:
  source: rjfljl
  linted: yvdelb
  text: “{row}”对应“{expected}”
break-a-rule/messages.troubles/works.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
break-a-rule/messages.troubles/works.next:
  source: whufiw
  linted: zi3cqa
  text: ann 收到了响应，但 shop 日志中的地址不是 ann 的，说明地址在途中被改写了。
break-a-rule/messages.troubles/himself.expected:
  source: rjfljl
  linted: yvdelb
  text: “{row}”对应“{expected}”
break-a-rule/messages.troubles/himself.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
break-a-rule/messages.troubles/himself.next:
  source: 2t1scv
  linted: drzhus
  text: 响应的一定是另一个服务端。修复之前，dan 和 shop 的地址各是什么？
break-a-rule/messages.ann.expected:
  source: s7wsr8
  linted: 2124dc
  text: shop 的日志记录了 ann 的地址
break-a-rule/messages.ann.observed:
  source: xm924f
  linted: zkeb7g
  text: 日志中的记录：{visitor}
break-a-rule/messages.ann.happened:
  source: 1anrbh
  linted: jrkwvj
  text: '`shop` 的日志里没有来自 `ann` 地址的请求。'
break-a-rule/messages.ann.next:
  source: mi594g
  linted: ztihw7
  text: 追踪请求离开 `worker-1` 的过程，并把该节点与正常的 `worker-4` 对比。
break-a-rule/messages.ben.expected:
  source: pazeq9
  linted: sfscm6
  text: shop 的日志记录了 ben 的地址
break-a-rule/messages.ben.observed:
  source: xm924f
  linted: zkeb7g
  text: 日志中的记录：{visitor}
break-a-rule/messages.ben.happened:
  source: 6t936o
  linted: ngounv
  text: '`shop` 的日志里没有来自 `ben` 地址的请求。'
break-a-rule/messages.ben.next:
  source: xhbtid
  linted: sh2x8q
  text: '`worker-2` 把数据包发往哪里？把该节点与 `worker-4` 对比。'
break-a-rule/messages.cem.expected:
  source: fat8b1
  linted: xa8w8w
  text: shop 的日志记录了 cem 的地址
break-a-rule/messages.cem.observed:
  source: xm924f
  linted: zkeb7g
  text: 日志中的记录：{visitor}
break-a-rule/messages.cem.happened:
  source: sh6f4z
  linted: 9ytfag
  text: '`shop` 的日志里没有来自 `cem` 地址的请求。'
break-a-rule/messages.cem.next:
  source: 54cn91
  linted: ufj82g
  text: 数据包到底有没有离开 `worker-3`？把该节点与 `worker-4` 对比。
break-a-rule/messages.dan.expected:
  source: wrko8e
  linted: nzqwdq
  text: shop 的日志记录了 dan 的地址
break-a-rule/messages.dan.observed:
  source: xm924f
  linted: zkeb7g
  text: 日志中的记录：{visitor}
break-a-rule/messages.dan.happened:
  source: v1bz9w
  linted: jjqbjr
  text: '`shop` 的日志里没有来自 `dan` 的请求。'
break-a-rule/messages.dan.next:
  source: xvmhwk
  linted: ud5x8y
  text: 响应的是哪个 Pod？为什么？从 `kubectl get pods -o wide` 查起。
break-a-rule/messages.vault.expected:
  source: oasj7o
  linted: qdarth
  text: vault 不可达
break-a-rule/messages.vault.observed:
  source: nn1w10
  linted: 0avx4t
  text: shop 能访问它
break-a-rule/messages.vault.happened:
  source: 6vz4q4
  linted: su3o3y
  text: '`shop` 访问到了必须保持隔离的 `vault`。'
break-a-rule/messages.vault.next:
  source: xa8m0y
  linted: bgpg9d
  text: 这个 NetworkPolicy 是有意设置的。用 `kubectl apply -f policy.yaml` 恢复它。
break-a-rule/phrases.unaddressed:
  source: cch0md
  linted: mu04ne
  text: worker-5 上的新 Pod 分不到地址
break-a-rule/phrases.other-range:
  source: rm9zks
  linted: l94yl0
  text: worker-5 上的新 Pod 分到了 {ip}
break-a-rule/phrases.no-request:
  source: 0zoytc
  linted: a66kpx
  text: 没有请求
break-a-rule/phrases.bridge:
  source: 6gzio3
  linted: aj0sz5
  text: 网桥
break-a-rule/phrases.outside:
  source: eke0hg
  linted: 2pogv3
  text: 外部
break-a-rule/facts.nat:
  source: h1fh1w
  linted: taqwm8
  text: '`worker-1` 上有一条规则对 Pod 之间的流量做了地址伪装。'
break-a-rule/facts.route:
  source: omqxo8
  linted: g39d2j
  text: '`worker-2` 没有 10.244.3.0/24 的路由，那是 `worker-4` 的 Pod CIDR。'
break-a-rule/facts.forwarding:
  source: 8dx8fi
  linted: a7jcxt
  text: '`worker-3` 关闭了 IP 转发。'
break-a-rule/facts.range:
  source: slkuho
  linted: tv51n2
  text: '`dan` 运行在 `worker-5` 上，地址却来自 `worker-4` 的 Pod CIDR。'
break-a-rule/milestones.range.gained:
  source: fork7c
  linted: mjwo2z
  text: '`worker-5` 上的新 Pod 会从本节点的 Pod CIDR 获得地址了。'
break-a-rule/hints.0:
  source: 771iqm
  linted: 6zt26c
  text: 先看 `kubectl get pods -o wide` 和 `kubectl get networkpolicies`，再到每个客户端所在的节点上执行 `iptables -t nat -S POSTROUTING`、`ip route`、`sysctl net.ipv4.ip_forward` 和 `head -n 20 /etc/cni/net.d/*`。
break-a-rule/hints.1:
  source: 2uql2n
  linted: 4expm7
  text: worker-1 多了一条 NAT 规则，worker-2 少了一条路由，worker-3 不转发数据包，worker-5 则从 worker-4 的网段分配地址。
break-a-rule/hints.2:
  source: 157gye
  linted: oaa2gc
  text: worker-1：`iptables -t nat -D POSTROUTING 1`。worker-2：`ip route add 10.244.3.0/24 via 192.168.64.6`。worker-3：`sysctl -w net.ipv4.ip_forward=1`。worker-5：`rm /etc/cni/net.d/05-pods.conflist`。然后删除 dan，重新提交 pods.yaml。
break-a-rule/simplified.0:
  source: tdnz8u
  linted: ty6rk2
  text: 许多真实的网络插件会自行恢复缺失的路由，模拟的插件不会。
break-a-rule/simplified.1:
  source: x00sw6
  linted: 4fl5da
  text: 在真实节点上，修改子网后还必须删除网桥 `cni0`。这里的网桥会自动获得新地址。
nine-proofs/task:
  source: 935n7d
  linted: kv77yr
  text: |-
    # 用九项测试检验网络模型

    Pod `shop` 和 `cafe` 运行在 `worker-1` 上，`guest` 运行在 `worker-2` 上，三者都在 80 端口运行着 Web 服务器。`shop` 还有第二个容器 `side`，并且配有一个 Service，ClusterIP 为 `10.96.0.50`，节点端口为 30080。

    对九项测试，逐一**预测结果指向哪个 Pod 或节点**。然后选出唯一能证明 Pod 之间没有 NAT 的那个现象。

    作答之后，动手做一遍这些测试。用 `kubectl get pods,nodes -o wide` 可以查看地址。
nine-proofs/steps.proofs/own-ip:
  source: 2koxot
  linted: a4280n
  text: |-
    逐条检验网络模型的原则。`shop` 和 `cafe` 在 `worker-1` 上，`guest` 在 `worker-2` 上：Pod 用的是节点的地址吗？

    `kubectl get pods -o wide; kubectl exec cafe -- hostname -i`
nine-proofs/steps.proofs/flat:
  source: h3b3hk
  linted: osrcj3
  text: |-
    都说 Pod 网络是扁平的。看看这是否意味着 `worker-2` 上的 `guest` 与 `worker-1` 直连。

    `kubectl get nodes -o wide; ssh worker-1 ip route | grep via`
nine-proofs/steps.proofs/shared:
  source: ml7fta
  linted: z8q41a
  text: |-
    `side` 是 Pod `shop` 里的第二个容器。

    `kubectl exec shop -c side -- hostname -i`
nine-proofs/steps.proofs/machine:
  source: o8mxln
  linted: ymvdg9
  text: '`shop` 和 `cafe` 在同一个节点上，都监听 80 端口。'
nine-proofs/steps.proofs/pods-see:
  source: 9vx51s
  linted: hts3jc
  text: |-
    这个请求会经过两个节点。服务端每行日志的开头，就是它看到的源地址。

    `kubectl exec guest -- curl -so /dev/null $(kubectl get pod cafe -o jsonpath={.status.podIP}); kubectl logs cafe --tail=1`
nine-proofs/steps.proofs/nodes-see:
  source: kxwooi
  linted: i3ajuv
  text: |-
    节点也必须能访问自己的 Pod，否则 kubelet 就无法探测。

    `ssh worker-1 curl -so /dev/null $(kubectl get pod cafe -o jsonpath={.status.podIP}); kubectl logs cafe --tail=1`
nine-proofs/steps.proofs/same-inside:
  source: 9ac9c4
  linted: j9c5ut
  text: |-
    应用常常要把自己的地址告诉对端。`guest` 自己看到的地址，和 `cafe` 日志里的一样吗？

    `kubectl exec guest -- hostname -i`
nine-proofs/steps.proofs/layers:
  source: q6yrte
  linted: 58qm4k
  text: |-
    Service 是 Pod 网络之上的一层。没有哪个 Pod 的地址是 10.96.0.50。

    `kubectl get services,endpointslices`
nine-proofs/steps.proofs/outside:
  source: h8t3os
  linted: u7k90h
  text: |-
    网络模型对集群外的客户端不作保证。这个请求从 `worker-2` 进入，`shop` 却在 `worker-1` 上。

    `curl -so /dev/null worker-2:30080; kubectl logs shop -c web --tail=1`
nine-proofs/steps.no-nat:
  source: o9rbm7
  linted: 2zo1vp
  text: 同事不信 Pod 之间没有 NAT。选一条证据给他看。
nine-proofs/predictions.proofs.ask:
  source: okmhpd
  linted: dtlf8j
  text: 每项测试的结果指向哪个 Pod 或节点？
nine-proofs/predictions.proofs.options.own-ip:
  source: gp86gx
  linted: qz4enb
  text: 1. cafe 执行 hostname -i，输出的是谁的地址？
nine-proofs/predictions.proofs.options.flat:
  source: qxsg9q
  linted: pax5rx
  text: 2. worker-1 查询通往 guest 的路由，下一跳是谁？
nine-proofs/predictions.proofs.options.shared:
  source: i28gx0
  linted: 44sx4r
  text: 3. side 执行 hostname -i，输出的是谁的地址？
nine-proofs/predictions.proofs.options.machine:
  source: axr7cr
  linted: vnm8nv
  text: 4. cafe 请求 localhost:80，响应的是哪个 Pod？
nine-proofs/predictions.proofs.options.pods-see:
  source: xewm58
  linted: edprqv
  text: 5. guest 请求 cafe 的 IP，cafe 记录的客户端是谁？
nine-proofs/predictions.proofs.options.nodes-see:
  source: 4p51ws
  linted: pbq1y8
  text: 6. worker-1 请求 cafe 的 IP，cafe 记录的客户端是谁？
nine-proofs/predictions.proofs.options.same-inside:
  source: 7dc1qm
  linted: 53qere
  text: 7. guest 执行 hostname -i，输出的是谁的地址？
nine-proofs/predictions.proofs.options.layers:
  source: 48eyuf
  linted: sn613l
  text: 8. guest 请求 10.96.0.50，响应的是哪个 Pod？
nine-proofs/predictions.proofs.options.outside:
  source: 24fn65
  linted: o9txjv
  text: 9. 你从外部请求 worker-2:30080，shop 记录的客户端是谁？
nine-proofs/predictions.proofs.options.whose:
  source: q7rd4u
  linted: qfv8aa
  text: Pod 或节点
nine-proofs/predictions.proofs.options.shop:
  source: gk4p62
  linted: bmqtpm
  text: shop
nine-proofs/predictions.proofs.options.cafe:
  source: 3ce7ob
  linted: iv139r
  text: cafe
nine-proofs/predictions.proofs.options.guest:
  source: puecbe
  linted: fgu9x3
  text: guest
nine-proofs/predictions.no-nat.ask:
  source: b3flb4
  linted: 706rty
  text: 如果节点对 Pod 之间的流量做了地址伪装，哪个现象会改变？
nine-proofs/predictions.no-nat.options.answer:
  source: ea9xol
  linted: 62mmk7
  text: guest 收到 cafe 的响应
nine-proofs/predictions.no-nat.options.service:
  source: rkbphp
  linted: b0kdzy
  text: guest 通过 Service 收到响应
nine-proofs/predictions.no-nat.options.log:
  source: 9xem9g
  linted: wvkpoc
  text: cafe 的日志显示 guest 的地址
nine-proofs/predictions.no-nat.options.route:
  source: kyg9jr
  linted: m33tss
  text: worker-2 有通往 worker-1 上各 Pod 的路由
nine-proofs/checks.basic.title:
  source: ixp1ma
  linted: 9swf6j
  text: 测试 1 到 4
nine-proofs/checks.basic.proves:
  source: pf7g09
  linted: 9sp0q0
  text: 每个 Pod 都有一个地址和自己的端口，其他节点通过路由访问它。
nine-proofs/checks.required.title:
  source: v8l263
  linted: kd72ju
  text: 测试 5 到 7
nine-proofs/checks.required.proves:
  source: ipnaep
  linted: yh0zw0
  text: Pod 和节点看到的都是对方的真实地址。
nine-proofs/checks.layered.title:
  source: vasvw8
  linted: 64lxcg
  text: 测试 8 和 9
nine-proofs/checks.layered.proves:
  source: z0qr3q
  linted: 6wk8vo
  text: Service 会转换目的地址，节点端口默认还会转换源地址。
nine-proofs/checks.no-nat.title:
  source: 7zb8tk
  linted: n5idvw
  text: 没有 NAT 的证据
nine-proofs/checks.no-nat.proves:
  source: mjvgtc
  linted: dvoplo
  text: 一个现象只有在规则被违反时会随之改变，才能作为这条规则的证据。
nine-proofs/messages.basic.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
nine-proofs/messages.basic.next:
  source: qqxw15
  linted: 5j9t01
  text: 做一遍这项测试，再用 `kubectl get pods,nodes -o wide` 查出得到的地址属于谁。
nine-proofs/messages.basic/one-link.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
nine-proofs/messages.basic/one-link.next:
  source: 1z0qqs
  linted: yghyij
  text: guest 不在 worker-1 所连的链路上，所以数据包需要经过路由器。扁平网络没有 NAT，但可以有路由器。
nine-proofs/messages.basic/port-taken.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
nine-proofs/messages.basic/port-taken.next:
  source: mmc6eb
  linted: 4ktgqi
  text: 每个 Pod 都有自己的回环接口和端口，所以 localhost 指的就是发出请求的那个 Pod。
nine-proofs/messages.required.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
nine-proofs/messages.required.next:
  source: 0cef6m
  linted: b0su5u
  text: 做一遍这项测试。`kubectl logs cafe --tail=1` 输出的第一个字段就是客户端的地址。
nine-proofs/messages.layered.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
nine-proofs/messages.layered.next:
  source: d8o67f
  linted: mji8wv
  text: 做一遍这项测试，再用 `kubectl logs shop -c web --tail=1` 查看最新的一行日志。
nine-proofs/messages.no-nat/route.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
nine-proofs/messages.no-nat/route.next:
  source: a680rn
  linted: s6kjrz
  text: NAT 规则不会改变路由表。哪个现象取决于数据包的源地址？
nine-proofs/messages.no-nat/answer.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
nine-proofs/messages.no-nat/answer.next:
  source: 1wpmy8
  linted: 730sso
  text: NAT 会在回包中把地址改回去，所以客户端照样能收到响应。想一想服务端会看到什么。
nine-proofs/messages.no-nat/service.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
nine-proofs/messages.no-nat/service.next:
  source: wix7mp
  linted: zbiap6
  text: Service 本来就要做 DNAT，即使再加上 SNAT，响应也照样能到达。想一想服务端会看到什么。
nine-proofs/hints.0:
  source: x541el
  linted: u2wbpw
  text: 在 Pod 的任何一个容器中执行 hostname -i，输出的都是 Pod 的地址。服务端的日志显示的是请求的源地址。
nine-proofs/hints.1:
  source: frb18o
  linted: sjik3c
  text: 测试 2 的下一跳是一个节点。在测试 9 中，收到请求的节点会改写源地址。
nine-proofs/hints.2:
  source: 0thh4n
  linted: 47gdwo
  text: 答案依次是 cafe、worker-2、shop、cafe、guest、worker-1、guest、shop 和 worker-2。只有服务端的日志才能看出有没有 NAT。
nine-proofs/simplified.0:
  source: 1orfx4
  linted: 5i6mq2
  text: 这九项测试用来说明网络模型及其适用范围，并不是官方的规则列表。
quiz.far-node.stem:
  source: 31918q
  linted: q5tba4
  text: 按照现行的网络模型，节点上的 Agent（如 kubelet）必须能访问哪些 Pod？
quiz.far-node.options.every:
  source: 6wujwo
  linted: 3397un
  text: 集群中的所有 Pod
quiz.far-node.options.own:
  source: 9h45nw
  linted: fijvoq
  text: 该节点上的 Pod
quiz.far-node.options.none:
  source: j6r2u3
  linted: ryprs5
  text: 不必访问任何 Pod
quiz.far-node.explanations.every:
  source: 37jzq3
  linted: piqvwc
  text: 早期的描述有这个要求，大多数网络也能做到，但现行规则的范围更小。
quiz.far-node.explanations.own:
  source: wha5d6
  linted: or91ce
  text: kubelet 必须探测自己的 Pod，而其他节点有各自的 kubelet。
quiz.far-node.explanations.none:
  source: fcgp88
  linted: 99kubt
  text: kubelet 从节点发出探测，所以必须能访问自己的 Pod。
quiz.device.stem:
  source: oiqmhq
  linted: zsrmip
  text: Pod 的 IP 地址由哪个组件分配？
quiz.device.options.docker:
  source: f5cx8k
  linted: zb3hog
  text: 所在节点上的 Linux 网桥
quiz.device.options.api:
  source: gnalhm
  linted: xx9nfh
  text: API 服务器，在创建时分配
quiz.device.options.plugin:
  source: 8iaq7z
  linted: wv69br
  text: 所在节点上的网络插件
quiz.device.explanations.docker:
  source: 1t3sal
  linted: ofir43
  text: 网桥只转发帧，不分配地址。有些节点上根本没有网桥。
quiz.device.explanations.api:
  source: pu1zsc
  linted: 52qo6j
  text: Pod 的沙箱创建之后，API 服务器才从 kubelet 那里得知地址。
quiz.device.explanations.plugin:
  source: qvunse
  linted: j9kikz
  text: 每创建一个沙箱，容器运行时都会调用插件，由插件分配一个空闲地址。
quiz.addresses.stem:
  source: xrsi7q
  linted: 1fiqsa
  text: 在只使用 IPv4 的集群中，一个 Pod 有两个容器。它们总共有几个 Pod IP 地址？
quiz.addresses.explanations.right:
  source: f3foio
  linted: zqr35r
  text: 一个。地址属于 Pod，其中的容器就像同一台机器上的进程一样共用它。
quiz.addresses.explanations.wrong:
  source: htwndk
  linted: 1vxqp7
  text: 这些容器共用一个网络命名空间，所以在两个容器中执行 hostname -i，输出的地址相同。
quiz.addresses.explanations.network-model/one-ip-each:
  source: 7d1iyh
  linted: gbnh6a
  text: 容器没有各自的地址，因为 Pod 才是拥有地址的最小单位。
quiz.internet.stem:
  source: z24m4g
  linted: t3d4s6
  text: Pod 连接互联网上的服务器时，数据包的源地址通常会怎样？
quiz.internet.options.kept:
  source: tzshf7
  linted: ovj91g
  text: 按模型的要求保持不变
quiz.internet.options.changed:
  source: cjwioc
  linted: huai36
  text: 被节点或网关替换
quiz.internet.options.refused:
  source: v7rtdq
  linted: rwy3st
  text: 导致数据包被拒绝
quiz.internet.explanations.kept:
  source: spowf7
  linted: wqnrv1
  text: 禁止 NAT 的规则针对的是 Pod 之间的流量。来自互联网的回包到不了私有地址。
quiz.internet.explanations.changed:
  source: c3ap3j
  linted: yxfjeg
  text: Pod 地址通常是私有地址，所以要用 SNAT 换成服务器能够回复的地址。
quiz.internet.explanations.refused:
  source: d3k5og
  linted: 4iyxsy
  text: 只要没有 NetworkPolicy 或防火墙阻止，Pod 就可以连接互联网。
quiz.typo.stem:
  source: pod4i6
  linted: e9wm68
  text: 你正在评审一个新网络插件的设计文档。对于从一个 Pod IP 到另一个 Pod IP 的流量，网络模型有什么要求？
quiz.typo.options.without:
  source: k0nu6c
  linted: tfcko9
  text: 必须不经地址转换就送达
quiz.typo.options.another:
  source: 9qszpl
  linted: wl7s8y
  text: 必须经过一个共用的 NAT 网关
quiz.typo.options.own:
  source: mx3nkj
  linted: ob5cfo
  text: 必须由发送方的节点转换地址
quiz.typo.explanations.without:
  source: eh1i0f
  linted: bqrvqu
  text: 目的端看到的地址，必须与源 Pod 看到的自身地址相同，这就排除了 NAT。
quiz.typo.explanations.another:
  source: 85cy5c
  linted: c9krn8
  text: 连接虽然仍能成功，但网关会隐藏源 Pod 的地址。
quiz.typo.explanations.own:
  source: cxuik2
  linted: xgvr72
  text: 那样服务端看到的就是节点而不是 Pod，这正是模型所禁止的。
quiz.policy.stem:
  source: c7gpgu
  linted: nxkngg
  text: 一个已生效的 NetworkPolicy 阻断了通往某个 Pod 的所有连接。这与“Pod 之间能够互访”的规则是什么关系？
quiz.policy.options.answered:
  source: 23lr3v
  linted: quxxus
  text: 规则优先，所以 Pod 仍然可达
quiz.policy.options.broken:
  source: 0zeyl3
  linted: 0au3kq
  text: 违反了规则，所以集群有问题
quiz.policy.options.closed:
  source: 86dwgh
  linted: 2d37qp
  text: 规则允许这样做，所以 Pod 不可达
quiz.policy.explanations.answered:
  source: f9wv54
  linted: 7knqhe
  text: 凡是策略不允许的流量，插件都会丢弃，模型不会凌驾于策略之上。
quiz.policy.explanations.broken:
  source: dcrdpr
  linted: ak3spy
  text: 网络有能力送达这些数据包，只是按你的要求才丢弃它们。
quiz.policy.explanations.closed:
  source: ip25uh
  linted: bz88k9
  text: 模型要求所有 Pod 之间都能连通，但有意隔离的情况除外。
quiz.routers.stem:
  source: jstuy9
  linted: n7ahfq
  text: 两个节点在同一条链路上，各有通往对方 Pod 的路由。一个节点上的进程（不在 Pod 中）连接另一个节点上的 Pod。有几个路由器会转发这个数据包？
quiz.routers.explanations.right:
  source: qu4kw4
  linted: 5ioc60
  text: 一个。第一个节点是发送方，第二个节点把数据包路由给自己的 Pod。
quiz.routers.explanations.wrong:
  source: ss9t2p
  linted: 0ojuh8
  text: 只数转发数据包的机器，发送方和目的端都不算。
quiz.routers.explanations.network-model/flat-is-one-link:
  source: 1bjcsb
  linted: 8rx1b9
  text: Pod 不在两个节点之间的链路上，所以必须由它所在的节点来路由这个包。
quiz.same-port.stem:
  source: rh4n6g
  linted: n067ks
  text: 同一节点上的两个 Pod 都监听 80 端口。第三个 Pod 向它们的 Pod IP 各发送一个请求，结果会怎样？
quiz.same-port.options.both:
  source: rr1vte
  linted: e1wpj4
  text: 两个 Pod 各自响应自己的请求
quiz.same-port.options.one:
  source: 8be584
  linted: yh9d27
  text: 只有先启动的 Pod 会响应
quiz.same-port.options.shared:
  source: fnsvpu
  linted: 95r8js
  text: 两个 Pod 以随机顺序响应
quiz.same-port.explanations.both:
  source: slg6zr
  linted: c0clu2
  text: 每个 Pod 都有自己的地址和端口，所以不会冲突。
quiz.same-port.explanations.one:
  source: uf55y1
  linted: gwg5an
  text: 端口只在同一个网络命名空间内才会冲突，而这两个 Pod 各有各的网络命名空间。
quiz.same-port.explanations.shared:
  source: j7qbe1
  linted: 71b7rc
  text: 要分发连接，得有一个共用的地址，比如 Service 的地址，而这些请求用的是 Pod IP。
quiz.masqueraded.stem:
  source: skz4t0
  linted: bejxwu
  text: 某节点配置有误，对本节点 Pod 发往其他 Pod 的所有流量都做了地址伪装。这个节点上的 Pod 访问服务端时，会看到什么？
quiz.masqueraded.options.silent:
  source: a03c1i
  linted: 25ufwe
  text: 等待很久后超时
quiz.masqueraded.options.answered:
  source: 6y9a1i
  linted: dn6e9v
  text: 正常的成功响应
quiz.masqueraded.options.refused:
  source: znjg4s
  linted: h24t6v
  text: 立即出现连接错误
quiz.masqueraded.explanations.silent:
  source: j6jbvh
  linted: 82fil4
  text: 节点会记住这条连接并转换回包，所以响应能到达客户端。
quiz.masqueraded.explanations.answered:
  source: 0wcij0
  linted: aum40c
  text: NAT 对客户端是透明的，只有服务端会看到错误的源地址。
quiz.masqueraded.explanations.refused:
  source: 43oqsh
  linted: wwidhi
  text: 服务端收到的是一条来自节点地址的普通连接，没有理由拒绝。
quiz.service.stem:
  source: 1lgsf8
  linted: fhg331
  text: 在 kube-proxy 的常规设置下，一个 Pod 通过 Service 的 ClusterIP 访问另一个 Pod。服务端看到的源地址是什么？
quiz.service.options.node:
  source: qaw60t
  linted: 0sfy5i
  text: 某个节点的地址
quiz.service.options.virtual:
  source: ba0q7g
  linted: 65ymmu
  text: Service 的地址
quiz.service.options.client:
  source: iag14u
  linted: kkmcqv
  text: 客户端 Pod 的地址
quiz.service.explanations.node:
  source: m25mhi
  linted: 6kze8y
  text: 这是外部客户端的默认情况。客户端是 Pod 时，不做 SNAT，回包也能返回。
quiz.service.explanations.virtual:
  source: dj9rx7
  linted: dw1bp4
  text: Service 的地址是请求的目的地址，绝不会变成它的源地址。
quiz.service.explanations.client:
  source: hen86a
  linted: ftm4af
  text: DNAT 把 Service 的地址换成服务端的地址，源地址保持不变。
quiz.without-plugin.stem:
  source: f5rnwe
  linted: ffr1rw
  text: 你创建了集群，但没有安装网络插件。kubectl get nodes 显示的节点状态是什么？
quiz.without-plugin.options.ready:
  source: 56vl98
  linted: bhw1pb
  text: Ready
quiz.without-plugin.options.absent:
  source: ymbfu4
  linted: 4tc2ca
  text: 没有状态，因为节点无法注册
quiz.without-plugin.explanations.ready:
  source: 83z2y4
  linted: v4a12g
  text: Kubernetes 定义了网络模型，但并不实现它，所以节点上没有 Pod 网络。
quiz.without-plugin.explanations.not-ready:
  source: 0tcy8o
  linted: sjtzha
  text: 运行时会报告网络未就绪。只有使用 hostNetwork 的 Pod 才能在这个节点上启动。
quiz.without-plugin.explanations.absent:
  source: ye9fx7
  linted: kwgtff
  text: kubelet 通过节点自己的网络访问 API 服务器，不需要插件。
misconceptions.all-must-connect.belief:
  source: bxm424
  linted: oy0ksi
  text: 如果两个 Pod 连不通，网络就违反了模型。
misconceptions.all-must-connect.truth:
  source: vjbwsf
  linted: tw9exp
  text: 模型允许有意隔离 Pod，比如使用 NetworkPolicy。
misconceptions.answered-means-no-nat.belief:
  source: 8na7h5
  linted: 8mi984
  text: 只要 Pod 能收到响应，网络就是正确的。
misconceptions.answered-means-no-nat.truth:
  source: ec9oox
  linted: 0iqdcy
  text: 经过 NAT 也能收到响应，响应还可能来自地址重复的另一个 Pod。要查看服务端的日志。
misconceptions.client-is-always-seen.belief:
  source: apz203
  linted: 1a7oxr
  text: 集群中的服务端总能看到客户端的地址。
misconceptions.client-is-always-seen.truth:
  source: xkeqzt
  linted: z53njb
  text: 这条规则只针对集群内部的流量。外部客户端往往显示为节点的地址。
misconceptions.service-hides-the-client.belief:
  source: bsgk7h
  linted: s7i9mz
  text: Service 后面的 Pod 看到的客户端是 Service 或节点。
misconceptions.service-hides-the-client.truth:
  source: 5pvzm2
  linted: sqar4m
  text: 客户端是 Pod 时，Service 通常只改写目的地址，所以服务端看到的就是那个 Pod。
misconceptions.flat-is-one-link.belief:
  source: dzs0bw
  linted: 3me6hr
  text: 扁平网络中没有路由器，因为所有 Pod 都在同一条链路上。
misconceptions.flat-is-one-link.truth:
  source: q0juqf
  linted: 8yb9kt
  text: 扁平是指不转换地址，节点仍然充当路由器。
misconceptions.one-ip-each.belief:
  source: lhtk19
  linted: 626mnn
  text: 每个容器都有自己的 IP 地址。
misconceptions.one-ip-each.truth:
  source: xq82yo
  linted: jos4c4
  text: 地址属于 Pod，由其中的所有容器共用。
misconceptions.docker-gives-addresses.belief:
  source: 5h0ohm
  linted: dx0qvj
  text: Pod 的地址由 docker0 网桥分配。
misconceptions.docker-gives-addresses.truth:
  source: tkzzmw
  linted: cuh49v
  text: 地址由网络插件分配，而且大多数节点上没有 docker0。
misconceptions.ports-clash.belief:
  source: y2tjad
  linted: 6z1fq8
  text: 同一节点上的两个 Pod 不能都使用 80 端口。
misconceptions.ports-clash.truth:
  source: 7xxjgl
  linted: 0bm5m2
  text: 可以都使用，因为每个 Pod 都有自己的 IP 地址和端口。
misconceptions.every-node-must.belief:
  source: 8jlpk1
  linted: m94jzt
  text: 每个节点都必须能访问所有 Pod。
misconceptions.every-node-must.truth:
  source: ixeexg
  linted: 68b9xv
  text: 模型只要求节点上的 Agent 能访问该节点上的 Pod。
misconceptions.network-is-built-in.belief:
  source: 9t1d74
  linted: 47prrf
  text: Kubernetes 自带 Pod 网络。
misconceptions.network-is-built-in.truth:
  source: p2gy62
  linted: g9sxjd
  text: Kubernetes 只定义要求，由插件来实现。没有插件，节点会一直处于 NotReady 状态。
