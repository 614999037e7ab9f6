title: Change the default StorageClass
task: |
  1. Create the StorageClass `<<class>>` with the same provisioner as the current default class. Its volumes must be kept when their claims are deleted, and must not be provisioned until a Pod uses the claim.
  2. Make it the cluster's only default class.

  Do not delete the existing class.
checks:
  class: The class has the provisioner, reclaim policy and binding mode
  default: It is the only default class
  kept: The class standard still exists
phrases:
  defaults: "these classes are marked as the default: {found}"
explanation: |
  The annotation `<<default>>` marks a default class. Kubernetes allows several and then uses the newest, so remove the annotation from the old one.
