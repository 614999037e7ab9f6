schema: workbook.lab/v2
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
  gate: NetworkPolicy
  hiddenUntil: kubectl get service web
  trials:
    - from: web
      to: api
      label: order
      command: kubectl exec service/web -- wget -qO- -T 6 --post-data tea=sencha localhost:8080/orders
    - {
        from: web,
        to: Redis,
        label: "6379",
        command: kubectl exec service/web -- nc -zv -w 1 redis.provider 6379,
        fails: true,
      }
    - {
        from: web,
        to: warehouse,
        label: "80",
        command: kubectl exec service/web -- nc -zv -w 1 192.0.2.25 80,
        fails: true,
      }
    - from: worker
      to: PostgreSQL
      label: "5432"
      command: >-
        kubectl exec $(kubectl get pods -l app=worker -o name | head -1) --
        nc -zv -w 1 $(kubectl get pods -l app=database -o jsonpath='{..podIP}') 5432
      fails: true
    - from: web
      to: token
      label: cat
      gate: Pod spec
      command: kubectl exec service/web -- wc -c /var/run/secrets/kubernetes.io/serviceaccount/token
      fails: true
    - from: web
      to: privileges
      label: CapBnd
      gate: securityContext
      command: kubectl exec service/web -- grep -E 'CapBnd:.*[1-9a-f]|(NoNewPrivs|Seccomp):.0' /proc/self/status
      fails: true
    - from: web
      to: worker
      label: "8080"
      command: >-
        kubectl exec service/web --
        nc -zv -w 1 $(kubectl get pods -l app=worker -o jsonpath='{.items[0].status.podIP}') 8080
      fails: true
      spare: true
    - from: staging/api
      to: PostgreSQL
      label: "5432"
      command: >-
        kubectl exec -n staging $(kubectl get pods -n staging -l app=api -o name | head -1) --
        nc -zv -w 1 $(kubectl get pods -l app=database -o jsonpath='{..podIP}') 5432
      fails: true
      spare: true

checks:
  - { id: intruder-network, points: 3, code: true }
  - { id: intruder-database, points: 2, code: true }
  - { id: intruder-credentials, code: true }
  - { id: intruder-node, points: 2, code: true }
