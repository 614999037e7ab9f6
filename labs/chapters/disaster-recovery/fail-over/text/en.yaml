steps:
  restored: City A has burned down, and you are connected to city B. Restore the Deployment and Service `guestbook` from `backup.yaml`; the Pod `db` holds the only copy of the entries.
  promoted: |-
    `db` is still a read-only replica of the database in city A, which will stay off. Promote it, so that visitors can sign the guestbook again.

    `kubectl exec db -- redis-cli set drill done`
  switched: |-
    `guestbook.example` still points to city A. Bring visitors here with the Service annotation `external-dns.alpha.kubernetes.io/hostname`.

    `curl -m 2 'guestbook.example/guestbook.php?cmd=get'`
checks:
  restored:
    title: The guestbook and its Service are restored
    proves: A backup restores objects, once the old cluster's own values are taken out.
  promoted:
    title: The database in db accepts writes, and no other does
    proves: A replica stays read-only until it is promoted, even if its primary is gone.
  switched:
    title: guestbook.example leads to city B
    proves: Visitors follow the DNS record, not the cluster.
  kept:
    title: The database keeps the entries that were replicated from city A
    proves: The data came from the replica. The backup held only Kubernetes objects.
messages:
  restored:
    expected: a ready Pod of the guestbook
    happened: No ready Pod in city B runs the guestbook's image.
    next: Run `kubectl get deployments,pods`, and compare the result with `backup.yaml`.
  restored/service:
    expected: a Service leads to the application
    happened: The application runs, but no Service leads to it.
    next: Run `kubectl get services`. If it is missing, apply the backup again and read the error to its end.
  promoted:
    expected: a write succeeds
    happened: A write to the database failed.
    next: "`standby.yaml` makes `db` a read-only replica. The Redis command `replicaof no one` ends that, and `redis-leader` must still lead to it."
  promoted/role:
    expected: the role `master`
    happened: "`db` accepts writes, but is still a replica."
    next: A writable replica still follows its primary, and can lose its own writes when it reconnects. Promote it.
  promoted/only:
    expected: only `db` accepts writes
    observed: "{found} servers do"
    happened: "{found} Redis servers accept writes."
    next: Look for another Redis in `kubectl get pods`. Two primaries would each collect entries that the other lacks.
  switched:
    expected: the guestbook responds at guestbook.example
    happened: Visitors cannot read the guestbook at `guestbook.example`.
    next: Compare the address in `curl -v -m 2 guestbook.example` with `kubectl get services`. What tells ExternalDNS about the name?
  kept:
    expected: the entries ada,ben
    happened: The entries from city A can no longer be read.
    next: Undo that command, or start over, and promote the replica without replacing its Pod or overwriting the entries.
phrases:
  not-ready: it has no ready Pod
  no-service: none does
hints:
  - Begin with `kubectl apply -f backup.yaml`, and read the error. Which value in the file belonged to the old cluster?
  - Leave out the line with `clusterIP`, for example with `sed`. The Redis command `replicaof no one` ends replication, and ExternalDNS reads the Service's annotation.
  - Run `sed '/clusterIP/d' backup.yaml | kubectl apply -f -`, then `kubectl exec db -- redis-cli replicaof no one`, then `kubectl annotate service guestbook external-dns.alpha.kubernetes.io/hostname=guestbook.example`.
simplified:
  - The DNS change takes effect at once here. Real clients keep the old address until its TTL expires.
  - The database is a bare Pod without a volume. A real one would be a StatefulSet, whose manifest you would update too.
