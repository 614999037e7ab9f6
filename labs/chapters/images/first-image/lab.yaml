schema: workbook.lab/v2
seed: 431
answer: commands
simulatedOnly: process
cluster:
  workers: 1
editable: [Dockerfile]
mayChange: []
durationSeconds: 30

picture:
  view: delivery
  app: menu
  repository: registry.workbook.example/public/menu
  file: index.html
  directory: /usr/share/nginx/html
  matches: lentil soup

checks:
  - id: pushed
    conditions:
      - command: curl -s https://registry.workbook.example/v2/public/menu/tags/list
        matches: '"tags":\["'
  - id: running
    conditions:
      - object: deployment/menu
        field: spec.template.spec.containers.*.image
        matches: ^registry\.workbook\.example/public/menu([:@]|$)
      - message: running/ready
        command: kubectl rollout status deployment/menu --watch=false
        matches: successfully rolled out
  - id: page
    points: 2
    conditions:
      - command: kubectl exec deployment/menu -- curl -s localhost
        matches: "Today: lentil soup"
      - message: page/image
        after:
          - kubectl run menu-image --image=$(kubectl get deployment menu -o jsonpath='{.spec.template.spec.containers[0].image}')
          - sleep 10
        command: kubectl exec menu-image -- curl -s localhost
        matches: "Today: lentil soup"
  - { id: others, scope: true }

replies:
  milestones:
    - check: pushed
      message: built
      command: docker images
      contains: registry.workbook.example/public/menu
