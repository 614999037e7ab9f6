kubectl set image deploy shop '*=gcr.io/google-samples/hello-app:2.0'
kubectl scale deploy shop --replicas=3
kubectl rollout status deploy shop
kubectl rollout restart deploy nginx
