noProgress:
  source: ziaznu
  linted: 1td5sp
  text: 模拟已连续 {seconds} 秒没有进展，因此被停止
noAnswer:
  source: hhhcos
  linted: xr53js
  text: 集群没有响应。
