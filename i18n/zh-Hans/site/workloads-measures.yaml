pods:
  source: q6t7fj
  linted: z8bumg
  text: Pod 已就绪
healthyEndpoints:
  source: t5k4ek
  linted: slyb79
  text: 提供服务的 Pod 是健康的
shopParts:
  source: 2wfr65
  linted: ege31h
  text: 个茶叶店组件正常
ownerPaged:
  source: 3x80oj
  linted: qb4nod
  text: 次紧急告警发给店主
servers:
  source: 44zj32
  linted: e0oumf
  text: 服务进程在监听
variables:
  source: cayw9d
  linted: 3c0h2x
  text: 变量来源正确
pages:
  source: 30ahgi
  linted: xzvxt6
  text: 页面来自 ConfigMap
privileges:
  source: 7tlbdg
  linted: 5jrq1p
  text: 权限已移除
kills:
  source: 3bo9gc
  linted: u5wfsm
  text: 容器被误杀
exitSeconds:
  source: 2nfmbx
  linted: 7jsd2m
  text: 秒（从删除到退出）
jobsAtOnce:
  source: yh6all
  linted: y68imq
  text: Job 同时运行
containersDone:
  source: ooc17o
  linted: jsy7y2
  text: 容器完成了工作
replicas:
  source: ei4ipg
  linted: 5qnfb4
  text: 副本
requirements:
  source: 8vsj0e
  linted: htiqmc
  text: 要求已满足
queue:
  source: aqz0hf
  linted: gq2tgi
  text: 任务在队列中（峰值）
wrongSeconds:
  source: wdebar
  linted: 98jix4
  text: 秒（数量不对的最长时间）
pageMillis:
  source: pjvgzf
  linted: nr19fw
  text: 毫秒（一个页面的耗时）
rates:
  source: 9j6use
  linted: cmldy6
  text: 速率正确
days:
  source: 7fn3v8
  linted: jw1sfs
  text: 测试日处理正确
leaks:
  source: 5fv234
  linted: 94ik5d
  text: 私密文件在镜像中
steps:
  source: ivsdji
  linted: vjulwh
  text: 步骤已完成
pulls:
  source: axyu5y
  linted: ypv2is
  text: Pod 能拉取镜像
rightBuild:
  source: s0058n
  linted: hruc88
  text: Pod 运行正确的构建
files:
  source: 3ozbvn
  linted: gig3bp
  text: Pod 读到正确的数据
secrets:
  source: p3otuz
  linted: q6gtny
  text: Secret 可读且安全
settingsKept:
  source: hhrae8
  linted: i40izu
  text: 设置在下次升级后保留
admitted:
  source: s4kdts
  linted: 9f3kv9
  text: 请求通过准入
arrived:
  source: qpzvu3
  linted: '469315'
  text: 个数据包到达
harmSeconds:
  source: q2ultd
  linted: 9oi8zm
  text: 秒受到影响
notServingSeconds:
  source: vhnczh
  linted: qqgvbz
  text: 秒无法提供服务
objectsKept:
  source: 1aazm0
  linted: cw6aix
  text: 对象保留
podsKeptRunning:
  source: y5c6qn
  linted: da90g7
  text: Pod 持续运行
handedOn:
  source: evfgql
  linted: f7c0jw
  text: 请求得到执行
containersRunning:
  source: ncbstb
  linted: awdqzq
  text: 容器正常
missingSeconds:
  source: s1uh73
  linted: js8olv
  text: 秒（缺少 Pod 的累计时间）
copiesReadable:
  source: qrsxch
  linted: d2zpz1
  text: 副本可以直接读取
podsCut:
  source: s8vkvq
  linted: uqth5b
  text: 个 Pod 在高峰时被 Flux 删除
