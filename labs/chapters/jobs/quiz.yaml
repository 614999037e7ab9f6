deployment-that-exits:
  kind: predict-run
  options: [done, replaced, again]
  right: again
  misconceptions: { done: success-is-not-restarted }
  section: a-job-runs-a-pod-to-completion
  run:
    given: [kubectl create deployment task --image=busybox:1.37 -- sleep 1]
    steps: [sleep 60, kubectl get pods]
    marks: ['\b[2-9] \(']

never-and-retries:
  kind: predict-run
  options: [one, two, three]
  right: three
  misconceptions: { one: never-means-no-retry }
  section: when-it-fails
  run:
    files:
      job.yaml: |
        apiVersion: batch/v1
        kind: Job
        metadata: { name: task }
        spec:
          backoffLimit: 2
          template:
            spec:
              restartPolicy: Never
              containers:
                - name: task
                  image: busybox:1.37
                  command: ["false"]
    given: [cat job.yaml]
    steps: [kubectl apply -f job.yaml, sleep 60, kubectl get pods, kubectl describe job task | grep Statuses]
    marks: [3 Failed]

slow-cron-job:
  kind: predict-run
  options: [first, several, latest]
  right: several
  misconceptions: { first: cron-waits }
  section: a-cronjob-creates-jobs-on-a-schedule
  run:
    given: [kubectl create cronjob slow --image=busybox:1.37 --schedule='* * * * *' -- sleep 600]
    steps: [sleep 210, kubectl get jobs, kubectl get cronjobs]
    marks: [^slow .*False +3\b]

second-container:
  kind: predict-run
  options: [running, complete, failed]
  right: running
  misconceptions: { complete: first-container-decides }
  section: before-and-beside-the-application
  run:
    files:
      job.yaml: |
        apiVersion: batch/v1
        kind: Job
        metadata: { name: task }
        spec:
          template:
            spec:
              restartPolicy: Never
              containers:
                - name: task
                  image: busybox:1.37
                  command: [echo, done]
                - name: proxy
                  image: nginx:1.27
    given: [cat job.yaml]
    steps: [kubectl apply -f job.yaml, sleep 300, kubectl get pods, kubectl get jobs]
    marks: [Running +0/1]

init-that-never-ends:
  kind: predict-run
  options: [beside, waits, timeout]
  right: waits
  section: init-containers
  run:
    files:
      app.yaml: |
        apiVersion: v1
        kind: Pod
        metadata: { name: app }
        spec:
          initContainers:
            - name: shipper
              image: busybox:1.37
              command: [sleep, "86400"]
          containers:
            - name: app
              image: nginx:1.27
    given: [cat app.yaml]
    steps: [kubectl apply -f app.yaml, sleep 300, kubectl get pods]
    marks: [Init:0/1]
    picture: { view: rooms }

deadline-or-retries:
  source: https://kubernetes.io/docs/concepts/workloads/controllers/job/
  options: [retry, fails, nothing]
  right: fails
  section: when-it-hangs

exactly-once:
  source: https://kubernetes.io/docs/concepts/workloads/controllers/job/
  options: [parallel, never, idempotent]
  right: idempotent
  section: when-it-fails

schedule:
  source: https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/
  options: [daily, monthly, interval]
  right: daily
  section: a-cronjob-creates-jobs-on-a-schedule

agent-on-each-node:
  source: https://kubernetes.io/docs/concepts/workloads/controllers/daemonset/
  options: [deployment, stateful, daemon]
  right: daemon
  section: daemonsets

init-or-job:
  source: https://kubernetes.io/docs/concepts/workloads/pods/init-containers/
  options: [each, once, node]
  right: each
  section: a-job-runs-a-pod-to-completion
  run:
    cluster: { workers: 2 }
    files:
      web.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: web }
        spec:
          replicas: 5
          selector: { matchLabels: { app: web } }
          template:
            metadata: { labels: { app: web } }
            spec:
              containers: [{ name: app, image: "nginx:1.27" }]
              initContainers:
              - name: migrate
                image: busybox:1.37
                command: [echo, migrating]
    given: [kubectl get nodes -o name, tail -n 4 web.yaml]
    steps: [kubectl apply -f web.yaml, sleep 15, kubectl logs -l app=web -c migrate | uniq -c]
    marks: [5 migrating]

blocked-schedule:
  source: https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/
  options: [deadline, retries, starting]
  right: deadline
  section: a-cronjob-creates-jobs-on-a-schedule

misplaced-deadline:
  kind: predict-run
  options: [policy, hung, level]
  right: level
  section: when-it-hangs
  run:
    cluster:
      nodes:
        - { name: worker-1, images: all }
    commands:
      - |-
        kubectl apply -f - <<'EOF'
        apiVersion: batch/v1
        kind: Job
        metadata: { name: import }
        spec:
          template:
            spec:
              activeDeadlineSeconds: 300
              restartPolicy: Never
              containers: [{ name: import, image: busybox, command: [sleep, "86400"] }]
        EOF
      - sleep 1200
      - kubectl get job import -o jsonpath='{.status.failed} failed, {.status.active} active'
    matches: ^[23] failed, 1 active$

sixty-reports:
  source: https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/
  options: [one, sixty, hourly]
  right: sixty
  section: a-cronjob-creates-jobs-on-a-schedule

complete-without-backup:
  options: [policy, code, level]
  right: code
  section: troubleshooting
  run:
    files:
      job.yaml: |
        apiVersion: batch/v1
        kind: Job
        metadata: { name: backup }
        spec:
          backoffLimit: 3
          template:
            spec:
              restartPolicy: Never
              containers:
                - name: backup
                  image: busybox:1.37
                  command: [sh, -c, cp /data/db /out; echo done]
    setup: [kubectl apply -f job.yaml, sleep 15]
    steps:
      - kubectl describe pods | grep 'Exit Code'
      - sed 's/; echo done//' job.yaml | kubectl replace --force -f -
      - sleep 180
      - kubectl describe pods | grep 'Exit Code' | uniq -c
    marks: ["Code: +0", "4 +Exit Code: +1"]

run-it-now:
  kind: command
  vary: { name: [report, backup], hour: [6, 2] }
  section: run-it-now
  run:
    setup:
      - kubectl create cronjob <<name>> --image=busybox:1.37 --schedule='0 <<hour>> * * *' -- echo <<name>> written
    given: [kubectl get cronjobs]
    steps: [sleep 10, kubectl get jobs, kubectl logs -l job-name]
    marks: [^<<name>> written]
  conditions:
    - holds: >-
        commands[0].requests.exists(request, request.path.contains('/cronjobs')) &&
        cluster.jobs.all(job, job.spec.template.spec == cluster.cronjobs[0].spec.jobTemplate.spec.template.spec)
    - { command: kubectl get jobs, contains: Complete }
  limits: [{ command: kubectl get jobs -o name, matches: ^\S+$ }]
  mayCreate: [Job]
  right:
    - kubectl create job trial --from=cronjob/<<name>>
    - kubectl create job --from cj/<<name>> now
    - kubectl get cj <<name>> -o json | jq '{apiVersion,kind:"Job",metadata:{name:"now"},spec:.spec.jobTemplate.spec}' | kubectl create -f -
  wrong:
    - kubectl create job <<name>> --image=busybox:1.37
    - kubectl create job --from=cronjob/<<name>>
    - kubectl create job now --image=busybox:1.37 -- echo <<name>> written
    - for job in a b; do kubectl create job $job --from=cronjob/<<name>>; done

pause-the-schedule:
  kind: command
  vary: { name: [sync, mail] }
  section: run-it-now
  run:
    setup: [kubectl create cronjob <<name>> --image=busybox:1.37 --schedule='* * * * *' -- date]
    given: [kubectl get cronjobs]
    steps: [sleep 90, kubectl get cronjobs, kubectl get jobs]
    marks: [No resources]
  conditions: [{ object: cronjob/<<name>>, cel: object.spec.suspend }]
  mayChange: [CronJob default/<<name>> spec.suspend]
  right:
    - kubectl patch cronjob <<name>> -p '{"spec":{"suspend":true}}'
    - "kubectl patch cj/<<name>> --type=merge -p 'spec: {suspend: true}'"
  wrong:
    - kubectl delete cronjob <<name>>
    - kubectl patch cronjob <<name>> -p '{"spec":{"jobTemplate":{"spec":{"suspend":true}}}}'

once-a-day:
  kind: fix
  vary: { name: [report, digest], minute: [2, 1] }
  section: a-cronjob-creates-jobs-on-a-schedule
  run:
    files:
      cronjob.yaml: |
        apiVersion: batch/v1
        kind: CronJob
        metadata: { name: <<name>> }
        spec:
          schedule: "* 12 * * *"
          timeZone: Etc/UTC
          jobTemplate:
            spec:
              template:
                spec:
                  restartPolicy: Never
                  containers:
                    - name: send
                      image: busybox:1.37
                      command: [date]
    steps: [sleep 200, kubectl logs -l job-name]
    marks: ["12:0<<minute>>:"]
  conditions:
    - object: cronjob/<<name>>
      field: spec.schedule
      matches: "(?i)^ *0?<<minute>> +12 +([*?](/1)?|1-31) +([*?](/1)?|1-12|jan-dec) +([*?](/1)?|0-6|sun-sat) *$"
    - { object: cronjob/<<name>>, field: spec.timeZone, matches: (UTC|GMT)$ }
  right:
    - { "* 12": "<<minute>> 12" }
    - { "* 12": "0<<minute>> 12" }
    - { "* 12 * * *": <<minute>> 12 * JAN-DEC SUN-SAT, Etc/UTC: UTC }
  wrong:
    - { "* 12": "12 <<minute>>" }
    - { "* 12": "<<minute>> *" }
    - { "* 12": <<minute>> 12, Etc/UTC: Europe/London }
    - { "* 12": "<<minute>> 12", "      template:": "      completions: 2\n      template:" }

never-gives-up:
  kind: fix
  vary: { name: [import, export], seconds: [60, 45] }
  section: when-it-hangs
  run:
    files:
      job.yaml: |
        apiVersion: batch/v1
        kind: Job
        metadata: { name: <<name>> }
        spec:
          template:
            spec:
              restartPolicy: Never
              containers:
                - name: task
                  image: busybox:1.37
                  command: [sleep, "86400"]
              activeDeadlineSeconds: <<seconds>>
    steps: [sleep 120, kubectl get jobs, kubectl describe job <<name>> | tail -n 1]
    marks: [^<<name>> +Failed]
  conditions: [{ object: job/<<name>>, cel: "object.spec.?activeDeadlineSeconds.orValue(0) == <<seconds>>" }]
  limits:
    - { object: job/<<name>>, cel: "object.spec.backoffLimit > 0 && !json.contains('FailJob')", message: no-retry }
  right:
    - { "      active": "  active" }
    - { "  template:": "  activeDeadlineSeconds: <<seconds>>\n  template:" }
    - { "      active": "  active", Never: OnFailure, "name: task": "name: main" }
  wrong:
    - { "  template:": "  backoffLimit: 0\n  template:" }
    - { "      active": "    active" }
    - { "      active": "  backoffLimit: 0\n  active" }
