offline:
  source: inpc91
  linted: 1zew4l
  text: 当前处于离线状态，而这部分内容尚未下载。请联网后刷新页面，已保存的作答不受影响。在“学习进度”页面可以下载全书，供离线使用。
notLoaded:
  source: usw7wt
  linted: p35wx4
  text: 无法加载这部分内容，可能是网站已更新，也可能是网络断开了。请刷新页面，已保存的作答不受影响。
reload:
  source: raucb4
  linted: 9697vs
  text: 刷新页面
earlierResult:
  source: bu99w5
  linted: lvyoxa
  text: （旧版本）
noExport:
  source: ckdgh7
  linted: nvo5gj
  text: 它不是学习记录的导出文件。请选择点击“导出”后保存的文件 kube-workbook-progress.json
brokenExport:
  source: li909z
  linted: 7zby9m
  text: 它不完整或已损坏。请重新导出学习记录
newerExport:
  source: x9bh4a
  linted: ysn4uv
  text: 它来自本书较新的版本。请重新加载本页面，然后再试一次
damagedEntries:
  source: lwujgk
  linted: x5k18y
  text: 其中的 {entries} 已损坏
exportUnreadable:
  source: eurd9l
  linted: h60m5k
  text: 以下已存储的内容已损坏、过长或来自更新版本的本书，无法读取，因此没有写入文件：{ids}。这些内容仍保留在此浏览器中。
exportDamaged:
  source: tepz26
  linted: mytlg3
  text: 进度中无法读取的部分没有写入文件。可以在进度页面导出损坏的副本。
