steps:
  deployment, job, ingress: |-
    The library needs its catalog back at `library.example/books` and below, but today's cluster rejects most of the old `catalog.yaml`. Migrate it one error at a time, and press **Apply**.

    `kubectl apply -f catalog.yaml --dry-run=server`
checks:
  deployment:
    title: The Deployment runs two replicas
    proves: A newer API version may require a field that used to have a default.
  job: { title: The nightly job is scheduled as before }
  ingress:
    title: The Ingress routes the same requests as before
    proves: Changing `apiVersion` is not enough when the fields have changed too.
messages:
  deployment:
    expected: 2 ready replicas of catalog
    happened: There is no Deployment `catalog` with two ready replicas.
    next: Run `kubectl get deployments,pods`.
  job:
    expected: a CronJob named reminders, with the schedule 0 3 * * *
    happened: No CronJob `reminders` has the schedule `0 3 * * *`.
    next: Compare `kubectl get cronjobs` with the original manifest.
  job/image:
    expected: the image busybox:1.37 in the job
    happened: "`reminders` no longer runs `busybox:1.37`."
    next: Compare `kubectl get cronjobs -o wide` with the original manifest.
  ingress:
    expected: the catalog's response for /books/42
    happened: A request for `/books/42` did not get the catalog's page.
    next: Run `kubectl describe ingress catalog`. Check the backend, and whether the path's type covers the paths below it.
  ingress/other:
    expected: status 404 for /admin
    happened: A request for `/admin` no longer gets 404.
    next: Run `kubectl describe ingress catalog`. Only /books and the paths below it should reach the catalog.
  ingress/host:
    expected: status 404 for the host other.example
    happened: A request to `other.example` no longer gets 404.
    next: Read HOSTS in `kubectl get ingress`. A rule without a host matches every host.
  job/suspended:
    expected: a CronJob that runs every night
    observed: it is suspended
    happened: "`reminders` is suspended, so it will not run tonight."
    next: Read SUSPEND in `kubectl get cronjobs`.
hints:
  - "`kubectl api-resources` shows the current group and version of each kind. Change those first, then repeat the dry run."
  - One object needs only a new version, one lacks a field that is now required, and one has new names for its fields. Try `kubectl explain ingress.spec.rules.http.paths --recursive`.
  - "Use `apps/v1` with a `selector`, and `batch/v1`. In `networking.k8s.io/v1`, the path needs `pathType: Prefix`, and the backend is `service: { name: catalog, port: { number: 80 } }`."
