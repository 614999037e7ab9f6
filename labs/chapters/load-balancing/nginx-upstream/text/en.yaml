terms:
  - { term: reverse proxy, chinese: 反向代理 }
steps:
  weights: "`large:5678` does all the work, while the weaker `small:5678` is idle. Share the requests four to one: edit `proxy.yaml` and press **Apply**."
  failover: If `large` fails, `small` must take over without errors. Only when both have failed, serve the apology page from `sorry:5678`.
checks:
  weights:
    title: large gets four requests for each one that small gets
    proves: nginx chooses a server for every request, by weighted round robin.
  failover:
    title: Requests succeed when servers fail
    proves: A proxy holds the request, so it can try another server before the client notices.
messages:
  weights/starts:
    expected: the proxy to run
    happened: nginx did not start.
    next: It refuses its configuration. `kubectl logs deployment/proxy` names the line and the reason.
  weights/simulated:
    expected: only directives that the simulation follows
    happened: "This directive is not simulated: {found}."
    next: Its effect cannot be graded. You need only `upstream`, `server` and `proxy_pass`.
  weights/exact:
    expected: large and small alone in the rotation, in the ratio 4 to 1
    happened: Ten requests looked right, but over many the shares would drift from 4 to 1.
    next: Which servers are in the rotation, and with which weights?
  weights/paths:
    expected: every path to reach large or small
    happened: "A path reached neither `large` nor `small`: {found}."
    next: Request that path with `curl -i`, and find the `location` that matches it.
  weights:
    expected: eight of ten requests at large and two at small
    happened: "Of ten requests: {found}."
    next: Every server in the `upstream` that `proxy_pass` names gets its weight's share, unless it is a backup.
  failover/one:
    expected: small to respond to every request while large is down
    happened: "Requests with `large` down: {found}."
    next: Read your upstream as if `large` were gone. Which server would nginx try next, and is it allowed to?
  failover:
    expected: sorry to respond while large and small are down
    happened: With both servers down, clients did not get the apology page.
    next: Read your upstream as if `large` and `small` were gone. Which server is left?
phrases:
  other-response: another response for {path}
hints:
  - "`proxy_pass` can name a group of servers instead of one address. The group is defined outside the `server` block."
  - Write an `upstream` with three `server` lines. One needs `weight=` and another `backup`.
  - Add `upstream shop { server large:5678 weight=4; server small:5678; server sorry:5678 backup; }` and use `proxy_pass http://shop;`.
