pods:
  source: dizyko
  linted: 0imcig
  text: Pod：{cidr}
addPod:
  source: iq4nbc
  linted: fiefqc
  text: + Pod
goal:
  source: y5112b
  linted: 77wequ
  text: 目标
goal.stuck:
  source: eq70lb
  linted: dtpigb
  text: 卡住
configuration:
  source: p7phq8
  linted: 2qp5q7
  text: 配置
plugin:
  source: mu2cfb
  linted: npjr0q
  text: 插件
removed:
  source: yudgsi
  linted: 12s16p
  text: 已移走
unplugged:
  source: npgfxk
  linted: wjus6z
  text: 未接线
free:
  source: 6hyo5f
  linted: 2suni1
  text: '{address} 空闲'
noAddress:
  source: pacxkj
  linted: 8uebnw
  text: 无 IP
part.veth:
  source: talowb
  linted: ydysk4
  text: 网线
part.address:
  source: cnlng1
  linted: 8p42uc
  text: 地址
part.gateway:
  source: wkmf17
  linted: 67f0ih
  text: 默认路由
ending.replied:
  source: 4bmm45
  linted: xyhvv6
  text: ping 有应答
ending.unowned:
  source: udp27u
  linted: gjzbn7
  text: ping 的地址无人认领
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
