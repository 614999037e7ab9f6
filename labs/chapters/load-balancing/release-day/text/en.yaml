level:
  learned: A proxy that picks Pods must hear of every change to them. You did that by hand, and an Ingress controller does it for you.
steps:
  released: |-
    nginx takes turns between two crowded Pods, and version 2.0 is due. **Release it,** and watch the orders.

    `kubectl set image deploy shop '*=gcr.io/google-samples/hello-app:2.0'`
  served: The new Pods are healthy, but nginx looks up addresses only when it starts. **Bring the orders back** with `kubectl rollout restart deploy NAME`.
  fits: The shop is open again. **Make room for all 18 orders,** starting with `kubectl scale deploy NAME --replicas=N`.
checks:
  released: { title: 2.0 is released }
  served: { title: It gets the orders }
  fits: { title: All 18 fit }
messages:
  released:
    expected: version 2.0 of the shop
    happened: The shop is not on version 2.0.
    next: Set the image of the Deployment `shop`.
  served:
    expected: responses from the new Pods
    observed: failed orders
    happened: No Pod responds at the addresses that nginx knows.
    next: New Pods have new addresses. Once they are ready, what would make nginx look again?
  restarted-shop:
    expected: responses from the new Pods
    observed: failed orders
    happened: Restarting `shop` gave its Pods yet other addresses, and nginx still calls the old ones.
    next: Once they are ready, restart the Deployment that holds the old addresses.
  no-pods:
    expected: ready Pods of the shop and of nginx
    happened: The orders fail, because `shop` or `nginx` has no ready Pod.
    next: Check both with `kubectl get deploy`.
  fits:
    expected: no Pod above the limit
    observed: a load of {most} on one Pod
    happened: One Pod has {most} orders, and can take 6.
    next: How many Pods do 18 orders need?
  unknown-pod:
    expected: no Pod above the limit
    observed: a load of {most} on one Pod
    happened: A new Pod sleeps, while another has {most} orders.
    next: nginx knows only the Pods that were ready when it started.
hints:
  - The old Pods took their addresses with them. Restart whatever still holds those.
  - Scale `shop` to three replicas. When they are ready, run `kubectl rollout restart deploy nginx`.
simplified:
  - The limit stands for what one Pod can handle. A simulated Pod does not slow down above it.
