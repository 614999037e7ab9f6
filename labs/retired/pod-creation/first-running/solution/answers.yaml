light-runs: 4
pod-ready: 34
states:
  at-2: { light: waiting, heavy: waiting, phase: pending, shown: 0/2 }
  at-15: { light: running, heavy: waiting, phase: pending, shown: 0/2 }
  at-40: { light: running, heavy: running, phase: running, shown: 2/2 }
