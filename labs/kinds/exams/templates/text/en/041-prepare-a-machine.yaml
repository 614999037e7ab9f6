title: Prepare a machine for kubeadm
task: |
  Prepare the machine that you reach with `ssh <<node>>`. Each change must take effect now and also survive a reboot. You need not join the machine to the cluster.

  1. Turn off swap.
  2. Load the kernel module `br_netfilter`.
  3. Turn on IPv4 forwarding, and set `net.netfilter.nf_conntrack_max` to <<connections>>.
checks:
  swap: Swap is off, also after a reboot
  module: br_netfilter is loaded, also after a reboot
  parameters: Both kernel parameters are set, also after a reboot
explanation: |
  `swapoff`, `modprobe` and `sysctl -w` change only the running system. At boot, the same settings come from `/etc/fstab`, `/etc/modules-load.d` and `/etc/sysctl.d`.
