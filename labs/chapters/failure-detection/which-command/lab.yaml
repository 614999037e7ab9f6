schema: workbook.lab/v2
version: 4
seed: 253
answer: commands
claims: [002-61, 002-62, 002-63, 002-64, 002-66]
cluster: { workers: 1, etcd: { members: 1, quotaBytes: 300000 } }
setUp:
  - kubectl create deployment web --image=workbook.example/web-app:1.0
  - kubectl rollout status deployment web
  - (report=$(seq 1000); for i in $(seq 90); do etcdctl put reports/today "$report" >/dev/null 2>&1; done)
durationSeconds: 1

foundInCluster: [cause]
predictions:
  - id: commands
    kind: table
    rows: [kubeadm-node, kubeadm-check, kubeadm-diagnostics, readyz, alarm-list]
    columns:
      - { id: exists, kind: choice, options: [yes, no] }
  - { id: cause, kind: choice, options: [api-server, space, rights] }

runs:
  - each:
      kubeadm-node: ssh worker-1 kubeadm node
      kubeadm-check: ssh worker-1 kubeadm check
      kubeadm-diagnostics: ssh worker-1 kubeadm-diagnostics
      readyz: kubectl get --raw '/readyz?verbose'
      alarm-list: etcdctl alarm list
    steps:
      - <<value>>
      - { observe: commands/<<id>>/exists, cel: '!stderr.matches("unknown command|not found")' }
  - steps:
      - kubectl create configmap note
      - { observe: cause, cel: 'stderr.contains("space exceeded") ? "space" : "api-server"' }

picture:
  view: trials
  gate: Control plane
  trials:
    - { from: kubectl, to: objects, label: read, command: kubectl get deployment web &> /dev/null }
    - { from: kubectl, to: objects, label: write, command: kubectl create configmap after-repair &> /dev/null }

checks:
  - id: commands
    points: 2
    prediction: commands
    diagnoses:
      - cell: kubeadm-node/exists
        answer: yes
        message: invented
        misconception: failure-detection/kubeadm-watches
      - cell: kubeadm-check/exists
        answer: yes
        message: invented
        misconception: failure-detection/kubeadm-watches
      - cell: kubeadm-diagnostics/exists
        answer: yes
        message: invented
        misconception: failure-detection/kubeadm-watches
  - id: cause
    prediction: cause
    diagnoses:
      - { answer: api-server, misconception: failure-detection/one-health }
  - id: found
    points: 2
    conditions:
      - holds: >-
          commands.exists(c, (c.stdout + c.stderr).matches("alarm:NOSPACE|database space exceeded"))
        observed: size(commands)
  - id: writes-again
    points: 4
    conditions:
      - command: kubectl create configmap after-repair
  - id: nothing-lost
    guard: true
    critical: true
    conditions:
      - holds: >-
          cluster.deployments.exists(d, d.metadata.name == "web") &&
          !events.exists(e, e.reason == "ObjectDeleted" && e.kind == "Deployment" && e.name == "web")

diagnoses:
  - checks: [writes-again]
    message: still-armed
    after: [etcdctl alarm disarm]
    command: kubectl create configmap after-repair
  - checks: [writes-again]
    message: not-compacted
    holds: commands.exists(c, c.requests.exists(r, r.code == 200 && r.verb == "defragment"))
  - checks: [writes-again]
    message: only-disarmed
    holds: commands.exists(c, c.requests.exists(r, r.code == 200 && r.verb == "alarm deactivate"))

replies:
  milestones:
    - check: writes-again
      message: compacted
      holds: commands.exists(c, c.requests.exists(r, r.code == 200 && r.verb.startsWith("compact")))
