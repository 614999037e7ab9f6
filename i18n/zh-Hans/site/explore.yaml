title:
  source: uyanq6
  linted: 6dennv
  text: 交互图
lead:
  source: f8hslq
  linted: jq4ezc
  text: 每张图用十秒左右讲清一个概念。所有结果都由浏览器中的模拟集群算出。
readChapter:
  source: djfnac
  linted: 1g4e9w
  text: 阅读相关章节：{title}
more:
  source: bwbnco
  linted: ss3na1
  text: 继续探索
ownPage:
  source: nr3ak8
  linted: vkri7d
  text: 在单独的页面中打开
restart:
  source: u6ei6u
  linted: pmetk4
  text: 从头再来
loading:
  source: n1ula1
  linted: 2y7sua
  text: 正在启动模拟器……
failed:
  source: 2uc589
  linted: grrqa4
  text: 模拟器已停止：{cause}
hurry:
  source: wbykho
  linted: gp9ix4
  text: '{times} 倍速'
remove:
  source: rvru2g
  linted: 3g1gjn
  text: 移除
drag:
  source: 0pzics
  linted: vjwkkk
  text: 拖动
threshold:
  source: v94jkg
  linted: uof5tz
  text: '{value} 及以上：{result}'
was:
  source: z99h84
  linted: vlw3b2
  text: 上次 {value}
copyLink:
  source: 0ocvf4
  linted: 1tqfve
  text: 复制链接
copied:
  source: dpfmuw
  linted: sj6uez
  text: 已复制链接
notCopied:
  source: 1xz3pd
  linted: redqdt
  text: 请从地址栏复制
none:
  source: pjqgcf
  linted: ba03oe
  text: 无
