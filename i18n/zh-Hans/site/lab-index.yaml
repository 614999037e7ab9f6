title:
  source: 7q631j
  linted: hcq2gi
  text: 全部实验
lead:
  source: 4ad98f
  linted: x4gyii
  text: 按阅读顺序列出各章的实验。用时和难度均为估计值。
search:
  source: z1hpfz
  linted: 3lw38y
  text: 标题或 ID
subject:
  source: dnqk9m
  linted: w2zqqc
  text: 主题
difficulty:
  source: yqh4zj
  linted: nv3gi5
  text: 难度
progress:
  source: x5753d
  linted: v92k9g
  text: 进度
any:
  source: 6fv6p3
  linted: mp9ml3
  text: 不限
easy:
  source: 17jruz
  linted: lrmngk
  text: 简单
medium:
  source: 5b0x9w
  linted: 89vs90
  text: 中等
hard:
  source: zqt0af
  linted: pys4aq
  text: 困难
untouched:
  source: n364xy
  linted: nbnj2q
  text: 未开始
started:
  source: nalyg0
  linted: a59zbb
  text: 已开始
solved:
  source: 1d93l0
  linted: e9pstj
  text: 已完成
noMatch:
  source: b8ct21
  linted: x8z3ac
  text: 没有同时符合所有筛选条件的实验。
moreLabs:
  source: hvilcn
  linted: w6u6sk
  text: 另有 {count} 个实验
minutes:
  source: 0yvj3m
  linted: n5d8ah
  text: '{count} 分钟'
furtherQuestions:
  source: 1mkcpk
  linted: 3jueub
  text: '{count} 道补充题'
