right:
  namespace-first:
    says: the namespace before racks and nodes
    answers: { levels: [site, cluster, namespace, policy, rack, machine, sandbox, container] }
  namespace-between:
    says: the namespace between rack and node
    answers: { levels: [site, cluster, rack, namespace, machine, policy, sandbox, container] }
  policy-late:
    says: the policy just above the Pod
    answers: { levels: [site, cluster, namespace, rack, machine, policy, sandbox, container] }

wrong:
  namespace-above:
    says: the namespace above the cluster
    answers: { levels: [site, namespace, cluster, rack, machine, policy, sandbox, container] }
    fails: levels
    message: levels/namespace-above
  rack-above:
    says: the rack above the cluster
    answers: { levels: [site, rack, cluster, machine, namespace, policy, sandbox, container] }
    fails: levels
  container-above:
    says: the container above the Pod
    answers: { levels: [site, cluster, rack, machine, namespace, policy, container, sandbox] }
    fails: levels
  third-pod-scheduler:
    says: "third-pod: scheduler"
    answers: { requests/third-pod: scheduler }
    fails: requests
    message: requests/scheduler
  connect-api-server:
    says: "connect: api-server"
    answers: { programs/connect: api-server }
    fails: programs
    message: programs/api-server
  stranger-api-server:
    says: "stranger: api-server"
    answers: { requests/stranger: api-server }
    fails: requests
  hungry-kubelet: { says: "hungry: kubelet", answers: { programs/hungry: kubelet }, fails: programs }
  read-secret-kubelet:
    says: "read-secret: kubelet"
    answers: { requests/read-secret: kubelet }
    fails: requests

survivors:
  answer:levels/swap-4,5: "a namespace spans nodes: neither of the two comes first"
evidence:
  levels: { nothing: "The answer is a judgement that follows the chapter." }
  requests: { recording: test/parity/data/keys/lab-api.txt }
  programs:
    source:
      [
        "https://github.com/kubernetes/website/blob/0a523ea83b1c/content/en/docs/concepts/security/multi-tenancy.md",
        "man 7 cgroups",
      ]
