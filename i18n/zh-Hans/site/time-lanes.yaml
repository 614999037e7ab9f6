seconds:
  source: wto1ko
  linted: usd29n
  text: '{value} 秒'
trafficArrives:
  source: tg31e3
  linted: sww8tk
  text: 流量到达
applicationListens:
  source: tuv338
  linted: 8vqwas
  text: 应用在监听
routed:
  source: m1fr50
  linted: g88fit
  text: 转发中
requestsLost:
  source: evza42
  linted: 18mpng
  text: 请求丢失
portClosed:
  source: k38n3i
  linted: ztnfvs
  text: 流量发往已关闭的端口
podDeleted:
  source: fdkat0
  linted: 2i7gsq
  text: Pod 被删除
application:
  source: 2u6hbb
  linted: 78nj3a
  text: 应用
endpoint:
  source: t2whx6
  linted: vumg8b
  text: 端点
ready:
  source: 410jfy
  linted: q6iu99
  text: 就绪
notReady:
  source: spivni
  linted: ticbog
  text: 未就绪
grace:
  source: s6kebq
  linted: td10ch
  text: 宽限期
upTo:
  source: eihvcj
  linted: 4m2zwc
  text: 最多 {value} 秒
unused:
  source: 5972mn
  linted: bowq9r
  text: 未用到
unfinished:
  source: 0dwpb6
  linted: hw05wu
  text: '{value} 秒的工作未完成'
hook:
  source: agn8dm
  linted: 4nj7ny
  text: preStop 钩子
inHook:
  source: a3dcqf
  linted: r2k4zr
  text: Pod 执行 preStop
starting:
  source: nhhg6o
  linted: 6wptx0
  text: 启动中
serving:
  source: 9nkoqd
  linted: riwckr
  text: 服务中
running:
  source: f5d2hi
  linted: dmhzy9
  text: 运行中
hung:
  source: 28o862
  linted: blqobk
  text: 卡死 {value} 秒
failing:
  source: djbsxp
  linted: 0ofhpc
  text: 无法服务
keepsRunning:
  source: 1j1tfm
  linted: 74o6dr
  text: 继续运行
noSignal:
  source: 7gr0mz
  linted: 13t9v5
  text: 收不到 SIGTERM
notSignaled:
  source: 1j1tfm
  linted: 74o6dr
  text: 继续运行
noTraffic:
  source: mzj3c4
  linted: az6su4
  text: 没有流量
exited:
  source: cdyas0
  linted: 3qzp0d
  text: 已退出
killed:
  source: 3zgiyw
  linted: zisbah
  text: 被杀死
startup:
  source: xpf60f
  linted: alb2j7
  text: 启动探针
readiness:
  source: g5ej0k
  linted: ggn80x
  text: 就绪探针
liveness:
  source: sbxr1v
  linted: yl0y46
  text: 存活探针
noProbe:
  source: xmsgy8
  linted: vjijeq
  text: 没有探针
requests:
  source: cf1mxj
  linted: g7htiq
  text: 请求
run:
  source: pe2tcd
  linted: zq227e
  text: 第 {value} 次
due:
  source: c0qiaz
  linted: 8abiiv
  text: 到点
waits:
  source: vwn4j8
  linted: iq1s87
  text: 等待
skipped:
  source: 8792vd
  linted: jee364
  text: 被跳过
overlap:
  source: 013v45
  linted: lo7syv
  text: 运行重叠
scheduler:
  source: jatssn
  linted: 8y4gn5
  text: 调度器
volumes:
  source: lj5s5c
  linted: yd1rvl
  text: 卷
mounted:
  source: op9yrc
  linted: 489hr6
  text: 已挂载
sandbox:
  source: 6042o5
  linted: etlqtz
  text: 沙箱
initContainer:
  source: cppmf7
  linted: y5laue
  text: Init 容器
pulling:
  source: 96khb8
  linted: xcds4g
  text: 拉取镜像
controlPlane:
  source: spfsfk
  linted: xm6g8i
  text: 控制平面
otherNode:
  source: swduvr
  linted: 191ax5
  text: 另一节点
nodeFails:
  source: 0v8xzt
  linted: c7cvm6
  text: 节点故障
noPower:
  source: tx7xu9
  linted: cduugb
  text: 断电
nodeBack:
  source: 8n1h99
  linted: 5ctaig
  text: 节点已恢复
tolerates:
  source: yjrn7z
  linted: 0rkvko
  text: 等待 {value} 秒
downFor:
  source: 2z8l5w
  linted: n7125q
  text: 中断 {value} 秒
stale:
  source: mnoxeq
  linted: 0poy8o
  text: 仍是 {value}
changed:
  source: 9pbsk6
  linted: doary9
  text: 修改
podReplaced:
  source: bbqkdk
  linted: k6nwux
  text: Pod 被替换
refreshed:
  source: ioc7x7
  linted: c4u5e9
  text: 定期刷新
readAtStart:
  source: b0fqnn
  linted: zb07xg
  text: 启动时读取
holds:
  source: vx3xqh
  linted: fpp7rz
  text: 持有 {value}
reads:
  source: lyshbq
  linted: 3eerr6
  text: 读取
writes:
  source: scurkf
  linted: g04c36
  text: 写入 {value}
overwrites:
  source: lxevu2
  linted: brt1zi
  text: 不检查就写入 {value}
maximum:
  source: p4ycll
  linted: avyblb
  text: 最多 {value} 个 Pod
controllerStopped:
  source: pqd67j
  linted: jwcmpi
  text: 控制器已停止
requested:
  source: y2hl7w
  linted: c2qqi2
  text: 请求量
used:
  source: 5umiiq
  linted: kui3l7
  text: 内存用量（Pod 可用 {value}Mi）
noRoom:
  source: mqmng7
  linted: ferses
  text: Pending：请求量放不下
limit:
  source: lzopgk
  linted: m8wk7b
  text: '{name} 的限制：{value}Mi'
demand:
  source: p4jv71
  linted: 1wdsof
  text: '{label}：{value}'
idle:
  source: ygvbt8
  linted: y0d900
  text: 空闲
controllerRuns:
  source: mzf7st
  linted: i5ywo7
  text: 控制器运行中
initialDelay:
  source: g613o5
  linted: bym085
  text: 初始延迟
forRun:
  source: l3zh9x
  linted: r6esb0
  text: 换第 {value} 次
stillRouted:
  source: gvpige
  linted: 6gycxg
  text: 仍在转发
stillConnected:
  source: 29updz
  linted: ytiilk
  text: 连接仍在
lag:
  source: uuk0jc
  linted: h8diw6
  text: 更新滞后
rerouted:
  source: w5v8bb
  linted: ma5fch
  text: 转发到别处
reconnected:
  source: ozkg4x
  linted: gcqo4n
  text: 已重新连接
paused:
  source: aoip2p
  linted: gwvon2
  text: 暂停
noticed:
  source: p4d9n7
  linted: rc4wkv
  text: 发现故障
replaces:
  source: mhx6xy
  linted: ea3my4
  text: 新 Pod
shouldBe:
  source: sh6mlm
  linted: or2ydj
  text: 应为 {value}
free:
  source: frjh97
  linted: 6qxbl5
  text: 空闲
overRequest:
  source: 73fyid
  linted: rcd56t
  text: 超出请求量
evicted:
  source: 2wx659
  linted: m5yvn2
  text: Evicted：节点已满
oomKilled:
  source: s7rail
  linted: eykw2m
  text: OOMKilled：达到限制
missing:
  source: nk2pwm
  linted: u7mc3e
  text: 缺少
pods:
  source: gs85zb
  linted: 0e1nnd
  text: Pod
users:
  source: uqksqp
  linted: 5xxp1r
  text: 用户
deleted:
  source: 56bagg
  linted: tvzdwd
  text: 已删除
ruleRemoved:
  source: 8w4hhq
  linted: xpdnyb
  text: 规则已移除
lost:
  source: f7hqzw
  linted: l69txo
  text: 丢失 {value} 个
signaled:
  source: rdegcj
  linted: aain1h
  text: 因 SIGTERM 退出
graceOf:
  source: gbr8gz
  linted: qj8lxr
  text: 宽限期 {value} 秒
oldPod:
  source: lescpa
  linted: af0cgq
  text: 旧 Pod
newPod:
  source: fgkhio
  linted: 4evbb2
  text: 新 Pod
podCreated:
  source: z72iy8
  linted: q2hqei
  text: 创建 Pod
pauseOf:
  source: mk1t96
  linted: cd6nxu
  text: preStop {value} 秒
longPause:
  source: 3541zl
  linted: 1pmu24
  text: 测试结束时仍在执行 preStop
shutdown:
  source: nd0451
  linted: y21bbq
  text: 收尾
lostAtExit:
  source: 8p7v1s
  linted: mxnlpo
  text: 退出时 {value} 个未完成
cutOff:
  source: 3dml8h
  linted: w9wxbs
  text: 被打断
killedWithCode:
  source: le056q
  linted: vq7dod
  text: 被杀死：137
lostInAll:
  source: du51cu
  linted: jiukwu
  text: 共丢失 {value} 个
noRequests:
  source: 3z5in5
  linted: gbw4q0
  text: 没有请求
failed:
  source: l7q9wp
  linted: 3cn1s0
  text: '{value} 个失败'
proxyRules:
  source: 8xpfaw
  linted: 0dz8zr
  text: kube-proxy 规则
ordersSaved:
  source: 6cgzp7
  linted: snua4j
  text: 订单已保存
orders:
  source: z1kb3i
  linted: km9pri
  text: 订单
ordersLost:
  source: qwqmn6
  linted: drixo7
  text: 丢失 {value} 个订单
tooFew:
  source: uhv7uz
  linted: j1dxqu
  text: 就绪的太少
tooMany:
  source: n7woa8
  linted: 0dpqqc
  text: Pod 太多
losing:
  source: kxhbft
  linted: 64vi1l
  text: 丢失请求
readyMin:
  source: ko97hc
  linted: gt3w6f
  text: 保持 {value} 个就绪
rollout:
  source: l216mw
  linted: yzohlo
  text: 滚动更新
replacedIn:
  source: 3e3htk
  linted: 94oo2v
  text: 用时 {value} 秒
goalReplaced:
  source: 8lkunh
  linted: eb6ssi
  text: 目标：{value} 秒内全部换新
goalReleased:
  source: 241lsc
  linted: wuyejs
  text: 目标：零丢失，{value} 秒内全部换新
goalReady:
  source: yhhru4
  linted: 8hknrw
  text: 目标：始终有 {value} 个就绪
goalNoKill:
  source: vyt26b
  linted: s5aafu
  text: 目标：不出现 SIGKILL
goalExit:
  source: b6xsmq
  linted: 4jde5d
  text: 目标：零丢失，{value} 秒内退出
goalServe:
  source: signzw
  linted: k476z6
  text: 目标：请求不失败
goalStatus:
  source: ur48dn
  linted: okexdg
  text: 目标：看到 Terminating
goalEndpoint:
  source: oxfr7n
  linted: 1hckqc
  text: 目标：看到它未就绪
now:
  source: nkoqwd
  linted: p3ekhk
  text: 现在
container:
  source: cm7wpl
  linted: 5k517t
  text: 容器
hookFailed:
  source: cs5x2n
  linted: 0iuw9d
  text: preStop 失败
notFound:
  source: emi2sc
  linted: vpfk1r
  text: 找不到 {value}
connectionsOpen:
  source: iayokz
  linted: cy74vk
  text: 连接仍保持
connectionsClosed:
  source: l5sivp
  linted: zu0bus
  text: 连接已关闭
connectionsCut:
  source: ftebb0
  linted: 61hwz0
  text: 连接被切断
stillRuns:
  source: p2xpy2
  linted: rdtrc6
  text: 仍在运行
removed:
  source: yudgsi
  linted: 4d97fx
  text: 已移除
stillSends:
  source: adoaul
  linted: 1nz3ip
  text: kube-proxy 仍把请求发到这里
sendsElsewhere:
  source: 9jnz92
  linted: wsb81u
  text: 发往其他 Pod
goalKill:
  source: 91067r
  linted: uqvjxn
  text: 目标：第 {value} 秒 SIGKILL
goalTraffic:
  source: u6485l
  linted: lvjks9
  text: 目标：从此处接收流量
