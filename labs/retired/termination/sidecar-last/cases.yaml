right:
  rounded-up: { answers: { calm: 15 } }
  rounded-down: { answers: { calm: 13.5 } }
  a-little-later:
    says: with the time to notice an end
    answers: { late/logger/signal: 29.5, late/proxy/signal: 30.5 }

wrong:
  app-first:
    says: the app starts first
    answers: { start-order: [app, proxy, logger] }
    fails: start-order
  logger-first: { says: by name, answers: { start-order: [logger, proxy, app] }, fails: start-order }
  same-order:
    says: stopped as started
    answers: { stop-order: [proxy, logger, app] }
    fails: stop-order
    message: stop-order/sidecars-first
  forward:
    says: the app, then the sidecars as started
    answers: { stop-order: [app, proxy, logger] }
    fails: stop-order
    message: stop-order/same-order
  together:
    says: "all at once: the slowest counts"
    answers: { calm: 5 }
    fails: calm
    message: calm/all-at-once
  only-the-app: { says: the app's time alone, answers: { calm: 4 }, fails: calm, message: calm/all-at-once }
  whole-grace: { says: always the whole grace, answers: { calm: 30 }, fails: calm }
  signal-at-once:
    says: all get the signal at once
    answers: { late/logger/signal: 0, late/proxy/signal: 0 }
    fails: late-signal
    message: late-signal/all-at-once
  proxy-after-logger:
    says: the proxy waits for the logger's 5 s
    answers: { late/proxy/signal: 34 }
    fails: late-signal
  own-grace:
    says: each sidecar gets its 5 s
    answers: { late/logger/code: "0", late/proxy/code: "0" }
    fails: late-code
    message: late-code/own-grace
  term-ends:
    says: TERM ends them
    answers: { late/logger/code: "143", late/proxy/code: "143" }
    fails: late-code

standard: [answers]

harmless:
  seconds: { says: with the unit, answers: { calm: 14 s } }
  texts:
    says: numbers of the table as text
    answers: { late: { proxy: { code: "137", signal: 30 s }, logger: { code: "137", signal: 29s } } }
evidence:
  start-order: { recording: test/parity/data/keys/real-pods.txt }
  stop-order: { recording: test/parity/data/keys/real-pods.txt }
  calm: { recording: test/parity/data/keys/real-pods.txt }
  late: { recording: test/parity/data/keys/real-pods.txt }
