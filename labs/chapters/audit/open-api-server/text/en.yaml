checks:
  anonymous:
    title: A request without credentials reads no objects
    proves: Anonymous requests are authorized like any others, so a binding can open the cluster to everyone.
  roles:
    title: Users can do only what they need
    proves: Roles count only if no other authorization mode allows the request.
  token:
    title: The static token is refused
    proves: The API server reads its token file only when it starts.
  nodes:
    title: A kubelet cannot set a protected label
    proves: NodeRestriction limits what a kubelet may write to its Node.
  reports: { title: The ServiceAccount reports can list the Pods in default }
  healthy: { title: The health check and the kubelets keep working }
messages:
  anonymous:
    expected: the status 401 or 403 for a request without credentials
    next: Check the authorization modes. Then look for `system:unauthenticated` in `kubectl get clusterrolebindings -o wide`.
  roles:
    expected: other users and ServiceAccounts to be refused
    observed: "asked whether they may list Pods, `kubectl auth can-i` prints: {found}"
    next: Read `--authorization-mode`. One mode that allows a request is enough. Also check the subjects of your binding.
  roles/reports:
    expected: no permissions for `reports` beyond the Pods in `default`
    next: Run `kubectl auth can-i --list --as=system:serviceaccount:default:reports`, also with `-n kube-system`.
  token:
    expected: the status 401 for `letmein` and any other static token
    next: Find the flag that names the token file. An edit to that file has no effect until the API server restarts.
  nodes:
    expected: admission to refuse the kubelet's label
    next: The Node authorizer lets a kubelet update Nodes. Which admission plugin examines the change?
  reports:
    expected: a list of Pods for `reports`
    next: This account relied on the open server. Give it a role of its own in `default`.
  healthy/down:
    expected: a running API server
    next: On `control-plane`, find its container with `crictl ps -a`, and read the error with `crictl logs`.
  healthy:
    expected: the status 200 from `/livez` and `/readyz` without credentials
    next: The kubelet's probes are anonymous. Allow anonymous access to both paths.
  healthy/kubelet:
    expected: the kubelet to read its own Node
    next: Kubelets get their permissions from an authorization mode of their own, not from RBAC.
  roles/others:
    expected: no new permission for another account
    next: Check the subjects of the bindings that you created.
hints:
  - Compare the manifest's flags with the table in this section, and read the files in `/etc/kubernetes/config`.
  - Once roles count again, `reports` has too few permissions, and an old binding gives anonymous requests too many.
  - Set `--authorization-mode=Node,RBAC`, add `--enable-admission-plugins=NodeRestriction`, and remove `--token-auth-file`. Delete the ClusterRoleBinding `status-page`, and bind `reports` to a Role that lists Pods.
