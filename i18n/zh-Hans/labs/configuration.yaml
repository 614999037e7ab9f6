keep-the-data/task:
  source: w0mq3n
  linted: rtq0y6
  text: |-
    # Pod 替换后保留数据

    Deployment `gallery` 把照片存放在 `/uploads`，Pod 一被替换，照片就没了。编辑 `gallery.yaml`，把照片保存到名为 `uploads` 的 PersistentVolumeClaim 上，从默认的 StorageClass 申请 `2Gi` 空间。

    测试方法：点击“**提交配置**”，往 `/uploads` 写一个文件，删除 Pod，再到新 Pod 里找这个文件。PVC 创建后很难修改，所以如果写错了，先把你写的内容复制下来，再点击“**重新开始**”。
keep-the-data/steps.claim:
  source: 5v6xmv
  linted: jvzl5v
  text: '`gallery` 每次更换 Pod 都会丢失照片。在 `gallery.yaml` 中添加名为 `uploads` 的 PersistentVolumeClaim，向默认 StorageClass 申请 `2Gi`，再点击“**提交配置**”。'
keep-the-data/steps.kept:
  source: pmabnl
  linted: liezsj
  text: 照片存放在 `/uploads`。把 PVC `uploads` 挂载到这个目录，这样换了 Pod 照片也还在。
keep-the-data/checks.claim.title:
  source: nyyd2w
  linted: 698rs0
  text: PVC uploads 申请了 2Gi
keep-the-data/checks.claim.proves:
  source: 2aebmp
  linted: y5c7fe
  text: PVC 只说明需要多少存储，不关心存储从哪里来。
keep-the-data/checks.kept.title:
  source: 0u13vp
  linted: kej1f8
  text: Pod 删除后，/uploads 中的文件仍然保留
keep-the-data/checks.kept.proves:
  source: dcno8t
  linted: 9bv184
  text: 新 Pod 挂载了同一个 PVC，并找到了这个文件。
keep-the-data/messages.claim.expected:
  source: sg2vjg
  linted: 550tf5
  text: 有一个名为 uploads 的 PVC，申请 2Gi
keep-the-data/messages.claim.happened:
  source: rbhmjl
  linted: i0134q
  text: 没有名为 `uploads` 且申请 `2Gi` 的 PVC。
keep-the-data/messages.claim.next:
  source: 0dbc04
  linted: 49xxpj
  text: 在一行 `---` 之后写卷声明：它需要这个名称、`accessModes`，以及 `resources.requests.storage` 中恰好是这个大小。
keep-the-data/messages.kept/volume.expected:
  source: q60uu4
  linted: ksqw0y
  text: PVC uploads 挂载在 /uploads
keep-the-data/messages.kept/volume.happened:
  source: ahxtjf
  linted: e4isho
  text: '`/uploads` 中的文件没有存到 PVC `uploads` 上。'
keep-the-data/messages.kept/volume.next:
  source: 95ecb1
  linted: 1ccq48
  text: 在 `gallery.yaml` 中，顺着 `/uploads` 的挂载找到对应的卷。有这个挂载吗？卷引用的是卷声明 `uploads` 吗？
keep-the-data/messages.kept/file.expected:
  source: 6fjt0a
  linted: v51rsa
  text: 新 Pod 能读到旧 Pod 写入的文件
keep-the-data/messages.kept/file.happened:
  source: 1cgviv
  linted: 3kdmx5
  text: 新 Pod 没能读到 `/uploads` 中的测试文件。
keep-the-data/messages.kept/file.next:
  source: q4frbg
  linted: m37j9k
  text: 查看 `kubectl describe pvc uploads`。使用 ReadWriteOnce 和默认的 StorageClass，并且不要以只读方式挂载。
keep-the-data/messages.kept/pending.expected:
  source: 6fjt0a
  linted: v51rsa
  text: 新 Pod 能读到旧 Pod 写入的文件
keep-the-data/messages.kept/pending.observed:
  source: iq2m81
  linted: gzb716
  text: 卷声明处于 Pending
keep-the-data/messages.kept/pending.happened:
  source: 5jxjaw
  linted: q4vdk1
  text: 卷声明 `uploads` 仍处于 `Pending`，所以挂载它的 Pod 无法启动。
keep-the-data/messages.kept/pending.next:
  source: fhjj9s
  linted: c9pgbv
  text: 查看 `kubectl describe pvc uploads` 中的事件。默认存储类提供的是 `ReadWriteOnce` 的文件系统。
keep-the-data/messages.claim/class.expected:
  source: lnnia1
  linted: wtvhdu
  text: 使用默认的 StorageClass，即 standard
keep-the-data/messages.claim/class.happened:
  source: fmr9k8
  linted: k18nbl
  text: 这个 PVC 没有使用默认 StorageClass。
keep-the-data/messages.claim/class.next:
  source: 0zxbye
  linted: 4z69bt
  text: 对比 `kubectl get pvc` 的 STORAGECLASS 列和 `kubectl get storageclasses` 中的默认项。
keep-the-data/phrases.no-volume:
  source: o7ines
  linted: qm5hcz
  text: 那里没有挂载卷
keep-the-data/phrases.other-volume:
  source: g6em8i
  linted: ulnfq4
  text: 挂载的是别的卷
keep-the-data/hints.0:
  source: rn3qa0
  linted: ggrhq3
  text: 看看文件里的卷是什么类型。这种卷能保留多久？
keep-the-data/hints.1:
  source: w7piqo
  linted: g85n87
  text: 挂载不用改。添加一个不带 `storageClassName` 的 PVC，再修改卷 `data` 的来源即可。
keep-the-data/hints.2:
  source: xp9326
  linted: p6b00h
  text: '把 `emptyDir: {}` 换成 `persistentVolumeClaim:`，并在下一行缩进写上 `claimName: uploads`。PVC 需要设置访问模式 `ReadWriteOnce` 和 `storage: 2Gi`。'
keep-the-data/simplified.0:
  source: 8n451q
  linted: 9a6poe
  text: 这里的卷是某个节点上的目录，大小也不会真正受到限制。在云上，它通常是一块网络磁盘。
mount-a-page/task:
  source: v7ca92
  linted: m4k3c4
  text: |-
    # 用 ConfigMap 提供网页

    nginx 对外提供 `/usr/share/nginx/html` 下的文件，而 Deployment `site` 现在显示的还是 nginx 的默认页面。真正的页面在 ConfigMap `homepage` 里，键为 `index.html`。

    编辑 `site.yaml`，让 nginx 返回这个页面，并且以后修改 ConfigMap 时，不用重启就能生效。

    点击“**提交配置**”，等待滚动更新完成，再用 `kubectl exec deployment/site -- curl -s localhost` 测试。
mount-a-page/steps.served, updated:
  source: aqplfe
  linted: 9r3tkg
  text: |-
    nginx 从 `/usr/share/nginx/html` 读取页面，团队却是在 ConfigMap `homepage` 里维护 `index.html`。修改 `site.yaml` 并点击“**提交配置**”：访客要能看到这个页面，以后的改动也要自动生效。

    `kubectl exec deployment/site -- curl -s localhost`
mount-a-page/checks.served.title:
  source: wnodx9
  linted: jb77a2
  text: nginx 返回指定的页面
mount-a-page/checks.served.proves:
  source: cu7k18
  linted: drlhj9
  text: ConfigMap 挂载后，每个键都会变成一个文件。
mount-a-page/checks.updated.title:
  source: vsaogu
  linted: kliws1
  text: 页面随 ConfigMap 更新
mount-a-page/checks.updated.proves:
  source: wy5saz
  linted: h1jqbc
  text: 容器不用停，节点就会刷新挂载的文件。
mount-a-page/checks.image.title:
  source: p6j7wa
  linted: afu8bq
  text: 镜像保持不变
mount-a-page/checks.image.proves:
  source: qqgoll
  linted: vvwi8c
  text: 不用重新构建，标准镜像也能提供你自己的内容。
mount-a-page/messages.served.expected:
  source: t8xvzv
  linted: g0z7xu
  text: 页面内容为 Grand opening on Monday
mount-a-page/messages.served.happened:
  source: 1udxp6
  linted: u9e9ay
  text: '`site` 没有返回“Grand opening on Monday”。'
mount-a-page/messages.served.next:
  source: yyine6
  linted: ombxjm
  text: 查看 `kubectl describe pods` 中的 `Mounts` 和 `Volumes`。它的 `index.html` 来自哪里？
mount-a-page/messages.served/stuck.expected:
  source: t8xvzv
  linted: g0z7xu
  text: 页面内容为 Grand opening on Monday
mount-a-page/messages.served/stuck.observed:
  source: rf8amy
  linted: snacpv
  text: 有 Pod 没有运行起来
mount-a-page/messages.served/stuck.happened:
  source: oqcjdu
  linted: kz032e
  text: '`site` 有一个 Pod 没有运行起来，所以你的修改还没有生效。'
mount-a-page/messages.served/stuck.next:
  source: dos8dv
  linted: s7abia
  text: 用 `kubectl get pods` 找到这个 Pod，再在 `kubectl describe pod NAME` 的末尾查看它的事件。
mount-a-page/messages.updated.expected:
  source: xz6q06
  linted: 5br9z9
  text: 评分器修改 ConfigMap 两分钟后，返回新页面
mount-a-page/messages.updated.happened:
  source: oeyhu4
  linted: jeryrt
  text: '`homepage` 的改动没有反映到页面上。'
mount-a-page/messages.updated.next:
  source: tiubel
  linted: lid3xn
  text: 检查文件是怎么放进去的。复制的文件和用 `subPath` 挂载的文件都不会刷新。
mount-a-page/messages.image.expected:
  source: my7acu
  linted: f78swe
  text: 镜像为 nginx:1.27
mount-a-page/messages.image.happened:
  source: q0rray
  linted: bgiomm
  text: '`site` 不再使用 `nginx:1.27`。'
mount-a-page/messages.image.next:
  source: 5dbhtz
  linted: 8cn8tx
  text: 把镜像改回去，只需要加一个卷就够了。
mount-a-page/phrases.no-volume:
  source: vgx0mp
  linted: q20trh
  text: 没有卷引用 homepage
mount-a-page/hints.0:
  source: z25gbq
  linted: wbh6ru
  text: 需要添加两处：Pod 模板的 `spec` 里加 `volumes`，容器里加 `volumeMounts`。
mount-a-page/hints.1:
  source: xmtzyr
  linted: eh24y9
  text: '`volumes` 与 `containers` 对齐，`volumeMounts` 与 `image` 对齐。两处要使用相同的卷名。'
mount-a-page/hints.2:
  source: l6a0bl
  linted: 7smwg1
  text: '声明一个名为 `page` 的卷，写上 `configMap:`，并在其下写 `name: homepage`。再挂载 `page`，设置 `mountPath: /usr/share/nginx/html`。'
move-the-settings/task:
  source: k26fn4
  linted: lgebdp
  text: |-
    # 把配置移出 Deployment

    `shop.yaml` 即将纳入版本控制，但其中的 Deployment 写死了一项配置和一个密码。把它们移出去，同时让容器仍能读到这两个变量，且值保持不变：

    - `CURRENCY` 应来自新建的 ConfigMap `shop-config`，键名与变量名相同。在文件中加一行 `---`，把 ConfigMap 写在后面。
    - `DB_PASSWORD` 应来自已有的 Secret `shop-db`，密码不能出现在文件的任何地方。

    点击“**提交配置**”，再查看 `kubectl exec deployment/shop -- env` 的输出。
move-the-settings/steps.currency:
  source: u4qsjb
  linted: 56o7w0
  text: 这个 Deployment 要部署到多个国家，各用各的货币。在 `shop.yaml` 中添加 ConfigMap `shop-config`，键为 `CURRENCY`，改成从它读取环境变量，再点击“**提交配置**”。
move-the-settings/steps.password:
  source: ze2y75
  linted: ydrnkz
  text: |-
    这个文件马上要提交到版本库，里面却还写着密码。改成从现有的 Secret `shop-db` 读取 `DB_PASSWORD`。

    `kubectl get secret shop-db -o yaml`
move-the-settings/checks.currency.title:
  source: 5g7pg9
  linted: 42qgsm
  text: CURRENCY 来自 ConfigMap
move-the-settings/checks.currency.proves:
  source: f29rf4
  linted: 7w8hn0
  text: 评分器修改 ConfigMap 后，新 Pod 读到了新值。
move-the-settings/checks.password.title:
  source: npvwqw
  linted: wlhk6o
  text: DB_PASSWORD 来自 Secret
move-the-settings/checks.password.proves:
  source: rdmebg
  linted: xohn9n
  text: 现在更换密码，不必再修改清单。
move-the-settings/checks.private.title:
  source: aziduw
  linted: 1o6l0z
  text: 所有 ConfigMap 都不含密码
move-the-settings/checks.private.proves:
  source: g5a7s2
  linted: 3n390m
  text: Secret 的访问权限可以与配置的访问权限分开控制。
move-the-settings/messages.currency/stored.expected:
  source: 5v26u5
  linted: tkwiij
  text: 'ConfigMap shop-config 中有 CURRENCY: EUR'
move-the-settings/messages.currency/stored.happened:
  source: f584ll
  linted: ntur5b
  text: '没有包含 `CURRENCY: EUR` 的 ConfigMap `shop-config`。'
move-the-settings/messages.currency/stored.next:
  source: jdck2p
  linted: ze3wsv
  text: 它的清单写在一行 `---` 之后，`data` 下必须恰好是这个键和值。
move-the-settings/messages.currency/read.expected:
  source: 6sfojc
  linted: u6gx35
  text: 修改 ConfigMap 中的 CURRENCY 后，新 Pod 读到新值
move-the-settings/messages.currency/read.happened:
  source: 4yyrw2
  linted: io6k5u
  text: 测试修改了 ConfigMap 中的 `CURRENCY`，新 Pod 却没有拿到新值。
move-the-settings/messages.currency/read.next:
  source: 4ixo88
  linted: zajzsm
  text: 查看 `kubectl describe pods` 中的 `Environment`。这个变量的值从哪里来？
move-the-settings/messages.password.expected:
  source: 6q6txq
  linted: yxmrlp
  text: 修改 Secret 中的 DB_PASSWORD 后，新 Pod 读到新值
move-the-settings/messages.password.happened:
  source: s7iuvh
  linted: upq34a
  text: 测试修改了 Secret，新 Pod 却没有拿到新密码。
move-the-settings/messages.password.next:
  source: 4ixo88
  linted: zajzsm
  text: 查看 `kubectl describe pods` 中的 `Environment`。这个变量的值从哪里来？
move-the-settings/messages.stuck.expected:
  source: kzb9ys
  linted: t59mr8
  text: 新 Pod 能够启动
move-the-settings/messages.stuck.happened:
  source: 0eaexh
  linted: bodmnb
  text: 新 Pod 无法启动，错误是 `{found}`。
move-the-settings/messages.stuck.next:
  source: 29g17g
  linted: he3xw2
  text: 把每个引用中的类型、名称和键与 `kubectl describe configmaps,secrets` 的输出对比一下。
move-the-settings/messages.private.expected:
  source: q5b6qi
  linted: 2x63ta
  text: 密码只保存在 Secret 中
move-the-settings/messages.private.observed:
  source: kwgscs
  linted: ad4g5l
  text: 有 ConfigMap 包含密码
move-the-settings/messages.private.happened:
  source: zz0pu6
  linted: uq6a51
  text: 现在能读 ConfigMap 的人都能看到密码。
move-the-settings/messages.private.next:
  source: 9210fg
  linted: ivqyum
  text: 把密码从 ConfigMap 中删掉，改为引用 Secret。
move-the-settings/messages.password/file.expected:
  source: lfjtze
  linted: fqp28i
  text: shop.yaml 中不含密码
move-the-settings/messages.password/file.observed:
  source: 4xkh4h
  linted: u9w7s6
  text: 其中仍然含有密码
move-the-settings/messages.password/file.next:
  source: us0dhn
  linted: at8v8w
  text: 这个文件要纳入版本控制，所以注释和其他清单里的密码也要删掉。
move-the-settings/messages.password/copy.expected:
  source: c2qj0t
  linted: hs4j72
  text: Deployment 中不含密码
move-the-settings/messages.password/copy.next:
  source: xpkhlq
  linted: gzg7re
  text: 删掉每一处密码，改为引用 Secret。
move-the-settings/messages.password/missing.expected:
  source: ceknqi
  linted: u3s83z
  text: 容器中有 `DB_PASSWORD`
move-the-settings/messages.password/missing.observed:
  source: ax804s
  linted: 4vb6vg
  text: 没有设置这个变量
move-the-settings/messages.password/missing.happened:
  source: k2n5nb
  linted: ozdd63
  text: '`shop` 没有 `DB_PASSWORD` 了，而连接数据库要用到它。'
move-the-settings/messages.password/missing.next:
  source: 6te5ce
  linted: 0934cd
  text: 保留这个变量，改从 Secret `shop-db` 取值。
move-the-settings/phrases.has-password:
  source: 4xkh4h
  linted: u9w7s6
  text: 其中仍然含有密码
move-the-settings/hints.0:
  source: 5edc49
  linted: db3833
  text: 文件里需要两份清单：一份是新的 ConfigMap，另一份是 Deployment，其中的两个值要改成引用。
move-the-settings/hints.1:
  source: c79xhx
  linted: 33jdqw
  text: 把每个 `value` 换成 `valueFrom`，一个用 `configMapKeyRef`，另一个用 `secretKeyRef`。两者都要写 `name` 和 `key`。
move-the-settings/hints.2:
  source: 6qtfpp
  linted: hhjj75
  text: 也可以把整个 `env` 列表换成 `envFrom`，其中写两项：名为 `shop-config` 的 `configMapRef`，以及名为 `shop-db` 的 `secretRef`。
quiz.variable-after-change.stem:
  source: vyarpy
  linted: cb1fgw
  text: 容器的环境变量 `COLOR` 来自 ConfigMap。你在 ConfigMap 中把它从 blue 改成 green。5 分钟后，这个变量的值是什么？
quiz.variable-after-change.options.new:
  source: tqwhdh
  linted: urpa8f
  text: green，容器还是原来的
quiz.variable-after-change.options.old:
  source: m1xura
  linted: npznll
  text: blue，容器还是原来的
quiz.variable-after-change.options.restart:
  source: pm40v2
  linted: yre9k1
  text: green，Pod 已换成新的
quiz.variable-after-change.explanations.new:
  source: cca739
  linted: 0u9a6h
  text: Kubernetes 无法修改运行中进程的环境变量，只有新启动的容器才能得到新值。
quiz.variable-after-change.explanations.old:
  source: oiksfy
  linted: 4zg1jk
  text: kubelet 在启动容器时设置环境变量，容器运行期间这些值不会改变。
quiz.variable-after-change.explanations.restart:
  source: 3e8r6c
  linted: 7l4ale
  text: 修改 ConfigMap 不会改变 Pod 模板，所以 Deployment 没有理由替换 Pod。
quiz.file-after-change.stem:
  source: 0nqb7u
  linted: y2io2k
  text: 某个 ConfigMap 挂载为目录 `/data`。你把它的键 `COLOR` 的值从 blue 改成 green。5 分钟后，`/data/COLOR` 里是什么？
quiz.file-after-change.options.new:
  source: to7xwk
  linted: bx177v
  text: 新值 green
quiz.file-after-change.options.old:
  source: rhs0ea
  linted: 2dxoqs
  text: 旧值 blue
quiz.file-after-change.options.missing:
  source: izr5qs
  linted: e8tzmm
  text: 什么也没有，直到重启
quiz.file-after-change.explanations.new:
  source: o7r0yr
  linted: sv9odq
  text: 稍等片刻，节点就会刷新挂载的 ConfigMap。不过应用还得重新读取文件。
quiz.file-after-change.explanations.old:
  source: ywrb7w
  linted: ldna7o
  text: 环境变量确实如此，但挂载的目录会持续更新。
quiz.file-after-change.explanations.missing:
  source: eyfa7a
  linted: fl98h1
  text: 节点是一次性把旧内容换成新内容的，所以文件始终可用。
quiz.missing-configmap.stem:
  source: zwwa7m
  linted: 3dka10
  text: 某个 Deployment 从 ConfigMap 获取环境变量，但这个 ConfigMap 并不存在。提交这份清单会怎样？
quiz.missing-configmap.options.rejected:
  source: bs5cor
  linted: 8q80g7
  text: kubectl 拒绝这份清单
quiz.missing-configmap.options.empty:
  source: bd21mo
  linted: 4zq2di
  text: 容器照常启动，只是没有这些变量
quiz.missing-configmap.options.waits:
  source: axxzhj
  linted: 5rash8
  text: 容器暂时不会启动
quiz.missing-configmap.explanations.rejected:
  source: nb3hl5
  linted: qozapv
  text: 保存对象时不会检查引用，因为 ConfigMap 可能稍后就会创建。
quiz.missing-configmap.explanations.empty:
  source: 70fhoe
  linted: d29zkv
  text: '只有给引用加上 `optional: true` 才会这样。默认情况下，ConfigMap 必须存在。'
quiz.missing-configmap.explanations.waits:
  source: 160w7q
  linted: z8fw14
  text: Pod 会显示 `CreateContainerConfigError`，节点不断重试，直到 ConfigMap 创建出来。
quiz.read-a-secret.stem:
  source: afj5vm
  linted: ghghvu
  text: 同事拿到了 `kubectl get secret db -o yaml` 的输出。要读出密码，还需要什么？
quiz.read-a-secret.options.key:
  source: nbz3d8
  linted: k9ba7j
  text: 集群的加密密钥
quiz.read-a-secret.options.decode:
  source: lk78hs
  linted: lkcvj1
  text: 只需一个 base64 解码工具
quiz.read-a-secret.options.hash:
  source: ijydar
  linted: 1xo4ib
  text: 破解哈希的时间
quiz.read-a-secret.explanations.key:
  source: qtc4xq
  linted: bp57o3
  text: 输出中的值只是经过编码，并没有加密，所以读取时用不到密钥。
quiz.read-a-secret.explanations.decode:
  source: 62suiv
  linted: nt2756
  text: base64 是可逆的编码，不需要密钥，所以能读取 Secret 的人都能读出密码。
quiz.read-a-secret.explanations.hash:
  source: n4bivo
  linted: sz0573
  text: 应用要用原始密码登录，所以 Secret 保存的是实际的值，不是哈希。
quiz.empty-dir-restart.stem:
  source: lh2e94
  linted: kc4x77
  text: 容器往 `emptyDir` 卷里写了一个文件，随后退出，又在同一个 Pod 中重启。此时卷里有什么？
quiz.empty-dir-restart.options.kept:
  source: mwtpwd
  linted: to53pt
  text: 那个文件还在
quiz.empty-dir-restart.options.emptied:
  source: 7d0ftr
  linted: a4uzls
  text: 什么也没有，因为它启动时是空的
quiz.empty-dir-restart.options.image:
  source: wdmixo
  linted: optq9j
  text: 只有镜像里的文件
quiz.empty-dir-restart.explanations.kept:
  source: vlb0n0
  linted: e3zhee
  text: 卷属于 Pod，所以不受容器重启的影响，只会随 Pod 一起删除。
quiz.empty-dir-restart.explanations.emptied:
  source: 8cfsp2
  linted: 4fa5e4
  text: 它只在节点刚建好 Pod 时是空的，容器重启不会清空它。
quiz.empty-dir-restart.explanations.image:
  source: ao7u8b
  linted: 6kuv6v
  text: 这说的是重启后容器自己的文件系统。卷独立于镜像。
quiz.delete-the-claim.stem:
  source: 42ryax
  linted: a9xuji
  text: 某个卷制备时的回收策略是 `Delete`。你先删除了使用它的 Deployment，又删除了 PVC。数据会怎样？
quiz.delete-the-claim.options.kept:
  source: vjd18e
  linted: 852no5
  text: 仍保留在 PersistentVolume 中
quiz.delete-the-claim.options.refused:
  source: lrb63r
  linted: 3x3apq
  text: 因为有数据，PVC 删不掉
quiz.delete-the-claim.options.deleted:
  source: sqdve4
  linted: ub555b
  text: 随卷一起删除
quiz.delete-the-claim.explanations.kept:
  source: icndzn
  linted: vv2r0e
  text: Pod 删除后卷还在，但在这种策略下，PVC 一删除，卷也就没了。要保留就得用 `Retain`。
quiz.delete-the-claim.explanations.refused:
  source: s28rnz
  linted: lr55gx
  text: 只有 PVC 仍有 Pod 在使用时，Kubernetes 才会推迟删除，它并不看里面有没有数据。
quiz.delete-the-claim.explanations.deleted:
  source: wngyhq
  linted: vc8a7r
  text: 策略为 `Delete` 时，删除 PVC 会一并删除 PersistentVolume 及其背后的存储。
quiz.pod-names-what.stem:
  source: gxqnm0
  linted: z7ityh
  text: 要使用持久存储，Pod 的清单里应该引用哪种对象？
quiz.pod-names-what.options.volume:
  source: 27kuur
  linted: ydpu0n
  text: PersistentVolume
quiz.pod-names-what.options.claim:
  source: lvl9a5
  linted: fwz5e9
  text: PersistentVolumeClaim
quiz.pod-names-what.options.class:
  source: rejpm5
  linted: w9vyf5
  text: StorageClass
quiz.pod-names-what.explanations.volume:
  source: y9vdsl
  linted: 65iwl4
  text: Pod 不直接引用持久卷，中间隔着一层 PVC，这样清单才能在不同的集群里通用。
quiz.pod-names-what.explanations.claim:
  source: kvdk9o
  linted: aymlyi
  text: Pod 给出 `claimName`，这个 PVC 绑定了哪个 PersistentVolume，Kubernetes 就挂载哪个。
quiz.pod-names-what.explanations.class:
  source: 1vzohn
  linted: 66fzio
  text: StorageClass 即使要指定，也是在 PVC 里指定。它决定新卷如何创建。
quiz.pending-claim.stem:
  source: cs1643
  linted: 9ksmux
  text: 新建的 PVC 处于 `Pending` 状态，它的 StorageClass 采用 `WaitForFirstConsumer` 绑定模式。接下来该做什么？
quiz.pending-claim.options.pod:
  source: x79vk1
  linted: e7xp80
  text: 创建一个使用它的 Pod
quiz.pending-claim.options.volume:
  source: fczvup
  linted: 1ah0dx
  text: 手动编写一个 PersistentVolume
quiz.pending-claim.options.size:
  source: 63axwi
  linted: ccbzql
  text: 申请更小的容量
quiz.pending-claim.explanations.pod:
  source: p3we9w
  linted: ckk2mv
  text: 要先为 Pod 选定节点，才会创建卷，这样才能保证节点访问得到它。
quiz.pending-claim.explanations.volume:
  source: c0r02k
  linted: 6hc4hj
  text: StorageClass 的制备器会创建卷，它只是在等 Pod 确定运行位置。
quiz.pending-claim.explanations.size:
  source: g6u6lf
  linted: 9vzcr6
  text: 现在还没有开始创建卷，所以等待不可能是容量造成的。
quiz.read-write-once.stem:
  source: cku50y
  linted: yxzah9
  text: 访问模式 `ReadWriteOnce` 允许怎样使用卷？
quiz.read-write-once.options.write:
  source: h1iukp
  linted: r7nyh2
  text: 每个文件只能写一次
quiz.read-write-once.options.pod:
  source: usjx8b
  linted: o0bfkh
  text: 同一时间只能由一个 Pod 挂载
quiz.read-write-once.options.node:
  source: ev94rg
  linted: bbxrew
  text: 同一时间只能由一个节点挂载
quiz.read-write-once.explanations.write:
  source: ndwskt
  linted: 3y6fhh
  text: 访问模式限制的是卷可以挂载到哪里，与文件能改多少次无关。
quiz.read-write-once.explanations.pod:
  source: p5nabz
  linted: tsed5l
  text: 只要在同一个节点上，多个 Pod 就可以共用这个卷。更严格的模式是 `ReadWriteOncePod`。
quiz.read-write-once.explanations.node:
  source: 3du7sc
  linted: t9tnvo
  text: 卷只能在一个节点上以读写方式挂载，就像接在一台机器上的磁盘。
quiz.scratch-space.stem:
  source: hfmm6t
  linted: x2zg4p
  text: 同一个 Pod 里的两个容器要交换临时文件，Pod 删除后这些文件就没用了。哪种卷最合适？
quiz.scratch-space.options.config:
  source: b0esv8
  linted: 2pb0j9
  text: ConfigMap
quiz.scratch-space.options.empty:
  source: 86cq0g
  linted: 8grwjx
  text: emptyDir
quiz.scratch-space.options.claim:
  source: p6gigb
  linted: jlf1u3
  text: PVC
quiz.scratch-space.explanations.config:
  source: nmhcq9
  linted: lvfy5b
  text: 挂载的 ConfigMap 是只读的，两个容器都没法往里面写文件。
quiz.scratch-space.explanations.empty:
  source: 8qbbyg
  linted: 8xjnmo
  text: 两个容器都可以挂载它，而且 Pod 删除时它会自动清理。
quiz.scratch-space.explanations.claim:
  source: sxgqnt
  linted: zicrax
  text: 这样也能用，但 Pod 删除后，这些已经没用的文件还会继续占用存储。
quiz.hidden-directory.stem:
  source: ajb8qh
  linted: atd9nw
  text: 你把只有 `robots.txt` 一个键的 ConfigMap 挂载到 `/usr/share/nginx/html`，镜像在那里的页面全都不见了。怎样修改才能同时提供原有页面和新文件？
quiz.hidden-directory.options.path:
  source: acpxv7
  linted: 9g7qt1
  text: 只在路径后加上 `/robots.txt`，别的不动
quiz.hidden-directory.options.file:
  source: ogb0ee
  linted: 2koel5
  text: 在路径后加上 `/robots.txt`，并添加 `subPath`
quiz.hidden-directory.options.read:
  source: jgoyqj
  linted: qr7khk
  text: '路径不变，给挂载加上 `readOnly: true`'
quiz.hidden-directory.explanations.path:
  source: wu8u1v
  linted: dteme8
  text: 网站会恢复，但 `robots.txt` 成了目录，文件在这个目录里面。
quiz.hidden-directory.explanations.file:
  source: i6er3b
  linted: hng1qm
  text: '加上 `subPath: robots.txt` 就只挂载这一个文件，镜像里的其他文件仍然可见。'
quiz.hidden-directory.explanations.read:
  source: 9kutmx
  linted: qnfcav
  text: 页面只是被遮住了，并没有被改写。只读挂载照样会遮住它们。
quiz.read-the-key.stem:
  source: s3hnl9
  linted: 58b4a5
  text: |-
    `mailer` 的容器启动不了。

    ```text
    $ kubectl get pod mailer
    NAME     READY   STATUS                       RESTARTS   AGE
    mailer   0/1     CreateContainerConfigError   0          20s
    $ kubectl describe pod mailer | grep MAIL_PASSWORD
          MAIL_PASSWORD:  <set to the key 'password' in secret 'mail'>  Optional: false
    $ kubectl describe secret mail | tail -n 3
    Data
    ====
    PASSWORD:  6 bytes
    ```

    问题出在哪里？
quiz.read-the-key.options.key:
  source: 81dvi9
  linted: 7o5jw7
  text: Secret 里没有 Pod 要的键
quiz.read-the-key.options.name:
  source: qgmghj
  linted: vi3uz1
  text: 变量名与键名不一致
quiz.read-the-key.options.value:
  source: tsxeom
  linted: 6v65ql
  text: 应用认为密码不对
quiz.read-the-key.explanations.key:
  source: ev3nsk
  linted: on5jhb
  text: 键区分大小写。Pod 要的是 `password`，Secret 里却只有 `PASSWORD`。
quiz.read-the-key.explanations.name:
  source: duuh48
  linted: qmnevz
  text: 用 `valueFrom` 时，变量名可以随便取，只要引用对得上就行。
quiz.read-the-key.explanations.value:
  source: vjaqmr
  linted: 37fvzo
  text: 这个状态表示容器还没有创建，应用什么都还没读到。
quiz.plain-data.stem:
  source: owixcc
  linted: ofhghj
  text: |-
    API 服务器拒绝了这个 Secret。

    ```yaml
    apiVersion: v1
    kind: Secret
    metadata:
      name: mail
    data:
      password: open-sesame
    ```

    怎样改才能解决？
quiz.plain-data.options.quotes:
  source: f2s8e4
  linted: 1bcasc
  text: 给密码加上双引号
quiz.plain-data.options.spec:
  source: 42n2bo
  linted: 6nbiem
  text: 把 `data` 移到 `spec` 下面
quiz.plain-data.options.string:
  source: vzxiyo
  linted: omm6gn
  text: 把 `data` 改成 `stringData`
quiz.plain-data.explanations.quotes:
  source: l5vl48
  linted: 3x6qok
  text: 这个值本来就是字符串，加引号也不会变成 `data` 要求的 base64。
quiz.plain-data.explanations.spec:
  source: mhjwtz
  linted: m7oxsw
  text: Secret 和 ConfigMap 一样没有 `spec`，这样改是错上加错。
quiz.plain-data.explanations.string:
  source: bl2a6c
  linted: 4z7lpy
  text: '`data` 只接受 base64。`stringData` 接受明文，由 API 服务器替你编码。'
quiz.undo-a-setting.stem:
  source: ycjd3x
  linted: vode7y
  text: 你在 ConfigMap 里写错了一个值，并重启了对应的 Deployment。滚动更新完成后，你执行 `kubectl rollout undo`。回滚出来的 Pod 会拿到哪个值？
quiz.undo-a-setting.options.old:
  source: 9zqtg4
  linted: 782wh0
  text: 原来的值，来自恢复的修订版本
quiz.undo-a-setting.options.wrong:
  source: 5r9gkw
  linted: hwx1x3
  text: 错误的值，来自同一个 ConfigMap
quiz.undo-a-setting.options.none:
  source: p90zgd
  linted: 79x9jd
  text: 都拿不到，除非重新提交 ConfigMap
quiz.undo-a-setting.explanations.old:
  source: vpaybj
  linted: jqdb4e
  text: 修订版本保存的是 Pod 模板，里面只有 ConfigMap 的名字，没有它的值。
quiz.undo-a-setting.explanations.wrong:
  source: kbh4s5
  linted: ebe7hm
  text: 两个修订版本引用同一个对象，新 Pod 读到的是它现在的内容。每个版本换一个名字，就能避免这个问题。
quiz.undo-a-setting.explanations.none:
  source: yl85en
  linted: gmdktc
  text: 回滚不会动 ConfigMap，所以新 Pod 能找到它并正常启动。
quiz.replicas-disagree.stem:
  source: at1q8f
  linted: yr98al
  text: 三个副本都通过 `envFrom` 从同一个 ConfigMap 读取 `LIMIT`。其中两个已运行一个月，值是 10；第三个昨晚重建过，值是 50。这是为什么？
quiz.replicas-disagree.options.edited:
  source: iwe8ai
  linted: t3o8dx
  text: 改了 ConfigMap，但没有重新发布
quiz.replicas-disagree.options.slow:
  source: 5orefg
  linted: tc7rub
  text: 有两个 kubelet 还没刷新变量
quiz.replicas-disagree.options.default:
  source: zjdikq
  linted: awdm2x
  text: 重建的 Pod 不读取 ConfigMap
quiz.replicas-disagree.explanations.edited:
  source: 410va8
  linted: iphvee
  text: 容器一直沿用启动时的值，所以只有重建的那个读到了改动。
quiz.replicas-disagree.explanations.slow:
  source: erzlq7
  linted: f1x9j4
  text: kubelet 刷新的是挂载的文件。等再久，它也改不了运行中进程的环境变量。
quiz.replicas-disagree.explanations.default:
  source: 0ea706
  linted: bh14on
  text: 所有 Pod 都来自同一个模板，都在容器启动时读取 ConfigMap。
quiz.own-address.stem:
  source: y0hufz
  linted: 25zv52
  text: Deployment 的每个副本都需要从变量 `ADVERTISE` 得到自己的 IP 地址。这个值该从哪里来？
quiz.own-address.options.map:
  source: 08wkmp
  linted: fs1gyi
  text: 用 `configMapKeyRef`，每个副本一个键
quiz.own-address.options.literal:
  source: ucn0sm
  linted: bidl2o
  text: 用 `value`，从 Pod 列表里抄过来
quiz.own-address.options.field:
  source: 8oaeeb
  linted: k4odlq
  text: 用 `fieldRef`，指向 Pod 状态中的字段
quiz.own-address.explanations.map:
  source: 314m3z
  linted: nbiexs
  text: 所有副本共用一个模板，读到的会是同一个键。况且地址也无法事先知道。
quiz.own-address.explanations.literal:
  source: 4t5ttp
  linted: em5qv6
  text: 模板一改，Pod 就会重建，新 Pod 的地址又不一样了。
quiz.own-address.explanations.field:
  source: fpehqv
  linted: j5aul0
  text: kubelet 启动容器时，会分别取出每个 Pod 的 `status.podIP`。
quiz.stale-password.stem:
  source: oxf4qu
  linted: 7x53pg
  text: |-
    应用每次建立连接都会重新读取密码文件。可 Secret 改了一个小时，它用的还是旧密码。

    ```yaml
    volumeMounts:
      - name: credentials
        mountPath: /etc/app/password
        subPath: password
    ```

    为什么？
quiz.stale-password.options.secret:
  source: ecwd3g
  linted: jrzyxr
  text: 只有 ConfigMap 卷才会刷新
quiz.stale-password.options.single:
  source: cki33b
  linted: fjja41
  text: 单独挂载的文件不会刷新
quiz.stale-password.options.delay:
  source: 231bvs
  linted: gfxdcu
  text: kubelet 每天只刷新一次卷
quiz.stale-password.explanations.secret:
  source: 9szsle
  linted: y9cdgm
  text: kubelet 刷新 Secret 卷的方式与 ConfigMap 卷相同。
quiz.stale-password.explanations.single:
  source: a9cxh4
  linted: 9z2nsf
  text: '`subPath` 挂载始终指向旧文件。同一个 Secret 如果挂载为目录，比如 `/whole-volume`，kubelet 就会刷新它。'
quiz.stale-password.explanations.delay:
  source: 3b0you
  linted: mdb5fo
  text: 挂载的目录通常一两分钟内就会更新，所以这里再等也没用。
quiz.decode-a-password.stem:
  source: 9qvf13
  linted: 17kv24
  text: 这段输出只显示了 `{key}` 的大小，同事便以为你读不到它。用一行命令，打印出应用会拿到的值。
quiz.decode-a-password.explanations.right:
  source: jbxcif
  linted: wh23hv
  text: 这个值只是经过了编码，解码不需要密钥。有权读取这个 Secret 的人都能这样做。
quiz.decode-a-password.explanations.wrong:
  source: i9jtwn
  linted: m51rmq
  text: 这个值在 Secret 的 `data` 下。只输出这个字段，再通过管道交给解码程序。
quiz.pick-up-a-change.stem:
  source: ajlpvs
  linted: tz1g28
  text: Deployment `{app}` 从这个 ConfigMap 获取 `{variable}`，这一点不能改变。让新值生效。
quiz.pick-up-a-change.explanations.right:
  source: v1x6n3
  linted: l29w43
  text: 新容器读取的是 ConfigMap 现在的内容。`kubectl rollout restart` 会逐步替换 Pod，直接删除 Pod 则会中断应用。
quiz.pick-up-a-change.explanations.wrong:
  source: n2nz2v
  linted: asqgf2
  text: ConfigMap 和 Deployment 都已经是对的。容器在什么时候读取变量？
quiz.rejected-secret.stem:
  source: 4igfht
  linted: a59fy2
  text: API 服务器拒绝了这个 Secret。修复它，让应用得到密码 `{password}`。
quiz.rejected-secret.explanations.right:
  source: bl2a6c
  linted: 4z7lpy
  text: '`data` 只接受 base64。`stringData` 接受明文，由 API 服务器替你编码。'
quiz.rejected-secret.explanations.wrong:
  source: 5vq8vz
  linted: tibjsx
  text: API 服务器要求 `data` 下的值经过编码。Secret 的哪个字段接受明文？
quiz.rejected-secret.explanations.value:
  source: 7b8ir6
  linted: d2u614
  text: Secret 已被接受，但里面的值不对。`data` 会按 base64 解码，`stringData` 则原样保存，末尾的换行符也算在内。
quiz.container-not-created.stem:
  source: 0ek1f1
  linted: l06uud
  text: 容器无法启动。修复 Pod，让它的变量 `PASSWORD` 得到 Secret 里的值。
quiz.container-not-created.explanations.right:
  source: bgyafv
  linted: 414udx
  text: '`key` 必须是 Secret 里存在的键，否则 kubelet 无法创建容器。变量名则可以随意取。'
quiz.container-not-created.explanations.wrong:
  source: 5p3ew9
  linted: nxmiu2
  text: 对比 Pod 向 Secret 要的内容和 `Data` 下列出的内容。
misconceptions.variables-follow-the-configmap.belief:
  source: yn6zbm
  linted: dvyy5g
  text: 修改 ConfigMap，运行中容器的环境变量也会更新。
misconceptions.variables-follow-the-configmap.truth:
  source: 51c5dt
  linted: sa666j
  text: 环境变量是在容器启动时设置的。要让改动生效，需要重启 Pod。
misconceptions.secrets-are-encrypted.belief:
  source: 1qio7x
  linted: 0yxbvk
  text: kubectl 显示的 Secret 值是加密过的。
misconceptions.secrets-are-encrypted.truth:
  source: 6muazr
  linted: 2ee2ng
  text: 这些值只做了 base64 编码，有权读取 Secret 的人都能解码。
misconceptions.restart-empties-the-volume.belief:
  source: a3rjkg
  linted: etl3p3
  text: 容器每次重启，emptyDir 都会清空。
misconceptions.restart-empties-the-volume.truth:
  source: igwgmh
  linted: 22w73a
  text: 只要 Pod 还在，它就一直保留。
misconceptions.persistent-means-permanent.belief:
  source: xy2c9e
  linted: 0ld2do
  text: 即使删除了 PVC，PersistentVolume 也会保留数据。
misconceptions.persistent-means-permanent.truth:
  source: h3oaaf
  linted: wuekoe
  text: 制备出来的卷，默认回收策略是 Delete。在这种策略下，数据会随 PVC 一起删除。
