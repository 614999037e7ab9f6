version: 2
codeVersion: 2
covers: { cka: workloads/self-healing, ckad: design/workloads }
chapter: scheduling-methods
variables:
  k: kubectl -n <<namespace>>
  key: [dedicated, reserved, restricted]
  directory: [/var/log, /var/log/pods]
  mount: [/host-logs, /logs, /mnt/logs]
cluster:
  workers: 2
  nodes: { worker-2: { taints: [{ key: <<key>>, value: <<elsewhere>>, effect: NoSchedule }] } }
mayChange: []
mayUse: [hostPath]
# A rolling update waits 30 seconds on each node for a `sleep` that ignores SIGTERM.
durationSeconds: 75
checks:
  - id: workload
    conditions:
      - { object: daemonset/<<other>>, field: spec.template.spec.containers.*.image, image: "busybox:1.37" }
      - { object: daemonset/<<other>>, phrase: unready, cel: object.status.numberReady > 0 }
      - {
          phrase: restarts,
          holds: "cluster.pods.all(p, p.status.?containerStatuses.orValue([]).all(c, c.restartCount == 0))",
        }
  - id: everywhere
    points: 2
    conditions: [{ object: daemonset/<<other>>, field: status.numberReady, equals: 2 }]
  - id: logs
    points: 2
    conditions:
      - after: ["for node in worker-1 worker-2; do ssh $node touch <<directory>>/seen; done"]
        command: <<k>> exec daemonset/<<other>> -- ls <<mount>>/seen
      - { command: <<k>> exec daemonset/<<other>> -- touch <<mount>>/new, fails: true, contains: Read-only file system }
solution: |
  kubectl describe nodes | grep Taints
  <<k>> apply -f - <<'EOF'
  apiVersion: apps/v1
  kind: DaemonSet
  metadata: { name: <<other>> }
  spec:
    selector: { matchLabels: { app: <<other>> } }
    template:
      metadata: { labels: { app: <<other>> } }
      spec:
        tolerations: [{ key: <<key>>, operator: Exists }]
        volumes: [{ name: logs, hostPath: { path: <<directory>> } }]
        containers:
          - name: agent
            image: busybox:1.37
            command: [sleep, "86400"]
            volumeMounts: [{ name: logs, mountPath: <<mount>>, readOnly: true }]
  EOF
right:
  every-taint: { replace: { "key: <<key>>, ": "" } }
  corrected-later:
    replace: { ", readOnly: true": "" }
    append: |
      sleep 5
      <<k>> patch daemonset <<other>> -p 'spec: { template: { spec: { containers: [{ name: agent, volumeMounts: [{ mountPath: <<mount>>, readOnly: true }] }] } } }'
wrong:
  no-toleration: { replace: { "{ key: <<key>>, operator: Exists }": "" }, fails: everywhere }
  writable: { replace: { ", readOnly: true": "" }, fails: logs }
