schema: workbook.lab/v2
version: 4
seed: 93
answer: files
claims: [001-10, 001-16, 002-05]
simulatedOnly: whole-cluster
cluster: { policies: enforced, outside: [{ name: pastebin, ip: 203.0.113.7, ports: [80] }] }
reducedCluster:
  bootstrap: full
  controllers:
    - deployment
    - replica-set
    - endpoint-slice
    - garbage-collector
    - service-account
    - node-lifecycle
    - resource-quota
    - cluster-role-aggregation
files: [apps.yaml, team.yaml]
editable: [team.yaml]
setUp:
  - kubectl create namespace team-red
  - kubectl create namespace team-blue
  - sleep 1
  - kubectl apply -f apps.yaml
  - kubectl wait --for=condition=Ready pod --all -n team-red --timeout=60s
  - kubectl wait --for=condition=Ready pod --all -n team-blue --timeout=60s
  - kubectl wait --for=condition=Ready pod/visitor --timeout=60s
apply:
  - kubectl apply -f team.yaml
  - sed 's/red/blue/g' team.yaml | kubectl apply -f -
mayChange: [Namespace team-*]
durationSeconds: 2
storyEvents: [PacketDropped]

picture:
  view: trials
  trials:
    - request: kubectl auth can-i create deployments -n team-red --as=lead@team-red
    - { request: "kubectl auth can-i get secrets -n team-blue --as=lead@team-red", fails: true }
    - { request: "kubectl auth can-i delete resourcequotas -n team-red --as=lead@team-red", fails: true, spare: true }
    - { request: "kubectl auth can-i impersonate users --as=lead@team-red", fails: true, spare: true }
    - request: kubectl run big -n team-red --image=nginx:1.27 --overrides='{"spec":{"containers":[{"name":"big","image":"nginx:1.27","resources":{"requests":{"cpu":"5"},"limits":{"cpu":"5"}}}]}}'
      label: 5 CPUs
      fails: true
    - { request: kubectl run plain -n team-red --image=nginx:1.27, label: plain nginx }
    - request: kubectl run big -n team-red --image=nginx:1.27 --overrides='{"spec":{"containers":[{"name":"big","image":"nginx:1.27","resources":{"requests":{"cpu":"3"},"limits":{"cpu":"3"}}}]}}'
      label: 3 CPUs
      spare: true
    - { request: kubectl run root -n team-red --image=nginx:1.27 --privileged, label: privileged Pod, fails: true }
    - { connection: { from: team-blue/client, to: team-red/web, port: 80 }, fails: true }
    - { connection: { from: default/visitor, to: team-red/web, port: 80 }, fails: true, spare: true }
    - policies: { from: [{ namespace: team-red, labels: { app: client } }], to: [203.0.113.7] }
      spare: true
    - policies: { from: [{ namespace: team-red, labels: { app: client } }], to: [{ namespace: other, labels: {} }] }
      spare: true
    - connection: { from: team-red/client, to: team-red/web, port: 80 }
    - command: kubectl exec client -n team-red -- nslookup web.team-red.svc.cluster.local
      from: team-red/client
      to: kube-system/DNS
      label: ":53"
      spare: true

checks:
  - { id: rights, points: 2, code: true }
  - { id: quota, points: 2, code: true }
  - { id: privileged, code: true }
  - { id: apart, points: 3, code: true }
  - { id: alive, guard: true, critical: true, code: true }
replies:
  harms: [rights/others, rights/limits]
