checks:
  orders:
    title: Orders reach the database
    proves: Each program finds the next one by the name of its Service, which it gets as a setting.
  database:
    title: No order is lost when the database's Pod is deleted
    proves: The replacement mounts the same claim, and so finds the files that its predecessor wrote.
  backup:
    title: The database is backed up every night
    proves: A volume keeps whatever happens to the data, including a mistake. Only an earlier copy can undo that.
  restore:
    title: The backup brings back a dropped table
    proves: You know that a backup works only once you have restored it. A real shop also keeps one outside the cluster.
  backup-apart:
    title: The backup does not use the database's claim
messages:
  database/pods:
    expected: a ready Pod with the label app=database
    happened: "The shop had no database for its orders: {found}."
    next: Check `kubectl get pods,pvc`. Compare your container's variables with those in `provided/postgres.yaml`.
  database/several:
    expected: one Pod with the label app=database
    observed: there are {count}
    happened: The shop's orders could end up in {count} separate databases.
    next: Run one, because Kubernetes copies no data between them.
  database/orders:
    expected: orders succeed before the deletion, and again 30 seconds after it
    observed: "{found}; {cause}"
    happened: "Customers could not order before the database's Pod was deleted, or 30 seconds afterwards: {found} ({cause})."
    next: Does `DATABASE_HOST` name a Service that leads to your database, and does a controller replace the Pod?
  database:
    expected: the new Pod has all the orders
    happened: The database came back without some customers' orders ({found}).
    next: A container's files and an `emptyDir` vanish with the Pod. Mount a claim at `/var/lib/postgresql/data`, with `PGDATA` below it.
  database/parent:
    expected: a claim at /var/lib/postgresql/data
    observed: the volume is mounted above that directory, at {path}
    happened: With its volume at `{path}`, a real shop would lose its orders with the Pod.
    next: Mount the claim at `/var/lib/postgresql/data`. Up to version 17, the image's `VOLUME` otherwise puts a temporary volume there.
  backup/none:
    expected: a CronJob whose Pods have the label app={program}
    observed: no CronJob has that label in its Pod template
    happened: "The orders were not backed up, because no CronJob has Pods labeled `app: {program}`."
    next: The label belongs under `spec.jobTemplate.spec.template.metadata`.
  backup/schedule:
    expected: a backup on every day
    observed: its CronJob has `{found}`
    happened: With `{found}`, nights would pass without a backup of the orders.
    next: Let it run by itself, with `*` in the last three fields of its schedule.
  backup:
    expected: the backup's Job completes within 20 seconds
    happened: "After 20 seconds, the orders still had no finished backup: {found}."
    next: Run `sh provided/run-now.sh backup`, and read the Pod's log. Can it reach the database, log in, and write its file?
  backup-apart:
    expected: backups on a claim of their own
    observed: the backup uses {claim}, which holds the database
    happened: The orders and their backup share the claim `{claim}`.
    next: Whatever destroys or fills that volume would affect both. Add a second claim.
  restore/none:
    expected: a Job in restore/ whose Pod has the label app=restore
    observed: there was no such Pod after the restore
    happened: "The owner tried to restore the orders, but found no Pod labeled `app: restore`."
    next: Run `sh provided/restore.sh`, and read its output. It creates what is in `restore/job.yaml`.
  restore/applied:
    expected: a restore that runs only when the owner starts it
    observed: applying your files creates its Job
    happened: Applying your files created a restore that the owner had not asked for.
    next: A deployment could then replace the current orders. Move that Job to `restore/job.yaml`.
  restore/scheduled:
    expected: a restore that runs only when the owner starts it
    observed: its CronJob would run by itself, at `{schedule}`
    happened: The restore would overwrite the customers' orders by itself, at `{schedule}`.
    next: Make it a Job, and keep it in `restore/job.yaml`.
  restore:
    expected: all orders are back 20 seconds after the restore begins
    observed: "{lost} of {accepted} orders are missing. {found}"
    happened: After the restore's 20 seconds, {lost} of {accepted} orders were still missing ({found}).
    next: Does the restore reach the database, and does it mount the volume with the backup's file?
story:
  database-pod: the database's Pod is deleted
  dropped-table: someone drops the table of orders
  backup: the nightly backup starts
  restore: the owner starts the restore
phrases:
  restore-is-scheduled: The restore is a suspended CronJob. If it is ever resumed, a missed run can start at once and replace the current orders. Make it a Job in `restore/job.yaml`.
  backup-overwrites: Each backup replaces the last, so one that runs after an accident destroys the only good copy. Put `$(date +%Y%m%d-%H%M%S)` into the file's name.
  backups-overlap: "A backup can start while the last one is still running. Set `concurrencyPolicy: Forbid`."
  backup-may-hang: A backup that hangs is never reported as failed. Give its Job `activeDeadlineSeconds`.
  data-at-the-root: PostgreSQL's data directory is the root of its volume. A new ext4 disk has `lost+found` there, so `initdb` refuses it. Set `PGDATA` to a subdirectory, and move any existing data into it.
  database-without-requests: The database lacks a request for CPU or memory, so a busy node can starve or evict it. Set both.
hints:
  - Begin with the database, which needs a StatefulSet with one replica, a Service, and a new `DATABASE_HOST`. `sh provided/sql.sh 'SELECT * FROM orders'` shows what it holds.
  - Only a claim outlasts a Pod. The database needs one for `/var/lib/postgresql/data`. The backup and the restore share a second one, so that one can read the file that the other wrote.
  - "Give the StatefulSet a `volumeClaimTemplates` entry, and `PGDATA=/var/lib/postgresql/data/pgdata`. Mount a claim `backups` in both Jobs, and take `PGPASSWORD` from the Secret. With `sh -ec` in `postgres:17`, rename the finished dump to `/backups/shop-$(date +%Y%m%d-%H%M%S).sql`, and restore `$(ls /backups/shop-* | tail -n 1)`."
simplified:
  - The shop starts with an empty database. A real move would also copy the provider's data.
  - The backup stays in the same cluster, and a restore loses the orders that came after it.
