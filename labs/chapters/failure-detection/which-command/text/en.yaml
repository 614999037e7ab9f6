terms:
  - { term: etcd, chinese: etcd 存储 }
  - { term: revision, chinese: 修订号 }
steps:
  found: The nodes are ready and `web` is running, yet your colleagues cannot deploy anything. Try to create something yourself, and find out which component refuses.
  writes-again: |-
    Old revisions have filled etcd's quota, so it has raised an alarm. Get writes working again with `etcdctl`: `compact` discards history up to a revision, `defrag` releases free space, and `alarm` manages alarms.

    `etcdctl endpoint status -w json`
  cause: Sum up the outage for your colleagues.
  commands: An old wiki page, `note.txt`, recommends commands for the next outage. Check its advice before anyone relies on it.
predictions:
  commands:
    ask: Which of these commands exist?
    options:
      kubeadm-node: kubeadm node
      kubeadm-check: kubeadm check
      kubeadm-diagnostics: kubeadm-diagnostics
      readyz: kubectl get --raw '/readyz?verbose'
      alarm-list: etcdctl alarm list
      exists: exists
  cause:
    ask: Why do writes fail?
    options:
      api-server: The API server has crashed
      space: etcd has run out of space
      rights: Your permissions were revoked
checks:
  commands:
    title: Which commands exist
    proves: kubeadm has no monitoring commands. The API server and etcd each report their own health.
  cause:
    title: The cause
    proves: The API server passes on the error from etcd, which has reached its quota.
  found:
    title: You displayed the cause
    proves: Both the failed write and etcd's alarm list report the lack of space.
  writes-again:
    title: The cluster accepts writes
    proves: Compaction discards old revisions, defragmentation shrinks the file, and disarming clears the alarm.
  nothing-lost:
    title: The Deployment web still exists, with its spec unchanged
    proves: Old revisions used the space, so no current object had to be deleted.
messages:
  commands:
    expected: all {total} right
    observed: "{right} right; {answered} for {row}"
    next: Run the command and check whether it reports “unknown command” or “not found”.
  commands/invented:
    expected: all {total} right
    observed: "{right} right; {answered} for {row}"
    next: kubeadm installs and upgrades clusters but does not monitor them. Try the command on a node, as in `ssh worker-1 kubeadm node`.
  cause/api-server:
    expected: "{expected}"
    observed: you answered {answered}
    next: The API server still serves reads. Create a ConfigMap and read the error to its end.
  cause/rights:
    expected: "{expected}"
    observed: you answered {answered}
    next: Missing permissions produce a “Forbidden” error. Create a ConfigMap and compare its error with that.
  found:
    expected: the reason in the output of a command
    observed: "commands typed so far: {found}; none showed it"
    happened: No command has shown why writes fail.
    next: Try to create an object, or run `etcdctl alarm list`.
  writes-again:
    expected: a ConfigMap can be created
    observed: "refused: {found}"
    happened: The cluster refuses a new ConfigMap.
    next: Run `etcdctl alarm list` and `etcdctl endpoint status -w table`. Is an alarm active, and how large is the database?
  only-disarmed:
    expected: a ConfigMap can be created
    observed: "refused: {found}"
    happened: You cleared the alarm, but the next write raised it again.
    next: Run `etcdctl alarm list` again, and check the size in `etcdctl endpoint status -w table`. Why has the alarm returned?
  not-compacted:
    expected: a ConfigMap can be created
    observed: "refused: {found}"
    happened: The database is defragmented, but still full.
    next: Check the size in `etcdctl endpoint status -w table`. Defragmentation releases only space that is already free.
  still-armed:
    expected: a ConfigMap can be created
    observed: "refused: {found}"
    happened: The database is compacted and defragmented, but etcd still refuses writes.
    next: There is space again. What does `etcdctl alarm list` say?
  nothing-lost:
    expected: the Deployment web
    observed: it was deleted
    happened: The Deployment `web` was deleted.
    next: Deleting objects does not remove their old revisions. Start over and compact the history instead.
milestones:
  compacted:
    gained: The history up to that revision is gone, but the database file keeps its size.
hints:
  - Read the error from `kubectl create` to its end. Which component does it come from?
  - etcd keeps old revisions until they are compacted. After that, defragment the database and disarm the alarm.
  - Find the revision with `etcdctl endpoint status -w json`. Then run `etcdctl compact REVISION`, `etcdctl defrag --cluster` and `etcdctl alarm disarm`.
simplified:
  - The quota is only 300 kB here, so that a few writes can fill it. The default is 2 GiB.
