serving:
  source: kyysrb
  linted: tz2kn6
  text: 健康
slow:
  source: u4pay0
  linted: v5r9ff
  text: 繁忙
hung:
  source: o2801y
  linted: r6yz89
  text: 卡死
failing:
  source: 9tnss7
  linted: 80u5m6
  text: 报错
backOff:
  source: zdi106
  linted: iwikgz
  text: CrashLoopBackOff
ended:
  source: n7skbk
  linted: 2wwnag
  text: 未重启
latency:
  source: uvjpcv
  linted: nibrqo
  text: 响应需 {seconds} 秒
needs:
  source: uzulce
  linted: mefr0q
  text: 需要 {seconds} 秒
timedOut:
  source: 1et8i1
  linted: cbnz8v
  text: '{seconds} 秒内无响应'
refused:
  source: r2spl7
  linted: s7w6ti
  text: 连接被拒绝
notReady:
  source: t0n9a5
  linted: nv4yhs
  text: 端点未就绪
down:
  source: 89zn9a
  linted: fa3axf
  text: '{name} 宕机'
missing:
  source: w0nlf4
  linted: zwi775
  text: 无 {name}
customers:
  source: cf1mxj
  linted: g7htiq
  text: 请求
spare:
  source: g2i28n
  linted: llldzz
  text: 另一个 Pod
closed:
  source: py716s
  linted: 4re39u
  text: 端口关闭
notRunning:
  source: 6wfy83
  linted: 9sfh1c
  text: 未运行
unexplained:
  source: 0ynscw
  linted: gnn6i2
  text: 为什么不断重启？
