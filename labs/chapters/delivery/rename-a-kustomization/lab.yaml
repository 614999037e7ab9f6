schema: workbook.lab/v2
version: 2
seed: 614
answer: commands
cluster: { nodes: [{ name: worker-1, images: all }], addOns: [flux, local-path-provisioner] }
setUp:
  - git config --global user.name Ana && git config --global user.email ana@example.com
  - git init -q -b main /tmp/library && cd /tmp/library && mkdir deploy
  - git remote add origin https://git.workbook.example/library.git
  - |-
    cat > deploy/claim.yaml <<'EOF'
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: loans
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests:
          storage: 1Gi
    EOF
  - |-
    cat > deploy/loans.yaml <<'EOF'
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: loans
    spec:
      strategy:
        type: Recreate
      selector:
        matchLabels:
          app: loans
      template:
        metadata:
          labels:
            app: loans
        spec:
          containers:
            - name: loans
              image: nginx:1.27-alpine
              volumeMounts:
                - name: files
                  mountPath: /loans
          volumes:
            - name: files
              persistentVolumeClaim:
                claimName: loans
    EOF
  - mkdir cluster
  - flux create kustomization test --source=library --path=./deploy --target-namespace=default --prune --export > cluster/library.yaml
  - git add . && git commit -qm "Try out Flux" --author="Bo Chen <bo@example.com>" --date="300 days ago"
  - git push -qu origin main
  - flux create source git library --url=https://git.workbook.example/library.git --branch=main
  - flux create kustomization cluster --source=library --path=./cluster --prune
  - kubectl rollout status deployment/loans
  - kubectl exec deployment/loans -- sh -c 'echo "Bo has Middlemarch" > /loans/open.txt'
  - cd && rm -rf /tmp/library
mayChange: [Kustomization flux-system/test]
durationSeconds: 75

picture:
  view: gitops
  repository: library
  object: kustomizations.kustomize.toolkit.fluxcd.io/library
  namespace: flux-system
  field: spec.prune
  wanted: ^true$
  replaces: kustomizations.kustomize.toolkit.fluxcd.io/test
  kept: [pvc/loans, deployment/loans]

checks:
  - id: renamed
    points: 2
    conditions:
      - object: kustomizations.kustomize.toolkit.fluxcd.io/library
        namespace: flux-system
        cel: >-
          !object.spec.?suspend.orValue(false)
          && object.status.conditions.all(c, c.type != "Ready" || c.status != "False")
        observed: >-
          object.spec.?suspend.orValue(false) ? "SUSPENDED True" : "READY False"
      - {
          message: renamed/old,
          object: kustomizations.kustomize.toolkit.fluxcd.io/test,
          namespace: flux-system,
          absent: true,
        }
      - message: renamed/restored
        after:
          - kubectl patch -n flux-system kustomization library --type=merge -p '{"spec":{"path":"./other","suspend":true}}'
          - flux reconcile kustomization cluster --timeout=10s
        object: kustomizations.kustomize.toolkit.fluxcd.io/library
        namespace: flux-system
        field: spec.path
        matches: ^(?!\./other$)
      - message: renamed/owner
        object: deployment/loans
        cel: object.metadata.labels["kustomize.toolkit.fluxcd.io/name"] == "library"
  - id: prunes
    conditions:
      - {
          object: kustomizations.kustomize.toolkit.fluxcd.io/library,
          namespace: flux-system,
          field: spec.prune,
          equals: true,
        }
      - message: prunes/kept
        after:
          - git clone -q https://git.workbook.example/library.git /tmp/trial && cd /tmp/trial
          - kubectl create configmap trial --dry-run=client -o yaml > deploy/trial.yaml
          - git add . && git commit -qm Add && git push -q && flux reconcile kustomization library --with-source --timeout=10s
          - git rm -q deploy/trial.yaml && git commit -qm Remove && git push -q
          - flux reconcile kustomization library --with-source --timeout=10s
        object: configmap/trial
        absent: true
  - id: data
    guard: true
    critical: true
    conditions:
      - { command: kubectl exec deployment/loans -- cat /loans/open.txt, matches: Bo has Middlemarch }
      - message: data/deleted
        object: pvc/loans
        cel: "!has(object.metadata.deletionTimestamp)"
  - id: running
    guard: true
    critical: true
    conditions:
      - holds: '!events.exists(e, e.reason == "Killing" && e.name.startsWith("loans-"))'
  - { id: others, scope: true }

replies:
  mayBreak: [Kustomization flux-system/cluster spec.suspend, GitRepository flux-system/library spec.suspend]
  milestones:
    - check: renamed
      message: keeps-objects
      object: kustomizations.kustomize.toolkit.fluxcd.io/test
      namespace: flux-system
      cel: "!object.spec.?prune.orValue(false)"
