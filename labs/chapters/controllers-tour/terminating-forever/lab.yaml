schema: workbook.lab/v2
version: 3
seed: 204
answer: commands
picture: none
kind: fault injection
claims: [004-65, 000-10]
cluster: { workers: 1 }
files: [bucket-kind.yaml, buckets.yaml, bucket-operator.ts]
setUp:
  - kubectl apply -f bucket-kind.yaml
  - kubectl wait --for=condition=Established crd/buckets.storage.example
  - kubectl create namespace shop
  - kubectl create namespace blog
  - kubectl create namespace provider
  - kubectl create configmap photos -n provider --from-literal=rent=9
  - kubectl create configmap texts -n provider --from-literal=rent=9
  - kubectl apply -f buckets.yaml
  - kubectl delete namespace shop --wait=false
  - sleep 60
mayChange: [ConfigMap provider/photos, Bucket shop/photos, Namespace shop]
# After a failed round the namespace controller waits before the next one.
durationSeconds: 60

foundInCluster: [holds]
predictions:
  - { id: holds, kind: choice, options: [pods, finalizer, controller] }
  - { id: forced, kind: choice, options: [deleted, hidden, refused] }

runs:
  - steps:
      - show: kubectl get namespace shop
      - kubectl get namespace shop -o json | jq -r '.status.conditions[].message'
      - { observe: holds, cel: 'stdout.contains("finalizers remaining") ? "finalizer" : "controller"' }
  - steps:
      # Many web pages recommend emptying the namespace's own list of finalizers.
      - >-
        kubectl get namespace shop -o json | sed 's/"kubernetes"//' |
        kubectl replace --raw /api/v1/namespaces/shop/finalize -f - > /dev/null
      - sleep 1
      - kubectl create namespace shop
      - kubectl get buckets -n shop
      - observe: forced
        cel: 'results[0].exitCode != 0 ? "refused" : stdout.contains("photos") ? "hidden" : "deleted"'

checks:
  - id: holds
    prediction: holds
    diagnoses:
      - { answer: pods, misconception: controllers-tour/terminating-means-working }
      - { answer: controller, misconception: controllers-tour/terminating-means-working }
  - id: forced
    prediction: forced
    diagnoses:
      - { answer: deleted, misconception: controllers-tour/finalizers-are-bureaucracy }
  - id: gone
    points: 2
    about: namespace/shop
    conditions:
      - { object: namespace/shop, absent: true }
  - id: nothing-left
    points: 2
    about: bucket/photos
    conditions:
      - namespace: shop
        holds: size(cluster["buckets.storage.example"]) == 0
  - id: rent
    points: 2
    about: configmap/photos
    conditions:
      - { object: configmap/photos, namespace: provider, absent: true }
  - id: others
    guard: true
    critical: true
    about: bucket/texts
    conditions:
      - { object: configmap/texts, namespace: provider }
      - namespace: blog
        holds: size(cluster["buckets.storage.example"]) == 1
prerequisites: { nothing-left: [gone], rent: [gone] }

replies:
  harms: [nothing-left, rent]
