schema: workbook.lab/v2
seed: 132
answer: predictions
picture: none
kind: ordering
claims: [001-36, 001-38, 002-85]
cluster: { workers: 1 }
reducedCluster: { controllers: [node-lifecycle, service-account] }

predictions:
  - { id: steps, kind: order, steps: [object, controller, established, write, rights, apply] }
  - { id: early, kind: choice, options: [both, refused, waits] }
  - { id: again, kind: choice, options: [created, unchanged, refused] }

runs:
  - steps:
      - kubectl apply -f both.yaml
      - observe: early
        cel: 'stderr.contains("no matches for kind") ? "refused" : "both"'
      - sleep 5
      - kubectl apply -f both.yaml
      - observe: again
        cel: 'stdout.contains("boat.") ? stdout.find(r"boat\.\S+ \w+").split(" ")[1] : "refused"'

# Whether the controller or the object is there first does not matter: a controller looks at what is there.
checks:
  - id: steps
    points: 4
    prediction: steps
    before:
      - [write, apply]
      - [apply, established]
      - [established, object]
      - [rights, controller]
      - [established, controller]
    diagnoses:
      - { pair: [established, object], message: too-early, misconception: crds/kind-exists-at-once }
      - { pair: [rights, controller], message: no-rights, misconception: crds/controllers-may-everything }
  - id: early
    points: 2
    prediction: early
    diagnoses:
      - { answer: both, misconception: crds/kind-exists-at-once }
      - { answer: waits, misconception: crds/objects-wait-for-their-kind }
  - id: again
    prediction: again
    diagnoses:
      - { answer: unchanged, misconception: crds/objects-wait-for-their-kind }
      - { answer: refused, misconception: crds/kind-exists-at-once }
