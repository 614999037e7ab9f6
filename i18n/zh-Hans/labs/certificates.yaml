a-year-passes/task:
  source: e57m91
  linted: glwk5r
  text: |-
    # 赶在过期前续期证书

    现在是中午 12 点，**控制平面的证书将在 13:00 过期**。可以用 `ssh control-plane kubeadm certs check-expiration` 确认。

    你要避免这次服务中断：列表中的每张证书都要再续一年，所有组件都要继续正常工作，你自己的 `kubectl` 也不例外。

    检查时，时钟会快进到原过期时间之后两分钟。
a-year-passes/steps.files:
  source: c7raz1
  linted: 8qxy0o
  text: |-
    现在是中午，控制平面的证书将在 13:00 过期。把它们续期一年。

    `ssh control-plane kubeadm certs check-expiration`
a-year-passes/steps.held:
  source: vxyxg8
  linted: zyg6ak
  text: 证书已续期，但到了 13:00 仍会出故障。确保 `control-plane` 上的每个组件届时都能继续工作。
a-year-passes/steps.you:
  source: beopd8
  linted: zjrmq8
  text: 集群能撑过 13:00 了，你自己却会连不上。别忘了你的 `kubectl`，它也得能继续用。
a-year-passes/checks.files.title:
  source: grqpa3
  linted: 7u6tgj
  text: 所有证书的有效期都还有一年
a-year-passes/checks.files.proves:
  source: zoelii
  linted: 45ntq9
  text: kubeadm 会重新签发每张证书，名称不变，只更新有效期。
a-year-passes/checks.held.title:
  source: xdf7m5
  linted: t4s96g
  text: 到了过期时间，没有组件出故障
a-year-passes/checks.held.proves:
  source: ea2asp
  linted: ph7kx5
  text: 组件重启后就加载了续期后的证书。
a-year-passes/checks.you.title:
  source: chuwed
  linted: j1m8j5
  text: 过了过期时间，kubectl 仍然可用
a-year-passes/checks.you.proves:
  source: d06za6
  linted: 2ye56e
  text: 你的 kubeconfig 是一份拷贝，需要自己更新。
a-year-passes/checks.shop.title:
  source: d5oc3j
  linted: 1ledz2
  text: shop 的 Pod 没有被替换或重启
a-year-passes/checks.shop.proves:
  source: qtaayr
  linted: pw5ldl
  text: 控制平面组件重启期间，应用照常运行。
a-year-passes/messages.files.expected:
  source: nfcj55
  linted: 2qprbf
  text: 每张证书都有一年的有效期
a-year-passes/messages.files.observed:
  source: whodeq
  linted: 2ho5mw
  text: 有 {count} 张不到一年就会过期，包括 {name}
a-year-passes/messages.files.happened:
  source: 1t01ew
  linted: 4dsicg
  text: 证书 `{name}` 的有效期不足一年。
a-year-passes/messages.files.next:
  source: q9tvtq
  linted: 58p93e
  text: 在节点上再执行一次 `kubeadm certs check-expiration`，查看 RESIDUAL TIME 列。
a-year-passes/messages.held.expected:
  source: 6ndq0k
  linted: 9yt95x
  text: 每个组件都用上续期后的证书
a-year-passes/messages.held.observed:
  source: 1wtn7t
  linted: uy05i7
  text: 旧证书一过期，{name} 就出了故障
a-year-passes/messages.held.happened:
  source: 1bpur8
  linted: owt7uu
  text: 把时间快进到 13:00 后，`{name}` 出现了故障。
a-year-passes/messages.held.next:
  source: 5qj70q
  linted: d638ki
  text: 用 `crictl ps` 看看这个容器运行了多久，再对比你续期的时间。它是什么时候读取证书的？
a-year-passes/messages.held/stopped.expected:
  source: zrvnb4
  linted: ysv2p6
  text: 所有控制平面组件都在运行
a-year-passes/messages.held/stopped.observed:
  source: 3sh54k
  linted: r6h1zm
  text: '{name} 没有运行'
a-year-passes/messages.held/stopped.happened:
  source: w3f0aw
  linted: ef19gj
  text: '`{name}` 没有运行。'
a-year-passes/messages.held/stopped.next:
  source: sfm9dv
  linted: ereqgu
  text: 把它原来的清单放回 `/etc/kubernetes/manifests`。
a-year-passes/messages.pod-deleted.expected:
  source: 6ndq0k
  linted: 9yt95x
  text: 每个组件都用上续期后的证书
a-year-passes/messages.pod-deleted.observed:
  source: 1wtn7t
  linted: uy05i7
  text: 旧证书一过期，{name} 就出了故障
a-year-passes/messages.pod-deleted.happened:
  source: 1bpur8
  linted: owt7uu
  text: 把时间快进到 13:00 后，`{name}` 出现了故障。
a-year-passes/messages.pod-deleted.next:
  source: zd5dc2
  linted: w9ei51
  text: 用 `crictl ps` 看看这个容器运行了多久，再对比它的 Pod 创建了多久。`kubectl delete` 删掉的是什么？
a-year-passes/messages.you.expected:
  source: b4ehbl
  linted: mbjfpw
  text: 列出各个节点
a-year-passes/messages.you.happened:
  source: yojxfi
  linted: f2o597
  text: 把时间快进到 13:00 之后，你的 `kubectl get nodes` 失败了：{said}
a-year-passes/messages.you.next:
  source: lwydao
  linted: wzl2ws
  text: 查看 kubectl 的报错。如果与你的凭据有关，就对比 `~/.kube/config` 和节点上的 `/etc/kubernetes/admin.conf`。
a-year-passes/messages.shop.expected:
  source: pa8ujp
  linted: 80r85l
  text: shop 原来的两个 Pod 都在，且从未重启
a-year-passes/messages.shop.observed:
  source: ekyy04
  linted: t62jtb
  text: 只有 {left} 个符合
a-year-passes/messages.shop.happened:
  source: xnjeps
  linted: igcz6v
  text: '`shop` 不再是原来那两个未受影响的 Pod。'
a-year-passes/messages.shop.next:
  source: jjm2et
  linted: bhvgpe
  text: 撤销那条命令或重新开始，只重启控制平面的容器。
a-year-passes/hints.0:
  source: xvri5a
  linted: l738nm
  text: 旧证书留在三个地方：节点上的文件、加载了这些文件的进程，还有你自己的 kubeconfig。
a-year-passes/hints.1:
  source: 8gd5j0
  linted: qn3m66
  text: 在节点上执行 `kubeadm certs renew all`，然后重启调度器和控制器管理器的容器，再把 admin.conf 复制到本机。
a-year-passes/hints.2:
  source: 731sps
  linted: i1dmsz
  text: 续期之后执行 `ssh control-plane 'crictl stop $(crictl ps --name kube-scheduler -q)'`，对 kube-controller-manager 也照做一遍。然后执行 `ssh control-plane cat /etc/kubernetes/admin.conf > ~/.kube/config`。
a-year-passes/simplified.0:
  source: frmqmc
  linted: xp21wo
  text: 这个集群只有一个控制平面节点。有多个时，要逐台续期并重启组件。
a-year-passes/simplified.1:
  source: 97spk0
  linted: 9ht8do
  text: 模拟的 API 服务器和 etcd 会自动重新加载证书。在真实集群中，应按照 kubeadm 的建议把它们也重启一遍。
join-a-node/task:
  source: 7tp8ut
  linted: y0fnsz
  text: |-
    # 用引导令牌加入节点

    机器 `worker-2` 正等着加入集群。执行 `cat ticket.txt` 可以看到同事几个月前加入节点的做法，不过其中的建议并非都靠谱。

    **把 `worker-2` 加入集群**，但不能把控制平面的任何私钥交给它。可以用 `ssh control-plane` 和 `ssh worker-2` 登录机器。完成标准：`kubectl get nodes` 显示该节点为 `Ready`。

    附加题会问节点加入的步骤，以及 kubelet 此后使用的凭据。
join-a-node/steps.joined:
  source: dj7rzs
  linted: 7eduoy
  text: |-
    集群需要加入 `worker-2`，同事的工单记着几个月前加节点的做法。判断其中哪些建议还靠得住，再通过 `ssh` 把这台机器加入集群。

    `cat ticket.txt`
join-a-node/steps.identity, order:
  source: 1wcuyw
  linted: hqas88
  text: '`worker-2` 起初只有一个引导令牌，现在已经是节点了。'
join-a-node/predictions.order.ask:
  source: j8pkqy
  linted: h7g0pt
  text: 把节点加入的步骤按顺序排好。
join-a-node/predictions.order.options.token:
  source: v82qdw
  linted: duw0c0
  text: 管理员创建引导令牌
join-a-node/predictions.order.options.request:
  source: 19hhz7
  linted: wzeyrm
  text: kubelet 提交证书签名请求
join-a-node/predictions.order.options.approval:
  source: rjgs0f
  linted: hs5hyg
  text: 控制器批准请求
join-a-node/predictions.order.options.signature:
  source: 14vrwp
  linted: aazd0e
  text: 控制器签发证书
join-a-node/predictions.order.options.node:
  source: 15nq8q
  linted: rco5ky
  text: 创建 Node 对象
join-a-node/predictions.order.options.lease:
  source: ggvhs0
  linted: bckucq
  text: 节点发出第一次心跳
join-a-node/predictions.identity.ask:
  source: 3qovq6
  linted: mjvn9q
  text: 一个月后，kubelet 用什么向 API 服务器认证？
join-a-node/predictions.identity.options.token:
  source: hbcv56
  linted: qna5ft
  text: 引导令牌
join-a-node/predictions.identity.options.node:
  source: f18y6p
  linted: cswxb3
  text: 写有本节点名称的证书
join-a-node/predictions.identity.options.admin:
  source: r1us3v
  linted: 2ntiz0
  text: 管理员的证书
join-a-node/predictions.identity.options.account:
  source: fktmtu
  linted: k6xfpa
  text: ServiceAccount 令牌
join-a-node/checks.order.title:
  source: f65uqj
  linted: d0lj7s
  text: 节点加入的步骤
join-a-node/checks.order.proves:
  source: x6ezah
  linted: ptjgmz
  text: kubelet 要先拿到签发好的证书，才能注册自己的 Node。
join-a-node/checks.identity.title:
  source: 487ro9
  linted: epvz8u
  text: kubelet 的凭据
join-a-node/checks.identity.proves:
  source: 75vli2
  linted: gvw41z
  text: 它的证书中，用户名是 system:node:worker-2，用户组是 system:nodes。
join-a-node/checks.joined.title:
  source: 8euswc
  linted: pa03i4
  text: worker-2 处于 Ready 状态
join-a-node/checks.joined.proves:
  source: 2m3p2d
  linted: u01dhd
  text: 有了有效的引导令牌，kubelet 就能申请证书。令牌要设有效期，还要提供 CA 的哈希值，否则节点可能加入冒充的集群。
join-a-node/checks.key.title:
  source: fv5urv
  linted: wx6vbc
  text: 控制平面的私钥（包括 admin.conf 中的）从未复制到 worker-2
join-a-node/checks.key.proves:
  source: oynqwq
  linted: g3jbjc
  text: 节点只需要 CA 的公开证书。
join-a-node/messages.order.expected:
  source: fw9c8k
  linted: dh818o
  text: “{first}”在“{second}”之前
join-a-node/messages.order.observed:
  source: i50i1o
  linted: s9ct3v
  text: 顺序相反
join-a-node/messages.order.next:
  source: k9eeqq
  linted: arx0u2
  text: 请求要先提交、获批并签发，kubelet 才能以节点的身份工作。
join-a-node/messages.order/node-first.expected:
  source: fw9c8k
  linted: dh818o
  text: “{first}”在“{second}”之前
join-a-node/messages.order/node-first.observed:
  source: i50i1o
  linted: s9ct3v
  text: 顺序相反
join-a-node/messages.order/node-first.next:
  source: o9iqx7
  linted: i5u8f4
  text: Node 对象是 kubelet 自己创建的，而它拿到证书之后才能创建。
join-a-node/messages.identity/token.next:
  source: 68seu7
  linted: 2c4cb5
  text: 引导令牌默认一天后就过期。想想 kubelet 用它换到了什么。
join-a-node/messages.identity/admin.next:
  source: reqlml
  linted: shxc8j
  text: 那样的话，每个节点都能完全控制集群。在工作节点上执行 `openssl x509 -in /var/lib/kubelet/pki/kubelet-client-current.pem -noout -subject`，看看它的身份。
join-a-node/messages.identity/account.next:
  source: symzvt
  linted: rqkof8
  text: ServiceAccount 是给 Pod 用的，而 kubelet 并不运行在 Pod 里。想想它提交签名请求后得到了什么。
join-a-node/messages.joined.expected:
  source: 9fw0jy
  linted: 84a1eh
  text: worker-2 处于 Ready 状态
join-a-node/messages.joined.happened:
  source: 4m3nzk
  linted: lxayq1
  text: 集群中还没有处于 `Ready` 的 `worker-2`。
join-a-node/messages.joined.next:
  source: t5z9mj
  linted: fzzm7d
  text: '`kubeadm join` 是在 `worker-2` 上运行的吗？如果是，把它的输出完整读一遍。'
join-a-node/messages.key.expected:
  source: dme81q
  linted: o2p7wl
  text: 新节点上没有控制平面的私钥
join-a-node/messages.key.happened:
  source: 916tnb
  linted: tkhmne
  text: '`worker-2` 上有控制平面的私钥。'
join-a-node/messages.key.next:
  source: fsxk8c
  linted: tn1p4l
  text: 拿到 CA 私钥就能签发管理员证书。撤销这条命令或重新开始：加入集群只需要令牌。
join-a-node/messages.joined/object-only.expected:
  source: uyfzhi
  linted: tcg620
  text: worker-2 上的 kubelet 已凭自己的证书加入集群
join-a-node/messages.joined/object-only.observed:
  source: nokwu8
  linted: xemrbu
  text: 只有一个 Node 对象
join-a-node/messages.joined/object-only.happened:
  source: 2lr4ww
  linted: qeupl1
  text: Node 对象有了，但 kubelet 并没有加入。
join-a-node/messages.joined/object-only.next:
  source: mjq90z
  linted: 3riafi
  text: 光有 Node 对象，什么也运行不了。把它删掉，再到 worker-2 上执行 `kubeadm join`。
join-a-node/messages.key/removed.expected:
  source: jttjb6
  linted: jzwt88
  text: 控制平面的私钥从未传到 worker-2
join-a-node/messages.key/removed.observed:
  source: md6xep
  linted: ssz4pw
  text: 有一条命令把私钥复制了过去
join-a-node/messages.key/removed.happened:
  source: hgitko
  linted: sryo9s
  text: 控制平面的私钥曾被复制到 `worker-2`。
join-a-node/messages.key/removed.next:
  source: t78zp3
  linted: kmcvv7
  text: 私钥已经泄露，删掉拷贝也无法挽回。重新开始，只用引导令牌加入。
join-a-node/hints.0:
  source: syaf7n
  linted: o3vxsl
  text: 在 worker-2 上执行工单里的命令，看看报错。命令中的哪一部分是有有效期的？
join-a-node/hints.1:
  source: hjrn7b
  linted: a5lqy3
  text: '`ssh control-plane kubeadm token create --print-join-command` 会输出一条新命令，拿到 worker-2 上执行即可。'
join-a-node/hints.2:
  source: vjymf4
  linted: kxiri2
  text: ssh worker-2 "$(ssh control-plane kubeadm token create --print-join-command)"
join-a-node/simplified.0:
  source: 5rggy0
  linted: 7vlwvz
  text: 在真实机器上，要先安装容器运行时、kubelet 和 kubeadm。
join-a-node/simplified.1:
  source: hrajih
  linted: btaw0r
  text: 真实的 kubeadm 还会用令牌验证下载到的 CA 证书，这里只检查哈希值。
join-a-node/phrases.not-joined:
  source: xfvehu
  linted: lv7nj8
  text: worker-2 还没有加入集群，或者不是 Ready 状态
x509-detective/task:
  source: 6aj2e5
  linted: sbn5mi
  text: |-
    # 关于控制平面的三条反馈

    用户反馈了三个问题，都记在 `complaints.txt` 里，原因各不相同。先执行 `kubectl get nodes`，把报错完整读一遍。

    **只修复这三处故障**，让 kubectl 恢复可用、日志能够读取、新 Pod 能够调度。每个组件的身份都必须保持不变。

    节点 `control-plane` 上有 `kubeadm`、`openssl` 和 `crictl`，各组件的文件在 `/etc/kubernetes` 下。
x509-detective/steps.api:
  source: 2wrcgm
  linted: h1z52w
  text: |-
    `complaints.txt` 的第一条反馈是所有人的 kubectl 都用不了。找出有问题的证书，通过 `ssh control-plane` 修好它。

    `kubectl get nodes`
x509-detective/steps.logs:
  source: zhkkwp
  linted: 5kclvq
  text: |-
    下一条反馈：“所有 Pod 的日志都读不了。”找出是哪段连接出了问题，并修好它。

    `kubectl logs -n kube-system etcd-control-plane`
x509-detective/steps.scheduling:
  source: rvvziy
  linted: 8p5dvr
  text: 最后一条反馈：“新建的 Pod 一直是 Pending。”找出原因，恢复调度。
x509-detective/checks.api.title:
  source: xehevx
  linted: nh73c1
  text: kubectl 可用
x509-detective/checks.api.proves:
  source: p12aue
  linted: anre2n
  text: 客户端连接的地址必须在证书的 SAN 中。
x509-detective/checks.logs.title:
  source: w6c0nz
  linted: aofuot
  text: 能够读取日志
x509-detective/checks.logs.proves:
  source: mfb7tu
  linted: xw6qvo
  text: API 服务器用自己的客户端证书从 kubelet 获取日志。
x509-detective/checks.scheduling.title:
  source: 4zm6el
  linted: ggecmi
  text: 新 Pod 能够调度
x509-detective/checks.scheduling.proves:
  source: 5re0lw
  linted: jev178
  text: 调度器用的是启动时加载的证书。
x509-detective/checks.others.title:
  source: vxum0e
  linted: oa88p5
  text: 原本可用的凭据保持不变
x509-detective/checks.others.proves:
  source: dsgbhb
  linted: t7795y
  text: 只有出问题的证书才需要改动。
x509-detective/messages.api.expected:
  source: b4ehbl
  linted: mbjfpw
  text: 列出各个节点
x509-detective/messages.api.happened:
  source: zowzek
  linted: cedo76
  text: '`kubectl get nodes` 仍然失败：{said}'
x509-detective/messages.api.next:
  source: pz864v
  linted: qztmek
  text: 把报错读完整。在 `control-plane` 上，可以用 `openssl x509 -noout -text -in FILE` 查看证书。
x509-detective/messages.same-names.expected:
  source: b4ehbl
  linted: mbjfpw
  text: 列出各个节点
x509-detective/messages.same-names.happened:
  source: vdpou6
  linted: n5ckee
  text: API 服务器换了新证书，客户端却仍不接受。
x509-detective/messages.same-names.next:
  source: v531a1
  linted: qlg7k5
  text: 查看续期后证书的 SAN。续期时，这些 SAN 是从哪里来的？
x509-detective/messages.logs.expected:
  source: ua49ph
  linted: xkq0l5
  text: 读到 etcd 的日志
x509-detective/messages.logs.happened:
  source: r2oprq
  linted: 2ej4nv
  text: '`kubectl logs` 仍然失败：{said}'
x509-detective/messages.logs.next:
  source: 7z7gbo
  linted: yeiz10
  text: 查看报错。读取日志的请求会经过哪些组件？它们各自如何证明身份？
x509-detective/messages.scheduling.expected:
  source: t9v0dw
  linted: hyy3k2
  text: 新 Pod 分配到节点
x509-detective/messages.scheduling.observed:
  source: bhe8y8
  linted: pzryl1
  text: Pod 一直处于 Pending 状态
x509-detective/messages.scheduling.happened:
  source: yir5lr
  linted: 9d6d7e
  text: 新 Pod 没有分到节点。
x509-detective/messages.scheduling.next:
  source: tipoa1
  linted: bvzcdi
  text: 哪个组件负责给 Pod 分配节点？查看它的日志。
x509-detective/messages.not-read.expected:
  source: t9v0dw
  linted: hyy3k2
  text: 新 Pod 分配到节点
x509-detective/messages.not-read.observed:
  source: bhe8y8
  linted: pzryl1
  text: Pod 一直处于 Pending 状态
x509-detective/messages.not-read.happened:
  source: rxs89i
  linted: nj4xgm
  text: 调度器的证书已续期，新 Pod 却仍没有分到节点。
x509-detective/messages.not-read.next:
  source: icduyo
  linted: ovg5uf
  text: 用 `crictl ps` 看看调度器运行了多久，再对比你续期的时间。它是什么时候读取证书的？
x509-detective/messages.others.expected:
  source: l80982
  linted: 3i2kxm
  text: 只更换三张有问题的证书
x509-detective/messages.others.observed:
  source: 1cx5n9
  linted: p2kiwb
  text: 另外还更换了 {count} 张，包括 {name}
x509-detective/messages.others.happened:
  source: gwu57y
  linted: aaqk4t
  text: 证书 `{name}` 本来没有问题，却被替换了。
x509-detective/messages.others.next:
  source: cbxgsr
  linted: k6qvtr
  text: 撤销那条命令或重新开始，只替换确认有问题的证书。
x509-detective/messages.api/bypassed.expected:
  source: kwub8h
  linted: kqof2a
  text: API 服务器的证书包含 192.168.64.2
x509-detective/messages.api/bypassed.observed:
  source: lirujg
  linted: 34uw0a
  text: 证书里没有这个地址，kubectl 只是绕过了问题
x509-detective/messages.api/bypassed.happened:
  source: 9fz6w3
  linted: 6g7c5a
  text: 你的 kubectl 能用了，但只是绕开了有问题的证书。
x509-detective/messages.api/bypassed.next:
  source: xnp6l4
  linted: mo7xtu
  text: 其他客户端仍然都连不上。还原你的 kubeconfig，再为 API 服务器签发新证书。
x509-detective/messages.api/lost-name.expected:
  source: ycyb1m
  linted: 574g0m
  text: API 服务器的证书仍然包含 {name}
x509-detective/messages.api/lost-name.observed:
  source: tdazb2
  linted: 30tfve
  text: 证书里没有这一项
x509-detective/messages.api/lost-name.happened:
  source: vng59b
  linted: rjr1xc
  text: API 服务器的证书中不再包含 `{name}`。
x509-detective/messages.api/lost-name.next:
  source: 8i5eod
  linted: 47zus2
  text: Pod 要通过它访问 API 服务器。把证书和私钥移走，用 kubeadm 的默认名称重新生成。
x509-detective/messages.logs/identity.expected:
  source: 6pw4iu
  linted: ygzniw
  text: API 服务器以 kube-apiserver-kubelet-client 的身份认证
x509-detective/messages.logs/identity.happened:
  source: lec4xs
  linted: 9u89dq
  text: API 服务器现在用另一个身份访问 kubelet。
x509-detective/messages.logs/identity.next:
  source: x6boob
  linted: 4vdpf7
  text: 撤销那条命令或重新开始，续期 `apiserver-kubelet-client`。
x509-detective/messages.scheduling/expired.expected:
  source: sm9awh
  linted: omk8j0
  text: scheduler.conf 中的证书有效
x509-detective/messages.scheduling/expired.observed:
  source: 044u7t
  linted: pwm6sc
  text: 证书已过期
x509-detective/messages.scheduling/expired.happened:
  source: ny3wky
  linted: agwbk1
  text: Pod 能调度了，但 `scheduler.conf` 中的证书已过期。
x509-detective/messages.scheduling/expired.next:
  source: 58bxev
  linted: cafric
  text: 调度器下次重启时就会出故障。在 `kubeadm certs check-expiration` 的输出中查一下这张证书。
x509-detective/messages.scheduling/identity.expected:
  source: 9c2ynv
  linted: rxppal
  text: 调度器以 system:kube-scheduler 的身份认证
x509-detective/messages.scheduling/identity.happened:
  source: 9vklw3
  linted: ys6ehb
  text: '`scheduler.conf` 中的身份不再是 `system:kube-scheduler`。'
x509-detective/messages.scheduling/identity.next:
  source: z5mjit
  linted: mjnutz
  text: 撤销那条命令或重新开始，续期调度器自己的证书。
x509-detective/facts.names:
  source: fcxjom
  linted: nkcdy1
  text: API 服务器的证书中缺少 kubectl 访问它时使用的名称。
x509-detective/facts.kubelet:
  source: farobx
  linted: kjvroh
  text: API 服务器访问 kubelet 时使用的证书已经过期。
x509-detective/facts.scheduler:
  source: el9iej
  linted: s69dat
  text: 调度器的客户端证书已经过期。
x509-detective/hints.0:
  source: 7i2fy3
  linted: snxkb1
  text: 每遇到一条报错，先想想是谁向谁出示了证书。`kubeadm certs check-expiration` 能查出三处故障中的两处。
x509-detective/hints.1:
  source: 5bswg7
  linted: ieq30h
  text: apiserver 需要新的 SAN。apiserver-kubelet-client 和 scheduler.conf 已过期，其中调度器在续期后还必须重启。
x509-detective/hints.2:
  source: c0broi
  linted: qpn8rt
  text: 执行 `kubectl --tls-server-name=kubernetes get configmap kubeadm-config -n kube-system -o jsonpath='{.data.ClusterConfiguration}' | ssh control-plane 'cat > kubeadm.yaml'`。在节点上把 apiserver.crt 和 apiserver.key 移出 /etc/kubernetes/pki，执行 `kubeadm init phase certs apiserver --config kubeadm.yaml`。用 `kubeadm certs renew` 续期 apiserver-kubelet-client 和 scheduler.conf，最后执行 `crictl stop $(crictl ps --name kube-scheduler -q)`。
x509-detective/simplified.0:
  source: c1ijb5
  linted: zpwr0s
  text: 所有模拟证书共用同一个占位密钥。
x509-detective/simplified.1:
  source: 5au830
  linted: 6j1q23
  text: 这里只有 kubectl 会检查 API 服务器的 SAN。在真实集群中，kubelet 也会连不上。
quiz.authorities.stem:
  source: dbkzqo
  linted: y7mf1q
  text: 用 `kubeadm init` 创建集群，etcd 部署在同一台机器上。它会创建几个证书颁发机构？
quiz.authorities.explanations.right:
  source: vvi3n2
  linted: dpqju4
  text: 集群、etcd 和前端代理各有一个 CA。ServiceAccount 的密钥对不是 CA。
quiz.authorities.explanations.wrong:
  source: ryyqe7
  linted: vcv6xr
  text: 数一数 /etc/kubernetes/pki 下（包括 etcd 子目录）有几个文件的名称以 ca.crt 结尾。
quiz.authorities.explanations.certificates/one-authority:
  source: xw07aj
  linted: 5o8w73
  text: 如果只有一个 CA，集群里任何一张客户端证书都能访问 etcd，所以 etcd 有自己的 CA。
quiz.authorities.explanations.certificates/one-for-all:
  source: 07shk8
  linted: xsezm6
  text: 并不是每对组件都有一个 CA。需要得到同一批服务端信任的客户端，都由同一个 CA 签发证书。
quiz.signer.stem:
  source: y3u0gw
  linted: ixodk8
  text: '`{name}.crt` 是哪个 CA 签发的？'
quiz.signer.options.kubernetes:
  source: td3oeo
  linted: ctkr71
  text: 集群的主 CA
quiz.signer.options.etcd-ca:
  source: 42l8cz
  linted: t53z67
  text: etcd 专用的 CA
quiz.signer.options.front-proxy-ca:
  source: 2yx1dm
  linted: 7ceqw0
  text: 前端代理 CA
quiz.signer.explanations.kubernetes:
  source: mr962k
  linted: wl92bj
  text: API 服务器的证书，以及用户、kubelet 和控制器访问它时使用的客户端证书，都由集群 CA 签发。
quiz.signer.explanations.etcd-ca:
  source: dk6zq8
  linted: 9b8a83
  text: etcd 成员的证书，以及连接 etcd 的客户端的证书，由 etcd CA 签发。
quiz.signer.explanations.front-proxy-ca:
  source: c7871t
  linted: z7o6fr
  text: API 服务器向扩展 API 服务器转发请求时所用的证书，由前端代理 CA 签发。
quiz.between-servers.stem:
  source: 7seids
  linted: vvopn0
  text: 两个 API 服务器共用一个 etcd 集群，都没有设置 `--peer-ca-file`。它们彼此之间需要什么证书？
quiz.between-servers.options.pair:
  source: cca33u
  linted: 83e3ny
  text: 一套专用的对等证书
quiz.between-servers.options.none:
  source: unjino
  linted: 2qy6ng
  text: 不需要任何证书
quiz.between-servers.options.front-proxy:
  source: 1ddyq4
  linted: f92h7e
  text: 前端代理的那套证书
quiz.between-servers.explanations.pair:
  source: 877t6j
  linted: y4d096
  text: API 服务器之间没有专用证书，它们通过读写同一个 etcd 来共享状态。
quiz.between-servers.explanations.none:
  source: a0t8t8
  linted: geoifs
  text: 没有启用对等代理时，它们不会互相连接，而是通过 etcd 看到对方写入的内容。
quiz.between-servers.explanations.front-proxy:
  source: 3ug7o8
  linted: czhtbx
  text: 混合版本代理确实会用到前端代理的客户端证书，但前提是设置了 --peer-ca-file。
quiz.kubelet-name.stem:
  source: fwxkxx
  linted: 1qcu8q
  text: '`worker-1` 上 kubelet 的客户端证书里写的是什么身份？'
quiz.kubelet-name.options.node:
  source: dzwcni
  linted: gzcq3m
  text: system:node:worker-1，属于 system:nodes 组
quiz.kubelet-name.options.admin:
  source: wpo14k
  linted: t3lssu
  text: kubernetes-admin，属于 kubeadm:cluster-admins 组
quiz.kubelet-name.explanations.node:
  source: yrsbdz
  linted: 9821f9
  text: 这个名称标明了节点，API 服务器因此可以限制 kubelet，只让它访问该节点上的 Pod 需要的内容。
quiz.kubelet-name.explanations.admin:
  source: xp0lz5
  linted: ntj3nn
  text: 这是管理员的身份。如果 kubelet 用它，一个节点被攻破，整个集群就都失守了。
quiz.kubelet-name.explanations.account:
  source: 57lpi1
  linted: ihargm
  text: 这种格式的名称来自 Pod 使用的 ServiceAccount 令牌。kubelet 用的是节点证书。
quiz.probe.stem:
  source: c0qb2q
  linted: m6q80d
  text: 某个存活探针使用 HTTPS。应用必须出示什么样的证书？
quiz.probe.options.cluster:
  source: 09jttz
  linted: 97ii3o
  text: 集群 CA 签发的证书
quiz.probe.options.public:
  source: 6mzc85
  linted: btu47a
  text: 公共 CA 签发的证书
quiz.probe.options.any:
  source: ideilb
  linted: 5d3074
  text: 任何证书，过期的也行
quiz.probe.explanations.cluster:
  source: 49zgj3
  linted: edpg0j
  text: kubelet 探测时不验证证书，所以由哪个 CA 签发都无所谓。
quiz.probe.explanations.public:
  source: qcw7ev
  linted: xzpgio
  text: kubelet 执行 HTTPS 探测时，不会查阅任何受信任的 CA 列表。
quiz.probe.explanations.any:
  source: wm77kt
  linted: j038zu
  text: kubelet 会跳过证书验证，因为探针检查的是应用有没有响应，而不是它的身份。
quiz.in-a-pod.stem:
  source: sqvi7i
  linted: 751d5f
  text: 为了访问 API 服务器，普通的 Pod 会拿到什么？
quiz.in-a-pod.options.certificate:
  source: kl72gx
  linted: 1lrw93
  text: 客户端证书及其私钥
quiz.in-a-pod.options.token:
  source: z2xt5e
  linted: 10npeb
  text: 令牌和集群 CA 的证书
quiz.in-a-pod.options.kubeconfig:
  source: 01dsqz
  linted: od2kgy
  text: 所在节点的 kubeconfig 文件的拷贝
quiz.in-a-pod.explanations.certificate:
  source: 3hzale
  linted: p5th2d
  text: 默认情况下 Pod 拿到的是令牌。令牌的有效期很短，Pod 删除后就会失效。
quiz.in-a-pod.explanations.token:
  source: 65va89
  linted: ubbmck
  text: 令牌标明 Pod 的 ServiceAccount，CA 证书供 Pod 验证 API 服务器。
quiz.in-a-pod.explanations.kubeconfig:
  source: 187ufv
  linted: 688qt6
  text: 那样 Pod 就能以节点的身份行事了。它得到的其实是自己的 ServiceAccount 身份。
quiz.whose-fault.stem:
  source: jeyqdp
  linted: z92uk1
  text: 证书 `{name}` 在夜里过期了，其他证书都有效。`kubectl get nodes` 最后会报什么错？
quiz.whose-fault.options.x509:
  source: v4av0y
  linted: q46fd8
  exempt: true
  text: 'Unable to connect to the server: tls: failed to verify certificate: x509: certificate has expired …'
quiz.whose-fault.options.login:
  source: er6ytz
  linted: nmlq50
  exempt: true
  text: 'error: You must be logged in to the server …'
quiz.whose-fault.options.forbidden:
  source: lwgzl1
  linted: 0865wz
  text: 'Error from server (Forbidden): nodes is forbidden …'
quiz.whose-fault.explanations.x509:
  source: u03nfv
  linted: 0we7jj
  text: x509 错误表示 kubectl 拒绝了 API 服务器的服务端证书，并关闭了连接。
quiz.whose-fault.explanations.login:
  source: ej61t2
  linted: 334zry
  text: 这个错误表示连接已经建立，但 API 服务器拒绝了你的客户端证书。
quiz.whose-fault.explanations.forbidden:
  source: h4jnid
  linted: jnp3be
  text: Forbidden 表示你已通过认证，但没有权限。证书过期的话，还走不到这一步。
quiz.scheduler-state.stem:
  source: mc3265
  linted: xtf573
  text: 调度器启动时，`scheduler.conf` 中的证书已经过期。你会看到什么现象？
quiz.scheduler-state.options.crashes:
  source: ckkpiw
  linted: 6dzclf
  text: 它的容器反复崩溃、重启
quiz.scheduler-state.options.running:
  source: fz001z
  linted: 2eagxk
  text: 它是 Running，但新 Pod 一直 Pending
quiz.scheduler-state.options.works:
  source: v0a98x
  linted: nsfg8u
  text: 它照常调度新的 Pod
quiz.scheduler-state.explanations.crashes:
  source: jjz084
  linted: 9cejmf
  text: 启动时请求被拒绝，调度器并不会退出，而是不停重试。
quiz.scheduler-state.explanations.running:
  source: ijctgy
  linted: 9favn3
  text: API 服务器以 Unauthorized 拒绝它的请求，它就不停重试。只有看它的日志才能知道原因。
quiz.scheduler-state.explanations.works:
  source: ouj8bv
  linted: hlptjy
  text: API 服务器会检查证书的有效期，所以这个调度器的所有请求都会被拒绝。
quiz.still-old.stem:
  source: az2l7t
  linted: e5i6r4
  text: 运行中的调度器因为证书过期，请求一直被拒绝。你执行了 `kubeadm certs renew scheduler.conf`，又等了一分钟。它现在是什么状态？
quiz.still-old.options.reads:
  source: zd1jin
  linted: loj8do
  text: 又开始调度 Pod 了
quiz.still-old.options.keeps:
  source: p9bthh
  linted: d3l4bl
  text: 请求仍然被拒绝
quiz.still-old.options.dies:
  source: h6gtyn
  linted: tmgs8l
  text: 已经报错退出了
quiz.still-old.explanations.reads:
  source: 08hpvk
  linted: kwc5he
  text: 调度器只在启动时读取 kubeconfig，所以还没有读到续期后的证书。
quiz.still-old.explanations.keeps:
  source: esjy0l
  linted: 8lk5eb
  text: 进程持有的仍是旧证书。要重启它的容器，它才会读取新文件。
quiz.still-old.explanations.dies:
  source: dgg36f
  linted: x4xul9
  text: 续期只是写文件，不会停止使用该文件的进程，也不会向它们发信号。
quiz.deleted-pod.stem:
  source: 6pzx6o
  linted: k741oy
  text: 你执行了 `kubectl delete pod kube-scheduler-control-plane -n kube-system`。调度器的容器会怎样？
quiz.deleted-pod.options.restarted:
  source: a581y9
  linted: g2cpep
  text: 被新容器替换
quiz.deleted-pod.options.gone:
  source: 9u5roz
  linted: 9qvdhs
  text: 永久停止
quiz.deleted-pod.options.same:
  source: d7jhtg
  linted: n8d6za
  text: 照常运行
quiz.deleted-pod.explanations.restarted:
  source: sa61yd
  linted: 394gyq
  text: Deployment 的 Pod 才会这样，而静态 Pod 是由节点上的文件定义的。
quiz.deleted-pod.explanations.gone:
  source: e66v2z
  linted: i381tp
  text: 清单文件还在节点上，所以 kubelet 会让容器继续运行。
quiz.deleted-pod.explanations.same:
  source: nlxpm6
  linted: d8b9k8
  text: 你删除的只是镜像 Pod（mirror Pod）。kubelet 会重建这个对象，不会动容器。
quiz.new-address.stem:
  source: ac6anq
  linted: 8db9ji
  text: 控制平面换了地址，kubectl 报错“certificate is valid for 192.168.64.99, not 192.168.64.2”。怎样才能修复？
quiz.new-address.options.renew:
  source: w8scjw
  linted: tw4xwc
  text: 用 kubeadm certs renew 续期证书
quiz.new-address.options.again:
  source: m450tw
  linted: esll2z
  text: 删除证书，再生成一张新的
quiz.new-address.options.restart:
  source: s116lz
  linted: ffxtr2
  text: 重启 API 服务器，让它重新加载文件
quiz.new-address.explanations.renew:
  source: odvkp7
  linted: y5wmaw
  text: 续期会照搬旧证书的 SAN，所以续期后的证书里还是旧地址。
quiz.new-address.explanations.again:
  source: 93um8j
  linted: vnjq99
  text: 旧文件移除后，kubeadm init phase certs apiserver 就会按当前地址生成证书。要保留其他名称，需用 `--config` 传入集群的配置。
quiz.new-address.explanations.restart:
  source: c2wzez
  linted: wex47f
  text: API 服务器加载的还是同一张证书，里面仍是旧地址。
quiz.kubelet-renewal.stem:
  source: xgymjf
  linted: 534a5s
  text: 在 kubeadm 集群中，kubelet 的客户端证书如何续期？
quiz.kubelet-renewal.options.kubeadm:
  source: ld4ruo
  linted: 9pcfug
  text: 执行 kubeadm certs renew all
quiz.kubelet-renewal.options.nobody:
  source: 9liskg
  linted: wl6otr
  text: 不用续期，它不会过期
quiz.kubelet-renewal.options.itself:
  source: 8zxitx
  linted: gikfuc
  text: 由 kubelet 在过期前自行续期
quiz.kubelet-renewal.explanations.kubeadm:
  source: uf86ty
  linted: cb5fl3
  text: 这条命令续期的是控制平面的证书，不包括 kubelet 自己的客户端证书。
quiz.kubelet-renewal.explanations.nobody:
  source: lj0vgh
  linted: kc7us3
  text: 它的有效期默认为一年，所以长期运行的节点确实需要换新证书。
quiz.kubelet-renewal.explanations.itself:
  source: ei1xow
  linted: vsd3nu
  text: 有效期过去 70% 到 90% 时，kubelet 会用当前的证书认证，提交新的 CSR。
quiz.token-deleted.stem:
  source: bp2m50
  linted: fxdshk
  text: 某个节点用引导令牌加入了集群，随后你删除了所有引导令牌。这个节点会怎样？
quiz.token-deleted.options.goes:
  source: xtw1uk
  linted: qjagde
  text: 很快变成 NotReady
quiz.token-deleted.options.stays:
  source: 703td1
  linted: e4419o
  text: 继续正常工作
quiz.token-deleted.options.asks:
  source: chpo8f
  linted: s6k9g1
  text: 必须重新加入集群
quiz.token-deleted.explanations.goes:
  source: pos7ct
  linted: b7x5gq
  text: kubelet 用自己的证书发送心跳，不依赖令牌。
quiz.token-deleted.explanations.stays:
  source: 1estio
  linted: zd3s0c
  text: kubelet 只在申请第一张证书时需要令牌，此后一直用的是证书。
quiz.token-deleted.explanations.asks:
  source: 6f8zoo
  linted: dr21wg
  text: 节点已经有证书了，续期也不需要引导令牌。
quiz.service-account-key.stem:
  source: f3q7cr
  linted: 50yncg
  text: '`/etc/kubernetes/pki` 下的 `sa.key` 和 `sa.pub` 有什么用？'
quiz.service-account-key.options.tokens:
  source: 2qd4vx
  linted: 1e2ci8
  text: 签名和验证 ServiceAccount 令牌
quiz.service-account-key.options.serving:
  source: 1qz995
  linted: 7iftw8
  text: 加密与 API 服务器之间的连接
quiz.service-account-key.options.pods:
  source: 6ho66r
  linted: wzyo9m
  text: 给每个 Pod 发一份共用的私钥
quiz.service-account-key.explanations.tokens:
  source: 630sj9
  linted: 9b13fi
  text: 私钥给令牌签名，公钥验证令牌。谁拿到 sa.key，谁就能冒充任何 ServiceAccount。
quiz.service-account-key.explanations.serving:
  source: qnygnz
  linted: 0w2ejw
  text: TLS 需要证书，所以 API 服务器的 TLS 连接用的是 apiserver.crt 和 apiserver.key。
quiz.service-account-key.explanations.pods:
  source: 0ie7uj
  linted: 3jh56m
  text: Pod 拿到的是用这个密钥签名的令牌，密钥本身留在控制平面上。
misconceptions.one-authority.belief:
  source: sk0nq2
  linted: o6vxrf
  text: 集群只有一个 CA，所有证书都由它签发。
misconceptions.one-authority.truth:
  source: chztdj
  linted: wcnlso
  text: kubeadm 创建三个 CA，分别用于集群、etcd 和前端代理。
misconceptions.one-for-all.belief:
  source: owytvo
  linted: xriufx
  text: API 服务器的所有连接都用同一张证书。
misconceptions.one-for-all.truth:
  source: nyba7v
  linted: 3lvz80
  text: 它有一张服务端证书，连接 etcd、kubelet 和扩展 API 服务器时还各有一张客户端证书。
misconceptions.servers-talk.belief:
  source: bb2b2s
  linted: r6d1se
  text: API 服务器彼此之间需要单独的一套证书。
misconceptions.servers-talk.truth:
  source: w3boah
  linted: xjgm47
  text: 它们通过 etcd 共享状态。如果配置了对等代理，就复用前端代理的客户端证书。
misconceptions.node-trusts-pod.belief:
  source: nbiye6
  linted: iqrgpe
  text: 节点和它上面的 Pod 通过共用的 CA 互相认证。
misconceptions.node-trusts-pod.truth:
  source: 47rqm2
  linted: 4dbflf
  text: Pod 的令牌和 CA 证书是用来访问 API 服务器的。kubelet 探测时不验证证书。
misconceptions.renewing-repairs.belief:
  source: 9kxu92
  linted: vxore1
  text: 证书不管有什么问题，续期都能解决。
misconceptions.renewing-repairs.truth:
  source: taap0t
  linted: bfk3hr
  text: 续期会更新有效期，但名称和地址都照搬旧证书。
misconceptions.files-are-enough.belief:
  source: j6oe2k
  linted: 0j0szk
  text: 文件一更新，续期后的证书就生效了。
misconceptions.files-are-enough.truth:
  source: h705ny
  linted: y1tzzt
  text: 进程如果是在启动时读取文件的，重启之前就会一直使用旧证书。
misconceptions.deleting-restarts.belief:
  source: 8fmdld
  linted: vmrkuf
  text: 用 kubectl 删除调度器的 Pod，就能重启调度器。
misconceptions.deleting-restarts.truth:
  source: u1lcu6
  linted: ej4pmw
  text: 这样删除的只是镜像 Pod（mirror Pod）。kubelet 会把它重建出来，容器则继续运行。
misconceptions.expired-means-dead.belief:
  source: 2vz61y
  linted: 3ztwa2
  text: 证书一过期，组件就会停止。
misconceptions.expired-means-dead.truth:
  source: e7tbrk
  linted: wye0xq
  text: 即使所有请求都被拒绝，组件也可能继续运行，所以它的 Pod 可能显示 Running，实际却什么也没做。
misconceptions.renew-all-is-all.belief:
  source: g7a5ou
  linted: kinh2m
  text: kubeadm certs renew all 会续期集群中的所有证书。
misconceptions.renew-all-is-all.truth:
  source: qgg08n
  linted: 6sf983
  text: 它只管一个控制平面节点。kubelet 的证书由 kubelet 自行续期，admin.conf 的拷贝则必须由你更新。
misconceptions.node-before-certificate.belief:
  source: crqtsu
  linted: am9rzs
  text: 机器先注册成节点，然后才获得证书。
misconceptions.node-before-certificate.truth:
  source: 5gp3ix
  linted: ih7phv
  text: kubelet 要先有证书，才能创建 Node 对象。
misconceptions.token-stays.belief:
  source: n3xgv1
  linted: lhn12o
  text: 节点会一直使用加入时的令牌。
misconceptions.token-stays.truth:
  source: 19sgqu
  linted: dr2y2s
  text: kubelet 用令牌换取证书，之后就不再需要令牌了。
misconceptions.everybody-is-admin.belief:
  source: mkv66q
  linted: ortqjo
  text: kubelet 以管理员的身份认证。
misconceptions.everybody-is-admin.truth:
  source: osgzx0
  linted: lejz1p
  text: 它的身份是 system:node:NAME，权限主要限于自己的节点和上面的 Pod。
misconceptions.kubelet-has-an-account.belief:
  source: 0l78gt
  linted: 5kke1v
  text: kubelet 使用 ServiceAccount。
misconceptions.kubelet-has-an-account.truth:
  source: iuo186
  linted: 2bd38n
  text: ServiceAccount 是给 Pod 用的。在 kubeadm 集群中，kubelet 使用客户端证书。
