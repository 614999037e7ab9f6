right:
  capital-walls:
    says: the walls in capitals
    answers:
      people/secrets: NAMESPACE
      people/role: CLUSTER
      packets/connect: POLICY
      packets/names: CLUSTER
      failures/crash: MACHINE
      failures/api-server: CLUSTER
  spaced-walls:
    says: spaces around the walls
    answers:
      people/secrets: " namespace "
      people/role: " cluster "
      packets/connect: " policy "
      packets/names: " cluster "
      failures/crash: " machine "
      failures/api-server: " cluster "
  capital-at-the-front:
    says: a capital at the front
    answers:
      people/secrets: Namespace
      people/role: Cluster
      packets/connect: Policy
      packets/names: Cluster
      failures/crash: Machine
      failures/api-server: Cluster

wrong:
  connect-namespace:
    says: "connect: namespace"
    answers: { packets/connect: namespace }
    fails: packets
    message: packets/namespace
  names-policy:
    says: "names: policy"
    answers: { packets/names: policy }
    fails: packets
    message: packets/names
  connect-machine: { says: "connect: machine", answers: { packets/connect: machine }, fails: packets }
  crash-namespace:
    says: "crash: namespace"
    answers: { failures/crash: namespace }
    fails: failures
    message: failures/kernel
  crash-cluster: { says: "crash: cluster", answers: { failures/crash: cluster }, fails: failures }
  api-server-machine:
    says: "api-server: machine"
    answers: { failures/api-server: machine }
    fails: failures
  role-namespace:
    says: "role: namespace"
    answers: { people/role: namespace }
    fails: people
    message: people/inside
  secrets-cluster: { says: "secrets: cluster", answers: { people/secrets: cluster }, fails: people }
evidence:
  people: { recording: test/parity/data/keys/lab-api.txt }
  packets:
    source: "https://github.com/kubernetes/website/blob/0a523ea83b1c/content/en/docs/concepts/security/multi-tenancy.md"
  failures:
    source: "https://github.com/kubernetes/website/blob/0a523ea83b1c/content/en/docs/concepts/security/multi-tenancy.md"
