schema: workbook.lab/v2
seed: 111
answer: predictions
claims: [000-93, 000-94, 000-95, 000-96, 000-97, 000-98, 000-99, 000-100, 000-101, 000-105]
cluster: { workers: 1 }
reducedCluster: true
durationSeconds: 1

predictions:
  - { id: bad-row, kind: choice, options: [a, b, c, d, e] }
  - { id: why, kind: choice, options: [octet, order, mask] }
  - id: classes
    kind: table
    rows: [a, b, c, d, e]
    columns:
      - { id: bits, kind: text }
      - { id: from, kind: number, unit: count }
      - { id: to, kind: number, unit: count }
      - { id: mask, kind: number, unit: count }
    given: { d: { mask: none }, e: { mask: none } }
  - { id: loopback, kind: number, unit: count }

checks:
  - { id: bad-row, prediction: bad-row }
  - { id: why, prediction: why }
  - { id: bits, points: 2, prediction: classes, columns: [bits] }
  - id: ranges
    points: 3
    prediction: classes
    columns: [from, to]
    diagnoses:
      - { cell: b/from, answer: 127, message: b-at-127, misconception: ip-classes/127-is-ordinary }
      - { cell: b/from, answer: 126, message: b-at-127, misconception: ip-classes/127-is-ordinary }
      - { cell: a/to, answer: 128, message: a-to-128, misconception: ip-classes/127-is-ordinary }
  - { id: masks, prediction: classes, columns: [mask] }
  - id: loopback
    prediction: loopback
    diagnoses:
      - { answer: 0, message: zero, misconception: ip-classes/127-is-ordinary }
      - { answer: 126, message: one-two-six, misconception: ip-classes/127-is-ordinary }
