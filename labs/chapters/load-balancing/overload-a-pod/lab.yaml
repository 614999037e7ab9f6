schema: workbook.lab/v2
seed: 4
answer: files
claims: [000-69, 000-72]
level:
  series: load-balancing
  number: 1
  section: one-pod-gets-everything
  controls:
    connections: { field: data.connections, min: 1, max: 12 }
cluster: { nodes: [{ name: worker-1, images: all }] }
reducedCluster: true
simulatedOnly: whole-cluster
editable: [checkout.yaml]
setUp:
  - kubectl run checkout --image=curlimages/curl:8.16.0 --command -- sleep 86400
  - kubectl create deployment shop --image=gcr.io/google-samples/hello-app:1.0 --replicas=3
  - kubectl expose deployment shop --port=80 --target-port=8080
  - sleep 5

picture: { view: loads, client: checkout, service: shop, apps: [shop], goal: overload, checksOnly: true }

checks:
  - { id: overloads, code: true }
