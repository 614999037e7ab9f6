version: 1
since: 3
shape: queue
area: configuration
chapter: pods
symptom: twice
touches: [api, receipts] # it changes how many the workers send in a minute
excuses: [repeated]
needsFewOrders: true
change:
  - >-
    kubectl -n <<ns>> patch deployment <<api>> -p '{"spec":{"template":{"spec":{"containers":[{"name":"api","lifecycle":{"postStart":
    {"exec":{"command":["sh","-c","(sleep 15; wget -qO- --post-data= localhost:<<apiPort>>/internal/resend) >/dev/null 2>&1 &"]}}}}]}}}}'
  - kubectl -n <<ns>> annotate deployment/<<api>> kubernetes.io/change-cause='Change OPS-<<changeNumber>>6' --overwrite
  - kubectl -n <<ns>> rollout status deployment/<<api>> --timeout=90s
exposedBy:
  - kubectl -n <<ns>> rollout restart deployment/<<api>>
waitSeconds: 0
diagnosis:
  - {
      run: kubectl -n <<ns>> logs -l app=<<api>> --tail=-1 | grep -E 'queued|resend',
      shows: queued again|/internal/resend,
    }
  - { run: kubectl -n <<ns>> get deployment <<api>> -o yaml | grep -A 6 postStart, shows: resend }
solution:
  - >-
    kubectl -n <<ns>> patch deployment <<api>> --type=json
    -p '[{"op":"remove","path":"/spec/template/spec/containers/0/lifecycle/postStart"}]'
wrong:
  one-step-back:
    commands: [kubectl -n <<ns>> rollout undo deployment/<<api>>]
    fails: lasting
    when: { holds: 'commands.exists(c, c.stdout.contains("/<<api>> rolled back"))' }
