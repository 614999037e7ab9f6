(top)/explorable1.title:
  source: p4925n
  linted: zcik9j
  text: 容器能看到对方的哪些内容
(top)/explorable1.caption:
  source: bj67bq
  linted: rz7m8z
  text: 这里，`updater` 访问 `localhost`、发送信号，还写了一个文件。试着让请求、信号和文件都到达 `server`。
(top)/explorable1.alt:
  source: 5smppz
  linted: kdjem7
  text: updater 的请求经由 Pod 的网络到达 server。信号只有在共享 PID 命名空间时才能送达，文件则只能通过卷传递。分在两个 Pod 里，三样都到不了。
(top)/explorable1.controls.together.label:
  source: zgsecw
  linted: ahml65
  text: 同一 Pod
(top)/explorable1.controls.volume.label:
  source: cgguhf
  linted: jxw4og
  text: 在 `/data` 挂载卷
(top)/explorable1.results.0.text:
  source: 8y1jo8
  linted: 3i8ck8
  text: 两个 Pod 之间**什么都不共享**。请求被拒绝，信号和文件也都到不了。
(top)/explorable1.results.1.text:
  source: bohgu2
  linted: 2ew0c7
  text: '**就像一台主机**。请求、信号和文件都到达了 `server`。'
(top)/explorable1.results.2.text:
  source: v1j4p0
  linted: nidvw3
  text: '**同一份进程列表**。信号现在能送到 nginx 了，文件系统仍然各是各的。'
(top)/explorable1.results.3.text:
  source: cjkwuz
  linted: 8rcb5u
  text: '**同一个目录**。`server` 看得到卷里的文件，进程仍然互不可见。'
(top)/explorable1.results.4.text:
  source: z7x9h3
  linted: wsm003
  text: '**同一个网络**。`updater` 通过 `localhost` 就能访问 server，但进程和文件都不共享。'
