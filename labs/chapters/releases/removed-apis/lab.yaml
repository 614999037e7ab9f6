schema: workbook.lab/v2
seed: 493
answer: files
simulatedOnly: add-ons
cluster:
  nodes: [{ name: worker-1, images: all }]
  addOns: [ingress-controller]
  loadBalancers: [203.0.113.10]
editable: [catalog.yaml]
setUp: [sleep 5]
durationSeconds: 6

picture:
  view: versions
  file: catalog.yaml
  tests:
    - kind: Deployment
      label: replicas
      command: kubectl get deployment catalog -o jsonpath={.status.readyReplicas}
      matches: ^2$
    - kind: Ingress
      label: /books/42
      command: "curl -s -m 2 -o /dev/null -w '%{http_code}' -H 'Host: library.example' 203.0.113.10/books/42"
      matches: ^200$
      why: &rule "kubectl get ingress catalog -o jsonpath='{..pathType} {..path} → :{..service.port.*}'"
    - kind: Ingress
      label: /admin
      command: "curl -s -m 2 -o /dev/null -w '%{http_code}' -H 'Host: library.example' 203.0.113.10/admin"
      matches: ^404$
      why: *rule
    - kind: CronJob
      label: schedule
      command: kubectl get cronjob reminders -o jsonpath={.spec.schedule}
      matches: ^0 3 \* \* \*$

checks:
  - id: deployment
    conditions:
      - { object: deployment/catalog, field: status.readyReplicas, equals: 2 }
  - id: job
    conditions:
      - { object: cronjob/reminders, field: spec.schedule, equals: 0 3 * * * }
      - {
          message: job/image,
          object: cronjob/reminders,
          field: spec.jobTemplate.spec.template.spec.containers.*.image,
          image: "busybox:1.37",
        }
      - { message: job/suspended, object: cronjob/reminders, cel: "!object.spec.?suspend.orValue(false)" }
  - id: ingress
    points: 2
    conditions:
      - { command: "curl -sS -m 2 -H 'Host: library.example' 203.0.113.10/books/42", matches: ^catalog$ }
      - message: ingress/other
        command: "curl -sS -m 2 -o /dev/null -w '%{http_code}' -H 'Host: library.example' 203.0.113.10/admin"
        matches: ^404$
      - message: ingress/host
        command: "curl -sS -m 2 -o /dev/null -w '%{http_code}' -H 'Host: other.example' 203.0.113.10/books/42"
        matches: ^404$
prerequisites: { ingress: [deployment] }

replies:
  harms: [ingress/other, ingress/host]
