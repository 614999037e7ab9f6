claim:
  source: 2mg7j9
  linted: liku7x
  text: PVC
volume:
  source: 9ccf1c
  linted: hat8ir
  text: 卷
registry:
  source: 2l03sp
  linted: y0nl42
  text: 镜像仓库
cache:
  source: 12lc95
  linted: cj4y9j
  text: 缓存
namespace:
  source: 8s4h69
  linted: e9xdai
  text: 命名空间 {name}
policy:
  source: vecgy3
  linted: 9a4wfj
  text: 回收策略
empty:
  source: 6btqut
  linted: zyuot3
  text: 空
created:
  source: mudkke
  linted: gnumac
  text: 新建
deleted:
  source: 56bagg
  linted: tvzdwd
  text: 已删除
destroyed:
  source: hchuvt
  linted: vfvud9
  text: 已销毁
orphan:
  source: jo8qtj
  linted: st34wv
  text: 没有属主
reused:
  source: 2minge
  linted: hjntcn
  text: 已有该标签，不拉取
released:
  source: zkkzbp
  linted: g3fx8c
  text: Released，数据仍在
cut:
  source: zph5pr
  linted: u3hgnu
  text: 关联已解除
pulled:
  source: qexu0n
  linted: 8at0sd
  text: 已拉取
owns:
  source: qzszlm
  linted: corjh5
  text: 拥有
held:
  source: pm1pk0
  linted: szbdr2
  text: 被 Finalizer 留住
