checks:
  staging:
    title: Staging runs 2.0, with one Pod of each program
    proves: Both shops come from the same manifests, so whatever you add to production from now on reaches staging too.
  staging-apart:
    title: Staging touches no real order, receipt or report
    proves: A short Service name stays within its namespace. Every other address is the same in both shops until you change it.
  migration:
    title: No order fails while 2.0 and its migration are released
    proves: The column is there before the first new Pod needs it, and the old Pods can run beside it. Staging could not show this, because its table was new.
messages:
  staging/pods:
    expected: one Pod with the label app={program} in the namespace staging
    observed: there are {count}
    happened: The owner found {count} Pods of `{program}` in staging, instead of one.
    next: Read what staging gets with `sh provided/render.sh staging`. What decides the number of replicas there?
  staging/version:
    expected: staging runs version 2.0
    observed: its {program} runs {image}
    happened: The owner could not try 2.0, because staging's `{program}` runs `{image}`.
    next: Change the tag for staging alone. In an overlay, `images` names the image without its tag.
  staging/ready:
    expected: the Pods of staging are ready
    happened: "The second shop was not ready for the owner: {found}."
    next: Check `kubectl get pods -n staging`. Does each object that they refer to exist in that namespace?
  staging:
    expected: staging's own page at https://staging.tea.example/
    observed: "{found}; {cause}"
    happened: "The owner did not see the second shop at `https://staging.tea.example`: {found} ({cause})."
    next: Compare the host names in `kubectl get httproutes -A`. Each shop needs its own, also in a listener that has one.
  staging/orders:
    expected: staging accepts an order
    observed: "{found}; {cause}"
    happened: "The owner's test order in staging failed: {found} ({cause})."
    next: Follow the order through the logs in the namespace `staging`. Its Secret fits only its own database.
  staging-apart/database:
    expected: an order in staging stays out of production's database
    observed: production's table has the order
    happened: The owner's test order ended up among the real customers' orders.
    next: An address that names the namespace `default` leads to production from anywhere. Use the short names of your Services.
  staging-apart/queue:
    expected: staging sends its receipts even while production's queue is stopped
    happened: With production's queue stopped, a test order in staging got no receipt ({found}).
    next: With one queue, staging takes real customers' receipts. Do its `api` and `worker` have their own, reachable `REDIS_HOST`?
  staging-apart/report:
    expected: the warehouse gets no report from staging
    observed: the CronJob {name} in staging sent one
    happened: The real warehouse got a report from staging's CronJob `{name}`.
    next: Suspend that CronJob in staging, or remove its `REPORT_URL` there.
  migration/early:
    expected: production runs 1.x until the owner releases 2.0
    observed: api in the namespace default already runs 2.0
    happened: Real customers got `api` 2.0 before the owner had released it.
    next: Set the new tag only for staging. The check needs a table that 1.x has created, like the real shop's.
  migration:
    expected: every order succeeds during the release
    observed: "{found}; {cause}"
    happened: "The release of 2.0 cost the shop orders: {found} ({cause})."
    next: "The new `migrate` must finish before a new `api` gets orders. Does an init container run it, with the right image and settings?"
  migration/unfinished:
    expected: the release ends within four minutes
    observed: "{program} is not fully at 2.0; {cause}"
    happened: After four minutes, the owner was still waiting for `{program}` 2.0 to work ({cause}).
    next: Run `sh provided/release.sh 2.0`, and read the log of your migration. It needs the database's host and password.
story:
  migration: the owner releases version 2.0
hints:
  - Go through your files, and list what must differ in staging. Look at every tag, replica count, host name and address. `sh provided/render.sh staging` prints the result.
  - An overlay can use `../deploy` as its base once that has a `kustomization.yaml`. The migration belongs in the base, because production needs it, and an init container finishes before `api` starts.
  - "In the overlay, set `namespace`, `images` and `replicas`. Patch `REDIS_HOST`, the `hostnames` of both routes, and `suspend` of the report. Give `api` an init container with the same image and settings, and `args: [migrate]`."
simplified:
  - This migration is quick, and safe to repeat. A long one belongs in a Job, so that it runs once and not in every Pod.
