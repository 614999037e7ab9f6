title:
  source: s6ezi8
  linted: afq2sg
  text: 模拟考试
description:
  source: trrfvx
  linted: 0ce7ua
  text: CKA、CKAD 和覆盖部分考点的 CKS 限时模拟试卷，以及本书的考点地图。
lead:
  source: isioto
  linted: jliz1a
  text: 每份试卷都按考试公布的权重重新抽题。每道题有独立的模拟集群，只要方法有效就能得分。
curriculum:
  source: n0d7xg
  linted: deeob2
  text: CNCF 发布的现行考试大纲
covered:
  source: a0mmjd
  linted: 726mnw
  text: 已覆盖
partly:
  source: jj0as9
  linted: 92gbni
  text: 部分覆盖
missing:
  source: 3l5ucl
  linted: 1ycbe2
  text: 未覆盖
counts:
  source: wsiasb
  linted: jljmym
  text: 已覆盖 {covered} 个考点，部分覆盖 {partly} 个，未覆盖 {missing} 个。
disclaimer:
  source: 0cjs5b
  linted: ywyndo
  text: 题目依据公开的考试大纲编写。本项目与 CNCF、Linux 基金会及其考试均无关联，这里的分数也不能预测你的正式成绩。
paperFacts:
  source: n7w6uv
  linted: wg36t2
  text: '{title}。共 {tasks} 道题，限时 {minutes} 分钟，及格线为 {passPercent}%。'
partialFacts:
  source: h0mwxd
  linted: n0i877
  text: '{title}。试卷只覆盖部分考点，共 {tasks} 道题，限时 {minutes} 分钟。正式考试的及格线为 {passPercent}%。'
partial:
  source: smp349
  linted: ocfrze
  text: 这里的 {exam} 试卷只覆盖部分考点，所以分数不能预测你的考试结果。试卷不使用第三方安全工具，也不包含以下考点：
newPaper:
  source: c7wsat
  linted: 5l9g6p
  text: 生成 {exam} 试卷
drill:
  source: l07vgw
  linted: os9rof
  text: 十分钟专项练习
drillFacts:
  source: au0x43
  linted: 39yti2
  text: 同一考查领域的两道题。
domain:
  source: tcdojy
  linted: ertyxr
  text: 考查领域
newDrill:
  source: 4r3jdy
  linted: vlvkmg
  text: 生成专项练习
attempts:
  source: 78zg5m
  linted: tk9hj7
  text: 你的试卷
unsaved:
  source: 9ca5q2
  linted: 8h9ooq
  text: 浏览器的存储空间已满或被禁用，有一份试卷的作答没有保存。离开前请打开那份试卷，下载你的作答。
unfinished:
  source: e9k2td
  linted: tiyzhl
  text: 进行中
finished:
  source: uacyam
  linted: n5xe8s
  text: 已交卷
delete:
  source: 8f22ne
  linted: m13kdj
  text: 删除
deleteNamed:
  source: m6ey0m
  linted: ck867i
  text: 删除“{title}”
deleteSure:
  source: bvlhx6
  linted: pk9uy4
  text: 要删除这份试卷，连同你的命令和成绩吗？
map:
  source: o9g6iu
  linted: io39tg
  text: 考点地图
mapLead:
  source: yziiz3
  linted: g14nh9
  text: 本书讲的是 Kubernetes 的工作原理，并非应试课程。下面的列表转述了 v1.35 版 CKA、CKAD 考试大纲和 v1.34 版 CKS 考试大纲中的考点，并标明哪些可以在这里练习，哪些需要另找资料学习。三份大纲都已更新到 v1.37，所以要与现行版本对照。这些考试都限时，而且在真实集群上进行，所以也要到真实集群上练一练。
