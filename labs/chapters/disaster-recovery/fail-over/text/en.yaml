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
    expected: a ready replica of the Deployment guestbook
    next: Run `kubectl get deployments,pods`, and compare the result with `backup.yaml`.
  restored/service:
    expected: the Service guestbook leads to the application's Pod
    next: Run `kubectl get services`. If it is missing, apply the backup again and read the error to its end.
  promoted:
    expected: a write succeeds
    next: Try the write from the task, and read the reply. `standby.yaml` shows whom this server still follows.
  promoted/role:
    expected: the role `master`
    next: A writable replica still follows its primary, and can lose its own writes when it reconnects. Promote it.
  promoted/only:
    expected: only `db` accepts writes
    observed: "{found} servers do"
    next: Look for another Redis in `kubectl get pods`. Two primaries would each collect entries that the other lacks.
  switched:
    expected: the guestbook responds at guestbook.example
    next: Compare the address in `curl -v -m 2 guestbook.example` with `kubectl get service guestbook`. What tells ExternalDNS about the name?
  kept:
    expected: the entries ada,ben
    next: The replica held the only copy. Start over, and promote it without replacing its Pod or overwriting the entries.
phrases:
  not-ready: it has no ready Pod
hints:
  - Begin with `kubectl apply -f backup.yaml`, and read the error. Which value in the file belonged to the old cluster?
  - Leave out the line with `clusterIP`, for example with `sed`. The chapter shows the Redis command that ends replication, and the annotation for ExternalDNS.
  - Run `sed '/clusterIP/d' backup.yaml | kubectl apply -f -`, then `kubectl exec db -- redis-cli replicaof no one`, then `kubectl annotate service guestbook external-dns.alpha.kubernetes.io/hostname=guestbook.example`.
simplified:
  - The DNS change takes effect at once here. Real clients keep the old address until its TTL expires.
  - The database is a bare Pod without a volume. A real one would be a StatefulSet, whose manifest you would update too.
