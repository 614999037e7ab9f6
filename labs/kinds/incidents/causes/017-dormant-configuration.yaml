version: 1
area: configuration
chapter: configuration
symptom: fragile
touches: [web]
isDormant: true
change:
  - >-
    kubectl -n <<ns>> get configmap <<web>>-nginx -o yaml | sed 's/proxy_read_timeout 3s;/proxy_read_timeout 4s/'
    | kubectl replace -f -
waitSeconds: 5
diagnosis:
  - run: kubectl -n <<ns>> rollout restart deployment/<<web>>; sleep 10; kubectl -n <<ns>> get pods
    shows: ^<<web>>-.* (Error|CrashLoopBackOff)
  - { run: kubectl -n <<ns>> logs -l app=<<web>> --tail=1, shows: emerg }
  - { run: kubectl -n <<ns>> describe configmap <<web>>-nginx | grep proxy_, shows: 4s$ }
solution:
  - >-
    kubectl -n <<ns>> get configmap <<web>>-nginx -o yaml | sed 's/proxy_read_timeout 4s/proxy_read_timeout 4s;/'
    | kubectl replace -f -
right:
  remove-the-line:
    - kubectl -n <<ns>> get configmap <<web>>-nginx -o yaml | sed /proxy_read_timeout/d | kubectl replace -f -
    - kubectl -n <<ns>> rollout restart deployment/<<web>>
wrong:
  roll-back:
    commands:
      - kubectl -n <<ns>> rollout restart deployment/<<web>>
      - sleep 5
      - kubectl -n <<ns>> rollout undo deployment/<<web>>
    fails: lasting
    when: { holds: 'commands.exists(c, c.stdout.contains("<<web>> rolled back"))' }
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
            volumes: [{ name: config, configMap: { name: <<web>>-nginx } }]
            containers:
              - name: check
                image: nginxinc/nginx-unprivileged:1.28-alpine
                command: [nginx, -t]
                resources: { requests: { cpu: 10m }, limits: { memory: 32Mi } }
                volumeMounts: [{ name: config, mountPath: /etc/nginx/conf.d }]
      EOF
  diagnosis:
    - { run: kubectl -n <<ns>> get pods, shows: ^preflight-.* Error }
    - { run: kubectl -n <<ns>> logs job/preflight, shows: emerg }
    - { run: kubectl -n <<ns>> describe configmap <<web>>-nginx | grep proxy_, shows: 4s$ }
