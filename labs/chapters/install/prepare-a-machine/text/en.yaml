steps:
  packages: "`worker-1` is a fresh Debian machine with only containerd. Log in with `ssh`, install kubeadm and the kubelet from `https://pkgs.k8s.io/core:/stable:/v1.36/deb/`, and hold both packages."
  joined: Prepare swap, IP forwarding and `br_netfilter` on `worker-1`. Then join it to the cluster on `control-plane`, as a `Ready` worker.
  reboot: The node works today. Make sure that swap, IP forwarding and `br_netfilter` are still right after `ssh worker-1 reboot`.
checks:
  packages: { title: "kubeadm and a kubelet of version 1.36 are installed and held" }
  joined: { title: worker-1 is a ready worker node }
  reboot:
    title: The node still works after a reboot
    proves: Swap, modules and kernel settings each need an entry in a file that is read at boot.
messages:
  packages:
    expected: a kubelet of version 1.36
    happened: "`worker-1` has no kubelet of version 1.36."
    next: On worker-1, run `apt-get update` and `apt-cache madison kubelet`. Which repository does apt use?
  packages/held:
    expected: kubeadm and kubelet are held
    happened: kubeadm and the kubelet are not both held.
    next: On worker-1, run `apt-mark showhold`.
  joined:
    expected: worker-1 is Ready
    happened: The cluster does not list `worker-1` as a `Ready` worker.
    next: Read the errors of `kubeadm join`, and then `journalctl -u kubelet` on worker-1.
  reboot/forwarding:
    expected: IP forwarding is on after a reboot
    happened: After a test reboot, IP forwarding was off.
    next: Look at the files in `/etc/sysctl.d` on worker-1.
  reboot/module:
    expected: br_netfilter is loaded after a reboot
    observed: it is not loaded
    happened: After a test reboot, bridged traffic bypassed iptables.
    next: Look at the files in `/etc/modules-load.d` on worker-1.
  reboot/kubelet:
    expected: an active kubelet after a reboot
    happened: After a test reboot, the kubelet was not running.
    next: Reboot worker-1, and read `journalctl -u kubelet`.
hints:
  - Follow the chapter's script `prepare.sh` after `ssh worker-1`, but check which version it installs.
  - Each setting needs a command for now and a file for the next boot. A join command comes from `kubeadm token create --print-join-command` on control-plane.
  - Use the repository `v1.36`. Remove swap from `/etc/fstab`, and write files in `/etc/modules-load.d` and `/etc/sysctl.d`. Install and hold the packages, then run the join command.
