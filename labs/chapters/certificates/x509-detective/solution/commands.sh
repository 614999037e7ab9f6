kubectl --tls-server-name=kubernetes get configmap kubeadm-config -n kube-system -o jsonpath='{.data.ClusterConfiguration}' | ssh control-plane 'cat > kubeadm.yaml'
ssh control-plane 'rm /etc/kubernetes/pki/apiserver.crt /etc/kubernetes/pki/apiserver.key; kubeadm init phase certs apiserver --config kubeadm.yaml'
ssh control-plane kubeadm certs renew apiserver-kubelet-client
ssh control-plane kubeadm certs renew scheduler.conf
ssh control-plane 'crictl stop $(crictl ps --name kube-scheduler -q)'
