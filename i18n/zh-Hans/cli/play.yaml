wroteSeries:
  source: vjfqud
  linted: p2lroh
  text: 已将 {count} 个关卡写入 {directory}。第一关是“{title}”。
playWith:
  source: yqnmu3
  linted: d61juz
  text: 开始闯关，请运行：{command}
nothingToPlay:
  source: 2bt1zf
  linted: ug3068
  text: 里没有可做的关卡或实验。"workbook play" 会列出可选的主题
listWithoutJson:
  source: 5yluij
  linted: 443vs1
  text: --json 列出的是本书的内容。要获取某个目录的成绩，请用 "workbook grade DIR --reporter json"
place:
  source: kkxgpn
  linted: vup0qx
  text: 第 {number} 个，共 {count} 个
editFiles:
  source: 24yxcj
  linted: re6gpj
  text: 编辑 {files} 并保存。
editToApply:
  source: xhxsaw
  linted: mb19ck
  text: 编辑 {files} 并保存，效果等同于书中的“**提交配置**”。
editAndRun:
  source: n4fp04
  linted: wd90qy
  text: 用你的编辑器修改 {files}，也可以在这里用 `vi {name}`。修改从下一条命令起生效。
beginAtLine:
  source: 6xhua6
  linted: 2tgnf9
  text: '{instruction}从第 {line} 行入手，其他行可能也要修改。'
useShell:
  source: g7xn11
  linted: f1v98f
  text: 在 shell 中作答：`{command}`
pressForShell:
  source: 378v2c
  linted: knrivw
  text: 按 `s` 输入命令，或按 `e` 编辑已记录的命令。
checkWith:
  source: ws7d9s
  linted: sqvgd6
  text: 然后用 `{command}` 检查。
recall:
  source: 6nr96w
  linted: z7sf0a
  text: 按 ↑ 从 `{command}` 开始
attempt:
  source: 55c9nm
  linted: itf6d7
  text: 第 {number} 次尝试
checking:
  source: 3n0fff
  linted: vaz0g4
  text: 正在检查……
inviteFiles:
  source: 234q79
  linted: qrfm8b
  text: 修改文件并保存，看看会发生什么。
notValidYet:
  source: rxndl3
  linted: e9ma62
  text: 集群拒绝了这个文件。
openQuestions:
  source: 1t0dds
  linted: hy90a5
  text: 请回答 `{file}` 中的问题。
openBonus:
  source: 67h79y
  linted: ca4vur
  text: '**加分题**：你已得到 {points} 分，满分 {maxPoints} 分。在 `{file}` 中答对剩下的 {count} 道题，即可得到其余分数。'
noEditor:
  source: u9xtz2
  linted: c5gbfh
  text: 无法启动编辑器 `{editor}`。请设置 `EDITOR`，或在另一个窗口中打开文件。
noHints:
  source: 1hzlaz
  linted: 0h15c7
  text: 本实验没有提示。
hint:
  source: pga3yz
  linted: je4nhw
  text: 提示 {number}/{count}：
nextHint:
  source: nkvej0
  linted: zbls6c
  text: 要看下一条提示，请运行 `{command}`。
nextLevel:
  source: 7mirql
  linted: h8qbep
  text: 下一个：{title}
allSolved:
  source: ait6z2
  linted: mdaocs
  text: '**这里的任务已全部完成**。`{command}` 会输出你的得分。'
levelsSolved:
  source: 1pqsve
  linted: vfbxyc
  text: '**这里的关卡和实验都已完成**。`{command}` 还会为其他作业评分。'
askForName:
  source: gb6mwv
  linted: z6t22i
  text: 这份作业中故障发生的时机取决于你的名字。请输入你在学员名单上的姓名或登录名：
alsoCounted:
  source: vikfx1
  linted: j3o3nq
  text: 以下内容也计分
interviewQuestion:
  source: 6q2g6d
  linted: rxfio4
  text: 面试题：{question}
answerAloud:
  source: 3plp1j
  linted: g8qtmr
  text: 先口头作答，再对照下面的要点：
tryIncident:
  source: hjc92h
  linted: 1be7dc
  text: 想找出并修复一个与本主题有关的隐藏故障，可以运行 `{command}`
nextSeries:
  source: 5qcufx
  linted: qu4ij4
  text: 下一个系列是“{title}”：`{command}`
solvedCount:
  source: e2iuq6
  linted: gar1mw
  text: 已完成 {solved}/{count}
key.hint:
  source: pamyts
  linted: mj2drk
  text: 提示
key.check:
  source: kcydy3
  linted: ruqb2y
  text: 检查
key.edit:
  source: i1r7e3
  linted: dtvxb9
  text: 编辑
key.shell:
  source: fk46wv
  linted: bwym31
  text: shell
key.list:
  source: v2fdlx
  linted: c02uya
  text: 列表
key.reset:
  source: db027b
  linted: mas7jt
  text: 重置
key.skip:
  source: cxqmwt
  linted: 8qy9si
  text: 跳过
key.next:
  source: vicp5g
  linted: lnqs1n
  text: 下一个
key.quit:
  source: xirqkg
  linted: vr35bg
  text: 退出
key.move:
  source: i29q0r
  linted: dcwjp7
  text: 移动
key.open:
  source: segmki
  linted: vjpnek
  text: 打开
key.back:
  source: uqk779
  linted: k6ftzx
  text: 返回
confirmReset:
  source: mo31ck
  linted: igr5xs
  text: 重新开始本关？你的答案会留一份副本。按 `y` 确认。
wasReset:
  source: z591ge
  linted: 4zt30h
  text: 本关已重置。你之前的答案保存在 `{directory}`。
wasRestored:
  source: 4in83k
  linted: p2tcpz
  text: 已恢复本关缺失的文件。
nothingToReset:
  source: i4a3qo
  linted: 8hp57g
  text: 本关还没有改动。
shellWords:
  source: usgzjm
  linted: vkzf1l
  text: 你的命令会保存到 `{file}`。你还可以输入 {words}。
shellWordsUnsaved:
  source: jka831
  linted: d4vqhn
  text: 退出时会询问是否把命令保存到 `{file}`，你同意之前不会保存任何内容。你还可以输入 {words}。
shellSolvedUnsaved:
  source: m9wykv
  linted: j9eqd7
  text: 之后的命令不会再改变答案。退出时可以选择保留它。
wasResetInShell:
  source: 1a61g7
  linted: eorgra
  text: 在这个 shell 中，本关已回到初始状态。你的文件没有改动。
offerToKeep:
  source: j98t4h
  linted: n8ixu6
  text: 把这次输入的命令和所做的修改保留为答案吗？按 `y` 保存到 {files}，按 `n` 放弃。
wasKept:
  source: 0plzgn
  linted: 6zcru5
  text: 你的答案已保存到 {files}。
wasNotKept:
  source: 826cu7
  linted: uzr1yf
  text: 没有保存任何内容。
wasSetAside:
  source: 9790ap
  linted: mvalk6
  text: 答案没有改动。下次对它运行 `workbook shell` 时，会再次询问是否保存这些修改。
offerUnsaved:
  source: 798lmo
  linted: qd0jg4
  text: 之前关闭的终端在 `{directory}` 中留下了未保存的修改。按 `y` 保存到 {files}，按 `n` 放弃。
hasUnsavedWork:
  source: g871z1
  linted: xz8f95
  text: 之前关闭的终端留下了尚未写入答案的修改；要保存或放弃，请在终端中运行：{command}
nothingToSave:
  source: bd4xut
  linted: fall3p
  text: --save 需要实验、项目、故障演练或试卷的目录。它不能与 --check 一起使用；对于用命令作答的实验，只有使用它自己的 --lab 和 --seed 才能保存
stopped:
  source: jcy1di
  linted: c4nvte
  text: '`{id}` 的模拟已终止，原因：{limit}。'
stoppedTooSlow:
  source: jz37tl
  linted: j757w3
  text: 机器太慢，没能检查 `{id}`。请再试一次。
stoppedByFault:
  source: vym75r
  linted: dr974w
  text: 模拟出错，没能检查 `{id}`：{cause}
stoppedMark:
  source: 41fk2g
  linted: 5491z3
  text: 已终止
stoppedKeys:
  source: 37jjhr
  linted: 710rni
  text: 按 `e` 修改答案，或按 `r` 重新开始本关。
notRecorded:
  source: 1fmn7s
  linted: a3fi3y
  text: 这条命令没有记入答案，集群已回到执行它之前的状态。
stillChecking:
  source: kr13ty
  linted: rcrht5
  text: 正在检查……按 q 退出。
shellSolved:
  source: 76jg0q
  linted: gix3jc
  text: 答案已保存，之后的命令不会再改变它。
fastForward:
  source: w6wme8
  linted: 48hb1f
  text: 这条命令等待期间，集群的时钟会加速。按 Ctrl+C 可以中止它。
notRun:
  source: xen85s
  linted: 2mni5q
  text: 你的命令没有运行。请先修复该文件。
typeExit:
  source: dxr5vz
  linted: k5yqf1
  text: 输入 `exit` 退出 shell。
typeNext:
  source: gkr92c
  linted: 6gki2a
  text: 输入 `next` 继续。
exitForNext:
  source: fmvpac
  linted: r0ddmo
  text: 输入 `exit`，然后运行 `{command}`。
leaveShell:
  source: hzxyvr
  linted: f8neia
  text: 输入 `exit` 回到关卡。
playUsage:
  source: wojeri
  linted: 8uidyf
  text: play 接受一个主题和一个目录，例如 "workbook play termination my-answer"
misspeltSubject:
  source: dz1cj8
  linted: 4vo4fb
  text: '"{word}" 既不是主题，也不是目录。你是不是想输入 {meant}？'
unknownSubject:
  source: 9xp4jp
  linted: fn2u5r
  text: '"{word}" 既不是主题，也不是目录。可选的主题有：{subjects}'
notForSubjects:
  source: 4tts5u
  linted: kzvcha
  text: 是单个实验的目录，不能存放整个主题。请换一个目录
subjects:
  source: gvd3hv
  linted: 46gy3f
  text: '**每个主题都有若干简短的关卡和一道面试题，通常还有测验**。'
allSubjects:
  source: wer2oq
  linted: ffaa9v
  text: 按此顺序学习全部九个主题
chooseSubject:
  source: yt8vuu
  linted: 98zujn
  text: 按对应的键选择主题，按 Enter 选第一个，按 `q` 退出。
nameSubject:
  source: 3i3snl
  linted: r8mz6e
  text: 要开始学习，请指定一个主题，例如 `{command}`。
offerToAdd:
  source: mgbhio
  linted: 3tvamn
  text: '`{directory}` 是一份作业，其中没有“{titles}”。教师评分时，未布置的内容会被报告为错误。按 `y` 仍然添加，按 `n` 取消。'
notAdded:
  source: r8tlge
  linted: kyq0ci
  text: 是一份作业，其中没有“{titles}”，未做任何改动。请在命令中的主题名后面加上一个新目录
pinsOutdated:
  source: sjnpqq
  linted: 9irkjo
  text: '`{file}` 锁定的 {count} 个实验或测验是旧版本，所以这个文件不能用于评分。'
workAdded:
  source: xhjf9u
  linted: emm2th
  text: 你的主题有了新内容，`{file}` 还没有计入：{titles}
offerToUpdate:
  source: ztsvif
  linted: yleme2
  text: 要更新锁文件吗？你的答案不会改变。按 `y` 更新，按 `n` 不更新直接继续。
updateWith:
  source: 2ht764
  linted: w241rs
  text: 未做任何改动。要更新锁文件，请运行：{command}
updateFirst:
  source: nals4u
  linted: 4z8pja
  text: 锁文件已过时，请先运行 `{command}`。
wasUpdated:
  source: dpxl19
  linted: rfqi14
  text: 已更新 {file}。
writing:
  source: jvym1z
  linted: t608zn
  text: 正在把 {count} 个关卡或测验写入 {directory}……
continueWith:
  source: 4mlx4y
  linted: ic6d1u
  text: 要继续学习，请运行：{command}
foundTwice:
  source: 6frfxe
  linted: d6yp31
  text: '`{id}` 出现在两个目录中。请只保留一个，因为两份不同的答案会得零分。'
playQuizzes:
  source: 0sx3c2
  linted: c2t0i8
  text: 要做测验，请运行 `{command}`。
nextInterview:
  source: c4ez9g
  linted: 7lt6mm
  text: 下一个：面试题
keyForAnswer:
  source: zsdwix
  linted: zu1os4
  text: 按任意键查看要点。
anyKey:
  source: xiczss
  linted: ehznjm
  text: 按任意键继续，按 `q` 退出。
keyToReturn:
  source: nase1b
  linted: wo9vic
  text: 按任意键返回。
key.undo:
  source: x39dg6
  linted: oh7i6n
  text: 撤销
key.solution:
  source: zbgwsx
  linted: cnktj7
  text: 参考答案
solution:
  source: q1wq2j
  linted: fguhqv
  text: '**一种解法**，可以和你的答案对照：'
solutionCommands:
  source: yq2p4o
  linted: zjbhbe
  text: 命令：
noSolution:
  source: 2hnfw7
  linted: fejuoq
  text: 本实验的参考答案不公开。
winFirst:
  source: 2qqr7c
  linted: xf3xoa
  text: 过关后才会显示参考答案。现在可以先看提示。
typeSolution:
  source: 9u13du
  linted: gzs61y
  text: 输入 `solution` 可以对照参考答案。
typeUndo:
  source: oafx8r
  linted: 91v68v
  text: 输入 `undo` 撤销那条命令，或输入 `reset` 重新开始。
undone:
  source: 6owvp2
  linted: bijo5m
  text: 已撤销：{line}
alsoUndone:
  source: d7tphf
  linted: 88fma8
  text: 这条命令当时没有生效，已一并撤销：{line}
filesNotUndone:
  source: 608t0w
  linted: 5qn1ks
  text: 文件中的修改仍然保留。
nothingToUndo:
  source: tugq5o
  linted: t970vf
  text: 没有可以撤销的改动。
undoAfterWin:
  source: b8dqgm
  linted: 7lxbvg
  text: 本关已完成。要再做一遍，请输入 `reset`。
undoInShell:
  source: 1gh3f6
  linted: ib6eqw
  text: 要撤销命令，请按 `s`，再输入 `undo`。
saveUndone:
  source: 8lwo48
  linted: urwkmm
  text: 已撤销上一次保存，它的副本在 `{directory}`。
pressApply:
  source: up6ujy
  linted: ocgqkf
  text: 点击“**提交配置**”
applyFile:
  source: qv4f42
  linted: xb0bfr
  text: 提交文件
saveInstead:
  source: mqpiya
  linted: j6gcmi
  text: 保存文件
questionPlace:
  source: inter3
  linted: c5jdnc
  text: 第 {number} 题，共 {count} 题（已答对 {right} 题）
type.single:
  source: qel1ec
  linted: n7jbo9
  text: 输入一个字母，然后按 Enter。
type.multiple:
  source: agc0hx
  linted: echz7z
  text: 输入所有正确选项的字母，然后按 Enter。
type.order:
  source: koikrc
  linted: wkrc8r
  text: 按顺序输入全部字母，然后按 Enter。
type.match:
  source: v4x0if
  linted: 76evu8
  text: 按编号顺序为每一行输入一个字母，然后按 Enter。
type.number:
  source: fehjt4
  linted: g34lir
  text: 输入一个数字，然后按 Enter。
type.text:
  source: 7jtl5p
  linted: afpfu7
  text: 输入答案，然后按 Enter。
type.command:
  source: gc7l01
  linted: w4lw2c
  text: 输入一行命令，然后按 Enter。
type.fix:
  source: s7uzk5
  linted: sdtdaq
  text: 按 Enter，在编辑器中修正这个文件。只改修复所必需的部分。
restInEditor:
  source: jg3d0d
  linted: 5ufxnx
  text: ……完整的文件可在编辑器中查看。
orEditFile:
  source: lgnohi
  linted: 6nw28z
  text: 也可以编辑 `{place}` 并保存。
notEdited:
  source: tr5yla
  linted: z6aj2u
  text: 编辑器没有返回文件。请设置 `EDITOR`，或在另一个窗口中编辑 `{place}`。
word.next:
  source: cxqmwt
  linted: 8qy9si
  text: 跳过
word.answer:
  source: u7m513
  linted: drds1i
  text: 查看答案
word.list:
  source: v2fdlx
  linted: c02uya
  text: 列表
word.quit:
  source: xirqkg
  linted: vr35bg
  text: 退出
right:
  source: 4czuvo
  linted: 8bl4be
  text: 答对了。
notRight:
  source: j0v4al
  linted: phpxxf
  text: 不对：{answer}
notFixed:
  source: qczizi
  linted: ohjr88
  text: 还没有修好。
tryFirst:
  source: jw14ho
  linted: ksaqhs
  text: 请先试着作答。
quizSolved:
  source: vwmna5
  linted: 4dyyin
  text: '**测验完成**：{count} 题中答对 {right} 题。'
quizOpen:
  source: i0yk5j
  linted: 1gozci
  text: '{count} 题中答对 {right} 题。全部答对才能得满分。'
