terms:
  - { term: leader, chinese: 领导者 }
  - { term: term, chinese: 任期 }
  - { term: follower, chinese: 跟随者 }
predictions:
  order:
    ask: Put the events in order, with the first at the top.
    options:
      crash: The leader crashes
      asks: A follower misses heartbeats and asks whether it would get votes
      stands: The follower increments the term and requests votes
      leads: A majority votes for the follower, which becomes the leader
      write: Client writes succeed again
      old-back: The old leader restarts and rejoins the cluster
  writes:
    ask: Does each write survive the crash?
    options:
      fate: Outcome
      survives: Survives
      lost: Lost
      leader-only: Only in the old leader's log
      on-majority: In a majority of logs, but the client has no response yet
      acknowledged: Confirmed to the client as created
  winner:
    ask: One follower lacks the last committed write. Which follower can become the leader?
    options:
      most-data: The one with the larger database
      anyone: The one that requests votes first
      most-recent-log: The one whose log has the write
checks:
  order:
    title: You ordered the events
    proves: Writes pause from the crash until a new leader has been elected.
  writes:
    title: You predicted which writes survive
    proves: A write is safe once a majority has it on disk, whether or not the client has been told.
  winner:
    title: You predicted who can be elected
    proves: Members refuse to vote for a candidate with an older log, which protects committed writes.
messages:
  order:
    expected: the order of a Raft election
    observed: “{first}” comes after “{second}”
    next: Start with the crash. Work out what a follower notices first, and what must exist before a write can be committed.
  order/writes-go-on:
    expected: a new leader before the next write
    observed: the write comes first
    next: Every write goes through the leader. Until one is elected, clients wait or time out.
  order/term-first:
    expected: the pre-vote before the new term
    observed: the new term comes first
    next: A follower first checks that it could win, so that a hopeless candidate does not disrupt the cluster with a new term.
  order/old-leads-again:
    expected: a new leader before the old one returns
    observed: the old leader returns first
    next: The followers hold an election within about two seconds. The old leader returns later and becomes a follower.
  writes:
    expected: "{expected}"
    observed: "{answered} for {row}"
    next: Check which surviving members have the entry, and whether a member without it could win the election.
  writes/leader-has-it:
    expected: lost
    observed: survives
    next: Neither follower has the entry, so the new leader's log replaces it. The client received no confirmation and must retry.
  writes/not-told:
    expected: survives
    observed: lost
    next: A majority has the entry, so only a member that has it can be elected. Whether the client was told makes no difference.
  writes/gone-with-it:
    expected: survives
    observed: lost
    next: The client is told only after a majority has the entry on disk, so a surviving member has it too.
  winner/most-data:
    expected: the one whose log has the write
    observed: the larger database
    next: Voters do not compare database sizes. They compare the term and position of the last log entry.
  winner/anyone:
    expected: the one whose log has the write
    observed: the one that asks first
    next: Asking first is not enough. The other follower refuses to vote for a candidate whose log is behind its own.
hints:
  - Followers cannot see the crash. They only notice that heartbeats have stopped.
  - "An election has three steps: pre-vote, new term, majority. A write is safe once a majority has stored it."
  - The order is crash, pre-vote, new term, new leader, writes, old leader returns. Only the write that never left the old leader is lost, and the follower with the newer log wins.
simplified:
  - The members and the API server run on separate machines one millisecond apart, and a disk write takes a few milliseconds.
