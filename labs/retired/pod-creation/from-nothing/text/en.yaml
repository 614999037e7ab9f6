terms:
  - { term: ResourceQuota, chinese: 资源配额 }
  - { term: LimitRange, chinese: 限制范围 }
  - { term: label, chinese: 标签 }
checks:
  ready:
    title: The Pod is ready
    proves: Your manifest passed validation, admission, scheduling and startup.
  service-answers:
    title: The Service reaches the Pod
    proves: The labels match the selector, and the port has the name in targetPort.
  environment:
    title: Both environment variables are set
    proves: The running container has them in its environment.
  cache:
    title: /cache survives a container restart
    proves: An emptyDir belongs to the Pod, so it outlasts a container.
  within-limits:
    title: Requests and limits are set
    proves: The quota can count the Pod's CPU and memory.
messages:
  ready:
    expected: a ready Pod api in the namespace shop
    observed: "{status}"
    next: The Pod was rejected or has not started. Read the output of Apply, then the events in `kubectl describe pod api -n shop`.
  other-namespace:
    expected: a ready Pod api in the namespace shop
    observed: the Pod is in the namespace default
    next: Run `kubectl get pods -A`. Apply uses no `-n`, so what decides the Pod's namespace?
  service-answers:
    expected: a response to every request to the Service
    observed: "{answered} of {asked}"
    next: The Service has no working endpoint. Compare `kubectl get endpointslices -n shop -o yaml` with your Pod's labels and ports.
  other-program:
    expected: a container with the image workbook.example/web-app
    observed: "{image}"
    next: The Pod runs a different image. Use the one that the task names.
  wrong-labels:
    expected: a response to every request to the Service
    observed: "{answered} of {asked}: the Service selects no Pod"
    next: Compare the Service's selector with `kubectl get pods -n shop --show-labels`.
  no-port-name:
    expected: a response to every request to the Service
    observed: "{answered} of {asked}: the target port was not found"
    next: Look at the Service's `targetPort`. Where in your Pod would Kubernetes find it?
  wrong-port:
    expected: a response to every request to the Service
    observed: "{answered} of {asked}: nothing listens on that port"
    next: Compare PORTS in `kubectl get endpointslices -n shop` with the port in the task.
  environment:
    expected: GREETING=hello and COLOUR=green in the container
    observed: "{said}"
    next: A variable is missing or has a different value. Compare your `env` list with `kubectl exec -n shop api -- printenv`.
  cache:
    expected: an emptyDir at /cache that survives a container restart
    next: Compare Mounts and Volumes in `kubectl describe pod api -n shop`.
  not-mounted:
    expected: an emptyDir at /cache that survives a container restart
    next: Compare Mounts and Volumes in `kubectl describe pod api -n shop`.
  within-limits:
    expected: a request and a limit for CPU and memory
    observed: "{missing} lacks a request or a limit"
    next: The task asks for all four values. Set cpu and memory under both `resources.requests` and `resources.limits`.
  wrong-labels/fields:
    expected: the Service api selects the Pod
    observed: the Pod has no label {label}
    next: Compare the Service's selector with `kubectl get pods -n shop --show-labels`.
  port/fields:
    expected: a port named http with the number 8080
    observed: "{port}"
    next: Look at the Service's `targetPort`. Where in your Pod would Kubernetes find it?
phrases:
  neither-set: neither variable is set
  not-there: not there
  not-writable: no directory /cache to write to
  emptied: an empty directory after the container was started again
  other-volume: a volume that is not an emptyDir
  no-port: no port
  not-mounted: nothing is mounted at /cache
story:
  client: a client starts sending requests to the Service
hints:
  - Start from the output of `kubectl run api -n shop --image=workbook.example/web-app:1.0 --dry-run=client -o yaml`.
  - The Service's `selector` gives you two labels, and its `targetPort` gives you the port's name. The quota gives the upper bounds for your resources.
  - "Use the labels `app: api` and `tier: back`, and a port named http with containerPort 8080. Request 100m and 64Mi, with limits of 500m and 128Mi. Then add `env`, `volumes` and `volumeMounts`."
simplified:
  - The sample application uses the same amount of memory whatever its limit.
