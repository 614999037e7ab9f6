# A learner cannot read the program, so its CronJob names its settings, whatever the cause of the incident is.
flows: []
manifests:
  - apiVersion: batch/v1
    kind: CronJob
    metadata:
      name: <<cronJob>>
      annotations: { example.com/settings: DATABASE_HOST DATABASE_NAME DATABASE_PASSWORD REPORT_URL }
