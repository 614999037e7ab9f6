title: Jobs and CronJobs
quiz:
  deployment-that-exits:
    stem: A Deployment's container runs a script that exits with code 0 after a second. What happens next?
    options:
      done: The Pod stays finished
      replaced: A new Pod replaces it
      again: The script runs again and again
    explanations:
      done: A Deployment's Pods have the restart policy `Always`, which does not distinguish success from failure.
      replaced: The Pod itself has not ended, so the ReplicaSet has nothing to replace. The kubelet acts first.
      again: The kubelet restarts the container after every exit, with a growing delay. Work that ends needs a Job.
  never-and-retries:
    stem: "A Job has `restartPolicy: Never` and `backoffLimit: 2`, and its command always fails. How many Pods does it create?"
    options: { one: One, two: Two, three: Three }
    explanations:
      one: "`Never` only stops the kubelet from restarting the container. The Job controller still retries with new Pods."
      two: The limit counts retries, and the first attempt is not a retry, so there is one more.
      three: There is the first attempt, and then two retries, each of them in a new Pod.
  slow-cron-job:
    stem: A CronJob with default settings runs every minute, and each run takes ten minutes. What is running after three and a half minutes?
    options:
      first: Only the first Job
      several: Several Jobs at once
      latest: Only the most recent Job
    explanations:
      first: "That would need `concurrencyPolicy: Forbid`. By default, the controller does not wait for an earlier run."
      several: The default policy is `Allow`, so each minute adds a Job, whatever the earlier ones are doing.
      latest: "That would need `concurrencyPolicy: Replace`, which deletes the running Job when the next one is due."
  second-container:
    stem: "A Job's Pod has two entries under `containers`: a task that succeeds, and a proxy that never exits. What becomes of the Job?"
    options:
      running: It stays active indefinitely
      complete: It completes with the task
      failed: It fails and is retried
    explanations:
      running: The Pod succeeds only when all of its ordinary containers have. Declare the proxy as a sidecar instead.
      complete: No entry under `containers` is the main one, so Kubernetes waits for the proxy as well.
      failed: No container has failed, so there is nothing to retry. Only a deadline would end this Job.
  init-that-never-ends:
    stem: You put a log shipper, which never exits, under `initContainers`, and add no other field. What does the application container do?
    options:
      beside: It runs beside the shipper
      waits: It waits and never gets to start
      timeout: It starts after a timeout
    explanations:
      beside: "That needs `restartPolicy: Always` on the shipper. Without it, the kubelet waits for the shipper to exit."
      waits: An ordinary init container must succeed before anything after it starts, so the Pod stays at `Init:0/1`.
      timeout: Init containers have no timeout of their own, so the kubelet waits for as long as it takes.
  deadline-or-retries:
    stem: "A Job has `backoffLimit: 6` and `activeDeadlineSeconds: 60`. Its first Pod hangs. What happens after a minute?"
    options:
      retry: A second Pod gets another minute
      fails: The Job fails for good
      nothing: Nothing, until six Pods have failed
    explanations:
      retry: The Job's deadline covers all of its attempts together, so no time is left for a retry.
      fails: The deadline takes precedence over the remaining retries, and the controller terminates the running Pod.
      nothing: The two limits are independent of each other, and the first one that is reached ends the Job.
  exactly-once:
    stem: A Job charges customers' credit cards. How do you prevent a double charge?
    options:
      parallel: Set `parallelism` and `completions` to 1
      never: Set `restartPolicy` to `Never`
      idempotent: Make a repeated run harmless
    explanations:
      parallel: Those are already the defaults, and the same program can still be started twice with them.
      never: The Job controller then retries in a new Pod, which may repeat work that was partly done.
      idempotent: Kubernetes does not promise a single run, so the program must record and skip what is already done.
  schedule:
    stem: When does a CronJob with the schedule `30 2 * * *` run?
    options:
      daily: Every day at 02:30
      monthly: On the 30th of February
      interval: Every two and a half hours
    explanations:
      daily: The first two fields are the minute and the hour, in the time zone that `timeZone` names.
      monthly: The day of the month and the month are the third and fourth fields, and both are `*` here.
      interval: The fields name times on the clock, not intervals. A step is written with a slash, as in `*/30`.
  agent-on-each-node:
    stem: A log collector must read the files of each node, in a cluster that grows and shrinks. Which workload fits?
    options:
      deployment: A Deployment with many replicas
      stateful: A StatefulSet
      daemon: A DaemonSet
    explanations:
      deployment: The scheduler may put several replicas on one node and none on another, whatever their number.
      stateful: That gives each replica a stable name and its own storage, but does not follow the nodes.
      daemon: Its controller creates a Pod for each node that joins, so there is no replica count to maintain.
  init-or-job:
    stem: A schema migration is an init container of a Deployment with five replicas. How often does it run during a release?
    options:
      each: In every one of the new Pods
      once: Once for the whole Deployment
      node: Once on each node
    explanations:
      each: Init containers belong to the Pod, so each replica runs its own. Unless the migration is quick and safe to repeat, use a Job, and wait for it before you release.
      once: Nothing coordinates init containers across Pods, and several of them may even run at the same time.
      node: The kubelet does not remember another Pod's init containers, even if they used the same image.
  blocked-schedule:
    stem: |-
      A backup normally takes a minute, and should run every five minutes. Its concurrency policy is `Forbid`.

      ```text
      NAME                   SCHEDULE      TIMEZONE   SUSPEND   ACTIVE   LAST SCHEDULE   AGE
      cronjob.batch/backup   */5 * * * *   <none>     False     1        22m             27m

      NAME                        STATUS    COMPLETIONS   DURATION   AGE
      job.batch/backup-29614325   Running   0/1           22m        22m
      ```

      Its Pod has not failed or restarted. Which setting would have kept the backups going?
    options:
      deadline: "`activeDeadlineSeconds`"
      retries: A lower `backoffLimit`
      starting: "`startingDeadlineSeconds`"
    explanations:
      deadline: One Job hangs, and under `Forbid` it blocks all later runs. A deadline would end it, so that the next could start.
      retries: That limit counts failures. A program that hangs has not failed, so it uses up no retries.
      starting: That field skips runs which would start too late. It does nothing to the Job that is in their way.
  misplaced-deadline:
    stem: |-
      This Job should give up after five minutes. Its program hangs, and twenty minutes later the Job is still active.

      ```yaml
      apiVersion: batch/v1
      kind: Job
      metadata: { name: import }
      spec:
        template:
          spec:
            activeDeadlineSeconds: 300
            restartPolicy: Never
            containers: [{ name: import, image: importer:4 }]
      ```

      What is wrong?
    options:
      policy: A deadline needs the policy `OnFailure`
      hung: A deadline cannot stop a hung program
      level: The deadline applies to each attempt
    explanations:
      policy: Deadlines work with either restart policy. What matters is which object the deadline belongs to.
      hung: The kubelet kills a container that does not exit when asked, so a hung program is stopped too.
      level: It is in the Pod's `spec`, so each Pod fails after five minutes and the Job retries. Move it up beside `template`.
  sixty-reports:
    stem: |-
      A CronJob should send one report each morning at six. Sending takes a few seconds.

      ```yaml
      schedule: "* 6 * * *"
      timeZone: Europe/Berlin
      concurrencyPolicy: Forbid
      ```

      What do the recipients get?
    options:
      one: One report each morning
      sixty: Sixty reports each morning
      hourly: A report at six past each hour
    explanations:
      one: "`Forbid` prevents overlapping runs, not repeated ones. Each of these ends before the next is due."
      sixty: The first `*` matches every minute from 06:00 to 06:59. The schedule should be `0 6 * * *`.
      hourly: That would be `6 * * * *`. The first field is the minute, and the second is the hour.
  complete-without-backup:
    stem: |-
      This Job made no backup, and its log begins with `cp: can't stat '/data/db'`. Yet it never tried again.

      ```yaml
      backoffLimit: 3
      template:
        spec:
          restartPolicy: Never
          containers:
            - name: backup
              image: busybox:1.37
              command:
                - sh
                - -c
                - cp /data/db /out; echo done
      ```

      Why not?
    options:
      policy: The restart policy rules out any retry
      code: The container ended with exit code 0
      level: "`backoffLimit` is at the wrong level"
    explanations:
      policy: "`Never` stops only the kubelet from restarting the container. After a failure, the Job controller would still create a new Pod."
      code: A script has the exit code of its last command, and `echo` succeeded, so the Job is `Complete`. With `&&` in place of `;`, it would fail and be retried.
      level: It belongs to the Job, beside `template`, as it is here. Even without the field, a Job would retry six times.
  run-it-now:
    stem: You have just set up `{name}`, and cannot wait until {hour}:00 tomorrow to learn whether it works. Test exactly what will run then, once, without changing the CronJob.
    explanations:
      right: kubectl copied the CronJob's template into a new Job. The scheduled runs take place as before.
      wrong: Each run is a Job with a name of its own. kubectl can create one from the CronJob's template.
  pause-the-schedule:
    stem: The database that `{name}` uses is down for repairs, so every run would fail. Prevent new Jobs until further notice, but keep the CronJob and its schedule.
    explanations:
      right: The controller creates no Jobs for a suspended CronJob. When you resume it, the most recent missed run starts at once.
      wrong: One column of the list shows a switch in the CronJob's outer `spec`. `kubectl patch` takes the change as JSON after `-p`.
  once-a-day:
    stem: Each run of this CronJob prints the time. Make it run only once a day, at 12:0{minute} UTC, and keep its time zone.
    explanations:
      right: The first field is the minute, and the second the hour. The `*` matched every minute from 12:00 to 12:59.
      wrong: The schedule has five fields, in which `*` means every value. Which two give the time of day, and in which order?
  never-gives-up:
    stem: This Job's program hangs. Make the Job give up after {seconds} seconds in total, but still allow retries within that time.
    explanations:
      right: Beside `template`, the deadline covers all attempts together. In the Pod's `spec`, it ended one attempt, and the Job controller started another.
      wrong: The file has two levels of `spec`. Which describes one attempt, and which the whole Job?
      no-retry: The Job now gives up after one failed Pod, although it should retry until its time is up.

misconceptions:
  success-is-not-restarted:
    belief: Kubernetes restarts a container only if it fails.
    truth: "Under restartPolicy: Always, which Deployments require, it also restarts after exit code 0."
  never-means-no-retry:
    belief: "A Job with restartPolicy: Never runs its command only once."
    truth: The Job controller retries in new Pods, up to backoffLimit.
  cron-waits:
    belief: A CronJob waits for its previous run to finish.
    truth: By default, runs overlap. Set concurrencyPolicy to prevent that.
  first-container-decides:
    belief: A Job completes when its main container exits.
    truth: It waits for every entry under containers. Only a sidecar under initContainers is stopped for it.
