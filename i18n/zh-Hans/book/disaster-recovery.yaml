meta.description:
  source: t1rue0
  linted: 6j5gvo
  text: 灾难恢复为什么要用两地三中心，怎样让集群跨这些中心部署或故障转移到第二个集群，以及怎样从备份恢复 etcd。
(top):
  source: hhjolr
  linted: i7owoh
  text: |-
    为了防火灾，你把集群分布在两个数据中心。后来其中一个真的起火了。另一个毫发无损，集群却拒绝一切修改。那要第二个中心有什么用？

    [[1]]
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
  source: d85gsc
  linted: bweyu7
  text: |-
    ## 两座城市，三个数据中心

    多副本防不住同时波及所有副本的故障，**灾难恢复**（disaster recovery）就是为这类故障准备的预案。火灾毁掉的是一栋楼，洪水或地震却可能毁掉一座城市。所以有一种常见的布局叫作**两地三中心**：同城建两个数据中心，异地再建一个（000-18）。

    [[1]]

    为什么不把灾备中心都放到异地？因为距离越远，延迟越高。同城往返只要一两毫秒，写入等得起副本的确认，数据也就不会丢。相距很远的城市之间往返要几十毫秒，而且如果写入要等对方，链路一断就会卡住。所以异地的副本通常会落后一些。

    :::source

    课程笔记把这种布局称为“两地三中心”，包括生产中心、同城灾备中心和异地灾备中心（000-18）。笔记预告了 Kubernetes 如何与之对应，却没有下文，所以本章是重新整理的（000-19）。笔记依靠的是 etcd 的“高可用、强一致性”，但这只能保障集群状态，保障不了应用数据（000-20）。split brain 即“脑裂”，snapshot 即“快照”。

    :::
place-the-etcd-members/explorable1.controls.down.label:
  source: hpvqn4
  linted: cr5xf2
  text: 中心 2 宕机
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
stretched-cluster:
  source: nko1bv
  linted: 30zqmz
  text: |-
    ## 跨站点集群：一栋楼遭灾也扛得住

    在这种布局下，Kubernetes 该怎样部署？它没有表示数据中心的对象，只能看到节点的可用区标签（000-19）。不过，一个**跨站点集群**（stretched cluster）可以在三个中心都有节点。失去任何一个中心，它都无需人工介入，前提是 API 服务器、Pod 和数据都[分散在各个中心](./scheduling-methods.mdx#topology-spread)，而且剩下的 etcd 成员仍能[构成多数派](./etcd.mdx#members-and-sites)。

    开头的例子之所以需要第三个中心，原因就在这里，尽管那里只有一个成员。那么，每次写入都得跑这么远吗？

    [[1]]

    通常不用，因为同城的四个成员自己就能构成多数派。只有同城的一个中心宕机（000-24），或者异地成员当上了领导者，每次写入才要跑这一趟远路。但这样的速度是有代价的：多数派全在这一座城市。

    [[2]]
fail-over-to-another-city:
  source: c0n4mq
  linted: vj0ob5
  text: |-
    ## 第二个集群：整座城市遭灾也扛得住

    一个集群只有一个多数派，所以无论怎样布局，总有一座城市是丢不起的。要应对这种情况，异地得有第二个集群。即使第一个集群在那里还留着一个成员，两个集群也互不依赖，所以有两样东西要各存一份。

    **对象**。把同样的清单提交到两个集群，并暂停备用集群的定时任务，否则任务会执行两遍。用 `kubectl get -o yaml` 导出只是下策：导出的文件里有未加密的 Secret，还有到了别的集群可能无效的值，比如 Service 的 `clusterIP`。

    **数据**。顾客的订单不在任何 Kubernetes 对象里（000-20），所以 etcd 的复制帮不上忙。数据库得自己复制：从接受写入的**主库**（primary），复制到另一座城市只读的**从库**（replica）。
fail-over-to-another-city/explorable1.title:
  source: 4o73e6
  linted: p6sppo
  text: 集群能扛住哪种灾难？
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
  source: 6lvnqn
  linted: qf8g9g
  text: |-
    ## 故障转移：隔离、提升、切换

    失去城市 A 之后，你把从库变成主库，这叫作**故障转移**（failover）。可如果城市 A 只是停电，后来又恢复了呢？

    [[1]]

    同时出现两个主库，叫作**脑裂**（split brain），两边的数据没法简单地合并。所以步骤的顺序很重要：

    1. **强制隔离**（fence）旧主库：确保它无法再接受写入，比如切断它的电源或网络。
    2. 把从库**提升**（promote）为主库。Redis 的命令是 `redis-cli replicaof no one`。清单也要一并修改，否则下次重启它又会变回从库。
    3. **切换**（switch）流量：把域名指向另一个城市。这一步如果做早了，用户访问到的就是只读的数据库。

    给 Service 加上注解 `external-dns.alpha.kubernetes.io/hostname=NAME`，附加组件 **ExternalDNS** 就会完成第三步。在真实集群上，0.22 及以后的版本要去掉注解键中的 `alpha.`；如果 DNS 记录是失联的集群创建的，还要转移这条记录的所有权。

    [[2]]
failover/explorable1.title:
  source: vtrn8z
  linted: pwzd75
  text: 城市 A 恢复了
failover/explorable1.caption:
  source: xwz6ix
  linted: 5ziip4
  text: 城市 B 的从库已经提升为主库。先强制隔离旧主库，再试一次。
failover/explorable1.alt:
  source: ayjcqp
  linted: blz535
  text: 不做强制隔离，两座城市的数据库都会接受订单。做了隔离，就只有城市 B 的数据库接受。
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
failover/explorable1.results.0.text:
  source: 6b7fa2
  linted: 24pr0k
  text: '**两个数据库都在接受订单**，而且都缺少对方的订单。'
failover/explorable1.results.1.text:
  source: t0u7po
  linted: eacs89
  text: '**只有一个主库**。在你把城市 A 的数据库改成从库之前，那边一直保持关闭。'
restore-a-backup:
  source: irvwl7
  linted: 25j0hp
  text: |-
    ## 生产环境：所有副本都错了，还有备份

    有一种灾难根本不需要起火。脚本删掉价目表后，三个中心很快就一致认定它没了。只有备份才能挽回。每个数据库都需要自己的备份，集群也一样。
rpo-and-rto:
  source: wa88pb
  linted: rwkk3w
  text: |-
    ## RPO 与 RTO：灾难的代价

    这样的预案够不够好？要看两个指标。**RPO**（恢复点目标）是指最多允许丢失最近多长时间的数据，**RTO**（恢复时间目标）是指允许服务中断多久。假设从库落后一分钟，每一步用两分钟，客户端最多把旧的 DNS 响应缓存五分钟（即 TTL）：

    [[1]]

    复制延迟越小，丢失的数据就越少。要缩短中断时间，就把这些步骤自动化，并调低 TTL。
back-up:
  source: 2ggdkq
  linted: n8zl0q
  text: |-
    ### 备份

    集群的对象都保存在 etcd 中，所以备份首先要做[快照](./etcd.mdx#snapshot-and-restore)。etcd 要求出示[它自己的 CA 签发的证书](./certificates.mdx#etcd-ca)，所以下面的脚本在节点上运行，你可能要先在那里安装 `etcdctl`：

    [[1]]

    创建价目表，然后运行脚本：

    [[2]]

    备份的另一半是那个归档文件，这一半常常被人忘记。其中有各个 CA 的密钥，没有它们，恢复出来的集群连自己的节点都不认。两个文件都要复制到这台机器之外，并像 root 密码一样妥善保管。两者都不包含卷里的数据。如果[加密了 Secret](./secrets.mdx#in-etcd)，加密密钥要放在 `/etc/kubernetes` 之外，并备份到别处。
restore:
  source: h4eanp
  linted: pvdunt
  text: |-
    ### 恢复

    备份之后工作照常进行，又多了一个 ConfigMap `offers`。接着就出事了：

    [[1]]

    **下面的命令只适用于单个成员**。如果有多个成员，而损坏的只是少数，[替换它们](./etcd.mdx#replace-a-member)即可。否则就要停掉所有成员和所有 API 服务器，在每个成员上恢复同一份快照，并[用参数指明其他成员](https://etcd.io/docs/v3.6/op-guide/recovery/)。

    这里要用到 etcd 发布包中的 `etcdutl`。先把快照复制回节点，停掉 etcd 和 API 服务器，再把旧的数据目录挪开：

    [[2]]

    要恢复到原来的路径。如果改清单，让它指向别的目录，下一次升级时它又会指回旧数据。

    [[3]]

    中间几个参数沿用 `etcd.yaml` 中的成员名称和地址。不加的话，这个成员会登记为 `localhost`，其他成员就无法加入。最后两个参数会让控制器和 kubelet 重新读取全部数据，不再沿用缓存。只有恢复成功，脚本才会重新启动两个 Pod，否则 etcd 会以空数据启动：

    [[4]]

    等一分钟让控制平面启动，再看看它记得什么：

    [[5]]

    `prices` 回来了，`offers` 却丢了，因为它是快照之后才创建的。一切都回到了那一刻，包括权限和 kubeadm 自身的配置，所以每次升级后都要重新做快照。还要定期演练恢复，否则你既不知道备份能不能用，也不知道会停机多久。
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
