kubectl apply -f hpa.yaml
kubectl apply -f scaler.yaml
