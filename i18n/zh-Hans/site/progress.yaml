title:
  source: ljm5ul
  linted: 75vqpl
  text: 学习进度
description:
  source: tntjpl
  linted: b5231h
  text: 关卡地图、你收集到的要点，以及当前浏览器中的全部成绩。
where:
  source: 28eip0
  linted: n9aln0
  text: 你的学习记录只保存在当前浏览器中，不会上传。要备份或换一台设备继续学习，可以将它们导出。导出的文件包含你在这里完成的全部内容，集群和文件也在其中。
safari:
  source: p643qu
  linted: dgk2oi
  text: 浏览器可能会删除存储的数据，例如一周不访问本站，Safari 就会删除。如果要暂停学习较长时间，请先导出进度。
labs:
  source: 9xmftu
  linted: rreofc
  text: 关卡和实验
counted:
  source: u9wfx4
  linted: yq9o8k
  text: 每个关卡、实验和测验各算一项，选做的实验不计入。
solved:
  source: j054q3
  linted: 7reft4
  text: 已完成
started:
  source: xsrubs
  linted: pn74jy
  text: 已开始
untouched:
  source: 54fcrt
  linted: 30ccq3
  text: 未开始
points:
  source: vka2vd
  linted: 9w2rrg
  text: '{points}/{of} 分'
right:
  source: w135n1
  linted: 11m0yk
  text: 测验：答对 {right}/{of} 题
quizOpen:
  source: 97uugz
  linted: tqigoc
  text: 测验还剩 {count} 题
quizMissed:
  source: h9bw7d
  linted: fj5ict
  text: 复习 {count} 道错题
exportAll:
  source: 8g4fzk
  linted: ogzedr
  text: 导出
importFile:
  source: 1ieoww
  linted: k3rrul
  text: 导入文件
imported:
  source: df2eyn
  linted: 72moqb
  text: 已导入。两边都有成绩的，保留了较好的一个。
importFailed:
  source: 4fwbcx
  linted: axweo4
  text: 文件未导入：{why}。现有进度不受影响。
importTooLarge:
  source: bkoy0u
  linted: ypsn6l
  text: 文件超过 {limit} MiB 的上限，没有导入。
keepOffline:
  source: r0bdon
  linted: 84psr9
  text: 离线保存全书
keeping:
  source: 2q1hch
  linted: 47q01x
  text: 正在下载……{percent}%
isKept:
  source: ainw5f
  linted: fde49x
  text: 本书已可离线使用，包括实验和搜索。
notKept:
  source: t18gjr
  linted: makmun
  text: 下载未完成。请检查网络连接后重试，下载会从中断处继续。
clear:
  source: 2khqt6
  linted: 1dym8o
  text: 全部删除
clearSure:
  source: mp2len
  linted: fbiz5l
  text: 要删除当前浏览器中保存的所有学习记录吗？项目及其历史版本、故障演练、模拟试卷和练习场文件也会一并删除。
denied:
  source: ub05f5
  linted: qic4n7
  text: 浏览器禁止本站存储数据，学习进度无法保存。离开前请先导出。
full:
  source: wk8whg
  linted: vur48w
  text: 浏览器的存储空间已满，学习进度无法保存。离开前请先导出。
damaged:
  source: 2lfkzb
  linted: qe3wuu
  text: 部分已保存的进度无法读取。下面显示的是其余部分，损坏的数据也已保留。
exportDamaged:
  source: 283qk3
  linted: znueee
  text: 导出损坏的数据
dropDamaged:
  source: e8lwkk
  linted: 7zwtev
  text: 删除损坏的数据
importedWithConflicts:
  source: vy2e1q
  linted: uqvs6h
  text: 已导入。每个关卡和实验都保留了较好的成绩。
importUnsaved:
  source: zzzor5
  linted: kr0o7w
  text: 浏览器存储已满或被禁用，关闭页面后，部分导入的内容会丢失。请保留这个文件。
paperSkipped:
  source: 8lro5a
  linted: jqpi7w
  text: 当前浏览器中有“{title}”的作答，但无法读取，所以跳过了这份试卷。先重新开始这份试卷，再导入一次。
otherCopies:
  source: c4yo6b
  linted: dejjfa
  text: 导入的文件在以下内容上有不同的记录，所以这些副本被另行保留。
openCopy:
  source: ag4od0
  linted: vt78dj
  text: 使用这份副本
deleteCopy:
  source: jg9k1w
  linted: 1hof14
  text: 删除这份副本
deleteCopySure:
  source: rq82xi
  linted: l91l2i
  text: 要删除“{title}”的这份副本吗？你当前的记录不受影响。
swapped:
  source: aeegn1
  linted: r6nn29
  text: 这份副本已成为你当前的记录。如果它替换了其他记录，那些记录会列在下方。
notSwapped:
  source: ta3h1z
  linted: ugbvtt
  text: 浏览器的存储空间已满或被禁用，所以无法保存这次更改。请在离开前导出你的记录。
playground:
  source: haazua
  linted: 4qt8ap
  text: 练习场
etcdPlayground:
  source: wkdsne
  linted: l6qmjc
  text: 练习场（3 个 etcd 成员）
chapterCluster:
  source: z80u8l
  linted: eqxlby
  text: “{chapter}”一章的集群
reviewDue:
  source: 6c0o8k
  linted: qgnzdk
  text: 复习（{count} 项到期）
close:
  source: qusrpa
  linted: rb2qfg
  text: 关闭
optional:
  source: p5x94c
  linted: r8oi9t
  text: 选做
open:
  source: eokj4m
  linted: h01xzv
  text: 打开本章
backups:
  source: zx1zgr
  linted: xf01x9
  text: 备份与离线使用
importZip:
  source: v40531
  linted: awdpnm
  text: 这是 zip 文件，不是导出的进度。要从下载的项目继续，请打开任一阶段，依次选择“管理文件”和“从 zip 文件导入”。
projectMerged:
  source: 10de65
  linted: 8l8zbt
  text: 项目会沿用最后编辑的那套文件。另一套在历史版本中，可在任一阶段的“管理文件”里找到。
historyThinned:
  source: rrkvlp
  linted: xoux7e
  text: 为节省存储空间，已清理项目中部分自动保留的历史版本。已通过的版本仍然保留。
stageCluster:
  source: a71phd
  linted: tq7nv9
  text: “{title}”的集群，不含项目文件
backToLevel:
  source: nevc68
  linted: vbszzs
  text: 回到：{chapter}，第 {level} 关
partCount:
  source: 1s45px
  linted: aygob3
  text: '{part}：已完成 {done}/{of} 项'
doneOf:
  source: fsqbti
  linted: 1radiu
  text: 已完成 {done}/{of}
otherParts:
  source: knupnj
  linted: erutv0
  text: 其他部分
map:
  source: 7cgzjk
  linted: 1ryk3c
  text: 九个主题的地图
levelsSolved:
  source: xl9p2i
  linted: ub2ifg
  text: 已过 {solved}/{of} 关
invitation:
  source: sf7c56
  linted: sglsgp
  text: 任选一关开始。过关后，它的要点会留在这里。
stopDone:
  source: v6yao1
  linted: 1ohupo
  text: '{name}（已完成）'
labStop:
  source: dkrrjb
  linted: xyae10
  text: 实验：{title}
quizStop:
  source: pvsdqv
  linted: bcca96
  text: 测验
rulesKept:
  source: v5aqrk
  linted: ibyqzq
  text: 已收集 {count} 条要点
rules:
  source: 5ed0kq
  linted: bnvse0
  text: 你的要点
nextRule:
  source: dhnhrb
  linted: sx35bl
  text: 收集下一条要点
print:
  source: m45rzj
  linted: uvmexp
  text: 打印
