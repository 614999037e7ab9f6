level:
  comments:
    leader: Find the leader. The address of etcd-1 ends in .201
  cue: Click a member to stop or start it.
  learned: "**Raft.** Members refuse to elect a candidate whose log is behind theirs. The new leader replicates its log, so confirmed writes survive. But what does a member answer when it is cut off?"
terms:
  - { term: Raft, chinese: Raft 共识算法 }
  - { term: leader election, chinese: 领导者选举 }
checks:
  stopped:
    title: The leader is lost while `etcd-1` is behind
    proves: Any member can be stopped, even the leader.
  majority:
    title: A quorum can elect a new leader
    proves: An election needs a quorum.
  read:
    title: Then you read the key
    proves: A confirmed write outlives its leader.
messages:
  stopped:
    expected: a stopped leader
    observed: it is running
    happened: The followers start no election while the leader's heartbeats arrive.
    next: Which member sends them?
  caught-up:
    expected: an election while etcd-1 is behind
    observed: it was started under a leader
    happened: "With the leader running, log replication gives `etcd-1` the entries that it missed, so no write is at risk."
    next: Start over. What must happen before `etcd-1` starts?
  follower:
    expected: a stopped leader
    observed: a follower was stopped
    happened: "`{name}` was only a follower."
    next: Start it again. Which member is the leader?
  majority:
    expected: two running members
    observed: there is no quorum
    happened: etcd has no leader, because an election needs two votes.
    next: Which member could cast the second?
  read:
    expected: a read under the new leader
    observed: there was none
    happened: A quorum is running again, but `etcd-1` came with a shorter log, so it cannot win this election.
    next: Read the key.
  no-leader:
    expected: a read under the new leader
    observed: the read failed
    happened: The read failed, because the members had not yet elected a leader.
    next: Wait for the election (`sleep 10`), and read again.
  overwritten:
    expected: the value of the last write
    observed: it was changed before the read
    happened: You changed the key, so a read can no longer show whether the earlier write survived.
    next: Start over, and only read it.
  local:
    expected: a read under the new leader
    observed: a member's own copy
    happened: That serializable read showed one member's copy, which does not tell what the new leader has kept.
    next: Wait for the election (`sleep 10`), and read again.
  unreached:
    expected: a read under the new leader
    observed: no member responded
    happened: That request reached no running member.
    next: Check `--endpoints`, or leave it out.
  other-key:
    expected: a read under the new leader
    observed: there was none
    happened: That command neither read nor stored a value of `teapots`.
    next: Check its verb and its key.
  back:
    expected: a stopped leader
    observed: it is running again
    happened: That member is back, so the election did not need `etcd-1`.
    next: Stop the leader, and leave it stopped.
  stepped-down:
    expected: a stopped leader
    observed: it had already stepped down
    happened: "`{name}` had already stepped down, because it had lost its quorum."
    next: Start over, and stop the leader first.
hints:
  - Stop the leader, `etcd-2`, wait 5 seconds, and only then start `etcd-1`. After the election, run `etcdctl get teapots`.
simplified:
  - Elections are slowed down here. By default, one starts after 1 to 2 seconds.
  - A leader that stops cleanly hands over to a follower, which steps down within seconds if it has no quorum. Starting `etcd-1` before that counts here, but it then catches up without an election.
