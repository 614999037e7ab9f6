ssh control-plane mv /root/kube-scheduler.yaml /etc/kubernetes/manifests
ssh control-plane systemctl start kubelet
