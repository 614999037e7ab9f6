checks:
  intruder-network:
    title: An intruder in web reaches only api and DNS
    proves: An egress policy lists what a program needs, and so also blocks the destinations that you did not think of.
  intruder-database:
    title: The database accepts only the programs that need it
    proves: An ingress policy protects the data whichever Pod is broken into, including one that does not exist yet.
  intruder-credentials:
    title: The intruder finds no token and no password
    proves: An intruder gets whatever the container has, and web needs neither.
  intruder-node:
    title: The intruder has no privileges, and cannot change web's files
    proves: A security context leaves an intruder fewer ways to attack the kernel that all Pods on the node share.
messages:
  intruder/pod:
    expected: a ready Pod with the label app=web
    next: Check `kubectl get pods`, and describe a Pod that does not start.
  intruder-network:
    expected: web connects only to api and DNS
    observed: from {pod}, the intruder connected to {name}, at {address}:{port}
    next: Isolate `web` for egress, and allow only those two. A rule with `ports` but without `to` allows every destination.
  intruder-network/policy:
    expected: web connects only to api and DNS
    next: An intruder could use that path, even if nothing listens there today. Policies add up, so narrow each egress rule that applies to `web`.
  api-locked-out:
    expected: web can still connect to api
    observed: api is listening, but a NetworkPolicy keeps web from it
    next: A policy sees the connection after the Service has translated it. So it must select the Pods of `api`, and name their port, not the Service's.
  intruder-database:
    expected: the database refuses Pods that do not need it
    observed: the Pod {pod} in the namespace {namespace} connected to it
    next: Isolate the database for ingress, and list its clients by label. Remember those that run only now and then.
  intruder-database/policy:
    expected: the database refuses Pods that do not need it
    observed: it accepts connections from {found}
    next: Its ingress rules should list only its clients, by label. A `podSelector` alone stays within the namespace, whereas a `namespaceSelector` or an `ipBlock` reaches beyond it.
  intruder-credentials:
    expected: web has no token for the API server
    observed: the intruder read {path}
    next: Every Pod gets its ServiceAccount's token unless its `spec` turns that off.
  intruder-credentials/volume:
    expected: web has no token for the API server
    observed: its volume {volume} holds a ServiceAccount's token
    next: "`web` only calls `api`, so remove that volume from its Pod."
  intruder-credentials/token-secret:
    expected: web has no token for the API server
    next: "`web` only calls `api`, so remove that Secret from its Pod."
  intruder-credentials/secret:
    expected: web has no password or private key
    observed: its Pod uses the Secret {secret}
    next: "`web` only calls `api`, so remove that Secret from its Pod."
  intruder-node:
    expected: web runs as the level restricted requires
    observed: its /proc/self/status says `{found}`
    next: Set `{setting}` in the container's `securityContext`.
  intruder-node/level:
    expected: web runs as the level restricted requires
    observed: "Pod Security admission would refuse it: {found}"
    next: The level applies to the whole Pod, including its init containers and volumes.
  intruder-node/files:
    expected: a read-only root file system
    observed: the root file system of web is mounted for writing
    next: Set `readOnlyRootFilesystem`. The shop writes no files, so it needs no `emptyDir`.
phrases:
  pod-in: the Pod {pod} in the namespace {namespace}
  the-api-server: the API server
  a-kubelet: the kubelet of another node
  the-warehouse: the warehouse's server on the internet
hints:
  - Write down who calls whom, including your CronJobs, the restore and the migration. Two policies are enough, one for what leaves `web` and one for what reaches the database.
  - An egress policy also blocks DNS unless you allow it, and its `ports` are those of the Pods. If an earlier row turns red, your policy has locked out one of your own programs.
  - "Let `web` reach `app: api` on port 8080, and `k8s-app: kube-dns` in `kube-system` on port 53. Let `api`, `report`, `backup` and `restore` reach the database. In `web`, set `automountServiceAccountToken: false`, and copy the previous chapter's security context. List any new file in your kustomization."
simplified:
  - The intruder only uses a shell. No exploit is simulated.
  - The intruder can still call every path of `api`, because a NetworkPolicy sees ports and not paths.
  - Port 53 may be open to any address here. Limit it to the cluster's DNS, because an intruder can send data through any port.
