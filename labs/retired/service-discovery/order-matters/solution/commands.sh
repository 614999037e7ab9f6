kubectl exec client -- kill 1
