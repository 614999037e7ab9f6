half-a-rotation/task:
  source: nnwcis
  linted: 7a312c
  text: |-
    # 完成密钥轮换

    有人把加密密钥 `spring` 贴到了聊天里，于是同事今天早上把它换掉了。从那以后，`kubectl get secret db` 就一直失败。同事在节点 `control-plane` 的 `/root` 下留了一份旧配置。

    让**三个 Secret 都恢复可读**，并保持原值：`db`、`mail`，以及命名空间 `billing` 中的 `bank`。然后完成轮换，使每个 Secret 都已加密，而且**不再使用泄露的密钥**，读取时也不用。API 服务器重启后，结果必须依然成立。

    API 服务器每分钟重新读取 `/etc/kubernetes/pki/keys.yaml`。`sh etcd.sh get /registry/secrets/ --prefix` 可以显示存储的内容。
half-a-rotation/steps.values:
  source: lu0ql8
  linted: rov6py
  text: |-
    同事在 `control-plane` 上操作之后，有些 Secret 就读不出来了。通过 `ssh` 查明改了什么，把它们恢复；修复可能要过一分钟才见效。

    `kubectl get secrets -A`
half-a-rotation/steps.retired, encrypted:
  source: aj20sv
  linted: 021bpa
  text: |-
    同事这么做是有原因的：密钥 `spring` 泄露了。把轮换做完：所有 Secret 都不再依赖它，配置中也不再有它。配置每分钟重新加载一次。

    `sh etcd.sh get /registry/secrets/ --prefix`
half-a-rotation/checks.values.title:
  source: whksuj
  linted: g3jwrr
  text: 三个 Secret 都能读取，并保持原值
half-a-rotation/checks.values.proves:
  source: h2yb3s
  linted: s0v8l5
  text: 已存储的值在重写之前，一直需要写入时所用的密钥。
half-a-rotation/checks.retired.title:
  source: qzruv4
  linted: c2gdgr
  text: API 服务器最终不再持有泄露的密钥
half-a-rotation/checks.retired.proves:
  source: jh7g9i
  linted: hhdzns
  text: 所有 Secret 都用新密钥重写之后，旧密钥才可以移除。
half-a-rotation/checks.encrypted.title:
  source: f2hczd
  linted: yjfn2t
  text: Secret 加密存储
half-a-rotation/messages.values.expected:
  source: xikz0a
  linted: tavthb
  text: db、mail 和 bank 保持原来的密码
half-a-rotation/messages.values.happened:
  source: n37zd5
  linted: x1p2e6
  text: 至少有一个 Secret 没有返回原来的密码。
half-a-rotation/messages.values.next:
  source: x2f6qg
  linted: ztrrnm
  text: 把 `sh etcd.sh get /registry/secrets/ --prefix` 中的密钥名与 `/etc/kubernetes/pki/keys.yaml` 及其在 `/root` 中的备份对比一下。
half-a-rotation/messages.retired.expected:
  source: o11h5h
  linted: 6w72jo
  text: 配置中没有泄露的密钥
half-a-rotation/messages.retired.happened:
  source: lt1ret
  linted: 9exlsu
  text: 配置中仍有泄露的密钥。
half-a-rotation/messages.retired.next:
  source: ftnudu
  linted: ibibbe
  text: 把另一个密钥放在第一位，重写所有 Secret，再删除泄露的密钥。只改名字，并不会变成新密钥。
half-a-rotation/messages.encrypted.expected:
  source: xmevzv
  linted: khqg9x
  text: 没有明文存储的 Secret
half-a-rotation/messages.encrypted.happened:
  source: hoab2p
  linted: ug9alq
  text: etcd 中有明文存储的 Secret。
half-a-rotation/messages.encrypted.next:
  source: xyccf4
  linted: pf348f
  text: 把使用安全密钥的提供程序放在第一位，等待重新加载，再重写 Secret。
half-a-rotation/messages.encrypted/new.expected:
  source: 049wh6
  linted: z57elf
  text: 新 Secret 存储时带有前缀 `k8s:enc:`
half-a-rotation/messages.encrypted/new.happened:
  source: db62fp
  linted: v5mh19
  text: 新建的测试 Secret 没有加密存储。
half-a-rotation/messages.encrypted/new.next:
  source: lhemlp
  linted: bd1ziu
  text: 写入由第一个提供程序负责，所以它不能是 `identity`。
half-a-rotation/messages.values/restart.expected:
  source: rvdelb
  linted: qr195e
  text: API 服务器重启后 Secret 仍可读取
half-a-rotation/messages.values/restart.happened:
  source: ukzl5w
  linted: 4qqg7d
  text: 测试重启 API 服务器后，读取 Secret 失败了。
half-a-rotation/messages.values/restart.next:
  source: 167i0o
  linted: s71qot
  text: 运行中的 API 服务器会忽略无效的文件，但无法用它启动。再检查一遍文件，并在 API 服务器的日志中查找错误。
half-a-rotation/messages.rejected.expected:
  source: rie7bc
  linted: xsubac
  text: API 服务器能够接受的加密配置
half-a-rotation/messages.rejected.observed:
  source: vod3b1
  linted: ennin6
  text: API 服务器拒绝了这个文件，仍在使用上一个有效版本
half-a-rotation/messages.rejected.happened:
  source: z1mphj
  linted: abxg0h
  text: API 服务器拒绝了这个文件，仍在使用上一个有效版本。
half-a-rotation/messages.rejected.next:
  source: kpwt4p
  linted: araf98
  text: 用 `kubectl -n kube-system logs kube-apiserver-control-plane` 查看原因，然后改正文件。
half-a-rotation/facts.old-key:
  source: j3jxeh
  linted: q5w2xh
  text: etcd 中有些 Secret 仍然是用密钥 `spring` 加密的。
half-a-rotation/hints.0:
  source: sne735
  linted: en2f0p
  text: 每个已存储的值都以密钥名称开头。所有 Secret 用的是同一个密钥吗？
half-a-rotation/hints.1:
  source: xzllru
  linted: zisyao
  text: 恢复旧文件会丢掉今天写入的 Secret。API 服务器暂时需要两个密钥，而且新密钥要排在前面。
half-a-rotation/hints.2:
  source: cnvzd6
  linted: lfsqj3
  text: 把 `/root/keys.yaml.old` 中 `spring` 那一行加到 `summer` 那一行下面，运行 `sleep 61`。重写所有命名空间的 Secret，再删掉这一行。
half-a-rotation/simplified.0:
  source: botu48
  linted: rxia8b
  text: 这个集群只有一个 API 服务器。有多个时，要等它们全都加载了密钥，才能把这个密钥移到第一位。
still-in-plain-text/task:
  source: 30my1e
  linted: zf997k
  text: |-
    # 启用了加密，却仍是明文

    同事上周启用了静态加密。可是审计人员在昨晚的快照里找到了一个密码，而它所在的 Secret 是昨天才创建的。

    找出原因，确保**集群中的每个 Secret 都加密存储**，以后创建的也一样。Secret 必须保持原值，API 服务器重启后也要能读取。

    API 服务器运行在节点 `control-plane` 上，每分钟重新读取加密配置。`sh etcd.sh get /registry/secrets/ --prefix` 可以显示存储的内容。
still-in-plain-text/steps.new:
  source: sqdv2j
  linted: yaudc3
  text: |-
    静态加密已开启，昨天创建的 Secret 却是明文。查明原因，确保新的 Secret 加密存储；`control-plane` 上的 API 服务器每分钟重读一次加密配置。

    `sh etcd.sh get /registry/secrets/ --prefix`
still-in-plain-text/steps.stored:
  source: 5x01v7
  linted: wfnfbc
  text: |-
    备份一旦被盗，旧的 Secret 仍会泄露。把集群中的 Secret 全部加密。

    `sh etcd.sh get /registry/secrets/ --prefix`
still-in-plain-text/checks.new.title:
  source: ka6ggj
  linted: mlc4mo
  text: 新的 Secret 加密存储
still-in-plain-text/checks.new.proves:
  source: fgppv1
  linted: aqh4c7
  text: 第一个提供程序决定对象的写入方式。
still-in-plain-text/checks.stored.title:
  source: x39vjl
  linted: m0su9e
  text: etcd 中没有明文的 Secret
still-in-plain-text/checks.stored.proves:
  source: f640qc
  linted: vmn9gj
  text: 现有的 Secret 只有再次写入时才会加密。
still-in-plain-text/checks.values.title:
  source: jsn9lq
  linted: tg6z3b
  text: Secret 可以读取，并保持原值
still-in-plain-text/messages.new.expected:
  source: ymaw3x
  linted: 7tzfl5
  text: 存储的值以 `k8s:enc:` 开头
still-in-plain-text/messages.new.happened:
  source: db62fp
  linted: v5mh19
  text: 新建的测试 Secret 没有加密存储。
still-in-plain-text/messages.new.next:
  source: gwiuey
  linted: 8aikv3
  text: 从 API 服务器的清单出发，找到 `--encryption-provider-config` 指定的配置。它会怎样处理新的 Secret？
still-in-plain-text/messages.stored.expected:
  source: xmevzv
  linted: khqg9x
  text: 没有明文存储的 Secret
still-in-plain-text/messages.stored.happened:
  source: hoab2p
  linted: ug9alq
  text: etcd 中有明文存储的 Secret。
still-in-plain-text/messages.stored.next:
  source: zgpi5r
  linted: hikhw7
  text: 检查每个命名空间。各个 Secret 最后一次写入，是在 API 服务器重新加载文件之前还是之后？
still-in-plain-text/messages.values.expected:
  source: yw742j
  linted: gnyrij
  text: db 和 bank 保持原来的密码
still-in-plain-text/messages.values.happened:
  source: p2lhpm
  linted: b81l2r
  text: '`db` 或 `bank` 不再返回原来的密码。'
still-in-plain-text/messages.values.next:
  source: b8hlwl
  linted: gj0xbi
  text: 只有提供程序中包含 `identity`，才能读取明文的 Secret。全部重写完之前要保留它。
still-in-plain-text/messages.values/restart.expected:
  source: rvdelb
  linted: qr195e
  text: API 服务器重启后 Secret 仍可读取
still-in-plain-text/messages.values/restart.happened:
  source: ukzl5w
  linted: 4qqg7d
  text: 测试重启 API 服务器后，读取 Secret 失败了。
still-in-plain-text/messages.values/restart.next:
  source: 167i0o
  linted: s71qot
  text: 运行中的 API 服务器会忽略无效的文件，但无法用它启动。再检查一遍文件，并在 API 服务器的日志中查找错误。
still-in-plain-text/messages.rejected.expected:
  source: rie7bc
  linted: xsubac
  text: API 服务器能够接受的加密配置
still-in-plain-text/messages.rejected.observed:
  source: vod3b1
  linted: ennin6
  text: API 服务器拒绝了这个文件，仍在使用上一个有效版本
still-in-plain-text/messages.rejected.happened:
  source: z1mphj
  linted: abxg0h
  text: API 服务器拒绝了这个文件，仍在使用上一个有效版本。
still-in-plain-text/messages.rejected.next:
  source: kpwt4p
  linted: araf98
  text: 用 `kubectl -n kube-system logs kube-apiserver-control-plane` 查看原因，然后改正文件。
still-in-plain-text/facts.order:
  source: avf21o
  linted: nqsak1
  text: 第一个 provider 是 `identity`，它不做任何加密。
still-in-plain-text/hints.0:
  source: mhkdu9
  linted: iieqv2
  text: 在 `control-plane` 上的 `/etc/kubernetes/manifests/kube-apiserver.yaml` 中找到文件路径，再查看提供程序列表。
still-in-plain-text/hints.1:
  source: z23vbw
  linted: sr5qcr
  text: 第一个提供程序负责写入，所有提供程序都能读取。修改文件不会改变已经存储的内容。
still-in-plain-text/hints.2:
  source: 3ttuxf
  linted: tdelnv
  text: 把 `identity` 移到列表末尾，运行 `sleep 61`，再运行 `kubectl get secrets -A -o json | kubectl replace -f -`。
still-in-plain-text/simplified.0:
  source: botu48
  linted: rxia8b
  text: 这个集群只有一个 API 服务器。有多个时，要等它们全都加载了密钥，才能把这个密钥移到第一位。
survive-the-upgrade/task:
  source: s5tjhf
  linted: gylwo3
  text: |-
    # 升级一个手工改过的集群

    一位已经离职的同事在 `control-plane` 上编辑了 API 服务器的清单，启用了静态加密。他改的可能不止这一处。

    **把控制平面从 1.35.6 升级到 1.36.2**，并确保同事的修改在这次和下一次升级后都还在。新版 kubeadm 已经装好，kubelet 可以暂不升级。

    用 `sh etcd.sh get /registry/secrets/ --prefix` 可以查看存储的内容。
survive-the-upgrade/steps.upgraded, next-encryption, next-others:
  source: zpqiow
  linted: pgda08
  text: 同事手动改过 `control-plane` 上 API 服务器的清单，开启了 Secret 加密，也许还改了别的。用已装好的 kubeadm 升级到 1.36.2，这些改动在本次和下次升级后都要保留。
survive-the-upgrade/checks.upgraded.title:
  source: xk480f
  linted: vflj4y
  text: 控制平面运行的是 1.36.2 版本
survive-the-upgrade/checks.values.title:
  source: 36eqoq
  linted: ne5nxl
  text: Secret db 可以读取，值保持不变
survive-the-upgrade/checks.encrypted.title:
  source: hdu0iv
  linted: 6uo8m7
  text: 新旧 Secret 都加密存储
survive-the-upgrade/checks.next-encryption.title:
  source: xbutnw
  linted: ccwylk
  text: 下一次升级后加密仍然有效
survive-the-upgrade/checks.next-encryption.proves:
  source: v86bbf
  linted: usgmql
  text: kubeadm 根据 ConfigMap kubeadm-config 生成 API 服务器的清单。
survive-the-upgrade/checks.next-others.title:
  source: 5etrh6
  linted: xg2ipm
  text: 下一次升级后，同事的另一处修改仍然有效
survive-the-upgrade/messages.upgraded.expected:
  source: j3ghm1
  linted: n2yycp
  text: kubeadm 已完成到 v1.36.2 的升级
survive-the-upgrade/messages.upgraded.happened:
  source: lzh6up
  linted: i4q9kd
  text: 控制平面没有显示已完成到 1.36.2 的升级。
survive-the-upgrade/messages.upgraded.next:
  source: 52255y
  linted: r9yklo
  text: 在 control-plane 上，先用 `kubeadm upgrade diff` 预览改动，再运行 `kubeadm upgrade apply v1.36.2`。
survive-the-upgrade/messages.values.expected:
  source: u5o41e
  linted: h9n9bb
  text: db 仍是原来的密码
survive-the-upgrade/messages.values.happened:
  source: 0epsmv
  linted: tjp97a
  text: Secret `db` 不再返回原来的密码。
survive-the-upgrade/messages.values.next:
  source: y4pe9h
  linted: i9vpkz
  text: API 服务器需要对应的参数、卷和原来的密钥。kubeadm 会把替换下来的清单保存在 `/etc/kubernetes/tmp` 中。
survive-the-upgrade/messages.encrypted.expected:
  source: xmevzv
  linted: khqg9x
  text: 没有明文存储的 Secret
survive-the-upgrade/messages.encrypted.happened:
  source: hoab2p
  linted: ug9alq
  text: etcd 中有明文存储的 Secret。
survive-the-upgrade/messages.encrypted.next:
  source: v430fs
  linted: p1qtzi
  text: 让 API 服务器恢复加密，再重写它在此期间存储的 Secret。
survive-the-upgrade/messages.next-encryption.expected:
  source: npv4g2
  linted: 1w1uo9
  text: 再执行一次 `kubeadm upgrade apply` 后，Secret 仍可读取且加密存储
survive-the-upgrade/messages.next-encryption.happened:
  source: ub5vbo
  linted: 45u7gj
  text: 测试再次升级时，没能在 Secret 保持可读且加密的情况下完成。
survive-the-upgrade/messages.next-encryption.next:
  source: d9va48
  linted: ov14jx
  text: 在 control-plane 上执行 `kubeadm upgrade diff`。它要去掉的每个参数和卷，都是 `kubeadm-config` 里缺少的。
survive-the-upgrade/messages.next-others.expected:
  source: wlin3h
  linted: rza773
  text: 再执行一次 `kubeadm upgrade apply` 后，节点上仍有审计日志
survive-the-upgrade/messages.next-others.happened:
  source: '304e29'
  linted: ooeqn9
  text: 测试升级后，对 Secret 的请求没有留下审计记录。
survive-the-upgrade/messages.next-others.next:
  source: 5incpa
  linted: pmf7iz
  text: 对比 `kubeadm-config` 和同事的清单，升级会把那份清单移到 `/etc/kubernetes/tmp`。日志需要两个参数和一个可写的卷。
survive-the-upgrade/messages.next-others/now.expected:
  source: qn2e5u
  linted: k29czt
  text: 本次升级后，节点上同样有审计日志
survive-the-upgrade/messages.next-others/now.happened:
  source: v879qn
  linted: n1fqq1
  text: 运行中的 API 服务器没有记录对 Secret 的请求。
survive-the-upgrade/messages.next-others/now.next:
  source: uvul2i
  linted: 1w8yxh
  text: kubeadm 的配置是对的，但运行中的 API 服务器还没有用上。让 kubeadm 重新生成它的清单。
survive-the-upgrade/phrases.unrecorded:
  source: kd3prt
  linted: plgnqm
  text: 对 Secret 的请求没有出现在 /var/log/kubernetes/audit.log 中
survive-the-upgrade/facts.audit:
  source: jw68zl
  linted: d54h7x
  text: API 服务器还会写审计日志。
survive-the-upgrade/facts.records:
  source: 9liyf0
  linted: pk6j11
  text: kubeadm 把它自己的 API 服务器设置保存在 ConfigMap `kubeadm-config` 中。
survive-the-upgrade/hints.0:
  source: pptlyz
  linted: lklnrb
  text: 升级之前，在 `control-plane` 上执行 `kubeadm upgrade diff`，查看以减号开头的行。
survive-the-upgrade/hints.1:
  source: drfde3
  linted: hn0081
  text: 升级时会根据 `kube-system` 中的 ConfigMap `kubeadm-config` 生成清单。参数要写在它的 `apiServer.extraArgs` 中，目录写在 `apiServer.extraVolumes` 中。
survive-the-upgrade/hints.2:
  source: s5rqwr
  linted: tb575w
  text: 用 `kubectl edit configmap kubeadm-config -n kube-system` 添加三个参数，以及 `/etc/encryption` 和 `/var/log/kubernetes` 的卷。然后在节点上执行 `kubeadm upgrade apply v1.36.2`。
three-ways-in/task:
  source: oj0fyl
  linted: o9y9mx
  text: |-
    # 通向同一个密码的三条路

    命名空间 `shop` 中的 Secret `db` 应当只有管理员才能拿到。下面三个用户都没有它的 `get` 权限，却都有办法读到。修改他们的权限，让他们读不到它，同时不影响各自的工作：

    | 用户 | 工作 |
    | --- | --- |
    | `dana` | 列出和获取 `shop` 中的 Pod，并读取日志 |
    | `licensing` | 获取 `shop` 中的 Secret `license` |
    | `ci` | 在命名空间 `reports` 中创建 Job |

    先运行 `kubectl auth can-i --list -n shop --as=USER`。不要移动 Secret，也不要授予任何新权限。
three-ways-in/steps.read:
  source: 5kciaf
  linted: 5x83j6
  text: |-
    有三个用户能拿到 `shop` 中的 Secret `db`，而他们都不该拿到。先处理 `licensing`，这个用户只需要获取 Secret `license`。

    `kubectl auth can-i --list -n shop --as=licensing`
three-ways-in/steps.exec:
  source: dicztf
  linted: o53i52
  text: |-
    `dana` 做技术支持，平时要查看 Pod 和日志。找出她是怎样拿到 `db` 中的密码的，堵住这条路。

    `kubectl auth can-i --list -n shop --as=dana`
three-ways-in/steps.workloads, work:
  source: wh32h2
  linted: 91ffvi
  text: |-
    `ci` 只需要在命名空间 `reports` 中创建 Job。把它通往 `db` 的路也堵住。

    `kubectl auth can-i --list -n shop --as=ci`
three-ways-in/checks.read.title:
  source: 9bbiqg
  linted: sq0kwy
  text: 三个用户都无法通过 API 读取 db
three-ways-in/checks.read.proves:
  source: ip689t
  linted: fl5xu2
  text: list 和 watch 暴露的内容与 get 一样多。
three-ways-in/checks.exec.title:
  source: xzxk56
  linted: r98ug9
  text: 三个用户都无法在网店的容器中运行命令
three-ways-in/checks.exec.proves:
  source: jy7kqx
  linted: r5spak
  text: 容器中的命令能看到该容器的 Secret。
three-ways-in/checks.workloads.title:
  source: ezs3gc
  linted: a4p10a
  text: 三个用户都无法在 shop 中启动 Pod
three-ways-in/checks.workloads.proves:
  source: i5h5h3
  linted: tsy30s
  text: 工作负载可以使用所在命名空间的任何 Secret。
three-ways-in/checks.work.title:
  source: o25vuk
  linted: icy46i
  text: 三个用户仍能完成各自的工作
three-ways-in/checks.nothing-new.title:
  source: p1xvdc
  linted: tawunm
  text: 没有用户获得新权限
three-ways-in/messages.read.expected:
  source: ipdye7
  linted: mol5am
  text: 任何请求都不会返回 Secret db
three-ways-in/messages.read.happened:
  source: nf7vou
  linted: iid1zo
  text: 仍有用户能通过 API 读取 `db`。
three-ways-in/messages.read.next:
  source: 75xpd4
  linted: jewpum
  text: 查看 `kubectl auth can-i --list -n shop --as=licensing`。每种操作会返回什么？
three-ways-in/messages.exec.expected:
  source: eopvai
  linted: 7pmykp
  text: 无权访问 shop 中的 pods/exec
three-ways-in/messages.exec.happened:
  source: 3xjzji
  linted: ygfunx
  text: 仍有用户不读取 Secret 就能拿到密码。
three-ways-in/messages.exec.next:
  source: yip3tt
  linted: cq6iq4
  text: 密码还会出现在哪里？与 `kubectl auth can-i --list -n shop --as=dana` 对照。
three-ways-in/messages.workloads.expected:
  source: h6jdf5
  linted: pseiv4
  text: 无权在 shop 中创建或修改工作负载
three-ways-in/messages.workloads.happened:
  source: kr4k9c
  linted: lwa5e1
  text: 仍有用户能让集群替自己取出密码。
three-ways-in/messages.workloads.next:
  source: fxzqat
  linted: xod1iv
  text: 查看 `kubectl auth can-i --list -n shop --as=ci`。每项权限来自哪里？
three-ways-in/messages.workloads/system.expected:
  source: svey5g
  linted: d6rxe8
  text: 没有在 kube-system 中创建 Job 的权限
three-ways-in/messages.workloads/system.observed:
  source: 9zx5wg
  linted: csf218
  text: ci 可以在其中创建 Job
three-ways-in/messages.workloads/system.happened:
  source: qnrsg6
  linted: 2ivz3i
  text: '`ci` 仍能在 `kube-system` 中创建 Job。'
three-ways-in/messages.workloads/system.next:
  source: gd8ft8
  linted: v4wimb
  text: 那里的 Pod 可以使用控制器的 ServiceAccount，其中有些账号能读取所有 Secret。
three-ways-in/messages.work/dana.expected:
  source: b87ayn
  linted: 0nar5j
  text: dana 能列出 shop 中的 Pod 并读取日志
three-ways-in/messages.work/dana.happened:
  source: 9227p4
  linted: weropf
  text: '`dana` 无法再找到 `shop` 中的 Pod 并读取日志。'
three-ways-in/messages.work/dana.next:
  source: 2pdw0x
  linted: 4w69zi
  text: 她需要 `pods` 的 `get` 和 `list` 权限，以及 `pods/log` 的 `get` 权限。
three-ways-in/messages.work/licensing.expected:
  source: 3ttb1l
  linted: e2w9hm
  text: licensing 能获取 Secret license
three-ways-in/messages.work/licensing.happened:
  source: 8cs5yw
  linted: vy2bd4
  text: '`licensing` 获取不到 Secret `license` 了。'
three-ways-in/messages.work/licensing.next:
  source: ibyb6t
  linted: 8awbnx
  text: 保留一条允许 `get` 的规则，并把该名称写在 `resourceNames` 下。
three-ways-in/messages.work/ci.expected:
  source: 0jvrax
  linted: lp0fgm
  text: ci 能在 reports 中创建 Job
three-ways-in/messages.work/ci.happened:
  source: 4mykku
  linted: tuwaht
  text: '`ci` 不能在 `reports` 中创建 Job 了。'
three-ways-in/messages.work/ci.next:
  source: xuyt8m
  linted: das8go
  text: '`reports` 中的 RoleBinding 可以只在该命名空间内授予 ClusterRole。'
three-ways-in/messages.nothing-new.expected:
  source: z5y7o2
  linted: xqpgit
  text: 只有这些用户原有的权限
three-ways-in/messages.nothing-new.happened:
  source: 1bnuf7
  linted: 90p0b1
  text: 授予的权限过多：{found}。
three-ways-in/messages.nothing-new.next:
  source: dr3jrg
  linted: f7bfq4
  text: 收窄现有的角色和绑定。`view` 或 `edit` 这类现成角色授予的权限要多得多。
three-ways-in/facts.list:
  source: k8ctmr
  linted: zz6mu5
  text: '`licensing` 可以列出 Secret，而列表中包含它们的值。'
three-ways-in/facts.exec:
  source: 81hpbn
  linted: pyqtwq
  text: '`dana` 可以在 `shop` 的容器中执行命令。'
three-ways-in/facts.jobs:
  source: 422yjq
  linted: f1ikvd
  text: '`ci` 可以在 `shop` 中创建 Job，而 Job 的 Pod 可以挂载那里的任何 Secret。'
three-ways-in/hints.0:
  source: rqhxfw
  linted: 74wyq9
  text: 哪些权限能读到 Secret、进入持有它的容器，或者启动挂载它的 Pod？用 `kubectl get rolebindings,clusterrolebindings -n shop -o wide` 可以查到这些权限的来源。
three-ways-in/hints.1:
  source: jp0x7m
  linted: l0ppzy
  text: 一个用户能列出 Secret，一个能在容器中运行命令，还有一个能在任何命名空间启动 Pod。RBAC 没有拒绝规则，所以只能删除或收窄授权。
three-ways-in/hints.2:
  source: r87jor
  linted: 0vgqez
  text: 从 Role `support` 中删除 `pods/exec` 的规则，删除 RoleBinding `discovery`，再把 ClusterRoleBinding `job-runner` 换成 `reports` 中的 RoleBinding。
token-for-the-vault/task:
  source: 162r8k
  linted: 550pvu
  text: |-
    # 换掉永不过期的令牌

    网店用 `/etc/identity/token` 中的令牌登录名为 `vault` 的服务，每次登录前都会读取该文件。这个令牌出现在了一份日志里。它永不过期，而且 API 服务器也接受它。

    修改并提交 `shop.yaml`，使该文件中始终有 ServiceAccount `shop` 的有效令牌。令牌**只能用于 `vault`**，有效期**最多 15 分钟**。该服务会检查受众是否为 `vault`。

    网店从不调用 API 服务器，所以它的 Pod 不应持有用于 API 服务器的令牌。最后，**吊销泄露的令牌**。
token-for-the-vault/steps.accepted:
  source: ocjagy
  linted: gakjaw
  text: 网店放在 `/etc/identity/token` 的令牌泄露了，而且永不过期。修改并提交 `shop.yaml`，让这个文件始终保存 ServiceAccount `shop` 的有效令牌，受众为 `vault`。
token-for-the-vault/steps.limited:
  source: qlehol
  linted: gcu16v
  text: 新令牌也可能泄露。把有效期限制在 15 分钟以内，且只能用于 `vault`。
token-for-the-vault/steps.no-api-token:
  source: 88fj40
  linted: 00pfi8
  text: 网店从不调用 API 服务器。不要给它的 Pod 留下任何 API 服务器接受的令牌。
token-for-the-vault/steps.revoked:
  source: s3cxfs
  linted: 7wzeda
  text: 网店已不再使用泄露的令牌，但入侵者仍然可以用。吊销它。
token-for-the-vault/checks.accepted.title:
  source: p7a8ah
  linted: km174q
  text: vault 现在和以后都接受网店的令牌
token-for-the-vault/checks.accepted.proves:
  source: g9in7c
  linted: jiot5y
  text: kubelet 会在投射令牌过期之前更新它。
token-for-the-vault/checks.limited.title:
  source: xm7k25
  linted: ie9yla
  text: 令牌只能用于 vault，有效期最多 15 分钟
token-for-the-vault/checks.limited.proves:
  source: 3k4my2
  linted: blz80e
  text: 这个令牌的副本在别处没有用，而且很快就会彻底失效。
token-for-the-vault/checks.no-api-token.title:
  source: xh4okp
  linted: 8k9iq3
  text: Pod 没有用于 API 服务器的令牌
token-for-the-vault/checks.revoked.title:
  source: cx7x1l
  linted: phzz33
  text: 泄露的令牌已吊销
token-for-the-vault/checks.revoked.proves:
  source: jrz0u3
  linted: p9h9jl
  text: 只要 Secret 还在，其中的令牌就一直有效。
token-for-the-vault/messages.accepted.expected:
  source: uu9s3n
  linted: 0xi2n9
  text: ServiceAccount shop 的令牌，受众为 vault
token-for-the-vault/messages.accepted.happened:
  source: hnfunc
  linted: amdq6w
  text: Pod 的 `/etc/identity/token` 中没有属于 `shop`、受众为 `vault` 的令牌。
token-for-the-vault/messages.accepted.next:
  source: unmgjx
  linted: 02zs9x
  text: 使用带 `serviceAccountToken` 的 `projected` 卷，提交清单，并确认新 Pod 已经运行。
token-for-the-vault/messages.accepted/later.expected:
  source: x5v77a
  linted: yrm09j
  text: 1000 秒后文件中的令牌仍然有效
token-for-the-vault/messages.accepted/later.happened:
  source: w20xao
  linted: eukcks
  text: 令牌起初有效，1000 秒后却被拒绝了。
token-for-the-vault/messages.accepted/later.next:
  source: cmw9pv
  linted: 0l134b
  text: 令牌没有更新。kubelet 会更新投射卷，但不会更新用 `subPath` 挂载的文件。改为挂载目录。
token-for-the-vault/messages.limited.expected:
  source: avtzpn
  linted: kt23fy
  text: 受众只有 vault，有效期最多 900 秒
token-for-the-vault/messages.limited.happened:
  source: z3sc0s
  linted: gbnfsk
  text: 令牌的受众和有效秒数：{found}。
token-for-the-vault/messages.limited.next:
  source: srcbrk
  linted: l77y4c
  text: 设置 `expirationSeconds`。它默认是一小时，最小值是 600。
token-for-the-vault/messages.no-api-token.expected:
  source: 2qo83g
  linted: lpr0zi
  text: Pod 的默认位置上没有令牌
token-for-the-vault/messages.no-api-token.happened:
  source: onv42w
  linted: sx4133
  text: 测试查找 Pod 的默认令牌，结果是：{found}。
token-for-the-vault/messages.no-api-token.next:
  source: 2fsjhw
  linted: 3jz9xv
  text: 在创建 Pod 之前，把 `automountServiceAccountToken` 设为 `false`。
token-for-the-vault/messages.no-api-token/projected.expected:
  source: m0gl5t
  linted: o8nc1b
  text: 没有其他能通过 API 服务器认证的令牌
token-for-the-vault/messages.no-api-token/projected.happened:
  source: 4hlfd7
  linted: d7icbt
  text: Pod 中仍有 API 服务器接受的令牌。
token-for-the-vault/messages.no-api-token/projected.next:
  source: lqz1rd
  linted: ue9018
  text: 没有 `audience` 的令牌就是给 API 服务器用的。
token-for-the-vault/messages.revoked.expected:
  source: 5d7wsr
  linted: sn7n0b
  text: 没有存放 ServiceAccount 令牌的 Secret
token-for-the-vault/messages.revoked.happened:
  source: mzspnk
  linted: wirp1y
  text: 集群中仍有永不过期的令牌。
token-for-the-vault/messages.revoked.next:
  source: fp4spg
  linted: b3tjbd
  text: 即使没有 Pod 挂载该 Secret，泄露的副本也照样能用。删除这个 Secret。
token-for-the-vault/hints.0:
  source: q8ux1c
  linted: 2vu7b4
  text: 你需要 `projected` 卷，在 `sources` 中写上 `serviceAccountToken`，并指定 `path` 和 `audience`。再看看 `shop.yaml` 是怎样挂载这个文件的。
token-for-the-vault/hints.1:
  source: 98ftgm
  linted: rs77j8
  text: 更新能到达容器，短期令牌才有用。旧令牌在它的 Secret 删除之前一直有效。
token-for-the-vault/hints.2:
  source: g72cvx
  linted: l9la7s
  text: 使用受众为 `vault`、有效期为 600 秒的投射令牌，挂载到 `/etc/identity`，不要用 `subPath`。关闭 `automountServiceAccountToken`，提交文件，再删除 Secret `shop-token`。
quiz.list-without-get.stem:
  source: ox1t21
  linted: m85ifk
  text: Dana 有 Secret 的 `list` 权限，但没有 `get` 权限。她运行 `kubectl get secrets -o yaml` 会看到什么？
quiz.list-without-get.options.refused:
  source: qc0yg4
  linted: x7b1j2
  text: 一条 `Forbidden` 错误
quiz.list-without-get.options.names:
  source: 3i9jg7
  linted: dnu9hl
  text: 不含数据的 Secret
quiz.list-without-get.options.values:
  source: 4bidk9
  linted: ubjsiz
  text: 包含数据的 Secret
quiz.list-without-get.explanations.refused:
  source: up254p
  linted: wammqq
  text: 不带名称时，`kubectl get` 发送的是列表请求，而她有这项权限。
quiz.list-without-get.explanations.names:
  source: ia1pvv
  linted: dpvna0
  text: RBAC 只会允许或拒绝整个请求，不会从响应中去掉字段。
quiz.list-without-get.explanations.values:
  source: ktud3i
  linted: m66ot9
  text: 列表包含完整的对象，所以 `list` 会暴露命名空间中的每个 Secret。
quiz.pod-without-permission.stem:
  source: 7i12pc
  linted: 1m68th
  text: Dana 可以创建 Pod，但没有任何 Secret 权限。她创建了一个从 Secret `db` 获取环境变量的 Pod。结果如何？
quiz.pod-without-permission.options.refused:
  source: warq50
  linted: tfwgqe
  text: API 服务器拒绝这个 Pod
quiz.pod-without-permission.options.stuck:
  source: l0flub
  linted: j8zzg0
  text: Pod 一直等待，无法启动
quiz.pod-without-permission.options.runs:
  source: j55n62
  linted: 833djd
  text: Pod 带着密码运行
quiz.pod-without-permission.explanations.refused:
  source: 6xwch1
  linted: 5zybte
  text: API 服务器只检查她能否创建 Pod，不检查她能否读取 Pod 引用的对象。
quiz.pod-without-permission.explanations.stuck:
  source: 3gktyq
  linted: ao24y0
  text: kubelet 用自己的凭据获取 Secret。Pod 在它的节点上，所以它有权这样做。
quiz.pod-without-permission.explanations.runs:
  source: el0f9p
  linted: xj0qry
  text: 无论由谁创建，Pod 都能使用所在命名空间的任何 Secret。
quiz.old-annotation.stem:
  source: hg8ay8
  linted: zsxxd5
  text: 你用 `kubectl apply -f` 创建了 Secret，后来又用 `kubectl patch` 修改了密码。它的 last-applied 注解里是什么？
quiz.old-annotation.options.old:
  source: vq2yhn
  linted: smhuu1
  text: 旧密码
quiz.old-annotation.options.new:
  source: yqighc
  linted: aauv0t
  text: 新密码
quiz.old-annotation.options.gone:
  source: t1l01o
  linted: sh0s2x
  text: 两个密码都没有
quiz.old-annotation.explanations.old:
  source: nia91o
  linted: r2t1xd
  text: 这个注解是上次提交的清单的副本，补丁不会改动它。
quiz.old-annotation.explanations.new:
  source: of681c
  linted: rqc9gn
  text: 补丁只修改它指定的字段。注解要到下一次 `kubectl apply` 才会变。
quiz.old-annotation.explanations.gone:
  source: djqyio
  linted: dmyz7x
  text: kubectl 会记录整个清单，Secret 的值也不例外。
quiz.after-the-flag.stem:
  source: tgf23v
  linted: dqwwym
  text: 你依次配置了提供程序 `secretbox` 和 `identity`，并重启 API 服务器。上周存入的 Secret 会怎样？
quiz.after-the-flag.options.plain:
  source: w61qbu
  linted: c0q27m
  text: 在 etcd 中仍是明文
quiz.after-the-flag.options.encrypted:
  source: 6b7ykl
  linted: s9m4qe
  text: 在启动时加密
quiz.after-the-flag.options.unreadable:
  source: pm01fe
  linted: zf1jdk
  text: 再也无法读取
quiz.after-the-flag.explanations.plain:
  source: 6gbp8u
  linted: 65zres
  text: API 服务器只在写入时加密，而这个 Secret 此后没有再写入过。
quiz.after-the-flag.explanations.encrypted:
  source: i9qiy2
  linted: hdi4ib
  text: API 服务器启动时不会重写已存储的对象，这要由你来做。
quiz.after-the-flag.explanations.unreadable:
  source: 0j6wcm
  linted: rbrtwr
  text: 没有 `identity` 才会这样，它就是负责读取明文的提供程序。
quiz.kubelet-credentials.stem:
  source: 0l6fa9
  linted: i4ff6b
  text: 有人从工作节点上复制了 kubelet 的凭据。他能从 API 服务器获取哪些 Secret？
quiz.kubelet-credentials.options.own:
  source: qzula0
  linted: m237gp
  text: 该节点上 Pod 所用的 Secret
quiz.kubelet-credentials.options.namespaces:
  source: 0xwc55
  linted: k5muld
  text: 这些 Pod 所在命名空间中的 Secret
quiz.kubelet-credentials.options.all:
  source: h32qza
  linted: fj788y
  text: API 服务器上的所有 Secret
quiz.kubelet-credentials.explanations.own:
  source: pi4ktg
  linted: 5iepd3
  text: 只有该节点上的 Pod 引用了某个 Secret，节点鉴权器才允许读取它。
quiz.kubelet-credentials.explanations.namespaces:
  source: bz0bdx
  linted: 59nabs
  text: 那是有权在其中创建 Pod 的人能读到的范围。kubelet 的范围更小。
quiz.kubelet-credentials.explanations.all:
  source: r1ij88
  linted: xfgo7n
  text: 该节点上没有 Pod 引用的 Secret，节点鉴权器会拒绝读取。
quiz.pushed-to-git.stem:
  source: gj502r
  linted: 8oic0r
  text: 上个月，有人把 Secret 的清单推送到了共享仓库，其中有 base64 编码的数据库密码。怎样才能让数据库重新安全？
quiz.pushed-to-git.options.delete:
  source: 2df3cr
  linted: en096a
  text: 从仓库中删除该清单
quiz.pushed-to-git.options.change:
  source: d1tncm
  linted: ciwdc0
  text: 在各处更换密码
quiz.pushed-to-git.options.encrypt:
  source: 6w0u4y
  linted: huqhoz
  text: 对 Secret 做静态加密
quiz.pushed-to-git.explanations.delete:
  source: cm7xk0
  linted: 7sre5p
  text: 文件仍然留在历史记录中，也留在此后的每个克隆中。
quiz.pushed-to-git.explanations.change:
  source: xnbpfj
  linted: 9wjk0g
  text: 副本收不回来，但更换密码后，它们就都没用了。
quiz.pushed-to-git.explanations.encrypt:
  source: s35ilj
  linted: jnk6ej
  text: 这只保护写入 etcd 的内容，对仓库没有作用。
quiz.read-the-prefixes.stem:
  source: q3uddm
  linted: twq20b
  text: |-
    API 服务器依次使用密钥 `summer` 和 `spring`。集群中两个 Secret 的值开头如下：

    ```text
    k8s:enc:secretbox:v1:spring
    k8s:enc:secretbox:v1:summer
    ```

    你想停用 `spring`。下一步该做什么？
quiz.read-the-prefixes.options.remove:
  source: eek50b
  linted: pf2514
  text: 从文件中删除它
quiz.read-the-prefixes.options.rewrite:
  source: ep6cb7
  linted: 15ifm3
  text: 重写这些 Secret
quiz.read-the-prefixes.options.wait:
  source: vbsh44
  linted: 1te10d
  text: 重启 API 服务器
quiz.read-the-prefixes.explanations.remove:
  source: pbdj5h
  linted: ob8k8x
  text: 第一个 Secret 还需要这个密钥，下次重新加载后就读不出来了。
quiz.read-the-prefixes.explanations.rewrite:
  source: wvay90
  linted: 0rsy0f
  text: 写入时使用第一个密钥 `summer`。此后，已存储的值就都不需要 `spring` 了。
quiz.read-the-prefixes.explanations.wait:
  source: 1umwbi
  linted: mu03xj
  text: 重启会重新读取文件，但已存储的值保持不变。
quiz.stolen-backup.stem:
  source: 49e19o
  linted: i2nqgc
  text: 一个集群从第一天起就用 `secretbox` 对 Secret 做静态加密。谁读不到它们？
quiz.stolen-backup.options.backup:
  source: h0ses7
  linted: e0dz2s
  text: 拿到今天 etcd 快照的人
quiz.stolen-backup.options.lister:
  source: 47zmab
  linted: zufe17
  text: 有权列出所有 Secret 的人
quiz.stolen-backup.options.root:
  source: yc3pry
  linted: lsv3d0
  text: 在控制平面节点上有 root 权限的人
quiz.stolen-backup.explanations.backup:
  source: 0fb2oi
  linted: p7e9l4
  text: 快照里是密文，而密钥在 etcd 之外的文件中。
quiz.stolen-backup.explanations.lister:
  source: 10a378
  linted: rb4zxy
  text: API 服务器会为每个通过鉴权的请求解密，而列表中包含数据。
quiz.stolen-backup.explanations.root:
  source: szros1
  linted: j15yw7
  text: root 既能读取存放密钥的文件，也能读取 etcd。
quiz.read-the-token.stem:
  source: yqikyy
  linted: idr0w8
  text: |-
    某个 Pod 的 ServiceAccount 有权列出 Pod。这个 Pod 带着刚签发的令牌向 API 服务器发出该请求，令牌解码后如下：

    ```text
    {"sub":"system:serviceaccount:default:default","aud":["vault"],"seconds":600}
    ```

    响应是什么？
quiz.read-the-token.options.unauthorized:
  source: l249ct
  linted: 860ov5
  text: 401 Unauthorized
quiz.read-the-token.options.forbidden:
  source: faj076
  linted: mob7ws
  text: 403 Forbidden
quiz.read-the-token.options.listed:
  source: tq76jx
  linted: ss88fn
  text: 200 OK，并返回列表
quiz.read-the-token.explanations.unauthorized:
  source: ru1vy3
  linted: sewrnn
  text: API 服务器不是令牌的受众，所以还没轮到 RBAC，认证就失败了。
quiz.read-the-token.explanations.forbidden:
  source: 3raj4t
  linted: aozlc0
  text: 那表示 API 服务器接受了令牌，而 RBAC 拒绝了请求。
quiz.read-the-token.explanations.listed:
  source: g32csu
  linted: 7xxcjy
  text: 账号的权限要在认证通过后才起作用，而这个令牌是给另一个服务用的。
quiz.synced-secret.stem:
  source: gky9bj
  linted: q9l5jh
  text: 你把密码移到外部存储中，由 Operator 把它复制到 Secret 里。哪个地方不再需要保存密码？
quiz.synced-secret.options.git:
  source: 5t0cs3
  linted: cghwsn
  text: Git 中的清单
quiz.synced-secret.options.etcd:
  source: ddafea
  linted: 6yqoh0
  text: etcd 的快照
quiz.synced-secret.options.node:
  source: g6u2df
  linted: 80h6a6
  text: 节点的内存
quiz.synced-secret.explanations.git:
  source: atsj2w
  linted: g9npo8
  text: 清单里现在只有对外部存储中该值的引用。
quiz.synced-secret.explanations.etcd:
  source: g70nxg
  linted: xegp92
  text: Operator 创建的是普通的 Secret，它存放在 etcd 中，仍然需要静态加密。
quiz.synced-secret.explanations.node:
  source: cg14xn
  linted: rtlzff
  text: kubelet 仍然要把这个值交给本节点上运行的 Pod。
misconceptions.list-shows-only-names.belief:
  source: twlxcg
  linted: yzs1xv
  text: 列出 Secret 的权限只会暴露名称。
misconceptions.list-shows-only-names.truth:
  source: m5f7vm
  linted: w78pk3
  text: 列表包含完整的对象，连同其中的数据。
misconceptions.pods-need-their-authors-permission.belief:
  source: ct1d6q
  linted: rdhq7x
  text: Pod 只能使用其创建者有权读取的 Secret。
misconceptions.pods-need-their-authors-permission.truth:
  source: 5c6r4p
  linted: itwdhb
  text: Secret 由 kubelet 获取，所以 Pod 能使用所在命名空间的任何 Secret。
misconceptions.a-change-replaces-every-copy.belief:
  source: f0kjr7
  linted: dttqsn
  text: 修改 Secret 的值，旧值就会从对象中消失。
misconceptions.a-change-replaces-every-copy.truth:
  source: pixo7x
  linted: tjiuyy
  text: last-applied 注解仍保留着上次提交的值。
misconceptions.encryption-covers-existing-secrets.belief:
  source: usjt3u
  linted: 07fk2n
  text: 启用静态加密后，现有的 Secret 就会加密。
misconceptions.encryption-covers-existing-secrets.truth:
  source: rbg018
  linted: r1nhd8
  text: 每个 Secret 在再次写入之前都仍是明文。
