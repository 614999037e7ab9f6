layer:
  source: n693bk
  linted: ammzil
  text: '{layer} 层'
selects:
  source: 71a0yv
  linted: bg1i73
  text: 选中
proxy:
  source: bs949h
  linted: 694ewo
  text: '{layer} 层代理'
atLayer:
  source: n4pl1i
  linted: 26jzqt
  text: '{name}，{layer} 层'
headless:
  source: w5slzp
  linted: 0wi3jq
  text: 无头
lookup:
  source: 7nmn09
  linted: 4rre3w
  text: 启动时查询 DNS
gone:
  source: xs48qm
  linted: 0neb13
  text: '{ip} 失效'
protocolProxy:
  source: 942qfq
  linted: 8bnft2
  text: '{protocol} 代理'
atRandom:
  source: jj3zl3
  linted: vb7pfr
  text: 随机选择
roundRobin:
  source: bi8gw2
  linted: hnwk3z
  text: 轮询
leastConnections:
  source: ypjx5a
  linted: lnong1
  text: 最少连接
betterOfTwo:
  source: k36inl
  linted: kzx09o
  text: 两个中选较闲的
hash:
  source: 8jp73k
  linted: zzrd1y
  text: IP 哈希
controller:
  source: jdaqzy
  linted: 7o9ski
  text: Ingress 控制器
everyNode:
  source: 1yoqb0
  linted: 1vygld
  text: 每个节点的 {port} 端口
closed:
  source: py716s
  linted: nify0h
  text: 未开放
port:
  source: wkyeao
  linted: i2x9pr
  text: 端口 {port}
balancer:
  source: c169d5
  linted: erofc6
  text: 负载均衡器
noBalancer:
  source: ye4gug
  linted: q8ts0k
  text: 未分配
endpoint:
  source: g8em8m
  linted: s8ntxw
  text: 端点 {ip}
noEndpoint:
  source: ey0ecj
  linted: f4prnj
  text: 不是端点
unreadyEndpoint:
  source: 6ps8uq
  linted: 2v3afv
  text: 端点，未就绪
notReady:
  source: spivni
  linted: ticbog
  text: 未就绪
picks:
  source: r29azo
  linted: g06hcz
  text: 选了 {count} 次
perConnection:
  source: h4z7yb
  linted: iosd3k
  text: 每条连接选一次
perRequest:
  source: intzlj
  linted: 0n1u6c
  text: 每个请求选一次
open:
  source: htyqdf
  linted: awbl7i
  text: '{count} 个在等'
portion:
  source: itxle4
  linted: pq1l3b
  text: 占请求的 {percent}%
notRunning:
  source: 6wfy83
  linted: 9sfh1c
  text: 未运行
replicas:
  source: ei4ipg
  linted: zmbzdy
  text: 副本数
connections:
  source: 161mxg
  linted: 6xl1r2
  text: 连接数
goal:
  source: 24f8a2
  linted: 2fohlt
  text: 目标：{wanted}
over:
  source: 2dw2vt
  linted: 4xctt4
  text: 超过 {limit} 个
atMost:
  source: cvr5v2
  linted: phs643
  text: '{count} 个请求，每个 Pod 最多 {limit} 个'
workAtMost:
  source: jaeu3d
  linted: zfz8uu
  text: 每个 Pod 的工作量不超过 {limit} 秒
allBusy:
  source: pxcx8l
  linted: 6movhv
  text: '{count} 个 Pod 都收到请求'
seconds:
  source: 2luxes
  linted: 9qmkkx
  text: '{count} 秒'
secondsEach:
  source: xpbugy
  linted: m2d0km
  text: 每个请求 {count} 秒
listens:
  source: 71xaz0
  linted: eco04h
  text: 监听 {port}
calls:
  source: tao3hy
  linted: e9tis8
  text: 端口 {port} 没有响应
callsItself:
  source: f5gxpz
  linted: lr94sm
  text: 代理在调用自己
callsOld:
  source: jbfan8
  linted: p1u8dq
  text: '{ip} 没有响应'
callsAllOld:
  source: pmgrq1
  linted: tw5v4c
  text: 旧地址都没有响应
noResponse:
  source: mlbwov
  linted: 5fulu2
  text: 没有响应
load:
  source: 0pr4hd
  linted: 7dape8
  text: '{name} 的请求数：{count}'
