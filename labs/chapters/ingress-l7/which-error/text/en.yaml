terms:
  - { term: status code, chinese: 状态码 }
  - { term: backend, chinese: 后端 }
steps:
  menu: |-
    Four sites fail, although their Pods are healthy. Start with `menu.example/today`: let the status code lead you to its Ingress or its Service, and repair that with `kubectl edit`.

    `curl -i -H 'Host: menu.example' http://203.0.113.10/today`
  pay: |-
    `pay.example` fails with another status code. Find out how far its requests get, and bring the site back.

    `curl -i -H 'Host: pay.example' http://203.0.113.10/`
  news: |-
    `news.example` shows a third status code. Find out what the proxy is missing, and repair it.

    `curl -i -H 'Host: news.example' http://203.0.113.10/`
  bank: |-
    `bank.example` shows a familiar error, for a new reason. Bring this last site back too.

    `curl -i -H 'Host: bank.example' http://203.0.113.10/`
checks:
  menu:
    title: menu.example/today
    proves: A 404 from the controller means that no rule matches the host and path.
  pay:
    title: pay.example
    proves: A 502 can mean that the Service points to a port on which the Pod does not listen.
  news:
    title: news.example
    proves: A 503 means that a rule matches but its Service has no ready endpoint.
  bank:
    title: bank.example
    proves: A 502 can also mean that the proxy and the Pod use different protocols.
messages:
  other-pod:
    expected: a response from the Deployment {site}
    observed: a response from another Pod
    happened: The response came from a Pod outside the Deployment `{site}`.
    next: Run `kubectl get pods -o wide` and `kubectl get endpointslices`. Which Pod does the Service lead to?
  this-pod-only:
    expected: "{site} to respond after its Pod is replaced"
    observed: only the present Pod is reached
    happened: "`{site}` responded, but stopped once its Pod was replaced."
    next: A new Pod has another address, and only the labels of its template. Compare the Service's selector with that template.
  menu:
    expected: status 200 and the site's name
    observed: "status {status}: {text}"
    happened: "`menu.example/today` did not return its page (status {status})."
    next: Compare the request with `kubectl get ingress menu -o yaml`.
  pay:
    expected: status 200 and the site's name
    observed: "status {status}: {text}"
    happened: "`pay.example` did not return its page (status {status})."
    next: A 502 means that the connection to the Pod failed. Call the Service's endpoint yourself, and compare it with the Pod.
  news:
    expected: status 200 and the site's name
    observed: "status {status}: {text}"
    happened: "`news.example` did not return its page (status {status})."
    next: Follow the request through `kubectl describe ingress,service news` to the Pod.
  bank:
    expected: status 200 and the site's name
    observed: "status {status}: {text}"
    happened: "`bank.example` did not return its page (status {status})."
    next: Call the Pod yourself. Then compare `kubectl get service bank -o yaml` with a Service that works.
  restarted:
    expected: status 200 and the site's name
    observed: "status {status}: {text}"
    happened: The site still fails, even after a restart in `kube-system`.
    next: A restarted controller reads the same objects, so look for the fault in the Ingress or the Service.
facts:
  path: The rule of `menu` has the `pathType` `Exact`, so it matches only one path.
  port: The Service `pay` forwards to port 8080.
  selector: The selector of the Service `news` matches no Pod.
  protocol: The Service `bank` tells the controller to speak HTTPS to its Pods.
hints:
  - 404 means no matching rule, 503 means no endpoint, and 502 means that the connection to the Pod failed.
  - Check the path for menu, `targetPort` for pay, the selector for news and `appProtocol` for bank.
  - "Change menu's `pathType` to `Prefix`, pay's `targetPort` to 5678, news's selector to `app: news`, and bank's `appProtocol` to `http`."
simplified:
  - Other controllers use different error pages and sometimes different codes. Their logs usually give more detail.
