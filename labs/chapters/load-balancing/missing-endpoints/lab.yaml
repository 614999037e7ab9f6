schema: workbook.lab/v2
version: 2
answer: commands
claims: [000-06, 000-72]
level:
  series: load-balancing
  number: 2
  section: endpoints
  draws: run
  begin: { prompt: kubectl get endpointslices }
  example: |-
    kubectl describe KIND NAME
    kubectl get KIND --show-labels
    kubectl set FIELD KIND NAME KEY=VALUE
cluster: { nodes: [{ name: worker-1, images: all }] }
reducedCluster: true
setUp:
  - kubectl run checkout --image=curlimages/curl:8.16.0 --command -- sleep 86400
  - kubectl create configmap checkout --from-literal=connections=24
  - kubectl run shop-1 --image=gcr.io/google-samples/hello-app:1.0 --labels=app=shop,version=v1
  - kubectl expose pod shop-1 --name=shop --port=80 --target-port=8080 --labels=app=shop
  - for n in 2 3; do kubectl run shop-$n --image=gcr.io/google-samples/hello-app:2.0 --labels=app=shop,version=v2; done
  - sleep 5
mayChange: [Service default/shop, Pod default/shop-*]
settleSeconds: 2

reads:
  slice: { from: [endpointslices, endpoints], of: shop*, matches: '10\.244\.' }
  selector: { from: services, of: shop, matches: '"selector":|"cells":.*(app|version)=' }
  labels: { from: pods, of: shop-*, matches: '"version":"v\d"' }

picture:
  view: loads
  client: checkout
  service: shop
  apps: [shop]
  show: endpoints
  checksOnly: true
  facts:
    slice:
      value: 10.244.*
      look: kubectl get endpointslices
      hides: [endpoints]
    selector:
      value: version=v1
      look: kubectl describe service shop
      hides: [selector]
    labels: { value: version=v2, look: kubectl get pods --show-labels, hides: [labels] }

checks:
  - { id: slice, code: true }
  - { id: cause, code: true }
  - { id: reaches-all, code: true }
prerequisites: { cause: [slice], "reaches-all:reaches-all": [cause] }
