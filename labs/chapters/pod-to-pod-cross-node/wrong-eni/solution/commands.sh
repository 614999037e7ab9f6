ssh worker-1 ip rule add from $(kubectl get pod reports -o jsonpath='{.status.podIP}') lookup 3 pref 1536
