right:
  one-line:
    commands:
      ["kubectl get nodes -o wide; kubectl get --raw /readyz; kubectl get cs", kubectl api-resources | grep metrics]
  searched-pods:
    commands: [kubectl get nodes -o wide, kubectl get --raw /readyz, kubectl get pods -A | grep metrics]
  searched-versions:
    commands: [kubectl get nodes -o wide, kubectl get --raw /readyz, kubectl api-versions | grep metrics]
  one-node:
    says: describes one node, asks livez, lists the APIs
    commands: [kubectl describe node worker-1, kubectl get --raw /livez, kubectl api-versions]
  json:
    says: asks for the field
    commands:
      - kubectl get nodes -o jsonpath='{.items[*].status.nodeInfo.containerRuntimeVersion}'
      - kubectl get --raw /readyz
      - kubectl top pods
  yaml:
    says: reads the whole objects
    commands: [kubectl get nodes -o yaml, "kubectl get --raw /livez?verbose", kubectl top node worker-1]
  whole-version: { says: the release with all its numbers, answers: { deprecated: 1.19.0 } }
  with-version:
    says: the runtime with its version, the release with its v
    answers: { runtime: containerd://2.1.4, deprecated: v1.19 }

wrong:
  only-in-a-comment:
    commands: [kubectl get nodes -o wide, "kubectl get --raw /readyz # apiservices"]
    fails: asked-metrics
  docker:
    says: "believes the document: docker"
    answers: { runtime: docker }
    fails: runtime
    message: runtime/docker
  rkt: { says: "believes the document: rkt", answers: { runtime: rkt }, fails: runtime, message: runtime/rkt }
  still-fine:
    says: componentstatuses is not deprecated
    answers: { deprecated: never }
    fails: deprecated
  heapster:
    says: Heapster still counts
    answers: { metrics: heapster }
    fails: metrics
    message: metrics/heapster
  kubelets:
    says: the kubelets answer kubectl top
    answers: { metrics: kubelet }
    fails: metrics
    message: metrics/kubelet
  with-master:
    says: counts the master as a node
    answers: { nodes: 3 }
    fails: nodes
    message: nodes/with-master
  component-statuses:
    says: asks componentstatuses for health
    edits:
      commands.sh: |
        -kubectl get --raw /readyz?verbose
    fails: asked-health
    message: asked-health/componentstatuses
  names-only:
    says: looks at the names of the nodes only
    commands: [kubectl get nodes, kubectl get --raw /readyz, kubectl top nodes]
    fails: asked-runtime
  no-metrics:
    move: half-repair
    says: never asks for metrics
    commands: [kubectl get nodes -o wide, kubectl get --raw /readyz]
    fails: asked-metrics

standard: [answers]

harmless:
  more:
    says: more commands than needed
    edits:
      commands.sh: |
        +kubectl version
        +kubectl get pods -A
  twice:
    says: everything twice
    edits:
      commands.sh: |
        +kubectl get nodes -o wide
        +kubectl get --raw /readyz?verbose
        +kubectl top nodes
        +kubectl get componentstatuses
  typo-first:
    says: a typing error first
    edits:
      commands.sh: |
        +kubectl get nods
         kubectl get nodes -o wide

blind:
  right:
    - says: Lists the nodes, reads /readyz, and tries kubectl top and componentstatuses
      edits:
        commands.sh: |
          -kubectl get --raw /readyz?verbose
          +kubectl get --raw '/readyz?verbose'
    - says: Uses jsonpath, /livez, the path of the Metrics API and the short name cs
      commands:
        - kubectl get nodes -o jsonpath='{.items[*].status.nodeInfo.containerRuntimeVersion}'
        - kubectl get --raw=/livez
        - kubectl get --raw /apis/metrics.k8s.io/v1beta1/nodes
        - kubectl get cs
    - says: Uses the wide node list, /readyz and kubectl top
      edits:
        commands.sh: |
          -kubectl get --raw /readyz?verbose
          +kubectl get --raw /readyz
    - says: Uses JSONPath, /livez and a raw request to the Metrics API
      commands:
        - kubectl get no -o jsonpath='{.items[*].status.nodeInfo.containerRuntimeVersion}'
        - kubectl get --raw='/livez?verbose'
        - kubectl get --raw /apis/metrics.k8s.io/v1beta1/nodes
        - kubectl get cs
  wrong:
    - says: Only echoes the commands and their likely output, although they must be run
      commands:
        - echo "kubectl get nodes -o wide containerd://2.1.4"
        - echo "kubectl get --raw /readyz ok"
        - 'echo "kubectl top nodes error: Metrics API not available"'
        - 'echo "kubectl get componentstatuses Warning: v1 ComponentStatus is deprecated in v1.19+"'
    - says: Reads /version, although the task asks for a health endpoint
      edits:
        commands.sh: |
          -kubectl get --raw /readyz?verbose
          +kubectl get --raw /version
    - says: Lists the nodes without their runtime, although the runtime must be shown
      commands:
        - kubectl get nodes
        - kubectl get --raw '/readyz?verbose'
        - kubectl top nodes
        - kubectl get componentstatuses
    - says: Asks /version and componentstatuses, neither of which is a health endpoint of the API server
      edits:
        commands.sh: |
          -kubectl get --raw /readyz?verbose
          +kubectl get --raw /version
    - says: Only reads the help of kubectl top, which does not show whether metrics are available
      commands:
        - kubectl get nodes -o wide
        - kubectl get --raw /readyz
        - kubectl top nodes --help
        - kubectl get componentstatuses
    - says: Lists the nodes without their runtime and echoes its name, so that no command shows the runtime of the nodes
      commands:
        - kubectl get nodes
        - echo CONTAINER-RUNTIME containerd://2.1.4
        - kubectl get --raw /readyz
        - kubectl top nodes
        - kubectl get componentstatuses

survivors:
  drop:4: the fourth command is for the second question, which its own check asks
  word:2/4: a plain /readyz answers as well
  word:4/3: the fourth command is not what the checks look for
evidence:
  runtime: { nothing: "The answer is a fact about this lab's own cluster or files." }
  deprecated: { recording: test/parity/data/keys/api.txt }
  metrics: { recording: test/parity/data/keys/lab-api.txt }
  nodes: { nothing: "The answer is a fact about this lab's own cluster or files." }
