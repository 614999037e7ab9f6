terms:
  - { term: member, chinese: 成员 }
  - { term: majority (quorum), chinese: 多数派 }
steps:
  writes: "`etcd-2` gets patched tonight, but writes time out whenever it is off. Run `etcdctl member list`, and then repair etcd, keeping all three machines."
  spare: The list had four members, of which three were running.
predictions:
  spare:
    ask: Before the repair, how many of the running members could fail while writes continued?
checks:
  spare:
    title: "Prediction: the failures that etcd tolerates"
    proves: A member that never started counts toward the quorum, and uses up the one failure that four members tolerate.
  writes:
    title: Writes succeed without etcd-2
    proves: Two running members are a majority of three, but not of four.
  members:
    title: All three machines remain members
    proves: The cluster still has three copies of its data.
messages:
  not-removed:
    expected: kubectl creates a ConfigMap while etcd-2 is off
    observed: the write failed
    happened: "A removal failed, and writes still need `etcd-2`."
    next: With all three machines running, use `etcdctl member remove ID`. The ID begins the member's line in the list.
  listed:
    expected: kubectl creates a ConfigMap while etcd-2 is off
    observed: the write failed
    happened: "A member that never started still counts, so the two machines left without `etcd-2` are no majority."
    next: Take it off the list, by its ID.
  spare:
    expected: "{expected}"
    observed: you answered {answered}
    next: Work out the quorum of the original list, and compare it with the members that had started.
  spare/one:
    expected: "{expected}"
    observed: you answered {answered}
    next: The quorum is more than half of all listed members, running or not.
  writes:
    expected: kubectl creates a ConfigMap while etcd-2 is off
    observed: the write failed
    happened: In a test with `etcd-2` switched off, a write failed.
    next: Run `etcdctl member list`. How many members does a write need?
  members:
    expected: etcd-1, etcd-2 and etcd-3 in the list of members
    observed: one of them was removed
    happened: One of the three working members was removed.
    next: Undo that command, or start over, and read each member's status before you choose an ID.
  fragile:
    expected: a write after one more crash
    observed: it timed out
    happened: The member that you removed has shut down for good, and in a test, one more crash stopped every write.
    next: Undo that command, or start over, and read each member's status before you choose an ID.
story:
  switched-off: etcd-2 is switched off
hints:
  - Run `etcdctl member list -w table`, and read the STATUS column.
  - Four listed members need a quorum of three. You cannot start the fourth, but you can make the list shorter.
  - Copy the ID of the `unstarted` member, and run `etcdctl member remove ID`. Until then, etcd tolerates no failure.
