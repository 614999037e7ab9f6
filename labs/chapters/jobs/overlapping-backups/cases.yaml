right:
  three-minutes:
    edits:
      backup.yaml: |
        -      activeDeadlineSeconds: 150
        +      activeDeadlineSeconds: 180
  skips-late-runs:
    edits:
      backup.yaml: |2
           schedule: "* * * * *"
        +  startingDeadlineSeconds: 15
           concurrencyPolicy: Forbid
  pod-deadline-without-retries:
    edits:
      backup.yaml: |
        -      activeDeadlineSeconds: 150
        -      template:
        -        spec:
        +      backoffLimit: 0
        +      template:
        +        spec:
        +          activeDeadlineSeconds: 120
  keeps-no-history:
    edits:
      backup.yaml: |2
           concurrencyPolicy: Forbid
        +  successfulJobsHistoryLimit: 0
        +  failedJobsHistoryLimit: 0
wrong:
  only-the-deadline:
    edits:
      backup.yaml: |
        -  concurrencyPolicy: Forbid
    fails: alone
  replace:
    move: harmful
    edits:
      backup.yaml: |
        -  concurrencyPolicy: Forbid
        +  concurrencyPolicy: Replace
    fails: finishes
  short-deadline:
    edits:
      backup.yaml: |
        -      activeDeadlineSeconds: 150
        +      activeDeadlineSeconds: 55
    fails: finishes
  starting-deadline:
    move: half-repair
    edits:
      backup.yaml: |
        -  jobTemplate:
        -    spec:
        -      activeDeadlineSeconds: 150
        +  startingDeadlineSeconds: 150
        +  jobTemplate:
        +    spec:
    fails: hang
  deadline-on-the-pod:
    edits:
      backup.yaml: |
        -      activeDeadlineSeconds: 150
        -      template:
        -        spec:
        +      template:
        +        spec:
        +          activeDeadlineSeconds: 150
    fails: hang
  slower-schedule:
    edits:
      backup.yaml: |
        -  schedule: "* * * * *"
        +  schedule: "*/3 * * * *"
    fails: finishes
    message: finishes/schedule
redundant:
  others: it refuses changes to other objects, which no mutant makes
blind:
  right:
    - says: Allows two minutes, and skips late starts
      from: start
      edits:
        backup.yaml: |2
           spec:
          -  schedule: "* * * * *"
          +  schedule: "*/1 * * * *"
          +  concurrencyPolicy: Forbid
          +  startingDeadlineSeconds: 30
             jobTemplate:
               spec:
          +      activeDeadlineSeconds: 120
                 template:
    - says: Limits the Pod and allows no retry
      from: start
      edits:
        backup.yaml: |2
             schedule: "* * * * *"
          +  concurrencyPolicy: Forbid
             jobTemplate:
               spec:
          +      backoffLimit: 0
                 template:
          @@
                     restartPolicy: Never
          +          activeDeadlineSeconds: 170
                     terminationGracePeriodSeconds: 1
  wrong:
    - says: Replaces the running backup
      from: start
      edits:
        backup.yaml: |2
             schedule: "* * * * *"
          +  concurrencyPolicy: Replace
             jobTemplate:
               spec:
          +      activeDeadlineSeconds: 180
                 template:
    - says: Limits the Pod, which the Job then retries
      from: start
      edits:
        backup.yaml: |2
             schedule: "* * * * *"
          +  concurrencyPolicy: Forbid
             jobTemplate:
          @@
                     restartPolicy: Never
          +          activeDeadlineSeconds: 180
                     terminationGracePeriodSeconds: 1
    - says: Shortens the backup
      from: start
      edits:
        backup.yaml: |2
             schedule: "* * * * *"
          +  concurrencyPolicy: Forbid
             jobTemplate:
               spec:
          +      activeDeadlineSeconds: 50
                 template:
          @@
                         image: busybox:1.37
          -              command: [sh, -c, "sleep $DURATION; echo backup finished"]
          +              command: [sh, -c, "sleep 20; echo backup finished"]
                         envFrom:
