serving:
  source: kyysrb
  linted: tz2kn6
  text: 健康
slow:
  source: u4pay0
  linted: v5r9ff
  text: 繁忙
hung:
  source: xczvgw
  linted: 2crpoz
  text: 卡死
failing:
  source: 9tnss7
  linted: 80u5m6
  text: 报错
backOff:
  source: nby5yd
  linted: 33siuy
  text: 等待重启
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
  source: adgjay
  linted: 6kftsr
  text: 未就绪：不接待顾客
down:
  source: 89zn9a
  linted: fa3axf
  text: '{name} 宕机'
missing:
  source: w0nlf4
  linted: zwi775
  text: 无 {name}
customers:
  source: 9xeb58
  linted: ak0ydn
  text: 顾客
serve:
  source: gfrn7m
  linted: j2z2hc
  text: 目标：顾客满意
kill:
  source: avs7d2
  linted: pciqt5
  text: 目标：首次杀死
