version: 1
since: 3
shape: queue
area: storage
chapter: storage
symptom: fragile
touches: [queue]
isDormant: true
change:
  - >-
    kubectl -n <<ns>> patch statefulset <<queue>> --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/args",
    "value":["--requirepass","$(REDISCLI_AUTH)","--appendonly","no","--save",""]}]'
  - kubectl -n <<ns>> rollout status statefulset/<<queue>> --timeout=60s
diagnosis:
  - { run: kubectl -n <<ns>> get pvc, shows: "^data-<<queue>>-0 " }
  - { run: <<redis>> config get appendonly; <<redis>> config get save, shows: ^no$ }
solution:
  - <<redis>> config set appendonly yes
  - kubectl -n <<ns>> rollout undo statefulset/<<queue>>
  - &await kubectl -n <<ns>> rollout status statefulset/<<queue>>
  - <<resendLost>>
right:
  snapshots:
    - <<redis>> config set save '3600 1'
    - >-
      kubectl -n <<ns>> patch statefulset <<queue>> --type=json
      -p '[{"op":"replace","path":"/spec/template/spec/containers/0/args","value":["--requirepass","$(REDISCLI_AUTH)"]}]'
    - *await
    - <<resendLost>>
wrong:
  budget:
    commands: [kubectl -n <<ns>> create pdb <<queue>> --selector=app=<<queue>> --max-unavailable=1]
    fails: lasting
    when: { objects: poddisruptionbudgets, cel: 'objects.exists(b, b.spec.selector.matchLabels.app == "<<queue>>")' }
