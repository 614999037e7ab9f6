terms:
  - { term: toleration, chinese: 容忍度 }
steps:
  never-leaves: Logs sent to the Service `log-agent` are misfiled if they cross to another node. Edit `agent.yaml` and press **Apply**, so that they never do, even when the local agent is down.
  own-agent: |-
    Logs stay on their node now, but some never arrive. Make `client-1`, `client-2` and `client-3` each reach an agent on their own node.

    `kubectl exec client-3 -- curl -sS -m 2 log-agent`
checks:
  own-agent:
    title: Each client reaches the agent on its own node
    proves: Each node's kube-proxy writes its own rules, so a cluster IP can lead to different Pods on different nodes.
  never-leaves:
    title: Logs never leave their node, even without a local agent
    proves: A traffic policy is a guarantee, whereas a traffic distribution is a preference.
messages:
  own-agent:
    expected: every client to get a response from its own node's agent
    observed: "{found} gets no response"
    happened: "{found} got no response from `log-agent`."
    next: Find that client's node in `kubectl get pods -o wide`. Does it have an agent, and does the Service lead to the agent's port?
  never-leaves:
    expected: only the clients of a node with an agent to connect
    happened: When a test removed the agent on `worker-2`, the logs of `client-2` went to another node, where they are misfiled.
    next: Does the Service, at the end of the file, guarantee a local endpoint or merely prefer one?
  never-leaves/local:
    expected: a client to connect while its node has an agent
    happened: When a test removed the agent on `worker-2`, `client-1` could not connect either, although `worker-1` still had one.
    next: Does the Service still select the agents, on their port?
  own-agent/remote:
    expected: every client to get a response from its own node's agent
    observed: "{found} gets a response from another node"
    happened: "{found} got a response from another node's agent."
    next: Read the traffic policy in `kubectl describe service log-agent`, and check in `kubectl get pods -o wide` that every node has an agent.
facts:
  taint: "`worker-3` has the taint `dedicated=batch:NoSchedule`."
hints:
  - One field of the Service restricts each node to its own endpoints. After you set it, test all three clients.
  - "`worker-3` has a taint, so the DaemonSet runs no Pod there."
  - "Add `internalTrafficPolicy: Local` to the Service's `spec`. In the DaemonSet's Pod template, add a toleration with the key `dedicated`, the value `batch` and the effect `NoSchedule`."
