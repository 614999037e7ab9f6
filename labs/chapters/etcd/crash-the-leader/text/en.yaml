level:
  learned: "The sale survived: a majority had stored it, and a member that lacks it cannot win an election. But what if a member is cut off, and keeps talking?"
checks:
  stopped:
    title: The leader is stopped
    proves: Any member can be stopped, even the leader.
  majority:
    title: The others can elect a new one
    proves: An election needs a majority of all members.
  read:
    title: Then you read the stock
    proves: A confirmed write outlives its leader.
messages:
  stopped:
    expected: a stopped leader
    observed: it is running
    happened: The leader is still sending its heartbeats.
    next: Which member has the crown?
  all-awake:
    expected: a stopped leader
    observed: it is running
    happened: All three members are running, so etcd can spare one.
    next: Which member has the crown?
  follower:
    expected: a stopped leader
    observed: a follower was stopped
    happened: "`{name}` was not the leader."
    next: Start it again, and stop the member with the crown.
  majority:
    expected: two running members
    observed: there is no quorum
    happened: The leader is gone, and the shop has closed, because an election needs two votes.
    next: Who could cast the missing vote?
  read:
    expected: a read under the new leader
    observed: there was none
    happened: Two members are a majority, and one of them slept through the sale.
    next: See who gets the crown, and read the stock with `etcdctl get`.
  no-leader:
    expected: a read under the new leader
    observed: the read failed
    happened: The read failed, because the members had not yet agreed on a leader.
    next: Once a member has the crown, read again.
  overwritten:
    expected: the stock that the last sale left
    observed: it was changed before the read
    happened: "The stock was changed after the last sale, so a read can no longer show whether that sale survived."
    next: "Start over, and read the stock without writing it."
hints:
  - Start `etcd-1`, and stop the member with the crown. Then run `etcdctl get teapots`.
