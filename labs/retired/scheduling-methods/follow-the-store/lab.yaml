schema: workbook.lab/v2
answer: files
editable: [reader.yaml]
setUp:
  - kubectl cordon worker-1
  - kubectl run store --image=workbook.example/web-app:1.0 --labels=app=store
  - sleep 15
  - kubectl uncordon worker-1
durationSeconds: 30
simulatedOnly: whole-cluster
checks:
  - id: ready
    guard: true
    conditions:
      - { object: deployment/reader, field: status.readyReplicas, equals: 1 }
      - message: ready/image
        object: deployment/reader
        field: spec.template.spec.containers.*.image
        equals: workbook.example/web-app:1.0
  - { id: follows, points: 2, code: true }
  - { id: only-there, code: true }
