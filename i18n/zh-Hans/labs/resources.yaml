killed-without-a-limit/task:
  source: 17cmfy
  linted: 5q9rqt
  text: |-
    # 节点很空，却内存不足

    `pricing` 一启动就被杀死。可是节点的空闲内存很充足，`pricing.yaml` 里也没有设置限制值。

    查出原因，让它运行起来。这个服务很重要，所以要让它的 QoS 类成为 `Guaranteed`。内存又很贵，所以等它运行后要测一下用量，内存限制不要超过实测值的 1.5 倍。
killed-without-a-limit/steps.running:
  source: pr7xvs
  linted: nlq6zy
  text: |-
    节点内存充足，`pricing.yaml` 也没设限制，`pricing` 却一启动就被杀死。查明原因，改正文件，再点击“**提交配置**”。

    `kubectl get pods`
killed-without-a-limit/steps.tight, guaranteed:
  source: jhdwgr
  linted: c1ic4i
  text: |-
    每笔交易都依赖 `pricing`，但内存很贵。测出它的实际用量，把 QoS 类调成 `Guaranteed`，内存最多给到用量的 1.5 倍。

    `sleep 30; kubectl top pods`
killed-without-a-limit/checks.running.title:
  source: 0ow61h
  linted: '944e81'
  text: pricing 持续运行
killed-without-a-limit/checks.running.proves:
  source: m9h6xg
  linted: ad5dvg
  text: 容器自己的限制值会取代命名空间的默认值。
killed-without-a-limit/checks.guaranteed.title:
  source: jx9h7b
  linted: k28126
  text: 它的 QoS 类是 Guaranteed
killed-without-a-limit/checks.guaranteed.proves:
  source: dsxx80
  linted: wloj5y
  text: CPU 和内存的请求都等于限制时，Pod 才是 Guaranteed。
killed-without-a-limit/checks.tight.title:
  source: 8mdn7b
  linted: 9zeks3
  text: 内存限制不超过实际用量的 1.5 倍
killed-without-a-limit/checks.same.title:
  source: uky5y0
  linted: 44nfcf
  text: pricing 的镜像和环境变量不变，仍是一个副本
killed-without-a-limit/messages.running.expected:
  source: oqoiph
  linted: 2s83wc
  text: 有一个就绪且没有重启过的 Pod
killed-without-a-limit/messages.running.observed:
  source: zvg71v
  linted: 4lb4mt
  text: pricing 的 Pod 不存在、未就绪或重启过
killed-without-a-limit/messages.running.happened:
  source: inxm1k
  linted: cb4xbi
  text: '`pricing` 没有 Pod 能保持就绪且不重启。'
killed-without-a-limit/messages.running.next:
  source: rg8ug9
  linted: 1wp55z
  text: 把 `kubectl describe pod` 与文件对照。如果根本没有 Pod，就执行 `kubectl events`。
killed-without-a-limit/messages.guaranteed.expected:
  source: 9psh1a
  linted: q5sub6
  text: Guaranteed
killed-without-a-limit/messages.guaranteed.happened:
  source: kuguna
  linted: 9ual7k
  text: '`pricing` 没有以单个 `Guaranteed` Pod 的形式运行。'
killed-without-a-limit/messages.guaranteed.next:
  source: zwhdjq
  linted: gv7h2r
  text: 在 `kubectl describe pod` 中对比 `Requests` 和 `Limits`，CPU 和内存都要看。
killed-without-a-limit/messages.tight.expected:
  source: yz3nxa
  linted: wvynh2
  text: 限制值不超过实际用量的 1.5 倍
killed-without-a-limit/messages.tight.observed:
  source: k2niqu
  linted: ny3vn3
  text: 限制值比这更大
killed-without-a-limit/messages.tight.happened:
  source: lp896d
  linted: f8ch6m
  text: '`pricing` 可占用的内存超过了实际用量的 1.5 倍。'
killed-without-a-limit/messages.tight.next:
  source: 4hcbib
  linted: hkgdty
  text: 先运行 `sleep 30`，再运行 `kubectl top pods`。
killed-without-a-limit/messages.same.expected:
  source: 3ov8mc
  linted: eg94z0
  text: 应用和副本数保持不变
killed-without-a-limit/messages.same.observed:
  source: g7kcbv
  linted: 1ray3o
  text: 它们有改动
killed-without-a-limit/messages.same.happened:
  source: kex38p
  linted: kq2b64
  text: 镜像、命令、环境变量或副本数变了。
killed-without-a-limit/messages.same.next:
  source: inj7gc
  linted: x3xoah
  text: 撤销这项改动。只需要修改 `resources`。
killed-without-a-limit/facts.default:
  source: vgtj41
  linted: vorszq
  text: LimitRange 会给每个没有设置内存限制的容器加上一个限制。
killed-without-a-limit/hints.0:
  source: 8jv3o7
  linted: b1czzl
  text: '`kubectl describe pod` 会显示一个你的文件里没有的限制值，`kubectl describe limitrange` 能看出它从哪里来。'
killed-without-a-limit/hints.1:
  source: 8er4g2
  linted: thromf
  text: 先设一个宽松的限制值，用 `kubectl top pods` 测量之后再收紧。`Guaranteed` 要求 CPU 和内存的请求值都与限制值相等。
killed-without-a-limit/hints.2:
  source: myufhs
  linted: wlebun
  text: '应用的用量是 340Mi。在 `requests` 和 `limits` 下都设置 `cpu: 200m` 和 `memory: 448Mi`。'
room-for-three/task:
  source: anwv9u
  linted: lw3j05
  text: |-
    # 节点空闲，却放不下 Pod

    `search` 应该有三个副本，其中两个却处于 `Pending` 状态，而 `kubectl top nodes` 显示节点基本空闲。

    修改 `search.yaml`，让三个副本都运行起来，并且每个副本实际用到的 CPU 和内存都有保障。
room-for-three/steps.running, honest:
  source: tsfkd0
  linted: pp5e6a
  text: |-
    节点基本空闲，`search` 的三个副本却有两个始终起不来。查明原因，改正 `search.yaml` 并点击“**提交配置**”：三个副本都要运行，各自实际用到的资源也要有保障。

    `kubectl get pods`
room-for-three/checks.running.title:
  source: j0rg0q
  linted: y8rdam
  text: 三个副本都在运行
room-for-three/checks.running.proves:
  source: 2rhbfn
  linted: 2hpp0g
  text: 调度器累加的是请求值，现在节点的可分配资源容纳得下这三个副本了。
room-for-three/checks.honest.title:
  source: aqcg7e
  linted: vxsvdd
  text: 每个副本都申请了 CPU，申请的内存不低于实际用量
room-for-three/checks.same.title:
  source: fmbvxb
  linted: 7zbjlp
  text: search 的镜像和环境变量不变，仍是三个副本
room-for-three/messages.running.expected:
  source: og70h6
  linted: hgx4ry
  text: 3 个就绪的副本
room-for-three/messages.running.happened:
  source: ohzjqu
  linted: ptv6l5
  text: '`search` 最终的就绪副本数不是三个。'
room-for-three/messages.running.next:
  source: h8ntsx
  linted: 20h6mi
  text: 查看未运行 Pod 的事件，并与 `kubectl describe node` 对照。
room-for-three/messages.honest.expected:
  source: oz871p
  linted: ie5l8d
  text: 内存请求值不低于实际用量
room-for-three/messages.honest.happened:
  source: 8knc44
  linted: h6xmji
  text: 内存请求不够一个副本的实际用量。
room-for-three/messages.honest.next:
  source: tkt54u
  linted: gjbj2n
  text: '`kubectl top pods` 会显示副本的用量。别忘了检查单位。'
room-for-three/messages.honest/cpu.expected:
  source: ohf6yt
  linted: u5bb3w
  text: 设置了 CPU 请求值
room-for-three/messages.honest/cpu.happened:
  source: itvnml
  linted: t5zhdl
  text: 副本没有 CPU 请求。
room-for-three/messages.honest/cpu.next:
  source: qb3dmk
  linted: 57lzxg
  text: 没有 CPU 请求值，容器在繁忙的节点上几乎分不到 CPU 时间。`kubectl top pods` 会显示它的用量。
room-for-three/messages.same.expected:
  source: 3ov8mc
  linted: eg94z0
  text: 应用和副本数保持不变
room-for-three/messages.same.observed:
  source: g7kcbv
  linted: 1ray3o
  text: 它们有改动
room-for-three/messages.same.happened:
  source: kex38p
  linted: kq2b64
  text: 镜像、命令、环境变量或副本数变了。
room-for-three/messages.same.next:
  source: inj7gc
  linted: x3xoah
  text: 撤销这项改动。只需要修改 `resources`。
room-for-three/milestones.cpu.gained:
  source: 66r6o1
  linted: ix2urt
  text: 三个副本的 CPU 请求现在能放进这个节点了。
room-for-three/milestones.memory.gained:
  source: xedlhz
  linted: ic80ce
  text: 三个副本的内存请求现在能放进这个节点了。
room-for-three/facts.full:
  source: 2bpabi
  linted: 7dy81c
  text: 调度器发现节点上的剩余空间不足以满足一个副本的请求量。
room-for-three/hints.0:
  source: 0mm1kx
  linted: ruurca
  text: '`kubectl describe pod` 能看出 Pending 的 Pod 缺什么，`kubectl top pods` 能看出运行中的那个用了多少。'
room-for-three/hints.1:
  source: f6nv1n
  linted: yle6ql
  text: 每项请求值乘以三，都不能超过 `kubectl describe node` 中的 `Allocatable`。现在 CPU 和内存都不够。
room-for-three/hints.2:
  source: 7qwhfj
  linted: y82tgj
  text: '一个副本大约用 310Mi 内存，几乎不用 CPU。申请 `cpu: 100m` 和 `memory: 400Mi`。'
the-wrong-victim/task:
  source: 1iovpm
  linted: 12194b
  text: |-
    # 驱逐错了对象

    昨晚，`report.yaml` 中的报表任务导致节点内存不足，kubelet 驱逐的却是负责向客户收款的 `orders`。被驱逐的 Pod 还在，可以查看。

    报表任务归另一个团队管。修改 `orders.yaml`，做到只要有别的 Pod 超出请求值，哪怕只超一点，也无论其优先级多高，先被驱逐的也不会是 `orders`。

    测试时，执行 `kubectl apply -f report.yaml` 和 `sleep 30`。发生驱逐后，节点在 5 分钟内不会接收新 Pod。
the-wrong-victim/steps.survives, room, covered:
  source: d0n9s4
  linted: rq726x
  text: |-
    另一个团队的报表任务导致节点内存不足，kubelet 却驱逐了 `orders`。查明为什么选中的是 `orders`，修改 `orders.yaml` 中的 `resources`，避免它再被优先驱逐，然后点击“**提交配置**”。

    `kubectl get pods`
the-wrong-victim/checks.survives.title:
  source: jeruwu
  linted: vr1m7u
  text: orders 持续运行，被驱逐的是报表任务
the-wrong-victim/checks.covered.title:
  source: 5rwq6o
  linted: 2c9fn9
  text: 任何超出请求值的 Pod 都会先于 orders 被驱逐
the-wrong-victim/checks.covered.proves:
  source: 3nxu2b
  linted: ekc98k
  text: kubelet 首先考虑用量超过请求值的 Pod。
the-wrong-victim/checks.room.title:
  source: q4jdmn
  linted: j3nx3o
  text: 节点仍有空间调度报表任务
the-wrong-victim/checks.same.title:
  source: n7kq1z
  linted: 2j53cs
  text: orders 的镜像和环境变量不变，仍是一个副本
the-wrong-victim/messages.survives.expected:
  source: wto0j6
  linted: ykzcaq
  text: orders 已就绪，报表任务被驱逐
the-wrong-victim/messages.survives.observed:
  source: kozj98
  linted: 7y8pw7
  text: 出现了其他结果
the-wrong-victim/messages.survives.happened:
  source: k1z17j
  linted: up39n6
  text: '`orders` 没能比报表任务运行得更久。'
the-wrong-victim/messages.survives.next:
  source: uhr73t
  linted: xza0sl
  text: '`kubectl describe pods` 会说明 Pod 为什么被驱逐、被杀死或未能调度。'
the-wrong-victim/messages.covered.expected:
  source: jyfr26
  linted: 1qpkbs
  text: orders 不在优先驱逐之列
the-wrong-victim/messages.covered.observed:
  source: 5sshdz
  linted: g1b0fp
  text: 它仍在其中：{found}
the-wrong-victim/messages.covered.happened:
  source: zlc7bj
  linted: yvvnh3
  text: '`orders` 仍属于最先被驱逐的候选。'
the-wrong-victim/messages.covered.next:
  source: 31b9xg
  linted: n01eiv
  text: 把 `kubectl top pods` 的输出与 `kubectl describe pod` 中的 `Requests` 比较一下。
the-wrong-victim/messages.room.expected:
  source: ugvgwm
  linted: w32si7
  text: 报表任务分配到了 worker-1
the-wrong-victim/messages.room.happened:
  source: qrvtxa
  linted: i5hv9l
  text: 报表任务无法调度到 `worker-1`。
the-wrong-victim/messages.room.next:
  source: g6l54r
  linted: h0kzc9
  text: 把 `kubectl describe node` 中的 `Allocated resources` 与报表任务的请求值比较一下。
the-wrong-victim/messages.same.expected:
  source: 3ov8mc
  linted: eg94z0
  text: 应用和副本数保持不变
the-wrong-victim/messages.same.observed:
  source: g7kcbv
  linted: 1ray3o
  text: 它们有改动
the-wrong-victim/messages.same.happened:
  source: kex38p
  linted: kq2b64
  text: 镜像、命令、环境变量或副本数变了。
the-wrong-victim/messages.same.next:
  source: inj7gc
  linted: x3xoah
  text: 撤销这项改动。只需要修改 `resources`。
the-wrong-victim/hints.0:
  source: ponvbn
  linted: kk6u3b
  text: 对 `orders` 那个没有运行的 Pod 执行 `kubectl describe pod`。`Message` 里有两个与它的容器有关的数字。
the-wrong-victim/hints.1:
  source: g60uyp
  linted: 54alxy
  text: kubelet 从内存用量超过请求值的 Pod 中挑选。加上限制值并不能让 `orders` 脱离这一组。
the-wrong-victim/hints.2:
  source: 0z062r
  linted: nkndm8
  text: '`orders` 用了 900Mi，却只申请了 100Mi。把内存请求值提高到 `1000Mi`，这样仍能给报表任务的 600Mi 留出空间。'
quiz.idle-but-full.stem:
  source: tw1twh
  linted: rcpdco
  text: 节点的可分配内存是 2000Mi，上面唯一的 Pod 申请了 1500Mi，实际用了 50Mi。再来一个申请 600Mi 的新 Pod，它会怎样？
quiz.idle-but-full.options.runs:
  source: p5oa37
  linted: xti0yo
  text: 能运行，因为内存闲着没用
quiz.idle-but-full.options.pending:
  source: 4maj5z
  linted: f71i6n
  text: 一直处于 `Pending` 状态
quiz.idle-but-full.options.evicts:
  source: 59c7ed
  linted: p1n9xz
  text: 把第一个 Pod 挤走
quiz.idle-but-full.explanations.runs:
  source: 7ph84b
  linted: j8gcpy
  text: 调度器不看用量，只累加请求值，而 2100Mi 超过了节点能提供的量。
quiz.idle-but-full.explanations.pending:
  source: kiol99
  linted: plpn8f
  text: 不管第一个 Pod 眼下实际用得多么少，还能申请的都只剩 500Mi。
quiz.idle-but-full.explanations.evicts:
  source: hn9sk6
  linted: clr7j3
  text: 驱逐针对的是节点上真实的资源不足，而这个节点的空闲内存很充足。
quiz.above-the-request.stem:
  source: x4kuif
  linted: 18qhez
  text: 一个容器申请了 100Mi，没有限制值，实际用了 800Mi，节点的内存还有富余。这个容器会怎样？
quiz.above-the-request.options.runs:
  source: 8lnrsh
  linted: 99r8ad
  text: 继续运行
quiz.above-the-request.options.killed:
  source: t2b8d4
  linted: jzuqyq
  text: 被内核杀死
quiz.above-the-request.options.moved:
  source: uipty3
  linted: qwnvd7
  text: 迁移到更大的节点
quiz.above-the-request.explanations.runs:
  source: zu4cjo
  linted: dkm8ht
  text: 请求值不是上限。只有节点之后内存不足，超出的部分才有影响。
quiz.above-the-request.explanations.killed:
  source: vd56gx
  linted: t8lrbo
  text: 内核执行的是限制值，而这个容器没有限制值。只要内存有空闲，就允许超出请求值。
quiz.above-the-request.explanations.moved:
  source: hu0vip
  linted: jzpgl7
  text: Pod 只调度一次，从不迁移，顶多是被驱逐后由另一个 Pod 顶替。
quiz.above-the-cpu-limit.stem:
  source: oj31q5
  linted: gh4ti5
  text: 一个容器的 CPU 限制是 `200m`，却想跑满一整个核。结果会怎样？
quiz.above-the-cpu-limit.options.killed:
  source: 66kqgj
  linted: qodmxe
  text: 容器被杀死并重启
quiz.above-the-cpu-limit.options.evicted:
  source: pojii5
  linted: oc8q3h
  text: 它的 Pod 被驱逐
quiz.above-the-cpu-limit.options.slowed:
  source: sguszm
  linted: 4k4wjp
  text: 容器运行得更慢
quiz.above-the-cpu-limit.explanations.killed:
  source: 9ca5oa
  linted: 7ztjzb
  text: 达到内存限制才会这样。CPU 时间可以扣下不给，没必要杀死容器。
quiz.above-the-cpu-limit.explanations.evicted:
  source: pdgnb3
  linted: kk4tac
  text: 内存或磁盘空间不足时，kubelet 会驱逐 Pod，但从不因为 CPU 用量而驱逐。
quiz.above-the-cpu-limit.explanations.slowed:
  source: 04xja4
  linted: mmj07b
  text: 内核把它限流到五分之一核，而从状态上完全看不出来。
quiz.who-goes-first.stem:
  source: mx032p
  linted: fihzsb
  text: 节点内存不足。Pod `a` 没有申请内存，用了 100Mi；Pod `b` 申请了 500Mi，用了 2000Mi。两者优先级相同。kubelet 会驱逐哪个？
quiz.who-goes-first.options.a:
  source: kr6oh9
  linted: ayj6rq
  text: 属于 BestEffort 的 `a`
quiz.who-goes-first.options.b:
  source: iy6s5j
  linted: 6gc46w
  text: 属于 Burstable 的 `b`
quiz.who-goes-first.options.both:
  source: 9h91o6
  linted: kgi2xx
  text: 同时驱逐两个
quiz.who-goes-first.explanations.a:
  source: exm0om
  linted: elysb9
  text: kubelet 不按 QoS 类排序。两者都超出了请求值，所以要看谁超出得多。
quiz.who-goes-first.explanations.b:
  source: wrvosw
  linted: zenu9o
  text: 它超出请求值 1500Mi，而另一个 Pod 的请求值为零，只超出了 100Mi。
quiz.who-goes-first.explanations.both:
  source: hjc88a
  linted: t7f44g
  text: kubelet 每驱逐一个 Pod 就重新测量一次，而去掉较大的那个之后，内存就够用了。
quiz.only-limits.stem:
  source: 55jcl7
  linted: ao6pnv
  text: Pod 里唯一的容器设了 CPU 和内存的限制值，没有设请求值。这个 Pod 的 QoS 类是什么？
quiz.only-limits.options.guaranteed:
  source: 9psh1a
  linted: q5sub6
  text: Guaranteed
quiz.only-limits.options.burstable:
  source: vq56u1
  linted: 18i027
  text: Burstable
quiz.only-limits.explanations.guaranteed:
  source: 16vpot
  linted: uq04y6
  text: 没写的请求值会照搬限制值，所以两种资源的请求值都与限制值相等。
quiz.only-limits.explanations.burstable:
  source: y77cmq
  linted: p0ulrd
  text: 要有请求值低于限制值，或者某种资源没有限制值，才属于这一类。而这里的限制值直接成了请求值。
quiz.only-limits.explanations.best:
  source: zw5tq0
  linted: 8do6m0
  text: 所有容器都没有设置任何 CPU 或内存的请求值和限制值，Pod 才属于这一类。
quiz.units.stem:
  source: c0ajqi
  linted: p3a9sd
  text: '清单里写着 `memory: 400m`，这是多少内存？'
quiz.units.options.mega:
  source: 9hiq10
  linted: kn5bc3
  text: 4 亿字节
quiz.units.options.mebi:
  source: bmkdus
  linted: jwbroa
  text: 400 MiB
quiz.units.options.milli:
  source: k210ke
  linted: ayeedj
  text: 不到一个字节
quiz.units.explanations.mega:
  source: hyywxe
  linted: e5rhyw
  text: 那是大写的 `400M`。后缀的大小写不同，含义也不同。
quiz.units.explanations.mebi:
  source: lzaqjx
  linted: dx8bzs
  text: 那是 `400Mi`，清单的作者想写的多半就是它。
quiz.units.explanations.milli:
  source: vlvuc2
  linted: dodx6b
  text: 小写的 `m` 表示千分之一，适合用于 CPU。用在内存上，就是 0.4 字节。
quiz.killed-or-evicted.stem:
  source: k7zmkr
  linted: 5dmtjf
  text: 某个 Pod 的名称没变，重启次数是 4，`Last State` 显示 `OOMKilled`，而所在节点的空闲内存很充足。你应该检查什么？
quiz.killed-or-evicted.options.limit:
  source: s1f5vq
  linted: 7qlmyx
  text: 容器的限制值
quiz.killed-or-evicted.options.request:
  source: 4ex2bv
  linted: 8fsf5e
  text: 其他 Pod 的请求值
quiz.killed-or-evicted.options.threshold:
  source: sfi00r
  linted: tjggkk
  text: kubelet 的驱逐阈值
quiz.killed-or-evicted.explanations.limit:
  source: qzlnh5
  linted: h0jgnh
  text: 容器需要的内存超过自己的限制值，就会被内核杀死，哪怕节点是空的。
quiz.killed-or-evicted.explanations.request:
  source: 0h3lz8
  linted: ta6sip
  text: 它们决定的是调度和驱逐的顺序。如果是驱逐，这个 Pod 早就彻底终止了。
quiz.killed-or-evicted.explanations.threshold:
  source: fe93c6
  linted: l4mxqw
  text: 驱逐会让整个 Pod 失败，之后绝不会在同一个 Pod 里重启。
quiz.after-eviction.stem:
  source: wmi2dv
  linted: 6ezk15
  text: kubelet 驱逐了一个属于 Deployment 的 Pod。接下来会怎样？
quiz.after-eviction.options.restart:
  source: l2olgo
  linted: 1ag4m7
  text: 等内存空出来，它就会重启
quiz.after-eviction.options.replace:
  source: 4j4ds3
  linted: zsaryt
  text: 由一个新 Pod 顶替它
quiz.after-eviction.options.move:
  source: f280d6
  linted: k5eaqc
  text: 同一个 Pod 迁移到另一个节点
quiz.after-eviction.explanations.restart:
  source: r4mzyl
  linted: al4kdf
  text: 被驱逐的 Pod 处于 `Failed` 阶段，这是最终状态，kubelet 不会再启动它。
quiz.after-eviction.explanations.replace:
  source: 41pjyj
  linted: lhhhqd
  text: ReplicaSet 会创建一个新 Pod，失败的 Pod 则保留下来，供你查看或删除。
quiz.after-eviction.explanations.move:
  source: pslom1
  linted: jz1i76
  text: Pod 始终绑定在同一个节点上，在别处运行的只能是新 Pod。
quiz.new-limit-range.stem:
  source: 6nr6zu
  linted: sjtjne
  text: 你在命名空间中添加了一个带默认内存限制的 LimitRange。那些已在运行且没有限制值的 Pod 会怎样？
quiz.new-limit-range.options.applied:
  source: 3qezzh
  linted: n22zjt
  text: 立即获得这个限制值
quiz.new-limit-range.options.evicted:
  source: 8606v7
  linted: 2t78dx
  text: 被驱逐
quiz.new-limit-range.options.nothing:
  source: 5xanb4
  linted: hbzv94
  text: 保持原样
quiz.new-limit-range.explanations.applied:
  source: p0bnnt
  linted: b0iw26
  text: 默认值是在创建 Pod 时填入的，不会回头处理已有的 Pod。
quiz.new-limit-range.explanations.evicted:
  source: joaps8
  linted: eazo1o
  text: LimitRange 只影响发给 API 服务器的请求，不会移除任何已在运行的 Pod。
quiz.new-limit-range.explanations.nothing:
  source: amicap
  linted: fiu38c
  text: Pod 仍是 `BestEffort`，说明它没有任何限制。只有新建的 Pod 才会得到默认值，所以问题可能到下次发布时才出现。
quiz.cpu-request.stem:
  source: w7pdfq
  linted: t3gv38
  text: 两个没有限制值的容器都想占满节点的 CPU，一个申请了 `300m`，另一个申请了 `100m`。CPU 时间会如何分配？
quiz.cpu-request.options.equal:
  source: renc0e
  linted: e74j6f
  text: 两者平分
quiz.cpu-request.options.weights:
  source: v36210
  linted: 161an6
  text: 大约三比一
quiz.cpu-request.options.capped:
  source: wt3k0w
  linted: uhyw1u
  text: 各自只得到申请的量，其余闲置
quiz.cpu-request.explanations.equal:
  source: lepdhp
  linted: 4llc9i
  text: 争抢 CPU 时，请求值相当于权重，请求值大的分到的时间多。
quiz.cpu-request.explanations.weights:
  source: ws5jgi
  linted: duw0xl
  text: 争抢 CPU 时，内核按权重分配时间，而权重由请求值决定。
quiz.cpu-request.explanations.capped:
  source: g4mfvr
  linted: tcki7q
  text: 只有限制值才会让 CPU 时间闲置。没有限制值，容器就会分掉全部可用的时间。
quiz.limit-becomes-request.stem:
  source: 9kocvs
  linted: 35plm9
  text: |-
    应用只用 200Mi 内存。每个节点都有 4Gi 可分配，也没有运行别的负载，Pod 却一直 `Pending`。

    ```yaml
    resources:
      requests: { cpu: 100m }
      limits: { memory: 8Gi }
    ```

    问题出在哪里？
quiz.limit-becomes-request.options.limits:
  source: 5srv25
  linted: 9w8k9i
  text: 调度器累加的是内存限制
quiz.limit-becomes-request.options.copied:
  source: 66horc
  linted: zqvrws
  text: Pod 请求了 8Gi 内存
quiz.limit-becomes-request.options.cpu:
  source: szradg
  linted: wwqzgg
  text: CPU 请求必须搭配 CPU 限制
quiz.limit-becomes-request.explanations.limits:
  source: u9menu
  linted: laox3r
  text: 它累加的是资源请求。如果内存请求是 256Mi，即使限制不变，Pod 也能调度。
quiz.limit-becomes-request.explanations.copied:
  source: 9k4un7
  linted: ck2kgd
  text: 只写限制不写请求，请求就等于限制，而哪个节点都没有这么多内存。
quiz.limit-becomes-request.explanations.cpu:
  source: wnuo8l
  linted: wxotrs
  text: 只写请求不写限制是允许的，这样容器还能利用空闲的 CPU。
quiz.heap-fills-the-limit.stem:
  source: rgp0nh
  linted: wvx71w
  text: |-
    节点的空闲内存很多，这个容器却在负载高时 `OOMKilled`。`-Xmx1g` 允许堆增长到 1Gi。

    ```yaml
    command: [java, -Xmx1g, -jar, shop.jar]
    resources:
      requests: { cpu: 500m, memory: 512Mi }
      limits: { cpu: 500m, memory: 1Gi }
    ```

    怎样改才有用？
quiz.heap-fills-the-limit.options.request:
  source: 4gr39o
  linted: cqwe1p
  text: 把内存请求调到 1Gi
quiz.heap-fills-the-limit.options.heap:
  source: xajo20
  linted: 6rexaz
  text: 把堆大小调到 2Gi
quiz.heap-fills-the-limit.options.limit:
  source: m6jycj
  linted: tk7ybe
  text: 把内存限制调到 1500Mi
quiz.heap-fills-the-limit.explanations.request:
  source: iv3xwn
  linted: kejx5l
  text: 这能在节点内存不足时保护 Pod，但到了同样的限制，内核照样会杀死它。
quiz.heap-fills-the-limit.explanations.heap:
  source: yppdap
  linted: ocho83
  text: 那样 Java 会占用更多内存才开始回收，而限制并没有变。
quiz.heap-fills-the-limit.explanations.limit:
  source: xezda0
  linted: gho4vt
  text: 限制针对的是整个进程。除了堆，线程和代码也要占内存。
quiz.evicted-below-limit.stem:
  source: j0bg5o
  linted: 93utx7
  text: |-
    昨晚 `index` 的内存用量涨到 1250Mi，节点内存告急。可 kubelet 驱逐的却是只用了 900Mi 的 `thumbs`。

    ```yaml
    # index
    requests: { memory: 1300Mi }
    limits: { memory: 2Gi }
    ---
    # thumbs
    requests: { memory: 100Mi }
    limits: { memory: 1Gi }
    ```

    `thumbs` 有什么问题？
quiz.evicted-below-limit.options.limit:
  source: 70oir3
  linted: ysazof
  text: 它的限制值留的余量太小
quiz.evicted-below-limit.options.request:
  source: 8ijgrg
  linted: 8t2sne
  text: 它的请求值远低于用量
quiz.evicted-below-limit.options.class:
  source: eqxt1v
  linted: rl9s1w
  text: 它的 QoS 类更低
quiz.evicted-below-limit.explanations.limit:
  source: z5muhg
  linted: x2cx8s
  text: kubelet 排序时不看限制值。容器达到限制值会被 `OOMKilled` 并重启，Pod 仍然保留。
quiz.evicted-below-limit.explanations.request:
  source: ycvkyo
  linted: xqq2in
  text: 不管内存紧张是谁造成的，kubelet 都先驱逐用量超过请求值的 Pod。`index` 用得更多，但没有超过自己预留的量。
quiz.evicted-below-limit.explanations.class:
  source: 8vb2xb
  linted: gv80c4
  text: 两个 Pod 的请求值都低于限制值，所以都是 `Burstable`。何况 kubelet 排序时也不看 QoS 类。
quiz.measure-the-use.stem:
  source: 8cd530
  linted: dqjibv
  text: '`{pod}` 请求了 800Mi 内存，你怀疑其中不少都浪费了。要调整请求量，该依据哪个数字？以 Mi 为单位显示出来。'
quiz.measure-the-use.explanations.right:
  source: d35do4
  linted: hck8vl
  text: '`kubectl top` 报告的是实测的工作集。和请求、限制对比时，要看的就是这个数。'
quiz.measure-the-use.explanations.wrong:
  source: ttmgqr
  linted: f5tsp3
  text: Pod 对象里只有请求和限制。你需要的是实测值，而且只针对这个 Pod。
quiz.reserved-on-a-node.stem:
  source: 8pcuuo
  linted: sfs1lz
  text: 这些 Pod 几乎空闲，你想知道 `worker-1` 能否再放下一个。显示在调度器看来，这个节点已被占用了多少内存。
quiz.reserved-on-a-node.explanations.right:
  source: hthooa
  linted: schlwd
  text: kubectl 在 `Allocated resources` 下汇总了节点上各 Pod 的请求，这里一共是 {total}。
quiz.reserved-on-a-node.explanations.wrong:
  source: ghb67v
  linted: lje7g9
  text: 这个总量既不是实测值，也不是节点的字段。kubectl 在节点的详细报告里才会把它算出来。
quiz.killed-at-start.stem:
  source: cmt3gv
  linted: 6zzu4q
  text: 这个程序需要略多于 {use}Mi 的内存。修改资源配置，让它能够运行，但最多只能占用 1Gi。
quiz.killed-at-start.explanations.right:
  source: jxlxp9
  linted: yvarkc
  text: 容器需要的内存超过限制，就会被内核杀死，即使节点很空闲。在生产环境中，请求也应覆盖实际用量。
quiz.killed-at-start.explanations.wrong:
  source: wmufy3
  linted: mnkhgy
  text: 内核强制执行的是哪个值？它必须高于程序的需求，又不能超过 1Gi。
quiz.pending-on-an-empty-node.stem:
  source: b746ct
  linted: j2hnwu
  text: 唯一的工作节点是空的，可分配 2 核和 2000Mi。让这个 Pod 运行起来，保证它至少有 200Mi 可用，限制仍为 {limit}。
quiz.pending-on-an-empty-node.explanations.right:
  source: zd9m0g
  linted: e482qk
  text: 没有写内存请求时，API 服务器会照抄限制的值，而节点放不下 {limit}。调度器只检查请求。
quiz.pending-on-an-empty-node.explanations.wrong:
  source: claf6n
  linted: 7n41st
  text: 容器只写了限制时，它的内存请求是多少？添加数值时注意单位。
quiz.pending-on-an-empty-node.explanations.limit:
  source: qgqi3a
  linted: qeuund
  text: 内存上限必须保持为 {limit}。调度器看的是另外哪个值？
quiz.pending-on-an-empty-node.explanations.too-little:
  source: qhq71c
  linted: plym20
  text: Pod 请求的内存不足 200Mi。注意单位：`M` 比 `Mi` 小，而 `m` 是千分之一字节。
misconceptions.scheduler-measures-use.belief:
  source: zvszty
  linted: 8su53k
  text: 调度器根据各节点的空闲内存来放置 Pod。
misconceptions.scheduler-measures-use.truth:
  source: dwxaga
  linted: 672owe
  text: 它只累加请求值，不看 Pod 的实际用量。
misconceptions.request-is-a-ceiling.belief:
  source: 5f891h
  linted: bpxj0v
  text: 容器的用量不能超过请求值。
misconceptions.request-is-a-ceiling.truth:
  source: ciy55f
  linted: zsx5y6
  text: 只有限制值才会给用量封顶。超出请求值，只是在节点资源不足时有被驱逐的风险。
misconceptions.cpu-limit-kills.belief:
  source: p00gc3
  linted: odwlh6
  text: 容器超出 CPU 限制就会被杀死。
misconceptions.cpu-limit-kills.truth:
  source: xg5kzq
  linted: eyjvre
  text: 它只会被限流。只有内存限制才会导致容器被杀死。
misconceptions.qos-decides-eviction.belief:
  source: cid4x6
  linted: v7v3qp
  text: kubelet 总是先驱逐 BestEffort Pod。
misconceptions.qos-decides-eviction.truth:
  source: dl26th
  linted: 8cwp2h
  text: 它依次按是否超出请求值、优先级和超出的多少给 Pod 排序。
