ssh control-plane mv /etc/kubernetes/manifests/kube-controller-manager.yaml /root
kubectl delete pod -l app=shop --wait=false
