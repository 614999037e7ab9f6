steps:
  packages: |-
    `worker-1` has only containerd. Add the package repository with this command, then `ssh worker-1`, install `kubeadm` and `kubelet`, and hold both.

    `ssh worker-1 'repo=https://pkgs.k8s.io/core:/stable:/v1.36/deb; key=/etc/apt/keyrings/k8s.gpg; curl -fsSL $repo/Release.key | gpg --dearmor -o $key; echo "deb [signed-by=$key] $repo/ /" > /etc/apt/sources.list.d/kubernetes.list; apt-get update'`
  joined: |-
    On `worker-1`, turn swap off, load `br_netfilter` and set `net.ipv4.ip_forward=1`. Then `exit`, print a join command, and run that on `worker-1`.

    `ssh control-plane kubeadm token create --print-join-command`
  reboot: The node works today. Make the three settings survive a reboot, using `/etc/fstab`, `/etc/modules-load.d` and `/etc/sysctl.d`.
checks:
  packages: { title: "kubeadm and a kubelet of version 1.36 are installed and held" }
  joined: { title: worker-1 is a ready worker node }
  reboot:
    title: The node still works after a reboot
    proves: Swap, modules and kernel settings are set again from files at every boot.
messages:
  packages:
    expected: a kubelet of version 1.36
    happened: "`worker-1` has no kubelet of version 1.36."
    next: On worker-1, run `apt-get update` and `apt-cache madison kubelet`. Which repository does apt use?
  packages/held:
    expected: kubeadm and kubelet are held
    happened: kubeadm and the kubelet are not both held.
    next: "`apt-mark hold` keeps a package at its version, and `apt-mark showhold` lists those that are held."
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
    happened: After a test reboot, `br_netfilter` was not loaded.
    next: Look at the files in `/etc/modules-load.d` on worker-1.
  reboot/kubelet:
    expected: an active kubelet after a reboot
    happened: After a test reboot, the kubelet was not running.
    next: The kubelet refuses to start while swap is on. Does `/etc/fstab` still list it?
hints:
  - Once apt knows the repository, `apt-get install -y kubelet kubeadm` installs the packages, and `apt-mark hold` holds them. The settings need `swapoff -a`, `modprobe` and `sysctl -w`.
  - Each setting needs a command for now and a file for the next boot. A join command comes from `kubeadm token create --print-join-command` on control-plane.
  - Use the repository `v1.36`. Remove swap from `/etc/fstab`, and write files in `/etc/modules-load.d` and `/etc/sysctl.d`. Install and hold the packages, then run the join command.
