first-queries/task:
  source: 81oq8e
  linted: 1c894c
  text: |-
    # 流量都去了哪里？

    应用 `catalog`、`cart` 和 `search` 运行在命名空间 `default` 中，Prometheus 已经抓取了几分钟的指标。两个文件里的查询现在都只返回计数器的原始值，需要改写：

    - `traffic.promql` 要返回每个应用的每秒请求数：三条序列，带有标签 `job`。
    - `missing.promql` 要返回一个数：`catalog` 每秒返回多少个 404 响应。

    容器重启时，查询结果必须仍然正确；流量变化后，结果必须在五分钟内跟上。点击“**提交配置**”会执行这两条查询。
first-queries/steps.traffic:
  source: 44zxdn
  linted: vfa0wb
  text: 你想知道 `catalog`、`cart` 和 `search` 哪个最忙。在 `traffic.promql` 中查询它们的每秒请求数，结果应是三条带 `job` 标签的序列，然后点击“**提交配置**”。
first-queries/steps.missing, later:
  source: ugfukm
  linted: 02pxf1
  text: 有些链接失效了。在 `missing.promql` 中查出一个数：`catalog` 每秒有多少请求返回 404。随后两条查询还要经受流量上涨和容器重启的检验。
first-queries/checks.traffic.title:
  source: xquj2x
  linted: s4w8s3
  text: 一条查询得出各应用的每秒请求数
first-queries/checks.traffic.proves:
  source: ovqo7r
  linted: 5o2453
  text: '`rate` 把计数器换算成速率，`sum by` 再按应用汇总各个 Pod。'
first-queries/checks.missing.title:
  source: nk701k
  linted: 158v94
  text: 一条查询得出 catalog 每秒的 404 响应数
first-queries/checks.later.title:
  source: jucg2g
  linted: dupfxr
  text: 流量激增、容器重启后，两条查询仍然正确
first-queries/checks.later.proves:
  source: 3hbq6o
  linted: saa54g
  text: 只要作用在每个 Pod 各自的序列上，`rate` 就能识别出计数器归零。
first-queries/messages.traffic/series.expected:
  source: y9vekt
  linted: q5kvmg
  text: 三条序列，每个应用一条
first-queries/messages.traffic/series.observed:
  source: l1pq7c
  linted: lxm9pf
  text: '{count} 条序列'
first-queries/messages.traffic/series.happened:
  source: yy1dbr
  linted: i2q2g2
  text: '`traffic.promql` 返回了 {count} 条序列，而不是三条。'
first-queries/messages.traffic/series.next:
  source: xxxwc3
  linted: phi37k
  text: 按 `job` 对序列求和。如果没有结果，检查标签，并使用至少一分钟的窗口。
first-queries/messages.traffic.expected:
  source: dkwtxl
  linted: yef2gg
  text: 每个 `job` 的每秒请求数
first-queries/messages.traffic.happened:
  source: suvtjh
  linted: e8soif
  text: 这些不是各应用的请求速率：{found}。
first-queries/messages.traffic.next:
  source: z2phoz
  linted: 5hzany
  text: 先求每个计数器的每秒增量，再用 `sum` 汇总所有状态码，窗口取一到五分钟。
first-queries/messages.missing/series.expected:
  source: jqv3j9
  linted: zjdwx7
  text: 一条序列
first-queries/messages.missing/series.observed:
  source: l1pq7c
  linted: lxm9pf
  text: '{count} 条序列'
first-queries/messages.missing/series.happened:
  source: grpwsy
  linted: 11borx
  text: '`missing.promql` 返回了 {count} 条序列，而不是一条。'
first-queries/messages.missing/series.next:
  source: o14l94
  linted: w42uj2
  text: 按 `job` 和 `code` 过滤，再汇总各个 Pod。如果结果为空，对照原始计数器检查你写的标签。
first-queries/messages.missing.expected:
  source: kmkpqp
  linted: mdqxmf
  text: 每秒的 404 响应数，只统计 `catalog`
first-queries/messages.missing.happened:
  source: 68natl
  linted: awi8zj
  text: 这不是 catalog 返回 404 的速率：{found}。
first-queries/messages.missing.next:
  source: 3lxh4k
  linted: y57lpg
  text: 不要统计其他应用和其他状态码，并确认结果是每秒的速率。
first-queries/messages.later.expected:
  source: 1asaj0
  linted: 2obl7i
  text: 流量上涨五分钟后，返回新的速率
first-queries/messages.later.observed:
  source: cr6pyi
  linted: rzud8g
  text: '`{file}` 返回：{found}'
first-queries/messages.later.happened:
  source: ixk2f8
  linted: 5hbf59
  text: '`{file}` 的结果与当前流量不符：{found}。'
first-queries/messages.later.next:
  source: y7g1ts
  linted: hqdpjw
  text: 速率是窗口内的平均值，窗口超过五分钟，上涨前的流量就还算在里面。
first-queries/messages.later/restart.expected:
  source: 6gv72m
  linted: g8gevs
  text: 容器刚重启时，速率保持不变
first-queries/messages.later/restart.observed:
  source: cr6pyi
  linted: rzud8g
  text: '`{file}` 返回：{found}'
first-queries/messages.later/restart.happened:
  source: cqpxgd
  linted: s9b2cy
  text: 容器重启后，`{file}` 的结果出错了：{found}。
first-queries/messages.later/restart.next:
  source: elbpwv
  linted: gno8n4
  text: 先对每个计数器求 `rate`，再求和，这样才能识别出归零。
first-queries/phrases.nothing:
  source: qx7p2v
  linted: qz1mtv
  text: 没有序列
first-queries/hints.0:
  source: iz52pw
  linted: 4qzrhn
  text: 点击“**提交配置**”查看原始序列。它们靠哪些标签区分？
first-queries/hints.1:
  source: its8fv
  linted: 37wag8
  text: '`rate(SELECTOR[2m])` 给出每条序列每秒的增量。`sum by (LABEL) (…)` 把该标签相同的序列加起来。'
first-queries/hints.2:
  source: c4n97m
  linted: 8zgnq2
  text: 第一条查询是 `sum by (job) (rate(http_requests_total[2m]))`。第二条查询在指标名后加上 `{job="catalog", code="404"}`，并直接用 `sum` 求和。
the-slow-tier/task:
  source: vey1qv
  linted: inxxkh
  text: |-
    # 慢在哪一层

    一家书店的页面突然要一秒左右才能打开，可所有 Pod 都已就绪，也没有请求失败。

    每个页面要经过五个服务：`storefront` 调用 `catalog` 和 `checkout`，`checkout` 又调用 `pricing` 和 `stock`。找出是哪个服务拖慢了页面。图中是各服务的延迟，其他查询可以在图的上方执行，也可以在终端里用 `q` 执行。

    把 `curl http://203.0.113.10` 的耗时降到半秒以内，其余四个服务不要动。
the-slow-tier/steps.fast:
  source: pbbqh4
  linted: km9hxq
  text: 页面突然要一秒才能打开：`storefront` 调用 `catalog` 和 `checkout`，后者再调用 `pricing` 和 `stock`。找出拖慢页面的那个服务，把 `curl http://203.0.113.10` 的耗时降到半秒以内。
the-slow-tier/checks.fast.title:
  source: z9uyv2
  linted: r3mlhw
  text: 页面耗时不到半秒
the-slow-tier/checks.fast.proves:
  source: 8q9jzp
  linted: 3j5din
  text: 即使平均用量很低，只要请求所需的 CPU 时间超过一个周期的配额，就得等下一个周期。
the-slow-tier/checks.innocent.title:
  source: 5vn9zy
  linted: mf7wqu
  text: 只修改了出问题的服务
the-slow-tier/checks.same-code.title:
  source: 62yvi0
  linted: 0pkvr9
  text: 各个服务的镜像和设置不变
the-slow-tier/messages.fast/failing.expected:
  source: 7gizkr
  linted: 1ewqgu
  text: 请求成功
the-slow-tier/messages.fast/failing.happened:
  source: wce91m
  linted: e9btft
  text: 页面打不开了。
the-slow-tier/messages.fast/failing.next:
  source: 4vf2t2
  linted: z76nxt
  text: 五个服务缺一个，页面就打不开。看看哪个服务没有运行中的 Pod。
the-slow-tier/messages.fast.expected:
  source: 3tgchl
  linted: 05e6j9
  text: 不到 0.5 秒
the-slow-tier/messages.fast.happened:
  source: z98xai
  linted: t0osp9
  text: 打开页面仍需要 {found}。
the-slow-tier/messages.fast.next:
  source: 0x7wv9
  linted: dkumg5
  text: 调用方的延迟包含下游服务的延迟，所以用 `q` 查询链路上最后一个慢服务的指标。它在等什么？
the-slow-tier/messages.innocent.expected:
  source: 48od92
  linted: w69av1
  text: 只修改一个服务
the-slow-tier/messages.innocent.next:
  source: pq8t8j
  linted: w1uhon
  text: 这个服务对页面耗时影响很小。撤销改动，对比各服务与其下游的延迟。
the-slow-tier/messages.same-code.expected:
  source: a6xtod
  linted: zxdzfe
  text: 镜像和环境变量不变
the-slow-tier/messages.same-code.happened:
  source: 8z7yp2
  linted: hnnzkb
  text: '`pricing` 的镜像、命令或环境变量与原来不同了。'
the-slow-tier/messages.same-code.next:
  source: xl52bv
  linted: 114ggl
  text: 撤销这项改动。同样的代码以前足够快，所以去看看它的指标。
the-slow-tier/phrases.changed:
  source: 8g813l
  linted: m4zu4c
  text: '`{found}` 有改动'
the-slow-tier/simplified.0:
  source: 03krxj
  linted: a06zf9
  text: 只有一个用户，每五秒访问一次，每个请求的耗时都相同。
the-slow-tier/milestones.faster.gained:
  source: 0g54sl
  linted: h7dqhx
  text: 页面现在加载得更快了。
the-slow-tier/hints.0:
  source: 65bm1m
  linted: ja6inn
  text: 对比五个 job 的延迟。哪几个升高了？其中哪个的下游没有慢服务？
the-slow-tier/hints.1:
  source: nh0coj
  linted: hbay3t
  text: 有两个服务被限流，但只有一个明显耗时。用每个服务的延迟减去它直接调用的服务的延迟。
the-slow-tier/hints.2:
  source: zab2k4
  linted: f1pbuc
  text: '`pricing` 占了大部分时间，`checkout` 和 `storefront` 只是在等它。执行 `kubectl set resources deployment pricing --limits=cpu=500m`。'
write-the-alert/task:
  source: pqdrwh
  linted: boydfv
  text: |-
    # 编写告警

    你要开始给一家书店值班了。在 `alerts.yaml` 中写一条告警规则，带上标签 `severity: page`。检查时会模拟八天的运行情况，每次故障开始后，告警都必须**在 6 分钟内触发**。每次故障至少持续 20 分钟：最轻的是四个副本中有一个返回错误，最重的是所有副本都收不到请求。

    其他时候不能误报，故障结束后，告警要在 15 分钟内恢复。平时的情况是这样的：

    - 每秒有 2 到 50 个用户请求，其中 6% 访问的是一个旧的报表页面，会返回 5xx 错误。爬虫还会带来大量 404。
    - 会有滚动更新，某个副本可能挂掉一小时，也可能所有请求一起失败，但不超过 90 秒。
    - 夜里大约每分钟一个请求。书店会在夜里停业备份，不必为此叫醒你。

    请求经过代理（`job="ingress-controller"`）到达 Pod（`job="shop"`），两边都有请求计数。点击“**提交配置**”会校验并加载你的文件。
write-the-alert/steps.outages:
  source: ckimeq
  linted: 0miz8u
  text: 你要为一家网店（`job="shop"`）值班，它前面有一层代理（`job="ingress-controller"`），平时就有 6% 的请求返回 5xx。修改 `alerts.yaml`，每次故障都要在 6 分钟内发出紧急告警，再点击“**提交配置**”，用八天的数据测试。
write-the-alert/steps.days, nights:
  source: ba41tp
  linted: cbbf6a
  text: 接下来要消除误报。不超过 90 秒的错误尖峰不该告警，夜间备份也不该告警：白天每秒至少有 2 个请求，那时每分钟只有一个。
write-the-alert/checks.outages.title:
  source: z93dyh
  linted: 3pa6y3
  text: 每次故障开始后，告警在 6 分钟内触发
write-the-alert/checks.outages.proves:
  source: kyj5mg
  linted: if5j6s
  text: 不管故障原因是什么，入口处的错误率都能反映用户的实际体验。
write-the-alert/checks.days.title:
  source: trgx1o
  linted: ywmbvf
  text: 平时不误报
write-the-alert/checks.days.proves:
  source: tn6m0a
  linted: xmw01q
  text: 告警还在等待，尖峰造成的错误就移出了窗口。
write-the-alert/checks.nights.title:
  source: vzdixj
  linted: ypdwdn
  text: 夜里不误报
write-the-alert/checks.nights.proves:
  source: 87uo6r
  linted: fm8h6u
  text: 请求只有几个时，错误率说明不了问题，所以规则还加了流量下限。
write-the-alert/messages.broken.expected:
  source: pdrbj5
  linted: zrjja1
  text: Prometheus 能正常评估这条规则
write-the-alert/messages.broken.next:
  source: n3oql1
  linted: t2fvne
  text: 用 `q 'EXPR'` 试试这个表达式。
write-the-alert/messages.never.expected:
  source: y68hrg
  linted: cjyi17
  text: 每次故障都有告警
write-the-alert/messages.never.observed:
  source: ygm69o
  linted: 442oyd
  text: 表达式每一天都没有返回结果
write-the-alert/messages.never.next:
  source: 3p0yfe
  linted: 1cocqs
  text: 把表达式拆开，逐段查询。标签拼错就匹配不到序列，`/` 和 `and` 则要求两边的标签相同。另外，5% 要写成 `0.05`。
write-the-alert/messages.unlabeled.expected:
  source: 7y5cr4
  linted: xag9y0
  text: '带有标签 `severity: page` 的告警'
write-the-alert/messages.unlabeled.observed:
  source: go6uju
  linted: pql71c
  text: 只有不带该标签的告警
write-the-alert/messages.unlabeled.next:
  source: 5fxqn9
  linted: omr44n
  text: 没有这个标签，就不算紧急告警，不会叫醒你。把它加到规则的 `labels` 下。
write-the-alert/messages.missed/bad-replica.expected:
  source: hm55yr
  linted: u53xfg
  text: 6 分钟内发出告警
write-the-alert/messages.missed/bad-replica.observed:
  source: tcg45z
  linted: p3j6dq
  text: 第 {day} 天从 {time} 起，{event}，却没有告警
write-the-alert/messages.missed/bad-replica.next:
  source: oo8pv6
  linted: xcl7xv
  text: 你的表达式没有返回任何结果。对照图中的错误率和流量，检查各个阈值。
write-the-alert/messages.missed/bad-release.expected:
  source: hm55yr
  linted: u53xfg
  text: 6 分钟内发出告警
write-the-alert/messages.missed/bad-release.observed:
  source: tcg45z
  linted: p3j6dq
  text: 第 {day} 天从 {time} 起，{event}，却没有告警
write-the-alert/messages.missed/bad-release.next:
  source: ukflyw
  linted: aah09u
  text: 所有 Pod 都在运行，也都已就绪。告警要看用户实际收到的响应。
write-the-alert/messages.missed/no-endpoints.expected:
  source: hm55yr
  linted: u53xfg
  text: 6 分钟内发出告警
write-the-alert/messages.missed/no-endpoints.observed:
  source: tcg45z
  linted: p3j6dq
  text: 第 {day} 天从 {time} 起，{event}，却没有告警
write-the-alert/messages.missed/no-endpoints.next:
  source: aqf2yr
  linted: jvhmjn
  text: 这些请求只到了代理，代理返回了 503。表达式的每个部分都统计了这个 job 和这个状态码吗？
write-the-alert/messages.drowned.expected:
  source: m3jed0
  linted: r2yyk5
  text: 每次故障都有新的告警
write-the-alert/messages.drowned.observed:
  source: 68zwdq
  linted: gqble3
  text: 第 {day} 天从 {time} 起，{event}，而你的告警早已触发
write-the-alert/messages.drowned.next:
  source: p7mwwf
  linted: lpdx7z
  text: 告警平时就一直在响，真出了故障也看不出来。把阈值调到平时的错误率之上。
write-the-alert/messages.late.expected:
  source: hm55yr
  linted: u53xfg
  text: 6 分钟内发出告警
write-the-alert/messages.late.observed:
  source: 2r15am
  linted: lfuj8u
  text: 第 {day} 天从 {time} 起，{event}，告警过了 {minutes} 分钟才触发
write-the-alert/messages.late.next:
  source: 9n71n3
  linted: s9kr8s
  text: 告警延迟有三部分：错误率升到阈值的时间，等下一次评估的时间（最多一分钟），以及 `for`（按评估间隔向上取整）。缩短 `for` 或窗口。
write-the-alert/messages.late/pending.expected:
  source: hm55yr
  linted: u53xfg
  text: 6 分钟内发出告警
write-the-alert/messages.late/pending.observed:
  source: oc1bhr
  linted: hlu6od
  text: 第 {day} 天从 {time} 起，{event}，告警却一直停在等待状态
write-the-alert/messages.late/pending.next:
  source: wjo0jq
  linted: 6imn06
  text: 还没等满 `for` 的时间，故障就结束了。把它调短。
write-the-alert/messages.reset.expected:
  source: hm55yr
  linted: u53xfg
  text: 6 分钟内发出告警
write-the-alert/messages.reset.observed:
  source: 887eml
  linted: kypm5h
  text: 第 {day} 天从 {time} 起，{event}，告警却在等待中途重新计时
write-the-alert/messages.reset.next:
  source: ls9sth
  linted: 9vms2c
  text: 指标会波动，每跌破一次阈值，`for` 就重新计时。让阈值和故障期间的数值拉开距离。
write-the-alert/messages.days.expected:
  source: 3vmqmk
  linted: trpljz
  text: 没有故障就没有告警
write-the-alert/messages.days.observed:
  source: rqys0m
  linted: 01m8zg
  text: 告警在第 {day} 天 {time} 触发，当时{event}
write-the-alert/messages.days.next:
  source: lhr1m7
  linted: 7ulcle
  text: 当时用户访问一切如常。改用 5xx 响应的占比，阈值要高于平时的水平。
write-the-alert/messages.days/brief.expected:
  source: 9nonsj
  linted: tuqkko
  text: 短暂的失败不触发告警
write-the-alert/messages.days/brief.observed:
  source: 4do3jh
  linted: z60i62
  text: 告警在第 {day} 天 {time} 触发，此前{event}
write-the-alert/messages.days/brief.next:
  source: a39zvo
  linted: kbpjow
  text: 窗口有多长，错误就会在速率中留多久。缩短窗口或加长 `for`，让尖峰在告警触发之前就移出窗口。
write-the-alert/messages.days/lingers.expected:
  source: w4z8jx
  linted: 8u9kco
  text: 告警在故障结束后 15 分钟内恢复
write-the-alert/messages.days/lingers.observed:
  source: h5sanj
  linted: 4njpmh
  text: 第 {day} 天的故障在 {time} 结束，告警又过了 {minutes} 分钟才恢复
write-the-alert/messages.days/lingers.next:
  source: fxcniz
  linted: 8czdws
  text: 窗口太长，旧的错误就会留在结果里。缩短窗口或 `keep_firing_for`。
write-the-alert/messages.nights.expected:
  source: n55tpa
  linted: 7f0ybl
  text: 夜里没有告警
write-the-alert/messages.nights.observed:
  source: rqys0m
  linted: 01m8zg
  text: 告警在第 {day} 天 {time} 触发，当时{event}
write-the-alert/messages.nights.next:
  source: 8bdbps
  linted: y184om
  text: 流量这么小，失败几次，错误率就很高。用 `and` 加上请求速率的下限。
write-the-alert/phrases.bad-replica:
  source: 5j1cxn
  linted: tnvvbp
  text: 一个副本返回错误
write-the-alert/phrases.bad-release:
  source: md0xam
  linted: 9abr7e
  text: 新版本导致请求全部失败
write-the-alert/phrases.no-endpoints:
  source: fs12cz
  linted: d1324e
  text: Service 没有端点
write-the-alert/phrases.rollout:
  source: xqmi9c
  linted: fmhdlj
  text: 滚动更新替换了 Pod
write-the-alert/phrases.spike:
  source: qmgu7m
  linted: 5e05c6
  text: 请求全部失败了 90 秒
write-the-alert/phrases.replica-down:
  source: neo1b7
  linted: wbt4zw
  text: 四个副本只剩三个，承担了全部请求
write-the-alert/phrases.crawler:
  source: 7ye7c5
  linted: 9x9tsu
  text: 爬虫在请求不存在的页面
write-the-alert/phrases.backup:
  source: 614nl6
  linted: vpm894
  text: 书店正停业备份
write-the-alert/phrases.usual:
  source: mup2ma
  linted: tyw8tm
  text: 一切正常
write-the-alert/simplified.0:
  source: bzxu5g
  linted: vamx92
  text: 你的集群里只有下午低峰期的流量。那八天是在别的集群里模拟的，用的是同一个 `shop.yaml`。
write-the-alert/hints.0:
  source: 5n4lyq
  linted: 8zh6ml
  text: 先算出 5xx 响应的占比。所有 Pod 都收不到请求时，两个 job 中哪个还能统计到请求？
write-the-alert/hints.1:
  source: 5dodlc
  linted: kqa9h6
  text: 阈值要取在平时的 6% 和最轻故障的 30% 之间。`for` 要长于尖峰与窗口之和，又不能长到来不及触发。流量下限要取在夜间流量和白天的最低流量之间。
write-the-alert/hints.2:
  source: c3w45r
  linted: 6vsa6l
  text: 使用 `job="ingress-controller"` 和 `[2m]` 的窗口，要求错误率 `> 0.15`、总速率 `> 0.5`，并把 `for` 设为 `4m`。
quiz.counter-after-restart.stem:
  source: ydj09g
  linted: duvngy
  text: 某个 Pod 每秒收到 10 个请求。它的容器两分钟前重启过，并且马上恢复了。`rate(http_requests_total[5m])` 返回什么？
quiz.counter-after-restart.options.negative:
  source: dl1p1y
  linted: nkvclp
  text: 负数
quiz.counter-after-restart.options.steady:
  source: 0zw9or
  linted: cf3qq2
  text: 略小于 10
quiz.counter-after-restart.options.spike:
  source: qz0sjx
  linted: awd3g1
  text: 好几千
quiz.counter-after-restart.explanations.negative:
  source: e83ald
  linted: 8vc4q2
  text: 计数器确实下降了，但 `rate` 把每次下降都当作重启，会把重启前后的增量加起来。
quiz.counter-after-restart.explanations.steady:
  source: j9g6dz
  linted: pjzkng
  text: '`rate` 会修正重启的影响，只漏掉最后一次抓取到退出之间的请求。'
quiz.counter-after-restart.explanations.spike:
  source: wz1nx4
  linted: bwce8q
  text: 重启前的计数不会加到增量里，所以单条序列不会出现尖峰。
quiz.no-errors-yet.stem:
  source: 9i8s0a
  linted: a0g8nn
  text: 一个新网店每秒处理 10 个请求，从未返回过 5xx 响应。查询它的错误率会得到什么？
quiz.no-errors-yet.options.zero:
  source: luktul
  linted: ndoyp9
  text: 值 `0`
quiz.no-errors-yet.options.nothing:
  source: mcdxd3
  linted: g98vjn
  text: 空结果
quiz.no-errors-yet.options.nan:
  source: 3fp976
  linted: lcl17l
  text: 值 `NaN`
quiz.no-errors-yet.explanations.zero:
  source: nven63
  linted: pedwta
  text: 第一次返回这种状态码之后，才会有对应的序列。没有序列时，求和的结果是空，而不是零。
quiz.no-errors-yet.explanations.nothing:
  source: vau8se
  linted: 3s9sm2
  text: 分子的选择器匹配不到序列，分母没有序列可以配对，除法的结果就是空。
quiz.no-errors-yet.explanations.nan:
  source: mim2fi
  linted: 6wg6mz
  text: 零除以零才是这个结果，也就是两条序列都存在，但没有流量。
quiz.no-endpoints.stem:
  source: ifnnro
  linted: iw3iu1
  text: 有人写错了 Service 的选择器，导致所有请求失败。假设探针请求不计入指标，这些 Pod 的指标会有什么表现？
quiz.no-endpoints.options.errors:
  source: f2tlta
  linted: cb3iyd
  text: 5xx 的速率上升
quiz.no-endpoints.options.traffic:
  source: 6azhnl
  linted: 6zazjf
  text: 请求速率降到 0
quiz.no-endpoints.options.up:
  source: klcbh4
  linted: hwa5ka
  text: Prometheus 抓取不到这些 Pod
quiz.no-endpoints.explanations.errors:
  source: d5pjm9
  linted: rydf20
  text: 请求到不了 Pod，Pod 也就无法把它们计为错误。前面的代理才能统计到。
quiz.no-endpoints.explanations.traffic:
  source: 5njgii
  linted: s82wpk
  text: Pod 本身是健康的，只是没有请求进来。只有客户端或前面的代理才看得到失败。
quiz.no-endpoints.explanations.up:
  source: 6j57t8
  linted: x03s5e
  text: Prometheus 直接按每个 Pod 的地址抓取，不经过 Service，所以抓取仍然成功。
quiz.read-the-ratio.stem:
  source: ld4kxb
  linted: 6f5gkk
  text: |-
    下面是 `round(sum by (code) (rate(http_requests_total[2m])))` 的结果：

    ```text
    {code="200"} => 32 @[1776859400.238]
    {code="404"} => 6 @[1776859400.238]
    {code="500"} => 2 @[1776859400.238]
    ```

    因服务端出错而失败的请求占多大比例？
quiz.read-the-ratio.explanations.five:
  source: 4vcag8
  linted: mywiqp
  text: 每秒 40 个请求中有 2 个得到 5xx 响应。404 只计入总数。
quiz.read-the-ratio.explanations.twenty:
  source: 1alsl9
  linted: n6aacp
  text: 这把 404 也算进去了，而 404 表示客户端请求了不存在的东西。
quiz.read-the-ratio.explanations.quarter:
  source: xgi7pw
  linted: iic2x1
  text: 这是拿其他状态码的响应数除以成功数。应该用 5xx 响应数除以总请求数。
quiz.read-the-buckets.stem:
  source: plltey
  linted: qz7hf6
  text: |-
    下面是延迟直方图四个桶（bucket）的速率，已经取整。没有请求耗时超过一秒。

    ```text
    {le="0.1"} => 12 @[1776859400.242]
    {le="0.25"} => 16 @[1776859400.242]
    {le="0.5"} => 20 @[1776859400.242]
    {le="1.0"} => 20 @[1776859400.242]
    ```

    第 95 百分位数在哪个范围？
quiz.read-the-buckets.options.middle:
  source: dv5dn5
  linted: x8wdpg
  text: 0.1 到 0.25 秒之间
quiz.read-the-buckets.options.slow:
  source: np34c5
  linted: 64mfes
  text: 0.25 到 0.5 秒之间
quiz.read-the-buckets.options.slowest:
  source: 9x2vvm
  linted: c3ndzv
  text: 0.5 到 1.0 秒之间
quiz.read-the-buckets.explanations.middle:
  source: mdsbie
  linted: nj6175
  text: 到 0.25 秒时，20 个请求中只完成了 16 个，即 80%。
quiz.read-the-buckets.explanations.slow:
  source: d8saqa
  linted: th60b5
  text: 每秒有 20 个请求，要找的是第 19 个，它落在计数最先达到 19 的那个桶里。
quiz.read-the-buckets.explanations.slowest:
  source: ni1r4f
  linted: ywgfyi
  text: 桶是累计的，每个桶都包含前面的桶。最后两个桶的值相等，说明没有请求落在这个区间。
quiz.a-few-slow-requests.stem:
  source: ursubg
  linted: vitbnk
  text: 某个应用 98% 的请求耗时约 20 毫秒，2% 耗时 4 秒。p95 的图上显示多少？
quiz.a-few-slow-requests.options.fast:
  source: b4pag7
  linted: a1x6l3
  text: 约 20 毫秒
quiz.a-few-slow-requests.options.average:
  source: eqtqwd
  linted: om1cw0
  text: 约 100 毫秒
quiz.a-few-slow-requests.options.slow:
  source: i94okz
  linted: 5rjn3e
  text: 约 4 秒
quiz.a-few-slow-requests.explanations.fast:
  source: wkm6av
  linted: siy2y8
  text: 最快的 95% 里没有一个慢请求。要看到它们，得用第 99 百分位数。
quiz.a-few-slow-requests.explanations.average:
  source: ejjkdx
  linted: ceaurl
  text: 这是平均值。百分位数与排在它后面的请求有多慢无关。
quiz.a-few-slow-requests.explanations.slow:
  source: u0562i
  linted: gutrjz
  text: 最慢的 5% 排在 p95 之后，所以只有慢请求超过 5%，它才会升高。
quiz.labels-differ.stem:
  source: lx6c95
  linted: npexel
  text: 一家网店流量很大，你想知道各状态码的请求占比。`sum by (code) (rate(http_requests_total[2m])) / sum(rate(http_requests_total[2m]))` 会返回什么？
quiz.labels-differ.options.shares:
  source: f9qn8u
  linted: iiq58u
  text: 每个状态码一条序列，值是它的占比
quiz.labels-differ.options.ones:
  source: bnz7gu
  linted: tfpj7x
  text: 每个状态码一条序列，值都是 1
quiz.labels-differ.options.nothing:
  source: f13bn5
  linted: ns0i1j
  text: 一条序列也没有
quiz.labels-differ.explanations.shares:
  source: vdgh3x
  linted: 4xoddq
  text: 除法把标签相同的序列配成对，而只有左边带 `code`。
quiz.labels-differ.explanations.ones:
  source: z5jemb
  linted: whtw0b
  text: 两边都写 `by (code)` 才会这样，那是用每个速率除以它自己。
quiz.labels-differ.explanations.nothing:
  source: bj1e5r
  linted: m32lfo
  text: 左边没有哪条序列的标签与右边那条相同。给分母套上 `scalar(…)`，把它变成标量，每条序列就都能除以它了。
quiz.pending-again.stem:
  source: ils1ha
  linted: fio9c1
  text: '某条规则设置了 `for: 5m`。它的查询连续四分钟返回一条序列，接着一分钟没有结果，之后一直返回这条序列。告警何时触发？'
quiz.pending-again.options.total:
  source: twwhyq
  linted: nc328n
  text: 序列再次出现一分钟后
quiz.pending-again.options.again:
  source: 3280im
  linted: nha74t
  text: 序列再次出现五分钟后
quiz.pending-again.options.never:
  source: 7pbr95
  linted: 1zjpou
  text: 序列再次出现时立即触发
quiz.pending-again.explanations.total:
  source: 2ryvxv
  linted: qu5fay
  text: 等待时间不会累加。中间那次评估没有结果，第一个告警就已经结束了。
quiz.pending-again.explanations.again:
  source: 0hrubg
  linted: wv0far
  text: 中间一断就要重新计时，新的告警必须等满整段时间。
quiz.pending-again.explanations.never:
  source: 4z4894
  linted: h9hstv
  text: 距离第一次有结果确实过了五分钟，但这期间必须每次评估都有结果。
quiz.short-failure.stem:
  source: 5o1c9a
  linted: dpjmrq
  text: '一条规则检查错误率是否高于 5%，窗口为 `[5m]`，并设置了 `for: 5m`。所有请求失败了三分钟，随后应用恢复。告警会怎样？'
quiz.short-failure.options.pending:
  source: d0y1pd
  linted: nrrg49
  text: 进入等待状态，但始终不触发
quiz.short-failure.options.during:
  source: 9k1epr
  linted: tg5fvl
  text: 在请求失败期间触发
quiz.short-failure.options.after:
  source: h8uqwc
  linted: ns7z69
  text: 在恢复之后触发
quiz.short-failure.explanations.pending:
  source: ieikn5
  linted: clbi53
  text: '`for` 衡量的是查询持续返回结果的时间，而错误还会在窗口里再留五分钟。'
quiz.short-failure.explanations.during:
  source: cb95e8
  linted: az66y1
  text: 它必须先等待五分钟，而故障只持续了三分钟。
quiz.short-failure.explanations.after:
  source: lhtevl
  linted: 9aes7g
  text: 由于窗口的缘故，错误率会有七分多钟高于 5%。换成 `[1m]`，就不会叫醒你了。
quiz.what-to-page-on.stem:
  source: bx9svi
  linted: 8euhhw
  text: 某网店有容器重启，有节点繁忙，结账也很慢。哪种情况最值得叫醒值班人员？
quiz.what-to-page-on.options.restart:
  source: lc7dif
  linted: k94qwn
  text: 某个容器一小时内重启了两次
quiz.what-to-page-on.options.cpu:
  source: r6cudl
  linted: c11lfl
  text: 某个节点的 CPU 用量持续 10 分钟达到 90%
quiz.what-to-page-on.options.latency:
  source: b7ougv
  linted: dh9sik
  text: 结账耗时持续 10 分钟超过 5 秒
quiz.what-to-page-on.explanations.restart:
  source: 8upue5
  linted: unb6sa
  text: 其他副本可能已经接住了全部请求。提个工单，早上再处理就行。
quiz.what-to-page-on.explanations.cpu:
  source: 3kpqw2
  linted: r73hq6
  text: 节点繁忙，也许正是物尽其用。等到响应受了影响，才需要关心。
quiz.what-to-page-on.explanations.latency:
  source: h0go0l
  linted: 9joha5
  text: 不管原因是什么，用户都能感知到。另外两项适合放在仪表盘上，用来分析原因。
quiz.never-resolves.stem:
  source: hjinh3
  linted: lrmjfb
  text: |-
    这条告警在昨天的故障中触发。此后再没有请求失败，它却一直没有恢复。错在哪里？

    ```yaml
    - alert: TicketsFailing
      expr: sum(http_requests_total{job="tickets", code=~"5.."}) > 100
      for: 4m
    ```
quiz.never-resolves.options.for:
  source: 59zl16
  linted: z393ia
  text: '`for` 的时间太短'
quiz.never-resolves.options.total:
  source: gaflyc
  linted: eykbzj
  text: 比较的是累计值，不是速率
quiz.never-resolves.options.codes:
  source: khelm8
  linted: 3aedek
  text: 把 404 响应也算了进去
quiz.never-resolves.explanations.for:
  source: ommeaa
  linted: obhs5u
  text: '`for` 只推迟告警的开始，不影响它何时结束。'
quiz.never-resolves.explanations.total:
  source: yt9j6d
  linted: f8vem9
  text: 进程不重启，计数器就一直带着昨天的错误数。`rate` 则只看最近几分钟。
quiz.never-resolves.explanations.codes:
  source: 8v3v39
  linted: 8kkfzt
  text: '`5..` 只匹配 500 到 599 的状态码，不会把 404 算进去。'
quiz.never-fires.stem:
  source: cd7rbf
  linted: ovcp4d
  text: |-
    一半的请求失败了整整一小时，这条告警却连等待状态都没进入过。错在哪里？

    ```yaml
    - alert: TicketsFailing
      expr: |
        sum(rate(http_requests_total{job="tickets", code=~"5.."}[2m]))
          / sum(rate(http_requests_total{job="tickets"}[2m])) > 5
      for: 4m
    ```
quiz.never-fires.options.threshold:
  source: 95ynuc
  linted: 3wqv81
  text: 错误率不可能达到这个阈值
quiz.never-fires.options.window:
  source: jrwxrd
  linted: zlb25s
  text: 窗口比 `for` 短
quiz.never-fires.options.order:
  source: csvkg7
  linted: r3enf2
  text: 应该先求和，再求速率
quiz.never-fires.explanations.threshold:
  source: z4akdv
  linted: i1mi2j
  text: 当时的错误率是 0.5，最大也只有 1。5% 的阈值要写成 `0.05`。
quiz.never-fires.explanations.window:
  source: sxg0p0
  linted: c3gapy
  text: 本来就该这样。窗口随时间滑动，那一小时里始终包含错误。
quiz.never-fires.explanations.order:
  source: mxxtiy
  linted: ywwfo6
  text: 要像这里一样先求速率，才能修正重启的影响。
quiz.night-page.stem:
  source: kj37rx
  linted: 24nd02
  text: |-
    凌晨三点，一条“错误率高于 5%”的告警把你叫醒。每秒请求数如下，你却找不到任何需要修复的地方。规则缺了什么？

    ```text
    {code="200"} => 0.017 @[1776859400.238]
    {code="500"} => 0.008 @[1776859400.238]
    ```
quiz.night-page.options.traffic:
  source: x0zr14
  linted: t6hkvi
  text: 请求速率的下限
quiz.night-page.options.reset:
  source: 7umi8m
  linted: 70t5jb
  text: 对重启的修正
quiz.night-page.options.missing:
  source: 97lj92
  linted: hixtt8
  text: 对指标缺失的检查
quiz.night-page.explanations.traffic:
  source: hkt3i9
  linted: u7elm8
  text: 两分钟里只有三个请求，失败一个，错误率就是 33%。用 `and` 加上流量下限。
quiz.night-page.explanations.reset:
  source: n8cqd1
  linted: fpzdsn
  text: '`rate` 已经修正了重启的影响。这些错误是真的，只是数量很少。'
quiz.night-page.explanations.missing:
  source: qwv9is
  linted: 82bkg7
  text: '`absent` 用来发现完全没有请求的故障，消除不了这种误报。'
quiz.requests-per-second.stem:
  source: 4lh9p0
  linted: wyd1qy
  text: 用 `q` 查出 `{job}` 的所有 Pod 每秒共收到多少请求。Prometheus 已有五分钟的数据。
quiz.requests-per-second.explanations.right:
  source: h37nsm
  linted: 685tmv
  text: '`rate` 把每个 Pod 的计数器换算成每秒增量，`sum` 再把这个应用的各个 Pod 加起来。'
quiz.requests-per-second.explanations.wrong:
  source: 1b7c24
  linted: 5jgdv7
  text: 每个 Pod 各有一个计数器。要取一到五分钟的窗口算出增速，再只对这个应用求和。
quiz.failing-replica.stem:
  source: cqaxb9
  linted: w9vbsf
  text: 其中一个 Pod 在返回服务端错误。用 `q` 只筛选出这些响应，并显示它们的 `pod` 和 `code`。
quiz.failing-replica.explanations.right:
  source: nlvns0
  linted: 0p0q5e
  text: Prometheus 为每个 Pod 的每种状态码各保存一条序列。只有 `tickets-{bad}` 有 `code` 在 500 到 599 之间的序列。
quiz.failing-replica.explanations.wrong:
  source: 946yt6
  linted: 4qrgnm
  text: 状态码在标签 `code` 里，500 到 599 都算。结果还要保留这两个标签。
quiz.five-percent.stem:
  source: d3uzez
  linted: kws2fn
  text: '`{bad}` 有 6% 的请求失败，`{good}` 有 4%。修改规则，让任何应用超过 5% 都在两分钟内触发告警。'
quiz.five-percent.explanations.right:
  source: 0s9che
  linted: ch1wqg
  text: 对 `{bad}` 来说，相除的结果是 0.06，而且永远不会超过 1。5% 写成比值是 `0.05`。
quiz.five-percent.explanations.wrong:
  source: rmtcdm
  linted: zuaojd
  text: 只有 `{bad}` 该触发告警。100 个请求失败 6 个，相除得到多少？
quiz.five-percent.explanations.any-job:
  source: ggq9cs
  linted: pugl1c
  text: 换一个 job，各类服务端错误合计占 5.1% 时也必须触发告警，占 4.9% 时则不能触发。
misconceptions.restart-breaks-rate.belief:
  source: kqctr7
  linted: vpeenv
  text: 重启会让计数器的速率变成负数。
misconceptions.restart-breaks-rate.truth:
  source: dsek87
  linted: tfl7om
  text: rate 把下降当作重启，并加以修正。
misconceptions.missing-means-zero.belief:
  source: b2i76p
  linted: y08ike
  text: 某种情况从未发生过，查询它就会得到 0。
misconceptions.missing-means-zero.truth:
  source: hmag4s
  linted: u3qpvz
  text: 没有序列就没有结果，用它做任何计算也同样没有结果。
misconceptions.pods-see-every-failure.belief:
  source: l9hzsw
  linted: lve92x
  text: 应用自己的指标能反映所有失败的请求。
misconceptions.pods-see-every-failure.truth:
  source: b6j5yj
  linted: veozkz
  text: 应用只能统计到达自己的请求，所以入口处也要统计。
misconceptions.p95-is-the-slowest.belief:
  source: ohyrso
  linted: cv4sjk
  text: 第 95 百分位数表示最慢的请求耗时多久。
misconceptions.p95-is-the-slowest.truth:
  source: exqz0r
  linted: 1f2qm5
  text: 最慢的 5% 不管有多慢，它都反映不出来。
misconceptions.for-ignores-short-failures.belief:
  source: tdkgqu
  linted: syh7tm
  text: 故障只要比 for 短，就不会触发告警。
misconceptions.for-ignores-short-failures.truth:
  source: 846svb
  linted: oem77n
  text: 故障结束后，错误仍留在查询的窗口里，所以告警还是可能触发。
