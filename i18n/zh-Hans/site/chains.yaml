routing:
  source: itbc3h
  linted: kij8v3
  text: 路由
noRule:
  source: dlvatc
  linted: cd2vw5
  text: 没有规则
noChange:
  source: 7e6apc
  linted: m0r4ux
  text: 不改动
via:
  source: 5e6jd0
  linted: a403k1
  text: 经 {name}
lost:
  source: 5o9gm3
  linted: k2d450
  text: 丢失
