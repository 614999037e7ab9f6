schema: workbook.lab/v2
continues: https
answer: files
editable: [deploy/, monitoring/, staging/]
apply: [sh provided/apply.sh]
setUp:
  - kubectl create namespace provider
  - kubectl create secret generic database --from-literal=password=first-flush-1848
  - >-
    openssl req -x509 -newkey rsa:2048 -nodes -days 3650 -keyout /tmp/tea.key -out /tmp/tea.crt -subj /CN=tea.example
    -addext subjectAltName=DNS:tea.example,DNS:staging.tea.example
  - kubectl create secret tls tea-tls --cert=/tmp/tea.crt --key=/tmp/tea.key
  - kubectl create namespace staging
  - kubectl create secret generic database -n staging --from-literal=password=second-infusion
  - kubectl create secret tls tea-tls -n staging --cert=/tmp/tea.crt --key=/tmp/tea.key
  - kubectl apply -f provided/redis.yaml -f provided/staging-redis.yaml
  - kubectl wait --for=condition=Available deployment --all --all-namespaces

days:
  # The first order creates the table, as 1.x needs it.
  migration:
    durationSeconds: 245
    customers: [{ name: loyal, service: web, everySeconds: 9 }]
    faults:
      - { id: migration, atSeconds: 3, steps: [{ background: sh provided/release.sh 2.0 }] }
  rehearsal: {}

picture:
  view: shop
  parts: [web, api, database, queue, worker, report]
  limits: { drainSeconds: 2, receiptSeconds: 45, reportSeconds: 135, pageSeconds: 300, memoryMi: 256 }

checks:
  - { id: staging, day: rehearsal, points: 2, code: true }
  - { id: staging-apart, day: rehearsal, points: 2, code: true }
  - { id: migration, day: migration, points: 3, code: true }
prerequisites:
  staging-apart: [staging]
  migration: [orders]
