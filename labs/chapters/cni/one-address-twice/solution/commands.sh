kubectl run web-4 --image=nginx:alpine
ssh worker-1 rm /var/lib/cni/networks/pods/10.244.0.2
kubectl run web-5 --image=nginx:alpine
