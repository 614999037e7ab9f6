terms:
  - { term: member, chinese: 成员 }
  - { term: majority (quorum), chinese: 多数派 }
  - { term: linearizable read, chinese: 线性一致读 }
predictions:
  deaths:
    ask: Which requests succeed?
    options:
      writes: Write
      gets: Ordinary read
      cached: Cached list
      three-one: 3 members, 1 down
      three-two: 3 members, 2 down
      four-one: 4 members, 1 down
      four-two: 4 members, 2 down
      five-two: 5 members, 2 down
      five-three: 5 members, 3 down
  back:
    ask: Two of three members were down, and one returns with its disk. What must you do to make writes work again?
    options:
      by-itself: "Nothing: the members elect a leader and continue"
      from-backup: Restore the cluster from the latest snapshot
      new-cluster: Build a new cluster to replace the old one
checks:
  writes:
    title: The column “Write”
    proves: Four members work, but they tolerate only one failure, like three.
  gets:
    title: The column “Ordinary read”
    proves: A linearizable read needs a quorum to confirm that the data is current.
  cached:
    title: The column “Cached list”
    proves: The API server answers these requests from its cache, until about half a minute after quorum is lost.
  back:
    title: You predicted how the cluster recovers
    proves: Losing quorum pauses etcd without losing data, so it resumes when a majority is back.
messages:
  writes:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: Count the members that are still running. Writes need more than half of all members, including the failed ones.
  writes/even:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: The quorum of four members is three, and only two are left.
  writes/odd:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: An even number of members works. Three of the four are running, which is a quorum.
  writes/half:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: Only two of five members are left, and the quorum is three.
  gets:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: An ordinary read is linearizable, so it needs a quorum just as a write does.
  gets/reads-go-on:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: An ordinary read must reflect the latest write. Without a quorum, a member cannot confirm that its data is current.
  cached:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: With resourceVersion=0, the API server can answer from its own cache.
  cached/nothing:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: resourceVersion=0 accepts stale data, so the API server answers from its cache without asking etcd.
  back/from-backup:
    expected: no action
    observed: a restore
    next: Both members still have their logs on disk. A restore is needed only when a majority is lost permanently.
  back/new-cluster:
    expected: no action
    observed: a new cluster
    next: Without a quorum, etcd waits. Once two of the three members can communicate, they elect a leader and continue.
hints:
  - For each row, check whether more than half of all members are still running.
  - Writes and ordinary reads need a quorum. A cached list needs only the API server.
  - The quorums for 3, 4 and 5 members are 2, 3 and 3. In the rows without a quorum only the cached list works. Recovery is automatic.
simplified:
  - Followers fail first here. If the leader failed first, writes would also pause for a second or two during the election.
