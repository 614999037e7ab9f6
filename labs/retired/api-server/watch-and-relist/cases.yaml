right:
  in-capitals:
    says: the steps in capitals
    answers: { steps: [LIST, WATCH, CUT, CHANGES, FORGOTTEN, EXPIRED, RELIST, COMPARE] }
  in-words:
    says: the count with a Chinese measure word
    answers: { relisted: 2 个 }
  as-text: { says: the count as text, answers: { relisted: "2" } }

wrong:
  watch-first:
    says: watches before it lists
    answers: { steps: [watch, list, cut, changes, forgotten, expired, relist, compare] }
    fails: steps
    message: steps/watch-first
  compare-first:
    says: compares before it lists again
    answers: { steps: [list, watch, cut, changes, forgotten, expired, compare, relist] }
    fails: steps
  known-only-new:
    says: a short gap is not filled
    answers: { while-known: only-new }
    fails: while-known
    message: while-known/only-new
  known-expired:
    says: any gap is too old
    answers: { while-known: expired }
    fails: while-known
    message: while-known/expired
  all-replayed:
    says: everything is replayed
    answers: { old-version: replayed }
    fails: old-version
    message: old-version/replayed
  silent-gap:
    says: only new events, without a word
    answers: { old-version: only-new }
    fails: old-version
    message: old-version/only-new
  three:
    says: the deleted one is listed too
    answers: { relisted: 3 }
    fails: relisted
    message: relisted/deleted-too
  delete-event:
    says: a DELETED event comes later
    answers: { deleted: event }
    fails: deleted
    message: deleted/event
  never-noticed:
    says: nobody notices
    answers: { deleted: never }
    fails: deleted
    message: deleted/never
evidence:
  steps: { recording: test/parity/data/keys/lab-api.txt }
  while-known: { recording: test/parity/data/keys/api.txt }
  old-version: { recording: test/parity/data/keys/api.txt }
  relisted: { recording: test/parity/data/keys/lab-api.txt }
  deleted: { recording: test/parity/data/keys/lab-api.txt }
