meta.description:
  source: n2tgab
  linted: 7g85ct
  text: etcd 如何存储集群状态，多数派和 Raft 如何保证数据安全，resourceVersion 如何防止更新丢失，以及为什么仍然需要快照。
(top):
  source: 5769rf
  linted: 3841ct
  text: |-
    你创建了一个名为 `stock` 的对象，kubectl 输出 `created`。片刻之后，控制平面的一台机器宕机，下一条命令报错 `etcdserver: leader changed`。你的对象也跟着没了吗？

    [[1]]

    它还在，这要归功于 **etcd**，也就是 Kubernetes 用来保存状态的键值存储（004-15、004-16）。任何机器都可能出故障，所以 etcd 同时运行在几台机器上。每个**成员**（member）都有一份完整的数据，其中一个是**领导者**（leader），负责把每次写入转发给其他成员。
(top)/explorable1.title:
  source: 73mowr
  linted: p8idbl
  text: 一次写入，三份数据
(top)/explorable1.caption:
  source: 9435w0
  linted: 1mpqr9
  text: 客户端写入库存 `stock`：五把茶壶。如果领导者崩溃，这次写入还在吗？
(top)/explorable1.alt:
  source: 5o76g5
  linted: mcr6bl
  text: 领导者把写入转发给两个成员，收到回复后崩溃。其中一个成员接任，客户端读到的值没有变。
(top)/explorable1.controls.crash.label:
  source: vok2qo
  linted: k0pu52
  text: 领导者崩溃
(top)/explorable1.results.0.text:
  source: ud64ee
  linted: nel4ej
  text: '**领导者没了，写入还在**，因为其他成员也存下了它。'
(top)/explorable1.results.1.text:
  source: 33soa9
  linted: lkidmp
  text: '**<<copies>> 个成员都存下了这次写入**。'
look-inside-etcd:
  source: exlls0
  linted: y8aqcm
  text: |-
    ## etcd 里存了什么

    `stock` 是一个 ConfigMap，用来记录茶壶的数量。先创建它，再用 etcd 的客户端 `etcdctl` 找一找。这里的客户端已经配置好了：

    [[1]]

    每个 Pod、Deployment 和 Secret 都是这样存储的，键通常是 `/registry/RESOURCE/NAMESPACE/NAME`，值里既有期望状态，也有当前状态（003-04）。可见，直接访问 etcd 就绕过了[访问控制](./access.mdx)，还能读到 Secret，[除非它们已经加密](./secrets.mdx#in-etcd)。所以 etcd 要求出示证书，日常访问它的客户端也应当只有 API 服务器（000-21、000-23、001-61）。

    `stock` 有三种丢法：机器故障、被其他客户端覆盖、被人删除。

    :::source

    课程笔记说 etcd 提供“基于 HTTP+JSON 的 API”，实际上 v3 使用 gRPC，JSON 只通过网关提供（000-22）。etcd 3.6 移除了 v2 API 及其独立的存储（004-25）。Flannel 通常改为读取 Kubernetes API（004-22），`ETCDCTL_API` 的默认值也不再是 2（004-23）。“可选 SSL 客户认证”就 etcd 本身而言没有错，但在集群里客户端证书必不可少。“配置共享和服务发现”则是 etcd 的其他用途。

    :::
members-and-quorum:
  source: nqmuas
  linted: esa3fa
  text: |-
    ## 多数派：保存几份才算够？

    要有几个成员存下 `stock`，kubectl 才该输出 `created`？全部存下听起来最保险，可这样一来，只要一台机器重启，所有写入就都停了。

    只存一份又太少，因为机器一坏，这份数据可能就没了。更糟的是，如果网线断了，成员分成两组，两组都会接受写入，数据很快就对不上了。

    所以 etcd 等的是**多数派**（quorum），即全部成员中的过半数（004-26），因为过半的最多只有一组。构成多数派所需的成员数叫作法定人数。下图中，六个成员原本都记着 5 把茶壶，后来网络断开，客户端向两侧各写入了一次。

    [[1]]

    刚好一半还不够，所以从正中间断开，两侧就都不能写入。我们自己的三个成员中，任意两个就能构成多数派。

    [[2]]
members-and-quorum/explorable1.title:
  source: jduoh3
  linted: ewki8x
  text: 成员过半的一侧才能写入
members-and-quorum/explorable1.alt:
  source: xs73zr
  linted: xtvget
  text: 网络断开，六个成员分成两侧。左侧四个确认了写入；发给另外两个的写入超时，它们仍保留旧值。两侧各有三个时，两次写入都会超时。
members-and-quorum/explorable1.controls.left.label:
  source: ms2g8l
  linted: 5dw59a
  text: 断开处左侧的成员数
members-and-quorum/explorable1.results.0.text:
  source: 6yjhe5
  linted: cg4qb1
  text: 已确认
members-and-quorum/explorable1.results.1.text:
  source: 3qzm8v
  linted: hcaq3j
  text: 超时
electing-a-new-leader:
  source: sqdp0e
  linted: 6air0a
  text: |-
    ## 领导者选举：谁来接手？

    如果缺席的正是领导者呢？其他成员叫作**跟随者**（follower），平时每秒会收到领导者的十次心跳。跟随者一两秒都没收到心跳，就开始拉票，拿到多数派的选票才能当选。它们等待的时间是随机的，所以很少会同时拉票，把选票分散。

    每次选举都会开始一个带编号的**任期**（term），旧领导者回来时，一看任期号就知道自己已被取代。用 `etcdctl endpoint status -w table` 可以查看领导者和任期。

    [[1]]

    赶上选举的请求可能只是停顿一下，也可能像开头那样报错 `leader changed`，这时重试即可。
electing-a-new-leader/explorable1.title:
  source: hiuq3f
  linted: iinfzl
  text: 心跳一停，跟随者就开始拉票
electing-a-new-leader/explorable1.caption:
  source: 3h6rqp
  linted: rusa7c
  text: 跟随者的圆环是它的计时器，每收到一次心跳就重置。每次选举都开始一个新任期。
electing-a-new-leader/explorable1.alt:
  source: e65o1s
  linted: 4uf78g
  text: 领导者崩溃后，跟随者的计时器不再重置。最先到期的跟随者开始拉票，得票后成为下一任期的领导者。旧领导者回来后成为跟随者。
electing-a-new-leader/explorable1.controls.back.label:
  source: ug0xbu
  linted: uhzsbx
  text: 旧领导者回来
electing-a-new-leader/explorable1.results.0.text:
  source: w8ke8d
  linted: 0m1vmj
  text: '**`etcd-1` 回来后成了跟随者**，因为它得知集群已进入任期 <<term>>。'
electing-a-new-leader/explorable1.results.1.text:
  source: 78jisx
  linted: yuqc7u
  text: '**`<<leader>>` 成为任期 <<term>> 的领导者**。它的计时器最先到期，三票得两票就是多数派。'
how-members-agree-raft:
  source: ldghci
  linted: r9dczp
  text: |-
    ## Raft：已确认的写入为什么不会丢

    谁当选全凭运气，这就让人不放心了。每个成员都把写入记在磁盘上的**日志**（log）里。多数派（包括领导者在内）存下之后，写入就算**已提交**（committed），你也会收到确认。可三个成员的多数派只是其中两个，要是第三个成员先拉票呢？

    etcd 的共识算法 **Raft** 为此定了一条规则：成员不会把票投给日志比自己旧的候选者（000-25、004-24）。图中的 `etcd-3` 错过了写入，而它的计时器最先到期：

    [[1]]

    只有 `etcd-2` 能当选。成员再多也是如此，因为存下写入的多数派和投票的多数派，必定有共同的成员。

    [[2]]
how-members-agree-raft/explorable1.title:
  source: y934fe
  linted: gq9n8i
  text: 日志落后的成员无法当选
how-members-agree-raft/explorable1.caption:
  source: uo099w
  linted: ioz54x
  text: 日志列出写入过的值。写入 4 时 `etcd-3` 没有收到，随后领导者崩溃。
how-members-agree-raft/explorable1.alt:
  source: g560mo
  linted: loixt4
  text: etcd-3 错过了写入，随后领导者崩溃。etcd-3 请求投票，遭到 etcd-2 拒绝。之后 etcd-2 当选，把这次写入复制给 etcd-3。
how-members-agree-raft/explorable1.controls.finish.label:
  source: 2ue42w
  linted: ivc2em
  text: 等到有成员当选
how-members-agree-raft/explorable1.results.0.text:
  source: o59vav
  linted: 5md4qt
  text: '**`etcd-2` 拒绝投票**，因为 `etcd-3` 的日志缺少已确认的 4。'
how-members-agree-raft/explorable1.results.1.text:
  source: 2narbw
  linted: 98qkkw
  text: '**`<<leader>>` 当选**，并把已确认的写入复制给 `etcd-3`。'
network-partitions:
  source: a994vj
  linted: km1bgz
  text: |-
    ## 网络分区：超时意味着什么

    成员都还在运行，彼此之间的网络却断了，这叫**网络分区**（network partition）。被隔离的领导者在察觉之前，仍会把你的写入记进日志，然后等待永远不会到来的回复。与此同时，其他成员会选出新领导者，你的写入随后会被新领导者的日志覆盖：

    [[1]]

    你看到的是超时。可如果写入已经提交，只是响应丢了，看到的同样是超时。**超时表示结果未知，不表示失败**，所以重新写入之前，先查一下。
network-partitions/explorable1.title:
  source: t3kgz0
  linted: 6x1j0z
  text: 同样是超时，结果却有两种
network-partitions/explorable1.caption:
  source: rbv2fo
  linted: 8veoux
  text: 领导者被隔离了一段时间。货架显示已提交的值，日志里的虚线条目尚未提交。
network-partitions/explorable1.alt:
  source: k0bogn
  linted: znnvoq
  text: 如果领导者在发出写入之前被隔离，这次写入会被新领导者的日志覆盖；如果刚发出就被隔离，新领导者会提交它。两种情况下，客户端都会超时。
network-partitions/explorable1.controls.moment.label:
  source: nu7exa
  linted: z3jbno
  text: 隔离发生在
network-partitions/explorable1.controls.moment.options.0.label:
  source: goc8o1
  linted: g87cw5
  text: 发出之前
network-partitions/explorable1.controls.moment.options.1.label:
  source: std65d
  linted: o1gdoj
  text: 发出之后
network-partitions/explorable1.results.0.text:
  source: sywsaf
  linted: q44gfr
  text: '**写入超时，而且没有保留下来**。只有旧领导者存过它，但客户端无从得知。'
network-partitions/explorable1.results.1.text:
  source: 3q32lx
  linted: c8vwfh
  text: '**写入超时，却已经提交**。其他成员都存下了它，丢的只是回复。'
when-quorum-is-lost:
  source: f0hd4d
  linted: jucpnn
  text: |-
    ## 线性一致读：失去多数派之后

    落单的成员还能处理读请求吗？在这个练习用的集群里停掉另外两个：

    [[1]]

    这个成员无法排除一种可能：自己处在[网络断开后成员较少的一侧](./etcd.mdx#members-and-quorum)，保存的库存数已经过时。etcd 承诺强一致性，所以默认使用**线性一致读**（linearizable read），它一定能读到此前完成的所有写入（000-20）。为此，etcd 要先向多数派核实。**串行读**（serializable read）省去这一步，所以可能读到旧数据。用哪一种，由 `etcdctl get` 的 `--consistency` 参数决定。

    失去多数派期间，[运行中的 Pod 照常提供服务](./components.mdx#what-keeps-working)，数据也没有丢。重新启动那两个成员，etcd 就会自行恢复：

    [[2]]
lost-updates:
  source: mxlgcs
  linted: vexetf
  text: |-
    ## 更新丢失：两个客户端同时写

    即使是线性一致读，只要再有一次写入，读到的值也就过时了。假设 Ann 先读出数量，准备加上一把。她还没写回去，Bob 就把五把全拿走了：

    [[1]]

    两次写入都成功了，用 `kubectl patch` 也是如此，结果以最后一次为准。这就是**更新丢失**（lost update）。

    [[2]]
lost-updates/explorable1.title:
  source: rut2y4
  linted: gucx2m
  text: 两个客户端都写，后写的说了算
lost-updates/explorable1.caption:
  source: fa9q4c
  linted: 3g7lwq
  text: Ann 添一把茶壶，Bob 拿走全部五把。两个货架分别显示他们最近看到的数量。
lost-updates/explorable1.alt:
  source: ynpas3
  linted: deeh3c
  text: Ann 读到 5，Bob 写入 0，Ann 再写入 6，抹掉了 Bob 的写入。如果 Ann 在 Bob 写入之后才读取，她写入的就是正确的 1。
lost-updates/explorable1.controls.reads.label:
  source: m0qxx8
  linted: qh7nd8
  text: Ann 读取时
lost-updates/explorable1.controls.reads.options.0.label:
  source: 2rh3gj
  linted: e951xc
  text: Bob 还没写
lost-updates/explorable1.controls.reads.options.1.label:
  source: kkk82i
  linted: juv88t
  text: Bob 已写完
lost-updates/explorable1.results.0.text:
  source: gfrgo7
  linted: dik1kl
  text: '**etcd 里是 <<stored>>，可 5 − 5 + 1 等于 1**。Ann 覆盖了 Bob 的写入。'
lost-updates/explorable1.results.1.text:
  source: 88oau9
  linted: 9l6s72
  text: '**etcd 里是 <<stored>>，数量正确**，但这只是因为 Ann 读写之间恰好没有别的写入。'
concurrent-writes-and-resourceversion:
  source: 1u4q1f
  linted: i0zpwu
  text: |-
    ## resourceVersion：拒绝过时的写入

    Ann 怎样才能发现数据变了？每个对象都有版本。etcd 用同一个计数器给所有写入编号，称为**修订号**（revision）。对象的 `resourceVersion` 就是它最近一次修改的修订号，`etcdctl` 称之为 `ModRevision`（004-19）。

    写入时带上这个字段，意思就是“我读取之后没人改过才写入”（004-17）：

    [[1]]

    用 `kubectl get -o yaml` 导出的文件就带有这个字段。先导出一份，等别人改了数量，再把文件写回去：

    [[2]]

    这个 **409 Conflict** 保住了别人的修改（004-20）。这时重新读取，再改一遍即可（004-21）。从文件里删掉 `resourceVersion` 也能让报错消失，但更新又会丢失。整个过程中谁都不必给对象加锁，所以这叫作**乐观并发控制**（optimistic concurrency）（004-18）。

    [[3]]
concurrent-writes-and-resourceversion/explorable1.title:
  source: qrbv3d
  linted: 94ek1f
  text: 写入时带上修订号
concurrent-writes-and-resourceversion/explorable1.caption:
  source: esdbf4
  linted: uh0qth
  text: 先后顺序不变，但这次 Ann 的写入带了条件：修订号必须还是她读到的那个。
concurrent-writes-and-resourceversion/explorable1.alt:
  source: nygusg
  linted: 8nlwny
  text: Bob 写入后修订号变大了，所以 Ann 的写入遭到拒绝。她重新读取，再写入正确的值。
concurrent-writes-and-resourceversion/explorable1.controls.retry.label:
  source: k8lbzn
  linted: bnsy0o
  text: Ann 随后重试
concurrent-writes-and-resourceversion/explorable1.results.0.text:
  source: 9bchqt
  linted: txxx9h
  text: '**Ann 的写入遭到拒绝，Bob 的保住了**。她读到的修订号已经过时。'
concurrent-writes-and-resourceversion/explorable1.results.1.text:
  source: ttgr22
  linted: ls82vf
  text: '**重试成功，数量也对了**，因为 Ann 先读到了 Bob 写入的值。'
members-and-sites:
  source: 6xqjew
  linted: m9dkbt
  text: |-
    ## 成员与站点：要几个，放在哪？

    成员数为偶数时，能容忍的故障并不比少一个成员时更多：四个成员和三个一样，都只能容忍一个故障。所以集群通常有三个成员，或者用五个来容忍两个故障。

    整个站点断电时，剩下的成员也必须能构成多数派。这就需要[三个站点](./disaster-recovery.mdx#place-the-etcd-members)，因为只有两个站点时，总有一个占了至少一半的成员。
replace-a-member:
  source: 0pvpb2
  linted: h8ru5g
  text: |-
    ### 移除或替换成员

    etcd 按 `etcdctl member list` 里有投票权的成员计数，不管它们是否在运行。`etcdctl member remove ID` 会把成员从列表中去掉，并让它永久停止。

    移除本身也需要多数派，所以要赶在下一次故障之前移除坏掉的成员。然后再[补上新成员](https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/#replacing-a-failed-etcd-member)，让它先作为**学习者**（learner）加入，在[提升](https://etcd.io/docs/v3.6/op-guide/runtime-configuration/#add-a-new-member-as-learner)之前只复制日志，不参与投票。

    [[1]]

    :::source

    课程笔记说成员“必须为奇数个”，但四个成员也能正常运行（004-27）。“每个实例每秒一千次写操作”是早期的宣传语：吞吐量不会随成员数增长，在 etcd 的基准测试中，只有一个客户端时每秒写入几百次，客户端很多时可达几万次（000-24）。etcd 的“乐观锁特性”其实是一种事务，API 服务器的机制就建立在它之上。

    :::
snapshot-and-restore:
  source: ep6lvi
  linted: adbdf5
  text: |-
    ## 快照：每一份数据都错了怎么办

    误删除和其他写入一样，都会被 Raft 如实复制。要应对误操作，以及永久失去多数派的情况，就需要**快照**（snapshot）：一个文件，保存着 etcd 在某个修订号时的全部数据，从一个运行中的成员上获取即可。保存一份快照，再删除这个 ConfigMap：

    [[1]]

    文件里有你的 Secret，所以要妥善保管，并放到另一台机器上。卷需要另行备份。

    运行中的 etcd 无法加载快照，要用 `etcdutl` 把它还原成新的**数据目录**（data directory），成员再从这个目录启动：

    [[2]]

    [完整恢复](./disaster-recovery.mdx#restore)时，**要先停掉所有 API 服务器和所有成员**。在每个成员上恢复同一份快照，并用参数列出所有成员，之后才能重新启动它们。

    `stock` 回来了，但快照之后的其他变更也会全部撤销。所以，只要被删对象的清单还在，就优先重新提交清单。

    [[3]]
in-production:
  source: 9f4zem
  linted: p6osuc
  text: |-
    ## 生产环境：打补丁与慢磁盘

    如果你自己运维 etcd，还得主动停掉成员，给它们打补丁。每停一个都算一次故障，所以要逐个进行，每做完一个，就用 `etcdctl endpoint health --cluster` 检查一遍。

    [[1]]

    另外，要给 etcd 配一块专用的高速磁盘。每次写入都要等磁盘，领导者如果等得太久，其他成员就会当它已经崩溃，另选一个。

    还要留意它的大小。etcd 会保留历史版本，一旦达到 2 GiB 的配额，就会触发 `NOSPACE` 告警并拒绝写入。要恢复写入，先用 `etcdctl compact REVISION` 丢弃历史版本，再用 `etcdctl defrag` 缩小文件，然后运行 `etcdctl alarm disarm`。

    最后，试试崩溃和网络分区同时发生：

    [[2]]
in-production/explorable1.title:
  source: 26pzr5
  linted: mxa7gu
  text: etcd 能承受多少故障？
in-production/explorable1.caption:
  source: zffg95
  linted: 02jnoq
  text: 点击成员让它崩溃。客户端的写入还能得到确认吗？
in-production/explorable1.alt:
  source: ns5t20
  linted: tsnw4y
  text: 五个成员互相传递心跳、选票和日志条目，客户端在等待写入的结果。各成员的日志显示哪些条目已经提交。
in-production/explorable1.controls.split.label:
  source: yb9gwp
  linted: li6x0a
  text: 隔离 etcd-1 和 etcd-2
in-production/explorable1.buttons.write.label:
  source: knl5ng
  linted: xuomnu
  text: 发起写入
in-production/explorable1.buttons.crash.label:
  source: xyw1y3
  linted: qsh2ry
  text: 让领导者崩溃
in-production/explorable1.clicks.Client.0.label:
  source: knl5ng
  linted: xuomnu
  text: 发起写入
in-production/explorable1.clicks.Member.0.label:
  source: hkhfot
  linted: wfsol2
  text: 让 <<name>> 崩溃
in-production/explorable1.clicks.Member.1.label:
  source: 55fp62
  linted: ho5q3p
  text: 重启 <<name>>
in-production/explorable1.results.0.text:
  source: jyiy5v
  linted: imkph7
  text: '**写入丢失了**。跟随者把它转发给了已经失联的 <<lostTo>>，客户端必须重试。'
in-production/explorable1.results.1.text:
  source: 0tpq1e
  linted: 89udmx
  text: '**这次写入无法得到确认**。新领导者 <<leader>> 的日志里没有它，会把它覆盖掉。'
in-production/explorable1.results.2.text:
  source: 09f6fo
  linted: becn2v
  text: '**还在路上**。写入尚未到达领导者 <<leader>>。'
in-production/explorable1.results.3.text:
  source: 8kc2bj
  linted: xbm05o
  text: '**正在复制**。5 个成员中已有 <<copies>> 个存下了这次写入，得到 <<quorum>> 个成员确认即可提交。'
in-production/explorable1.results.4.text:
  source: svr8dy
  linted: 5y251d
  text: '**尚未提交**。5 个成员中只有 <<copies>> 个存下了这次写入，而提交需要 <<quorum>> 个。'
in-production/explorable1.results.5.text:
  source: bz6gx5
  linted: trdysh
  text: '**凑不齐多数派**。要有 <<quorum>> 个互相连通的成员，才能选出领导者或提交写入。'
in-production/explorable1.results.6.text:
  source: i5gowm
  linted: nemfmm
  text: '**正在选举**。候选者请求投票，算上自己这一票，它需要 5 票中的 <<quorum>> 票。'
in-production/explorable1.results.7.text:
  source: ia4fic
  linted: safh77
  text: '**当前没有能联系上多数派的领导者**。哪个跟随者的计时器先到期，就由它发起选举。'
in-production/explorable1.results.8.text:
  source: vuj9xb
  linted: td5kne
  text: '**日志恢复一致**。<<leader>> 已经覆盖了那次从未提交的写入。'
in-production/explorable1.results.9.text:
  source: nx17p3
  linted: 58nvr3
  text: '**已提交**。5 个成员中有 <<copies>> 个存下了这次写入，而 <<quorum>> 个就够了。'
in-production/explorable1.results.10.text:
  source: ncva14
  linted: h2q8c3
  text: '**写入超时**。现在的领导者是 <<leader>>，再试一次。'
in-production/explorable1.results.11.text:
  source: p7slek
  linted: u5jfdx
  text: '**<<leader>> 是任期 <<term>> 的领导者**。5 个成员中有 <<followed>> 个连通，可以提交写入。'
troubleshooting:
  source: fmr02k
  linted: mwwbu2
  text: |-
    ## 故障排查

    | 现象 | 可能的原因 | 命令 |
    | --- | --- | --- |
    | `etcdserver: request timed out` | 失去多数派，或磁盘太慢 | `etcdctl endpoint health` |
    | 写入一再停顿：`etcdserver: leader changed` | 反复选举，留意任期号是否在增长 | `etcdctl endpoint status -w table` |
    | 法定人数比预想的大 | 故障成员仍在列表中 | `etcdctl member list -w table` |
    | `Operation cannot be fulfilled … the object has been modified` | 其他客户端抢先写入了，重新读取后再试 | `kubectl get KIND NAME -o yaml` |
quiz:
  source: blfc9b
  linted: u92yi1
  text: |-
    ## 测验

    [[1]]
summary:
  source: yy88gg
  linted: rsqa0p
  text: |-
    ## 面试题

    [[1]]

    机器坏了，你的对象还在。下一个故障出在网络里：只因为[一个 IP 地址](./ip-classes.mdx)，所有 Pod 都找不到数据库。
further-reading:
  source: r3r1e5
  linted: snafiz
  text: |-
    ## 延伸阅读

    - [运维 Kubernetes 的 etcd 集群](https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/)
    - [etcd 常见问题](https://etcd.io/docs/v3.6/faq/)和[灾难恢复](https://etcd.io/docs/v3.6/op-guide/recovery/)
    - [Raft 共识算法](https://raft.github.io/)
    - [资源版本](https://kubernetes.io/docs/reference/using-api/api-concepts/#resource-versions)
