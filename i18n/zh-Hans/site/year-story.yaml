day:
  source: 4615ax
  linted: owz87a
  text: 第 {number} 天
happened:
  source: o5wj33
  linted: 5hz90n
  text: 当天的情况：{text}。
comma:
  source: hrk8i8
  linted: cneo2w
  text: '{one}、{other}'
and:
  source: ynv14n
  linted: ja4tbf
  text: '{one}、{other}'
amount.visits:
  source: dnmp0t
  linted: d32afl
  text: '{count} 次访问'
amount.orders:
  source: tvu21r
  linted: 8rn7lt
  text: '{count} 个订单'
amount.stored:
  source: 801qxn
  linted: f1s2k3
  text: '{count} 个已保存的订单'
amount.receipts:
  source: ylocen
  linted: 5uls9d
  text: '{count} 张准时的收据'
amount.report:
  source: h336aj
  linted: 1hd9g0
  text: 1 份准时的报表
paged:
  source: svwg88
  linted: jdfq0l
  text: 值班人员收到了紧急告警。
costNone:
  source: dvljzf
  linted: cj0lav
  text: 没有顾客察觉到异常。
costSame:
  source: hm2l9h
  linted: x6vyis
  text: 无论新旧文件，都损失了 {before}。
costBefore:
  source: mbe2fx
  linted: kot2fr
  text: 旧文件损失了 {before}。
costAfter:
  source: 58jlaa
  linted: 9lkh7a
  text: 旧文件安然无恙，新文件却损失了 {after}。
costBoth:
  source: bi81xp
  linted: x9e8fg
  text: 旧文件损失了 {before}，新文件损失了 {after}。
saved:
  source: s5pn5a
  linted: ie9d53
  text: '{protection}（第 {stage} 阶段）挽回了 {amount}。'
savedAll:
  source: bztmco
  linted: 4aav6y
  text: '{protection}（第 {stage} 阶段）避免了全部损失。'
behind:
  source: lvb02g
  linted: 9192wz
  text: 参考解法还能挽回 {amount}。回头看看第 {stage} 阶段。
notYet:
  source: i8ql4a
  linted: sodzr4
  text: 第 {stage} 阶段会为这一天做准备。
season.spring:
  source: hfg29z
  linted: pq09l3
  text: 春
season.summer:
  source: 6175h8
  linted: qmc9e6
  text: 夏
season.autumn:
  source: arqb46
  linted: wr20gv
  text: 秋
season.winter:
  source: cos2jw
  linted: r4e1j8
  text: 冬
name.open:
  source: cgi78v
  linted: hn5ee7
  text: 开业
scene.open:
  source: ox3luq
  linted: x1zqh0
  text: 茶叶店刚开张，一个 Pod 就被删掉了。
name.first-orders:
  source: d6zpwa
  linted: wjmd83
  text: 第一批订单
scene.first-orders:
  source: 7qjig8
  linted: aksd4x
  text: 消息传开，第一批顾客来买茶了。
name.new-password:
  source: yqighc
  linted: znsdns
  text: 新密码
scene.new-password:
  source: cah5vr
  linted: lttc1s
  text: 数据库的密码毫无预兆地变了。
why.new-password:
  source: 04nk0b
  linted: ilatog
  text: Secret 变更后，kubelet 要过一会儿才会同步给 Pod。
name.hung-report:
  source: wnlikj
  linted: soodlx
  text: 仓库没了回音
scene.hung-report:
  source: 2c5ki9
  linted: 6p2rir
  text: 正要发送销售报表，仓库的服务器卡死了。
why.hung-report:
  source: rwhrpz
  linted: zoq0zv
  text: 接收方不可用时，报表就送不到。
name.good-release:
  source: zc5blk
  linted: h47ruz
  text: 第四种茶
scene.good-release:
  source: 1xd6bn
  linted: c430p1
  text: 乌龙茶上架了。1.1 版在营业时间发布，而且启动很慢。
protection.good-release:
  source: kytzxy
  linted: qgeyga
  text: 就绪探针和优雅终止
name.bad-release:
  source: ekgwbq
  linted: 2ui6fx
  text: 有问题的版本
scene.bad-release:
  source: nhsaee
  linted: hhlyw4
  text: 店主趁热打铁，中午发布了 1.2 版，可它始终无法就绪。
protection.bad-release:
  source: wedtsa
  linted: 2xndlk
  text: 等待 Pod 就绪的滚动更新
name.large-order:
  source: i143x8
  linted: 0ev6jf
  text: 批发订单
scene.large-order:
  source: 7i5huo
  linted: b37zmo
  text: 一位顾客买了十包茶，收据还没开完，worker 就被替换了。
protection.large-order:
  source: z79qq5
  linted: w50u0z
  text: 更长的宽限期
name.no-orders:
  source: qkez7o
  linted: na4qoy
  text: 冷清的下午
scene.no-orders:
  source: 4zwakl
  linted: ln2r4w
  text: 1.4 版通过了所有探针，页面也一切正常，就是下不了单。
protection.no-orders:
  source: ztw3d2
  linted: skb80g
  text: 告警和随后的回滚
why.no-orders:
  source: p7th6y
  linted: yge27s
  text: 探针发现不了这个缺陷，而告警要等下单失败之后才会触发。
name.false-alarm:
  source: cvvga9
  linted: 7jo41d
  text: 虚惊一场
scene.false-alarm:
  source: so4z1s
  linted: v3szq0
  text: 一个容器崩溃了。接着 1.4 版又被误发，不到一分钟就撤回了。
why.false-alarm:
  source: mjpk8d
  linted: 0c3vqv
  text: 有缺陷的版本在撤回之前，总会影响顾客。
name.hung-worker:
  source: 9zl7wg
  linted: fnr939
  text: 积压的收据
scene.hung-worker:
  source: s5x1gf
  linted: 12ir1x
  text: worker 卡死了，却没有崩溃，订单还在不断进来。
protection.hung-worker:
  source: qvu9ql
  linted: zul2y1
  text: 发现并重启卡死的工作进程
name.memory-leak:
  source: 6ra2gs
  linted: 12t8n3
  text: 内存泄漏
scene.memory-leak:
  source: ac144j
  linted: 9m18si
  text: 1.3 版每秒都在泄漏内存。
price.memory-leak:
  source: wpgsid
  linted: ojvcgt
  text: 这就是限制内存的代价：远在节点内存耗尽之前，泄漏的容器就会被杀死。
name.database-pod:
  source: hx31p4
  linted: vhyf9f
  text: 数据库重启
scene.database-pod:
  source: 4n5vrc
  linted: m4846x
  text: 两个订单之间，自建数据库的 Pod 被删掉了。
kept.database-pod:
  source: l9bn30
  linted: w8x3az
  text: 持久卷（第 6 阶段）保住了每一笔订单。
spared.database-pod:
  source: odlhzt
  linted: zrburk
  text: 第 6 阶段之前，数据库是租用的，不受影响。此后，订单就全靠它的卷了。
name.dropped-table:
  source: fqrz8i
  linted: 5h30cq
  text: 误删数据表
scene.dropped-table:
  source: 0j69pl
  linted: rb5boa
  text: 夜间备份刚结束，就有人删掉了订单表，店主随即启动恢复。
kept.dropped-table:
  source: claa7d
  linted: hyzpet
  text: 备份（第 6 阶段）找回了每一笔订单。
spared.dropped-table:
  source: bsxun4
  linted: 85cbqj
  text: 租用的数据库同样躲过了这一劫，自建的就只能指望那份备份了。
name.migration:
  source: 7lptt9
  linted: 9c70ku
  text: 礼品包装
scene.migration:
  source: e3nkh9
  linted: clldu1
  text: 节日将至，2.0 版推出了礼品包装，需要在数据库中新增一列。
protection.migration:
  source: g2bbur
  linted: wq6voh
  text: 随发布执行的迁移
name.rush:
  source: z4nz0d
  linted: ye8na4
  text: 大促
scene.rush:
  source: pdhly8
  linted: q6adqn
  text: 一降价，大额订单蜂拥而至，一个 worker 根本来不及开收据。
protection.rush:
  source: i8kp7d
  linted: pfgp2s
  text: 自动扩缩容
name.drain:
  source: o0z3up
  linted: a7qzcv
  text: 打补丁
scene.drain:
  source: 18irjs
  linted: yahm6y
  text: 托管商先后排空了两个节点。如今，顾客只通过 HTTPS 下单。
protection.drain:
  source: dc1poj
  linted: 251lrt
  text: HTTPS（第 7 阶段）和 PodDisruptionBudget
name.lost-node:
  source: x4ixn6
  linted: 8ecziz
  text: 停电
scene.lost-node:
  source: e2dwfb
  linted: t12flr
  text: 一个节点断电，上面的 Pod 也全停了。
protection.lost-node:
  source: 53w49o
  linted: 4ijc7l
  text: 把副本分散到不同节点
why.lost-node:
  source: jr7r0e
  linted: 0j29kz
  text: 控制平面发现心跳中断之前，请求仍会发往宕机的节点。
name.new-commit:
  source: 3v74hy
  linted: g8iwp7
  text: 新同事
scene.new-commit:
  source: 31fwkh
  linted: ad2rou
  text: 新同事推送了第一个提交，内容无害。
name.drift:
  source: 7kjozz
  linted: at8lno
  text: 随手一改
scene.drift:
  source: 8kql2p
  linted: cocus7
  text: 有人手动修改 Service，写错了端口，然后就下班了。
protection.drift:
  source: og2mni
  linted: wbcpw7
  text: Flux 对漂移的纠正
why.drift:
  source: ka0d0l
  linted: qwip05
  text: Flux 要到下一次调谐才会撤销改动。要杜绝这种事，得管住谁能修改集群。
name.bad-commit:
  source: 6kquo7
  linted: 49txyh
  text: 错误的合并
scene.bad-commit:
  source: ee1k2b
  linted: wbeudl
  text: 最后一天，一次合并从 Git 中删掉了数据库、PVC 和 CronJob，随后才被撤销。
kept.bad-commit:
  source: ih6n7r
  linted: h2056t
  text: 数据设置了不随 Git 删除（第 11 阶段），每一笔订单都还在。
price.bad-commit:
  source: q4gc59
  linted: 60need
  text: 这是自动清理的代价：Flux 删除了报表的 CronJob，撤销合并后新建的 CronJob 不会补跑错过的那一次。旧文件不跟随 Git，所以不受这次合并影响。
spared.bad-commit:
  source: mr36jb
  linted: fd7fwk
  text: 只有跟随 Git 的茶叶店才会受提交影响。
end:
  source: 66hhbk
  linted: 509guw
  text: 年终
balance:
  source: i6skx9
  linted: njlevb
  text: 这些天里，顾客共尝试下单 {placed} 次。旧文件接下并保住了 {before} 个订单，新文件是 {after} 个。
yardstick:
  source: oak29a
  linted: o41u7r
  text: 通过所有检查项的参考解法保住了 {count} 个。
unavoidable:
  source: 3nenvl
  linted: oyqbli
  text: 清单防不住的损失
unavoidableLead:
  source: kq4hml
  linted: cu3y8k
  text: 这些天，每次运行都有损失。下面的数字来自通过所有检查项的参考解法。清单能缩短损失持续的时间，但恢复总在故障之后才开始。
remaining:
  source: n6290d
  linted: 99i5sx
  text: '{name}：{amount}'
letter:
  source: gl8511
  linted: 9kqxpz
  text: 店主的留言
ownerBest:
  source: kxz76w
  linted: yzdbbg
  text: 账我算了两遍，因为不敢相信：有 {count} 个订单，换作以前的店就接不到了。这一年我们发坏过版本，宕过节点，还删过表，可接下的订单一个都没丢。以前我为这家店整夜睡不着，今年心里想的基本只有茶。钥匙你留着。水已经烧上了，第一杯归你。
ownerSteady:
  source: rk09e5
  linted: 9clr4x
  text: 你一开始就搭得很好，接下的订单一个都没丢。钥匙你留着，第一杯茶归你。
ownerNearly:
  source: earzpj
  linted: 59x3rz
  text: 这一年真不错：比以前的店多接了 {count} 个订单，而且一个都没丢。我终于能一觉睡到天亮了。“{name}”那天还让我有点惦记，不过先把茶喝完，这是你应得的。
ownerBetter:
  source: 859wb1
  linted: lqaq2u
  text: 比以前的店多接了 {count} 个订单，我都看在眼里。但有些日子我不想再过一遍，尤其是“{name}”那天。喝杯茶，我们接着干。
ownerNoBetter:
  source: fncjqx
  linted: bgiky2
  text: 我知道你没闲着，可茶并没有比以前卖得多。就从“{name}”那天查起吧。
ownerLost:
  source: 6gjvpk
  linted: 10t83p
  text: 店暂时关门我能原谅，可有 {count} 个已经接下的订单不见了，顾客还在等他们的茶。别的先放一放，把我的数据库保护好。
ownerClosed:
  source: 9ihq47
  linted: gnme9l
  text: 整整一年，一包茶都没卖出去，存货都是我自己在喝。等店里能下单了再叫我。
