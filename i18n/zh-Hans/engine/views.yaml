gracePeriod:
  source: bz4t58
  linted: 8qehlj
  text: 终止中（宽限期 {seconds} 秒）
beingStopped:
  source: at5xlr
  linted: liu3cr
  text: 容器正在停止
notReady:
  source: o7wmrk
  linted: o2ijv6
  text: 未就绪
runningNotReady:
  source: svpcfk
  linted: 7s72a8
  text: 运行中，未就绪
replicas:
  source: cqyn59
  linted: n2yw5m
  text: '{name} 的副本数'
podCount:
  source: gs85zb
  linted: dgu6g3
  text: Pod 数
cpu:
  source: 9sdtgq
  linted: m12gdm
  text: '{name} 的 CPU 利用率'
memory:
  source: atoct3
  linted: 75anud
  text: '{name} 的内存利用率'
percentOfRequests:
  source: y4ajh8
  linted: ds9uzh
  text: 占请求值的百分比
client:
  source: qfo5po
  linted: k0g402
  text: 客户端 {name}：{requests} 个请求中有 {failed} 个失败
requestsPerSecond:
  source: no0lud
  linted: uebsuu
  text: 请求/秒
nodeDown:
  source: xrns6i
  linted: ykul4p
  text: 所在节点已宕机
notRunning:
  source: 6wfy83
  linted: 9sfh1c
  text: 未运行
containerStopping:
  source: e62ju6
  linted: 1hnfcb
  text: 容器正在停止
probe liveness:
  source: m0cpp5
  linted: xxwc2x
  text: 存活
probe readiness:
  source: s2ym49
  linted: eyyqgq
  text: 就绪
probe startup:
  source: j5qte7
  linted: sec4bh
  text: 启动
probeFailed:
  source: 29hv7e
  linted: ev5jxp
  text: '{probe} 探测失败'
probeErrored:
  source: hf9mje
  linted: n5hzw1
  text: '{probe} 探测出错'
troubles:
  source: mx8ikx
  linted: 3013dp
  text: '{probed}；{fatal}'
