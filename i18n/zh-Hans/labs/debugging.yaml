everything-is-slow/task:
  source: n6uvw6
  linted: pf5nlx
  text: |-
    # 什么都很慢

    几个团队共用 `worker-1`，大家都抱怨它变卡了。可是没有 Pod 重启过，也没有任何警告。

    找出惹祸的那一个容器。负责它的团队正在睡觉，所以要让它继续运行，但把它的 CPU 限制在 0.5 核。这样处理之后，节点应该基本空闲。
everything-is-slow/steps.calm, capped:
  source: uyj7jz
  linted: xqbcxx
  text: |-
    `worker-1` 上的各个团队都说变慢了，却没有任何应用崩溃。找出惹祸的那个容器，在它的团队起床之前，先把它限制到半个 CPU。

    `kubectl top nodes`
everything-is-slow/checks.calm.title:
  source: pzx1o5
  linted: mz2d9i
  text: 节点基本空闲
everything-is-slow/checks.calm.proves:
  source: kl3q3t
  linted: io43gr
  text: 容器达到 CPU 限制后，内核会对它限流。
everything-is-slow/checks.capped.title:
  source: s8io6u
  linted: zicylf
  text: 惹祸的容器继续运行，CPU 限制为 0.5 核
everything-is-slow/checks.innocent.title:
  source: 823ktn
  linted: nb1u6p
  text: 没有给其他容器加上 CPU 限制
everything-is-slow/messages.capped/stopped.expected:
  source: 3zvtws
  linted: kt1ih4
  text: catalog 保持运行
everything-is-slow/messages.capped/stopped.observed:
  source: 7ciwmy
  linted: l00u10
  text: 它的副本数为零
everything-is-slow/messages.capped/stopped.happened:
  source: a5vyfz
  linted: spf9fi
  text: '`catalog` 的副本数为零，服务中断了。'
everything-is-slow/messages.capped/stopped.next:
  source: ydyiug
  linted: ugpl8i
  text: 恢复副本数，改为限制那个繁忙的容器。
everything-is-slow/messages.calm.expected:
  source: 1p17e7
  linted: msftdo
  text: 用量不到一个 CPU
everything-is-slow/messages.calm.happened:
  source: ho1y4q
  linted: h8r4r3
  text: '`worker-1` 的负载仍然很高。'
everything-is-slow/messages.calm.next:
  source: lhuopa
  linted: 6ci1q1
  text: 比较所有命名空间中各 Pod 的用量，而不是请求值。测量结果最多会滞后半分钟。
everything-is-slow/messages.capped.expected:
  source: 7piei0
  linted: rfbk1p
  text: 繁忙的容器使用半个 CPU
everything-is-slow/messages.capped.observed:
  source: 0k3zd5
  linted: e7352o
  text: 用量不是这个数，或者容器没有运行
everything-is-slow/messages.capped.happened:
  source: jlzy9i
  linted: 8uqna2
  text: 那个繁忙的容器没有以半个 CPU 运行，而它的团队还需要它。
everything-is-slow/messages.capped.next:
  source: jn5ni7
  linted: x0s3cc
  text: '`kubectl top pods -A --containers` 会显示每个容器的用量。'
everything-is-slow/messages.innocent.expected:
  source: 2a26l9
  linted: aie70x
  text: 只有一个容器设了限制值
everything-is-slow/messages.innocent.observed:
  source: kif5gl
  linted: 7ppbdj
  text: 别的容器也设了
everything-is-slow/messages.innocent.happened:
  source: wbi8v2
  linted: 9jtsgj
  text: 一个与高负载无关的容器也被加上了 CPU 限制。
everything-is-slow/messages.innocent.next:
  source: m6ywwb
  linted: ous7ld
  text: '`kubectl describe node` 会列出所有 Pod 的限制值。不加 `-c` 时，`kubectl set resources` 会修改 Pod 里的每个容器。'
everything-is-slow/messages.capped/removed.expected:
  source: iw56nm
  linted: gywo3b
  text: 容器 `thumbnails` 保持运行
everything-is-slow/messages.capped/removed.observed:
  source: 1fv7tr
  linted: 2q4n9z
  text: 它被删除了
everything-is-slow/messages.capped/removed.happened:
  source: zzjlhm
  linted: pt247q
  text: 容器 `thumbnails` 没了，可它的团队还要用。
everything-is-slow/messages.capped/removed.next:
  source: srq4mh
  linted: mkqetn
  text: 撤销那条命令，改为给这个容器设置限制。
everything-is-slow/hints.0:
  source: 9xuzss
  linted: fdjwyw
  text: '`kubectl top nodes` 能看出哪种资源紧张。这些 Pod 分布在多个命名空间中。'
everything-is-slow/hints.1:
  source: tm4g7t
  linted: 86cgom
  text: 用 `kubectl top pods -A --sort-by=cpu` 找到 Pod，再用 `--containers` 把用量细分到各个容器。
everything-is-slow/hints.2:
  source: 3mdqe8
  linted: 9dhowp
  text: 执行 `kubectl set resources deployment catalog -n shop -c thumbnails --limits=cpu=500m`，半分钟后再测一次。
healthy-and-unreachable/task:
  source: cf1er3
  linted: 3ngmj1
  text: |-
    # 在运行，已就绪，却访问不通

    升级之后，`quotes` 一个请求也没处理过。它的 Pod 已经就绪，没有警告，日志里也没有有用的信息。你可以自己试试：

    [[1]]

    让这条命令能够成功。这个 Pod 预热要一个小时，排查时不能重启它。另外，厂商需要证据，请把它正在监听的套接字列表保存为 `sockets.txt`。Service 的清单是 `service.yaml`。
healthy-and-unreachable/steps.evidence:
  source: hbd4cz
  linted: ll1wag
  text: |-
    Pod `quotes` 已就绪，却没有处理任何请求。把它正在监听的套接字列表保存为 `sockets.txt`，留给供应商；它预热要一小时，所以不能重启。

    `kubectl exec client -- wget -qO- -T 2 http://quotes/`
healthy-and-unreachable/steps.responds:
  source: yvpb29
  linted: 52jkg2
  text: |-
    根据查到的结果修复问题：`client` 要能从这个 Pod 取到一句名言，Pod 仍然不能重启。

    `kubectl exec client -- wget -qO- -T 2 http://quotes/`
healthy-and-unreachable/checks.evidence.title:
  source: tsjbjn
  linted: 1k8t9d
  text: sockets.txt 列出了 Pod 正在监听的套接字
healthy-and-unreachable/checks.evidence.proves:
  source: kyryem
  linted: f0v839
  text: 临时容器能把自己的工具带进 Pod 的网络。
healthy-and-unreachable/checks.responds.title:
  source: 7lx0x8
  linted: 85494j
  text: 客户端收到了一句名言
healthy-and-unreachable/checks.responds.proves:
  source: 14tr4a
  linted: hkt9j4
  text: Service 的 `targetPort` 必须是进程实际监听的端口。
healthy-and-unreachable/checks.untouched.title:
  source: sph8zu
  linted: im53hu
  text: 容器 quotes 没有重启过，也没有被替换
healthy-and-unreachable/messages.evidence.expected:
  source: 37vg3w
  linted: ip5vap
  text: sockets.txt 中是 Pod quotes 的套接字
healthy-and-unreachable/messages.evidence.happened:
  source: pksiau
  linted: 88x1za
  text: '`quotes` 正在监听的套接字没有保存到 `sockets.txt`。'
healthy-and-unreachable/messages.evidence.next:
  source: t2mub3
  linted: 8h97a1
  text: 镜像里没有工具，怎样才能在 Pod 内运行 `netstat -ltn`？
healthy-and-unreachable/messages.responds.expected:
  source: ir3ser
  linted: 9iu14f
  text: 一句名言
healthy-and-unreachable/messages.responds.happened:
  source: awe4k1
  linted: d5gocx
  text: '`client` 没能从 `http://quotes/` 得到名言。'
healthy-and-unreachable/messages.responds.next:
  source: f2yt9f
  linted: t1hs73
  text: 把 `kubectl describe service quotes` 中的 `Endpoints` 与你在 Pod 内查到的结果对比一下。
healthy-and-unreachable/messages.untouched.expected:
  source: aamqwu
  linted: ru3e3u
  text: 仍是原来的容器
healthy-and-unreachable/messages.untouched.observed:
  source: 8klzsq
  linted: rrgf6a
  text: 容器重启过，或者被删除了
healthy-and-unreachable/messages.untouched.happened:
  source: khrd3w
  linted: i80jzw
  text: '`quotes` 已预热的容器被重启或删除了。'
healthy-and-unreachable/messages.untouched.next:
  source: 15o6mi
  linted: 4kuxtz
  text: 撤销那条命令或重新开始，改为向运行中的 Pod 添加容器。
healthy-and-unreachable/messages.responds/pod.expected:
  source: 360fpm
  linted: t38h2v
  text: 由已经预热的 Pod quotes 响应
healthy-and-unreachable/messages.responds/pod.observed:
  source: 9wpseg
  linted: dbopea
  text: 响应来自另一个 Pod
healthy-and-unreachable/messages.responds/pod.happened:
  source: aw7kpz
  linted: yeiv38
  text: 响应客户端的是 `quotes` 以外的 Pod。
healthy-and-unreachable/messages.responds/pod.next:
  source: qnzjae
  linted: a7rzly
  text: 对比 `kubectl describe service quotes` 中的端点和 `kubectl get pods -o wide` 的输出。
healthy-and-unreachable/messages.evidence/copy.expected:
  source: v2rw45
  linted: 9x1qga
  text: 正在运行的那个 Pod 的套接字
healthy-and-unreachable/messages.evidence/copy.observed:
  source: 1ztf47
  linted: bwtttr
  text: 你检查的是复制出来的 Pod
healthy-and-unreachable/messages.evidence/copy.happened:
  source: 5wqm5k
  linted: xutvvu
  text: 复制出来的 Pod 有自己的进程和套接字，说明不了原 Pod 的情况。
healthy-and-unreachable/messages.evidence/copy.next:
  source: n7nrzm
  linted: kh7hax
  text: 直接给 `quotes` 添加一个容器，再重新保存列表。
healthy-and-unreachable/facts.socket:
  source: mpd254
  linted: 3ytfi0
  text: 应用监听的是端口 9311。
healthy-and-unreachable/hints.0:
  source: m2irv4
  linted: 7sz3e5
  text: '`kubectl describe service quotes` 显示有一个端点，说明选择器没错。那个地址和端口上有进程在监听吗？'
healthy-and-unreachable/hints.1:
  source: ld1k75
  linted: c5ww3m
  text: '`containerPort` 只是一项声明。镜像里没有 shell，所以要用 `kubectl debug` 把 `netstat` 带进 Pod。'
healthy-and-unreachable/hints.2:
  source: rmclmn
  linted: bt56k0
  text: 执行 `kubectl debug quotes -it --image=busybox:1.37 -- netstat -ltn > sockets.txt`。把其中显示的端口填入 `targetPort`，再提交这个文件。
orders-go-missing/task:
  source: jevkat
  linted: 75z5og
  text: |-
    # 订单不翼而飞

    客户可以通过 `checkout` 下单，财务却一笔订单也没收到。Pod 处于 `Running` 状态，日志看起来也正常。

    找到应用自己记下的出错信息，把那份日志保存为 `crash.log`，留给它的开发者：在命令后加上 `> crash.log` 即可。然后排除故障原因。

    完成标准：`checkout` 的日志显示订单已送达。它每 40 秒投递一次。
orders-go-missing/steps.evidence:
  source: lc18tf
  linted: w207to
  text: |-
    Deployment `checkout` 看似正常，财务却收不到订单。先别做改动，找到记录了错误的日志，在命令后加上 `> crash.log` 保存下来。

    `kubectl logs deployment/checkout`
orders-go-missing/steps.delivered:
  source: 6zcyfr
  linted: ew6ut3
  text: |-
    顺着这条错误找到根因，把订单送到财务那里。`checkout` 每 40 秒尝试发送一次。

    `cat crash.log`
orders-go-missing/checks.evidence.title:
  source: nc1m4t
  linted: kavrm6
  text: crash.log 中有应用的报错
orders-go-missing/checks.evidence.proves:
  source: bfdgao
  linted: q5vhkb
  text: kubelet 会保留最近一个已结束容器的日志。
orders-go-missing/checks.delivered.title:
  source: qbybcb
  linted: 3j9f5d
  text: 订单送达财务
orders-go-missing/checks.delivered.proves:
  source: p3zwhz
  linted: 78m1ag
  text: 访问其他命名空间的 Service 时，域名里要带上命名空间。容器只在启动时读取环境变量。
orders-go-missing/checks.same.title:
  source: c27zoi
  linted: ta0gvw
  text: checkout 仍使用自己的镜像和命令
orders-go-missing/messages.evidence.expected:
  source: nwl87u
  linted: z32lws
  text: crash.log 中有那条报错
orders-go-missing/messages.evidence.happened:
  source: cvjogt
  linted: if2h4h
  text: 应用的错误没有保存到 `crash.log`。
orders-go-missing/messages.evidence.next:
  source: k5ts0y
  linted: 1n7ms0
  text: 查看 `kubectl get pods` 的 `RESTARTS` 列。如果你替换了那个 Pod，日志就没了，只能撤销那条命令或重新开始。
orders-go-missing/messages.delivered.expected:
  source: fe0s8y
  linted: e8yid2
  text: 当前日志显示订单已送达
orders-go-missing/messages.delivered.happened:
  source: jgeu9g
  linted: 9tmb90
  text: '`checkout` 的日志中没有订单送达的记录。'
orders-go-missing/messages.delivered.next:
  source: h8ciym
  linted: q8s8pm
  text: 顺着 `crash.log` 中的报错排查，并检查运行中的容器实际使用的设置。
orders-go-missing/messages.delivered/ledger.expected:
  source: kylsea
  linted: ugsdi6
  text: 财务服务的日志中有请求记录
orders-go-missing/messages.delivered/ledger.observed:
  source: dscmb7
  linted: qhtnem
  text: 它在最近一分钟内没有收到请求
orders-go-missing/messages.delivered/ledger.happened:
  source: nu9t3u
  linted: jyz8jk
  text: '`checkout` 报告已送达，财务最近一分钟却什么也没收到。'
orders-go-missing/messages.delivered/ledger.next:
  source: 2j1sd7
  linted: k4g5s8
  text: 订单发到别处去了。`kubectl get services -A` 会列出可能的目标。
orders-go-missing/messages.same.expected:
  source: t4h9ns
  linted: ba370n
  text: 仍是原来的应用
orders-go-missing/messages.same.observed:
  source: tr5hdf
  linted: 443xnr
  text: 镜像或命令变了
orders-go-missing/messages.same.happened:
  source: b9rsyt
  linted: 2lqaba
  text: '`checkout` 运行的不再是原来的镜像和命令。'
orders-go-missing/messages.same.next:
  source: y7l22d
  linted: yfgo0a
  text: 撤销这项改动，应用本身必须保持原样。
orders-go-missing/messages.evidence/lost.expected:
  source: nwl87u
  linted: z32lws
  text: crash.log 中有那条报错
orders-go-missing/messages.evidence/lost.observed:
  source: o1hn0j
  linted: lguaic
  text: 那份日志已经不存在了
orders-go-missing/messages.evidence/lost.happened:
  source: akbfwg
  linted: ghx079
  text: 错误还没存进 `crash.log`，日志就随旧 Pod 一起没了。
orders-go-missing/messages.evidence/lost.next:
  source: kyx6a7
  linted: lrpeb2
  text: 撤销替换 Pod 的那条命令，或者重新开始。先把日志保存下来。
orders-go-missing/facts.address:
  source: 5g4pxn
  linted: 1g93wk
  text: '`checkout` 把订单发往 `http://ledger/`。'
orders-go-missing/facts.namespace:
  source: e27xiw
  linted: zmygaq
  text: '`ledger` 在命名空间 `finance` 中，而 `checkout` 不在。'
orders-go-missing/hints.0:
  source: cj808d
  linted: ydiibv
  text: '`kubectl get pods` 的输出中，有一列不像健康的 Pod 该有的样子。当前的容器还没有出错。'
orders-go-missing/hints.1:
  source: lva486
  linted: 2mfib1
  text: '`kubectl logs --previous` 会显示上一个容器是怎么结束的。先找到它想访问的 Service，再用 `kubectl describe pod` 看看它的配置来自哪里。'
orders-go-missing/hints.2:
  source: pzie9x
  linted: s3v75x
  text: 执行 `kubectl logs deployment/checkout --previous > crash.log`。那个 Service 在另一个命名空间，所以要把 ConfigMap `checkout` 中的 `LEDGER_URL` 设为 `http://ledger.finance/`，再重启 Deployment。
release-never-arrived/task:
  source: ovz08w
  linted: 378dfc
  text: |-
    # 始终没有生效的发布

    同事部署了 `mailer.yaml`，看到 `created` 就回家了。此后一封邮件也没发出去，`kubectl get pods` 里也空空如也。

    按照清单的本意，让 `mailer` 的两个副本都运行起来。可以修改并重新提交这个文件，也可以直接用命令处理。原因可能不止一个。
release-never-arrived/steps.created, intent:
  source: t03uqv
  linted: mglfjt
  text: |-
    同事提交了 `mailer.yaml`，看到 `created` 就下班了，Pod 却始终没有出现。查出 `mailer` 缺了什么，把它补上。

    `kubectl get deployments,pods`
release-never-arrived/steps.running:
  source: 9uqdgj
  linted: 54f2l5
  text: |-
    Pod 已经有了，邮件还是发不出去。查明这次卡在哪里，把两个副本都跑起来。

    `kubectl get pods`
release-never-arrived/checks.created.title:
  source: 0ywvdu
  linted: 9baz6m
  text: Pod 已存在
release-never-arrived/checks.created.proves:
  source: rtr5ty
  linted: 8i3s4r
  text: 没有 Pod 时，原因在属主的事件里。
release-never-arrived/checks.running.title:
  source: 9xoc5l
  linted: mgq9pq
  text: 两个副本都在运行，并且拿到了邮件服务器的密码
release-never-arrived/checks.running.proves:
  source: seifz8
  linted: qi2ye7
  text: Secret 缺少容器必需的键时，容器就无法启动。
release-never-arrived/checks.intent.title:
  source: jvjm2o
  linted: oqccvm
  text: mailer 仍使用自己的身份，密码取自 Secret
release-never-arrived/messages.created.expected:
  source: oc1xek
  linted: mi0llg
  text: 存在 mailer 的 Pod
release-never-arrived/messages.created.observed:
  source: 8u46t5
  linted: 0wtbux
  text: 没有带 app=mailer 标签的 Pod
release-never-arrived/messages.created.happened:
  source: 6kw36a
  linted: qh0k6o
  text: '`mailer` 仍然没有 Pod。'
release-never-arrived/messages.created.next:
  source: 4lzkae
  linted: boc9pz
  text: Deployment 的 Pod 是由哪个对象创建的？查看它的事件，或者用 `kubectl events` 查看所有事件。
release-never-arrived/messages.running.expected:
  source: rdlfhx
  linted: jdssl1
  text: 2 个就绪的副本
release-never-arrived/messages.running.happened:
  source: s98ehc
  linted: mpr3al
  text: '`mailer` 的就绪副本数不是两个。'
release-never-arrived/messages.running.next:
  source: yrbc6r
  linted: 0w0oi2
  text: 再执行一次 `kubectl get pods`。如果现象变了，就查看某个 Pod 的事件。
release-never-arrived/messages.running/password.expected:
  source: 9gy4of
  linted: 3noubn
  text: SMTP_PASSWORD 中是该密码
release-never-arrived/messages.running/password.happened:
  source: l80xfl
  linted: v51xzs
  text: Pod 在运行，但 `SMTP_PASSWORD` 中不是邮件服务器的密码。
release-never-arrived/messages.running/password.next:
  source: 1cw6fn
  linted: 3a36jh
  text: 把清单与 `kubectl describe secret smtp` 的输出对比一下。
release-never-arrived/messages.intent.expected:
  source: vts1o8
  linted: cgsnso
  text: 使用 ServiceAccount mailer
release-never-arrived/messages.intent.happened:
  source: f5es0j
  linted: vswkta
  text: 不再有以 ServiceAccount `mailer` 身份运行的 Deployment `mailer`。
release-never-arrived/messages.intent.next:
  source: nynjtz
  linted: ka9c5r
  text: 撤销这项改动，Pod 需要这个身份。`kubectl get serviceaccounts` 会列出现有的账号。
release-never-arrived/messages.intent/secret.expected:
  source: i0apnf
  linted: 8fw4tr
  text: 引用 Secret
release-never-arrived/messages.intent/secret.observed:
  source: 71a5gy
  linted: df3pjk
  text: 密码直接写在了清单里
release-never-arrived/messages.intent/secret.happened:
  source: vuq6sf
  linted: w1s4jy
  text: 现在能读取这个 Deployment 的人都能看到密码。
release-never-arrived/messages.intent/secret.next:
  source: j2m34y
  linted: jjt66p
  text: '`kubectl describe secret smtp` 会显示有哪些内容可以引用。'
release-never-arrived/messages.running/image.expected:
  source: pm6hug
  linted: 9nxik8
  text: 清单原有的镜像 workbook.example/web-app:1.0
release-never-arrived/messages.running/image.happened:
  source: csgriu
  linted: nfr7bw
  text: '`mailer` 不再使用 `workbook.example/web-app:1.0`。'
release-never-arrived/messages.running/image.next:
  source: qhsjnw
  linted: mmje1v
  text: 问题不在镜像，把它改回去。
release-never-arrived/messages.intent/config-map.expected:
  source: vun0h1
  linted: vwx2fu
  text: 密码只保存在 Secret 中
release-never-arrived/messages.intent/config-map.observed:
  source: kwgscs
  linted: 3w8sio
  text: 有 ConfigMap 包含这个密码
release-never-arrived/messages.intent/config-map.happened:
  source: 7831s3
  linted: d5cwhr
  text: 密码现在出现在了 ConfigMap 中。
release-never-arrived/messages.intent/config-map.next:
  source: 4bsjtj
  linted: 4y1eq4
  text: 删掉这份密码，再用 `kubectl describe secret smtp` 查看有哪些键。
release-never-arrived/messages.running/no-password.expected:
  source: md393n
  linted: f0j56b
  text: '`SMTP_PASSWORD` 中是邮件服务器的密码'
release-never-arrived/messages.running/no-password.observed:
  source: ax804s
  linted: 4vb6vg
  text: 没有设置这个变量
release-never-arrived/messages.running/no-password.happened:
  source: vtmsww
  linted: eubea0
  text: Pod 看起来正常了，但没有 `SMTP_PASSWORD`，它们发不出邮件。
release-never-arrived/messages.running/no-password.next:
  source: ul7pzp
  linted: 1ddkp2
  text: 撤销这项修改，把变量引用的键和 Secret 里实际的键对比一下。
release-never-arrived/facts.account:
  source: 6yo7kt
  linted: j51y9u
  text: Pod 被拒绝创建，因为它们的 ServiceAccount `mailer` 不存在。
release-never-arrived/facts.key:
  source: hj4z8w
  linted: 7mqgwv
  text: Secret `smtp` 把密码保存在键 `smtp-password` 下。
release-never-arrived/facts.reference:
  source: a5s1lx
  linted: 79q02t
  text: 容器要求的键在其 Secret 中并不存在。
release-never-arrived/hints.0:
  source: l3xsqk
  linted: naandx
  text: 用 `kubectl get deployments,replicasets` 从最上层查起，找到最后一个已创建的对象，查看它的事件。
release-never-arrived/hints.1:
  source: lkc0n5
  linted: gzsx6v
  text: Pod 引用了不存在的对象，ReplicaSet 就无法创建它。等 Pod 创建出来，再接着看它们自己的事件。
release-never-arrived/hints.2:
  source: 4hpwqs
  linted: 6jw6yu
  text: 执行 `kubectl create serviceaccount mailer`。然后把 `mailer.yaml` 中的键改为 `smtp-password`，再提交这个文件。
quiz.log-after-restart.stem:
  source: yzui43
  linted: wc5b85
  text: 一个容器先输出 `started`，一分钟后输出 `fatal` 并退出。现在它刚刚重启，`kubectl logs` 会输出什么？
quiz.log-after-restart.options.all:
  source: 6mqprv
  linted: ghkvni
  text: 两次运行的日志
quiz.log-after-restart.options.current:
  source: 2hvzmc
  linted: b9bmn7
  text: 只有 `started`
quiz.log-after-restart.options.error:
  source: 3fkq6t
  linted: kkq9ul
  text: 只有 `fatal`
quiz.log-after-restart.explanations.all:
  source: p6go9g
  linted: suyfg9
  text: 每个容器都有自己的日志。重启会创建新的容器，日志也是新的。
quiz.log-after-restart.explanations.current:
  source: 5lldsl
  linted: ddth7n
  text: 这是新容器的日志。加上 `--previous` 才能看到上一个容器是怎么结束的。
quiz.log-after-restart.explanations.error:
  source: dzy7om
  linted: 7swo0h
  text: 这条命令不会专挑错误显示，默认也不查看之前的容器。
quiz.log-after-replacement.stem:
  source: ev8g0t
  linted: a6v7ka
  text: Deployment 的一个 Pod 崩溃了好几次。你删除了它，新 Pod 随即启动。对新 Pod 执行 `kubectl logs --previous`，会显示什么？
quiz.log-after-replacement.options.old:
  source: 8p4pyu
  linted: u144e9
  text: 已删除 Pod 最后一次崩溃的日志
quiz.log-after-replacement.options.current:
  source: mypiy8
  linted: 3kp2ln
  text: 与不加这个参数时一样
quiz.log-after-replacement.options.nothing:
  source: ziuohi
  linted: dgprzj
  text: 报错，因为没有这样的容器
quiz.log-after-replacement.explanations.old:
  source: r1o2lb
  linted: 2nzuz2
  text: 这个参数查的是同一个 Pod 里之前的容器。旧 Pod 删除时，日志也一起删除了。
quiz.log-after-replacement.explanations.current:
  source: qr5pjo
  linted: igc2e9
  text: 没有之前的容器可读时，kubectl 不会改读当前的容器。
quiz.log-after-replacement.explanations.nothing:
  source: zl2g3z
  linted: y9r35g
  text: 新 Pod 还没有重启过。所以，删除故障 Pod 之前要先保存证据。
quiz.log-in-a-file.stem:
  source: 7jvxqe
  linted: iav055
  text: 应用把错误写入 `/tmp/app.log`，自己不打印任何内容。`kubectl logs` 会显示什么？
quiz.log-in-a-file.options.empty:
  source: hw636k
  linted: vrkzqg
  text: 什么也没有
quiz.log-in-a-file.options.file:
  source: 6abtnw
  linted: l1kl19
  text: 该文件的内容
quiz.log-in-a-file.options.events:
  source: 1cqz68
  linted: 38npi9
  text: 改为显示 Pod 的事件
quiz.log-in-a-file.explanations.empty:
  source: 86lcyq
  linted: kbuj32
  text: 运行时只收集标准输出和标准错误。可以用 `exec` 读取这个文件，或者添加一个边车容器。
quiz.log-in-a-file.explanations.file:
  source: 65fi3c
  linted: pm7jt9
  text: Kubernetes 不知道哪些文件是日志，所以从不到容器里去找。
quiz.log-in-a-file.explanations.events:
  source: 9f95xm
  linted: lox645
  text: 事件是独立的对象，用 `kubectl events` 和 `kubectl describe` 查看，从不会出现在日志里。
quiz.debug-container.stem:
  source: x73odq
  linted: v5mnkm
  text: 你用 BusyBox 镜像对一个运行中的 Pod 执行 `kubectl debug`。应用的容器会怎样？
quiz.debug-container.options.restart:
  source: 93e1b1
  linted: 7vgr8h
  text: 加入工具后重启
quiz.debug-container.options.copy:
  source: dmi7zx
  linted: esvoum
  text: 在你调试期间暂停
quiz.debug-container.options.same:
  source: d7jhtg
  linted: n8d6za
  text: 照常运行
quiz.debug-container.explanations.restart:
  source: 89nvv7
  linted: rsnjw8
  text: 工具在单独的临时容器里，所以你要检查的现场得以保留。
quiz.debug-container.explanations.copy:
  source: dn9kfg
  linted: 3eq5ng
  text: 应用会继续处理请求，这样就能在真实负载下观察它。
quiz.debug-container.explanations.same:
  source: 7guvgw
  linted: npxhiz
  text: kubelet 只是在 Pod 里多启动了一个容器，它共享 Pod 的网络。
quiz.no-pod-at-all.stem:
  source: ky3jcp
  linted: eddr0v
  text: Deployment 显示 `0/1`，`kubectl get pods` 却什么也没列出来。写明原因的事件在哪个对象上？
quiz.no-pod-at-all.options.node:
  source: ro9c2z
  linted: btxw0t
  text: 节点
quiz.no-pod-at-all.options.set:
  source: k33izc
  linted: ur9cyg
  text: ReplicaSet
quiz.no-pod-at-all.options.service:
  source: 2w3mke
  linted: yr5kw4
  text: Service
quiz.no-pod-at-all.explanations.node:
  source: b9if5t
  linted: 1rx6ug
  text: Pod 创建出来并完成调度之后，节点才会知道它，而这个 Pod 根本没走到那一步。
quiz.no-pod-at-all.explanations.set:
  source: 88dfie
  linted: 0rwiu8
  text: 尝试创建 Pod 的正是它，所以它会把遭到的拒绝记录为 `FailedCreate`。
quiz.no-pod-at-all.explanations.service:
  source: 4xva6b
  linted: 079gmj
  text: Service 只选择已经存在的 Pod，不参与 Pod 的创建。
quiz.events-expire.stem:
  source: g80s1b
  linted: ghv467
  text: 一个 Pod 昨晚重启过，但今天早上 `kubectl describe pod` 没有显示任何事件。为什么？
quiz.events-expire.options.expired:
  source: oh23in
  linted: b57py3
  text: 事件已经过期
quiz.events-expire.options.normal:
  source: y4vfvc
  linted: br2l2w
  text: 重启不产生事件
quiz.events-expire.options.flag:
  source: g2hyl0
  linted: xf94wg
  text: 需要加上 `--previous` 参数
quiz.events-expire.explanations.expired:
  source: a7b1fu
  linted: 97aqrv
  text: 事件默认保留一小时。`Last State` 里仍有退出码和时间。
quiz.events-expire.explanations.normal:
  source: y9gzx4
  linted: rg6sq2
  text: kubelet 每启动一个容器都会记录事件，退避时还会记录其他事件。
quiz.events-expire.explanations.flag:
  source: wjf6sx
  linted: g96gj8
  text: 那是 `kubectl logs` 的参数。事件没有存档，加什么参数都查不到。
quiz.exit-137.stem:
  source: wzg8n7
  linted: uyiykt
  text: 容器的 `Last State` 显示原因是 `OOMKilled`，而上次的日志在正常工作的中途戛然而止。为什么没有错误信息？
quiz.exit-137.options.rotated:
  source: lzr679
  linted: 04u0qn
  text: 日志轮转了
quiz.exit-137.options.stderr:
  source: vyw3lw
  linted: 1jljjn
  text: 错误写到了另一个输出流
quiz.exit-137.options.killed:
  source: rxg6hk
  linted: 40zctv
  text: 进程来不及写
quiz.exit-137.explanations.rotated:
  source: 9grlgg
  linted: do0tjc
  text: 轮转之后看不到的是最旧的日志，而错误应该在最新的几行里。
quiz.exit-137.explanations.stderr:
  source: cc68c5
  linted: qfte06
  text: '`kubectl logs` 会把标准错误和标准输出一起显示，所以不会因此看不到。'
quiz.exit-137.explanations.killed:
  source: enwdn1
  linted: bn2eid
  text: 内核用 SIGKILL 杀死进程，程序无法捕获这个信号，所以证据只能看状态。
quiz.crashes-at-once.stem:
  source: vilslb
  linted: xc5fyw
  text: 一个容器每次启动后不到一秒就退出。你想要一个 shell，里面有它的文件和环境变量。哪种办法可行？
quiz.crashes-at-once.explanations.exec:
  source: 6fi441
  linted: ktl7ik
  text: 这需要容器正在运行，而这个容器几乎一直在等待重启。
quiz.crashes-at-once.explanations.copy:
  source: xpzycr
  linted: b6wcho
  text: 复制出的 Pod 配置相同，又可以用 shell 代替那条出错的命令。
quiz.crashes-at-once.explanations.node:
  source: 0br0eg
  linted: 4eg0eu
  text: 这样得到的 Pod 里有节点的文件，却没有应用的环境变量和挂载。
quiz.requested-or-used.stem:
  source: wpdx6j
  linted: t8j8a1
  text: 你想知道此刻是哪个 Pod 在占用节点的 CPU，该用哪条命令？
quiz.requested-or-used.explanations.describe:
  source: ftls09
  linted: w1unki
  text: 它的表格列出的是各 Pod 的请求值和限制值，可能与实际用量相差很远。
quiz.requested-or-used.explanations.wide:
  source: p63p4o
  linted: pg3s5z
  text: 它会在列表中加上各 Pod 的地址和节点，但没有测量数据。
quiz.requested-or-used.explanations.top:
  source: afa0bs
  linted: c2xrf5
  text: 它显示最近的测量结果，`--sort-by=cpu` 会把最忙的 Pod 排在最前面。
quiz.long-log.stem:
  source: y0qymf
  linted: xl7ub5
  text: 一个容器运行了一个月，从未重启，日志量很大。为什么 `kubectl logs` 最早只能看到一小时前的日志？
quiz.long-log.options.rotated:
  source: 9km447
  linted: zuvzkp
  text: 日志文件轮转了
quiz.long-log.options.expired:
  source: pwrhg3
  linted: cf82w8
  text: 日志一小时后就会过期
quiz.long-log.options.etcd:
  source: m0q2sl
  linted: 92ypet
  text: etcd 的空间用完了
quiz.long-log.explanations.rotated:
  source: 1oy1xp
  linted: dg4ewg
  text: 默认情况下，文件写到 10Mi，kubelet 就会换一个新文件，而这条命令只读取最新的那个。
quiz.long-log.explanations.expired:
  source: b4sfne
  linted: g7yx36
  text: 那是事件的默认保留时间。容器日志按大小限制，不按时间。
quiz.long-log.explanations.etcd:
  source: ewe7r4
  linted: 3f5396
  text: 日志是 Pod 所在节点上的文件，从不存入集群的数据库。
quiz.clean-exit-restarts.stem:
  source: mf6cew
  linted: x6vyc7
  text: 某个 Web 服务进程每次启动约 30 秒后就正常关闭，退出码为 0。先检查什么？
quiz.clean-exit-restarts.options.memory:
  source: 1uhlog
  linted: i50wcf
  text: 内存限制
quiz.clean-exit-restarts.options.liveness:
  source: '386e90'
  linted: wukxm2
  text: 存活探针
quiz.clean-exit-restarts.options.readiness:
  source: 1wvajr
  linted: fvdfo6
  text: 就绪探针
quiz.clean-exit-restarts.explanations.memory:
  source: onxykh
  linted: gbeym6
  text: 如果触及内存限制，原因会是 `OOMKilled`，退出码是 137，也来不及正常关闭。
quiz.clean-exit-restarts.explanations.liveness:
  source: dtbtkx
  linted: gf6f6t
  text: 服务进程收到了停止请求，而按默认周期，三次探测失败正好要 30 秒。看看有没有 `Killing` 事件。
quiz.clean-exit-restarts.explanations.readiness:
  source: z72bkq
  linted: b3dao9
  text: 容器是就绪的，况且就绪探针失败也不会导致重启。
quiz.which-step-is-broken.stem:
  source: 8re71y
  linted: 27ptgx
  text: '`cart` 只有一个副本，从别的 Pod 直接访问它，每次都有响应。可通过 Service 访问，约有一半被拒绝。问题出在哪里？'
quiz.which-step-is-broken.options.selector:
  source: i17ent
  linted: vrp7lp
  text: Service 的标签选择器
quiz.which-step-is-broken.options.listen:
  source: 0x2qtm
  linted: 9ck51c
  text: 应用的监听地址
quiz.which-step-is-broken.options.target:
  source: xonry5
  linted: oq1ivw
  text: Service 的 `targetPort`
quiz.which-step-is-broken.explanations.selector:
  source: wpj7x2
  linted: lgukbn
  text: 一个副本只有一个地址，可见选择器还匹配了别的 Pod。用 `kubectl get pods -o wide` 把它找出来。
quiz.which-step-is-broken.explanations.listen:
  source: bkd715
  linted: yeiba3
  text: 如果应用监听的是 `127.0.0.1`，从其他 Pod 直接访问也会被拒绝。
quiz.which-step-is-broken.explanations.target:
  source: 30umnx
  linted: xi6tmo
  text: Service 转发到 8080，而直接访问这个端口是通的。端口号写错的话，每次都会失败。
quiz.one-port-refuses.stem:
  source: x9q6sv
  linted: 0z23s9
  text: |-
    其他 Pod 访问这个 Pod 的 IP 地址时，9090 端口能通，8080 端口却被拒绝。它的清单只把 9090 列为 `containerPort`。在调试容器里，`netstat -ltn` 显示的本地地址如下：

    ```text
    0.0.0.0:9090
    127.0.0.1:8080
    ```

    问题出在哪里？
quiz.one-port-refuses.options.declared:
  source: 0igpq2
  linted: 8zndjp
  text: 清单没有打开 8080 端口
quiz.one-port-refuses.options.service:
  source: ynjctp
  linted: 3kv9zk
  text: 没有 Service 转发到 8080 端口
quiz.one-port-refuses.options.address:
  source: geo7sb
  linted: ecdzih
  text: 8080 端口只对 Pod 自己开放
quiz.one-port-refuses.explanations.declared:
  source: rfss6k
  linted: a0dphv
  text: '`containerPort` 只是声明。即使某个端口没有列出，只要应用在所有地址上监听它，其他 Pod 就能访问。'
quiz.one-port-refuses.explanations.service:
  source: 6rwgri
  linted: oknzou
  text: 这些客户端直接访问 Pod 自己的地址，与 Service 无关。就算有 Service 转发到 8080，同样会被拒绝。
quiz.one-port-refuses.explanations.address:
  source: ut6e8e
  linted: mgkxl5
  text: 监听 `127.0.0.1` 的套接字只接受来自 Pod 内部的连接。让应用像 9090 那样监听 `0.0.0.0`。
quiz.why-no-pod.stem:
  source: 13nvmx
  linted: in3w1z
  text: '`{app}` 为什么没有 Pod？显示说明原因的错误消息。'
quiz.why-no-pod.explanations.right:
  source: ne0ayd
  linted: h9ntfz
  text: '{limit} 超过了命名空间的上限，所以每个 Pod 都被 API 服务器拒绝。创建 Pod 的是 ReplicaSet，事件也就记在它上面。'
quiz.why-no-pod.explanations.wrong:
  source: 9pmr4f
  linted: ye4x99
  text: 现在没有 Pod 可查。哪个对象在尝试创建 Pod？它把失败记在哪里？如果只给出名称的开头，`describe` 不会显示事件。
quiz.last-words.stem:
  source: 05heex
  linted: 8mmxwp
  text: '`{pod}` 里发生过一次崩溃，但崩溃的不是代理，这份日志里也没有错误。显示能说明崩溃原因的那条消息。'
quiz.last-words.explanations.right:
  source: 4sc9sc
  linted: ah39aq
  text: 每个容器的每次运行，kubelet 都单独保存日志。`-c` 选择容器，`--previous` 选择重启前的那次运行。
quiz.last-words.explanations.wrong:
  source: w5wrzo
  linted: ok2lum
  text: 默认显示的是 Pod 中第一个容器本次运行的日志。你要看的是另一个容器的另一次运行。
quiz.silent-death.stem:
  source: tcy47i
  linted: 38boi1
  text: '`{pod}` 重启过，日志里却没有错误。显示它上次运行结束的原因。'
quiz.silent-death.explanations.right:
  source: sx55v5
  linted: 2j0udn
  text: 上次状态是 `OOMKilled`。内核发送的是 SIGKILL，程序来不及写任何日志。
quiz.silent-death.explanations.wrong:
  source: bq82f1
  linted: 2yw8wf
  text: 被杀死的程序没法自己报告。kubelet 把容器结束的原因记在哪里？
quiz.list-the-sockets.stem:
  source: lrck1v
  linted: dbbk0c
  text: 你怀疑 `{pod}` 监听的端口不对。它的镜像里没有任何工具，而 `busybox` 里有 `netstat`。用一条命令，显示这个运行中的 Pod 正在监听的套接字。
quiz.list-the-sockets.explanations.right:
  source: tdy3bo
  linted: z3m6np
  text: kubelet 在 Pod 里启动了临时容器。它共享 Pod 的网络，所以能看到应用在 {port} 端口上的套接字。
quiz.list-the-sockets.explanations.wrong:
  source: 4f5tkv
  linted: 65c5y4
  text: '`netstat -ltn` 要来自另一个镜像，却要在这个 Pod 的网络里运行。把它写在命令末尾的 `--` 之后。'
quiz.list-the-sockets.explanations.detached:
  source: gwqdep
  linted: dcux9o
  text: 不加 `-it`，kubectl 就不会连接到新容器，你也就看不到输出。
quiz.list-the-sockets.explanations.copy:
  source: fjept8
  linted: nsmfme
  text: 复制出来的 Pod 有自己的网络和新的进程，所以它的套接字可能与正在运行的 Pod 不同。
quiz.only-from-inside.stem:
  source: 2il0eg
  linted: gspof6
  text: Service `{pod}` 把请求转发到这个 Pod 的 {port} 端口，客户端却被拒绝。不换镜像，让客户端收到 `hello`。
quiz.only-from-inside.explanations.right:
  source: 6haowe
  linted: du8b3p
  text: 监听 `127.0.0.1` 时，程序只接受 Pod 内部的连接。现在，发往 Pod IP 地址的连接也能接受了。
quiz.only-from-inside.explanations.wrong:
  source: mk95dw
  linted: k8k1ic
  text: 客户端连接的是 Pod IP 地址的 {port} 端口。程序又在哪里等待连接？
misconceptions.log-spans-restarts.belief:
  source: 0gqgtc
  linted: v3w5jd
  text: kubectl logs 会显示 Pod 输出过的所有内容。
misconceptions.log-spans-restarts.truth:
  source: 0l3083
  linted: 4znupf
  text: 它只显示容器某一次运行的日志。要看最近一次重启之前的那次运行，用 --previous。
misconceptions.previous-means-previous-pod.belief:
  source: qae5f0
  linted: g7mvdx
  text: kubectl logs --previous 显示的是被替换掉的那个 Pod 的日志。
misconceptions.previous-means-previous-pod.truth:
  source: pvd78n
  linted: 1szmo3
  text: 它显示的是同一个 Pod 里上一个容器的日志。Pod 删除后，日志就没了。
misconceptions.logs-reads-files.belief:
  source: ml4l1h
  linted: 61tevu
  text: kubectl logs 会收集应用的日志文件。
misconceptions.logs-reads-files.truth:
  source: io270m
  linted: i2jig7
  text: 它只显示标准输出和标准错误。
misconceptions.debug-restarts-the-pod.belief:
  source: fcsgge
  linted: ticxbr
  text: 添加调试容器会重启 Pod。
misconceptions.debug-restarts-the-pod.truth:
  source: ia1469
  linted: bxh4g1
  text: 临时容器直接加入运行中的 Pod，其他容器不受影响。
