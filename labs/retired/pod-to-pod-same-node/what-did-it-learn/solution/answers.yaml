frames:
  a-asks-d: { decision: flood, learns: sender }
  d-answers-a: { decision: forward, learns: sender }
  a-pings-d: { decision: forward, learns: nothing }
  d-asks-e: { decision: flood, learns: nothing }
  e-answers-d: { decision: filter, learns: sender }
  d-pings-e: { decision: filter, learns: nothing }
  new-a-asks-d: { decision: flood, learns: sender }
rows: 4
