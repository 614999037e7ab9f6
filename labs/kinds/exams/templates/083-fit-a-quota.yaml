version: 2
codeVersion: 2
covers: { cka: workloads/scheduling, ckad: environment/quotas }
chapter: isolation
movedTo: pod-security
variables:
  k: kubectl -n <<namespace>>
  quota:
    - { cpu: 600m, memory: 384Mi, podCpu: 200m, podMemory: 128Mi }
    - { cpu: 750m, memory: 768Mi, podCpu: 250m, podMemory: 256Mi }
    - { cpu: 1500m, memory: 1536Mi, podCpu: 500m, podMemory: 512Mi }
  name: [compute, team-budget, allowance]
  resources: spec.template.spec.containers.*.resources
setUp:
  - <<k>> create quota objects --hard=pods=10,services=5
  - <<k>> create quota <<name>> --hard=requests.cpu=<<quota.cpu>>,limits.memory=<<quota.memory>> && sleep 1
  - <<k>> create deployment <<app>> --image=nginx:1.27 --replicas=3
  - sleep 2
mayChange: [Deployment <<namespace>>/<<app>>]
durationSeconds: 15
checks:
  - id: named
    conditions: [{ command: cat /opt/answers/quota.txt, matches: "^(resourcequota/)?<<name>>$" }]
  - id: shares
    points: 2
    conditions:
      - object: deployment/<<app>>
        phrase: resources
        cel: >-
          object.spec.template.spec.containers.all(c,
          quantity(c.resources.?requests.?cpu.orValue(c.resources.?limits.?cpu.orValue("0"))).compareTo(quantity("<<quota.podCpu>>")) == 0)
        observed: object.spec.template.spec.containers[0].resources
      - { object: deployment/<<app>>, field: <<resources>>.limits.memory, equals: <<quota.podMemory>> }
  - id: running
    points: 2
    conditions:
      - { object: deployment/<<app>>, field: status.readyReplicas, equals: 3 }
solution: |
  <<k>> events --types=Warning | tail -1
  <<k>> describe quota <<name>>
  echo <<name>> > /opt/answers/quota.txt
  <<k>> set resources deployment <<app>> --requests=cpu=<<quota.podCpu>> --limits=memory=<<quota.podMemory>>
right:
  more-values:
    {
      replace:
        { "--requests=cpu=<<quota.podCpu>> --limits=": "--requests=memory=64Mi,cpu=<<quota.podCpu>> --limits=cpu=1," },
    }
  only-limits: { replace: { --requests=cpu=<<quota.podCpu>> --limits=: "--limits=cpu=<<quota.podCpu>>," } }
wrong:
  small-request: { replace: { =<<quota.podCpu>>: =10m }, fails: shares }
  whole-quota: { replace: { =<<quota.podCpu>>: =<<quota.cpu>> }, fails: running }
  quota-deleted: { append: <<k>> delete quota <<name>>, fails: scope, message: out-of-scope }
