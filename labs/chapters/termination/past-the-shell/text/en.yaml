level:
  learned: With `exec`, the application is PID 1 and gets SIGTERM. The old Pod is safe at last, but is its replacement awake?
checks:
  finishes: { title: Every order is saved }
  in-time: { title: Exits within 11 s }
  no-lost: { title: Every customer is served }
messages:
  finishes/no-signal:
    expected: a complete shutdown
    observed: it never began
    happened: SIGTERM never reached `/web-app`, so it never began to save its orders.
    next: More time would not help. `/web-app` must take the place of the shell.
  finishes:
    expected: a complete shutdown
    observed: it was cut off
    happened: The application got SIGTERM, but its container ended too soon.
    next: Both the first process and the grace period must last until the shutdown is over.
  in-time:
    expected: an exit within 11 s
    observed: it was still running
    happened: The Pod was still running after 11 s, long after its last request.
    next: It needs only a short pause, and 4 seconds after SIGTERM.
  no-lost:
    expected: 0 lost requests
    observed: "{lost} lost"
    happened: "The shop closed at SIGTERM, while customers were still being sent to it."
    next: The Pod still needs its pause.
  no-lost/unused:
    expected: the Pod serves until its deletion
    observed: it got no requests
    happened: The Service sent `web` no requests at all.
    next: The command must still start `/web-app`, and the Pod must keep its name and label.
  not-found:
    expected: the Pod serves until its deletion
    observed: it exited with code 127
    happened: The program was not found, so `sh` exited with code 127 and the Pod never served.
    next: In this image, the program is `/web-app`.
hints:
  - Put `exec` in front of `/web-app`. Nothing after it runs, because the shell is gone.
simplified:
  - The ConfigMap stands for the application's signal handler, which stops listening and then works for 3.8 seconds.
  - The orders illustrate how far the shutdown got. Each stands for an eighth of its work.
