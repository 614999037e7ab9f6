title: Close ports of the control plane
task: |
  Other machines may reach the node `control-plane` only on the TCP ports 22, 2379, 2380, 6443, 10250 and 10256. Two more ports are open to them.

  1. Write those two port numbers to `/opt/answers/ports.txt`, one on each line.
  2. Close the higher one to other machines.
  3. Close the lower one to other machines.

  Both must still answer on the node's address `127.0.0.1`, and the API must keep working.
checks:
  found: ports.txt has the two ports
  component: The higher port is closed to other machines
  etcd: The lower port is closed to other machines
  local: Both ports answer locally, and the API works
explanation: |
  `ss -ltnp` shows each listening address with its process. A socket on `0.0.0.0` or `*` accepts connections on every address of the node. These components take their addresses from flags in their static Pod manifests.
