version: 1
since: 3
shape: queue
area: workloads
chapter: monitoring
symptom: late
# A second cause that stops the workers would hide their speed.
touches: [worker, policies, receipts]
# Five workers keep up with this, and four do not.
orderEverySeconds: 3.5
change:
  - kubectl -n <<workerNs>> set image deployment/<<worker>> worker=workbook.example/tea-shop:<<nextVersion>>
  - kubectl -n <<workerNs>> annotate deployment/<<worker>> kubernetes.io/change-cause='Release <<nextVersion>>' --overwrite
shownAs: [kubectl -n <<workerNs>> set image deployment/<<worker>> worker=workbook.example/tea-shop:<<nextVersion>>]
waitSeconds: 45
diagnosis:
  - { run: <<backlog>>, shows: '"waiting":[1-9]' }
  - run: <<promql>> 'round(sum by (pod) (rate(shop_receipts_sent_total[2m])) * 60, 0.1)'
    shows: => [34]
  - run: <<promql>> 'round(sum(rate(shop_orders_total[1m])) * 60)[5m:1m]'
    shows: ^(1[4-9]|2\d) @
solution:
  - kubectl -n <<workerNs>> scale deployment/<<worker>> --replicas=6
right:
  just-enough: [kubectl -n <<workerNs>> scale deployment/<<worker>> --replicas=5]
  autoscaler: [kubectl -n <<workerNs>> autoscale deployment/<<worker>> --min=3 --max=8 --cpu=30%]
wrong:
  roll-back:
    commands: [kubectl -n <<workerNs>> rollout undo deployment/<<worker>>]
    fails: restored
    when:
      object: deployment/<<worker>>
      namespace: <<workerNs>>
      cel: object.spec.replicas == 3 && object.spec.template.spec.containers[0].image.endsWith(":<<version>>")
  one-more:
    commands: [kubectl -n <<workerNs>> scale deployment/<<worker>> --replicas=4]
    fails: restored
    when: { object: deployment/<<worker>>, namespace: <<workerNs>>, cel: object.spec.replicas == 4 }
