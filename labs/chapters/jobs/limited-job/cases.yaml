right:
  indexed:
    edits:
      job.yaml: |2
           completions: 6
        +  completionMode: Indexed
           parallelism: 2
  cleans-up:
    edits:
      job.yaml: |2
           completions: 6
        +  ttlSecondsAfterFinished: 3600
           parallelism: 2
  also-limits-each-pod:
    edits:
      job.yaml: |2
             spec:
        +      activeDeadlineSeconds: 60
               restartPolicy: Never
  ignores-evictions:
    edits:
      job.yaml: |2
           activeDeadlineSeconds: 300
        +  podFailurePolicy:
        +    rules: [{ action: Ignore, onPodConditions: [{ type: DisruptionTarget }] }]
wrong:
  all-at-once:
    edits:
      job.yaml: |
        -  parallelism: 2
        +  parallelism: 6
    fails: batches
    message: batches/parallel
  no-completions:
    edits:
      job.yaml: |
        -  completions: 6
    fails: batches
  other-work:
    edits:
      job.yaml: |
        -          command: [sh, -c, "sleep 4; echo batch finished"]
        +          command: [sh, -c, "sleep 4; true"]
    fails: batches
    message: batches/work
  default-retries:
    move: half-repair
    edits:
      job.yaml: |
        -  backoffLimit: 3
    fails: retries
  restarts-in-place:
    edits:
      job.yaml: |
        -      restartPolicy: Never
        +      restartPolicy: OnFailure
    fails: retries
    message: retries/pods
  deadline-on-the-pod:
    edits:
      job.yaml: |
        -  activeDeadlineSeconds: 300
        -  template:
        -    spec:
        +  template:
        +    spec:
        +      activeDeadlineSeconds: 300
    fails: deadline
  ignores-failures:
    edits:
      job.yaml: |2
           activeDeadlineSeconds: 300
        +  completionMode: Indexed
        +  backoffLimitPerIndex: 3
        +  podFailurePolicy:
        +    rules: [{ action: Ignore, onExitCodes: { operator: NotIn, values: [0] } }]
    fails: retries
    message: retries/attempts
  fails-at-once:
    edits:
      job.yaml: |2
           activeDeadlineSeconds: 300
        +  podFailurePolicy:
        +    rules: [{ action: FailJob, onExitCodes: { operator: NotIn, values: [0] } }]
    fails: retries
    message: retries/attempts
  no-retry-of-a-batch:
    edits:
      job.yaml: |2
           activeDeadlineSeconds: 300
        +  completionMode: Indexed
        +  backoffLimitPerIndex: 0
    fails: retries
    message: retries/attempts
survivors:
  longer:*containers.0.name: the container may have any name
  longer:*command.1: sh -cx also runs the script
redundant:
  others: it refuses changes to other objects, which no mutant makes
blind:
  right:
    - says: Uses an Indexed Job
      files:
        job.yaml: |
          apiVersion: batch/v1
          kind: Job
          metadata:
            name: thumbnails
          spec:
            completions: 6
            parallelism: 2
            backoffLimit: 3
            activeDeadlineSeconds: 300
            completionMode: Indexed
            template:
              spec:
                restartPolicy: Never
                containers:
                  - name: resize
                    image: busybox:1.37
                    command: [sh, -c, "sleep 4; echo batch finished"]
    - says: Cleans up after a day, and replaces only Pods that have failed
      files:
        job.yaml: |
          apiVersion: batch/v1
          kind: Job
          metadata:
            name: thumbnails
          spec:
            completions: 6
            parallelism: 2
            backoffLimit: 3
            activeDeadlineSeconds: 300
            ttlSecondsAfterFinished: 86400
            podReplacementPolicy: Failed
            template:
              spec:
                restartPolicy: Never
                containers:
                  - name: resize
                    image: busybox:1.37
                    command: [sh, -c, "sleep 4; echo batch finished"]
  wrong:
    - says: Puts the deadline on the Pod
      files:
        job.yaml: |
          apiVersion: batch/v1
          kind: Job
          metadata:
            name: thumbnails
          spec:
            completions: 6
            parallelism: 2
            backoffLimit: 3
            template:
              spec:
                restartPolicy: Never
                activeDeadlineSeconds: 300
                containers:
                  - name: resize
                    image: busybox:1.37
                    command: [sh, -c, "sleep 4; echo batch finished"]
    - says: Retries in the same Pod
      files:
        job.yaml: |
          apiVersion: batch/v1
          kind: Job
          metadata:
            name: thumbnails
          spec:
            completions: 6
            parallelism: 2
            backoffLimit: 3
            activeDeadlineSeconds: 300
            template:
              spec:
                restartPolicy: OnFailure
                containers:
                  - name: resize
                    image: busybox:1.37
                    command: [sh, -c, "sleep 4; echo batch finished"]
    - says: Allows three retries for each batch
      files:
        job.yaml: |
          apiVersion: batch/v1
          kind: Job
          metadata:
            name: thumbnails
          spec:
            completions: 6
            parallelism: 2
            activeDeadlineSeconds: 300
            completionMode: Indexed
            backoffLimitPerIndex: 3
            template:
              spec:
                restartPolicy: Never
                containers:
                  - name: resize
                    image: busybox:1.37
                    command: [sh, -c, "sleep 4; echo batch finished"]
