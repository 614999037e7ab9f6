all-hosts/task:
  source: yc0e8j
  linted: x0lu2j
  text: |-
    # 用组播发现主机

    主机 `monitor` 与 `camera-1`、`camera-2`、`vault` 同在 10.40.0.0/24 这条链路上，它的另一个接口连着路由器。它用下面的命令查找摄像头，却收不到任何应答（先输入 `ssh worker-1`）：

    [[1]]

    想办法让这条命令收到**两个摄像头**的应答，而且不能有其他主机应答。

    用 `ip netns exec HOST COMMAND` 在指定主机上执行命令。
all-hosts/steps.cameras:
  source: 7y5h9c
  linted: z3i3p1
  text: |-
    `monitor` 用下面的 ping 寻找 10.40.0.0/24 上的摄像头，却一台也找不到。排查并修复，直到主机 `camera-1` 和 `camera-2` 都有应答。

    `ssh worker-1 ip netns exec monitor ping -c 2 224.0.0.1`
all-hosts/steps.vault:
  source: 79mw8j
  linted: 6j20bt
  text: 主机 `vault` 不是摄像头，却也应答了。把它从这种搜索中隐藏起来。
all-hosts/checks.cameras.title:
  source: hzcwfl
  linted: ksrrvp
  text: 两个摄像头都应答发往 224.0.0.1 的 ping
all-hosts/checks.cameras.proves:
  source: o1pwzg
  linted: jzc76m
  text: 组播包只从路由表选定的一个接口发出，并且不会离开那条链路。
all-hosts/checks.vault.title:
  source: nydzij
  linted: l2isea
  text: 主机 vault 不应答发往 224.0.0.1 的 ping
all-hosts/checks.vault.proves:
  source: 8dprcn
  linted: jdmkxj
  text: 每台主机都会收到这个包，是否应答则各自决定。
all-hosts/checks.unicast.title:
  source: 2nu2rj
  linted: 0qmk29
  text: monitor 保留默认路由，并且仍能 ping 通 vault（10.40.0.50）和 web（198.51.100.10）
all-hosts/checks.unicast.proves:
  source: o1xjcz
  linted: lunrgt
  text: 组播路由不影响其他目的地址。
all-hosts/messages.cameras/route.expected:
  source: dieomd
  linted: p2h1j6
  text: ping 包从摄像头所在的链路发出
all-hosts/messages.cameras/route.happened:
  source: nin06d
  linted: 8s8pzt
  text: ping 没有到达任何一台摄像头。
all-hosts/messages.cameras/route.next:
  source: fw6nbg
  linted: 3antce
  text: 在 `monitor` 上查一查，发往 224.0.0.1 的数据包去了哪里。
all-hosts/messages.cameras.expected:
  source: liqmb8
  linted: xmu2v2
  text: 两个摄像头都有应答
all-hosts/messages.cameras.happened:
  source: 4p4ckm
  linted: 31dw8k
  text: ping 走对了链路，但至少有一个摄像头没回复。
all-hosts/messages.cameras.next:
  source: fndit6
  linted: zesahg
  text: 对比各摄像头和 `vault` 上内核的 ICMP 设置。
all-hosts/messages.vault.expected:
  source: gcf0qf
  linted: zh5wah
  text: vault 没有应答
all-hosts/messages.vault.happened:
  source: oq92fj
  linted: fepm1j
  text: '`vault` 回复了发往 224.0.0.1 的 ping。'
all-hosts/messages.vault.next:
  source: ei0as1
  linted: 4v20hc
  text: 在 `vault` 上执行 `sysctl -a | grep icmp_echo`，再与 `monitor` 上同一条命令的输出对比。
all-hosts/messages.unicast.expected:
  source: p9d7di
  linted: exqew1
  text: 普通的 ping 能收到应答
all-hosts/messages.unicast.happened:
  source: w1hczb
  linted: og821z
  text: 从 `monitor` 到 `vault` 或 `web` 的普通 ping 不通了。
all-hosts/messages.unicast.next:
  source: 7e8yag
  linted: r8sgh6
  text: 撤销那条命令，只做影响 224.0.0.1 的修改。
all-hosts/messages.unicast/default.expected:
  source: 7kaekf
  linted: mip5wr
  text: monitor 有经由 10.41.0.1 的默认路由
all-hosts/messages.unicast/default.happened:
  source: rxdllw
  linted: 0zjq8j
  text: '`monitor` 默认不再经 10.41.0.1 访问互联网。'
all-hosts/messages.unicast/default.next:
  source: o2psba
  linted: m62r2f
  text: 在 `monitor` 上执行 `ip route`。发往互联网的数据包现在会去哪里？
all-hosts/phrases.vault-replies:
  source: 6r0pge
  linted: hlhiv8
  text: 收到了 vault 的应答
all-hosts/phrases.no-replies:
  source: zs71ga
  linted: npmlyl
  text: 没有任何主机应答
all-hosts/phrases.replies:
  source: nfe9bf
  linted: akcmaj
  text: 收到了 {hosts} 的应答
all-hosts/facts.route:
  source: nsmbpl
  linted: un0h84
  text: '`monitor` 通过默认路由发送 ping，没有发往摄像头所在的链路。'
all-hosts/facts.ignored:
  source: ahzfzx
  linted: 99o0rq
  text: '`icmp_echo_ignore_broadcasts` 为 1 时，主机会忽略发往组播地址的 ping。'
all-hosts/milestones.route.gained:
  source: 1jox9h
  linted: in90nm
  text: ping 现在从摄像头所在的链路发出了。
all-hosts/milestones.route.lost:
  source: qcfxa7
  linted: ioyksk
  text: ping 不再从摄像头所在的链路发出了。
all-hosts/milestones.listens.gained:
  source: 6n4ef9
  linted: qclvmu
  text: '`{name}` 不再忽略组播 ping 了。'
all-hosts/milestones.listens.lost:
  source: mmuhp8
  linted: zay9i5
  text: '`{name}` 又开始忽略组播 ping 了。'
all-hosts/hints.0:
  source: 434uga
  linted: qwq233
  text: 发出 ping 后查看“网络”视图（见 ⋯ 菜单），或者在 `monitor` 上执行 `ip route get 224.0.0.1`。数据包走的是哪条链路？
all-hosts/hints.1:
  source: tv1ma3
  linted: p8d3mp
  text: monitor 需要一条组播路由，指向摄像头所在链路的接口。然后，到这条链路上的另外三台主机上检查同一个内核参数。
all-hosts/hints.2:
  source: bk9ibm
  linted: 3yzbfn
  text: 在 `monitor` 上执行 `ip route add 224.0.0.0/4 dev eth0`。把两个摄像头的 `net.ipv4.icmp_echo_ignore_broadcasts` 设为 0，`vault` 的设为 1。
call-every-host/task:
  source: yrmzsi
  linted: 7tmbxn
  text: |-
    # 找回失联的打印机

    打印机失联了：它没从 DHCP 拿到地址，就自己选了一个。**在收银机（checkout）上用广播或组播找到它，再添加一条到它的路由**。
call-every-host/level.cue:
  source: x0yujd
  linted: 5cypw3
  text: 按回车，ping 子网的广播地址。
call-every-host/level.learned:
  source: c34t8z
  linted: 9rgigi
  text: '**链路本地地址**。路由器不转发 169.254.0.0/16。广播地址 255.255.255.255 和组播地址 224.0.0.1 能到达同一链路上的所有主机。打印机的包出不了办公室，可你的 Pod 为什么能访问整个公网？'
call-every-host/checks.found.title:
  source: ponsw0
  linted: a0xc9n
  text: 找到打印机
call-every-host/checks.reachable.title:
  source: 96n51l
  linted: 8t6fbt
  text: 添加的路由能到达它
call-every-host/messages.found.expected:
  source: za2rvr
  linted: 73cn5o
  text: 打印机应答
call-every-host/messages.found.observed:
  source: pjqgcf
  linted: ftx9nu
  text: 没有应答
call-every-host/messages.found.happened:
  source: 95p91d
  linted: iqb5s5
  text: 打印机的地址在链路本地网段 169.254.0.0/16 中。
call-every-host/messages.found.next:
  source: bciomc
  linted: 7w0ox0
  text: 哪些地址能同时到达多台主机？
call-every-host/messages.subnet.expected:
  source: za2rvr
  linted: 73cn5o
  text: 打印机应答
call-every-host/messages.subnet.observed:
  source: pjqgcf
  linted: ftx9nu
  text: 没有应答
call-every-host/messages.subnet.happened:
  source: 40x01h
  linted: k1pq41
  text: 几部手机收到了这次广播，但打印机不在它们的子网里。
call-every-host/messages.subnet.next:
  source: eypsq6
  linted: r49lx4
  text: 发往哪个地址的包，收银机和打印机都会接收？
call-every-host/messages.foreign.expected:
  source: za2rvr
  linted: 73cn5o
  text: 打印机应答
call-every-host/messages.foreign.observed:
  source: pjqgcf
  linted: ftx9nu
  text: 没有应答
call-every-host/messages.foreign.happened:
  source: 8f4fy6
  linted: 6hk1ff
  text: '{address} 不在收银机的子网里，所以 ping 去了路由器，被丢弃了。'
call-every-host/messages.foreign.next:
  source: eypsq6
  linted: r49lx4
  text: 发往哪个地址的包，收银机和打印机都会接收？
call-every-host/messages.unshared.expected:
  source: za2rvr
  linted: 73cn5o
  text: 打印机应答
call-every-host/messages.unshared.observed:
  source: pjqgcf
  linted: ftx9nu
  text: 没有应答
call-every-host/messages.unshared.happened:
  source: c7yl94
  linted: oi4x77
  text: 打印机没有收到这次发往 {address} 的 ping。
call-every-host/messages.unshared.next:
  source: eypsq6
  linted: r49lx4
  text: 发往哪个地址的包，收银机和打印机都会接收？
call-every-host/messages.reachable.expected:
  source: f6mqvc
  linted: hrbtfm
  text: 有通往打印机的路由
call-every-host/messages.reachable.observed:
  source: pjqgcf
  linted: 5a8sj3
  text: 没有路由
call-every-host/messages.reachable.happened:
  source: la4h37
  linted: yuniay
  text: 打印机的地址是 {address}，但发给它的包走了默认路由，被路由器丢弃。
call-every-host/messages.reachable.next:
  source: xolzc4
  linted: 6vxjz6
  text: 收银机怎样才能不经路由器，直接发到本链路？
call-every-host/messages.no-route.expected:
  source: f6mqvc
  linted: hrbtfm
  text: 有通往打印机的路由
call-every-host/messages.no-route.observed:
  source: 120k7h
  linted: 9ltqfx
  text: 没有
call-every-host/messages.no-route.happened:
  source: t4mo4y
  linted: znh920
  text: 打印机的地址是 {address}，收银机上没有路由匹配这个地址。
call-every-host/messages.no-route.next:
  source: xolzc4
  linted: 6vxjz6
  text: 收银机怎样才能不经路由器，直接发到本链路？
call-every-host/messages.astray.expected:
  source: f6mqvc
  linted: hrbtfm
  text: 有通往打印机的路由
call-every-host/messages.astray.observed:
  source: mc6t8c
  linted: 7yia04
  text: 路由有误
call-every-host/messages.astray.happened:
  source: w7krbe
  linted: dbaq1p
  text: 发往 {address} 的包仍然到不了打印机，而它就在收银机所在的链路上。
call-every-host/messages.astray.next:
  source: grxdjv
  linted: tuje7d
  text: 用 `ip route del` 删除这条路由。访问同一链路上的主机，需要路由器吗？
call-every-host/messages.direct.expected:
  source: vyvxb7
  linted: pez032
  text: 广播或组播得到应答
call-every-host/messages.direct.observed:
  source: 11vi26
  linted: 6duovn
  text: 只 ping 了打印机
call-every-host/messages.direct.happened:
  source: kh60t5
  linted: sc02hc
  text: 这次 ping 要先知道打印机的地址，所以不算找到了它。
call-every-host/messages.direct.next:
  source: bciomc
  linted: 7w0ox0
  text: 哪些地址能同时到达多台主机？
call-every-host/hints.0:
  source: 54xl4c
  linted: 5jp4dj
  text: ping 224.0.0.1 或 255.255.255.255，再为新出现的应答地址添加路由，带上 `dev lan`，不要 `via`。
call-every-host/simplified.0:
  source: uzbfaz
  linted: 20lypx
  text: 这些设备会应答广播和组播 ping。Linux（比如这台路由器）则会忽略，除非 `net.ipv4.icmp_echo_ignore_broadcasts` 为 0。
call-every-host/simplified.1:
  source: j4rl9d
  linted: 2hiuzl
  text: 不要依赖 Pod 之间的广播或组播，是否可用取决于网络插件。
call-every-host/simplified.2:
  source: 3uznsn
  linted: k5v5nu
  text: Kubernetes 也用链路本地地址，例如各节点上的 NodeLocal DNSCache。
dhcp-pool/task:
  source: 6hq32p
  linted: ht3n14
  text: |-
    # 最后一台 PC 连不上网

    三台 PC 都从主机 `dhcp` 上的 `dnsmasq` 获取地址，网关是 **10.30.0.1**。最后接入的 `pc-3` ping 不通地址为 198.51.100.10 的服务器。

    找出原因，让它拿到租约并能 ping 通。稍后还有**五台访客主机**也有同样的需求。DHCP 服务器可以使用的地址是 **10.30.0.100 到 10.30.0.199**。

    先输入 `ssh worker-1`，再用 `ip netns exec HOST COMMAND` 在指定主机上执行命令。用 `ps -ef | grep dnsmasq` 可以查看 DHCP 服务器的启动命令，用 `dhcpcd -1 eth0` 可以申请租约。
dhcp-pool/steps.leased, guests:
  source: g4v4xm
  linted: yb829v
  text: |-
    `pc-3` 最后一个接入，却哪里都访问不了。主机 `dhcp` 上的 `dnsmasq` 可以使用 10.30.0.100 到 10.30.0.199，查出它为什么没发租约，修好后用 `dhcpcd -1 eth0` 重新申请。

    `ssh worker-1 ip netns exec pc-3 ip addr`
dhcp-pool/checks.leased.title:
  source: wwjnr1
  linted: itzbbm
  text: 三台 PC 都有租约，且 pc-3 能访问 web
dhcp-pool/checks.leased.proves:
  source: c7yfvb
  linted: 04x8ye
  text: 退而使用链路本地地址的客户端，重新申请后就能拿到租约。
dhcp-pool/checks.guests.title:
  source: kl678a
  linted: fo46bp
  text: 另外五台主机也能拿到租约并访问 web
dhcp-pool/checks.guests.proves:
  source: sfsr1j
  linted: 4xobf0
  text: DHCP 服务器分配地址时，会一并下发网关。
dhcp-pool/messages.leased.expected:
  source: 7erixr
  linted: pzsq9r
  text: 每台 PC 都租到一个允许范围内的地址
dhcp-pool/messages.leased.happened:
  source: 3rkhov
  linted: ipgkf8
  text: '{found}，但它需要的是允许范围内的一个租约。'
dhcp-pool/messages.leased.next:
  source: 2ejp3k
  linted: 5eqcm2
  text: 在 `worker-1` 上查看 `/var/lib/misc/dnsmasq.leases`，以及 `dnsmasq` 的启动命令。
dhcp-pool/messages.leased/gateway.expected:
  source: jbc3by
  linted: 16cp3u
  text: pc-3 能访问 web
dhcp-pool/messages.leased/gateway.happened:
  source: w4pqfw
  linted: 97ujf2
  text: '`pc-3` 有租约了，却没收到 198.51.100.10 的回复。'
dhcp-pool/messages.leased/gateway.next:
  source: jzvnkb
  linted: hie7ls
  text: 在 `pc-3` 上执行 `ip route`。租约里带的网关是 10.30.0.1 吗？
dhcp-pool/messages.guests/range.expected:
  source: 7igiae
  linted: g6fpr1
  text: 地址范围在 10.30.0.100 到 10.30.0.199 之内
dhcp-pool/messages.guests/range.happened:
  source: 8kgs7i
  linted: ru07oe
  text: 地址池超出了允许的范围：{found}。
dhcp-pool/messages.guests/range.next:
  source: k27ah3
  linted: a550w7
  text: 检查 `ps -ef | grep dnsmasq` 里地址范围的两端。
dhcp-pool/messages.guests.expected:
  source: q6lpke
  linted: djiup3
  text: 八台主机都能拿到 10.30.0.0/24 中的租约
dhcp-pool/messages.guests.happened:
  source: aughz6
  linted: 4d143x
  text: 稍后还有五位访客需要租约，第五位会拿不到。
dhcp-pool/messages.guests.next:
  source: vyfn5o
  linted: elt9hs
  text: 用 `ps -ef | grep dnsmasq` 确认服务进程正在运行，再数一数它的地址范围里有多少个地址。
dhcp-pool/messages.guests/gateway.expected:
  source: 4jebg5
  linted: 2i8bao
  text: 访客主机能经由路由器访问 web
dhcp-pool/messages.guests/gateway.happened:
  source: rr4f1q
  linted: w1wwe8
  text: 访客拿到了租约，却没能直接经路由器到达 198.51.100.10。
dhcp-pool/messages.guests/gateway.next:
  source: 1ueb5b
  linted: anwbk3
  text: 在一台 PC 上重新申请租约，然后执行 `ip route`。服务器现在下发的是哪个网关？
dhcp-pool/messages.leased/others.expected:
  source: mvvhis
  linted: tv9bwz
  text: 每台 PC 都能经路由器访问 web
dhcp-pool/messages.leased/others.happened:
  source: xjw8nm
  linted: cbxxyx
  text: 有一台 PC 不能直接经路由器访问 198.51.100.10。
dhcp-pool/messages.leased/others.next:
  source: 1qvfli
  linted: 5o5038
  text: 比较三台 PC 上的 `ip route`，在网关不同的那台上重新申请租约。
dhcp-pool/phrases.outside-pool:
  source: raqhxf
  linted: 90mdp2
  text: 服务器可能会把 {address} 分配出去
dhcp-pool/phrases.no-lease:
  source: oxpo98
  linted: atswd5
  text: 第五台访客主机没有拿到地址
dhcp-pool/phrases.lease:
  source: vrrcsz
  linted: q9tq3h
  text: 第五台访客主机拿到了 {address}
dhcp-pool/facts.lease:
  source: 9kozt0
  linted: 6igxs8
  text: '`pc-3` 没有获得租约，所以给自己分配了一个链路本地地址。'
dhcp-pool/facts.range:
  source: 5k8dh7
  linted: asxkw0
  text: '`dnsmasq` 的地址范围只有两个地址。'
dhcp-pool/milestones.web.gained:
  source: 1xksys
  linted: iuci02
  text: '`{name}` 又能访问 198.51.100.10 了。'
dhcp-pool/milestones.web.lost:
  source: dxylaa
  linted: 2t2k30
  text: '`{name}` 访问不了 198.51.100.10 了。'
dhcp-pool/hints.0:
  source: q7pgcf
  linted: jxuzef
  text: 先看 `pc-3` 的地址，再把服务器的地址范围与 `/var/lib/misc/dnsmasq.leases` 对比。
dhcp-pool/hints.1:
  source: pcmror
  linted: 7rurof
  text: 地址范围里只有两个地址，而且都已租出。用 `pkill dnsmasq` 停掉服务进程，再到 `dhcp` 上重新启动，扩大地址范围，其他选项保持不变。
dhcp-pool/hints.2:
  source: 0qz8u5
  linted: mgq4b0
  text: 在 `dhcp` 上执行 `dnsmasq --port=0 --dhcp-range=10.30.0.100,10.30.0.199,12h --dhcp-option=option:router,10.30.0.1`，然后在 `pc-3` 上执行 `dhcpcd -1 eth0`。
dhcp-pool/simplified.0:
  source: 0mtv4s
  linted: 8f5ih5
  text: 这里的 dnsmasq 会提供最小的空闲地址，真实的 dnsmasq 则根据客户端的硬件地址来挑选。
dhcp-pool/simplified.1:
  source: wqfis8
  linted: hqnkqo
  text: dhcpcd 只运行一次，不会续租。
five-classes/task:
  source: 3txcm0
  linted: 48ml7x
  text: |-
    # 让 ifconfig 拒绝一个地址

    地址的类别取决于开头有几位连续的 1。42.0.0.7 的首位是 0，所以是 A 类。**在网络接口 `lan` 上，用 `ifconfig lan ADDRESS` 把 B 到 E 类地址各试一个**，不要带掩码。
five-classes/level.cue:
  source: 4v4a4w
  linted: ec2n4o
  text: 点击二进制位，将它翻转。
five-classes/level.learned:
  source: k9ot6o
  linted: lqzfe6
  text: '**地址分类**。过去由前导位决定网络位有多长：A 类 8 位，B 类 16 位，C 类 24 位。D 类用于组播，E 类保留。可要是 C 类网络装不下你的打印机呢？'
five-classes/checks.classes.title:
  source: q39xt8
  linted: f09jga
  text: B 到 E 类都已试过
five-classes/messages.classes.expected:
  source: nk3f8z
  linted: fwf81x
  text: 每类各一个地址
five-classes/messages.classes.observed:
  source: cvse5n
  linted: wyjcjg
  text: 还缺 {missing} 类
five-classes/messages.classes.happened:
  source: 72kxgw
  linted: va4xac
  text: '{address} 属于 {letter} 类，所以 `ifconfig` 认为前 {prefixLength} 位表示网络。'
five-classes/messages.classes.next:
  source: geaay3
  linted: zdfobq
  text: '{missing} 类地址的开头几位是什么？'
five-classes/messages.same.expected:
  source: nk3f8z
  linted: fwf81x
  text: 每类各一个地址
five-classes/messages.same.observed:
  source: cvse5n
  linted: wyjcjg
  text: 还缺 {missing} 类
five-classes/messages.same.happened:
  source: kxhk7w
  linted: scxaw0
  text: '{address} 仍是 {letter} 类，因为类别只取决于开头几位。'
five-classes/messages.same.next:
  source: geaay3
  linted: zdfobq
  text: '{missing} 类地址的开头几位是什么？'
five-classes/messages.multicast.expected:
  source: nk3f8z
  linted: fwf81x
  text: 每类各一个地址
five-classes/messages.multicast.observed:
  source: cvse5n
  linted: wyjcjg
  text: 还缺 {missing} 类
five-classes/messages.multicast.happened:
  source: uebu0a
  linted: gqeugd
  text: '{address} 属于 D 类，即组播地址：它代表一组主机，`ifconfig` 不能把它配给某一台。'
five-classes/messages.multicast.next:
  source: geaay3
  linted: zdfobq
  text: '{missing} 类地址的开头几位是什么？'
five-classes/messages.reserved.expected:
  source: nk3f8z
  linted: fwf81x
  text: 每类各一个地址
five-classes/messages.reserved.observed:
  source: cvse5n
  linted: wyjcjg
  text: 还缺 {missing} 类
five-classes/messages.reserved.happened:
  source: bnm2bk
  linted: 84qavu
  text: '{address} 属于保留的 E 类。Linux 接受它，但很多路由器会丢弃。'
five-classes/messages.reserved.next:
  source: geaay3
  linted: zdfobq
  text: '{missing} 类地址的开头几位是什么？'
five-classes/messages.untried.expected:
  source: nk3f8z
  linted: fwf81x
  text: 每类各一个地址
five-classes/messages.untried.observed:
  source: cvse5n
  linted: wyjcjg
  text: 还缺 {missing} 类
five-classes/messages.untried.happened:
  source: owp0ir
  linted: g4ri7h
  text: 这一步没有试到任何类别：传给 `ifconfig lan` 的地址不带掩码，类别才起作用。
five-classes/messages.untried.next:
  source: geaay3
  linted: zdfobq
  text: '{missing} 类地址的开头几位是什么？'
five-classes/hints.0:
  source: khiips
  linted: jyj7qk
  text: 五类地址分别以 0、10、110、1110 和 1111 开头，即从 0、128、192、224 和 240 开始。
five-classes/simplified.0:
  source: rees2w
  linted: cdo4s1
  text: Kubernetes 不看地址分类：Pod 地址 10.244.0.2 属于 A 类，所在子网却通常是 /24。
five-classes/simplified.1:
  source: 9yj8bd
  linted: e4iwyo
  text: '`ip address` 不按类别推算掩码，所以在这里不算数。'
move-the-mask/task:
  source: z470pp
  linted: 1e2id2
  text: |-
    # 把打印机划进子网

    收银机 `checkout` 无法打印。它访问本子网的地址时直连，访问其他地址都经路由器转发。**调整前缀长度**，直到 `printer` 和 `stock` 都有应答。
move-the-mask/level.cue:
  source: cpdya1
  linted: hb8v8j
  text: 沿二进制位拖动 /24。
move-the-mask/level.learned:
  source: x1jvpu
  linted: 829j1u
  text: '**CIDR**。在无类别域间路由中，前缀（即子网掩码）表示地址的前多少位是网络位。前缀每短一位，子网就大一倍。打印机现在有应答了，可要是明天它换了一个你不知道的地址呢？'
move-the-mask/level.controls.prefix:
  source: 9yq88t
  linted: b8xcaw
  text: 前缀长度
move-the-mask/checks.printer.title:
  source: zybla4
  linted: 43x1pm
  text: 打印机有应答
move-the-mask/checks.stock.title:
  source: pxaswv
  linted: nc5acd
  text: 库存数据库有应答
move-the-mask/messages.printer.expected:
  source: 1jskrs
  linted: m2bgoe
  text: 打印机（192.168.3.9）有应答
move-the-mask/messages.printer.observed:
  source: pjqgcf
  linted: ftx9nu
  text: 没有应答
move-the-mask/messages.printer.happened:
  source: vl104u
  linted: ipch6p
  text: 收不到应答：{found}。
move-the-mask/messages.printer.next:
  source: ipnx6t
  linted: of4t8m
  text: 只修改前缀长度。
move-the-mask/messages.outside.expected:
  source: 1jskrs
  linted: m2bgoe
  text: 打印机（192.168.3.9）有应答
move-the-mask/messages.outside.observed:
  source: pjqgcf
  linted: ftx9nu
  text: 没有应答
move-the-mask/messages.outside.happened:
  source: ivr1xd
  linted: vv26tl
  text: 打印机不在子网内，所以收银机把包交给路由器，而路由器没有到它的路由。
move-the-mask/messages.outside.next:
  source: hvfrmv
  linted: ow4ysi
  text: 收银机和打印机的地址，开头有多少位相同？
move-the-mask/messages.stock.expected:
  source: 52yoyl
  linted: opxqhz
  text: 库存数据库（192.168.12.80）有应答
move-the-mask/messages.stock.observed:
  source: pjqgcf
  linted: ftx9nu
  text: 没有应答
move-the-mask/messages.stock.happened:
  source: vl104u
  linted: ipch6p
  text: 收不到应答：{found}。
move-the-mask/messages.stock.next:
  source: ipnx6t
  linted: of4t8m
  text: 只修改前缀长度。
move-the-mask/messages.inside.expected:
  source: 52yoyl
  linted: opxqhz
  text: 库存数据库（192.168.12.80）有应答
move-the-mask/messages.inside.observed:
  source: pjqgcf
  linted: ftx9nu
  text: 没有应答
move-the-mask/messages.inside.happened:
  source: gpgpcr
  linted: rhg9t6
  text: 子网现在包含了 `stock`，所以收银机在本链路上找它，不再经过路由器。
move-the-mask/messages.inside.next:
  source: 8balgw
  linted: z7qcdk
  text: 哪个前缀包含打印机，却不包含 `stock`？
move-the-mask/messages.no-router.expected:
  source: j40w43
  linted: u6ovme
  text: 一条经过路由器的路由
move-the-mask/messages.no-router.observed:
  source: pjqgcf
  linted: ftx9nu
  text: 没有应答
move-the-mask/messages.no-router.happened:
  source: ozq3sd
  linted: i3fyai
  text: 收银机访问不到路由器了，路由器也必须在子网内。
move-the-mask/messages.no-router.next:
  source: axidim
  linted: svirah
  text: 两个地址保持原样，前缀取 /16 到 /24。
move-the-mask/messages.other-address.expected:
  source: 82a32q
  linted: xg749v
  text: 地址是 192.168.0.10
move-the-mask/messages.other-address.observed:
  source: rhnn26
  linted: kcyvfn
  text: 换成了别的地址
move-the-mask/messages.other-address.happened:
  source: x0r0o7
  linted: dlln48
  text: 收银机不再使用自己的地址 192.168.0.10。
move-the-mask/messages.other-address.next:
  source: axidim
  linted: svirah
  text: 两个地址保持原样，前缀取 /16 到 /24。
move-the-mask/messages.no-default.expected:
  source: j40w43
  linted: u6ovme
  text: 一条经过路由器的路由
move-the-mask/messages.no-default.observed:
  source: pjqgcf
  linted: ftx9nu
  text: 没有应答
move-the-mask/messages.no-default.happened:
  source: 7euvf9
  linted: 4l3k7g
  text: 收银机不再有经过路由器 192.168.0.1 的默认路由。
move-the-mask/messages.no-default.next:
  source: u7cuze
  linted: x7xvn6
  text: 保持路由不变，只修改前缀长度。
move-the-mask/messages.detour.expected:
  source: ishhlo
  linted: k6h5vi
  text: 子网包含打印机
move-the-mask/messages.detour.observed:
  source: g1fys0
  linted: 7abrg9
  text: 子网不包含它
move-the-mask/messages.detour.happened:
  source: 9jaag5
  linted: eilwqc
  text: 打印机有应答了，但它仍然不在 192.168.0.10 的子网里。
move-the-mask/messages.detour.next:
  source: 4lgayt
  linted: b0iasd
  text: 撤销这一步，只改前缀长度。
move-the-mask/hints.0:
  source: 13ebh0
  linted: vus18u
  text: 子网要包含 192.168.3.9，但不能包含 192.168.12.80。/22 的范围是 192.168.0.0 到 192.168.3.255。
move-the-mask/simplified.0:
  source: ealud8
  linted: iwpfiz
  text: 同一节点上的 Pod 通常也在一个子网里，即节点的 Pod CIDR，默认是 /24。
move-the-mask/simplified.1:
  source: 1avkyu
  linted: 5ko6h1
  text: 未模拟 Netplan。实验只把 `addresses` 和 `routes` 传给 `ip`。
plan-the-ranges/task:
  source: x04cmp
  linted: 3jqv5x
  text: |-
    # 在空闲网段里规划集群

    10.0.0.0/8、172.16.0.0/12 和 192.168.0.0/17 已被占用。**把 `podSubnet` 和 `serviceSubnet` 设为私有网段**，它们不能与上述网段重叠，也不能相互重叠。

    要能容纳 1,000 个 Pod：每个节点占用一个 /24，最多运行 110 个。Service 网段的前缀必须在 /12 到 /24 之间。
plan-the-ranges/level.learned:
  source: 6rldl8
  linted: amv715
  text: '**集群 CIDR**。默认每个节点分到一个 /24，最多运行 110 个 Pod。节点、Pod 和 Service 网段不能互相重叠，也不能与其他网络重叠。'
plan-the-ranges/steps.pods:
  source: mu90w8
  linted: yh9z87
  text: Pod 访问不了 `stock`。**给 Pod 换一段其他网络都没用的私有地址**，然后提交文件。
plan-the-ranges/steps.size:
  source: 6gf5n1
  linted: qhypb0
  text: 每个节点占用一个 /24 作为 Pod CIDR，但最多只运行 110 个 Pod。**让网段能容纳 1,000 个 Pod**。
plan-the-ranges/steps.services:
  source: iq5uzj
  linted: i0zear
  text: 眼下每台服务器都有应答。**给 Service 也分配私有地址**，让以后新建的 Service 不会抢占服务器或 Pod 的地址。
plan-the-ranges/checks.pods.title:
  source: uu1r2w
  linted: 8vyooc
  text: 集群 CIDR 是私有网段，且不与任何网络重叠
plan-the-ranges/checks.size.title:
  source: 2j6fpu
  linted: i6mjq5
  text: 容得下 1,000 个 Pod
plan-the-ranges/checks.services.title:
  source: d3s6bj
  linted: u2ldmu
  text: Service CIDR 是私有网段，且不与任何网络重叠
plan-the-ranges/messages.pods.expected:
  source: fw9jej
  linted: b0q0sf
  text: 所有主机都应答
plan-the-ranges/messages.pods.observed:
  source: d11vwp
  linted: n7r61u
  text: '{host} 没有应答'
plan-the-ranges/messages.pods.happened:
  source: ui9jpu
  linted: n68wvg
  text: Pod 在本链路上找 `{host}`（{address}），没有得到应答。
plan-the-ranges/messages.pods.next:
  source: yks4er
  linted: v9vxiq
  text: 它为什么不把包交给路由器？
plan-the-ranges/messages.hides.expected:
  source: fw9jej
  linted: b0q0sf
  text: 所有主机都应答
plan-the-ranges/messages.hides.observed:
  source: d11vwp
  linted: n7r61u
  text: '{host} 没有应答'
plan-the-ranges/messages.hides.happened:
  source: dyey12
  linted: kn5d9y
  text: 这个网段与节点网络重叠，导致 `{host}`（{address}）不可达。
plan-the-ranges/messages.hides.next:
  source: gkzyw5
  linted: b0cvda
  text: 私有网段中，哪一部分还没被其他网络占用？
plan-the-ranges/messages.hides-bank.expected:
  source: fw9jej
  linted: b0q0sf
  text: 所有主机都应答
plan-the-ranges/messages.hides-bank.observed:
  source: d11vwp
  linted: n7r61u
  text: '{host} 没有应答'
plan-the-ranges/messages.hides-bank.happened:
  source: i8pzqg
  linted: 0ef2xo
  text: 这个网段导致 `bank` 不可达。它用的 {address} 是公网地址，私有网段只到 172.31 为止。
plan-the-ranges/messages.hides-bank.next:
  source: gkzyw5
  linted: b0cvda
  text: 私有网段中，哪一部分还没被其他网络占用？
plan-the-ranges/messages.taken.expected:
  source: n3hga5
  linted: 4kqflm
  text: 未被其他网络占用的网段
plan-the-ranges/messages.taken.observed:
  source: 5mp8nn
  linted: vrjksg
  text: 与 {cidr} 重叠
plan-the-ranges/messages.taken.happened:
  source: 1ann1h
  linted: aeb99b
  text: '`{field}` 与 `{network}`（{cidr}）重叠，集群可能把某台机器的地址分配出去。'
plan-the-ranges/messages.taken.next:
  source: gkzyw5
  linted: b0cvda
  text: 私有网段中，哪一部分还没被其他网络占用？
plan-the-ranges/messages.public.expected:
  source: kqiiog
  linted: g41s4s
  text: 私有网段
plan-the-ranges/messages.public.happened:
  source: peky4k
  linted: km5d9n
  text: '{range} 包含公网地址或保留地址，而任务要求使用私有网段。'
plan-the-ranges/messages.public.next:
  source: gkzyw5
  linted: b0cvda
  text: 私有网段中，哪一部分还没被其他网络占用？
plan-the-ranges/messages.host-bits.expected:
  source: xc2g4s
  linted: a6m3au
  text: 网段的起始地址
plan-the-ranges/messages.host-bits.happened:
  source: bnb5bt
  linted: emao77
  text: '{range} 的主机位不全为 0，它实际表示从 {first} 开始的网段。'
plan-the-ranges/messages.host-bits.next:
  source: lhj2ue
  linted: 63stc8
  text: 写出网段的起始地址，或者加长前缀。
plan-the-ranges/messages.no-block.expected:
  source: jwyis4
  linted: ls3922
  text: CIDR 格式的网段
plan-the-ranges/messages.no-block.observed:
  source: pjovif
  linted: smk8s5
  text: '{field} 中没有网段'
plan-the-ranges/messages.no-block.happened:
  source: bn2jmj
  linted: kfrypp
  text: '`networking.{field}` 不是 CIDR 格式的网段。'
plan-the-ranges/messages.no-block.next:
  source: pkzzsm
  linted: zr1edh
  text: 写出地址和前缀长度，例如 `10.1.0.0/20`。
plan-the-ranges/messages.size.expected:
  source: ix4afq
  linted: wuqly1
  text: 容得下 1,000 个 Pod
plan-the-ranges/messages.size.observed:
  source: l6fqf5
  linted: m1496l
  text: 只容得下 {count} 个
plan-the-ranges/messages.size.happened:
  source: 78t7g4
  linted: t3kfcc
  text: 每个节点占一个 /24，这个网段只能容纳 {count} 个 Pod。
plan-the-ranges/messages.size.next:
  source: keeb9u
  linted: jbdkw5
  text: 前缀每短一位，能容纳的节点数就翻一倍。
plan-the-ranges/messages.services.expected:
  source: 76voos
  linted: ehcocx
  text: Pod 网段和 Service 网段互不重叠
plan-the-ranges/messages.services.observed:
  source: q6t6dx
  linted: 02mjpg
  text: 两者重叠
plan-the-ranges/messages.services.happened:
  source: dxcmj5
  linted: ws2k2d
  text: 两个网段重叠，Service 和 Pod 可能分到同一个地址。
plan-the-ranges/messages.services.next:
  source: 4hxnwg
  linted: tp1hri
  text: 集群 CIDR 到哪里结束？
plan-the-ranges/messages.service-size.expected:
  source: 973u4t
  linted: ynxade
  text: 前缀在 /12 到 /24 之间
plan-the-ranges/messages.service-size.happened:
  source: 52q58p
  linted: b6j260
  text: /{prefixLength} 不合适，因为 kubeadm 允许的最大网段是 /12，而这个集群至少需要一个 /24。
plan-the-ranges/hints.0:
  source: pziunc
  linted: h2ss8i
  text: 只有 192.168.0.0/16 的后一半空闲。它从 192.168.128.0 开始，两个网段都要放在其中。
plan-the-ranges/hints.1:
  source: xz4687
  linted: manv6p
  text: 1,000 个 Pod 需要 10 个节点。/21 包含 8 个 /24，/20 包含 16 个。
plan-the-ranges/hints.2:
  source: x6ag68
  linted: tmw127
  text: 使用 `192.168.128.0/20` 和 `192.168.192.0/20`。
plan-the-ranges/simplified.0:
  source: 2yvzmc
  linted: icoj9d
  text: 真实集群更换网段，通常要替换所有节点。本实验只读取这两个字段，也只运行第一个节点。
plan-the-ranges/simplified.1:
  source: mxdgff
  linted: fxzaep
  text: 私有地址不够用时，Amazon EKS 建议使用 100.64.0.0/10，这里也可以用。
plan-the-ranges/simplified.2:
  source: armcft
  linted: sc6lxf
  text: /24 和 110 可用 `--node-cidr-mask-size` 和 kubelet 的 `maxPods` 修改。
private-routes/task:
  source: z2z9me
  linted: taf1lo
  text: |-
    # 让 Pod 上不了公网

    Pod 能访问公网上的 `bank`。**删掉它的默认路由 `0.0.0.0/0`，再为每个私有网段各加一条路由**。
private-routes/level.learned:
  source: cwa8tp
  linted: b2k5md
  text: '**私有地址**。RFC 1918 保留了 10.0.0.0/8、172.16.0.0/12 和 192.168.0.0/16。其他路由都不匹配的包，走默认路由 0.0.0.0/0。路由已经对了，网店的客户端为什么还是被拒绝？'
private-routes/checks.public.title:
  source: hb4nq6
  linted: udgger
  text: 路由只通往 10.x、172.16.x 至 172.31.x 和 192.168.x
private-routes/checks.private.title:
  source: 0199xo
  linted: 0zzy4w
  text: 所有私有地址都有路由
private-routes/messages.public.expected:
  source: xqxqzi
  linted: 36359a
  text: 路由只通往 10.x、172.16.x 至 172.31.x 和 192.168.x
private-routes/messages.public.observed:
  source: ht0joh
  linted: n45jr7
  text: 有默认路由
private-routes/messages.public.happened:
  source: zn2ivx
  linted: pexlog
  text: 默认路由不限定任何一位，所以也能到达使用公网地址的 `bank`。
private-routes/messages.public.next:
  source: jgougf
  linted: 5ux6l1
  text: 多长的前缀恰好覆盖一个私有网段？
private-routes/messages.default-gateway.expected:
  source: xqxqzi
  linted: 36359a
  text: 路由只通往 10.x、172.16.x 至 172.31.x 和 192.168.x
private-routes/messages.default-gateway.observed:
  source: ht0joh
  linted: n45jr7
  text: 有默认路由
private-routes/messages.default-gateway.happened:
  source: 8csdnd
  linted: cggvui
  text: 你列出的路由里没有默认路由，但因为设置了 `isDefaultGateway`，插件 `bridge` 又添加了一条。
private-routes/messages.default-gateway.next:
  source: jaw960
  linted: oloxbb
  text: 撤销这项设置。只用 `isGateway` 就能让网桥得到地址。
private-routes/messages.reaches-bank.expected:
  source: n3nr9s
  linted: f1syfk
  text: 没有到公网地址的路由
private-routes/messages.reaches-bank.observed:
  source: b293cu
  linted: m57nqd
  text: 有一条覆盖 {first} 到 {last} 的路由
private-routes/messages.reaches-bank.happened:
  source: otqit4
  linted: dpssj0
  text: 覆盖 {first} 到 {last} 的路由包含公网地址，`bank` 仍有应答。
private-routes/messages.reaches-bank.next:
  source: t9ylqz
  linted: sd5jww
  text: 172 开头的地址中，只有 172.16 到 172.31 是私有地址。
private-routes/messages.too-wide.expected:
  source: n3nr9s
  linted: f1syfk
  text: 没有到公网地址的路由
private-routes/messages.too-wide.observed:
  source: b293cu
  linted: m57nqd
  text: 有一条覆盖 {first} 到 {last} 的路由
private-routes/messages.too-wide.happened:
  source: coz404
  linted: y01bv9
  text: 覆盖 {first} 到 {last} 的路由包含了非私有地址。
private-routes/messages.too-wide.next:
  source: wxopou
  linted: 6oj2tw
  text: 前缀每长一位，网段就缩小一半。
private-routes/messages.public-subnet.expected:
  source: n3nr9s
  linted: f1syfk
  text: 没有到公网地址的路由
private-routes/messages.public-subnet.observed:
  source: b293cu
  linted: m57nqd
  text: 有一条覆盖 {first} 到 {last} 的路由
private-routes/messages.public-subnet.happened:
  source: zzfy8y
  linted: 0zz26p
  text: Pod 自己的子网（{first} 到 {last}）包含非私有地址。
private-routes/messages.public-subnet.next:
  source: i3g14u
  linted: ao4lwy
  text: 保持 `subnet` 不变。
private-routes/messages.not-private.expected:
  source: n3nr9s
  linted: f1syfk
  text: 没有到公网地址的路由
private-routes/messages.not-private.observed:
  source: b293cu
  linted: m57nqd
  text: 有一条覆盖 {first} 到 {last} 的路由
private-routes/messages.not-private.happened:
  source: 2x7o2a
  linted: lqr1jv
  text: '{first} 到 {last} 的地址都不在私有地址块里。'
private-routes/messages.not-private.next:
  source: 732g3h
  linted: 71ti5l
  text: RFC 1918 保留了哪三个地址块？
private-routes/messages.no-address.expected:
  source: hphc5t
  linted: be8r0o
  text: Pod 正常运行
private-routes/messages.no-address.observed:
  source: cwkxru
  linted: p2lk4c
  text: Pod 没有网络
private-routes/messages.no-address.happened:
  source: 90z4yo
  linted: 3rxfpp
  text: CNI 插件无法按这个文件配置 Pod 的网络。
private-routes/messages.no-address.next:
  source: zilgld
  linted: cjdd12
  text: 每个 `dst` 都要写网段的起始地址和前缀长度，例如 `198.18.0.0/15`。
private-routes/messages.private.expected:
  source: 8bprc5
  linted: 5zdgt5
  text: 每台内网主机都有应答
private-routes/messages.private.observed:
  source: d11vwp
  linted: n7r61u
  text: '{host} 没有应答'
private-routes/messages.private.happened:
  source: lcbfhz
  linted: nehl0i
  text: 没有路由匹配 `{host}`（{address}），所以 Pod 访问不到它。
private-routes/messages.private.next:
  source: 2myos6
  linted: enck6m
  text: 多长的前缀能覆盖它所在的整个私有网段？
private-routes/messages.lost.expected:
  source: 8bprc5
  linted: 5zdgt5
  text: 每台内网主机都有应答
private-routes/messages.lost.observed:
  source: d11vwp
  linted: n7r61u
  text: '{host} 没有应答'
private-routes/messages.lost.happened:
  source: y04ts9
  linted: j14wty
  text: 有路由匹配 `{host}` 的地址 {address}，但收不到应答。
private-routes/messages.lost.next:
  source: d2mw3f
  linted: zxwghn
  text: 撤销路由以外的修改。
private-routes/messages.too-narrow.expected:
  source: cw0jpn
  linted: 64q3gq
  text: 路由覆盖 {first} 到 {last} 的全部地址
private-routes/messages.too-narrow.observed:
  source: spo8at
  linted: tslgu2
  text: 只覆盖了一部分
private-routes/messages.too-narrow.happened:
  source: i3v3zg
  linted: ylm6uo
  text: 这几台主机都有应答，但 {first} 到 {last} 之间还有私有地址没有路由。
private-routes/messages.too-narrow.next:
  source: bl0qu3
  linted: 0d4fu4
  text: 前缀每短一位，网段就大一倍。
private-routes/messages.no-network.expected:
  source: hphc5t
  linted: be8r0o
  text: Pod 正常运行
private-routes/messages.no-network.observed:
  source: cwkxru
  linted: p2lk4c
  text: Pod 没有网络
private-routes/messages.no-network.happened:
  source: 90z4yo
  linted: 3rxfpp
  text: CNI 插件无法按这个文件配置 Pod 的网络。
private-routes/messages.no-network.next:
  source: 1lo9cm
  linted: xl8kxs
  text: 每个 `dst` 都有效，所以要撤销其他修改。
private-routes/messages.gateway.expected:
  source: 1wwqyu
  linted: 5kojh5
  text: 路由都经过节点
private-routes/messages.gateway.observed:
  source: c8wso1
  linted: jb5dzx
  text: 有一条经过 {gateway}
private-routes/messages.gateway.happened:
  source: ionnlo
  linted: 9i2b9e
  text: 没有路由器使用地址 {gateway}，所以走这条路由的包都会丢失。
private-routes/messages.gateway.next:
  source: 5n17l4
  linted: k9iu2x
  text: 去掉 `gw`，路由就会使用节点的网桥。
private-routes/messages.no-gateway.expected:
  source: 1wwqyu
  linted: 5kojh5
  text: 路由都经过节点
private-routes/messages.no-gateway.observed:
  source: c8wso1
  linted: jb5dzx
  text: 有一条经过 {gateway}
private-routes/messages.no-gateway.happened:
  source: fsb8cg
  linted: jjawt8
  text: 这些路由指向 {gateway}，但节点的网桥没有这个地址。
private-routes/messages.no-gateway.next:
  source: 3oickq
  linted: nmp26a
  text: '`isGateway: true` 会把这个地址配给网桥。'
private-routes/hints.0:
  source: wjzvvr
  linted: 8l9rs2
  text: /8 固定第一段，/16 固定前两段。172.16 到 172.31 共 16 个值，即第二段有 4 位可变。
private-routes/hints.1:
  source: sigf8u
  linted: zjoyk8
  text: 使用 `10.0.0.0/8`、`172.16.0.0/12` 和 `192.168.0.0/16`。
private-routes/simplified.0:
  source: m2xkb7
  linted: bvmzjq
  text: 在真实集群中，限制 Pod 的访问范围要用 NetworkPolicy：用 `ipBlock` 指定允许访问的主机，用选择器指定允许访问的其他 Pod。
private-routes/simplified.1:
  source: sik8jc
  linted: 0vxt2z
  text: 每次尝试都会重建 Pod，因为插件只在 Pod 启动时设置路由。
running-but-refused/task:
  source: 08kxzg
  linted: 274l5s
  text: |-
    # 明明在运行，却拒绝连接

    `shop` 的 Pod 处于 Running，客户端却收到“connection refused”。**查明原因，让客户端能连上**。边车容器也必须仍能连接。
running-but-refused/level.cue:
  source: h4bo3h
  linted: 12tfo9
  text: 按回车，查看 Pod。
running-but-refused/level.learned:
  source: kfahh0
  linted: 0nrlyk
  text: '**回环地址**。发往 127.0.0.1 的包不会离开 Pod。服务进程监听 0.0.0.0，才能在 Pod 的任意地址上接受连接。请求能到达网店了，可它自己发出的请求，到得了该去的服务器吗？'
running-but-refused/checks.clients.title:
  source: wh4j6j
  linted: qkuxpq
  text: 客户端能连接 Pod IP
running-but-refused/checks.sidecar.title:
  source: fkehht
  linted: u9l85b
  text: 边车容器能连接 127.0.0.1
running-but-refused/facts.setting:
  source: k38ew3
  linted: jaxfe9
  text: 服务进程的启动命令从 `BIND_TO` 读取地址，它的值是 127.0.0.1。两个调用方各自访问的是哪个地址？
running-but-refused/facts.probe:
  source: ubr7oy
  linted: t8fi40
  text: kubelet 的探针访问 Pod IP，同样被拒绝。服务进程是怎么启动的？
running-but-refused/facts.unready:
  source: 716nz3
  linted: 7ss87b
  text: '`READY` 是 1/2，说明有一个容器在运行，但没有就绪。Pod 的详细信息里是怎么说的？'
running-but-refused/messages.clients.expected:
  source: 2kjwou
  linted: lzzxhh
  text: 能连接 Pod IP
running-but-refused/messages.clients.observed:
  source: 0spahq
  linted: hq4l24
  text: 连接失败
running-but-refused/messages.clients.happened:
  source: d5hz7w
  linted: o42e80
  text: 连接 Pod IP 的 8080 端口失败。
running-but-refused/messages.clients.next:
  source: uj3jah
  linted: o9defl
  text: 服务器在监听哪个地址？
running-but-refused/messages.loopback.expected:
  source: 2kjwou
  linted: lzzxhh
  text: 能连接 Pod IP
running-but-refused/messages.loopback.observed:
  source: 0spahq
  linted: hq4l24
  text: 连接失败
running-but-refused/messages.loopback.happened:
  source: x2u7p0
  linted: gtwt4x
  text: 到 Pod IP 的连接被拒绝，边车容器却能连上同一个端口。
running-but-refused/messages.loopback.next:
  source: 67mizr
  linted: 7pqywk
  text: 这两个调用方有什么不同？
running-but-refused/messages.replaced.expected:
  source: 2kjwou
  linted: lzzxhh
  text: 能连接 Pod IP
running-but-refused/messages.replaced.observed:
  source: 0spahq
  linted: hq4l24
  text: 连接失败
running-but-refused/messages.replaced.happened:
  source: bcid94
  linted: vj70kf
  text: 新 Pod 换了 IP 地址，其中的服务进程仍然拒绝客户端。
running-but-refused/messages.replaced.next:
  source: 67mizr
  linted: 7pqywk
  text: 这两个调用方有什么不同？
running-but-refused/messages.unprobed.expected:
  source: 2kjwou
  linted: lzzxhh
  text: 能连接 Pod IP
running-but-refused/messages.unprobed.observed:
  source: 0spahq
  linted: hq4l24
  text: 连接失败
running-but-refused/messages.unprobed.happened:
  source: u9s0c0
  linted: c1t5pd
  text: Pod 现在显示就绪，但到 Pod IP 的连接仍被拒绝。
running-but-refused/messages.unprobed.next:
  source: raw7bp
  linted: rw2fy8
  text: 探针只是报告了故障。两个调用方有什么不同？
running-but-refused/messages.sidecar.expected:
  source: bo7gf1
  linted: cw8fc7
  text: 能连接 127.0.0.1
running-but-refused/messages.sidecar.observed:
  source: 0spahq
  linted: hq4l24
  text: 连接失败
running-but-refused/messages.sidecar.happened:
  source: qvhqu5
  linted: t5yjfd
  text: 边车容器连不上 127.0.0.1 的 8080 端口。
running-but-refused/messages.sidecar.next:
  source: htzfe1
  linted: ootsux
  text: 这个容器还在运行吗？
running-but-refused/messages.no-sidecar.expected:
  source: bo7gf1
  linted: cw8fc7
  text: 能连接 127.0.0.1
running-but-refused/messages.no-sidecar.observed:
  source: 0spahq
  linted: hq4l24
  text: 连接失败
running-but-refused/messages.no-sidecar.happened:
  source: zzzdbd
  linted: i4fka6
  text: Pod 里已经没有 `sidecar` 容器了。
running-but-refused/messages.no-sidecar.next:
  source: zicxt8
  linted: m1fmog
  text: 撤销这一步。
running-but-refused/messages.pod-ip-only.expected:
  source: bo7gf1
  linted: cw8fc7
  text: 能连接 127.0.0.1
running-but-refused/messages.pod-ip-only.observed:
  source: 0spahq
  linted: hq4l24
  text: 连接失败
running-but-refused/messages.pod-ip-only.happened:
  source: 8uvybr
  linted: wyvt2p
  text: 服务进程不再监听 127.0.0.1，所以边车容器的连接被拒绝。
running-but-refused/messages.pod-ip-only.next:
  source: ithjs5
  linted: 7spsbt
  text: 哪个地址代表 Pod 的所有地址？
running-but-refused/messages.foreign.expected:
  source: 92n27x
  linted: 90kdwn
  text: 服务进程在运行
running-but-refused/messages.foreign.observed:
  source: 0spahq
  linted: hq4l24
  text: 连接失败
running-but-refused/messages.foreign.happened:
  source: 9j8m5b
  linted: 8gvtmi
  text: 服务进程报 `Cannot assign requested address` 后崩溃，因为新 Pod 没有这个地址。
running-but-refused/messages.foreign.next:
  source: ye6fr2
  linted: tcjiyo
  text: 每个新 Pod 的 IP 地址都不同。哪个值对它们都适用？
running-but-refused/messages.group.expected:
  source: y57a9o
  linted: tbqx8a
  text: 能接受连接的地址
running-but-refused/messages.group.observed:
  source: 0spahq
  linted: hq4l24
  text: 连接失败
running-but-refused/messages.group.happened:
  source: gzzrwj
  linted: mb6gls
  text: 这是广播或组播地址，收不到 TCP 连接。
running-but-refused/messages.group.next:
  source: ithjs5
  linted: 7spsbt
  text: 哪个地址代表 Pod 的所有地址？
running-but-refused/messages.silent.expected:
  source: kcizn0
  linted: mgnv8m
  text: 有服务进程监听 8080 端口
running-but-refused/messages.silent.observed:
  source: 0spahq
  linted: hq4l24
  text: 连接失败
running-but-refused/messages.silent.happened:
  source: udc4ql
  linted: 3b29i4
  text: 没有服务进程监听 8080 端口。
running-but-refused/messages.silent.next:
  source: mzpjds
  linted: y2l9mx
  text: '`kubectl logs deploy/shop` 可能给出原因。'
running-but-refused/messages.no-pod.expected:
  source: vw1f45
  linted: xbqyrv
  text: '`shop` 有 Pod'
running-but-refused/messages.no-pod.observed:
  source: 0spahq
  linted: hq4l24
  text: 连接失败
running-but-refused/messages.no-pod.happened:
  source: u9h78f
  linted: a9qnds
  text: '`shop` 已经没有 Pod 了。'
running-but-refused/messages.no-pod.next:
  source: 2qmfdh
  linted: aivinr
  text: 把副本数调回去，或者重新开始。
running-but-refused/hints.0:
  source: a51p08
  linted: pjrh6p
  text: '`kubectl describe pods` 会显示服务进程的命令，以及它用到的变量。'
running-but-refused/hints.1:
  source: 0rhbq4
  linted: qc85s5
  text: 127.0.0.1 是回环地址，只有本 Pod 的容器能访问。
running-but-refused/hints.2:
  source: ewb03a
  linted: ncv7ui
  text: 对服务进程来说，0.0.0.0 表示本机的任意地址。运行 `kubectl set env deploy/shop BIND_TO=0.0.0.0`。
running-but-refused/simplified.0:
  source: sk87db
  linted: tm2260
  text: '`kubectl port-forward` 在 Pod 内部发起连接，所以有这个故障时也能用。'
split-a-block/task:
  source: 11jdej
  linted: fxb2os
  text: |-
    # 划分网段并打通路由

    两条链路通过 `router` 相连。从 **192.168.40.0/24** 中为它们各划出一个能满足需求的**最小子网**：

    - 办公室接在路由器的 `eth1` 上，需要容纳 **100 台主机**（含路由器）。
    - 车间接在 `eth2` 上，需要容纳 **15 台主机**（含路由器）。

    目前每条链路上各有一台主机，分别叫 `office` 和 `workshop`，接口都是 `eth0`。给每个接口配上地址，再添加路由，让这两台主机能互相 ping 通。

    先输入 `ssh worker-1`，再用 `ip netns exec HOST COMMAND` 在指定主机上执行命令。
split-a-block/steps.subnets:
  source: nzkbvh
  linted: qi1f1v
  text: |-
    算上路由器，办公室有 100 台主机，车间有 15 台，两边要分用 192.168.40.0/24。各划一个够用的最小子网，再给 `router`（`eth1`、`eth2`）以及 `office` 和 `workshop` 的 `eth0` 配上地址。

    `ssh worker-1 ip netns exec router ip -br addr`
split-a-block/steps.reach:
  source: qa5tkv
  linted: 0kel7z
  text: 每台主机目前只认识自己的子网。配好路由，使 `office` 和 `workshop` 能经路由器互相 ping 通。
split-a-block/checks.subnets.title:
  source: u6o1zb
  linted: xd8sov
  text: 每条链路都有自己的最小子网
split-a-block/checks.subnets.proves:
  source: 0p0cvm
  linted: shhar0
  text: 子网的起始地址是其大小的整数倍，首尾两个地址不能给主机使用。
split-a-block/checks.reach.title:
  source: 8d7q14
  linted: 81wv7l
  text: 两台主机能互相 ping 通
split-a-block/checks.reach.proves:
  source: 8bp2ao
  linted: 50xiec
  text: 请求和应答各需要一条经过路由器的路由。
split-a-block/messages.subnets.expected:
  source: p630ud
  linted: kesvyo
  text: 每条链路上有同一子网中的两个不同地址
split-a-block/messages.subnets.happened:
  source: cyd2w3
  linted: 6v9onb
  text: 有条链路的两端没有构成子网：{found}。
split-a-block/messages.subnets.next:
  source: y8a1pj
  linted: qicizr
  text: 给两端各配一个该子网的地址。配错了可以用 `ip addr flush dev NAME` 清除。
split-a-block/messages.subnets/size.expected:
  source: 7v4pjx
  linted: qpgkaa
  text: 能容纳这些主机的最小子网
split-a-block/messages.subnets/size.happened:
  source: g461fs
  linted: bg8hp4
  text: 有子网的大小不对：{found}。
split-a-block/messages.subnets/size.next:
  source: 0vopu5
  linted: cmh395
  text: 子网能容纳的主机数比地址数少两个。两端都要检查。
split-a-block/messages.subnets/usable.expected:
  source: i1zgzt
  linted: bn2aum
  text: 192.168.40.0/24 中的主机地址
split-a-block/messages.subnets/usable.happened:
  source: tmfk3n
  linted: fwhsim
  text: 有地址不能用在这里：{found}。
split-a-block/messages.subnets/usable.next:
  source: kam97v
  linted: wbs1pz
  text: 不要超出这个网段，也不要使用各子网的首尾地址。
split-a-block/messages.subnets/overlap.expected:
  source: agio1k
  linted: p76mif
  text: 两个互不重叠的子网
split-a-block/messages.subnets/overlap.happened:
  source: 6yhbbd
  linted: 9jz4bd
  text: 两个子网有共同的地址：{found}。
split-a-block/messages.subnets/overlap.next:
  source: f7vtoo
  linted: 8iyaqj
  text: 算出大子网的地址范围，再把小的放到它外面。
split-a-block/messages.reach.expected:
  source: bu2iut
  linted: ejbjsb
  text: 收到经路由器转发的应答
split-a-block/messages.reach.happened:
  source: qjsgyo
  linted: l1a8v2
  text: 测试发现：{found}。
split-a-block/messages.reach.next:
  source: rk79pd
  linted: i3uyu9
  text: 在两台主机上执行 `ip route`。每台主机都需要一条路由，下一跳是路由器在本链路上的地址。
split-a-block/phrases.link-addresses:
  source: vmv4dz
  linted: gayd5g
  text: '{host} 的地址：{own}，路由器的地址：{router}'
split-a-block/phrases.overlap:
  source: df6emx
  linted: dnsggu
  text: '{one} 与 {other} 重叠'
split-a-block/milestones.office.gained:
  source: y02rre
  linted: psvwl6
  text: '`eth1` 上的子网大小正适合办公室。'
split-a-block/milestones.workshop.gained:
  source: r6t713
  linted: 5m57l0
  text: '`eth2` 上的子网大小正适合车间。'
split-a-block/hints.0:
  source: 4zc7rr
  linted: t3df3t
  text: 把两个主机数分别加二，再向上取到 2 的幂。先安排大的子网。
split-a-block/hints.1:
  source: 0c1s5t
  linted: k57em4
  text: 办公室需要 128 个地址；车间需要 32 个，因为 16 个地址只能容纳 14 台主机。路由器不需要额外的路由，但两台主机都需要。
split-a-block/hints.2:
  source: vp3hls
  linted: tslh8h
  text: 给路由器的 `eth1` 配上 192.168.40.1/25，`eth2` 配上 192.168.40.129/27。再给每台主机配上所在子网中的另一个地址，并添加默认路由，指向路由器在该子网中的地址。
steal-an-address/task:
  source: rt5e9m
  linted: a9oxu9
  text: |-
    # 抢占服务器的地址

    Pod 要访问三台外部服务器，地址见 ConfigMap `servers`。其中一台落在 Service CIDR 内。**创建一个 Service，用 ClusterIP 截走发给它的请求**。
steal-an-address/level.cue:
  source: 18k37j
  linted: kqbvka
  text: 按回车，查看 Service CIDR。
steal-an-address/level.learned:
  source: mrfh1l
  linted: 1tpot0
  text: '**Service CIDR**。ClusterIP 从这个网段分配。kube-proxy 的规则在节点上拦截这些地址，所以与 Service 地址相同的外部服务器会不可达。一条命令就能抢走服务器的地址，那新集群的网段放在哪里才安全？'
steal-an-address/checks.hidden.title:
  source: 2fb2uf
  linted: z7zfej
  text: ClusterIP 截走发给服务器的请求
steal-an-address/facts.range:
  source: 1attd9
  linted: xiozzq
  text: API 服务器从 `10.96.0.0/12` 分配所有 ClusterIP，不检查外部是否已在使用。哪台服务器落在这个网段内？
steal-an-address/messages.hidden.expected:
  source: m21qee
  linted: ffq5ej
  text: 有 Service 使用某台服务器的地址
steal-an-address/messages.hidden.observed:
  source: 120k7h
  linted: 9ltqfx
  text: 没有
steal-an-address/messages.hidden.happened:
  source: 35gc6g
  linted: agxy1w
  text: 没有 Service 使用外部服务器的地址，所以 Pod 的请求未被拦截。
steal-an-address/messages.hidden.next:
  source: iu83rn
  linted: xm683r
  text: Service 能分到哪些地址？
steal-an-address/messages.out-of-range.expected:
  source: v77h3l
  linted: xcg7na
  text: ClusterIP 在 Service CIDR 内
steal-an-address/messages.out-of-range.happened:
  source: n88ude
  linted: tucuzv
  text: API 服务器拒绝了 {address}，因为它不在 Service CIDR 内。
steal-an-address/messages.out-of-range.next:
  source: 53mz9x
  linted: 3bpg5b
  text: 这个网段从哪里开始，到哪里结束？
steal-an-address/messages.unused.expected:
  source: m21qee
  linted: ffq5ej
  text: 有 Service 使用某台服务器的地址
steal-an-address/messages.unused.observed:
  source: x97fiz
  linted: iqmv04
  text: Service 的地址是 {address}
steal-an-address/messages.unused.happened:
  source: xqyopg
  linted: 4afuyl
  text: Service 分到的 ClusterIP 是 {address}，不是任何一台服务器的地址。
steal-an-address/messages.unused.next:
  source: chb0dy
  linted: 5g14cq
  text: ClusterIP 不能修改，所以要另建一个 Service。
steal-an-address/messages.other-port.expected:
  source: gc8vng
  linted: tjm7nt
  text: 请求在节点上被拦截
steal-an-address/messages.other-port.observed:
  source: oohi48
  linted: uqgzrv
  text: 请求到达了服务器
steal-an-address/messages.other-port.happened:
  source: oxglu8
  linted: wo9ybj
  text: Service 使用了 `depot` 的地址，但 kube-proxy 的 iptables 规则只匹配 Service 自己的端口。
steal-an-address/messages.other-port.next:
  source: kuv8hc
  linted: z7pf7a
  text: Pod 访问的是 TCP 端口 80。删除这个 Service，再试一次。
steal-an-address/messages.external-ip.expected:
  source: 3cx7f7
  linted: l0c5sq
  text: ClusterIP 与某台服务器的地址相同
steal-an-address/messages.external-ip.observed:
  source: z95gx1
  linted: xdlb1t
  text: 用的是外部 IP {address}
steal-an-address/messages.external-ip.happened:
  source: l7bljk
  linted: ax11sk
  text: 外部 IP 可以占用任意地址，比如 {address}，但任务要的是从 Service CIDR 分配的 ClusterIP。
steal-an-address/messages.external-ip.next:
  source: oxgezm
  linted: aznhqp
  text: 删除这个 Service。哪台服务器的地址可以用作 ClusterIP？
steal-an-address/messages.other-server.expected:
  source: ueeupe
  linted: 0b9kge
  text: Service 占用了 Service CIDR 内那台服务器的地址
steal-an-address/messages.other-server.observed:
  source: x97fiz
  linted: iqmv04
  text: Service 的地址是 {address}
steal-an-address/messages.other-server.happened:
  source: v749qc
  linted: j49uhd
  text: Service 能分到 {address}，只是因为你另加了一个网段。
steal-an-address/messages.other-server.next:
  source: 23u57d
  linted: z0rsp8
  text: 哪台服务器落在原有的 Service CIDR 内？
steal-an-address/hints.0:
  source: hj2heg
  linted: rzb0ov
  text: /12 的第二段有 4 位可变，所以范围是 10.96 到 10.111。
steal-an-address/hints.1:
  source: 8gopjy
  linted: rt9n7s
  text: 运行 `kubectl create service clusterip thief --tcp=80 --clusterip=10.108.4.7`。
steal-an-address/simplified.0:
  source: 9me8mf
  linted: 9ietos
  text: ClusterIP 通常是随机分配的，所以这种重叠可能几个月都不会暴露。在 nftables 模式下，发往 Service CIDR 中未分配地址的流量都会被 kube-proxy 丢弃，这台服务器立刻就无法访问。
wrong-mask/task:
  source: qo3u38
  linted: 31slk0
  text: |-
    # 两台 PC 访问不了服务器

    办公室链路的地址范围是 **172.20.4.0 到 172.20.7.255**，网关是 172.20.4.1。链路上的主机 `pc-1`、`pc-2` 和 `pc-3` 中，有两台访问不了网关后面的服务器。

    先输入 `ssh worker-1`。改正它们的网络设置，IP 地址保持不变。完成标准：各台 PC 能直接互相 ping 通，并且下面的命令在每台 PC 上都能成功：

    [[1]]
wrong-mask/steps.masks, reach:
  source: ky007e
  linted: o1qxux
  text: |-
    办公室链路的范围是 172.20.4.0 到 172.20.7.255，网关是 172.20.4.1。有两台 PC 的配置与此不符，访问不了服务器：查出各自错在哪里，并改正。

    `ssh worker-1 ip netns exec pc-2 ip addr`
wrong-mask/checks.masks.title:
  source: xwb4af
  linted: sznp7a
  text: 每台 PC 保留原地址，并使用办公室网段的前缀长度
wrong-mask/checks.masks.proves:
  source: c724bd
  linted: 4oe1hw
  text: 主机根据前缀长度判断哪些地址在自己的链路上。
wrong-mask/checks.reach.title:
  source: jbzh1n
  linted: 391r1b
  text: 各台 PC 能互相访问，也能访问服务器
wrong-mask/checks.reach.proves:
  source: 5qgwmw
  linted: m8hxg0
  text: 目的地址在本子网内，主机就直接发送，否则交给网关。
wrong-mask/checks.router.title:
  source: nmipiq
  linted: pjptv6
  text: 路由器和服务器没有改动
wrong-mask/checks.router.proves:
  source: 31yysw
  linted: 95vjzo
  text: 故障出在 PC 上。
wrong-mask/messages.masks.expected:
  source: d4nspq
  linted: 6t7flg
  text: 每台 PC 有一个地址，前缀长度与办公室网段一致
wrong-mask/messages.masks.happened:
  source: h1cf16
  linted: 4c4wpj
  text: 至少还有一台 PC 的设置与这条链路不符。
wrong-mask/messages.masks.next:
  source: xv8gox
  linted: 48af9z
  text: 把每台 PC 上的 `ip addr` 与办公室的地址范围对照。每台只需要原来的那个地址。
wrong-mask/messages.reach.expected:
  source: bxrjyi
  linted: lg0rts
  text: 所有 ping 都有应答，且只有访问服务器时才经过路由器
wrong-mask/messages.reach.happened:
  source: qjsgyo
  linted: l1a8v2
  text: 测试发现：{found}。
wrong-mask/messages.reach.next:
  source: 3zjoav
  linted: rpjpxc
  text: 在每台 PC 上运行 `ip route`。删除地址时，依赖它的路由也会一起删除。
wrong-mask/messages.reach/default.expected:
  source: dz7ut0
  linted: hlsqxg
  text: 每台 PC 都有经由 172.20.4.1 的默认路由
wrong-mask/messages.reach/default.happened:
  source: xy4w5w
  linted: 59tr95
  text: 有 PC 能访问服务器，但访问其他网络时并不都走 172.20.4.1。
wrong-mask/messages.reach/default.next:
  source: ot3a2s
  linted: tvx027
  text: 在每台 PC 的 `ip route` 输出里找默认路由。
wrong-mask/messages.router.expected:
  source: nva62d
  linted: bzpynv
  text: 路由器和服务器保持原有配置
wrong-mask/messages.router.happened:
  source: riv9gz
  linted: zl8quh
  text: 路由器或服务器被改动了：{found}。
wrong-mask/messages.router.next:
  source: qgwwfj
  linted: 4q8lwl
  text: 撤销那条命令或重新开始，只修改 PC。
wrong-mask/phrases.other-routes:
  source: q3ws1g
  linted: h6tt2k
  text: '{host} 的路由变了'
wrong-mask/phrases.new-rule:
  source: 7ewt5t
  linted: 6ejrik
  text: '{host} 上多了一条防火墙规则'
wrong-mask/phrases.proxy-arp:
  source: 2e0hcq
  linted: 9b1yj2
  text: '{host} 开启了代理 ARP'
wrong-mask/milestones.server.gained:
  source: rndi5h
  linted: h844lv
  text: '`{name}` 现在能访问服务器了。'
wrong-mask/milestones.server.open:
  source: 81ef3u
  linted: i770tn
  text: '`{name}` 仍然无法访问服务器。'
wrong-mask/milestones.server.lost:
  source: jvsiov
  linted: 86ab71
  text: '`{name}` 现在无法访问服务器了。'
wrong-mask/milestones.prefix.gained:
  source: 6dl0x4
  linted: dl8baz
  text: '`{name}` 现在用的是办公室网络的前缀长度。'
wrong-mask/milestones.gateway.gained:
  source: yjqemu
  linted: a4aqhb
  text: '`{name}` 不再使用错误的网关。'
wrong-mask/milestones.gateway.lost:
  source: 9q4llj
  linted: 70h3k4
  text: '`{name}` 的默认路由没有指向路由器 172.20.4.1。'
wrong-mask/facts.narrow:
  source: 4ix76v
  linted: q21fd3
  text: '`pc-2` 的前缀是 /24，所以在它看来，网关 172.20.4.1 不在本链路上。'
wrong-mask/facts.wide:
  source: snezeo
  linted: tc8omf
  text: '`pc-3` 的前缀是 /16，所以它以为服务器就在本链路上。'
wrong-mask/facts.healthy:
  source: qiksgj
  linted: 4m11uv
  text: 一开始就能访问服务器的 `pc-1` 使用的前缀是 /22。
wrong-mask/hints.0:
  source: szhuat
  linted: 0ovhqs
  text: 在每台 PC 上执行 `ip addr` 和 `ip route`，逐台推算：它是否认为路由器和服务器在自己的链路上？
wrong-mask/hints.1:
  source: z6cc1d
  linted: xyxklx
  text: 第三个字节有四个取值，所以主机位要比 /24 多两位。一台 PC 的前缀太长，另一台的太短。
wrong-mask/hints.2:
  source: 6sbovc
  linted: yyia98
  text: 在 `pc-2` 上依次执行 `ip addr flush dev eth0`、`ip addr add 172.20.6.30/22 dev eth0` 和 `ip route add default via 172.20.4.1`。再到 `pc-3` 上照做一遍，换成它自己的地址。
quiz.why-126.stem:
  source: 5lfb5q
  linted: x6dx6f
  text: A 类地址的第一个字节最大可到 127，为什么分配给网络的最大值却是 126？
quiz.why-126.options.ordinary:
  source: xv3top
  linted: l2w5ai
  text: 因为 B 类从 127 开始
quiz.why-126.options.loopback:
  source: iwm7k2
  linted: dt7f3f
  text: 因为 127 用于回环地址
quiz.why-126.options.typing-error:
  source: qhm7un
  linted: yarn48
  text: 因为标准里有一处笔误
quiz.why-126.explanations.ordinary:
  source: 6zfao9
  linted: kiufr9
  text: B 类的前导位是 10，所以第一个字节最小是 128。127 的首位是 0，属于 A 类。
quiz.why-126.explanations.loopback:
  source: 1gsgzm
  linted: d2peo7
  text: 每台主机都用 127.0.0.0/8 指代自己，所以这个网段不能再用来标识网络。
quiz.why-126.explanations.typing-error:
  source: fxg0r1
  linted: ul933e
  text: 标准是有意排除 127 的：整个网段都保留给了回环地址。
quiz.first-of-b.stem:
  source: rspisg
  linted: ijkk28
  text: B 类地址的前导位是 10。它的第一个字节最小是多少？
quiz.first-of-b.explanations.right:
  source: pxwrjb
  linted: q7zyqc
  text: 其余 6 位全部补零，得到 10000000，也就是十进制的 128。
quiz.first-of-b.explanations.wrong:
  source: fclj5l
  linted: 3nltmv
  text: 先写下 10，在后面补零凑足 8 位，再换算成十进制。
quiz.first-of-b.explanations.ip-classes/127-is-ordinary:
  source: 7rsbfc
  linted: 0e6y6w
  text: 127 是 01111111，首位是 0，所以属于 A 类。
quiz.broadcast.stem:
  source: ga7zaa
  linted: rl6cag
  text: 一台主机向 255.255.255.255 发送数据包，哪些主机会收到？
quiz.broadcast.options.segment:
  source: v04hw4
  linted: yztcau
  text: 同一链路上的所有主机
quiz.broadcast.options.everywhere:
  source: 975d1r
  linted: a7efai
  text: 所有可达的主机
quiz.broadcast.options.private:
  source: 0jszkl
  linted: s6iany
  text: 所有使用私有地址的主机
quiz.broadcast.explanations.segment:
  source: 6r3bgi
  linted: 0p15ud
  text: 这是受限广播地址。路由器不转发这种包，所以它不会离开发送方所在的链路。
quiz.broadcast.explanations.everywhere:
  source: rsfyc5
  linted: 80l12f
  text: 路由器不转发发往这个地址的包。否则，一台主机就能向全世界的网络泛洪。
quiz.broadcast.explanations.private:
  source: 3jqbyi
  linted: ih9v6i
  text: 能否收到，取决于是否与发送方在同一链路上，与使用私有地址还是公网地址无关。
quiz.multicast.stem:
  source: 5or9zf
  linted: w8shdk
  text: 发往 224.0.0.1 的数据包，哪些主机会收到？
quiz.multicast.options.world:
  source: h1czdh
  linted: fpf48a
  text: 互联网上的所有订阅者
quiz.multicast.options.router:
  source: ne6lyq
  linted: ghgien
  text: 只有本地链路上的路由器
quiz.multicast.options.segment:
  source: 99x99w
  linted: frst59
  text: 链路上所有支持组播的主机
quiz.multicast.explanations.world:
  source: fad1c8
  linted: pyik19
  text: 路由器不转发发往 224.0.0.0/24 的包。跨网络的组播组使用的是其他地址。
quiz.multicast.explanations.router:
  source: df2nht
  linted: y9inso
  text: 路由器有自己的组播组 224.0.0.2，而 224.0.0.1 这个组还包括普通主机。
quiz.multicast.explanations.segment:
  source: tjcikl
  linted: kki43y
  text: 224.0.0.1 是“所有主机”组，凡是支持组播的主机，都会在本地链路上加入这个组。
quiz.metadata.stem:
  source: c7em8r
  linted: j74fue
  text: 云上的一台虚拟机向 169.254.169.254 发送请求，收到了响应。这是为什么？
quiz.metadata.options.works-on-its-link:
  source: 0m84gk
  linted: skypq5
  text: 云平台在链路本地地址上运行了一个服务
quiz.metadata.options.broken:
  source: 3gc8tn
  linted: dws7xd
  text: DHCP 失败了，网络出了故障
quiz.metadata.options.public:
  source: vu8fya
  linted: 7wn1ca
  text: 这个公网地址归云厂商所有
quiz.metadata.explanations.works-on-its-link:
  source: y3lmwz
  linted: 34tl4v
  text: 云平台在这个链路本地地址上提供元数据服务。请求不需要路由到其他网络，所以能够访问。
quiz.metadata.explanations.broken:
  source: yucmoy
  linted: vieaqa
  text: DHCP 失败时，主机可能会自选一个链路本地地址，但这类地址也有专门的用途，比如元数据服务。
quiz.metadata.explanations.public:
  source: ssl5ki
  linted: r3kd98
  text: 169.254.0.0/16 不是公网地址，也不归任何人所有。每条链路都可以在本地使用它。
quiz.hosts.stem:
  source: 4suh3q
  linted: t7udz7
  text: 一个普通的 /{prefix} 子网能容纳多少台主机？
quiz.hosts.explanations.right:
  source: 02ff7i
  linted: j1e2sx
  text: '{bits} 个主机位对应 {addresses} 个地址，再减去网络地址和广播地址。'
quiz.hosts.explanations.wrong:
  source: e0arcl
  linted: ybv6qv
  text: 32 − {prefix} 还剩 {bits} 个主机位，对应 {addresses} 个地址，其中两个是保留的。
quiz.hosts.explanations.ip-classes/every-address-is-a-host:
  source: iupx4m
  linted: ce45n4
  text: 要减去两个地址：第一个用来标识网络，最后一个是广播地址。
quiz.hosts.explanations.ip-classes/class-decides:
  source: jqod9p
  linted: 1qvved
  text: '{prefix} 是前缀的位数，主机数取决于剩下的位数。'
quiz.longest-prefix.stem:
  source: 1futld
  linted: 6o9a7v
  text: 路由器上依次有三条路由：0.0.0.0/0、172.16.0.0/12 和 172.16.5.0/24。发往 172.16.5.9 的数据包会走哪一条？
quiz.longest-prefix.options.default:
  source: zp9tdd
  linted: a5efp6
  text: 0.0.0.0/0 这条路由
quiz.longest-prefix.options.twelve:
  source: txd9b7
  linted: 9bmia6
  text: 172.16.0.0/12 这条路由
quiz.longest-prefix.options.twenty-four:
  source: 40wnqi
  linted: qh6w90
  text: 172.16.5.0/24 这条路由
quiz.longest-prefix.explanations.default:
  source: ggghqu
  linted: kvzmcu
  text: 路由的先后顺序无关紧要。只有前缀更长的路由都不匹配时，才会走默认路由。
quiz.longest-prefix.explanations.twelve:
  source: 5b2v79
  linted: e6gko3
  text: 这条路由确实匹配，但 /24 也匹配，而且更具体。这与地址的类别无关。
quiz.longest-prefix.explanations.twenty-four:
  source: dgfyi3
  linted: p3seni
  text: 三条路由都匹配，所以路由器选择最长的前缀，也就是 24 位的那条。
quiz.class-e.stem:
  source: 1u5sua
  linted: zer9bw
  text: 同事提议给 Pod 使用 240.0.0.0/12。能指望标准的网络设备把数据包送到这些地址吗？
quiz.class-e.options.yes:
  source: guiffg
  linted: vzdr4p
  text: 能，因为这个网段没人使用
quiz.class-e.options.no:
  source: n3agdv
  linted: qlfd35
  text: 不能，因为这个网段是保留的
quiz.class-e.options.inside:
  source: tdr1as
  linted: eg4k7q
  text: 能，在任何私有网络中都可以
quiz.class-e.explanations.yes:
  source: hjvydn
  linted: pg9b6v
  text: 没人使用不等于可以使用。地址注册表规定，这个网段既不能用作源地址，也不能用作目的地址。
quiz.class-e.explanations.no:
  source: vh8a68
  linted: ub819o
  text: 240.0.0.0/4 是保留地址。Linux 和部分云平台接受它，但许多路由器和操作系统都不接受，Windows 就是其中之一。
quiz.class-e.explanations.inside:
  source: ew1x5l
  linted: 8ntgml
  text: 私有网络中的路由器和主机同样可能丢弃这些包，你得逐一验证路径上的每台设备。
quiz.past-the-twelve.stem:
  source: xhz8uq
  linted: 4eiuj6
  text: 172.32.0.1 是哪种地址？
quiz.past-the-twelve.options.public:
  source: p3n3w8
  linted: adz2gl
  text: 普通的公网地址
quiz.past-the-twelve.options.private:
  source: iwugou
  linted: zsgogl
  text: 内部的私有地址
quiz.past-the-twelve.options.shared:
  source: ddh6xu
  linted: zz7l0e
  text: 运营商的共享地址
quiz.past-the-twelve.explanations.public:
  source: jynnk0
  linted: bbihw1
  text: 私有地址段 172.16.0.0/12 的最后一个地址是 172.31.255.255，这个地址刚好在它外面。
quiz.past-the-twelve.explanations.private:
  source: i5wbov
  linted: ke1g2i
  text: /12 涵盖第二个字节的 16 个取值，在这里是 16 到 31，不包括 172.32。
quiz.past-the-twelve.explanations.shared:
  source: 0box0x
  linted: wa2y2g
  text: 共享地址段是 100.64.0.0/10，其中没有以 172 开头的地址。
quiz.loopback-of-a-pod.stem:
  source: y59dor
  linted: ccho5d
  text: '`web` 和 `side` 两个 Pod 运行在同一个节点上，`web` 监听 80 端口。`side` 中的一个进程连接 localhost:80，会连到哪里？'
quiz.loopback-of-a-pod.options.node:
  source: z6khmo
  linted: oyguc3
  text: 两个 Pod 所在的节点
quiz.loopback-of-a-pod.options.pod:
  source: x8yc9t
  linted: wb8s4s
  text: '`side` 这个 Pod 自己'
quiz.loopback-of-a-pod.options.cluster:
  source: ot9pcx
  linted: jmd9xw
  text: 任意一个监听 80 端口的 Pod
quiz.loopback-of-a-pod.explanations.node:
  source: dm52b1
  linted: mqnbf3
  text: 每个 Pod 都有自己的网络命名空间，其中的回环接口和节点上的不是同一个。
quiz.loopback-of-a-pod.explanations.pod:
  source: o2myi7
  linted: fovf03
  text: 回环流量不会离开 Pod 的网络命名空间。`side` 中没有进程监听 80 端口，所以连接被拒绝。
quiz.loopback-of-a-pod.explanations.cluster:
  source: vsiys5
  linted: twknfj
  text: 发往 127.0.0.1 的数据包不会离开发送方的网络命名空间，所以其他 Pod 收不到。
quiz.overlap.stem:
  source: 8je3n7
  linted: 5z6dss
  text: 某集群的 Pod 使用 10.244.0.0/16，而公司网络用满了整个 10.0.0.0/8。把两者连通后会怎样？
quiz.overlap.options.apart:
  source: 6s85eq
  linted: r3ixhf
  text: 没有影响，两者都是私有地址
quiz.overlap.options.half:
  source: tst8nx
  linted: kma1xr
  text: 只有 Service 受影响
quiz.overlap.options.clash:
  source: ftrh8z
  linted: lter6u
  text: 部分地址会冲突
quiz.overlap.explanations.apart:
  source: si2n39
  linted: ewxl6k
  text: 私有地址并不唯一。两个网络可以使用相同的私有地址，一旦连通就会冲突。
quiz.overlap.explanations.half:
  source: 5y1xaq
  linted: w4eiwy
  text: Service 有单独的网段。这里所说的重叠影响的是 Pod 地址。
quiz.overlap.explanations.clash:
  source: pvdcou
  linted: 314h8f
  text: 10.244.0.0/16 包含在 10.0.0.0/8 之内。Pod 的路由更具体，会优先匹配，所以 Pod 访问不了位于这个网段中的公司主机。
quiz.class-today.stem:
  source: zwaje0
  linted: wgp8bq
  text: 现代路由器如何知道地址中的哪些位标识网络？
quiz.class-today.options.prefix:
  source: jq10at
  linted: o22ked
  text: 根据路由的前缀长度
quiz.class-today.options.class:
  source: s7s3zx
  linted: 7vnb27
  text: 根据地址的类别
quiz.class-today.options.first-bit:
  source: t0y5cb
  linted: ncy3oq
  text: 根据第一个值为 1 的位
quiz.class-today.explanations.prefix:
  source: 4vttwe
  linted: ops1nx
  text: 采用 CIDR 后，每条路由都带有前缀长度。单看地址，看不出网络部分有多长。
quiz.class-today.explanations.class:
  source: 70ts6y
  linted: 24on8y
  text: 1993 年以前，地址分类确实是这样用的。如今，同一个地址既可以匹配 /12 路由，也可以匹配 /24 路由。
quiz.class-today.explanations.first-bit:
  source: mn8i9y
  linted: hgrmws
  text: 前导位曾经决定地址的类别，但现在的路由器依据的是路由表中的前缀长度。
quiz.meaning-of-zero.stem:
  source: yn860k
  linted: 51yvoi
  text: 把 0.0.0.0 的每种用法与它的含义对应起来。
quiz.meaning-of-zero.options.dhcp:
  source: mfbi5m
  linted: m27h95
  text: DHCP 请求的源地址
quiz.meaning-of-zero.options.listen:
  source: av5gp0
  linted: gsfceu
  text: 服务进程的监听地址
quiz.meaning-of-zero.options.prefix:
  source: qn6qrf
  linted: zcd8bt
  text: 路由表中的 0.0.0.0/0
quiz.meaning-of-zero.options.no-address:
  source: xb9j8z
  linted: ajyj0a
  text: 我还没有地址
quiz.meaning-of-zero.options.all-local:
  source: 6os6s7
  linted: bkuzwd
  text: 本机的所有地址
quiz.meaning-of-zero.options.everything:
  source: ouww95
  linted: vdqnaw
  text: 所有目的地址
quiz.meaning-of-zero.explanations.right:
  source: s1aby9
  linted: tgfywh
  text: 含义由上下文决定：可能是尚未确定的源地址，可能是服务进程的通配地址，也可能是匹配一切的前缀。
quiz.meaning-of-zero.explanations.wrong:
  source: 7cmnwp
  linted: 00obbn
  text: DHCP 客户端还在申请地址，服务进程要在自己的地址中选择，路由描述的则是目的地址。
quiz.meaning-of-zero.explanations.ip-classes/zero-is-a-destination:
  source: 1ud3t2
  linted: rev2we
  text: 只有前缀 0.0.0.0/0 才用来匹配目的地址。在网络上，0.0.0.0 这个地址不是有效的目的地址。
quiz.fifth-node.stem:
  source: 7wruu6
  linted: uk9ekd
  text: 集群 CIDR 是 /22，每个节点分一个 /24 网段。现有四个节点，总共运行着十个 Pod。第五个节点会分到哪个 Pod CIDR？
quiz.fifth-node.options.none:
  source: wfa5gm
  linted: wtcx2s
  text: 分不到
quiz.fifth-node.options.next:
  source: 1q3wzq
  linted: fsr3dh
  text: 紧接在集群 CIDR 之后的 /24
quiz.fifth-node.options.part:
  source: 7lbpjq
  linted: 9081fp
  text: 其他节点没用到的那一半
quiz.fifth-node.explanations.none:
  source: vm4cjt
  linted: 5do4z6
  text: 一个 /22 只能分出四个这样的网段。不管节点上有几个 Pod，它都独占整个网段。
quiz.fifth-node.explanations.next:
  source: yacs4f
  linted: 9stkqm
  text: 控制器只从集群 CIDR 内部分配网段，绝不会扩大这个网段。
quiz.fifth-node.explanations.part:
  source: 9wc03d
  linted: ib0uoo
  text: 所有网段大小相同，控制器绝不会拆分已经分配出去的网段。
quiz.freed-block.stem:
  source: qoh9t3
  linted: n1uuio
  text: 集群 CIDR 中的网段已全部分完，某个节点已永久下线。其他节点什么时候才能得到它的网段？
quiz.freed-block.options.not-ready:
  source: ry401j
  linted: 0qzvy7
  text: 该节点变为未就绪后
quiz.freed-block.options.empty:
  source: 2it64m
  linted: pe7mjx
  text: 其上的 Pod 全部删除后
quiz.freed-block.options.deleted:
  source: rc4eks
  linted: 5svpj9
  text: 对应的 Node 对象被删除后
quiz.freed-block.explanations.not-ready:
  source: uedrcl
  linted: p44pkb
  text: 未就绪的节点还可能连同上面的 Pod 一起恢复，所以它的网段会保留。
quiz.freed-block.explanations.empty:
  source: s44oki
  linted: 927us6
  text: 网段属于 Node 对象，与有没有 Pod 在使用其中的地址无关。
quiz.freed-block.explanations.deleted:
  source: g1n9aw
  linted: 2yghy7
  text: 占用网段的 Node 对象从 API 中删除后，控制器就会释放这个网段。
quiz.node-count.stem:
  source: t3gzk0
  linted: jeoz03
  text: 集群 CIDR 是 `10.64.0.0/18`，每个节点分一个 /25。能容纳多少个节点？
quiz.node-count.explanations.seven:
  source: 4v75br
  linted: qyk66n
  text: 7 只是两个前缀相差的位数，而每多一位，网段数就翻一倍。
quiz.node-count.explanations.all:
  source: ff636p
  linted: p8ooel
  text: /18 与 /25 之间相差 7 位，可以给 128 个网段编号。
quiz.node-count.explanations.fewer:
  source: 8uu45n
  linted: qr22t5
  text: 子网内部要扣掉两个地址，但集群 CIDR 分出的每个网段都可以使用。
quiz.service-range.stem:
  source: 1t6lij
  linted: zdmh2x
  text: 创建 Service 时，它的 ClusterIP 从哪里分配？
quiz.service-range.options.pod:
  source: h4tfwn
  linted: ttfzcg
  text: 某个节点的 Pod CIDR
quiz.service-range.options.own:
  source: nl6qix
  linted: b7cp70
  text: 一个单独的网段
quiz.service-range.options.nodes:
  source: d4dvp9
  linted: 8epmz9
  text: 节点网络
quiz.service-range.explanations.pod:
  source: wxhub2
  linted: af8oiv
  text: Service 不属于任何节点，而且不管后端的 Pod 怎么变，它的地址都必须保持有效。
quiz.service-range.explanations.own:
  source: 4g8cpa
  linted: 8l20qh
  text: API 服务器从 Service CIDR 中分配 ClusterIP，这个网段不能与另外两个重叠。
quiz.service-range.explanations.nodes:
  source: qycop6
  linted: 7mc0u5
  text: 那个网段是给机器用的。ClusterIP 是虚拟地址，不属于任何一台机器。
quiz.smaller-blocks.stem:
  source: ssoy5u
  linted: 5n04a7
  text: 规划集群时，集群 CIDR 不变，Pod CIDR 从 /24 改成 /26，会有什么变化？
quiz.smaller-blocks.options.both:
  source: 4kdt9o
  linted: 3nifyh
  text: 节点更多，每个节点的 Pod 也更多
quiz.smaller-blocks.options.fewer:
  source: aq1yt1
  linted: adrsxo
  text: 节点更少，每个节点的 Pod 更多
quiz.smaller-blocks.options.more:
  source: ntcex2
  linted: vqpw2r
  text: 节点更多，每个节点的 Pod 更少
quiz.smaller-blocks.explanations.both:
  source: ma0utn
  linted: mzn17q
  text: 集群 CIDR 的地址总数不变，网段多了，每个网段必然更小。
quiz.smaller-blocks.explanations.fewer:
  source: l4cbwa
  linted: g959j8
  text: 前缀越长，留给主机的位就越少，所以 /26 比 /24 小。
quiz.smaller-blocks.explanations.more:
  source: 0qe42m
  linted: dtfjee
  text: 网段数变为原来的四倍，每个网段可供 Pod 使用的地址从 253 个减少到 61 个。
quiz.hidden-database.stem:
  source: hrm4cw
  linted: q9qjyz
  text: |-
    数据库 `172.17.4.20` 在路由器的另一侧，别的节点都能访问，只有这个节点不行。问题出在哪里？

    ```text
    default via 192.168.64.1 dev eth0
    10.244.1.0/24 dev cni0 proto kernel scope link src 10.244.1.1
    172.17.0.0/16 dev docker0 proto kernel scope link src 172.17.0.1
    192.168.64.0/24 dev eth0 proto kernel scope link src 192.168.64.4
    ```
quiz.hidden-database.options.none:
  source: 43x1ob
  linted: 5dlgfk
  text: 没有路由匹配该地址
quiz.hidden-database.options.order:
  source: 72asre
  linted: 002dgk
  text: 默认路由排得太靠前
quiz.hidden-database.options.overlap:
  source: v38jhn
  linted: r4i87w
  text: 本地子网包含了该地址
quiz.hidden-database.explanations.none:
  source: 3ucdzs
  linted: joi2si
  text: 默认路由匹配所有地址，而且这里还有一条路由也能匹配。
quiz.hidden-database.explanations.order:
  source: sk0c4a
  linted: 0xzjnp
  text: 排列顺序无关紧要，生效的是匹配前缀最长的路由。
quiz.hidden-database.explanations.overlap:
  source: m6ze66
  linted: ii5pb4
  text: docker0 上的 /16 优先于默认路由，所以数据包根本到不了路由器。
quiz.review-a-plan.stem:
  source: 1w0tfs
  linted: 92yhnw
  text: |-
    下面的配置为 100 个节点的集群设置了集群 CIDR 和 Service CIDR，每个节点分一个 /24。问题出在哪里？

    ```yaml
    networking:
      podSubnet: 10.104.0.0/16
      serviceSubnet: 10.96.0.0/12
    ```
quiz.review-a-plan.options.overlap:
  source: 4j2lgy
  linted: 2mn2i3
  text: 一个网段包含了另一个
quiz.review-a-plan.options.small:
  source: kryy8f
  linted: 9jwh92
  text: 网段不够分给所有节点
quiz.review-a-plan.options.public:
  source: 8pzwgu
  linted: c8ymha
  text: 有一个网段不是私有的
quiz.review-a-plan.explanations.overlap:
  source: 0iqvth
  linted: j6dt7j
  text: 这个 /12 从 10.96 一直到 10.111，所以 Service 可能分到某个 Pod 的地址。
quiz.review-a-plan.explanations.small:
  source: mwgx7v
  linted: 7zondf
  text: /16 和 /24 相差 8 位，够 256 个节点使用。
quiz.review-a-plan.explanations.public:
  source: uvlzrc
  linted: ovb4u4
  text: 两个网段都在私有网段 10.0.0.0/8 之内，任何组织都可以使用。
quiz.no-replies.stem:
  source: 1bg1j9
  linted: 4kxj88
  text: |-
    从办公网访问这个节点上的应用一切正常，一位 VPN 地址为 `10.244.1.57` 的同事却总是超时。她的数据包确实到达了节点，源地址也没变。问题出在哪里？

    ```text
    default via 192.168.64.1 dev eth0
    10.244.0.0/24 dev cni0 proto kernel scope link src 10.244.0.1
    10.244.1.0/24 via 192.168.64.4 dev eth0
    192.168.64.0/24 dev eth0 proto kernel scope link src 192.168.64.3
    ```
quiz.no-replies.options.request:
  source: a1fthj
  linted: dpml8m
  text: 节点拒绝来自私有地址的数据包
quiz.no-replies.options.reply:
  source: vbozh8
  linted: 2hnu07
  text: 回包发往了另一个节点的 Pod
quiz.no-replies.options.missing:
  source: k3fwe8
  linted: 9okneq
  text: 没有路由匹配她的地址
quiz.no-replies.explanations.request:
  source: g1gum8
  linted: zhyl96
  text: 在公司内部，私有地址就是普通地址，办公网用的也是私有地址。
quiz.no-replies.explanations.reply:
  source: ms843n
  linted: u4z9z2
  text: 她的地址落在 `192.168.64.4` 后面的 Pod CIDR 里，这条路由优先于通往 VPN 的默认路由。
quiz.no-replies.explanations.missing:
  source: 60s3l4
  linted: fo670m
  text: 有两条路由匹配。麻烦在于更具体的那条通向集群内部。
quiz.borrowed-address.stem:
  source: 4xxhmp
  linted: 9yim4s
  text: |-
    一年来，Pod 一直在访问办公网里的 Web 服务 `10.100.4.7`。从今天早上起，这个地址返回的却是另一个应用的页面。问题出在哪里？

    ```text
    $ kubectl get services
    NAME         TYPE        CLUSTER-IP   EXTERNAL-IP   PORT(S)   AGE
    kubernetes   ClusterIP   10.96.0.1    <none>        443/TCP   1y
    reports      ClusterIP   10.100.4.7   <none>        80/TCP    3h
    ```
quiz.borrowed-address.options.pods:
  source: acd2xo
  linted: sydto3
  text: 集群 CIDR 与办公网重叠
quiz.borrowed-address.options.service:
  source: qc9sok
  linted: 0fxj6y
  text: Service CIDR 与办公网重叠
quiz.borrowed-address.options.public:
  source: w6pj73
  linted: 3nkwqn
  text: 这个 Service 发布到了集群之外
quiz.borrowed-address.explanations.pods:
  source: 8licdc
  linted: klm222
  text: 那个网段是给 Pod 用的。列表中的地址属于 Service，来自另一个网段。
quiz.borrowed-address.explanations.service:
  source: 9rf9p2
  linted: bb1jd1
  text: API 服务器以为这个地址没人用。给 `reports` 换个地址可以应急，但重叠依然存在。
quiz.borrowed-address.explanations.public:
  source: hr1iw8
  linted: 73ubwx
  text: 它没有外部地址。Pod 发往任何 ClusterIP 的连接，都会由所在节点改写目的地址。
quiz.no-block-left.stem:
  source: g48c06
  linted: wmbh97
  text: |-
    集群 CIDR 是 `10.50.0.0/23`，集群里运行着 12 个 Pod。新节点上却一个 Pod 也启动不了。问题出在哪里？

    ```text
    NODE       POD-CIDR
    worker-1   10.50.0.0/24
    worker-2   10.50.1.0/24
    worker-3   <none>
    ```
quiz.no-block-left.options.pods:
  source: ffqzid
  linted: tynqed
  text: Pod 把地址用完了
quiz.no-block-left.options.nodes:
  source: g6v27c
  linted: xbvbhm
  text: 节点有了第一个 Pod 才会分到网段
quiz.no-block-left.options.blocks:
  source: pn6z5b
  linted: lx20q3
  text: 集群 CIDR 只能分出两个这样的网段
quiz.no-block-left.explanations.pods:
  source: 2nhmxr
  linted: 7tjzux
  text: 地址约有 500 个，12 个 Pod 只用了 12 个。其余的虽然闲着，却都预留给了前两个节点。
quiz.no-block-left.explanations.nodes:
  source: pnwp5j
  linted: qlfj8n
  text: 只要还有空闲的网段，节点一注册就会分到。
quiz.no-block-left.explanations.blocks:
  source: pv3a7j
  linted: bjnz4x
  text: /23 和 /24 之间只有一位，不管 Pod 有多少，都只够两个节点用。
quiz.which-route.stem:
  source: 48ntej
  linted: fzoqrk
  text: '`worker-1` 访问不了办公网中位于 `{address}` 的数据库，路由器根本收不到它的数据包。请通过 `ssh` 查看该节点把这些数据包发到了哪里，不要列出其他路由。'
quiz.which-route.explanations.right:
  source: 2uummu
  linted: i4nci7
  text: 数据包去了 `worker-2` 而不是路由器，因为这个地址落在该节点的 Pod CIDR 内。
quiz.which-route.explanations.wrong:
  source: o34hbd
  linted: hqu5hw
  text: 每个节点都从自己的路由表中选出一条路由。`ip route` 可以就某一个目的地址询问 `worker-1` 的内核。
quiz.show-the-block.stem:
  source: gjxo6r
  linted: qrwxc8
  text: 防火墙看到的是 Pod 自己的地址。现在要用一条规则放行 `worker-2` 上现有和将来的所有 Pod，但不放行其他节点的 Pod。请从集群中查出这条规则的源地址该填什么。
quiz.show-the-block.explanations.right:
  source: tuw84f
  linted: jr605f
  text: 该节点上的每个 Pod 都从节点自己的网段 {block} 获得地址，它记录在 Node 对象的 `spec.podCIDR` 中。
quiz.show-the-block.explanations.wrong:
  source: 10f4jm
  linted: 5s02c9
  text: 这条规则还要覆盖尚未创建的 Pod。它们的地址将从哪里来？哪个对象记录了这一点？
quiz.highest-service-address.stem:
  source: qi4bwz
  linted: wgbk5c
  text: 这个 Service 需要一个形如 `10.N.0.{host}` 的固定地址。请填入集群能接受的最大地址。
quiz.highest-service-address.explanations.right:
  source: ohz43c
  linted: eonvz6
  text: /12 的第二段有 4 位可变，共 16 个值，即 96 到 111。
quiz.highest-service-address.explanations.wrong:
  source: xl03vf
  linted: aam8fy
  text: 数一数，除去前缀，第二段还有几位可变。别忘了网段的第一个值也算在内。
quiz.host-route.stem:
  source: q7jpwc
  linted: 7xtanz
  text: 加了一条路由后，`worker-1` 能访问办公网的打印机了。为什么它上面的 Pod `app` 还是不行？
quiz.host-route.options.longer:
  source: l566hj
  linted: h6kvpn
  text: 节点上通往 Pod 的 /24 优先于新路由
quiz.host-route.options.own:
  source: nheqo1
  linted: 3493p4
  text: Pod 认为这个地址在自己的链路上
quiz.host-route.options.cache:
  source: ml6jix
  linted: 5exi5c
  text: Pod 要重启之后才能看到新路由
quiz.host-route.explanations.longer:
  source: sevdhc
  linted: ze7wep
  text: /32 是最长的前缀，所以在节点上它优先。节点自己能连上，就是这个原因。
quiz.host-route.explanations.own:
  source: azuqq5
  linted: n7xitl
  text: Pod 有自己的路由。按这些路由，打印机是它的邻居，所以 Pod 根本不会请节点转发数据包。
quiz.host-route.explanations.cache:
  source: ml87z3
  linted: q3ihis
  text: Pod 不会复制节点的路由。新的 Pod 仍在同一个子网里，照样会失败。
quiz.refused.stem:
  source: 11j7iq
  linted: ngj3d6
  text: Pod `app` 连不上办公网里的一台服务器。最可能的原因是什么？
quiz.refused.options.overlap:
  source: 4r8arw
  linted: nfnqty
  text: 这个地址在某个 Pod CIDR 里
quiz.refused.options.dropped:
  source: 2hg9fy
  linted: n6384l
  text: 防火墙丢弃了数据包
quiz.refused.options.port:
  source: h75jmc
  linted: gs8k5s
  text: 服务器监听的是另一个端口
quiz.refused.explanations.overlap:
  source: u3ccr9
  linted: t4rl21
  text: 那样的话，集群会在自己的 Pod 里找这个地址，并报告 `No route to host`。
quiz.refused.explanations.dropped:
  source: 62mynx
  linted: 06noea
  text: 数据包被丢弃就不会有任何应答，连接会以超时告终。
quiz.refused.explanations.port:
  source: e7e38q
  linted: pt21k7
  text: 拒绝也是一种应答，说明数据包到了。主机是在的，只是这个端口上没有进程接受连接。
misconceptions.127-is-ordinary.belief:
  source: p4pl24
  linted: zbl1gp
  text: 以 127 开头的地址是普通的 A 类或 B 类地址。
misconceptions.127-is-ordinary.truth:
  source: 0h8hkv
  linted: 9pq0hz
  text: 按首位来看，127 属于 A 类，但整个网段都保留给了回环地址。
misconceptions.172-is-private.belief:
  source: crtemk
  linted: jx9d6h
  text: 以 172 开头的地址都是私有地址。
misconceptions.172-is-private.truth:
  source: kkl0xm
  linted: 5lze6f
  text: 只有 172.16.0.0/12 是私有地址，范围是 172.16.0.0 到 172.31.255.255。
misconceptions.three-private-ranges.belief:
  source: 884h3d
  linted: uavgt4
  text: 三个私有地址段之外的地址都是公网地址。
misconceptions.three-private-ranges.truth:
  source: o8qumo
  linted: 2jycel
  text: 还有一些网段也留作专用，包括共享地址、链路本地地址和文档地址。
misconceptions.240-is-free.belief:
  source: fikvxi
  linted: 0l3mfg
  text: E 类地址是空闲的，任何集群都可以使用。
misconceptions.240-is-free.truth:
  source: 5ya1f1
  linted: suq6bf
  text: 240.0.0.0/4 是保留地址。Linux 可以使用它，但许多其他系统和路由器会丢弃这些地址的包。
misconceptions.broadcast-is-world-wide.belief:
  source: f0eje9
  linted: 6094io
  text: 不管网络多大，255.255.255.255 都能到达每台主机。
misconceptions.broadcast-is-world-wide.truth:
  source: q8jtwz
  linted: axy4lb
  text: 路由器不转发这种包，所以它只能到达本地链路。
misconceptions.zero-is-a-destination.belief:
  source: ngbvgx
  linted: l0do1i
  text: 0.0.0.0 是一个目的地址，表示所有主机。
misconceptions.zero-is-a-destination.truth:
  source: tj9je0
  linted: 4quy7e
  text: 它是还没有地址的主机所用的源地址，或者服务进程的通配地址。只有前缀 0.0.0.0/0 才匹配所有目的地址。
misconceptions.default-route-wins.belief:
  source: 4zuwcx
  linted: c3xxkt
  text: 默认路由或路由表的第一行优先。
misconceptions.default-route-wins.truth:
  source: 6mb150
  linted: 34kksk
  text: 在匹配的路由中，前缀最长的优先，所以只有其他路由都不匹配时，才会走默认路由。
misconceptions.loopback-is-the-node.belief:
  source: ayfjkb
  linted: y9o2p6
  text: Pod 里的 localhost 就是节点。
misconceptions.loopback-is-the-node.truth:
  source: nmclyc
  linted: mar4sk
  text: 每个 Pod 都有自己的网络命名空间，所以 Pod 里的 localhost 就是这个 Pod 自己。
misconceptions.private-never-clashes.belief:
  source: uymw88
  linted: wzx5sm
  text: 私有地址不会与其他网络的地址冲突。
misconceptions.private-never-clashes.truth:
  source: ujrb0l
  linted: wl3rz2
  text: 两个网络只要使用了同一个网段，一连通就会冲突。
misconceptions.every-address-is-a-host.belief:
  source: v56bpy
  linted: c94m7m
  text: 一个 /26 能容纳 64 台主机。
misconceptions.every-address-is-a-host.truth:
  source: u2357b
  linted: 2msnpa
  text: 只能容纳 62 台，因为网络地址和广播地址是保留的。Pod CIDR 还要再留一个地址给网关。
misconceptions.class-decides.belief:
  source: 2v67tx
  linted: lxqij2
  text: 路由器根据地址的类别推导掩码。
misconceptions.class-decides.truth:
  source: 65f01k
  linted: 40ujzx
  text: 自 1993 年引入 CIDR 以来，每条路由都带有自己的前缀长度。
misconceptions.link-local-is-broken.belief:
  source: q6ttsh
  linted: 15octv
  text: 出现 169.254.x.x 地址，就说明网络出了故障。
misconceptions.link-local-is-broken.truth:
  source: 4nr5m5
  linted: 2qdxiq
  text: 链路本地地址在所在的链路上可以正常使用，云平台还专门用它来提供元数据服务。
misconceptions.addresses-are-pooled.belief:
  source: wl49u2
  linted: afx22l
  text: 只要还有空闲的 Pod 地址，集群就能再加节点。
misconceptions.addresses-are-pooled.truth:
  source: y9t8p7
  linted: qor8lc
  text: 每个节点都要占用一整个网段，所以节点数受网段数的限制。
