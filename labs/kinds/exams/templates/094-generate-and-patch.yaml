version: 2
codeVersion: 2
covers: { ckad: deployment/kustomize }
chapter: helm
movedTo: kustomize
variables:
  k: kubectl -n <<namespace>>
  level: [debug, warning, error]
  memory: { from: 96, to: 256, step: 32 }
  directory: /opt/<<app>>
files:
  /opt/<<app>>/kustomization.yaml: |
    namespace: <<namespace>>
    resources:
      - deployment.yml
  /opt/<<app>>/deployment.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: <<app>>
    spec:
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
              envFrom:
                - configMapRef:
                    name: settings
durationSeconds: 10
checks:
  - id: generated
    points: 2
    conditions:
      - command: kubectl kustomize <<directory>>
        cel: 'stdout.matches(r"(?s)LOG_LEVEL: <<level>>\s.*configMapRef:\s+name: settings-\w{10}")'
        phrase: generated
  - id: patched
    points: 2
    conditions:
      - command: kubectl kustomize <<directory>>
        cel: 'stdout.matches(r"limits:\s+(cpu: \S+\s+)?memory: <<memory>>Mi")'
        phrase: limit
  - id: applied
    conditions:
      - { command: kubectl diff -k <<directory>> }
      - { command: <<k>> exec deployment/<<app>> -- printenv LOG_LEVEL, matches: ^<<level>>$ }
  - id: unchanged
    guard: true
    conditions:
      - {
          command: cat <<directory>>/deployment.y*ml,
          cel: 'stdout.endsWith("name: settings") && !stdout.contains("memory")',
        }
solution: |
  cat > <<directory>>/kustomization.yaml <<'EOF'
  namespace: <<namespace>>
  resources: [deployment.yaml]
  configMapGenerator: [{ name: settings, literals: [LOG_LEVEL=<<level>>] }]
  patches: [{ path: memory.yaml }]
  EOF
  cat > <<directory>>/memory.yaml <<'EOF'
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: <<app>> }
  spec:
    template:
      spec:
        containers: [{ name: web, resources: { limits: { memory: <<memory>>Mi } } }]
  EOF
  kubectl apply -k <<directory>>
right:
  json-patch:
    replace:
      "{ path: memory.yaml }": "{ target: { kind: Deployment }, patch: '- { op: add, path: /spec/template/spec/containers/0/resources, value: { limits: { memory: <<memory>>Mi } } }' }"
  with-a-cpu-limit: { replace: { "limits: { memory": "limits: { cpu: 500m, memory" } }
wrong:
  no-hash:
    { replace: { "name: settings,": "name: settings, options: { disableNameSuffixHash: true }," }, fails: generated }
  patch-not-listed: { replace: { "patches: [{ path: memory.yaml }]": "" }, fails: patched }
