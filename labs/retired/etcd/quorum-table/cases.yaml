right:
  numbers:
    says: numbers in place of texts
    answers:
      table:
        "1": { quorum: 1, tolerates: 0 }
        "2": { quorum: 2, tolerates: 0 }
        "3": { quorum: 2, tolerates: 1 }
        "4": { quorum: 3, tolerates: 1 }
        "5": { quorum: 3, tolerates: 2 }
        "6": { quorum: 4, tolerates: 2 }
        "7": { quorum: 4, tolerates: 3 }
        "8": { quorum: 5, tolerates: 3 }
        "9": { quorum: 5, tolerates: 4 }
      size: 5
  from-nine:
    says: the rows from the last to the first
  tolerates-first:
    says: the columns in the other order
    answers:
      table:
        "1": { tolerates: "0", quorum: "1" }
        "2": { tolerates: "0", quorum: "2" }
        "3": { tolerates: "1", quorum: "2" }
        "4": { tolerates: "1", quorum: "3" }
        "5": { tolerates: "2", quorum: "3" }
        "6": { tolerates: "2", quorum: "4" }
        "7": { tolerates: "3", quorum: "4" }
        "8": { tolerates: "3", quorum: "5" }
        "9": { tolerates: "4", quorum: "5" }

wrong:
  four-tolerates-two:
    says: four members survive two deaths
    answers: { table/4/tolerates: "2" }
    fails: tolerates
    message: tolerates/even
  two-tolerate-one:
    says: two members survive one death
    answers: { table/2/tolerates: "1" }
    fails: tolerates
    message: tolerates/even
  half-of-four:
    says: half is enough
    answers: { table/4/quorum: "2" }
    fails: quorum
    message: quorum/half
  half-of-two:
    says: one of two is enough
    answers: { table/2/quorum: "1" }
    fails: quorum
    message: quorum/one-is-enough
  nine-quorum: { says: a miscount, answers: { table/9/quorum: "6" }, fails: quorum }
  one-tolerates-one:
    says: a single member that may die
    answers: { table/1/tolerates: "1" }
    fails: tolerates
  four: { says: four members for two deaths, answers: { size: "4" }, fails: size, message: size/four }
  four-dies: { says: "four members, tried", answers: { size: "4" }, fails: survives }
  six: { says: "six, to be on the safe side", answers: { size: "6" }, fails: size, message: size/six }
  three: { says: three members for two deaths, answers: { size: "3" }, fails: survives }
  refused:
    says: four members cannot be started
    answers: { fourth: refused }
    fails: fourth
    message: fourth/refused
  faster:
    says: a fourth member shares the work
    answers: { fourth: faster }
    fails: fourth
    message: fourth/faster
  two:
    says: with four, two may die
    answers: { fourth: two-may-die }
    fails: fourth
    message: fourth/two-may-die

harmless:
  spaced: { says: a space around a number, answers: { size: " 5 " } }

redundant:
  survives: "it builds the cluster that was named and kills two members: the run is what convinces"
evidence:
  table: { recording: test/parity/data/keys/lab-etcd.txt }
  size: { recording: test/parity/data/keys/lab-etcd.txt }
  fourth: { recording: test/parity/data/keys/lab-etcd.txt }
