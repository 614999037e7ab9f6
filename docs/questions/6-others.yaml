title: Other common questions
questions:
  - id: rollouts
    topic: Deployments
    question: How does a Deployment update and roll back?
    isCommon: true
    answer: |-
      **It keeps a ReplicaSet for each version of its Pod template, and scales the new one up and the old one down.** `maxSurge` limits the extra Pods, and `maxUnavailable` the missing ones. Both default to 25%.

      The rollout advances as new Pods become ready. If they never do, it stalls while the remaining old Pods keep serving. It does not roll back by itself.

      `kubectl rollout undo` restores an earlier template from its ReplicaSet. It restores nothing else, such as a ConfigMap or a database's schema.
    mistake:
      claim: Every change to a Deployment starts a rollout.
      disproof: After scaling, there is still one ReplicaSet. Only the change to the Pod template creates a second.
    chapter: deployments
    figure: Three replicas briefly
    lab: deployments/roll-back
    sources:
      - https://kubernetes.io/docs/concepts/workloads/controllers/deployment/

  - id: requests-and-limits
    topic: Resources
    question: How do requests and limits differ?
    isCommon: true
    answer: |-
      **A request reserves capacity when the Pod is scheduled, and a limit caps its usage while it runs.** A container may exceed its request if the node has room. At its CPU limit it is throttled, and beyond its memory limit it is killed.

      They also set the Pod's quality of service class. It is Guaranteed if they are equal for CPU and memory in every container, BestEffort if there are none, and otherwise Burstable.

      When a node runs short of memory, Pods that use more than they requested are evicted first.
    mistake:
      claim: A memory request must equal its limit.
      disproof: A Pod that requests 64Mi with a limit of 256Mi is accepted and runs, as Burstable. Equal values are often wise, but not required.
    chapter: resources
    lab: resources/the-wrong-victim
    sources:
      - https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/
      - https://kubernetes.io/docs/concepts/workloads/pods/pod-qos/

  - id: security
    topic: Security
    question: How do you secure a cluster?
    isCommon: true
    answer: |-
      **In layers: the API, the Pods, the network and the data.** Give each person and workload its own identity, with the least RBAC permissions that it needs. Keep etcd and the kubelets off the internet, and keep an audit log.

      Run containers without root or extra privileges, and enforce that with Pod Security admission. Otherwise, permission to create Pods is enough to take over a node. Allowing only trusted images takes a separate admission policy.

      Deny traffic by default with NetworkPolicies, encrypt Secrets at rest, and mount API tokens only where they are needed.
    mistake:
      claim: Restrict Pods with a PodSecurityPolicy.
      disproof: That kind was removed in 1.25, so the server does not know it. A label on the namespace now makes it refuse a privileged Pod.
    chapter: access
    lab: access/least-privilege
    sources:
      - https://kubernetes.io/docs/concepts/security/security-checklist/

  - id: daemonsets
    topic: DaemonSets
    question: When do you use a DaemonSet?
    isCommon: true
    answer: |-
      **When each node needs one instance of something, such as a log collector, a monitoring agent or a network plugin.** A DaemonSet has no replica count. A new node gets a Pod, and a removed node's Pod is not replaced elsewhere.

      A node selector limits it to some nodes. Its Pods automatically tolerate conditions such as a cordoned or unreachable node, but other taints, including the control plane's, need a toleration.

      If the number of replicas should follow the load instead, use a Deployment.
    chapter: scheduling-methods
    lab: jobs/the-right-kind
    sources:
      - https://kubernetes.io/docs/concepts/workloads/controllers/daemonset/

  - id: monitoring
    topic: Monitoring
    question: What do you monitor, and how?
    isCommon: true
    answer: |-
      **Start with what users notice: errors and latency.** Then watch the causes, such as restarts, missing replicas, full nodes and the health of the control plane.

      There are two pipelines. metrics-server collects current CPU and memory usage from the kubelets, for `kubectl top` and autoscaling, and keeps no history. A system such as Prometheus scrapes applications and components, stores their metrics, and evaluates alerts.

      Alert on symptoms that last, and use the other metrics to find the cause. Collect logs separately, because they disappear with their Pods.
    mistake:
      claim: Heapster collects the cluster's metrics.
      disproof: "`kubectl top` works without Heapster, which is retired, and fails once metrics-server is stopped."
    chapter: monitoring
    figure: Prometheus collects
    lab: monitoring/write-the-alert
    sources:
      - https://kubernetes.io/docs/tasks/debug/debug-cluster/resource-usage-monitoring/

  - id: configuration
    topic: Configuration
    question: When do you use a ConfigMap, and when a Secret?
    isCommon: true
    answer: |-
      **A ConfigMap holds ordinary settings, and a Secret holds passwords, tokens and keys.** Both keep configuration out of the image, and reach a container as variables or files.

      Variables are read when the container starts. Mounted files are updated after a delay, except with `subPath`, and the application must read them again.

      A Secret is a separate kind so that you can protect it separately. By default it is stored unencrypted, so enable encryption at rest and restrict it with RBAC. Anyone who can create a Pod in its namespace can read it.
    mistake:
      claim: The values in a Secret's manifest are encrypted.
      disproof: They are only encoded. `base64 -d` returns the password, without any key.
    chapter: configuration
    lab: configuration/move-the-settings
    sources:
      - https://kubernetes.io/docs/concepts/configuration/configmap/
      - https://kubernetes.io/docs/concepts/security/secrets-good-practices/

  - id: volumes
    topic: Storage
    question: How do volumes, claims and storage classes relate?
    isCommon: true
    answer: |-
      **A PersistentVolume is storage, a claim requests it, and a StorageClass says how to create it.** A Pod names only the claim, which gives a size and an access mode.

      The claim is bound to exactly one volume, which either exists or is provisioned for it. If that volume is tied to a node or zone, the scheduler places the Pod there.

      The data outlives the Pod. When you delete the claim, the reclaim policy decides: `Retain` keeps the data, and `Delete`, the default for provisioned volumes, destroys it.
    mistake:
      claim: Every node must be able to reach a persistent volume.
      disproof: This volume is a directory on `worker-2` alone. It is bound all the same, and the scheduler sends the Pod to it.
    chapter: storage
    figure: You write the Pod
    lab: storage/rescue-the-data
    sources:
      - https://kubernetes.io/docs/concepts/storage/persistent-volumes/
      - https://kubernetes.io/docs/setup/best-practices/multiple-zones/

  - id: failing-pod
    topic: Debugging
    question: How do you find out why a Pod keeps failing?
    isCommon: true
    answer: |-
      **Its status says which step failed, and its events or logs say why.** If it has not started, read the events in `kubectl describe pod`. `Pending` usually points to scheduling, `ContainerCreating` to volumes or the network, and `ImagePullBackOff` to the image's name or credentials.

      `CrashLoopBackOff` means that it starts and exits. Read `kubectl logs --previous` and the last state, to tell an application error from the memory limit or a liveness probe.

      If it runs but gets no traffic, check its readiness, and then the Service's selector and ports.
    chapter: debugging
    lab: pod-creation/ten-broken-pods
    sources:
      - https://kubernetes.io/docs/tasks/debug/debug-application/debug-pods/
      - https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/
