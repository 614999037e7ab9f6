title: Work with a Pod's containers on its node
task: |
  The Pod `<<app>>` in the namespace `<<namespace>>` has two containers. You can reach its node with `ssh NODE`. Do not change or delete the Pod, and write the files on this host.

  1. Write the full path of the log file of the container `<<other>>` on the node to `/opt/answers/path.txt`.
  2. Stop only the container `web`, so that the kubelet starts a new one.
  3. Write the ID of the new container to `/opt/answers/id.txt`.
checks:
  path: path.txt names the container's log file
  stopped: Only the container web was restarted
  id: id.txt has the ID of the new container
phrases:
  restarts: the containers' restart counts are {found}
  no-restart: no container was restarted
explanation: |
  By default, the runtime writes each container's output below `/var/log/pods`, and `/var/log/containers` has links to those files. `crictl` talks to the runtime directly, so it works even without the API server.
