steps:
  outages: You are on call for a shop (`job="shop"`) behind a proxy (`job="ingress-controller"`), where 6% of requests normally get a 5xx. Make `alerts.yaml` page you within 6 minutes of each outage, and press **Apply** to test eight days.
  days, nights: Now get some sleep. Keep the alert quiet during spikes of up to 90 seconds, and during the nightly backup, when traffic falls from at least 2 requests a second to one a minute.
checks:
  outages:
    title: The alert fires within 6 minutes of every outage
    proves: The share of errors at the entrance shows what customers get, whatever the cause.
  days:
    title: It is quiet on ordinary days
    proves: The errors of a spike leave the window while the alert is still pending.
  nights:
    title: It is quiet at night
    proves: A ratio says little about a handful of requests, so the rule also requires some traffic.
messages:
  broken:
    expected: a rule that Prometheus can evaluate
    next: Try the expression with `q 'EXPR'`.
  never:
    expected: an alert during each outage
    observed: the expression returned nothing on any day
    next: Run its parts as queries. A misspelled label selects nothing, and `/` and `and` need the same labels on both sides. In a ratio, 5% is `0.05`.
  unlabeled:
    expected: "an alert with the label `severity: page`"
    observed: only alerts without it
    next: Other alerts do not page you. Add it under the rule's `labels`.
  missed/bad-replica:
    expected: an alert within 6 minutes
    observed: no alert on day {day}, when {event} from {time}
    next: Your expression returned nothing. Compare your thresholds with the share of errors and the traffic in the graphs.
  missed/bad-release:
    expected: an alert within 6 minutes
    observed: no alert on day {day}, when {event} from {time}
    next: Every Pod was running and ready. Alert on the responses that customers get.
  missed/no-endpoints:
    expected: an alert within 6 minutes
    observed: no alert on day {day}, when {event} from {time}
    next: Only the proxy saw these requests, and it answered them with 503. Does every part of your expression count that job and that code?
  drowned:
    expected: a new alert for each outage
    observed: on day {day}, yours was firing already when {event} from {time}
    next: An alert that fires on an ordinary day cannot announce an outage. Raise the threshold above the usual errors.
  late:
    expected: an alert within 6 minutes
    observed: it took {minutes} minutes on day {day}, when {event} from {time}
    next: The delay is the time that the ratio needs to cross the threshold, up to a minute until the next evaluation, and `for` in whole evaluations. Shorten `for` or the window.
  late/pending:
    expected: an alert within 6 minutes
    observed: it was only pending on day {day}, when {event} from {time}
    next: The outage ended before `for` had passed. Shorten it.
  reset:
    expected: an alert within 6 minutes
    observed: its pending time started over on day {day}, when {event} from {time}
    next: The measured values vary, and each dip below a threshold resets `for`. Move the threshold further from the values during the outage.
  days:
    expected: no alert without an outage
    observed: it fired on day {day} at {time}, when {event}
    next: Customers were served as usual. Use the share of 5xx responses, with a threshold above the usual share.
  days/brief:
    expected: no alert for a brief failure
    observed: it fired on day {day} at {time}, after {event}
    next: Errors stay in a rate for the length of its window. Shorten the window or lengthen `for`, so that a spike has left it before the alert fires.
  days/lingers:
    expected: the alert ends within 15 minutes after an outage
    observed: on day {day} the outage ended at {time}, and the alert {minutes} minutes later
    next: A long window keeps old errors in the result. Shorten it, or `keep_firing_for`.
  nights:
    expected: no alert at night
    observed: it fired on day {day} at {time}, when {event}
    next: With so little traffic, a few failures are a large share. Use `and` to require a minimum rate of requests.
phrases:
  bad-replica: one replica answered with errors
  bad-release: a release failed every request
  no-endpoints: the Service had no endpoints
  rollout: a rollout replaced the Pods
  spike: all requests failed for 90 seconds
  replica-down: three of the four replicas served all requests
  crawler: a crawler asked for pages that do not exist
  backup: the store was closed for its backup
  usual: nothing unusual happened
simplified:
  - Your cluster has only the traffic of a quiet afternoon. The eight days are simulated in other clusters, with the same `shop.yaml`.
hints:
  - Start with the share of requests that get a 5xx response. Which of the two jobs still sees requests when no Pod does?
  - The threshold belongs between the usual 6% and the 30% of the mildest outage. `for` must outlast a spike and the window together, and still leave time to fire. The minimum traffic lies between that of the night and that of the quietest day.
  - With `job="ingress-controller"` and windows of `[2m]`, require an error ratio `> 0.15` and a total rate `> 0.5`, with `for` set to `4m`.
