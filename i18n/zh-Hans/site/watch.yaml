watch:
  source: 8x5x3c
  linted: t61h7z
  text: 观看演示
watchRow:
  source: i5o8qr
  linted: 9x90hu
  text: 观看此情形
watchThis:
  source: eueczs
  linted: q4zjmj
  text: 观看过程
ownCluster:
  source: 3uaf4i
  linted: ysbr5g
  text: 返回你的集群
title:
  source: q5md0b
  linted: qdnl52
  text: 演示：{lab}
testRun:
  source: vs0xxr
  linted: agp0cq
  text: 测试：{lab}
watchTest:
  source: 48g2lt
  linted: xkf17k
  text: 回放这轮测试
stepInto:
  source: b1zhbr
  linted: 4u8k3t
  text: 进入失败现场
stepIntoToRun:
  source: m6mzrt
  linted: geq4sl
  text: 进入失败现场执行命令
insideRun:
  source: bghwcq
  linted: f77i9g
  text: 这轮测试的现场
backToFailure:
  source: 4rhlq4
  linted: nindhn
  text: 重置到失败时刻
nowInRun:
  source: wcbwjv
  linted: 4nvwhs
  text: 这轮测试已进行 {time}。
nowInDay:
  source: gprdoo
  linted: 8p7hd8
  text: 故障场景“{day}”已进行 {time}。
lastCommand:
  source: dptzzp
  linted: 7mccti
  text: 检查执行的最后一条命令：
isCopy:
  source: imx8qv
  linted: 30pei9
  text: 可以回退，也可以让时间继续。这里的操作不会改变你的文件和你自己的集群。
caveat.repeated:
  source: 6izcn6
  linted: gfrea6
  text: 名称和时间可能与图中不同。
caveat.reduced:
  source: o18n3f
  linted: fd62tg
  text: 其中缺少大部分事件和一些控制器。
caveat.unrecorded:
  source: gnhhrx
  linted: t659mk
  text: 其中不包含检查自己做的测试。
observedAt:
  source: ol14xv
  linted: nkmmj7
  text: 观测时刻：{time}
failedAt:
  source: 4gtmq0
  linted: xc9iso
  text: 检查在 {time} 失败
differs:
  source: purpic
  linted: 3q8bpl
  text: （与你的答案不同）
showMoment:
  source: 8ow63l
  linted: je29no
  text: 查看这一时刻
intoRun:
  source: erlzoy
  linted: 89rwl3
  text: 测试开始后 {time}
failsHere:
  source: 473zr0
  linted: taiarz
  text: 此时检查失败。预期：{expected}。
failsAfter:
  source: 4qebel
  linted: yeqh0j
  text: 此时检查失败，距 {since}的那一步已过 {time}。预期：{expected}。
heldBack:
  source: w7coeh
  linted: tktup2
  text: 这次运行会透露实验的解法。
run:
  source: gb66zc
  linted: z6fn5v
  text: 情形 {number}/{of}
play:
  source: 2f9s86
  linted: r7rn7y
  text: 播放
pause:
  source: 7op0gv
  linted: d8de6v
  text: 暂停
step:
  source: ez5032
  linted: s7q75v
  text: 单步
finish:
  source: o4cb2g
  linted: 79xp0i
  text: 跳到结尾
replay:
  source: n11b1v
  linted: ueulzl
  text: 回放
next:
  source: b32jrm
  linted: wz3l7t
  text: 下一种情形
over:
  source: djema6
  linted: iw18jg
  text: 已结束。
transcript:
  source: n7anaa
  linted: 5kkcg4
  text: 命令、输出与故障
watchAnyway:
  source: xewnta
  linted: i9fbxj
  text: 现在就看
storyOf:
  source: zcn9p4
  linted: 22nxog
  text: 以下是检查项“{check}”的测试过程，时间从测试开始算起。
story:
  source: q256wo
  linted: duoaps
  text: 失败的经过
numberedRun:
  source: 2hjuz9
  linted: bf357n
  text: 第 {number} 次测试运行：{lab}
testRuns:
  source: 2oxnzk
  linted: jfpbg5
  text: 测试运行
chooseRun:
  source: iewb0l
  linted: kf2rvu
  text: 选择一个方格，观看那次运行。
runsPassed:
  source: l780ab
  linted: 1liu8j
  text: '{runs} 次通过'
runsFailed:
  source: wb7na1
  linted: zw34ic
  text: '{runs} 次失败'
runsSkipped:
  source: obxv2g
  linted: tje8hm
  text: 提前停止，{runs} 次未运行
runPassed:
  source: 2hcf1b
  linted: vyh54f
  text: 第 {number} 次运行通过
runFailed:
  source: ef0gxn
  linted: uhdgjy
  text: 第 {number} 次运行失败
runWaiting:
  source: 2lhr99
  linted: bxfxco
  text: 第 {number} 次运行尚未开始
passedHere:
  source: pw6j3c
  linted: bjuycf
  text: 这次运行通过了
sample:
  source: hc36ha
  linted: vg1t1s
  text: 图中只显示一个 Pod 及其部分请求。检查统计的是全部请求。
details:
  source: mfuy7r
  linted: x51svz
  text: 详情
solved:
  source: 1d93l0
  linted: e9pstj
  text: 已完成
showCluster:
  source: tq2lg4
  linted: qm3bfb
  text: 显示集群
showViews:
  source: u028d8
  linted: 5bv7dx
  text: 显示集群和命令
showDrawing:
  source: ewb6xv
  linted: f7rtsy
  text: 显示图示
failedRun:
  source: 2zky0n
  linted: jxmv5b
  text: 检查时的情形
backToWork:
  source: gijq6c
  linted: 805uwp
  text: 返回继续操作
comparing:
  source: o27kt2
  linted: pqc6u9
  text: 正在对比前后变化…
tally.checks:
  source: wc97ux
  linted: 4hyavo
  text: 检查项通过
tally.runs:
  source: ix2tw8
  linted: i9ikkj
  text: 测试运行通过
tally.answers:
  source: q7elk3
  linted: si2a48
  text: 回答正确
playAnyway:
  source: hhxxnh
  linted: vb8psc
  text: 仍然播放
copyAt:
  source: zwiqa8
  linted: n8olx2
  text: 这是失败那轮测试的副本，暂停在 {time}。用 `sleep 5` 让时间前进。
case:
  source: gdnsit
  linted: krsv55
  text: 情形
experiment:
  source: 3ha6ko
  linted: ops8ly
  text: 演示
running:
  source: f16sdw
  linted: bhnnel
  text: 正在运行演示……
