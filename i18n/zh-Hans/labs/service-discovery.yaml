cut-off-answer/task:
  source: kbz95k
  linted: 2izz2v
  text: |-
    # UDP 装不下 DNS 响应时

    `many` 是无头 Service，所以 DNS 会为它的每个 Pod 返回一个地址。响应的头部占 12 字节，问题部分占 36 字节，每个地址占 16 字节。

    使用 UDP 时，传统客户端能接收 **512 字节**，我们的客户端支持 EDNS 扩展，能接收 **1232 字节**。响应装不下时，服务端会给它加上截断标记，客户端再改用 TCP 重新查询。

    给响应过大时的查询步骤排序，算出传统客户端通过 UDP 能收到多少个地址，再预测每次查询的结果。

    想用现有的 20 个地址试一试，可以执行 `kubectl exec tools -- dig many.default.svc.cluster.local`。加上 `+noedns` 就相当于传统客户端。
cut-off-answer/predictions.packets.ask:
  source: tt2jno
  linted: fh2i5p
  text: 响应太大、UDP 装不下时，查询要经过哪些步骤？按顺序排列。
cut-off-answer/predictions.packets.options.udp-query:
  source: vci45z
  linted: 6fkcyo
  text: 通过 UDP 查询
cut-off-answer/predictions.packets.options.truncated:
  source: 9sakfa
  linted: gzxal4
  text: 通过 UDP 返回截断的响应（TC）
cut-off-answer/predictions.packets.options.handshake:
  source: w87m05
  linted: heqnsl
  text: TCP 握手
cut-off-answer/predictions.packets.options.tcp-query:
  source: ydd4bw
  linted: 4jhblz
  text: 通过 TCP 查询
cut-off-answer/predictions.packets.options.full-answer:
  source: 1zzlqa
  linted: 4fw4zb
  text: 通过 TCP 返回完整的响应
cut-off-answer/predictions.largest.ask:
  source: 0i2pvk
  linted: j984gl
  text: 发给传统客户端的 UDP 响应能容纳多少个地址？
cut-off-answer/predictions.transport.ask:
  source: fy2sng
  linted: uat16s
  text: 完整的响应通过哪种协议传输？
cut-off-answer/predictions.transport.options.20:
  source: nc61wp
  linted: 0gxzyo
  text: 20 个 Pod
cut-off-answer/predictions.transport.options.40:
  source: o0zdcn
  linted: 7eqzmc
  text: 40 个 Pod
cut-off-answer/predictions.transport.options.100:
  source: zl6ea0
  linted: tiiu57
  text: 100 个 Pod
cut-off-answer/predictions.transport.options.plain:
  source: j67jhu
  linted: e4vtpi
  text: 传统客户端
cut-off-answer/predictions.transport.options.edns:
  source: mbolt7
  linted: 5nvj7c
  text: 支持 EDNS
cut-off-answer/checks.packets.title:
  source: o27qzd
  linted: xteglh
  text: 步骤的顺序
cut-off-answer/checks.packets.proves:
  source: 10qd1p
  linted: 4fbqjg
  text: 客户端先尝试 UDP，如果响应被截断，再通过 TCP 重新查询。
cut-off-answer/checks.largest.title:
  source: uute4a
  linted: vg6cph
  text: 地址的数量
cut-off-answer/checks.largest.proves:
  source: cvps2j
  linted: 0jgbmi
  text: 再多一个 Pod，传统客户端的每次查询就都要建立 TCP 连接了。
cut-off-answer/checks.transport.title:
  source: lzmzns
  linted: g7wi43
  text: 各种规模下使用的协议
cut-off-answer/checks.transport.proves:
  source: hai9b0
  linted: yqcvhl
  text: DNS 两种协议都要用到，所以只放行 UDP 的防火墙平时没事，响应一变大就会出问题。
cut-off-answer/messages.packets.expected:
  source: xklq2k
  linted: 7pvrf5
  text: “{first}”排在“{second}”之前
cut-off-answer/messages.packets.observed:
  source: i50i1o
  linted: st9ec2
  text: 顺序正好相反
cut-off-answer/messages.packets.next:
  source: ai8poe
  linted: msjuid
  text: 每一步都是对上一步的反应。想一想客户端在那个时刻知道些什么。
cut-off-answer/messages.packets/tcp-first.expected:
  source: xklq2k
  linted: 7pvrf5
  text: “{first}”排在“{second}”之前
cut-off-answer/messages.packets/tcp-first.observed:
  source: i50i1o
  linted: st9ec2
  text: 顺序正好相反
cut-off-answer/messages.packets/tcp-first.next:
  source: cbppve
  linted: g7zwhu
  text: 客户端无法预先知道响应有多大，所以会先用开销更小的 UDP。
cut-off-answer/messages.packets/rest-only.expected:
  source: xklq2k
  linted: 7pvrf5
  text: “{first}”排在“{second}”之前
cut-off-answer/messages.packets/rest-only.observed:
  source: i50i1o
  linted: st9ec2
  text: 顺序正好相反
cut-off-answer/messages.packets/rest-only.next:
  source: vm4yzx
  linted: 7v9gjm
  text: 服务器不会记住第一次查询，所以客户端必须重新发送。
cut-off-answer/messages.largest.next:
  source: 69d3qn
  linted: kbgjb6
  text: 从 512 里减去头部和问题部分，除以 16，再向下取整。
cut-off-answer/messages.largest/whole-packet.next:
  source: 4alejx
  linted: 90chdu
  text: 这是 512 直接除以 16 的结果，但头部和问题部分也要占空间。先减去这 48 字节。
cut-off-answer/messages.transport.expected:
  source: rjfljl
  linted: 50tqo5
  text: “{row}”使用 {expected}
cut-off-answer/messages.transport.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
cut-off-answer/messages.transport.next:
  source: ob9ast
  linted: ldqv82
  text: 响应的大小是 48 字节，再加上每个地址 16 字节。把它和这种客户端的上限比较一下。
cut-off-answer/messages.transport/udp-only.expected:
  source: rjfljl
  linted: 50tqo5
  text: “{row}”使用 {expected}
cut-off-answer/messages.transport/udp-only.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
cut-off-answer/messages.transport/udp-only.next:
  source: igzj7l
  linted: bcasl3
  text: 这个响应超过了客户端的 UDP 上限。按 48 字节加每个地址 16 字节算一算，再比较。
cut-off-answer/hints.0:
  source: esfmlq
  linted: r4e10h
  text: 客户端首先使用 UDP，等服务器报告截断之后才会换协议。
cut-off-answer/hints.1:
  source: uflbr8
  linted: vu9hmc
  text: 512 − 12 − 36，剩下 464 字节可以存放地址，每个地址占 16 字节。
cut-off-answer/hints.2:
  source: ubc4e5
  linted: wjwn34
  text: 能容纳 29 个地址。20 个 Pod 时，两种客户端都用 UDP；40 个时，只有传统客户端需要 TCP；100 个时，两种都需要。
cut-off-answer/simplified.0:
  source: k66a54
  linted: cyc5s4
  text: 这些端点列在一个手写的 EndpointSlice 里，DNS 会把它们当作真实 Pod 的地址来处理。
old-address/task:
  source: mzlfuj
  linted: eugf98
  text: |-
    # 恢复 Service 的旧地址

    有人误删了 Service `web`，随后用 `service.yaml` 重建了它。它的 Pod 一直在运行，可网店的收银机（Pod `till`）却再也访问不到它了：

    `kubectl exec till -- sh -c 'curl -m 2 http://$WEB_SERVICE_HOST'`

    **预测**哪些客户端不会受这类事故的影响。然后**让这条命令重新访问到 `web` 的 Pod**，并且在滚动更新之后依然有效。`till` 正在为顾客服务，不能重启，所以要通过 `service.yaml` 和终端，从 Service 入手解决。
old-address/predictions.clients.ask:
  source: a4z4g5
  linted: 64eod4
  text: Service 重建一分钟后，哪些客户端能正常工作？
old-address/predictions.clients.options.variable:
  source: 1v2rba
  linted: g1186q
  text: 每次请求都读取变量
old-address/predictions.clients.options.first-answer:
  source: xvlh32
  linted: z4ima6
  text: 只在启动时查询过一次 DNS
old-address/predictions.clients.options.each-time:
  source: skpxfo
  linted: j35fd4
  text: 每次请求都查询 DNS
old-address/predictions.clients.options.open:
  source: 8ar2x6
  linted: 4ybech
  text: 使用之前建立的连接
old-address/predictions.clients.options.works:
  source: 350lb7
  linted: u0ed2y
  text: 正常
old-address/predictions.change.ask:
  source: 6py48r
  linted: 25a8am
  text: 用 kubectl apply 给现有的 Service 加上旧地址，会怎样？
old-address/predictions.change.options.changed:
  source: 4dc8iv
  linted: 0arpdo
  text: Service 改用旧地址
old-address/predictions.change.options.refused:
  source: e3nvky
  linted: v4vvar
  text: API 服务器拒绝这次修改
old-address/predictions.change.options.second-address:
  source: hubedt
  linted: ezoizo
  text: Service 同时拥有两个地址
old-address/checks.old-clients.title:
  source: xxi49o
  linted: i8d7ns
  text: till 能访问 Service
old-address/checks.old-clients.proves:
  source: mesz09
  linted: i60me9
  text: 对所有仍在使用旧地址的客户端来说，这个地址又能通到 Pod 了。
old-address/checks.clients.title:
  source: sec3pe
  linted: xloo1l
  text: 对四种客户端的预测
old-address/checks.clients.proves:
  source: 84po8f
  linted: 9tku0s
  text: 重新查询就能得到新地址，而已经建立的连接不需要查询。
old-address/checks.change.title:
  source: sfpgfi
  linted: muvt5e
  text: 对修改结果的预测
old-address/checks.change.proves:
  source: 7bsgzs
  linted: veihsm
  text: ClusterIP 可以在创建 Service 时指定，之后就不能改了。
old-address/checks.not-restarted.title:
  source: q5j8ea
  linted: vqps89
  text: till 没有重启，也没有被替换
old-address/checks.not-restarted.proves:
  source: cwx8q6
  linted: 6y1fu4
  text: 客户端仍在运行，用的还是原来的变量。
old-address/messages.old-clients/rollout.expected:
  source: q68ius
  linted: m0fvpe
  text: 滚动更新替换了 web 的 Pod 之后，仍能收到响应
old-address/messages.old-clients/rollout.next:
  source: wbuq0v
  linted: 4meccg
  text: 对比 Service 的选择器和 `kubectl get pods --show-labels` 的输出。下一次滚动更新之后，这些标签里还有哪些会留在新 Pod 上？
old-address/messages.old-clients/other-pod.expected:
  source: tuirsd
  linted: la4a3l
  text: 响应来自 Deployment web 的 Pod
old-address/messages.old-clients/other-pod.observed:
  source: p6bl4r
  linted: kjia5b
  text: 连接到了 {found}
old-address/messages.old-clients/other-pod.next:
  source: rfgdbf
  linted: bp6gwp
  text: '保留 Service 的选择器 `app: web`，并删除它匹配到的其他 Pod。'
old-address/messages.old-clients.expected:
  source: 39gy1h
  linted: md2bry
  text: 访问 till 使用的地址能收到响应
old-address/messages.old-clients.observed:
  source: eq1k7u
  linted: 1qx0od
  text: Service 的地址是 {address}
old-address/messages.old-clients.next:
  source: m6wpmp
  linted: nqrfxb
  text: 对比 `kubectl exec till -- printenv WEB_SERVICE_HOST` 和 `kubectl get service web` 的输出。两者之中只有一个能改。
old-address/messages.old-clients/nobody.expected:
  source: 39gy1h
  linted: md2bry
  text: 访问 till 使用的地址能收到响应
old-address/messages.old-clients/nobody.observed:
  source: p12c8r
  linted: st6u4g
  text: Service 没有响应
old-address/messages.old-clients/nobody.next:
  source: g8xjj9
  linted: xxt6hd
  text: 地址对了，但没有 Pod 响应。执行 `kubectl get endpointslices`，再检查选择器和 targetPort。
old-address/messages.clients.expected:
  source: rjfljl
  linted: 50tqo5
  text: “{row}”使用 {expected}
old-address/messages.clients.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
old-address/messages.clients.next:
  source: ju12uv
  linted: a4mwim
  text: 想一想，这种客户端从哪里得到地址，上一次查询又是在什么时候。
old-address/messages.clients/follows.expected:
  source: rjfljl
  linted: 50tqo5
  text: “{row}”使用 {expected}
old-address/messages.clients/follows.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
old-address/messages.clients/follows.next:
  source: he61tv
  linted: eymorj
  text: 环境变量在进程启动时就固定了，再读一次，得到的还是同一个值。
old-address/messages.clients/breaks.expected:
  source: rjfljl
  linted: 50tqo5
  text: “{row}”使用 {expected}
old-address/messages.clients/breaks.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
old-address/messages.clients/breaks.next:
  source: i9r9rz
  linted: z0mqqr
  text: 内核记得已建立的连接通往哪个 Pod，只有新连接才会用到 Service 的规则。
old-address/messages.clients/kept.expected:
  source: rjfljl
  linted: 50tqo5
  text: “{row}”使用 {expected}
old-address/messages.clients/kept.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
old-address/messages.clients/kept.next:
  source: l46d1r
  linted: t84e5i
  text: 重建后的 Service 换了地址，而这种客户端不会重新查询。
old-address/messages.change/changed.expected:
  source: aj369j
  linted: xf638f
  text: 修改被拒绝
old-address/messages.change/changed.observed:
  source: 3q7rk2
  linted: aa5t7y
  text: Service 改用旧地址
old-address/messages.change/changed.next:
  source: yai0u0
  linted: n486if
  text: clusterIP 字段不可变。试着改一下，看看报错。
old-address/messages.change/second-address.expected:
  source: aj369j
  linted: xf638f
  text: 修改被拒绝
old-address/messages.change/second-address.observed:
  source: i07v9x
  linted: riso6w
  text: Service 同时拥有两个地址
old-address/messages.change/second-address.next:
  source: xhqz73
  linted: ot4hl8
  text: Service 只有一个 IPv4 ClusterIP，在创建时就确定了。试着改一下，看看报错。
old-address/messages.not-restarted.expected:
  source: 1dpwg6
  linted: 8inw1s
  text: till 还是原来那个，比 Service 更早创建
old-address/messages.not-restarted.observed:
  source: 8kqny2
  linted: ym2o4g
  text: till 重启过或被替换了，或者 Service 不存在
old-address/messages.not-restarted.next:
  source: 8vsfju
  linted: g86k2r
  text: 重启只能修好一个客户端，其他客户端依然不通。重新开始实验，改为恢复旧地址。
old-address/hints.0:
  source: uuf1ic
  linted: sbrqt9
  text: 旧地址还留在 `till` 的环境变量里。
old-address/hints.1:
  source: rurh38
  linted: lg9cvh
  text: 新建的 Service 可以用 `spec.clusterIP` 指定地址，但必须先删除现有的 Service。
old-address/hints.2:
  source: '0xb30c'
  linted: 2eey9j
  text: '在 `service.yaml` 的 `spec` 下添加 `clusterIP: 10.96.12.34`，然后执行 `kubectl replace --force -f service.yaml`。'
order-matters/task:
  source: 86os3i
  linted: my1cgx
  text: |-
    # 比客户端晚创建的 Service

    Pod `client` 启动 10 秒之后，Service `db` 才创建，所以下面的命令什么也查不到：

    `kubectl exec client -- printenv DB_SERVICE_HOST`

    先回答两个问题，然后**让这个变量出现在原来的 Pod 里**，因为换一个 Pod 会丢掉它的地址和临时文件。
order-matters/predictions.by-name.ask:
  source: 4gvku4
  linted: po71c1
  text: 不做任何改动时，Pod 是否能通过 DNS 找到 db？
order-matters/predictions.when.ask:
  source: ohmu3x
  linted: vdp45d
  text: kubelet 在什么时候设置容器的变量？
order-matters/predictions.when.options.pod-created:
  source: yne359
  linted: dpjxs3
  text: 只在创建 Pod 时设置一次
order-matters/predictions.when.options.always-fresh:
  source: xe6ow0
  linted: 23ktgk
  text: 每当 Service 发生变化时
order-matters/predictions.when.options.container-start:
  source: 83svn4
  linted: rpk366
  text: 每次容器启动时
order-matters/checks.variable.title:
  source: jpsys5
  linted: f36rs9
  text: DB_SERVICE_HOST 已设置
order-matters/checks.variable.proves:
  source: yii4py
  linted: m1vxyb
  text: 当前的进程是在 Service 创建之后启动的。
order-matters/checks.same-pod.title:
  source: djnsrj
  linted: 2cx7k8
  text: Pod 没有被替换
order-matters/checks.same-pod.proves:
  source: 56k6r8
  linted: 0d502k
  text: 重启的只是容器，所以 Pod 的名称、地址和存储卷都保留了下来。
order-matters/checks.by-name.title:
  source: hsdfm1
  linted: oaxb4g
  text: 关于 DNS 的预测
order-matters/checks.by-name.proves:
  source: q9eanj
  linted: kq688m
  text: DNS 是需要地址时才查询的，所以与创建顺序无关。
order-matters/checks.when.title:
  source: rdi9as
  linted: iystd9
  text: 关于变量的预测
order-matters/checks.when.proves:
  source: j3e2dx
  linted: coioe4
  text: 进程在启动时得到环境变量，此后 Kubernetes 就无法再修改。
order-matters/messages.variable.expected:
  source: a4e9t8
  linted: e81gjg
  text: Pod client 里有 DB_SERVICE_HOST
order-matters/messages.variable.observed:
  source: ax804s
  linted: j8u3cu
  text: 这个变量没有设置
order-matters/messages.variable.next:
  source: ay93r8
  linted: ja8o8y
  text: 在 `kubectl get pod/client service/db` 的输出里对比两者的存在时长，再看看 `RESTARTS` 列。这个容器的环境变量是什么时候得到的？
order-matters/messages.same-pod.expected:
  source: 5iyqp9
  linted: 5w64qk
  text: 容器重启过
order-matters/messages.same-pod.observed:
  source: j7x7fw
  linted: olt8pf
  text: 还没有重启
order-matters/messages.same-pod.next:
  source: hyru6f
  linted: 7qmtny
  text: 容器的主进程退出后，kubelet 就会重启容器。用 `kubectl exec client -- ps` 找到这个进程。从容器内部发给 1 号进程的 SIGKILL 会被内核忽略。
order-matters/messages.same-pod/new.expected:
  source: 8hkq0t
  linted: a4zcqm
  text: 还是原来的 Pod
order-matters/messages.same-pod/new.observed:
  source: lkvvrb
  linted: 3jikuv
  text: 换了另一个 Pod，或者 Pod 不存在
order-matters/messages.same-pod/new.next:
  source: 3yczzf
  linted: cqjz09
  text: 原来的 Pod 已被删除。重新开始实验，这次只停止容器里的进程。
order-matters/messages.by-name/no.expected:
  source: shxitv
  linted: zrqlxs
  text: 能找到
order-matters/messages.by-name/no.observed:
  source: f21bqo
  linted: qt4xcb
  text: 找不到
order-matters/messages.by-name/no.next:
  source: gfe7h5
  linted: lqyk1b
  text: CoreDNS 知道当前所有的 Service。试试 `kubectl exec client -- nslookup db.default.svc.cluster.local`。
order-matters/messages.when/pod-created.expected:
  source: mvxapn
  linted: e2ojib
  text: 每次容器启动时
order-matters/messages.when/pod-created.observed:
  source: hmwd8c
  linted: khbgsi
  text: 创建 Pod 时
order-matters/messages.when/pod-created.next:
  source: 2ot29r
  linted: 5dxu4h
  text: 环境变量属于容器，而不是 Pod。重启容器，再查看它的变量。
order-matters/messages.when/always-fresh.expected:
  source: mvxapn
  linted: e2ojib
  text: 每次容器启动时
order-matters/messages.when/always-fresh.observed:
  source: 3twpyb
  linted: g9yp7n
  text: 每当 Service 发生变化时
order-matters/messages.when/always-fresh.next:
  source: gdtifz
  linted: 3c322p
  text: Service 已经存在，变量却还是没有。可以用任务里的命令确认。
order-matters/hints.0:
  source: vmhcg0
  linted: el9cos
  text: 容器的主进程退出后，kubelet 就会重启容器。
order-matters/hints.1:
  source: r3d49m
  linted: rbqzud
  text: 主进程的进程 ID 是 1，而 `kill` 可以请求进程退出。
order-matters/hints.2:
  source: r8e46q
  linted: p313xl
  text: 执行 `kubectl exec client -- kill 1`。
predict-the-variables/task:
  source: 375eff
  linted: 61sg5g
  text: |-
    # 预测 Pod 的 Service 变量

    集群里有以下 Service，定义在 `services.yaml` 中：

    - 命名空间 **shop**：`redis-master`（10.96.0.11，TCP 6379 端口）、`echo`（10.96.0.12，UDP 53 端口）和 `cache`（无头 Service）。
    - 命名空间 **ops**：`api`（10.96.0.14，TCP 80 端口）。

    现在 **shop** 里启动了一个新 Pod。预测它会得到哪些环境变量，以及 `REDIS_MASTER_PORT` 的确切值。再预测 `enableServiceLinks: false` 的效果。本实验不需要做任何修改。
predict-the-variables/predictions.names.ask:
  source: zd4w4n
  linted: 8eoscq
  text: 下面哪些变量会被设置？
predict-the-variables/predictions.port.ask:
  source: 810ztb
  linted: vhpe9z
  text: REDIS_MASTER_PORT 的确切值是什么？
predict-the-variables/predictions.links-off.ask:
  source: grqps5
  linted: 9dmr5g
  text: '另一个 Pod 设置了 enableServiceLinks: false，它会得到哪些 Service 的变量？'
predict-the-variables/predictions.links-off.options.all:
  source: 4n7ymi
  linted: o1v1an
  text: 全部都有
predict-the-variables/predictions.links-off.options.none:
  source: p1wo0i
  linted: r5ykw1
  text: 一个都没有
predict-the-variables/predictions.links-off.options.only-kubernetes:
  source: 796ux4
  linted: 5anh6w
  text: 只有 kubernetes
predict-the-variables/checks.names.title:
  source: 5sbrfd
  linted: ctfref
  text: 变量名
predict-the-variables/checks.names.proves:
  source: zhf3q6
  linted: kbu3oe
  text: Pod 会得到本命名空间里有 ClusterIP 的 Service 的变量，以及 API 服务器的变量。
predict-the-variables/checks.port.title:
  source: jtwsd7
  linted: axzxec
  text: REDIS_MASTER_PORT 的值
predict-the-variables/checks.port.proves:
  source: 3zckr8
  linted: jthm3e
  text: 这个变量的值是一个 URL，沿用了 Docker 旧版 link 功能的格式。
predict-the-variables/checks.links-off.title:
  source: 01x1ft
  linted: ilrkdm
  text: enableServiceLinks 的效果
predict-the-variables/checks.links-off.proves:
  source: 0e4waw
  linted: ha9upb
  text: API 服务器的变量总会设置，因为客户端库要依赖它们。
predict-the-variables/messages.names.expected:
  source: bgtkz0
  linted: dp2g0p
  text: '{total} 项全部答对'
predict-the-variables/messages.names.observed:
  source: tt8yod
  linted: tjf9kt
  text: 答对 {right} 项
predict-the-variables/messages.names.next:
  source: 9d5pwd
  linted: mg7x5i
  text: 检查每个 Service 的命名空间和地址，以及名称的转换方式。想核对的话，可以在 shop 里启动一个 Pod，执行 `kubectl exec POD -n shop -- env`。
predict-the-variables/messages.names/echo-tcp.expected:
  source: bgtkz0
  linted: dp2g0p
  text: '{total} 项全部答对'
predict-the-variables/messages.names/echo-tcp.observed:
  source: tt8yod
  linted: tjf9kt
  text: 答对 {right} 项
predict-the-variables/messages.names/echo-tcp.next:
  source: 7zh0s4
  linted: g1qmpy
  text: 变量名里含有 Service 端口的协议。看看 `echo` 用的是哪种协议。
predict-the-variables/messages.names/cache-host.expected:
  source: bgtkz0
  linted: dp2g0p
  text: '{total} 项全部答对'
predict-the-variables/messages.names/cache-host.observed:
  source: tt8yod
  linted: tjf9kt
  text: 答对 {right} 项
predict-the-variables/messages.names/cache-host.next:
  source: 2eascf
  linted: fui8eq
  text: '`cache` 是无头 Service，没有可以写进变量的 ClusterIP。'
predict-the-variables/messages.names/api-host.expected:
  source: bgtkz0
  linted: dp2g0p
  text: '{total} 项全部答对'
predict-the-variables/messages.names/api-host.observed:
  source: tt8yod
  linted: tjf9kt
  text: 答对 {right} 项
predict-the-variables/messages.names/api-host.next:
  source: xhbmus
  linted: ancvkd
  text: '`api` 在命名空间 ops 里，而 Pod 得到的是本命名空间里 Service 的变量。'
predict-the-variables/messages.names/dns-host.expected:
  source: bgtkz0
  linted: dp2g0p
  text: '{total} 项全部答对'
predict-the-variables/messages.names/dns-host.observed:
  source: tt8yod
  linted: tjf9kt
  text: 答对 {right} 项
predict-the-variables/messages.names/dns-host.next:
  source: 1nseqj
  linted: 7oe30r
  text: DNS 的 Service 在 kube-system 里，而 Pod 得到的是本命名空间里 Service 的变量。
predict-the-variables/messages.port.next:
  source: t7bjgw
  linted: kque10
  text: 这个值包含协议、地址和端口。在 shop 里启动一个 Pod，执行 `kubectl exec POD -n shop -- printenv REDIS_MASTER_PORT`。
predict-the-variables/messages.port/number.next:
  source: uys2sj
  linted: g8flg9
  text: 只含端口号的是 REDIS_MASTER_SERVICE_PORT。对照 DNS 一章里的 API_PORT 看看。
predict-the-variables/messages.links-off/all.expected:
  source: ygj61d
  linted: tp8gf4
  text: 只有 kubernetes
predict-the-variables/messages.links-off/all.observed:
  source: 4rpapj
  linted: 4gra4j
  text: 全部都有
predict-the-variables/messages.links-off/all.next:
  source: h08dzw
  linted: h71r34
  text: enableServiceLinks 控制的是这些变量，而不是 DNS。想一想哪个 Service 不受它控制。
predict-the-variables/messages.links-off/none.expected:
  source: ygj61d
  linted: tp8gf4
  text: 只有 kubernetes
predict-the-variables/messages.links-off/none.observed:
  source: fag798
  linted: tsead5
  text: 一个都没有
predict-the-variables/messages.links-off/none.next:
  source: 4w553c
  linted: ycqfwq
  text: 有一个 Service 不受这个字段控制。想一想，Kubernetes 的客户端库必须找到哪个服务器？
predict-the-variables/hints.0:
  source: t7xanc
  linted: z8g38k
  text: kubelet 会把 Service 的名称转成大写，并把连字符换成下划线。
predict-the-variables/hints.1:
  source: 2rl1q7
  linted: ygat7w
  text: 只算 Pod 所在命名空间里有 ClusterIP 的 Service，再加上 API 服务器的 Service。
predict-the-variables/hints.2:
  source: us0h8s
  linted: mb5r7s
  text: 选择 REDIS_MASTER_SERVICE_HOST、REDIS_MASTER_PORT_6379_TCP_ADDR、ECHO_PORT_53_UDP 和 KUBERNETES_SERVICE_HOST。变量的值是 tcp://10.96.0.11:6379。
use-names/task:
  source: p10ar4
  linted: 3nfmzm
  text: |-
    # worker 访问不了所需的 Service

    Deployment `worker` 一启动就崩溃。它依赖本命名空间里的 Service `cache` 和命名空间 `messaging` 里的 Service `queue`，并从环境变量读取三项配置：`CACHE_HOST`、`QUEUE_HOST`，以及可选的 `CACHE_PORT`（默认为 6379）。

    查看 `kubectl logs deployment/worker`，然后编辑 `worker.yaml`，点击“**提交配置**”。应用应当每 20 秒输出一行日志 `cache: ok, queue: ok`，而且**即使 Service 重建**、换了 ClusterIP，**也要照常输出**。
use-names/steps.connects, follows:
  source: 5mio8m
  linted: 390ejz
  text: |-
    `worker` 需要访问 Service `cache`（6379 端口）和 `queue`（在命名空间 `messaging` 中），两者的集群 IP 都可能变，可它一启动就崩溃。先看日志，再修改 `worker.yaml` 里的环境变量并点击“**提交配置**”。

    `kubectl logs deployment/worker`
use-names/checks.connects.title:
  source: x8mwyn
  linted: rcs0yi
  text: worker 能启动，并访问到两个 Service
use-names/checks.connects.proves:
  source: foc9pt
  linted: 3bz3q2
  text: Service 变量可能与应用的配置项冲突，而且不能跨命名空间。
use-names/checks.follows.title:
  source: x0wa6b
  linted: gm9e8s
  text: Service 换了地址，worker 仍能访问
use-names/checks.follows.proves:
  source: 7grbdp
  linted: 0thjg2
  text: 域名在用到时才查询，变量则在容器启动时就固定了。
use-names/checks.same-app.title:
  source: vycctn
  linted: p09n12
  text: 容器的命令和脚本保持不变
use-names/checks.same-app.proves:
  source: 8bn3g7
  linted: hvmssj
  text: 服务发现靠配置就能解决。
use-names/messages.follows/cache.expected:
  source: dnybvt
  linted: 1t01a2
  text: '`CACHE_HOST` 指向缓存服务'
use-names/messages.follows/cache.observed:
  source: j4jd2l
  linted: cnn06p
  text: 响应的是另一个服务器
use-names/messages.follows/cache.happened:
  source: y76lyx
  linted: wd151m
  text: '缓存已经删除，`worker` 却仍输出 `cache: ok`。'
use-names/messages.follows/cache.next:
  source: rpwwkq
  linted: js1hzw
  text: 对比 `kubectl exec deployment/worker -- printenv CACHE_HOST` 和 `kubectl get services -A` 的输出。
use-names/messages.connects/starts.expected:
  source: rmx63y
  linted: c6m3go
  text: '`worker` 发布完成'
use-names/messages.connects/starts.happened:
  source: 0ummdi
  linted: ivm79x
  text: '`worker` 的 Pod 没有就绪。'
use-names/messages.connects/starts.next:
  source: ui7sia
  linted: dpzgt0
  text: 查看 `kubectl logs deployment/worker`。报错中的值来自哪里？
use-names/messages.connects.expected:
  source: z6v5z1
  linted: 1yui4t
  text: '日志里有一行 `cache: ok, queue: ok`'
use-names/messages.connects.happened:
  source: drukwd
  linted: acgh62
  text: '`worker` 启动了，但没有报告两个连接都是 `ok`。'
use-names/messages.connects.next:
  source: 5qnhor
  linted: 2ob1r7
  text: 查看 `kubectl logs deployment/worker`，找出失败的是哪个连接，再用 `kubectl get services -A` 确认那个 Service 所在的命名空间。
use-names/messages.follows.expected:
  source: qrdxa0
  linted: iiyrnb
  text: Service 重建之后，两个连接都正常
use-names/messages.follows.happened:
  source: 7iv6rg
  linted: ge15kl
  text: Service 换了集群 IP 之后，`worker` 至少有一个连不上了。
use-names/messages.follows.next:
  source: buhqb7
  linted: 6sxrdd
  text: 执行 `kubectl exec deployment/worker -- printenv CACHE_HOST QUEUE_HOST`。Service 换了地址以后，这些值还对吗？
use-names/messages.follows/services.expected:
  source: u0d4xi
  linted: p7vyvg
  text: '`CACHE_HOST` 和 `QUEUE_HOST` 的值是 Service 的域名'
use-names/messages.follows/services.happened:
  source: zawr9f
  linted: fsolbj
  text: '`worker` 仍依赖固定的地址：{found}。'
use-names/messages.follows/services.next:
  source: s1av40
  linted: 6al3mq
  text: Pod 一旦被替换，地址就会变。改用它的 Service 的域名。
use-names/messages.same-app.expected:
  source: u85g2n
  linted: ul3fa6
  text: 命令和脚本保持原样
use-names/messages.same-app.happened:
  source: sg6pur
  linted: hd00b6
  text: '`worker` 运行的不再是原来的脚本。'
use-names/messages.same-app.next:
  source: 5vcck3
  linted: uvcnbk
  text: 把 `command` 和 `volumes` 恢复原样，只修改环境变量。
use-names/facts.port:
  source: 7nc52k
  linted: uikxnc
  text: '`CACHE_PORT` 的值是一个 URL，而 `worker` 需要的是数字。'
use-names/hints.0:
  source: zna7cd
  linted: 298jxd
  text: 清单里没有设置 `CACHE_PORT`。是哪个组件设置的？设成了什么？
use-names/hints.1:
  source: 1g4w6z
  linted: 2h9j8n
  text: '`env` 下的变量优先于同名的 Service 变量。它的值必须是字符串，所以数字要加引号。'
use-names/hints.2:
  source: hnuo4j
  linted: mxm1de
  text: 把 `CACHE_PORT` 设为 `"6379"`，`CACHE_HOST` 设为 `cache`，`QUEUE_HOST` 设为 `queue.messaging`。
use-names/simplified.0:
  source: mjwtnf
  linted: 30kmwe
  text: 缓存和队列都是 `nc -lk` 进程，除了接受连接，什么也不做。
quiz.four.stem:
  source: gmjtjh
  linted: dbrhtb
  text: 有篇博客把 Service 称为“L4 服务发现”。这里的 4 指的是什么？
quiz.four.options.four-ways:
  source: j0q3sm
  linted: bb7j3u
  text: 查找 Service 有几种方式
quiz.four.options.layer-four:
  source: xyx613
  linted: a5f2jn
  text: 网络的传输层
quiz.four.options.four-steps:
  source: 9yqe9m
  linted: euhzt3
  text: 一次 DNS 查询有几个步骤
quiz.four.explanations.four-ways:
  source: u7lwya
  linted: tohgg3
  text: 常用的方式有变量和 DNS 两种，此外还有 API。4 是网络分层的层号。
quiz.four.explanations.layer-four:
  source: rc7dld
  linted: 4hygtc
  text: 四层是传输层，TCP、UDP 和端口都属于这一层。Service 就是一个地址加一个端口。
quiz.four.explanations.four-steps:
  source: pwc5uh
  linted: v7258v
  text: 查询的步骤并不固定。4 是传输层的层号，端口就属于这一层。
quiz.empty-namespace.stem:
  source: 0hp0nu
  linted: urka55
  text: 命名空间 `default` 里有名为 `web` 的 Service。`ops` 里没有 Service，在其中启动的 Pod 会得到哪些 Service 的变量？
quiz.empty-namespace.options.more:
  source: e98o3h
  linted: rc5nkv
  text: web 和 kubernetes
quiz.empty-namespace.options.only-kubernetes:
  source: q2vmkc
  linted: mt5wvi
  text: 只有 kubernetes
quiz.empty-namespace.options.none:
  source: gui7xa
  linted: wwnjyh
  text: 一个都没有
quiz.empty-namespace.explanations.more:
  source: h9885k
  linted: jyit2o
  text: Pod 得到的是本命名空间里 Service 的变量，而 web 在另一个命名空间里。
quiz.empty-namespace.explanations.only-kubernetes:
  source: fbxunu
  linted: vloehb
  text: API 服务器的 Service 是例外：它虽然在 default 里，但所有命名空间的 Pod 都会得到它的变量。
quiz.empty-namespace.explanations.none:
  source: b3okld
  linted: 0r0tbl
  text: 无论在哪个命名空间，都会有 kubernetes 这个 Service 的变量，这样客户端库才能找到 API 服务器。
quiz.port-variable.stem:
  source: rn6rvf
  linted: iy38jo
  text: Service `redis` 的端口是 6379。在同一命名空间新建的 Pod 里，`printenv REDIS_PORT` 会输出什么？
quiz.port-variable.options.nothing:
  source: lkkpfm
  linted: lu8uga
  text: 没有输出，因为没有这个变量
quiz.port-variable.explanations.number:
  source: r09nt2
  linted: n8aka1
  text: 只含端口号的是 REDIS_SERVICE_PORT。REDIS_PORT 沿用了 Docker 旧版 link 功能的 URL 格式。
quiz.port-variable.explanations.nothing:
  source: ofea9p
  linted: 45zbyo
  text: 两个变量都存在：REDIS_SERVICE_PORT 的值是端口号，REDIS_PORT 的值是 URL。
quiz.port-variable.explanations.url:
  source: rsfk99
  linted: gq4kt5
  text: 这种格式来自 Docker 旧版的 link 功能。应用如果以为 REDIS_PORT 是数字，就可能因此崩溃。
quiz.udp-service.stem:
  source: yovug9
  linted: yjttvs
  text: Service `echo` 只有 UDP 53 端口。同一命名空间里新建的 Pod 会得到哪个变量？
quiz.udp-service.options.no-variables:
  source: h56c13
  linted: 2u0da9
  text: 都不会得到，因为变量需要 TCP
quiz.udp-service.explanations.udp:
  source: ddius4
  linted: floxj4
  text: 变量名里含有 Service 的端口号和协议。读取变量本身用不到任何协议。
quiz.udp-service.explanations.tcp:
  source: db1j33
  linted: g2zbxe
  text: 变量名里的协议来自 Service 的端口，这里是 UDP。
quiz.udp-service.explanations.no-variables:
  source: 5adg2t
  linted: izh3l2
  text: 变量只是普通的字符串，所以 kubelet 同样会为 UDP 的 Service 设置变量。
quiz.late-service.stem:
  source: ee5nzg
  linted: 3qggzf
  text: Pod 运行期间，你在它的命名空间里创建了 Service `web`。10 分钟后，在这个 Pod 里执行 `printenv WEB_SERVICE_HOST` 会输出什么？
quiz.late-service.options.there:
  source: ba0q7g
  linted: 65ymmu
  text: Service 的地址
quiz.late-service.options.missing:
  source: tmu3r4
  linted: npua4o
  text: 没有输出，命令执行失败
quiz.late-service.options.empty:
  source: ikcbok
  linted: nogxy5
  text: Service 有 Pod 之前，输出空行
quiz.late-service.explanations.there:
  source: 6gjjzm
  linted: ff4zo0
  text: 进程会一直使用启动时的环境变量，kubelet 无法事后添加。
quiz.late-service.explanations.missing:
  source: 8vyzdk
  linted: 5spcax
  text: kubelet 是在容器启动时设置变量的，那时这个 Service 还不存在。
quiz.late-service.explanations.empty:
  source: uih7vo
  linted: 8f2d7i
  text: 这个变量根本没有设置。Service 有没有 Pod，与它的变量无关。
quiz.after-restart.stem:
  source: z2j4ux
  linted: gze1qw
  text: 某个 Pod 比同一命名空间里的 Service `web` 更早创建。它的容器崩溃后重启了，现在有 `WEB_SERVICE_HOST` 吗？
quiz.after-restart.options.missing:
  source: h9726f
  linted: eubqwe
  text: 没有，因为 Pod 创建得太早
quiz.after-restart.options.only-for-new:
  source: iidalq
  linted: 2fhams
  text: 没有，必须换一个新 Pod
quiz.after-restart.options.there:
  source: v6c2e1
  linted: d2pcbq
  text: 有，容器一启动就有
quiz.after-restart.explanations.missing:
  source: wof3e1
  linted: xz1fqg
  text: Pod 何时创建并不重要，因为每次启动容器时，kubelet 都会设置变量。
quiz.after-restart.explanations.only-for-new:
  source: f3nb4k
  linted: 6qslc6
  text: 新 Pod 也能得到这个变量，但重启容器就够了。
quiz.after-restart.explanations.there:
  source: 44ow4j
  linted: drkuei
  text: 每次启动容器时，kubelet 都会根据当时存在的 Service 生成环境变量。
quiz.links-off.stem:
  source: 1s8iay
  linted: mx508j
  text: '某个 Pod 设置了 `enableServiceLinks: false`，其中的应用请求 `http://web`，这是同一命名空间里的 Service。结果会怎样？'
quiz.links-off.options.found:
  source: vu6dom
  linted: yjx4fs
  text: 收到 web 的响应
quiz.links-off.options.missing:
  source: y0jakp
  linted: eqgggc
  text: 查不到这个域名
quiz.links-off.options.by-address:
  source: 9omv72
  linted: y8obw4
  text: 请求失败，但改用地址能通
quiz.links-off.explanations.found:
  source: dq5pfj
  linted: 3ubdlg
  text: 这个字段关闭的是 Service 环境变量。DNS 是另一套机制，仍然可用。
quiz.links-off.explanations.missing:
  source: 4b9lk0
  linted: adcujw
  text: 这个字段只影响环境变量，所以 CoreDNS 仍会解析这个域名。
quiz.links-off.explanations.by-address:
  source: oo5ruw
  linted: ev3avc
  text: 域名和地址都能用，因为这个字段去掉的只是变量。
quiz.without-names.stem:
  source: hdr28z
  linted: t7pkor
  text: 集群的 DNS 服务器卡死了。你用 `curl` 访问 Service `web`，先用域名，再用 ClusterIP。哪种能通？
quiz.without-names.options.neither:
  source: kzwgww
  linted: 2koz1a
  text: 域名和地址都不通
quiz.without-names.options.by-address:
  source: gw0ji6
  linted: 2ktsvz
  text: 地址能通，域名不通
quiz.without-names.options.both:
  source: 9pfdde
  linted: yv2i32
  text: 都能通，因为域名有缓存
quiz.without-names.explanations.neither:
  source: 6ljnsp
  linted: 5lvh48
  text: ClusterIP 由每个节点内核里的规则实现，这些规则不依赖 DNS。
quiz.without-names.explanations.by-address:
  source: 2td6mc
  linted: bsn16s
  text: 域名需要 DNS 的响应，而内核里针对 ClusterIP 的规则还在。
quiz.without-names.explanations.both:
  source: 9igpzq
  linted: cqntkz
  text: 新启动的 curl 进程没有 DNS 缓存，所以会发出查询，却收不到响应。
quiz.other-namespace.stem:
  source: lh7jie
  linted: op84qp
  text: Service `web` 在命名空间 `default` 里。`ops` 里的 Pod 用哪个域名能访问它？
quiz.other-namespace.options.neither:
  source: 8lpj66
  linted: yj24aq
  text: 都不行，必须用地址
quiz.other-namespace.explanations.web:
  source: mjldzp
  linted: 5auh5c
  text: 在 ops 里，短域名会补全为 web.ops.svc.cluster.local，而这个域名不存在。
quiz.other-namespace.explanations.neither:
  source: 431ojt
  linted: i4o6em
  text: 只要域名里带上 Service 的命名空间，DNS 就能跨命名空间使用。
quiz.other-namespace.explanations.web-default:
  source: xpintn
  linted: dbnv4b
  text: 带有命名空间的域名，在集群的任何地方都指向同一个 Service。
quiz.who-answers.stem:
  source: fvp9s9
  linted: msf6wq
  text: Pod 把 DNS 查询发给 Service `kube-dns`。在如今的集群里，响应的是哪个服务器？
quiz.who-answers.explanations.kubedns:
  source: ol2tbb
  linted: v63qua
  text: 那是 1.13 之前的默认服务器。如今只有 Service 出于兼容性考虑沿用了它的名字。
quiz.who-answers.explanations.coredns:
  source: 68lwkw
  linted: 52btul
  text: 从 1.13 起，默认的就是 CoreDNS，它前面的 Service 沿用了前任的名字。
quiz.who-answers.explanations.etcd:
  source: n22tlk
  linted: 01ipb0
  text: etcd 存储 API 服务器的数据，不提供 DNS 服务。DNS 服务器通过 API 监听 Service。
quiz.open-connection.stem:
  source: fiw26l
  linted: mrpymv
  text: 客户端通过一条已建立的连接，每秒向 Service `web` 发送一个请求。你删除了这个 Service，接下来的请求会怎样？
quiz.open-connection.options.goes-on:
  source: wfzvs0
  linted: gosrsk
  text: 照常收到响应
quiz.open-connection.options.breaks:
  source: fw2uzm
  linted: 38w4es
  text: 失败，因为地址已经不存在
quiz.open-connection.options.other-pod:
  source: fk8z89
  linted: 3y4gxl
  text: 等待新的 Service
quiz.open-connection.explanations.goes-on:
  source: u2b0xw
  linted: r8u95u
  text: 内核记得这条连接通往哪个 Pod，只有新连接才会用到 Service 的规则。
quiz.open-connection.explanations.breaks:
  source: eo6xw5
  linted: r1v1k2
  text: 新连接会失败，但这条连接早已由内核分配给了某个 Pod。
quiz.open-connection.explanations.other-pod:
  source: 1hi1mf
  linted: dcgony
  text: 这条连接已经分配给某个 Pod，而这个 Pod 仍在运行，所以不需要等待。
quiz.time-to-live.stem:
  source: o7mckz
  linted: fhkpnz
  text: 在本书的集群里，某个客户端会把每条 DNS 记录缓存到 TTL 结束。一个 Service 重建后换了新地址，这个客户端最多还会使用旧地址多少秒？
quiz.time-to-live.explanations.right:
  source: ehgre4
  linted: 485up9
  text: 这里 Service 记录的 TTL 是 30 秒。到期后，客户端会重新查询，得到新地址。
quiz.time-to-live.explanations.wrong:
  source: kd7t4b
  linted: 91ql9h
  text: 用 dig 查询一个 Service，域名后面的数字就是 TTL，单位是秒。
quiz.time-to-live.explanations.service-discovery/names-never-age:
  source: k6lvrb
  linted: 6v5125
  text: 客户端缓存了记录之后，要等记录的 TTL 到期才能看到变化。
quiz.cut-off.stem:
  source: uco3nz
  linted: sb16mg
  text: 某个无头 Service 有 40 个 Pod，512 字节的响应装不下。用 `dig +noedns` 查询它的域名，会显示什么？
quiz.cut-off.options.cut-off:
  source: y7r662
  linted: 15wfr7
  text: 一个数据包装得下的那些地址
quiz.cut-off.options.in-parts:
  source: 5pl16j
  linted: 1ziex4
  text: 40 个地址，来自两个 UDP 数据包
quiz.cut-off.options.again-by-tcp:
  source: mp1pax
  linted: hj01vj
  text: 40 个地址，来自 TCP 重试
quiz.cut-off.explanations.cut-off:
  source: rc2ddv
  linted: xdb4mg
  text: 服务器会把那个响应标记为已截断，所以 dig 会通过 TCP 重新查询。
quiz.cut-off.explanations.in-parts:
  source: 59n88w
  linted: 1g19c8
  text: DNS 不会把一个响应拆成多条 UDP 消息，而是设置 TC 标志位，由客户端重试。
quiz.cut-off.explanations.again-by-tcp:
  source: em6kry
  linted: 9zxqkj
  text: UDP 响应被截断，所以 dig 改用 TCP 重试。正因如此，53 端口必须对两种协议都开放。
quiz.layers.stem:
  source: 1r6cx0
  linted: sr7267
  text: 应用找到一个 Service 并使用它。给每个步骤选出对应的网络层次。
quiz.layers.options.read-variable:
  source: pmyjvb
  linted: hvw3bv
  text: 读取 WEB_SERVICE_HOST
quiz.layers.options.ask-dns:
  source: gozogt
  linted: 266a10
  text: 发送针对 web 的 DNS 查询
quiz.layers.options.connect:
  source: m1p947
  linted: 54i06z
  text: 连接 Service 的端口
quiz.layers.options.request:
  source: olsrp2
  linted: 7iax89
  text: 发送 HTTP 请求
quiz.layers.options.no-network:
  source: m45o9e
  linted: psxxhv
  text: 不涉及网络
quiz.layers.options.transport:
  source: 8jtsi6
  linted: ovrpjw
  text: 传输层（4）
quiz.layers.options.application:
  source: jiicho
  linted: vusrws
  text: 应用层（7）
quiz.layers.explanations.right:
  source: j6m03u
  linted: 2j4z5i
  text: 连接和端口属于四层。DNS 和 HTTP 是承载在四层之上的应用层协议。
quiz.layers.explanations.wrong:
  source: haoxfp
  linted: h160t7
  text: 四层负责在端口之间传输数据，数据的含义则属于应用层。
quiz.layers.explanations.service-discovery/variables-need-tcp:
  source: 368tgv
  linted: o8jsua
  text: 变量就在进程自己的内存里，读取它不会产生任何网络通信。
misconceptions.every-service-appears.belief:
  source: ru5zvc
  linted: 50gobk
  text: Pod 会得到集群里所有 Service 的变量。
misconceptions.every-service-appears.truth:
  source: we05l2
  linted: vgx8x1
  text: Pod 得到的是本命名空间里有 ClusterIP 的 Service 的变量，以及 API 服务器的变量。
misconceptions.variables-need-tcp.belief:
  source: f81jas
  linted: 1wo6c9
  text: 通过环境变量做服务发现要用到 TCP。
misconceptions.variables-need-tcp.truth:
  source: 2lh7zb
  linted: c66m7o
  text: 读取变量不使用网络。变量名里的 TCP 或 UDP 描述的是 Service 的端口。
misconceptions.port-is-a-number.belief:
  source: zuqhy8
  linted: kkpx79
  text: NAME_PORT 的值是端口号。
misconceptions.port-is-a-number.truth:
  source: j7kblz
  linted: qvwa1p
  text: 它的值是 tcp://10.96.0.11:6379 这样的 URL，端口号在 NAME_SERVICE_PORT 里。
misconceptions.links-off-hides-all.belief:
  source: u4tq1s
  linted: 5t1xdb
  text: 'enableServiceLinks: false 会去掉所有 Service 变量。'
misconceptions.links-off-hides-all.truth:
  source: cxsd0l
  linted: i5zw0e
  text: kubernetes 这个 Service 的变量会保留，这样客户端库才能找到 API 服务器。
misconceptions.links-off-stops-names.belief:
  source: scetfa
  linted: hx6iip
  text: 'enableServiceLinks: false 会关闭 DNS。'
misconceptions.links-off-stops-names.truth:
  source: kxwf4b
  linted: 4odf7s
  text: 它只影响环境变量。
misconceptions.variables-follow.belief:
  source: qqx481
  linted: 4gwxck
  text: Service 变化时，运行中容器的变量会随之更新。
misconceptions.variables-follow.truth:
  source: fejr3i
  linted: y317pd
  text: 进程会一直使用启动时的环境变量。
misconceptions.needs-a-new-pod.belief:
  source: toob8b
  linted: slkvly
  text: 只有新建的 Pod 才能得到新 Service 的变量。
misconceptions.needs-a-new-pod.truth:
  source: ixqiar
  linted: eyakjd
  text: 每次启动容器时，kubelet 都会设置变量，所以在同一个 Pod 里重启就够了。
misconceptions.order-matters-for-names.belief:
  source: ulr763
  linted: j0ahls
  text: Pod 只能找到比自己更早创建的 Service。
misconceptions.order-matters-for-names.truth:
  source: afr6a3
  linted: w2e6mu
  text: 受这个限制的是变量。DNS 返回的是查询那一刻存在的 Service。
misconceptions.short-name-everywhere.belief:
  source: jdt5vd
  linted: blnhqj
  text: Service 的短域名在整个集群里都能用。
misconceptions.short-name-everywhere.truth:
  source: zesr6k
  linted: i9uqmo
  text: 短域名在 Service 所在的命名空间里能用。从其他命名空间访问，要用 NAME.NAMESPACE。
misconceptions.service-needs-names.belief:
  source: 2yfg8c
  linted: 0dhpfu
  text: DNS 一出故障，Service 就不能用了。
misconceptions.service-needs-names.truth:
  source: 6ljnsp
  linted: 5lvh48
  text: ClusterIP 由每个节点内核里的规则实现，这些规则不依赖 DNS。
misconceptions.connections-need-the-service.belief:
  source: qkh9ej
  linted: n6ctis
  text: 删除 Service 会断开它已经建立的连接。
misconceptions.connections-need-the-service.truth:
  source: an49kn
  linted: aajx0h
  text: 内核记得每条已建立的 TCP 连接通往哪里，只有新连接才会用到 Service 的规则。
misconceptions.address-returns.belief:
  source: 7iruhq
  linted: 2zijw7
  text: Service 重建后会拿回原来的地址。
misconceptions.address-returns.truth:
  source: 4jo7hm
  linted: z65un4
  text: 它会分到任意一个空闲地址，除非清单里设置了 clusterIP。
misconceptions.address-can-change.belief:
  source: 3q7faz
  linted: 8upmj0
  text: Service 的 ClusterIP 可以修改。
misconceptions.address-can-change.truth:
  source: u5b2jc
  linted: jry7n2
  text: 这个字段不可变。要换地址，就得重建 Service。
misconceptions.names-never-age.belief:
  source: 1lmmut
  linted: 94ftxf
  text: 缓存的 DNS 记录总是最新的。
misconceptions.names-never-age.truth:
  source: ukzvwd
  linted: luw5w1
  text: TTL 到期之前，记录都可能是过时的。在 kubeadm 集群里，Service 记录的 TTL 是 30 秒。
misconceptions.kubedns-answers.belief:
  source: mmks62
  linted: f04yvh
  text: 集群的 DNS 服务器是 kube-dns。
misconceptions.kubedns-answers.truth:
  source: 9b6quv
  linted: 89tdqw
  text: 从 1.13 起，默认的就是 CoreDNS，只是它的 Service 仍然叫 kube-dns。
misconceptions.dns-is-udp.belief:
  source: nq1kc4
  linted: 4z0tee
  text: DNS 只使用 UDP。
misconceptions.dns-is-udp.truth:
  source: mefn2w
  linted: cz6925
  text: 客户端首先使用 UDP，响应过大时改用 TCP。
misconceptions.tcp-at-once.belief:
  source: eiyk11
  linted: e05zpw
  text: DNS 客户端会先建立连接。
misconceptions.tcp-at-once.truth:
  source: bsco1y
  linted: 2hwroe
  text: 客户端通常先发送 UDP 查询，只有响应被截断时才建立 TCP 连接。
misconceptions.rest-follows.belief:
  source: vi29ph
  linted: rf3eqm
  text: 响应被截断后，服务器会接着发送剩余的部分。
misconceptions.rest-follows.truth:
  source: k0iyk2
  linted: qcbshu
  text: 服务器不保存状态，由客户端通过 TCP 把整个查询重发一遍。
misconceptions.header-is-free.belief:
  source: s1h2ms
  linted: y3mhdn
  text: 响应的 512 字节全都可以用来存放地址。
misconceptions.header-is-free.truth:
  source: 226jy3
  linted: u6och3
  text: 头部和问题部分也要计入这个上限。
