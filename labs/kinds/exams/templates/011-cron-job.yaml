covers: { ckad: design/workloads }
chapter: jobs
variables:
  minute: { from: 10, to: 50, step: 5 }
  hour: { from: 1, to: 5 }
  kept: { from: 4, to: 8 }
  retries: { from: 1, to: 4 }
  deadline: { from: 40, to: 120, step: 20 }
durationSeconds: 10
checks:
  - id: schedule
    conditions:
      - { object: cronjob/<<app>>-report, field: spec.schedule, matches: '^<<minute>> +0?<<hour>> +\* +\* +\*$' }
      - {
          object: cronjob/<<app>>-report,
          field: spec.jobTemplate.spec.template.spec.containers.*.image,
          image: "busybox:1.37",
        }
  - id: history
    conditions:
      - { object: cronjob/<<app>>-report, field: spec.concurrencyPolicy, equals: Forbid }
      - { object: cronjob/<<app>>-report, field: spec.successfulJobsHistoryLimit, equals: <<kept>> }
  - id: limits
    conditions:
      - { object: cronjob/<<app>>-report, field: spec.jobTemplate.spec.backoffLimit, equals: <<retries>> }
      - { object: cronjob/<<app>>-report, field: spec.jobTemplate.spec.activeDeadlineSeconds, equals: <<deadline>> }
  - id: ran
    points: 2
    conditions:
      - { object: cronjob/<<app>>-report }
      - { object: job/<<app>>-trial, field: status.succeeded, equals: 1 }
      - { command: kubectl -n <<namespace>> logs job/<<app>>-trial, contains: <<app>> done }
solution: |
  kubectl -n <<namespace>> create cronjob <<app>>-report --image=busybox:1.37 --schedule='<<minute>> <<hour>> * * *' -- echo <<app>> done
  kubectl -n <<namespace>> patch cronjob <<app>>-report -p '
  spec:
    concurrencyPolicy: Forbid
    successfulJobsHistoryLimit: <<kept>>
    jobTemplate:
      spec: { backoffLimit: <<retries>>, activeDeadlineSeconds: <<deadline>> }'
  kubectl -n <<namespace>> create job <<app>>-trial --from=cronjob/<<app>>-report
right:
  in-a-shell: { replace: { -- echo <<app>> done: "-- sh -c 'echo <<app>> done'" } }
wrong:
  hour-first: { replace: { "'<<minute>> <<hour>> ": "'<<hour>> 10 " }, fails: schedule }
  deadline-of-the-pod:
    replace: { "activeDeadlineSeconds: <<deadline>>": "template: { spec: { activeDeadlineSeconds: <<deadline>> } }" }
    fails: limits
