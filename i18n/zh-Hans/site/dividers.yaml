cut:
  source: d1eak4
  linted: ewsk7j
  text: 断开
break:
  source: euanec
  linted: vpmdzi
  text: 中断
replaced:
  source: b3dga1
  linted: dm5ouq
  text: 已替换
untouched:
  source: 9ulicc
  linted: n9tdme
  text: 不受影响
