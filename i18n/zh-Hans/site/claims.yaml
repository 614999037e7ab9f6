title:
  source: m8dmmv
  linted: 6iqn0c
  text: 课程笔记
description:
  source: dtao7s
  linted: 186ixg
  text: 对照 Kubernetes 1.36，逐条核查五份课程笔记中的说法，并给出更正和出处。
lead:
  source: bio0q0
  linted: 7ex6vv
  text: 本书依据五份中文课程笔记编写。下面按笔记的顺序列出各个主题。
checked:
  source: hv01qq
  linted: qj8mtf
  text: 已对照 Kubernetes 1.36 核查 {total} 条说法，其中 {doubtful} 条有误或已过时
corrections:
  source: p45bed
  linted: l2blf4
  text: 勘误
heading:
  source: nuezoh
  linted: bylzya
  text: 笔记主题
target.section:
  source: s9cdf0
  linted: 4obsm1
  text: 讲解
target.lab:
  source: apfgzy
  linted: 7w6vi5
  text: 动手
target.question:
  source: 60l0zm
  linted: wmps4y
  text: 面试题
note:
  source: y17xo9
  linted: bngbml
  text: 笔记
total:
  source: y8i84k
  linted: 4aofc3
  text: 说法数
all:
  source: h5f63r
  linted: hm89tm
  text: 五份合计
noteTitle:
  source: qgm60m
  linted: 67x2a7
  text: 笔记 {id}：{title}
filter:
  source: bioq5r
  linted: o4q2ox
  text: 搜索这些说法
show:
  source: njr5gs
  linted: k19j28
  text: 显示
everything:
  source: hxw1pf
  linted: 88g0ni
  text: 全部判定结果
found:
  source: w2furp
  linted: pseh6u
  text: '{count} 条说法，共 {of} 条'
'true':
  source: lvqiyk
  linted: ghsbre
  text: 实际情况
where:
  source: u33nbh
  linted: rlf494
  text: 相关内容
chapter:
  source: w72m0c
  linted: p125uj
  text: 章节：{name}
lab:
  source: 3mofjm
  linted: u1v6m8
  text: 动手试试：{name}
questions:
  source: ayi4e7
  linted: 2riktf
  text: '{count} 道题'
sources:
  source: z5u2fr
  linted: 8pitmt
  text: 出处
reconstruction:
  source: nsbzp5
  linted: 9hy4yu
  text: 推测还原
back:
  source: qzkkam
  linted: x3wgcs
  text: 全部笔记
verdict.correct:
  source: 04b3bg
  linted: 33fukm
  text: 正确
verdict.imprecise:
  source: p9rkgn
  linted: as1tcy
  text: 不准确
verdict.incomplete:
  source: qxzhor
  linted: jjz939
  text: 不完整
verdict.outdated:
  source: l6ruu5
  linted: 1ed678
  text: 已过时
verdict.wrong:
  source: omsr4p
  linted: zq655p
  text: 错误
sourceNotes:
  source: nmrcfr
  linted: y1swdx
  text: 课程笔记：
