schema: workbook.lab/v2
seed: 434
answer: commands
cluster:
  workers: 1
  registries:
    - host: registry.corp.example
      accounts:
        - { username: ci, password: push-9921 }
        - { username: cluster, password: pull-4417, isReadOnly: true }
setUp:
  - docker login registry.corp.example -u ci -p push-9921
  - echo FROM workbook.example/web-app:1.0 | docker build -q --push -t registry.corp.example/billing/invoices:4.2 -
  - docker rmi registry.corp.example/billing/invoices:4.2
  - docker logout registry.corp.example
  - kubectl create namespace billing
  - kubectl create deployment invoices -n billing --image=registry.corp.example/billing/invoices:4.2
  - sleep 15
mayChange:
  - Deployment billing/invoices
  - ServiceAccount billing/default
durationSeconds: 20

picture: { view: pulls, app: invoices, namespace: billing, image: "registry.corp.example/billing/invoices:4.2" }

checks:
  - id: running
    points: 2
    conditions:
      - object: deployment/invoices
        namespace: billing
        field: status.readyReplicas
        equals: 1
  - id: future
    points: 2
    conditions:
      - after:
          - kubectl run newcomer -n billing --image=registry.corp.example/billing/invoices:4.2 --image-pull-policy=Always
          - sleep 8
        command: kubectl get pod newcomer -n billing --no-headers
        matches: Running
  - id: image
    guard: true
    conditions:
      - object: deployment/invoices
        namespace: billing
        field: spec.template.spec.containers.*.image
        equals: registry.corp.example/billing/invoices:4.2
  - { id: others, scope: true }

replies:
  harms: [image]
  milestones:
    - check: running
      message: secret
      objects: secrets
      namespace: billing
      cel: objects.exists(s, s.type == "kubernetes.io/dockerconfigjson")
