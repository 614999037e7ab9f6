covers: { cka: workloads/rollouts, ckad: deployment/rollouts }
chapter: deployments
variables:
  k: kubectl -n <<namespace>>
  ticket: { from: 100, to: 999 }
  mode: [fast, strict, compact]
  history: { from: 3, to: 6 }
  ready: { from: 2, to: 5 }
setUp:
  - <<k>> create deployment <<app>> --image=nginx:1.27 --replicas=2 && sleep 3
  - <<k>> rollout pause deployment/<<app>>
checks:
  - id: released
    points: 3
    conditions:
      - { object: deployment/<<app>>, field: spec.template.spec.containers.*.image, image: "nginx:1.28" }
      - { command: <<k>> rollout status deployment/<<app>> --watch=false, contains: successfully rolled out }
      - { command: <<k>> exec deployment/<<app>> -- printenv MODE, matches: ^<<mode>>$ }
  - id: cause
    conditions:
      - command: <<k>> rollout history deployment/<<app>> | grep . | tail -1
        matches: ^([2-9]|\d\d+) +ticket <<ticket>>$
  - id: settings
    conditions:
      - { object: deployment/<<app>>, field: spec.revisionHistoryLimit, equals: <<history>> }
      - { object: deployment/<<app>>, field: spec.minReadySeconds, equals: <<ready>> }
solution: |
  <<k>> set image deployment/<<app>> nginx=nginx:1.28
  <<k>> set env deployment/<<app>> MODE=<<mode>>
  <<k>> patch deployment <<app>> -p '{"spec":{"revisionHistoryLimit":<<history>>,"minReadySeconds":<<ready>>}}'
  <<k>> describe deployment <<app>> | grep Progressing
  <<k>> rollout resume deployment/<<app>>
  <<k>> annotate deployment <<app>> kubernetes.io/change-cause='ticket <<ticket>>'
right:
  field-patched:
    { replace: { rollout resume deployment/<<app>>: "patch deployment <<app>> -p 'spec: { paused: false }'" } }
wrong:
  still-paused: { replace: { <<k>> rollout resume deployment/<<app>>: "" }, fails: released }
  other-annotation: { replace: { kubernetes.io/change-cause: change-cause }, fails: cause }
