title: Keep Pods away from the metadata service
task: |
  The cloud's metadata service at `169.254.169.254` hands out the node's credentials. Use NetworkPolicies in the namespace `<<namespace>>`.

  1. Block every port of that address for the namespace's present and future Pods. Only Pods with the label `role=<<role>>` must still reach it.
  2. Make sure that this also holds for the Pod `<<other>>`.

  All other traffic must stay allowed. Change nothing but NetworkPolicies.
checks:
  blocked: The address is blocked for ordinary Pods
  legacy: It is blocked for <<other>> too
  exempt: Pods with role=<<role>> still reach it
  open: All other traffic is allowed
explanation: |
  A NetworkPolicy can only allow, so allow everything `except` that address. Policies add up, and an older one that allows all egress keeps the address open for its Pods. Most network plugins apply no policy to a Pod with `hostNetwork`.
