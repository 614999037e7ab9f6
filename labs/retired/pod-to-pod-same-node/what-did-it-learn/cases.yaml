right:
  rows-reversed:
    says: the rows in reverse order
    answers:
      frames:
        new-a-asks-d: { decision: flood, learns: sender }
        d-pings-e: { decision: filter, learns: nothing }
        e-answers-d: { decision: filter, learns: sender }
        d-asks-e: { decision: flood, learns: nothing }
        a-pings-d: { decision: forward, learns: nothing }
        d-answers-a: { decision: forward, learns: sender }
        a-asks-d: { decision: flood, learns: sender }
  columns-reversed:
    says: the columns in reverse order
    answers:
      frames:
        a-asks-d: { learns: sender, decision: flood }
        d-answers-a: { learns: sender, decision: forward }
        a-pings-d: { learns: nothing, decision: forward }
        d-asks-e: { learns: nothing, decision: flood }
        e-answers-d: { learns: sender, decision: filter }
        d-pings-e: { learns: nothing, decision: filter }
        new-a-asks-d: { learns: sender, decision: flood }
  tried:
    says: tries something first
    commands:
      - ssh worker-1 bridge fdb show br br0

wrong:
  a-asks-d-decision-forward:
    says: "a-asks-d: decision forward"
    answers: { frames/a-asks-d/decision: forward }
    fails: decision
  d-answers-a-decision-flood:
    says: "d-answers-a: decision flood"
    answers: { frames/d-answers-a/decision: flood }
    fails: decision
    message: decision/still-flooded
  e-answers-d-decision-forward:
    says: "e-answers-d: decision forward"
    answers: { frames/e-answers-d/decision: forward }
    fails: decision
    message: decision/sent-back
  new-a-asks-d-decision-filter:
    says: "new-a-asks-d: decision filter"
    answers: { frames/new-a-asks-d/decision: filter }
    fails: decision
  a-asks-d-learns-receiver:
    says: "a-asks-d: learns receiver"
    answers: { frames/a-asks-d/learns: receiver }
    fails: learns
    message: learns/destination
  d-answers-a-learns-receiver:
    says: "d-answers-a: learns receiver"
    answers: { frames/d-answers-a/learns: receiver }
    fails: learns
    message: learns/destination
  new-a-asks-d-learns-nothing:
    says: "new-a-asks-d: learns nothing"
    answers: { frames/new-a-asks-d/learns: nothing }
    fails: learns
    message: learns/by-address
  a-pings-d-learns-sender:
    says: "a-pings-d: learns sender"
    answers: { frames/a-pings-d/learns: sender }
    fails: learns
  three-rows:
    says: a row for each machine that has spoken
    answers: { rows: 3 }
    fails: rows
    message: rows/by-address
  five-rows: { says: a row for each machine, answers: { rows: 5 }, fails: rows }
evidence:
  frames: { recording: test/parity/data/keys/lab-linux.txt }
  rows: { recording: test/parity/data/keys/lab-linux.txt }
