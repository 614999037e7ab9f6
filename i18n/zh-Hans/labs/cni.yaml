after-the-crash/task:
  source: y26fb7
  linted: cbc0no
  text: |-
    # 宕机之后

    `worker-1` 宕机恢复后，上面的 Pod 无法访问，`web-4` 也一直停在 `ContainerCreating`。**找出并修复这两处故障**，让四个 Pod 都在该节点上运行并应答 `api`。不要影响运行中的 Pod，并且只为 Pod 的地址添加路由。
after-the-crash/level.cue:
  source: 27bopo
  linted: tm26us
  text: 按回车，看看有什么变化。
after-the-crash/level.learned:
  source: sbeirk
  linted: j6m5ti
  text: '**先看现象**。`NotReady`：用 describe 查看节点。`ContainerCreating`：查看 Pod 的事件。已运行却访问不通：检查路由。'
after-the-crash/steps.replies:
  source: 3zgzs4
  linted: svhn83
  text: '`worker-1` 宕机后已恢复，`api` 却访问不到上面新建的 Pod。**查明原因，重新打通两个节点**。'
after-the-crash/steps.starts:
  source: yfw1rg
  linted: 82q5c2
  text: '`web-4` 一直停在 `ContainerCreating`。**查明原因，让它启动**，不要影响运行中的 Pod。'
after-the-crash/checks.replies.title:
  source: neukif
  linted: 6o0iie
  text: 运行中的三个 Pod 和以后的新 Pod 都能应答 api
after-the-crash/checks.replies.proves:
  source: seau47
  linted: uhw62r
  text: 节点地址变了，路由也得跟着变。
after-the-crash/checks.starts.title:
  source: dnksnn
  linted: kzune3
  text: web-4 分到不冲突的地址
after-the-crash/checks.starts.proves:
  source: fnepl7
  linted: sf95ny
  text: 沙箱已不存在，对应的文件才可以删除。
after-the-crash/facts.moved:
  source: j4krjl
  linted: us6it3
  text: '`worker-1` 已是 `Ready`，现在的地址是 `192.168.64.7`。'
after-the-crash/facts.event:
  source: 46sne6
  linted: u1zwpe
  text: ADD 失败：只有三个 Pod 在运行，IPAM 却已没有可用地址。
after-the-crash/facts.files:
  source: rzp04n
  linted: x890b9
  text: 四个地址都已占用，每个文件里记着占用它的沙箱 ID。
after-the-crash/facts.sandboxes:
  source: 1iei8q
  linted: eg4fzb
  text: containerd 只有三个沙箱。
after-the-crash/messages.refused-route.expected:
  source: 8bpjbs
  linted: kkxy7l
  text: ping 收到应答
after-the-crash/messages.refused-route.observed:
  source: nye0kp
  linted: js5dgl
  text: 没有应答
after-the-crash/messages.refused-route.happened:
  source: g1i7eq
  linted: bispwz
  text: 路由添加失败，因为 `via` 后面必须是节点之间那条链路上的地址。
after-the-crash/messages.refused-route.next:
  source: x9h4tp
  linted: kc9yk8
  text: 路由要配在发包的节点上。ping 是从哪个节点发出的？
after-the-crash/messages.own-pods.expected:
  source: 8bpjbs
  linted: kkxy7l
  text: ping 收到应答
after-the-crash/messages.own-pods.observed:
  source: nye0kp
  linted: js5dgl
  text: 没有应答
after-the-crash/messages.own-pods.happened:
  source: 2q02p0
  linted: l1a1ud
  text: 这条路由把发给本节点 Pod 的包送到了别处。
after-the-crash/messages.own-pods.next:
  source: vkb23a
  linted: w9sxn8
  text: 撤销这一步。每个节点需要的是通往对端 Pod CIDR 的路由。
after-the-crash/messages.old-address.expected:
  source: 8bpjbs
  linted: kkxy7l
  text: ping 收到应答
after-the-crash/messages.old-address.observed:
  source: nye0kp
  linted: js5dgl
  text: 没有应答
after-the-crash/messages.old-address.happened:
  source: ijztj9
  linted: xv0aq5
  text: ping 离开了 `worker-2`，但没有节点接收。
after-the-crash/messages.old-address.next:
  source: h54wru
  linted: kig3k1
  text: '`worker-2` 把 ping 包发到了哪里？'
after-the-crash/messages.replies.expected:
  source: 8bpjbs
  linted: kkxy7l
  text: ping 收到应答
after-the-crash/messages.replies.observed:
  source: nye0kp
  linted: js5dgl
  text: 没有应答
after-the-crash/messages.replies.happened:
  source: vl104u
  linted: ipch6p
  text: 收不到应答：{found}。
after-the-crash/messages.replies.next:
  source: h68i8e
  linted: tjtm6s
  text: 每个节点都需要一条路由，覆盖对端的整个 Pod CIDR，下一跳是对端节点的地址。
after-the-crash/messages.deleted.expected:
  source: 8bpjbs
  linted: kkxy7l
  text: ping 收到应答
after-the-crash/messages.deleted.observed:
  source: nye0kp
  linted: js5dgl
  text: 没有应答
after-the-crash/messages.deleted.happened:
  source: 6pw4dj
  linted: j6zohw
  text: 三个运行中的 Pod 被删了一个，它无法再应答。
after-the-crash/messages.deleted.next:
  source: f8hfgh
  linted: vn3zsc
  text: 撤销这一步，让它们继续运行。
after-the-crash/messages.starts.expected:
  source: klk98p
  linted: mbtmza
  text: web-4 在运行
after-the-crash/messages.starts.observed:
  source: upwd7a
  linted: z411dq
  text: 它没有运行
after-the-crash/messages.starts.happened:
  source: g0jur7
  linted: 26skjy
  text: '`web-4` 有地址了，但处于 `{found}` 状态。'
after-the-crash/messages.starts.next:
  source: z9opk6
  linted: dxmgxj
  text: kubelet 报告了什么？
after-the-crash/messages.gone.expected:
  source: klk98p
  linted: mbtmza
  text: web-4 在运行
after-the-crash/messages.gone.observed:
  source: 8e0c3v
  linted: x1wix8
  text: 它被删除了
after-the-crash/messages.gone.happened:
  source: 6x7qts
  linted: ewxpjv
  text: '`web-4` 不见了，但任务要求它运行起来。'
after-the-crash/messages.gone.next:
  source: dkb8fa
  linted: 4yj27l
  text: 撤销这一步，或者重新创建这个 Pod。
after-the-crash/messages.no-address.expected:
  source: klk98p
  linted: mbtmza
  text: web-4 在运行
after-the-crash/messages.no-address.observed:
  source: upwd7a
  linted: z411dq
  text: 它没有运行
after-the-crash/messages.no-address.happened:
  source: mlza1t
  linted: vr2irr
  text: '`web-4` 没有地址，所以容器无法启动。'
after-the-crash/messages.no-address.next:
  source: z9opk6
  linted: dxmgxj
  text: kubelet 报告了什么？
after-the-crash/messages.reserved.expected:
  source: e8ka5y
  linted: 6px8jm
  text: 每个运行中的 Pod 都有文件
after-the-crash/messages.reserved.observed:
  source: 7aob8w
  linted: mqvew3
  text: 少了一个
after-the-crash/messages.reserved.happened:
  source: qahzl1
  linted: flema9
  text: 你释放的地址所属的沙箱还在，所以 IPAM 会重复分配这个地址。
after-the-crash/messages.reserved.next:
  source: 0gjso3
  linted: 1f4ynh
  text: 撤销这一步。哪个文件里的沙箱不在 `crictl pods` 的列表中？
after-the-crash/messages.moved.expected:
  source: ncjvz3
  linted: jo0z90
  text: web-4 在 worker-1 上
after-the-crash/messages.moved.observed:
  source: 86hh9k
  linted: tpnx8z
  text: 它在另一个节点上
after-the-crash/messages.moved.happened:
  source: 6hza7f
  linted: pgl9kf
  text: '`web-4` 运行起来了，但不在 `worker-1` 上，而在另一个节点上。'
after-the-crash/messages.moved.next:
  source: 0gjso3
  linted: 1f4ynh
  text: 撤销这一步。哪个文件里的沙箱不在 `crictl pods` 的列表中？
after-the-crash/messages.leaked.expected:
  source: zddkd9
  linted: 4xzlly
  text: 只有现存的沙箱才有记录文件
after-the-crash/messages.leaked.observed:
  source: jn1nbm
  linted: v7864g
  text: 有地址泄漏
after-the-crash/messages.leaked.happened:
  source: fpjjol
  linted: b0q007
  text: '`web-4` 在运行，但仍有一个地址留给了已不存在的沙箱。'
after-the-crash/messages.leaked.next:
  source: injhsi
  linted: ebf6mm
  text: 哪个文件的沙箱在 `crictl pods` 中查不到？
after-the-crash/messages.silent.expected:
  source: 8bpjbs
  linted: kkxy7l
  text: ping 收到应答
after-the-crash/messages.silent.observed:
  source: nye0kp
  linted: js5dgl
  text: 没有应答
after-the-crash/messages.silent.happened:
  source: 278gdt
  linted: mavsbt
  text: 其他 Pod 都会响应 `api`，唯独 `web-4` 没有响应。
after-the-crash/messages.silent.next:
  source: 142nor
  linted: f3dhwn
  text: 对于它的地址，`worker-2` 选的是哪条路由？
after-the-crash/messages.too-narrow.expected:
  source: 7z5bks
  linted: 4m63q0
  text: 覆盖整个 Pod CIDR 的路由
after-the-crash/messages.too-narrow.observed:
  source: vxnvtx
  linted: 5ien52
  text: 路由只覆盖了一部分
after-the-crash/messages.too-narrow.happened:
  source: biqyrn
  linted: 4joqew
  text: 你的路由只覆盖了该节点 Pod CIDR 的一部分。
after-the-crash/messages.too-narrow.next:
  source: tqzlbf
  linted: tlirvz
  text: 下一个 Pod 可能分到其中任何一个地址。
after-the-crash/messages.too-wide.expected:
  source: 5v74fo
  linted: svcuzn
  text: 只针对 Pod CIDR 的路由
after-the-crash/messages.too-wide.observed:
  source: 1g1q4f
  linted: z9i7jd
  text: 路由还覆盖了其他地址
after-the-crash/messages.too-wide.happened:
  source: j90thz
  linted: bprorw
  text: 有些数据包不是发给 Pod 的，本该交给路由器，现在却也走了你添加的路由。
after-the-crash/messages.too-wide.next:
  source: e8v3nk
  linted: 8e365r
  text: 撤销这一步，只为 Pod CIDR 添加路由。
after-the-crash/messages.refused.expected:
  source: 8bpjbs
  linted: kkxy7l
  text: ping 收到应答
after-the-crash/messages.refused.observed:
  source: vry16x
  linted: 3vp8sm
  text: 命令被拒绝了
after-the-crash/messages.refused.happened:
  source: ff15y6
  linted: u358ha
  text: 这条命令被拒绝了，所以没有改变任何配置。
after-the-crash/messages.refused.next:
  source: a412tw
  linted: whubra
  text: 看看它的报错。如果是 `File exists`，说明这样的路由已经存在，只有 `ip route replace` 才能修改它。
after-the-crash/hints.0:
  source: m38c0v
  linted: offrq7
  text: '`worker-2` 上通往 `10.244.0.0/24` 的路由，仍指向 `worker-1` 的旧地址。'
after-the-crash/hints.1:
  source: q0qttv
  linted: 38bk6m
  text: '`/var/lib/cni/networks/pods` 里的每个文件都记着一个沙箱 ID。哪个 ID 不在 `crictl pods` 的列表中，就删除哪个文件。'
after-the-crash/simplified.0:
  source: pivvg8
  linted: 9wb78k
  text: kubectl 显示的状态可能滞后于容器运行时，所以改动节点之前，先用 `crictl` 核对。
after-the-crash/simplified.1:
  source: j7ryfl
  linted: h2mfc6
  text: 这些节点的网络是手动配置的。如果装有网络插件，有些故障它会自行修复。
be-the-runtime/task:
  source: 499ixa
  linted: 5afwcl
  text: |-
    # 扮演容器运行时，手动调用插件

    `worker-1` 上的 `/root/apps.json` 描述了一个只能容纳两个容器的网络。`bridge` 插件已经把网络命名空间 `db` 和 `job` 接入了这个网络，网卡名都是 `eth0`。

    job 已经运行结束，网络命名空间 `api` 要用它腾出的地址。现在由你扮演容器运行时，手动调用插件：

    1. **断开 `job`**，并清理干净。这需要用到它的容器 ID。
    2. **接入 `api`**，容器 ID 用 **e52a**，网卡名用 `eth0`。

    先输入 `ssh worker-1`。完成标准：`api` 拿到 job 原来的地址，并且能 ping 通 `db`。
be-the-runtime/steps.removed:
  source: 4ugjwq
  linted: qloee6
  text: |-
    `job` 已经结束，却还占着 `worker-1` 上 `/root/apps.json` 仅有的两个地址之一。你来充当运行时：调用 `/opt/cni/bin/bridge`，断开这个网络命名空间并释放地址。

    `ssh worker-1 ip -n job addr`
be-the-runtime/steps.added:
  source: 5jm5f2
  linted: 0w88ze
  text: 用同一个文件调用插件，接入网络命名空间 `api`，容器 ID 为 `e52a`，接口为 `eth0`。它应当拿到 job 原来的地址，并能访问 `db`。
be-the-runtime/checks.removed.title:
  source: va1a9r
  linted: 8v9lr7
  text: job 没有任何残留
be-the-runtime/checks.removed.proves:
  source: u7xcnu
  linted: drkfio
  text: DEL 会撤销 ADD 为同一个容器 ID 所做的一切。
be-the-runtime/checks.added.title:
  source: va8g8j
  linted: kob0rc
  text: 插件已把 api 接入网络
be-the-runtime/checks.added.proves:
  source: ytny49
  linted: sgkijv
  text: 一次 ADD 就能创建网卡、分配地址并添加规则。
be-the-runtime/checks.kept.title:
  source: 5ekwly
  linted: zn315w
  text: db 的网络不受影响
be-the-runtime/checks.kept.proves:
  source: dd6elx
  linted: 6qhzll
  text: 每次调用只影响它指定的那个容器。
be-the-runtime/messages.removed/interface.expected:
  source: 0ue0uv
  linted: tpsqeo
  text: job 的 veth pair 已删除
be-the-runtime/messages.removed/interface.observed:
  source: gyd2gh
  linted: qazdjw
  text: job 中仍有：{found}
be-the-runtime/messages.removed/interface.happened:
  source: adxfpv
  linted: e2tdho
  text: '`job` 里还有接口：{found}。'
be-the-runtime/messages.removed/interface.next:
  source: xvs0pb
  linted: 7l8kf6
  text: 用 `CNI_COMMAND=DEL` 和该网络命名空间的路径调用插件。
be-the-runtime/messages.removed.expected:
  source: r8ujxb
  linted: lwkmj2
  text: 分配记录和规则中都不再有 job 的容器 ID
be-the-runtime/messages.removed.happened:
  source: prq9y1
  linted: mbjpq8
  text: 仍有分配记录或 NAT 规则带着 job 的容器 ID `b94f`。
be-the-runtime/messages.removed.next:
  source: wxq6an
  linted: tzfwrp
  text: 即使什么都没匹配到，DEL 也会成功，所以要用这个 ID 调用。
be-the-runtime/messages.added/address.expected:
  source: tnuey6
  linted: nw10oa
  text: job 原来的地址
be-the-runtime/messages.added/address.happened:
  source: tzyjns
  linted: lyuvcy
  text: '`api` 的 `eth0` 没有拿到 job 原来的地址。'
be-the-runtime/messages.added/address.next:
  source: q90y9i
  linted: buo947
  text: 等该地址释放后再调用 ADD。如果失败的 ADD 留下了 `eth0`，先用 DEL 删掉它。
be-the-runtime/messages.added/reserved.expected:
  source: 90c532
  linted: uko6ly
  text: e52a 有分配记录和地址伪装规则
be-the-runtime/messages.added/reserved.happened:
  source: prifph
  linted: uy8i6j
  text: '`api` 的地址没有记在 `e52a` 和 `eth0` 名下。'
be-the-runtime/messages.added/reserved.next:
  source: hnmi41
  linted: 5kb6gn
  text: 让插件来配置这个网络命名空间。用 `CNI_CONTAINERID=e52a`、`CNI_IFNAME=eth0` 和未经修改的文件调用 ADD。
be-the-runtime/messages.added/rules.expected:
  source: c5mexm
  linted: 38vb7o
  text: ADD 为 e52a 创建的三条 NAT 规则
be-the-runtime/messages.added/rules.observed:
  source: y5qxge
  linted: 4hj6d6
  text: 带有该 ID 的规则有 {found} 条
be-the-runtime/messages.added/rules.happened:
  source: pcuf5n
  linted: mqxm2z
  text: '`e52a` 的 NAT 规则不是 ADD 会创建的那三条。'
be-the-runtime/messages.added/rules.next:
  source: akc1in
  linted: wt1s9r
  text: 撤销那条命令或重新开始，只通过调用插件来修改。
be-the-runtime/messages.added.expected:
  source: n6d97c
  linted: 9t6zjd
  text: api 能通过网桥访问 db
be-the-runtime/messages.added.happened:
  source: 4zu20p
  linted: 460coq
  text: '`api` 无法通过网桥直接 ping 通 `db`。'
be-the-runtime/messages.added.next:
  source: akc1in
  linted: wt1s9r
  text: 撤销那条命令或重新开始，只通过调用插件来修改。
be-the-runtime/messages.kept.expected:
  source: grl5zw
  linted: h5a0we
  text: db 的地址、分配记录和规则都还在
be-the-runtime/messages.kept.happened:
  source: c1k6hj
  linted: sxh0me
  text: '`db` 的地址或分配记录丢了。'
be-the-runtime/messages.kept.next:
  source: 3fosht
  linted: ge81ip
  text: 撤销那条命令或重新开始，按地址弄清每个记录文件属于哪个网络命名空间。
be-the-runtime/messages.kept/rules.expected:
  source: l0fzov
  linted: 2sav40
  text: db（容器 ID 为 7c1e）的三条 NAT 规则
be-the-runtime/messages.kept/rules.observed:
  source: y5qxge
  linted: 4hj6d6
  text: 带有该 ID 的规则有 {found} 条
be-the-runtime/messages.kept/rules.happened:
  source: bzokgu
  linted: u04elj
  text: '`db` 的 NAT 规则被改动了。'
be-the-runtime/messages.kept/rules.next:
  source: akc1in
  linted: wt1s9r
  text: 撤销那条命令或重新开始，只通过调用插件来修改。
be-the-runtime/messages.removed/port.expected:
  source: 0ue0uv
  linted: tpsqeo
  text: job 的 veth pair 已删除
be-the-runtime/messages.removed/port.observed:
  source: i725m4
  linted: a88u54
  text: apps0 上有第三个端口
be-the-runtime/messages.removed/port.happened:
  source: azzstq
  linted: nerjop
  text: 网桥 `apps0` 上的端口超过了两个。
be-the-runtime/messages.removed/port.next:
  source: pzpigb
  linted: khi8pw
  text: 用 `CNI_COMMAND=DEL` 和 job 的网络命名空间路径调用插件。
be-the-runtime/phrases.unaddressed:
  source: 2qtyle
  linted: rawiu2
  text: api 没有地址
be-the-runtime/phrases.address:
  source: 5njvsx
  linted: 83zz4z
  text: api 的地址是 {found}
be-the-runtime/hints.0:
  source: 9uhwp9
  linted: 8w38n6
  text: 用 `ip -n job addr` 查出 `job` 的地址，这个地址的记录文件里就有容器 ID。
be-the-runtime/hints.1:
  source: k891ti
  linted: 4sotv6
  text: 文件在 `/var/lib/cni/networks/apps` 下。DEL 使用的变量和配置与 ADD 相同。由于网段已满，必须先执行 DEL。
be-the-runtime/hints.2:
  source: hwz1p3
  linted: 76qy6g
  text: 执行 `CNI_COMMAND=DEL CNI_CONTAINERID=b94f CNI_NETNS=/run/netns/job CNI_IFNAME=eth0 CNI_PATH=/opt/cni/bin /opt/cni/bin/bridge < /root/apps.json`。然后换成 `ADD`、`e52a` 和 `/run/netns/api`，再执行一次。
break-add-and-del/task:
  source: zxzhpz
  linted: d8nx8c
  text: |-
    # 不动声色地搞坏节点

    容器运行时 containerd 用 ADD 和 DEL 调用 CNI 插件。**从 `worker-1` 移走一个文件，让这两种调用都失败**，同时节点保持 `Ready`。
break-add-and-del/level.cue:
  source: o3mmox
  linted: eh12pr
  text: 点击文件即可将它移走。
break-add-and-del/level.learned:
  source: qwm2lg
  linted: hl7zsp
  text: '**ADD 与 DEL**。容器运行时在创建和删除 Pod 沙箱时调用 CNI 插件，插件本身不转发数据包。可如果故障是别人留下的，你找得到吗？'
break-add-and-del/checks.add.title:
  source: yg9ay8
  linted: jo56fr
  text: 一次 ADD 失败
break-add-and-del/checks.del.title:
  source: 0e1yud
  linted: 5q2qf0
  text: 一次 DEL 失败
break-add-and-del/checks.ready.title:
  source: ihljsa
  linted: lzfxvp
  text: worker-1 保持 Ready，且只少一个文件
break-add-and-del/messages.add.expected:
  source: iwiqnx
  linted: e1ebqe
  text: 有一次 ADD 失败
break-add-and-del/messages.add.observed:
  source: j0umm2
  linted: 2zssg3
  text: 还没有失败过
break-add-and-del/messages.add.happened:
  source: zk3q2x
  linted: zuch4y
  text: containerd 读取 conflist，再从 `/opt/cni/bin` 执行其中指定的插件。
break-add-and-del/messages.add.next:
  source: 353qdb
  linted: q0vigo
  text: 移走哪个文件，节点状态不会变？
break-add-and-del/messages.unused.expected:
  source: iwiqnx
  linted: e1ebqe
  text: 有一次 ADD 失败
break-add-and-del/messages.unused.observed:
  source: j0umm2
  linted: 2zssg3
  text: 还没有失败过
break-add-and-del/messages.unused.happened:
  source: humzol
  linted: z14hg9
  text: conflist 里没有这个插件，所以 containerd 不会调用它。
break-add-and-del/messages.unused.next:
  source: yj6bsq
  linted: 0ghz0n
  text: 把它放回去。`/etc/cni/net.d/pods.conflist` 里写了哪些插件？
break-add-and-del/messages.unharmed.expected:
  source: iwiqnx
  linted: e1ebqe
  text: 有一次 ADD 失败
break-add-and-del/messages.unharmed.observed:
  source: j0umm2
  linted: 2zssg3
  text: 还没有失败过
break-add-and-del/messages.unharmed.happened:
  source: 57nq5d
  linted: gu89vo
  text: 插件已无法运行，ping 却仍有应答，因为转发由内核完成，用不到插件。
break-add-and-del/messages.unharmed.next:
  source: ld8lbe
  linted: uf2m3a
  text: Pod 在什么时候才需要插件？
break-add-and-del/messages.only-del.expected:
  source: iwiqnx
  linted: e1ebqe
  text: 有一次 ADD 失败
break-add-and-del/messages.only-del.observed:
  source: j0umm2
  linted: 2zssg3
  text: 还没有失败过
break-add-and-del/messages.only-del.happened:
  source: 35rutl
  linted: syozzk
  text: DEL 失败，所以这个 Pod 一直停在 `Terminating`，地址也没有释放。
break-add-and-del/messages.only-del.next:
  source: uc0kho
  linted: qsgq4b
  text: containerd 什么时候调用 ADD？
break-add-and-del/messages.elsewhere.expected:
  source: iwiqnx
  linted: e1ebqe
  text: 有一次 ADD 失败
break-add-and-del/messages.elsewhere.observed:
  source: j0umm2
  linted: 2zssg3
  text: 还没有失败过
break-add-and-del/messages.elsewhere.happened:
  source: f1jcov
  linted: a0811e
  text: 有个 Pod 卡住了，但 containerd 还没有为它调用过插件。
break-add-and-del/messages.elsewhere.next:
  source: uy9bj7
  linted: gkiltv
  text: 重新开始，让 `worker-1` 上的插件调用失败。
break-add-and-del/messages.del.expected:
  source: hv6bas
  linted: jq5r0c
  text: 有一次 DEL 失败
break-add-and-del/messages.del.observed:
  source: j0umm2
  linted: 2zssg3
  text: 还没有失败过
break-add-and-del/messages.del.happened:
  source: v8154h
  linted: id3b3j
  text: ADD 失败，新 Pod 的沙箱没有网络，所以它一直停在 `ContainerCreating`。
break-add-and-del/messages.del.next:
  source: ucy59o
  linted: a6e4ar
  text: DEL 是 ADD 的逆操作。运行中的 Pod 什么时候需要它？输入相应的命令。
break-add-and-del/messages.restarted.expected:
  source: hv6bas
  linted: jq5r0c
  text: 有一次 DEL 失败
break-add-and-del/messages.restarted.observed:
  source: j0umm2
  linted: 2zssg3
  text: 还没有失败过
break-add-and-del/messages.restarted.happened:
  source: p8gpgc
  linted: sef7nn
  text: 容器在原来的沙箱里重启，沙箱的网络没有变，所以没有调用插件。
break-add-and-del/messages.restarted.next:
  source: 1etk3k
  linted: 5iao1y
  text: 什么操作会销毁沙箱本身？
break-add-and-del/messages.restored.expected:
  source: hv6bas
  linted: jq5r0c
  text: 有一次 DEL 失败
break-add-and-del/messages.restored.observed:
  source: j0umm2
  linted: 2zssg3
  text: 还没有失败过
break-add-and-del/messages.restored.happened:
  source: hipyru
  linted: y1ns3y
  text: conflist 里的插件都在，所以 containerd 的调用能成功。
break-add-and-del/messages.restored.next:
  source: opxkpk
  linted: xzqzvc
  text: 调用 DEL 时，必须有插件缺失。
break-add-and-del/messages.never-wired.expected:
  source: hv6bas
  linted: jq5r0c
  text: 有一次 DEL 失败
break-add-and-del/messages.never-wired.observed:
  source: j0umm2
  linted: 2zssg3
  text: 还没有失败过
break-add-and-del/messages.never-wired.happened:
  source: zifhlm
  linted: ipjsnk
  text: 这个 Pod 已经删除：要么 DEL 成功了，要么它的 ADD 早已失败，本来就没有网络。
break-add-and-del/messages.never-wired.next:
  source: k74xg2
  linted: j709rj
  text: 趁插件缺失，换一个还有网络需要释放的 Pod 试试。
break-add-and-del/messages.ready.expected:
  source: 404y3v
  linted: sctl4l
  text: 节点处于 Ready 状态
break-add-and-del/messages.ready.observed:
  source: wk1wab
  linted: zmctzm
  text: 节点为 NotReady
break-add-and-del/messages.ready.happened:
  source: ntbpo9
  linted: uqda0k
  text: 节点报告 `NotReady`，所以调度器不会给它分配 Pod。
break-add-and-del/messages.ready.next:
  source: c9t7m8
  linted: t76tuv
  text: 撤销这一步，只移走一个文件。
break-add-and-del/messages.no-conflist.expected:
  source: 404y3v
  linted: sctl4l
  text: 节点处于 Ready 状态
break-add-and-del/messages.no-conflist.observed:
  source: wk1wab
  linted: zmctzm
  text: 节点为 NotReady
break-add-and-del/messages.no-conflist.happened:
  source: rshg2x
  linted: wn3ay7
  text: 没有 conflist，节点会上报 `NotReady`，调度器就不再向它分配 Pod。
break-add-and-del/messages.no-conflist.next:
  source: cssh2u
  linted: o3o8li
  text: 把文件放回去，换一个试试。
break-add-and-del/messages.several.expected:
  source: wlaqze
  linted: n76hf8
  text: 只移走一个文件
break-add-and-del/messages.several.observed:
  source: a9f2j0
  linted: mdfcih
  text: 移走了多个
break-add-and-del/messages.several.happened:
  source: 8mmo9v
  linted: 4xhz3w
  text: 移走了好几个插件，其实一个就够。
break-add-and-del/messages.several.next:
  source: 1t5lwt
  linted: be2ttt
  text: 把多移走的插件放回去。
break-add-and-del/hints.0:
  source: fijpvd
  linted: 6dj8pj
  text: 移走 `/opt/cni/bin/bridge`，然后创建一个 Pod，再运行 `kubectl delete pod web-1 --wait=false`。
break-add-and-del/simplified.0:
  source: nv8pdj
  linted: nhthub
  text: '设置了 `hostNetwork: true` 的 Pod 直接使用节点的网络，两种调用都不需要。'
break-add-and-del/simplified.1:
  source: 6mzy7e
  linted: xb7aek
  text: '`cniVersion` 为 1.1.0 时，containerd 还会调用 STATUS，缺少插件会使节点变为 `NotReady`。'
break-add-and-del/simplified.2:
  source: os8aog
  linted: bgyils
  text: 如果沙箱的 ADD 已经失败，containerd 会忽略 DEL 的失败。旧版本不会忽略，所以这样的 Pod 可能一直停在 `Terminating`。
four-at-once/task:
  source: 1za80f
  linted: fujhvu
  text: |-
    # 一次接通四个 Pod

    CNI（容器网络接口）插件按 `worker-1` 的 conflist 为该节点的每个 Pod 配置网络。**把该节点的 Pod CIDR 填给 IPAM 插件**，并让四个 Pod 都能应答。
four-at-once/level.cue:
  source: fppezw
  linted: kv13d5
  text: 每个节点的 Pod CIDR 标在它的 Pod 上方。
four-at-once/level.learned:
  source: 84nzd4
  linted: noxocc
  text: '**IPAM**。CNI 插件为每个新 Pod 配置网络，地址由 IPAM 插件从本节点的 Pod CIDR 中分配。可要是 Pod 还在运行，插件却坏了呢？'
four-at-once/checks.addresses.title:
  source: wvvusv
  linted: jqea9l
  text: 四个 Pod 从 Pod CIDR 分到地址
four-at-once/checks.replies.title:
  source: r6ihn6
  linted: bed33h
  text: 四个 Pod 都能应答 api
four-at-once/messages.addresses.expected:
  source: lbqhdm
  linted: 5stsi8
  text: 四个 Pod 的地址都来自 worker-1 的网段
four-at-once/messages.addresses.observed:
  source: ftqs5f
  linted: ayf7ld
  text: 没有 Pod 启动
four-at-once/messages.addresses.happened:
  source: jov6wf
  linted: 66zws9
  text: 这份 conflist 无法使用，所以没有 Pod 得到地址。
four-at-once/messages.addresses.next:
  source: j8aa4g
  linted: 15dbvs
  text: 把它和初始文件对比一下。需要修改的只有两个值。
four-at-once/messages.wrong-type.expected:
  source: lbqhdm
  linted: 5stsi8
  text: 四个 Pod 的地址都来自 worker-1 的网段
four-at-once/messages.wrong-type.observed:
  source: ftqs5f
  linted: ayf7ld
  text: 没有 Pod 启动
four-at-once/messages.wrong-type.happened:
  source: bsamjm
  linted: vxjzg8
  text: conflist 里有个值的 JSON 类型不对，所以没有 Pod 启动。
four-at-once/messages.wrong-type.next:
  source: h05zub
  linted: wyeoat
  text: 字符串要加引号，`true` 和 `false` 则不加。
four-at-once/messages.no-subnet.expected:
  source: lbqhdm
  linted: 5stsi8
  text: 四个 Pod 的地址都来自 worker-1 的网段
four-at-once/messages.no-subnet.observed:
  source: ftqs5f
  linted: ayf7ld
  text: 没有 Pod 启动
four-at-once/messages.no-subnet.happened:
  source: e167oj
  linted: rvuvmk
  text: '`host-local` 负责 IP 地址管理（IPAM）。它没有有效的 `subnet`，所以 Pod 都无法启动。'
four-at-once/messages.no-subnet.next:
  source: 0smm47
  linted: 7p3mnc
  text: 它需要 Node 的 `spec.podCIDR`，要带上前缀长度。
four-at-once/messages.too-small.expected:
  source: lbqhdm
  linted: 5stsi8
  text: 四个 Pod 的地址都来自 worker-1 的网段
four-at-once/messages.too-small.observed:
  source: 2rdd00
  linted: oytjas
  text: 有 Pod 没有地址
four-at-once/messages.too-small.happened:
  source: 48r9e8
  linted: 4zim9k
  text: 只有部分 Pod 分到了地址，其余的停在 `ContainerCreating`。
four-at-once/messages.too-small.next:
  source: 5gljsc
  linted: vy79mk
  text: IPAM 要给每个 Pod 分一个地址，网关也要一个。它的地址范围里有几个？
four-at-once/messages.taken.expected:
  source: lbqhdm
  linted: 5stsi8
  text: 四个 Pod 的地址都来自 worker-1 的网段
four-at-once/messages.taken.observed:
  source: 0evfku
  linted: 9xey57
  text: 地址来自 worker-2 的网段
four-at-once/messages.taken.happened:
  source: h8xtfg
  linted: ttdl5c
  text: 这些地址属于 `worker-2` 的 Pod CIDR，所以 ping 根本不会离开那个节点。
four-at-once/messages.taken.next:
  source: d81gvj
  linted: rxmsid
  text: 每个节点都有自己的 Pod CIDR。这些 Pod 在哪个节点上？
four-at-once/messages.foreign.expected:
  source: lbqhdm
  linted: 5stsi8
  text: 四个 Pod 的地址都来自 worker-1 的网段
four-at-once/messages.foreign.observed:
  source: 9m1vh5
  linted: 5gfs97
  text: 其他地址
four-at-once/messages.foreign.happened:
  source: tn35s5
  linted: rww42z
  text: Pod 运行了，但地址不在 `worker-1` 的 Pod CIDR 里，所以 `worker-2` 不会把 ping 路由给它们。
four-at-once/messages.foreign.next:
  source: bqfp8j
  linted: lel3z9
  text: 只有目的地址在 `worker-1` 的 Pod CIDR 内，它才会把包发往该节点。
four-at-once/messages.partial.expected:
  source: 8tv77k
  linted: hg2ufi
  text: worker-1 的整个 Pod CIDR
four-at-once/messages.partial.observed:
  source: tz8wy5
  linted: cbgx0q
  text: 只有其中一部分
four-at-once/messages.partial.happened:
  source: kucxj0
  linted: 8c9tw4
  text: Pod 都有了地址，但 IPAM 只能使用节点 Pod CIDR 的一部分。
four-at-once/messages.partial.next:
  source: hanzar
  linted: 9x4fie
  text: 剩下的部分其他节点也用不了。把整个 CIDR 交给 IPAM，前缀长度也要一致。
four-at-once/messages.too-wide.expected:
  source: 8bpjbs
  linted: kkxy7l
  text: ping 收到应答
four-at-once/messages.too-wide.observed:
  source: nye0kp
  linted: js5dgl
  text: 没有应答
four-at-once/messages.too-wide.happened:
  source: dec339
  linted: y2ftjl
  text: 这个网段包含了 `api`，所以 Pod 会在自己的网桥上找它。
four-at-once/messages.too-wide.next:
  source: 3k1b1m
  linted: j9rjvc
  text: 每个节点只分到集群地址中属于自己的一段。
four-at-once/messages.replies.expected:
  source: 8bpjbs
  linted: kkxy7l
  text: ping 收到应答
four-at-once/messages.replies.observed:
  source: nye0kp
  linted: js5dgl
  text: 没有应答
four-at-once/messages.replies.happened:
  source: 2qs1q5
  linted: 6jujdy
  text: Pod 都有了地址，但仍有问题：{found}。
four-at-once/messages.replies.next:
  source: sb83lv
  linted: qpst0p
  text: 把 conflist 和初始文件对比一下。需要修改的只有两个值。
four-at-once/messages.no-route.expected:
  source: 8bpjbs
  linted: kkxy7l
  text: ping 收到应答
four-at-once/messages.no-route.observed:
  source: nye0kp
  linted: js5dgl
  text: 没有应答
four-at-once/messages.no-route.happened:
  source: arw7pw
  linted: 6qs95b
  text: '`bridge` 插件给每个 Pod 配好了 veth pair 和地址，但应答回不来。'
four-at-once/messages.no-route.next:
  source: 1vd302
  linted: 4l9rg7
  text: Pod 要访问其他子网，还需要什么？哪一行能加上它？
four-at-once/messages.no-plugin.expected:
  source: lbqhdm
  linted: 5stsi8
  text: 四个 Pod 的地址都来自 worker-1 的网段
four-at-once/messages.no-plugin.observed:
  source: ftqs5f
  linted: ayf7ld
  text: 没有 Pod 启动
four-at-once/messages.no-plugin.happened:
  source: bry5ed
  linted: tde7a8
  text: 有一个 `type` 指定的插件在节点上不存在，所以 Pod 都无法启动。
four-at-once/messages.no-plugin.next:
  source: xh0ej9
  linted: rouk6s
  text: 两处插件类型原本都是对的。
four-at-once/hints.0:
  source: khbt49
  linted: gsacbp
  text: 把 `subnet` 设为 `"10.244.0.0/24"`，把 `isDefaultGateway` 设为 `true`。
four-at-once/simplified.0:
  source: kub7uj
  linted: 4q8ssw
  text: Calico 和 Cilium 自带 IPAM，默认不使用 `spec.podCIDR`。
install-flannel/task:
  source: abk377
  linted: uqhles
  text: |-
    # 安装 Flannel

    两个节点都是 `NotReady`，`web` 的 Pod 都处于 `Pending` 状态。`flannel.yaml` 用来安装 Flannel，但里面有**两处错误**，而且改好第一处，第二处才会暴露出来。集群 CIDR 的前缀长度是 16。

    点击“**提交配置**”，然后借助 `kubectl get pods -A`、`flanneld` 容器的日志和某个 `web` Pod 的事件来排查。完成标准：`web` 正常运行，不同节点上的 Pod 能互相 ping 通。

    flanneld 只在启动时读取配置，所以修改配置后，要执行 `kubectl -n kube-system rollout restart daemonset/kube-flannel`。
install-flannel/steps.agent:
  source: zrec2z
  linted: rszs0i
  text: 集群给 Pod 留了一个 /16，却还没有网络插件，所以两个节点都是 `NotReady`。点击“**提交配置**”安装 Flannel，再查出 `flanneld` 为什么崩溃，修好 `flannel.yaml`。
install-flannel/steps.subnet, pods:
  source: t0ejwy
  linted: 85kjd2
  text: |-
    `flanneld` 下次重启就会恢复，但 `web` 的 Pod 还是起不来。查出节点上缺了什么，一并修好。

    `kubectl events --types=Warning`
install-flannel/checks.agent.title:
  source: hfz23l
  linted: 3ixuwq
  text: flanneld 能够运行
install-flannel/checks.agent.proves:
  source: oh34ns
  linted: 86jp7c
  text: Flannel 沿用各节点的 Pod CIDR，所以配置的网段必须把它们都包含在内。
install-flannel/checks.subnet.title:
  source: 3j8vsw
  linted: s0clr1
  text: 每个节点上都有 Flannel 的子网文件
install-flannel/checks.subnet.proves:
  source: n996m4
  linted: pg5edp
  text: flanneld 和 CNI 插件通过节点上的一个文件通信。
install-flannel/checks.pods.title:
  source: rvl02x
  linted: mwqj09
  text: Pod 能启动，并能跨节点互通
install-flannel/checks.pods.proves:
  source: cvw3gx
  linted: ymavv9
  text: 节点 Ready 只说明它有 conflist，Pod 运行起来才说明网络正常。
install-flannel/messages.agent.expected:
  source: j88bsp
  linted: iz2vmr
  text: 每个节点上的 flanneld 都启动了后端
install-flannel/messages.agent.happened:
  source: ytw92t
  linted: ekh8bi
  text: 有节点上的 `flanneld` 没能启动后端。
install-flannel/messages.agent.next:
  source: yedeel
  linted: qv2dxo
  text: 查看 `kubectl -n kube-system logs daemonset/kube-flannel -c flanneld`。如果没有日志，就查看 Pod 的事件。
install-flannel/messages.subnet.expected:
  source: uxj8vq
  linted: 7p1zwo
  text: 每个节点上都有 /run/flannel/subnet.env
install-flannel/messages.subnet.happened:
  source: jwbape
  linted: 38gdq8
  text: 有节点仍不具备启动 Pod 的条件。
install-flannel/messages.subnet.next:
  source: 0x9f3y
  linted: ia7v67
  text: 对比某个 `web` Pod 的事件和 `flanneld` 的日志。那个文件写到节点上了吗？写在哪里？
install-flannel/messages.subnet/network.expected:
  source: vsuubq
  linted: kofyea
  text: Flannel 的网段就是集群 CIDR
install-flannel/messages.subnet/network.happened:
  source: yils2s
  linted: 9qa9l4
  text: Flannel 的网段与集群 CIDR 不一致。
install-flannel/messages.subnet/network.next:
  source: 6tyf9b
  linted: 1x2q4o
  text: 把 `ssh worker-1 cat /run/flannel/subnet.env` 的输出与 `kubectl describe nodes` 中的 Pod CIDR 对比。它们包含在哪个 /16 里？
install-flannel/messages.pods/web.expected:
  source: 7bzq31
  linted: 8flgm9
  text: web 的两个 Pod 都在运行
install-flannel/messages.pods/web.happened:
  source: f5qlkb
  linted: gbynsj
  text: '`web` 的两个 Pod 没有全部就绪。'
install-flannel/messages.pods/web.next:
  source: at6344
  linted: 4vii4n
  text: 查看某个 `web` Pod 的事件。
install-flannel/messages.pods.expected:
  source: 3acsm1
  linted: buifpa
  text: 不同节点上的 Pod 能互相 ping 通
install-flannel/messages.pods.happened:
  source: qjsgyo
  linted: l1a8v2
  text: 测试发现：{found}。
install-flannel/messages.pods.next:
  source: jq4gn6
  linted: qrnnmj
  text: 文件原本只有两处错误。你是不是还改了别的地方？
install-flannel/facts.network:
  source: v6bd02
  linted: ogu1ep
  text: '`flanneld` 退出了，因为它的 `Network` 不包含节点的 Pod CIDR。'
install-flannel/facts.file:
  source: 4wndf7
  linted: uo09s4
  text: 节点上没有 CNI 插件需要的 `/run/flannel/subnet.env`。
install-flannel/hints.0:
  source: jp6zpk
  linted: cc2sb4
  text: 执行 `kubectl -n kube-system logs daemonset/kube-flannel -c flanneld`。等 flanneld 能稳定运行了，再执行 `kubectl events --types=Warning`。
install-flannel/hints.1:
  source: ci587y
  linted: vak2ui
  text: 日志提到的 Pod CIDR 不在 `Network` 之内。事件提到的文件在节点上并不存在，尽管 flanneld 说已经写入了。
install-flannel/hints.2:
  source: shozqk
  linted: pc80np
  text: '把 `Network` 设为 `10.32.0.0/16`，再把 `run` 卷从 `emptyDir` 改成 `hostPath: { path: /run/flannel, type: DirectoryOrCreate }`。'
install-flannel/simplified.0:
  source: it032x
  linted: 2d2oke
  text: 与上游的清单相比，这份清单省略了一些内容，比如专用的命名空间、资源请求和 portmap 插件。flanneld 的日志只记录主要步骤。
one-file-too-many/task:
  source: 2he44u
  linted: nhh05d
  text: |-
    # 多出来的文件

    这个节点有四个地址，只运行着三个 Pod，`web-4` 却分不到地址。**对照 `crictl pods` 检查地址文件，只释放泄漏的那个地址**。
one-file-too-many/level.cue:
  source: uvxccj
  linted: 7866su
  text: 按回车，查看 host-local 的文件。
one-file-too-many/level.learned:
  source: 7dnznh
  linted: yiefcl
  text: '**地址泄漏**。不调用 DEL，`host-local` 就一直保留地址文件。只有文件里的沙箱 ID 在 `crictl pods` 中查不到，才能删除该文件。可要是一次宕机同时留下两个故障呢？'
one-file-too-many/checks.starts.title:
  source: 65rzgt
  linted: qfr2i6
  text: 泄漏已清除，web-4 启动
one-file-too-many/checks.unharmed.title:
  source: 1dfatz
  linted: m1vd62
  text: 每个 Pod 仍独占自己的地址
one-file-too-many/facts.files:
  source: ropf86
  linted: 4jpmb9
  text: 每个文件占用一个地址，里面记着一个沙箱 ID。沙箱持有一个 Pod 的网络命名空间。容器运行时里还有哪些沙箱？
one-file-too-many/facts.sandboxes:
  source: lmych2
  linted: xc7pwr
  text: containerd 只有三个沙箱，占用的地址却有四个。哪个文件里的 ID 不在这个列表中？
one-file-too-many/messages.starts.expected:
  source: klk98p
  linted: mbtmza
  text: web-4 在运行
one-file-too-many/messages.starts.observed:
  source: upwd7a
  linted: z411dq
  text: 它没有运行
one-file-too-many/messages.starts.happened:
  source: gmkmz3
  linted: pwn6yp
  text: '`web-4` 仍处于 `{found}` 状态。'
one-file-too-many/messages.starts.next:
  source: k9fimq
  linted: ywib99
  text: 它最新的事件说了什么？
one-file-too-many/messages.gone.expected:
  source: klk98p
  linted: mbtmza
  text: web-4 在运行
one-file-too-many/messages.gone.observed:
  source: 8e0c3v
  linted: x1wix8
  text: 它被删除了
one-file-too-many/messages.gone.happened:
  source: 6x7qts
  linted: ewxpjv
  text: '`web-4` 不见了，但任务要求它运行起来。'
one-file-too-many/messages.gone.next:
  source: dkb8fa
  linted: 4yj27l
  text: 撤销这一步，或者重新创建这个 Pod。
one-file-too-many/messages.exhausted.expected:
  source: klk98p
  linted: mbtmza
  text: web-4 在运行
one-file-too-many/messages.exhausted.observed:
  source: upwd7a
  linted: z411dq
  text: 它没有运行
one-file-too-many/messages.exhausted.happened:
  source: wgiont
  linted: cc7ks0
  text: '`web-4` 的 ADD 失败，因为 `host-local` 的四个地址都已有对应的文件。'
one-file-too-many/messages.exhausted.next:
  source: x41r7w
  linted: ps40yw
  text: 对比文件里的 ID 和运行时的沙箱。
one-file-too-many/messages.duplicate.expected:
  source: oa7kii
  linted: r8gwcp
  text: 各个 Pod 的地址互不相同
one-file-too-many/messages.duplicate.observed:
  source: ohglyd
  linted: a5vu3k
  text: 两个 Pod 共用一个地址
one-file-too-many/messages.duplicate.happened:
  source: u4jhh0
  linted: avfl10
  text: 这个文件对应的沙箱还在，所以现在两个 Pod 地址相同，其中一个会收到另一个的流量。
one-file-too-many/messages.duplicate.next:
  source: 0gjso3
  linted: 1f4ynh
  text: 撤销这一步。哪个文件里的沙箱不在 `crictl pods` 的列表中？
one-file-too-many/messages.forgotten.expected:
  source: e8ka5y
  linted: 6px8jm
  text: 每个运行中的 Pod 都有文件
one-file-too-many/messages.forgotten.observed:
  source: 7aob8w
  linted: mqvew3
  text: 少了一个
one-file-too-many/messages.forgotten.happened:
  source: rx07u5
  linted: 03kdxv
  text: 运行中的 Pod 丢了地址文件，IPAM 会重复分配它的地址。
one-file-too-many/messages.forgotten.next:
  source: 0gjso3
  linted: 1f4ynh
  text: 撤销这一步。哪个文件里的沙箱不在 `crictl pods` 的列表中？
one-file-too-many/messages.deleted.expected:
  source: x6h07m
  linted: ip4s25
  text: 三个运行中的 Pod 都在
one-file-too-many/messages.deleted.observed:
  source: 0vkg26
  linted: 0hn4jr
  text: 有一个被删除过
one-file-too-many/messages.deleted.happened:
  source: ewegja
  linted: 93fq74
  text: DEL 释放了这个 Pod 的地址，但这个 Pod 本不该删。
one-file-too-many/messages.deleted.next:
  source: 0gjso3
  linted: 1f4ynh
  text: 撤销这一步。哪个文件里的沙箱不在 `crictl pods` 的列表中？
one-file-too-many/messages.moved.expected:
  source: ncjvz3
  linted: jo0z90
  text: web-4 在 worker-1 上
one-file-too-many/messages.moved.observed:
  source: 86hh9k
  linted: tpnx8z
  text: 它在另一个节点上
one-file-too-many/messages.moved.happened:
  source: 6hza7f
  linted: pgl9kf
  text: '`web-4` 运行起来了，但不在 `worker-1` 上，而在另一个节点上。'
one-file-too-many/messages.moved.next:
  source: 0gjso3
  linted: 1f4ynh
  text: 撤销这一步。哪个文件里的沙箱不在 `crictl pods` 的列表中？
one-file-too-many/messages.still-leaked.expected:
  source: pc5z9x
  linted: ta59v6
  text: 没有泄漏的地址
one-file-too-many/messages.still-leaked.observed:
  source: uc4fda
  linted: y6tsod
  text: 还有一个地址被占着
one-file-too-many/messages.still-leaked.happened:
  source: gude17
  linted: z9ohkq
  text: '`web-4` 用另一个地址运行起来了，但泄漏的地址仍被占着。'
one-file-too-many/messages.still-leaked.next:
  source: injhsi
  linted: ebf6mm
  text: 哪个文件的沙箱在 `crictl pods` 中查不到？
one-file-too-many/hints.0:
  source: 66wpb3
  linted: w4n69f
  text: 运行 `ssh worker-1 crictl pods`。第一列是各沙箱 ID 的开头部分。
one-file-too-many/hints.1:
  source: qx4aup
  linted: p28lpy
  text: 运行 `ssh worker-1 rm /var/lib/cni/networks/pods/10.244.0.3`。
one-file-too-many/simplified.0:
  source: lum2th
  linted: 5uqbpj
  text: 启动中的 Pod 先有地址文件，之后 `crictl pods` 才列出它的沙箱，kubectl 才显示它的地址。
one-file-too-many/simplified.1:
  source: etyn3g
  linted: facd5w
  text: 两个 Pod 共用地址时，数据包总是到达较早的那个。在真实节点上，两个都有可能收到。
plug-it-in/task:
  source: 3g2nd8
  linted: yz22co
  text: |-
    # 手动接通 Pod

    `api` 在 ping `web`，但后者的网络命名空间还没接入网络。**给 `web` 配上接到网桥的 veth pair、IP 地址和默认路由**，直到它能应答。
plug-it-in/level.cue:
  source: eyvha4
  linted: fd5hkj
  text: ping 卡在哪一步，就点击那一步缺的部件。
plug-it-in/level.learned:
  source: towmfo
  linted: 59n9mo
  text: '**veth pair**。它把 Pod 连到节点的网桥上。Pod 还需要 IP 地址，以及一条以该网桥为网关的默认路由。可每来一个新 Pod，这些事由谁来做？'
plug-it-in/checks.arrives.title:
  source: 2lpsx7
  linted: 6g61dd
  text: ping 到达 web
plug-it-in/checks.replies.title:
  source: tt12kw
  linted: 01lyxl
  text: 应答经默认路由回到 api
plug-it-in/messages.unplugged.expected:
  source: 8bpjbs
  linted: kkxy7l
  text: ping 收到应答
plug-it-in/messages.unplugged.observed:
  source: nye0kp
  linted: js5dgl
  text: 没有应答
plug-it-in/messages.unplugged.happened:
  source: bmhy85
  linted: hne7ir
  text: ping 停在网桥 `cni0`（节点上的软件交换机），没能到达 `web`。
plug-it-in/messages.unplugged.next:
  source: v2jj98
  linted: 9ap5u9
  text: 哪个部件一端在 Pod 里，另一端在节点上？
plug-it-in/messages.no-address.expected:
  source: 8bpjbs
  linted: kkxy7l
  text: ping 收到应答
plug-it-in/messages.no-address.observed:
  source: nye0kp
  linted: js5dgl
  text: 没有应答
plug-it-in/messages.no-address.happened:
  source: k0i62q
  linted: khc68m
  text: 网桥上已经接了 veth pair，但 `web` 的接口都没有地址 `10.244.0.2`。
plug-it-in/messages.no-address.next:
  source: 8h5uko
  linted: 2tyexm
  text: Pod 这一端的 `eth0` 还缺什么？
plug-it-in/messages.route-too-early.expected:
  source: 8bpjbs
  linted: kkxy7l
  text: ping 收到应答
plug-it-in/messages.route-too-early.observed:
  source: nye0kp
  linted: js5dgl
  text: 没有应答
plug-it-in/messages.route-too-early.happened:
  source: ox4knh
  linted: hfwdp8
  text: ping 还到不了 `web`，你的路由也被拒绝了，因为它的网关不在 `web` 的任何子网里。
plug-it-in/messages.route-too-early.next:
  source: 1b2nvk
  linted: klb9zn
  text: veth pair 接到网桥上了吗？`eth0` 有地址了吗？
plug-it-in/messages.replies.expected:
  source: 8bpjbs
  linted: kkxy7l
  text: ping 收到应答
plug-it-in/messages.replies.observed:
  source: nye0kp
  linted: js5dgl
  text: 没有应答
plug-it-in/messages.replies.happened:
  source: exbtfz
  linted: 3ray38
  text: '`web` 有了地址和路由，但仍有问题：{found}。'
plug-it-in/messages.replies.next:
  source: enk7z3
  linted: 9lo1dt
  text: 它自己的 veth pair 在节点上的那一端启用了吗？接到网桥上了吗？
plug-it-in/messages.no-route.expected:
  source: 8bpjbs
  linted: kkxy7l
  text: ping 收到应答
plug-it-in/messages.no-route.observed:
  source: nye0kp
  linted: js5dgl
  text: 没有应答
plug-it-in/messages.no-route.happened:
  source: h8winx
  linted: org5x0
  text: ping 已到达，但 `api` 在另一个子网，`web` 没有去那里的路由。
plug-it-in/messages.no-route.next:
  source: cjm96h
  linted: hvuja3
  text: 它需要一个网关：它能直接访问哪个地址？
plug-it-in/messages.off-link.expected:
  source: 8bpjbs
  linted: kkxy7l
  text: ping 收到应答
plug-it-in/messages.off-link.observed:
  source: nye0kp
  linted: js5dgl
  text: 没有应答
plug-it-in/messages.off-link.happened:
  source: 9dncfv
  linted: kjrwdz
  text: 路由添加失败。网关必须是与 `web` 同一子网的相邻设备。
plug-it-in/messages.off-link.next:
  source: qiw0l2
  linted: 0vcp5a
  text: veth pair 的另一端接在哪里？那里的地址是什么？
plug-it-in/messages.no-subnet.expected:
  source: 8bpjbs
  linted: kkxy7l
  text: ping 收到应答
plug-it-in/messages.no-subnet.observed:
  source: nye0kp
  linted: js5dgl
  text: 没有应答
plug-it-in/messages.no-subnet.happened:
  source: l73fe8
  linted: evvers
  text: '`web` 有了地址，但 `eth0` 上没有能容纳网关的子网。'
plug-it-in/messages.no-subnet.next:
  source: qlnggj
  linted: sc64zu
  text: 地址要配在 `eth0` 上，并使用 Pod CIDR 的前缀长度 `/24`。
plug-it-in/messages.wrong-gateway.expected:
  source: 8bpjbs
  linted: kkxy7l
  text: ping 收到应答
plug-it-in/messages.wrong-gateway.observed:
  source: nye0kp
  linted: js5dgl
  text: 没有应答
plug-it-in/messages.wrong-gateway.happened:
  source: yv5zed
  linted: mu42zg
  text: '`web` 有了去 `api` 的路由，但下一跳上没有设备转发应答。'
plug-it-in/messages.wrong-gateway.next:
  source: 7x3spf
  linted: yuwpqc
  text: 替换这条路由。veth pair 的另一端接在哪里？
plug-it-in/messages.on-link.expected:
  source: 8bpjbs
  linted: kkxy7l
  text: ping 收到应答
plug-it-in/messages.on-link.observed:
  source: nye0kp
  linted: js5dgl
  text: 没有应答
plug-it-in/messages.on-link.happened:
  source: nr3zip
  linted: xfni0h
  text: '`web` 在自己的网桥上找 `api`，因为它的子网太大，或者路由没有网关。'
plug-it-in/messages.on-link.next:
  source: 3hn6jj
  linted: frkm3p
  text: 撤销这一步。这个网桥上只有 `10.244.0.0/24`。
plug-it-in/messages.no-default.expected:
  source: ht0joh
  linted: n45jr7
  text: 有默认路由
plug-it-in/messages.no-default.observed:
  source: 3a4bpo
  linted: 95ha6b
  text: 只有通往部分地址的路由
plug-it-in/messages.no-default.happened:
  source: sse6or
  linted: k6ga5v
  text: '`web` 能应答 `api` 了，但没有通往其他地址的路由。'
plug-it-in/messages.no-default.next:
  source: fpkhrx
  linted: 8jzo1y
  text: 哪种路由能覆盖所有目的地址？
plug-it-in/hints.0:
  source: a85lyv
  linted: euib7c
  text: veth pair 在节点上的一端是 `veth9b2c5659`，Pod 的地址是 `10.244.0.2`，网关是网桥 `10.244.0.1`。
plug-it-in/simplified.0:
  source: g231cm
  linted: 4ds58y
  text: Calico 和 Cilium 也用 veth pair，但不经过网桥。
route-or-tunnel/task:
  source: hnd3eo
  linted: dz0k6r
  text: |-
    # 路由还是隧道？

    `api` 既访问不了 `web-1`，也访问不了 `web-2`。**在 `worker-2` 上为这两个 Pod CIDR 添加路由，不要用 NAT**。只有普通路由行不通时，才走 VXLAN 隧道。
route-or-tunnel/level.cue:
  source: fztjdy
  linted: 88jclo
  text: 任选一个 Pod CIDR，补全命令。
route-or-tunnel/level.learned:
  source: yrw72n
  linted: nbnr28
  text: '**网络模型**。每个 Pod 都有自己的 IP 地址，互相访问不经过 NAT：同一链路上用普通路由，隔着路由器则用覆盖网络。可三个 Pod 怎么会用光四个地址？'
route-or-tunnel/checks.near.title:
  source: fjta1m
  linted: l941gf
  text: api 直接访问到 worker-1 上的 Pod
route-or-tunnel/checks.far.title:
  source: 93r1mr
  linted: 1ep0py
  text: api 访问到 worker-3 上的 Pod
route-or-tunnel/checks.no-nat.title:
  source: 7q1vkd
  linted: 2ncfm8
  text: Pod 看到的是对方的真实地址
route-or-tunnel/messages.near.expected:
  source: 8bpjbs
  linted: kkxy7l
  text: ping 收到应答
route-or-tunnel/messages.near.observed:
  source: nye0kp
  linted: js5dgl
  text: 没有应答
route-or-tunnel/messages.near.happened:
  source: pwxql6
  linted: guis85
  text: '`worker-2` 没有通往 `web-1` 所在节点的路由，所以 ping 丢了。'
route-or-tunnel/messages.near.next:
  source: y4qzuz
  linted: 6am51y
  text: '`worker-2` 和这个 Pod 所在的节点之间隔着什么？'
route-or-tunnel/messages.far.expected:
  source: 8bpjbs
  linted: kkxy7l
  text: ping 收到应答
route-or-tunnel/messages.far.observed:
  source: nye0kp
  linted: js5dgl
  text: 没有应答
route-or-tunnel/messages.far.happened:
  source: 2b2izc
  linted: 3gui95
  text: '`worker-2` 没有通往 `web-2` 所在节点的路由，所以 ping 丢了。'
route-or-tunnel/messages.far.next:
  source: y4qzuz
  linted: 6am51y
  text: '`worker-2` 和这个 Pod 所在的节点之间隔着什么？'
route-or-tunnel/messages.lost.expected:
  source: 8bpjbs
  linted: kkxy7l
  text: ping 收到应答
route-or-tunnel/messages.lost.observed:
  source: nye0kp
  linted: js5dgl
  text: 没有应答
route-or-tunnel/messages.lost.happened:
  source: yi2es5
  linted: upijo9
  text: '`worker-2` 的下一跳是对的，但仍有问题：{found}。'
route-or-tunnel/messages.lost.next:
  source: 9ro80s
  linted: hja1ke
  text: 只有 `worker-2` 需要添加路由，撤销其他修改。
route-or-tunnel/messages.off-link.expected:
  source: 8bpjbs
  linted: kkxy7l
  text: ping 收到应答
route-or-tunnel/messages.off-link.observed:
  source: nye0kp
  linted: js5dgl
  text: 没有应答
route-or-tunnel/messages.off-link.happened:
  source: z59p6a
  linted: k2dz3n
  text: 内核拒绝了这条路由，因为下一跳不在 `worker-2` 的任何子网里。
route-or-tunnel/messages.off-link.next:
  source: tysnib
  linted: w2b1fj
  text: 哪个节点从 `eth0` 就能直达，哪个要经过隧道才算相邻？隧道里的下一跳需要加上 `onlink`。
route-or-tunnel/messages.router.expected:
  source: 9xo40o
  linted: o3sum4
  text: 路由通向这些 Pod
route-or-tunnel/messages.router.observed:
  source: g1fys0
  linted: bjdbii
  text: 有一条到不了
route-or-tunnel/messages.router.happened:
  source: 51tq10
  linted: 8x2lzs
  text: 这条路由把 ping 交给了路由器，而路由器只认识节点地址，就把它丢弃了。
route-or-tunnel/messages.router.next:
  source: its6tz
  linted: jb39mv
  text: 哪种方式不需要路由器上有 Pod 路由？
route-or-tunnel/messages.wrong-node.expected:
  source: 9xo40o
  linted: o3sum4
  text: 路由通向这些 Pod
route-or-tunnel/messages.wrong-node.observed:
  source: g1fys0
  linted: bjdbii
  text: 有一条到不了
route-or-tunnel/messages.wrong-node.happened:
  source: a14r3q
  linted: krmdrd
  text: 这条路由从 `eth0` 发出，但下一跳并不是运行这些 Pod 的邻居节点。
route-or-tunnel/messages.wrong-node.next:
  source: vk04mx
  linted: a7o4tg
  text: 这个 Pod CIDR 属于哪个节点？它在同一链路上吗？
route-or-tunnel/messages.wrong-end.expected:
  source: 9xo40o
  linted: o3sum4
  text: 路由通向这些 Pod
route-or-tunnel/messages.wrong-end.observed:
  source: g1fys0
  linted: bjdbii
  text: 有一条到不了
route-or-tunnel/messages.wrong-end.happened:
  source: gue2jg
  linted: 0otsjx
  text: 这条路由进了隧道，但下一跳不是这些 Pod 所在节点上的隧道端点。
route-or-tunnel/messages.wrong-end.next:
  source: k0oyrt
  linted: g3gg5i
  text: 那个节点上 `flannel.1` 的地址是什么？
route-or-tunnel/messages.wrapped.expected:
  source: 1ym8za
  linted: 0u1za2
  text: 走普通路由
route-or-tunnel/messages.wrapped.observed:
  source: 55li9a
  linted: 82pegb
  text: 走了隧道
route-or-tunnel/messages.wrapped.happened:
  source: z8x8zh
  linted: uakmt3
  text: '`web-1` 应答了，但隧道给每个数据包增加 50 字节，能装的数据也就少了这么多。'
route-or-tunnel/messages.wrapped.next:
  source: z2fn9y
  linted: '175116'
  text: 这两个节点之间，有设备会丢弃 Pod 的数据包吗？
route-or-tunnel/messages.too-narrow.expected:
  source: 7z5bks
  linted: 4m63q0
  text: 覆盖整个 Pod CIDR 的路由
route-or-tunnel/messages.too-narrow.observed:
  source: vxnvtx
  linted: 5ien52
  text: 路由只覆盖了一部分
route-or-tunnel/messages.too-narrow.happened:
  source: biqyrn
  linted: 4joqew
  text: 你的路由只覆盖了该节点 Pod CIDR 的一部分。
route-or-tunnel/messages.too-narrow.next:
  source: tqzlbf
  linted: tlirvz
  text: 下一个 Pod 可能分到其中任何一个地址。
route-or-tunnel/messages.too-wide.expected:
  source: 5v74fo
  linted: svcuzn
  text: 只针对 Pod CIDR 的路由
route-or-tunnel/messages.too-wide.observed:
  source: 1g1q4f
  linted: z9i7jd
  text: 路由还覆盖了其他地址
route-or-tunnel/messages.too-wide.happened:
  source: j90thz
  linted: bprorw
  text: 有些数据包不是发给 Pod 的，本该交给路由器，现在却也走了你添加的路由。
route-or-tunnel/messages.too-wide.next:
  source: e8v3nk
  linted: 8e365r
  text: 撤销这一步，只为 Pod CIDR 添加路由。
route-or-tunnel/messages.no-nat.expected:
  source: p0of6k
  linted: l3n8se
  text: Pod 看到的是对方的真实地址
route-or-tunnel/messages.no-nat.observed:
  source: mpu4uf
  linted: twy3ag
  text: 源地址被改写了
route-or-tunnel/messages.no-nat.happened:
  source: erevt5
  linted: s6fprp
  text: 现在有一条 NAT 规则会改写 Pod 之间的数据包，所以 Pod 不一定能分辨是哪个 Pod 在访问自己。
route-or-tunnel/messages.no-nat.next:
  source: a5i96o
  linted: nzkmk0
  text: 删掉这条规则。路由和隧道都不需要它。
route-or-tunnel/messages.refused.expected:
  source: 8bpjbs
  linted: kkxy7l
  text: ping 收到应答
route-or-tunnel/messages.refused.observed:
  source: vry16x
  linted: 3vp8sm
  text: 命令被拒绝了
route-or-tunnel/messages.refused.happened:
  source: ff15y6
  linted: u358ha
  text: 这条命令被拒绝了，所以没有改变任何配置。
route-or-tunnel/messages.refused.next:
  source: wtlxw2
  linted: c4ovnh
  text: 报错里写了哪一部分有问题。
route-or-tunnel/hints.0:
  source: 0tycfo
  linted: af0cnh
  text: 普通路由的下一跳必须在同一链路上。用 `kubectl get nodes -o wide` 对比各节点的子网。
route-or-tunnel/hints.1:
  source: oaw7xp
  linted: a597tr
  text: 先运行 `ssh worker-2 ip route replace 10.244.0.0/24 via 192.168.64.3`，再运行 `ssh worker-2 ip route replace 10.244.2.0/24 via 10.244.2.0 dev flannel.1 onlink`。
route-or-tunnel/simplified.0:
  source: 5n03ey
  linted: utdkzr
  text: Flannel 的 `DirectRouting` 和 Calico 的 `CrossSubnet` 会为每个节点自动做这个选择。
route-or-tunnel/simplified.1:
  source: vq56au
  linted: namacl
  text: 如果路由器学到了 Pod CIDR（例如通过 BGP），普通路由也能跨过它。
stuck-creating/task:
  source: lfadat
  linted: 03ya0l
  text: |-
    # 救回卡住的 Pod

    昨天，两个 Pod 在 `worker-1` 上顺利启动。今天，`web-3` 却一直停在 `ContainerCreating`。**用 kubectl 找到报错，再修复节点**。
stuck-creating/level.cue:
  source: mqs4a8
  linted: 2hyvbk
  text: 按回车，看看 Pod 进行到了哪一步。
stuck-creating/level.learned:
  source: jn0d3s
  linted: tsyu8b
  text: '**ContainerCreating**。ADD 使用按名称排在最前的 conflist，成功之前容器不会启动。报错在 Pod 的 `FailedCreatePodSandBox` 事件里。可为什么 Pod 运行了，仍然可能访问不到？'
stuck-creating/checks.cause.title:
  source: ei76yy
  linted: 8usafx
  text: 用 kubectl 看到报错
stuck-creating/checks.starts.title:
  source: san8e7
  linted: y6yii1
  text: web-3 和之后的 Pod 都能运行并应答
stuck-creating/facts.assigned:
  source: 8ycaz2
  linted: vxcvdq
  text: '`web-3` 已分配到节点，但没有 IP 地址。kubelet 把 Pod 的失败原因报告在哪里？'
stuck-creating/facts.event:
  source: q5og6b
  linted: b7azwj
  text: ADD 失败，因为 containerd 找不到 `calico` 插件。
stuck-creating/facts.leftover:
  source: pd6u6g
  linted: t3k06h
  text: '`worker-1` 上有两份 conflist。'
stuck-creating/messages.cause.expected:
  source: j8mk39
  linted: 7dyu82
  text: 看到 ContainerCreating 背后的报错
stuck-creating/messages.cause.observed:
  source: kl6ls6
  linted: gi427b
  text: 还没有查到
stuck-creating/messages.cause.happened:
  source: hm1u1j
  linted: ynidvp
  text: '`ContainerCreating` 只说明 kubelet 还在准备 Pod，看不出哪一步失败。'
stuck-creating/messages.cause.next:
  source: 3xczl0
  linted: ukp9pv
  text: kubelet 把失败原因报告在哪里？
stuck-creating/messages.no-logs.expected:
  source: j8mk39
  linted: 7dyu82
  text: 看到 ContainerCreating 背后的报错
stuck-creating/messages.no-logs.observed:
  source: kl6ls6
  linted: gi427b
  text: 还没有查到
stuck-creating/messages.no-logs.happened:
  source: 51796s
  linted: buao0m
  text: 容器还没有启动，所以没有日志。
stuck-creating/messages.no-logs.next:
  source: 9cdgly
  linted: sybu3s
  text: kubelet 把自己遇到的失败记录为 Pod 的事件。
stuck-creating/messages.guessed.expected:
  source: j8mk39
  linted: 7dyu82
  text: 看到 ContainerCreating 背后的报错
stuck-creating/messages.guessed.observed:
  source: kl6ls6
  linted: gi427b
  text: 还没有查到
stuck-creating/messages.guessed.happened:
  source: dsjtqn
  linted: 6n86n9
  text: '`web-3` 已经运行，但你还没查出故障原因。'
stuck-creating/messages.guessed.next:
  source: u2gijb
  linted: pjm07o
  text: 它的事件会保留一小时。里面写了什么？
stuck-creating/messages.starts.expected:
  source: mlyxq1
  linted: s91j1c
  text: web-3 正常运行
stuck-creating/messages.starts.observed:
  source: upwd7a
  linted: z411dq
  text: 它没有运行
stuck-creating/messages.starts.happened:
  source: 31fb56
  linted: 4p4j8a
  text: '`web-3` 仍处于 `{found}` 状态。'
stuck-creating/messages.starts.next:
  source: ipzslv
  linted: yer5ez
  text: 它最新的事件说了什么？它的节点是 `Ready` 吗？
stuck-creating/messages.no-calico.expected:
  source: mlyxq1
  linted: s91j1c
  text: web-3 正常运行
stuck-creating/messages.no-calico.observed:
  source: upwd7a
  linted: z411dq
  text: 它没有运行
stuck-creating/messages.no-calico.happened:
  source: cxnk6x
  linted: 0o9o8x
  text: kubelet 不断重试，而 containerd 每次都去找 `calico` 插件。
stuck-creating/messages.no-calico.next:
  source: 2x2yq4
  linted: 7qgbwr
  text: containerd 是从哪里得到这个名字的？
stuck-creating/messages.retried.expected:
  source: mlyxq1
  linted: s91j1c
  text: web-3 正常运行
stuck-creating/messages.retried.observed:
  source: upwd7a
  linted: z411dq
  text: 它没有运行
stuck-creating/messages.retried.happened:
  source: mp05o5
  linted: acdoff
  text: 新 Pod 同样卡住了，因为故障在节点上。
stuck-creating/messages.retried.next:
  source: iqc4ud
  linted: w7p289
  text: 它的事件里写了什么？
stuck-creating/messages.wrong-file.expected:
  source: mlyxq1
  linted: s91j1c
  text: web-3 正常运行
stuck-creating/messages.wrong-file.observed:
  source: upwd7a
  linted: z411dq
  text: 它没有运行
stuck-creating/messages.wrong-file.happened:
  source: hl96sm
  linted: 1k2gio
  text: 移走的是正常的那份 conflist，containerd 用的仍是另一份。
stuck-creating/messages.wrong-file.next:
  source: 198k57
  linted: 7297xi
  text: 把它放回去。报错里提到的是哪个插件？
stuck-creating/messages.no-conflist.expected:
  source: 404y3v
  linted: sctl4l
  text: 节点处于 Ready 状态
stuck-creating/messages.no-conflist.observed:
  source: wk1wab
  linted: zmctzm
  text: 节点为 NotReady
stuck-creating/messages.no-conflist.happened:
  source: 0hrhs0
  linted: vomcxq
  text: '`worker-1` 变成了 `NotReady`，因为节点必须有一份有效的 conflist。'
stuck-creating/messages.no-conflist.next:
  source: 33b83f
  linted: yc1g8l
  text: 撤销这一步。运行中的 Pod 是按其中一份 conflist 配好的，那份没有问题。
stuck-creating/messages.never-wired.expected:
  source: byffvv
  linted: lmb6ss
  text: 三个 web Pod 都在
stuck-creating/messages.never-wired.observed:
  source: 0vkg26
  linted: 0hn4jr
  text: 有一个被删除过
stuck-creating/messages.never-wired.happened:
  source: f5q9a0
  linted: 01esbq
  text: 虽然缺少插件，`web-3` 还是删除了，因为 ADD 从未成功时，containerd 会忽略 DEL 的失败。
stuck-creating/messages.never-wired.next:
  source: dkb8fa
  linted: 4yj27l
  text: 撤销这一步，或者重新创建这个 Pod。
stuck-creating/messages.deleted.expected:
  source: byffvv
  linted: lmb6ss
  text: 三个 web Pod 都在
stuck-creating/messages.deleted.observed:
  source: 0vkg26
  linted: 0hn4jr
  text: 有一个被删除过
stuck-creating/messages.deleted.happened:
  source: 0u2f1k
  linted: 4ahybv
  text: 三个 web Pod 少了一个，而删除 Pod 修不好节点。
stuck-creating/messages.deleted.next:
  source: dkb8fa
  linted: 4yj27l
  text: 撤销这一步，或者重新创建这个 Pod。
stuck-creating/messages.moved.expected:
  source: qo7txh
  linted: 8cbjmj
  text: web-3 在 worker-1 上
stuck-creating/messages.moved.observed:
  source: 86hh9k
  linted: tpnx8z
  text: 它在另一个节点上
stuck-creating/messages.moved.happened:
  source: 5fpuxt
  linted: 6ttvpw
  text: '`web-3` 在另一个节点上运行了，但这修不好 `worker-1`。'
stuck-creating/messages.moved.next:
  source: yftpau
  linted: ikjglc
  text: 撤销这一步，修复 `worker-1`。
stuck-creating/messages.unreachable.expected:
  source: 8bpjbs
  linted: kkxy7l
  text: ping 收到应答
stuck-creating/messages.unreachable.observed:
  source: nye0kp
  linted: js5dgl
  text: 没有应答
stuck-creating/messages.unreachable.happened:
  source: 2abo6f
  linted: ca9nmm
  text: '`web-3` 已经运行，但仍有问题：{found}。'
stuck-creating/messages.unreachable.next:
  source: gd5fx2
  linted: umc8dy
  text: 重新开始，不要改动路由和那份正常的 conflist。
stuck-creating/messages.next-pod.expected:
  source: iiec16
  linted: f4f3ra
  text: 节点已修复
stuck-creating/messages.next-pod.observed:
  source: e628ao
  linted: ysprmr
  text: 下一个 Pod 卡住了
stuck-creating/messages.next-pod.happened:
  source: ude1vd
  linted: imr5ug
  text: '`web-3` 运行起来了，但 `worker-1` 上的下一个 Pod 又卡住了。'
stuck-creating/messages.next-pod.next:
  source: 1olob1
  linted: 77ki1e
  text: 现在哪个 conflist 排在最前？
stuck-creating/hints.0:
  source: 68eh2t
  linted: psie3z
  text: 查看 `kubectl describe pod web-3` 输出的末尾，再列出 `worker-1` 上的 `/etc/cni/net.d`。
stuck-creating/hints.1:
  source: lfduw7
  linted: w5a34j
  text: containerd 只使用按字母顺序排在最前的 conflist。运行 `ssh worker-1 mv /etc/cni/net.d/10-calico.conflist /tmp`。
stuck-creating/simplified.0:
  source: odb39k
  linted: lwbj04
  text: 卷挂载失败也是这个状态，但事件是 `FailedMount`。
there-and-back/task:
  source: gx1los
  linted: fa529m
  text: |-
    # 有去有回

    两个 Pod 都在运行，但 `api` 发出的 ping 收不到应答。**把每个节点的 Pod CIDR 路由到该节点**，不使用 NAT，直到 `web` 能应答 `api`。
there-and-back/level.cue:
  source: ppijuj
  linted: nn69ez
  text: 用 web 所在节点的地址补全命令。
there-and-back/level.learned:
  source: bqdk9m
  linted: 98z40s
  text: '**网络插件**。它用路由（Flannel 的 `host-gw`、Calico 的 BGP）或覆盖网络（Flannel 和 Cilium 默认的 VXLAN）打通各节点的 Pod CIDR。可要是节点之间隔着路由器呢？'
there-and-back/checks.arrives.title:
  source: pc88r4
  linted: z3d54b
  text: ping 能到达 worker-1 的 Pod CIDR
there-and-back/checks.replies.title:
  source: rfnwzg
  linted: klwz83
  text: 应答能到达 worker-2 的 Pod CIDR
there-and-back/messages.arrives.expected:
  source: 8bpjbs
  linted: kkxy7l
  text: ping 收到应答
there-and-back/messages.arrives.observed:
  source: nye0kp
  linted: js5dgl
  text: 没有应答
there-and-back/messages.arrives.happened:
  source: 3aviog
  linted: zbkntk
  text: '`worker-2` 没有把 ping 路由给 `worker-1`。'
there-and-back/messages.arrives.next:
  source: onnb3q
  linted: w1cf8t
  text: '`ssh worker-2 ip route get 10.244.0.2` 会显示它的去向。'
there-and-back/messages.to-the-router.expected:
  source: 8bpjbs
  linted: kkxy7l
  text: ping 收到应答
there-and-back/messages.to-the-router.observed:
  source: nye0kp
  linted: js5dgl
  text: 没有应答
there-and-back/messages.to-the-router.happened:
  source: d2dt3s
  linted: rma2kw
  text: '`worker-2` 把 ping 发给了默认网关，而这台路由器没有任何 Pod CIDR 的路由。'
there-and-back/messages.to-the-router.next:
  source: gqshqh
  linted: zgm4q2
  text: '`10.244.0.0/24` 属于哪个节点？该节点的地址是什么？'
there-and-back/messages.no-neighbor.expected:
  source: 8bpjbs
  linted: kkxy7l
  text: ping 收到应答
there-and-back/messages.no-neighbor.observed:
  source: nye0kp
  linted: js5dgl
  text: 没有应答
there-and-back/messages.no-neighbor.happened:
  source: g1i7eq
  linted: bispwz
  text: 路由添加失败，因为 `via` 后面必须是节点之间那条链路上的地址。
there-and-back/messages.no-neighbor.next:
  source: 6mxhcf
  linted: i8kl7f
  text: '`kubectl get nodes -o wide` 会列出节点的地址。'
there-and-back/messages.wrong-node.expected:
  source: 8bpjbs
  linted: kkxy7l
  text: ping 收到应答
there-and-back/messages.wrong-node.observed:
  source: nye0kp
  linted: js5dgl
  text: 没有应答
there-and-back/messages.wrong-node.happened:
  source: u89gjl
  linted: eetoge
  text: 路由已存在，但下一跳不是对端节点。
there-and-back/messages.wrong-node.next:
  source: 6mxhcf
  linted: i8kl7f
  text: '`kubectl get nodes -o wide` 会列出节点的地址。'
there-and-back/messages.no-next-hop.expected:
  source: 8bpjbs
  linted: kkxy7l
  text: ping 收到应答
there-and-back/messages.no-next-hop.observed:
  source: nye0kp
  linted: js5dgl
  text: 没有应答
there-and-back/messages.no-next-hop.happened:
  source: i45mj4
  linted: 15wn6g
  text: 这条路由没有 `via`，所以节点直接在链路上找这个 Pod，而链路上并没有 Pod。
there-and-back/messages.no-next-hop.next:
  source: 1pbqgy
  linted: z1qvjn
  text: 数据包下一步该交给哪个节点？
there-and-back/messages.own-pods.expected:
  source: 8bpjbs
  linted: kkxy7l
  text: ping 收到应答
there-and-back/messages.own-pods.observed:
  source: nye0kp
  linted: js5dgl
  text: 没有应答
there-and-back/messages.own-pods.happened:
  source: 2q02p0
  linted: l1a1ud
  text: 这条路由把发给本节点 Pod 的包送到了别处。
there-and-back/messages.own-pods.next:
  source: vkb23a
  linted: w9sxn8
  text: 撤销这一步。每个节点需要的是通往对端 Pod CIDR 的路由。
there-and-back/messages.replies.expected:
  source: 8bpjbs
  linted: kkxy7l
  text: ping 收到应答
there-and-back/messages.replies.observed:
  source: nye0kp
  linted: js5dgl
  text: 没有应答
there-and-back/messages.replies.happened:
  source: vl104u
  linted: ipch6p
  text: 收不到应答：{found}。
there-and-back/messages.replies.next:
  source: kmlscu
  linted: qua64o
  text: 每个节点只需要一条路由，撤销其他修改。
there-and-back/messages.no-way-back.expected:
  source: 8bpjbs
  linted: kkxy7l
  text: ping 收到应答
there-and-back/messages.no-way-back.observed:
  source: nye0kp
  linted: js5dgl
  text: 没有应答
there-and-back/messages.no-way-back.happened:
  source: a8awhc
  linted: 5uqo2m
  text: '`web` 收到了 ping，但应答丢在了路由器上，因为这里没有插件来分发路由。'
there-and-back/messages.no-way-back.next:
  source: 2xu35u
  linted: qbeb2w
  text: 应答由哪个节点转发？要发往哪个 Pod CIDR？
there-and-back/messages.too-narrow.expected:
  source: 7z5bks
  linted: 4m63q0
  text: 覆盖整个 Pod CIDR 的路由
there-and-back/messages.too-narrow.observed:
  source: vxnvtx
  linted: 5ien52
  text: 路由只覆盖了一部分
there-and-back/messages.too-narrow.happened:
  source: biqyrn
  linted: 4joqew
  text: 你的路由只覆盖了该节点 Pod CIDR 的一部分。
there-and-back/messages.too-narrow.next:
  source: tqzlbf
  linted: tlirvz
  text: 下一个 Pod 可能分到其中任何一个地址。
there-and-back/messages.too-wide.expected:
  source: 5v74fo
  linted: svcuzn
  text: 只针对 Pod CIDR 的路由
there-and-back/messages.too-wide.observed:
  source: 1g1q4f
  linted: z9i7jd
  text: 路由还覆盖了其他地址
there-and-back/messages.too-wide.happened:
  source: j90thz
  linted: bprorw
  text: 有些数据包不是发给 Pod 的，本该交给路由器，现在却也走了你添加的路由。
there-and-back/messages.too-wide.next:
  source: e8v3nk
  linted: 8e365r
  text: 撤销这一步，只为 Pod CIDR 添加路由。
there-and-back/messages.translated.expected:
  source: p0of6k
  linted: l3n8se
  text: Pod 看到的是对方的真实地址
there-and-back/messages.translated.observed:
  source: mpu4uf
  linted: twy3ag
  text: 源地址被改写了
there-and-back/messages.translated.happened:
  source: i1j693
  linted: x3rs6q
  text: 现在有 NAT 规则改写了 ping，Pod 就分不清是哪个 Pod 在访问自己了。
there-and-back/messages.translated.next:
  source: zp10yi
  linted: whxlv4
  text: 删掉这条规则，改为给应答添加路由。
there-and-back/messages.refused.expected:
  source: 8bpjbs
  linted: kkxy7l
  text: ping 收到应答
there-and-back/messages.refused.observed:
  source: vry16x
  linted: 3vp8sm
  text: 命令被拒绝了
there-and-back/messages.refused.happened:
  source: ff15y6
  linted: u358ha
  text: 这条命令被拒绝了，所以没有改变任何配置。
there-and-back/messages.refused.next:
  source: wtlxw2
  linted: c4ovnh
  text: 报错里写了哪一部分有问题。
there-and-back/hints.0:
  source: ygui66
  linted: w0gjhx
  text: 在 `worker-2` 上，把 `10.244.0.0/24` 的下一跳设为 `192.168.64.3`。在 `worker-1` 上，把 `10.244.1.0/24` 的下一跳设为 `192.168.64.4`。
there-and-back/simplified.0:
  source: eyfjo5
  linted: jsuhp6
  text: Calico 和 Cilium（基于 eBPF）还能执行 NetworkPolicy，Flannel 本身不能。
there-and-back/simplified.1:
  source: gmh0gl
  linted: h1y2ky
  text: Calico 的标准安装也使用覆盖网络，除非你把它关掉。
there-and-back/simplified.2:
  source: do9dy4
  linted: 9x1bnm
  text: 节点在同一链路上，这些路由才有效。覆盖网络则可以跨越路由器。
there-and-back/simplified.3:
  source: fbiwdy
  linted: h2wvg7
  text: eBPF 可以在内核中运行程序。Cilium 用这些程序转发数据包，节点之间仍然走路由或覆盖网络。
write-the-conflist/task:
  source: 4kx504
  linted: 9ixc1b
  text: |-
    # 编写 CNI 配置

    `worker-1` 的 `/etc/cni/net.d` 是空的，所以节点处于 `NotReady` 状态，`a` 和 `b` 两个 Pod 都在等待网络。补全 `pods.conflist`，然后点击“**提交配置**”，把它安装到节点上。

    把 Pod 接到名为 `cni0` 的网桥上，地址从 `10.22.0.0/24` 中分配，并把每个 Pod 的**入站**带宽限制为 10 Mbit/s。完成标准：两个 Pod 能互相 ping 通，也能 ping 通互联网上的一台主机：

    [[1]]
write-the-conflist/steps.ready, addresses, each-other:
  source: ax3jli
  linted: twr9uy
  text: Pod `a` 和 `b` 正在等待网络。补全 `pods.conflist` 并点击“**提交配置**”：把它们接到网桥 `cni0` 上实现互通，地址从 `10.22.0.0/24` 分配。
write-the-conflist/steps.internet:
  source: t3e3jb
  linted: fyi2dz
  text: 接着打通 Pod 到互联网的路径，ping 203.0.113.10 要有应答。
write-the-conflist/steps.shaping:
  source: iu4e2j
  linted: 49xqph
  text: 一次下载就可能占满节点的链路。把**进入**每个 Pod 的流量限制在 10 Mbit/s。
write-the-conflist/checks.ready.title:
  source: 09x2vm
  linted: n5roo5
  text: 节点处于 Ready 状态
write-the-conflist/checks.ready.proves:
  source: t4mqr5
  linted: gmfzv4
  text: 运行时发现配置目录有变化，自动加载了你的文件。
write-the-conflist/checks.addresses.title:
  source: swxtpr
  linted: np8mem
  text: 两个 Pod 的地址都在 10.22.0.0/24 中
write-the-conflist/checks.addresses.proves:
  source: qjdpz9
  linted: sn2bj7
  text: 两个 Pod 的插件链都执行成功了。
write-the-conflist/checks.each-other.title:
  source: rn93pi
  linted: 8cxwil
  text: 两个 Pod 能互通
write-the-conflist/checks.each-other.proves:
  source: pqkuc1
  linted: 1osz70
  text: 两个 Pod 都通过 veth pair 接在同一个网桥上。
write-the-conflist/checks.internet.title:
  source: sk1ugc
  linted: rug3tj
  text: Pod 能访问外部主机
write-the-conflist/checks.internet.proves:
  source: cwn04y
  linted: 4n53ps
  text: 有了默认路由和网关，请求才出得去；有了地址伪装，回包才回得来。
write-the-conflist/checks.shaping.title:
  source: owrpcc
  linted: ycmk2x
  text: 每个 Pod 的入站带宽限制为 10 Mbit/s
write-the-conflist/checks.shaping.proves:
  source: 48x9ja
  linted: 7fdxcf
  text: bandwidth 插件用的是内核的流量控制（tc），不像 CPU 和内存那样靠 cgroup 限制。
write-the-conflist/messages.addresses/prefix.expected:
  source: 55n6v7
  linted: 50u49w
  text: 地址的前缀长度为 /24
write-the-conflist/messages.addresses/prefix.happened:
  source: zxro9z
  linted: 8cm2gq
  text: '`a` 的地址前缀长度不是 /24。'
write-the-conflist/messages.addresses/prefix.next:
  source: s9i7fq
  linted: 5e7azw
  text: 把文件里的子网与 `10.22.0.0/24` 对比一下。
write-the-conflist/messages.each-other/bridge.expected:
  source: xeohei
  linted: pdkgbj
  text: Pod 通过网桥 cni0 相连
write-the-conflist/messages.each-other/bridge.observed:
  source: 5ae9yo
  linted: z2n2f2
  text: 它们能互通，但 cni0 上没有接任何网卡
write-the-conflist/messages.each-other/bridge.happened:
  source: inbi3g
  linted: fbgln1
  text: Pod 之间能互通，但 `cni0` 上没有接任何接口。
write-the-conflist/messages.each-other/bridge.next:
  source: 69jolb
  linted: cjknlt
  text: 执行 `ssh worker-1 ip link`。这些 veth 网卡有没有 master？是哪个设备？
write-the-conflist/messages.ready.expected:
  source: 404y3v
  linted: sctl4l
  text: 节点处于 Ready 状态
write-the-conflist/messages.ready.observed:
  source: oo3ore
  linted: 8b9aym
  text: 节点处于 NotReady 状态
write-the-conflist/messages.ready.happened:
  source: y85jzf
  linted: s36xrx
  text: '`worker-1` 一直是 `NotReady`。'
write-the-conflist/messages.ready.next:
  source: 2vdc1n
  linted: 1uwdhi
  text: 运行时没能加载你的文件。执行 `ssh worker-1 crictl info`，从 lastCNILoadStatus 中查看原因。
write-the-conflist/messages.addresses.expected:
  source: ub5pl1
  linted: 3b9orh
  text: 每个 Pod 都有 10.22.0.0/24 中的地址
write-the-conflist/messages.addresses.observed:
  source: zemtg0
  linted: mz9uzr
  text: 至少有一个 Pod 没有这个网段中的地址
write-the-conflist/messages.addresses.happened:
  source: ono1ah
  linted: xln9mw
  text: 有 Pod 没拿到 `10.22.0.0/24` 中的地址。
write-the-conflist/messages.addresses.next:
  source: 466t1k
  linted: by7czu
  text: 先看 `kubectl get pods -o wide`，再到 `kubectl get events` 中查看插件的报错。
write-the-conflist/messages.addresses/chained-first.expected:
  source: bqpwma
  linted: gqaif8
  text: 每个 Pod 都有地址
write-the-conflist/messages.addresses/chained-first.observed:
  source: 62l7t3
  linted: lzx365
  text: bandwidth 报错：must be called as chained plugin
write-the-conflist/messages.addresses/chained-first.happened:
  source: o9vs4l
  linted: ef4s5y
  text: 有插件报错：“must be called as chained plugin”。
write-the-conflist/messages.addresses/chained-first.next:
  source: miheyn
  linted: jpuvlm
  text: 从头读一遍插件列表。轮到这个插件时，接口已经存在了吗？
write-the-conflist/messages.addresses/no-range.expected:
  source: bqpwma
  linted: gqaif8
  text: 每个 Pod 都有地址
write-the-conflist/messages.addresses/no-range.observed:
  source: jg0wby
  linted: isstg5
  text: host-local 报错：no IP ranges specified
write-the-conflist/messages.addresses/no-range.happened:
  source: cfuz1x
  linted: 56t1ud
  text: '`host-local` 报错：“no IP ranges specified”。'
write-the-conflist/messages.addresses/no-range.next:
  source: 8vcfwt
  linted: tdm35r
  text: 它该从文件的哪个位置得知可用的地址？
write-the-conflist/messages.addresses/no-ipam.expected:
  source: bqpwma
  linted: gqaif8
  text: 每个 Pod 都有地址
write-the-conflist/messages.addresses/no-ipam.observed:
  source: j2gnwl
  linted: gacu2l
  text: 网卡没有 IP 地址
write-the-conflist/messages.addresses/no-ipam.happened:
  source: ez3k7r
  linted: whx7de
  text: 插件执行完了，Pod 却没有 IP 地址。
write-the-conflist/messages.addresses/no-ipam.next:
  source: s8moru
  linted: h4b67a
  text: 文件里哪个插件负责分配地址？
write-the-conflist/messages.each-other.expected:
  source: myzuy0
  linted: 1tflln
  text: a 收到 b 的应答
write-the-conflist/messages.each-other.observed:
  source: nye0kp
  linted: js5dgl
  text: 没有应答
write-the-conflist/messages.each-other.happened:
  source: oe6rnf
  linted: nxpj3v
  text: '`a` ping `b` 没有收到应答。'
write-the-conflist/messages.each-other.next:
  source: m6bhfy
  linted: va69zy
  text: 确认两个 Pod 都有地址，并且 `ssh worker-1 bridge link` 显示有两个端口。
write-the-conflist/messages.internet.expected:
  source: lbd7gm
  linted: c1p9r8
  text: a 收到 203.0.113.10 的应答
write-the-conflist/messages.internet.observed:
  source: nye0kp
  linted: js5dgl
  text: 没有应答
write-the-conflist/messages.internet.happened:
  source: bttj2u
  linted: 0fiyvt
  text: '`a` 没有收到 203.0.113.10 的应答。'
write-the-conflist/messages.internet.next:
  source: i6co4k
  linted: i4zw6q
  text: 依次检查三个必要条件：Pod 中有默认路由，网桥上有地址，开启了地址伪装。
write-the-conflist/messages.internet/no-route.expected:
  source: lbd7gm
  linted: c1p9r8
  text: a 收到 203.0.113.10 的应答
write-the-conflist/messages.internet/no-route.observed:
  source: o05xr9
  linted: 186i71
  text: a 没有默认路由
write-the-conflist/messages.internet/no-route.happened:
  source: 9pwtby
  linted: 5cnqvd
  text: '`a` 没有通往互联网的默认路由。'
write-the-conflist/messages.internet/no-route.next:
  source: tbiie5
  linted: tv1km0
  text: 执行 `kubectl exec a -- ip route`。Pod 的路由来自 conflist 的哪一部分？
write-the-conflist/messages.internet/no-gateway.expected:
  source: lbd7gm
  linted: c1p9r8
  text: a 收到 203.0.113.10 的应答
write-the-conflist/messages.internet/no-gateway.observed:
  source: atvpde
  linted: 9l2b3r
  text: 网关地址没有配在任何网卡上
write-the-conflist/messages.internet/no-gateway.happened:
  source: 1c33kn
  linted: worzx4
  text: '`a` 有默认路由，但网关没有响应。'
write-the-conflist/messages.internet/no-gateway.next:
  source: 13go4h
  linted: 1chu12
  text: 从 `kubectl exec a -- ip route` 的输出中找到网关，再到 `ssh worker-1 ip addr` 的输出中找这个地址。
write-the-conflist/messages.internet/no-masquerade.expected:
  source: lbd7gm
  linted: c1p9r8
  text: a 收到 203.0.113.10 的应答
write-the-conflist/messages.internet/no-masquerade.observed:
  source: j8su2o
  linted: l5m9us
  text: 数据包发出时，源地址仍是 Pod 的地址
write-the-conflist/messages.internet/no-masquerade.happened:
  source: sop7lk
  linted: znx0c5
  text: ping 的源地址仍是 Pod 自己的地址，没有收到应答。
write-the-conflist/messages.internet/no-masquerade.next:
  source: 5ln23o
  linted: lhkfqe
  text: 互联网上的主机能把应答发回这个地址吗？
write-the-conflist/messages.shaping.expected:
  source: sl49se
  linted: dn2zie
  text: 每个 Pod 各有一条 10 Mbit/s 的限速规则
write-the-conflist/messages.shaping.observed:
  source: vgce78
  linted: l62zdc
  text: 节点上 `tc qdisc show` 列出的内容与此不符
write-the-conflist/messages.shaping.happened:
  source: 15kxei
  linted: ctz7o1
  text: 节点上并不是每个 Pod 恰好有一条 10 Mbit/s 的限速。
write-the-conflist/messages.shaping.next:
  source: dlaf7y
  linted: fm2i0p
  text: 对照 `ssh worker-1 tc qdisc show`，检查限速的速率和方向。
write-the-conflist/hints.0:
  source: 5tgm0l
  linted: z63a21
  text: plugins 列表需要两个对象，各有一个 type。第一个创建接口，第二个给它限速。
write-the-conflist/hints.1:
  source: 8yzwcd
  linted: f1ijmd
  text: bridge 这一项需要 bridge、isGateway、ipMasq，以及包含 type、ranges 和 routes 的 ipam 部分。bandwidth 排在第二项，需要指定速率和突发量。
write-the-conflist/hints.2:
  source: ue781g
  linted: 03s4n4
  text: '使用 `"ipam": {"type": "host-local", "ranges": [[{"subnet": "10.22.0.0/24"}]], "routes": [{"dst": "0.0.0.0/0"}]}` 和 `{"type": "bandwidth", "ingressRate": 10000000, "ingressBurst": 10000000}`。'
write-the-conflist/simplified.0:
  source: wu3xe3
  linted: mh0t4q
  text: 开启 `ipMasq` 后，其他节点上的 Pod 也看不到源 Pod 的地址。真实的网络插件不会伪装发往任何 Pod 地址的流量。
write-the-conflist/simplified.1:
  source: uky4ug
  linted: k5fxli
  text: 限速的配置方式与真实节点相同，但模拟器不会真的延迟数据包。
quiz.own-plugin.stem:
  source: n2yawv
  linted: uzy000
  text: 某节点因为没有网络配置而处于 NotReady 状态，官方插件已经放在 /opt/cni/bin 中。你添加了一份使用 bridge 的有效 conflist，接下来会怎样？
quiz.own-plugin.options.own-plugin:
  source: 3wqs83
  linted: i3in3w
  text: 没有变化，除非自己编写插件
quiz.own-plugin.options.ready:
  source: pewaf0
  linted: 8uc2qn
  text: 节点自动变为 Ready
quiz.own-plugin.options.later:
  source: 9fi2yw
  linted: cva9u4
  text: 重启 containerd 后，节点变为 Ready
quiz.own-plugin.explanations.own-plugin:
  source: qxgp0p
  linted: fu39lx
  text: 不需要自己编写。规范是写给插件作者的，用户只需配置现成的插件。
quiz.own-plugin.explanations.ready:
  source: 0oxx4f
  linted: wkl7b7
  text: 运行时会自动发现并加载这个文件，然后向 kubelet 报告网络已就绪。
quiz.own-plugin.explanations.later:
  source: wqyzvj
  linted: m8m4i0
  text: 运行时能发现目录中的变化，所以不需要重启。
quiz.operations.stem:
  source: y8bmqj
  linted: b9cw45
  text: CNI 规范 1.1 版定义了下列哪些操作？
quiz.operations.options.add:
  source: g3hlxo
  linted: v4jx6l
  text: ADD：把容器接入网络
quiz.operations.options.resolve:
  source: bw8l62
  linted: 5mqhls
  text: RESOLVE：查询 Service
quiz.operations.options.gc:
  source: sbo2fb
  linted: wysscb
  text: GC：清理残留的资源
quiz.operations.options.balance:
  source: sjrvkg
  linted: makxi8
  text: BALANCE：分发连接
quiz.operations.options.check:
  source: o1aubc
  linted: ib72uh
  text: CHECK：检查容器的网络
quiz.operations.explanations.add:
  source: iis1ps
  linted: q64oxn
  text: ADD 为容器配置网络。与之对应的 DEL 负责拆除网络并释放地址。
quiz.operations.explanations.resolve:
  source: e95flk
  linted: y4gk2b
  text: 没有这个操作。Service 的域名由集群的 DNS 服务器解析。
quiz.operations.explanations.gc:
  source: ylrq1c
  linted: dwy30m
  text: GC 是 1.1 版新增的，用来回收因漏调 DEL 而泄漏的资源。
quiz.operations.explanations.balance:
  source: 2ju9hc
  linted: bg3t3d
  text: 没有这个操作。Service 的负载均衡由 kube-proxy 实现。
quiz.operations.explanations.check:
  source: b4focj
  linted: d30v9v
  text: CHECK 把当前状态与 ADD 的结果对比，不做任何修改。
quiz.order.stem:
  source: asg2r0
  linted: mfpeyl
  text: 一份 conflist 先后列出了 bridge 和 portmap，bridge 的 ipam 下是 host-local。创建 Pod 时，以下步骤按什么顺序发生？
quiz.order.options.container:
  source: fn2n39
  linted: tix0b3
  text: 容器启动
quiz.order.options.portmap:
  source: 8z8bcr
  linted: l4xiih
  text: 调用 portmap
quiz.order.options.bridge:
  source: fhi0l3
  linted: '128919'
  text: 调用 bridge
quiz.order.options.host-local:
  source: 4osunl
  linted: jpnhko
  text: 调用 host-local
quiz.order.explanations.right:
  source: 5wfuzj
  linted: 0yby3c
  text: bridge 调用 host-local 获取地址，portmap 需要用到这个地址，而容器要等网络配置完毕才启动。
quiz.order.explanations.wrong:
  source: fme15c
  linted: b4cyge
  text: 运行时从上到下调用列表中的插件，每个插件再调用自己的 IPAM 插件。容器最后启动。
quiz.who-assigns.stem:
  source: z12q4f
  linted: 4hjdtt
  text: 某个 Pod 的 IP 地址是 10.22.0.7。这个地址是哪个组件选定的？
quiz.who-assigns.options.bridge:
  source: 8zkxz9
  linted: 1mmzbv
  text: 节点上的 Linux 网桥
quiz.who-assigns.options.server:
  source: pyusat
  linted: r1oxud
  text: API 服务器
quiz.who-assigns.options.host-local:
  source: w23q5l
  linted: mvcbo9
  text: IPAM 插件
quiz.who-assigns.explanations.bridge:
  source: lryrv4
  linted: up58dv
  text: 网桥只负责转发帧。没有 IPAM 插件，Pod 就只有网卡，没有地址。
quiz.who-assigns.explanations.server:
  source: 1u1i9c
  linted: yz1gxr
  text: 要等 kubelet 上报 Pod 状态，API 服务器才知道这个地址。
quiz.who-assigns.explanations.host-local:
  source: 8ln1n3
  linted: pzpcc3
  text: 写在 ipam 下的插件（如 host-local）会选出一个空闲地址，并留下分配记录。
quiz.who-calls.stem:
  source: 6kxiag
  linted: 30t67l
  text: 新 Pod 在节点上启动时，是哪个进程执行了 /opt/cni/bin/bridge？
quiz.who-calls.options.containerd:
  source: 41zfcm
  linted: co1gah
  text: 容器运行时
quiz.who-calls.options.kubelet:
  source: i10uz5
  linted: 7q71la
  text: 节点上的 kubelet
quiz.who-calls.options.proxy:
  source: pwvrgs
  linted: 3ibc2d
  text: 节点上的 kube-proxy
quiz.who-calls.explanations.containerd:
  source: v8q0n5
  linted: 2e1we5
  text: 运行时应 kubelet 的请求创建沙箱，并在这个过程中调用插件。
quiz.who-calls.explanations.kubelet:
  source: m8ewkc
  linted: wg831i
  text: kubelet 只是请求创建沙箱。它自带的插件调用代码已在 Kubernetes 1.24 中移除。
quiz.who-calls.explanations.proxy:
  source: e0mshs
  linted: noo7tk
  text: kube-proxy 负责实现 Service，不参与新 Pod 接入网络的过程。
quiz.first-file.stem:
  source: brf2jp
  linted: rx4o2q
  text: /etc/cni/net.d 中有 05-pods.conflist 和 10-containerd-net.conflist。在 containerd 的默认设置下，新 Pod 会加入哪个网络？
quiz.first-file.options.both:
  source: owx2m6
  linted: xt7q0b
  text: 两个文件中的网络都加入
quiz.first-file.options.last:
  source: z3kyjb
  linted: 9s7fj8
  text: 10-containerd-net.conflist 中的网络
quiz.first-file.options.first:
  source: g1bo4o
  linted: qkndxm
  text: 05-pods.conflist 中的网络
quiz.first-file.explanations.both:
  source: lp6is0
  linted: oxs9gd
  text: 要加入多个网络，得修改运行时的设置，或者使用 Multus 之类的附加组件。
quiz.first-file.explanations.last:
  source: 0pivqq
  linted: 2ioo4f
  text: 这个数字不是优先级。文件按名称排序，生效的是第一个。
quiz.first-file.explanations.first:
  source: h6init
  linted: kn4mt0
  text: containerd 按文件名排序，只加载排在最前的文件，所以安装程序都用较小的数字作文件名前缀。
quiz.broken-file.stem:
  source: pfcn3o
  linted: o6lrm0
  text: 某节点使用 10-containerd-net.conflist，一切正常。同事添加了 05-pods.conflist，但其中的 JSON 无效。节点会怎样？
quiz.broken-file.options.not-ready:
  source: 4mvcx9
  linted: ly5y8z
  text: 状态变为 NotReady
quiz.broken-file.options.next:
  source: isjxta
  linted: 3yv1by
  text: 继续使用另一个文件
quiz.broken-file.options.known:
  source: mj75mu
  linted: q31vv5
  text: 继续使用缓存的配置
quiz.broken-file.explanations.not-ready:
  source: omen6u
  linted: k8sfu2
  text: 运行时加载第一个文件失败，于是没有了网络配置。正在运行的 Pod 网络不受影响，但新 Pod 只能等待。
quiz.broken-file.explanations.next:
  source: g7ik20
  linted: l6dxst
  text: 第一个文件无效时，containerd 不会改用下一个文件。
quiz.broken-file.explanations.known:
  source: cg8sva
  linted: 2jc071
  text: containerd 重新加载目录时会丢弃旧配置，所以无法沿用。
quiz.next-address.stem:
  source: 5i1l1h
  linted: gm8aw2
  text: host-local 把 10.22.0.2、10.22.0.3 和 10.22.0.4 依次分给了三个 Pod，随后删除了第二个 Pod。下一个 Pod 的地址，最后一段是多少？
quiz.next-address.explanations.right:
  source: zsomqb
  linted: 6ql2ou
  text: 答案是 5。host-local 从上次分配的地址接着往后分配，这样已释放的地址就不会马上复用。
quiz.next-address.explanations.wrong:
  source: e5v96g
  linted: 7yijbv
  text: host-local 把最近一次分配的地址记在 last_reserved_ip.0 中，然后取它之后的下一个空闲地址。
quiz.next-address.explanations.cni/first-gap:
  source: ey2ew5
  linted: dk4i58
  text: 这个地址确实空闲，但 host-local 要分配到网段末尾，才会回头使用它。
quiz.pool-size.stem:
  source: 52d68k
  linted: ofztyk
  text: 某节点使用 bridge 和 host-local，Pod CIDR 是 10.22.0.0/28。如果有 20 个 Pod 调度到这里，多少个能分到地址？
quiz.pool-size.explanations.right:
  source: naiisr
  linted: 0h8yyr
  text: 答案是 13。在 16 个地址中，网络地址、广播地址和网关各占一个。
quiz.pool-size.explanations.wrong:
  source: k9l7w7
  linted: bnbqrk
  text: /28 有 16 个地址，要减去网络地址、广播地址和网关。
quiz.pool-size.explanations.cni/gateway-is-free:
  source: sn7joc
  linted: fzrq20
  text: 有三个地址不能用：网络地址、广播地址和网桥上的网关地址。
quiz.pool-size.explanations.cni/the-limit-is-max-pods:
  source: m07r3x
  linted: 2om4g4
  text: kubelet 可以接收 110 个 Pod，但这个网段的地址会先耗尽。
quiz.past-the-node.stem:
  source: bsd8ri
  linted: pp5hge
  text: worker-1 上的一个容器使用 macvlan，地址位于节点所在的子网中。哪些节点能 ping 通它？
quiz.past-the-node.options.both:
  source: u6q15b
  linted: 1am67l
  text: worker-1 和 worker-2 都能
quiz.past-the-node.options.other-machine:
  source: mniy64
  linted: 9fjyeb
  text: worker-2 能，worker-1 不能
quiz.past-the-node.options.node:
  source: sopfd1
  linted: 7f2edm
  text: worker-1 能，worker-2 不能
quiz.past-the-node.explanations.both:
  source: x0frtm
  linted: nofkad
  text: 这个容器看起来就像网络上的另一台机器，但它所在的节点无法通过父接口访问它。
quiz.past-the-node.explanations.other-machine:
  source: 2cl46n
  linted: jfr5tr
  text: macvlan 把帧直接发到物理网络，绕过了 worker-1 的网络协议栈。
quiz.past-the-node.explanations.node:
  source: 7d1lf6
  linted: wcsiqr
  text: 使用 veth pair，且节点之间没有路由时才是这样。macvlan 通向的是物理网络。
quiz.bandwidth.stem:
  source: hypaim
  linted: dikbla
  text: 某个 Pod 的入站带宽限制为 10 Mbit/s。这个限制是靠什么实现的？
quiz.bandwidth.options.cgroup:
  source: w95sva
  linted: ozc7rd
  text: 该 Pod 在节点上的 cgroup
quiz.bandwidth.options.traffic-control:
  source: pspfr6
  linted: 1hfrae
  text: 内核的流量控制
quiz.bandwidth.options.proxy:
  source: vtsf9x
  linted: xeah4p
  text: kube-proxy 写入的规则
quiz.bandwidth.explanations.cgroup:
  source: epczbo
  linted: f4q9kk
  text: cgroup 能限制 CPU、内存、磁盘 I/O 和进程数，但没有限制网络带宽的控制器。
quiz.bandwidth.explanations.traffic-control:
  source: dus0a4
  linted: tspn5y
  text: bandwidth 插件在 Pod 的 veth pair 上挂了一个限速队列，用 tc qdisc show 可以看到。
quiz.bandwidth.explanations.proxy:
  source: 88xexq
  linted: vhxi3w
  text: kube-proxy 的规则只决定连接发往哪里，不管限速。
quiz.names.stem:
  source: 1ddnpw
  linted: nu3phb
  text: 某个 Pod 查询 Service web 的 IP 地址，由哪个组件响应？
quiz.names.options.cluster-dns:
  source: 3zuufw
  linted: gaty0f
  text: 集群的 DNS 服务器
quiz.names.options.plugin:
  source: 2gaiz2
  linted: ecepa9
  text: 节点上的 CNI 插件
quiz.names.options.kubelet:
  source: vgugzb
  linted: 8lj06m
  text: Pod 所在节点的 kubelet
quiz.names.explanations.cluster-dns:
  source: voza6c
  linted: 24d6qb
  text: DNS 服务器监听 Service 的变化，并负责解析它们的域名。
quiz.names.explanations.plugin:
  source: 31p18r
  linted: 3yr4vv
  text: CNI 插件配置好网络就退出了，规范中也没有域名解析这项操作。
quiz.names.explanations.kubelet:
  source: z7gr9v
  linted: h67a9l
  text: kubelet 负责配置 Pod 使用哪个 DNS 服务器，但自己不响应查询。
quiz.flannel-backend.stem:
  source: 7kjss2
  linted: q1ew01
  text: 节点分布在两个子网中，而你无权配置两者之间的路由器。Flannel 的哪种后端（Backend）能连通这些节点上的 Pod？
quiz.flannel-backend.options.either:
  source: se2iwk
  linted: 5cqxrw
  text: 两种都可以
quiz.flannel-backend.explanations.host-gw:
  source: owbv3s
  linted: f0zgx5
  text: 它只在节点上添加路由，适用于节点二层互通、中间没有路由器的情况。
quiz.flannel-backend.explanations.either:
  source: mg4ajr
  linted: 6lt4w9
  text: 没有隧道，路由器看到的就是 Pod 的地址，而它没有通往这些地址的路由。
quiz.flannel-backend.explanations.vxlan:
  source: 7ki3ff
  linted: n0qqm2
  text: 隧道的外层头部用的是节点地址，路由器本来就知道如何到达。
quiz.flannel-agent.stem:
  source: 8600dm
  linted: y6qxzg
  text: 装好 Flannel 后，所有节点都变为 `Ready`，但由于缺少 `subnet.env`，新 Pod 一直停在 `ContainerCreating`。应该先看什么？
quiz.flannel-agent.options.agent:
  source: a6ybgb
  linted: m202fx
  text: flanneld 的日志
quiz.flannel-agent.options.proxy:
  source: miotl5
  linted: b42nof
  text: kube-proxy 的日志
quiz.flannel-agent.options.scheduler:
  source: s40w3m
  linted: pg26nc
  text: 调度器的日志
quiz.flannel-agent.explanations.agent:
  source: fl45qu
  linted: d8j9n7
  text: 这个文件由 flanneld 写入。节点只要有了 conflist 就会就绪，哪怕 flanneld 已经崩溃。
quiz.flannel-agent.explanations.proxy:
  source: xdjzft
  linted: 8p0dbh
  text: kube-proxy 负责实现 Service，不参与为 Pod 配置网卡或地址。
quiz.flannel-agent.explanations.scheduler:
  source: f97och
  linted: lrs8ss
  text: 处于这个状态的 Pod 已经分配了节点，失败的是在节点上创建沙箱这一步。
quiz.choose-add-on.stem:
  source: 4xrlry
  linted: uigkuv
  text: 你希望数据中心的路由器学到通往 Pod 的路由，这样机架之间就不需要隧道了。哪项功能可以做到？
quiz.choose-add-on.options.masquerade:
  source: hlueqg
  linted: gv94b5
  text: bridge 插件的 `ipMasq`
quiz.choose-add-on.options.bgp:
  source: hhm3h8
  linted: c4ts9d
  text: Calico 的 BGP
quiz.choose-add-on.options.host-gw:
  source: y56hwi
  linted: u2ur0o
  text: Flannel 的 `host-gw`
quiz.choose-add-on.explanations.masquerade:
  source: 496k1l
  linted: kh8t7d
  text: 地址伪装把 Pod 的地址藏在节点地址后面，路由器对它们一无所知。
quiz.choose-add-on.explanations.bgp:
  source: 8euqew
  linted: umz0su
  text: 每个节点通告自己的 Pod 网段，运行 BGP 的路由器就会添加相应的路由。
quiz.choose-add-on.explanations.host-gw:
  source: tfloz9
  linted: re6d4s
  text: 这种后端只把路由写到节点上，节点之间的路由器毫不知情。
quiz.missing-route.stem:
  source: qiagkr
  linted: tx0zm9
  text: |-
    `worker-1` 上的 Pod `10.244.0.5` ping 不通 `worker-2` 上的 Pod `10.244.1.7`。`worker-1` 的路由没有问题，下面是 `worker-2` 的路由。哪一步出了错？

    ```text
    default via 192.168.64.1 dev eth0
    10.244.1.0/24 dev cni0 proto kernel scope link src 10.244.1.1
    192.168.64.0/24 dev eth0 proto kernel scope link src 192.168.64.4
    ```
quiz.missing-route.options.request:
  source: o82tsn
  linted: t6kd70
  text: 请求转发给了路由器
quiz.missing-route.options.reply:
  source: e8lqok
  linted: hhh413
  text: 回包发给了路由器
quiz.missing-route.options.bridge:
  source: a93gtx
  linted: cj4l78
  text: 回包又发回了网桥
quiz.missing-route.explanations.request:
  source: w6yb2a
  linted: 7bzn0s
  text: 请求发往 10.244.1.7，所以 10.244.1.0/24 这条路由会把它交给网桥。
quiz.missing-route.explanations.reply:
  source: v4rkh0
  linted: epn46t
  text: 只有默认路由能匹配 10.244.0.5。去程和回程各自都需要路由。
quiz.missing-route.explanations.bridge:
  source: utwc32
  linted: j7pudj
  text: 通往网桥的路由只覆盖 10.244.1.0/24，而回包要发往 10.244.0.5。
quiz.copied-conflist.stem:
  source: bhp7wv
  linted: 7tkz4y
  text: |-
    同事把一份 conflist 原样复制到了每个节点，其中的 `ipam` 部分如下。会出什么问题？

    ```json
    {
      "type": "host-local",
      "subnet": "10.244.0.0/16"
    }
    ```
quiz.copied-conflist.options.duplicates:
  source: 13z3e9
  linted: re7vr1
  text: 多个 Pod 分到同一个地址
quiz.copied-conflist.options.not-ready:
  source: b37eyq
  linted: xhy5f1
  text: 只有第一个节点能就绪
quiz.copied-conflist.options.rejected:
  source: 8h3a5a
  linted: 53neet
  text: API 服务器拒绝新 Pod
quiz.copied-conflist.explanations.duplicates:
  source: drboqy
  linted: hj0chi
  text: host-local 只知道本节点上的文件，所以各节点会分配出相同的地址。每个节点都需要自己的 Pod CIDR。
quiz.copied-conflist.explanations.not-ready:
  source: 3asnlg
  linted: d8jcxk
  text: 文件本身有效，运行时也不会拿它和其他节点的文件比较。
quiz.copied-conflist.explanations.rejected:
  source: wsaj39
  linted: b7q1bh
  text: Pod 保存时还没有地址，地址是 kubelet 之后才上报的。
quiz.plugin-deleted.stem:
  source: a6xd3f
  linted: oq8wua
  text: 清理脚本删掉了某个节点上的 `/opt/cni/bin/bridge`，而该节点的 conflist 要用到它。节点上哪些 Pod 会没有网络？
quiz.plugin-deleted.options.all:
  source: cjzt52
  linted: 3399iw
  text: 全部，而且立刻断网
quiz.plugin-deleted.options.restarted:
  source: qp62zo
  linted: 5q9zov
  text: 容器发生重启的 Pod
quiz.plugin-deleted.options.new:
  source: x9dzrz
  linted: hv8s09
  text: 之后创建的 Pod
quiz.plugin-deleted.explanations.all:
  source: nvet1v
  linted: w2c340
  text: 数据包不经过插件。插件创建的接口和路由都在内核里。
quiz.plugin-deleted.explanations.restarted:
  source: 0wlim4
  linted: oq9sob
  text: 容器重启后仍加入原来的沙箱，不会调用插件。
quiz.plugin-deleted.explanations.new:
  source: aqeft6
  linted: xsaqf7
  text: 每建一个沙箱都要运行插件。已有 Pod 的网络早已配好，不受影响。
quiz.no-default-route.stem:
  source: g4g251
  linted: z2rzml
  text: |-
    Pod `a` 能 ping 通同节点的 Pod，ping 其他节点上的 Pod 却立即失败，报 `Network is unreachable`。

    ```text
    $ kubectl exec a -- ip route
    10.244.0.0/24 dev eth0 scope link  src 10.244.0.2
    ```

    问题出在哪里？
quiz.no-default-route.options.pod:
  source: nxem70
  linted: m5x7xp
  text: Pod 没有通往自己子网之外的路由
quiz.no-default-route.options.node:
  source: hy7cjy
  linted: uvxj9y
  text: 节点没有通往对方 Pod CIDR 的路由
quiz.no-default-route.options.bridge:
  source: 4f2ccg
  linted: 9t266q
  text: veth pair 没有接到网桥上
quiz.no-default-route.explanations.pod:
  source: r23ill
  linted: np6l20
  text: 没有默认路由，数据包根本出不了 Pod。把 `0.0.0.0/0` 加到 conflist 的 `routes` 里，再重新创建 Pod。
quiz.no-default-route.explanations.node:
  source: ogmhm2
  linted: o46gdq
  text: 这也许是另一个故障，但这个数据包还到不了节点。Pod 里没有任何路由能匹配它的目的地址。
quiz.no-default-route.explanations.bridge:
  source: ldzolq
  linted: ohh7k8
  text: 发往同节点 Pod 的数据包要经过这个网桥，它们能送达，说明 Pod 已经接上了。
quiz.leaked-addresses.stem:
  source: du5wx5
  linted: imdjia
  text: |-
    某个节点的 Pod CIDR 是 `10.244.0.0/29`，上面运行着两个 Pod。第三个 Pod 一直处于 `ContainerCreating` 状态，事件里写着 `no IP addresses available`。

    ```text
    $ cd /var/lib/cni/networks/pods
    $ ls -1 10.*
    10.244.0.2
    10.244.0.3
    10.244.0.4
    10.244.0.5
    10.244.0.6
    ```

    问题出在哪里？
quiz.leaked-addresses.options.small:
  source: ajmfks
  linted: 0dgwie
  text: 子网太小，容不下三个 Pod
quiz.leaked-addresses.options.leaked:
  source: 21onjv
  linted: cvpo4y
  text: 有些地址一直没有释放
quiz.leaked-addresses.options.others:
  source: le6msh
  linted: zmvn1i
  text: 其余地址被其他节点上的 Pod 占用了
quiz.leaked-addresses.explanations.small:
  source: 0ou5xh
  linted: py5fgf
  text: /29 有五个地址可供 Pod 使用，列表里正是这五个。如果只占用了两个，是够用的。
quiz.leaked-addresses.explanations.leaked:
  source: tx5j0r
  linted: ishl7x
  text: 只要文件还在，`host-local` 就认为地址已被占用。其中三个属于没有经过 `DEL` 就消失的沙箱。
quiz.leaked-addresses.explanations.others:
  source: by16ok
  linted: buzbcl
  text: '`host-local` 对其他节点一无所知。只有本节点的运行时来申请地址，它才会在这里写入文件。'
quiz.why-no-sandbox.stem:
  source: 52gb5b
  linted: papj5x
  text: Pod `{pod}` 启动不了。请找出能说明原因的报错，并显示出来。
quiz.why-no-sandbox.explanations.right:
  source: ertu8r
  linted: tm34o1
  text: 节点上缺少插件 `{plugin}`，所以 Pod 没有沙箱。kubelet 通过事件报告这个错误，而不是写在 Pod 的状态里。
quiz.why-no-sandbox.explanations.wrong:
  source: nxanhf
  linted: t3iub8
  text: 状态只说明 Pod 在等待。找一找 kubelet 对它的几次尝试报告了什么。
quiz.why-no-sandbox.explanations.logs:
  source: 5wg191
  linted: sqq8tn
  text: 插件执行成功后容器才会启动，所以这个 Pod 还没有日志。kubelet 在别处报告这次失败。
quiz.add-the-route.stem:
  source: dp82ee
  linted: kvfhix
  text: 不同节点上的 Pod 互相不通。请用一条以 `ssh {node}` 开头的命令，在 `{node}` 上补上缺少的路由，范围不要超出所需。
quiz.add-the-route.explanations.right:
  source: 06ehlm
  linted: m73imq
  text: 发往 {missing}.0/24 的数据包原先沿默认路由去了路由器，现在则发给 {via}，也就是这些 Pod 所在的节点。
quiz.add-the-route.explanations.wrong:
  source: lnnpwp
  linted: bznlcq
  text: 这个节点需要一条路由，覆盖另一个节点的整个 Pod CIDR，并以那个节点的地址为下一跳。其他流量仍须发给路由器。
quiz.add-the-route.explanations.too-wide:
  source: 6o9hqv
  linted: e9d500
  text: 这条路由只该覆盖另一个节点的 Pod CIDR，其他流量仍然要发给路由器。
quiz.stuck-on-its-node.stem:
  source: a82yt6
  linted: f090qu
  text: 这是 `worker-1` 的 conflist，该节点的 Pod CIDR 是 {subnet}.0/24。两个节点的路由都正确，但它的新 Pod `a` 访问不了 `worker-2` 上的 Pod。请修正这个文件，并保持 {routed} 可达。
quiz.stuck-on-its-node.explanations.right:
  source: 93m1ih
  linted: 12dtc9
  text: Pod 里没有任何路由匹配目的地址，所以数据包根本没有离开 Pod。通常写 `0.0.0.0/0`，这样每个新 Pod 都有一条经过网桥的默认路由。
quiz.stuck-on-its-node.explanations.lost:
  source: c10817
  linted: yri1m1
  text: Pod 现在没有通往 {routed} 的路由。它的路由必须同时覆盖这个网段和其他节点上的 Pod。
quiz.stuck-on-its-node.explanations.wrong:
  source: trjj0t
  linted: ad1s5j
  text: 把 ping 的目的地址和 Pod 自己的路由对照一下，再找出这些路由来自哪一行。
quiz.stuck-on-its-node.explanations.every-pod:
  source: qa26tn
  linted: jt7hzn
  text: Pod 自己的路由必须覆盖 `worker-2` 上的 Pod 可能分到的所有地址。这些路由来自哪一行？
quiz.stuck-on-its-node.explanations.subnet:
  source: g489ad
  linted: stj6x0
  text: 其他节点把 {subnet}.0/24 路由到这个节点，所以它的 Pod 必须继续使用这个子网。
misconceptions.write-your-own.belief:
  source: 1zdl64
  linted: usz6x9
  text: CNI 是一份规范，所以我得自己编写插件。
misconceptions.write-your-own.truth:
  source: z7wp0v
  linted: x78ng8
  text: 安装并配置现成的插件即可。规范是写给插件和运行时的作者的。
misconceptions.every-file-counts.belief:
  source: g6tsbm
  linted: 4e95ro
  text: /etc/cni/net.d 中每多一个文件，Pod 就多一个网络。
misconceptions.every-file-counts.truth:
  source: 26d0ax
  linted: 641on6
  text: 默认情况下，运行时按文件名排序，只加载排在最前的文件。
misconceptions.next-file-helps.belief:
  source: 86qxz1
  linted: 8toc0f
  text: 一个配置文件无效，运行时就会使用下一个。
misconceptions.next-file-helps.truth:
  source: ibvspa
  linted: hvfsq9
  text: 这时 containerd 就没有了网络配置，节点会变为 NotReady。
misconceptions.plugins-stand-alone.belief:
  source: 954s24
  linted: 3zm7u4
  text: conflist 中的插件彼此独立，顺序无关紧要。
misconceptions.plugins-stand-alone.truth:
  source: yo24oq
  linted: 6j934e
  text: 每个插件都会收到前一个插件的结果，链式插件拿不到这个结果就会失败。
misconceptions.bridge-gives-addresses.belief:
  source: hvb1jd
  linted: 2hbl8s
  text: Pod 的地址由网桥分配。
misconceptions.bridge-gives-addresses.truth:
  source: xeyexs
  linted: mkvyfs
  text: 地址由 host-local 等 IPAM 插件分配，网桥只负责转发帧。
misconceptions.kubelet-calls.belief:
  source: w2zzlk
  linted: i9w8we
  text: CNI 插件由 kubelet 执行。
misconceptions.kubelet-calls.truth:
  source: 8rc0jg
  linted: 0e2lnv
  text: kubelet 请求创建沙箱，执行插件的是容器运行时。
misconceptions.first-gap.belief:
  source: z1ca0v
  linted: mqx7m9
  text: 新 Pod 会分到最小的空闲地址。
misconceptions.first-gap.truth:
  source: zlfmzp
  linted: rhvt7c
  text: host-local 从上次分配的地址接着往后分配，直到网段末尾才会回头复用地址。
misconceptions.gateway-is-free.belief:
  source: 2l9i7r
  linted: xfc49g
  text: 网段中的每个地址都可以给 Pod 使用。
misconceptions.gateway-is-free.truth:
  source: q0r7dr
  linted: gwh4lh
  text: 网络地址、广播地址和网关地址都不能用。
misconceptions.the-limit-is-max-pods.belief:
  source: q7jy2q
  linted: dq1awn
  text: 节点上的 Pod 数量只受 maxPods 限制。
misconceptions.the-limit-is-max-pods.truth:
  source: mpc7lq
  linted: mdih8e
  text: Pod CIDR 也是一种限制。网段太小的话，Pod 数还远没到 110，地址就耗尽了。
misconceptions.macvlan-reaches-its-node.belief:
  source: j2q520
  linted: 7fxn4n
  text: 节点能访问本机上的所有容器。
misconceptions.macvlan-reaches-its-node.truth:
  source: zc4jby
  linted: 0n6sd0
  text: macvlan 或 ipvlan 子接口会绕过节点的网络协议栈，所以节点无法通过父接口访问它。
misconceptions.every-machine-knows-the-range.belief:
  source: 0olg9f
  linted: k2r5ym
  text: 其他节点自动就能访问容器的地址。
misconceptions.every-machine-knows-the-range.truth:
  source: ks43c9
  linted: wt6cts
  text: 除非这个地址与它们二层互通且同属一个子网，否则就需要相应的路由。
misconceptions.cgroup-limits-bandwidth.belief:
  source: 32zmlg
  linted: z0ott6
  text: cgroup 能像限制内存一样限制带宽。
misconceptions.cgroup-limits-bandwidth.truth:
  source: jtvz8u
  linted: 6vrpdq
  text: 限制带宽的是内核的流量控制，由 bandwidth 插件来配置。
misconceptions.plugins-do-names.belief:
  source: 4v43c3
  linted: la0rsl
  text: Service 的域名由 CNI 插件解析。
misconceptions.plugins-do-names.truth:
  source: 52oqor
  linted: gg4kt8
  text: CNI 插件负责让容器接入和断开网络，解析域名的是集群的 DNS 服务器。
