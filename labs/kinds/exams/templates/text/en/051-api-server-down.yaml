title: Get kubectl working again
task: |
  Since a colleague changed one flag of a control plane component, every `kubectl` command fails. You can reach the node with `ssh control-plane`.

  1. Write the name of that flag to `/opt/answers/flag.txt` on this host.
  2. Repair the cluster without losing its objects.
checks:
  flag: flag.txt names the wrong flag
  serving: The API server is ready, with the cluster's objects
explanation: |
  Without the API server, use `crictl ps -a` and `crictl logs` on the node, or read `/var/log/pods`. The last lines name the file or address that fails, and the manifest shows which flag has it.
