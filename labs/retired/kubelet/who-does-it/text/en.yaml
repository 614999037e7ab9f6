terms:
  - { term: kubelet, chinese: 节点代理 }
  - { term: container runtime, chinese: 容器运行时 }
  - { term: CNI, chinese: 容器网络接口 }
predictions:
  begin:
    ask: The Pod starts. Which component …
    options:
      pull: downloads the image?
      address: assigns the Pod's IP address?
      place: chooses the node?
      start: starts the container's process?
      sandbox: creates the sandbox?
      kubelet: the kubelet
      runtime: the container runtime
      network-plugin: the network plugin
      kube-proxy: kube-proxy
      control-plane: the control plane
  live:
    ask: The application hangs. Which component …
    options:
      signal: sends the signal that stops the process?
      ask: runs the liveness probe?
      renew: renews the node's Lease?
      decide: decides to restart the container?
      report: reports the Pod's status?
      kubelet: the kubelet
      runtime: the container runtime
      network-plugin: the network plugin
      kube-proxy: kube-proxy
      control-plane: the control plane
  around:
    ask: The Pod belongs to a Deployment and a Service. Which component …
    options:
      replace: creates a replacement when the Pod is deleted?
      rules: writes the rules that forward the Service's address?
      remove: removes the Pod object once its containers have stopped?
      list: adds the Pod to the Service's EndpointSlice?
      kubelet: the kubelet
      runtime: the container runtime
      network-plugin: the network plugin
      kube-proxy: kube-proxy
      control-plane: the control plane
checks:
  begin:
    title: Starting the Pod
    proves: The kubelet calls the runtime, and the runtime calls the network plugin.
  live:
    title: Supervising the Pod
    proves: The kubelet probes, decides and reports, while the runtime sends the signals.
  around:
    title: Connecting, removing and replacing the Pod
    proves: The kubelet finishes a deletion, but other components handle Services and replacements.
messages:
  begin:
    expected: "{row}: {expected}"
    observed: "{row}: {answered}"
    next: Another component performs this step. Which one does the work, and which only asks for it?
  begin/kubelet-runs:
    expected: "{row}: {expected}"
    observed: "{row}: {answered}"
    next: The kubelet only requests the start, through CRI. Choose the component that receives that request.
  begin/kubelet-pulls:
    expected: "{row}: {expected}"
    observed: "{row}: {answered}"
    next: The kubelet only names the image in a PullImage request. Choose the component that receives it.
  begin/kubelet-addresses:
    expected: "{row}: {expected}"
    observed: "{row}: {answered}"
    next: The kubelet only asks for a sandbox. What does the runtime call to give that sandbox an address?
  live:
    expected: "{row}: {expected}"
    observed: "{row}: {answered}"
    next: Another component performs this step. Which one does the work, and which only requests it?
  live/others-ask:
    expected: "{row}: {expected}"
    observed: "{row}: {answered}"
    next: The control plane does not probe containers. Choose the agent on the Pod's own node.
  live/others-decide:
    expected: "{row}: {expected}"
    observed: "{row}: {answered}"
    next: Restarts work even while the control plane is down. Choose the component that runs the probes.
  around:
    expected: "{row}: {expected}"
    observed: "{row}: {answered}"
    next: Another component performs this step. Which one does the work, and which only requests it?
  around/kubelet-rules:
    expected: "{row}: {expected}"
    observed: "{row}: {answered}"
    next: The kubelet does not handle Service traffic. Choose the other Kubernetes component that runs on each node.
  around/kubelet-replaces:
    expected: "{row}: {expected}"
    observed: "{row}: {answered}"
    next: The kubelet restarts containers but does not replace Pods. Consider where the ReplicaSet controller runs.
  around/server-removes:
    expected: "{row}: {expected}"
    observed: "{row}: {answered}"
    next: "`kubectl delete` only marks the Pod. The final deletion comes from the component that knows that the containers have stopped."
story:
  hangs: the application hangs
  deleted: the Pod is deleted
hints:
  - Separate deciding from doing. The kubelet decides about its Pods, but it does not touch containers itself.
  - The runtime handles sandboxes, images and processes. The plugin handles the Pod's address, and kube-proxy the Service's. Cluster-wide decisions belong to the control plane.
  - "Runtime: image, sandbox, start and signal. Plugin: IP address. kube-proxy: forwarding rules. Control plane: node, replacement and EndpointSlice. The kubelet does the rest."
simplified:
  - containerd and its helper processes, such as runc, count as one runtime.
