kubectl patch pod api --subresource=resize --patch-file=1500m.yaml
kubectl delete pods -l app=batch
