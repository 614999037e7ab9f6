right:
  without-timeout: { says: the timeout left out, answers: { hang: 30, delay: 15 } }
  rounded:
    says: rounded values
    answers: { hang: 30, delay: 20, slow-start: 45, delayed-ready: 25, budget: 25 }
  on-average:
    says: half a period less than the worst case
    answers: { hang: 26, unready: 12.5, delay: 14.5 }

wrong:
  hang-one-failure:
    says: "forgets failureThreshold: 10 + 1 s"
    answers: { hang: 11 }
    fails: hang
    message: hang/one-failure
  hang-at-once:
    says: "the next probe kills: 10 s"
    answers: { hang: 10 s }
    fails: hang
    message: hang/one-failure
  unready-one-failure:
    says: "forgets failureThreshold: 5 s"
    answers: { unready: 5 }
    fails: unready
    message: unready/one-failure
  delay-again:
    says: counts initialDelaySeconds again
    answers: { delay: 47 }
    fails: delay
    message: delay/delay-again
  delay-one-failure:
    says: "forgets failureThreshold: 5 + 2 s"
    answers: { delay: 7 }
    fails: delay
    message: delay/one-failure
  slow-start-whole-budget:
    says: waits for the whole budget
    answers: { slow-start: 5 min }
    fails: slow-start
    message: slow-start/whole-budget
  slow-start-once:
    says: the startup probe runs once, at the start
    answers: { slow-start: 0 }
    fails: slow-start
    message: slow-start/once
  delayed-ready-no-delay:
    says: ready as soon as the app listens
    answers: { delayed-ready: 3 }
    fails: delayed-ready
    message: delayed-ready/no-delay
  budget-once:
    says: killed at the first failure
    answers: { budget: 5 s }
    fails: budget
    message: budget/once
  budget-waits:
    says: waits until the app listens
    answers: { budget: 300 }
    fails: budget
    message: budget/waits

standard: []

harmless:
  seconds: { says: with the unit, answers: { hang: 31 s } }
  no-space: { says: the unit without a space, answers: { hang: 31s } }
  in-words: { says: the unit written out, answers: { hang: 31 seconds } }
  minutes: { says: in minutes, answers: { slow-start: 0.8 min } }
  milliseconds: { says: in milliseconds, answers: { unready: 15000 ms } }
  chinese: { says: a Chinese unit, answers: { delay: 17 秒 } }
  about: { says: with a tilde, answers: { hang: ~31 s } }
  decimal-comma: { says: a decimal comma, answers: { unready: "15,0" } }
  go-duration: { says: as Kubernetes prints durations, answers: { slow-start: 0m50s } }
evidence:
  hang: { recording: test/parity/data/keys/real-pods.txt }
  unready: { recording: test/parity/data/keys/real-pods.txt }
  delay: { recording: test/parity/data/keys/real-pods.txt }
  slow-start: { recording: test/parity/data/keys/real-pods.txt }
  delayed-ready: { recording: test/parity/data/keys/real-pods.txt }
  budget: { recording: test/parity/data/keys/real-pods.txt }
