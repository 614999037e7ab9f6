bits:
  source: onicex
  linted: nat8hx
  text: '{count} 位'
blocks:
  source: isq7vb
  linted: 0kuvgw
  text: '{count} 个网段'
addresses:
  source: 84xm1n
  linted: 5dyu0z
  text: '{count} 个地址'
address:
  source: mgxn8o
  linted: 5dfpp7
  text: Pod 的地址
sameForAll:
  source: 3q06h7
  linted: h8vyc8
  text: 整个集群都相同
clusterPart:
  source: 7i3t01
  linted: 5fnzpz
  text: 集群
whichNode:
  source: ijwo8l
  linted: m1bwz4
  text: 哪个节点
nodePart:
  source: vd14i8
  linted: enbupv
  text: 节点
whichPod:
  source: 49r4s2
  linted: ugo4dj
  text: 该节点上的哪个 Pod
podsEach:
  source: lenmuy
  linted: abuq3y
  text: 各 {count} 个 Pod 地址
cluster:
  source: z7075o
  linted: hgrquw
  text: 集群 CIDR {cidr}
noneLeft:
  source: 4w8jhu
  linted: 1mhjhe
  text: 网段已分完
noBlock:
  source: symbzb
  linted: 1jtiki
  text: 没有网段
only:
  source: twdb8k
  linted: jgo6mu
  text: 仅 {count} 个
podsOn:
  source: nk26xq
  linted: 6waukx
  text: '{node} 上的 Pod'
fixed:
  source: z71q24
  linted: dbjsme
  text: '{count} 位固定'
free:
  source: ouul9y
  linted: vqkwrh
  text: '{count} 位可变'
pods:
  source: gs85zb
  linted: 0e1nnd
  text: Pod
nodes:
  source: rhxcpr
  linted: '158735'
  text: 节点
services:
  source: y653ci
  linted: 5y0l2q
  text: Service
to:
  source: 58nm0n
  linted: c4yykx
  text: 发往 {address}
unused:
  source: ppll55
  linted: 09rxrd
  text: 未使用
needs:
  source: tem11w
  linted: e0wrc4
  text: 需要
podCount:
  source: ffwpzr
  linted: 4da4yh
  text: '{count} Pod'
