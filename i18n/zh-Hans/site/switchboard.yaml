stores:
  source: 71dyk0
  linted: bfb3vi
  text: 存储对象
controllerManager:
  source: lii2g7
  linted: iy3glu
  text: 控制器管理器
reconciles:
  source: 1e3t5e
  linted: 4ccx6a
  text: 调谐
schedules:
  source: bwbp4a
  linted: 72x8fn
  text: 选择节点
runs:
  source: ojezgz
  linted: j0ytd9
  text: 运行 Pod
routes:
  source: 2fvtaz
  linted: 4xx5vg
  text: 写入规则
due:
  source: twr62c
  linted: fzzev3
  text: 等待启动
delete:
  source: 8f22ne
  linted: m13kdj
  text: 删除
crash:
  source: 2j9iii
  linted: mrak02
  text: 使其崩溃
goal:
  source: fuqz77
  linted: 9ezt2r
  text: 目标：{goal}
goal.dead:
  source: ktfci6
  linted: h4dxut
  text: 退出却显示 Running
goal.running:
  source: pw85ap
  linted: 5cafpt
  text: 运行 {count} 个 Pod
goal.served:
  source: adj5nl
  linted: teu66b
  text: 用户得到响应
goal.stopped:
  source: oaisbt
  linted: pdsjjv
  text: 全停仍有响应
goal.lockedOut:
  source: j0xpzf
  linted: 1eoxy3
  text: 连不上
goal.call:
  source: 9s54jx
  linted: x02v01
  text: curl 集群 IP
goal.restored:
  source: xt7j9r
  linted: jd6cvl
  text: 找回 {app}
goal.listed:
  source: d7bzzr
  linted: bf11co
  text: 列出 4 项
turnsTitle:
  source: jlj4n4
  linted: d8h4tn
  text: 步数
turns:
  source: k7u9i8
  linted: 6p9fwl
  text: 已用 {taken}/{limit} 步
missing:
  source: eycted
  linted: a45lcg
  text: 没有 Pod
noNode:
  source: 4zx4nu
  linted: qf0cp1
  text: 未分配节点
restarts:
  source: 4vxr3i
  linted: h671n2
  text: 已重启 {count} 次
dead:
  source: 8jxuse
  linted: vp08zv
  text: 已退出
served:
  source: dfa75h
  linted: dnaeaa
  text: 正常服务
container:
  source: 8lxg46
  linted: 19n461
  text: 容器
untested:
  source: k3da9w
  linted: z05gl3
  text: 还有响应吗？
noRoute:
  source: d080gv
  linted: 04czth
  text: 没有就绪的端点
failing:
  source: retrar
  linted: htac3x
  text: 请求失败
controlPlane:
  source: qhusvy
  linted: 57bz9i
  text: 控制平面
checked:
  source: zmr3d6
  linted: lny8ow
  text: 已校验
stored:
  source: mpwxli
  linted: 85hnfn
  text: 已保存
createdSet:
  source: gcc0pw
  linted: 1or13s
  text: 已建 ReplicaSet
created:
  source: v9yqxq
  linted: 2mubn1
  text: 已创建 Pod
scheduled:
  source: o51rz9
  linted: bxn7vs
  text: 已选定节点
picked:
  source: 2jni1j
  linted: nb0qiz
  text: 选定 {node}
started:
  source: 83j49n
  linted: gkrxp4
  text: 已启动
listed:
  source: a002uh
  linted: ts6qpb
  text: 已登记 IP
routed:
  source: o2t06t
  linted: 8r9hz6
  text: 已添加规则
marked:
  source: 6n7t0r
  linted: rz8h5v
  text: 标记 NotReady
stoppedIt:
  source: wy3564
  linted: mgzbpd
  text: 已将其停止
restarted:
  source: e1bed9
  linted: sw1te4
  text: 已恢复
compared:
  source: jp43cq
  linted: jy4q7i
  text: 期望 {desired}，实际 {found}
podDeleted:
  source: fdljtr
  linted: qfkwk3
  text: Pod 已删除
podAddresses:
  source: cysptl
  linted: rvutda
  text: Pod IP 列表
rule:
  source: td75db
  linted: vpb8sj
  text: 规则
emptyStall:
  source: 6btqut
  linted: v55s26
  text: 空位
podReady:
  source: h4k0n4
  linted: e7y5yl
  text: Pod 已就绪
podFor:
  source: bmjcwu
  linted: 834wad
  text: '{node} 的 Pod'
podWithoutNode:
  source: gyt3oo
  linted: 5u3e9h
  text: Pod 尚无节点
rejected:
  source: pns1x8
  linted: cmw1ev
  text: '{name}：失败'
waiting:
  source: cw7t0e
  linted: isdgr6
  text: '{name}：等待'
newPod:
  source: mudkke
  linted: i5xvpz
  text: 新
gonePod:
  source: 6vn4si
  linted: 50pors
  text: 已删
tooFull:
  source: qf1s10
  linted: 124rze
  text: 放不下
passes:
  source: 2obw6c
  linted: b940tq
  text: 放得下
score:
  source: mw5ktw
  linted: z18qu8
  text: 得分 {score}
lastHeartbeat:
  source: 45hn5z
  linted: ejogd5
  text: 上次心跳：{seconds} 秒前
countsAsReady:
  source: 410jfy
  linted: q6iu99
  text: 就绪
countsAsUnready:
  source: b4zfa5
  linted: nw4zte
  text: 标记为未就绪
question.stored:
  source: d7b6e8
  linted: 6nypmz
  text: 已保存？
question.created:
  source: vvx2l7
  linted: w2colx
  text: 已创建？
question.scheduled:
  source: yjfrs5
  linted: r0z7ue
  text: 有节点？
question.started:
  source: i2zagv
  linted: foxstf
  text: 在运行？
stop:
  source: y36me3
  linted: yxwzyn
  text: 停止 {name}
stopAll:
  source: 5w8en6
  linted: v5h201
  text: 停止所有 {name}
