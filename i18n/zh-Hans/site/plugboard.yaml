pods:
  source: 663jup
  linted: sdgc3r
  text: Pod CIDR {cidr}
addPod:
  source: iq4nbc
  linted: fiefqc
  text: + Pod
goal:
  source: lyhzpb
  linted: ya43wx
  text: 目标：{state}
goal.pods:
  source: ffwpzr
  linted: hplvbu
  text: '{count} 个 Pod'
goal.reply:
  source: i9j1z1
  linted: yqsare
  text: '{who} 应答 {client}'
goal.reply.short:
  source: p9jy31
  linted: 3mpf9b
  text: '{who} 应答'
goal.reply.bare:
  source: bmiajq
  linted: 3uf9lx
  text: 应答
goal.start:
  source: 9ub85g
  linted: oufa61
  text: '{who} 启动'
goal.start.short:
  source: 3p9lxb
  linted: 31xio4
  text: 启动
goal.fail:
  source: us981m
  linted: d8xwqs
  text: '{call} 失败'
plugin:
  source: q5tro3
  linted: 7eokpi
  text: CNI 插件
plugin.named:
  source: h6p17n
  linted: z6bkn7
  text: '{name} 插件'
repair.conflist:
  source: p7phq8
  linted: 2qp5q7
  text: 配置
repair.plugin:
  source: mu2cfb
  linted: npjr0q
  text: 插件
repair.route:
  source: 77ql56
  linted: 0i0z6y
  text: 路由
unscheduled:
  source: 5gvs9f
  linted: vc1sti
  text: Pending：无节点
dropped.ping:
  source: 3ktrwz
  linted: qf6t79
  text: 路由器丢弃了 ping
dropped.reply:
  source: u7ot3w
  linted: 721twp
  text: 路由器丢弃了应答
leftBy:
  source: wq8eep
  linted: b7h6ta
  text: '{name} 遗留'
unplugged:
  source: 97ifdx
  linted: 32xdov
  text: 未接入网桥
routeRefused:
  source: cph4nq
  linted: 2ng0x0
  text: 要先有地址
free:
  source: 6hyo5f
  linted: 2suni1
  text: '{address} 空闲'
noAddress:
  source: pacxkj
  linted: 8uebnw
  text: 无 IP
part.veth:
  source: ruvcub
  linted: xrktxb
  text: veth pair
part.address:
  source: jex36i
  linted: ya9t6a
  text: IP 地址
part.gateway:
  source: wkmf17
  linted: 67f0ih
  text: 默认路由
ending.replied:
  source: 4bmm45
  linted: xyhvv6
  text: ping 有应答
ending.unowned:
  source: f8fy58
  linted: arrc0v
  text: 没有接口配置该地址
ending.lost:
  source: vivcy1
  linted: li4r3c
  text: ping 丢失
ending.misdelivered:
  source: 58rzmd
  linted: 5q3gkl
  text: ping 到了错误的 Pod
ending.unanswered:
  source: kax8kz
  linted: s54vz0
  text: 应答没有路由
ending.replyLost:
  source: rrm7gu
  linted: rb5f8v
  text: 应答丢失
ending.unplugged:
  source: dwpzdl
  linted: 57ci9w
  text: ping 停在网桥
conflist:
  source: n8791p
  linted: w5xihe
  text: conflist
conflist.inUse:
  source: xba2ed
  linted: gj9uke
  text: 生效的 conflist
ipam:
  source: e80bnu
  linted: k3hpu4
  text: IPAM 插件
missing:
  source: nk2pwm
  linted: wylktg
  text: 缺失
notExecutable:
  source: 0fxihi
  linted: odu3do
  text: 不可执行
sandbox:
  source: hob0cs
  linted: 53h65a
  text: 沙箱 {id}
source:
  source: 15ocue
  linted: woi53x
  text: 源 IP {address}
source.long:
  source: emfd3d
  linted: ewlfto
  text: 源 IP {address}，未经 NAT
source.kept:
  source: xu1xjf
  linted: 2rc419
  text: 未经 NAT
source.rewritten:
  source: 8dx7th
  linted: xoomvo
  text: NAT 后为 {address}
subnet:
  source: ihufsa
  linted: rr4tiw
  text: 子网 {cidr}
packet.outer:
  source: 4mke1d
  linted: f49hlt
  text: 外层：{source} → {destination}
packet.inner:
  source: 18y82c
  linted: ahrbg7
  text: ping：{source} → {destination}
agent:
  source: 11ddcu
  linted: qx63e6
  text: Agent
leaked:
  source: 30y281
  linted: wercsx
  text: '{address} 已泄漏'
noLeak:
  source: plkj1g
  linted: ovf7d6
  text: 每个文件都有对应的沙箱
failedCalls:
  source: 3eyil9
  linted: t7tu3a
  text: containerd：CNI {calls} 失败
failedCalls.short:
  source: 3l4qb5
  linted: 5i32lb
  text: '{calls} 失败'
