title: Limit outgoing traffic
task: |
  Restrict the outgoing traffic of the Pods with the label `app=<<app>>` in the namespace `<<namespace>>`.

  1. They may connect to the Pods with the label `app=database` in that namespace, on TCP port <<port>> only.
  2. They may connect to `172.20.<<net>>.0/24`, on TCP port 443 only.
  3. In addition, they may use UDP and TCP port 53 of any destination.
  4. They may reach nothing else.

  Do not restrict their incoming traffic or any other Pod, and do not change any existing object.
checks:
  database: The database is reachable on its port only
  range: The address range is reachable on port 443 only
  dns: Port 53 is open for UDP and TCP
  closed: Everything else is blocked
  others: Incoming traffic and other Pods are unaffected
explanation: |
  Each rule pairs its destinations with its ports, so this needs three rules. Without `policyTypes`, a policy always counts as an ingress policy too, and without ingress rules it would block incoming traffic.
