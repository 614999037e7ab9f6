steps:
  source: rgnsvo
  linted: rsfnfb
  text: 步骤
step:
  source: l88uut
  linted: l8foig
  text: 第 {number} 步，共 {all} 步
stepDone:
  source: 0ez9l8
  linted: rwf6je
  text: 第 {number} 步：已完成
goal:
  source: nvxww7
  linted: 87gc9e
  text: '**目标**：{title}'
resuming:
  source: uq4z7m
  linted: jef1eb
  text: 正在查找你上次的进度……
nextStep:
  source: v6eyb6
  linted: tyjv1v
  text: 下一步
wholeTask:
  source: zxf0da
  linted: 8nwid5
  text: 完整任务
help:
  source: 0m2xvv
  linted: i89tar
  text: 帮助
showHint:
  source: g441es
  linted: 4oah0o
  text: 显示第 {number} 条提示（共 {all} 条）
aboutFailure:
  source: ydkg17
  linted: 0mva1y
  text: 进一步了解这个结果
result:
  source: 7n1tmv
  linted: 8x4iw1
  text: 结果
inviteFiles:
  source: 9ozwzy
  linted: 5s2rr5
  text: 修改文件后点击“**提交配置**”，看看会发生什么。
inviteCommands:
  source: hn2pi5
  linted: hlyfn6
  text: 输入一条命令，看看会发生什么。
inviteLooking:
  source: 61qgkg
  linted: av91yl
  text: 每个**问号**都是你还没查看过的内容。用命令把它查出来，或者点击它获得建议。
trying:
  source: l1eycl
  linted: 5bkse3
  text: 正在尝试……
tryingDays:
  source: 3so2zh
  linted: c6q69t
  text: 正在演练各个故障日……
heldSoFar:
  source: xvgy95
  linted: zvl263
  text: 目前一切正常。正在换用其他时序，共运行 {count} 次……
heldBefore:
  source: m1zb6j
  linted: ru5l55
  text: 前 {count} 次都没问题，但这一次失败了。
inTestRun:
  source: tckl1y
  linted: 8nztxr
  text: 测试运行：
found:
  source: nlojz6
  linted: nzylbe
  text: 发现：
foundEarlier:
  source: euw37i
  linted: 6j4jqi
  text: 此前发现：
stillOpen:
  source: weey91
  linted: r2g0e6
  text: 仍待解决：
closer:
  source: e1xv36
  linted: q585pb
  text: 有进展。
failureBefore:
  source: h8sndg
  linted: z6u2qn
  text: 之前：{failure}
worse:
  source: qe4lon
  linted: fbcqy6
  text: 这是一次倒退。
nowFails:
  source: osgqdy
  linted: dk3jbs
  text: 原本正常的地方现在出了问题。
refused:
  source: mehpf9
  linted: rar584
  text: 这条命令失败了。
harm:
  source: 44so3n
  linted: h4y47g
  text: 这造成了新的问题。
stillBroken:
  source: 8cjcol
  linted: o1et4x
  text: 之前的一处改动仍然有问题。
detour:
  source: ccn30q
  linted: tjzap9
  text: 暂时这样没问题。
cannotJudge:
  source: 0jgadj
  linted: 2gx6c7
  text: 模拟环境无法完整评判这个操作。
earlierGap:
  source: k8wx2q
  linted: jc6tox
  text: '`{command}` 未被完整模拟，可能影响这个结果。'
notYet:
  source: tdxatr
  linted: ub1pmc
  text: 还没完成。
commandFailed:
  source: izsn0v
  linted: kon22l
  text: 这条命令失败了，请阅读错误信息。
ruleBroken:
  source: 7glukj
  linted: mdswcy
  text: 本任务不允许这样做。
putBack:
  source: u1jkux
  linted: fc7tfn
  text: 结束前要恢复你暂停或移走的内容。
followUp:
  source: 4emkx4
  linted: bzgyff
  text: 回答后续问题
solved:
  source: 1d93l0
  linted: e9pstj
  text: 已完成
solvedLead:
  source: q73dxi
  linted: ab5isa
  text: 完成了。
heldAlways:
  source: fgtvlh
  linted: j2evef
  text: 你的答案通过了全部 {count} 次运行。
edited:
  source: b614ib
  linted: anve3x
  text: 点击“**提交配置**”，试试你的修改。
editedForCommand:
  source: 6cch24
  linted: 097uor
  text: 你修改了文件，修改从下一条命令起生效。
applyFirst:
  source: pxd2ji
  linted: 70dqwe
  text: 如果这个对象是在你的文件里定义的，请先点击“**提交配置**”来创建它。
ownCluster:
  source: gsgm0o
  linted: qnjftv
  text: 这是执行该命令之后你的集群。只有文件才算答案，请点击“**提交配置**”来试一试。
couldNotRun:
  source: k9r16a
  linted: 9q5hyu
  text: 无法运行你的答案：{why}。
tryAgain:
  source: yk5vtg
  linted: sjkxkm
  text: 重试
whatNext:
  source: ggx4y4
  linted: vf39d8
  text: 我该看哪里？
undo:
  source: msql51
  linted: lqi6p6
  text: 撤销
undoLine:
  source: 49mt8i
  linted: el3zpl
  text: 撤销 {line}
undone:
  source: 6owvp2
  linted: bijo5m
  text: 已撤销：{line}
reapplied:
  source: 18y2n9
  linted: 1iio21
  text: 这些内容无法在你之前的修改之上提交，所以会先撤销那些修改，然后再次提交。
oldPicture:
  source: 3fqm8g
  linted: 3srtcf
  text: 旧图：来自之前的答案
testRun:
  source: psvjg3
  linted: bbgiql
  text: 测试运行
openTerminal:
  source: 09gpkd
  linted: 1pwfps
  text: 在这次运行中打开终端
notYourCluster:
  source: ubc39w
  linted: tfbsz2
  text: 在另一个集群中
notDrawn:
  source: gk3a7u
  linted: wkmyxw
  text: 测试中未通过的部分没有画在图里。
leftOver:
  source: a8kqq9
  linted: i9rziq
  text: 你的文件已在全新的集群中通过检查。这个集群可能还留有之前尝试的结果。
cannotDraw:
  source: 61u5cr
  linted: vl4qut
  text: 无法绘制图示：{why}
widen:
  source: r2hdpx
  linted: ytbh2o
  text: 加宽图片，查看完整文字
before:
  source: 7akor9
  linted: 9be6fs
  text: 之前
now:
  source: yr393m
  linted: 6ybgog
  text: 现在
watch:
  source: g5utb3
  linted: 9uo37i
  text: 请看图中的变化。
discardAnswers:
  source: abe6rh
  linted: 8t0nfc
  text: 要重新开始并清除你的答案吗？
showTools:
  source: qkzj42
  linted: u77i59
  text: 显示集群工具
hideTools:
  source: joyrg1
  linted: 22wiww
  text: 隐藏集群工具
answer:
  source: 9nra76
  linted: 1tged2
  text: 回答
skip:
  source: 5s3m1a
  linted: 5l6r3e
  text: 跳过
continue:
  source: esc4gk
  linted: bsm6y2
  text: 继续
