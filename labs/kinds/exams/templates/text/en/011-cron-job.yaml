title: Schedule a nightly Job
task: |
  Work in the namespace `<<namespace>>`.

  1. Create the CronJob `<<app>>-report`, which runs `echo <<app>> done` in the image `busybox:1.37` every day at 0<<hour>>:<<minute>>.
  2. It must skip a run while the previous one is active, and keep <<kept>> successful Jobs.
  3. Each Job must have a retry limit of <<retries>>, and be stopped after <<deadline>> seconds in total.
  4. Start the Job `<<app>>-trial` from the CronJob now. It must complete. Do not delete it afterwards.
checks:
  schedule: The CronJob has the schedule and the image
  history: It forbids overlapping runs and keeps <<kept>> Jobs
  limits: Its Jobs have the retry limit and the deadline
  ran: The trial Job completed and printed the text
explanation: |
  The concurrency policy and the history belong to the CronJob, and the retry limit and the deadline to `jobTemplate.spec`. A Pod also has `activeDeadlineSeconds`, but that limits only the Pod, which the Job then replaces.
