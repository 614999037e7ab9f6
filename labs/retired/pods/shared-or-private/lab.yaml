schema: workbook.lab/v2
seed: 61
answer: predictions
kind: kubectl task
claims: [000-36, 000-42, 000-43, 000-44, 000-45, 000-46, 000-47, 000-48, 001-77, 003-34]
cluster: { workers: 1 }
reducedCluster: true
apply: [kubectl apply -f pods.yaml]
settleSeconds: 60
settledWhen: >-
  ["pair", "other"].all(name, cluster.pods.exists(p, p.metadata.name == name &&
  has(p.status.containerStatuses) && p.status.containerStatuses.all(c, has(c.state.running))))
durationSeconds: 1
idle:
  - control-plane/garbage-collector-controller
  - control-plane/service-account-controller
  - control-plane/deployment-controller
  - control-plane/replica-set-controller
  - control-plane/kube-scheduler
  - control-plane/endpoint-slice-controller
  - worker-1/kube-proxy

predictions:
  - id: namespaces
    kind: table
    rows: [pid, net, mnt, ipc, user, uts, cgroup, time]
    columns:
      - { id: scope, kind: choice, options: [container, pod, node] }
  - id: seen
    kind: table
    rows: [volume, localhost, processes, shared-memory, root-file, hostname]
    columns:
      - { id: seen, kind: choice, options: [yes, no] }

runs:
  - each: [net, ipc, uts, pid, mnt, cgroup, user, time]
    steps:
      - kubectl exec pair -c app -- readlink /proc/self/ns/<<id>>
      - kubectl exec pair -c side -- readlink /proc/self/ns/<<id>>
      - kubectl exec other -- readlink /proc/self/ns/<<id>>
      - observe: namespaces/<<id>>/scope
        cel: 'results[0].stdout != results[1].stdout ? "container" : results[0].stdout == stdout ? "node" : "pod"'
  - each:
      localhost: { look: "wget -qO- localhost:80", sign: nginx }
      hostname: { look: hostname, sign: pair }
      processes: { look: ps, sign: nginx }
    steps:
      - kubectl exec pair -c side -- <<look>>
      - { observe: seen/<<id>>/seen, cel: stdout.contains("<<sign>>") }
  - each: { shared-memory: /dev/shm, root-file: /tmp, volume: /data }
    steps:
      - kubectl exec pair -c app -- sh -c 'echo here > <<value>>/note'
      - kubectl exec pair -c side -- cat <<value>>/note
      - { observe: seen/<<id>>/seen, cel: stdout.contains("here") }

checks:
  - id: of-the-pod
    points: 2
    prediction: namespaces
    rows: [net, ipc, uts]
    diagnoses:
      - cell: net/scope
        answer: container
        message: private
        misconception: pods/containers-have-their-own-ip
      - cell: ipc/scope
        answer: container
        message: private
        misconception: pods/containers-have-their-own-ip
      - cell: uts/scope
        answer: container
        message: private
        misconception: pods/containers-have-their-own-ip
  - id: of-the-container
    points: 2
    prediction: namespaces
    rows: [pid, mnt, cgroup]
    diagnoses:
      - { cell: pid/scope, answer: pod, message: pid-shared, misconception: pods/pid-is-shared }
      - { cell: mnt/scope, answer: pod, message: files-shared, misconception: pods/volumes-are-everywhere }
  - { id: of-the-node, prediction: namespaces, rows: [user, time] }
  - id: seen
    points: 3
    prediction: seen
    diagnoses:
      - { cell: volume/seen, answer: yes, message: volume, misconception: pods/volumes-are-everywhere }
      - { cell: processes/seen, answer: yes, message: processes, misconception: pods/pid-is-shared }
      - cell: localhost/seen
        answer: no
        message: localhost
        misconception: pods/containers-have-their-own-ip
