namespace:
  source: 8s4h69
  linted: e9xdai
  text: 命名空间 {name}
egress:
  source: 1tb68y
  linted: 7gjzi9
  text: 出站
ingress:
  source: w0o9kw
  linted: oyi53p
  text: 入站
noPolicy:
  source: mqwywj
  linted: 9vxj7d
  text: 没有策略
allowsNothing:
  source: l9frty
  linted: jxy8lu
  text: 全部禁止
onlyTo:
  source: 1a5yox
  linted: uy0mal
  text: 只许访问 {peers}
onlyFrom:
  source: hano2k
  linted: l52mwn
  text: 只许来自 {peers}
lookUp:
  source: yaplh0
  linted: f7zstf
  text: 解析 {name}
connect:
  source: olkmg4
  linted: 44dfp3
  text: 连接端口 {port}
may:
  source: 2bs2d5
  linted: 9joge9
  text: '{name} 在这里'
mayDelete:
  source: zqkb94
  linted: uik6m7
  text: 可以读取和删除
mayRead:
  source: ge3xl7
  linted: bvholz
  text: 只能读取
mayNothing:
  source: kj6y4d
  linted: pxb23p
  text: 没有权限
authentication:
  source: iw2v4m
  linted: 5nzbkl
  text: 认证
authenticationRule:
  source: b3wzj4
  linted: wy3pq7
  text: 用户身份已知
authorization:
  source: 10qpzp
  linted: 4pi9nt
  text: 鉴权
authorizationRule:
  source: xnp5cf
  linted: z6r7xf
  text: 有角色允许
validation:
  source: sy9u39
  linted: y911xb
  text: 校验
validationRule:
  source: bpa850
  linted: sll55u
  text: 字段合法
admission:
  source: 09c68o
  linted: uiifr1
  text: 准入
admissionRule:
  source: a034f6
  linted: 05hcq8
  text: 集群的策略
storage:
  source: fuhrus
  linted: 1w0278
  text: 存储
fields:
  source: mz6ovf
  linted: lgdo5m
  text: 已知字段：{names}
values:
  source: hzya8w
  linted: 3aw1oq
  text: 字段值
auditLog:
  source: yftvz6
  linted: 0dwi3y
  text: 审计日志
noEvent:
  source: nwnyou
  linted: fcjypl
  text: 没有事件
apiServer:
  source: de808r
  linted: 7k096u
  text: API 服务器
expires:
  source: fqp6gz
  linted: yakj9l
  text: '{value} 到期'
issuedFor:
  source: n87a0d
  linted: 3ibkcu
  text: 颁发给 {value}
signedBy:
  source: vpvnou
  linted: 2leqtz
  text: 由 {value} 签发
today:
  source: ubmzlt
  linted: yjwe3u
  text: 今天有效？
called:
  source: 0jctwf
  linted: qtd5k8
  text: 访问的地址
trusted:
  source: 5q01zh
  linted: 7p1tku
  text: 信任的 CA
serverCertificate:
  source: qgkz5r
  linted: mm0ud4
  text: 服务器的证书
clientCertificate:
  source: sssnvw
  linted: puu5bg
  text: 你的证书
table:
  source: cwml1h
  linted: ltazjm
  text: 一张查找表
checks:
  source: ix71ap
  linted: 2n5w1m
  text: 每个连接的检查次数
controllers:
  source: qt6kr9
  linted: ab4jnb
  text: 控制器
scheduler:
  source: jatssn
  linted: 8y4gn5
  text: 调度器
stopped:
  source: 41fk2g
  linted: p75ldx
  text: 已停止
error:
  source: wduuq0
  linted: cw1teo
  text: 报错
users:
  source: uqksqp
  linted: 5xxp1r
  text: 用户
exists:
  source: 7cwrw9
  linted: zxdpnd
  text: 存在
starts:
  source: 4yialt
  linted: vtlip7
  text: 启动
stays:
  source: o6hzyi
  linted: 9izbv4
  text: 持续运行
responds:
  source: bu5dwc
  linted: cukslm
  text: 能够响应
existsEvidence:
  source: kbyaop
  linted: m0jrfu
  text: 否：查看属主的事件
startsEvidence:
  source: ysl7dq
  linted: kn4lvk
  text: 否：查看它自己的事件
staysEvidence:
  source: u4ka0a
  linted: sytmv9
  text: 否：查看上一次运行
respondsEvidence:
  source: ep01ed
  linted: frc9bd
  text: 否：检查探针和 Service
expired:
  source: av440l
  linted: 8eflwe
  text: 已于 {value} 过期
clientChecks:
  source: 3j0ecn
  linted: oblhsh
  text: 1. kubectl 检查
serverChecks:
  source: 7jiwg2
  linted: 7l7kqu
  text: 2. 服务器检查
noAddress:
  source: 12m23f
  linted: 1i8fzq
  text: 没有地址可连
client:
  source: 23xjcj
  linted: mimwdq
  text: 客户端
inTurn:
  source: jwo61c
  linted: tp05lp
  text: 轮流
atRandom:
  source: rms9id
  linted: ti57w6
  text: 随机
