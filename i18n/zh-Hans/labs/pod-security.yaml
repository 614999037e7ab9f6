quiz.which-user.stem:
  source: fofnkj
  linted: 8h7wgs
  text: 审计人员怀疑 `{pod}` 以 root 身份运行。显示能确认这一点的那个数字。
quiz.which-user.explanations.right:
  source: lj42km
  linted: f930w7
  text: 是 {user}，来自 `runAsUser`。即使用户由镜像指定，在容器里执行 `id` 也能查到。
quiz.which-user.explanations.wrong:
  source: zqosro
  linted: gaw899
  text: 容器的 Linux 用户与 API 中的身份无关。试试到容器里去查。
quiz.enforce-a-level.stem:
  source: a642au
  linted: mfi2ky
  text: 只让命名空间 `{namespace}` 拒绝特权 Pod，但仍接受普通的 nginx。标签的键以 `pod-security.kubernetes.io/` 开头。
quiz.enforce-a-level.explanations.right:
  source: 6ls71w
  linted: pxzk4r
  text: 在 `baseline` 级别下，API 服务器不允许 Pod 访问节点，但仍接受以 root 身份运行的容器。
quiz.enforce-a-level.explanations.wrong:
  source: luj3hp
  linted: kc2c1d
  text: Namespace 需要一个标签：键说明如何处理违规，值是三个级别之一。
quiz.already-running.stem:
  source: kir0m6
  linted: zvfy8k
  text: 这个 Pod 运行期间，你在它的命名空间中强制执行 `baseline`。会发生什么？
quiz.already-running.options.evicted:
  source: p67akk
  linted: ey3zi1
  text: Pod 被驱逐
quiz.already-running.options.refused:
  source: vjqm8o
  linted: bp08nh
  text: 新标签被拒绝
quiz.already-running.options.stays:
  source: vwgrgl
  linted: y5vi8i
  text: Pod 继续运行
quiz.already-running.explanations.evicted:
  source: 3rwcrx
  linted: iiw149
  text: 准入检查的是发往 API 服务器的请求，不会清除已经接受的 Pod。
quiz.already-running.explanations.refused:
  source: 9uuztn
  linted: ndrxav
  text: API 服务器会针对这个 Pod 给出警告，但标签照样保存。
quiz.already-running.explanations.stays:
  source: k4m4tf
  linted: hbw54s
  text: 对已有的 Pod，API 服务器只是警告。等到它需要重建时，问题才会暴露。
quiz.only-a-warning.stem:
  source: 5vytr5
  linted: whtf3m
  text: 你在这个命名空间中创建普通的 nginx Pod。API 服务器会怎么做？
quiz.only-a-warning.options.warned:
  source: fhx0x6
  linted: jkxlje
  text: 接受，但给出警告
quiz.only-a-warning.options.rejected:
  source: 3aava8
  linted: x19n2s
  text: 拒绝
quiz.only-a-warning.options.silent:
  source: r6eukq
  linted: 1urfuf
  text: 接受，没有任何提示
quiz.only-a-warning.explanations.warned:
  source: ptri8m
  linted: dwm36b
  text: Pod 达到了强制执行的级别，所以能创建。警告列出的是它离 `restricted` 还差什么。
quiz.only-a-warning.explanations.rejected:
  source: 85bi2k
  linted: q8rq3n
  text: 只有 `enforce` 指定的级别会拒绝 Pod，而普通的 nginx 符合 `baseline`。
quiz.only-a-warning.explanations.silent:
  source: suyiyk
  linted: w1ssh0
  text: API 服务器分别检查每个标签，没有安全上下文的 Pod 达不到 `restricted`。
quiz.image-user.stem:
  source: qs97r5
  linted: 57uub4
  text: 这个镜像的 Dockerfile 写着 `USER 1000`，命名空间强制执行 `restricted`。Pod 会怎样？
quiz.image-user.options.runs:
  source: 431z8c
  linted: f2jq1f
  text: 以用户 1000 运行
quiz.image-user.options.rejected:
  source: eyc1gj
  linted: lod4x8
  text: 根本不会创建
quiz.image-user.options.stuck:
  source: o4ine8
  linted: e18mba
  text: 能创建，但无法启动
quiz.image-user.explanations.runs:
  source: da9kfe
  linted: jq32uy
  text: API 服务器不会查看镜像内部，也就不知道 Dockerfile 指定了哪个用户。
quiz.image-user.explanations.rejected:
  source: j8aaw7
  linted: g406l0
  text: '准入只看得到清单，所以要求写上 `runAsNonRoot: true`，再由 kubelet 检查镜像的用户。'
quiz.image-user.explanations.stuck:
  source: 9bbp6u
  linted: s15ym1
  text: 准入发生在保存 Pod 之前，所以不达标的 Pod 到不了节点。
quiz.find-the-refusal.stem:
  source: jw44yb
  linted: f7793i
  text: '`{app}` 为什么没有 Pod？显示相应的错误。'
quiz.find-the-refusal.explanations.right:
  source: 32s2zo
  linted: rbpptp
  text: 请求创建 Pod 的是 ReplicaSet，所以是它收到了拒绝，并记录成事件。
quiz.find-the-refusal.explanations.wrong:
  source: rwm1nx
  linted: 81ytlr
  text: 没有 Pod 可查。是哪个对象在尝试创建 Pod？它把失败记录在哪里？如果只给出名称的开头，`describe` 不会显示事件。
quiz.one-violation.stem:
  source: a6c6o7
  linted: dsracy
  text: 命名空间强制执行 `restricted`。让这个 Pod 在其中运行起来。
quiz.one-violation.explanations.right:
  source: nj2ts0
  linted: xafot1
  text: 只要有一处违规，API 服务器就会拒绝 Pod，错误信息会给出字段和要求的值。
quiz.one-violation.explanations.wrong:
  source: wqfyik
  linted: 404b2w
  text: Pod 必须留在这个命名空间，并满足所有要求。读一读错误信息中括号里的部分。
quiz.somewhere-to-write.stem:
  source: i06fqk
  linted: zokfiw
  text: 这个应用要在 `{directory}` 中创建文件。让它能写入，同时保持镜像的其余部分只读。
quiz.somewhere-to-write.explanations.right:
  source: 85lfj9
  linted: jmidtk
  text: 这项设置只管镜像里的文件，所以挂载一个卷，应用就恰好得到一个可写目录。
quiz.somewhere-to-write.explanations.wrong:
  source: icg5vw
  linted: ux2kjp
  text: 根文件系统必须保持只读，连 root 也写不了。这个容器眼下能往哪里写？
quiz.somewhere-to-write.explanations.writable:
  source: vqg33g
  linted: n5ei2m
  text: 现在容器还能写入镜像里 `{directory}` 以外的位置，而那些位置必须保持只读。
misconceptions.level-evicts.belief:
  source: reddnj
  linted: fcwhqi
  text: 强制执行某个级别，会清除违规的 Pod。
misconceptions.level-evicts.truth:
  source: dk2is1
  linted: 1xe7t1
  text: 它们会继续运行，重建时才被拒绝。
misconceptions.strictest-label-wins.belief:
  source: 4gvezd
  linted: 8oglu7
  text: 命名空间的各个标签中，最严格的级别会强制执行。
misconceptions.strictest-label-wins.truth:
  source: n9e4c6
  linted: ycypr5
  text: 只有 enforce 标签会拒绝 Pod。
misconceptions.admission-reads-images.belief:
  source: kplne4
  linted: ye3lc2
  text: 镜像不以 root 身份运行，不写 runAsNonRoot 也能达到 restricted 级别。
misconceptions.admission-reads-images.truth:
  source: tk5fu1
  linted: ux5rws
  text: 准入只看得到清单，清单里必须要求这项检查。
