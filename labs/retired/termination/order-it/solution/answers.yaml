order: [ marked, hook, slice-marked, rules, term, exit, network-gone, final-phase, slice-emptied, object-gone ]
lanes:
  hook: node
  term: node
  exit: node
  network-gone: node
  slice-marked: service
  rules: service
  slice-emptied: service
pairs:
  rules-hook: { order: open }
  rules-term: { order: open }
  hook-term: { order: first }
  exit-object: { order: first }
  phase-slice: { order: first }
