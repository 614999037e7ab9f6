terms:
  - { term: kubelet, chinese: 节点代理 }
  - { term: watch, chinese: 监听 }
predictions:
  commands:
    ask: Does each command still work for a Pod on this node?
    options:
      logs: kubectl logs
      get-pods: kubectl get pods
      exec: kubectl exec
      delete: kubectl delete pod, until the Pod is gone
      port-forward: kubectl port-forward
      works: works
      fails: fails
  node:
    ask: Does each of these still work?
    options:
      ready: Keeping the node Ready
      new-pod: Starting a new Pod
      top: Reporting usage to kubectl top
      restart: Restarting a container that fails its liveness probe
      works: works
      fails: fails
  wall:
    ask: Which connections must the firewall allow for `kubectl logs` to work again?
    options:
      laptop-to-node: from your machine to the node
      node-to-server: from the node to the API server
      server-to-node: from the API server to the node
checks:
  commands:
    title: "Prediction: the kubectl commands"
    proves: For logs, exec and port-forward, the API server connects to the kubelet.
  node:
    title: "Prediction: the node's functions"
    proves: The kubelet fetches its Pods and sends heartbeats itself, but metrics are collected from its port.
  wall:
    title: "Prediction: the missing firewall rule"
    proves: The two directions are separate connections with separate purposes.
messages:
  commands:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: Only commands that need live data from the node use port 10250. Ask whether this one can work with stored objects alone.
  commands/reads-only-the-api:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: Logs are files on the node, so the API server must fetch them from the kubelet. Turn on the firewall and try `kubectl logs web`.
  commands/all-fails:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: The API server lists Pods from its own storage without contacting a node. Turn on the firewall and try it.
  commands/delete-is-a-call:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: The kubelet sees a deletion through its own watch, which the firewall allows. Turn on the firewall and delete the Pod.
  node:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: The firewall blocks only connections to the kubelet. Work out which side opens the connection for this function.
  node/start-is-a-call:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: The kubelet learns of new Pods through its own watch. Turn on the firewall and apply late.yaml.
  node/lost:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: The kubelet sends heartbeats over its own connection, which is still open. Watch `kubectl get nodes` with the firewall on.
  node/remote-probes:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: The kubelet probes and restarts containers locally, without the control plane. Ask whether any connection crosses the firewall.
  wall:
    expected: "{expected}"
    observed: you answered {answered}
    next: The error from `kubectl logs` names the connection that failed. Turn on the firewall and read it.
  wall/node-to-server:
    expected: from the API server to the node
    observed: you chose the opposite direction
    next: That direction is already open. Logs need a connection to the kubelet's port, so work out who opens it.
  wall/laptop-to-node:
    expected: from the API server to the node
    observed: you chose your own machine
    next: kubectl connects only to the API server. Work out who then fetches the logs from the node.
story:
  wall: the firewall starts rejecting connections from the control plane to port 10250 on worker-1
hints:
  - For each item, ask which side opens the connection, if one is needed at all.
  - Reading stored objects and the kubelet's own work do not use port 10250. Live data from the node does.
  - logs, exec, port-forward and top fail, and everything else works. The API server must be allowed to connect to the node.
simplified:
  - This firewall rejects connections. One that drops packets has the same effect after a timeout.
  - The metrics server is treated as part of the control plane. In a real cluster it usually runs in a Pod on a worker node.
