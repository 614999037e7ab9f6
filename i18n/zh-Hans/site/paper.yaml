back:
  source: 2e98c4
  linted: b5sfxh
  text: 全部考试
facts:
  source: wa621k
  linted: t8nnb7
  text: 共 {count} 道题，限时 {minutes} 分钟。及格线为 {passPercent}%。
partialFacts:
  source: dndpfc
  linted: xsv2c5
  text: 共 {count} 道题，限时 {minutes} 分钟。正式考试的及格线为 {passPercent}%。
rule.hosts:
  source: yl92de
  linted: 7za0ln
  text: 每道题都有独立的主机和集群。在 `base` 上用 `ssh` 登录，用 `exit` 返回。
rule.tools:
  source: n72wwd
  linted: 46l94x
  text: 主机上有 `kubectl`（可简写为 `k`）、`yq`、`vi` 和 `nano`。用 `sudo -i` 可以切换为 root。
rule.order:
  source: e2xlpc
  linted: o61nwn
  text: 答题顺序不限，想回头再看的题可以先标记。每道题的各个小题单独计分。
rule.help:
  source: s9j8uu
  linted: wqmlek
  text: 交卷前没有提示，也不显示判定结果。你可以查阅 [Kubernetes 文档](https://kubernetes.io/docs/)。
rule.saved:
  source: 93fcuc
  linted: 2c6755
  text: 作答保存在当前浏览器中，试卷关闭期间暂停计时。
start:
  source: qlqark
  linted: 8ddmic
  text: 开始计时
startUntimed:
  source: kqn5j1
  linted: cqh5zg
  text: 不计时，直接开始
welcome:
  source: 8gta10
  linted: fw77qo
  text: 你现在位于 base，这里没有 Kubernetes 工具。用 ssh 登录题目对应的主机，用 exit 返回。
damaged:
  source: zml9w2
  linted: ztwtwl
  text: 无法读取这份试卷已保存的作答：数据已损坏，或来自更新的版本。从头再来之前，请先下载这些数据。
download:
  source: dcslzq
  linted: ba0kuy
  text: 下载已保存的数据
unsaved:
  source: ixmr8x
  linted: 0e2ge4
  text: 浏览器存储已满或被禁用，你的作答无法保存。离开前先下载作答，之后可以在进度页面导入。
elsewhere:
  source: c2l2dt
  linted: y0llyd
  text: 另一个标签页已打开或改动了这份试卷。为避免两边的作答互相覆盖，这里已暂停。
continueHere:
  source: zln901
  linted: cft7uw
  text: 在此标签页继续
connecting:
  source: p1bkx5
  linted: ybqv87
  text: 正在打开终端……
stopped:
  source: l8j6g4
  linted: gbldiy
  text: 模拟器已停止：{why}。你的命令已保存。
restart:
  source: bbl3j9
  linted: uine1q
  text: 重新打开终端
timeLeft:
  source: mrxr0k
  linted: c4bbya
  text: 剩余 {time}
untimed:
  source: zdxojy
  linted: 1cg7bx
  text: 不限时
extend:
  source: verqjx
  linted: 24msmi
  text: +{minutes} 分钟
extendBy:
  source: uqe4yq
  linted: 6amrj2
  text: 延长 {minutes} 分钟
clockOff:
  source: wlojv5
  linted: yycils
  text: 关闭计时
timeUp:
  source: tvik37
  linted: w0sxp3
  text: 时间到
timeUpHelp:
  source: g1bgcf
  linted: aq2woj
  text: 正式考试到这里就结束了。你可以现在评分，也可以继续练习。
finish:
  source: z90qcn
  linted: pi62y1
  text: 交卷
finishNow:
  source: n539ga
  linted: fxgj7t
  text: 交卷并评分
finishSure:
  source: opwc4c
  linted: uz16j7
  text: |-
    要交卷并评分吗？交卷后不能再修改作答。

    未开始的题：{untouched}
    已标记的题：{flagged}
tasks:
  source: 3dqxib
  linted: a585ic
  text: 题目
taskHeading:
  source: rmit1o
  linted: 1fedav
  text: 第 {number} 题：{title}
task:
  source: y7cd6x
  linted: uysp9f
  text: 第 {number} 题
started:
  source: tx6wvr
  linted: v8609y
  text: 已开始。
flagged:
  source: 8sa62d
  linted: 8sd91f
  text: 已标记。
weight:
  source: az664j
  linted: mogfsk
  text: 权重：{weight}%
logIn:
  source: awj4yq
  linted: 2h02js
  text: 登录
onHost:
  source: gvgahd
  linted: sjtyjn
  text: 你已在这台主机上。
onOtherHost:
  source: ptgghg
  linted: jwkhl4
  text: 你还在第 {number} 题的主机上。先用 `exit` 返回 `base`。
previous:
  source: oow9mg
  linted: p6f43f
  text: 上一题
next:
  source: pqq4ll
  linted: t7f93r
  text: 下一题
flag:
  source: kyrnd6
  linted: u45jh4
  text: 标记此题
grading:
  source: 2zbax5
  linted: 6lkjhh
  text: 正在评分……
passed:
  source: 49p5cg
  linted: ay8w09
  text: 你达到了 {passPercent}% 的及格线。
failed:
  source: 39d8od
  linted: b00spy
  text: 你没有达到 {passPercent}% 的及格线。
summary:
  source: oca61b
  linted: dmclo1
  text: 得分：{points}/{maxPoints}，百分比按每道题的权重计算。用时 {time}，限时 {minutes} 分钟。
again:
  source: 1jaeti
  linted: 4m5prk
  text: 重做这份试卷
againSure:
  source: 2r7hzw
  linted: 4maaiz
  text: 要重做这份试卷，并丢弃你的命令和本次成绩吗？
copyPaper:
  source: p4uzt0
  linted: f3ahtb
  text: 复制试卷链接
domains:
  source: jjo0zz
  linted: g3hxdq
  text: 考查领域
domain:
  source: tcdojy
  linted: ertyxr
  text: 考查领域
score:
  source: 6rxboa
  linted: hqa6zj
  text: 成绩
pointsHead:
  source: a382ce
  linted: gz1kz0
  text: 得分
time:
  source: ysgaxl
  linted: 0r50rc
  text: 用时
markHelp:
  source: y815xc
  linted: c60u3c
  text: 每个条形中的竖线是及格线。
readNext:
  source: 9kfecy
  linted: 545kwy
  text: 接下来读什么
forTasks:
  source: ucnhbx
  linted: 0x7tiz
  text: 对应第 {numbers} 题
subTaskPassed:
  source: ic6yoo
  linted: cuol4f
  text: 通过
subTaskFailed:
  source: bytcwo
  linted: qfq8og
  text: 未通过
observed:
  source: 9xiz2h
  linted: mo74tr
  text: 实际：{observed}
brokenRule:
  source: n8ou6a
  linted: 4bgsys
  text: 你违反了本题的规则，整题不得分：{rule}
limit:
  source: jg42k4
  linted: xjpnxz
  text: 评分因达到模拟器的上限而中止：{limit}
notSimulated:
  source: yllg8y
  linted: 6auflc
  text: 你的答案用到了未模拟的功能，所以成绩可能偏低。
yourCommands:
  source: oqail5
  linted: zka9rj
  text: 你的命令
noCommands:
  source: e340ku
  linted: u722a0
  text: 你没有在这台主机上运行命令。
solution:
  source: h8ghqw
  linted: l30pf7
  text: 一种解法
editorOpen:
  source: ew6tx9
  linted: uwu8iu
  text: 还有编辑器没有关闭，其中的修改要关闭后才算数。要放弃这些修改，直接交卷吗？
