(top)/explorable1.title:
  source: 6jgc6f
  linted: 61buq8
  text: 把 Pod 接到节点上
(top)/explorable1.caption:
  source: 3oj4ly
  linted: dxralt
  text: 把三个部件拖到各自的位置，直到 ping 收到应答。
(top)/explorable1.alt:
  source: clhjo3
  linted: fddk7q
  text: 依次给 Pod 加上 veth pair、地址和默认路由，发给它的 ping 就会越走越远。
(top)/explorable1.controls.count.label:
  source: gs85zb
  linted: 00ca48
  text: Pod 数
(top)/explorable1.controls.count.add:
  source: wcithq
  linted: elngws
  text: 添加 Pod
(top)/explorable1.controls.from.label:
  source: 53n3o8
  linted: zwap48
  text: 从哪里 ping web-<<count>>
(top)/explorable1.controls.from.options.1.label:
  source: l5t7ih
  linted: v8jsxc
  text: api
(top)/explorable1.controls.route.label:
  source: k50iyv
  linted: eovj6b
  text: worker-2 有通往这些 Pod 的路由
(top)/explorable1.controls.veth.label:
  source: nsn69v
  linted: 8wv1fv
  text: 网线
(top)/explorable1.controls.address.label:
  source: 0jctwf
  linted: iqanc3
  text: 地址
(top)/explorable1.controls.gateway.label:
  source: qfg984
  linted: kx1kmz
  text: 默认路由
(top)/explorable1.results.0.text:
  source: g0hcwt
  linted: x8sdwr
  text: '**Linux 拒绝添加默认路由**，因为 Pod 还没有地址，到不了网关。'
(top)/explorable1.results.1.text:
  source: 9ayn2k
  linted: 47rdkx
  text: '**ping 不通**。`worker-2` 没有通往这些 Pod 的路由，所以把 ping 包发给了路由器。'
(top)/explorable1.results.2.text:
  source: 71qr0w
  linted: z9cplj
  text: '**ping 包停在网桥上**，因为没有 veth pair 从网桥通往 Pod。'
(top)/explorable1.results.3.text:
  source: n1y1ux
  linted: lv38mz
  text: '**Pod 插上了网线，但还没有地址**。'
(top)/explorable1.results.4.text:
  source: reku9r
  linted: 9gtcai
  text: '**ping 包到了，应答却发不出去**。Pod 没有通往其他网络的路由。'
(top)/explorable1.results.5.text:
  source: lsr8wq
  linted: 95gxqe
  text: '**网桥直接转发**，ping 包从一个 veth pair 进入另一个，不经过路由。'
(top)/explorable1.results.6.text:
  source: 7nqjdl
  linted: bc3d46
  text: '**Pod 接通了**。应答沿默认路由返回。'
