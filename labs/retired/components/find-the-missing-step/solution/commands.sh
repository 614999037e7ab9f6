ssh control-plane mv /root/kube-controller-manager.yaml /etc/kubernetes/manifests
ssh worker-1 systemctl start kubelet
