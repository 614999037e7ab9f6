level:
  learned: "Sold out, with one machine down! The quorum counts every listed member, even one that never started, so read `etcdctl member list` before any maintenance."
steps:
  spare: "`etcd-2` needs patching, but the shop closes whenever it is off. **Press Enter** to see who is haunting this cluster, and get rid of them."
  stopped: "Now for the real test: **switch `etcd-2` off**."
  sold: "**Sell the last teapot**, by hand this time."
checks:
  spare:
    title: etcd can spare a machine
    proves: Two running members are a majority of three, but not of four.
  stopped:
    title: Open without etcd-2
    proves: A stopped member remains on the list.
  sold:
    title: The last teapot is sold
    proves: A write does not wait for stopped members.
messages:
  spare:
    expected: a quorum without etcd-2
    observed: there is none
    happened: "Two of three machines should be a majority, yet etcd disagrees."
    next: "Run `etcdctl member list`. How many members does a write need?"
  ghost:
    expected: a quorum without etcd-2
    observed: there is none
    happened: "The ghost is a fourth member that never started but still counts, so every write needs all three machines."
    next: "Take it off the list, by its ID."
  bad-id:
    expected: a quorum without etcd-2
    observed: there is none
    happened: "Nothing changed, because `etcdctl` needs a member's exact ID, and does not accept its name."
    next: "Run `etcdctl member list`. Each line begins with an ID."
  no-quorum:
    expected: a quorum without etcd-2
    observed: there is none
    happened: "The shop has closed: without a majority of the listed members, etcd cannot even change its list."
    next: "Bring the machine back with `ssh MACHINE systemctl start etcd`."
  removed:
    expected: etcd-1, etcd-2 and etcd-3 in the list of members
    observed: one of them was removed
    happened: "One of the three working members was removed."
    next: "A removed member shuts down for good. Start over."
  stopped:
    expected: a stopped etcd-2
    observed: it is running
    happened: "The ghost is gone, so two members are a majority again."
    next: "Stop etcd on `etcd-2`."
  sold:
    expected: a confirmed write
    observed: there was none
    happened: "`etcd-2` is asleep, and one last customer is waiting."
    next: "Write the new stock with `etcdctl put`."
  miscounted:
    expected: a stock of 0
    observed: another value
    happened: "etcd confirmed the write, but the shelf is not empty."
    next: "Write the stock that is left after the last teapot."
hints:
  - "Run `etcdctl member list -w table`, and read the STATUS column."
  - "Remove the `unstarted` member by its ID. Then run `ssh etcd-2 systemctl stop etcd` and `etcdctl put teapots 0`."
