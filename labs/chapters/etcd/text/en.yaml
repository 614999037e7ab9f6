title: etcd and Raft

quiz:
  four-run:
    stem: An etcd cluster is configured with **four** members, and a client sends a write. What happens?
    options:
      refused: The cluster refuses to start
      it-runs: One leader commits the write
      two-leaders: Two leaders each commit the write
    explanations:
      refused: etcd runs with any number of members. An odd number is recommended only because the fourth member adds no failure tolerance.
      it-runs: The quorum of four is three. The members elect a leader and commit writes as usual.
      two-leaders: Two leaders would need two separate quorums, and four members cannot form two groups of three.
  quorum:
    stem: An etcd cluster has {members} members. How many must store a write before it is committed?
    explanations:
      right: "The quorum is more than half: {members} divided by two, rounded down, plus one."
      wrong: Divide the number of members by two, round down, and then add one.
      etcd/half-is-enough: That is not more than half, so the remaining members could accept different writes at the same time.
      etcd/leader-holds-the-data: A quorum is enough to commit a write. Slow or failed members catch up later.
  tolerated:
    stem: An etcd cluster has {members} members. How many can fail while writes continue?
    explanations:
      right: Subtract the quorum from the number of members. An even size tolerates as many failures as the odd size below it.
      wrong: Calculate the quorum first, then subtract it from the total number of members.
      etcd/even-tolerates-more: If half of the members fail, the remaining half is not a quorum.
  more-members:
    stem: Compared with a single member, how long does a five-member cluster take to commit one write?
    options:
      faster: Somewhat less, since the work is shared
      not-faster: At least as long as the single member
      five-times: About a fifth as long, since writes are divided
    explanations:
      faster: Writes are not shared. Each goes through the leader, which waits for a quorum to store it.
      not-faster: A single member waits for one disk. A leader of five also waits for two followers and the network between them.
      five-times: Every member stores every write, so adding members does not divide the work.
  minority-reads:
    stem: Two of three etcd members are down. Which reads can the remaining member still answer?
    options:
      all: All reads, since they change nothing
      those-that-may-be-old: Only reads that accept stale data
      none: No reads until quorum returns
    explanations:
      all: A linearizable read must reflect the latest write, which a single member cannot confirm.
      those-that-may-be-old: A serializable read (`--consistency=s`) comes from the member's own copy, whereas a linearizable read needs a quorum.
      none: The member still has its own copy of the data, and serves it if the client accepts that it may be stale.
  version-step:
    stem: You read the ConfigMap `mine`. Another ConfigMap is created, and then you label `mine`. How does the resourceVersion of `mine` change?
    options:
      by-one: It grows by exactly one
      not-at-all: It stays the same
      by-more: It grows by more than one
    explanations:
      by-one: It does not count this object's updates. Creating the other ConfigMap also raised the store's revision.
      not-at-all: Every change to an object gives it a new resourceVersion, including a change to its labels.
      by-more: resourceVersion is the revision of the whole store at the object's last write, and the other ConfigMap raised that too.
  stale-write:
    stem: You save a ConfigMap with `kubectl get -o yaml > kept.yaml`, and a colleague then labels it. What does `kubectl replace -f kept.yaml` print?
    options:
      overwrites: "`configmap/mine replaced`, and the label is gone"
      merges: "`configmap/mine replaced`, and the label stays"
      conflict: "`Error from server (Conflict)`, and the label stays"
    explanations:
      overwrites: Your copy includes the resourceVersion that you read. It is stale now, so the write is rejected.
      merges: A replace does not merge anything. The API server compares the versions and rejects the stale copy.
      conflict: The copy's resourceVersion no longer matches the stored one. Read the object again and redo your change.
  blind-patches:
    stem: Two clients patch the **same** field to different values, one after the other. Neither includes a resourceVersion. What is the result?
    options:
      last-wins: Both succeed, and the second value remains
      second-is-refused: The second is rejected with a conflict
      first-stays: Both succeed, and the first value remains
    explanations:
      last-wins: Without a version there is nothing to compare, so each patch is applied to whatever is stored.
      second-is-refused: A conflict requires a version. Include metadata.resourceVersion in the patch if you want that check.
      first-stays: Nothing protects the first value, because the second client did not say which version it had read.
  acknowledged:
    stem: "`kubectl create` prints `created`. Immediately afterward, the leader of a three-member etcd cluster fails. Does the object survive?"
    options:
      lost: No, because only the leader had it
      survives: Yes, a remaining member has it
      when-it-returns: Only if the old leader comes back
    explanations:
      lost: "`created` is printed after a quorum has the entry on disk, so at least one follower has it too."
      survives: The write was stored by a quorum, and only a member that has it can win the next election.
      when-it-returns: The old leader is not needed. At least one follower has the entry and will be elected.
  after-the-crash:
    stem: The leader of three members fails. Half a second later, a client sends a write. When can the write be committed?
    options:
      at-once: Immediately, because two members remain
      after-an-election: After the followers elect a new leader
      when-it-returns: After the old leader has restarted
    explanations:
      at-once: A quorum remains, but there is no leader yet. The followers are still waiting for a heartbeat.
      after-an-election: A follower waits for its election timeout of one to two seconds, wins the election, and then accepts writes.
      when-it-returns: The two remaining members are a quorum, so they elect a leader without the third.
  quorum-back:
    stem: Two of three members were down for an hour. One of them restarts with its disk intact. What happens to the data?
    options:
      goes-on: It is intact, and writes resume
      restore: It must be restored from a snapshot
      lost: The most recent writes are lost
    explanations:
      goes-on: Nothing was committed or lost during that hour, and two of three members are a quorum again.
      restore: A restore is needed only when the quorum is lost for good. Both of these members still have their logs.
      lost: Every confirmed write is on at least two disks, so one of these two members has it.
  keys:
    stem: You list all keys in a Kubernetes cluster's etcd. What do you find?
    options:
      addresses: Addresses that Pods register for each other
      api-objects: API objects stored by the API server
      settings: Settings that nodes share with each other
    explanations:
      addresses: Pods do not connect to etcd. They find Services through the cluster's DNS server.
      api-objects: The keys under /registry are API objects. Even Pod addresses are stored as parts of objects, such as EndpointSlices.
      settings: Nodes have no credentials for etcd. They get what they need from the API server.
  who-connects:
    stem: Which of these connect to a cluster's etcd? Select all that apply.
    options:
      api-server: kube-apiserver
      kubelet: The kubelets
      other-members: Other etcd members
      kube-proxy: kube-proxy
    explanations:
      api-server: The API server is the only Kubernetes component with a client certificate for etcd.
      kubelet: A kubelet watches the API server and has no certificate for etcd.
      other-members: Members connect to each other to replicate the log and hold elections, using their own certificates.
      kube-proxy: kube-proxy watches Services and EndpointSlices through the API server and has no certificate for etcd.
  version-two:
    stem: An old tutorial tells you to run `ETCDCTL_API=2 etcdctl ls /`. What does it print with etcd 3.6?
    options:
      lists: A list of the cluster's keys
      refused: "An error: `ls` is an unknown command"
      empty: Nothing, because the v2 store is empty
    explanations:
      lists: Kubernetes stores its objects through the v3 API, and v2 clients could not see those keys.
      refused: v3 has been the default since etcd 3.4, and etcd 3.6 removed the v2 API.
      empty: Older releases kept a separate v2 store, but etcd 3.6 no longer has that API.
  space-exceeded:
    stem: "etcd rejects writes with `mvcc: database space exceeded`. Put the recovery steps in order."
    options:
      compact: Compact, to discard old revisions
      defragment: Defragment, to shrink the database file
      disarm: Disarm the alarm, to allow writes
    explanations:
      right: Compaction frees space inside the file, defragmentation shrinks the file, and only then will the alarm stay cleared.
      wrong: The file cannot shrink while old revisions fill it, and the alarm returns while the file is too large.
      etcd/quorum-loss-loses-data: No data is lost. Make room by compacting and then defragmenting, and disarm the alarm last.
  after-a-restore:
    stem: You save a snapshot, delete the ConfigMap `old` and create the ConfigMap `new`. Then you restore etcd from the snapshot. Which of the two exist?
    options:
      both: Both `old` and `new`
      only-old: Only `old`
      only-new: Only `new`
    explanations:
      both: A restore merges nothing. etcd starts from a new data directory, which holds only what was in the snapshot.
      only-old: The restored etcd holds exactly the snapshot's data, so it loses the creation along with the deletion.
      only-new: That is the state before the restore. The snapshot was saved earlier, so it knows of neither change.
  two-sites:
    stem: |-
      `etcd-1` and `etcd-2` are at one site, and `etcd-3` is at another. A colleague is adding a member to the second site, so that writes survive the loss of either. What is wrong with the plan?

      ```text
      5f0c7a5503fb27fa, unstarted, , https://192.168.64.204:2380, , false
      883615e0f59df644, started, etcd-2, https://192.168.64.202:2380, https://192.168.64.202:2379, false
      92199ba3a16f8072, started, etcd-3, https://192.168.64.203:2380, https://192.168.64.203:2379, false
      bf5dc3dcf7929fbb, started, etcd-1, https://192.168.64.201:2380, https://192.168.64.201:2379, false
      ```
    options:
      neither: Neither half could continue alone
      leader: Only the leader's half could continue
      even: etcd refuses to start a fourth member
    explanations:
      neither: Four members have a quorum of three, and each site would have two. Surviving the loss of any site takes a third one.
      leader: A leader also needs a quorum to commit a write, and two of four are not more than half.
      even: An even number of members works. It just tolerates no more failures than the odd number below it.
  exported-manifest:
    stem: |-
      Every night, a script resets a ConfigMap by running `kubectl replace` with this file. Since someone edited the ConfigMap, every attempt has failed with `Conflict`. What is wrong?

      ```yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: flags
        resourceVersion: "247"
      data:
        sale: "no"
      ```
    options:
      lock: The editor still holds a lock on the object
      stale: The file names a revision that has passed
      quorum: The members of etcd disagree about the value
    explanations:
      lock: Editing takes no lock. The API server compares versions at the moment of each write.
      stale: The write is allowed only while the object is at 247, so retrying cannot help. To overwrite it whatever it holds, remove that line.
      quorum: Raft gives all members the same committed writes. A lost quorum causes timeouts, not conflicts.
  scrapped-member:
    stem: |-
      A colleague added `etcd-4`, and then scrapped the machine of `etcd-3`. Today you reboot `etcd-1`, and writes fail until it is back, although `etcd-2` and `etcd-4` are healthy.

      ```text
      $ etcdctl member list | cut -d, -f2,3
       started, etcd-2
       started, etcd-4
       started, etcd-3
       started, etcd-1
      ```

      What is wrong?
    options:
      even: Two members cannot break a tie in an election
      leader: Only the old leader has the latest writes
      listed: A machine that is gone still counts
    explanations:
      even: Two members can elect a leader, because their random timeouts keep them from tying for long. In a cluster of three, they would be enough.
      leader: A committed write is also on other members. With a quorum, they would have elected a new leader within seconds.
      listed: Four members are listed, so the quorum is three, and only two were running. After `etcdctl member remove` for `etcd-3`, two would be enough.

  find-the-keys:
    stem: List the keys under which etcd stores the ConfigMaps of the namespace `{namespace}`, without values or other keys. `etcdctl` is already configured.
    explanations:
      right: The key of a ConfigMap is `/registry/configmaps/NAMESPACE/NAME`. etcd has no directories, so a list is a query for a prefix.
      neighbor: That also matches the keys of `{namespace}-test`. etcd compares only characters, so include the slash after the namespace.
      wrong: Keys begin with `/registry` and the type. Without a further flag, `etcdctl get` looks for one exact key.
  take-a-snapshot:
    stem: Tonight's upgrade could destroy the data of every etcd member. Put what you would need to get this exact cluster back into the file `{file}`. `etcdctl` is already configured.
    explanations:
      right: A snapshot is the whole database at one revision. The status shows its hash, revision, number of keys and size.
      wrong: A listing of keys or objects cannot be restored as a database. `etcdctl` has a command that copies the database itself.
  nightly-reset:
    stem: Every night, a script should reset the ConfigMap `{name}` with this file, whatever was changed during the day. Make that work.
    explanations:
      right: With `resourceVersion`, a write succeeds only if the object is still at that version. Without it, the file overwrites whatever is there.
      wrong: One line makes the write conditional, and no fixed value there can be right every night.
      frozen: The ConfigMap must still accept changes during the day. The script should only undo them at night.

misconceptions:
  odd-required:
    belief: The number of etcd members must be odd.
    truth: Any number works. An odd number is recommended because the next even number tolerates no additional failures.
  even-tolerates-more:
    belief: Four members tolerate two failures.
    truth: The quorum of four is three, so four members tolerate one failure, the same as three.
  half-is-enough:
    belief: Half of the members is a quorum.
    truth: A quorum is more than half. Otherwise both halves of a split cluster could accept writes.
  members-add-speed:
    belief: More members can handle more writes per second.
    truth: Every write goes through one leader and waits for a quorum, so more members mean more waiting.
  reads-need-no-majority:
    belief: Reads do not need a quorum.
    truth: Linearizable reads need a quorum to confirm that they are current. Only reads that accept stale data work without one.
  minority-answers-nothing:
    belief: Without a quorum, no request succeeds.
    truth: Reads that accept stale data can still be served by a single member, and briefly from the API server's cache.
  quorum-loss-loses-data:
    belief: Losing quorum means losing data.
    truth: etcd stops accepting writes but keeps its data, and it resumes when a quorum is back.
  writes-go-on:
    belief: Writes continue immediately after the leader fails.
    truth: Writes wait until the followers have noticed the missing heartbeats and elected a new leader.
  old-leader-returns:
    belief: The old leader takes over again when it returns.
    truth: It sees that the others have a higher term and becomes a follower.
  leader-holds-the-data:
    belief: The latest writes are lost when the leader fails.
    truth: A write is confirmed only after a quorum has it on disk, so any new leader has it too.
  version-per-object:
    belief: resourceVersion counts the updates of an object.
    truth: It comes from the revision of the whole store, so writes to other objects make it jump.
  optimism-protects-always:
    belief: Optimistic concurrency protects every write.
    truth: Only a write that includes a resourceVersion is checked. A patch without one is applied to whatever is stored.
  last-writer-is-refused:
    belief: The second of two concurrent writes is always rejected.
    truth: It is rejected only if it includes a stale resourceVersion. Without a version, the last write wins.
  stale-write-overwrites:
    belief: Writing back an old copy overwrites newer changes.
    truth: If the copy includes its resourceVersion, the API server returns 409 Conflict and changes nothing.
  discovery:
    belief: Pods and nodes find each other through etcd.
    truth: etcd is the API server's database. Pods find Services through DNS, and nodes watch the API server.
  v2-default:
    belief: etcdctl uses the v2 API by default.
    truth: v3 has been the default since etcd 3.4, and v2 was removed in 3.6.
  v2-still-there:
    belief: The v2 API is still available alongside v3.
    truth: etcd 3.6 removed the v2 API. Data had to be migrated before upgrading.
