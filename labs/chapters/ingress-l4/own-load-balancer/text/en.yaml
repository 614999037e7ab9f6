terms:
  - { term: health check, chinese: 健康检查 }
  - { term: external traffic policy, chinese: 外部流量策略 }
steps:
  serves, follows: |-
    Without a cloud, HAProxy must balance the Service `shop` over the node ports of `worker-1` and `worker-2`. Complete `proxy.yaml` and press **Apply**, so that it uses whichever nodes have a ready Pod, even when Pods move.

    `kubectl get nodes -o wide; kubectl describe service shop`
checks:
  serves:
    title: Connections go only to the node that has a Pod
    proves: Under Local, a node without a Pod drops connections, so the load balancer must avoid it.
  follows:
    title: The load balancer follows the Pods
    proves: Health checks tell a load balancer where the Pods are, without access to the Kubernetes API.
messages:
  serves/starts:
    expected: the proxy to run
    happened: HAProxy did not start.
    next: It refuses its configuration. `kubectl logs deployment/proxy` names the line and the reason.
  serves:
    expected: four successful requests through the node port of worker-1
    happened: Not every request succeeded through `worker-1`, which has the only Pod.
    next: Compare your `server` lines with `kubectl get nodes -o wide` and both node ports in `kubectl describe service shop`.
  follows/both:
    expected: equal shares for both nodes when each has a Pod
    happened: With a Pod on each worker, the two did not get half of the connections each.
    next: List both workers, and no other node, as ordinary servers with the same weight, although one of them has no Pod now.
  follows/slow:
    expected: a failure and a recovery to be noticed within ten seconds
    happened: HAProxy could miss a failure or a recovery for more than ten seconds.
    next: A failure takes up to `inter` times `fall`, and a recovery up to `inter` times `rise`. The defaults are fast enough.
  follows:
    expected: only worker-2 to get connections after the Pod moves there
    happened: The Pod moved to `worker-2`, but not every connection followed it.
    next: Read each `server` line, and ask how HAProxy would notice that this node has lost its Pod.
phrases:
  connection: a connection to {destination}
hints:
  - The Service has two ports on every node. One carries the traffic, and the other reports over HTTP whether the node has a ready Pod.
  - Write one `server` line for each worker. `check port N` sends the checks to another port, and `option httpchk` makes them read the HTTP status.
  - Add `option httpchk GET /healthz`, `server worker-1 192.168.64.3:31080 check port 32100`, and the same for 192.168.64.4.
simplified:
  - "`edge` is a node, and HAProxy is a Pod in that node's own network. It would usually be a separate machine, with a second one as a standby."
