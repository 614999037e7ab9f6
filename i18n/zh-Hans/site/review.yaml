title:
  source: gvwrkg
  linted: 1wic4r
  text: 复习
description:
  source: wjgdfy
  linted: xmtup1
  text: 做过的测验题和面试题会在你快要忘记时回到这里，故障演练中没找出的原因也一样。
loading:
  source: 2lk3uz
  linted: efh3z2
  text: 加载中……
due:
  source: 6jbkvi
  linted: 84j87b
  text: 待复习题目：{count}
done:
  source: mp3b6s
  linted: h1mo8x
  text: 暂时没有要复习的内容
nextDue:
  source: 46e3zg
  linted: 8yg5ej
  text: 下一道题的复习日期：{date}。
empty:
  source: pcxloh
  linted: f09hy5
  text: 做过章末的测验，或者标记过面试题，题目就会出现在这里。
chapters:
  source: nnkxu5
  linted: 2oeoes
  text: 选择章节
noQuestion:
  source: molsic
  linted: 233yfz
  text: 没有待复习的题目
incidentsDue:
  source: om6tis
  linted: riulzk
  text: 待复习的故障演练：{count}
incidentWhy:
  source: swzoio
  linted: f50gl2
  text: 没找出的原因会在新的故障演练中再次出现，名称会变，应用也可能不同。
startIncident:
  source: 0etgor
  linted: f6x7ov
  text: 开始故障演练
repeat:
  source: y0391a
  linted: ykeiyk
  text: 本轮答错了，再来一次
left:
  source: tmu687
  linted: kqetwz
  text: 还剩 {count} 道题。
anotherRound:
  source: liwro0
  linted: 4j47k3
  text: 再来一轮
cram:
  source: g5d0cg
  linted: a99fhi
  text: 按章节突击
cramWhy:
  source: jc3t5m
  linted: 6mvyo9
  text: 考试或面试前，把整章的测验过一遍。成绩和复习计划都不受影响。
chosen:
  source: stn4ri
  linted: t2hhkq
  text: 已选题数：{count}
startCramming:
  source: o2ks0l
  linted: 2230si
  text: 开始突击
cramming:
  source: 5oiwep
  linted: 2ud2yq
  text: 正在突击 {count} 道题，不影响复习计划。
stopCramming:
  source: 76s2ik
  linted: 5lv90o
  text: 结束突击
crammed:
  source: a6pt6d
  linted: 9g7prm
  text: 这些章节的题你已全部过了一遍。
unknownChapters:
  source: ii79w1
  linted: 8sizar
  text: 链接中的这些章节没有测验：{names}
stillDue:
  source: 63pnv9
  linted: s4gz99
  text: 还有 {count} 道题要答对才算复习完。
toCorrect:
  source: d1f31o
  linted: czni6q
  text: 待订正的错题：{count}
allCorrected:
  source: et5ev3
  linted: p1xm3y
  text: 这个测验的错题都已订正。
toQuiz:
  source: n1e660
  linted: dq4dvj
  text: 返回测验
interview:
  source: xh2nhs
  linted: dc3mea
  text: 练习面试题
known:
  source: ypd7ty
  linted: az91gz
  text: 面试题共 {of} 道，已掌握 {known} 道
toRepeat:
  source: dxz4kz
  linted: 3brwdj
  text: 待重练的面试题：{count}
noMisses:
  source: f5fhfb
  linted: ml713d
  text: 没有标为“再练”的面试题。
allKnown:
  source: mm87gp
  linted: 4hjum6
  text: 这些题你都会了。
toList:
  source: rx8kpb
  linted: pswk62
  text: 返回题目列表
remember:
  source: 0h1m1p
  linted: 8k9tc5
  text: 再记一遍要点
unknownSelection:
  source: 5s8mh4
  linted: 3yztti
  text: 链接指定的面试题范围是“{selection}”，但可选的只有 all、subjects、common 和 missed。
returnsInRound:
  source: uw0ytb
  linted: 4jmdxv
  text: 本轮再问一次
returnsSoon:
  source: ka6gif
  linted: ks2778
  text: 留待复习
returnsIn:
  source: eed0h4
  linted: mdex5b
  text: '{count} 天后复习'
interviewTitle:
  source: kv5ler
  linted: mqx4er
  text: 面试练习
