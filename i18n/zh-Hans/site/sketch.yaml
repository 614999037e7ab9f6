more:
  source: yn45yc
  linted: 7w9w28
  text: 另有 {count} 个
seconds:
  source: lh74v2
  linted: u3p1j2
  text: '{seconds} 秒'
minutes:
  source: 6ypkis
  linted: pntatn
  text: '{minutes} 分'
millis:
  source: zlt1fq
  linted: l56w22
  text: '{millis} 毫秒'
perSecond:
  source: 0ktxrp
  linted: 341w75
  text: '{rate}/秒'
spokenName:
  source: 2qyoej
  linted: vqx9wg
  text: '{name}。'
spokenState:
  source: srwbro
  linted: ofcvkh
  text: '{name}：{state}。'
spokenFault:
  source: wxp7ee
  linted: ocfzjp
  text: '{name}不符合要求：{state}。'
notReached:
  source: 7lsvnk
  linted: rwe3zn
  text: 无法访问
noAddress:
  source: djvymt
  linted: u5v7o5
  text: 没有外部地址
newFlow:
  source: ghttby
  linted: n00dmp
  text: 新的流
misrouted:
  source: 0uz5gh
  linted: tt09yd
  text: 去向不对
conntrackEntry:
  source: q360h9
  linted: tg8jdp
  text: conntrack 条目
dnatRule:
  source: 546n7q
  linted: 8mfig3
  text: DNAT 规则
client:
  source: 086xb1
  linted: 80lgm2
  text: 客户端
nodePort:
  source: xc4jei
  linted: vi16mi
  text: 节点端口
keepsSource:
  source: yudbxu
  linted: n8n4w2
  text: 保留源地址
sendsAs:
  source: he98jo
  linted: e22wb2
  text: 源地址改为 {address}
bypassed:
  source: 67plg6
  linted: s5drf1
  text: 不经过
detour:
  source: 429i8o
  linted: uicogm
  text: 绕路
admitsPods:
  source: c5tag0
  linted: rrlqi1
  text: 放行了 Pod
opensOtherPorts:
  source: 2hlttm
  linted: rjh8ei
  text: 多开了端口
drops:
  source: agoxb9
  linted: ezkxo2
  text: 丢弃 {address}
sees:
  source: 4pnsig
  linted: uxcltk
  text: 看到 {address}
albWithoutAddress:
  source: u5ocq8
  linted: wnhn41
  text: ALB：没有地址
albRules:
  source: dk3hgf
  linted: r30dyg
  text: ALB：按顺序匹配
targetsOfType:
  source: rycktq
  linted: vispdj
  text: '{type} 目标'
anyHostRule:
  source: 7n6pmk
  linted: ge3ake
  exempt: true
  text: '{priority}. 任意主机'
onlyPath:
  source: wsrin5
  linted: d4uinn
  text: 仅 {path}
noNodePort:
  source: 6cy7hd
  linted: c6ilag
  text: 没有节点端口
visits:
  source: l76v1a
  linted: 11lkqs
  text: 访问
orders:
  source: z1kb3i
  linted: km9pri
  text: 订单
receipts:
  source: 9r3ccq
  linted: grzusm
  text: 收据
reports:
  source: gl181f
  linted: v5xxzv
  text: 报表
ordersFailed:
  source: r9d26q
  linted: 4npf6z
  text: '{total} 个中 {failed} 个失败'
waitsSeconds:
  source: 6sdbv2
  linted: g21sh8
  text: 有一张等了 {seconds} 秒
noReportFor:
  source: 0d33el
  linted: 5y9lik
  text: '{seconds} 秒没有报表'
mostMemory:
  source: lu9m86
  linted: srmeaz
  text: 内存
growsTo:
  source: zktri6
  linted: m4pk3v
  text: 有容器增长到 {amount}
earlierLost:
  source: gc76wi
  linted: gd6753
  text: 之前的 {count} 个订单不见了
passwordChanges:
  source: 9vqkum
  linted: kdw8sn
  text: 新密码
password:
  source: 0jz0qk
  linted: ezkxiy
  text: 密码
inApi:
  source: m7y411
  linted: irchnu
  text: api 中的
oldPassword:
  source: 6dbk2r
  linted: oww3f5
  text: 旧密码
newPassword:
  source: o8hxgo
  linted: si1xzw
  text: 新密码
variableStays:
  source: 01fihp
  linted: ivh8bo
  text: 环境变量一直保持启动时的值
noClaim:
  source: 3ljx0b
  linted: 7vh4jy
  text: 启动后是空的：没有 PVC
claimElsewhere:
  source: jyr9y1
  linted: lhulbm
  text: 启动后是空的：PVC 挂载在 {path}，数据却不在那里
separateDatabases:
  source: i3ydua
  linted: zcikcz
  text: '{count} 个数据库，各有各的订单'
notNightly:
  source: cixo8t
  linted: 10pmiq
  text: 并非每晚都运行
neverRuns:
  source: ah93e4
  linted: rj9fe7
  text: '{version} 版本从未运行'
autoscalerLacksRequest:
  source: v601dv
  linted: zo3szc
  text: HPA 找不到 CPU 请求
autoscalerAtMost:
  source: vz6gbp
  linted: kwksrk
  text: 'HPA 止步于 maxReplicas: {count}'
allEvicted:
  source: xnsjjx
  linted: h24hjj
  text: 新 Pod 还不能服务，旧的已全部被驱逐
noPagingRule:
  source: brtfw3
  linted: mff0d4
  text: '没有带 severity: page 的有效规则'
noSeries:
  source: b1106k
  linted: jjiu2u
  text: 查询找不到任何时间序列
every:
  source: 5j9hwv
  linted: hrn1pm
  text: 每 {interval}
oldCommit:
  source: 4l3jr0
  linted: spb9az
  text: 旧提交
newCommit:
  source: 3pdix5
  linted: mvktkm
  text: 新提交
notFetched:
  source: 3f0tdb
  linted: ud0q0z
  text: '{seconds} 秒后仍未拉取该提交'
notAppliedAfter:
  source: smx2r9
  linted: ghsr0h
  text: '{seconds} 秒后仍未应用该提交'
noPod:
  source: eycted
  linted: a45lcg
  text: 没有 Pod
ready:
  source: 410jfy
  linted: q6iu99
  text: 就绪
notReady:
  source: spivni
  linted: ticbog
  text: 未就绪
starting:
  source: nhhg6o
  linted: 6wptx0
  text: 启动中
running:
  source: f5d2hi
  linted: dmhzy9
  text: 运行中
notRunning:
  source: 6wfy83
  linted: 9sfh1c
  text: 未运行
waiting:
  source: lmcya5
  linted: eqvaqz
  text: 等待中
missing:
  source: nk2pwm
  linted: m8iizn
  text: 不存在
none:
  source: pjqgcf
  linted: ba03oe
  text: 无
notApplied:
  source: 3td0vm
  linted: 6f0302
  text: 尚未提交
requests:
  source: cf1mxj
  linted: g7htiq
  text: 请求
pods:
  source: gs85zb
  linted: 0e1nnd
  text: Pod
container:
  source: cm7wpl
  linted: 5k517t
  text: 容器
port:
  source: wkyeao
  linted: i2x9pr
  text: 端口 {port}
unreadyPod:
  source: b9ni67
  linted: a1yh36
  text: Pod 未就绪
nothingListens:
  source: w011f4
  linted: t8is4x
  text: 无人监听
listens:
  source: 6v421y
  linted: icd3ek
  text: 正在监听
portInUse:
  source: bbnjrp
  linted: bodhpw
  text: 崩溃：端口 {port} 已被占用
probeOf:
  source: hdx7m5
  linted: lzwdn5
  text: '{name} 的探针'
testsOther:
  source: l7pfw3
  linted: k5jaqv
  text: 探测的却是 {name}
hasSecret:
  source: bpg2yu
  linted: mxcmcz
  text: 含有机密
hasNoSecret:
  source: stuunx
  linted: gowydm
  text: 不含机密
notSet:
  source: j1xogx
  linted: prm8my
  text: 未设置
writtenIn:
  source: 6nw9gd
  linted: r0rvig
  text: 写在文件里
defaultPage:
  source: p0h0g4
  linted: ge23po
  text: 默认页面
otherSource:
  source: fc10py
  linted: llr02q
  text: 其他来源
servedDirectory:
  source: 9iv8fm
  linted: yxrlm5
  text: 服务进程读取这里
notServed:
  source: tyoxaw
  linted: qrirmh
  text: 已挂载，但不对外提供
frozenCopy:
  source: t0hlxs
  linted: 0wjoy4
  text: subPath：收不到修改
noResponse:
  source: mlbwov
  linted: 5fulu2
  text: 没有响应
user:
  source: uzkzpb
  linted: folelr
  text: 用户
escalation:
  source: uq7txe
  linted: 3v3hul
  text: 提权
capabilities:
  source: cxsbed
  linted: 8mymav
  text: Capabilities
syscalls:
  source: 2ch341
  linted: mczm4c
  text: 系统调用
rootFiles:
  source: nrzbsd
  linted: 9ykdug
  text: 根文件系统
token:
  source: wekwuc
  linted: zerwuc
  text: API 令牌
nodeFiles:
  source: u5qr7s
  linted: s79m5l
  text: 节点的其他文件
nodeWrites:
  source: kl4e77
  linted: 2bn5r1
  text: 节点目录的挂载
nodeProcesses:
  source: 4ojgu0
  linted: 92yu57
  text: 节点的进程
devices:
  source: 762go5
  linted: vz5e5q
  text: 节点的设备
nodeNetwork:
  source: gnni53
  linted: qha615
  text: 节点的网络
outgoing:
  source: sh032q
  linted: s5kmmr
  text: 出站连接
allowed:
  source: drvlqb
  linted: 7o7fh6
  text: 允许
blocked:
  source: 0vq8zd
  linted: ttlfou
  text: 已阻止
mounted:
  source: op9yrc
  linted: 489hr6
  text: 已挂载
writable:
  source: xzsr6z
  linted: 4x1ggn
  text: 可写
readOnly:
  source: nbe2tc
  linted: 4jen9a
  text: 只读
neverRoot:
  source: dcibfs
  linted: nqbwm4
  text: 不会是 root
mayBeRoot:
  source: 6os6ry
  linted: bj141y
  text: 可能是 root
insteadOf:
  source: 6ognlr
  linted: hfuh67
  text: 是 {found}，而非 {wanted}
stillHas:
  source: zl50kp
  linted: qnkedl
  text: 仍有 {count} 项
needed:
  source: mgs61o
  linted: w0uzd6
  text: 必须可用
works:
  source: 350lb7
  linted: maxuyq
  text: 正常
fails:
  source: 9modp1
  linted: ukwkz2
  text: 失败
startup:
  source: xpf60f
  linted: alb2j7
  text: 启动探针
liveness:
  source: sbxr1v
  linted: yl0y46
  text: 存活探针
readiness:
  source: ojhbgp
  linted: aobolk
  text: 就绪探针
probeBudget:
  source: 5d1xgr
  linted: g2mmh6
  text: '{count} 次 × {seconds} 秒'
backOff:
  source: cx7zpn
  linted: rii215
  text: 退避
itsNode:
  source: joica9
  linted: wrjlsj
  text: 所在节点
spareNode:
  source: xxq8b4
  linted: ltoo4i
  text: 另一个节点
nodeController:
  source: r4abnk
  linted: r45s6k
  text: 节点控制器
awaitsHeartbeats:
  source: ji8baa
  linted: c1pan9
  text: 等待心跳
itsTaint:
  source: immlr8
  linted: trduod
  text: 节点的污点
toleratesTaint:
  source: 966whd
  linted: x8pfhm
  text: 容忍污点
podEvicted:
  source: n1gjd6
  linted: ydizg3
  text: 被驱逐
evictedNeedlessly:
  source: gd8pux
  linted: iyhks8
  text: 被驱逐，节点却恢复了
replacementReady:
  source: 8s9ab0
  linted: x16ctq
  text: '{seconds} 秒后就绪'
noProbe:
  source: zekawr
  linted: tz9v76
  text: 没有探针
withProbe:
  source: 54o6nm
  linted: 1ini2l
  text: 有探针
paused:
  source: aoip2p
  linted: gwvon2
  text: 暂停
initialDelay:
  source: tsnbdv
  linted: ojk6ta
  text: 初始延迟 {seconds} 秒
hung:
  source: o2801y
  linted: r6yz89
  text: 卡死
killedEarly:
  source: fy1z86
  linted: nx2d0x
  text: '{seconds} 秒后被杀死，但启动需要 {needs} 秒'
killedAfter:
  source: yqtgva
  linted: cvfm4t
  text: '{seconds} 秒后被杀死'
stillHung:
  source: ms1vij
  linted: fbxzfq
  text: '{limit} 秒后仍然卡死'
restartedLate:
  source: 95j2n1
  linted: he94i6
  text: '{seconds} 秒后才重启，超过 {limit} 秒'
readyLate:
  source: 07myl7
  linted: 0tvoez
  text: '{limit} 秒内未就绪'
stillReady:
  source: 9hk1kl
  linted: 64kqen
  text: 故障 {limit} 秒后仍然就绪
up:
  source: envzwp
  linted: deemt1
  text: 正常
down:
  source: r5rhlk
  linted: dqh4fw
  text: 故障
errorsEnd:
  source: 7ch2e7
  linted: jn5q6r
  text: '{seconds} 秒后不再出错'
errorsGoOn:
  source: xbdwzh
  linted: j3tlji
  text: 错误又持续了 {seconds} 秒
dashboards:
  source: wmw1y1
  linted: j0gl4p
  text: 仪表盘
noData:
  source: 3lklvc
  linted: 32kaxn
  text: 无数据
backAfter:
  source: 94n75f
  linted: mik9b7
  text: '{seconds} 秒后恢复'
notBack:
  source: bkwdje
  linted: xdke4i
  text: '{limit} 秒内未恢复'
writeAheadLog:
  source: twjblg
  linted: vt2nza
  text: 预写日志
replayed:
  source: cnhkfy
  linted: a6amjx
  text: 每次启动都要读
notMounted:
  source: qkchfi
  linted: h48n2u
  text: 未挂载
cpuLimit:
  source: 1ajan8
  linted: kypedr
  text: CPU 限制 {cpu}
noCpuLimit:
  source: skm2ly
  linted: 6x7cfw
  text: 没有 CPU 限制
afterSigterm:
  source: ys7moo
  linted: 3tilyd
  text: SIGTERM 之后
noSignal:
  source: 7gr0mz
  linted: 13t9v5
  text: 收不到 SIGTERM
keepsServing:
  source: ddg96i
  linted: scsznz
  text: 继续服务
finishesWork:
  source: jzmu59
  linted: cvvm23
  text: 收尾
workLost:
  source: trp86t
  linted: gj2x81
  text: 没能完成工作
sigkillAfter:
  source: igi19x
  linted: cwilrg
  text: '{seconds} 秒后 SIGKILL，退出码 {code}'
exitsAfter:
  source: lmlw6v
  linted: w7btc3
  text: '{seconds} 秒后退出，退出码 {code}'
deleted:
  source: 56bagg
  linted: 1oe043
  text: 删除
limitSeconds:
  source: h8hicq
  linted: 515pax
  text: 上限 {limit} 秒
limitMinutes:
  source: uc03r5
  linted: 90d5ju
  text: 上限 {limit} 分钟
oldDeleted:
  source: 01cnjd
  linted: 8gj4gi
  text: 删除旧 Pod
oldPod:
  source: lescpa
  linted: af0cgq
  text: 旧 Pod
newPod:
  source: fgkhio
  linted: 4evbb2
  text: 新 Pod
getsRequests:
  source: fsecp0
  linted: 1b3mti
  text: 接收请求
stillConnected:
  source: 29updz
  linted: ytiilk
  text: 连接仍在
routedAfterExit:
  source: 7keggt
  linted: knvqfa
  text: 退出后 {seconds} 秒仍收到请求
routedBeforeStart:
  source: z70rhx
  linted: 9wc0il
  text: 监听前 {seconds} 秒就收到请求
noneLost:
  source: 6u4ira
  linted: j4rv3k
  text: 没有丢失
lostCount:
  source: awlgqt
  linted: wtqjwu
  text: 丢失 {count} 个
endpoints:
  source: 4o2pho
  linted: 0tuckj
  text: 端点
atLeast:
  source: fzi7oj
  linted: 2amu2f
  text: 至少 {count} 个
atMost:
  source: adt6y1
  linted: pv9btd
  text: 最多 {count} 个
onlyReady:
  source: 4g71sk
  linted: s58raa
  text: 只有 {count} 个就绪
runNumber:
  source: zzzz08
  linted: zstxxm
  text: 第 {number} 次
twoAtOnce:
  source: id9ba0
  linted: nvd7c7
  text: 两个同时运行
failedAfter:
  source: fhv26c
  linted: b0i87v
  text: '{seconds} 秒后失败'
replacedAfter:
  source: av8xi1
  linted: gs4g4o
  text: '{seconds} 秒后被删除，没有完成'
ifOneHangs:
  source: i8ui4i
  linted: bhy5hd
  text: 如果卡死
notStopped:
  source: 2iop95
  linted: 0dgbcc
  text: '{limit} 秒后 Job 仍未失败'
stoppedAfter:
  source: 75i0qj
  linted: fyzhoi
  text: '{seconds} 秒后停止'
init:
  source: hvgcc6
  linted: xpiid2
  text: Init 容器
app:
  source: 0dhori
  linted: g6z1ab
  text: 主容器
sidecar:
  source: j047uw
  linted: vr6owz
  text: Sidecar
notAwaited:
  source: o0l9f5
  linted: mt5qdx
  text: 程序不会等它完成
blocksStart:
  source: 0oyld8
  linted: sx38sk
  text: 一直不结束，其他容器无法启动
blocksJob:
  source: e05ft7
  linted: w3tmnj
  text: 一直不结束，Job 无法完成
exitCode:
  source: sjpbn9
  linted: bl4xyl
  text: 退出码 {code}
printsNothing:
  source: 3ey8fw
  linted: q5srr7
  text: 没有输出结果
memoryLimit:
  source: 30vf37
  linted: 16ovga
  text: 内存限制
noRequest:
  source: 03s92c
  linted: n8t42d
  text: 没有 CPU 请求，算不出百分比
shareOfRequest:
  source: 0xd82l
  linted: 1p5emr
  text: '{request} 的 {percent}%'
notRead:
  source: p4dmqv
  linted: 81s20n
  text: HPA 没有读取它
waitingCount:
  source: uldh4t
  linted: 3gofbj
  text: '{count} 个在等待'
otherRange:
  source: qp7rd0
  linted: e2m54g
  text: '{min} 到 {max} 个，而非 {wantedMin} 到 {wantedMax} 个'
otherTarget:
  source: prfly1
  linted: klt5r9
  text: 目标不是 {wanted}%
queueTarget:
  source: ie72e2
  linted: y889g0
  text: 目标 {target}，窗口 {seconds} 秒
range:
  source: 4h136c
  linted: mg2q71
  text: '{min} 到 {max} 个 Pod'
whenIdle:
  source: x46ela
  linted: 344su0
  text: 空闲时
whenBusy:
  source: fvaaob
  linted: nrf8os
  text: 繁忙时
podCount:
  source: 4z5rjo
  linted: hplvbu
  text: '{count} 个 Pod'
otherCount:
  source: j229em
  linted: brw8es
  text: '{count} 个就绪，而非 {wanted} 个'
appliedAgain:
  source: lurtds
  linted: gbfc5d
  text: 每次发布都会提交
leavesCount:
  source: h57nr7
  linted: 8ht9qz
  text: 未设置 replicas
resetsCount:
  source: dfx7as
  linted: 2tgm1j
  text: '设置了 replicas: {count}'
doesNotGrow:
  source: qmf65p
  linted: 3bo6fe
  text: 不会扩容
leavesCpu:
  source: 7eeyvt
  linted: h2opdb
  text: 不改变 CPU
replicas:
  source: y49qzu
  linted: wjvrbn
  text: 副本
growsForNothing:
  source: 9kh2jz
  linted: 67qc3x
  text: 工作量没变，却有 {count} 个 Pod
stillRunning:
  source: jjw7pq
  linted: nljuac
  text: 仍有 {count} 个在运行
cpuRequest:
  source: 98bgg4
  linted: kptbl4
  text: CPU 请求
ofNewestPod:
  source: wy2jmf
  linted: r31hq5
  text: 最新的 Pod
queue:
  source: vhfrm1
  linted: 7qqovg
  text: 队列
queueTooLong:
  source: hsn8y7
  linted: 0db039
  text: '{count} 个在等待，超过 {limit} 个'
desired:
  source: c2rbwf
  linted: cx78pe
  text: 期望：{count}
hasEnded:
  source: p4h4y2
  linted: hzwqgq
  text: 已结束
notCorrected:
  source: vwqnvd
  linted: 1nxrzq
  text: '{seconds} 秒未纠正'
changedNeedlessly:
  source: ek5s5t
  linted: 1x22um
  text: 改了它，但原因不在这里
waitsFor:
  source: cp265w
  linted: zg4dso
  text: 等待 {names}
seriesCount:
  source: cwrpf7
  linted: izzkow
  text: '{count} 条序列，而非一条'
day:
  source: 4615ax
  linted: owz87a
  text: 第 {number} 天
outage:
  source: on0igy
  linted: xrd02f
  text: 故障
alert:
  source: wab9rx
  linted: q9gy30
  text: 告警
yourRule:
  source: kybd83
  linted: l7m6x6
  text: 你的规则
threshold:
  source: bo2u6a
  linted: ga2x6v
  text: 阈值 {symbol} {value}
falsePage:
  source: 0vsdc0
  linted: 6az7mb
  text: 没有故障却告警
stillFiring:
  source: zph0j5
  linted: tk1crg
  text: 故障结束很久仍在告警
noPage:
  source: 3y3vu1
  linted: uao2f2
  text: 故障期间没有告警
pagesAfter:
  source: lmd6p0
  linted: uccqmi
  text: '{minutes} 分钟后告警'
imageNamed:
  source: 7gqngc
  linted: ifpdcu
  text: '{name} 的镜像层'
contains:
  source: dmm8j2
  linted: e7mt3y
  text: 含有 {names}
private:
  source: uajk71
  linted: 95cgei
  text: 不能进入镜像
buildFails:
  source: 5dxfas
  linted: 5fjmc3
  text: 构建失败
noVersion:
  source: 9735sk
  linted: 07g2hz
  text: 没有固定版本号
baseImage:
  source: 1db0wf
  linted: 9k5fkg
  text: 基础镜像
page:
  source: 38pk71
  linted: 1lhozv
  text: 页面
buildCache:
  source: groz2g
  linted: ytm187
  text: 构建缓存
image:
  source: z4ccyv
  linted: 9nhnj4
  text: 镜像
notBuilt:
  source: pip1vf
  linted: 7nq7xs
  text: 未构建
notPushed:
  source: yq314a
  linted: zurx6h
  text: 未推送
lacksFile:
  source: qpmhwo
  linted: jmwo2q
  text: 没有 {name}
fileAt:
  source: b4xxa9
  linted: 5ceaqo
  text: 页面在 {path}
asksFor:
  source: 7xzsid
  linted: hrlyhd
  text: 要拉取 {image}
laptop:
  source: xu3r98
  linted: c4behh
  text: 你的电脑
registry:
  source: 2l03sp
  linted: y0nl42
  text: 镜像仓库
cluster:
  source: sbxag3
  linted: 54pn4j
  text: 集群
difference:
  source: dbct1g
  linted: me7il7
  text: 差异
noDifference:
  source: pjqgcf
  linted: ba03oe
  text: 无
drift:
  source: g9dn7f
  linted: e9zyoh
  text: 漂移
suspended:
  source: f8wjsp
  linted: 0eiyi7
  text: 已挂起
fluxSuspended:
  source: 43ipw1
  linted: u9ye2v
  text: Flux 不会部署任何内容
fluxFails:
  source: n4tfrs
  linted: rvxm9z
  text: Flux 无法部署这次提交
overwritten:
  source: l81f1q
  linted: 0rb6r4
  text: 被覆盖
stillValue:
  source: mnoxeq
  linted: 0poy8o
  text: 仍是 {value}
forbiddenValue:
  source: ghxc0p
  linted: 4by8yp
  text: 集群中出现了 {value}
onlyInCluster:
  source: b9nlao
  linted: bjkbvp
  text: 只在集群中
setInGit:
  source: pjjk2a
  linted: aot452
  text: Git 设置了这个字段
original:
  source: mj0vb7
  linted: gstzed
  text: 原来的
recreated:
  source: bg5pbj
  linted: iyapd9
  text: 新建的
runsAgain:
  source: tw5spb
  linted: 3tc0qn
  text: 又运行了一次
wasDeleted:
  source: 3dggn0
  linted: q73gex
  text: 被删除过
anyNewPod:
  source: 685aex
  linted: zyg3q2
  text: 新建的 Pod
olderThanAccount:
  source: 4e75u3
  linted: og1ws4
  text: 太旧：没有 Secret
noCredentials:
  source: cj5iwp
  linted: yf0jgj
  text: 没有 Secret
listsSecret:
  source: 0swppc
  linted: 1n1e9q
  text: 列出了 {name}
listsNoSecret:
  source: p8acfx
  linted: tviw8h
  text: 没有列出 Secret
inNamespace:
  source: 7cpnzd
  linted: iz5ijg
  text: 在命名空间 {namespace} 中
otherRegistry:
  source: q283yv
  linted: pjbo2s
  text: 属于其他仓库
tagCanMove:
  source: gndja9
  linted: kq9bdy
  text: 标签可以被改指
pinned:
  source: 2itwqe
  linted: y12z8s
  text: 已按摘要固定
noTag:
  source: 62rxw8
  linted: gxsm4y
  text: 已失去标签
buildNumber:
  source: j14rib
  linted: hv04c2
  text: 构建 {number}
volume:
  source: 9ccf1c
  linted: hat8ir
  text: 卷
noSuchFile:
  source: 1ysx8d
  linted: nxxshf
  text: 文件不存在
oldVolume:
  source: teh1gc
  linted: ego7uy
  text: 原有数据
newVolume:
  source: hq1xjc
  linted: c79y60
  text: 新的空卷
wasOf:
  source: cq9gyh
  linted: f9wdo6
  text: '{name} 的数据'
stillReserved:
  source: 3sy70d
  linted: nit70t
  text: '{phase}：仍留给旧 PVC'
phaseAndFormer:
  source: bbycnx
  linted: izzml6
  text: '{phase}，原属 {name}'
terminating:
  source: lxj9r8
  linted: qqwr30
  text: Namespace {name}：Terminating
heldByFinalizer:
  source: gcokb4
  linted: xel6xh
  text: 被 finalizer 卡住
kubeletStopped:
  source: k6wo9k
  linted: sbhlhf
  text: '{name} kubelet 停'
nodeDeleted:
  source: iflw7h
  linted: lgvolj
  text: '{name} 已删除'
stillRuns:
  source: p2xpy2
  linted: rdtrc6
  text: 仍在运行
endedLate:
  source: 4ez8r6
  linted: puyfo6
  text: 结束得太晚
oneWriter:
  source: mcksjg
  linted: 8ux26m
  text: 一个写入者
twoWriters:
  source: zyt0gg
  linted: dej4yu
  text: 两个写入者
hadTwoWriters:
  source: sf5ish
  linted: 1b4lxy
  text: 曾有两个写入者
podsAndLabels:
  source: p4n3ze
  linted: imn2je
  text: Pod 及其标签
noLabels:
  source: g21cid
  linted: veylqk
  text: 没有标签
ownsOtherCount:
  source: w5xjxb
  linted: klt6qr
  text: 拥有 {count} 个，应为 {wanted} 个
unknownProcess:
  source: gvh0vq
  linted: fgosgk
  text: 这里在运行什么？
newName:
  source: mcilpv
  linted: x55zpl
  text: '{name}（新）'
whichPod:
  source: agbnwk
  linted: v3wvsy
  text: 在哪个 Pod 中？
podIsOwned:
  source: lysuo6
  linted: mo1p67
  text: 所在 Pod 仍有属主
podIsServed:
  source: 4rbe4g
  linted: qe08in
  text: 所在 Pod 仍有流量
podIsIsolated:
  source: jelgxw
  linted: 25fl3h
  text: 所在 Pod 已隔离
stillThere:
  source: 93fnc7
  linted: liu8a9
  text: 还在
lost:
  source: wg1ddq
  linted: i3iuyz
  text: 丢失
written:
  source: slsnls
  linted: zepk0x
  text: 已写入
endsWithPod:
  source: 17ccgf
  linted: ytkp6j
  text: 随 Pod 删除
startsEmpty:
  source: iabr27
  linted: o687b1
  text: 一开始是空的
thisPod:
  source: v2mv4c
  linted: k2p5kq
  text: 当前 Pod
thenDeleted:
  source: qkalyo
  linted: s97yrm
  text: 随后被删除
itsReplacement:
  source: 5ne0vj
  linted: k4ssq0
  text: 替代的 Pod
noSuchClass:
  source: 8xu6m4
  linted: 64nte3
  text: 没有存储类 {name}
needsNode:
  source: hal3br
  linted: prnvlg
  text: 需要 {node}
onNode:
  source: 18ywsm
  linted: yj344t
  text: 在 {node} 上
enlarge:
  source: pkr6he
  linted: za7svg
  text: 扩容
deleteClaim:
  source: dcuczs
  linted: lyhd9q
  text: 删除 PVC
refused:
  source: r2spl7
  linted: bwjb94
  text: 被拒绝
dataKept:
  source: t6bc7v
  linted: kp3qmm
  text: 数据保留
dataDestroyed:
  source: qucij6
  linted: l1c1tw
  text: 数据被销毁
noDriver:
  source: n3t051
  linted: nf1ops
  text: 没有驱动 {name}
deleteNamed:
  source: '023927'
  linted: eik3ir
  text: 删除 {name}
releaseNamed:
  source: s1qbt5
  linted: 53a69e
  text: 发布 {name}
destroys:
  source: jtfwdn
  linted: olkdzr
  text: 会毁掉 {name}
admission:
  source: 09c68o
  linted: xqn0lz
  text: 准入控制
noPolicy:
  source: mqwywj
  linted: 9vxj7d
  text: 没有策略
noBinding:
  source: it8e8m
  linted: 2skl01
  text: '{name}：未绑定'
onlyActions:
  source: kh4eym
  linted: nc6ve9
  text: 只有 {actions}，没有 Deny
notLoaded:
  source: 4hpl69
  linted: fnqppq
  text: 不在配置中
leakedInUse:
  source: jw2ixf
  linted: at1zx8
  text: 已泄露，仍能解密
writesPlain:
  source: bmbpjq
  linted: gyzq97
  text: 排在最前，会写入明文
writesAndReads:
  source: o99elq
  linted: r565nq
  text: 用于写入和读取
onlyReads:
  source: t969vr
  linted: 0r9osj
  text: 只用于读取
plainText:
  source: wtmhzj
  linted: l73dc5
  text: 明文
cannotBeRead:
  source: 2yw4yn
  linted: ysezj4
  text: 无法读取
unreadable:
  source: pql1l9
  linted: guh3w8
  text: 无法读取：需要 {key}
lockedWith:
  source: uhrbce
  linted: 6m58zr
  text: 用 {key} 加密
serverKeys:
  source: x5hr7g
  linted: lql9s0
  text: API 服务器的密钥
storedSecrets:
  source: kllj8s
  linted: y3w9cd
  text: etcd 中的 Secret
everything:
  source: 2ysjao
  linted: e3nsko
  text: 其余所有请求
notRecorded:
  source: w995k4
  linted: v858nd
  text: 未记录
recordedWithBody:
  source: 50ftae
  linted: na7w8z
  text: 连同请求体一起记录
recordedNeedlessly:
  source: ce9tlz
  linted: pp2egb
  text: 不该记录却记录了
recordedWithoutBody:
  source: c2ofm1
  linted: xvgo23
  text: 缺少请求体
valueInLog:
  source: 2a7vr4
  linted: 6ppljq
  text: 机密值进了日志
encryption:
  source: c8dnrw
  linted: bl9po9
  text: 静态加密
auditLog:
  source: yftvz6
  linted: 0dwi3y
  text: 审计日志
'on':
  source: jt70h1
  linted: 7y5wtt
  text: 已开启
fileNotMounted:
  source: 3v62ag
  linted: txb1e3
  text: 它的文件没有挂载
serverNow:
  source: 0yls1e
  linted: 5vfej8
  text: 现在的 API 服务器
sitsOut:
  source: n7skbk
  linted: llzl0e
  text: 没有重启
killedHealthy:
  source: 73zmn9
  linted: vssplg
  text: 探针杀死了正常的容器
needsLogin:
  source: 3877bo
  linted: ryj6v0
  text: 需要登录
plannedPod:
  source: uzvnki
  linted: 89fsgt
  text: Pod {name}（尚未提交）
hidesFiles:
  source: kkw4ep
  linted: 16p3lh
  text: 只是隐藏了下层的 {count} 个文件
alwaysPulled:
  source: 8hwxax
  linted: dwsw51
  text: Always：标签指向谁就拉取谁
notMeasured:
  source: 4na7t2
  linted: 70p4xb
  text: 尚未测量
shrinksEarly:
  source: no0nge
  linted: daoi23
  text: 缩容太早
rangeAndTarget:
  source: 4gygu3
  linted: v54xb4
  text: '{min} 到 {max} 个，目标 {percent}%'
setsRequest:
  source: s9xx0o
  linted: w7gfa0
  text: 把请求设为 {cpu}
needsToStart:
  source: uzulce
  linted: mefr0q
  text: 需要 {seconds} 秒
classNamed:
  source: c3s5u0
  linted: px1aj1
  text: 存储类 {name}
bindsEarly:
  source: dge2m6
  linted: da9f3w
  text: Immediate：不考虑 Pod 所在节点
incoming:
  source: 1b3m9h
  linted: d1qcx0
  text: 其他 Pod
kubeadmKnows:
  source: py5zlj
  linted: 0hb2ni
  text: kubeadm
afterNextUpgrade:
  source: 7m3nb3
  linted: e240iv
  text: 下次升级后
firstMatch:
  source: f8nkoh
  linted: nr7ega
  text: 第一条匹配的生效
recorded:
  source: uve70u
  linted: 8fzh83
  text: 已记录
retired:
  source: kle5cz
  linted: fxhpuw
  text: 已泄露，已移除
corrected:
  source: 36yafq
  linted: qlbsdi
  text: 已纠正
hasLog:
  source: 20i4lj
  linted: vn3r5k
  text: 输出了日志
notSidecar:
  source: e1fwi0
  linted: q8yi7q
  text: 不是 Sidecar
takesMost:
  source: 57ceph
  linted: n9tr9z
  text: 占了大部分时间
harmless:
  source: d70stx
  linted: 3x3byg
  text: 无害
trueRate:
  source: e12h6u
  linted: fat39q
  text: 实际 {rate}/秒
survives:
  source: dvp6ie
  linted: vng4by
  text: 被拒绝
restartedAfter:
  source: ovrp32
  linted: 1pgah9
  text: 卡死 {seconds} 秒后重启
whichPort:
  source: t045wz
  linted: h01300
  text: 哪个端口？
shrinksTo:
  source: haquoo
  linted: xstua2
  text: 从 {count} 个降到 {kept} 个
scaledTo:
  source: rlt36p
  linted: 5t8l6z
  text: '{from} → {to} 个 Pod'
writesTo:
  source: cvq8ew
  linted: 8phzq0
  text: '{path} 的挂载'
worksInVolume:
  source: jp41ah
  linted: 9k90r8
  text: 正常：{path} 是卷
keptOut:
  source: lfk88t
  linted: o6tjt5
  text: 未进入镜像
buildStage:
  source: xp6lqk
  linted: 1iyz3q
  text: 构建阶段
discarded:
  source: gg5jx8
  linted: rcge4d
  text: 已丢弃
inDockerfile:
  source: kpucno
  linted: drm02a
  text: 写在 Dockerfile 里
hangUnnoticed:
  source: wfbj35
  linted: lh7pug
  text: 已删除，卡死就不会被发现
wantsPods:
  source: r5050s
  linted: fa0q8w
  text: 需要 {count} 个
peak:
  source: o4rl1q
  linted: l5lrus
  text: 高峰
cutsBack:
  source: 0n59vw
  linted: 86u9zo
  text: Flux 把 {count} 个 Pod 减到 {kept} 个
keepsPods:
  source: d831vp
  linted: v4h2xx
  text: '{count} 个 Pod 都保留'
