schema: workbook.lab/v2
version: 3
continues: staging
answer: files
cluster:
  nodes:
    - { name: worker-1, images: all }
    - { name: worker-2, images: all }
    - { name: worker-3, images: all }
  loadBalancers: [203.0.113.10, 203.0.113.11, 203.0.113.12]
  outside: [{ name: warehouse, ip: 192.0.2.25, ports: [80] }]
  addOns: [prometheus, local-path-provisioner, ingress-controller]
  policies: enforced

picture:
  view: trials
  gate: NetworkPolicy, Pod spec
  hiddenUntil: kubectl get service web
  trials:
    - from: default/web
      to: default/api
      label: ":8080"
      command: kubectl exec service/web -- wget -qO- -T 6 --post-data tea=sencha localhost:8080/orders
    - from: default/web
      to: default/worker
      label: ":8080"
      command: >-
        kubectl exec service/web --
        nc -zv -w 1 $(kubectl get pods -l app=worker -o jsonpath='{.items[0].status.podIP}') 8080
      fails: true
    - from: default/web
      to: 192.0.2.25
      label: ":80"
      command: >-
        kubectl exec service/web --
        nc -zv -w 1 192.0.2.25 80
      fails: true
    - from: default/worker
      to: default/database
      label: ":5432"
      command: >-
        kubectl exec $(kubectl get pods -l app=worker -o name | head -1) --
        nc -zv -w 1 $(kubectl get pods -l app=database -o jsonpath='{.items[0].status.podIP}') 5432
      fails: true
    - from: default/web
      to: API token
      label: read a file
      gate: Pod spec
      command: kubectl exec service/web -- wc -c /var/run/secrets/kubernetes.io/serviceaccount/token
      fails: true
    - from: default/web
      to: kernel
      label: gain privileges
      gate: securityContext
      command: kubectl exec service/web -- grep -E 'CapBnd:.*[1-9a-f]|(NoNewPrivs|Seccomp):.0' /proc/self/status
      why: >-
        kubectl exec service/web -- cat /proc/self/status | sed -n
        -e 's/^CapBnd:.*[1-9a-f].*/capabilities: not all dropped/p'
        -e 's/^NoNewPrivs:.0/allowPrivilegeEscalation: true/p'
        -e 's/^Seccomp:.0/seccompProfile: Unconfined/p'
      fails: true
    - from: default/web
      to: provider/redis
      label: ":6379"
      command: >-
        kubectl exec service/web --
        nc -zv -w 1 redis.provider 6379
      fails: true
      spare: true
    - from: staging/api
      to: default/database
      label: ":5432"
      command: >-
        kubectl exec -n staging $(kubectl get pods -n staging -l app=api -o name | head -1) --
        nc -zv -w 1 $(kubectl get pods -l app=database -o jsonpath='{.items[0].status.podIP}') 5432
      fails: true
      spare: true
    - from: default/web
      to: file system
      label: write a file
      gate: securityContext
      command: kubectl exec service/web -- sh -c 'touch /intruder 2>&1 | grep -q Read-only || echo writable'
      matches: writable
      fails: true
      spare: true

checks:
  - { id: intruder-network, points: 3, code: true }
  - { id: intruder-database, points: 2, code: true }
  - { id: intruder-credentials, code: true }
  - { id: intruder-node, points: 2, code: true }
prerequisites:
  database: ["orders:api-locked-out"]
  staging: ["orders:api-locked-out"]
