terms:
  - { term: headless Service, chinese: 无头服务 }
  - { term: DNS, chinese: 域名系统 }
  - { term: Pod IP, chinese: Pod 地址 }
steps:
  resolves: Another team wants to reach the Pod `web-0` by name, because its IP address changes whenever it is recreated.
  has-a-record, record-follows: Cluster DNS publishes a Pod that sets `hostname` and `subdomain`, if a headless Service named after the subdomain selects it. Give this Pod the name `web-0.web.default.svc.cluster.local` in `web.yaml`, and press **Apply**.
  service-gives: Your Service is headless, so DNS returns the address of the Pod.
predictions:
  resolves:
    ask: With the original `web.yaml`, in which Pods can an application such as `wget` resolve the name `web-0`?
    options:
      all-pods: every Pod in the namespace
      same-node: the Pods on the same node
      itself: only the Pod itself
  service-gives:
    ask: Suppose that you put an ordinary Service named `web-0` in front of the Pod. What does its DNS name resolve to?
    options:
      pod-ip: the Pod's IP address
      virtual: the Service's own IP address
      node-ip: the node's IP address
checks:
  predict-resolves:
    title: "Prediction: which Pods can resolve the name"
    proves: A Pod's name appears in its own /etc/hosts, but not in cluster DNS.
  predict-service:
    title: "Prediction: what a Service's name resolves to"
    proves: An ordinary Service has a virtual IP address that leads to any of its Pods.
  has-a-record:
    title: The DNS name resolves to the Pod, through a headless Service
    proves: A headless Service, hostname and subdomain together create a DNS record for one Pod.
  record-follows:
    title: The name follows the recreated Pod
    proves: DNS builds the record from the Service's EndpointSlices, so it tracks the new address.
messages:
  predict-resolves/all-pods:
    expected: only the Pod itself
    observed: "you predicted: every Pod"
    next: Cluster DNS does not publish Pod names. The name is defined only in the Pod's own /etc/hosts.
  predict-resolves/same-node:
    expected: only the Pod itself
    observed: "you predicted: the Pods on the same node"
    next: Each Pod has its own /etc/hosts, which does not list its neighbors.
  predict-service/pod-ip:
    expected: the Service's own IP address
    observed: "you predicted: the Pod's IP"
    next: An ordinary Service gets a virtual address, which is no Pod's own.
  predict-service/node-ip:
    expected: the Service's own IP address
    observed: "you predicted: the node's IP"
    next: A Service's name resolves to its cluster IP, a virtual address that belongs to no node. Compare `kubectl get services` with `kubectl get nodes -o wide`.
  has-a-record:
    expected: web-0.web resolves to {ip}
    observed: "{record}"
    happened: "`web-0.web` does not resolve to the Pod's address."
    next: Run `kubectl get services` and `kubectl get pod web-0 -o yaml`. Which object or field supplies each part of the name?
  virtual-address:
    expected: web-0.web resolves to {ip}
    observed: "{record}: the Service has a cluster IP"
    next: Read the CLUSTER-IP column of `kubectl get service web`, and the Pod's `hostname` and `subdomain`. Compare them with the task.
  no-subdomain:
    expected: web-0.web resolves to {ip}
    observed: "{record}, although the Service web exists"
    happened: The Service `web` exists, but `web-0.web` does not resolve.
    next: The Service and the Pod are not linked. Check that the selector matches the Pod's labels, that `hostname` is web-0 and that `subdomain` is the Service's name.
  record-follows:
    expected: web-0.web resolves to the new Pod's address, {ip}
    observed: "{record}"
    next: The grader recreates the Pod from web.yaml, so changes made with commands are lost. Put the Service and both Pod fields in that file.
  not-headless:
    expected: a headless Service
    observed: the Service web has the cluster IP {address}
    next: "CoreDNS answers for this name anyway, but Kubernetes promises it only for a headless Service. Run `kubectl delete service web`, and apply it again with `clusterIP: None`."
  no-service:
    expected: web-0.web is a name in cluster DNS
    observed: there is no Service named web
    next: Run `kubectl get services` and `kubectl get pod web-0 -o yaml`. Which object or field supplies each part of the name?
  no-names:
    expected: hostname web-0 and subdomain web in the Pod
    observed: hostname “{hostname}”, subdomain “{subdomain}”
    next: Compare these two fields with the first two parts of the name that should resolve.
  not-selected:
    expected: the Service web selects the Pod
    observed: its selector does not match the Pod's labels
    next: Compare the selector in `kubectl describe service web` with `kubectl get pods --show-labels`.
phrases:
  no-record: no record
story:
  deleted: the Pod is deleted
  again: web.yaml is applied again
  EndpointsWritten: the EndpointSlice lists {all} addresses
hints:
  - The name has the form HOSTNAME.SUBDOMAIN.NAMESPACE.svc.cluster.local. Which hostname and subdomain do you need?
  - "You need a second manifest after a `---` line: a headless Service named after the subdomain. The Pod needs two more fields."
  - "Add a Service named `web` with `clusterIP: None`, the selector `app: web` and port 8080. In the Pod's spec, set `hostname: web-0` and `subdomain: web`."
simplified:
  - The simulated DNS server has no cache. A real one may return the old address for up to 30 seconds.
