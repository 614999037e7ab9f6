title:
  source: khwjpl
  linted: yc9f1y
  text: 实验与关卡
lead:
  source: 25z2sh
  linted: qxs16l
  text: 按阅读顺序列出各章的实验和关卡。用时和难度均为估计值。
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
  source: hq9i8h
  linted: kzafy2
  text: 没有同时符合所有筛选条件的内容。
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
labs:
  source: bei6ei
  linted: cn18a2
  text: '{count} 个实验'
levels:
  source: nlzrl9
  linted: xiynwc
  text: '{count} 个关卡'
