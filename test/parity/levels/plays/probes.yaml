frozen-shop:
  wrong: no-mercy
  isTimed: true
  undo: &delete [kubectl delete -f shop.yaml --cascade=foreground]
  checks:
    spared: [{ measured: "kills.all(at, at > 22)" }]
    served: [{ measured: "lost.all(span, span[1] <= 39)" }]

slow-is-not-dead:
  wrong: two
  isTimed: true
  undo: *delete
  checks:
    killed: [{ measured: "size(kills) > 0 && kills[0] >= 8 && kills[0] <= 25" }]
    served: [{ measured: "lost.all(span, span[1] <= 36)" }]

endless-start:
  wrong: endless
  isTimed: true
  undo: *delete
  checks:
    killed: [{ measured: "size(kills) > 0 && kills[0] >= 11 && kills[0] <= 23" }]
    served: [{ measured: "lost.all(span, span[1] <= 90)" }]

crash-loop:
  wrong: reads-logs
  isTimed: true
  startsOver: [reference]
  substitutions:
    - text: '"kind":"change","pod":0,"change":"hang"'
      with: '"kind":"command","line":"kubectl exec deploy/shop -- /bin/pkill -STOP -P 1"'
      because: The stand-in for whoami hangs when its worker process is stopped.
  checks:
    cause: [{ printed: Liveness probe failed }]
    served: [&healthy { measured: "lost.all(span, span[0] >= 44)" }]
    killed: [*healthy, { measured: "size(kills) > 0 && kills[0] >= 50" }]

lying-probe:
  wrong: tests-nothing
  isTimed: true
  undo: *delete
  checks:
    killed: [{ measured: "size(kills) > 0 && kills[0] >= 11 && kills[0] <= 25" }]
    fooled: [{ measured: "(kills + probeFailures).all(at, at < 34)" }]

step-aside:
  wrong: renamed
  isTimed: true
  undo: *delete
  checks:
    spared: [{ measured: size(kills) == 0 }]
    served: [{ measured: "lost.all(span, span[1] <= 21)" }]
    returns: [{ measured: readyAtEnd == 2 }]

black-friday:
  wrong: no-readiness
  isTimed: true
  undo: *delete
  substitutions: [{ text: "database:5432", with: "192.168.64.3:5432", because: The database is a port on the node. }]
  checks:
    starts: [{ measured: "kills.all(at, at > 33) && lost.all(span, span[0] >= 33)" }]
    outage:
      - measured: (kills + probeFailures).all(at, at < 33 || at >= 49) && lost.all(span, span[1] <= 33 || span[0] >= 49)
    errors: [{ measured: "kills.all(at, at < 49 || at > 67) && lost.all(span, span[1] <= 60 || span[0] >= 67)" }]
    rush: [{ measured: "kills.all(at, at < 67 || at > 83) && lost.all(span, span[1] <= 67 || span[0] >= 83)" }]
    killed: [{ measured: "size(kills) > 0 && kills[0] >= 86 && kills[0] <= 106" }]
