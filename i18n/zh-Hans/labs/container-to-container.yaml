crash-or-sandbox/task:
  source: lsvf6g
  linted: hk33yb
  text: |-
    # 失去容器、沙箱或 Pod 之后

    Deployment `shop` 运行着一个 Pod，里面有两个容器。它们共用一个 `emptyDir` 卷，卷里有文件 `/data/order`。

    考虑三种互不相干的故障，每一种都从当前的健康状态开始：`app` 容器里的进程被杀死、沙箱被停止、Pod 被删除。**预测**每种故障发生 15 秒后，这个 Deployment 的 Pod 是什么状态。

    作答后，逐个制造这些故障，每次都接着执行 `sleep 15` 和 `kubectl get pods -o wide`：

    [[1]]
crash-or-sandbox/predictions.after.ask:
  source: v3in95
  linted: ngo2gz
  text: 15 秒后，这个 Deployment 的 Pod 是什么状态？
crash-or-sandbox/predictions.after.options.process:
  source: g6id3l
  linted: yb5zbx
  text: app 里的进程被杀死
crash-or-sandbox/predictions.after.options.sandbox:
  source: lkskyd
  linted: c6mi7d
  text: 沙箱被停止
crash-or-sandbox/predictions.after.options.pod:
  source: 6vxjx1
  linted: a08i9l
  text: Pod 被删除
crash-or-sandbox/predictions.after.options.restarts:
  source: keb43r
  linted: 108ym8
  text: 重启次数大于 0 的容器
crash-or-sandbox/predictions.after.options.files:
  source: 4ahte1
  linted: du8dmz
  text: emptyDir 里的文件
crash-or-sandbox/predictions.after.options.same:
  source: l09l56
  linted: ccmf39
  text: 不变
crash-or-sandbox/predictions.after.options.new:
  source: mudkke
  linted: b478bv
  text: 换新
crash-or-sandbox/predictions.after.options.none:
  source: pjqgcf
  linted: dxdhe7
  text: 没有
crash-or-sandbox/predictions.after.options.one:
  source: efhmww
  linted: p9wv9h
  text: 一个
crash-or-sandbox/predictions.after.options.both:
  source: dw5ha7
  linted: f66jt0
  text: 两个
crash-or-sandbox/predictions.after.options.kept:
  source: 93fnc7
  linted: g6b9gx
  text: 还在
crash-or-sandbox/predictions.after.options.lost:
  source: 6vn4si
  linted: r6gccv
  text: 丢失
crash-or-sandbox/checks.uid.title:
  source: 3x7k0o
  linted: z4x7q6
  text: Pod 的 UID
crash-or-sandbox/checks.uid.proves:
  source: 10eica
  linted: utrfcg
  text: Pod 是 API 对象，容器和沙箱没了，它仍然存在。
crash-or-sandbox/checks.address.title:
  source: mvo1c3
  linted: dgc5ju
  text: Pod 的 IP 地址
crash-or-sandbox/checks.address.proves:
  source: irvtge
  linted: 3pdfyh
  text: 地址属于沙箱，沙箱在，地址就在。
crash-or-sandbox/checks.restarts.title:
  source: j4bsk1
  linted: 17vdvz
  text: 重启次数
crash-or-sandbox/checks.restarts.proves:
  source: mq1fcw
  linted: khxfvx
  text: 沙箱重建会让所有容器重启，而新 Pod 的重启次数从零算起。
crash-or-sandbox/checks.files.title:
  source: pw6134
  linted: g36sc7
  text: 卷里的文件
crash-or-sandbox/checks.files.proves:
  source: kl1zl0
  linted: bt3yw6
  text: emptyDir 卷的生命周期与所属的 Pod 相同。
crash-or-sandbox/messages.uid.expected:
  source: ecb23a
  linted: vv0cg9
  text: '{total} 项全部答对'
crash-or-sandbox/messages.uid.observed:
  source: icg67k
  linted: o68g74
  text: 答对 {right} 项；“{row}”一行你选了“{answered}”
crash-or-sandbox/messages.uid.next:
  source: 2tbfrd
  linted: 403cnf
  text: UID 属于 API 对象，只有对象被替换时才会变。哪种故障会删掉这个对象？
crash-or-sandbox/messages.uid/sandbox-is-pod.expected:
  source: ecb23a
  linted: vv0cg9
  text: '{total} 项全部答对'
crash-or-sandbox/messages.uid/sandbox-is-pod.observed:
  source: icg67k
  linted: o68g74
  text: 答对 {right} 项；“{row}”一行你选了“{answered}”
crash-or-sandbox/messages.uid/sandbox-is-pod.next:
  source: mav4ka
  linted: ignczf
  text: 沙箱只存在于节点上。Pod 对象还在，kubelet 会为它创建新的沙箱。
crash-or-sandbox/messages.address.expected:
  source: ecb23a
  linted: vv0cg9
  text: '{total} 项全部答对'
crash-or-sandbox/messages.address.observed:
  source: icg67k
  linted: o68g74
  text: 答对 {right} 项；“{row}”一行你选了“{answered}”
crash-or-sandbox/messages.address.next:
  source: p4kv6v
  linted: k1ioyy
  text: 网络命名空间及其地址由沙箱持有。逐一判断：每种故障之后，沙箱还在不在？
crash-or-sandbox/messages.address/crash.expected:
  source: ecb23a
  linted: vv0cg9
  text: '{total} 项全部答对'
crash-or-sandbox/messages.address/crash.observed:
  source: icg67k
  linted: o68g74
  text: 答对 {right} 项；“{row}”一行你选了“{answered}”
crash-or-sandbox/messages.address/crash.next:
  source: pgctxr
  linted: t87e76
  text: 容器是在原有的沙箱里重启的，而地址由沙箱持有。对比故障前后 `kubectl get pods -o wide` 的输出。
crash-or-sandbox/messages.address/object.expected:
  source: ecb23a
  linted: vv0cg9
  text: '{total} 项全部答对'
crash-or-sandbox/messages.address/object.observed:
  source: icg67k
  linted: o68g74
  text: 答对 {right} 项；“{row}”一行你选了“{answered}”
crash-or-sandbox/messages.address/object.next:
  source: p1jsws
  linted: 9uytky
  text: 新沙箱有新的网络命名空间，网络插件会把下一个空闲地址分给它。
crash-or-sandbox/messages.restarts.expected:
  source: ecb23a
  linted: vv0cg9
  text: '{total} 项全部答对'
crash-or-sandbox/messages.restarts.observed:
  source: icg67k
  linted: o68g74
  text: 答对 {right} 项；“{row}”一行你选了“{answered}”
crash-or-sandbox/messages.restarts.next:
  source: erckgt
  linted: 8o97wy
  text: 想一想哪些容器必须重新启动。重启次数属于 Pod 对象，所以补建的 Pod 会另行计数。
crash-or-sandbox/messages.files.expected:
  source: ecb23a
  linted: vv0cg9
  text: '{total} 项全部答对'
crash-or-sandbox/messages.files.observed:
  source: icg67k
  linted: o68g74
  text: 答对 {right} 项；“{row}”一行你选了“{answered}”
crash-or-sandbox/messages.files.next:
  source: u4y01s
  linted: sti6w4
  text: 只要 Pod 对象还在，kubelet 就会保留这个卷。逐一判断：每种故障之后，这个对象还在不在？
crash-or-sandbox/messages.files/crash.expected:
  source: ecb23a
  linted: vv0cg9
  text: '{total} 项全部答对'
crash-or-sandbox/messages.files/crash.observed:
  source: icg67k
  linted: o68g74
  text: 答对 {right} 项；“{row}”一行你选了“{answered}”
crash-or-sandbox/messages.files/crash.next:
  source: c47ti7
  linted: as463h
  text: 容器重启后挂载的还是同一个卷，只有写在卷之外的文件才会丢失。
crash-or-sandbox/messages.files/sandbox.expected:
  source: ecb23a
  linted: vv0cg9
  text: '{total} 项全部答对'
crash-or-sandbox/messages.files/sandbox.observed:
  source: icg67k
  linted: o68g74
  text: 答对 {right} 项；“{row}”一行你选了“{answered}”
crash-or-sandbox/messages.files/sandbox.next:
  source: vn8fb7
  linted: a203gh
  text: 这个卷是 kubelet 在节点上为 Pod 保留的目录，所以不依赖沙箱。
crash-or-sandbox/hints.0:
  source: aqma9u
  linted: j0q5wx
  text: 一共有三层：Pod 对象、沙箱、容器。某一层出了故障，它里面的各层也会随之结束。
crash-or-sandbox/hints.1:
  source: eyj31q
  linted: gdjh8x
  text: UID、卷和重启次数属于 Pod 对象，IP 地址属于沙箱。
crash-or-sandbox/hints.2:
  source: b9rbrx
  linted: g4ru1v
  text: 进程被杀死只会引起一次重启，其他都不变。沙箱停止后，两个容器都会重启，IP 也会变。补建的 Pod 则一切都是新的。
ip-netns/task:
  source: ufz8hw
  linted: 7u9d03
  text: |-
    # 创建并查找网络命名空间

    同事在 `worker-1` 上留下了几个网络命名空间。执行 `ssh worker-1`，自己也创建一个，再清理一下：

    1. 创建命名空间 `blue`，并让 `ping -c 1 127.0.0.1` 在里面执行成功。
    2. 在 `blue` 里留一个持续运行的进程，例如 `sleep 5000 &`。
    3. 删除不再使用的命名空间 `old`。
    4. 除了根命名空间，还有一个命名空间没有名字。把其中进程的 PID 填为答案。
ip-netns/predictions.hidden.ask:
  source: en8uqm
  linted: fw4b51
  text: 匿名命名空间里那个进程的 PID 是多少？
ip-netns/checks.named.title:
  source: marv9l
  linted: 23t2o3
  text: 命名空间 blue 已存在
ip-netns/checks.named.proves:
  source: s9bw6x
  linted: nlpeth
  text: 有名字的命名空间即使没有进程，也能靠 /run/netns 下的文件保留下来。
ip-netns/checks.loopback.title:
  source: 0s73xg
  linted: qs0zd8
  text: blue 里的回环接口可用
ip-netns/checks.loopback.proves:
  source: hcrh5b
  linted: nan1op
  text: 新的命名空间只有 lo 一个接口，初始状态为 DOWN。
ip-netns/checks.inside.title:
  source: 5acmoh
  linted: 95xsnt
  text: blue 里有进程在运行
ip-netns/checks.inside.proves:
  source: txbkzt
  linted: xgh4rl
  text: 进程会继承父进程的命名空间，除非它主动请求进入别的命名空间。
ip-netns/checks.tidy.title:
  source: j6abph
  linted: dw3l3n
  text: 命名空间 old 已删除
ip-netns/checks.tidy.proves:
  source: 5tlp9k
  linted: d6dqbv
  text: 不再有文件或进程引用时，命名空间就会消失。
ip-netns/checks.hidden.title:
  source: cdwfic
  linted: f57arv
  text: 找到了匿名命名空间
ip-netns/checks.hidden.proves:
  source: gjpvne
  linted: jor7ug
  text: ip netns 列出的是名字，lsns 则通过进程来查找命名空间。
ip-netns/checks.others.title:
  source: kp9blp
  linted: 4jvefk
  text: 同事的进程仍在运行，Pod 的命名空间（名字以 cni- 开头）也还在
ip-netns/checks.others.proves:
  source: 1q35ba
  linted: vxfp4i
  text: Pod 的网络还在，同事的进程也仍在运行。
ip-netns/messages.inside/existing.expected:
  source: y7sxhj
  linted: ogwvsx
  text: 一个新的命名空间，里面有你自己启动的进程
ip-netns/messages.inside/existing.observed:
  source: q45b6s
  linted: gw0kzl
  text: blue 只是某个已有命名空间的别名
ip-netns/messages.inside/existing.next:
  source: yexkqe
  linted: 40zhj7
  text: 用 `ip netns delete blue` 删除这个名字，再用 `ip netns add blue` 新建命名空间。
ip-netns/messages.named.expected:
  source: v8en9c
  linted: s25kr7
  text: worker-1 上有名为 blue 的网络命名空间
ip-netns/messages.named.observed:
  source: ypi2rv
  linted: by3p5e
  text: '`ip netns` 没有列出它'
ip-netns/messages.named.next:
  source: taf35l
  linted: 1iajml
  text: 在 worker-1 上执行 `ip netns` 查看现有的名称，用 `ip netns add NAME` 可以新建。
ip-netns/messages.named/no-spaces.expected:
  source: v8en9c
  linted: s25kr7
  text: worker-1 上有名为 blue 的网络命名空间
ip-netns/messages.named/no-spaces.observed:
  source: nisnvt
  linted: fznnji
  text: 你执行了以 ipnetns 开头的命令，但这个命令不存在
ip-netns/messages.named/no-spaces.next:
  source: am2s5t
  linted: vsiqdz
  text: 命令的各个单词之间要有空格：`ip netns add blue`。
ip-netns/messages.loopback.expected:
  source: qah96v
  linted: 5gueqk
  text: 在 blue 里 ping 127.0.0.1 能收到应答
ip-netns/messages.loopback.observed:
  source: yp6hao
  linted: 3e2wie
  text: 网络不可达
ip-netns/messages.loopback.next:
  source: 2urybx
  linted: nwzn3n
  text: 每个命名空间都有自己的 lo。执行 `ip -n blue link`，查看接口的状态。
ip-netns/messages.inside.expected:
  source: jhcz2i
  linted: 9h6v3y
  text: blue 里有进程在运行
ip-netns/messages.inside.observed:
  source: a70b5h
  linted: 4vqlj7
  text: 这个命名空间里没有能持续运行一分钟的进程
ip-netns/messages.inside.next:
  source: ku7wtr
  linted: mfn2q1
  text: 执行 `lsns -t net`，找找有没有带 `/run/netns/blue` 的行。没放到后台的命令，或者很快就结束的命令，都不算数。
ip-netns/messages.inside/outside.expected:
  source: jhcz2i
  linted: 9h6v3y
  text: blue 里有进程在运行
ip-netns/messages.inside/outside.observed:
  source: c4h2w5
  linted: xu0ln3
  text: 你的 sleep 命令运行在 blue 之外
ip-netns/messages.inside/outside.next:
  source: y93big
  linted: f22qiq
  text: 在 `lsns -t net` 的输出里找到你的进程。它没有请求进入别的命名空间，所以继承了 shell 的命名空间。
ip-netns/messages.tidy.expected:
  source: wbv6sg
  linted: 4d7re1
  text: 没有名为 old 的命名空间
ip-netns/messages.tidy.observed:
  source: 2mi308
  linted: mr8oan
  text: '`ip netns` 仍然会列出它'
ip-netns/messages.tidy.next:
  source: 3tw1zt
  linted: 54brlq
  text: 在 worker-1 上执行 `ip netns`。命名空间只要还有名字，就不会消失。
ip-netns/messages.hidden.expected:
  source: c8cb83
  linted: m3tx7l
  text: 匿名命名空间里那个进程的 PID
ip-netns/messages.hidden.next:
  source: jpvkog
  linted: 07vp0o
  text: 在 worker-1 上执行 `lsns -t net`，找到 NSFS 列为空且 PID 不是 1 的那一行，查看它的 PID 列。
ip-netns/messages.hidden/named.expected:
  source: vicwyd
  linted: h2ul9f
  text: 位于匿名网络命名空间里的进程
ip-netns/messages.hidden/named.observed:
  source: gv65tv
  linted: jivia9
  text: 进程 {answered} 所在的命名空间有名字
ip-netns/messages.hidden/named.next:
  source: dcfafn
  linted: 5lcrke
  text: 在 `lsns -t net` 的输出里，有名字的命名空间会在 NSFS 列显示一个文件。去找没有文件的行。
ip-netns/messages.others.expected:
  source: 29wrbv
  linted: gqdq89
  text: Pod 的命名空间和同事的进程都还在
ip-netns/messages.others.observed:
  source: j127vg
  linted: gngrc1
  text: 其中一个不见了
ip-netns/messages.others.next:
  source: a3i9gz
  linted: xkzsv3
  text: 重新开始实验，只删除 old。以 cni- 开头的名字属于 Pod。
ip-netns/hints.0:
  source: i9e01r
  linted: umnt04
  text: '`ip netns` 列出有名字的命名空间。`lsns -t net` 列出有进程的命名空间，并给出 PID。'
ip-netns/hints.1:
  source: hwt86d
  linted: yywly7
  text: '`ip netns exec blue COMMAND` 可以在 blue 里执行命令。先用它启用 lo，再用它启动 sleep。'
ip-netns/hints.2:
  source: qs1hym
  linted: uggk1e
  text: 依次执行 `ip netns add blue`、`ip -n blue link set lo up`、`ip netns exec blue sleep 5000 &` 和 `ip netns delete old`，然后在 `lsns -t net` 的输出里找 `sleep 200000`。
ip-netns/simplified.0:
  source: mjd7ko
  linted: pi17n0
  text: 在真实的节点上，系统服务也可能有匿名的网络命名空间。
same-stack/task:
  source: z73mn4
  linted: km3zow
  text: |-
    # 追踪发往 localhost 和 Pod IP 的请求

    Pod `pair` 有两个容器：`app` 监听 8080 端口，`sidecar` 里有 `curl`。另一个 Pod `other` 里有 `curl`，但没有服务进程。两个 Pod 在同一个节点上。

    **预测**四个请求的结果：第一个数据包从哪个接口发出，源地址是什么，能否到达服务进程。然后，按 `sidecar` 发往 `localhost` 的数据包经过的先后，给 netfilter 钩子排序。

    作答后，用 `kubectl exec pair -c sidecar -- curl localhost:8080` 之类的命令验证预测。地址可以用 `kubectl get pods -o wide` 查看。
same-stack/predictions.calls.ask:
  source: jwyb1f
  linted: 68eyvb
  text: 每个请求的第一个数据包会怎样？
same-stack/predictions.calls.options.sidecar-localhost:
  source: sdgg53
  linted: 2ovvvh
  text: 'sidecar: curl localhost:8080'
same-stack/predictions.calls.options.sidecar-address:
  source: dv7wck
  linted: ht0eco
  text: 'sidecar: curl IP-OF-PAIR:8080'
same-stack/predictions.calls.options.other-localhost:
  source: yqpyrl
  linted: q6skxs
  text: 'other: curl localhost:8080'
same-stack/predictions.calls.options.other-address:
  source: b3ftkf
  linted: 20r8y6
  text: 'other: curl IP-OF-PAIR:8080'
same-stack/predictions.calls.options.device:
  source: ooknzk
  linted: pwh9hb
  text: 接口
same-stack/predictions.calls.options.from:
  source: ces8hg
  linted: fdd7d9
  text: 源地址
same-stack/predictions.calls.options.end:
  source: 7n1tmv
  linted: v0k850
  text: 结果
same-stack/predictions.calls.options.lo:
  source: 78s6fz
  linted: aw4g9k
  text: lo
same-stack/predictions.calls.options.pair:
  source: mrrn3e
  linted: g7ozcg
  text: pair 的 IP
same-stack/predictions.calls.options.other:
  source: nhfmrs
  linted: 6bds1f
  text: other 的 IP
same-stack/predictions.calls.options.answer:
  source: uofkw6
  linted: b81ids
  text: 到达服务进程
same-stack/predictions.calls.options.refused:
  source: 0o4gej
  linted: 0s19s2
  text: 连接被拒绝
same-stack/predictions.hooks.ask:
  source: lldxkn
  linted: fsvwz2
  text: sidecar 发往 localhost 的数据包按什么顺序经过这些钩子？
same-stack/predictions.hooks.options.input:
  source: vwmi12
  linted: 28z3v1
  text: INPUT：发给本地进程
same-stack/predictions.hooks.options.output:
  source: 9olfj9
  linted: ykpdev
  text: OUTPUT：由本地进程产生
same-stack/predictions.hooks.options.prerouting:
  source: sc322q
  linted: c4jopm
  text: PREROUTING：刚到达某个接口
same-stack/predictions.hooks.options.postrouting:
  source: 2yj2h8
  linted: e57111
  text: POSTROUTING：即将从某个接口发出
same-stack/checks.device.title:
  source: 71g9xx
  linted: o90sfu
  text: 出接口
same-stack/checks.device.proves:
  source: y3l13o
  linted: 6cyycf
  text: 发往 Pod 自己任何一个地址的数据包都走 lo，不会离开 Pod。
same-stack/checks.from.title:
  source: kpyqcw
  linted: ahqnto
  text: 源地址
same-stack/checks.from.proves:
  source: n1a47g
  linted: e8bzy7
  text: 内核会根据目的地址选择合适的源地址。
same-stack/checks.end.title:
  source: d5stzo
  linted: hdq067
  text: 每个请求的结果
same-stack/checks.end.proves:
  source: nqylcs
  linted: 0dphhm
  text: 同一个 Pod 里的容器共用端口，而每个 Pod 都有自己的 localhost。
same-stack/checks.hooks.title:
  source: srnfrn
  linted: i9erod
  text: 钩子的顺序
same-stack/checks.hooks.proves:
  source: 5y68dh
  linted: qiftbl
  text: 本地数据包先经过发送侧的两个钩子，再经过接收侧的两个钩子。
same-stack/messages.device.expected:
  source: ecb23a
  linted: vv0cg9
  text: '{total} 项全部答对'
same-stack/messages.device.observed:
  source: icg67k
  linted: o68g74
  text: 答对 {right} 项；“{row}”一行你选了“{answered}”
same-stack/messages.device.next:
  source: xxgoky
  linted: lpnq6z
  text: 看看目的地址是不是发送方 Pod 自己的地址。只有发往其他地址的数据包才走 eth0。
same-stack/messages.device/out-and-back.expected:
  source: ecb23a
  linted: vv0cg9
  text: '{total} 项全部答对'
same-stack/messages.device/out-and-back.observed:
  source: icg67k
  linted: o68g74
  text: 答对 {right} 项；“{row}”一行你选了“{answered}”
same-stack/messages.device/out-and-back.next:
  source: gfnezd
  linted: 49t80c
  text: 两个容器在同一个网络命名空间里，发往 localhost 的数据包没有必要出去。
same-stack/messages.device/own-address.expected:
  source: ecb23a
  linted: vv0cg9
  text: '{total} 项全部答对'
same-stack/messages.device/own-address.observed:
  source: icg67k
  linted: o68g74
  text: 答对 {right} 项；“{row}”一行你选了“{answered}”
same-stack/messages.device/own-address.next:
  source: clm717
  linted: f2v1de
  text: 内核会先判断目的地址是不是自己的地址，配置在 eth0 上的也算。在 Pod 里用 `ip route get` 查一下这个地址。
same-stack/messages.from.expected:
  source: ecb23a
  linted: vv0cg9
  text: '{total} 项全部答对'
same-stack/messages.from.observed:
  source: icg67k
  linted: o68g74
  text: 答对 {right} 项；“{row}”一行你选了“{answered}”
same-stack/messages.from.next:
  source: rwnq17
  linted: 910rja
  text: 发往 127.0.0.1 的数据包，源地址也是这个地址；发往 Pod IP 的数据包，源地址是发送方 Pod 的 IP。
same-stack/messages.from/always-loopback.expected:
  source: ecb23a
  linted: vv0cg9
  text: '{total} 项全部答对'
same-stack/messages.from/always-loopback.observed:
  source: icg67k
  linted: o68g74
  text: 答对 {right} 项；“{row}”一行你选了“{answered}”
same-stack/messages.from/always-loopback.next:
  source: z6g4au
  linted: m29wwo
  text: 源地址取决于目的地址，而不是接口。用 `ip route get` 查一下 Pod 的 IP，看 src 的值。
same-stack/messages.end.expected:
  source: ecb23a
  linted: vv0cg9
  text: '{total} 项全部答对'
same-stack/messages.end.observed:
  source: icg67k
  linted: o68g74
  text: 答对 {right} 项；“{row}”一行你选了“{answered}”
same-stack/messages.end.next:
  source: ukdmq0
  linted: o9b7jm
  text: 只有与服务进程共用网络命名空间的容器，才能通过 localhost 访问它。看看每个请求是从哪个 Pod 发出的。
same-stack/messages.end/shared.expected:
  source: ecb23a
  linted: vv0cg9
  text: '{total} 项全部答对'
same-stack/messages.end/shared.observed:
  source: icg67k
  linted: o68g74
  text: 答对 {right} 项；“{row}”一行你选了“{answered}”
same-stack/messages.end/shared.next:
  source: g3n4y3
  linted: urwg8m
  text: 即使在同一个节点上，每个 Pod 也都有自己的回环接口。Pod other 里没有进程监听 8080 端口。
same-stack/messages.hooks.expected:
  source: oypjyg
  linted: xxn3ho
  text: 数据包经过各个钩子的顺序
same-stack/messages.hooks.observed:
  source: fw9c8k
  linted: 1wys81
  text: “{first}”排在了“{second}”之前
same-stack/messages.hooks.next:
  source: 5rrchb
  linted: 57rlb4
  text: 数据包先产生，再从 lo 发出，接着到达 lo，最后交给进程。为每一步找出对应的钩子。
same-stack/hints.0:
  source: qlngvr
  linted: 10h8q0
  text: 同一个 Pod 里的容器就像同一台机器上的进程，另一个 Pod 则像另一台机器。
same-stack/hints.1:
  source: lcbh30
  linted: dd90g0
  text: 对每个请求都问一句：目的地址是不是发送方自己的地址？127.0.0.1 一定是。
same-stack/hints.2:
  source: 8zxw3d
  linted: kkcvvh
  text: 只有 other 访问 pair 的 IP 时才走 eth0，也只有 other 访问 localhost 时会被拒绝。钩子的顺序是 OUTPUT、POSTROUTING、PREROUTING、INPUT。
same-stack/simplified.0:
  source: r0jng0
  linted: w1o1ps
  text: 本实验只追踪每个连接的第一个数据包及其回包。
share-the-ports/task:
  source: xj5mv0
  linted: fck26a
  text: |-
    # 让三个容器共用一套网络协议栈

    在 `shop.yaml` 原来的环境里，每个容器都有自己的网络和主机名，合成一个 Pod 后就不能正常工作了。点击“**提交配置**”，再用 `kubectl logs deployment/shop -c NAME` 查看日志。

    只修改 `-listen` 参数（格式为 `ADDRESS:PORT`，写成 `:PORT` 表示所有地址）和 `URL` 的值，做到：

    - 其他 Pod 访问 **8080** 端口能得到 `app` 返回的 `welcome`，访问 **9100** 端口能得到 `metrics` 返回的 `orders 7`；
    - `warmer` **通过回环接口**获取 `app` 的页面，并写入日志。
share-the-ports/checks.ports.title:
  source: bwn436
  linted: okqko2
  text: 两个服务进程在各自的端口上响应
share-the-ports/checks.ports.proves:
  source: dbuped
  linted: dk5n0e
  text: 同一个 Pod 里的容器共用一组端口。
share-the-ports/checks.warmer.title:
  source: bsp1qx
  linted: 5vftax
  text: warmer 通过回环接口访问到应用
share-the-ports/checks.warmer.proves:
  source: joz515
  linted: p5s54n
  text: 容器名不是主机名，同一个 Pod 里的其他容器要通过 localhost 访问它。
share-the-ports/messages.ports.expected:
  source: yp603i
  linted: 3w0u70
  text: 8080 端口返回 `welcome`，9100 端口返回 `orders 7`
share-the-ports/messages.ports.next:
  source: dnjiez
  linted: 8ywj0w
  text: 在一个 Pod 里，一个端口只能由一个容器监听。检查每个 `-listen` 参数。`containerPort` 不会改变服务进程监听的位置。
share-the-ports/messages.ports/ready.expected:
  source: wauhgb
  linted: jsykiz
  text: 三个容器全部就绪
share-the-ports/messages.ports/ready.next:
  source: fsrjrz
  linted: 75izmz
  text: 执行 `kubectl get pods`，再查看反复重启的那个容器的日志。
share-the-ports/messages.ports/more.expected:
  source: bmrei9
  linted: vmryhy
  text: 只改动 `-listen` 参数和 `URL`
share-the-ports/messages.ports/more.next:
  source: aqg1ma
  linted: 0ua4o4
  text: 撤销其他改动。这些容器本来就共用一套网络协议栈，Pod 不需要额外的设置。
share-the-ports/messages.warmer.expected:
  source: i5wono
  linted: xxlnkj
  text: URL 指向回环接口的 8080 端口
share-the-ports/messages.warmer.next:
  source: 7y5hea
  linted: 4vaqc3
  text: 查看 `kubectl logs deployment/shop -c warmer`，留意 URL 里的主机名。进程用什么名字指代自己所在的网络命名空间？
share-the-ports/messages.warmer/log.expected:
  source: 6laga6
  linted: phuyp1
  text: warmer 的日志里有 `welcome`
share-the-ports/messages.warmer/log.next:
  source: q8q97e
  linted: 19ci95
  text: 确认监听 8080 端口的容器是 `app`。
share-the-ports/phrases.added:
  source: cw8892
  linted: 4znnut
  text: 添加了 {field}
share-the-ports/phrases.other-arguments:
  source: 2t0hrv
  linted: 8x02uj
  text: 改动了其他参数
share-the-ports/hints.0:
  source: 7px233
  linted: 7vlk1c
  text: 一个容器报 `address already in use` 后退出，另一个报告地址无效。两个问题都源于共用网络命名空间。
share-the-ports/hints.1:
  source: l6vk5m
  linted: b5ymh3
  text: 给 `metrics` 换一个单独的端口。再想想：用哪个主机名能访问同一个 Pod 里的服务进程？
share-the-ports/hints.2:
  source: 9hlluo
  linted: fx20yd
  text: 把 `metrics` 的参数改为 `-listen=:9100`，再把 `URL` 设为 `http://localhost:8080`。
quiz.fresh.stem:
  source: v0qqhp
  linted: i4r5dn
  text: |-
    在节点上以 root 身份执行下面的命令，会列出哪些接口？

    ```sh
    ip netns add ns1; ip -n ns1 link
    ```
quiz.fresh.options.eth0:
  source: oe8ui4
  linted: ypaix1
  text: lo 和一个没有地址的 eth0
quiz.fresh.options.down:
  source: emuby1
  linted: gi9114
  text: 只有 lo，状态为 DOWN
quiz.fresh.options.up:
  source: iv3z23
  linted: y6o50t
  text: 只有 lo，可以直接使用
quiz.fresh.explanations.eth0:
  source: kbe8nj
  linted: d9lk1s
  text: eth0 不会自动创建，必须由你或网络插件给命名空间添加接口。
quiz.fresh.explanations.down:
  source: xkujz9
  linted: l8wvxj
  text: 新的命名空间只有回环接口。不先执行 ip link set lo up，连 ping 127.0.0.1 都不通。
quiz.fresh.explanations.up:
  source: y7m1lk
  linted: n6fuhg
  text: 接口确实存在，但初始状态是 DOWN。Pod 里的这个接口是在创建沙箱时启用的。
quiz.inherited.stem:
  source: gav005
  linted: 2i5wom
  text: 网络命名空间 `ns1` 里的 shell 启动了一个进程。这个进程在哪个网络命名空间里？
quiz.inherited.options.parent:
  source: tj5cp5
  linted: 5tlemd
  text: 和 shell 一样，在 ns1 里
quiz.inherited.options.machine:
  source: 9gbius
  linted: 6wupmy
  text: 在节点的根命名空间里
quiz.inherited.options.fresh:
  source: mvqi8f
  linted: n8lkep
  text: 在自己独有的新命名空间里
quiz.inherited.explanations.parent:
  source: 8hxw25
  linted: q0pgu3
  text: 进程会继承父进程的命名空间，除非它主动请求进入或创建别的命名空间。
quiz.inherited.explanations.machine:
  source: rqvqwa
  linted: ypjrlk
  text: 大多数进程在根命名空间里，只是因为父进程在那里。而这个进程的父进程在 ns1 里。
quiz.inherited.explanations.fresh:
  source: bpyevk
  linted: t8r9i4
  text: 内核只在收到请求时才创建命名空间，比如来自 unshare 或容器运行时的请求。
quiz.listed.stem:
  source: nbkngx
  linted: iotcrx
  text: |-
    在没有 Pod 的节点上执行下面的命令，`ip netns` 会输出什么？

    ```sh
    unshare --net sleep 1000 &
    ip netns
    ```
quiz.listed.options.number:
  source: bpx214
  linted: zm3dz7
  text: 命名空间的编号
quiz.listed.options.command:
  source: h8fqqm
  linted: o677qb
  text: 命令名 sleep
quiz.listed.options.nothing:
  source: ylbykd
  linted: iy7293
  text: 没有任何输出
quiz.listed.explanations.number:
  source: scldbh
  linted: yyf7yr
  text: 显示命名空间编号的是 lsns -t net。ip netns 列出的是名字，而这个命名空间没有名字。
quiz.listed.explanations.command:
  source: vjbmud
  linted: 04x5j8
  text: ip netns 不查看进程。想看到命令，要用 lsns -t net。
quiz.listed.explanations.nothing:
  source: sq07ps
  linted: vsewzp
  text: ip netns 列出的是 /run/netns 下的文件，而 unshare 不创建这种文件。用 lsns -t net 就能找到这个命名空间。
quiz.without-process.stem:
  source: 4cd47j
  linted: vtte4a
  text: 执行 `ip netns add ns1` 之后，一直没有在这个命名空间里启动进程。一小时后还剩下什么？
quiz.without-process.options.gone:
  source: kawcx8
  linted: q3d3kb
  text: 什么都不剩，内核已经把它删了
quiz.without-process.options.stays:
  source: d7fd6o
  linted: 3iovhj
  text: 命名空间还在，和原来一样
quiz.without-process.options.down:
  source: po6mt3
  linted: x8j3qu
  text: 只剩名字，网络协议栈没了
quiz.without-process.explanations.gone:
  source: 8mwchz
  linted: icpekh
  text: 只要还有引用，内核就会保留命名空间。挂载的文件和进程一样，都算引用。
quiz.without-process.explanations.stays:
  source: q2awke
  linted: hjnriu
  text: 有 /run/netns/ns1 这个文件在，它就不会消失。运行时正是利用这一点，在任何容器启动之前就配好 Pod 的网络。
quiz.without-process.explanations.down:
  source: vxx6u8
  linted: jo3ete
  text: 这个名字就是命名空间本身的挂载点，所以只要名字在，整套协议栈就在。
quiz.moved.stem:
  source: dbp5a2
  linted: s5j5ma
  text: |-
    第二条命令创建了 `veth1` 和 `veth2` 两个接口。最后一条命令会输出什么？

    ```sh
    ip netns add ns1
    ip link add veth1 type veth peer name veth2
    ip link set veth2 netns ns1
    ip link show veth2
    ```
quiz.moved.options.missing:
  source: 9zqjvc
  linted: lsdsl3
  text: 报错，提示设备不存在
quiz.moved.options.shown:
  source: xu24ec
  linted: 3ib0i3
  text: 显示该接口，状态为 DOWN
quiz.moved.options.marked:
  source: xtrefn
  linted: mc5zau
  text: 显示该接口，并注明它在 ns1 里
quiz.moved.explanations.missing:
  source: j1ln29
  linted: ft5xe1
  text: 接口已经移入 ns1，只存在于那里。要用 ip -n ns1 link show veth2 才能看到。
quiz.moved.explanations.shown:
  source: y0z5o5
  linted: tkkxcy
  text: ip link 只显示当前命名空间的接口，而这个接口已经移走了。
quiz.moved.explanations.marked:
  source: m25twb
  linted: 58oqf6
  text: 接口只在一个命名空间里可见。这样的标注会出现在它的对端，也就是留在原处的 veth1 上。
quiz.other-localhost.stem:
  source: sgntf9
  linted: 4l3n2x
  text: Pod A 监听 80 端口。Pod B 在同一个节点上，里面没有服务进程。在 Pod B 里执行 `curl localhost` 会怎样？
quiz.other-localhost.options.answered:
  source: i1x500
  linted: eh48c1
  text: Pod A 响应这个请求
quiz.other-localhost.options.refused:
  source: 3yxptr
  linted: ry6f5w
  text: 连接立即被拒绝
quiz.other-localhost.options.silent:
  source: dbf34q
  linted: gb11om
  text: 请求一直卡到超时
quiz.other-localhost.explanations.answered:
  source: anq456
  linted: 147fif
  text: 在同一个节点上并不等于共用 localhost，共用网络命名空间才行。
quiz.other-localhost.explanations.refused:
  source: 0j1bf8
  linted: bauvfg
  text: Pod B 有自己的回环接口，上面没有进程监听，所以内核会拒绝连接。
quiz.other-localhost.explanations.silent:
  source: tmhymb
  linted: 0f709h
  text: 超时意味着丢包。这个数据包不会离开 Pod B，内核会立即拒绝它。
quiz.own-address.stem:
  source: it1lq8
  linted: 5i0x6h
  text: 某个 Pod 的 IP 地址是 10.244.0.2，其中一个容器执行 `curl 10.244.0.2` 访问另一个容器。数据包走哪条路径？
quiz.own-address.options.eth0:
  source: ix4lhy
  linted: 2vj1t9
  text: 经过 Pod 的 eth0
quiz.own-address.options.cni0:
  source: 69ln10
  linted: el6fx1
  text: 先到节点，再折回来
quiz.own-address.options.lo:
  source: jwqu9e
  linted: 2tmzlt
  text: 经过 Pod 的 lo
quiz.own-address.explanations.eth0:
  source: 867h0p
  linted: obkyf5
  text: 地址确实配置在 eth0 上，但这个接口只收发与其他主机往来的数据包。
quiz.own-address.explanations.cni0:
  source: ehg6w4
  linted: y7foeu
  text: 目的地址就在发送方自己的命名空间里，所以这些数据包根本不经过节点。
quiz.own-address.explanations.lo:
  source: br6jma
  linted: 4btr21
  text: 内核认出这是自己的地址，就直接在本地投递。ip route get 10.244.0.2 会显示 dev lo。
quiz.port-clash.stem:
  source: ud6ua1
  linted: jl8wai
  text: 一个 Pod 的两个容器都想监听 80 端口。30 秒后会看到什么？
quiz.port-clash.options.both-run:
  source: k6noo1
  linted: o39n3e
  text: 两个都在运行，各用各的 IP 地址
quiz.port-clash.options.one-fails:
  source: gmqrol
  linted: zkcci3
  text: 一个在运行，另一个反复崩溃
quiz.port-clash.options.takes-turns:
  source: 28abvv
  linted: 3qchd0
  text: 两个都在运行，轮流接收请求
quiz.port-clash.explanations.both-run:
  source: xrbqgl
  linted: uhejvd
  text: 容器没有自己的地址。整个 Pod 只有一个地址和一组端口。
quiz.port-clash.explanations.one-fails:
  source: crspjx
  linted: 4z455q
  text: 后启动的容器会报“Address already in use”并失败，和在同一台机器上一样。
quiz.port-clash.explanations.takes-turns:
  source: ep455g
  linted: 0blqdy
  text: Service 会在多个 Pod 之间分发连接。而在 Pod 内部，端口通常归最先绑定它的服务进程所有。
quiz.count.stem:
  source: aelgd4
  linted: ag1q5i
  text: '节点上运行着 {pods} 个 Pod，其中 {host} 个设置了 `hostNetwork: true`。算上节点自己的，一共用到了多少个网络命名空间？'
quiz.count.explanations.right:
  source: 0g0wcf
  linted: zipxqh
  text: '{right} 个：根命名空间一个，不使用 hostNetwork 的 Pod 各一个。'
quiz.count.explanations.wrong:
  source: birpax
  linted: nkypgl
  text: 先算上根命名空间，然后每有一个不使用 hostNetwork 的 Pod，就再加一个。
quiz.count.explanations.container-to-container/made-is-entered:
  source: z5lpnm
  linted: d9bks0
  text: 设置了 hostNetwork 的 Pod 使用节点的根命名空间，不会多出新的命名空间。
quiz.count.explanations.container-to-container/list-is-complete:
  source: qdrunj
  linted: wg2na0
  text: 你漏掉了根命名空间。它没有名字，所以 ip netns 不会列出，但它确实存在。
quiz.holder.stem:
  source: 46qz78
  linted: 7yj1pa
  text: 一个 Pod 的容器全都崩溃了，正在等待重启。这时 Pod 的网络命名空间里还剩哪个进程？
quiz.holder.options.first:
  source: elsno4
  linted: 4k5ppa
  text: 没有进程，因为命名空间会重建
quiz.holder.options.kubelet:
  source: ufwfxn
  linted: ancprt
  text: kubelet，直到有容器启动为止
quiz.holder.options.pause:
  source: uz53zd
  linted: xi215m
  text: 沙箱的 pause 进程
quiz.holder.explanations.first:
  source: 9sc877
  linted: 3dr8pi
  text: 如果命名空间会重建，那么每崩溃一次，Pod 的 IP 地址就得变一次，而事实并非如此。
quiz.holder.explanations.kubelet:
  source: skuhj2
  linted: h9120n
  text: kubelet 运行在节点的根命名空间里，它只是请求运行时创建沙箱。
quiz.holder.explanations.pause:
  source: nop7zk
  linted: 87ohjz
  text: pause 先于应用容器启动，而且只是休眠，所以应用容器崩溃后它还在。
quiz.sandbox-address.stem:
  source: 3k1gcy
  linted: 0noh96
  text: 你用 `crictl stopp` 停止了某个运行中 Pod 的沙箱，kubelet 很快又让这个 Pod 运行起来。现在它的 IP 地址是什么？
quiz.sandbox-address.options.same:
  source: pc0t3m
  linted: bacgsr
  text: 还是原来的地址
quiz.sandbox-address.options.new:
  source: hb4oab
  linted: i277jp
  text: 新分配的地址
quiz.sandbox-address.options.none:
  source: j2601f
  linted: 7slgcf
  text: 没有地址，因为 Pod 已被替换
quiz.sandbox-address.explanations.same:
  source: uvbe06
  linted: xm9ogx
  text: Pod 对象和 UID 都没变，但原来的地址属于旧沙箱。
quiz.sandbox-address.explanations.new:
  source: 34e3bj
  linted: 9ey99k
  text: 新沙箱有新的网络命名空间，网络插件会为它分配地址。
quiz.sandbox-address.explanations.none:
  source: 1omqre
  linted: 22t0xa
  text: Pod 对象还在，换掉的只是沙箱和容器。
quiz.files.stem:
  source: bd32ai
  linted: dooab8
  text: 两个容器共用一个 `emptyDir` 卷，卷里有一个文件。其中一个容器崩溃后重启了。现在哪个容器能看到这个文件？
quiz.files.options.kept:
  source: 9iy8jg
  linted: 7bnirf
  text: 两个都能看到
quiz.files.options.lost:
  source: 4l6hxi
  linted: rpnqxr
  text: 两个都看不到
quiz.files.options.hidden:
  source: 210n6g
  linted: j293ln
  text: 只有另一个容器能看到
quiz.files.explanations.kept:
  source: ydrpzt
  linted: 8pk0dl
  text: 卷属于 Pod，所以容器重启后挂载的还是同一个目录。
quiz.files.explanations.lost:
  source: kd84jw
  linted: vztmzt
  text: emptyDir 一开始是空的，只有 Pod 从节点上移除时才会删除。
quiz.files.explanations.hidden:
  source: g4ko1f
  linted: fpqlkq
  text: 重启只会丢掉容器写在卷之外的文件。
misconceptions.new-has-eth0.belief:
  source: rp3gye
  linted: vr3ib9
  text: 新建的网络命名空间马上就能通信。
misconceptions.new-has-eth0.truth:
  source: ve2icz
  linted: rrlnhk
  text: 里面只有一个尚未启用的回环接口，其余的都要另行添加和配置。
misconceptions.made-is-entered.belief:
  source: ltpw85
  linted: rxhp3m
  text: 进程运行在最新创建的命名空间里，或者总在根命名空间里。
misconceptions.made-is-entered.truth:
  source: 7fbzs8
  linted: nkdqtg
  text: 进程会继承父进程的命名空间，除非它主动请求更换。
misconceptions.list-is-complete.belief:
  source: bvlmdf
  linted: l7lyf7
  text: ip netns 会列出所有网络命名空间。
misconceptions.list-is-complete.truth:
  source: pii5kw
  linted: tl7xap
  text: 它列出的是在 /run/netns 下有文件的命名空间。lsns 可以通过进程找到其他命名空间。
misconceptions.needs-a-process.belief:
  source: eaplo1
  linted: b60e6w
  text: 最后一个进程退出后，网络命名空间就会消失。
misconceptions.needs-a-process.truth:
  source: mzhkox
  linted: afpwxr
  text: 只要还有别的引用，比如 /run/netns 下的文件，它就仍然存在。
misconceptions.device-everywhere.belief:
  source: 156zev
  linted: wrbcz8
  text: 一个网络接口在多个命名空间里都能看到。
misconceptions.device-everywhere.truth:
  source: 7yuxt7
  linted: e9cmld
  text: 接口只属于一个命名空间，移走之后，原来的命名空间里就没有它了。
misconceptions.localhost-leaves.belief:
  source: p0006w
  linted: k3j7bx
  text: 同一个 Pod 内容器之间的流量会先离开 Pod，再绕回来。
misconceptions.localhost-leaves.truth:
  source: impbg3
  linted: uuiwgy
  text: 这些流量走回环接口，不会离开 Pod 的网络命名空间。
misconceptions.own-address-leaves.belief:
  source: ewf0pg
  linted: 1i444w
  text: 发往 Pod 自己 IP 地址的数据包走 eth0。
misconceptions.own-address-leaves.truth:
  source: 3onyzp
  linted: y27vjj
  text: 内核能认出自己的地址，这类数据包通过 lo 投递。
misconceptions.one-localhost.belief:
  source: 07ba9b
  linted: svv730
  text: 同一节点上的 Pod 共用 localhost。
misconceptions.one-localhost.truth:
  source: twzbdx
  linted: jzgj3d
  text: 每个 Pod 都有自己的网络命名空间，因此也有自己的回环接口。
misconceptions.sandbox-is-pod.belief:
  source: 37r0hb
  linted: 6c6hot
  text: 沙箱一停止，Pod 就会被替换成另一个。
misconceptions.sandbox-is-pod.truth:
  source: n9ug02
  linted: x001w3
  text: Pod 是 API 对象，kubelet 会为同一个 Pod 创建新的沙箱。
misconceptions.address-of-object.belief:
  source: muqo2o
  linted: x2a2q8
  text: Pod 的 IP 地址在整个生命周期内都不变。
misconceptions.address-of-object.truth:
  source: rpxq12
  linted: oyh1dl
  text: 地址属于沙箱，所以换了沙箱通常就会换地址。
misconceptions.files-die-with-container.belief:
  source: v8nkoh
  linted: nk0fy3
  text: 容器一崩溃，emptyDir 就会清空。
misconceptions.files-die-with-container.truth:
  source: m2qhhx
  linted: 09c5m8
  text: emptyDir 的生命周期与 Pod 相同，容器重启多少次都不影响。
