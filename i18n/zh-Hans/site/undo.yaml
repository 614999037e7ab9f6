alsoUndone:
  source: uftobw
  linted: fs0fqa
  text: 一并撤销：{line}
repeated:
  source: 50y42v
  linted: vuzkuq
  text: 重新运行：{line}
