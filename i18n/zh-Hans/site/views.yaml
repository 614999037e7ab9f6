picture:
  source: ek1qho
  linted: bfmuxi
  text: 节点、Pod 和 Service。可用方向键切换。
asText:
  source: 53qpkl
  linted: r7r91r
  text: 以文本显示集群
controlPlane:
  source: j6h2em
  linted: 1hwoki
  text: 显示控制平面
why:
  source: 76i906
  linted: 9wglvq
  text: 选中即可查看原因。
noWorkloads:
  source: 88qq3g
  linted: 0y1oli
  text: 还没有工作负载
more:
  source: yn45yc
  linted: 7w9w28
  text: 另有 {count} 个
notDrawn:
  source: fogknn
  linted: wdoyh8
  text: '{count} 个未画出'
you:
  source: sj0zx5
  linted: na0mf1
  text: 你
users:
  source: f4cy0y
  linted: xvq5qb
  text: 用户
customers:
  source: ilwu1g
  linted: cqe4wd
  text: 用户
client:
  source: poerdz
  linted: 1ughxp
  text: 客户端 {name} → {target}
ownRequests:
  source: lbewmq
  linted: wkutgz
  text: 来自 Pod 之外的请求
failed:
  source: 1ohtib
  linted: 7z418h
  text: 失败 {count} 次
failedOf:
  source: 98tgtt
  linted: brysol
  text: '{failed}/{requests} 个请求失败'
lastServed:
  source: oxcguq
  linted: iacg65
  text: 从 {from} 到 {to} 的最近一次请求收到了响应。
lastFailed:
  source: vcqh64
  linted: pgi27a
  text: 从 {from} 到 {to} 的最近一次请求失败了。
outside:
  source: phlben
  linted: ur0gke
  text: '{name}（集群外）'
headless:
  source: w5slzp
  linted: 0wi3jq
  text: 无头
noEndpoints:
  source: 2lox40
  linted: ijafk5
  text: 没有端点
endpoints:
  source: zws3n0
  linted: as2s4i
  text: '{ready}/{all} 个端点就绪'
unrouted:
  source: lo5vk4
  linted: i2fmdf
  text: kube-proxy 没有为 {addresses} 写入转发规则
down:
  source: r5rhlk
  linted: 7kn5kc
  text: 宕机
downButReady:
  source: 6wpozd
  linted: k5w8yv
  text: 宕机，仍显示 Ready
downAndNotReady:
  source: 2jp4nh
  linted: l832s5
  text: 宕机，NotReady
kubeletStopped:
  source: zzhavh
  linted: du7ev4
  text: kubelet 已停止
cordoned:
  source: 678y8l
  linted: axlwug
  text: 已封锁
tainted:
  source: n6rhc9
  linted: bx8559
  text: 有污点
taint:
  source: jkam4p
  linted: vkx7p9
  text: 污点 {taint}
noNode:
  source: 0mzap2
  linted: kqjlmq
  text: 尚无节点
waitingForNode:
  source: gk712w
  linted: qozltw
  text: 等待分配节点
onNode:
  source: 18ywsm
  linted: wrtixm
  text: 位于 {node}
starting:
  source: nhhg6o
  linted: 6wptx0
  text: 启动中
notReady:
  source: spivni
  linted: ticbog
  text: 未就绪
stopping:
  source: nl71s8
  linted: iclbvk
  text: 停止中
gone:
  source: 6vn4si
  linted: 2dkhpb
  text: 已消失
failing:
  source: j7s9ke
  linted: aaghr0
  text: 异常
restarts:
  source: 4je9g4
  linted: ft6n6n
  text: 重启 {count} 次
noController:
  source: r1cypz
  linted: xuu36q
  text: 没有控制器
revision:
  source: hrafa9
  linted: dyvf1b
  text: '{name} 修订版本 {revision}'
ready:
  source: vz9bk8
  linted: g5qsjc
  text: '{ready}/{desired} 就绪'
apiServer:
  source: de808r
  linted: 7k096u
  text: API 服务器
controllers:
  source: 2e65tv
  linted: n83fd8
  text: 控制器
scheduler:
  source: h1gujk
  linted: pbimc6
  text: 调度器
running:
  source: f5d2hi
  linted: dmhzy9
  text: 运行中
stopped:
  source: 41fk2g
  linted: p75ldx
  text: 已停止
cannotDraw:
  source: zel0lr
  linted: o41065
  text: 无法绘制此视图：{reason}
host.up:
  source: envzwp
  linted: deemt1
  text: 正常
host.hung:
  source: o2801y
  linted: r6yz89
  text: 卡死
host.down:
  source: r5rhlk
  linted: 7kn5kc
  text: 宕机
notAttached:
  source: wfxmxa
  linted: awl0ox
  text: 未关联
badBackend:
  source: 34wkiq
  linted: mfq0cn
  text: 后端无效
notFound:
  source: mmla9x
  linted: yvfo69
  text: 不存在
openMenu:
  source: v07p6f
  linted: bohgtv
  text: 点击可注入故障。
