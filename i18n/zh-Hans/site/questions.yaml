title:
  source: v8xbr8
  linted: t3ilb1
  text: 面试题
lead:
  source: a9pk17
  linted: n0skxn
  text: 每道题先自己讲一遍，再点开对答案，标记哪些会了。不会的会在复习时再出现。
order:
  source: 6or7ic
  linted: j1cyl3
  text: 先是课程中每章末尾的那道题，其余题目按本书所依据的课程笔记排列。
only.common:
  source: t8834j
  linted: q25jq5
  text: 只看高频题
showAll:
  source: j7fmfc
  linted: 6qrce6
  text: 展开全部答案
print:
  source: i1rn8j
  linted: gzkxup
  text: 打印题目和答案
count:
  source: yt8w62
  linted: mts4sd
  text: 显示 {count} 题，共 {all} 题
wrongAnswer:
  source: ovdbqc
  linted: g6s7l8
  text: 错误答案：
disproof:
  source: w3yrw9
  linted: lae1ib
  text: 模拟集群里的结果：
watchRun:
  source: vmercv
  linted: k7p7ra
  text: 跑一遍看看
hideRun:
  source: x87a42
  linted: dyqp5z
  text: 收起运行过程
chapter:
  source: v3xczz
  linted: vtemd4
  text: 阅读：{title}
lab:
  source: 8f2pvc
  linted: 7db66x
  text: 动手试试：{title}
quiz:
  source: od2rpe
  linted: ha4rlv
  text: 做测验
sources:
  source: 8w9ds6
  linted: uorg3t
  text: 依据：
shuffle:
  source: vulnbh
  linted: jih70e
  text: 随机抽题练习
repeatMisses:
  source: vaypy5
  linted: 7g5s52
  text: 重练错题（{count}）
answerAloud:
  source: i6vbn8
  linted: i9j5i8
  text: 像面试时那样，把要点讲出来。
showAnswer:
  source: eqcg3u
  linted: jx1sdz
  text: 显示答案
spaceKey:
  source: p9idmc
  linted: y3kc4e
  text: 空格
again:
  source: tz61od
  linted: y1q83l
  text: 再练
knew:
  source: ref91x
  linted: kn2j0x
  text: 我会
only.subjects:
  source: ry98zs
  linted: igpbka
  text: 只看每章末尾的题
save:
  source: p4h9uo
  linted: nbbce6
  text: 保存为 Markdown
aloudThenShow:
  source: v65v3z
  linted: c3xpp3
  text: 先口头作答，再显示答案
read:
  source: s9cdf0
  linted: 6nlh79
  text: 阅读
tick:
  source: 17dutf
  linted: xsjkzl
  text: 勾选你讲到的要点，其余的会在复习时再问。
saidAll:
  source: 75iwuq
  linted: g7l0mr
  text: 我都讲到了
addMissed:
  source: eonbc9
  linted: blwfo0
  text: 把漏掉的 {count} 个要点加入复习
missed:
  source: tkoxlr
  linted: q6er9e
  text: 复习时会再问这 {count} 个要点。
noneMissed:
  source: kc9qfm
  linted: x2vb8k
  text: 所有要点你都讲到了。
saved:
  source: q4flj6
  linted: wntzve
  text: 已保存
nextSubject:
  source: t0i1dr
  linted: qjlqwc
  text: 下一个主题：{title}
allAnswers:
  source: lprb8i
  linted: stn3vl
  text: 打印或保存全部答案
anyQuestion:
  source: g6c5oa
  linted: nmje3z
  text: 你会如何讲解这几关的内容？
notWon:
  source: xnrv08
  linted: 21rjoe
  text: 尚未通过：
unknownSeries:
  source: 58wd38
  linted: 5unuyd
  text: 链接中的“{selected}”不是闯关系列。
