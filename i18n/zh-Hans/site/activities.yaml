title:
  source: apfgzy
  linted: bdt030
  text: 练习
lead:
  source: eoqg7e
  linted: gf2097
  text: 闯关、自测，或者在集群中自由探索，全部在浏览器中运行。
name.labs:
  source: 9aucrn
  linted: hxcj4a
  text: 实验
purpose.labs:
  source: 9fwg5q
  linted: a6wzli
  text: 在小集群中练习一项技能，并检查你的答案。
name.project:
  source: e4jhve
  linted: 42mnqo
  text: 你的项目
purpose.project:
  source: 9wpncq
  linted: y79fdm
  text: 一个阶段接一个阶段，把一家茶叶店从第一个 Pod 做到生产环境。
name.review:
  source: gvwrkg
  linted: 1wic4r
  text: 复习
purpose.review:
  source: ame0ah
  linted: oj2jc3
  text: 花五分钟，重做快要忘记的测验题。
name.questions:
  source: v8xbr8
  linted: t3ilb1
  text: 面试题
purpose.questions:
  source: 2088w3
  linted: 4gg213
  text: 把一个概念讲出来，再对照参考答案。
name.exam:
  source: 7498x4
  linted: ec4cwi
  text: 模拟考试
purpose.exam:
  source: tl1amw
  linted: zzi4c4
  text: 限时模拟 CKA、CKAD 或 CKS 考试。
name.explore:
  source: uyanq6
  linted: 6dennv
  text: 交互图
purpose.explore:
  source: om1xm9
  linted: sc4gsb
  text: 动手操作图示，看懂一种机制。
name.drill:
  source: s6vjgd
  linted: f7jeut
  text: 应用演练
purpose.drill:
  source: mp0mtm
  linted: pbkm0f
  text: 用滚动更新和节点故障检验你自己应用的清单。
due:
  source: p6910n
  linted: sd2kzm
  text: '{count} 项到期'
manual:
  source: 3u3vao
  linted: 4sujsa
  text: 手册：命令行、教学和编写实验
door.play:
  source: 2f9s86
  linted: 9tchi6
  text: 闯关
purpose.play:
  source: xfjgib
  linted: plder8
  text: 用简短的关卡学习九个主题，一关一个要点。每操作一步，画面都会随之变化。
enter.play:
  source: jnll7d
  linted: ghgi7o
  text: 打开关卡地图
door.test:
  source: 0sjtvv
  linted: 7abwto
  text: 自测
purpose.test:
  source: sgb68e
  linted: wjbuia
  text: 看看自己能否胜任值班：从现象出发，找到原因并修复。
enter.test:
  source: tdc42e
  linted: sfwyc6
  text: 开始故障演练
door.experiment:
  source: 3ha6ko
  linted: zi3xow
  text: 自由探索
purpose.experiment:
  source: 2yps5z
  linted: b6lebi
  text: 在没有任务的集群中，随意尝试命令和清单。弄坏了，还能让时间倒流。
enter.experiment:
  source: xz60ci
  linted: ykalxx
  text: 打开练习场
