counter-after-restart:
  kind: predict-run
  options: [negative, steady, spike]
  right: steady
  misconceptions: { negative: restart-breaks-rate }
  section: from-counters-to-rates
  run:
    cluster: &cluster
      nodes: [{ name: worker-1, images: all }]
      addOns: [prometheus]
      flows:
        - { name: pages, to: { serviceIp: 10.96.0.80 }, exchange: { kind: http, port: 80, path: / }, ratePerSecond: 10 }
    setup:
      - &q q() { promtool query instant http://worker-1:30090 "$1"; }
      - &service kubectl create service clusterip tickets --tcp=80:8080 --clusterip=10.96.0.80
      - &deployment kubectl create deployment tickets --image=workbook.example/web-app:1.0
      - kubectl set env deployment tickets EXIT_AFTER_SECONDS=300
      - sleep 420
    given: [kubectl get pods]
    steps:
      - q 'sum(http_requests_total offset 3m)'
      - q 'sum(http_requests_total)'
      - q 'sum(rate(http_requests_total[5m]))'
    marks: ['=> 9\.\d+ @']

no-errors-yet:
  kind: predict-run
  options: [zero, nothing, nan]
  right: nothing
  misconceptions: { zero: missing-means-zero }
  section: troubleshooting
  run:
    cluster: *cluster
    commands:
      - *service
      - *deployment
      - sleep 150
      - promtool query instant http://worker-1:30090 'absent(sum(rate(http_requests_total{code=~"5.."}[2m])) / sum(rate(http_requests_total[2m])))'
    matches: => 1 @

no-endpoints:
  kind: predict-run
  options: [errors, traffic, up]
  right: traffic
  misconceptions: { errors: pods-see-every-failure }
  section: total-outage
  run:
    cluster: *cluster
    setup: [*q, *service, *deployment, sleep 90]
    given:
      - &codes q 'sum by (code) (rate(http_requests_total[1m]))'
    steps: [kubectl set selector service tickets app=ticket, sleep 90, *codes, q 'sum by (job) (up)' | grep tickets]
    marks: ['^\{code="200"\} => 0 @']

read-the-ratio:
  options: [five, twenty, quarter]
  right: five
  section: the-share-of-errors
  run:
    cluster:
      nodes: [{ name: worker-1, images: all }]
      addOns: [prometheus]
      flows:
        - { name: pages, to: { serviceIp: 10.96.0.80 }, exchange: { kind: http, port: 80, path: / }, ratePerSecond: 32 }
        - { name: old, to: { serviceIp: 10.96.0.80 }, exchange: { kind: http, port: 80, path: /old }, ratePerSecond: 6 }
        - { name: pay, to: { serviceIp: 10.96.0.80 }, exchange: { kind: http, port: 80, path: /pay }, ratePerSecond: 2 }
    setup: [*q, *service, *deployment, kubectl set env deployment tickets HTTP_PATHS=/pay=500, sleep 200]
    steps:
      - q 'sum(rate(http_requests_total{code=~"5.."}[2m])) / sum(rate(http_requests_total[2m]))'
    marks: ['=> 0\.0(5|499)']

read-the-buckets:
  section: saturation
  run:
    cluster:
      nodes: [{ name: worker-1, images: all }]
      addOns: [prometheus]
      flows:
        - { name: pages, to: { serviceIp: 10.96.0.80 }, exchange: { kind: http, port: 80, path: / }, ratePerSecond: 12 }
        - {
            name: lists,
            to: { serviceIp: 10.96.0.80 },
            exchange: { kind: http, port: 80, path: /list },
            ratePerSecond: 4,
          }
        - {
            name: reports,
            to: { serviceIp: 10.96.0.80 },
            exchange: { kind: http, port: 80, path: /report },
            ratePerSecond: 4,
          }
    commands:
      - *service
      - *deployment
      - kubectl set env deployment tickets HTTP_PATHS=/list=200@150,/report=200@400
      - sleep 200
      - promtool query instant http://worker-1:30090 'histogram_quantile(0.95, sum by (le) (rate(http_request_duration_seconds_bucket[2m])))'
    matches: => 0\.43
  options: [middle, slow, slowest]
  right: slow

a-few-slow-requests:
  kind: predict-run
  options: [fast, average, slow]
  right: fast
  misconceptions: { slow: p95-is-the-slowest }
  section: saturation
  run:
    cluster:
      nodes: [{ name: worker-1, images: all }]
      addOns: [prometheus]
      flows:
        - { name: pages, to: { serviceIp: 10.96.0.80 }, exchange: { kind: http, port: 80, path: / }, ratePerSecond: 49 }
        - { name: pay, to: { serviceIp: 10.96.0.80 }, exchange: { kind: http, port: 80, path: /pay }, ratePerSecond: 1 }
    setup:
      [*q, *service, *deployment, "kubectl set env deployment tickets HTTP_PATHS=/=200@15,/pay=200@4000", sleep 200]
    steps:
      - q 'histogram_quantile(0.95, sum by (le) (rate(http_request_duration_seconds_bucket[2m])))'
      - q 'histogram_quantile(0.99, sum by (le) (rate(http_request_duration_seconds_bucket[2m])))'
    marks: ['=> 0\.02']

labels-differ:
  kind: predict-run
  options: [shares, ones, nothing]
  right: nothing
  section: troubleshooting
  run:
    cluster: *cluster
    commands:
      - *service
      - *deployment
      - sleep 150
      - promtool query instant http://worker-1:30090 'absent(sum by (code) (rate(http_requests_total[2m])) / sum(rate(http_requests_total[2m]))) and on () sum(rate(http_requests_total[2m])) > 0'
    matches: => 1 @

pending-again:
  source: https://prometheus.io/docs/prometheus/latest/configuration/alerting_rules/
  options: [total, again, never]
  right: again
  section: alerts

short-failure:
  kind: predict-run
  options: [pending, during, after]
  right: after
  misconceptions: { pending: for-ignores-short-failures }
  section: keep-it-quiet
  run:
    cluster: *cluster
    files:
      rules.yaml: |
        groups:
          - name: tickets
            rules:
              - alert: TicketsFailing
                expr: |
                  sum(rate(http_requests_total{code=~"5.."}[5m]))
                    / sum(rate(http_requests_total[5m])) > 0.05
                for: 5m
    setup:
      - *q
      - *service
      - *deployment
      - &load kubectl create configmap prometheus-rules -n monitoring --from-file=rules.yaml
      - sleep 300
    given: ["kubectl set env deployment tickets HTTP_PATHS=/=500 # requests fail"]
    steps:
      - sleep 180
      - q ALERTS
      - "kubectl set env deployment tickets HTTP_PATHS- # they succeed again"
      - sleep 240
      - q ALERTS
    marks: [pending, firing]

what-to-page-on:
  source: https://prometheus.io/docs/practices/alerting/
  options: [restart, cpu, latency]
  right: latency
  section: keep-it-quiet

never-resolves:
  source: https://prometheus.io/docs/concepts/metric_types/
  options: [for, total, codes]
  right: total
  section: from-counters-to-rates
  run:
    cluster: *cluster
    setup:
      - *q
      - *service
      - kubectl run tickets --image=workbook.example/web-app:1.0 --labels=app=tickets
      - sleep 10
      - faults: [{ kind: container, namespace: default, pod: tickets, change: break }]
      - sleep 60
      - faults: [{ kind: container, namespace: default, pod: tickets, change: heal }]
      - sleep 180
    steps:
      - q 'sum(http_requests_total{code=~"5.."})'
      - q 'sum(rate(http_requests_total{code=~"5.."}[2m]))'
    marks: ['=> [2-9]\d\d @', => 0 @]

never-fires:
  source: https://prometheus.io/docs/prometheus/latest/querying/operators/
  options: [threshold, window, order]
  right: threshold
  section: alerts

night-page:
  source: https://sre.google/workbook/alerting-on-slos/
  options: [traffic, reset, missing]
  right: traffic
  section: keep-it-quiet

requests-per-second:
  kind: command
  vary: { job: [tickets, search], rate: ['14|14\.[0-2]\d*|13\.[89]\d*', '6|6\.[0-2]\d*|5\.[89]\d*'] }
  section: from-counters-to-rates
  run:
    cluster:
      nodes: [{ name: worker-1, images: all }]
      addOns: [prometheus]
      flows:
        - {
            name: tickets,
            to: { serviceIp: 10.96.0.80 },
            exchange: { kind: http, port: 80, path: / },
            ratePerSecond: 14,
          }
        - { name: search, to: { serviceIp: 10.96.0.81 }, exchange: { kind: http, port: 80, path: / }, ratePerSecond: 6 }
    setup:
      - *q
      - *service
      - &search kubectl create service clusterip search --tcp=80:8080 --clusterip=10.96.0.81
      - kubectl create deployment tickets --image=workbook.example/web-app:1.0 --replicas=2
      - kubectl create deployment search --image=workbook.example/web-app:1.0 --replicas=2
      - sleep 330
    given: ["q 'sum by (job) (http_requests_total)'"]
  prints: ["=> (<<rate>>) @"]
  again:
    after:
      - faults:
          - kind: traffic
            client:
              {
                name: a,
                to: { serviceIp: 10.96.0.80 },
                exchange: &not-found { kind: http, port: 80, path: /old },
                ratePerSecond: 16,
              }
          - kind: traffic
            client: { name: b, to: { serviceIp: 10.96.0.81 }, exchange: *not-found, ratePerSecond: 24 }
      - sleep 330
    prints: [=> (29|30)\b]
  right:
    - q 'sum(rate(http_requests_total{job="<<job>>"}[2m]))'
    - q 'sum by (job) (rate(http_requests_total[5m]))'
    - q 'sum(increase(http_requests_total{job="<<job>>"}[1m])) / 60'
    - q 'sum(irate(http_requests_total{job="<<job>>"}[1m]))'
  wrong:
    - q 'sum(rate(http_requests_total[2m]))'
    - q 'rate(http_requests_total{job="<<job>>"}[2m])'
    - q 'sum(increase(http_requests_total{job="<<job>>"}[2m]))'
    - q 'sum(rate(http_requests_total{job="<<job>>",code="200"}[2m]))'
    - q 'sum(http_requests_total{job="<<job>>"}) / 320'

failing-replica:
  kind: command
  vary: { bad: [b, a], good: [a, b] }
  section: the-share-of-errors
  run:
    cluster:
      nodes: [{ name: worker-1, images: all }]
      addOns: [prometheus]
      flows:
        - { name: pages, to: { serviceIp: 10.96.0.80 }, exchange: { kind: http, port: 80, path: / }, ratePerSecond: 8 }
        - { name: old, to: { serviceIp: 10.96.0.80 }, exchange: { kind: http, port: 80, path: /old }, ratePerSecond: 2 }
    setup:
      - *q
      - *service
      - kubectl run tickets-<<good>> --image=workbook.example/web-app:1.0 --labels=app=tickets
      - kubectl run tickets-<<bad>> --image=workbook.example/web-app:1.0 --labels=app=tickets --env=HTTP_PATHS=/=503
      - sleep 150
    given: ["q 'sum by (pod) (http_requests_total)'"]
  prints: ['code="503".*pod="tickets-<<bad>>"']
  omits: [tickets-<<good>>, code="(200|404)"]
  again:
    after:
      - kubectl delete pod tickets-<<bad>> --now
      - kubectl run tickets-<<bad>> --image=workbook.example/web-app:1.0 --labels=app=tickets --env=HTTP_PATHS=/old=503
      - sleep 150
    prints: [code="503"]
    omits: [code="200"]
  right:
    - q 'http_requests_total{code=~"5.."}'
    - q 'sum by (pod, code) (rate(http_requests_total{code="503"}[2m]))'
    - q 'http_requests_total{code!~"[1-4].."}'
  wrong:
    - q 'http_requests_total{code="5.."}'
    - q 'http_requests_total{code!="200"}'
    - q 'up{pod="tickets-<<bad>>"}'
    - q 'sum(http_requests_total{code=~"5.."})'
    - q 'http_requests_total{pod="tickets-<<bad>>",code!="404"}'
    - q 'topk(1, http_requests_total{pod="tickets-<<bad>>"})'

five-percent:
  kind: fix
  vary: { bad: [tickets, search], good: [search, tickets] }
  section: alerts
  run:
    cluster:
      nodes: [{ name: worker-1, images: all }]
      addOns: [prometheus]
      flows:
        - { name: a, to: { serviceIp: 10.96.0.80 }, exchange: { kind: http, port: 80, path: / }, ratePerSecond: 47 }
        - { name: b, to: { serviceIp: 10.96.0.80 }, exchange: { kind: http, port: 80, path: /pay }, ratePerSecond: 2 }
        - { name: c, to: { serviceIp: 10.96.0.80 }, exchange: { kind: http, port: 80, path: /map }, ratePerSecond: 1 }
        - { name: d, to: { serviceIp: 10.96.0.81 }, exchange: { kind: http, port: 80, path: / }, ratePerSecond: 47 }
        - { name: e, to: { serviceIp: 10.96.0.81 }, exchange: { kind: http, port: 80, path: /pay }, ratePerSecond: 2 }
        - { name: f, to: { serviceIp: 10.96.0.81 }, exchange: { kind: http, port: 80, path: /map }, ratePerSecond: 1 }
        # For the two jobs that a condition adds, with 5.1% and 4.9% of errors.
        - { name: g, to: { serviceIp: 10.96.0.82 }, exchange: { kind: http, port: 80, path: / }, ratePerSecond: 93 }
        - { name: h, to: { serviceIp: 10.96.0.82 }, exchange: { kind: http, port: 80, path: /pay }, ratePerSecond: 3 }
        - { name: i, to: { serviceIp: 10.96.0.82 }, exchange: { kind: http, port: 80, path: /map }, ratePerSecond: 2 }
        - { name: j, to: { serviceIp: 10.96.0.83 }, exchange: { kind: http, port: 80, path: / }, ratePerSecond: 95 }
        - { name: k, to: { serviceIp: 10.96.0.83 }, exchange: { kind: http, port: 80, path: /pay }, ratePerSecond: 5 }
        - { name: l, to: { serviceIp: 10.96.0.83 }, exchange: { kind: http, port: 80, path: /map }, ratePerSecond: 2 }
    files:
      rules.yaml: |
        groups:
          - name: errors
            rules:
              - alert: Failing
                expr: |
                  sum by (job) (rate(
                    http_requests_total
                    {code=~"5.."}[1m]))
                  / sum by (job) (rate(
                    http_requests_total[1m]))
                  > 5
    setup:
      - *q
      - *service
      - *search
      - kubectl run <<bad>> --image=workbook.example/web-app:1.0 --labels=app=<<bad>> --env=HTTP_PATHS=/pay=500,/map=500
      - kubectl run <<good>> --image=workbook.example/web-app:1.0 --labels=app=<<good>> --env=HTTP_PATHS=/pay=500,/map=200
      - sleep 90
    steps: [sleep 120, q ALERTS | grep . || echo no alerts]
    marks: ['"firing".*job="<<bad>>"']
  apply: [promtool check rules rules.yaml, *load]
  conditions:
    - command: promtool query instant http://worker-1:30090 'count(ALERTS)'
      contains: => 1 @
    - after:
        - kubectl create service clusterip above --tcp=80:8080 --clusterip=10.96.0.82
        - kubectl create service clusterip below --tcp=80:8080 --clusterip=10.96.0.83
        - kubectl run above --image=workbook.example/web-app:1.0 --labels=app=above --env=HTTP_PATHS=/pay=503,/map=502
        - kubectl run below --image=workbook.example/web-app:1.0 --labels=app=below --env=HTTP_PATHS=/pay=503,/map=404
        - sleep 120
      command: promtool query instant http://worker-1:30090 'count by (job) (ALERTS)'
      cel: stdout.contains('above') && !stdout.contains('below')
      message: any-job
  right:
    - { "> 5": "> 0.05" }
    - { "> 5": "* 100 > 5" }
    - { "> 5": "> 5 / 100\n        for: 30s\n        labels: { severity: page }" }
    - { "> 5": "> 0.05\n        for: 1m" }
    - { "> 5": "> 0.05", "}[1m]": "}[5m]", "total[1m]": "total[5m]" }
  wrong:
    - { "> 5": "> 0.5" }
    - { "> 5": "> 0" }
    - { "> 5": "> 0.045" }
    - { "> 5": "> 0.055" }
    - { "> 5": "> 0.05", "{code": '{job="<<bad>>",code' }
    - { "> 5": "> 0.05", "5..": "500" }
    - { "> 5": "> 0.05", '=~"5.."': '!="200"' }
