terms:
  - { term: NodePort, chinese: 节点端口 }
  - { term: Ingress, chinese: 入口规则 }
steps:
  wishes/port-80: Four shops each want to be reachable on port 80. A colleague suggests node ports.
  wishes/balancer: The next idea is a load balancer for each shop. The company has one public address, which the Ingress controller uses.
  shops: So the shops must share that address. Complete `ingress.yaml` and press **Apply**, so that `tea.example`, `coffee.example`, `cake.example` and `bread.example` each reach the Service of that name.
  wishes/tea-port, wishes/free-port: "`tea` still has its old node port, 30080."
predictions:
  wishes:
    ask: What happens when you create each Service?
    options:
      port-80: NodePort on port 80
      tea-port: NodePort on port 30080
      free-port: NodePort on port 30123
      balancer: Type LoadBalancer
      result: result
      works: It works
      range: "Rejected: out of range"
      taken: "Rejected: already allocated"
      waits: It waits for an address
checks:
  wishes:
    title: Four new Services
    proves: Node ports come from a limited range and belong to one Service each. External addresses are scarcer still.
  shops:
    title: All four shops respond on port 80
    proves: A proxy that reads the Host header can serve many sites on one address.
  ports:
    title: Apart from tea, every Service in the default namespace is of type ClusterIP
    proves: ClusterIP Services are enough behind an Ingress.
messages:
  shops/host:
    expected: a rule for the host {name}.example
    observed: no rule names that host
    happened: No rule names the host `{name}.example`.
    next: Read the hosts in `kubectl describe ingress shops`. A default backend, or a rule without an exact host, would also serve other names.
  wishes:
    expected: "{row}: {expected}"
    observed: "{row}: {answered}"
    next: Try it with `kubectl create service nodeport trial --tcp=80 --node-port=30080` and other ports. Delete the Service `trial` afterward.
  wishes/any-port:
    expected: "{row}: {expected}"
    observed: "{row}: {answered}"
    next: Low ports are left to the node's own processes. By default, the API server accepts node ports from 30000 to 32767.
  wishes/free:
    expected: "{row}: {expected}"
    observed: "{row}: {answered}"
    next: Each LoadBalancer Service needs its own external address, and the Ingress controller has the only one. See `kubectl get services -A`.
  shops:
    expected: “{name}” at {name}.example
    observed: "{said} (shops not responding correctly: {count})"
    happened: A request for `{name}.example` did not reach its shop.
    next: “Not Found” means that no controller serves the Ingress's class, or no rule matches. Otherwise, compare the rule's Service and port with `shops.yaml`.
  no-class:
    expected: “{name}” at {name}.example
    observed: "{said} (shops not responding correctly: {count})"
    happened: The controller does not serve `{name}.example`.
    next: "`kubectl get ingress` shows no address, so no controller has accepted it. Compare its CLASS column with `kubectl get ingressclass`."
  ports:
    expected: only ClusterIP Services, apart from tea
    observed: "{name}"
    next: The firewall blocks node ports, and there is no second public address. Change this Service back to ClusterIP, or delete it if it was an experiment.
milestones:
  serves:
    gained: "`{name}.example` now reaches its shop."
hints:
  - The Ingress needs a class, and one rule for each host.
  - "Add `ingressClassName: workbook` under `spec`. Then copy the rule for `tea.example` three times, changing the host and the Service name."
  - "`kubectl create ingress shops --class=workbook --rule='tea.example/*=tea:80' --dry-run=client -o yaml` prints a manifest. Repeat `--rule` for each shop."
simplified:
  - The firewall is not simulated, so node ports are reachable from this terminal.
