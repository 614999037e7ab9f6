right:
  no-orders-stored:
    edits:
      monitoring/alerts.yaml: |
        -              sum(rate(http_requests_total{namespace="default", job="web", method="POST", code=~"5.."}[2m]))
        -                / sum(rate(http_requests_total{namespace="default", job="web", method="POST"}[2m])) > 0.2
        +              absent(sum(rate(shop_orders_total[2m])) > 0)
  page-for-the-queue:
    edits:
      deploy/worker.yaml: |
        -          livenessProbe:
        -            httpGet: { path: /healthz, port: 8080 }
      monitoring/alerts.yaml: |
        +          - alert: ReceiptsWaiting
        +            expr: max(shop_receipts_waiting) > 3
        +            for: 2m
        +            labels: { severity: page }
  chapters-timing:
    edits:
      monitoring/alerts.yaml: |
        -                / sum(rate(http_requests_total{namespace="default", job="web", method="POST"}[2m])) > 0.2
        -            for: 3m
        +                / sum(rate(http_requests_total{namespace="default", job="web", method="POST"}[2m])) > 0.05
        +            for: 4m
      deploy/web.yaml: |
        -              memory: 128Mi
        +              memory: 256Mi
  limit-of-the-pod:
    edits:
      deploy/api.yaml: |
        -      containers:
        +      resources:
        +        limits: { memory: 128Mi }
        +      containers:
        @@
        -            limits:
        -              memory: 128Mi
wrong:
  all-requests:
    edits:
      monitoring/alerts.yaml: |
        -                / sum(rate(http_requests_total{namespace="default", job="web", method="POST"}[2m])) > 0.2
        +                / sum(rate(http_requests_total{namespace="default", job="web"}[2m])) > 0.05
    fails: paged
  no-pending-time:
    edits:
      monitoring/alerts.yaml: |
        -            for: 3m
    fails: quiet
  long-pending-time:
    edits:
      monitoring/alerts.yaml: |
        -            for: 3m
        +            for: 10m
    fails: paged
    message: paged/pending
  invalid-rule:
    edits:
      monitoring/alerts.yaml: |
        -            for: 3m
        +            for: three minutes
    fails: paged
    message: paged/invalid
  no-liveness-probe:
    edits:
      deploy/worker.yaml: |
        -          livenessProbe:
        -            httpGet: { path: /healthz, port: 8080 }
    fails: stalled
  no-memory-limit:
    edits:
      deploy/api.yaml: |
        -            limits:
        -              memory: 128Mi
    fails: leak
