kubectl get configmap kube-proxy -n kube-system -o yaml | sed 's/mode: .*/mode: "nftables"/' | kubectl replace -f -
kubectl rollout restart daemonset/kube-proxy -n kube-system
