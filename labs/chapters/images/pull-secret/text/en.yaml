steps:
  running, image: |-
    The Deployment `invoices` in the namespace `billing` does not start. Get its image running, using the account `cluster` with the password `pull-4417` at `registry.corp.example`.

    `kubectl get pods -n billing`
  future: More workloads will follow. Let every new Pod in `billing` pull from `registry.corp.example`, without any addition to its manifest.
checks:
  running:
    title: invoices is running
    proves: The kubelet logged in to the registry with the Pod's pull secret.
  future:
    title: A new Pod in billing can pull without naming a Secret
    proves: A new Pod inherits the pull secrets of its ServiceAccount.
  image:
    title: invoices still uses its image from the company's registry
messages:
  running:
    expected: 1 ready replica
    happened: "`invoices` is not running its one replica yet."
    next: "Read `kubectl events -n billing`. Then look for `imagePullSecrets` in the Pod's YAML: a Pod gets that list only when it is created."
  future:
    expected: a new Pod starts
    happened: A new Pod in `billing` could not start from the company's registry.
    next: "`kubectl describe serviceaccount -n billing` shows what new Pods inherit."
  image:
    expected: registry.corp.example/billing/invoices:4.2
    happened: "`invoices` no longer uses `registry.corp.example/billing/invoices:4.2`."
    next: Undo that change, because the image was right.
milestones:
  secret:
    gained: "`billing` now has a pull secret."
hints:
  - "`kubectl events -n billing` has the registry's response. What did the kubelet not send?"
  - A pull secret must be in the Pod's namespace and name the registry's host. A ServiceAccount passes it on, but only to Pods that are created afterwards.
  - Run `kubectl create secret docker-registry corp -n billing --docker-server=registry.corp.example --docker-username=cluster --docker-password=pull-4417`. Add it to `imagePullSecrets` of the ServiceAccount `default` in `billing`, then restart the Deployment.
