checks:
  open:
    title: Customers on the internet see the shop
    proves: A LoadBalancer Service gives the Pods one public address, which outlasts each of them.
  pod-deleted:
    title: The shop stays open when a Pod is deleted
    proves: Another replica serves the customers while the Deployment replaces the lost one.
  released:
    title: No setting makes a program faster than it really is
  budget:
    title: Each program starts with at most 3 Pods
messages:
  open:
    expected: the shop's page at http://{address}/
    happened: "Customers did not get the shop's page at `{address}`: {found}."
    next: Run `kubectl describe service web`. Does it have endpoints, and does port 80 lead to the program's port?
  open/pods:
    expected: a ready Pod with the label app=web
    happened: "The shop never opened: {found}."
    next: Check `kubectl get pods --show-labels`, and then `kubectl logs` or `kubectl describe` for a Pod that is not ready.
  open/service:
    expected: a Service named web
    observed: the namespace default has no such Service
    happened: Customers could not find the shop, which has no Service `web` in the namespace `default`.
    next: A Pod's address is private, and changes with each replacement. Add a Service to your files.
  open/address:
    expected: an external address for the Service web
    observed: it has the type {type}, and no external address
    happened: Customers could not reach the shop, whose {type} Service has no external address.
    next: Which type of Service can customers on the internet reach?
  pod-deleted:
    expected: at most 5 failed visits
    observed: "{found}. Pods of web before the deletion: {earlier}"
    happened: When a Pod was deleted, {found}, and at most 5 may.
    next: A replacement takes a moment to start. Which Pod serves the customers in that time?
  pod-deleted/gone:
    expected: a replacement for the deleted Pod
    observed: the number of Pods with the label app=web fell from {earlier} to {now}
    happened: The deleted Pod was never replaced, which left {now} to serve the customers.
    next: Replace the single Pod in your files with a Deployment, which recreates lost Pods.
  released:
    expected: the programs as they were released
    observed: the container {container} sets {setting}
    happened: The container `{container}` sets `{setting}`, which the real shop could not use.
    next: Remove that setting, which only imitates a faster program or another release.
  budget:
    expected: at most 3 Pods of each program
    observed: "{program} has {count} Pods"
    happened: The owner got a bill for {count} Pods of `{program}`.
    next: Start with at most 3, which is enough for every bad day.
story:
  deletion: a Pod of web is deleted
phrases:
  visits-failed: "{failed} of {total} visits to the page failed"
  program-missing: no Pod has the label app={program}
  pod-not-ready: the Pod {pod} is running, but is not ready
  pod-has-status: the Pod {pod} has the status {status}
  pod-waits: "the Pod {pod} has the status {status}: {detail}"
  pod-logs: "the Pod {pod} logs: {error}"
  no-error-logged: the Pods log no error
hints:
  - "You need two objects: one that keeps Pods running, and one that gives them an address. The Pod in `deploy/web.yaml` shows what the template must contain."
  - A Deployment replaces a deleted Pod, but that takes a moment, so another replica must already be running. Only one type of Service gets an address on the internet.
  - "Replace the Pod with a Deployment that has `replicas: 2`. Add a Service `web` with `type: LoadBalancer`, the selector `app: web`, `port: 80` and `targetPort: 8080`."
