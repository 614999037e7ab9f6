kubectl delete pod bakery-0
