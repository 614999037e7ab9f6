schema: workbook.lab/v2
version: 2
seed: 201
answer: commands
claims: [000-10, 004-53, 004-54, 004-55]
cluster: { workers: 1 }
# Minutes pass, so that the three are clearly older than what comes later.
setUp: [kubectl apply -f web.yaml, sleep 300]
mayChange: [Pod default/web-*]
durationSeconds: 10
storyEvents: [ObjectReleased, ObjectAdopted]

predictions:
  - { id: running, kind: number, unit: count }
  - { id: traffic, kind: choice, options: [yes, no] }
  - { id: leaves, kind: choice, options: [returned, newest, none] }

runs:
  - steps:
      - show: kubectl get pods --show-labels
      - kubectl label pod web-2 app-
      - sleep 60
      - show: kubectl get pods --show-labels
      - observe: running
        cel: size(cluster.pods.filter(p, p.status.phase == "Running"))
      - show: kubectl get endpointslices
      - observe: traffic
        cel: cluster.endpointslices.exists(s, s.endpoints.exists(e, e.?targetRef.?name.orValue("") == "web-2"))
      - kubectl label pod web-2 app=web
      - sleep 10
      - show: kubectl get pods --show-labels
      - observe: leaves
        cel: >-
          ready.web > 3 ? "none" :
          cluster.pods.exists(p, p.metadata.name == "web-2" && !has(p.metadata.deletionTimestamp)) ? "newest" : "returned"

checks:
  - id: running
    prediction: running
    diagnoses:
      - { answer: 3, message: deleted, misconception: controllers/orphan-is-deleted }
  - id: traffic
    prediction: traffic
    diagnoses:
      - { answer: yes, misconception: controllers/owner-for-life }
  - id: leaves
    prediction: leaves
    diagnoses:
      - { answer: returned, misconception: controllers-tour/the-extra-one-goes }
      - { answer: none, misconception: controllers/strays-do-not-count }
  - id: aside
    points: 3
    about: pod/web-2
    conditions:
      - holds: events.exists(e, e.reason == "ObjectReleased" && e.facts.name == "web-2")
  - id: back
    points: 2
    about: pod/web-2
    conditions:
      - holds: >-
          events.exists(e, e.reason == "ObjectReleased" && e.facts.name == "web-2") &&
          [cluster.pods.filter(p, p.metadata.?labels.?app.orValue("") == "web" && !has(p.metadata.deletionTimestamp))].all(
          members, size(members) == 3 &&
          members.exists(p, p.metadata.name == "web-2" && size(p.metadata.?ownerReferences.orValue([])) > 0))
        observed: >-
          cluster.pods.filter(p, p.metadata.?labels.?app.orValue("") == "web" && !has(p.metadata.deletionTimestamp))
          .map(p, p.metadata.name).join(", ")
  - id: alive
    guard: true
    about: pod/web-2
    conditions:
      - holds: '!events.exists(e, e.reason == "ObjectDeleted" && e.kind == "Pod" && e.name == "web-2")'
      - { object: pod/web-2, field: status.containerStatuses.0.restartCount, equals: 0 }
prerequisites: { back: [aside] }
diagnoses:
  - { message: alive, checks: [aside, back], object: pod/web-2, absent: true }
