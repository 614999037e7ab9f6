terms:
  - { term: environment variable, chinese: 环境变量 }
  - { term: headless Service, chinese: 无头服务 }
predictions:
  names:
    ask: Which of these variables are set?
    options:
      redis-host: REDIS_MASTER_SERVICE_HOST
      redis-dash: REDIS-MASTER_SERVICE_HOST
      redis-address: REDIS_MASTER_PORT_6379_TCP_ADDR
      echo-udp: ECHO_PORT_53_UDP
      echo-tcp: ECHO_PORT_53_TCP
      cache-host: CACHE_SERVICE_HOST
      api-host: API_SERVICE_HOST
      dns-host: KUBE_DNS_SERVICE_HOST
      kubernetes-host: KUBERNETES_SERVICE_HOST
  port:
    ask: What is the exact value of REDIS_MASTER_PORT?
  links-off:
    ask: "Another Pod sets enableServiceLinks: false. For which Services does it get variables?"
    options:
      all: All of them
      none: None of them
      only-kubernetes: Only kubernetes
checks:
  names:
    title: Variable names
    proves: A Pod gets variables for the Services in its namespace that have a cluster IP, and for the API server.
  port:
    title: Value of REDIS_MASTER_PORT
    proves: The variable holds a URL, in the format of Docker's legacy links.
  links-off:
    title: Effect of enableServiceLinks
    proves: The API server's variables are always set, because client libraries depend on them.
messages:
  names:
    expected: all {total} right
    observed: "{right} right"
    next: Check each Service's namespace and address, and how its name is converted. To compare, start a Pod in shop and run `kubectl exec POD -n shop -- env`.
  names/echo-tcp:
    expected: all {total} right
    observed: "{right} right"
    next: A variable's name includes the protocol of the Service's port. Check which protocol `echo` uses.
  names/cache-host:
    expected: all {total} right
    observed: "{right} right"
    next: "`cache` is headless, so it has no cluster IP to put in a variable."
  names/api-host:
    expected: all {total} right
    observed: "{right} right"
    next: "`api` is in the namespace ops, and a Pod gets variables for the Services in its own namespace."
  names/dns-host:
    expected: all {total} right
    observed: "{right} right"
    next: The DNS Service is in kube-system, and a Pod gets variables for the Services in its own namespace.
  port:
    expected: "{expected}"
    observed: "{answered}"
    next: The value includes the protocol, address and port. Start a Pod in shop and run `kubectl exec POD -n shop -- printenv REDIS_MASTER_PORT`.
  port/number:
    expected: "{expected}"
    observed: "{answered}"
    next: The number alone is in REDIS_MASTER_SERVICE_PORT. Compare with API_PORT in the chapter on DNS.
  links-off/all:
    expected: only for kubernetes
    observed: for all
    next: enableServiceLinks controls these variables, not DNS. Consider which Service is exempt from it.
  links-off/none:
    expected: only for kubernetes
    observed: for none
    next: One Service is exempt from this field. Consider which server a Kubernetes client library has to find.
hints:
  - The kubelet converts a Service's name to upper case and replaces dashes with underscores.
  - Only Services in the Pod's namespace that have a cluster IP count, plus the API server's Service.
  - Select REDIS_MASTER_SERVICE_HOST, REDIS_MASTER_PORT_6379_TCP_ADDR, ECHO_PORT_53_UDP and KUBERNETES_SERVICE_HOST. The value is tcp://10.96.0.11:6379.
