showWaits:
  source: gh7yys
  linted: a6xigz
  text: 显示隐藏的 {count} 行
hideWaits:
  source: l8p7r0
  linted: 3vzed4
  text: 隐藏 {count} 行
morePractice:
  source: etjmc1
  linted: sbib1d
  text: 更多练习
finishChapter:
  source: ybvm4p
  linted: bz9sx2
  text: 将本章标为已完成
chapterFinished:
  source: uacyam
  linted: ib1uxu
  text: 已完成
chapterOf:
  source: n7whyh
  linted: qgk2ws
  text: 第 {number} 章 · {part}
needs:
  source: v0kj2l
  linted: 4g5198
  text: 前置章节：
showSourceNotes:
  source: 7ilwgw
  linted: 6rwq8u
  text: 对照课程笔记
sourceNotesAbout:
  source: ddw3vq
  linted: c0azmc
  text: 本书依据五份中文课程笔记编写。开启后可以看到各段内容与笔记的对应关系。没有这些笔记也不影响学习本书。
glossaryTitle:
  source: oftdtx
  linted: db9yzr
  text: 术语表
glossaryDescription:
  source: z96kfj
  linted: z6ujnh
  text: Kubernetes 与网络术语，每条都附有定义和讲解它的章节。
glossaryFilter:
  source: vi851r
  linted: k5vayk
  text: 查找术语
terms:
  source: yifzzm
  linted: 0m8xiy
  text: '{count} 个术语'
shop:
  source: cf8il3
  linted: lm97dp
  text: 经营网店
deepDives:
  source: q1gwgc
  linted: qwf0q2
  text: 深入专题
deepDiveOf:
  source: cqamnl
  linted: vnqoje
  text: 深入专题 · 第 {number} 章 · {part}
minutesToRead:
  source: qodaa7
  linted: dkbvmn
  text: 阅读 {minutes} 分钟
outages:
  source: ab2kow
  linted: heig6f
  text: 真实发生过的故障
revealCause:
  source: svp28a
  linted: nlvzcv
  text: 展开或收起这部分（会透露故障原因）
appendices:
  source: iqycgm
  linted: r50q7h
  text: 更多专题
deepDivePart:
  source: qpv7k4
  linted: ablgyv
  text: 深入专题：{part}
manual:
  source: 3rb73d
  linted: w6ucva
  text: 手册
manualLearners:
  source: 5q99zb
  linted: 0xzp5x
  text: 学员
manualTeachers:
  source: 0lfs73
  linted: h5jd4x
  text: 教师
manualAuthors:
  source: b0oo61
  linted: oosx9i
  text: 实验作者
manualReference:
  source: 92yaiq
  linted: 2eid7z
  text: 参考
contents:
  source: swvdfh
  linted: r0enll
  text: 目录
contentsDescription:
  source: kmk9d6
  linted: qlawvy
  text: 按阅读顺序列出全书各章，附有每章的阅读时间和你的完成情况。
missing:
  source: qdqsvw
  linted: 24vo7o
  text: 这个页面不存在
missingLead:
  source: 2g69n7
  linted: 5pgftd
  text: 可以搜索它的主题，或者到目录中查找。
minutesToPractice:
  source: fnqa6t
  linted: 4cp80v
  text: 动手 {minutes} 分钟
