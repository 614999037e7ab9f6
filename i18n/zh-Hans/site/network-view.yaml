network:
  source: 8omfjh
  linted: zccsz9
  text: 网络
diagram:
  source: 3kt4xy
  linted: 9tqbgy
  text: 网络拓扑图
node:
  source: vd14i8
  linted: enbupv
  text: 节点
'on':
  source: 18ywsm
  linted: wrtixm
  text: 位于 {node}
notReached:
  source: 7lsvnk
  linted: fha12i
  text: 未到达
sent:
  source: vr4iwn
  linted: 3fload
  text: 发出
routing:
  source: itbc3h
  linted: kij8v3
  text: 路由
bridge:
  source: 6gzio3
  linted: u7zg4u
  text: 网桥
more:
  source: yn45yc
  linted: 7w9w28
  text: 另有 {count} 个
moreNodes:
  source: 8qrl05
  linted: 1l8p5x
  text: 另有 {count} 个节点未画出
nodeNetwork:
  source: flhnko
  linted: 0t9yyj
  text: 节点网络
map:
  source: ir2n48
  linted: btqdtv
  text: 全部设备
mainSteps:
  source: ty6uvk
  linted: i560o4
  text: 主要步骤
withArp:
  source: e63ynv
  linted: a7thwu
  text: 含 ARP
everyHook:
  source: 6ulshv
  linted: ztztjj
  text: 所有钩子
story:
  source: t7o0yu
  linted: 14ld5h
  text: 过程
exchange:
  source: d8pvog
  linted: dxfomn
  text: 通信
detail:
  source: w3vbnu
  linted: 2yx21m
  text: 详细程度
send:
  source: 9fc1k2
  linted: eq1x8p
  text: 用 ping、curl 或 nslookup 发一个数据包，就能逐跳追踪它。
steps:
  source: rgnsvo
  linted: rsfnfb
  text: 步骤
previous:
  source: s8xdcq
  linted: jsvh76
  text: 上一步
next:
  source: v6eyb6
  linted: tyjv1v
  text: 下一步
step:
  source: ez5032
  linted: hnapo7
  text: 步骤
overview:
  source: 2umual
  linted: 1hdod2
  text: 概览
count:
  source: zi5a4b
  linted: m8bul9
  text: 共 {count} 步
position:
  source: kkxgpn
  linted: pcuez2
  text: '{number}/{count}'
packets:
  source: sm5crw
  linted: pj9r40
  text: 数据包
follow:
  source: jhvu0d
  linted: lbrts4
  text: 追踪数据包：
queries:
  source: lk9a0w
  linted: 5eqzpm
  text: DNS 查询（按先后顺序）：
queriesBefore:
  source: glvy5w
  linted: vj4xyf
  text: 此前的 DNS 查询：
dropped:
  source: dj2e4k
  linted: 5xacix
  text: '{packet}：已丢弃'
asText:
  source: jsu5uk
  linted: 78piog
  text: 以文本显示接口和路由
stepsAsText:
  source: i0m6y6
  linted: rq7vne
  text: 以文本显示步骤、接口和路由
chains:
  source: tgssg1
  linted: ubi6fn
  text: 链
conntrack:
  source: q360h9
  linted: d2t4ed
  text: conntrack 表项
inner:
  source: s693kc
  linted: 97v32u
  text: 内层数据包（{packet}）
outer:
  source: mm4r10
  linted: k3shnh
  text: 外层数据包（{tunnel}）
source:
  source: 9yv3r2
  linted: lai3be
  text: 源地址
destination:
  source: b49nnz
  linted: cciiz3
  text: 目的地址
ttl:
  source: 7lakbm
  linted: s80ww2
  text: TTL
sourceMac:
  source: 3mspkk
  linted: 635otn
  text: 源 MAC
destinationMac:
  source: 8fre0y
  linted: rtojyt
  text: 目的 MAC
becomes:
  source: a5yvji
  linted: 5pjqti
  text: 变为
noResponse:
  source: mlbwov
  linted: 5fulu2
  text: 没有响应
noRecords:
  source: 5uvzkj
  linted: 33pv3r
  text: 没有记录
host.client:
  source: 086xb1
  linted: 80lgm2
  text: 客户端
host.balancer:
  source: c169d5
  linted: erofc6
  text: 负载均衡器
host.laptop:
  source: urkn65
  linted: nva7je
  text: 你的电脑
host.dns:
  source: utxjha
  linted: 0r8ic8
  text: DNS 服务器
host.gateway:
  source: ve3jc0
  linted: yjy800
  text: 网关
ipInIp:
  source: kjwtbt
  linted: 40uyb1
  text: IP in IP
vxlan:
  source: xqcphx
  linted: yp0ajb
  text: 基于 UDP 的 VXLAN
original:
  source: w59ue5
  linted: 40x61k
  text: 原始方向 {flow}
reply:
  source: 1uczke
  linted: 99soy7
  text: 回包方向 {flow}
route:
  source: ci9ghz
  linted: q0r54m
  text: 路由：{route}
from:
  source: xggm8f
  linted: vanq2x
  text: ，来自 {sender}
arpFor:
  source: naxf0s
  linted: i3c0im
  text: 查询 {destination} 的 ARP
packetTo:
  source: sea5tx
  linted: 4ffbkb
  text: '{packet}，发往 {destination}'
