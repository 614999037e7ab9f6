harden-a-pod/task:
  source: z5qxs5
  linted: yw854d
  text: |-
    # 去掉容器多余的特权

    Pod `worker` 只是每 5 秒把当前时间写入 `/work/heartbeat`，却以 root 身份运行。编辑 `worker.yaml`，让它的容器满足以下要求：

    - 以用户 10001 的身份运行；
    - 不能提权，也没有任何 Linux capability；
    - 根文件系统只读，但**仍能写入心跳**。

    点击“**提交配置**”会替换 Pod。即使应用出错，Pod 也可能处于 `Running` 状态，所以还要查看 `kubectl logs worker`。
harden-a-pod/steps.user:
  source: 76dfel
  linted: lyut2i
  text: Pod `worker` 只是把时间写进文件，却以 root 身份运行。在 `worker.yaml` 中改用用户 10001，然后点击“**提交配置**”。
harden-a-pod/steps.privileges:
  source: dnks9g
  linted: sg0tqm
  text: 普通用户仍有可能提权。禁止提权，并去掉容器的全部 Linux capabilities。
harden-a-pod/steps.files:
  source: b914x4
  linted: a5i2st
  text: 入侵者仍能往容器里放文件。把根文件系统设为只读，同时给 `/work/heartbeat` 留一个可写的位置。
harden-a-pod/checks.user.title:
  source: zuf06o
  linted: m242en
  text: 容器以用户 10001 的身份运行
harden-a-pod/checks.user.proves:
  source: 6jfmfz
  linted: 9glzm3
  text: '`runAsUser` 会覆盖镜像指定的用户。'
harden-a-pod/checks.privileges.title:
  source: a9lf5k
  linted: lgkch3
  text: 容器没有多余的特权
harden-a-pod/checks.privileges.proves:
  source: 5kwvyb
  linted: zjrque
  text: 进程没有任何 capability，也无法再获得。
harden-a-pod/checks.files.title:
  source: 8q8rco
  linted: tj1r0x
  text: 根文件系统只读时，容器仍能写入心跳
harden-a-pod/checks.files.proves:
  source: pd3m3s
  linted: xvsa24
  text: 即使文件系统的其余部分不可写，卷仍然可写。
harden-a-pod/checks.contained.title:
  source: qwcol2
  linted: g4krwd
  text: 命令保持不变，且 Pod 无法访问所在节点
harden-a-pod/checks.contained.proves:
  source: i82lsn
  linted: g4m4fl
  text: 应用既不用修改，也用不到节点上的文件。
harden-a-pod/messages.user.expected:
  source: 7pzvlz
  linted: ihvi14
  text: '`id -u` 输出 10001'
harden-a-pod/messages.user.happened:
  source: u6ha3v
  linted: 2j6ajv
  text: 测试在 `worker` 中运行 `id -u`，结果是：{found}。
harden-a-pod/messages.user.next:
  source: w1u3i8
  linted: t8wm9f
  text: 运行 `kubectl exec worker -- id`。`securityContext` 的哪个字段决定用户？
harden-a-pod/messages.privileges/escalation.expected:
  source: ioa2lq
  linted: eqk3e9
  text: 'allowPrivilegeEscalation: false'
harden-a-pod/messages.privileges/escalation.happened:
  source: w73om6
  linted: my6o45
  text: '容器没有设置 `allowPrivilegeEscalation: false`。'
harden-a-pod/messages.privileges/escalation.next:
  source: szni8p
  linted: 8b2bhw
  text: 在 `kubectl get pod worker -o yaml` 的输出中找找这个字段。它只能写在容器的 `securityContext` 里。
harden-a-pod/messages.privileges/capabilities.expected:
  source: zmgkug
  linted: go5rbc
  text: capability 集合为空
harden-a-pod/messages.privileges/capabilities.happened:
  source: 5jlv4z
  linted: adu0c6
  text: 没能确认容器的 capabilities 已清空。
harden-a-pod/messages.privileges/capabilities.next:
  source: y3nhcy
  linted: hpoo6v
  text: 执行 `kubectl exec worker -- grep CapBnd /proc/1/status`。只要有一位不是 0，就说明还留有 capability。
harden-a-pod/messages.files/read-only.expected:
  source: ykllgg
  linted: fmuiz3
  text: 'readOnlyRootFilesystem: true'
harden-a-pod/messages.files/read-only.happened:
  source: 49w8ab
  linted: c2jtuv
  text: '容器没有设置 `readOnlyRootFilesystem: true`。'
harden-a-pod/messages.files/read-only.next:
  source: szni8p
  linted: 8b2bhw
  text: 在 `kubectl get pod worker -o yaml` 的输出中找找这个字段。它只能写在容器的 `securityContext` 里。
harden-a-pod/messages.files/heartbeat.expected:
  source: mf5lgx
  linted: ct7k08
  text: /work/heartbeat 中是刚写入的时间
harden-a-pod/messages.files/heartbeat.happened:
  source: uldtw2
  linted: h23v1f
  text: 10 秒内，`/work/heartbeat` 里没有写入新的时间。
harden-a-pod/messages.files/heartbeat.next:
  source: wugfab
  linted: 6vqotl
  text: 查看 `kubectl logs worker`。根文件系统不可写时，还有什么是可写的？
harden-a-pod/messages.contained/node.expected:
  source: d7b95n
  linted: tdbb4d
  text: 无法访问节点
harden-a-pod/messages.contained/node.happened:
  source: fj8r2k
  linted: jyf1ou
  text: Pod 没有通过与节点隔离的检查：{found}。
harden-a-pod/messages.contained/node.next:
  source: 4mh8yj
  linted: fmsmts
  text: 删掉这项设置。emptyDir 卷就能提供可写的目录。
harden-a-pod/messages.contained/command.expected:
  source: sy6s4q
  linted: 1nazfd
  text: 命令保持原样
harden-a-pod/messages.contained/command.happened:
  source: u66jjm
  linted: a5ewml
  text: '`worker` 不再运行原来的命令。'
harden-a-pod/messages.contained/command.next:
  source: g3pj1s
  linted: kiz6v7
  text: 恢复 `command` 这一行。要改的是容器的运行环境。
harden-a-pod/hints.0:
  source: b35vwf
  linted: 6m7pur
  text: 先给容器加上 `securityContext`。提交后查看 Pod 的日志。
harden-a-pod/hints.1:
  source: 6i9ij9
  linted: famfzg
  text: 根文件系统只读，并不影响卷。哪种卷能提供可写的空目录？
harden-a-pod/hints.2:
  source: jolusi
  linted: 82dgd3
  text: '设置 `runAsUser: 10001`、`allowPrivilegeEscalation: false` 和 `readOnlyRootFilesystem: true`，并用 `ALL` 去掉全部 capability。然后在 `/work` 挂载一个 `emptyDir`。'
least-privilege/task:
  source: jf285e
  linted: vpa39e
  text: |-
    # 只授予必需的权限

    某个报表工具需要对一家书店的命名空间 `shop` 中的 Deployment 执行 `get` 和 `list`。在该命名空间里为它创建名为 `reporter` 的 ServiceAccount，只授予这项权限，别的一概不给。

    可以用 `kubectl create`，也可以在 `access.yaml` 中写好清单再提交。然后用 `kubectl auth can-i` 加上 `--as=system:serviceaccount:shop:reporter`，分别测试一个应当允许的请求和一个应当拒绝的请求。
least-privilege/steps.account:
  source: azacs2
  linted: c7fm2g
  text: 一个报表工具需要自己的身份。在命名空间 `shop` 中创建名为 `reporter` 的 ServiceAccount。
least-privilege/steps.reads:
  source: wqyoxn
  linted: jn95xh
  text: |-
    这个工具要统计 `shop` 中的 Deployment，需要 `get` 和 `list` 权限。给 `reporter` 授权，够用就好。

    `kubectl auth can-i list deployments -n shop --as=system:serviceaccount:shop:reporter`
least-privilege/checks.account.title:
  source: xsr4nj
  linted: sfef37
  text: shop 中存在 ServiceAccount reporter
least-privilege/checks.account.proves:
  source: q5qeih
  linted: iaqc79
  text: 这个工具有了自己的身份。
least-privilege/checks.reads.title:
  source: 1oc9n2
  linted: c70p9s
  text: 该账号能对 shop 中的 Deployment 执行 get 和 list
least-privilege/checks.reads.proves:
  source: umu296
  linted: kh2a0k
  text: 角色要通过绑定授予主体，才会生效。
least-privilege/checks.minimal.title:
  source: e946u9
  linted: 7zlwpq
  text: 授权不涉及其他操作（verb）、资源或命名空间，也没有给其他主体授权
least-privilege/checks.minimal.proves:
  source: afvm0e
  linted: cup1z3
  text: 即使令牌被盗，泄露的也只有一个命名空间里的 Deployment。
least-privilege/messages.account.expected:
  source: rddil1
  linted: rnhiwp
  text: shop 中有 ServiceAccount reporter
least-privilege/messages.account.happened:
  source: fgpd5u
  linted: 7y36xj
  text: '`shop` 中没有名为 `reporter` 的 ServiceAccount。'
least-privilege/messages.account.next:
  source: ck1tco
  linted: dsfwu3
  text: 执行 `kubectl get serviceaccounts -A`。列表里有 reporter 吗？它在哪个命名空间？
least-privilege/messages.reads/list.expected:
  source: oupi1l
  linted: aeckkq
  text: 以 reporter 的身份在 shop 中执行 `auth can-i list deployments`，结果为 yes
least-privilege/messages.reads/list.observed:
  source: dgadfb
  linted: 7qmmr4
  text: reporter 没有 `list` 权限
least-privilege/messages.reads/list.happened:
  source: 5eo5xt
  linted: stxqr7
  text: '`reporter` 对 `shop` 中的 Deployment 没有 `list` 权限。'
least-privilege/messages.reads/list.next:
  source: fnfe8i
  linted: 19l4wf
  text: 查看 `kubectl describe role,rolebinding -n shop`。有没有绑定把正确的主体与正确的资源和 API 组连起来？
least-privilege/messages.reads/get.expected:
  source: jnl8d4
  linted: iuwqua
  text: 以 reporter 的身份在 shop 中执行 `auth can-i get deployments`，结果为 yes
least-privilege/messages.reads/get.observed:
  source: tap1jp
  linted: rk3wii
  text: reporter 没有 `get` 权限
least-privilege/messages.reads/get.happened:
  source: 03bgvb
  linted: pfi2ha
  text: '`reporter` 对 Deployment 有 `list` 权限，却没有 `get` 权限。'
least-privilege/messages.reads/get.next:
  source: d1589v
  linted: b7rylx
  text: 查看 `kubectl describe role -n shop` 的 `Verbs` 列。
least-privilege/messages.minimal.expected:
  source: 30h7k7
  linted: 2but0r
  text: 只给 reporter 授权，且只能对 shop 中的 Deployment 执行 get 和 list
least-privilege/messages.minimal.happened:
  source: 1bnuf7
  linted: 90p0b1
  text: 授予的权限过多：{found}。
least-privilege/messages.minimal.next:
  source: u8imvm
  linted: e6s7yh
  text: 删除这个绑定，或者缩小其角色的权限。再加一个更严格的角色，并不能收回权限。
least-privilege/milestones.role.gained:
  source: ecl81s
  linted: xb6lj7
  text: '`shop` 中的一个 Role 现在有了列出 Deployment 的规则。'
least-privilege/hints.0:
  source: syy3p4
  linted: hk94fi
  text: 需要三个对象，都在命名空间 `shop` 中：ServiceAccount、Role 和 RoleBinding。
least-privilege/hints.1:
  source: 6txoyr
  linted: ksvscn
  text: '`kubectl create role` 的参数有 `--verb` 和 `--resource`，`kubectl create rolebinding` 的参数有 `--role` 和 `--serviceaccount=NAMESPACE:NAME`。'
least-privilege/hints.2:
  source: wyjnk3
  linted: bc5ti4
  text: 创建账号后，执行 `kubectl create role reader -n shop --verb=get,list --resource=deployments` 和 `kubectl create rolebinding reporter -n shop --role=reader --serviceaccount=shop:reporter`。
quiz.switching-context.stem:
  source: wf1kr5
  linted: ilv0n5
  text: '`kubectl config use-context staging` 改变的是什么？'
quiz.switching-context.options.file:
  source: c9ang4
  linted: 4p1uqk
  text: 你自己的 kubeconfig 中的一项设置
quiz.switching-context.options.everyone:
  source: z6q6hx
  linted: waq8np
  text: 集群所有用户的默认设置
quiz.switching-context.options.objects:
  source: hwfxa4
  linted: wxdwdd
  text: 你的 Pod 所在的命名空间
quiz.switching-context.explanations.file:
  source: ggv640
  linted: nkxk1e
  text: 它设置的是本地文件中的 `current-context`，这一项决定你之后的命令发往哪里。
quiz.switching-context.explanations.everyone:
  source: g2ks2u
  linted: h3kfyd
  text: 上下文只存在于 kubeconfig 文件中，集群并不知道，所以其他用户不受影响。
quiz.switching-context.explanations.objects:
  source: 5244kp
  linted: n802rb
  text: 任何对象都不会移动或改变。上下文只是为你之后输入的命令提供默认值。
quiz.forbidden.stem:
  source: 1ob9hr
  linted: 9yqt98
  text: '某个请求失败了，报错 `Forbidden: User "dana" cannot list resource "pods"`。问题出在哪里？'
quiz.forbidden.options.credentials:
  source: snekrt
  linted: mtv3ex
  text: 她的凭据过期了
quiz.forbidden.options.permission:
  source: b6z63c
  linted: 4d08zu
  text: 没有任何绑定授予她这项权限
quiz.forbidden.options.network:
  source: vdr6dc
  linted: 86hlxb
  text: kubectl 连不上集群
quiz.forbidden.explanations.credentials:
  source: 7avcy4
  linted: 1wrwco
  text: 错误信息里给出了用户名，说明认证已经通过。如果凭据过期，报的会是 `Unauthorized`。
quiz.forbidden.explanations.permission:
  source: b73pnr
  linted: e1yt55
  text: API 服务器知道她是谁，但找不到允许对该资源执行该操作的规则。
quiz.forbidden.explanations.network:
  source: b0a2qc
  linted: tmvram
  text: 这条信息正是 API 服务器返回的，可见与集群的连接没有问题。
quiz.new-account.stem:
  source: kfnptv
  linted: ugny0i
  text: 你在新集群里只创建了一个 ServiceAccount，别的什么都没做。它能列出 Pod 吗？
quiz.new-account.options.own:
  source: 2n9byr
  linted: 9w60j5
  text: 能，限于它所在的命名空间
quiz.new-account.options.all:
  source: 06v10t
  linted: hzp5dc
  text: 能，直到有 Role 限制它
quiz.new-account.options.no:
  source: qrecge
  linted: n6q52z
  text: 不能，在哪个命名空间都不行
quiz.new-account.explanations.own:
  source: rh65o2
  linted: ysntk1
  text: 属于某个命名空间，不等于有权访问它。即使是自己所在的命名空间，账号也要有绑定才能访问。
quiz.new-account.explanations.all:
  source: p6etiq
  linted: z5bh7o
  text: 角色从来不起限制作用。凡是没有授权的操作，RBAC 一律拒绝，角色只会增加权限。
quiz.new-account.explanations.no:
  source: 23aecq
  linted: zpdl8w
  text: ServiceAccount 只是一个身份。要通过绑定获得合适的角色，它才能列出 Pod。
quiz.cluster-role-bound.stem:
  source: 3q3g0k
  linted: bifskb
  text: '`default` 中的一个 RoleBinding 把 ClusterRole `view` 授予了某个账号。这个账号能列出哪里的 Pod？'
quiz.cluster-role-bound.options.everywhere:
  source: qcygzr
  linted: smqwfz
  text: 所有命名空间
quiz.cluster-role-bound.options.namespace:
  source: 9mv9zx
  linted: sc2xkb
  text: 仅限 `default`
quiz.cluster-role-bound.options.nowhere:
  source: repg88
  linted: s3v5u4
  text: 哪里都不行
quiz.cluster-role-bound.explanations.everywhere:
  source: 30unib
  linted: 8jiz4z
  text: 那需要用 ClusterRoleBinding。决定权限生效范围的是绑定，不是角色。
quiz.cluster-role-bound.explanations.namespace:
  source: gy03hi
  linted: 850stu
  text: 即使引用的是 ClusterRole，RoleBinding 也只在自己所在的命名空间内授权。
quiz.cluster-role-bound.explanations.nowhere:
  source: 6g8hc8
  linted: 5bmwju
  text: RoleBinding 可以引用 ClusterRole。要在多个命名空间里复用同一个角色，通常就是这么做的。
quiz.two-roles.stem:
  source: 2q5sgy
  linted: ggo4xx
  text: 某个账号在一个命名空间里拥有 `edit` 角色，你又在那里授予它只读角色 `view`。它还能删除 Pod 吗？
quiz.two-roles.options.yes:
  source: 5p23og
  linted: ab3xbx
  text: 能，因为权限会叠加
quiz.two-roles.options.stricter:
  source: 227evp
  linted: s1zrrf
  text: 不能，因为以较严格的角色为准
quiz.two-roles.options.newer:
  source: klpzsi
  linted: nts1hq
  text: 不能，因为以较新的绑定为准
quiz.two-roles.explanations.yes:
  source: j877wz
  linted: 9nkxhf
  text: 只要有一条规则允许，请求就会放行。要收回这项权限，得删除 `edit` 的绑定。
quiz.two-roles.explanations.stricter:
  source: 7808de
  linted: k6fhqh
  text: RBAC 没有拒绝规则，所以一个角色不可能抵消另一个角色授予的权限。
quiz.two-roles.explanations.newer:
  source: x3klxg
  linted: vyfwbm
  text: 绑定不分先后，也没有优先级。账号拥有它所有绑定授予的全部权限。
quiz.get-is-not-list.stem:
  source: ecz9di
  linted: jf883p
  text: Dana 唯一的角色对 Pod 只有 `get` 权限。用她的账号运行 `kubectl get pods`，结果会怎样？
quiz.get-is-not-list.options.all:
  source: ena3ao
  linted: pjh6nu
  text: 看到所有 Pod
quiz.get-is-not-list.options.empty:
  source: w7t6ka
  linted: op2m6n
  text: 看到一张空表
quiz.get-is-not-list.options.forbidden:
  source: pxwiw3
  linted: 3f5m43
  text: 收到 Forbidden 错误
quiz.get-is-not-list.explanations.all:
  source: si6giz
  linted: 5n6j3q
  text: 命令虽然叫 get，查询所有 Pod 对应的操作却是 `list`，而账号没有这项权限。
quiz.get-is-not-list.explanations.empty:
  source: dw3rp8
  linted: juwfoi
  text: API 服务器不会按权限过滤列表，对请求要么允许，要么拒绝。
quiz.get-is-not-list.explanations.forbidden:
  source: 75rx7e
  linted: r1le8h
  text: 不带名称时，这条命令需要的操作是 `list`。`get` 权限用于按名称读取单个对象。
quiz.listing-nodes.stem:
  source: rvbuxp
  linted: iqyscu
  text: 某个监控工具要列出节点，而节点不属于任何命名空间。它需要什么？
quiz.listing-nodes.options.role:
  source: v3a7ax
  linted: f5qar1
  text: Role 和 RoleBinding
quiz.listing-nodes.options.cluster:
  source: 4p0bk6
  linted: uuco63
  text: ClusterRole 和 ClusterRoleBinding
quiz.listing-nodes.options.mixed:
  source: g1dh5d
  linted: zl2dsh
  text: ClusterRole 和 RoleBinding
quiz.listing-nodes.explanations.role:
  source: dloq6v
  linted: y8769f
  text: 两者都局限于一个命名空间，无法授权访问不属于任何命名空间的资源。
quiz.listing-nodes.explanations.cluster:
  source: zd7iho
  linted: wvzspb
  text: 节点是集群级资源，而只有 ClusterRoleBinding 能授予集群级的权限。
quiz.listing-nodes.explanations.mixed:
  source: n9m8zs
  linted: 53sp23
  text: RoleBinding 会把角色限制在一个命名空间内，而节点不在任何命名空间里。
quiz.non-root.stem:
  source: 348suy
  linted: 5ae8jv
  text: '某个镜像以 root 身份运行。你设置了 `runAsNonRoot: true`，但没有设置 `runAsUser`。结果会怎样？'
quiz.non-root.options.refused:
  source: uzuqzv
  linted: gomtlf
  text: 容器不会启动
quiz.non-root.options.chosen:
  source: 8thl2k
  linted: 1u6xib
  text: Kubernetes 另选一个用户
quiz.non-root.options.warning:
  source: heeytw
  linted: exkgpw
  text: 仍以 root 身份运行，但有警告
quiz.non-root.explanations.refused:
  source: 7wifox
  linted: hrd558
  text: 这项设置是一道检查。节点发现用户将是 root，就会报 `CreateContainerConfigError`。
quiz.non-root.explanations.chosen:
  source: v8akvt
  linted: bwco80
  text: 这项设置不负责选择用户。你得自己指定，可以用 `runAsUser`，也可以写在镜像里。
quiz.non-root.explanations.warning:
  source: 7zz863
  linted: 30s3so
  text: 这道检查是强制的，不只是提醒。容器如果将以 root 身份运行，节点就会拒绝启动它。
quiz.read-only-root.stem:
  source: qz934b
  linted: dzchbe
  text: '设置 `readOnlyRootFilesystem: true` 后，应用无法写入 `/tmp`。最好的解决办法是什么？'
quiz.read-only-root.options.role:
  source: 5phhwm
  linted: u5ntpd
  text: 授予它带有 `update` 的 Role
quiz.read-only-root.options.root:
  source: pbrqxt
  linted: vtrun5
  text: 以用户 0 的身份运行容器
quiz.read-only-root.options.volume:
  source: kbqt9r
  linted: sgeqgw
  text: 在该路径挂载 emptyDir
quiz.read-only-root.explanations.role:
  source: onzw6a
  linted: dvp9m1
  text: RBAC 控制的是发往 Kubernetes API 的请求，对容器里的文件不起作用。
quiz.read-only-root.explanations.root:
  source: qqebne
  linted: 26j4vj
  text: 只读文件系统拒绝任何用户写入，root 也不例外，所以这样做只会增加风险。
quiz.read-only-root.explanations.volume:
  source: 9yna6r
  linted: y4nrec
  text: 卷不受这项设置的影响，所以应用会得到一个可写目录，而且仅此一个。
quiz.root-and-the-api.stem:
  source: d67esq
  linted: o58mgh
  text: 容器以 Linux 用户 root 的身份运行。它在 Kubernetes API 中有哪些权限？
quiz.root-and-the-api.options.admin:
  source: omct35
  linted: 0or943
  text: 管理员的权限
quiz.root-and-the-api.options.account:
  source: 4enuyc
  linted: eg7un7
  text: 其 ServiceAccount 的权限
quiz.root-and-the-api.options.creator:
  source: py5pk2
  linted: 1z5u4u
  text: 其创建者的权限
quiz.root-and-the-api.explanations.admin:
  source: 5zx097
  linted: ksrnqz
  text: Linux 用户与 Kubernetes 身份毫无关系。API 服务器并不知道请求是哪个 Linux 用户发的。
quiz.root-and-the-api.explanations.account:
  source: ckuddx
  linted: vyxt3e
  text: Pod 用 ServiceAccount 的令牌来认证，所以它能做什么，取决于该账号的绑定。
quiz.root-and-the-api.explanations.creator:
  source: o396ka
  linted: b3r86w
  text: Pod 不会继承创建者的身份，它使用的身份是 spec 中指定的 ServiceAccount。
quiz.wrong-group.stem:
  source: zkrbij
  linted: o22zul
  text: |-
    某个账号绑定了包含下面这条规则的 Role。它能列出 Service，却不能列出 Deployment。

    ```yaml
    rules:
      - apiGroups: [""]
        resources: ["services", "deployments"]
        verbs: ["get", "list"]
    ```

    问题出在哪里？
quiz.wrong-group.options.group:
  source: 79ljlt
  linted: i8j4ml
  text: Deployment 属于另一个 API 组
quiz.wrong-group.options.one:
  source: l7a49j
  linted: uxbxtx
  text: 规则只对第一种资源生效
quiz.wrong-group.options.cluster:
  source: 16jtbw
  linted: 37kyhp
  text: Deployment 必须用 ClusterRole 授权
quiz.wrong-group.explanations.group:
  source: yhtq64
  linted: f4cznn
  text: '`""` 表示核心组，而不是所有组。Deployment 需要一条针对 `apps` 的规则。'
quiz.wrong-group.explanations.one:
  source: r771l0
  linted: beoau8
  text: 规则中列出的组、资源和操作，任意组合都有效。
quiz.wrong-group.explanations.cluster:
  source: ocb0jf
  linted: aoezpp
  text: Deployment 是命名空间级的资源，用同一命名空间里的 Role 就能授权。
quiz.read-the-refusal.stem:
  source: b2s9sg
  linted: a799k7
  text: |-
    你已经允许 ServiceAccount `monitor` 列出 `shop` 中的 Pod，可那里的监控 Pod 仍然报错：

    ```text
    Error from server (Forbidden): pods is forbidden: User "system:serviceaccount:shop:default" cannot list resource "pods" in API group "" in the namespace "shop"
    ```

    应该改什么？
quiz.read-the-refusal.options.verb:
  source: 9gh0bd
  linted: ps12oi
  text: 给 Role 加上 `watch` 权限
quiz.read-the-refusal.options.account:
  source: 5ecwx5
  linted: m4923b
  text: 在 Pod 中设置 `serviceAccountName`
quiz.read-the-refusal.options.namespace:
  source: saac95
  linted: lfzupq
  text: 把 RoleBinding 移到 `default`
quiz.read-the-refusal.explanations.verb:
  source: 3p9auv
  linted: 5u3hun
  text: 被拒绝的操作是 `list`，何况这个 Role 对报错中的用户根本不生效。
quiz.read-the-refusal.explanations.account:
  source: dywoa5
  linted: tug8gh
  text: 用户名以 `default` 结尾，说明 Pod 用的不是你授权的那个账号。
quiz.read-the-refusal.explanations.namespace:
  source: 0exb2h
  linted: r7suhu
  text: 这个用户名里，`shop` 是命名空间，`default` 是账号。绑定的位置没有错。
quiz.wrong-subject.stem:
  source: hlfhkv
  linted: 94nst6
  text: |-
    命名空间 `tools` 中的一个 Pod 以那里的 ServiceAccount `backup` 运行。它要列出 `default` 中的 Pod，却得到 `Forbidden`。Role 没有问题，绑定错在哪里？

    ```yaml
    kind: RoleBinding
    metadata: { name: backup, namespace: default }
    subjects:
      - { kind: ServiceAccount, name: backup, namespace: default }
    roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: pod-reader }
    ```
quiz.wrong-subject.options.subject:
  source: fstkzz
  linted: j5d7c7
  text: 主体的命名空间应为 `tools`
quiz.wrong-subject.options.role:
  source: arw9o2
  linted: 5np9s9
  text: 绑定的命名空间应为 `tools`
quiz.wrong-subject.options.group:
  source: sgvvbs
  linted: dcxxrc
  text: 必须改用 ClusterRoleBinding
quiz.wrong-subject.explanations.subject:
  source: 7gj2y5
  linted: ne7a59
  text: 主体说明账号在哪里，绑定自己的命名空间则决定权限在哪里生效。
quiz.wrong-subject.explanations.role:
  source: hn2qe5
  linted: z7302o
  text: 那样授予的是 `tools` 中的权限，而要列出的 Pod 在 `default` 里。
quiz.wrong-subject.explanations.group:
  source: l77j2z
  linted: aexvxp
  text: RoleBinding 可以指定任何命名空间的账号，没必要开放整个集群。
quiz.binding-elsewhere.stem:
  source: 8brmfc
  linted: h1x30t
  text: |-
    Dana 本该只能在 `team-a` 中操作，刚才却删除了 `default` 里的一个 Deployment。她的权限来自下面这条命令，错在哪里？

    ```text
    $ kubectl create clusterrolebinding dana-edits -n team-a --clusterrole=edit --user=dana
    clusterrolebinding.rbac.authorization.k8s.io/dana-edits created
    ```
quiz.binding-elsewhere.options.secret:
  source: hru67i
  linted: 43zdry
  text: 授予的是 ClusterRole，而不是 Role
quiz.binding-elsewhere.options.scope:
  source: 5yqshr
  linted: ihovy6
  text: 这种绑定不属于任何命名空间
quiz.binding-elsewhere.options.wait:
  source: j4qyj5
  linted: tmz2no
  text: 她的上下文也得指定 `team-a`
quiz.binding-elsewhere.explanations.secret:
  source: xkvt4w
  linted: pbxi4u
  text: 同一个 ClusterRole，用 RoleBinding 就能只在 `team-a` 中授予。生效范围由绑定决定。
quiz.binding-elsewhere.explanations.scope:
  source: t5f8rz
  linted: jb80mt
  text: ClusterRoleBinding 处处生效，`-n` 对它不起作用。她需要的是 `team-a` 中的 RoleBinding。
quiz.binding-elsewhere.explanations.wait:
  source: zrq8by
  linted: l1tfhi
  text: 上下文只提供默认值，她仍然可以用 `-n` 指定其他命名空间。
quiz.lists-secrets.stem:
  source: tdso84
  linted: bv1fqu
  text: |-
    仪表盘只应显示团队 Secret 的名称，不能接触内容。使用下面这条规则，它却泄露了密码。错在哪里？

    ```yaml
    rules:
      - apiGroups: [""]
        resources: ["secrets"]
        verbs: ["list"]
    ```
quiz.lists-secrets.options.nothing:
  source: bpon0k
  linted: t62d4r
  text: 缺少一条拒绝 `get` 的规则
quiz.lists-secrets.options.contents:
  source: u10djx
  linted: y7uslg
  text: 列表里包含完整的对象
quiz.lists-secrets.options.group:
  source: lwx4q0
  linted: sp0dxb
  text: 空的组表示允许所有资源
quiz.lists-secrets.explanations.nothing:
  source: 8pwl03
  linted: u0lpgq
  text: RBAC 没有拒绝规则，何况这条规则本来就没有允许 `get`。
quiz.lists-secrets.explanations.contents:
  source: un9lzd
  linted: ws6rqk
  text: '`kubectl get secrets -o yaml` 只需要 `list`，就能打印出所有的值。RBAC 做不到只允许查看名称。'
quiz.lists-secrets.explanations.group:
  source: sc565w
  linted: k2qnwh
  text: '`""` 是核心组，规则只涵盖它列出的资源。'
quiz.change-the-context.stem:
  source: nvx04g
  linted: 91idby
  text: 你今天都要在 `{namespace}` 里工作，kubeconfig 里已有相应的配置。让之后的命令都发往那里，但不要修改或新增条目。
quiz.change-the-context.explanations.right:
  source: ds30gn
  linted: 1w656t
  text: kubectl 修改了你自己的 kubeconfig 里的 `current-context`。集群和其他用户都不受影响。
quiz.change-the-context.explanations.wrong:
  source: 3ikrhg
  linted: vf82wq
  text: 星号标出的是当前上下文。`kubectl config` 有一个子命令，能切换到你指定的上下文。
quiz.grant-a-role.stem:
  source: 50gja5
  linted: w1vet1
  text: 你在 `default` 中创建了这两个对象，`{account}` 却仍然无权列出 `{resource}`。让它获得这项权限，不要另写规则，也不要多授权。
quiz.grant-a-role.explanations.right:
  source: k9ogjr
  linted: mv4u9s
  text: Role 要通过 RoleBinding 授予某个主体才会生效。现在 API 服务器允许 `{account}` 执行这一项操作。
quiz.grant-a-role.explanations.wrong:
  source: 8pmffh
  linted: 0tq93s
  text: 需要第三个对象把两者连起来，它也要有自己的名称。其中的 ServiceAccount 写作 `NAMESPACE:NAME`。
quiz.account-elsewhere.stem:
  source: 43ln0b
  linted: ryaefd
  text: 只应允许 `{namespace}` 里的 ServiceAccount `{account}` 列出 `default` 里的 Pod。Role 没有问题，请修复绑定。
quiz.account-elsewhere.explanations.right:
  source: 7gj2y5
  linted: ne7a59
  text: 主体说明账号在哪里，绑定自己的命名空间则决定权限在哪里生效。
quiz.account-elsewhere.explanations.wrong:
  source: r8pmiw
  linted: 4nftey
  text: 文件里有两处命名空间。哪一处决定权限在哪里生效？哪一处说明账号在哪里？
quiz.rule-without-effect.stem:
  source: woavuj
  linted: qp3lqm
  text: 这个 Role 已绑定给 `{user}`，但该用户仍然无法列出 `{resource}`。修复它，不要用通配符，也不要增加其他权限。
quiz.rule-without-effect.explanations.right:
  source: g28bth
  linted: 4v5pir
  text: 规则必须写出资源所属的 API 组，不带版本，这里是 `{group}`。空字符串只表示核心组。
quiz.rule-without-effect.explanations.wrong:
  source: rys3ym
  linted: n7rpyf
  text: 最初的错误信息写明了请求需要什么权限。逐项和规则对比，不要多给。
misconceptions.accounts-can-read-their-namespace.belief:
  source: wbx76v
  linted: 4r5bd7
  text: ServiceAccount 能读取自己所在命名空间里的对象。
misconceptions.accounts-can-read-their-namespace.truth:
  source: nlf5lz
  linted: 0bq5r5
  text: 要通过绑定获得角色之后，它才能读取。
misconceptions.cluster-roles-apply-everywhere.belief:
  source: l2znzf
  linted: 4plfh7
  text: ClusterRole 授予的总是整个集群的访问权限。
misconceptions.cluster-roles-apply-everywhere.truth:
  source: vljiji
  linted: zflu9k
  text: 生效范围由绑定决定。RoleBinding 会把 ClusterRole 限制在一个命名空间内。
misconceptions.the-stricter-role-wins.belief:
  source: 193avi
  linted: qjxrzi
  text: 授予更严格的角色，就能收回权限。
misconceptions.the-stricter-role-wins.truth:
  source: 9ahooj
  linted: 54pl93
  text: RBAC 没有拒绝规则。主体的权限是其所有绑定所授权限的总和。
misconceptions.get-includes-list.belief:
  source: m2i9hk
  linted: w23vna
  text: 有了 get 权限，kubectl get 能做的事就都能做。
misconceptions.get-includes-list.truth:
  source: 749p6q
  linted: bdc46v
  text: get 只能按名称读取单个对象。读取集合需要 list 权限。
misconceptions.non-root-picks-a-user.belief:
  source: l0nraz
  linted: fmwf8f
  text: runAsNonRoot 会让容器以普通用户的身份运行。
misconceptions.non-root-picks-a-user.truth:
  source: 6542i4
  linted: rs471l
  text: 它只会拒绝启动将以 root 身份运行的容器。指定用户要用 runAsUser。
