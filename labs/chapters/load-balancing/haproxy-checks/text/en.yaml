terms:
  - { term: health check, chinese: 健康检查 }
  - { term: reverse proxy, chinese: 反向代理 }
steps:
  health: "Every second visitor gets an error, because HAProxy still uses the broken `web-2`. Have it check each server's `/ready`: edit `proxy.yaml` and press **Apply**."
  routes: Send paths that begin with `/api/` to the Service `api`, on port 5678. Others, such as `/apiary`, stay with the web servers.
checks:
  health:
    title: Only healthy servers get requests
    proves: An HTTP check finds a server that accepts connections but cannot serve them.
  routes:
    title: Paths under /api/ go to api, and no others do
    proves: In mode http, a frontend can choose a backend for each request.
messages:
  health/starts:
    expected: the proxy to run
    happened: HAProxy did not start.
    next: It refuses its configuration. `kubectl logs deployment/proxy` names the line and the reason.
  health:
    expected: four successful requests, all at web-1
    happened: Not every request reached the healthy `web-1`.
    next: Does `kubectl logs deployment/proxy` mark `web-2` as DOWN? It still accepts connections, so what must a check ask?
  health/removed:
    expected: both web servers in the configuration
    observed: only `web-1`
    happened: Without its `server` line, `web-2` cannot take over when it has recovered and `web-1` fails.
    next: Put that line back. With a health check, HAProxy skips `web-2` only while it is broken.
  health/swapped:
    expected: only web-2 to get requests after it recovers and /ready fails on web-1
    happened: When `web-2` recovered and `web-1` failed only `/ready`, requests did not all move over.
    next: Which servers are checked, and at which path?
  health/both:
    expected: two requests at each server when both are healthy
    happened: "Requests with both servers healthy: {found}."
    next: Read the `server` and `balance` lines for anything that prefers one.
  health/shares:
    expected: both web servers, with the same weight, in every backend that has one of them
    happened: A backend does not give each web server exactly half.
    next: The first few requests look right, but the shares drift over many. Compare the servers and weights of each backend.
  health/slow:
    expected: a failure and a recovery to be noticed within ten seconds
    happened: HAProxy could miss a failure or a recovery for more than ten seconds.
    next: A failure takes up to `inter` times `fall`, and a recovery up to `inter` times `rise`. The defaults are fast enough.
  routes:
    expected: paths under /api/ at api, and all others at a web server
    happened: "A request missed its backend: {found}."
    next: Compare that path with your frontend's condition, and check the backend that it selects.
phrases:
  ended-at: "{request} ended at {backend}"
hints:
  - The health check belongs in the backend and the routing rule in the frontend. `api` needs a backend of its own.
  - "`option httpchk` says what to request, and `check` on a `server` line turns checks on. `acl` names a condition, and `use_backend` acts on it."
  - In `backend web`, add `option httpchk GET /ready` and end both `server` lines with `check`. In the frontend, add `use_backend api if { path_beg /api/ }`. Then add `backend api` with `server api api:5678`.
simplified:
  - HAProxy sends overdue health checks when a request arrives, so its log reports a change of state only then.
