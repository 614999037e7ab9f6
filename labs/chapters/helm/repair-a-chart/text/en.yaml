steps:
  limits: A restaurant installs one chart twice, as `lunch` and `dinner`. Repair the templates and press **Apply**, so that both install, each with the memory limit from its own values.
  replicas: "Helm reports no more errors, but that proves little. Give each release the replica count from its values: one for `lunch`, and two for `dinner`."
  services: Lunch guests should never get the dinner menu. Make each Service lead only to the Pods of its own release.
checks:
  limits:
    title: Each release has its own memory limit
    proves: A template inserts text, so a nested value needs the right indentation.
  replicas:
    title: Each release has its own replica count
    proves: A misspelled value can be empty without causing an error.
  services:
    title: Each Service leads only to its own Pods
    proves: The release's name in a selector keeps two installations apart.
messages:
  limits/none:
    expected: a memory limit from the values
    observed: no limit
    happened: The chart installs, but its containers have no memory limit at all.
    next: The template must still insert `.Values.resources`, indented below `resources`.
  limits:
    expected: a memory limit of 64Mi for lunch, and 128Mi for dinner
    happened: A release did not get the memory limit from its values.
    next: Run `helm template dinner ./chart -f dinner.yaml`, and look at the container's `resources`.
  replicas:
    expected: 1 ready Pod for lunch, and 2 for dinner
    happened: A release does not have the number of ready Pods that its values ask for.
    next: Run `helm template dinner ./chart -f dinner.yaml`, and look at `replicas`.
  services:
    expected: only the Pods of the same release behind each Service
    happened: "One Service leads to: {found}."
    next: Compare the selectors in `kubectl get services -o wide` with `kubectl get pods --show-labels`.
  other-values:
    expected: a template that follows a change of the values
    happened: When a test changed a value, the template did not follow.
    next: Run `helm template dinner ./chart --set replicaCount=3,resources.limits.memory=32Mi`, and look for both values.
hints:
  - The error names a line of `deployment.yaml`. What does that line look like once a value of two lines has been inserted? When the chart renders, read its output closely.
  - "`toYaml` needs `nindent`, with more spaces than the key above it has. Names of values are case-sensitive. A Service selects every Pod that has the labels in its selector."
  - "Write `{{- toYaml .Values.resources | nindent 12 }}` and `.Values.replicaCount`, and add `release: {{ .Release.Name }}` to the Service's selector."
