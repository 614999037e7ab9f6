# The guide "Write a lab" explains every field.
schema: workbook.lab/v1

# The learner edits shop.yaml, and the grader applies it. With `answer: commands`, the learner types commands instead.
answer: files
editable: [shop.yaml]

cluster:
  workers: 2
setUp:
  - kubectl apply -f service.yaml -f shop.yaml
# An answer that changes any other existing object fails.
mayChange: [Deployment default/shop]

# The run starts a minute after the answer is applied.
durationSeconds: 90
schedules: 3
traffic:
  - { name: customers, service: shop, port: 80 }
faults:
  - atSeconds: 5
    jitterSeconds: 10
    says: the application in one Pod hangs
    container: { selector: { app: shop }, change: hang }

checks:
  - id: replicas
    title: Three replicas are running
    points: 2
    conditions:
      - object: deployment/shop
        cel: object.status.?readyReplicas.orValue(0) == 3
        expected: 3 ready replicas
        observed: object.status.?readyReplicas.orValue(0)
        hint: Set `spec.replicas`, then check `kubectl get pods`.

  - id: recovers
    title: A hung Pod is restarted within 60 seconds
    proves: The kubelet restarts a container whose liveness probe fails.
    points: 3
    when: eventually
    withinSeconds: 60
    conditions:
      - objects: pods
        selector: { app: shop }
        cel: objects.map(pod, pod.status.containerStatuses[0].restartCount).sum() == 1
        expected: exactly one restart
        observed: objects.map(pod, pod.status.containerStatuses[0].restartCount).sum()
        hint: A hung process does not exit, so the kubelet needs a probe in order to notice it.
      - traffic: customers
        cel: failed * 3 < requests
        expected: fewer than a third of the requests fail

  # A guard already passes in the untouched lab. It refuses answers that avoid the task.
  - id: same-image
    title: The image is unchanged
    guard: true
    conditions:
      - object: deployment/shop
        cel: object.spec.template.spec.containers.all(one, one.image == "workbook.example/web-app:1.0")
        expected: the image workbook.example/web-app:1.0
        observed: object.spec.template.spec.containers.map(one, one.image)

hints:
  - Which kind of probe makes the kubelet restart a container?
  - Add a `livenessProbe` with `httpGet`. The kubelet acts after three failures, so `periodSeconds` decides how soon.
