schema: workbook.lab/v2
seed: 263
answer: predictions
claims: [002-26, 002-28, 002-29, 002-30, 002-33, 002-36]
cluster: { workers: 1 }
reducedCluster: true
apply: [kubectl apply -f six.yaml]
settleSeconds: 30
settledWhen: size(cluster.pods.filter(p, p.status.?containerStatuses.orValue([]).exists(c, has(c.state.running)))) == 6
durationSeconds: 45
faults:
  - {
      id: deleted,
      atSeconds: 2,
      steps: [{ background: kubectl delete pods tidy hook hook-and-slow long-hook deaf --wait=false }],
    }
  - { atSeconds: 2, steps: [{ background: kubectl delete pod forced --force --grace-period=0 }] }
idle:
  - control-plane/garbage-collector-controller
  - control-plane/service-account-controller
  - control-plane/deployment-controller
  - control-plane/replica-set-controller
  - control-plane/kube-scheduler
  - control-plane/endpoint-slice-controller
  - worker-1/kube-proxy

predictions:
  - { id: tidy, kind: number, unit: s }
  - { id: hook, kind: number, unit: s }
  - { id: hook-and-slow, kind: number, unit: s }
  - { id: long-hook, kind: number, unit: s }
  - { id: deaf, kind: number, unit: s }
  - { id: forced-object, kind: number, unit: s }
  - { id: forced-process, kind: number, unit: s }
  - { id: tidy-code, kind: choice, options: ["0", "137", "143"] }
  - { id: slow-code, kind: choice, options: ["0", "137", "143"] }
  - { id: deaf-code, kind: choice, options: ["0", "137", "143"] }

runs:
  - steps:
      - play: scenario
      - each:
          tidy: tidy
          hook: hook
          hook-and-slow: hook-and-slow
          long-hook: long-hook
          deaf: deaf
          forced-process: forced
        observe: <<id>>
        first: &exit >-
          event.reason == "ContainerExited" && before.pods.exists(p,
          p.metadata.name == "<<value>>" && p.status.containerStatuses[0].containerID.endsWith(event.facts.id))
        cel: event.seconds - 2.0
      - observe: forced-object
        first: event.reason == "ObjectDeleted" && event.name == "forced"
        cel: event.seconds - 2.0
      - each: { tidy-code: tidy, slow-code: hook-and-slow, deaf-code: deaf }
        observe: <<id>>
        first: *exit
        cel: string(event.facts.exitCode)

checks:
  - id: tidy
    prediction: tidy
    tolerance: 1
    diagnoses:
      - { answer: 30, message: whole-grace, misconception: termination/grace-is-always-used }
    diagnosisTolerance: 1
  - id: hook
    prediction: hook
    tolerance: 1
    diagnoses:
      - { answer: 30, message: whole-grace, misconception: termination/grace-is-always-used }
      - { answer: 5, message: hook-beside, misconception: termination/term-before-hook }
    diagnosisTolerance: 1
  - id: hook-and-slow
    prediction: hook-and-slow
    tolerance: 1
    diagnoses:
      - { answer: 35, message: added, misconception: termination/pre-stop-adds-to-grace }
    diagnosisTolerance: 1
  - id: long-hook
    prediction: long-hook
    tolerance: 1
    diagnoses:
      - { answer: 40, message: finishes, misconception: termination/hook-always-finishes }
      - { answer: 30, message: cut, misconception: termination/pre-stop-adds-to-grace }
    diagnosisTolerance: 1
  - id: deaf
    prediction: deaf
    tolerance: 1
    diagnoses:
      - { answer: 0, message: term-kills, misconception: termination/term-always-ends }
    diagnosisTolerance: 1
  - id: forced-object
    prediction: forced-object
    tolerance: 1
    diagnoses:
      - { answer: 30, message: waits, misconception: termination/force-kills }
    diagnosisTolerance: 1
  - id: forced-process
    prediction: forced-process
    tolerance: 1
    diagnoses:
      - { answer: 0, message: at-once, misconception: termination/force-kills }
      - { answer: 30, message: waits, misconception: termination/grace-is-always-used }
    diagnosisTolerance: 1
  - id: tidy-code
    prediction: tidy-code
    diagnoses:
      - { answer: "137", misconception: termination/grace-is-always-used }
      - { answer: "143", misconception: termination/term-always-ends }
  - id: slow-code
    prediction: slow-code
    diagnoses:
      - { answer: "0", misconception: termination/pre-stop-adds-to-grace }
      - { answer: "143", misconception: termination/term-always-ends }
  - id: deaf-code
    prediction: deaf-code
    diagnoses:
      - { answer: "0", misconception: termination/term-always-ends }
      - { answer: "143", misconception: termination/term-always-ends }
