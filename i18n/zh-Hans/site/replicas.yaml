failed:
  source: 1ohtib
  linted: 7z418h
  text: 失败 {count} 次
podsInUse:
  source: bmii7h
  linted: uyczt0
  text: 在用的 Pod
requests:
  source: cf1mxj
  linted: g7htiq
  text: 请求
selector:
  source: 9tdli3
  linted: pjlotq
  text: 选择器
probe:
  source: whullz
  linted: 1es52v
  text: 探针
budget:
  source: 7drq5e
  linted: 0jr5pk
  text: 预算
keeps:
  source: hf1m5s
  linted: 7nzy43
  text: 保持 {count} 个就绪
you:
  source: mxilqw
  linted: eots9v
  text: 你
restarted:
  source: uounqk
  linted: qkv0bt
  text: 已重启
reserved:
  source: mlodra
  linted: nors3g
  text: 不接收你的 Pod
network:
  source: zy1cnp
  linted: xfs39s
  text: Pod 网络
noNetwork:
  source: ebufe9
  linted: nu6nve
  text: 没有 Pod 网络
pod.waiting:
  source: lmcya5
  linted: eqvaqz
  text: 等待中
pod.starting:
  source: nhhg6o
  linted: 6wptx0
  text: 启动中
pod.ready:
  source: f5d2hi
  linted: dmhzy9
  text: 运行中
pod.noImage:
  source: 4vt870
  linted: l75ibq
  text: 无法启动
pod.crashed:
  source: mybam8
  linted: c7jbik
  text: 已崩溃
pod.down:
  source: r5rhlk
  linted: wzset4
  text: 已宕机
pod.stopping:
  source: nl71s8
  linted: iclbvk
  text: 停止中
pod.gone:
  source: 6vn4si
  linted: 2dkhpb
  text: 已消失
pod.errors:
  source: 9tnss7
  linted: 80u5m6
  text: 报错
pod.held:
  source: jcrnfv
  linted: 4zsxwg
  text: 暂留
node.absent:
  source: szhzy7
  linted: qtmv90
  text: 未加入
node.notReady:
  source: spivni
  linted: ticbog
  text: 未就绪
node.cordoned:
  source: w8dpgv
  linted: lawtiz
  text: 排空中
node.down:
  source: tx7xu9
  linted: cduugb
  text: 断电
pod.broken:
  source: jb0fg9
  linted: kimo6v
  text: 故障
pod.idle:
  source: ygvbt8
  linted: y0d900
  text: 空闲
kept:
  source: dsfksk
  linted: op3lyu
  text: 保留到 {name} 就绪
astray:
  source: ss97if
  linted: xkcaby
  text: '{count} 次发往 {name}'
seconds:
  source: 2luxes
  linted: 9qmkkx
  text: '{count} 秒'
podsOf:
  source: p74hrt
  linted: ph010r
  text: '{name} 使用中'
byNode:
  source: jazvyy
  linted: x06rzs
  text: 由节点完成
restarting:
  source: kpurku
  linted: veftiy
  text: 正在重启
