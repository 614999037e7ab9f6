schema: workbook.lab/v2
version: 3
seed: 523
answer: files
simulatedOnly: add-ons
cluster:
  nodes: [{ name: worker-1, images: all }]
  addOns: [ingress-controller]
  loadBalancers: [203.0.113.10]
  policies: enforced
editable: [ferry.yaml, policy.yaml]
setUp:
  - "echo '<h1>Next ferry: 09:40</h1>' > index.html"
  - printf 'FROM nginxinc/nginx-unprivileged:1.28\nCOPY index.html /usr/share/nginx/html/\n' > Dockerfile
  - docker login registry.workbook.example -u learner -p secret
  - docker build --push -t registry.workbook.example/ferry:1.0 .
  - kubectl create secret docker-registry registry --docker-server=registry.workbook.example --docker-username=learner --docker-password=secret
  - kubectl apply -f ferry.yaml -f network.yaml
  - kubectl run neighbor --image=busybox:1.37 -- sleep 86400
  - sleep 15
mayChange: [Deployment default/ferry spec.template.spec]
mustKeep: [Deployment default/ferry spec.template.spec.containers.*.image]
durationSeconds: 30

picture:
  view: privileges
  app: ferry
  drops: [root, escalation, capabilities, syscalls, rootFiles, token]
  connections:
    - direction: in
      from: [{ namespace: default, labels: { run: neighbor } }, { namespace: kube-public, labels: { run: neighbor } }]
      to: [&ferry { namespace: default, labels: { app: ferry } }]
    - direction: out
      from: [*ferry]
      to: [{ namespace: kube-system, labels: { k8s-app: kube-dns } }, 198.51.100.7]
  job: { name: ferry.example, command: "curl -sS -m 2 -H 'Host: ferry.example' 203.0.113.10", matches: Next ferry }

checks:
  - id: restricted
    points: 2
    conditions:
      - after: [kubectl label namespace default pod-security.kubernetes.io/warn=restricted]
        command: kubectl set env deployment/ferry TEST=1 --dry-run=server
        cel: '!stderr.contains("would violate")'
        observed: stderr.replace("Warning:", "").split("(")[0]
  - id: container
    conditions:
      - message: container/files
        object: deployment/ferry
        field: spec.template.spec.containers.*.securityContext.readOnlyRootFilesystem
        equals: "true"
      - message: container/files
        object: deployment/ferry
        cel: object.spec.template.spec.?initContainers.orValue([]).all(c, c.?securityContext.?readOnlyRootFilesystem.orValue(false))
        phrase: writable-init
      - { message: container/token, noApiToken: ferry }
  - id: network
    points: 2
    conditions:
      - message: network/in
        policies:
          from: [{ namespace: default, labels: { run: neighbor } }, "*", 0.0.0.0/0]
          without: [{ namespace: kube-system, labels: {} }]
          to: [{ namespace: default, labels: { app: ferry } }]
      - message: network/out
        policies:
          from: [{ namespace: default, labels: { app: ferry } }]
          to: [{ namespace: default, labels: { run: neighbor } }, "*", 0.0.0.0/0]
  - id: selector
    guard: true
    critical: true
    conditions:
      - policies:
          from: [{ namespace: default, labels: { run: neighbor } }]
          to: [{ namespace: default, labels: { app: other } }]
          open: 80
  - id: serving
    guard: true
    critical: true
    conditions:
      - {
          message: serving/rollout,
          command: kubectl rollout status deployment/ferry --watch=false,
          matches: successfully rolled out,
        }
      - { command: "curl -sS -m 2 -H 'Host: ferry.example' 203.0.113.10", matches: Next ferry }
  - { id: others, scope: true, critical: true }

replies:
  harms: [serving, serving/rollout, selector]
