terms:
  - { term: majority (quorum), chinese: 多数派 }
predictions:
  table:
    ask: Work out the quorum, and how many members can fail.
    options:
      quorum: Quorum
      tolerates: Failures tolerated
  size:
    ask: What is the smallest number of members that tolerates two failures?
  fourth:
    ask: A three-member cluster gains a fourth member. What changes?
    options:
      two-may-die: It now tolerates two failures
      only-the-quorum: The quorum rises to three, and it still tolerates one failure
      faster: Writes get faster because the members share the work
      refused: etcd rejects the member because the number must be odd
checks:
  quorum:
    title: The column “Quorum”
    proves: A quorum is more than half of all configured members.
  tolerates:
    title: The column “Failures tolerated”
    proves: The failure tolerance is the number of members minus the quorum.
  survives:
    title: Your cluster survives two failures
    proves: A write succeeded after two members were stopped.
  size:
    title: Your cluster is as small as possible
    proves: An even size tolerates no more failures than the odd size below it.
  fourth:
    title: You predicted the effect of a fourth member
    proves: Each write needs one more confirmation, and the failure tolerance stays the same.
messages:
  quorum:
    expected: "{expected} for {row} members"
    observed: you answered {answered}
    next: Halve the number of members, round down, and add one.
  quorum/half:
    expected: "{expected} for {row} members"
    observed: you answered {answered}
    next: Exactly half is not enough, because both halves of a split cluster could then accept writes. Add one.
  quorum/one-is-enough:
    expected: "{expected} for {row} members"
    observed: you answered {answered}
    next: If one of two members were enough, both could accept different writes during a network split. A quorum is more than half.
  tolerates:
    expected: "{expected} for {row} members"
    observed: you answered {answered}
    next: Subtract the quorum from the number of members.
  tolerates/even:
    expected: "{expected} for {row} members"
    observed: you answered {answered}
    next: If half of the members fail, the remaining half is not a majority. Subtract the quorum from the number of members.
  survives:
    expected: a successful write after two failures
    observed: "{left} of {size} members were left, but the quorum is {quorum}"
    next: Find the smallest size that tolerates two failures.
  survives/no-size:
    expected: a whole number from 1 to 9
    observed: no usable number
    next: Enter the smallest number of members that tolerates two failures.
  size:
    expected: "{expected}"
    observed: "{answered}"
    next: Find the smallest size that tolerates two failures.
  size/four:
    expected: "{expected}"
    observed: "{answered}"
    next: Four members need a quorum of three, but two failures leave only two.
  size/six:
    expected: "{expected}"
    observed: "{answered}"
    next: Six members do tolerate two failures, but so does a smaller cluster. Check the row above.
  size/three:
    expected: "{expected}"
    observed: "{answered}"
    next: Three members need a quorum of two, but two failures leave only one.
  fourth/two-may-die:
    expected: only the quorum changes
    observed: two failures tolerated
    next: Compare the rows for 3 and 4. The quorum grows by one as well, so no spare member is gained.
  fourth/faster:
    expected: only the quorum changes
    observed: writes get faster
    next: Every member stores every write, and the leader now has to wait for one more confirmation.
  fourth/refused:
    expected: only the quorum changes
    observed: the member is rejected
    next: etcd runs with any number of members. An odd number is only a recommendation.
hints:
  - Count the quorum among all members, including those that are down.
  - For n members, the quorum is n / 2 rounded down, plus one. The failure tolerance is n minus the quorum.
  - The quorums for 1 to 9 members are 1, 2, 2, 3, 3, 4, 4, 5, 5. The tolerances are 0, 0, 1, 1, 2, 2, 3, 3, 4.
simplified:
  - Every member here votes. etcd also supports learners, which copy the log but do not count toward the quorum.
