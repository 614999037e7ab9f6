copies:
  source: hpoght
  linted: mxm8ow
  text: 已存份数
votes:
  source: idxxpa
  linted: ykuv8o
  text: 选票
votesFor:
  source: 9qfxyy
  linted: z4lsr1
  text: '{name} 的得票'
quorum:
  source: fddlu7
  linted: eeaovc
  text: 法定人数
client:
  source: 086xb1
  linted: 80lgm2
  text: 客户端
timedOut:
  source: 3qzm8v
  linted: 9bznh5
  text: 已超时
waits:
  source: jore98
  linted: xdft71
  text: 等待中……
leader:
  source: pcq6hu
  linted: af9zru
  text: 领导者
candidate:
  source: qukyi6
  linted: j12u4h
  text: 候选者
follower:
  source: fat4q2
  linted: oolxfa
  text: 跟随者
'off':
  source: 41fk2g
  linted: p75ldx
  text: 已停止
crashed:
  source: mybam8
  linted: c7jbik
  text: 已崩溃
spare:
  source: g3dvft
  linted: 4rysvy
  text: 备用
removed:
  source: yudgsi
  linted: 4d97fx
  text: 已移除
unstarted:
  source: 0b6b87
  linted: ijsvpd
  text: 未启动
learner:
  source: dsl05u
  linted: ria0z3
  text: 学习者
revision:
  source: 0nd2c8
  linted: dt5q7e
  text: 修订号 {revision}
running:
  source: mixb28
  linted: bfzzwy
  text: '{total} 个中 {count} 个在运行'
without:
  source: 6nf4jx
  linted: v22pzo
  text: 停掉 {name}
left:
  source: u9quru
  linted: 8xdmqj
  text: '{total} 个中剩 {count} 个'
noQuorum:
  source: v366ax
  linted: iuppqj
  text: 不足法定人数
electing:
  source: cyvlus
  linted: flakc1
  text: 尚无领导者
holds:
  source: bkswok
  linted: n8nb5k
  text: '{name} 上 {key} = {value}。'
log:
  source: yr7i42
  linted: ymmemj
  text: 日志：{values}
write:
  source: z3pndf
  linted: wzclu3
  text: 写入
read:
  source: s9cdf0
  linted: qnjmp1
  text: 读取
force:
  source: 5bt1oc
  linted: mgtl3p
  text: 覆盖
noWrites:
  source: e2apdw
  linted: qcm49y
  text: 无法写入
committed:
  source: 6yjhe5
  linted: k4l4wm
  text: 已确认
miscounted:
  source: frvriw
  linted: 45ivuu
  text: 值不对
lostUpdate:
  source: m4j4u5
  linted: t1rk97
  text: 更新丢失
conflict:
  source: 4zghne
  linted: zc4xuk
  text: 冲突
staleRead:
  source: 6jyats
  linted: yzjy1g
  text: 过时的值：{value}
currentRead:
  source: nru8wr
  linted: ikpm5y
  text: 读到：{value}
unknownQuorum:
  source: qrip83
  linted: a36io1
  text: 法定人数：？
goal:
  source: 24f8a2
  linted: 2fohlt
  text: 目标：{wanted}
goalAnyWrite:
  source: 5z5tr2
  linted: e1w41f
  text: 写入
goalWrite:
  source: 6gwm6q
  linted: sfclxc
  text: 写入 {value}
goalAnyRead:
  source: 82y8jf
  linted: fcg700
  text: 读取
goalStaleRead:
  source: r60a13
  linted: a336n0
  text: 读到旧值
goalSubtract:
  source: i4j77k
  linted: d8dko4
  text: 减 1
goalDeposed:
  source: wcdhh0
  linted: x1mlm0
  text: 换掉它
goalElection:
  source: ni7n3g
  linted: vshgyn
  text: 投票
goalStop:
  source: of0vv7
  linted: dsache
  text: 停止
goalCutOff:
  source: 3dml8h
  linted: sfl0hv
  text: 隔离
goalBlackout:
  source: tx7xu9
  linted: cduugb
  text: 断电
goalLostUpdate:
  source: 22ykle
  linted: sl03xm
  text: 写两次，丢一次
goalConflict:
  source: m63gqz
  linted: xsosef
  text: 一次写入被拒绝
goalFewest:
  source: ytj75m
  linted: 226w4l
  text: 一个也不多
leaderIn:
  source: sdr1nc
  linted: 9jg5gr
  text: 领导者，任期 {term}
term:
  source: dnwzen
  linted: 54je0w
  text: 任期 {term}
voteRefused:
  source: f21bqo
  linted: 74rczg
  text: 否
writesPaused:
  source: 8sfv0a
  linted: 15nghq
  text: 写入暂停
viewOf:
  source: wu0gqg
  linted: h8vo8j
  text: '{name} 所见'
logName:
  source: 3xb16c
  linted: veg7jk
  text: 日志
stepRead:
  source: atkl9t
  linted: cjoeyb
  text: 读取 {value}
stepWrite:
  source: 6gwm6q
  linted: sfclxc
  text: 写入 {value}
crash:
  source: 5kcxw4
  linted: 0ms1oi
  text: 让 {name} 崩溃
restart:
  source: 57ert4
  linted: a2qo2z
  text: 重启 {name}
