terms:
  - { term: "two sites, three centers", chinese: 两地三中心 }
  - { term: majority (quorum), chinese: 多数派 }
predictions:
  placement:
    ask: How many of the five members go in each center?
    options:
      centre-1: Center 1, city A
      centre-2: Center 2, city A
      centre-3: Center 3, city B
      members: members
  two-centres:
    ask: If you had only two data centers, which layout would survive the loss of either one?
    options:
      three-and-two: Three members in one and two in the other
      three-and-three: Three members in each
      none: No layout would
  city-a:
    ask: Four members are in city A and one is in city B. All of city A fails. What does the remaining member do?
    options:
      goes-on: It accepts writes on its own
      waits: It waits for the other members
      shrinks: It removes the others after a minute and continues
checks:
  any-centre:
    title: Writes survive the loss of any one center
    proves: Whichever center fails, the other two still hold a quorum.
  two-centres:
    title: Only two data centers
    proves: One of two sites holds at least half of the members, so losing it breaks the quorum.
  city-a:
    title: The loss of city A
    proves: A lone member cannot distinguish a disaster from a partition, so it waits.
messages:
  any-centre:
    expected: a successful write after center {centre} fails
    observed: "{left} members remained, but {quorum} are needed"
    next: Center {centre} holds too many members. Move some, so that the other two centers have a quorum without it.
  any-centre/not-five:
    expected: five members in total
    observed: "{total}"
    next: Enter a number for every center, using 0 for none. The numbers must add up to 5.
  two-centres/three-and-two:
    expected: no placement
    observed: three and two
    next: If the center with three members fails, two of five remain, and the quorum is three. Test each option against both failures.
  two-centres/three-and-three:
    expected: no placement
    observed: three and three
    next: The quorum of six members is four, and either failure leaves only three. Test each option against both failures.
  city-a/goes-on:
    expected: it waits
    observed: it goes on alone
    next: One of five is not a quorum. If the member continued alone during a mere partition, both cities would accept writes.
  city-a/shrinks:
    expected: it waits
    observed: it removes the other members
    next: Removing a member is a write, which needs a quorum. Only an administrator can rebuild the cluster from a minority.
hints:
  - The quorum of five is three, so three members must remain after each failure.
  - No center may hold more than two members.
  - Use two, two and one, in any order. No layout with two centers works, and a lone member waits.
simplified:
  - The API server is outside the three centers here. In practice, each center would run its own.
