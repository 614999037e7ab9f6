right:
  namespaces-reversed:
    says: the namespaces in another order
    answers:
      namespaces:
        time: { scope: node }
        user: { scope: node }
        cgroup: { scope: container }
        mnt: { scope: container }
        pid: { scope: container }
        uts: { scope: pod }
        ipc: { scope: pod }
        net: { scope: pod }
  seen-reversed:
    says: the tries in another order
    answers:
      seen:
        volume: { seen: no }
        root-file: { seen: no }
        processes: { seen: no }
        shared-memory: { seen: yes }
        hostname: { seen: yes }
        localhost: { seen: yes }
  spaced-cells:
    says: spaces in the cells
    answers:
      seen:
        localhost: { seen: " yes " }
        hostname: { seen: " yes " }
        shared-memory: { seen: " yes " }
        processes: { seen: " no " }
        root-file: { seen: " no " }
        volume: { seen: " no " }

wrong:
  pid-pod:
    says: processes are shared
    answers: { namespaces/pid/scope: pod }
    fails: of-the-container
    message: of-the-container/pid-shared
  mnt-pod:
    says: files are shared
    answers: { namespaces/mnt/scope: pod }
    fails: of-the-container
    message: of-the-container/files-shared
  cgroup-pod:
    says: one cgroup view for all
    answers: { namespaces/cgroup/scope: pod }
    fails: of-the-container
  net-container:
    says: each container has its IP
    answers: { namespaces/net/scope: container }
    fails: of-the-pod
    message: of-the-pod/private
  uts-container:
    says: each container has its hostname
    answers: { namespaces/uts/scope: container }
    fails: of-the-pod
    message: of-the-pod/private
  ipc-node: { says: IPC of the node, answers: { namespaces/ipc/scope: node }, fails: of-the-pod }
  user-pod:
    says: a user namespace for the Pod
    answers: { namespaces/user/scope: pod }
    fails: of-the-node
  sees-volume-yes:
    says: a volume is in every container
    answers: { seen/volume/seen: yes }
    fails: seen
    message: seen/volume
  sees-processes-yes:
    says: one sees the other's processes
    answers: { seen/processes/seen: yes }
    fails: seen
    message: seen/processes
  sees-localhost-no:
    says: localhost is the container
    answers: { seen/localhost/seen: no }
    fails: seen
    message: seen/localhost
  sees-root-file-yes: { says: files in /tmp are shared, answers: { seen/root-file/seen: yes }, fails: seen }

standard: [answers]
evidence:
  namespaces:
    source: "https://github.com/containerd/containerd/blob/release/1.6/pkg/cri/server/container_create_linux.go"
  seen: { recording: test/parity/data/keys/real-pods.txt }
