checks:
  green:
    title: Version 2.0 responds through the preview Service
    proves: A ready Pod is not necessarily a working one.
  switched:
    title: The Service shop leads only to green
    proves: One change to a selector moves all new connections.
  order: { title: The Service shop changes only after green's faulty Pods have been replaced }
  blue: { title: Blue still runs two replicas of version 1.0 }
messages:
  green:
    expected: a successful response from preview
    next: Compare the two Deployments with `kubectl describe deployments`. What differs, apart from the version?
  green/version:
    expected: version 2.0 in shop-green
    next: Check the IMAGES column of `kubectl get deployments -o wide`.
  green/ready:
    expected: two ready, up-to-date green Pods
    next: Run `kubectl rollout status deployment/shop-green`.
  switched:
    expected: only green Pods behind the Service shop
    next: Compare the selector in `kubectl get service shop -o wide` with `kubectl get pods --show-labels`.
  order:
    expected: no customer reaches a faulty green Pod
    observed: the Service changed before all faulty Pods had been replaced
    next: Start over. This time, repair green, wait for its rollout to finish, and test it before you switch.
  blue:
    expected: two ready replicas of version 1.0 in shop-blue
    next: Run `kubectl get deployments -o wide`. Without blue, there is no quick way back.
hints:
  - The preview responds with status 503. Read both Deployments in `shop.yaml`, and look for a setting that differs.
  - Change green with `kubectl edit` or `kubectl set env`, and wait with `kubectl rollout status`. The switch itself is a change to the selector of the Service `shop`.
  - "Run `kubectl set env deployment/shop-green DEPENDS_ON=database:5432` and wait for the rollout. Then run `kubectl set selector service shop app=shop,color=green`."
