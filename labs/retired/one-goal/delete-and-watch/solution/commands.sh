kubectl create deployment web --image=nginx --replicas=3
kubectl delete pods -l app=web
