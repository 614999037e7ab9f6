title: Inside the components
questions:
  - id: etcd
    topic: etcd
    question: How does etcd stay consistent, even with concurrent writers?
    isCommon: true
    answer: |-
      **With Raft: one leader orders the writes, and each counts only once a majority has stored it.** If the leader's heartbeats stop, the others elect a new one, which also takes a majority.

      Any two majorities overlap, so at most one side of a partition can commit writes. Without a majority, the cluster's state cannot change, although running Pods keep running.

      Three members tolerate one failure, and five tolerate two. Four tolerate no more than three do, which is why an odd number is recommended.

      **Optimistic locking keeps writers from overwriting each other.** An update carries the `resourceVersion` that its client read. If the object has changed since, the API server responds with 409 Conflict, and the client must read it again and retry.
    mistake:
      claim: etcd must have an odd number of members.
      disproof: A cluster of four members accepts a write, and another after we stop one member.
    chapter: etcd
    figure: copies-for-a-write
    lab: etcd/spare-members
    sources:
      - https://etcd.io/docs/v3.6/faq/
      - https://kubernetes.io/docs/reference/using-api/api-concepts/

  - id: kubelet
    topic: The kubelet
    question: What is the kubelet's job?
    isCommon: true
    answer: |-
      **It makes the Pods that are assigned to its node run, and reports on them.** It registers the node and sends heartbeats. For each Pod, it mounts the volumes and has the runtime start the containers.

      It then runs the probes, restarts containers, reports their status, and stops them when the Pod is deleted. If the node runs short of memory or disk space, it evicts Pods.

      It also runs static Pods from files on the node, without needing the API server. That is how kubeadm starts the control plane.
    mistake:
      claim: The kubelet runs no health checks on static Pods.
      disproof: This static Pod's liveness probe calls the wrong port. The kubelet reports the failure, and restarts the container.
    chapter: kubelet
    figure: Three kinds of news
    lab: kubelet/without-api-server
    sources:
      - https://kubernetes.io/docs/tasks/configure-pod-container/static-pod/
      - https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/
