claim:
  source: jvwope
  linted: 5usk0o
  text: Pod `{holder}` 还在使用 PVC `{name}`，PVC 删不掉，所以命令一直在等。
finalizers:
  source: 9lra1g
  linted: x4wjwi
  text: '`{name}` 还带着 Finalizer（`{holder}`），删不掉，所以命令一直在等。'
budget:
  source: x4evsm
  linted: km9osq
  text: PodDisruptionBudget 目前不允许驱逐 Pod `{name}`，所以命令在不断重试。
pod:
  source: 02bhr0
  linted: ulg3tv
  text: 命令正在等 kubelet 停止 Pod `{name}`。
object:
  source: kb2zkb
  linted: qhnw1g
  text: 命令正在等 `{name}` 删除完毕。
repeats:
  source: 9dl9pm
  linted: 794xcf
  text: 这条命令会反复执行。
rollout:
  source: 31jkqm
  linted: z35hxa
  text: 命令正在等发布完成。
condition:
  source: wg0kx0
  linted: g69qia
  text: 命令正在等 `{condition}` 成立，或者等到超时。
drain:
  source: gtbjfz
  linted: fe9wj8
  text: 命令正在等节点上的 Pod 驱逐完毕。
deletion:
  source: hyzujx
  linted: fzrf4m
  text: 命令正在等删除完成。
serves:
  source: keimxp
  linted: hhm9v4
  text: 命令正在等待连接。在末尾加上 `&`，它就会在后台运行。
follows:
  source: 1qvu2y
  linted: mtgvih
  text: 命令会持续运行，显示接下来发生的情况。
sleep:
  source: wsvwco
  linted: pm1zg5
  text: '`sleep` 正在等模拟时钟走完指定的时间。'
helm:
  source: cbz93x
  linted: j63ylj
  text: Helm 正在等 Release 的对象或钩子。
flux:
  source: 5man1d
  linted: jlk1se
  text: 命令正在等 Flux 完成调谐。
container:
  source: ob7zpt
  linted: 4d1hot
  text: 命令正在等容器启动，或者等容器里的命令结束。
node:
  source: q9vp53
  linted: dwlhh1
  text: 命令正在等另一台机器响应，或者等那边的命令结束。
response:
  source: bt0lkl
  linted: ms0lxo
  text: 命令正在等待响应。
other:
  source: 9dmmbc
  linted: eoljhj
  text: 命令正在等某个程序结束。
stop:
  source: fe9mzn
  linted: zg47y7
  text: 按 Ctrl+C 可以中止它，回到提示符。
busy:
  source: al25o9
  linted: rce9to
  text: 终端里还有命令在运行。先在终端里按 Ctrl+C，再输入别的命令。
