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
