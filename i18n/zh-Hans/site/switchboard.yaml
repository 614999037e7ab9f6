stores:
  source: 71dyk0
  linted: bfb3vi
  text: 存储对象
creates:
  source: 55f098
  linted: e26bca
  text: 创建 Pod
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
  source: y5112b
  linted: 77wequ
  text: 目标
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
allOff:
  source: u4r1ax
  linted: l3c0vf
  text: 全部关闭
noRoute:
  source: yz3j9w
  linted: 9zundn
  text: Service 没有 Pod
failing:
  source: pj1itc
  linted: dkhuau
  text: 没有响应！
