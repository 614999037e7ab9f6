className:
  source: x1zxu6
  linted: 5yemxt
  text: '{letter} 类'
private:
  source: ofudb6
  linted: hqkvym
  text: 私有：{cidr}
linkLocal:
  source: ie9qk6
  linted: zheszq
  text: 链路本地
subnet:
  source: cuq79u
  linted: 83a5uu
  text: 子网
pods:
  source: gs85zb
  linted: 0e1nnd
  text: Pod
services:
  source: y653ci
  linted: 5y0l2q
  text: Service
servicesStart:
  source: ifxalw
  linted: 1eae6j
  text: Service：到哪里为止？
externalIp:
  source: hpfdj5
  linted: w9d9u5
  text: 外部 IP
route:
  source: 77ql56
  linted: 0i0z6y
  text: 路由
defaultRoute:
  source: wkmf17
  linted: 67f0ih
  text: 默认路由
noBlock:
  source: pjqgcf
  linted: ba03oe
  text: 无
nodeBlocks:
  source: iwju9h
  linted: jr26ct
  text: Pod CIDR，每个节点一个 /24：{nodes} × 110 个 Pod
nodeCount:
  source: qg6owy
  linted: t38n5y
  text: '{nodes} 个节点 × 110 个 Pod'
podCount:
  source: ktaq2x
  linted: vy8fcd
  text: '{pods} 个 Pod'
podsOn:
  source: posgl6
  linted: t4w1mo
  text: '{name} 上的 Pod'
podRanges:
  source: njodbo
  linted: cgbqq7
  text: 各节点留给 Pod 的地址
nodes:
  source: j7x7yu
  linted: 5906pb
  text: 节点
cidr.pods:
  source: rzq8wx
  linted: sxi6bz
  text: 集群 CIDR
cidr.services:
  source: p8uus3
  linted: o8jl1f
  text: Service CIDR
cidr.nodes:
  source: fwk7nc
  linted: a56wfa
  text: 节点网络
outcome.replied:
  source: ygf5rz
  linted: 9ncujm
  text: '{names} 有应答'
outcome.loop:
  source: 0ogdj2
  linted: cqmjg6
  text: 只有发送方自己
outcome.lost:
  source: nye0kp
  linted: e3nl3r
  text: 没有应答
outcome.caught:
  source: 265suf
  linted: 0fvuau
  text: 应答来自 Service {name}
outcome.overlap:
  source: 1opvtf
  linted: njvuf7
  text: 有重叠，可容纳 {nodes} 个节点
outcome.apart:
  source: 63441d
  linted: jjlrh2
  text: 无重叠，可容纳 {nodes} 个节点
outcome.byRoute:
  source: 6fwhet
  linted: 1rh8x7
  text: '{route}：{outcome}'
pool:
  source: 000obq
  linted: nykh4f
  text: DHCP 地址池
router:
  source: uvn5tg
  linted: pjzrsq
  text: 路由器
gateway:
  source: ve3jc0
  linted: yjy800
  text: 网关
shared:
  source: ac0kbh
  linted: 2u4bx4
  text: 子网的前缀
mask:
  source: ivl2tp
  linted: gueds2
  text: 掩码 {mask}
firstNumber:
  source: k89z95
  linted: kw7kf9
  text: 第一段的二进制位
bit:
  source: w7oia4
  linted: p7eetc
  text: 第 {number} 位是 {value}：{move}
prefixBits:
  source: j9dm91
  linted: t038xd
  text: 前缀
hostBits:
  source: up5x4x
  linted: vf5gb2
  text: 可变位
subnetOf:
  source: vt8bb6
  linted: 84x63f
  text: 子网：{count} 个地址
refused:
  source: r2spl7
  linted: bwjb94
  text: 被拒绝
capacity:
  source: c3f6kw
  linted: 4zsqv4
  text: 容得下 {pods} 个 Pod
multicast:
  source: 6k6x57
  linted: ljjg88
  text: 组播
reserved:
  source: q7pluo
  linted: xdwvli
  text: 保留
millions:
  source: uzj5o5
  linted: vpz6oq
  text: 1600 万
hosts:
  source: 7qm508
  linted: fgmg7m
  text: 台主机
clients:
  source: kwpk4a
  linted: 5k56v7
  text: 客户端
server:
  source: qffygr
  linted: e6pyyk
  text: 服务进程
listensOn:
  source: 3u223n
  linted: 24ika6
  text: 监听 {address}
notListening:
  source: r46whv
  linted: p5ru1w
  text: 没有监听
any:
  source: iqt1pd
  linted: gccrdp
  text: 任意地址
loopback:
  source: srq5gx
  linted: iej9o0
  text: 回环
broadcast:
  source: x93a5e
  linted: 73li7v
  text: 广播
goal:
  source: 24f8a2
  linted: 2fohlt
  text: 目标：{wanted}
goal.classes:
  source: 38jhi1
  linted: k9c1fp
  text: 四类都试一遍
goal.subnet:
  source: aiottd
  linted: y7qmms
  text: 划进子网
goal.reply:
  source: 33vqz1
  linted: stoez1
  text: 有应答
goal.find:
  source: wbvc5x
  linted: mn8ins
  text: 找到它
goal.route:
  source: 5us4n6
  linted: zlbaga
  text: 路由可达
goal.private:
  source: x592qm
  linted: ko96td
  text: 私有网段都有路由
goal.silent:
  source: 3dml8h
  linted: 9qmyvl
  text: 不可达
goal.catch:
  source: 646yps
  linted: 0raheb
  text: 截走请求
goal.clients:
  source: 6gfnhi
  linted: mlooy9
  text: 连得上
goal.sidecar:
  source: 6gfnhi
  linted: mlooy9
  text: 连得上
goal.pods:
  source: 8ba19h
  linted: llmnoq
  text: 不重叠
goal.services:
  source: 8ba19h
  linted: llmnoq
  text: 不重叠
idle:
  source: hk8jnh
  linted: zrfz4z
  text: '{name} 的地址是 {address}。'
replied:
  source: a60fy3
  linted: y0b12a
  text: '{name} 从 {address} 发回应答。'
silent:
  source: fvdq3s
  linted: ap5xx0
  text: '{name}（{address}）没有应答。'
describeRange:
  source: fl1yvi
  linted: jjyk09
  text: '{name}：{first} 到 {last}。'
describeClasses:
  source: jqaq1w
  linted: gxn667
  text: 当前地址是 {address}。已试过的类别：{classes}。
describeListener:
  source: 9izoha
  linted: vav4qe
  text: Pod 的地址是 {pod} 和 127.0.0.1，其中的服务进程监听 {address}。
