yourShop:
  source: mv5wi2
  linted: lwm9g0
  text: 你的茶叶店
closed:
  source: lvkzqf
  linted: 152jit
  text: 未营业
noPage:
  source: 834b76
  linted: xuadg4
  text: 文件部署完毕、茶叶店有响应后，页面就会显示在这里。
visitShop:
  source: kcdhbp
  linted: 3s1kkl
  text: 访问茶叶店
