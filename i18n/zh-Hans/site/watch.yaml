insideRun:
  source: bghwcq
  linted: f77i9g
  text: 这轮测试的现场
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
differs:
  source: purpic
  linted: 3q8bpl
  text: （与你的答案不同）
failsHere:
  source: 473zr0
  linted: taiarz
  text: 此时检查失败。预期：{expected}。
failsAfter:
  source: 4qebel
  linted: yeqh0j
  text: 此时检查失败，距 {since}的那一步已过 {time}。预期：{expected}。
heldBack:
  source: 6sm9vs
  linted: vsgma3
  text: 这次运行会透露解法。
transcript:
  source: n7anaa
  linted: 5kkcg4
  text: 命令、输出与故障
storyOf:
  source: zcn9p4
  linted: 22nxog
  text: 以下是检查项“{check}”的测试过程，时间从测试开始算起。
story:
  source: q256wo
  linted: duoaps
  text: 失败的经过
testRuns:
  source: 2oxnzk
  linted: jfpbg5
  text: 测试运行
runsPassed:
  source: l780ab
  linted: 1liu8j
  text: '{runs} 次通过'
runsFailed:
  source: wb7na1
  linted: zw34ic
  text: '{runs} 次失败'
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
sample:
  source: hc36ha
  linted: vg1t1s
  text: 图中只显示一个 Pod 及其部分请求。检查统计的是全部请求。
backToWork:
  source: gijq6c
  linted: 805uwp
  text: 返回继续操作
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
