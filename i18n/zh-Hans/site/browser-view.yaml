address:
  source: 0jctwf
  linted: hqlngq
  text: 地址
sites:
  source: 5yvij6
  linted: 1an0x4
  text: 此集群中的地址
open:
  source: 9wuihm
  linted: 2c4t1d
  text: 打开…
pageAt:
  source: wy407j
  linted: 71y4qh
  text: '{address} 的页面'
nothingServed:
  source: hacsf6
  linted: j0i6be
  text: 集群中还没有运行应用，所以没有可显示的页面。
failure.address:
  source: uih12f
  linted: ytu41r
  text: 这不是有效的地址。请输入 URL，或从列表中选择。
failure.name:
  source: qwwfyw
  linted: aknt4a
  text: 你的电脑无法解析这个域名。
failure.refused:
  source: l1lc9b
  linted: pc638o
  text: 连接失败。
failure.timeout:
  source: vkx3td
  linted: ep0e9o
  text: 等待响应超时。
failure.forward:
  source: g5wg3s
  linted: ov5mye
  text: kubectl 无法转发端口。
failure.simulation:
  source: 67xx6s
  linted: 0ctsx1
  text: 此请求未模拟。
failure.other:
  source: 5a4q7m
  linted: jdbv16
  text: 无法加载页面。
forwarded:
  source: s0wf05
  linted: loypwj
  text: 直接访问一个 Pod，所用命令为
resolved:
  source: 2zlt7l
  linted: 3v5jr7
  text: 假定 DNS 把 {host} 解析为 {ip}。
redirected:
  source: mumhh7
  linted: t9hxi9
  text: 已重定向到 {address}。
untrusted:
  source: 861zwj
  linted: xstx5o
  text: 真实的浏览器会先警告此证书不受信任。
forms:
  source: 2s3u52
  linted: klqexh
  text: 此视图不会提交表单。请在终端中使用 curl。
cut:
  source: niarj7
  linted: nen0px
  text: 页面太长，只显示了开头部分。
