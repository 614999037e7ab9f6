(top)/explorable1.title:
  source: j1197g
  linted: f6cljq
  text: 数据包走最具体的路由
(top)/explorable1.caption:
  source: y29kb0
  linted: 19aq7p
  text: 给数据库选一个地址，让 `worker-1` 在第三个节点加入后也访问得到。
(top)/explorable1.alt:
  source: a63wbz
  linted: 0tsv13
  text: 标尺上是数据库的地址和各节点的 Pod CIDR。目的地址在 Pod CIDR 内的数据包止步于那个节点，其他数据包经过路由器到达数据库。
(top)/explorable1.controls.address.label:
  source: 8hwlqe
  linted: hvr52k
  text: 数据库地址
(top)/explorable1.controls.nodes.label:
  source: rhxcpr
  linted: z6mkh9
  text: 节点数
(top)/explorable1.results.0.text:
  source: 1p1akt
  linted: 4r49x8
  text: '**只有默认路由匹配**，所以数据包离开了集群。'
(top)/explorable1.results.1.text:
  source: k5us4k
  linted: 73u4fj
  text: '**<<route>> 优先于默认路由**，所以数据包到不了数据库。'
