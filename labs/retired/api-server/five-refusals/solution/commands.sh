kubectl get pods --token=nonsense
kubectl get pods --as=anna
kubectl apply -f bad.yaml
kubectl apply -f good.yaml
kubectl replace -f stale.yaml
