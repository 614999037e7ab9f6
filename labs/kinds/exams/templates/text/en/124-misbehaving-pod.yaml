title: Find and isolate a compromised Pod
task: |
  One Pod in the namespace `<<namespace>>` runs a server that its specification does not start.

  1. Write that Pod's name to `/opt/answers/pod.txt`.
  2. Write the port of that server to `/opt/answers/port.txt`.
  3. Block all new connections to and from that Pod.

  Keep the Pod and its processes running as evidence. The other Pods must still reach each other.
checks:
  pod: pod.txt names the Pod
  port: port.txt has the port
  isolated: The Pod is isolated in both directions
  others: The other Pods reach each other
  evidence: The unknown server is still running
explanation: |
  Compare each container's processes and listening ports with its command. A label of its own lets a NetworkPolicy select one Pod, and a policy with both types and no rules allows nothing. Connections that are already open may survive it.
