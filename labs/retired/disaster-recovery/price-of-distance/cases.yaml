right:
  more-patient: { says: fifteen round trips, answers: { election: 3000 ms } }
  twenty-round-trips: { answers: { election: 4 s } }
  line-of-city-b:
    says: the disk disappears beside 30 ms
    answers:
      writes/leader-in-a/takes: "3"
      writes/leader-in-b/takes: "30"
      writes/after-a-fire/takes: "30"
      rate: "33"

wrong:
  waits-for-all:
    says: the leader waits for everybody
    answers: { writes/leader-in-a/takes: 32 ms }
    fails: writes
    message: writes/everybody
  line-only:
    says: the disk is forgotten
    answers: { writes/leader-in-a/takes: 1 ms }
    fails: writes
    message: writes/no-disk
  there-and-back-twice:
    says: two round trips
    answers: { writes/leader-in-b/takes: 62 ms }
    fails: writes
  one-way: { says: half the way, answers: { writes/leader-in-b/takes: 17 ms }, fails: writes }
  spare-centre:
    says: a fire changes nothing
    answers: { writes/after-a-fire/takes: 3 ms }
    fails: writes
    message: writes/as-before
  slogan: { says: a thousand per second, answers: { rate: "1000" }, fails: rate, message: rate/slogan }
  from-city-a: { says: the rate of city A, answers: { rate: "333" }, fails: rate }
  one-round-trip:
    says: one round trip is enough
    answers: { election: 200 ms }
    fails: election
    message: election/restless
  tenth:
    says: a tenth of a second
    answers: { election: 0.1 s }
    fails: election
    message: election/restless
  default:
    says: the default will do
    answers: { election: "1000" }
    fails: election
    message: election/nervous
  very-patient:
    says: as patient as possible
    answers: { election: 50 s }
    fails: election
    message: election/slow
  no-time:
    says: a word in place of a time
    answers: { election: long }
    fails: election
    message: unreadable
evidence:
  writes:
    arithmetic: "A write waits for the second-fastest follower: 1 + 2 ms, or 30 + 2 ms once that follower is 30 ms away."
  rate: { arithmetic: "1000 ms / 32 ms = 31." }
  election: { arithmetic: "2 s is longer than a stall and a round trip, 1.7 s, and twice that is still below 10 s." }
