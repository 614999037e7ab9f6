steps:
  alone, finishes: |-
    A backup starts every minute, but now takes 80 seconds, so two at once slow the database down. Change `backup.yaml` so that they run one at a time, and press **Apply**.

    `kubectl get jobs`
  hang: Now a single backup that hangs would block all later ones. Make its Job fail after at most three minutes.
checks:
  alone: { title: Two backups never run at once }
  hang:
    title: A backup that hangs fails within three minutes
    proves: The deadline ends the stuck Job, so that the next one can start.
  finishes:
    title: A backup is still due every minute, and a normal one finishes
messages:
  alone:
    expected: at most one running Job
    observed: two ran at the same time
    happened: Two backups ran at the same time.
    next: "`kubectl describe cronjob backup` shows what the controller does when a run is due and the last one is still active."
  hang:
    expected: a hung backup's Job has failed after three minutes
    happened: After three minutes, a hung backup's Job had not failed.
    next: Look for a time limit in `kubectl explain cronjob.spec.jobTemplate.spec`. A limit on the Pod only leads to a retry.
  finishes/schedule:
    expected: the original schedule
    happened: The backup is no longer due every minute.
    next: A longer interval works only until the database grows again. Compare `kubectl get cronjob` with the task.
  finishes:
    expected: a finished backup
    observed: none finished
    happened: No backup finishes anymore.
    next: "`kubectl events` shows what happened to the Jobs before their 80 seconds were over."
hints:
  - Read `Concurrency Policy` in `kubectl describe cronjob backup`. What would each of the other two values do to a run of 80 seconds?
  - One setting belongs to the CronJob and prevents the overlap. The other belongs to each Job, under `jobTemplate.spec`, and limits its duration.
  - "Add `concurrencyPolicy: Forbid` beside `schedule`, and `activeDeadlineSeconds: 150` beside `template`."
