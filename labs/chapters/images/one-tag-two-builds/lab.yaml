schema: workbook.lab/v2
version: 2
seed: 433
answer: commands
setUp:
  - docker login registry.workbook.example -u learner -p secret
  - |-
    docker build -q --push -t registry.workbook.example/public/shop:2.0 - <<'EOF'
    FROM nginx:1.27-alpine
    RUN echo "Tea: 3 EUR" > /usr/share/nginx/html/index.html
    EOF
  - kubectl cordon worker-2
  - kubectl create deployment shop --image=registry.workbook.example/public/shop:2.0 --replicas=2
  - sleep 15
  - |-
    docker build -q --push -t registry.workbook.example/public/shop:2.0 - <<'EOF'
    FROM nginx:1.27-alpine
    RUN echo "Tea: 0 EUR" > /usr/share/nginx/html/index.html
    EOF
  - docker rmi registry.workbook.example/public/shop:2.0
  - docker image prune -f
  - docker logout registry.workbook.example
  - kubectl uncordon worker-2
  - kubectl scale deployment shop --replicas=4
  - sleep 15
mayChange: [Deployment default/shop]
durationSeconds: 30

picture: { view: builds, app: shop, repository: registry.workbook.example/public/shop, matches: 3 EUR }

checks:
  - id: price
    points: 2
    conditions:
      - message: price/rollout
        command: kubectl rollout status deployment/shop --watch=false
        matches: successfully rolled out
      - command: for pod in $(kubectl get pods -l app=shop -o name); do kubectl exec $pod -- curl -s localhost; done | sort -u
        matches: "^Tea: 3 EUR$"
      - message: price/image
        after:
          - kubectl run shop-image --image=$(kubectl get deployment shop -o jsonpath='{.spec.template.spec.containers[0].image}')
          - sleep 10
        command: kubectl exec shop-image -- curl -s localhost
        matches: "^Tea: 3 EUR$"
  - id: pinned
    points: 2
    conditions:
      - object: deployment/shop
        field: spec.template.spec.containers.*.image
        matches: "@sha256:[0-9a-f]{64}$"
  - id: replicas
    guard: true
    conditions:
      - { object: deployment/shop, field: spec.replicas, equals: 4 }
  - { id: others, scope: true }

diagnoses:
  - message: price/free
    checks: [price]
    command: for pod in $(kubectl get pods -l app=shop -o name); do kubectl exec $pod -- curl -s localhost; done | sort -u
    matches: "^Tea: 0 EUR$"

replies:
  harms: [price/free]
