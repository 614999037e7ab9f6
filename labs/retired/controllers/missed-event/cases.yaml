right:
  pods: { says: the counts with their word, answers: { matching: 4 pods, total: 5 pods } }
  chinese:
    says: the counts with a Chinese measure word
    answers: { matching: 4 个, created: 3 个 }
  texts:
    says: the counts as texts
    answers: { meanwhile: "1", matching: "4", created: "3", deleted: "0", total: "5" }

wrong:
  healed:
    says: the Pods are replaced meanwhile
    answers: { meanwhile: 4 }
    fails: meanwhile
    message: meanwhile/healed
  not-counted: { says: the relabelled Pod still counts, answers: { meanwhile: 2 }, fails: meanwhile }
  five:
    says: the first scaling is carried out too
    answers: { matching: 5 }
    fails: matching
    message: matching/five
  lost: { says: what was missed is lost, answers: { matching: 3 }, fails: matching, message: matching/lost }
  replays:
    says: creates for every event
    answers: { created: 4 }
    fails: created
    message: created/replayed
  one-only:
    says: replaces the deleted Pod only
    answers: { created: 1 }
    fails: created
    message: created/one
  scales-down:
    says: scales 5 to 4 by a deletion
    answers: { deleted: 1 }
    fails: deleted
    message: deleted/replayed
  orphan-gone:
    says: the orphan is not there
    answers: { total: 4 }
    fails: total
    message: total/orphan-gone
  orphan-deleted:
    says: the orphan is deleted
    answers: { orphan: deleted }
    fails: orphan
    message: orphan/deleted
  orphan-owned:
    says: the orphan keeps its owner
    answers: { orphan: still-owned }
    fails: orphan
    message: orphan/still-owned

standard: [answers]
evidence:
  meanwhile: { recording: test/parity/data/keys/labs.txt }
  matching: { recording: test/parity/data/keys/labs.txt }
  created: { recording: test/parity/data/keys/labs.txt }
  deleted: { recording: test/parity/data/keys/labs.txt }
  total: { recording: test/parity/data/keys/labs.txt }
  orphan: { recording: test/parity/data/keys/controllers.txt }
