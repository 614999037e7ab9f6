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
binaryDiffers:
  source: 5k2zn7
  linted: ghwmg6
  text: 这个二进制文件的内容不同。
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
takeFile:
  source: bhmcyp
  linted: qpy3x1
  text: 只换用这个文件
onlyYours:
  source: nxyd6k
  linted: eqpuwj
  text: 将被删除
changedNext:
  source: zlaa7f
  linted: 90m3nx
  text: 随后改动：{paths}
diffHelp:
  source: md0ukc
  linted: snn2di
  text: 带 - 的行只在你的文件中，带 + 的行只在另一组文件中。
taken:
  source: x9qpyk
  linted: xbka8g
  text: 文件已替换。你之前做过的修改都在历史版本中。
ungraded:
  source: 85obvp
  linted: 5t1kkr
  text: 本阶段不评分
history:
  source: i1b12v
  linted: mr2xzy
  text: 历史版本
noHistory:
  source: 7awejl
  linted: yosnae
  text: 通过某个阶段时，以及替换或删除文件之前，都会保留一个版本。
historyHelp:
  source: 51ygpp
  linted: swvbyu
  text: 为节省存储空间，自动保留的版本中较大、较旧的会先清理。已通过的版本会保留。
size:
  source: 71gbbm
  linted: t840bm
  text: '{kilobytes} KB'
thinned:
  source: 3aywnu
  linted: v52h2b
  text: 为节省存储空间，已清理部分自动保留的历史版本。已通过的版本仍然保留。
milestonesLost:
  source: pxa0n2
  linted: k5env6
  text: 浏览器存储空间不足，为保存当前文件，已清理部分历史版本，其中可能有已通过的版本。如果之前导出过，重新导入即可找回。
historyUnsaved:
  source: y7k71p
  linted: g89vpd
  text: 当前文件已保存，但浏览器存储空间不足，放不下历史版本。请在“管理文件”中删除较大的文件或版本，或在离开前下载你的作答。
version.solved:
  source: amblhl
  linted: zutssp
  text: 第 {stage} 阶段，已通过
version.left:
  source: 9vvdll
  linted: 439qn4
  text: 第 {stage} 阶段，离开时
version.replaced:
  source: ztxr33
  linted: 9s4cho
  text: 第 {stage} 阶段，换用其他文件之前
version.deleted:
  source: 25ae4x
  linted: tvodsg
  text: 第 {stage} 阶段，删除文件之前
version.overwritten:
  source: csnqvk
  linted: naqn1g
  text: 第 {stage} 阶段，覆盖文件之前
version.merged:
  source: pyq6a5
  linted: dwzu29
  text: 第 {stage} 阶段，两份中较旧的一份
version.cluster:
  source: f7jtxt
  linted: 0exdx6
  text: 第 {stage} 阶段，来自保存的集群
version.link:
  source: vabtes
  linted: empjkd
  text: 第 {stage} 阶段，来自链接
version.damaged:
  source: 4pllku
  linted: qdt4oy
  text: 第 {stage} 阶段，无法读取的数据
deleteVersionSure:
  source: 55nf32
  linted: 3fngps
  text: 要删除 {date} 的版本吗？删除后无法恢复。
gitDiffers:
  source: u73fwo
  linted: b9soge
  text: 这些文件也会替换你的 Git 仓库。
keepLinked:
  source: ig8253
  linted: 5opd7o
  text: 把这些文件复制到我的历史版本
linkedKept:
  source: pxdkvm
  linted: 21egvv
  text: 文件已存入你自己项目的历史版本，你当前的文件没有变化。
linkedUnsaved:
  source: h1arfw
  linted: yvy5fc
  text: 浏览器的存储空间已满或被禁用，关闭本页后，复制的文件就会丢失。
uploadedStage:
  source: sl10v8
  linted: j91gc1
  text: 这些文件属于第 {theirs} 阶段，而你在第 {number} 阶段。所有阶段的目录都已包含在内。
leftOut:
  source: fykqik
  linted: ykwhvb
  text: 以下不评分的文件由工具生成或超出了容量，已略过：{paths}。
compare:
  source: pqd5rx
  linted: 9holq3
  text: 对比
skipped:
  source: xxrqfa
  linted: ahi84v
  text: 本阶段以第 {number} 阶段为基础，而你的文件还没有在当前浏览器中通过那个阶段。可以从存档点继续，你的文件会留在历史版本中。
behind:
  source: iuci9a
  linted: zgiqte
  text: 历史版本中有你在第 {number} 阶段的文件，完成的内容比当前文件更多。
ahead:
  source: y67x2q
  linted: om7e9i
  text: 所有阶段共用你的文件，上次修改是在第 {number} 阶段。如果在这个集群中无法运行，可以恢复较早的文件。
damaged:
  source: zgor56
  linted: kpcxtm
  text: 无法读取已保存的项目文件，原始文本已留在历史版本中。如果有导出文件，可在进度页面导入。
backUp:
  source: ffqlu7
  linted: dv9g1r
  text: 记得备份本阶段的成果。
onlyHere:
  source: btigcb
  linted: ar0ko0
  text: 你的文件只保存在当前浏览器中。
evictable:
  source: c6k5e1
  linted: 7azooy
  text: 当前浏览器拒绝了持久存储请求，可能会删除你的文件。
export:
  source: y5qlxz
  linted: a4sl7j
  text: 导出学习记录
live:
  source: 8fbl5p
  linted: csaohs
  text: 来自你的集群的实时页面
survives:
  source: v3s8bk
  linted: su2qbf
  text: 现在经得起
stillToCome:
  source: cjg3ik
  linted: z9xb84
  text: 后面的考验
backToFiles:
  source: 03d2b3
  linted: 8fq0vp
  text: 回到我的文件
yearSoFar:
  source: mjtt2p
  linted: 4lbqlf
  text: 回放到目前为止的日子
achieved.1:
  source: jzajwn
  linted: 0hx7zx
  text: 你的茶叶店开张了
threat.1:
  source: e2ioks
  linted: 37oz8v
  text: Pod 被删除
achieved.2:
  source: hhoyv8
  linted: hira06
  text: 你的茶叶店能接单了
threat.2:
  source: wvup6q
  linted: je70hl
  text: 密码变更
achieved.3:
  source: j5bn2f
  linted: 5cofoo
  text: 你的茶叶店能发收据和报表了
threat.3:
  source: hr18x8
  linted: pzwmbf
  text: 仓库服务器卡死
achieved.4:
  source: rziszx
  linted: h41y5k
  text: 你的茶叶店发布期间也照常营业
threat.4:
  source: ltibir
  linted: snn9ga
  text: 有缺陷的版本
achieved.5:
  source: 47sfy7
  linted: 4rdmgk
  text: 你的茶叶店会在顾客受影响时通知你
threat.5:
  source: yl3sfq
  linted: uww3ps
  text: 卡死、泄漏和隐蔽故障
achieved.6:
  source: m4bys9
  linted: whsaok
  text: 你的茶叶店能自己保管好订单了
threat.6:
  source: 7bdqve
  linted: hrvqon
  text: 数据表被误删
achieved.7:
  source: m8cvkt
  linted: cdyf0c
  text: 你的茶叶店有了域名和 HTTPS
threat.7:
  source: nxjse9
  linted: dlh1zd
  text: 陌生人窥探
achieved.8:
  source: neid43
  linted: 7jk29v
  text: 你的茶叶店可以推出礼品包装了
threat.8:
  source: iamxvm
  linted: ezokqi
  text: 数据库迁移
achieved.9:
  source: cr2mpz
  linted: jsbgy4
  text: 你的茶叶店不会让入侵者碰到数据
threat.9:
  source: t3g3w1
  linted: ypiqgy
  text: 入侵
achieved.10:
  source: deom98
  linted: s01r43
  text: 你的茶叶店可以迎接大促了
threat.10:
  source: z6uuih
  linted: rqc5or
  text: 订单高峰和节点宕机
achieved.11:
  source: 26tlog
  linted: ekxo90
  text: 你的茶叶店建成了，并且通过 Git 交付
threat.11:
  source: ejhl5a
  linted: bxq3l2
  text: 错误的合并
