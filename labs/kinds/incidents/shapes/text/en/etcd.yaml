description: >-
  The Deployment `<<web>>` runs in the namespace `<<ns>>`. The cluster's etcd was installed on the machines `<<first>>`, `<<second>>` and
  `<<third>>`. A fourth, `<<spare>>`, was set up as a spare, which joins once the member list has its peer URL, `<<sparePeerUrl>>`.

task: |-
  <<report>>

  <<description>> This is the request that customers send:

  ```sh
  <<request>>
  ```

  <<goal>> You are done when:

  - Every request succeeds, and all replicas are up to date and available, also after every Pod is replaced.
  - kubectl can still write while etcd is stopped on any one machine.
  - Every member is healthy after the machines reboot, one at a time.
  - The ConfigMap `<<api>>` keeps its data, and the Deployment its probe and its number of replicas.

  These commands may help:

  ```sh
  etcdctl endpoint health
  etcdctl endpoint status -w table # or -w fields, which adds the revision
  etcdctl member list -w table # add --endpoints=MACHINE:2379 to ask one member
  etcdctl member add NAME --peer-urls=URL
  etcdctl member promote ID # or remove
  etcdctl compact REVISION
  etcdctl defrag # only on the members that you ask, here by default all
  etcdctl alarm list # or disarm
  ssh MACHINE systemctl status etcd # or start, stop, enable (at boot), enable --now (both)
  ssh MACHINE iptables -S # lists the rules, and -D CHAIN NUMBER deletes one
  ```

symptoms:
  frozen:
    title: Nobody can release <<name>>
    report: The release of <<name>> has failed, and so does every other change with kubectl. Customers have not noticed anything yet.
  fragile:
    title: The cluster of <<name>> cannot be patched
    report: The patching of the etcd machines was called off, because stopping etcd on the first one stopped all writes. It runs again and kubectl works, and customers of <<name>> have noticed nothing.

checks:
  restored: { title: The application is healthy }
  lasting: { title: etcd accepts writes and can spare a machine, proves: A quorum remains when any one member stops. }
  data: { proves: The ConfigMap has the data that it had before. }

messages:
  lasting:
    expected: A cluster that accepts writes now and without any one etcd machine, and healthy members after a reboot.
    next: The check tried this in a copy of your cluster, and you can try the same. Ask etcd which members it has, which of them vote, which are healthy, and how large the database of each is.
  data:
    expected: The ConfigMap `<<api>>`, with the data that it had before the incident.

phrases:
  rehearsal-first: with etcd stopped on `<<first>>`, {problem}
  rehearsal-second: with etcd stopped on `<<second>>`, {problem}
  rehearsal-third: with etcd stopped on `<<third>>`, {problem}
  rehearsal-spare: with etcd stopped on `<<spare>>`, {problem}
  rehearsal-reboots: after the machines had rebooted, not every member was healthy
  still-fragile: etcd does not yet pass the other checks

hints:
  - Try a write, such as `<<write>>`. Then run `etcdctl endpoint status -w table`. Which members respond, and what is under `ERRORS`?
  - Compare that with `etcdctl member list -w table`. How many members vote, how many of them make a quorum, and how many work?
  - If a listed member does not work, look at its machine, and compare it with another. Does etcd run there, would it start at boot, and can it reach its peers?

simplified:
  - The quiet days before the ticket were skipped, so the logs have no requests from them.
  - The etcd machines have no configuration files, and etcd writes no log.
