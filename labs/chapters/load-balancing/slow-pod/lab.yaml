schema: workbook.lab/v2
version: 3
seed: 1
answer: files
claims: [000-06, 000-71]
level:
  series: load-balancing
  number: 5
  section: least-connections
  begin: { line: 3 }
  example: "ip_hash; # <<algorithm>>"
cluster: { nodes: [{ name: worker-1, images: all }] }
reducedCluster: true
simulatedOnly: whole-cluster
editable: [default.conf]
setUp:
  - kubectl run checkout --image=curlimages/curl:8.16.0 --command -- sleep 86400
  - kubectl run shop-1 --image=gcr.io/google-samples/hello-app:1.0 --labels=app=shop --env=PORT=80 --env=LATENCY_MS=1000
  - kubectl run shop-2 --image=gcr.io/google-samples/hello-app:1.0 --labels=app=shop --env=PORT=80 --env=LATENCY_MS=4000
  - kubectl run shop-3 --image=gcr.io/google-samples/hello-app:1.0 --labels=app=shop --env=PORT=80 --env=LATENCY_MS=1000
  - kubectl expose pod shop-1 --name=pods --port=80 --cluster-ip=None
  - kubectl run nginx --image=nginx:1.27 --labels=app=nginx
  - kubectl expose pod nginx --name=shop --port=80
  - sleep 5
apply:
  - kubectl cp default.conf nginx:/etc/nginx/conf.d/default.conf
  - kubectl exec nginx -- nginx -s reload

picture: { view: loads, client: checkout, service: shop, apps: [shop], proxies: [nginx], checksOnly: true }

checks:
  - { id: served, guard: true, code: true }
  - { id: fits, code: true }
prerequisites: { fits: [served] }
replies: { harms: [served] }
