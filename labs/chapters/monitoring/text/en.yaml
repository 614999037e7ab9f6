title: "Monitoring: metrics and alerts"
quiz:
  counter-after-restart:
    stem: A Pod gets 10 requests a second. Its container restarted two minutes ago, and was back at once. What does `rate(http_requests_total[5m])` return?
    options:
      negative: A negative number
      steady: A little under 10
      spike: Several thousand
    explanations:
      negative: The counter did drop, but `rate` takes every drop for a restart and adds the increases on both sides of it.
      steady: "`rate` corrects for the restart. It misses only the requests between the last scrape and the exit."
      spike: The count from before the restart is not added to the increase, so a single series shows no spike.
  no-errors-yet:
    stem: A new shop serves 10 requests a second, and has never sent a 5xx response. What does the query for its error ratio return?
    options:
      zero: The value `0`
      nothing: An empty result
      nan: The value `NaN`
    explanations:
      zero: A series with that code begins with the first such response, and a sum of no series is empty, not zero.
      nothing: The selector for errors matches no series, so the division has nothing to pair with the total.
      nan: That is zero divided by zero, which you get when both series exist and there is no traffic.
  no-endpoints:
    stem: Someone mistypes the selector of a Service, so that all requests fail. What do the metrics of its Pods show, if they do not count probes?
    options:
      errors: The 5xx rate rises
      traffic: The request rate falls to 0
      up: Prometheus can no longer scrape them
    explanations:
      errors: The requests never reach a Pod, so no Pod can count them as errors. A proxy in front would.
      traffic: The Pods are healthy and idle. Only their clients, or a proxy in front, see the failures.
      up: Prometheus scrapes each Pod at its own address, without the Service, so the scrapes still succeed.
  read-the-ratio:
    stem: |-
      This is the result of `round(sum by (code) (rate(http_requests_total[2m])))`:

      ```text
      {code="200"} => 32 @[1776859400.238]
      {code="404"} => 6 @[1776859400.238]
      {code="500"} => 2 @[1776859400.238]
      ```

      What share of the requests fails through the server's fault?
    options: { five: 5%, twenty: 20%, quarter: 25% }
    explanations:
      five: Two of 40 requests a second get a 5xx response. The 404s count only toward the total.
      twenty: That includes the 404s, which say that a client asked for something that does not exist.
      quarter: That divides all other codes by the successes. Divide the 5xx responses by all requests.
  read-the-buckets:
    stem: |-
      These are the rounded rates of four latency buckets. No request takes more than a second.

      ```text
      {le="0.1"} => 12 @[1776859400.242]
      {le="0.25"} => 16 @[1776859400.242]
      {le="0.5"} => 20 @[1776859400.242]
      {le="1.0"} => 20 @[1776859400.242]
      ```

      Where is the 95th percentile?
    options:
      middle: Between 0.1 and 0.25 s
      slow: Between 0.25 and 0.5 s
      slowest: Between 0.5 and 1.0 s
    explanations:
      middle: Only 16 of the 20 requests, or 80%, have finished by a quarter of a second.
      slow: There are 20 requests a second, and the 19th is in the first bucket that reaches that count.
      slowest: Each bucket includes those below it. The last two are equal, so no request lies between them.
  a-few-slow-requests:
    stem: Of an application's requests, 98% take about 20 ms, and 2% take four seconds. What does the graph of p95 show?
    options:
      fast: About 20 ms
      average: About 100 ms
      slow: About 4 seconds
    explanations:
      fast: The fastest 95% include none of the slow requests. You would need the 99th percentile to see them.
      average: That is the average. A percentile does not depend on how slow the requests beyond it are.
      slow: The slowest 5% lie beyond p95, so it rises only when more than 5% of the requests are slow.
  labels-differ:
    stem: You want each status code's share of a busy shop's requests. What does `sum by (code) (rate(http_requests_total[2m])) / sum(rate(http_requests_total[2m]))` return?
    options:
      shares: One series for each code, with its share
      ones: One series for each code, with the value 1
      nothing: No series at all
    explanations:
      shares: Division pairs up series that have the same labels. Only the left side has `code`.
      ones: That would happen with `by (code)` on both sides, which divides each rate by itself.
      nothing: No series on the left has the same labels as the one on the right. `scalar(…)` around the divisor makes it a plain number, which divides every series.
  pending-again:
    stem: "A rule has `for: 5m`. Its query returns a series for four minutes, nothing for one, and then the series for good. When does the alert fire?"
    options:
      total: One minute after the series returns
      again: Five minutes after the series returns
      never: As soon as the series returns
    explanations:
      total: Pending times are not added up. The evaluation without the series ended the first alert.
      again: The gap reset the clock, so a new alert has to be pending for the whole duration.
      never: Five minutes have passed since the first result, but the query must return it at every evaluation.
  short-failure:
    stem: "A rule tests for an error ratio above 5%, with a window of `[5m]` and `for: 5m`. All requests fail for three minutes, and then the application recovers. What does the alert do?"
    options:
      pending: It is pending, but never fires
      during: It fires while the requests fail
      after: It fires after the recovery
    explanations:
      pending: "`for` measures how long the query returns a result, and the errors stay in the window for five more minutes."
      during: It must first be pending for five minutes, and the failure lasts only three.
      after: The window keeps the ratio above 5% for over seven minutes. With `[1m]`, it would not wake you.
  what-to-page-on:
    stem: "A store has restarts, a busy node and a slow checkout. What is the best reason to wake the person on call?"
    options:
      restart: A container has restarted twice in an hour
      cpu: A node has used 90% of its CPU for 10 minutes
      latency: Checkout has taken over 5 s for 10 minutes
    explanations:
      restart: The other replicas may have served every request. This can wait for a ticket in the morning.
      cpu: A busy node may be doing just what it was bought for. It matters once responses suffer.
      latency: Customers notice it, whatever the cause. The other two belong on the dashboard, to explain it.
  never-resolves:
    stem: |-
      This alert fired during yesterday's outage. No request has failed since, but it is still firing. What is wrong?

      ```yaml
      - alert: TicketsFailing
        expr: sum(http_requests_total{job="tickets", code=~"5.."}) > 100
        for: 4m
      ```
    options:
      for: The time in `for` is too short
      total: It compares a total, not a rate
      codes: It also counts the 404 responses
    explanations:
      for: "`for` delays the start of an alert, and has no effect on its end."
      total: A counter keeps yesterday's errors until its process restarts. `rate` looks only at the last few minutes.
      codes: "`5..` matches only the codes from 500 to 599, so a 404 is not counted."
  never-fires:
    stem: |-
      Half of the requests failed for an hour, and this alert was never even pending. What is wrong?

      ```yaml
      - alert: TicketsFailing
        expr: |
          sum(rate(http_requests_total{job="tickets", code=~"5.."}[2m]))
            / sum(rate(http_requests_total{job="tickets"}[2m])) > 5
        for: 4m
      ```
    options:
      threshold: The ratio cannot reach the threshold
      window: The window is shorter than `for`
      order: The sum must be taken before the rate
    explanations:
      threshold: The ratio was 0.5, and is at most 1. A threshold of 5% is written `0.05`.
      window: That is as it should be. The window moves on with time, and held errors for the whole hour.
      order: The rate comes first, as it does here, so that it can correct for restarts.
  night-page:
    stem: |-
      An alert on an error ratio above 5% wakes you at 3 a.m. These are the requests per second, and you find nothing to repair. What does the rule lack?

      ```text
      {code="200"} => 0.017 @[1776859400.238]
      {code="500"} => 0.008 @[1776859400.238]
      ```
    options:
      traffic: A minimum rate of requests
      reset: A correction for restarts
      missing: A check for absent metrics
    explanations:
      traffic: That is three requests in two minutes, so a single failure makes the ratio 33%. Require some traffic with `and`.
      reset: "`rate` already corrects for restarts, and these errors are real. There are just very few of them."
      missing: "`absent` catches an outage without any requests. It would not keep this alert quiet."
  requests-per-second:
    stem: Use `q` to show how many requests per second `{job}` gets, over all its Pods. Prometheus has five minutes of data.
    explanations:
      right: "`rate` turns each Pod's counter into its growth per second, and `sum` adds up the Pods of the job."
      wrong: Each Pod has its own counter. You need their growth over a window of one to five minutes, added up for this job alone.
  failing-replica:
    stem: One of these Pods responds with server errors. Use `q` to select only those responses, and show their `pod` and `code`.
    explanations:
      right: Prometheus keeps a series for each Pod and status. Only `tickets-{bad}` has one whose `code` is between 500 and 599.
      wrong: The label `code` has the status, and any from 500 to 599 counts. The result must also keep both labels.
  five-percent:
    stem: 6% of the requests to `{bad}` fail, and 4% of those to `{good}`. Make this alert fire within two minutes for any job above 5%.
    explanations:
      right: The division gives 0.06 for `{bad}`, and can never exceed 1. As a ratio, 5% is `0.05`.
      wrong: The alert must fire for `{bad}` alone. What number does the division give when 6 of 100 requests fail?
      any-job: The alert must also fire for another job with 5.1% of server errors of any kind, and not for one with 4.9%.

misconceptions:
  restart-breaks-rate:
    belief: A restart makes the rate of a counter negative.
    truth: rate treats a drop as a restart, and corrects for it.
  missing-means-zero:
    belief: A query for something that has never happened returns 0.
    truth: Without a series it returns nothing, and so does any calculation with it.
  pods-see-every-failure:
    belief: An application's own metrics show every failed request.
    truth: They show only the requests that reach it. Measure at the entrance too.
  p95-is-the-slowest:
    belief: The 95th percentile shows how long the slowest requests take.
    truth: It says nothing about the slowest 5%, however slow they are.
  for-ignores-short-failures:
    belief: An alert ignores every failure that is shorter than its for.
    truth: Errors stay in the query's window after the failure, so the alert can still fire.
