packet.httpRequest:
  source: wyzohe
  linted: 3aj9oi
  text: HTTP 请求
packet.httpResponse:
  source: oc2n7t
  linted: bi69dc
  text: HTTP 响应
packet.tcpData:
  source: ofnnes
  linted: 0eqsp0
  text: TCP 数据
packet.tcpSegment:
  source: lspe59
  linted: pgq2wr
  text: TCP 报文段
packet.arpRequest:
  source: er97xr
  linted: tx3w6b
  text: ARP 请求
packet.arpReply:
  source: pxsx1x
  linted: ecoubj
  text: ARP 应答
packet.dhcpReply:
  source: nv3up2
  linted: h5pzgk
  text: DHCP 应答
packet.dhcpBroadcast:
  source: pj9sv4
  linted: jiu72z
  text: DHCP 广播
packet.dnsQuery:
  source: 6wgb7q
  linted: aejbg2
  text: DNS 查询
packet.dnsResponse:
  source: 2n5t5i
  linted: 3uvwlc
  text: DNS 响应
packet.udp:
  source: fea3z2
  linted: 066gva
  text: UDP 数据报
packet.portUnreachable:
  source: hklulv
  linted: hulge3
  text: ICMP 端口不可达报文
packet.unreachable:
  source: 5vqtzc
  linted: th2pn3
  text: ICMP 不可达报文
icmp.echo request:
  source: y6ayy2
  linted: 8uskr5
  text: ICMP 回显请求
icmp.echo reply:
  source: 78hcp9
  linted: kqfj5r
  text: ICMP 回显应答
icmp.time exceeded:
  source: ssjy6a
  linted: gcyqc9
  text: ICMP 超时报文
icmp.need to frag:
  source: 5hlvqz
  linted: n1w0ol
  text: ICMP 需要分片报文
icmp.admin prohibited:
  source: 2qmd7l
  linted: kw6fg8
  text: ICMP 管理性禁止报文
title.dropped:
  source: 0xnh65
  linted: pon0p1
  text: 已丢弃
title.sent:
  source: mvle5s
  linted: wvi2cw
  text: 已发出
title.refused:
  source: 0puh2j
  linted: f22xdi
  text: 已拒绝
title.delivered:
  source: 79u0ls
  linted: q94cqj
  text: 已送达
title.ignored:
  source: zvjh0z
  linted: rtmlon
  text: 已忽略
title.encapsulation:
  source: c0wmuh
  linted: yseq8m
  text: 封装
title.decapsulation:
  source: diuupy
  linted: ul5i3d
  text: 解封装
title.route:
  source: n84uyu
  linted: 0bvd5p
  text: 查找路由
title.arpNeeded:
  source: oxsxnd
  linted: r9b65w
  text: 需要 ARP
title.arpCache:
  source: xl6u83
  linted: 5y2vds
  text: ARP 缓存
title.learns:
  source: qh1jsa
  linted: ke6ksy
  text: 网桥学习
title.bridge:
  source: w0rv99
  linted: 6tlh93
  text: 网桥
title.floods:
  source: 6mssu0
  linted: frgfnc
  text: 网桥泛洪
title.bond:
  source: db94cq
  linted: 0q64xu
  text: bond
title.tunnel:
  source: fem03x
  linted: bl3lil
  text: 隧道
title.noReceiver:
  source: 791a9a
  linted: fxbgdb
  text: 无接收方
title.loopback:
  source: 94mntn
  linted: wimg9c
  text: 回环
title.received:
  source: nanawk
  linted: jstmfr
  text: 已接收
title.veth:
  source: ruvcub
  linted: xrktxb
  text: veth pair
title.link:
  source: 04qyoo
  linted: cut7x9
  text: 链路
title.ipvs:
  source: i9wq7w
  linted: 0mv8xx
  text: IPVS
title.snat:
  source: rj52ek
  linted: ctgu01
  text: SNAT
title.dnat:
  source: 55ors6
  linted: aiupzp
  text: DNAT
title.conntrack:
  source: ezkayd
  linted: nhmftg
  text: conntrack 执行 NAT
match.dhcp:
  source: tl015x
  linted: g066mi
  text: DHCP 消息
match.reason:
  source: o3wjmn
  linted: 6xmrut
  text: 原因
match.setting:
  source: x5gycq
  linted: 2mj9y9
  text: 配置项
match.route:
  source: x673rv
  linted: 7m52i2
  text: 匹配的路由
match.arp:
  source: 98vqpq
  linted: nwfcmw
  text: ARP 缓存表项
match.forwarding:
  source: 0dq26x
  linted: injb71
  text: 转发表项
match.lookup:
  source: cdr3cx
  linted: pp7xh5
  text: 查找
match.limit:
  source: adkuev
  linted: uo0klp
  text: 上限
match.policy:
  source: s7dxb3
  linted: elrok9
  text: 链的默认策略
match.rule:
  source: 69we7p
  linted: 37prr8
  text: 匹配的规则
match.ipvs:
  source: a3ja2r
  linted: dp46fl
  text: IPVS 表项
hop.sends:
  source: rwjvi9
  linted: ji4hv1
  text: '{who} 向 {destination} 发送 {packet}。'
hop.receives:
  source: 6l6wwz
  linted: 6top1l
  text: '{who} 收到 {packet}。'
hop.noOffer:
  source: zef71z
  linted: mkp1sk
  text: '{who} 中的 DHCP 服务器没有可分配的地址。'
hop.ignoresPings:
  source: iqmg02
  linted: hwjn7h
  text: '{who} 会忽略发往广播或组播地址的 ping。'
hop.wrapsPacket:
  source: typ0zf
  linted: g1y3ep
  text: '{who} 把数据包封装进另一个 IP 包，发往隧道对端 {ip}。'
hop.wrapsFrame:
  source: kmvw0b
  linted: 0ix5cu
  text: '{who} 把整个帧封装进新的 UDP 包，发往隧道对端 {ip}。'
hop.unwraps:
  source: 6gs9yq
  linted: 7cxjjg
  text: 外层数据包正是发给 {who} 的，于是它剥掉外层头部。
hop.discards:
  source: 1qp4mn
  linted: lz5vdb
  text: '{who} 丢弃数据包。'
hop.refuses:
  source: azd5ai
  linted: u8rrhb
  text: '{who} 没有接收这个 {packet} 的套接字，于是拒绝了它。'
hop.belongs:
  source: llcmyr
  linted: p5bs9v
  text: 目的地址属于 {who}，于是它收下这个 {packet}。
hop.noRoute:
  source: wwxvng
  linted: wzpamg
  text: '{who} 没有通往 {ip} 的路由，数据包无法继续转发。'
hop.drops:
  source: un1qu6
  linted: 7hirdt
  text: '{who} 丢弃数据包。'
hop.noForwarding:
  source: ggslhf
  linted: ukk880
  text: 数据包是发给其他主机的，而 {who} 没有开启 IP 转发，所以将它丢弃。
hop.reversePath:
  source: 8e4eb7
  linted: e1byvn
  text: 回包会从另一个接口发出，所以 {who} 丢弃数据包（反向路径过滤）。
hop.martianSource:
  source: grjwtm
  linted: eirb5y
  text: 数据包的源地址是本机地址，所以 {who} 将它丢弃。
hop.martianDestination:
  source: tiow9l
  linted: xm7sus
  text: 回环地址不允许出现在来自网络的数据包中，所以 {who} 将它丢弃。
hop.tooLarge:
  source: t7uuos
  linted: pmohdy
  text: 数据包超过了 {name} 的 MTU，又禁止分片，所以 {who} 将它丢弃。
hop.localRoute:
  source: tjwca2
  linted: xg6slx
  text: '{who} 在路由表中查找 {ip}。这是本机地址，所以数据包走回环接口。'
hop.directRoute:
  source: 0swzxq
  linted: aapvg7
  text: '{who} 在路由表中查找 {ip}。该地址通过 {name} 直接可达。'
hop.nextHop:
  source: u7wl3m
  linted: s9kw0a
  text: '{who} 在路由表中查找 {ip}。下一跳是 {via}，从 {name} 发出。'
hop.noArpReply:
  source: xfgb4e
  linted: s32qph
  text: '{name} 所在的链路上没有主机应答查询 {ip} 的 ARP 请求，{who} 只好放弃。'
hop.waitsForArp:
  source: awwz9u
  linted: kdx35o
  text: '{who} 还不知道 {ip} 的 MAC 地址，数据包要先等待 ARP 解析。'
hop.inArpCache:
  source: ttyq5o
  linted: vs7l59
  text: '{who} 在 ARP 缓存中找到了 {ip} 的 MAC 地址。'
hop.learns:
  source: ywmrpg
  linted: alv48e
  text: 网桥 {name} 记下源 MAC 地址位于端口 {port} 一侧。
hop.forwards:
  source: x7hu4q
  linted: o21lmf
  text: 网桥 {name} 已知目的 MAC 地址，把帧转发到 {port}。
hop.unknownMac:
  source: j6gjyf
  linted: qmuxq1
  text: 目的 MAC 地址未知，所以网桥 {name} 把帧复制到其他所有端口。
hop.broadcast:
  source: 72jzdy
  linted: fd04vd
  text: 这是广播帧，所以网桥 {name} 把它复制到其他所有端口。
hop.multicast:
  source: hdvvjy
  linted: og9nih
  text: 这是组播帧，所以网桥 {name} 把它复制到其他所有端口。
hop.filters:
  source: 3kk7cd
  linted: 557nil
  text: 目的主机就在收到这个帧的端口一侧，所以 {name} 忽略该帧。
hop.noTunnelEntry:
  source: 1bxjce
  linted: ybh7sh
  text: 隧道 {name} 没有目的 MAC 地址对应的转发表项。
hop.bridgeDown:
  source: s88v80
  linted: u177fv
  text: '{name} 所属的网桥处于关闭状态，帧无法继续转发。'
hop.vpc:
  source: 6zh47o
  linted: mzha21
  text: VPC 没有把这个地址分配给 {who} 的 {name}，所以丢弃数据包。
hop.linkMtu:
  source: 5qvdm2
  linted: 4ee639
  text: 帧超过了 {who} 中 {name} 的 MTU，发送方不会收到通知。
hop.dummy:
  source: p5kzfc
  linted: w9yqth
  text: '{name} 是 dummy 接口，会丢弃所有帧。'
hop.down:
  source: 2ks36k
  linted: bfbtl0
  text: '{who} 中的 {name} 处于关闭状态。'
hop.bondChooses:
  source: t0xydr
  linted: 8102mv
  text: '{who} 中的 bond 接口 {name} 选择了链路 {link}。'
hop.entersVxlan:
  source: vk3sbi
  linted: 1ixzgc
  text: 帧进入 VXLAN 接口 {name}。
hop.noReceiver:
  source: 825u4q
  linted: jihn1k
  text: 帧从 {name} 发出，但没有接口收到。
hop.peerDown:
  source: 1nurao
  linted: wuv63j
  text: 帧从 {who} 的 {name} 发出，但 veth pair 的另一端处于关闭状态。
hop.notAccepted:
  source: uu5gx9
  linted: kvo4dj
  text: 帧从 {who} 的 {name} 发出，但链路上没有接口接收它。
hop.otherMac:
  source: x8v7y0
  linted: pbie3y
  text: 目的 MAC 地址不是 {name} 的地址，所以 {who} 忽略该帧。
hop.loopback:
  source: ipduq4
  linted: kmdr0f
  text: 数据包经 {name} 回环，不会离开 {who}。
hop.leavesVxlan:
  source: kthrr8
  linted: v8bs7g
  text: 原始帧从 VXLAN 接口 {name} 出来。
hop.reachesBond:
  source: 4ps7gn
  linted: q8puoj
  text: 链路把帧上交给所属的 bond 接口 {name}。
hop.leavesIpip:
  source: j2wx4r
  linted: q2alaa
  text: 原始数据包从隧道接口 {name} 出来。
hop.arrives:
  source: 3z0pgd
  linted: 73576y
  text: 帧到达 {who} 的 {name}。
hop.crosses:
  source: 3ri92s
  linted: 6zgoez
  text: 帧穿过 veth pair，从 {sender} 的 {senderInterface} 到达 {who} 的 {name}。
hop.travels:
  source: linbw4
  linted: bwur9o
  text: 帧从 {sender} 的 {senderInterface} 传到 {who} 的 {name}。
hop.hookRejects:
  source: 54hf3y
  linted: vhspgn
  text: '{who} 的 netfilter 在 {hook} 钩子处拒绝数据包。'
hop.hookDrops:
  source: kfl8a9
  linted: wzshp2
  text: '{who} 的 netfilter 在 {hook} 钩子处丢弃数据包。'
hop.ipvs:
  source: nqi6sa
  linted: kehn04
  text: '{who} 的 IPVS 把这个连接交给真实服务器 {ip}，不修改数据包的地址。'
hop.noRule:
  source: cj1fup
  linted: iuy45k
  text: 数据包经过 {who} 中 netfilter 的 {hook} 钩子，没有规则拦截。
hop.accepted:
  source: pc40ho
  linted: gl0gwd
  text: 数据包经过 {who} 中 netfilter 的 {hook} 钩子，由一条规则放行。
hop.snat:
  source: hd43ub
  linted: w7yjrx
  text: 在 {hook} 钩子处，{who} 把源地址从 {from} 改写为 {to}。
hop.dnat:
  source: 73xv7p
  linted: 6fxbcu
  text: 在 {hook} 钩子处，{who} 把目的地址从 {from} 改写为 {to}。
hop.conntrackSource:
  source: drtv1g
  linted: zncce2
  text: '{who} 的 conntrack 识别出这个连接，把源地址从 {from} 改写为 {to}，不查 NAT 规则。'
hop.conntrackDestination:
  source: lclx26
  linted: uvo3xf
  text: '{who} 的 conntrack 识别出这个连接，把目的地址从 {from} 改写为 {to}，不查 NAT 规则。'
