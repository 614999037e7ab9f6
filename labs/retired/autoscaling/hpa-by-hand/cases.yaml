right:
  text:
    says: as text
    answers:
      sizes:
        busy: { replicas: "5" }
        nearly: { replicas: "3" }
        limited: { replicas: "4" }
        two-metrics: { replicas: "3" }
        capped: { replicas: "4" }
        careful: { replicas: "4" }
        idle: { replicas: "3" }
        idle-hasty: { replicas: "1" }
        no-requests: { replicas: "2" }
        one-waits: { replicas: "2" }
  replicas:
    says: with the word replicas
    answers:
      sizes:
        busy: { replicas: 5 replicas }
        nearly: { replicas: 3 replicas }
        limited: { replicas: 4 replicas }
        two-metrics: { replicas: 3 replicas }
        capped: { replicas: 4 replicas }
        careful: { replicas: 4 replicas }
        idle: { replicas: 3 replicas }
        idle-hasty: { replicas: 1 replicas }
        no-requests: { replicas: 2 replicas }
        one-waits: { replicas: 2 replicas }
  pods:
    says: with the word Pods
    answers:
      sizes:
        busy: { replicas: 5 Pods }
        nearly: { replicas: 3 Pods }
        limited: { replicas: 4 Pods }
        two-metrics: { replicas: 3 Pods }
        capped: { replicas: 4 Pods }
        careful: { replicas: 4 Pods }
        idle: { replicas: 3 Pods }
        idle-hasty: { replicas: 1 Pods }
        no-requests: { replicas: 2 Pods }
        one-waits: { replicas: 2 Pods }

wrong:
  rounds-down:
    says: 4.2 Pods are 4
    answers: { sizes/busy/replicas: 4 }
    fails: ratio
    message: ratio/rounds-down
  no-tolerance:
    says: 108 % of the target is too much
    answers: { sizes/nearly/replicas: 4 }
    fails: ratio
    message: ratio/every-change-counts
  of-limits:
    says: 200m of a limit of 1 CPU are 20 %
    answers: { sizes/limited/replicas: 1 }
    fails: ratio
    message: ratio/share-of-limits
  of-limits-later:
    says: 20 %, and it shrinks later
    answers: { sizes/limited/replicas: 2 }
    fails: ratio
    message: ratio/share-of-limits
  cpu-only:
    says: CPU is content, memory does not count
    answers: { sizes/two-metrics/replicas: 2 }
    fails: bounds
    message: bounds/one-metric-decides
  no-maximum:
    says: forgets maxReplicas
    answers: { sizes/capped/replicas: 15 }
    fails: bounds
    message: bounds/always-enough
  no-policy:
    says: forgets the policy
    answers: { sizes/careful/replicas: 6 }
    fails: bounds
    message: bounds/always-enough
  at-once:
    says: idle Pods go at once
    answers: { sizes/idle/replicas: 1 }
    fails: patience
    message: patience/shrinks-at-once
  always-waits:
    says: waits although the window is 0
    answers: { sizes/idle-hasty/replicas: 3 }
    fails: patience
  without-requests:
    says: 200m is much, so it grows
    answers: { sizes/no-requests/replicas: 10 }
    fails: doubt
    message: doubt/use-alone-counts
  pending-is-busy:
    says: "100 % of the target of 50 %: twice as many"
    answers: { sizes/one-waits/replicas: 4 }
    fails: doubt
    message: doubt/waiting-pods-work

standard: []

harmless:
  spaces:
    says: spaces around the number
    answers:
      sizes:
        busy: { replicas: " 5 " }
        nearly: { replicas: " 3 " }
        limited: { replicas: " 4 " }
        two-metrics: { replicas: " 3 " }
        capped: { replicas: " 4 " }
        careful: { replicas: " 4 " }
        idle: { replicas: " 3 " }
        idle-hasty: { replicas: " 1 " }
        no-requests: { replicas: " 2 " }
        one-waits: { replicas: " 2 " }
  trailing:
    says: a space behind it
    answers:
      sizes:
        busy: { replicas: "5 " }
        nearly: { replicas: "3 " }
        limited: { replicas: "4 " }
        two-metrics: { replicas: "3 " }
        capped: { replicas: "4 " }
        careful: { replicas: "4 " }
        idle: { replicas: "3 " }
        idle-hasty: { replicas: "1 " }
        no-requests: { replicas: "2 " }
        one-waits: { replicas: "2 " }
  leading:
    says: a space before it
    answers:
      sizes:
        busy: { replicas: " 5" }
        nearly: { replicas: " 3" }
        limited: { replicas: " 4" }
        two-metrics: { replicas: " 3" }
        capped: { replicas: " 4" }
        careful: { replicas: " 4" }
        idle: { replicas: " 3" }
        idle-hasty: { replicas: " 1" }
        no-requests: { replicas: " 2" }
        one-waits: { replicas: " 2" }
  tab:
    says: a tab behind it
    answers:
      sizes:
        busy: { replicas: "5\t" }
        nearly: { replicas: "3\t" }
        limited: { replicas: "4\t" }
        two-metrics: { replicas: "3\t" }
        capped: { replicas: "4\t" }
        careful: { replicas: "4\t" }
        idle: { replicas: "3\t" }
        idle-hasty: { replicas: "1\t" }
        no-requests: { replicas: "2\t" }
        one-waits: { replicas: "2\t" }
  chinese:
    says: with a Chinese measure word
    answers:
      sizes:
        busy: { replicas: 5 个 }
        nearly: { replicas: 3 个 }
        limited: { replicas: 4 个 }
        two-metrics: { replicas: 3 个 }
        capped: { replicas: 4 个 }
        careful: { replicas: 4 个 }
        idle: { replicas: 3 个 }
        idle-hasty: { replicas: 1 个 }
        no-requests: { replicas: 2 个 }
        one-waits: { replicas: 2 个 }
  no-space:
    says: a word without a space
    answers:
      sizes:
        busy: { replicas: 5replicas }
        nearly: { replicas: 3replicas }
        limited: { replicas: 4replicas }
        two-metrics: { replicas: 3replicas }
        capped: { replicas: 4replicas }
        careful: { replicas: 4replicas }
        idle: { replicas: 3replicas }
        idle-hasty: { replicas: 1replicas }
        no-requests: { replicas: 2replicas }
        one-waits: { replicas: 2replicas }
  one-word:
    says: in the singular
    answers:
      sizes:
        busy: { replicas: 5 replica }
        nearly: { replicas: 3 replica }
        limited: { replicas: 4 replica }
        two-metrics: { replicas: 3 replica }
        capped: { replicas: 4 replica }
        careful: { replicas: 4 replica }
        idle: { replicas: 3 replica }
        idle-hasty: { replicas: 1 replica }
        no-requests: { replicas: 2 replica }
        one-waits: { replicas: 2 replica }
  reversed:
    says: the rows in reverse order
    answers:
      sizes:
        one-waits: { replicas: 2 }
        no-requests: { replicas: 2 }
        idle-hasty: { replicas: 1 }
        idle: { replicas: 3 }
        careful: { replicas: 4 }
        capped: { replicas: 4 }
        two-metrics: { replicas: 3 }
        limited: { replicas: 4 }
        nearly: { replicas: 3 }
        busy: { replicas: 5 }
evidence:
  sizes: { recording: test/parity/data/keys/lab-api.txt }
