title: Correct findings on the control plane
task: |
  A security review of the node `control-plane` asks for these changes.

  1. The API server must refuse requests for which the user has no permission.
  2. It must not serve profiling data.
  3. It must accept no TLS version below 1.3.
  4. Only its owner may have access to etcd's data directory.

  You and the kubelets must still be able to use the API.
checks:
  authorized: A user without permissions is refused
  profiling: Profiling is off
  tls: TLS 1.2 is refused
  data: The data directory has the mode 700
  serving: You and the kubelets can use the API
explanation: |
  `Node` and `RBAC` pass on what they do not allow, so `AlwaysAllow` allows everything even after them. Kubelets get their permissions from the `Node` authorizer, and not from RBAC.
