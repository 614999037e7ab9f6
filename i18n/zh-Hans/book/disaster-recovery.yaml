meta.description:
  source: t1rue0
  linted: 6j5gvo
  text: 灾难恢复为什么要用两地三中心，怎样让集群跨这些中心部署或故障转移到第二个集群，以及怎样从备份恢复 etcd。
(top):
  source: y7alr1
  linted: 49qn0i
  text: |-
    为了防火灾，你把集群分布在两个数据中心。后来其中一个真的起火了。另一个毫发无损，集群却拒绝一切修改。那要第二个中心有什么用？

    [[1]]

    多副本只防得住不会同时波及所有副本的故障，**灾难恢复**（disaster recovery）就是为其余那些故障准备的预案。我们要让一份预案经历三场灾难：火灾、洪水和出错的脚本。每一场都会攻破为上一场设下的防线。
(top)/explorable1.title:
  source: rskglx
  linted: h1n7pv
  text: 五个 etcd 成员，一场火灾
(top)/explorable1.caption:
  source: 4hwv1q
  linted: wwuvx7
  text: 中心 1 没了。再加上第三个中心试试。
(top)/explorable1.alt:
  source: 0ecbqq
  linted: x2rcxo
  text: 一个中心放三个成员、另一个放两个，失去前者就没有了多数派。按两个、两个、一个来放，还剩三个成员，写入成功。
(top)/explorable1.controls.layout.label:
  source: rp25zo
  linted: o8ewzy
  text: 各中心的成员数
(top)/explorable1.pictures.0.cities.0.label:
  source: a6m70s
  linted: bzwe4o
  text: 城市 A
(top)/explorable1.pictures.0.cities.0.sites.0.label:
  source: td1tmr
  linted: p3k0bp
  text: 中心 1
(top)/explorable1.pictures.0.cities.0.sites.1.label:
  source: od16o5
  linted: 6m37ew
  text: 中心 2
(top)/explorable1.pictures.0.cities.1.label:
  source: mijigw
  linted: aubi3k
  text: 城市 B
(top)/explorable1.pictures.0.cities.1.sites.0.label:
  source: vhm91t
  linted: 4fewr0
  text: 中心 3
(top)/explorable1.results.0.text:
  source: b9uwuo
  linted: zacjx6
  text: '**没有多数派**。只有两个中心时，总有一个占了至少一半的成员。'
(top)/explorable1.results.1.text:
  source: 18ym6h
  linted: il8zkl
  text: '**仍然可以写入**。无论失去哪个中心，都还有三个成员。'
place-the-etcd-members:
  source: m039tu
  linted: p1wue5
  text: |-
    ## 火灾：两座城市，三个数据中心

    只有两个中心时，总有一个占了至少一半的 etcd 成员，所以还需要第三个。洪水可能毁掉整座城市，因此它得建在远处。这种布局叫作**两地三中心**：一个生产中心、一个同城灾备中心和一个异地灾备中心（000-18）。

    为什么不让每个中心都彼此远离？因为距离越远，延迟越高，而写入要等副本确认。

    [[1]]

    在同一座城市里，写入等得起副本的确认，数据也就不会丢，这叫**同步复制**（synchronous replication）。城市之间则要等几十毫秒，而且链路一断，所有写入都会卡住。所以异地的副本通常是**异步**（asynchronous）的：每次写入，它都稍晚一些才收到。

    [[2]]

    :::source

    课程笔记把这种布局称为“两地三中心”，包括生产中心、同城灾备中心和异地灾备中心（000-18）。笔记预告了 Kubernetes 如何与之对应，却没有下文，所以本章是重新整理的（000-19）。笔记依靠的是 etcd 的“高可用、强一致性”，但这只能保障集群状态，保障不了应用数据（000-20）。split brain 即“脑裂”，snapshot 即“快照”。

    :::
place-the-etcd-members/explorable1.title:
  source: paqxeo
  linted: emlpfe
  text: 一次写入要跑多远？
place-the-etcd-members/explorable1.caption:
  source: rd477z
  linted: txq0ir
  text: 成员 1 是领导者，需要另外两个成员响应。再试试失去中心 2。
place-the-etcd-members/explorable1.alt:
  source: 0vgy7m
  linted: 1q1gio
  text: 同城的四个成员几毫秒内就确认了写入，这时写入还远没有到达异地的第五个成员。四个中有两个宕机时，写入就要等异地成员的响应。
place-the-etcd-members/explorable1.controls.down.label:
  source: hpvqn4
  linted: cr5xf2
  text: 中心 2 宕机
place-the-etcd-members/explorable1.pictures.0.label:
  source: df2xb9
  linted: d3mczs
  text: 1500 公里
place-the-etcd-members/explorable1.pictures.0.cities.0.label:
  source: a6m70s
  linted: bzwe4o
  text: 城市 A
place-the-etcd-members/explorable1.pictures.0.cities.0.sites.0.label:
  source: td1tmr
  linted: p3k0bp
  text: 中心 1
place-the-etcd-members/explorable1.pictures.0.cities.0.sites.1.label:
  source: od16o5
  linted: 6m37ew
  text: 中心 2
place-the-etcd-members/explorable1.pictures.0.cities.1.label:
  source: mijigw
  linted: aubi3k
  text: 城市 B
place-the-etcd-members/explorable1.pictures.0.cities.1.sites.0.label:
  source: vhm91t
  linted: 4fewr0
  text: 中心 3
place-the-etcd-members/explorable1.results.0.text:
  source: mhl22c
  linted: bi7hko
  text: '**<<waitMillis>> 毫秒后在同城得到确认**。异地成员随后跟上。'
place-the-etcd-members/explorable1.results.1.text:
  source: 3q0xgz
  linted: mwtzuy
  text: '**<<waitMillis>> 毫秒后才得到确认**，因为现在要算上异地成员才够多数派。'
place-the-etcd-members/figure1.caption:
  source: igjyyc
  linted: jrjpit
  text: 同城灾备中心防的是一栋楼遭灾，异地灾备中心防的是整座城市遭灾。
place-the-etcd-members/figure1.alt:
  source: q5ltpu
  linted: p3yy3w
  text: 生产中心把数据同步复制到同城的灾备中心，异步复制到另一座城市的灾备中心。
place-the-etcd-members/figure1.boxes.production.label:
  source: td1tmr
  linted: p3k0bp
  text: 中心 1
place-the-etcd-members/figure1.boxes.production.note:
  source: dudx6t
  linted: 5e8r01
  text: 生产，城市 A
place-the-etcd-members/figure1.boxes.near.label:
  source: od16o5
  linted: 6m37ew
  text: 中心 2
place-the-etcd-members/figure1.boxes.near.note:
  source: 0tevxp
  linted: zb3ibh
  text: 灾备，城市 A
place-the-etcd-members/figure1.boxes.far.label:
  source: vhm91t
  linted: 4fewr0
  text: 中心 3
place-the-etcd-members/figure1.boxes.far.note:
  source: t49fza
  linted: p352w0
  text: 灾备，城市 B
place-the-etcd-members/figure1.arrows.0.label:
  source: czbvc9
  linted: l80o76
  text: 同步
place-the-etcd-members/figure1.arrows.1.label:
  source: nx5ae0
  linted: pl5vf7
  text: 异步
stretched-cluster:
  source: vnq9ce
  linted: 4avc8q
  text: |-
    ### 跨站点集群横跨三个中心

    Kubernetes 没有表示数据中心的对象，只能看到节点的可用区标签（000-19）。不过，一个**跨站点集群**（stretched cluster）可以在三个中心都有节点。任何一个中心起火，集群都能继续运行，无需人工介入，前提是 API 服务器、Pod 和数据都[分散在各个中心](./scheduling-methods.mdx#topology-spread)，而且剩下的 etcd 成员仍能[构成多数派](./etcd.mdx#members-and-sites)。只有在同城的某个中心宕机（000-24），或者异地成员当上领导者时，写入才需要跨城往返。
fail-over-to-another-city:
  source: yd2vft
  linted: rk0kfo
  text: |-
    ## 洪水：第二个集群

    这样的速度是有代价的。写入之所以快，是因为多数派全在这一座城市。可要是这座城市被淹了呢？

    [[1]]

    两个城市中总有一个拥有至少一半的成员，所以单个集群经不起失去这个城市。异地得有第二个独立的集群，并且有两样东西要自己存一份。

    **对象**。把同样的清单提交到两个集群，并暂停备用集群的定时任务，否则任务会执行两遍。用 `kubectl get -o yaml` 导出只是下策：导出的文件里有未加密的 Secret，还有到了别的集群可能无效的值，比如 Service 的 `clusterIP`。

    **数据**。顾客的订单不在任何 Kubernetes 对象里（000-20），所以数据库得自己复制：从接受写入的**主库**（primary），复制到另一座城市只读的**从库**（replica）。
fail-over-to-another-city/explorable1.title:
  source: 4o73e6
  linted: p6sppo
  text: 集群能扛住哪种灾难？
fail-over-to-another-city/explorable1.caption:
  source: csy9hm
  linted: b4jcgq
  text: 调整成员的分布。有没有哪种布局，失去任何一座城市都扛得住？
fail-over-to-another-city/explorable1.alt:
  source: xbz3b1
  linted: nes4h8
  text: 五个 etcd 成员分布在三个数据中心，图中显示各成员是在运行还是已宕机，以及一次写入的结果。至少剩下三个成员，写入才能成功。
fail-over-to-another-city/explorable1.controls.layout.label:
  source: rp25zo
  linted: o8ewzy
  text: 各中心的成员数
fail-over-to-another-city/explorable1.controls.disaster.label:
  source: a5gb30
  linted: e3g9ng
  text: 失去
fail-over-to-another-city/explorable1.controls.disaster.options.0.label:
  source: td1tmr
  linted: p3k0bp
  text: 中心 1
fail-over-to-another-city/explorable1.controls.disaster.options.1.label:
  source: a6m70s
  linted: bzwe4o
  text: 城市 A
fail-over-to-another-city/explorable1.controls.disaster.options.2.label:
  source: mijigw
  linted: aubi3k
  text: 城市 B
fail-over-to-another-city/explorable1.pictures.0.cities.0.label:
  source: a6m70s
  linted: bzwe4o
  text: 城市 A
fail-over-to-another-city/explorable1.pictures.0.cities.0.sites.0.label:
  source: td1tmr
  linted: p3k0bp
  text: 中心 1
fail-over-to-another-city/explorable1.pictures.0.cities.0.sites.1.label:
  source: od16o5
  linted: 6m37ew
  text: 中心 2
fail-over-to-another-city/explorable1.pictures.0.cities.1.label:
  source: mijigw
  linted: aubi3k
  text: 城市 B
fail-over-to-another-city/explorable1.pictures.0.cities.1.sites.0.label:
  source: vhm91t
  linted: 4fewr0
  text: 中心 3
fail-over-to-another-city/explorable1.results.0.text:
  source: 1f71ck
  linted: npamu9
  text: '**仍然可以写入**，因为多数派在城市 B。再试试失去城市 B 会怎样。'
fail-over-to-another-city/explorable1.results.1.text:
  source: 6kvzc7
  linted: y5pg39
  text: '**仍然可以写入**。剩下的成员依然构成多数派。'
fail-over-to-another-city/explorable1.results.2.text:
  source: p7jx45
  linted: h1ystr
  text: '**集群不再接受写入**。只有两个站点时，多数派就落在其中一个站点上。'
fail-over-to-another-city/explorable1.results.3.text:
  source: 09abzu
  linted: 8yex0z
  text: '**失去了多数派**。无论怎样分配成员，多数派总在某一个城市，一旦失去这个城市，所有写入都会停止。'
failover:
  source: gunsqu
  linted: w8h3bb
  text: |-
    ### 故障转移与脑裂：隔离、提升、切换

    失去城市 A 之后，你把从库变成主库，这叫作**故障转移**（failover）。可如果洪水退去，城市 A 又恢复了供电呢？

    [[1]]

    同时出现两个主库，叫作**脑裂**（split brain），两边的数据没法简单地合并。所以步骤的顺序很重要：

    1. **强制隔离**（fence）旧主库：确保它无法再接受写入，比如切断它的电源或网络。
    2. 把从库**提升**（promote）为主库。Redis 的命令是 `redis-cli replicaof no one`。清单也要一并修改，否则下次重启它又会变回从库。
    3. **切换**（switch）流量：把域名指向另一个城市。这一步如果做早了，顾客访问到的就是只读的数据库。

    给 Service 加上注解 `external-dns.alpha.kubernetes.io/hostname=NAME`，附加组件 **ExternalDNS** 就会完成第三步。在真实集群上，0.22 及以后的版本要去掉注解键中的 `alpha.`；如果 DNS 记录是失联的集群创建的，还要转移这条记录的所有权。

    [[2]]
failover/explorable1.title:
  source: vtrn8z
  linted: pwzd75
  text: 城市 A 恢复了
failover/explorable1.caption:
  source: xi0qiq
  linted: hz11fy
  text: 留意每个订单存进了哪个数据库，再试试强制隔离旧主库。
failover/explorable1.alt:
  source: l7f2rh
  linted: fja3t6
  text: 城市 A 发生故障，城市 B 的从库提升为主库。除非事先强制隔离了旧主库，否则城市 A 恢复供电后，两个数据库都是主库，各自存下对方没有的订单。
failover/explorable1.controls.fenced.label:
  source: vfomvj
  linted: sd6uzp
  text: 先强制隔离城市 A
failover/explorable1.pictures.0.rows.0.label:
  source: a6m70s
  linted: bzwe4o
  text: 城市 A
failover/explorable1.pictures.0.rows.1.label:
  source: mijigw
  linted: aubi3k
  text: 城市 B
failover/explorable1.pictures.0.marks.0.label:
  source: en9kyl
  linted: 5bopb5
  text: 洪水
failover/explorable1.pictures.0.marks.1.label:
  source: dqwpnh
  linted: t9nzwr
  text: 提升
failover/explorable1.pictures.0.marks.2.label:
  source: guw4z9
  linted: o7ad57
  text: 恢复供电
failover/explorable1.pictures.0.bars.0.label:
  source: fiir5y
  linted: b2plpf
  text: 关闭
failover/explorable1.pictures.0.bars.1.label:
  source: d1jdmx
  linted: 35eill
  text: 第二个主库
failover/explorable1.pictures.0.bars.2.label:
  source: viwyr8
  linted: i2iqcm
  text: 主库
failover/explorable1.pictures.0.bars.3.label:
  source: djcf0m
  linted: yjfi26
  text: 从库
failover/explorable1.pictures.0.bars.4.label:
  source: i2jbid
  linted: vul2jz
  text: 订单 1
failover/explorable1.pictures.0.bars.5.label:
  source: eop2y9
  linted: 3r9fpj
  text: 订单 2
failover/explorable1.pictures.0.bars.6.label:
  source: 3doe51
  linted: etp5x0
  text: 订单 3
failover/explorable1.pictures.0.bars.7.label:
  source: 3doe51
  linted: etp5x0
  text: 订单 3
failover/explorable1.pictures.0.bars.8.label:
  source: m6ugov
  linted: 85iebf
  text: 订单 4
failover/explorable1.results.0.text:
  source: fhil8r
  linted: vgr753
  text: '**两个数据库不一致了**。城市 A 有订单 <<first>>，城市 B 有订单 <<second>>。'
failover/explorable1.results.1.text:
  source: 4a88hb
  linted: 8d5my9
  text: '**唯一的主库存有全部订单：<<second>>**。在你把城市 A 的数据库改成从库之前，那边一直保持关闭。'
restore-a-backup:
  source: 2hi8vl
  linted: qrsqba
  text: |-
    ## 出错的脚本：备份

    脚本删掉了你的价目表，复制机制尽职尽责：几毫秒之内，三个中心就一致认定它没了。这时，只有**不**跟着更新的那份数据才能挽回，这就是备份。每个数据库都需要自己的备份，集群的备份则是 [etcd 快照](./etcd.mdx#snapshot-and-restore)。

    [[1]]

    恢复会让一切回到备份时的状态，连权限也不例外。所以要勤做快照，还要演练[恢复步骤](disaster-recovery.mdx#restore)，否则你既不知道备份能不能用，也不知道会停机多久。
restore-a-backup/explorable1.title:
  source: rp275l
  linted: qse41b
  text: 恢复会让整个集群退回去
restore-a-backup/explorable1.caption:
  source: n71j3q
  linted: d4fz0b
  text: ConfigMap `prices` 被误删了。也留意一下 `offers`，它是快照之后才创建的。
restore-a-backup/explorable1.alt:
  source: zj0bqw
  linted: umwjj8
  text: 先做快照，再创建 offers，然后删除 prices。恢复 etcd 期间，API 服务器不可用。恢复之后，prices 回来了，offers 却没了。
restore-a-backup/explorable1.pictures.0.rows.0.label:
  source: 1sxz3y
  linted: g2epyf
  text: prices
restore-a-backup/explorable1.pictures.0.rows.1.label:
  source: oikm6b
  linted: 6g8ytu
  text: offers
restore-a-backup/explorable1.pictures.0.rows.2.label:
  source: jvvqzy
  linted: 4ri89c
  text: API 服务器和 etcd
restore-a-backup/explorable1.pictures.0.marks.0.label:
  source: x8l1y3
  linted: 0iiji7
  text: 快照
restore-a-backup/explorable1.pictures.0.marks.1.label:
  source: i6m3fh
  linted: di5xb1
  text: 误删
restore-a-backup/explorable1.pictures.0.marks.2.label:
  source: 228i5q
  linted: 4aa4ra
  text: 恢复
restore-a-backup/explorable1.pictures.0.bars.0.label:
  source: p8glmw
  linted: 7it7up
  text: 存在
restore-a-backup/explorable1.pictures.0.bars.1.label:
  source: 56bagg
  linted: hkzkwm
  text: 已删除
restore-a-backup/explorable1.pictures.0.bars.2.label:
  source: 3yl73p
  linted: 3xz7l6
  text: 不存在
restore-a-backup/explorable1.pictures.0.bars.3.label:
  source: f5d2hi
  linted: dovz4z
  text: 运行中
restore-a-backup/explorable1.pictures.0.bars.4.label:
  source: 41fk2g
  linted: vff8ny
  text: 已停止
restore-a-backup/explorable1.results.0.text:
  source: 66dyc0
  linted: oqlaon
  text: '**`prices` 回来了，`offers` 却丢了**，快照之后的其他改动也都一样。'
rpo-and-rto:
  source: l4ivhy
  linted: lmes74
  text: |-
    ## RPO 与 RTO：每场灾难的代价

    这份预案够不够好？要看两个指标。**RPO**（恢复点目标）是指最多允许丢失最近多长时间的数据，**RTO**（恢复时间目标）是指允许服务中断多久。

    以洪水为例，假设从库落后一分钟，故障转移的每一步用两分钟，DNS 响应缓存五分钟：

    [[1]]

    想做得更好，就要减小复制延迟，把这些步骤自动化，并调低 TTL。

    | 灾难 | 防线 | 丢失的数据（RPO） | 中断时间（RTO） |
    | --- | --- | --- | --- |
    | 火灾 | 跨站点集群 | 无 | 一次选举，再加上重建丢失的 Pod |
    | 洪水 | 第二个集群 | 从库落后的部分 | 三个步骤，再加上 DNS 的 TTL |
    | 出错的脚本 | 备份 | 上次备份之后的全部数据 | 恢复所需的时间 |

    表中哪一行都代替不了另一行，所以三个中心、两个集群和一份备份，一样都不能少。
rpo-and-rto/figure1.caption:
  source: 343rjs
  linted: wo9532
  text: 数据丢失从灾难发生时往前算，这里是 1 分钟。服务中断往后算，共 6 + 5 = 11 分钟。
rpo-and-rto/figure1.alt:
  source: 820q1m
  linted: 2jefby
  text: 灾难发生在第 1 分钟，此前一分钟内的写入丢失。强制隔离、提升和切换到第 7 分钟完成，缓存的 DNS 响应则持续到第 12 分钟。
rpo-and-rto/figure1.unit:
  source: ximrdm
  linted: wuvgzs
  text: 分钟
rpo-and-rto/figure1.rows.0.label:
  source: oq6inc
  linted: 9p6eng
  text: 事件
rpo-and-rto/figure1.rows.0.marks.0.step:
  source: 1w91qo
  linted: 5ytiff
  text: 整个城市发生故障，最后一分钟的写入还没来得及复制。
rpo-and-rto/figure1.rows.0.marks.1.step:
  source: dvn5qu
  linted: 6am354
  text: 域名指向另一个城市。
rpo-and-rto/figure1.rows.0.marks.2.step:
  source: wui6yk
  linted: eq3v0o
  text: 最后一份缓存的响应过期。
rpo-and-rto/figure1.rows.1.label:
  source: nmmrbg
  linted: s9mn5o
  text: 数据丢失（RPO）
rpo-and-rto/figure1.rows.1.spans.0.label:
  source: ejscdh
  linted: 57oytq
  text: 延迟
rpo-and-rto/figure1.rows.2.label:
  source: u0kcld
  linted: mj1jrr
  text: 服务中断（RTO）
rpo-and-rto/figure1.rows.2.spans.0.label:
  source: qk2jy5
  linted: q1dqxv
  text: 三个步骤
back-up:
  source: 1fjh40
  linted: 8ya19a
  text: |-
    ## 生产环境：备份 etcd

    etcd 要求出示[它自己的 CA 签发的证书](./certificates.mdx#etcd-ca)，所以下面的脚本在节点上运行，你可能要先在那里安装 `etcdctl`：

    [[1]]

    归档文件中有各个 CA 的密钥，没有它们，恢复出来的集群连自己的节点都不认。两个文件都要复制到这台机器之外，像 root 密码一样妥善保管，每次升级后还要重新生成。两者都不包含卷里的数据。如果[加密了 Secret](./secrets.mdx#in-etcd)，加密密钥要放在 `/etc/kubernetes` 之外，并备份到别处。
restore:
  source: wa8t9g
  linted: lgbj0h
  text: |-
    ## 生产环境：恢复 etcd

    **下面的命令只适用于单个成员**。如果有多个成员，而损坏的只是少数，[替换它们](./etcd.mdx#replace-a-member)即可。否则就要停掉所有成员和所有 API 服务器，在每个成员上恢复同一份快照，并[用参数指明其他成员](https://etcd.io/docs/v3.6/op-guide/recovery/)。

    [[1]]

    误删之后，先把快照复制回节点，再执行第 1 步和第 2 步：

    [[2]]

    第 3 步要用到 etcd 发布包中的 `etcdutl`。要恢复到原来的路径，因为下次升级会让 etcd 重新指向那里。这一步成功了才能执行第 4 步，否则 etcd 启动后会是空的：

    [[3]]

    中间几个参数沿用 `etcd.yaml` 中的成员名称和地址。不加的话，这个成员会登记为 `localhost`，其他成员就无法加入。最后两个参数会让控制器和 kubelet 重新读取全部数据，不再沿用缓存。

    [[4]]

    一分钟后，`prices` 回来了：

    [[5]]
restore/figure1.caption:
  source: kbs5lk
  linted: poahv1
  text: 趁 etcd 和 API 服务器停止时，更换 etcd 的数据目录。
restore/figure1.alt:
  source: 6hwe6a
  linted: kw3pmu
  text: 先停止 etcd 和 API 服务器，再挪开数据目录，用快照生成新的目录，最后重新启动两者。
restore/figure1.rows.0.label:
  source: 663zg0
  linted: lqwbpe
  text: 1. 移走两份清单
restore/figure1.rows.0.fields.0.label:
  source: p0tilt
  linted: 4q61ef
  text: etcd 和 API 服务器
restore/figure1.rows.0.fields.0.note:
  source: 41fk2g
  linted: vff8ny
  text: 已停止
restore/figure1.rows.0.fields.1.note:
  source: zm9nwy
  linted: d2zzen
  text: 含误操作
restore/figure1.rows.1.label:
  source: 5djimw
  linted: dj1ot7
  text: 2. 挪开旧数据
restore/figure1.rows.1.fields.0.label:
  source: p0tilt
  linted: 4q61ef
  text: etcd 和 API 服务器
restore/figure1.rows.1.fields.0.note:
  source: 41fk2g
  linted: vff8ny
  text: 已停止
restore/figure1.rows.1.fields.1.note:
  source: 3yl73p
  linted: 3xz7l6
  text: 不存在
restore/figure1.rows.2.label:
  source: d8nda1
  linted: zfxhoh
  text: 3. 恢复快照
restore/figure1.rows.2.fields.0.label:
  source: p0tilt
  linted: 4q61ef
  text: etcd 和 API 服务器
restore/figure1.rows.2.fields.0.note:
  source: 41fk2g
  linted: vff8ny
  text: 已停止
restore/figure1.rows.2.fields.1.note:
  source: mc2u23
  linted: ghtxqr
  text: 与快照一致
restore/figure1.rows.3.label:
  source: z1bknp
  linted: ihhk69
  text: 4. 移回清单
restore/figure1.rows.3.fields.0.label:
  source: p0tilt
  linted: 4q61ef
  text: etcd 和 API 服务器
restore/figure1.rows.3.fields.0.note:
  source: f5d2hi
  linted: dovz4z
  text: 运行中
restore/figure1.rows.3.fields.1.note:
  source: mc2u23
  linted: ghtxqr
  text: 与快照一致
troubleshooting:
  source: 3eg508
  linted: czkq80
  text: |-
    ## 故障排查

    | 现象 | 可能的原因 | 命令 |
    | --- | --- | --- |
    | 写入突然变慢 | 领导者在异地，或者要靠异地成员才能构成多数派 | `etcdctl endpoint status --cluster -w table` |
    | 备用集群缺少对象 | 清单只提交到了一个上下文 | `kubectl --context NAME diff -f FILE` |
    | 恢复之后，控制平面与 `kubeadm-config` 不符 | 快照是升级之前做的。修改这个 ConfigMap，直到没有差异，再重做一次升级。 | `kubeadm upgrade diff` |
    | 部分客户端仍在访问原来的城市 | 它们缓存了 DNS 响应 | `dig NAME`，可以看到 TTL |
quiz:
  source: blfc9b
  linted: u92yi1
  text: |-
    ## 测验

    [[1]]
summary:
  source: i3zdik
  linted: qxkm8g
  text: |-
    ## 面试题

    [[1]]

    跨站点集群还要求所有 Pod 都能互相访问，哪怕分处不同的中心。网络究竟要保证什么，就是[网络模型](./network-model.mdx)的内容。
further-reading:
  source: hmg4lv
  linted: gmqnj9
  text: |-
    ## 延伸阅读

    - [在多个可用区中运行](https://kubernetes.io/docs/setup/best-practices/multiple-zones/)
    - etcd 文档中的[灾难恢复](https://etcd.io/docs/v3.6/op-guide/recovery/)和[调优](https://etcd.io/docs/v3.6/tuning/)
