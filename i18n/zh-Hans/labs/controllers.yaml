loop-that-stops/task:
  source: x0y1rt
  linted: hawj50
  text: |-
    # 把脚本改成控制器

    `controller.ts` 要让带有 `app=herd` 标签的 Pod 始终保持在 ConfigMap `herd` 指定的数量，范围是 0 到 8。运行 `node controller.ts`，它会创建三个 Pod。

    先读代码，**预测**之后删掉其中一个 Pod 会发生什么。

    然后把它改成控制器。无论是有 Pod 被删除、多出了 Pod，还是 ConfigMap 中的数字变了，它都应在 **20 秒**内纠正过来。

    想试一试，可以运行 `timeout 60 node controller.ts &`，再删掉一个 Pod。
loop-that-stops/steps.after-return:
  source: 63nx5n
  linted: n60p6g
  text: 阅读 `controller.ts`，它应当按 ConfigMap `herd` 的要求维持 Pod 数量。
loop-that-stops/steps.replaces, grows, shrinks:
  source: 82sm7t
  linted: x1sda1
  text: Pod 会被删除，也会凭空多出来，ConfigMap `herd` 中的数量还会变。修改 `controller.ts`，每次都要在 20 秒内恢复正确的 Pod 数量，再点击“**提交配置**”。
loop-that-stops/predictions.after-return.ask:
  source: pe0a0h
  linted: v5ycem
  text: 原来的脚本已经创建了三个 Pod，数量与期望一致。这时删掉一个 Pod，脚本会怎么做？
loop-that-stops/predictions.after-return.options.repairs:
  source: yfbwpn
  linted: slwoq8
  text: 立即补建 Pod
loop-that-stops/predictions.after-return.options.nothing:
  source: an78cc
  linted: u3z1q4
  text: 什么也不做
loop-that-stops/predictions.after-return.options.late:
  source: 9koi08
  linted: g8g7da
  text: 下次定期检查时补建 Pod
loop-that-stops/checks.after-return.title:
  source: k25bfu
  linted: kzvr7b
  text: 预测了原脚本的行为
loop-that-stops/checks.after-return.proves:
  source: bdadkc
  linted: jruycj
  text: 数量一致后脚本就退出了，所以发现不了之后的漂移。
loop-that-stops/checks.replaces.title:
  source: 0ni1um
  linted: wn2iii
  text: Pod 删除后能补建
loop-that-stops/checks.replaces.proves:
  source: rin12o
  linted: wleuvp
  text: 第一次达到期望状态后，控制器仍在继续调谐。
loop-that-stops/checks.grows.title:
  source: ket0sw
  linted: gwa6zo
  text: 调高的副本数能生效
loop-that-stops/checks.grows.proves:
  source: r43nrn
  linted: gab70f
  text: 每一轮都会重新读取期望状态。
loop-that-stops/checks.shrinks.title:
  source: bvukqk
  linted: vcygcw
  text: 多余的 Pod 能删掉
loop-that-stops/checks.shrinks.proves:
  source: wprb3r
  linted: v0d1kp
  text: 只要比较状态，Pod 少了能处理，多了也能处理。
loop-that-stops/checks.no-busy-loop.title:
  source: ayrxpt
  linted: hrr3lw
  text: 控制器在两轮之间等待，不向 API 服务器滥发请求
loop-that-stops/checks.no-busy-loop.proves:
  source: lqvtik
  linted: 6faw8u
  text: 只要状态不变，在 watch 上等待就几乎没有开销。
loop-that-stops/messages.after-return/repairs.expected:
  source: vmimug
  linted: ebll5k
  text: 什么也不做
loop-that-stops/messages.after-return/repairs.observed:
  source: letp05
  linted: 7ca7du
  text: 你预测它会立即修复
loop-that-stops/messages.after-return/repairs.next:
  source: gjoa7k
  linted: rcs9pj
  text: 数量一致时，`reconcile` 返回，脚本随之退出。运行一下，你会看到命令提示符重新出现。
loop-that-stops/messages.after-return/late.expected:
  source: vmimug
  linted: ebll5k
  text: 什么也不做
loop-that-stops/messages.after-return/late.observed:
  source: s8hh27
  linted: ew2lhv
  text: 你预测它会定期检查
loop-that-stops/messages.after-return/late.next:
  source: 4d1qlz
  linted: kacd8q
  text: 脚本只调用一次 `reconcile` 就退出，不会再有后续检查。运行一下，你会看到命令提示符重新出现。
loop-that-stops/messages.replaces.expected:
  source: rqc4lw
  linted: vo5v2f
  text: '{desired} 个 Pod'
loop-that-stops/messages.replaces.observed:
  source: arsmo9
  linted: e22vgc
  text: 删掉一个 Pod 后过了 20 秒，有 {actual} 个 Pod
loop-that-stops/messages.replaces.happened:
  source: pua5h9
  linted: 79vo9f
  text: 删除之后，Pod 数量是 {actual}，而不是 {desired}。
loop-that-stops/messages.replaces.next:
  source: deflp2
  linted: 0wyq06
  text: 两轮之间，脚本靠什么唤醒？它统计的又是哪些 Pod？
loop-that-stops/messages.grows.expected:
  source: rqc4lw
  linted: vo5v2f
  text: '{desired} 个 Pod'
loop-that-stops/messages.grows.observed:
  source: muj17o
  linted: bf7qtt
  text: 修改 ConfigMap 后过了 20 秒，有 {actual} 个 Pod
loop-that-stops/messages.grows.happened:
  source: 2mb961
  linted: bniz6b
  text: ConfigMap 变化 20 秒后，Pod 数量是 {actual}，而不是 {desired}。
loop-that-stops/messages.grows.next:
  source: vfubq7
  linted: wmh965
  text: 你的脚本什么时候会再次读取 ConfigMap？读到数字之后又做了什么？
loop-that-stops/messages.shrinks.expected:
  source: rqc4lw
  linted: vo5v2f
  text: '{desired} 个 Pod'
loop-that-stops/messages.shrinks.observed:
  source: afrhjk
  linted: n3ijwc
  text: 多出一个 Pod 后过了 20 秒，有 {actual} 个 Pod
loop-that-stops/messages.shrinks.happened:
  source: u5g241
  linted: oqf6lm
  text: 多余的 Pod 出现 20 秒后，数量是 {actual}，而不是 {desired}。
loop-that-stops/messages.shrinks.next:
  source: q1ldon
  linted: 2wvqrb
  text: '`reconcile` 的哪个分支负责这种情况？它执行了吗？'
loop-that-stops/messages.replaces/ended.expected:
  source: ij6h52
  linted: xf8490
  text: 脚本持续运行
loop-that-stops/messages.replaces/ended.observed:
  source: q8gafz
  linted: jhjcmz
  text: 脚本退出了
loop-that-stops/messages.replaces/ended.happened:
  source: rxwii2
  linted: zjv4pa
  text: 脚本已经退出，所以 Pod 的数量没有得到纠正。
loop-that-stops/messages.replaces/ended.next:
  source: g66i10
  linted: eohr5y
  text: 运行 `node controller.ts`。命令提示符又出现了，那之后的变更还能靠什么发现？
loop-that-stops/messages.no-busy-loop.expected:
  source: g8n8ds
  linted: nkvsjj
  text: 整个集群最多产生 {most} 条消息
loop-that-stops/messages.no-busy-loop.happened:
  source: 96wjlu
  linted: objek6
  text: 集群处理了 {messages} 条消息，而上限是 {most} 条。
loop-that-stops/messages.no-busy-loop.next:
  source: 4ap4us
  linted: h7lu0e
  text: 假设某一轮没有任何变化，顺着你的循环走一遍。它会在哪里等待？
loop-that-stops/messages.too-slow.expected:
  source: brnukj
  linted: lmz591
  text: 每次变更都在 20 秒内得到纠正
loop-that-stops/messages.too-slow.observed:
  source: lwx7nz
  linted: 00k3qc
  text: 某次变更之后，Pod 数没有及时达到 {desired} 个
loop-that-stops/messages.too-slow.happened:
  source: 5dkk4u
  linted: lykcy3
  text: 某次变化后，Pod 数量没能在 20 秒内达到 {desired}。
loop-that-stops/messages.too-slow.next:
  source: 5yr78x
  linted: rtnh0c
  text: 不论多了还是少了，每一轮都消除全部差异，两轮之间的等待要少于 20 秒。
loop-that-stops/story.begins:
  source: e3i0cc
  linted: tksvkz
  text: node controller.ts
loop-that-stops/story.deleted:
  source: g73wsd
  linted: 6iy9ap
  text: 其中一个 Pod 被删除。
loop-that-stops/story.wished:
  source: 2pt4te
  linted: bfm1kz
  text: ConfigMap 现在要求 {wish} 个 Pod。
loop-that-stops/story.stray:
  source: pwg7ao
  linted: b46pvg
  text: 额外创建了一个带有 app=herd 标签的 Pod。
loop-that-stops/story.CommandEnded:
  source: gvzj9k
  linted: nxt2qu
  text: '{line} 退出。'
loop-that-stops/hints.0:
  source: 13nray
  linted: sptzhz
  text: '`reconcile` 函数本身没有问题，看看它一共调用了几次。'
loop-that-stops/hints.1:
  source: 3b0bl3
  linted: xfkwkx
  text: 在无限循环中调用 `reconcile`。`api.watch(pods)` 建立监听，`api.next(watch, millis)` 则等到下一个事件或超时。
loop-that-stops/hints.2:
  source: hg9k7x
  linted: lfh35w
  text: 把最后一行换成 `const changes = api.watch(pods); while (true) { reconcile(); api.next(changes, 10000); }`。
loop-that-stops/simplified.0:
  source: ocxu36
  linted: 9zy6vi
  text: 这个控制器每一轮都会列出 Pod。真实的控制器从 Informer 的缓存中读取，并使用工作队列。
quarantine-a-pod/task:
  source: 1p471w
  linted: a5dfe9
  text: |-
    # 隔离一个 Pod

    ReplicaSet `shop` 中有一个 Pod 行为异常，还写出了 `/tmp/dump` 文件。用 `kubectl exec` 找到它，让它继续运行以便调试，但不能再有属主，也不能再收到 Service `shop` 的流量。

    另外两个 Pod 应当和补建的 Pod 一起继续提供服务。用 `kubectl get pods -o wide` 和 `kubectl get endpointslices` 验证。
quarantine-a-pod/steps.released, no-traffic:
  source: kf5vk4
  linted: 3y2law
  text: |-
    `shop` 有一个 Pod 行为异常，开发人员想保留现场排查。用 `kubectl exec` 找到写下 `/tmp/dump` 的那个，把它从 ReplicaSet 和 Service 中都摘出来。

    `kubectl get pods --show-labels`
quarantine-a-pod/checks.released.title:
  source: 7xnupz
  linted: t97zas
  text: 只释放了有故障的 Pod
quarantine-a-pod/checks.released.proves:
  source: xx4yri
  linted: 6dcd5i
  text: Pod 不再与选择器匹配后，ReplicaSet 会释放它，让它继续运行。
quarantine-a-pod/checks.no-traffic.title:
  source: lvv1t5
  linted: 6ywfwi
  text: Service 不再向它发送流量
quarantine-a-pod/checks.no-traffic.proves:
  source: 6cruhk
  linted: 4sz909
  text: Service 按标签选择 Pod，不管 Pod 的属主是谁。
quarantine-a-pod/checks.serving.title:
  source: 6fhm9i
  linted: uccorc
  text: ReplicaSet 有三个就绪的 Pod
quarantine-a-pod/messages.released.expected:
  source: cwf4uq
  linted: hwvq1t
  text: 存有 `/tmp/dump` 的 Pod 没有属主
quarantine-a-pod/messages.released.observed:
  source: 3r8njc
  linted: 2awn04
  text: 这个 Pod 仍有属主
quarantine-a-pod/messages.released.happened:
  source: 2z3ouk
  linted: frh6i1
  text: 带有 `/tmp/dump` 的 Pod 仍然匹配其属主的选择器。
quarantine-a-pod/messages.released.next:
  source: 2zflv4
  linted: 5tff1u
  text: 对比那个 Pod 的标签和 ReplicaSet 的选择器。两者还匹配吗？
quarantine-a-pod/messages.released/lost.expected:
  source: 0xccrq
  linted: exqhub
  text: 存有 `/tmp/dump` 的 Pod 仍在运行
quarantine-a-pod/messages.released/lost.observed:
  source: lonar8
  linted: 10d1tl
  text: 所有 Pod 里都没有这个文件
quarantine-a-pod/messages.released/lost.happened:
  source: shfpet
  linted: jp5iw2
  text: 运行中的 Pod 里都找不到 `/tmp/dump` 了。
quarantine-a-pod/messages.released/lost.next:
  source: 4y1c8i
  linted: 3e4k8m
  text: 撤销那条命令或重新开始，让容器保持运行。
quarantine-a-pod/messages.released/healthy.expected:
  source: ifau4l
  linted: f5bt1n
  text: 健康的 Pod 留在 ReplicaSet 中
quarantine-a-pod/messages.released/healthy.observed:
  source: jdajzm
  linted: wbgn8y
  text: '`{pod}` 里没有转储文件，却也没了属主'
quarantine-a-pod/messages.released/healthy.happened:
  source: 1ms7cl
  linted: gfx4wc
  text: '`{pod}` 脱离了 ReplicaSet，可它是健康的。'
quarantine-a-pod/messages.released/healthy.next:
  source: a3n5wx
  linted: jiqol2
  text: 撤销那条命令或重新开始，用 `kubectl exec POD -- ls /tmp` 找出故障 Pod。
quarantine-a-pod/messages.no-traffic.expected:
  source: uq1lui
  linted: swrocx
  text: 端点中不包含存有 `/tmp/dump` 的 Pod
quarantine-a-pod/messages.no-traffic.observed:
  source: ojb4h7
  linted: p2j22s
  text: Service 的端点中仍有这个 Pod
quarantine-a-pod/messages.no-traffic.happened:
  source: s3zqmv
  linted: uagzwr
  text: Service 的端点中仍有故障 Pod。
quarantine-a-pod/messages.no-traffic.next:
  source: 57n5qu
  linted: k4uppe
  text: Service 有自己的选择器，把它和 Pod 的标签对比一下。
quarantine-a-pod/messages.serving.expected:
  source: nyrc4y
  linted: znr82l
  text: ReplicaSet 中有 3 个就绪的 Pod
quarantine-a-pod/messages.serving.happened:
  source: lqaltc
  linted: zszxc0
  text: ReplicaSet 的就绪 Pod 不再是三个。
quarantine-a-pod/messages.serving.next:
  source: xoei1i
  linted: elkhqn
  text: 对照任务，检查 `kubectl get replicasets` 的 DESIRED 和 READY 列。
quarantine-a-pod/facts.dump:
  source: lvbun3
  linted: gjps57
  text: 有 `/tmp/dump` 的那个 Pod 就是出故障的 Pod。
quarantine-a-pod/hints.0:
  source: l65dhk
  linted: w9pel1
  text: 对每个 Pod 执行 `kubectl exec POD -- ls /tmp`。然后把 `kubectl get pods --show-labels` 的输出与 `shop.yaml` 中的两个选择器对比。
quarantine-a-pod/hints.1:
  source: y3ofxi
  linted: wjyxjv
  text: Pod 不再与 ReplicaSet 的选择器匹配，就会被释放。Service 看的是自己的选择器，所以这个 Pod 必须与两者都不匹配。
quarantine-a-pod/hints.2:
  source: 8bskmi
  linted: 245akv
  text: 两个选择器都要求 `app=shop`。用 `kubectl label pod POD KEY-` 可以删除标签。
who-owns-this-field/task:
  source: lkfr47
  linted: fjklm9
  text: |-
    # 与其他工具共用一个 Deployment

    先后有四个字段管理器写过 Deployment `web`：

    1. `team` 以 Server-Side Apply 的方式，用 `first.yaml` 创建了它。
    2. `autoscaler` 把它从 1 个副本扩容到 2 个。
    3. `release-bot` 把镜像改成了 2.0 版。
    4. `portal` 添加了注解 `owner`。

    你就是 `team`。修改 `web.yaml`，给 Pod 加上标签 `tier: front`。下面这条命令不仅现在要能成功，在自动伸缩器下一次调整之后也要能成功：

    `kubectl apply --server-side --field-manager=team -f web.yaml`

    附加题会问：在你修改之前，各个字段归谁所有，以及原来的文件会产生几个冲突。
who-owns-this-field/steps.applies-twice, labelled:
  source: 4cwlgb
  linted: syuthe
  text: |-
    自从自动扩缩容器和发布机器人开始修改 `web`，流水线里的这条命令就一直失败。彻底修好 `web.yaml`，给 Pod 加上标签 `tier: front`，再点击“**提交配置**”。

    `kubectl apply --server-side --field-manager=team -f web.yaml`
who-owns-this-field/steps.owners, next-apply:
  source: nkdinp
  linted: cdr17k
  text: 在你修改之前，`team` 创建了 `web`，`autoscaler` 调整了副本数，`release-bot` 更换了镜像，`portal` 添加了注解。
who-owns-this-field/predictions.owners.ask:
  source: j8tcu9
  linted: csxe4q
  text: 各个字段分别归哪个管理器所有？
who-owns-this-field/predictions.owners.options.owner:
  source: hpgfpm
  linted: 8imiw7
  text: 所有者
who-owns-this-field/predictions.owners.options.image:
  source: o9chi3
  linted: hwvxsn
  text: 容器的镜像
who-owns-this-field/predictions.owners.options.owner-note:
  source: z1lj1w
  linted: 4i9x7o
  text: 注解“owner”
who-owns-this-field/predictions.owners.options.team:
  source: h70m83
  linted: k07hd8
  text: team
who-owns-this-field/predictions.owners.options.autoscaler:
  source: iigwdo
  linted: b646z3
  text: autoscaler
who-owns-this-field/predictions.owners.options.release-bot:
  source: e21rq4
  linted: 7pc46c
  text: release-bot
who-owns-this-field/predictions.owners.options.portal:
  source: lqio47
  linted: bb7ruy
  text: portal
who-owns-this-field/predictions.next-apply.ask:
  source: 82d33d
  linted: kahb1r
  text: team 以 Server-Side Apply 的方式再次提交原来的文件，不强制覆盖。会报告几个冲突？
who-owns-this-field/checks.owners.title:
  source: 14h08j
  linted: wibvk3
  text: 找出了各字段的所有者
who-owns-this-field/checks.owners.proves:
  source: o6x7bn
  linted: sls68m
  text: 字段归最后修改它的管理器所有，状态则归控制器所有。
who-owns-this-field/checks.next-apply.title:
  source: wsnyqq
  linted: z9unj9
  text: 预测了冲突的数量
who-owns-this-field/checks.next-apply.proves:
  source: pj9dv7
  linted: uh1nfm
  text: 凡是要从其他管理器手中拿走的字段，Server-Side Apply 都会逐一报告。
who-owns-this-field/checks.labelled.title:
  source: ci5ey0
  linted: 0n0aux
  text: 'Pod 带有标签 tier: front'
who-owns-this-field/checks.labelled.proves:
  source: admx3z
  linted: ptuym4
  text: 文件中的字段已经生效。
who-owns-this-field/checks.applies-twice.title:
  source: z8wcqy
  linted: btsvfk
  text: 两次 apply 都成功
who-owns-this-field/checks.applies-twice.proves:
  source: b4bpul
  linted: 3we9yh
  text: 文件里不写其他管理器的字段，就不会与它们冲突。
who-owns-this-field/checks.scale-kept.title:
  source: cs44hd
  linted: b9lcms
  text: 自动伸缩器设置的副本数保持不变
who-owns-this-field/checks.scale-kept.proves:
  source: 26r5bm
  linted: h1e4ft
  text: 你省略的字段只要还归其他管理器所有，值就会保留。
who-owns-this-field/checks.image-kept.title:
  source: 8wjiyy
  linted: kubfmd
  text: release-bot 设置的镜像保持不变
who-owns-this-field/checks.image-kept.proves:
  source: 2e50xr
  linted: 13kh6x
  text: 你提交文件时，没有撤销其他工具的修改。
who-owns-this-field/messages.labelled/pods.expected:
  source: 2jkfbe
  linted: iqdbc5
  text: '每个 Pod 都带有标签 tier: front'
who-owns-this-field/messages.labelled/pods.observed:
  source: y0e6ab
  linted: sfjyok
  text: 模板里有这个标签，但有些 Pod 没有
who-owns-this-field/messages.labelled/pods.happened:
  source: si9lhv
  linted: 2ybqd2
  text: 模板有了这个标签，但有些 Pod 还没有。
who-owns-this-field/messages.labelled/pods.next:
  source: 30ifmp
  linted: hthtxo
  text: 滚动更新没有完成。凡是会暂停或拖延更新，或者让新 Pod 无法就绪的设置，都要去掉。
who-owns-this-field/messages.owners.expected:
  source: ecb23a
  linted: zfug56
  text: '{total} 项全部正确'
who-owns-this-field/messages.owners.observed:
  source: z8ocdc
  linted: jh7ztk
  text: 答对 {right} 项；“{row}”一项你选的是：{answered}
who-owns-this-field/messages.owners.next:
  source: b2mki3
  linted: hl6mp6
  text: 找出最后修改这个字段的管理器。`--show-managed-fields` 会按管理器列出字段。
who-owns-this-field/messages.owners/controller-wishes.expected:
  source: ecb23a
  linted: zfug56
  text: '{total} 项全部正确'
who-owns-this-field/messages.owners/controller-wishes.observed:
  source: z8ocdc
  linted: jh7ztk
  text: 答对 {right} 项；“{row}”一项你选的是：{answered}
who-owns-this-field/messages.owners/controller-wishes.next:
  source: ipa3mx
  linted: xravij
  text: Deployment 控制器只读取 spec.replicas，并不设置它。找出最后修改它的管理器。
who-owns-this-field/messages.owners/first-writer.expected:
  source: ecb23a
  linted: zfug56
  text: '{total} 项全部正确'
who-owns-this-field/messages.owners/first-writer.observed:
  source: z8ocdc
  linted: jh7ztk
  text: 答对 {right} 项；“{row}”一项你选的是：{answered}
who-owns-this-field/messages.owners/first-writer.next:
  source: fi7xm9
  linted: zsroap
  text: 这个字段最初由 team 设置，但后来有管理器改了它的值，所有权也随之转移。
who-owns-this-field/messages.owners/user-reports.expected:
  source: ecb23a
  linted: zfug56
  text: '{total} 项全部正确'
who-owns-this-field/messages.owners/user-reports.observed:
  source: z8ocdc
  linted: jh7ztk
  text: 答对 {right} 项；“{row}”一项你选的是：{answered}
who-owns-this-field/messages.owners/user-reports.next:
  source: dyori7
  linted: 8gsuph
  text: 状态由 Deployment 控制器汇报，而它运行在 kube-controller-manager 中。
who-owns-this-field/messages.next-apply.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
who-owns-this-field/messages.next-apply.next:
  source: 41cuce
  linted: 45hwcz
  text: 数一数文件里有几个字段后来被其他管理器改成了别的值。
who-owns-this-field/messages.next-apply/overwrites.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
who-owns-this-field/messages.next-apply/overwrites.next:
  source: 2ln1cd
  linted: kgzi7m
  text: Server-Side Apply 不会覆盖其他管理器的值。数一数文件里有几个字段被它们改过。
who-owns-this-field/messages.labelled.expected:
  source: kltcam
  linted: tqzf9g
  text: 'Pod 模板的标签中有 tier: front'
who-owns-this-field/messages.labelled.happened:
  source: a3qn0y
  linted: hnoolo
  text: '集群中的 Pod 模板没有标签 `tier: front`。'
who-owns-this-field/messages.labelled.next:
  source: ug28u2
  linted: mjgp98
  text: 把标签加在 spec.template.metadata.labels 下。如果已经加了，就先让 apply 成功，因为请求一旦被拒绝，什么都不会保存。
who-owns-this-field/messages.applies-twice.expected:
  source: 3dus98
  linted: 0xinxf
  text: 两次 apply 都成功
who-owns-this-field/messages.applies-twice.observed:
  source: 2h9xdi
  linted: 1i0vvg
  text: 第一次 apply 被拒绝
who-owns-this-field/messages.applies-twice.happened:
  source: grcz4u
  linted: qfkouv
  text: API 服务器拒绝了流水线的 apply。
who-owns-this-field/messages.applies-twice.next:
  source: xfiniw
  linted: wiv60k
  text: 执行任务中的命令，看看哪些字段有冲突。这些字段该由你来决定吗？
who-owns-this-field/messages.applies-twice/second.expected:
  source: 3dus98
  linted: 0xinxf
  text: 两次 apply 都成功
who-owns-this-field/messages.applies-twice/second.observed:
  source: d7b2f4
  linted: us9ln5
  text: 自动伸缩器调整副本数后，第二次 apply 被拒绝
who-owns-this-field/messages.applies-twice/second.happened:
  source: zq84e5
  linted: mg2b7o
  text: 第一次 apply 成功了，但自动扩缩容器再次调整后，apply 又被拒绝了。
who-owns-this-field/messages.applies-twice/second.next:
  source: 1413o9
  linted: 9jzdsz
  text: 照抄当前的副本数，只在它不变时管用。你的文件有必要指定副本数吗？
who-owns-this-field/messages.scale-kept.expected:
  source: yep1gg
  linted: 3r986t
  text: 保持自动伸缩器设置的 {wanted} 个副本
who-owns-this-field/messages.scale-kept.happened:
  source: 040t4a
  linted: bes8hy
  text: 自动扩缩容器设置了 {wanted} 个副本，`web` 最后却是 {replicas} 个。
who-owns-this-field/messages.scale-kept.next:
  source: 6f8oys
  linted: wn11er
  text: 提交文件后，执行 `kubectl get deployment web -o yaml --show-managed-fields`。`replicas` 现在归谁所有？
who-owns-this-field/messages.image-kept.expected:
  source: a8mlc9
  linted: ajk15m
  text: 镜像是 release-bot 设置的 workbook.example/web-app:2.0
who-owns-this-field/messages.image-kept.happened:
  source: uc0xg7
  linted: 84fu10
  text: '`web` 运行的已不是发布机器人设置的镜像。'
who-owns-this-field/messages.image-kept.next:
  source: j41lzi
  linted: zfuobm
  text: 把 `web.yaml` 中的镜像与 `kubectl get deployment web -o wide` 的输出对比一下。
who-owns-this-field/story.apply:
  source: 7sxtq8
  linted: pisxmc
  text: team 提交 web.yaml。
who-owns-this-field/story.scale:
  source: 8io7a4
  linted: 9cnbcc
  text: 自动伸缩器把副本数调到 {replicas}。
who-owns-this-field/story.apply-again:
  source: ud18g5
  linted: p7so5j
  text: team 再次提交 web.yaml。
who-owns-this-field/story.CommandEnded:
  source: 8zp9yu
  linted: 66uowj
  text: '{line}：退出码 {exitCode}'
who-owns-this-field/hints.0:
  source: pmr2xa
  linted: t43v6e
  text: 自第一次 apply 以来，`web.yaml` 中有哪些字段被其他管理器改过？
who-owns-this-field/hints.1:
  source: qgb26u
  linted: gz7ard
  text: 删掉由其他管理器控制的字段。它们的值会保留，必填字段也不例外。
who-owns-this-field/hints.2:
  source: 3b0chg
  linted: vx7hqt
  text: '两个冲突来自 `replicas` 和 `image` 这两行，把它们删掉，再在模板的标签中加上 `tier: front`。所有者依次是 autoscaler、release-bot、portal、team 和 kube-controller-manager。'
who-owns-this-field/simplified.0:
  source: x5ngjt
  linted: a1oyw7
  text: 自动伸缩器的写入是用 kubectl 模仿的。真实的 HorizontalPodAutoscaler 会根据指标计算副本数。
who-owns-this-field/phrases.no-image:
  source: vp4tav
  linted: g2njdz
  text: 没有镜像
quiz.desired.stem:
  source: flbxee
  linted: 91ws1l
  text: Deployment 的期望状态由谁定义？
quiz.desired.options.controller:
  source: f42o10
  linted: v4srfr
  text: Deployment 控制器，根据需求决定
quiz.desired.options.user:
  source: p667ev
  linted: ndkpk8
  text: 你或你的工具，通过写 spec 来定义
quiz.desired.options.scheduler:
  source: oezwys
  linted: 1zpaz7
  text: 调度器，根据空闲容量决定
quiz.desired.explanations.controller:
  source: s85wsw
  linted: e9hc0r
  text: 控制器读取 spec 并照此执行，它写入的是状态和 ReplicaSet。
quiz.desired.explanations.user:
  source: 7gp6fi
  linted: fdqx3u
  text: spec 由人和他们的工具（例如自动伸缩器）来写。managedFields 记录了每个字段是谁设置的。
quiz.desired.explanations.scheduler:
  source: xwrra8
  linted: su4q2a
  text: 调度器只为每个 Pod 选择节点，不决定 Pod 的数量。
quiz.reaction.stem:
  source: vny61s
  linted: 92v8nk
  text: 你删掉了 ReplicaSet 的一个 Pod。新 Pod 什么时候创建？
quiz.reaction.options.at-once:
  source: yuy7fa
  linted: gco26o
  text: 控制器的 watch 一报告删除就创建
quiz.reaction.options.next-period:
  source: tpimo3
  linted: 4gk4ew
  text: 控制器下次定期检查 Pod 时创建
quiz.reaction.options.kubelet-first:
  source: j328cf
  linted: ye3nw1
  text: 等 kubelet 告诉控制器 Pod 已停止后创建
quiz.reaction.explanations.at-once:
  source: yv6u1o
  linted: t6rvm5
  text: watch 在毫秒级的时间内就能送达变更，控制器随即开始调谐。
quiz.reaction.explanations.next-period:
  source: d5jcxo
  linted: pxv962
  text: 控制器不做轮询。Pod 一有变化，watch 就会唤醒它。
quiz.reaction.explanations.kubelet-first:
  source: h84snw
  linted: 4bw74k
  text: kubelet 不与控制器通信。Pod 一旦标记为删除，就不再计入副本数。
quiz.equal.stem:
  source: 0lywsb
  linted: 1i8abq
  text: 控制器发现实际状态与期望状态一致，接下来会做什么？
quiz.equal.options.returns:
  source: sugoyt
  linted: llaxd8
  text: 工作已完成，直接退出
quiz.equal.options.asks-on:
  source: 2lxv8l
  linted: bvh9uk
  text: 不停地查询 API 服务器
quiz.equal.options.waits:
  source: difsfk
  linted: abgs69
  text: 等待下一次变更
quiz.equal.explanations.returns:
  source: kowyb9
  linted: bb0ay2
  text: 控制器要是退出了，之后出现的漂移就无法纠正，所以它会一直运行。
quiz.equal.explanations.asks-on:
  source: o1peef
  linted: i6i828
  text: 不停地查询会让 API 服务器过载。有了 watch，不必反复请求就能收到变更。
quiz.equal.explanations.waits:
  source: 5gwkvp
  linted: qytk28
  text: 没有变化就无事可做。一旦有变化，watch 会唤醒它，它再重新比较。
quiz.drift.stem:
  source: yi0d0j
  linted: c7250r
  text: 某个 ReplicaSet 已经稳定运行了半小时。你删掉一个 Pod，10 分钟后又删掉一个。它最终有几个 Pod？
quiz.drift.options.repaired:
  source: 37qdrs
  linted: 7xg0h6
  text: 与 spec 中的数量相同
quiz.drift.options.first-only:
  source: vubku0
  linted: 11lmvt
  text: 比 spec 中的数量少一个
quiz.drift.options.not-repaired:
  source: ktt561
  linted: gkpqpn
  text: 比 spec 中的数量少两个
quiz.drift.explanations.repaired:
  source: t378bu
  linted: i0t30z
  text: 调谐会一直持续下去。每次删除都会唤醒控制器，由它补建 Pod。
quiz.drift.explanations.first-only:
  source: xfkshp
  linted: uf58m7
  text: 控制器不会修复一次就停下，而是继续等待变更。
quiz.drift.explanations.not-repaired:
  source: ncz2oc
  linted: t75mo4
  text: watch 一直保持着，所以 ReplicaSet 稳定了多久都没有影响。
quiz.created-after-return.stem:
  source: h3tdgh
  linted: 0gbdmj
  text: 某个 ReplicaSet 有三个 Pod。在控制器停止期间，你先把副本数调到 {meanwhile}，再调到 {wish}。控制器重启后会创建几个 Pod？
quiz.created-after-return.explanations.right:
  source: mb87xg
  linted: 64fowb
  text: 创建 {created} 个：当前的期望副本数 {wish}，减去已有的 3 个 Pod。
quiz.created-after-return.explanations.wrong:
  source: 5etp6m
  linted: rw6gac
  text: 控制器根本看不到那个 {meanwhile}。用当前的期望副本数减去已有的 Pod 数。
quiz.created-after-return.explanations.controllers/replays-events:
  source: kotcuk
  linted: nhu6sa
  text: 控制器是水平触发的，不会重放任何事件。{meanwhile} 已经不在 spec 里了，所以没有影响。
quiz.created-after-return.explanations.controllers/events-are-lost-for-good:
  source: 0o4tbi
  linted: elvldf
  text: 事件虽然错过了，新的副本数却保存在 spec 里，控制器重启时会读到。
quiz.two-managers.stem:
  source: 7kic5j
  linted: woyqkb
  text: 两个 kube-controller-manager 实例运行在不同的机器上，由哪个来调谐对象？
quiz.two-managers.options.both:
  source: xtikev
  linted: f7kxsk
  text: 两个同时调谐
quiz.two-managers.options.lease-holder:
  source: o4ca42
  linted: fch32z
  text: 持有 Lease 的那个
quiz.two-managers.options.by-turns:
  source: fwjtav
  linted: us4xkd
  text: 两个轮流，每次几秒
quiz.two-managers.explanations.both:
  source: swsmmn
  linted: brpjr1
  text: 两个实例同时工作，就可能为同一个缺口各建一个 Pod，所以只能有一个在工作。
quiz.two-managers.explanations.lease-holder:
  source: efy62h
  linted: vxn9w7
  text: 在领导者选举中，一个实例持有 Lease 并不断续期。Lease 一旦过期，另一个实例就会接手。
quiz.two-managers.explanations.by-turns:
  source: 1k8190
  linted: iwlnyn
  text: 领导者只要不断续期，就一直持有 Lease，另一个实例则保持等待。
quiz.unfitting-node.stem:
  source: u48gz9
  linted: hhxnbs
  text: 某个 ReplicaSet 的 Pod 设置了 nodeSelector `disk=ssd`，运行在带有该标签的节点上。你把标签移到另一个节点后，这些 Pod 会怎样？
quiz.unfitting-node.options.moved:
  source: lxwyw5
  linted: igf093
  text: 控制器把它们挪到另一个节点
quiz.unfitting-node.options.replaced:
  source: keutea
  linted: uxmn04
  text: 由另一个节点上的新 Pod 替换
quiz.unfitting-node.options.stays:
  source: aqlela
  linted: ora9os
  text: 继续在原节点上运行
quiz.unfitting-node.explanations.moved:
  source: 74yqu3
  linted: tlvtpq
  text: Pod 不会移动。spec.nodeName 一旦设置，就不能再改。
quiz.unfitting-node.explanations.replaced:
  source: gfrn77
  linted: ynxxah
  text: ReplicaSet 控制器按 Pod 自身的标签计数，不检查所在节点的标签。
quiz.unfitting-node.explanations.stays:
  source: 7itw8h
  linted: qyhcpm
  text: 调度器只在为 Pod 选择节点时判断 nodeSelector，不会回头检查已在运行的 Pod。
quiz.orphan.stem:
  source: ybee1w
  linted: l334hb
  text: 你修改了某个 Pod 的标签，使它不再与所属 ReplicaSet 的选择器匹配。这个 Pod 会怎样？
quiz.orphan.options.deleted:
  source: nq95ba
  linted: jkoe8w
  text: 被控制器删除
quiz.orphan.options.released:
  source: zoszlb
  linted: p5mt7k
  text: 继续运行，但没有属主
quiz.orphan.options.still-owned:
  source: uz76fq
  linted: mlf09d
  text: 留在 ReplicaSet 中继续运行
quiz.orphan.explanations.deleted:
  source: cafy5h
  linted: xn5ju7
  text: 控制器只删除与选择器匹配的多余 Pod，而这个 Pod 已经不匹配了。
quiz.orphan.explanations.released:
  source: ib7hpa
  linted: 58cx11
  text: 控制器移除自己的属主引用，再补建一个 Pod，改了标签的 Pod 则继续运行。
quiz.orphan.explanations.still-owned:
  source: n0zlrc
  linted: xnfrvu
  text: 归属关系由选择器决定，所以控制器会从这个 Pod 上移除自己的属主引用。
quiz.stray.stem:
  source: g4sg32
  linted: 5d8til
  text: 某个 ReplicaSet 的三个 Pod 都已齐备。你又创建了第四个 Pod，标签与它的选择器匹配。结果会怎样？
quiz.stray.options.one-deleted:
  source: wc1pkc
  linted: 6awxw6
  text: ReplicaSet 接管它，并删掉一个 Pod
quiz.stray.options.four:
  source: 6nxian
  linted: btsmxh
  text: ReplicaSet 不理会它，四个 Pod 都运行
quiz.stray.options.refused:
  source: jcjn5y
  linted: sot5dv
  text: API 服务器认为新 Pod 重复，拒绝创建
quiz.stray.explanations.one-deleted:
  source: x8lizu
  linted: 3csmtn
  text: 匹配且没有属主的 Pod 会被接管。这样就有了四个，而期望的是三个，所以要删掉一个。
quiz.stray.explanations.four:
  source: 129tc4
  linted: cvfs88
  text: 控制器不记得哪些 Pod 是自己创建的，只统计与选择器匹配的 Pod。
quiz.stray.explanations.refused:
  source: cs79yk
  linted: x8of1j
  text: API 服务器不会拿新 Pod 与选择器比对。它只管保存 Pod，之后由控制器来响应。
quiz.same-pod.stem:
  source: uscd56
  linted: jbm1bn
  text: ReplicaSet 的一个 Pod 被删除后，顶替它的是什么？
quiz.same-pod.options.same:
  source: oji9ld
  linted: y8a2xy
  text: 还是那个 Pod，沿用原来的名称
quiz.same-pod.options.new-name:
  source: x5j2qh
  linted: 25hfpz
  text: 一个名称不同的新 Pod
quiz.same-pod.options.restarted:
  source: m9g0f3
  linted: whszy9
  text: 重启后的旧 Pod 容器
quiz.same-pod.explanations.same:
  source: b1hkzw
  linted: wo834g
  text: ReplicaSet 每创建一个 Pod，都会让 API 服务器生成新的名称。
quiz.same-pod.explanations.new-name:
  source: bfa9vi
  linted: jtiat7
  text: 控制器按模板创建 Pod，名称和 UID 都是新的，也没有旧 Pod 的任何本地文件。
quiz.same-pod.explanations.restarted:
  source: vwk55k
  linted: padpi1
  text: 只有 Pod 还存在，kubelet 才会重启其中的容器，而这个 Pod 已经删除了。
quiz.deployment-alone.stem:
  source: tmgze2
  linted: u3gk3p
  text: ReplicaSet 控制器已经停止，这时你创建一个 Deployment。半分钟后有哪些对象？
quiz.deployment-alone.options.pods:
  source: 9v9zq7
  linted: vie50s
  text: Deployment、ReplicaSet 和 Pod
quiz.deployment-alone.options.nothing:
  source: fsvibg
  linted: bcrmnr
  text: 只有 Deployment
quiz.deployment-alone.options.only-a-set:
  source: 7ooma7
  linted: qb6eh9
  text: Deployment 和一个空的 ReplicaSet
quiz.deployment-alone.explanations.pods:
  source: oy94hq
  linted: xgqbpl
  text: Deployment 控制器不创建 Pod，那是已停止的那个控制器的工作。
quiz.deployment-alone.explanations.nothing:
  source: ttwuh1
  linted: d5nrry
  text: Deployment 控制器仍在运行。不管其他控制器是否在运行，它都会创建 ReplicaSet。
quiz.deployment-alone.explanations.only-a-set:
  source: nc044q
  linted: gjc8f9
  text: Deployment 控制器完成了自己那一步，之后 ReplicaSet 就等着它的控制器来处理。
quiz.second-apply.stem:
  source: s97c6q
  linted: gd1x2c
  text: '你以 Server-Side Apply 的方式部署了一个 Deployment，文件中写着 `replicas: 2`。同事把它扩容到 5 个副本。你用同样的方式再次提交这个文件，会怎样？'
quiz.second-apply.options.refused:
  source: 0br0d5
  linted: nz1w67
  text: 出现冲突，整个请求被拒绝
quiz.second-apply.options.overwrites:
  source: 5x5oxv
  linted: uvj1a2
  text: apply 成功，恢复为 2 个副本
quiz.second-apply.options.merged:
  source: ecpok0
  linted: 2xtqrh
  text: 除 replicas 外，其余字段都生效
quiz.second-apply.explanations.refused:
  source: pw2y84
  linted: 3snp1z
  text: 这个字段现在归另一个管理器所有，而且值不同。你可以强制修改，也可以从文件中删掉这个字段。
quiz.second-apply.explanations.overwrites:
  source: yuujea
  linted: ugiebo
  text: 这需要加上 --force-conflicts。否则，API 服务器会保护其他管理器设置的值。
quiz.second-apply.explanations.merged:
  source: 0a1yym
  linted: nn2kf6
  text: 一次 apply 要么整体成功，要么整体失败。只要有一个字段冲突，就什么都不会保存。
quiz.who-writes.stem:
  source: tymr16
  linted: o5rf0z
  text: 为每个对象或字段选出它的写入方。
quiz.who-writes.options.replicas:
  source: obp9o7
  linted: le34i4
  text: Deployment 的 spec.replicas
quiz.who-writes.options.node-name:
  source: d8lb5h
  linted: hoby7v
  text: Pod 的 spec.nodeName
quiz.who-writes.options.pod-status:
  source: 3qs2xw
  linted: mw1fwf
  text: Pod 的 status
quiz.who-writes.options.replica-set:
  source: 2ffnrh
  linted: 6c8to6
  text: Deployment 的新 ReplicaSet
quiz.who-writes.options.pods:
  source: wtda3e
  linted: 9sr5db
  text: ReplicaSet 的 Pod
quiz.who-writes.options.user:
  source: vcfbct
  linted: sltmry
  text: 你或你的工具
quiz.who-writes.options.scheduler:
  source: jatssn
  linted: pbcttd
  text: 调度器
quiz.who-writes.options.deployment-controller:
  source: otlbxj
  linted: suf5ff
  text: Deployment 控制器
quiz.who-writes.options.replicaset-controller:
  source: loe0h9
  linted: rwpixt
  text: ReplicaSet 控制器
quiz.who-writes.explanations.right:
  source: praw4l
  linted: 0s5nsu
  text: 期望状态由你来写，后面的每一步则由负责该步骤的组件写入。
quiz.who-writes.explanations.wrong:
  source: y4tsk6
  linted: 67hxqf
  text: 顺着流程想：Deployment 控制器创建 ReplicaSet，ReplicaSet 控制器创建 Pod，调度器分配节点，kubelet 汇报状态。
misconceptions.loop-ends-when-equal.belief:
  source: l4n40q
  linted: 2uq6kn
  text: 实际状态与期望状态一致后，控制器的循环就结束了。
misconceptions.loop-ends-when-equal.truth:
  source: pgaz0b
  linted: v7garx
  text: 控制器会一直运行，等到下一次变更再重新比较。
misconceptions.polls.belief:
  source: l38272
  linted: ldow0a
  text: 控制器每隔几秒检查一次状态。
misconceptions.polls.truth:
  source: habwsu
  linted: qq95c0
  text: 一有变化，watch 就会唤醒它。定期重新同步只是兜底手段。
misconceptions.busy-while-nothing-happens.belief:
  source: foraek
  linted: 1ofv9q
  text: 控制器的无限循环会不停地查询 API 服务器。
misconceptions.busy-while-nothing-happens.truth:
  source: 4wfqsd
  linted: mhn928
  text: 它在 watch 上等待。只要状态不变，watch 就几乎不发送任何数据。
misconceptions.replays-events.belief:
  source: g2xbj4
  linted: w3gx11
  text: 控制器重启后，会重放错过的事件。
misconceptions.replays-events.truth:
  source: 6js2fb
  linted: 2nbf0y
  text: 它比较的是当前的期望状态和当前的实际状态。
misconceptions.events-are-lost-for-good.belief:
  source: 2se0wr
  linted: 63iuew
  text: 控制器停止期间的变更永远不会生效。
misconceptions.events-are-lost-for-good.truth:
  source: 7y5sos
  linted: 9hkm0m
  text: 变更保存在对象里，控制器重启时会列出这些对象。
misconceptions.controller-defines-desired.belief:
  source: e7b1ug
  linted: r0yz92
  text: 对象的期望状态由它的控制器定义。
misconceptions.controller-defines-desired.truth:
  source: b8aa2w
  linted: v8q7w7
  text: spec 由用户和他们的工具来写，控制器照此执行，并写入状态。
misconceptions.controller-chooses-node.belief:
  source: 1k1o7f
  linted: 8u87c4
  text: Pod 在哪个节点上运行，由 ReplicaSet 控制器决定。
misconceptions.controller-chooses-node.truth:
  source: adc391
  linted: 2l4k3l
  text: 它创建 Pod 时不指定节点，节点由调度器分配。
misconceptions.controller-moves-pods.belief:
  source: yalyi6
  linted: 2b8rmq
  text: Pod 所在的节点不对，控制器会把它挪走。
misconceptions.controller-moves-pods.truth:
  source: 8hzv1g
  linted: qvug7u
  text: Pod 不会移动。控制器只能删掉一个 Pod，再另建一个。
misconceptions.controller-writes-status-of-pods.belief:
  source: tej68f
  linted: 98g9wn
  text: Pod 正在运行这一状态由控制器汇报。
misconceptions.controller-writes-status-of-pods.truth:
  source: osba6o
  linted: ut9x73
  text: 这是由 Pod 所在节点的 kubelet 汇报的。
misconceptions.deployment-makes-pods.belief:
  source: 7wcgr5
  linted: 5qs81e
  text: Pod 由 Deployment 控制器创建。
misconceptions.deployment-makes-pods.truth:
  source: gyko71
  linted: 9jty06
  text: 它创建的是 ReplicaSet，Pod 由 ReplicaSet 控制器创建。
misconceptions.one-controller-does-all.belief:
  source: jwkc6c
  linted: h8zjf9
  text: 一个控制器停了，其他控制器也会跟着停。
misconceptions.one-controller-does-all.truth:
  source: qm4ai8
  linted: 8nqier
  text: 控制器相互独立，其他控制器会继续完成各自的步骤。
misconceptions.they-call-each-other.belief:
  source: l2rjod
  linted: q7y2r0
  text: 控制器通知调度器，调度器再通知节点。
misconceptions.they-call-each-other.truth:
  source: 1e9r5f
  linted: iua9v1
  text: 每个组件都在监听 API 服务器，彼此不需要直接连接。
misconceptions.orphan-is-deleted.belief:
  source: pg59nr
  linted: 8n9fpq
  text: Pod 的标签不再匹配后，ReplicaSet 会删除它。
misconceptions.orphan-is-deleted.truth:
  source: kp9z4l
  linted: q3cfnr
  text: ReplicaSet 会释放这个 Pod，让它继续运行，再补建一个。
misconceptions.owner-for-life.belief:
  source: 539jjh
  linted: qyy63s
  text: Pod 在整个生命周期中都属于它的 ReplicaSet。
misconceptions.owner-for-life.truth:
  source: ylhgey
  linted: we2l5t
  text: 只有标签与选择器匹配时，它才属于这个 ReplicaSet。
misconceptions.strays-do-not-count.belief:
  source: or85wl
  linted: d36x28
  text: ReplicaSet 只统计自己创建的 Pod。
misconceptions.strays-do-not-count.truth:
  source: 9cqove
  linted: 3z4g9z
  text: 它会接管匹配且没有控制器的 Pod，并删掉多余的。
misconceptions.same-pod-again.belief:
  source: 90mhms
  linted: lxyxyg
  text: ReplicaSet 会把删掉的 Pod 恢复回来。
misconceptions.same-pod-again.truth:
  source: cc62m4
  linted: i481d2
  text: 它创建的是另一个 Pod，名称和 UID 都是新的。
misconceptions.first-writer-owns.belief:
  source: dq2282
  linted: 3zoc3i
  text: 所有字段都归创建对象的客户端所有。
misconceptions.first-writer-owns.truth:
  source: 8g9gpr
  linted: w741tx
  text: 哪个客户端修改了字段的值，所有权就转给它，并记录在 managedFields 中。
misconceptions.apply-overwrites.belief:
  source: 313hz8
  linted: iil3zw
  text: Server-Side Apply 会覆盖别人的修改。
misconceptions.apply-overwrites.truth:
  source: lecnn4
  linted: p3wtxf
  text: 除非强制覆盖，否则请求会因冲突而被拒绝。
