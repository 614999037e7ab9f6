title: Admit images from one registry
task: |
  Use a ValidatingAdmissionPolicy to limit the namespace `<<namespace>>` to images from the registry `<<registry>>`.

  1. Refuse new Pods that have a container with an image from anywhere else.
  2. Apply the same rule to init containers.

  Pods that use only that registry, and Pods in other namespaces, must still be admitted.
checks:
  containers: Containers from other registries are refused
  init: Init containers from other registries are refused
  permitted: Permitted Pods are admitted
explanation: |
  A policy takes effect through a binding with the action `Deny`. End the prefix with a slash, or a longer host name matches too. A complete policy also covers updates, which can change an image, and the subresource `pods/ephemeralcontainers`.
