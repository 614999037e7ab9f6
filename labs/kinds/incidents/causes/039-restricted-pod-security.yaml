version: 1
area: policies
chapter: isolation
movedTo: pod-security
symptom: fragile
touches: [namespace, web, api, db, cache]
variables:
  seccomp: '{"op":"add","path":"/spec/template/spec/securityContext/seccompProfile","value":{"type":"RuntimeDefault"}}'
  context: '"op":"add","path":"/spec/template/spec/containers/0/securityContext"'
  limits: '"allowPrivilegeEscalation":false,"capabilities":{"drop":["ALL"]}'
  others: $(kubectl -n <<ns>> get deployments,statefulsets -l 'app!=<<api>>' -o name)
isDormant: true
change:
  - kubectl label namespace <<ns>> pod-security.kubernetes.io/enforce=restricted --overwrite
waitSeconds: 5
diagnosis:
  - run: kubectl -n <<ns>> rollout restart deployment/<<api>>; sleep 2; kubectl -n <<ns>> events --types=Warning | tail -1
    shows: violates PodSecurity
  - { run: kubectl get namespace <<ns>> --show-labels, shows: enforce=restricted }
solution:
  - kubectl -n <<ns>> patch deployment <<api>> --type=json -p '[<<seccomp>>]'
  - kubectl -n <<ns>> patch <<others>> --type=json -p '[<<seccomp>>,{<<context>>,"value":{<<limits>>}}]'
right:
  in-each-container:
    - kubectl -n <<ns>> patch deployment <<api>> --type=json -p '[<<seccomp>>]'
    - >-
      kubectl -n <<ns>> patch <<others>> --type=json
      -p '[{<<context>>,"value":{<<limits>>,"seccompProfile":{"type":"RuntimeDefault"}}}]'
wrong:
  lower-the-level:
    commands: [kubectl label namespace <<ns>> pod-security.kubernetes.io/enforce=baseline --overwrite]
    fails: protections
    loses: enforce=
    when: { object: namespace/<<ns>>, cel: '!json.contains("enforce\":\"restricted")' }
revised:
  exposedBy:
    - |-
      kubectl -n <<ns>> create -f - <<'EOF'
      apiVersion: batch/v1
      kind: Job
      metadata: { name: preflight }
      spec:
        backoffLimit: 0
        template:
          spec:
            restartPolicy: Never
            containers:
              - name: check
                image: busybox:1.37
                command: [nslookup, <<db>>.<<ns>>.svc.cluster.local]
                resources: { requests: { cpu: 10m }, limits: { memory: 32Mi } }
      EOF
  diagnosis:
    - { run: kubectl -n <<ns>> get jobs, shows: ^preflight .* 0/1 }
    - { run: kubectl -n <<ns>> events --for job/preflight | tail -1, shows: violates PodSecurity }
    - { run: kubectl get namespace <<ns>> --show-labels, shows: enforce=restricted }
    - run: kubectl -n <<ns>> set env deployment/<<api>> TRIAL=1 --dry-run=server
      shows: would violate PodSecurity
