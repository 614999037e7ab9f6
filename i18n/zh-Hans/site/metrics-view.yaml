unmonitored:
  source: v01sd3
  linted: gyjey9
  text: 这个集群没有运行 Prometheus。
query:
  source: ydc7o8
  linted: 2wh42d
  text: PromQL 查询
run:
  source: ur6fag
  linted: zau9o1
  text: 执行查询
dashboard:
  source: g9iy34
  linted: 9fw2ol
  text: 仪表盘
range:
  source: g98w77
  linted: qppell
  text: 时间范围
lastMinutes:
  source: dfnjb7
  linted: 7a1v24
  text: 最近 {count} 分钟
lastHours:
  source: 6am57k
  linted: hl91y4
  text: 最近 {count} 小时
edit:
  source: tbaxhx
  linted: um5tn1
  text: 编辑查询
editOf:
  source: zvrbew
  linted: 9nsd59
  text: 编辑查询：{title}
result:
  source: v2azga
  linted: zk7ddb
  text: 查询结果
noData:
  source: vy8qky
  linted: tb1fc3
  text: 这个时间范围内没有数据。
omitted:
  source: 3ofhip
  linted: 2gqyla
  text: 另有 {count} 条数值较低的时间序列未画出。
cursor:
  source: sr5ure
  linted: xsiz1q
  text: '{title}：图例中的数值对应的时刻'
at:
  source: hz89hg
  linted: 72nyvo
  text: '{time} 的数值'
noValue:
  source: vr62w5
  linted: oxtkin
  text: 无数值
asText:
  source: 18dqg4
  linted: p2558a
  text: 以表格形式查看
series:
  source: vl4k1m
  linted: yugbbo
  text: 时间序列
first:
  source: wp3k0q
  linted: znauaz
  text: 起始值
lowest:
  source: o7ng0c
  linted: l7400l
  text: 最小值
highest:
  source: tr4klw
  linted: iiwh7x
  text: 最大值
last:
  source: l2vllo
  linted: 5ggb9o
  text: 最新值
valueAt:
  source: bg3ngj
  linted: njay72
  text: '{value}（{time}）'
panel.requests:
  source: cf1mxj
  linted: hinn8v
  text: 请求速率
panel.errors:
  source: zqnrok
  linted: 37ce17
  text: 请求失败率
panel.latency:
  source: 3abfz4
  linted: l3tm55
  text: 延迟（第 95 百分位）
panel.average:
  source: ta7j2n
  linted: jbxzew
  text: 平均延迟
panel.backlog:
  source: mo6qo6
  linted: 1xwi3f
  text: 最近一次加入收据时的队列长度
panel.receipts:
  source: t8m55n
  linted: 7v26o7
  text: 接受的订单与发出的收据
panel.workers:
  source: 50ypy0
  linted: v5yuhs
  text: 每个 worker 发出的收据
panel.readBack:
  source: 93n3jd
  linted: 891dsv
  text: 能读回的订单占比
panel.cpu:
  source: iukmrr
  linted: irvz7t
  text: CPU 用量（核）
panel.throttling:
  source: fg4h2r
  linted: f7xt6e
  text: CPU 限流
panel.memory:
  source: lu9m86
  linted: srmeaz
  text: 内存
panel.restarts:
  source: n1qf0d
  linted: hpqgyf
  text: 容器重启次数
panel.alerts:
  source: mewjo6
  linted: 7wfjuw
  text: 告警
panel.replicas:
  source: qrdfar
  linted: zu8lce
  text: 可用副本数
