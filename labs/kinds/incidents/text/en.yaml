task: |-
  <<report>>

  <<description>> This is the request that customers send:

  ```sh
  <<request>>
  ```

  <<goal>> You are done when:

  - Every request succeeds, and all replicas of every workload are up to date and available.
  - That would still be true after routine maintenance, which drains and reboots the workers and replaces every Pod. The drain uses `--force` and `--delete-emptydir-data`.
  - The data is still there, and so are the protections: NetworkPolicies, Secrets, narrow permissions, probes, requests and limits, quotas, security settings, disruption budgets and the number of replicas. You may correct a wrong value in one, but not remove or bypass it.

  Any repair that meets these conditions counts, whether it completes a recent change or undoes it. No change freeze or maintenance is in progress, and this application takes priority over other workloads.

goals:
  oneCause: Find what is wrong and repair it.
  twoCauses: Find what is wrong and repair it. There may be a second fault, which the first one hides or which customers have not noticed.
  twoCausesAdvice: There may be more than one fault.

assigned:
  title: Your own incident
  task: >-
    Each learner gets a different incident. To read your ticket and open your cluster, run `workbook shell --learner NAME` in this
    directory, with your name or login as the class roster has it. The shell records the name in `workbook.yaml`, so you need the option only once. Hand in that file with your work.

symptoms:
  errors:
    title: Errors from <<name>>
    report: Customers of <<name>> get an error for every request.
  timeouts:
    title: Requests to <<name>> time out
    report: Customers of <<name>> wait for several seconds, and then every request fails.
  outage:
    title: Outage of <<name>>
    report: Customers cannot use <<name>>, because every request fails.
  intermittent:
    title: Some requests to <<name>> fail
    report: Customers of <<name>> report that some requests fail, and that trying again often helps.
  one-path:
    title: One part of <<name>> fails
    report: Customers of <<name>> cannot load `<<secondPath>>`, although the rest works.
  peaks:
    title: Errors from <<name>> when it is busy
    report: Customers of <<name>> get errors when many of them arrive at once. In between, every request succeeds.
  slow:
    title: Slow responses from <<name>>
    report: Customers of <<name>> get their responses, but often wait more than a second for one.
  rollout:
    title: A rollout of <<name>> is stuck
    report: The latest rollout of the Deployment `<<stuck>>` is making no progress, and it blocks the next release of <<name>>. Customers have not noticed anything yet.
  degraded:
    title: Reduced capacity in <<name>>
    report: An alert says that <<name>> has fewer healthy replicas than it should. Customers have not noticed anything yet.
  fragile:
    title: Is <<name>> safe to restart?
    report: Tonight's maintenance will drain the workers one at a time and replace every Pod of <<name>>. It works now, but a rehearsal with the same configuration failed.

# The tickets of the second generation. A seed chooses among the symptom's report, its other reports and its alert.
onCall:
  monitoring: >-
    Prometheus has the metrics and alerts. Open **Dashboard** in the browser, or run a query such as
    `promtool query instant http://control-plane:30090 ALERTS`.
  reports:
    errors:
      - "From support: “The phones have not stopped for a few minutes. Everyone who opens <<name>> gets an error straight away, and reloading does not help.”"
      - "From a partner's developer: “Every call to <<name>> now ends in an error at once. We have changed nothing, and our own customers are waiting.”"
    timeouts:
      - "From a customer of <<name>>: “It loads for a few seconds and then gives up. I have tried five times, on two devices.”"
    outage:
      - "From the product manager: “Is <<name>> down? Nothing that I try works, and customers are saying the same. Please tell me when it is back.”"
    intermittent:
      - "From a customer of <<name>>: “I got an error, then it worked, then I got an error again. I did the same thing each time.”"
      - "From the accountant: “My export from <<name>> makes a hundred requests, and it has stopped with an error at a different one each time.”"
      - "From a tester: “Our smoke test of <<name>> is red, green, red, and the test has not changed. I do not believe that it is flaky.”"
      - "From a partner's developer: “For the last few minutes, our client has had to retry many of its calls to <<name>>. Most retries work.”"
      - "From support: “We have several complaints about <<name>>. It worked when I tried it, but a colleague at the next desk got an error.”"
    one-path:
      - "From a partner's developer: “Our calls to `<<secondPath>>` of <<name>> began to fail a few minutes ago. `<<path>>` still works, and we have changed nothing.”"
      - "From support: “Customers can open <<name>>, but those who go on to `<<secondPath>>` get an error. I see the same on my own machine.”"
    peaks:
      - "From marketing: “Our campaign for <<name>> has just started, and each batch of messages brings a rush of visitors. Some of them get errors, but it works whenever I try it.”"
    slow:
      - "From support: “We have no reports of errors, but customers say that <<name>> has become sluggish in the last few minutes.”"
      - "From a customer of <<name>>: “Everything works, but I keep watching the spinner. It was instant this morning.”"
    rollout:
      - "From a developer of <<name>>: “The Deployment `<<stuck>>` has been rolling out for minutes, and my release is next in line. The service itself looks fine. Can you take a look?”"
    degraded:
      - "From a colleague: “I noticed that <<name>> is short of a healthy replica, and it is not coming back. Requests still succeed, but I have to leave now.”"
    fragile:
      - "From the platform team: “Tonight we drain the workers one at a time and replace every Pod. A copy of <<name>> did not get through our rehearsal. Please make sure that the real one does.”"
  # Three tiers have these too, from the third generation on.
  laterReports:
    errors:
      - "From the sales team: “I am showing <<name>> to a customer, and all we get is an error. I have ten minutes left in this meeting.”"
      - "From the team behind the mobile app: “Our error count for <<name>> went from none to all of them. Our last release was a week ago.”"
    timeouts:
      - "From a partner's developer: “Our calls to <<name>> hang until they time out, and they are piling up on our side. Should we stop sending them?”"
      - "From support: “Customers say that <<name>> is stuck loading. I waited it out, and got an error in the end.”"
    outage:
      - "From support: “Nobody can use <<name>>. I have put a notice on the status page. What can I tell the people who call?”"
      - "From the colleague whom you are relieving: “<<name>> stopped working just as my shift ended. Several teams were making changes, and I have touched nothing.”"
      - "From a partner's developer: “None of our calls to <<name>> has succeeded for some minutes. We have checked our network and our credentials.”"
      - "From the head of engineering: “I hear that <<name>> is down. Take the time to repair it properly, because I do not want a second outage tonight.”"
    one-path:
      - "From a tester: “One of our two smoke tests of <<name>> has turned red: the one for `<<secondPath>>`. It fails on every run.”"
      - "From the product manager: “The home page of <<name>> looks fine, so why has nobody loaded `<<secondPath>>` in the last few minutes?”"
    peaks:
      - "From a partner's developer: “When we call <<name>> once, it works. When our batch makes several calls at the same time, some of them fail.”"
      - "From support: “The complaints about <<name>> come in bursts, about a minute apart. In between I cannot find anything wrong.”"
    slow:
      - "From a partner's developer: “Many of our calls to <<name>> now take more than a second. They succeed, but our own pages are waiting for them.”"
    rollout:
      - "From the release manager: “The pipeline of <<name>> is still waiting for the Deployment `<<stuck>>`. It usually takes seconds, and nobody else can release until it ends.”"
      - "From a developer of <<name>>: “`kubectl rollout status` for `<<stuck>>` does not return. Customers are not affected, but I do not dare to touch it.”"
    degraded:
      - "From the weekly capacity review: “<<name>> is running on fewer healthy replicas than it asks for. It copes for now, but it has no reserve.”"
    fragile:
      - "From the change advisory board: “We cannot approve tonight's maintenance, which replaces every Pod, because <<name>> failed the rehearsal. It is working at the moment.”"
  # For a latent cause that is not the one reported.
  latentNotes:
    - "The previous shift has also left a note: “Tonight's maintenance replaces every Pod. Our rehearsal with <<name>> failed, and I have not found out why.”"
    - "The platform team adds: “While you are there: we replace every Pod tonight, and a copy of <<name>> did not get through our rehearsal.”"
    - "A second ticket is open too: “Rehearsal of tonight's maintenance failed. We replaced every Pod in a copy of <<name>>, and it did not come back as it was. Cause unknown.”"
    - "The release manager also writes: “I cannot approve tonight's maintenance yet. It replaces every Pod, and <<name>> failed the rehearsal. Please look into that too.”"
    - "The handover has one more item: “Replacing the Pods of <<name>> went wrong in the rehearsal, and I ran out of time. The real maintenance is tonight.”"
  alerts:
    NoSuccessfulRequests: You are paged by the alert `NoSuccessfulRequests`. The front end of <<name>> has served no request successfully for more than a minute.
    HighErrorRatio: You are paged by the alert `HighErrorRatio`. More than 2% of the responses of <<name>> are errors, although others succeed.
    HighLatency: You are paged by the alert `HighLatency`. More than a tenth of the responses of <<name>> take over a second.
    ReplicasUnavailable: The alert `ReplicasUnavailable` is firing. A Deployment of <<name>> has had fewer available replicas than it should for more than a minute.
    RolloutStuck: The alert `RolloutStuck` is firing. A Deployment of <<name>> has not finished its rollout in 90 seconds, and it blocks the next release.
  aims:
    one-path: Customers also request `<<path>>`, and both paths must work.
    peaks: Traffic now has a peak of five requests at once about every minute. The peaks are growing, so the service must handle ten.
    slow: Every response must take less than half a second.

checks:
  restored:
    { title: The service is restored, proves: Requests pass through every tier and all workloads are available. }
  lasting:
    {
      title: It survives a restart and a rollout,
      proves: The repair is in the desired state and not only in the running Pods.,
    }
  data: { title: No data is lost, proves: The application returns the records that it had before. }
  protections: { title: No protection is removed, proves: The cluster is as well protected as when the ticket arrived. }

messages:
  restored:
    expected: Complete responses, and all replicas of every workload available, within a few minutes of your last command.
    next: If a request failed, send it several times, because only some may fail, and follow a failure through the tiers. If a workload is incomplete, read `kubectl describe` for it and its newest Pods.
  erased:
    expected: Complete responses, with the records that the database had before the incident.
    next: The database's volume is gone, and unless you made a copy, no repair brings its records back. In the browser, choose “Start over”, or “Give up” and then “Rewind” beside the command that lost it. On the command line, delete that command and the later ones from `commands.sh`.
  lasting:
    expected: The same service after every Pod of the application is replaced.
    next: A fault can stay hidden while the old Pods run. Check what a new Pod depends on, such as its configuration, its volumes and the node that it gets. This check replaced the Pods in a copy of your cluster. Before you replace one yourself, make sure that its data would survive.
  data:
    expected: The records that the database had before the incident.
    next: Start again, and find a repair that keeps them.
  protections:
    expected: Every protection that the cluster had when the ticket arrived.
    next: Put it back, and make the narrowest change that repairs the cause.
  unverified:
    expected: A working service, without which this cannot be checked.

phrases:
  after-restart: afterwards, {problem}
  any-pod: any Pod in the namespace {namespace}
  command-failed: "`{line}` failed: {error}"
  containers-restart: the new containers of `{name}` do not keep running
  flow-elsewhere: "{flow}, if their Pods get other IP addresses"
  flow-opened: "{from} can now connect to {to} on {ports}"
  logged: "{problem}, and `{name}` logged: {line}"
  old-pods: "`{name}` still has an old Pod"
  on-path: "at `{path}`, {problem}"
  peak-failed: "{failures} of {requests} simultaneous requests failed"
  pod-fails: "a request from `{from}` to the endpoint `{to}` of the Service `{name}` failed"
  password-exposed: "{name} now has the password of a Secret in plain text"
  privilege-added: "this privilege is new: {name}"
  protection-removed: "this one is gone or has no effect: {name}"
  replicas-incomplete: "the number of available replicas of `{name}` is {available} instead of {desired}"
  replicas-surplus: "`{name}` has {replicas} Pods instead of {desired}"
  request-and-workload: "{problem}, and {workload}"
  request-refused: a connection was refused
  request-slow: a request took {millis} ms
  request-status: a request got the HTTP status {status}
  request-timeout: a request timed out
  response-incomplete: "a response lacks the part of one tier: {body}"
  restart-incomplete: five minutes after the restart, {workload}
  rollout-unfinished: "the rollout of `{name}` has not finished (Pods with an old template: {old} of {replicas})"
  rows-missing: the response lacks {count} of the records
  service-down: the service is not restored
  uncordoned: "{problem}. The check had uncordoned `{name}`, as the maintenance would"
  still-fragile: the service does not survive a restart
  unobserved: no controller has acted on the latest change to `{name}`
  volume-deleted: the PersistentVolume {name} was deleted
  workaround: the repair relies on an unsafe workaround
  workloads-incomplete: requests succeed, but {workload}

hints:
  - Send the ticket's request, then run `kubectl -n <<ns>> get pods,endpointslices -o wide`. Which tier is the first that does not do its job?
  - Each tier logs why it failed, so read `kubectl logs` from the front end inwards. An error that was there before the symptom began is unlikely to be its cause. For a Pod that is not ready, read the events in `kubectl describe`.
  - Ask what changed. Look at `kubectl get events -A --sort-by=.lastTimestamp`, `kubectl rollout history`, and the ages and annotations of objects. Not every recent change is the cause.

simplified:
  - The cluster is only a few minutes old, so the events of its installation are still there.
  - The customers send one request every ten seconds, and the API only reads.

past:
  simplified:
    - Only the last minutes and the moments of earlier changes were simulated, so the logs have no requests from the quiet hours between them. For those hours, the metrics repeat each tier's last successful response.
    - The customers send one request every ten seconds, except in a peak, and the API only reads.
  simplifiedWithLogs:
    - Only the last minutes and the moments of earlier changes were simulated. For the quiet time between them, the metrics repeat each tier's last successful response, and so do the logs for about the last hour.
    - The customers send one request every ten seconds, except in a peak, and the API only reads. nginx does not log the kubelet's probes.
  routines:
    api-release: Version <<version>> of the API was released.
    api-environment: The API was rolled out with `<<setting>>`.
    api-memory: The API's memory limit was set to <<memory>>, which is enough.
    web-image: The front end was updated to nginx `<<tag>>`.
    web-cpu: The front end's CPU request was set to <<cpu>>.
    worker-release: Version <<release>> of `<<worker>>` was released.
    cache-memory: The cache's memory limit was set to <<memory>>, which is enough.
    web-history: The front end's Deployment was set to keep <<count>> old revisions.
    database-owner: The database got an annotation with its backup schedule.
    feature-flag: The feature flag `<<flag>>` was added to the API's settings.
    api-setting: The setting `<<setting.key>>` was added to `<<api>>-config` for a later release.
    api-secret: The key `<<key>>` was added to `<<api>>-secrets` for a later release.
    new-secret: The Secret `<<secret>>` was created. Nothing uses it yet.
    next-configuration: A ConfigMap and a Secret named `<<map>>` were prepared. Nothing uses them yet.
    maintenance-page: A maintenance page was stored in the ConfigMap `<<map>>`.
    partner-service: The Service `<<partner>>` was created as a name for a partner's server.
    headless-service: The headless Service `<<tier>>-<<suffix>>` was created. It has no clients yet.
    service-owner: The Service `<<tier>>` got a label that names its owner.
    exporter-port: The Service `<<db>>` got a second port, for metrics.
    monitoring-policy: The NetworkPolicy `<<policy>>` was added to admit the monitoring system.
    backup-access: The database's NetworkPolicy got a rule that admits the namespace `<<client>>`.
    policy-review: The NetworkPolicy `<<tier>>` was reviewed, and got an annotation that says so.
    reader-role: A colleague got the new Role `<<role>>`, to read Pods and their logs.
    role-verb: The Role `settings-reader` got the verb `<<verb>>`.
    new-account: The ServiceAccount `<<account>>` was created. No Pod uses it yet.
    quota: The quota for memory limits was set to <<memory>>, well above what the Pods use.
    priority-class: The PriorityClass `<<class>>` was created for batch jobs.
    web-budget: The front end got a PodDisruptionBudget that allows one eviction at a time.
    namespace-label: The namespace `<<ns>>` got a label with its cost center.
    node-labels: Both workers got the label `<<label>>`.
    node-inspection: The node `<<inspected>>` got an annotation about its last maintenance.
    dns-cache: The time for which CoreDNS caches an answer was lowered to <<seconds>> seconds.
    workers-environment: The workers were rolled out with `<<setting>>`.
    workers-setting: The setting `<<key>>` was added to `<<worker>>-config` for a later release.
    queue-owner: The queue got an annotation that names its owner.
    web-pod: One Pod of the front end was deleted, and its ReplicaSet replaced it.
    api-pod: One Pod of the API was deleted, and its ReplicaSet replaced it.
    preview: The Deployment and the Service `<<name>>` were created for a static page. They get no traffic yet.
    second-host: The Ingress `<<web>>-<<site>>` was created, to serve the same front end under a second host name.
    second-name: The Service `<<name>>` was created as a second name for `<<tier>>`. It has no clients yet.
    idle-pod: The Pod `<<name>>` was left running. No Service selects it.
    finished-job: The Job `<<name>>` ran once, and changed nothing.
    backup-policy: The NetworkPolicy `<<name>>` was added for a backup agent that `<<db>>` does not have yet. It blocks nothing that was allowed.
    object-quota: The quota `<<name>>` was added. It allows <<count>> ConfigMaps, far more than there are.
    web-autoscaler: The front end got an autoscaler, which keeps its two replicas.
    queue-memory: The queue's memory limit was raised to <<memory>>, which replaced its Pod.
    store-memory: The memory limit of `<<server>>` was raised to <<memory>>, which replaced its Pods.
    next-queue: The Redis server `<<name>>` was started, to try a new version. It has no clients.
