schema: workbook.lab/v2
version: 3
seed: 472
answer: commands
cluster:
  nodes:
    - { name: worker-1, images: all }
setUp:
  - docker login registry.workbook.example -u learner -p secret
  - |-
    docker build -q --push -t registry.workbook.example/public/checkout:3.2 - <<'EOF'
    FROM busybox:1.37
    CMD echo "checkout 3.2 is accepting orders"; while sleep 40; do wget -q -T 2 -O /dev/null "$LEDGER_URL" || { echo "fatal: 12 orders were not delivered to $LEDGER_URL" >&2; exit 1; }; echo "delivered 12 orders"; done
    EOF
  - docker rmi registry.workbook.example/public/checkout:3.2
  - docker logout registry.workbook.example
  - kubectl create namespace finance
  - sleep 1
  - kubectl run ledger -n finance --image=nginx:1.27 --port=80 --expose
  - kubectl create configmap checkout --from-literal=LEDGER_URL=http://ledger/ --from-literal=CURRENCY=EUR
  - |-
    kubectl apply -f - <<'EOF'
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: checkout
    spec:
      replicas: 1
      selector:
        matchLabels:
          app: checkout
      template:
        metadata:
          labels:
            app: checkout
        spec:
          terminationGracePeriodSeconds: 1
          containers:
            - name: checkout
              image: registry.workbook.example/public/checkout:3.2
              envFrom: [{ configMapRef: { name: checkout } }]
    EOF
  - sleep 48
mayChange:
  - Deployment default/*
  - ConfigMap default/checkout data.LEDGER_URL
  - Secret default/*
  - Service default/*
durationSeconds: 100

picture:
  view: apps
  call:
    label: kubectl exec deployment/checkout -- printenv LEDGER_URL
    command: kubectl exec deployment/checkout -- sh -c 'wget -qO- -T 2 $LEDGER_URL'
  apps:
    - name: checkout
      parts:
        - { kind: file, name: crash.log, command: tail -1 crash.log, matches: "fatal: 12 orders were not delivered" }
        - { kind: page, name: kubectl logs, command: kubectl logs deployment/checkout --tail=1 }
    - { name: ledger, namespace: finance }
  facts:
    address:
      source: [log, exec, configmaps, crash.log]
      value: "http://ledger/"
      look: kubectl describe configmap checkout
      hides: [cause checkout]
    namespace:
      source: [services, pods, deployments]
      value: finance*ledger
      look: kubectl get services -A
      hides: [call]

checks:
  - id: evidence
    conditions:
      - { command: cat crash.log, matches: "fatal: 12 orders were not delivered" }
  - id: delivered
    points: 3
    conditions:
      - { command: kubectl logs deployment/checkout, matches: delivered 12 orders }
      # The learner's own test requests are older.
      - message: delivered/ledger
        command: kubectl logs ledger -n finance --since=60s
        matches: "GET / "
  - id: same
    guard: true
    conditions:
      - object: deployment/checkout
        cel: object.spec.template.spec.containers.all(c, c.image == "registry.workbook.example/public/checkout:3.2" && !has(c.command) && !has(c.args))
  - { id: others, scope: true }

diagnoses:
  - message: evidence/lost
    checks: [evidence]
    command: cat *; kubectl logs deployment/checkout --previous; kubectl logs deployment/checkout
    cel: stdout.contains("delivered 12 orders") && !stdout.contains("fatal")

replies:
  harms: [delivered/ledger, evidence/lost]
