version: 1
since: 3
area: configuration
chapter: monitoring
symptom: slow
touches: []
isFalseAlarm: true
atFault: [ConfigMap/prometheus-rules, Deployment/prometheus, HighLatency]
change:
  - >-
    kubectl -n monitoring get configmap prometheus-rules -o json | sed 's/\[2m\])))/& * 1000/'
    | kubectl replace -f -
diagnosis:
  - run: promtool query instant http://control-plane:30090 'histogram_quantile(0.9, sum by (le) (rate(http_request_duration_seconds_bucket{job="<<web>>"}[2m])))'
    shows: => 0\.
  - { run: kubectl -n monitoring describe configmap prometheus-rules | grep -A 3 HighLatency, shows: 1000 > 1 }
solution:
  - report configmap/prometheus-rules 100ms
wrong:
  delete-the-rules:
    commands: [kubectl -n monitoring delete configmap prometheus-rules]
    fails: restored
    when:
      { objects: configmaps, namespace: monitoring, cel: "!objects.exists(c, c.metadata.name == 'prometheus-rules')" }
