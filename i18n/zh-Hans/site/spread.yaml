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
waiting:
  source: uldh4t
  linted: 3gofbj
  text: '{count} 个在等待'
longest:
  source: 2eoxrw
  linted: s7h3lg
  text: 最多排过 {count} 个
excess:
  source: v76ief
  linted: 5945up
  text: 比均分多 {count} 个
idle:
  source: ygvbt8
  linted: y0d900
  text: 空闲
