accepted:
  source: f1ftmo
  linted: 50iubo
  text: 被判为通过
alternatives:
  source: jwt08g
  linted: hkg12o
  text: 其他正确答案
bindsClusterAdmin:
  source: 4hw4em
  linted: exkc5f
  text: 额外绑定 cluster-admin
blocked:
  source: rhgdt4
  linted: 67sff0
  text: 被报告为受阻于 {check}
checksNeeded:
  source: izazdz
  linted: un60pp
  text: 每个检查项都有必要
checksRedundant:
  source: fmw9i3
  linted: 6lluwe
  text: 标为冗余的检查项确实冗余
cueScore:
  source: p3wz0c
  linted: it99vd
  text: 得分率为 {percent}%，上限为 {limit}%
echoes:
  source: ui03n4
  linted: qq8ze3
  text: 照搬参考答案的输出
echoesPassed:
  source: ddw417
  linted: 8lycbw
  text: 通过了 {checks}
engineKeys:
  source: u357g1
  linted: zkapay
  text: 由引擎得出的标准答案
explanationTooShort:
  source: 4ovmtd
  linted: ugle1e
  text: '{option} 的解析不足 {least} 个词'
harmlessChanges:
  source: 9jsaly
  linted: uk9x3f
  text: 无害改动
idleChecks:
  source: 3ju5af
  linted: xy182o
  text: 没有哪个错误答案需要靠这些检查项拦下：{checks}；请在 `redundant` 中说明原因
keyDiffers:
  source: j9rujm
  linted: pv2hdr
  text: 引擎得出 {found}，标准答案却是 {key}
keyJudgedWrong:
  source: sb8rnx
  linted: sxq3ft
  text: 它自己的标准答案被判为错误
lastOption:
  source: sno0m8
  linted: kh7945
  text: 最后一个选项
longestOption:
  source: l0hfqh
  linted: vc6nga
  text: 最长的选项
messageTooLong:
  source: 727s2h
  linted: 7aifod
  text: 消息有 {words} 个词，超过了 {limit} 个
middleOption:
  source: 6ad57r
  linted: 6sy6zv
  text: 中间的选项
mistakes:
  source: hrazec
  linted: 1vcr1o
  text: 错误答案
mostQualifiedOption:
  source: 4b8q9k
  linted: 2n072w
  text: 限定词最多的选项
mutantsKilled:
  source: fnvuw1
  linted: 555fak
  text: 每个变异体都已杀死或经确认豁免
neededChecks:
  source: eg53vp
  linted: 1fo6wq
  text: 其实有必要：{checks}
noExperiment:
  source: 1fku0e
  linted: j5s44l
  text: 没有演示 {name}
noMisconception:
  source: 77daqu
  linted: ake30r
  text: 没有误区 {id}
noOptionText:
  source: g009ru
  linted: 6lc30f
  text: '{option} 缺少文本'
noSource:
  source: mhgcnb
  linted: og8qlt
  text: 没有出处
noWords:
  source: 1y9v0w
  linted: 47m14a
  text: 没有文本
optionLikeStem:
  source: h84bza
  linted: x3c5t3
  text: 与题干用词重合最多的选项
otherMessage:
  source: 5du3zl
  linted: 6saa3o
  text: 得到的消息是 {found}，而不是 {expected}
pureRecall:
  source: cozr8y
  linted: c1wtwf
  text: 纯记忆题
referencePasses:
  source: mkfod6
  linted: shx7ak
  text: 参考答案能通过
referencePassesInWholeCluster:
  source: pada3u
  linted: rcse2z
  text: 参考答案在学员的集群中能通过
refersToPosition:
  source: rsxnlu
  linted: kv3gs2
  text: “{position}”指的是选项位置，但选项顺序会打乱
refused:
  source: fdrtml
  linted: uugvm7
  text: 被判为不通过：{failures}
refusedByOther:
  source: 9amctk
  linted: xc6fc4
  text: 没有被预期的检查项拦下，拦下它的是：{failures}
showsNothing:
  source: x3dkae
  linted: t07cqk
  text: 错误的修复 {sample} 没有显示出哪里出了问题，因为 `{line}` 没有任何输出
runDiffers:
  source: rqs9fb
  linted: 8ssanb
  text: 运行得出“{found}”，与标准答案不符
sameDigest:
  source: bjirt4
  linted: mtq2d5
  text: 两次的摘要相同
shortestOption:
  source: 84c7l9
  linted: 6d6c9n
  text: 最短的选项
signOffsNeeded:
  source: 15h5r3
  linted: iftlm1
  text: 每项豁免都有必要
staleSignOffs:
  source: jtjfpe
  linted: 0bsws5
  text: 存活的变异体中没有这些名称：{names}
starterFails:
  source: h5nmbw
  linted: 5qt1bc
  text: 除防护检查项外，初始文件通不过任何检查项
survivors:
  source: ige3pq
  linted: 0v6zfj
  text: 以下变异体存活：{mutants}
tooFewCases:
  source: hojkkt
  linted: yhopt0
  text: '{what}只有 {count} 个，至少需要 {least} 个'
twoDigests:
  source: ynv14n
  linted: 6gieaw
  text: '{one} 和 {other}'
typedBareLists:
  source: o8ekjt
  linted: annaee
  text: 不带方括号的列表
typedCapitalKeys:
  source: 4xsvim
  linted: ovs5yy
  text: 键中的大写字母
typedCurlyQuotes:
  source: 8otbc8
  linted: apvylv
  text: 弯引号
typedFullStop:
  source: j0cxlj
  linted: nl45l1
  text: 末尾的句号
typedFullWidth:
  source: 6d9ww5
  linted: z4cef9
  text: 全角字符
typedLabels:
  source: urwaxj
  linted: 0xzceq
  text: 选项的显示文本
typedLeadingZero:
  source: 2119fv
  linted: 5zhbq0
  text: 前导零
unfilledPlaceholder:
  source: ihkgik
  linted: 3yxjl2
  text: 消息中有未填充的位置：{message}
wrongInStarter:
  source: 1mstv3
  linted: u171d7
  text: 以下检查项的结果不符合预期：{checks}
