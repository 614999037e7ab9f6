steps:
  roles, healthy: |-
    The last administrator loosened `/etc/kubernetes/manifests/kube-apiserver.yaml` on `control-plane`, and now any user may do anything. Make roles count again; each edit restarts the API server.

    `kubectl auth can-i list pods --as=visitor`
  reports: |-
    The ServiceAccount `reports` relied on the open server. Give it the one permission that it needs: listing the Pods in `default`.

    `kubectl get pods --as=system:serviceaccount:default:reports`
  anonymous: |-
    A request without credentials can still read objects. Find what allows it, and remove that.

    `curl -sk https://control-plane:6443/api/v1/namespaces/default/pods`
  token: |-
    Anyone who knows the token `letmein` still gets in. Make the API server on `control-plane` refuse every static token.

    `curl -sk -H 'Authorization: Bearer letmein' https://control-plane:6443/api`
  nodes: A compromised node could label itself as trusted. Stop kubelets from giving their Nodes labels that begin with `node-restriction.kubernetes.io/`.
checks:
  anonymous:
    title: A request without credentials reads no objects
    proves: Anonymous requests are authorized like any others, so a binding can open the cluster to everyone.
  roles:
    title: Users can do only what they need
    proves: Roles count only if no other authorization mode allows the request.
  token:
    title: The static token is refused
    proves: A static token works until the API server restarts without it.
  nodes:
    title: A kubelet cannot set a protected label
    proves: NodeRestriction limits what a kubelet may write to its Node.
  reports: { title: The ServiceAccount reports can list the Pods in default }
  healthy: { title: The health check and the kubelets keep working }
messages:
  anonymous:
    expected: the status 401 or 403 for a request without credentials
    happened: An anonymous request could still read objects.
    next: Which user and groups does that request have, and what allows them? Read the manifest and the cluster's bindings.
  roles:
    expected: other users and ServiceAccounts to be refused
    observed: "asked whether they may list Pods, `kubectl auth can-i` prints: {found}"
    happened: An account that should have no access may list Pods.
    next: Read the API server's flags in its manifest, and any binding that you added.
  roles/reports:
    expected: no permissions for `reports` beyond the Pods in `default`
    happened: "`reports` may do more than read the Pods in `default`."
    next: Run `kubectl auth can-i --list --as=system:serviceaccount:default:reports`, also with `-n kube-system`.
  token:
    expected: the status 401 for `letmein` and any other static token
    happened: A static token still authenticates.
    next: Find the flag that names the token file. An edit to that file has no effect until the API server restarts.
  nodes:
    expected: admission to refuse the kubelet's label
    happened: Admission did not stop a kubelet from setting a protected label.
    next: The Node authorizer lets a kubelet update Nodes. Which admission plugin examines the change?
  reports:
    expected: a list of Pods for `reports`
    happened: "`reports` cannot list the Pods in `default`."
    next: Give it a role of its own in `default`.
  healthy/down:
    expected: a running API server
    happened: The API server did not pass its health check.
    next: On `control-plane`, find its container with `crictl ps -a`, and read the error with `crictl logs`.
  healthy:
    expected: the status 200 from `/livez` and `/readyz` without credentials
    happened: "`/livez` or `/readyz` no longer returns 200 without credentials."
    next: The kubelet's probes are anonymous. Allow anonymous access to both paths.
  healthy/kubelet:
    expected: the kubelet to read its own Node
    happened: The kubelet on `worker-1` can no longer read its own Node.
    next: Kubelets get their permissions from an authorization mode of their own, not from RBAC.
  roles/others:
    expected: no new permission for another account
    happened: An account other than `reports` gained a permission.
    next: Check the subjects of the bindings that you created.
facts:
  mode: The authorization mode `AlwaysAllow` permits every request.
  binding: The ClusterRoleBinding `status-page` is not one of Kubernetes' own.
  tokens: The API server accepts the static tokens in a file.
  admission: No admission plugin limits what a kubelet may change on its Node.
hints:
  - Read the manifest's flags for authentication, authorization and admission, and the files in `/etc/kubernetes/config`.
  - Once roles count again, `reports` has too few permissions, and an old binding gives anonymous requests too many.
  - Set `--authorization-mode=Node,RBAC`, add `--enable-admission-plugins=NodeRestriction`, and remove `--token-auth-file`. Delete the ClusterRoleBinding `status-page`, and bind `reports` to a Role that lists Pods.
simplified:
  - On a real cluster, change every API server, one at a time, and also `kubeadm-config`, or the next upgrade undoes your edits.
