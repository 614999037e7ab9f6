container:
  source: kxea5j
  linted: 7gukoj
  text: 容器 {name}
port:
  source: wkyeao
  linted: i2x9pr
  text: 端口 {port}
theProcess:
  source: u3b0lf
  linted: imzt7g
  text: 进程
newPod:
  source: mhx6xy
  linted: ea3my4
  text: 新 Pod
restarted:
  source: q5jrwn
  linted: 28owhr
  text: '{name}，重启 {count} 次'
waiting:
  source: vwn4j8
  linted: id71iz
  text: 等待中
running:
  source: ndnaew
  linted: kvxvhi
  text: 运行中
unready:
  source: spivni
  linted: ticbog
  text: 未就绪
completed:
  source: mj9sts
  linted: o97z14
  text: 已完成
crashed:
  source: mybam8
  linted: c7jbik
  text: 已崩溃
taken:
  source: kx8g8a
  linted: smi3d8
  text: 端口已占用
afterExit:
  source: umri4c
  linted: a9dshu
  text: 等 {number} 退出
afterStart:
  source: irhd1i
  linted: 65co4b
  text: 等 {number} 启动
volume:
  source: ig6ejw
  linted: ze87p5
  text: 卷 {name}
zone:
  source: ohb0uo
  linted: wud4ie
  text: 可用区 {name}
runningCount:
  source: 48pgol
  linted: 6yzzpn
  text: '{count} 个在运行'
noRule:
  source: dwlymw
  linted: 7alroi
  text: 没有可用区规则
preferSpread:
  source: nq47ns
  linted: vn4drc
  text: 尽量均匀分布
requireSpread:
  source: 5swbcj
  linted: w7czsa
  text: 必须均匀分布
onePerZone:
  source: 35j9oi
  linted: 4g59es
  text: 每个可用区最多一个
taint:
  source: n6rhc9
  linted: bx8559
  text: 有污点
write:
  source: yy9ql6
  linted: 8fughf
  text: 写入
quorum:
  source: myuopn
  linted: j1fy4i
  text: 需要 {members} 个成员中的 {quorum} 个
heartbeat:
  source: kffk6c
  linted: jdxh1k
  text: 心跳
restart:
  source: i3f4qp
  linted: 22jxis
  text: 重启
logs:
  source: 2ucug2
  linted: lbqq0f
  text: 日志
serving:
  source: 086xb1
  linted: 80lgm2
  text: 客户端
killedPod:
  source: isvd5a
  linted: gmpt33
  text: 崩溃的 Pod
runningPod:
  source: x6ddlz
  linted: 2x8fga
  text: 运行的 Pod
apiServer:
  source: de808r
  linted: 7k096u
  text: API 服务器
kubeletStopped:
  source: zzhavh
  linted: du7ev4
  text: kubelet 已停止
freeRoom:
  source: 5qmn67
  linted: 8ew08w
  text: 空闲资源
balance:
  source: uufigb
  linted: apqruk
  text: CPU 与内存均衡
preferred:
  source: 712qbk
  linted: 880sxl
  text: 偏好
requests:
  source: quprxr
  linted: 4gc429
  text: 申请 {count} 个 CPU
freeCpus:
  source: h0j0r7
  linted: cghbcq
  text: 空闲 {count} 个 CPU
node:
  source: qd9goo
  linted: ez7xyt
  text: 节点 {name}
bridge:
  source: 6gzio3
  linted: u7zg4u
  text: 网桥
routing:
  source: itbc3h
  linted: kij8v3
  text: 路由
router:
  source: uvn5tg
  linted: pjzrsq
  text: 路由器
via:
  source: 5e6jd0
  linted: a403k1
  text: 经 {name}
noRoute:
  source: bugp7d
  linted: iagylc
  text: 没有路由
reply:
  source: bmiajq
  linted: 3uf9lx
  text: 应答
sandbox:
  source: w8spfs
  linted: 8payhx
  text: 沙箱
defaultRoute:
  source: xnb9wg
  linted: a97xwm
  text: 其他地址
notConnected:
  source: takjbm
  linted: p6anty
  text: 不相连
bypass:
  source: hx8x8i
  linted: 20ns6n
  text: 旁路
unknownToRouter:
  source: gc3gka
  linted: z5apfp
  text: 路由器不认识 Pod
linkSwitch:
  source: fbm2b1
  linted: p4onmy
  text: 交换机
noUTurn:
  source: kyvbgx
  linted: f0tei6
  text: 交换机不允许掉头
unanswered:
  source: 8uxeh1
  linted: hjoga1
  text: 节点外无人应答
own:
  source: kdg5a6
  linted: tdp1pg
  text: 自己的 {name}
saved:
  source: dq0oyj
  linted: g73hmp
  text: 已保存
notSaved:
  source: hwro9n
  linted: s9pdkr
  text: 未保存
avoidedNode:
  source: 9vgdo3
  linted: xx79ou
  text: “{taint}”节点，尽量避开
avoided:
  source: 29xst5
  linted: f7yhgy
  text: 尽量避开
restartedPod:
  source: rcviie
  linted: se5hzd
  text: 已重启的 Pod
free:
  source: ouul9y
  linted: co5bj5
  text: 空闲 {count}
balanceShort:
  source: 031z73
  linted: 6mi58g
  text: 均衡
connections:
  source: de6hnq
  linted: r0t15b
  text: '{count} 条连接'
left:
  source: fcwjn5
  linted: 66mh2w
  text: 剩 {count} 条
takes:
  source: wl5hcf
  linted: zxqp2i
  text: 分走 {percent}%
takesThird:
  source: lo4ryr
  linted: aavsur
  text: 分走三分之一
takesHalf:
  source: tin260
  linted: 5zdgcl
  text: 分走一半
takesRest:
  source: eewa2c
  linted: rzogwt
  text: 分走其余
takesAll:
  source: tl1hnu
  linted: 5jjojp
  text: 分走全部
rulesOn:
  source: ool6oz
  linted: eyeiux
  text: '{node} 上的规则'
proxyCopies:
  source: ouss83
  linted: 0jrezq
  text: kube-proxy 运行中
proxyStopped:
  source: fcvcu6
  linted: llyy9l
  text: kube-proxy 已停止
endpointRemoved:
  source: yudgsi
  linted: 4d97fx
  text: 已移除
podCount:
  source: gs85zb
  linted: dgu6g3
  text: Pod 数
cpuRequest:
  source: fchr1g
  linted: qyxqet
  text: 资源请求
cpuTarget:
  source: u4x9yn
  linted: 4at6qa
  text: 目标
noRuleMatches:
  source: zwqnvv
  linted: y3dcxi
  text: 没有规则匹配
hasNoRule:
  source: dlvatc
  linted: cd2vw5
  text: 没有规则
asks:
  source: 0bveb3
  linted: o0iisb
  text: '{name} 查询'
forwards:
  source: 3o609u
  linted: 82fzck
  text: 转发
noRecord:
  source: kjbeg6
  linted: 9zg9t5
  text: 没有记录
timeout:
  source: ou0fqg
  linted: l4f9fj
  text: 超时
writeWaits:
  source: o7wi4l
  linted: acwn8j
  text: 写入等待 {millis} 毫秒
replyOf:
  source: 14czn8
  linted: vxegtn
  text: 来自 {names} 的响应
millis:
  source: zlt1fq
  linted: l56w22
  text: '{millis} 毫秒'
missing.address:
  source: w4f9z6
  linted: k1g94a
  text: 没有地址
missing.gateway:
  source: way140
  linted: wggr6c
  text: 没有默认路由
