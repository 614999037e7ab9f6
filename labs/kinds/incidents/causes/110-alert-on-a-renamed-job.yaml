version: 1
since: 3
area: configuration
chapter: monitoring
symptom: errors
touches: []
isFalseAlarm: true
atFault: [ConfigMap/prometheus-rules, Deployment/prometheus, NoSuccessfulRequests]
variables:
  job: [<<ns>>-<<web>>, <<web>>-http]
change:
  - >-
    kubectl -n monitoring get configmap prometheus-rules -o json | sed '/vector(0)/s/<<web>>\\", code=\\"200/<<job>>\\", code=\\"200/'
    | kubectl replace -f -
diagnosis:
  - { run: <<request>>, shows: settings }
  - run: promtool query instant http://control-plane:30090 'sum by (job, code) (rate(http_requests_total[2m]))'
    shows: code="200", job="<<web>>"
  - { run: kubectl -n monitoring describe configmap prometheus-rules | grep -A 1 NoSuccessful, shows: job="<<job>>" }
solution:
  - report configmap/prometheus-rules 0%
wrong:
  delete-the-rules:
    commands: [kubectl -n monitoring delete configmap prometheus-rules]
    fails: restored
    when:
      { objects: configmaps, namespace: monitoring, cel: "!objects.exists(c, c.metadata.name == 'prometheus-rules')" }
