ssh worker-1 'cd /var/lib/cni/networks/containerd-net; for file in 10.*; do crictl pods -q | grep -q "$(head -n 1 $file | tr -d "\r")" || rm $file; done'
