right:
  rounded-down: { answers: { light-runs: 3, pod-ready: 33 } }
  with-decimals: { says: worked out from the sizes, answers: { light-runs: 3.4, pod-ready: 34.2 } }
  rounded-up: { answers: { light-runs: 4.2, pod-ready: 35 } }

wrong:
  light-waits:
    says: both start together, when the last image is there
    answers: { light-runs: 34 }
    fails: light-runs
    message: light-runs/waits
  light-at-once: { says: no time for a pull, answers: { light-runs: 0 }, fails: light-runs }
  ready-with-one:
    says: ready with the first container
    answers: { pod-ready: 4 }
    fails: pod-ready
    message: pod-ready/one-is-enough
  ready-in-parallel:
    says: pulls side by side and nothing else
    answers: { pod-ready: 30 }
    fails: pod-ready
  together:
    says: nothing runs before all images are there
    answers: { states/at-15/light: waiting }
    fails: containers
    message: containers/together
  quick-heavy:
    says: the heavy one runs too
    answers: { states/at-15/heavy: running }
    fails: containers
    message: containers/in-parallel
  phase-running:
    says: phase Running with the first container
    answers: { states/at-15/phase: running }
    fails: phase
    message: phase/one-is-enough
  phase-pending: { says: phase Pending to the end, answers: { states/at-40/phase: pending }, fails: phase }
  live-status:
    says: the API shows the first container at once
    answers: { states/at-15/shown: 1/2 }
    fails: shown
    message: shown/live
  ready-early:
    says: ready with the first container
    answers: { states/at-15/shown: 2/2 }
    fails: shown
    message: shown/one-is-enough

standard: [answers]

harmless:
  seconds: { says: with the unit, answers: { light-runs: 4 s, pod-ready: 34s } }
  go-duration: { says: as Kubernetes prints durations, answers: { pod-ready: 0m34s } }
evidence:
  light-runs: { recording: test/parity/data/keys/real-pods.txt }
  pod-ready: { recording: test/parity/data/keys/real-pods.txt }
  states: { recording: test/parity/data/keys/real-pods.txt }
