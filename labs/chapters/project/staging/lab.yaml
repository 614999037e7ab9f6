schema: workbook.lab/v2
version: 3
continues: https
answer: files
editable: [deploy/, monitoring/, restore/, staging/]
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
  view: trials
  gate: staging
  hiddenUntil: kubectl exec service/web -- true
  trials:
    - from: tea.example
      to: production
      label: https /
      gate: Gateway
      command: >-
        curl -sSf -m 6 --cacert /tmp/tea.crt --resolve tea.example:443:203.0.113.10
        https://tea.example/ | grep -o 'Version [0-9.]*'
      matches: Version
    - from: staging
      to: web 2.0
      label: https /
      gate: Gateway
      command: >-
        curl -sSf -m 6 --cacert /tmp/tea.crt --resolve staging.tea.example:443:203.0.113.10
        https://staging.tea.example/ | grep -o 'Version [0-9.]*'
      matches: Version 2\.0
      why: >-
        kubectl get httproutes -n staging -o jsonpath='{range .items[*]}HTTPRoute {.metadata.name}: {.spec.hostnames[*]}, {end}';
        kubectl exec -n staging service/web -- wget -qO- localhost:8080 | grep -o 'Version [0-9.]*'
    - from: staging
      to: api 2.0
      label: https /orders
      command: >-
        curl -sSf -m 6 --cacert /tmp/tea.crt --resolve staging.tea.example:443:203.0.113.10
        -o /dev/null -w '%{http_code}' -d tea=sencha https://staging.tea.example/orders
    - from: staging/api
      to: real orders
      label: order
      command: >-
        curl -sSf -m 6 --cacert /tmp/tea.crt --resolve staging.tea.example:443:203.0.113.10
        -o /dev/null -d tea=sencha -d reference=rehearsal https://staging.tea.example/orders
        && sh provided/sql.sh 'SELECT reference FROM orders' 2>/dev/null | grep rehearsal
      fails: true
    - from: staging/worker
      to: real queue
      label: REDIS_HOST
      command: >-
        for pod in $(kubectl get pods -n staging -l 'app in (api,worker)' -o name);
        do kubectl exec -n staging $pod -- printenv REDIS_HOST; done | grep '^redis.provider'
      fails: true
    - from: staging/report
      to: warehouse
      label: report
      command: >-
        name=$(kubectl get cronjobs -n staging -o jsonpath='{range .items[*]}{.metadata.name}
        app={.spec.jobTemplate.spec.template.metadata.labels.app} {.spec.suspend}{"\n"}{end}'
        | grep 'app=report false' | cut -d ' ' -f 1) && [ -n "$name" ]
        && kubectl create job rehearsal -n staging --from=cronjob/$name > /dev/null && sleep 12
        && kubectl logs -n staging job/rehearsal | grep -o 'sent the report'
      fails: true

checks:
  - { id: staging, day: rehearsal, points: 2, code: true }
  - { id: staging-apart, day: rehearsal, points: 2, code: true }
  - { id: migration, day: migration, points: 3, code: true }
prerequisites:
  staging-apart: [staging]
  migration: [orders]
