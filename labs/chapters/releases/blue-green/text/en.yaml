steps:
  green: |-
    A colleague says that version 2.0, `shop-green`, is good to go because its Pods are ready. Try it through the Service `preview` before any customer does, and repair what you find.

    `kubectl exec client -- wget -qO- preview`
  switched: Green responds now. Once its rollout has finished, switch the customers to it with `kubectl edit service shop`.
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
  switched/nothing:
    expected: only green Pods behind the Service shop
    happened: The Service `shop` leads to no ready Pod, so every customer's request fails.
    next: Compare the selector in `kubectl get service shop -o wide` with `kubectl get pods --show-labels`.
  green:
    expected: a successful response from preview
    happened: Green's Pods are ready, but a request to `preview` fails.
    next: Compare the two Deployments with `kubectl describe deployments`. What differs, apart from the version?
  green/version:
    expected: version 2.0 in shop-green
    happened: "`shop-green` no longer runs version 2.0."
    next: Check the IMAGES column of `kubectl get deployments -o wide`.
  green/ready:
    expected: two ready, up-to-date green Pods
    happened: "`shop-green` does not have two ready, up-to-date Pods."
    next: Run `kubectl rollout status deployment/shop-green`.
  switched:
    expected: only green Pods behind the Service shop
    happened: The Service `shop` does not send all customers to green.
    next: Compare the selector in `kubectl get service shop -o wide` with `kubectl get pods --show-labels`.
  order:
    expected: no customer reaches a faulty green Pod
    observed: the Service changed before all faulty Pods had been replaced
    happened: "`shop` was switched while faulty green Pods were still running."
    next: Undo that command, or start over, and switch only after the repaired green has finished its rollout.
  blue:
    expected: two ready replicas of version 1.0 in shop-blue
    happened: "`shop-blue` no longer has two ready replicas of version 1.0."
    next: Run `kubectl get deployments -o wide`. Without blue, there is no quick way back.
facts:
  database: In `DEPENDS_ON`, green names a different database from blue.
hints:
  - The preview responds with status 503. Read both Deployments in `shop.yaml`, and look for a setting that differs.
  - Change green with `kubectl edit` or `kubectl set env`, and wait with `kubectl rollout status`. The switch itself is a change to the selector of the Service `shop`.
  - "Run `kubectl set env deployment/shop-green DEPENDS_ON=database:5432` and wait for the rollout. Then run `kubectl set selector service shop app=shop,color=green`."
