(top)/explorable1.title:
  source: v4uqbj
  linted: nk9qqw
  text: 哪种方式能找到 Service？
(top)/explorable1.caption:
  source: e39g4s
  linted: 3fz04z
  text: 客户端尝试用两种方式访问 Service `db`：变量 `DB_SERVICE_HOST` 和域名 `db`。
(top)/explorable1.alt:
  source: s5ipn5
  linted: lt5t93
  text: Service 的地址，以及客户端分别从变量和 DNS 得到的地址。变量可能正确，可能不存在，也可能已经过时。
(top)/explorable1.controls.created.label:
  source: s0wmzl
  linted: 981v4g
  text: Service 创建于
(top)/explorable1.controls.created.options.0.label:
  source: v89ptd
  linted: 2qmquf
  text: 客户端之前
(top)/explorable1.controls.created.options.1.label:
  source: lqihj4
  linted: ypqlkc
  text: 客户端之后
(top)/explorable1.controls.created.options.2.label:
  source: ib76yc
  linted: 99od37
  text: 之前，后又重建
(top)/explorable1.controls.restart.label:
  source: t0yfv7
  linted: btw7wy
  text: 然后重启客户端的容器
(top)/explorable1.pictures.0.phrases.0:
  source: j1xogx
  linted: w11t2x
  text: 未设置
(top)/explorable1.pictures.0.phrases.1:
  source: dtjbix
  linted: 71kkdw
  text: 有响应
(top)/explorable1.pictures.0.phrases.2:
  source: mlbwov
  linted: pg3a4o
  text: 无响应
(top)/explorable1.pictures.0.rows.0.label:
  source: 2w3mke
  linted: yr5kw4
  text: Service
(top)/explorable1.pictures.0.rows.1.label:
  source: h1jemg
  linted: pxjb32
  text: 变量
(top)/explorable1.pictures.0.rows.2.label:
  source: l74aex
  linted: immerq
  text: 域名
(top)/explorable1.results.0.text:
  source: 3v8582
  linted: pzhpsr
  text: '**只有域名可用**。容器启动时 Service 还不存在，所以容器里没有这个变量。'
(top)/explorable1.results.1.text:
  source: m4gbka
  linted: bkddme
  text: '**只有域名可用**。变量的值仍是 <<variable>>，而这个地址已经失效了。'
(top)/explorable1.results.2.text:
  source: 4nlmpi
  linted: q9j1zw
  text: '**两种都可用**，前提是 Service 先创建，而且地址不变。'
(top)/explorable1.results.3.text:
  source: dax52f
  linted: rngkys
  text: '**两种又都可用了**，因为容器每次启动时，kubelet 都会设置这些变量。'
