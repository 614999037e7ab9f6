meta.description:
  source: l1n6vz
  linted: iqlimj
  text: 真实集群中的错误消息和现象，以及各自的常见原因和下一步。
(top):
  source: xwuwpx
  linted: el4dtf
  text: |-
    # 错误消息

    本页按报错的组件，列出真实集群中的错误消息和现象。`CrashLoopBackOff` 等最常见的错误不在这里，而在各章的故障排查表中。把消息粘贴到搜索框，就能同时查找两处。

    长消息要从末尾读起，因为每个组件都会在收到的错误前面加上自己的说明。措辞因版本而异，表中给出的是常见原因，未必符合你的情况。其中许多故障和命令没有模拟。如果都对不上，先[找出失败的阶段](../book/debugging.mdx#find-the-stage)。
kubectl:
  source: qwardo
  linted: t0zpk0
  text: |-
    ## kubectl

    | 消息或现象 | 常见原因 | 下一步 |
    | --- | --- | --- |
    | `getting credentials: exec`；`executable … not found`；`exec plugin: invalid apiVersion` | kubeconfig 调用的登录插件没有安装、版本过旧或尚未登录。 | 如果这份 kubeconfig 可信，手动运行 `users[].user.exec` 下的命令，查看报错。[访问控制](../book/access.mdx#your-identity-the-kubeconfig) |
    | `error loading config file`；`context was not found for specified context`；`no context exists with the name`；`current-context is not set` | kubeconfig 无法读取，或者不是你以为的那个文件。 | 检查 `KUBECONFIG`、文件属主和 `kubectl config get-contexts`。[访问控制](../book/access.mdx#your-identity-the-kubeconfig) |
    | `User "system:anonymous" cannot get path` | 请求没有携带凭据，例如用浏览器直接打开了 API 服务器。 | 改用 kubectl 或 `kubectl proxy`。[访问控制](../book/access.mdx#two-questions-for-every-request) |
    | `Unable to connect to the server: EOF`；`proxyconnect tcp`；`Unable to connect to the server: dial tcp: lookup … no such host` | 代理或 VPN 挡住了连接，或者 kubeconfig 指向的集群已不存在。 | 检查 `kubectl config view --minify`、`HTTPS_PROXY` 和 `NO_PROXY`。[访问控制](../book/access.mdx#your-identity-the-kubeconfig) |
    | `error validating data: failed to download openapi` | kubectl 连不上 API 服务器或无法登录，清单本身未必有错。 | `kubectl cluster-info` [访问控制](../book/access.mdx#your-identity-the-kubeconfig) |
    | `the server could not find the requested resource`；`exceeds the supported minor version skew` | 集群不提供这个 API：缺少 CRD，或者客户端版本相差太大。 | `kubectl api-resources`、`kubectl version` [集群的安装、升级与修复](../book/install.mdx#removed-apis) |
    | `apiVersion not set`；`kind not set`；`Object 'Kind' is missing` | 文件不是清单，或者这两个键有拼写错误。 | 检查文件中的每个文档。Helm 的配置值和补丁不能直接提交。[入门](../book/first-steps.mdx#describe-a-pod-in-a-manifest) |
    | `found character that cannot start any token`；`could not find expected ':'`；`found unexpected end of stream`；`invalid map key` | YAML 中有制表符、未闭合的引号、错误的缩进或未渲染的模板。 | 查看报错的那一行和上一行。[入门](../book/first-steps.mdx#describe-a-pod-in-a-manifest) |
    | `cannot unmarshal … into Go struct field`；`invalid type for … got "map", expected "array"`；`cannot be handled as a` | 值的类型不对：列表少了短横线，或者字符串少了引号。 | `kubectl explain KIND.FIELD` [入门](../book/first-steps.mdx#describe-a-pod-in-a-manifest) |
    | `no objects passed to apply`；`the path "…" does not exist` | 输入为空或不存在，常见原因是管道中前一条命令失败了。 | 单独运行那条命令，并检查当前目录。[入门](../book/first-steps.mdx#describe-a-pod-in-a-manifest) |
    | `the namespace from the provided object … does not match the namespace` | 清单和 `-n` 指定了不同的命名空间。 | 去掉其中一个。[入门](../book/first-steps.mdx#namespaces) |
    | `is missing the kubectl.kubernetes.io/last-applied-configuration annotation` | 对象不是用 `kubectl apply` 创建的，现在会自动补上注解。 | 确认没有其他工具在管理这个对象。[自定义资源与 Operator](../book/crds.mdx#who-owns-which-field) |
    | `does not contain declared merge key`；`failed to create patch`；`The order in patch list` | 列表项缺少 `name` 之类的键，或者两项的键相同。 | 查找为空或重复的变量、端口和挂载。[Kustomize](../book/kustomize.mdx#patches) |
    | `a container name must be specified for pod`；`Defaulted container` | Pod 中有多个容器。 | 用 `-c` 指定一个。[Pod](../book/pods.mdx#a-pod-is-a-small-host) |
    | `unable to upgrade connection: container not found`；`cannot exec into a container in a completed pod` | 容器没有在运行。 | 查看日志，或用 `kubectl debug --copy-to` 复制一个 Pod。[排障](../book/debugging.mdx#it-does-not-stay-up-read-the-last-run) |
    | `unable to upgrade connection: pod does not exist`；`the server could not find the requested resource ( pods/log` | 节点上报的地址不对，API 服务器连到了别的 kubelet。 | 检查 `kubectl get nodes -o wide`，并设置 kubelet 的 `--node-ip`。[kubelet](../book/pod-creation.mdx#who-connects-to-whom) |
    | `Upgrade request required` | API 服务器前的代理丢掉了 exec 和端口转发所需的请求头。 | 让它传递 `Upgrade` 和 `Connection`，或改为转发 TCP。[kubelet](../book/pod-creation.mdx#who-connects-to-whom) |
    | `cannot delete Pods that declare no controller`；`pods not managed by ReplicationController, ReplicaSet, Job` | 这些 Pod 删除后不会重建，所以排空停了下来。 | 确认可以丢弃它们，再加 `--force`。[节点维护](../book/maintenance.mdx#cordon-drain-uncordon) |
    | `unable to retrieve container logs for` | 运行时已删除该容器，例如在驱逐之后。 | 改看 `Last State` 和事件。[排障](../book/debugging.mdx#it-does-not-stay-up-read-the-last-run) |
    | `Unable to use a TTY` | 输入不是终端，例如在 CI 任务中。 | 去掉 `-t`。[入门](../book/first-steps.mdx#look-inside-a-pod) |
    | `kubectl cp` 因找不到 tar 而失败 | 复制文件需要在容器里运行 tar。 | `kubectl exec POD -- cat FILE > COPY` [入门](../book/first-steps.mdx#look-inside-a-pod) |
    | `unable to listen on any of the requested ports` | 端口转发的本地端口已被占用，或需要 root 权限。 | 换一个端口，例如 `8081:80`。[入门](../book/first-steps.mdx#open-its-web-page) |
    | `lost connection to pod`；`error creating error stream for port`；端口转发过一会儿就断开 | 隧道只通向一个 Pod，Pod 消失或连接中断后就会结束。 | 重新运行。长期访问应通过 Service 暴露。[Service](../book/services.mdx#reach-a-service-from-outside) |
rejected-objects:
  source: vkx8qa
  linted: 3qx9d6
  text: |-
    ## 对象被拒绝

    | 消息或现象 | 常见原因 | 下一步 |
    | --- | --- | --- |
    | `spec.clusterIP: Invalid value: "": field is immutable`；`may not change once set` | 这次更新会修改或清空 Service 的地址。 | 从清单中去掉 `clusterIP`，再用 `kubectl apply` 提交。重建 Service 可能会改变它的地址。[Service](../book/services.mdx#create-a-service) |
    | `metadata.resourceVersion: Invalid value: … must be specified for an update`；`resourceVersion should not be set on objects to be created` | 更新请求缺少当前版本，或者导出的清单带着旧版本。 | 替换前先读取对象。清单和 last-applied 注解中不要保留 `resourceVersion` 和 `uid`。[etcd 与 Raft](../book/etcd.mdx#concurrent-writes-and-resourceversion) |
    | `cannot change roleRef` | 绑定引用的角色不能修改。 | 重建绑定，或使用 `kubectl auth reconcile`。[访问控制](../book/access.mdx#grant-permissions-with-rbac) |
    | `spec is immutable after creation except resources.requests`；`field can not be less than`；`updates to parameters are forbidden` | PVC 可以扩容，但不能缩小或更换存储类。StorageClass 的参数也不能修改。 | 换个名称新建 PVC 或存储类。删除旧 PVC 可能连磁盘一起删掉，务必先复制并核对数据。[存储](../book/storage.mdx#growing-a-volume) |
    | `a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters`；`a DNS-1035 label must consist of`；`a valid config key must consist of`；`a valid label must be an empty string or consist of`；`must be no more than 63 characters`；`must be no more than 63 bytes` | 名称、键或标签太长，或含有不允许的字符。 | 只用小写字母、数字和连字符，并检查有没有未替换的变量。[入门](../book/first-steps.mdx#describe-a-pod-in-a-manifest) |
    | `quantities must match the regular expression`；`must be less than or equal to … limit` | 单位写错了，或者请求值超过了限制值，后者可能是默认值。 | 按 `500m`、`512Mi` 的格式书写，并同时设置两个值。[资源请求、资源限制、QoS 与驱逐](../book/resources.mdx#values-that-you-did-not-write) |
    | `volumeMounts[0].name: Not found` | 挂载引用了 Pod 没有声明的卷。 | 与 `spec.volumes` 对比。[Pod](../book/pods.mdx#volumes-are-shared-by-choice) |
    | `may not specify more than 1 handler type`；`may not specify more than 1 volume type`；`valueFrom: … may not be specified when` | 两个互斥的字段同时存在，常因合并时保留了旧字段。 | 把旧字段设为 `null`。[自定义资源与 Operator](../book/crds.mdx#who-owns-which-field) |
    | `spec.ports: Required value`；`spec.ports[0].name: Required value` | Service 需要端口，多个端口还需要各不相同的名称。 | `kubectl explain service.spec.ports` [Service](../book/services.mdx#create-a-service) |
    | `restartPolicy: Unsupported value` | Deployment 只允许 `Always`，Job 只允许 `OnFailure` 或 `Never`。 | 会结束的任务请用 Job。[Job 与 CronJob](../book/jobs.mdx#a-job-runs-a-pod-to-completion) |
    | `pathType must be specified`；`unknown field "serviceName"` | Ingress 沿用了已移除的 API 版本的写法。 | 设置 `pathType`、`backend.service.name` 和 `backend.service.port`。[七层入站流量](../book/ingress-l7.mdx#the-ingress-and-its-controller) |
    | `Too long: may not be more than 1048576 bytes`；`etcdserver: request is too large`；`Request entity too large: limit is` | 对象太大。ConfigMap 和 Secret 最多容纳 1 MiB，Helm 的 release 也受此限制。 | 把大文件放进镜像或卷，或写入 `.helmignore`。[配置](../book/configuration.mdx#keep-settings-in-a-configmap) |
    | `maximum … usage per Container is`；`minimum … usage per Container is`；`failed quota` | Pod 的资源设置不符合 LimitRange 或 ResourceQuota。 | `kubectl describe limitrange,quota` [多个团队共用集群](../book/tenancy.mdx#limit-resources-resourcequota-and-limitrange) |
    | `FailedCreate`；Job 或 Deployment 已存在，却没有创建 Pod | API 服务器拒绝了控制器创建的 Pod。 | 查看 Job 或 ReplicaSet 的事件。[排障](../book/debugging.mdx#it-never-started-read-the-events) |
    | `unable to validate against any security context constraint`；`no providers available to validate pod request` | OpenShift 的约束或旧集群的 PodSecurityPolicy 不允许这个 Pod。 | 去掉消息中列出的特权，或申请允许它们的策略。[Pod 安全](../book/pod-security.mdx#restrict-the-container-security-contexts) |
    | `failed to create typed patch object`；`field not declared in schema` | 字段拼写或位置有误，或者已安装的 CRD 还没有这个字段。 | `kubectl explain KIND --recursive` [自定义资源与 Operator](../book/crds.mdx#the-schema-protects-your-data) |
    | `no PriorityClass with name … was found`；`RuntimeClass … not found` | Pod 引用的类在这个集群中不存在。 | 创建这个类，或删除该字段。[调度器](../book/scheduler.mdx#when-the-cluster-is-full) |
    | `status.storedVersions … must appear in spec.versions`；`must remain in spec.versions until a storage migration` | 新的 CRD 去掉了一个版本，但可能仍有对象以该版本存储。 | 保留两个版本，以新版本重新写入所有对象，之后再从 `status.storedVersions` 中去掉旧版本。删除 CRD 会连同其对象一起删除。[自定义资源与 Operator](../book/crds.mdx#change-the-api-without-losing-data) |
the-api-server-and-its-clients:
  source: 3at6mw
  linted: drbgdg
  text: |-
    ## API 服务器及其客户端

    | 消息或现象 | 常见原因 | 下一步 |
    | --- | --- | --- |
    | 驱逐（eviction）请求得到 `429 Too Many Requests` | PodDisruptionBudget 暂时不允许中断，排空会不断重试。 | `kubectl get pdb -A` [节点维护](../book/maintenance.mdx#when-a-drain-hangs) |
    | `This pod has more than one PodDisruptionBudget` | 两个预算选中了同一个 Pod，导致它无法驱逐。 | 删除一个，或缩小其选择器的范围。[节点维护](../book/maintenance.mdx#limit-the-disruption) |
    | `the server has received too many requests and has asked us to try again later`；`client-side throttling, not priority and fairness`；`Throttling request took` | 服务端或客户端自身限制了请求速率。 | 找出请求最多的客户端，让它用 watch 代替轮询。[控制器的工作原理](../book/controllers.mdx#follow-changes-with-list-and-watch) |
    | `client rate limiter Wait returned an error: context deadline exceeded` | 命令超时了，通常是 Helm 或 Flux 一直在等某个对象就绪。 | 找出未就绪的对象：`kubectl get pods -A`、`flux get all -A`。[排障](../book/debugging.mdx#find-the-stage) |
    | `http: Handler timeout`；`the server was unable to return a response in the time allotted`；kubectl 或 API 服务器很慢 | API 服务器过载，或者在等待 etcd 或 webhook。 | `kubectl get --raw '/readyz?verbose'` [API 服务器](../book/api-server.mdx#the-stages-of-a-request) |
    | `Unable to authenticate the request`；`invalid bearer token`；`service account token has expired` | 客户端的凭据已过期，或是更换密钥之前签发的。 | 重启该客户端，并对比各节点的时钟。[哪里能读到 Secret](../book/secrets.mdx#short-lived-tokens) |
    | `http: TLS handshake error from`；`remote error: tls: bad certificate` | 如果带有 `EOF`，往往只是 TCP 健康检查，否则是一方拒绝了对方的证书。 | 根据地址找到客户端，检查它信任哪个 CA。[证书与 TLS](../book/certificates.mdx#read-the-error) |
    | `couldn't get resource list for metrics.k8s.io`；`FailedDiscoveryCheck`；`stale GroupVersion discovery` | 某个扩展 API 服务器不可达，这也会阻止删除命名空间。 | 用 `kubectl get apiservices` 找到不可用的条目，修复它的 Pod。只有对应的插件已卸载，才删除该条目。[控制器的工作原理](../book/controllers.mdx#finalizers-why-a-deletion-waits) |
    | `unable to load in-cluster configuration`；`serviceaccount/token: no such file or directory` | 客户端不在 Pod 中运行，或者没有挂载令牌。 | 提供 kubeconfig，或检查 `automountServiceAccountToken`。[访问控制](../book/access.mdx#an-applications-identity-the-serviceaccount) |
    | `failed to wait for … caches to sync`；`timed out waiting for cache to be synced`；`Failed to watch … failed to list` | 控制器无法列出某类对象：缺少权限或 CRD，或者连接不通。 | 查看日志中的第一条错误。[自定义资源与 Operator](../book/crds.mdx#install-in-the-right-order) |
    | `no kind is registered for the type` | Go 客户端不认识这个类型。 | 调用所在包的 `AddToScheme`。[自定义资源与 Operator](../book/crds.mdx#write-an-operator) |
    | `cross-namespace owner references are disallowed`；`OwnerRefInvalidNamespace` | 属于命名空间的属主必须与从属对象在同一命名空间。 | 改用标签和 finalizer 来清理。[控制器的工作原理](../book/controllers.mdx#owners) |
    | `too old resource version`；`required revision has been compacted` | watch 想从已丢弃的历史位置继续。 | 重新 list 再 watch。informer 会自动完成。[控制器的工作原理](../book/controllers.mdx#follow-changes-with-list-and-watch) |
etcd:
  source: 1lp641
  linted: wwj2uk
  text: |-
    ## etcd

    | 消息或现象 | 常见原因 | 下一步 |
    | --- | --- | --- |
    | `apply request took too long`；`slow fdatasync`；`waiting for ReadIndex response took too long`；`failed to send out heartbeat on time` | 磁盘太慢，或者成员的 CPU、网络资源不足。 | 为 etcd 单独配一块高速磁盘。[etcd 与 Raft](../book/etcd.mdx#how-members-agree-raft) |
    | `cluster ID mismatch`；`has already been bootstrapped`；`the member has been permanently removed from the cluster` | 成员的数据目录与集群的成员信息不符。 | 先保存快照。确认其余健康成员仍占多数，再移除该成员，移走它的数据目录，然后重新加入。[etcd 与 Raft](../book/etcd.mdx#replace-a-member) |
    | `failed to find database snapshot file`；`freepages: failed to get all reachable pages`；`walpb: crc mismatch`；断电后 etcd 无法启动 | 成员的数据文件已损坏。 | 先复制数据目录，再替换该成员。只有多数成员无法恢复时才从快照恢复，因为快照之后的修改都会丢失。[etcd 与 Raft](../book/etcd.mdx#snapshot-and-restore) |
    | etcdctl 卡住或报告 `context deadline exceeded`；`retrying of unary invoker failed`；`rejected connection` | 端点或 TLS 选项有误，或者可用成员没有过半。 | 检查 `--endpoints`、`--cacert`、`--cert` 和 `--key`。[etcd 与 Raft](../book/etcd.mdx#look-inside-etcd) |
    | `dial tcp 127.0.0.1:2379: connect: connection refused`；`addrConn.createTransport failed to connect` | 连接被拒绝，说明 etcd 没有在该地址监听。正常的 API 服务器也会记录第二条消息，并带有 `operation was canceled`。 | 用 `crictl ps -a` 找到 etcd，查看它的日志。[集群组件](../book/components.mdx#what-happens-when-a-component-stops) |
kubeadm-and-local-clusters:
  source: b70yhp
  linted: thfc9d
  text: |-
    ## kubeadm 与本地集群

    | 消息或现象 | 常见原因 | 下一步 |
    | --- | --- | --- |
    | `[ERROR NumCPU]: the number of available CPUs 1 is less than the required 2`；`[ERROR Mem]: the system RAM … is less than the minimum` | 机器配置太低，无法运行控制平面。 | 分配两个 CPU 和 2 GB 内存。[集群的安装、升级与修复](../book/install.mdx#prepare-the-machines) |
    | `bridge-nf-call-iptables does not exist`；`ip_forward contents are not set to 1`；`Failed to check br_netfilter` | 内核尚未配置好转发和过滤 Pod 流量。 | 加载 `br_netfilter` 并设置 `net.ipv4.ip_forward=1`，两者都要持久化。[集群的安装、升级与修复](../book/install.mdx#prepare-the-machines) |
    | `not found in system path`；`user is not running as root` | 缺少 kubeadm 要检查的工具，或者没有以 root 身份运行 kubeadm。 | 安装消息中指出的工具，或使用 `sudo`。[集群的安装、升级与修复](../book/install.mdx#prepare-the-machines) |
    | `[ERROR SystemVerification]`；`missing required cgroups`；`failed to parse kernel config`；`cgroups v1 support is deprecated` | 内核缺少必需的功能，或者 kubeadm 读不到内核配置。从 1.35 起，默认要求 cgroup v2。 | 查看报错上方的列表，启用缺少的功能。[集群的安装、升级与修复](../book/install.mdx#prepare-the-machines) |
    | `found multiple CRI endpoints on the host` | 安装了两个容器运行时。 | 用 `--cri-socket` 指定一个。[集群的安装、升级与修复](../book/install.mdx#prepare-the-machines) |
    | `[kubelet-check] The HTTP call equal to 'curl -sSL http://localhost:10248/healthz' failed`；`Initial timeout of 40s passed`；`The kubelet is not healthy after` | kubelet 退出了或没能启动控制平面，常见原因是 swap、cgroup v1 或 cgroup 驱动。 | `journalctl -u kubelet` [集群的安装、升级与修复](../book/install.mdx#repair-a-node) |
    | `unable to fetch the kubeadm-config ConfigMap`；`error uploading crisocket` | 节点无法读取配置或注册：版本不一致，或者上次尝试留下了凭据。 | 对比 `kubeadm version` 与集群版本，并查看 kubelet 日志。[集群的安装、升级与修复](../book/install.mdx#create-the-cluster) |
    | `a Node with name … already exists in the cluster` | 两台机器的主机名相同，或者旧的 Node 还在。 | 用 `--node-name` 换个名称。只有旧的 Node 就是本机，或对应的机器已不存在，才删除它。[集群的安装、升级与修复](../book/install.mdx#create-the-cluster) |
    | `unable to add a new control plane instance … stable controlPlaneEndpoint address` | 创建集群时没有指定共用的 API 地址。 | kubeadm 不支持事后添加。用 `--control-plane-endpoint` 新建集群，再迁移工作负载。[集群的安装、升级与修复](../book/install.mdx#reconfigure) |
    | `error downloading certs`；`Secret "kubeadm-certs" was not found` | 上传的证书会在两小时后删除。 | 在正常的控制平面节点上运行 `kubeadm init phase upload-certs --upload-certs`，用新密钥加入。它能解密 CA 的私钥，务必保密。[证书与 TLS](../book/certificates.mdx#the-certificates-of-a-cluster) |
    | `couldn't upgrade control plane. kubeadm has tried to recover everything into the earlier state`；`static Pod hash for component … did not change` | 新的静态 Pod 没有按时启动，升级已回滚。 | 查看 kubelet 和该组件的日志。[集群的安装、升级与修复](../book/install.mdx#upgrade) |
    | `Specified version to upgrade to`；`this version of kubeadm only supports deploying clusters with the control plane version` | kubeadm 的版本与集群或目标版本不匹配。 | 每次只升一个次版本，并且先升级 kubeadm。[集群的安装、升级与修复](../book/install.mdx#upgrade) |
    | `your configuration file uses an old API spec` | 当前的 kubeadm 不再支持这种格式。 | 用消息中指出的版本运行 `kubeadm config migrate`。[集群的安装、升级与修复](../book/install.mdx#reconfigure) |
    | `The repository … does not have a Release file`；`NO_PUBKEY`；`EXPKEYSIG` | apt 还在使用已停用的软件源，或者密钥缺失、过期。 | 从 `pkgs.k8s.io` 添加对应次版本的软件源和密钥。[集群的安装、升级与修复](../book/install.mdx#prepare-the-machines) |
    | 控制平面的 IP 地址变化后集群无法访问；`bind: cannot assign requested address` | 清单、证书和 kubeconfig 中仍是旧地址。 | 尽量恢复原地址。否则先备份 etcd 和 `/etc/kubernetes`，再用原来的 CA 重新生成这些文件。证书续期不会改变其中的地址。[证书与 TLS](../book/certificates.mdx#when-the-names-are-wrong) |
    | kind 或 minikube 无法创建或启动集群；`Cannot connect to the Docker daemon` | Docker 没有运行或内存不足，或者残留了旧集群。 | 先检查 `docker info`，再看 `minikube logs` 或 `kind export logs`。如果没有加 retain 参数，kind 会删除创建失败的集群。[入门](../book/first-steps.mdx#repeat-it-on-a-real-cluster) |
    | 从本机访问不到 kind 或 minikube 的 NodePort 或 Ingress | 节点是容器或虚拟机，有独立的网络。 | 使用 `minikube service`、`minikube tunnel` 或 kind 的 `extraPortMappings`。[Service](../book/services.mdx#reach-a-service-from-outside) |
the-kubelet:
  source: hhrvmp
  linted: lt1dct
  text: |-
    ## kubelet

    | 消息或现象 | 常见原因 | 下一步 |
    | --- | --- | --- |
    | `failed to load kubelet config file`；`/var/lib/kubelet/config.yaml: no such file or directory` | kubeadm 还没有写入这个文件，在此之前 kubelet 会反复重启。 | 在新节点上运行 `kubeadm join`，要新建集群则运行 `kubeadm init`。如果节点原本正常，应恢复该文件。[集群的安装、升级与修复](../book/install.mdx#create-the-cluster) |
    | `unable to load bootstrap kubeconfig`；`bootstrap-kubelet.conf: no such file or directory` | kubelet 的客户端证书已过期或丢失。 | 为该节点重新生成 `kubelet.conf`，工作节点也可以重新加入。不要用 `admin.conf` 代替，它能控制整个集群。[证书与 TLS](../book/certificates.mdx#how-a-new-node-gets-its-certificate) |
    | `failed to parse kubelet flag: unknown flag` | 新版本移除了这个参数。 | 从 `/var/lib/kubelet/kubeadm-flags.env` 或 systemd 单元中删除它。[集群的安装、升级与修复](../book/install.mdx#repair-a-node) |
    | `Unable to register node with API server`；`Error getting node`；`Error updating node status, will retry`；`Failed to ensure lease exists` | API 服务器不可达，或者节点名与证书中的不一致。 | 检查 `kubelet.conf` 中的地址和主机名。[kubelet](../book/pod-creation.mdx#who-connects-to-whom) |
    | `Failed to start ContainerManager`；`failed to get cgroup stats`；`expected cgroupsPath to be of format`；`kubelet is configured to not run on a host using cgroup v1` | 节点的 cgroup 与 kubelet 的预期不符。 | 先排空节点，再以 cgroup v2 启动，并让 kubelet 和运行时都使用 systemd cgroup 驱动。[集群的安装、升级与修复](../book/install.mdx#prepare-the-machines) |
    | `invalid capacity 0 on image filesystem`；`Image garbage collection failed once` | kubelet 还没有拿到磁盘统计信息，刚启动时出现并无影响。 | 如果反复出现，检查 `crictl imagefsinfo`。[kubelet](../book/pod-creation.mdx#what-it-delegates) |
    | `ImageGCFailed`；`FreeDiskSpaceFailed`；`failed to garbage collect required amount of images`；`Insufficient free disk space on the node's image filesystem` | 磁盘快满了，而占用空间的并不是闲置镜像。 | 用 `df` 和 `du` 排查日志和卷，或扩大磁盘。[资源请求、资源限制、QoS 与驱逐](../book/resources.mdx#evicted-the-node-runs-short) |
    | `Orphaned pod … found, but volume paths are still present on disk`；`orphaned pod … found, but failed to rmdir() volume` | 已删除 Pod 的目录还在，常见于宕机之后。 | 用 `findmnt` 确认该目录下没有挂载，再把它移走。卷仍挂载时删除目录，会清掉卷里的数据。[kubelet](../book/pod-creation.mdx#on-the-node) |
    | `OutOfcpu`；`OutOfmemory`；`OutOfpods`；`UnexpectedAdmissionError`；`Node didn't have enough resource` | 资源或设备不够，kubelet 拒绝了分配给它的 Pod。 | 查看 Pod 的 `Message`。如果清单设置了 `nodeName`，去掉它，让调度器选择节点。[调度器](../book/scheduler.mdx#bind-one-write-to-the-api-server) |
    | `ContainerStatusUnknown`；`The container could not be located when the pod was terminated` | 容器不见了，通常是因为驱逐或节点重启。 | 查看 Pod 的 `Message` 和节点事件。[资源请求、资源限制、QoS 与驱逐](../book/resources.mdx#evicted-the-node-runs-short) |
    | `FailedKillPod`；`error killing pod`；`KillPodSandboxError`；`failed to destroy network for sandbox` | 运行时卡住了，或者网络插件无法完成清理。 | 查看该节点上 containerd 和网络插件的日志。[kubelet](../book/pod-creation.mdx#what-it-delegates) |
    | `container runtime is down`；`container runtime status check may not have completed yet`；`ContainerGCFailed` | 运行时正在启动、已停止或过载。 | `systemctl status containerd`、`crictl info` [kubelet](../book/pod-creation.mdx#what-it-delegates) |
    | `no serving certificate available for the kubelet`；`remote error: tls: internal error` | kubelet 的服务端证书申请尚未批准。 | 用 `kubectl get csr` 找到申请。确认申请者以及其中所有名称和地址都属于该节点，再批准。[证书与 TLS](../book/certificates.mdx#kubelet-serving-certificate) |
    | `failed to create fsnotify watcher: too many open files`；`inotify_add_watch … no space left on device` | 节点的 inotify 配额用完了。 | 调大 `fs.inotify.max_user_instances` 和 `fs.inotify.max_user_watches`。[容器](../book/containers.mdx#one-kernel-for-all) |
    | `FailedPostStartHook`；`PostStartHookError` | 钩子失败，容器因此被杀死。钩子可能在应用启动完成前就运行。 | 查看事件，让钩子等待或重试。[kubelet](../book/pod-creation.mdx#containers-start-one-at-a-time) |
    | `SysctlForbidden`；`forbidden sysctl` | Pod 设置了节点不允许的内核参数。 | 删除该参数。它可能影响其他 Pod，所以只在专用节点上才把它加入 kubelet 的 `allowedUnsafeSysctls`。[容器](../book/containers.mdx#one-kernel-for-all) |
    | `probe errored`；exec 探针的命令超时 | 运行时无法执行探针命令，或者没能按时完成，默认时限为 1 秒。 | 用 `kubectl exec` 试运行，并检查 `timeoutSeconds`。[探针](../book/probes.mdx#four-ways-to-check) |
containerd-runc-and-images:
  source: wnqyg7
  linted: eve3pp
  text: |-
    ## containerd、runc 与镜像

    | 消息或现象 | 常见原因 | 下一步 |
    | --- | --- | --- |
    | `unable to start container process: exec: … permission denied`；`starting container process caused … executable file not found in $PATH` | 命令不在镜像中、不可执行，或者和参数写在了同一个字符串里。 | 在 `command` 中把每个参数单列一项，并检查文件权限。[镜像与镜像仓库](../book/images.mdx#from-a-dockerfile-to-a-pod) |
    | `exec user process caused: no such file or directory`；`exec /entrypoint.sh: no such file or directory`；`error while loading shared libraries` | 镜像缺少解释器或库，或者脚本使用了 Windows 换行符。 | 检查脚本首行，或静态链接程序。[镜像与镜像仓库](../book/images.mdx#ship-only-what-the-application-needs) |
    | `error mounting … to rootfs`；`Are you trying to mount a directory onto a file`；`failed to prepare subPath for volumeMount` | 把目录挂到了文件上，或挂进了只读的挂载点。`subPath` 与任何键都不匹配时会变成目录。 | 对比挂载配置与卷中的键。[配置](../book/configuration.mdx#subpath) |
    | `container init was OOM-killed (memory limit too low?)` | 限制值小到容器无法启动。`128m` 表示 0.128 字节。 | 改写为 `128Mi`，或调大限制值。[资源请求、资源限制、QoS 与驱逐](../book/resources.mdx#oomkilled-a-container-reaches-its-limit) |
    | `runc create failed: unable to create new parent process`；`can't get final child's PID from pipe` | Pod 的沙箱或 runc 自身的进程退出了，常因 cgroup 驱动不一致或内存太少。 | 检查 containerd 配置中的 `SystemdCgroup`，以及 `dmesg`。[Pod](../book/pods.mdx#the-sandbox-holds-the-pod-together) |
    | `failed to reserve container name`；`failed to reserve sandbox name`；`name is reserved` | 上一次创建已超时但仍未结束，常因磁盘太慢或挂载卡住。 | 检查节点的磁盘负载和运行时日志。[kubelet](../book/pod-creation.mdx#what-it-delegates) |
    | `CreateContainerError`；`failed to generate spec: no command specified` | 运行时无法创建容器，例如镜像和 Pod 都没有指定命令。 | 查看 Pod 事件的末尾。[排障](../book/debugging.mdx#it-never-started-read-the-events) |
    | `no runtime for … is configured` | 节点上没有 RuntimeClass 指定的运行时。 | 把它加入 containerd 的配置，或换一个节点。[kubelet](../book/pod-creation.mdx#what-it-delegates) |
    | `image has non-numeric user … cannot verify user is non-root` | kubelet 只能检查数字形式的用户。 | 把 `runAsUser` 设为该用户的数字 ID，不能是 0。[Pod 安全](../book/pod-security.mdx#restrict-the-container-security-contexts) |
    | `InvalidImageName`；`invalid reference format`；`couldn't parse image` | 镜像名含有大写字母、协议前缀、空标签或未替换的变量。 | 查看集群中 Pod 的 `image`。[镜像与镜像仓库](../book/images.mdx#a-tag-can-move-a-digest-cannot) |
    | `Failed to pull image … x509: certificate signed by unknown authority` | 节点的运行时不信任镜像仓库的 CA，拉取用的 Secret 对此无效。 | 在每个节点上把 CA 证书保存为 `/etc/containerd/certs.d/REGISTRY/ca.crt`，并检查 containerd 的 `config_path`。[镜像与镜像仓库](../book/images.mdx#pull-from-a-private-registry) |
    | `Failed to pull image … i/o timeout`；`failed to resolve reference … failed to do request`；`request canceled while waiting for connection` | 节点连不上镜像仓库。拉取时用的是节点的 DNS 和运行时的代理设置。 | 在节点上运行 `crictl pull IMAGE`。[镜像与镜像仓库](../book/images.mdx#pull-from-a-private-registry) |
    | `failed to pull and unpack image … context canceled`；拉取大镜像很慢或超时 | 拉取还没完成就被中止了。 | 在节点上测量 `crictl pull` 的耗时。缩小镜像，或改用更近的仓库。[镜像与镜像仓库](../book/images.mdx#ship-only-what-the-application-needs) |
    | 镜像在本地已存在，拉取却失败 | 节点的运行时不共用 Docker 的镜像，而且 `latest` 默认每次都会拉取。 | 把镜像导入节点，并设置 `imagePullPolicy: IfNotPresent`。[镜像与镜像仓库](../book/images.mdx#a-tag-can-move-a-digest-cannot) |
    | `pull QPS exceeded` | 大量 Pod 同时拉取，触发了 kubelet 的限速。 | 等待重试，或调大 `registryPullQPS`。[kubelet](../book/pod-creation.mdx#what-it-delegates) |
applications:
  source: jjzyxp
  linted: 78fher
  text: |-
    ## 应用

    | 消息或现象 | 常见原因 | 下一步 |
    | --- | --- | --- |
    | 退出码（exit code）143 | 进程收到 `SIGTERM` 后退出，起因是删除、驱逐或存活探针失败。 | 查找 `Killing` 事件。[Pod 的删除与优雅终止](../book/termination.mdx#the-grace-period) |
    | 退出码（exit code）139；`Segmentation fault` | 程序缺陷或不兼容的库导致进程非法访问内存。 | 在集群外运行同一个镜像。[排障](../book/debugging.mdx#it-does-not-stay-up-read-the-last-run) |
    | 退出码（exit code）126；退出码（exit code）127 | shell 无法执行命令（126），或找不到命令（127）。 | 检查 `command`、`args`，以及文件是否被挂载遮住。[排障](../book/debugging.mdx#it-does-not-stay-up-read-the-last-run) |
    | `java.lang.OutOfMemoryError`；`JavaScript heap out of memory` | 达到了语言运行时自身的上限，它与容器的限制值是两回事。 | 让堆小于容器的限制值，并给其他内存留出余量。[资源请求、资源限制、QoS 与驱逐](../book/resources.mdx#oomkilled-a-container-reaches-its-limit) |
    | `fork: retry: Resource temporarily unavailable`；`failed to create new OS thread` | Pod 或节点的进程 ID 用完了。 | 排查线程泄漏和僵尸进程，并检查 `podPidsLimit`。[容器](../book/containers.mdx#cgroups-how-much-a-process-can-use) |
    | `bind() to 0.0.0.0:80 failed (13: Permission denied)` | 在这个运行时上，非 root 进程不能监听 1024 以下的端口。 | 改为监听 8080，并修改 Service 的 `targetPort`。[Pod 安全](../book/pod-security.mdx#restrict-the-container-security-contexts) |
    | `ECONNREFUSED 127.0.0.1`；Pod 连不上 localhost 上的数据库 | 在 Pod 里，localhost 就是 Pod 自己。 | 改用数据库的 Service 名称。[Service](../book/services.mdx#call-it-by-name) |
    | `dial tcp … i/o timeout`；应用连不上 Redis、MySQL、PostgreSQL 等 Service | 超时说明数据包被丢弃：端口错误、NetworkPolicy 拦截，或节点之间不通。 | 先检查端点，再直接访问 Pod 的地址。[Service](../book/services.mdx#when-a-service-does-not-respond) |
    | `ERR_NAME_NOT_RESOLVED`；浏览器中的前端访问不到后端 Service | 浏览器在集群之外，解析不了 Service 名称。 | 通过 Gateway 或 Ingress 暴露后端。[Service](../book/services.mdx#choose-an-entry-point) |
    | `password authentication failed for user`；`Access denied for user` | 数据库仍在使用初始化卷时的密码，或者 Secret 末尾多了换行符。 | 同时修改数据库中的密码，编码时使用 `echo -n`。[配置](../book/configuration.mdx#the-password-changes) |
    | `initdb: error: directory … exists but is not empty` | 新卷中带有 `lost+found`，或者旧卷的另一个目录中已有数据库。 | 先列出文件，不要删除。把 `PGDATA` 指向已有的数据库；如果是新卷，则指向一个子目录。[存储](../book/storage.mdx#request-persistent-storage) |
    | 端口变量的值意外变成了 `tcp://` 加地址 | kubelet 会为每个 Service 设置 `REDIS_PORT` 之类的变量。 | 设置 `enableServiceLinks: false`。[服务发现](../book/service-discovery.mdx#environment-variables) |
    | 命令或参数中的环境变量没有展开 | 除非显式启动，否则命令不经过 shell。 | 写成 `$(NAME)`，或使用 `sh -c`。[配置](../book/configuration.mdx#use-them-as-environment-variables) |
    | 来自 ConfigMap 或 Secret 的文件只读或不可执行 | 这类卷是只读的，文件权限默认为 0644。 | 设置 `defaultMode`；要修改文件，先复制到 `emptyDir`。[配置](../book/configuration.mdx#use-them-as-files) |
volumes:
  source: 3p2k9x
  linted: f393ds
  text: |-
    ## 卷

    | 消息或现象 | 常见原因 | 下一步 |
    | --- | --- | --- |
    | `failed to sync configmap cache`；`failed to sync secret cache`；`"kube-root-ca.crt" not registered` | kubelet 还没有加载该对象，或者 Pod 已经结束。 | Pod 能运行就可以忽略，否则检查节点到 API 服务器的连接。[kubelet](../book/pod-creation.mdx#who-connects-to-whom) |
    | `hostPath type check failed` | 该节点上没有这个路径，或者类型不符。 | 在节点上创建。kind 和 minikube 的节点并不是你的电脑。[存储](../book/storage.mdx#where-a-volume-comes-from) |
    | `mount.nfs: access denied by server`；`you might need a /sbin/mount.<type> helper program` | NFS 服务端没有向该节点导出路径，或者节点网络不通、缺少 NFS 客户端。 | 直接在节点上尝试同样的挂载。[kubelet](../book/pod-creation.mdx#what-it-delegates) |
    | `MountVolume.MountDevice failed for volume`；`an operation with the given Volume ID … already exists` | CSI 驱动出错，或者上一次调用仍在等待存储系统。 | 查看该节点上驱动 Pod 的日志。[存储](../book/storage.mdx#where-a-volume-comes-from) |
    | `AttachVolume.Attach failed for volume`；`timed out waiting for external-attacher` | 磁盘还挂在别处，或者驱动没有运行、缺少云平台权限。 | `kubectl describe volumeattachments` [存储](../book/storage.mdx#who-can-use-it-at-the-same-time) |
    | `Waiting for a volume to be created either by the external provisioner`；`failed to provision volume with StorageClass` | 存储类对应的驱动没有安装，或者存储系统拒绝了请求。 | 查看 PVC 的事件和驱动的日志。[存储](../book/storage.mdx#where-a-volume-comes-from) |
    | `node(s) exceed max volume count` | 节点不能再挂更多磁盘。 | 增加节点，或换用上限更高的机型。[调度器](../book/scheduler.mdx#filter-which-nodes-can-run-the-pod) |
    | `transport endpoint is not connected`；`Stale file handle` | 挂载所用的 FUSE 进程重启过，或者 NFS 导出有变化。 | 重建 Pod，让卷重新挂载。[存储](../book/storage.mdx#where-a-volume-comes-from) |
    | `FileSystemResizePending`；扩容后卷的大小没变 | 磁盘已扩容，但文件系统要等节点挂载后才会扩大。 | 启动或重建 Pod。[存储](../book/storage.mdx#growing-a-volume) |
    | 挂载大容量卷的 Pod 启动很慢 | 设置 `fsGroup` 后，kubelet 会逐个修改文件的属组。 | 设置 `fsGroupChangePolicy: OnRootMismatch`。[存储](../book/storage.mdx#file-ownership) |
the-pod-network-and-dns:
  source: ala8wh
  linted: 5t5u55
  text: |-
    ## Pod 网络与 DNS

    | 消息或现象 | 常见原因 | 下一步 |
    | --- | --- | --- |
    | `calico/node is not ready`；`BIRD is not ready: BGP not established`；`felix is not ready` | Calico 选错了网卡、对端宕机，或者 TCP 179 端口不通。 | 查看 calico-node 的日志，并检查 `IP_AUTODETECTION_METHOD`。[Pod 如何接入网络](../book/cni.mdx#calico-and-cilium) |
    | `error getting ClusterInformation`；`stat /var/lib/calico/nodename`；`unable to connect to Cilium daemon` | 网络插件的 Pod 没有运行或令牌过期，或者卸载的插件留下了配置。 | 重启该节点上的插件 Pod，并查看 `/etc/cni/net.d`。[Pod 如何接入网络](../book/cni.mdx#who-calls-whom) |
    | `failed to find plugin … in path [/opt/cni/bin]`；`incompatible CNI versions` | 配置中引用的插件缺失或太旧。 | 在节点上安装新版 CNI 插件。[Pod 如何接入网络](../book/cni.mdx#who-calls-whom) |
    | `Error registering network: failed to acquire lease`；`Failed to create SubnetManager`；flannel 的 Pod 处于 `CrashLoopBackOff` | 节点没有 Pod CIDR 或不在 flannel 的网段内，或者 API 服务器不可达。 | 查看日志，并对比 `net-conf.json` 与节点的 `podCIDR`。[Pod 如何接入网络](../book/cni.mdx#install-a-network-add-on-flannel) |
    | Vagrant 或 VirtualBox 的各节点内部 IP 地址相同 | 每台机器的第一块网卡都是 VirtualBox 的 NAT 网卡，地址完全相同。 | 让 kubelet 的 `--node-ip` 和 flannel 的 `--iface` 指向这些机器共用的网络。[网络模型](../book/network-model.mdx#when-routing-fails) |
    | `Failed to execute iptables-restore` | kube-proxy 写不了规则，常因内核模块缺失或与 iptables 不匹配。 | 查看完整的报错，并检查 `lsmod`。[kube-proxy](../book/kube-proxy.mdx#iptables-mode-a-list-of-rules) |
    | `connection reset by peer`；空闲连接被断开 | 对端 Pod 停止了，或者 NAT 设备、IPVS、负载均衡器清除了连接记录。 | 对照 Pod 的重启时间，并缩短 TCP keepalive 间隔。[conntrack](../book/packet.mdx#conntrack) |
    | `hostPort` 不生效 | 网络配置中缺少 `portmap` 插件。 | 把它加入节点 CNI 配置的 `plugins` 列表，并启用 `portMappings`。[六种 CNI 插件](../book/cni-plugins.mdx#chain) |
    | `Plugins not ready: "kubernetes"`；`plugin/ready: Still waiting on: "kubernetes"`；`starting server with unsynced Kubernetes API`；CoreDNS 在运行但未就绪 | CoreDNS 连不上 API 服务器，或者无权列出对象。 | 先检查所在节点的 kube-proxy 和防火墙，再检查 ClusterRole。[服务发现](../book/service-discovery.mdx#when-lookups-fail) |
    | `open /run/systemd/resolve/resolv.conf: no such file or directory` | kubelet 依赖 systemd-resolved，但它没有在该节点上运行。 | 启动它，或修改 kubelet 的 `resolvConf`。[服务发现](../book/service-discovery.mdx#the-path-to-the-upstream) |
    | `DNSConfigForming`；`Nameserver limits were exceeded` | 节点配置的 DNS 服务器超过三个，多出的会被忽略。 | 精简 kubelet 的 `resolvConf` 所指的文件。[服务发现](../book/service-discovery.mdx#what-a-pod-asks-for) |
    | DNS 查询偶尔延迟 5 秒 | UDP 查询丢失了，例如丢在连接跟踪环节，解析器等待后才重试。 | 检查 `conntrack -S`，并考虑使用 NodeLocal DNSCache。[conntrack](../book/packet.mdx#conntrack) |
    | `reply from unexpected source` | 回包经过网桥时没有转换回 Service 的地址。 | 在节点上加载 `br_netfilter`。[conntrack](../book/packet.mdx#conntrack) |
    | 使用 `hostNetwork` 的 Pod 无法解析 Service 名称 | 它使用的是节点的 DNS 配置。 | 设置 `dnsPolicy: ClusterFirstWithHostNet`。[服务发现](../book/service-discovery.mdx#what-a-pod-asks-for) |
ingress-gateways-and-load-balancers:
  source: ll9slh
  linted: 3731t6
  text: |-
    ## Ingress、Gateway 与负载均衡器

    | 消息或现象 | 常见原因 | 下一步 |
    | --- | --- | --- |
    | `Error during WebSocket handshake: Unexpected response code` | 400 或 426 多半是代理丢掉了 `Upgrade` 头，502 或 503 则是没有连上后端。 | 先直接测试 Pod，再逐个测试前面的代理。[七层入站流量](../book/ingress-l7.mdx#proxy-errors) |
    | WebSocket 连接或流在一段时间后断开；`upstream timed out … while reading response header from upstream` | 代理超时或重新加载了配置。nginx 默认在 60 秒无数据后超时。 | 定期发送 ping，并调大 `proxy-read-timeout` 和负载均衡器的空闲超时。[七层入站流量](../book/ingress-l7.mdx#proxy-errors) |
    | `413 Request Entity Too Large`；`client intended to send too large body` | 上传内容超过了代理的上限，nginx 默认为 1 MB。 | 在 ingress-nginx 中调大注解 `nginx.ingress.kubernetes.io/proxy-body-size`。该控制器已停止维护，不再有安全修复，应计划替换。[七层入站流量](../book/ingress-l7.mdx#the-ingress-and-its-controller) |
    | `upstream sent too big header`；`Request Header Or Cookie Too Large`；`431 Request Header Fields Too Large` | Cookie 或令牌超出了头部缓冲区。 | 在 ingress-nginx 的 ConfigMap 中，响应调大 `proxy-buffer-size`，请求调大 `large-client-header-buffers`。431 通常来自应用自身的上限。[七层入站流量](../book/ingress-l7.mdx#proxy-errors) |
    | `ERR_TOO_MANY_REDIRECTS`；`308 Permanent Redirect` 循环重定向 | TLS 在前一个代理终止，下一跳看到 HTTP 后又发起重定向。 | 只在第一个代理上重定向，或让下一跳只信任该代理发来的 `X-Forwarded-Proto`。[七层入站流量](../book/ingress-l7.mdx#redirect-to-https) |
    | `The plain HTTP request was sent to HTTPS port`；`Client sent an HTTP request to an HTTPS server`；`wrong version number`；`first record does not look like a TLS handshake` | 一端使用 TLS，另一端没有。 | 检查每一跳的端口和协议。[七层入站流量](../book/ingress-l7.mdx#https) |
    | 使用路径前缀时页面空白或静态文件返回 404；`rewrite-target` 不生效 | 重写只改请求路径，不改响应中的链接。 | 设置应用的基础路径，或为它单独分配域名。[七层入站流量](../book/ingress-l7.mdx#the-ingress-and-its-controller) |
    | `upstream connect error or disconnect/reset before headers`；`no healthy upstream`；`upstream prematurely closed connection` | 代理没有就绪的后端，或者后端拒绝、关闭了连接。 | 检查端点、端口协议和 Pod 的重启情况。[七层入站流量](../book/ingress-l7.mdx#proxy-errors) |
    | `host … and path … is already defined in ingress`；`Snippet directives are disabled by the Ingress administrator` | ingress-nginx 的 webhook 拒绝了重复的规则或原始 nginx 配置。 | 用 `kubectl get ingress -A` 查找重复项，或删除配置片段。[API 服务器](../book/api-server.mdx#admission-webhooks) |
    | `error obtaining PEM from secret`；`Error trying to get the secret … for Ingress`；`Error getting SSL certificate` | Ingress 所在的命名空间中没有这个 TLS Secret，或其中没有有效的密钥对。 | 用 `kubectl create secret tls` 在该命名空间中创建。[七层入站流量](../book/ingress-l7.mdx#https) |
    | MetalLB 分配的外部 IP 没有响应 | MetalLB 通告地址需要 L2Advertisement 或 BGPAdvertisement、就绪的 Pod，以及未被排除的节点。它不响应 ping。 | 查看 Service 的事件，并检查节点标签 `node.kubernetes.io/exclude-from-external-load-balancers`。[进出集群](../book/in-and-out.mdx#layer-2-mode) |
    | `RefNotPermitted`；`BackendNotFound`；`InvalidCertificateRef` | Service 或 Secret 不存在，或位于其他命名空间却没有 ReferenceGrant。 | 查看路由或监听器的状态条件 `ResolvedRefs`。[七层入站流量](../book/ingress-l7.mdx#gateway-api) |
    | 会话保持不生效 | 代理绕过了 Service 的 `sessionAffinity`，或隐藏了客户端地址。 | 改用代理基于 Cookie 的会话保持。[负载均衡](../book/load-balancing.mdx#choose-the-pods-directly) |
    | `Waiting for HTTP-01 challenge propagation`；`Issuing certificate as Secret does not exist`；cert-manager 的 Certificate 未就绪 | 这两条消息刚开始出现是正常的。如果一直不变，说明签发者未就绪，或者验证域名所有权的 URL 无法访问。 | 查看 `kubectl describe certificaterequests,challenges -A`，并检查 DNS 和 80 端口。[七层入站流量](../book/ingress-l7.mdx#https) |
    | `SyncLoadBalancerFailed`；`failed to ensure load balancer`；`Failed build model`；`couldn't auto-discover subnets` | 云平台拒绝了请求，通常与权限、配额或子网标签有关。 | 查看事件末尾。在 AWS 上，公有子网检查标签 `kubernetes.io/role/elb`，私有子网检查 `kubernetes.io/role/internal-elb`。[进出集群](../book/in-and-out.mdx#who-creates-the-load-balancer) |
scheduling-and-metrics:
  source: yjsacb
  linted: b73pwd
  text: |-
    ## 调度与指标

    | 消息或现象 | 常见原因 | 下一步 |
    | --- | --- | --- |
    | `Insufficient nvidia.com/gpu`；`Insufficient ephemeral-storage` | 没有节点剩余足够的这种资源。GPU 要由设备插件上报后才算数。 | 查看节点的 `Allocatable`。[调度器](../book/scheduler.mdx#filter-which-nodes-can-run-the-pod) |
    | Pod 不会重新分布到新增或恢复的节点 | 调度器对每个 Pod 只调度一次。 | `kubectl rollout restart deployment NAME` [节点维护](../book/maintenance.mdx#spread-the-replicas) |
    | `too many missed start times` | CronJob 错过了 100 多次运行，例如在暂停期间。 | 这条警告不影响以后的运行。用 `startingDeadlineSeconds` 限制最多可以推迟多久启动。[Job 与 CronJob](../book/jobs.mdx#a-cronjob-creates-jobs-on-a-schedule) |
    | `Failed to scrape node`；`no metrics to serve`；`metrics not available yet` | metrics-server 连不上 kubelet 的 10250 端口，或不信任其证书。 | 查看日志。只在集群内部放行该端口，或用集群的 CA 为 kubelet 签发服务端证书。[证书与 TLS](../book/certificates.mdx#kubelet-serving-certificate) |
    | Prometheus 没有发现 ServiceMonitor 的目标 | Prometheus 没有选中它，或者它与 Service 不匹配。 | 对比 `serviceMonitorSelector`、Service 的标签和端口名。[监控](../book/monitoring.mdx#count-the-requests) |
    | `many-to-many matching not allowed`；`found duplicate series for the match group` | PromQL 运算符的一侧有多条序列的匹配标签相同。 | 先查明序列为什么重复。增加用于匹配的标签，或用 `max by` 合并重复项。求和会重复计数。[监控](../book/monitoring.mdx#the-share-of-errors) |
helm:
  source: 89hnz8
  linted: hzn0ya
  text: |-
    ## Helm

    | 消息或现象 | 常见原因 | 下一步 |
    | --- | --- | --- |
    | `template: … executing … can't evaluate field … in type` | 在 `range` 或 `with` 内部，点号指当前项。在别处则说明该值不是映射。 | 从根开始引用，例如 `$.Values`。[编写 Helm Chart](../book/helm-charts.mdx#inside-a-chart) |
    | `template: … executing … wrong type for value`；`range can't iterate over`；`incompatible types for comparison`；`invalid value; expected string` | 值没有设置，或类型与模板的要求不符。 | 与 `helm show values` 对比，或用 `toString`、`int` 转换。[编写 Helm Chart](../book/helm-charts.mdx#inside-a-chart) |
    | `error calling include: template: no template … associated with template` | 没有这个名字的模板，或者缺少定义它的 chart。 | 与 `_helpers.tpl` 中的名称对比，并更新依赖。[编写 Helm Chart](../book/helm-charts.mdx#inside-a-chart) |
    | `parse error at`；`function "…" not defined`；`bad character U+002D` | 模板少了点号或 `end`、键名含连字符，或需要更新的 Helm。 | 查看报错的行。含连字符的键用 `index` 读取。[编写 Helm Chart](../book/helm-charts.mdx#inside-a-chart) |
    | `execution error at`；`values don't meet the specifications of the schema` | chart 自身拒绝了你提供的值。 | 设置消息中指出的值。[Helm](../book/helm.mdx#install-a-chart) |
    | `cannot overwrite table with non table`；`failed parsing --set data` | 值的结构与默认值不同，或含有未转义的逗号。 | 按默认值的结构写进配置文件。[Helm](../book/helm.mdx#install-a-chart) |
    | `found in Chart.yaml, but missing in charts/ directory`；`Chart.lock) is out of sync` | chart 的依赖缺失或已过时。 | 运行 `helm dependency build` 获取锁定的版本。如果修改过依赖，则运行 `helm dependency update`。[编写 Helm Chart](../book/helm-charts.mdx#inside-a-chart) |
    | `INSTALLATION FAILED: failed to download`；`no chart version found for`；`no cached repo found`；`repo … not found` | 没有添加仓库、索引过旧，或仓库里没有这个版本。 | `helm repo update`、`helm search repo NAME --versions` [Helm](../book/helm.mdx#install-a-chart) |
    | `is not a valid chart repository or cannot be reached`；`Chart.yaml file is missing` | 该地址或目录不是仓库或 chart，可能已经迁移。 | 查找现在的地址。`oci://` 形式的 chart 可直接安装。[Helm](../book/helm.mdx#install-a-chart) |
    | `unable to build kubernetes objects from release manifest`；`chart requires kubeVersion` | chart 与集群的 API 不匹配，或渲染出了无效对象。 | 查看 `helm template` 的输出，并先安装所需的 CRD。[集群的安装、升级与修复](../book/install.mdx#removed-apis) |
    | `current release manifest contains removed kubernetes api(s)`；`unable to build kubernetes objects from current release manifest` | 已保存的 release 使用了集群不再提供的 API。 | 先备份 release 的 Secret，再用 Helm 插件 `mapkubeapis` 更新。[集群的安装、升级与修复](../book/install.mdx#removed-apis) |
    | `UPGRADE FAILED: cannot patch … with kind`；`server-side apply failed for object` | API 服务器拒绝了某个对象，常因字段不可修改。 | 还原消息末尾指出的字段。重建对象会造成中断，如果是 PVC 或 CRD，还会丢失数据。[Helm](../book/helm.mdx#upgrade-and-roll-back) |
    | Deployment 失败了，`helm upgrade` 却返回成功 | Helm 默认不等待 Pod。 | 加上 `--wait`。[Helm](../book/helm.mdx#upgrade-and-roll-back) |
    | `helm upgrade` 没有重启 Pod 或拉取新镜像 | Pod 模板没有变化。 | 使用新标签，或把配置的校验和写入注解。[配置](../book/configuration.mdx#make-a-change-take-effect) |
    | Helm 不升级 CRD；`helm uninstall` 之后残留 PVC 等资源 | Helm 只安装一次 `crds/`，也不会删除钩子和 StatefulSet 的 PVC。 | 手动提交新的 CRD。清理前先备份：删除 CRD 会删除它的所有对象，删除 PVC 可能连磁盘一起删掉。[自定义资源与 Operator](../book/crds.mdx#deleting-a-crd-deletes-its-objects) |
    | `could not find a ready tiller pod` | 这是 Helm 2，它需要集群内的服务端。 | 安装新版 Helm。它读不了 Helm 2 的 release，需要先用 Helm 3 和插件 `2to3` 转换。[Helm](../book/helm.mdx#install-a-chart) |
kustomize:
  source: rffedm
  linted: 2t0x3i
  text: |-
    ## Kustomize

    | 消息或现象 | 常见原因 | 下一步 |
    | --- | --- | --- |
    | `accumulating resources`；`evalsymlink failure`；`must build at directory`；`unable to find one of 'kustomization.yaml'` | `resources` 中的某一项不存在、不是有效的 YAML，或是没有 kustomization 的目录。 | 检查消息中的最后一个路径。[Kustomize](../book/kustomize.mdx#kustomize-a-base-and-overlays) |
    | `may not add resource with an already registered id` | 同一个对象被引入了两次。 | base 只引入一次，修改写在 `patches` 下。[Kustomize](../book/kustomize.mdx#patches) |
    | `file … is not in or below` | kustomization 不能读取自身目录之外的单个文件。 | 为那个目录添加 kustomization，再引入该目录。[Kustomize](../book/kustomize.mdx#kustomize-a-base-and-overlays) |
    | `invalid Kustomization: json: unknown field`；`'patchesStrategicMerge' is deprecated` | 该字段属于其他版本的 Kustomize，或属于 Flux 的同名对象。 | 检查版本，并尝试 `kustomize edit fix`。[Kustomize](../book/kustomize.mdx#kustomize-a-base-and-overlays) |
    | `no resource matches strategic merge patch`；`couldn't find target … for json patch`；`operation does not apply: doc is missing`；`cannot merge or replace` | 补丁或生成器要修改的对象、路径不在 base 中。 | 对照 `kubectl kustomize BASE` 检查名称、命名空间和路径。[Kustomize](../book/kustomize.mdx#patches) |
    | Kustomize 补丁没有生效，也没有报错 | `target` 没有选中任何对象时会被忽略。 | 对照 base 检查组、版本、类型、名称和命名空间。[Kustomize](../book/kustomize.mdx#patches) |
flux-and-argo-cd:
  source: hb04pg
  linted: wo9kg3
  text: |-
    ## Flux 与 Argo CD

    | 消息或现象 | 常见原因 | 下一步 |
    | --- | --- | --- |
    | `kustomization path not found`；删除全部清单文件后 Flux 没有清理资源 | 该提交中没有 `spec.path` 所指的目录。Git 不保存空目录。 | 修正路径。只有确实想让 Flux 删除来自该目录的全部对象（包括 PVC 及其数据），才提交含 `resources: []` 的 kustomization。[通过 Git 发布](../book/delivery.mdx#prune) |
    | `namespace not specified: the server could not find the requested resource` | 与 kubectl 不同，Flux 不会使用默认命名空间。 | 在该清单中设置 `metadata.namespace`。`targetNamespace` 会覆盖所有对象的命名空间，Flux 可能因此删除原来的对象。[通过 Git 发布](../book/delivery.mdx#blocked) |
    | `failed to decode Kubernetes YAML from`；`missing Resource metadata` | 没有 `kustomization.yaml` 时，Flux 会把每个 YAML 文件都当作清单。 | 修正消息中指出的文件。如果它不是清单，把它移出该目录。[通过 Git 发布](../book/delivery.mdx#blocked) |
    | `failed to checkout and determine revision`；`unable to clone`；`ssh: handshake failed` | 仓库的地址、分支或凭据有误，或者仓库不可达。 | `flux get sources git -A` [入职第一周](../book/first-week.mdx#flux) |
    | `GitRepository.source.toolkit.fluxcd.io "…" not found`；`Source artifact not found`；`Source is not ready` | 源的名称或命名空间不对，或者尚未拉取。 | 对比 `sourceRef` 与 `flux get sources all -A`。[入职第一周](../book/first-week.mdx#flux) |
    | `dependency '…' is not ready`；`health check failed after`；`bootstrap failed with … health check failure(s)` | Flux 在等待源、另一个 Kustomization 或某个工作负载。 | 顺着 `flux get all -A` 找到最先失败的对象。[通过 Git 发布](../book/delivery.mdx#blocked) |
    | `exceeded maximum retries: cannot remediate failed release`；`install retries exhausted`；`upgrade retries exhausted`；HelmRelease 一直处于失败状态 | Helm 执行失败，常因 Pod 没能在五分钟内就绪，Flux 已停止重试。 | 根据事件排除原因，再运行 `flux reconcile helmrelease NAME --reset`。不要删除 HelmRelease，否则会卸载应用。[入职第一周](../book/first-week.mdx#helm) |
    | Argo CD 应用同步后仍是 `OutOfSync` | 控制器或 webhook 修改了字段，或者 chart 渲染出了随机值。 | 查看 `argocd app diff`。从 Git 中去掉该字段，或使用 `ignoreDifferences`。[通过 Git 发布](../book/delivery.mdx#argo-cd) |
    | `ComparisonError`；`failed to generate manifest` | Argo CD 无法拉取或渲染源。 | 在同一个提交上手动运行 Helm 或 Kustomize。[通过 Git 发布](../book/delivery.mdx#argo-cd) |
