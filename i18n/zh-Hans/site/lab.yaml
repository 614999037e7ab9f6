solved:
  source: j054q3
  linted: 7reft4
  text: 已完成
points:
  source: 3jyo6b
  linted: wzta8h
  text: 得 {points} 分，满分 {maxPoints} 分
openTerminal:
  source: q53co8
  linted: 5ddhtk
  text: 在终端中打开
start:
  source: sxy57v
  linted: uc5pl4
  text: 开始实验
goOn:
  source: 5a5h6y
  linted: 156d9k
  text: 继续实验
starting:
  source: rmdjhj
  linted: ni50qd
  text: 正在启动集群……
dock:
  source: s58p5s
  linted: 3cuu3v
  text: 实时集群
chapterCluster:
  source: ztis9s
  linted: 8ktia9
  text: 本章的集群
reportMistake:
  source: 6439y5
  linted: mvlkti
  text: 报告错误
openDock:
  source: tq2lg4
  linted: qm3bfb
  text: 显示集群
closeDock:
  source: uw8q40
  linted: 322l01
  text: 隐藏集群
chapters:
  source: miccwh
  linted: z2yea7
  text: 章节
command:
  source: r1kt4j
  linted: 6mlm73
  text: 命令
typeHere:
  source: cgocm2
  linted: ikskc2
  text: 输入命令，例如 kubectl get pods
pasteTooLong:
  source: ejbros
  linted: 3zc2s1
  text: 一次最多只能粘贴 {limit} 个字符，因此没有粘贴任何内容。
expected:
  source: 4oo8vi
  linted: myrfqs
  text: 预期：{what}。
movedTo:
  source: 17olcc
  linted: ueoojo
  text: '{step}：已移到第 {place} 位，共 {of} 位'
terms:
  source: 5drukj
  linted: sx3bll
  text: 术语
simplified:
  source: 90rgz8
  linted: yx3dnj
  text: 这里做了哪些简化
cancel:
  source: e7ap4i
  linted: efm2ba
  text: 取消
up:
  source: cbsyk2
  linted: xgqfit
  text: 上移
down:
  source: jl33m4
  linted: eyxqn6
  text: 下移
choose:
  source: 8akeqj
  linted: xg6trz
  text: 请选择……
runningIt:
  source: jzw1dk
  linted: bhxc8o
  text: 正在集群中运行……
runFailed:
  source: kq127x
  linted: lc9wrf
  text: 运行失败：{why}
runCommands:
  source: cjvsh2
  linted: vo4c1s
  text: 运行
runAgain:
  source: i8phjw
  linted: 6qh879
  text: 再次运行
loading:
  source: 2lk3uz
  linted: efh3z2
  text: 加载中……
unit.s:
  source: sx0cat
  linted: ijif9x
  text: 秒数（如 35）或时长（如 1m30s）
unit.ms:
  source: 67ya80
  linted: y2w6kv
  text: 毫秒数
unit.count:
  source: xr4ahe
  linted: qku69d
  text: 数字
unit.percent:
  source: ogtcbp
  linted: efbet4
  text: 百分比
unit.bytes:
  source: ze2r9n
  linted: i1pjl9
  text: 字节数，例如 128Mi
unit.cpu:
  source: f0x6ob
  linted: jr1un3
  text: CPU 数量，例如 500m 或 0.5
unit.number:
  source: dkzmit
  linted: 6wgaq5
  text: 数字，例如 0.5 或 1/2
kind.calculation:
  source: 95hll4
  linted: j3mrzo
  text: 实验 · 计算
kind.fault injection:
  source: 5lc7oj
  linted: egqo83
  text: 实验 · 故障排查
kind.packet-trace prediction:
  source: nvl3mo
  linted: rzrroy
  text: 实验 · 追踪数据包
kind.kubectl task:
  source: e65ak2
  linted: tbqak5
  text: 实验 · kubectl
kind.ordering:
  source: bisj0n
  linted: r3gesh
  text: 实验 · 工作原理
kind.YAML authoring:
  source: 97wzpq
  linted: njq12v
  text: 实验 · 编写 YAML
kind.code:
  source: ki7ggu
  linted: 0hmgqg
  text: 实验 · 编写代码
minutes:
  source: 0yvj3m
  linted: n5d8ah
  text: '{count} 分钟'
setUpCommands:
  source: 15hdxt
  linted: zl4tfv
  text: 准备命令
setUpFile:
  source: 4halk7
  linted: d1krh7
  text: 文件 {name}
notesQuiz:
  source: pxhzrg
  linted: tbft1n
  text: 关于课程笔记的题目
