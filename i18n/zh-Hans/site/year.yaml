title:
  source: e4jhve
  linted: 42mnqo
  text: 你的项目
lead:
  source: 8f7sd2
  linted: 7x6mlr
  text: 分阶段搭建一个应用，再看它如何度过故障不断的一年。
loading:
  source: fun66j
  linted: mvelcf
  text: 正在加载项目……
unknown:
  source: 8pseym
  linted: tqrakt
  text: 本站没有包含该阶段的项目。
solvedStages:
  source: v4pf39
  linted: 3hb97d
  text: 已完成 {count} 个阶段，共 {total} 个
continue:
  source: 2fqsms
  linted: 5lzh0z
  text: 继续第 {number} 阶段
begin:
  source: 2wyntb
  linted: flkqe8
  text: 开始第 1 阶段
inChapter:
  source: wyjzgf
  linted: d3rjjh
  text: 约 {minutes} 分钟。需要用到“{title}”及之前各章的内容。
passed:
  source: 2nwd3q
  linted: 9swafm
  text: 已通过
year:
  source: 9lqh8g
  linted: 3i7svx
  text: 全年回放
play:
  source: kvs43c
  linted: 8uqsxb
  text: 用我的文件回放全年
playOwn:
  source: 52bulp
  linted: auoaey
  text: 回放我的这一年
playAgain:
  source: vfz0hl
  linted: kg0b69
  text: 用我当前的文件再回放一次
cancel:
  source: e7ap4i
  linted: efm2ba
  text: 取消
simulating:
  source: q8eesu
  linted: 5r4lag
  text: 正在模拟第 {number} 天，共 {total} 天……
refused:
  source: p2v7cv
  linted: qnfbzr
  text: '{side}：文件部署失败，因此这一年只用上了其中一部分。{output}'
stopped:
  source: ujevzs
  linted: nxsjp8
  text: 这一年所需的模拟事件超过了一次检查的上限，已停止运行。
failed:
  source: zwm06t
  linted: ivrk63
  text: 无法回放这一年：{cause}
damaged:
  source: 6lmbau
  linted: 6lzbwl
  text: 链接中的全年结果已损坏。
outdated:
  source: b8rl6i
  linted: c04z56
  text: 链接中的全年结果来自项目的另一个版本。
fromLink:
  source: tjbmgk
  linted: 2ie7ps
  text: 这个结果来自链接，不是在这里模拟的。
saveImage:
  source: 08vzib
  linted: rybgiz
  text: 保存为图片
notSaved:
  source: 08otxt
  linted: fmkvre
  text: 浏览器无法生成图片。
copyLink:
  source: 0597y4
  linted: 9mqrkb
  text: 复制链接
copied:
  source: dpfmuw
  linted: m4hnpi
  text: 链接已复制
notCopied:
  source: s216vg
  linted: d798gw
  text: 请复制本页地址
linkHelp:
  source: 8yae2c
  linted: w2off0
  text: 链接包含各项指标和应用的名称，不含你的任何文件。
source.own:
  source: ux0hqz
  linted: 6q7irm
  text: 我在第 {number} 阶段的文件
source.reference:
  source: xeo2fd
  linted: s69gfu
  text: 第 {number} 阶段的参考解法
source.starter:
  source: efd015
  linted: a1oztr
  text: 第 {number} 阶段的初始文件
summary:
  source: tg0skt
  linted: yydmuo
  text: 有 {count} 个故障场景的一年
dayOf:
  source: 6hlfey
  linted: vjopeu
  text: 第 {number}/{total} 天
headline.visits:
  source: 8y4wwh
  linted: au7khr
  text: 的访问成功
headline.orders:
  source: xl0nha
  linted: ww5tc5
  text: 的订单下单成功且没有丢失
measure.visits:
  source: l76v1a
  linted: 11lkqs
  text: 访问
measure.orders:
  source: z1kb3i
  linted: km9pri
  text: 订单
measure.stored:
  source: ivs63t
  linted: qavu4j
  text: 数据库
measure.receipts:
  source: 9r3ccq
  linted: grzusm
  text: 收据
measure.report:
  source: 5t9yfa
  linted: hqhnx7
  text: 报表
total.visits:
  source: v6xb0e
  linted: qspkau
  text: '{percent}% 成功'
total.orders:
  source: gh7ips
  linted: by3tr1
  text: '{good}/{total} 下单成功'
total.stored:
  source: zyx7op
  linted: h9g4or
  text: 丢失 {count} 个订单
total.receipts:
  source: 7ota6u
  linted: fhi81s
  text: '{count} 张超时、丢失或重复'
total.report:
  source: 1b0xn1
  linted: 2g0z5r
  text: '{percent}% 的时间未过期'
noOrders:
  source: urn0fn
  linted: q034zv
  text: 没有订单
stages:
  source: mbhlvv
  linted: k0nyyc
  text: 所有阶段
readFirst:
  source: pp8hus
  linted: zznti1
  text: 先读这一章
shopToBuild:
  source: bv19rv
  linted: eizmhw
  text: 你将替店主运维的茶叶店
shopSoFar:
  source: 991lrt
  linted: hlbsax
  text: 第 {number} 阶段完成后的茶叶店（来自参考解法）
finished:
  source: nse3fz
  linted: 7pqrl6
  text: 所有阶段都已完成
finishedLead:
  source: sdc45j
  linted: tp94wd
  text: 你的文件已经逐个经受了故障场景，现在让它们连续经历一遍。
toYear:
  source: rqjfw4
  linted: iwjl45
  text: 前往全年回放
recorded:
  source: diw90b
  linted: iddvoj
  text: 这是本书参考解法的录像：第一家完整的茶叶店对比最终的茶叶店。有了自己的文件后，就可以回放你的这一年。
measureColumn:
  source: c1xjvu
  linted: r6qsh2
  text: 指标
totals:
  source: wryxhf
  linted: xkvwod
  text: 全年数据
explanation:
  source: f72rrc
  linted: arfxy1
  text: 旧文件和新文件会经历同样的 {count} 个故障场景。丢失的数据不会恢复。
offer:
  source: 4k7bzw
  linted: bumeqq
  text: 下面是本书参考解法的录像。“{own}”可以回放 {count} 天。
node.cordoned:
  source: ldntnq
  linted: izkhqo
  text: '{name} 已封锁'
node.down:
  source: 89zn9a
  linted: fa3axf
  text: '{name} 宕机'
days:
  source: ck15cg
  linted: nlk88p
  text: 日历
dayName:
  source: 3rtktd
  linted: u4f1cs
  text: 第 {number} 天：{name}
previous:
  source: oow9mg
  linted: w6j5dr
  text: 前一天
next:
  source: pqq4ll
  linted: oq0rgj
  text: 后一天
result:
  source: 7n1tmv
  linted: 8x4iw1
  text: 结果
sign.open:
  source: jok9id
  linted: csf1ua
  text: 营业中
sign.closed:
  source: lvkzqf
  linted: tn37sd
  text: 暂停营业
sign.visits:
  source: k7z0a6
  linted: dk5qtb
  text: 访问失败
sign.orders:
  source: hhp2lu
  linted: 4mj3z2
  text: 下单失败
sign.stored:
  source: n4rmg6
  linted: xotkbk
  text: 订单丢失
sign.receipts:
  source: qt1nma
  linted: yba8kr
  text: 收据超时
sign.report:
  source: 0tk73x
  linted: 52soze
  text: 报表迟到
paged:
  source: 7sbj1d
  linted: m7ei3e
  text: 告警！
bothSides:
  source: v7d9kt
  linted: xbkpjw
  text: 这一天，两家店看起来一样
cost:
  source: be18t7
  linted: 28rtua
  text: 这一天损失了 {amount}。
noCost:
  source: e6blqy
  linted: 5pi9y4
  text: 没有一位顾客受影响。
customer.served:
  source: m4s921
  linted: hty8lo
  text: 看到了页面
customer.bought:
  source: sj0c80
  linted: umelic
  text: 买到了茶
customer.waiting:
  source: zpfpg7
  linted: uc7e3j
  text: 在等收据
customer.refused:
  source: 1xmupu
  linted: ibmhde
  text: 失望而归
customerHelp:
  source: xvkzhz
  linted: c7dlb9
  text: 每个小人代表一天中的一个时段，显示这段时间顾客遇到的最坏情况。日历中，绿色表示防护起了作用，琥珀色表示没有防护起作用。
soFar:
  source: y8rz1r
  linted: hwngyx
  text: 今年到目前为止
upNext:
  source: t1hgjg
  linted: puntbu
  text: 接下来：{name}
noLetter:
  source: h5zk4a
  linted: 9ihbvj
  text: 等你自己的茶叶店完成所有阶段并回放全年，店主就会给你留言。
ordersSoFar:
  source: skwkpe
  linted: m2a736
  text: 今年已有 {count} 个订单
