steps:
  traffic: You want to know whether `catalog`, `cart` or `search` is the busiest. Make `traffic.promql` return their requests per second, as three series with the label `job`, and press **Apply**.
  missing, later: "Some links are broken, so make `missing.promql` return one number: the requests per second that `catalog` answers with 404. Both queries then face rising traffic and a restart."
checks:
  traffic:
    title: One query gives each application's requests per second
    proves: "`rate` turns each counter into a rate, and `sum by` adds up the Pods of each application."
  missing: { title: One query gives the rate of the catalog's 404 responses }
  later:
    title: Both stay right after a rush and a restart
    proves: "`rate` notices that a counter has started again, as long as it sees each Pod's own series."
messages:
  traffic/series:
    expected: three series, one for each application
    observed: "{count} series"
    happened: "`traffic.promql` returns {count} series instead of three."
    next: Add up the series of each `job`. If there are none, check your labels, and use a window of at least a minute.
  traffic:
    expected: the requests per second of each `job`
    happened: "These are not the applications' request rates: {found}."
    next: Take the `sum` of each counter's growth per second, over all status codes, with a window of one to five minutes.
  missing/series:
    expected: one series
    observed: "{count} series"
    happened: "`missing.promql` returns {count} series instead of one."
    next: Select by `job` and `code`, and add up the Pods. If nothing is left, compare your labels with those of the raw counters.
  missing:
    expected: the 404 responses per second of `catalog` alone
    happened: "This is not the catalog's rate of 404 responses: {found}."
    next: Count no other application and no other status code, and check that the result is a rate per second.
  later:
    expected: the new rates, five minutes after traffic rose
    observed: "`{file}` returns {found}"
    happened: "`{file}` did not match the current traffic: {found}."
    next: A rate is an average over its window, so a window of more than five minutes still includes the old traffic.
  later/restart:
    expected: the same rates just after a container restarted
    observed: "`{file}` returns {found}"
    happened: "After a container restarted, `{file}` went wrong: {found}."
    next: Use `rate` on each counter before you add them up, so that it can recognize the reset.
phrases:
  nothing: no series
hints:
  - Press **Apply** to see the raw series. Which labels tell them apart?
  - "`rate(SELECTOR[2m])` gives each series' growth per second. `sum by (LABEL) (…)` adds up the series that share that label."
  - The first query is `sum by (job) (rate(http_requests_total[2m]))`. For the second, add `{job="catalog", code="404"}` after the metric's name, and use a plain `sum`.
