0.area:
  source: m9hqqb
  linted: 71ve3t
  text: 镜像
0.what:
  source: fe55ir
  linted: i7evve
  text: 镜像目录之外的公共镜像，例如 `python` 和大多数 Helm Chart 所用的镜像
0.instead:
  source: n2ifde
  linted: iwx8k9
  text: 在 `workbook shell`、`workbook serve --kubeadm` 和练习场中，实际运行的是[占位程序](own-images.md)，你可以描述它的行为。在实验中，拉取会失败，并提示 `not simulated`。
1.area:
  source: m9hqqb
  linted: 71ve3t
  text: 镜像
1.what:
  source: j0qkep
  linted: qu89ig
  text: 公共镜像仓库，以及 `docker` 和 `podman` 中的服务端程序与网络
1.instead:
  source: 9kblct
  linted: rbv3up
  text: Docker Hub 上的任何 `owner/name`，以及任何可能存在于互联网的主机上的镜像，都算公共镜像，标签和摘要不限。这类镜像只有一层，所有标签共用一个虚构的摘要。`RUN` 和 `docker run` 只接受会自行结束的命令。编译器不会运行，所以构建时用空的替代文件充当编译产物。`RUN --mount` 不能挂载其他构建阶段或 SSH agent，构建密钥也只有 `docker` 支持。
2.area:
  source: m9hqqb
  linted: 71ve3t
  text: 镜像
2.what:
  source: wo3wi3
  linted: feswdq
  text: nginx 的大多数指令（如 `map` 和 `ssl_certificate`），以及 Apache 的大多数指令
2.instead:
  source: onnymz
  linted: cojn8l
  text: 日志会逐一列出这些指令。nginx 支持静态文件、`return`、`try_files`、`server_name`、`allow`、`deny`、`auth_basic`、`upstream`、`set`、`resolver` 和 `proxy_pass`，文件不存在时只在访问日志中留下记录。Apache 支持 `Listen` 和 `DocumentRoot`。
3.area:
  source: m9hqqb
  linted: 71ve3t
  text: 镜像
3.what:
  source: 51q2e2
  linted: rvcnbb
  text: HAProxy 的大多数关键字，例如 `http-request`、`stats` 和 TLS
3.instead:
  source: enr0or
  linted: bxtoao
  text: HAProxy 会指出是哪个关键字，并且不会启动。在 `tcp` 和 `http` 模式下，前端、后端、`balance`、`check`、`acl` 和 `use_backend` 都可以使用。它不记录请求日志，到期的健康检查要等有请求到达时才补发。
4.area:
  source: m9hqqb
  linted: 71ve3t
  text: 镜像
4.what:
  source: 6uhc52
  linted: 0kqwsx
  text: 服务端程序的大多数参数和环境变量
4.instead:
  source: io86xm
  linted: w7dr02
  text: 用来设置端口、用户、密码、数据库名、响应内容或资源用量的参数和变量有效。其余参数会列在容器日志中，其余变量不起作用。
5.area:
  source: m9hqqb
  linted: 71ve3t
  text: 镜像
5.what:
  source: 0fc2ch
  linted: o2lr3m
  text: nginx 和 httpd 以外的服务端程序的大多数日志行
5.instead:
  source: 67xa7z
  linted: iaqoqk
  text: httpd 会记录启动、信号和请求，但不记录请求的错误。
6.area:
  source: m9hqqb
  linted: 71ve3t
  text: 镜像
6.what:
  source: os1o4e
  linted: i3fqie
  text: 日志文件和 `crictl logs` 中的探针请求
6.instead:
  source: ib4pz4
  linted: erfj90
  text: '`kubectl logs` 会显示 kubelet 启动以来 nginx 和 httpd 最近的 1,000 次探针请求。其他服务进程以及故障演练中的服务进程不记录探针请求。重复的 `ProbeWarning` 只计一次。'
7.area:
  source: m9hqqb
  linted: 71ve3t
  text: 镜像
7.what:
  source: j2jorj
  linted: 9f70a8
  text: 用 `USR2` 升级 nginx 的可执行文件，以及在节点上查看它的 worker 进程
7.instead:
  source: tlr12u
  linted: u0an4m
  text: 节点的进程列表里只有 master 进程，`ss -p` 也只显示 master 进程。
8.area:
  source: m9hqqb
  linted: 71ve3t
  text: 镜像
8.what:
  source: 2uux8h
  linted: la2mot
  text: 大多数 SQL 语句和 Redis 命令
8.instead:
  source: ket51b
  linted: jbbxyt
  text: 这些语句和命令会被拒绝。SQL 支持数据库、由整数和文本构成的表，以及单表上的 `INSERT`、`SELECT`、`UPDATE` 和 `DELETE`，最多带一个 `column = value` 条件。PostgreSQL 还支持 `ADD COLUMN`、`ALTER USER … PASSWORD`、`createdb`、`dropdb`，以及简化的 `pg_dump` 和 `pg_restore`，它们的归档只能在这里使用。事务只支持 `--single-transaction`，变量只支持 `ON_ERROR_STOP`。`/docker-entrypoint-initdb.d` 中只有 `.sql` 文件会执行。每个服务进程可存放 200,000 个字符。Redis 支持字符串、计数器、列表、`AUTH`、`MIGRATE`、`REPLICAOF`、`ROLE`、`INFO` 的一部分、`CONFIG GET`，以及用于密码、持久化和 `replica-read-only` 的 `CONFIG SET`。
9.area:
  source: m9hqqb
  linted: 71ve3t
  text: 镜像
9.what:
  source: ukrpiu
  linted: xzdmr9
  text: 复制延迟、自动故障转移，以及 Redis 崩溃时的数据丢失
9.instead:
  source: fdexco
  linted: btawme
  text: Redis 从库每十秒以及在每条命令之前复制一次主库的数据；只要没有关闭持久化，每次写入都会立即存入数据目录。MySQL 和 PostgreSQL 不做复制。
10.area:
  source: m9hqqb
  linted: 71ve3t
  text: 镜像
10.what:
  source: nc763b
  linted: oevhfb
  text: 数据库数据目录中的大多数文件
10.instead:
  source: 44a41s
  linted: gaiogz
  text: 常见的文件名都在，但只有一个文件存有数据，而且不是真实的格式。
11.area:
  source: m9hqqb
  linted: 71ve3t
  text: 镜像
11.what:
  source: ar1ods
  linted: xya3ue
  text: 数据库和 `curlimages/curl` 的用户，以及 PostgreSQL 18 的数据目录
11.instead:
  source: e6dbd6
  linted: znxlp6
  text: MySQL、PostgreSQL 和开启了 `appendonly` 的 Redis 虽然看起来以 root 身份运行，遇到无权写入的目录仍会失败。`curlimages/curl` 以 root 身份运行。PostgreSQL 始终使用 `PGDATA`。
12.area:
  source: m9hqqb
  linted: 71ve3t
  text: 镜像
12.what:
  source: 0gq5f2
  linted: eko1rv
  text: WordPress 和留言板应用的页面
12.instead:
  source: qteg1n
  linted: fmscxo
  text: WordPress 会检查能否登录数据库，但没有安装向导。`guestbook.php` 会使用 Redis。即使数据库宕机，两者的探测也都能通过。
13.area:
  source: m9hqqb
  linted: 71ve3t
  text: 镜像
13.what:
  source: jmlr7u
  linted: tlwha3
  text: Perl、Python 和 Node.js 程序
13.instead:
  source: 5lcsme
  linted: pxlpcg
  text: 只有官方文档中计算圆周率的 Job 会输出结果。其他程序不会运行，日志中会有说明。
14.area:
  source: 32kgfu
  linted: pp8a4q
  text: shell
14.what:
  source: 7ouc6k
  linted: z53wa2
  text: 许多程序、参数和 shell 功能，例如 `adduser`、`socat`、`ip -j`、awk 的管道、`shopt`、`fg`、`trap ERR`、`umask 077`、`kill -STOP` 和时区
14.instead:
  source: 019mfr
  linted: 9yaufs
  text: 命令会提示该功能未模拟，`NAME --help` 会列出已模拟的用法。较冷门的程序即使真实镜像里有，也可能报 `not found`。`cp -i` 只从管道读取回答。`~user` 保持原样，不会展开；`SHLVL` 没有设置；`env` 不会列出 `PWD`。
15.area:
  source: 32kgfu
  linted: pp8a4q
  text: shell
15.what:
  source: spekoc
  linted: fav9mc
  text: 用到这类命令的钩子、探针或容器的结果
15.instead:
  source: b0a6ck
  linted: qdcjgk
  text: 钩子视为执行成功，并有事件说明这一点。如果探针或容器失败，会有事件指出遇到的限制。即使脚本丢弃了提示消息，容器日志中也会有说明。
16.area:
  source: 32kgfu
  linted: pp8a4q
  text: shell
16.what:
  source: 9ady9d
  linted: 4p4wkf
  text: '`jq` 中数字的写法和数字键的顺序'
16.instead:
  source: k15kwm
  linted: hnz2fw
  text: '`1.0` 会输出为 `1`，`80` 这样的键会排在最前面。'
17.area:
  source: 32kgfu
  linted: pp8a4q
  text: shell
17.what:
  source: md8vrd
  linted: ydp5sd
  text: '`curl -w` 中 TCP 和 TLS 握手的耗时'
17.instead:
  source: 0zja1n
  linted: g7el54
  text: 两者合计按 1 ms 计算。总耗时来自模拟时钟和服务器的延迟。在笔记本电脑上，DNS 查询的耗时为 0，而且 `time` 不计入低于 100 ms 的延迟。
18.area:
  source: 32kgfu
  linted: pp8a4q
  text: shell
18.what:
  source: dtxc7z
  linted: t2rm8u
  text: 容器内或节点上会话的终端
18.instead:
  source: cw0s68
  linted: 7pa93y
  text: 容器结束后，会话要到执行下一行命令时才会发现。`sudo -i`、`bash`、`nsenter` 和 `ip netns exec NAME bash` 只有单独占一行时才会打开 shell。在 `ps` 的输出中，所有进程都没有终端。
19.area:
  source: 32kgfu
  linted: pp8a4q
  text: shell
19.what:
  source: 3ucnze
  linted: s3ms27
  text: 向简单的行过滤器以外的程序流式输入
19.instead:
  source: 7efbs5
  linted: 0fckf0
  text: shell 循环、`head`、`tee`、`cat`、`grep`、`cut`、`tr` 以及简单的 `sed` 和 `awk` 程序，每来一行就能收到一行。其他程序要等输入结束才启动。
20.area:
  source: 32kgfu
  linted: pp8a4q
  text: shell
20.what:
  source: fosfx4
  linted: kqwfse
  text: 从不等待的循环全速运行
20.instead:
  source: lrjzis
  linted: 5496tm
  text: 在容器中，这种循环会一直运行并占用一个 CPU 核心，但很快就会降到每秒几次迭代，日志中会有说明。在笔记本电脑上，循环会被终止，并给出提示。
21.area:
  source: 32kgfu
  linted: pp8a4q
  text: shell
21.what:
  source: bcj866
  linted: 9wf09d
  text: 错误消息中的行号，以及脚本中位于语法错误之前的部分
21.instead:
  source: dvnb3u
  linted: 6kk9ai
  text: 消息中的行号总是第一行。有语法错误的脚本完全不会执行。
22.area:
  source: 32kgfu
  linted: pp8a4q
  text: shell
22.what:
  source: hnxffb
  linted: omjgu2
  text: 容器内或节点上跨命令行的后台任务
22.instead:
  source: jn3ixo
  linted: v138zx
  text: 后台任务在两处都会继续运行。在节点上，用 `jobs`、`$!`、`wait` 和 `kill %1` 都能找到它们，它们的输出会随你的下一行命令一起显示。抓包随所在的那一行一起结束，这时该行最多可以运行一分钟。在容器中，如果 `jobs` 提示未模拟，或者在管道中什么也没列出，就改用 `ps`。
23.area:
  source: 32kgfu
  linted: pp8a4q
  text: shell
23.what:
  source: 7y9611
  linted: j2hxv5
  text: 容器内或节点上网络请求的精确时序
23.instead:
  source: y1dbs5
  linted: 2b8ndd
  text: 管道和 `$(...)` 不会等待较慢的响应。请求卡住期间，所在脚本自上次等待以来做的所有操作也会暂缓生效。
24.area:
  source: 32kgfu
  linted: pp8a4q
  text: shell
24.what:
  source: 2j30er
  linted: zj6gkh
  text: 笔记本电脑终端中跨命令行的 shell 选项和 trap
24.instead:
  source: nfbgmu
  linted: pitihu
  text: '`set -e`、`set -u`、`set -x` 和 `exec` 重定向只在本行内有效。`trap` 只能在脚本中使用，而且用 Ctrl-C 或 `kill %1` 结束脚本时，不会执行其中的 trap。`sh` 就是 bash。'
25.area:
  source: 32kgfu
  linted: pp8a4q
  text: shell
25.what:
  source: qrag99
  linted: kg8v1y
  text: gzip 以外的压缩方式、归档中的权限模式和属主，以及 `cp -p` 的文件时间
25.instead:
  source: k7o02o
  linted: 1n7oen
  text: '`tar` 能读取真实的归档文件（包括 gzip 压缩的），上限为 64 MiB、10,000 个条目。`gzip` 不验证校验和。解出的文件使用默认权限模式，复制出的文件使用当前时间。'
26.area:
  source: g7lssf
  linted: lvyqcg
  text: Kubernetes 对象与 kubectl
26.what:
  source: vm72u1
  linted: hgjtfn
  text: API 接受的部分字段
26.instead:
  source: 0y5a4l
  linted: ji6h0j
  text: 在 `workbook shell`、`workbook serve --kubeadm` 和练习场中，提交这类字段时会有警告指出字段名；实验中不显示警告。这类字段包括 SELinux 选项、`Localhost` 类型的 AppArmor 配置文件、sysctl、挂载传播、块设备、卷克隆、NFS 类型的 PersistentVolume、`loadBalancerIP`、转换 Webhook 和审计注解等。
27.area:
  source: g7lssf
  linted: lvyqcg
  text: Kubernetes 对象与 kubectl
27.what:
  source: fu4aav
  linted: fzfiac
  text: '`disk.csi.workbook.example` 以外的 CSI 驱动、快照，以及卷的大小'
27.instead:
  source: rxu1d5
  linted: 589qud
  text: 存储一章所用的驱动不依靠 Pod 运行，每个卷只存放在一个节点上。`parameters` 中只接受 `ext4`。挂载选项不起作用。
28.area:
  source: g7lssf
  linted: lvyqcg
  text: Kubernetes 对象与 kubectl
28.what:
  source: 9yy8gi
  linted: qcplgh
  text: 网络磁盘移到另一个节点后其中的文件
28.instead:
  source: qfd1jd
  linted: w0102m
  text: 在使用 `network.csi.workbook.example` 驱动的实验中，磁盘的挂接和卸除与真实集群相同，但每个节点各自保存它的文件。节点不上报 `volumesInUse`。
29.area:
  source: g7lssf
  linted: lvyqcg
  text: Kubernetes 对象与 kubectl
29.what:
  source: jn4rfv
  linted: 9lll73
  text: Ingress 注解、GRPCRoute、TLSRoute，以及 HTTPRoute 中的正则表达式、超时和 `RequestRedirect` 以外的过滤器
29.instead:
  source: 79rqfm
  linted: hkl5um
  text: 控制器按规范实现，不模仿某个具体产品。使用这些功能时同样会收到警告。
30.area:
  source: g7lssf
  linted: lvyqcg
  text: Kubernetes 对象与 kubectl
30.what:
  source: w7ktx3
  linted: 3fnmzk
  text: 指标 API 以外的聚合 API
30.instead:
  source: mdw8ec
  linted: mv2d4e
  text: 没有后端的 APIService 处于不可用状态，会阻塞命名空间的删除，但 kubectl 不会输出 API 发现错误。如果使用你自己的后端，它的状态是 `Unknown`。在实验和各章的集群中，metrics-server 不依靠 Pod 运行。如果你保存的练习场里也没有它的 Pod，重置练习场即可。
31.area:
  source: g7lssf
  linted: lvyqcg
  text: Kubernetes 对象与 kubectl
31.what:
  source: lrad71
  linted: lxijp8
  text: Pod 默认令牌的有效期延长
31.instead:
  source: f50y07
  linted: gtw8xb
  text: 令牌在 3,607 秒后过期，与设置了 `--service-account-extend-token-expiration=false` 时相同。默认情况下，只要 Pod 还在，真实的 API 服务器最长在一年内都会接受它。
32.area:
  source: g7lssf
  linted: lvyqcg
  text: Kubernetes 对象与 kubectl
32.what:
  source: ww7avf
  linted: t232nw
  text: AppArmor，以及 seccomp 配置文件中的大多数系统调用
32.instead:
  source: 7dilnf
  linted: yt99oi
  text: '`Localhost` 类型的 seccomp 配置文件决定容器能否启动，并且可以拒绝 `mkdir`、`rmdir`、`chmod`、`chown`、`unlink`、`rename`、`symlink`、`socket`、`connect`、`bind` 和 `listen`。容器日志会列出不起作用的规则，例如针对调用参数的条件。`SCMP_ACT_LOG` 不会写入记录，`RuntimeDefault` 只拒绝 `unshare`。Pod 安全准入会检查 AppArmor 配置文件，但它们不会拦截任何操作。'
33.area:
  source: g7lssf
  linted: lvyqcg
  text: Kubernetes 对象与 kubectl
33.what:
  source: 4nlgq5
  linted: ypa0b5
  text: Pod 级 `resources` 所用的 Pod 自身的 cgroup
33.instead:
  source: izdmrn
  linted: z9zqjc
  text: Pod 级请求值对调度、驱逐和自动扩缩容有效，但不影响 CPU 份额。Pod 级限制值分别作用于每个没有限制值的容器，不约束它们的总和。
34.area:
  source: g7lssf
  linted: lvyqcg
  text: Kubernetes 对象与 kubectl
34.what:
  source: 7tcaj1
  linted: z1i9k1
  text: '`hostUsers: false` 的用户映射，以及 Falco、kube-bench、Trivy 和 cosign 等安全工具'
34.instead:
  source: f6m1ha
  linted: hu1x6o
  text: 这样的 Pod 有自己的用户命名空间，Pod 安全准入也允许它以 root 运行，但它的用户 ID 不会映射成节点上的其他 ID。这些工具都没有安装。
35.area:
  source: g7lssf
  linted: lvyqcg
  text: Kubernetes 对象与 kubectl
35.what:
  source: uamdos
  linted: clse5y
  text: Helm 的公共仓库、OCI 仓库和插件
35.instead:
  source: 714jhm
  linted: 95n94r
  text: Chart 的依赖必须已经放在 `charts` 中，连同别名最多 500 个。模拟的 Helm 能读取真实的 `.tgz` 文件，但它写出的文件不压缩。按 Ctrl-C 后 Release 会停留在 pending 状态，就像 Helm 被强行杀死一样。
36.area:
  source: g7lssf
  linted: lvyqcg
  text: Kubernetes 对象与 kubectl
36.what:
  source: qegp39
  linted: xs6dad
  text: Helm 的少数模板函数，例如 `sha512sum`
36.instead:
  source: kr4d44
  linted: f0d61k
  text: 模板不区分 `int` 和 `int64`，生成的密钥和随机值都是可预测的。`values.schema.json` 中指向互联网的引用会接受任何值，并给出警告。`helm lint` 和 schema 中的 `format` 只包含常用规则。
37.area:
  source: g7lssf
  linted: lvyqcg
  text: Kubernetes 对象与 kubectl
37.what:
  source: oei1tz
  linted: ztq7hh
  text: Prometheus 的 exporter
37.instead:
  source: l7nxhv
  linted: 62bez0
  text: 附加组件 `prometheus` 提供约 40 个关于对象、容器和 HTTP 服务进程的指标，`/api/v1/label/__name__/values` 会列出它们。用到 `node_load1` 等其他常见指标的查询或规则会被拒绝。
38.area:
  source: g7lssf
  linted: lvyqcg
  text: Kubernetes 对象与 kubectl
38.what:
  source: i89tca
  linted: 86f1ye
  text: 抓取及其配置
38.instead:
  source: 26lqyd
  linted: c4oa76
  text: 指标每 15 秒直接从模拟环境读取一次。因此，nginx 的 Pod 虽然不提供 `/metrics`，也有 `http_requests_total`，而且 NetworkPolicy 拦不住抓取。探针的请求不计入。
39.area:
  source: g7lssf
  linted: lvyqcg
  text: Kubernetes 对象与 kubectl
39.what:
  source: 4imuxb
  linted: ctn6l0
  text: Alertmanager、Prometheus 的网页和 `promtool` 的大部分功能
39.instead:
  source: 3wejyw
  linted: kpxior
  text: 把规则放进 ConfigMap `monitoring/prometheus-rules`，再查询 `ALERTS`，就能看到哪些规则触发了。
40.area:
  source: g7lssf
  linted: lvyqcg
  text: Kubernetes 对象与 kubectl
40.what:
  source: otwe3y
  linted: lbnx3o
  text: 延迟的波动，以及实验中持续流量占用的 CPU 时间
40.instead:
  source: s6r99v
  linted: 9vxflt
  text: 发给同一个 Pod 的相同请求耗时相同。实验中的持续流量在相同的 Pod 之间平均分配，不占用 CPU 时间，也不会传到其他层。统计 CPU 周期数时，假定程序的后台工作每次持续 5 毫秒。
41.area:
  source: g7lssf
  linted: lvyqcg
  text: Kubernetes 对象与 kubectl
41.what:
  source: 3ncw1y
  linted: g5j885
  text: PromQL 和告警模板中较少用到的部分
41.instead:
  source: u3aluh
  linted: 0d8f8k
  text: 选择器、子查询、运算符、聚合和常用函数的行为与 Prometheus 3 一致。其余功能会被拒绝，查询结果也不附带警告。模板中可以使用 `$labels`、`$value`、`printf "%.2f"`、`humanize`、`humanize1024`、`humanizePercentage` 和 `humanizeDuration`。规则不能读取自己的结果，也不能读取同组中排在它后面的规则的结果。所有规则合计最多产生 5,000 个序列，记录三百万个样本。
42.area:
  source: 983sa2
  linted: mzfj76
  text: 节点与笔记本电脑
42.what:
  source: 028vs5
  linted: pwfp2i
  text: 笔记本电脑上 `curl` 的长连接
42.instead:
  source: uwyt5e
  linted: to0vxr
  text: 每个 URL 单独使用一条连接。在其他地方，curl 会复用同一条连接，并支持最多包含 100 个数字的范围。
43.area:
  source: 983sa2
  linted: mzfj76
  text: 节点与笔记本电脑
43.what:
  source: wqy7rm
  linted: 1z0egx
  text: 互联网
43.instead:
  source: 9hsoq8
  linted: unalv9
  text: kubectl 和笔记本电脑上的 curl 会从 `~/downloads/HOST/PATH` 读取 URL 的内容，页面会请你提供这个文件。Flannel 的清单和 pkgs.k8s.io 的密钥已经内置。
44.area:
  source: 983sa2
  linted: mzfj76
  text: 节点与笔记本电脑
44.what:
  source: 6rysv4
  linted: iioqoh
  text: 凭据插件、基本认证、代理，以及 kubectl 的少数参数，例如 `port-forward --address`
44.instead:
  source: 2fydeh
  linted: 5e0ni8
  text: kubectl 会拒绝这样的 kubeconfig 或参数，或者警告它不起作用。令牌和客户端证书可以使用。所有程序都不使用 `HTTPS_PROXY`。只有指定了 `--pod-running-timeout`，`logs` 和 `exec` 才会等待工作负载的第一个 Pod。
45.area:
  source: 983sa2
  linted: mzfj76
  text: 节点与笔记本电脑
45.what:
  source: jng0kc
  linted: 8a7ol8
  text: 笔记本电脑上的链接、文件属主和大多数权限检查
45.instead:
  source: rrysvi
  linted: bdhig2
  text: '`ln` 会被拒绝。只要没有设置过权限模式，脚本不用 `chmod +x` 就能运行；写文件时会自动创建上级目录。用 `scp` 取回的文件使用默认的权限模式。`base64` 只在带 `-w` 时才折行。'
46.area:
  source: 983sa2
  linted: mzfj76
  text: 节点与笔记本电脑
46.what:
  source: i08wsz
  linted: yb0cs8
  text: 用 `openssl` 生成真正保密的密钥、加密的密钥或椭圆曲线密钥
46.instead:
  source: 2izg27
  linted: z56kgu
  text: '`genrsa`、`req` 和 `x509 -req` 可以生成 RSA 密钥和证书，也支持 `-config` 和 `-extfile`；`rand` 可以输出 Base64 或十六进制。这些密钥和字节是可预测的，切勿在模拟器之外使用。'
47.area:
  source: 983sa2
  linted: mzfj76
  text: 节点与笔记本电脑
47.what:
  source: 7a98xk
  linted: kvt4ex
  text: 大多数控制平面参数的效果
47.instead:
  source: r5281v
  linted: q3vzbc
  text: 参数未知、取值无效、文件缺失、端口错误、访问 etcd 的证书或服务端证书有误、kubeconfig 损坏，都会导致组件故障。`--controllers` 和监听地址有效，API 服务器中有关准入插件、鉴权模式、匿名访问、令牌文件、受众、令牌最长有效期、性能分析、密码套件、最低 TLS 版本（1.2 或 1.3）、审计日志和加密的参数也有效。除此之外，修改或删除任何参数都不起作用，例如 `--client-ca-file` 和调度器的 `--config`。保存清单时终端会给出提示，组件日志中也有说明。
48.area:
  source: 983sa2
  linted: mzfj76
  text: 节点与笔记本电脑
48.what:
  source: apfk0v
  linted: g7hgm6
  text: ABAC 和 Webhook 鉴权模式、`--authorization-config`、OIDC、JWT 和 webhook 认证器，以及大多数默认关闭的准入插件
48.instead:
  source: 1g0hy6
  linted: pj4vp4
  text: 它们不起作用，你会看到同样的提示。AlwaysPullImages、DenyServiceExternalIPs、ImagePolicyWebhook 和 NodeRestriction 有效。只有 PodSecurity 和 ImagePolicyWebhook 会采用 `--admission-control-config-file` 中的设置。ImagePolicyWebhook 把后端的证书视为由集群的 CA 签发，不发送客户端证书，也不会重试。
49.area:
  source: 983sa2
  linted: mzfj76
  text: 节点与笔记本电脑
49.what:
  source: 4xgfk8
  linted: df3juz
  text: TLS 中的加密和签名
49.instead:
  source: vnb5hd
  linted: cxacfc
  text: 握手结果取决于版本、密码套件、名称、签发者和有效期。`curl -v` 和 `openssl s_client` 能显示与控制平面、kubelet 和 Ingress 控制器的握手，但不含字节数和会话密钥。`s_client` 不发送输入的内容，两个工具都不能指定密码套件。验证证书时不会追溯中间 CA。
50.area:
  source: 983sa2
  linted: mzfj76
  text: 节点与笔记本电脑
50.what:
  source: 6odtov
  linted: 8u3xp7
  text: etcd 的数据文件，以及大多数内置资源类型的存储形式
50.instead:
  source: f86m4e
  linted: 0ev9hx
  text: Secret 和 ConfigMap 是真实的 protobuf，自定义资源是真实的 JSON。其他资源类型以 JSON 显示，`etcdctl get` 会说明这一点。快照不是真实的数据库文件，但其中的值相同，只是没有它们的历史。etcd 数据目录中没有预写日志，只有一个不含任何值的占位文件，`grep` 会说明这一点。真实的文件暴露的内容和快照一样多。
51.area:
  source: 983sa2
  linted: mzfj76
  text: 节点与笔记本电脑
51.what:
  source: djvpl6
  linted: zjafea
  text: 静态加密的真实加密算法和 `kms` 提供程序
51.instead:
  source: uxra46
  linted: 2kmiz2
  text: 加密后的值带有真实的前缀，也需要对应的密钥才能读取，但前缀之后的字节不是 AES 或 secretbox 的密文。使用 `kms` 时，API 服务器会退出并说明原因。
52.area:
  source: 983sa2
  linted: mzfj76
  text: 节点与笔记本电脑
52.what:
  source: s1sck6
  linted: 97uze1
  text: 审计 webhook、超过 4 MiB 的审计日志，以及部分审计事件
52.instead:
  source: 5xshvy
  linted: tqd57q
  text: 更大的日志会丢掉较早的一半，并在第一行说明。把 `--audit-log-maxsize` 设得更小，日志就会轮转，最多保留十个备份。日志中没有 API 服务器自己的请求、探针、控制平面的领导者选举和 `Panic` 阶段，也没有关于延迟、准入 webhook 和准入策略的注解。控制器、插件和 Pod 中的 kubectl 显示为所在节点的地址。
53.area:
  source: 983sa2
  linted: mzfj76
  text: 节点与笔记本电脑
53.what:
  source: 03a088
  linted: rw5mvb
  text: 控制平面的 Lease 在 etcd 中的续约，以及领导者选举的实际效果
53.instead:
  source: iv9wou
  linted: t2wjpc
  text: '`kube-system` 中的 Lease 随各自组件的启停而变化，可以读取和监听。它们不存入 etcd，不产生 Event，也不能修改。控制器管理器重启后，还没拿到 Lease 就会开始工作；领导者连不上 API 服务器时也会继续运行。'
54.area:
  source: 983sa2
  linted: mzfj76
  text: 节点与笔记本电脑
54.what:
  source: ahkokc
  linted: acnt13
  text: 外部 etcd 的配置、文件和日志，以及只在一个方向上被阻断的对等端口
54.instead:
  source: ygb02m
  linted: s4o1e1
  text: '`systemctl` 可以启动、停止和强制终止它的单元，该单元不会自动重启。只有两个成员互相都无法连接时，`iptables` 才会把它们隔开。`etcdctl` 要在笔记本电脑上运行。'
55.area:
  source: 983sa2
  linted: mzfj76
  text: 节点与笔记本电脑
55.what:
  source: lb6l1r
  linted: pwmku2
  text: etcd 以空数据启动，或以恢复之前的旧数据启动
55.instead:
  source: 4m6i6b
  linted: gqo3kc
  text: etcd 会退出，并在日志中说明。从恢复后未经改动的快照则可以正常启动。在 etcd 的 Pod 内，`etcdctl` 只能访问该成员。在笔记本电脑上，它不检查证书。
56.area:
  source: 983sa2
  linted: mzfj76
  text: 节点与笔记本电脑
56.what:
  source: m3ih0v
  linted: oy3xis
  text: kubelet 的大多数配置
56.instead:
  source: r090qm
  linted: 36nlme
  text: 有效的配置有 `maxPods`、`clusterDNS`、`clusterDomain`、`staticPodPath`、`containerRuntimeEndpoint`、`failSwapOn`、`failCgroupV1`、`seccompDefault`、`authentication`、`authorization.mode`、`address`、`readOnlyPort`、`healthzPort`、`healthzBindAddress`、预留资源、内存和磁盘空间的驱逐阈值，以及 kubelet 单元文件中的 `ExecStart` 和环境变量。如果改了其他配置，`systemctl restart` 会把它们列出来。kubelet 用自己的 kubeconfig 连接不上时会退出，而真实的 kubelet 会不断重试。
57.area:
  source: 983sa2
  linted: mzfj76
  text: 节点与笔记本电脑
57.what:
  source: oujhur
  linted: 74489r
  text: kubelet API 的大部分内容
57.instead:
  source: i8z0wd
  linted: ij5bca
  text: '`/pods`、`/runningpods/`、`/healthz`、`/configz`、`/stats/summary` 和 `/containerLogs` 可以使用。kubelet 不缓存判定结果，所以 RBAC 的改动立即生效，而不是最多等五分钟。'
58.area:
  source: 983sa2
  linted: mzfj76
  text: 节点与笔记本电脑
58.what:
  source: ebv3st
  linted: zseiyu
  text: Kubernetes 各版本之间的差异，以及 kubeadm 的大多数可选配置
58.instead:
  source: olm295
  linted: 4r8xf7
  text: 所有集群的网段都相同，`kubeadm init` 只能在 `control-plane` 上运行。`--dry-run` 和大多数阶段会被拒绝。其他差异见[安装与升级集群](kubeadm.md)。
59.area:
  source: 983sa2
  linted: mzfj76
  text: 节点与笔记本电脑
59.what:
  source: wi0dsu
  linted: uttond
  text: 节点上的其他软件包、内核模块和 systemd 单元
59.instead:
  source: izrath
  linted: eitbbx
  text: apt 只能列出和改动 kubeadm、kubectl 与 kubelet；containerd 始终是装好的。`systemctl` 可以控制 kubelet 和 containerd，但不能屏蔽它们。`ss` 和 `lsof -i` 会列出监听中的套接字，但不包括 sshd 的。内核模块中只有 `br_netfilter` 起作用。Kubernetes 需要的目录可以清空，但不能删除。
60.area:
  source: 983sa2
  linted: mzfj76
  text: 节点与笔记本电脑
60.what:
  source: j1cccj
  linted: 64y4l1
  text: 程序文件的内容、inode 编号，以及其他用户的登录
60.instead:
  source: x4teo8
  linted: 9dmzlb
  text: '`sha256sum` 和 `sha512sum` 可以校验普通文件，但不能校验 kubelet、kubeadm 和 kubectl。`useradd` 和 `groupadd` 创建的账号可以作为节点上文件的属主。'
61.area:
  source: 983sa2
  linted: mzfj76
  text: 节点与笔记本电脑
61.what:
  source: akewp7
  linted: oi6b4y
  text: '`node FILE.ts` 和调度器插件中 Node.js 的大部分功能'
61.instead:
  source: nvjahd
  linted: 43j2d3
  text: 程序遇到类、正则表达式、Promise、import，或者 `Date`、`process`、`Math.random` 等内置功能时，会停止并给出提示。`await` 不起作用，只有 `node` 有定时器。`console.log` 把对象打印成 JSON，`Object.freeze` 不提供任何保护。
62.area:
  source: 983sa2
  linted: mzfj76
  text: 节点与笔记本电脑
62.what:
  source: so49xw
  linted: mwei7d
  text: GRUB 中除内核参数以外的设置
62.instead:
  source: psn51p
  linted: 7t4jy9
  text: '`update-grub` 和 `grub-mkconfig` 把 `/etc/default/grub` 和 `/etc/default/grub.d/*.cfg` 当作 shell 脚本执行，并写出只有一个条目的菜单。内核参数中只有 `systemd.unified_cgroup_hierarchy` 起作用。'
63.area:
  source: 983sa2
  linted: mzfj76
  text: 节点与笔记本电脑
63.what:
  source: yovywl
  linted: 47umph
  text: 内核日志的大部分内容
63.instead:
  source: c5wrdu
  linted: qfs0i0
  text: 每发生一次 OOM 终止，`dmesg` 和 `journalctl -k` 会显示两行，其中进程的全部内存都算作常驻的匿名内存。
64.area:
  source: 983sa2
  linted: mzfj76
  text: 节点与笔记本电脑
64.what:
  source: w05lpm
  linted: 3gmoyb
  text: 在容器中用 `chroot` 和 `nsenter` 进入节点以外的位置
64.instead:
  source: 4g7x6b
  linted: jqbbt8
  text: 以可写方式挂载节点根目录后可以使用 `chroot /host`；在启用了 `hostPID` 的特权 Pod 中可以使用 `nsenter -t 1 -m`。kubectl、kubeadm、etcdctl 和编辑器要通过 `ssh` 使用。特权容器能列出节点的部分设备，但不能读取或挂载它们。任何容器都不能向节点的守护进程发送信号。
65.area:
  source: 983sa2
  linted: mzfj76
  text: 节点与笔记本电脑
65.what:
  source: n7tujn
  linted: ltrqo9
  text: '`/etc/hosts` 对部分客户端的影响'
65.instead:
  source: yuewz1
  linted: tdfxvh
  text: '`git`、`docker`、kubeadm、镜像拉取和集群组件不读取这个文件。其他网络工具会读取其中的 IPv4 地址。'
66.area:
  source: 983sa2
  linted: mzfj76
  text: 节点与笔记本电脑
66.what:
  source: pv6p89
  linted: shae81
  text: 监听地址对部分客户端的影响
66.instead:
  source: y02jyf
  linted: xxejrp
  text: '`curl`、`nc`、`ss`、节点上的 `etcdctl` 以及探针遵循 `--bind-address` 和 etcd 的监听 URL。笔记本电脑上的 `etcdctl` 和已在运行的 API 服务器通过任何地址都能访问到组件。绑定到回环地址的 API 服务器不处理任何请求。对于给 API 服务器添加的地址（例如虚拟 IP），组件只在启动时检测一次，`ssh` 则不认识这类地址。'
67.area:
  source: 983sa2
  linted: mzfj76
  text: 节点与笔记本电脑
67.what:
  source: oyifqx
  linted: 5w2qmf
  text: Cluster Autoscaler 移除未就绪的节点
67.instead:
  source: ot2vp9
  linted: 98qo04
  text: 它只会移除就绪的节点。
68.area:
  source: 983sa2
  linted: mzfj76
  text: 节点与笔记本电脑
68.what:
  source: z8wrwo
  linted: 0dbyxs
  text: Kubernetes 组件的日志和指标
68.instead:
  source: mj2jb0
  linted: 27q67z
  text: 组件无法启动时，会在日志中记录原因。CoreDNS 启用 `log` 插件后会记录查询。kubelet 会记录出错的 Pod、驱逐，以及运行时、网络或 API 服务器不可用的情况。kube-proxy 在 `metricsBindAddress` 指定的地址上提供 `/proxyMode`。kubelet、kube-proxy 和控制平面都没有真实的 `/metrics` 和性能分析数据。
69.area:
  source: 983sa2
  linted: mzfj76
  text: 节点与笔记本电脑
69.what:
  source: gn0zz0
  linted: 7580l4
  text: 大多数 CoreDNS 插件和 kube-proxy 配置
69.instead:
  source: wa6mxh
  linted: oqaxt4
  text: 警告和 Pod 的日志会列出不起作用的项。`kubernetes`、`forward`、`cache`、`log`、`reload`、`loop`、内联的 `hosts` 以及精确匹配域名的 `rewrite name` 可以使用。CoreDNS 启动时如果缺少所需权限，会返回 `SERVFAIL`，但仍会变为 Ready。
70.area:
  source: 983sa2
  linted: mzfj76
  text: 节点与笔记本电脑
70.what:
  source: ewu93w
  linted: fi7e61
  text: '`flux bootstrap`、HelmRelease、镜像自动更新、通知、SOPS、变量替换，以及 Argo CD'
70.instead:
  source: 5j6n5r
  linted: kcs0sc
  text: '[Flux](git-and-flux.md) 调谐 GitRepository 和 Kustomization。如果其中某个对象使用了未模拟的字段，它的 `Ready` 状态条件会指出该字段。控制器不写日志，请查看 `flux events`。'
71.area:
  source: y8ikcf
  linted: ou0vxp
  text: 网络
71.what:
  source: 014e1i
  linted: qwdo8k
  text: 使用长连接的持续流量中的空闲连接
71.instead:
  source: cpxtii
  linted: z3d6j4
  text: 客户端与每个 Pod 都有繁忙的连接，并且从不重试。Pod 中断这些连接，至少会丢一个请求；正常关闭则一个也不丢。
72.area:
  source: y8ikcf
  linted: ou0vxp
  text: 网络
72.what:
  source: 8gcmx3
  linted: 2yypgp
  text: '`tcpdump` 中的部分流量和大多数载荷'
72.instead:
  source: x7ic3p
  linted: 6fyita
  text: 抓包能看到命令和程序发出的数据包，以及 kubelet 的探针请求（不含重定向之后的请求），看不到持续负载和控制平面自身的连接。`-A` 会打印明文 HTTP 和 `nc` 发送的文本，其他载荷和大多数头部字段显示为点。`-s` 接受 0，或者 80 及以上的值。
73.area:
  source: y8ikcf
  linted: ou0vxp
  text: 网络
73.what:
  source: ficpoq
  linted: ijs82k
  text: '`portmap` 插件的大多数设置'
73.instead:
  source: zowl55
  linted: eppyg2
  text: '`hostPort` 会得到该插件的 iptables 规则，`snat` 也有效。节点上最后一个 `hostPort` 消失后，所有 Pod 共用的链也随之消失。'
74.area:
  source: y8ikcf
  linted: ou0vxp
  text: 网络
74.what:
  source: j3q1eq
  linted: ig6n8s
  text: 通过 `nc` 来回对话
74.instead:
  source: 1xsseo
  linted: 7u9ney
  text: 容器中的监听端会发送启动时已有的输入，并把收到的内容写到输出。节点上的监听端只接受连接。
75.area:
  source: y8ikcf
  linted: ou0vxp
  text: 网络
75.instead:
  source: jq2w9r
  linted: u4wtw6
  text: 所有接口都没有 IPv6 地址，添加也会被拒绝。
76.area:
  source: y8ikcf
  linted: ou0vxp
  text: 网络
76.what:
  source: ukbdm8
  linted: o9c22f
  text: 针对 `ssh` 的防火墙规则，以及针对 CoreDNS、控制器和插件的 API watch 请求的防火墙规则
76.instead:
  source: wwscvf
  linted: urytvi
  text: 规则对这些连接不起作用，所以你总能登录节点去修复。
77.area:
  source: y8ikcf
  linted: ou0vxp
  text: 网络
77.what:
  source: 76gkaf
  linted: n0o3om
  text: IPVS 中的活动连接，以及不常用的调度算法
77.instead:
  source: 71h84t
  linted: y8amp8
  text: '`rr`、`wrr`、`lc`、`wlc`、`sh` 和 `dh` 可用于 `ipvsadm`，也可用作 kube-proxy 的 `ipvs.scheduler`。每条连接都视为立即关闭，所以 `lc` 和 `wlc` 不会避开响应慢的服务器。遇到其他调度算法，kube-proxy 会改用 `rr` 并给出警告。无论使用哪种调度算法，持续负载都随机选择 Pod。'
78.area:
  source: y8ikcf
  linted: ou0vxp
  text: 网络
78.what:
  source: 2dh4a4
  linted: i34mf2
  text: '`traceroute` 和 `tracepath` 的等待时间，以及 `ipcalc` 不常见的用法'
78.instead:
  source: 7s7e94
  linted: 9739ll
  text: 没有应答的一跳不耗时，路由器会应答每个探测包，内核也不缓存路径 MTU。
79.area:
  source: y8ikcf
  linted: ou0vxp
  text: 网络
79.what:
  source: 2uzam8
  linted: aau8vl
  text: 路由协议（同一节点上各网络命名空间之间的 BGP 除外）
79.instead:
  source: 0gxqk8
  linted: 8kf5rg
  text: '`bird` 和 `birdc` 可以通过 eBGP 通告和撤销路由，并支持 `direct`、`static` 和 `kernel` 协议。会话会立即建立；遇到未模拟的语句，BIRD 会指出来。'
80.area:
  source: y8ikcf
  linted: ou0vxp
  text: 网络
80.what:
  source: ni9qsa
  linted: br7kft
  text: AWS 上的内部负载均衡器和 HTTPS 负载均衡器，以及负载均衡器的大多数注解
80.instead:
  source: 9z7las
  linted: vbgm63
  text: Service 或 Ingress 上的事件会指出是哪项配置。面向互联网的 NLB 和 ALB 得到的是 IP 地址，而不是主机名。
81.area:
  source: y8ikcf
  linted: ou0vxp
  text: 网络
81.what:
  source: 8b1wo3
  linted: ynphvr
  text: Flannel 和 Amazon VPC CNI 插件以外的网络插件
81.instead:
  source: ax8t8e
  linted: v4zse0
  text: Flannel 支持 `vxlan` 和 `host-gw` 后端。
82.area:
  source: y8ikcf
  linted: ou0vxp
  text: 网络
82.what:
  source: i4ab9r
  linted: 2z57ou
  text: AWS 中的安全组、前缀委派和子网地址耗尽
82.instead:
  source: dqxg3v
  linted: 5g608o
  text: 遇到未模拟的配置，`aws-node` 会退出。
83.area:
  source: y8ikcf
  linted: ou0vxp
  text: 网络
83.what:
  source: ystiow
  linted: 1m1tsy
  text: DHCP 中继和续租，以及 224.0.0.1 以外的组播组
83.instead:
  source: 0m30vs
  linted: o5kz9k
  text: 在节点上，可以用 `dnsmasq --port=0` 分配地址，用 `dhcpcd -1` 申请地址。租约到期后，地址就会消失。发往其他组播组的数据包会被主机丢弃。
84.area:
  source: v5w9k3
  linted: 3n2fxl
  text: 容器内部
84.what:
  source: vb2cwa
  linted: 7lojfs
  text: 下载软件包
84.instead:
  source: x3m3aq
  linted: gc5sts
  text: '`apt-get`、`apt` 和 `apk` 可以安装约 30 种常用工具，安装时不使用网络，并会说明这一点。其他软件包会被拒绝。GNU Wget 和 netcat-traditional 输出的是 BusyBox 的消息，并附有提示。'
85.area:
  source: v5w9k3
  linted: 3n2fxl
  text: 容器内部
85.what:
  source: vc978k
  linted: bkfaye
  text: 容器内和节点上 `/proc` 和 `/sys` 的大部分内容，以及基础镜像的确切版本
85.instead:
  source: nd92od
  linted: d5bsms
  text: 每个进程有 `cmdline`、`comm`、`status` 和 `ns`，容器中的进程还有 `environ` 和只读的 `root`。`/sys/class/net` 中有每个设备的地址、状态和计数器，`/proc/net` 中有 `arp`、`dev` 和 `route`。无论镜像标签是什么，`/etc/os-release` 显示的都是 Debian 12、Ubuntu 24.04 或 Alpine 3.22。
86.area:
  source: v5w9k3
  linted: 3n2fxl
  text: 容器内部
86.what:
  source: 7ytrjh
  linted: 5eg23p
  text: 从脚本或管道启动的数据库会话
86.instead:
  source: cmgw6i
  linted: z48345
  text: 通过 `kubectl exec -it` 或 `kubectl run -it` 运行，或者单独占一行运行时，`redis-cli`、`mysql` 和 `psql` 会显示提示符。输入的密码会明文显示。
87.area:
  source: v5w9k3
  linted: 3n2fxl
  text: 容器内部
87.what:
  source: 8yl96c
  linted: loln15
  text: 大文件的内容、写入耗时和 inode
87.instead:
  source: ztsb7v
  linted: udy0zi
  text: '`dd`、`head -c` 和 `fallocate` 能瞬间写出任意大小的文件，这些文件会占用磁盘，也计入各项限制。超过 16 MiB 的文件无法读取，`tr` 等过滤器从 `/dev/zero` 或 `/dev/urandom` 只能读到 16 KiB。磁盘写满不会影响 etcd 和镜像拉取。'
