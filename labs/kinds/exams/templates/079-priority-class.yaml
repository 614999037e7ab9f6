covers: { cka: workloads/scheduling }
chapter: scheduler
variables:
  k: kubectl -n <<namespace>>
  values:
    - { low: 2000, high: 70000, wanted: 69999 }
    - { low: 900, high: 25000, wanted: 24999 }
    - { low: 50000, high: 400000, wanted: 399999 }
  class: [important, elevated, business]
setUp:
  - kubectl create priorityclass routine --value=<<values.low>>
  - kubectl create priorityclass <<elsewhere>>-critical --value=<<values.high>>
  - <<k>> create deployment <<app>> --image=nginx:1.27
  - sleep 3
mayChange: [Deployment <<namespace>>/<<app>>]
durationSeconds: 10
checks:
  - id: value
    points: 2
    conditions:
      - { object: priorityclass/<<class>>, field: value, equals: <<values.wanted>> }
      - { object: priorityclass/<<class>>, phrase: default, cel: "!object.?globalDefault.orValue(false)" }
  - id: policy
    conditions: [{ object: priorityclass/<<class>>, field: preemptionPolicy, equals: Never }]
  - id: used
    points: 2
    conditions:
      - { object: deployment/<<app>>, field: spec.template.spec.priorityClassName, equals: <<class>> }
      - { command: <<k>> rollout status deployment/<<app>> --watch=false, contains: successfully rolled out }
solution: |
  kubectl get priorityclasses --sort-by=.value
  kubectl create priorityclass <<class>> --value=<<values.wanted>> --preemption-policy=Never
  <<k>> patch deployment <<app>> -p '{"spec":{"template":{"spec":{"priorityClassName":"<<class>>"}}}}'
right:
  with-a-description: { replace: { =Never: "=Never --description='Goes first' --global-default=false" } }
wrong:
  equal-value: { replace: { =<<values.wanted>>: =<<values.high>> }, fails: value }
  preempts: { replace: { " --preemption-policy=Never": "" }, fails: policy }
