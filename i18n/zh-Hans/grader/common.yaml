messages.undecided.expected:
  source: 1cy5sz
  linted: 9az32h
  text: 在这轮测试结束前满足检查项的条件
messages.undecided.observed:
  source: mux04c
  linted: 4yixau
  text: 直到测试结束，条件仍未满足
messages.undecided.happened:
  source: qxop5f
  linted: 50ex5y
  text: 直到这轮测试结束，目标仍未达成。
messages.undecided.next:
  source: 0d4hoy
  linted: xdwujg
  text: 查看第一次故障之后的事件。
messages.hand-in-failed.expected:
  source: uv9ndh
  linted: x2csbp
  text: 文件能够成功提交到集群
messages.hand-in-failed.happened:
  source: u8ew48
  linted: 7hcpxd
  text: 文件未能提交到集群：{words}
messages.hand-in-failed.next:
  source: gjtbf7
  linted: pt0qhy
  text: 解决错误信息指出的问题，再试一次。
messages.yaml-slip.expected:
  source: uv9ndh
  linted: x2csbp
  text: 文件能够成功提交到集群
messages.yaml-slip.observed:
  source: b0ebpk
  linted: 5zx2ew
  text: '{file}：{slip}'
messages.yaml-slip.happened:
  source: s335ha
  linted: n9wgsu
  text: '`{file}` 未能提交到集群：{slip}。'
messages.not-applied.expected:
  source: uv9ndh
  linted: x2csbp
  text: 文件能够成功提交到集群
messages.not-applied.observed:
  source: 77ssw3
  linted: xpif69
  text: 文件未能提交到集群，因此没有检查
messages.not-applied.happened:
  source: qvq6n6
  linted: acrnmg
  text: 文件未能提交到集群，因此没有测试这一项。
messages.not-applied.next:
  source: xfejcd
  linted: k4i63l
  text: 先修复文件中的错误。
messages.command-failed.expected:
  source: 0dkha3
  linted: 7vkt75
  text: '{line} 执行成功'
messages.command-failed.happened:
  source: z2sso6
  linted: isfsnk
  text: 在这轮测试中，`{line}` 失败了：{error}
messages.command-failed.next:
  source: l1t8m1
  linted: f0esle
  text: 找出你的文件中是哪里导致了这个错误。
messages.program-stopped.expected:
  source: djaskx
  linted: o8v6sr
  text: 程序持续运行
messages.program-stopped.observed:
  source: uka7t9
  linted: 2wp5aj
  text: 程序达到模拟器的上限，已被终止
messages.program-stopped.happened:
  source: nxny43
  linted: uih1ka
  text: 程序达到了模拟器的上限。
messages.program-stopped.next:
  source: gzfzkc
  linted: 1pdlll
  text: 循环很可能执行得太频繁。`sleep` 和 `api.next` 以毫秒为单位，五秒要写成 `sleep(5000)`。在终端中运行程序，看看它达到了哪项上限。
messages.out-of-scope.expected:
  source: jd1kjo
  linted: bsuema
  text: 除任务所需外，不改动实验中的对象
messages.out-of-scope.happened:
  source: a046jg
  linted: lt6mk6
  text: '{what}，这是任务不允许的。'
messages.out-of-scope.next:
  source: 224ijp
  linted: oy1a6r
  text: 撤销这处改动，换一种方法达成目标。可以新建对象，也可以添加注解。
messages.blocked.expected:
  source: u70erk
  linted: c9lbxh
  text: 先通过“{check}”
messages.blocked.observed:
  source: pjnvtw
  linted: tb94t6
  text: 前置检查项“{check}”未通过
messages.blocked.happened:
  source: 82zoou
  linted: jl51zx
  text: 前置检查项“{check}”还没有通过。
messages.blocked.next:
  source: i5t14k
  linted: 07pv4h
  text: 先让前置检查项通过。
messages.forfeited.expected:
  source: zwghnf
  linted: 4fukrw
  text: 在不违反规则“{check}”的前提下达成目标
messages.forfeited.observed:
  source: 9fxpim
  linted: z8fv72
  text: 这一项不算数，因为答案违反了规则“{check}”
messages.forfeited.happened:
  source: bf93mt
  linted: 2o90of
  text: 这一项不算数，因为答案违反了规则“{check}”。
messages.forfeited.next:
  source: m1ezuk
  linted: xxyltd
  text: 换一种遵守该规则的方法来达成目标。
messages.forfeited-by-scope.expected:
  source: phflag
  linted: 3pu2xn
  text: 在规则允许的范围内达成目标
messages.forfeited-by-scope.observed:
  source: r6y1ea
  linted: ffs03b
  text: 这一项不算数，因为答案违反规则，删除了对象或授予了特权
messages.forfeited-by-scope.happened:
  source: o2z0dm
  linted: kybxva
  text: 这一项不算数，因为答案违反规则，删除了对象或授予了特权。
messages.forfeited-by-scope.next:
  source: j2cyry
  linted: v4pthj
  text: 撤销这处改动，换一种方法达成目标。
messages.replaced.expected:
  source: bnvw2o
  linted: 2oohfs
  text: 任务要求保留的对象没有被替换
messages.replaced.observed:
  source: r6n89s
  linted: hlqr4b
  text: '{what} 被删除了'
messages.replaced.happened:
  source: dyqxj1
  linted: 6eijay
  text: '{what} 被删除了，但任务要求保留原来的对象。'
messages.replaced.next:
  source: mnb2ot
  linted: grpapu
  text: 撤销删除它的那条命令，或重新开始。新建同名对象不算数。
messages.node-changed.expected:
  source: 45yd8v
  linted: v18bhr
  text: 除任务所需外，不改动节点的配置和服务
messages.node-changed.happened:
  source: a046jg
  linted: lt6mk6
  text: '{what}，这是任务不允许的。'
messages.node-changed.next:
  source: 8omzv2
  linted: q3z6kl
  text: 撤销这处改动，换一种方法达成目标。可以新建文件。
messages.not-kept.expected:
  source: s5wc2m
  linted: qujkze
  text: 任务要求保留的配置保持不变
messages.not-kept.observed:
  source: zabjo7
  linted: 8je8dp
  text: '{what} 的 {field} 被改动了'
messages.not-kept.happened:
  source: jhwpuq
  linted: qc6pbd
  text: 你改动了 {what} 的 `{field}`，但它必须保持原样。
messages.not-kept.next:
  source: 0vhe4o
  linted: 6ymn9i
  text: 按初始文件恢复这个字段，在不改动它的前提下达成目标。
messages.over-privileged.expected:
  source: p93tt7
  linted: fn8uwp
  text: 权限不超出任务所需
messages.over-privileged.observed:
  source: 8rmicd
  linted: 8kmlso
  text: '{what} 使用了 {privilege}'
messages.over-privileged.happened:
  source: ru3u2c
  linted: n8e7kc
  text: '{what} 使用了 {privilege}，而任务并不需要它。'
messages.over-privileged.next:
  source: 6kgfsy
  linted: nbtbsb
  text: 这项设置会开放对节点或整个集群的访问权限。去掉它，换一种方法达成目标。
messages.cluster-failed.expected:
  source: 9agnmu
  linted: gajvb6
  text: 集群正常工作
messages.cluster-failed.happened:
  source: 6wcvh5
  linted: byotfw
  text: 集群出了故障：{limit}
messages.cluster-failed.next:
  source: 7acyns
  linted: tk7jo1
  text: 这份作业没有评分，原因不在提交的文件。重新评分一次。
messages.limit-reached.expected:
  source: kwq972
  linted: 6bcshr
  text: 评分在限额内完成
messages.limit-reached.observed:
  source: z2jvw9
  linted: uhj1kk
  text: 因达到上限而中止：{limit}
messages.limit-reached.happened:
  source: 8xr8cu
  linted: 6xn4j9
  text: 这轮测试中止了，原因：{limit}。
messages.limit-reached.next:
  source: qo766q
  linted: wjmh6s
  text: 答案仍可能是对的。请找找是什么让模拟的开销过大，例如非常大的数字或范围、死循环，或者大量 Pod 上的频繁探测。
messages.simulation-failed.expected:
  source: '7730e0'
  linted: 616itr
  text: 模拟正常运行
messages.simulation-failed.observed:
  source: z2jvw9
  linted: uhj1kk
  text: 因达到上限而中止：{limit}
messages.simulation-failed.happened:
  source: 8xr8cu
  linted: 6xn4j9
  text: 这轮测试中止了，原因：{limit}。
messages.simulation-failed.next:
  source: k1gdwm
  linted: 0prqug
  text: 模拟出了故障，所以答案没有得到评判。如果再次出现，请附上你的文件报告这个问题。
messages.probe-errored.expected:
  source: na7vmu
  linted: vwmd82
  text: 卡死的容器及时被杀死
messages.probe-errored.observed:
  source: vyusjy
  linted: ixe8gx
  text: 探针的命令无法启动，这既不算成功，也不算失败
messages.probe-errored.happened:
  source: zq6c6q
  linted: ftw9fp
  text: 探针的命令无法启动，所以卡死的容器一直没有被杀死。
messages.probe-errored.next:
  source: nv4jmr
  linted: f0avdl
  text: 在 Pod 的事件中查看探针的报错。kubelet 不会替你启动 shell，所以命令的第一项必须是镜像里某个程序的名称。
messages.false-alarm.expected:
  source: kpw34j
  linted: ip2wom
  text: 健康的容器不被杀死
messages.false-alarm.happened:
  source: 8ezo6y
  linted: dwidrc
  text: 探针导致健康的容器被杀死：{error}
messages.false-alarm.next:
  source: uorr0l
  linted: n0v88p
  text: 对照应用，检查这个探针的探测机制、端口、路径和时间设置。
messages.unanswered.expected:
  source: j50uen
  linted: pv1ta4
  text: 本题已作答
messages.unanswered.observed:
  source: j6qz7f
  linted: 5ujo5f
  text: 未作答
messages.unanswered.happened:
  source: cs11rh
  linted: dqld8j
  text: 这道题还没有作答。
messages.unanswered.next:
  source: e5zaoc
  linted: xzbjhj
  text: 填入你预计的结果，猜一个也行，之后还可以修改。
messages.incomplete.expected:
  source: pf910y
  linted: '98e447'
  text: 每一项都已作答
messages.incomplete.observed:
  source: ugp255
  linted: u84is4
  text: '{total} 项中有 {open} 项没填，其余都正确'
messages.incomplete.happened:
  source: mg9snr
  linted: 5a9kn0
  text: 已填的都正确，{total} 项中还有 {open} 项没填。
messages.incomplete.next:
  source: ie2jj2
  linted: e4s68p
  text: 把剩下的填完，猜一个也行。
messages.not-sure.observed:
  source: rxdr60
  linted: 89qggh
  text: 不确定
messages.not-sure.happened:
  source: 7pqgba
  linted: m1tt51
  text: 这道题你还没有给出确定的答案。
messages.not-sure.next:
  source: e5zaoc
  linted: xzbjhj
  text: 填入你预计的结果，猜一个也行，之后还可以修改。
messages.unreadable.happened:
  source: 0zpoue
  linted: w9hwun
  text: 无法识别“{answered}”，要求的格式是：{form}。
messages.unreadable.next:
  source: ogfxl5
  linted: kw9317
  text: 按要求的格式作答：带单位的数字，或题目列出的某个选项。
messages.wrong-answer.observed:
  source: rthmqv
  linted: 7nozcs
  text: 你的答案是“{answered}”
messages.wrong-answer.next:
  source: qrmpyv
  linted: bfdqq8
  text: 对照实际发生的情况，再重新作答。
messages.wrong-order.expected:
  source: fw9c8k
  linted: jr7d7b
  text: “{first}”先于“{second}”
messages.wrong-order.observed:
  source: i50i1o
  linted: 0gbhmc
  text: 顺序正好相反
messages.wrong-order.next:
  source: qrmpyv
  linted: bfdqq8
  text: 对照实际发生的情况，再重新作答。
story.check-runs:
  source: dnujuy
  linted: 1g8eqy
  text: 评分器执行 `{line}`，开始测试。
scopeCheck.title:
  source: irqqdw
  linted: nygnmm
  text: 没有改动其他内容
scopeCheck.proves:
  source: 9h3r2p
  linted: t4tf3y
  text: 你只改动了任务要求的内容。
phrases.a-member:
  source: w91vd4
  linted: hn72wb
  text: 一个成员
phrases.after-commands:
  source: r5tb7r
  linted: mnu1sg
  text: 评分器执行 `{commands}` 之后：{found}
phrases.sentence:
  source: g3xuet
  linted: vggjo0
  text: '{text}。'
phrases.check-failed:
  source: 251duj
  linted: 1obcsh
  text: 检查项“{title}”未通过。
phrases.requires:
  source: guesai
  linted: kumol6
  text: 任务要求“{expected}”
phrases.requires-that:
  source: cizrd4
  linted: 6dfcrx
  text: 任务要求“{expected}”
phrases.goal-but:
  source: oem08u
  linted: lcipn6
  text: '{goal}，结果却是：{found}'
phrases.goal-but-found:
  source: vzgsx6
  linted: ea2dvg
  text: '{goal}，结果却是：{found}'
phrases.wrong-question:
  source: ulgiws
  linted: xgyvma
  text: 这个答案不对。
phrases.wrong-answered:
  source: c7fvbo
  linted: mildvl
  text: “{answered}”不是正确答案。
phrases.wrong-row:
  source: 91w597
  linted: hqhe93
  text: “{row}”的答案不是“{answered}”。
phrases.wrong-column:
  source: tsct9f
  linted: 9nukwy
  text: “{row}”的“{column}”一栏不是“{answered}”。
phrases.wrong-first:
  source: omcjud
  linted: uyu8ac
  text: 你把“{second}”排得太靠前了。
phrases.slip-less:
  source: ue3sz9
  linted: 8nfaj4
  text: 第 {line} 行的 `{name}` 比 `{sibling}` 少缩进了 {spaces}
phrases.slip-more:
  source: wniagz
  linted: 07o42h
  text: 第 {line} 行的 `{name}` 比 `{sibling}` 多缩进了 {spaces}
phrases.slip-less-under:
  source: xm7db1
  linted: st70ve
  text: 第 {line} 行的 `{name}` 应在 `{parent}` 之下，但少缩进了 {spaces}
phrases.slip-more-under:
  source: o6ex4w
  linted: cd1e6g
  text: 第 {line} 行的 `{name}` 应直接位于 `{parent}` 之下，但多缩进了 {spaces}
phrases.slip-top:
  source: c9u2go
  linted: ja2wa4
  text: 第 {line} 行的 `{name}` 应在顶层，不应缩进
phrases.slip-tab:
  source: 4f142z
  linted: s8bg0l
  text: 第 {line} 行用了制表符缩进，而 YAML 不允许这样做
phrases.slip-colon:
  source: 9nyam0
  linted: 0dm3qz
  text: 第 {line} 行的 `{name}` 后面缺少冒号或空格
phrases.slip-dash:
  source: ilsis2
  linted: ajg80q
  text: 第 {line} 行的 `{name}` 是列表，但它的第一项没有短横线
phrases.slip-spelling:
  source: cp3wd8
  linted: ybw0an
  text: 第 {line} 行的 `{name}` 是未知字段
phrases.slip-level:
  source: n18x2j
  linted: lfw6q6
  text: 第 {line} 行的 `{name}` 层级不对，它应在 `{home}` 之下
phrases.slip-integer:
  source: 9zzlbk
  linted: uwcxgq
  text: 第 {line} 行的 `{name}` 必须是整数，现在却是 `{value}`
phrases.slip-syntax:
  source: enq2sh
  linted: ibi5gm
  text: 第 {line} 行有语法错误：{message}
phrases.slip-json-trailing-comma:
  source: hq0nwn
  linted: jv2mbz
  text: 第 {line} 行的最后一项后面有逗号，JSON 不允许这样写
phrases.slip-json-missing-comma:
  source: wqofa3
  linted: ydh5r8
  text: 第 {line} 行少了一个逗号
phrases.slip-json-comment:
  source: j9o2m1
  linted: fpbece
  text: 第 {line} 行有注释，而 JSON 不支持注释
phrases.slip-json-quotes:
  source: a157cz
  linted: lpkzrw
  text: 第 {line} 行有文本没加双引号
phrases.slip-json-string:
  source: 2ls7ne
  linted: xleoro
  text: 第 {line} 行的字符串缺少结尾的引号
phrases.slip-json-end:
  source: ff1lge
  linted: gjjmch
  text: 文件在第 {line} 行结束，但还有括号没有闭合
phrases.slip-json-character:
  source: jr45m0
  linted: wk8si1
  text: 第 {line} 行出现了不该有的 `{character}`
phrases.repair-json-trailing-comma:
  source: 77x4lb
  linted: 3kiz7r
  text: 请删掉这个逗号。
phrases.repair-json-missing-comma:
  source: t3v1xk
  linted: b6xezs
  text: 请在两项之间加上逗号。
phrases.repair-json-comment:
  source: ilb91j
  linted: nq6er3
  text: 请删掉注释。
phrases.repair-json-quotes:
  source: yeeflj
  linted: zk0lua
  text: 每个键和字符串都要用半角双引号括起来。
phrases.repair-json-string:
  source: 7nhsfb
  linted: 0x8r6u
  text: 请在同一行用双引号结束它。
phrases.repair-json-end:
  source: 20bhks
  linted: 6btr4a
  text: 请补上缺少的右括号。
phrases.repair-less:
  source: zosei5
  linted: nfcrdl
  text: 请在{lines}的行首加上 {spaces}。
phrases.repair-more:
  source: nx5ade
  linted: 4sy8qp
  text: 请从{lines}的行首删去 {spaces}。
phrases.repair-tab:
  source: rkkl0i
  linted: 0g5vki
  text: 请把制表符换成空格。
phrases.repair-colon:
  source: p1tc5g
  linted: cq6m99
  text: 请写成 `{name}:`，如果后面有值，中间要留一个空格。
phrases.repair-dash:
  source: bc38dc
  linted: g29im0
  text: 每一项都要以短横线和空格开头，其余字段与第一个字段对齐。
phrases.repair-spelling:
  source: agwsqt
  linted: 830ulu
  text: 是不是想写 `{meant}`？
phrases.repair-level:
  source: yd4m0u
  linted: xsrl3r
  text: 请把它连同下属的各行一起移过去。
phrases.repair-integer:
  source: 0epg8m
  linted: 01rlz2
  text: 不要带小数、单位或引号。
phrases.repair-syntax:
  source: j2cqoa
  linted: 8y3pug
  text: 请对照前后几行检查这一行。
phrases.slip-and-repair:
  source: vghyg1
  linted: ni61ih
  text: '{slip}。{repair}'
phrases.one-space:
  source: u83gdk
  linted: jlwck8
  text: 1 个空格
phrases.spaces:
  source: fw897p
  linted: k6l4ok
  text: '{count} 个空格'
phrases.one-line:
  source: 30qljn
  linted: p4rk0d
  text: 第 {line} 行
phrases.line-range:
  source: k55v4w
  linted: egtvzx
  text: 第 {line} 至 {last} 行
phrases.after-failed-apply:
  source: 1wj39t
  linted: 0g4idd
  text: '{found}（`{line}` 执行失败：{error}）'
phrases.and-in-scope:
  source: kojbqh
  linted: jwqbkv
  text: '{title}，并且没有改动其他内容'
phrases.another-pod-of:
  source: t63kz1
  linted: qzav5g
  text: '{node} 上的另一个 Pod'
phrases.another-protocol:
  source: s7sahc
  linted: 0zw079
  text: 其他协议
phrases.amount-is:
  source: 4phmut
  linted: efi7lf
  text: '{app} 的 Pod 的 `{of}` 为 {amount}'
phrases.amount-not-set:
  source: vjz36f
  linted: 5ahl81
  text: '{app} 的 Pod 没有设置 `{of}`'
phrases.token-in-secret:
  source: q1s870
  linted: 1py4x4
  text: Pod 读取了 Secret {secret}，其中有访问 API 服务器的令牌
phrases.token-in-volume:
  source: 9uosfl
  linted: m7cefn
  text: 卷 {volume} 中有访问 API 服务器的令牌
phrases.app-has-no-pod:
  source: 443hbx
  linted: twofvi
  text: '{namespace} 中没有带 app={app} 标签的 Pod'
phrases.app-has-own:
  source: qvd6pj
  linted: nd4ylt
  text: '{name} 自行设置了 {field}'
phrases.app-has-replicas:
  source: ndggfp
  linted: yezgtz
  text: '{name} 有 {replicas} 个副本'
phrases.app-lacks-host-port:
  source: da9eps
  linted: 3ki974
  text: '{name} 没有在所在节点的所有地址上开放 TCP 端口 {port}'
phrases.app-requests:
  source: ovv0he
  linted: qt9ch8
  text: '{name} 申请了 {amount} 的 {resource}'
phrases.app-requests-none:
  source: ukauga
  linted: nlcrgz
  text: '{name} 没有申请 {resource}'
phrases.app-runs:
  source: gjpnit
  linted: 803kuw
  text: '{name} 运行的是 {image}'
phrases.both:
  source: ynv14n
  linted: 6gieaw
  text: '{one} 和 {other}'
phrases.can-connect:
  source: smxj30
  linted: 9cpuzd
  text: '{from} 能连接 {to}:{port}'
phrases.cannot-connect:
  source: scl85a
  linted: zjsgeu
  text: '{from} 无法连接 {to}:{port}'
phrases.cannot-try-connection:
  source: 8wme0m
  linted: fqxg05
  text: 无法从 {from} 发起连接：{error}
phrases.character-colon:
  source: z70dy2
  linted: z5za1c
  text: 全角冒号
phrases.character-comma:
  source: 8co3hz
  linted: d1w3z2
  text: 全角逗号
phrases.character-curly-quote:
  source: x9sejj
  linted: ppgcoi
  text: 弯引号
phrases.character-dash:
  source: byrvjy
  linted: bulo3u
  text: 排版用的横线
phrases.character-em-dash:
  source: khafm2
  linted: gkn4fb
  text: 长破折号
phrases.character-en-dash:
  source: qiwg4i
  linted: nd97rj
  text: 短破折号
phrases.character-full-stop:
  source: m2uxbz
  linted: nhu5w4
  text: 全角句号
phrases.character-full-width:
  source: 9mdnpw
  linted: 0src9s
  text: 全角字符
phrases.character-half-width:
  source: tfhp0b
  linted: zfe0tk
  text: 对应的半角字符
phrases.character-plain-space:
  source: 5d3ckz
  linted: 8gp0j0
  text: 普通空格
phrases.character-space:
  source: 0g2ob6
  linted: xlhfhm
  text: 不换行空格或全角空格
phrases.command-printed:
  source: 1asmlg
  linted: xr5q9p
  text: '`{command}` 输出了 `{output}`'
phrases.command-silent:
  source: 0ccavt
  linted: 43t2dj
  text: '`{command}` 没有输出'
phrases.command-succeeded:
  source: nkkpgx
  linted: fcxoha
  text: '`{command}` 本应失败，却执行成功了'
phrases.container-not-running:
  source: sefvba
  linted: 9pcw5c
  text: Pod `{pod}` 的状态是 `{status}`，它的容器没有运行
phrases.count-at:
  source: 45roym
  linted: yv19l0
  text: '{name} {count} 个'
phrases.count-ready:
  source: g1ucca
  linted: og7itz
  text: '{found} 个就绪'
phrases.does-not-exist:
  source: im2t8z
  linted: iua794
  text: '{object} 不存在'
phrases.either:
  source: xptrms
  linted: 710vkh
  text: '{one} 或 {other}'
phrases.empty-output:
  source: 6ca2h5
  linted: 23qk7o
  text: 没有输出
phrases.every-port:
  source: 0vka12
  linted: 9n8uew
  text: 所有 {protocol} 端口
phrases.exists:
  source: 0njf3j
  linted: 5f4hup
  text: '{object} 存在'
phrases.field-changed:
  source: 5lm258
  linted: 2a3a01
  text: '{object} 的 {field} 被改动了'
phrases.field-instead:
  source: k7fpgr
  linted: tqowcl
  text: '{object} 的 `{field}` 是 `{found}`，而不是 `{wanted}`'
phrases.field-is:
  source: g3w812
  linted: j0ovpg
  text: '{object} 的 `{field}` 是 `{found}`'
phrases.field-missing:
  source: 9k7kkt
  linted: b6xu7z
  text: 没有设置 `{field}` 字段
phrases.field-not-set:
  source: he8dx7
  linted: jr8wsc
  text: '{object} 没有设置 `{field}`'
phrases.file-contains:
  source: 7x6tib
  linted: d25dg9
  text: '`{file}` 的内容是 `{output}`'
phrases.file-absent:
  source: azxpl0
  linted: y8lf1t
  text: '`{file}` 不存在'
phrases.file-empty:
  source: 7tge6y
  linted: ws0h0x
  text: '`{file}` 是空文件'
phrases.flow-dropped:
  source: hcme8k
  linted: agi0pb
  text: '{flow}被丢弃'
phrases.flow-goes-to:
  source: ekvnt2
  linted: pqnn7n
  text: '{flow}转到了 {destination}:{port}'
phrases.flow-leaves-as:
  source: 9kpq1x
  linted: 1j86jm
  text: '{flow}发出时的源地址是 {source}'
phrases.form-bytes:
  source: gywwa4
  linted: qdcp1h
  text: 表示大小的值，例如 128Mi 或 134217728
phrases.form-choice:
  source: 8maegt
  linted: i4jod1
  text: 以下选项之一：{options}
phrases.form-count:
  source: 8ca42i
  linted: qg8tfa
  text: 整数
phrases.form-cpu:
  source: fzas9o
  linted: cju2u1
  text: CPU 数量，例如 500m 或 0.5
phrases.form-list:
  source: bpyp1d
  linted: 9oalf0
  text: 由以下选项组成的列表：{options}
phrases.form-ms:
  source: zuh8ss
  linted: go8vdf
  text: 时长，例如 31 或 31 毫秒
phrases.form-number:
  source: 13hhgj
  linted: zdf9ce
  text: 数字，例如 0.5 或 1/2
phrases.form-order:
  source: u25sqv
  linted: 90qx87
  text: 以下各项各出现一次：{steps}
phrases.form-percent:
  source: 447hde
  linted: 9jdqa0
  text: 百分比，例如 40 或 40%
phrases.form-s:
  source: lasmjw
  linted: d7cuf3
  text: 时长，例如 31 或 31 秒
phrases.form-table:
  source: blgbmq
  linted: ozw5qt
  text: 表格的每一格都有值
phrases.form-text:
  source: o1oqft
  linted: qui3s0
  text: 简短的文本
phrases.gets-no-response:
  source: jnkjyz
  linted: yg70nb
  text: '{from} 收不到响应'
phrases.gone:
  source: 6vn4si
  linted: ucujnj
  text: 已不存在
phrases.grant-in-cluster:
  source: lk94a6
  linted: elmkrs
  text: '{subject} 可以在整个集群中对 `{resource}` 执行 `{verb}`'
phrases.grant-in-namespace:
  source: 82ya2v
  linted: jp5wds
  text: '{subject} 可以在 {namespace} 中对 `{resource}` 执行 `{verb}`'
phrases.grant-to-role:
  source: 77uqkc
  linted: dv08n5
  text: 所有拥有 {role} 角色的主体
phrases.has-addresses:
  source: su394a
  linted: 0l4c46
  text: '{host} 的地址是 {addresses}'
phrases.has-no-address:
  source: k04w1l
  linted: 71u5sw
  text: '{host} 没有地址'
phrases.in-object:
  source: hjbqfh
  linted: 73v2ts
  text: 在 {object} 中：{found}
phrases.is-different:
  source: z4n3we
  linted: nfaahj
  text: '{object} 不一致'
phrases.it-happened:
  source: dg6069
  linted: mqxb7u
  text: 这种情况发生了
phrases.labeled-pod:
  source: qzfbb7
  linted: xnfuv7
  text: '{namespace} 中带有 {labels} 标签的 Pod'
phrases.limit-cpu:
  source: inwlu4
  linted: s2kuv2
  text: '{count} 秒处理器时间的上限'
phrases.limit-events:
  source: t9aaou
  linted: 98mbcg
  text: '{count} 个模拟事件的上限'
phrases.limit-memory:
  source: xyy45i
  linted: 2evddu
  text: '{mebibytes} MiB 内存的上限'
phrases.limit-runs-differ:
  source: 0qocc8
  linted: 3p0yv9
  text: 模拟器的故障：同一个测试运行两次，结果却不同
phrases.limit-silence:
  source: x4qapq
  linted: uhg550
  text: '{seconds} 秒没有进展的时限'
phrases.listed:
  source: hrk8i8
  linted: cneo2w
  text: '{one}、{other}'
phrases.new-flow:
  source: i26gh2
  linted: ovst3g
  text: 从 {from} 到 {destination}:{port} 的新 {protocol} 流
phrases.no-address:
  source: w4f9z6
  linted: k1g94a
  text: 没有地址
phrases.no-default-route:
  source: 3f17rw
  linted: s0g0u7
  text: '{host} 没有经过 {gateway} 的默认路由'
phrases.no-endpoints:
  source: 2lox40
  linted: ijafk5
  text: 没有端点
phrases.no-health-check:
  source: 1v49ev
  linted: z94a4d
  text: 没有对 {name} 做健康检查
phrases.no-output:
  source: zysp72
  linted: poeq80
  text: 没有输出，退出码为 {exitCode}
phrases.no-ready-replica:
  source: si014q
  linted: wrbp7s
  text: '{object} 没有就绪的副本'
phrases.no-response:
  source: mlbwov
  linted: 5fulu2
  text: 没有响应
phrases.no-response-from-pod:
  source: k0wlc4
  linted: tnxav6
  text: '{pod} 没有响应'
phrases.no-server:
  source: tdd5r5
  linted: vgcngc
  text: 没有服务器
phrases.no-succeeded-pod:
  source: 211cmw
  linted: i1uiiw
  text: '{object} 没有运行成功的 Pod'
phrases.no-such-object:
  source: zt71y2
  linted: 72yxcr
  text: 没有这个对象
phrases.no-such-pod:
  source: eycted
  linted: a45lcg
  text: 没有 Pod
phrases.no-value:
  source: pjqgcf
  linted: ba03oe
  text: 无
phrases.node-drops:
  source: hy0mcf
  linted: cj14ma
  text: '{node} 丢弃了{packet}'
phrases.node-has-no-route:
  source: 6k69wb
  linted: voogwd
  text: '{node} 没有路由可以转发{packet}'
phrases.node-lets-through:
  source: 5v529r
  linted: ilc46r
  text: '{node} 放行了{packet}'
phrases.node-translates:
  source: 80ajif
  linted: palbbe
  text: '{node} 对{packet}做了地址转换'
phrases.none-of:
  source: eouufa
  linted: d5yvel
  text: 没有 {type}
phrases.not-boolean:
  source: pyxgjl
  linted: 1k4cai
  text: 条件的结果既不是 true，也不是 false
phrases.not-forwarded:
  source: ftlhhs
  linted: 16v1zn
  text: 没有经 IPVS 转发的连接
phrases.not-set:
  source: j1xogx
  linted: prm8my
  text: 未设置
phrases.not-true:
  source: 4262et
  linted: auwjip
  text: 条件不成立
phrases.nothing-tested:
  source: fhocww
  linted: fam5w6
  text: 检查项的命令未能执行测试：{error}
phrases.nothing:
  source: iqh9ii
  linted: xdv0mz
  text: 无
phrases.nowhere:
  source: rblxpk
  linted: 4tofy4
  text: 不在任何节点上
phrases.on-no-node:
  source: 0e9zaz
  linted: 595k72
  text: 未分配节点（Pending）
phrases.on-node-changed:
  source: 5quv7u
  linted: vmrx0u
  text: '{node} 上的 {name} 被改动了'
phrases.on-node-deleted:
  source: 4yao9k
  linted: qiw53s
  text: '{node} 上的 {name} 被删除了'
phrases.on-node-stopped:
  source: dm81hw
  linted: ioafw3
  text: '{node} 上的 {name} 被停止了'
phrases.one-port:
  source: 0zumc9
  linted: zvcxs0
  text: '{protocol} 端口 {port}'
phrases.packet-between:
  source: ptfpnd
  linted: 72l4nw
  text: 从 {source} 到 {destination} 的数据包（{kind}）
phrases.ping-between-nodes:
  source: d5nfh3
  linted: 6q1sry
  text: 从 {from} 上的 {source} 发往 {to} 上的 {destination} 的 ping 包
phrases.ping-flow:
  source: 08fo3i
  linted: jglydy
  text: 从 {from} 到 {destination} 的 ping 包
phrases.ping-lost:
  source: yd0xkf
  linted: yqvma2
  text: '{from} 发出的 ping 包到不了 {to}'
phrases.ping-masqueraded:
  source: k536j1
  linted: phc1iz
  text: '{ping}经过了地址伪装'
phrases.ping-translated:
  source: 00v1cn
  linted: 1pqlmn
  text: '{from} 发出的 ping 包在 {at} 被改写了地址'
phrases.ping-ttl:
  source: oc1wwg
  linted: n36fhj
  text: 从 {from} 到 {to} 的 ping 包，TTL 为 {ttl}
phrases.ping-tunneled:
  source: jwpp2i
  linted: mlqcwy
  text: 从 {from} 到 {to} 的 ping 包走了 VXLAN
phrases.ping-unanswered:
  source: 8u7vpl
  linted: 3xwoik
  text: '{ping}没有收到应答'
phrases.pod-at:
  source: ee28cw
  linted: pmimlb
  text: 地址为 {source} 的 Pod
phrases.port-range:
  source: khbjg4
  linted: u2mkcg
  text: '{protocol} 端口 {first}-{last}'
phrases.probe liveness:
  source: m0cpp5
  linted: xxwc2x
  text: 存活
phrases.probe startup:
  source: j5qte7
  linted: sec4bh
  text: 启动
phrases.reply-lost:
  source: 5xg9zn
  linted: vg388c
  text: '{to} 的回包到不了 {from}'
phrases.request-failed:
  source: 7su4bg
  linted: bbmumj
  text: '{request} 失败（{error}）'
phrases.request-reached:
  source: 3rokvc
  linted: 9o9a02
  text: '{request} 的去向：{backend}'
phrases.requests-failed:
  source: 98tgtt
  linted: brysol
  text: '{failed}/{requests} 个请求失败'
phrases.sees-as:
  source: fx4p3k
  linted: rpklas
  text: 在 {server} 看来，{from} 的地址是 {seen}
phrases.shop-late-receipt:
  source: 6zuxje
  linted: oczuca
  text: 有一张收据用时或已等待 {seconds} 秒，上限是 {limit} 秒
phrases.shop-lost-orders:
  source: 39uwmb
  linted: 9fdqeu
  text: 已接受的 {total} 个订单中，有 {count} 个已不在数据库里
phrases.shop-lost-receipts:
  source: z91bqk
  linted: zs98lf
  text: '{total} 张收据中，有 {count} 张从未发出，也已不在队列里'
phrases.shop-no-orders:
  source: 3lv47f
  linted: bofglh
  text: 茶叶店没有接受任何订单
phrases.shop-no-report:
  source: aa9hjf
  linted: fk958j
  text: 还没有完成任何报表
phrases.shop-no-report-sent:
  source: z8gzdk
  linted: 5x068d
  text: 还没有报表送达 {url}
phrases.shop-no-requests:
  source: x8jpfo
  linted: yldk6t
  text: 还没有顾客收到响应
phrases.shop-old-report:
  source: ps06lz
  linted: nv3dh0
  text: 最近一份报表生成于 {seconds} 秒前，上限是 {limit} 秒
phrases.shop-refused:
  source: xgwx15
  linted: xpfdeh
  text: '{total} 个订单中有 {failed} 个失败，最后一次是因为无法建立连接'
phrases.shop-repeated-receipts:
  source: c645fo
  linted: ylxo9h
  text: '{total} 张收据中，有 {count} 张被重复发送'
phrases.shop-status:
  source: 9e6j26
  linted: h0894f
  text: '{total} 个订单中有 {failed} 个失败，最后一次的 HTTP 状态码是 {status}'
phrases.shop-timeout:
  source: izxtf6
  linted: 9lykgv
  text: '{total} 个订单中有 {failed} 个失败，最后一次是超时'
phrases.slow-failure:
  source: 465j1z
  linted: 70gght
  text: 发现 {name} 故障最长需要 {seconds} 秒
phrases.slow-recovery:
  source: lzetfy
  linted: oanw9w
  text: 发现 {name} 恢复最长需要 {seconds} 秒
phrases.some-failed:
  source: e9fzt5
  linted: nzjq6y
  text: '{total} 次中有 {failed} 次失败（{error}）'
phrases.source-ranges-exclude:
  source: otuq9k
  linted: my2on7
  text: '{service} 允许的源地址范围不包含 {address}'
phrases.still-exists:
  source: 985xvw
  linted: 26ibvj
  text: '{name} 仍然存在'
phrases.the-object:
  source: 364ik2
  linted: b757hb
  text: 该对象
phrases.there-is-no:
  source: 3w70y2
  linted: n4allp
  text: '{kind} {name} 不存在'
phrases.traffic-allowed:
  source: pmohil
  linted: mklvgt
  text: 从 {from} 到 {to} 的流量可以通过（{ports}）
phrases.traffic-blocked:
  source: g8h5ay
  linted: 89mgyh
  text: 从 {from} 到 {to} 的流量被拦截（{ports}）
phrases.lookalike-in-command:
  source: euqik0
  linted: s67v64
  text: 这条命令含有{name}（{character}）。如果你想输入的是“{plain}”，把它改过来。
phrases.lookalike-in-line:
  source: s05rnx
  linted: ecihlh
  text: 答案的第 {line} 行含有{name}（{character}）。如果你想输入的是“{plain}”，把它改过来。
phrases.typed-lookalike:
  source: fidhap
  linted: v3n7zc
  text: 'workbook: 这条命令含有{name}（{character}）。如果你想输入的是“{plain}”，把它改过来。'
phrases.unlabeled-pod:
  source: ipilhf
  linted: 58chq7
  text: '{namespace} 中不带标签的 Pod'
phrases.was-deleted:
  source: t28u7v
  linted: kqv2xx
  text: '{object} 被删除了'
phrases.weight-of:
  source: v0n4ab
  linted: sxthel
  text: '{name} 占 {weight}'
phrases.weights:
  source: zrrg9s
  linted: zwdxtq
  text: 权重：{weights}
phrases.with-header:
  source: 5zk1c9
  linted: j1axcr
  text: '{request}（带 {header}）'
phrases.workload-without-pod:
  source: 4t37hn
  linted: 0k1u3o
  text: '`{workload}` 没有 Pod'
report.notSure:
  source: e6zzf6
  linted: c4b8mu
  text: 不确定
report.yes:
  source: 99mfo6
  linted: dg7hfb
  text: 是
report.no:
  source: cx21f6
  linted: pa4f8b
  text: 否
report.or:
  source: racgzv
  linted: vj8jfj
  text: 或
report.labeled:
  source: p4jv71
  linted: 1wdsof
  text: '{label}：{value}'
report.times.s:
  source: wto1ko
  linted: usd29n
  text: '{value} 秒'
report.times.ms:
  source: cn5te5
  linted: 1l25ak
  text: '{value} 毫秒'
report.answersHead:
  source: ydx5mv
  linted: 81dmry
  text: 你的预测。在每个冒号后写一个答案，也可以写 not-sure 表示不确定。
report.commandsHead:
  source: 4i9uic
  linted: eq49gf
  text: 在这里写命令，每行一条，按顺序执行。`sleep 10` 表示等待十秒模拟时间。
report.notSimulated.head:
  source: m5m4dx
  linted: ch0rue
  text: 这个答案用到了未模拟的功能，所以无法完整判定。如果你的解法依赖该功能，它在真实集群上可能是正确的；否则以这个结果为准。
report.notSimulated.advised:
  source: hamwim
  linted: pxaotb
  text: '`{command}` 用到了未模拟的功能：{what}；{instead}。'
report.notSimulated.plain:
  source: 8tcb7a
  linted: ulnx1p
  text: '`{command}` 用到了未模拟的功能：{what}。如果你的答案依赖它，请改用效果相同的其他命令或选项。'
report.notSimulated.flag:
  source: nad33h
  linted: qb38rs
  text: 未模拟
report.notes.yamlSlip:
  source: 3h966z
  linted: 5wt0u1
  text: '{file}：{slip}。{repair}'
report.notes.lookalikeInFile:
  source: w1rx7u
  linted: 9nj4x3
  text: '{file} 第 {line} 行含有{name}（{character}）。如果你想输入的是“{plain}”，把它改过来。'
report.notes.lookalikeInCommand:
  source: wjytzq
  linted: kjlk05
  text: 命令 `{command}` 含有{name}（{character}）。如果你想输入的是“{plain}”，把它改过来。
report.notes.danger:
  source: krb24e
  linted: 2g0sde
  text: 这一点不扣分，但在真实集群中有风险。{danger}
report.notes.ignoredField:
  source: p75k54
  linted: oag6ug
  text: '`{command}` 用到了未模拟的功能：{what}。这不是检查未通过的原因。'
report.notes.notApplied:
  source: yuh5un
  linted: bpj71f
  text: '{file} 还没有提交到集群，所以没有生效。如果它是答案的一部分，请执行 `kubectl apply -f {file}`。'
report.notes.skippedFiles:
  source: 7d3spg
  linted: dqt38y
  text: 评分器跳过了其他工具的文件，以及没有被 kustomization 或 Chart 引用的隐藏文件：{files}
report.notes.unreadableFiles:
  source: m2w4kd
  linted: gatu6g
  text: 评分器跳过了二进制文件和超过 1 MiB 的文件：{files}
report.notes.tooManyFiles:
  source: oyetcy
  linted: 38zrld
  text: 答案最多只能有 {max} 个文件。这份答案有 {count} 个，所以都没有参与评分。
report.notes.commandFailed:
  source: gny3xq
  linted: 57xg78
  text: 命令 `{command}` 执行失败，退出码为 {exitCode}：{error}
report.simulatedOnly.custom:
  source: u54blh
  linted: onpal8
  text: 自定义实验只能在模拟器中评分。
report.simulatedOnly.answers:
  source: mpv4ar
  linted: v5kwmm
  text: 该实验只有问答题，没有可以提交到集群的内容。
report.simulatedOnly.commands:
  source: 4tt95u
  linted: 5aa7px
  text: 该实验的答案是一组命令，只能在模拟集群中运行。
report.simulatedOnly.program:
  source: 0m761o
  linted: fpmlcd
  text: 该实验的答案是程序，要在本书自带的沙箱中运行。
report.simulatedOnly.add-ons:
  source: 99viy0
  linted: dffdob
  text: 该实验需要一些附加组件，你的集群可能没有安装。
report.simulatedOnly.whole-cluster:
  source: nogskp
  linted: 4jyod2
  text: 该实验的答案会改动整个集群，影响其他用户。
report.simulatedOnly.own-nodes:
  source: va4gbs
  linted: dtyt5x
  text: 该实验需要的节点和镜像只有模拟集群才有。
report.simulatedOnly.no-scheduler:
  source: 5b96h7
  linted: 6j1myr
  text: 该实验需要一个调度器已停止的集群。
report.simulatedOnly.several-writers:
  source: na4y9w
  linted: xdlq64
  text: 该实验需要其他客户端在你两次提交清单之间写入同一个对象。
report.simulatedOnly.process:
  source: e13scg
  linted: na6dy8
  text: 该实验测试进程如何处理信号，而 API 对象不会记录这些。
report.checkFails:
  source: 3v02lg
  linted: 7yz8xq
  text: 检查项未通过
report.bound:
  source: 2fyk5p
  linted: h8crgr
  text: '{count} 轮测试全部通过，每轮的故障时序各不相同。'
answerForm.complaint:
  source: n5yz63
  linted: 6bbv2g
  text: 预期：{expected}；实际：{found}
answerForm.oneOf:
  source: xqpr39
  linted: vetoip
  text: '{ids} 之一'
answerForm.allOf:
  source: cm2ywl
  linted: myzaqi
  text: '{ids} 中的每一项'
answerForm.text:
  source: o1oqft
  linted: qui3s0
  text: 简短的文本
answerForm.list:
  source: nulbg5
  linted: ymu5r5
  text: 列表，例如 [{ids}]
answerForm.once:
  source: ul5lm3
  linted: v90q48
  text: 每个 ID 只出现一次
answerForm.mapping:
  source: vhp79p
  linted: y3bgf9
  text: '映射，例如 `{key}: …`'
rules.guard:
  source: nf8n85
  linted: qmuabk
  text: '{title}。'
rules.mayChange:
  source: bxdpml
  linted: 20cm2j
  text: 可以创建对象。已有的对象中，只能修改：{list}。
rules.mustKeep:
  source: jrs634
  linted: qfptij
  text: 不要修改：{list}。
rules.mustSurvive:
  source: hfl6qy
  linted: bt7ub7
  text: 不要删除或重建：{list}。
rules.object:
  source: 617jkz
  linted: wbnayu
  text: '{kind} `{name}`'
rules.anyObject:
  source: znzr7x
  linted: m2o6bg
  text: 任何 {kind}
rules.inNamespace:
  source: mv083q
  linted: vljm6a
  text: 命名空间 `{namespace}` 中的 {object}
rules.onNode:
  source: 9147pz
  linted: k22mqj
  text: '`{node}` 上的 `{name}`'
rules.wholeNode:
  source: vcbsv0
  linted: r8i934
  text: '`{node}` 的配置'
rules.fieldsOf:
  source: zqceuu
  linted: jg2u36
  text: '{object} 的 {fields}'
rules.image:
  source: 2833xr
  linted: f44zm1
  text: 镜像
rules.command:
  source: owiu2e
  linted: 8ygd2y
  text: 命令
rules.podTemplate:
  source: d9nhpd
  linted: ecea7z
  text: Pod 模板
rules.podMetadata:
  source: ixb6zq
  linted: mjzqvk
  text: Pod 模板的元数据
rules.containerList:
  source: ormm1t
  linted: jv8v1u
  text: 容器列表
