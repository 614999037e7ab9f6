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
    next: Run `kubectl describe service web`. Does it have endpoints, and do its ports lead from 80 to the one on which the program listens?
  open/pods:
    expected: a ready Pod with the label app=web
    next: Check `kubectl get pods --show-labels`, and then `kubectl logs` or `kubectl describe` for a Pod that is not ready.
  open/service:
    expected: a Service named web
    observed: the namespace default has no such Service
    next: A Pod's address is private, and changes with each replacement. Add a Service to your files.
  open/address:
    expected: an external address for the Service web
    observed: it has the type {type}, and no external address
    next: Which type of Service can customers on the internet reach?
  pod-deleted:
    expected: at most 5 failed visits
    observed: "{found}. Pods of web before the deletion: {earlier}"
    next: A replacement takes a moment to start. Which Pod serves the customers in that time?
  pod-deleted/gone:
    expected: a replacement for the deleted Pod
    observed: the number of Pods with the label app=web fell from {earlier} to {now}
    next: Kubernetes does not replace a Pod that you declared by itself. Let a Deployment create all of these Pods, and remove the single Pod from your files.
  released:
    expected: the programs as they were released
    observed: the container {container} sets {setting}
    next: That setting only imitates a faster program or another release. Remove it, and let your manifests cope with the program as it is.
  budget:
    expected: at most 3 Pods of each program
    observed: "{program} has {count} Pods"
    next: The owner pays for each Pod. No bad day needs more than 3 to begin with.
story:
  deletion: a Pod of web is deleted
phrases:
  visits-failed: "{failed} of {total} visits to the page failed"
  program-missing: No Pod has the label app={program}
  pod-not-ready: The Pod {pod} is running, but is not ready
  pod-has-status: The Pod {pod} has the status {status}
  pod-waits: "The Pod {pod} has the status {status}: {detail}"
  pod-logs: "The Pod {pod} logs: {error}"
  no-error-logged: The Pods log no error
hints:
  - "You need two objects: one that keeps Pods running, and one that gives them an address. The Pod in `deploy/web.yaml` shows what the template must contain."
  - A Deployment replaces a deleted Pod, but that takes a moment, so another replica must already be running. Only one type of Service gets an address on the internet.
  - "Replace the Pod with a Deployment that has `replicas: 2`. Add a Service `web` with `type: LoadBalancer`, the selector `app: web`, `port: 80` and `targetPort: 8080`."
