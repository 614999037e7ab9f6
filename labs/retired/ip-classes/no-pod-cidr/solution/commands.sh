kubectl delete node worker-4
