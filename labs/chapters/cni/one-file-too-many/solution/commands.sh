ssh worker-1 rm /var/lib/cni/networks/pods/10.244.0.3
