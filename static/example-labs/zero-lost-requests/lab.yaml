schema: workbook.lab/v2
answer: files
editable: [web.yaml]
setUp:
  - kubectl apply -f service.yaml
  - sleep 45

settleSeconds: 60
durationSeconds: 200
schedules: 3
traffic:
  - { name: client-1, node: worker-1, service: web, port: 8080, requestsPerSecond: 100 }
  - { name: client-2, node: worker-2, service: web, port: 8080, requestsPerSecond: 100 }
faults:
  - id: late-1
    atSeconds: 10
    delay: { from: control-plane/kube-apiserver, to: worker-1/kube-proxy, millis: 2000 }
  - id: late-2
    atSeconds: 10
    delay: { from: control-plane/kube-apiserver, to: worker-2/kube-proxy, millis: 500 }
  - id: rollout
    atSeconds: 15
    jitterSeconds: 2
    steps: [{ background: kubectl rollout restart deployment/web }]

checks:
  - id: no-lost
    points: 4
    when: always
    conditions:
      - traffic: client-1
      - traffic: client-2
  - id: in-time
    guard: true
    when: eventually
    withinSeconds: 180
    conditions:
      - objects: pods
        selector: { app: web }
        cel: objects.all(pod, has(pod.metadata.annotations) && "kubectl.kubernetes.io/restartedAt" in pod.metadata.annotations)
  - id: never-fewer
    points: 2
    when: never
    conditions:
      - objects: endpointslices
        selector: { kubernetes.io/service-name: web }
        cel: objects.map(slice, slice.endpoints.filter(one, one.conditions.ready).size()).sum() < 4
        observed: objects.map(slice, slice.endpoints.filter(one, one.conditions.ready).size()).sum()
  - id: same-app
    guard: true
    conditions:
      - object: deployment/web
        cel: >-
          object.spec.replicas == 4 && object.spec.template.spec.containers.all(one,
          one.image == "workbook.example/web-app:1.0" &&
          !has(one.command) && !has(one.args) && !has(one.env) && !has(one.envFrom))
