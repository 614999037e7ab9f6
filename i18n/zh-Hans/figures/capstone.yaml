(top)/explorable1.title:
  source: a8lqy5
  linted: 61udto
  text: 能上生产环境了吗？
(top)/explorable1.caption:
  source: i0fbus
  linted: ekcaw7
  text: 选一个故障场景，然后改进清单，直到网站能挺过去。
(top)/explorable1.alt:
  source: ktrp8b
  linted: rmkdg2
  text: 客户端向运行在两个节点上的网站发送请求，期间网站更新、节点排空或节点断电。清单越完善，丢失的请求越少。
(top)/explorable1.controls.event.label:
  source: t7o0yu
  linted: w96l6k
  text: 发生的事
(top)/explorable1.controls.event.options.0.label:
  source: 4crr2j
  linted: 8whvv1
  text: 发布
(top)/explorable1.controls.event.options.1.label:
  source: gmmkf9
  linted: 9f5rh3
  text: 排空
(top)/explorable1.controls.event.options.2.label:
  source: t5eflz
  linted: dxonwa
  text: 节点宕机
(top)/explorable1.controls.level.label:
  source: 9l2ywz
  linted: jy9rhc
  text: 清单
(top)/explorable1.controls.level.options.0.label:
  source: xmafgc
  linted: m1mncv
  text: 最简
(top)/explorable1.controls.level.options.1.label:
  source: v5asn2
  linted: z0cz47
  text: + 探针、preStop
(top)/explorable1.controls.level.options.2.label:
  source: kzf8o0
  linted: 8bys7g
  text: + 分散、预算
(top)/explorable1.pictures.0.marks.0.label:
  source: 8ozs02
  linted: l1s45r
  text: 发布 v2
(top)/explorable1.pictures.0.marks.1.label:
  source: 6618jg
  linted: 3kb1d8
  text: 排空 worker-1
(top)/explorable1.pictures.0.marks.2.label:
  source: kysstx
  linted: 1gn1ne
  text: worker-1 宕机
(top)/explorable1.results.0.text:
  source: pdk9zy
  linted: nhu9rf
  text: '**没有丢失请求**。每时每刻都有就绪的 Pod 在提供服务。'
(top)/explorable1.results.1.text:
  source: kf1i4p
  linted: zrnlmj
  text: '**网站在一分钟内恢复**。发现故障之前，发往宕机节点上那个 Pod 的请求都会丢失。'
(top)/explorable1.results.2.text:
  source: w8nzu8
  linted: hn9y5c
  text: '**网站中断了**。两个副本都在宕机的节点上，重建它们要好几分钟。'
(top)/explorable1.results.3.text:
  source: fcm2pu
  linted: tr6g4z
  text: '**服务短暂中断**。两个副本在同一个节点上，又没有干扰预算阻止它们同时离开。'
(top)/explorable1.results.4.text:
  source: na7yxd
  linted: xhmh14
  text: '**请求失败了**。没有就绪探针，新 Pod 还不能服务就收到了流量。'
