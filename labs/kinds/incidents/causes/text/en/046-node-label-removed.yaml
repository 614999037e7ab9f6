title: A node label that a selector depends on
change: The front end was tied to nodes with the label `pool`, and that label was then renamed to `example.com/pool`.
exposedBy: One Pod of the front end was replaced.
explanation: >-
  A `nodeSelector` counts only when a Pod is scheduled, so the running Pods stayed where they were, and the replacement fitted no node.
  Use the new label in the template, or keep both labels until nothing selects the old one.
diagnosis:
  - No worker matches the new Pod's selector.
  - It asks for the label `pool`.
  - The workers have that label under another key.
wrong:
  tolerate-everything: The taint in the scheduler's message belongs to the control plane node. Read why the workers were rejected.
