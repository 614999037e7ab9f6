guest:
  source: fztl6l
  linted: haz4nw
  text: 这个集群来自分享链接。在这里所做的修改不会保存，也不影响你自己的作答。
ownWork:
  source: 44ol6z
  linted: ftc53w
  text: 打开我自己的作答
linkDiffers:
  source: daiy4s
  linted: 3rgr2o
  text: 生成链接时，本任务或模拟器的版本与现在不同。链接中的命令已在当前版本上重放，所以 Pod 名称和时序可能与分享者看到的不一样。
clusterDiffers:
  source: 0k065m
  linted: wi8wgs
  text: 自你上次访问以来，模拟器有过更新。你的命令已经重放，但 Pod 名称和时序可能与终端里之前的输出不同。
linkUnreadable:
  source: teicso
  linted: my4hyr
  text: 无法读取这个链接。链接可能不完整，请让分享者重新复制一次。现在显示的是你自己的集群，不是对方分享的集群。
linkTooLarge:
  source: irp0du
  linted: bzliij
  text: 链接中的第 {step} 步需要 {replicas} 个副本，而通过链接最多只能运行 {limit} 个。现在显示的是你自己的集群，不是对方分享的集群。
linkTooLong:
  source: 703ac9
  linted: kctb62
  text: 本次操作太多，无法生成链接。请改为下载操作记录。
clusterUnreadable:
  source: mzflvt
  linted: 144rf5
  text: 之前的集群因历史记录损坏或过长而无法恢复。当前集群是根据你保存的答案重建的。
chapterChanged:
  source: h6fu3j
  linted: vvczhk
  text: 你保存的集群来自本章的旧版本。
newCluster:
  source: 7m96g3
  linted: 4lgo5z
  text: 启动新集群
replaceSure:
  source: ijset8
  linted: ab6muf
  text: 本章已更新，其中的命令需要在新集群中运行。要丢弃已保存的集群及其文件吗？
updated:
  source: 17wqe8
  linted: 8jv772
  text: 本任务已更新，你之前的作答和成绩仍然保留。你可以接着做，也可以点击“重新开始”获取新的初始文件。
full:
  source: hbu3um
  linted: h1bpf9
  text: 浏览器的存储空间已满，你的作答无法保存。离开前请先下载，之后可以在“学习进度”页面导入。
denied:
  source: zmv52v
  linted: 8t7yg1
  text: 浏览器禁止本站存储数据，你的作答无法保存。离开前请先下载，之后可以在“学习进度”页面导入。
clusterNotSaved:
  source: ptjuhj
  linted: 7fku8q
  text: 浏览器拒绝存储这个集群，关闭标签页后，集群状态就会丢失。离开前先下载作答，之后可以在进度页面导入。
download:
  source: ukrrq2
  linted: 45h5tm
  text: 下载我的作答
dismiss:
  source: z9w4ei
  linted: fqz8h8
  text: 知道了
elsewhere:
  source: j3064t
  linted: w6qa94
  text: 另一个标签页已打开或改动了本任务。为避免两边的作答互相覆盖，这里已暂停。
continueHere:
  source: zln901
  linted: cft7uw
  text: 在此标签页继续
discardSure:
  source: ohc050
  linted: ulzie3
  text: 要重新开始，并丢弃你在这里输入的命令吗？
playgroundSure:
  source: 3xagc6
  linted: 2j2u66
  text: 要用新集群重新开始吗？你的文件会被删除。
tooLarge:
  source: 6onppq
  linted: 09fyz6
  text: 文本未插入：模拟器限制每个文件最多 {limit} 个字符。
notRun:
  source: kp67wd
  linted: k12hqz
  text: 模拟器的一部分未能下载，因此没有执行任何操作。请检查网络连接后重试。如果网站已更新，请刷新页面；已保存的内容不受影响。
pausedForLoad:
  source: 8gl2h8
  linted: tplyvs
  text: 模拟器的一部分未能下载，因此集群已暂停，正在运行的命令也已中断。请检查网络连接，然后输入命令继续。如果网站已更新，请刷新页面；已保存的内容不受影响。
checkNotLoaded:
  source: uzdoib
  linted: qag7wc
  text: 模拟器的一部分未能下载。请检查网络连接后重试，或刷新页面
restarted:
  source: ugro5k
  linted: icubug
  text: 模拟已连续 {seconds} 秒没有进展，因此集群已重新启动，你的上一个操作已被撤回。你对文件的修改都还在。
takenBack:
  source: 6wc913
  linted: 9crte9
  text: 已撤回：{line}
exportIncomplete:
  source: p1898a
  linted: 68r3yu
  text: 无法读取浏览器的数据库，导出的文件可能缺少集群和练习场文件。成绩、答案和模拟试卷都已导出。
exportTooLarge:
  source: sa5103
  linted: qyv6v8
  text: 为了不超过 {limit} MiB 的导入上限，以下集群以及只存在于其中的文件没有导出：{clusters}。
stageUpdated:
  source: cxtlgl
  linted: 9mskmg
  text: 本阶段已更新。你的文件和之前的成绩都已保留。
projectElsewhere:
  source: 4qx6av
  linted: 2wb68c
  text: 另一个标签页已打开或改动了这个项目。各阶段共用你的文件，所以这里已暂停。
