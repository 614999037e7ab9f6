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
    happened: "The shop's page was down, even for customers: {found}."
    next: Check `kubectl get pods`, and describe a Pod that does not start.
  intruder-network:
    expected: web connects only to api and DNS
    observed: from {pod}, the intruder connected to {name}, at {address}:{port}
    happened: From `web`, the intruder connected to {name}, at `{address}:{port}`.
    next: Limit the egress of `web` to `api` and DNS. A rule with `ports` but without `to` allows every destination.
  intruder-network/policy:
    expected: web connects only to api and DNS
    happened: "The intruder still has a path out of `web`: {found}."
    next: Policies add up, so narrow each egress rule that applies to `web`, even if nothing listens there today.
  api-locked-out:
    expected: web can still connect to api
    observed: api is listening, but a NetworkPolicy keeps web from it
    happened: Customers could not order, because a NetworkPolicy keeps `web` from `api`.
    next: A policy sees connections after the Service has translated them, so name the Pods of `api` and their port.
  intruder-database:
    expected: the database refuses Pods that do not need it
    observed: the Pod {pod} in the namespace {namespace} connected to it
    happened: "`{pod}` in `{namespace}` connected to the customers' database, which it does not need."
    next: Isolate the database for ingress, and list its clients by label. Remember those that run only now and then.
  intruder-database/policy:
    expected: the database refuses Pods that do not need it
    observed: it accepts connections from {found}
    happened: The customers' database is still open to {found}.
    next: Its ingress rules should list only its clients, by label. A `podSelector` alone stays within the namespace, whereas a `namespaceSelector` or an `ipBlock` reaches beyond it.
  intruder-credentials:
    expected: web has no token for the API server
    observed: the intruder read {path}
    happened: The intruder read a token for the API server from `{path}`.
    next: Every Pod gets its ServiceAccount's token unless its `spec` turns that off.
  intruder-credentials/volume:
    expected: web has no token for the API server
    observed: its volume {volume} holds a ServiceAccount's token
    happened: The intruder could take a token for the API server from the volume `{volume}`.
    next: "`web` only calls `api`, so remove that volume from its Pod."
  intruder-credentials/token-secret:
    expected: web has no token for the API server
    happened: "The intruder could take credentials from `web`: {found}."
    next: "`web` only calls `api`, so remove that Secret from its Pod."
  intruder-credentials/secret:
    expected: web has no password or private key
    observed: its Pod uses the Secret {secret}
    happened: The intruder could take the shop's Secret `{secret}` from `web`.
    next: "`web` only calls `api`, so remove that Secret from its Pod."
  intruder-node:
    expected: web runs as the level restricted requires
    observed: its /proc/self/status says `{found}`
    happened: "The intruder had more privileges than `restricted` allows: `/proc/self/status` says `{found}`."
    next: Set `{setting}` in the container's `securityContext`.
  intruder-node/level:
    expected: web runs as the level restricted requires
    observed: "Pod Security admission would refuse it: {found}"
    happened: "The level `restricted` would refuse the Pod of `web`: {found}."
    next: The level applies to the whole Pod, including its init containers and volumes.
  intruder-node/files:
    expected: a read-only root file system
    observed: the root file system of web is mounted for writing
    happened: The intruder found the root file system of `web` mounted for writing.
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
