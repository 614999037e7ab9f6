covers: { cka: workloads/rollouts, ckad: deployment/rollouts }
chapter: deployments
variables:
  surge: { from: 1, to: 3 }
  mode: [live, stable, standard]
  k: kubectl -n <<namespace>>
setUp:
  - <<k>> create deployment <<app>> --image=nginx:1.27 --replicas=2 && sleep 3
  - <<k>> set env deployment/<<app>> MODE=<<mode>> && sleep 6
  - <<k>> set image deployment/<<app>> nginx=nginx:1.270 && sleep 2
  - <<k>> set env deployment/<<app>> MODE=trial && sleep 4
checks:
  - id: image
    conditions:
      - { command: cat /opt/answers/image.txt, matches: '^(docker.io/library/)?nginx:1\.270$' }
  - id: restored
    points: 3
    conditions:
      - { command: <<k>> rollout status deployment/<<app>> --watch=false, contains: successfully rolled out }
      - { object: deployment/<<app>>, field: spec.template.spec.containers.*.image, image: "nginx:1.27" }
      - { command: <<k>> exec deployment/<<app>> -- printenv MODE, matches: ^<<mode>>$ }
  - id: strategy
    conditions:
      - { object: deployment/<<app>>, field: spec.strategy.rollingUpdate.maxSurge, equals: <<surge>> }
      - { object: deployment/<<app>>, field: spec.strategy.rollingUpdate.maxUnavailable, matches: "^0%?$" }
solution: |
  <<k>> get deployment <<app>> -o jsonpath='{.spec.template.spec.containers[0].image}' > /opt/answers/image.txt
  <<k>> get replicasets -o wide
  <<k>> rollout history deployment/<<app>> --revision=2
  <<k>> rollout undo deployment/<<app>> --to-revision=2
  <<k>> patch deployment <<app>> -p '{"spec":{"strategy":{"rollingUpdate":{"maxSurge":<<surge>>,"maxUnavailable":0}}}}'
right:
  by-hand:
    replace:
      rollout undo deployment/<<app>> --to-revision=2: set image deployment/<<app>> nginx=nginx:1.27; <<k>> set env deployment/<<app>> MODE=<<mode>>
wrong:
  one-step-back: { replace: { " --to-revision=2": "" }, fails: restored }
  too-far-back: { replace: { --to-revision=2: --to-revision=1 }, fails: restored }
