namespace:
  source: 8s4h69
  linted: e9xdai
  text: 命名空间 {name}
readyOf:
  source: b50srm
  linted: z2agnv
  text: '{count}/{total} 已就绪'
podsOf:
  source: 87mdle
  linted: v366o2
  text: '{count} 个 Pod，应为 {total} 个'
missing:
  source: nk2pwm
  linted: m8iizn
  text: 不存在
noPods:
  source: hi10r6
  linted: b5eulc
  text: 没有 Pod
gone:
  source: 3yl73p
  linted: 9jhbs6
  text: 不存在
deleted:
  source: 56bagg
  linted: tvzdwd
  text: 已删除
stoppedInUse:
  source: otv1t5
  linted: idwt2n
  text: 仍在使用时被停止
mustGo:
  source: y52c85
  linted: fzek1h
  text: 不应存在
none:
  source: pjqgcf
  linted: ba03oe
  text: 无
shouldBe:
  source: sh6mlm
  linted: or2ydj
  text: 应为 {value}
lookWith:
  source: fgamdg
  linted: 932qil
  text: 用 {command} 查看
toFind:
  source: sz2ynh
  linted: fyru0w
  text: 有待查明
part.image:
  source: 2833xr
  linted: f44zm1
  text: 镜像
part.label:
  source: xpodct
  linted: ftqatv
  text: Pod 标签
part.variable:
  source: oucgxc
  linted: pvwqu9
  text: 变量
part.secret:
  source: mujdia
  linted: 4z9dvd
  text: Secret
part.account:
  source: ogygpz
  linted: b14ktd
  text: ServiceAccount
part.memory:
  source: df8oqm
  linted: mu96tf
  text: 内存限制
part.page:
  source: nwv5rn
  linted: fur556
  text: 页面
part.file:
  source: mhsyk0
  linted: a2wwm5
  text: 文件
part.server:
  source: qffygr
  linted: xw2whd
  text: 服务器
part.database:
  source: 5fkl85
  linted: pgl7j4
  text: 数据库
part.chart:
  source: rp73s4
  linted: 0i11db
  text: Chart
part.lock:
  source: vecgy3
  linted: 7gut68
  text: 策略
part.probe:
  source: bgfyz8
  linted: p5twag
  text: 就绪探针
part.timer:
  source: 1sg2uf
  linted: uppkbl
  text: 延迟
revisions:
  source: 0nga9d
  linted: juzt8o
  text: 修订版本
owner:
  source: 5avylf
  linted: fnkqeh
  text: 管理者
renumbered:
  source: 9ialdq
  linted: 29k5lf
  text: 现为 {number}
rollback:
  source: 8yx0ub
  linted: 9icq4j
  text: 回滚
runningPods:
  source: ta1yks
  linted: gbf1y4
  text: 运行中的 Pod（灰色为旧版本）
downFor:
  source: z210w7
  linted: k075it
  text: '{seconds} 秒内没有 Pod'
neverDown:
  source: z4ryn7
  linted: nqt8td
  text: 从未中断
lost:
  source: aif605
  linted: roczy0
  text: '{total} 个请求中丢失 {count} 个'
served:
  source: jbk25n
  linted: xu9yfz
  text: '{count} 个请求全部成功'
seconds:
  source: lh74v2
  linted: u3p1j2
  text: '{seconds} 秒'
pods:
  source: gs85zb
  linted: 0e1nnd
  text: Pod
selector:
  source: 9tdli3
  linted: pjlotq
  text: 选择器
labels:
  source: 40o6wy
  linted: 2rnker
  text: 标签
anyHost:
  source: 4ugt92
  linted: nok7rv
  text: 任意主机名
mustFail:
  source: lwwv0s
  linted: qyxdci
  text: 必须失败
noResponse:
  source: mlbwov
  linted: 5fulu2
  text: 没有响应
noRouter:
  source: 12cf3v
  linted: 9cwe90
  text: 没有 Ingress 或路由接收它
notTaken:
  source: 6o2nkv
  linted: p2x0hj
  text: 没有控制器处理它
certificate:
  source: d5cprt
  linted: vqsogp
  text: HTTPS 没有有效的证书
host:
  source: yh8m9o
  linted: bxxotp
  text: 主机名不匹配
path:
  source: tz7jwl
  linted: uzhk23
  text: 这条规则与请求不匹配
otherRule:
  source: 98z07n
  linted: hajylc
  text: 这条规则不应接收它
weights:
  source: 5pj6t6
  linted: tyy890
  text: 权重给出的比例不对
noService:
  source: v18y1o
  linted: 3298ce
  text: 没有这个 Service
port:
  source: 8umx5l
  linted: h66dg6
  text: Service 没有端口 {port}
selectorFault:
  source: z09cyi
  linted: tby8bh
  text: Pod 没有这个标签
imageFault:
  source: j8echh
  linted: 5599lx
  text: 这些 Pod 的镜像不对
strays:
  source: hczneh
  linted: 38z6do
  text: 选择器选中了错误的 Pod
target:
  source: qsj289
  linted: 8ynfk1
  text: 没有进程监听端口 {port}
protocol:
  source: 88y693
  linted: a16hgu
  text: 代理用 HTTPS 访问这些 Pod
exposed:
  source: 9n536e
  linted: 64yqzk
  text: 从集群外部可以访问
share:
  source: oowi2i
  linted: ur7xe3
  text: Pod 数量给出的比例不对
podsFault:
  source: xnz1ip
  linted: q3mu0v
  text: 没有就绪的 Pod
policy:
  source: r0xd85
  linted: yzlii8
  text: NetworkPolicy 丢弃了它
policyOpen:
  source: lih1lw
  linted: a6d52x
  text: NetworkPolicy 放行了它
response:
  source: auf43e
  linted: 8ct248
  text: 应用返回了错误
noClass:
  source: m2vur0
  linted: rykkxh
  text: 未指定类
noGateway:
  source: pxgt3m
  linted: pqqxjf
  text: 没有 Gateway
mustPass:
  source: qmzlvl
  linted: y0zljj
  text: 必须放行
mustStop:
  source: funeg6
  linted: 10r112
  text: 必须拦截
getsIn:
  source: 58s3yq
  linted: r873au
  text: 通过
blocked:
  source: 0vq8zd
  linted: h0itxv
  text: 被拦截
unsent:
  source: 91hb6f
  linted: vurxqq
  text: 未发送
hidden:
  source: t380na
  linted: 97s4th
  text: 尚未尝试
anythingElse:
  source: xnb9wg
  linted: jakk8e
  text: 其他任何操作
more:
  source: yn45yc
  linted: yfu108
  text: 还有 {count} 项
anyNamespace:
  source: uaxmbz
  linted: cymmy6
  text: 任意命名空间
anyPod:
  source: ioha6e
  linted: lsom5t
  text: 任意 Pod
allPorts:
  source: i4fu4t
  linted: e7b5jd
  text: 所有端口
nothing:
  source: iqh9ii
  linted: xdv0mz
  text: 无
open:
  source: 504lgq
  linted: 42bavo
  text: 没有规则拦截它。
closed:
  source: z7g13e
  linted: uc6ig3
  text: 没有规则允许任何访问。
unbound:
  source: ga5et2
  linted: z2sgb4
  text: 这个身份没有绑定任何角色。
noPod:
  source: eycted
  linted: a45lcg
  text: 没有 Pod
noCertificate:
  source: u6nbx6
  linted: 7tsco0
  text: 没有 caBundle
allNamespaces:
  source: gmhjue
  linted: nchk1f
  text: 全部
skipped:
  source: b6ypyn
  linted: b12gux
  text: 未调用
allowed:
  source: jx7bv2
  linted: p93qyf
  text: 允许
denied:
  source: ogvsr7
  linted: zavx1q
  text: 拒绝
ignored:
  source: cl0515
  linted: ops1vd
  text: 不可用，忽略
failed:
  source: 7r204j
  linted: ew80oq
  text: 不可用，拦截
created:
  source: ypve11
  linted: 8f1amg
  text: 已创建
rejected:
  source: 3gj5ie
  linted: x6dyvw
  text: 被拒绝
absent:
  source: ajrjdi
  linted: brpuaf
  text: 未注册
dnsServer:
  source: utxjha
  linted: 0r8ic8
  text: DNS 服务器
noSuchName:
  source: c43ope
  linted: r1x7ra
  text: 域名不存在
finalDot:
  source: 74hlt3
  linted: cqz0vl
  text: 以点结尾：不加后缀
searchFirst:
  source: 4p8ze3
  linted: e9sdg5
  text: '{count} 个点，少于 ndots：先试搜索列表'
nameFirst:
  source: eu3n9t
  linted: 2nd919
  text: '{count} 个点，不少于 ndots：先试名称本身'
queries:
  source: ddm3ew
  linted: cxl9dt
  text: '{count} 次查询'
atMost:
  source: y65l6e
  linted: ulspnl
  text: '{queries}，应为 {count} 次'
notRunning:
  source: 6wfy83
  linted: 9sfh1c
  text: 未运行
customers:
  source: ilwu1g
  linted: y9upvn
  text: 顾客
limit:
  source: zdsrm1
  linted: olf6b2
  text: 限制 {limit} Mi
load:
  source: kcho7o
  linted: 0iu5wb
  text: 查询
down:
  source: r5rhlk
  linted: 1iqk1r
  text: 不可用
oneConnection:
  source: 8ha0m3
  linted: nu6ycq
  text: 1 个连接
sentRequests:
  source: ab7qqa
  linted: 1j0y7h
  text: '{count} 个请求'
gotRequests:
  source: ohnmhv
  linted: t6yisd
  text: '{total} 个中收到 {count} 个'
someFailed:
  source: v62h7h
  linted: v4n1vc
  text: '{count} 个失败：{error}'
inThisTest:
  source: b1xcqp
  linted: 4nv5w0
  text: 本次测试中，{changes}。
server.failed:
  source: 4qs07o
  linted: r61w3g
  text: '{name} 不健康'
server.recovered:
  source: 7wpe0r
  linted: kee83g
  text: '{name} 已恢复'
idle:
  source: ygvbt8
  linted: y0d900
  text: 空闲
afterRollout:
  source: tkv6az
  linted: f3evgx
  text: 滚动更新之后
describe:
  source: srwbro
  linted: ofcvkh
  text: '{name}：{state}。'
admits:
  source: 2ercfn
  linted: sb6kc2
  text: '{fault}。它允许：{rules}'
otherSplit:
  source: rfxbv1
  linted: f9w89u
  text: '{fault}。任务要求：{shares}'
describeTrial:
  source: z6kphd
  linted: gsruj5
  text: 从 {from} 到 {to}，{label}。{wanted}：{outcome}。
mustBeCreated:
  source: rjxxwp
  linted: 6dfdbu
  text: 必须成功
requestsOfPods:
  source: bwzv6g
  linted: kwh7ib
  text: 各个 Pod 收到的请求数为 {counts}
misplaced:
  source: 1agmn2
  linted: o9m8xr
  text: 命名空间不对
misnamed:
  source: qsv63y
  linted: eqolpf
  text: 名称不对
noRule:
  source: 3h1j1h
  linted: 0d47q7
  text: 没有 Ingress 或路由
ifIgnored:
  source: 805ytu
  linted: jejklh
  text: 不可用时：忽略
ifFailed:
  source: a1brgb
  linted: 0zy3mi
  text: 不可用时：拦截
unselected:
  source: dk4c50
  linted: geogjf
  text: 没有策略限制 {name} 接受哪些连接。
unconfined:
  source: zpwdgk
  linted: 9uohw7
  text: 没有策略限制 {name} 能连接哪里。
verbs:
  source: u6uq3n
  linted: 11ixju
  text: 操作：{verbs}
reaches:
  source: hgw762
  linted: gsd8ry
  text: 到达 {name}
wrongSplit:
  source: 2v6rcn
  linted: 01dghj
  text: 比例不对
unknownServer:
  source: 4l9icv
  linted: n6trhu
  text: 它还依赖什么？
replicasOf:
  source: bzlnv3
  linted: igtpy5
  text: 'replicas: {count}，应为 {total}'
recovered:
  source: 2b1dlw
  linted: cnf2z4
  text: '{seconds} 秒后恢复稳定'
policyController:
  source: a66ykl
  linted: cbj2g8
  text: NetworkPolicy 丢弃了来自 Ingress 控制器的流量
lacks:
  source: xrxkm5
  linted: 2whffg
  text: 缺少 {label}
called:
  source: wqdawt
  linted: jvlz1g
  text: 已调用
stopped:
  source: 41fk2g
  linted: p75ldx
  text: 已停止
ownPod:
  source: vx7pgv
  linted: 3jgrv7
  text: 它自己的 Pod
retries:
  source: 0zaa9v
  linted: 00stbq
  text: 错误引发重试
or:
  source: racgzv
  linted: vj8jfj
  text: 或
otherImage:
  source: 9xnv61
  linted: g1zpkn
  text: 镜像不对
