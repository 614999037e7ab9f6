schema: workbook.lab/v2
version: 3
seed: 593
answer: commands
cluster: { nodes: [{ name: worker-1, images: all }, { name: worker-2, images: all }] }
setUp:
  - sed s/SCMP_ACT_ERRNO/SCMP_ACT_LOG/ no-mkdir.json | ssh worker-1 'mkdir -p /var/lib/kubelet/seccomp; cat > /var/lib/kubelet/seccomp/no-mkdir.json'
  - kubectl apply -f resizer.yaml
  - sleep 5
mayChange: [DaemonSet default/resizer, Pod default/*]
settleSeconds: 20
prerequisites: { refuses: [runs] }

picture:
  view: trials
  gate: seccomp
  trials:
    - from: default/resizer
      to: worker-2
      label: touch
      command: kubectl exec $(kubectl get pods -l app=resizer --field-selector=spec.nodeName=worker-2 -o name) -- touch /tmp/picture
    - from: default/resizer
      to: worker-1
      label: touch
      command: kubectl exec $(kubectl get pods -l app=resizer --field-selector=spec.nodeName=worker-1 -o name) -- touch /tmp/picture
    - from: default/resizer
      to: worker-1
      label: mkdir
      command: kubectl exec $(kubectl get pods -l app=resizer --field-selector=spec.nodeName=worker-1 -o name) -- mkdir /tmp/trial
      fails: true
    - from: default/resizer
      to: worker-2
      label: mkdir
      command: kubectl exec $(kubectl get pods -l app=resizer --field-selector=spec.nodeName=worker-2 -o name) -- mkdir /tmp/trial
      fails: true
      spare: true
  facts:
    missing:
      source: [pods, events]
      value: "no-mkdir.json: no such file"
      look: kubectl get pods -o json | grep message
      hides: [trial 1]
    logging:
      source: worker-1
      value: SCMP_ACT_LOG
      look: ssh worker-1 cat /var/lib/kubelet/seccomp/no-mkdir.json
      hides: [trial 3]

checks:
  - id: runs
    conditions:
      - holds: ready.resizer == 2
        observed: ready.resizer
  - id: refuses
    points: 3
    conditions:
      - each: &nodes [worker-1, worker-2]
        command: &mkdir >-
          kubectl exec $(kubectl get pods -l app=resizer --field-selector=spec.nodeName=<<id>> -o name) --
          sh -c 'mkdir /tmp/probe-$$ && echo mkdir succeeds on <<id>>'
        matches: &refused Operation not permitted|Bad system call|Permission denied|not implemented
      - each: *nodes
        message: refuses/later
        after: &replaced [kubectl delete pods -l app=resizer, sleep 5]
        command: *mkdir
        matches: *refused
  - id: writes
    guard: true
    critical: true
    conditions:
      - command: >-
          kubectl exec $(kubectl get pods -l app=resizer --field-selector=spec.nodeName=worker-1 -o name) --
          sh -c 'echo saved > /tmp/picture && cat /tmp/picture'
        matches: ^saved$
      # Until the repair, the Pod on worker-2 does not run.
      - message: writes/every-pod
        command: &write >-
          for pod in $(kubectl get pods -l app=resizer --field-selector=status.phase=Running -o name); do
          kubectl exec $pod -- sh -c 'echo saved > /tmp/picture'; done
        matches: ^$
      - { message: writes/later, after: *replaced, command: *write, matches: ^$ }

diagnoses:
  - message: refuses/no-profile
    checks: [refuses]
    object: daemonset/resizer
    cel: >-
      object.spec.template.spec.containers.all(c, c.?securityContext.?seccompProfile.?type.orValue(
      object.spec.template.spec.?securityContext.?seccompProfile.?type.orValue("")) != "Localhost")

replies:
  harms: [refuses/no-profile]
  milestones:
    - check: refuses
      message: copied
      command: '[ "$(ssh worker-1 cat /var/lib/kubelet/seccomp/no-mkdir.json)" = "$(cat no-mkdir.json)" ]'
