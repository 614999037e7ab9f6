terms:
  - { term: keep-alive, chinese: 长连接 }
  - { term: reverse proxy, chinese: 反向代理 }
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
    next: "Check that nginx has started, with `kubectl logs deployment/proxy`. Then follow the request through `kubectl describe services`: where does `prices` lead, and where does the proxy send it next?"
  spread:
    expected: 21 responses, with some from each of the three Pods
    observed: "these numbers of responses from the Pods: {found}"
    next: Compare the endpoints in `kubectl describe service prices` with `kubectl get pods -o wide`. At which Pod does the client's connection end?
  spread/keepalive:
    expected: a proxy that opens a connection for each request
    observed: its upstream has `keepalive`, which is not simulated
    next: Remove that directive. A real nginx that reuses a connection through a cluster IP keeps reaching the same Pod.
  rollout:
    expected: responses to three requests after a rollout
    observed: "{found} responses from the new Pods"
    next: Restart `prices` and send a request. Then compare the addresses in `kubectl logs deployment/proxy` with `kubectl get pods -o wide`.
  spread/later:
    expected: responses from all three Pods after a rollout too
    observed: only {found} of the new Pods responded
    next: Restart `prices`, and repeat the task's command. How does the proxy find the new Pods?
hints:
  - The client's connection must end at the proxy, although the client still calls `prices`. What decides which Pods a Service leads to?
  - Once `prices` leads to the proxy, the proxy needs another Service through which to reach the application. Its address must survive a rollout.
  - "Change the selector of `prices` to `app: proxy`. Add a copy of the original Service named `prices-pods`, and replace `return 503;` with `proxy_pass http://prices-pods;`."
simplified:
  - nginx 1.27 opens a new connection for each request. A proxy that reuses its connections would have to choose among the Pods itself.
