terms:
  - { term: taint, chinese: 污点 }
  - { term: toleration, chinese: 容忍度 }
  - { term: node selector, chinese: 节点选择器 }
steps:
  trainer: "`trainer` is useless without a GPU, and only `gpu-1` and `gpu-2` have one. Edit `places.yaml` so that it can run on either of them and nowhere else, and press **Apply**."
  alone, moved-out: Another team's Deployment, `shop`, needs no GPU, yet takes up room on both nodes. Reserve them for `trainer`, so that the `shop` Pods leave and no new ones arrive.
checks:
  trainer:
    title: trainer runs only on GPU nodes
    proves: The node selector restricts trainer to GPU nodes, and the toleration allows it onto them.
  alone:
    title: No shop Pod is scheduled on a GPU node
    proves: A taint repels every Pod that does not tolerate it.
  moved-out:
    title: The existing shop Pods have left the GPU nodes
    proves: NoExecute also evicts running Pods, while NoSchedule affects only new ones.
  same-trainer:
    title: trainer keeps its two replicas, and its container is unchanged
    proves: Only the placement of the Deployment has changed.
messages:
  trainer/new-node:
    expected: trainer to run only on the GPU nodes
    observed: it could also run on a new node without a GPU
    happened: "`trainer` could land on a new node without a GPU."
    next: Read the placement rules in `kubectl get deployment trainer -o yaml`. Would they exclude a node that is added tomorrow?
  trainer/evicted:
    expected: trainer to stay on the GPU nodes
    observed: its toleration has a time limit
    happened: "`trainer` tolerates the GPU nodes only for a limited time."
    next: Read the Tolerations in `kubectl describe pods` for a trainer Pod. For how long do they hold?
  trainer:
    expected: both trainer Pods on GPU nodes, or Pending if those are cordoned
    observed: "{nodes}. Schedulable nodes: {open}"
    happened: With only {open} accepting Pods, `trainer` broke its rule to run on an open GPU node, and to wait only if there is none.
    next: Compare the GPU nodes' labels and taints with what `trainer` selects and tolerates.
  alone:
    expected: no shop Pod on gpu-1 or gpu-2
    observed: "{nodes}. Schedulable nodes: {open}"
    happened: "`shop` still ran on a GPU node."
    next: Check that both GPU nodes have a taint with an effect that blocks scheduling.
  moved-out:
    expected: no shop Pod on a GPU node shortly after Apply
    observed: "{nodes}. Schedulable nodes: {open}"
    happened: The old `shop` Pods have not all left the GPU nodes.
    next: Your taint must also affect running Pods. See `kubectl explain node.spec.taints.effect`.
  label-only:
    expected: no shop Pod on gpu-1 or gpu-2
    observed: "{nodes}. Schedulable nodes: {open}"
    happened: "`shop` still ran on a GPU node."
    next: Read the Taints line in `kubectl describe node gpu-1 gpu-2`. What would keep a shop Pod away?
  taint-only:
    expected: both trainer Pods on GPU nodes, or Pending if those are cordoned
    observed: "{nodes}. Schedulable nodes: {open}"
    happened: With only {open} accepting Pods, `trainer` broke its rule to run on an open GPU node, and to wait only if there is none.
    next: A toleration only allows a node. What would keep `trainer` off the ordinary ones?
  stays:
    expected: no shop Pod on a GPU node shortly after Apply
    observed: "{nodes}. Schedulable nodes: {open}"
    happened: The old `shop` Pods have not all left the GPU nodes.
    next: Compare the effect in `kubectl describe node gpu-1` with `kubectl explain node.spec.taints.effect`. What does it do to running Pods?
  same-trainer:
    expected: the Deployment trainer with its original 2 replicas and image
    observed: "{what}"
    happened: "More than the placement changed: {what}."
    next: Undo that change, and edit only the fields that control placement.
story:
  round-0: all Pods are recreated
  round-1: the GPU nodes are cordoned, and all Pods are recreated
  round-2: every node except gpu-1 is cordoned, and all Pods are recreated
  round-3: every node except gpu-2 is cordoned, and all Pods are recreated
  PodAssumed: "{object} is assigned to {node}"
hints:
  - You need one mechanism that restricts trainer to the GPU nodes, and another that keeps other Pods off them.
  - Give both nodes a label and a taint. Give trainer's Pod template a nodeSelector and a toleration. The taint's effect decides whether running Pods are evicted.
  - "On each Node, set the label `gpu: present` and `spec.taints: [{ key: gpu, value: present, effect: NoExecute }]`. In the Pod template, set `nodeSelector: { gpu: present }` and `tolerations: [{ key: gpu, operator: Exists }]`."
simplified:
  - The simulation has no GPUs. The lab checks only where the Pods run.
