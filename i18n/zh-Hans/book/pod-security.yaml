meta.description:
  source: 75smms
  linted: zfktyg
  text: 用安全上下文去掉容器用不着的特权，再用 Pod 安全准入让整个命名空间都遵守这个要求。
(top):
  source: z379i0
  linted: li52qv
  text: |-
    茶叶店的博客跑在 nginx 上，对公网开放，又和订单共用同一批节点。假设有个 bug，让访客能在里面执行命令。nginx 以普通用户处理请求，主进程却以 root 运行。这里的 `kubectl exec` 也是 root，所以看到的是最坏的情况：

    [[1]]

    提供网页根本用不着这些权限。我们来一步步收回，同时保证博客照常工作。

    [[2]]
(top)/figure1.caption:
  source: ft1y6f
  linted: cq7a0v
  text: 加固之后，程序照常工作，入侵者却没什么可用的了。
(top)/figure1.alt:
  source: 7ebahx
  linted: 8l5el6
  text: 默认情况下，容器以 root 运行，能修改文件，还持有 API 令牌。加固之后，它以普通用户运行，文件只读，也没有令牌。
(top)/figure1.rows.0.label:
  source: v2zpjx
  linted: 0j5n0n
  text: 默认
(top)/figure1.rows.0.fields.0.label:
  source: xebld2
  linted: ujmoy3
  text: root 用户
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
  source: xvfscm
  linted: noyu1p
  text: 普通用户
(top)/figure1.rows.1.fields.1.label:
  source: pldz5k
  linted: zklx4k
  text: 文件只读
(top)/figure1.rows.1.fields.2.label:
  source: 5tdy19
  linted: fgdhto
  text: 没有令牌
restrict-the-container-security-contexts:
  source: dok6i6
  linted: tl7o48
  text: |-
    ## 放弃 root

    用户 0 就是 root。只要镜像的 Dockerfile 里没写 `USER`，默认就是它。**安全上下文**（security context）用来设置容器的用户和特权。先试试最容易想到的字段：

    [[1]]

    `runAsNonRoot` 并不选择用户。它只是一项检查，让 kubelet 拒绝以 root 身份启动容器。选择用户要靠 `runAsUser`，这个镜像里正好有个 `nginx` 用户，ID 是 101：

    [[2]]

    这回 nginx 启动了，却随即崩溃，因为它的工作目录属于 root。它缺的只是一个能写的地方。在那里挂载任何用户都可写的 [`emptyDir`](./pods.mdx)。下一次崩溃会报 `/run/nginx.pid`，所以一并处理：

    [[3]]
read-only:
  source: 994mmq
  linted: mlxj98
  text: |-
    ### 收回写权限和令牌

    页面保住了，但靠的只是文件权限，而 `/tmp` 人人可写。`readOnlyRootFilesystem` 能保护镜像中的所有目录，连 root 也写不了。另外，nginx 从不访问 API 服务器，也就不需要令牌：

    [[1]]

    三项尝试现在都失败了。不过那两个卷仍然可写，对入侵者也一样，所以能少挂就少挂。
ways-back-to-root:
  source: k59nbr
  linted: seh5fp
  text: |-
    ### 堵住重获 root 的途径

    入侵者下一步会设法重获 root，或者攻击节点上所有 Pod 共用的内核。再加三个字段，这两条路就都难走了：

    [[1]]

    - Linux 把 root 的特权拆分成一项项 **capability**（Linux 能力），比如修改文件的属主、伪造数据包。第一行把它们全部放弃。
    - `su` 这类程序无论由谁启动，都以 root 运行。第二行禁止这样提权。
    - 第三行启用运行时的 **seccomp** 过滤器，拦截那些应用很少用、攻击却常用的系统调用（即向内核发出的请求）。

    [[2]]

    nginx 照常提供页面。应用只要已经不靠 root 运行，就很少会因为这三行出问题，所以建议默认都写上。（有些运行时只允许 root 使用 1024 以下的端口，这时改为监听 8080。）

    [[3]]
limit-privileges-pod-security:
  source: qoid2y
  linted: mso17z
  text: |-
    ## 定成规矩：Pod 安全准入

    下一份清单可能把这些全漏掉，甚至申请**特权**（privileged）容器。这种容器几乎能完全控制所在节点，也就能控制节点上的其他 Pod。RBAC 拦不住，因为它只管谁能创建 Pod，不管 Pod 里写了什么。

    所以在认证和鉴权之后，API 服务器还有第三步，叫作**准入**（admission），检查的是对象本身。**Pod 安全准入**（Pod Security admission）按命名空间要求 Pod 达到三个级别之一：

    | 级别 | 允许什么 |
    | --- | --- |
    | `privileged` | 全部允许，这是默认级别 |
    | `baseline` | 普通 Pod，但不能有特权容器，也不能使用节点的网络、进程或目录 |
    | `restricted` | 满足 `baseline`，且像上面那样设置了 `runAsNonRoot`、`capabilities`、`allowPrivilegeEscalation` 和 `seccompProfile` 的 Pod。卷只能用 PVC、ConfigMap、Secret 和 `emptyDir` 等几种类型 |

    茶叶店达得到 `restricted` 吗？折叠的命令会启动它的 `worker`，其 Dockerfile 里写着 `USER 1000`：

    [[1]]

    级别通过 Namespace 上的标签设置。`--dry-run=server` 不做任何改动，只列出不达标的 Pod：

    [[2]]

    `blog` 通过了。`worker` 却连 `runAsNonRoot` 这一项都不合格，因为准入只看清单，从不查看镜像内部。先不理会警告，看看下一次发布会怎样：

    [[3]]

    旧 Pod 还在运行，因为准入只检查请求，不会驱逐 Pod。但 `UP-TO-DATE` 一直是 0，又找不到出错的 Pod。**级别拦的是 Pod，而不是它所属的 Deployment**。请求创建 Pod 的是 ReplicaSet，所以拒绝的原因记录在它的事件里：

    [[4]]

    假如旧 Pod 所在的节点出了故障，替补的 Pod 同样起不来。给 `worker` 加上安全上下文：

    [[5]]

    新的命名空间，一开始就强制执行 `restricted`。已经在用的，先设置 `enforce=baseline`，加上只发警告的 `pod-security.kubernetes.io/warn=restricted`，等试运行不再报警告了再收紧。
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
  source: 8zwtu2
  linted: zdi57k
  text: |-
    ### 调试受限的 Pod

    这个级别也会拒绝[普通的 `kubectl debug`](./debugging.mdx) 添加的临时容器。`--profile=restricted` 会加上所需的安全上下文，以 root 运行的镜像还得换个用户。趁没出故障，先试一遍：

    [[1]]
troubleshooting:
  source: nz3xub
  linted: nixyj1
  text: |-
    ## 故障排查

    | 现象 | 可能的原因 | 命令 |
    | --- | --- | --- |
    | `violates PodSecurity` | Pod 不符合命名空间的安全级别 | `kubectl get ns NS --show-labels` |
    | `exceeded quota`，或 Deployment 的 Pod 不够数 | 命名空间的[配额](./tenancy.mdx)已用完 | `kubectl describe quota -n NS` |
    | `Read-only file system` | 应用往卷以外的地方写文件 | `kubectl logs POD` |
summary:
  source: 8i5xb8
  linted: ekihmn
  text: |-
    ## 小结

    - 安全上下文可以去掉 root 身份和写权限，并堵住重获 root 的途径。如果应用因此出错，日志说缺什么，就只补什么。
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
