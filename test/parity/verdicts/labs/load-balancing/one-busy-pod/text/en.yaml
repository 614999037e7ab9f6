terms:
  - { term: keep-alive, chinese: 长连接 }
  - { term: reverse proxy, chinese: 反向代理 }
steps:
  spread, rollout: "`checkout` keeps one connection to `http://prices`, so one Pod does everything. Edit `prices.yaml` and press **Apply** to spread its requests over all three, even after a rollout, using the idle nginx labeled `app: proxy`."
checks:
  spread:
    title: The requests of one connection reach all three Pods
    proves: A proxy reads each request, so a Pod can be chosen for each one.
  rollout:
    title: Requests still succeed after a rollout of prices
    proves: A cluster IP outlives the Pods behind it, so the proxy's address for them stays valid.
messages:
  spread/responds:
    expected: a response from a prices Pod
    happened: "`checkout` got no response from a `prices` Pod."
    next: Read `kubectl logs deployment/proxy`. Did nginx start, and where does it send the request next?
  spread:
    expected: 21 responses, with some from each of the three Pods
    observed: "these numbers of responses from the Pods: {found}"
    happened: "Of 21 requests, each Pod served this many: {found}."
    next: Compare the endpoints in `kubectl describe service prices` with `kubectl get pods -o wide`. At which Pod does the client's connection end?
  spread/keepalive:
    expected: a proxy that opens a connection for each request
    observed: its upstream has `keepalive`, which is not simulated
    happened: The proxy's upstream uses `keepalive`, which is not simulated.
    next: Remove that directive. A real nginx that reuses a connection through a cluster IP keeps reaching the same Pod.
  rollout:
    expected: responses to three requests after a rollout
    observed: "{found} responses from the new Pods"
    happened: Requests failed after a rollout replaced the Pods of `prices`.
    next: Which addresses does the proxy use, and do they outlast the Pods?
  spread/later:
    expected: responses from all three Pods after a rollout too
    observed: only {found} of the new Pods responded
    happened: After a rollout, the requests were no longer spread over three Pods.
    next: How does the proxy find the new Pods?
hints:
  - The client's connection must end at the proxy, although the client still calls `prices`. What decides which Pods a Service leads to?
  - Once `prices` leads to the proxy, the proxy needs another Service through which to reach the application. Its address must survive a rollout.
  - "Change the selector of `prices` to `app: proxy`. Add a copy of the original Service named `prices-pods`, and replace `return 503;` with `proxy_pass http://prices-pods;`."
simplified:
  - nginx 1.27 opens a new connection for each request. A proxy that reuses its connections would have to choose among the Pods itself.
