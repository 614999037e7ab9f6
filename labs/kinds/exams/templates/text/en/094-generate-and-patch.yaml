title: Complete a kustomization
task: |
  The kustomization in `<<directory>>` is unfinished, and does not build. Do not edit the Deployment's file.

  1. Make it generate the ConfigMap that the Deployment refers to, with `LOG_LEVEL=<<level>>`. A later change of that value must roll out new Pods.
  2. With a patch, give the container a memory limit of `<<memory>>Mi`.
  3. Apply the kustomization.
checks:
  generated: The ConfigMap is generated with a hash in its name
  patched: The output has the memory limit
  applied: The cluster runs what the kustomization describes
  unchanged: The Deployment's file is unchanged
phrases:
  generated: "the output has no ConfigMap with `LOG_LEVEL: <<level>>` that the Deployment uses by a name with a hash"
  limit: the output has no memory limit of `<<memory>>Mi`
explanation: |
  By default, `configMapGenerator` appends a hash of the contents to the name, and rewrites the references to it. A new value therefore changes the Pod template, which starts a rollout.
