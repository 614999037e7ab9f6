title: Remove an unneeded service from a node
task: |
  A service that nobody needs listens on TCP port <<port>> of `worker-1`.

  1. Write the full path of the file that defines it to `/opt/answers/source.txt`.
  2. Remove the service, so that it does not return after a reboot.

  The node's other services must keep running.
checks:
  found: source.txt names the file
  removed: The service is gone, also after a reboot
  kept: The other services are running
explanation: |
  The kubelet runs a static Pod for as long as its manifest is in the directory `staticPodPath`. Stopping the container or deleting the mirror Pod does not remove it.
