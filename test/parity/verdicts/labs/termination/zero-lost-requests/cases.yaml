wrong:
  readiness-only:
    says: readiness, and nothing before TERM
    edits:
      web.yaml: |
        -          lifecycle:
        -            preStop:
        -              sleep: { seconds: 10 }
    fails: no-lost
  short-pause:
    says: a pause of 1 s
    edits:
      web.yaml: |
        -              sleep: { seconds: 10 }
        +              sleep: { seconds: 1 }
    fails: no-lost
