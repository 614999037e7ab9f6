usage:
  source: acu1lh
  linted: k0fqtg
  text: drill 需要 PATH：清单文件、清单目录、kustomization、chart，或者表示标准输入的 -
unknownChoice:
  source: atyk30
  linted: vningg
  text: '{name} 必须是 {known} 之一，不能是“{text}”'
notSeconds:
  source: 22z0k1
  linted: mb31c8
  text: --start-seconds 必须是 0 到 {max} 之间的数，不能是“{text}”
stdinTwice:
  source: 3847y7
  linted: 4y93eu
  text: 标准输入只能读取一次，因此只能有一个参数是 -
noPatchSaved:
  source: kq17dr
  linted: xkj0h7
  text: 没有可保存的补丁，所以没有写入 {file}
notExportDirectory:
  source: j4rnnj
  linted: by3j7o
  text: --export-patch 需要单独的目录，而这个文件不属于导出的内容；请换一个目录
exportEdited:
  source: eh20gy
  linted: we1h7l
  text: 这个导出的文件已被编辑过，所以不会覆盖它；请换一个目录，或删除它
reasonAlone:
  source: u1nrdi
  linted: y0gyvu
  text: --reason 是 --save-baseline FILE 中新条目的理由，必须与该选项一起使用
patchExists:
  source: 983fjo
  linted: h1dwzs
  text: 此文件可能含有你自己的修改；请同时把它传给 --patch 以保留这些修改，或换一个文件名
baselineExists:
  source: k68tok
  linted: tkp5r6
  text: 这个文件已经存在；请同时把它传给 --baseline 以保留其中的理由，或者换一个文件名
baselineComment:
  source: zvz1z6
  linted: grszqo
  text: '`workbook drill --baseline` 接受的失败。每一项都需要理由。'
baselineSaved:
  source: h4lepl
  linted: 5frbwk
  text: '{file} 新增了 {count} 个条目'
baselineNeedsReasons:
  source: yf2ty7
  linted: 9wdmtd
  text: 请为 {file} 的每个新条目写上理由，--baseline 会拒绝没有理由的条目
progress:
  source: hhfwk0
  linted: d0rh09
  text: 第 {number} 个，共 {total} 个：{workload}
progressTogether:
  source: c1oiii
  linted: za8ikp
  text: 正在一起验证补丁，第 {number} 个，共 {total} 个：{workload}
workloadHeading:
  source: hw8uq7
  linted: gbcjyv
  text: 工作负载
seconds:
  source: lh74v2
  linted: u3p1j2
  text: '{seconds} 秒'
legend:
  source: u46jwe
  linted: j0de86
  exempt: true
  text: ✓ 通过，✗ 未通过，~ 已接受，? 未演练。时间表示请求失败持续了多久。
causesHeading:
  source: dwwe2y
  linted: nt8hsw
  text: 原因
causeSummary:
  source: o7krjj
  linted: giiau6
  text: '{cause} 导致 {count} 个工作负载未通过 {drills}（其中 {patched} 个有补丁）'
withChapter:
  source: toor26
  linted: e4xe2j
  text: '{cause}（章节：{chapter}）'
example:
  source: igp8e8
  linted: 9jf7dj
  text: 以 {subject} 为例：{text}
allWorkloads:
  source: 442uca
  linted: 718dff
  text: 所有工作负载
allWorkloadsBut:
  source: xah3k6
  linted: sw1huc
  text: 除 {names} 以外的所有工作负载
noPatchHeading:
  source: lgl9nd
  linted: two7hf
  text: 没有补丁的失败
untriedDrillsHeading:
  source: zkjoa9
  linted: nn3mi0
  text: 无法运行的演练
assumptionsHeading:
  source: 7qpk1h
  linted: 4u65ul
  text: 假设
anyContainer:
  source: voumv3
  linted: s4hs2y
  text: 容器
heading:
  source: dklrhn
  linted: g36mue
  text: '{workload}（{place}）：{services} 后面有 {count} 个副本'
failedRuns:
  source: 9ixhqg
  linted: 1ek87m
  text: '{observed}{total} 次测试运行中有 {failed} 次未通过。'
cause:
  source: ly15my
  linted: ju3et7
  text: 原因：{cause}（章节：{chapter}）
fix:
  source: 7s6b9h
  linted: uwntd9
  text: 修复方法（{total} 次测试运行全部通过）：{changes}
patchHeading:
  source: fynyqx
  linted: 9a6jg6
  text: 合并后的补丁：
patchAdvice:
  source: ib3u2x
  linted: svefn1
  text: 用 --save-patch FILE 保存补丁，再用 --patch FILE 一起验证。
exportAdvice:
  source: wzo8hr
  linted: xt0shq
  text: --export-patch DIR 会把补丁写成 Kustomize 组件，或者 Helm 的 values 或后置渲染器。
detailsAdvice:
  source: 1d7pfr
  linted: 0m8lhc
  text: --details 会列出每个工作负载的结果和补丁，--workload NAME 只演练其中一个。
more:
  source: mtgsgm
  linted: xq2tut
  text: '{names}，另有 {count} 项'
summary:
  source: x6jhyu
  linted: 0sp0sv
  text: '{passed} 项通过，{failed} 项未通过，{untried} 项未演练'
withAccepted:
  source: mbkvh2
  linted: 5elmv2
  text: '{summary}，{count} 项已接受'
unmatchedRule:
  source: 5qtb3l
  linted: m5o61b
  text: 每项已接受的失败仍然存在
invalidRule:
  source: 102ar8
  linted: cvcey9
  text: 输入可以读取
contradictionRule:
  source: id0wwa
  linted: akn9co
  text: 各对象相互一致
warningRule:
  source: 9zazwr
  linted: pf5hmt
  text: 没有疑似错误之处
untriedRule:
  source: 5woywj
  linted: hprrpr
  text: Service 后面的每个工作负载都能演练
