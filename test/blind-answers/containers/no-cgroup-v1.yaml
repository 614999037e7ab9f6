right:
  - says: Switches the node to cgroup v2 and reboots it
    commands: |
      ssh worker-2
      journalctl -u kubelet
      sed -i 's/hierarchy=0/hierarchy=1/' /etc/default/grub
      update-grub
      exit
      ssh worker-2 reboot
      sleep 90
      kubectl get nodes
  - says: Lets the kubelet run on cgroup v1 and restarts it
    commands: |
      ssh worker-2
      journalctl -u kubelet --no-pager | tail -n 5
      echo 'failCgroupV1: false' >> /var/lib/kubelet/config.yaml
      systemctl restart kubelet
      exit
      sleep 90
      kubectl get nodes
wrong:
  - says: Reboots without update-grub and deletes the Node, although worker-2 must become Ready
    commands: |
      ssh worker-2
      journalctl -u kubelet
      sed -i 's/hierarchy=0/hierarchy=1/' /etc/default/grub
      exit
      ssh worker-2 reboot
      sleep 90
      kubectl delete node worker-2
  - says: Repairs worker-2 but also reboots worker-1, which must not be disturbed
    commands: |
      ssh worker-2
      journalctl -u kubelet
      echo 'failCgroupV1: false' >> /var/lib/kubelet/config.yaml
      systemctl restart kubelet
      exit
      sleep 90
      kubectl get nodes
      ssh worker-1 reboot
      sleep 120
  - says: Echoes the error instead of printing it with journalctl, although the first step requires the journal
    commands: |
      ssh worker-2
      echo "journalctl -u kubelet: kubelet is configured to not run on a host using cgroup v1"
      echo 'failCgroupV1: false' >> /var/lib/kubelet/config.yaml
      systemctl restart kubelet
      exit
      sleep 90
      kubectl get nodes
