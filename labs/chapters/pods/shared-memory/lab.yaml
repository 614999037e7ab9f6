schema: workbook.lab/v2
version: 3
seed: 66
answer: files
claims: [000-46]
simulatedOnly: process
cluster: { workers: 1 }
reducedCluster: true
editable: [camera.yaml]
setUp: [kubectl apply -f camera.yaml, sleep 15]
apply:
  - kubectl delete pods camera encoder --ignore-not-found
  - kubectl apply -f camera.yaml
mayChange: [Pod default/camera, Pod default/encoder]
durationSeconds: 45

predictions:
  - { id: segments, kind: number, unit: count }

runs:
  - start: opened
    steps:
      - kubectl exec camera -c recorder -- kill 1
      - sleep 20
      - show: kubectl get pod camera
      - kubectl exec camera -c recorder -- ipcs -m
      - { observe: segments, cel: size(stdout.findAll("0x")) }

picture:
  view: apps
  apps:
    - name: camera
      parts:
        - { kind: memory, name: recorder, command: kubectl exec camera -c recorder -- ls /dev/mqueue, wanted: frames }
        - { kind: memory, name: encoder, command: kubectl exec camera -c encoder -- ls /dev/mqueue, wanted: frames }

checks:
  - { id: segments, prediction: segments }
  - id: queue
    points: 2
    conditions:
      - { command: kubectl logs camera -c encoder, contains: found the queue }
  - id: memory
    points: 2
    conditions:
      - after: [kubectl exec camera -c recorder -- ipcmk -M 12288]
        command: kubectl exec camera -c encoder -- ipcs -m
        contains: "12288"
  - id: private
    guard: true
    critical: true
    conditions:
      - { command: ssh worker-1 ipcs -m | grep 0x, fails: true }
  - id: programs
    guard: true
    conditions:
      - each:
          recorder: { script: "ipcmk -M 65536 touch /dev/mqueue/frames while true do sleep 5 done" }
          encoder:
            {
              script: "until test -e /dev/mqueue/frames do echo no queue yet sleep 5 done echo found the queue sleep (86400|infinity)",
            }
        objects: pods
        # Only the words count, so a script may be in `args`, or have a line for each command.
        cel: >-
          objects.exists(p, (p.spec.containers + p.spec.?initContainers.orValue([])).exists(c, c.name == "<<id>>" &&
          (c.?command.orValue([]) + c.?args.orValue([])).join(" ").findAll("[A-Za-z0-9/-]+").join(" ")
          .matches("^[a-z/]*sh -[a-z]*c (trap exit TERM )?<<script>>$")))
        phrase: changed
      - message: programs/twice
        objects: pods
        cel: >-
          ["recorder", "encoder"].all(name, objects.exists_one(p,
          (p.spec.containers + p.spec.?initContainers.orValue([])).exists(c, c.name == name)))

diagnoses:
  - message: queue/init
    checks: [queue]
    object: pod/camera
    cel: object.spec.?initContainers.orValue([]).exists(c, !has(c.restartPolicy) && c.name in ["recorder", "encoder"])
    observed: object.spec.initContainers.filter(c, !has(c.restartPolicy) && c.name in ["recorder", "encoder"])[0].name

prerequisites: { memory: [queue] }
