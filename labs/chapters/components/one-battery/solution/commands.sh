ssh control-plane mv /root/kube-controller-manager.yaml /etc/kubernetes/manifests
sleep 2
ssh control-plane mv /etc/kubernetes/manifests/kube-controller-manager.yaml /root
ssh control-plane mv /root/kube-scheduler.yaml /etc/kubernetes/manifests
sleep 2
ssh control-plane mv /etc/kubernetes/manifests/kube-scheduler.yaml /root
ssh worker-1 systemctl start kubelet
sleep 2
ssh worker-1 systemctl stop kubelet
ssh control-plane mv /root/kube-controller-manager.yaml /etc/kubernetes/manifests
sleep 2
