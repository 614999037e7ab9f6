checks:
  receipts:
    title: Each order gets its receipt within 30 seconds
    proves: A worker never finishes, so it belongs in a Deployment. It needs no Service, because it fetches its own work.
  report-hangs:
    title: A report that hangs is stopped within 2 minutes
    proves: Kubernetes can end a run that the program itself would never give up.
  report:
    title: The warehouse gets a report every 2 minutes, also after a hang
    proves: The CronJob starts a new Job for each report, so one bad run does not affect the next.
messages:
  receipts:
    expected: a receipt for each order within 30 seconds
    observed: "{found}; {cause}"
    happened: "Not every customer got one receipt on time: {found} ({cause})."
    next: Read the worker's log. It needs only `REDIS_HOST`, but exits if any `_FILE` variable names a missing file.
  receipts/lost:
    expected: a receipt for each order within 30 seconds
    observed: "{found}; {cause}"
    happened: A customer's order was accepted, but its receipt was lost ({cause}).
    next: Without a queue, api still accepts an order, but no worker hears of it. Check that api has the right `REDIS_HOST` too.
  report-hangs:
    expected: no report runs for more than 2 minutes
    observed: the Pod {pod} is still running after {seconds} seconds
    happened: The report `{pod}` was still stuck after {seconds} seconds.
    next: A Pod that hangs has not failed. Which field limits how long a Job may run, and is yours short enough?
  report-hangs/none:
    expected: a report that runs on a schedule
    observed: no Job was created in more than 4 minutes
    happened: The warehouse waited over four minutes, and no Job started a report.
    next: Which kind of object creates a Job every two minutes?
  report:
    expected: a report at the warehouse that is at most 2 minutes old
    observed: "{found}; {cause}"
    happened: "The warehouse was left without a fresh report: {found} ({cause})."
    next: Start a run with `kubectl create job trial --from=cronjob/NAME`, and read its log. Its last line should say where the report was sent.
  report/schedule:
    expected: a new Job every 2 minutes
    observed: "Jobs created in more than 4 minutes: {count}"
    happened: The shop started fewer than two reports in over four minutes.
    next: Check the schedule with `kubectl get cronjobs`. Its first field is the minute.
story:
  hung-report: the warehouse's server hangs
hints:
  - One of the two programs never ends, and the other must start again every two minutes. Which kind of workload suits each?
  - A Job waits for its Pod however long that takes, unless it has a deadline. Remember that `api` needs the new setting too, and gets it only in new Pods.
  - "Run `worker` in a Deployment, and give it and `api` `REDIS_HOST`. Run `report` in a CronJob with the schedule `*/2 * * * *`, and put `activeDeadlineSeconds: 60` into the `spec` of its `jobTemplate`."
