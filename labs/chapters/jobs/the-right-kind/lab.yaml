schema: workbook.lab/v2
version: 2
seed: 444
answer: files
simulatedOnly: own-nodes
cluster:
  nodes:
    - { name: worker-1, images: all }
    - { name: worker-2, images: all }
    - { name: worker-3, images: all }
editable: [workloads.yaml]
setUp: [kubectl apply -f workloads.yaml, sleep 20]
apply:
  - kubectl delete deployment,daemonset,statefulset,cronjob,job disk-watch migrate --ignore-not-found
  - kubectl apply -f workloads.yaml
mayChange:
  - Deployment default/disk-watch
  - Deployment default/migrate
durationSeconds: 15

picture:
  view: nodes
  apps: [{ name: disk-watch, runs: on-every-node }, { name: migrate, runs: once }]
  owners: true
  newNode: worker-4

checks:
  - id: nodes
    points: 2
    conditions:
      - message: nodes/kind
        holds: cluster.daemonsets.exists(d, d.metadata.name == "disk-watch")
      - { object: daemonset/disk-watch, field: status.numberReady, equals: 3 }
      - message: nodes/later
        after:
          - |-
            kubectl create -f - <<'EOF'
            apiVersion: v1
            kind: Node
            metadata:
              name: newcomer
              labels: { kubernetes.io/hostname: newcomer, kubernetes.io/os: linux, kubernetes.io/arch: amd64 }
            status:
              conditions: [{ type: Ready, status: "True" }]
            EOF
          - sleep 10
        object: daemonset/disk-watch
        field: status.desiredNumberScheduled
        equals: 4
      - { message: nodes/work, command: kubectl logs daemonset/disk-watch, matches: Filesystem }
      - { message: nodes/old, object: deployment/disk-watch, absent: true }
  - id: once
    points: 2
    conditions:
      - message: once/kind
        holds: cluster.jobs.exists(j, j.metadata.name == "migrate")
      - { object: job/migrate, field: status.succeeded, equals: 1 }
      - message: once/work
        command: kubectl logs job/migrate
        matches: (?m)^added the column email$
      - { message: once/old, object: deployment/migrate, absent: true }
  - { id: others, scope: true }
