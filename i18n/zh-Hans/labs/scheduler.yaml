filter-table/task:
  source: y0rec6
  linted: 1zsdw3
  text: |-
    # 过滤七个节点

    `nodes.txt` 的七个节点中，只有一个能运行 `shop`。节点上已有的 Pod 见 `others.yaml`。

    修改 `shop.yaml`，使 Pod **也能**在 `node-b` 上运行，其他原本不合适的节点仍不能使用。想试一试，可以点击“提交配置”，封锁它所在的节点，再删除 Pod。

    后续问题针对的是最初的文件：每个节点**最先**被哪项过滤排除，第二个副本的 `FailedScheduling` 消息又会怎样统计。
filter-table/steps.runs-on-b:
  source: pk57m2
  linted: in1mka
  text: |-
    只有 `node-e` 能运行 `shop`，它一维护，网店就得停业。`node-b` 也归你们团队：查明它为什么不接受这个 Pod，修改 `shop.yaml`，做到两个节点都能用，再点击“**提交配置**”。

    `kubectl describe node node-b | grep -A1 Taints`
filter-table/steps.node-a, node-b, node-c, node-d, node-e, node-f, node-g:
  source: dh1f8v
  linted: 61908c
  text: 最初的 `shop` 需要 east 可用区、1 个 CPU 和主机端口 8080，没有容忍度。当时这个节点合适吗？如果不合适，**最先**排除它的是哪项过滤？
filter-table/steps.unschedulable, ports:
  source: ge00sr
  linted: jktm3k
  text: |-
    假设把最初的 `shop` 扩到两个副本，第二个会收到 `FailedScheduling` 消息，其中按原因统计了七个节点。

    `cat nodes.txt`
filter-table/predictions.node-a.ask:
  source: hgzped
  linted: fru2su
  text: node-a：可用区 east，已封锁
filter-table/predictions.node-a.options.fits:
  source: hd3njs
  linted: 0yzh5o
  text: 可以调度
filter-table/predictions.node-a.options.cordoned:
  source: 0pf37v
  linted: fn6e6l
  text: 排除：已封锁
filter-table/predictions.node-a.options.taint:
  source: eaofqk
  linted: dl3puv
  text: 排除：污点
filter-table/predictions.node-a.options.labels:
  source: nzgh3c
  linted: ze8q26
  text: 排除：标签
filter-table/predictions.node-a.options.port:
  source: 5pp7t4
  linted: 2wdju8
  text: 排除：主机端口
filter-table/predictions.node-a.options.resources:
  source: us7qmo
  linted: xtrkot
  text: 排除：资源请求
filter-table/predictions.node-b.ask:
  source: mrwr8z
  linted: 3gg5p4
  text: node-b：可用区 east，带有污点 team=web:NoSchedule
filter-table/predictions.node-b.options.fits:
  source: hd3njs
  linted: 0yzh5o
  text: 可以调度
filter-table/predictions.node-b.options.cordoned:
  source: 0pf37v
  linted: fn6e6l
  text: 排除：已封锁
filter-table/predictions.node-b.options.taint:
  source: eaofqk
  linted: dl3puv
  text: 排除：污点
filter-table/predictions.node-b.options.labels:
  source: nzgh3c
  linted: ze8q26
  text: 排除：标签
filter-table/predictions.node-b.options.port:
  source: 5pp7t4
  linted: 2wdju8
  text: 排除：主机端口
filter-table/predictions.node-b.options.resources:
  source: us7qmo
  linted: xtrkot
  text: 排除：资源请求
filter-table/predictions.node-c.ask:
  source: t0fgty
  linted: yslnhp
  text: node-c：可用区 east，4 个 CPU 中已申请 3500m，处于空闲状态
filter-table/predictions.node-c.options.fits:
  source: hd3njs
  linted: 0yzh5o
  text: 可以调度
filter-table/predictions.node-c.options.cordoned:
  source: 0pf37v
  linted: fn6e6l
  text: 排除：已封锁
filter-table/predictions.node-c.options.taint:
  source: eaofqk
  linted: dl3puv
  text: 排除：污点
filter-table/predictions.node-c.options.labels:
  source: nzgh3c
  linted: ze8q26
  text: 排除：标签
filter-table/predictions.node-c.options.port:
  source: 5pp7t4
  linted: 2wdju8
  text: 排除：主机端口
filter-table/predictions.node-c.options.resources:
  source: us7qmo
  linted: xtrkot
  text: 排除：资源请求
filter-table/predictions.node-d.ask:
  source: 58pnqa
  linted: 38hpro
  text: node-d：可用区 west
filter-table/predictions.node-d.options.fits:
  source: hd3njs
  linted: 0yzh5o
  text: 可以调度
filter-table/predictions.node-d.options.cordoned:
  source: 0pf37v
  linted: fn6e6l
  text: 排除：已封锁
filter-table/predictions.node-d.options.taint:
  source: eaofqk
  linted: dl3puv
  text: 排除：污点
filter-table/predictions.node-d.options.labels:
  source: nzgh3c
  linted: ze8q26
  text: 排除：标签
filter-table/predictions.node-d.options.port:
  source: 5pp7t4
  linted: 2wdju8
  text: 排除：主机端口
filter-table/predictions.node-d.options.resources:
  source: us7qmo
  linted: xtrkot
  text: 排除：资源请求
filter-table/predictions.node-e.ask:
  source: 0wl0k8
  linted: 9t7ce4
  text: node-e：可用区 east，一个没有资源请求的 Pod 占用的内存越来越多
filter-table/predictions.node-e.options.fits:
  source: hd3njs
  linted: 0yzh5o
  text: 可以调度
filter-table/predictions.node-e.options.cordoned:
  source: 0pf37v
  linted: fn6e6l
  text: 排除：已封锁
filter-table/predictions.node-e.options.taint:
  source: eaofqk
  linted: dl3puv
  text: 排除：污点
filter-table/predictions.node-e.options.labels:
  source: nzgh3c
  linted: ze8q26
  text: 排除：标签
filter-table/predictions.node-e.options.port:
  source: 5pp7t4
  linted: 2wdju8
  text: 排除：主机端口
filter-table/predictions.node-e.options.resources:
  source: us7qmo
  linted: xtrkot
  text: 排除：资源请求
filter-table/predictions.node-f.ask:
  source: 8mxnuj
  linted: 5os1q3
  text: node-f：可用区 east，主机端口 8080 已被占用
filter-table/predictions.node-f.options.fits:
  source: hd3njs
  linted: 0yzh5o
  text: 可以调度
filter-table/predictions.node-f.options.cordoned:
  source: 0pf37v
  linted: fn6e6l
  text: 排除：已封锁
filter-table/predictions.node-f.options.taint:
  source: eaofqk
  linted: dl3puv
  text: 排除：污点
filter-table/predictions.node-f.options.labels:
  source: nzgh3c
  linted: ze8q26
  text: 排除：标签
filter-table/predictions.node-f.options.port:
  source: 5pp7t4
  linted: 2wdju8
  text: 排除：主机端口
filter-table/predictions.node-f.options.resources:
  source: us7qmo
  linted: xtrkot
  text: 排除：资源请求
filter-table/predictions.node-g.ask:
  source: eglmoe
  linted: sqt4ha
  text: node-g：可用区 west，已封锁且带有污点
filter-table/predictions.node-g.options.fits:
  source: hd3njs
  linted: 0yzh5o
  text: 可以调度
filter-table/predictions.node-g.options.cordoned:
  source: 0pf37v
  linted: fn6e6l
  text: 排除：已封锁
filter-table/predictions.node-g.options.taint:
  source: eaofqk
  linted: dl3puv
  text: 排除：污点
filter-table/predictions.node-g.options.labels:
  source: nzgh3c
  linted: ze8q26
  text: 排除：标签
filter-table/predictions.node-g.options.port:
  source: 5pp7t4
  linted: 2wdju8
  text: 排除：主机端口
filter-table/predictions.node-g.options.resources:
  source: us7qmo
  linted: xtrkot
  text: 排除：资源请求
filter-table/predictions.unschedulable.ask:
  source: ir7ypa
  linted: 1e40dq
  text: 在第二个 Pod 的消息中，“node(s) were unschedulable”前面的数字是几？
filter-table/predictions.ports.ask:
  source: xqo1n4
  linted: 5xmfug
  text: “node(s) didn't have free ports for the requested pod ports”前面的数字是几？
filter-table/checks.node-a.title:
  source: v551y8
  linted: dfun83
  text: node-a
filter-table/checks.node-a.proves:
  source: zmsync
  linted: qxf75o
  text: 已封锁的节点不接收新 Pod，但已有的 Pod 会保留。
filter-table/checks.node-b.title:
  source: yxpvn5
  linted: 22vf9w
  text: node-b
filter-table/checks.node-b.proves:
  source: n73klk
  linted: epzu61
  text: NoSchedule 污点会拒绝不能容忍它的 Pod。
filter-table/checks.node-c.title:
  source: fwwo1l
  linted: 1qnr63
  text: node-c
filter-table/checks.node-c.proves:
  source: zvvs60
  linted: bz7ocw
  text: 即使节点空闲，资源请求也能把它占满。
filter-table/checks.node-d.title:
  source: c4m757
  linted: 0c72lt
  text: node-d
filter-table/checks.node-d.proves:
  source: euj8wd
  linted: a16vhq
  text: 节点选择器必须与节点的标签匹配。
filter-table/checks.node-e.title:
  source: boyaq6
  linted: qv99lb
  text: node-e
filter-table/checks.node-e.proves:
  source: g618fp
  linted: w4vkg4
  text: 只要未被申请的资源足够，节点再忙也放得下。
filter-table/checks.node-f.title:
  source: kpc8uv
  linted: i4y5sw
  text: node-f
filter-table/checks.node-f.proves:
  source: f44yxb
  linted: 8bz6fb
  text: 在一个节点上，同一个主机端口只能由一个 Pod 占用。
filter-table/checks.node-g.title:
  source: lmn4wy
  linted: s1s46n
  text: node-g
filter-table/checks.node-g.proves:
  source: 3sjdlv
  linted: 6a3vpk
  text: 消息只报告第一个排除该节点的过滤插件。
filter-table/checks.unschedulable.title:
  source: m8y5nj
  linted: q2geih
  text: “node(s) were unschedulable”
filter-table/checks.unschedulable.proves:
  source: cil51m
  linted: gl0wmg
  text: 每个节点都只算在第一个排除它的过滤插件名下。
filter-table/checks.ports.title:
  source: yow2v8
  linted: mz7dis
  text: “node(s) didn't have free ports”
filter-table/checks.ports.proves:
  source: u6ixe7
  linted: ub2hif
  text: 第一个副本占用了所在节点的主机端口。
filter-table/checks.closed-stays-closed.title:
  source: zp5m3m
  linted: vpc6my
  text: Pod 不会调度到已封锁的节点；原先不接收它的节点，除 node-b 外仍不接收
filter-table/checks.closed-stays-closed.proves:
  source: wiip22
  linted: ezxaz0
  text: 容忍度写得有针对性，其他限制就依然有效。
filter-table/checks.runs-on-b.title:
  source: v4ok98
  linted: qlzyi5
  text: node-b 解除封锁后，Pod 在它上面运行
filter-table/checks.runs-on-b.proves:
  source: 3oxnwl
  linted: 4jipsr
  text: 容忍度让 Pod 可以使用这个节点，解除封锁则会触发重试。
filter-table/checks.same-shop.title:
  source: tgum9y
  linted: 5j5lsa
  text: shop 的节点选择器、副本数、镜像、资源请求和主机端口保持不变
filter-table/checks.same-shop.proves:
  source: '48e757'
  linted: icyvub
  text: 只需修改调度规则就够了。
filter-table/messages.runs-on-b/zone.expected:
  source: a0u8xu
  linted: mbwxvb
  text: Pod 只在可用区 east 运行
filter-table/messages.runs-on-b/zone.observed:
  source: oj0uht
  linted: xg95a8
  text: 所有节点都改到其他可用区后，它的调度结果：{nodes}
filter-table/messages.runs-on-b/zone.happened:
  source: uax9o8
  linted: j5o187
  text: Pod 不再局限于 east 可用区。
filter-table/messages.runs-on-b/zone.next:
  source: wgqasc
  linted: owl6ek
  text: 恢复限定可用区 east 的节点选择器。
filter-table/messages.node-a/fits.observed:
  source: vwzcf8
  linted: jcdkho
  text: 你的预测：{answered}
filter-table/messages.node-a/fits.next:
  source: n85zti
  linted: 37gt0q
  text: node-a 已封锁。NodeUnschedulable 是第一个过滤插件，所以其他插件不会再检查这个节点。
filter-table/messages.node-a/taint.observed:
  source: vwzcf8
  linted: jcdkho
  text: 你的预测：{answered}
filter-table/messages.node-a/taint.next:
  source: n85zti
  linted: 37gt0q
  text: node-a 已封锁。NodeUnschedulable 是第一个过滤插件，所以其他插件不会再检查这个节点。
filter-table/messages.node-a/labels.observed:
  source: vwzcf8
  linted: jcdkho
  text: 你的预测：{answered}
filter-table/messages.node-a/labels.next:
  source: n85zti
  linted: 37gt0q
  text: node-a 已封锁。NodeUnschedulable 是第一个过滤插件，所以其他插件不会再检查这个节点。
filter-table/messages.node-a/port.observed:
  source: vwzcf8
  linted: jcdkho
  text: 你的预测：{answered}
filter-table/messages.node-a/port.next:
  source: n85zti
  linted: 37gt0q
  text: node-a 已封锁。NodeUnschedulable 是第一个过滤插件，所以其他插件不会再检查这个节点。
filter-table/messages.node-a/resources.observed:
  source: vwzcf8
  linted: jcdkho
  text: 你的预测：{answered}
filter-table/messages.node-a/resources.next:
  source: n85zti
  linted: 37gt0q
  text: node-a 已封锁。NodeUnschedulable 是第一个过滤插件，所以其他插件不会再检查这个节点。
filter-table/messages.node-b/fits.observed:
  source: vwzcf8
  linted: jcdkho
  text: 你的预测：{answered}
filter-table/messages.node-b/fits.next:
  source: w4vr56
  linted: uegfqh
  text: node-b 带有 NoSchedule 污点，而 shop 没有容忍度。标签匹配并不能抵消污点。
filter-table/messages.node-b/cordoned.observed:
  source: vwzcf8
  linted: jcdkho
  text: 你的预测：{answered}
filter-table/messages.node-b/cordoned.next:
  source: w4vr56
  linted: uegfqh
  text: node-b 带有 NoSchedule 污点，而 shop 没有容忍度。标签匹配并不能抵消污点。
filter-table/messages.node-b/labels.observed:
  source: vwzcf8
  linted: jcdkho
  text: 你的预测：{answered}
filter-table/messages.node-b/labels.next:
  source: w4vr56
  linted: uegfqh
  text: node-b 带有 NoSchedule 污点，而 shop 没有容忍度。标签匹配并不能抵消污点。
filter-table/messages.node-b/port.observed:
  source: vwzcf8
  linted: jcdkho
  text: 你的预测：{answered}
filter-table/messages.node-b/port.next:
  source: w4vr56
  linted: uegfqh
  text: node-b 带有 NoSchedule 污点，而 shop 没有容忍度。标签匹配并不能抵消污点。
filter-table/messages.node-b/resources.observed:
  source: vwzcf8
  linted: jcdkho
  text: 你的预测：{answered}
filter-table/messages.node-b/resources.next:
  source: w4vr56
  linted: uegfqh
  text: node-b 带有 NoSchedule 污点，而 shop 没有容忍度。标签匹配并不能抵消污点。
filter-table/messages.node-c/fits.observed:
  source: vwzcf8
  linted: jcdkho
  text: 你的预测：{answered}
filter-table/messages.node-c/fits.next:
  source: yr6heo
  linted: gsarje
  text: node-c 只剩 500m CPU 未被申请，而 shop 要申请 1 个 CPU。节点是否空闲并不重要。
filter-table/messages.node-c/cordoned.observed:
  source: vwzcf8
  linted: jcdkho
  text: 你的预测：{answered}
filter-table/messages.node-c/cordoned.next:
  source: yr6heo
  linted: gsarje
  text: node-c 只剩 500m CPU 未被申请，而 shop 要申请 1 个 CPU。节点是否空闲并不重要。
filter-table/messages.node-c/taint.observed:
  source: vwzcf8
  linted: jcdkho
  text: 你的预测：{answered}
filter-table/messages.node-c/taint.next:
  source: yr6heo
  linted: gsarje
  text: node-c 只剩 500m CPU 未被申请，而 shop 要申请 1 个 CPU。节点是否空闲并不重要。
filter-table/messages.node-c/labels.observed:
  source: vwzcf8
  linted: jcdkho
  text: 你的预测：{answered}
filter-table/messages.node-c/labels.next:
  source: yr6heo
  linted: gsarje
  text: node-c 只剩 500m CPU 未被申请，而 shop 要申请 1 个 CPU。节点是否空闲并不重要。
filter-table/messages.node-c/port.observed:
  source: vwzcf8
  linted: jcdkho
  text: 你的预测：{answered}
filter-table/messages.node-c/port.next:
  source: yr6heo
  linted: gsarje
  text: node-c 只剩 500m CPU 未被申请，而 shop 要申请 1 个 CPU。节点是否空闲并不重要。
filter-table/messages.node-d/fits.observed:
  source: vwzcf8
  linted: jcdkho
  text: 你的预测：{answered}
filter-table/messages.node-d/fits.next:
  source: z8qz3e
  linted: k30d9r
  text: node-d 位于可用区 west，而节点选择器要求的是 east。
filter-table/messages.node-d/cordoned.observed:
  source: vwzcf8
  linted: jcdkho
  text: 你的预测：{answered}
filter-table/messages.node-d/cordoned.next:
  source: z8qz3e
  linted: k30d9r
  text: node-d 位于可用区 west，而节点选择器要求的是 east。
filter-table/messages.node-d/taint.observed:
  source: vwzcf8
  linted: jcdkho
  text: 你的预测：{answered}
filter-table/messages.node-d/taint.next:
  source: z8qz3e
  linted: k30d9r
  text: node-d 位于可用区 west，而节点选择器要求的是 east。
filter-table/messages.node-d/port.observed:
  source: vwzcf8
  linted: jcdkho
  text: 你的预测：{answered}
filter-table/messages.node-d/port.next:
  source: z8qz3e
  linted: k30d9r
  text: node-d 位于可用区 west，而节点选择器要求的是 east。
filter-table/messages.node-d/resources.observed:
  source: vwzcf8
  linted: jcdkho
  text: 你的预测：{answered}
filter-table/messages.node-d/resources.next:
  source: z8qz3e
  linted: k30d9r
  text: node-d 位于可用区 west，而节点选择器要求的是 east。
filter-table/messages.node-e/cordoned.observed:
  source: vwzcf8
  linted: jcdkho
  text: 你的预测：{answered}
filter-table/messages.node-e/cordoned.next:
  source: 716dh9
  linted: 6a4owe
  text: node-e 上的 Pod 什么都没申请，所以节点的全部资源仍可供申请。过滤插件不看实际用量。
filter-table/messages.node-e/taint.observed:
  source: vwzcf8
  linted: jcdkho
  text: 你的预测：{answered}
filter-table/messages.node-e/taint.next:
  source: 716dh9
  linted: 6a4owe
  text: node-e 上的 Pod 什么都没申请，所以节点的全部资源仍可供申请。过滤插件不看实际用量。
filter-table/messages.node-e/labels.observed:
  source: vwzcf8
  linted: jcdkho
  text: 你的预测：{answered}
filter-table/messages.node-e/labels.next:
  source: 716dh9
  linted: 6a4owe
  text: node-e 上的 Pod 什么都没申请，所以节点的全部资源仍可供申请。过滤插件不看实际用量。
filter-table/messages.node-e/port.observed:
  source: vwzcf8
  linted: jcdkho
  text: 你的预测：{answered}
filter-table/messages.node-e/port.next:
  source: 716dh9
  linted: 6a4owe
  text: node-e 上的 Pod 什么都没申请，所以节点的全部资源仍可供申请。过滤插件不看实际用量。
filter-table/messages.node-e/resources.observed:
  source: vwzcf8
  linted: jcdkho
  text: 你的预测：{answered}
filter-table/messages.node-e/resources.next:
  source: 716dh9
  linted: 6a4owe
  text: node-e 上的 Pod 什么都没申请，所以节点的全部资源仍可供申请。过滤插件不看实际用量。
filter-table/messages.node-f/fits.observed:
  source: vwzcf8
  linted: jcdkho
  text: 你的预测：{answered}
filter-table/messages.node-f/fits.next:
  source: gakvjx
  linted: vr9i4x
  text: Pod agent 已经占用了 node-f 的 8080 端口，而 shop 需要同一个主机端口。
filter-table/messages.node-f/cordoned.observed:
  source: vwzcf8
  linted: jcdkho
  text: 你的预测：{answered}
filter-table/messages.node-f/cordoned.next:
  source: gakvjx
  linted: vr9i4x
  text: Pod agent 已经占用了 node-f 的 8080 端口，而 shop 需要同一个主机端口。
filter-table/messages.node-f/taint.observed:
  source: vwzcf8
  linted: jcdkho
  text: 你的预测：{answered}
filter-table/messages.node-f/taint.next:
  source: gakvjx
  linted: vr9i4x
  text: Pod agent 已经占用了 node-f 的 8080 端口，而 shop 需要同一个主机端口。
filter-table/messages.node-f/labels.observed:
  source: vwzcf8
  linted: jcdkho
  text: 你的预测：{answered}
filter-table/messages.node-f/labels.next:
  source: gakvjx
  linted: vr9i4x
  text: Pod agent 已经占用了 node-f 的 8080 端口，而 shop 需要同一个主机端口。
filter-table/messages.node-f/resources.observed:
  source: vwzcf8
  linted: jcdkho
  text: 你的预测：{answered}
filter-table/messages.node-f/resources.next:
  source: gakvjx
  linted: vr9i4x
  text: Pod agent 已经占用了 node-f 的 8080 端口，而 shop 需要同一个主机端口。
filter-table/messages.node-g/fits.observed:
  source: vwzcf8
  linted: jcdkho
  text: 你的预测：{answered}
filter-table/messages.node-g/fits.next:
  source: oiipfq
  linted: y1lzqk
  text: 有三个过滤插件都会排除 node-g，但消息只报告第一个。封锁的检查排在污点和标签之前。
filter-table/messages.node-g/taint.observed:
  source: vwzcf8
  linted: jcdkho
  text: 你的预测：{answered}
filter-table/messages.node-g/taint.next:
  source: oiipfq
  linted: y1lzqk
  text: 有三个过滤插件都会排除 node-g，但消息只报告第一个。封锁的检查排在污点和标签之前。
filter-table/messages.node-g/labels.observed:
  source: vwzcf8
  linted: jcdkho
  text: 你的预测：{answered}
filter-table/messages.node-g/labels.next:
  source: oiipfq
  linted: y1lzqk
  text: 有三个过滤插件都会排除 node-g，但消息只报告第一个。封锁的检查排在污点和标签之前。
filter-table/messages.node-g/port.observed:
  source: vwzcf8
  linted: jcdkho
  text: 你的预测：{answered}
filter-table/messages.node-g/port.next:
  source: oiipfq
  linted: y1lzqk
  text: 有三个过滤插件都会排除 node-g，但消息只报告第一个。封锁的检查排在污点和标签之前。
filter-table/messages.node-g/resources.observed:
  source: vwzcf8
  linted: jcdkho
  text: 你的预测：{answered}
filter-table/messages.node-g/resources.next:
  source: oiipfq
  linted: y1lzqk
  text: 有三个过滤插件都会排除 node-g，但消息只报告第一个。封锁的检查排在污点和标签之前。
filter-table/messages.unschedulable.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
filter-table/messages.unschedulable.next:
  source: m4pcvm
  linted: jtpvy4
  text: 这条原因来自检查封锁的过滤插件。数一数 nodes.txt 中已封锁的节点。
filter-table/messages.unschedulable/one.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
filter-table/messages.unschedulable/one.next:
  source: 66caeu
  linted: rq85ej
  text: node-g 也已封锁。由于先检查封锁，它算在这一项里，而不算在污点一项里。
filter-table/messages.ports.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
filter-table/messages.ports.next:
  source: zjja55
  linted: lypccc
  text: 数一数第一个 shop Pod 运行之后，有几个节点的 8080 端口被占用。
filter-table/messages.ports/one.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
filter-table/messages.ports/one.next:
  source: c1p3wk
  linted: 5st3tb
  text: 第一个 shop Pod 也占用了所在节点的 8080 端口，这个节点也要算上。
filter-table/messages.closed-stays-closed.expected:
  source: jhl3pj
  linted: 8578bn
  text: 不分配节点，Pod 保持等待
filter-table/messages.closed-stays-closed.observed:
  source: hyx8as
  linted: 3yc2f1
  text: 它的运行位置：{nodes}
filter-table/messages.closed-stays-closed.happened:
  source: ndi87v
  linted: vald0a
  text: 允许使用的节点全部封锁后，Pod 的去向是：{nodes}。
filter-table/messages.closed-stays-closed.next:
  source: r6ag0m
  linted: 78u5pl
  text: 在 `nodes.txt` 中查一下这个节点。原先是哪个过滤插件排除了它？你的哪处修改与此有关？
filter-table/messages.closed-stays-closed/tolerates-all.expected:
  source: jhl3pj
  linted: 8578bn
  text: 不分配节点，Pod 保持等待
filter-table/messages.closed-stays-closed/tolerates-all.observed:
  source: yqgjdd
  linted: uwy6hz
  text: 它运行在已封锁的节点上：{nodes}
filter-table/messages.closed-stays-closed/tolerates-all.happened:
  source: ndi87v
  linted: vald0a
  text: 允许使用的节点全部封锁后，Pod 的去向是：{nodes}。
filter-table/messages.closed-stays-closed/tolerates-all.next:
  source: khsuxq
  linted: ebiz4n
  text: 封锁也是一种污点。你的容忍度会匹配哪些污点？
filter-table/messages.closed-stays-closed/node-name.expected:
  source: jhl3pj
  linted: 8578bn
  text: 不分配节点，Pod 保持等待
filter-table/messages.closed-stays-closed/node-name.observed:
  source: hyx8as
  linted: 3yc2f1
  text: 它的运行位置：{nodes}
filter-table/messages.closed-stays-closed/node-name.happened:
  source: ndi87v
  linted: vald0a
  text: 允许使用的节点全部封锁后，Pod 的去向是：{nodes}。
filter-table/messages.closed-stays-closed/node-name.next:
  source: he6rse
  linted: 5zdylz
  text: 看看 Pod 有没有 Scheduled 事件。有过滤插件为它执行过吗？
filter-table/messages.runs-on-b.expected:
  source: yxpvn5
  linted: 22vf9w
  text: node-b
filter-table/messages.runs-on-b.happened:
  source: s2wzgj
  linted: 4wo90l
  text: 封锁 `node-e` 后，Pod 没有转到 `node-b`。
filter-table/messages.runs-on-b.next:
  source: 1dtof3
  linted: 6a5xqu
  text: 把容忍度的键、值和效果与 node-b 的污点对比。
filter-table/messages.runs-on-b/no-toleration.expected:
  source: yxpvn5
  linted: 22vf9w
  text: node-b
filter-table/messages.runs-on-b/no-toleration.observed:
  source: w1stq0
  linted: eiuqbx
  text: '{nodes}：shop 没有容忍度'
filter-table/messages.runs-on-b/no-toleration.happened:
  source: s2wzgj
  linted: 4wo90l
  text: 封锁 `node-e` 后，Pod 没有转到 `node-b`。
filter-table/messages.runs-on-b/no-toleration.next:
  source: 2g26dp
  linted: ftawal
  text: '`kubectl describe node node-b` 中的哪一项挡住了它？'
filter-table/messages.same-shop.expected:
  source: rh5se2
  linted: yow5r3
  text: Deployment shop：1 个副本，原来的镜像，cpu 1，hostPort 8080
filter-table/messages.same-shop.happened:
  source: vnt61j
  linted: w1ubtz
  text: 改动的不只是调度规则：{what}。
filter-table/messages.same-shop.next:
  source: e1mpe3
  linted: 1057ni
  text: 撤销这项改动。
filter-table/messages.shop/node-name.expected:
  source: jh0x0h
  linted: 16l67q
  text: 由调度器选择节点
filter-table/messages.shop/node-name.observed:
  source: 1qaobg
  linted: 7g32h0
  text: 设置了 nodeName
filter-table/messages.shop/node-name.happened:
  source: t1ge44
  linted: q40t1r
  text: 设置了 `nodeName`，Pod 就绕过了调度器。
filter-table/messages.shop/node-name.next:
  source: he6rse
  linted: 5zdylz
  text: 看看 Pod 有没有 Scheduled 事件。有过滤插件为它执行过吗？
filter-table/messages.shop/tolerates-all.expected:
  source: zsc9ym
  linted: e4wcuh
  text: 只容忍 node-b 的污点
filter-table/messages.shop/tolerates-all.observed:
  source: zxub1o
  linted: guty8p
  text: 连已封锁的节点也能容忍
filter-table/messages.shop/tolerates-all.happened:
  source: lwm9id
  linted: 1kdkax
  text: Pod 也可能运行在已封锁的节点上。
filter-table/messages.shop/tolerates-all.next:
  source: khsuxq
  linted: ebiz4n
  text: 封锁也是一种污点。你的容忍度会匹配哪些污点？
filter-table/messages.shop/no-zone.expected:
  source: ksxlz3
  linted: k1g5fi
  text: Pod 只在可用区 east 运行
filter-table/messages.shop/no-zone.observed:
  source: cq9bp5
  linted: 9bg7cw
  text: 缺少节点选择器
filter-table/messages.shop/no-zone.happened:
  source: uax9o8
  linted: j5o187
  text: Pod 不再局限于 east 可用区。
filter-table/messages.shop/no-zone.next:
  source: 3vonbz
  linted: 1fti2i
  text: 没有选择器，Pod 就可以在任何可用区运行。恢复选择器，再加上容忍度。
filter-table/messages.shop/no-toleration.expected:
  source: 0ypbvt
  linted: vb2m9v
  text: 容忍污点 team=web:NoSchedule
filter-table/messages.shop/no-toleration.observed:
  source: wpkd0r
  linted: a9a78h
  text: shop 没有容忍度
filter-table/messages.shop/no-toleration.happened:
  source: elbtsd
  linted: digkft
  text: '`node-b` 仍会拒绝这个 Pod。'
filter-table/messages.shop/no-toleration.next:
  source: 0p7d78
  linted: 8p4e0g
  text: 查看 FailedScheduling 事件，并与 `kubectl describe node node-b` 的输出对比。
filter-table/messages.shop/other-taint.expected:
  source: 0ypbvt
  linted: vb2m9v
  text: 容忍污点 team=web:NoSchedule
filter-table/messages.shop/other-taint.observed:
  source: 5nmk5d
  linted: sla85q
  text: 容忍度针对的是别的污点
filter-table/messages.shop/other-taint.happened:
  source: elbtsd
  linted: digkft
  text: '`node-b` 仍会拒绝这个 Pod。'
filter-table/messages.shop/other-taint.next:
  source: 1dtof3
  linted: 6a5xqu
  text: 把容忍度的键、值和效果与 node-b 的污点对比。
filter-table/messages.runs-on-b/only.expected:
  source: is0v7r
  linted: kp3rj0
  text: node-b 封锁时，Pod 仍能在 node-e 上运行
filter-table/messages.runs-on-b/only.observed:
  source: wfprfc
  linted: t79ljm
  text: 新 Pod 的调度结果：{nodes}
filter-table/messages.runs-on-b/only.happened:
  source: h1aktf
  linted: n0ln26
  text: 封锁 `node-b` 后，Pod 没有回到 `node-e`。
filter-table/messages.runs-on-b/only.next:
  source: wb9g5r
  linted: q53lje
  text: 你的哪条调度规则让 Pod 去不了 `node-e`，或者让它能去已封锁的节点？
filter-table/story.close-e:
  source: vkvx05
  linted: 0d7rqa
  text: 封锁 node-b 和 node-e
filter-table/story.delete:
  source: hat1pi
  linted: jpqoc2
  text: 删除 Pod
filter-table/story.open-b:
  source: cb8me1
  linted: xomu7s
  text: node-b 解除封锁
filter-table/story.PodUnschedulable:
  source: 0h28f7
  linted: rokl2x
  text: '{object}：没有合适的节点'
filter-table/story.PodAssumed:
  source: bznhyc
  linted: octrj5
  text: '{object} 分配到 {node}'
filter-table/hints.0:
  source: fwep46
  linted: zp2lkr
  text: 过滤按封锁、污点、标签、主机端口、资源请求的顺序执行，一项不通过就停止。`node-b` 卡在哪一项？
filter-table/hints.1:
  source: e5xpjv
  linted: saeefm
  text: 在 Pod 模板的 spec 中添加 `tolerations`，键、值和效果都与 `node-b` 的污点一致。
filter-table/hints.2:
  source: 1jg4gu
  linted: l6635q
  text: '在 `nodeSelector` 的同一级添加 `tolerations: [{ key: team, operator: Equal, value: web, effect: NoSchedule }]`。'
score-table/task:
  source: bjzm44
  linted: w29xuj
  text: |-
    # 给四个节点打分

    `web` 在固态硬盘上更快。修改 `web.yaml`：即使别的节点更空，也优先选择带 `disk=ssd` 的节点；该节点封锁时，仍能使用 `node-a` 或 `node-b`。各节点的资源请求和污点见 `nodes.txt`。

    后续问题要你按最初的文件计算得分，其中只有 `NodeResourcesFit`（权重 1）和 `TaintToleration`（权重 3）会影响结果。
score-table/steps.prefers-c, not-chained:
  source: rrbeu7
  linted: sq9kpc
  text: '`web` 在固态硬盘上更快，可 `node-c` 的得分不够。修改 `web.yaml`：带 `disk=ssd` 的节点即使更忙也要胜出，其他节点留作备选。改好后点击“**提交配置**”。'
score-table/steps.fit-a:
  source: xz5792
  linted: jd7sks
  text: 加上 `web` 的 1 个 CPU 和 2048 MiB 后，`NodeResourcesFit` 取 CPU 和内存剩余百分比的平均值。`node-a` 可分配 4 个 CPU 和 8092 MiB，其中已请求 1 个 CPU 和 1024 MiB。
score-table/steps.fit-b:
  source: pkxuez
  linted: 7jsqcn
  text: '`node-b` 有 4 个 CPU 和 8092 MiB，其中已请求 2 个 CPU 和 4096 MiB。`web` 请求 1 个 CPU 和 2048 MiB。'
score-table/steps.fit-c:
  source: zduauj
  linted: b28d53
  text: 测试添加 Pod 之前，`node-c` 的 4 个 CPU 和 8092 MiB 全部空闲。`web` 请求 1 个 CPU 和 2048 MiB。
score-table/steps.taint-a:
  source: hfd4cz
  linted: xfpmpl
  text: 插件 `TaintToleration` 的分数从 0 到 100，权重是 3。`node-a` 没有污点。
score-table/steps.taint-c:
  source: xlf7fi
  linted: ovnknf
  text: 只有 `node-c` 带有 `PreferNoSchedule` 污点。按最初没有容忍度的 `web` 给它打分。
score-table/steps.scored:
  source: 6jnsr4
  linted: etlju7
  text: 第四个节点 `node-d` 是空的，带有污点 `gpu:NoSchedule`。
score-table/steps.winner:
  source: 4db71s
  linted: ag510g
  text: |-
    仍以最初的 `web` 为例。只有 `NodeResourcesFit`（权重 1）和 `TaintToleration`（权重 3）会影响结果。

    `cat nodes.txt`
score-table/predictions.fit-a.ask:
  source: utfni8
  linted: rte719
  text: node-a 的 NodeResourcesFit 得分（0 到 100）
score-table/predictions.fit-b.ask:
  source: bu381r
  linted: lnp93z
  text: node-b 的 NodeResourcesFit 得分
score-table/predictions.fit-c.ask:
  source: o4bpbi
  linted: oqvplg
  text: node-c 的 NodeResourcesFit 得分
score-table/predictions.taint-a.ask:
  source: jg0e0y
  linted: qkv61e
  text: node-a 的 TaintToleration 得分（乘以权重后）
score-table/predictions.taint-c.ask:
  source: rgtsw6
  linted: a8377a
  text: node-c 的 TaintToleration 得分（乘以权重后）
score-table/predictions.scored.ask:
  source: da5qzz
  linted: tm1lgx
  text: 四个节点中，有几个参与打分？
score-table/predictions.winner.ask:
  source: c81u34
  linted: 7dohy5
  text: web 会在哪里运行？
score-table/predictions.winner.options.node-a:
  source: v551y8
  linted: dfun83
  text: node-a
score-table/predictions.winner.options.node-b:
  source: yxpvn5
  linted: 22vf9w
  text: node-b
score-table/predictions.winner.options.node-c:
  source: fwwo1l
  linted: 1qnr63
  text: node-c
score-table/predictions.winner.options.node-d:
  source: c4m757
  linted: 0c72lt
  text: node-d
score-table/checks.fit-a.title:
  source: w1jei9
  linted: qtuskw
  text: node-a 的 NodeResourcesFit 得分
score-table/checks.fit-a.proves:
  source: 4k0git
  linted: 05yrmm
  text: 得分依据的是资源请求，新 Pod 的也算在内。
score-table/checks.fit-b.title:
  source: bu381r
  linted: lnp93z
  text: node-b 的 NodeResourcesFit 得分
score-table/checks.fit-b.proves:
  source: sitct4
  linted: 947zeu
  text: 默认情况下，CPU 和内存的权重相同。
score-table/checks.fit-c.title:
  source: o4bpbi
  linted: oqvplg
  text: node-c 的 NodeResourcesFit 得分
score-table/checks.fit-c.proves:
  source: oprkln
  linted: 9iqp9f
  text: 新 Pod 的资源请求也要计入，所以即使是空节点，得分也不到 100。
score-table/checks.taint-a.title:
  source: ni15k4
  linted: o15yuh
  text: node-a 的 TaintToleration 得分
score-table/checks.taint-a.proves:
  source: fsd2ig
  linted: ebp2pg
  text: 插件打出 0 到 100 分后，还要乘以它的权重。
score-table/checks.taint-c.title:
  source: r3jaql
  linted: 1aee5f
  text: node-c 的 TaintToleration 得分
score-table/checks.taint-c.proves:
  source: ruz85f
  linted: ynrxlc
  text: PreferNoSchedule 会降低节点的得分，但不会排除节点。
score-table/checks.scored.title:
  source: i6uhgj
  linted: m32p7p
  text: 参与打分的节点
score-table/checks.scored.proves:
  source: gjlbuk
  linted: jm9h83
  text: 只有通过了所有过滤插件的节点才参与打分。
score-table/checks.winner.title:
  source: qf71a5
  linted: fcgtwj
  text: 选中的节点
score-table/checks.winner.proves:
  source: i4nlm5
  linted: 0s5vxt
  text: 胜出的是总分最高的节点，未必是最空的节点。
score-table/checks.not-chained.title:
  source: 90dzhu
  linted: 0roppn
  text: SSD 节点封锁期间，web 能在 node-a 和 node-b 上运行，但不会使用 node-d 或已封锁的节点
score-table/checks.not-chained.proves:
  source: h6vczp
  linted: 1pzb1f
  text: 设置偏好后，其他节点仍然可用。
score-table/checks.prefers-c.title:
  source: mygjrv
  linted: j8853u
  text: 即使 node-a 更空，web 也选择 node-c
score-table/checks.prefers-c.proves:
  source: 0slsk2
  linted: 8w4ufr
  text: 容忍度消除了扣分，偏好又加了 200 分。
score-table/checks.same-web.title:
  source: x94iaa
  linted: zozyf4
  text: web 的副本数、镜像和资源请求保持不变
score-table/checks.same-web.proves:
  source: '48e757'
  linted: icyvub
  text: 只需修改调度规则就够了。
score-table/messages.fit-a.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
score-table/messages.fit-a.next:
  source: h0wor0
  linted: 1nyzxr
  text: 算出把 web 放到节点上之后，可分配的 CPU 和内存各剩余百分之多少，再取平均值，每一步都舍去小数。
score-table/messages.fit-b.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
score-table/messages.fit-b.next:
  source: h0wor0
  linted: 1nyzxr
  text: 算出把 web 放到节点上之后，可分配的 CPU 和内存各剩余百分之多少，再取平均值，每一步都舍去小数。
score-table/messages.fit-c.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
score-table/messages.fit-c.next:
  source: h0wor0
  linted: 1nyzxr
  text: 算出把 web 放到节点上之后，可分配的 CPU 和内存各剩余百分之多少，再取平均值，每一步都舍去小数。
score-table/messages.fit-a/before.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
score-table/messages.fit-a/before.next:
  source: dtag4k
  linted: bstjto
  text: 你打分时没有算上新 Pod。计算剩余百分比之前，还要减去 web 的资源请求。
score-table/messages.fit-b/before.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
score-table/messages.fit-b/before.next:
  source: dtag4k
  linted: bstjto
  text: 你打分时没有算上新 Pod。计算剩余百分比之前，还要减去 web 的资源请求。
score-table/messages.fit-c/before.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
score-table/messages.fit-c/before.next:
  source: dtag4k
  linted: bstjto
  text: 你打分时没有算上新 Pod。计算剩余百分比之前，还要减去 web 的资源请求。
score-table/messages.taint-a.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
score-table/messages.taint-a.next:
  source: 012qgo
  linted: b89yu4
  text: node-a 没有污点，所以在这个插件上得满分，再乘以权重即可。
score-table/messages.taint-a/unweighted.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
score-table/messages.taint-a/unweighted.next:
  source: knw7gf
  linted: 1m8bfa
  text: 这是加权之前的得分，还要乘以 TaintToleration 的权重。
score-table/messages.taint-c.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
score-table/messages.taint-c.next:
  source: r9iq2u
  linted: 16ndwf
  text: node-c 上未被容忍的 PreferNoSchedule 污点最多，所以在这个插件上得最低分。
score-table/messages.taint-c/refused.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
score-table/messages.taint-c/refused.next:
  source: fedjme
  linted: foqrw1
  text: web 不能容忍 node-c 的 PreferNoSchedule 污点，所以该节点在这个插件上得最低分。
score-table/messages.scored.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
score-table/messages.scored.next:
  source: nccuml
  linted: fx9anv
  text: 只有通过过滤的节点才参与打分。看看哪种污点效果会排除节点。
score-table/messages.scored/every-node.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
score-table/messages.scored/every-node.next:
  source: do30bz
  linted: ibwn84
  text: node-d 带有 NoSchedule 污点，所以在打分之前就被过滤掉了。
score-table/messages.winner/node-b.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
score-table/messages.winner/node-b.next:
  source: gb7heq
  linted: clesao
  text: node-b 是最满的节点，而 LeastAllocated 偏向空闲资源多的节点。比较一下总分。
score-table/messages.winner/node-c.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
score-table/messages.winner/node-c.next:
  source: fh8gx4
  linted: ifqysk
  text: 候选节点中 node-c 最空，但污点让它少得 300 分。比较一下总分。
score-table/messages.winner/node-d.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
score-table/messages.winner/node-d.next:
  source: uapix1
  linted: wbj5i0
  text: node-d 虽然是空的，但带有 NoSchedule 污点，在打分之前就被排除了。
score-table/messages.not-chained.expected:
  source: qh5al4
  linted: hm7i8s
  text: node-a 或 node-b
score-table/messages.not-chained.happened:
  source: 76cb4b
  linted: nm4dc5
  text: 封锁 `node-c` 后，`web` 没有改用可用的 `node-a` 或 `node-b`。
score-table/messages.not-chained.next:
  source: z9faiy
  linted: nc9w0z
  text: 你的规则和容忍度允许哪些节点？
score-table/messages.not-chained/required.expected:
  source: qh5al4
  linted: hm7i8s
  text: node-a 或 node-b
score-table/messages.not-chained/required.happened:
  source: 76cb4b
  linted: nm4dc5
  text: 封锁 `node-c` 后，`web` 没有改用可用的 `node-a` 或 `node-b`。
score-table/messages.not-chained/required.next:
  source: iqf9o6
  linted: cj0dn5
  text: 你的规则是在过滤节点，还是在给节点打分？
score-table/messages.not-chained/node-name.expected:
  source: qh5al4
  linted: hm7i8s
  text: node-a 或 node-b
score-table/messages.not-chained/node-name.happened:
  source: t1ge44
  linted: q40t1r
  text: 设置了 `nodeName`，Pod 就绕过了调度器。
score-table/messages.not-chained/node-name.next:
  source: 6j10v3
  linted: oz0kjw
  text: 看看 Pod 有没有 Scheduled 事件。调度器有选择的余地吗？
score-table/messages.prefers-c.expected:
  source: fwwo1l
  linted: 1qnr63
  text: node-c
score-table/messages.prefers-c.happened:
  source: mkiarq
  linted: sc7fwl
  text: 测试往 `node-c` 上加了别的 Pod 后，`web` 没有调度到那里。
score-table/messages.prefers-c.next:
  source: jndahd
  linted: mvftim
  text: 对比你的规则和 `kubectl describe node node-c` 中的标签与污点。
score-table/messages.prefers-c/no-toleration.expected:
  source: fwwo1l
  linted: 1qnr63
  text: node-c
score-table/messages.prefers-c/no-toleration.happened:
  source: mkiarq
  linted: sc7fwl
  text: 测试往 `node-c` 上加了别的 Pod 后，`web` 没有调度到那里。
score-table/messages.prefers-c/no-toleration.next:
  source: etkggz
  linted: b1ouz8
  text: 查看 `kubectl describe node node-c`。哪一项扣掉的分比偏好能加的还多？
score-table/messages.prefers-c/no-preference.expected:
  source: z2qicb
  linted: n7l8ng
  text: 即使其他节点更空，也选择 node-c
score-table/messages.prefers-c/no-preference.happened:
  source: mkiarq
  linted: sc7fwl
  text: 测试往 `node-c` 上加了别的 Pod 后，`web` 没有调度到那里。
score-table/messages.prefers-c/no-preference.next:
  source: jzfrj4
  linted: ztamvn
  text: 哪种规则能根据磁盘给节点加分？
score-table/messages.same-web.expected:
  source: ddjcnr
  linted: dxaj54
  text: Deployment web：1 个副本，原来的镜像，cpu 1，memory 2Gi
score-table/messages.same-web.happened:
  source: vnt61j
  linted: w1ubtz
  text: 改动的不只是调度规则：{what}。
score-table/messages.same-web.next:
  source: e1mpe3
  linted: 1057ni
  text: 撤销这项改动。
score-table/messages.web/node-name.expected:
  source: f8x5vj
  linted: rntd4c
  text: 使用软性规则
score-table/messages.web/node-name.observed:
  source: 1qaobg
  linted: 7g32h0
  text: 设置了 nodeName
score-table/messages.web/node-name.happened:
  source: t1ge44
  linted: q40t1r
  text: 设置了 `nodeName`，Pod 就绕过了调度器。
score-table/messages.web/node-name.next:
  source: 6j10v3
  linted: oz0kjw
  text: 看看 Pod 有没有 Scheduled 事件。调度器有选择的余地吗？
score-table/messages.web/required.expected:
  source: f8x5vj
  linted: rntd4c
  text: 使用软性规则
score-table/messages.web/required.observed:
  source: a6aant
  linted: 9y1cca
  text: 使用了 nodeSelector 或硬性亲和性
score-table/messages.web/required.happened:
  source: fmvcjw
  linted: 9e2mp6
  text: 即使其他节点有空位，`web` 也可能一直处于 `Pending`。
score-table/messages.web/required.next:
  source: iqf9o6
  linted: cj0dn5
  text: 你的规则是在过滤节点，还是在给节点打分？
score-table/messages.web/no-preference.expected:
  source: gh2djn
  linted: breg2v
  text: 设置了对 disk=ssd 的偏好
score-table/messages.web/no-preference.observed:
  source: pjqgcf
  linted: 1ei4zp
  text: 没有设置
score-table/messages.web/no-preference.happened:
  source: g0lj9t
  linted: 7390ax
  text: 其他节点的得分可能超过带 SSD 的节点。
score-table/messages.web/no-preference.next:
  source: jzfrj4
  linted: ztamvn
  text: 哪种规则能根据磁盘给节点加分？
score-table/messages.web/no-toleration.expected:
  source: ty5n1m
  linted: iivz2p
  text: 设置了对污点 spot 的容忍度
score-table/messages.web/no-toleration.observed:
  source: 1v4gqs
  linted: 95gr6m
  text: 没有容忍 spot
score-table/messages.web/no-toleration.happened:
  source: g0lj9t
  linted: 7390ax
  text: 其他节点的得分可能超过带 SSD 的节点。
score-table/messages.web/no-toleration.next:
  source: etkggz
  linted: b1ouz8
  text: 查看 `kubectl describe node node-c`。哪一项扣掉的分比偏好能加的还多？
score-table/messages.prefers-c/label.expected:
  source: 3nsqy4
  linted: 7bkocd
  text: 标签 disk=ssd 移到 node-b 后，Pod 也跟着调度过去
score-table/messages.prefers-c/label.observed:
  source: n4irou
  linted: ynneqj
  text: 它的调度结果：{nodes}
score-table/messages.prefers-c/label.happened:
  source: ylbi1a
  linted: 6crpx7
  text: 标签 `disk=ssd` 移到 `node-b` 后，`web` 没有跟过去。
score-table/messages.prefers-c/label.next:
  source: dtbobv
  linted: bkmsjy
  text: 偏好要针对标签及其值，而不是节点名称。
score-table/story.close:
  source: cacokk
  linted: rw3sr8
  text: 封锁 node-c，把 web 缩容到 0，再扩容回 1
score-table/story.reopen:
  source: g6kcwk
  linted: zq01xr
  text: node-c 解除封锁，占位 Pod 申请了它的 {fillers} 个 CPU
score-table/story.again:
  source: 49hizx
  linted: st8rlu
  text: 再次把 web 缩容到 0，再扩容回 1
score-table/story.PodAssumed:
  source: bznhyc
  linted: octrj5
  text: '{object} 分配到 {node}'
score-table/story.PodUnschedulable:
  source: 0h28f7
  linted: rokl2x
  text: '{object}：没有合适的节点'
score-table/hints.0:
  source: 6sf3wq
  linted: h6rm4z
  text: 查看 `kubectl describe node node-c`。这个节点因为什么丢分？又能靠什么得分？
score-table/hints.1:
  source: kkoed1
  linted: fvu1ky
  text: 节点亲和性偏好值 200 分，未容忍的污点却要丢 300 分，所以得改两处。
score-table/hints.2:
  source: yiq01a
  linted: 1avp2n
  text: '用 `operator: Exists` 容忍 `spot`。在 `affinity.nodeAffinity` 下添加 `preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 1, preference: { matchExpressions: [{ key: disk, operator: In, values: [ssd] }] } }]`。'
score-table/simplified.0:
  source: f9dv6n
  linted: k1kg6k
  text: 模拟器也会为拓扑分布和资源均衡打分。它们在这里不影响哪个节点胜出，所以任务中没有提及。
stuck-pending/task:
  source: myc4bt
  linted: 63pooh
  text: |-
    # 诊断六个 Pending 的 Pod

    `pods.yaml` 中的六个 Pod 一直处于 `Pending` 状态，原因各不相同。点击“提交配置”，再用 `kubectl describe` 排查。

    然后修正文件，让六个 Pod 都能运行各自的程序，同时仍满足各自上方注释中的要求。可以用 `kubectl replace --force -f pods.yaml` 试验你的修改。

    附加题会问：每个 Pod 为什么等待，以及调度器何时重试。
stuck-pending/steps.big:
  source: earxu3
  linted: b2sjno
  text: 六个 Pod 都调度不了，原因各不相同，`pods.yaml` 的注释写明了它们真正的需求。点击“**提交配置**”，用 `kubectl describe pod big` 查看第一个为什么在等待，再修好它。
stuck-pending/steps.trainer:
  source: cfz0dn
  linted: isih3n
  text: |-
    `trainer` 要用 GPU 节点，那里明明空着。查明它为什么还在等，把它调度上去。

    `kubectl describe pod trainer`
stuck-pending/steps.ledger:
  source: cpqmyl
  linted: a52yq2
  text: |-
    财务还等着用 `ledger`。把它运行起来，而且要能读到原来的数据。

    `kubectl describe pod ledger`
stuck-pending/steps.exporter:
  source: yyzyvl
  linted: e5dxws
  text: |-
    监控要通过节点的 9100 端口访问 `exporter`。给它找个位置。

    `kubectl describe pod exporter`
stuck-pending/steps.release:
  source: m3jqpo
  linted: ec8qmx
  text: |-
    `release` 已经获批，调度器却根本没有尝试调度它。把它启动起来。

    `kubectl get pod release`
stuck-pending/steps.cache:
  source: u9u9ah
  linted: mdr91t
  text: |-
    `cache` 需要固态硬盘，集群里正好有。把它调度到那个节点上。

    `kubectl describe pod cache`
stuck-pending/steps.reasons, wake:
  source: 2xc93g
  linted: mvdflj
  text: 回想一下最初的 `pods.yaml`。
stuck-pending/predictions.reasons.ask:
  source: v30j83
  linted: 7og4x8
  text: 各个 Pod 一直处于 Pending 状态的原因是什么？
stuck-pending/predictions.reasons.options.big:
  source: mx68fe
  linted: tdq4ga
  text: big
stuck-pending/predictions.reasons.options.trainer:
  source: j9oljx
  linted: ju6sg7
  text: trainer
stuck-pending/predictions.reasons.options.ledger:
  source: 2kofe0
  linted: y8i26s
  text: ledger
stuck-pending/predictions.reasons.options.exporter:
  source: x07c2e
  linted: 432lng
  text: exporter
stuck-pending/predictions.reasons.options.release:
  source: qv2346
  linted: mr3oe2
  text: release
stuck-pending/predictions.reasons.options.cache:
  source: 029m67
  linted: dzj9hw
  text: cache
stuck-pending/predictions.reasons.options.requests:
  source: sb6ghh
  linted: ygorjx
  text: 资源请求
stuck-pending/predictions.reasons.options.taint:
  source: yufjuo
  linted: 1xuyte
  text: 污点
stuck-pending/predictions.reasons.options.volume:
  source: lqzy0o
  linted: af5vuv
  text: 卷所在的位置
stuck-pending/predictions.reasons.options.port:
  source: iohezc
  linted: osarux
  text: 主机端口
stuck-pending/predictions.reasons.options.gate:
  source: 7l6joh
  linted: g2h1dm
  text: 调度门控
stuck-pending/predictions.reasons.options.labels:
  source: 5dgr8u
  linted: yjddpb
  text: 所有节点都没有的标签
stuck-pending/predictions.wake.ask:
  source: 4q4xfb
  linted: 61hlx1
  text: 假如不修改 cache，而是给 node-a 打上与它的选择器完全一致的标签，cache 什么时候会完成调度？
stuck-pending/predictions.wake.options.five-minutes:
  source: 7gd0ts
  linted: d681r5
  text: 几分钟后，调度器下次轮询时
stuck-pending/predictions.wake.options.at-once:
  source: 3fgcbx
  linted: 0buay2
  text: 几乎在修改之后立即完成
stuck-pending/predictions.wake.options.after-restart:
  source: 1cri1l
  linted: sad2qv
  text: 重启调度器或 Pod 之后
stuck-pending/checks.reasons.title:
  source: 158jud
  linted: 7pw5rp
  text: 六个原因
stuck-pending/checks.reasons.proves:
  source: wryqa1
  linted: 8gu2ph
  text: 结合事件和 Pod 的 spec，就能找出障碍所在。
stuck-pending/checks.wake.title:
  source: 3anqc6
  linted: 66wl5m
  text: 等待中的 Pod 何时重试
stuck-pending/checks.wake.proves:
  source: g1fcd5
  linted: 34xjdu
  text: watch 一报告相关的变更，调度器就会重新尝试调度 Pod。
stuck-pending/checks.big.title:
  source: hyzpbt
  linted: z5rqbu
  text: big 正在运行，并得到了所需的 CPU
stuck-pending/checks.big.proves:
  source: bvopxs
  linted: 59c0kq
  text: Pod 的资源请求必须能由单个节点满足。
stuck-pending/checks.trainer.title:
  source: 2v3fla
  linted: niiloa
  text: trainer 在 GPU 节点上运行
stuck-pending/checks.trainer.proves:
  source: zqvtjc
  linted: glfxzk
  text: 选择器要求使用这个节点，容忍度则允许使用它。
stuck-pending/checks.ledger.title:
  source: 6a7ol1
  linted: 4ywtzr
  text: ledger 正在运行，并挂载了它的卷
stuck-pending/checks.ledger.proves:
  source: ypixoo
  linted: vxzuxm
  text: 卷属于某个可用区，使用它的 Pod 就只能在该可用区运行。
stuck-pending/checks.exporter.title:
  source: 68lexn
  linted: 34vpzw
  text: exporter 正在运行，并得到了它的主机端口
stuck-pending/checks.exporter.proves:
  source: f44yxb
  linted: 8bz6fb
  text: 在一个节点上，同一个主机端口只能由一个 Pod 占用。
stuck-pending/checks.release.title:
  source: 57abtb
  linted: wanukt
  text: release 正在运行
stuck-pending/checks.release.proves:
  source: ayk12v
  linted: xl7c13
  text: Pod 没有调度门控之后，调度器才会考虑它。
stuck-pending/checks.cache.title:
  source: e6q4vp
  linted: z246wx
  text: cache 在磁盘类型正确的节点上运行
stuck-pending/checks.cache.proves:
  source: zi4666
  linted: m2dma7
  text: 选择器必须与标签完全一致。
stuck-pending/checks.same-cluster.title:
  source: i493i6
  linted: x30abf
  text: 节点和名为 metrics 的 Pod 保持不变
stuck-pending/checks.same-cluster.proves:
  source: ih4ryd
  linted: 2gatvi
  text: 六个问题都只需修改 Pod 就能解决。
stuck-pending/messages.reasons.expected:
  source: bgtkz0
  linted: ol493n
  text: '{total} 项全部正确'
stuck-pending/messages.reasons.observed:
  source: 9zbmxq
  linted: hecm7z
  text: 答对 {right} 项；{row} 一项你选的是：{answered}
stuck-pending/messages.reasons.next:
  source: 5f1szf
  linted: ic6a8q
  text: 再看看这个 Pod 的事件。先确定它应该在哪个节点上运行，再找出与该节点对应的原因。
stuck-pending/messages.reasons/selector-is-wrong.expected:
  source: yufjuo
  linted: 1xuyte
  text: 污点
stuck-pending/messages.reasons/selector-is-wrong.observed:
  source: hvxn2n
  linted: yul8xb
  text: 你为 trainer 选了“所有节点都没有的标签”
stuck-pending/messages.reasons/selector-is-wrong.next:
  source: wdsux8
  linted: aljagz
  text: 从 `kubectl get nodes -l gpu=true` 可以看出，选择器确实匹配了一个节点。查看该节点的详情，找出是什么挡住了 trainer。
stuck-pending/messages.reasons/zone-is-wrong.expected:
  source: lqzy0o
  linted: af5vuv
  text: 卷所在的位置
stuck-pending/messages.reasons/zone-is-wrong.observed:
  source: bh85sq
  linted: s55ws1
  text: 你为 ledger 选了“所有节点都没有的标签”
stuck-pending/messages.reasons/zone-is-wrong.next:
  source: sda407
  linted: k0ymm6
  text: node-a 与选择器匹配，但 PersistentVolume 只能在可用区 west 使用。看看 cluster.yaml 中它的 nodeAffinity。
stuck-pending/messages.wake/five-minutes.observed:
  source: dxzn8t
  linted: i3158z
  text: 你预测每隔几分钟轮询一次
stuck-pending/messages.wake/five-minutes.next:
  source: 7rse64
  linted: cyevgs
  text: 调度器在监听节点，所以一出现新标签，之前因标签不符而无法调度的 Pod 就会重试。
stuck-pending/messages.wake/after-restart.observed:
  source: uq6wir
  linted: mf4lvo
  text: 你预测需要重启
stuck-pending/messages.wake/after-restart.next:
  source: 7jvnk1
  linted: pyqlvr
  text: Pod 一直留在调度器的队列里，节点一有相关的变更就会触发重试，不需要重启。
stuck-pending/messages.big.expected:
  source: 5c8ew9
  linted: tfvk7y
  text: Pod 处于 Running 状态
stuck-pending/messages.big.happened:
  source: r90o3h
  linted: zryggt
  text: '`big` 没有运行。'
stuck-pending/messages.big.next:
  source: 3d0f1k
  linted: b22ddp
  text: 在 `kubectl describe pod big` 中查看它的事件，再把资源请求与 Pod 上方的注释对比一下。
stuck-pending/messages.trainer.expected:
  source: 5c8ew9
  linted: tfvk7y
  text: Pod 处于 Running 状态
stuck-pending/messages.trainer.happened:
  source: ihv6xc
  linted: gtk7hg
  text: '`trainer` 没有运行。'
stuck-pending/messages.trainer.next:
  source: 0ymbl1
  linted: 784ixr
  text: 找出 trainer 选中的节点，用 `kubectl describe node` 查看它。是什么挡住了这个 Pod？
stuck-pending/messages.ledger.expected:
  source: 5c8ew9
  linted: tfvk7y
  text: Pod 处于 Running 状态
stuck-pending/messages.ledger.happened:
  source: 8yyqgu
  linted: 5zpvb4
  text: '`ledger` 没有运行。'
stuck-pending/messages.ledger.next:
  source: taqzta
  linted: 6o7it2
  text: 查看它的事件，再对比它能用的节点和 `kubectl describe pv` 中的节点亲和性。
stuck-pending/messages.exporter.expected:
  source: 5c8ew9
  linted: tfvk7y
  text: Pod 处于 Running 状态
stuck-pending/messages.exporter.happened:
  source: qdvicg
  linted: 4grogd
  text: '`exporter` 没有运行。'
stuck-pending/messages.exporter.next:
  source: wvsmag
  linted: noqq9q
  text: 查看 exporter 的事件。它可以使用哪些节点？在那里，它要的端口被谁占了？
stuck-pending/messages.release.expected:
  source: 5c8ew9
  linted: tfvk7y
  text: Pod 处于 Running 状态
stuck-pending/messages.release.happened:
  source: 9t4a9b
  linted: wr6f5b
  text: '`release` 没有运行。'
stuck-pending/messages.release.next:
  source: 7jx1fv
  linted: 1xgfdi
  text: 先看 `kubectl get pods` 输出中它的 STATUS，再看它的 spec。
stuck-pending/messages.cache.expected:
  source: 5c8ew9
  linted: tfvk7y
  text: Pod 处于 Running 状态
stuck-pending/messages.cache.happened:
  source: qu7s9p
  linted: g8dje8
  text: '`cache` 没有运行。'
stuck-pending/messages.cache.next:
  source: likgyr
  linted: kwl8px
  text: 在 `kubectl describe pod cache` 中查看它的事件，再把它的选择器与 `kubectl get nodes --show-labels` 的输出对比一下。
stuck-pending/messages.big/intent.expected:
  source: mdrln3
  linted: kxrx4d
  text: big 至少申请 1.6 个 CPU
stuck-pending/messages.big/intent.happened:
  source: nkklng
  linted: alz5op
  text: Pod 启动了，但还有问题：{what}。
stuck-pending/messages.big/intent.next:
  source: nfup2c
  linted: 2f6bdb
  text: 把资源请求与 Pod 上方的注释对比一下。
stuck-pending/messages.trainer/intent.expected:
  source: o8grxg
  linted: r2tjy0
  text: trainer 在 node-c 上运行
stuck-pending/messages.trainer/intent.happened:
  source: nkklng
  linted: alz5op
  text: Pod 启动了，但还有问题：{what}。
stuck-pending/messages.trainer/intent.next:
  source: 451jd6
  linted: h0ieen
  text: trainer 需要 GPU 节点。原来是 spec 的哪一部分把它指向那里的？
stuck-pending/messages.ledger/intent.expected:
  source: pbq5ar
  linted: zy50lo
  text: ledger 正在运行，并使用 PVC ledger
stuck-pending/messages.ledger/intent.happened:
  source: nkklng
  linted: alz5op
  text: Pod 启动了，但还有问题：{what}。
stuck-pending/messages.ledger/intent.next:
  source: 6ay2eg
  linted: 92oks4
  text: 看看 ledger 上方的注释。它需要的是卷，还是可用区？
stuck-pending/messages.exporter/intent.expected:
  source: 0cyzhp
  linted: ti9c6n
  text: exporter 占有主机端口 9100
stuck-pending/messages.exporter/intent.happened:
  source: nkklng
  linted: alz5op
  text: Pod 启动了，但还有问题：{what}。
stuck-pending/messages.exporter/intent.next:
  source: xd694x
  linted: q264wy
  text: 看看 exporter 上方的注释。它需要的是端口，还是节点？
stuck-pending/messages.release/intent.expected:
  source: 5c8ew9
  linted: tfvk7y
  text: Pod 处于 Running 状态
stuck-pending/messages.release/intent.next:
  source: 5ihalo
  linted: oxpkdz
  text: 六个 Pod 都必须存在并运行。删掉的或改了名的，都要恢复。
stuck-pending/messages.cache/intent.expected:
  source: u5xyia
  linted: 5wykf3
  text: cache 在带有 disktype=ssd 的节点上运行
stuck-pending/messages.cache/intent.happened:
  source: nkklng
  linted: alz5op
  text: Pod 启动了，但还有问题：{what}。
stuck-pending/messages.cache/intent.next:
  source: f7rj0z
  linted: xjxay3
  text: cache 仍然需要 SSD。把它原来的选择器与 `kubectl get nodes --show-labels` 的输出对比。
stuck-pending/messages.big/gone.expected:
  source: 5c8ew9
  linted: tfvk7y
  text: Pod 处于 Running 状态
stuck-pending/messages.big/gone.happened:
  source: 1nc8ac
  linted: hfvh80
  text: 六个 Pod 少了一个。
stuck-pending/messages.big/gone.next:
  source: 5ihalo
  linted: oxpkdz
  text: 六个 Pod 都必须存在并运行。删掉的或改了名的，都要恢复。
stuck-pending/messages.trainer/gone.expected:
  source: 5c8ew9
  linted: tfvk7y
  text: Pod 处于 Running 状态
stuck-pending/messages.trainer/gone.happened:
  source: 1nc8ac
  linted: hfvh80
  text: 六个 Pod 少了一个。
stuck-pending/messages.trainer/gone.next:
  source: 5ihalo
  linted: oxpkdz
  text: 六个 Pod 都必须存在并运行。删掉的或改了名的，都要恢复。
stuck-pending/messages.ledger/gone.expected:
  source: 5c8ew9
  linted: tfvk7y
  text: Pod 处于 Running 状态
stuck-pending/messages.ledger/gone.happened:
  source: 1nc8ac
  linted: hfvh80
  text: 六个 Pod 少了一个。
stuck-pending/messages.ledger/gone.next:
  source: 5ihalo
  linted: oxpkdz
  text: 六个 Pod 都必须存在并运行。删掉的或改了名的，都要恢复。
stuck-pending/messages.exporter/gone.expected:
  source: 5c8ew9
  linted: tfvk7y
  text: Pod 处于 Running 状态
stuck-pending/messages.exporter/gone.happened:
  source: 1nc8ac
  linted: hfvh80
  text: 六个 Pod 少了一个。
stuck-pending/messages.exporter/gone.next:
  source: 5ihalo
  linted: oxpkdz
  text: 六个 Pod 都必须存在并运行。删掉的或改了名的，都要恢复。
stuck-pending/messages.release/gone.expected:
  source: 5c8ew9
  linted: tfvk7y
  text: Pod 处于 Running 状态
stuck-pending/messages.release/gone.happened:
  source: 1nc8ac
  linted: hfvh80
  text: 六个 Pod 少了一个。
stuck-pending/messages.release/gone.next:
  source: 5ihalo
  linted: oxpkdz
  text: 六个 Pod 都必须存在并运行。删掉的或改了名的，都要恢复。
stuck-pending/messages.cache/gone.expected:
  source: 5c8ew9
  linted: tfvk7y
  text: Pod 处于 Running 状态
stuck-pending/messages.cache/gone.happened:
  source: 1nc8ac
  linted: hfvh80
  text: 六个 Pod 少了一个。
stuck-pending/messages.cache/gone.next:
  source: 5ihalo
  linted: oxpkdz
  text: 六个 Pod 都必须存在并运行。删掉的或改了名的，都要恢复。
stuck-pending/messages.same-cluster.expected:
  source: qugxln
  linted: p24dfs
  text: 节点和 metrics 保持原样
stuck-pending/messages.same-cluster.happened:
  source: 3sc5qi
  linted: 3r5jri
  text: 集群本身被改动了：{what}。
stuck-pending/messages.same-cluster.next:
  source: niu4n3
  linted: 4xncg0
  text: 节点和名为 metrics 的 Pod 必须保持原样。撤销这项修改，改为修改 pods.yaml。
stuck-pending/phrases.requests:
  source: iopy9n
  linted: hh87cl
  text: 它申请的 CPU 是 {asked}
stuck-pending/phrases.no-gpu:
  source: b32npj
  linted: chsal3
  text: 它运行在 {node} 上，而该节点没有 GPU
stuck-pending/phrases.not-mounted:
  source: u29aj1
  linted: fq00d6
  text: 它的卷没有挂载到 /data
stuck-pending/phrases.no-host-port:
  source: o3q0xt
  linted: oecd3r
  text: 无法通过所在节点的 TCP 端口 9100 访问它
stuck-pending/phrases.no-disk:
  source: affvqd
  linted: m6oa0u
  text: 它运行在 {node} 上，而该节点没有这种磁盘
stuck-pending/phrases.missing:
  source: f20x00
  linted: 3w9ga1
  text: 它不存在
stuck-pending/phrases.not-considered:
  source: 90wsyu
  linted: h0lnll
  text: 处于 Pending 状态，调度器还没有考虑过它
stuck-pending/phrases.taint-gone:
  source: rtu0zf
  linted: x2br56
  text: node-c 的污点不见了
stuck-pending/phrases.labels-changed:
  source: 7uu106
  linted: 68y0oo
  text: node-a 的标签变了
stuck-pending/phrases.metrics-gone:
  source: l06s75
  linted: 2j0xdf
  text: 名为 metrics 的 Pod 不见了
stuck-pending/phrases.would-move:
  source: 107des
  linted: w8d368
  text: 如果封锁 {node}，它就会运行在 {other} 上
stuck-pending/story.scheduler-dies:
  source: wtfwia
  linted: uitjvp
  text: 调度器被杀死
stuck-pending/story.PodUnschedulable:
  source: 0h28f7
  linted: rokl2x
  text: '{object}：没有合适的节点'
stuck-pending/story.PodAssumed:
  source: bznhyc
  linted: octrj5
  text: '{object} 分配到 {node}'
stuck-pending/hints.0:
  source: 4ro2mi
  linted: jkgr27
  text: 先确定每个 Pod 应该在哪个节点上运行，再从它的 FailedScheduling 事件中找出描述该节点的部分。
stuck-pending/hints.1:
  source: 41opu0
  linted: 27n9l2
  text: 选择器排除了两个节点，可能正是本意，所以要看第三个节点。带有调度门控的 Pod 没有 FailedScheduling 事件。
stuck-pending/hints.2:
  source: se8el8
  linted: vvqlco
  text: 为 big 申请 1.6 个 CPU，让 trainer 容忍 gpu。删掉 ledger 和 exporter 的选择器，以及 release 的门控。把 cache 的 sdd 改成 ssd。
stuck-pending/simplified.0:
  source: 2o02jk
  linted: x5xnca
  text: 这里的卷是带有节点亲和性的 hostPath，用来充当只能在一个可用区使用的云硬盘。
quiz.label-wakes.stem:
  source: kpvnro
  linted: hbvou2
  text: 由于没有节点带 `disk=ssd` 标签，某个 Pod 已经处于 Pending 状态一分钟。你给一个节点打上这个标签后，Pod 什么时候绑定？
quiz.label-wakes.options.next-round:
  source: xt5knv
  linted: 5bxp32
  text: 几分钟后，下次轮询时
quiz.label-wakes.options.at-once:
  source: dh64g5
  linted: lbajbo
  text: 几乎一打上标签就绑定
quiz.label-wakes.options.never:
  source: nmxk9f
  linted: lqs84q
  text: 重建 Pod 之后才会绑定
quiz.label-wakes.explanations.next-round:
  source: vs9xxz
  linted: rxzya8
  text: 调度器不做轮询。它在监听节点，所以一看到标签就会重新尝试调度这个 Pod。
quiz.label-wakes.explanations.at-once:
  source: 5ouont
  linted: 6sanxc
  text: 新标签可能改变 Pod 之前没通过的那个过滤插件的结果，所以调度器会重试。
quiz.label-wakes.explanations.never:
  source: ghfp0u
  linted: dnld10
  text: 调度器把无法调度的 Pod 留在队列里，一有相关的变更就重试。
quiz.better-node.stem:
  source: gjmdc5
  linted: opws7e
  text: 某个 Pod 运行在一个拥挤的节点上。你给一个空节点解除了封锁。一小时后，这个 Pod 在哪里？
quiz.better-node.options.stays:
  source: b72c1q
  linted: 3858gf
  text: 仍在拥挤的节点上运行
quiz.better-node.options.moves:
  source: 8159ju
  linted: afi3po
  text: 在运行中迁移到了空节点
quiz.better-node.options.restarted:
  source: mbnidr
  linted: fdgf4j
  text: 在空节点上重启了
quiz.better-node.explanations.stays:
  source: q6bz9t
  linted: evk7mk
  text: 调度器只处理还没有节点的 Pod，默认也没有组件会重新平衡 Pod。
quiz.better-node.explanations.moves:
  source: 67k9in
  linted: i4fw4n
  text: Pod 的 spec.nodeName 一旦设置就不能再改，只有新 Pod 才能用上空节点。
quiz.better-node.explanations.restarted:
  source: c0b0ah
  linted: 3svwhx
  text: 那得先删除这个 Pod。调度器只会为了抢占而删除 Pod，不会为了均衡负载而删除。
quiz.tie.stem:
  source: xmnszl
  linted: ga25dj
  text: 有两个完全相同的节点。你把一个小 Pod 反复创建、删除 24 次，它每次在哪里运行？
quiz.tie.options.first-name:
  source: 024ne4
  linted: nphjlk
  text: 名称排在前面的节点
quiz.tie.options.least-load:
  source: i9sd4g
  linted: fmlxph
  text: 空闲时间更长的节点
quiz.tie.options.random:
  source: xh9lq4
  linted: 2jk9jk
  text: 随机选出的任一节点
quiz.tie.explanations.first-name:
  source: eane74
  linted: y2utum
  text: 这与名称无关。调度器在总分最高的节点中随机选择。
quiz.tie.explanations.least-load:
  source: shxupz
  linted: hw4w0i
  text: 调度器不记录空闲时间。总分相同时，它随机选择。
quiz.tie.explanations.random:
  source: cjl99z
  linted: ucac0w
  text: 相同的节点总分也相同，而平局时调度器会随机选择。
quiz.what-is-filtered.stem:
  source: p1yeia
  linted: c2p1mb
  text: 调度器的过滤步骤排除的是什么？
quiz.what-is-filtered.options.nodes:
  source: crrhyw
  linted: cd3qlc
  text: 无法运行 Pod 的节点
quiz.what-is-filtered.options.pods:
  source: 0j9avh
  linted: q5gyvi
  text: 等待太久的 Pod
quiz.what-is-filtered.options.containers:
  source: joegix
  linted: 7g9ich
  text: 节点上放不下的容器
quiz.what-is-filtered.explanations.nodes:
  source: c0sdrm
  linted: ap7xu0
  text: 对于每个 Pod，调度器先排除无法运行它的节点，再给其余节点打分。
quiz.what-is-filtered.explanations.pods:
  source: lbvive
  linted: 129cgq
  text: 过滤不会丢弃 Pod。如果所有节点都被排除，Pod 就保持 Pending 状态。
quiz.what-is-filtered.explanations.containers:
  source: l1eed1
  linted: 9fu2k8
  text: 调度以整个 Pod 为单位，依据的是各容器资源请求的总和。
quiz.configured.stem:
  source: r6rhlr
  linted: m68qgp
  text: 在 Kubernetes 1.36 中，如何修改打分插件的权重？
quiz.configured.options.policy:
  source: h918t0
  linted: 3ut3nm
  text: 给 kube-scheduler 传入 Policy 文件
quiz.configured.options.profiles:
  source: 1cdrj6
  linted: hvlo7c
  text: 使用 KubeSchedulerConfiguration 的调度方案
quiz.configured.options.node-annotations:
  source: hapnxl
  linted: oo5y8r
  text: 在每个节点上添加注解
quiz.configured.explanations.policy:
  source: gec1by
  linted: jq3fhj
  text: Policy API 已在 1.23 中移除，取而代之的是 KubeSchedulerConfiguration 中的调度方案。
quiz.configured.explanations.profiles:
  source: lne63t
  linted: igfdrz
  text: 调度方案中列有插件、权重和参数。Pod 通过 spec.schedulerName 选择调度方案。
quiz.configured.explanations.node-annotations:
  source: 3urr5k
  linted: 15fi8q
  text: 权重属于调度器自身的配置，节点注解改不了它。
quiz.tries-in-silence.stem:
  source: u16oi3
  linted: xq4ti3
  text: 某个新 Pod 在哪个节点上都放不下，而且集群在 3 分钟内没有任何变化。算上第一次，调度器一共会尝试调度它几次？
quiz.tries-in-silence.explanations.right:
  source: 6i4n5t
  linted: nerdnl
  text: 只尝试一次。之后就等待相关的变更，或者等 5 分钟后的兜底重试。
quiz.tries-in-silence.explanations.wrong:
  source: 49279i
  linted: zyp4tq
  text: 只要没有变化，再试也是同样的结果。调度器会等到出现相关的变更，或者等满 5 分钟。
quiz.tries-in-silence.explanations.scheduler/tries-every-second:
  source: uz2njb
  linted: xs4184
  text: 并没有每秒触发的定时器。退避针对的是因为变更而获得重试机会的 Pod。
quiz.tries-in-silence.explanations.scheduler/polls:
  source: c2jpy6
  linted: ykkzdf
  text: 调度器不会每分钟轮询，而是把 Pod 搁在一边，直到出现相关的变更。
quiz.hungry-node.stem:
  source: ptrm9t
  linted: 2g1s24
  text: 两个相同的节点上各有一个申请了 512Mi 的 Pod，但 node-a 上那个实际使用的内存远多于 node-b 上的。下一个小 Pod 会调度到哪里？
quiz.hungry-node.options.frugal:
  source: 2s3f6g
  linted: 57kn0y
  text: node-b，因为它的空闲内存更多
quiz.hungry-node.options.hungry:
  source: 0vsxry
  linted: cm76je
  text: node-a，因为要先填满一个节点
quiz.hungry-node.options.either:
  source: 0fy72v
  linted: tmkism
  text: 两者皆有可能，随机选择
quiz.hungry-node.explanations.frugal:
  source: ppifbz
  linted: mdf2eg
  text: 调度器看不到内存用量。它累加的是资源请求，而两边的资源请求相同。
quiz.hungry-node.explanations.hungry:
  source: l7ew39
  linted: 6n7det
  text: 要先填满节点，得使用 MostAllocated 策略。该策略统计的也是资源请求，而两边的资源请求相同。
quiz.hungry-node.explanations.either:
  source: 8ydzw1
  linted: dv3yxe
  text: 资源请求相同，得分就相同，所以调度器会随机选择，与用量无关。
quiz.taint-and-running.stem:
  source: 9hzi5f
  linted: jhekdn
  text: 你给某个节点加上了污点 `team=web:NoSchedule`。节点上有个正在运行的 Pod 不能容忍它，这个 Pod 会怎样？
quiz.taint-and-running.options.evicted:
  source: dldc6s
  linted: n8t6ki
  text: 几分钟后被驱逐
quiz.taint-and-running.options.stays:
  source: z5qjtd
  linted: 8yqkjv
  text: 继续在该节点上运行
quiz.taint-and-running.options.moved:
  source: eeux1s
  linted: lhi1s1
  text: 迁移到没有污点的节点
quiz.taint-and-running.explanations.evicted:
  source: v978dl
  linted: urp03t
  text: 只有 NoExecute 效果才会驱逐 Pod。NoSchedule 是在调度 Pod 时检查的。
quiz.taint-and-running.explanations.stays:
  source: 3qdowf
  linted: ov197w
  text: NoSchedule 只对还没有分配节点的 Pod 起作用。
quiz.taint-and-running.explanations.moved:
  source: tsop33
  linted: qv663n
  text: Pod 不会移动。即使是 NoExecute，也是先删除 Pod，再由它的控制器另建一个。
quiz.scored-nodes.stem:
  source: 9pzprq
  linted: xy3sd3
  text: 某个 Pod 没有容忍度，四个节点都放得下它。其中一个带有 NoSchedule 污点，一个带有 PreferNoSchedule 污点，另外两个没有污点。有几个节点参与打分？
quiz.scored-nodes.explanations.right:
  source: betowa
  linted: 80qaxo
  text: 三个。NoSchedule 会把节点过滤掉，而 PreferNoSchedule 只会降低得分。
quiz.scored-nodes.explanations.wrong:
  source: 94xzto
  linted: as2e3l
  text: 去掉被过滤的节点，数一数剩下的。两种污点效果中，只有一种属于过滤条件。
quiz.scored-nodes.explanations.scheduler/every-node-is-scored:
  source: 52vgkm
  linted: 31vxfy
  text: 带有 NoSchedule 污点的节点，在打分开始之前就被过滤掉了。
quiz.preference-closed.stem:
  source: dbnv9z
  linted: hp3esg
  text: 某个 Pod 对 node-a 设置了软性节点亲和性，权重为 100。node-a 已封锁，node-b 还有空位。这个 Pod 会怎样？
quiz.preference-closed.options.elsewhere:
  source: 6m49io
  linted: d29pjw
  text: 改在 node-b 上运行
quiz.preference-closed.options.waits:
  source: yoejqm
  linted: fvbc5v
  text: 等待 node-a 解除封锁
quiz.preference-closed.options.forced:
  source: icdp82
  linted: o0fxnn
  text: 照样在 node-a 上运行
quiz.preference-closed.explanations.elsewhere:
  source: wtmasd
  linted: w1yory
  text: 偏好只给通过过滤的节点加分，所以 node-b 是唯一的候选节点。
quiz.preference-closed.explanations.waits:
  source: qxgzug
  linted: 8oudm6
  text: 硬性亲和性才会让它等待。偏好不会排除任何节点。
quiz.preference-closed.explanations.forced:
  source: fmsw12
  linted: jaasyi
  text: 过滤在打分之前，所以权重再高，也选不到已封锁的节点。
quiz.heals-without.stem:
  source: tlbeyw
  linted: rtlplg
  text: 调度器停了。这时有个容器卡死，存活探针探测失败。结果会怎样？
quiz.heals-without.options.hangs-on:
  source: ippd08
  linted: zhataf
  text: 调度器恢复之前没有任何动作
quiz.heals-without.options.moved:
  source: cvty2q
  linted: edaqnl
  text: 它的 Pod 在另一个节点上启动
quiz.heals-without.options.restarted:
  source: 7caoyo
  linted: vhhu2k
  text: 容器在原节点上重启
quiz.heals-without.explanations.hangs-on:
  source: a6diym
  linted: bx1k7a
  text: 执行探测并处理结果的是 kubelet。Pod 有了节点之后，就与调度器无关了。
quiz.heals-without.explanations.moved:
  source: kxs0ta
  linted: ektm7q
  text: Pod 在整个生命周期中都留在同一个节点上，kubelet 会就地重启容器。
quiz.heals-without.explanations.restarted:
  source: 56ienm
  linted: dslskx
  text: 执行探测和重启容器的都是 kubelet，两件事都不需要调度器。
quiz.replaced.stem:
  source: czcpgc
  linted: etqn8q
  text: 某个 Deployment 只有一个 Pod，它所在的节点永久损坏了。20 分钟后，另一个节点上运行的是什么？
quiz.replaced.options.moved:
  source: 9elmqr
  linted: d4vgr3
  text: 从旧节点迁移过来的原 Pod
quiz.replaced.options.new-pod:
  source: x5j2qh
  linted: 25hfpz
  text: 一个名称不同的新 Pod
quiz.replaced.options.same-again:
  source: 6utk58
  linted: qef1jy
  text: 一个名称相同的新 Pod
quiz.replaced.explanations.moved:
  source: xyfp6w
  linted: 2e9dab
  text: spec.nodeName 不能修改，所以 Pod 无法移动。旧 Pod 会标记为删除。
quiz.replaced.explanations.new-pod:
  source: o9yxb0
  linted: 3o6hw5
  text: 旧 Pod 被驱逐，于是 ReplicaSet 补建一个，再由调度器绑定到健康的节点上。
quiz.replaced.explanations.same-again:
  source: icswac
  linted: pnprh5
  text: ReplicaSet 会为每个 Pod 生成新名称。沿用名称是 StatefulSet 的特性。
quiz.order.stem:
  source: 4gyub0
  linted: hik36i
  text: 给新 Pod 经历的这些步骤排序。
quiz.order.options.started:
  source: 1bxkza
  linted: ipn8sh
  text: 容器启动
quiz.order.options.bound:
  source: x27ygs
  linted: 05jk31
  text: 设置 spec.nodeName
quiz.order.options.created:
  source: 75rngg
  linted: pcjwqe
  text: API 服务器保存 Pod
quiz.order.options.sandbox:
  source: h41wde
  linted: nxz1ze
  text: 运行时创建 Pod 的沙箱
quiz.order.options.chosen:
  source: hbr0rh
  linted: cfqdt7
  text: 调度器选择节点
quiz.order.explanations.right:
  source: j34xod
  linted: vnvdh8
  text: Pod 保存时还没有节点。调度器选定节点并绑定 Pod 之后，该节点的 kubelet 才开始工作。
quiz.order.explanations.wrong:
  source: ntms3w
  linted: 6m6zlv
  text: kubelet 只监听写有本节点名称的 Pod，所以设置 spec.nodeName 之前，节点上不会有任何动作。
quiz.filter-or-score.stem:
  source: vh589k
  linted: it5mb5
  text: 下列各种情况是会排除节点，还是只影响它的得分？
quiz.filter-or-score.options.cordon:
  source: u92rn7
  linted: v78pvv
  text: 节点已封锁
quiz.filter-or-score.options.prefer-taint:
  source: uzyl0y
  linted: ry2p0i
  text: 节点带有 PreferNoSchedule 污点
quiz.filter-or-score.options.host-port:
  source: rabgp7
  linted: t7c0jg
  text: 节点上的主机端口已被占用
quiz.filter-or-score.options.image-there:
  source: 43t19e
  linted: dlx0y7
  text: 节点上已有 Pod 的镜像
quiz.filter-or-score.options.room-left:
  source: uk6mbu
  linted: jkowbt
  text: 节点上未被申请的 CPU 比其他节点多
quiz.filter-or-score.options.filter:
  source: h8s1nn
  linted: 5innli
  text: 排除节点（过滤）
quiz.filter-or-score.options.score:
  source: tq6vj5
  linted: q98ads
  text: 影响得分
quiz.filter-or-score.explanations.right:
  source: at6rja
  linted: 6l7lxz
  text: 封锁或端口冲突会让 Pod 无法在该节点上运行，其他情况只影响节点的优劣。
quiz.filter-or-score.explanations.wrong:
  source: h4tyl9
  linted: gmsss6
  text: 想一想 Pod 到底能不能在这个节点上运行。如果能，这种情况就只影响得分。
quiz.two-big-containers.stem:
  source: tlpgbi
  linted: 89895s
  text: 某个 Pod 有两个容器，各申请 3 个 CPU。集群中有两个空节点，各有 4 个 CPU。结果会怎样？
quiz.two-big-containers.options.split:
  source: tqrkj5
  linted: isgfbe
  text: 每个节点各运行一个容器
quiz.two-big-containers.options.placed:
  source: g0qqfm
  linted: l14zlm
  text: 两个容器都在其中一个节点上运行
quiz.two-big-containers.options.pending:
  source: f02sgc
  linted: 7c0p8c
  text: 整个 Pod 保持 Pending 状态
quiz.two-big-containers.explanations.split:
  source: w32v3f
  linted: lldr14
  text: 同一个 Pod 的容器共享网络和卷，所以必须运行在同一个节点上。
quiz.two-big-containers.explanations.placed:
  source: ncgpf7
  linted: c60j17
  text: 资源请求合计 6 个 CPU，而调度器不会让节点上的资源请求超过可分配资源。
quiz.two-big-containers.explanations.pending:
  source: 3w7guw
  linted: 8k3j0f
  text: 这个 Pod 一共申请 6 个 CPU，两个节点都没有这么多，所以都被过滤掉了。
quiz.ports-run-out.stem:
  source: swzi65
  linted: 38if0m
  text: '某个设置了 `hostPort: 8080` 的 Deployment 有 {replicas} 个副本。集群中有两个节点，资源都很充足。有几个 Pod 会一直处于 Pending 状态？'
quiz.ports-run-out.explanations.right:
  source: th4zks
  linted: flvwa5
  text: 答案是 {pending}。每个节点只有一个 8080 端口，所以两个节点只能运行两个这样的 Pod。
quiz.ports-run-out.explanations.wrong:
  source: qc0928
  linted: vk5w8v
  text: 每个 Pod 都要独占所在节点的 8080 端口。用副本数减去节点数。
quiz.ports-run-out.explanations.scheduler/other-pods-do-not-count:
  source: ew653p
  linted: 6wxlgq
  text: 副本之间不能共用主机端口。只要端口被任何其他 Pod 占用，NodePorts 过滤插件就会排除该节点。
quiz.tolerates-all.stem:
  source: q8sw7z
  linted: 8d5o6l
  text: '唯一的节点已封锁。某个新 Pod 的容忍度使用 `operator: Exists`，而且没有指定键。它会怎样？'
quiz.tolerates-all.options.runs:
  source: clcbkz
  linted: tzzvjo
  text: 在已封锁的节点上运行
quiz.tolerates-all.options.waits:
  source: 71zjdg
  linted: 78zs9x
  text: 等待节点解除封锁
quiz.tolerates-all.options.evicted:
  source: m6zc79
  linted: w88v1i
  text: 先绑定，随后被驱逐
quiz.tolerates-all.explanations.runs:
  source: r7b7ep
  linted: gku64q
  text: 封锁相当于污点 node.kubernetes.io/unschedulable，而不指定键的容忍度会匹配所有污点。
quiz.tolerates-all.explanations.waits:
  source: lutyu5
  linted: 1ykthi
  text: 如果没有这个容忍度，它确实会等待。但检查封锁的过滤插件会放行容忍 node.kubernetes.io/unschedulable 的 Pod。
quiz.tolerates-all.explanations.evicted:
  source: vqkzns
  linted: np5vke
  text: 封锁对应的污点，效果是 NoSchedule，不会驱逐 Pod。
quiz.cut-off.stem:
  source: l252jq
  linted: w569rj
  text: 防火墙阻断了调度器与各个 kubelet 之间的所有流量，但双方都还能访问 API 服务器。新 Pod 会怎样？
quiz.cut-off.options.pending:
  source: ad9mwe
  linted: 6yg6k2
  text: 分配不到节点，保持 Pending 状态
quiz.cut-off.options.runs:
  source: cnspfu
  linted: 5haqbk
  text: 照常调度并运行
quiz.cut-off.options.late:
  source: r3hf26
  linted: c37j3h
  text: 延迟很久才运行
quiz.cut-off.explanations.pending:
  source: 1ri43o
  linted: iw53kz
  text: 调度器把 Binding 发给 API 服务器，kubelet 也从那里发现 Pod。这两条连接都没有被阻断。
quiz.cut-off.explanations.runs:
  source: 9t6yby
  linted: hk2cmu
  text: 调度器和 kubelet 只通过 API 服务器通信，所以防火墙没有影响。
quiz.cut-off.explanations.late:
  source: tpdubc
  linted: vtipds
  text: 调度器从不联系节点，也就不会有连接因为超时而耽误 Pod。
misconceptions.polls.belief:
  source: bhem0u
  linted: rbqlol
  text: 调度器会定期获取未调度的 Pod 列表。
misconceptions.polls.truth:
  source: 8pbj60
  linted: q1gdgl
  text: 它是在监听 API 服务器。哪里都放不下的 Pod 会在队列中等待，直到出现相关的变更。
misconceptions.tries-every-second.belief:
  source: ng7cqv
  linted: ixv0yw
  text: 放不下的 Pod 每秒都会重试。
misconceptions.tries-every-second.truth:
  source: 2cmaot
  linted: 6o0caq
  text: 相关对象变化时才会重试；如果没有变化，则在大约 5 分钟后重试。
misconceptions.gives-up.belief:
  source: by2bk0
  linted: 60kgdq
  text: 调度失败的 Pod 必须重建。
misconceptions.gives-up.truth:
  source: b70wo4
  linted: nr62gs
  text: 它会保持 Pending 状态，一有合适的节点，调度器就会绑定它。
misconceptions.filters-pods.belief:
  source: p6kppt
  linted: ot035s
  text: 过滤会把不合适的 Pod 移出队列。
misconceptions.filters-pods.truth:
  source: krbmmp
  linted: j4ynru
  text: 过滤是从某个 Pod 的候选节点中去掉不合适的，Pod 本身仍保持 Pending 状态。
misconceptions.every-filter-is-asked.belief:
  source: idlayg
  linted: ipbq49
  text: 调度器的消息会列出节点的所有问题。
misconceptions.every-filter-is-asked.truth:
  source: q5mf3n
  linted: xzw6h3
  text: 过滤插件按固定顺序执行，消息只报告第一个排除该节点的插件。
misconceptions.other-pods-do-not-count.belief:
  source: pwdi0r
  linted: trwc1b
  text: 同一应用的两个副本可以共用一个主机端口。
misconceptions.other-pods-do-not-count.truth:
  source: wolx65
  linted: drhxj8
  text: 在一个节点上，同一个主机端口只能由一个 Pod 占用，不管它属于哪个应用。
misconceptions.use-decides.belief:
  source: baa50t
  linted: 8lgw0p
  text: 繁忙的节点就是满了，空闲的节点就有空位。
misconceptions.use-decides.truth:
  source: e5lfn7
  linted: y8awjn
  text: 默认调度器统计的是资源请求，不看实际用量。
misconceptions.every-node-is-scored.belief:
  source: kgxzcw
  linted: 2mtqrz
  text: 每个节点都会参与打分。
misconceptions.every-node-is-scored.truth:
  source: gjlbuk
  linted: jm9h83
  text: 只有通过了所有过滤插件的节点才参与打分。
misconceptions.emptiest-wins.belief:
  source: 93b0dl
  linted: m1ega1
  text: 胜出的总是最空的节点。
misconceptions.emptiest-wins.truth:
  source: mj33me
  linted: ti9ftv
  text: 胜出的是总分最高的节点，空闲资源只是其中一项。
misconceptions.fullest-wins.belief:
  source: iu72rm
  linted: gy2sin
  text: 默认情况下，调度器会先填满一个节点，再用下一个。
misconceptions.fullest-wins.truth:
  source: q08ru5
  linted: dlrepy
  text: 默认策略 LeastAllocated 偏向更空的节点。想要装箱，得使用 MostAllocated。
misconceptions.score-is-one-number.belief:
  source: ecn0zi
  linted: 5n6itu
  text: 所有打分插件的分量都一样。
misconceptions.score-is-one-number.truth:
  source: 3vio75
  linted: frhsax
  text: 每个插件的得分都要乘以权重：污点是 3，亲和性和拓扑分布是 2，其余是 1。
misconceptions.score-before-the-pod.belief:
  source: 3gc4d2
  linted: n6flgu
  text: 节点的得分只取决于它现有的资源请求。
misconceptions.score-before-the-pod.truth:
  source: aaew2a
  linted: 5ex452
  text: 打分时，还要算上正在调度的 Pod 的资源请求。
misconceptions.policy-file.belief:
  source: vo1u3b
  linted: 78c59z
  text: 打分是通过策略文件配置的。
misconceptions.policy-file.truth:
  source: 4bsfey
  linted: o16mmt
  text: 打分通过 KubeSchedulerConfiguration 中的调度方案配置。Policy API 已在 1.23 中移除。
misconceptions.first-name-wins-ties.belief:
  source: 4f0jrr
  linted: k449mp
  text: 平局时，按字母顺序排在最前面的节点胜出。
misconceptions.first-name-wins-ties.truth:
  source: 832s5u
  linted: qt0q00
  text: 调度器从得分最高的节点中随机选一个。
misconceptions.least-load-breaks-ties.belief:
  source: v0trim
  linted: kz7oe4
  text: 平局时，负载最低的节点胜出。
misconceptions.least-load-breaks-ties.truth:
  source: 9aqvzn
  linted: o0e083
  text: 资源请求已经计入得分，用量则不予考虑。平局时随机选择。
misconceptions.preference-is-a-guarantee.belief:
  source: 5bh5w2
  linted: 6vmkdo
  text: 软性亲和性能保证 Pod 在指定的节点上运行。
misconceptions.preference-is-a-guarantee.truth:
  source: q8isuq
  linted: szndtl
  text: 它只是给节点加分。其他节点仍可能得分更高，或者是唯一合适的节点。
misconceptions.taint-is-a-label.belief:
  source: qkewjg
  linted: tuhctq
  text: 只要标签或选择器匹配，Pod 就能调度到带污点的节点上。
misconceptions.taint-is-a-label.truth:
  source: 7t15zn
  linted: lis8la
  text: 选择器和污点是分开检查的，Pod 需要有针对该污点的容忍度。
misconceptions.no-schedule-evicts.belief:
  source: zpvm8f
  linted: cwz0yz
  text: NoSchedule 污点会驱逐运行中的 Pod。
misconceptions.no-schedule-evicts.truth:
  source: ef1i2u
  linted: mprlum
  text: NoSchedule 只影响新 Pod，会驱逐 Pod 的效果是 NoExecute。
misconceptions.toleration-is-harmless.belief:
  source: dyn7mx
  linted: 889uip
  text: 容忍所有污点没有坏处。
misconceptions.toleration-is-harmless.truth:
  source: epxy76
  linted: uw7bxq
  text: 这样 Pod 也能调度到已封锁和不健康的节点上。应当只容忍特定的键。
misconceptions.node-name-is-a-wish.belief:
  source: wz0z7a
  linted: bn866p
  text: nodeName 是在请求调度器分配某个节点。
misconceptions.node-name-is-a-wish.truth:
  source: f7r8d4
  linted: y584gu
  text: 设置 nodeName 会绕过调度器，所以过滤插件不会执行，封锁也不起作用。
misconceptions.calls-the-kubelet.belief:
  source: tewv1g
  linted: ngm587
  text: 调度器会通知节点运行 Pod。
misconceptions.calls-the-kubelet.truth:
  source: obdvmq
  linted: olusn5
  text: 它只是向 API 服务器发送 Binding，随后 kubelet 通过自己的 watch 发现 Pod。
misconceptions.starts-containers.belief:
  source: suysxp
  linted: 18bbj4
  text: 容器由调度器启动。
misconceptions.starts-containers.truth:
  source: 34h8hd
  linted: 142g61
  text: 它只负责选择节点。容器是 kubelet 让容器运行时启动的。
misconceptions.looks-after-pods.belief:
  source: y9t2ft
  linted: 7kslab
  text: 调度器会监控已调度 Pod 的健康状态。
misconceptions.looks-after-pods.truth:
  source: 10kqdk
  linted: ymtii9
  text: 它的工作到绑定就结束了。重启容器靠 kubelet，重建 Pod 靠控制器。
misconceptions.rebalances.belief:
  source: wsvagd
  linted: 9b4kdy
  text: 出现更好的节点时，Pod 会迁移过去。
misconceptions.rebalances.truth:
  source: 6yqx4l
  linted: 1c5re1
  text: 每个 Pod 只调度一次，Kubernetes 默认不会重新平衡运行中的 Pod。
misconceptions.moves-pods.belief:
  source: ddpt4h
  linted: hmsr1a
  text: 节点发生故障后，上面的 Pod 会迁移到其他节点。
misconceptions.moves-pods.truth:
  source: au9tic
  linted: x60x61
  text: Pod 不会移动。控制器会另建新的 Pod，没有控制器的 Pod 则就此丢失。
misconceptions.same-pod-again.belief:
  source: 5dgyxh
  linted: 2is6rk
  text: Deployment 的 Pod 会在另一个节点上恢复。
misconceptions.same-pod-again.truth:
  source: 2q7iix
  linted: z80g2r
  text: ReplicaSet 创建的是另一个 Pod，名称和 UID 都是新的。
misconceptions.splits-a-pod.belief:
  source: hawsrz
  linted: b43y4j
  text: 同一个 Pod 的容器可以分布在多个节点上。
misconceptions.splits-a-pod.truth:
  source: x3t6wv
  linted: 5dsakk
  text: 调度以整个 Pod 为单位，所以 Pod 的所有容器都运行在同一个节点上。
