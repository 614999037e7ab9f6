layer:
  source: n693bk
  linted: mk4fd0
  text: 第 {layer} 层
perConnection:
  source: gvsctg
  linted: kpmf98
  text: 为每个连接选择一个 Pod
selects:
  source: 71a0yv
  linted: bg1i73
  text: 选中
proxy:
  source: bs949h
  linted: 694ewo
  text: '{layer} 层代理'
atRandom:
  source: jj3zl3
  linted: vb7pfr
  text: 随机选择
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
limit:
  source: dhhslg
  linted: 0r0wsa
  text: 上限 {amount}
wants:
  source: a88dqb
  linted: 0f2dg6
  text: 出售 {paths}
goal:
  source: y5112b
  linted: 77wequ
  text: 目标
seconds:
  source: 2luxes
  linted: 9qmkkx
  text: '{count} 秒'
secondsEach:
  source: h1odph
  linted: 2ihzde
  text: 每单 {count} 秒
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
  source: kmagxf
  linted: 46syio
  text: 代理仍在访问旧地址
noResponse:
  source: mlbwov
  linted: 5fulu2
  text: 没有响应
load:
  source: wx555h
  linted: xhb2bx
  text: '{name} 的订单数：{count}'
