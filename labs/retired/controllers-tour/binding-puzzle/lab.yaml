schema: workbook.lab/v2
version: 2
seed: 205
answer: files
picture: none
kind: calculation
claims: [004-66, 004-60]
cluster: { workers: 1, addOns: [local-path-provisioner] }
reducedCluster:
  controllers: [deployment, replica-set, endpoint-slice, garbage-collector, service-account, node-lifecycle, pv-binder]
files: [volumes.yaml, claims.yaml, app.yaml, archive.yaml]
editable: [archive.yaml]
setUp: [kubectl apply -f volumes.yaml]
# The volume controller goes through all claims every 15 s.
durationSeconds: 20

predictions:
  - id: bindings
    kind: table
    rows: [notes, team, films, cache]
    columns:
      - { id: now, kind: choice, options: [small, middle, large, shared, new-volume, waits] }
      - { id: later, kind: choice, options: [small, middle, large, shared, new-volume, waits] }

checks:
  - id: now
    points: 3
    prediction: bindings
    columns: [now]
    diagnoses:
      - { cell: notes/now, answer: large, message: largest, misconception: controllers-tour/largest-volume }
      - cell: team/now
        answer: small
        message: cuts
        misconception: controllers-tour/volumes-are-cut-to-size
      - cell: cache/now
        answer: new-volume
        message: at-once
        misconception: controllers-tour/claims-bind-at-once
      - cell: films/now
        answer: large
        message: too-small
        misconception: controllers-tour/volumes-are-cut-to-size
  - id: later
    points: 2
    prediction: bindings
    columns: [later]
    diagnoses:
      - cell: cache/later
        answer: waits
        message: still-waits
        misconception: controllers-tour/claims-bind-at-once
  - { id: bound, points: 3, code: true }
  - { id: size, guard: true, code: true }
