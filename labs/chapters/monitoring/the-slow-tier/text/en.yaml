steps:
  fast: "Pages suddenly take a second: `storefront` calls `catalog` and `checkout`, which calls `pricing` and `stock`. Find the one service that is responsible, and bring `curl http://203.0.113.10` below half a second."
checks:
  fast:
    title: A page takes less than half a second
    proves: A request that needs more CPU time than the limit allows in one period must wait for the next, even if the average use is low.
  innocent: { title: Only the responsible service is changed }
  same-code: { title: The services run the same images and settings }
messages:
  fast/failing:
    expected: a successful response
    happened: The page no longer loads.
    next: A page needs all five services. Look for one that has no running Pod.
  fast:
    expected: less than 0.5 s
    happened: A page still takes {found}.
    next: A caller's latency includes the services behind it, so query the last slow one's metrics with `q`. What does it wait for?
  innocent:
    expected: a change to one service
    happened: "{found}."
    next: That service adds little to a page. Undo your change, and compare each service's latency with those that it calls.
  same-code:
    expected: the same image and environment
    happened: "`pricing` no longer runs its original image, command and environment."
    next: Undo that change. The same code was fast enough before, so look at its metrics.
phrases:
  changed: "`{found}` has been changed"
simplified:
  - Only one customer visits, every five seconds, and every request takes the same time.
milestones:
  faster:
    gained: The page loads faster now.
hints:
  - Compare the latency of the five jobs. Which ones rose, and which of those calls no other slow service?
  - Two services are throttled, but only one of them costs much time. Subtract from each latency those of the services that it calls.
  - "`pricing` takes most of the time, and `checkout` and `storefront` only wait for it. Run `kubectl set resources deployment pricing --limits=cpu=500m`."
