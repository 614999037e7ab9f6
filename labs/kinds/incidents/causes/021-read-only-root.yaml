version: 1
area: storage
chapter: isolation
movedTo: pod-security
symptom: errors
touches: [api]
change:
  - kubectl -n <<ns>> patch configmap <<api>>-config -p '{"data":{"SPOOL_DIR":"/tmp"}}'
exposedBy:
  - kubectl -n <<ns>> rollout restart deployment/<<api>>
  - kubectl -n <<ns>> rollout status deployment/<<api>> --timeout=60s
diagnosis:
  - { run: kubectl -n <<ns>> logs -l app=<<api>> --tail=2, shows: Read-only file system }
  - { run: kubectl -n <<ns>> get deployment <<api>> -o yaml | grep -E 'readOnly|mountPath', shows: readOnly|mountPath }
solution:
  - kubectl -n <<ns>> patch configmap <<api>>-config -p '{"data":{"SPOOL_DIR":"/var/spool/api"}}'
  - kubectl -n <<ns>> rollout restart deployment/<<api>>
right:
  move-the-volume:
    - >-
      kubectl -n <<ns>> patch deployment <<api>> --type=json
      -p '[{"op":"replace","path":"/spec/template/spec/containers/0/volumeMounts/0/mountPath","value":"/tmp"}]'
completedWhen:
  object: deployment/<<api>>
  cel: object.spec.template.spec.containers.exists(c, c.?volumeMounts.orValue([]).exists(m, m.mountPath == "/tmp"))
wrong:
  writable-root:
    commands:
      - >-
        kubectl -n <<ns>> patch deployment <<api>>
        -p '{"spec":{"template":{"spec":{"containers":[{"name":"api","securityContext":{"readOnlyRootFilesystem":false}}]}}}}'
    fails: protections
    loses: readOnlyRootFilesystem
    when: { object: deployment/<<api>>, cel: '!json.contains("\"readOnlyRootFilesystem\":true")' }
