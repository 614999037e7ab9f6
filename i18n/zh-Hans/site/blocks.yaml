bits:
  source: onicex
  linted: nat8hx
  text: '{count} 位'
blocks:
  source: isq7vb
  linted: 0kuvgw
  text: '{count} 个网段'
podsEach:
  source: 91ybee
  linted: nrwq1s
  text: 各 {count} 个 Pod
podsOn:
  source: nk26xq
  linted: 6waukx
  text: '{node} 上的 Pod'
to:
  source: 58nm0n
  linted: c4yykx
  text: 发往 {address}
clusterBits:
  source: ebhqw4
  linted: mcbnhk
  text: '{count} 位：集群'
nodeBits:
  source: b2vcma
  linted: 3ll3t5
  text: '{count} 位：节点'
podBits:
  source: 5d97v8
  linted: vyahbn
  text: '{count} 位：Pod'
outOf:
  source: aggwqo
  linted: n2365q
  text: 需 {count}
outOfPods:
  source: gorf08
  linted: 9kdtq5
  text: 需 {count} 个
clusterAddresses:
  source: ikkdyk
  linted: u0fx2u
  text: 集群的 {count} 个地址
takenByPod:
  source: xcwmic
  linted: 8x429i
  text: Pod 已占用
outside:
  source: q4rleq
  linted: d3txkz
  text: 集群网段之外
noBlock:
  source: symbzb
  linted: 1jtiki
  text: 没有网段
