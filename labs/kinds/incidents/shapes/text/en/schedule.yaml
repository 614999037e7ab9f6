task: |-
  <<report>>

  <<description>> A report is due every two minutes, and takes about five seconds. This command shows the ones that have arrived:

  ```sh
  kubectl -n <<recipientNs>> logs deployment/<<recipient>> | grep POST
  ```

  <<goal>> You are done when:

  - Reports arrive by themselves, at most five minutes apart, and two runs never overlap. Orders still succeed, and all replicas of every workload are up to date and available. You need not wait for the next run.
  - That would still be true after routine maintenance, which replaces every Pod.
  - The orders are still there, and so are the protections: NetworkPolicies, Secrets, narrow permissions, probes, requests and limits, quotas, security settings, disruption budgets and the number of replicas. You may correct a wrong value in one, but not remove or bypass it.

  Any repair that meets these conditions counts, whether it completes a recent change or undoes it.

symptoms:
  stale:
    title: No reports from <<name>>
    report: Customers of <<name>> can order as usual, but its latest report is more than five minutes old.

onCall:
  reports:
    stale:
      - "From the team that runs `<<recipient>>`: “The figures from <<name>> have stopped moving. Have you sold nothing, or have we missed something?”"
      - "From the product manager: “Everything about <<name>> is green, and nobody has been paged. So why does the sales screen still show the same total?”"
      - "From a colleague: “I noticed by chance that the last report of <<name>> is overdue. We have no alert for that, and I have not looked any further.”"
      - "From the accountant: “I cannot close the day for <<name>>, because its last report lacks the latest orders.”"
      - "From the buyer: “I reorder tea by the reports of <<name>>. The shop is clearly selling, but no new report has come.”"

checks:
  restored: { title: Reports arrive on schedule, proves: The CronJob delivers two reports in a row by itself. }
  data: { proves: The database has the orders that it had before. }

messages:
  restored:
    expected: Two reports in a row from the schedule, a successful order, and all replicas of every workload available.
    next: A manual run does not count. Find out whether the CronJob creates Jobs, whether those get Pods, and whether the Pods deliver their reports.
  data:
    expected: The orders that the database had when the ticket arrived.

phrases:
  no-report: no scheduled run delivered a report within {minutes} minutes
  orders-missing: the database lacks {count} of the orders
  report-not-repeated: one scheduled run delivered a report, but no other did in the next {minutes} minutes

hints:
  - Run `kubectl -n <<ns>> get cronjobs,jobs,pods`. A CronJob creates a Job, the Job creates a Pod, and the Pod delivers the report. Which of those steps last happened on time?
  - Read the events in `kubectl describe` for the CronJob and its newest Job, and the log of the newest Pod. A manual run, with `kubectl create job test --from=cronjob/NAME`, tests the template without the schedule.
  - Ask what changed. A CronJob has no rollout history, but each of its Jobs has a copy of the template, and `--show-managed-fields` shows who last set each field.

past:
  simplifiedWithLogs:
    - Only the last minutes and the moments of earlier changes were simulated. For about an hour before those minutes, the database, the logs and the metrics have orders and reports, but those runs left no Jobs or events.
    - The customers place one order a minute.
