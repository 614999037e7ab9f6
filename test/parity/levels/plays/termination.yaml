save-the-requests:
  wrong: short-pause
  isTimed: true
  undo: &delete [kubectl delete -f web.yaml --ignore-not-found --cascade=foreground]
  checks:
    no-lost: &no-lost [{ measured: size(lost) == 0 }]
    in-time: [{ measured: "exits[0].seconds <= 7.5 && exits[0].code == 0" }]

catch-it-terminating:
  wrong: table
  startsOver: [reference]
  checks:
    deleted: [{ object: pod/web, cel: has(object.metadata.deletionTimestamp) }]
    terminating: [{ printed: web +1/1 +Terminating }]
    endpoint: [{ printed: "Ready: +false" }]

get-it-killed:
  wrong: just-in-time
  isTimed: true
  undo: *delete
  checks:
    killed: [{ measured: "exits[0].code == 137 && exits[0].seconds < 11" }]
    no-lost: *no-lost
    same-grace: [{ measured: "exits[0].grace == 10" }]

slow-proxy:
  wrong: pause-only
  isTimed: true
  undo: *delete
  checks:
    no-lost: *no-lost
    finishes: &finishes [{ measured: "exits[0].code == 0" }]
    in-time: [{ measured: "exits[0].seconds <= 13" }]

silent-hook:
  wrong: only-events
  isTimed: true
  checks:
    warning: [{ printed: FailedPreStopHook }]
    cause: [{ printed: "sleep.: executable file not found" }]
    no-lost: *no-lost

past-the-shell:
  wrong: short-grace
  isTimed: true
  undo: *delete
  checks:
    finishes: *finishes
    in-time: [{ measured: "exits[0].seconds <= 11" }]
    no-lost: *no-lost

beat-the-clock:
  wrong: two-waves
  isTimed: true
  undo: *delete
  checks:
    in-time: [{ measured: size(exits) == 4 && allReadyAt <= 3 + 6 }]
    enough: &three-ready [{ measured: readyMin >= 3 }]
    room: [{ measured: podsMax <= 7 }]

zero-downtime:
  wrong: no-hook
  isTimed: true
  undo: *delete
  checks:
    enough: *three-ready
    no-lost: *no-lost
    finishes: [{ measured: "exits.all(exit, exit.?code.orValue(0) != 137)" }]
    in-time: [{ measured: allReadyAt <= 3 + 15 }]
