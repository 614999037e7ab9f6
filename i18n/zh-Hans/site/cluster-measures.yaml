left:
  source: 34d7tp
  linted: ocr6ck
  text: 个 Pod 尚待驱逐
steps:
  source: ad775p
  linted: es4ijd
  text: 个步骤安全完成
localCalls:
  source: sey4wn
  linted: o7tcm2
  text: 个调用留在本节点
servingPods:
  source: qa2tzd
  linted: 610el6
  text: 个 Pod 在断电后就绪
placedPods:
  source: 382pv5
  linted: 4qxv0o
  text: 个 Pod 按预期运行
memoryLimit:
  source: df8oqm
  linted: qh2olj
  text: 内存限制值
aboveRequest:
  source: y1hap5
  linted: v31cpq
  text: 超出请求值的用量
quorum:
  source: 2k0ami
  linted: 4rhtuv
  text: 个成员必须确认写入
withPodCidr:
  source: bf2llc
  linted: 57vqcz
  text: 个要用的节点有 Pod CIDR
addressed:
  source: r2eckw
  linted: qrr35t
  text: 个有可用的地址
mtu:
  source: 7lokty
  linted: wui36n
  text: 字节，Pod 的最大数据包
renewed:
  source: 6omfmi
  linted: z748ek
  text: 个程序有新证书
prepared:
  source: 1gp5zp
  linted: 5lsfno
  text: 项在重启后仍然正确
migrated:
  source: 540bbt
  linted: o3s3ny
  text: 个对象已迁移
wantedPods:
  source: ikbwlf
  linted: 80fmz8
  text: 个 Pod 在目标节点上
subnets:
  source: 3vxukr
  linted: bwyrqm
  text: 个子网大小合适
nodes:
  source: 5f88od
  linted: rzymx8
  text: 节点已就绪
