terms:
  - { term: rolling update, chinese: 滚动更新 }
  - { term: ReplicaSet, chinese: 副本集 }
steps:
  scaled: |-
    A bookstore's sale starts tomorrow, and its Deployment `shop` has only two replicas. Scale it to six.

    `kubectl get deployments`
  updated: |-
    The sale also needs a new version. Update `shop` to `gcr.io/google-samples/hello-app:2.0` without interrupting its customers.

    `kubectl get deployment shop -o wide`
checks:
  scaled:
    title: shop has six replicas
    proves: Scaling changes the number of Pods and leaves the template alone.
  updated:
    title: Every replica runs version 2.0
    proves: Changing the template replaces all of the Pods.
  rolling:
    title: shop keeps its rolling updates, and never stops all of its Pods at once
    proves: Old Pods keep running while the new ones start.
messages:
  scaled:
    expected: 6 replicas in the spec of shop
    happened: The replica count of `shop` is {found}, not six.
    next: Give `kubectl scale` the object's type and name, and `--replicas`.
  gone:
    expected: the Deployment shop
    observed: it does not exist
    happened: The Deployment `shop` no longer exists.
    next: Undo the command that deleted it, or start over.
  updated/image:
    expected: gcr.io/google-samples/hello-app:2.0 in the Pod template of shop
    happened: The Pod template of `shop` names {found}.
    next: Compare the IMAGES column of `kubectl get deployments -o wide` with the full image name in the task.
  updated/server:
    expected: hello-app responds in the Pods of shop
    happened: The version is right, but the application did not respond.
    next: Check `kubectl get pods`, then `describe` a Pod to see its state and what its container runs.
  updated/ready:
    expected: a finished rollout
    happened: The version is right, but its rollout did not finish.
    next: Check `kubectl get pods`. If you paused the rollout, continue it with `kubectl rollout resume deployment/shop`.
  rolling:
    expected: the strategy RollingUpdate
    happened: "`shop` no longer uses rolling updates."
    next: Undo that command, or start over, and keep the default strategy. Recreate stops all Pods before it starts new ones.
  rolling/outage:
    expected: shop keeps running during the update
    observed: all of its Pods were stopped at once
    happened: All Pods of `shop` stopped at once, leaving none for its customers.
    next: Undo that command, or start over, and let a rolling update replace them.
hints:
  - "Two commands are enough: one changes the number of replicas, and the other changes the image."
  - "`kubectl set image` takes `CONTAINER=IMAGE`. Find the container's name in the CONTAINERS column of `kubectl get deployments -o wide`."
  - Run `kubectl scale deployment shop --replicas=6` and `kubectl set image deployment/shop app=gcr.io/google-samples/hello-app:2.0`.
