covers: { cka: architecture/packaging, ckad: deployment/kustomize }
chapter: helm
movedTo: kustomize
variables:
  stage: [staging, preview, canary]
  replicas: { from: 2, to: 3 }
  overlay: /opt/<<app>>/overlays/<<stage>>
files:
  /opt/<<app>>/base/kustomization.yaml: |
    resources:
      - deployment.yaml
  /opt/<<app>>/base/deployment.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: <<app>>
    spec:
      replicas: 1
      selector:
        matchLabels:
          app: <<app>>
      template:
        metadata:
          labels:
            app: <<app>>
        spec:
          containers:
            - name: web
              image: nginx:1.27
durationSeconds: 10
checks:
  - id: names
    conditions:
      - command: kubectl kustomize <<overlay>> | yq '.metadata.namespace + "/" + .metadata.name'
        matches: (?m)^<<namespace>>/<<stage>>-<<app>>$
  - id: changes
    points: 2
    conditions:
      - command: kubectl kustomize <<overlay>> | grep -E 'replicas:|image:'
        matches: 'replicas: <<replicas>>\s[^]*nginx:1\.28'
      - after: ["sed -i 's/name: web/name: from-the-base/' /opt/<<app>>/base/deployment.yaml"]
        command: kubectl kustomize <<overlay>>
        cel: stdout.contains("from-the-base")
        phrase: copied
  - id: applied
    points: 2
    conditions:
      - { object: deployment/<<stage>>-<<app>>, field: status.readyReplicas, equals: <<replicas>> }
      - { command: kubectl diff -k <<overlay>> }
  - id: base
    guard: true
    conditions:
      - command: kubectl kustomize /opt/<<app>>/base | grep -E '^  name|replicas:|image:'
        matches: '^name: <<app>>\s+replicas: 1\s+- image: nginx:1\.27$'
solution: |
  mkdir -p <<overlay>>
  cat > <<overlay>>/kustomization.yaml <<'EOF'
  resources: [../../base]
  namespace: <<namespace>>
  namePrefix: <<stage>>-
  replicas: [{ name: <<app>>, count: <<replicas>> }]
  images: [{ name: nginx, newTag: "1.28" }]
  EOF
  kubectl apply -k <<overlay>>
right:
  with-a-patch:
    replace:
      "replicas: [{ name: <<app>>, count: <<replicas>> }]": "patches: [{ target: { kind: Deployment }, patch: '- { op: replace, path: /spec/replicas, value: <<replicas>> }' }]"
wrong:
  not-applied: { replace: { apply -k: kustomize }, fails: applied }
  base-edited: { append: sed -i s/1.27/1.28/ /opt/<<app>>/base/deployment.yaml, fails: base }
