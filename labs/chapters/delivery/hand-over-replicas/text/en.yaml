steps:
  free, limits, flux: |-
    Every noon the HPA grows `web`, and Flux cuts it back to four Pods. Hand the count over to the HPA, with care: visitors need those four Pods right now.

    `git clone https://git.workbook.example/library.git && cd library`
checks:
  free:
    title: Flux keeps the count that the HPA chooses
    proves: Flux leaves a field alone if Git does not set it and another client manages it.
  capacity: { title: The Deployment never drops below four Pods }
  limits: { title: The HPA ends with its limits of 4 and 8 }
  flux: { title: Flux keeps reconciling the Deployment }
messages:
  free:
    expected: when the HPA scales to 7, Flux's next run leaves 7 replicas
    happened: The count that the HPA chose did not last through Flux's next run.
    next: As long as the pushed manifest has `replicas`, Flux enforces that number.
  capacity:
    expected: at least four Pods at all times
    observed: the Deployment was scaled below four
    happened: "`web` dropped below four Pods."
    next: Undo that command. If Flux alone manages `replicas` when it leaves Git, it falls to 1. Another client must change the number first.
  limits:
    expected: minReplicas 4, maxReplicas 8
    happened: The HPA's limits are not 4 and 8.
    next: Commit and push the original limits again.
  flux:
    expected: the Kustomization library is ready and not suspended
    happened: The Kustomization `library` is suspended or not ready.
    next: Run `flux get kustomizations`, and read its last three columns.
  flux/managed:
    expected: Flux restores the CPU request of 100m after a manual change
    happened: Flux did not undo a manual change to `web`.
    next: Keep the Deployment under Flux's control, and take only one field out of it.
hints:
  - Run `kubectl get deployment web -o yaml --show-managed-fields`. Which manager has `f:replicas` under `f:spec`?
  - The HPA is content with four Pods, so it has never written the field, and waiting will not help. A client becomes a field's manager by changing its value.
  - Suspend the Kustomization, and run `kubectl scale deployment web --replicas=5`. Remove `replicas`, commit and push. Then reconcile the source, and resume.
