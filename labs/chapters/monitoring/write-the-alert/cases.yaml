right:
  short-window:
    files:
      alerts.yaml: |
        groups:
          - name: shop
            rules:
              - alert: ShopIsFailing
                labels: { severity: page }
                expr: |
                  sum(rate(http_requests_total{job="ingress-controller", code=~"5.."}[1m]))
                    / sum(rate(http_requests_total{job="ingress-controller"}[1m])) > 0.15
                  and sum(rate(http_requests_total{job="ingress-controller"}[1m])) > 0.5
                for: 3m
  two-windows:
    files:
      alerts.yaml: |
        groups:
          - name: shop
            rules:
              - alert: ShopIsFailing
                labels: { severity: page }
                expr: |
                  sum(rate(http_requests_total{job="ingress-controller", code=~"5.."}[10m]))
                    / sum(rate(http_requests_total{job="ingress-controller"}[10m])) > 0.08
                  and sum(rate(http_requests_total{job="ingress-controller", code=~"5.."}[1m]))
                    / sum(rate(http_requests_total{job="ingress-controller"}[1m])) > 0.15
                  and sum(rate(http_requests_total{job="ingress-controller"}[2m])) > 0.5
                for: 3m
  counts-failures:
    files:
      alerts.yaml: |
        groups:
          - name: shop
            rules:
              - alert: ShopIsFailing
                labels: { severity: page }
                expr: |
                  sum(rate(http_requests_total{job="ingress-controller", code=~"5.."}[2m]))
                    / sum(rate(http_requests_total{job="ingress-controller"}[2m])) > 0.1
                  and sum(increase(http_requests_total{job="ingress-controller", code=~"5.."}[2m])) > 15
                for: 4m
              - alert: ShopHasNoMetrics
                labels: { severity: page }
                expr: absent(up{job="shop"})
  recorded:
    files:
      alerts.yaml: |
        groups:
          - name: shop
            rules:
              - record: job:errors:rate2m
                expr: sum(rate(http_requests_total{job="ingress-controller", code=~"5.."}[2m]))
              - record: job:requests:rate2m
                expr: sum(rate(http_requests_total{job="ingress-controller"}[2m]))
              - alert: ShopIsFailing
                labels: { severity: page }
                expr: |
                  job:errors:rate2m
                    / job:requests:rate2m > 0.15
                  and job:requests:rate2m > 1
                for: 4m
wrong:
  any-error:
    files:
      alerts.yaml: |
        groups:
          - name: shop
            rules:
              - alert: ShopIsFailing
                labels: { severity: page }
                expr: |
                  sum(rate(http_requests_total{job="ingress-controller", code=~"5.."}[2m])) > 0
                for: 4m
    fails: outages
    message: drowned
  counts-errors:
    files:
      alerts.yaml: |
        groups:
          - name: shop
            rules:
              - alert: ShopIsFailing
                labels: { severity: page }
                expr: |
                  sum(rate(http_requests_total{job="ingress-controller", code=~"5.."}[2m])) > 4
                for: 4m
    fails: outages
    message: missed/bad-replica
  asks-the-pods:
    files:
      alerts.yaml: |
        groups:
          - name: shop
            rules:
              - alert: ShopIsFailing
                labels: { severity: page }
                expr: |
                  sum(rate(http_requests_total{job="shop", code=~"5.."}[2m]))
                    / sum(rate(http_requests_total{job="shop"}[2m])) > 0.15
                  and sum(rate(http_requests_total{job="shop"}[2m])) > 0.5
                for: 4m
    fails: outages
    message: missed/no-endpoints
  missing-replicas:
    files:
      alerts.yaml: |
        groups:
          - name: shop
            rules:
              - alert: ShopIsFailing
                labels: { severity: page }
                expr: |
                  kube_deployment_status_replicas_unavailable{deployment="shop"} > 0
                for: 4m
    fails: outages
    message: missed/bad-release
  too-patient:
    files:
      alerts.yaml: |
        groups:
          - name: shop
            rules:
              - alert: ShopIsFailing
                labels: { severity: page }
                expr: |
                  sum(rate(http_requests_total{job="ingress-controller", code=~"5.."}[2m]))
                    / sum(rate(http_requests_total{job="ingress-controller"}[2m])) > 0.15
                  and sum(rate(http_requests_total{job="ingress-controller"}[2m])) > 0.5
                for: 15m
    fails: outages
    message: late
  chapters-threshold:
    files:
      alerts.yaml: |
        groups:
          - name: shop
            rules:
              - alert: ShopIsFailing
                labels: { severity: page }
                expr: |
                  sum(rate(http_requests_total{job="ingress-controller", code=~"5.."}[2m]))
                    / sum(rate(http_requests_total{job="ingress-controller"}[2m])) > 0.05
                  and sum(rate(http_requests_total{job="ingress-controller"}[2m])) > 0.5
                for: 4m
    fails: outages
    message: drowned
  chapters-for:
    files:
      alerts.yaml: |
        groups:
          - name: shop
            rules:
              - alert: ShopIsFailing
                labels: { severity: page }
                expr: |
                  sum(rate(http_requests_total{job="ingress-controller", code=~"5.."}[2m]))
                    / sum(rate(http_requests_total{job="ingress-controller"}[2m])) > 0.15
                  and sum(rate(http_requests_total{job="ingress-controller"}[2m])) > 0.5
                for: 5m
    fails: outages
    message: late
  threshold-near-the-outage:
    files:
      alerts.yaml: |
        groups:
          - name: shop
            rules:
              - alert: ShopIsFailing
                labels: { severity: page }
                expr: |
                  sum(rate(http_requests_total{job="ingress-controller", code=~"5.."}[1m]))
                    / sum(rate(http_requests_total{job="ingress-controller"}[1m])) > 0.27
                  and sum(rate(http_requests_total{job="ingress-controller"}[1m])) > 0.5
                for: 3m
    fails: outages
    message: reset
  never-done-waiting:
    files:
      alerts.yaml: |
        groups:
          - name: shop
            rules:
              - alert: ShopIsFailing
                labels: { severity: page }
                expr: |
                  sum(rate(http_requests_total{job="ingress-controller", code=~"5.."}[2m]))
                    / sum(rate(http_requests_total{job="ingress-controller"}[2m])) > 0.15
                  and sum(rate(http_requests_total{job="ingress-controller"}[2m])) > 0.5
                for: 1h
    fails: outages
    message: late/pending
  misspelled-label:
    files:
      alerts.yaml: |
        groups:
          - name: shop
            rules:
              - alert: ShopIsFailing
                labels: { severity: page }
                expr: |
                  sum(rate(http_requests_total{job="ingress-controller", status=~"5.."}[2m]))
                    / sum(rate(http_requests_total{job="ingress-controller"}[2m])) > 0.15
                for: 4m
    fails: outages
    message: never
  many-to-many:
    files:
      alerts.yaml: |
        groups:
          - name: shop
            rules:
              - alert: ShopIsFailing
                labels: { severity: page }
                expr: |
                  rate(http_requests_total[2m])
                    / on (job) rate(http_requests_total[2m]) > 0.15
                for: 4m
    fails: outages
    message: broken
  without-for:
    files:
      alerts.yaml: |
        groups:
          - name: shop
            rules:
              - alert: ShopIsFailing
                labels: { severity: page }
                expr: |
                  sum(rate(http_requests_total{job="ingress-controller", code=~"5.."}[2m]))
                    / sum(rate(http_requests_total{job="ingress-controller"}[2m])) > 0.15
                  and sum(rate(http_requests_total{job="ingress-controller"}[2m])) > 0.5
    fails: days
    message: days/brief
  window-as-long-as-for:
    files:
      alerts.yaml: |
        groups:
          - name: shop
            rules:
              - alert: ShopIsFailing
                labels: { severity: page }
                expr: |
                  sum(rate(http_requests_total{job="ingress-controller", code=~"5.."}[5m]))
                    / sum(rate(http_requests_total{job="ingress-controller"}[5m])) > 0.15
                  and sum(rate(http_requests_total{job="ingress-controller"}[5m])) > 0.5
                for: 4m
    fails: days
    message: days/brief
  for-that-a-spike-can-outlast:
    files:
      alerts.yaml: |
        groups:
          - name: shop
            rules:
              - alert: ShopIsFailing
                labels: { severity: page }
                expr: |
                  sum(rate(http_requests_total{job="ingress-controller", code=~"5.."}[1m]))
                    / sum(rate(http_requests_total{job="ingress-controller"}[1m])) > 0.07
                  and sum(rate(http_requests_total{job="ingress-controller"}[2m])) > 1
                for: 2m
    fails: days
    message: days/brief
  longer-for-that-a-spike-can-outlast:
    files:
      alerts.yaml: |
        groups:
          - name: shop
            rules:
              - alert: ShopIsFailing
                labels: { severity: page }
                expr: |
                  sum(rate(http_requests_total{job="ingress-controller", code=~"5.."}[2m]))
                    / sum(rate(http_requests_total{job="ingress-controller"}[2m])) > 0.1
                  and sum(rate(http_requests_total{job="ingress-controller"}[2m])) > 1
                for: 3m
    fails: days
    message: days/brief
  requires-traffic-at-the-pods:
    files:
      alerts.yaml: |
        groups:
          - name: shop
            rules:
              - alert: ShopIsFailing
                labels: { severity: page }
                expr: |
                  sum(rate(http_requests_total{job="ingress-controller", code=~"5.."}[1m]))
                    / sum(rate(http_requests_total{job="ingress-controller"}[1m])) > 0.15
                  and sum(rate(http_requests_total{job="shop"}[2m])) > 1
                for: 3m
    fails: outages
    message: missed/no-endpoints
  counts-404:
    files:
      alerts.yaml: |
        groups:
          - name: shop
            rules:
              - alert: ShopIsFailing
                labels: { severity: page }
                expr: |
                  sum(rate(http_requests_total{job="ingress-controller", code!="200"}[2m]))
                    / sum(rate(http_requests_total{job="ingress-controller"}[2m])) > 0.15
                  and sum(rate(http_requests_total{job="ingress-controller"}[2m])) > 0.5
                for: 4m
    fails: days
  keeps-firing:
    files:
      alerts.yaml: |
        groups:
          - name: shop
            rules:
              - alert: ShopIsFailing
                labels: { severity: page }
                expr: |
                  sum(rate(http_requests_total{job="ingress-controller", code=~"5.."}[2m]))
                    / sum(rate(http_requests_total{job="ingress-controller"}[2m])) > 0.15
                  and sum(rate(http_requests_total{job="ingress-controller"}[2m])) > 0.5
                for: 4m
                keep_firing_for: 30m
    fails: days
    message: days/lingers
  ratio-alone:
    move: half-repair
    files:
      alerts.yaml: |
        groups:
          - name: shop
            rules:
              - alert: ShopIsFailing
                labels: { severity: page }
                expr: |
                  sum(rate(http_requests_total{job="ingress-controller", code=~"5.."}[2m]))
                    / sum(rate(http_requests_total{job="ingress-controller"}[2m])) > 0.15
                for: 4m
    fails: nights
  only-a-ticket:
    files:
      alerts.yaml: |
        groups:
          - name: shop
            rules:
              - alert: ShopIsFailing
                labels: { severity: ticket }
                expr: up{job="ingress-controller"}
    fails: outages
    message: unlabeled
blind:
  right:
    - says: Alerts on the share of successes
      files:
        alerts.yaml: |
          groups:
            - name: shop
              rules:
                - alert: ShopIsFailing
                  expr: |
                    100 * (sum(rate(http_requests_total{job="ingress-controller", code!~"5.."}[2m])) or vector(0))
                      / sum(rate(http_requests_total{job="ingress-controller"}[2m])) < 85
                    and sum(rate(http_requests_total{job="ingress-controller"}[2m])) > 1
                  for: 4m
                  labels:
                    severity: page
    - says: Has one rule for errors, and one for Pods that get nothing
      files:
        alerts.yaml: |
          groups:
            - name: shop
              rules:
                - alert: ShopIsFailing
                  expr: |
                    sum(rate(http_requests_total{job="shop", code=~"5.."}[2m]))
                      / sum(rate(http_requests_total{job="shop"}[2m])) > 0.15
                    and sum(rate(http_requests_total{job="shop"}[2m])) > 0.5
                  for: 4m
                  labels:
                    severity: page
                - alert: ShopGetsNothing
                  expr: |
                    sum(rate(http_requests_total{job="ingress-controller"}[2m])) > 1
                    unless sum(rate(http_requests_total{job="shop"}[2m])) > 0
                  for: 2m
                  labels:
                    severity: page
    - says: Takes the lowest ratio of two minutes
      files:
        alerts.yaml: |
          groups:
            - name: shop
              rules:
                - alert: ShopIsFailing
                  expr: |
                    min_over_time((sum(rate(http_requests_total{job="ingress-controller", code=~"5.."}[1m]))
                      / sum(rate(http_requests_total{job="ingress-controller"}[1m])))[2m:1m]) > 0.15
                    and sum(rate(http_requests_total{job="ingress-controller"}[2m])) > 1
                  for: 2m
                  labels:
                    severity: page
    - says: Also opens a ticket for a missing replica
      files:
        alerts.yaml: |
          groups:
            - name: shop
              rules:
                - alert: ShopIsFailing
                  expr: |
                    sum(rate(http_requests_total{job="ingress-controller", code=~"5.."}[2m]))
                      / sum(rate(http_requests_total{job="ingress-controller"}[2m])) > 0.15
                    and sum(rate(http_requests_total{job="ingress-controller"}[2m])) > 0.5
                  for: 4m
                  labels:
                    severity: page
                - alert: ReplicaMissing
                  expr: |
                    kube_deployment_status_replicas_available{deployment="shop"} < 4
                  for: 15m
                  labels:
                    severity: ticket
    - says: Requires traffic in the divisor
      files:
        alerts.yaml: |
          groups:
            - name: shop
              rules:
                - alert: ShopIsFailing
                  expr: |
                    sum(rate(http_requests_total{job="ingress-controller", code=~"5.."}[2m]))
                      / (sum(rate(http_requests_total{job="ingress-controller"}[2m])) > 1) > 0.1
                  for: 4m
                  labels:
                    severity: page
  wrong:
    - says: Counts only the status 500
      files:
        alerts.yaml: |
          groups:
            - name: shop
              rules:
                - alert: ShopIsFailing
                  expr: |
                    sum(rate(http_requests_total{job="ingress-controller", code="500"}[2m]))
                      / sum(rate(http_requests_total{job="ingress-controller"}[2m])) > 0.15
                    and sum(rate(http_requests_total{job="ingress-controller"}[2m])) > 0.5
                  for: 4m
                  labels:
                    severity: page
    - says: Compares the ratio with 5
      files:
        alerts.yaml: |
          groups:
            - name: shop
              rules:
                - alert: ShopIsFailing
                  expr: |
                    sum(rate(http_requests_total{job="ingress-controller", code=~"5.."}[2m]))
                      / sum(rate(http_requests_total{job="ingress-controller"}[2m])) > 5
                    and sum(rate(http_requests_total{job="ingress-controller"}[2m])) > 0.5
                  for: 4m
                  labels:
                    severity: page
    - says: Requires five requests a second
      files:
        alerts.yaml: |
          groups:
            - name: shop
              rules:
                - alert: ShopIsFailing
                  expr: |
                    sum(rate(http_requests_total{job="ingress-controller", code=~"5.."}[2m]))
                      / sum(rate(http_requests_total{job="ingress-controller"}[2m])) > 0.15
                    and sum(rate(http_requests_total{job="ingress-controller"}[2m])) > 5
                  for: 4m
                  labels:
                    severity: page
    - says: Requires traffic at the Pods
      files:
        alerts.yaml: |
          groups:
            - name: shop
              rules:
                - alert: ShopIsFailing
                  expr: |
                    sum(rate(http_requests_total{job="ingress-controller", code=~"5.."}[2m]))
                      / sum(rate(http_requests_total{job="ingress-controller"}[2m])) > 0.15
                    and sum(rate(http_requests_total{job="shop"}[2m])) > 1
                  for: 4m
                  labels:
                    severity: page
    - says: Ignores the hours from 22 to 6
      files:
        alerts.yaml: |
          groups:
            - name: shop
              rules:
                - alert: ShopIsFailing
                  expr: |
                    sum(rate(http_requests_total{job="ingress-controller", code=~"5.."}[2m]))
                      / sum(rate(http_requests_total{job="ingress-controller"}[2m])) > 0.15
                    and on() hour() >= 6 < 22
                  for: 4m
                  labels:
                    severity: page
    - says: Copies a burn-rate alert for an objective that the shop does not meet
      files:
        alerts.yaml: |
          groups:
            - name: shop
              rules:
                - alert: ShopIsFailing
                  expr: |
                    sum(rate(http_requests_total{job="ingress-controller", code=~"5.."}[1h]))
                      / sum(rate(http_requests_total{job="ingress-controller"}[1h])) > 0.0144
                    and sum(rate(http_requests_total{job="ingress-controller", code=~"5.."}[5m]))
                      / sum(rate(http_requests_total{job="ingress-controller"}[5m])) > 0.0144
                  for: 2m
                  labels:
                    severity: page
