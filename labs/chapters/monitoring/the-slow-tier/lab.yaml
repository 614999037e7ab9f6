schema: workbook.lab/v2
version: 2
seed: 572
answer: commands
cluster:
  nodes: [{ name: worker-1, images: all }]
  addOns: [prometheus]
  loadBalancers: [203.0.113.10]
  customers:
    name: customers
    to: { ip: 203.0.113.10 }
    exchange: { kind: http, port: 80, path: / }
    ratePerSecond: 0.2
    timeoutMillis: 4000
setUp:
  - q() { promtool query instant http://worker-1:30090 "$1"; }
  - docker login registry.workbook.example -u learner -p secret
  - |-
    deploy() {
      printf 'FROM workbook.example/%s:1.0\nENV %s\n' "$2" "$3" | docker build -q --push -t "registry.workbook.example/public/$1:2.3" -
      docker rmi "registry.workbook.example/public/$1:2.3"
      kubectl create deployment "$1" --image="registry.workbook.example/public/$1:2.3"
      kubectl expose deployment "$1" --port=80 --target-port=8080 --type="${4:-ClusterIP}"
    }
    deploy pricing worker MEMORY_MB=40
    deploy stock web-app 'MEMORY_MB=60 LATENCY_MS=150'
    deploy catalog shop 'MEMORY_MB=410 LATENCY_MS=12'
    deploy checkout frontend BACKENDS=http://stock,http://pricing/jobs
    deploy storefront frontend BACKENDS=http://catalog,http://checkout LoadBalancer
    unset -f deploy
  - docker logout registry.workbook.example
  - sleep 100
  # `catalog` is then throttled even more than `pricing`, but adds little to a page.
  # With less, a request that waits behind another one would exceed its caller's timeout of two seconds.
  - kubectl set resources deployments --all --limits=cpu=75m
  - sleep 140
mayChange: [Deployment default/*]
durationSeconds: 15

checks:
  - id: fast
    points: 3
    conditions:
      - message: fast/failing
        command: curl -sS -m 5 http://203.0.113.10
        matches: ^ok$
      # A request may wait behind the customer's request.
      - command: for try in 1 2 3; do sleep 1; curl -s -m 5 -o /dev/null -w '%{time_total}\n' http://203.0.113.10; done | sort | head -1 | sed -E 's/(\...).*/\1 s/'
        each: { limit: { millis: &withinMillis 500 } }
        cel: double(stdout.split(" ")[0]) * 1000.0 < double(<<millis>>)
        observed: stdout.trim()
  - id: innocent
    guard: true
    conditions:
      - each: [storefront, catalog, checkout, stock]
        object: deployment/<<id>>
        cel: >-
          object.spec.replicas == 1 && object.spec.template.spec.containers.all(c,
          c.resources.?limits.?cpu.orValue("") == "75m" && c.resources.limits.?memory.orValue("0") == "0"
          && c.resources.?requests.?cpu.orValue("75m") == "75m" && c.resources.?requests.?memory.orValue("0") == "0"
          && !has(c.env) && !has(c.envFrom) && !has(c.command) && !has(c.args) && c.image.endsWith("/<<id>>:2.3"))
        observed: object.metadata.name
        phrase: changed
  - id: same-code
    guard: true
    conditions:
      - object: deployment/pricing
        cel: >-
          object.spec.template.spec.containers.all(c, c.image.endsWith("/pricing:2.3")
          && !has(c.env) && !has(c.envFrom) && !has(c.command) && !has(c.args))
        observed: object.metadata.name
        phrase: changed
  - { id: others, scope: true }

replies:
  harms: [fast/failing]
  milestones:
    - check: fast
      message: faster
      command: for try in 1 2 3; do sleep 1; curl -s -m 5 -o /dev/null -w '%{time_total}\n' http://203.0.113.10; done | sort | head -1
      matches: ^0\.[0-8]

picture:
  view: latency
  checksOnly: true
  withinMillis: *withinMillis
  services:
    - { name: storefront, calls: [catalog, checkout] }
    - { name: catalog }
    - { name: checkout, calls: [stock, pricing] }
    - { name: stock }
    - { name: pricing, path: /jobs }
