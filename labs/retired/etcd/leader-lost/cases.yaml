right:
  rows-reversed:
    says: the rows from the last to the first
    answers:
      writes:
        acknowledged: { fate: survives }
        on-majority: { fate: survives }
        leader-only: { fate: lost }
  capitals:
    says: words with capitals
    answers:
      writes/leader-only/fate: " lost "
      writes/on-majority/fate: " survives "
      writes/acknowledged/fate: " survives "
  spaced: { says: a space behind an answer, answers: { winner: "most-recent-log " } }

wrong:
  write-first:
    says: writes go on without a leader
    answers: { order: [crash, write, asks, stands, leads, old-back] }
    fails: order
    message: order/writes-go-on
  stands-at-once:
    says: it stands before it asks
    answers: { order: [crash, stands, asks, leads, write, old-back] }
    fails: order
    message: order/term-first
  old-back-first:
    says: the old leader is back before there is a new one
    answers: { order: [crash, asks, stands, old-back, leads, write] }
    fails: order
    message: order/old-leads-again
  asks-before-crash:
    says: somebody asks before the crash
    answers: { order: [asks, crash, stands, leads, write, old-back] }
    fails: order
  leader-only-survives:
    says: what the leader had is safe
    answers: { writes/leader-only/fate: survives }
    fails: writes
    message: writes/leader-has-it
  majority-lost:
    says: what was not acknowledged is lost
    answers: { writes/on-majority/fate: lost }
    fails: writes
    message: writes/not-told
  acknowledged-lost:
    says: the leader takes everything with it
    answers: { writes/acknowledged/fate: lost }
    fails: writes
    message: writes/gone-with-it
  most-data:
    says: the member with the most data wins
    answers: { winner: most-data }
    fails: winner
    message: winner/most-data
  anyone:
    says: whoever asks first wins
    answers: { winner: anyone }
    fails: winner
    message: winner/anyone
evidence:
  order: { recording: test/parity/data/keys/lab-etcd.txt }
  writes: { recording: test/parity/data/keys/lab-etcd.txt }
  winner: { recording: test/parity/data/keys/lab-etcd.txt }
