covers: { cka: workloads/self-healing, ckad: deployment/rollouts }
chapter: deployments
variables:
  k: kubectl -n <<namespace>>
  counts:
    - { replicas: 3, available: 2, allowed: 1 }
    - { replicas: 4, available: 3, allowed: 1 }
    - { replicas: 4, available: 2, allowed: 2 }
  tier: [web, public, edge]
setUp:
  - <<k>> run <<app>> -l app=<<app>>,tier=<<tier>> --image=nginx:1.28 --env=REGION=<<elsewhere>> --port=80 --expose
  - sleep 3
mayChange: [Pod <<namespace>>/<<app>>]
durationSeconds: 10
checks:
  - id: deployment
    points: 2
    conditions:
      - { object: deployment/<<app>>, field: status.readyReplicas, equals: <<counts.replicas>> }
      - { object: deployment/<<app>>, field: spec.template.spec.containers.*.image, image: "nginx:1.28" }
      - { command: <<k>> exec deployment/<<app>> -- printenv REGION, matches: ^<<elsewhere>>$ }
  - id: replaced
    points: 2
    conditions:
      - { object: pod/<<app>>, absent: true }
      - command: ssh worker-1 curl -sS -m 2 $(<<k>> get service <<app>> -o jsonpath='{.spec.clusterIP}')
        contains: Welcome to nginx
  - id: budget
    conditions:
      - { object: pdb/<<app>>, field: status.desiredHealthy, equals: <<counts.available>> }
      - { object: pdb/<<app>>, field: status.disruptionsAllowed, equals: <<counts.allowed>> }
solution: |
  <<k>> describe pod <<app>> | grep -A 1 -E 'Labels:|Image:|Environment:'
  <<k>> apply -f - <<'EOF'
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: <<app>> }
  spec:
    replicas: <<counts.replicas>>
    selector: { matchLabels: { app: <<app>> } }
    template:
      metadata: { labels: { app: <<app>>, tier: <<tier>> } }
      spec:
        containers: [{ name: web, image: "nginx:1.28", env: [{ name: REGION, value: <<elsewhere>> }] }]
  EOF
  <<k>> delete pod <<app>>
  <<k>> create poddisruptionbudget <<app>> --selector=app=<<app>> --min-available=<<counts.available>>
right:
  as-unavailable: { replace: { --min-available=<<counts.available>>: --max-unavailable=<<counts.allowed>> } }
wrong:
  label-lost: { replace: { ", tier: <<tier>>": "" }, fails: replaced }
  pod-kept: { replace: { <<k>> delete pod <<app>>: "" }, fails: replaced }
