title:
  source: haazua
  linted: 4qt8ap
  text: 练习场
description:
  source: bjdda4
  linted: ytoc17
  text: 浏览器中的 Kubernetes 模拟集群：可以提交清单、注入故障，还能对比两个分支。
help:
  source: 0m2xvv
  linted: i89tar
  text: 帮助
drill:
  source: ewbbs5
  linted: ks2s0w
  text: 演练你自己的应用
cluster:
  source: 7dueip
  linted: mrrdv7
  text: 集群拓扑
stacked:
  source: 3u930s
  linted: twhrkw
  text: 1 个 etcd 成员
external:
  source: cf41fn
  linted: bo5uq2
  text: 3 个 etcd 成员
sandboxed:
  source: b61bom
  linted: f0obdy
  text: 集群无法在这个框架中启动。请在 iframe 的 sandbox 属性中加上 allow-same-origin。
fork:
  source: 6nypm4
  linted: 4jc6y5
  text: 创建分支
closeFork:
  source: yj2u45
  linted: wv5m5t
  text: 关闭分支 B
closeSure:
  source: jt5xdj
  linted: ucstoh
  text: 要丢弃分支 B 及其文件吗？
branchA:
  source: 4a5b7o
  linted: pbjuam
  text: 分支 A
branchB:
  source: 5h8nzd
  linted: kh2ak7
  text: 分支 B
unsaved:
  source: dr67h7
  linted: rdoxwn
  text: 不会保存或分享
faults:
  source: nf7bgs
  linted: 348dc3
  text: 故障
experiments:
  source: 6bdhj2
  linted: gxssxz
  text: 试一试
heal:
  source: 6v8iav
  linted: 4pym0k
  text: 删除 Pod
scale:
  source: g0jloy
  linted: efywod
  text: 扩容到 10 个
badRollout:
  source: uiiya5
  linted: 8xlszu
  text: 发布有问题的镜像
faultHelp:
  source: dq1qss
  linted: w5trcx
  text: 点击节点、链路或组件，即可注入故障。
panes:
  source: d7bhmn
  linted: 8zw6s6
  text: 窗格
newFile:
  source: 47vita
  linted: tuntfr
  text: 新建文件
fileName:
  source: izxwp7
  linted: xxe4su
  text: 输入新文件的名称，之后可以把内容粘贴到编辑器中。
rename:
  source: 6owz18
  linted: ixcvlu
  text: 重命名
newName:
  source: 4w2fuz
  linted: fxoftl
  text: '{name} 的新名称'
taken:
  source: 209ss2
  linted: mn2l2x
  text: '{name} 已存在，请换一个名称。'
delete:
  source: 8f22ne
  linted: m13kdj
  text: 删除
deleteSure:
  source: nk6q4l
  linted: 6021gu
  text: 要删除 {name} 吗？用它创建的对象仍会留在集群中。
replace:
  source: s800gb
  linted: m25twv
  text: 替换
replaceSure:
  source: atmloi
  linted: 81qu2a
  text: 练习场里已有另一个版本的 {names}。要用你刚打开的版本替换它吗？
notApplied:
  source: fkp2at
  linted: 3l0a8j
  exempt: true
  text: “提交配置”只读取顶层的 .yaml、.yml 和 .json 文件，所以会跳过 {names}。
upload:
  source: r9wakd
  linted: w6pito
  text: 打开文件
uploadDirectory:
  source: nfkvjc
  linted: nb6tgo
  text: 打开目录
drop:
  source: dxvgth
  linted: 9srgs8
  text: 或拖到这里
added:
  source: kv7azq
  linted: yti16j
  text: 已添加 {name}。
reading:
  source: jkyyj9
  linted: grjivr
  text: 正在读取文件……
addedFiles:
  source: 3yoxmc
  linted: 3qb24e
  text: 已添加 {count} 个文件。
addedDirectory:
  source: 5onggt
  linted: ucywqd
  text: 已添加 {name}，共 {count} 个文件。要部署它，请执行：{command}
skipped:
  source: 1mrfjb
  linted: e9kp4y
  text: 跳过的文件
allFiles:
  source: 39rwxu
  linted: 62hn8u
  text: 从 {count} 个文件中选择
notSaved:
  source: jd2hk0
  linted: oflrzx
  text: 添加的 {count} 个文件太大，无法保存或分享。刷新页面后以及在分享链接中，这些文件和用它们创建的对象都不存在。
unknownLab:
  source: 1n2crl
  linted: 1mrmb0
  text: 实验“{id}”不存在。实验 ID 的格式为“章/名称”，例如 probes/slow-starter。
link:
  source: 0ns0z1
  linted: 5nx7y2
  text: 链路 {name}
cutLink:
  source: v2ixwg
  linted: aceeh9
  text: 链路 {name}，已切断
power.on:
  source: 5kcxw4
  linted: f3tv74
  text: 让 {name} 宕机
power.off:
  source: v1bj6g
  linted: 5tqcx7
  text: 让 {name} 开机
link.on:
  source: s94e6l
  linted: hib37x
  text: 切断 {name}
link.off:
  source: letwh3
  linted: n3aciv
  text: 恢复 {name}
process.on:
  source: y36me3
  linted: yxwzyn
  text: 停止 {name}
process.off:
  source: kzl20l
  linted: c4hiq3
  text: 启动 {name}
traffic.on:
  source: m2ad1q
  linted: vqsayo
  text: 让 {name} 停止发送请求
traffic.off:
  source: hyvonz
  linted: 2jmzpu
  text: 让 {name} 开始发送请求
