right:
  last-rule-first:
    says: the rules from the last to the first
    answers: { chances: { third: { chance: "1" }, second: { chance: 1/2 }, first: { chance: 1/3 } } }
  last-connection-first:
    says: the connections from the last to the first
    answers:
      draws: { middle: { pod: 10.244.1.13 }, late: { pod: 10.244.1.12 }, early: { pod: 10.244.1.11 } }
  about:
    says: a number near it, as chance would have it
    answers: { last: "98" }

wrong:
  equal-second:
    says: a third for each rule
    answers: { chances/second/chance: 1/3 }
    fails: chances
    message: chances/equal
  equal-third:
    says: a third for the last rule
    answers: { chances/third/chance: 1/3 }
    fails: chances
    message: chances/equal
  half-first: { says: the first rule takes half, answers: { chances/first/chance: 1/2 }, fails: chances }
  endpoint-first:
    says: the Pod's chain comes before the Service's
    answers: { way: [prerouting, services, endpoint, service, rewritten] }
    fails: way
  one-draw-late:
    says: 0.90 means the last Pod
    answers: { draws/late/pod: 10.244.1.13 }
    fails: draws
    message: draws/one-draw
  one-draw-middle:
    says: 0.40 means the Pod in the middle
    answers: { draws/middle/pod: 10.244.1.12 }
    fails: draws
    message: draws/one-draw
  early-elsewhere: { says: 0.20 is no third, answers: { draws/early/pod: 10.244.1.12 }, fails: draws }
  takes-all:
    says: a rule without a chance takes all
    answers: { last: "300" }
    fails: last
    message: last/takes-all
  half-of-all: { says: half of all for the last, answers: { last: "150" }, fails: last }

survivors:
  answer:last/one-more: about 100 was asked for, and chance may well give 101
  answer:last/one-less: about 100 was asked for, and chance may well give 99
evidence:
  chances: { recording: test/parity/data/keys/real-network.txt }
  way: { recording: test/parity/data/keys/real-network.txt }
  draws: { arithmetic: "0.20 < 1/3. 0.90 > 1/3 and 0.30 < 1/2. 0.40 > 1/3 and 0.80 > 1/2." }
  last: { recording: test/parity/data/keys/real-network.txt }
