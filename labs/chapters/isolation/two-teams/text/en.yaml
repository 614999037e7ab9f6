terms:
  - { term: tenant, chinese: 租户 }
  - { term: ResourceQuota, chinese: 资源配额 }
  - { term: NetworkPolicy, chinese: 网络策略 }
steps:
  rights: Two teams are moving in, and **Apply** installs `team.yaml` for red and a copy for blue. First let the user `lead@team-red` create Deployments, delete Pods and read Secrets in `team-red`.
  quota: One team could fill the whole cluster. Cap its requests at 4 CPUs in total, bearing in mind that many of its Pods state no request.
  privileged: A privileged container could take over a shared node. Have the namespace reject such containers.
  apart, alive: Red can still call blue's Pods. Close the namespace in both directions, so that its Pods reach only each other and DNS.
checks:
  rights:
    title: Each lead has access only to their own namespace
    proves: A RoleBinding grants permissions in one namespace, even when it refers to a ClusterRole.
  quota:
    title: Each team can request up to 4 CPUs
    proves: A ResourceQuota counts requests, and a LimitRange supplies them where they are missing.
  privileged:
    title: Privileged containers are rejected
    proves: Pod Security admission enforces the level in the namespace's label.
  apart:
    title: Connections outside the team are blocked
    proves: Once a policy isolates a Pod, only the connections that a rule allows get through.
  alive:
    title: A team's present and future Pods can connect to each other on any TCP or UDP port, also by Service name
    proves: An isolated namespace needs rules for its own Pods and for DNS.
messages:
  alive/any:
    expected: all Pods of a team to reach each other
    happened: Some connections within a team would be blocked.
    next: Read `kubectl describe networkpolicy -n team-red`. Would a new Pod with other labels, on another port, match a rule in both directions?
  apart/any:
    expected: no connections across the boundary of a team
    happened: Some connections could still cross a team's boundary.
    next: Read `kubectl describe networkpolicy -n team-red`. Does the policy select every Pod, and does any rule allow any peer?
  quota/total:
    expected: Pods in {team} to be limited to 4 CPUs in total
    observed: two Pods that request 3 and 2 CPUs were accepted
    happened: "`{team}` accepted two Pods that request 5 CPUs together."
    next: Run `kubectl describe quota -n {team}`. Does anything limit the sum of the requests?
  rights/limits:
    expected: a lead cannot change the team's ResourceQuota or Namespace
    happened: A team could lift its own limits.
    next: Run `kubectl auth can-i --list -n team-red --as=lead@team-red`, and look for ways to change quotas, the Namespace or role bindings.
  rights:
    expected: lead@{team} can create Deployments, delete Pods and read Secrets in {team}
    observed: at least one of these is denied
    happened: "`lead@{team}` is denied at least one of the three actions."
    next: Run `kubectl auth can-i --list -n {team} --as=lead@{team}`. Does a binding give that user a suitable role?
  rights/others:
    expected: a lead and the team's ServiceAccounts have no access outside their namespace
    happened: A lead or a team's ServiceAccount has access outside its namespace.
    next: Run `kubectl auth can-i --list -n default --as=lead@team-red`. Which kind of binding has an effect there?
  quota:
    expected: a Pod in {team} that requests 4001m of CPU is rejected
    observed: it was accepted
    happened: "`{team}` accepted a Pod that requests more than 4 CPUs."
    next: Run `kubectl describe quota -n {team}`, and read the column Hard for CPU requests.
  quota/plain:
    expected: a plain Pod without a CPU request is accepted in {team}
    observed: it was rejected
    happened: "`{team}` rejected a plain nginx Pod."
    next: Run `kubectl run plain -n {team} --image=nginx:1.27`. The error names the rule that rejects it.
  quota/tight:
    expected: a Pod in {team} that requests 4 CPUs is accepted
    observed: it was rejected
    happened: "`{team}` rejected a Pod that requests exactly 4 CPUs."
    next: The quota or a LimitRange is too strict. Check `kubectl describe quota -n {team}`, and allow 4 CPUs of requests.
  privileged:
    expected: a privileged Pod in {team} is rejected
    observed: it was accepted
    happened: "`{team}` accepted a privileged Pod."
    next: Run `kubectl get namespace {team} --show-labels`. Which Pod Security level does it enforce?
  apart:
    expected: "{team} cannot connect to web in {other}"
    observed: the connection succeeded
    happened: A Pod in `{team}` connected to `web` in `{other}`.
    next: Read `kubectl describe networkpolicy -n {team}`. Which Pods are selected, in which directions, and which rule admits the other team?
  apart/visitor:
    expected: visitor cannot connect to web in {team}
    observed: the connection succeeded
    happened: A Pod in `default` connected to `web` in `{team}`.
    next: Read `kubectl describe networkpolicy -n {team}`. Does it affect ingress, and which peers does it allow there?
  apart/outside:
    expected: "{team} cannot connect to 203.0.113.7"
    observed: the connection succeeded
    happened: A Pod in `{team}` connected to 203.0.113.7, outside the cluster.
    next: Read `kubectl describe networkpolicy -n {team}`. Does it affect egress, and which peers does it allow there?
  alive:
    expected: client reaches http://web in {team}
    observed: no response
    happened: In `{team}`, `client` got no response from `http://web`.
    next: Read `kubectl describe networkpolicy -n {team}`. The request must be allowed both out of the client and into the server.
  alive/names:
    expected: client reaches http://web in {team}
    observed: the IP address works, but the name does not resolve
    happened: In `{team}`, `client` reaches `web` by address, but not by name.
    next: Its DNS queries go to port 53 in `kube-system`. Which egress rule lets them out?
story:
  PacketDropped: a packet from {from} to {to} is dropped because of {policies}
hints:
  - Work through the four requirements one at a time. They concern RBAC, quotas, Pod Security and the network.
  - You need a RoleBinding, a ResourceQuota, a LimitRange, a label on the Namespace, and a NetworkPolicy for both directions. Put each object in the namespace team-red, and separate them with `---`.
  - "The policy needs `podSelector: {}` and both policyTypes. Allow ingress from `podSelector: {}`, egress to `podSelector: {}`, and egress to kube-system on port 53."
simplified:
  - The simulated network plugin enforces standard NetworkPolicies, without the extensions of Calico or Cilium.
