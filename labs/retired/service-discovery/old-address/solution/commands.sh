kubectl exec till -- printenv WEB_SERVICE_HOST
kubectl replace --force -f service.yaml
