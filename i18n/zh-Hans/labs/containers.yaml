build-a-container/task:
  source: 6d1l9v
  linted: h9n0gc
  text: |-
    # 手动隔离进程

    亲手搭起容器的隔离边界，再与 Pod `box` 对比。这个 Pod 的内存限制是 64 MiB。

    用 `ssh worker-1` 登录，在 `unshare` 下运行 `sh -c "ps -e; ip link"`，让输出里既没有节点的进程，也没有节点的网络接口。

    附加题会问：每种情形下，命令还能看到节点的哪些资源。可以用 `ssh worker-1 unshare --net ip addr` 这样的命令验证。
build-a-container/steps.built:
  source: 4l4eaw
  linted: 0zw4fu
  text: 容器就是拥有独立命名空间的进程，你也来做一个。执行 `ssh worker-1`，通过 `unshare` 运行 `sh -c "ps -e; ip link"`，用合适的选项隐藏节点的进程和网络接口。
build-a-container/steps.seen/net, seen/pid, seen/proc, seen/mount:
  source: 9jkemz
  linted: fp0rsi
  text: 在 `worker-1` 上，`unshare` 会在新的命名空间中运行命令。
build-a-container/steps.seen/container:
  source: gllxzk
  linted: m5950y
  text: 再对比一个真正的容器，它的内存限制为 64 MiB。
build-a-container/predictions.seen.ask:
  source: ge7s85
  linted: yz6zfr
  text: 命令还能看到节点的这一部分吗？
build-a-container/predictions.seen.options.net:
  source: moui8o
  linted: 118grk
  text: unshare --net
build-a-container/predictions.seen.options.pid:
  source: 4xs2s8
  linted: '529599'
  text: unshare --pid --fork
build-a-container/predictions.seen.options.proc:
  source: ucpmj3
  linted: zhnv7i
  text: unshare --pid --fork --mount-proc
build-a-container/predictions.seen.options.mount:
  source: hkpvv9
  linted: jyft7k
  text: unshare --mount
build-a-container/predictions.seen.options.container:
  source: 035zp4
  linted: 1t0aqe
  text: Pod box 中的容器
build-a-container/predictions.seen.options.processes:
  source: 080pal
  linted: s0yw2z
  text: ps -e 中的 kubelet
build-a-container/predictions.seen.options.interfaces:
  source: lvqvfy
  linted: 1pib7l
  text: 节点的 IP 地址
build-a-container/predictions.seen.options.files:
  source: e03y1z
  linted: 9ch3ad
  text: /etc/kubernetes 中的文件
build-a-container/predictions.seen.options.memory:
  source: 5s634e
  linted: el3cd2
  text: free 中全部 8 GiB 内存
build-a-container/checks.processes.title:
  source: ammkg1
  linted: 45oy3y
  text: 预测：节点的进程
build-a-container/checks.processes.proves:
  source: op0tfo
  linted: d9jlsi
  text: ps 读取的是 /proc，所以新的 PID 命名空间还需要新的 /proc。
build-a-container/checks.interfaces.title:
  source: s624xi
  linted: rhfri6
  text: 预测：节点的 IP 地址
build-a-container/checks.interfaces.proves:
  source: 0v7th1
  linted: kn5sfd
  text: 新的网络命名空间里只有回环接口。
build-a-container/checks.files.title:
  source: o1j1bo
  linted: 57qw30
  text: 预测：节点的文件
build-a-container/checks.files.proves:
  source: eh2ypv
  linted: k32xn2
  text: 新的挂载命名空间起初是一份拷贝。要隐藏文件，得换一个根目录。
build-a-container/checks.memory.title:
  source: 1sjeez
  linted: 7k6h7e
  text: 预测：节点的内存
build-a-container/checks.memory.proves:
  source: reh5cl
  linted: pmcg42
  text: cgroup 限制进程能用多少内存，但没有哪种命名空间会隐藏内存总量。
build-a-container/checks.built.title:
  source: zr1kh9
  linted: 918ts5
  text: 同一条命令既看不到节点的进程，也看不到节点的接口
build-a-container/checks.built.proves:
  source: lsh2xz
  linted: fr8qpc
  text: 网络、PID 和挂载命名空间共同隔离了这个进程。
build-a-container/messages.processes.expected:
  source: ecb23a
  linted: zfug56
  text: '{total} 项全部正确'
build-a-container/messages.processes.observed:
  source: vuttln
  linted: f4562g
  text: 答对 {right} 项；你对“{row}”的答案：{answered}
build-a-container/messages.processes.next:
  source: m5uel9
  linted: sacozs
  text: 每个参数只隐藏一类资源。用那一行的命令运行 `ps -e`，找一找 kubelet。
build-a-container/messages.processes/old-proc.expected:
  source: ecb23a
  linted: zfug56
  text: '{total} 项全部正确'
build-a-container/messages.processes/old-proc.observed:
  source: vuttln
  linted: f4562g
  text: 答对 {right} 项；你对“{row}”的答案：{answered}
build-a-container/messages.processes/old-proc.next:
  source: yue9rk
  linted: rfguif
  text: 进程虽然有了新的 PID 命名空间，但 `ps` 读取的 /proc 仍是节点的。对比加与不加 `--mount-proc` 的结果。
build-a-container/messages.processes/sees-all.expected:
  source: ecb23a
  linted: zfug56
  text: '{total} 项全部正确'
build-a-container/messages.processes/sees-all.observed:
  source: vuttln
  linted: f4562g
  text: 答对 {right} 项；你对“{row}”的答案：{answered}
build-a-container/messages.processes/sees-all.next:
  source: qkrjnw
  linted: x1qh02
  text: 容器有自己的 PID 命名空间和自己的 /proc。执行 `kubectl exec box -- ps`。
build-a-container/messages.interfaces.expected:
  source: ecb23a
  linted: zfug56
  text: '{total} 项全部正确'
build-a-container/messages.interfaces.observed:
  source: vuttln
  linted: f4562g
  text: 答对 {right} 项；你对“{row}”的答案：{answered}
build-a-container/messages.interfaces.next:
  source: 48o2lc
  linted: 2vv5ed
  text: 只有网络命名空间会隐藏接口。用那一行的命令运行 `ip addr`，找一找以 192.168.64 开头的地址。
build-a-container/messages.interfaces/pod-net.expected:
  source: ecb23a
  linted: zfug56
  text: '{total} 项全部正确'
build-a-container/messages.interfaces/pod-net.observed:
  source: vuttln
  linted: f4562g
  text: 答对 {right} 项；你对“{row}”的答案：{answered}
build-a-container/messages.interfaces/pod-net.next:
  source: 9caqga
  linted: n9f6d2
  text: Pod 有自己的网络命名空间和地址。执行 `kubectl exec box -- ip addr`。
build-a-container/messages.files.expected:
  source: ecb23a
  linted: zfug56
  text: '{total} 项全部正确'
build-a-container/messages.files.observed:
  source: vuttln
  linted: f4562g
  text: 答对 {right} 项；你对“{row}”的答案：{answered}
build-a-container/messages.files.next:
  source: 25y8g8
  linted: sqnelv
  text: 只有换了根目录才能隐藏节点的文件。用那一行的命令运行 `ls /etc/kubernetes`。
build-a-container/messages.files/copy.expected:
  source: ecb23a
  linted: zfug56
  text: '{total} 项全部正确'
build-a-container/messages.files/copy.observed:
  source: vuttln
  linted: f4562g
  text: 答对 {right} 项；你对“{row}”的答案：{answered}
build-a-container/messages.files/copy.next:
  source: v95uon
  linted: zyglq2
  text: 新的挂载命名空间起初会复制所有现有的挂载点。在节点上运行 `unshare --mount ls /etc/kubernetes`。
build-a-container/messages.memory.expected:
  source: ecb23a
  linted: zfug56
  text: '{total} 项全部正确'
build-a-container/messages.memory.observed:
  source: vuttln
  linted: f4562g
  text: 答对 {right} 项；你对“{row}”的答案：{answered}
build-a-container/messages.memory.next:
  source: m54ott
  linted: gd059w
  text: 没有哪种命名空间管内存。用那一行的命令运行 `free -m`。
build-a-container/messages.memory/machine.expected:
  source: ecb23a
  linted: zfug56
  text: '{total} 项全部正确'
build-a-container/messages.memory/machine.observed:
  source: vuttln
  linted: f4562g
  text: 答对 {right} 项；你对“{row}”的答案：{answered}
build-a-container/messages.memory/machine.next:
  source: kmyroh
  linted: vvltwp
  text: '`free` 报告的是内核统计的总量，与容器的限制无关。执行 `kubectl exec box -- free -m`。'
build-a-container/messages.built.expected:
  source: qwucne
  linted: jkjsiw
  text: 同一条命令列出进程和接口，其中不含节点的进程和接口
build-a-container/messages.built.observed:
  source: uam8hq
  linted: p35plq
  text: 没有哪条命令同时输出了两份列表
build-a-container/messages.built.happened:
  source: rvvmxy
  linted: ozcd0j
  text: 没有哪条命令同时列出了进程和网络接口。
build-a-container/messages.built.next:
  source: 4nuv73
  linted: vwszga
  text: 在 `worker-1` 上运行 `unshare OPTIONS sh -c "ps -e; ip link"`。
build-a-container/messages.built/processes.expected:
  source: 3xt3mk
  linted: zulny0
  text: 不出现节点的任何进程
build-a-container/messages.built/processes.observed:
  source: x4tph6
  linted: 6t6ojs
  text: 列表中有 kubelet
build-a-container/messages.built/processes.happened:
  source: idedp9
  linted: 8hqau4
  text: 你的命令仍能看到节点的进程。
build-a-container/messages.built/processes.next:
  source: 9qywvn
  linted: 9xlo7w
  text: 看看 `ps` 输出的列表。`ps` 是从哪里得到它的？那个来源还是节点的吗？
build-a-container/messages.built/interfaces.expected:
  source: iasd2n
  linted: i36zz5
  text: 不出现节点的任何接口
build-a-container/messages.built/interfaces.observed:
  source: 0mvwqr
  linted: 19qbsg
  text: 列出了节点的网络接口
build-a-container/messages.built/interfaces.happened:
  source: a3ofa2
  linted: 9yix4y
  text: 你的命令仍能看到节点的网络接口。
build-a-container/messages.built/interfaces.next:
  source: c8v6lc
  linted: jvh56c
  text: 看看 `ip link` 的输出。命令的这一部分是在哪个网络命名空间里运行的？
build-a-container/hints.0:
  source: b9v1in
  linted: dkusne
  text: '`--net`、`--pid --fork`、`--mount` 等选项各隔离一类资源，其余资源仍然可见。'
build-a-container/hints.1:
  source: qg23lf
  linted: mcjl0w
  text: '`--pid --fork` 不会换掉原来的 /proc，`--mount` 起初会复制节点的挂载点，所以在这里两者什么都隐藏不了。'
build-a-container/hints.2:
  source: 9kvliw
  linted: rk40md
  text: 加上 `--mount-proc`，`ps` 读到的就是独立的 /proc。执行 `unshare --net --pid --fork --mount-proc sh -c "ps -e; ip link"`。
build-a-container/simplified.0:
  source: 4ueg0x
  linted: f7gyp6
  text: 真实的运行时还会切换根目录（pivot_root）、创建 cgroup 并去掉 capability。这里不用做这些步骤。
limits-bite/task:
  source: gks518
  linted: 5pc1od
  text: |-
    # 用资源请求和资源限制分配 CPU

    `worker-1` 只有一个核，而 `pods.yaml` 中的两个 Pod 都想把它用满。`a` 申请 600m，`b` 申请 300m，都没有设置限制。

    编辑文件，让两者都繁忙时，`a` 得到约 75%，`b` 得到约 25%。点击“**提交配置**”，用 `ssh worker-1 crictl stats` 测量。每次重新尝试之前，先执行 `kubectl delete pod a b`。

    附加题会问：原来的两个 Pod 怎样分这个核，以及容器超过内存限制时会怎样。
limits-bite/steps.three-quarters:
  source: 6lwntc
  linted: 9tjpqi
  text: 两个繁忙的 Pod 在争用一个核，其中 `a` 的任务更紧急。修改 `pods.yaml`：争用时 `a` 约占 75%，`b` 约占 25%，单独运行时都能用满。改好后点击“**提交配置**”。
limits-bite/steps.shares:
  source: p5s1fo
  linted: esa3s9
  text: 节点只有一个核。最初 `a` 请求 600m，`b` 请求 300m，都没有设置限制。
limits-bite/steps.memory, exit-code:
  source: 4pdnvb
  linted: uy8pkf
  text: CPU 限制只会拖慢进程。再看看 `hungry.yaml` 中的内存限制。
limits-bite/predictions.shares.ask:
  source: 7s93wg
  linted: 85gnll
  text: 每个 Pod 各得到这个核的百分之多少？
limits-bite/predictions.shares.options.both:
  source: cfeq3k
  linted: 5fjze5
  text: 两者都繁忙，使用原始的 pods.yaml
limits-bite/predictions.shares.options.limited:
  source: i7b4nb
  linted: eyditg
  text: 两者都繁忙，a 只设置了 200m 的限制（limited.yaml）
limits-bite/predictions.shares.options.alone:
  source: 0e1cvw
  linted: cnz56n
  text: a 已删除
limits-bite/predictions.memory.ask:
  source: zns6ko
  linted: xp3gej
  text: 在 `hungry.yaml` 中，内存限制为 128 MiB 的进程试图使用 129 MiB。它会怎样？
limits-bite/predictions.memory.options.slowed:
  source: jh3d68
  linted: aaw8k3
  text: 运行变慢
limits-bite/predictions.memory.options.killed:
  source: 3w4k54
  linted: jzja2c
  text: 被杀死
limits-bite/predictions.memory.options.refused:
  source: re35co
  linted: hnvinj
  text: 申请不到多出的内存，但继续运行
limits-bite/predictions.exit-code.ask:
  source: yhf2bb
  linted: 95fmfv
  text: 容器的退出码是多少？
limits-bite/checks.shares.title:
  source: erdz2j
  linted: le48xb
  text: 预测：CPU 份额
limits-bite/checks.shares.proves:
  source: i5v9tr
  linted: a1tip8
  text: 请求值就是权重，没用掉的 CPU 时间会分给任何需要它的容器。
limits-bite/checks.memory.title:
  source: jsigzm
  linted: g025la
  text: 预测：超过内存限制
limits-bite/checks.memory.proves:
  source: wwq35x
  linted: xx18ik
  text: CPU 可以限流，正在使用的内存却收不回来。
limits-bite/checks.exit-code.title:
  source: n7ubm2
  linted: s6h4ie
  text: 预测：退出码
limits-bite/checks.exit-code.proves:
  source: 8flb3f
  linted: qidryu
  text: 内核用 SIGKILL 杀死进程，所以退出码是 128 + 9。
limits-bite/checks.three-quarters.title:
  source: sh7vgl
  linted: h7nlem
  text: 两者都繁忙时，a 得到 75%
limits-bite/checks.three-quarters.proves:
  source: uvmtx5
  linted: 49iph5
  text: 份额由请求值的比例决定。
limits-bite/checks.free.title:
  source: dmyqey
  linted: 2z7v71
  text: 任何一个 Pod 单独运行时都能用满整个核
limits-bite/checks.free.proves:
  source: jf0ekx
  linted: vikcao
  text: 即使节点空闲，限制值也照样生效，而请求值不是上限。
limits-bite/messages.shares.expected:
  source: ecb23a
  linted: zfug56
  text: '{total} 项全部正确'
limits-bite/messages.shares.observed:
  source: vuttln
  linted: f4562g
  text: 答对 {right} 项；你对“{row}”的答案：{answered}
limits-bite/messages.shares.next:
  source: lddzaz
  linted: jzw37z
  text: 先按请求值的比例分配这个核，再考虑限制值（如果有）。要实际测量，提交文件后执行 `ssh worker-1 crictl stats`。
limits-bite/messages.shares/requests-cap.expected:
  source: ecb23a
  linted: zfug56
  text: '{total} 项全部正确'
limits-bite/messages.shares/requests-cap.observed:
  source: vuttln
  linted: f4562g
  text: 答对 {right} 项；你对“{row}”的答案：{answered}
limits-bite/messages.shares/requests-cap.next:
  source: '88e907'
  linted: nzkn3r
  text: 请求值不是上限。剩余的 CPU 时间也要分给用得上的容器。
limits-bite/messages.shares/equal.expected:
  source: ecb23a
  linted: zfug56
  text: '{total} 项全部正确'
limits-bite/messages.shares/equal.observed:
  source: vuttln
  linted: f4562g
  text: 答对 {right} 项；你对“{row}”的答案：{answered}
limits-bite/messages.shares/equal.next:
  source: 1es17w
  linted: 28xj1d
  text: 内核以请求值作为各个容器的权重。按 600 比 300 来分配这个核。
limits-bite/messages.memory/slowed.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
limits-bite/messages.memory/slowed.next:
  source: tcuzrz
  linted: h92vho
  text: 只有 CPU 才会限流。先执行 `kubectl apply -f hungry.yaml`，再执行 `kubectl get pod hungry`。
limits-bite/messages.memory/refused.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
limits-bite/messages.memory/refused.next:
  source: byjlnu
  linted: r78trz
  text: Linux 会先同意分配，等内存真正用到时才执行限制。提交 hungry.yaml，查看 Pod 的状态。
limits-bite/messages.exit-code.observed:
  source: rthmqv
  linted: uufuw9
  text: 你的答案：{answered}
limits-bite/messages.exit-code.next:
  source: o0jwyo
  linted: tur5bb
  text: 进程被信号杀死时，退出码是 128 加上信号编号。内核用的是 SIGKILL，编号为 9。
limits-bite/messages.three-quarters.expected:
  source: 1zovi6
  linted: c4weuw
  text: a 约 75%，b 约 25%
limits-bite/messages.three-quarters.observed:
  source: jvbr5b
  linted: fuj6tz
  text: a 为 {a}%，b 为 {b}%
limits-bite/messages.three-quarters.happened:
  source: 8pjt93
  linted: eonkce
  text: '`a` 分到了这个核的 {a}%，`b` 分到了 {b}%。'
limits-bite/messages.three-quarters.next:
  source: jw0kvz
  linted: fvjh2h
  text: 对比 `ssh worker-1 crictl stats` 中的份额和两个请求值。它们有什么关系？
limits-bite/messages.three-quarters/waits.expected:
  source: 1uxmo8
  linted: quhh4j
  text: 两个 Pod 都在运行
limits-bite/messages.three-quarters/waits.observed:
  source: p4k3gt
  linted: 7mp027
  text: 其中一个没有运行
limits-bite/messages.three-quarters/waits.happened:
  source: lswuma
  linted: m7r5zz
  text: 有一个 Pod 没有运行。
limits-bite/messages.three-quarters/waits.next:
  source: i7bhw7
  linted: isa33q
  text: 查看没有运行的那个 Pod 的事件。节点一共有多少 CPU？
limits-bite/messages.free.expected:
  source: sfukd6
  linted: ykn1pc
  text: '{pod} 单独运行时用满整个核'
limits-bite/messages.free.observed:
  source: u2uxbf
  linted: hw737z
  text: 它得到了 {share}%
limits-bite/messages.free.happened:
  source: jc9qnv
  linted: myjpbn
  text: 即使独占这个核，`{pod}` 也只用到了 {share}%。
limits-bite/messages.free.next:
  source: zh84ij
  linted: na19a4
  text: 在 `kubectl describe pod {pod}` 中查看容器的资源限制和参数，与初始文件对比一下。
limits-bite/hints.0:
  source: azl7fz
  linted: 5w2hz7
  text: 容器争用时，份额由请求值决定；限制值则在任何时候都是上限。
limits-bite/hints.1:
  source: vq9pux
  linted: jkaxns
  text: 请求值 600m 和 300m 的比例是 2 比 1。要得到 75% 和 25%，比例得是 3 比 1。
limits-bite/hints.2:
  source: 1rdqqe
  linted: zr1moc
  text: 在 `pods.yaml` 中把 `b` 的请求改为 200m，不设置限制。
limits-bite/simplified.0:
  source: xkvvlx
  linted: ifjw7b
  text: 模拟器会计算 CPU 份额，但被限流的应用不会因此响应变慢。
no-cgroup-v1/task:
  source: 5hvzx7
  linted: zbrowr
  text: |-
    # 修复 kubelet 无法启动的节点

    `worker-2` 一分钟前重启过，此后一直是 `NotReady`。以前有人为了一个旧应用改过它的启动设置，如今那个应用已经不在了。

    用 `ssh worker-2` 登录，用 `journalctl -u kubelet` 查看 kubelet 的报错。然后让节点恢复 `Ready`，而且重启节点、以后再运行 `update-grub`，修复都不能失效。

    内核启动参数在 `/etc/default/grub` 中设置，修改后要执行 `update-grub` 和 `reboot` 才会生效。

    在节点上可以用 `sed -i 's/OLD/NEW/' FILE` 编辑文件，或用 `echo 'LINE' >> FILE` 追加一行。
no-cgroup-v1/steps.read:
  source: mtsnjf
  linted: 8lkpm8
  text: '`worker-2` 一分钟前重启过，之后一直是 `NotReady`。用 `ssh worker-2` 登录，看看 kubelet 报了什么错。'
no-cgroup-v1/steps.ready:
  source: 5fxqwx
  linted: espsdy
  text: 这个节点仍以 cgroup v1 启动，而当初需要它的应用早已下线。彻底修好它：内核参数在 `/etc/default/grub` 中，执行 `update-grub` 和 `reboot` 后生效。
no-cgroup-v1/checks.read.title:
  source: kkolvb
  linted: g48vfw
  text: 查看了 kubelet 的报错
no-cgroup-v1/checks.read.proves:
  source: dvk391
  linted: ihq9an
  text: kubelet 启动不了时，会把原因写在所在节点的系统日志里。
no-cgroup-v1/checks.ready.title:
  source: 8euswc
  linted: pa03i4
  text: worker-2 处于 Ready 状态
no-cgroup-v1/checks.ready.proves:
  source: rf3tin
  linted: xs8kxw
  text: 节点改用 cgroup v2 启动，或者 kubelet 已配置为暂时接受 v1。
no-cgroup-v1/checks.untouched.title:
  source: gdmrwr
  linted: nyk6jw
  text: worker-1 上的 shop 没有中断
no-cgroup-v1/checks.untouched.proves:
  source: cenx3z
  linted: g2h26i
  text: 修复只影响了出故障的节点。
no-cgroup-v1/messages.read.expected:
  source: wx79qv
  linted: m9gyy2
  text: 看到 kubelet 的报错信息
no-cgroup-v1/messages.read.observed:
  source: jo26fp
  linted: hloym0
  text: 没有哪条命令输出过这条信息
no-cgroup-v1/messages.read.happened:
  source: jpcs4x
  linted: 85ph13
  text: 还没有哪条命令显示出 kubelet 的报错。
no-cgroup-v1/messages.read.next:
  source: gvpwos
  linted: dlt9wb
  text: kubelet 没在运行，就无法向 API 服务器报告。在 worker-2 上运行 `journalctl -u kubelet`。
no-cgroup-v1/messages.ready.expected:
  source: 8euswc
  linted: pa03i4
  text: worker-2 处于 Ready 状态
no-cgroup-v1/messages.ready.observed:
  source: wt5ado
  linted: 9pyh66
  text: 'Ready: {ready}'
no-cgroup-v1/messages.ready.happened:
  source: 4qx2d2
  linted: 2ow8th
  text: '`worker-2` 还不是 `Ready`。'
no-cgroup-v1/messages.ready.next:
  source: ce3tut
  linted: 77mwz8
  text: 它的 kubelet 在运行吗？用 `ssh worker-2 journalctl -u kubelet -n 5` 查看最近的日志。
no-cgroup-v1/messages.ready/not-in-menu.expected:
  source: 8euswc
  linted: pa03i4
  text: worker-2 处于 Ready 状态
no-cgroup-v1/messages.ready/not-in-menu.observed:
  source: wt5ado
  linted: 9pyh66
  text: 'Ready: {ready}'
no-cgroup-v1/messages.ready/not-in-menu.happened:
  source: 65z1a5
  linted: 7rsoxv
  text: 配置已改正，但启动菜单仍然选用 cgroup v1。
no-cgroup-v1/messages.ready/not-in-menu.next:
  source: 2fj184
  linted: ar894u
  text: 分别在 `/etc/default/grub` 和 `/boot/grub/grub.cfg` 中查找这个参数。节点启动时用的是哪个文件？
no-cgroup-v1/messages.ready/not-booted.expected:
  source: 8euswc
  linted: pa03i4
  text: worker-2 处于 Ready 状态
no-cgroup-v1/messages.ready/not-booted.observed:
  source: wt5ado
  linted: 9pyh66
  text: 'Ready: {ready}'
no-cgroup-v1/messages.ready/not-booted.happened:
  source: fsc7df
  linted: 53kd5b
  text: 正在运行的内核仍在使用 cgroup v1。
no-cgroup-v1/messages.ready/not-booted.next:
  source: 8qveab
  linted: 7yaegr
  text: 启动菜单已经正确。把它和 `/proc/cmdline` 对比，后者显示的是当前运行的内核收到的参数。
no-cgroup-v1/messages.untouched.expected:
  source: unrkav
  linted: gvxyih
  text: worker-1 上的 shop 持续运行
no-cgroup-v1/messages.untouched.observed:
  source: dcuzmr
  linted: 8tw5fy
  text: 它的容器被重启或删除了
no-cgroup-v1/messages.untouched.happened:
  source: ek0t85
  linted: nwyez3
  text: '`worker-1` 上的网店中断了。'
no-cgroup-v1/messages.untouched.next:
  source: 49bou0
  linted: sfx39o
  text: 撤销这条命令或重新开始，只在 worker-2 上操作。
no-cgroup-v1/messages.ready/until-reboot.expected:
  source: 7ghmdx
  linted: c6gi16
  text: 修复在重启后依然有效
no-cgroup-v1/messages.ready/until-reboot.observed:
  source: ny95ne
  linted: 9ffpib
  text: kubelet 现在能运行，但节点重启后就启动不了
no-cgroup-v1/messages.ready/until-reboot.happened:
  source: lsvt2x
  linted: 9t8oix
  text: kubelet 现在能运行，但测试重启节点后就起不来了。
no-cgroup-v1/messages.ready/until-reboot.next:
  source: tth7nt
  linted: vg7vph
  text: 重启节点，再看一遍 `journalctl -u kubelet`。你的修复中，哪一部分没有保留下来？
no-cgroup-v1/messages.ready/temporary.expected:
  source: u62ley
  linted: s9niqv
  text: 修复在下次运行 `update-grub` 后依然有效
no-cgroup-v1/messages.ready/temporary.observed:
  source: u0yj71
  linted: os64zs
  text: 执行 `update-grub` 并重启后，kubelet 没有启动
no-cgroup-v1/messages.ready/temporary.happened:
  source: l1u54m
  linted: iijkog
  text: 测试执行 `update-grub` 并重启后，kubelet 又失败了。
no-cgroup-v1/messages.ready/temporary.next:
  source: w3ui8p
  linted: mfoyhv
  text: '`/boot/grub/grub.cfg` 是自动生成的。先修改 `/etc/default/grub`，再执行 `update-grub`。'
no-cgroup-v1/milestones.file.gained:
  source: zydl7d
  linted: 4kmztb
  text: '{name} 已不再选用 cgroup v1。'
no-cgroup-v1/hints.0:
  source: fw0luj
  linted: l8cl1f
  text: '`journalctl -u kubelet` 的最后几行给出了原因。再看看 `cat /etc/default/grub`。'
no-cgroup-v1/hints.1:
  source: yzpu4r
  linted: j3755f
  text: '要么删掉选用 cgroup v1 的内核参数并重启节点，要么在 /var/lib/kubelet/config.yaml 中设置 `failCgroupV1: false`。'
no-cgroup-v1/hints.2:
  source: asgmlh
  linted: wwi70w
  text: 在 worker-2 上依次运行 `sed -i 's/systemd.unified_cgroup_hierarchy=0//' /etc/default/grub`、`update-grub` 和 `reboot`。
no-cgroup-v1/simplified.0:
  source: ru49vb
  linted: ch87v0
  text: 模拟的节点瞬间就能重启，真实的节点需要一分钟左右。
quiz.kernels.stem:
  source: bweq36
  linted: hsr027
  text: '`uname -r` 会输出内核版本。分别在普通容器里和它所在的节点上运行这条命令，会看到什么？'
quiz.kernels.options.own:
  source: 35mn7q
  linted: w1d0xd
  text: 两个版本，因为镜像有自己的内核
quiz.kernels.options.same:
  source: s2o4lz
  linted: da7bze
  text: 同一个版本，因为用的都是节点的内核
quiz.kernels.explanations.own:
  source: 4qd4zk
  linted: ufs536
  text: 镜像提供的是文件，而不是运行中的内核。只有沙箱运行时才会给 Pod 单独的内核。
quiz.kernels.explanations.same:
  source: g4q08p
  linted: z11a3g
  text: 容器是节点上的进程，所以和那里的其他进程使用同一个内核。
quiz.controllers.stem:
  source: li8d1e
  linted: r4rdt1
  text: 除了 CPU 和内存，cgroup v2 还为其他资源提供了控制器。下面哪一项没有控制器？
quiz.controllers.options.io:
  source: aq5kxo
  linted: uo6m9s
  text: 磁盘 I/O
quiz.controllers.options.bandwidth:
  source: khhi5j
  linted: 91bwa7
  text: 网络带宽
quiz.controllers.options.pids:
  source: whvgpg
  linted: occs6u
  text: 进程数
quiz.controllers.options.none:
  source: 122fk8
  linted: 8mif4w
  text: 都不是：磁盘、网络和进程都有控制器
quiz.controllers.explanations.io:
  source: fvlilw
  linted: yjd79l
  text: '`io` 控制器可以限制每块磁盘每秒的字节数和操作次数。'
quiz.controllers.explanations.bandwidth:
  source: f74frn
  linted: 7yzaur
  text: 带宽没有对应的 cgroup 控制器。网络插件可以借助内核的流量控制来限制带宽。
quiz.controllers.explanations.pids:
  source: 310aq9
  linted: dqx3c5
  text: '`pids` 控制器限制进程数，防止失控的应用占满节点。'
quiz.controllers.explanations.none:
  source: shqgp3
  linted: 4jfv8d
  text: /sys/fs/cgroup/cgroup.controllers 的列表里有 `io` 和 `pids`，但没有与网络相关的控制器。
quiz.without-limits.stem:
  source: n5xevl
  linted: pjddom
  text: 一个繁忙的容器申请了 100m CPU，没有设置限制，独自运行在单核节点上。它能用多少 CPU？
quiz.without-limits.options.requested:
  source: o57phh
  linted: pvaaqc
  text: 十分之一个核
quiz.without-limits.options.all:
  source: g4tokx
  linted: ibo19b
  text: 整个核
quiz.without-limits.options.half:
  source: zx89o4
  linted: 3p88tv
  text: 半个核
quiz.without-limits.explanations.requested:
  source: ovl0hi
  linted: kglnlh
  text: 请求值是容器有保障的用量，只有限制值才会封顶。
quiz.without-limits.explanations.all:
  source: kvegfv
  linted: 7eav6o
  text: 没有限制，也没有争用，它就能用掉所有可用的 CPU 时间。容器相互争用时，请求值才起作用。
quiz.without-limits.explanations.half:
  source: qg7umt
  linted: ynrl33
  text: 内核不会为以后可能用到的容器留着空闲的 CPU 时间。
quiz.share.stem:
  source: ej3q3v
  linted: 57gu85
  text: 单核节点上有两个容器，都想用满一个核。第一个申请 {a}m，第二个申请 {b}m，都没有设置限制。第一个容器能得到这个核的百分之多少？
quiz.share.explanations.right:
  source: 0965qh
  linted: bc8ufd
  text: 请求值就是权重，所以第一个容器在 {a} + {b} 中占 {a}，即 {right}%。
quiz.share.explanations.wrong:
  source: g5a0qc
  linted: xx5g6i
  text: 请求值就是权重，所以用第一个请求值除以两个请求值之和。
quiz.share.explanations.containers/requests-are-caps:
  source: jvwzdr
  linted: 17lbqx
  text: 那只是它的请求值。剩余的 CPU 时间也会按同样的比例分配。
quiz.share.explanations.containers/everybody-gets-the-same:
  source: 2wpepb
  linted: 0y1qxg
  text: 请求值相等，份额才会相等。内核以 CPU 请求值作为每个容器的权重。
quiz.over-limit.stem:
  source: 12gged
  linted: 4sa9v9
  text: 某个进程的内存限制是 64 MiB，而它的内存用量不断增长。在默认设置下，达到限制时会怎样？
quiz.over-limit.options.slowed:
  source: 4imj2e
  linted: afo5pr
  text: 运行变慢
quiz.over-limit.options.killed:
  source: m2apt5
  linted: h0xq25
  text: 被内核杀死
quiz.over-limit.options.swapped:
  source: kl3f8z
  linted: 9tabcy
  text: 被换出到节点的磁盘上
quiz.over-limit.explanations.slowed:
  source: 6qvb11
  linted: ojp6p0
  text: 那是 CPU 限制的做法。正在使用的内存没法“慢一点给”。
quiz.over-limit.explanations.killed:
  source: a9ohax
  linted: lxya4l
  text: 内核用 SIGKILL 杀死它，状态显示为 OOMKilled，退出码是 137。
quiz.over-limit.explanations.swapped:
  source: oksgfm
  linted: 2q5wjb
  text: 除非管理员为节点做过配置，否则 Pod 不会使用交换空间。
quiz.shared-in-a-pod.stem:
  source: p2spq8
  linted: p2f8ra
  text: 一个采用默认设置的 Pod 里运行着两个容器。它们共享哪些 Linux 命名空间？选出所有正确的选项。
quiz.shared-in-a-pod.options.net:
  source: fr9mgx
  linted: wwbrx0
  text: net：接口、地址、端口
quiz.shared-in-a-pod.options.pid:
  source: uq6fvb
  linted: wss17o
  text: pid：进程及其编号
quiz.shared-in-a-pod.options.ipc:
  source: 6da06q
  linted: ld5kdm
  text: ipc：消息队列、共享内存
quiz.shared-in-a-pod.options.mnt:
  source: ohd4du
  linted: ghrn3w
  text: mnt：挂载点，也就是文件
quiz.shared-in-a-pod.options.uts:
  source: mr2p95
  linted: 8pdvh9
  text: uts：主机名
quiz.shared-in-a-pod.explanations.net:
  source: ohim4w
  linted: khzfhm
  text: Pod 的所有容器共用一个 IP 地址、一组端口和一个 localhost。
quiz.shared-in-a-pod.explanations.pid:
  source: qjxwnd
  linted: wsojxl
  text: '除非 Pod 设置了 `shareProcessNamespace: true`，否则每个容器都有自己的进程列表。'
quiz.shared-in-a-pod.explanations.ipc:
  source: h9lcwb
  linted: kx1t4g
  text: 这些容器可以通过共享内存和消息队列通信，就像同一台机器上的进程一样。
quiz.shared-in-a-pod.explanations.mnt:
  source: m5ulld
  linted: z76ejg
  text: 每个容器的文件都来自自己的镜像。卷挂载到哪里，才会出现在哪里。
quiz.shared-in-a-pod.explanations.uts:
  source: qlqo9r
  linted: i8t09c
  text: 两个容器的主机名相同，默认就是 Pod 的名称。
quiz.new-mounts.stem:
  source: u4b6qs
  linted: 1sed39
  text: |-
    你以 root 身份在节点上，从新的挂载命名空间里列出一个目录。会输出什么？

    ```sh
    unshare --mount ls /etc/kubernetes
    ```
quiz.new-mounts.options.empty:
  source: qt3lcp
  linted: ngo9qa
  text: 什么也没有，因为命名空间是空的
quiz.new-mounts.options.copy:
  source: jfaul3
  linted: hba570
  text: 与不用 `unshare` 时相同的文件
quiz.new-mounts.options.refused:
  source: qtlgb3
  linted: x74mhx
  text: 报错，因为访问被拒绝
quiz.new-mounts.explanations.empty:
  source: 2mfjo8
  linted: x3qui6
  text: 新的网络命名空间起初几乎是空的，但新的挂载命名空间起初会复制所有挂载点。
quiz.new-mounts.explanations.copy:
  source: 3p76c0
  linted: pqoaek
  text: 这个命名空间起初会复制所有挂载点。容器是靠切换根目录来隐藏节点文件的。
quiz.new-mounts.explanations.refused:
  source: p6p1f1
  linted: m0k35z
  text: 命名空间改变的是可见范围，而不是权限，何况这些挂载点已经复制进来了。
quiz.sandbox.stem:
  source: r9ijsc
  linted: f9qon3
  text: 某个 Pod 使用 Kata Containers，运行在有独立内核的虚拟机里。节点的内核崩溃了，这个 Pod 会怎样？
quiz.sandbox.options.runs-on:
  source: qdr79l
  linted: ykugny
  text: 靠自己的内核继续运行
quiz.sandbox.options.falls:
  source: pdozb3
  linted: 1vc1uq
  text: 和节点上的其他 Pod 一起停止
quiz.sandbox.options.moves:
  source: z04er3
  linted: 5ogg5j
  text: 到另一个节点上继续运行
quiz.sandbox.explanations.runs-on:
  source: r3k8bg
  linted: ldvhzd
  text: 它的内核运行在虚拟机里，而虚拟机本身就是宕机节点上的一个进程。
quiz.sandbox.explanations.falls:
  source: 19l51d
  linted: jp2i3v
  text: 虚拟机能保护节点不受 Pod 影响，但 Pod 仍然依赖节点。
quiz.sandbox.explanations.moves:
  source: ele9gt
  linted: c1a7jh
  text: Pod 不会在节点之间迁移。控制器也许会创建新 Pod 来接替，但新 Pod 要从头开始运行。
quiz.docker-images.stem:
  source: 5v8q7m
  linted: m48ycl
  text: 你用 `docker build` 构建了一个镜像，而节点上运行的是 containerd，没有 Docker。Pod 使用这个镜像时会怎样？
quiz.docker-images.options.refused:
  source: m8wbzi
  linted: 2jka7u
  text: 运行失败，因为格式不同
quiz.docker-images.options.runs:
  source: rl787n
  linted: i73dt8
  text: 和其他镜像一样正常运行
quiz.docker-images.options.converted:
  source: xtbuv3
  linted: cn3td9
  text: 转换格式之后才能运行
quiz.docker-images.explanations.refused:
  source: shaegl
  linted: bhoihk
  text: Docker 和 containerd 都支持开放容器倡议（OCI）的镜像格式。
quiz.docker-images.explanations.runs:
  source: ispfj0
  linted: 7ssskw
  text: Docker 构建的是标准镜像，containerd 可以运行，所以节点不需要 Docker。
quiz.docker-images.explanations.converted:
  source: 42ilm8
  linted: yeyo23
  text: 没有什么需要转换，containerd 本来就认识 Docker 构建的镜像。
quiz.first-version.stem:
  source: gkf6tg
  linted: wihvk9
  text: 1.36 集群中的一个节点以 cgroup v1 启动，kubelet 采用默认配置。kubelet 会怎样？
quiz.first-version.options.starts:
  source: 77rxi1
  linted: ivrnut
  text: 照常启动，但给出警告
quiz.first-version.options.refuses:
  source: fbkrgn
  linted: 6uq4ms
  text: 报错退出
quiz.first-version.options.no-limits:
  source: tqiu22
  linted: wewb8n
  text: 照常启动，但忽略资源限制
quiz.first-version.explanations.starts:
  source: duojrs
  linted: me92jd
  text: '那是 1.34 及更早版本的行为。现在必须在 kubelet 的配置中设置 `failCgroupV1: false` 才会这样。'
quiz.first-version.explanations.refuses:
  source: g648g4
  linted: 5rtr5m
  text: 从 1.35 起，kubelet 默认拒绝在 cgroup v1 上运行，并把原因写入系统日志。
quiz.first-version.explanations.no-limits:
  source: 2q6ks5
  linted: 7oqd19
  text: kubelet 不会悄悄丢掉资源限制。默认情况下，它根本不肯在 cgroup v1 上运行。
quiz.misprint.stem:
  source: jkofvr
  linted: wfwi63
  text: cgroup 决定容器能用多少资源。那么，它能看到哪些进程和网络接口，由什么决定？
quiz.misprint.options.command-line:
  source: iif32k
  linted: ay54n1
  text: 它的命令行
quiz.misprint.options.namespace:
  source: rw7x80
  linted: t91c5s
  text: 它的 Linux 命名空间
quiz.misprint.options.container:
  source: 99tvri
  linted: xegyjt
  text: 它的虚拟硬件
quiz.misprint.explanations.command-line:
  source: plcd15
  linted: ybkths
  text: 命令行决定运行哪个应用，但起不到任何隔离作用。
quiz.misprint.explanations.namespace:
  source: z3c72u
  linted: xbze9w
  text: 每种命名空间都让进程对某一类资源（比如进程或网络）拥有自己独立的视图。
quiz.misprint.explanations.container:
  source: kp4yjq
  linted: dlr8i6
  text: 普通容器没有虚拟硬件，它只是内核用命名空间隔离起来的进程。
quiz.who-does-what.stem:
  source: 58m87s
  linted: qd0nj2
  text: 把应用的每项需求与满足它的功能配对。
quiz.who-does-what.options.own-address:
  source: 4tohbu
  linted: rrh1pw
  text: 自己的 IP 地址
quiz.who-does-what.options.less-cpu:
  source: bs2pkl
  linted: 69g6iu
  text: 最多半个核
quiz.who-does-what.options.own-files:
  source: rwpb3t
  linted: 8addlb
  text: 自己的文件
quiz.who-does-what.options.own-kernel:
  source: 5pansp
  linted: xkbiu7
  text: 自己的内核
quiz.who-does-what.options.two-programs:
  source: f0vw21
  linted: xm96dv
  text: 与它共用 localhost 的辅助程序
quiz.who-does-what.options.net-namespace:
  source: yyac4m
  linted: nlpc2n
  text: 网络命名空间
quiz.who-does-what.options.cgroup:
  source: 12lhrl
  linted: 9jdtqm
  text: cgroup
quiz.who-does-what.options.image:
  source: vjrj6k
  linted: szvzjn
  text: 以镜像作为根文件系统
quiz.who-does-what.options.sandbox:
  source: ishuw4
  linted: 0t3yiq
  text: 沙箱运行时
quiz.who-does-what.options.pod:
  source: gb7w51
  linted: ng7gzk
  text: 包含两个容器的 Pod
quiz.who-does-what.explanations.right:
  source: 21my78
  linted: kkl2iw
  text: 命名空间、cgroup 和镜像构成了容器。Pod 把多个容器组合在一起，沙箱运行时再加上独立的内核。
quiz.who-does-what.explanations.wrong:
  source: c95mps
  linted: sq7j2l
  text: 命名空间决定进程能看到什么，cgroup 决定它能用多少。先把这两项配好。
quiz.enter-one.stem:
  source: 9zivl4
  linted: hk7y6y
  text: 你在节点上执行 `nsenter -t PID --net cat /etc/resolv.conf`，PID 是某个容器的进程号。输出的是谁的文件？
quiz.enter-one.options.container:
  source: x9xd96
  linted: yo5vq8
  text: 该容器的
quiz.enter-one.options.node:
  source: 0hr441
  linted: me2js9
  text: 节点的
quiz.enter-one.options.pause:
  source: 4s3q8y
  linted: 0h7f73
  text: pause 容器的
quiz.enter-one.explanations.container:
  source: ylvqkb
  linted: 63sd89
  text: 它虽然与网络有关，但终究是个文件。要看到容器的文件，得进入它的挂载命名空间。
quiz.enter-one.explanations.node:
  source: on26an
  linted: l9kjct
  text: 这条命令只进入了网络命名空间：网络接口是 Pod 的，文件仍是节点的，DNS 配置也不例外。
quiz.enter-one.explanations.pause:
  source: 9ifyti
  linted: r0183t
  text: pause 容器持有网络命名空间，但文件并不属于这个命名空间。
quiz.changed-file.stem:
  source: i9sudo
  linted: l0u3gd
  text: 镜像里有一个 1 GB 的文件。某节点用这个镜像运行了三个容器，使用 ext4 上的 overlay 文件系统。其中一个容器往文件末尾追加了一行。现在这个文件解包后的各份副本大约共占多少磁盘空间？
quiz.changed-file.explanations.one:
  source: ywj6zk
  linted: v4v33w
  text: 写入之前是这样。但改动再小，overlay 也会把整个文件复制到可写层。
quiz.changed-file.explanations.two:
  source: oasmwt
  linted: cntawd
  text: 写入的容器在可写层里有一份完整的副本，另外两个仍共用镜像里的那一份。
quiz.changed-file.explanations.four:
  source: rehv78
  linted: w30z5r
  text: 容器启动时不会复制文件。只要不修改，读的就是共享的镜像层。
quiz.reported-memory.stem:
  source: k92oft
  linted: 75nnsp
  text: 某应用把缓存大小设为 `/proc/meminfo` 中内存总量的一半。它的内存限制是 3 GiB，在 4 GiB 的节点上运行良好。换到 64 GiB 的节点上会怎样？
quiz.reported-memory.options.same:
  source: qha5dd
  linted: su4ec8
  text: 缓存大小不变
quiz.reported-memory.options.killed:
  source: 8o7jlw
  linted: x71kty
  text: 缓存越用越多，最终被杀死
quiz.reported-memory.options.grows:
  source: pfpc2x
  linted: mr5xw4
  text: 缓存变大，照常运行
quiz.reported-memory.explanations.same:
  source: b52750
  linted: no9fkh
  text: 不管限制是多少，这个文件报告的都是节点的内存，所以应用现在打算用 32 GiB。
quiz.reported-memory.explanations.killed:
  source: wqqbt5
  linted: b3j8n6
  text: 它看到节点的内存，打算用 32 GiB，可 cgroup 仍然只允许 3 GiB。
quiz.reported-memory.explanations.grows:
  source: 35zexo
  linted: pf5uoc
  text: 节点的空闲内存再多，内核也照样执行 cgroup 的限制。
misconceptions.container-is-a-machine.belief:
  source: ijskuc
  linted: g7h5n4
  text: 容器是小型虚拟机。
misconceptions.container-is-a-machine.truth:
  source: j8snq9
  linted: q4js6k
  text: 容器是隔离起来的进程。节点上所有普通容器都共用节点的内核。
misconceptions.sandbox-survives.belief:
  source: dwntz4
  linted: 6bw2hw
  text: 节点出什么事都影响不到沙箱中的 Pod。
misconceptions.sandbox-survives.truth:
  source: 5g34m5
  linted: fihjzz
  text: 它的虚拟机运行在节点上，节点一停，虚拟机也就停了。
misconceptions.no-walls.belief:
  source: ycfepy
  linted: drmvfj
  text: 容器里的进程能看到邻居，还能抢光它们的资源。
misconceptions.no-walls.truth:
  source: oojflp
  linted: 2818s2
  text: 命名空间隐藏了邻居，资源限制则给它的用量封了顶。
misconceptions.new-is-empty.belief:
  source: tkwbjj
  linted: rhfvk1
  text: 新的命名空间起初总是空的。
misconceptions.new-is-empty.truth:
  source: hcf0u2
  linted: fyuat9
  text: 新的挂载命名空间起初会复制原有的挂载点，新的 UTS 命名空间会沿用原来的主机名。
misconceptions.requests-are-caps.belief:
  source: o1ccnv
  linted: 6w5hh4
  text: 容器得到的资源绝不会超过请求值。
misconceptions.requests-are-caps.truth:
  source: rwe23q
  linted: cff890
  text: 请求值是争用时有保障的用量，只有限制值才是上限。
misconceptions.everybody-gets-the-same.belief:
  source: or8bo3
  linted: vgcw0m
  text: 争用同一个核的容器会平分它。
misconceptions.everybody-gets-the-same.truth:
  source: qyz44l
  linted: nrumx0
  text: 它们的份额与各自的 CPU 请求值成正比。
misconceptions.memory-is-throttled.belief:
  source: jkqkf2
  linted: ka3oqq
  text: 进程超过内存限制后会变慢。
misconceptions.memory-is-throttled.truth:
  source: ypct7n
  linted: 64kyb4
  text: 内核会杀死它。限流针对的是 CPU。
misconceptions.cgroups-limit-the-network.belief:
  source: 0bq986
  linted: j385nh
  text: cgroup 能像限制 CPU 和内存那样限制网络带宽。
misconceptions.cgroups-limit-the-network.truth:
  source: 59cp7w
  linted: 580n4c
  text: 带宽没有对应的 cgroup 控制器。有些网络插件会用别的办法限制带宽。
misconceptions.any-cgroups-will-do.belief:
  source: pp2rcu
  linted: 5gwmgv
  text: 两个版本的 cgroup，Kubernetes 用哪个都行。
misconceptions.any-cgroups-will-do.truth:
  source: lx479i
  linted: mz2xnm
  text: 从 1.35 起，除非 failCgroupV1 为 false，否则 kubelet 在 cgroup v1 上会拒绝启动。
