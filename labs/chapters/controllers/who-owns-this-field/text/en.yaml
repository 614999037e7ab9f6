terms:
  - { term: desired state, chinese: 期望状态 }
  - { term: managed fields, chinese: 字段管理者 }
  - { term: server-side apply, chinese: 服务端应用 }
steps:
  applies-twice, labelled: |-
    Your pipeline runs the command below, which has failed since an autoscaler and a release bot began to change `web`. Fix `web.yaml` for good, give the Pods the label `tier: front`, and press **Apply**.

    `kubectl apply --server-side --field-manager=team -f web.yaml`
  owners, next-apply: Before your change, `team` created `web`, `autoscaler` scaled it, `release-bot` changed its image, and `portal` annotated it.
predictions:
  owners:
    ask: Which manager owns each field?
    options:
      owner: Owner
      replicas: spec.replicas
      image: The container's image
      owner-note: The annotation “owner”
      selector: spec.selector
      ready-replicas: status.readyReplicas
      team: team
      autoscaler: autoscaler
      release-bot: release-bot
      portal: portal
      kube-controller-manager: kube-controller-manager
  next-apply:
    ask: team applies the original file again, server-side and without force. How many conflicts are reported?
checks:
  owners:
    title: You identified the owners
    proves: A field belongs to the manager that last changed it, and the controller owns the status.
  next-apply:
    title: You predicted the number of conflicts
    proves: Server-side apply reports each field that it would take from another manager.
  labelled:
    title: "The Pods have the label tier: front"
    proves: The fields in your file are applied.
  applies-twice:
    title: Both applies succeed
    proves: A file that leaves out other managers' fields does not conflict with them.
  scale-kept:
    title: The autoscaler's replica count is preserved
    proves: A field that you omit keeps its value while another manager owns it.
  image-kept:
    title: The image from release-bot is preserved
    proves: Your apply did not undo another tool's change.
messages:
  labelled/pods:
    expected: "every Pod has the label tier: front"
    observed: the template has it, but some Pods do not
    happened: The template has the label, but some Pods do not.
    next: The rollout did not finish. Remove any setting that pauses or delays it, or that keeps the new Pods from becoming ready.
  owners:
    expected: all {total} correct
    observed: "{right} correct; for {row} you chose {answered}"
    next: Find the manager that last changed this field. `--show-managed-fields` lists the fields under each manager.
  owners/controller-wishes:
    expected: all {total} correct
    observed: "{right} correct; for {row} you chose {answered}"
    next: The Deployment controller reads spec.replicas but does not set it. Find the manager that last changed it.
  owners/first-writer:
    expected: all {total} correct
    observed: "{right} correct; for {row} you chose {answered}"
    next: team set this field first, but ownership passed to the manager that later changed its value.
  owners/user-reports:
    expected: all {total} correct
    observed: "{right} correct; for {row} you chose {answered}"
    next: The status is reported by the Deployment controller, which runs in kube-controller-manager.
  next-apply:
    expected: "{expected}"
    observed: you answered {answered}
    next: Count the fields in the file that another manager has since changed to a different value.
  next-apply/overwrites:
    expected: "{expected}"
    observed: you answered {answered}
    next: Server-side apply does not overwrite other managers' values. Count the fields in the file that they have changed.
  labelled:
    expected: "tier: front among the labels of the Pod template"
    observed: "{labels}"
    happened: "The stored Pod template has no label `tier: front`."
    next: Add the label under spec.template.metadata.labels. If it is already there, make the apply succeed first, because a rejected apply stores nothing.
  applies-twice:
    expected: both applies succeed
    observed: the first apply was rejected
    happened: The API server rejected the pipeline's apply.
    next: Run the command from the task, and read which fields conflict. Are they yours to decide?
  applies-twice/second:
    expected: both applies succeed
    observed: the second apply was rejected after the autoscaler scaled
    happened: The apply worked once, but was rejected after the autoscaler's next change.
    next: Copying the current replica count works only until it changes. Does your file need an opinion on it?
  scale-kept:
    expected: "{wanted} replicas, as set by the autoscaler"
    observed: "{replicas}"
    happened: The autoscaler set {wanted} replicas, but `web` ended up with {replicas}.
    next: Run `kubectl get deployment web -o yaml --show-managed-fields` after your apply. Who owns `replicas` now?
  image-kept:
    expected: the image workbook.example/web-app:2.0, as set by release-bot
    observed: "{image}"
    happened: "`web` no longer runs the image that the release bot set."
    next: Compare the image in `web.yaml` with `kubectl get deployment web -o wide`.
story:
  apply: team applies web.yaml.
  scale: The autoscaler scales to {replicas}.
  apply-again: team applies web.yaml again.
  CommandEnded: "{line}: exit code {exitCode}"
hints:
  - Which fields in `web.yaml` have other managers changed since it was first applied?
  - Remove the fields that other managers control. They keep their values, even if the field is required.
  - "Delete the `replicas` and `image` lines, which cause the two conflicts, and add `tier: front` to the template's labels. The owners are autoscaler, release-bot, portal, team and kube-controller-manager."
simplified:
  - The autoscaler's writes are imitated with kubectl. A real HorizontalPodAutoscaler calculates the count from metrics.
phrases:
  no-image: no image
