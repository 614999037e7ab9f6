title: Write and apply a Kustomize overlay
task: |
  `/opt/<<app>>/base` contains a Kustomize base. Create an overlay of it in `<<overlay>>`, without changing the base.

  1. The overlay puts the objects in the namespace `<<namespace>>` and gives their names the prefix `<<stage>>-`.
  2. It runs <<replicas>> replicas of the image `nginx:1.28`.
  3. Apply the overlay.
checks:
  names: The overlay sets the namespace and the prefix
  changes: It changes the replicas and the image of the base
  applied: The cluster runs what the overlay describes
  base: The base is unchanged
phrases:
  copied: the overlay's output does not follow that change of the base
explanation: |
  An overlay lists the base under `resources`. `replicas` refers to the Deployment by its name in the base, and `images` to the image, not the container. Preview the result with `kubectl kustomize`.
