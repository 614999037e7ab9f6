schema: workbook.lab/v2
version: 2
seed: 441
answer: files
simulatedOnly: process
cluster:
  nodes:
    - { name: worker-1, images: all }
editable: [job.yaml]
apply:
  - kubectl delete job,pod thumbnails --ignore-not-found
  - kubectl apply -f job.yaml
mayChange: []
durationSeconds: 45
checks:
  - id: batches
    points: 2
    conditions:
      - message: batches/parallel
        object: job/thumbnails
        field: spec.parallelism
        equals: 2
      - { object: job/thumbnails, field: status.succeeded, equals: 6 }
      - message: batches/work
        command: kubectl logs job/thumbnails
        matches: (?m)^batch finished$
  - id: retries
    conditions:
      - { object: job/thumbnails, field: spec.backoffLimit, equals: 3 }
      - message: retries/pods
        object: job/thumbnails
        field: spec.template.spec.restartPolicy
        equals: Never
      # A copy of the Job runs one batch at a time, and every attempt fails.
      - message: retries/attempts
        after:
          - >-
            kubectl get job thumbnails -o json | jq '.metadata = {name: "corrupt"} | .spec.parallelism = 1
            | del(.spec.selector, .spec.template.metadata, .spec.activeDeadlineSeconds, .spec.ttlSecondsAfterFinished)
            | .spec.template.spec.containers[].command = ["false"]' | kubectl create -f -
          - kubectl wait --for=condition=Failed job/corrupt --timeout=180s
        objects: pods
        selector: { job-name: corrupt }
        cel: >-
          objects.size() == 4
          && objects.all(p, p.metadata.labels[?"batch.kubernetes.io/job-completion-index"].orValue("0") == "0")
        observed: >-
          objects.filter(p, p.metadata.labels[?"batch.kubernetes.io/job-completion-index"].orValue("0") == "0").size() - 1
  - id: deadline
    conditions:
      - { object: job/thumbnails, field: spec.activeDeadlineSeconds, equals: 300 }
  - { id: others, scope: true }
