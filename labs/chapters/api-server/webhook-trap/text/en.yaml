terms:
  - { term: webhook, chinese: 网络钩子 }
  - { term: validating admission, chinese: 验证准入 }
  - { term: namespace (Kubernetes), chinese: 命名空间 }
steps:
  by-restart: The webhook `guard` is called for every new Pod, including its own. Now no Pod can be created anywhere.
  guard-runs, guard-comes-back, prod-guarded: The webhook `guard` is there to protect `prod`, but it also blocks its own Pod in `guard-system`. Break that deadlock in `guard.yaml`, and press **Apply**.
  agent-runs: System components must not depend on the guard. Let Pods in `kube-system`, such as `agent.yaml`, start while it is down.
predictions:
  by-restart:
    ask: If you restart the API server and change nothing else, can the guard's Pod be created?
checks:
  by-restart:
    title: You predicted the effect of a restart
    proves: Webhook configurations are stored in etcd, so they survive a restart.
  guard-runs:
    title: The guard's Pod starts
    proves: Creating the guard's Pod no longer requires calling the guard.
  prod-guarded:
    title: Every new Pod in prod is rejected by the webhook, whether the guard is up or down
    proves: "With failurePolicy: Fail, an unreachable webhook rejects the request."
  agent-runs:
    title: The agent in kube-system starts while the guard is down
    proves: System components do not depend on the webhook.
  guard-comes-back:
    title: The guard recovers after being scaled to zero
    proves: The circular dependency is gone for good.
  still-configured:
    title: "The webhook still calls the guard, with failurePolicy: Fail"
    proves: Narrowing the webhook's scope does not require weakening it.
messages:
  guard-comes-back/unreached:
    expected: the running guard answers the API server
    observed: the call to the webhook failed
    happened: The guard runs, but the API server's call to it failed.
    next: Run `kubectl apply -f shop.yaml`, and compare the error with your `clientConfig`.
  prod-guarded/replicas:
    expected: the webhook rejects every new Pod in prod
    observed: a Deployment's Pod was accepted
    happened: A Deployment got its Pod into `prod`.
    next: Most Pods are created by controllers, so do not exempt requests by their user or owner. Exempt namespaces instead.
  by-restart/yes:
    expected: No
    observed: "you predicted: yes"
    next: The configuration is stored in etcd. The API server loads it again at startup and calls the webhook as before.
  guard-runs:
    expected: one running guard Pod
    observed: "{running}"
    happened: The guard's own Pod did not start.
    next: Read `kubectl get events -n guard-system`. Who is asked to approve the guard's Pod, and why is that namespace covered?
  guard-runs/other-label:
    expected: one running guard Pod
    observed: "{running}; the selector uses a label that guard-system does not have"
    happened: The guard's own Pod did not start.
    next: Run `kubectl get namespaces --show-labels`. Every namespace has the label kubernetes.io/metadata.name.
  prod-guarded:
    expected: the Pod shop in prod is rejected
    observed: shop was accepted
    happened: The Pod `shop` got into `prod`.
    next: Compare `guard.yaml` with `first.yaml`. Which change lets this Pod through? For a selector, check whose labels it tests.
  agent-runs:
    expected: agent in kube-system starts while the guard is down
    observed: it did not start
    happened: While the guard was down, `agent` could not start.
    next: Scale the guard to zero, then run `kubectl apply -f agent.yaml` and read the error.
  still-configured:
    expected: "a webhook with failurePolicy: Fail"
    observed: "{what}"
    happened: The webhook would no longer protect `prod` while the guard is down.
    next: "Keep it, with `failurePolicy: Fail`, and limit its namespaces instead."
  prod-guarded/unseen:
    expected: the webhook rejects every new Pod in prod
    observed: it was not called for a Pod named {name}
    happened: A Pod named `{name}` in `prod` bypassed the webhook.
    next: Anyone who creates a Pod chooses its name and labels. Exempt namespaces with a `namespaceSelector` instead.
phrases:
  no-webhook: no webhook is left
story:
  shop: The grader tries to create shop in prod.
  down: The guard is scaled to 0.
  agent: The grader tries to create agent in kube-system and shop in prod.
  up: The guard is scaled back to 1.
  CommandEnded: "{line}: exit code {exitCode}"
hints:
  - Which namespaces contain Pods that must be able to start while the guard is down?
  - A `namespaceSelector`, beside `rules`, limits the namespaces that a webhook covers.
  - "Next to `rules`, add `namespaceSelector: { matchExpressions: [{ key: kubernetes.io/metadata.name, operator: NotIn, values: [guard-system, kube-system] }] }`."
simplified:
  - The guard's certificate is not verified here, and the guard rejects every Pod. A real webhook would inspect each one.
