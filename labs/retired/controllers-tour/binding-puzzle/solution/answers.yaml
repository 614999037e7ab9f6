bindings:
  notes: { now: middle, later: middle }
  team: { now: shared, later: shared }
  films: { now: waits, later: waits }
  cache: { now: waits, later: new-volume }
