insertExample:
  source: it2tsu
  linted: os9rtv
  text: 点击即可插入
goToFile:
  source: aie1dy
  linted: z0ov7x
  text: 跳到标记的那一行 ↓
goToTerminal:
  source: 5l4erq
  linted: ram13k
  text: 跳到终端 ↓
hint:
  source: whjneq
  linted: zefpjt
  text: 提示
solution:
  source: ofbtji
  linted: 9p27cf
  text: 答案
notes:
  source: 269vu7
  linted: c7xy3o
  text: 注意事项
close:
  source: qusrpa
  linted: rb2qfg
  text: 关闭
caveat:
  source: k00axc
  linted: zwvl9t
  exempt: true
  text: 注意：
read:
  source: nxx33n
  linted: 2bblf7
  text: 阅读讲解
checking:
  source: 3n0fff
  linted: 903yr8
  text: 正在检查…
nginxSemicolon:
  source: sj9cqi
  linted: ddgxq5
  text: 第 {line} 行末尾缺少分号。
nginxLine:
  source: 2gnajf
  linted: bqqnpi
  text: nginx 无法解析第 {line} 行：{problem}。
notValidYet:
  source: yd9ay2
  linted: y7u1w2
  text: 文件写完整后，图会随之更新。
unknownValue:
  source: 9yjtjz
  linted: r7cab9
  text: '{placeholder} 没有对应的值。可用的名称有 {names}。'
next:
  source: uzsf79
  linted: g1rd7x
  text: 接下来：第 {number} 关
nextFinale:
  source: 0grojk
  linted: vs1n6j
  text: 接下来：最终关
nextQuestion:
  source: c4ez9g
  linted: 1loxz6
  text: 接下来：面试题
readOn:
  source: bowwl1
  linted: ryvbof
  text: 继续阅读
restOfSection:
  source: ym6rl5
  linted: wy4ogc
  text: 本节余下的内容
orLevel:
  source: to5gym
  linted: twl2w4
  text: 或者挑战第 {number} 关：{title}
orFinale:
  source: zdjm53
  linted: g8uxum
  text: 或者挑战最终关：{title}
orQuestion:
  source: lwkuga
  linted: eif0xw
  text: 或者回答面试题
explain:
  source: 8pn8j9
  linted: r2qdfh
  text: 你能讲清楚吗？
complete:
  source: su0mku
  linted: wevjxs
  text: 全部通关！
finaleSolved:
  source: u2wlrl
  linted: brt96o
  text: 你拿下了最终关！
mayBeDeleted:
  source: 33bqii
  linted: luv36u
  text: 你的学习记录只保存在这个浏览器中，而浏览器可能删除它。如果一周没有访问，Safari 就会这样做。
export:
  source: y5qlxz
  linted: yhqgl2
  text: 导出我的学习记录
playSkipped:
  source: zmc3ze
  linted: dy596w
  text: 挑战剩余关卡
