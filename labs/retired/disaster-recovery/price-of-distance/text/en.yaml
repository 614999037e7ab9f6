terms:
  - { term: majority (quorum), chinese: 多数派 }
  - { term: election timeout, chinese: 选举超时 }
predictions:
  writes:
    ask: How long does the leader take to commit one write?
    options:
      leader-in-a: Leader in center 1
      leader-in-b: Leader in center 3
      after-a-fire: Leader in center 1, with center 2 down
      takes: milliseconds
  rate:
    ask: With the leader in center 3, how many sequential writes per second can one client make?
  election:
    ask: Which election timeout do you choose for the cluster on three continents?
checks:
  writes:
    title: The time for one write
    proves: The leader waits for the nearest quorum, which takes one round trip and one disk write.
  rate:
    title: The rate for one client
    proves: A sequential client's rate is one second divided by the time for one write.
  election:
    title: The election timeout
    proves: The leader survived three stalls and was replaced in time after it failed.
messages:
  writes:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: The leader needs two followers for a quorum. Take the round trip to the second-nearest available follower and add one disk write.
  writes/everybody:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: The leader does not wait for center 3 when nearer members complete the quorum. Use the round trip to center 2.
  writes/no-disk:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: That is only the round trip. A follower acknowledges after saving the write, so add the disk time.
  writes/as-before:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: Only three members remain, so the quorum now includes the one in center 3. Use that round trip.
  rate:
    expected: "{expected} per second"
    observed: "{answered}"
    next: Divide 1000 ms by the time for one write with the leader in center 3.
  rate/slogan:
    expected: "{expected} per second"
    observed: "{answered}"
    next: Such rates need many concurrent clients. This client waits for each reply, so divide 1000 ms by the time for one write.
  election/restless:
    expected: a stable leader
    observed: with {millis} ms, the members hold one election after another
    next: Votes take 200 ms to return, and new elections start before they arrive. Increase the timeout.
  election/nervous:
    expected: the same leader after a stall of 1.5 s
    observed: with {millis} ms, a follower started an election
    next: The timeout must outlast a stall. etcd recommends at least ten round trips.
  election/slow:
    expected: a new leader within 10 s of a failure
    observed: with {millis} ms, there was no leader by then
    next: A follower waits between one and two timeouts before it starts an election. Reduce the timeout.
phrases:
  ten-round-trips: ten round trips or more
hints:
  - The leader waits until three of the five members, including itself, have saved the write.
  - Add the 2 ms disk write to a round trip of either 1 ms or 30 ms. For the timeout, start from ten round trips.
  - The writes take 3 ms, 32 ms and 32 ms, which gives 31 writes per second. A timeout of 2000 ms works.
simplified:
  - Latency on each link is constant here, apart from the stalls.
