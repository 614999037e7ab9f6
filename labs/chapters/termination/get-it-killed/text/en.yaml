level:
  learned: The pause uses up the grace period, so SIGKILL destroyed orders, and no customer saw an error. But what if rush hour needs a pause that long?
  controls: { pause: Seconds until SIGTERM }
checks:
  killed: { title: Orders are lost }
  no-lost: { title: Every customer is served }
  same-grace: { title: SIGKILL stays at 10 s }
messages:
  killed:
    expected: exit code 137
    observed: it was not killed
    happened: The shop saved every order before SIGKILL was due.
    next: When does the grace period start counting?
  no-lost:
    expected: 0 lost requests
    observed: "{lost} lost"
    happened: "The shop closed at SIGTERM, while customers were still being sent to it."
    next: That is the damage of the previous level. Go the other way.
  no-lost/unused:
    expected: the Pod serves until its deletion
    observed: it got no requests
    happened: The Service sent `web` no requests at all.
    next: The Pod must be running and ready, with its original name and label.
  same-grace:
    expected: a grace period of 10 s
    observed: "{seconds} s"
    happened: You moved SIGKILL itself, to {seconds} s.
    next: Put it back to 10, and make the shutdown run into it.
hints:
  - SIGKILL stays where it is when SIGTERM moves. Leave less than 4 seconds between them.
simplified:
  - The ConfigMap stands for the application's signal handler, which stops listening and then works for 3.8 seconds.
  - The orders illustrate how far the shutdown got. Each stands for an eighth of its work.
