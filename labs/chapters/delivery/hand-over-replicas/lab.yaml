schema: workbook.lab/v2
seed: 613
answer: commands
cluster: { nodes: [{ name: worker-1, images: all }], addOns: [flux, metrics-server] }
setUp:
  - git config --global user.name Ana && git config --global user.email ana@example.com
  - git init -q -b main /tmp/library && cd /tmp/library && mkdir deploy
  - git remote add origin https://git.workbook.example/library.git
  - |-
    cat > deploy/web.yaml <<'EOF'
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      replicas: 4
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
              image: nginx:1.27-alpine
              resources:
                requests:
                  cpu: 100m
    EOF
  - |-
    cat > deploy/hpa.yaml <<'EOF'
    apiVersion: autoscaling/v2
    kind: HorizontalPodAutoscaler
    metadata:
      name: web
    spec:
      scaleTargetRef:
        apiVersion: apps/v1
        kind: Deployment
        name: web
      minReplicas: 4
      maxReplicas: 8
      metrics:
        - type: Resource
          resource:
            name: cpu
            target:
              type: Utilization
              averageUtilization: 60
    EOF
  - git add . && git commit -qm "Match replicas to the minimum of the HPA" --author="Bo Chen <bo@example.com>" --date="2 days ago"
  - git push -qu origin main
  - flux create source git library --url=https://git.workbook.example/library.git --branch=main
  - flux create kustomization library --source=library --path=./deploy --target-namespace=default --prune
  - kubectl rollout status deployment/web
  - cd && rm -rf /tmp/library
mayChange: [Deployment default/web spec.replicas, HorizontalPodAutoscaler default/web]
mustSurvive: [Deployment default/web]
durationSeconds: 75

picture:
  view: gitops
  repository: library
  object: deployment/web
  field: spec.replicas
  notInGit: true
  never: ^[0-3]$
  autoscaler: { name: web, peak: 7 }

checks:
  - id: free
    points: 3
    conditions:
      - after:
          - kubectl patch hpa web -p '{"spec":{"minReplicas":7}}'
          - kubectl wait deployment/web --for=jsonpath='{.spec.replicas}'=7 --timeout=20s
          - flux reconcile kustomization library --timeout=10s
        object: deployment/web
        field: spec.replicas
        equals: 7
  - id: capacity
    guard: true
    critical: true
    conditions:
      # A rollout also shrinks a ReplicaSet, but another one has grown by then.
      - holds: >-
          [events.filter(e, e.reason == "ReplicaSetScaled" && e.name == "web")].all(steps,
          steps.all(step, step.facts.to >= 4 || steps.exists(other, other.id <= step.id && other.facts.set != step.facts.set)))
  - id: limits
    guard: true
    conditions:
      - object: hpa/web
        cel: object.spec.minReplicas == 4 && object.spec.maxReplicas == 8
        observed: '"minReplicas " + string(object.spec.minReplicas) + ", maxReplicas " + string(object.spec.maxReplicas)'
  - id: flux
    guard: true
    conditions:
      - object: kustomizations.kustomize.toolkit.fluxcd.io/library
        namespace: flux-system
        cel: >-
          !object.spec.?suspend.orValue(false)
          && object.status.conditions.all(c, c.type != "Ready" || c.status != "False")
        observed: >-
          object.spec.?suspend.orValue(false) ? "SUSPENDED True" : "READY False"
      - message: flux/managed
        after:
          - kubectl set resources deployment web --requests=cpu=50m
          - flux reconcile kustomization library --timeout=10s
        object: deployment/web
        field: spec.template.spec.containers.0.resources.requests.cpu
        equals: 100m
  - { id: others, scope: true }

replies:
  mayBreak:
    [flux, limits, Kustomization flux-system/library spec.suspend, GitRepository flux-system/library spec.suspend]
