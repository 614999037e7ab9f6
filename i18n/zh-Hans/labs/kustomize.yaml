quiz.base-changes.stem:
  source: 0yu3e7
  linted: h982xy
  text: 你在 base 中把 `web` 改为五个副本，镜像改为 `nginx:1.28`。哪些改动会在这个 overlay 中生效？
quiz.base-changes.options.image:
  source: 8768hk
  linted: kmob8k
  text: 只有镜像
quiz.base-changes.options.neither:
  source: w48rmz
  linted: 2vuea6
  text: 都不生效
quiz.base-changes.options.both:
  source: npcm2t
  linted: e9g3ut
  text: 镜像和副本数
quiz.base-changes.explanations.image:
  source: t9yz2y
  linted: eqyw46
  text: Kustomize 每次构建都重新读取 base，然后 overlay 再设置自己的副本数。
quiz.base-changes.explanations.neither:
  source: wah5sa
  linted: qalz1k
  text: overlay 并没有复制 base，所以它没设置的字段都跟着 base 变。
quiz.base-changes.explanations.both:
  source: og5g5r
  linted: 75r6ik
  text: overlay 的改动最后执行，所以不管 base 写了几个副本，都会被它覆盖。
quiz.print-an-overlay.stem:
  source: onsqn7
  linted: h2fycv
  text: 评审的同事想知道，部署 `{overlay}` 环境时，集群究竟会收到什么。完整地显示出来，不要创建任何对象。
quiz.print-an-overlay.explanations.right:
  source: 84zjje
  linted: 4rdxet
  text: Kustomize 在你的机器上构建清单，所以提交给集群之前，每个值都可以先检查。
quiz.print-an-overlay.explanations.wrong:
  source: 0f2gmv
  linted: l9xqeo
  text: 文件里只有 base 和差异。让 kubectl 为这个 overlay 把两者合起来，同时不要改动集群。
quiz.address-in-staging.stem:
  source: 860po8
  linted: jkag59
  text: 在 `test` 中，应用得到的 `HOST` 是什么？
quiz.address-in-staging.explanations.rewritten:
  source: p3wepg
  linted: xxnupk
  text: '`namespace` 会移动对象，但 Kustomize 不会到配置里去找地址。'
quiz.address-in-staging.explanations.short:
  source: 3ynb5d
  linted: 7mc1yx
  text: 这个短名称在两个环境中都适用，但得由你自己写进 base。
quiz.address-in-staging.explanations.kept:
  source: 0dm23u
  linted: toesd2
  text: 对 Kustomize 来说，地址只是一段文本，所以测试会写入正式的数据库。
quiz.one-key.stem:
  source: upc1tb
  linted: s1jxsh
  text: 打上补丁后，ConfigMap 里有哪些配置？
quiz.one-key.options.only:
  source: 4xxzy6
  linted: eawvkw
  text: '只有 `LOG: debug`，没有 `LANG`'
quiz.one-key.options.merged:
  source: bpioq6
  linted: ggf4sj
  text: '`LOG: debug` 和 `LANG: en`'
quiz.one-key.options.base:
  source: 8ssyd0
  linted: 2j92kk
  text: '`LOG: warn` 和 `LANG: en`'
quiz.one-key.explanations.only:
  source: 6vob83
  linted: wnjt34
  text: 补丁不会替换整个映射，没写到的键保持原值。
quiz.one-key.explanations.merged:
  source: mkq6zj
  linted: g5ukl6
  text: Kustomize 按键合并映射，所以补丁只需写出不同的配置。
quiz.one-key.explanations.base:
  source: ni5bzn
  linted: b1dnx2
  text: 补丁不只能新增键。两边都有的键，以补丁为准。
quiz.one-argument.stem:
  source: 06oojn
  linted: jx0lf9
  text: 打上补丁后，容器得到哪些参数？
quiz.one-argument.explanations.replaced:
  source: snff2u
  linted: psofj6
  text: Kustomize 会整个替换普通列表，所以要保留的参数都得在补丁里再写一遍。
quiz.one-argument.explanations.appended:
  source: 4u8v5l
  linted: wtzjnl
  text: 容器按名称合并，但参数没有名称，列表会整个替换。
quiz.one-argument.explanations.first:
  source: 8nhzte
  linted: 7ydxso
  text: Kustomize 不按位置匹配条目，补丁中的列表会取代整个原列表。
quiz.apply-an-overlay.stem:
  source: hpagvw
  linted: 98q53b
  text: 测试人员在等使用 nginx 1.28 的 `web`，可命名空间 `{overlay}` 还是空的。把这个文件描述的内容部署好，不要部署别的。
quiz.apply-an-overlay.explanations.right:
  source: hywkto
  linted: gjig11
  text: kubectl 构建了 overlay，再发送结果。API 服务器收到的是普通对象，不会接触 kustomization。
quiz.apply-an-overlay.explanations.wrong:
  source: krca9d
  linted: 9vxcmk
  text: kustomization 不是交给 API 服务器的对象。要让 kubectl 构建 overlay 的目录，再发送结果。
quiz.second-container.stem:
  source: 9ng1jm
  linted: vsrzoj
  text: 这个补丁只想限制 base 中那个容器的内存，结果却被拒绝了。请修复补丁。
quiz.second-container.explanations.right:
  source: xdrwza
  linted: de4b06
  text: Kustomize 按名称匹配容器。base 里没有原来那个名称，补丁就新增了一个没有镜像的容器。
quiz.second-container.explanations.wrong:
  source: q7corv
  linted: c3d3bf
  text: Pod 应该仍然只有一个容器。Kustomize 怎么知道补丁指的是哪个容器？
quiz.second-container.explanations.more:
  source: zkcfcs
  linted: 9w7rea
  text: 补丁只该设置内存上限，其余内容都要与 base 保持一致。
misconceptions.overlay-is-a-copy.belief:
  source: 0j6dtn
  linted: pllji9
  text: overlay 用的是编写它时的那份 base。
misconceptions.overlay-is-a-copy.truth:
  source: cwxvw0
  linted: hmz4lh
  text: Kustomize 每次构建都重新读取 base。
misconceptions.namespace-rewrites-addresses.belief:
  source: 4muy2h
  linted: tfm0sj
  text: overlay 的命名空间也会改变配置中的地址。
misconceptions.namespace-rewrites-addresses.truth:
  source: 6l8m7b
  linted: a92etp
  text: 它只移动对象，配置中的地址仍指向原处。
misconceptions.patch-replaces-object.belief:
  source: to56t4
  linted: v7yjuk
  text: 要保留的配置都得在补丁里再写一遍。
misconceptions.patch-replaces-object.truth:
  source: zrffqh
  linted: zt62xm
  text: 映射按键合并，其他配置会保留。
misconceptions.patch-appends.belief:
  source: on9hcm
  linted: e8fuog
  text: 补丁会把条目追加到 base 的列表中。
misconceptions.patch-appends.truth:
  source: iy5toq
  linted: 7nzz6z
  text: 参数、主机名这类普通列表会整个替换。
