title:
  source: 8q1jvp
  linted: icn3oc
  text: 演练你的应用
lead:
  source: 5mrcdi
  linted: z7qc6t
  text: 发布新版本、排空节点或节点故障时，它会丢请求吗？在模拟集群里试一试。
starting:
  source: 6vo12m
  linted: 88zntt
  text: 正在启动模拟器……
files:
  source: 38hncd
  linted: csf5b3
  text: 你的文件
drop:
  source: mdt6us
  linted: pwux4l
  text: 把清单、kustomization 或 chart 拖到页面的任意位置。
private:
  source: pa54f5
  linted: 5giqdt
  text: 不会上传任何内容。
kept:
  source: nh7aot
  linted: ofowsb
  text: 关闭之前，这个标签页会保留你的文件、补丁和假设。它们不会随学习进度保存或导出。
notKept:
  source: e2w4xe
  linted: iug714
  text: 这个标签页的空间不足以保留全部内容，刷新后会丢失。离开前请先下载补丁。
wasNotKept:
  source: ke66j6
  linted: vjtbhp
  text: 这个标签页的空间不足，未能保留你的文件或输入的文本，所以显示的是示例。请重新添加。
forget:
  source: hzh693
  linted: qd0b9w
  text: 移除我的文件
forgetSure:
  source: fxvo4x
  linted: eghe2j
  text: 这会从当前标签页移除你的文件、补丁和假设，并重新显示示例。
dropNow:
  source: ws1n3q
  linted: 54i7t0
  text: 松开即可开始演练。
chooseDirectory:
  source: 6g5ltt
  linted: ees41w
  text: 选择目录
chooseFiles:
  source: 829rtj
  linted: ztoys1
  text: 选择文件
paste:
  source: tgzf0l
  linted: witxbe
  text: 粘贴 YAML
yaml:
  source: egqqsu
  linted: d76kts
  text: YAML 格式的清单
run:
  source: 0ihpuy
  linted: 4ep5lc
  text: 开始演练
close:
  source: qusrpa
  linted: rb2qfg
  text: 关闭
reading:
  source: jkyyj9
  linted: grjivr
  text: 正在读取文件……
scope:
  source: gudxxn
  linted: b7n36e
  text: 演练范围
everything:
  source: 0juvg0
  linted: cmb2fe
  text: 全部
values:
  source: i0iem5
  linted: vn0bhf
  text: values 文件，按勾选的顺序生效
addValues:
  source: uqqkgt
  linted: oabbgt
  text: 添加 values 文件
release:
  source: 4uy046
  linted: lk3qht
  text: Release 名称
example:
  source: 4nnf9j
  linted: qw4qcl
  text: 示例：{name}
opened:
  source: kl7bnw
  linted: ua32ak
  text: '{name}（{count} 个文件）'
openedSeveral:
  source: p7npp2
  linted: kjwu4r
  text: '{count} 个文件'
planning:
  source: 2gag8o
  linted: 6mgurn
  text: 正在查找工作负载……
running:
  source: a08ofw
  linted: 8x4u2i
  text: 共 {count} 项演练，已完成 {done} 项……
settling:
  source: abkqrg
  linted: gbf42e
  text: 正在一起验证补丁……
cancel:
  source: e7ap4i
  linted: efm2ba
  text: 取消
cancelled:
  source: a55qlr
  linted: 3kvt8f
  text: 已取消，其余的演练没有运行。
runAgain:
  source: i8phjw
  linted: 9eqk0s
  text: 重新运行
crashed:
  source: 2uc589
  linted: grrqa4
  text: 模拟器已停止：{cause}
refused:
  source: uzuju0
  linted: 0s9lkd
  text: 无法用这些文件演练。
someFailed:
  source: zypi4x
  linted: ry7z9g
  text: '{total} 项演练中有 {count} 项未通过。'
contradicted:
  source: 87fug4
  linted: w1w9m0
  text: 未通过：对象之间有 {count} 处相互矛盾。
allPassed:
  source: t0zh57
  linted: d3ydga
  text: 在这些假设下，{count} 项演练全部通过。
noneFailed:
  source: b9vhx7
  linted: pybrg4
  text: '{total} 项演练中有 {count} 项通过，其余的无法进行。'
someUntried:
  source: 6bgbed
  linted: xawkqm
  text: 有 {count} 项内容无法演练。
someAccepted:
  source: jasay9
  linted: 47rgga
  text: 其中 {count} 项已接受。
onlyMetrics:
  source: jqoyex
  linted: r69mce
  text: 所有 Service 都只提供指标，因此无需演练。
skippedWorkloads:
  source: y6xw9f
  linted: xfbgvq
  text: 只提供指标的工作负载
withoutPatch:
  source: lgl9nd
  linted: two7hf
  text: 没有补丁的失败
applyAll:
  source: szo4zr
  linted: 1k586s
  text: 应用全部补丁
patched:
  source: t2a5he
  linted: k7oczl
  text: 补丁只在本页面中生效，你的文件没有改动。
discard:
  source: ne1zwx
  linted: axa9xy
  text: 丢弃补丁
discardSure:
  source: ntr331
  linted: qgfvja
  text: 这项更改会丢弃你已经打上的补丁。如需保留，请先下载。
undo:
  source: msql51
  linted: lqi6p6
  text: 撤销
downloadApplied:
  source: j1g3lr
  linted: lermf4
  text: 下载这些修改
export:
  source: mew7h1
  linted: 485axd
  text: 下载 Kustomize 或 Helm 格式
exporting:
  source: tq2h0q
  linted: rcrnd4
  text: 正在重新渲染你的文件，以验证补丁的每种形式……
unpack:
  source: ptru6u
  linted: g31us3
  text: 请把 zip 文件解压到 kustomization 旁边，或者运行 Helm 的目录中。其中的 README 包含以下步骤：
workload:
  source: hw8uq7
  linted: gbcjyv
  text: 工作负载
cell:
  source: 685e3y
  linted: 8cxwbr
  text: '{workload} 的“{drill}”演练：{status}'
times:
  source: dwluap
  linted: uuwn4s
  text: 时间表示请求失败持续了多久。
pending:
  source: lmcya5
  linted: eqvaqz
  text: 等待中
notRun:
  source: 12xhad
  linted: clws9r
  text: 未运行
assumptions:
  source: 7qpk1h
  linted: 4u65ul
  text: 假设
image:
  source: z4ccyv
  linted: 9nhnj4
  text: 镜像
allImages:
  source: r2ryni
  linted: tpgd58
  text: 所有镜像
startSeconds:
  source: r5nfhu
  linted: tt3v4m
  text: 启动耗时（秒）
requestMillis:
  source: m9i21r
  linted: vll3hj
  text: 请求耗时（毫秒）
onSigterm:
  source: ux0q6b
  linted: h6r69e
  text: 收到 SIGTERM 后
sigterm.drain:
  source: y2mlty
  linted: o94l7k
  text: 处理完已有请求
sigterm.close:
  source: hpgyhx
  linted: cqfvpg
  text: 关闭连接
sigterm.exit:
  source: ateeok
  linted: t6vj7m
  text: 立即退出
sigterm.ignore:
  source: 88z4rd
  linted: dl936s
  text: 不予理会
keepAlive:
  source: a4ecde
  linted: pxmxr1
  text: 客户端使用长连接
range:
  source: 1ppp8l
  linted: jakfei
  text: 请输入 0 到 {max} 之间的整数。
notYourCode:
  source: 9hjhno
  linted: yzcded
  text: 这里不运行你的代码，请描述它的行为。
passesIf:
  source: xkj1b0
  linted: y43vfy
  text: '{event}。通过条件：{condition}。'
cause:
  source: 10oy28
  linted: mepsnb
  text: 未通过的原因
fix:
  source: muichn
  linted: aj6kzp
  text: 修复方法
tested:
  source: ljtdzw
  linted: j6detu
  text: 已用这个补丁重新演练，结果通过。
apply:
  source: 1lqtdd
  linted: 0x1qne
  text: 应用补丁
patch:
  source: g5ab9q
  linted: lebv8s
  text: 补丁
copy:
  source: uz63fb
  linted: k7pjob
  text: 复制
copied:
  source: uqm08b
  linted: 4xyiyj
  text: 已复制。
notCopied:
  source: 99n0cp
  linted: 5ud382
  text: 浏览器不允许复制，请手动选中文本。
download:
  source: x16l5d
  linted: kgix8i
  text: 下载
patchUse:
  source: myub6i
  linted: 6f84uf
  text: 请把这些字段合并到你的清单中，或者在结果旁下载 Kustomize 或 Helm 格式。
before:
  source: 7akor9
  linted: b163mc
  text: 修复前
after:
  source: p47ypx
  linted: ujo2p5
  text: 应用补丁后
preparing:
  source: 3u6xgj
  linted: kvx5fk
  text: 正在准备回放……
closeUp:
  source: gvar2m
  linted: 15ee3o
  text: 查看单个 Pod 的细节
wholeCluster:
  source: ky3bh4
  linted: dfchmr
  text: 查看所有 Pod
notes:
  source: 0ogmr1
  linted: 6yxpj8
  text: 演练省略和假设了什么
counted:
  source: z10g3h
  linted: ppwaz8
  text: '{heading}（{count}）'
moreNotes:
  source: j71hr8
  linted: t9qdbi
  text: 另有 {count} 项。
manual:
  source: b2s8og
  linted: k44pa6
  text: 演练的原理，以及如何在 CI 中运行
service:
  source: fzfk87
  linted: 8ubbk8
  text: Service {name}
lost:
  source: awlgqt
  linted: wtqjwu
  text: 丢失 {count} 个
waitingPods:
  source: b7i04q
  linted: vrasb3
  text: '{count} 个 Pod 在等待节点'
node.draining:
  source: w8dpgv
  linted: lawtiz
  text: 排空中
node.down:
  source: tx7xu9
  linted: raye6m
  text: 已断电
pod.absent:
  source: 6vn4si
  linted: rpe45y
  text: 已删除
pod.waiting:
  source: lmcya5
  linted: eqvaqz
  text: 等待中
pod.starting:
  source: nhhg6o
  linted: 6wptx0
  text: 启动中
pod.serving:
  source: 9nkoqd
  linted: riwckr
  text: 服务中
pod.stopping:
  source: nl71s8
  linted: iclbvk
  text: 停止中
pod.down:
  source: r5rhlk
  linted: wzset4
  text: 已宕机
losing:
  source: cdy2fr
  linted: fkxc4t
  text: 收到请求，但无法响应
losing.early:
  source: ihn037
  linted: y4te51
  text: 尚未监听
losing.late:
  source: 41fk2g
  linted: p75ldx
  text: 已停止
restart:
  source: uounqk
  linted: 5j77x1
  text: 重启
oldVersion:
  source: kvnb3u
  linted: wf9a0s
  text: 旧
newVersion:
  source: mudkke
  linted: i5xvpz
  text: 新
pods:
  source: gs85zb
  linted: 0e1nnd
  text: Pod
oldPods:
  source: 2e9dun
  linted: e60viz
  text: 旧 Pod
newPods:
  source: 180ybl
  linted: 0ffkqa
  text: 新 Pod
requests:
  source: cf1mxj
  linted: g7htiq
  text: 请求
seconds:
  source: 2luxes
  linted: 9qmkkx
  text: '{count} 秒'
