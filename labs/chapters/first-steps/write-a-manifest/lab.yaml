schema: workbook.lab/v2
version: 2
seed: 382
answer: files
claims: [002-09]
reducedCluster: everyday
editable: [pod.yaml]
setUp: [kubectl create namespace shop, sleep 45]
apply:
  - kubectl delete -f pod.yaml --ignore-not-found
  - kubectl apply -f pod.yaml
durationSeconds: 60

picture:
  view: apps
  apps:
    - name: cache
      namespace: shop
      image: redis:7.4
      parts:
        - kind: variable
          command: kubectl exec cache -n shop -- env | grep -i ^team=
          wanted: TEAM=checkout
        - {
            kind: database,
            name: redis-cli ping,
            command: kubectl exec cache -n shop -- redis-cli ping,
            matches: ^PONG$,
          }

checks:
  - id: running
    points: 2
    conditions:
      - { message: running/place, object: pod/cache, namespace: shop, field: metadata.name, equals: cache }
      - message: running/one
        object: pod/cache
        namespace: shop
        cel: size(object.spec.containers) == 1 && size(object.spec.?initContainers.orValue([])) == 0
        observed: size(object.spec.containers) + size(object.spec.?initContainers.orValue([]))
      - {
          message: running/image,
          object: pod/cache,
          namespace: shop,
          field: spec.containers.*.image,
          image: "redis:7.4",
        }
      - { message: running/server, command: kubectl exec cache -n shop -- redis-cli ping, matches: ^PONG$ }
  - id: variable
    points: 2
    conditions:
      - command: kubectl exec cache -n shop -- printenv TEAM
        matches: ^checkout$
  - { id: others, scope: true }
prerequisites: { variable: [running] }

diagnoses:
  - message: running/pull
    checks: [running]
    object: pod/cache
    namespace: shop
    cel: object.status.containerStatuses.exists(c, c.image.contains("redis:7.4") && c.state.?waiting.reason.orValue("").contains("Image"))
    observed: object.spec.containers[0].image
