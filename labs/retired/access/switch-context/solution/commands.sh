kubectl config set-context staging --cluster=kubernetes --user=kubernetes-admin --namespace=staging
kubectl config use-context staging
kubectl delete pod web
