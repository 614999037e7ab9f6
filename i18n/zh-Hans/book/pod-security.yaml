meta.description:
  source: 75smms
  linted: zfktyg
  text: 用安全上下文去掉容器用不着的特权，再用 Pod 安全准入让整个命名空间都遵守这个要求。
(top):
  source: vz3zlw
  linted: 0mvpu9
  text: |-
    顾客在订单表单里填什么，茶叶店的 `worker` 就拿什么来生成收据。假设它有个 bug，让某位顾客能在里面执行命令。那么进程有什么权限，入侵者就有什么权限，而这些权限发收据时几乎都用不上。

    [[1]]
(top)/figure1.caption:
  source: ft1y6f
  linted: cq7a0v
  text: 加固之后，程序照常工作，入侵者却没什么可用的了。
(top)/figure1.alt:
  source: xn4n17
  linted: nhgk06
  text: 默认情况下，worker 还能保存程序、使用 API 令牌。加固之后，它只能发送收据。
(top)/figure1.rows.0.label:
  source: v2zpjx
  linted: 0j5n0n
  text: 默认
(top)/figure1.rows.0.fields.0.label:
  source: ubhx3u
  linted: haxqeu
  text: 发送收据
(top)/figure1.rows.0.fields.1.label:
  source: px8073
  linted: p4v3qo
  text: 文件可写
(top)/figure1.rows.0.fields.2.label:
  source: wekwuc
  linted: 9kcxat
  text: API 令牌
(top)/figure1.rows.1.label:
  source: zdtrei
  linted: f8gbr8
  text: 加固后
(top)/figure1.rows.1.fields.0.label:
  source: ubhx3u
  linted: haxqeu
  text: 发送收据
(top)/figure1.rows.1.fields.1.label:
  source: pldz5k
  linted: zklx4k
  text: 文件只读
(top)/figure1.rows.1.fields.2.label:
  source: 5tdy19
  linted: fgdhto
  text: 没有令牌
restrict-the-container-security-contexts:
  source: uhlinr
  linted: 7hltd5
  text: |-
    ## 去掉程序用不着的权限

    启动 `worker` 和它的队列，再以入侵者的眼光四处看看：

    [[1]]

    进程以用户 1000 运行，只是因为茶叶店的 Dockerfile 里写了 `USER 1000`。没有这一行，容器就会以 root 身份运行。而即便是这个用户，也能保存程序，还持有访问 API 服务器的令牌。

    **安全上下文**（security context）用来设置容器的用户和特权。把它加上；`worker` 从不访问 API 服务器，所以令牌也一并关掉：

    [[2]]

    - `runAsUser` 覆盖镜像指定的用户。`runAsNonRoot` 只是一项检查：kubelet 会拒绝以 root 身份启动容器。
    - `allowPrivilegeEscalation: false` 禁止 `sudo` 之类的程序提权。
    - Linux 把 root 的特权拆分成一项项独立的 **capability**（Linux 能力），比如修改文件的属主。茶叶店一项也不需要。
    - **seccomp** 配置会拦截危险的系统调用，也就是进程向内核发出的请求。同一节点上的 Pod 都共用这个内核。
    - `readOnlyRootFilesystem` 禁止写入镜像中的目录，root 也不例外。

    [[3]]

    茶叶店不写文件，但大多数应用都要写。卷仍然可写，所以哪个目录需要，就只在那里挂载一个 [`emptyDir`](./pods.mdx)。

    [[4]]
limit-privileges-pod-security:
  source: b3txqd
  linted: akleez
  text: |-
    ## 定成规矩：Pod 安全准入

    下一份清单可能把这些全漏掉，甚至申请**特权**（privileged）容器。这种容器几乎能完全控制所在节点，也就能控制节点上的其他 Pod。RBAC 拦不住，因为它只管谁能创建 Pod，不管 Pod 里写了什么。

    所以在认证和鉴权之后，API 服务器还有第三步，叫作**准入**（admission），检查的是对象本身。**Pod 安全准入**（Pod Security admission）按命名空间要求 Pod 达到三个级别之一：

    | 级别 | 允许什么 |
    | --- | --- |
    | `privileged` | 全部允许，这是默认级别 |
    | `baseline` | 普通 Pod，但不能有特权容器，也不能使用节点的网络、进程或目录 |
    | `restricted` | 满足 `baseline` 且带有上述安全上下文的 Pod，其中 `runAsUser` 和只读文件系统可以不写。卷只能用 PVC、ConfigMap、Secret 和 `emptyDir` 等几种类型 |

    级别通过 Namespace 上的标签设置。先加上 `--dry-run=server` 试一下，它不做任何改动，只列出正在运行却不达标的 Pod：

    [[1]]

    Redis 还达不到 `restricted`。这样的命名空间可以设置 `enforce=baseline`，再加上只警告、不拒绝的 `pod-security.kubernetes.io/warn=restricted`。`default` 里只有加固过的 `worker`，可以直接强制执行。然后模拟一次粗心的发布，退回旧的 Pod 模板：

    [[2]]

    滚动更新卡住了，却找不到出错的 Pod。**级别拦的是 Pod，而不是它所属的 Deployment**。Deployment 能提交成功，只是带一条警告；运行中的 Pod 不受影响；错误记录在 ReplicaSet 的事件里。

    [[3]]

    命名空间的[资源配额](./tenancy.mdx)也在准入阶段执行，现象相同。
limit-privileges-pod-security/figure1.caption:
  source: 4fgctx
  linted: 1mw70c
  text: 你的命令成功了，失败的是 ReplicaSet 的请求。
limit-privileges-pod-security/figure1.alt:
  source: p78t5z
  linted: 90wb46
  text: API 服务器保存了 Deployment，并给出警告。随后 ReplicaSet 尝试创建 Pod，遭到拒绝。
limit-privileges-pod-security/figure1.lanes.1:
  source: de808r
  linted: ubvym3
  text: API 服务器
limit-privileges-pod-security/figure1.messages.0.label:
  source: ie301g
  linted: tcwml0
  text: Deployment
limit-privileges-pod-security/figure1.messages.1.label:
  source: awcz39
  linted: 5zgmzx
  text: 已保存，附带警告
limit-privileges-pod-security/figure1.messages.3.label:
  source: ypw2hz
  linted: khwp0r
  text: Forbidden
debug:
  source: 2my7be
  linted: 2xuf45
  text: |-
    ### 调试受限的 Pod

    向运行中的 Pod 添加临时容器，同样要满足级别，所以 `restricted` 会拒绝[普通的 `kubectl debug`](./debugging.mdx)。`--profile=restricted` 会给这个容器加上所需的安全上下文。其中包括 `runAsNonRoot`，所以 `busybox` 这类以 root 运行的镜像还得换个用户。趁没出故障，先试一遍：

    [[1]]
troubleshooting:
  source: snn5x8
  linted: wlk8vw
  text: |-
    ## 故障排查

    | 现象 | 可能的原因 | 命令 |
    | --- | --- | --- |
    | `violates PodSecurity` | Pod 不符合命名空间的安全级别 | `kubectl get ns NS --show-labels` |
    | `exceeded quota`，或 Deployment 的 Pod 不够数 | 配额已用完 | `kubectl describe quota -n NS` |
    | `Read-only file system` | 应用往卷以外的地方写文件 | `kubectl logs POD` |
summary:
  source: 221xdy
  linted: yzyi5t
  text: |-
    ## 小结

    - 安全上下文可以去掉 root 身份、capability 和写权限。
    - 给命名空间加上标签，API 服务器就会拒绝不达标的 Pod。拒绝的原因要到 ReplicaSet 的事件里找。

    现在入侵者在容器里已经找不到什么了，但仍能从这里连接集群中的任何 Pod。[下一章](./isolation.mdx)来堵住这些通路。
quiz:
  source: blfc9b
  linted: u92yi1
  text: |-
    ## 测验

    [[1]]
further-reading:
  source: 6bdpja
  linted: g339s0
  text: |-
    ## 延伸阅读

    - [安全上下文](https://kubernetes.io/docs/tasks/configure-pod-container/security-context/)和 [Pod 安全准入](https://kubernetes.io/docs/concepts/security/pod-security-admission/)
