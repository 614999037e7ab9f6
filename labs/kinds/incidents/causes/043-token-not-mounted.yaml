version: 1
area: rbac
chapter: access
symptom: fragile
touches: [rbac, api]
isDormant: true
change:
  - kubectl -n <<ns>> patch serviceaccount default <<api>> -p '{"automountServiceAccountToken":false}'
waitSeconds: 5
diagnosis:
  - run: kubectl -n <<ns>> rollout restart deployment/<<api>>; sleep 20; <<request>>; kubectl -n <<ns>> logs -l app=<<api>> --tail=1
    shows: "token: no such file"
  - { run: kubectl -n <<ns>> get serviceaccount <<api>> -o yaml, shows: automountServiceAccountToken }
solution:
  - kubectl -n <<ns>> patch deployment <<api>> -p '{"spec":{"template":{"spec":{"automountServiceAccountToken":true}}}}'
right:
  in-the-account:
    - kubectl -n <<ns>> patch serviceaccount <<api>> -p '{"automountServiceAccountToken":null}'
wrong:
  more-permissions:
    commands: [kubectl -n <<ns>> create rolebinding api-view --clusterrole=view --serviceaccount=<<ns>>:<<api>>]
    fails: lasting
    when: { objects: rolebindings, cel: 'objects.exists(b, b.roleRef.name in ["view", "edit", "admin"])' }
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
            serviceAccountName: <<api>>
            containers:
              - name: check
                image: busybox:1.37
                command: [ls, /var/run/secrets/kubernetes.io/serviceaccount/token]
                resources: { requests: { cpu: 10m }, limits: { memory: 32Mi } }
      EOF
  diagnosis:
    - { run: kubectl -n <<ns>> get pods, shows: ^preflight-.* Error }
    - { run: kubectl -n <<ns>> logs job/preflight, shows: "token: No such file" }
    - { run: kubectl -n <<ns>> get serviceaccount <<api>> -o yaml, shows: automountServiceAccountToken }
