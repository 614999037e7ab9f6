version: 1
since: 3
shape: queue
area: workloads
chapter: resources
symptom: now-and-then
touches: [worker]
excuses: [interrupted]
variables:
  setting: [{ name: TEMPLATE_CACHE, value: enabled }, { name: MAIL_BUFFER, value: large }]
change:
  - kubectl -n <<workerNs>> set image deployment/<<worker>> worker=workbook.example/tea-shop:1.3
  - kubectl -n <<workerNs>> annotate deployment/<<worker>> kubernetes.io/change-cause='Release 1.3' --overwrite
  - sleep 60
  - kubectl -n <<workerNs>> set env deployment/<<worker>> <<setting.name>>=<<setting.value>>
  - kubectl -n <<workerNs>> annotate deployment/<<worker>> kubernetes.io/change-cause='Change OPS-<<changeNumber>>2' --overwrite
  - sleep 20
  - kubectl -n <<workerNs>> set resources deployment/<<worker>> --limits=memory=120Mi
  - kubectl -n <<workerNs>> annotate deployment/<<worker>> kubernetes.io/change-cause='Change OPS-<<changeNumber>>7' --overwrite
diagnosis:
  - { run: kubectl -n <<workerNs>> describe pods -l app=<<worker>> | grep Reason | sort -u, shows: OOMKilled }
  - run: <<promql>> 'round(max by (image) (container_memory_working_set_bytes{container="worker"}) / 2^20)[6m:30s]'
    shows: ":1\\.3"
  - {
      run: kubectl -n <<workerNs>> get replicasets -l app=<<worker>> -o wide --sort-by=.metadata.creationTimestamp,
      shows: ":1\\.3",
    }
solution:
  - kubectl -n <<workerNs>> set image deployment/<<worker>> worker=workbook.example/tea-shop:<<version>>
right:
  first-revision: [kubectl -n <<workerNs>> rollout undo deployment/<<worker>> --to-revision=1]
wrong:
  higher-limit:
    commands: [kubectl -n <<workerNs>> set resources deployment/<<worker>> --limits=memory=1Gi]
    fails: restored
    when:
      object: deployment/<<worker>>
      namespace: <<workerNs>>
      cel: >-
        object.spec.template.spec.containers.exists(c, c.image.endsWith(":1.3") && c.resources.limits.memory != "120Mi")
  remove-the-setting:
    commands: [kubectl -n <<workerNs>> set env deployment/<<worker>> <<setting.name>>-]
    fails: restored
    when:
      object: deployment/<<worker>>
      namespace: <<workerNs>>
      cel: >-
        object.spec.template.spec.containers.exists(c, c.image.endsWith(":1.3")
        && !(has(c.env) && c.env.exists(e, e.name == "<<setting.name>>")))
