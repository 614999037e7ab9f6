stage:
  source: jplbsp
  linted: 7esf1y
  text: 第 {number} 阶段：{title}
share:
  source: b2nluo
  linted: 5wofu9
  text: '{count}/{total}'
notChecked:
  source: d4mdca
  linted: d3r5c3
  text: 待检查
notReached:
  source: 7lsvnk
  linted: kf1ugj
  text: 尚未到达
openStage:
  source: 214u7l
  linted: rq74c5
  text: 打开第 {number} 阶段
wholeProject:
  source: x41xnr
  linted: kk261e
  text: 在一页中查看整个项目
manage:
  source: eot9vm
  linted: 39myjy
  text: 管理文件
yourFiles:
  source: 38hncd
  linted: csf5b3
  text: 你的文件
close:
  source: qusrpa
  linted: rb2qfg
  text: 关闭
rename:
  source: 6owz18
  linted: ixcvlu
  text: 重命名
delete:
  source: 8f22ne
  linted: m13kdj
  text: 删除
deleteSure:
  source: i3plh1
  linted: irrnlc
  text: 删除 {path}？
newFile:
  source: 47vita
  linted: 96gi0g
  text: 新文件
newName:
  source: dkskkd
  linted: ci7mvv
  text: '{path} 的新名称'
add:
  source: sz7ouy
  linted: 6f3elt
  text: 添加
badPath:
  source: heidh1
  linted: kg2lmr
  text: 请输入形如 {example} 的路径。名称可以包含字母、数字、点、连字符和下划线。
pathTaken:
  source: 8lsd6v
  linted: fv70wu
  text: '{path} 与已有文件冲突。'
otherFiles:
  source: qix1tz
  linted: b6swrd
  text: 换用其他文件
noCheckpoint:
  source: v3tw9t
  linted: bvup4g
  text: 教师没有公开本阶段的存档点。
starter:
  source: wfq2kb
  linted: zwjdgi
  text: 初始文件
checkpoint:
  source: 7v5j66
  linted: meq3f7
  text: 存档点
earlier:
  source: 80ld0o
  linted: 3dhkeh
  text: 我在第 {number} 阶段的文件
saved:
  source: nny3pm
  linted: 209i7l
  text: 备份 {number}（第 {stage} 阶段）
uploadDirectory:
  source: li3u7j
  linted: fxpk2z
  text: 从目录导入
uploadZip:
  source: nqufn1
  linted: xh6kec
  text: 从 zip 文件导入
uploaded:
  source: 62dmzf
  linted: 79uz9x
  text: 上传的文件
noAnswerIn:
  source: szj0di
  linted: t7l8eh
  text: '{directory} 下没有找到文件。请选择项目的目录，或它的 zip 文件。'
binary:
  source: n0xg1g
  linted: 30py2z
  text: '{path} 不是文本文件。'
tooLarge:
  source: dajlde
  linted: 6bx3dt
  text: 页面最多接受 {files} 个文件，总共不超过 {kilobytes} KB。
same:
  source: ig7jt8
  linted: x12uly
  text: 你的文件与这些文件相同。
take:
  source: erbkhm
  linted: edc38w
  text: 备份我的文件并换用这些
diffHelp:
  source: md0ukc
  linted: snn2di
  text: 带 - 的行只在你的文件中，带 + 的行只在另一组文件中。
taken:
  source: xteiha
  linted: zlft9c
  text: 文件已替换。要换回来，在上方选择你的备份。
