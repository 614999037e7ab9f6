schema: workbook.lab/v2
answer: files
claims: [000-06, 000-69]
level:
  series: load-balancing
  number: 6
  section: from-outside
  begin: { field: spec.type }
  example: |-
    # <<types>>
    type: TYPE
    ports: [{ port: N, nodePort: N }]
cluster:
  nodes: [{ name: worker-1, images: all }, { name: worker-2, images: all }]
  loadBalancers: [203.0.113.10]
reducedCluster: { controllers: [endpoint-slice, node-lifecycle, service-account, service-load-balancer] }
simulatedOnly: whole-cluster
editable: [sites.yaml]
setUp:
  - for pod in cafe gifts; do kubectl run $pod --image=gcr.io/google-samples/hello-app:1.0 --labels=app=$pod --env=PORT=80; done
  - sleep 5
settleSeconds: 2

picture:
  { view: loads, client: visitors, apps: [cafe, gifts], checks: { cafe: node-port, gifts: balancer }, checksOnly: true }

checks:
  - { id: node-port, code: true }
  - { id: balancer, code: true }
