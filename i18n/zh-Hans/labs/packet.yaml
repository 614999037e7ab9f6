across-the-router/task:
  source: 67531i
  linted: 8iej3x
  text: |-
    # 路由器不认识 Pod

    `stock` 在另一个节点上，中间的路由器会丢弃发往 Pod 地址的包。**把请求路由进 VXLAN 隧道 `flannel.1`，再指定外层包的目的地址**。
across-the-router/level.cue:
  source: ay9ckb
  linted: 5dbwun
  text: 先点击路由，再点击外层地址，然后补全命令。
across-the-router/level.learned:
  source: deq949
  linted: op9zni
  text: '**覆盖网络**。VXLAN 把 Pod 的包封装在节点到节点的包里，内层的两个 Pod 地址不变，没有 NAT。可 Pod 一重建地址就变了，那时网店该调用哪个地址呢？'
across-the-router/checks.tunnel.title:
  source: jejfsn
  linted: bd28zd
  text: 请求进入隧道
across-the-router/checks.tunnel.proves:
  source: n0lytd
  linted: 9dfpsq
  text: 路由把发往其他节点 Pod CIDR 的包送进隧道。
across-the-router/checks.replies.title:
  source: ygle1s
  linted: ftrt7c
  text: stock 有响应，且看到的是 shop 的地址
across-the-router/checks.replies.proves:
  source: qykcvf
  linted: ft7kb1
  text: 外层包从节点发往节点。
across-the-router/messages.tunnel.expected:
  source: kv6vju
  linted: 3nydc9
  text: 有一条进入隧道的路由
across-the-router/messages.tunnel.observed:
  source: 120k7h
  linted: 9ltqfx
  text: 没有
across-the-router/messages.tunnel.happened:
  source: junep9
  linted: pgsegg
  text: '`worker-1` 为请求选择的路由不通向 `flannel.1`。'
across-the-router/messages.tunnel.next:
  source: 0k6fpr
  linted: 6go2jd
  text: '`ssh worker-1 ip route get 10.244.1.2` 会显示这条路由。'
across-the-router/messages.to-the-router.expected:
  source: kv6vju
  linted: 3nydc9
  text: 有一条进入隧道的路由
across-the-router/messages.to-the-router.observed:
  source: 120k7h
  linted: 9ltqfx
  text: 没有
across-the-router/messages.to-the-router.happened:
  source: 98hbud
  linted: p38s2i
  text: '`worker-1` 从 `eth0` 发出请求，路由器把它丢弃了。'
across-the-router/messages.to-the-router.next:
  source: r7phi2
  linted: kx6ewx
  text: 哪个接口能对路由器隐藏 Pod 的地址？
across-the-router/messages.no-neighbor.expected:
  source: kv6vju
  linted: 3nydc9
  text: 有一条进入隧道的路由
across-the-router/messages.no-neighbor.observed:
  source: ajoo43
  linted: pha41v
  text: 内核拒绝了路由
across-the-router/messages.no-neighbor.happened:
  source: lwwp70
  linted: rzsgxv
  text: 内核拒绝了这条路由，因为它的下一跳不在 `worker-1` 直连的链路上。
across-the-router/messages.no-neighbor.next:
  source: 3mwdec
  linted: s6htgt
  text: 另一个节点在路由器后面，所以要走隧道。隧道里的下一跳需要加上 `onlink`。
across-the-router/messages.unused.expected:
  source: kv6vju
  linted: 3nydc9
  text: 有一条进入隧道的路由
across-the-router/messages.unused.observed:
  source: 120k7h
  linted: 9ltqfx
  text: 没有
across-the-router/messages.unused.happened:
  source: oueptz
  linted: 4kwrjb
  text: 隧道有外层地址了，但没有路由把请求送进隧道。
across-the-router/messages.unused.next:
  source: s796zo
  linted: 12ou7w
  text: 出接口由什么决定？
across-the-router/messages.replies.expected:
  source: ctgv5p
  linted: 1ekvtp
  text: 收到 stock 的响应
across-the-router/messages.replies.observed:
  source: mlbwov
  linted: 5xdg0y
  text: 没有响应
across-the-router/messages.replies.happened:
  source: 840i1d
  linted: ki1j9u
  text: 路由和外层地址都对，但收不到 `stock` 的响应。
across-the-router/messages.replies.next:
  source: 27n4dm
  linted: l56k4s
  text: 撤销其他修改。
across-the-router/messages.no-entry.expected:
  source: ctgv5p
  linted: 1ekvtp
  text: 收到 stock 的响应
across-the-router/messages.no-entry.observed:
  source: mlbwov
  linted: 5xdg0y
  text: 没有响应
across-the-router/messages.no-entry.happened:
  source: 9972is
  linted: hnm6b1
  text: 请求进了隧道，但外层包没有目的地址。
across-the-router/messages.no-entry.next:
  source: 9k3epu
  linted: 790oj8
  text: 隧道从转发数据库里查这个地址，可以用 `bridge fdb` 修改。路由器能把包送到哪个地址？
across-the-router/messages.other-mac.expected:
  source: ctgv5p
  linted: 1ekvtp
  text: 收到 stock 的响应
across-the-router/messages.other-mac.observed:
  source: mlbwov
  linted: 5xdg0y
  text: 没有响应
across-the-router/messages.other-mac.happened:
  source: z4h5no
  linted: 7p50j7
  text: 你的条目写的不是隧道对端的 MAC 地址，所以外层数据包没有目的地址。
across-the-router/messages.other-mac.next:
  source: uz58ix
  linted: 8jfgz5
  text: '`ssh worker-1 ip neigh` 会显示下一跳的 MAC 地址。'
across-the-router/messages.loop.expected:
  source: ctgv5p
  linted: 1ekvtp
  text: 收到 stock 的响应
across-the-router/messages.loop.observed:
  source: mlbwov
  linted: 5xdg0y
  text: 没有响应
across-the-router/messages.loop.happened:
  source: 8tpcr7
  linted: qxly7l
  text: 这个外层地址也在 Pod CIDR 里，路由又把它送回隧道，所以内核丢弃了这个包。
across-the-router/messages.loop.next:
  source: 6ug2u2
  linted: kcst3n
  text: 路由器认识哪些地址？
across-the-router/messages.router.expected:
  source: ctgv5p
  linted: 1ekvtp
  text: 收到 stock 的响应
across-the-router/messages.router.observed:
  source: mlbwov
  linted: 5xdg0y
  text: 没有响应
across-the-router/messages.router.happened:
  source: xft9hg
  linted: 385y2b
  text: 外层包的终点是路由器，而路由器上没有隧道，无法解封装。
across-the-router/messages.router.next:
  source: fyst8p
  linted: xlpio9
  text: 路由器只负责转发。隧道的另一端在哪里？
across-the-router/messages.elsewhere.expected:
  source: ctgv5p
  linted: 1ekvtp
  text: 收到 stock 的响应
across-the-router/messages.elsewhere.observed:
  source: mlbwov
  linted: 5xdg0y
  text: 没有响应
across-the-router/messages.elsewhere.happened:
  source: livxyb
  linted: gqpelx
  text: 外层包的目的地无法把内层包交给 `stock`。
across-the-router/messages.elsewhere.next:
  source: bqwafj
  linted: w7a0hc
  text: 隧道的另一端在哪里？
across-the-router/messages.translated.expected:
  source: o9slxc
  linted: ex6iea
  text: stock 看到 shop 的地址
across-the-router/messages.translated.observed:
  source: nswe0x
  linted: k9z760
  text: 看到了别的地址
across-the-router/messages.translated.happened:
  source: adhvuo
  linted: i5vhti
  text: '`stock` 有响应，但一条 NAT 规则改写了源地址，而 Pod 之间必须看到对方的真实地址。'
across-the-router/messages.translated.next:
  source: hega6j
  linted: htsb3n
  text: 隧道不需要 NAT，删掉这条规则。
across-the-router/messages.next-hop.expected:
  source: ctgv5p
  linted: 1ekvtp
  text: 收到 stock 的响应
across-the-router/messages.next-hop.observed:
  source: mlbwov
  linted: 5xdg0y
  text: 没有响应
across-the-router/messages.next-hop.happened:
  source: 5gatsy
  linted: 1l1osi
  text: 请求进了隧道，但它的路由没有把隧道对端指定为下一跳。
across-the-router/messages.next-hop.next:
  source: jkmpwt
  linted: u02pu9
  text: 对端的地址是 `10.244.1.0`。
across-the-router/messages.other-node.expected:
  source: ctgv5p
  linted: 1ekvtp
  text: 收到 stock 的响应
across-the-router/messages.other-node.observed:
  source: mlbwov
  linted: 5xdg0y
  text: 没有响应
across-the-router/messages.other-node.happened:
  source: w1gja2
  linted: rk6ctm
  text: 你改的是 `worker-2` 的隧道，而它的表项原本是对的。
across-the-router/messages.other-node.next:
  source: wdvx7o
  linted: ppyzen
  text: 撤销这一步。是哪个节点把请求送进隧道的？
across-the-router/messages.refused.expected:
  source: ctgv5p
  linted: 1ekvtp
  text: 收到 stock 的响应
across-the-router/messages.refused.observed:
  source: vry16x
  linted: 3vp8sm
  text: 命令被拒绝了
across-the-router/messages.refused.happened:
  source: ff15y6
  linted: u358ha
  text: 这条命令被拒绝了，所以没有改变任何配置。
across-the-router/messages.refused.next:
  source: wtlxw2
  linted: c4ovnh
  text: 报错里写了哪一部分有问题。
across-the-router/hints.0:
  source: vxz6nu
  linted: 7u2wf3
  text: 外层包要发往 `stock` 所在的节点，`kubectl get nodes -o wide` 能查到它的地址。
across-the-router/hints.1:
  source: 609e0v
  linted: szz6dg
  text: 先运行 `ssh worker-1 ip route replace 10.244.1.0/24 via 10.244.1.0 dev flannel.1 onlink`，再运行 `ssh worker-1 bridge fdb replace 02:00:00:00:00:02 dev flannel.1 dst 192.168.70.3`。
across-the-router/simplified.0:
  source: qiqbjn
  linted: zka3m3
  text: Flannel 会在每个节点上写入这些表项。节点在同一子网时，用普通路由即可。
by-name/task:
  source: g4lifd
  linted: g7iycw
  text: |-
    # 按域名调用

    Service `stock` 迁到了命名空间 `warehouse`，`shop` 再向 CoreDNS 查这个域名就查不到了。**换一个只需查询一次 DNS 的域名来调用它**。
by-name/level.comments.absolute:
  source: gnsrld
  linted: r1mkgp
  exempt: true
  text: 绝对域名以点结尾，如 example.com.
by-name/level.cue:
  source: degmme
  linted: ehk7fi
  text: 按回车，看看 Pod 如何补全域名。
by-name/level.learned:
  source: qp4szt
  linted: lg7qrl
  text: '**搜索域**。域名里的点少于 `ndots` 个时，Pod 先逐个尝试后缀；在 `SERVICE.NAMESPACE.svc.cluster.local` 末尾加点则跳过这一步。网店又能查到库存了，可为什么每笔支付都超时？'
by-name/checks.by-name.title:
  source: s2fb33
  linted: pyxm12
  text: shop 按域名访问到 stock
by-name/checks.by-name.proves:
  source: oic03l
  linted: ha1r1q
  text: Service 的域名里包含它的命名空间。
by-name/checks.one-query.title:
  source: ohjw1e
  linted: qo4bvb
  text: 解析只用一次查询
by-name/checks.one-query.proves:
  source: n5z5c1
  linted: myxhan
  text: 绝对域名按原样查询。
by-name/facts.search:
  source: 717oy7
  linted: iawk4o
  text: 解析器依次追加这些后缀，所以 `stock` 先变成 `stock.default.svc.cluster.local`，落在 `shop` 的命名空间里。怎样写出正确的命名空间？
by-name/messages.by-name.expected:
  source: ctgv5p
  linted: 1ekvtp
  text: 收到 stock 的响应
by-name/messages.by-name.observed:
  source: 6knfdj
  linted: fi10n7
  text: 还没有
by-name/messages.by-name.happened:
  source: 3pl3af
  linted: 1u0khz
  text: '`shop` 还没有通过域名访问到 `stock`：只写名称会查询好几次，CoreDNS 每次都返回 NXDOMAIN。'
by-name/messages.by-name.next:
  source: g4bp31
  linted: xpu0ge
  text: 在这些查询里，命名空间出现在什么位置？
by-name/messages.other-sender.expected:
  source: ctgv5p
  linted: 1ekvtp
  text: 收到 stock 的响应
by-name/messages.other-sender.observed:
  source: 6knfdj
  linted: fi10n7
  text: 还没有
by-name/messages.other-sender.happened:
  source: bapzh6
  linted: raesm5
  text: 这次解析不是 `shop` 发起的，而只有 Pod 才使用集群的 DNS。
by-name/messages.other-sender.next:
  source: k379dw
  linted: blwwhu
  text: 用 `kubectl exec shop` 发送请求。
by-name/messages.by-address.expected:
  source: b6g23e
  linted: w6fve3
  text: 按域名发出请求
by-name/messages.by-address.observed:
  source: fat24j
  linted: 2mhr89
  text: 按地址发出了请求
by-name/messages.by-address.happened:
  source: ibpl25
  linted: kmhgnk
  text: 这次请求直接用了 IP 地址，没有解析域名，Service 一重建就会失效。
by-name/messages.by-address.next:
  source: mhcx19
  linted: gshp6v
  text: 这个 Service 在它的命名空间里叫什么？
by-name/messages.absolute.expected:
  source: ctgv5p
  linted: 1ekvtp
  text: 收到 stock 的响应
by-name/messages.absolute.observed:
  source: acpozn
  linted: j4r5n2
  text: 域名不存在
by-name/messages.absolute.happened:
  source: hh2vks
  linted: j1pr8j
  text: CoreDNS 查不到这个域名：它只查询了一次，也没有追加后缀，所以必须写得完整、准确。
by-name/messages.absolute.next:
  source: irvp19
  linted: kteztj
  text: 这个 Service 的完整域名是什么？
by-name/messages.one-query.expected:
  source: qow9v6
  linted: k5ze4u
  text: 一次查询
by-name/messages.one-query.observed:
  source: aluycr
  linted: fi227p
  text: '{count} 次查询'
by-name/messages.one-query.happened:
  source: b9vn9u
  linted: 75yb56
  text: 查询了 {count} 次才访问到 `stock`，因为按照 `ndots:5`，域名里的点少于五个时会先尝试搜索域。
by-name/messages.one-query.next:
  source: otuy8t
  linted: jkgnxd
  text: 哪次查询成功了？怎样表示一个域名是绝对域名？
by-name/messages.not-called.expected:
  source: ctgv5p
  linted: 1ekvtp
  text: 收到 stock 的响应
by-name/messages.not-called.observed:
  source: 6knfdj
  linted: fi10n7
  text: 还没有
by-name/messages.not-called.happened:
  source: lvg0rk
  linted: 7hgcqk
  text: CoreDNS 解析出了这个域名，但没有请求发往 Service `stock` 的 80 端口。
by-name/messages.not-called.next:
  source: 2lq17n
  linted: 1fhh92
  text: 用 `curl` 调用这个 Service 的该端口。
by-name/messages.not-found.expected:
  source: ctgv5p
  linted: 1ekvtp
  text: 收到 stock 的响应
by-name/messages.not-found.observed:
  source: acpozn
  linted: j4r5n2
  text: 域名不存在
by-name/messages.not-found.happened:
  source: 44idu6
  linted: li4kyj
  text: 这个域名查询了 {count} 次，CoreDNS 每次都返回 NXDOMAIN。
by-name/messages.not-found.next:
  source: g4bp31
  linted: xpu0ge
  text: 在这些查询里，命名空间出现在什么位置？
by-name/hints.0:
  source: zres0v
  linted: kx3uec
  text: Service 的完整域名是 `SERVICE.NAMESPACE.svc.cluster.local`，末尾加点就成了绝对域名。
by-name/hints.1:
  source: 6jp8dc
  linted: 28izay
  text: 运行 `kubectl exec shop -- curl -sS stock.warehouse.svc.cluster.local.`，别漏了末尾的点。
by-name/simplified.0:
  source: i8ssir
  linted: pxlzyn
  text: 多数解析器还会查询 IPv6 地址，查询次数因此翻倍。
cluster-ip/task:
  source: n5oq9t
  linted: kdsntz
  text: |-
    # 哪块网卡上都没有的地址

    `shop` 改为调用 Service `stock` 的 ClusterIP，请求却丢了。**代替 kube-proxy，添加一条 DNAT 规则，把目的地址改写成 Pod 的地址**。
cluster-ip/level.cue:
  source: mc89dh
  linted: 0og2mk
  text: 点击一条 iptables 链，然后补全命令。PREROUTING 处理进入节点的包，OUTPUT 处理节点自己发出的包。
cluster-ip/level.learned:
  source: 0lqi8p
  linted: mppeot
  text: '**DNAT**。没有进程监听 ClusterIP：kube-proxy 写入 iptables 或 nftables 规则，由客户端所在节点改写目的地址。你的规则生效了，可另一个 Service 也有这样的规则，为什么却超时？'
cluster-ip/checks.replies.title:
  source: njmcb3
  linted: fv5koc
  text: 只改写 10.96.0.60，且 stock 有响应
cluster-ip/checks.replies.proves:
  source: 7ut6xo
  linted: m12bdz
  text: 客户端所在的节点把 ClusterIP 换成 Pod 的地址。
cluster-ip/messages.replies.expected:
  source: ctgv5p
  linted: 1ekvtp
  text: 收到 stock 的响应
cluster-ip/messages.replies.observed:
  source: mlbwov
  linted: 5xdg0y
  text: 没有响应
cluster-ip/messages.replies.happened:
  source: yrd7um
  linted: p74vxs
  text: 发往 `10.96.0.60` 的请求没有得到 `stock` 的响应。
cluster-ip/messages.replies.next:
  source: ucq5uf
  linted: ugrf5o
  text: 撤销你的修改。请求只需要一条 DNAT 规则，把目的地址改成 Pod 的地址。
cluster-ip/messages.to-the-router.expected:
  source: ctgv5p
  linted: 1ekvtp
  text: 收到 stock 的响应
cluster-ip/messages.to-the-router.observed:
  source: mlbwov
  linted: 5xdg0y
  text: 没有响应
cluster-ip/messages.to-the-router.happened:
  source: txtz3y
  linted: faev4c
  text: 发往 `10.96.0.60` 的请求走了默认路由，最后被路由器丢弃。
cluster-ip/messages.to-the-router.next:
  source: t53z4e
  linted: 7jp1lz
  text: PREROUTING 处理进入节点的包，OUTPUT 处理节点自身进程发出的包。
cluster-ip/messages.wrong-node.expected:
  source: ctgv5p
  linted: 1ekvtp
  text: 收到 stock 的响应
cluster-ip/messages.wrong-node.observed:
  source: mlbwov
  linted: 5xdg0y
  text: 没有响应
cluster-ip/messages.wrong-node.happened:
  source: pj6bwf
  linted: ip3w3x
  text: 规则加在了 `worker-2` 上，但没有路由会把发往 ClusterIP 的包送到那里。
cluster-ip/messages.wrong-node.next:
  source: y182bl
  linted: veskm1
  text: 请求丢失之前经过了哪个节点？
cluster-ip/messages.wrong-chain.expected:
  source: ctgv5p
  linted: 1ekvtp
  text: 收到 stock 的响应
cluster-ip/messages.wrong-chain.observed:
  source: mlbwov
  linted: 5xdg0y
  text: 没有响应
cluster-ip/messages.wrong-chain.happened:
  source: uvosec
  linted: dmjo5q
  text: OUTPUT 只处理节点自己发出的包，而这个包是从 `shop` 的网络命名空间进入节点的。
cluster-ip/messages.wrong-chain.next:
  source: gfijmf
  linted: khxgnh
  text: 它会经过哪条链？
cluster-ip/messages.wrong-target.expected:
  source: ctgv5p
  linted: 1ekvtp
  text: 收到 stock 的响应
cluster-ip/messages.wrong-target.observed:
  source: mlbwov
  linted: 5xdg0y
  text: 没有响应
cluster-ip/messages.wrong-target.happened:
  source: 6h1bxk
  linted: umctjn
  text: 链选对了，但请求经过这条链之后，目的地址并不是 `stock`。
cluster-ip/messages.wrong-target.next:
  source: r3y0v3
  linted: 3jm7cr
  text: Pod 的地址是什么？用 `-I` 添加的新规则会排在旧规则前面。
cluster-ip/messages.too-late.expected:
  source: ctgv5p
  linted: 1ekvtp
  text: 收到 stock 的响应
cluster-ip/messages.too-late.observed:
  source: z8h08c
  linted: xge02y
  text: 规则被拒绝
cluster-ip/messages.too-late.happened:
  source: rjqoow
  linted: 5axqg7
  text: 内核不允许在 POSTROUTING 里做 DNAT，因为那时路由已经选定。
cluster-ip/messages.too-late.next:
  source: jit6p7
  linted: qbvezx
  text: 哪条链在选路之前？
cluster-ip/messages.unfinished.expected:
  source: ctgv5p
  linted: 1ekvtp
  text: 收到 stock 的响应
cluster-ip/messages.unfinished.observed:
  source: z8h08c
  linted: xge02y
  text: 规则被拒绝
cluster-ip/messages.unfinished.happened:
  source: imtqjx
  linted: qbdjvr
  text: iptables 没有添加规则，因为 `--to-destination` 需要一个 IP 地址。
cluster-ip/messages.unfinished.next:
  source: lynlcr
  linted: sirjf3
  text: 请求的目的地址应该改成什么？
cluster-ip/messages.wrong-port.expected:
  source: ctgv5p
  linted: 1ekvtp
  text: 收到 stock 的响应
cluster-ip/messages.wrong-port.observed:
  source: mlbwov
  linted: 5xdg0y
  text: 没有响应
cluster-ip/messages.wrong-port.happened:
  source: 0sz3mw
  linted: ntl5wr
  text: 你的规则写的是 Pod 的地址，但 `stock` 没有监听规则里的端口。
cluster-ip/messages.wrong-port.next:
  source: nf3a4f
  linted: 14kmhb
  text: Service 和 Pod 用的都是 80 端口。用 `-I` 添加的新规则会排在旧规则前面。
cluster-ip/messages.unmatched.expected:
  source: ctgv5p
  linted: 1ekvtp
  text: 收到 stock 的响应
cluster-ip/messages.unmatched.observed:
  source: mlbwov
  linted: 5xdg0y
  text: 没有响应
cluster-ip/messages.unmatched.happened:
  source: 0x8yby
  linted: uh33er
  text: 规则里的 Pod 地址是对的，但匹配条件与请求不符。
cluster-ip/messages.unmatched.next:
  source: xjkdf7
  linted: s9v71e
  text: '`shop` 通过 TCP 调用 `10.96.0.60` 的 80 端口。'
cluster-ip/messages.shadowed.expected:
  source: ctgv5p
  linted: 1ekvtp
  text: 收到 stock 的响应
cluster-ip/messages.shadowed.observed:
  source: mlbwov
  linted: 5xdg0y
  text: 没有响应
cluster-ip/messages.shadowed.happened:
  source: 05u4u7
  linted: gk51cl
  text: 这条规则是对的，但起作用的是第一条匹配的规则，而你之前加的规则还排在前面。
cluster-ip/messages.shadowed.next:
  source: mrle7z
  linted: o1epno
  text: '`-A` 把规则追加到末尾，`-I` 则插到最前面。'
cluster-ip/messages.too-wide.expected:
  source: a75e7y
  linted: 8zsi6u
  text: 规则只针对 ClusterIP
cluster-ip/messages.too-wide.observed:
  source: d2s9xo
  linted: dgdyoc
  text: 规则还匹配了其他地址
cluster-ip/messages.too-wide.happened:
  source: ts6jpk
  linted: k9178q
  text: '`stock` 响应了，但你的规则把发往其他地址的请求也交给了它。'
cluster-ip/messages.too-wide.next:
  source: 4p0pht
  linted: 5smvna
  text: 撤销这一步，用 `-d` 只匹配 ClusterIP。
cluster-ip/messages.refused.expected:
  source: ctgv5p
  linted: 1ekvtp
  text: 收到 stock 的响应
cluster-ip/messages.refused.observed:
  source: vry16x
  linted: 3vp8sm
  text: 命令被拒绝了
cluster-ip/messages.refused.happened:
  source: ff15y6
  linted: u358ha
  text: 这条命令被拒绝了，所以没有改变任何配置。
cluster-ip/messages.refused.next:
  source: wtlxw2
  linted: c4ovnh
  text: 报错里写了哪一部分有问题。
cluster-ip/hints.0:
  source: 73v1h7
  linted: nj7hhu
  text: 必须在 `worker-1` 选路之前改写请求。`kubectl get pods -o wide` 能查到 Pod 的地址。
cluster-ip/hints.1:
  source: 2l4ttt
  linted: lg9qzf
  text: 运行 `ssh worker-1 iptables -t nat -I PREROUTING -d 10.96.0.60 -j DNAT --to-destination 10.244.1.2`。
cluster-ip/simplified.0:
  source: zzmekx
  linted: 2o3xlq
  text: 真实的规则还会选择就绪的 Pod。kube-proxy 的第三种模式 IPVS 已弃用。
next-door/task:
  source: l7ifm3
  linted: ye6w1s
  text: |-
    # 隔壁的 Pod

    `shop` 通过 `localhost:8080` 调用 `cart`，连接被拒绝。**换一个能到达 `cart` 的地址发送请求**，再看看 `shop` 的 ARP 缓存里记下了什么。
next-door/level.cue:
  source: s4l3ux
  linted: xb7na5
  text: 点击 Pod 或网桥，把请求发往它的地址。点击 ARP 缓存可以查看内容。
next-door/level.learned:
  source: bq7g99
  linted: jnbom5
  text: '**网络命名空间**。每个 Pod 通常都有自己的网络命名空间和地址。veth pair 把它接到网桥上，再由 ARP 查出邻居的 MAC 地址。可要是两个 Pod 之间隔着路由器呢？'
next-door/checks.reaches.title:
  source: 6ngv7m
  linted: qrujhu
  text: 请求到达 cart
next-door/checks.reaches.proves:
  source: 7hncn4
  linted: zglobf
  text: 同一节点上的 Pod 通过网桥互通。
next-door/checks.cache.title:
  source: q9npiu
  linted: jirf0n
  text: 已查看 cart 的 MAC 地址
next-door/checks.cache.proves:
  source: 72inag
  linted: 0pvrur
  text: Pod 会缓存 ARP 请求得到的应答。
next-door/facts.mac:
  source: 03t982
  linted: smo4ef
  text: '`shop` 缓存了 `cart` 的 MAC 地址，下一个包就不用再广播了。'
next-door/messages.reaches.expected:
  source: x5l784
  linted: yjtkco
  text: 收到 cart 的响应
next-door/messages.reaches.observed:
  source: 6knfdj
  linted: fi10n7
  text: 还没有
next-door/messages.reaches.happened:
  source: zdri1i
  linted: akol8z
  text: '`shop` 还没有请求到达 `cart`，而发往 `localhost` 的请求不会离开发送它的 Pod。'
next-door/messages.reaches.next:
  source: zfittu
  linted: 1bsmg5
  text: 哪个地址能从 `shop` 通向 `cart`？
next-door/messages.itself.expected:
  source: x5l784
  linted: yjtkco
  text: 收到 cart 的响应
next-door/messages.itself.observed:
  source: 6knfdj
  linted: fi10n7
  text: 还没有
next-door/messages.itself.happened:
  source: 9b7gqt
  linted: u7yb1b
  text: 这是 `shop` 自己的地址，所以和 `localhost` 一样，请求没有离开它的网络命名空间。
next-door/messages.itself.next:
  source: eweaxx
  linted: q4ylsh
  text: 哪个地址不在这个网络命名空间里？
next-door/messages.bridge.expected:
  source: x5l784
  linted: yjtkco
  text: 收到 cart 的响应
next-door/messages.bridge.observed:
  source: 6knfdj
  linted: fi10n7
  text: 还没有
next-door/messages.bridge.happened:
  source: 557yx6
  linted: mrrupt
  text: 请求穿过了 veth pair，但网桥的地址属于节点，而节点没有监听 8080 端口。
next-door/messages.bridge.next:
  source: rv12xu
  linted: ee2i5x
  text: 发往 Pod 的包只是途经网桥。
next-door/messages.other-pod.expected:
  source: x5l784
  linted: yjtkco
  text: 收到 cart 的响应
next-door/messages.other-pod.observed:
  source: 6knfdj
  linted: fi10n7
  text: 还没有
next-door/messages.other-pod.happened:
  source: ziifrr
  linted: x9539u
  text: 网桥把请求送到了 `blog`，它有自己的一套端口，并没有监听 8080。
next-door/messages.other-pod.next:
  source: vzgbu1
  linted: 33qlu2
  text: 哪个 Pod 在监听？
next-door/messages.cache.expected:
  source: rjf8mj
  linted: vet5qi
  text: 查到 cart 的 MAC 地址
next-door/messages.cache.observed:
  source: kl6ls6
  linted: 7hk1ed
  text: 还没有命令显示过它
next-door/messages.cache.happened:
  source: ul0j9x
  linted: bsw5h3
  text: '`shop` 先广播了 ARP 请求，网桥把它发给每个 Pod，只有 `cart` 作了应答。'
next-door/messages.cache.next:
  source: pf8wy5
  linted: godemb
  text: '`shop` 从应答里记下了什么？'
next-door/messages.other-port.expected:
  source: x5l784
  linted: yjtkco
  text: 收到 cart 的响应
next-door/messages.other-port.observed:
  source: 6knfdj
  linted: fi10n7
  text: 还没有
next-door/messages.other-port.happened:
  source: rq1sal
  linted: syiznx
  text: 数据包到了 `cart`，但它不是发往 8080 端口的请求。
next-door/messages.other-port.next:
  source: ldqh4y
  linted: kpjivl
  text: 地址是对的，把请求发到这个端口。
next-door/messages.other-sender.expected:
  source: x5l784
  linted: yjtkco
  text: 收到 cart 的响应
next-door/messages.other-sender.observed:
  source: 6knfdj
  linted: fi10n7
  text: 还没有
next-door/messages.other-sender.happened:
  source: 1w2sjj
  linted: 6kn4y3
  text: 这个请求不是 `shop` 发的，起点在另一个网络命名空间。
next-door/messages.other-sender.next:
  source: 3iq766
  linted: c8fxet
  text: 用 `kubectl exec shop` 发送。
next-door/messages.by-name.expected:
  source: x5l784
  linted: yjtkco
  text: 收到 cart 的响应
next-door/messages.by-name.observed:
  source: 6knfdj
  linted: fi10n7
  text: 还没有
next-door/messages.by-name.happened:
  source: 1hy8n6
  linted: w1sicf
  text: 这次请求先做了 DNS 解析，但 Pod 的名称不是域名。
next-door/messages.by-name.next:
  source: 75uyl9
  linted: l9pxjv
  text: 每个 Pod 都有自己的地址，`kubectl get pods -o wide` 会列出来。
next-door/messages.elsewhere.expected:
  source: x5l784
  linted: yjtkco
  text: 收到 cart 的响应
next-door/messages.elsewhere.observed:
  source: 6knfdj
  linted: fi10n7
  text: 还没有
next-door/messages.elsewhere.happened:
  source: rsncsv
  linted: hwgpid
  text: 这个网桥上没有 Pod 使用该地址。
next-door/messages.elsewhere.next:
  source: 75uyl9
  linted: l9pxjv
  text: 每个 Pod 都有自己的地址，`kubectl get pods -o wide` 会列出来。
next-door/hints.0:
  source: bdjuxc
  linted: whi2sv
  text: 先运行 `kubectl exec shop -- curl -sS 10.244.0.3:8080`，再运行 `kubectl exec shop -- ip neigh`。
next-door/simplified.0:
  source: b0wjuv
  linted: w6vrfq
  text: Calico 等网络插件不用网桥，而是为每个 veth pair 配置路由。
way-in/task:
  source: n493vy
  linted: rovrmt
  text: |-
    # 让访客进来

    访问 `shop.example.com` 时连接被拒绝。**让请求经过 Ingress 控制器到达 `shop`，即使 `worker-1` 宕机也不受影响**。
way-in/level.learned:
  source: 5i3k0w
  linted: 2abjac
  text: '**LoadBalancer 和 Ingress**。负载均衡器选择健康的节点，节点上的规则把请求送到 Ingress 控制器，控制器再按主机名路由。访客进得来了，可要是请求丢了，你能查出丢在哪里吗？'
way-in/checks.node-port.title:
  source: hvyv5x
  linted: 2m22ki
  text: 访客能到达控制器
way-in/checks.node-port.proves:
  source: 6shdta
  linted: fe1g7f
  text: NodePort 类型的 Service 在每个节点上开放同一个端口。
way-in/checks.host.title:
  source: 4co690
  linted: dikpqm
  text: 只有 shop.example.com 通向 shop
way-in/checks.host.proves:
  source: ee8250
  linted: ixtw41
  text: Ingress 控制器按请求的主机名选择 Service。
way-in/checks.balancer.title:
  source: ftojpt
  linted: kd0vpa
  text: worker-1 宕机时也能访问
way-in/checks.balancer.proves:
  source: it7avh
  linted: q7tblo
  text: 云平台或附加组件为 LoadBalancer 类型的 Service 提供一个位于所有节点之前的地址。
way-in/messages.node-port.expected:
  source: goq7a5
  linted: u3c3a8
  text: 收到控制器的响应
way-in/messages.node-port.observed:
  source: k5df1r
  linted: 08nd60
  text: 连接被拒绝
way-in/messages.node-port.happened:
  source: y9in7j
  linted: o4gvk2
  text: 访客尝试访问 `worker-1` 的地址，结果被拒绝了。
way-in/messages.node-port.next:
  source: 8pw8oq
  linted: wa86p1
  text: ClusterIP 在集群之外没有路由。哪种 `type` 的 Service 会在每个节点上开放端口？
way-in/messages.external-ip.expected:
  source: goq7a5
  linted: u3c3a8
  text: 收到控制器的响应
way-in/messages.external-ip.observed:
  source: fzl15j
  linted: gdi6s4
  text: 只有外部 IP
way-in/messages.external-ip.happened:
  source: h7oc4k
  linted: zbeklr
  text: 外部 IP 不是节点端口，前面也没有负载均衡器。
way-in/messages.external-ip.next:
  source: ucm7co
  linted: pj2zpj
  text: 哪种 `type` 的 Service 会在每个节点上打开一个端口？
way-in/messages.no-controller.expected:
  source: goq7a5
  linted: u3c3a8
  text: 收到控制器的响应
way-in/messages.no-controller.observed:
  source: mlbwov
  linted: 5xdg0y
  text: 没有响应
way-in/messages.no-controller.happened:
  source: aheqil
  linted: ktn4xp
  text: 节点为这个 Service 开放了端口，但转发的目标不是控制器 Pod 上的任何端口。
way-in/messages.no-controller.next:
  source: hfwm7j
  linted: 7keor9
  text: 选择器和端口原本是对的。
way-in/messages.balancer.expected:
  source: rzhkx7
  linted: 15ry3q
  text: 收到 shop 的响应
way-in/messages.balancer.observed:
  source: mlbwov
  linted: 5xdg0y
  text: 没有响应
way-in/messages.balancer.happened:
  source: oh8diq
  linted: 1lqh4f
  text: '`worker-1` 一宕机，它的节点端口就不通了。`worker-2` 也开放了同一个端口，但访客只知道一个地址。'
way-in/messages.balancer.next:
  source: gydcem
  linted: 3jcyad
  text: 什么能替访客选择健康的节点？
way-in/messages.no-failover.expected:
  source: rzhkx7
  linted: 15ry3q
  text: 收到 shop 的响应
way-in/messages.no-failover.observed:
  source: mlbwov
  linted: 5xdg0y
  text: 没有响应
way-in/messages.no-failover.happened:
  source: zum2uk
  linted: b1cgna
  text: Service 已是 `LoadBalancer` 类型，但 `worker-1` 宕机时访客收不到响应。
way-in/messages.no-failover.next:
  source: vlvmhy
  linted: er47mr
  text: Service 里只需修改 `type`。
way-in/messages.host.expected:
  source: rzhkx7
  linted: 15ry3q
  text: 收到 shop 的响应
way-in/messages.host.observed:
  source: 0d1wlq
  linted: sq40cy
  text: 控制器返回了错误
way-in/messages.host.happened:
  source: it3le1
  linted: g26g86
  text: 请求到达了控制器，但控制器没有调用 `shop`，而是返回了错误。
way-in/messages.host.next:
  source: i7n991
  linted: zcjdz9
  text: 主机名是对的。Ingress 类、路径和后端一开始就是对的。
way-in/messages.no-entry.expected:
  source: rzhkx7
  linted: 15ry3q
  text: 收到 shop 的响应
way-in/messages.no-entry.observed:
  source: mlbwov
  linted: 5xdg0y
  text: 没有响应
way-in/messages.no-entry.happened:
  source: fnm0un
  linted: 2052ow
  text: Service 有节点端口，但访客的请求没有得到响应。
way-in/messages.no-entry.next:
  source: n1y1ik
  linted: bhnz8c
  text: 访客访问的是负载均衡器的 80 端口，没有负载均衡器时则访问 `worker-1` 的节点端口。Service 里只需修改 `type`。
way-in/messages.other-host.expected:
  source: rzhkx7
  linted: 15ry3q
  text: 收到 shop 的响应
way-in/messages.other-host.observed:
  source: 0d1wlq
  linted: sq40cy
  text: 控制器返回了错误
way-in/messages.other-host.happened:
  source: it3le1
  linted: g26g86
  text: 请求到达了控制器，但控制器没有调用 `shop`，而是返回了错误。
way-in/messages.other-host.next:
  source: 6wyk0r
  linted: noqo11
  text: 请求里写的是哪个主机名？Ingress 里呢？
way-in/messages.any-host.expected:
  source: yo6bv1
  linted: a86kj3
  text: 其他主机名返回 404
way-in/messages.any-host.observed:
  source: rzhkx7
  linted: 15ry3q
  text: 收到 shop 的响应
way-in/messages.any-host.happened:
  source: 4ul2vl
  linted: c1akxq
  text: '`shop` 响应了，但发往 `{found}` 的请求也会交给它。'
way-in/messages.any-host.next:
  source: 9c4r9m
  linted: qml7bq
  text: 一个控制器要服务多个站点，所以只写这一个主机名，而且要写准确。
way-in/messages.only-home.expected:
  source: rzhkx7
  linted: 15ry3q
  text: 收到 shop 的响应
way-in/messages.only-home.observed:
  source: 0d1wlq
  linted: sq40cy
  text: 控制器返回了错误
way-in/messages.only-home.happened:
  source: vn5z8z
  linted: 57vp2e
  text: 首页来自 `shop`，但没有规则把 `{found}` 转发给它。
way-in/messages.only-home.next:
  source: z7e890
  linted: hns2h7
  text: 路径及其类型原本是对的。
way-in/hints.0:
  source: cbs1ob
  linted: 9ejzjv
  text: '`NodePort` 类型的 Service 在每个节点上开放端口，`LoadBalancer` 类型再在这些节点前面加上一个地址。'
way-in/hints.1:
  source: e4d445
  linted: migoli
  text: '设置 `type: LoadBalancer`（它自带节点端口）和 `host: shop.example.com`。'
way-in/simplified.0:
  source: 0ski2b
  linted: jlh9rz
  text: 如果没有云平台或附加组件来分配，Service 的外部地址会一直处于等待状态。
way-in/simplified.1:
  source: 02792p
  linted: iey8d0
  text: '设置 `externalTrafficPolicy: Local` 后，节点只转发给本节点的 Pod，这些 Pod 能看到访客的地址。'
way-in/simplified.2:
  source: mbijzm
  linted: 14l932
  text: 回包不经过这个负载均衡器。很多负载均衡器是代理，回包也要经过它们。
way-out/task:
  source: pzabp9
  linted: hshlll
  text: |-
    # 离开集群

    `shop` 访问不到互联网上的服务器 `payments`。**对离开集群的流量做地址伪装，但 Pod 之间的流量除外**，Pod 网段是 `10.244.0.0/16`。
way-out/level.comments.order:
  source: vba8fx
  linted: kh0r7j
  text: 以第一条匹配的规则为准。-A 加在末尾，-I 插在开头。
way-out/level.cue:
  source: npyszc
  linted: eny3xy
  text: 按回车，调用 payments，同时抓取从 worker-1 发出的包。
way-out/level.learned:
  source: vl3jpu
  linted: p7pxfj
  text: '**SNAT**。节点对离开集群的包做地址伪装：把源地址换成自己的，再由 conntrack 还原回包。Pod 之间的流量不做伪装，源地址保持不变。网店能收款了，可为什么访客全被拒绝？'
way-out/checks.out.title:
  source: p1plir
  linted: bihx0f
  text: payments 有响应，其他外部服务器也一样
way-out/checks.out.proves:
  source: fpc45y
  linted: 36c31z
  text: 互联网上没有通往 Pod 地址的路由。
way-out/checks.within.title:
  source: 7q1vkd
  linted: 8l43qo
  text: Pod 之间看到对方的真实地址
way-out/checks.within.proves:
  source: 3l0elq
  linted: 1ovfgg
  text: 豁免规则必须排在地址伪装规则之前才有效。
way-out/facts.source:
  source: elqe83
  linted: inue31
  text: tcpdump 显示，请求离开 `worker-1` 时源地址仍是 Pod 的地址。在 `POSTROUTING` 链里，`MASQUERADE` 动作会改写源地址，`RETURN` 则让包免于改写。
way-out/messages.out.expected:
  source: gkdycf
  linted: qw3kak
  text: 收到 payments 的响应
way-out/messages.out.observed:
  source: pjqgcf
  linted: pru59v
  text: 没有收到
way-out/messages.out.happened:
  source: ow2be3
  linted: a574ls
  text: '`shop` 的请求没有得到 `payments` 的响应。'
way-out/messages.out.next:
  source: aawraw
  linted: o4uy2m
  text: 除了 `POSTROUTING` 里的规则，撤销其他所有修改。
way-out/messages.dropped.expected:
  source: gkdycf
  linted: qw3kak
  text: 收到 payments 的响应
way-out/messages.dropped.observed:
  source: 2f30h8
  linted: 1gwqkz
  text: 超时
way-out/messages.dropped.happened:
  source: 34o7kw
  linted: eyqfs2
  text: 请求离开 `worker-1` 后，被路由器丢弃了。
way-out/messages.dropped.next:
  source: lt4fex
  linted: d7gygh
  text: 离开节点时的源地址是什么？路由器能接受什么源地址？
way-out/messages.wrong-node.expected:
  source: gkdycf
  linted: qw3kak
  text: 收到 payments 的响应
way-out/messages.wrong-node.observed:
  source: 2f30h8
  linted: 1gwqkz
  text: 超时
way-out/messages.wrong-node.happened:
  source: ln31c2
  linted: 6mgdst
  text: 规则加在了 `worker-2` 上，而这个请求不经过它。
way-out/messages.wrong-node.next:
  source: fy3em8
  linted: 0awxs9
  text: 请求从哪个节点离开？
way-out/messages.wrong-chain.expected:
  source: gkdycf
  linted: qw3kak
  text: 收到 payments 的响应
way-out/messages.wrong-chain.observed:
  source: z8h08c
  linted: xge02y
  text: 规则被拒绝
way-out/messages.wrong-chain.happened:
  source: 0f1ati
  linted: kirudg
  text: 内核不允许在那条链里使用 MASQUERADE，因为新的源地址取决于路由选出的接口。
way-out/messages.wrong-chain.next:
  source: sfbwpl
  linted: k0d1h0
  text: 哪条链在选路之后？
way-out/messages.exempt.expected:
  source: gkdycf
  linted: qw3kak
  text: 收到 payments 的响应
way-out/messages.exempt.observed:
  source: 2f30h8
  linted: 1gwqkz
  text: 超时
way-out/messages.exempt.happened:
  source: 3d5qv7
  linted: imwvj7
  text: 发往 `payments` 的请求没有匹配你的地址伪装规则，或者先匹配了豁免规则。
way-out/messages.exempt.next:
  source: ajbz6a
  linted: 8fk9yl
  text: '`-s` 匹配源地址，`-d` 匹配目的地址。`-D` 可以删除规则。'
way-out/messages.wrong-source.expected:
  source: gkdycf
  linted: qw3kak
  text: 收到 payments 的响应
way-out/messages.wrong-source.observed:
  source: 2f30h8
  linted: 1gwqkz
  text: 超时
way-out/messages.wrong-source.happened:
  source: iaxnhb
  linted: xcf7nz
  text: 你的规则把请求的源地址改成了节点地址以外的地址，结果收不到回包。
way-out/messages.wrong-source.next:
  source: fonk72
  linted: e3us6a
  text: 用 `-D` 删除它。哪个目标会使用出接口的地址？
way-out/messages.within.expected:
  source: o9slxc
  linted: ex6iea
  text: stock 看到 shop 的地址
way-out/messages.within.observed:
  source: nswe0x
  linted: k9z760
  text: 看到了别的地址
way-out/messages.within.happened:
  source: rl9k07
  linted: 6dm03y
  text: 你的规则伪装了 Pod 之间的流量，`stock` 看到的客户端不再是 `shop`。
way-out/messages.within.next:
  source: ecg483
  linted: vqq4ti
  text: '`RETURN` 动作会跳过链里剩下的规则。哪些目的地址需要这样处理？'
way-out/messages.no-stock.expected:
  source: o9slxc
  linted: ex6iea
  text: stock 看到 shop 的地址
way-out/messages.no-stock.observed:
  source: mlbwov
  linted: 5xdg0y
  text: 没有响应
way-out/messages.no-stock.happened:
  source: umggvy
  linted: z1o5tr
  text: '`shop` 收不到 Pod `stock` 的响应了。'
way-out/messages.no-stock.next:
  source: 76xeoz
  linted: z861bi
  text: 撤销那项让 Pod 无法互通的修改。
way-out/messages.misplaced.expected:
  source: o9slxc
  linted: ex6iea
  text: stock 看到 shop 的地址
way-out/messages.misplaced.observed:
  source: nswe0x
  linted: k9z760
  text: 看到了别的地址
way-out/messages.misplaced.happened:
  source: ipqz6d
  linted: la0tz6
  text: 你的例外规则不在 `worker-1` 的 `POSTROUTING` 里，所以发往 `stock` 的请求仍会被伪装。
way-out/messages.misplaced.next:
  source: qy7s70
  linted: v9mk76
  text: '`RETURN` 只跳过它所在链的其余规则。'
way-out/messages.on-arrival.expected:
  source: o9slxc
  linted: ex6iea
  text: stock 看到 shop 的地址
way-out/messages.on-arrival.observed:
  source: yk03aq
  linted: 8xa1yn
  text: 看到了节点的地址
way-out/messages.on-arrival.happened:
  source: rc8on5
  linted: v1oz83
  text: 你在 `worker-2` 上的规则对发往 `stock` 的请求做了地址伪装。
way-out/messages.on-arrival.next:
  source: t3wyyc
  linted: pcfbdv
  text: 用 `-D` 删除它。发往 `payments` 的请求从哪个节点离开？
way-out/messages.too-late.expected:
  source: o9slxc
  linted: ex6iea
  text: stock 看到 shop 的地址
way-out/messages.too-late.observed:
  source: yk03aq
  linted: 8xa1yn
  text: 看到了节点的地址
way-out/messages.too-late.happened:
  source: 2sz0x9
  linted: uk7fna
  text: 第一条匹配的规则生效，而你的豁免规则排在地址伪装规则之后。
way-out/messages.too-late.next:
  source: mrle7z
  linted: o1epno
  text: '`-A` 把规则追加到末尾，`-I` 则插到最前面。'
way-out/messages.too-narrow.expected:
  source: o9slxc
  linted: ex6iea
  text: stock 看到 shop 的地址
way-out/messages.too-narrow.observed:
  source: yk03aq
  linted: 8xa1yn
  text: 看到了节点的地址
way-out/messages.too-narrow.happened:
  source: eauzis
  linted: tcp049
  text: 豁免规则排在前面，但没有匹配发往 `stock` 的请求，所以这个请求仍然做了地址伪装。
way-out/messages.too-narrow.next:
  source: 9qry0y
  linted: y7et63
  text: 哪个网段包含所有节点上的 Pod？
way-out/messages.only-payments.expected:
  source: 47puuk
  linted: lplhtk
  text: 发往互联网的数据包都经过地址伪装
way-out/messages.only-payments.happened:
  source: dtpywc
  linted: f32ndg
  text: '`payments` 响应了，但你的规则漏掉了其他离开集群的数据包。'
way-out/messages.only-payments.next:
  source: en8dtb
  linted: vanotz
  text: 规则要覆盖所有 Pod、协议和外部地址。
way-out/messages.only-stock.expected:
  source: p0of6k
  linted: vl87sl
  text: Pod 之间看到对方的真实地址
way-out/messages.only-stock.happened:
  source: sq4i29
  linted: g6a4dc
  text: '`stock` 看到的是 `shop` 的地址，但其他 Pod 之间的流量仍会经过地址伪装。'
way-out/messages.only-stock.next:
  source: 9qry0y
  linted: y7et63
  text: 哪个网段包含所有节点上的 Pod？
way-out/messages.refused.expected:
  source: j29rbc
  linted: g8ostv
  text: 命令执行成功
way-out/messages.refused.observed:
  source: oobbte
  linted: 87viek
  text: 命令被拒绝
way-out/messages.refused.happened:
  source: ff15y6
  linted: u358ha
  text: 这条命令被拒绝了，所以没有改变任何配置。
way-out/messages.refused.next:
  source: wtlxw2
  linted: c4ovnh
  text: 报错里写了哪一部分有问题。
way-out/hints.0:
  source: pczovo
  linted: e14jzr
  text: 两条规则都要加在 `shop` 所在的节点上，豁免规则必须在前。
way-out/hints.1:
  source: az8z9k
  linted: bh65ed
  text: 先运行 `ssh worker-1 iptables -t nat -A POSTROUTING -d 10.244.0.0/16 -j RETURN`，再运行 `ssh worker-1 iptables -t nat -A POSTROUTING -s 10.244.0.0/16 -j MASQUERADE`。
way-out/simplified.0:
  source: 2z3k3g
  linted: tiwfgs
  text: 这类规则在重启后会丢失，所以由网络插件或 ip-masq-agent 负责写入。
way-out/simplified.1:
  source: 4yxerb
  linted: 1fqxxr
  text: 豁免规则放在最前面，会连 kube-proxy 的链也一起跳过，所以真实节点上它排在那条链之后。
way-out/simplified.2:
  source: jiprit
  linted: byap42
  text: 在真实节点上，不带任何条件的规则也会对回环流量做地址伪装，可能导致 `kubectl exec` 无法使用。
whole-trip/task:
  source: 4mjaf5
  linted: pf4don
  text: |-
    # 完整链路

    访客的请求本应经过负载均衡器、Ingress 控制器和 `shop`，再由它调用 `payments`，现在却超时了。**用 tcpdump 找出两处故障并修复**，Pod（`10.244.0.0/16`）之间不能做 NAT。
whole-trip/level.learned:
  source: e0vjey
  linted: ywwwpk
  text: '**请求链路**。DNS 返回负载均衡器的地址，负载均衡器选择一个节点，节点转发给 Ingress 控制器，控制器再连接到 Pod。'
whole-trip/steps.shop:
  source: eke427
  linted: 6izu90
  text: |-
    访客的请求到了 Ingress 控制器，却到不了 `shop`。**抓包看看 `worker-2` 接下来发了什么，然后修复故障**。

    `sh visit.sh & ssh worker-2 timeout 3 tcpdump -tni eth0`
whole-trip/steps.payments:
  source: dv7lqn
  linted: bpc5sm
  text: |-
    现在 `shop` 调用 `payments` 时超时。**抓包看看这次调用，然后修复故障**，Pod（`10.244.0.0/16`）之间不能有 NAT。

    `sh visit.sh & ssh worker-1 timeout 3 tcpdump -tni eth0 port 80`
whole-trip/checks.shop.title:
  source: 5lwqiv
  linted: hgbs5n
  text: 请求到达 shop，发往其他 Pod 也一样
whole-trip/checks.shop.proves:
  source: 52kf7i
  linted: orcb2q
  text: 控制器的数据包现在能到达对端节点了。
whole-trip/checks.payments.title:
  source: p1plir
  linted: bihx0f
  text: payments 有响应，其他外部服务器也一样
whole-trip/checks.payments.proves:
  source: hvik77
  linted: 3scmu2
  text: 经过地址伪装的数据包带着所在节点的地址离开。
whole-trip/checks.no-nat.title:
  source: 7q1vkd
  linted: 8l43qo
  text: Pod 之间看到对方的真实地址
whole-trip/checks.no-nat.proves:
  source: 3sl43v
  linted: 9wkrxb
  text: Pod 之间的流量不做地址伪装。
whole-trip/facts.outer:
  source: 2co8w7
  linted: awgeb4
  text: '`worker-2` 在找 `192.168.64.9`，却没有得到应答。这是谁的地址？节点又是从哪里查到它的？'
whole-trip/facts.entry:
  source: 7szl0z
  linted: oukysn
  text: 发往 `02:00:00:00:00:01` 的帧都被送到了 `192.168.64.9`。它们本该送到哪里？
whole-trip/facts.right-entry:
  source: 4kat6z
  linted: w2kys5
  text: 在这个节点上，`flannel.1` 的表项指向对端节点的地址。
whole-trip/facts.quiet:
  source: i8dkev
  linted: ozpd6u
  text: 没有任何发往 `shop` 的包到达 `worker-1`，可见请求在这个节点之前就丢了。
whole-trip/facts.source:
  source: n9y0iv
  linted: s2rmag
  text: 这次调用离开 `worker-1` 时源地址是 `10.244.0.2`，之后没有收到回包。
whole-trip/facts.passes:
  source: a33xle
  linted: aia695
  text: '`shop` 现在能给控制器回包了。它对 `payments` 的调用不经过 `worker-2`。'
whole-trip/facts.no-rule:
  source: 8br7qg
  linted: 33jckn
  text: 这条链会跳转到 `KUBE-POSTROUTING`，而后者只处理 Service 的流量。
whole-trip/facts.agent:
  source: p682ms
  linted: 17s6va
  text: '`worker-2` 在 `IP-MASQ-AGENT` 链里做地址伪装，但只对经过它的包有效。'
whole-trip/messages.shop.expected:
  source: rzhkx7
  linted: 15ry3q
  text: 收到 shop 的响应
whole-trip/messages.shop.observed:
  source: pjqgcf
  linted: pru59v
  text: 没有收到
whole-trip/messages.shop.happened:
  source: g6x5s9
  linted: zm8ijr
  text: 控制器自己发往 `shop` 的连接收不到回包。
whole-trip/messages.shop.next:
  source: ulv6ub
  linted: qw3cqx
  text: '`worker-2` 为这条连接发出了什么？'
whole-trip/messages.other-error.expected:
  source: rzhkx7
  linted: 15ry3q
  text: 收到 shop 的响应
whole-trip/messages.other-error.observed:
  source: 26iah3
  linted: blqlk4
  text: 出现了别的错误
whole-trip/messages.other-error.happened:
  source: tixh92
  linted: bzeld1
  text: 访问不再超时，但还没到达 `shop` 就报错了。
whole-trip/messages.other-error.next:
  source: hy0w86
  linted: tui30y
  text: 撤销引起这个错误的修改。`worker-2` 为这个请求发出了什么？
whole-trip/messages.by-name.expected:
  source: rzhkx7
  linted: 15ry3q
  text: 收到 shop 的响应
whole-trip/messages.by-name.observed:
  source: pjqgcf
  linted: pru59v
  text: 没有收到
whole-trip/messages.by-name.happened:
  source: o6szzt
  linted: 8yeo3w
  text: 这条表项被拒绝了，因为 `dst` 后面必须是 IP 地址。
whole-trip/messages.by-name.next:
  source: jatml8
  linted: ihz7uq
  text: '`shop` 在哪个节点上？那个节点的地址是什么？'
whole-trip/messages.other-node.expected:
  source: rzhkx7
  linted: 15ry3q
  text: 收到 shop 的响应
whole-trip/messages.other-node.observed:
  source: pjqgcf
  linted: pru59v
  text: 没有收到
whole-trip/messages.other-node.happened:
  source: vqrz5y
  linted: cbwa9j
  text: 你改的是 `worker-1` 的隧道，而它的表项原本是对的。
whole-trip/messages.other-node.next:
  source: wdvx7o
  linted: ppyzen
  text: 撤销这一步。是哪个节点把请求送进隧道的？
whole-trip/messages.itself.expected:
  source: rzhkx7
  linted: 15ry3q
  text: 收到 shop 的响应
whole-trip/messages.itself.observed:
  source: pjqgcf
  linted: pru59v
  text: 没有收到
whole-trip/messages.itself.happened:
  source: qcq2yc
  linted: lrnog9
  text: '`192.168.64.4` 就是 `worker-2` 自己，隧道又绕回了起点。'
whole-trip/messages.itself.next:
  source: jatml8
  linted: ihz7uq
  text: '`shop` 在哪个节点上？那个节点的地址是什么？'
whole-trip/messages.pod-address.expected:
  source: rzhkx7
  linted: 15ry3q
  text: 收到 shop 的响应
whole-trip/messages.pod-address.observed:
  source: pjqgcf
  linted: pru59v
  text: 没有收到
whole-trip/messages.pod-address.happened:
  source: ipiyiw
  linted: pfdgyq
  text: 这个地址属于 Pod CIDR，而外层包必须从节点发往节点。
whole-trip/messages.pod-address.next:
  source: jatml8
  linted: ihz7uq
  text: '`shop` 在哪个节点上？那个节点的地址是什么？'
whole-trip/messages.other-address.expected:
  source: rzhkx7
  linted: 15ry3q
  text: 收到 shop 的响应
whole-trip/messages.other-address.observed:
  source: pjqgcf
  linted: pru59v
  text: 没有收到
whole-trip/messages.other-address.happened:
  source: wm7t4u
  linted: fqy9ky
  text: 没有节点使用这个地址，隧道的包也就无法解封装。
whole-trip/messages.other-address.next:
  source: jatml8
  linted: ihz7uq
  text: '`shop` 在哪个节点上？那个节点的地址是什么？'
whole-trip/messages.other-mac.expected:
  source: rzhkx7
  linted: 15ry3q
  text: 收到 shop 的响应
whole-trip/messages.other-mac.observed:
  source: pjqgcf
  linted: pru59v
  text: 没有收到
whole-trip/messages.other-mac.happened:
  source: nhryot
  linted: ixf9ro
  text: 你为另一个 MAC 地址添加了表项，隧道对端的那条表项仍然是过时的。
whole-trip/messages.other-mac.next:
  source: hmw10d
  linted: o6ckaw
  text: 哪个 MAC 地址的 `dst` 过时了？
whole-trip/messages.payments.expected:
  source: gkdycf
  linted: qw3kak
  text: 收到 payments 的响应
whole-trip/messages.payments.observed:
  source: 2f30h8
  linted: 1gwqkz
  text: 超时
whole-trip/messages.payments.happened:
  source: s4254l
  linted: seuz2z
  text: '`shop` 调用集群外的 `payments`，却收不到回包。'
whole-trip/messages.payments.next:
  source: n8wera
  linted: 7caaeq
  text: 这次调用是怎样离开 `worker-1` 的？
whole-trip/messages.wrong-node.expected:
  source: gkdycf
  linted: qw3kak
  text: 收到 payments 的响应
whole-trip/messages.wrong-node.observed:
  source: 2f30h8
  linted: 1gwqkz
  text: 超时
whole-trip/messages.wrong-node.happened:
  source: s9ph07
  linted: 447pbw
  text: 规则加在了 `worker-2` 上，而对 `payments` 的调用不经过它。
whole-trip/messages.wrong-node.next:
  source: fy3em8
  linted: 0awxs9
  text: 请求从哪个节点离开？
whole-trip/messages.wrong-chain.expected:
  source: gkdycf
  linted: qw3kak
  text: 收到 payments 的响应
whole-trip/messages.wrong-chain.observed:
  source: z8h08c
  linted: xge02y
  text: 规则被拒绝
whole-trip/messages.wrong-chain.happened:
  source: yawe7r
  linted: xcwyws
  text: 这条规则被拒绝了，因为 `MASQUERADE` 动作只能用在 `nat` 表的 `POSTROUTING` 链里。
whole-trip/messages.wrong-chain.next:
  source: sfbwpl
  linted: k0d1h0
  text: 哪条链在选路之后？
whole-trip/messages.no-chain.expected:
  source: gkdycf
  linted: qw3kak
  text: 收到 payments 的响应
whole-trip/messages.no-chain.observed:
  source: vry16x
  linted: 3vp8sm
  text: 命令被拒绝了
whole-trip/messages.no-chain.happened:
  source: pqsd9f
  linted: 6pfk2s
  text: iptables 拒绝了这条命令，因为该节点的这张表里没有这条链或这个目标。
whole-trip/messages.no-chain.next:
  source: gfcsc6
  linted: qjcy77
  text: '`-t nat` 选中的表里，`POSTROUTING` 才能做地址伪装。'
whole-trip/messages.unmatched.expected:
  source: gkdycf
  linted: qw3kak
  text: 收到 payments 的响应
whole-trip/messages.unmatched.observed:
  source: 2f30h8
  linted: 1gwqkz
  text: 超时
whole-trip/messages.unmatched.happened:
  source: c0b45d
  linted: g31mq6
  text: 对 `payments` 的调用没有匹配你的地址伪装规则，或者先匹配了豁免规则。
whole-trip/messages.unmatched.next:
  source: 5wc8ez
  linted: gvah13
  text: 对照抓到的包，检查每条规则的 `-s` 和 `-d`。
whole-trip/messages.wrong-source.expected:
  source: gkdycf
  linted: qw3kak
  text: 收到 payments 的响应
whole-trip/messages.wrong-source.observed:
  source: 2f30h8
  linted: 1gwqkz
  text: 超时
whole-trip/messages.wrong-source.happened:
  source: iaxnhb
  linted: xcf7nz
  text: 你的规则把请求的源地址改成了节点地址以外的地址，结果收不到回包。
whole-trip/messages.wrong-source.next:
  source: fonk72
  linted: e3us6a
  text: 用 `-D` 删除它。哪个目标会使用出接口的地址？
whole-trip/messages.no-nat.expected:
  source: p0of6k
  linted: vl87sl
  text: Pod 之间看到对方的真实地址
whole-trip/messages.no-nat.observed:
  source: mpu4uf
  linted: 9asqgs
  text: 源地址变了
whole-trip/messages.no-nat.happened:
  source: 4faqnf
  linted: q55e0b
  text: 现在有节点会改写 Pod 之间的流量，因为你的规则前面没有针对这些流量的豁免规则。
whole-trip/messages.no-nat.next:
  source: 77vdsm
  linted: vxvsdf
  text: 哪些目的地址需要 `RETURN`？它该放在链的什么位置？
whole-trip/messages.only-payments.expected:
  source: 47puuk
  linted: lplhtk
  text: 发往互联网的数据包都经过地址伪装
whole-trip/messages.only-payments.happened:
  source: dtpywc
  linted: f32ndg
  text: '`payments` 响应了，但你的规则漏掉了其他离开集群的数据包。'
whole-trip/messages.only-payments.next:
  source: en8dtb
  linted: vanotz
  text: 规则要覆盖所有 Pod、协议和外部地址。
whole-trip/messages.only-shop.expected:
  source: ag63j6
  linted: 1fqgik
  text: 能到达 worker-1 上的每个 Pod
whole-trip/messages.only-shop.observed:
  source: 1qi9sk
  linted: sqs4qr
  text: 只能到达 shop
whole-trip/messages.only-shop.happened:
  source: iz7e26
  linted: fq9448
  text: 请求到了 `shop`，但发往 `worker-1` 上其他 Pod 的数据包仍会丢失。
whole-trip/messages.only-shop.next:
  source: awe328
  linted: 4qerek
  text: '`worker-2` 把这些数据包发到了哪里？'
whole-trip/messages.refused.expected:
  source: gkdycf
  linted: qw3kak
  text: 收到 payments 的响应
whole-trip/messages.refused.observed:
  source: vry16x
  linted: 3vp8sm
  text: 命令被拒绝了
whole-trip/messages.refused.happened:
  source: ff15y6
  linted: u358ha
  text: 这条命令被拒绝了，所以没有改变任何配置。
whole-trip/messages.refused.next:
  source: wtlxw2
  linted: c4ovnh
  text: 报错里写了哪一部分有问题。
whole-trip/hints.0:
  source: nb858e
  linted: r5stq7
  text: 哪个 ARP 请求没有应答，它查询的就是节点访问不到的地址。`kubectl get nodes -o wide` 会列出真实的地址。
whole-trip/hints.1:
  source: 4b12o8
  linted: js0xe7
  text: '`worker-2` 的隧道用了过时的外层地址，`worker-1` 则没有做地址伪装。'
whole-trip/hints.2:
  source: av5sdw
  linted: qra72r
  text: 先运行 `ssh worker-2 bridge fdb replace 02:00:00:00:00:01 dev flannel.1 dst 192.168.64.3`，再运行 `ssh worker-1 iptables -t nat -A POSTROUTING -s 10.244.0.0/16 ! -d 10.244.0.0/16 -j MASQUERADE`。
whole-trip/simplified.0:
  source: 4myq7r
  linted: go0ljd
  text: 手动修复之后，还要查明网络插件为什么没有自动修复。
whole-trip/simplified.1:
  source: vlgzlq
  linted: qvsl4k
  text: '`visit.sh` 不经过 DNS，域名只写在 `Host` 请求头里。'
wrong-sender/task:
  source: p74mh9
  linted: xlu03m
  text: |-
    # 抓住溜过去的回包

    `shop` 调用两个 Service：`stock` 有响应，`cart` 却超时。**让 `cart` 回包的源地址变回 `shop` 所调用的 ClusterIP**。
wrong-sender/level.cue:
  source: 07i9ds
  linted: qboa1b
  text: 按回车，调用这两个 Service，并列出 conntrack，即节点的连接跟踪表。
wrong-sender/level.learned:
  source: 50n5nh
  linted: 06u9od
  text: '**conntrack**。节点记录每条连接，并对经过 netfilter 的回包做反向的 DNAT。在网桥上，这需要打开 `br_netfilter` 的设置项 `bridge-nf-call-iptables`。两个 ClusterIP 都通了，可要是 Service 迁移后换了地址呢？'
wrong-sender/checks.replies.title:
  source: whj88k
  linted: pkoare
  text: cart 仍在 worker-1 上，回包的源地址是 ClusterIP，且 cart 看到的是 shop 的地址
wrong-sender/checks.replies.proves:
  source: fbf8fu
  linted: vyr0ym
  text: conntrack 把回包的源地址还原成客户端调用的地址。
wrong-sender/facts.entry:
  source: z9hngb
  linted: jxrbqu
  text: '`cart` 的表项是 `[UNREPLIED]`。它的回包只经过了网桥，绕过了内核的包过滤框架 netfilter，而 conntrack 就运行在其中。查看 `worker-1` 上网桥的内核参数。'
wrong-sender/facts.setting:
  source: ox6hoj
  linted: 8iw59p
  text: 这些参数决定网桥把哪些帧交给 netfilter，这里全都是 0。`worker-2` 上是多少？
wrong-sender/messages.replies.expected:
  source: x5l784
  linted: yjtkco
  text: 收到 cart 的响应
wrong-sender/messages.replies.observed:
  source: pjqgcf
  linted: pru59v
  text: 没有收到
wrong-sender/messages.replies.happened:
  source: if54to
  linted: 7zebxy
  text: '`shop` 收不到来自 `cart` 的 ClusterIP 的响应。'
wrong-sender/messages.replies.next:
  source: m59oby
  linted: 3j2six
  text: 撤销你对 Pod、Service、它们的规则或 IP 转发所做的修改。
wrong-sender/messages.rejected.expected:
  source: x5l784
  linted: yjtkco
  text: 收到 cart 的响应
wrong-sender/messages.rejected.observed:
  source: 2f30h8
  linted: 1gwqkz
  text: 超时
wrong-sender/messages.rejected.happened:
  source: 4yp7k9
  linted: oh25qg
  text: '`cart` 回包了，但 `shop` 拒收了它。'
wrong-sender/messages.rejected.next:
  source: 3puxl7
  linted: xzsa33
  text: 把它的源地址和路径，与 `stock` 的回包比较一下。
wrong-sender/messages.flushed.expected:
  source: x5l784
  linted: yjtkco
  text: 收到 cart 的响应
wrong-sender/messages.flushed.observed:
  source: 2f30h8
  linted: 1gwqkz
  text: 超时
wrong-sender/messages.flushed.happened:
  source: hgp8mm
  linted: yjmvzm
  text: 下一个请求又会生成同样的 conntrack 表项，回包照样绕开它。
wrong-sender/messages.flushed.next:
  source: cczwgg
  linted: iutks9
  text: 同一节点上的两个 Pod 之间隔着什么？
wrong-sender/messages.other-setting.expected:
  source: x5l784
  linted: yjtkco
  text: 收到 cart 的响应
wrong-sender/messages.other-setting.observed:
  source: 2f30h8
  linted: 1gwqkz
  text: 超时
wrong-sender/messages.other-setting.happened:
  source: dak4bd
  linted: qkaad1
  text: 这个参数针对 ARP 或 IPv6，而回包是 IPv4 包。
wrong-sender/messages.other-setting.next:
  source: otz68z
  linted: g87xy7
  text: DNAT 规则是用哪个工具管理的？
wrong-sender/messages.forwarding.expected:
  source: x5l784
  linted: yjtkco
  text: 收到 cart 的响应
wrong-sender/messages.forwarding.observed:
  source: 2f30h8
  linted: 1gwqkz
  text: 超时
wrong-sender/messages.forwarding.happened:
  source: kf4p3g
  linted: o126hz
  text: IP 转发本来就开着，而且它只作用于经过路由的包，这个回包并不经过路由。
wrong-sender/messages.forwarding.next:
  source: cczwgg
  linted: iutks9
  text: 同一节点上的两个 Pod 之间隔着什么？
wrong-sender/messages.other-node.expected:
  source: x5l784
  linted: yjtkco
  text: 收到 cart 的响应
wrong-sender/messages.other-node.observed:
  source: 2f30h8
  linted: 1gwqkz
  text: 超时
wrong-sender/messages.other-node.happened:
  source: 9tsn49
  linted: 0j8dn7
  text: '`worker-2` 上这个参数是开启的，但 `cart` 的回包不经过那里。'
wrong-sender/messages.other-node.next:
  source: z6aalw
  linted: 1sqsxx
  text: 回包经过的是哪个节点的网桥？
wrong-sender/messages.translated.expected:
  source: xo72hi
  linted: 51l47n
  text: cart 看到 shop 的地址
wrong-sender/messages.translated.observed:
  source: nswe0x
  linted: k9z760
  text: 看到了别的地址
wrong-sender/messages.translated.happened:
  source: w3lomu
  linted: swwt7j
  text: 回包现在经过节点返回了，但这只是因为一条 NAT 规则让 `cart` 看不到 `shop` 的地址。
wrong-sender/messages.translated.next:
  source: 9jf5sk
  linted: ecl5t4
  text: 删掉这条规则，让穿过网桥的包经过 conntrack。
wrong-sender/messages.moved.expected:
  source: 74r73g
  linted: ntqrqq
  text: cart 在 worker-1 上
wrong-sender/messages.moved.observed:
  source: 86hh9k
  linted: tpnx8z
  text: 它在另一个节点上
wrong-sender/messages.moved.happened:
  source: vgfssr
  linted: 84yxv6
  text: '`cart` 从另一个节点回包了，但只要后端 Pod 和 `shop` 在同一个节点上，调用仍会超时。'
wrong-sender/messages.moved.next:
  source: yftpau
  linted: ikjglc
  text: 撤销这一步，修复 `worker-1`。
wrong-sender/hints.0:
  source: u5kmm7
  linted: 7812q1
  text: 除非开启相应的参数，否则网桥在端口之间转发帧时不经过 netfilter。对比两个节点上 `sysctl net.bridge` 的输出。
wrong-sender/hints.1:
  source: w9qiju
  linted: tuci8c
  text: 运行 `ssh worker-1 sysctl -w net.bridge.bridge-nf-call-iptables=1`。
wrong-sender/simplified.0:
  source: zq1ju0
  linted: ph6m55
  text: '`sysctl -w` 的修改重启后就会失效，所以真实节点把参数写在 `/etc/sysctl.d` 里。'
quiz.no-such-neighbor.stem:
  source: 849rq7
  linted: zixf9w
  text: '`web` 尝试与 `10.244.0.77` 建立 TCP 连接，但没有哪个 Pod 使用这个地址。在节点的网桥上抓包，会看到什么？'
quiz.no-such-neighbor.options.only-arp:
  source: 0isti7
  linted: hqzmbk
  text: 没有应答的 ARP 请求
quiz.no-such-neighbor.options.only-request:
  source: 9fsrz1
  linted: hwyvry
  text: 没有回包的 TCP 数据包
quiz.no-such-neighbor.options.refusal:
  source: ssnp8q
  linted: otolkt
  text: 一个 TCP 数据包和拒绝它的回包
quiz.no-such-neighbor.explanations.only-arp:
  source: 026c14
  linted: dp3faz
  text: 这个地址在 Pod 自己的子网内，所以 `web` 先查询它的 MAC 地址。得不到应答，TCP 数据包就发不出去。
quiz.no-such-neighbor.explanations.only-request:
  source: 4749mg
  linted: f508lr
  text: 网桥按 MAC 地址投递，所以在 ARP 查到地址之前，`web` 发不出 TCP 数据包。
quiz.no-such-neighbor.explanations.refusal:
  source: oc6a8v
  linted: yedtz8
  text: 只有收到数据包的主机才会拒绝。这个地址不属于任何接口，网桥也不会代为回应。
quiz.tunnel-and-firewall.stem:
  source: 1wg8pq
  linted: i5qag1
  text: 两个节点使用 VXLAN 覆盖网络。它们之间的链路上新装了防火墙，源地址是 Pod 地址的数据包一律丢弃。`web` 访问另一个节点上的 Pod `api`，结果如何？
quiz.tunnel-and-firewall.options.dropped:
  source: g17exm
  linted: 7d5kj3
  text: 被防火墙丢弃，`web` 超时
quiz.tunnel-and-firewall.options.from-pod:
  source: 57yt1s
  linted: o1brl3
  text: 能到达，源地址是 `web` 的地址
quiz.tunnel-and-firewall.options.from-node:
  source: 56ytg3
  linted: 95b3vx
  text: 能到达，源地址是节点的地址
quiz.tunnel-and-firewall.explanations.dropped:
  source: hq1ui1
  linted: v0ua69
  text: 防火墙读的是外层头部，里面只有两个节点的地址。
quiz.tunnel-and-firewall.explanations.from-pod:
  source: ikca99
  linted: 09hckh
  text: 防火墙看到的是节点到节点的数据包。里面那个包过了防火墙才解封装，两个 Pod 地址都没有变。
quiz.tunnel-and-firewall.explanations.from-node:
  source: lyub1w
  linted: rp5oqe
  text: 隧道不改写源地址，只是加上外层头部，再由对方的节点去掉。
quiz.one-rule.stem:
  source: usw4xr
  linted: 6upsj0
  text: 你手动写了这条规则，而且只写在 `worker-1` 上。`10.244.1.2` 是 `worker-2` 上的 Pod。哪些客户端能通过 `10.96.0.99` 访问到它？
quiz.one-rule.options.own-pods:
  source: s0u064
  linted: a7cimf
  text: 只有 `worker-1` 上的 Pod
quiz.one-rule.options.node:
  source: zb71a9
  linted: 3gyc8t
  text: 只有 `worker-1` 自己
quiz.one-rule.options.both:
  source: bo928x
  linted: hr32ux
  text: '`worker-1` 和它上面的 Pod'
quiz.one-rule.options.all-pods:
  source: jmh23n
  linted: lj90u6
  text: 所有节点上的 Pod
quiz.one-rule.explanations.own-pods:
  source: g1ukz7
  linted: f7n3nb
  text: 它们的数据包经 veth pair 进入 `worker-1`，所以会经过它的 `PREROUTING`。正因如此，kube-proxy 还要用到 `OUTPUT`，并且在每个节点上运行。
quiz.one-rule.explanations.node:
  source: 1eodtp
  linted: 1drcrf
  text: 节点自己发出的数据包经过 `OUTPUT`。经过 `PREROUTING` 的是进来的包，其中包括本节点 Pod 的包。
quiz.one-rule.explanations.both:
  source: qaa9le
  linted: kdi7du
  text: Pod 有自己的网络命名空间，所以它的数据包是从外面进入节点的。节点自己的包则经过 `OUTPUT`，那里没有这条规则。
quiz.one-rule.explanations.all-pods:
  source: z57u8u
  linted: 0b3f1u
  text: 没有路由会把发往这个地址的数据包送到 `worker-1`，必须由各客户端自己的节点来改写。
quiz.find-the-rule.stem:
  source: kf8wxc
  linted: fekqoh
  text: Pod `web` 访问 Pod `stock` 的 Service。有一条 iptables 规则会替换请求的目的地址，请到执行替换的节点上，显示这条规则。可以用 `ssh NODE COMMAND` 在节点上执行命令。
quiz.find-the-rule.explanations.right:
  source: c1ydjy
  linted: ef95mh
  text: 这条规则在客户端节点的 `nat` 表里，动作是 `DNAT`，并写明了 Pod 的地址和端口。
quiz.find-the-rule.explanations.wrong:
  source: bf2apt
  linted: y90g3f
  text: 改写地址的规则在 `nat` 表里，要用 `-t` 指定，`iptables` 才会列出。
quiz.find-the-rule.explanations.intent:
  source: 5dtm1y
  linted: 3l0wr0
  text: API 服务器只说明 Service 应该通向哪里。节点上有没有相应的规则，只能到节点上看。
quiz.find-the-rule.explanations.other-node:
  source: mphbtp
  linted: xyk3yw
  text: 每个节点都有自己的一份规则，而执行规则的是客户端的节点。
quiz.proxy-down.stem:
  source: s8yhxl
  linted: r141a5
  text: '`web` 所在节点的 kube-proxy 停止了，而且一直没有恢复。Service `api` 原本就有，随后你又为同一个 Pod 创建了 Service `new`。`web` 能与哪个建立连接？'
quiz.proxy-down.options.only-old:
  source: b9r9pg
  linted: gcg1xo
  text: 只有 `api`
quiz.proxy-down.options.neither:
  source: kzrcuw
  linted: vii5f8
  text: 都不能
quiz.proxy-down.options.both:
  source: 9khb32
  linted: b40ubk
  text: 都能
quiz.proxy-down.explanations.only-old:
  source: zbgonz
  linted: taotzr
  text: '`api` 的规则还在内核里，由内核自己执行。`new` 的规则本该由 kube-proxy 写入，所以缺失了。'
quiz.proxy-down.explanations.neither:
  source: up3x2c
  linted: e3ii7e
  text: 数据包不经过 kube-proxy。它只负责写规则，停止之后规则仍留在内核里。
quiz.proxy-down.explanations.both:
  source: ynpucd
  linted: 8oofee
  text: 内核对 Service 一无所知。没有 kube-proxy，这个节点就得不到新 ClusterIP 的规则。
quiz.unreplied.stem:
  source: bhaaov
  linted: rh5w0t
  text: '`worker-1` 上的 Pod 访问 `api`（ClusterIP 是 `10.96.0.80`），结果超时。这是节点为这次访问建立的表项。它能证明什么？'
quiz.unreplied.options.no-rule:
  source: 5s9s22
  linted: oyhc94
  text: 节点没有找到该 Service 的规则
quiz.unreplied.options.selected:
  source: oy5rli
  linted: f8n0wt
  text: 节点选中了该 Service 的 Pod
quiz.unreplied.options.received:
  source: n4nc3z
  linted: wcapzz
  text: 该 Service 的 Pod 收到了请求
quiz.unreplied.options.refused:
  source: 5xpyqa
  linted: gj2xrw
  text: 该 Service 的 Pod 拒绝了连接
quiz.unreplied.explanations.no-rule:
  source: a1y2l3
  linted: 1ctdjw
  text: 第一个 `dst` 总是客户端访问的地址。第二个 `src` 是 Pod 的地址，说明 DNAT 确实做了。
quiz.unreplied.explanations.selected:
  source: 0lidy6
  linted: 3enqwe
  text: 第二个 `src` 是 Pod 的地址，可见 DNAT 生效了。之后发生了什么，表项看不出来。这次是节点没有通往该 Pod 的路由。
quiz.unreplied.explanations.received:
  source: isbyiq
  linted: ut6rvp
  text: 后半部分只是节点预期的回包。无论丢的是请求还是回包，显示的都是 `[UNREPLIED]`。
quiz.unreplied.explanations.refused:
  source: rpvs3t
  linted: 8s6yve
  text: 拒绝也是一种回包。那样的话，客户端会立即报错，而不是超时。
quiz.other-namespace.stem:
  source: 0ett1n
  linted: k2eltc
  text: 命名空间 `{team}` 里的 Pod `report` 访问不到 Service `api`。修正它的 URL，并且仍要用域名访问 Service。
quiz.other-namespace.explanations.right:
  source: ekenzu
  linted: j2m0gd
  text: 搜索域列表会用 Pod 自己的命名空间补全 `api`。`api.default` 写明了正确的命名空间，其余部分由第二个后缀补上。
quiz.other-namespace.explanations.wrong:
  source: folj2e
  linted: v9wbmc
  text: 域名里要有 Service 的命名空间。末尾的点会停用搜索域列表，所以只能加在完整域名后面。
quiz.other-namespace.explanations.address:
  source: txecq4
  linted: 613thy
  text: 这样暂时能通，但 Service 重建后 ClusterIP 一变就不行了。改用域名。
quiz.four-suffixes.stem:
  source: r8tdv6
  linted: awm4sy
  text: 这个 Pod 访问 `pay.eu.example.com`，该域名在互联网上确实存在。算上成功的那一个，它一共向域名服务器查询了几个域名？
quiz.four-suffixes.explanations.right:
  source: m6cpa1
  linted: qwnlis
  text: 这个域名有三个点，少于五个，所以四个后缀都要先试一遍。末尾加上点，就只需查询一次。
quiz.four-suffixes.explanations.wrong:
  source: 63s1wy
  linted: 2hv1v5
  text: 点的个数少于 `ndots` 的域名，要先加上 `search` 那一行的每个后缀查询，然后才按原样查询。
quiz.four-suffixes.explanations.packet/dots-mean-complete:
  source: dez69g
  linted: czho08
  text: 域名看起来是完整的，但客户端只看 `ndots` 和末尾的点，所以会先试完四个后缀。
quiz.admit-the-node.stem:
  source: ee96gw
  linted: fpsrko
  text: 位于 `192.168.200.7` 的数据库只放行节点的地址。在 `worker-1` 上添加一条规则，让它的 Pod 以节点的地址访问数据库。Pod 之间必须仍能看到彼此的地址。
quiz.admit-the-node.explanations.right:
  source: hs9ihy
  linted: act35v
  text: 这条规则只匹配数据库，数据包在到达它之前也不会被 `RETURN` 挡下。回包则由 conntrack 送回 Pod。
quiz.admit-the-node.explanations.wrong:
  source: b4dbpo
  linted: q70wbz
  text: 数据库所在的网段被 `RETURN` 豁免了。要赶在那条规则之前，对以它为目的地址的数据包做地址伪装。
quiz.admit-the-node.explanations.appended:
  source: fzw80a
  linted: c56nui
  text: '`-A` 把你的规则放在最后，可 `192.168.0.0/16` 的 `RETURN` 会先匹配。`-I` 才是插到最前面。'
quiz.admit-the-node.explanations.too-wide:
  source: iworhm
  linted: ocgvdd
  text: 这样连 Pod 之间的流量也伪装了。用 `-d` 只匹配数据库。
quiz.who-says-404.stem:
  source: 59jx6y
  linted: fa0qfr
  text: 为了测试新建的 Ingress，你访问它的地址，得到了这个响应。它后面的 Pod 已经就绪，而且任何路径都能处理。怎样改才能让测试请求到达这个 Pod？
quiz.who-says-404.options.balancer:
  source: msnopl
  linted: 04dfo6
  text: 在负载均衡器上配置主机名
quiz.who-says-404.options.node:
  source: c0v848
  linted: z3z11v
  text: 在每个节点上为主机名加规则
quiz.who-says-404.options.request:
  source: 77izzu
  linted: ribp1d
  text: 在请求头里写明主机名
quiz.who-says-404.options.application:
  source: 98o3fi
  linted: ndz22b
  text: 让应用接受这个主机名
quiz.who-says-404.explanations.balancer:
  source: eqkx54
  linted: 5kdreu
  text: 既然收到了 HTTP 响应，负载均衡器就已经尽到了职责。它只转发连接，不读取主机名。
quiz.who-says-404.explanations.node:
  source: 22f915
  linted: v46esq
  text: 节点上的规则只匹配地址和端口，看不到主机名。它们已经把请求送到了 Ingress 控制器。
quiz.who-says-404.explanations.request:
  source: 1247br
  linted: 7iweo9
  text: 404 是 Ingress 控制器发的，因为请求里只写了地址。请求头 `Host` 必须与 Ingress 匹配。
quiz.who-says-404.explanations.application:
  source: p3e2qc
  linted: fm9fxp
  text: 应用根本没有收到这个请求。只有主机名是 `api.example.com` 时，Ingress 控制器才会转给它。
quiz.behind-the-controller.stem:
  source: 9wusk6
  linted: jd5w98
  text: 'Ingress 控制器运行在普通的 Pod 里，前面是设置了 `externalTrafficPolicy: Local` 的 LoadBalancer Service。访客的请求经过控制器到达你的应用。你的 Pod 收到的数据包，源地址是什么？'
quiz.behind-the-controller.options.visitor:
  source: lg7hkb
  linted: 21zzqv
  text: 访客机器的地址
quiz.behind-the-controller.options.balancer:
  source: 41qwb5
  linted: 4slulc
  text: 云负载均衡器的地址
quiz.behind-the-controller.options.node:
  source: 9fry5o
  linted: 220twa
  text: 控制器所在节点的地址
quiz.behind-the-controller.options.controller:
  source: cv6jmu
  linted: k81ycp
  text: 控制器 Pod 的地址
quiz.behind-the-controller.explanations.visitor:
  source: pufhw4
  linted: trq9lu
  text: '`Local` 最多把这个地址保留到控制器，访客的连接到那里就终止了。应用可以从 `X-Forwarded-For` 里读到它。'
quiz.behind-the-controller.explanations.balancer:
  source: z4rz5q
  linted: o1tgn4
  text: 即使负载均衡器是代理，它的连接也终止于控制器，所以只有控制器看得到这个地址。
quiz.behind-the-controller.explanations.node:
  source: zy6h2s
  linted: oo6425
  text: 即使用 `Cluster`，看到节点地址的也只是控制器。它与你的 Pod 之间的连接不做地址伪装。
quiz.behind-the-controller.explanations.controller:
  source: itn0a6
  linted: 94d00w
  text: 代理会另建一条 Pod 到 Pod 的连接，并通过 `X-Forwarded-For` 传递访客的地址。
misconceptions.bridge-reads-ip.belief:
  source: y561k5
  linted: q8nqef
  text: Pod 直接发出数据包，由网桥按 IP 地址找到目的地。
misconceptions.bridge-reads-ip.truth:
  source: qo1532
  linted: x4nc7o
  text: 网桥按 MAC 地址投递，所以 Pod 要等 ARP 查到地址才发出数据包。
misconceptions.tunnel-shows-pods.belief:
  source: nm1x7w
  linted: k4aqms
  text: 使用覆盖网络时，节点之间的网络仍能看到 Pod 的地址。
misconceptions.tunnel-shows-pods.truth:
  source: e4a3du
  linted: g454u7
  text: 它按外层头部做路由和过滤，那里是节点的地址。
misconceptions.tunnel-is-nat.belief:
  source: azavw6
  linted: h0ryao
  text: 隧道会把 Pod 的地址换成节点的地址。
misconceptions.tunnel-is-nat.truth:
  source: l0ndwc
  linted: h48aev
  text: 隧道只做封装，数据包到达时两个地址都没有变。
misconceptions.pods-are-the-node.belief:
  source: 1wzhjb
  linted: 5gdyf5
  text: Pod 的数据包与节点自己的数据包经过同样的链。
misconceptions.pods-are-the-node.truth:
  source: 5889b1
  linted: ljfa7x
  text: 它们是进入节点的包，经过 PREROUTING，而节点自己的包经过 OUTPUT。
misconceptions.service-is-a-place.belief:
  source: k1v3le
  linted: bw40kz
  text: Service 的流量都要经过某一台服务器或某一个进程。
misconceptions.service-is-a-place.truth:
  source: t7usf4
  linted: k3eixp
  text: 各客户端节点的内核会自己改写目的地址。
misconceptions.rules-write-themselves.belief:
  source: dh6pra
  linted: ulbet6
  text: 节点上没有 kube-proxy，新的 Service 也能用。
misconceptions.rules-write-themselves.truth:
  source: bmww2b
  linted: gyd71i
  text: 内核只执行规则，规则得由 kube-proxy 来写。
misconceptions.entry-shows-no-dnat.belief:
  source: 3p8d86
  linted: fmyh9q
  text: conntrack 表项的目的地址是 ClusterIP，说明没有改写。
misconceptions.entry-shows-no-dnat.truth:
  source: 5cmt8w
  linted: 9szmqo
  text: 表项的前半部分是发出时的数据包，后半部分才体现转换。
misconceptions.dots-mean-complete.belief:
  source: 6jrrqw
  linted: ok50c9
  text: 完整的域名只需查询一次。
misconceptions.dots-mean-complete.truth:
  source: k6y7qs
  linted: 856aei
  text: 末尾没有点时，点的个数少于 ndots 的域名要先过一遍搜索域列表。
misconceptions.nat-reads-requests.belief:
  source: haq76h
  linted: q7c24o
  text: 按主机名转发请求的是负载均衡器或节点。
misconceptions.nat-reads-requests.truth:
  source: vf9vf3
  linted: mmtrwz
  text: 它们只转发连接，读取请求的是 Ingress 控制器。
misconceptions.one-connection.belief:
  source: hs9rbd
  linted: 5yr0c9
  text: 访客的连接会穿过 Ingress 控制器，一直通到应用。
misconceptions.one-connection.truth:
  source: iqj4mp
  linted: na1ilh
  text: 连接终止于控制器，控制器再用自己的地址另建一条。
