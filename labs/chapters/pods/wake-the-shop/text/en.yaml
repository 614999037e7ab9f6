level:
  learned: With `shareProcessNamespace`, containers can signal each other, best by name, because PIDs change. The baker misses its privacy, and moves out, but not for long.
checks:
  sees:
    title: The baker can see nginx
  menu:
    title: nginx loads the new menu
messages:
  sees:
    expected: one process list
    observed: each container has its own
    happened: "`baker` sees only its own processes, and among those it is PID 1 itself."
    next: No signal crosses the wall until the Pod shares its processes.
  menu:
    expected: cake for the customers
    observed: there was none
    happened: The signal misses nginx, which sleeps on.
    next: Use the PID or the name of the process, not of its container. PID 1 is now the Pod's `pause` process.
  menu/killed:
    expected: cake for the customers
    observed: there was none
    happened: That killed the shop, and the new menu was lost with its container's files.
    next: Send `-HUP`. The default signal, TERM, ends a process.
  menu/baker:
    expected: a signal for nginx only
    observed: it killed `baker`
    happened: "The signal also reached the baker's own shell, which it killed."
    next: "Aim at nginx alone."
hints:
  - With the wall down, replace `kill -HUP 1` with `pkill -HUP nginx`.
