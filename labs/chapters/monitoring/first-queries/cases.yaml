right:
  five-minutes:
    files:
      traffic.promql: |
        sum(rate(http_requests_total[5m])) by (job)
      missing.promql: |
        sum(rate(http_requests_total{job="catalog", code="404"}[5m]))
  one-minute:
    files:
      traffic.promql: |
        sum by (job) (rate(http_requests_total{namespace="default"}[1m]))
      missing.promql: |
        sum by (job) (rate(http_requests_total{job="catalog", code="404"}[1m]))
  from-increase:
    files:
      traffic.promql: |
        sum by (job) (increase(http_requests_total[2m])) / 120
      missing.promql: |
        sum without (pod, instance) (increase(http_requests_total{job="catalog", code="404"}[2m])) / 120
  from-the-histogram:
    files:
      traffic.promql: |
        sum by (job) (rate(http_request_duration_seconds_count[3m]))
wrong:
  raw-totals:
    move: half-repair
    files:
      traffic.promql: |
        sum by (job) (http_requests_total)
    fails: traffic
  each-pod:
    files:
      traffic.promql: |
        rate(http_requests_total[2m])
    fails: traffic
    message: traffic/series
  average:
    files:
      traffic.promql: |
        avg by (job) (rate(http_requests_total[2m]))
    fails: traffic
  per-minute:
    files:
      traffic.promql: |
        sum by (job) (increase(http_requests_total[1m]))
    fails: traffic
  every-application:
    files:
      missing.promql: |
        sum(rate(http_requests_total{code="404"}[2m]))
    fails: missing
  wrong-label:
    files:
      missing.promql: |
        sum(rate(http_requests_total{job="catalog", status="404"}[2m]))
    fails: missing
    message: missing/series
  constant:
    files:
      missing.promql: |
        vector(3)
    fails: later
  subtracts-counters:
    files:
      traffic.promql: |
        (sum by (job) (http_requests_total) - sum by (job) (http_requests_total offset 2m)) / 120
    fails: later
    message: later/restart
  six-minutes:
    files:
      traffic.promql: |
        sum by (job) (rate(http_requests_total[6m]))
    fails: later
harmless:
  comment:
    files:
      traffic.promql: |
        # Requests per second
        sum by (job) (rate(http_requests_total[2m])) # of each application
  several-lines:
    files:
      traffic.promql: |
        sum by (job) (
          rate(http_requests_total[2m])
        )
  in-seconds:
    files:
      traffic.promql: |
        sum by (job) (rate(http_requests_total[120s]))
  sorted:
    files:
      traffic.promql: |
        sort_desc(sum by (job) (rate(http_requests_total[2m])))
  keeps-the-namespace:
    files:
      traffic.promql: |
        sum by (namespace, job) (rate(http_requests_total[2m]))
# The files are queries, not manifests.
standard: [apply-commands]
redundant:
  traffic: it judges one query alone, which earns partial credit
  missing: it judges the other query alone
blind:
  right:
    - says: Uses irate
      files:
        traffic.promql: |
          sum by (job) (irate(http_requests_total[1m]))
        missing.promql: |
          sum(irate(http_requests_total{job="catalog",code="404"}[1m]))
    - says: Uses the histogram's count, and returns a scalar
      files:
        traffic.promql: |
          # traffic
          sum by (job) (
            rate(http_request_duration_seconds_count[2m])
          )
        missing.promql: |
          scalar(sum(rate(http_requests_total{job='catalog',code='404'}[2m])))
  wrong:
    - says: Counts everything but 200 as a broken link
      files:
        missing.promql: |
          sum(rate(http_requests_total{job="catalog",code!="200"}[2m]))
    - says: Counts only successes
      files:
        traffic.promql: |
          sum by (job) (rate(http_requests_total{code="200"}[2m]))
    - says: Adds up the counters before it takes the rate
      files:
        traffic.promql: |
          rate(sum by (job) (http_requests_total)[2m:15s])
    - says: Uses a window of ten minutes
      files:
        traffic.promql: |
          sum by (job) (rate(http_requests_total[10m]))
