covers: { ckad: design/workloads }
chapter: jobs
variables:
  k: kubectl -n <<namespace>>
  completions: { from: 3, to: 5 }
  retries: { from: 1, to: 4 }
  kept:
    - { hours: 3, seconds: 10800 }
    - { hours: 6, seconds: 21600 }
    - { hours: 12, seconds: 43200 }
checks:
  - id: completed
    points: 2
    conditions:
      - { object: job/<<other>>, field: status.succeeded, equals: <<completions>> }
      - { object: job/<<other>>, field: spec.parallelism, equals: 2 }
      - { object: job/<<other>>, field: spec.template.spec.containers.*.image, image: "busybox:1.37" }
  - id: indexed
    points: 2
    conditions:
      - command: <<k>> logs -l job-name=<<other>> --max-log-requests=10 | sort -u
        cel: size(stdout.split("\n")) == <<completions>> && stdout.startsWith("part 0\npart 1\npart 2")
  - id: cleanup
    conditions:
      - { object: job/<<other>>, field: spec.backoffLimit, equals: <<retries>> }
      - { object: job/<<other>>, field: spec.ttlSecondsAfterFinished, equals: <<kept.seconds>> }
solution: |
  <<k>> apply -f - <<'EOF'
  apiVersion: batch/v1
  kind: Job
  metadata: { name: <<other>> }
  spec:
    completions: <<completions>>
    parallelism: 2
    completionMode: Indexed
    backoffLimit: <<retries>>
    ttlSecondsAfterFinished: <<kept.seconds>>
    template:
      spec:
        restartPolicy: Never
        containers:
          - name: main
            image: busybox:1.37
            command: [sh, -c, "echo part $JOB_COMPLETION_INDEX"]
  EOF
right:
  expanded-by-the-kubelet:
    replace:
      { '[sh, -c, "echo part $JOB_COMPLETION_INDEX"]': '[echo, "part $(JOB_COMPLETION_INDEX)"]', Never: OnFailure }
wrong:
  no-indexes: { replace: { "completionMode: Indexed": "" }, fails: indexed }
  deadline-instead: { replace: { ttlSecondsAfterFinished: activeDeadlineSeconds }, fails: cleanup }
