steps:
  replicas: The Deployment `shop` runs a single Pod, so every failure is an outage. Edit `shop.yaml` to run three replicas.
  recovers: One Pod hangs, and stops responding on `/livez` at port 8080. Have only its container restarted within 60 seconds, so that fewer than a third of the requests fail.
checks:
  replicas:
    title: Three replicas are running
  recovers:
    title: A hung Pod is restarted within 60 seconds
    proves: The kubelet restarts a container whose liveness probe fails.
  same-image:
    title: The image is unchanged
messages:
  replicas:
    expected: 3 ready replicas
    next: Set `spec.replicas`, then check `kubectl get pods`.
  recovers:
    expected: exactly one restart
    next: A hung process does not exit, so the kubelet needs a probe in order to notice it.
  recovers/requests:
    expected: fewer than a third of the requests fail
    happened: At least a third of the requests failed.
  same-image:
    expected: the image workbook.example/web-app:1.0
story:
  hang: the application in one Pod hangs
hints:
  - Which kind of probe makes the kubelet restart a container?
  - Add a `livenessProbe` with `httpGet`. The kubelet acts after three failures, so `periodSeconds` decides how soon.
