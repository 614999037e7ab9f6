# Symptoms, each with the sections that explain it. One of those should be the first result. The sections are model-labelled.
# The ranking was tuned on `tuning` alone. `node test/search/first-results.ts` measures both halves.
# cspell:disable
tuning:
  en:
    CrashLoopBackOff: probes/#events debugging/#it-does-not-stay-up-read-the-last-run
    connection refused: ip-classes/#read-the-error services/#when-a-service-does-not-respond
    Pending: resources/#pending-the-requests-do-not-fit scheduler/#filter-which-nodes-can-run-the-pod cni/#read-the-configuration
    pod stuck terminating: termination/#terminating controllers/#finalizers-why-a-deletion-waits
    Forbidden: access/#two-questions-for-every-request access/#grant-permissions-with-rbac api-server/#authorization api-server/#read-the-refusal
    CreateContainerConfigError: configuration/#use-them-as-environment-variables debugging/#it-never-started-read-the-events
    NXDOMAIN: service-discovery/#when-lookups-fail
    Insufficient cpu: scheduler/#filter-which-nodes-can-run-the-pod resources/#pending-the-requests-do-not-fit
    502 Bad Gateway: ingress-l7/#proxy-errors
    Liveness probe failed: probes/#liveness-should-this-container-be-restarted probes/#events
    drain hangs: maintenance/#when-a-drain-hangs
  zh-Hans:
    CrashLoopBackOff: probes/#events debugging/#it-does-not-stay-up-read-the-last-run
    连接被拒绝: ip-classes/#read-the-error services/#when-a-service-does-not-respond
    Pod 一直 Pending: resources/#pending-the-requests-do-not-fit scheduler/#filter-which-nodes-can-run-the-pod cni/#read-the-configuration
    Pod 删不掉: termination/#terminating controllers/#finalizers-why-a-deletion-waits
    没有权限: access/#two-questions-for-every-request access/#grant-permissions-with-rbac api-server/#authorization api-server/#read-the-refusal
    镜像拉取失败: first-steps/#when-a-pod-does-not-start debugging/#it-never-started-read-the-events images/#pull-from-a-private-registry
    域名解析失败: service-discovery/#when-lookups-fail
    CPU 被限流: resources/#throttling containers/#cpu-is-divided-and-throttled
    退出码 137: termination/#the-grace-period resources/#oomkilled-a-container-reaches-its-limit debugging/#it-does-not-stay-up-read-the-last-run
    存活探针失败: probes/#liveness-should-this-container-be-restarted probes/#events
    ContainerCreating: cni/#who-calls-whom debugging/#it-never-started-read-the-events
heldOut:
  en:
    OOMKilled: resources/#oomkilled-a-container-reaches-its-limit
    ImagePullBackOff: first-steps/#when-a-pod-does-not-start debugging/#it-never-started-read-the-events
    Evicted: resources/#evicted-the-node-runs-short
    node NotReady: failure-detection/#notready-is-not-stopped failure-detection/#a-failure-looks-like-missing-heartbeats cni/#read-the-configuration
    ErrImagePull: debugging/#it-never-started-read-the-events images/#pull-from-a-private-registry first-steps/#when-a-pod-does-not-start
    exit code 137: termination/#the-grace-period resources/#oomkilled-a-container-reaches-its-limit debugging/#it-does-not-stay-up-read-the-last-run
    no route to host: ip-classes/#read-the-error
    certificate has expired: certificates/#renew-and-replace-certificates certificates/#read-the-error
    BackoffLimitExceeded: jobs/#when-it-fails
    Unauthorized: access/#two-questions-for-every-request api-server/#authentication api-server/#read-the-refusal
    exceeded quota: tenancy/#limit-resources-resourcequota-and-limitrange
  zh-Hans:
    OOMKilled: resources/#oomkilled-a-container-reaches-its-limit
    ImagePullBackOff: first-steps/#when-a-pod-does-not-start debugging/#it-never-started-read-the-events
    Pod 被驱逐: resources/#evicted-the-node-runs-short
    节点 NotReady: failure-detection/#notready-is-not-stopped failure-detection/#a-failure-looks-like-missing-heartbeats cni/#read-the-configuration
    Pod 一直重启: probes/#events debugging/#it-does-not-stay-up-read-the-last-run
    内存不足: resources/#oomkilled-a-container-reaches-its-limit resources/#evicted-the-node-runs-short
    证书过期: certificates/#renew-and-replace-certificates certificates/#read-the-error
    Service 无法访问: services/#when-a-service-does-not-respond
    connection refused: ip-classes/#read-the-error services/#when-a-service-does-not-respond
    IP 地址耗尽: cni/#when-addresses-run-out
    排空卡住: maintenance/#when-a-drain-hangs
