terms:
  - { term: environment variable, chinese: 环境变量 }
  - { term: DNS, chinese: 域名系统 }
steps:
  connects, follows: |-
    `worker` crashes instead of reaching the Services `cache` (port 6379) and `queue` (in the namespace `messaging`), whose cluster IPs may change. Read its log, then repair its environment in `worker.yaml` and press **Apply**.

    `kubectl logs deployment/worker`
checks:
  connects:
    title: The worker starts and reaches both Services
    proves: Service variables can collide with an application's settings, and they do not cross namespaces.
  follows:
    title: The worker follows the Services to new addresses
    proves: A name is looked up when it is used, but a variable is fixed when the container starts.
  same-app:
    title: The container keeps its command and its script
    proves: Service discovery is a matter of configuration.
messages:
  follows/cache:
    expected: "`CACHE_HOST` to lead to the cache"
    observed: another server responds
    happened: "`worker` logged `cache: ok` even after the cache was deleted."
    next: Compare `kubectl exec deployment/worker -- printenv CACHE_HOST` with `kubectl get services -A`.
  connects/starts:
    expected: "`worker` to be rolled out"
    happened: The Pod of `worker` did not become ready.
    next: Read `kubectl logs deployment/worker`. If it complains about a value, where does that come from?
  connects:
    expected: "the log line `cache: ok, queue: ok`"
    happened: "`worker` started, but did not report both connections as `ok`."
    next: Read `kubectl logs deployment/worker` to see which connection fails, and compare its host name with `kubectl get services -A`.
  follows:
    expected: both connections to work after the Services are recreated
    happened: After the Services got new cluster IPs, `worker` no longer reached both.
    next: Run `kubectl exec deployment/worker -- printenv CACHE_HOST QUEUE_HOST`. Will those values still be right when a Service has another address?
  follows/hosts:
    expected: names that are looked up in DNS
    happened: "`/etc/hosts` in the Pod ties a name to a fixed address: {found}."
    next: That file is read before DNS is asked. Which field of `worker.yaml` adds lines to it?
  follows/services:
    expected: the names of the Services in `CACHE_HOST` and `QUEUE_HOST`
    happened: "`worker` still depends on a fixed address: {found}."
    next: A Pod's address changes when the Pod is replaced. Use the name of its Service.
  same-app:
    expected: the original command and script
    happened: "`worker` no longer runs its original script."
    next: Restore `command` and `volumes`, and change only the environment.
facts:
  port: "`CACHE_PORT` holds a URL, where `worker` expects a number."
hints:
  - The manifest does not set `CACHE_PORT`. Which component does, and to what?
  - A variable under `env` takes precedence over a Service variable of the same name. Its value must be a string, so quote a number.
  - Set `CACHE_PORT` to `"6379"`, `CACHE_HOST` to `cache`, and `QUEUE_HOST` to `queue.messaging`.
simplified:
  - The cache and the queue are `nc -lk` processes, which only accept connections.
