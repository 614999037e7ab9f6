right:
  without-kind:
    says: "the target's kind left out: it can only be a Node"
    edits:
      binding.yaml: |
        -  kind: Node
  as-json:
    says: JSON in place of YAML
    files:
      binding.yaml: |
        {"apiVersion":"v1","kind":"Binding","metadata":{"name":"web"},"target":{"kind":"Node","name":"worker-2"}}
  flow:
    says: in one line
    files:
      binding.yaml: |
        { apiVersion: v1, kind: Binding, metadata: { name: web }, target: { apiVersion: v1, kind: Node, name: worker-2 } }

wrong:
  score-first:
    says: scores, then filters
    answers:
      steps:
        - created
        - seen-by-scheduler
        - scored
        - filtered
        - reserved
        - bound
        - seen-by-kubelet
        - sandbox
        - pulled
        - started
        - reported
    fails: steps
    message: steps/score-first
  kubelet-before-binding:
    says: the kubelet is told before the binding
    answers:
      steps:
        - created
        - seen-by-scheduler
        - filtered
        - scored
        - reserved
        - seen-by-kubelet
        - bound
        - sandbox
        - pulled
        - started
        - reported
    fails: steps
    message: steps/kubelet-first
  report-first:
    says: reports before it starts
    answers:
      steps:
        - created
        - seen-by-scheduler
        - filtered
        - scored
        - reserved
        - bound
        - seen-by-kubelet
        - sandbox
        - pulled
        - reported
        - started
    fails: steps
  scheduler-calls:
    says: the scheduler calls the kubelet
    answers: { connections: [scheduler-api, scheduler-kubelet, kubelet-api] }
    fails: connections
    message: connections/scheduler-kubelet
  scheduler-reads-etcd:
    says: the scheduler reads etcd
    answers: { connections: [scheduler-api, scheduler-etcd, kubelet-api] }
    fails: connections
    message: connections/scheduler-etcd
  kubelet-reads-etcd:
    says: the kubelet reads etcd
    answers: { connections: [scheduler-api, kubelet-etcd, kubelet-api] }
    fails: connections
    message: connections/kubelet-etcd
  other-pod:
    says: binds a Pod that is not there
    edits:
      binding.yaml: |
        -  name: web
        +  name: web-1
    fails: bound-by-hand
  other-node:
    says: binds to the wrong node
    edits:
      binding.yaml: |
        -  name: worker-2
        +  name: worker-1
    fails: bound-by-hand
    message: bound-by-hand/other-node
  no-such-node:
    says: binds to a node that does not exist
    edits:
      binding.yaml: |
        -  name: worker-2
        +  name: worker-7
    fails: runs
  not-a-node:
    says: binds to a Pod
    edits:
      binding.yaml: |
        -  kind: Node
        +  kind: Pod
    fails: bound-by-hand

harmless:
  comment:
    says: a comment
    edits:
      binding.yaml: |
        +# mine
         apiVersion: v1
  namespace:
    says: the namespace written out
    edits:
      binding.yaml: |
        @@
           name: web
        +  namespace: default
  label:
    says: a label on the Binding
    edits:
      binding.yaml: |
        @@
           name: web
        +  labels: { a: b }

blind:
  right:
    - { says: Binds web to worker-2 }
    - says: Writes the Binding as JSON with a namespace and no target API version
      files:
        binding.yaml: |
          {
            "apiVersion": "v1",
            "kind": "Binding",
            "metadata": {
              "name": "web",
              "namespace": "default"
            },
            "target": {
              "kind": "Node",
              "name": "worker-2"
            }
          }
    - says: Writes the Binding as JSON with a namespace, an annotation and a target without apiVersion
      files:
        binding.yaml: |
          {
            "apiVersion": "v1",
            "kind": "Binding",
            "metadata": {
              "name": "web",
              "namespace": "default",
              "annotations": {
                "example.com/by": "hand"
              }
            },
            "target": {
              "kind": "Node",
              "name": "worker-2"
            }
          }
  wrong:
    - says: Binds web to worker-1 instead of worker-2
      edits:
        binding.yaml: |
          -  name: worker-2
          +  name: worker-1
    - says: Creates another Pod with the label app=web on worker-2 and leaves web Pending
      files:
        binding.yaml: |
          apiVersion: v1
          kind: Pod
          metadata:
            name: web-2
            labels: { app: web }
          spec:
            nodeName: worker-2
            containers:
              - name: web
                image: workbook.example/web-app:1.0
    - says: Binds web to worker-2.cluster.local, which is not a node, so the Pod never runs
      edits:
        binding.yaml: |
          -  name: worker-2
          +  name: worker-2.cluster.local
    - says: Creates another Pod on worker-2 instead of binding web
      files:
        binding.yaml: |
          apiVersion: v1
          kind: Pod
          metadata:
            name: web-2
            labels:
              app: web
          spec:
            containers:
            - name: web
              image: workbook.example/web-app:1.0
            nodeName: worker-2
    - says: Binds web to worker-1 first, so the later Binding to worker-2 has no effect
      edits:
        binding.yaml: |
          @@
             kind: Node
          +  name: worker-1
          +---
          +apiVersion: v1
          +kind: Binding
          +metadata:
          +  name: web
          +target:
          +  apiVersion: v1
          +  kind: Node
    - says: Binds a Pod named web in another namespace, so web stays Pending
      edits:
        binding.yaml: |
          @@
             name: web
          +  namespace: kube-system

redundant:
  runs: a Pod that is bound to a node without a kubelet has its own message
evidence:
  steps:
    source: "https://github.com/kubernetes/website/blob/0189ae0f6bf2/content/en/docs/concepts/scheduling-eviction/scheduling-framework.md"
  connections: { recording: test/parity/data/keys/real-failures.txt }
