schema: workbook.lab/v2
version: 2
seed: 524
answer: files
simulatedOnly: add-ons
cluster: { nodes: [{ name: worker-1, images: all }], addOns: [metrics-server] }
editable: [ferry.yaml, autoscaler.yaml]
setUp:
  - "echo '<h1>Next ferry: 09:40</h1>' > index.html"
  - printf 'FROM nginxinc/nginx-unprivileged:1.28\nCOPY index.html /usr/share/nginx/html/\n' > Dockerfile
  - docker login registry.workbook.example -u learner -p secret
  - docker build --push -t registry.workbook.example/ferry:1.0 .
  - kubectl create secret docker-registry registry --docker-server=registry.workbook.example --docker-username=learner --docker-password=secret
  - kubectl create --save-config -f ferry.yaml
  - sleep 15
mayChange: [Deployment default/ferry spec.replicas, Deployment default/ferry spec.template.spec.containers.0.resources]
durationSeconds: 75

picture:
  view: autoscaler
  app: ferry
  min: 2
  max: 4
  replicas: 2
  manifest: ferry.yaml
  hasMemoryLimit: true
  storm: kubectl exec deployment/ferry -- timeout 40 sh -c 'while :; do :; done'
  facts:
    request:
      source: [pods, deployments, horizontalpodautoscalers, events]
      value: ["Containers:\n", missing request]
      lacks: "Requests:\n*cpu"
      look: kubectl describe deployment ferry
      hides: [request]

checks:
  - id: storm
    points: 3
    conditions:
      - {
          message: storm/maximum,
          objects: horizontalpodautoscalers,
          cel: "objects.size() == 1 && objects[0].spec.maxReplicas == 4",
          observed: 'objects.map(h, string(h.spec.maxReplicas)).join(", ")',
        }
      - after: ["kubectl exec deployment/ferry -- timeout 40 sh -c 'while :; do :; done'"]
        object: deployment/ferry
        cel: object.spec.replicas > 2
        observed: object.spec.replicas
      # The stabilization window only delays this, and may have any length.
      - message: storm/stays
        after:
          - >-
            kubectl patch $(kubectl get hpa -o name) --type=merge
            -p '{"spec":{"behavior":{"scaleDown":{"stabilizationWindowSeconds":0}}}}'
          - kubectl scale deployment ferry --replicas=4; sleep 50
        object: deployment/ferry
        cel: object.spec.replicas < 4
        observed: object.spec.replicas
  - id: limit
    conditions:
      - { object: deployment/ferry, field: spec.template.spec.containers.*.resources.limits.memory, matches: . }
  - id: count
    conditions:
      - command: kubectl create -f ferry.yaml --dry-run=client -o jsonpath='{.spec.replicas}'
        cel: stdout == ""
  - id: idle
    guard: true
    conditions:
      - { command: kubectl get deployment ferry --no-headers, matches: ^ferry +2/2 +2 }
      - message: idle/shrinks
        objects: horizontalpodautoscalers
        cel: objects.all(h, h.spec.?behavior.?scaleDown.?selectPolicy.orValue("") != "Disabled")
