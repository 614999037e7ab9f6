playLevels:
  source: 5wm3ru
  linted: 26w9s1
  text: 要在终端中玩关卡，请在这里运行 `node workbook.mjs play`。它会显示第一个未通过的关卡，并在你每次保存时给出反馈。`node workbook.mjs list .` 可以查看进度。
work:
  source: 96hq1n
  linted: gga0xw
  text: '## 作业内容'
size:
  source: tjv5ua
  linted: 1vtz5h
  text: 约 {minutes} 分钟，共 {count} 分。
read:
  source: r46yty
  linted: 3kk4h2
  text: 阅读：{chapter}
openSite:
  source: nsvxo6
  linted: 0jzhvg
  text: '**[在浏览器中打开作业](<{url}>)**，即可阅读、练习和交作业。'
chapterNote:
  source: r2sqx8
  linted: pfve8c
  text: 书中讲解这部分内容的章节：{chapter}
siteNote:
  source: 8qxp9l
  linted: 925o79
  text: 你也可以[在浏览器中](<{url}>)完成。
perLearner:
  source: toqe0l
  linted: pg6b1u
  text: 每位学员的作业各不相同。页面会询问你在学员名单中的名字；在终端中则要加上 `--learner NAME`。
news:
  source: ve508d
  linted: vq4c58
  text: '## 有哪些变化'
outdatedFiles:
  source: ayv07x
  linted: 0e72a8
  text: 作业下发后，教师修改了下列文件。你自己的文件保持不变。请与下面的新版本对比，把需要的内容复制过来，例如新增的题目：
removedWork:
  source: lglla0
  linted: dzx9zu
  text: 不再布置：{ids}。你的文件会保留，但不再评分。
goalRule:
  source: jdz7ip
  linted: pwqjyw
  text: 至少达成一个目标之后，遵守实验规则才能得分。
withoutAnswers:
  source: bi3hux
  linted: xz6is1
  text: '`{id}` 的题目只有教师才能批改。你自己评分时，会得到这个实验其余部分的分数。'
withoutKey:
  source: 3r2zfa
  linted: 4fbvl6
  text: '`{id}` 的标准答案只有教师才有，所以 `node workbook.mjs grade` 只检查答案的格式，不给分。'
workColumns:
  source: ew03vo
  linted: 06fd22
  text: '| 目录 | 标题 | 分钟 | 分值 |'
quizTitle:
  source: ar0kbr
  linted: 1m3izl
  text: 测验：{chapter}
marker:
  source: o7wwvr
  linted: 7vkmfb
  text: 告诉评分器这个目录对应哪项作业。
editable:
  source: bfdga5
  linted: 219eee
  text: '`{path}`：编辑这个文件。'
provided:
  source: v2nuxv
  linted: 1ml14j
  text: '`{path}`：由实验提供，对它的修改不参与评分。'
answersFile:
  source: ptpykm
  linted: oj3cvh
  text: '`{path}`：在这里答题。'
commandsFile:
  source: c1841e
  linted: 6vz4xq
  text: '`{path}`：在这里写命令，每行一条。'
hintsFile:
  source: v298l8
  linted: onsdpn
  text: '`{path}`：提示，卡住时可以看。'
rules:
  source: kjesyy
  linted: j3j7qy
  text: '## 规则'
files:
  source: s4ox3a
  linted: bsa5ck
  text: '## 文件'
commands:
  source: u45kr8
  linted: cgfqgs
  text: '## 命令'
apply:
  source: l5uud6
  linted: s2ignz
  text: 在书中点击“**提交配置**”会运行：
handIn:
  source: t04dn6
  linted: flt92x
  text: 评分时会用以下命令部署你的文件：
explore:
  source: pmqld2
  linted: doa78f
  text: 用 `workbook shell{options} --lab {id}` 可以查看实验的集群。要检查答案，在本目录运行 `workbook grade{options}`。
play:
  source: kir5iq
  linted: pwjx33
  text: 在此目录中运行 `workbook play{options}`，每次保存或输入命令都会得到反馈。`workbook grade{options}` 会输出你的得分。
repair:
  source: m8ygup
  linted: hvuw14
  text: 在这个目录中运行 `workbook shell`，退出时把命令保存到 `commands.sh`。要检查结果，运行 `workbook grade`。
hints:
  source: w8tv71
  linted: 6vfw4b
  text: |-
    # 提示：{title}

    提示一条比一条透露得多，所以每次只看一条。
hint:
  source: chkgxf
  linted: 22cvj8
  text: '## 提示 {number}'
write.single:
  source: 565kwe
  linted: n94ii4
  text: 填一个字母。
write.multiple:
  source: c85dp3
  linted: px6lt4
  text: 列出所有符合的字母，例如 [x, y]。
write.number:
  source: 5c8dtt
  linted: w5jsay
  text: 填一个数字。
write.text:
  source: 6t6rdv
  linted: 9tmeba
  text: 用文字作答。
write.command:
  source: 0auhmq
  linted: c72681
  text: '写一行命令。如果其中有冒号或 #，就在这里写 |，再把命令缩进写在下一行。'
write.fix:
  source: qxe7sv
  linted: i6397n
  text: 修正下面的文件，并保持缩进。只改修复所必需的内容。保留原有的程序和防护措施，不要增加对节点的访问权限。
write.order:
  source: c2b03p
  linted: 0fqiy1
  text: 按顺序列出所有字母，例如 [z, x, y]。
write.match:
  source: jw35fg
  linted: m84vdb
  text: 按编号顺序，为每一行填一个字母，例如 [z, x, y]。
unit:
  source: kaoqrx
  linted: ovmkoy
  text: 单位：{unit}。
quizHead:
  source: gwg4pi
  linted: myy31w
  text: 把答案写在对应的冒号后面。每题一分。
quizWeight:
  source: vb5aw5
  linted: coc7hu
  text: 在这份作业中，总分按满分 {count} 分折算。
writeList:
  source: pr9s2q
  linted: tvun7g
  text: 写成列表：[id, id]
writeOrder:
  source: w7nil9
  linted: m9y5vq
  exempt: true
  text: 按顺序写出所有项：[id, id, …]
writeClass:
  source: 2fpiao
  linted: qcbgbl
  text: 在每一项后面填写以下之一：
columnOptions:
  source: nsyoz1
  linted: tg32iz
  text: '{column} 的可选值：'
writeMarked:
  source: nqln14
  linted: a4p5f6
  text: 在每一行后面写出要勾选的项：[id, id]
levelGoal:
  source: dwnvxa
  linted: ofslei
  text: '## 目标'
levelField:
  source: h23af2
  linted: equ9fx
  text: 从这个字段改起：`{field}`
levelExample:
  source: n2lw4n
  linted: eepwhp
  text: 示例：
levelCommands:
  source: 2mtgdh
  linted: 5gfsw3
  text: 可以选用并修改以下命令：
levelNames:
  source: wk6spr
  linted: 41pmnj
  text: '`{name}` 也可以换成 {others}。'
levelPrompt:
  source: bv6v5n
  linted: 18p918
  text: 命令的开头是：`{command}`
