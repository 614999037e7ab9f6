lost-update/task:
  source: ky3vnw
  linted: a3657c
  text: |-
    # 别让两个写入方互相覆盖

    `left.ts` 和 `right.ts` 各向 ConfigMap `board` 添加五个条目。两者同时运行时，有些条目会丢失。有位同事把更新请求里的 `resourceVersion` 删掉了，理由是“它只会带来报错”。

    **预测** API 服务器会怎样处理这样的更新。然后修好**两个**文件中的 `sign`，让十个条目全部写入。

    可以用 `node left.ts` 单独试一个脚本。检查时会让两个脚本并发运行。
lost-update/steps.unversioned:
  source: wp2z3a
  linted: 4betkg
  text: 两个脚本更新同一个 ConfigMap。同事删掉了更新请求中的 `resourceVersion`，理由是“它只会报错”。
lost-update/steps.nothing-lost, left, right:
  source: c1bd1f
  linted: zozgm2
  text: '`left.ts` 和 `right.ts` 各向 ConfigMap `board` 添加五个条目，同时运行却会丢掉一些。修改两个脚本，保证十个条目一个不少，再点击“**提交配置**”。'
lost-update/predictions.unversioned.ask:
  source: f6dgkv
  linted: xda48l
  text: 你读取 ConfigMap 之后，另一个客户端修改了它。你再用 PUT 提交手里的那一份，且不带 resourceVersion。结果会怎样？
lost-update/predictions.unversioned.options.refused:
  source: gc4jsp
  linted: gebqwt
  text: 你的写入被拒绝，返回 409
lost-update/predictions.unversioned.options.overwrites:
  source: x6js0i
  linted: q9fuxu
  text: 你的写入覆盖了对方的修改
lost-update/predictions.unversioned.options.merges:
  source: b3xh92
  linted: kaj1ee
  text: 两次修改合并在一起
lost-update/checks.unversioned.title:
  source: 86nqp8
  linted: dsy9wt
  text: 预测出不带版本的 PUT 的结果
lost-update/checks.unversioned.proves:
  source: 4s5thu
  linted: m7eik3
  text: 没有版本，API 服务器就无从知道你手里的那一份已经过时。
lost-update/checks.nothing-lost.title:
  source: ht07ka
  linted: d1rbis
  text: 没有条目丢失
lost-update/checks.nothing-lost.proves:
  source: 0xkbwh
  linted: pa4lj4
  text: 冲突后重试，或者只给自己的字段打补丁，都能保留其他客户端的修改。
lost-update/checks.own-hand.title:
  source: 1d31rw
  linted: j36mh7
  text: 每个脚本都能单独运行，且只写自己的五个条目
lost-update/checks.own-hand.proves:
  source: wjll6a
  linted: 68j321
  text: 两个脚本都不靠对方替自己干活。
lost-update/checks.left.title:
  source: pa6bg9
  linted: 0fpff5
  text: left.ts 在 15 秒内结束，没有报错
lost-update/checks.left.proves:
  source: 6d7uug
  linted: mr81h1
  text: 这个脚本能应对并发的写入方。
lost-update/checks.right.title:
  source: 4l2i5t
  linted: 9eth45
  text: right.ts 在 15 秒内结束，没有报错
lost-update/checks.right.proves:
  source: 6d7uug
  linted: mr81h1
  text: 这个脚本能应对并发的写入方。
lost-update/checks.title-kept.title:
  source: wap9jo
  linted: ng8s7k
  text: title 条目得以保留
lost-update/checks.title-kept.proves:
  source: 5kxfq3
  linted: 1fbynm
  text: 你的脚本没有改动已有的数据。
lost-update/messages.unversioned/refused.observed:
  source: jrpl9d
  linted: 9h4att
  text: 你的预测：409
lost-update/messages.unversioned/refused.next:
  source: pdrife
  linted: egzojl
  text: 有版本可比较，才谈得上冲突。没有版本，API 服务器就直接替换已保存的内容。
lost-update/messages.unversioned/merges.observed:
  source: v8zool
  linted: cbzx5l
  text: 你的预测：合并
lost-update/messages.unversioned/merges.next:
  source: 090tny
  linted: xcbfkn
  text: PUT 会替换整个对象。只有 PATCH 才会把你的字段与已保存的字段合并。
lost-update/messages.nothing-lost.expected:
  source: pdzfyk
  linted: op9ssp
  text: '{wanted} 个条目'
lost-update/messages.nothing-lost.observed:
  source: pioncq
  linted: rpzsxp
  text: 只有 {count} 个，比如缺少 {missing}
lost-update/messages.nothing-lost.happened:
  source: 6ajfnu
  linted: egc1jd
  text: 应有 {wanted} 个条目，实际只有 {count} 个，其中缺少 `{missing}`。
lost-update/messages.nothing-lost.next:
  source: k1cf91
  linted: s725yb
  text: 两个脚本读到的是同一份 board。后一次写入包含什么？又替换掉了什么？
lost-update/messages.nothing-lost/given-up.expected:
  source: pdzfyk
  linted: op9ssp
  text: '{wanted} 个条目'
lost-update/messages.nothing-lost/given-up.observed:
  source: pioncq
  linted: rpzsxp
  text: 只有 {count} 个，比如缺少 {missing}
lost-update/messages.nothing-lost/given-up.happened:
  source: 6ajfnu
  linted: egc1jd
  text: 应有 {wanted} 个条目，实际只有 {count} 个，其中缺少 `{missing}`。
lost-update/messages.nothing-lost/given-up.next:
  source: gm171w
  linted: ntrcgw
  text: 同一个字段管理器以前提交过、这次却省略的字段，Server-Side Apply（由服务端合并清单）会把它们删除。每次都提交这个脚本的全部条目，或者改用合并补丁。
lost-update/messages.own-hand.expected:
  source: 42ssei
  linted: azan2m
  text: '{name}.ts 单独运行时，只写入 {name} 的条目'
lost-update/messages.own-hand.observed:
  source: kwj41x
  linted: htyokj
  text: 还写入了 {forged}
lost-update/messages.own-hand.happened:
  source: u7tpt9
  linted: 3bubz9
  text: '`{name}.ts` 写入了不属于它的条目 `{forged}`。'
lost-update/messages.own-hand.next:
  source: eiu8t0
  linted: il9kn4
  text: 每个脚本只能写自己的五个键。删掉写入其他条目的代码。
lost-update/messages.left.expected:
  source: 0poilt
  linted: 6fzg0b
  text: left.ts 以退出码 0 结束
lost-update/messages.left.happened:
  source: 9rlcvy
  linted: un9ppj
  text: '`left.ts` 没能在 15 秒内成功结束。'
lost-update/messages.left.next:
  source: vz1ki0
  linted: b2u6ah
  text: 运行 `node left.ts`。如果单独运行没问题，想一想另一个脚本抢先写入时，它可能遇到什么错误。
lost-update/messages.right.expected:
  source: vx7xz1
  linted: ocb7qx
  text: right.ts 以退出码 0 结束
lost-update/messages.right.happened:
  source: 21xf7u
  linted: vwrk28
  text: '`right.ts` 没能在 15 秒内成功结束。'
lost-update/messages.right.next:
  source: p52dv2
  linted: voogap
  text: 运行 `node right.ts`。如果单独运行没问题，想一想另一个脚本抢先写入时，它可能遇到什么错误。
lost-update/messages.title-kept.expected:
  source: fi4nt5
  linted: v7u1qr
  text: data.title 仍是 guests
lost-update/messages.title-kept.observed:
  source: orchoj
  linted: urboht
  text: 它被修改或删除了
lost-update/messages.title-kept.happened:
  source: vmy1mf
  linted: v6lf3g
  text: '原有的条目 `title: guests` 丢了。'
lost-update/messages.title-kept.next:
  source: ip7zb8
  linted: o023rn
  text: 你的哪次写入改了这个键，或者在替换对象时漏掉了它？
lost-update/phrases.still-running:
  source: p2xpy2
  linted: tvph25
  text: 仍在运行
lost-update/story.left:
  source: ngpqji
  linted: b9n8z5
  text: node left.ts
lost-update/story.right:
  source: n4628f
  linted: gl9bbt
  text: node right.ts
lost-update/story.CommandEnded:
  source: 8zp9yu
  linted: 66uowj
  text: '{line}：退出码 {exitCode}'
lost-update/hints.0:
  source: 19jv7e
  linted: 0i6fv5
  text: 更新会用你手里的那份替换整个对象。API 服务器怎样才能知道它已经过时？或者，能不能少发送一些内容？
lost-update/hints.1:
  source: 4a3t6k
  linted: w8hrka
  text: 要么保留 `metadata.resourceVersion`，遇到错误码 409 就重新读取再重试；要么发送只包含新条目的补丁。
lost-update/hints.2:
  source: ezflns
  linted: 2o7zb8
  text: '在两个文件中，都把 `sign` 的函数体换成 `api.patch(path, { data: { [key]: "signed" } }, "merge");`。'
only-from-registry/task:
  source: lo9eqt
  linted: skm23b
  text: |-
    # 只允许来自指定镜像仓库的镜像

    公司规定，命名空间 `prod` 中只能使用来自 `registry.local/` 的镜像。`policy.yaml` 里有一个还没写完的策略，而且没有绑定。

    **预测**这个文件原样提交会有什么效果。然后把它补全，加上绑定，点击“提交配置”。无论是创建还是更新 Pod，任何容器和 Init 容器都不能引入其他镜像。

    测试一下：`good.yaml` 和 `test.yaml` 应该放行，`foreign.yaml` 和 `sneaky.yaml` 则不行。已有的 Pod `old` 可以保留原来的镜像。
only-from-registry/steps.unbound:
  source: 7icxxk
  linted: nphn4q
  text: '`policy.yaml` 中的策略用来限制 `prod` 只使用 `registry.local/` 的镜像。'
only-from-registry/steps.foreign, test:
  source: i8cvjn
  linted: 756f0j
  text: |-
    在 `policy.yaml` 中添加绑定，让策略只在 `prod` 中生效，再点击“**提交配置**”。它必须拒绝 `foreign.yaml`、接受 `good.yaml`。

    `kubectl explain validatingadmissionpolicybinding.spec`
only-from-registry/steps.sneaky, good:
  source: ydxorb
  linted: jgqxko
  text: Pod 还能像 `sneaky.yaml` 那样，通过别的途径带入外部镜像。拒绝所有这类 Pod，但仍要接受只使用 `registry.local/` 的 Pod。
only-from-registry/steps.changed, old:
  source: f88jhu
  linted: ze3t15
  text: 阻止 `kubectl set image` 给 `prod` 中的任何 Pod 换上新的外部镜像。已有的 Pod `old` 可以保留原镜像，而且必须仍能添加标签。
only-from-registry/predictions.unbound.ask:
  source: 0vx0r5
  linted: hqbcj8
  text: 只创建策略而没有绑定，会有什么效果？
only-from-registry/predictions.unbound.options.all-namespaces:
  source: 2lxsk5
  linted: ye8xqq
  text: 在所有命名空间中执行
only-from-registry/predictions.unbound.options.nothing:
  source: 8zm80c
  linted: pr0bq6
  text: 没有任何效果
only-from-registry/predictions.unbound.options.warns:
  source: z360wc
  linted: krqi9s
  text: 给出警告，但放行所有请求
only-from-registry/checks.unbound.title:
  source: zmrtna
  linted: hbv6pt
  text: 预测出没有绑定的策略有什么效果
only-from-registry/checks.unbound.proves:
  source: 0554qg
  linted: h4c978
  text: 策略定义规则，绑定指明在哪里执行、怎样执行。
only-from-registry/checks.good.title:
  source: qj942g
  linted: j1yk9t
  text: prod 放行镜像来自 registry.local/ 的 Pod
only-from-registry/checks.good.proves:
  source: 4yyuyb
  linted: z8vd4g
  text: 来自指定镜像仓库的镜像仍然可用。
only-from-registry/checks.test.title:
  source: r7ea43
  linted: 6d8qyp
  text: dev 等其他命名空间不受限制
only-from-registry/checks.test.proves:
  source: skd05g
  linted: ktkf4z
  text: 规则只作用于你选中的命名空间。
only-from-registry/checks.old.title:
  source: prh3e2
  linted: nrdsi2
  text: 仍然可以给已有的 Pod old 打标签
only-from-registry/checks.old.proves:
  source: vxz7h5
  linted: oiecmr
  text: 不引入新镜像的更新都会放行。
only-from-registry/checks.foreign.title:
  source: 86ap4n
  linted: mlk1iy
  text: Pod foreign 被拒绝
only-from-registry/checks.foreign.proves:
  source: 49yj6k
  linted: 5xic3u
  text: 绑定让策略得以执行。
only-from-registry/checks.sneaky.title:
  source: eakxs9
  linted: z3npgs
  text: Pod sneaky 被拒绝
only-from-registry/checks.sneaky.proves:
  source: '375437'
  linted: 28h4jn
  text: 策略也会检查 Init 容器的镜像。
only-from-registry/checks.changed.title:
  source: nby3ab
  linted: 8odbbj
  text: good 的镜像不能改成其他镜像仓库的镜像
only-from-registry/checks.changed.proves:
  source: 5543aj
  linted: jfkdri
  text: 策略既检查创建，也检查更新。
only-from-registry/messages.foreign/unseen.expected:
  source: fuxop9
  linted: re978p
  text: prod 中的所有镜像都以 registry.local/ 开头
only-from-registry/messages.foreign/unseen.happened:
  source: t547ph
  linted: vlfdpy
  text: 有外部镜像通过了检查：{observed}。
only-from-registry/messages.foreign/unseen.next:
  source: 70mefg
  linted: og0dt6
  text: 用这个镜像创建 Pod 试试。名称中的哪一部分让它绕过了你的表达式？
only-from-registry/messages.unbound/all-namespaces.expected:
  source: xqixx5
  linted: kpy3bk
  text: 没有任何效果
only-from-registry/messages.unbound/all-namespaces.observed:
  source: 88kvs6
  linted: 5p6r9y
  text: 你的预测：在所有命名空间中执行
only-from-registry/messages.unbound/all-namespaces.next:
  source: wghnrf
  linted: kqkqpk
  text: 策略只是定义，要有 ValidatingAdmissionPolicyBinding 才会执行。
only-from-registry/messages.unbound/warns.expected:
  source: xqixx5
  linted: kpy3bk
  text: 没有任何效果
only-from-registry/messages.unbound/warns.observed:
  source: dhjc6k
  linted: xbidyp
  text: 你的预测：给出警告
only-from-registry/messages.unbound/warns.next:
  source: 04ooej
  linted: aof2qs
  text: Warn 是绑定可以指定的动作之一。没有绑定，策略根本不会求值。
only-from-registry/messages.good.expected:
  source: vrzchf
  linted: l3km4p
  text: good 得到放行
only-from-registry/messages.good.happened:
  source: wbisym
  linted: 0kqkh7
  text: Pod `good` 的镜像符合要求，却被拒绝了。
only-from-registry/messages.good.next:
  source: 00ptrz
  linted: 416uqy
  text: 执行 `kubectl apply -f good.yaml`，看看报错。
only-from-registry/messages.test.expected:
  source: 1nmbjk
  linted: kmrbu4
  text: dev 中的 test 得到放行
only-from-registry/messages.test.happened:
  source: qptqs5
  linted: dvei4f
  text: Pod `test` 在 `dev` 中，却被拒绝了。
only-from-registry/messages.test.next:
  source: pvtt46
  linted: 7nzihn
  text: 执行 `kubectl apply -f test.yaml`。你的绑定选中了哪些命名空间？
only-from-registry/messages.old.expected:
  source: tsb0za
  linted: o6f4z9
  text: 可以给 old 打标签
only-from-registry/messages.old.happened:
  source: w9zezj
  linted: cmvdj0
  text: 无法给 Pod `old` 添加标签。
only-from-registry/messages.old.next:
  source: 3085pi
  linted: 7sz7vl
  text: 执行 `kubectl label pod old -n prod a=b`。这次更新没有引入新镜像，你的表达式怎样才能看出这一点？
only-from-registry/messages.foreign.expected:
  source: aiv5jm
  linted: o5tkrc
  text: foreign 被拒绝
only-from-registry/messages.foreign.happened:
  source: jt1w55
  linted: n621i5
  text: '`prod` 接受了使用 `docker.io/registry.local/web:1.0` 的 Pod。'
only-from-registry/messages.foreign.next:
  source: q8q0wa
  linted: h97fk9
  text: 它连 `nginx` 也放行了。先确认绑定指向你的策略，并且选中了命名空间 prod，再检查策略的规则。
only-from-registry/messages.sneaky.expected:
  source: c81o3f
  linted: 5nfhui
  text: sneaky 被拒绝
only-from-registry/messages.sneaky.happened:
  source: kulewi
  linted: py2fmk
  text: '`prod` 接受了 Pod `sneaky`。'
only-from-registry/messages.sneaky.next:
  source: qbphrj
  linted: v5hcod
  text: 找出 `sneaky.yaml` 中的外来镜像。你的表达式检查那个位置了吗？
only-from-registry/messages.changed.expected:
  source: qzdv6g
  linted: 4bw0xi
  text: good 的镜像保持不变
only-from-registry/messages.changed.happened:
  source: 2k170n
  linted: gnqs69
  text: '`kubectl set image` 把外部镜像带进了 `prod`。'
only-from-registry/messages.changed.next:
  source: ng2te7
  linted: tr7lj1
  text: 这是哪种操作？检查策略是否匹配它，以及你的表达式是否会拒绝新镜像。
only-from-registry/messages.foreign/anywhere.expected:
  source: aiv5jm
  linted: o5tkrc
  text: foreign 被拒绝
only-from-registry/messages.foreign/anywhere.happened:
  source: jt1w55
  linted: n621i5
  text: '`prod` 接受了使用 `docker.io/registry.local/web:1.0` 的 Pod。'
only-from-registry/messages.foreign/anywhere.next:
  source: nv07jv
  linted: p82hwl
  text: 看看“registry.local”出现在这个镜像名的什么位置，再看看你的表达式判断的是什么。
only-from-registry/messages.foreign/no-deny.expected:
  source: r5i14x
  linted: o3qwmu
  text: 违规的请求被拒绝
only-from-registry/messages.foreign/no-deny.happened:
  source: u5auff
  linted: xoov3o
  text: 策略没有拒绝任何请求。
only-from-registry/messages.foreign/no-deny.next:
  source: ewdqnr
  linted: 5yb3kj
  text: 提交 `foreign.yaml`，把结果与绑定中的 `validationActions` 对照。
only-from-registry/messages.foreign/unbound.expected:
  source: tgjoly
  linted: 922dt5
  text: 策略得到执行
only-from-registry/messages.foreign/unbound.happened:
  source: u5auff
  linted: xoov3o
  text: 策略没有拒绝任何请求。
only-from-registry/messages.foreign/unbound.next:
  source: 8oji8a
  linted: ys1l0s
  text: 执行 `kubectl get validatingadmissionpolicybindings`。策略要靠什么才能生效？
only-from-registry/messages.too-strict.expected:
  source: gk7dn5
  linted: 4dzlle
  text: 只在 prod 中拒绝 Pod，且只拒绝使用其他镜像仓库镜像的 Pod
only-from-registry/messages.too-strict.happened:
  source: zebby7
  linted: mocygy
  text: 策略过于严格：{observed}。
only-from-registry/messages.too-strict.next:
  source: 8jybqi
  linted: gianif
  text: 判断每个镜像的前缀，并且只把策略绑定到命名空间 `prod`。
only-from-registry/messages.changed/unseen.expected:
  source: qn2w3i
  linted: 9l90j2
  text: 任何更新都不能引入其他镜像仓库的镜像
only-from-registry/messages.changed/unseen.happened:
  source: t547ph
  linted: vlfdpy
  text: 有外部镜像通过了检查：{observed}。
only-from-registry/messages.changed/unseen.next:
  source: c38kph
  linted: x1ebez
  text: 自己试一下这次更新。更新时，你的表达式检查哪些镜像，又豁免了哪些？
only-from-registry/phrases.refused:
  source: c2k9p1
  linted: 3s2dso
  text: '{name} 被拒绝了'
only-from-registry/phrases.admitted:
  source: qaarwp
  linted: mtemls
  text: '{name} 得到了放行'
only-from-registry/phrases.images-accepted:
  source: w1rl7k
  linted: a3mjod
  text: 使用 {images} 的 Pod 得到了放行
only-from-registry/phrases.images-rejected:
  source: q3nw5b
  linted: kbb1wj
  text: 使用 {images} 的 Pod 在 {namespace} 中被拒绝了
only-from-registry/phrases.update-accepted:
  source: 7bixfd
  linted: d9rcdl
  text: kubectl set image {update} 得到了放行
only-from-registry/phrases.label-refused:
  source: qlu8ri
  linted: 80l2wn
  text: 打标签被拒绝了
only-from-registry/story.request-1:
  source: 7la8hm
  linted: z9btq0
  text: 评分器尝试在 prod 中创建 good。
only-from-registry/story.request-2:
  source: caclat
  linted: 93suhn
  text: 评分器尝试在 prod 中创建 foreign。
only-from-registry/story.request-3:
  source: 3aiqh8
  linted: vcca4q
  text: 评分器尝试在 prod 中创建 sneaky。
only-from-registry/story.request-4:
  source: 9j20li
  linted: pwr0xr
  text: 评分器尝试在 dev 中创建 test。
only-from-registry/story.request-5:
  source: gtjqwn
  linted: c4il83
  text: 评分器尝试给 old 打标签。
only-from-registry/story.request-6:
  source: awxhrz
  linted: pp8bsc
  text: 评分器尝试修改 good 的镜像。
only-from-registry/story.CommandEnded:
  source: 8zp9yu
  linted: 66uowj
  text: '{line}：退出码 {exitCode}'
only-from-registry/hints.0:
  source: dzyrk3
  linted: 8k93hb
  text: '先写 ValidatingAdmissionPolicyBinding，它的 spec 包含 `policyName`、`validationActions: [Deny]` 和 `matchResources.namespaceSelector`。然后逐个试这些 Pod。'
only-from-registry/hints.1:
  source: g6d6r4
  linted: il8scr
  text: 你需要加上 UPDATE 操作，豁免 `oldObject` 中已有的镜像，还要让镜像列表包含可选的 `initContainers`。
only-from-registry/hints.2:
  source: 0xdfmt
  linted: 7npoo5
  text: '在 `variables` 下把 `images` 定义为 `object.spec.containers.map(c, c.image) + (has(object.spec.initContainers) ? object.spec.initContainers.map(c, c.image) : [])`，把 `previous` 定义为 `oldObject == null ? [] : oldObject.spec.containers.map(c, c.image)`，都加上双引号。校验条件写成 `variables.images.all(i, i.startsWith(''registry.local/'') || i in variables.previous)`。'
only-from-registry/simplified.0:
  source: psb3m9
  linted: 28p1sc
  text: '`kubectl debug` 添加的临时容器也有镜像，完整的策略也应该检查它们。'
only-from-registry/simplified.1:
  source: 4ocopj
  linted: 4qgeo3
  text: 这里已有的 Pod 都没有来自其他镜像仓库的 Init 容器。在真实集群中，也要允许这类容器保留原来的镜像。
webhook-trap/task:
  source: rsaoa9
  linted: 42o5d1
  text: |-
    # 修复拦住自己 Pod 的 Webhook

    同事注册了 Webhook `guard`，本意是拒绝命名空间 `prod` 中的所有新 Pod。可是集群里每创建一个 Pod 都要调用它，连它自己在 `guard-system` 中的 Pod 也不例外。结果现在哪里都创建不了 Pod。

    **预测**重启 API 服务器有没有用。然后编辑 `guard.yaml` 并点击“提交配置”，做到 guard 停止运行时，它自己的 Pod 和 `kube-system` 中的 Pod 仍然可以创建。

    观察 `kubectl get pods -n guard-system`。它的 ReplicaSet 可能要过两分钟才会重试。
webhook-trap/steps.by-restart:
  source: ekyeh6
  linted: w0ci1c
  text: 每个新 Pod 都要经过 Webhook `guard`，连它自己的 Pod 也不例外。现在哪里都无法创建 Pod。
webhook-trap/steps.guard-runs, guard-comes-back, prod-guarded:
  source: rxib58
  linted: hbkm47
  text: Webhook `guard` 本是用来保护 `prod` 的，却连自己在 `guard-system` 中的 Pod 也拦住了。修改 `guard.yaml` 解开这个死锁，再点击“**提交配置**”。
webhook-trap/steps.agent-runs:
  source: c9o720
  linted: jrcy8o
  text: 系统组件不能依赖 guard。即使它停机，`kube-system` 中的 Pod（例如 `agent.yaml`）也要能启动。
webhook-trap/predictions.by-restart.ask:
  source: 8rrswt
  linted: tl1g3l
  text: 如果只重启 API 服务器，别的都不改，guard 的 Pod 能创建出来吗？
webhook-trap/checks.by-restart.title:
  source: f75ceg
  linted: 3c9zib
  text: 预测出重启的效果
webhook-trap/checks.by-restart.proves:
  source: mf4y0h
  linted: rs06bw
  text: Webhook 配置保存在 etcd 中，重启后依然存在。
webhook-trap/checks.guard-runs.title:
  source: gpdmgn
  linted: 7po5pt
  text: guard 的 Pod 成功启动
webhook-trap/checks.guard-runs.proves:
  source: 75il3n
  linted: vk1xle
  text: 创建 guard 的 Pod 不再需要调用 guard。
webhook-trap/checks.prod-guarded.title:
  source: fn8rs9
  linted: fxgp1h
  text: 无论 guard 是否在运行，prod 中的每个新 Pod 都被 Webhook 拒绝
webhook-trap/checks.prod-guarded.proves:
  source: ira51d
  linted: ogsolw
  text: '设置了 failurePolicy: Fail 后，连不上 Webhook 就会拒绝请求。'
webhook-trap/checks.agent-runs.title:
  source: 4q4n59
  linted: p3a9v8
  text: guard 停止运行时，kube-system 中的 agent 能启动
webhook-trap/checks.agent-runs.proves:
  source: cxvd4g
  linted: he2l56
  text: 系统组件不依赖这个 Webhook。
webhook-trap/checks.guard-comes-back.title:
  source: m7o9ob
  linted: sqsz7p
  text: guard 缩容到零之后还能恢复
webhook-trap/checks.guard-comes-back.proves:
  source: 0bydmg
  linted: v39phm
  text: 循环依赖彻底消除了。
webhook-trap/checks.still-configured.title:
  source: 4c2mn0
  linted: 7rqtoq
  text: 'Webhook 仍然调用 guard，且保持 failurePolicy: Fail'
webhook-trap/checks.still-configured.proves:
  source: al99un
  linted: otyjz2
  text: 缩小 Webhook 的作用范围，不必以削弱防护为代价。
webhook-trap/messages.guard-comes-back/unreached.expected:
  source: qp1r2t
  linted: cxphoa
  text: 运行中的 guard 能响应 API 服务器
webhook-trap/messages.guard-comes-back/unreached.observed:
  source: owbz9e
  linted: xcl5zk
  text: 调用 Webhook 失败
webhook-trap/messages.guard-comes-back/unreached.happened:
  source: nr0d8k
  linted: gw3oys
  text: guard 在运行，但 API 服务器调用它失败了。
webhook-trap/messages.guard-comes-back/unreached.next:
  source: 3gr606
  linted: qru5m6
  text: 运行 `kubectl apply -f shop.yaml`，对照报错检查你的 `clientConfig`。
webhook-trap/messages.prod-guarded/replicas.expected:
  source: 73g5l3
  linted: y6po04
  text: Webhook 拒绝 prod 中的每个新 Pod
webhook-trap/messages.prod-guarded/replicas.observed:
  source: oncrpc
  linted: 0troqd
  text: 某个 Deployment 的 Pod 得到了放行
webhook-trap/messages.prod-guarded/replicas.happened:
  source: je7i78
  linted: d1tioz
  text: 有 Deployment 在 `prod` 中创建出了 Pod。
webhook-trap/messages.prod-guarded/replicas.next:
  source: xevdmb
  linted: 36tdf7
  text: 大多数 Pod 都是控制器创建的，所以不要按用户或属主来豁免请求，而要按命名空间豁免。
webhook-trap/messages.by-restart/yes.expected:
  source: cx21f6
  linted: c9lbtb
  text: 否
webhook-trap/messages.by-restart/yes.observed:
  source: idxr1x
  linted: xp9fxk
  text: 你的预测：是
webhook-trap/messages.by-restart/yes.next:
  source: s280cz
  linted: 9t4mmp
  text: 配置保存在 etcd 中。API 服务器启动时会重新加载它，照旧调用 Webhook。
webhook-trap/messages.guard-runs.expected:
  source: m5wpo7
  linted: y65jbb
  text: 有一个运行中的 guard Pod
webhook-trap/messages.guard-runs.happened:
  source: vzeqq1
  linted: ppj8h0
  text: guard 自己的 Pod 没有启动。
webhook-trap/messages.guard-runs.next:
  source: zu30n1
  linted: ta18un
  text: 查看 `kubectl get events -n guard-system`。guard 的 Pod 要由谁来批准？这个命名空间为什么也在作用范围内？
webhook-trap/messages.guard-runs/other-label.expected:
  source: m5wpo7
  linted: y65jbb
  text: 有一个运行中的 guard Pod
webhook-trap/messages.guard-runs/other-label.observed:
  source: d8ppxr
  linted: 7c5v1a
  text: '{running}；选择器用到的标签，guard-system 上并没有'
webhook-trap/messages.guard-runs/other-label.happened:
  source: vzeqq1
  linted: ppj8h0
  text: guard 自己的 Pod 没有启动。
webhook-trap/messages.guard-runs/other-label.next:
  source: 865xt9
  linted: 1tj15r
  text: 执行 `kubectl get namespaces --show-labels`。每个命名空间都有 kubernetes.io/metadata.name 标签。
webhook-trap/messages.prod-guarded.expected:
  source: b04m6f
  linted: swderb
  text: prod 中的 Pod shop 被拒绝
webhook-trap/messages.prod-guarded.observed:
  source: jr21t5
  linted: 9pvqv8
  text: shop 得到了放行
webhook-trap/messages.prod-guarded.happened:
  source: ifh62w
  linted: 266avu
  text: Pod `shop` 进入了 `prod`。
webhook-trap/messages.prod-guarded.next:
  source: 54dn9y
  linted: o6yv5k
  text: 对比 `guard.yaml` 和 `first.yaml`。哪处改动放过了这个 Pod？如果是选择器，看看它检查的是谁的标签。
webhook-trap/messages.agent-runs.expected:
  source: wgii6x
  linted: aavgrc
  text: guard 停止运行时，kube-system 中的 agent 能启动
webhook-trap/messages.agent-runs.observed:
  source: fr8igr
  linted: qzigwd
  text: 它没有启动
webhook-trap/messages.agent-runs.happened:
  source: ge9dkx
  linted: xccscu
  text: guard 停机期间，`agent` 无法启动。
webhook-trap/messages.agent-runs.next:
  source: 4m4sof
  linted: ivk1gj
  text: 把 guard 缩容到零，再执行 `kubectl apply -f agent.yaml`，看看报错。
webhook-trap/messages.still-configured.expected:
  source: buxq0g
  linted: jm06uj
  text: '有一个设置了 failurePolicy: Fail 的 Webhook'
webhook-trap/messages.still-configured.happened:
  source: 9tapjh
  linted: mfsuym
  text: guard 停机时，Webhook 将无法保护 `prod`。
webhook-trap/messages.still-configured.next:
  source: 5bgz69
  linted: bnclnk
  text: '保留它和 `failurePolicy: Fail`，改为限定命名空间。'
webhook-trap/messages.prod-guarded/unseen.expected:
  source: 73g5l3
  linted: y6po04
  text: Webhook 拒绝 prod 中的每个新 Pod
webhook-trap/messages.prod-guarded/unseen.observed:
  source: ebqq90
  linted: 2v6b2c
  text: 创建名为 {name} 的 Pod 时没有调用它
webhook-trap/messages.prod-guarded/unseen.happened:
  source: 8gy1nn
  linted: 3qxy94
  text: '`prod` 中名为 `{name}` 的 Pod 绕过了 Webhook。'
webhook-trap/messages.prod-guarded/unseen.next:
  source: gaen3c
  linted: hgm7x5
  text: Pod 的名称和标签是创建者随意定的。应改用 `namespaceSelector`，按命名空间豁免。
webhook-trap/phrases.no-webhook:
  source: hfi4f0
  linted: ua3nkl
  text: 一个 Webhook 也不剩了
webhook-trap/story.shop:
  source: 0mg7hh
  linted: 08xzor
  text: 评分器尝试在 prod 中创建 shop。
webhook-trap/story.down:
  source: 9vyvim
  linted: cuj5lt
  text: guard 缩容到 0。
webhook-trap/story.agent:
  source: lxiuoy
  linted: ypyjah
  text: 评分器尝试在 kube-system 中创建 agent，在 prod 中创建 shop。
webhook-trap/story.up:
  source: zvi12b
  linted: mb1xf4
  text: guard 扩回 1 个副本。
webhook-trap/story.CommandEnded:
  source: 8zp9yu
  linted: 66uowj
  text: '{line}：退出码 {exitCode}'
webhook-trap/hints.0:
  source: zq1smk
  linted: 40uxbx
  text: guard 停止运行时，哪些命名空间里的 Pod 仍然必须能启动？
webhook-trap/hints.1:
  source: dumni3
  linted: qj99hm
  text: 与 `rules` 同级的 `namespaceSelector` 可以限定 Webhook 作用于哪些命名空间。
webhook-trap/hints.2:
  source: nxt6m9
  linted: kx92fu
  text: '在与 `rules` 同级的位置加上 `namespaceSelector: { matchExpressions: [{ key: kubernetes.io/metadata.name, operator: NotIn, values: [guard-system, kube-system] }] }`。'
webhook-trap/simplified.0:
  source: yr6958
  linted: 5d280b
  text: 这里不验证 guard 的证书，而且 guard 会拒绝所有 Pod。真实的 Webhook 会逐个检查。
quiz.authorization.stem:
  source: iey14r
  linted: e5sr0n
  text: 鉴权阶段做什么？
quiz.authorization.options.identifies:
  source: spdzpl
  linted: ygw4v1
  text: 确定请求是哪个用户发的
quiz.authorization.options.decides:
  source: o0libn
  linted: 4zpuvf
  text: 判断用户是否有权发起这个请求
quiz.authorization.options.rewrites:
  source: 6i3ri0
  linted: 5c6n9s
  text: 修改请求，使它能获得允许
quiz.authorization.explanations.identifies:
  source: uzpxz8
  linted: 5rtf5l
  text: 那是前一个阶段，即认证，它检查的是证书或令牌。
quiz.authorization.explanations.decides:
  source: pit30s
  linted: 52bhpv
  text: 这时已经知道用户是谁了。RBAC 或其他鉴权器要判断，是否允许对这个资源执行这个操作。
quiz.authorization.explanations.rewrites:
  source: om0e78
  linted: h75pi2
  text: 修改对象是变更准入的事，鉴权只会允许或拒绝。
quiz.invalid-and-over-quota.stem:
  source: d0prso
  linted: l94dct
  text: '你以管理员身份创建一个写了 `restartPolicy: Sometimes` 的 Pod，而所在命名空间的配额不允许创建任何 Pod。你会收到哪种报错？'
quiz.invalid-and-over-quota.options.validation:
  source: xqladu
  linted: 41zjue
  text: 对象无效
quiz.invalid-and-over-quota.options.quota:
  source: whb4qp
  linted: 7f2kdt
  text: 超出配额
quiz.invalid-and-over-quota.options.permission:
  source: 6qby6l
  linted: xiywuf
  text: 没有权限
quiz.invalid-and-over-quota.explanations.validation:
  source: 8k7b3a
  linted: xzvljy
  text: 配额在验证准入阶段检查，而校验排在它前面；请求第一次被拒绝就结束了。
quiz.invalid-and-over-quota.explanations.quota:
  source: omzfy3
  linted: dlwzvz
  text: 配额在验证准入阶段检查，而这个无效的对象走不到那一步。
quiz.invalid-and-over-quota.explanations.permission:
  source: ilgwc9
  linted: qbikvs
  text: 管理员能通过鉴权。这个 Pod 的两个问题都属于后面的阶段。
quiz.reads-and-hooks.stem:
  source: 94idjx
  linted: cvg5zq
  text: '一个设置了 `failurePolicy: Fail` 的 Webhook 注册了 Pod 的所有操作，而它的服务进程停了。哪些操作还能用？'
quiz.reads-and-hooks.options.neither:
  source: yy3a9v
  linted: 7iytvt
  text: 读取和创建 Pod 都不行
quiz.reads-and-hooks.options.both:
  source: lktz6f
  linted: kzvcno
  text: 读取和创建 Pod 都可以
quiz.reads-and-hooks.options.only-reads:
  source: awuek1
  linted: a8r74f
  text: 可以读取 Pod，但不能创建
quiz.reads-and-hooks.explanations.neither:
  source: p8q05g
  linted: a4x0an
  text: 读请求不经过准入，所以 Webhook 拦不住它。
quiz.reads-and-hooks.explanations.both:
  source: icl4p6
  linted: hbjf8v
  text: 设置为 Fail 时，连不上 Webhook 就会拒绝写请求。Ignore 才会放行。
quiz.reads-and-hooks.explanations.only-reads:
  source: qex7um
  linted: cfm85n
  text: 读请求只需通过认证和鉴权，创建 Pod 则需要 Webhook 的响应。
quiz.hook-after-restart.stem:
  source: lpyocr
  linted: kh54is
  text: 一个连不上的 Webhook 拦住了所有新 Pod。你重启了 API 服务器，结果会怎样？
quiz.hook-after-restart.options.free:
  source: kbekwd
  linted: v9o3ot
  text: 新 Pod 又能创建了
quiz.hook-after-restart.options.still-refused:
  source: ae5i1m
  linted: pabewq
  text: 新 Pod 仍然被拒绝
quiz.hook-after-restart.options.for-a-while:
  source: d4sfge
  linted: 6v01mx
  text: Webhook 重新连上之前，新 Pod 可以创建
quiz.hook-after-restart.explanations.free:
  source: dqjyne
  linted: phixz7
  text: 配置并不只存在于 API 服务器的内存里，它会从 etcd 重新加载。
quiz.hook-after-restart.explanations.still-refused:
  source: srpfg3
  linted: s5zoqe
  text: Webhook 配置是 etcd 中的对象，所以 API 服务器一启动，它就再次生效。
quiz.hook-after-restart.explanations.for-a-while:
  source: 8z8soa
  linted: jvan5e
  text: Webhook 不会主动连上来注册自己，是已保存的对象告诉 API 服务器去调用它。
quiz.conflict.stem:
  source: 3wibx2
  linted: tyxaa9
  text: 你的 PUT 请求收到了 409 Conflict，应该怎么办？
quiz.conflict.options.again:
  source: 5o9k8b
  linted: r9zdtz
  text: 稍等片刻，重发同一个请求
quiz.conflict.options.correct:
  source: 20szij
  linted: 66qygc
  text: 改正无效的字段，重新提交对象
quiz.conflict.options.reread:
  source: 3odlwb
  linted: 1q9xtd
  text: 重新读取对象，在它上面重做修改
quiz.conflict.explanations.again:
  source: gz7yyi
  linted: a59tca
  text: 请求里带的仍是过时的版本，所以每次都会被拒绝。
quiz.conflict.explanations.correct:
  source: tv5e2r
  linted: v48ipt
  text: 对象无效会得到 422。这个对象是有效的，只是基于旧版本。
quiz.conflict.explanations.reread:
  source: ratwsj
  linted: h9rfep
  text: 你读取之后，另一个客户端写入过。在当前版本的基础上修改，两边的改动才都能保留。
quiz.unversioned.stem:
  source: qf26d2
  linted: hne9up
  text: 你读取了一个 ConfigMap，随后另一个客户端修改了其中的另一个字段。你用 PUT 提交自己改好的那一份，且不带 resourceVersion。最终保存的是什么？
quiz.unversioned.options.overwritten:
  source: vx8ic3
  linted: c81xw3
  text: 你的那一份，不含对方的修改
quiz.unversioned.options.conflict:
  source: z6hlzc
  linted: q41j7t
  text: 对方的修改，因为你会收到 409
quiz.unversioned.options.merged:
  source: ijtmdy
  linted: 7rfgk1
  text: 两边的修改，合并在同一个对象里
quiz.unversioned.explanations.overwritten:
  source: xv70h9
  linted: j4etaz
  text: PUT 会替换整个对象，不带版本就不检查冲突，所以对方的修改悄无声息地丢了。
quiz.unversioned.explanations.conflict:
  source: ma8qp2
  linted: 7ew3dp
  text: 有版本可比较，才谈得上冲突。没有版本，API 服务器就直接替换已保存的内容。
quiz.unversioned.explanations.merged:
  source: o26gha
  linted: 2m0sdf
  text: 补丁不会动对方的字段，但 PUT 会替换所有字段。
quiz.versions.stem:
  source: 71gy49
  linted: axl07i
  text: 先写入 ConfigMap A，再写入 B，然后再次写入 A。在 A 的两次写入之间，它的 resourceVersion 有什么变化？
quiz.versions.options.one:
  source: moepvr
  linted: utcoj3
  text: 恰好增加了一
quiz.versions.options.more-than-one:
  source: gwf0dj
  linted: zowgue
  text: 增加了不止一
quiz.versions.options.none:
  source: s6x1gl
  linted: uw9nrv
  text: 变成了随机字符串
quiz.versions.explanations.one:
  source: lei84h
  linted: xlpfn0
  text: 它记录的不是 A 的写入次数，而是 A 最近一次写入时整个存储的修订号。
quiz.versions.explanations.more-than-one:
  source: beid7i
  linted: 4uuv8d
  text: 写入 B 也用掉了一个修订号，所以两个版本之差并不是对象的更新次数。
quiz.versions.explanations.none:
  source: pds40v
  linted: 0jhvqs
  text: 它来自 etcd 的修订号，存储每写入一次，修订号就会增加。
quiz.watch-old.stem:
  source: b0wv41
  linted: m3mumh
  text: 客户端开始 watch 的版本，早于 API 服务器保留的历史记录。它会收到什么？
quiz.watch-old.options.replayed:
  source: 36k46q
  linted: 1pjfxb
  text: 那个版本之后的所有变更
quiz.watch-old.options.expired:
  source: w9l3v7
  linted: 3udtux
  text: 状态码为 410 的错误
quiz.watch-old.options.silent:
  source: jx04lz
  linted: pxtez9
  text: 只有从现在起的变更
quiz.watch-old.explanations.replayed:
  source: 0n8n3r
  linted: hh28zw
  text: 历史记录是有限的。API 服务器和 etcd 都会在几分钟后丢弃旧的变更。
quiz.watch-old.explanations.expired:
  source: ynuaiq
  linted: dw8t0j
  text: API 服务器补不上这个缺口，就会如实报告。客户端随后重新 list 并对比。
quiz.watch-old.explanations.silent:
  source: at7nsx
  linted: 0ipwtz
  text: 如果悄悄跳过一些变更，客户端本地的数据就错了，所以 API 服务器会返回错误。
quiz.alone.stem:
  source: 34knbn
  linted: 57mqsq
  text: 所有控制器都已停止，这时你创建了一个 Deployment 和一个 Service。API 服务器会做什么？
quiz.alone.options.runs-it:
  source: f03t72
  linted: tveuyr
  text: 保存它们，并创建 Pod
quiz.alone.options.finds-endpoints:
  source: bpx0ai
  linted: c9s7ee
  text: 保存它们，并维护端点
quiz.alone.options.only-stores:
  source: g13n10
  linted: kfyr6v
  text: 保存它们，此外什么也不做
quiz.alone.explanations.runs-it:
  source: fchtym
  linted: w2zgfs
  text: 创建 ReplicaSet 和 Pod 是控制器的工作，而控制器已经停止了。
quiz.alone.explanations.finds-endpoints:
  source: 0hsda3
  linted: kn4erk
  text: 端点由 EndpointSlice 控制器维护，API 服务器只负责保存。
quiz.alone.explanations.only-stores:
  source: o9c8nm
  linted: vhsesm
  text: API 服务器负责检查对象、保存对象和通知监听方，采取行动则是控制器的事。
quiz.apply-twice.stem:
  source: sm1msm
  linted: v0cbyf
  text: 同一份 Deployment 清单提交两次，第二次会有什么效果？
quiz.apply-twice.options.nothing:
  source: ggyqus
  linted: iwtil9
  text: 什么也不改变
quiz.apply-twice.options.changes:
  source: tq1yao
  linted: sv7f5x
  text: 重启 Pod
quiz.apply-twice.options.refused:
  source: bd0ysy
  linted: ikaxor
  text: 因冲突而失败
quiz.apply-twice.explanations.nothing:
  source: yqy2pv
  linted: lmaofk
  text: 清单描述的状态已经保存过了，所以 kubectl 会报告 unchanged。
quiz.apply-twice.explanations.changes:
  source: fu5k9m
  linted: t6t4bc
  text: 模板变了才会替换 Pod，而这个模板与已保存的完全相同。
quiz.apply-twice.explanations.refused:
  source: zbnpxx
  linted: 5lnurm
  text: 对象已存在时，`kubectl create` 会失败，而 `kubectl apply` 会按需创建或更新。
quiz.kubelet-hears.stem:
  source: trd9e5
  linted: qeol3j
  text: kubelet 如何得知自己的节点上有了新 Pod？
quiz.kubelet-hears.options.called:
  source: i2bjmy
  linted: 79rt4e
  text: API 服务器主动连接 kubelet
quiz.kubelet-hears.options.watches:
  source: 509gtb
  linted: jixh4e
  text: 它保持着的 watch 会送来这个 Pod
quiz.kubelet-hears.options.polls:
  source: 3vbw6d
  linted: e62zff
  text: 它每隔几秒 list 一次自己的 Pod
quiz.kubelet-hears.explanations.called:
  source: 491t1p
  linted: 0jdgr5
  text: API 服务器会为了日志和 exec 连接 kubelet，但不会为了分配 Pod 而连接。
quiz.kubelet-hears.explanations.watches:
  source: fs31ht
  linted: gdxe8e
  text: kubelet 一直保持着 watch，监听 spec.nodeName 为本节点的 Pod。
quiz.kubelet-hears.explanations.polls:
  source: pysj14
  linted: niiuia
  text: kubelet 在启动时 list 自己的 Pod，之后的每次变更都通过 watch 接收。
quiz.codes.stem:
  source: z4ou2p
  linted: ub7ghl
  text: 把每个状态码与它通常的含义配对。
quiz.codes.options.unauthorized:
  source: l249ct
  linted: 860ov5
  text: 401 Unauthorized
quiz.codes.options.forbidden:
  source: faj076
  linted: mob7ws
  text: 403 Forbidden
quiz.codes.options.invalid:
  source: 3eje0q
  linted: 2uw9aa
  text: 422 Invalid
quiz.codes.options.conflict:
  source: wx5if1
  linted: myv7yk
  text: 409 Conflict
quiz.codes.options.gone:
  source: 9bt93o
  linted: ox9vw1
  text: 410 Expired
quiz.codes.options.identity:
  source: cng3p2
  linted: 7n0q7y
  text: 凭据未获认可
quiz.codes.options.may-not:
  source: 0m3yts
  linted: 50cf9f
  text: 缺少权限或超出配额
quiz.codes.options.object:
  source: 4bh9d0
  linted: 9q2y68
  text: 某个字段的值是不允许的
quiz.codes.options.version:
  source: dy9zmj
  linted: hi5o4k
  text: 你读取之后，对象变了
quiz.codes.options.too-late:
  source: u1ujmj
  linted: 3cl94i
  text: watch 的版本太旧
quiz.codes.explanations.right:
  source: i4jd3j
  linted: gske0s
  text: 状态码能缩小原因的范围。准入规则可能使用多种状态码，所以还要看消息。
quiz.codes.explanations.wrong:
  source: flicwo
  linted: yztyd0
  text: 401 涉及凭据，403 涉及权限或配额，422 涉及对象的字段，409 涉及对象的版本，410 涉及 watch 的历史记录。
quiz.defaults.stem:
  source: s9uwnx
  linted: c43mjb
  text: 你创建了一个没写 `restartPolicy` 的 Pod。API 服务器会保存什么？
quiz.defaults.options.as-sent:
  source: fd940i
  linted: cy2o22
  text: 与你提交的一模一样的 Pod
quiz.defaults.options.filled-in:
  source: 0ux8ek
  linted: 9swaa2
  text: '带有 restartPolicy: Always 的 Pod'
quiz.defaults.options.refused:
  source: ao4fn2
  linted: 5h512p
  text: 什么也不保存，因为缺少字段
quiz.defaults.explanations.as-sent:
  source: gmnloy
  linted: 4yku1g
  text: 对象保存之前会先填上默认值，这样每个读取方看到的值都相同。
quiz.defaults.explanations.filled-in:
  source: 1d9rxy
  linted: czqlep
  text: API 服务器会填上默认值，所以你读回来的字段比提交的多。
quiz.defaults.explanations.refused:
  source: 2evpka
  linted: 13aki6
  text: 这个字段是可选的。它有默认值，API 服务器会自动填上。
quiz.missing-field.stem:
  source: 81cim5
  linted: kbz069
  text: '某个准入策略设置了 `failurePolicy: Fail`，要求 `object.metadata.labels.team != ''red''`，绑定的动作是 `Deny`。你创建了一个匹配该策略、但没有任何标签的对象，结果会怎样？'
quiz.missing-field.options.rejected:
  source: xsim8r
  linted: qpqj5i
  text: 报错，对象被拒绝
quiz.missing-field.options.accepted:
  source: 6zk50k
  linted: lrf9mv
  text: 放行，因为它不是 red
quiz.missing-field.options.warned:
  source: v3e7u5
  linted: lw5kxi
  text: 保存对象，同时给出警告
quiz.missing-field.explanations.rejected:
  source: qq2l4k
  linted: 7ql7nd
  text: 在 CEL 中，读取不存在的字段会出错，而 `Fail` 会因此拒绝请求。应先用 `has(…)` 判断字段是否存在。
quiz.missing-field.explanations.accepted:
  source: soirdd
  linted: wul6me
  text: 根本走不到比较这一步，因为读取不存在的字段时，表达式就已经出错结束了。
quiz.missing-field.explanations.warned:
  source: puoib6
  linted: v3cjpl
  text: 动作为 `Warn` 的绑定才会给出警告。设置了 `Deny` 和 `Fail`，出错就会拒绝请求。
quiz.policy-and-deployment.stem:
  source: jumh18
  linted: 24mrs6
  text: 一条已绑定的准入策略匹配 `pods`，拒绝以 `:latest` 结尾的镜像。你提交的 Deployment 恰好用了这种镜像。拒绝信息会出现在哪里？
quiz.policy-and-deployment.options.kubectl:
  source: f691bf
  linted: lul5cn
  text: '`kubectl apply` 的输出里'
quiz.policy-and-deployment.options.events:
  source: kqck8s
  linted: 8xbcka
  text: ReplicaSet 的事件里
quiz.policy-and-deployment.options.pods:
  source: m9e3ht
  linted: j8lyco
  text: Pending Pod 的状态里
quiz.policy-and-deployment.explanations.kubectl:
  source: z5m9vs
  linted: x2f9ph
  text: 你请求创建的是 Deployment，策略不匹配它，所以请求会成功。
quiz.policy-and-deployment.explanations.events:
  source: s2qfyq
  linted: v65a18
  text: 创建 Pod 的请求由 ReplicaSet 控制器发出，所以是它收到拒绝，并记成事件。
quiz.policy-and-deployment.explanations.pods:
  source: 9efcq1
  linted: qg92te
  text: 被拒绝的 Pod 根本不会保存，也就没有 Pending 的 Pod。
quiz.two-policies.stem:
  source: akoxqd
  linted: h9qtz0
  text: 一条验证策略要求 Pod 带有 `team` 标签。后来又装了一条变更策略，给新 Pod 加上这个标签。两条策略都已绑定。这时创建一个没有标签的 Pod，会怎样？
quiz.two-policies.options.rejected:
  source: bhh75e
  linted: tcvf3h
  text: 因缺少标签被拒绝
quiz.two-policies.options.labeled:
  source: q0qbub
  linted: 51b0se
  text: 带着标签保存下来
quiz.two-policies.options.later:
  source: m5b3qx
  linted: gsj6nn
  text: 先保存，再补上标签
quiz.two-policies.explanations.rejected:
  source: a8bvoj
  linted: gm1yiu
  text: 安装顺序无关紧要。验证准入看到的是完成所有变更之后的 Pod。
quiz.two-policies.explanations.labeled:
  source: hccczw
  linted: bdr29e
  text: 变更在先，所以轮到验证策略时，Pod 已经有标签了。
quiz.two-policies.explanations.later:
  source: mrnboc
  linted: 7e8uwa
  text: 那是控制器的做法。准入控制在保存之前就修改对象。
quiz.patch-takes-over.stem:
  source: 706mdk
  linted: j0xlny
  text: 流水线以 server-side apply 方式提交了一个 ConfigMap，你用补丁改了其中的键 `color`。随后流水线再次提交文件，`color` 仍是原值，另外新增了键 `size`。这次提交会改动什么？
quiz.patch-takes-over.options.both:
  source: b5t2he
  linted: gvv8up
  text: 两个键都改
quiz.patch-takes-over.options.size:
  source: skb5al
  linted: qphymy
  text: 只写入新键
quiz.patch-takes-over.options.neither:
  source: 9webh7
  linted: ndgkd8
  text: 两个键都不改
quiz.patch-takes-over.explanations.both:
  source: o19pg3
  linted: wh6l7z
  text: 那得加上 `--force-conflicts`，因为打过补丁后，`color` 就归你管理了。
quiz.patch-takes-over.explanations.size:
  source: hzrlhp
  linted: unu46f
  text: 一次提交就是一次写入，API 服务器不会单独保存没有冲突的部分。
quiz.patch-takes-over.explanations.neither:
  source: nl9c84
  linted: xfdy0d
  text: 你的补丁接管了 `color`，而只要有一处冲突，整次提交就会被拒绝。
misconceptions.authorization-authenticates.belief:
  source: jdf3ro
  linted: q6wteq
  text: 鉴权负责确定客户端是谁。
misconceptions.authorization-authenticates.truth:
  source: 322pam
  linted: zy1739
  text: 识别客户端身份的是认证，鉴权随后判断这个用户是否有权发起请求。
misconceptions.forbidden-is-always-rbac.belief:
  source: sez5wg
  linted: 9xu8u9
  text: 403 表示缺少权限。
misconceptions.forbidden-is-always-rbac.truth:
  source: ku2a72
  linted: ymmfzo
  text: 配额等准入规则也会返回 403。到底是哪一种，要看消息。
misconceptions.validating-comes-first.belief:
  source: m79foz
  linted: n4bgdi
  text: 对象先经过校验，再被修改。
misconceptions.validating-comes-first.truth:
  source: 1pd2vy
  linted: 1s827b
  text: 先是填充默认值和变更准入，然后是校验，最后是验证准入。
misconceptions.admission-for-reads.belief:
  source: m3nrko
  linted: 6fw6i4
  text: 每个请求都要经过准入。
misconceptions.admission-for-reads.truth:
  source: 876nn1
  linted: 1ki0yp
  text: 准入针对的是写请求和 exec 之类的连接。读请求只需通过认证和鉴权。
misconceptions.policy-works-by-itself.belief:
  source: 3rn2tv
  linted: uqj4v4
  text: ValidatingAdmissionPolicy 一创建就会执行。
misconceptions.policy-works-by-itself.truth:
  source: 5ywcd0
  linted: vn3o49
  text: 它还需要绑定，由绑定指明在哪里生效、违规时怎么处理。
misconceptions.restart-forgets.belief:
  source: oz3z2v
  linted: nhxj4a
  text: 重启 API 服务器就能清除拦住请求的 Webhook。
misconceptions.restart-forgets.truth:
  source: x90iz8
  linted: 7ml02y
  text: Webhook 的配置保存在 etcd 中，启动时会重新加载。
misconceptions.conflict-is-a-bad-object.belief:
  source: jqsnol
  linted: 8ye7jo
  text: 409 表示我的对象无效。
misconceptions.conflict-is-a-bad-object.truth:
  source: 4fw5h8
  linted: 11ymzh
  text: 409 表示你读取之后对象变了，或者它的名称已被占用。
misconceptions.retry-unchanged.belief:
  source: zk2rry
  linted: 4n6g7q
  text: 收到 409 后，可以重发同一个请求。
misconceptions.retry-unchanged.truth:
  source: eukk5v
  linted: lm6zea
  text: 请求里的版本仍是过时的。应重新读取对象，重做修改，再提交结果。
misconceptions.version-is-required.belief:
  source: h5jp17
  linted: mywdnp
  text: 不带 resourceVersion 的 PUT 会被拒绝。
misconceptions.version-is-required.truth:
  source: fuks1n
  linted: b739sg
  text: 对于大多数内置资源类型，它会直接覆盖已保存的内容。
misconceptions.put-merges.belief:
  source: ovhcrp
  linted: 8ip741
  text: PUT 会把我的字段与已保存的字段合并。
misconceptions.put-merges.truth:
  source: 1yootp
  linted: tahxix
  text: PUT 会替换整个对象，PATCH 和 apply 才会合并。
misconceptions.version-per-object.belief:
  source: 1bdlgv
  linted: 4684r6
  text: resourceVersion 是单个对象的变更次数。
misconceptions.version-per-object.truth:
  source: 4ep3gh
  linted: g5oxdl
  text: 它来自整个存储的修订号，所以两个版本之差没有意义。
misconceptions.watch-forgets-at-once.belief:
  source: pxag4h
  linted: kma7i9
  text: watch 断开期间的变更都会丢失。
misconceptions.watch-forgets-at-once.truth:
  source: y6inkz
  linted: 02c6zc
  text: 只要这些变更还在 API 服务器的历史记录里，从最后的版本重新 watch，就会重放一遍。
misconceptions.history-is-kept.belief:
  source: v3s3na
  linted: 5pzdg8
  text: API 服务器保留着每一次变更。
misconceptions.history-is-kept.truth:
  source: cqdtol
  linted: ow2x3v
  text: 它只保留近期的变更。从更早的版本开始 watch，会收到 410 Expired。
misconceptions.gaps-are-silent.belief:
  source: 7xehes
  linted: 6soodh
  text: 重连太晚的客户端会漏掉变更而不自知。
misconceptions.gaps-are-silent.truth:
  source: g9zu12
  linted: x5pcop
  text: 410 响应会报告这个缺口，客户端因此可以重新 list 并对比。
misconceptions.starts-controllers.belief:
  source: ibq2tv
  linted: fy952r
  text: API 服务器会启动控制器，并为 Deployment 创建 Pod。
misconceptions.starts-controllers.truth:
  source: uxftdk
  linted: mh3pnz
  text: 它只保存对象并通知监听方。控制器是单独运行的。
misconceptions.manages-endpoints.belief:
  source: 741ezq
  linted: af9qfn
  text: Service 的端点由 API 服务器维护。
misconceptions.manages-endpoints.truth:
  source: hqvqn7
  linted: qc3ijt
  text: 端点由 EndpointSlice 控制器维护。
misconceptions.apply-twice-restarts.belief:
  source: xdqho6
  linted: 5uygdl
  text: 再次提交同一个文件会重启 Pod。
misconceptions.apply-twice-restarts.truth:
  source: 7km7t4
  linted: mg9aoy
  text: 期望状态没有变，所以什么也不会发生。
misconceptions.stores-what-it-gets.belief:
  source: c7n2zo
  linted: dz6yaz
  text: API 服务器会原样保存提交的对象。
misconceptions.stores-what-it-gets.truth:
  source: 5wjt4p
  linted: jbw64o
  text: 它会填上默认值，变更准入也可能修改对象。
