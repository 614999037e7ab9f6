schema: workbook.lab/v1
answer: files
editable: [web.yaml]
setUp:
  - kubectl apply -f service.yaml

durationSeconds: 200
schedules: 3
traffic:
  - { name: client-1, node: worker-1, service: web, port: 8080, requestsPerSecond: 100 }
  - { name: client-2, node: worker-2, service: web, port: 8080, requestsPerSecond: 100 }
faults:
  - atSeconds: 10
    says: kube-proxy on worker-1 starts to learn of changes two seconds late
    delay: { from: control-plane/kube-apiserver, to: worker-1/kube-proxy, millis: 2000 }
  - atSeconds: 10
    says: kube-proxy on worker-2 starts to learn of changes half a second late
    delay: { from: control-plane/kube-apiserver, to: worker-2/kube-proxy, millis: 500 }
  - atSeconds: 15
    jitterSeconds: 2
    says: the rollout starts
    command: kubectl rollout restart deployment/web

checks:
  - id: no-lost
    title: No request fails
    points: 4
    when: always
    conditions:
      - traffic: client-1
        expected: no failed requests
        hint: A new Pod must not get requests before it listens, and an old one must keep serving until kube-proxy has removed it.
      - traffic: client-2
        expected: no failed requests
  - id: in-time
    title: The rollout ends within three minutes
    guard: true
    when: eventually
    withinSeconds: 180
    conditions:
      - objects: pods
        selector: { app: web }
        cel: objects.all(pod, has(pod.metadata.annotations) && "kubectl.kubernetes.io/restartedAt" in pod.metadata.annotations)
        expected: only new Pods
        hint: A pause of a few seconds before a Pod stops is enough.
  - id: never-fewer
    title: The Service never has fewer than four ready Pods
    points: 2
    when: never
    conditions:
      - objects: endpointslices
        selector: { kubernetes.io/service-name: web }
        cel: objects.map(slice, slice.endpoints.filter(one, one.conditions.ready).size()).sum() < 4
        expected: at least four ready Pods at all times
        observed: objects.map(slice, slice.endpoints.filter(one, one.conditions.ready).size()).sum()
        hint: Look at `maxUnavailable` in the Deployment's strategy.
  - id: same-app
    title: The application is unchanged
    guard: true
    conditions:
      - object: deployment/web
        cel: >-
          object.spec.replicas == 4 && object.spec.template.spec.containers.all(one,
          one.image == "workbook.example/web-app:1.0" &&
          !has(one.command) && !has(one.args) && !has(one.env) && !has(one.envFrom))
        expected: four replicas with the original image, command and environment
