schema: workbook.lab/v2
version: 2
seed: 612
answer: commands
cluster: { nodes: [{ name: worker-1, images: all }], addOns: [flux] }
setUp:
  - git config --global user.name Ana && git config --global user.email ana@example.com
  - git init -q -b main /tmp/library && cd /tmp/library && mkdir deploy
  - git remote add origin https://git.workbook.example/library.git
  - docker login registry.workbook.example -u learner -p secret
  - mkdir /tmp/app && printf 'FROM nginx:1.27-alpine\nCOPY index.html /usr/share/nginx/html/\n' > /tmp/app/Dockerfile
  - |-
    echo 'Search 80,000 books' > /tmp/app/index.html && docker build -q --push -t registry.workbook.example/public/catalog:1.4 /tmp/app
  - |-
    echo 'Error 500' > /tmp/app/index.html && docker build -q --push -t registry.workbook.example/public/catalog:1.5 /tmp/app
  - |-
    cat > deploy/web.yaml <<'EOF'
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      replicas: 2
      selector:
        matchLabels:
          app: web
      template:
        metadata:
          labels:
            app: web
        spec:
          containers:
            - name: web
              image: registry.workbook.example/public/catalog:1.4
    EOF
  - git add . && git commit -qm "Release 1.4" --author="Chidi Okafor <chidi@example.com>" --date="9 days ago"
  - git push -qu origin main
  - flux create source git library --url=https://git.workbook.example/library.git --branch=main
  - flux create kustomization library --source=library --path=./deploy --target-namespace=default --prune
  - kubectl rollout status deployment/web
  - sed -i s/:1.4/:1.5/ deploy/web.yaml
  - git add . && git commit -qm "Release 1.5" --author="Bo Chen <bo@example.com>" --date="14 hours ago"
  - git push -q
  - flux reconcile kustomization library --with-source
  - kubectl rollout status deployment/web
  - flux suspend kustomization library
  - kubectl rollout undo deployment/web
  - kubectl rollout status deployment/web
  - |-
    sed -i 's/replicas: 2/replicas: 3/' deploy/web.yaml
  - git add . && git commit -qm "Add a replica for the exams" --author="Chidi Okafor <chidi@example.com>" --date="2 hours ago"
  - |-
    cat > deploy/hours.yaml <<'EOF'
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: hours
    data:
      sunday: 10 to 4
    EOF
  - git add . && git commit -qm "Add the Sunday hours" --author="Chidi Okafor <chidi@example.com>" --date="1 hour ago"
  - git push -q
  - flux reconcile source git library
  - cd && rm -rf /tmp/library /tmp/app
mayChange: [Deployment default/web, Kustomization flux-system/library spec.suspend]
mustSurvive: [Deployment default/web]
durationSeconds: 75

picture:
  view: gitops
  repository: library
  object: deployment/web
  field: spec.template.spec.containers.0.image
  wanted: (?<!:1\.5)$
  never: :1\.5$

checks:
  - id: resumed
    conditions:
      - object: kustomizations.kustomize.toolkit.fluxcd.io/library
        namespace: flux-system
        cel: >-
          !object.spec.?suspend.orValue(false)
          && object.status.conditions.all(c, c.type != "Ready" || c.status != "False")
        observed: >-
          object.spec.?suspend.orValue(false) ? "SUSPENDED True" : "READY False"
      - message: resumed/restored
        after:
          - kubectl delete deployment web --cascade=foreground
          - flux reconcile kustomization library --timeout=10s
          - kubectl rollout status deployment/web --timeout=20s
        command: kubectl exec deployment/web -- curl -s localhost
        matches: Search 80,000 books
  - id: later
    conditions:
      - { object: deployment/web, field: status.readyReplicas, equals: 3 }
      - { message: later/hours, object: configmap/hours, field: data.sunday, equals: 10 to 4 }
      - message: later/restored
        after:
          - kubectl delete configmap hours
          - kubectl scale deployment web --replicas=2
          - flux reconcile kustomization library --timeout=10s
        holds: >-
          cluster.configmaps.exists(m, m.metadata.name == "hours")
          && cluster.deployments.exists(d, d.metadata.name == "web" && d.spec.replicas == 3)
  - id: spared
    guard: true
    critical: true
    conditions:
      # The set-up has scaled that ReplicaSet up once for each of the two replicas.
      - holds: >-
          cluster.replicasets.filter(set, set.spec.template.spec.containers[0].image.endsWith(":1.5")).all(set,
          events.filter(e, e.reason == "ReplicaSetScaled" && e.facts.set == set.metadata.name
          && e.facts.to > e.facts.from).size() <= 2)
  - { id: others, scope: true }

diagnoses:
  - message: later/erased
    checks: [later]
    command: git clone -q https://git.workbook.example/library.git /tmp/history && cd /tmp/history && git log --oneline && ls deploy
    cel: stdout.contains("Release 1.4") && !stdout.contains("hours")

replies:
  harms: [later/erased]
  mayBreak: [GitRepository flux-system/library spec.suspend]
