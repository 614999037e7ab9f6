title: "Network isolation: NetworkPolicy"

quiz:
  two-namespaces:
    stem: A cluster has the namespaces `red` and `blue`, and no NetworkPolicies. Can a Pod in `red` reach the Service at `http://web.blue`?
    options:
      no: No, not from another namespace
      yes: Yes, from any node
      same-node: Only if the Pods share a node
    explanations:
      no: A namespace scopes names and permissions in the API, but has no effect on packets.
      yes: All Pods can reach each other until a NetworkPolicy isolates them, whatever their namespaces.
      same-node: The Pod network connects all nodes, so placement does not decide which Pods can communicate.
  ignored:
    stem: Your network plugin does not support NetworkPolicy. You apply a policy that denies all ingress to `web`. What happens?
    options:
      nothing: It is stored but has no effect
      refused: The API server rejects it
      closed: The API server enforces it
    explanations:
      nothing: The API server stores any valid policy, and without a supporting plugin nothing enforces it.
      refused: The API server does not know what the plugin supports, so it accepts the valid object.
      closed: Packets between Pods do not pass through the API server, so only the plugin can drop them.
  two-policies:
    stem: Two policies select every Pod in `blue`. The policy `closed` allows no ingress, and the policy `open` allows ingress from all namespaces. What happens to a connection from `red`?
    options:
      closed: It is blocked, as the stricter policy wins
      newest: It depends on which policy is newer
      open: It is allowed, as one policy permits it
    explanations:
      closed: Policies contain no deny rules, so a policy that allows nothing takes nothing away from another.
      newest: Policies have no order or priority. The rules of all that select the Pod are combined.
      open: Policies add up, so one matching rule in any of them is enough to allow the connection.
  no-way-out:
    stem: The only policy in `red` allows egress to the Pods of `blue` and nowhere else. What happens when a Pod in `red` requests `http://web.blue`?
    options:
      reached: It receives the page from web
      no-name: It fails to resolve the name
      nothing: It resolves the name, then times out
    explanations:
      reached: The connection to web is allowed, but the Pod must first resolve the name, and that query is blocked.
      no-name: The DNS server runs in kube-system, so the policy also needs to allow egress to port 53 there.
      nothing: The policy blocks the DNS query, whereas a connection to the IP address of web would work.
  plain-pod:
    stem: An empty namespace has a ResourceQuota of 4 for `requests.cpu`, and no LimitRange. You create a Pod with no CPU request or limit. What happens?
    options:
      refused: It is rejected on creation
      starts: It starts and counts as zero
      waits: It is created and stays Pending
    explanations:
      refused: Under this quota, every container needs a CPU request. A LimitRange could supply a default.
      starts: That would let any Pod bypass the quota, so the API server requires a request.
      waits: Quotas are checked during admission, so the Pod is never stored and never reaches the scheduler.
  shared-role:
    stem: A RoleBinding in `blue` grants Ben the ClusterRole `team`. An administrator from another team deletes that ClusterRole. What happens to the permissions that it gave Ben?
    options:
      keeps: They remain while the binding exists
      loses: They are lost immediately
      copy: They remain until he logs in again
    explanations:
      keeps: A binding only refers to a role, so it grants nothing once that role is gone.
      loses: A ClusterRole is shared by the whole cluster, so deleting it affects every binding that refers to it.
      copy: The API server authorizes each request separately and keeps no permissions from an earlier login.
  selector:
    stem: Team red's Pods select `worker-1` by its label `team=red`. It has no taints and is the only node with free capacity. What happens to another team's Pod that has no selector?
    options:
      waits: It stays Pending, as the node is reserved
      evicts: It runs until red needs the capacity
      runs: It runs there like any other Pod
    explanations:
      waits: A label matters only to Pods that select it, so it does not reserve the node.
      evicts: Labels never cause evictions. That would require a higher priority or a NoExecute taint.
      runs: Nothing repels the Pod. Reserving a node requires a taint, with tolerations on the team's own Pods.
  scheduler:
    stem: Which part of isolating tenants is the scheduler responsible for?
    options:
      nodes: Which nodes their Pods run on
      all: Every boundary, from site to container
      quotas: Their quotas and their connections
    explanations:
      nodes: The scheduler applies taints, affinity and spread constraints to separate Pods by node, rack or zone.
      all: The scheduler only chooses nodes. Other components enforce permissions, network policies and memory limits.
      quotas: The API server enforces quotas, and the network plugin enforces the rules for connections.
  exploit:
    stem: You must run untrusted code that might exploit a kernel vulnerability. What best protects the other Pods on its node?
    options:
      limits: Strict limits on its CPU and memory
      sandbox: A RuntimeClass that uses a virtual machine
      namespace: A separate namespace with a NetworkPolicy
    explanations:
      limits: The kernel enforces those limits, so code that controls the kernel can remove them.
      sandbox: The Pod then has its own kernel, so exploiting it does not give control of the node's kernel.
      namespace: The Pod would still share the node's kernel, and an exploit there bypasses both of these.
  official:
    stem: A colleague argues that two teams in separate namespaces must also be on separate nodes, because isolation comes in nested levels. Is that right?
    options:
      documentation: Yes, each level of isolation includes the ones below it
      api: Yes, the API assigns each node to one namespace
      ours: No, each mechanism has to be configured on its own
    explanations:
      documentation: Kubernetes defines no such hierarchy. A node runs Pods of many namespaces, and all of them share its kernel.
      api: A Node belongs to no namespace, so the scheduler may place a Pod of any namespace on it.
      ours: Namespaces and nodes cut across each other. To separate the teams' nodes, you also need taints and node selectors.
  privileged-deployment:
    stem: A namespace enforces the Pod Security level `baseline`. You create a Deployment there whose container is privileged. What happens?
    options:
      refused: The API server rejects the Deployment
      no-pods: It is stored, but never gets a Pod
      stripped: Its Pods run unprivileged
    explanations:
      refused: The level is enforced on Pods. For a Deployment, the API server at most prints a warning.
      no-pods: Each Pod that its ReplicaSet tries to create is rejected, as the ReplicaSet's events show.
      stripped: Pod Security admission accepts or rejects a Pod as it is, and never changes it.
  service-port:
    stem: |-
      The Service `api` forwards port 80 to port 8080. Since this policy was applied, clients in the same namespace time out. What is wrong?

      ```yaml
      spec:
        podSelector:
          matchLabels:
            app: api
        policyTypes: [Ingress]
        ingress:
          - from:
              - podSelector: {}
            ports:
              - port: 80
      ```
    options:
      empty: The empty selector matches no Pod
      replies: Replies need a rule
      port: It allows the wrong port
    explanations:
      empty: An empty `podSelector` matches every Pod in the policy's namespace, which includes these clients.
      replies: The Pods are not isolated for egress, and replies on an allowed connection need no rule anyway.
      port: The policy applies to the connection as it reaches the Pod, and by then its port is 8080.
  missing-replicas:
    stem: |-
      A Deployment asks for five replicas. Three are running, and `kubectl get pods` lists no others. What is the likely cause?

      ```text
      NAME   READY   UP-TO-DATE   AVAILABLE   AGE
      web    3/5     3            3           30s
      ```
    options:
      nodes: The nodes have no free CPU
      quota: A quota has been used up
      policy: A policy blocks probes
    explanations:
      nodes: The two Pods would then exist, and be listed with the status `Pending`.
      quota: The API server refused to create the other two. The ReplicaSet's events have the error.
      policy: A Pod that fails a probe is still listed, and policies do not block a Pod's own node.
  ports-for-everyone:
    stem: |-
      Only `api` should reach this database. But a Pod in another namespace connects to its port 6379, while its other ports time out. No other policy exists.

      ```yaml
      podSelector:
        matchLabels: { app: db }
      policyTypes: [Ingress]
      ingress:
        - from:
            - podSelector:
                matchLabels: { app: api }
        - ports:
            - port: 6379
      ```

      What is wrong?
    options:
      plugin: The network plugin ignores policies
      namespaces: The peer matches in every namespace
      rules: The port is in a rule of its own
    explanations:
      plugin: Then nothing would be dropped. The timeouts on the other ports show that the plugin does enforce this policy.
      namespaces: A `podSelector` without a `namespaceSelector` matches only in the policy's own namespace. A Pod that it matched could use every port here.
      rules: The dash before `ports` starts a second rule, and a rule without `from` admits every source. Remove that dash, so that both conditions apply.
  admit-a-namespace:
    stem: Let the Pod `client` in `red` reach `web` in `blue`. Leave the policies and the other namespaces alone.
    explanations:
      right: The `{selector}` now matches. Anyone who may set that label can therefore open this connection.
      wrong: The policy already admits a peer with a certain label. On which kind of object does it look for that label?
  try-a-port:
    stem: The team that runs the Pod `app` says that your new policy cuts it off from this Service. Prove that the port is open to it, with a message from `nc`.
    explanations:
      right: A policy decides by the source, so the test has to start in that Pod. Next, try a Pod that should time out.
      wrong: Connect from inside that Pod, to the Service's port. `nc` reports success only if you make it verbose.
      udp: This port uses TCP. With `-u`, `nc` tests UDP, and reports `open` even if a policy drops the packet.
  one-rule:
    stem: Only `{client}` should reach `db`, and only on port 6379. But `guest` connects too. Fix the policy.
    explanations:
      right: The dash before `ports` began a second rule, and a rule without `from` admits every source. Within one rule, both must match.
      wrong: One matching rule is enough to allow a connection. Count the rules, and ask which sources and ports each admits.
      other-traffic: The policy should restrict only the connections to `db`, but it now blocks others too.

misconceptions:
  namespace-is-a-network:
    belief: Pods in different namespaces cannot reach each other.
    truth: They can until a NetworkPolicy isolates them, because namespaces have no effect on packets.
  everything-has-a-namespace:
    belief: A team with its own namespace shares nothing with other teams.
    truth: Nodes, ClusterRoles, CRDs and other cluster-scoped objects are shared by all teams.
  scheduler-isolates:
    belief: The scheduler enforces every kind of isolation.
    truth: It only chooses nodes. The API server, network plugin, container runtime and kernel enforce the rest.
  api-server-filters-packets:
    belief: A NetworkPolicy is in force once the API server accepts it.
    truth: The network plugin enforces policies on each node, and some plugins ignore them.
  policies-forbid:
    belief: A stricter NetworkPolicy overrides what another allows.
    truth: Policies only allow, and they add up, so one matching rule is enough.
  names-need-no-way:
    belief: Allowing egress to a Service's Pods is enough to reach it by name.
    truth: The client must first query the DNS server, and that also needs an egress rule.
  quota-is-only-a-sum:
    belief: A CPU quota does not affect Pods that request no CPU.
    truth: Such Pods are rejected, unless a LimitRange gives them a default request.
  selector-keeps-others-away:
    belief: Selecting a node by its label reserves the node.
    truth: A selector only restricts your own Pods. Keeping others out requires a taint.
  one-list-of-levels:
    belief: Kubernetes defines eight nested levels of isolation.
    truth: "It offers separate mechanisms, and some do not nest: a namespace spans nodes, and a node serves many namespaces."
  pod-security-checks-workloads:
    belief: If a Deployment is accepted, its Pods meet the Pod Security level.
    truth: The level is enforced only on Pods, so the error appears in the events of the ReplicaSet.
