kubectl label nodes --all node.kubernetes.io/exclude-from-external-load-balancers-
kubectl delete service beta summer-sale
kubectl patch service shop -p '{"spec":{"type":"NodePort"}}'
kubectl patch service shop -p '{"spec":{"type":"LoadBalancer"}}'
