client:
  source: 086xb1
  linted: 80lgm2
  text: 客户端
connections:
  source: 58y6k4
  linted: r0t15b
  text: '{count} 条连接'
failed:
  source: 1ohtib
  linted: cr9nzd
  text: '{count} 个失败'
created:
  source: mudkke
  linted: gnumac
  text: 新建
idle:
  source: ygvbt8
  linted: y0d900
  text: 空闲
ownConnections:
  source: vfyd7z
  linted: 18e7sk
  text: 每个请求一条连接
