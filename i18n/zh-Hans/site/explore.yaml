stopPreviews:
  source: xu35sm
  linted: gyic8n
  text: 停止预览动画
animatePreviews:
  source: vd9laa
  linted: qcuqud
  text: 播放预览动画
title:
  source: fc0tgp
  linted: oftylg
  text: 探索
lead:
  source: f8hslq
  linted: jq4ezc
  text: 每张图用十秒左右讲清一个概念。所有结果都由浏览器中的模拟集群算出。
readChapter:
  source: djfnac
  linted: 1g4e9w
  text: 阅读相关章节：{title}
more:
  source: bwbnco
  linted: ss3na1
  text: 继续探索
ownPage:
  source: nr3ak8
  linted: vkri7d
  text: 在单独的页面中打开
play:
  source: 2f9s86
  linted: r7rn7y
  text: 播放
pause:
  source: 7op0gv
  linted: d8de6v
  text: 暂停
restart:
  source: u6ei6u
  linted: pmetk4
  text: 从头再来
time:
  source: p8sdcd
  linted: ml8j6w
  text: 播放进度
loading:
  source: n1ula1
  linted: 2y7sua
  text: 正在启动模拟器……
failed:
  source: 2uc589
  linted: grrqa4
  text: 模拟器已停止：{cause}
hurry:
  source: wbykho
  linted: gp9ix4
  text: '{times} 倍速'
remove:
  source: rvru2g
  linted: 3g1gjn
  text: 移除
was:
  source: z99h84
  linted: vlw3b2
  text: 上次 {value}
copyLink:
  source: 0ocvf4
  linted: 1tqfve
  text: 复制链接
copied:
  source: dpfmuw
  linted: sj6uez
  text: 已复制链接
notCopied:
  source: 1xz3pd
  linted: redqdt
  text: 请从地址栏复制
probes:
  source: 8th6lv
  linted: d958o6
  text: 探针
container:
  source: cm7wpl
  linted: 5k517t
  text: 容器
requests:
  source: rhu5oq
  linted: 4b63gw
  text: 用户请求
starting:
  source: nhhg6o
  linted: 6wptx0
  text: 启动中
serving:
  source: 9nkoqd
  linted: riwckr
  text: 服务中
hook:
  source: agn8dm
  linted: 4nj7ny
  text: preStop 钩子
stopping:
  source: nl71s8
  linted: iclbvk
  text: 停止中
backOff:
  source: zdi106
  linted: iwikgz
  text: CrashLoopBackOff
needs:
  source: cu9k57
  linted: d0h6ap
  text: 启动需要 {seconds} 秒
grace:
  source: 5ujfzp
  linted: h4hik6
  text: 发起删除，宽限期开始
shared:
  source: z1f1bw
  linted: pgz9bg
  text: 共享
private:
  source: bie1bq
  linted: ncjjss
  text: 独享
stack:
  source: 0m5tx2
  linted: dx2slp
  text: 网络协议栈
bridge:
  source: k3klg6
  linted: jsdz26
  text: 网桥 {name}
buildNamespace:
  source: 1nd7zk
  linted: rdyx9z
  text: 1. 运行时创建网络命名空间。
buildVeth:
  source: hwojw2
  linted: fyha3j
  text: 2. 插件创建 veth pair。
buildChild:
  source: 5qvwsv
  linted: oo6bgf
  text: 2. 插件创建 {kind} 类型的子接口。
joinBridge:
  source: 0ptr76
  linted: dj4miu
  text: 3. 插件把一端接到网桥上。
joinStack:
  source: 7h18fd
  linted: jf065g
  text: 3. 另一端留在节点上。
joinParent:
  source: zu9miq
  linted: vjmg8b
  text: 3. 子接口通过 {parent} 发包。
buildAddress:
  source: a6ojep
  linted: nplhui
  text: 4. Pod 获得地址 {address}。
pingOut:
  source: 6ept6l
  linted: d2poj7
  text: 5. ping 包发往 Pod。
pingBack:
  source: ce0ahu
  linted: tqq7hq
  text: 6. 收到回包。
pingLost:
  source: qp0k8v
  linted: qrsky6
  text: 6. Pod 收不到这个包。
stopped:
  source: 41fk2g
  linted: p75ldx
  text: 已停止
none:
  source: pjqgcf
  linted: ba03oe
  text: 无
nothing:
  source: qurovp
  linted: cus8k5
  text: （空）
node:
  source: qd9goo
  linted: ez7xyt
  text: 节点 {name}
