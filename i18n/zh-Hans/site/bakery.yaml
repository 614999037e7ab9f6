description:
  source: nvoweo
  linted: 8umz2q
  text: 容器 shop 和 baker，中间隔着一堵墙。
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
crashGoal:
  source: e4v8z8
  linted: u8kcan
  text: 目标：让它崩溃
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
  source: axh9iz
  linted: p95k8i
  text: 共享内存
nodeMemory:
  source: wsdoxo
  linted: bqohlz
  text: 节点的内存
oldMenu:
  source: 6blpc7
  linted: 9mnvhs
  text: 旧菜单
newMenu:
  source: 8iqe3e
  linted: 9nmjzu
  text: 新菜单
knockDown:
  source: yvgosk
  linted: i8ruom
  text: 拆墙
rebuild:
  source: fxfzke
  linted: 4lfnpt
  text: 砌墙
