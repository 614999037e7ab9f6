version: 1
since: 3
shape: queue
area: configuration
chapter: monitoring
symptom: missing
touches: []
isFalseAlarm: true
atFault: [ConfigMap/prometheus-rules, Deployment/prometheus, NoReceiptsSent]
change:
  - >-
    kubectl -n monitoring get configmap prometheus-rules -o json | sed 's/shop_receipts_sent_total/shop_mails_sent_total/'
    | kubectl replace -f -
diagnosis:
  - { run: <<workerLogs>>, shows: receipt }
  - { run: <<backlog>>, shows: waiting }
  - {
      run: kubectl -n monitoring describe configmap prometheus-rules | grep -A 1 NoReceipts,
      shows: shop_mails_sent_total,
    }
solution:
  - report configmap/prometheus-rules 0s
wrong:
  delete-the-rules:
    commands: [kubectl -n monitoring delete configmap prometheus-rules]
    fails: restored
    when:
      { objects: configmaps, namespace: monitoring, cel: "!objects.exists(c, c.metadata.name == 'prometheus-rules')" }
