enforce-without-an-outage/task:
  source: 861b7m
  linted: yfma5m
  text: |-
    # 强制执行级别，又不中断服务

    命名空间 `shop` 没有设置 Pod 安全级别。这里本该只有 Deployment `web` 这一个工作负载，可以用 `curl http://worker-1:30080/` 测试它。

    1. **让这个命名空间强制执行 `restricted`**。
    2. 里面不能留下违反该级别的 Pod。
    3. `web` 必须仍能返回页面 `Open for orders`，它的 Pod 被删除后也一样。

    `web.yaml` 是当初安装用的清单。可以用 `kubectl edit` 或 `kubectl patch` 修改，也可以提交一份改过的副本。
enforce-without-an-outage/steps.running, survives:
  source: nkhr78
  linted: 1ozqdh
  text: 命名空间 `shop` 即将强制执行 Pod 安全级别 `restricted`，里面的 Pod 得先达标。这里只该有 Deployment `web`：把它改到达标，其余的清理掉。
enforce-without-an-outage/steps.enforced:
  source: 9kemuy
  linted: rsqj89
  text: '`shop` 中的 Pod 都已达标。现在配置命名空间，拒绝违反 `restricted` 现行规则的新 Pod。'
enforce-without-an-outage/checks.enforced.title:
  source: xv4l5d
  linted: km5o8u
  text: 命名空间拒绝违反 restricted 的 Pod
enforce-without-an-outage/checks.enforced.proves:
  source: bs12b5
  linted: yn2keu
  text: 只有 enforce 模式会拒绝 Pod。
enforce-without-an-outage/checks.running.title:
  source: 9xnu74
  linted: ueuj20
  text: 现有的 Pod 都不违反该级别
enforce-without-an-outage/checks.running.proves:
  source: td10in
  linted: nj49t3
  text: 准入控制只检查新 Pod，旧的要你自己替换或删除。
enforce-without-an-outage/checks.survives.title:
  source: 581e2b
  linted: gqwa3a
  text: Pod 重建后仍能返回页面
enforce-without-an-outage/messages.enforced.expected:
  source: qmd73g
  linted: jl30y1
  text: 普通的 nginx Pod 被拒绝
enforce-without-an-outage/messages.enforced.happened:
  source: c6w4ld
  linted: xvu26s
  text: '`shop` 没有以违反 `restricted` 为由拒绝普通的 nginx Pod。'
enforce-without-an-outage/messages.enforced.next:
  source: kncb9k
  linted: tvoqzf
  text: 运行 `kubectl get namespace shop --show-labels`，模式和级别都要检查。
enforce-without-an-outage/messages.enforced/version.expected:
  source: tko15s
  linted: j615n6
  text: 采用该级别的现行规则
enforce-without-an-outage/messages.enforced/version.happened:
  source: 774rdu
  linted: wiwl6o
  text: '`shop` 强制执行的是该级别的旧版本：{found}。'
enforce-without-an-outage/messages.enforced/version.next:
  source: az6ny5
  linted: jvu6l4
  text: 该级别的旧版本缺少一部分规则。去掉固定版本的标签。
enforce-without-an-outage/messages.running.expected:
  source: zguvjn
  linted: enqcsp
  text: 没有关于现有 Pod 的警告
enforce-without-an-outage/messages.running.happened:
  source: 8zbpfk
  linted: 8lsfvy
  text: '`shop` 中仍有 Pod 违反 `restricted`。'
enforce-without-an-outage/messages.running.next:
  source: e9qahy
  linted: 19tl57
  text: 用 `--dry-run=server` 设置命名空间的标签，只要级别有变化，就会列出违规项。替换或删除这些 Pod。
enforce-without-an-outage/messages.survives.expected:
  source: b92vpl
  linted: jf8rfa
  text: 新 Pod 返回页面“Open for orders”
enforce-without-an-outage/messages.survives.happened:
  source: 9b1lty
  linted: 4ut9lo
  text: 测试删除 `web` 的 Pod 后，页面没有恢复。
enforce-without-an-outage/messages.survives.next:
  source: 0j7ftx
  linted: cv2dky
  text: 查看 `kubectl get events -n shop`。每个容器都必须符合该级别，包括 Init 容器；以 root 运行的镜像还需要 `runAsUser`。
enforce-without-an-outage/facts.stray:
  source: g35jzi
  linted: rfmuxa
  text: '`shop` 中还有一个名为 `debug` 的 Pod。'
enforce-without-an-outage/milestones.stray.gained:
  source: fqqpq5
  linted: 3cihs5
  text: 遗留的 Pod `debug` 已删除。
enforce-without-an-outage/hints.0:
  source: v8uppf
  linted: 3ozu5z
  text: 加标签时先带上 `--dry-run=server` 试一试。它会就违反级别的 Pod 发出警告，并说明它们缺什么。
enforce-without-an-outage/hints.1:
  source: 30ue6a
  linted: 4ssqds
  text: 有一个 Pod 不该在这里。另一个有两个容器，级别对两者都适用。`runAsNonRoot` 只检查用户，不会替你选用户。
enforce-without-an-outage/hints.2:
  source: q0l0xn
  linted: jd1w28
  text: '删除 Pod `debug`。给 `render` 和 `web` 都设置 `runAsNonRoot: true`、`runAsUser: 101`、`allowPrivilegeEscalation: false`、`capabilities: { drop: [ALL] }` 和 `seccompProfile: { type: RuntimeDefault }`，然后加上标签。'
one-configmap/task:
  source: u1e8jq
  linted: va0s83
  text: |-
    # 约束需要调用 API 的 Pod

    Pod `banner` 通过运行 `sh /app/fetch.sh`，从 API 服务器读取 ConfigMap `banner`，此外什么都不需要。它的 Role 看起来范围很小，令牌却能读取 Secret `bank`，而且它能连接任何地方。

    1. **查出令牌为什么能读取 Secret，并收回这项权限**。ConfigMap 只允许它读自己的那个。ServiceAccount `backup` 必须仍能列出 `default` 里的 Secret。
    2. **创建 NetworkPolicy**，让 `banner` 只能连接 API 服务器和 DNS，不能再连接 `ledger:8080` 和互联网（比如 `198.51.100.7`）。可以复制 `egress.yaml` 作为起点。

    `kubectl exec banner -- sh /app/fetch.sh` 必须仍能正常运行。不要改动 Pod。
one-configmap/steps.token, backup:
  source: i8fclf
  linted: e2s3ec
  text: Pod `banner` 只需要 ConfigMap `banner`，它的令牌却能读取 Secret。这项权限本来是给 ServiceAccount `backup` 的，找到它的来源，缩小授权范围。
one-configmap/steps.network, fetches:
  source: wffth8
  linted: h5l2mo
  text: |-
    `banner` 里的入侵者仍能连接任何地址。复制一份 `egress.yaml` 来修改，只放行下面的脚本需要的 DNS 和 API 服务器端口。

    `kubectl exec banner -- sh /app/fetch.sh`
one-configmap/checks.token.title:
  source: vfk5cx
  linted: nxiw0s
  text: 令牌读不到 Secret，也读不到其他 ConfigMap
one-configmap/checks.token.proves:
  source: hq5kcf
  linted: 8h5gre
  text: 令牌拥有所属账号的权限，以及该账号所在各组的权限。
one-configmap/checks.network.title:
  source: 5mecxg
  linted: cj0lo4
  text: 只能连接 API 服务器和 DNS
one-configmap/checks.network.proves:
  source: 6aodx3
  linted: z303a3
  text: 出站策略可以按端点地址放行 API 服务器。
one-configmap/checks.fetches.title:
  source: nifmyy
  linted: syr8sh
  text: Pod 仍能获取自己的 ConfigMap
one-configmap/checks.backup.title:
  source: we41hw
  linted: ytxs3g
  text: 账号 backup 仍能列出 Secret
one-configmap/messages.token.expected:
  source: jg379t
  linted: 1frwu7
  text: 账号 banner 无法访问 Secret
one-configmap/messages.token.observed:
  source: o6syr3
  linted: heetfh
  text: 该账号仍能读取 Secret
one-configmap/messages.token.happened:
  source: 5kek2t
  linted: nnnddj
  text: ServiceAccount `banner` 仍能读取 Secret。
one-configmap/messages.token.next:
  source: d7u552
  linted: v48f1h
  text: 执行 `kubectl get rolebindings -o wide`。其中哪些绑定对这个账号生效？
one-configmap/messages.token/more.expected:
  source: war2uw
  linted: xp2bd4
  text: 除 ConfigMap banner 外没有其他权限
one-configmap/messages.token/more.observed:
  source: utl8m4
  linted: gdl8eo
  text: 该账号还能读取其他 ConfigMap 或创建 Pod
one-configmap/messages.token/more.happened:
  source: obusnp
  linted: 7kvi60
  text: '`banner` 现在能读取其他 ConfigMap 或创建 Pod。'
one-configmap/messages.token/more.next:
  source: 0acoxf
  linted: 5hfbpb
  text: 运行 `kubectl auth can-i --list --as=system:serviceaccount:default:banner`，收回你添加的权限。
one-configmap/messages.network.expected:
  source: ejkakl
  linted: 4xm08n
  text: 连不上 ledger 和互联网
one-configmap/messages.network.happened:
  source: bntl3m
  linted: o6li32
  text: '`banner` 仍能连接它用不到的服务端。'
one-configmap/messages.network.next:
  source: 82syey
  linted: sl0oxo
  text: 查看 `kubectl describe networkpolicy`。有策略选中这个 Pod 吗？每条规则除了端口，是否也写明了目标？
one-configmap/messages.network/more.expected:
  source: bag415
  linted: 5jaoih
  text: 不放行其他地址
one-configmap/messages.network/more.happened:
  source: tvg0vh
  linted: i0xcjd
  text: 除了 API 服务器和 DNS，`banner` 还能连接其他地址。
one-configmap/messages.network/more.next:
  source: j7kfv9
  linted: admxuy
  text: 只放行 API 服务器的那一个地址，前缀长度用 32。
one-configmap/messages.network/ports.expected:
  source: ufnemg
  linted: 0b126h
  text: 在 API 服务器所在的节点上只放行它的端口
one-configmap/messages.network/ports.happened:
  source: eiephp
  linted: baxw0a
  text: '`banner` 能连接 API 服务器所在节点的其他端口。'
one-configmap/messages.network/ports.next:
  source: foquon
  linted: zwldew
  text: etcd 和 kubelet 也在这个地址上监听。把端点的端口加到规则里。
one-configmap/messages.fetches.expected:
  source: 3t3dct
  linted: flxbqh
  text: 获取到 ConfigMap banner
one-configmap/messages.fetches.happened:
  source: uh22kz
  linted: qah4uy
  text: '`banner` 获取不到自己的 ConfigMap 了。'
one-configmap/messages.fetches.next:
  source: b677zc
  linted: 8ktdwm
  text: 403 说明少了权限。如果是超时，就对比你的策略和 `kubectl get endpointslice kubernetes`，并确认策略放行了 DNS。
one-configmap/messages.backup.expected:
  source: yw8h0k
  linted: uq95d7
  text: 账号 backup 可以列出 Secret
one-configmap/messages.backup.observed:
  source: b1voj9
  linted: e0xsr7
  text: 该账号失去了这项权限
one-configmap/messages.backup.happened:
  source: r9iw2a
  linted: 8v0tp2
  text: '`backup` 不能列出 Secret 了。'
one-configmap/messages.backup.next:
  source: jtsqu3
  linted: w8vi3k
  text: 备份依赖的也是这个绑定。把其中的角色单独绑定给这个账号。
one-configmap/facts.group:
  source: e7wpc7
  linted: ka7fob
  text: RoleBinding `nightly` 对 `default` 中的所有 ServiceAccount 都生效。
one-configmap/hints.0:
  source: b025hu
  linted: jim7qu
  text: 查看 `kubectl get rolebindings -o wide` 中组和 ServiceAccount 两列，再看 `kubectl get endpointslice kubernetes`。
one-configmap/hints.1:
  source: x82ult
  linted: y16d6s
  text: 每个 ServiceAccount 都属于所在命名空间的组。另外，在这个集群中，策略看到数据包时，Service 的地址和端口已经换成了端点的。
one-configmap/hints.2:
  source: 56vum3
  linted: n2cwq1
  text: 用 `--serviceaccount=default:backup` 重新创建绑定 `nightly`。给策略加一条规则，放行 `ipBlock` 192.168.64.2/32 的 6443 端口。
one-directory/task:
  source: 1uwhni
  linted: tv4d17
  text: |-
    # 只给日志收集器一个目录

    DaemonSet `collector` 每隔几秒打印节点上 `/var/log/shop/orders.log` 的最新一行。它的清单要的却远不止这些，而节点上的其他文件都是机密，其他日志也不例外。

    **编辑 `collector.yaml`**，让进入容器的入侵者：

    1. 无法通过任何卷接触节点上 `/var/log/shop` 以外的文件，这个目录里的文件也只以只读方式挂载；
    2. 看不到节点的进程，也用不了节点的设备和网络。

    `kubectl logs daemonset/collector` 必须仍能显示新订单。保留容器的命令。如果日志一直是空的，用 `ssh worker-1 ls -l /var/log/shop` 看看那个文件。
one-directory/steps.files:
  source: l4agpu
  linted: x6rto5
  text: '`collector` 只是从节点的 `/var/log/shop` 读取订单，可它一旦被入侵，整个节点就失守了。修改 `collector.yaml`，只允许它读取这个目录，再点击“**提交配置**”。'
one-directory/steps.processes:
  source: qjlxk9
  linted: zijn12
  text: 容器里的入侵者仍能看到节点的进程。把它们隐藏起来。
one-directory/steps.devices:
  source: bvtu4h
  linted: 4ikwuf
  text: 入侵者只要拿到磁盘设备，就又能读到所有文件。禁止容器访问节点的设备。
one-directory/checks.files.title:
  source: aa2h06
  linted: x0bx0b
  text: 只挂载网店的日志，并且只读
one-directory/checks.files.proves:
  source: gzm2nx
  linted: mcvp1v
  text: 卷的路径决定暴露什么，挂载方式决定能否修改。
one-directory/checks.processes.title:
  source: okbl8y
  linted: 4hiya3
  text: 看不到节点的进程
one-directory/checks.devices.title:
  source: sjcgxp
  linted: p5m3hp
  text: 用不了节点的设备和网络
one-directory/checks.collects.title:
  source: zw513h
  linted: um6z26
  text: 收集器能打印新订单
one-directory/messages.files.expected:
  source: 9xnjma
  linted: 7wsi21
  text: 没有 /var/log/shop 以外的节点路径
one-directory/messages.files.happened:
  source: xsqu92
  linted: tytwcf
  text: 收集器的挂载没有限制在 `/var/log/shop` 之内。
one-directory/messages.files.next:
  source: 6tr9j2
  linted: 8j5ikz
  text: 只读挂载仍会暴露路径下的所有内容。缩小卷本身的路径。
one-directory/messages.files/writable.expected:
  source: 71kc0y
  linted: ulx44i
  text: 挂载拒绝写入
one-directory/messages.files/writable.happened:
  source: urxa0b
  linted: oqd3qy
  text: 测试没能确认节点文件是只读的。
one-directory/messages.files/writable.next:
  source: d6s26n
  linted: g0saku
  text: 入侵者可以伪造或清除日志。在卷挂载的配置里找一项能阻止它的设置。
one-directory/messages.processes.expected:
  source: 8erf8z
  linted: 2l1tdo
  text: 容器的进程列表里没有 kubelet
one-directory/messages.processes.happened:
  source: 2k5kad
  linted: 7g7p8f
  text: 测试在容器内查找节点的 kubelet，结果是：{found}。
one-directory/messages.processes.next:
  source: ya6kfi
  linted: uit1z0
  text: 运行 `kubectl exec daemonset/collector -- ps`。Pod 的哪项配置共享了节点的 PID 命名空间？
one-directory/messages.devices.expected:
  source: coa0zm
  linted: me8u4y
  text: /dev 里没有节点的磁盘
one-directory/messages.devices.happened:
  source: xx0sj9
  linted: 3ej2kq
  text: 测试在容器内查找节点的磁盘，结果是：{found}。
one-directory/messages.devices.next:
  source: 2zvth9
  linted: ezxj2s
  text: 读日志不需要设备。容器的哪项配置把设备全都给了它？
one-directory/messages.devices/network.expected:
  source: lqob88
  linted: x8gmbf
  text: Pod 有自己的网络命名空间
one-directory/messages.devices/network.happened:
  source: kwur76
  linted: 8wx6di
  text: Pod 与节点共用网络。
one-directory/messages.devices/network.next:
  source: fl5ghd
  linted: t6lix0
  text: 收集器只是读文件，去掉 `hostNetwork`。
one-directory/messages.collects.expected:
  source: b0f8gi
  linted: 66ltre
  text: 收集器的日志里出现新订单
one-directory/messages.collects.happened:
  source: 943sgn
  linted: w16ad6
  text: 新订单没有出现在收集器的日志中。
one-directory/messages.collects.next:
  source: juxoie
  linted: rn1xak
  text: 查看 `kubectl logs daemonset/collector`。文件还在命令使用的路径上吗？容器的用户或组有权读取它吗？
one-directory/phrases.writable:
  source: 8ijw2c
  linted: xy7pyd
  text: '`{found}` 以可写方式挂载了节点目录'
one-directory/hints.0:
  source: sux93q
  linted: f7rkna
  text: 清单里有三项配置通向节点。读一个文件需要其中哪一项？
one-directory/hints.1:
  source: ey3qdu
  linted: 97uv33
  text: 卷的 `path` 在节点上，`mountPath` 在容器里。缩小其中一个，另一个也得跟着改，命令才能找到文件。
one-directory/hints.2:
  source: 9ckr1c
  linted: j6z2xv
  text: '去掉 `hostPID` 和 `privileged`。把节点的 `/var/log/shop` 挂载到 `/host/var/log/shop`，并设置 `readOnly: true`。'
profile-on-every-node/task:
  source: 2q4o36
  linted: 2fav9k
  text: |-
    # 一份配置文件，两个节点

    DaemonSet `resizer` 要处理陌生人上传的内容，所以本该使用 `no-mkdir.json` 里经安全团队批准的 seccomp 配置文件。它在 `worker-2` 上的 Pod 起不来。`worker-1` 上的倒是在运行，但从没测试过。

    **让 `resizer` 在两个节点上都运行起来，并由配置文件拒绝 `mkdir /tmp/tools`**。正在运行的 Pod 和以后重建的 Pod 都要满足这一点，而且必须仍能在 `/tmp` 里写文件。

    可以用 `ssh` 和 `scp` 访问节点。
profile-on-every-node/steps.runs:
  source: 2tcto0
  linted: 0t4f9j
  text: |-
    DaemonSet `resizer` 在 `worker-2` 上启动不了。查明这个节点缺什么，用 `ssh` 和 `scp` 补上。

    `kubectl get pods -o wide`
profile-on-every-node/steps.refuses, writes:
  source: zhwmst
  linted: fldt9t
  text: 两个 Pod 都在运行，但都遵守已批准的 `no-mkdir.json` 吗？像入侵者那样在每个 Pod 中试试 `mkdir /tmp/tools`，确保 seccomp 都会拒绝。
profile-on-every-node/checks.runs.title:
  source: 1fha3y
  linted: n8efwr
  text: 每个节点上都有就绪的 Pod
profile-on-every-node/checks.runs.proves:
  source: gtmzfy
  linted: nyut4w
  text: Localhost 配置文件必须存在于运行容器的节点上。
profile-on-every-node/checks.refuses.title:
  source: doc3u8
  linted: gbnxh8
  text: 配置文件在两个节点上都拒绝 mkdir
profile-on-every-node/checks.refuses.proves:
  source: 2sd7ey
  linted: cze9jt
  text: 每个节点各有一份配置文件，在创建容器时读取。
profile-on-every-node/checks.writes.title:
  source: zzo5ff
  linted: swjqcu
  text: 应用仍能写文件
profile-on-every-node/messages.runs.expected:
  source: qdh4wt
  linted: vwl4nd
  text: 2 个就绪的 Pod
profile-on-every-node/messages.runs.happened:
  source: eqyqai
  linted: ltlfph
  text: 2 个节点中，`resizer` 在 {found} 个上就绪。
profile-on-every-node/messages.runs.next:
  source: uhx9hz
  linted: hbd6ga
  text: 查看 `kubectl get events` 中的警告。已批准的配置文件在你的笔记本电脑上，可以用 `scp` 复制。
profile-on-every-node/messages.refuses.expected:
  source: s32c8d
  linted: hs413p
  text: mkdir 被配置文件拒绝
profile-on-every-node/messages.refuses.happened:
  source: 63sv4t
  linted: 01e7l9
  text: 配置文件没有拦住测试：{found}。
profile-on-every-node/messages.refuses.next:
  source: 8h9pli
  linted: fxxtrd
  text: 那个容器加载的是哪份配置？何时加载的？到它的节点上看看。
profile-on-every-node/messages.refuses/later.expected:
  source: xrtzgt
  linted: 01djxp
  text: 新 Pod 里的 mkdir 也被拒绝
profile-on-every-node/messages.refuses/later.happened:
  source: hlj1sm
  linted: 1zijcc
  text: Pod 重建后，配置文件没有拦住测试：{found}。
profile-on-every-node/messages.refuses/later.next:
  source: x5jexg
  linted: qt6xe6
  text: 新容器会重新读取配置文件，所以批准的文件必须一直留在两个节点上。
profile-on-every-node/messages.writes.expected:
  source: jcwzhm
  linted: 1n6lnu
  text: 能在 /tmp 里写文件
profile-on-every-node/messages.writes.happened:
  source: 1yaiuv
  linted: h9y0zr
  text: '`worker-1` 上的 `resizer` 无法在 `/tmp` 中写文件。'
profile-on-every-node/messages.writes.next:
  source: 0uml7f
  linted: uuuybb
  text: 像批准的配置文件那样，只禁止创建目录，并让 Pod 保持运行。
profile-on-every-node/messages.writes/every-pod.expected:
  source: bumif9
  linted: uh5yiz
  text: 在两个节点上都能往 /tmp 写文件
profile-on-every-node/messages.writes/every-pod.happened:
  source: 34y6k3
  linted: cmcwwh
  text: '`resizer` 在 `worker-1` 上能往 `/tmp` 写文件，但并非每个 Pod 都能。'
profile-on-every-node/messages.writes/every-pod.next:
  source: jnaypx
  linted: aba3bw
  text: 在每个 Pod 里都试一下。要像批准的配置文件那样，只禁止创建目录。
profile-on-every-node/messages.writes/later.expected:
  source: ws2lly
  linted: arckvk
  text: 在新 Pod 中也能往 /tmp 写文件
profile-on-every-node/messages.writes/later.happened:
  source: 9nw292
  linted: wecwtz
  text: 替换 Pod 之后，有一个 Pod 无法往 `/tmp` 写文件。
profile-on-every-node/messages.writes/later.next:
  source: h8qpj0
  linted: dze8jo
  text: 把 DaemonSet 的模板与 `resizer.yaml` 对比一下，再把各节点的配置文件与批准的那份对比一下。
profile-on-every-node/messages.refuses/no-profile.expected:
  source: see8it
  linted: hlidm1
  text: 类型为 `Localhost` 的 seccomp 配置文件
profile-on-every-node/messages.refuses/no-profile.observed:
  source: pywp8n
  linted: 4ak3oh
  text: 类型不同，或者没有配置文件
profile-on-every-node/messages.refuses/no-profile.happened:
  source: t86xkc
  linted: phql02
  text: 两个节点上的 `resizer` 都不再使用批准的配置文件了。
profile-on-every-node/messages.refuses/no-profile.next:
  source: 15fa8b
  linted: m31jxy
  text: 撤销那条命令。保留配置文件，把节点加载它所缺的东西补上。
profile-on-every-node/facts.missing:
  source: zhbab7
  linted: 54bzgr
  text: 运行时无法从所在节点的磁盘加载 seccomp 配置文件。
profile-on-every-node/facts.logging:
  source: mssmry
  linted: nqfs29
  text: '`worker-1` 上的配置文件只记录 `mkdir`，并不阻止它。'
profile-on-every-node/milestones.copied.gained:
  source: uqf5yt
  linted: jhsemr
  text: '`worker-1` 的磁盘上现在是已批准的配置文件了。'
profile-on-every-node/hints.0:
  source: kcan7j
  linted: os4lje
  text: 查看 `worker-2` 上 Pod 的事件，并在 `worker-1` 上的 Pod 里试试 `mkdir`。然后看看两个节点的 `/var/lib/kubelet/seccomp` 下有什么。
profile-on-every-node/hints.1:
  source: rbrais
  linted: 96iqpy
  text: 同名的两个文件，规则未必相同。而且运行中的容器会一直沿用创建时的过滤器。
profile-on-every-node/hints.2:
  source: 970deu
  linted: zr9wrl
  text: 在 `worker-2` 上创建 `/var/lib/kubelet/seccomp`，把 `no-mkdir.json` 复制到两个节点的这个目录，再运行 `kubectl rollout restart daemonset resizer`。
profile-on-every-node/simplified.0:
  source: rda4r1
  linted: 094apq
  text: 这份配置文件只拒绝一类调用，其余一律放行，所以比 `RuntimeDefault` 更宽松。生产环境的配置文件会列出允许的调用。
quiz.read-only-mount.stem:
  source: v6uc1h
  linted: otg8j3
  text: 一个容器以 root 运行，并以只读方式挂载了节点的 `/`。它的令牌没有任何权限。它能读到哪些 Secret？
quiz.read-only-mount.options.none:
  source: j41oka
  linted: 3p45u0
  text: 没有权限或可写挂载，就一个也读不到
quiz.read-only-mount.options.own:
  source: o2rf1d
  linted: 5qoyxx
  text: 同一命名空间的 Pod 所挂载的那些
quiz.read-only-mount.options.node:
  source: 9ixig3
  linted: awo7s3
  text: 同一节点上的 Pod 所挂载的那些
quiz.read-only-mount.explanations.none:
  source: uvk3as
  linted: kuw6z2
  text: 读文件不需要写权限，而 RBAC 只管发给 API 服务器的请求。
quiz.read-only-mount.explanations.own:
  source: mmnxbv
  linted: x6lb5l
  text: 节点的文件系统不区分命名空间，节点上所有 Pod 的卷都在同一个目录下。
quiz.read-only-mount.explanations.node:
  source: rb98sk
  linted: 1253oa
  text: kubelet 把这些 Pod 的卷放在 `/var/lib/kubelet/pods` 下，root 可以读取。
quiz.read-the-status.stem:
  source: i56ic5
  linted: 649ocj
  text: "某个容器的 `/proc/1/status` 里有这几行：\n\n```text\nCapEff:\t00000000a80425fb\nNoNewPrivs:\t0\nSeccomp:\t0\n```\n\n它是怎样运行的？"
quiz.read-the-status.options.privileged:
  source: ezm07e
  linted: 8e7fx2
  text: 以 root 运行，特权模式
quiz.read-the-status.options.plain:
  source: r75bvv
  linted: sz2e1v
  text: 以 root 运行，默认配置
quiz.read-the-status.options.hardened:
  source: ym9888
  linted: i1x7pz
  text: 以普通用户运行，带 `RuntimeDefault`
quiz.read-the-status.explanations.privileged:
  source: h9yhnd
  linted: bm7dmv
  text: 特权容器拥有全部 capability，掩码会以一串 `f` 结尾。
quiz.read-the-status.explanations.plain:
  source: 2uxb4e
  linted: jn3go4
  text: 它有一部分 capability，可以提权，也没有 seccomp 过滤器。
quiz.read-the-status.explanations.hardened:
  source: rbupg3
  linted: sy99b2
  text: 那样的话，capability 掩码会是空的，seccomp 模式会是 2。
quiz.privileged-with-profile.stem:
  source: xlx9nk
  linted: lt489a
  text: '一个 Pod 设置了 seccomp 配置文件 `RuntimeDefault`，它的容器设置了 `privileged: true`。命名空间没有 Pod 安全标签。结果会怎样？'
quiz.privileged-with-profile.options.filtered:
  source: cvmp3w
  linted: h4ko3s
  text: 带着过滤器运行
quiz.privileged-with-profile.options.rejected:
  source: tt2pf7
  linted: llohon
  text: 因配置无效被拒绝
quiz.privileged-with-profile.options.unfiltered:
  source: qs5to7
  linted: 02x96k
  text: 不带过滤器运行
quiz.privileged-with-profile.explanations.filtered:
  source: 5b9gvz
  linted: lgleps
  text: 清单看起来是这样，但容器里的 `/proc/1/status` 显示 seccomp 模式为 0。
quiz.privileged-with-profile.explanations.rejected:
  source: wgl6qj
  linted: q35lv2
  text: API 服务器允许这两项配置同时出现，所以这个错误很容易漏掉。
quiz.privileged-with-profile.explanations.unfiltered:
  source: z70xbg
  linted: pg09vx
  text: 特权模式会覆盖 seccomp 配置文件，所以运行时不会给这个容器安装过滤器。
quiz.label-after-the-pod.stem:
  source: riog18
  linted: ej8mi3
  text: 一个特权 Pod 正在运行。你给它的命名空间加上标签，强制执行 `restricted`。结果会怎样？
quiz.label-after-the-pod.options.evicted:
  source: cpdiu3
  linted: h04p43
  text: 标签加上了，Pod 被驱逐
quiz.label-after-the-pod.options.stays:
  source: wmece5
  linted: ll4i96
  text: 标签加上了，Pod 继续运行
quiz.label-after-the-pod.options.refused:
  source: u8g6j6
  linted: mjmjrp
  text: Pod 还在运行，标签就加不上
quiz.label-after-the-pod.explanations.evicted:
  source: wpjfvx
  linted: ta3tgg
  text: 准入控制检查的是请求，不会处理已经存在的 Pod。
quiz.label-after-the-pod.explanations.stays:
  source: i5l1st
  linted: pm1pz7
  text: 你会收到一条指出这个 Pod 的警告，但得自己替换或删除它。
quiz.label-after-the-pod.explanations.refused:
  source: 2a1wvn
  linted: 43kq5g
  text: API 服务器会就违反级别的 Pod 发出警告，但仍会保存标签。
quiz.kubelet-replies.stem:
  source: 11gzf6
  linted: n1vc9y
  text: |-
    某个 Pod 的 NetworkPolicy 不允许任何出站流量。在这个 Pod 里用 `curl -k` 请求所在节点 10250 端口的 `/pods`，输出是：

    ```text
    Unauthorized
    ```

    是谁拒绝了请求？
quiz.kubelet-replies.options.policy:
  source: 7g8xyt
  linted: ut9p7l
  text: 网络插件
quiz.kubelet-replies.options.kubelet:
  source: o1xi6j
  linted: i31fbw
  text: kubelet
quiz.kubelet-replies.options.api:
  source: pyusat
  linted: r1oxud
  text: API 服务器
quiz.kubelet-replies.explanations.policy:
  source: 5t63rg
  linted: wggqix
  text: 策略会阻断连接，通常表现为超时。这里收到的是 HTTP 响应，说明连接已经建立。
quiz.kubelet-replies.explanations.kubelet:
  source: jbsiyv
  linted: 4lfygj
  text: 策略放行了 Pod 到所在节点的连接，而 kubelet 在请求里没有找到凭据。
quiz.kubelet-replies.explanations.api:
  source: yf1i5y
  linted: wwpwwj
  text: 10250 是 kubelet 的端口，这个请求根本没有发给 API 服务器。
quiz.still-admitted.stem:
  source: 1opgqv
  linted: zf6628
  text: 某个命名空间强制执行 `restricted`。新 Pod 仍然可以有下面哪一项？
quiz.still-admitted.options.path:
  source: 7oovgc
  linted: o00nuf
  text: 指向 `/var/log` 的只读 `hostPath` 卷
quiz.still-admitted.options.token:
  source: plz2s6
  linted: dlz7f4
  text: 能列出所有 Secret 的令牌
quiz.still-admitted.options.root:
  source: 80x5c8
  linted: w4148x
  text: 节点的 root 用户，不带任何 capability
quiz.still-admitted.explanations.path:
  source: q39lrq
  linted: 900nen
  text: 连 `baseline` 都会拒绝所有 `hostPath` 卷，不论路径是什么，只读也不行。
quiz.still-admitted.explanations.token:
  source: wura3w
  linted: kkkwop
  text: Pod 安全检查的是 Pod 的字段，不检查 RBAC 给它的账号授予了什么。
quiz.still-admitted.explanations.root:
  source: 7f990b
  linted: fvah6j
  text: '`restricted` 只在设置了 `hostUsers: false` 时才允许 root，而这时它在节点上是另一个用户。'
quiz.group-binding.stem:
  source: ersqeq
  linted: ifgcmy
  text: 一个 RoleBinding 允许 ServiceAccount `shop` 获取 ConfigMap，另一个允许 `system:serviceaccounts` 组获取 Secret。`shop` 的令牌在这个命名空间里能获取什么？
quiz.group-binding.options.both:
  source: fiwt4n
  linted: 1rjnfb
  text: ConfigMap 和 Secret 都能
quiz.group-binding.options.own:
  source: wyf43e
  linted: j4kbya
  text: 只能获取 ConfigMap
quiz.group-binding.options.group:
  source: sep9u1
  linted: iu9abh
  text: 只能获取 Secret
quiz.group-binding.explanations.both:
  source: plwcnx
  linted: dbx5yy
  text: 每个 ServiceAccount 都属于这个组，而它所有绑定的权限会叠加。
quiz.group-binding.explanations.own:
  source: 388vq6
  linted: wxx68f
  text: 绑定不必写出账号的名字。每个 ServiceAccount 都属于 `system:serviceaccounts` 组。
quiz.group-binding.explanations.group:
  source: ueh8y6
  linted: bw6bej
  text: 组的绑定叠加在账号自己的绑定之上，不会取代它们。
quiz.edited-profile.stem:
  source: f4ce7g
  linted: o3wetu
  text: 容器正在运行，它的 `Localhost` seccomp 配置文件允许 `mkdir`。你修改节点上的文件，改为拒绝这个调用。一分钟后，应用创建一个目录。会怎样？
quiz.edited-profile.options.succeeds:
  source: 0askog
  linted: r18etp
  text: 调用照常成功
quiz.edited-profile.options.refused:
  source: lyntd9
  linted: frzxaj
  text: 调用返回错误
quiz.edited-profile.options.killed:
  source: pkrvur
  linted: 9ti6ue
  text: 容器发生重启
quiz.edited-profile.explanations.succeeds:
  source: mvsdx0
  linted: vo6in0
  text: 运行时在创建容器时读取了文件。只有新容器才会用上新规则。
quiz.edited-profile.explanations.refused:
  source: wyla5s
  linted: 60smdq
  text: 内核用的是容器启动时的过滤器，从不读取这个文件。
quiz.edited-profile.explanations.killed:
  source: iy6wr8
  linted: etnjhr
  text: kubelet 不监听这个文件，所以你得自己替换 Pod。
quiz.rejected-template.stem:
  source: 3isdku
  linted: tole4u
  text: 某个命名空间强制执行 `restricted`。你在里面创建一个 Deployment，它的 Pod 违反这个级别。之后集群里有什么？
quiz.rejected-template.options.deployment:
  source: my968z
  linted: uwe5sg
  text: 没有 Deployment，也没有 Pod
quiz.rejected-template.options.pods:
  source: fjtfmu
  linted: ljtazg
  text: 有 Deployment，但没有 Pod
quiz.rejected-template.options.pending:
  source: migm0j
  linted: e5k79v
  text: 有 Deployment 和等待中的 Pod
quiz.rejected-template.explanations.deployment:
  source: 92csx2
  linted: o0dkto
  text: 级别只对 Pod 强制执行。Deployment 会收到警告，但仍会保存。
quiz.rejected-template.explanations.pods:
  source: pi9zu5
  linted: rvzx7e
  text: ReplicaSet 尝试创建的每个 Pod 都遭到准入控制拒绝，从 ReplicaSet 的事件里可以看到。
quiz.rejected-template.explanations.pending:
  source: m4ufe8
  linted: sq3w0m
  text: 准入控制发生在存储之前，所以遭到拒绝的 Pod 根本不会存在，更不会处于等待状态。
quiz.stolen-token.stem:
  source: f7hppv
  linted: ydpn4j
  text: 入侵者复制了一个 Pod 的令牌，并在自己的电脑上用它列出 Secret。这个 Pod 必须继续运行。怎样才能阻止这些请求？
quiz.stolen-token.options.binding:
  source: tcxkv7
  linted: 21ksz7
  text: 删除这个账号的绑定
quiz.stolen-token.options.policy:
  source: qvxim3
  linted: gkcs2x
  text: 禁止 Pod 的所有出站流量
quiz.stolen-token.options.level:
  source: fzi66h
  linted: r33xnq
  text: 强制执行 `restricted` 级别
quiz.stolen-token.explanations.binding:
  source: 6piv0e
  linted: hpm1u7
  text: 令牌本身不含权限。API 服务器对每个请求都会重新查询权限。
quiz.stolen-token.explanations.policy:
  source: cm1kv2
  linted: mm93mm
  text: 策略过滤的是 Pod 的数据包，而这些请求来自别处。
quiz.stolen-token.explanations.level:
  source: rjkwg9
  linted: 6mgyaq
  text: Pod 安全准入检查的是新 Pod，对列出 Secret 的请求不起作用。
misconceptions.read-only-is-harmless.belief:
  source: 7kr5wi
  linted: xn72lv
  text: 只读的 hostPath 卷没有危害。
misconceptions.read-only-is-harmless.truth:
  source: m89kuw
  linted: def2b1
  text: 它可能暴露节点以及节点上每个 Pod 的凭据。
misconceptions.admission-removes-pods.belief:
  source: yhli4s
  linted: tnhp91
  text: 强制执行 Pod 安全级别，会移除违反该级别的 Pod。
misconceptions.admission-removes-pods.truth:
  source: 3va0n6
  linted: apvmmc
  text: 它只拒绝新 Pod，不影响正在运行的 Pod。
misconceptions.only-named-bindings-count.belief:
  source: w2d6cs
  linted: 2esq2l
  text: ServiceAccount 只拥有写明它名字的绑定所给的权限。
misconceptions.only-named-bindings-count.truth:
  source: 6sdd8o
  linted: ij1579
  text: 它还拥有所属各个组的权限。
misconceptions.profiles-are-reloaded.belief:
  source: udyk2m
  linted: xtk8k1
  text: 修改 seccomp 配置文件，就能改变运行中的容器可以做什么。
misconceptions.profiles-are-reloaded.truth:
  source: 367tnf
  linted: bxfipk
  text: 运行时只在创建容器时读取配置文件。
