title:
  source: jpyqhq
  linted: w4ysc3
  text: 数据包的一生
lead:
  source: hq72lg
  linted: 9tuqsg
  text: 跟着数据包从容器走到互联网，再回到集群。
stop.container:
  source: cm7wpl
  linted: 5k517t
  text: 容器
stop.pod:
  source: mo70f5
  linted: nghdsp
  text: Pod
stop.node:
  source: tt6b76
  linted: lp3vys
  text: 节点
stop.service:
  source: 8ta2zd
  linted: vd9cu4
  text: Service
stop.out:
  source: rq3l0r
  linted: 7ydh7o
  text: 出集群
stop.in:
  source: jwpy7w
  linted: p2hxym
  text: 进集群
question.container:
  source: 1nk6dm
  linted: 1mexsm
  text: 访问 localhost，是谁在响应？
question.pod:
  source: ngyz6d
  linted: pb7xjw
  text: 怎样到达隔壁的 Pod？
question.node:
  source: zlgx1y
  linted: mpildo
  text: 怎样到达另一个节点？
question.service:
  source: tnf214
  linted: v7yfun
  text: 集群 IP 通向哪里？
question.out:
  source: w477rb
  linted: jmw2gk
  text: 外网看到的是哪个地址？
question.in:
  source: u9uslu
  linted: dzdokx
  text: 外部请求怎样到达 Pod？
further:
  source: spvhdf
  linted: zg9oqf
  text: 延伸阅读：
