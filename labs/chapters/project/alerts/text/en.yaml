checks:
  paged:
    title: The owner is paged within 7 minutes when orders keep failing
    proves: The rule watches the requests that earn the money, so the many successful visits cannot hide their failure.
  quiet:
    title: A crash or a minute of errors pages no one
    proves: The rule ignores what customers do not notice, and its pending time outlasts a spike.
  stalled:
    title: A hung worker is restarted or reported within 7 minutes
    proves: Receipts cannot pile up unnoticed. A restart is better than a page, because it needs no person.
  leak:
    title: A memory leak is stopped at 256 MiB
    proves: A memory limit ends the leaking container before it can take the memory of its neighbors.
messages:
  paged:
    expected: a page within 7 minutes
    observed: "{failed} of {total} orders failed, and no alert with `severity: page` was even pending at the end"
    happened: "{failed} of {total} orders failed while the owner slept, with no page even pending."
    next: Release 1.4, and try your expression without its threshold. Orders are under 1% of the requests, and these never reach `api`.
  paged/pending:
    expected: a page within 7 minutes
    observed: the alert {alert} was still pending
    happened: Seven minutes after the bad release, the owner still slept, because `{alert}` was only pending.
    next: The errors must first fill enough of the window, and then last for the time in `for`. Shorten one of the two.
  paged/invalid:
    expected: rules that Prometheus can load and evaluate
    happened: "Prometheus could not watch the shop with your rules: {found}."
    next: Correct the rule file inside the ConfigMap, and try its expression with `promtool query instant`.
  paged/no-rule:
    expected: "an alerting rule with the label `severity: page`"
    observed: Prometheus has no such rule
    happened: "The owner can never be paged, because Prometheus has no rule with `severity: page`."
    next: Put it into the ConfigMap `prometheus-rules` in the namespace `monitoring`.
  quiet:
    expected: no page for one crash and 45 seconds of failed orders
    observed: the alert {alert} fired {seconds} seconds into the day
    happened: "`{alert}` woke the owner {seconds} seconds into a day with only a crash and 45 seconds of errors."
    next: Page only on what customers notice, with a `for` that outlasts the spike plus the rate's window.
  stalled:
    expected: receipts are sent again, or the owner is paged
    observed: "after 7 minutes there was no page. Receipts waiting: {waiting}, sent: {sent}"
    happened: Seven minutes after the workers hung, customers still lacked receipts, and the owner had no page.
    next: A hung process does not exit. Let a probe notice it, or alert on the queue's length, `shop_receipts_waiting`.
  stalled/probe:
    expected: receipts are sent again, or the owner is paged
    observed: "after 7 minutes there was no page. Receipts waiting: {waiting}, sent: {sent}"
    happened: Seven minutes after the workers hung, customers still lacked receipts, despite the liveness probe.
    next: Does that probe need a response from the program? Add up its period times its threshold, and the grace period.
  leak:
    expected: no container uses more than 256 MiB
    observed: "{pod} uses {memory} MiB, and is still growing"
    happened: Version 1.3 grew to {memory} MiB in `{pod}`, past the owner's 256 MiB.
    next: A healthy program of the shop needs about 50 MiB. Which setting makes the kernel stop a container that takes too much?
  leak/untested:
    expected: version 1.3 of each program is stopped when it has used too much memory
    observed: no container of {program} was OOMKilled within 4 minutes
    happened: Four minutes after the leaking release, no container of `{program}` had been `OOMKilled`.
    next: Run `sh provided/release.sh 1.3`, and check that the new Pods start and have a memory limit of at most 256Mi.
  unreleased:
    expected: version {version} of {program} runs, so that this can be tested
    observed: the release did not take effect; {cause}
    happened: The owner released `{program}` {version}, but it never reached the customers ({cause}).
    next: Run `sh provided/release.sh {version}`, and find out what holds up the new Pods.
story:
  no-orders: version 1.4 is released, and takes no orders
  false-alarm: orders fail for a moment after a bad release
  rollback: the release is rolled back
  crash: a container of web crashes
  hung-worker: the workers hang
  memory-leak: version 1.3 is released, and leaks memory
hints:
  - "Only failing orders need a person. Kubernetes can deal with a hung worker and with a leak, if your manifests in `deploy/` tell it how."
  - Divide the rate of failed orders at `web` by the rate of all its orders, and leave the visits out of both. The rule that you were given pages on restarts, which customers need not notice.
  - 'Replace the rule with the error ratio of `{job="web", method="POST"}` over `[2m]`, above 0.2, with `for: 3m`. Give the worker a `livenessProbe` on `/healthz`, and all three programs a memory limit of `128Mi`.'
simplified:
  - In these outages, every order fails. Real ones are often partial, so page well below 100%.
