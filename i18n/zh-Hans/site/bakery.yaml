description:
  source: o8noss
  linted: ps1vot
  text: 容器 shop 和 baker，以及它们在 Pod 中共享的资源。
fresh:
  source: a89lm9
  linted: 42b45i
  text: 顾客拿到了新鲜的{good}。
burnt:
  source: 4vbhd9
  linted: 23smuj
  text: 顾客拿到了烤焦的{good}。
missing:
  source: 67mvz2
  linted: yp8yod
  text: 顾客没拿到{good}。
coffee:
  source: z5xf7x
  linted: g7peel
  text: 咖啡
cake:
  source: bgqxr6
  linted: aa2he1
  text: 蛋糕
bread:
  source: 8m3oqq
  linted: zo1yo7
  text: 面包
customers:
  source: 9xeb58
  linted: ak0ydn
  text: 顾客
container:
  source: 8lxg46
  linted: 19n461
  text: 容器
sidecar:
  source: j047uw
  linted: s2817a
  text: 边车容器
noPod:
  source: eycted
  linted: a45lcg
  text: 没有 Pod
stopped:
  source: 6wfy83
  linted: 9sfh1c
  text: 未运行
killed:
  source: 3zgiyw
  linted: 7pcp4t
  text: 被终止
portTaken:
  source: d86q6g
  linted: kff5ti
  text: 崩溃：端口被占用
port:
  source: wkyeao
  linted: i2x9pr
  text: 端口 {port}
mountedAt:
  source: 04wet9
  linted: u4470e
  text: 挂载在 {path}
serveGoal:
  source: nz0nrl
  linted: u70xy0
  text: 目标：提供新鲜的 /{file}
shortGoal:
  source: h70x85
  linted: y2aovf
  text: 目标：/{file}
crashGoal:
  source: sdewys
  linted: 94egwo
  text: 目标：让 shop 崩溃
reloadGoal:
  source: hv6sef
  linted: pkc4a4
  text: 目标：重载 nginx，不重启
holderGoal:
  source: du6gre
  linted: vbbymc
  text: 目标：找出谁持有 IP
addressGoal:
  source: d4kul5
  linted: kfo1ay
  text: 目标：Pod 不变，IP 变
startsAfter:
  source: 9td1gj
  linted: r0eion
  text: '{seconds} 秒后监听'
restart:
  source: ziu8rs
  linted: v5amgg
  text: 重启
restarts:
  source: znk7fp
  linted: qyo96n
  text: 重启次数：{count}
hostname:
  source: an43zt
  linted: icm7sk
  text: 主机名：{name}
memory:
  source: mn8qsd
  linted: 0cfn2y
  text: IPC 命名空间
nodeMemory:
  source: wmxhzk
  linted: e7hs7s
  text: 节点的 IPC 命名空间
oldMenu:
  source: 4vemld
  linted: cc60c2
  text: 旧配置
newMenu:
  source: opv7ut
  linted: usyftf
  text: 新配置
share:
  source: vy078b
  linted: rdjk1c
  text: 共享 PID
separate:
  source: mf7ya5
  linted: ottutz
  text: 取消共享
sharedPids:
  source: 0ttiwn
  linted: 0vfgw6
  text: 同一个 PID 命名空间
ownPids:
  source: 8jdsrx
  linted: 3cgddh
  text: 两个 PID 命名空间
network:
  source: rsvwfg
  linted: cj5yrv
  text: 网络命名空间
emptyDir:
  source: 44rqfv
  linted: s2tdc7
  text: emptyDir 卷“{name}”
pause:
  source: kt0pek
  linted: 131edy
  text: pause 容器
newPause:
  source: wtkvhx
  linted: ddiiii
  text: 新的 pause 容器
held:
  source: hbzlei
  linted: 9tkhtj
  text: 网络、IPC、UTS 命名空间
pending:
  source: 5gvs9f
  linted: akm2de
  text: Pending：没有节点
requests:
  source: 6ce4wd
  linted: 5o2pq5
  text: 请求 {millis}m
needs:
  source: 9oj0hy
  linted: 950vlq
  text: 需要 {millis}m
cpu:
  source: nemooh
  linted: xfs845
  text: CPU {millis}m
