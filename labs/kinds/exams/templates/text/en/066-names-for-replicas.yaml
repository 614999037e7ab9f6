title: Add names to the cluster's DNS
task: |
  Work in the namespace `<<namespace>>`, and do not change any existing object.

  1. Create the headless Service that the StatefulSet `<<app>>` needs so that each of its Pods has a DNS name. The Pods listen on port 80.
  2. Write the fully qualified name that this gives the Pod `<<app>>-<<index>>` to `/opt/answers/name.txt`.
  3. Create a Service that makes the name `<<other>>` a DNS alias for `<<target>>`.
checks:
  records: The headless Service gives each Pod a name
  name: name.txt has the Pod's full name
  alias: <<other>> is an alias for the external name
explanation: |
  The Service must have the name in the StatefulSet's `serviceName`. With the default cluster domain, each ready Pod is then `POD.SERVICE.NAMESPACE.svc.cluster.local`. A Service of the type `ExternalName` is only a CNAME record.
